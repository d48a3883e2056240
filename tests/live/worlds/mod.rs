//! Random worlds: does fctl predict what really happens?
//!
//! Each world is drawn from a seed (`draw.rs`), built from real processes (`stage.rs`) and broken (`faults.rs`). Then fctl says
//! what the next failover will do, the leader goes, and `compare.rs` holds the prediction against what is left.
//! `tests/run worlds --count N --seed S` plays as many as you like.

mod compare;
mod draw;
mod faults;
mod stage;
mod yarn;

use crate::fctl::run;
use compare::{Moved, Prediction, contradictions};
use draw::{Action, World};
use stage::Stage;
use std::panic::{AssertUnwindSafe, catch_unwind};
use yarn::YarnWorld;

/// Plays one world. Panics if reality contradicts fctl; the directory with all logs stays then.
fn play(world: World) {
    let mut stage = Stage::build(world);
    stage.completes_checkpoints();
    let faults = stage.world.faults.clone();
    for fault in faults {
        (fault.make)(&mut stage);
    }
    // A checkpoint that completes meanwhile would heal a fault, and the answers would be about two different clusters.
    let (before, prediction) = loop {
        let before = (stage.see(), stage.completed());
        let prediction = Prediction::ask(&stage.conf);
        if stage.completed() == before.1 {
            break (before, prediction);
        }
    };
    let moved = match stage.world.action {
        Action::Switchover if prediction.allows_switchover() => {
            let history = stage.flink.dir().join("history.jsonl");
            let history = history.to_str().expect("UTF-8");
            let command = ["leader", "switchover", "--yes", "--cool-down", "0s"];
            let place = ["--conf", &stage.conf, "--audit-log", history];
            Moved::ByFctl(run(&[&command[..], &place].concat()))
        }
        // What stands in the way of a switchover must show in a failover, too.
        _ => {
            let leader = stage.leader();
            stage.kill(leader);
            Moved::Killed(leader)
        }
    };
    let after = stage.settle();

    let found = contradictions(&prediction, &before, &moved, &after);
    assert!(
        found.is_empty(),
        "{}\n  {}\nprediction: {prediction:#?}\nbefore: {before:#?}\nmoved: {moved:#?}\nafter: {after:#?}",
        stage.world,
        found.join("\n  ")
    );
}

/// Plays the world of a seed: one of six runs on YARN.
fn play_seed(seed: u64) {
    if seed.is_multiple_of(6) {
        let world = YarnWorld::draw(seed);
        println!("world {seed}: {world}");
        yarn::play(&world);
    } else {
        let world = World::draw(seed);
        println!("world {seed}: {world}");
        play(world);
    }
}

/// Plays the worlds of these seeds and fails at the end if fctl was wrong about any.
fn play_all(seeds: impl Iterator<Item = u64>) {
    let mut wrong = Vec::new();
    for seed in seeds {
        let start = std::time::Instant::now();
        let outcome = catch_unwind(AssertUnwindSafe(|| play_seed(seed)));
        let word = if outcome.is_ok() {
            "as predicted"
        } else {
            "CONTRADICTION"
        };
        println!("world {seed}: {word}, {} s", start.elapsed().as_secs());
        if outcome.is_err() {
            wrong.push(seed);
        }
    }
    assert!(
        wrong.is_empty(),
        "fctl was wrong about the worlds {wrong:?}"
    );
}

fn number(variable: &str, otherwise: u64) -> u64 {
    let text = std::env::var(variable);
    text.map_or(otherwise, |text| text.parse().expect("a number"))
}

#[test]
#[ignore = "needs Flink and ZooKeeper, and takes minutes for each world: tests/run worlds"]
fn random() {
    let first = number("FCTL_WORLDS_SEED", 1);
    play_all(first..first + number("FCTL_WORLDS_COUNT", 10));
}

/// A JobManager of Flink 2.3 waits beside a leader of 2.2. It crashes on the stored jobs.
#[test]
#[ignore = "needs Flink and ZooKeeper: tests/run live"]
fn a_standby_of_the_next_version() {
    play_seed(548);
}

#[test]
#[ignore = "needs Flink and ZooKeeper: tests/run live --all"]
fn every_leader_crashes_without_the_file_of_a_job_graph() {
    play_seed(239);
}

#[test]
#[ignore = "needs Flink and ZooKeeper: tests/run live --all"]
fn every_request_uses_the_chroot_of_the_quorum_string() {
    play_seed(107);
}

/// The next leader restores the job again and again, until its restart strategy gives up.
#[test]
#[ignore = "needs Flink and ZooKeeper: tests/run live --all"]
fn every_restore_fails_without_the_state_files() {
    play_seed(299);
}

/// Standbys of 1.16 beside a leader of 1.14: both versions have a leader, so nobody can say what the next one finds. The
/// recording `bad-two-versions` of ZK005 is of this world.
#[test]
#[ignore = "needs Flink and ZooKeeper: tests/run live --all"]
fn every_version_elects_a_leader_of_its_own() {
    play_seed(30319);
}
