//! What Flink refuses at its start or when a job comes: the rules that say so speak in the same releases, of the same settings.

use crate::ask;
use fctl::flink::version::Version;
use fctl::rules::xf004_missing_plugin::{PLUGINS, has_plugin};
use std::io::Write as _;
use std::process::{Command, Stdio};

/// A question to Flink's own classes, what stands in the configuration besides, and settings of which some are refused.
struct Claim {
    rule: &'static str,
    question: &'static str,
    besides: &'static str,
    settings: &'static [&'static str],
}

const KUBERNETES: &str = "high-availability=org.apache.flink.kubernetes.highavailability.KubernetesHaServicesFactory;\
                          high-availability.storageDir=hdfs:///flink/recovery;";
const ZOOKEEPER: &str = "high-availability=zookeeper;high-availability.storageDir=hdfs:///flink/recovery;\
                         high-availability.zookeeper.quorum=127.0.0.1:1;";

const CLAIMS: [Claim; 6] = [
    Claim {
        rule: "SE004",
        question: "login",
        besides: "",
        // A keytab has to be there to be taken.
        settings: &[
            "security.kerberos.login.keytab=/etc/hostname",
            "security.kerberos.login.principal=flink",
            "security.kerberos.login.keytab=/etc/hostname;security.kerberos.login.principal=flink",
            "parallelism.default=1",
        ],
    },
    Claim {
        rule: "SE001",
        question: "zookeeper",
        besides: ZOOKEEPER,
        settings: &[
            "high-availability.zookeeper.client.acl=creator;zookeeper.sasl.disable=true",
            "high-availability.zookeeper.client.acl=open;zookeeper.sasl.disable=true",
            "high-availability.zookeeper.client.acl=creator;security.kerberos.login.contexts=Client",
        ],
    },
    Claim {
        rule: "HA023",
        question: "lease",
        besides: KUBERNETES,
        settings: &[
            "high-availability.kubernetes.leader-election.lease-duration=10 s",
            "high-availability.kubernetes.leader-election.renew-deadline=20 s",
            "high-availability.kubernetes.leader-election.lease-duration=30 s;\
             high-availability.kubernetes.leader-election.renew-deadline=20 s",
        ],
    },
    Claim {
        rule: "CP005",
        question: "checkpoints",
        besides: "",
        settings: &[
            "state.checkpoints.dir=/flink/checkpoints",
            "state.checkpoints.dir=flink/checkpoints",
            "state.checkpoints.dir=/flink/checkpoints;fs.default-scheme=hdfs://namenode/",
            "state.savepoints.dir=/flink/savepoints",
            "state.checkpoints.dir=s3://flink",
            "state.checkpoints.dir=s3://flink/",
            "state.checkpoints.dir=hdfs:///",
            "state.checkpoints.dir=C:\\flink",
            "state.checkpoints.dir=hdfs:///flink/checkpoints",
            "state.checkpoints.dir=file:/tmp/checkpoints",
            "state.checkpoint-storage=filesystem",
            "state.checkpoint-storage=jobmanager",
            "state.checkpoint-storage=filesystem;state.checkpoints.dir=s3://flink/checkpoints",
            "state.backend=rocksdb",
            "state.backend=rocksdb;state.checkpoints.dir=s3://flink/checkpoints",
        ],
    },
    Claim {
        rule: "CP006",
        question: "checkpoints",
        besides: "",
        settings: &[
            "state.backend=hashmap;state.checkpoints.dir=file:/tmp/checkpoints",
            "state.backend=HashMap;state.checkpoints.dir=file:/tmp/checkpoints",
            "state.backend=rocksdb;state.checkpoints.dir=file:/tmp/checkpoints",
            "state.backend=forst;state.checkpoints.dir=file:/tmp/checkpoints",
            "state.backend=filesystem;state.checkpoints.dir=file:/tmp/checkpoints",
            "state.backend=jobmanager;state.checkpoints.dir=file:/tmp/checkpoints",
            "state.backend=memory;state.checkpoints.dir=file:/tmp/checkpoints",
        ],
    },
    Claim {
        rule: "CP004",
        question: "application",
        besides: ZOOKEEPER,
        settings: &[
            "execution.target=yarn-application;state.checkpoints.dir=hdfs:///flink/checkpoints",
        ],
    },
];

/// Whether fctl finds this rule in a configuration, for one release.
fn finds(rule: &str, minor: &str, settings: &str) -> bool {
    let (file, version) = match minor.starts_with("1.") {
        true => ("flink-conf.yaml", minor),
        false => ("config.yaml", minor),
    };
    let mut child = Command::new(env!("CARGO_BIN_EXE_fctl"))
        .env_clear()
        .args(["validate", "--format", "json", "--select", rule])
        .args(["--flink-version", version, "--stdin-filename", file, "-"])
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .spawn()
        .expect("fctl runs");
    let pairs = settings.split(';').filter(|pair| !pair.is_empty());
    let lines: Vec<String> = pairs.map(|pair| pair.replacen('=', ": ", 1)).collect();
    let mut input = child.stdin.take().expect("a pipe");
    input
        .write_all(lines.join("\n").as_bytes())
        .expect("it reads");
    drop(input);
    let output = child.wait_with_output().expect("fctl ends");
    let report: serde_json::Value = serde_json::from_slice(&output.stdout).expect("JSON");
    let found = report["diagnostics"].as_array().expect("a list");
    // A milder finding of the same rule is about something that Flink accepts.
    let severity = match rule {
        // Only Kubernetes' client refuses these times. Flink starts with them, so fctl warns.
        "HA023" => "warning",
        _ => fctl::rules::list::find(rule)
            .expect("a rule")
            .severity
            .name(),
    };
    found.iter().any(|finding| finding["severity"] == severity)
}

#[test]
#[ignore = "needs Flink's jars: tests/run oracle"]
fn rules_speak_of_what_flink_refuses() {
    for (release, minor) in crate::releases_or(crate::ALL) {
        let every = CLAIMS
            .iter()
            .flat_map(|claim| claim.settings.iter().map(move |s| (claim, *s)));
        let every: Vec<(&Claim, &str)> = every.collect();
        let all = |(claim, settings): &(&Claim, &str)| [claim.besides, settings].concat();
        let lines: Vec<String> = every
            .iter()
            .map(|one| format!("{} {}", one.0.question, all(one)))
            .collect();
        let answers = ask::lines("Refusals", &release, &lines);
        for (one, answer) in every.iter().zip(&answers) {
            let (claim, settings) = one;
            assert_eq!(
                finds(claim.rule, &minor, &all(one)),
                answer != "-",
                "{} and Flink {release} do not agree about {settings}: it says {answer}",
                claim.rule
            );
        }
        let refused = answers.iter().filter(|answer| *answer != "-").count();
        println!(
            "Flink {release}: {refused} of {} refused, as fctl says",
            answers.len()
        );
    }
}

/// The plugins that Flink proposes for a scheme are those that XF004 looks for.
#[test]
#[ignore = "needs Flink's jars: tests/run oracle"]
fn plugins_are_those_that_flink_proposes() {
    for (release, minor) in crate::releases_or(crate::ALL) {
        let version = Version::parse(&minor).expect("a release");
        let known: Vec<_> = PLUGINS
            .iter()
            .filter(|(scheme, _)| has_plugin(scheme, version))
            .collect();
        let lines: Vec<String> = known
            .iter()
            .map(|(scheme, _)| format!("file-system uri={scheme}://a/b"))
            .collect();
        for ((scheme, jars), answer) in known.iter().zip(ask::lines("Refusals", &release, &lines)) {
            let behind = answer.split("following plugin").nth(1);
            let named = behind.and_then(|list| list.split([':', '.']).nth(1));
            // What Flink calls this jar is not its name.
            let named = named
                .unwrap_or("nothing")
                .trim()
                .replace("flink-fs-azure-hadoop", "flink-azure-fs-hadoop");
            assert_eq!(named, jars.join(", "), "{release}, {scheme}: {answer}");
        }
    }
}

/// CP001 says how much the JobManager keeps of a state.
#[test]
#[ignore = "needs Flink's jars: tests/run oracle"]
fn the_job_manager_keeps_5_mb_of_a_state() {
    for (release, _) in crate::releases_or(crate::ALL) {
        let limit = ask::lines("Refusals", &release, &["memory-limit a=b".to_owned()]);
        assert_eq!(limit, ["java.lang.Exception: 5242880"], "{release}");
    }
}

/// SE004 says so of a keytab that is not on this machine.
#[test]
#[ignore = "needs Flink's jars: tests/run oracle"]
fn a_keytab_has_to_be_there() {
    let login = "login security.kerberos.login.keytab=/no/such/keytab;security.kerberos.login.principal=flink";
    for (release, _) in crate::releases_or(crate::ALL) {
        let answer = ask::lines("Refusals", &release, &[login.to_owned()]);
        assert!(
            answer[0].contains("/no/such/keytab"),
            "{release}: {answer:?}"
        );
    }
}
