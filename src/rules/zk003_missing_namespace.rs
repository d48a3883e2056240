//! ZK003: the cluster's znode does not exist, or fctl is not allowed to read it.

use super::on_kubernetes;
use super::{Check, ClusterRule, LiveFindings, LiveSubject, Rule, Topic, nearest};
use crate::advice::Advice;
use crate::cluster::zookeeper::servers::ZooKeeperUser;
use crate::report::Severity;

pub(super) static RULE: Rule = Rule {
    id: "ZK003",
    name: "missing-namespace",
    severity: Severity::Error,
    summary: "The cluster's znode does not exist, or fctl is not allowed to read it",
    explain: "\
## What it checks
Whether the namespace of the cluster (root path and cluster-id) exists in ZooKeeper, and whether fctl is allowed to read
it. On Kubernetes, whether the cluster has a ConfigMap of its high availability.

## Why it matters
If the namespace does not exist, no JobManager with this configuration has ever run on these ZooKeeper servers, or it
ran with another root path or cluster-id. If fctl is not allowed to read a znode, it cannot show everything.

## Example
`/flink/ordres` does not exist, but `/flink/orders` does.

## Fix
Check `high-availability.zookeeper.path.root`, `high-availability.cluster-id` (on YARN, the application id) and the
chroot. If fctl is not allowed to read a znode, check the ACL of the znode. On Kubernetes, check
`kubernetes.cluster-id` and `kubernetes.namespace`.

## Flink versions
All.",
    check: Check::Live(check, ClusterRule::new(Topic::ZooKeeper).headline("CANNOT READ").about_failover()),
};

fn check(subject: &LiveSubject<'_>, findings: &mut LiveFindings<'_>) {
    if let Some(reading) = &subject.live.kubernetes {
        return on_kubernetes::report_absent(subject, reading, findings);
    }

    let namespace = &subject.live.place.namespace;
    if subject.is_absent() {
        let fact = format!("ZooKeeper has no cluster at {namespace}");
        findings.at(Severity::Error, namespace, fact, absent_help(subject));
    }

    for znode in &subject.cluster.denied {
        let fact = format!("fctl is not allowed to read {znode}");
        findings.at(Severity::Error, znode, fact, denied_help(subject));
    }
}

/// Says why ZooKeeper answers NoAuth, as far as the login shows it.
fn denied_help(subject: &LiveSubject<'_>) -> String {
    let user = subject.live.surroundings.denied_user.clone();
    let ZooKeeperUser {
        name,
        flinks_name,
        is_unchecked,
        failure,
    } = user.unwrap_or_default();
    let yarn = subject.live.yarn.as_ref();
    let owner = yarn.and_then(|yarn| yarn.application.as_ref());
    let owner =
        owner.map(|application| format!(" (the application belongs to {})", application.user));

    match (name, flinks_name, failure) {
        (_, _, Some(failure)) => format!("fctl is not logged in (NoAuth): {failure}"),
        (Some(name), Some(flinks), _) => {
            format!("fctl is logged in as {name}, but Flink as {flinks} (NoAuth): use Flink's keytab")
        }
        (Some(name), None, _) if is_unchecked => format!(
            "fctl has logged in as {name} (NoAuth): check the password in \
             high-availability.zookeeper.client.authorization, which ZooKeeper does not refuse if it is wrong"
        ),
        (Some(name), None, _) => format!(
            "fctl is logged in as {name} (NoAuth){}: another user owns this root; set your own \
             high-availability.zookeeper.path.root",
            owner.unwrap_or_default()
        ),
        (None, ..) => "check the ACL of the znode (NoAuth); with high-availability.zookeeper.client.acl: creator, \
                       only Flink itself can read it"
            .to_owned(),
    }
}

/// Proposes the option to check, and similar names that exist.
fn absent_help(subject: &LiveSubject<'_>) -> Advice {
    let place = &subject.live.place;
    let (root, neighbours) = (&place.root, subject.neighbours);
    let root_exists = neighbours
        .iter()
        .any(|path| path == root || path.starts_with(&format!("{root}/")));
    let wanted = if root_exists { &place.namespace } else { root };
    let similar_path = nearest(wanted, neighbours.iter().map(String::as_str));

    match (similar_path, neighbours.first()) {
        (Some(near), _) if root_exists => Advice::run(
            format!("did you mean {near}? To see every cluster below {root}"),
            "fctl cluster list",
        ),
        (None, Some(first)) if root_exists => Advice::run(
            format!(
                "check high-availability.cluster-id; {first} exists, for example; to see every cluster below {root}"
            ),
            "fctl cluster list",
        ),
        (Some(near), _) => format!(
            "check high-availability.zookeeper.path.root; {root} does not exist, but {near} does"
        )
        .into(),
        (None, Some(_)) => format!(
            "check high-availability.zookeeper.path.root; {root} does not exist, but ZooKeeper has {}",
            neighbours
                .iter()
                .take(10)
                .cloned()
                .collect::<Vec<_>>()
                .join(", ")
        )
        .into(),
        (None, None) if !place.chroot.is_empty() => format!(
            "check whether the chroot {} exists; nothing is below {root}",
            place.chroot
        )
        .into(),
        (None, None) => format!(
            "check high-availability.zookeeper.path.root and high-availability.zookeeper.quorum; nothing is below \
             {root}"
        )
        .into(),
    }
}
