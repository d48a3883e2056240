//! Finds out why the image of a service cannot be pulled or built, as far as its name and the commands
//! of its Dockerfile show it.

use super::called_script::file_name;
use super::container_fault::{FaultKind, ImageFault};
use super::derived_image::DerivedImage;
use super::image::{ImageVersion, minor_release};
use super::plugin_jar::{absent_copied_jar, exceeded_release};
use super::process::ImageMaker;
use super::template::contains_any;
use super::workload::image_maker;
use crate::config::dockerfile::BuiltImage;

/// Why a Dockerfile that is based on an image of the Flink project cannot be built, or gives an image
/// whose jobs fail.
pub fn build_failure(image: &BuiltImage) -> Option<FaultKind> {
    build_failures(image)
        .into_iter()
        .next()
        .map(|kind| match kind {
            FaultKind::FailingBuild(fault) => fault.into(),
            other => other,
        })
}

/// Each reason why the build or the jobs of an image fail. Those that end the build come first.
pub(super) fn build_failures(image: &BuiltImage) -> Vec<FaultKind> {
    let Some(base) = official_version(&image.base) else {
        return Vec::new();
    };
    let refusals = [
        unpublished_tag(&image.base),
        existing_user(image),
        missing_pip(image),
        shell_in_copy(image),
    ];
    let of_jars = [
        absent_jar(image, &base),
        old_connector(image, &base).or_else(|| thin_connector(image)),
    ];
    let refusals = refusals.into_iter().flatten().map(FaultKind::FailingBuild);
    refusals.chain(of_jars.into_iter().flatten()).collect()
}

/// Docker takes each word of a `COPY` for a path, also `||`.
pub fn shell_in_copy(image: &BuiltImage) -> Option<ImageFault> {
    let mut copies = image.copies.iter();
    copies
        .any(|copy| copy.source == "||")
        .then_some(ImageFault::ShellInCopy)
}

pub(super) fn official_version(image: &str) -> Option<ImageVersion> {
    let version = ImageVersion::of(image).filter(|version| version.is_official);
    version.filter(|_| image_maker(image) == Some(ImageMaker::Flink))
}

/// Reports a tag with a patch release, or a version of Java or Scala, that flink-docker never had.
pub(super) fn unpublished_tag(image: &str) -> Option<ImageFault> {
    let version = official_version(image).filter(|_| !image.contains(['$', '@']))?;
    let release = minor_release(&version.release)?;
    if let Some(last) = exceeded_release(&version.release) {
        let image = version.image;
        return Some(ImageFault::UnpublishedRelease { image, last });
    }

    let is_unpublished = |part: &&str| match *part {
        "java17" => release < (1, 18),
        "java21" => release < (1, 20),
        "java8" => release > (2, 0),
        "scala_2.11" => release > (1, 14),
        "scala_2.13" => true,
        _ => false,
    };

    let part = version.image.split('-').find(is_unpublished)?;
    Some(ImageFault::UnpublishedTag {
        image: version.image.clone(),
        part: part.to_owned(),
    })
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
        let [program @ ("groupadd" | "useradd"), options @ .., "flink"] = &words[..] else {
            return None;
        };
        // In `useradd app -g flink`, the last word is a group.
        let is_group = matches!(options.last(), Some(&("-g" | "-G" | "--gid" | "--groups")));
        let is_forced = options.iter().any(|option| {
            *option == "--force" || !option.starts_with("--") && option.contains('f')
        });
        let is_allowed = is_group || *program == "groupadd" && is_forced;
        (!is_allowed).then(|| ImageFault::ExistingUser {
            program: (*program).to_owned(),
        })
    })
}

/// Reports a call of pip before any command that can install it. The base has no Python.
fn missing_pip(image: &BuiltImage) -> Option<ImageFault> {
    /// Parts of commands and paths that can bring pip.
    const INSTALLING_WORDS: [&str; 13] = [
        "$", "<", ".sh", "bash", "cat ", "xargs", "conda", "make", "path", "pip", "python", "tar ",
        "uv",
    ];

    let is_pip = |step: &&String| step.starts_with("pip ") || step.starts_with("pip3 ");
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

/// Reports a connector for Kafka that a command downloads into an image with a Flink that is too new for it.
fn old_connector(image: &BuiltImage, base: &ImageVersion) -> Option<FaultKind> {
    let is_flink_2 = base.is_latest() || minor_release(&base.release)? >= (2, 0);
    let lacks_guava =
        !is_flink_2 && minor_release(&base.release)? >= (1, 18) && !may_add_guava(image);
    let words = image
        .steps
        .iter()
        .flat_map(|step| step.split([' ', '"', '\'']));
    let jars: Vec<&str> = words
        .filter(|word| word.contains("://"))
        .map(file_name)
        .filter(|name| name.contains("connector-kafka") && name.starts_with("flink-"))
        .collect();

    // `flink-sql-connector-kafka-1.17.1.jar`, and later `flink-sql-connector-kafka-3.2.0-1.19.jar`.
    let is_old = |jar: &&str| {
        let version = jar.strip_suffix(".jar").and_then(|n| n.rsplit('-').next());
        is_flink_2 && version.is_some_and(|version| version.starts_with("1."))
            || lacks_guava && contains_any(jar, &NEED_OLD_GUAVA)
    };
    let jar = jars.first().filter(|_| jars.iter().all(is_old))?;
    Some(FaultKind::OldConnector {
        jar: (*jar).to_owned(),
        image: base.image.clone(),
        is_flink_2,
    })
}

/// Reports `flink-connector-kafka` in `lib`, if nothing can put the client of Kafka beside it.
fn thin_connector(image: &BuiltImage) -> Option<FaultKind> {
    /// Parts of commands that can bring the client, or jars whose names they do not show.
    const CLIENT_WORDS: [&str; 12] = [
        " -i ",
        "--input-file",
        "read ",
        "*.jar",
        "cdc",
        "classpath",
        "gradle",
        "kafka-clients",
        "mvn ",
        "sql-connector-kafka",
        "tar ",
        "xargs",
    ];
    const LIB_WORDS: [&str; 3] = ["/flink/lib", " lib", " ./lib"];

    let derived = DerivedImage::of(image)
        .filter(|derived| derived.shows_changes() && !derived.mentions(&CLIENT_WORDS))?;
    let mut copies = image.copies.iter().chain(&image.stage_copies);
    if copies.any(|copy| {
        copy.target.contains(LIB_WORDS[0])
            && !file_name(&copy.source).starts_with("flink-connector-")
    }) {
        return None;
    }

    let mut for_lib = derived
        .texts()
        .filter(|text| contains_any(text, &LIB_WORDS) && !text.starts_with("rm "));
    for_lib.find_map(|text| {
        let mut names = text.split([' ', '"', '\'']).map(file_name);
        let jar = names
            .find(|name| name.starts_with("flink-connector-kafka") && name.ends_with(".jar"))?;
        Some(FaultKind::ThinConnector {
            jar: jar.to_owned(),
        })
    })
}

/// Parts of the names of connectors that write with the Guava 30 of Flink 1.17 and older.
const NEED_OLD_GUAVA: [&str; 5] = [
    "kafka-1.15.",
    "kafka-1.16.",
    "kafka-1.17.0",
    "kafka-1.17.1",
    "kafka-3.0.0-1.17",
];

/// True if another jar can bring the old Guava. The connectors of Flink CDC contain it.
fn may_add_guava(image: &BuiltImage) -> bool {
    let mut copies = image.copies.iter().chain(&image.stage_copies);
    copies.any(|copy| copy.target.contains("lib"))
        || image
            .steps
            .iter()
            .any(|step| contains_any(step, &["flink-shaded-guava", "-cdc"]))
}
