//! Recognises configurations for Flink versions before 1.12, whose options fctl does not know.

use super::Subject;
use crate::config::Entry;
use crate::report::Diagnostic;

/// The option that suggests that the file is for a version before 1.12. `None` for other files.
///
/// Flink's own file had the old heap sizes and the old web port together up to 1.4, and 1.10 removed
/// `taskmanager.memory.fraction`. Later versions still read the sizes and the port as old names,
/// so they do not prove one version: vendors kept them in their files for 1.7.
pub(super) fn find_old_option<'a>(subject: &Subject<'a>) -> Option<&'a Entry> {
    let config = subject.config;
    let is_set = |keys: &[&str]| keys.iter().any(|key| config.get(key).is_some());
    let has_new_options = is_set(&[
        "rest.port",
        "jobmanager.memory.process.size",
        "taskmanager.memory.process.size",
        "taskmanager.memory.flink.size",
    ]);
    let is_old = !subject.is_release_sure()
        && !has_new_options
        && is_set(&["jobmanager.heap.mb", "taskmanager.heap.mb"]);
    let mut old_options = ["jobmanager.web.port", "taskmanager.memory.fraction"].into_iter();
    old_options
        .find_map(|key| config.get(key))
        .filter(|_| is_old)
}

/// Removes findings about options if the file is for a version that fctl does not know.
pub(super) fn silence(subject: &Subject<'_>, diagnostics: &mut Vec<Diagnostic>) {
    if find_old_option(subject).is_none() {
        return;
    }
    diagnostics.retain(|finding| {
        let is_about_syntax = finding.rule.starts_with("CF") || finding.rule == "KY006";
        // For such a file, KY003 reports only the version.
        is_about_syntax || finding.rule == "KY003"
    });
}
