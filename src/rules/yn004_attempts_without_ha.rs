//! YN004: YARN starts a JobManager again that knows no jobs.

use super::keys::ha_lines_text;
use super::{Check, Findings, Rule, Subject};
use crate::flink::convert;
use crate::flink::ha::HaMode;
use crate::flink::options::YARN_ATTEMPTS;
use crate::flink::target::{Deployment, FactSource};
use crate::report::Severity;

pub(super) static RULE: Rule = Rule {
    id: "YN004",
    name: "attempts-without-ha",
    severity: Severity::Warning,
    summary: "YARN starts the JobManager again, but without high availability the new one knows no jobs",
    explain: "\
## What it checks
`yarn.application-attempts` should not be above 1 without high availability. 0 stands for YARN's own default, 2. The
rule is silent if a compose file starts JobManager or TaskManagers with the file.

## Why it matters
The next application attempt starts empty. In a session cluster, the jobs are lost. An application starts from the
beginning, without its state.

## Example
```yaml
yarn.application-attempts: 10
```

## Fix
Turn high availability on: set `high-availability.type: zookeeper`, the quorum and `high-availability.storageDir`.

## Flink versions
All.",
    check: Check::Config(check),
};

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    let has_ha = subject.settings.ha.mode.value.is_active();
    if has_ha || subject.target.deployment != Deployment::Yarn {
        return;
    }

    // A left-over option of YARN does not make a cluster in containers one on YARN.
    let target = subject.target;
    let is_yarn_chosen =
        target.deployment_how == FactSource::Given || subject.has_execution_target();
    if !target.started.processes.is_empty() && !is_yarn_chosen {
        return;
    }

    let attempts = subject.found(YARN_ATTEMPTS);
    let several = attempts.filter(|entry| convert::int(&entry.raw).is_ok_and(|count| count != 1));
    if let Some(entry) = several {
        let finding = findings
            .entry(
                Severity::Warning,
                entry,
                "without high availability, the next application attempt starts empty: the jobs and their state are lost",
            )
            .help(format!(
                "set {}",
                ha_lines_text(subject, HaMode::ZooKeeper)
            ));
        if subject.settings.ha.mode.entry().is_none() {
            finding.rests_on_missing();
        }
    }
}
