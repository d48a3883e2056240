//! Damaged HA data: the next leader does what fctl predicts, before and after a repair.

use super::cluster::{KubeCluster, LIMIT, SHORT_LEASE, SavedState, wait_for_ok, wait_for_run};
use super::next_leader::Fate;
use super::recorded::LEASE_ANNOTATION;
use crate::machine::wait;
use base64::Engine as _;
use base64::prelude::BASE64_STANDARD;
use serde_json::{Value, json};

/// Base64 of "no Java stream".
const NO_JAVA_OBJECT: &str = "bm8gSmF2YSBzdHJlYW0=";
/// The offset of `markedForDeletion` in a pointer, from Flink 1.15 on.
const DELETE_MARKER: usize = 206;

/// A session cluster that has crashed, with one job and at least two of its checkpoints.
struct Crashed {
    cluster: KubeCluster,
    job_id: String,
    saved: SavedState,
    /// The keys of the checkpoint pointers, oldest first.
    checkpoint_keys: Vec<String>,
}

/// What Flink does with the job.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Expected {
    Latest,
    SecondLatest,
    NoState,
    NoJob,
    Crash,
}

struct Damage {
    name: &'static str,
    apply: fn(&Crashed),
    expected: Expected,
    /// What Flink does after `recovery repair`. `None` if the test does not repair this damage.
    repaired: Option<Expected>,
}

use Expected::{Crash, Latest, NoJob, NoState, SecondLatest};

const MISSING_CHECKPOINT_FILE: Damage = Damage {
    name: "the file of the latest checkpoint is missing",
    apply: |crashed| crashed.remove_file(&crashed.job_map(), crashed.latest_key()),
    expected: Crash,
    repaired: Some(SecondLatest),
};

const UNDECODABLE_CHECKPOINTS: Damage = Damage {
    name: "no checkpoint pointer is a Java object",
    apply: |crashed| {
        for key in &crashed.checkpoint_keys {
            crashed.set(&crashed.job_map(), key, NO_JAVA_OBJECT);
        }
    },
    expected: NoState,
    repaired: None,
};

/// The damages that have the same result in every layout.
const COMMON: [Damage; 7] = [
    MISSING_CHECKPOINT_FILE,
    UNDECODABLE_CHECKPOINTS,
    Damage {
        name: "the latest checkpoint pointer is no Java object",
        apply: |crashed| crashed.set(&crashed.job_map(), crashed.latest_key(), NO_JAVA_OBJECT),
        expected: SecondLatest,
        repaired: None,
    },
    Damage {
        name: "the latest checkpoint pointer is not Base64",
        apply: |crashed| crashed.set(&crashed.job_map(), crashed.latest_key(), "% no Base64 %"),
        expected: Crash,
        repaired: Some(SecondLatest),
    },
    Damage {
        name: "the ConfigMap of the job is deleted",
        apply: |crashed| crashed.delete(&crashed.job_map()),
        expected: NoState,
        repaired: None,
    },
    Damage {
        name: "the file of the job graph is missing",
        apply: |crashed| crashed.remove_file(&crashed.cluster_map(), &crashed.job_key()),
        expected: Crash,
        repaired: Some(NoJob),
    },
    Damage {
        name: "the ConfigMap of the cluster is deleted",
        apply: |crashed| crashed.delete(&crashed.cluster_map()),
        expected: NoJob,
        repaired: None,
    },
];

const fn undecodable_job(expected: Expected, repaired: Option<Expected>) -> Damage {
    Damage {
        name: "the job pointer is no Java object",
        apply: |crashed| crashed.set(&crashed.cluster_map(), &crashed.job_key(), NO_JAVA_OBJECT),
        expected,
        repaired,
    }
}

const MARKED_FOR_DELETION: Damage = Damage {
    name: "the latest checkpoint pointer is marked for deletion",
    apply: |crashed| {
        let (config_map, key) = (crashed.job_map(), crashed.latest_key());
        let mut pointer = crashed.pointer(&config_map, key);
        pointer[DELETE_MARKER] = 1;
        crashed.set(&config_map, key, &BASE64_STANDARD.encode(pointer));
    },
    expected: SecondLatest,
    repaired: None,
};

impl Crashed {
    fn new(release: &'static str) -> Self {
        let options = format!("{SHORT_LEASE}state.checkpoints.num-retained: 3\n");
        let mut cluster = KubeCluster::start(release, &options);
        let job_id = cluster.flink.submit("orders");
        cluster.flink.completes(&job_id, 3);

        let saved = cluster.crash_and_save();
        Self {
            checkpoint_keys: cluster.keys(&cluster.job_map(&job_id), "checkpointID-"),
            cluster,
            job_id,
            saved,
        }
    }

    fn job_map(&self) -> String {
        self.cluster.job_map(&self.job_id)
    }

    fn cluster_map(&self) -> String {
        self.cluster.cluster_map()
    }

    fn delete(&self, config_map: &str) {
        self.cluster.api.kubectl(&["delete", config_map]);
    }

    fn job_key(&self) -> String {
        let kind = if self.cluster.flink.minor() < (2, 0) {
            "jobGraph"
        } else {
            "executionPlan"
        };
        format!("{kind}-{}", self.job_id)
    }

    fn latest_key(&self) -> &str {
        self.checkpoint_keys.last().expect("a checkpoint")
    }

    fn set(&self, config_map: &str, key: &str, value: &str) {
        self.cluster
            .api
            .patch(config_map, &json!({"data": {key: value}}));
    }

    fn pointer(&self, config_map: &str, key: &str) -> Vec<u8> {
        let field = format!("jsonpath={{.data.{key}}}");
        let text = self
            .cluster
            .api
            .kubectl(&["get", config_map, "--output", &field]);
        BASE64_STANDARD.decode(text).expect("Base64")
    }

    /// Removes the file that a pointer names.
    fn remove_file(&self, config_map: &str, key: &str) {
        let pointer = String::from_utf8_lossy(&self.pointer(config_map, key)).into_owned();
        let (_, path) = pointer.rsplit_once("file:").expect("a URI");
        // The stream ends with the byte of `x`.
        std::fs::remove_file(path.strip_suffix('x').expect("the end")).expect("a file");
    }

    fn fate(&self, expected: Expected) -> Fate {
        let restored = |age: usize| {
            let key = self
                .checkpoint_keys
                .iter()
                .rev()
                .nth(age)
                .expect("a checkpoint");
            Fate::Restored(key["checkpointID-".len()..].parse().expect("an id"))
        };
        match expected {
            Latest => restored(0),
            SecondLatest => restored(1),
            NoState => Fate::StartsFromNothing,
            NoJob => Fate::Forgotten,
            Crash => Fate::LeaderCrashes,
        }
    }

    /// Fails unless the next leader does what is expected, and fctl predicts that. Returns the
    /// report of `recovery check`.
    fn check_next_leader(&mut self, expected: Expected, name: &str) -> Value {
        let report = self.cluster.report("recovery check");
        let seen = self.cluster.start_next_leader(&self.job_id);

        let case = format!("Flink {}, {name}", self.cluster.flink.release);
        println!("{case}: {}", report["diagnostics"][0]["message"]);
        assert_eq!(seen, self.fate(expected), "{case}");
        assert_eq!(
            Fate::predicted(&report, &self.job_id),
            seen,
            "{case}: {report:#}"
        );
        report
    }

    fn confirm(&mut self, damage: &Damage) {
        self.cluster.restore(&self.saved);
        (damage.apply)(self);
        let report = self.check_next_leader(damage.expected, damage.name);
        // Flink itself marks a pointer before it removes it, so that is no finding.
        let is_normal = damage.name == MARKED_FOR_DELETION.name;
        assert!(
            is_normal || report["diagnostics"] != json!([]),
            "{}: {report:#}",
            damage.name
        );

        if let Some(expected) = damage.repaired {
            self.cluster.restore(&self.saved);
            (damage.apply)(self);
            self.repair_and_undo();
            self.repair();
            self.check_next_leader(expected, &format!("{}, repaired", damage.name));
        }
    }

    /// Runs `recovery repair`, and returns the path of its backup.
    fn repair(&self) -> String {
        let line = "recovery repair --apply --yes --format json";
        let report = self.cluster.fctl(line).exits(0).json();
        report["data"]["backup"]
            .as_str()
            .expect("a backup")
            .to_owned()
    }

    fn repair_and_undo(&self) {
        let damaged = self.cluster.api.config_maps();
        let backup = self.repair();
        assert_ne!(self.cluster.api.config_maps(), damaged);

        self.cluster
            .fctl(&format!("recovery repair --undo {backup} --yes"))
            .exits(0);
        assert_eq!(self.cluster.api.config_maps(), damaged);
        std::fs::remove_file(backup).expect("the backup");
    }

    /// Waits until the log of JobManager 0 has these words.
    fn wait_for_log(&self, words: &str) {
        let process = self.cluster.flink.managers[0]
            .as_ref()
            .expect("it was started");
        wait(words, LIMIT, || {
            process.own_log().contains(words).then_some(())
        });
    }

    /// The job is restored, but never completes another checkpoint.
    fn confirm_broken_counter(&mut self) {
        let name = "the checkpoint counter is no number";
        self.cluster.restore(&self.saved);
        self.set(&self.job_map(), "counter", "x");
        self.cluster.flink.start_worker();
        let report = self.check_next_leader(Latest, name);
        assert!(
            report["diagnostics"].to_string().contains("counter"),
            "{report:#}"
        );
        self.wait_for_log("NumberFormatException");

        self.cluster.restore(&self.saved);
        self.set(&self.job_map(), "counter", "x");
        self.repair_and_undo();
        self.repair();
        self.cluster.flink.start_worker();
        self.check_next_leader(Latest, &format!("{name}, repaired"));
        self.wait_for_log("Completed checkpoint");
    }

    /// After `kubectl replace` with a ConfigMap that lacks the lease, no JobManager can lead.
    fn confirm_missing_lease(&mut self) {
        self.cluster.restore(&self.saved);
        let removal = json!({"metadata": {"annotations": {LEASE_ANNOTATION: null}}});
        self.cluster
            .api
            .patch(&self.cluster.cluster_map(), &removal);
        self.cluster.wait_for_lease("missing");
        self.cluster.fctl("status").exits(1);

        self.repair();
        self.check_next_leader(Latest, "the lease is missing, repaired");
    }

    /// Without its ConfigMap, each checkpoint of a job fails. Without that of the cluster, the
    /// leader exits.
    fn confirm_deletion_under_a_leader(&mut self) {
        self.cluster.restore(&self.saved);
        self.cluster.start_session();
        self.wait_for_log("Completed checkpoint");
        wait_for_ok(|| self.cluster.fctl("status"));

        self.delete(&self.job_map());
        let status = wait_for_run(
            "a finding",
            || self.cluster.fctl("status"),
            |run| run.code == 1,
        );
        println!(
            "the ConfigMap of a running job is deleted: {}",
            status.stdout
        );
        let report = self.cluster.report("recovery check");
        assert_eq!(
            Fate::predicted(&report, &self.job_id),
            Fate::StartsFromNothing,
            "{report:#}"
        );

        self.delete(&self.cluster_map());
        self.wait_for_log("has been deleted externally");
        self.cluster.flink.ended(0);
    }
}

fn confirm_all(release: &'static str) {
    let mut crashed = Crashed::new(release);
    for damage in &COMMON {
        crashed.confirm(damage);
    }
    if crashed.cluster.flink.minor() < (1, 15) {
        crashed.confirm(&undecodable_job(Crash, Some(NoJob)));
    } else {
        crashed.confirm(&undecodable_job(NoJob, None));
        crashed.confirm(&MARKED_FOR_DELETION);
    }
}

#[test]
#[ignore = "needs Flink and a Kubernetes API server: tests/run kubernetes"]
fn a_crash_and_a_silent_loss_are_predicted() {
    let mut crashed = Crashed::new("1.20.5");
    crashed.confirm(&MISSING_CHECKPOINT_FILE);
    crashed.confirm(&UNDECODABLE_CHECKPOINTS);
}

#[test]
#[ignore = "needs Flink and a Kubernetes API server: tests/run kubernetes"]
fn every_damaged_pointer_1_14() {
    confirm_all("1.14.6");
}

#[test]
#[ignore = "needs Flink and a Kubernetes API server: tests/run kubernetes"]
fn every_damaged_pointer_1_20() {
    confirm_all("1.20.5");
}

#[test]
#[ignore = "needs Flink and a Kubernetes API server: tests/run kubernetes"]
fn every_damaged_pointer_2_3() {
    confirm_all("2.3.0");
}

#[test]
#[ignore = "needs Flink and a Kubernetes API server: tests/run kubernetes"]
fn every_damaged_counter_and_lease() {
    let mut crashed = Crashed::new("1.20.5");
    crashed.confirm_broken_counter();
    crashed.confirm_missing_lease();
}

#[test]
#[ignore = "needs Flink and a Kubernetes API server: tests/run kubernetes"]
fn every_config_map_deleted_under_a_leader() {
    Crashed::new("1.20.5").confirm_deletion_under_a_leader();
}
