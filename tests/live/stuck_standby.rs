//! An old leader whose Curator believes that it has no connection, although it has one (CURATOR-525).
//!
//! A busy machine causes this now and then. Here, a debugger holds up one thread.

use crate::fctl::Run;
use crate::flink::{Cluster, Setup};
use crate::machine::{Process, java, port, wait};
use crate::switchover::{STUCK, Scene};
use crate::zk::Ensemble;
use std::path::Path;
use std::time::Duration;

const ZOOKEEPER: &str = "3.5.10";
const WITH_CURATOR_4: [&str; 3] = ["1.12.5", "1.13.6", "1.14.6"];
const NO_COOL_DOWN: &str = "--cool-down=0s";
const NO_JOB_MASTER: &str = "no JobMaster is published";
/// What Curator 5 logs when it corrects its state.
const CORRECTION: &str = "Forcing RECONNECTED";

/// When Curator learns that its last session has expired.
#[derive(Debug, Clone, Copy)]
enum Expiry {
    /// Right after its next session has begun, as on a busy machine.
    AtOnce,
    /// After fctl has ended. The JobManager then forgets the address of the leader.
    AfterSwitchover,
}

/// Starts a cluster, and moves the leadership from JobManager 0 to JobManager 1.
fn switchover_with_late_expiry(
    release: &'static str,
    zookeeper: &Ensemble,
    expiry: Expiry,
) -> (Scene, Run) {
    let debug_port = port();
    let agent = "-agentlib:jdwp=transport=dt_socket,server=y,suspend=n";
    let setup = Setup {
        env: vec![(
            "JAVA_TOOL_OPTIONS",
            format!("{agent},address=127.0.0.1:{debug_port}"),
        )],
        ..Setup::default()
    };

    let mut flink = Cluster::new(release, &zookeeper.quorum(), ("/flink", "/orders"), setup);
    for index in 0..2 {
        flink.manager(index);
        // Only the first process listens for the debugger.
        flink.setup.env.clear();
        flink.answers(index);
    }
    flink.worker();
    let job = flink.submit("orders");

    let source = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/live/LateExpiry.java");
    let mut command = java("128m");
    command.arg(source).arg(debug_port.to_string());
    command.arg(format!("{expiry:?}"));
    let mut debugger = Process::start(&mut command, flink.dir().join("debugger.log"));
    wait("the debugger", Duration::from_secs(60), || {
        debugger.log().contains("ready").then_some(())
    });

    let scene = Scene::of(flink, job);
    let (ran, ()) = scene.carried_out(&[NO_COOL_DOWN], || ());
    debugger.kill();
    (scene, ran)
}

/// Names both JobManagers in `conf/masters`, so that fctl can ask the standby.
fn write_masters(scene: &Scene) {
    let lines = scene.flink.rest.map(|port| format!("127.0.0.1:{port}\n"));
    std::fs::write(format!("{}/masters", scene.conf), lines.concat()).expect("a file");
}

/// Fails unless the switchover names the stuck JobManager, and fctl refuses to make it the leader.
fn reported_stuck_standby(release: &'static str, zookeeper: &Ensemble) -> Scene {
    let (scene, ran) = switchover_with_late_expiry(release, zookeeper, Expiry::AtOnce);
    println!("Flink {release}: {}", ran.stderr);
    assert!(scene.flink.believes_connection_lost(0), "{ran:#?}");
    let report = format!("the old leader 127.0.0.1:{} {STUCK}", scene.flink.rest[0]);
    assert!(ran.exits(5).stderr.contains(&report));

    scene.settled();
    write_masters(&scene);
    let back = scene.switchover(&[NO_COOL_DOWN]).exits(4);
    assert!(back.stderr.contains("standby fits: "), "{back:#?}");
    scene
}

/// Fails unless the stuck JobManager starts no job when it leads again, and a switchover helps.
fn check_stuck_leader(scene: &Scene) {
    let back = scene.switchover(&[NO_COOL_DOWN, "--force", "--deadline=20s"]);
    println!("Flink {}: {}", scene.flink.release, back.exits(5).stderr);
    let status = wait(NO_JOB_MASTER, Duration::from_secs(60), || {
        let status = scene.fctl(&["leader", "status", "--conf", &scene.conf]);
        status.stdout.contains(NO_JOB_MASTER).then_some(status)
    });
    assert!(!status.stdout.contains("login"), "{status:#?}");

    scene.switchover(&[NO_COOL_DOWN, "--force"]).exits(0);
    assert_eq!(scene.leader(), 1);
    scene.goes_on();
}

#[test]
#[ignore = "needs Flink and ZooKeeper: tests/run live"]
fn a_restart_of_the_standby_helps() {
    let zookeeper = Ensemble::single(ZOOKEEPER);
    let mut scene = reported_stuck_standby("1.12.5", &zookeeper);
    scene.flink.restart_stuck_standby();
    scene.moves(&[]);

    // After a repair, either JobManager can have led.
    if scene.repaired.get() > 0 && scene.leader() != 0 {
        scene.moves(&[]);
    }
    assert_eq!(scene.leader(), 0);
}

#[test]
#[ignore = "needs Flink and ZooKeeper: tests/run live --all"]
fn every_version_with_curator_4_starts_no_job() {
    for release in WITH_CURATOR_4 {
        let zookeeper = Ensemble::single(ZOOKEEPER);
        check_stuck_leader(&reported_stuck_standby(release, &zookeeper));
    }
}

#[test]
#[ignore = "needs Flink and ZooKeeper: tests/run live --all"]
fn every_standby_without_the_leaders_address_is_in_the_status() {
    for release in WITH_CURATOR_4 {
        let zookeeper = Ensemble::single(ZOOKEEPER);
        let (scene, ran) =
            switchover_with_late_expiry(release, &zookeeper, Expiry::AfterSwitchover);
        ran.exits(0);
        wait("the state LOST", Duration::from_secs(30), || {
            scene.flink.believes_connection_lost(0).then_some(())
        });
        scene.settled();

        write_masters(&scene);
        let status = scene.fctl(&["status", "--conf", &scene.conf]).exits(1);
        assert!(status.stdout.contains("CURATOR-525"), "{status:#?}");
        check_stuck_leader(&scene);
    }
}

#[test]
#[ignore = "needs Flink and ZooKeeper: tests/run live --all"]
fn every_later_version_corrects_its_state() {
    for release in ["1.15.4", "2.3.0"] {
        let zookeeper = Ensemble::single("3.8.4");
        let (scene, ran) = switchover_with_late_expiry(release, &zookeeper, Expiry::AtOnce);
        ran.exits(0);
        wait(CORRECTION, Duration::from_secs(30), || {
            scene.flink.log(0).contains(CORRECTION).then_some(())
        });
        scene.moves(&[]);
    }
}

#[test]
#[ignore = "needs Flink and ZooKeeper: tests/run live --all"]
fn every_switchover_says_if_it_cannot_read_the_log() {
    let zookeeper = Ensemble::single(ZOOKEEPER);
    let setup = Setup {
        // This variable overrides the flags of the command line.
        env: vec![("_JAVA_OPTIONS", "-Dlog.file=/missing.log".to_owned())],
        ..Setup::default()
    };
    let flink = Cluster::set_up("1.14.6", &zookeeper.quorum(), setup);
    let job = flink.submit("orders");
    let scene = Scene::of(flink, job);
    write_masters(&scene);
    let done = scene.done(&[NO_COOL_DOWN]);

    let mut checks = done["data"]["checks"].as_array().expect("a list").iter();
    let check = checks.find(|check| check["name"] == "standby-fits");
    assert_eq!(check.expect("a check")["status"], "warn", "{done:#}");

    let timeline = done["data"]["timeline"].as_array().expect("a list");
    let last = timeline.last().expect("an event");
    assert_eq!(last["event"], "standby-unchecked", "{done:#}");
    println!("{last}");
}
