//! Plain configurations whose compose file decides whether Flink reads them and can use their directories.

use crate::given_files::{compose, problems, repository, validate};

/// What a search finds in `flink-conf.yaml` and `compose.yaml`, with further files.
fn found(options: &str, compose_file: &str, others: &[(&str, &str)]) -> Vec<String> {
    let mut files = vec![("flink-conf.yaml", options), ("compose.yaml", compose_file)];
    files.extend(others);
    problems(&validate(repository(&files).path(), &["-r", "."]))
}

const MOUNT: &str = "    volumes:\n      - ./flink-conf.yaml:/opt/flink/conf/flink-conf.yaml\n";

#[test]
fn images_without_hadoop() {
    let options = "high-availability: zookeeper\nhigh-availability.zookeeper.quorum: zk1,zk2,zk3\n\
         high-availability.storageDir: hdfs://names/flink\nhigh-availability.cluster-id: /orders\n";
    let plain = compose("flink:1.18", MOUNT);
    let expected =
        "XF004 flink-conf.yaml: the image of Flink has no Hadoop: Flink cannot open hdfs://";
    assert_eq!(found(options, &plain, &[]), [expected]);

    let variable = "    environment: {HADOOP_CLASSPATH: /opt/hadoop/*}\n";
    let own_image = compose("harbour/flink:1.18", MOUNT);
    for other in [plain + variable, own_image] {
        assert_eq!(found(options, &other, &[]), [""; 0], "{other}");
    }
}

#[test]
fn volumes_that_belong_to_root() {
    let options = "execution.checkpointing.interval: 1min\nstate.checkpoints.dir: file:///checkpoints\n\
                   state.backend: rocksdb\nstate.backend.rocksdb.localdir: /local/rocks\n";
    let volumes = format!("{MOUNT}      - checkpoints:/checkpoints\n      - local:/local\n");
    let boss = compose("flink:1.18", &volumes);
    let address = "    environment: {JOB_MANAGER_RPC_ADDRESS: boss}\n";
    let worker =
        format!("  worker:\n    image: flink:1.18\n    command: taskmanager\n{address}{volumes}");
    let names = "volumes: {checkpoints: , local: }\n";
    let expected = [
        "CP011 flink-conf.yaml: the volume checkpoints belongs to root, and Flink runs as the user flink: jobs with checkpoints fail",
        "CP011 flink-conf.yaml: the volume local belongs to root, and Flink runs as the user flink: jobs with RocksDB fail",
    ];
    let both = format!("{boss}{worker}");
    assert_eq!(found(options, &format!("{both}{names}"), &[]), expected);

    // Another program prepares the volumes.
    let other = "  owner:\n    image: busybox\n    volumes: ['checkpoints:/a', 'local:/b']\n";
    let prepared = format!("{both}{other}{names}");
    assert_eq!(found(options, &prepared, &[]), [""; 0]);
}

/// Nothing reads the copy, so the file is reported once, and not for what it contains.
#[test]
fn a_file_that_an_image_has_under_another_name() {
    let dockerfile = "FROM flink:1.18\nCOPY flink-conf.yaml /opt/flink/conf/production.yaml\n";
    let built = "services:\n  flink-boss:\n    build: .\n    command: jobmanager\n";
    let others = [("Dockerfile", dockerfile)];
    let expected = "CF013 flink-conf.yaml: compose.yaml starts Flink without this file: `execution.checkpointing.interval` is not set";
    let options = "execution.checkpointing.interval: 1min\n";
    assert_eq!(found(options, built, &others), [expected]);
}

/// The start script appends `FLINK_PROPERTIES` to a mounted file at each start.
#[test]
fn lines_that_the_start_script_appended() {
    let appended = "jobmanager.rpc.address: boss\nparallelism.default: 2\nrest.port: 8081\n";
    let earlier = appended.replace("boss", "4f1c5f3e4a52");
    let properties = "    environment:\n      FLINK_PROPERTIES: |\n        jobmanager.rpc.address: boss\n        parallelism.default: 2\n        rest.port: 8081\n";
    let given = compose("flink:1.18", &format!("{MOUNT}{properties}"));
    let file = format!("{earlier}{earlier}{appended}");
    assert_eq!(found(&file, &given, &[]), [""; 0]);
}

/// The mounted file sets the option that the variable fails to set.
#[test]
fn a_broken_variable_beside_a_complete_file() {
    let script = "    entrypoint: [bash, -c, '/docker-entrypoint.sh jobmanager']\n";
    let variable = "    environment: ['FLINK_PROPERTIES=jobmanager.rpc.address:boss']\n";
    let given = compose("flink:1.18", &format!("{MOUNT}{variable}{script}"));
    let complete = "jobmanager.rpc.address: boss\n";
    assert_eq!(found(complete, &given, &[]), [""; 0]);
    let without = found("parallelism.default: 2\n", &given, &[]);
    assert!(without[0].starts_with("CF001 compose.yaml"), "{without:#?}");
}

/// From 1.19 on, the start script keeps a comment in a value. An old file that the container has, too,
/// ends the value there.
#[test]
fn a_comment_behind_a_value() {
    let properties = "    environment:\n      FLINK_PROPERTIES: |\n        taskmanager.numberOfTaskSlots: 16  # two for each core\n        jobmanager.rpc.address:boss\n";
    let given = compose("flink:1.20", &format!("{MOUNT}{properties}"));
    assert_eq!(found("rest.port: 8081\n", &given, &[]), [""; 0]);

    let alone = compose("flink:1.20", properties);
    let without_file = found("rest.port: 8081\n", &alone, &[]);
    assert!(
        without_file
            .iter()
            .any(|text| text.starts_with("KY004 compose.yaml")),
        "{without_file:#?}"
    );
}

/// Somebody has decided not to mount the file.
#[test]
fn a_mount_that_is_a_comment() {
    let given = compose(
        "flink:1.20",
        &format!(
            "    user: flink\n{}",
            MOUNT.replace("- ", "# - ").replace("volumes", "# volumes")
        ),
    );
    let options = "execution.checkpointing.interval: 1min\n";
    assert_eq!(found(options, &given, &[]), [""; 0]);
}
