//! Invented keys for which the option with the most similar name would do harm (KY001).

use crate::given_files::{repository, validate};
use crate::setup_faults::assert_finding;

#[test]
fn the_help_names_the_option_that_people_mean() {
    for (line, meant) in [
        ("execution.mode: batch", "`execution.runtime-mode`"),
        ("execution.parallelism: 4", "`parallelism.default`"),
        ("high-availability.zookeeper.path: /a", ".path.root`"),
        ("pipeline.parallelism: 4", "`parallelism.default`"),
        ("restart-strategy.attempts: 3", ".fixed-delay.attempts`"),
        ("restart-strategy.delay: 3 s", ".fixed-delay.delay`"),
        (
            "restart-strategy.failure-rate.interval: 5 min",
            ".failure-rate-interval`",
        ),
        ("restart-strategy.fixed-delay: 3", ".fixed-delay.attempts`"),
        ("restart-strategy.retries: 3", ".fixed-delay.attempts`"),
        ("state.backend.fs.dir: /a", "`execution.checkpointing.dir`"),
        ("state.backend.path: /a", "`execution.checkpointing.dir`"),
        ("state.backend.rocksdb.dir: /a", ".localdir`"),
    ] {
        assert_finding("KY001", &[("flink-conf.yaml", line)], meant);
    }
}

#[test]
fn no_option_is_offered_for_a_value_that_it_cannot_have() {
    for line in [
        "high-availability.enabled: true",
        "jobmanager.scheduler.mode: reactive",
        "restart-strategy.interval: 3 s",
        "state.backend.rocksdb: true",
        "state.backend.ttl: 1 h",
        "state.checkpoint.storage: s3://a/b",
    ] {
        let directory = repository(&[("flink-conf.yaml", line)]);
        let report = validate(directory.path(), &["--select", "KY001", "."]).json();

        let finding = &report["diagnostics"][0];
        let help = finding["help"].as_str().expect("a help");
        assert!(help.contains("with another value"), "{line}: {help}");
        assert!(finding["fix"].is_null(), "{line}: {finding}");
    }
}

#[test]
fn the_help_names_an_option_of_the_configured_strategy() {
    for (line, help) in [
        ("delay: 3 s", "`restart-strategy.failure-rate.delay`"),
        ("attempts: 3", "delete this line"),
    ] {
        let text = format!("restart-strategy.type: failure-rate\nrestart-strategy.{line}\n");
        assert_finding("KY001", &[("flink-conf.yaml", &text)], help);
    }
}

#[test]
fn a_further_word_is_only_removed_if_it_names_the_type() {
    for (line, has_fix) in [
        ("execution.checkpointing.interval.seconds: 60", false),
        ("high-availability.address: zk1", false),
        ("jobmanager.rpc.address.timeout: 10 s", false),
        ("parallelism.default.max: 128", false),
        ("state.checkpoints.dir.size: 1g", false),
        ("execution.checkpointing.interval.ms: 1000", true),
        ("jobmanager.bind-host-address: 10.0.0.1", true),
        ("rest.bind-port.range: 8081-8090", true),
        ("security.ssl.keystore.file: /a.jks", true),
        ("state.backend.incremental.enabled: true", true),
        ("state.checkpoints.dir.path: s3://a/b", true),
    ] {
        let directory = repository(&[("flink-conf.yaml", line)]);
        let report = validate(directory.path(), &["--select", "KY001", "."]).json();

        let finding = &report["diagnostics"][0];
        let help = finding["help"].as_str().expect("a help");
        assert_eq!(finding["fix"].is_object(), has_fix, "{line}: {finding}");
        assert_eq!(help.starts_with("correct"), has_fix, "{line}: {help}");
    }
}
