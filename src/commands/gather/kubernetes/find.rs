//! Decides whether a command is about a cluster on Kubernetes, and about which one.

use super::source::{self, KubernetesAccess};
use crate::advice::Advice;
use crate::cli::ClusterRequest;
use crate::cli::shared::LiveArgs;
use crate::cluster::kubernetes::objects::{KubernetesName, KubernetesObjects};
use crate::cluster::kubernetes::options::CLUSTER_ID_KEY;
use crate::commands::gather::context::Context;
use crate::commands::host::Host;
use crate::error::Error;
use crate::flink::ha::HaMode;
use crate::io::kubernetes::{ApiOptions, ApiServer};
use crate::io::{self, Runtimes};
use crate::words::{counted, quoted};
use std::sync::Arc;

/// The most clusters that an error names.
const MOST_NAMED: usize = 10;

/// True if fctl looks for the cluster in Kubernetes because there is no Flink configuration, but a
/// kubeconfig. A command that changes a cluster needs its id for that.
pub(crate) fn is_last_resort(request: &ClusterRequest<'_>, host: &Host<'_>) -> bool {
    let args = request.live;
    let names_other = [&args.conf, &args.quorum, &args.from, &args.app]
        .iter()
        .any(|value| value.is_some());

    !names_other
        && args.rm.is_empty()
        && request.needs_configuration
        && (!request.writes || args.cluster_id.is_some())
        && io::default_place(host.env).is_err()
        && ApiServer::is_configured(&api_options(args, None), host.env)
}

/// True if the configuration says that Kubernetes elects the leader, and fctl has a way to reach it.
pub(crate) fn is_configured(
    request: &ClusterRequest<'_>,
    context: &Context,
    host: &Host<'_>,
) -> bool {
    let args = request.live;
    args.quorum.is_none()
        && args.from.is_none()
        && request.needs_configuration
        && context.settings.ha.is_by_kubernetes()
        && ApiServer::is_configured(&api_options(args, Some(context)), host.env)
}

fn api_options(args: &LiveArgs, context: Option<&Context>) -> ApiOptions {
    let option = |key| Some(context?.config.get(key)?.text());
    ApiOptions {
        kubeconfig: args.kubernetes.kubeconfig.clone(),
        flink_kubeconfig: option("kubernetes.config.file"),
        context: args
            .kubernetes
            .context
            .clone()
            .or_else(|| option("kubernetes.context")),
        timeout: args.timeout,
    }
}

/// Connects to the API server, finds the cluster, and adds its options to `context`. `is_unasked`
/// is true if the user may not mean Kubernetes at all.
pub(crate) fn at_api_server(
    request: &ClusterRequest<'_>,
    is_unasked: bool,
    context: &mut Context,
    host: &Host<'_>,
) -> Result<KubernetesAccess, Error> {
    let args = request.live;
    if context.settings.ha.mode.value == HaMode::ZooKeeper {
        return Err(Error::usage(
            format!(
                "{} says that ZooKeeper elects the leader, not Kubernetes",
                context.from
            ),
            "leave out --namespace, --context, --kubeconfig and --rest",
        ));
    }
    let explain = |mut error: Error| {
        if let Some(advice) = error.advice_mut().filter(|_| is_unasked) {
            let reason =
                "fctl asked Kubernetes because it found no Flink configuration (--conf names one)";
            advice.text = format!("{reason}; {}", advice.text);
        }
        error
    };
    let api = ApiServer::open(&api_options(args, Some(context)), host.env).map_err(explain)?;

    // Flink does not use the namespace of the kubeconfig.
    let of_kubeconfig = api.namespace().filter(|_| context.from.is_empty());
    let configured = context
        .config
        .get("kubernetes.namespace")
        .map(|entry| entry.text());
    // `cluster list --all-namespaces` prints `NAMESPACE/ID`.
    let in_id = args.cluster_id.as_deref().and_then(|id| id.split_once('/'));
    let in_id = in_id.map(|(namespace, _)| namespace.to_owned());
    let namespace = args.kubernetes.namespace.clone().or(in_id).or(configured);
    let namespace = namespace.unwrap_or_else(|| of_kubeconfig.unwrap_or("default").to_owned());

    if !request.is_about_one {
        let name = KubernetesName {
            namespace,
            cluster_id: String::new(),
        };
        return Ok(KubernetesAccess::new(Some(api), name, None));
    }
    let objects =
        source::list(&api, Some(&namespace), &Runtimes::new()?, args.timeout).map_err(explain)?;
    let name = match choose(args, Some(&namespace), context, &objects) {
        Err(error) if objects.clusters().is_empty() => return Err(explain(error)),
        chosen => chosen?,
    };
    Ok(enter(Some(api), name, Arc::new(objects), args, context))
}

/// Finds the cluster in the output of `kubectl`.
pub(crate) fn in_printed(
    request: &ClusterRequest<'_>,
    objects: KubernetesObjects,
    context: &mut Context,
) -> Result<KubernetesAccess, Error> {
    let args = request.live;
    let namespace = args.kubernetes.namespace.as_deref();
    if !request.is_about_one {
        let name = KubernetesName {
            namespace: namespace.unwrap_or("").to_owned(),
            cluster_id: String::new(),
        };
        return Ok(KubernetesAccess::new(None, name, Some(Arc::new(objects))));
    }
    let name = choose(args, namespace, context, &objects)?;
    Ok(enter(None, name, Arc::new(objects), args, context))
}

fn enter(
    api: Option<ApiServer>,
    name: KubernetesName,
    objects: Arc<KubernetesObjects>,
    args: &LiveArgs,
    context: &mut Context,
) -> KubernetesAccess {
    if args.cluster_id.is_some() {
        context.forget_typed_cluster_id();
    }
    let is_storage_guessed = context.settings.ha.storage_dir.value.is_none();
    context.move_to_kubernetes(api.as_ref().map(ApiServer::address), &name, &objects);

    let mut access = KubernetesAccess::new(api, name, Some(objects));
    access.rest_url.clone_from(&args.kubernetes.rest);
    access.is_storage_guessed = is_storage_guessed;
    access
}

/// The cluster that the user or the configuration names, else the only one.
fn choose(
    args: &LiveArgs,
    namespace: Option<&str>,
    context: &Context,
    objects: &KubernetesObjects,
) -> Result<KubernetesName, Error> {
    let configured = context.config.get(CLUSTER_ID_KEY).map(|entry| entry.text());
    let wanted_id = args.cluster_id.clone().or(configured);
    // `cluster list` prints `NAMESPACE/ID`.
    let (namespace, wanted_id) = match wanted_id.as_deref().and_then(|id| id.split_once('/')) {
        Some((own, id)) if namespace.is_none_or(|namespace| namespace == own) => {
            (Some(own), Some(id))
        }
        _ => (namespace, wanted_id.as_deref()),
    };

    let all = objects.clusters();
    let is_wanted = |name: &&KubernetesName| {
        namespace.is_none_or(|namespace| name.namespace == namespace)
            && wanted_id.is_none_or(|id| name.cluster_id == id)
    };
    let found: Vec<&KubernetesName> = all.iter().filter(is_wanted).collect();
    let place = namespace.map_or_else(
        || "the input".to_owned(),
        |name| format!("the namespace {name}"),
    );

    match (found.as_slice(), wanted_id) {
        ([only], _) => Ok((*only).clone()),
        // A finding says that the cluster has no ConfigMap, and what can be the reason.
        ([], Some(id)) => {
            let any_namespace = all.first().map(|name| name.namespace.as_str());
            Ok(KubernetesName {
                namespace: namespace.or(any_namespace).unwrap_or("default").to_owned(),
                cluster_id: id.to_owned(),
            })
        }
        ([], None) if args.from.is_some() => Err(Error::usage(
            format!("{place} has no ConfigMap of Flink's high availability"),
            "high availability may be off, or kubectl has read another namespace",
        )),
        ([], None) => Err(Error::usage(
            format!("{place} has no ConfigMap of Flink's high availability"),
            Advice::run(
                "high availability may be off, or the cluster is in another namespace (--namespace); to see all clusters",
                "fctl cluster list --all-namespaces",
            ),
        )),
        (several, _) => Err(several_clusters_error(&place, several)),
    }
}

fn several_clusters_error(place: &str, clusters: &[&KubernetesName]) -> Error {
    let has_one_namespace = clusters
        .windows(2)
        .all(|pair| pair[0].namespace == pair[1].namespace);
    let id_text = |name: &&KubernetesName| {
        if has_one_namespace {
            return name.cluster_id.clone();
        }
        format!("{}/{}", name.namespace, name.cluster_id)
    };
    let ids: Vec<String> = clusters.iter().take(MOST_NAMED).map(id_text).collect();
    let more = if clusters.len() > MOST_NAMED {
        ", ..."
    } else {
        ""
    };

    let first = ids.first().map_or("ID", String::as_str);
    Error::usage(
        format!(
            "{place} has {}: {}{more}",
            counted(clusters.len(), "Flink cluster"),
            ids.join(", ")
        ),
        Advice::run(
            format!(
                "name one, for example with --cluster-id {}; to see how they are",
                quoted(first)
            ),
            "fctl cluster list",
        ),
    )
}
