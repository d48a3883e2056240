//! `fctl cluster list`: every cluster below the root znode, or in a Kubernetes namespace.

use super::listing::{ClusterListing, ListedCluster};
use super::{kubernetes, zookeeper};
use crate::advice::Advice;
use crate::cli::cluster::ClusterList;
use crate::cluster::namespaces::yarn_application;
use crate::cluster::zookeeper::znode::session_text;
use crate::commands::gather::{ClusterAccess, cluster};
use crate::commands::host::{Host, Outcome};
use crate::error::{Error, Exit};
use crate::report::{Report, Section, Severity, Style};
use crate::words::counted;
use serde_json::{Value, json};

pub(crate) fn run(
    args: &ClusterList,
    access: &ClusterAccess,
    style: Style,
    host: &mut Host<'_>,
) -> Result<Outcome, Error> {
    let ClusterListing {
        mut clusters,
        place_text,
        skipped,
    } = read(args, access, host)?;
    clusters.sort_by_key(|listed| std::cmp::Reverse(listed.verdict.severity));

    let worst = clusters.first().and_then(|listed| listed.verdict.severity);
    let is_on_kubernetes = access.kubernetes.is_some()
        || clusters
            .iter()
            .any(|listed| listed.cluster.kubernetes.is_some());
    let next = match clusters.first() {
        Some(first) => worst.map(|_| status_advice(first, access)),
        None if access.kubernetes.is_some()
            && access.recording.is_none()
            && !args.all_namespaces =>
        {
            Some("--all-namespaces lists the clusters of the other namespaces".into())
        }
        None => None,
    };
    let report = Report {
        command: "cluster list",
        data: clusters.iter().map(object).collect(),
        sections: vec![if is_on_kubernetes {
            kubernetes_table(&clusters)
        } else {
            zookeeper_table(&clusters)
        }],
        next,
        skipped,
        summary: format!("{} {place_text}", counted(clusters.len(), "cluster")),
        ..Report::default()
    };

    let exit = if worst.is_some_and(|severity| args.fail_on.counts(severity)) {
        Exit::Findings
    } else {
        Exit::Good
    };
    Outcome::from_report(&report, args.format, style, exit, Vec::new())
}

fn read(
    args: &ClusterList,
    access: &ClusterAccess,
    host: &mut Host<'_>,
) -> Result<ClusterListing, Error> {
    if let Some(own) = &access.kubernetes {
        return kubernetes::list(args, access, own, host);
    }
    if access.recording.is_none() {
        let live = zookeeper::read_root(access, host)?;
        return Ok(zookeeper::list(args, access, &live, host));
    }

    let reading = cluster::read(access, false, host)?;
    if reading.live.kubernetes.is_some() {
        return Ok(kubernetes::of_recording(access, reading, host));
    }
    Ok(zookeeper::list(args, access, &reading.live, host))
}

/// The command that says more about the worst cluster.
fn status_advice(worst: &ListedCluster, access: &ClusterAccess) -> Advice {
    let command = access.arguments.command("fctl status") + &worst.arguments;
    Advice::run("to see what is wrong with the first one", command)
}

fn object(
    ListedCluster {
        cluster, verdict, ..
    }: &ListedCluster,
) -> Value {
    let dispatcher = cluster.component("dispatcher");
    let leader = dispatcher.and_then(|c| c.owner).map(session_text);
    json!({
        "namespace": cluster.namespace,
        "layout": cluster.detected.certain().map(|l| l.name),
        "layout_candidates": cluster.detected.candidates.iter().map(|l| l.name).collect::<Vec<_>>(),
        "releases": cluster.detected.releases(),
        "leader": leader,
        "jobs": cluster.jobs.iter().map(|j| j.id.clone()).collect::<Vec<_>>(),
        "live": !cluster.main_queue().is_empty(),
        "yarn_application": yarn_application(&cluster.namespace),
        "verdict": verdict.text,
        "severity": verdict.severity.map(Severity::name),
    })
}

/// The first cells of a row: the cluster, its layout, its Flink versions and its leader.
fn first_cells(ListedCluster { cluster, name, .. }: &ListedCluster) -> Vec<String> {
    let published = cluster
        .component("rest_server")
        .and_then(|own| own.info.as_ref());
    vec![
        name.clone(),
        cluster.detected.name(),
        cluster
            .detected
            .releases()
            .unwrap_or_else(|| "-".to_owned()),
        published.map_or_else(|| "-".to_owned(), |info| info.address.clone()),
    ]
}

fn zookeeper_table(clusters: &[ListedCluster]) -> Section {
    let header = [
        "cluster", "layout", "Flink", "leader", "standbys", "jobs", "", "status",
    ];
    let row = |listed: &ListedCluster| {
        let cluster = &listed.cluster;
        let queue = cluster.main_queue().len();
        let on_yarn = yarn_application(&cluster.namespace).map(|_| "YARN");
        let stopped = (queue == 0).then_some("no JobManager runs");
        let notes: Vec<&str> = on_yarn.into_iter().chain(stopped).collect();

        let mut cells = first_cells(listed);
        cells.extend([
            queue.saturating_sub(1).to_string(),
            cluster.jobs.len().to_string(),
            notes.join(", "),
            listed.verdict.text.clone(),
        ]);
        cells
    };
    Section::table(header, clusters.iter().map(row))
}

/// ConfigMaps do not show standby JobManagers.
fn kubernetes_table(clusters: &[ListedCluster]) -> Section {
    let header = ["cluster", "layout", "Flink", "leader", "jobs", "status"];
    let row = |listed: &ListedCluster| {
        let mut cells = first_cells(listed);
        cells.extend([
            listed.cluster.jobs.len().to_string(),
            listed.verdict.text.clone(),
        ]);
        cells
    };
    Section::table(header, clusters.iter().map(row))
}
