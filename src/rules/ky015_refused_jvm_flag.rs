//! KY015: a JVM flag with which the JVM does not start, or that it ignores.

use super::ky015_heap_flags::{check_heap_flags, has_invalid_heap_size};
use super::{Check, Findings, Rule, Subject};
use crate::config::Entry;
use crate::config::placeholder::has_placeholder;
use crate::flink::options::JVM_FLAGS;
use crate::flink::starts::Starter;
use crate::flink::{Version, java};
use crate::report::Severity;

pub(super) static RULE: Rule = Rule {
    id: "KY015",
    name: "refused-jvm-flag",
    severity: Severity::Error,
    summary: "A JVM flag that Java refuses: the process does not start",
    explain: "\
## What it checks
The JVM flags in `env.java.opts` and its variants for JobManager and TaskManager:

- Flags that no Java version accepts: a heap size such as `4gb`, or two garbage collectors. Flink adds the flags for one
  process to those for all.
- `-Xmx` below the heap that Flink calculates, or `-Xms` above it. Flink sets both flags to that size, and Java refuses to
  start with more than its maximum. This is a warning unless a container shows all options of the process.
- Flags that the Java version does not know. The tag of the container image names the Java version. For another file,
  the finding is an error only if all Java versions that the Flink version supports refuse the flag, and otherwise info.

From 1.18 on, Flink starts the JVM with `-XX:+IgnoreUnrecognizedVMOptions`. Unknown flags then have no effect, which is
info. Flags for newer versions, such as `--add-opens` in Flink's own file, are then not reported for Java 8.

## Why it matters
The JVM prints one line and exits. Flink does not start, and writes no log.

## Example
```yaml
env.java.opts: -XX:+PrintGCDateStamps
```
Java 8 knows this flag. Java 11 does not start with it.

## Fix
Remove the flag. Java 11 and later use G1 without a flag, and log garbage collections with `-Xlog:gc*`.

## Flink versions
All. Official images have Java 8 up to Flink 1.14, Java 11 up to 1.20, and Java 17 from 2.0 on, if their tag does not
name another one. The flags were tried with the JVMs of Java 8, 11, 17 and 21.",
    check: Check::Config(check),
};

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    let general = subject.set(JVM_FLAGS);
    let general_text = general.map_or_else(String::new, |entry| subject.shown(entry));
    let general_flags = split_flags(&general_text);
    let failure = subject.failure_text(Starter::Both);
    let is_general_valid = invalid_reason(&general_flags, subject.version()).is_none();
    if let Some(entry) = general {
        check_flags(subject, findings, entry, &[], failure);
    }

    check_heap_flags(subject, findings);

    // Flink adds the flags of one process to those of all.
    let inherited: &[&str] = if is_general_valid {
        &general_flags
    } else {
        &[]
    };
    for (key, failure) in [
        ("env.java.opts.jobmanager", "the JobManager does not start"),
        (
            "env.java.opts.taskmanager",
            "the TaskManager does not start",
        ),
    ] {
        if let Some(entry) = subject.found(key) {
            check_flags(subject, findings, entry, inherited, failure);
        }
    }
}

/// The flags in the value of an option, without templates.
fn split_flags(text: &str) -> Vec<&str> {
    text.split_whitespace()
        .map(|flag| flag.trim_matches(['"', '\'']))
        .filter(|flag| !has_placeholder(flag) && !flag.contains('$'))
        .collect()
}

/// Checks the flags in an option. The JVM gets them after the inherited ones.
fn check_flags(
    subject: &Subject<'_>,
    findings: &mut Findings<'_>,
    entry: &Entry,
    inherited: &[&str],
    failure: &str,
) {
    let shown = subject.shown(entry);
    let flags = split_flags(&shown);
    let all_flags = [inherited, &flags].concat();

    if let Some(reason) = invalid_reason(&all_flags, subject.version()) {
        findings
            .value(Severity::Error, entry, format!("{reason}: {failure}"))
            .help("remove what is wrong: Flink itself sets the sizes of the JVM, and Java uses G1");
    } else if let Some(flag) = cut_off_flag(&flags) {
        report_cut_off(subject, findings, entry, &flag, failure);
    } else {
        report_unknown(subject, findings, entry, &flags, failure);
    }
}

/// Reports `--add-opens=java.base/java.lang`. Java 8 ignores such flags if Flink's scripts ask for it.
fn report_cut_off(
    subject: &Subject<'_>,
    findings: &mut Findings<'_>,
    entry: &Entry,
    flag: &str,
    failure: &str,
) {
    let possible = possible_java(subject);
    let starts_with_java_8 =
        java::ignores_unknown_flags(subject.version()) && possible.contains(&8);
    let (severity, java) = match possible.len() {
        1 if starts_with_java_8 => return,
        _ if starts_with_java_8 => (Severity::Warning, "Java 11 and later refuse"),
        _ => (Severity::Error, "Java refuses"),
    };

    findings
        .value(
            severity,
            entry,
            format!("{java} `{flag}`, which is not complete: {failure}"),
        )
        .help("write the whole flag, for example `--add-opens=java.base/java.lang=ALL-UNNAMED`");
}

/// The versions of Java with which Flink can run here.
fn possible_java(subject: &Subject<'_>) -> Vec<u32> {
    match subject.target.java {
        Some(java) => vec![java],
        None => java::supported(subject.version()).to_vec(),
    }
}

/// Why no Java version starts with these flags, for example `` `-Xmx4gb` is not a size for Java``.
fn invalid_reason(flags: &[&str], version: Version) -> Option<String> {
    let size = flags.iter().find(|flag| has_invalid_heap_size(flag));
    if let Some(flag) = size {
        return Some(format!("Java does not accept the size in `{flag}`"));
    }

    let mut collectors: Vec<&str> = flags
        .iter()
        .copied()
        .filter(|flag| is_collector(flag, version) && is_last_word(flag, flags))
        .collect();
    collectors.sort_unstable();
    collectors.dedup();
    (collectors.len() > 1).then(|| {
        format!(
            "{} select different garbage collectors",
            listed_flags(&collectors)
        )
    })
}

/// True for a flag that selects a garbage collector in each Java version of this Flink version.
fn is_collector(flag: &str, version: Version) -> bool {
    let collectors = ["-XX:+UseG1GC", "-XX:+UseParallelGC", "-XX:+UseSerialGC"];
    collectors.contains(&flag)
        // Java 17 does not know it, and ignores it.
        || flag == "-XX:+UseConcMarkSweepGC" && !java::ignores_unknown_flags(version)
}

/// False if a later flag turns the collector off again.
fn is_last_word(flag: &str, flags: &[&str]) -> bool {
    let off = flag.replacen('+', "-", 1);
    !flags.contains(&off.as_str())
}

/// Reports flags that a Java version does not know.
fn report_unknown(
    subject: &Subject<'_>,
    findings: &mut Findings<'_>,
    entry: &Entry,
    flags: &[&str],
    failure: &str,
) {
    let version = subject.version();
    let is_ignored =
        java::ignores_unknown_flags(version) || flags.contains(&"-XX:+IgnoreUnrecognizedVMOptions");
    // Java 8 does not need what it ignores of these, and newer versions do.
    let matters = |flag: &&&str| !is_ignored || !is_for_newer_java(flag);
    let flags: Vec<&str> = flags.iter().filter(matters).copied().collect();

    let possible = possible_java(subject);
    let unknown_to = |flag: &str| -> Vec<u32> {
        let versions = possible.iter().copied();
        versions.filter(|java| is_unknown(flag, *java)).collect()
    };

    // The flags that most Java versions refuse decide what happens.
    let most = flags
        .iter()
        .map(|flag| unknown_to(flag).len())
        .max()
        .unwrap_or(0);
    if most == 0 {
        return;
    }
    let worst: Vec<&str> = flags
        .iter()
        .copied()
        .filter(|flag| unknown_to(flag).len() == most)
        .collect();
    let java_versions: Vec<String> = unknown_to(worst[0]).iter().map(u32::to_string).collect();
    let java = format!("Java {}", listed(&java_versions));
    let ending = if most == 1 { "s" } else { "" };
    let names = listed_flags(&worst);

    let (severity, message) = if is_ignored {
        (Severity::Info, format!("{java} ignore{ending} {names}"))
    } else if most == possible.len() {
        (
            Severity::Error,
            format!("{java} refuse{ending} {names}: {failure}"),
        )
    } else {
        (
            Severity::Info,
            format!("{java} refuse{ending} {names}: there, {failure}"),
        )
    };
    let is_about_logs = worst
        .iter()
        .any(|flag| flag.contains("PrintGC") || flag.contains("GCLog"));
    let help = if is_about_logs {
        "remove what this Java version does not know; from Java 11 on, `-Xlog:gc*` logs garbage collections"
    } else {
        "remove what this Java version does not know"
    };
    findings.value(severity, entry, message).help(help);
}

fn is_unknown(flag: &str, java: u32) -> bool {
    if let Some(setting) = flag.strip_prefix("-XX:") {
        let name = setting.trim_start_matches(['+', '-']).split('=').next();
        return name.is_some_and(|name| java::is_unknown_flag(name, java));
    }
    is_for_newer_java(flag) && java == 8 || flag == "-d64" && java > 8
}

/// The first flag such as `--add-opens=java.base/java.lang`, without the module that may use the
/// package. A blank can stand for the first `=`.
fn cut_off_flag(flags: &[&str]) -> Option<String> {
    const NAMES: [&str; 2] = ["--add-opens", "--add-exports"];

    let joined = flags.iter().find(|flag| {
        let (name, package) = flag.split_once('=').unwrap_or_default();
        NAMES.contains(&name) && !package.contains('=')
    });
    let apart = flags.windows(2).find(|pair| {
        let is_package = pair[1].contains('/') && !pair[1].contains('=');
        NAMES.contains(&pair[0]) && is_package
    });
    joined
        .map(|flag| (*flag).to_owned())
        .or_else(|| Some(apart?.join(" ")))
}

/// True for flags that Java has since version 9, such as `--add-opens` in Flink's own file.
fn is_for_newer_java(flag: &str) -> bool {
    let beginnings = ["-Xlog:", "--add-opens", "--add-exports"];
    beginnings.iter().any(|front| flag.starts_with(front))
}

/// `` `-XX:+UseG1GC` and `-XX:+UseSerialGC` ``, without the values.
fn listed_flags(flags: &[&str]) -> String {
    let mut names: Vec<String> = flags
        .iter()
        .map(|flag| format!("`{}`", flag.split('=').next().unwrap_or(flag)))
        .collect();
    names.dedup();
    listed(&names)
}

/// `8, 11 and 17`.
fn listed(words: &[String]) -> String {
    match words {
        [before @ .., last] if !before.is_empty() => format!("{} and {last}", before.join(", ")),
        _ => words.concat(),
    }
}
