//! Finds streaming jobs that need more slots than the cluster of their compose file has.

use super::cluster_slots::{default_parallelism, may_get_more_slots, most_slots};
use super::compose_environment::ComposeEnvironment;
use super::containers::{DescribedContainer, read_text, services_of};
use super::job_code::brings_own_flink;
use super::job_commands::JobCommands;
use super::project_files::ProjectFiles;
use super::submitted_jobs::jobs_at_start;
use crate::config::manifest::{JobFault, SlotUse, SubmitCommand, contains_any, file_name};
use crate::flink::job_slots::{StreamingJobs, with_parallelism_number};
use crate::flink::job_source::without_comments;
use crate::io::Bounds;
use std::cell::LazyCell;
use std::collections::{BTreeMap, HashSet};
use std::path::Path;

/// A file of the repository with streaming jobs.
struct JobFile {
    name: String,
    jobs: StreamingJobs,
    /// True if the code has an address that only containers know: `"kafka:9092"`.
    calls_service: bool,
}

/// `sources` are the text of each job, with its name below `root`. `services` are those with Flink.
pub(super) fn too_few_slots(
    sources: impl Iterator<Item = (String, String)>,
    services: &[&DescribedContainer],
    root: &Path,
    bounds: &Bounds,
) -> Option<JobFault> {
    let compose_file = &services.first()?.path;
    let available = most_slots(compose_file, bounds)?;
    let all = services_of(compose_file, bounds);
    let host_names: HashSet<&str> = all
        .iter()
        .flat_map(|service| &service.host_names)
        .map(String::as_str)
        .collect();
    let files: Vec<JobFile> = sources
        .filter_map(|(name, text)| {
            JobFile::read(name, &job_code(&text, compose_file, root), &host_names)
        })
        .collect();
    let commands = LazyCell::new(|| JobCommands::around(compose_file, bounds));
    let project = LazyCell::new(|| ProjectFiles::below(root));

    // A job takes the default from its client, which can run in each of these services.
    let clients = services
        .iter()
        .filter(|service| !service.starts_task_manager());
    let default = clients
        .map(|client| default_parallelism(client, bounds))
        .min();
    let default = default
        .filter(|default| *default > 1 && commands.keep_default_parallelism())
        .unwrap_or(1);

    // People also upload jars in the web UI.
    let is_submitted = |file: &JobFile| {
        // The script of a service can change the default, but not the parallelism in a job.
        commands
            .is_submitted(file_name(&file.name))
            .unwrap_or(file.calls_service)
            || file.jobs.parallelism.is_some()
                && is_submitted_at_start(file, &files, services, bounds)
    };
    let too_large = files.iter().filter(|file| {
        file.slots(default) > available
            && is_submitted(file)
            && !brings_own_flink(&root.join(&file.name), &project)
    });
    let (needed, usage) = too_large
        .map(|file| (file.slots(default), file.usage()))
        .chain(slots_at_start(&files, services, default, bounds))
        .max_by_key(|(needed, _)| *needed)?;
    (needed > available && !may_get_more_slots(compose_file, &project)).then_some(
        JobFault::TooFewSlots {
            usage,
            needed,
            available,
        },
    )
}

/// True if a service submits `file` to the cluster when it starts, and can mean none of the other
/// `files`.
fn is_submitted_at_start(
    file: &JobFile,
    files: &[JobFile],
    services: &[&DescribedContainer],
    bounds: &Bounds,
) -> bool {
    let Some(job_manager) = services.iter().find(|service| service.starts_job_manager()) else {
        return false;
    };

    let mut commands = services
        .iter()
        .flat_map(|service| jobs_at_start(service, bounds));
    commands.any(|command| {
        let meant = files.iter().filter(|other| other.is_named_in(&command));
        command.is_for_cluster(&job_manager.host_names)
            && file.is_named_in(&command)
            && meant.count() == 1
    })
}

/// The code of a job without comments, and with its parallelism as a number if that is known.
fn job_code(text: &str, compose_file: &Path, root: &Path) -> String {
    let keeps_default = |variable: &str, default: &str| {
        let environment = ComposeEnvironment::of(compose_file, root);
        let compose_text = read_text(compose_file).unwrap_or_default();
        let mut values = compose_text
            .lines()
            .filter_map(|line| line.split_once(variable));

        values.all(|(_, value)| value.trim_matches([' ', ':', '=', '"', '\'']) == default)
            && !compose_text.contains("env_file")
            && !environment.is_in_env_file(variable)
            && !environment.may_assign(variable)
    };

    let with_number = with_parallelism_number(text, keeps_default);
    without_comments(with_number.as_deref().unwrap_or(text))
}

/// The slots of the jobs that the services submit when they start. `None` for less than two files.
fn slots_at_start(
    files: &[JobFile],
    services: &[&DescribedContainer],
    default: u32,
    bounds: &Bounds,
) -> Option<(u32, SlotUse)> {
    let job_manager = services
        .iter()
        .find(|service| service.starts_job_manager())?;
    if files.len() < 2 || read_text(&job_manager.path)?.contains("profiles") {
        return None;
    }

    let mut started = BTreeMap::new();
    let commands = services
        .iter()
        .flat_map(|service| jobs_at_start(service, bounds));
    for command in commands.filter(|command| command.is_for_cluster(&job_manager.host_names)) {
        let meant: Vec<&JobFile> = files
            .iter()
            .filter(|file| file.is_named_in(&command))
            .collect();
        if let [file] = meant[..] {
            started.insert(&file.name, file);
        }
    }

    let needed = started
        .values()
        .map(|file| file.slots(default))
        .fold(0, u32::saturating_add);
    let count = started
        .values()
        .map(|file| file.jobs.count)
        .fold(0, u32::saturating_add);
    (started.len() > 1).then_some((needed, SlotUse::JobsAtStart { count }))
}

impl JobFile {
    fn read(name: String, code: &str, host_names: &HashSet<&str>) -> Option<Self> {
        // In a container, no other server is on localhost.
        let calls_localhost = contains_any(code, &["localhost:", "127.0.0.1:"])
            && !contains_any(code, &["getenv", "environ."]);
        let mut addresses = code.split('"').filter_map(|text| text.split_once(':'));
        let calls_service = addresses.any(|(host, _)| host_names.contains(host));

        let jobs = if name.ends_with(".sql") {
            StreamingJobs::of_sql(code)
        } else {
            StreamingJobs::of_program(code)
        };
        jobs.filter(|_| calls_service || !calls_localhost)
            .map(|jobs| Self {
                name,
                jobs,
                calls_service,
            })
    }

    fn slots(&self, default_parallelism: u32) -> u32 {
        self.jobs
            .parallelism
            .unwrap_or(default_parallelism)
            .saturating_mul(self.jobs.count)
    }

    fn usage(&self) -> SlotUse {
        let job_file = self.name.clone();
        match self.jobs {
            StreamingJobs {
                count: 1,
                parallelism: Some(_),
            } => SlotUse::OwnParallelism { job_file },
            StreamingJobs {
                count: 1,
                parallelism: None,
            } => SlotUse::DefaultParallelism { job_file },
            StreamingJobs { count, .. } => SlotUse::Inserts { job_file, count },
        }
    }

    fn is_named_in(&self, command: &SubmitCommand) -> bool {
        let path = Path::new(&self.name);
        let class = command.jar_job().and_then(|job| job.class);
        class.is_some_and(|class| path.with_extension("").ends_with(class.replace('.', "/")))
            || command
                .job_file()
                .is_some_and(|file| path.ends_with(file_name(file)))
    }
}
