//! Wrong values that only a real process refuses (`tests/oracle/refused_by_processes.rs`).

use crate::idle_options::{assert_reported, assert_silent, pod_with_options};
use crate::wrong_values::cluster;

const PLAIN: &str = "flink-conf.yaml";
const COMPOSE: &str = "compose.yaml";

const BOTH: &str = "neither JobManager nor TaskManager starts";
const WARNING: &str = "Flink throws when it reads the option";

/// The first of the options has a wrong value.
fn assert_consequence(options: &str, consequence: &str) {
    let key = options.split(':').next().expect("a key");
    assert_reported(PLAIN, options, &format!("for `{key}`: {consequence}"));
}

#[test]
fn options_that_only_a_real_process_reads_stop_it() {
    for (options, consequence) in [
        ("pekko.throughput: many", BOTH),
        ("pekko.tcp.timeout: 1.5 s", BOTH),
        ("blob.service.cleanup.interval: 0", BOTH),
        ("fs.default-scheme: s3://", BOTH),
        (
            "rest.bind-address: 0.0.0.0:8081",
            "the JobManager does not start",
        ),
        (
            "taskmanager.host: http://wren",
            "the TaskManager does not start",
        ),
        (
            "rest.flamegraph.enabled: yes",
            "the JobManager does not start",
        ),
        (
            "rest.server.numThreads: -1",
            "the JobManager does not start",
        ),
        (
            "taskmanager.debug.memory.log: on",
            "the TaskManager does not start",
        ),
        ("jobmanager.rpc.port: 0", "the TaskManager does not start"),
        (
            "cleanup-strategy.exponential-delay.attempts: all",
            "the JobManager does not start",
        ),
        (
            "cleanup-strategy.exponential-delay.attempts: all\ncleanup-strategy.type: none",
            WARNING,
        ),
        // The JobManager of an application does not read it.
        ("jobstore.expiration-time: 1h", WARNING),
    ] {
        assert_consequence(options, consequence);
    }

    let on_yarn = "execution.target: yarn-session\nrest.bind-address: 0.0.0.0:8081";
    assert_silent(PLAIN, on_yarn, "KY004");

    let expiration = "jobstore.expiration-time: 1h";
    assert_reported(COMPOSE, &cluster(expiration, ""), "error KY004");
    let application = pod_with_options("standalone-job", expiration);
    assert_reported("wren.yaml", &application, "warning KY004");
}

#[test]
fn a_second_option_decides_whether_a_process_reads_a_value() {
    const PROBING: &str = "metrics.system-resource-probing-interval: -1";

    assert_consequence(PROBING, WARNING);
    assert_consequence(&format!("{PROBING}\nmetrics.system-resource: true"), BOTH);
    assert_consequence(
        "queryable-state.proxy.query-threads: all\nqueryable-state.enable: true",
        "the TaskManager does not start",
    );
    assert_consequence(
        "taskmanager.network.memory.fraction: 40%\ntaskmanager.memory.network.fraction: 0.1",
        WARNING,
    );
}

#[test]
fn a_message_size_has_limits() {
    assert_consequence("pekko.framesize: 100", BOTH);
    assert_consequence("pekko.framesize: 2g", BOTH);
    assert_silent(PLAIN, "pekko.framesize: 2047m", "KY004");
}

#[test]
fn a_class_needs_its_serializer() {
    let list = "pipeline.serialization-config:\n  - a.B";
    assert_reported("config.yaml", list, "job submission fails");
    assert_silent("config.yaml", &format!("{list}: {{type: pojo}}"), "KY004");
}

#[test]
fn a_wrong_value_stops_no_process_of_another_service() {
    let both = cluster("taskmanager.debug.memory.log: on", "");
    assert_reported(COMPOSE, &both, "error KY004");

    let (for_job_manager, rest) = both.split_at(both.find("  worker:").expect("a service"));
    let text = for_job_manager.to_owned() + &rest.replace("log: on", "log: true");
    assert_reported(COMPOSE, &text, "warning KY004");
}
