//! `fctl config show`: the options that Flink loads from a file.

use super::data::{self, ShownOptions};
use super::{first_file, memory, verdict};
use crate::cli::config::Show;
use crate::commands::gather::{self, LoadOptions, LoadedConfig};
use crate::commands::host::{Host, Outcome};
use crate::config::{Entry, Load, Origin};
use crate::error::{Error, Exit};
use crate::flink::Version;
use crate::flink::catalogue::{self, KeyMeaning};
use crate::io::InputPath;
use crate::report::{Report, Section, Skipped, Style};
use serde_json::{Value, json};

pub(crate) fn run(args: &Show, style: Style, host: &mut Host<'_>) -> Result<Outcome, Error> {
    let mut report = Report {
        command: "config show",
        shows_secrets: args.show_secrets,
        ..Report::default()
    };
    let mut objects: Vec<Value> = Vec::new();
    let (mut errors, mut exit) = (Vec::new(), Exit::Good);

    for path in gather::input_paths(&args.paths, &args.target, host)? {
        match load_config(&path, args, host) {
            Ok(loaded) => {
                if loaded.config.load != Load::Ok {
                    exit = exit.worse(Exit::Findings);
                }
                report.left_out.extend(verdict::unknown_versions([&loaded]));
                report.sections.extend(sections(&loaded, args));
                objects.push(object(&loaded, args));
            }
            Err(error) => {
                exit = exit.worse(error.exit());
                objects.push(data::unread_data(&path.given, &error.to_string()));
                report.skipped.push(Skipped {
                    check: path.given,
                    reason: error.to_string(),
                });
                errors.push(error);
            }
        }
    }

    report.left_out.dedup();
    report.data = Value::Array(objects);
    Outcome::from_report(&report, args.format, style, exit, errors)
}

fn load_config(path: &InputPath, args: &Show, host: &mut Host<'_>) -> Result<LoadedConfig, Error> {
    let file = first_file(&path.given, || {
        Error::path(&path.given, "no Flink configuration found", "")
    })?;
    let (from, options) = (path.from.clone(), LoadOptions::default());
    let mut loaded = gather::load_config(&file, from, &args.target, options, &mut host.input())?;
    loaded.remove_dropped_options();
    Ok(loaded)
}

fn object(loaded: &LoadedConfig, args: &Show) -> Value {
    let shown = if args.show_secrets {
        ShownOptions::Plain
    } else {
        ShownOptions::Masked
    };

    let mut object = data::config_data(loaded, shown);
    if args.memory {
        object["memory"] = memory::data(loaded);
    }
    if args.all {
        object["defaults"] = json!(data::default_values(loaded));
    }
    object
}

/// A summary of the file, and then its options or, with `--memory`, the memory of the processes.
fn sections(loaded: &LoadedConfig, args: &Show) -> Vec<Section> {
    let mut sections = vec![verdict::config_section(loaded, false)];
    sections.extend(loaded.ignored_lines_section());
    if loaded.config.load != Load::Ok {
        return sections;
    }
    if args.memory {
        sections.extend(memory::sections(loaded));
    } else {
        sections.push(options_section(loaded, args));
    }
    sections
}

/// Every option with its value and origin. With `--all`, also the defaults of the other options.
fn options_section(loaded: &LoadedConfig, args: &Show) -> Section {
    let mut rows: Vec<Vec<String>> = loaded
        .config
        .effective()
        .map(|entry| row(loaded, entry, args))
        .collect();
    if args.all {
        let defaults = data::default_values(loaded).into_iter();
        rows.extend(defaults.map(|(key, value)| vec![key, value, "default".to_owned()]));
    }
    rows.sort();

    Section::table(["option", "value", "from"], rows)
}

fn row(loaded: &LoadedConfig, entry: &Entry, args: &Show) -> Vec<String> {
    let value = entry.raw.yaml_text();
    let shown = if args.show_secrets {
        value
    } else {
        entry.shown(&value)
    };

    let origin = match entry.origin {
        Origin::File => {
            let position = loaded.source.position(entry.key_span.start);
            format!("line {}", position.line)
        }
        Origin::CommandLine => "-D".to_owned(),
        Origin::OtherFile => "another file".to_owned(),
    };

    let note = key_note(&entry.key, loaded.target.version);
    vec![entry.key.clone(), shown, format!("{origin}{note}")]
}

/// `, old name of KEY`, or why Flink does not read the key. Empty for an ordinary option.
fn key_note(key: &str, version: Version) -> String {
    match catalogue::meaning_of_key(key, version) {
        KeyMeaning::Fallback(options) => options
            .iter()
            .find(|(_, fallback)| fallback.deprecated)
            .map_or_else(String::new, |(spec, _)| {
                format!(", old name of {}", spec.key)
            }),
        KeyMeaning::Elsewhere(releases) => format!(", only in Flink {}", releases.describe()),
        KeyMeaning::Unused(_) | KeyMeaning::Unknown => ", not a Flink option".to_owned(),
        _ => String::new(),
    }
}
