//! Reads a file that may contain Flink configurations: a manifest, a compose file, the values of a
//! chart. kubectl, Helm and Docker Compose decide how its bytes are decoded.

use super::assessed::LoadOptions;
use super::deployment_image::describe_image;
use super::file_text::{FileText, LoadedConfigs};
use super::operator_files::OperatorFiles;
use super::{
    account_permissions, chart, compose_checks, kustomize, operator_version, related_files,
};
use super::{built_overlay, embedded, overlays, refused_chart, rendered_chart};
use crate::cli::shared::TargetArgs;
use crate::config::decode::{self, Encoding};
use crate::config::manifest::{
    self, EmbeddedConfig, Form, KnownImages, Manifest, OperatorDefaults,
};
use crate::config::yaml::document::documents;
use crate::config::{self, Config, Note, NoteKind, Reader, Source};
use crate::error::Error;
use crate::flink::Version;
use crate::flink::other_files::OtherFile;
use crate::flink::target::{Completeness, FileName};
use crate::flink::which_file::{file_by_options, has_flat_option, sets_option};
use std::cell::LazyCell;

/// Reads the configurations that a file contains. `None` if the file contains none, and may itself be
/// one.
///
/// # Errors
/// Fails if the file is an object of Kubernetes without a configuration, or if the program that owns
/// the file refuses its encoding.
pub(super) fn read(
    text: &FileText<'_>,
    file_name: FileName,
    args: &TargetArgs,
    options: LoadOptions,
) -> Result<Option<LoadedConfigs>, Error> {
    if let Some((configs, operator_defaults)) = rendered_chart::load(text, args, options) {
        let mut configs = complete_rendered(text, configs, operator_defaults);
        configs.extend(refusal_of_rendered(text, args, options));
        return Ok(Some(configs));
    }

    let encoding = Encoding::of(text.bytes);
    let content = decoded_text(text.bytes);
    let is_object = manifest::is_object(&content);

    let mut manifest = manifest::find_with_images(&content, &known_images(text, &content));
    manifest.inner.retain(embedded::is_ours);
    let has_guess = manifest.inner.iter().any(|inner| inner.is_guess);
    if has_guess && !is_object && is_flinks_own_file(text, &content, file_name, args) {
        manifest.inner.retain(|inner| !inner.is_guess);
    }
    if file_name == FileName::Yaml && !is_object {
        check_is_no_template(text, &content)?;

        // It is a config.yaml with invalid YAML. What that means depends on the Flink version.
        manifest.failures.clear();
    }
    if let Some(fault) = refused_chart::find_fault(text, options) {
        manifest.report_refused_template(fault, &content);
    } else if text.file.by_walk {
        manifest.report_invalid_yaml(&content);
    }

    compose_checks::remove_refuted_faults(text, &mut manifest, options);
    related_files::find_callers(text, &mut manifest);
    if options.uses_readers {
        chart::add_template_objects(text, &content, &mut manifest);
    }
    if !manifest.is_empty() {
        check_encoding(text, encoding, is_object)?;
        for inner in &mut manifest.inner {
            add_encoding_notes(inner, encoding);
        }
        return Ok(Some(load(text, content, manifest, args, options)));
    }

    let is_any_yaml = text.file.by_walk && file_name == FileName::Other;
    if is_object && !is_any_yaml {
        return Err(Error::NotJudged {
            path: text.name.clone(),
            reason: "this Kubernetes object contains no Flink configuration".to_owned(),
            help: OtherFile::KubernetesObject.help_text().into(),
        });
    }
    Ok(None)
}

/// Fails if a `config.yaml` in a directory `templates` is only valid YAML after it was rendered.
/// Ansible's templates need no `.j2`.
fn check_is_no_template(text: &FileText<'_>, content: &str) -> Result<(), Error> {
    let is_broken = text.name.rsplit('/').nth(1) == Some("templates")
        && content.contains("jobmanager")
        && documents(content).any(|(_, document)| document.is_err());

    match is_broken
        .then(|| manifest::template_reason(content))
        .flatten()
    {
        Some(reason) => Err(Error::NotJudged {
            path: text.name.clone(),
            reason: reason.to_owned(),
            help: "".into(),
        }),
        None => Ok(()),
    }
}

fn known_images(text: &FileText<'_>, content: &str) -> KnownImages {
    let replaced = text
        .path
        .as_deref()
        .map(|path| overlays::replaced_images(path, content, &text.file.bounds));
    let of_compose = compose_checks::built_images(text, content);
    KnownImages {
        built: of_compose.built,
        default_commands: of_compose.default_commands,
        ..replaced.unwrap_or_default()
    }
}

/// The configurations that a template of a chart prints with other values than the default ones,
/// or that a kustomization builds.
pub(super) fn read_releases(
    text: &FileText<'_>,
    args: &TargetArgs,
    options: LoadOptions,
) -> LoadedConfigs {
    match built_overlay::load(text, args, options) {
        Some(Ok((mut configs, defaults))) => {
            configs.retain(Result::is_ok);
            describe_operator(text, defaults, &mut configs);
            return configs;
        }
        Some(Err(left_out)) => return vec![Err(left_out)],
        None => {}
    }

    let mut all = Vec::new();
    for release in rendered_chart::load_releases(text, args, options) {
        match release {
            Ok((configs, defaults)) => all.extend(
                complete_rendered(text, configs, defaults)
                    .into_iter()
                    .filter(Result::is_ok),
            ),
            Err(left_out) => all.push(Err(left_out)),
        }
    }
    all
}

/// Reports a template that fctl can render, although Helm refuses it.
fn refusal_of_rendered(
    text: &FileText<'_>,
    args: &TargetArgs,
    options: LoadOptions,
) -> LoadedConfigs {
    let Some(fault) = refused_chart::find_fault(text, options) else {
        return Vec::new();
    };

    let source = Source::new(text.name.as_str(), decoded_text(text.bytes));
    let mut manifest = Manifest::default();
    manifest.report_refused_template(fault, &source.text);
    embedded::assess(&source, manifest, text.file, args, options)
}

fn complete_rendered(
    text: &FileText<'_>,
    mut configs: LoadedConfigs,
    defaults: OperatorDefaults,
) -> LoadedConfigs {
    describe_operator(text, defaults, &mut configs);
    account_permissions::add_permissions(text, &mut configs);
    configs
}

/// Completes the configurations of a file with what the files around it say, and loads them.
fn load(
    text: &FileText<'_>,
    content: String,
    mut manifest: Manifest,
    args: &TargetArgs,
    options: LoadOptions,
) -> LoadedConfigs {
    let operator_defaults = related_files::link(text, &mut manifest);
    chart::add_chart_image(text, &mut manifest);
    // Commands other than `validate` need a whole configuration.
    if options.uses_readers
        && manifest.has_unread_template()
        && let Some(inner) = chart::known_template_options(text, &content)
    {
        manifest.add_known_options(inner);
    }

    let chart = chart::LocalChart::beside_values(text, &manifest);
    if let Some(chart) = &chart {
        chart.remove_replaced_options(&mut manifest);
        chart.add_mount_paths(&mut manifest);
        chart.add_flink_version(&mut manifest);
    }

    let is_object = manifest::is_object(&content);
    let source = Source::new(text.name.as_str(), content);
    let mut configs = embedded::assess(&source, manifest, text.file, args, options);
    if let Some(chart) = &chart {
        chart::find_unread_values(chart, &mut configs);
    }
    rendered_chart::remove_rendered_values(text, options, &mut configs);
    let is_patch = |path| kustomize::is_patch(path, &text.file.bounds);
    if is_object && text.path.as_deref().is_some_and(is_patch) {
        for loaded in configs.iter_mut().flatten() {
            loaded.target.completeness = Completeness::Part;
        }
    }
    if is_object {
        let workloads = || related_files::workload_names(text);
        overlays::mark_patched(text, &source.text, workloads, &mut configs);
    }
    describe_operator(text, operator_defaults, &mut configs);
    if options.uses_readers {
        account_permissions::add_permissions(text, &mut configs);
    }
    configs
}

/// Adds what the files around say about the operator that reads the FlinkDeployments of a file.
fn describe_operator(text: &FileText<'_>, defaults: OperatorDefaults, configs: &mut LoadedConfigs) {
    let bounds = &text.file.bounds;
    let real_path = LazyCell::new(|| text.path.as_deref().and_then(|path| bounds.real_path(path)));
    let is_old = LazyCell::new(|| {
        let path = real_path.as_ref();
        path.is_some_and(|path| operator_version::has_old_operator(path, bounds))
    });
    let project = LazyCell::new(|| OperatorFiles::around(text));

    for target in configs
        .iter_mut()
        .flatten()
        .map(|loaded| &mut loaded.target)
    {
        let Some(object) = target.object.clone().filter(|o| o.is_deployment()) else {
            continue;
        };
        target.started.operator_that_needs_quotes = project.operator_that_needs_quotes();
        target.started.installed_operator = project.installed_operator();
        let can_be_completed = real_path
            .as_ref()
            .is_some_and(|path| project.can_complete(path));
        if defaults == OperatorDefaults::Unclear || can_be_completed {
            target.completeness = Completeness::Part;
        }
        target.started.has_old_operator = target.version < Version::V1_15 && *is_old;
        if let Some(path) = real_path.as_ref() {
            describe_image(text.file, path, &object, target);
        }
    }
}

/// True if the whole file is a configuration of Flink. Complete keys below another key, such as
/// `rest.port` below `state`, are then a mistake in it, and not a configuration of their own.
fn is_flinks_own_file(
    text: &FileText<'_>,
    content: &str,
    file_name: FileName,
    args: &TargetArgs,
) -> bool {
    if text.is_read_by_flink(args) || file_by_options(content, None) != FileName::Other {
        return true;
    }

    // One option is enough for a file with Flink's name.
    let has_name = file_name == FileName::Yaml && text.name != "<stdin>";
    has_name
        && sets_option(&config::read(
            &decode::decode(text.bytes, Reader::Yaml),
            Reader::Yaml,
        ))
}

/// The text of a file. UTF-16 without a byte order mark is decoded, too, so that fctl recognises what
/// the other programs refuse.
fn decoded_text(bytes: &[u8]) -> String {
    let decoded = decode::decode_text(bytes);
    if decoded.encoding == Encoding::WideWithoutMark {
        return decoded.text.replace('\0', "");
    }
    decoded.text.into_owned()
}

/// Fails if the program that reads the file refuses its encoding.
///
/// All of them read UTF-8 and UTF-16 with a byte order mark. kubectl 1.32 reads other bytes as
/// U+FFFD; Helm 4.2 and Docker Compose refuse them.
fn check_encoding(text: &FileText<'_>, encoding: Encoding, is_object: bool) -> Result<(), Error> {
    let programs = match encoding {
        Encoding::Wide(wide) if wide.unit_bytes == 4 => "kubectl, Helm and Docker Compose",
        Encoding::WideWithoutMark => "kubectl, Helm and Docker Compose",
        Encoding::CodePage { .. } if !is_object => "Helm and Docker Compose",
        _ => return Ok(()),
    };
    let problem = encoding.problem_text(text.bytes).unwrap_or_default();
    let reason = format!("{programs} refuse this file: it is {problem}");
    Err(Error::path(&text.name, reason, encoding.help_text()))
}

/// Notes what the encoding of the file does to a configuration in it, and prevents edits if places
/// in the text are not places in the file.
fn add_encoding_notes(inner: &mut EmbeddedConfig, encoding: Encoding) {
    inner.exact &= encoding == Encoding::Utf8;

    let is_chart_value = inner.form == Form::Map && inner.object.is_none();
    for config in std::iter::once(&mut inner.config).chain(&mut inner.newer_config) {
        let note = match encoding {
            // Helm 4.2 cuts the last byte of a values file in UTF-16LE, and then refuses it.
            Encoding::Wide(wide) if is_chart_value && wide.name == "UTF-16LE" => Some(Note {
                kind: NoteKind::WideEncoding(wide.name),
                span: config::Span::default(),
            }),
            Encoding::CodePage { .. } => replaced_bytes_note(config),
            _ => None,
        };
        config.notes.extend(note);
    }
}

/// The note for values in which kubectl replaces bytes.
fn replaced_bytes_note(config: &Config) -> Option<Note> {
    let mut entries = config.entries.iter().filter(|entry| {
        entry.key.contains('\u{fffd}') || entry.raw.yaml_text().contains('\u{fffd}')
    });
    let first = entries.next()?;
    Some(Note {
        kind: NoteKind::InvalidUtf8(1 + entries.count()),
        span: first.value_span,
    })
}

/// Fails if a YAML file that a recursive search found seems to be a configuration of Flink with
/// another name.
pub(super) fn check_has_no_options(text: &FileText<'_>) -> Result<(), Error> {
    // Parsing takes long, and a search may open thousands of files. A file with nested options of
    // Flink nearly always has one of these words.
    const WORDS: [&str; 4] = [
        "jobmanager",
        "taskmanager",
        "high-availability",
        "restart-strategy",
    ];
    let left_out = |reason: String| {
        Err(Error::NotJudged {
            path: text.name.clone(),
            reason,
            help: "".into(),
        })
    };

    if let Some(reason) = decode::binary_reason(text.bytes, Reader::Yaml) {
        return left_out(reason.to_owned());
    }
    let content = decoded_text(text.bytes);
    let has_word = || WORDS.iter().any(|word| content.contains(word));
    let sets_options = || {
        has_flat_option(&content)
            || has_word() && file_by_options(&content, None) != FileName::Other
    };
    if !manifest::is_object(&content) && sets_options() {
        return left_out(
            "it sets options of Flink under another name; name the file to check it".to_owned(),
        );
    }
    Ok(())
}
