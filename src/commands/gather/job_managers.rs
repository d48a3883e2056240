//! Asks the JobManagers that the configuration names, if ZooKeeper is not used or does not respond.

use super::cluster::Reading;
use super::rest_urls::rest_urls;
use super::{ClusterAccess, Context};
use crate::cluster::reading::{Live, Member, Rest};
use crate::error::Error;
use crate::flink::target::Deployment;
use crate::io::rest::KnownAddresses;
use crate::io::{self, Runtimes, now_ms};

/// Reads a cluster without ZooKeeper. Everything comes from the REST API of a JobManager.
///
/// # Errors
/// Fails if no JobManager responds.
pub(crate) fn alone(access: &ClusterAccess) -> Result<Reading, Error> {
    let mut context = access.storage()?.clone();
    // The configuration may still name ZooKeeper servers that the cluster no longer uses.
    context.place.members.clear();

    let (_, asked) = ask(access, &context, false)?;
    let best = best(&asked).cloned().ok_or_else(|| Error::Unreachable {
        message: "no JobManager responds".to_owned(),
        details: asked.iter().map(words).collect(),
        help: format!(
            "check that a JobManager runs, and that rest.address and rest.port are right in {}",
            context.from
        )
        .into(),
    })?;
    Ok(reading(access, context, Vec::new(), best))
}

/// Reads a cluster whose ZooKeeper servers do not respond, from the REST API of a JobManager.
///
/// # Errors
/// Returns `why`, the error of ZooKeeper, if no JobManager responds either.
pub(crate) fn blind(access: &ClusterAccess, mut why: Error) -> Result<Reading, Error> {
    if access.recording.is_some() || access.kubernetes.is_some() {
        return Err(why);
    }

    let context = access.cluster()?.clone();
    let (members, asked) = ask(access, &context, true)?;
    match best(&asked).cloned() {
        // A ZooKeeper server responds again. The user should run the command again, because the
        // REST API alone would show less.
        _ if members.iter().any(Member::is_up) => Err(why),
        Some(best) => Ok(reading(access, context, members, best)),
        None => {
            if let Some(help) = why.advice_mut().filter(|_| names_job_managers(&context)) {
                help.text += "; no JobManager responds either: start ZooKeeper first, then the JobManagers, then the TaskManagers";
            }
            Err(why)
        }
    }
}

/// True if the configuration names JobManagers that the user has to start. YARN and Kubernetes
/// start them by themselves.
fn names_job_managers(context: &Context) -> bool {
    let mut addresses = ["rest.address", "jobmanager.rpc.address"].iter();
    let is_known =
        context.masters.is_some() || addresses.any(|key| context.config.get(key).is_some());
    let is_standalone = matches!(
        context.deployment,
        Deployment::Standalone | Deployment::Unknown
    );
    is_known && is_standalone
}

/// The first JobManager that reports its jobs, else the first one that responds at all.
fn best(asked: &[Rest]) -> Option<&Rest> {
    let good = asked.iter().find(|rest| rest.error.is_none());
    good.or_else(|| asked.iter().find(|rest| rest.alive))
}

fn words(rest: &Rest) -> String {
    format!(
        "{}   {}",
        rest.url,
        rest.error.as_deref().unwrap_or("responds")
    )
}

fn reading(access: &ClusterAccess, context: Context, members: Vec<Member>, rest: Rest) -> Reading {
    let live = Live {
        masters: context.master_hosts(),
        members,
        rest: Some(rest),
        ..Live::empty(now_ms(), context.place.clone(), context.deployment)
    };
    Reading::of(live, context, access.flink_version)
}

/// Asks every JobManager, and if `ensemble` is true also the ZooKeeper servers, all at the same
/// time.
fn ask(
    access: &ClusterAccess,
    context: &Context,
    ensemble: bool,
) -> Result<(Vec<Member>, Vec<Rest>), Error> {
    let step = access.timeout;
    let asked: Vec<_> = rest_urls(context)
        .into_iter()
        .map(|url| io::rest::ask(url, KnownAddresses::default(), step))
        .collect();

    let members = context.place.members.clone();
    let both = async move {
        let members = async {
            if ensemble {
                io::zookeeper::members::ask_servers(members, step).await
            } else {
                Vec::new()
            }
        };
        futures::join!(members, futures::future::join_all(asked))
    };

    Ok(Runtimes::new()?.run(step * 3, both).unwrap_or_default())
}
