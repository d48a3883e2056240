//! A new leader that does not notice that the address of its job was deleted: the TaskManagers do not find the job.
//!
//! An old leader does this now and then when it is connected again. Here, the test deletes the address.

use crate::fctl::Run;
use crate::flink::{Cluster, Setup};
use crate::load::{connect, runtime};
use crate::play::Play;
use crate::submit::minor;
use crate::zk::Ensemble;
use std::time::{Duration, Instant};
use zookeeper_client::Client;

const ZOOKEEPER: &str = "3.8.4";
/// A leader that notices the deletion publishes the address again within milliseconds.
const STAYS_AWAY: Duration = Duration::from_secs(1);
const SHORT_DEADLINE_SECONDS: f64 = 2.0;

/// Deletes the address whenever another session than `old_leader` publishes it, until it stays away.
async fn delete_address(client: &Client, address: &str, old_leader: i64) {
    let (job_node, _) = address.rsplit_once('/').expect("a parent");
    let start = Instant::now();
    let mut missing_since = None;
    while missing_since.is_none_or(|since: Instant| since.elapsed() < STAYS_AWAY) {
        assert!(start.elapsed() < Duration::from_secs(60), "{address}");
        let stat = client.check_stat(address).await.expect("an answer");
        if stat.is_some_and(|stat| stat.ephemeral_owner != old_leader) {
            // As the old leader does it: with the node above.
            let _ = client.delete(address, None).await;
            let _ = client.delete(job_node, None).await;
            missing_since = Some(Instant::now());
        }
    }
}

/// A switchover during which the address of the job is lost `losses` times. After the first loss,
/// the address only returns when fctl asks for it.
fn switchover_without_address(play: &Play, address: &str, losses: usize, options: &[&str]) -> Run {
    let port = play.zookeeper.quorum();
    let port = port.rsplit(':').next().and_then(|port| port.parse().ok());
    let runtime = runtime();
    let client = runtime.block_on(connect(port.expect("a port"), ZOOKEEPER));
    let stat = runtime.block_on(client.check_stat(address));
    let old_leader = stat.expect("an answer").expect("the address");

    std::thread::scope(|scope| {
        let switchover = "leader switchover --yes --cool-down 0s";
        let moving = scope.spawn(|| play.ask(switchover, options));
        for _ in 0..losses {
            runtime.block_on(delete_address(&client, address, old_leader.ephemeral_owner));
        }
        moving.join().expect("fctl runs")
    })
}

/// Fails unless the last line has the time that fctl has waited, and counts no running job.
fn check_last_line(run: &Run) {
    let line = run.stdout.lines().last().expect("a line");
    println!("{line}");
    assert!(line.contains(", 0 of 1 job runs again"), "{run:#?}");

    let seconds = line
        .strip_prefix("INCOMPLETE after ")
        .and_then(|rest| rest.split_once(" s: ")?.0.parse().ok());
    assert!(seconds >= Some(SHORT_DEADLINE_SECONDS), "{run:#?}");
}

fn check(release: &'static str) {
    let zookeeper = Ensemble::single(ZOOKEEPER);
    let flink = Cluster::set_up(release, &zookeeper.quorum(), Setup::default());
    let job = flink.submit("orders");
    let prefix = match minor(release) >= (1, 19) {
        true => "job-",
        false => "",
    };
    let address = format!("/flink/orders/leader/{prefix}{job}/connection_info");
    let play = Play::of(flink, zookeeper);
    play.until("OK  ", &[]);

    // fctl stops waiting before it would ask for the address.
    let deadline = format!("--deadline={SHORT_DEADLINE_SECONDS}s");
    check_last_line(&switchover_without_address(&play, &address, 1, &[&deadline]).exits(5));
    let line = play.until("JOB CANNOT RUN", &[]);
    println!("{line}");
    assert!(
        line.contains("the address of the job is missing in ZooKeeper"),
        "{line}"
    );
    let advised = "leader switchover --force --yes --cool-down 0s";
    play.ask(advised, &[]).exits(0);
    play.until("OK  ", &[]);

    // The second deletion is so quick that fctl may never see the address in between.
    let moved = switchover_without_address(&play, &address, 2, &[]).exits(0);
    println!("{}", moved.stdout);
    assert!(moved.stdout.contains("asked the leader"), "{moved:#?}");
    play.until("OK  ", &[]);
}

#[test]
#[ignore = "needs Flink and ZooKeeper: tests/run live"]
fn a_job_without_address() {
    check("1.20.5");
}

#[test]
#[ignore = "needs Flink and ZooKeeper: tests/run live --all"]
fn every_layout_without_address() {
    check("1.16.3");
    check("2.3.0");
}
