//! Names of hosts that Flink cannot call (XF009). The oracle test of the same name proves them.

use crate::field_samples::severities;
use crate::given_files::compose;
use crate::plain_pods::findings;
use crate::setup_faults::assert_finding;

const UNDERSCORE: &str = "error XF009: Flink cannot call a host with an underscore in its name";

/// A cluster whose JobManager is the service `flink_boss`. Both services get the variable.
fn cluster(variable: &str) -> String {
    let fields = format!("image: 'flink:1.20.1', environment: {{{variable}}}");
    format!(
        "services:\n  flink_boss: {{command: jobmanager, {fields}}}\n  worker: {{command: taskmanager, {fields}}}\n"
    )
}

#[test]
fn an_underscore_in_a_compose_file() {
    for variable in [
        "JOB_MANAGER_RPC_ADDRESS: flink_boss",
        "FLINK_PROPERTIES: 'jobmanager.rpc.address: flink_boss'",
    ] {
        let text = cluster(variable);
        let found = findings(&[("compose.yaml", &text)]);
        assert_eq!(found.matches("XF009").count(), 1, "{found}");
        assert!(found.contains(UNDERSCORE), "{found}");
        assert!(found.contains("rename it to flink-boss"), "{found}");

        let renamed = text.replace("flink_boss", "flink-boss");
        assert_finding("XF009", &[("compose.yaml", &renamed)], "");
    }
}

#[test]
fn an_underscore_in_a_plain_file() {
    for (address, expected) in [
        ("flink_boss", &["info"][..]),
        ("flink_boss\nexecution.target: yarn-session", &[]),
        ("flink_boss\nyarn.application.queue: jobs", &[]),
        ("JM_HOST", &[]),
        ("__host__", &[]),
        ("${jm_host}", &[]),
    ] {
        let text = format!("jobmanager.rpc.address: {address}\n");
        let found = severities("XF009", &[("flink-conf.yaml", &text)]);
        assert_eq!(found, expected, "{address}");
    }
}

#[test]
fn the_help_proposes_no_name_with_an_underscore() {
    for variable in [
        "TZ: UTC",
        "JOB_MANAGER_RPC_ADDRESS: jobmanager",
        "JOB_MANAGER_RPC_ADDRESS: 'flink_boss:6123'",
    ] {
        let files = [("compose.yaml", &*cluster(variable))];
        assert_finding("XF009", &files, "replace `_` by `-`");
    }
}

#[test]
fn one_task_manager_calls_another_address_than_the_rest() {
    let worker = |name: &str, address: &str| {
        format!(
            "  {name}:\n    image: flink:1.20.1\n    command: taskmanager\n    \
             environment: [JOB_MANAGER_RPC_ADDRESS={address}]\n"
        )
    };

    for (own, called, expected) in [
        (
            "192.0.2.7",
            "192.0.2.7",
            "write `192.0.2.7`, as in the other",
        ),
        ("192.0.2.7", "boss", "write `boss`"),
        ("flink-leader", "flink-leader", "write `boss`"),
    ] {
        let variable = format!("    environment: [JOB_MANAGER_RPC_ADDRESS={own}]\n");
        let rest = [variable, worker("one", called), worker("two", "boss")].concat();
        let text = compose("flink:1.20.1", &rest);
        assert_finding("XF009", &[("compose.yaml", &text)], expected);
    }
}
