//! A help names the real cause, and does not break something else.

use crate::hidden_faults::{GIT, with_options};
use crate::plain_pods::findings;
use expect_test::expect;

#[test]
fn an_open_quote_is_named() {
    let compose = "services:\n  jobmanager:\n    command: [\"jobmanager]\n    tty: true\n    image: \"flink:1.20.1\"\n    environment: [FLINK_PROPERTIES]\n";
    expect![[r#"
        error CF021: Docker Compose refuses this YAML: expected `,` or `]`, but found a text
          check line 3, which opens a quote and does not close it"#]]
    .assert_eq(&findings(&[("compose.yaml", compose)]));
}

#[test]
fn a_wrong_address_is_not_moved_into_the_variable() {
    let check = |host| {
        let file = format!("jobmanager.rpc.address: {host}\nstate.backend: rocksdb\n");
        findings(&[
            ("compose.yaml", &with_options("", "")),
            ("flink-conf.yaml", &file),
        ])
    };

    expect![[r#"
        warning CF013: compose.yaml starts Flink without this file: `state.backend` is not set
          set its options in `FLINK_PROPERTIES`, because the file lacks a memory size that Flink needs to start; leave out its `jobmanager.rpc.address`, which does not name the JobManager's service; give fctl the name of the file to check its options first"#]].assert_eq(&check("flink-jm"));
    assert_eq!(check("localhost"), check("flink-jm"));
    assert!(!check("jobmanager").contains("leave out"));
}

const SIZES: &str = "jobmanager.memory.process.size: 1600m\ntaskmanager.memory.process.size: 8g\n";
const MOUNT: &str = "volumes:\n- ./flink-conf.yaml:/opt/flink/conf/flink-conf.yaml";

#[test]
fn new_flags_do_not_turn_off_the_old_ones() {
    let compose = with_options("", MOUNT).replace("flink:1.18.1", "flink:1.20.1-java17");
    let file = format!("{SIZES}env.java.opts: -verbose:gc\n");
    expect![[r#"
        warning KY017: Java 17 does not open `java.util` to Flink: jobs with types that Kryo serialises fail
          add the `--add-opens` options from the config.yaml in /opt/flink/conf of the unchanged image to `env.java.opts`"#]].assert_eq(&findings(&[
        ("compose.yaml", &compose),
        ("flink-conf.yaml", &file),
    ]));
}

#[test]
fn a_second_total_size_can_be_in_two_files() {
    let options = "taskmanager.memory.process.size: 8g\\ntaskmanager.memory.flink.size: 4g";
    let compose = with_options(options, MOUNT);
    let file = format!("{SIZES}taskmanager.memory.flink.size: 2g\n");
    expect![[r#"
        error KY008: the TaskManager does not start: 3840 MiB would be left for the JVM overhead, which is outside its range
          delete `taskmanager.memory.flink.size` here, and in the mounted file if that has it: Flink computes it from the size of the process"#]].assert_eq(&findings(&[
        GIT,
        ("compose.yaml", &compose),
        ("flink-conf.yaml", &file),
    ]));
}
