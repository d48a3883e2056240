//! No TaskManager registers at a JobManager with an underscore in its name (XF009).

use crate::scratch;
use crate::user_jars::{prepare, process};
use std::fs;
use std::path::Path;
use std::process::Child;
use std::time::{Duration, Instant};

pub(crate) const REGISTERED: &str = "Successful registration at resource manager";
const UNRESOLVED: &str = "Could not resolve ResourceManager address";

/// Starts a process for which `host` is the loopback address. It logs into the file `class`.
fn start(release: &str, class: &str, host: &str, home: &Path) -> Child {
    let hosts = home.join("hosts");
    let options = format!(
        "-Djdk.net.hosts.file={} -Dorg.apache.logging.log4j.level=INFO",
        hosts.display()
    );
    process(release, class, home)
        .env("JAVA_TOOL_OPTIONS", options)
        .arg(format!("-Djobmanager.rpc.address={host}"))
        .arg("-Dcluster.registration.error-delay=200")
        .stdout(fs::File::create(home.join(class)).expect("a file"))
        .spawn()
        .expect("java starts")
}

pub(crate) fn wait_for_log(file: &Path, is_complete: impl Fn(&str) -> bool) -> String {
    let deadline = Instant::now() + Duration::from_secs(120);
    loop {
        let log = fs::read_to_string(file).unwrap_or_default();
        if is_complete(&log) || Instant::now() > deadline {
            return log;
        }
        std::thread::sleep(Duration::from_millis(100));
    }
}

/// The log of a TaskManager that starts after its JobManager, until it registers or has failed ten times.
fn task_manager_log(release: &str, host: &str) -> String {
    const JOB_MANAGER: &str = "runtime.entrypoint.StandaloneSessionClusterEntrypoint";
    const TASK_MANAGER: &str = "runtime.taskexecutor.TaskManagerRunner";

    let scratch = scratch();
    let home = scratch.path();
    prepare(release, home);
    let own_name = fs::read_to_string("/proc/sys/kernel/hostname").unwrap_or_default();
    fs::write(
        home.join("hosts"),
        format!("127.0.0.1 localhost {host} {own_name}"),
    )
    .expect("a file");

    let is_ready = |log: &str| log.to_lowercase().contains("starting the slot");
    let job_manager = start(release, JOB_MANAGER, host, home);
    let first_log = wait_for_log(&home.join(JOB_MANAGER), is_ready);
    let task_manager = start(release, TASK_MANAGER, host, home);
    let log = wait_for_log(&home.join(TASK_MANAGER), |log| {
        log.contains(REGISTERED) || log.matches(UNRESOLVED).count() >= 10
    });

    for mut child in [job_manager, task_manager] {
        child.kill().and_then(|()| child.wait()).expect("java ends");
    }
    assert!(is_ready(&first_log), "Flink {release}: {first_log}");
    log
}

#[test]
#[ignore = "needs Flink's jars: tests/run oracle"]
fn an_underscore_makes_the_job_manager_unreachable() {
    for release in ["1.12.5", "2.3.0"] {
        let log = task_manager_log(release, "flink-boss");
        assert!(log.contains(REGISTERED), "Flink {release}: {log}");

        let log = task_manager_log(release, "flink_boss");
        assert!(
            log.contains(UNRESOLVED) && !log.contains(REGISTERED),
            "Flink {release}: {log}"
        );
    }
}
