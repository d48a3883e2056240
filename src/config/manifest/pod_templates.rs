//! The pod templates of a FlinkDeployment, merged as in the operator's
//! `FlinkUtils.mergePodTemplates`.

use super::pod_network::uses_host_network;
use super::workload::list;
use crate::config::value::parse_bool;
use crate::config::yaml::document::Part;
use std::collections::BTreeMap;

/// What the operator calls the container of Flink. The others are sidecars.
pub(super) const MAIN_CONTAINER: &str = "flink-main-container";

/// The fields of `spec` that describe one kind of process.
pub(super) const JOB_MANAGER: &str = "jobManager";
pub(super) const TASK_MANAGER: &str = "taskManager";

/// The option with which operator 1.5 and later merge lists by the names of their entries.
pub const MERGE_BY_NAME: &str = "kubernetes.operator.pod-template.merge-arrays-by-name";

/// The pods are not checked if a list of containers has more variables and mounts, counted together
/// with the containers. Aliases let a small file have very many.
const MOST_ENTRIES: usize = 500;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum ListMerge {
    ByPosition,
    ByName,
}

impl ListMerge {
    /// `None` if the object leaves it to the default configuration of the operator. A placeholder
    /// counts as `true`, because the default needs no option.
    pub(super) fn of_spec(spec: Part<'_>) -> Option<Self> {
        let is_by_name = option(spec, MERGE_BY_NAME)?.text().and_then(parse_bool) != Some(false);
        Some(if is_by_name {
            Self::ByName
        } else {
            Self::ByPosition
        })
    }
}

/// The value of an option in `flinkConfiguration`, whose keys can be nested from operator 1.13 on.
pub(super) fn option<'a>(spec: Part<'a>, key: &str) -> Option<Part<'a>> {
    fn find<'a>(map: Part<'a>, key: &str) -> Option<Part<'a>> {
        let mut dots = key.match_indices('.');
        map.get(key)
            .or_else(|| dots.find_map(|(dot, _)| find(map.get(&key[..dot])?, &key[dot + 1..])))
    }
    find(spec.get("flinkConfiguration")?, key)
}

/// Each `podTemplate` as it is written.
pub(super) fn templates(spec: Part<'_>) -> impl Iterator<Item = Part<'_>> {
    let owners = [Some(spec), spec.get(JOB_MANAGER), spec.get(TASK_MANAGER)];
    owners
        .into_iter()
        .filter_map(|owner| owner?.get("podTemplate"))
}

/// True for a map or a list that another program fills in, or one of whose entries it fills in.
pub(super) fn is_unfilled(part: Part<'_>) -> bool {
    let is_placeholder =
        |part: Part<'_>| part.is_expression() || part.text().is_some() && !part.is_null();
    is_placeholder(part) || part.items().any(is_placeholder)
}

fn is_too_large(containers: Part<'_>) -> bool {
    let mut entries = containers.items().flat_map(|container| {
        list(container, "env")
            .chain(list(container, "volumeMounts"))
            .chain([container])
    });
    entries.nth(MOST_ENTRIES).is_some()
}

/// False if another program fills in the containers of the pods, or if they are too large.
pub(super) fn shows_pods(spec: Part<'_>) -> bool {
    let shows_pod = |pod: Part<'_>| {
        let mut lists = ["containers", "initContainers"]
            .into_iter()
            .filter_map(|key| pod.get(key));
        !is_unfilled(pod)
            && lists.all(|containers| !is_unfilled(containers) && !is_too_large(containers))
    };
    templates(spec)
        .all(|template| !is_unfilled(template) && template.get("spec").is_none_or(shows_pod))
}

/// Calls `find` with the `spec` of each pod, and with `jobManager` or `taskManager`. If the object
/// does not say how lists are merged, only the results that both ways have in common are returned.
pub(super) fn find_in_pods<'a, T: PartialEq>(
    spec: Part<'a>,
    find: impl Fn(Merged<'a>, &str) -> Vec<T>,
) -> Vec<T> {
    let mut certain = Vec::new();
    if !shows_pods(spec) {
        return certain;
    }

    let chosen = ListMerge::of_spec(spec);
    for process in [JOB_MANAGER, TASK_MANAGER] {
        let [first, second] = [ListMerge::ByPosition, ListMerge::ByName]
            .map(|merge| find(Merged::pod(spec, process, chosen.unwrap_or(merge)), process));
        for found in first {
            if second.contains(&found) && !certain.contains(&found) {
                certain.push(found);
            }
        }
    }
    certain
}

/// A map of `spec.podTemplate`, with the map that the template of one process lays over it.
#[derive(Clone, Copy)]
pub(super) struct Merged<'a> {
    pub(super) common: Option<Part<'a>>,
    pub(super) own: Option<Part<'a>>,
    merge: ListMerge,
}

impl<'a> Merged<'a> {
    /// The `spec` of the pods of `jobManager` or `taskManager`.
    pub(super) fn pod(spec: Part<'a>, process: &str, merge: ListMerge) -> Self {
        Self {
            common: spec.at(&["podTemplate", "spec"]),
            own: spec.at(&[process, "podTemplate", "spec"]),
            merge,
        }
    }

    /// The maps that exist, the one that wins first.
    pub(super) fn maps(self) -> impl Iterator<Item = Part<'a>> {
        self.own.into_iter().chain(self.common)
    }

    pub(super) fn get(self, key: &str) -> Option<Part<'a>> {
        self.maps()
            .find_map(|map| map.get(key).filter(|value| !value.is_null()))
    }

    /// False for a key without a value, which a program such as ytt fills in.
    pub(super) fn lacks(self, key: &str) -> bool {
        self.maps().all(|map| map.get(key).is_none())
    }

    pub(super) fn text(self, key: &str) -> Option<&'a str> {
        self.get(key)?.text()
    }

    pub(super) fn is_main_container(self) -> bool {
        self.text("name") == Some(MAIN_CONTAINER)
    }

    pub(super) fn main_container(self) -> Option<Self> {
        self.list("containers")
            .into_iter()
            .rfind(|container| container.is_main_container())
    }

    /// The entries of a list below this map.
    pub(super) fn list(self, key: &str) -> Vec<Self> {
        let [common, own] = [self.common, self.own].map(|map| {
            map.into_iter()
                .flat_map(|map| list(map, key))
                .collect::<Vec<_>>()
        });
        let has_names = |entries: &[Part<'_>]| {
            !entries.is_empty() && entries.iter().all(|entry| name_of(*entry).is_some())
        };
        if self.merge == ListMerge::ByName && has_names(&common) && has_names(&own) {
            return self.merge_by_name(&common, &own);
        }

        (0..common.len().max(own.len()))
            .map(|index| Self {
                common: common.get(index).copied(),
                own: own.get(index).copied(),
                ..self
            })
            .collect()
    }

    /// Of several entries with one name in the same list, the operator keeps the last.
    fn merge_by_name(self, common: &[Part<'a>], own: &[Part<'a>]) -> Vec<Self> {
        let mut entries = BTreeMap::new();
        let empty = Self {
            common: None,
            own: None,
            ..self
        };
        for entry in common {
            entries.entry(name_of(*entry)).or_insert(empty).common = Some(*entry);
        }
        for entry in own {
            entries.entry(name_of(*entry)).or_insert(empty).own = Some(*entry);
        }
        entries.into_values().collect()
    }
}

pub(super) fn name_of(entry: Part<'_>) -> Option<&str> {
    entry.get("name")?.text()
}

/// True if the pods of a FlinkDeployment have their own network, and only Flink's container.
pub(super) fn has_own_localhost(spec: Part<'_>) -> bool {
    let mut pods = templates(spec).filter_map(|template| template.get("spec"));
    shows_pods(spec)
        && pods.all(|pod| {
            !uses_host_network(pod)
                && list(pod, "containers").all(|container| {
                    container.get("name").and_then(Part::text) == Some(MAIN_CONTAINER)
                })
                && list(pod, "initContainers").all(|init| init.get("restartPolicy").is_none())
        })
}
