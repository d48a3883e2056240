//! Finds the YARN application of a cluster, and the ResourceManagers to ask about it.

use super::access::ClusterAccess;
use super::context::Context;
use crate::advice::Advice;
use crate::cluster::namespaces::yarn_application;
use crate::cluster::yarn::leader::PublishedLeader;
use crate::cluster::yarn::{Application, TYPE, is_application};
use crate::commands::host::Host;
use crate::config::hadoop_xml::HadoopConf;
use crate::config::java_properties;
use crate::error::Error;
use crate::flink::ha::HaMode;
use crate::flink::scenarios::inputs::ForecastOptions;
use crate::flink::target::Deployment;
use crate::flink::version::Version;
use crate::io::yarn::{self, Question};
use crate::io::zookeeper::connect::Purpose;
use crate::io::{Bounds, Runtimes, storage};
use std::path::Path;

/// Fails if the text is not the id of a YARN application.
pub(super) fn check_application_id(text: &str) -> Result<(), Error> {
    if is_application(text) {
        return Ok(());
    }
    Err(Error::usage(
        format!("`{text}` is not the id of a YARN application"),
        Advice::run(
            "write an id such as application_1700000000000_0042; to see the clusters",
            "fctl cluster list",
        ),
    ))
}

/// The cluster-id of a cluster on YARN: the id of its application, which no configuration holds.
/// `None` if the configuration names a cluster.
///
/// # Errors
/// If no application is named, and YARN runs none or several.
pub(super) fn find_cluster_id(
    access: &ClusterAccess,
    host: &Host<'_>,
) -> Result<Option<String>, Error> {
    let context = &access.context;
    let is_configured = context.settings.ha.cluster_id.entry().is_some();
    match &access.application {
        Some(application) if !is_configured => Ok(Some(application.clone())),
        None if !context.has_cluster_id() => only_one(access, context, host).map(Some),
        _ => Ok(None),
    }
}

/// The application that Flink's own client would take, else the only one that YARN runs.
fn only_one(access: &ClusterAccess, context: &Context, host: &Host<'_>) -> Result<String, Error> {
    let noted = noted_application(access, context, host);
    let none = |reason: &str| {
        Error::usage(
            format!("on YARN the cluster-id is the application id, and none is given{reason}"),
            Advice::run(
                "add --app application_...; to see the clusters",
                "fctl cluster list",
            ),
        )
    };

    let managers = managers(access, context, host)?;
    if managers.is_empty() {
        return noted.ok_or_else(|| none(""));
    }

    let request = yarn::running_applications(managers.clone(), kind(context), access.timeout);
    let answer = Runtimes::new()?.run(access.timeout * 3, request);
    let running = match answer.unwrap_or_else(|_| Err("YARN does not respond".to_owned())) {
        Ok(running) => running,
        Err(reason) => {
            if noted.is_none() {
                yarn::check_login(&managers)?;
            }
            return noted.ok_or_else(|| none(&format!("; {reason}")));
        }
    };

    let is_noted = |application: &Application| Some(&application.id) == noted.as_ref();
    match running.as_slice() {
        several if several.iter().any(is_noted) => noted.ok_or_else(|| none("")),
        [only] => Ok(only.id.clone()),
        // The application has ended, but its HA data may still be there.
        [] => noted.ok_or_else(|| none("; YARN runs no Flink application")),
        several => {
            let names = several.iter().take(20).map(Application::summary_text);
            let names: Vec<String> = names.collect();
            let count = several.len();
            Err(Error::usage(
                format!("YARN runs {count} Flink applications, and --app is not set"),
                format!("add --app with one of these: {}", names.join(", ")),
            ))
        }
    }
}

/// The application in `.yarn-properties-<user>`, to which Flink writes the last session that it
/// started.
fn noted_application(access: &ClusterAccess, context: &Context, host: &Host<'_>) -> Option<String> {
    let configured = context.config.get("yarn.properties-file.location");
    let directory = configured.map_or_else(|| "/tmp".to_owned(), |entry| entry.text());
    let user = (host.env)("USER")?.into_string().ok()?;
    let file = Path::new(&directory).join(format!(".yarn-properties-{user}"));
    // Every user can write to the directory. A file of another user must not decide which cluster
    // is changed.
    if access.purpose == Purpose::Change && !crate::io::files::write::is_own(&file) {
        return None;
    }

    // Flink's own client reads and writes the file with `java.util.Properties`.
    let bytes = crate::io::read_file(&file).ok()?;
    let properties = java_properties::read(&bytes).ok()?;
    let id = java_properties::find(&properties, "applicationID")?;
    is_application(id).then(|| id.to_owned())
}

/// `yarn-site.xml`; empty if there is none.
fn yarn_site(
    access: &ClusterAccess,
    context: &Context,
    host: &Host<'_>,
) -> Result<HadoopConf, Error> {
    let directory = access.hadoop_conf.as_deref();
    let bounds = Bounds::default();
    let beside = Path::new(&context.from)
        .parent()
        .map(|path| storage::ConfigDirectory {
            path,
            bounds: &bounds,
        });
    let site = storage::find_site_file(
        "yarn-site.xml",
        directory,
        beside,
        &context.config,
        host.env,
    )?;
    Ok(site.map(|(_, conf)| conf).unwrap_or_default())
}

/// The addresses of the ResourceManagers, after fctl has logged in for them.
fn prepared_managers(access: &ClusterAccess, site: &HadoopConf) -> Vec<String> {
    let managers = manager_addresses(access, site);
    yarn::log_in(&managers, site);
    managers
}

/// The addresses of the ResourceManagers that the user named, else of those in `yarn-site.xml`.
fn manager_addresses(access: &ClusterAccess, site: &HadoopConf) -> Vec<String> {
    if access.resource_managers.is_empty() {
        let managers = site.resource_managers().into_iter();
        return managers.map(|manager| manager.web).collect();
    }
    let named = access.resource_managers.iter();
    named
        .map(|address| address.trim_end_matches('/').to_owned())
        .collect()
}

/// The application types of Flink on YARN: Flink's default, and the one of the configuration. YARN
/// keeps only the first 20 characters (`APPLICATION_TYPE_LENGTH`).
pub(crate) fn kind(context: &Context) -> String {
    let own = context.config.get("yarn.application.type");
    own.map_or_else(
        || TYPE.to_owned(),
        |entry| [TYPE, &entry.text().chars().take(20).collect::<String>()].join(","),
    )
}

/// The addresses of YARN's ResourceManagers.
///
/// # Errors
/// If `yarn-site.xml` cannot be read.
pub(crate) fn managers(
    access: &ClusterAccess,
    context: &Context,
    host: &Host<'_>,
) -> Result<Vec<String>, Error> {
    let site = yarn_site(access, context, host)?;
    Ok(prepared_managers(access, &site))
}

/// What YARN is asked about a cluster. `None` if the cluster does not run there.
///
/// # Errors
/// If `yarn-site.xml` cannot be read.
pub(crate) fn question(
    access: &ClusterAccess,
    context: &Context,
    leader: Option<PublishedLeader>,
    asks_master: bool,
    host: &Host<'_>,
) -> Result<Option<Question>, Error> {
    let configured = yarn_application(&context.place.namespace).map(str::to_owned);
    let application = access.application.clone().or(configured);
    if context.deployment != Deployment::Yarn && application.is_none() {
        return Ok(None);
    }

    let site = yarn_site(access, context, host)?;
    let has_ha = context.settings.ha.mode.value != HaMode::None;
    let attempts = ForecastOptions::read(&context.config, Version::V1_20, has_ha).attempts;
    Ok(Some(Question {
        managers: prepared_managers(access, &site),
        step: access.timeout,
        application,
        leader,
        application_type: kind(context),
        ask_master: asks_master,
        // Flink's defaults.
        requested_attempts: attempts
            .map_or((2, 10_000), |a| (i64::from(a.requested), a.validity_ms)),
        site,
    }))
}
