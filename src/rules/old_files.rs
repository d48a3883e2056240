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
    let has_new_sizes = is_set(&[
        "jobmanager.memory.process.size",
        "taskmanager.memory.process.size",
        "taskmanager.memory.flink.size",
    ]);
    let is_old = !subject.is_release_sure()
        && !has_new_sizes
        && is_set(&["jobmanager.heap.mb", "taskmanager.heap.mb"]);

    // `rest.port` came with 1.5.
    let web_port = config.get("jobmanager.web.port");
    let web_port = web_port.filter(|_| !is_set(&["rest.port"]));
    let old_option = web_port.or_else(|| config.get("taskmanager.memory.fraction"));
    old_option.filter(|_| is_old)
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
