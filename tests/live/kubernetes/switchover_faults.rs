//! Faults during a switchover on Kubernetes. After each one, one JobManager leads and the job runs.

use super::cluster::SHORT_LEASE;
use super::gateway::LeaseWrite::{First, Second};
use super::gateway::{Delivery, Gateway, LeaseWrite};
use super::pair::{Mark, Pair, SWITCHOVER};
use crate::fctl::Run;
use serde_json::json;
use std::process::{Child, Stdio};
use std::time::Duration;

struct Stage {
    pair: Pair,
    gateway: Gateway,
}

impl Stage {
    fn start() -> Self {
        let pair = Pair::start("1.20.5", SHORT_LEASE);
        let gateway = Gateway::start(&pair.cluster.api);
        Self { pair, gateway }
    }

    /// Starts a switchover through a gateway, which holds these writes.
    fn spawn(&self, gateway: &Gateway, held: &[LeaseWrite]) -> Child {
        gateway.hold(held);
        let line = format!(
            "{SWITCHOVER} --conf {} --timeout 30s",
            self.pair.cluster.conf()
        );
        let mut fctl = self.pair.cluster.command_as(&gateway.kubeconfig, &line);
        let fctl = fctl.stdout(Stdio::piped()).stderr(Stdio::piped());
        fctl.spawn().expect("fctl starts")
    }

    fn begin(&self, held: &[LeaseWrite]) -> (Mark, Child) {
        (self.pair.mark(), self.spawn(&self.gateway, held))
    }

    /// Runs `fault` while the next held write waits, and then lets that write go on.
    fn at_held_write(&mut self, delivery: Delivery, fault: impl FnOnce(&mut Pair)) {
        let write = self.gateway.next_held();
        fault(&mut self.pair);
        write.send(delivery).expect("the gateway waits");
    }

    /// Checks that the job runs from its latest checkpoint, and that only one JobManager leads.
    fn check_one_leader(&mut self, mark: Mark) {
        let leader = self.pair.wait_until_healthy();
        self.gateway.statuses();
        if leader != mark.leader {
            self.pair.check_moved(mark);
            return;
        }

        self.pair.check_restored(mark, leader);
        let other_log = self.pair.log_since(mark, 1 - leader);
        assert!(!other_log.contains("granted leadership"), "{other_log}");
        assert!(self.pair.lives(leader));
    }
}

fn wait_for_end(child: Child) -> Run {
    Run::of(child.wait_with_output().expect("fctl ends"))
}

/// Changes the ConfigMap of the leader, as a controller does that adds an annotation.
fn annotate(pair: &mut Pair) {
    let annotations = json!({"example.net/seen": fctl::io::now_ms().to_string()});
    let patch = json!({"metadata": {"annotations": annotations}});
    pair.cluster.api.patch(&pair.cluster.cluster_map(), &patch);
}

fn both_writes_meet_a_conflict(stage: &mut Stage) {
    let (mark, fctl) = stage.begin(&[First, Second]);
    stage.at_held_write(Delivery::Normal, annotate);
    stage.at_held_write(Delivery::Normal, annotate);

    wait_for_end(fctl).exits(0);
    let mut statuses = stage.gateway.statuses();
    // The leader's own renewal may cause a further conflict.
    statuses.dedup();
    assert_eq!(statuses, [409, 200, 409, 200]);
    stage.pair.check_moved(mark);
}

fn both_answers_are_lost(stage: &mut Stage) {
    let (mark, fctl) = stage.begin(&[First, Second]);
    stage.at_held_write(Delivery::AnswerLost, |_| ());
    stage.at_held_write(Delivery::AnswerLost, |_| ());

    wait_for_end(fctl).exits(0);
    let statuses = stage.gateway.statuses();
    assert_eq!(statuses.iter().filter(|status| **status == 200).count(), 2);
    stage.pair.check_moved(mark);
}

/// When fctl sees the lease again, its placeholder has come and gone.
fn the_network_fails_during_the_first_write(stage: &mut Stage) {
    let (mark, fctl) = stage.begin(&[First]);
    let write = stage.gateway.next_held();
    stage.gateway.close_for(Duration::from_secs(14), || {
        write.send(Delivery::AnswerLost).expect("the gateway waits");
    });

    let run = wait_for_end(fctl);
    // If the write has met a renewal, it was not stored, and fctl makes the switchover now.
    let was_stored = stage.gateway.statuses().first() == Some(&200);
    run.exits(if was_stored { 5 } else { 0 });
    stage.check_one_leader(mark);
}

/// The API server is away until the placeholder has expired. Then any JobManager may be the first.
fn the_api_server_goes_away_between_the_writes(stage: &mut Stage) {
    let (mark, fctl) = stage.begin(&[Second]);
    stage.at_held_write(Delivery::Normal, |pair| pair.cluster.api.kill());
    std::thread::sleep(Duration::from_secs(10));
    stage.pair.cluster.api.start_again();

    let run = wait_for_end(fctl);
    let leader = stage.pair.wait_until_healthy();
    let other_log = stage.pair.log_since(mark, 1 - leader);
    if other_log.contains("granted leadership") {
        check_after_two_elections(stage, mark, leader, &run);
        return;
    }

    stage.check_one_leader(mark);
    run.exits(if leader == mark.leader { 5 } else { 0 });
}

/// Flink takes the time for its lease before it reads the ConfigMap. If that request lasts as long as the
/// outage, the new lease has already expired, and the other JobManager takes it at once. fctl can have seen
/// either of them, and the first one may exit.
fn check_after_two_elections(stage: &mut Stage, mark: Mark, leader: usize, run: &Run) {
    assert!([0, 5].contains(&run.code), "{run:#?}");
    stage.gateway.statuses();
    stage.pair.check_restored(mark, leader);

    // The next fault needs a standby.
    stage.pair.cluster.flink.kill(1 - leader);
    stage.pair.start_job_manager(1 - leader);
}

fn fctl_is_killed_between_the_writes(stage: &mut Stage) {
    let (mark, mut fctl) = stage.begin(&[Second]);
    stage.at_held_write(Delivery::RequestLost, |_| {
        fctl.kill().expect("fctl runs");
        fctl.wait().expect("fctl ends");
    });

    assert!(stage.pair.holder().starts_with("fctl-switchover-"));
    stage.check_one_leader(mark);
}

fn the_standby_dies_after_its_log_was_read(stage: &mut Stage) {
    let (mark, fctl) = stage.begin(&[First]);
    let standby = 1 - mark.leader;
    stage.at_held_write(Delivery::Normal, |pair| pair.cluster.flink.kill(standby));

    let run = wait_for_end(fctl).exits(5);
    assert!(run.stderr.contains("leads again, because"), "{run:#?}");
    assert!(run.stdout.contains("1 of 1 job runs again"), "{run:#?}");
    stage.check_one_leader(mark);
    stage.pair.start_job_manager(standby);
}

/// Each of them has a gateway of its own, so that they do not see each other's lock on this machine.
fn two_tools_work_at_the_same_time(stage: &mut Stage) {
    let other_gateway = Gateway::start(&stage.pair.cluster.api);
    let (mark, one) = stage.begin(&[First]);
    let other = stage.spawn(&other_gateway, &[First]);
    for write in [stage.gateway.next_held(), other_gateway.next_held()] {
        write.send(Delivery::Normal).expect("the gateway waits");
    }

    let mut runs = [one, other].map(wait_for_end);
    runs.sort_by_key(|run| run.code);
    let [winner, loser] = runs;
    winner.exits(0);
    let loser = loser.exits(4);
    assert!(
        loser.stderr.contains("the holder of the lease has changed"),
        "{loser:#?}"
    );

    let statuses = [stage.gateway.statuses(), other_gateway.statuses()].concat();
    assert_eq!(statuses.iter().filter(|status| **status == 200).count(), 2);
    stage.pair.check_moved(mark);
}

/// A process that is paused neither steps down nor answers. It would go on as a second leader.
fn the_leader_hangs(stage: &mut Stage) {
    let (mark, fctl) = stage.begin(&[First]);
    let signal = |pair: &Pair, name: &str| {
        let process = pair.cluster.flink.managers[mark.leader].as_ref();
        process.expect("it was started").signal(name);
    };
    stage.at_held_write(Delivery::Normal, |pair| signal(pair, "STOP"));

    let run = wait_for_end(fctl);
    let standby_log = stage.pair.log_since(mark, 1 - mark.leader);
    signal(&stage.pair, "CONT");
    assert!(run.exits(5).stderr.contains("gave the lease back"));
    assert!(!standby_log.contains("granted leadership"), "{standby_log}");

    // If the pause was longer than its renew deadline, the leader steps down by itself.
    stage.pair.wait_until_healthy();
}

#[test]
#[ignore = "needs Flink and a Kubernetes API server: tests/run kubernetes"]
fn one_job_manager_leads_after_each_fault() {
    let faults: [fn(&mut Stage); 8] = [
        both_writes_meet_a_conflict,
        both_answers_are_lost,
        the_network_fails_during_the_first_write,
        two_tools_work_at_the_same_time,
        fctl_is_killed_between_the_writes,
        the_standby_dies_after_its_log_was_read,
        the_api_server_goes_away_between_the_writes,
        the_leader_hangs,
    ];

    let mut stage = Stage::start();
    for fault in faults {
        fault(&mut stage);
    }
}
