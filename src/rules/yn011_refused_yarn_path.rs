//! YN011: Flink's YARN client refuses a path of files that it should give to the containers.

use super::{Check, Findings, Rule, Subject};
use crate::config::placeholder::has_placeholder;
use crate::config::value::split_escaped;
use crate::config::yaml::items::{Item, list_items};
use crate::config::{Entry, Reader};
use crate::flink::path::Path;
use crate::flink::target::Deployment;
use crate::flink::version::Version;
use crate::report::Severity;

pub(super) static RULE: Rule = Rule {
    id: "YN011",
    name: "refused-yarn-path",
    severity: Severity::Error,
    summary: "Flink's YARN client refuses a path in the configuration: no application can be submitted",
    explain: "\
## What it checks
The options with files for the containers on YARN:
- `yarn.provided.lib.dirs` and `yarn.provided.usrlib.dir` must not name a local directory (`file:`). Directories have a
  `;` between them, not a comma.
- `yarn.ship-files` and `yarn.ship-archives` take only local paths without a scheme, up to Flink 1.18.
- `yarn.ship-archives` must name archives (`.tar.gz`, `.tgz`, `.tar`, `.zip`, `.jar`, `.dst`), from 1.19 on.
- `yarn.flink-dist-jar` must end in `jar`.

## Why it matters
The client throws an exception before it asks YARN for a container. This happens with each `flink run-application`,
`flink run` and `yarn-session.sh`.

## Example
```yaml
yarn.provided.lib.dirs: file:///opt/flink/lib
```

## Fix
Copy the directory to storage that all hosts can read, and name it:
```yaml
yarn.provided.lib.dirs: hdfs:///flink/1.20/lib
```

## Flink versions
All. Checked with the class that submits applications.",
    check: Check::Config(check),
};

const PROVIDED_LIBS: &str = "yarn.provided.lib.dirs";
const PROVIDED_USRLIB: &str = "yarn.provided.usrlib.dir";
const SHIP_FILES: &str = "yarn.ship-files";
const SHIP_ARCHIVES: &str = "yarn.ship-archives";
const DIST_JAR: &str = "yarn.flink-dist-jar";

/// The names that `yarn.ship-archives` accepts.
const ARCHIVES: [&str; 6] = [".tar.gz", ".tar", ".tgz", ".dst", ".jar", ".zip"];

/// Why the client refuses a path, and what to write instead.
struct Refusal {
    reason: String,
    help: &'static str,
}

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    if subject.target.deployment != Deployment::Yarn {
        return;
    }

    let options = [
        PROVIDED_LIBS,
        PROVIDED_USRLIB,
        SHIP_FILES,
        SHIP_ARCHIVES,
        DIST_JAR,
    ];
    for key in options {
        let Some(entry) = subject.found(key) else {
            continue;
        };
        let paths = paths_of(subject, entry, key);
        let refusal = paths
            .iter()
            .filter(|path| !has_placeholder(path))
            .find_map(|path| check_path(key, path, subject.version()).err());
        if let Some(Refusal { reason, help }) = refusal {
            let message = format!(
                "`{}` {reason}: the YARN client submits no application",
                entry.key
            );
            let finding = findings.value(Severity::Error, entry, message).help(help);
            if !subject.has_execution_target() {
                finding.rests_on_missing();
            }
        }
    }
}

/// The paths in the value of an option, as Flink splits it.
fn paths_of(subject: &Subject<'_>, entry: &Entry, key: &str) -> Vec<String> {
    let text = entry.text();
    if [PROVIDED_USRLIB, DIST_JAR].contains(&key) {
        return vec![text];
    }

    let yaml_items = if subject.target.reader == Reader::Yaml {
        list_items(&text)
    } else {
        None
    };
    let Some(items) = yaml_items else {
        // KY004 reports a value that cannot be split.
        return split_escaped(&text, ';').unwrap_or_default();
    };
    let texts = items.into_iter().filter_map(|item| match item {
        Item::Scalar(raw) => Some(raw.java_text()),
        _ => None,
    });
    texts.collect()
}

/// Fails if the client refuses this path of an option.
fn check_path(key: &str, path: &str, version: Version) -> Result<(), Refusal> {
    let refuse = |reason: &str, help| {
        Err(Refusal {
            reason: reason.to_owned(),
            help,
        })
    };
    let scheme = Path::parse(path).ok().and_then(|parsed| parsed.scheme);

    match key {
        PROVIDED_LIBS if has_comma_between_paths(path) => refuse(
            "has a comma between two directories, so Flink looks for one directory of this name",
            "write `;` between the directories",
        ),
        PROVIDED_LIBS | PROVIDED_USRLIB if scheme.as_deref() == Some("file") => refuse(
            "names a local directory, which the containers cannot read",
            "copy the directory to HDFS, and name it there, for example hdfs:///flink/lib",
        ),
        SHIP_FILES | SHIP_ARCHIVES if version < Version::V1_19 => match scheme {
            Some(scheme) => Err(Refusal {
                reason: format!("must be a local path without `{scheme}:` up to Flink 1.18"),
                help: "write the path of a local file or directory, without a scheme",
            }),
            None => Ok(()),
        },
        SHIP_ARCHIVES if !has_ending(path, &ARCHIVES) => refuse(
            "names something that is no archive",
            "name a .tar.gz, .tgz, .tar or .zip here, and everything else in `yarn.ship-files`",
        ),
        DIST_JAR if !path.ends_with("jar") => refuse(
            "does not end in `jar`",
            "name the file flink-dist-VERSION.jar, or delete the option",
        ),
        _ => Ok(()),
    }
}

/// True for `hdfs:///a,hdfs:///b` and `/a,/b`.
fn has_comma_between_paths(path: &str) -> bool {
    let mut later_parts = path.split(',').skip(1).map(str::trim_start);
    later_parts.any(|part| part.starts_with('/') || part.contains(":/"))
}

/// Ignores upper and lower case, as Flink does.
fn has_ending(path: &str, endings: &[&str]) -> bool {
    let path = path.to_lowercase();
    endings.iter().any(|ending| path.ends_with(ending))
}
