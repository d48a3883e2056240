//! SE011: a real JobManager shows passwords in its REST API, and fctl names only their options.

use crate::fctl::run;
use crate::flink::Cluster;
use crate::machine::get;
use crate::zk::Ensemble;

const PASSWORDS: &str = "env.java.opts.jobmanager: -Dzookeeper.ssl.keyStore.password=hush-store\n\
                         high-availability.zookeeper.client.authorization.digest: flink:hush-zookeeper\n\
                         security.ssl.keystore-password: hush-hidden\n";

fn check_release(release: &'static str) {
    let zookeeper = Ensemble::single("3.8.4");
    let cluster = Cluster::lonely(release, &zookeeper.quorum(), PASSWORDS);

    let shown = get(cluster.rest[0], "/jobmanager/config").expect("an answer");
    let shown = shown.to_string();
    assert!(shown.contains("hush-store") && shown.contains("hush-zookeeper"));
    assert!(!shown.contains("hush-hidden"));

    let conf = cluster.conf("jm0", cluster.rest[0]);
    let conf = conf.to_str().expect("UTF-8");
    let recorded = cluster.dir().join("recorded.snapshot");
    let recorded = recorded.to_str().expect("UTF-8");
    run(&["snapshot", "--conf", conf, "--output", recorded]).exits(0);
    let recording = std::fs::read_to_string(recorded).expect("a recorded cluster");
    assert!(!recording.contains("hush"), "{recording}");

    let names = "env.java.opts.jobmanager and high-availability.zookeeper.client.authorization at";
    for source in [["--conf", conf], ["--from", recorded]] {
        let status = run(&[&["status", "--format=json"], &source[..]].concat());
        assert!(status.stdout.contains(names), "{status:#?}");
        assert!(!format!("{status:?}").contains("hush"), "{status:#?}");
    }
    println!("Flink {release} shows both passwords");
}

#[test]
#[ignore = "needs Flink and ZooKeeper: tests/run live"]
fn the_leader_shows_passwords() {
    check_release("2.3.0");
}

#[test]
#[ignore = "needs Flink and ZooKeeper: tests/run live --all"]
fn every_older_leader_shows_passwords() {
    for release in ["1.12.5", "1.16.3", "1.20.5"] {
        check_release(release);
    }
}
