//! `fctl config diff`: the options whose values mean different things in two configurations.

use super::{first_file, verdict};
use crate::cli::config::Diff;
use crate::commands::gather::{self, LoadOptions, LoadedConfig};
use crate::commands::host::{Host, Outcome};
use crate::config::{Entry, Load};
use crate::error::{Error, Exit};
use crate::flink::same_value::{self, ComparableValue};
use crate::report::{Report, Section, Style};
use crate::words::counted;
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};

struct ComparedConfig {
    loaded: LoadedConfig,
    /// For each option that is set, the meaning of its value.
    meanings: BTreeMap<String, ComparableValue>,
}

pub(crate) fn run(args: &Diff, style: Style, host: &mut Host<'_>) -> Result<Outcome, Error> {
    let left = load_config(&args.left, args, host)?;
    let right = load_config(&args.right, args, host)?;

    let all_keys: BTreeSet<&String> = left.meanings.keys().chain(right.meanings.keys()).collect();
    let differing: Vec<&String> = all_keys
        .iter()
        .copied()
        .filter(|key| left.meaning(key) != right.meaning(key))
        .collect();

    let left_out = verdict::unknown_versions([&left.loaded, &right.loaded]);
    let remarks = verdict::unknown_versions_text(&left_out);

    let report = Report {
        command: "config diff",
        data: differing
            .iter()
            .map(|key| json!({"key": key, "left": left.data(key), "right": right.data(key)}))
            .collect(),
        summary: format!(
            "{} compared (Flink {} and {}){remarks}",
            counted(all_keys.len(), "option"),
            left.loaded.target.version,
            right.loaded.target.version
        ),
        sections: [&left, &right]
            .iter()
            .filter_map(|side| side.loaded.ignored_lines_section())
            .chain([section(&left, &right, &differing)])
            .collect(),
        left_out,
        ..Report::default()
    };
    let exit = if differing.is_empty() {
        Exit::Good
    } else {
        Exit::Findings
    };
    Outcome::from_report(&report, args.format, style, exit, Vec::new())
}

fn load_config(given: &str, args: &Diff, host: &mut Host<'_>) -> Result<ComparedConfig, Error> {
    let file = first_file(given, || {
        Error::path(given, "no Flink configuration found", "")
    })?;
    let options = LoadOptions::default();
    let loaded = gather::load_config(&file, None, &args.target, options, &mut host.input())?;
    if let Load::Refused(reason) = &loaded.config.load {
        let remarks = verdict::unknown_versions_text(&verdict::unknown_versions([&loaded]));
        let reason = format!("Flink does not load it: {reason}{remarks}");
        return Err(Error::path(given, reason, loaded.validate_advice()));
    }

    let target = &loaded.target;
    let meanings = same_value::comparable_values(&loaded.config, target.version, target.reader);
    Ok(ComparedConfig { loaded, meanings })
}

/// One row for each option that differs.
fn section(left: &ComparedConfig, right: &ComparedConfig, keys: &[&String]) -> Section {
    let (left_name, right_name) = (&left.loaded.source.name, &right.loaded.source.name);
    let title = match keys.len() {
        0 => format!("SAME: {left_name} and {right_name} have the same meaning"),
        count => format!(
            "{} between {left_name} and {right_name}",
            counted(count, "difference")
        ),
    };
    let row = |key: &&String| vec![(*key).clone(), left.value_text(key), right.value_text(key)];
    Section::table(["option", left_name, right_name], keys.iter().map(row)).title(title)
}

impl ComparedConfig {
    fn meaning(&self, key: &str) -> Option<&String> {
        self.meanings.get(key).map(|meant| &meant.comparable_text)
    }

    /// The entry of the file that sets an option.
    fn entry(&self, key: &str) -> Option<&Entry> {
        let meant = self.meanings.get(key)?;
        Some(&self.loaded.config.entries[meant.entry])
    }

    /// The value as it is written. If the file uses another name of the option, that name follows.
    fn value_text(&self, key: &str) -> String {
        let Some(entry) = self.entry(key) else {
            return "-".to_owned();
        };
        let value = entry.shown(&entry.raw.yaml_text());
        if entry.key == key {
            value
        } else {
            format!("{value} (as {})", entry.key)
        }
    }

    /// The entry for JSON. `None` if the option is not set.
    fn data(&self, key: &str) -> Option<Value> {
        let entry = self.entry(key)?;
        let source = &self.loaded.source;
        Some(json!({
            "path": source.name,
            "line": source.position(entry.key_span.start).line,
            "key": entry.key,
            "value": entry.shown(&entry.raw.yaml_text()),
        }))
    }
}
