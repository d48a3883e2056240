//! `fctl status --state FILE`: prints only the problems that have begun or ended since the last run.

use crate::cli::status::StatusArgs;
use crate::commands::gather::ClusterAccess;
use crate::commands::gather::storage::StorageReading;
use crate::commands::host::{Host, Outcome};
use crate::commands::verdict;
use crate::error::Error;
use crate::io::files::write::{FileUse, create_parent_dir, write};
use crate::io::read_file;
use crate::report::{Diagnostic, FindingLocation, Severity, mask_and_escape};
use crate::rules::{self, Evidence};
use crate::words::{read_time, span, time};
use serde::{Deserialize, Serialize};
use std::path::Path;

const SCHEMA: &str = "fctl.state/1";

pub(super) fn run(
    path: &str,
    args: &StatusArgs,
    access: &ClusterAccess,
    host: &mut Host<'_>,
) -> Result<Outcome, Error> {
    let known = KnownProblems::read(path, &access.storage()?.place.namespace)?;
    let now_ms = (host.now)();

    let (text, exit) = match super::read(args, access, host) {
        Ok((recovery, _)) => {
            let findings = super::find(args, access, &recovery, host);
            let run = StatusRun::Read {
                recovery: &recovery,
                findings: &findings,
            };
            let exit = verdict::exit(&findings, args.judged);
            (known.update(path, &run, now_ms)?, exit)
        }
        Err(error) if error.is_about_service() => {
            let exit = error.exit();
            (
                known.update(path, &StatusRun::Failed(&error), now_ms)?,
                exit,
            )
        }
        Err(error) => return Err(error),
    };
    Ok(Outcome {
        text,
        errors: Vec::new(),
        exit,
    })
}

/// What `--state` keeps between two runs.
#[derive(Debug, Serialize, Deserialize)]
pub(super) struct KnownProblems {
    schema: String,
    /// Root and cluster-id.
    cluster: String,
    problems: Vec<KnownProblem>,
}

/// A problem that was reported and has not ended.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
struct KnownProblem {
    /// The rule, or [`UNREADABLE`].
    rule: String,
    /// What it is about: the jobs that it names, or else a znode or a file.
    subject: String,
    /// For example `NO STANDBY: only one JobManager is in the queue`.
    text: String,
    since: String,
}

/// Stands for a rule if the cluster cannot be read.
const UNREADABLE: &str = "unreadable";

impl KnownProblems {
    /// Reads the file. Without one, no problem is known.
    pub(super) fn read(path: &str, cluster: &str) -> Result<Self, Error> {
        let none = Self {
            schema: SCHEMA.to_owned(),
            cluster: cluster.to_owned(),
            problems: Vec::new(),
        };
        if !Path::new(path).exists() {
            return Ok(none);
        }

        let bytes = read_file(Path::new(path))?;
        let wrong = |reason: String| {
            Error::path(
                path,
                reason,
                "name another file, or delete this one to begin again",
            )
        };
        let known: Self = serde_json::from_slice(&bytes)
            .map_err(|_| wrong("it was not written by fctl status --state".to_owned()))?;
        if known.schema != SCHEMA {
            return Err(wrong(format!("it has the unknown format {}", known.schema)));
        }
        if known.cluster != cluster {
            return Err(wrong(format!(
                "it belongs to the cluster {}",
                known.cluster
            )));
        }
        Ok(known)
    }

    /// Compares the problems with those of this run, remembers them, and returns what has changed.
    pub(super) fn update(
        mut self,
        path: &str,
        run: &StatusRun<'_>,
        now_ms: i64,
    ) -> Result<String, Error> {
        let (mut lines, mut open) = (Vec::new(), Vec::new());
        for problem in run.problems(now_ms) {
            let is_same = |known: &KnownProblem| {
                known.rule == problem.known.rule && known.subject == problem.known.subject
            };
            if open.iter().any(is_same) {
                continue;
            }
            match self.problems.iter().position(is_same) {
                Some(index) => open.push(self.problems.remove(index)),
                None => {
                    lines.push(problem.line);
                    open.push(problem.known);
                }
            }
        }

        for known in self.problems {
            if !run.can_tell(&known.rule) {
                open.push(known);
                continue;
            }
            let since_ms = read_time(&known.since).unwrap_or(now_ms);
            let lasted = span(now_ms.saturating_sub(since_ms));
            lines.push(format!("ENDED after {lasted}: {}", known.text));
        }

        self.problems = open;
        // If this fails, writing says why.
        let _ = create_parent_dir(Path::new(path));
        write(Path::new(path), FileUse::State, |out| {
            serde_json::to_writer(&mut *out, &self)?;
            writeln!(out)
        })?;
        Ok(lines.iter().map(|line| format!("{line}\n")).collect())
    }
}

/// What a run of `fctl status` found out.
pub(super) enum StatusRun<'a> {
    Read {
        recovery: &'a StorageReading,
        findings: &'a [Diagnostic],
    },
    /// The cluster could not be read.
    Failed(&'a Error),
}

/// A problem of this run.
struct Problem {
    known: KnownProblem,
    /// The whole line, with what to do.
    line: String,
}

impl StatusRun<'_> {
    fn problems(&self, now_ms: i64) -> Vec<Problem> {
        let since = time(now_ms);
        match self {
            Self::Failed(error) => {
                let details = match error {
                    Error::Unreachable { details, .. } if !details.is_empty() => {
                        format!(" ({})", details.join(", "))
                    }
                    _ => String::new(),
                };
                let text = format!("CANNOT READ: {error}{details}");
                let advice = error.advice().filter(|advice| !advice.is_empty());
                let line = match advice {
                    Some(advice) => format!("{text}; {advice}"),
                    None => text.clone(),
                };
                vec![Problem {
                    line: mask_and_escape(&line),
                    known: KnownProblem {
                        rule: UNREADABLE.to_owned(),
                        subject: String::new(),
                        text: mask_and_escape(&text),
                        since,
                    },
                }]
            }
            Self::Read { recovery, findings } => {
                let problems = findings.iter().filter(|f| f.severity > Severity::Info);
                let problem = |finding: &Diagnostic| {
                    let reading = recovery.reading.as_ref();
                    let screen = verdict::screen(std::slice::from_ref(finding), "", reading);
                    Problem {
                        line: mask_and_escape(screen.lines.first().map_or("", String::as_str)),
                        known: KnownProblem {
                            rule: finding.rule.to_owned(),
                            subject: subject(finding, recovery),
                            text: mask_and_escape(&format!("{}: {}", screen.verdict, screen.fact)),
                            since: since.clone(),
                        },
                    }
                };
                problems.map(problem).collect()
            }
        }
    }

    /// False if this run cannot tell whether a problem of this rule has ended.
    fn can_tell(&self, rule: &str) -> bool {
        let Self::Read { recovery, .. } = self else {
            return false;
        };
        let live = recovery.reading.as_ref().map(|reading| &reading.live);
        let rest = live.and_then(|live| live.rest.as_ref());
        let has_rest = rest.is_some_and(|rest| rest.error.is_none() && rest.incomplete.is_none());
        let has_znodes = live.is_some_and(|live| live.members.iter().any(|member| member.is_up()));

        if rule == UNREADABLE {
            return true;
        }
        if rule.starts_with("ST") {
            return recovery.store.is_some();
        }
        match rules::list::find(rule).and_then(|rule| rule.cluster_rule()) {
            Some(rule) if rule.evidence == Evidence::Rest => has_rest,
            _ => has_znodes || has_rest,
        }
    }
}

/// What a finding is about, without anything that changes while the problem lasts.
fn subject(finding: &Diagnostic, recovery: &StorageReading) -> String {
    let fact = &finding.message.fact;
    let reading = recovery.reading.iter();
    let rest = reading
        .clone()
        .filter_map(|reading| reading.live.rest.as_ref());
    let names = rest.flat_map(|rest| &rest.jobs).map(|job| job.words());
    let ids = reading
        .flat_map(|reading| &reading.cluster.jobs)
        .map(|job| job.id.as_str());

    let mut named: Vec<&str> = names
        .chain(ids)
        .filter(|name| names_job(fact, name))
        .collect();
    named.sort_unstable();
    named.dedup();
    if !named.is_empty() {
        return named.join(", ");
    }
    match &finding.site {
        FindingLocation::Znode(path) => path.clone(),
        FindingLocation::Stored(uri) => uri.clone(),
        FindingLocation::File { .. } => String::new(),
    }
}

/// True if a text contains a name as a whole word: `orders` is not in `orders-eu`.
fn names_job(text: &str, name: &str) -> bool {
    let is_part = |c: char| c.is_alphanumeric() || "-_.".contains(c);
    let mut found = text.match_indices(name);
    found.any(|(start, _)| {
        let before = text[..start].chars().next_back();
        let after = text[start + name.len()..].chars().next();
        !name.is_empty() && !before.is_some_and(is_part) && !after.is_some_and(is_part)
    })
}

#[cfg(test)]
mod tests {
    use super::names_job;

    #[test]
    fn a_name_is_a_whole_word() {
        assert!(names_job("0 of 2 tasks of orders run", "orders"));
        assert!(names_job("orders failed", "orders"));
        assert!(!names_job("orders-eu failed", "orders"));
        assert!(!names_job("reorders failed", "orders"));
    }
}
