//! `fctl recovery clean` on Kubernetes: removes the ConfigMaps that a cluster has left behind.

use crate::advice::Advice;
use crate::cli::recovery::RecoveryClean;
use crate::cluster::Job;
use crate::cluster::kubernetes::config_map::MapRole;
use crate::cluster::storage::retained::best_retained;
use crate::commands::confirm::{confirm, exit_and_errors, preview};
use crate::commands::gather::ClusterAccess;
use crate::commands::host::{Host, Outcome};
use crate::commands::recovery::kubernetes::backup::MapBackup;
use crate::commands::recovery::kubernetes::change::{Change, ChangeOutcome, default_backup_path};
use crate::commands::recovery::kubernetes::stopped::list_pods;
use crate::commands::recovery::kubernetes::subject::{MapSubject, edits_sections, refused_section};
use crate::commands::recovery::{gather_both, min_age_argument, plan_options};
use crate::commands::restart::start_command;
use crate::error::{Error, Exit};
use crate::plan::config_maps::clean::{MapCleanOptions, plan_clean};
use crate::plan::config_maps::repair::MapPlan;
use crate::plan::history::HistoryEvent;
use crate::report::{Format, Report, Section, Skipped, Style};
use crate::words::{counted, quoted};
use serde_json::{Value, json};

pub(super) fn run(
    args: &RecoveryClean,
    access: &ClusterAccess,
    subject: MapSubject<'_>,
    style: Style,
    host: &mut Host<'_>,
) -> Result<Outcome, Error> {
    let (plan, skipped) = make_plan(args, access, subject);
    let mut report = Report {
        command: "recovery clean",
        data: data(subject, &plan, None),
        sections: sections(subject, &plan),
        skipped,
        ..Report::default()
    };

    if !args.apply || plan.edits.is_empty() {
        let exit = if !plan.edits.is_empty() {
            "nothing was changed; --apply first writes a backup".clone_into(&mut report.summary);
            report.next = apply_advice(args, access);
            Exit::Findings
        } else if args.apply && !plan.refused.is_empty() {
            Exit::Refused
        } else {
            Exit::Good
        };
        return Outcome::from_report(&report, args.recovery.format, style, exit, Vec::new());
    }

    let (name, count) = (subject.recovery.name(), count_text(&plan));
    if args.recovery.format == Format::Text {
        preview(std::mem::take(&mut report.sections), style, host);
    }
    if !args.yes {
        let question = format!("Remove {count} of {name}?");
        confirm(&question, &subject.reading.context, style, host)?;
    }

    let outcome = apply(args, access, &plan, host)?;
    let state = if outcome.failed.is_empty() {
        "DONE"
    } else {
        "INCOMPLETE"
    };
    report.data = data(subject, &plan, Some(&outcome));
    report.sections = vec![Section::of_lines([
        format!("{state}: {} of {count} removed from {name}", outcome.done),
        format!("backup: {}", outcome.backup),
    ])];
    let undo = format!("fctl recovery repair --undo {}", quoted(&outcome.backup));
    report.next = Some(Advice::run("to undo this", access.arguments.command(&undo)));

    let help = Advice::run("to see what is left", "fctl recovery clean");
    let (exit, errors) = exit_and_errors(outcome.done, &outcome.failed, outcome.unrecorded, help);
    Outcome::from_report(&report, args.recovery.format, style, exit, errors)
}

/// The plan, and what could not be checked for it.
fn make_plan(
    args: &RecoveryClean,
    access: &ClusterAccess,
    subject: MapSubject<'_>,
) -> (MapPlan, Vec<Skipped>) {
    let mut skipped = subject.recovery.skipped.clone();
    let pods = list_pods(access, subject).unwrap_or_else(|reason| {
        let check = "pods".to_owned();
        skipped.push(Skipped { check, reason });
        Vec::new()
    });

    // `--confirm` says that the pods without the cluster-id belong to other clusters.
    let id = &subject.maps.reading.cluster_id;
    let pods = pods.into_iter().map(|pod| pod.metadata);
    let pods = pods.filter(|pod| args.confirm.is_none() || pod.labels.get("app") == Some(id));
    let pods: Vec<String> = pods.map(|pod| pod.name).collect();

    let options = MapCleanOptions {
        min_age_ms: i64::try_from(args.recovery.min_age.as_millis()).unwrap_or(i64::MAX),
        pods: &pods,
        rest: subject.reading.live.rest.as_ref(),
    };
    (plan_clean(subject.maps, options), skipped)
}

/// Reads the cluster again, and removes the ConfigMaps if the plan is still the same.
fn apply(
    args: &RecoveryClean,
    access: &ClusterAccess,
    shown: &MapPlan,
    host: &mut Host<'_>,
) -> Result<ChangeOutcome, Error> {
    let recovery = gather_both(access, plan_options(&args.recovery), host)?;
    let subject = MapSubject::of(&recovery)?;
    let (current, _) = make_plan(args, access, subject);
    let shown_changes = shown.edits.iter().map(|edit| &edit.change);
    if !shown_changes.eq(current.edits.iter().map(|edit| &edit.change)) {
        return Err(Error::refused(
            format!("{} has changed since the plan was made", recovery.name()),
            Advice::run("to see the current plan", "fctl recovery clean"),
        ));
    }

    let audit_log = args.audit_log.as_deref();
    let change = Change {
        access,
        subject,
        edits: &current.edits,
        watches_leases: !recovery.has_live_session(),
        events: [HistoryEvent::CleanBegun, HistoryEvent::CleanEnded],
        audit_log,
        backup_path: default_backup_path("clean", audit_log, host)?,
    };
    let backup = MapBackup {
        edits: current.edits.clone(),
        files: Vec::new(),
    };
    change.carry_out(Some(backup), Vec::new, host)
}

fn count_text(plan: &MapPlan) -> String {
    counted(plan.edits.len(), "ConfigMap")
}

fn sections(subject: MapSubject<'_>, plan: &MapPlan) -> Vec<Section> {
    let name = subject.recovery.name();
    let headline = if !plan.edits.is_empty() {
        format!("PLAN  remove {} of {name}", count_text(plan))
    } else if plan.refused.is_empty() {
        format!("NOTHING TO CLEAN: {name} has no ConfigMap")
    } else {
        format!("NOTHING TO CLEAN: fctl keeps the ConfigMaps of {name}")
    };

    let mut sections = vec![Section::of_lines([headline])];
    sections.extend(edits_sections(&plan.edits));
    let jobs = affected_jobs(subject, plan);
    if !jobs.is_empty() {
        let rows = jobs.iter().map(|job| job_row(subject, job));
        sections.push(Section::table(["job", "a new cluster with this id"], rows));
    }
    sections.extend(jobs.iter().flat_map(|job| start_sections(subject, job)));
    if !plan.refused.is_empty() {
        sections.push(refused_section(&plan.refused));
    }
    if !plan.edits.is_empty() {
        sections.push(Section::paragraph(
            "fctl removes no files: other clusters may use the same directory, and the backup needs the files.",
        ));
    }
    sections
}

/// All jobs of a cluster without a leader; otherwise those whose ConfigMap is removed.
fn affected_jobs<'a>(subject: MapSubject<'a>, plan: &MapPlan) -> Vec<&'a Job> {
    let is_removed = |name: &str| plan.edits.iter().any(|edit| edit.map_name == name);
    let is_affected = |job: &&Job| {
        let mut roles = subject.maps.reading.roles();
        !subject.recovery.has_live_session()
            || roles.any(|(map, role)| {
                matches!(role, MapRole::Checkpoints(id) | MapRole::JobMaster(id) if id == job.id)
                    && is_removed(map.name())
            })
    };
    let jobs = subject.maps.cluster.jobs.iter();
    jobs.filter(is_affected).collect()
}

fn job_row(subject: MapSubject<'_>, job: &Job) -> Vec<String> {
    let is_started = subject.maps.cluster.starts_job(job);
    let effect = match (is_started, job.latest_checkpoint_id()) {
        (true, Some(id)) => format!("brings it back from checkpoint {id}"),
        (true, None) => "brings it back without state".to_owned(),
        (false, Some(id)) => format!("uses checkpoint {id} for a job with this id"),
        (false, None) => "does not start it".to_owned(),
    };
    vec![job.id.clone(), effect]
}

/// How to start a job without its ConfigMaps.
fn start_sections(subject: MapSubject<'_>, job: &Job) -> Vec<Section> {
    let Some(path) = start_path(subject, job) else {
        let text = format!(
            "{}: fctl knows no checkpoint directory from which it can be started",
            job.id
        );
        return vec![Section::paragraph(text)];
    };
    let command = start_command(subject.recovery, &job.id, &path);
    vec![
        Section::paragraph(format!("To start {} without the ConfigMaps:", job.id)),
        Section::default().footer(command.line),
    ]
}

/// The directory of the checkpoint from which `flink run -s` can start the job.
fn start_path(subject: MapSubject<'_>, job: &Job) -> Option<String> {
    let recovery = subject.recovery;
    let retained = best_retained(&recovery.check, recovery.store.as_ref()?, &job.id)?;
    (retained.usable != Some(false)).then_some(retained.checkpoint)
}

fn apply_advice(args: &RecoveryClean, access: &ClusterAccess) -> Option<Advice> {
    let min_age = min_age_argument(&args.recovery);
    let mut command = format!("fctl recovery clean --apply{min_age}");
    if let Some(cluster_id) = &args.confirm {
        command += &format!(" --confirm {}", quoted(cluster_id));
    }
    let text = "to remove the ConfigMaps, after which no cluster restores their jobs";
    let advice = Advice::run(text, access.arguments.command(&command));
    access.recording.is_none().then_some(advice)
}

/// The data of the report, as in `schemas/report.v1.json`.
fn data(subject: MapSubject<'_>, plan: &MapPlan, outcome: Option<&ChangeOutcome>) -> Value {
    let refused = plan.refused.iter();
    let refused = refused.map(|refused| json!({"target": refused.target, "why": refused.reason}));
    let failed = outcome.iter().flat_map(|outcome| &outcome.failed);
    let jobs = affected_jobs(subject, plan).into_iter().map(|job| {
        json!({
            "job": job.id, "taken_over": subject.maps.cluster.starts_job(job),
            "restores": job.latest_checkpoint_id(), "checkpoint": start_path(subject, job),
        })
    });

    json!({
        "plan": subject.edits_data(&plan.edits),
        "refused": refused.collect::<Vec<_>>(),
        "jobs": jobs.collect::<Vec<_>>(),
        "needs": [],
        "applied": outcome.map_or(0, |outcome| outcome.done),
        "left": [],
        "failed": failed.map(ToString::to_string).collect::<Vec<_>>(),
        "backup": outcome.map(|outcome| &outcome.backup),
    })
}
