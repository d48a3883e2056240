//! KY006 for an option that is commented out. Flink ignores the line, but people can read it.

use super::ky006_example_secrets::{is_example_text, is_test_password};
use super::{Findings, Subject};
use crate::config::Span;
use crate::config::manifest::SecretVariable;
use crate::config::secrets::looks_generated;
use crate::config::source::line_spans;
use crate::report::Severity;

/// Further comments with secrets are not reported.
const MOST_COMMENTS: usize = 20;

pub(super) fn report_commented_secrets(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    if subject.is_embedded {
        return;
    }

    let text = &subject.source.text;
    let secrets = line_spans(text).filter_map(|line| {
        let written = &text[line.start..line.end];
        let (key, value) = commented_option(written)?;
        is_real_secret(key, value).then_some((line, written, key))
    });
    for (line, written, key) in secrets.take(MOST_COMMENTS) {
        let start = line.start + written.find(key).unwrap_or(0);
        let message = format!("the comment with `{key}` has a secret in clear text");
        findings
            .at(
                Severity::Warning,
                Span::new(start, start + key.len()),
                message,
            )
            .key(key)
            .help("delete the line, and replace the secret if others could read it");
    }
}

fn is_real_secret(key: &str, value: &str) -> bool {
    looks_generated(value)
        && SecretVariable::of(&key.replace(['.', '-'], "_"), value).is_some()
        && !is_example_text(value)
        && !is_test_password(value)
}

/// The key and the value of `# key: value`.
fn commented_option(line: &str) -> Option<(&str, &str)> {
    let comment = line.trim_start().strip_prefix('#')?;
    let (key, value) = comment.trim_start_matches(['#', ' ']).split_once(": ")?;
    let is_in_key = |c: char| c.is_ascii_alphanumeric() || "._-".contains(c);
    let value = value.split('#').next()?.trim().trim_matches(['"', '\'']);
    (key.contains('.') && key.chars().all(is_in_key)).then_some((key, value))
}
