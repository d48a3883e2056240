//! Which Flink versions start the jobs that another version has stored: on real JobManagers that take over.
//!
//! `tests/run upgrades` measures the pairs that are not in the table of `fctl recovery check --to VERSION` yet. CI repeats four.

use crate::flink::{Cluster, Setup};
use crate::machine::{get, wait};
use crate::play::Play;
use crate::submit::minor;
use crate::zk::Ensemble;
use std::fmt::Write as _;
use std::path::Path;
use std::time::{Duration, Instant};

const RELEASES: [&str; 13] = [
    "1.12.5", "1.13.6", "1.14.6", "1.15.4", "1.16.3", "1.17.2", "1.18.1", "1.19.3", "1.20.5",
    "2.0.2", "2.1.3", "2.2.1", "2.3.0",
];
const TABLE: &str = "src/flink/stored_jobs.tsv";
/// The pairs that CI repeats, with the versions that the live suite has anyway.
const REPEATED: [(&str, &str); 4] = [
    ("1.13.6", "1.14.6"),
    ("1.14.6", "1.16.3"),
    ("1.20.5", "2.2.1"),
    ("2.2.1", "2.3.0"),
];
const HEADER: &str = "# What a JobManager does with a job that another Flink version has stored. Written by `tests/run upgrades`.\n\
                      # stored by, taken over by, outcome\n";
/// A job that runs for so long without an earlier checkpoint was not restored.
const SETTLED: Duration = Duration::from_secs(15);

/// What becomes of a job that was stored by `from` when a JobManager of `to` takes over.
fn outcome(from: &'static str, to: &'static str) -> &'static str {
    let zookeeper = Ensemble::single("3.8.4");
    let setup = Setup::default();
    let mut flink = Cluster::new(from, &zookeeper.quorum(), ("/flink", "/orders"), setup);
    flink.manager(0);
    flink.answers(0);
    flink.worker();
    let job = flink.submit_configured("orders", &[]);
    flink.crash();

    flink.release = to;
    flink.manager(1);
    let start = Instant::now();
    let mut has_worker = false;
    let mut runs_since = None;
    let outcome = wait("the next leader", Duration::from_secs(120), || {
        let process = flink.managers[1].as_mut().expect("it was started");
        if !process.lives() {
            return Some("crashes");
        }
        // Its tasks cannot read their own settings, for example.
        if process
            .own_log()
            .matches("from state RUNNING to RESTARTING")
            .count()
            > 2
        {
            return Some("fails");
        }
        let rest = flink.rest[1];
        let listed = get(rest, "/jobs/overview")?;
        if !has_worker {
            flink.start_worker();
            has_worker = true;
        }
        let jobs = listed["jobs"].as_array()?;
        let Some(now) = jobs.iter().find(|one| one["jid"] == job.as_str()) else {
            return (start.elapsed() > SETTLED * 2).then_some("forgets");
        };
        match now["state"].as_str()? {
            "FAILED" => Some("fails"),
            "RUNNING" if now["tasks"]["running"] == now["tasks"]["total"] => {
                let checkpoints = get(rest, &format!("/jobs/{job}/checkpoints"))?;
                if checkpoints["latest"]["restored"]["id"].is_i64() {
                    return Some("restores");
                }
                let since = runs_since.get_or_insert_with(Instant::now);
                (since.elapsed() > SETTLED).then_some("loses-state")
            }
            _ => None,
        }
    });
    println!("{from} -> {to}: {outcome}");
    outcome
}

fn name(release: &str) -> String {
    let (major, minor) = minor(release);
    format!("{major}.{minor}")
}

/// The pairs that are measured: each version with the next three and the previous one.
fn pairs() -> impl Iterator<Item = (&'static str, &'static str)> {
    let all = RELEASES.iter().enumerate();
    all.flat_map(|(at, from)| {
        let next = RELEASES.iter().skip(at + 1).take(3);
        let previous = at.checked_sub(1).map(|at| &RELEASES[at]);
        next.chain(previous).map(move |to| (*from, *to))
    })
}

#[test]
#[ignore = "needs all Flink versions and half an hour: tests/run upgrades"]
fn every_pair() {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join(TABLE);
    let known = std::fs::read_to_string(&path).unwrap_or_default();
    let mut table = HEADER.to_owned();
    for (from, to) in pairs() {
        let pair = format!("{}\t{}\t", name(from), name(to));
        let row = match known.lines().find(|row| row.starts_with(&pair)) {
            Some(row) => row.to_owned(),
            None => format!("{pair}{}", outcome(from, to)),
        };
        writeln!(table, "{row}").expect("a text");
        std::fs::write(&path, &table).expect("the table is written");
    }
}

/// One pair of each kind of outcome.
#[test]
#[ignore = "needs Flink and ZooKeeper: tests/run live --all"]
fn every_kind_of_outcome() {
    let table = std::fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join(TABLE));
    let table = table.expect("the table");
    for (from, to) in REPEATED {
        let row = format!("{}\t{}\t{}", name(from), name(to), outcome(from, to));
        assert!(table.lines().any(|known| known == row), "{row}");
    }
}

/// After an upgrade that crashed, there are two ways back: the old version, and the latest checkpoint.
#[test]
#[ignore = "needs Flink and ZooKeeper: tests/run live"]
fn both_ways_back_after_an_upgrade() {
    let zookeeper = Ensemble::single("3.8.4");
    let setup = Setup::default();
    let mut flink = Cluster::new("2.2.1", &zookeeper.quorum(), ("/flink", "/orders"), setup);
    flink.manager(0);
    flink.answers(0);
    flink.worker();
    flink.submit_configured("orders", &[]);
    flink.crash();

    // The upgrade.
    flink.release = "2.3.0";
    flink.manager(0);
    wait("the crash", Duration::from_secs(60), || {
        let process = flink.managers[0].as_mut().expect("it was started");
        (!process.lives()).then_some(())
    });
    let mut play = Play::of(flink, zookeeper);
    let line = play.until("FATAL UPGRADE", &["--flink-version", "2.3"]);
    println!("{line}");
    assert!(
        line.contains("start Flink 2.0 or 2.1 or 2.2 again"),
        "{line}"
    );

    // Nothing is removed without a backup, so the first way stays open.
    let repair = play
        .ask("recovery repair --to 2.3 --apply --yes", &[])
        .exits(0);
    println!("{}", repair.stdout);
    let words: Vec<&str> = repair.stdout.split_whitespace().collect();
    let undo = words.iter().position(|word| *word == "--undo");
    let backup = words[undo.expect("the way back") + 1].to_owned();
    play.ask("recovery repair --yes", &["--undo", &backup])
        .exits(0);
    play.flink.release = "2.2.1";
    play.flink.manager(0);
    play.flink.answers(0);
    play.flink.worker();
    play.until("NO STANDBY", &[]);
    play.flink.crash();
    play.until("NO LEADER", &[]);

    // The second way: the new version starts without the job, and the job from its latest checkpoint.
    let plan = play.ask("recovery repair --to 2.3", &[]).exits(1);
    println!("{}", plan.stdout);
    let words: Vec<&str> = plan.stdout.split_whitespace().collect();
    let from = words.iter().position(|word| *word == "-s");
    let checkpoint = words[from.expect("a checkpoint") + 1].to_owned();
    play.ask("recovery repair --to 2.3 --apply --yes", &[])
        .exits(0);
    play.flink.release = "2.3.0";
    play.flink.manager(0);
    play.flink.answers(0);
    play.flink.worker();
    let job = play.flink.submit_configured("orders", &["-s", &checkpoint]);
    let path = format!("/jobs/{job}/checkpoints");
    let checkpoints = get(play.flink.rest[0], &path).expect("an answer");
    assert!(
        checkpoints["latest"]["restored"]["id"].is_i64(),
        "{checkpoints}"
    );
}
