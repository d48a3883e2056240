//! CF021: a manifest, chart or compose file that its program cannot read.

use super::{Check, Findings, Rule, Subject};
use crate::config::Span;
use crate::config::manifest::{ChartMistake, FaultKind};
use crate::report::Severity;

pub(super) static RULE: Rule = Rule {
    id: "CF021",
    name: "refused-document",
    severity: Severity::Error,
    summary: "A manifest, chart or compose file about Flink is not valid: kubectl, Helm or Docker Compose refuses it",
    explain: "\
## What it checks
Whether the manifests and compose files that a recursive search finds are valid YAML, if they are about Flink. For a file that
you name, fctl prints the same reason, and ends with exit code 3.

fctl renders the templates of a Helm chart that starts Flink with its default values. It reports invalid YAML that a template
writes itself, unless an empty value beside it can be the cause. It also reports an `include` of a name that no chart of the
project defines, if the chart has no dependencies, and a hyphen that Helm refuses: `.Values.task-slots`, `{{ end-}}`.
Helm also refuses a variable that its template does not declare, such as `{{ $labels.pod }}` in an alert for Prometheus.
It fails at `.Values.image`, `.Release.Name` and `.Chart.Name` where the dot is not the root: inside of `range` or `with`, and in a
template that gets another argument. The rule reports one place for each of these three objects, and fctl does not check the rest of
such a template. In a chart with dependencies, fctl only names the template as left out. It does not look for this mistake in
a chart with `merge`, `set` or two templates of one name.

Helm fails at `.Values.metrics.port` if the values have no `metrics`. This is a warning, because users can pass values of their
own. The rule reports it only in a Git repository in which no file has that name as a key.

Other templates are left out: another program turns them into YAML. So is a file that is invalid at a placeholder such as
`{ ACCOUNT ID }`.

## Why it matters
Helm and Docker Compose refuse the whole file: nothing in it is started or changed. `kubectl apply` creates the objects in front
of the invalid place, and leaves out the others, so that only a part of the cluster exists.

## Example
```yaml
      containers:
      - name: taskmanager
          image: flink:1.20.1
```

## Fix
Correct the indentation:
```yaml
      containers:
      - name: taskmanager
        image: flink:1.20.1
```

## Flink versions
All. Compared with kubectl 1.27 to 1.33, Helm 3.12 and 4.2, and Docker Compose 2.",
    check: Check::Config(check),
};

const GENERAL_HELP: &str = "correct the YAML here";

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    for fault in &subject.target.started.faults {
        let (message, help) = match &fault.kind {
            FaultKind::InvalidYaml { program, reason } => {
                let (problem, help) = problem_and_help(reason);
                (format!("{program} refuses this YAML: {problem}"), help)
            }
            FaultKind::RefusedChart(ChartMistake::InvalidYaml(reason)) => {
                let (problem, help) = problem_and_help(reason);
                let message = format!("with the default values, Helm refuses this YAML: {problem}");
                (message, help)
            }
            FaultKind::RefusedChart(ChartMistake::UndefinedTemplate(name)) => (
                format!(
                    "no file of the chart defines the template `{name}`: Helm refuses the chart"
                ),
                "correct the name, or define it in `templates/_helpers.tpl`",
            ),
            FaultKind::RefusedChart(ChartMistake::LostObject(object)) => (
                format!(
                    "this action, or a template that it includes, reads `.{object}` from a value that lacks it: Helm refuses the chart"
                ),
                "inside of `range` and `with`, write `$` for the root; give the root to each `include` on the way, also in helpers",
            ),
            FaultKind::RefusedChart(ChartMistake::MisplacedHyphen) => (
                "the blanks around this hyphen are wrong: Helm refuses the chart".to_owned(),
                "write the hyphen next to the braces, with a blank on its other side: `{{- end -}}`",
            ),
            FaultKind::RefusedChart(ChartMistake::UndefinedVariable(name)) => (
                format!(
                    "the template does not declare {}: Helm refuses the chart",
                    name.as_ref()
                        .map_or_else(|| "this variable".to_owned(), |name| format!("`{name}`"))
                ),
                "correct the name; if the text is for Prometheus, put each action between backticks: {{`{{ $value }}`}}",
            ),
            FaultKind::RefusedChart(ChartMistake::MissingValues(path)) => {
                let message = format!(
                    "values.yaml has no `{path}`: Helm refuses the chart with its default values"
                );
                findings
                    .at(Severity::Warning, fault.place, message)
                    .help("add this map to values.yaml, with each key that the templates read");
                continue;
            }
            FaultKind::RefusedChart(ChartMistake::HyphenInName) => {
                report_hyphen(subject, findings, fault.place);
                continue;
            }
            _ => continue,
        };
        let about_quote = open_quote_text(subject, fault.place).filter(|_| help == GENERAL_HELP);
        findings
            .at(Severity::Error, fault.place, message)
            .help(about_quote.as_deref().unwrap_or(help));
    }
}

/// "check line 30, which opens a quote ...". YAML reads such a text up to the next quote, and fails there.
fn open_quote_text(subject: &Subject<'_>, place: Span) -> Option<String> {
    let source = subject.source;
    let line_start = source.line_at(place.start).start;
    let quote = source
        .slice(Span::new(line_start, place.start))
        .chars()
        .find(|c| "\"'".contains(*c))?;

    let opening = source.text.get(..line_start)?.rfind(quote)?;
    let line = source.slice(source.line_at(opening));
    let is_open = line.matches(quote).count() % 2 == 1
        && !line.contains('#')
        && line.trim().len() > 1
        && source.text[..opening].ends_with([' ', '[', ',']);
    is_open.then(|| {
        format!(
            "check {}, which opens a quote and does not close it",
            source.line_text(opening)
        )
    })
}

fn report_hyphen(subject: &Subject<'_>, findings: &mut Findings<'_>, place: Span) {
    let name = subject.source.slice(place);
    let kind = if is_variable(name) {
        "variable"
    } else {
        "field"
    };
    let (field, suffix) = name.split_once('-').unwrap_or_default();
    let appending = format!("`(print {field} \"-{suffix}\")` to append a text");
    let help = if name.ends_with('-') {
        "write a blank in front of the last hyphen".to_owned()
    } else if is_variable(name) {
        "write `_` instead of `-` in each place where the template uses the variable".to_owned()
            + variable_field_text(subject, name)
    } else if name.contains(".Release.") || name.contains(".Chart.") {
        format!("write {appending}")
    } else {
        format!(
            "write `{}` for a value with this name, or {appending}",
            index_text(name)
        )
    };

    let message = format!("the name of a {kind} has a hyphen: Helm refuses the chart");
    findings.at(Severity::Error, place, message).help(help);
}

/// `(index .Values "task-manager" "slots")` for `.Values.task-manager.slots`.
fn index_text(name: &str) -> String {
    let parts: Vec<&str> = name.split('.').collect();
    let (start, keys) = parts.split_at(parts.iter().take_while(|part| !part.contains('-')).count());

    let map = start.join(".");
    let map = if map.is_empty() { "." } else { &map };
    format!("(index {map} \"{}\")", keys.join("\" \""))
}

/// The end of the help if the template has `index .Values $name.port`, which fails for a variable with a text.
fn variable_field_text(subject: &Subject<'_>, variable: &str) -> &'static str {
    if subject
        .source
        .text
        .contains(&format!("index .Values {variable}."))
    {
        "; if the variable is a string, also write `index .Values $name \"field\"` instead of `index .Values $name.field`"
    } else {
        ""
    }
}

/// True for `$job-name`, and false for `$.Values.job-name`.
fn is_variable(name: &str) -> bool {
    let mut parts = name.split('-');
    parts.next().is_some_and(|start| !start.contains('.'))
}

fn problem_and_help(reason: &str) -> (&str, &str) {
    let parts = reason.split_once("; ");
    parts.unwrap_or((reason, GENERAL_HELP))
}
