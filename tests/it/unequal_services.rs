//! Services of one compose file with different options or plugins.

use crate::hidden_faults::{in_compose, with_options};

const HA: &str = "high-availability: zookeeper\nhigh-availability.zookeeper.quorum: zk:2181\n";

/// `variables` go behind the address of the JobManager, and `fields` behind the variables.
fn service(role: &str, variables: &str, fields: &str) -> String {
    format!(
        "  {role}: {{image: 'flink:1.18.1', command: {role}, environment: [JOB_MANAGER_RPC_ADDRESS=jobmanager, {variables}], {fields}}}\n"
    )
}

fn properties(options: &str) -> String {
    format!("{:?}", format!("FLINK_PROPERTIES={options}"))
}

fn check(rule: &str, of_job_manager: &str, of_task_manager: &str, fields: &str) -> Vec<String> {
    let services = service("jobmanager", of_job_manager, "")
        + &service("taskmanager", of_task_manager, fields);
    in_compose(
        rule,
        &format!("services:\n{services}"),
        &[("ha.yaml", HA), ("plain.yaml", "rest.port: 8081")],
    )
}

#[test]
fn a_task_manager_needs_the_same_election() {
    let with = |variable: &str, fields| check("XF005", &properties(HA), variable, fields);
    let with_id = |id| {
        with(
            &properties(&format!("{HA}high-availability.cluster-id: {id}")),
            "",
        )
    };

    assert_eq!(with("", ""), ["error"]);
    assert_eq!(with(&properties("rest.port: 8081"), ""), ["error"]);
    assert_eq!(
        with(
            "",
            "volumes: ['./plain.yaml:/opt/flink/conf/flink-conf.yaml']"
        ),
        ["error"]
    );
    assert_eq!(with_id("/wren"), ["error"]);

    assert!(with("JOB_MANAGER_RPC_ADDRESS=other.example", "").is_empty());
    assert!(with_id("/default").is_empty());
    assert!(with_id("${ID}").is_empty());
    assert!(with("FLINK_PROPERTIES", "").is_empty());
    for fields in [
        "env_file: flink.env",
        "volumes: ['conf:/opt/flink/conf']",
        "volumes: ['./ha.yaml:/opt/flink/conf/flink-conf.yaml']",
        "configs: [{source: a, target: /opt/flink/conf/flink-conf.yaml}]",
    ] {
        assert!(with("", fields).is_empty(), "{fields}");
    }
}

#[test]
fn services_with_an_address_get_one_finding() {
    let address = "jobmanager.rpc.address: jobmanager\n";
    assert_eq!(
        check(
            "XF005",
            &properties(&format!("{address}{HA}")),
            &properties(address),
            ""
        ),
        ["error"]
    );
}

#[test]
fn a_task_manager_needs_the_plugin() {
    let plain =
        properties("execution.checkpointing.interval: 1min\nstate.checkpoints.dir: s3://wren/a");
    let with_plugin = format!("{plain}, ENABLE_BUILT_IN_PLUGINS=flink-s3-fs-presto-1.18.1.jar");

    assert_eq!(check("XF004", &with_plugin, &plain, ""), ["warning"]);
    assert_eq!(check("XF004", &plain, &plain, ""), ["warning"]);
    assert!(check("XF004", &with_plugin, &with_plugin, "").is_empty());
    assert!(
        check(
            "XF004",
            &with_plugin,
            &plain,
            "volumes: ['./plugins:/opt/flink/plugins']"
        )
        .is_empty()
    );
}

#[test]
fn a_client_uses_the_directory_of_its_cluster() {
    let client = service(
        "sql-client.sh",
        &properties("execution.checkpointing.interval: 1min"),
        "",
    );
    let with = |options| in_compose("CP001", &(with_options(options, "") + &client), &[]);

    assert_eq!(with(""), ["info"]);
    assert!(with("state.checkpoints.dir: s3://wren/a").is_empty());
}
