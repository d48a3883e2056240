//! Puts the plan of a repair on Kubernetes together.

use crate::advice::Advice;
use crate::cli::recovery::RecoveryRepair;
use crate::cluster::kubernetes::config_map::ConfigMap;
use crate::cluster::kubernetes::pointer::PointerForm;
use crate::cluster::kubernetes::unseen::{UnseenKind, unseen_pointers};
use crate::commands::gather::cluster::read_recording;
use crate::commands::gather::storage::PlannedUpgrade;
use crate::commands::recovery::kubernetes::subject::MapSubject;
use crate::commands::recovery::repair::undo::check_trusted;
use crate::error::Error;
use crate::flink::Version;
use crate::flink::stored_jobs::{Fate, common_fate};
use crate::plan::config_maps::edit::MapEdit;
use crate::plan::config_maps::repair::{MapCluster, MapPlan, plan_maps};
use crate::plan::config_maps::restore::plan_restore;
use crate::plan::repair::{self, NotProven, RepairInput, RepairPlan};
use crate::plan::results::AfterRepair;
use std::collections::BTreeMap;

pub(super) struct KubernetesRepair {
    /// The broken pointers and result files, and what happens to the jobs.
    pub(super) common: RepairPlan,
    /// All changes of ConfigMaps, including the removals of `common`.
    pub(super) edits: Vec<MapEdit>,
}

impl KubernetesRepair {
    pub(super) fn new(args: &RecoveryRepair, subject: MapSubject<'_>) -> Result<Self, Error> {
        let (recovery, maps) = (subject.recovery, subject.maps);
        if args.to.is_some() && maps.reading.deployment.is_some() {
            return Err(Error::refused(
                format!(
                    "the operator manages {}, so fctl does not rewrite its pointers",
                    recovery.name()
                ),
                "change spec.flinkVersion together with the image while the job runs; start a suspended deployment with its old version first; in a session cluster, first stop each job with a savepoint",
            ));
        }

        let after = if args.keep_finished {
            AfterRepair::StayFinished(subject.reading.live.rest.as_ref())
        } else {
            AfterRepair::StartAgain
        };
        let incompatible = args.to.map(|to| incompatible_jobs(subject, to));
        let mut common = repair::plan(RepairInput {
            check: &recovery.check,
            store: recovery.store.as_ref(),
            tree: &subject.reading.live.tree,
            previous_check: recovery.before.as_ref(),
            after,
            incompatible: &incompatible.unwrap_or_default(),
            kubernetes: maps.cluster.kubernetes.as_ref(),
        });
        if recovery.store.is_none() && !common.refused.is_empty() {
            common.refused = vec![NotProven {
                target: "high-availability.storageDir".to_owned(),
                reason: "it was not read, so pointers to missing files are not found".to_owned(),
            }];
        }

        let maps = MapCluster {
            version: args.to.or(maps.version),
            ..maps
        };
        let restored = match &args.restore {
            Some(file) => plan_from_recording(subject, file)?,
            None => MapPlan::default(),
        };
        let MapPlan { edits, refused } = plan_maps(maps, &common.removals, args.to, restored);
        common.refused.extend(refused);
        if args.restore.is_none() {
            common.refused.extend(deleted_leader_map(subject));
        }
        Ok(Self { common, edits })
    }

    pub(super) fn step_count(&self) -> usize {
        self.edits.len() + self.common.results.len()
    }

    /// True if the plan only writes leases that no JobManager can take now. JobManagers may run then.
    pub(super) fn has_only_leases(&self) -> bool {
        self.common.results.is_empty() && self.edits.iter().all(MapEdit::is_lease)
    }

    /// True if both plans have the same steps. A new lease has the time of its plan, so it may differ.
    pub(super) fn has_same_steps(&self, other: &Self) -> bool {
        let is_same = |(own, other): (&MapEdit, &MapEdit)| {
            own.action_name() == other.action_name()
                && own.target_text() == other.target_text()
                && own.values() == other.values()
        };
        self.common.results == other.common.results
            && self.edits.len() == other.edits.len()
            && self.edits.iter().zip(&other.edits).all(is_same)
    }
}

/// The jobs whose job graph the version `to` cannot use, by id, each with the reason.
fn incompatible_jobs(subject: MapSubject<'_>, to: Version) -> BTreeMap<String, String> {
    let upgrade = subject.recovery.upgrade_to(PlannedUpgrade {
        from: subject.reading.version,
        to,
        has_begun: false,
    });
    let mut unseen = unseen_pointers(subject.maps.reading, to);
    unseen.retain(|own| !own.is_checkpoint() && !subject.maps.is_leftover(&own.map_name));

    let mut reasons = BTreeMap::new();
    for mut job in upgrade.into_iter().flat_map(|upgrade| upgrade.jobs) {
        let graph = unseen.iter().find(|pointer| pointer.job_id == job.id);
        let kind = graph.map(|pointer| pointer.kind);
        // Without the file, the version of the cluster is assumed, which may be the new one already.
        if kind == Some(UnseenKind::OtherWrapper) {
            let is_other =
                |own: &Version| PointerForm::of_version(*own) != PointerForm::of_version(to);
            job.stored_by.retain(is_other);
        }

        let effect = match (kind, common_fate(&job.stored_by, to)) {
            (Some(UnseenKind::OtherLayout), _) | (None, None | Some(Fate::Forgotten)) => continue,
            (Some(UnseenKind::OtherKey), _) => "does not read this job",
            (_, Some(Fate::Restored)) => continue,
            (_, Some(Fate::Crash)) => "crashes when it starts this job",
            (_, Some(Fate::Fails)) => "fails to start this job",
            (_, Some(Fate::LosesState)) => "starts this job without its state",
            // A rewritten pointer could turn the silent loss into a crash of every JobManager.
            (Some(_), None | Some(Fate::Forgotten)) => "may crash when it starts this job",
        };
        let stored_by = job.stored_by_text();
        let reason = format!("Flink {to} {effect}, which was stored by {stored_by}");
        reasons.insert(job.id.clone(), reason);
    }
    reasons
}

/// Plans to put back what the recorded cluster of `--restore` has.
fn plan_from_recording(subject: MapSubject<'_>, file: &str) -> Result<MapPlan, Error> {
    check_trusted(file)?;
    let own = subject.maps.reading;
    let earlier = read_recording(file)?.kubernetes;
    let Some(mut earlier) = earlier.filter(|earlier| earlier.name() == own.name()) else {
        return Err(Error::usage(
            format!("{file} is not a recording of {}", own.name()),
            "name a file that fctl snapshot wrote of this cluster",
        ));
    };
    let Some(store) = &subject.recovery.store else {
        return Err(Error::refused(
            "high-availability.storageDir was not read, so fctl cannot tell which pointers still have their files",
            Advice::run("to see what is wrong", "fctl recovery check"),
        ));
    };

    let is_own = |map: &ConfigMap| map.role().is_some_and(|(id, _)| id == own.cluster_id);
    earlier.config_maps.retain(is_own);
    Ok(plan_restore(subject.maps, &earlier.config_maps, store))
}

/// What to do if the ConfigMap with the pointers to the jobs of a session cluster is gone.
fn deleted_leader_map(subject: MapSubject<'_>) -> Option<NotProven> {
    let cluster = subject.maps.cluster;
    let is_gone = cluster.kubernetes.as_ref()?.lease.is_none() && !cluster.is_application();
    is_gone.then(|| NotProven {
        target: "the ConfigMap of the leader".to_owned(),
        reason: "it does not exist; --restore FILE puts it back from a file of fctl snapshot; without one, start each job from the checkpoint that fctl recovery latest finds".to_owned(),
    })
}
