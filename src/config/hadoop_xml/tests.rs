use super::{HadoopConf, SiteFile};
use proptest::prelude::{Just, Strategy, any, prop_assert_eq, prop_oneof, proptest};

/// The configuration in these elements.
fn conf(elements: &str) -> HadoopConf {
    let mut conf = HadoopConf::default();
    let text = format!("<configuration>{elements}</configuration>");
    conf.add(&text).expect("a site file");
    conf
}

fn refusal(text: &str) -> String {
    let result = HadoopConf::default().add(text);
    result.expect_err("no site file")
}

#[test]
fn all_forms_of_a_property() {
    for elements in [
        "<property><name> n </name><value>10</value></property>",
        "<property name='n' value='10'/>",
        "<configuration><property><value>10</value><name>n</name></property></configuration>",
        "<property><name>n</name><value>1<!-- x -->0</value></property>",
        "<property><name>n</name><value><![CDATA[10]]></value></property>",
        "<property name='n' value='10' final='true'/><property name='n' value='2'/>",
        "<property><name>n</name><value>${env.MISSING:-10}</value></property>",
        "<property name='n' value='${other}'/><property name='other' value='10'/>",
    ] {
        assert_eq!(conf(elements).get("n").as_deref(), Some("10"), "{elements}");
    }
}

#[test]
fn variables_of_the_environment() {
    let text =
        "<property name='n' value='${env.HOST}:${env.EMPTY:-1}:${env.EMPTY-2}:${env.MISSING-3}'/>";
    let mut conf = conf(text);
    conf.read_environment(&|name| match name {
        "HOST" => Some("nn".into()),
        "EMPTY" => Some("".into()),
        _ => None,
    });
    assert_eq!(conf.get("n").as_deref(), Some("nn:1::3"));

    conf.set("n", "${env.MISSING}");
    assert_eq!(conf.unknown_variable("n").as_deref(), Some("env.MISSING"));
}

#[test]
fn old_names_and_final_values_over_several_files() {
    let mut conf = conf(
        "<property><name>fs.default.name</name><value>hdfs://ns1/</value><final>true</final></property>
         <property name='dfs.ha.namenodes.ns1' value='a,\n b, a'/>
         <property name='dfs.namenode.rpc-address.ns1.b' value=' h:1 '/>",
    );
    conf.add("<configuration><property name='fs.defaultFS' value='hdfs://other'/></configuration>")
        .expect("a site file");

    assert_eq!(conf.default_authority().as_deref(), Some("ns1"));
    assert_eq!(conf.nameservice("ns1"), Some("ns1"));
    assert_eq!(conf.nameservice("ns1:8020"), Some("ns1"));
    assert_eq!(conf.nameservice("ns1:9000"), None);
    assert_eq!(conf.list("dfs.ha.namenodes.ns1"), ["a", "b"]);
    let rpc: Vec<_> = conf.namenodes("ns1").into_iter().map(|n| n.rpc).collect();
    assert_eq!(rpc, [None, Some("h:1".to_owned())]);
}

#[test]
fn refused_files_with_line_and_cause() {
    for (text, words) in [
        ("\n<?xml version='1.0'?><a/>", "`<?xml` is in line 2"),
        (
            "<a>\n<!-- b\nc -- d -->\n</a>",
            "line 3 has `--` inside of a comment",
        ),
        (
            "<a>\n<xi:include href='b'/></a>",
            "line 2 uses the prefix `xi`",
        ),
        ("<a>b & c</a>", "write a plain `&` as `&amp;`"),
        ("<a><b></a>", "does not match"),
        ("<a>", "not closed"),
        ("", "no element"),
        (
            "<a><include\nhref='x.xml'/></a>",
            "fctl cannot tell what Hadoop reads",
        ),
        ("<!DOCTYPE a SYSTEM 'a.dtd'><a/>", "names another file"),
        (
            "<!DOCTYPE a [<!ENTITY b SYSTEM 'b'>]><a>&b;</a>",
            "an entity that fctl does not know",
        ),
    ] {
        let reason = refusal(text);
        assert!(reason.contains(words), "{text}: {reason}");
    }
}

#[test]
fn hostile_files_end_at_a_limit() {
    let deep = format!("{}{}", "<a>".repeat(100_000), "</a>".repeat(100_000));
    assert!(refusal(&deep).contains("levels deep"));

    let entity = format!("<!DOCTYPE a [<!ENTITY b '{}'>]>", "x".repeat(100_000));
    let expanded = format!("{entity}<a>{}</a>", "&b;".repeat(100_000));
    assert!(refusal(&expanded).contains("too many references"));

    let nested = format!(
        "<a>{}<name>n</name><value>{}</value>{}</a>",
        "<property>".repeat(900),
        "x".repeat(2_000_000),
        "</property>".repeat(900)
    );
    let mut conf = HadoopConf::default();
    conf.add(&nested).expect("a site file");
    assert_eq!(conf.get("n").map(|value| value.len()), Some(2_000_000));

    let large = format!("<a>{}</a>", " ".repeat(5 << 20));
    assert!(refusal(&large).contains("more than 4 MiB"));
}

/// Each file includes the next one.
#[test]
fn includes_end_at_a_limit() {
    let include = |href: &str| SiteFile {
        path: href.to_owned(),
        bytes: format!("<a><include href='{href}x'/></a>").into_bytes(),
    };
    let mut conf = HadoopConf::default();
    let result = conf.add_file(&include("a"), &mut |href, _| Ok(Some(include(href))));
    assert!(result.is_err_and(|reason| reason.contains("more than 100 files")));

    let cycle = SiteFile {
        path: "a".to_owned(),
        bytes: b"<a>\n<include href='a'/></a>".to_vec(),
    };
    let result = conf.add_file(&cycle, &mut |_, _| Ok(Some(cycle.clone())));
    assert!(
        result.is_err_and(|reason| reason.contains("line 2 includes `a`, which includes itself"))
    );
}

fn fragments() -> impl Strategy<Value = String> {
    let fragment = prop_oneof![
        Just("<property>".to_owned()),
        Just("</property>".to_owned()),
        Just("<name>".to_owned()),
        Just("</name>".to_owned()),
        Just("<value>${a}${env.B:-".to_owned()),
        Just("}</value>".to_owned()),
        Just("<include href='a'>".to_owned()),
        Just("</include>".to_owned()),
        Just("<fallback/>".to_owned()),
        any::<char>().prop_map(String::from),
    ];
    proptest::collection::vec(fragment, 0..40).prop_map(|parts| parts.concat())
}

proptest! {
    #[test]
    fn no_input_is_a_problem(text in fragments(), bytes in proptest::collection::vec(any::<u8>(), 0..60)) {
        let mut conf = HadoopConf::default();
        drop(conf.add(&format!("<a>{text}</a>")));
        drop(conf.add_file(&SiteFile { path: String::new(), bytes }, &mut |_, _| Ok(None)));
        for (name, value) in conf.pairs() {
            prop_assert_eq!(conf.get(&name).unwrap_or_default(), value);
        }
    }

    #[test]
    fn every_printable_value_is_kept(value in "[ -~äß中]{1,20}") {
        let escaped = value.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;");
        let conf = conf(&format!("<property><name>n</name><value>{escaped}</value></property>"));
        if !value.contains('$') {
            prop_assert_eq!(conf.get("n"), Some(value));
        }
    }
}
