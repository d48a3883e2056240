//! Finds options behind the first argument of the job. Flink gives them to the job, which does not know
//! them.

use super::arguments::{Role, bare_options};
use super::configured_container::ConfiguredContainer;
use super::container_fault::{BareEffect, ContainerFault, FaultKind, GivenToJob, LostArgument};
use super::container_start::ROLES;
use super::entry_point_options::count_own_arguments;
use super::flink_container::FlinkContainer;
use super::image::minor_release;
use super::leader_options::{ADDRESS, turns_on_ha};
use super::option_map::is_option_like;
use super::placed_text::PlacedText;
use super::process::ImageMaker;
use super::template::contains_any;
use crate::config::secrets::quotable_argument;

/// A message quotes at most this many characters of an argument.
const LONGEST_QUOTE: usize = 80;

/// What a container of Flink starts, with its arguments.
enum Start<'a> {
    Application(&'a [PlacedText]),
    SessionCluster(&'a [PlacedText]),
}

/// The first option that does not reach Flink, or the one with which the job loses its state.
pub(super) fn lost_argument(container: &FlinkContainer) -> Option<ContainerFault> {
    let words: Vec<PlacedText> = container
        .entrypoint
        .iter()
        .chain(&container.arguments)
        .cloned()
        .collect();
    if let Some(volume) = words.iter().skip(1).find(|word| is_volume(&word.text))
        && container.is_service()
        && ROLES.contains(&words[0].text.as_str())
    {
        let kind = FaultKind::LostArgument(LostArgument::Volume);
        return Some(ContainerFault::new(kind, volume.span));
    }

    let (argument, kind) = match read_start(&words)? {
        Start::Application(arguments) => lost_in_application(container, arguments)?,
        Start::SessionCluster(arguments) => lost_in_session(arguments)?,
    };
    Some(ContainerFault::new(
        FaultKind::LostArgument(kind),
        argument.span,
    ))
}

/// True for `./jars:/opt/flink/usrlib`.
fn is_volume(word: &str) -> bool {
    let paths = word.split_once(':');
    paths.is_some_and(|(source, target)| source.starts_with("./") && target.starts_with('/'))
}

fn read_start(words: &[PlacedText]) -> Option<Start<'_>> {
    let (first, others) = words.split_first()?;
    if first.text.ends_with("docker-entrypoint.sh") {
        return read_start(others);
    }

    let first_argument = others.first().map_or("", |word| word.text.as_str());
    let has_switch = ["start", "start-foreground", "disable-jemalloc"].contains(&first_argument);
    let arguments = &others[usize::from(has_switch)..];
    match first.text.rsplit('/').next()? {
        "standalone-job" | "standalone-job.sh" => Some(Start::Application(arguments)),
        "jobmanager" | "jobmanager.sh" => Some(Start::SessionCluster(arguments)),
        _ => None,
    }
}

fn lost_in_application<'a>(
    container: &FlinkContainer,
    arguments: &'a [PlacedText],
) -> Option<(&'a PlacedText, LostArgument)> {
    let version = container.image_version.as_ref();
    let is_official = container.image_maker == ImageMaker::Flink;
    let release = version.filter(|_| is_official);
    let release = release.and_then(|version| minor_release(&version.release));

    let of_job = &arguments[count_own_arguments(arguments, release)..];
    let first = of_job.first()?;
    let lost: Vec<(&PlacedText, &'static str)> = of_job
        .iter()
        .enumerate()
        .skip(1)
        .filter_map(|(index, word)| Some((word, option_name(word, of_job.get(index + 1))?)))
        .collect();

    let savepoint = lost.iter().find(|(_, name)| *name == "--fromSavepoint");
    let Some((argument, name)) = savepoint.or_else(|| lost.first()).copied() else {
        return savepoint_variable(of_job);
    };
    let known_elsewhere = count_own_arguments(of_job, None) > 0;
    let given = GivenToJob {
        option: if name == "-D" {
            property_text(argument)
        } else {
            name.to_owned()
        },
        first: quoted_text(first),
        loses_state: savepoint.is_some(),
        is_other_version: known_elsewhere,
    };
    Some((argument, LostArgument::GivenToJob(given)))
}

/// Finds `${SAVEPOINT:-}` behind the first argument of the job.
fn savepoint_variable(of_job: &[PlacedText]) -> Option<(&PlacedText, LostArgument)> {
    let (first, others) = of_job.split_first()?;
    others.iter().find_map(|word| {
        let variable = word.text.strip_prefix('$')?.trim_start_matches('{');
        let name = variable.trim_end_matches(['}', '-', ':']);
        let is_name = name.chars().all(|c| c.is_ascii_uppercase() || c == '_');

        // Another variable can be empty, or have options of Flink.
        let is_lost =
            is_name && contains_any(name, &["RESTORE", "SAVEPOINT"]) && !first.text.contains('$');
        let (name, first) = (name.to_owned(), quoted_text(first));
        is_lost.then_some((word, LostArgument::SavepointVariable { name, first }))
    })
}

/// A session cluster gets its jobs later, and ignores the options of a job.
fn lost_in_session(arguments: &[PlacedText]) -> Option<(&PlacedText, LostArgument)> {
    let mut words = arguments.iter().enumerate();
    words.find_map(|(index, word)| {
        let name = option_name(word, arguments.get(index + 1))?;
        let is_of_job = ["--job-classname", "--fromSavepoint"].contains(&name);
        let option = name.to_owned();
        is_of_job.then_some((word, LostArgument::NoJob { option }))
    })
}

/// Finds `key=value` without `-D` among the arguments for the start script of Flink's own image.
pub(super) fn option_without_flag(configured: ConfiguredContainer<'_>) -> Option<ContainerFault> {
    let container = configured.container;
    let process = container.process.as_ref()?;
    if process.image_maker != ImageMaker::Flink || process.is_prepared {
        return None;
    }

    let words = [&container.entrypoint[..], &container.arguments].concat();
    let is_role = |word: &PlacedText| ["jobmanager", "taskmanager"].contains(&word.text.as_str());
    // A job can read such arguments itself.
    let role_index = words
        .iter()
        .position(is_role)
        .filter(|_| process.role != Role::Application)?;
    let arguments = &words[role_index + 1..];

    let has_other_address = process.called_address.is_some()
        || configured.option(ADDRESS).is_some()
        || turns_on_ha(|key| configured.option(key))
        || !configured.shows_options();
    let effect_of = |index: usize, key: &str| match process.role {
        Role::JobManager if index < 2 => BareEffect::TakenForHost,
        Role::TaskManager if key == ADDRESS && !has_other_address => BareEffect::NoAddress,
        _ => BareEffect::Ignored,
    };
    let (index, key, effect) = bare_options(arguments)
        .map(|(index, key)| (index, key, effect_of(index, key)))
        .min_by_key(|(_, _, effect)| *effect == BareEffect::Ignored)?;

    let key = key.to_owned();
    let kind = FaultKind::LostArgument(LostArgument::WithoutFlag { key, effect });
    Some(ContainerFault::new(kind, arguments[index].span))
}

/// The option of Flink that an argument can only mean. A job can have other options with short names.
fn option_name(word: &PlacedText, next: Option<&PlacedText>) -> Option<&'static str> {
    let next_text = next.map_or("", |next| next.text.as_str());
    let (name, value) = word.text.split_once('=').unwrap_or((&word.text, next_text));
    let is_flink_id = value.len() == 32 && value.bytes().all(|byte| byte.is_ascii_hexdigit());
    match name {
        "--fromSavepoint" | "-fromSavepoint" => Some("--fromSavepoint"),
        "-s" if value.contains("savepoint") || value.contains("/chk-") => Some("--fromSavepoint"),
        "--allowNonRestoredState" => Some("--allowNonRestoredState"),
        "--job-classname" => Some("--job-classname"),
        "--job-id" | "-jid" if is_flink_id => Some("--job-id"),
        "-D" => is_property(next_text).then_some("-D"),
        _ => is_property(name.strip_prefix("-D")?).then_some("-D"),
    }
}

fn is_property(assignment: &str) -> bool {
    let key = assignment.split(['=', ':']).next().unwrap_or("");
    is_option_like(key)
}

/// Finds `-Dkey: value` in a command line for a shell: `bash -c "kubernetes-session.sh -Da.b: c"`. The
/// value is an argument of its own, and Flink reads nothing behind it.
pub(super) fn colon_in_command(container: &FlinkContainer) -> Option<ContainerFault> {
    let words = container.entrypoint.iter().chain(&container.arguments);
    let mut command_lines =
        words.filter(|word| word.text.contains(".sh ") && !word.text.starts_with('-'));
    command_lines.find_map(|line| {
        let mut keys = line.text.split_whitespace().filter_map(|word| {
            let key = word.strip_prefix("-D")?.strip_suffix(':')?;
            (!key.contains(['=', '"', '\'', '$'])).then_some(key)
        });
        let key = keys.next()?.to_owned();
        let others = keys.count();
        Some(ContainerFault::new(
            FaultKind::ColonInCommand { key, others },
            line.span,
        ))
    })
}

/// `-Dkey` for `-Dkey=value` and `-Dkey:value`. The value can be a secret.
fn property_text(word: &PlacedText) -> String {
    let name = word.text.split(['=', ':']).next().unwrap_or("");
    name.chars().take(LONGEST_QUOTE).collect()
}

/// `None` for an argument of the job that can be a secret.
fn quoted_text(word: &PlacedText) -> Option<String> {
    let text = quotable_argument(&word.text)?;
    Some(text.chars().take(LONGEST_QUOTE).collect())
}
