//! A Flink cluster together with its API server, and how the tests ask fctl about it.

use super::api_server::{ApiServer, NAMESPACE};
use crate::fctl::{Run, command, finish};
use crate::flink::{Cluster, Setup};
use crate::machine::wait;
use serde_json::{Value, json};
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Duration;

pub(crate) const CLUSTER_ID: &str = "orders";
pub(crate) const LIMIT: Duration = Duration::from_secs(120);

/// Shorter than Flink's 15 s, but long enough for a leader on a busy machine to keep its lease.
pub(crate) const SHORT_LEASE: &str = "\
    high-availability.kubernetes.leader-election.lease-duration: 10 s\n\
    high-availability.kubernetes.leader-election.renew-deadline: 9 s\n\
    high-availability.kubernetes.leader-election.retry-period: 1 s\n";

#[derive(Debug)]
pub(crate) struct KubeCluster {
    pub(crate) flink: Cluster,
    pub(crate) api: ApiServer,
}

/// The ConfigMaps and the files of a cluster that does not run.
#[derive(Debug)]
pub(crate) struct SavedState {
    pub(crate) config_maps: Value,
    files: PathBuf,
}

/// The folders of a cluster's directory that outlive its processes.
const STORED: [&str; 2] = ["ha", "checkpoints"];

impl KubeCluster {
    /// An API server, and a cluster of which nothing runs yet.
    pub(crate) fn new(release: &'static str, mut setup: Setup) -> Self {
        let api = ApiServer::start();
        setup.env.push(("KUBECONFIG", api.admin_kubeconfig()));
        let flink = Cluster::on_kubernetes(release, NAMESPACE, CLUSTER_ID, setup);
        Self { flink, api }
    }

    /// A session cluster with one JobManager and a TaskManager, and further lines of configuration.
    pub(crate) fn start(release: &'static str, extra: &str) -> Self {
        let setup = Setup {
            extra: extra.to_owned(),
            ..Setup::default()
        };
        let mut cluster = Self::new(release, setup);
        cluster.start_session();
        cluster
    }

    /// Starts JobManager 0 and a TaskManager.
    pub(crate) fn start_session(&mut self) {
        self.flink.manager(0);
        self.flink.start_worker();
        self.flink.answers(0);
    }

    /// The conf directory of JobManager 0.
    pub(crate) fn conf(&self) -> String {
        let conf = self.flink.conf("jm0", self.flink.rest[0]);
        conf.to_str().expect("UTF-8").to_owned()
    }

    /// fctl with the words of `line`, for a user who has nothing but a kubeconfig.
    pub(crate) fn command_as(&self, kubeconfig: &str, line: &str) -> Command {
        let mut fctl = command(&line.split(' ').collect::<Vec<_>>());
        fctl.env("KUBECONFIG", kubeconfig);
        fctl.env("XDG_STATE_HOME", self.flink.dir());
        fctl
    }

    pub(crate) fn fctl_as(&self, kubeconfig: &str, line: &str) -> Run {
        finish(&mut self.command_as(kubeconfig, line))
    }

    /// Runs fctl as the administrator, with the configuration of the cluster.
    pub(crate) fn fctl(&self, line: &str) -> Run {
        let line = format!("{line} --conf {} --timeout 30s", self.conf());
        self.fctl_as(&self.api.admin_kubeconfig(), &line)
    }

    /// The JSON report of [`Self::fctl`].
    pub(crate) fn report(&self, line: &str) -> Value {
        self.fctl(&format!("{line} --format json")).json()
    }

    /// Waits until fctl says that the lease has this state.
    pub(crate) fn wait_for_lease(&self, state: &str) {
        let status = || self.fctl("leader status --no-rest --format json");
        wait_for_run(&format!("a lease that is {state}"), status, |run| {
            run.json()["data"]["kubernetes"]["lease"]["state"] == state
        });
    }

    /// The ConfigMap with the pointers to the jobs, as `configmap/NAME`.
    pub(crate) fn cluster_map(&self) -> String {
        if self.flink.minor() < (1, 15) {
            format!("configmap/{CLUSTER_ID}-dispatcher-leader")
        } else {
            format!("configmap/{CLUSTER_ID}-cluster-config-map")
        }
    }

    /// The ConfigMap with the pointers to the checkpoints of a job, as `configmap/NAME`.
    pub(crate) fn job_map(&self, job_id: &str) -> String {
        if self.flink.minor() < (1, 15) {
            format!("configmap/{CLUSTER_ID}-{job_id}-jobmanager-leader")
        } else {
            format!("configmap/{CLUSTER_ID}-{job_id}-config-map")
        }
    }

    /// The keys of a ConfigMap's data that start with `prefix`, sorted.
    pub(crate) fn keys(&self, config_map: &str, prefix: &str) -> Vec<String> {
        let printed = self.api.kubectl(&["get", config_map, "--output", "json"]);
        let object: Value = serde_json::from_str(&printed).expect("JSON");
        let keys = object["data"].as_object().expect("data").keys();
        keys.filter(|key| key.starts_with(prefix))
            .cloned()
            .collect()
    }

    /// Stores the configuration in a ConfigMap, as Flink's manifests and the operator do.
    pub(crate) fn publish_configuration(&self, name: &str, labels: &Value) {
        let file = if self.flink.minor() < (2, 0) {
            "flink-conf.yaml"
        } else {
            "config.yaml"
        };
        let text = std::fs::read_to_string(Path::new(&self.conf()).join(file)).expect("a file");
        self.api.create(&json!({
            "apiVersion": "v1",
            "kind": "ConfigMap",
            "metadata": {"name": name, "labels": labels},
            "data": {file: text, "log4j-console.properties": "rootLogger.level = INFO\n"},
        }));
    }

    /// Ends all processes of Flink, waits until the lease has expired, and copies what is left.
    pub(crate) fn crash_and_save(&mut self) -> SavedState {
        self.flink.crash();
        self.wait_for_lease("expired");

        let files = self.flink.dir().join("saved");
        std::fs::create_dir(&files).expect("a directory");
        copy_stored(self.flink.dir(), &files);
        SavedState {
            config_maps: self.api.config_maps(),
            files,
        }
    }

    /// Ends all processes of Flink, and puts a saved state back. Its lease has expired, so the next
    /// JobManager leads at once.
    pub(crate) fn restore(&mut self, saved: &SavedState) {
        self.flink.crash();
        self.api.kubectl(&["delete", "configmaps", "--all"]);
        self.api.create(&saved.config_maps);

        for folder in STORED {
            std::fs::remove_dir_all(self.flink.dir().join(folder)).expect("a directory");
        }
        copy_stored(&saved.files, self.flink.dir());
    }
}

fn copy_stored(from: &Path, to: &Path) {
    let mut copy = Command::new("cp");
    copy.arg("-a")
        .args(STORED.map(|folder| from.join(folder)))
        .arg(to);
    assert!(copy.status().expect("cp runs").success(), "{copy:?}");
}

/// Runs fctl until `is_wanted` accepts the result. A failure shows the last result.
pub(crate) fn wait_for_run(
    what: &str,
    run: impl Fn() -> Run,
    is_wanted: impl Fn(&Run) -> bool,
) -> Run {
    let started = std::time::Instant::now();
    wait(what, LIMIT * 2, || {
        let result = run();
        if is_wanted(&result) {
            return Some(result);
        }

        // Exit code 2 is a wrong command line, which waiting does not fix.
        let may_change = result.code != 2 && started.elapsed() < LIMIT;
        assert!(may_change, "waited for {what}: {result:#?}");
        // The JVMs need the processor more than fctl does.
        std::thread::sleep(Duration::from_millis(300));
        None
    })
}

/// Runs `fctl status` until its first line says that all is well and that the one job runs.
pub(crate) fn wait_for_ok(status: impl Fn() -> Run) -> Run {
    wait_for_run("the status OK", status, |run| {
        run.code == 0 && run.stdout.starts_with("OK  ") && run.stdout.contains("1 of 1 job runs")
    })
}
