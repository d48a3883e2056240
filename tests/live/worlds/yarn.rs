//! Random applications on YARN: does fctl predict whether the next attempt of the ApplicationMaster comes, and what it finds?

use super::draw::{Action, Dice};
use crate::hdfs::Hdfs;
use crate::machine::wait;
use crate::submit::minor;
use crate::yarn::Yarn;
use crate::yarn_session::Session;
use std::time::Duration;

#[derive(Debug)]
pub(super) struct YarnWorld {
    release: &'static str,
    hadoop: &'static str,
    /// `yarn.application-attempts`.
    attempts: usize,
    /// `yarn.resourcemanager.am.max-attempts`; 2 by default.
    most_attempts: &'static str,
    /// YARN forgets a failure after some time. Otherwise each one counts.
    forgets_failures: bool,
    /// How often the ApplicationMaster has crashed before.
    crashes: usize,
    is_job_graph_missing: bool,
    action: Action,
}

impl YarnWorld {
    pub(super) fn draw(seed: u64) -> Self {
        let mut dice = Dice(seed);
        let attempts = 1 + dice.below(4);
        let most_attempts = *dice.pick(&["2", "20"]);
        let granted = attempts.min(most_attempts.parse().expect("a number"));
        Self {
            release: *dice.pick(&["1.13.6", "1.16.3", "1.20.5", "2.2.1"]),
            hadoop: *dice.pick(&["3.3.6", "3.4.2"]),
            attempts,
            most_attempts,
            forgets_failures: dice.below(2) == 0,
            // At least one attempt is left to ask about.
            crashes: dice.below(2).min(granted - 1),
            is_job_graph_missing: dice.below(4) == 0,
            action: *dice.pick(&[Action::Kill, Action::Switchover]),
        }
    }
}

#[expect(clippy::use_debug, reason = "read by whoever runs the worlds")]
impl std::fmt::Display for YarnWorld {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{self:?}")
    }
}

/// What is left of the application.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum End {
    /// The next attempt runs the job, from a checkpoint.
    Runs,
    /// The application has ended, or its job does not run.
    Lost,
}

pub(super) fn play(world: &YarnWorld) {
    let limit = ("yarn.resourcemanager.am.max-attempts", world.most_attempts);
    let yarn = Yarn::start_release(world.hadoop, &[limit]);
    let interval = match world.forgets_failures {
        true => "10000",
        false => "-1",
    };
    let extra = format!(
        "yarn.application-attempts: {}\nyarn.application-attempt-failures-validity-interval: {interval}\n\
         high-availability.zookeeper.client.session-timeout: 8000\n",
        world.attempts
    );
    let session = yarn.session(world.release, "orders", &extra);
    let job = session.submit(&yarn, "orders");
    for _ in 0..world.crashes {
        let before = session.attempt(&yarn)["id"].as_i64();
        session.kill_master(&yarn);
        wait("the next attempt", Duration::from_secs(120), || {
            (session.attempt(&yarn)["id"].as_i64() > before).then_some(())
        });
        session.runs(&yarn, &job);
        session.completes(&yarn, &job, session.newest(&yarn, &job));
    }
    if world.is_job_graph_missing {
        remove_job_graph(&yarn, &session, world.release);
    }

    let status = session.fctl(&yarn, &["status"]);
    let dry_run = ["leader", "switchover", "--dry-run", "--cool-down", "0s"];
    let dry_run = session.fctl(&yarn, &dry_run);
    let before = session.attempt(&yarn)["id"].as_i64();
    let moved = (world.action == Action::Switchover && dry_run.code == 0)
        .then(|| session.move_leader(&yarn, &[]));
    if moved.is_none() {
        session.kill_master(&yarn);
    }
    let end = end(&yarn, &session, &job, before);

    let line = status.stdout.lines().next().unwrap_or("");
    let fatal = ["LAST ATTEMPT", "FAILOVER FATAL", "FAILOVER LOSES STATE"];
    let is_fatal = fatal.iter().any(|word| line.starts_with(word));
    let is_done = moved.as_ref().map(|run| run.code == 0);
    let is_right = match end {
        End::Runs => !is_fatal && is_done != Some(false),
        End::Lost => status.code != 0 && is_done != Some(true),
    };
    assert!(
        is_right,
        "{world}\n  the end: {end:?}\nstatus: {status:#?}\ndry run: {dry_run:#?}\nmoved: {moved:#?}"
    );
}

/// Removes the file that the next attempt reads first.
fn remove_job_graph(yarn: &Yarn, session: &Session, release: &str) {
    let home = format!("/yarn-{}/ha/{}", yarn.http[0], session.app);
    let prefix = match minor(release) < (2, 0) {
        true => "submittedJobGraph",
        false => "submittedExecutionPlan",
    };
    let files = Hdfs::shared().list(&home);
    let graph = files.iter().find(|file| file.path.contains(prefix));
    Hdfs::shared().rm(&graph.expect("a job graph").path);
}

/// Waits until another attempt runs the job, or until the application has ended. Where each attempt crashes, that can last long.
fn end(yarn: &Yarn, session: &Session, job: &str, before: Option<i64>) -> End {
    let start = std::time::Instant::now();
    while start.elapsed() < Duration::from_secs(150) {
        let state = session.state(yarn);
        if state.is_some_and(|state| ["FAILED", "KILLED", "FINISHED"].contains(&state.as_str())) {
            return End::Lost;
        }
        let attempt = session.attempt(yarn);
        let is_next = attempt["id"].as_i64() > before && attempt["appAttemptState"] == "RUNNING";
        let checkpoints = session.ask(yarn, &format!("/jobs/{job}/checkpoints"));
        let restored = checkpoints.unwrap_or_default()["latest"]["restored"]["id"].as_i64();
        if is_next && restored.is_some() {
            session.runs(yarn, job);
            return End::Runs;
        }
        std::thread::sleep(Duration::from_secs(1));
    }
    End::Lost
}
