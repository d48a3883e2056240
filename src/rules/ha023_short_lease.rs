//! HA023: the times of the election on Kubernetes do not fit together.

use super::{Check, Findings, Rule, Subject};
use crate::flink::Version;
use crate::flink::election_times::{
    ElectionFault, ElectionTimes, LEASE_DURATION, RENEW_DEADLINE, RETRY_PERIOD,
};
use crate::report::Severity;
use crate::words::millis;

pub(super) static RULE: Rule = Rule {
    id: "HA023",
    name: "short-lease",
    severity: Severity::Error,
    summary: "The times of the election on Kubernetes do not fit together: the leader loses its lease, or two JobManagers may lead",
    explain: "\
## What it checks
`lease-duration`, `renew-deadline` and `retry-period` below `high-availability.kubernetes.leader-election`. Their defaults
are 15 s, 15 s and 5 s.

- An error: from Flink 1.18 on, `renew-deadline` is not longer than `retry-period`. Up to 1.17, one of the two is 0.
- A warning: `lease-duration` is not longer than `retry-period`, or shorter than `renew-deadline`.

## Why it matters
The leader renews its lease once in each `retry-period`, and steps down when its renew deadline has passed. A standby
JobManager may become the leader when the lease has expired. Each change of the leader restarts all jobs. Flink does not
compare these options, and starts with any values.

## Example
```yaml
high-availability.type: kubernetes
high-availability.kubernetes.leader-election.lease-duration: 10 s
```

## Fix
```yaml
high-availability.type: kubernetes
high-availability.kubernetes.leader-election.lease-duration: 30 s
high-availability.kubernetes.leader-election.renew-deadline: 20 s
```

## Flink versions
All.",
    check: Check::Config(check),
};

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    if !subject.settings.ha.is_by_kubernetes() {
        return;
    }
    // KY004 reports a value that is no duration.
    let Ok(times) = ElectionTimes::read(subject.config, subject.version()) else {
        return;
    };
    let Some(problem) = find_problem(times, subject.version()) else {
        return;
    };

    let entries = problem.options.map(|option| subject.found(option));
    let Some(entry) = entries.into_iter().flatten().next() else {
        return;
    };
    let finding = findings
        .value(problem.severity, entry, problem.message)
        .help(problem.help);
    if entries.iter().any(Option::is_none) {
        finding.rests_on_missing();
    }
}

struct TimesProblem {
    severity: Severity,
    /// The options that do not fit together. The finding stands at the first one that is set.
    options: [&'static str; 2],
    message: String,
    help: &'static str,
}

/// The worst problem of the three times.
fn find_problem(times: ElectionTimes, version: Version) -> Option<TimesProblem> {
    let [lease, deadline, retry] = [times.lease_ms, times.deadline_ms, times.retry_ms].map(millis);
    match times.fault(version) {
        Some(ElectionFault::NeverStarts) => Some(TimesProblem {
            severity: Severity::Error,
            options: [RETRY_PERIOD, RETRY_PERIOD],
            message: format!(
                "Flink {version} cannot elect a leader without a pause between its attempts: no job runs"
            ),
            help: "delete this line: the default is 5 s",
        }),
        Some(ElectionFault::MissesDeadline) => Some(TimesProblem {
            severity: Severity::Error,
            options: [RENEW_DEADLINE, RETRY_PERIOD],
            message: format!(
                "the leader renews its lease every {retry}, but gives up after {deadline}: each leader steps down, and all jobs stop"
            ),
            help: "make `renew-deadline` at least three times as long as `retry-period`",
        }),
        None if times.lease_ms <= times.retry_ms => Some(TimesProblem {
            severity: Severity::Warning,
            options: [LEASE_DURATION, RETRY_PERIOD],
            message: format!(
                "the lease expires after {lease}, but the leader renews it only every {retry}: a standby JobManager takes it from a healthy leader"
            ),
            help: "make `lease-duration` at least three times as long as `retry-period`, and not shorter than `renew-deadline`",
        }),
        None if times.lease_ms < times.deadline_ms => Some(TimesProblem {
            severity: Severity::Warning,
            options: [LEASE_DURATION, RENEW_DEADLINE],
            message: format!(
                "the lease expires after {lease}, but the old leader continues for {deadline}: two JobManagers may lead"
            ),
            help: "make `lease-duration` longer than `renew-deadline`",
        }),
        None => None,
    }
}
