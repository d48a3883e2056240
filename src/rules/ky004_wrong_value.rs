//! KY004: a value that does not fit the type of its option.

use super::ky004_limits::{MILLIS, beyond_type, check_heartbeats, refused_small_number};
use super::ky004_other_unit::{advice_for_unit, takes_millis};
use super::ky004_reactive_mode::check_reactive_mode;
use super::ky004_readers::failing_start;
use super::ky004_segment_sizes::check_segment_sizes;
use super::ky004_start_texts::StartText;
use super::ky004_state_backend::check_cache_ratios;
use super::ky004_texts::own_example;
use super::ky004_turned_off::advice_for_off;
use super::{Check, Findings, Rule, Subject, ky004_named_options as named};
use crate::config::placeholder::has_placeholder;
use crate::config::{Config, Entry, Reader, value};
use crate::flink::catalogue::{self, SetOption, Spec, Type};
use crate::flink::ha::HaMode;
use crate::flink::memory::is_replaced_buffer_count;
use crate::flink::restart::StrategyName;
use crate::flink::starts::{Mistake, Starter};
use crate::flink::target::Deployment;
use crate::flink::version::ALL;
use crate::flink::{Version, convert, options};
use crate::report::Severity;
use std::collections::{BTreeMap, BTreeSet};

pub(super) static RULE: Rule = Rule {
    id: "KY004",
    name: "wrong-value",
    severity: Severity::Error,
    summary: "A value that does not fit the type or the limits of its option",
    explain: "\
## What it checks
The value of every option of the Flink version, with the syntax that its type has there: durations, memory sizes, whole
numbers, floats, true and false, the words of an enum, lists, and maps. Also hosts, ports, port ranges, ACLs, names of
classes, the URLs in `pipeline.classpaths`, and the limits of the configured restart strategy and state backend.

`akka.framesize` (`pekko.framesize`) has units of its own: Akka accepts `100m` and `100MB`, but not `100mb`.
It also refuses less than 32000 bytes, and sizes such as `2g` and `4g`, which do not fit into 31 bits.

Options of named things (`metrics.reporter.NAME.interval`, `external-resource.NAME.amount`) are checked, too. For the
parameters of a reporter in `config.yaml`, a number or a truth value is reported, because Flink 1.19 to 2.0 passes only
texts to reporters.

Numbers that are too small for an option are reported, too: no slots, a negative size. So is `scheduler-mode: reactive`
for a container with a session cluster, or in a FlinkDeployment in the native mode.

It is an error if Flink reads the value for the configured HA mode or restart strategy, at every start of a process
(memory, heartbeats, slots, network, RPC), or for every job (checkpoints, parallelism, state backend). It is info if nothing reads the
value, and a warning in all other cases.

## Why it matters
Flink parses a value only when it reads it. With an invalid value, the JobManager may exit at its start (ZooKeeper
options), every job submission may fail (restart options), or Flink throws wherever else it reads the value.

## Example
```yaml
high-availability.zookeeper.client.session-timeout: 60 s
```
Up to 1.19 this option is a number of milliseconds without a unit, and Flink throws if it reads `60 s`.

## Fix
Write the value as the finding says.

## Flink versions
All. The types are those of the Flink version. The ZooKeeper timeouts are durations from 1.20 on. In durations, Flink
accepts `m` for minutes from 1.15 on, and ISO-8601 from 2.1 on. If a script of the repository uses its own build of Flink
(`flink-dist/target`), an unknown value of an enum option is an info, unless it looks like a typing error or a container gets the file.
A value of a later Flink version is an info, too, if the options are a part of another file that names no version.",
    check: Check::Config(check),
};

/// The options whose values do not fit their types in this Flink version, each with the reason. The
/// keys are the current names of the options.
pub fn invalid_values(
    config: &Config,
    version: Version,
    reader: Reader,
) -> BTreeMap<String, String> {
    catalogue::set_options(config, version)
        .into_iter()
        .filter_map(|SetOption { spec, entry }| {
            let why =
                convert::check_value(&spec, &config.entries[entry?].raw, version, reader).err()?;
            Some((spec.key.to_owned(), why))
        })
        .collect()
}

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    let version = subject.version();
    let mut found = false;
    let mut told = BTreeSet::new();
    let set_options = subject.set_options;
    for SetOption { spec, entry } in set_options {
        // Flink reads the value as the type of the current option, not as that of its old name.
        let is_current = |other: &SetOption| other.entry == *entry && !other.spec.deprecated;
        if spec.deprecated && set_options.iter().any(is_current) {
            continue;
        }
        let Some((index, entry)) = entry.and_then(|i| Some((i, subject.config.entries.get(i)?)))
        else {
            continue;
        };
        // Flink reads such an option only with the name of a thing in its key. KY001 reports a key
        // without it.
        if has_placeholder(&entry.text()) || spec.suffix || spec.is_pattern() {
            continue;
        }
        let why = convert::check_value(spec, &entry.raw, version, subject.target.reader).err();
        let has_right_type = why.is_none();
        if let Some(why) = why.or_else(|| beyond_type(spec, entry, subject)) {
            let small_number =
                refused_small_number(spec, entry, version).filter(|_| has_right_type);
            let use_ = is_used(spec, small_number.unwrap_or(Mistake::WrongType), subject);
            // With high availability, the leader publishes its port, and 0 is a good choice.
            if spec.key == "jobmanager.rpc.port" && use_ == Use::Somewhere && entry.text() == "0" {
                continue;
            }
            found |= use_ == Use::Read;
            // One entry may stand for several options.
            if told.insert(index) {
                report(subject, findings, spec, entry, &why, use_);
            }
        }
    }

    for wrong in named::wrong(subject) {
        let shown = subject.shown(wrong.entry);
        let (key, consequence) = (&wrong.entry.key, wrong.consequence);
        let message = match wrong.spec {
            Some(_) => format!("`{shown}` is not a valid value for `{key}`: {consequence}"),
            None => format!("`{key}` is not a text: {consequence}"),
        };
        let own_example = named::example(wrong.spec.as_ref()).map(str::to_owned);
        let help = own_example.or_else(|| wrong.spec.map(|spec| example(&spec, version)));
        findings
            .value(wrong.severity, wrong.entry, message)
            .note(safe_reason(subject, wrong.entry, &wrong.why))
            .help(help.unwrap_or_default());
    }

    if !found {
        limits(subject, findings);
        check_heartbeats(subject, findings);
        check_segment_sizes(subject, findings);
        check_cache_ratios(subject, findings);
        check_reactive_mode(subject, findings);
    }
}

/// Reports values that have the right type, but that the configured restart strategy does not
/// accept.
fn limits(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    let restart = &subject.settings.restart;
    let (Err(why), Some(entry)) = (
        &restart.apache.on.strategy,
        subject.entry(restart.configured.entry()),
    ) else {
        return;
    };

    let key = why.split('`').nth(1).unwrap_or("");
    let place = subject.config.get(key).unwrap_or(entry);
    if restart.name(subject.version()).is_some() && !has_placeholder(&place.text()) {
        let is_unlimited = key == options::FIXED_ATTEMPTS;
        let help = if is_unlimited {
            "write `2147483647` if there should be no limit"
        } else {
            "delete this line, or write a value within this limit"
        };
        findings
            .value(
                Severity::Error,
                place,
                format!("{why}: every job submission fails"),
            )
            .help(help);
    }
}

/// How bad an invalid value of this option is here, and what happens because of it.
pub(super) fn consequence_of_invalid(
    subject: &Subject<'_>,
    spec: &Spec,
) -> (Severity, &'static str) {
    consequence(subject, spec, is_used(spec, Mistake::WrongType, subject))
}

fn consequence(subject: &Subject<'_>, spec: &Spec, use_: Use) -> (Severity, &'static str) {
    match use_ {
        Use::Read if spec.key.starts_with("high-availability") => {
            (Severity::Error, "the JobManager does not start")
        }
        Use::Read if spec.key.starts_with("job-result") => {
            (Severity::Error, "the JobManager does not start")
        }
        Use::Read => (Severity::Error, "job submission fails"),
        Use::Start(starter) => (Severity::Error, subject.failure_text(starter)),
        Use::Somewhere => (Severity::Warning, "Flink throws when it reads the option"),
        Use::Unread => (Severity::Info, "Flink does not use the option here"),
    }
}

fn report(
    subject: &Subject<'_>,
    findings: &mut Findings<'_>,
    spec: &Spec,
    entry: &Entry,
    why: &str,
    use_: Use,
) {
    let shown = subject.shown(entry);
    if let Some(first) = first_version_with_choice(subject, spec, entry) {
        let message = format!(
            "`{shown}` is a valid value for `{}` only from Flink {first} on, and this file names no version",
            entry.key
        );
        findings
            .value(Severity::Info, entry, message)
            .help("name the version with --flink-version");
        return;
    }

    let (severity, consequence) = consequence(subject, spec, use_);
    let advice =
        advice_for_off(spec, &entry.text()).or_else(|| advice_for_unit(subject, spec, entry));
    findings
        .value(
            severity,
            entry,
            format!(
                "`{shown}` is not a valid value for `{}`: {consequence}",
                entry.key
            ),
        )
        .note(safe_reason(subject, entry, why))
        .help(advice.unwrap_or_else(|| example(spec, subject.version())));
}

/// The first later Flink version that has this value of an enum. `None` if the version is known, or
/// if the options are a whole file: Flink 2 does not read `flink-conf.yaml`.
fn first_version_with_choice(subject: &Subject<'_>, spec: &Spec, entry: &Entry) -> Option<Version> {
    if spec.kind != Type::Enum || subject.is_release_sure() || !subject.target.is_part {
        return None;
    }

    let has_choice = |version: &Version| {
        catalogue::find_option(spec.key, *version).is_some_and(|later| {
            later.kind == Type::Enum
                && convert::check_value(&later, &entry.raw, *version, subject.target.reader).is_ok()
        })
    };
    let mut later = ALL
        .into_iter()
        .filter(|version| *version > subject.version());
    later.find(has_choice)
}

/// Empty if the reason quotes a part of a value that has a secret.
fn safe_reason<'a>(subject: &Subject<'_>, entry: &Entry, reason: &'a str) -> &'a str {
    let value = entry.text();
    let mut quoted = reason.split('`').skip(1).step_by(2);
    let may_show_secret = subject.shown(entry) != value && quoted.any(|part| value.contains(part));
    if may_show_secret { "" } else { reason }
}

/// Whether and when Flink reads an option.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Use {
    /// The configured HA mode, restart strategy or deployment reads it.
    Read,
    /// A process reads it each time it starts, or each job does.
    Start(Starter),
    /// Nothing reads it with this configuration.
    Unread,
    /// Some part of Flink reads it at some time.
    Somewhere,
}

fn is_used(opt: &Spec, mistake: Mistake, subject: &Subject<'_>) -> Use {
    let settings = subject.settings;
    let mode = settings.ha.mode.value;
    let read = |yes: bool| if yes { Use::Read } else { Use::Unread };
    if let Some(rest) = opt.key.strip_prefix("restart-strategy.") {
        let chosen = settings
            .restart
            .name(subject.version())
            .map_or("", StrategyName::key);
        return read(rest.starts_with(chosen) && !chosen.is_empty());
    }

    if opt.key == options::INTERVAL {
        return Use::Read;
    }
    if opt.key.starts_with("web.backpressure.") && subject.version() >= Version::V1_13 {
        // Flink still declares these options, but measures back pressure in another way.
        return Use::Unread;
    }

    if is_replaced_buffer_count(opt.key, subject.config, subject.version()) {
        return Use::Unread;
    }

    if opt.key == options::HA_PORT {
        let yarn = subject.target.deployment == Deployment::Yarn;
        return read(mode == HaMode::ZooKeeper && !yarn);
    }

    if opt.key.starts_with("high-availability.zookeeper") {
        return read(mode == HaMode::ZooKeeper);
    }

    if opt.key.starts_with("high-availability.kubernetes") {
        return read(mode.is_active() && mode != HaMode::ZooKeeper);
    }

    let ha = ["high-availability", "job-result", "application-result"];
    if ha.iter().any(|front| opt.key.starts_with(front)) {
        return read(mode.is_active());
    }

    if opt.key == "web.port" && subject.config.get("rest.port").is_some() {
        // `web.port` is an old name of `rest.port`. Flink reads it only if the current name is not set.
        return Use::Unread;
    }

    if opt.key == "jobmanager.rpc.port" && mode.is_active() {
        // Other processes then learn the port from the leader.
        return Use::Somewhere;
    }
    if opt.key == "rest.port" && is_range_of_ports(subject) {
        // The JobManager accepts a range, but its clients do not.
        return if mode.is_active() {
            Use::Somewhere
        } else {
            Use::Start(Starter::Jobs)
        };
    }
    failing_start(opt, mistake, subject).map_or(Use::Somewhere, Use::Start)
}

/// True if `rest.port` is a valid range, such as `8081-8090`.
fn is_range_of_ports(subject: &Subject<'_>) -> bool {
    let port = subject.found("rest.port");
    port.is_some_and(|port| value::parse_port_range(&port.text()).is_ok())
}

/// What to write for an option: "write a whole number".
pub(super) fn example(opt: &Spec, version: Version) -> String {
    if let Some(help) = own_example(opt.key).or(StartText::of(opt).map(StartText::help_text)) {
        return help.to_owned();
    }
    if opt.list {
        return if version >= Version::V1_19 {
            "write `a;b`, or a YAML list in config.yaml".to_owned()
        } else {
            "write `a;b`, with quotes around an item that contains a `;`".to_owned()
        };
    }

    match opt.kind {
        Type::Integer if MILLIS.contains(&opt.key) => {
            "write milliseconds without a unit, for example 60000 (from Flink 1.20 on, a duration such as `60 s`)".to_owned()
        }
        Type::Duration => {
            format!("write a number and a unit, for example `10 s` or `1 min` (Flink {version})")
        }
        Type::Long if takes_millis(opt) => {
            "write milliseconds without a unit, for example 60000".to_owned()
        }
        Type::Integer | Type::Long => "write a whole number".to_owned(),
        Type::Boolean => "write true or false".to_owned(),
        Type::Double | Type::Float => "write a number, for example 1.5".to_owned(),
        Type::MemorySize => "write a number and a unit, for example `1024m` or `4 gb` (powers of 1024)".to_owned(),
        Type::Enum => format!("write one of {}", opt.choices().collect::<Vec<_>>().join(", ")),
        Type::Map if opt.key.ends_with(".authorization") => {
            "write scheme:'user:password', with the quotes (Flink 1.20-2.3)".to_owned()
        }
        Type::Map => "write `key:value,key:value`, with quotes around a text that contains `:` or `,`".to_owned(),
        Type::String if opt.key == "classloader.resolve-order" => {
            "write child-first, the default, or parent-first".to_owned()
        }
        Type::String if opt.key == options::ACL => "write open or creator (Flink 1.12-2.3)".to_owned(),
        Type::String => "write a port or a range without spaces, for example 50000-50025 (Flink 1.12-2.3)".to_owned(),
    }
}
