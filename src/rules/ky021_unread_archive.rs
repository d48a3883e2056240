//! KY021: the History Server reads another directory than the one to which the JobManager writes.

use super::{Check, Findings, Rule, Subject};
use crate::config::placeholder::has_placeholder;
use crate::flink::path::Path;
use crate::report::Severity;

pub(super) static RULE: Rule = Rule {
    id: "KY021",
    name: "unread-archive",
    severity: Severity::Warning,
    summary: "The History Server does not read the directory to which the JobManager writes ended jobs",
    explain: "\
## What it checks
Whether `historyserver.archive.fs.dir` contains the directory in `jobmanager.archive.fs.dir`.

## Why it matters
The JobManager writes each ended job into its directory. The History Server lists the jobs that it finds in its own
directories, so it shows none of this cluster, and reports no error.

## Example
```yaml
jobmanager.archive.fs.dir: hdfs:///flink/completed
historyserver.archive.fs.dir: hdfs:///flink/archive
```

## Fix
```yaml
jobmanager.archive.fs.dir: hdfs:///flink/completed
historyserver.archive.fs.dir: hdfs:///flink/completed
```

## Flink versions
All.",
    check: Check::Config(check),
};

const WRITTEN: &str = "jobmanager.archive.fs.dir";
const READ: &str = "historyserver.archive.fs.dir";

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    let (Some(written), Some(read)) = (subject.found(WRITTEN), subject.found(READ)) else {
        return;
    };
    let (written_text, read_text) = (written.text(), read.text());
    let Ok(directory) = Path::parse(written_text.trim()) else {
        return;
    };
    let mut directories = read_text
        .split(',')
        .filter_map(|text| Path::parse(text.trim()).ok());
    let is_known = !has_placeholder(&directory.path);
    if !is_known || directories.any(|other| may_be_same(&directory, &other)) {
        return;
    }

    findings
        .value(
            Severity::Warning,
            read,
            "the History Server shows no job of this cluster: the JobManager writes to another directory",
        )
        .help(format!(
            "add `{}` to `{READ}`",
            subject.shown(written)
        ))
        .related(written.value_span, "the JobManager writes here");
}

/// True if two paths can name the same directory. What one of them leaves out can have the same value.
fn may_be_same(one: &Path, other: &Path) -> bool {
    let fits = |a: Option<&str>, b: Option<&str>| a.is_none() || b.is_none() || a == b;
    // `s3a` and `s3` are the same storage.
    let scheme = |path: &Path| {
        let scheme = path.scheme.as_deref()?;
        Some(
            if scheme.starts_with("s3") {
                "s3"
            } else {
                scheme
            }
            .to_owned(),
        )
    };
    let host = |path: &Path| {
        let authority = path.authority.as_deref()?;
        authority.split(':').next().map(str::to_owned)
    };

    // A placeholder can have any value.
    let is_same_path = has_placeholder(&other.path)
        || one.path.trim_end_matches('/') == other.path.trim_end_matches('/');
    is_same_path
        && fits(scheme(one).as_deref(), scheme(other).as_deref())
        && fits(host(one).as_deref(), host(other).as_deref())
}
