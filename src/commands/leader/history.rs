//! `fctl leader history`: the leader changes that `--watch` and switchovers recorded.

use crate::cli::ClusterRequest;
use crate::cli::leader::History;
use crate::cli::shared::LiveArgs;
use crate::cluster::kubernetes::objects::KubernetesName;
use crate::cluster::kubernetes::options::CLUSTER_ID_KEY;
use crate::cluster::namespaces::ends_with_id;
use crate::cluster::place::ClusterLocation;
use crate::commands::gather::ClusterAccess;
use crate::commands::host::{Host, Outcome, history_file};
use crate::error::{Error, Exit};
use crate::io;
use crate::io::history::HistoryEntry;
use crate::report::{Report, Section, Style};
use crate::words::precise;
use serde_json::Value;

pub(crate) fn run(args: &History, style: Style, host: &mut Host<'_>) -> Result<Outcome, Error> {
    let path = history_file(args.audit_log.as_deref(), host.env)?;
    let io::history::HistoryFile {
        mut entries,
        invalid_lines: bad,
    } = lines(args, &path)?;

    if let Some(cluster) = wanted(args, host)? {
        match cluster {
            Wanted::Namespace(name) => retain_cluster(&mut entries, &name),
            Wanted::Place(place) => entries.retain(|entry| entry.line.is_of(&place)),
        }
    }
    entries.drain(..entries.len().saturating_sub(args.limit));

    let shown = path.display().to_string();
    let errors = match bad.as_slice() {
        [] => Vec::new(),
        [only] => vec![cut(
            &shown,
            format!("line {only} is not an entry of the history"),
        )],
        [first, ..] => vec![cut(
            &shown,
            format!(
                "{} lines are not entries of the history, the first is line {first}",
                bad.len()
            ),
        )],
    };

    let exit = if errors.is_empty() {
        Exit::Good
    } else {
        Exit::Unanswered
    };

    let mut report = Report {
        command: "leader history",
        sections: section(&entries).into_iter().collect(),
        summary: summary(&entries, &shown),
        ..Report::default()
    };
    report.data = entries.into_iter().map(|entry| entry.raw).collect();
    Outcome::from_report(&report, args.format, style, exit, errors)
}

fn cut(shown: &str, what: String) -> Error {
    let help = "the other entries are shown; a crash or another program may have damaged the file";
    Error::path(shown, what, help)
}

fn lines(args: &History, path: &std::path::Path) -> Result<io::history::HistoryFile, Error> {
    match io::history::read(path)? {
        Some(read) => Ok(read),
        None if args.audit_log.is_none() => Ok(io::history::HistoryFile::default()),
        None => {
            let help = "name the file that was given to `fctl leader status --watch --audit-log`";
            Err(Error::path(
                path.display().to_string(),
                "no such file",
                help,
            ))
        }
    }
}

/// Keeps the entries of the cluster with this namespace or, if there is none, with this cluster-id.
fn retain_cluster(entries: &mut Vec<HistoryEntry>, name: &str) {
    let is_exact = |entry: &HistoryEntry| entry.line.cluster.as_deref() == Some(name);
    if entries.iter().any(is_exact) {
        entries.retain(is_exact);
        return;
    }
    entries.retain(|entry| {
        let namespace = entry.line.cluster.as_deref();
        namespace.is_some_and(|namespace| ends_with_id(namespace, name))
    });
}

/// The cluster whose entries are shown.
enum Wanted {
    Namespace(String),
    Place(Box<ClusterLocation>),
}

/// The cluster whose entries are shown. `None` for all clusters, if the user named neither a
/// namespace nor a configuration.
fn wanted(args: &History, host: &mut Host<'_>) -> Result<Option<Wanted>, Error> {
    if args.cluster.is_some() || args.conf.is_none() {
        return Ok(args.cluster.clone().map(Wanted::Namespace));
    }

    let request = ClusterRequest {
        live: &LiveArgs::of_conf(args.conf.clone()),
        is_deep: false,
        writes: false,
        is_about_one: false,
        needs_configuration: true,
        is_about_all_namespaces: false,
    };

    let access = ClusterAccess::load(&request, host)?;
    if access.without_cluster().settings.ha.is_by_kubernetes() {
        return wanted_on_kubernetes(&access).map(Some);
    }
    Ok(Some(Wanted::Place(Box::new(
        access.cluster()?.place.clone(),
    ))))
}

/// The cluster that a configuration names. The API server is not asked: the history must be readable
/// while it is away.
fn wanted_on_kubernetes(access: &ClusterAccess) -> Result<Wanted, Error> {
    let context = access.without_cluster();
    let option = |key| context.config.get(key).map(|entry| entry.text());
    let Some(cluster_id) = option(CLUSTER_ID_KEY) else {
        return Err(Error::usage(
            format!("{} does not set {CLUSTER_ID_KEY}", context.from),
            "name the cluster with --cluster NAMESPACE/ID instead of --conf",
        ));
    };
    let namespace = option("kubernetes.namespace").unwrap_or_else(|| "default".to_owned());

    let Some(api) = access.kubernetes.as_ref().and_then(|own| own.api.as_ref()) else {
        return Ok(Wanted::Namespace(format!("{namespace}/{cluster_id}")));
    };
    let name = KubernetesName {
        namespace,
        cluster_id,
    };
    let place = context.place.clone().on_kubernetes(api.address(), &name);
    Ok(Wanted::Place(Box::new(place)))
}

/// The names of the clusters, each once.
fn clusters(entries: &[HistoryEntry]) -> Vec<&str> {
    let names = entries.iter().filter_map(|e| e.line.cluster.as_deref());
    let mut names: Vec<&str> = names.collect();
    names.sort_unstable();
    names.dedup();
    names
}

fn summary(lines: &[HistoryEntry], shown: &str) -> String {
    let changes = match lines.len() {
        1 => "1 entry".to_owned(),
        n => format!("{n} entries"),
    };
    match clusters(lines).as_slice() {
        [only] => format!("{changes} of {only} in {shown}"),
        _ => format!("{changes} in {shown}"),
    }
}

/// The jobs that failed during a switchover, for example `, FAILED: orders`.
fn failed_text(raw: &Value) -> String {
    let jobs = raw["failed_jobs"].as_array().into_iter().flatten();
    let name = |job: &Value| {
        job["name"]
            .as_str()
            .or(job["id"].as_str())
            .map(str::to_owned)
    };
    let names: Vec<String> = jobs.filter_map(name).collect();
    if names.is_empty() {
        return String::new();
    }
    format!(", FAILED: {}", names.join(", "))
}

fn section(lines: &[HistoryEntry]) -> Option<Section> {
    // The name of the cluster is in the summary if it is the same on all lines.
    let several = clusters(lines).len() > 1;
    let or_dash = |text: Option<&str>| text.unwrap_or("-").to_owned();

    let row = |HistoryEntry { line, raw }: &HistoryEntry| {
        // A component that changed its leader, or how a switchover ended.
        let detail = line.component.as_deref().or(line.outcome.as_deref());
        let detail_text = detail.map_or_else(String::new, |detail| {
            format!(" ({detail}{})", failed_text(raw))
        });
        let from = line.from.as_ref().and_then(|from| from.address.as_deref());
        let gap = line.without_leader_ms.map(precise);

        let mut row = vec![
            line.at.get(..19).unwrap_or(&line.at).replace('T', " "),
            format!("{}{detail_text}", or_dash(raw["event"].as_str())),
            or_dash(from),
            or_dash(line.leader_address()),
            or_dash(gap.as_deref()),
        ];
        if several {
            row.insert(1, or_dash(line.cluster.as_deref()));
        }
        row
    };

    let mut header = vec!["time (UTC)", "event", "from", "to", "without a leader"];
    if several {
        header.insert(1, "cluster");
    }
    (!lines.is_empty()).then(|| Section::table(header, lines.iter().map(row)))
}
