//! XF012: two clusters on Kubernetes keep their HA data in one directory.

use super::keys::STOP_JOBS_FIRST;
use super::{Check, Findings, Rule, Subject};
use crate::flink::options::CLUSTER_ID;
use crate::report::Severity;

pub(super) static RULE: Rule = Rule {
    id: "XF012",
    name: "shared-ha-directory",
    severity: Severity::Warning,
    summary: "Two standalone clusters on Kubernetes keep their HA data in one directory: when one ends, it deletes the jars of the other",
    explain: "\
## What it checks
Manifests that are checked together, and that start a JobManager with Kubernetes HA. If they differ in `kubernetes.cluster-id`
or `kubernetes.namespace`, they must also differ in `high-availability.storageDir` or in `high-availability.cluster-id`.
Directories without a bucket or a host, such as `file:///ha`, are not compared.

Flink's native clients and the operator set `high-availability.cluster-id` themselves.

## Why it matters
The directory below `high-availability.storageDir` is named after `high-availability.cluster-id`, not after
`kubernetes.cluster-id`. Without the option, each cluster uses `default`. When a cluster ends for good, for example because
its application has finished, it deletes the whole directory `blob` there. The other cluster then lacks the jars of its jobs
after its next failover.

## Example
```yaml
kubernetes.cluster-id: orders
high-availability.storageDir: s3://flink/recovery
```
and the same directory with `kubernetes.cluster-id: payments` in another manifest.

## Fix
Set `high-availability.cluster-id` to the same name as `kubernetes.cluster-id`. Before the change, stop each job with a
savepoint, and start it from there afterwards.

## Flink versions
All.",
    check: Check::Config(check),
};

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    let Some((own, others)) = subject.relatives() else {
        return;
    };
    let storage = subject.entry(subject.settings.ha.storage_dir.entry());
    let (Some(data), Some(entry)) = (&own.on_kubernetes, storage) else {
        return;
    };
    let conflict = others.iter().find(|other| {
        let other_data = other.on_kubernetes.as_ref();
        other_data.is_some_and(|other_data| data.shares_directory(other_data))
    });
    let Some(other) = conflict else {
        return;
    };

    let message = format!(
        "{} has the same directory and the same `{CLUSTER_ID}`, `{}`: when one of the clusters ends, it deletes the jars of the other",
        other.title,
        subject.settings.ha.cluster_id.value.trim_matches('/')
    );
    findings
        .value(Severity::Warning, entry, message)
        .help(format!(
            "give each cluster its own `{CLUSTER_ID}`; {STOP_JOBS_FIRST}"
        ));
}
