//! Broken clusters, each made for real: what Flink's REST API says, what `fctl status` says first, and the exit code of every
//! command that is asked. The table is `docs/states.md`.

use crate::fctl::run;
use crate::flink::{Cluster, Setup};
use crate::machine::{get, port, wait};
use crate::play::{JOBS, Play, RELEASE_OF_PAGE};
use crate::zk::Ensemble;
use expect_test::expect_file;
use serde_json::Value;
use std::time::Duration;

/// The name of an option in a release, and the one that it has had since 1.17.
fn key(release: &str, old: &str, new: &str) -> String {
    let is_old = ["1.12.", "1.13.", "1.14.", "1.15.", "1.16."]
        .iter()
        .any(|minor| release.starts_with(minor));
    if is_old { old } else { new }.to_owned()
}

fn restarts(release: &str) -> String {
    key(release, "restart-strategy", "restart-strategy.type")
}

#[test]
#[ignore = "needs Flink and ZooKeeper: tests/run live"]
fn first_lines_and_exit_codes() {
    let text = format!("{HEAD}{}", states(RELEASE_OF_PAGE));
    expect_file!["../../docs/states.md"].assert_eq(&text);
}

/// The same codes and the same first words on other releases: `tests/run live --all`.
#[test]
#[ignore = "needs Flink and ZooKeeper: tests/run live --all"]
fn every_release_has_the_same_first_words() {
    for release in ["1.12.5", "1.16.3", "2.3.0"] {
        println!("Flink {release}");
        states(release);
    }
}

/// Breaks clusters of a release in every way, and returns the rows.
fn states(release: &'static str) -> String {
    let zookeeper = Ensemble::start("3.8.4", 3, "");
    // Jobs restart after a while that can be seen, and a session lasts long enough to look at a dead leader. After
    // the start-up time, a job without slots fails at once instead of waiting for them.
    let extra = format!(
        "{}: fixed-delay\nrestart-strategy.fixed-delay.attempts: 1000\nrestart-strategy.fixed-delay.delay: 8 s\n\
         high-availability.zookeeper.client.session-timeout: 12000\ntaskmanager.numberOfTaskSlots: 4\n\
         resourcemanager.standalone.start-up-time: 3600000\n",
        restarts(release)
    );
    let flink = Cluster::configured(release, &zookeeper.quorum(), &extra);
    let mut play = Play::of(flink, zookeeper);
    for job in JOBS {
        play.flink.submit(job);
    }
    play.row("all is well", "OK  ", [0, 0, 0, 0], &[]);
    monitors_of_a_healthy_cluster(&play, "");
    jobs(&mut play);
    files(&mut play);
    leaders(&mut play);
    ensemble(&mut play);
    from_nothing(&mut play);
    let table = play.rows.clone();
    drop(play);
    table + &failed_for_good(release) + &without_high_availability(release)
}

/// `changed` is what the cron line says.
fn monitors_of_a_healthy_cluster(play: &Play, changed: &'static str) {
    play.monitors([
        (0, changed),
        (0, "FLINK OK - "),
        (
            0,
            "fctl_findings{severity=\"error\",cluster=\"/flink/orders\"} 0\n",
        ),
    ]);
}

const HEAD: &str = "\
# What fctl says about broken clusters

Find the first line that `fctl status` prints for a broken cluster, and see what has happened there.

The four exit codes are those of `fctl status`, `fctl leader status`, `fctl recovery check` and `fctl leader switchover --dry-run`; `-`
means that the command was not run. `N` stands for a number and `ID` for an id. The REST API shows `nothing` if no JobManager reports its
jobs. Three jobs run, and each is called `orders` here.

`tests/live/states.rs` puts a real cluster of Flink 1.20.5 into each state, and writes this table.

| what has happened | Flink's REST API | first line of `fctl status` | exit codes |
|---|---|---|---|
";

fn jobs(play: &mut Play) {
    play.row(
        "a job that should run is not there",
        "JOB MISSING",
        [1, 0, 0, 0],
        &["--expect", "clicks"],
    );
    std::fs::write(play.flink.trouble(), "").expect("a file");
    play.row("a job restarts", "JOB NOT RUNNING", [1, 1, 1, 4], &[]);
    play.until_well();
    without_worker(play);
    play.row(
        "the only TaskManager is gone",
        // A job that has just been submitted is not reported yet.
        "JOB CANNOT RUN: 3 jobs",
        [1, 1, 1, 4],
        &[],
    );
    play.monitors([
        (1, "JOB CANNOT RUN"),
        (2, "FLINK CRITICAL - JOB CANNOT RUN"),
        (
            1,
            "fctl_findings{severity=\"error\",cluster=\"/flink/orders\"} 1\n",
        ),
    ]);
    play.flink.worker();
    play.until_well();
    monitors_of_a_healthy_cluster(play, "ENDED after ");
    let jar = play.flink.job();
    let wide = [
        "org.apache.flink.client.cli.CliFrontend",
        "run",
        "-d",
        "-c",
        "CheckpointingJob",
        jar.to_str().expect("UTF-8"),
        "wide",
        "0",
        "--parallelism",
        "5",
    ];
    let id = play.flink.client(&wide);
    play.row(
        "a job needs more slots than there are",
        "JOB CANNOT RUN",
        [1, 1, 1, 4],
        &[],
    );
    let leader = play.leader();
    get(play.flink.rest[leader], &format!("/jobs/{id}/yarn-cancel"));
    play.until_well();
    play.flink.workers[0].signal("STOP");
    play.row("a TaskManager hangs", "CHECKPOINT LATE", [1, 1, 0, 4], &[]);
    // It may have lost its session in the meantime, and would fail its tasks some time after it has woken up.
    without_worker(play);
    play.flink.worker();
    play.until_well();
}

/// Ends the TaskManager, and waits until every job waits for another one.
fn without_worker(play: &mut Play) {
    play.flink.kill_workers();
    // They are RESTARTING for a while, and then they are called RUNNING and wait.
    let leader = play.leader();
    wait("jobs that wait", Duration::from_secs(90), || {
        let jobs = get(play.flink.rest[leader], "/jobs/overview")?;
        let waits = |job: &Value| job["state"] == "RUNNING" && job["tasks"]["scheduled"] == 2;
        let all = jobs["jobs"].as_array()?.iter();
        let mut left = all.filter(|job| job["state"] != "CANCELED");
        left.all(waits).then_some(())
    });
}

fn files(play: &mut Play) {
    let graph = match play.flink.minor() {
        (1, _) => "submittedJobGraph",
        _ => "submittedExecutionPlan",
    };
    let graph = play.stored(graph);
    play.without(&graph, |play| {
        play.row(
            "the file of a job graph is gone",
            "FAILOVER FATAL",
            [1, 0, 1, 4],
            &[],
        );
    });
    let blobs = play.stored("blob");
    play.without(&blobs, |play| {
        play.row(
            "the jars of a job are gone",
            "FAILOVER FATAL",
            [1, 0, 1, 4],
            &[],
        );
    });
    play.until_well();
    let nowhere = ["-D", "high-availability.storageDir=file:///nowhere"];
    play.row(
        "the HA storage cannot be read",
        "FAILOVER UNKNOWN",
        [1, 0, 3, 4],
        &nowhere,
    );
    let wrong = ["-D", "high-availability.cluster-id=/order"];
    play.row(
        "a typing error in the cluster-id",
        "CANNOT READ",
        [1, 1, 1, 4],
        &wrong,
    );
}

fn leaders(play: &mut Play) {
    // There, and back as it says itself.
    let moved = play
        .ask("leader switchover --yes --cool-down 0s", &[])
        .exits(0)
        .stdout;
    let undo = moved.lines().last().expect("a line");
    assert!(undo.contains(": fctl leader switchover "), "{moved}");
    play.until_well();
    play.typed(undo, &["--yes"]).exits(0);
    play.until_well();
    let standby = 1 - play.leader();
    play.flink.kill(standby);
    play.row("the standby is gone", "NO STANDBY", [1, 1, 0, 4], &[]);
    play.flink.manager(standby);
    play.until_well();
    let leader = play.leader();
    let hangs = play.flink.managers[leader]
        .as_ref()
        .expect("it was started");
    hangs.signal("STOP");
    play.row("the leader hangs", "LEADER SILENT", [1, 1, 0, 4], &[]);
    play.flink.managers[leader]
        .as_ref()
        .expect("it was started")
        .signal("CONT");
    play.until_well();
    let leader = play.leader();
    play.flink.kill(leader);
    let line = play.row(
        "the leader has crashed, a standby waits",
        "LEADER DEAD",
        [1, 1, 0, 0],
        &[],
    );
    let run = play.typed(&line, &["--yes"]);
    // On a slow machine, the session of the dead leader ends before the command begins.
    let has_led_before = run.code == 4 && run.stderr.contains("the leader changed");
    assert!(run.code == 0 || has_led_before, "{run:#?}");
    assert_eq!(play.leader(), 1 - leader);
    play.flink.manager(leader);
    play.until_well();
}

fn ensemble(play: &mut Play) {
    play.zookeeper.kill(0);
    // Whoever was connected to it notices at once, may lose the leadership, and finds another.
    std::thread::sleep(Duration::from_secs(3));
    wait("nothing but the member", Duration::from_secs(90), || {
        let said = play.ask("status", &[]).stdout;
        let is_alone = said.starts_with("ZOOKEEPER") && said.lines().count() == 1;
        (is_alone && play.runs_all_tasks()).then_some(())
    });
    play.row(
        "one of three ZooKeeper servers is down",
        "ZOOKEEPER IN TROUBLE",
        [1, 1, 0, 0],
        &[],
    );
    play.zookeeper.kill(1);
    play.row(
        "ZooKeeper has no majority",
        // The last server takes a moment to notice that it is alone.
        "ZOOKEEPER IN TROUBLE: no ZooKeeper server responds",
        [1, 1, 3, 3],
        &[],
    );
    play.zookeeper.kill(2);
    play.row(
        "ZooKeeper is down",
        "ZOOKEEPER IN TROUBLE",
        [1, 1, 3, 3],
        &[],
    );
    for index in 0..3 {
        play.zookeeper.launch(index);
    }
    play.zookeeper.serving_without(&[]);
    // The jobs return by themselves, as was said. After an outage that is longer than the session timeout, Flink 1.20.5
    // sometimes has two leaders, or no standby, for good.
    play.recover_from_outage();
}

/// Both JobManagers are gone, and then the only checkpoint.
fn from_nothing(play: &mut Play) {
    play.flink.kill(0);
    play.flink.kill(1);
    play.row(
        "both JobManagers have crashed",
        "LEADER DEAD",
        [1, 1, 0, 4],
        &[],
    );
    play.row(
        "both JobManagers are gone for good",
        "NO LEADER",
        [1, 1, 0, 4],
        &[],
    );
    for file in play.every("completedCheckpoint") {
        std::fs::remove_file(file).expect("a file");
    }
    let line = play.row(
        "and the file of the only checkpoint is gone",
        "NO LEADER",
        [1, 1, 1, 4],
        &[],
    );
    assert!(line.contains("start a JobManager"), "{line}");
    let check = play.ask("recovery check", &[]).exits(1).stdout;
    let line = check.lines().next().expect("a line");
    assert!(line.starts_with("FAILOVER FATAL: "), "{check}");
    let done = play.typed(line, &["--apply", "--yes"]).exits(0).stdout;
    // There, and back as it says itself, and there again.
    let undo = done
        .lines()
        .find(|l| l.contains(": fctl recovery repair --undo "));
    let undo = undo.unwrap_or_else(|| panic!("no way back in {done}"));
    let back = play.typed(undo, &["--yes"]).exits(0).stdout;
    let again = play.typed(back.trim_end(), &[]).exits(1).stdout;
    assert!(again.starts_with("FAILOVER FATAL: "), "{again}");
    play.typed(line, &["--apply", "--yes"]).exits(0);
    play.flink.manager(0);
    play.row(
        "a job started without its only checkpoint",
        "STATE LOST",
        [1, 1, 1, 4],
        &[],
    );
    play.zookeeper.kill(0);
    play.zookeeper.kill(1);
    play.zookeeper.kill(2);
    play.flink.kill(0);
    let runs = [
        "status",
        "leader status",
        "recovery check",
        "leader switchover --dry-run",
    ];
    for command in runs {
        play.ask(command, &[]).exits(3);
    }
}

/// A job that nobody restarts, on a cluster of its own.
fn failed_for_good(release: &'static str) -> String {
    let zookeeper = Ensemble::single("3.8.4");
    let extra = format!("{}: none\n", restarts(release));
    let flink = Cluster::configured(release, &zookeeper.quorum(), &extra);
    let mut play = Play::of(flink, zookeeper);
    play.flink.submit("orders");
    std::fs::write(play.flink.trouble(), "").expect("a file");
    // Flink deletes them after it says that the job has failed.
    wait(
        "the end of the checkpoints",
        Duration::from_secs(90),
        || {
            let said = play.ask("status", &[]).stdout;
            said.contains("has no checkpoint left").then_some(())
        },
    );
    play.row("a job has failed for good", "JOB FAILED", [1, 1, 1, 4], &[]);
    // Until one of that name runs again.
    play.flink.submit("orders");
    play.until_well();
    std::mem::take(&mut play.rows)
}

/// Nothing but the REST API can be asked.
fn without_high_availability(release: &'static str) -> String {
    let setup = Setup {
        extra: format!(
            "{}: NONE\njobmanager.rpc.port: {}\n",
            key(release, "high-availability", "high-availability.type"),
            port()
        ),
        ..Setup::default()
    };
    let mut flink = Cluster::new(release, "127.0.0.1:1", ("/flink", "/orders"), setup);
    flink.manager(0);
    flink.answers(0);
    flink.worker();
    let conf = flink.conf("jm0", flink.rest[0]);
    let conf = conf.to_str().expect("UTF-8").to_owned();
    let status = |_: &Cluster| run(&["status", "--conf", &conf, "--timeout", "1s"]);
    let well = status(&flink).exits(0).stdout;
    assert!(well.contains("without high availability"), "{well}");
    flink.submit_every("orders", "500");
    flink.kill_workers();
    let line = wait("a job that cannot run", Duration::from_secs(90), || {
        let run = status(&flink);
        let found = run.stdout.starts_with("JOB CANNOT RUN");
        found.then(|| run.exits(1).stdout)
    });
    flink.kill(0);
    let gone = status(&flink).exits(3).stderr;
    assert!(gone.contains("connection refused"), "{gone}");
    let first = line.lines().next().expect("a line");
    let first: String = first
        .chars()
        .map(|c| if c.is_ascii_digit() { 'N' } else { c })
        .collect();
    format!(
        "| no high availability, no TaskManager | orders RUNNING | `{first}` | 1 - - - |\n| no high availability, no JobManager | nothing | - | 3 - - - |\n"
    )
}
