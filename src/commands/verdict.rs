//! The first lines of every screen about a cluster: the findings, the worst first, each with what to do, or one line that says
//! what is well.
//!
//! Not here: the findings, which come from `rules`.

use super::gather::ClusterArguments;
use super::gather::cluster::Reading;
use crate::advice::Advice;
use crate::cli::shared::FindingArgs;
use crate::cluster::kubernetes::reading::KubernetesReading;
use crate::cluster::reading::Rest;
use crate::cluster::storage::forecast::{Forecast, TakeoverOutcome};
use crate::cluster::yarn::{AfterFailure, Application};
use crate::cluster::{Cluster, Job};
use crate::error::Exit;
use crate::report::screen::{Paragraph, Screen};
use crate::report::{Diagnostic, FindingLocation, Message, Severity};
use crate::rules;
use crate::words::{counted, running_text, sentence, span};

/// The most findings that a screen shows, each on a line.
const MOST_LINES: usize = 8;

/// The verdict: the findings, the worst first, or `OK` and the text `well`.
pub(crate) fn screen(findings: &[Diagnostic], well: &str, reading: Option<&Reading>) -> Screen {
    let problems = findings.iter().filter(|f| f.severity > Severity::Info);
    let mut problems: Vec<Problem> = problems.map(|f| Problem::new(f, reading)).collect();
    // The same can be true of several znodes. It is said once.
    problems.dedup_by(|later, first| later.line() == first.line());
    let more = problems.len().saturating_sub(MOST_LINES);
    problems.truncate(MOST_LINES);
    let more = (more > 0).then(|| format!("and {}: -v shows all", counted(more, "more finding")));

    let mut lines: Vec<String> = problems.iter().map(Problem::line).collect();
    let Some((worst, others)) = problems.split_first() else {
        return Screen {
            verdict: "OK".to_owned(),
            fact: well.to_owned(),
            lines: vec![format!("OK  {well}")],
            ..Screen::default()
        };
    };
    lines.extend(more.clone());

    let others = others.iter().map(Problem::short_line).chain(more);
    let also = others.enumerate().map(|(index, line)| {
        let label = if index == 0 { "Also" } else { "" };
        Paragraph::new(label, line)
    });
    Screen {
        severity: Some(worst.severity),
        verdict: worst.headline.clone(),
        fact: worst.short_fact(),
        paragraphs: worst.paragraphs().into_iter().chain(also).collect(),
        advice: worst.advice.clone(),
        lines,
    }
}

/// A finding in the words of a screen: the jobs have their names.
struct Problem {
    severity: Severity,
    /// The first words, for example `TWO LEADERS`.
    headline: String,
    message: Message,
    /// The id of the job that the fact is about, if its name is not known.
    unnamed_job: Option<String>,
    /// The URI of the stored file that the finding is about.
    file: Option<String>,
    advice: Option<Advice>,
}

impl Problem {
    fn new(finding: &Diagnostic, reading: Option<&Reading>) -> Self {
        let related = finding.related.iter().map(|label| &label.site);
        let mut sites = std::iter::once(&finding.site).chain(related);
        let file = sites.find_map(|site| match site {
            FindingLocation::Stored(uri) => Some(uri.clone()),
            _ => None,
        });
        let fact = with_job_names(&finding.message.fact, reading);
        let jobs = reading.iter().flat_map(|reading| &reading.cluster.jobs);
        let mut ids = jobs.map(|job| &job.id);
        let unnamed_job = ids.find(|id| fact.contains(id.as_str())).cloned();

        Self {
            severity: finding.severity,
            headline: headline(finding),
            message: Message::new(fact, with_job_names(&finding.message.effect, reading)),
            unnamed_job,
            file,
            advice: finding.help.clone(),
        }
    }

    /// For example `JOB CANNOT RUN: 0 of 2 tasks of orders run: there is no TaskManager; start a TaskManager`.
    fn line(&self) -> String {
        let mut message = self.message.to_string();
        if let Some(uri) = &self.file {
            // The file joins a reason in brackets: `(permission denied; hdfs://ns1/x)`.
            let separator = if message.ends_with(')') {
                message.pop();
                "; "
            } else {
                " ("
            };
            message.push_str(&format!("{separator}{uri})"));
        }

        match &self.advice {
            Some(advice) => format!("{}: {message}; {advice}", self.headline),
            None => format!("{}: {message}", self.headline),
        }
    }

    /// For example `NO STANDBY  one JobManager runs`.
    fn short_line(&self) -> String {
        format!("{}  {}", self.headline, self.short_fact())
    }

    fn paragraphs(&self) -> Vec<Paragraph> {
        let effect = Some(&self.message.effect).filter(|effect| !effect.is_empty());
        let happens = effect.map(|effect| Paragraph::new("What happens", sentence(effect)));
        let job = self
            .unnamed_job
            .as_ref()
            .map(|id| Paragraph::new("Job", id));
        let file = self.file.as_ref().map(|uri| Paragraph::new("File", uri));
        happens.into_iter().chain(job).chain(file).collect()
    }

    /// The fact without the long id of a job.
    fn short_fact(&self) -> String {
        let fact = &self.message.fact;
        match &self.unnamed_job {
            Some(id) => fact.replace(id, id.get(..8).unwrap_or(id)),
            None => fact.clone(),
        }
    }
}

/// A text with the names of jobs instead of their ids.
fn with_job_names(text: &str, reading: Option<&Reading>) -> String {
    let rest = reading.and_then(|reading| reading.live.rest.as_ref());
    let jobs = rest.iter().flat_map(|rest| &rest.jobs);
    jobs.fold(text.to_owned(), |text, job| {
        text.replace(&format!("job {}", job.id), job.words())
    })
}

/// Adds the arguments that name the cluster to the commands that the findings propose.
pub(crate) fn complete_commands(findings: &mut [Diagnostic], arguments: &ClusterArguments) {
    for advice in findings.iter_mut().filter_map(|f| f.help.as_mut()) {
        arguments.complete(advice);
    }
}

/// The first line of a screen, and the capital words that it begins with.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct Verdict {
    pub(crate) headline: String,
    pub(crate) line: String,
}

impl Verdict {
    pub(crate) fn new(findings: &[Diagnostic], well: &str, reading: Option<&Reading>) -> Self {
        let screen = screen(findings, well, reading);
        Self {
            headline: screen.verdict,
            line: screen.lines.into_iter().next().unwrap_or_default(),
        }
    }
}

/// The first words of a line, for example `TWO LEADERS`.
fn headline(finding: &Diagnostic) -> String {
    let headline = rules::clusters::cluster_rule(finding).and_then(|rule| rule.headline);
    headline.map_or_else(
        || finding.name.replace('-', " ").to_uppercase(),
        str::to_owned,
    )
}

/// The exit code for the findings: 1 if one is as bad as `--fail-on`.
pub(crate) fn exit(findings: &[Diagnostic], args: FindingArgs) -> Exit {
    let mut severities = findings.iter().map(|finding| finding.severity);
    if severities.any(|severity| args.fail_on.counts(severity)) {
        Exit::Findings
    } else {
        Exit::Good
    }
}

/// What is well, for example `127.0.0.1:8081 leads, 1 standby, 2 of 2 jobs run, a failover would repeat 12 s of work`.
/// `takeover` is `None` if the storage was not read.
pub(crate) fn well(reading: &Reading, takeover: Option<&[Forecast]>) -> String {
    let (live, cluster) = (&reading.live, &reading.cluster);
    if let Some(ended) = live
        .yarn
        .as_ref()
        .and_then(|yarn| yarn.ended_application(cluster))
    {
        return format!("{}, and it has left no job", ended.end_text());
    }

    if let Some(kubernetes) = live
        .kubernetes
        .as_ref()
        .filter(|own| own.is_stopped() && !cluster.has_leader())
    {
        return stopped_text(kubernetes, cluster);
    }

    let owner = cluster.component("dispatcher").and_then(|c| c.owner);
    let leader_host = owner.and_then(|owner| reading.evidence().host(owner));
    let leader = leader_host.as_deref().unwrap_or("a JobManager");
    let mut parts = vec![format!("{leader} leads")];

    let away = 1 + live.disconnected.len();
    match cluster.main_queue().len().saturating_sub(away) {
        0 => {}
        standbys => parts.push(counted(standbys, "standby")),
    }
    parts.extend(live.rest.as_ref().map(running));
    if live.kubernetes.is_some() && live.rest.is_none() {
        parts.push(format!("{} stored", counted(cluster.jobs.len(), "job")));
    }
    parts.extend(lost_work(reading, takeover));

    let application = live
        .yarn
        .as_ref()
        .and_then(|yarn| yarn.application.as_ref());
    // An application that has ended may have been resumed by another one.
    let current = application.filter(|application| !application.has_ended());
    if let Some(AfterFailure::Attempt(next)) = current.map(Application::next_failure) {
        parts.push(format!("attempt {next} is next"));
    }
    parts.join(", ")
}

/// For example `the operator has suspended flink/orders, and its HA data has checkpoint 12`.
fn stopped_text(kubernetes: &KubernetesReading, cluster: &Cluster) -> String {
    let latest = cluster
        .jobs
        .iter()
        .filter_map(Job::latest_checkpoint_id)
        .max();
    let deployment = kubernetes.deployment.as_ref();
    let state = match (latest, deployment.and_then(|own| own.savepoint.as_ref())) {
        (Some(id), _) => format!("its HA data has checkpoint {id}"),
        (None, Some(_)) => "its status names a savepoint".to_owned(),
        (None, None) => "it has neither HA data nor a savepoint".to_owned(),
    };
    let name = &cluster.namespace;
    if deployment.is_some_and(|own| own.is_suspended) {
        return format!("the operator has suspended {name}, and {state}");
    }
    format!("the job of {name} has finished, and {state}")
}

/// For example `2 of 3 jobs run`. Jobs that have ended do not count.
pub(crate) fn running(rest: &Rest) -> String {
    let jobs = rest.jobs.iter().filter(|job| !job.has_ended());
    let running = jobs.clone().filter(|job| job.state == "RUNNING").count();
    match jobs.count() {
        0 => "no job".to_owned(),
        count => running_text(running, count, "job"),
    }
}

/// What a failover would cost now: the work since the latest checkpoints, or all state of the jobs without one. For example
/// `a failover would repeat 12 s of work`.
fn lost_work(reading: &Reading, takeover: Option<&[Forecast]>) -> Option<String> {
    let (mut oldest_ms, mut without_state) = (None, Vec::new());
    let mut is_age_known = true;
    let jobs = reading.cluster.jobs.iter();
    for job in jobs.filter(|job| job.graph.is_some() || reading.cluster.starts_job(job)) {
        let rest_job = reading.rest_job(&job.id);
        if rest_job.is_some_and(|job| job.has_ended()) {
            continue;
        }
        match latest_checkpoint_ms(reading, job, takeover) {
            // A ConfigMap does not say how old a checkpoint is.
            Some(0) => is_age_known = false,
            Some(at_ms) => {
                let age_ms = reading.live.at_ms.saturating_sub(at_ms);
                oldest_ms = oldest_ms.max(Some(age_ms));
            }
            None => without_state.push(rest_job.map_or(job.id.as_str(), |job| job.words())),
        }
    }

    match (without_state.as_slice(), oldest_ms.filter(|_| is_age_known)) {
        ([], None) => None,
        // Without the storage, it is not known whether the checkpoints can be restored.
        ([], Some(age_ms)) if takeover.is_none() => {
            Some(format!("latest checkpoints at most {} old", span(age_ms)))
        }
        ([], Some(age_ms)) => Some(format!("a failover would repeat {} of work", span(age_ms))),
        ([only], _) => Some(format!("{only} has no checkpoint")),
        (several, _) => {
            let jobs = counted(several.len(), "job");
            Some(format!("{jobs} have no checkpoint"))
        }
    }
}

/// When the checkpoint was completed that a failover would restore; 0 if that is not known. `None`
/// if there is none.
fn latest_checkpoint_ms(
    reading: &Reading,
    job: &Job,
    takeover: Option<&[Forecast]>,
) -> Option<i64> {
    let mut forecasts = takeover.unwrap_or_default().iter();
    let starts_from_nothing =
        |f: &Forecast| f.job == job.id && f.outcome == TakeoverOutcome::StartsFresh;
    if forecasts.any(starts_from_nothing) {
        return None;
    }

    let pointer_ms = job.latest_checkpoint().map(|pointer| pointer.written);
    let rest_ms = reading.rest_job(&job.id).and_then(|job| job.checkpoint_at);
    pointer_ms.max(rest_ms)
}
