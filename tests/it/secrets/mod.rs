//! No output shows a secret: every kind of `kinds.tsv` is planted in every input that can take it, and looked for in
//! everything that fctl says and writes.

mod changes;
mod forged;
mod snapshots;
mod variables;

use std::collections::BTreeSet;
use std::ffi::OsString;
use std::path::Path;

/// A secret in its place.
struct Kind {
    place: &'static str,
    name: &'static str,
    /// The template with the marker in it.
    text: String,
    /// What nothing may show.
    marker: String,
    /// Why no tool can know it, if that is so.
    unknowable: bool,
}

fn kinds(place: &str) -> Vec<Kind> {
    let lines = include_str!("kinds.tsv").lines();
    let lines = lines.filter(|line| !line.starts_with('#'));
    let kind = |(number, line): (usize, &'static str)| {
        let mut columns = line.split('\t');
        let mut next = || columns.next().expect("a column");
        let (place, name, template) = (next(), next(), next());
        let marker = format!("h{number:03}q9z");
        let text = template
            .replace("\\\\", "\u{0}")
            .replace("\\n", "\n")
            .replace("\\t", "\t")
            .replace("\\r", "\r");
        Kind {
            place,
            name,
            text: text.replace('\u{0}', "\\").replace('§', &marker),
            marker,
            unknowable: columns.next().is_some(),
        }
    };
    lines
        .enumerate()
        .map(kind)
        .filter(|kind| kind.place == place)
        .collect()
}

/// The whole program in memory: both streams, as one text.
fn said(args: &[&str], env: &[(&str, &str)]) -> String {
    let (mut stdin, mut out, mut err) = (&b""[..], Vec::new(), Vec::new());
    let env = |name: &str| {
        let found = env.iter().find(|(n, _)| *n == name);
        found.map(|(_, value)| OsString::from(value))
    };
    let mut host = fctl::Host {
        terminal_size: &|| None,
        stdin: &mut stdin,
        stdout: &mut out,
        stderr: &mut err,
        env: &env,
        terminal: false,
        now: &|| 1_795_599_614_750,
    };
    fctl::run(
        [&["fctl"], args].concat().iter().map(OsString::from),
        &mut host,
    );
    out.extend(err);
    String::from_utf8(out).expect("UTF-8")
}

/// Which kind was shown by which command.
#[derive(Default)]
struct Leaks(BTreeSet<String>);

impl Leaks {
    fn look(&mut self, kinds: &[Kind], command: &str, shown: &str) {
        for kind in kinds
            .iter()
            .filter(|k| !k.unknowable && shown.contains(&k.marker))
        {
            let at = shown
                .lines()
                .find(|line| line.contains(&kind.marker))
                .unwrap_or("");
            let at: String = at.chars().take(400).collect();
            self.0
                .insert(format!("{} {} by {command}: {at}", kind.place, kind.name));
        }
    }

    fn none(self) {
        let all: Vec<String> = self.0.into_iter().collect();
        assert!(
            all.is_empty(),
            "{} secrets are shown:\n{}",
            all.len(),
            all.join("\n")
        );
    }
}

fn text(path: &Path) -> &str {
    path.to_str().expect("UTF-8")
}

/// Every command that reads a configuration file, in every format.
fn of_a_file(file: &str) -> Vec<Vec<&str>> {
    let mut all = Vec::new();
    for format in ["text", "json", "sarif", "github"] {
        all.push(vec!["validate", file, "-v", "--format", format]);
    }
    for format in ["text", "json", "jsonl"] {
        all.push(vec!["config", "show", file, "--all", "--format", format]);
    }
    for format in ["text", "json"] {
        all.push(vec![
            "config",
            "diff",
            file,
            "fixtures/configs/orders.flink-conf.yaml",
            "--format",
            format,
        ]);
        all.push(vec!["recovery", "scenarios", file, "--format", format]);
        // The new file holds the secrets; the report does not.
        all.push(vec![
            "config",
            "migrate",
            file,
            "-o",
            "/dev/null/x",
            "--format",
            format,
        ]);
    }
    all.push(vec![
        "leader",
        "status",
        "--conf",
        file,
        "--timeout",
        "100ms",
    ]);
    all
}

#[test]
fn the_list_is_long_and_few_of_it_are_given_up() {
    let all: Vec<Kind> = ["text", "line", "yaml", "xml"]
        .into_iter()
        .flat_map(kinds)
        .collect();
    let names: BTreeSet<String> = all
        .iter()
        .map(|k| format!("{} {}", k.place, k.name))
        .collect();
    assert!(
        names.len() == all.len() && all.len() >= 120,
        "{}",
        all.len()
    );
    assert!(all.iter().all(|k| k.text.contains(&k.marker)));
    assert!(all.iter().filter(|k| k.unknowable).count() <= 10);
}

#[test]
fn configurations() {
    let dir = tempfile::tempdir().expect("a directory");
    let (texts, lines) = (kinds("text"), kinds("line"));
    let mut legacy: String = lines
        .iter()
        .map(|k| format!("{}\nx.y: z\n", k.text))
        .collect();
    let mut yaml = String::new();
    for (number, kind) in texts.iter().enumerate() {
        legacy.push_str(&format!("env.java.opts.{number}: {}\n", kind.text));
        yaml.push_str(&format!(
            "env.java.opts.{number}: {}\n",
            serde_json::json!(kind.text)
        ));
    }
    let mut leaks = Leaks::default();
    for (name, content) in [("flink-conf.yaml", legacy), ("config.yaml", yaml)] {
        let folder = dir.path().join(name.replace('.', "-"));
        std::fs::create_dir(&folder).expect("a directory");
        let masters: String = texts.iter().map(|k| format!("{}\n", k.text)).collect();
        std::fs::write(folder.join("masters"), masters).expect("a file");
        let file = folder.join(name);
        std::fs::write(&file, content).expect("a file");
        for args in of_a_file(text(&file)) {
            let shown = said(&args, &[]);
            leaks.look(&texts, &args.join(" "), &shown);
            leaks.look(&lines, &args.join(" "), &shown);
        }
    }
    leaks.none();
}

#[test]
fn documents_of_yaml() {
    let dir = tempfile::tempdir().expect("a directory");
    let file = dir.path().join("config.yaml");
    let mut leaks = Leaks::default();
    for kind in kinds("yaml") {
        std::fs::write(&file, &kind.text).expect("a file");
        for args in of_a_file(text(&file)) {
            leaks.look(
                std::slice::from_ref(&kind),
                &args.join(" "),
                &said(&args, &[]),
            );
        }
    }
    leaks.none();
}

/// On the command line, as values of keys that decide much, and as paths that are not there.
#[test]
fn arguments() {
    let mut leaks = Leaks::default();
    let keys = [
        "high-availability.storageDir",
        "high-availability.zookeeper.quorum",
        "high-availability.cluster-id",
        "restart-strategy",
    ];
    let texts = kinds("text");
    for kind in &texts {
        let set: Vec<String> = keys
            .iter()
            .map(|key| format!("-D{key}={}", kind.text))
            .collect();
        let set: Vec<&str> = set
            .iter()
            .map(String::as_str)
            .chain(["-Dhigh-availability=zookeeper"])
            .collect();
        let file = "fixtures/configs/orders.flink-conf.yaml";
        for command in [
            &["validate", file, "--format", "json"][..],
            &["validate", file],
            &["config", "show", file],
        ] {
            let shown = said(&[command, &set].concat(), &[]);
            leaks.look(std::slice::from_ref(kind), &command.join(" "), &shown);
        }
        let wrong = [&kind.text, "--no-such"];
        leaks.look(
            std::slice::from_ref(kind),
            "a usage error",
            &said(&wrong, &[]),
        );
    }
    let paths: Vec<&str> = texts
        .iter()
        .map(|k| k.text.as_str())
        .filter(|t| !t.starts_with('-'))
        .collect();
    for format in ["text", "json", "sarif"] {
        let shown = said(
            &[&["validate", "--format", format][..], &paths].concat(),
            &[],
        );
        leaks.look(&texts, "validate of paths that are not there", &shown);
    }
    leaks.none();
}

#[test]
fn names_of_directories() {
    let dir = tempfile::tempdir().expect("a directory");
    let texts = kinds("text");
    for kind in texts.iter().filter(|k| !k.text.contains('/')) {
        let folder = dir.path().join(&kind.text);
        std::fs::create_dir(&folder).expect("a directory");
        std::fs::write(folder.join("flink-conf.yaml"), "high-availability: x\n").expect("a file");
    }
    let mut leaks = Leaks::default();
    for format in ["text", "json", "github"] {
        let args = [
            "validate",
            "-v",
            "--recursive",
            text(dir.path()),
            "--format",
            format,
        ];
        leaks.look(&texts, &args.join(" "), &said(&args, &[]));
    }
    leaks.none();
}

/// Files of Hadoop, and keys of the environment, where the storage is asked.
#[test]
fn hadoop_and_environment() {
    let dir = tempfile::tempdir().expect("a directory");
    let file = dir.path().join("core-site.xml");
    let conf = dir.path().join("flink-conf.yaml");
    let write = |uri: &str| {
        let text = format!(
            "high-availability: zookeeper\nhigh-availability.zookeeper.quorum: 127.0.0.1:1\n\
             high-availability.storageDir: {uri}\ns3.endpoint: http://127.0.0.1:1\n"
        );
        std::fs::write(&conf, text).expect("a file");
    };
    let hadoop = ["--hadoop-conf", text(dir.path())];
    let list = [
        "recovery",
        "list",
        "--only",
        "storage",
        "--timeout",
        "100ms",
        "--conf",
        text(&conf),
    ];
    let mut leaks = Leaks::default();
    write("hdfs:///ha");
    for kind in kinds("xml") {
        std::fs::write(&file, &kind.text).expect("a file");
        leaks.look(
            &[kind],
            "recovery list",
            &said(&[&list[..], &hadoop].concat(), &[]),
        );
    }
    // A NameNode that does not answer is named, and nothing in front of its name.
    write("hdfs://user:h998q9z@127.0.0.1:1/ha");
    let patient = list.map(|word| word.replace("100ms", "5s"));
    let shown = said(&patient.each_ref().map(String::as_str), &[]);
    assert!(
        shown.contains("127.0.0.1:1: ") && !shown.contains("h998q9z"),
        "{shown}"
    );
    write("s3://bucket/ha");
    let names = [
        "AWS_ACCESS_KEY_ID",
        "AWS_SECRET_ACCESS_KEY",
        "AWS_SESSION_TOKEN",
    ];
    let env = names.map(|name| (name, "h999q9z"));
    let shown = said(&list, &env);
    assert!(
        shown.contains("error") && !shown.contains("h999q9z"),
        "{shown}"
    );
    leaks.none();
}
