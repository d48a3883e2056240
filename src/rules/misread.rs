//! What Flink makes of a value that is not what people see: one with an invisible character, or one
//! that goes on with the next option.

use super::characters::{Alphabet, Look, find_misleading};
use super::joined_options::begins_with_option;
use super::keys::option_of_key;
use super::ky004_wrong_value::consequence_of_invalid;
use super::subject::{Subject, without_secrets};
use crate::config::Entry;
use crate::config::secrets;
use crate::flink::catalogue::{Spec, Type};
use crate::flink::ha::HaMode;
use crate::flink::options::STATE_BACKEND;
use crate::flink::{Version, convert, quorum};
use crate::report::Severity;
use crate::words::shortened;
use std::collections::HashSet;

/// What Flink does with the value.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct Misreading {
    pub(super) severity: Severity,
    /// For example `Flink takes it for the name of a class and does not start`.
    pub(super) effect: String,
}

fn error(effect: impl Into<String>) -> Option<Misreading> {
    Some(Misreading {
        severity: Severity::Error,
        effect: effect.into(),
    })
}

fn warning(effect: impl Into<String>) -> Option<Misreading> {
    Some(Misreading {
        severity: Severity::Warning,
        effect: effect.into(),
    })
}

/// Options whose value is a text for people, or can have any character.
const FREE_TEXTS: [&str; 8] = [
    "pipeline.name",
    "yarn.application.name",
    "yarn.tags",
    "metrics.scope.",
    "scope.",
    "table.",
    "sql-",
    "yarn.container-start-command-template",
];

/// File systems and logins, whose options are not in Flink's catalogue.
const EXACT_FAMILIES: [&str; 8] = [
    "fs.",
    "s3.",
    "s3a.",
    "presto.s3.",
    "gs.",
    "azure.",
    "oss.",
    "flink.hadoop.",
];

/// The characters that the value of a key can have. `None` for free text, and for keys that Flink
/// does not know.
pub(super) fn alphabet_of(key: &str, version: Version) -> Option<Alphabet> {
    if FREE_TEXTS.iter().any(|front| key.starts_with(front)) || key.starts_with('$') {
        return None;
    }

    let Some(spec) = option_of_key(key, version) else {
        let is_exact = EXACT_FAMILIES.iter().any(|front| key.starts_with(front));
        return is_exact.then_some(Alphabet::Any);
    };

    if spec.kind == Type::Map {
        return None;
    }

    let is_name = spec.sensitive || is_path(spec.key) || is_znode(spec.key);
    Some(if is_name && spec.kind == Type::String {
        Alphabet::Any
    } else {
        Alphabet::Ascii
    })
}

fn is_path(key: &str) -> bool {
    let ends = [
        "dir",
        "dirs",
        "path",
        "directory",
        "storageDir",
        "file",
        "files",
        "keytab",
        "keystore",
        "truststore",
        "jars",
        "jar",
        "classpaths",
        "archives",
        "location",
        "java.home",
    ];
    ends.iter().any(|end| key.ends_with(end)) && !is_znode(key)
}

fn is_znode(key: &str) -> bool {
    key.ends_with("cluster-id") || key.contains("zookeeper.path.")
}

fn is_host(key: &str) -> bool {
    key.ends_with("address") || key.ends_with("host")
}

/// The beginning of a value as a message shows it, without secrets.
pub(super) fn shown_value(entry: &Entry, value: &str) -> String {
    shortened(&entry.shown(&without_secrets(value)))
}

/// What Flink does with the value of an entry where `meant` was meant. `None` if it reads both in the
/// same way. `shown` stands for the value in the sentence: `` `/orders` `` or `that`.
pub(super) fn misreading(
    subject: &Subject<'_>,
    entry: &Entry,
    meant: &str,
    shown: &str,
) -> Option<Misreading> {
    let ha = &subject.settings.ha;
    let is_used_for = |index: Option<usize>| {
        let used = subject.entry(index);
        used.is_some_and(|used| std::ptr::eq(used, entry))
    };
    if is_used_for(ha.mode.entry()) && ha.mode.value == HaMode::FactoryClass {
        return error(format!(
            "Flink takes {shown} for the name of a class and does not start"
        ));
    }
    if is_used_for(ha.quorum.entry()) && ha.mode.value == HaMode::ZooKeeper {
        return misread_quorum(&entry.text(), meant, subject.version());
    }

    let Some(spec) = option_of_key(&entry.key, subject.version()) else {
        return misread_unknown(entry, meant, shown);
    };
    if spec.kind != Type::String || spec.list {
        let version = subject.version();
        let result = convert::check_value(&spec, &entry.raw, version, subject.target.reader);
        if result.is_err() {
            let (severity, consequence) = consequence_of_invalid(subject, &spec);
            return Some(Misreading {
                severity,
                effect: format!("{shown} is not a valid value, and {consequence}"),
            });
        }
        if !spec.list {
            return None;
        }
    }
    misread_text(subject, entry, &spec, meant, shown)
}

/// What the ZooKeeper client does with the list of servers.
fn misread_quorum(text: &str, meant: &str, version: Version) -> Option<Misreading> {
    let text = secrets::recorded(text);
    let (read, expected) = (quorum::read(&text, version), quorum::read(meant, version));

    let known: HashSet<&str> = expected.problems.iter().map(|p| p.what.as_str()).collect();
    let mut broken = read
        .problems
        .iter()
        .filter(|p| p.harm == quorum::Harm::Broken);
    if let Some(problem) = broken.find(|problem| !known.contains(problem.what.as_str())) {
        return error(format!(
            "in the list of ZooKeeper servers, {}",
            problem.what
        ));
    }

    let known: HashSet<&str> = expected.servers.iter().map(|s| s.host.as_str()).collect();
    let mut hosts = read.servers.iter().map(|server| server.host.as_str());
    if let Some(host) = hosts.find(|host| !known.contains(host)) {
        return error(format!("the ZooKeeper client looks for the host `{host}`"));
    }
    let is_other_path = read.chroot != expected.chroot;
    is_other_path
        .then(|| warning("Flink uses another path in ZooKeeper"))
        .flatten()
}

/// What Flink does with an option that is a text.
fn misread_text(
    subject: &Subject<'_>,
    entry: &Entry,
    spec: &Spec,
    meant: &str,
    shown: &str,
) -> Option<Misreading> {
    let text = entry.text();
    if entry.secret {
        return misread_unknown(entry, meant, shown);
    }
    let meant_shown = shown_value(entry, meant);

    let is_used_for = |option: Option<&Entry>| option.is_some_and(|used| std::ptr::eq(used, entry));
    let restart = &subject.settings.restart;
    if is_used_for(subject.entry(restart.configured.entry())) {
        let is_known = restart.name(subject.version()).is_some();
        let refused = || {
            error(format!(
                "{shown} is not a restart strategy, and job submission fails"
            ))
        };
        return (!is_known).then(refused).flatten();
    }
    if is_used_for(subject.set(STATE_BACKEND)) {
        return error(format!(
            "{shown} is not a state backend, and every job that takes checkpoints fails"
        ));
    }
    if is_znode(spec.key) {
        let has_control = text.chars().any(char::is_control);
        if has_control && subject.settings.ha.mode.value == HaMode::ZooKeeper {
            return error("ZooKeeper refuses such a path, and the JobManager does not start");
        }
        let what = if spec.key.ends_with("cluster-id") {
            "cluster"
        } else {
            "path in ZooKeeper"
        };
        return warning(format!("{shown} is another {what} than `{meant_shown}`"));
    }
    if is_host(spec.key) {
        return error(format!("{shown} is not the name of a host"));
    }
    if spec.key.starts_with("env.java.") && !is_path(spec.key) {
        return misread_java_options(entry, &text);
    }
    if is_path(spec.key) {
        let scheme = |uri: &str| uri.split_once("://").map(|(scheme, _)| scheme.to_owned());
        let is_unread = spec.key.starts_with("high-availability")
            && !subject.settings.ha.mode.value.is_active();
        return if scheme(&text) == scheme(meant) || is_unread {
            warning(format!("{shown} is another path than `{meant_shown}`"))
        } else {
            error(format!("{shown} is not a valid URI"))
        };
    }
    misread_unknown(entry, meant, shown)
}

/// What is certain for every option.
fn misread_unknown(entry: &Entry, meant: &str, shown: &str) -> Option<Misreading> {
    if entry.secret {
        return warning("Flink reads another secret than you see");
    }
    let meant_shown = shown_value(entry, meant);
    warning(format!("{shown} is another text than `{meant_shown}`"))
}

/// Java takes an argument that does not begin with `-` for the class to run.
fn misread_java_options(entry: &Entry, text: &str) -> Option<Misreading> {
    let mut arguments = text.split([' ', '\t', '\n']);
    let class = arguments.find(|argument| {
        let first = find_misleading(argument, Alphabet::Ascii).first().copied();
        first.is_some_and(|first| first.offset == 0) || begins_with_option(argument)
    });
    match class {
        Some(argument) => {
            let shown = shown_value(entry, argument);
            error(format!(
                "Java takes `{shown}` for the name of a class, and the process does not start"
            ))
        }
        None => {
            let has_blank = find_misleading(text, Alphabet::Ascii)
                .iter()
                .any(|found| found.look == Look::Like(' '));
            let effect = if has_blank {
                "Java reads the options around it as one"
            } else {
                "Java gets it as part of the option"
            };
            warning(effect)
        }
    }
}
