//! What rules about the HA data check, and the texts that several of them use.

use super::live::LiveFindings;
use crate::advice::Advice;
use crate::cluster::kubernetes::unseen::UnseenPointer;
use crate::cluster::storage::{CheckedPointer, FileKind, PointerState, StorageCheck, StoreReading};
use crate::flink::stored_jobs::{self, Fate};
use crate::flink::version::Version;
use crate::report::{Message, Severity};
use std::collections::HashSet;

/// What happens if a file is missing or damaged that every new leader reads.
pub(super) const NEXT_LEADERS_CRASH: &str = "every JobManager that becomes the leader will crash, so no job of this cluster comes back after a failover";
/// Makes Flink write the stored files of a job again. This works only while a JobManager leads.
pub(super) const SUBMIT_AGAIN: &str =
    "while the leader runs, take a savepoint, cancel the job, and start it from the savepoint";
/// What to do before a JobManager of another Flink version becomes the leader.
pub(super) const STOP_WITH_SAVEPOINT: &str = "before the upgrade, stop each job with a savepoint (flink stop --savepointPath DIR JOB), and start it from there afterwards";
/// What to do if fctl could not check a file, perhaps only for a moment.
pub(super) const TRY_AGAIN: &str = "try again, as Flink's user on a host where Flink runs";
/// What to do if fctl cannot read a file.
pub(super) const RUN_AS_FLINK: &str =
    "run fctl as Flink's user on a host where Flink runs, with --hadoop-conf";

/// The pointers and the files of a cluster.
#[derive(Debug)]
pub struct StoreSubject<'a> {
    /// The comparison of pointers and files.
    pub check: &'a StorageCheck,
    /// The storage, if it was read.
    pub store: Option<&'a StoreReading>,
    /// Why the storage could not be read. `None` if it was read, or was not to be read.
    pub unread: Option<String>,
    /// The namespace of the cluster; empty if ZooKeeper was not read.
    pub namespace: String,
    /// True if a JobManager leads.
    pub has_leader: bool,
    /// On Kubernetes, the ids of the jobs that have a ConfigMap for their checkpoints.
    pub jobs_with_map: Option<HashSet<&'a str>>,
    /// True for an application cluster on Kubernetes whose leader lists no job.
    pub is_idle_application: bool,
    /// The upgrade that somebody plans, or has begun.
    pub upgrade: Option<Upgrade>,
    /// `None` for a cluster in ZooKeeper, and if no Flink version is known.
    pub unseen: Option<UnseenPointers>,
}

/// The pointers in ConfigMaps that the version of the next leader ignores.
#[derive(Debug)]
pub struct UnseenPointers {
    pub version: Version,
    pub pointers: Vec<UnseenPointer>,
    pub is_application: bool,
    /// True if the cluster has a FlinkDeployment.
    pub has_operator: bool,
    /// True if the version that has written the pointers still leads.
    pub can_take_savepoint: bool,
}

/// An upgrade: a JobManager of another Flink version becomes the leader.
#[derive(Debug)]
pub struct Upgrade {
    pub to: Version,
    pub jobs: Vec<StoredJob>,
}

/// A job that the other version would find.
#[derive(Debug, Clone)]
pub struct StoredJob {
    pub id: String,
    /// Its name, or its id if the name is not known.
    pub name: String,
    /// The versions that can have stored it. Empty if they are not known.
    pub stored_by: Vec<Version>,
    /// True if the other version ignores pointers of the job in ConfigMaps. KB011 reports that.
    pub is_unseen: bool,
}

impl StoredJob {
    /// What a JobManager of `to` does with the job. `None` if that is not known.
    pub fn fate(&self, to: Version) -> Option<Fate> {
        if self.is_unseen {
            return Some(Fate::Forgotten);
        }
        stored_jobs::common_fate(&self.stored_by, to)
    }

    /// For example `Flink 1.17 or 1.18`.
    pub fn stored_by_text(&self) -> String {
        let versions: Vec<String> = self.stored_by.iter().map(ToString::to_string).collect();
        if versions.is_empty() {
            return "another Flink version".to_owned();
        }
        format!("Flink {}", versions.join(" or "))
    }
}

impl Upgrade {
    /// The jobs, grouped by the versions that can have stored them. Those of KB011 are left out.
    pub(super) fn groups(&self) -> Vec<Vec<&StoredJob>> {
        let mut groups: Vec<Vec<&StoredJob>> = Vec::new();
        for job in self.jobs.iter().filter(|job| !job.is_unseen) {
            let is_same = |group: &&mut Vec<&StoredJob>| group[0].stored_by == job.stored_by;
            match groups.iter_mut().find(is_same) {
                Some(group) => group.push(job),
                None => groups.push(vec![job]),
            }
        }
        groups
    }
}

impl<'a> StoreSubject<'a> {
    /// The pointers of which `is_wanted` is true and whose file is missing or damaged.
    pub fn broken(
        &self,
        is_wanted: impl Fn(&CheckedPointer) -> bool + 'a,
    ) -> impl Iterator<Item = &'a CheckedPointer> {
        let all = self.check.pointers.iter();
        all.filter(move |checked| checked.is_broken_file() && is_wanted(checked))
    }

    /// What to do about a pointer whose file is missing or damaged. fctl removes no pointer while a
    /// JobManager leads.
    fn repair_advice(&self, broken: &CheckedPointer) -> Advice {
        let is_checkpoint = broken.pointer.kind == FileKind::Checkpoint;
        if self.has_leader && !is_checkpoint {
            return SUBMIT_AGAIN.into();
        }

        let restore_file = match broken.state {
            PointerState::Missing => "put the file back (HDFS trash, backup)",
            _ => "replace the file with a copy from a backup",
        };
        let text = if self.has_leader {
            format!("{restore_file} before the next failover; to see what else helps")
        } else if is_checkpoint {
            format!(
                "{restore_file}, or remove the pointer, which can lose the state of the job; to see the plan"
            )
        } else {
            format!(
                "{restore_file}, or remove the pointer and {}; to see the plan",
                self.submit_text(broken.job())
            )
        };
        Advice::run(text, "fctl recovery repair")
    }

    /// How to start a job whose job graph is lost: `submit the job again from its latest checkpoint`
    /// if it has one.
    pub(super) fn submit_text(&self, job_id: &str) -> &'static str {
        if self.check.latest_readable_checkpoint(job_id).is_some() {
            "submit the job again from its latest checkpoint"
        } else {
            "submit the job again"
        }
    }
}

impl CheckedPointer {
    /// The id of the job, or `?` if it is not known.
    pub(super) fn job(&self) -> &str {
        self.pointer.job.as_deref().unwrap_or("?")
    }
}

impl LiveFindings<'_> {
    /// Reports a pointer whose file is missing or damaged, so that the next leader crashes.
    pub(super) fn broken(&mut self, subject: &StoreSubject<'_>, broken: &CheckedPointer) {
        let problem = match broken.state {
            PointerState::Missing => "is missing",
            PointerState::Empty => "is empty",
            _ => "is damaged",
        };

        let fact = format!(
            "the file of {} of job {} {problem}",
            broken.pointer.text_in_sentence(),
            broken.job(),
        );
        let message = Message::new(fact, NEXT_LEADERS_CRASH);
        let znode = broken.pointer.znode.text();
        let help = subject.repair_advice(broken);
        self.at(Severity::Error, &znode, message, help)
            .related_stored(broken);
    }

    /// Adds the file of a pointer to the last finding, with what is wrong with it.
    pub(super) fn related_stored(&mut self, checked: &CheckedPointer) -> &mut Self {
        if let Some(location) = checked.pointer.file() {
            let uri = location.to_string();
            // The reason begins with the URI, which is shown anyway.
            let note = checked.reason.strip_prefix(uri.as_str()).map_or_else(
                || checked.reason.clone(),
                |rest| rest.trim_start_matches([':', ' ']).to_owned(),
            );
            self.related_uri(&uri, note);
        }
        self
    }
}
