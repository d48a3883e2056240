//! Which wrong values stop a real JobManager or TaskManager, beyond those that `Starts.java` finds.
//!
//! `UPDATE_EXPECT=1 tests/run starts` writes the answers to `src/flink/starts/processes.tsv`.

use crate::clients::config_name;
use crate::images::help_of;
use crate::real_process::{LONGEST_START, Launcher, PROCESSES};
use crate::start_table::{self, MISTAKES, OF_CLASSES, OF_PROCESSES, Row, WRONG_TYPE};
use fctl::flink::version::Version;
use std::collections::BTreeSet;
use std::time::Duration;

/// Beginnings of options for which this test would give a wrong answer. `Starts.java` asks for them.
const LEFT_OUT: [&str; 5] = [
    // The start script calculates the sizes. This test has none, and sets them itself.
    "jobmanager.memory.",
    "taskmanager.memory.",
    // A TaskManager reads them only without high availability.
    "rest.port",
    "security.ssl.rest.enabled",
    "web.port",
];

/// Texts that a process cannot convert: a release, the process, the key and its value.
#[rustfmt::skip]
pub(crate) const REFUSED_TEXTS: [(&str, &str, &str, &str); 23] = [
    ("1.12.5", "JobManager", "akka.framesize", "31999"),
    ("1.12.5", "TaskManager", "akka.framesize", "2g"),
    ("1.12.5", "JobManager", "akka.startup-timeout", "1.5 s"),
    ("1.12.5", "TaskManager", "akka.tcp.timeout", "1.5 s"),
    ("1.12.5", "JobManager", "akka.transport.heartbeat.interval", "1.5 s"),
    ("1.12.5", "TaskManager", "akka.transport.heartbeat.pause", "1.5 s"),
    ("1.12.5", "JobManager", "fs.default-scheme", "hdfs://"),
    ("1.12.5", "JobManager", "jobmanager.archive.fs.dir", "/tmp"),
    ("1.12.5", "JobManager", "jobmanager.bind-host", "http://127.0.0.1"),
    ("1.12.5", "JobManager", "rest.bind-address", "127.0.0.1:8081"),
    ("1.12.5", "TaskManager", "taskmanager.bind-host", "127.0.0.1:6122"),
    ("1.12.5", "TaskManager", "taskmanager.host", "127.0.0.1:6122"),
    ("1.19.3", "TaskManager", "pekko.startup-timeout", "1.5 s"),
    ("1.19.3", "JobManager", "pekko.tcp.timeout", "1.5 s"),
    ("2.3.0", "JobManager", "pekko.framesize", "2g"),
    ("2.3.0", "TaskManager", "pekko.framesize", "31999"),
    ("2.3.0", "TaskManager", "fs.default-scheme", "file:///a b"),
    ("2.3.0", "JobManager", "security.module.factory.classes", "a.B,c.D"),
    ("2.3.0", "TaskManager", "shuffle-service-factory.class", "a b"),
    ("2.3.0", "JobManager", "jobmanager.bind-host", "http://127.0.0.1"),
    ("2.3.0", "JobManager", "rest.bind-address", "127.0.0.1:8081"),
    ("2.3.0", "TaskManager", "taskmanager.bind-host", "127.0.0.1:6122"),
    ("2.3.0", "TaskManager", "taskmanager.host", "127.0.0.1:6122"),
];

/// A key and its wrong value.
type WrongOption = (&'static str, &'static str);

#[test]
#[ignore = "needs Flink's jars: tests/run oracle"]
fn processes_start_with_a_wrong_type_for_all_other_options() {
    for (release, minor) in crate::releases() {
        let version = Version::parse(&minor).expect("a release");
        let mut listed = start_table::rows_of(OF_CLASSES, version);
        listed.extend(start_table::rows_of(OF_PROCESSES, version));

        for process in PROCESSES {
            let options = unlisted_options(version, WRONG_TYPE, process, &listed);
            assert!(options.len() > 100, "{options:?}");
            if let Err(log) = Launcher::new(&release, process).start(&options, LONGEST_START) {
                panic!("the {process} of Flink {release} does not start: {log}");
            }
        }
    }
}

#[test]
#[ignore = "needs Flink's jars: tests/run oracle"]
fn a_process_stops_at_a_text_that_fctl_refuses() {
    for (release, process, key, value) in REFUSED_TEXTS {
        let outcome = Launcher::new(release, process).start(&[(key, value)], LONGEST_START);
        assert!(outcome.is_err(), "Flink {release} starts with {key}");

        let file = (config_name(release), format!("{key}: {value}\n"));
        let help = help_of("KY004", &[file], &["--flink-version", release]);
        assert!(help.is_some(), "Flink {release}: no finding for {key}");
    }
}

#[test]
#[ignore = "needs Flink's jars: tests/run oracle"]
fn a_wrong_value_also_stops_a_process_under_an_old_name() {
    const POOL_SIZE: WrongOption = ("akka.client-socket-worker-pool.pool-size-min", "10 s");
    const TMP_DIRECTORY: WrongOption = ("taskmanager.tmp.dirs", "file://tmp");

    for (release, option, cause) in [
        ("1.12.5", TMP_DIRECTORY, "NullPointerException"),
        ("1.18.1", POOL_SIZE, "Could not parse value '10 s'"),
        ("2.3.0", TMP_DIRECTORY, "NullPointerException"),
        ("2.3.0", POOL_SIZE, "Could not parse value '10 s'"),
    ] {
        for process in PROCESSES {
            let outcome = Launcher::new(release, process).start(&[option], LONGEST_START);
            let log = outcome.expect_err(option.0);
            assert!(log.contains(cause), "{process} of Flink {release}: {log}");
        }
    }
}

#[test]
#[ignore = "needs Flink's jars: tests/run oracle"]
fn a_switch_makes_a_process_read_a_wrong_value() {
    const METRICS: [WrongOption; 2] = [
        ("metrics.system-resource", "true"),
        ("metrics.system-resource-probing-interval", "a b"),
    ];
    const QUERIES: [WrongOption; 2] = [
        ("queryable-state.enable", "true"),
        ("queryable-state.proxy.query-threads", "a b"),
    ];

    for release in ["1.12.5", "2.3.0"] {
        for (process, options) in [
            ("JobManager", METRICS),
            ("TaskManager", METRICS),
            ("TaskManager", QUERIES),
        ] {
            let outcome = Launcher::new(release, process).start(&options, LONGEST_START);
            let log = outcome.expect_err(options[1].0);
            assert!(
                log.contains("Could not parse value 'a b'"),
                "{process} of Flink {release}: {log}"
            );
        }
    }
}

#[test]
#[ignore = "takes 40 minutes: tests/run starts"]
fn every_listed_value_stops_a_real_process() {
    for (release, minor) in crate::releases_or(crate::ALL) {
        let version = Version::parse(&minor).expect("a release");
        let release = release.as_str();
        let refused: BTreeSet<Row> = std::thread::scope(|scope| {
            let searches = PROCESSES
                .map(|process| scope.spawn(move || refused_values(release, version, process)));
            let rows = searches.map(|search| search.join().expect("the search ends"));
            rows.into_iter().flatten().collect()
        });

        println!("Flink {release}: {} more values are refused", refused.len());
        start_table::check_or_update(OF_PROCESSES, version, &refused);
    }
}

/// The options that can have the mistake, and that `listed` does not have for the process.
fn unlisted_options(
    version: Version,
    mistake: &'static str,
    process: &str,
    listed: &BTreeSet<Row>,
) -> Vec<WrongOption> {
    start_table::typed_options(version)
        .filter(|spec| !LEFT_OUT.iter().any(|key| spec.key.starts_with(key)))
        .filter(|spec| !listed.contains(&Row::new(spec.key, mistake, process)))
        .filter_map(|spec| Some((spec.key, start_table::wrong_value(&spec, mistake)?)))
        .collect()
}

fn refused_values(release: &str, version: Version, process: &'static str) -> BTreeSet<Row> {
    let launcher = Launcher::with_class_archive(release, process);
    let of_classes = start_table::rows_of(OF_CLASSES, version);
    let of_any_version = start_table::read(OF_PROCESSES);

    let mut rows = BTreeSet::new();
    for mistake in MISTAKES {
        let mut options = unlisted_options(version, mistake, process, &of_classes);
        if mistake != WRONG_TYPE {
            // A process can only refuse a number that it reads.
            options.retain(|(key, _)| {
                let read = Row::new(key, WRONG_TYPE, process);
                of_classes.contains(&read) || rows.contains(&read)
            });
        }

        // One start for each likely option is quicker than a search.
        let (likely, others): (Vec<_>, Vec<_>) = options
            .into_iter()
            .partition(|(key, _)| of_any_version.contains_key(&Row::new(key, mistake, process)));
        let groups = likely.chunks(1).chain([others.as_slice()]);
        let keys = groups.flat_map(|group| refused_keys(&launcher, group));
        rows.extend(keys.map(|key| Row::new(key, mistake, process)));
    }
    rows
}

/// The keys of those options of which each alone stops the process.
fn refused_keys(launcher: &Launcher, options: &[WrongOption]) -> Vec<&'static str> {
    if options.is_empty() {
        return Vec::new();
    }

    // Some values make a process hang. If a group is only slow, its parts get another start.
    let limit = Duration::from_secs(if options.len() > 1 { 5 } else { 20 });
    let Err(log) = launcher.start(options, limit) else {
        return Vec::new();
    };
    if let [(key, _)] = options {
        return vec![key];
    }

    // Flink names the key of most values that it cannot parse. If not, the search halves the list.
    let is_named = |(key, _): &WrongOption| log.contains(&format!("for key '{key}'"));
    let mut options = options.to_vec();
    let first_count = match options.iter().position(is_named) {
        Some(index) => {
            options.swap(0, index);
            1
        }
        None => options.len() / 2,
    };

    let (first, rest) = options.split_at(first_count);
    [refused_keys(launcher, first), refused_keys(launcher, rest)].concat()
}
