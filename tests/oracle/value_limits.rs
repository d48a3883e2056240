//! Values at the edge of what fctl accepts, given to real processes and to Flink's classes.

use crate::real_process::{LONGEST_START, Launcher};
use crate::{ask, scratch};
use std::time::Duration;

/// `refused_by_processes.rs` has the sizes with which no process starts.
#[test]
#[ignore = "needs Flink's jars: tests/run oracle"]
fn a_process_starts_with_a_message_size_that_fctl_accepts() {
    for (release, key) in [("1.12.5", "akka.framesize"), ("2.3.0", "pekko.framesize")] {
        for size in ["32000", "2047m", "5g"] {
            let launcher = Launcher::new(release, "TaskManager");
            let outcome = launcher.start(&[(key, size)], LONGEST_START);
            assert_eq!(outcome, Ok(()), "{size} on Flink {release}");
        }
    }
}

#[test]
#[ignore = "needs Flink's jars: tests/run oracle"]
fn the_client_cannot_use_one_server_in_brackets() {
    const OPTIONS: [(&str, &str); 3] = [
        ("high-availability", "zookeeper"),
        // The process runs in a scratch directory.
        ("high-availability.storageDir", "file:///proc/self/cwd/ha"),
        ("high-availability.zookeeper.quorum", "[127.0.0.1:1]"),
    ];

    for (release, cause) in [
        ("1.12.5", "NumberFormatException: For input string: \"1]\""),
        ("1.18.1", "UnknownHostException: 127.0.0.1:1"),
    ] {
        // The client of 1.18 tries again without an end.
        let outcome =
            Launcher::new(release, "TaskManager").start(&OPTIONS, Duration::from_secs(20));
        let log = outcome.expect_err("the client reaches no server");
        assert!(log.contains(cause), "Flink {release}: {log}");
    }
}

#[test]
#[ignore = "needs Flink's jars: tests/run oracle"]
fn a_class_in_a_list_needs_its_serializer() {
    const SIZES: &str =
        "jobmanager.memory.process.size: 1600m\ntaskmanager.memory.process.size: 1728m";

    let items = ["java.util.Date", "java.util.Date: {type: kryo}"];
    let directories = items.map(|item| {
        let directory = scratch();
        let text = format!("{SIZES}\npipeline.serialization-config:\n  - {item}\n");
        std::fs::write(directory.path().join("config.yaml"), text).expect("a file");
        directory
    });
    let paths = directories
        .each_ref()
        .map(|own| own.path().display().to_string());

    for release in ["1.19.3", "2.3.0"] {
        let answers = ask::lines("Starts", release, &paths);
        assert!(answers[0].contains("not a key-value pair"), "{answers:?}");
        assert_eq!(answers[1], "");
    }
}
