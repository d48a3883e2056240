//! What `fctl status` would say about each cluster of a list.

use crate::cli::recovery::Half;
use crate::cluster::Cluster;
use crate::cluster::place::ClusterLocation;
use crate::cluster::storage::location::PathDefaults;
use crate::cluster::storage::{PointerRef, pointers};
use crate::cluster::zookeeper::tree::ZnodeTree;
use crate::commands::gather::ClusterAccess;
use crate::commands::gather::storage::{self, StorageOptions};
use crate::commands::host::Host;
use crate::commands::verdict;
use crate::error::Error;
use crate::io::{Spinner, now_ms, set_overall_limit};
use crate::report::Severity;
use crate::rules;
use std::ffi::OsString;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Mutex, PoisonError};
use std::time::Duration;

/// The most clusters that are checked. On YARN, every application that has ended can leave one.
pub(super) const MOST_CHECKED: usize = 100;
/// How many clusters are checked at the same time.
const AT_ONCE: usize = 8;
/// The time limit for each cluster, as for `fctl status`.
const DEADLINE: Duration = Duration::from_secs(20);

/// The first words of `fctl status`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct ClusterVerdict {
    /// `None` if all is well.
    pub(super) severity: Option<Severity>,
    /// For example `NO STANDBY`.
    pub(super) text: String,
}

/// The verdict on each of the clusters, in their order. Only the first ones are checked.
pub(super) fn of_all(
    access: &ClusterAccess,
    clusters: &[Cluster],
    tree: &ZnodeTree,
    place: &ClusterLocation,
    env: &(dyn Fn(&str) -> Option<OsString> + Sync),
) -> Vec<ClusterVerdict> {
    let accesses: Vec<(ClusterAccess, StorageOptions)> = clusters
        .iter()
        .take(MOST_CHECKED)
        .map(|cluster| {
            let id = cluster.namespace.strip_prefix(&place.root);
            let id = id.unwrap_or(&cluster.namespace);
            let storage_dir = storage_dir(cluster, tree, place, id);
            let options = StorageOptions {
                only: storage_dir.is_none().then_some(Half::Zookeeper),
                ..StorageOptions::default()
            };
            let access = access.of_other_cluster(id, storage_dir.as_deref());
            (access, options)
        })
        .collect();
    of_each(&accesses, clusters.len(), env)
}

/// The verdicts on `count` clusters, of which `accesses` has the first ones.
pub(super) fn of_each(
    accesses: &[(ClusterAccess, StorageOptions)],
    count: usize,
    env: &(dyn Fn(&str) -> Option<OsString> + Sync),
) -> Vec<ClusterVerdict> {
    let spinner = Spinner::new("checking clusters");
    let (next, done) = (AtomicUsize::new(0), AtomicUsize::new(0));
    let verdicts = Mutex::new(vec![None; count]);
    std::thread::scope(|scope| {
        for _ in 0..AT_ONCE.min(accesses.len()) {
            scope.spawn(|| {
                loop {
                    let index = next.fetch_add(1, Ordering::Relaxed);
                    let Some((access, options)) = accesses.get(index) else {
                        return;
                    };
                    let verdict = of_cluster(access, *options, env);
                    let mut verdicts = verdicts.lock().unwrap_or_else(PoisonError::into_inner);
                    verdicts[index] = Some(verdict);
                    let count = done.fetch_add(1, Ordering::Relaxed) + 1;
                    spinner.show(count as u64);
                }
            });
        }
    });

    let verdicts = verdicts
        .into_inner()
        .unwrap_or_else(PoisonError::into_inner);
    let not_checked = || ClusterVerdict {
        severity: None,
        text: "not checked".to_owned(),
    };
    verdicts
        .into_iter()
        .map(|verdict| verdict.unwrap_or_else(not_checked))
        .collect()
}

/// The verdict on a recorded cluster. Its file can contain znodes of others, about which too little is
/// known.
pub(super) fn of_recording(
    access: &ClusterAccess,
    clusters: &[Cluster],
    place: &ClusterLocation,
    env: &(dyn Fn(&str) -> Option<OsString> + Sync),
) -> Vec<ClusterVerdict> {
    let verdict = |cluster: &Cluster| {
        if cluster.namespace == place.namespace {
            return of_cluster(access, StorageOptions::default(), env);
        }
        ClusterVerdict {
            severity: None,
            text: "not recorded".to_owned(),
        }
    };
    clusters.iter().map(verdict).collect()
}

/// `high-availability.storageDir` of a cluster, by the files that its pointers name.
fn storage_dir(
    cluster: &Cluster,
    tree: &ZnodeTree,
    place: &ClusterLocation,
    id: &str,
) -> Option<String> {
    let pointers = pointers::collect(cluster, tree, &place.names, &PathDefaults::default());
    let directory = pointers.iter().find_map(PointerRef::file)?.parent()?;
    let directory = directory.to_string();
    let id = format!("/{}", id.trim_matches('/'));
    directory.strip_suffix(&id).map(str::to_owned)
}

/// The verdict on one cluster.
pub(super) fn of_cluster(
    access: &ClusterAccess,
    options: StorageOptions,
    env: &(dyn Fn(&str) -> Option<OsString> + Sync),
) -> ClusterVerdict {
    set_overall_limit(DEADLINE);
    let mut host = Host {
        stdin: &mut std::io::empty(),
        stdout: &mut std::io::sink(),
        stderr: &mut std::io::sink(),
        env,
        terminal: false,
        terminal_size: &|| None,
        now: &now_ms,
    };
    check(access, options, &mut host).unwrap_or_else(|_| ClusterVerdict {
        severity: Some(Severity::Error),
        text: "CANNOT READ".to_owned(),
    })
}

fn check(
    access: &ClusterAccess,
    options: StorageOptions,
    host: &mut Host<'_>,
) -> Result<ClusterVerdict, Error> {
    let mut recovery = storage::gather_reachable(access, options, host)?;
    // Somebody who has only a kubeconfig seldom has access to the storage.
    if access.kubernetes.is_some() {
        recovery.errors.clear();
    }
    let mut findings = recovery.stored();
    if let Some(reading) = &recovery.reading {
        findings.extend(reading.findings(&[], host));
    }
    rules::clusters::sort(&mut findings);

    let screen = verdict::screen(&findings, "", recovery.reading.as_ref());
    let mut text = screen.verdict;
    if !options.asks_rest {
        text += ", leader not asked";
    }
    if recovery.store.is_none() {
        text += ", storage not known";
    }
    Ok(ClusterVerdict {
        severity: screen.severity,
        text,
    })
}
