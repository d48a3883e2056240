//! `--ask`: the Flink version of the cluster to which the configuration belongs.

use crate::cli::shared::LiveArgs;
use crate::cli::{ClusterRequest, Validate};
use crate::commands::gather::{ClusterAccess, cluster, job_managers};
use crate::commands::host::Host;
use crate::error::Error;
use crate::flink::version::NamedVersion;

/// Asks the leader of the cluster for its Flink version, and notes it in `args`.
///
/// Returns why the version is not known, if it is not.
///
/// # Errors
/// If `args` does not name exactly one configuration.
pub(super) fn add_running_version(
    args: &mut Validate,
    host: &mut Host<'_>,
) -> Result<Option<String>, Error> {
    let conf = match args.paths.as_slice() {
        [] => None,
        [path] if path != "-" => Some(path.clone()),
        _ => {
            let reason = "--ask needs the file or the conf directory of one cluster";
            return Err(Error::usage(
                reason,
                "name one path, or set --flink-version",
            ));
        }
    };

    let live = LiveArgs {
        dynamic: args.target.dynamic.clone(),
        deployment: args.deployment,
        ..LiveArgs::of_conf(conf)
    };
    match running_version(&live, host) {
        Ok((version, url)) => {
            args.target.flink_version = Some(version);
            args.target.reported_by = Some(url);
            Ok(None)
        }
        Err(error) => Ok(Some(error.to_string())),
    }
}

/// The version that the leader reports, and the URL of its REST API.
fn running_version(live: &LiveArgs, host: &mut Host<'_>) -> Result<(NamedVersion, String), Error> {
    let request = ClusterRequest {
        live,
        is_deep: false,
        writes: false,
        is_about_one: true,
        needs_configuration: true,
        is_about_all_namespaces: false,
    };
    let access = ClusterAccess::load(&request, host)?;
    let reading = if access.mode_without_zookeeper()?.is_some() {
        job_managers::alone(&access)?
    } else {
        match cluster::read(&access, true, host) {
            Err(why @ Error::Unreachable { .. }) => job_managers::blind(&access, why)?,
            reading => reading?,
        }
    };

    let rest = reading.live.rest.as_ref();
    let version = rest.and_then(|rest| {
        let version = NamedVersion::read(rest.flink_version.as_deref()?)?;
        Some((version, rest.url.clone()))
    });
    version.ok_or_else(|| Error::Unreachable {
        message: format!(
            "no leader of {} says its version",
            reading.live.place.namespace
        ),
        details: Vec::new(),
        help: "".into(),
    })
}
