//! Finds Dockerfiles that install `pyflink`. On PyPI, that is another project than PyFlink, and its only
//! version is 1.0. PyFlink's package is `apache-flink`.

use super::containers::{DescribedContainer, normalized, read_text};
use super::copy_source::path_in_context;
use crate::config::manifest::{ImageFault, file_name};
use crate::io::Bounds;

/// Further files with requirements are not read.
const MOST_FILES: usize = 5;

/// Reports the package if pip gets it as an argument, or from a file that the Dockerfile copies.
pub(super) fn other_package(container: &DescribedContainer, bounds: &Bounds) -> Option<ImageFault> {
    let image = container.built_image.as_ref()?;
    let arguments: Vec<&str> = image
        .required_steps
        .iter()
        .filter_map(|step| pip_arguments(step))
        .flat_map(str::split_whitespace)
        .collect();
    let files: Vec<String> = arguments
        .windows(2)
        .filter(|pair| ["-r", "--requirement"].contains(&pair[0]))
        .take(MOST_FILES)
        .filter_map(|pair| copied_text(container, file_name(pair[1]), bounds))
        .collect();

    let lines = files.iter().flat_map(|text| text.lines());
    let requirements: Vec<String> = arguments.into_iter().chain(lines).map(compact).collect();
    // Another index can have another package under this name.
    let has_other_index = |text: &String| text.contains("index-url") || text.contains("find-links");
    if requirements.iter().chain(&image.steps).any(has_other_index) {
        return None;
    }

    let versions = requirements.iter().find_map(|text| versions_of(text))?;
    if excludes_only_version(versions) {
        return Some(ImageFault::NoSuchPyflink);
    }
    let mut all = requirements.iter().chain(&image.steps);
    let has_right_one = all.any(|text| text.replace('_', "-").contains("apache-flink"));
    (!has_right_one).then_some(ImageFault::OtherPyflink)
}

/// The words behind `pip install`.
fn pip_arguments(step: &str) -> Option<&str> {
    let (program, arguments) = step.split_once(" install ")?;
    let mut words = program.split_whitespace().map(file_name);
    words
        .any(|word| word.starts_with("pip"))
        .then_some(arguments)
}

/// The text of the only file with this name that the Dockerfile copies by its name.
fn copied_text(container: &DescribedContainer, name: &str, bounds: &Bounds) -> Option<String> {
    let copies = container.built_image.as_ref()?.copies.iter();
    let same_name: Vec<_> = copies
        .filter(|copy| file_name(&copy.source) == name)
        .collect();
    let [copy] = same_name[..] else {
        return None;
    };

    let context = &container.build.as_ref()?.context;
    let relative = format!("{context}/{}", path_in_context(&copy.source));
    let path = normalized(&container.path.with_file_name(relative));
    bounds.contain(&path).then(|| read_text(&path))?
}

/// `pyflink==1.18` for `"PyFlink == 1.18"  # for the jobs`.
fn compact(requirement: &str) -> String {
    let text = requirement.split('#').next().unwrap_or("");
    text.to_lowercase().replace([' ', '"', '\''], "")
}

/// `==1.18` for `pyflink==1.18`. `None` for another package, and for one with a URL or a condition.
fn versions_of(requirement: &str) -> Option<&str> {
    let rest = requirement.strip_prefix("pyflink")?;
    let is_plain = rest.is_empty() || rest.starts_with(['=', '>', '~']) && !rest.contains(';');
    is_plain.then_some(rest)
}

/// True for `==1.18.1` and `>=2`, which version 1.0 does not satisfy.
fn excludes_only_version(versions: &str) -> bool {
    let first = versions
        .trim_start_matches(['=', '>', '~'])
        .split(',')
        .next();
    let numbers = first
        .unwrap_or("")
        .split('.')
        .map_while(|part| part.parse().ok());
    let numbers: Vec<u32> = numbers.collect();
    matches!(numbers[..], [(2..), ..] | [1, (1..), ..])
}
