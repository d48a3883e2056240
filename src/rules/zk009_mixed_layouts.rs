//! ZK009: znodes of another Flink version, or none that Flink creates.

use super::on_kubernetes;
use super::{Check, ClusterRule, LiveFindings, LiveSubject, Rule, Topic};
use crate::cluster::zookeeper::znode::session_text;
use crate::report::{Message, Severity};

pub(super) static RULE: Rule = Rule {
    id: "ZK009",
    name: "mixed-layouts",
    severity: Severity::Error,
    summary: "Znodes of another Flink version, or none that Flink creates",
    explain: "\
## What it checks
Which Flink versions create znodes like those in the namespace, and whether other Flink versions have left znodes there.
On Kubernetes, whether there are ConfigMaps both of Flink up to 1.14 and of a later version.

## Why it matters
The znodes of Flink changed five times between 1.12 and 2.3. The Flink version that runs now may not have taken over
what is in the znodes of another version, for example jobs.

## Example
`leaderlatch` exists beside `leader/latch`, which is in use.

## Fix
Check that nothing in the old znodes is needed, then remove them with ZooKeeper's own client.

## Flink versions
All.",
    check: Check::Live(check, ClusterRule::new(Topic::ZooKeeper).from_addresses()),
};

fn check(subject: &LiveSubject<'_>, findings: &mut LiveFindings<'_>) {
    if subject.live.kubernetes.is_some() {
        return on_kubernetes::report_other_layout(subject, findings);
    }
    if subject.is_absent() || subject.cluster.unreadable_election_node().is_some() {
        return;
    }

    let detected = &subject.cluster.detected;
    if detected.candidates.is_empty() {
        let fact = "nothing in this namespace looks like a Flink cluster";
        let help = "check high-availability.zookeeper.path.root and high-availability.cluster-id; fctl knows the \
                    znodes of Flink 1.12 to 2.3";
        findings.at(Severity::Warning, &subject.cluster.namespace, fact, help);
    }

    let own_version = detected.releases().map_or_else(
        || "the Flink version that runs now".to_owned(),
        |releases| format!("Flink {releases}"),
    );
    for path in &detected.leftovers {
        if let Some(session) = foreign_owner(subject, path) {
            let effect = format!(
                "session {} owns znodes in {path}, which {own_version} does not create",
                session_text(session)
            );
            let message = Message::new("another cluster uses this namespace", effect);
            let help = "give one of the two clusters another high-availability.cluster-id; that cluster then does not \
                        find its jobs, so take savepoints first";
            findings.at(Severity::Error, path, message, help);
        } else {
            let message = Message::new(
                format!("another Flink version has left the znode {path}"),
                format!("jobs in this znode may be unknown to {own_version}"),
            );
            let help = "check whether jobs in this znode are still needed, then remove the znode";
            findings.at(Severity::Warning, path, message, help);
        }
    }
}

/// A session that owns a znode below `path`, but is not in the queue of the cluster.
fn foreign_owner(subject: &LiveSubject<'_>, path: &str) -> Option<i64> {
    let queue = subject.cluster.main_queue();
    let is_in_queue = |session: &i64| queue.iter().any(|contender| contender.owner == *session);
    let nodes = subject.live.tree.below(path);
    nodes
        .filter_map(|(_, node)| node.owner())
        .find(|session| !is_in_queue(session))
}
