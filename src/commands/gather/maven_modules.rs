//! Finds jobs that the Maven build of their repository leaves out.

use super::files_around::{is_script, is_yaml};
use super::project_files::{MOST_FILES, ProjectFiles};
use super::small_file::read_text;
use std::path::{Path, PathBuf};

/// True if a `pom.xml` above a job has modules with other jobs, and no build, script or page names
/// the directory of this one.
pub(super) fn is_outside_modules(job: &Path, all_jobs: &[PathBuf], project: &ProjectFiles) -> bool {
    let mut builds = job
        .ancestors()
        .filter(|level| project.files.contains(&level.join("pom.xml")));
    let (Some(own), Some(outer)) = (builds.next(), builds.next()) else {
        return false;
    };

    let pom = read_text(&outer.join("pom.xml")).unwrap_or_default();
    let mut modules = pom
        .split("<module>")
        .skip(1)
        .take(MOST_FILES)
        .filter_map(|rest| Some(outer.join(rest.split_once('<')?.0.trim())));
    if !modules.any(|module| all_jobs.iter().any(|other| other.starts_with(&module))) {
        return false;
    }

    let name = own.file_name().unwrap_or_default().to_string_lossy();
    let can_build = |path: &Path| {
        is_script(path) || is_yaml(path) || path.ends_with("pom.xml") && !path.starts_with(own)
    };
    let names_directory =
        |path: &&PathBuf| read_text(path).is_some_and(|text| text.contains(&*name));
    project
        .select(can_build)
        .is_some_and(|files| !files.iter().any(names_directory))
}
