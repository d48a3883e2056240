//! CF006: quotes around a value of flink-conf.yaml.

use super::{Check, Findings, Rule, Subject};
use crate::config::{Entry, Span};
use crate::flink::Version;
use crate::flink::catalogue::{self, KeyMeaning, Spec, Type, meaning_of_key};
use crate::report::Severity;

pub(super) static RULE: Rule = Rule {
    id: "CF006",
    name: "quoted-value",
    severity: Severity::Warning,
    summary: "Quotes around a value of flink-conf.yaml are part of the value",
    explain: "\
## What it checks
Values of `flink-conf.yaml` in quotes. Lists and maps are not reported, because quotes are part of their syntax.
Options that the start scripts read are not reported either, because the scripts remove the quotes.
From Flink 1.19 on, `FLINK_PROPERTIES` can have quotes with Bitnami's image, which appends the text to `config.yaml`.

## Why it matters
Flink does not remove quotes from `flink-conf.yaml`. It cannot parse a number in quotes, and a path or a cluster-id in
quotes is another path or another cluster-id.

## Example
```yaml
high-availability.cluster-id: \"orders\"
```

## Fix
Remove the quotes. Flink then uses another value. If that is the cluster-id of a running cluster, the cluster does not
find its jobs after a restart. So first stop each job with a savepoint, and start it from there afterwards.

## Flink versions
1.12 to 1.20. In `config.yaml`, which is YAML, quotes are not part of the value.",
    check: Check::Config(check),
};

/// Options in which quotes are never reported. `config.sh` removes the quotes of the first ones.
/// The others are options of the SQL gateway's endpoints: some are lists, but the catalogue has
/// none of them.
const QUOTES_ARE_FINE: [&str; 2] = ["env.", "sql-gateway.endpoint."];

/// True if quotes are part of the syntax, as in lists and maps.
fn may_quote(key: &str, version: Version) -> bool {
    let syntax = |spec: &Spec| spec.list || spec.kind == Type::Map;
    if QUOTES_ARE_FINE.iter().any(|p| key.starts_with(p)) {
        return true;
    }

    match meaning_of_key(key, version) {
        KeyMeaning::Option(spec) | KeyMeaning::Named(spec, _) => syntax(&spec),
        KeyMeaning::Fallback(read) => read.iter().any(|(spec, _)| syntax(spec)),
        // If another Flink version reads it as a list, it is meant as a list.
        KeyMeaning::Elsewhere(_) => catalogue::option_history(key).iter().any(syntax),
        // The catalogue has the options of reporters from 1.16 on, but earlier versions read them,
        // too.
        KeyMeaning::Family(_) => {
            matches!(meaning_of_key(key, Version::V1_20), KeyMeaning::Named(spec, _) if syntax(&spec))
        }
        _ => false,
    }
}

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    if !subject.is_legacy() || is_appended_to_yaml(subject) {
        return;
    }
    for entry in subject
        .written()
        .filter(|e| is_quoted(e) && !may_quote(&e.key, subject.version()))
    {
        // KY001 reports the key, and nothing reads the value.
        if meaning_of_key(&entry.key, subject.version()) == KeyMeaning::Unknown {
            continue;
        }
        // Only a JobManager on YARN or native Kubernetes starts containers with these variables.
        if entry.key.starts_with("containerized.") && is_only_for_processes_of_compose(subject) {
            continue;
        }

        let Span { start, end } = entry.value_span;
        let is_empty = end - start == 2;
        let quotes = [Span::new(start, start + 1), Span::new(end - 1, end)];
        let edits = quotes.into_iter().filter(|_| !is_empty);

        let correction = if is_empty {
            "delete the line: in flink-conf.yaml a value cannot be empty"
        } else {
            "remove the quotes: Flink 1.12-1.20 then uses another value"
        };

        findings
            .value(
                Severity::Warning,
                entry,
                format!("the quotes are part of the value of `{}`", entry.key),
            )
            .note("Flink does not remove the quotes")
            .help(correction)
            .fix(
                "remove the quotes",
                false,
                edits.map(|span| (span, String::new())).collect(),
            )
            .changes(subject, [entry.key.as_str()]);
    }
}

/// True for `FLINK_PROPERTIES` of Bitnami's image, which appends the text to `config.yaml` as it
/// is.
fn is_appended_to_yaml(subject: &Subject<'_>) -> bool {
    // fctl does not know the processes of each such service, so this reads the text.
    let lines = subject
        .source
        .text
        .lines()
        .map(|line| line.trim_start_matches([' ', '-']));
    let mut images = lines
        .filter(|line| line.starts_with("image:") && line.contains("flink"))
        .peekable();

    subject.target.is_part
        && subject.version() >= Version::V1_19
        && images.peek().is_some()
        && images.all(|line| line.contains("bitnami"))
}

/// True if only JobManagers and TaskManagers of a compose file get the options. A client could start a
/// cluster on YARN with them.
fn is_only_for_processes_of_compose(subject: &Subject<'_>) -> bool {
    let processes = &subject.target.started.processes;
    subject.is_embedded
        && !processes.is_empty()
        && processes.iter().all(|process| process.service.is_some())
}

fn is_quoted(entry: &Entry) -> bool {
    let text = entry.text();
    let inner = |quote: char| {
        text.strip_prefix(quote)
            .and_then(|t| t.strip_suffix(quote))
            .is_some_and(|inner| !inner.contains(quote))
    };
    inner('"') || inner('\'')
}
