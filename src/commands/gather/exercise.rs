//! Tells the commands in a page that should work as they are from those for a job that the reader
//! writes.

use super::small_file::read_text;
use crate::config::manifest::contains_any;
use std::path::Path;

/// Parts of names that stand for any job, in lower case.
const PLACEHOLDER_TEXTS: [&str; 10] = [
    "class", "example", "file", "foo", "my", "name", "new_", "script", "xx", "your",
];

/// Signs of a page that teaches, in lower case.
const TEACHING_TEXTS: [&str; 8] = [
    "assignment",
    "exercise",
    "for example",
    "homework",
    "tutorial",
    "workshop",
    "your job",
    "your own",
];

/// True if `script` is a page, and its reader may have to write the file or class with this name.
pub(super) fn may_be_exercise(script: &Path, name: &str) -> bool {
    if !is_page(script) {
        return false;
    }

    // `QueryX` stands for `Query1` and `Query2`.
    let ends_with_variable = name
        .strip_suffix('X')
        .is_some_and(|start| start.ends_with(char::is_lowercase));
    let name = name.to_lowercase();
    let stem = name.split('.').next().unwrap_or("");
    let is_placeholder = ends_with_variable
        || contains_any(&stem.replace("mysql", ""), &PLACEHOLDER_TEXTS)
        || ["app", "job", "main", "query"].contains(&stem);

    let text = read_text(script)
        .unwrap_or_default()
        .to_lowercase()
        .replace('\r', "")
        .replace("\\\n", " ");
    let is_explained = text
        .lines()
        .any(|line| line.contains(&name) && !line.contains(" exec "));
    !script.ends_with("README.md")
        || is_placeholder
        || is_explained
        || contains_any(&text, &TEACHING_TEXTS)
}

pub(super) fn is_page(path: &Path) -> bool {
    path.extension()
        .is_some_and(|end| end.eq_ignore_ascii_case("md"))
}

#[cfg(test)]
mod tests {
    use super::may_be_exercise;
    use std::path::Path;

    #[test]
    fn a_single_x_stands_for_a_number() {
        let page = Path::new("nowhere/README.md");
        assert!(may_be_exercise(page, "QueryX"));
        assert!(!may_be_exercise(page, "RatesFX"));
    }
}
