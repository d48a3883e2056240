//! How a switchover is shown to people.

use super::situation::Situation;
use crate::commands::host::Host;
use crate::flink::version::Version;
use crate::plan::switchover::outcome::{AttemptChange, SwitchoverResult};
use crate::plan::switchover::progress::SwitchoverEvent;
use crate::plan::switchover::{CheckResult, CheckStatus, ExpectedJob, Move, Party, Plan};
use crate::report::{Format, Section, Style, mask_and_escape, row};
use crate::words::{counted, precise, running_text};

/// The plan and its checks.
pub(crate) fn sections(situation: &Situation<'_>, plan: &Plan) -> Vec<Section> {
    let verbose = situation.args.verbose;
    let is_shown = |result: &&CheckResult| match result.status {
        CheckStatus::Fail | CheckStatus::Warn => true,
        CheckStatus::Pass => verbose,
        CheckStatus::Skipped => false,
    };
    let shown = plan.checks.iter().filter(is_shown);
    let rows = shown.map(|result| row([result.status.name(), result.check.title, &result.detail]));

    let count = |status| plan.checks.iter().filter(|r| r.status == status).count();
    let (passed, skipped) = (count(CheckStatus::Pass), count(CheckStatus::Skipped));
    let footer = if verbose {
        format!("{passed} checks passed, {skipped} do not apply")
    } else {
        format!("passed: {}", passed_text(passed))
    };
    vec![Section {
        rows: rows.collect(),
        footer,
        ..Section::of_lines(headline(situation, plan))
    }]
}

/// `14 checks (-v lists them)`
pub(super) fn passed_text(count: usize) -> String {
    format!("{} (-v lists them)", counted(count, "check"))
}

fn headline(situation: &Situation<'_>, plan: &Plan) -> Vec<String> {
    let namespace = &situation.reading.live.place.namespace;
    let Some(first) = plan.moves.first() else {
        return vec![format!("NOTHING TO MOVE: {namespace} has no leader")];
    };

    let mut lines = Vec::new();
    for planned in &plan.moves {
        let is_queued =
            planned.to.is_some() && !plan.method.by_yarn && planned.from.identity.is_none();
        let next = plan.successor(planned)
            + if is_queued {
                " (next in the queue)"
            } else {
                ""
            };
        let what = moved_text(situation, planned);
        let from = planned.from.words();
        lines.push(format!(
            "PLAN  move {what} of {namespace} from {from} to {next}"
        ));
        let next_pod = planned.to.as_ref().and_then(pod_text);
        if let Some((from, to)) = pod_text(&planned.from).zip(next_pod) {
            lines.push(format!("      from {from} to {to}"));
        }
    }

    let method = plan.method;
    let via = match method.via {
        "" => String::new(),
        via => format!(", via {via}"),
    };
    let what = (method.words)(&first.from.words(), plan.crashed());
    lines.push(format!("      method {}{via}: {what}", method.name));
    lines
}

/// `the pod orders-7d4b9c-x2x5k on node-1`
fn pod_text(party: &Party) -> Option<String> {
    let pod = party.pod.as_ref()?;
    let node = pod.node.as_ref().map(|node| format!(" on {node}"));
    Some(format!("the pod {}{}", pod.name, node.unwrap_or_default()))
}

/// `the leadership`, or the names of the components if not all of them move.
fn moved_text(situation: &Situation<'_>, planned: &Move) -> String {
    if situation.reading.cluster.is_single_election() || planned.components.len() == 3 {
        return "the leadership".to_owned();
    }
    planned.components.join(", ")
}

/// For example `orders will pause for 3 to 10 s. Move the leadership from jm1:8081 to jm2?`
pub(crate) fn question(plan: &Plan, version: Option<Version>) -> String {
    let names: Vec<&str> = plan.jobs.iter().map(|job| job.words()).collect();
    let jobs = match names.as_slice() {
        [] => None,
        few if few.len() <= 5 => Some(few.join(", ")),
        many => {
            let more = counted(many.len() - 4, "more job");
            Some(format!("{} and {more}", many[..4].join(", ")))
        }
    };
    // Measured, on YARN too: docs/measured.md.
    let time = match version {
        _ if !plan.method.by_lease => "3 to 10 s",
        Some(version) if version >= Version::V1_16 => "about 1 to 12 s",
        _ => "up to about 25 s",
    };
    let pause = jobs.map(|jobs| format!("{jobs} will pause for {time}. "));

    let moves: Vec<String> = plan
        .moves
        .iter()
        .map(|m| format!("from {} to {}", m.from.words(), plan.successor(m)))
        .collect();
    format!(
        "{}Move the leadership {}?",
        pause.unwrap_or_default(),
        moves.join(" and ")
    )
}

/// A column of the bar in the timeline, in milliseconds.
const COLUMN_MS: i64 = 100;
const MOST_COLUMNS: usize = 40;
/// The bars begin here, unless the text is longer.
const TEXT_WIDTH: usize = 58;

/// Prints an event at once, if the output is for people.
pub(super) fn print_event(
    situation: &Situation<'_>,
    at_ms: i64,
    event: &SwitchoverEvent,
    style: Style,
    host: &mut Host<'_>,
) {
    if situation.args.format == Format::Text {
        let _ = writeln!(
            host.stdout,
            "{}",
            mask_and_escape(&line(at_ms, event, style))
        );
        let _ = host.stdout.flush();
    }
}

/// A line of the timeline. A terminal also gets a bar for the time, for example `####.`.
fn line(at_ms: i64, event: &SwitchoverEvent, style: Style) -> String {
    let time = precise(at_ms);
    let text = format!("{time:>8}  {}", event.words());
    // The blank, the line before the bar, and its end need three columns.
    let text_width = text.chars().count().max(TEXT_WIDTH);
    let room = style.width.saturating_sub(text_width + 3).min(MOST_COLUMNS);
    if !style.is_terminal || room == 0 {
        return text;
    }

    let columns = usize::try_from(at_ms / COLUMN_MS).unwrap_or(0);
    let end = if columns >= room {
        ">"
    } else if at_ms % COLUMN_MS >= COLUMN_MS / 2 {
        "."
    } else {
        ""
    };
    format!(
        "{text:<TEXT_WIDTH$} |{}{end}",
        "#".repeat(columns.min(room))
    )
}

/// How the switchover ended, in one line without its verdict, for example
/// `jm2:8081 leads, 1 of 1 job runs again, 85 ms without a leader`.
pub(super) fn result_text(plan: &Plan, ran: &SwitchoverResult) -> String {
    let leader = match &ran.leader {
        Some((_, address)) => format!("{address} leads"),
        None => "no new leader was seen".to_owned(),
    };
    format!("{leader}{}{}", jobs_text(ran), change_text(plan, ran))
}

/// How the jobs are, for example `, 1 of 2 jobs runs again, FAILED: orders`.
fn jobs_text(ran: &SwitchoverResult) -> String {
    let states = ran.jobs.iter().filter_map(|(_, now)| now.as_ref());
    let good = states.filter(|now| now.runs_or_has_finished()).count();
    let jobs = match ran.jobs.len() {
        0 => String::new(),
        _ if !ran.asked => ", jobs not checked (--no-rest)".to_owned(),
        count => format!(", {} again", running_text(good, count, "job")),
    };

    let failed: Vec<&str> = ran.failed.iter().map(ExpectedJob::words).collect();
    if failed.is_empty() {
        return jobs;
    }
    format!("{jobs}, FAILED: {}", failed.join(", "))
}

/// How the leader changed: on YARN the new attempt with its TaskManagers, elsewhere the time without a leader.
fn change_text(plan: &Plan, ran: &SwitchoverResult) -> String {
    if let Some(AttemptChange {
        to: Some(attempt),
        kept,
        task_managers,
        ..
    }) = &ran.attempts
    {
        let all = counted(*task_managers, "TaskManager");
        let new = match task_managers.saturating_sub(*kept) {
            0 => String::new(),
            new => format!(", {new} requested again"),
        };
        return format!(" (attempt {attempt}), {kept} of {all} kept{new}");
    }

    match (ran.overlap_ms, ran.gap_ms()) {
        (Some(0), Some(gap_ms)) => format!(", {} without a leader", precise(gap_ms)),
        (Some(0), None) => String::new(),
        _ if plan.method.steps_down && !plan.crashed() && ran.handed_over_ms().is_some() => {
            ", the old leader was not seen to step down".to_owned()
        }
        _ => String::new(),
    }
}
