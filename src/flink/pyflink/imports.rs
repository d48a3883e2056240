//! Finds imports of names that PyFlink does not have.

use super::names::{is_covered, module_with, range_text, versions_with};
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
    let names = script
        .at_most(MOST_NAMES, imports)
        .filter(|statement| !is_guarded(script, statement))
        .flat_map(imported_names);
    let mut faults: Vec<_> = script
        .at_most(MOST_NAMES, names)
        .filter_map(|(module, item)| {
            Some((item.first()?.place(), import_fault(module, item, versions)?))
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
            first.name_with_alias = format!("{}, {}", first.name_with_alias, next.name_with_alias);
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
pub(super) fn is_guarded<'a>(script: &Script<'a>, statement: &Statement<'a>) -> bool {
    script
        .blocks_around(statement)
        .any(|block| match block.word(0) {
            "class" | "def" => script.catches(&["ImportError", "ModuleNotFoundError"]),
            _ => !has_word(&block.tokens, &["__name__"]),
        })
}

/// Each `NAME` or `NAME as ALIAS` of `from MODULE import ...`, with the module.
fn imported_names<'a>(
    statement: &'a Statement<'a>,
) -> impl Iterator<Item = (String, &'a [PythonToken<'a>])> {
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
    items
        .filter(|item| !item.is_empty())
        .map(move |item| (module.clone(), item))
}

fn import_fault(
    module: String,
    item: &[PythonToken<'_>],
    versions: &[Version],
) -> Option<FailingImport> {
    let words: Vec<&str> = item.iter().take(3).map(|token| token.text).collect();
    let name = *words.first()?;

    // The finding repeats these words, so they must not be texts in quotes.
    let is_name = |text: &str| {
        text.len() < 100
            && text
                .chars()
                .all(|c| c.is_ascii_alphanumeric() || "._*".contains(c))
    };
    if !is_covered(&module, name) || !is_name(&module) || !words.iter().all(|word| is_name(word)) {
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
        name_with_alias: words.join(" "),
        version: newest.to_string(),
        module,
        available: available.map(range_text),
    })
}
