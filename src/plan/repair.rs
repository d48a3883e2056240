//! Plans which broken pointers must be removed so that the next leader can start. The plan is
//! computed from two readings.
//!
//! Measured on five releases (`tests/live/damage_hdfs.rs`): while no JobManager runs, the znode of
//! a broken checkpoint is removed together with its locks. The next leader then restores the latest
//! of the other checkpoints. A job without a job graph is not started at all, and the other jobs
//! run. The checkpoint id counter needs no change, and nothing else is touched.

use super::results::{AfterRepair, ResultFix, plan_results};
use crate::cluster::OnKubernetes;
use crate::cluster::place::ClusterLocation;
use crate::cluster::storage::needs::{MissingBlob, MissingState};
use crate::cluster::storage::retained::{RetainedCheckpoint, best_retained};
use crate::cluster::storage::{
    CheckedPointer, Contents, FileKind, Location, PointerState, Probe, StorageCheck, StoreReading,
};
use crate::cluster::zookeeper::packed::path::SharedPath;
use crate::cluster::zookeeper::tree::ZnodeTree;
use std::collections::{BTreeMap, BTreeSet};

/// Everything that a plan is computed from.
#[derive(Debug, Clone, Copy)]
pub struct RepairInput<'a> {
    /// The comparison of pointers and files in the later reading.
    pub check: &'a StorageCheck,
    /// `None` if the storage was not read. Then only the pointers themselves can be proven broken.
    pub store: Option<&'a StoreReading>,
    pub tree: &'a ZnodeTree,
    /// The same comparison in the reading before, if there was one. What is broken in only one of
    /// them is not proven.
    pub previous_check: Option<&'a StorageCheck>,
    /// What happens to the jobs of broken result files.
    pub after: AfterRepair<'a>,
    /// The jobs that the next leader's Flink version cannot start. The key is the job id, the value
    /// says what happens to the job.
    pub incompatible: &'a BTreeMap<String, String>,
    /// `None` for a cluster in ZooKeeper.
    pub kubernetes: Option<&'a OnKubernetes>,
}

/// A znode below a pointer: a lock, or the node that holds the locks.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Child {
    pub path: String,
    pub version: i32,
    /// True if ZooKeeper removes it when its session ends.
    pub ephemeral: bool,
}

/// The removal of a pointer that would stop the next leader, with everything below it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Removal {
    /// What it points to.
    pub kind: FileKind,
    pub job: String,
    /// The checkpoint id. `None` for other kinds of pointers.
    pub id: Option<i64>,
    pub znode: String,
    /// ZooKeeper removes the znode only if it still has this version.
    pub version: i32,
    /// Everything below the znode, children before their parents.
    pub children: Vec<Child>,
    /// When the pointer was written, in milliseconds since 1970.
    pub written_ms: i64,
    /// What is broken, and how that is known.
    pub reason: String,
}

impl Removal {
    /// Plans to remove a pointer as it was read.
    pub fn of(checked: &CheckedPointer, reason: String, tree: &ZnodeTree) -> Self {
        let pointer = &checked.pointer;
        Self {
            kind: pointer.kind,
            job: pointer.job.as_deref().unwrap_or("").to_owned(),
            id: pointer.checkpoint_id,
            children: znodes_below(tree, &pointer.znode.text()),
            znode: pointer.znode.text(),
            version: pointer.version,
            written_ms: pointer.written_ms,
            reason,
        }
    }
}

/// Something that is kept although it may be broken.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NotProven {
    pub target: String,
    /// Why it is kept.
    pub reason: String,
}

/// What happens to a job after the repair.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct JobAfter {
    pub job: String,
    /// The id of the checkpoint that the next leader restores. `None` if it restores none.
    pub restores: Option<i64>,
    /// False if the job graph is removed. Then the next leader does not know the job.
    pub taken_over: bool,
    /// Whether the job had ended, and whether it stays finished.
    pub end: JobEnd,
    /// The checkpoints that are removed: the id of each, and when it was written, in milliseconds
    /// since 1970.
    pub lost: Vec<(Option<i64>, i64)>,
    /// How to start the job again, if the next leader does not take it over or starts it without
    /// its state.
    pub resubmit: Option<RetainedCheckpoint>,
}

impl JobAfter {
    /// True if somebody has to submit the job again, or should, because the next leader starts it
    /// without its state.
    pub const fn starts_by_hand(&self) -> bool {
        !self.taken_over || self.resubmit.is_some()
    }
}

/// Whether a job had ended before the repair.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum JobEnd {
    /// It had not ended.
    None,
    /// It had ended, and stays finished.
    Kept,
    /// It had ended, and starts again, because its result file is removed.
    Lost,
}

#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct RepairPlan {
    pub removals: Vec<Removal>,
    /// Job results that no JobManager can read.
    pub results: Vec<ResultFix>,
    /// What may be broken, but is kept because that is not proven.
    pub refused: Vec<NotProven>,
    /// What happens to each job that has a pointer.
    pub jobs: Vec<JobAfter>,
}

impl RepairPlan {
    /// True if there is nothing to do.
    pub fn is_empty(&self) -> bool {
        self.removals.is_empty() && self.results.is_empty()
    }

    /// Whether a job had ended, and whether it stays finished.
    fn end_of(&self, check: &StorageCheck, job_id: &str) -> JobEnd {
        if !check.dirty.iter().any(|result| result.id == job_id) {
            return JobEnd::None;
        }
        let mut fixes = self.results.iter();
        if fixes.any(|fix| fix.id == job_id && fix.replacement.is_none()) {
            JobEnd::Lost
        } else {
            JobEnd::Kept
        }
    }
}

/// True for a znode that a repair is allowed to remove: a pointer of the cluster, or the node that
/// holds its locks.
pub fn is_removable(place: &ClusterLocation, znode: &str) -> bool {
    let pointer = znode.strip_suffix("/locks").unwrap_or(znode);
    place.names.is_pointer(&place.namespace, pointer)
}

/// Plans to remove everything that would stop the next leader, and nothing else.
pub fn plan(input: RepairInput<'_>) -> RepairPlan {
    let unread_results = input.check.dirty.iter().filter_map(|result| {
        Some(NotProven {
            target: result.path.clone(),
            reason: result.unread_reason.clone()?,
        })
    });
    let mut plan = RepairPlan {
        results: plan_results(input.check, input.previous_check, input.after),
        refused: unread_results.collect(),
        ..RepairPlan::default()
    };

    for forecast in &input.check.takeover {
        let pointers = input.check.pointers_of_job(&forecast.job);
        let pointers: Vec<&CheckedPointer> = pointers
            .filter(|checked| !checked.pointer.deleted)
            .collect();
        // A broken result file may be all that is left of its job.
        if !pointers.is_empty() {
            plan_job(input, &forecast.job, &pointers, &mut plan);
        }
    }
    plan
}

fn plan_job(
    input: RepairInput<'_>,
    job_id: &str,
    pointers: &[&CheckedPointer],
    plan: &mut RepairPlan,
) {
    refuse_unreachable(input, job_id, pointers, plan);

    let (checkpoints, graphs): (Vec<&CheckedPointer>, Vec<&CheckedPointer>) = pointers
        .iter()
        .partition(|checked| checked.pointer.kind == FileKind::Checkpoint);
    // An application on Kubernetes submits its job again, so the job does not need its job graph.
    let is_application = input.kubernetes.is_some_and(|own| own.is_application);
    let removes_graph = remove_graphs(input, job_id, &graphs, plan) && !is_application;

    // The next leader does not read the checkpoints of a job without a job graph, so broken ones do
    // no harm.
    let removed = if removes_graph {
        BTreeSet::new()
    } else {
        remove_checkpoints(input, &checkpoints, plan)
    };

    let is_removed = |checked: &CheckedPointer| removed.contains(&checked.pointer.znode);
    let restored_id = checkpoints
        .iter()
        .filter(|checked| checked.state == PointerState::Ok && !is_removed(checked))
        .filter_map(|checked| checked.pointer.checkpoint_id)
        .max()
        .filter(|_| !removes_graph);
    let lost: Vec<_> = checkpoints
        .iter()
        .filter(|checked| is_removed(checked))
        .map(|checked| (checked.pointer.checkpoint_id, checked.pointer.written_ms))
        .collect();

    let starts_from_nothing = restored_id.is_none() && !lost.is_empty();
    let needs_resubmit = removes_graph || starts_from_nothing;

    plan.jobs.push(JobAfter {
        job: job_id.to_owned(),
        restores: restored_id,
        taken_over: !removes_graph,
        end: plan.end_of(input.check, job_id),
        lost,
        resubmit: needs_resubmit
            .then(|| best_retained(input.check, input.store?, job_id))
            .flatten(),
    });
}

/// Refuses to touch the pointers and blobs of a job that the storage gave no answer about.
fn refuse_unreachable(
    input: RepairInput<'_>,
    job_id: &str,
    pointers: &[&CheckedPointer],
    plan: &mut RepairPlan,
) {
    let is_unreachable = |checked: &&&CheckedPointer| checked.state == PointerState::Unreachable;
    for checked in pointers.iter().filter(is_unreachable) {
        plan.refused.push(NotProven {
            target: checked.pointer.znode.text(),
            reason: checked.reason.clone(),
        });
    }

    let open_blobs = input.check.uncertain_blobs.iter();
    for blob in open_blobs.filter(|blob| blob.job == job_id) {
        plan.refused.push(NotProven {
            target: blob.location.path.text(),
            reason: blob.reason.clone(),
        });
    }
}

/// Plans to remove the job graph of a job that the next leader cannot start. Returns true if it is
/// removed.
fn remove_graphs(
    input: RepairInput<'_>,
    job_id: &str,
    graphs: &[&CheckedPointer],
    plan: &mut RepairPlan,
) -> bool {
    let mut missing_blobs = input.check.missing_blobs.iter();
    let missing_blob = missing_blobs.find(|blob| blob.job == job_id);
    let incompatible = input.incompatible.get(job_id);

    let mut is_removed = false;
    for graph in graphs {
        let proof = if graph.is_broken() {
            prove_pointer_broken(input, graph)
        } else if let Some(blob) = missing_blob {
            prove_blob_missing(input, blob)
        } else if let Some(reason) = incompatible {
            Ok(reason.clone())
        } else {
            continue;
        };
        is_removed |= remove_if_proven(plan, graph, proof, input.tree);
    }
    is_removed
}

/// Plans to remove the checkpoints of a job that the next leader cannot restore. Returns their
/// znodes.
fn remove_checkpoints<'a>(
    input: RepairInput<'_>,
    checkpoints: &[&'a CheckedPointer],
    plan: &mut RepairPlan,
) -> BTreeSet<&'a SharedPath> {
    let mut removed = BTreeSet::new();
    let mut latest_first = checkpoints.to_vec();
    latest_first.sort_by_key(|checked| std::cmp::Reverse(checked.pointer.checkpoint_id));

    // The next leader reads every pointer, and exits if it cannot read one of them.
    // In a ConfigMap, some garbled pointers crash it, too, and the others lose state without an error.
    let is_harmful = |checked: &&&CheckedPointer| {
        checked.is_broken_file() || (input.kubernetes.is_some() && checked.is_garbled())
    };
    for broken in latest_first.iter().filter(is_harmful) {
        let proof = prove_pointer_broken(input, broken);
        if remove_if_proven(plan, broken, proof, input.tree) {
            removed.insert(&broken.pointer.znode);
        }
    }

    // The next leader restores the latest checkpoint that it can read, even if state files of that
    // checkpoint are missing. So the latest ones are removed until one has all of its state.
    let readable = latest_first
        .iter()
        .filter(|checked| checked.state == PointerState::Ok);
    for latest in readable {
        let Some(missing) = input.check.missing_state_of(latest) else {
            break;
        };
        let proof = prove_state_missing(input, missing);
        if !remove_if_proven(plan, latest, proof, input.tree) {
            break;
        }
        removed.insert(&latest.pointer.znode);
    }
    removed
}

/// Adds the removal of a pointer to the plan if `proof` is `Ok`. Otherwise adds the reason why the
/// pointer is kept. Returns true if the pointer is removed.
fn remove_if_proven(
    plan: &mut RepairPlan,
    checked: &CheckedPointer,
    proof: Result<String, String>,
    tree: &ZnodeTree,
) -> bool {
    match proof {
        Ok(reason) => {
            plan.removals.push(Removal::of(checked, reason, tree));
            true
        }
        Err(reason) => {
            plan.refused.push(NotProven {
                target: checked.pointer.znode.text(),
                reason,
            });
            false
        }
    }
}

/// Everything below a znode, children before their parents.
fn znodes_below(tree: &ZnodeTree, znode: &str) -> Vec<Child> {
    let mut children: Vec<Child> = tree
        .below(znode)
        .map(|(path, node)| Child {
            path,
            version: node.stat.map_or(-1, |stat| stat.version),
            ephemeral: node.owner().is_some(),
        })
        .collect();
    // The tree returns paths in their order, in which a parent comes before its children.
    children.reverse();
    children
}

/// Returns what is broken about a pointer. Fails if it may not be broken.
fn prove_pointer_broken(
    input: RepairInput<'_>,
    checked: &CheckedPointer,
) -> Result<String, String> {
    check_was_broken(input, &checked.pointer.znode, checked.pointer.version)?;
    if checked.is_garbled() {
        let service = input.kubernetes.map_or("ZooKeeper", |_| "the ConfigMap");
        return Ok(format!(
            "its data in {service} is not a valid pointer: {}",
            checked.reason
        ));
    }

    let store = check_storage_readable(input)?;
    match checked.state {
        PointerState::Missing if !is_parent_listed(store, checked) => Err(format!(
            "{}, but that is not certain: its directory was not listed completely",
            checked.reason
        )),
        PointerState::Missing | PointerState::Empty | PointerState::Undecodable => {
            Ok(checked.reason.clone())
        }
        PointerState::Ok | PointerState::Unreachable => Err(checked.reason.clone()),
    }
}

/// True if the directory that should contain the file of a pointer was listed completely.
fn is_parent_listed(store: &StoreReading, checked: &CheckedPointer) -> bool {
    let Some(file) = checked.pointer.file() else {
        return false;
    };
    let is_listed = |directory: Location| store.has_listed(&directory.path);
    file.fs == store.place.cluster.fs && file.parent().is_some_and(is_listed)
}

/// Fails if the same version of the same pointer was not broken in the reading before.
fn check_was_broken(
    input: RepairInput<'_>,
    znode: &SharedPath,
    version: i32,
) -> Result<(), String> {
    let Some(before) = input.previous_check else {
        return Ok(());
    };

    let was_broken = before.pointers.iter().any(|checked| {
        let pointer = &checked.pointer;
        pointer.znode == *znode && pointer.version == version && checked.is_broken()
    });

    if was_broken {
        Ok(())
    } else {
        Err("it was not broken in the earlier reading; run the command again".to_owned())
    }
}

/// Fails if no file of the cluster could be read. Then the storage may hide files, which makes
/// every pointer look broken.
fn check_storage_readable(input: RepairInput<'_>) -> Result<&StoreReading, String> {
    let store = input.store.ok_or("the storage was not read")?;
    if store.safe_mode == Some(true) {
        return Err("the NameNode is in safe mode".to_owned());
    }

    let was_read = |checked: &CheckedPointer| {
        let file = checked.pointer.file();
        let contents = file.and_then(|file| store.contents.get(file));
        checked.state == PointerState::Ok
            && matches!(
                contents,
                Some(Contents::Checkpoint { .. } | Contents::Graph { .. } | Contents::Opens)
            )
    };
    if input.check.pointers.iter().any(was_read) {
        Ok(store)
    } else {
        Err(
            "no file of this cluster could be read, so the storage itself may be the problem"
                .to_owned(),
        )
    }
}

/// The directory of a path, for example `/a` for `/a/b`.
fn parent_of(path: &str) -> Option<&str> {
    path.rsplit_once('/').map(|(parent, _)| parent)
}

/// Returns which blob a job cannot start without. Fails if the blob may exist.
fn prove_blob_missing(input: RepairInput<'_>, blob: &MissingBlob) -> Result<String, String> {
    let store = check_storage_readable(input)?;

    let path = blob.path.as_str();
    let was_missing = input.previous_check.is_none_or(|before| {
        let mut missing_blobs = before.missing_blobs.iter();
        missing_blobs.any(|missing| missing.path == path)
    });
    if !was_missing {
        return Err(
            "the jar was not missing in the earlier reading; run the command again".to_owned(),
        );
    }

    // If the directory `blob` does not exist, the listing of the cluster's own directory shows
    // that.
    let parent = parent_of(path);
    let mut directories = parent.into_iter().chain(parent.and_then(parent_of));
    let is_listed = directories.any(|directory| store.listed.contains(directory));
    if !is_listed && !store.is_listed() {
        return Err(format!(
            "the jar {path} was not found, but may exist: its directory was not listed"
        ));
    }

    Ok(format!(
        "the jar {path} {}, and the job cannot start without it",
        blob.reason
    ))
}

/// Returns which state file does not exist. Fails if it may exist.
fn prove_state_missing(input: RepairInput<'_>, missing: &MissingState) -> Result<String, String> {
    let store = check_storage_readable(input)?;
    let was_missing = input
        .previous_check
        .is_none_or(|before| before.missing_state.contains(missing));
    if !was_missing {
        return Err(
            "its state file was not missing in the earlier reading; run the command again"
                .to_owned(),
        );
    }

    // fctl asked for the file by name, and the NameNode, the disk or S3 answered that it does not
    // exist. The answer counts only if another file of the same storage was found in this way.
    let mut probes = store.probes.iter();
    let finds_others = probes.any(|(location, probe)| {
        location.fs == missing.location.fs && matches!(probe, Probe::Found { .. })
    });
    if finds_others {
        Ok(format!("state file {} does not exist", missing.location))
    } else {
        Err(format!(
            "state file {} was not found, but neither was any other one, so the storage itself may be the problem",
            missing.location
        ))
    }
}
