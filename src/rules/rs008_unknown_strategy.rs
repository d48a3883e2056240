//! RS008: the Flink version does not know the restart strategy.

use super::{Check, Findings, Rule, Subject, nearest};
use crate::config::placeholder::has_placeholder;
use crate::flink::Version;
use crate::report::Severity;

pub(super) static RULE: Rule = Rule {
    id: "RS008",
    name: "unknown-strategy",
    severity: Severity::Error,
    summary: "The Flink version does not know the restart strategy: every job submission fails",
    explain: "\
## What it checks
The name of the restart strategy must be `none`, `off`, `disable`, `fixed-delay`, `fixeddelay`, `failure-rate` or
`failurerate`, from 1.13 on also `exponential-delay` or `exponentialdelay`, in upper or lower case.

## Why it matters
The cluster starts, but every job submission fails with IllegalArgumentException. This includes jobs with a strategy of
their own, because Flink reads the cluster's value first.

## Example
```yaml
restart-strategy: fixed_delay
```

## Fix
Write `fixed-delay`.

## Flink versions
All. `exponential-delay` is known from 1.13 on.",
    check: Check::Config(check),
};

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    let restart = &subject.settings.restart;
    let version = subject.version();
    let Some(entry) = subject.entry(restart.configured.entry()) else {
        return;
    };
    let text = entry.text();
    if restart.name(version).is_some() || has_placeholder(&text) {
        return;
    }

    findings
        .value(
            Severity::Error,
            entry,
            format!(
                "Flink {version} does not know the restart strategy `{text}`: every job submission fails"
            ),
        )
        .note("IllegalArgumentException")
        .help(help_text(&text, version));
}

/// Names the strategy that was probably meant, or all of them.
pub(super) fn help_text(strategy: &str, version: Version) -> String {
    const EXPONENTIAL: &str = "exponential-delay";
    let known: &[&str] = if version >= Version::V1_13 {
        &["fixed-delay", "failure-rate", EXPONENTIAL, "none"]
    } else if nearest(strategy, [EXPONENTIAL]).is_some() {
        return format!("Flink knows {EXPONENTIAL} from 1.13 on");
    } else {
        &["fixed-delay", "failure-rate", "none"]
    };

    match nearest(strategy.trim_matches(['"', '\'']), known.iter().copied()) {
        Some(similar) => format!("did you mean `{similar}`?"),
        None => format!("Flink {version} knows {}", known.join(", ")),
    }
}
