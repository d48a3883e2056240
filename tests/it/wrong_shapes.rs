//! Keys whose values have the form that another program wants.

use crate::given_files::repository;
use crate::plain_pods::findings;
use crate::setup_faults::{assert_finding, cluster};
use crate::support::fctl;

#[test]
fn a_text_in_place_of_the_variables_is_one_mistake() {
    let text = cluster("").replace(
        "[JOB_MANAGER_RPC_ADDRESS=boss]",
        "JOB_MANAGER_RPC_ADDRESS=boss",
    );
    assert_finding("MA020", &[("compose.yaml", &text)], "write `- ` in front");
    assert_finding("XF009", &[("compose.yaml", &text)], "");
}

#[test]
fn a_variable_in_a_list_has_no_colon() {
    for (entry, expected) in [
        ("TZ: UTC", "write `- NAME=value`"),
        ("TZ:", "write `- NAME=value`"),
        ("JAVA_OPTS=-Da: b", "in quotes"),
        ("rest.port: 8081", "below it `FLINK_PROPERTIES=`"),
        ("'JAVA_OPTS=-Da: b'", ""),
        ("{variables}", ""),
        ("FLINK_PROPERTIES=rest.port: 8081", ""),
    ] {
        let text = cluster(&format!("environment:\n    - {entry}"));
        assert_finding("MA020", &[("compose.yaml", &text)], expected);
    }
}

#[test]
fn a_service_is_not_written_like_a_pod() {
    for (lines, expected) in [
        ("ports:\n    - 8081: 8081", "without a space"),
        ("volumes:\n    - ./a: /a", "without a space"),
        ("ports:\n    - target: 8081", ""),
        ("ports:\n    - published: 8081", ""),
        ("ports:\n    - {ports}", ""),
        (
            "deploy: {resources: {requests: {}}}",
            "write `reservations`",
        ),
        ("deploy: {resources: {limits: {cpu: 1}}}", "write `cpus`"),
        ("healthcheck: {test: a, timeout: 0}", "is not a duration"),
    ] {
        assert_finding("MA020", &[("compose.yaml", &cluster(lines))], expected);
    }
}

#[test]
fn values_that_docker_compose_cannot_read() {
    for (lines, expected) in [
        ("mem_limit: 2Gi", "`mem_limit` is not a size"),
        ("mem_limit: 2GiB", ""),
        ("mem_limit: ${MEMORY}i", ""),
        ("deploy: {resources: {limits: {cpus: 500m}}}", "`0.5`"),
        ("stop_grace_period: 30", "is not a duration"),
        ("restart: false", "`unless-stopped`"),
        ("restart: no", ""),
        ("user: 9999", "in quotes"),
        ("ports: ['80811:8081']", "up to 65535"),
        ("ports: ['localhost:8081:8081']", "127.0.0.1"),
        ("ports: ['@PORT@:8081', '127.0.0.1::8082']", ""),
        ("depends_on: {worker: {condition: up}}", "`service_started`"),
    ] {
        assert_finding("MA020", &[("compose.yaml", &cluster(lines))], expected);
    }
}

#[test]
fn the_resource_of_a_deployment_has_no_limits() {
    let text = "\
apiVersion: flink.apache.org/v1beta1
kind: FlinkDeployment
metadata: {name: wren}
spec:
  image: flink:1.20.1
  flinkVersion: v1_20
  serviceAccount: flink
  jobManager: {resource: {limits: {cpu: 500m}, requests: {memory: 2Gi}}}
";
    let found = findings(&[("wren.yaml", text)]);
    assert_eq!(
        found.matches("replace `requests` and `limits`").count(),
        1,
        "{found}"
    );
}

#[test]
fn a_report_shows_no_value_of_a_refused_list() {
    for entries in ["A=h7kq2\n    - B: h7kq2\n    - C: h7kq2", "A=h7kq2: h7kq2"] {
        let text =
            cluster("") + &format!("  db:\n    image: db\n    environment:\n    - {entries}\n");
        let directory = repository(&[("compose.yaml", &text)]);
        let report = fctl(["validate", "compose.yaml"])
            .dir(directory.path())
            .run()
            .stdout;
        assert!(
            report.contains("as a map") && !report.contains("h7kq2"),
            "{report}"
        );
    }
}
