//! The report for people.

use crate::cluster::storage::checkpoint_metadata::CheckpointMetadata;
use crate::cluster::storage::metadata;
use crate::cluster::storage::start_points::{LeftOut, StartPoint};
use crate::commands::restart::JobRestart;
use crate::report::screen::{Paragraph, Screen};
use crate::report::{Report, Severity};
use crate::words::{counted, quoted, size, span};

/// The most jobs on a terminal. A pipe gets all.
const MOST_JOBS: usize = 10;
/// How many checkpoints that cannot be used are shown.
const MOST_LEFT_OUT: usize = 3;

/// Adds the verdict, and for a terminal the details.
pub(super) fn add(report: &mut Report, jobs: &[JobRestart], now_ms: i64) {
    let lines = jobs.iter().map(|job| line(job, now_ms)).collect();
    let screen = match jobs {
        [only] => of_one(only, now_ms),
        several => {
            let shown = several.iter().take(MOST_JOBS);
            report.commands = shown.map(|job| command(job, now_ms)).collect();
            of_several(several)
        }
    };
    report.screen = Some(Screen { lines, ..screen });
}

/// `CHECKPOINT 34: orders, 2 min old, 1.3 MB; to start the job from there: flink run -s ...`
fn line(job: &JobRestart, now_ms: i64) -> String {
    let advice = job
        .advice()
        .map_or_else(String::new, |advice| format!("; {advice}"));
    let Some(latest) = &job.points.latest else {
        return format!("NO CHECKPOINT: {}{advice}", job.without_checkpoint_text());
    };
    let unchecked = job.unchecked().map_or_else(String::new, |unchecked| {
        let LeftOut { path, reason, .. } = unchecked;
        format!("; fctl could not check a later one ({path}: {reason})")
    });
    format!(
        "{}: {}, {}{unchecked}{advice}",
        latest.text().to_uppercase(),
        job.name,
        facts_text(latest, now_ms)
    )
}

/// `2 min old, 1.3 MB`.
fn facts_text(latest: &StartPoint, now_ms: i64) -> String {
    let age = match latest.completed_ms {
        0 => "of unknown age".to_owned(),
        completed_ms => format!("{} old", span(now_ms.saturating_sub(completed_ms))),
    };
    match &latest.metadata {
        Some(metadata) => format!("{age}, {}", size(metadata.size())),
        None => format!("{age}, but its files were not checked"),
    }
}

/// The screen of a single job.
fn of_one(job: &JobRestart, now_ms: i64) -> Screen {
    let left_out = job.points.left_out.iter().take(MOST_LEFT_OUT);
    let left_out = left_out.enumerate().map(|(index, left_out)| {
        let label = match index {
            0 if left_out.is_broken => "Not usable",
            0 => "Not checked",
            _ => "",
        };
        Paragraph::new(label, format!("{}: {}", left_out.path, left_out.reason))
    });

    let Some(latest) = &job.points.latest else {
        return Screen {
            severity: Some(Severity::Warning),
            verdict: "NO CHECKPOINT".to_owned(),
            fact: job.without_checkpoint_text(),
            paragraphs: left_out.skip(1).collect(),
            advice: job.advice(),
            ..Screen::default()
        };
    };

    let details = latest.metadata.iter().flat_map(details);
    Screen {
        severity: None,
        verdict: latest.text().to_uppercase(),
        fact: format!("{}, {}", job.name, facts_text(latest, now_ms)),
        paragraphs: details.chain(left_out).collect(),
        advice: job.advice(),
        lines: Vec::new(),
    }
}

fn details(metadata: &CheckpointMetadata) -> Vec<Paragraph> {
    let mut details = Vec::new();
    if let Some((first, last)) = metadata::writers(metadata.format) {
        let writers = if first == last {
            format!("Flink {first}")
        } else {
            format!("Flink {first} to {last}")
        };
        let text = format!("{writers}; only Flink {first} and newer can read it");
        details.push(Paragraph::new("Written by", text));
    }
    details.extend(parallelism_text(metadata).map(|text| Paragraph::new("Parallelism", text)));
    if let Some(properties) = &metadata.properties
        && !properties.is_savepoint
    {
        let text = if properties.is_deleted_on_cancel {
            "Flink deletes this checkpoint when its job is cancelled."
        } else {
            "This checkpoint stays when its job is cancelled."
        };
        details.push(Paragraph::new("Retention", text));
    }
    details
}

/// `4, and at most 128 when it is started from here`.
fn parallelism_text(metadata: &CheckpointMetadata) -> Option<String> {
    let operators = || metadata.operators.iter();
    let most = operators().map(|operator| operator.parallelism).max()?;
    let least = operators().map(|operator| operator.parallelism).min()?;
    let limit = operators().map(|operator| operator.max_parallelism).min()?;
    let now = if least == most {
        most.to_string()
    } else {
        format!("{least} to {most}")
    };
    Some(format!(
        "{now}, and at most {limit} if it is started from here"
    ))
}

fn of_several(jobs: &[JobRestart]) -> Screen {
    let without = jobs.iter().filter(|job| job.points.latest.is_none());
    let without = without.count();
    let all = counted(jobs.len(), "job");
    let shown = if jobs.len() > MOST_JOBS {
        format!("; these are the latest {MOST_JOBS} (to see another one, name it)")
    } else {
        String::new()
    };
    if without == 0 {
        return Screen {
            verdict: "OK".to_owned(),
            fact: format!("{all} can be started from a checkpoint{shown}"),
            ..Screen::default()
        };
    }
    Screen {
        severity: Some(Severity::Warning),
        verdict: "NO CHECKPOINT".to_owned(),
        fact: format!("{without} of {all} cannot be started from a checkpoint{shown}"),
        ..Screen::default()
    }
}

/// The command that starts one of several jobs, with what it starts. If the job must not be submitted,
/// it is the command that says more.
fn command(job: &JobRestart, now_ms: i64) -> (String, String) {
    let id = job.points.job_id.as_deref().map(quoted).unwrap_or_default();
    match (&job.points.latest, &job.command) {
        (Some(latest), Some(command)) => {
            let facts = facts_text(latest, now_ms);
            let text = format!("{}, {}, {facts}", job.name, latest.text());
            match job.double_start_text() {
                Some(reason) => (
                    format!("fctl recovery latest {id}"),
                    format!("{text}; {reason}"),
                ),
                // The patch needs the warnings that stand beside it.
                None if job.redeploy.is_some() => {
                    (format!("fctl recovery latest {}", quoted(&job.name)), text)
                }
                None => (command.line.clone(), text),
            }
        }
        _ => {
            let command = format!("fctl recovery latest {id}");
            (command, job.without_checkpoint_text())
        }
    }
}
