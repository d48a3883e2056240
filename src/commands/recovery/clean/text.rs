//! The texts and the data of `fctl recovery clean`.

use super::outcome::CleanOutcome;
use crate::advice::Advice;
use crate::cli::recovery::RecoveryClean;
use crate::commands::gather::ClusterAccess;
use crate::commands::gather::storage::StorageReading;
use crate::commands::recovery::min_age_argument;
use crate::plan::{Action, ActionTarget, Need, Plan, Verb};
use crate::report::Section;
use crate::words::{counted, quoted, size};
use serde_json::{Value, json};

/// Rows of a table for people. The JSON report has all of them.
const MAX_ROWS: usize = 50;

/// The plan, for people.
pub(crate) fn sections(recovery: &StorageReading, plan: &Plan) -> Vec<Section> {
    let mut sections = vec![Section::of_lines([headline(recovery, plan)])];
    if !plan.actions.is_empty() {
        sections.push(steps_section(recovery, plan));
    }
    if !plan.refused.is_empty() {
        sections.push(refused_section(plan));
    }
    let needs = plan.needs.iter().map(need_text);
    sections.extend(needs.map(Section::paragraph));
    sections
}

fn steps_section(recovery: &StorageReading, plan: &Plan) -> Section {
    let row = |action: &Action| {
        vec![
            verb_text(action.verb).to_owned(),
            target_text(recovery, &action.target),
            size(action.bytes),
            action.reason.clone(),
        ]
    };

    let rows = plan.actions.iter().take(MAX_ROWS).map(row);
    let footer = match plan.actions.len().saturating_sub(MAX_ROWS) {
        0 => String::new(),
        more => format!("and {more} more (--format json lists all)"),
    };
    Section::table(["step", "file or znode", "size", "reason"], rows).footer(footer)
}

fn refused_section(plan: &Plan) -> Section {
    let title = if plan.is_refused { "Reason:" } else { "Kept:" };
    let refused = plan.refused.iter().take(MAX_ROWS);
    let rows = refused.map(|refused| vec![refused.target.clone(), refused.reason.clone()]);
    Section::rows(rows).title(title)
}

fn need_text(need: &Need) -> String {
    match need {
        Need::SecondReading { .. } => {
            "Before anything can be removed, a second reading is needed, 30 s after the first."
                .to_owned()
        }
        Need::ClusterId { cluster_id } => format!(
            "No pointer of this namespace leads to a file in this directory. If it is the right directory, add --confirm {}.",
            quoted(cluster_id)
        ),
    }
}

fn headline(recovery: &StorageReading, plan: &Plan) -> String {
    match plan.actions.len() {
        0 if plan.is_refused => {
            format!("REFUSED: nothing of {} can be removed now", recovery.name())
        }
        0 if !plan.needs.is_empty() => format!("NOT YET: {} may have leftovers", recovery.name()),
        0 => format!("NOTHING TO CLEAN in {}", recovery.name()),
        count => format!(
            "PLAN  remove {} of {}: {}",
            counted(count, "leftover"),
            recovery.name(),
            amount_text(plan)
        ),
    }
}

/// The path below `high-availability.storageDir`, else the whole location.
fn target_text(recovery: &StorageReading, target: &ActionTarget) -> String {
    match (target, &recovery.store) {
        (ActionTarget::File { at: location, .. }, Some(store)) => location
            .below(&store.place.root)
            .unwrap_or_else(|| location.to_string()),
        _ => target.to_string(),
    }
}

const fn verb_text(verb: Verb) -> &'static str {
    match verb {
        Verb::TrashFile => "move to the trash",
        Verb::RemoveFile => "remove",
        Verb::RemoveZnode => "remove znode",
    }
}

/// `3 files (12.0 kB) and 1 znode`
fn amount_text(plan: &Plan) -> String {
    let files = plan.count(Verb::TrashFile) + plan.count(Verb::RemoveFile);
    let files = format!("{} ({})", counted(files, "file"), size(plan.bytes()));
    match plan.count(Verb::RemoveZnode) {
        0 => files,
        znodes => format!("{files} and {}", counted(znodes, "znode")),
    }
}

/// The question before anything is removed.
pub(crate) fn question(recovery: &StorageReading, plan: &Plan) -> String {
    let effect = match plan.count(Verb::TrashFile) {
        0 => "This cannot be undone.",
        _ => "The files go to the trash of HDFS.",
    };
    format!(
        "Remove {} of {}? {effect}",
        amount_text(plan),
        recovery.name()
    )
}

/// The last line of a plan.
pub(crate) fn summary(access: &ClusterAccess, plan: &Plan) -> &'static str {
    if plan.actions.is_empty() {
        ""
    } else if access.recording.is_some() {
        "nothing was changed; on the cluster itself, --apply carries out the plan"
    } else {
        "nothing was changed"
    }
}

/// The command that carries out a plan, with the options on which the plan depends. `None` if there
/// is nothing to do, or for a recorded cluster.
pub(crate) fn apply_advice(
    args: &RecoveryClean,
    access: &ClusterAccess,
    plan: &Plan,
) -> Option<Advice> {
    if plan.actions.is_empty() || access.recording.is_some() {
        return None;
    }

    let mut command = format!(
        "fctl recovery clean --apply{}",
        min_age_argument(&args.recovery)
    );
    for (is_set, option) in [
        (args.skip_trash, " --skip-trash"),
        (args.znodes, " --znodes"),
    ] {
        if is_set {
            command += option;
        }
    }
    if let Some(cluster_id) = &args.confirm {
        command += &format!(" --confirm {}", quoted(cluster_id));
    }

    let text = match plan.count(Verb::TrashFile) {
        0 => "to remove the leftovers permanently",
        _ => "to move the leftovers to the trash of HDFS",
    };
    Some(Advice::run(text, access.arguments.command(&command)))
}

/// What was done, and what was kept because it has changed since the plan.
pub(crate) fn outcome_lines(
    recovery: &StorageReading,
    plan: &Plan,
    outcome: &CleanOutcome,
) -> Vec<String> {
    let state = if outcome.failed.is_empty() {
        "DONE"
    } else {
        "INCOMPLETE"
    };

    let mut lines = vec![format!(
        "{state}: {} of {} done, {} removed from {}",
        outcome.done,
        counted(plan.actions.len(), "step"),
        size(outcome.bytes),
        recovery.name()
    )];
    lines.extend(outcome.left.iter().map(|kept| format!("kept: {kept}")));
    lines
}

/// The data of the report, as in `schemas/report.v1.json`.
pub(crate) fn data(plan: &Plan, outcome: Option<&CleanOutcome>) -> Value {
    let refused = plan
        .refused
        .iter()
        .map(|refused| json!({"target": refused.target, "why": refused.reason}));
    let failed = outcome.iter().flat_map(|outcome| &outcome.failed);

    json!({
        "plan": plan.actions.iter().map(action_data).collect::<Vec<_>>(),
        "refused": refused.collect::<Vec<_>>(),
        "needs": plan.needs.iter().map(need_data).collect::<Vec<_>>(),
        "applied": outcome.map_or(0, |outcome| outcome.done),
        "left": outcome.map_or(&[][..], |outcome| &outcome.left),
        "failed": failed.map(ToString::to_string).collect::<Vec<_>>(),
        "backup": null,
    })
}

fn action_data(action: &Action) -> Value {
    json!({
        "action": action.verb.name(), "target": action.target.to_string(), "version": action.target.version(),
        "why": action.reason, "bytes": action.bytes, "kind": action.kind.map(|kind| kind.name()),
    })
}

fn need_data(need: &Need) -> Value {
    match need {
        Need::SecondReading { .. } => json!({"need": "second-reading"}),
        Need::ClusterId { cluster_id } => json!({"need": "cluster-id", "cluster_id": cluster_id}),
    }
}
