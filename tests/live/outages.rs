//! ZooKeeper away for less and for more than a session: what `recovery scenarios` says of it.

use crate::fctl::{Run, run};
use crate::flink::Cluster;
use crate::machine::wait;
use crate::scenarios::{Forecast, LIMIT, Since, leader, leads, ms, releases, runs};
use crate::zk::Ensemble;
use std::time::{Duration, Instant};

/// A session that outlasts a restart of the server, which can take 10 s on a busy machine.
const LONG_SESSION: &str = "high-availability.zookeeper.client.session-timeout: 40000\n";

/// An outage of the whole ensemble; returns the moment of its end.
fn outage(zookeeper: &mut Ensemble, away: Duration) -> Instant {
    zookeeper.kill(0);
    std::thread::sleep(away);
    zookeeper.launch(0);
    zookeeper.ready(0);
    Instant::now()
}

/// Milliseconds until the job runs again.
fn back(flink: &Cluster, job: &str, since: Instant) -> i64 {
    wait("the job to run again", LIMIT, || {
        let mut both = flink.rest.iter();
        both.any(|rest| runs(*rest, job) == Some(true))
            .then(|| ms(since))
    })
}

fn status(flink: &Cluster) -> Run {
    let conf = flink.conf("jm0", flink.rest[0]);
    let conf = conf.to_str().expect("UTF-8");
    run(&["leader", "status", "--format", "json", "--conf", conf])
}

/// In an outage that is shorter than the session, the leader steps down and leads again.
#[test]
#[ignore = "needs Flink and ZooKeeper: tests/run live"]
fn zookeeper_is_away_briefly() {
    for release in releases("1.20.5") {
        let mut zookeeper = Ensemble::restartable("");
        let flink = Cluster::configured(release, &zookeeper.quorum(), LONG_SESSION);
        let job = flink.submit("orders");
        let forecast = Forecast::of(&flink);
        let old = leader(&flink);
        let before = Since::now(&flink);
        let end = outage(&mut zookeeper, Duration::from_secs(1));
        let seen = forecast.holds("zookeeper-lost", "duration_ms", back(&flink, &job, end));
        let log = before.log(&flink, old);
        let words = forecast.row("zookeeper-lost")["log"]
            .as_str()
            .expect("words");
        assert!(
            log.contains(words) && log.contains("revoked leadership"),
            "the log says something else"
        );
        println!("Flink {release}, ZooKeeper away for 1 s: RUNNING again {seen} after its return");
    }
}

/// After an outage that is longer than the session, two JobManagers with Curator 5.4 lead until all processes are restarted.
#[test]
#[ignore = "needs Flink and ZooKeeper: tests/run live"]
fn zookeeper_is_away_for_longer_than_a_session() {
    for release in releases("1.20.5") {
        let mut zookeeper = Ensemble::restartable("");
        let mut flink = Cluster::configured(release, &zookeeper.quorum(), "");
        let job = flink.submit("orders");
        let forecast = Forecast::of(&flink);
        let stops = forecast.row("zookeeper-lost")["stops"].as_str();
        let end = outage(&mut zookeeper, Duration::from_secs(12));
        let splits = stops.is_some_and(|s| s.contains("two leaders"));
        if !splits {
            forecast.holds("zookeeper-lost", "duration_ms", back(&flink, &job, end));
        }
        // The server gives the sessions that it finds on its disk their whole time again: 6 s here, and a tick.
        std::thread::sleep(Duration::from_secs(15));
        let both = leads(&flink, 0) && leads(&flink, 1);
        println!(
            "Flink {release}, ZooKeeper away for 12 s, twice the session: {} after its return",
            if both { "two leaders" } else { "one leader" }
        );
        assert_eq!(both, splits, "two leaders: seen {both}, forecast {splits}");
        if both {
            heal(&mut flink, &job);
        }
    }
}

/// Every process is restarted. Less was tried, once each, and did not bring the job back within two minutes: ending the
/// JobManager that is not first in the queue, and restarting both JobManagers. The TaskManager had stopped looking for a
/// leader.
fn heal(flink: &mut Cluster, job: &str) {
    // The two overwrite each other's entries: not each reading shows both hands.
    let before = wait("both hands to show", LIMIT, || {
        let report = status(flink);
        let rules = report.rules();
        let seen = rules.iter().any(|rule| rule == "ZK005" || rule == "ZK006");
        (seen && report.code == 1).then_some(rules)
    });
    refuses_two_leaders(flink);
    for index in 0..2 {
        flink.kill(index);
    }
    flink.workers.clear();
    let since = Instant::now();
    for index in 0..2 {
        flink.manager(index);
    }
    flink.worker();
    let back = back(flink, job, since);
    let after = wait("one leader and a standby", LIMIT, || {
        let rules = status(flink).rules();
        // ZooKeeper remembers the elections of the last hour.
        rules.iter().all(|rule| rule == "ZK010").then_some(rules)
    });
    println!(
        "  {} before; all restarted: RUNNING after {back} ms, then {}",
        before.join(" "),
        after.join(" ")
    );
}

/// Two lead: a switchover is refused, forced or not. It reads as often as it takes to see both hands.
fn refuses_two_leaders(flink: &Cluster) {
    let conf = flink.conf("jm0", flink.rest[0]);
    let conf = conf.to_str().expect("UTF-8");
    let about = ["leader", "switchover", "--conf", conf, "--format", "json"];
    let all = [&about[..], &["--dry-run", "--cool-down", "0s", "--force"]].concat();
    let detail = wait("a switchover to be refused", LIMIT, || {
        let report = run(&all);
        let checks = report.json()["data"]["checks"].as_array()?.clone();
        let found = checks.iter().find(|c| c["name"] == "one-leader")?;
        let fails = found["status"] == "fail" && report.code == 4;
        fails.then(|| found["detail"].as_str().expect("text").to_owned())
    });
    // Whatever the reading of one moment looks like: what is published is written again and again.
    let all = [
        &about[..],
        &["--yes", "--cool-down", "0s", "--force", "--timeout", "3s"],
    ]
    .concat();
    for _ in 0..3 {
        let refused = run(&all).exits(4);
        assert!(
            refused.json()["data"]["timeline"] == serde_json::json!([]),
            "{refused:#?}"
        );
    }
    println!("  refused, forced or not: one-leader: {detail}");
}

/// With `tolerate-suspended-connections` nothing happens in an outage that is shorter than the session.
///
/// The job takes no checkpoint meanwhile, so that the election alone matters.
#[test]
#[ignore = "needs Flink and ZooKeeper: tests/run live"]
fn zookeeper_is_away_and_tolerated() {
    let mut zookeeper = Ensemble::restartable("");
    let extra = format!(
        "{LONG_SESSION}high-availability.zookeeper.client.tolerate-suspended-connections: true\n"
    );
    let flink = Cluster::configured("1.20.5", &zookeeper.quorum(), &extra);
    let job = flink.submit_every("orders", "3600000");
    back(&flink, &job, Instant::now());
    let forecast = Forecast::of(&flink);
    assert_eq!(forecast.row("zookeeper-lost")["duration_ms"]["max"], 0);
    let before = Since::now(&flink);
    let index = leader(&flink);
    let end = outage(&mut zookeeper, Duration::from_secs(3));
    wait("the leader to find ZooKeeper again", LIMIT, || {
        before
            .log(&flink, index)
            .contains("RECONNECTED")
            .then_some(())
    });
    println!("  found again {} ms after its return", ms(end));
    std::thread::sleep(Duration::from_secs(9));
    let log = before.log(&flink, index);
    assert!(log.contains("SUSPENDED"), "{log}");
    for words in [
        "revoked leadership",
        "switched from state RUNNING",
        "Restoring job",
    ] {
        assert!(!log.contains(words), "`{words}` is in the log");
    }
}
