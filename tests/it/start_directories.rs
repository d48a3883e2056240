//! CP011 for the directories that a process needs at its start.

use crate::hidden_faults::{cluster, in_compose, with_options};

const NONE: [&str; 0] = [];
const VOLUME: &str = "volumes: ['./nest:/nest']";

fn severities(options: &str, others: &str) -> Vec<String> {
    in_compose("CP011", &with_options(options, others), &[])
}

#[test]
fn each_directory_must_be_writable() {
    for option in [
        "io.tmp.dirs",
        "taskmanager.tmp.dirs",
        "blob.storage.directory",
        "web.upload.dir",
        "web.tmpdir",
        "process.working-dir",
        "process.taskmanager.working-dir",
        "taskmanager.state.local.root-dirs",
    ] {
        for others in [VOLUME, ""] {
            assert_eq!(
                severities(&format!("{option}: /nest/a"), others),
                ["warning"],
                "{option} {others}"
            );
        }
    }
}

#[test]
fn a_mounted_file_can_name_the_directory() {
    let with = |others| {
        let compose = cluster(&format!(
            "volumes: ['./flink-conf.yaml:/opt/flink/conf/flink-conf.yaml']\n{others}"
        ));
        in_compose(
            "CP011",
            &compose,
            &[("flink-conf.yaml", "io.tmp.dirs: /nest\n")],
        )
    };
    assert_eq!(with(""), ["warning"]);
    assert_eq!(
        with("environment: {FLINK_PROPERTIES: 'io.tmp.dirs: /tmp'}"),
        NONE
    );
}

#[test]
fn one_volume_is_one_finding() {
    let options =
        "io.tmp.dirs: /nest/a\\nweb.upload.dir: /nest/b\\nstate.backend.rocksdb.localdir: /nest/c";
    assert_eq!(severities(options, VOLUME), ["warning"]);

    let options = "web.upload.dir: /nest/a\\nprocess.taskmanager.working-dir: /nest/b";
    assert_eq!(severities(options, VOLUME), ["warning"]);
}

#[test]
fn a_directory_can_be_writable_or_unused() {
    for (options, others) in [
        ("io.tmp.dirs: /tmp/nest", ""),
        ("io.tmp.dirs: /opt/flink/nest", ""),
        ("io.tmp.dirs: nest", ""),
        ("io.tmp.dirs: /${NEST}", ""),
        ("io.tmp.dirs: /nest", "tmpfs: [/nest]"),
        ("io.tmp.dirs: /nest", "volumes: ['/srv:/nest']"),
        ("io.tmp.dirs: /nest", "volumes: ['${MOUNT}']"),
        (
            "io.tmp.dirs: /nest",
            "volumes: ['./conf:/opt/flink/conf:ro']",
        ),
        ("io.tmp.dirs: /nest", "entrypoint: /own.sh"),
        (
            "web.upload.dir: /nest",
            "volumes: ['/srv:/nest/flink-web-upload']",
        ),
        ("web.tmpdir: /nest\\nweb.upload.dir: /tmp", ""),
    ] {
        assert_eq!(severities(options, others), NONE, "{options} {others}");
    }
}

#[test]
fn the_image_decides_about_options_and_user() {
    let with = |image| {
        let compose = with_options("process.working-dir: /nest", "user: root");
        in_compose("CP011", &compose.replace("flink:1.18.1", image), &[])
    };
    assert_eq!(with("flink:1.15"), ["warning"]);
    for image in ["flink:1.14", "flink:2.2", "wren/flink:1.18"] {
        assert_eq!(with(image), NONE, "{image}");
    }
}
