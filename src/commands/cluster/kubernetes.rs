//! The clusters of a Kubernetes namespace, of all namespaces, or in the output of `kubectl`.

use super::listing::{ClusterListing, ListedCluster};
use super::verdicts::{self, MOST_CHECKED};
use crate::cli::cluster::ClusterList;
use crate::cluster::kubernetes::objects::{KubernetesName, KubernetesObjects};
use crate::cluster::{Cluster, hosts};
use crate::commands::gather::ClusterAccess;
use crate::commands::gather::cluster::Reading;
use crate::commands::gather::kubernetes::source::{self, KubernetesAccess};
use crate::commands::gather::storage::StorageOptions;
use crate::commands::host::Host;
use crate::error::Error;
use crate::io::Runtimes;
use crate::report::Skipped;
use crate::words::quoted;
use std::collections::BTreeSet;
use std::sync::Arc;

/// Lists the objects once, and checks each cluster among them.
pub(super) fn list(
    args: &ClusterList,
    access: &ClusterAccess,
    kubernetes: &KubernetesAccess,
    host: &Host<'_>,
) -> Result<ClusterListing, Error> {
    let namespace = Some(kubernetes.name.namespace.as_str());
    let namespace = namespace.filter(|name| !name.is_empty() && !args.all_namespaces);
    let runtimes = Runtimes::new()?;
    let objects = match &kubernetes.api {
        Some(api) => Arc::new(source::list(api, namespace, &runtimes, access.timeout)?),
        None => kubernetes.objects(&runtimes, access.timeout)?,
    };

    let found = read_clusters(args, access, namespace, &objects);
    let verdicts = verdicts::of_each(&checks(access, &found, &objects), found.len(), host.env);

    let namespaces: BTreeSet<&str> = found.iter().map(|(name, _)| &*name.namespace).collect();
    let shows_namespace = args.all_namespaces || namespaces.len() > 1;
    let row = |((name, cluster), verdict): ((KubernetesName, Cluster), _)| {
        let mut arguments = String::new();
        if shows_namespace {
            arguments += &format!(" --namespace {}", quoted(&name.namespace));
        }
        if args.live.cluster_id.is_none() {
            arguments += &format!(" --cluster-id {}", quoted(&name.cluster_id));
        }
        ListedCluster {
            name: if shows_namespace {
                cluster.namespace.clone()
            } else {
                name.cluster_id
            },
            cluster,
            verdict,
            arguments,
        }
    };

    Ok(ClusterListing {
        skipped: unseen(&found, &objects),
        clusters: found.into_iter().zip(verdicts).map(row).collect(),
        place_text: place_text(kubernetes, namespace),
    })
}

/// The only cluster of a recording.
pub(super) fn of_recording(
    access: &ClusterAccess,
    reading: Reading,
    host: &Host<'_>,
) -> ClusterListing {
    let place = reading.live.place;
    ClusterListing {
        place_text: format!("recorded in the namespace {}", place.root),
        clusters: vec![ListedCluster {
            cluster: reading.cluster,
            verdict: verdicts::of_cluster(access, StorageOptions::default(), host.env),
            name: place.cluster_id,
            arguments: String::new(),
        }],
        skipped: Vec::new(),
    }
}

/// The wanted clusters. Those with a leader come first, because not all are checked if there are
/// very many.
fn read_clusters(
    args: &ClusterList,
    access: &ClusterAccess,
    namespace: Option<&str>,
    objects: &KubernetesObjects,
) -> Vec<(KubernetesName, Cluster)> {
    let read = |name: KubernetesName| {
        let reading = objects.reading(&name);
        let version = access.flink_version.or_else(|| reading.declared_version());
        (
            name,
            Cluster::of_config_maps(&reading, objects.at_ms, version),
        )
    };
    let names = objects.clusters().into_iter();
    let names = names.filter(|name| namespace.is_none_or(|wanted| name.namespace == wanted));

    let mut found: Vec<_> = names.map(read).collect();
    if let Some(id) = &args.live.cluster_id {
        found.retain(|(name, cluster)| name.cluster_id == *id || cluster.namespace == *id);
    }
    found.sort_by_key(|(_, cluster)| cluster.main_queue().is_empty());
    found
}

/// How each of the first clusters is checked.
fn checks(
    access: &ClusterAccess,
    found: &[(KubernetesName, Cluster)],
    objects: &Arc<KubernetesObjects>,
) -> Vec<(ClusterAccess, StorageOptions)> {
    let leader_url = |cluster| hosts::leader(cluster).map(|(url, _)| url);
    let urls: Vec<String> = found
        .iter()
        .filter_map(|(_, own)| leader_url(own))
        .collect();

    let mut checks = Vec::new();
    for (name, cluster) in found.iter().take(MOST_CHECKED) {
        // Services of two namespaces can have the same name. fctl tells REST APIs apart by their
        // URL, so one of these leaders would answer for both.
        let is_ambiguous = leader_url(cluster)
            .is_some_and(|url| urls.iter().filter(|other| **other == url).count() > 1);
        let options = StorageOptions {
            asks_rest: !is_ambiguous,
            ..StorageOptions::default()
        };
        checks.push((access.of_kubernetes_cluster(name, objects), options));
    }
    checks
}

/// The FlinkDeployments, if they are not known and a cluster may have one.
fn unseen(found: &[(KubernetesName, Cluster)], objects: &KubernetesObjects) -> Vec<Skipped> {
    let mut readings = found.iter().map(|(name, _)| objects.reading(name));
    let reason = objects.deployments_unknown.clone();
    let reason = reason.filter(|_| readings.any(|reading| reading.may_have_operator()));
    let skipped = reason.map(|reason| Skipped {
        check: "FlinkDeployments".to_owned(),
        reason,
    });
    skipped.into_iter().collect()
}

/// For example `in all namespaces on https://10.0.0.1:6443`.
fn place_text(kubernetes: &KubernetesAccess, namespace: Option<&str>) -> String {
    match (&kubernetes.api, namespace) {
        (Some(api), Some(name)) => format!("in the namespace {name} on {}", api.address()),
        (Some(api), None) => format!("in all namespaces on {}", api.address()),
        (None, Some(name)) => format!("of the namespace {name} in the output of kubectl"),
        (None, None) => "in the output of kubectl".to_owned(),
    }
}
