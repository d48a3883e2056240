//! `fctl leader status`: who leads, since when, who waits, and does it all agree.
//!
//! Not here: reading the cluster, which is in `commands/gather/cluster.rs`.

mod change_text;
mod data;
mod only;
mod raw;
pub(super) mod text;
pub(super) mod watch;
mod watch_history;
mod watch_source;

use crate::advice::Advice;
use crate::cli::leader::LeaderStatusArgs;
use crate::cluster::hosts::HostRole;
use crate::commands::gather::cluster::{self, Reading};
use crate::commands::gather::{ClusterAccess, job_managers};
use crate::commands::host::{Host, Outcome};
use crate::commands::verdict;
use crate::error::{Error, Exit};
use crate::io::{self, Runtimes};
use crate::report::{Format, Report, Style};
use data::StatusData;
use only::Only;
use serde_json::Value;

pub(crate) fn run(
    args: &LeaderStatusArgs,
    access: &ClusterAccess,
    style: Style,
    host: &mut Host<'_>,
) -> Result<Outcome, Error> {
    let reading = match cluster::read(access, !args.no_rest, host) {
        Err(why @ Error::Unreachable { .. }) if !args.no_rest => job_managers::blind(access, why)?,
        read => read?,
    };

    if let Some(node) = &args.raw {
        if let Some(kubernetes) = &reading.live.kubernetes {
            let command = format!("{} get configmaps -o yaml", kubernetes.kubectl());
            let help = Advice::run("to see the ConfigMaps", command);
            return Err(Error::usage(
                "--raw shows a znode, and a cluster on Kubernetes has none",
                help,
            ));
        }
        return raw::run(&reading, node);
    }
    if args.role
        && let Some(name) = &args.host
    {
        return role(&reading, name, args);
    }

    let only = chosen(args, &reading)?;
    let mut found = reading.findings(&[], host);
    verdict::complete_commands(&mut found, &access.arguments);

    let version = access.flink_version;
    let data = StatusData {
        reading: &reading,
        given_version: version,
        only,
    };
    let report = Report {
        command: "leader status",
        data: match args.format {
            Format::Jsonl => serde_json::to_value(data).unwrap_or_default(),
            _ => Value::Null,
        },
        screen: Some(text::screen(&reading, &found)),
        sections: text::sections(&reading, only, &found, args.judged.verbose),
        summary: text::footer(&reading, version, args.judged.verbose),
        skipped: reading.skipped(),
        hides_findings: !args.judged.verbose,
        diagnostics: found,
        ..Report::default()
    };

    let exit = verdict::exit(&report.diagnostics, args.judged);
    Outcome::streamed(&report, &data, args.format, style, exit, Vec::new(), host)
}

/// The part that is asked for; a job by the beginning of its id.
fn chosen<'a>(args: &'a LeaderStatusArgs, reading: &'a Reading) -> Result<Only<'a>, Error> {
    let job = args.job.as_deref().map(|id| chosen_job(reading, id));
    let component = args.component.as_deref();
    let known = |name: &str| reading.cluster.components.iter().any(|c| c.name == name);
    if let Some(name) = component.filter(|name| !known(name)) {
        return Err(Error::usage(
            format!("no component {name} in {}", reading.cluster.namespace),
            "there are dispatcher, resource_manager, rest_server, and job_manager where jobs run",
        ));
    }

    Ok(Only {
        component,
        job: job.transpose()?,
    })
}

/// One word about a host, with its exit code.
fn role(reading: &Reading, name: &str, args: &LeaderStatusArgs) -> Result<Outcome, Error> {
    // A snapshot is judged offline: names are compared as they are written.
    let runtimes = match args.live.from {
        Some(_) => None,
        None => Some(Runtimes::new()?),
    };
    let resolve = |host: &str| match (host.parse(), &runtimes) {
        (Ok(ip), _) => vec![ip],
        (Err(_), None) => Vec::new(),
        (Err(_), Some(runtimes)) => {
            let asked = io::zookeeper::members::resolve(host.to_owned(), args.live.timeout);
            runtimes.run(args.live.timeout, asked).unwrap_or_default()
        }
    };

    let role = reading.evidence().role(name, &resolve);
    let exit = match role {
        HostRole::Leader | HostRole::Standby => Exit::Good,
        HostRole::None => Exit::Findings,
        HostRole::Unknown => Exit::Unanswered,
    };
    Ok(Outcome {
        text: format!("{}\n", role.name()),
        errors: Vec::new(),
        exit,
    })
}

/// The job that an id, or the beginning of one, means.
fn chosen_job<'a>(reading: &'a Reading, given: &str) -> Result<&'a str, Error> {
    let ids = reading.cluster.jobs.iter().map(|j| j.id.as_str());
    let found: Vec<&str> = ids.clone().filter(|id| id.starts_with(given)).collect();

    match found.as_slice() {
        [one] => Ok(one),
        [] => Err(Error::usage(
            format!("no job {given} in {}", reading.cluster.namespace),
            match reading.cluster.jobs.len() {
                0 => "there are no jobs".to_owned(),
                _ => format!("there are: {}", ids.take(20).collect::<Vec<_>>().join(", ")),
            },
        )),
        several => Err(Error::usage(
            format!("{given} begins the ids of {} jobs", several.len()),
            format!(
                "give more digits: {}",
                several[..several.len().min(20)].join(", ")
            ),
        )),
    }
}
