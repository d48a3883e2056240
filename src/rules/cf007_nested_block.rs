//! CF007: nested YAML in flink-conf.yaml.

use super::wrapped_values::are_in_text_blocks;
use super::{Check, Findings, Rule, Subject};
use crate::config::{Block, Config, Entry, NoteKind, Span};
use crate::flink::catalogue::{self, KeyMeaning};
use crate::flink::version::Version;
use crate::report::{Diagnostic, FindingLocation, Severity};
use crate::words::counted;

pub(super) static RULE: Rule = Rule {
    id: "CF007",
    name: "nested-block",
    severity: Severity::Error,
    summary: "Nested YAML in flink-conf.yaml: Flink ignores the outer key and reads the inner keys without it",
    explain: "\
## What it checks
A line `key:` in `flink-conf.yaml` with an indented block or a list below it. All blocks of a file are reported in one
finding, at the outermost key of the first block. The lines inside a block are not checked one by one, because Flink
does not read them as they were meant. The rule is silent if no option is lost, and all blocks belong to a text below
`key: |` that CF001 reports.

## Why it matters
Flink reads `flink-conf.yaml` line by line and does not support nesting. It ignores the outer key, logs a WARN, and
reads each inner key as if it stood alone. With the example below, the cluster runs without high availability and has
an option `type` that nothing reads.

## Example
```yaml
high-availability:
  type: zookeeper
  storageDir: hdfs:///flink/recovery
```

## Fix
Write full keys: `high-availability.type: zookeeper`, and the same for all other lines of the block. If you want a
`config.yaml` (1.19 and later), run `fctl config migrate` after that.

## Flink versions
1.12 to 1.20.",
    check: Check::Config(check),
};

/// The message names at most this many keys and counts the others.
const NAMED: usize = 3;

/// The options that the nested lines should set.
struct MeantOptions<'a> {
    /// Those that exist, and that no other line sets.
    known: Vec<&'a String>,
    /// All that no other line sets, also if Flink has no such option.
    unset_count: usize,
    /// True if another line sets some of them.
    has_set: bool,
}

impl<'a> MeantOptions<'a> {
    fn of(subject: &Subject<'_>, blocks: &[(Span, &'a Block)]) -> Self {
        let is_known = |key: &&String| {
            let meaning = catalogue::meaning_of_key(key, subject.version());
            !matches!(meaning, KeyMeaning::Unknown)
        };
        let meant = blocks.iter().flat_map(|(_, block)| &block.meant);
        let (set, unset): (Vec<&String>, Vec<&String>) =
            meant.partition(|key| subject.config.get(key).is_some());
        let others: usize = blocks.iter().map(|(_, block)| block.others).sum();
        let known: Vec<&String> = unset.iter().copied().filter(is_known).collect();
        let complete_count = count_complete_options(subject, blocks);

        Self {
            unset_count: (unset.len() + others)
                .saturating_sub(complete_count)
                .max(known.len()),
            known,
            has_set: !set.is_empty(),
        }
    }

    /// True if other lines set all of them.
    fn are_set(&self) -> bool {
        self.has_set && self.unset_count == 0
    }

    /// True if the file would work under the name config.yaml.
    fn is_nested_yaml(&self, subject: &Subject<'_>) -> bool {
        let version = subject.version();
        let has_flat_option = subject.written().any(|entry| {
            let meaning = catalogue::meaning_of_key(&entry.key, version);
            matches!(meaning, KeyMeaning::Option(_))
        });
        !has_flat_option && !self.known.is_empty() && version >= Version::V1_19
    }

    /// Flink never reads `flink-conf.yml`, so a mount or a copy can rename it to config.yaml.
    fn may_be_other_file(&self, subject: &Subject<'_>) -> bool {
        !subject.is_embedded
            && !subject.target.started.is_given_to_container
            && subject.source.file_of(None).ends_with("flink-conf.yml")
            && self.is_nested_yaml(subject)
    }

    fn severity(&self) -> Severity {
        if self.are_set() {
            Severity::Info
        } else if self.known.is_empty() && self.has_set {
            Severity::Warning
        } else {
            Severity::Error
        }
    }

    /// `the lines below do not set `rest.port` and 3 more`
    fn loss_text(&self) -> String {
        let named: Vec<String> = self
            .known
            .iter()
            .take(NAMED)
            .map(|key| format!("`{key}`"))
            .collect();
        let more = match self.unset_count.saturating_sub(named.len()) {
            0 => String::new(),
            count => format!(" and {count} more"),
        };

        if self.are_set() {
            "other lines set what the lines below should set".to_owned()
        } else if named.is_empty() {
            "the lines below do not set what they should".to_owned()
        } else {
            format!("the lines below do not set {}{more}", named.join(", "))
        }
    }

    fn help_text(&self, subject: &Subject<'_>) -> String {
        let version = subject.version();
        if self.are_set() {
            return "delete these lines".to_owned();
        }
        if self.may_be_other_file(subject) {
            return "give the file to Flink as config.yaml, which it reads as YAML; if you do, check it with `--as config.yaml`".to_owned();
        }
        if self.is_nested_yaml(subject) {
            return format!("rename the file to config.yaml, which Flink {version} reads as YAML");
        }
        let Some(key) = self.known.first() else {
            return "write full keys, or delete these lines: joined with the outer key, they are no options of Flink".to_owned();
        };
        let is_list = catalogue::find_option(key, version).is_some_and(|spec| spec.list);
        let value = match key.as_str() {
            "pipeline.jars" | "pipeline.classpaths" => "file:///a.jar;file:///b.jar",
            _ if is_list => "a;b",
            _ => "...",
        };
        format!(
            "write full keys, for example `{key}: {value}` (Flink 1.12-1.20 reads line by line)"
        )
    }
}

/// How many indented lines have the complete key of an option. Flink reads them.
fn count_complete_options(subject: &Subject<'_>, blocks: &[(Span, &Block)]) -> usize {
    let is_complete = |entry: &&Entry| {
        let start = entry.key_span.start;
        let next = blocks.partition_point(|(_, block)| block.end <= start);
        blocks
            .get(next)
            .is_some_and(|(outer, _)| start >= outer.end)
            && entry.key.contains('.')
            && catalogue::find_option(&entry.key, subject.version()).is_some()
    };
    subject.written().filter(is_complete).count()
}

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    let blocks: Vec<(Span, &Block)> = blocks(subject.config).collect();
    let Some(((span, _), rest)) = blocks.split_first() else {
        return;
    };

    let meant = MeantOptions::of(subject, &blocks);
    // CF001 reports the value to which these lines belong.
    if meant.known.is_empty() && are_in_text_blocks(subject, blocks.iter().map(|(span, _)| *span)) {
        return;
    }

    let outer_key = subject.source.slice(*span).trim_end_matches(':').trim();
    let others = match rest.len() {
        0 => String::new(),
        count => format!(" and {}", counted(count, "more outer key")),
    };
    let message = format!(
        "flink-conf.yaml cannot have nested keys: Flink ignores `{outer_key}:`{others}, and {}",
        meant.loss_text()
    );
    findings
        .at(meant.severity(), *span, message)
        .note("Flink ignores this line")
        .key(outer_key)
        .help(meant.help_text(subject))
        .also(rest.iter().map(|(span, _)| *span), "and this one");
}

/// The outermost blocks, each with the place of its outer key.
fn blocks(config: &Config) -> impl Iterator<Item = (Span, &Block)> {
    let mut end = 0;
    config
        .notes
        .iter()
        .filter_map(move |note| match &note.kind {
            NoteKind::NestedBlock(block) if note.span.start >= end => {
                end = block.end;
                Some((note.span, block))
            }
            _ => None,
        })
}

/// Removes all edits inside of blocks, and the findings of the rules about lines and keys there.
/// Flink does not read these lines as they were meant, so the findings would be misleading.
pub(super) fn silence(config: &Config, diagnostics: &mut Vec<Diagnostic>) {
    let blocks: Vec<Span> = blocks(config)
        .map(|(parent, block)| Span::new(parent.end, block.end))
        .collect();
    let is_inside = |site: &FindingLocation| {
        site.span().is_some_and(|span| {
            let next = blocks.partition_point(|block| block.end <= span.start);
            blocks
                .get(next)
                .is_some_and(|block| span.start >= block.start)
        })
    };

    diagnostics.retain_mut(|d| {
        let touches = is_inside(&d.site) || d.related.iter().any(|label| is_inside(&label.site));
        if touches {
            d.fix = None;
        }
        // Flink reads an indented line with a complete key, and can fail because of its value.
        let is_about_value = ["KY004", "KY008"].contains(&d.rule)
            && d.key
                .as_deref()
                .is_some_and(|key| key.contains('.') && config.get(key).is_some());
        !touches || is_about_value || !["CF", "KY"].iter().any(|family| d.rule.starts_with(family))
    });
}
