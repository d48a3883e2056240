//! One wrong line can lead to several findings. This file knows which finding is the cause of which,
//! and leaves only the cause, with what it costs.
//!
//! Two more files remove consequences, because they need to know more about the file:
//! `explained.rs` for characters that people do not see, and `cf007_nested_block.rs`.

use crate::config::Config;
use crate::flink::Settings;
use crate::flink::catalogue::{key_in_version, most_similar_key};
use crate::flink::memory::{MemoryError, job_manager};
use crate::flink::options::{self, FIXED_ATTEMPTS};
use crate::flink::target::Target;
use crate::report::{Diagnostic, File, Label, Message};
use std::collections::{BTreeMap, BTreeSet};

/// Rules about a line that does not set the option that it should.
const LOST_LINES: [&str; 5] = ["CF001", "CF002", "CF008", "KY001", "KY003"];

/// Rules about a value, each with the rules that only tell a consequence for the same option.
#[rustfmt::skip]
const SAME_OPTION: [(&str, &[&str]); 6] = [
    // A value that continues on lines that Flink ignores.
    ("CF001", &["KY015", "KY004", "CF006", "HA005", "HA006"]),
    // Quotes that are part of the value.
    ("CF006", &["KY004", "HA002", "HA005", "HA008", "HA022", "CP005", "CP006", "RS008"]),
    // A key that is a prefix of another key.
    ("CF023", &["CF022", "KY007"]),
    // A number without a unit.
    ("KY005", &["KY004", "KY008", "RS006"]),
    // An option under two names.
    ("KY007", &["KY002"]),
    // The operator does not accept the old name.
    ("KY025", &["KY002"]),
];

/// Rules that only tell a consequence of another one, whatever option they name.
const SAME_FILE: [(&str, &str); 4] = [
    // High availability is off, and something worse comes of it.
    ("HA001", "HA029"),
    ("HA021", "HA029"),
    // Restarts are off, so parameters for them have no effect.
    ("RS001", "RS004"),
    // Without a delay, the attempts are used up at once.
    ("RS006", "RS005"),
];

/// Rules about JobManagers that are started as if high availability were on.
const NEED_HA: [&str; 2] = ["HA021", "MA012"];

/// What is known about the configuration to which the findings belong.
#[derive(Debug, Clone, Copy)]
pub struct MergeContext<'a> {
    pub config: &'a Config,
    pub settings: &'a Settings,
    pub target: &'a Target,
    /// The files of the report.
    pub files: &'a [File],
}

/// Removes findings that only tell a consequence of another one. The cause gets the severity of its
/// consequences, and names the worst: in its message, or at the place of the consequence.
///
/// This comes after ignore comments and baselines. Otherwise a known cause would hide an error that
/// is new.
pub fn merge_effects(context: MergeContext<'_>, findings: &mut Vec<Diagnostic>) {
    let causes = find_causes(context, findings);
    if causes.is_empty() {
        return;
    }

    // The worst consequence of each cause, by its index.
    let mut worst_effects: BTreeMap<usize, usize> = BTreeMap::new();
    for (&effect, &cause) in &causes {
        let worst = worst_effects.entry(cause).or_insert(effect);
        if findings[effect].severity > findings[*worst].severity {
            *worst = effect;
        }
    }

    for (cause, effect) in worst_effects {
        let effect = findings[effect].clone();
        let cause = &mut findings[cause];
        if effect.severity > cause.severity || LOST_LINES.contains(&cause.rule) {
            let cost = cost_text(&effect);
            cause.message = Message::from(format!("{}; {cost}", cause.message));
        } else if effect.site.span() != cause.site.span() {
            cause.related.push(Label {
                site: effect.site,
                note: effect.message.to_string(),
            });
        }
        cause.severity = cause.severity.max(effect.severity);
    }

    let mut index = 0;
    findings.retain(|_| {
        index += 1;
        !causes.contains_key(&(index - 1))
    });
}

/// What a consequence costs: `the JobManager does not start`. If it is about a missing option, the
/// finding about the cause already says what is missing.
fn cost_text(effect: &Diagnostic) -> String {
    let message = effect.message.to_string();
    let is_about_missing_option =
        ["HA001", "HA003", "HA004", "CP001", "CP005"].contains(&effect.rule);
    match message.rsplit_once(": ") {
        Some((_, cost)) if is_about_missing_option => cost.to_owned(),
        _ => message,
    }
}

/// For each finding that is a consequence, the index of its cause.
fn find_causes(context: MergeContext<'_>, findings: &[Diagnostic]) -> BTreeMap<usize, usize> {
    let missing = findings
        .iter()
        .map(|finding| missing_option(context, finding));
    let missing: Vec<Option<&str>> = missing.collect();
    let lost = if missing.iter().any(Option::is_some) {
        lost_options(context, findings)
    } else {
        BTreeMap::new()
    };

    let mut by_option = IndexesByOption::new();
    for (index, finding) in findings.iter().enumerate() {
        if let Some(key) = &finding.key {
            by_option
                .entry((finding.rule, key))
                .or_default()
                .push(index);
        }
    }

    let mut causes = BTreeMap::new();
    for (index, finding) in findings.iter().enumerate() {
        let of_lost_line = missing[index].and_then(|option| lost.get(option)).copied();
        let is_for_both = finding.rule == "KY008"
            && finding
                .key
                .as_deref()
                .is_some_and(|key| lacks_both_sizes(context, key));
        let of_lost_line = of_lost_line.filter(|cause| {
            // Only a mistake in both lines explains why both sizes are missing.
            let job_manager = lost.get("jobmanager.memory.process.size");
            !is_for_both || job_manager == Some(cause)
        });
        let cause = of_lost_line
            .or_else(|| cause_at_option(finding, &by_option))
            .or_else(|| cause_at_place(finding, findings))
            .or_else(|| cause_of_strategy(context, finding, findings))
            .or_else(|| cause_of_missing_ha(finding, findings))
            .or_else(|| cause_in_file(finding, findings));
        causes.extend(
            cause
                .filter(|cause| *cause != index)
                .map(|cause| (index, cause)),
        );
    }

    // A cause can be the consequence of another finding. Then both belong to that one.
    let direct = causes.clone();
    for cause in causes.values_mut() {
        *cause = direct.get(cause).copied().unwrap_or(*cause);
    }
    // Two findings that explain each other both stay.
    causes.retain(|_, cause| !direct.contains_key(cause));
    causes
}

/// For a rule and an option, the indexes of the findings.
type IndexesByOption<'a> = BTreeMap<(&'a str, &'a str), Vec<usize>>;

fn cause_at_option(finding: &Diagnostic, by_option: &IndexesByOption<'_>) -> Option<usize> {
    let key = finding.key.as_deref()?;
    // If a rule finds several mistakes in one value, they have several causes.
    let same_rule = by_option.get(&(finding.rule, key))?;
    if same_rule.len() > 1 {
        return None;
    }

    let mut rules = SAME_OPTION
        .iter()
        .filter(|(_, effects)| effects.contains(&finding.rule));
    rules.find_map(|(cause, _)| by_option.get(&(*cause, key))?.first().copied())
}

/// The cause of a finding that names no option, but is at the same value.
fn cause_at_place(finding: &Diagnostic, findings: &[Diagnostic]) -> Option<usize> {
    if finding.key.is_some() || finding.site.span().is_none() {
        return None;
    }
    let explains = |other: &Diagnostic| {
        let is_cause = |(cause, effects): &(&str, &[&str])| {
            *cause == other.rule && effects.contains(&finding.rule)
        };
        SAME_OPTION.iter().any(is_cause) && other.site == finding.site
    };
    findings.iter().position(explains)
}

/// The number without a unit because of which a restart strategy is not valid.
fn cause_of_strategy(
    context: MergeContext<'_>,
    finding: &Diagnostic,
    findings: &[Diagnostic],
) -> Option<usize> {
    let strategy = context.settings.restart.configured.entry();
    let strategy = &context.config.entries.get(strategy?)?.key;
    if finding.rule != "KY004" || finding.key.as_ref() != Some(strategy) {
        return None;
    }
    // The first pause between restarts must not be longer than the longest.
    let longest = "restart-strategy.exponential-delay.max-backoff";
    findings
        .iter()
        .position(|other| other.rule == "KY005" && other.key.as_deref() == Some(longest))
}

fn cause_in_file(finding: &Diagnostic, findings: &[Diagnostic]) -> Option<usize> {
    let mut pairs = SAME_FILE
        .iter()
        .filter(|(_, effect)| *effect == finding.rule);
    pairs.find_map(|(cause, _)| findings.iter().position(|other| other.rule == *cause))
}

/// The line that should turn high availability on, under a name that this Flink version lacks.
fn cause_of_missing_ha(finding: &Diagnostic, findings: &[Diagnostic]) -> Option<usize> {
    if !NEED_HA.contains(&finding.rule) {
        return None;
    }
    findings
        .iter()
        .position(|other| other.rule == "HA001" && other.key.as_deref() == Some(options::HA_MODE))
}

/// The option that the finding misses in the configuration. `None` if the finding is about something
/// else.
fn missing_option(context: MergeContext<'_>, finding: &Diagnostic) -> Option<&'static str> {
    let version = context.target.version;
    let is_unset = |key: &str| context.config.get(key).is_none();
    let key = finding.key.as_deref();

    let option = match finding.rule {
        "HA001" | "HA021" | "MA012" if context.settings.ha.mode_text.is_none() => {
            options::ha_mode(version)
        }
        "RS004" if context.settings.restart.configured.value.is_none() => {
            options::strategy(version)
        }
        "HA003" | "HA004" | "CP001" => return key_in_version(key?, version),
        "CP005" if is_unset(key?) => return key_in_version(key?, version),
        "RS005" if is_unset(FIXED_ATTEMPTS) => FIXED_ATTEMPTS,
        "KY008" if is_unset(key?) => return key_in_version(key?, version),
        _ => return None,
    };
    key_in_version(option, version)
}

/// True if the finding about the size of the TaskManager is also about that of the JobManager.
fn lacks_both_sizes(context: MergeContext<'_>, key: &str) -> bool {
    let target = context.target;
    let job_manager = || {
        job_manager(
            context.config,
            target.version,
            target.deployment_for_memory(),
        )
    };
    key.starts_with("taskmanager.") && matches!(job_manager(), Err(MemoryError::NoTotalSize(_)))
}

/// The options that lines of the file should set but do not, each with the index of the finding
/// about its line.
fn lost_options(
    context: MergeContext<'_>,
    findings: &[Diagnostic],
) -> BTreeMap<&'static str, usize> {
    let version = context.target.version;
    let mut options = BTreeMap::new();
    let lines = findings.iter().enumerate();

    for (index, finding) in lines.filter(|(_, finding)| LOST_LINES.contains(&finding.rule)) {
        let others = finding.related.iter();
        let other_keys = others.filter_map(|label| key_at(context.files, label));
        let own_key = finding.key.as_deref();
        let keys: BTreeSet<&str> = own_key.into_iter().chain(other_keys).collect();

        let meant = keys.into_iter().filter_map(|key| {
            if finding.rule == "KY001" {
                most_similar_key(key, version).map(|similar| similar.key)
            } else {
                key_in_version(key, version)
            }
        });
        options.extend(meant.map(|option| (option, index)));
    }
    options
}

/// The key of the line at a related place.
fn key_at<'a>(files: &'a [File], label: &Label) -> Option<&'a str> {
    let (file, span) = label.site.in_file()?;
    let text = files.get(file)?.source.slice(span?);
    text.split([':', '=']).next().map(str::trim)
}
