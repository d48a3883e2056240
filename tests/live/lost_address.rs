//! A new leader that does not notice that the address of its job was deleted: the TaskManagers do not find the job.
//!
//! An old leader does this now and then when it is connected again. Here, the test deletes the address.

use crate::fctl::{Run, finish};
use crate::flink::{Cluster, Setup};
use crate::load::{connect, runtime};
use crate::play::Play;
use crate::submit::minor;
use crate::zk::Ensemble;
use std::fs::File;
use std::time::{Duration, Instant};
use zookeeper_client::{Acl, Acls, AuthId, Client, CreateMode, Permission};

const ZOOKEEPER: &str = "3.8.4";
/// A leader that notices the deletion publishes the address again within milliseconds.
const STAYS_AWAY: Duration = Duration::from_secs(1);
const SHORT_DEADLINE_SECONDS: f64 = 2.0;
const MOST_LOST_WATCHES: usize = 4;

const FAILED_REQUEST: &str = "could not ask the leader";
const SENT_REQUEST: &str = "asked the leader";
/// From `0 of 4 tasks of orders run after 45 s, although 2 slots are free`.
const WAITS_BESIDE_FREE_SLOTS: &str = ", although ";

async fn connect_to(play: &Play) -> Client {
    let port = play.zookeeper.quorum();
    let port = port.rsplit(':').next().and_then(|port| port.parse().ok());
    connect(port.expect("a port"), ZOOKEEPER).await
}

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

/// Makes ZooKeeper refuse to create the address, until `should_stop` returns true.
async fn forbid_address(client: &Client, address: &str, mut should_stop: impl FnMut() -> bool) {
    let (job_node, _) = address.rsplit_once('/').expect("a parent");
    let all_but_create =
        Permission::READ | Permission::WRITE | Permission::DELETE | Permission::ADMIN;
    let acl = [Acl::new(all_but_create, AuthId::anyone())];
    let closed = CreateMode::Persistent.with_acls(Acls::new(&acl));

    // The old leader can delete the znode at any time.
    while !should_stop() {
        let _ = client.create(job_node, &[], &closed).await;
        let _ = client.set_acl(job_node, &acl, None).await;
        tokio::time::sleep(Duration::from_millis(10)).await;
    }
    let _ = client.set_acl(job_node, &Acls::anyone_all(), None).await;
}

/// A switchover during which the address of the job is lost, and fctl's first request for it fails.
fn switchover_without_address(play: &Play, address: &str, deadline: &str) -> Run {
    let runtime = runtime();
    let client = runtime.block_on(connect_to(play));
    let stat = runtime.block_on(client.check_stat(address));
    let old_leader = stat.expect("an answer").expect("the address");

    let output = play.flink.dir().join("switchover.out");
    let printed = || std::fs::read_to_string(&output).expect("the output");
    let mut command = play.prepare("leader switchover --yes --cool-down 0s", &[deadline]);
    command.stdout(File::create(&output).expect("a file"));

    let run = std::thread::scope(|scope| {
        let moving = scope.spawn(|| finish(&mut command));
        runtime.block_on(delete_address(&client, address, old_leader.ephemeral_owner));
        let should_stop = || moving.is_finished() || printed().contains(FAILED_REQUEST);
        runtime.block_on(forbid_address(&client, address, should_stop));
        moving.join().expect("fctl runs")
    });
    Run {
        stdout: printed(),
        ..run
    }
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

/// Starts a cluster whose job has lost its address. Also returns the znode of that address.
fn cluster_without_address(release: &'static str) -> (Play, String) {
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
    check_last_line(&switchover_without_address(&play, &address, &deadline).exits(5));
    (play, address)
}

/// Fails unless `status` names this reason, and the job runs after the advised command.
fn check_advice(play: &Play, reason: &str) {
    let line = play.until("JOB CANNOT RUN", &[]);
    println!("{line}");
    let advised = "leader switchover --force";
    assert!(line.contains(reason) && line.contains(advised), "{line}");

    play.ask(advised, &["--yes", "--cool-down=0s"]).exits(0);
    play.until("OK  ", &[]);
}

/// Fails unless the job waits because Flink's ResourceManager does not see the published address,
/// and a new leader helps. JobManager 1 must lead.
fn check_unseen_address(play: &Play) {
    let log = play.flink.log(1);
    assert!(log.rfind("Registering job manager") > log.rfind("Registered job manager"));
    check_advice(play, WAITS_BESIDE_FREE_SLOTS);
}

fn check_requests(release: &'static str) {
    let (play, address) = cluster_without_address(release);
    check_advice(&play, "the address of the job is missing in ZooKeeper");

    for _ in 0..MOST_LOST_WATCHES {
        let moved = switchover_without_address(&play, &address, "--deadline=60s");
        println!("{}", moved.stdout);
        let later = moved.stdout.split_once(FAILED_REQUEST);
        assert!(
            later.is_some_and(|(_, lines)| lines.contains(SENT_REQUEST)),
            "{moved:#?}"
        );
        if moved.code == 0 {
            play.until("OK  ", &[]);
            return;
        }

        // A deletion that is too quick for the leader can be too quick for its ResourceManager,
        // too. That is the fault of `check_lost_watch`, which no request repairs.
        moved.exits(5);
        check_unseen_address(&play);
    }
    panic!("no repeated request made the job run");
}

/// Curator's `TreeCache` stops watching a missing znode that is created, and deleted again before
/// the cache has read it. Flink's ResourceManager then never sees the address of the job.
fn check_lost_watch(release: &'static str) {
    let (play, address) = cluster_without_address(release);
    play.until("JOB CANNOT RUN", &[]);

    let (job_node, _) = address.rsplit_once('/').expect("a parent");
    let open = CreateMode::Persistent.with_acls(Acls::anyone_all());
    runtime().block_on(async {
        let client = connect_to(&play).await;
        client.mkdir(job_node, &open).await.expect("the parent");
        let mut at_once = client.new_multi_writer();
        at_once.add_create(&address, &[], &open).expect("a path");
        at_once.add_delete(&address, None).expect("a path");
        at_once.commit().await.expect("both changes");
        tokio::time::sleep(STAYS_AWAY).await;

        // As fctl asks for the address.
        client.create(&address, &[], &open).await.expect("a znode");
    });
    // A job whose address is seen runs within this time.
    std::thread::sleep(Duration::from_secs(10));
    check_unseen_address(&play);
}

#[test]
#[ignore = "needs Flink and ZooKeeper: tests/run live"]
fn a_job_without_address() {
    check_requests("1.20.5");
}

#[test]
#[ignore = "needs Flink and ZooKeeper: tests/run live --all"]
fn every_layout_without_address() {
    check_requests("1.16.3");
    check_requests("2.3.0");
}

#[test]
#[ignore = "needs Flink and ZooKeeper: tests/run live --all"]
fn every_layout_with_a_lost_watch() {
    check_lost_watch("1.16.3");
    check_lost_watch("2.3.0");
}
