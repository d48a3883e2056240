//! Names that sed or a pipeline replaces are no wrong values.

use crate::given_files::{repository, validate};

const DEPLOYMENT: &str = "\
apiVersion: flink.apache.org/v1beta1
kind: FlinkDeployment
metadata: {name: 'wren-TOKEN'}
spec:
  image: 'TOKEN'
  flinkVersion: 'TOKEN'
  serviceAccount: flink
  flinkConfiguration:
    taskmanager.numberOfTaskSlots: 'TOKEN'
    state.checkpoints.dir: 'TOKEN/wren'
    state.backend.type: 'TOKEN'
  jobManager: {resource: {memory: 'TOKEN', cpu: 1}}
  taskManager: {resource: {memory: 'TOKENm', cpu: 1}}
  job: {jarURI: 'TOKEN', parallelism: 1, upgradeMode: 'TOKEN'}
";

/// The rules that report something with this severity.
fn rules(name: &str, text: &str, severity: &str) -> Vec<String> {
    let report = validate(repository(&[(name, text)]).path(), &[name]).json();
    let findings = report["diagnostics"].as_array().expect("a list").iter();
    let wanted = findings.filter(|finding| finding["severity"] == severity);
    wanted
        .map(|finding| finding["rule"].as_str().expect("an id").to_owned())
        .collect()
}

#[test]
fn a_template_of_a_deployment_has_no_errors() {
    let errors = |token| rules("wren.yaml", &DEPLOYMENT.replace("TOKEN", token), "error");
    for token in ["__APP_S3__", "@APP@", "@@APP@@", "%APP%", "#{app}#"] {
        assert_eq!(errors(token), [""; 0], "{token}");
    }
    for value in ["APP__DB__HOST", "__APP", "me@HOST@a"] {
        assert!(errors(value).contains(&"KY004".to_owned()), "{value}");
    }
}

#[test]
fn a_token_in_a_plain_file_is_a_placeholder() {
    let text = "rest.port: __PORT__\n";
    assert!(rules("flink-conf.yaml", text, "info").contains(&"CF012".to_owned()));
    assert_eq!(rules("flink-conf.yaml", text, "error"), [""; 0]);
}

fn has_warning_of_secret(line: &str) -> bool {
    rules("flink-conf.yaml", &format!("{line}\n"), "warning").contains(&"KY006".to_owned())
}

#[test]
fn marks_inside_of_a_password_are_no_placeholder() {
    for password in [
        "k9!@XYZ@q7Lm2w",
        "k9%XY%q7Lm2w",
        "k9<%q7Lm2w",
        "k9{{q7Lm2w",
        "$ingingWren",
        "k9$(x)q7Lm2w",
        "k9q7Lm2w=$ab",
    ] {
        let line = format!("s3.secret-key: {password}");
        assert!(has_warning_of_secret(&line), "{line}");
        assert!(
            !rules("flink-conf.yaml", &line, "info").contains(&"CF012".to_owned()),
            "{line}"
        );
    }
}

#[test]
fn only_a_placeholder_for_the_secret_itself_excuses_it() {
    let lines = [
        "s3.secret-key: SECRET",
        "env.java.opts: -Dlogs=OTHER -Ddb.password=SECRET",
        "metrics.reporter.push.hostUrl: https://wren:SECRET@OTHER:9091",
        "metrics.reporter.push.hostUrl: https://${USER}:SECRET@OTHER:9091",
        "properties.sasl.jaas.config: Login required username=\"${USER}\" realm=\"OTHER\" password=\"SECRET\";",
    ];
    for token in [
        "${WREN}",
        "${PASSWORD:-}",
        "$WREN",
        "$wren",
        "$(cat wren)",
        "<wren>",
        "@db.wren@",
        "{{ wren }}",
        "<%= wren %>",
        "__WREN__",
        "@WREN@",
        "%WREN%",
    ] {
        for line in lines {
            let with = |secret, other| line.replace("SECRET", secret).replace("OTHER", other);
            assert!(
                has_warning_of_secret(&with("k9q7Lm2w", token)),
                "{line} {token}"
            );
            assert!(
                !has_warning_of_secret(&with(token, "nest")),
                "{line} {token}"
            );
            assert!(
                !has_warning_of_secret(&with(token, token)),
                "{line} {token}"
            );
        }
    }
}

#[test]
fn the_text_beside_a_placeholder_can_be_no_password() {
    for line in [
        "s3.secret-key: $(vault get --secret=wren)",
        "wren.url: postgres://${U}:$P@nest/d",
        "wren.url: mysql://${HOST}:3306/d?user=wren@nest",
    ] {
        assert!(!has_warning_of_secret(line), "{line}");
    }
}

#[test]
fn flink_does_not_replace_a_variable_for_a_secret() {
    let infos = rules("flink-conf.yaml", "s3.secret-key: $WREN_KEY\n", "info");
    assert!(infos.contains(&"CF012".to_owned()), "{infos:?}");
}

#[test]
fn a_user_with_a_domain_is_no_password() {
    for (url, is_secret) in [
        ("db:5432/wren?user=me@server", false),
        ("db:1433;database=wren;userName=me@server", false),
        ("db:5432/wren?user=me@server&password=k9q7Lm2w", true),
        ("me:k9q7Lm2w@db:5432/wren?user=me@server", true),
    ] {
        let line = format!("env.java.opts: -Ddb=jdbc:sql://{url}\n");
        let warnings = rules("flink-conf.yaml", &line, "warning");
        assert_eq!(warnings.contains(&"KY006".to_owned()), is_secret, "{url}");
    }
}

#[test]
fn a_value_can_say_what_replaces_it() {
    let errors = |value| {
        let text = format!("taskmanager.numberOfTaskSlots: {value}\n");
        rules("flink-conf.yaml", &text, "error")
    };
    assert_eq!(errors("<set_by_wren>"), [""; 0]);
    for value in ["<your_number>", "<replace-by-a-number>", "<set by you>"] {
        assert_eq!(errors(value), ["KY004"], "{value}");
    }
}
