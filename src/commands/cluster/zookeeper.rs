//! The clusters below the root znode.

use super::listing::{ClusterListing, ListedCluster};
use super::verdicts;
use crate::cli::cluster::ClusterList;
use crate::cluster::Cluster;
use crate::cluster::namespaces::namespaces;
use crate::cluster::place::{ClusterLocation, address};
use crate::cluster::reading::{Live, Member, MemberState};
use crate::cluster::zookeeper::tree::ZnodeTree;
use crate::commands::gather::ClusterAccess;
use crate::commands::host::Host;
use crate::error::Error;
use crate::io::Runtimes;
use crate::io::zookeeper::ensemble::ZooKeeperSession;
use crate::report::Skipped;
use crate::words::{counted, quoted};
use std::rc::Rc;

/// Reads the root znode and not one cluster, so that no application id is needed on YARN.
pub(super) fn read_root(access: &ClusterAccess, host: &Host<'_>) -> Result<Live, Error> {
    let context = access.root()?;
    let mut place = context.place.clone();
    place.namespace = place.root.clone();

    let runtimes = Rc::new(Runtimes::new()?);
    let mut ensemble = ZooKeeperSession::open(&runtimes, &place, access.zookeeper_options(), None)?;
    let tree = ensemble.subtree(&place.root)?;
    ensemble.close();
    Ok(Live {
        tree,
        members: ensemble.members.clone(),
        ..Live::empty((host.now)(), place, context.deployment)
    })
}

/// Checks each cluster among the znodes.
pub(super) fn list(
    args: &ClusterList,
    access: &ClusterAccess,
    live: &Live,
    host: &Host<'_>,
) -> ClusterListing {
    let (tree, place) = (&live.tree, &live.place);
    let mut clusters: Vec<Cluster> = namespaces(tree, place)
        .iter()
        .map(|ns| Cluster::read(tree, ns, &place.names, access.flink_version))
        .collect();

    // Not all are checked if there are very many.
    clusters.sort_by_key(|cluster| cluster.main_queue().is_empty());
    let verdicts = if access.recording.is_some() {
        verdicts::of_recording(access, &clusters, place, host.env)
    } else {
        verdicts::of_all(access, &clusters, tree, place, host.env)
    };

    let is_named = access.recording.is_some() || args.live.cluster_id.is_some();
    let row = |(cluster, verdict): (Cluster, _)| {
        let id = cluster.namespace.strip_prefix(&place.root);
        let name = id.unwrap_or(&cluster.namespace).to_owned();
        let arguments = (!is_named).then(|| format!(" --cluster-id {}", quoted(&name)));
        ListedCluster {
            cluster,
            verdict,
            name,
            arguments: arguments.unwrap_or_default(),
        }
    };
    ClusterListing {
        clusters: clusters.into_iter().zip(verdicts).map(row).collect(),
        place_text: place_text(place, &live.members),
        skipped: unseen(tree, &live.members),
    }
}

/// For example `below /flink on zk1:2181 (1 of 1 ZooKeeper server up)`.
fn place_text(place: &ClusterLocation, members: &[Member]) -> String {
    let up = members.iter().filter(|m| m.is_up()).count();
    format!(
        "below {} on {} ({up} of {} up)",
        place.root,
        place.quorum_text(),
        counted(members.len(), "ZooKeeper server")
    )
}

/// The ZooKeeper servers that do not respond, and the znodes that fctl may not read. Clusters may
/// be missing from the list because of them.
fn unseen(tree: &ZnodeTree, members: &[Member]) -> Vec<Skipped> {
    let down = members.iter().filter_map(|m| match &m.state {
        MemberState::Down { cause, .. } => Some((address(&m.host, m.port), cause.clone())),
        MemberState::Up { .. } => None,
    });
    let denied = tree.nodes.iter().filter(|(_, node)| node.is_denied());
    let hidden = denied.map(|(path, _)| (path, "access denied (NoAuth)".to_owned()));
    let skipped = |(check, reason)| Skipped { check, reason };
    down.chain(hidden).map(skipped).collect()
}
