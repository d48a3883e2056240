//! XF008: the configuration directory in a container has no file for the log.

use super::{Check, Findings, Rule, Subject};
use crate::config::manifest::{ConfigSource, ImageMaker, LOG_FILES};
use crate::report::Severity;

pub(super) static RULE: Rule = Rule {
    id: "XF008",
    name: "no-log",
    severity: Severity::Warning,
    summary: "A volume replaces the configuration directory of the image, and lacks the file for the log",
    explain: "\
## What it checks
Whether a ConfigMap or a directory that is mounted at `/opt/flink/conf` has a `log4j-console.properties` or a
`logback-console.xml`.

## Why it matters
In a container, Flink reads these files. `log4j.properties` and `log4j-cli.properties` are for other programs. If the file
is missing, Log4j only writes errors: the log does not show which JobManager leads, why a job restarted, or why a
TaskManager does not register.

## Example
```yaml
services:
  jobmanager:
    image: flink:1.20
    command: jobmanager
    volumes: [./conf:/opt/flink/conf]   # with only a flink-conf.yaml
```

## Fix
Copy `log4j-console.properties` from the image into the directory:
```console
$ docker run --rm --entrypoint cat flink:1.20 /opt/flink/conf/log4j-console.properties > conf/log4j-console.properties
```
Or mount only the configuration file, at `/opt/flink/conf/flink-conf.yaml`.

## Flink versions
All.",
    check: Check::Config(check),
};

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    let started = &subject.target.started;
    let names_file = subject.config.effective().any(|entry| {
        entry.key.starts_with("env.java.opts") && entry.text().contains("-Dlog4j.configuration")
    });
    let object = subject.target.object.as_deref();
    let lacks_key = object.is_some_and(|object| {
        let mut keys = object.data_keys.iter();
        object.kind == "ConfigMap" && !keys.any(|key| LOG_FILES.contains(&key.as_str()))
    });
    let mut processes = started.processes.iter();
    let is_read = processes.any(|process| {
        let is_config_map = matches!(process.config_source, ConfigSource::ConfigMap(_));
        // An item of the volume can rename any key that is not YAML to the file for the log.
        process.image_maker != ImageMaker::Bitnami
            && process.only_mounted_file().is_none()
            && process.listed_keys.iter().all(|key| key.ends_with(".yaml"))
            && !process.mounts_log_file()
            && (is_config_map && lacks_key || object.is_none() && started.lacks_log_file)
    });
    if !is_read || names_file {
        return;
    }

    let is_config_map = subject.target.object.is_some();
    let place = if is_config_map {
        "ConfigMap"
    } else {
        "mounted directory"
    };
    let mut processes = started.processes.iter();
    let help = if processes.any(|process| process.mounts_file_elsewhere()) {
        "mount the configuration file into /opt/flink/conf, and delete FLINK_CONF_DIR".to_owned()
    } else if started
        .processes
        .iter()
        .any(|process| !process.listed_keys.is_empty())
    {
        "copy this file from /opt/flink/conf of the image into the ConfigMap, and add it to `items` of each volume".to_owned()
    } else {
        format!(
            "copy this file from /opt/flink/conf of the image into the {place}, or mount its files one by one"
        )
    };
    findings
        .file(
            Severity::Warning,
            format!(
                "Flink writes only errors to its log: the {place} has no log4j-console.properties"
            ),
        )
        .help(help);
}
