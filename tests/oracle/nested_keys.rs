//! What Flink's images do with keys of `FLINK_PROPERTIES` of which one is the beginning of another (CF023),
//! and with `env.java.opts` (KY007).

use crate::random::Random;
use crate::shipped::{function, shipped};
use crate::{ask, scratch};
use serde_json::Value;
use std::collections::BTreeSet;
use std::path::Path;
use std::process::Command;

/// Flink does not read this key, so fctl is silent if the image only drops it.
const INVENTED_KEY: &str = "jobmanager.rpc.port.range";

/// A key, and keys that begin with it. The image has the counterpart of a single key.
const FAMILIES: [&[&str]; 7] = [
    &[
        "state.backend",
        "state.backend.incremental",
        "state.backend.local-recovery",
    ],
    &[
        "restart-strategy",
        "restart-strategy.fixed-delay.attempts",
        "restart-strategy.fixed-delay.delay",
    ],
    &[
        "high-availability",
        "high-availability.storageDir",
        "high-availability.zookeeper.quorum",
    ],
    &["s3.endpoint", "s3.endpoint.region"],
    &["env.java.opts"],
    &["parallelism"],
    &[INVENTED_KEY],
];

/// Some keys of one family, among so many others that Java's table has 32, 64 or 128 buckets.
fn random_keys(random: &mut Random) -> Vec<String> {
    let family = FAMILIES[random.below(FAMILIES.len())];
    let mut keys: Vec<String> = family.iter().map(|key| (*key).to_owned()).collect();
    if keys.len() > 1 && random.below(2) == 0 {
        keys.remove(random.below(keys.len()));
    }

    let others = (0..random.below(45)).map(|number| match number % 5 {
        0 => format!("#comment{number}"),
        _ => format!("wren.option{number}"),
    });
    keys.extend(others);
    keys
}

/// The messages of a rule about a service with these lines in `FLINK_PROPERTIES`.
fn messages(rule: &str, release: &str, keys: &[String], directory: &Path) -> Vec<String> {
    let lines = keys.iter().map(|key| format!("        {key}: a\n"));
    let compose = format!(
        "services:\n  jobmanager:\n    image: flink:{release}\n    command: jobmanager\n    \
         environment:\n      FLINK_PROPERTIES: |\n{}",
        lines.collect::<Vec<_>>().concat()
    );
    std::fs::write(directory.join("compose.yaml"), compose).expect("a file");

    let output = Command::new(env!("CARGO_BIN_EXE_fctl"))
        .args([
            "validate",
            "--format",
            "json",
            "--select",
            rule,
            "compose.yaml",
        ])
        .current_dir(directory)
        .output()
        .expect("fctl runs");
    let report: Value = serde_json::from_slice(&output.stdout).expect("a report");
    let findings = report["diagnostics"].as_array().expect("a list").iter();
    findings
        .map(|finding| finding["message"].as_str().expect("a text").to_owned())
        .collect()
}

/// Checks one message against the answer of Flink, and returns what it predicts.
fn compare(message: Option<&String>, answer: &str, case: &str) -> &'static str {
    let Some(message) = message else {
        let is_harmless = answer == "dropped" || answer == format!("dropped {INVENTED_KEY}");
        assert!(is_harmless, "{case}: {answer}");
        return "nothing";
    };

    if message.ends_with(", or Flink does not start") {
        assert_ne!(answer, "dropped", "{case}: {message}");
        "either"
    } else if message.contains("cannot write") {
        assert_eq!(answer, "broken", "{case}: {message}");
        "broken"
    } else {
        let first_dropped = message.split('`').nth(3).expect("a key");
        let mut dropped = answer.split(' ');
        assert!(
            dropped.any(|key| key == first_dropped),
            "{case}: {message}: {answer}"
        );
        "dropped"
    }
}

#[test]
#[ignore = "needs Flink's jars: tests/run oracle"]
fn fctl_knows_which_keys_the_image_drops() {
    let directory = scratch();
    let mut predictions = BTreeSet::new();
    let mut random = Random::new(20_261_228);

    for release in ["1.19.3", "1.20.5", "2.0.2", "2.1.3", "2.2.1", "2.3.0"] {
        let cases: Vec<Vec<String>> = (0..40).map(|_| random_keys(&mut random)).collect();
        let own_file = shipped(release).join("conf/config.yaml");
        let places = format!("{}\t{}", own_file.display(), directory.path().display());
        let lines = cases
            .iter()
            .map(|keys| format!("{places}\t{}", keys.join("\t")));
        let answers = ask::lines("NestedKeys", release, &lines.collect::<Vec<_>>());

        for (keys, answer) in cases.iter().zip(&answers) {
            let messages = messages("CF023", release, keys, directory.path());
            predictions.insert(compare(
                messages.first(),
                answer,
                &format!("Flink {release}: {keys:?}"),
            ));
        }
    }
    assert!(predictions.is_superset(&["broken", "dropped", "nothing"].into()));
}

/// The images up to 1.18 append `FLINK_PROPERTIES` to the file that Flink ships.
#[test]
#[ignore = "needs what Flink ships: tests/run oracle"]
fn the_old_option_for_the_jvm_counts_unless_fctl_warns() {
    for release in ["1.17.2", "1.18.1"] {
        let directory = scratch();
        let read = |path| std::fs::read_to_string(shipped(release).join(path)).expect("a file");
        let text = read("conf/flink-conf.yaml") + "\nenv.java.opts: -Dwren\n";
        std::fs::write(directory.path().join("appended"), text).expect("a file");

        let script = read("bin/config.sh");
        let lookup = script
            .split_inclusive("\nfi\n")
            .find(|part| part.contains("try deprecated key"));
        let program = format!(
            "{}\nKEY_ENV_JAVA_OPTS=env.java.opts.all YAML_CONF=appended\n{}\necho $FLINK_ENV_JAVA_OPTS",
            function(&script, "readFromConfig"),
            lookup.expect("the lines that read the flags"),
        );
        let run = Command::new("bash")
            .args(["-c", &program])
            .current_dir(directory.path())
            .output();
        let flags = String::from_utf8(run.expect("bash runs").stdout).expect("UTF-8");

        let keys = ["env.java.opts".to_owned()];
        let is_reported = !messages("KY007", release, &keys, directory.path()).is_empty();
        assert_eq!(
            is_reported,
            !flags.contains("-Dwren"),
            "Flink {release}: {flags}"
        );
        assert_eq!(
            is_reported,
            flags.contains("--add-opens"),
            "Flink {release}: {flags}"
        );
    }
}
