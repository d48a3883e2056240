//! MA015: `ENABLE_BUILT_IN_PLUGINS` names a jar that the image does not have.

use super::{Check, Findings, Rule, Subject};
use crate::config::manifest::{FaultKind, PluginFault};
use crate::report::Severity;

pub(super) static RULE: Rule = Rule {
    id: "MA015",
    name: "absent-plugin",
    severity: Severity::Error,
    summary: "`ENABLE_BUILT_IN_PLUGINS` names a jar that the image does not have: the container exits",
    explain: "\
## What it checks
The jars in the variable `ENABLE_BUILT_IN_PLUGINS` of containers with an image of the Flink project. The name of each jar
ends with the Flink version, patch release included. `flink:latest` has no jar of Flink 1. Since Flink 1.11, the
reporters (`flink-metrics-...`) are in `plugins`, so the start script does not find them in `opt`.

If a compose file builds its image `FROM flink`, the variable can also be an `ENV`, and the rule checks the jars that `cp` and
`mv` take out of `opt`. A value in an `env_file` is not checked, and neither is one with a jar that a volume brings.
For a pod with another image, the base of the repository's Dockerfiles counts, if they agree on one with the minor version of the jars.

## Why it matters
The start script of the image prints `Plugin ... does not exist. Exiting.`, and no process of Flink starts.

A tag such as `flink:1.20` is always the newest patch release. A jar of that release works until the next one is
published: the container then exits after its next start with a new image.

## Example
```yaml
image: flink:1.18.1
environment:
  ENABLE_BUILT_IN_PLUGINS: flink-s3-fs-hadoop-1.17.0.jar
```

## Fix
Use the version of the image, and an image whose tag has a patch release:
```yaml
  ENABLE_BUILT_IN_PLUGINS: flink-s3-fs-hadoop-1.18.1.jar
```

## Flink versions
All. A warning if the container only fails from the next patch release on, and for the base of an own image.",
    check: Check::Config(check),
};

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    for fault in &subject.target.started.faults {
        let FaultKind::AbsentPlugin {
            jar,
            image,
            reason,
            help,
            is_in_dockerfile,
        } = &fault.kind
        else {
            continue;
        };

        let noun = if jar.contains('`') {
            "plugins"
        } else {
            "plugin"
        };
        let (failing, effect) = if *is_in_dockerfile {
            ("the Dockerfile", "cannot be built")
        } else {
            ("the container", "exits at once")
        };
        let (severity, message) = match reason {
            PluginFault::OtherVersion => (
                Severity::Error,
                format!("`{image}` does not have the {noun} `{jar}`: {failing} {effect}"),
            ),
            PluginFault::Reporter => (
                Severity::Error,
                format!("`{image}` does not have `{jar}` in `opt`: {failing} {effect}"),
            ),
            PluginFault::OtherVersionInBase => (
                Severity::Warning,
                format!(
                    "an image that is built today from the repository's `FROM {image}` does not have the {noun} `{jar}`: with it, {failing} {effect}"
                ),
            ),
            PluginFault::MovingTag => (
                Severity::Warning,
                format!(
                    "with the next patch release, `{image}` no longer has the {noun} `{jar}`: {failing} then {effect}"
                ),
            ),
        };
        let others = fault.other_places.iter().copied();
        findings
            .at(severity, fault.place, message)
            .help(help.as_str())
            .also(others, "the same plugin");
    }
}
