//! How a repair on Kubernetes is shown.

use super::plan::KubernetesRepair;
use crate::advice::Advice;
use crate::cli::recovery::RecoveryRepair;
use crate::cluster::Job;
use crate::cluster::kubernetes::config_map::MapRole;
use crate::cluster::kubernetes::unseen::{UnseenKind, unseen_pointers};
use crate::commands::gather::ClusterAccess;
use crate::commands::recovery::job_text;
use crate::commands::recovery::kubernetes::change::ChangeOutcome;
use crate::commands::recovery::kubernetes::subject::{MapSubject, edits_sections, refused_section};
use crate::commands::recovery::repair::text as common;
use crate::flink::Version;
use crate::plan::config_maps::edit::MapEdit;
use crate::plan::repair::{JobAfter, NotProven};
use crate::report::Section;
use crate::words::{counted, quoted};
use serde_json::{Value, json};

/// The option with which a job gets a given id.
const JOB_ID_KEY: &str = "$internal.pipeline.job-id";

pub(super) fn sections(
    args: &RecoveryRepair,
    subject: MapSubject<'_>,
    plan: &KubernetesRepair,
) -> Vec<Section> {
    let recovery = subject.recovery;
    let mut sections = vec![Section::of_lines([headline(subject, plan)])];
    sections.extend(edits_sections(&plan.edits));
    if !plan.common.results.is_empty() {
        sections.push(common::result_files_section(&plan.common));
    }
    // Without the files, it is not known from which checkpoint a job is restored.
    if !plan.common.is_empty() && recovery.store.is_some() {
        sections.push(common::jobs_section(recovery, &plan.common));
    }

    let same_id_jobs = same_id_jobs(args, subject, plan);
    for job in &same_id_jobs {
        sections.extend(same_id_sections(subject, job));
    }
    let has_same_id = |job: &JobAfter| same_id_jobs.iter().any(|own| own.id == job.job);
    let by_hand = plan.common.jobs.iter().filter(|job| job.starts_by_hand());
    for job in by_hand.filter(|job| job.resubmit.is_some() || !has_same_id(job)) {
        sections.extend(common::resubmit_sections(recovery, job));
    }

    let mut refused = plan.common.refused.clone();
    refused.extend(without_checkpoint_map(args, subject));
    if !refused.is_empty() {
        sections.push(refused_section(&refused));
    }
    sections.extend(common::put_file_back_sections(&plan.common));
    sections
}

fn headline(subject: MapSubject<'_>, plan: &KubernetesRepair) -> String {
    let name = subject.recovery.name();
    match plan.step_count() {
        0 if plan.common.refused.is_empty() => format!(
            "NOTHING TO REPAIR: fctl found nothing that would stop the next leader of {name}"
        ),
        0 => format!("NOTHING PROVEN: fctl found nothing of {name} that it can repair safely"),
        count => format!("PLAN  repair {name} in {}", counted(count, "step")),
    }
}

/// The stored jobs that have no ConfigMap for checkpoints. That is normal only if they take none.
fn without_checkpoint_map(args: &RecoveryRepair, subject: MapSubject<'_>) -> Vec<NotProven> {
    let has_map = |job: &Job| {
        let mut roles = subject.maps.reading.roles();
        roles.any(|(_, role)| matches!(role, MapRole::Checkpoints(id) | MapRole::JobMaster(id) if id == job.id))
    };
    let jobs = subject.maps.cluster.jobs.iter();
    let jobs = jobs.filter(|job| args.restore.is_none() && !has_map(job));
    jobs.map(|job| NotProven {
        target: job.id.clone(),
        reason: "the job has no ConfigMap with checkpoints; if it has state, start it from the checkpoint that fctl recovery latest finds".to_owned(),
    })
    .collect()
}

/// The jobs that keep only their checkpoints in an upgrade. They find them by the job id.
fn same_id_jobs<'a>(
    args: &RecoveryRepair,
    subject: MapSubject<'a>,
    plan: &KubernetesRepair,
) -> Vec<&'a Job> {
    if !args.to.is_some_and(|to| can_keep_checkpoints(subject, to)) {
        return Vec::new();
    }
    let is_waiting = |job: &&Job| {
        let mut removals = plan.common.removals.iter();
        let loses_graph = removals.any(|own| own.job == job.id && own.id.is_none());
        let mut pointers = subject.recovery.check.pointers_of_job(&job.id);
        (loses_graph || job.graph.is_none())
            && job.latest_checkpoint().is_some()
            && !pointers.any(|checked| checked.is_broken())
    };
    subject
        .maps
        .cluster
        .jobs
        .iter()
        .filter(is_waiting)
        .collect()
}

fn can_keep_checkpoints(subject: MapSubject<'_>, to: Version) -> bool {
    let mut unseen = unseen_pointers(subject.maps.reading, to).into_iter();
    !unseen
        .any(|own| own.kind == UnseenKind::OtherLayout && !subject.maps.is_leftover(&own.map_name))
}

fn same_id_sections(subject: MapSubject<'_>, job: &Job) -> Vec<Section> {
    let name = job_text(subject.recovery, &job.id);
    let checkpoint = job.latest_checkpoint_id().unwrap_or_default();

    let (text, line) = if subject.maps.cluster.is_application() {
        (
            format!(
                "The application submits {name} again. The job is restored from checkpoint {checkpoint} only if it keeps its id, which this option ensures:"
            ),
            format!("{JOB_ID_KEY}: {}", job.id),
        )
    } else {
        (
            format!(
                "The new version does not start {name} by itself. Submit the job again with its old id, and it is restored from checkpoint {checkpoint}:"
            ),
            same_id_command(job),
        )
    };
    vec![Section::paragraph(text), Section::default().footer(line)]
}

fn same_id_command(job: &Job) -> String {
    let option = format!("-D{JOB_ID_KEY}={}", job.id);
    format!("flink run {} JAR ARGUMENTS", quoted(&option))
}

/// The last line of a plan that is not carried out.
pub(super) fn summary(subject: MapSubject<'_>, plan: &KubernetesRepair) -> &'static str {
    if plan.step_count() == 0 {
        ""
    } else if subject.recovery.has_live_session() && !plan.has_only_leases() {
        "nothing was changed; a JobManager holds the lease, and --apply refuses until all JobManagers are stopped"
    } else {
        "nothing was changed; --apply first writes a backup, from which --undo puts everything back"
    }
}

/// The command that carries out the plan. `None` for a recorded cluster.
pub(super) fn apply_advice(args: &RecoveryRepair, access: &ClusterAccess) -> Option<Advice> {
    let mut command = "fctl recovery repair --apply".to_owned();
    if args.keep_finished {
        command += " --keep-finished";
    }
    if let Some(to) = args.to {
        command += &format!(" --to {to}");
    }
    if let Some(file) = &args.restore {
        command += &format!(" --restore {}", quoted(file));
    }
    let advice = Advice::run("to carry out this plan", access.arguments.command(&command));
    access.recording.is_none().then_some(advice)
}

pub(super) fn question(subject: MapSubject<'_>, plan: &KubernetesRepair) -> String {
    let (name, steps) = (subject.recovery.name(), counted(plan.step_count(), "step"));
    let warning = common::state_loss_text(&plan.common);
    format!("Repair {name} in {steps}?{warning}")
}

/// What was done, where the backup is, and what to do next.
pub(super) fn outcome_sections(
    args: &RecoveryRepair,
    subject: MapSubject<'_>,
    plan: &KubernetesRepair,
    outcome: &ChangeOutcome,
) -> Vec<Section> {
    let (state, next) = match args.to {
        _ if !outcome.failed.is_empty() => (
            "INCOMPLETE",
            "keep the JobManagers stopped, and repeat or undo the repair".to_owned(),
        ),
        _ if plan.has_only_leases() => ("DONE", "a JobManager can take the lease now".to_owned()),
        Some(to) => (
            "DONE",
            format!("start the JobManagers with Flink {to}, and with no other version"),
        ),
        None => (
            "DONE",
            "start the JobManagers, then check the cluster again".to_owned(),
        ),
    };
    let (name, steps) = (subject.recovery.name(), counted(plan.step_count(), "step"));
    let mut sections = vec![Section::of_lines([
        format!("{state}: {} of {steps} done in {name}", outcome.done),
        format!("backup: {}", outcome.backup),
        next,
    ])];

    for job in same_id_jobs(args, subject, plan) {
        sections.extend(same_id_sections(subject, job));
    }
    sections
}

/// What `--undo` puts back. `paths` are those of result files.
pub(super) fn undo_sections(edits: &[MapEdit], paths: &[&str]) -> Vec<Section> {
    let mut sections = edits_sections(edits);
    let line = |path: &&str| Section::default().footer(format!("restore {path}"));
    sections.extend(paths.iter().map(line));
    sections
}

/// The data of the report, as in `schemas/report.v1.json`.
pub(super) fn data(
    args: &RecoveryRepair,
    subject: MapSubject<'_>,
    plan: &KubernetesRepair,
) -> Value {
    let mut data = common::data(subject.recovery, &plan.common, None);
    let mut others = subject.edits_data(&plan.edits);
    others.retain(|step| step["action"] != "remove-pointer");
    if let Some(steps) = data["plan"].as_array_mut() {
        steps.extend(others);
    }

    let same_id = same_id_jobs(args, subject, plan).into_iter().map(|job| {
        json!({"job": job.id, "restores": job.latest_checkpoint_id(), "command": same_id_command(job)})
    });
    data["submit_with_same_id"] = same_id.collect();
    data
}
