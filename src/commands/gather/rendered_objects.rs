//! Finds the configurations and secrets in the objects that a chart or an overlay gives.

use super::embedded;
use crate::config::manifest::{self, Manifest, ObjectIndex, OperatorDefaults};
use crate::config::source::Rendering;
use crate::config::{Config, Entry, Load, Source};
use crate::report::File;

/// The configurations in all objects.
pub(super) fn search(rendered: &str) -> (Manifest, OperatorDefaults) {
    let mut manifest = manifest::find(rendered);
    manifest.inner.retain(embedded::is_ours);
    manifest.failures.clear();

    // `helm install --namespace` puts the objects without a namespace into that one.
    let mut index = ObjectIndex::new(std::iter::empty(), false);
    index.hide_namespaces();
    manifest::add_callers(&mut manifest, "", &index);
    let operator_defaults = manifest::link_related(&mut manifest, "", &index);
    manifest::add_rendered_pods(&mut manifest, rendered);
    (manifest, operator_defaults)
}

pub(super) fn entries(manifest: &Manifest) -> impl Iterator<Item = &Entry> {
    let configs = manifest.inner.iter().map(|inner| &inner.config);
    configs.flat_map(|config| &config.entries)
}

/// The files with their own secrets, and with what becomes a secret in `rendered`.
pub(super) fn report_files(
    sources: &[Source],
    rendering: &Rendering,
    rendered: &Manifest,
) -> Vec<File> {
    let mut secrets: Vec<Vec<Entry>> = vec![Vec::new(); sources.len()];
    let all_entries = entries(rendered).chain(&rendered.secrets);
    for entry in all_entries.filter(|entry| entry.secret) {
        let origins = rendering.text.origins(entry.value_span);
        for (index, value_span) in origins.filter_map(|at| rendering.files.place_in_file(at)) {
            secrets[index].push(Entry {
                value_span,
                ..entry.clone()
            });
        }
    }

    let files = sources.iter().zip(secrets).map(|(source, mut secrets)| {
        let own = manifest::find(&source.text);
        secrets.extend(entries(&own).chain(&own.secrets).cloned());
        if own.is_empty() {
            secrets.extend(manifest::find_secrets(&source.text));
        }

        let config = Config {
            entries: secrets,
            notes: Vec::new(),
            load: Load::Ok,
        };
        let mut file = File::new(source, &config);
        file.has_replaced_values = rendering.used_files.contains(&source.name);
        file
    });
    files.collect()
}
