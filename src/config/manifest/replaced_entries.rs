//! Finds the entries of `spec.podTemplate` that are lost because the operator merges lists by
//! position.

use super::container_fault::ContainerFault;
use super::pod_templates::{JOB_MANAGER, ListMerge, Merged, TASK_MANAGER, name_of, shows_pods};
use super::workload_fault::WorkloadFault;
use crate::config::source::Span;
use crate::config::yaml::document::Part;

struct EntryKind {
    noun: &'static str,
    /// The paths of the fields that can identify an entry.
    identities: &'static [&'static [&'static str]],
}

const CONTAINER: EntryKind = EntryKind {
    noun: "the container",
    identities: &[&["name"]],
};
const VARIABLE: EntryKind = EntryKind {
    noun: "the variable",
    identities: &[&["name"]],
};
const SOURCE: EntryKind = EntryKind {
    noun: "the variables from",
    identities: &[&["secretRef", "name"], &["configMapRef", "name"]],
};
const MOUNT: EntryKind = EntryKind {
    noun: "the mount",
    identities: &[&["mountPath"]],
};
const VOLUME: EntryKind = EntryKind {
    noun: "the volume",
    identities: &[&["name"]],
};

/// An entry of the common template that a pod does not get.
struct LostEntry<'a> {
    common: Part<'a>,
    /// ``the variable `TZ` ``
    text: String,
    /// The entry that takes its position.
    place: Span,
}

/// One fault for each process, with a place in each of its lists that loses an entry.
pub(super) fn replaced_entries(spec: Part<'_>) -> Vec<ContainerFault> {
    if ListMerge::of_spec(spec) == Some(ListMerge::ByName) || !shows_pods(spec) {
        return Vec::new();
    }

    let fault_of = |process| {
        let lost = lost_entries(Merged::pod(spec, process, ListMerge::ByPosition));
        let (first, others) = lost.split_first()?;
        let fault = WorkloadFault::ReplacedEntry {
            lost: first.text.clone(),
            process,
        };
        Some(ContainerFault {
            other_places: others.iter().map(|entry| entry.place).collect(),
            ..ContainerFault::of_workload(fault, first.place)
        })
    };
    [JOB_MANAGER, TASK_MANAGER]
        .into_iter()
        .filter_map(fault_of)
        .collect()
}

fn lost_entries(pod: Merged<'_>) -> Vec<LostEntry<'_>> {
    let lists = ["containers", "initContainers"].map(|key| pod.list(key));
    let mut lost = Vec::new();
    for containers in &lists {
        let has_settings = |container: Part<'_>| container.pairs().nth(1).is_some();
        lost.extend(replaced(containers, &CONTAINER).find(|entry| has_settings(entry.common)));
    }

    let containers = lists.concat();
    let keeps_name =
        |container: &&Merged<'_>| container.common.and_then(name_of) == container.text("name");
    for container in containers.iter().filter(keeps_name) {
        for (key, kind) in [
            ("env", &VARIABLE),
            ("envFrom", &SOURCE),
            ("volumeMounts", &MOUNT),
        ] {
            lost.extend(replaced(&container.list(key), kind).next());
        }
    }

    let mounts: Vec<Merged<'_>> = containers
        .iter()
        .flat_map(|container| container.list("volumeMounts"))
        .collect();
    lost.extend(replaced(&pod.list("volumes"), &VOLUME).find(|volume| {
        mounts
            .iter()
            .any(|mount| needs_volume(*mount, volume.common))
    }));
    lost
}

/// False if the mount gets another volume at the same path, which people do on purpose.
fn needs_volume(mount: Merged<'_>, volume: Part<'_>) -> bool {
    let common_path = mount
        .common
        .and_then(|common| common.get("mountPath")?.text());
    let is_lost_too =
        mount.common.and_then(name_of) == name_of(volume) && common_path != mount.text("mountPath");
    is_lost_too || mount.text("name") == name_of(volume)
}

/// The entries of the common list that the merged list does not have at any position.
fn replaced<'a>(entries: &[Merged<'a>], kind: &EntryKind) -> impl Iterator<Item = LostEntry<'a>> {
    let identity = |entry: Part<'a>| kind.identities.iter().find_map(|path| entry.at(path));
    let kept: Vec<&str> = entries
        .iter()
        .filter_map(|entry| entry.maps().find_map(identity)?.text())
        .collect();

    entries.iter().filter_map(move |entry| {
        let common = entry.common?;
        let name = identity(common)?
            .text()
            .filter(|name| !kept.contains(name))?;
        Some(LostEntry {
            common,
            text: format!("{} `{name}`", kind.noun),
            place: identity(entry.own?)?.span(),
        })
    })
}
