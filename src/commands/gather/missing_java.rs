//! Finds images that start a PyFlink job without Java.

use super::copy_source::path_in_context;
use super::files_around::{any_file_around, is_yaml};
use super::small_file::read_text;
use crate::config::docker_hub::name_on_hub;
use crate::config::dockerfile::{BuiltImage, command_words};
use crate::config::manifest::{contains_any, file_name};
use crate::io::Bounds;
use std::path::Path;

/// True if an image has only Python, and its command is a script that starts Flink's JVM.
pub(super) fn starts_job_without_java(
    dockerfile: &Path,
    image: &BuiltImage,
    bounds: &Bounds,
) -> bool {
    name_on_hub(&image.base).starts_with("python:")
        && !may_install_java(image)
        && started_script(dockerfile, image, bounds).is_some_and(|script| needs_java(&script))
        && !may_mount_java(dockerfile, bounds)
}

fn may_mount_java(dockerfile: &Path, bounds: &Bounds) -> bool {
    bounds.real_path(dockerfile).is_some_and(|path| {
        any_file_around(&path, bounds, is_yaml, |text| text.contains("JAVA_HOME"))
    })
}

fn may_install_java(image: &BuiltImage) -> bool {
    const JAVA_TEXTS: [&str; 21] = [
        "(", " ant ", ".deb", ".sh ", ".tar", ".tgz", "<", "cat ", "conda", "corretto", "gradle",
        "java", "jdk", "jre", "jvm", "mamba", "maven", "scala", "sdkman", "xargs", "zulu",
    ];

    let paths = image
        .copies
        .iter()
        .flat_map(|copy| [&copy.source, &copy.target]);
    let mut texts = image
        .steps
        .iter()
        .chain(paths)
        .filter(|text| !text.contains("astral.sh/uv"));
    let is_own_program = |step: &String| {
        [".", "/", "bash ", "make", "sh "]
            .iter()
            .any(|start| step.starts_with(start))
    };

    !image.stage_copies.is_empty()
        || image.steps.iter().any(is_own_program)
        || texts.any(|text| {
            text.is_empty() || contains_any(&format!("{text} ").to_lowercase(), &JAVA_TEXTS)
        })
}

/// The text of `job.py` for `CMD python job.py`, if it is copied from the Dockerfile's directory.
fn started_script(dockerfile: &Path, image: &BuiltImage, bounds: &Bounds) -> Option<String> {
    let command = command_words(image.entrypoint.as_ref().or(image.command.as_ref())?).join(" ");
    let mut words = command.trim_start_matches("/bin/sh -c").split_whitespace();
    words
        .next()
        .filter(|program| program.starts_with("python"))?;
    let script = words
        .find(|word| *word != "-u")
        .filter(|word| word.ends_with(".py"))?;

    let in_image = Path::new(&image.directory).join(script);
    image.copies.iter().rev().find_map(|copy| {
        let below_target = in_image.strip_prefix(&copy.target).ok()?;
        let mut path = dockerfile.parent()?.join(path_in_context(&copy.source));
        if file_name(&copy.source) != file_name(script) {
            path.extend(below_target);
        }
        bounds.contain(&path).then(|| read_text(&path))?
    })
}

/// An indented import can be optional, and a script that names Java can download it.
fn needs_java(script: &str) -> bool {
    let creates_environment = |line: &str| {
        let code = line.split('#').next().unwrap_or(line);
        contains_any(
            code,
            &[".get_execution_environment(", "TableEnvironment.create("],
        )
    };

    script.lines().any(|line| line.starts_with("from pyflink"))
        && script.lines().any(creates_environment)
        && !contains_any(script, &["JAVA_HOME", "PYFLINK_GATEWAY_PORT", "jdk"])
}
