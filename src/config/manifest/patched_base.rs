//! A base of kustomize is also checked alone. This module forgets the facts that a patch can
//! change.

use super::call_fault::ServiceFault;
use super::container_fault::FaultKind;
use super::object::Object;
use super::patches::{PatchTarget, Patches};
use super::process::{Disk, ProcessMount};
use super::started::StartedProcesses;
use super::workload::starts_pods;
use std::sync::Arc;

impl Patches {
    /// Forgets what the patches can refute about a configuration in `object`. Returns true if they
    /// can add options to it. `workloads` are the names of the objects around it that start Flink.
    pub fn apply(
        &self,
        object: &mut Arc<Object>,
        started: &mut StartedProcesses,
        workloads: &[String],
    ) -> bool {
        let name = object.name.as_ref().map_or("", |name| name.text.as_str());
        let is_for_object = |target: &PatchTarget| {
            target.has_kind(&object.kind) && target.has_name(name, self.renames_objects)
        };
        let is_for_workload = |target: &PatchTarget| {
            let mut names = workloads.iter();
            target.kind.as_deref().is_none_or(starts_pods)
                && names.any(|name| target.has_name(name, self.renames_objects))
        };
        let targets = || self.targets.iter();
        let relevant: Vec<&PatchTarget> = targets()
            .filter(|target| {
                is_for_object(target) || target.changes_start && is_for_workload(target)
            })
            .collect();

        let is_patched = !relevant.is_empty();
        let changes_start = relevant.iter().any(|target| target.changes_start);
        let changes_options = changes_start || is_patched && !starts_pods(&object.kind);
        let changes_service = targets().any(|target| target.has_kind("Service"));
        let changes_workload = targets().any(is_for_workload);
        started.faults.retain(|fault| match &fault.kind {
            FaultKind::OtherNamespace { .. }
            | FaultKind::Service(ServiceFault::OtherNamespace { .. }) => !self.sets_namespace,
            FaultKind::Service(ServiceFault::NoService { .. }) if self.renames_objects => false,
            FaultKind::Service(_) => !changes_service && !changes_options,
            FaultKind::CountedRestarts { .. } | FaultKind::SmallLimit { .. } => !changes_workload,
            // One configuration has the faults of all objects in its file, so each patch counts.
            FaultKind::Workload(fault) => {
                !fault.rests_on_missing() || self.targets.is_empty() && !self.adds_labels
            }
            kind => !(changes_options && rests_on_missing(kind)),
        });

        for target in targets().filter(|target| target.changes_memory && is_for_workload(target)) {
            forget_memory_limits(target, started);
        }
        if changes_start {
            forget_plugins(started);
        }
        if relevant.iter().any(|target| target.changes_volumes) {
            Arc::make_mut(object).forget_pod_templates();
            forget_volumes(started);
        }
        changes_options
    }
}

/// True for a fault that a further option, argument, variable or volume removes.
const fn rests_on_missing(kind: &FaultKind) -> bool {
    matches!(
        kind,
        FaultKind::NothingRuns { .. }
            | FaultKind::NoAddress { .. }
            | FaultKind::UnsharedDirectory { .. }
            | FaultKind::ClosedProbe { .. }
            | FaultKind::PodAddressWithoutHa { .. }
    )
}

fn forget_memory_limits(target: &PatchTarget, started: &mut StartedProcesses) {
    let name = target.name.as_deref().unwrap_or("").replace('-', "");
    for process in &mut started.processes {
        let other_role = if process.is_job_manager() {
            "taskmanager"
        } else {
            "jobmanager"
        };
        if !name.contains(other_role) {
            Arc::make_mut(process).memory_limit = None;
        }
    }
}

fn forget_plugins(started: &mut StartedProcesses) {
    started.plugins = None;
    started.enabled_plugins = None;
    for process in &mut started.processes {
        Arc::make_mut(process).plugins = None;
    }
}

/// Afterwards, each path without a volume counts as shared.
fn forget_volumes(started: &mut StartedProcesses) {
    for process in &mut started.processes {
        Arc::make_mut(process).mounts.push(ProcessMount {
            claim: None,
            path: "/".to_owned(),
            disk: Disk::Shared,
        });
    }
}
