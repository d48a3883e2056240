//! Finds tables of Flink CDC that cannot read the database of their compose file.
//! `tests/oracle/databases.rs` checks each mistake with real servers.

use super::containers::{DescribedContainer, read_text};
use super::database_settings::DatabaseSettings;
use super::merged_compose::may_be_overridden;
use super::project_files::skip_for_submodules;
use crate::config::manifest::{
    ComposeDatabase, DatabaseKind, DatabaseMistake, JobFault, LAST_OLD_CDC, contains_any,
};
use crate::flink::cdc_tables::{CdcTable, cdc_tables};
use crate::flink::job_source::without_comments;
use crate::io::Bounds;
use std::path::Path;

/// From this version on, Flink CDC compares its time zone with that of MySQL.
const FIRST_CDC_WITH_ZONE_CHECK: (u32, u32) = (2, 3);

/// For each table, the text of the repository is searched again.
const MOST_TABLES: usize = 20;

/// `jobs` are the name and the text of each job. `services` are those with Flink.
pub(super) fn unready_database(
    jobs: impl Iterator<Item = (String, String)>,
    services: &[&DescribedContainer],
    root: &Path,
    bounds: &Bounds,
) -> Option<JobFault> {
    let compose_file = &services.first()?.path;
    let compose_text =
        read_text(compose_file).filter(|text| contains_any(text, &["mysql", "postgres"]))?;
    let databases = ComposeDatabase::read_all(&compose_text);

    let tables = jobs
        .filter(|(_, text)| text.contains("-cdc'"))
        .flat_map(|(job_file, text)| {
            let tables = cdc_tables(&without_comments(&text)).into_iter();
            tables.map(move |table| (job_file.clone(), table))
        });
    let with_database = tables.filter_map(|(job_file, table)| {
        let database = databases
            .iter()
            .find(|database| database.kind == table.kind && database.has_name(&table.host))?;
        Some((job_file, table, database))
    });

    let fault = with_database
        .take(MOST_TABLES)
        .find_map(|(job_file, table, database)| {
            let settings = DatabaseSettings::of(root);
            let settings = Option::as_ref(&settings)?;
            let mistakes = mistakes(&table, database, settings, services);

            let mut sources = database.setting_sources.iter();
            let is_certain = !mistakes.is_empty()
                && sources.all(|source| settings.has_read(compose_file, source));
            is_certain.then(|| JobFault::UnreadyDatabase {
                job_file,
                table: table.name,
                service: database.service.clone(),
                image_place: database.image_place,
                mistakes,
            })
        })?;
    (!may_be_overridden(compose_file, bounds) && !skip_for_submodules(root)).then_some(fault)
}

fn mistakes(
    table: &CdcTable,
    database: &ComposeDatabase,
    settings: &DatabaseSettings,
    services: &[&DescribedContainer],
) -> Vec<DatabaseMistake> {
    let cases = match database.kind {
        DatabaseKind::Postgres => vec![
            (
                DatabaseMistake::NoLogicalWal,
                !settings.may_set_logical_wal(),
            ),
            (
                DatabaseMistake::NoDecoderbufs,
                table.needs_decoderbufs && !settings.mentions(&["_decoderbufs", "decoderbufs.so"]),
            ),
        ],
        DatabaseKind::Mysql => {
            let versions = settings.connector_versions(services);
            let are_all =
                |fits: fn(&(u32, u32)) -> bool| !versions.is_empty() && versions.iter().all(fits);

            let is_too_new = database.is_new_mysql() && are_all(|version| *version <= LAST_OLD_CDC);
            let lacks_log = database.is_old_mysql() && !settings.mentions(&["log_bin"]);
            let lacks_rights = database.plain_user.as_ref() == Some(&table.user)
                && !settings.mentions(&["grant_tables", "mysql.user", "on *.*"]);
            let has_other_zone = table.expects_other_zone
                && !database.may_have_zone
                && !settings.mentions(&["time_zone"])
                && are_all(|version| *version >= FIRST_CDC_WITH_ZONE_CHECK);
            vec![
                (DatabaseMistake::NewMysql, is_too_new),
                (DatabaseMistake::NoBinaryLog, lacks_log),
                (DatabaseMistake::NoReplicationRights, lacks_rights),
                (DatabaseMistake::OtherTimeZone, has_other_zone),
            ]
        }
    };

    let holding = cases.into_iter().filter(|(_, holds)| *holds);
    holding.map(|(mistake, _)| mistake).collect()
}
