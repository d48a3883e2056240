//! Keys whose values have the form that another program wants.

use crate::plain_pods::findings;
use crate::setup_faults::{assert_finding, cluster};

#[test]
fn a_text_in_place_of_the_variables_is_one_mistake() {
    let text = cluster("").replace(
        "[JOB_MANAGER_RPC_ADDRESS=boss]",
        "JOB_MANAGER_RPC_ADDRESS=boss",
    );
    assert_finding("MA020", &[("compose.yaml", &text)], "behind `- `");
    assert_finding("XF009", &[("compose.yaml", &text)], "");
}

#[test]
fn a_later_file_cannot_correct_a_type_in_the_first_one() {
    let text = cluster("links: worker");
    for (name, files, expected) in [
        ("compose.yaml", "-f compose.yaml -f more.yaml", "not a list"),
        ("more.yaml", "-f compose.yaml -f more.yaml", ""),
    ] {
        let script = format!("docker compose {files} up");
        assert_finding("MA020", &[(name, &text), ("up.sh", &script)], expected);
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
        found.matches("directly below `resource`").count(),
        1,
        "{found}"
    );
}
