//! How a repair is shown.

use super::{RepairOutcome, can_keep_finished, steps_text};
use crate::advice::Advice;
use crate::cli::recovery::RecoveryRepair;
use crate::cluster::storage::retained::RetainedCheckpoint;
use crate::commands::gather::storage::StorageReading;
use crate::commands::gather::{ClusterAccess, ClusterArguments};
use crate::commands::recovery::job_text;
use crate::commands::restart::start_command;
use crate::flink::version::Version;
use crate::plan::repair::{JobAfter, JobEnd, NotProven, Removal, RepairPlan};
use crate::plan::results::ResultFix;
use crate::report::Section;
use crate::words::{quoted, span, time};
use serde_json::{Value, json};

/// The plan, for people.
pub(crate) fn sections(recovery: &StorageReading, plan: &RepairPlan) -> Vec<Section> {
    let mut sections = vec![Section::of_lines([headline(recovery, plan)])];
    if !plan.removals.is_empty() {
        sections.push(pointers_section(plan));
    }
    if !plan.results.is_empty() {
        sections.push(result_files_section(plan));
    }
    if !plan.is_empty() {
        sections.push(jobs_section(recovery, plan));
    }

    let jobs = plan.jobs.iter().filter(|job| job.starts_by_hand());
    sections.extend(jobs.flat_map(|job| resubmit_sections(recovery, job)));

    if !plan.refused.is_empty() {
        sections.push(not_proven_section(plan));
    }
    sections.extend(put_file_back_sections(plan));
    let starts_again = plan.jobs.iter().any(|job| job.end == JobEnd::Lost);
    if starts_again && can_keep_finished(recovery) {
        let text = "To keep a job finished instead of starting it again, add --keep-finished.";
        sections.push(Section::paragraph(text));
    }
    sections
}

/// What to do now, if `--apply` would refuse the plan because a JobManager runs.
pub(crate) fn wait_section(recovery: &StorageReading, plan: &RepairPlan) -> Option<Section> {
    if plan.is_empty() || !must_wait(recovery) {
        return None;
    }
    let row = |text: String| vec!["-".to_owned(), text];
    let lines = live_session_lines(recovery, plan).into_iter();
    Some(Section::rows(lines.map(row)))
}

/// True if a JobManager runs, and the leaders do not crash one after the other. Then `--apply`
/// refuses.
fn must_wait(recovery: &StorageReading) -> bool {
    recovery.has_live_session() && !recovery.is_looping()
}

/// A line that is not wrapped, so that users can copy a command or a path from it.
fn unwrapped_line(text: String) -> Section {
    Section::default().footer(text)
}

fn pointers_section(plan: &RepairPlan) -> Section {
    let row = |removal: &Removal| {
        let kind = removal.kind.text();
        let target = match removal.id {
            Some(id) => format!("{kind} {id}"),
            None => kind.to_owned(),
        };
        vec![target, removal.job.clone(), removal.reason.clone()]
    };
    let header = ["remove the pointer to", "job", "reason"];
    Section::table(header, plan.removals.iter().map(row))
}

/// What the next leader does with each job after the repair.
pub(super) fn jobs_section(recovery: &StorageReading, plan: &RepairPlan) -> Section {
    let row = |job: &JobAfter| {
        vec![
            job_text(recovery, &job.job),
            next_leader_text(job),
            lost_text(recovery, job),
        ]
    };
    let header = ["job", "what the next leader does then", "lost"];
    Section::table(header, plan.jobs.iter().map(row))
}

fn not_proven_section(plan: &RepairPlan) -> Section {
    let row = |refused: &NotProven| vec![refused.target.clone(), refused.reason.clone()];
    Section::rows(plan.refused.iter().map(row))
        .title("Not changed, because it is not proven that they are broken:")
}

/// The broken job results, and what is done with each.
pub(super) fn result_files_section(plan: &RepairPlan) -> Section {
    let row = |fix: &ResultFix| {
        let step = match fix.replacement {
            Some(_) => "replace it with a valid one",
            None => "remove it",
        };
        let name = fix.path.rsplit('/').next().unwrap_or(&fix.path);
        vec![name.to_owned(), fix.reason.clone(), step.to_owned()]
    };
    let header = ["job result file", "reason", "step"];
    Section::table(header, plan.results.iter().map(row))
}

/// The advice to restore a missing file, if a job would lose all its state without it.
pub(super) fn put_file_back_sections(plan: &RepairPlan) -> Vec<Section> {
    let loses_all_state = |job: &JobAfter| job.restores.is_none() && !job.lost.is_empty();
    if !plan.jobs.iter().any(loses_all_state) {
        return Vec::new();
    }

    let mut removals = plan.removals.iter();
    let Some(checkpoint) = removals.find(|removal| removal.id.is_some()) else {
        return Vec::new();
    };

    vec![
        Section::paragraph(
            "First try to put the file back from the trash, a file system snapshot or a backup:",
        ),
        unwrapped_line(checkpoint.reason.clone()),
    ]
}

fn headline(recovery: &StorageReading, plan: &RepairPlan) -> String {
    let name = recovery.name();
    match (plan.is_empty(), plan.refused.is_empty()) {
        (true, true) => {
            format!(
                "NOTHING TO REPAIR: fctl found nothing that would stop the next leader of {name}"
            )
        }
        (true, false) => {
            format!("NOTHING PROVEN: fctl cannot read everything of {name}, so it changes nothing")
        }
        (false, _) => {
            let verb = if replaces_results(plan) {
                "fix"
            } else {
                "remove"
            };
            format!(
                "PLAN  {verb} {} of {name} that the next leader cannot use",
                steps_text(plan)
            )
        }
    }
}

/// True if a valid result replaces a broken one. Otherwise the plan only removes pointers and
/// files.
fn replaces_results(plan: &RepairPlan) -> bool {
    plan.results.iter().any(|fix| fix.replacement.is_some())
}

fn next_leader_text(job: &JobAfter) -> String {
    match (job.taken_over, job.restores) {
        _ if job.end == JobEnd::Kept => "removes it, because it has ended".to_owned(),
        (true, Some(id)) if job.end == JobEnd::Lost => {
            format!("STARTS IT AGAIN from checkpoint {id}, although it had ended")
        }
        (true, None) if job.end == JobEnd::Lost => {
            "STARTS IT AGAIN without its state, although it had ended".to_owned()
        }
        (false, _) => "does not know it; submit it again".to_owned(),
        (true, Some(id)) => format!("restores it from checkpoint {id}"),
        (true, None) => "STARTS IT WITHOUT ITS STATE".to_owned(),
    }
}

/// `checkpoint 7, 5 min old`; with `ALL STATE: ` in front if the job restores nothing.
fn lost_text(recovery: &StorageReading, job: &JobAfter) -> String {
    if job.lost.is_empty() {
        return "-".to_owned();
    }

    let checkpoint_text = |(id, written_ms): &(Option<i64>, i64)| {
        let id = id.map_or_else(|| "?".to_owned(), |id| id.to_string());
        // On Kubernetes, only the file shows when a pointer was written.
        if *written_ms == 0 {
            return format!("checkpoint {id}");
        }
        let age = span(recovery.at_ms.saturating_sub(*written_ms));
        format!("checkpoint {id}, {age} old")
    };
    let checkpoints: Vec<String> = job.lost.iter().map(checkpoint_text).collect();
    let lost = checkpoints.join("; ");
    match job.restores {
        None => format!("ALL STATE: {lost}"),
        Some(_) => lost,
    }
}

/// How to start a job from a retained checkpoint, if one is known.
pub(super) fn resubmit_sections(recovery: &StorageReading, job: &JobAfter) -> Vec<Section> {
    let name = job_text(recovery, &job.job);
    let Some(RetainedCheckpoint {
        checkpoint, usable, ..
    }) = &job.resubmit
    else {
        let text = "fctl knows no retained checkpoint from which it can be started again";
        return vec![Section::paragraph(format!("{name}: {text}"))];
    };

    let state = match usable {
        Some(true) => "its files exist",
        Some(false) => "NOT USABLE: its _metadata or a state file is missing",
        None => "its _metadata was not checked",
    };
    let command = start_command(recovery, &job.job, checkpoint);
    let note = match command.note.as_str() {
        "" => String::new(),
        note => format!(", {note}"),
    };
    let text = format!("To submit {name} again from its retained checkpoint ({state}){note}:");
    vec![
        Section::paragraph(text),
        unwrapped_line(command.line.clone()),
    ]
}

/// Flink versions with which the live tests saw that a broken checkpoint pointer disappears when
/// newer checkpoints complete.
const HEALING_VERSIONS: [Version; 3] = [Version::V1_12, Version::V1_20, Version::V2_3];

/// What to do while a JobManager runs.
fn live_session_lines(recovery: &StorageReading, plan: &RepairPlan) -> Vec<String> {
    let mut lines = vec![
        "A JobManager of this cluster has a ZooKeeper session, so fctl changes nothing now."
            .to_owned(),
    ];

    if plan.removals.iter().any(|removal| removal.id.is_some()) {
        lines.push(healing_text(running_version(recovery)));
    }
    if !recovery.check.missing_state.is_empty() {
        lines.push(
            "If incremental checkpoints share the missing state file, newer ones need it, too: take a savepoint.".to_owned(),
        );
    }
    if !plan.results.is_empty() {
        lines.push(
            "Flink does not fix a broken job result file. The current leader does not need the file."
                .to_owned(),
        );
    }
    if plan.removals.iter().any(|removal| removal.id.is_none()) {
        lines.push(
            "Flink does not restore job graphs, execution plans and jars. Before the leader fails, take a savepoint, cancel the job and submit it again from the savepoint."
                .to_owned(),
        );
    }
    lines
}

/// The version that the REST API names.
fn running_version(recovery: &StorageReading) -> Option<Version> {
    let rest = recovery.reading.as_ref()?.live.rest.as_ref()?;
    Version::of_release(rest.flink_version.as_deref()?)
}

/// Whether Flink itself removes broken pointers to checkpoints.
fn healing_text(version: Option<Version>) -> String {
    let Some(version) = version.filter(|version| HEALING_VERSIONS.contains(version)) else {
        return "It was not tested whether this Flink version removes the pointers itself when newer checkpoints complete.".to_owned();
    };
    let trigger = if version >= Version::V1_17 {
        " POST /jobs/<job>/checkpoints of its REST API triggers a checkpoint."
    } else {
        ""
    };
    format!(
        "Flink {version} removes these pointers itself when newer checkpoints complete: wait, then check again.{trigger}"
    )
}

/// The last line of a plan.
pub(crate) fn summary(
    access: &ClusterAccess,
    recovery: &StorageReading,
    plan: &RepairPlan,
) -> &'static str {
    if plan.is_empty() {
        ""
    } else if access.recording.is_some() && must_wait(recovery) {
        "nothing was changed; on the cluster itself, --apply carries out the plan after a backup, but only while no JobManager runs"
    } else if access.recording.is_some() {
        "nothing was changed; on the cluster itself, --apply carries out the plan after a backup, from which --undo puts everything back"
    } else {
        "nothing was changed; --apply first writes a backup, from which --undo puts everything back"
    }
}

/// The command that carries out a plan, with the options on which the plan depends. `None` for a
/// recorded cluster, in which nothing can be changed.
pub(crate) fn apply_advice(
    args: &RecoveryRepair,
    access: &ClusterAccess,
    recovery: &StorageReading,
    plan: &RepairPlan,
) -> Option<Advice> {
    if plan.is_empty() || access.recording.is_some() {
        return None;
    }

    let mut command = "fctl recovery repair --apply".to_owned();
    if args.keep_finished {
        command += " --keep-finished";
    }
    if let Some(to) = args.to {
        command += &format!(" --to {to}");
    }

    let text = if must_wait(recovery) {
        "to carry out this plan when no JobManager runs"
    } else {
        "to carry out this plan"
    };
    Some(Advice::run(text, access.arguments.command(&command)))
}

/// ` 1 job starts without its state.`, for the end of a question. Empty if no job does.
pub(super) fn state_loss_text(plan: &RepairPlan) -> String {
    let loses_state =
        |job: &&JobAfter| job.taken_over && job.restores.is_none() && !job.lost.is_empty();
    match plan.jobs.iter().filter(loses_state).count() {
        0 => String::new(),
        1 => " 1 job starts without its state.".to_owned(),
        count => format!(" {count} jobs start without their state."),
    }
}

/// The question before anything is changed.
pub(crate) fn question(recovery: &StorageReading, plan: &RepairPlan) -> String {
    let warning = state_loss_text(plan);
    let verb = if replaces_results(plan) {
        "Fix"
    } else {
        "Remove"
    };

    format!(
        "{verb} {} of {}?{warning}",
        steps_text(plan),
        recovery.name()
    )
}

/// What was done, where the backup is, and what to do next.
pub(crate) fn outcome_lines(
    recovery: &StorageReading,
    plan: &RepairPlan,
    outcome: &RepairOutcome,
) -> Vec<String> {
    let state = if outcome.failed.is_empty() {
        "DONE"
    } else {
        "INCOMPLETE"
    };
    let verb = if plan.results.is_empty() {
        "removed from"
    } else {
        "fixed in"
    };

    let mut lines = vec![format!(
        "{state}: {} of {} {verb} {}",
        outcome.removed,
        steps_text(plan),
        recovery.name(),
    )];
    lines.extend(
        outcome
            .backup
            .iter()
            .map(|backup| format!("backup: {backup}")),
    );
    lines.push("start the JobManagers, then check the cluster again".to_owned());
    lines
}

/// The command that puts everything back. `None` if there is no backup.
pub(crate) fn undo_advice(arguments: &ClusterArguments, outcome: &RepairOutcome) -> Option<Advice> {
    let backup = outcome.backup.as_deref()?;
    let undo = format!("fctl recovery repair --undo {}", quoted(backup));
    Some(Advice::run("to undo this", arguments.command(&undo)))
}

/// The data of the report, as in `schemas/report.v1.json`.
pub(crate) fn data(
    recovery: &StorageReading,
    plan: &RepairPlan,
    outcome: Option<&RepairOutcome>,
) -> Value {
    let removals = plan.removals.iter().map(removal_data);
    let steps = removals.chain(plan.results.iter().map(result_data));
    let refused = plan
        .refused
        .iter()
        .map(|refused| json!({"target": refused.target, "why": refused.reason}));
    let failed = outcome.iter().flat_map(|outcome| &outcome.failed);

    json!({
        "plan": steps.collect::<Vec<_>>(),
        "refused": refused.collect::<Vec<_>>(),
        "jobs": plan.jobs.iter().map(job_data).collect::<Vec<_>>(),
        "leader": recovery.has_live_session(),
        "applied": outcome.map_or(0, |outcome| outcome.removed),
        "failed": failed.map(ToString::to_string).collect::<Vec<_>>(),
        "backup": outcome.and_then(|outcome| outcome.backup.clone()),
    })
}

fn removal_data(removal: &Removal) -> Value {
    json!({
        "action": "remove-pointer", "target": removal.znode, "version": removal.version, "why": removal.reason, "bytes": 0,
        "kind": removal.kind.name(), "job": removal.job, "id": removal.id, "written": time(removal.written_ms),
    })
}

fn result_data(fix: &ResultFix) -> Value {
    let action = match fix.replacement {
        Some(_) => "write-result",
        None => "remove-result",
    };
    json!({
        "action": action, "target": fix.path, "version": null, "why": fix.reason, "bytes": fix.size,
        "kind": fix.kind.name(), "job": fix.id, "id": null, "written": time(fix.modified_ms),
    })
}

fn job_data(job: &JobAfter) -> Value {
    let lost = job
        .lost
        .iter()
        .map(|(id, written_ms)| json!({"id": id, "written": time(*written_ms)}));
    let resubmit = job.resubmit.as_ref().map(|resubmit| {
        json!({
            "checkpoint": resubmit.checkpoint, "id": resubmit.id, "usable": resubmit.usable,
            "command": format!("flink run -s {}", quoted(&resubmit.checkpoint)),
        })
    });

    json!({
        "job": job.job, "restores": job.restores, "taken_over": job.taken_over, "had_ended": job.end != JobEnd::None,
        "lost": lost.collect::<Vec<_>>(), "resubmit": resubmit,
    })
}
