//! Finds jobs that write their results to a volume of root.

use super::containers::DescribedContainer;
use super::service_directories::root_volume_at;
use crate::config::manifest::{JobFault, contains_any, file_name};
use crate::flink::job_source::without_comments;
use crate::io::Bounds;

/// A directory with another name can be the input of the job.
const OUTPUT_WORDS: [&str; 3] = ["output", "result", "sink"];

const SINK_CALLS: [&str; 4] = ["addSink", "add_sink", "sinkTo", "sink_to"];

/// `jobs` are the name and the text of each job.
pub(super) fn unwritable_output(
    mut jobs: impl Iterator<Item = (String, String)>,
    services: &[&DescribedContainer],
    bounds: &Bounds,
) -> Option<JobFault> {
    let task_manager = services
        .iter()
        .find(|service| service.starts_task_manager())?;
    let volume = task_manager
        .root_volumes
        .iter()
        .find(|volume| contains_any(file_name(&volume.target), &OUTPUT_WORDS))?;
    let (job_file, _) =
        jobs.find(|(_, text)| writes_to(&without_comments(text), &volume.target))?;

    root_volume_at(task_manager, &volume.target, bounds).map(|volume| JobFault::UnwritableOutput {
        job_file,
        volume: volume.source.clone(),
        mount_path: volume.target.clone(),
    })
}

/// A relative path begins in /opt/flink.
fn writes_to(code: &str, directory: &str) -> bool {
    let is_below = |text: &str| {
        std::path::Path::new(text.trim_start_matches("file://")).starts_with(directory)
    };
    let mut relative = code
        .split("Path(\"")
        .skip(1)
        .filter_map(|rest| rest.split('"').next())
        .filter(|path| !path.starts_with('/'));

    // A job can build a sink and never use it.
    let has_sink = contains_any(code, &["'filesystem'", "writeAsText"])
        || code.contains("FileSink") && contains_any(code, &SINK_CALLS);
    has_sink
        && (code.split(['"', '\'']).any(is_below)
            || relative.any(|path| is_below(&format!("/opt/flink/{path}"))))
}
