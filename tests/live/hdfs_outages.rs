//! fctl reads the current files of an HDFS in which one server lags or does not respond.

use crate::hdfs::Hdfs;
use crate::hdfs_clients::{Client, create_job_result};
use crate::storage_faults::signal;
use std::time::Duration;

const OBSERVER_READS: &str = "dfs.client.failover.proxy.provider.ns1 \
    org.apache.hadoop.hdfs.server.namenode.ha.ObserverReadProxyProvider";

/// An own HDFS, because its servers change their roles and hang.
#[test]
#[ignore = "needs Hadoop: tests/run live"]
fn one_server_lags_or_hangs() {
    let mut hdfs = Hdfs::start(0);
    let home = hdfs.home("outages");
    let storage_dir = format!("hdfs://ns1{home}");

    // Clients ask the NameNodes in their order. The first one is not the active one from now on.
    hdfs.transition_to_standby(0);
    hdfs.transition_to_active(1);
    let path = format!("{home}/{}", create_job_result(&hdfs, &home));
    let file = format!("hdfs://ns1{path}");

    check_lagging_observer(&hdfs, &storage_dir, &file);
    check_hanging_standby(&hdfs, &storage_dir, &file);
    check_slow_active(&hdfs, &storage_dir, &file);
    check_hanging_datanodes(&mut hdfs, &storage_dir, &path);
}

/// The observer does not know the new file yet.
fn check_lagging_observer(hdfs: &Hdfs, storage_dir: &str, file: &str) {
    hdfs.transition_to_observer(0);
    let client = Client::new(hdfs, OBSERVER_READS);

    assert_eq!(client.listed_files(storage_dir), [file]);
    hdfs.transition_to_standby(0);
}

fn check_hanging_standby(hdfs: &Hdfs, storage_dir: &str, file: &str) {
    signal(hdfs.pid(0), "-STOP");
    let listed = Client::new(hdfs, "").listed_files(storage_dir);
    signal(hdfs.pid(0), "-CONT");

    assert_eq!(listed, [file]);
}

/// The JournalNode plays a broken standby, whose error arrives before the answer of the active one.
fn check_slow_active(hdfs: &Hdfs, storage_dir: &str, file: &str) {
    let options = format!(
        "dfs.ha.namenodes.ns1 nn2,nn1\ndfs.namenode.rpc-address.ns1.nn1 127.0.0.1:{}",
        hdfs.journal_rpc
    );

    let active = hdfs.pid(1);
    signal(active, "-STOP");
    let resuming = std::thread::spawn(move || {
        std::thread::sleep(Duration::from_secs(2));
        signal(active, "-CONT");
    });
    let listed = Client::new(hdfs, &options).listed_files(storage_dir);
    resuming.join().expect("the NameNode runs again");

    assert_eq!(listed, [file]);
}

/// Only the content shows that a job result is broken. The NameNode can name the replicas in any
/// order, so there are several files, and each DataNode hangs once.
fn check_hanging_datanodes(hdfs: &mut Hdfs, storage_dir: &str, path: &str) {
    const FILES: usize = 4;
    const COPY: [&str; 3] = [
        "-Dfs.hdfs.impl.disable.cache=true",
        "-Ddfs.replication=2",
        "-cp",
    ];

    let datanodes = hdfs.add_datanode();
    let (directory, _) = path.rsplit_once('/').expect("a directory");
    hdfs.put(path, b"{");
    for number in 0..FILES {
        let copy = format!("{directory}/{number:032x}_DIRTY.json");
        hdfs.dfs(&[&COPY[..], &[path, &copy]].concat());
    }
    hdfs.rm(path);

    for datanode in datanodes {
        signal(datanode, "-STOP");
        let run = Client::new(hdfs, "").recovery("check", storage_dir);
        signal(datanode, "-CONT");

        // A file that fctl could not read is only a warning.
        let report = run.json();
        let findings = report["diagnostics"].as_array().expect("a list").iter();
        let errors = findings.filter(|finding| finding["severity"] == "error");
        assert_eq!(errors.count(), FILES, "{report:#}");
    }
}
