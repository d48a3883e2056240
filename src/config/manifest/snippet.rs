//! Recognises manifests that only show what to add to other ones.

use super::template::contains_any;

/// True if the first comment of a file has a line such as `# Add these annotations to your pods`.
pub fn is_snippet(text: &str) -> bool {
    let header = text.lines().take_while(|line| line.starts_with('#'));
    header.map(str::to_lowercase).any(|line| {
        line.split_once("to your ").is_some_and(|(start, target)| {
            contains_any(start, &["add these", "add this"])
                && !contains_any(start, &["deployment", "file", "manifest", "statefulset"])
                && contains_any(target, &["deployment", "pod", "statefulset"])
        })
    })
}
