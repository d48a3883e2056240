//! Creates a [`ClusterAccess`] from the command line. `commands::run` does this once.

use super::access::ClusterAccess;
use super::arguments::ClusterArguments;
use super::cluster::existing_znodes;
use super::context::Context;
use super::kubernetes::{find, printed};
use super::locate::{self, LocatedConfig};
use super::{login, yarn};
use crate::cli::ClusterRequest;
use crate::cluster::namespaces::copied_id;
use crate::commands::host::Host;
use crate::error::Error;
use crate::io::zookeeper::connect::Purpose;
use crate::report::mask_and_escape;
use crate::words::quoted;

impl ClusterAccess {
    /// Finds and reads the configuration. On YARN, it may name no cluster. Then fctl asks YARN for
    /// the application.
    pub(crate) fn load(request: &ClusterRequest<'_>, host: &mut Host<'_>) -> Result<Self, Error> {
        let args = request.live;
        if let Some(application) = args.app.as_deref().filter(|_| request.is_about_one) {
            yarn::check_application_id(application)?;
        }

        let is_last_resort = find::is_last_resort(request, host);
        let LocatedConfig { loaded, other_file } = locate::load(request, is_last_resort, host)?;
        let mut access = Self {
            context: Context::new(loaded, args.quorum.is_some()),
            recording: args.from.clone(),
            kubernetes: None,
            timeout: args.timeout,
            purpose: if request.writes {
                Purpose::Change
            } else {
                Purpose::Read
            },
            flink_version: args.flink_version,
            deployment: args.deployment,
            has_quorum_argument: args.quorum.is_some(),
            application: args.app.clone(),
            resource_managers: args.rm.clone(),
            hadoop_conf: args.hadoop_conf.clone(),
            arguments: ClusterArguments::new(request, None),
        };

        if args.from.is_none() {
            login::configure(args, &access.context, host);
        }

        access.find_on_kubernetes(request, is_last_resort, host)?;
        if access.kubernetes.is_some() {
            return Ok(access);
        }

        let found_id = if !request.is_about_one || args.from.is_some() {
            None
        } else if let Some(typed) = &args.cluster_id {
            find_copied_id(typed, &access, request.writes)?
        } else {
            yarn::find_cluster_id(&access, host)?
        };
        if let Some(id) = &found_id {
            access.context.set_cluster_id(id);
            access.arguments = ClusterArguments::new(request, Some(id));
        }

        if let Some(other_file) = other_file {
            let cluster_id = found_id.as_deref();
            let warning =
                locate::compare_files(request, &access.context, cluster_id, &other_file, host)?;
            if let Some(warning) = warning {
                let note = format!("note: {}\n", mask_and_escape(&warning));
                let _ = host.stderr.write_all(note.as_bytes());
            }
        }
        Ok(access)
    }

    /// Sets `kubernetes` if the command is about a cluster there.
    fn find_on_kubernetes(
        &mut self,
        request: &ClusterRequest<'_>,
        is_last_resort: bool,
        host: &mut Host<'_>,
    ) -> Result<(), Error> {
        let (args, context) = (request.live, &mut self.context);
        if let Some(file) = &args.from {
            match printed::read(file, host)? {
                Some(objects) => {
                    self.arguments.piped_from =
                        (file == "-").then(|| printed::command_text(&objects));
                    self.kubernetes = Some(find::in_printed(request, objects, context)?);
                }
                None if args.cluster_id.is_some() || args.kubernetes.namespace.is_some() => {
                    return Err(Error::usage(
                        format!(
                            "{file} is not the output of kubectl, and a recorded cluster has only one cluster"
                        ),
                        "leave out --cluster-id and --namespace",
                    ));
                }
                None => {}
            }
            return Ok(());
        }

        let is_named = args.kubernetes.is_given() || request.is_about_all_namespaces;
        if is_named || is_last_resort || find::is_configured(request, context, host) {
            let is_unasked = !is_named && is_last_resort;
            self.kubernetes = Some(find::at_api_server(request, is_unasked, context, host)?);
        }
        Ok(())
    }
}

/// The cluster-id in the value of `--cluster-id`, if that is a copied namespace such as
/// `/flink/orders`. `None` if the value is the cluster-id itself.
///
/// # Errors
/// Refuses a command that changes a cluster if both clusters exist.
fn find_copied_id(
    typed: &str,
    access: &ClusterAccess,
    writes: bool,
) -> Result<Option<String>, Error> {
    let literal = &access.context.place.namespace;
    let Some(copied) = copied_id(typed, &access.context.place.root) else {
        return Ok(None);
    };

    let mut copied_context = access.context.clone();
    copied_context.set_cluster_id(&copied);
    let meant = &copied_context.place.namespace;
    let existing = match existing_znodes(access, &[literal, meant]) {
        Ok(existing) => existing,
        Err(error) if writes => return Err(error),
        // Without ZooKeeper, some commands still read files or ask the JobManagers.
        Err(_) => return Ok(Some(copied)),
    };

    if !existing.contains(&literal.as_str()) {
        return Ok(Some(copied));
    }
    if writes && existing.len() > 1 {
        let literal_option = format!("high-availability.cluster-id={typed}");
        return Err(Error::refused(
            format!("it is not clear which cluster is meant: {literal} and {meant} both exist"),
            format!(
                "write --cluster-id {} for {meant}, or -D {} for {literal}",
                quoted(&copied),
                quoted(&literal_option)
            ),
        ));
    }
    Ok(None)
}
