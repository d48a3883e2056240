//! Files that a script or another file completes when they are deployed.

use crate::given_files::compose;
use crate::missing_parts::deployment;
use crate::plain_pods::findings;

#[test]
fn a_script_can_replace_a_placeholder() {
    let cases = [
        ("$WAIT", "envsubst < wren.yaml", false),
        ("<WAIT>", "sed 's|<WAIT>|60000|' wren.yaml", false),
        ("WAIT_HERE", "sed -i \"s#WAIT_HERE#$1#\" *.yaml", false),
        ("$WAIT", "envsubst < heron.yaml", true),
        ("<WAIT>", "envsubst < wren.yaml", true),
        ("<WAIT>", "sed 's|<TAG>|$WAIT|' wren.yaml", true),
    ];
    for (value, script, is_reported) in cases {
        let manifest = deployment(&format!("heartbeat.timeout: {value}"), "");
        let found = findings(&[("wren.yaml", &manifest), ("deploy.sh", script)]);
        assert_eq!(found.contains("KY004"), is_reported, "{script}: {found}");
    }
}

#[test]
fn a_script_can_add_a_missing_option() {
    let command = "FLINK_CONF_DIR=conf flink run -Dhigh-availability.storageDir=s3://wren/ha a.jar";
    let cases = [
        (("run.sh", command), false),
        (
            (
                "tasks.yml",
                "- lineinfile: {path: flink-conf.yaml, line: 'high-availability.storageDir: s3://wren/ha'}",
            ),
            false,
        ),
        (("README.md", command), true),
        (
            (
                "run.sh",
                "FLINK_CONF_DIR=conf flink run -Drest.port=80 a.jar",
            ),
            true,
        ),
    ];
    for (other, is_reported) in cases {
        let found = findings(&[
            ("conf/flink-conf.yaml", "high-availability: kubernetes\n"),
            other,
        ]);
        assert_eq!(found.contains("HA003"), is_reported, "{other:?}: {found}");
    }
}

#[test]
fn an_override_file_can_mount_the_checkpoints() {
    let options = "    environment: &options\n      FLINK_PROPERTIES: |\n        jobmanager.rpc.address: boss\n        \
                   execution.checkpointing.interval: 60s\n        state.checkpoints.dir: file:///data/wren\n  \
                   worker: {image: 'flink:1.18.1', command: taskmanager, environment: *options}\n";
    for (target, is_reported) in [("/data", false), ("/dat", true)] {
        let volumes =
            format!("services: {{boss: &same {{volumes: ['/srv:{target}']}}, worker: *same}}");
        let found = findings(&[
            ("compose.yaml", &compose("flink:1.18.1", options)),
            ("compose.override.yaml", &volumes),
        ]);
        assert_eq!(found.contains("HA007"), is_reported, "{found}");
    }
}
