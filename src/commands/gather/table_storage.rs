//! Finds tables whose files a TaskManager cannot read or write.
//! `tests/oracle/table_storage.rs` checks each mistake on a real cluster.

use super::containers::{DescribedContainer, read_text};
use super::files_around::has_extension;
use super::job_placement::JobPlacement;
use super::merged_compose::may_be_overridden;
use super::project_files::{ProjectFiles, skip_for_submodules};
use super::repository_lines::joined_text;
use crate::config::manifest::{
    AWS_REGION_VARIABLES, DerivedImage, JobFault, StorageMistake, contains_any,
};
use crate::flink::job_source::without_comments;
use crate::flink::table_storage::{Lake, connector_tables, lakes, plain_tables, streamed_s3_table};
use crate::io::Bounds;
use std::collections::HashSet;
use std::path::{Path, PathBuf};

/// For each mistake, the text of the repository is searched again.
const MOST_MISTAKES: usize = 20;

/// Where a job keeps the files of its tables.
struct JobStorage {
    job_file: String,
    lakes: Vec<Lake>,
    streamed_s3_table: Option<String>,
}

/// A mistake that a job and the TaskManager show by themselves. Other files can still refute it.
struct Suspicion<'a> {
    job_file: &'a str,
    lake: Option<&'a Lake>,
    mistake: StorageMistake,
}

/// `jobs` are the name below `root` and the text of each job. `services` are those with Flink.
pub(super) fn unusable_table_storage(
    jobs: impl Iterator<Item = (String, String)>,
    services: &[&DescribedContainer],
    root: &Path,
    bounds: &Bounds,
) -> Option<JobFault> {
    let task_manager = services.iter().find(|c| c.starts_task_manager())?;
    let jobs: Vec<JobStorage> = jobs.map(JobStorage::read).collect();
    let suspicions = jobs.iter().flat_map(|job| job.suspicions(task_manager));
    let suspicions: Vec<_> = suspicions.take(MOST_MISTAKES).collect();
    if suspicions.is_empty() || may_be_overridden(&task_manager.path, bounds) {
        return None;
    }

    let placement = JobPlacement::of(services, bounds)?;
    let all_text = joined_text(root);
    let all_text = Option::as_ref(&all_text)?;
    let files = ProjectFiles::below(root).texts(|_| true)?;
    let confirmed = suspicions.into_iter().find(|suspicion| {
        let path = root.join(suspicion.job_file);
        let is_meant = |lake| placement.is_submitted(&path) || !has_other_form(lake, &jobs);
        let mut lines = all_text.lines();

        placement.is_only_for_containers(&path)
            && suspicion
                .lake
                .is_none_or(|lake| is_meant(lake) && is_filled(lake, &files, &placement))
            && !lines.any(|line| may_correct(line.trim(), &suspicion.mistake, task_manager))
    })?;

    (!skip_for_submodules(root)).then(|| JobFault::UnusableStorage {
        job_file: confirmed.job_file.to_owned(),
        mistake: confirmed.mistake,
    })
}

impl JobStorage {
    fn read((job_file, text): (String, String)) -> Self {
        let code = without_comments(&text);
        Self {
            job_file,
            lakes: lakes(&code),
            streamed_s3_table: streamed_s3_table(&code),
        }
    }

    fn suspicions(&self, task_manager: &DescribedContainer) -> Vec<Suspicion<'_>> {
        let Some(process) = &task_manager.process else {
            return Vec::new();
        };

        let mut suspicions = Vec::new();
        let mut add = |lake, mistake| {
            let job_file = &self.job_file;
            suspicions.push(Suspicion {
                job_file,
                lake,
                mistake,
            });
        };
        for lake in &self.lakes {
            let owner = lake.name_text();
            if let Some(path) = lake.local_warehouse.clone()
                && !process.may_mount(&path)
                && !may_link_directories(task_manager)
            {
                add(
                    Some(lake),
                    StorageMistake::UnsharedWarehouse { owner, path },
                );
            } else if lacks_region(lake, task_manager) {
                add(Some(lake), StorageMistake::NoRegion { owner });
            }
        }

        let plugins = process.plugins.as_deref().unwrap_or_default();
        let mut for_s3 = plugins.iter().filter(|jar| jar.contains("s3")).peekable();
        if let Some(table) = self.streamed_s3_table.clone()
            && for_s3.peek().is_some()
            && for_s3.all(|jar| jar.contains("presto"))
        {
            add(None, StorageMistake::OnlyPresto { table });
        }
        suspicions
    }
}

/// True if a job defines the same name with another storage. One of the two is for other machines.
fn has_other_form(lake: &Lake, jobs: &[JobStorage]) -> bool {
    let mut others = jobs.iter().flat_map(|job| &job.lakes);
    others.any(|other| other.name == lake.name && other != lake)
}

/// A catalog is often created in one file, and filled in another one. `files` are those of the
/// repository, with their texts.
fn is_filled(lake: &Lake, files: &[(PathBuf, String)], placement: &JobPlacement) -> bool {
    if lake.is_table {
        return true;
    }

    let users: Vec<_> = files
        .iter()
        .filter(|(_, text)| lake.is_catalog_in(text))
        .collect();
    if users.is_empty() {
        return false;
    }

    // A table of the catalog can have the name of a source.
    let with_connector = files
        .iter()
        .filter(|(_, text)| text.contains("'connector'"));
    let mut foreign_tables: HashSet<String> = with_connector
        .flat_map(|(_, text)| connector_tables(&without_comments(text)))
        .collect();
    for name in users
        .iter()
        .flat_map(|(_, text)| plain_tables(&without_comments(text)))
    {
        foreign_tables.remove(&name);
    }
    let fills_catalog = |(_, text): &(PathBuf, String)| {
        lake.may_be_filled_by(&without_comments(text), &foreign_tables)
    };

    // After `USE CATALOG` in the client's first file, other files need not name the catalog. The
    // containers often also get the SQL that fills a database with `VALUES`.
    let is_for_client = |(path, text): &&(PathBuf, String)| {
        if !has_extension(path, &["sql"]) {
            return text.contains("sql-client");
        }
        placement.is_submitted(path)
            || contains_any(text, &["SELECT", "select"]) && placement.is_only_for_containers(path)
    };
    users
        .into_iter()
        .chain(files.iter().filter(is_for_client))
        .any(fills_catalog)
}

/// True if the image or the command can make a directory a link to a volume.
fn may_link_directories(service: &DescribedContainer) -> bool {
    !service.volumes.is_empty() && may_mention(service, &["ln -s"])
}

fn lacks_region(lake: &Lake, service: &DescribedContainer) -> bool {
    lake.needs_region
        && (!lake.is_rest || has_only_plain_rest_server(&service.path))
        && !service.variables.may_have_aws_region
        && !may_mention(service, &AWS_REGION_VARIABLES)
}

/// True if the compose file starts Iceberg's own server for REST catalogs, which sends no region.
/// Iceberg's `RESTCatalogServer` 1.10 was tried by hand, and Tabular's image has the same code.
fn has_only_plain_rest_server(compose_file: &Path) -> bool {
    const PLAIN_IMAGES: [&str; 2] = ["apache/iceberg-rest-fixture", "tabulario/iceberg-rest"];
    const OTHER_SERVERS: [&str; 4] = ["gravitino", "lakekeeper", "nessie", "polaris"];

    let text = without_comments(&read_text(compose_file).unwrap_or_default());
    contains_any(&text, &PLAIN_IMAGES) && !contains_any(&text, &OTHER_SERVERS)
}

/// True also if the service has a start script or an image that fctl does not know.
fn may_mention(service: &DescribedContainer, texts: &[&str]) -> bool {
    let derived = service.built_image.as_ref().and_then(DerivedImage::of);
    let is_known =
        service.has_official_image || derived.is_some_and(DerivedImage::keeps_start_script);
    let dockerfile = service.dockerfile.as_deref().and_then(read_text);

    let mut words = service.variables.command.iter().chain(&dockerfile);
    !is_known || service.variables.has_entrypoint || words.any(|word| contains_any(word, texts))
}

/// True if a line of the repository can make the job work nevertheless.
fn may_correct(line: &str, mistake: &StorageMistake, task_manager: &DescribedContainer) -> bool {
    // The client then runs the job itself.
    if line.contains("execution.target") && line.contains("local") {
        return true;
    }

    match mistake {
        StorageMistake::UnsharedWarehouse { .. } => {
            line.contains("fs.default-scheme") || may_start_client_in(task_manager, line)
        }
        StorageMistake::NoRegion { .. } => contains_any(
            line,
            &[
                "ALTER CATALOG",
                "aws.region",
                ".aws/",
                "/.aws",
                "configure set region",
            ],
        ),
        StorageMistake::OnlyPresto { .. } => {
            contains_any(line, &["execution.type", "runtime-mode"])
                && contains_any(line, &["$", "BATCH", "batch"])
        }
    }
}

/// True if a command opens the SQL client or a shell in the container of a service.
fn may_start_client_in(service: &DescribedContainer, line: &str) -> bool {
    let mut names = service.host_names.iter();
    line.contains(" exec ")
        && (line.contains("sql-client") || line.ends_with("sh"))
        && names.any(|name| line.contains(name))
}
