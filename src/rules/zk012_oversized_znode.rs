//! ZK012: a znode or its list of children is near ZooKeeper's size limit.

use super::{Check, ClusterRule, LiveFindings, LiveSubject, Rule, Topic};
use crate::flink::version::Version;
use crate::report::{Message, Severity};

pub(super) static RULE: Rule = Rule {
    id: "ZK012",
    name: "oversized-znode",
    severity: Severity::Warning,
    summary: "A znode or its list of children is near ZooKeeper's size limit",
    explain: "\
## What it checks
Sizes that `jute.maxbuffer` limits: the data of a znode (1 MiB by default), and the names of all children of a znode
together (1 MiB by default, 4 MiB up to Flink 1.16).

## Why it matters
ZooKeeper servers and clients refuse a message that is larger than their `jute.maxbuffer`. With thousands of jobs, the
list of children grows towards the limit. A client that requests a longer list loses its connection.

## Example
40,000 children with names of 32 characters.

## Fix
Remove what finished jobs have left behind, or raise `jute.maxbuffer` on the ZooKeeper servers and clients.

## Flink versions
All.",
    check: Check::Live(check, ClusterRule::new(Topic::ZooKeeper).only_for_zookeeper()),
};

const MIB: usize = 1024 * 1024;

/// How many MiB a client accepts in one answer. Up to Flink 1.16, which has ZooKeeper's client 3.5
/// or older, it is 4.
fn client_limit_mib(subject: &LiveSubject<'_>) -> usize {
    let rest = subject.live.rest.as_ref();
    let rest_version = rest.and_then(|rest| Version::of_release(rest.flink_version.as_deref()?));
    let newest_layout = subject.cluster.detected.candidates.last();

    match rest_version.or_else(|| newest_layout.map(|layout| layout.releases.1)) {
        Some(version) if version <= Version::V1_16 => 4,
        _ => 1,
    }
}

/// Three quarters of a limit, in bytes.
fn near(limit_mib: usize) -> usize {
    limit_mib * MIB / 4 * 3
}

fn check(subject: &LiveSubject<'_>, findings: &mut LiveFindings<'_>) {
    let limit_mib = client_limit_mib(subject);
    let mut lists = Lists::new(near(limit_mib));

    for (path, node) in &subject.live.tree.nodes {
        if node.data.len() > near(1) {
            let fact = format!(
                "a znode has {} bytes of data, near the limit of 1 MiB",
                node.data.len()
            );
            let message = Message::new(fact, "data above the limit is refused (jute.maxbuffer)");
            let help =
                format!("find out what wrote {path}; Flink's own pointers have about 500 bytes");
            findings.at(Severity::Warning, &path, message, help);
        }
        if let Some((parent, name)) = path.rsplit_once('/') {
            lists.add(parent, name);
        }
    }

    for list in lists.large() {
        let fact = format!(
            "the names of {} children have {} bytes, near the limit of {limit_mib} MiB",
            list.count, list.bytes
        );
        let effect =
            "above the limit, clients cannot list the children of a znode (jute.maxbuffer)";
        let help = format!(
            "remove what finished jobs have left below {}, or raise jute.maxbuffer on the ZooKeeper servers and clients",
            list.parent
        );
        let message = Message::new(fact, effect);
        findings.at(Severity::Warning, &list.parent, message, help);
    }
}

/// The children of one node.
#[derive(Default)]
struct List {
    parent: String,
    count: usize,
    bytes: usize,
}

/// Collects the lists of children from the paths of all znodes, which have to come in order.
/// Everything below a znode comes in one piece, so only the lists of the last path's ancestors can
/// still grow. Of the finished lists, only the large ones are kept.
struct Lists {
    /// A list with more bytes is large.
    near: usize,
    open: Vec<List>,
    large: Vec<List>,
}

impl Lists {
    fn new(near: usize) -> Self {
        Self {
            near,
            open: Vec::new(),
            large: Vec::new(),
        }
    }

    fn add(&mut self, parent: &str, name: &str) {
        let is_inside = |list: &List| {
            let rest = parent.strip_prefix(&list.parent);
            rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
        };
        while let Some(done) = self.open.pop_if(|list| !is_inside(list)) {
            if done.bytes > self.near {
                self.large.push(done);
            }
        }

        if self.open.last().is_none_or(|list| list.parent != parent) {
            self.open.push(List {
                parent: parent.to_owned(),
                ..List::default()
            });
        }
        if let Some(list) = self.open.last_mut() {
            list.count += 1;
            list.bytes += name.len() + 4;
        }
    }

    /// The large lists, sorted by path.
    fn large(self) -> Vec<List> {
        let open = self.open.into_iter().filter(|list| list.bytes > self.near);
        let mut all: Vec<List> = self.large.into_iter().chain(open).collect();
        all.sort_by(|a, b| a.parent.cmp(&b.parent));
        all
    }
}
