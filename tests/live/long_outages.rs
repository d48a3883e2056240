//! Outages of the whole ZooKeeper that last longer than Flink's clients try: which processes exit and when, compared with
//! `recovery scenarios`, and in which order to start them again.

use crate::fctl::run;
use crate::flink::Cluster;
use crate::machine::{ask, wait};
use crate::scenarios::{Forecast, LIMIT, leader, leads, ms, releases, runs};
use crate::zk::Ensemble;
use std::time::{Duration, Instant};

/// Flink's own limits: the rig of this suite asks for shorter sessions.
const DEFAULTS: &str = "high-availability.zookeeper.client.session-timeout: 60000\n";
/// Limits with which processes exit within seconds.
const SHORT: &str = "high-availability.zookeeper.client.connection-timeout: 3000\n\
                     high-availability.zookeeper.client.max-retry-attempts: 1\n\
                     high-availability.zookeeper.client.retry-wait: 1000\ntaskmanager.slot.timeout: 2 s\n";
/// A process that gave up shortly before the end of an outage needs some seconds to exit.
const LAST_EXITS: Duration = Duration::from_secs(8);

/// The processes of the cluster, as the forecast names them.
const LEADER: &str = "leading-jobmanager";
const STANDBY: &str = "standby-jobmanager";
const TASKMANAGER: &str = "taskmanager";

/// What an outage did.
struct Outage {
    /// From the end of the server until one answers again.
    length_ms: i64,
    /// When the leading JobManager exited, counted from the start of the outage.
    leader_exit_ms: Option<i64>,
    standby_exit_ms: Option<i64>,
    taskmanager_exit_ms: Option<i64>,
}

impl Outage {
    /// Ends the only ZooKeeper server and starts it again after `length`.
    fn of(flink: &mut Cluster, zookeeper: &mut Ensemble, length: Duration) -> Self {
        let leader = leader(flink);
        let mut exits = [None; 3];
        let mut is_started = false;
        let mut returned = None;
        zookeeper.kill(0);
        let start = Instant::now();

        while returned.is_none_or(|at: Instant| at.elapsed() < LAST_EXITS) {
            if !is_started && start.elapsed() >= length {
                zookeeper.launch(0);
                is_started = true;
            }
            if is_started && returned.is_none() && serves(zookeeper) {
                returned = Some(Instant::now());
            }
            let [one, other] = &mut flink.managers;
            let processes = [one.as_mut(), other.as_mut(), flink.workers.last_mut()];
            for (exit, process) in exits.iter_mut().zip(processes) {
                if exit.is_none() && !process.expect("it was started").lives() {
                    *exit = Some(ms(start));
                }
            }
            std::thread::sleep(Duration::from_millis(50));
        }

        let length = returned
            .expect("the loop waits for it")
            .duration_since(start);
        Self {
            length_ms: i64::try_from(length.as_millis()).expect("short"),
            leader_exit_ms: exits[leader],
            standby_exit_ms: exits[1 - leader],
            taskmanager_exit_ms: exits[2],
        }
    }

    /// Fails unless each process exited in the range of the forecast, or outlived an outage that ended before the end of
    /// that range. Up to Flink 1.14, a process may stay: whether it has an operation to give up depends on which of its
    /// threads hears of the lost connection first. Returns a row of the table.
    fn compare(&self, forecast: &Forecast, may_stay: bool) -> String {
        let exits = &forecast.row("zookeeper-lost")["exits"];
        let row = |process: &str, exit_ms: Option<i64>| {
            let all = exits.as_array().expect("a list");
            let Some(exit) = all.iter().find(|e| e["process"] == process) else {
                assert_eq!(
                    exit_ms, None,
                    "{process} exited, which is not in the forecast"
                );
                return format!("{process} stayed");
            };
            let range = &exit["after_ms"];
            let end_ms = range["max"].as_i64().expect("a range");
            let Some(exit_ms) = exit_ms else {
                assert!(
                    may_stay || self.length_ms <= end_ms,
                    "{process} outlived {} ms, forecast: {range}",
                    self.length_ms
                );
                return format!("{process} stayed (exit forecast after {range})");
            };
            let start_ms = range["min"].as_i64().expect("a range");
            assert!(
                (start_ms..=end_ms + 1_000).contains(&exit_ms),
                "{process} exited after {exit_ms} ms, forecast: {range}"
            );
            format!("{process} exited after {exit_ms} ms of {range}")
        };

        [
            row(LEADER, self.leader_exit_ms),
            row(STANDBY, self.standby_exit_ms),
            row(TASKMANAGER, self.taskmanager_exit_ms),
        ]
        .join("; ")
    }
}

/// Whether the only server serves; does not wait for it.
fn serves(zookeeper: &Ensemble) -> bool {
    ask(zookeeper.servers[0].port, b"srvr")
        .is_some_and(|answer| String::from_utf8_lossy(&answer).contains("Mode:"))
}

/// An outage of one cluster, and the way back that fctl names: the missing JobManagers first, then the TaskManagers.
fn confirm(release: &'static str, limits: &str, length: Duration) {
    let mut zookeeper = Ensemble::restartable("maxSessionTimeout=40000");
    let mut flink = Cluster::configured(release, &zookeeper.quorum(), limits);
    let job = flink.submit("orders");
    let forecast = Forecast::of(&flink);
    let old_leader = leader(&flink);

    let outage = Outage::of(&mut flink, &mut zookeeper, length);
    println!(
        "Flink {release}, {} ms without ZooKeeper: {}",
        outage.length_ms,
        outage.compare(&forecast, flink.minor() < (1, 15))
    );

    let since = Instant::now();
    println!("  fctl status: {}", status(&flink));
    let managers = [
        (old_leader, outage.leader_exit_ms),
        (1 - old_leader, outage.standby_exit_ms),
    ];
    for (index, _) in managers.iter().filter(|(_, exit)| exit.is_some()) {
        flink.manager(*index);
        flink.answers(*index);
    }
    if outage.taskmanager_exit_ms.is_some() {
        flink.worker();
    }
    wait("the job to run again", LIMIT, || {
        let mut both = flink.rest.iter();
        both.any(|rest| runs(*rest, &job) == Some(true))
            .then_some(())
    });
    println!("  RUNNING again {} ms after ZooKeeper's return", ms(since));
    assert_ne!(leads(&flink, 0), leads(&flink, 1), "one of the two leads");
}

/// The first line of `fctl status`.
fn status(flink: &Cluster) -> String {
    let conf = flink.conf("jm0", flink.rest[0]);
    let answer = run(&["status", "--conf", conf.to_str().expect("UTF-8")]);
    answer.stdout.lines().next().unwrap_or_default().to_owned()
}

#[test]
#[ignore = "needs Flink and ZooKeeper: tests/run live --all"]
fn every_process_survives_an_outage_of_15_s() {
    for release in releases("1.20.5") {
        confirm(release, DEFAULTS, Duration::from_secs(15));
    }
}

#[test]
#[ignore = "needs Flink and ZooKeeper: tests/run live"]
fn processes_exit_when_their_retries_end() {
    for release in releases("2.3.0") {
        confirm(release, SHORT, Duration::from_secs(15));
    }
}

#[test]
#[ignore = "needs Flink and ZooKeeper: tests/run live --all"]
fn every_outage_of_60_s() {
    for release in ["1.12.5", "1.14.6", "1.20.5", "2.3.0"] {
        confirm(release, DEFAULTS, Duration::from_secs(60));
    }
}

#[test]
#[ignore = "needs Flink and ZooKeeper: tests/run live --all"]
fn every_outage_of_180_s() {
    for release in ["1.12.5", "1.14.6", "1.20.5", "2.3.0"] {
        confirm(release, DEFAULTS, Duration::from_secs(180));
    }
}
