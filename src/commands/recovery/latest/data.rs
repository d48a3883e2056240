//! The data of the report, as `schemas/report.v1.json` fixes it.

use crate::cluster::storage::checkpoint_metadata::{CheckpointMetadata, CheckpointedOperator};
use crate::cluster::storage::metadata;
use crate::cluster::storage::start_points::{LeftOut, StartPoint};
use crate::commands::restart::JobRestart;
use crate::words::time;
use serde_json::{Value, json};

/// An object for each job.
pub(super) fn data(jobs: &[JobRestart], now_ms: i64) -> Value {
    jobs.iter().map(|job| of_job(job, now_ms)).collect()
}

fn of_job(job: &JobRestart, now_ms: i64) -> Value {
    let latest = job.points.latest.as_ref();
    let left_out = |left_out: &LeftOut| json!({"path": left_out.path, "why": left_out.reason, "broken": left_out.is_broken});
    let command = job.command.as_ref();

    json!({
        "job": job.points.job_id,
        "name": job.known.name,
        "state": job.known.rest.as_ref().map(|rest_job| &rest_job.state),
        "taken_over": job.is_taken_over(),
        "latest": latest.map(|latest| start_point(latest, now_ms)),
        "submit": job.submission.name(),
        "command": command.map(|command| &command.line),
        "note": command.map(|command| &command.note).filter(|note| !note.is_empty()),
        "left_out": job.points.left_out.iter().map(left_out).collect::<Vec<_>>(),
    })
}

fn start_point(latest: &StartPoint, now_ms: i64) -> Value {
    let metadata = latest.metadata.as_ref();
    let writers = metadata.and_then(|metadata| metadata::writers(metadata.format));
    let properties = metadata.and_then(|metadata| metadata.properties);
    let completed_ms = Some(latest.completed_ms).filter(|ms| *ms != 0);

    json!({
        "path": latest.path,
        "kind": if latest.is_savepoint { "savepoint" } else { "checkpoint" },
        "id": latest.id,
        "completed": completed_ms.map(time),
        "age_ms": completed_ms.map(|ms| now_ms.saturating_sub(ms)),
        "checked": metadata.is_some(),
        "bytes": metadata.map(CheckpointMetadata::size),
        "files": metadata.map(|metadata| metadata.files.len()),
        "written_by": writers.map(|(first, last)| json!({"from": first.to_string(), "to": last.to_string()})),
        "deleted_on_cancel": properties.map(|properties| properties.is_deleted_on_cancel),
        "operators": metadata.map(|metadata| metadata.operators.iter().map(operator).collect::<Vec<_>>()),
    })
}

fn operator(operator: &CheckpointedOperator) -> Value {
    json!({
        "name": operator.name,
        "parallelism": operator.parallelism,
        "max_parallelism": operator.max_parallelism,
    })
}
