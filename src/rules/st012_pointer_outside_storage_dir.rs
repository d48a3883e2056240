//! ST012: a pointer to a file outside of the cluster's directory.

use super::{Check, ClusterRule, LiveFindings, Rule, StoreSubject, Topic};
use crate::cluster::storage::CheckedPointer;
use crate::report::{Message, Severity};
use crate::words::counted;

pub(super) static RULE: Rule = Rule {
    id: "ST012",
    name: "pointer-outside-storage-dir",
    severity: Severity::Info,
    summary: "A pointer to a file outside of the cluster's directory",
    explain: "\
## What it checks
The files of all pointers should be in the directory that `high-availability.storageDir` and the cluster-id name.

## Why it matters
Flink follows a pointer wherever it leads, so the next failover works as long as the file exists. The pointer was
written when `high-availability.storageDir` had another value. If somebody removes that old directory, the next failover
fails.

## Example
`high-availability.storageDir` was changed from `hdfs:///flink/ha` to `hdfs:///flink/recovery` while jobs ran.

## Fix
Keep the old directory until no pointer leads there. Pointers to checkpoints disappear as new checkpoints complete, but
pointers to job graphs stay.

## Flink versions
All.",
    check: Check::Store(check, ClusterRule::new(Topic::Failover)),
};

fn check(subject: &StoreSubject<'_>, findings: &mut LiveFindings<'_>) {
    // If all files are outside, the configuration is that of another cluster (ST015).
    let Some(store) = subject
        .store
        .filter(|_| subject.check.other_storage.is_none())
    else {
        return;
    };
    let is_outside = |checked: &&CheckedPointer| {
        let file = checked.pointer.file();
        !checked.pointer.deleted
            && file.is_some_and(|file| file.below(&store.place.cluster).is_none())
    };
    let outside: Vec<&CheckedPointer> = subject.check.pointers.iter().filter(is_outside).collect();

    if let Some(first) = outside.first() {
        let pointers = counted(outside.len(), "pointer");
        let message = Message::new(
            format!("the cluster has {pointers} to files outside of the cluster's directory"),
            format!(
                "a failover needs these files, which are not in {}",
                store.place.cluster
            ),
        );
        let help = "keep their directory until no pointer leads there: pointers to checkpoints disappear as new ones complete, pointers to job graphs stay";
        findings
            .at(Severity::Info, &first.pointer.znode.text(), message, help)
            .related_stored(first);
    }
}
