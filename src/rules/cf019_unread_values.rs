//! CF019: values of a chart that none of its templates reads.

use super::{Check, Findings, Rule, Subject};
use crate::report::{Diagnostic, Severity};

pub(super) static RULE: Rule = Rule {
    id: "CF019",
    name: "unread-values",
    severity: Severity::Warning,
    summary: "No template of the chart reads this configuration",
    explain: "\
## What it checks
`flinkConfiguration` in the values of a chart, if the chart is on this machine. One of its templates must read that place.
The same holds for options in a map with another name, unless the chart uses `.Files` or the values have an alias.
Until the options are moved, fctl checks such a map only for secrets.

## Why it matters
Helm accepts any value. What no template reads is lost without a message: Flink runs with its defaults, for example without high
availability.

## Example
```yaml
# values.yaml; the template has `{{ toYaml .Values.flink.flinkConfiguration }}`
flinkConfiguration:
  high-availability.type: kubernetes
```

## Fix
Move the configuration to the place that the template reads. `helm template CHART -f values.yaml` shows the result.

fctl reports this only if the templates prove it. It says nothing if the chart has dependencies, whose templates can read the values, too, or
if a template passes on all values (`toYaml .Values`) or uses `tpl`.

## Flink versions
All. Helm decides it before Flink starts.",
    check: Check::Config(check),
};

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    let Some((unread, others)) = subject.target.unread_values.split_first() else {
        return;
    };

    let message = format!(
        "no template of the chart reads `{}`: these values do not reach Flink",
        unread.path
    );
    let help = match &unread.read_instead {
        Some(path) => format!("move the options to `{path}`, which the templates read"),
        None => "move the options to a value that the templates read".to_owned(),
    };
    findings
        .at(Severity::Warning, unread.key, message)
        .also(others.iter().map(|other| other.key), "not read either")
        .help(help);
}

/// Removes what other rules say about options that have no effect. Secrets are still in the file.
///
/// If a template reads other keys of the same map, these are settings of the chart, and no options.
pub(super) fn silence(subject: &Subject<'_>, findings: &mut Vec<Diagnostic>) {
    if !subject.target.unread_values.is_empty() {
        findings.retain(|finding| [RULE.id, "KY006"].contains(&finding.rule));
    }
}
