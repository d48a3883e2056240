//! Finds out why the image of a service cannot be pulled or built, as far as its name and the commands
//! of its Dockerfile show it.

use super::called_script::file_name;
use super::connector_jars::connector_faults;
use super::container_fault::FaultKind;
use super::image::ImageVersion;
use super::image_fault::ImageFault;
use super::plugin_jar::absent_copied_jar;
use super::published_images::{official_version, unpublished_tag};
use super::template::contains_any;
use crate::config::dockerfile::BuiltImage;

/// Each reason why the build or the jobs of an image fail. Those that end the build come first.
pub fn build_failures(image: &BuiltImage) -> Vec<FaultKind> {
    let Some(base) = official_version(&image.base) else {
        return Vec::new();
    };
    let refusals = [
        unpublished_tag(&image.base),
        existing_user(image),
        missing_pip(image),
        shell_in_copy(image),
    ];
    let refusals = refusals.into_iter().flatten().map(FaultKind::FailingBuild);
    refusals
        .chain(absent_jar(image, &base))
        .chain(connector_faults(image, &base))
        .collect()
}

/// Docker takes each word of a `COPY` for a path, also `||`.
pub fn shell_in_copy(image: &BuiltImage) -> Option<ImageFault> {
    let mut copies = image.copies.iter();
    copies
        .any(|copy| copy.source == "||")
        .then_some(ImageFault::ShellInCopy)
}

/// Reports a command that adds the user or the group `flink`, which the base has.
fn existing_user(image: &BuiltImage) -> Option<ImageFault> {
    /// Programs that can remove or rename a user or a group.
    const REMOVING_PROGRAMS: [&str; 6] = [
        "delgroup", "deluser", "groupdel", "groupmod", "userdel", "usermod",
    ];

    let removes_user = |step: &String| contains_any(step, &REMOVING_PROGRAMS);
    if image.steps.iter().any(removes_user) {
        return None;
    }

    image.required_steps.iter().find_map(|step| {
        let words: Vec<&str> = step.split_whitespace().collect();
        let [program, options @ .., "flink"] = &words[..] else {
            return None;
        };
        needs_new_name(program, options).then(|| ImageFault::ExistingUser {
            program: (*program).to_owned(),
        })
    })
}

/// True if the word behind `options` is a user or a group that must not exist yet.
fn needs_new_name(program: &str, options: &[&str]) -> bool {
    /// The options of Debian's `adduser` and `addgroup` that take a value.
    const WITH_VALUE: [&str; 6] = [
        "--gecos",
        "--gid",
        "--home",
        "--ingroup",
        "--shell",
        "--uid",
    ];

    let forces =
        |option: &&str| *option == "--force" || !option.starts_with("--") && option.contains('f');
    match program {
        "groupadd" => !options.iter().any(forces),
        // In `useradd app -g flink`, the last word is a group.
        "useradd" => !matches!(options.last(), Some(&("-g" | "-G" | "--gid" | "--groups"))),
        // `adduser app flink` adds a user to the group, and `--system` accepts some existing names.
        "addgroup" | "adduser" => {
            let names = options.iter().filter(|word| !word.starts_with('-'));
            let values = options.iter().filter(|word| WITH_VALUE.contains(word));
            names.count() == values.count()
                && !options.contains(&"--system")
                && options.last().is_none_or(|last| !WITH_VALUE.contains(last))
        }
        _ => false,
    }
}

/// Reports a call of pip before any command that can install it. The base has no Python.
fn missing_pip(image: &BuiltImage) -> Option<ImageFault> {
    /// Parts of commands and paths that can bring pip.
    const INSTALLING_WORDS: [&str; 13] = [
        "$", "<", ".sh", "bash", "cat ", "xargs", "conda", "make", "path", "pip", "python", "tar ",
        "uv",
    ];

    let is_pip = |step: &&String| {
        ["pip ", "pip3 ", "python3 -m pip "]
            .iter()
            .any(|start| step.starts_with(start))
    };
    let call = image.required_steps.iter().find(is_pip)?;

    let mut earlier = image.steps.iter().take_while(|step| *step != call);
    let may_install = |step: &String| {
        step.is_empty()
            || step.starts_with(['.', '/'])
            || contains_any(&step.to_lowercase(), &INSTALLING_WORDS)
    };
    let mut copies = image.copies.iter();
    let may_be_copied = !image.stage_copies.is_empty()
        || copies.any(|copy| copy.target == "/" || copy.target.starts_with("/usr"));
    (!earlier.any(may_install) && !may_be_copied).then_some(ImageFault::MissingPip)
}

/// False if the last `cd` or `WORKDIR` before a step leads to another directory than `/opt/flink`.
fn runs_in_flink_home(image: &BuiltImage, step: &str) -> bool {
    let earlier = image.steps.iter().take_while(|other| *other != step);
    let directory = earlier.filter_map(|other| other.strip_prefix("cd ")).last();
    directory.is_none_or(|directory| directory.trim_end_matches('/') == "/opt/flink")
}

/// Reports the first jar that a command takes out of Flink's `opt`, although the base does not have it.
fn absent_jar(image: &BuiltImage, base: &ImageVersion) -> Option<FaultKind> {
    let copies = || image.copies.iter().chain(&image.stage_copies);
    if copies().any(|copy| copy.target.starts_with("/opt/flink/opt")) {
        return None;
    }

    image.required_steps.iter().find_map(|step| {
        let mut words = step.split_whitespace().filter(|w| !w.starts_with('-'));
        let (program, source) = (words.next()?, words.next()?.trim_matches('"'));
        let jar = file_name(source);
        let directory = source.strip_suffix(jar)?;
        let is_in_opt = directory == "/opt/flink/opt/"
            || ["./opt/", "opt/"].contains(&directory) && runs_in_flink_home(image, step);
        let is_literal = jar.ends_with(".jar") && !jar.contains(['*', '?', '{', '(', '[']);
        if !["cp", "mv"].contains(&program) || !is_in_opt || !is_literal {
            return None;
        }

        // An earlier command can download the jar.
        let mut earlier = image.steps.iter().take_while(|other| *other != step);
        let is_added = earlier.any(|other| other.contains(jar));
        absent_copied_jar(jar, base).filter(|_| !is_added)
    })
}
