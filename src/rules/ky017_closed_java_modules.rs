//! KY017: Java 17 without the options that open its packages to Flink.

use super::{Check, Findings, Rule, Subject};
use crate::config::Origin;
use crate::config::manifest::{ConfigSource, ImageVersion, contains_any};
use crate::flink::target::Completeness;
use crate::flink::{Version, java};
use crate::report::Severity;

pub(super) static RULE: Rule = Rule {
    id: "KY017",
    name: "closed-java-modules",
    severity: Severity::Warning,
    summary: "Java 17 without `--add-opens`: jobs fail when Kryo serialises a class of Java itself",
    explain: "\
## What it checks
Configurations for a container image with Java 17 or later: whether `env.java.opts.all` opens `java.util`, a package that
Flink uses by reflection. Flink's own configuration file opens it, and further ones. A file that replaces it must do that,
too, and `FLINK_PROPERTIES` must not replace this option.

With a compose file, this is an info if the repository has jobs, and none of them has a collection or a similar type.
The defaults of the operator open the packages for a FlinkDeployment. For Flink 1.18, they use `env.java.opts.all`, so
the rule reports an object that replaces this option.

## Why it matters
JobManager and TaskManager start. But each job with a type that Kryo serialises fails:
`InaccessibleObjectException: module java.base does not \"opens java.util\" to unnamed module`.

## Example
```yaml
data:
  config.yaml: |
    taskmanager.numberOfTaskSlots: 2
```
The pods run `flink:1.19-java17`, and this file replaces the one in the image.

## Fix
Copy `env.java.opts.all` from the configuration file that Flink ships.

## Flink versions
1.18 to 1.20. Older versions do not support Java 17. Flink 2.0 has a newer Kryo, with which such jobs run.",
    check: Check::Config(check),
};

const OPENS: &str = "--add-opens";

/// Without this package, Kryo fails for each type.
const NEEDED_PACKAGE: &str = "java.base/java.util=";

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    let Some(java) = java_version(subject).filter(|java| *java >= 17) else {
        return;
    };
    let has_old_kryo = (Version::V1_18..=Version::V1_20).contains(&subject.version());
    // Options that are added to Flink's own file do not remove the ones that are there.
    let is_part = subject.target.is_part;
    let is_for_image = is_part && replaces_flags_of_image(subject);
    let is_checked = !is_part || is_for_image || replaces_flags_of_operator(subject);
    if !is_checked || !has_old_kryo {
        return;
    }

    let mut options = subject.config.effective().filter(|entry| {
        entry.key.starts_with("env.java.opts") || entry.key.starts_with("env.java.default-opts")
    });
    let is_open = options.any(|entry| {
        let text = entry.text();
        text.contains(OPENS) && text.contains(NEEDED_PACKAGE) || text.contains('$')
    });
    let started = &subject.target.started;
    let mut processes = started.processes.iter();
    if is_open || started.opens_packages || processes.any(|process| process.opens_packages) {
        return;
    }

    let message = format!(
        "Java {java} does not open `java.util` to Flink: jobs with types that Kryo serialises fail"
    );
    let finding = match subject.config.get("env.java.opts.all") {
        Some(entry) => findings.entry(Severity::Warning, entry, message),
        None => findings.file(Severity::Warning, message),
    };
    let own_file = if subject.version() == Version::V1_18 {
        "flink-conf.yaml"
    } else {
        "config.yaml"
    };
    let origin = format!("the {own_file} in /opt/flink/conf of the unchanged image");
    finding.key("env.java.opts.all").help(if is_for_image {
        format!("delete this line, which replaces the `{OPENS}` options of the image, and give the container the flags in the variable JVM_ARGS")
    } else if subject.config.get("env.java.opts.all").is_none() && subject.config.get("env.java.opts").is_some() {
        // A new `env.java.opts.all` would turn these flags off.
        format!("add the `{OPENS}` options from {origin} to `env.java.opts`")
    } else {
        format!("copy the `{OPENS}` options of `env.java.opts.all` from {origin}")
    });
}

fn java_version(subject: &Subject<'_>) -> Option<u32> {
    let of_dockerfile = || {
        let built = &subject.target.started.own_image.as_ref()?.built;
        let can_change_it = |line: &String| contains_any(line, &[OPENS, "JAVA", "jdk", "jre"]);
        let base =
            ImageVersion::of(&built.base).filter(|_| !built.steps.iter().any(can_change_it))?;
        java::of_image(&base)
    };
    subject.target.java.or_else(of_dockerfile)
}

/// True if a FlinkDeployment has the option in which the operator opens the packages. From Flink
/// 1.19 on, the operator uses `env.java.default-opts.all`.
fn replaces_flags_of_operator(subject: &Subject<'_>) -> bool {
    let entry = subject.config.get("env.java.opts.all");
    subject.flink_deployment().is_some()
        && subject.version() == Version::V1_18
        && subject.target.completeness == Completeness::Complete
        && entry.is_some_and(|entry| entry.origin == Origin::File)
        // A variable of the pods can have the flags.
        && !contains_any(&subject.source.text, &[NEEDED_PACKAGE, "envFrom"])
}

/// True if `FLINK_PROPERTIES` has the option in which the image's file opens the packages.
fn replaces_flags_of_image(subject: &Subject<'_>) -> bool {
    let mut processes = subject.target.started.processes.iter();
    let entry = subject.config.get("env.java.opts.all");
    entry.is_some_and(|entry| entry.origin == Origin::File)
        && processes.any(|p| p.config_source == ConfigSource::Image && p.shows_configuration())
}
