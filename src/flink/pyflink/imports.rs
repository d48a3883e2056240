//! Finds imports of names that PyFlink does not have.

use super::names::{is_covered, module_with, versions_with};
use super::script::{Script, Statement, has_word, starts_with};
use super::tokens::PythonToken;
use crate::config::Span;
use crate::config::manifest::{FailingImport, PythonFault};
use crate::flink::Version;

/// Further names of a file are not checked.
const MOST_NAMES: usize = 200;

/// `versions` are sorted.
pub(super) fn failing_imports(
    script: &Script<'_>,
    versions: &[Version],
) -> Vec<(Span, PythonFault)> {
    let imports = script
        .statements
        .iter()
        .filter(|statement| starts_with(&statement.tokens, &["from", "pyflink"]));
    let names = imports
        .take(MOST_NAMES)
        .filter(|statement| !is_guarded(script, statement))
        .flat_map(imported_names);
    let mut faults: Vec<_> = names
        .take(MOST_NAMES)
        .filter_map(|(module, name)| {
            Some((name.place(), import_fault(module, name.text, versions)?))
        })
        .collect();

    // Several names with the same cure are one finding.
    faults.dedup_by(|(_, next), (_, first)| {
        let has_cure = first.available.is_some() || first.other_module.is_some();
        let is_same = has_cure
            && first.module == next.module
            && first.available == next.available
            && first.other_module == next.other_module;
        if is_same && first.name != next.name {
            first.name = format!("{}, {}", first.name, next.name);
        }
        is_same
    });
    faults
        .into_iter()
        .map(|(place, import)| (place, PythonFault::FailingImport(Box::new(import))))
        .collect()
}

/// With `try` or `if`, a job can support several versions. The caller of a function can have them,
/// too.
fn is_guarded<'a>(script: &Script<'a>, import: &Statement<'a>) -> bool {
    script
        .blocks_around(import)
        .any(|block| match block.word(0) {
            "class" | "def" => script.catches(&["ImportError", "ModuleNotFoundError"]),
            _ => !has_word(&block.tokens, &["__name__"]),
        })
}

/// Each name of `from MODULE import ...`, with the module.
fn imported_names<'a>(
    statement: &Statement<'a>,
) -> impl Iterator<Item = (String, PythonToken<'a>)> {
    let mut parts = statement.tokens[1..].split(|token| ["import", ";"].contains(&token.text));
    let module: String = parts
        .next()
        .unwrap_or_default()
        .iter()
        .map(|token| token.text)
        .collect();

    let items = parts
        .next()
        .unwrap_or_default()
        .split(|token| ["(", ",", ")"].contains(&token.text));
    items.filter_map(move |item| Some((module.clone(), *item.first()?)))
}

fn import_fault(module: String, name: &str, versions: &[Version]) -> Option<FailingImport> {
    // The message repeats both, so they must not be texts in quotes.
    let is_name = |text: &str| {
        text.len() < 100
            && text
                .chars()
                .all(|c| c.is_ascii_alphanumeric() || "._*".contains(c))
    };
    if !is_covered(&module, name) || !is_name(&module) || !is_name(name) {
        return None;
    }

    let newest = *versions.last()?;
    let available = versions_with(&module, name);
    let works = available
        .as_ref()
        .is_some_and(|range| versions.iter().any(|version| range.contains(version)));
    (!works).then(|| FailingImport {
        other_module: module_with(name, newest),
        name: name.to_owned(),
        version: newest.to_string(),
        module,
        available: available.map(|range| match range.into_inner() {
            (first, last) if first == last => first.to_string(),
            (first, last) => format!("{first} to {last}"),
        }),
    })
}
