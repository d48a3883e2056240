//! Asks why a job has failed or restarted.

use super::super::http::json;
use crate::cluster::reading::{JobFailure, RestJob};
use crate::config::secrets;
use crate::io::http::Client;
use crate::words::shortened;
use serde_json::Value;

/// The texts with which Flink says that it has lost a TaskManager.
const LOST_TASK_MANAGER: [&str; 5] = [
    "is no longer reachable",
    "Heartbeat of TaskManager",
    "TaskExecutor is shutting down",
    "Connection unexpectedly closed by remote task manager",
    "The assigned slot",
];

/// The last failures of a job, the latest first. Flink keeps 16 of them. Empty for a job that has
/// never restarted.
pub(super) async fn read(client: &Client, base: &str, job: &RestJob) -> Vec<JobFailure> {
    let has_restarted = job
        .checkpoints
        .is_none_or(|checkpoints| checkpoints.restored > 0);
    let may_have_restarted = job.state == "RESTARTING" || (job.state == "RUNNING" && has_restarted);
    if job.state != "FAILED" && !may_have_restarted {
        return Vec::new();
    }

    let url = format!("{base}/jobs/{}/exceptions", job.id);
    let exceptions = json(client, &url).await.unwrap_or_default();
    failures(&exceptions)
}

fn failures(exceptions: &Value) -> Vec<JobFailure> {
    let history = exceptions["exceptionHistory"]["entries"].as_array();
    let mut failures: Vec<JobFailure> = match history {
        Some(entries) => entries
            .iter()
            .filter_map(|entry| failure(&entry["stacktrace"], &entry["timestamp"]))
            .collect(),
        // Flink 1.12 only has the last one.
        None => failure(&exceptions["root-exception"], &exceptions["timestamp"])
            .into_iter()
            .collect(),
    };
    failures.sort_by_key(|failure| std::cmp::Reverse(failure.at_ms));
    failures
}

fn failure(stack_trace: &Value, timestamp: &Value) -> Option<JobFailure> {
    let stack_trace = stack_trace.as_str()?;
    Some(JobFailure {
        at_ms: timestamp.as_i64()?,
        cause: root_cause(stack_trace)?,
        has_lost_task_manager: LOST_TASK_MANAGER
            .iter()
            .any(|text| stack_trace.contains(text)),
    })
}

/// The innermost exception of a stack trace, without its package: `IOException: no such topic`.
fn root_cause(stack_trace: &str) -> Option<String> {
    let causes = stack_trace.lines().map(str::trim_start);
    let mut causes = causes.filter_map(|line| line.strip_prefix("Caused by: "));
    let cause = causes.next_back().or_else(|| stack_trace.lines().next())?;

    // A secret is not recognised any more after the text has been cut.
    let masked = secrets::text(cause);
    let (class, message) = masked.split_once(": ").unwrap_or((&masked, ""));
    let name = class.rsplit(['.', '$']).next().unwrap_or(class);
    let text = match message.trim() {
        "" => name.to_owned(),
        message => format!("{name}: {message}"),
    };
    (!name.is_empty()).then(|| shortened(&text))
}

#[cfg(test)]
mod tests {
    use super::{failures, root_cause};
    use serde_json::json;

    #[test]
    fn the_innermost_exception_counts() {
        let trace = "org.apache.flink.runtime.JobException: Recovery is suppressed\n\
                     \tat org.apache.flink.X.y(X.java:1)\n\
                     Caused by: java.lang.RuntimeException\n\
                     \tat a.B.c(B.java:2)\n\
                     Caused by: java.io.IOException: no such topic: orders\n\
                     \t... 3 more\n";
        assert_eq!(
            root_cause(trace).as_deref(),
            Some("IOException: no such topic: orders")
        );
        assert_eq!(
            root_cause("a.b.Outer$InnerException").as_deref(),
            Some("InnerException")
        );
        assert_eq!(root_cause(""), None);
    }

    #[test]
    fn a_cause_is_masked_before_it_is_cut() {
        // The cut falls on each place of the address once.
        for length in 0..100 {
            let words = "x".repeat(length);
            let trace =
                format!("java.sql.SQLException: {words} jdbc:mysql://ops:hunter2hunter2@db1/a");
            let cause = root_cause(&trace).expect("a cause");
            assert!(!cause.contains("hunter"), "{cause}");
        }
    }

    #[test]
    fn the_latest_failure_comes_first() {
        let entry = |at_ms: i64| json!({"stacktrace": format!("a.B: {at_ms}"), "timestamp": at_ms});
        let answer = json!({"exceptionHistory": {"entries": [entry(1), entry(3), entry(2)]}});
        let times: Vec<i64> = failures(&answer)
            .iter()
            .map(|failure| failure.at_ms)
            .collect();
        assert_eq!(times, [3, 2, 1]);
        let old = json!({"root-exception": "a.B: 7", "timestamp": 7});
        assert_eq!(failures(&old)[0].cause, "B: 7");
        assert_eq!(
            failures(&json!({"root-exception": null, "timestamp": null})),
            []
        );
    }
}
