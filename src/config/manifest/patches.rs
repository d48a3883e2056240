//! The objects that the patches of kustomize change. A patch can add what such an object lacks.

use super::patched_values::{ImageChange, KnownImages, ObjectImage, PatchedValue, short_text};
use crate::config::source::Span;
use crate::config::yaml::document::{Document, Part, documents};
use std::borrow::Cow;
use std::collections::HashMap;
use std::sync::Arc;

/// Fields of a pod that decide which options and files its process has.
const START_FIELDS: [&str; 6] = [
    "args",
    "command",
    "env",
    "envFrom",
    "volumeMounts",
    "volumes",
];

/// At most this many items of a list are read. Aliases could repeat for ever.
const MOST_ITEMS: usize = 200;

/// A longer patch, and more patches for one file, count as a patch that can change anything.
const LONGEST_PATCH: usize = 200_000;
const MOST_TARGETS: usize = 1_000;

/// The objects that one patch changes.
#[derive(Debug, Clone)]
pub(super) struct PatchTarget {
    /// `None` stands for any kind, and for any name.
    pub(super) kind: Option<String>,
    pub(super) name: Option<String>,
    /// True if the patch can change the arguments, variables or volumes of a pod.
    pub(super) changes_start: bool,
    pub(super) changes_volumes: bool,
    pub(super) changes_memory: bool,
}

impl PatchTarget {
    /// A patch that fctl cannot read.
    const UNKNOWN: Self = Self {
        kind: None,
        name: None,
        changes_start: true,
        changes_volumes: true,
        changes_memory: true,
    };

    fn new(kind: Option<Part<'_>>, name: Option<Part<'_>>, patch: &str) -> Self {
        // Both can be regular expressions.
        let literal = |part: Option<Part<'_>>| {
            let text = part?.text()?;
            let is_literal = text.bytes().all(|b| b.is_ascii_alphanumeric() || b == b'-');
            (is_literal && text.len() < 256).then(|| text.to_owned())
        };
        let mut words = patch.split(|c: char| !c.is_ascii_alphabetic());
        Self {
            kind: literal(kind),
            name: literal(name),
            changes_start: words.any(|word| START_FIELDS.contains(&word)),
            changes_volumes: patch.contains("volume"),
            changes_memory: patch.contains("limits") && patch.contains("memory"),
        }
    }

    /// False if the `target` of a patch can select fewer objects than this one.
    fn is_exact(&self, selector: Part<'_>) -> bool {
        selector.pairs().all(|(key, value)| match key.text() {
            Some("kind") => self.kind.is_some(),
            Some("name") => self.name.is_some() || value.text() == Some(".*"),
            key => matches!(key, Some("group" | "version")),
        })
    }

    fn selects(&self, object: Part<'_>) -> bool {
        let field = |path: &[&str]| object.at(path).and_then(Part::text).unwrap_or("");
        self.has_kind(field(&["kind"])) && self.has_name(field(&["metadata", "name"]), false)
    }

    /// An overlay between the base and the patch can add a prefix or a suffix to the name.
    pub(super) fn has_name(&self, name: &str, is_renamed: bool) -> bool {
        let wanted = self.name.as_deref();
        wanted.is_none_or(|wanted| wanted == name || is_renamed && wanted.contains(name))
    }

    pub(super) fn has_kind(&self, kind: &str) -> bool {
        self.kind.as_deref().is_none_or(|wanted| wanted == kind)
    }
}

/// A step of kustomize whose result fctl knows.
#[derive(Debug)]
enum KnownChange {
    Values(PatchTarget, Vec<PatchedValue>),
    Image(ImageChange),
}

/// What one or more kustomizations change in their resources.
#[derive(Debug, Clone, Default)]
pub struct Patches {
    pub(super) targets: Vec<PatchTarget>,
    /// In the order in which kustomize makes them.
    changes: Vec<Arc<KnownChange>>,
    /// True if `configurations` lets `images` change `spec.image`.
    changes_spec_image: bool,
    pub(super) sets_namespace: bool,
    /// True if kustomize adds labels, and with them selectors.
    pub(super) adds_labels: bool,
    pub(super) renames_objects: bool,
}

impl Patches {
    /// The fields of a kustomization that list patches.
    pub const FIELDS: [&str; 3] = ["patches", "patchesStrategicMerge", "patchesJson6902"];

    /// Reads a `kustomization.yaml`. `read_file` returns the text of a file that it names.
    pub fn read(kustomization: &str, read_file: &dyn Fn(&str) -> Option<String>) -> Self {
        let document = valid_documents(kustomization).next();
        let root = document.as_ref().and_then(Document::root);
        root.map(|root| Self::of_fields(root, read_file))
            .unwrap_or_default()
    }

    /// The directories that objects of Flux or Argo CD deploy, each with the patches in the object.
    pub fn of_deployers(manifest: &str) -> Vec<(String, Self)> {
        let mut found = Vec::new();
        for document in valid_documents(manifest) {
            let Some(spec) = document.root().and_then(|root| root.get("spec")) else {
                continue;
            };
            let of_flux = spec.get("sourceRef").map(|_| spec);
            let of_argo = spec
                .get("sources")
                .into_iter()
                .flat_map(Part::items)
                .chain(spec.get("source"));

            found.extend(
                of_argo
                    .chain(of_flux)
                    .take(MOST_ITEMS)
                    .filter_map(|source| {
                        let path = source.get("path")?.text()?.to_owned();
                        let fields = source.get("kustomize").unwrap_or(source);
                        let mut patches = Self::of_fields(fields, &|_| None);
                        if fields.get("components").is_some() {
                            patches.targets.push(PatchTarget::UNKNOWN);
                        }
                        Some((path, patches))
                    }),
            );
        }
        found
    }

    fn of_fields(root: Part<'_>, read_file: &dyn Fn(&str) -> Option<String>) -> Self {
        let mut patches = Self::default();
        let list = |key: &str| {
            let items = root.get(key).into_iter().flat_map(Part::items);
            items.take(MOST_ITEMS)
        };

        for key in Self::FIELDS {
            for patch in list(key) {
                patches.add_patch(patch, read_file);
            }
        }
        for generator in list("configMapGenerator") {
            let behavior = generator.get("behavior").and_then(Part::text);
            if matches!(behavior, Some("merge" | "replace")) {
                patches.targets.push(PatchTarget {
                    kind: Some("ConfigMap".to_owned()),
                    ..PatchTarget::new(None, generator.get("name"), "")
                });
            }
        }
        for replacement in list("replacements") {
            patches.add_replacement(replacement);
        }
        if list("transformers").next().is_some() {
            patches.targets.push(PatchTarget::UNKNOWN);
        }

        let images = list("images").filter_map(ImageChange::read);
        patches
            .changes
            .extend(images.map(|image| Arc::new(KnownChange::Image(image))));
        patches.changes_spec_image = list("configurations")
            .filter_map(|path| read_file(path.text()?))
            .any(|text| text.contains("spec/image"));

        patches.sets_namespace = root.get("namespace").is_some();
        patches.adds_labels = root.get("commonLabels").or(root.get("labels")).is_some();
        patches.renames_objects = root.get("namePrefix").or(root.get("nameSuffix")).is_some();
        patches
    }

    fn add_patch(&mut self, patch: Part<'_>, read_file: &dyn Fn(&str) -> Option<String>) {
        // An item of `patchesStrategicMerge` is a path, or the patch itself.
        let inline = patch.get("patch").and_then(Part::text);
        let inline = inline.or_else(|| patch.text().filter(|text| text.contains(':')));
        let from_file = || read_file(patch.get("path").unwrap_or(patch).text()?);
        let text = inline
            .map(Cow::Borrowed)
            .or_else(|| from_file().map(Cow::Owned));
        let has_room = self.targets.len() < MOST_TARGETS;
        let Some(text) = text.filter(|text| has_room && text.len() <= LONGEST_PATCH) else {
            self.targets.push(PatchTarget::UNKNOWN);
            return;
        };

        if let Some(selector) = patch.get("target") {
            let target = PatchTarget::new(selector.get("kind"), selector.get("name"), &text);
            if target.is_exact(selector) {
                for document in valid_documents(&text) {
                    self.add_values(&target, &document);
                }
            }
            self.targets.push(target);
            return;
        }
        for (span, document) in documents(&text).take(MOST_ITEMS) {
            let Ok(document) = document else { continue };
            if let Some(root) = document.root().filter(|root| root.is_map()) {
                let name = root.at(&["metadata", "name"]);
                let body = &text[span.start..span.end];
                let target = PatchTarget::new(root.get("kind"), name, body);
                if target.name.is_some() {
                    self.add_values(&target, &document);
                }
                self.targets.push(target);
            }
        }
    }

    fn add_values(&mut self, target: &PatchTarget, patch: &Document) {
        if let Some(root) = patch.root().filter(|_| self.changes.len() < MOST_ITEMS) {
            let change = KnownChange::Values(target.clone(), PatchedValue::all_of(root));
            self.changes.push(Arc::new(change));
        }
    }

    fn add_replacement(&mut self, replacement: Part<'_>) {
        let Some(targets) = replacement.get("targets") else {
            // Another file has the replacement.
            self.targets.push(PatchTarget::UNKNOWN);
            return;
        };
        for target in targets.items().take(MOST_ITEMS) {
            let [kind, name] = ["kind", "name"].map(|key| target.at(&["select", key]));
            let selected = PatchTarget {
                changes_start: true,
                ..PatchTarget::new(kind, name, "")
            };

            let is_exact = target
                .get("select")
                .is_some_and(|selector| selected.is_exact(selector))
                && target
                    .get("reject")
                    .or(target.at(&["options", "delimiter"]))
                    .is_none();
            if is_exact && self.changes.len() < MOST_ITEMS {
                let paths = target
                    .get("fieldPaths")
                    .into_iter()
                    .flat_map(Part::items)
                    .take(MOST_ITEMS);
                let values = paths
                    .filter_map(short_text)
                    .map(PatchedValue::at_field_path)
                    .collect();
                self.changes
                    .push(Arc::new(KnownChange::Values(selected.clone(), values)));
            }
            self.targets.push(selected);
        }
    }

    /// True if the objects keep their names and values.
    pub const fn is_empty(&self) -> bool {
        self.targets.is_empty() && self.changes.is_empty() && !self.renames_objects
    }

    /// Adds the patches of the next kustomization.
    pub fn extend(&mut self, other: &Self) {
        self.targets.extend(other.targets.iter().cloned());
        if self.targets.len() > MOST_TARGETS {
            self.targets = vec![PatchTarget::UNKNOWN];
        }

        self.changes.extend(other.changes.iter().cloned());
        self.changes.truncate(MOST_TARGETS);
        self.changes_spec_image |= other.changes_spec_image;
        self.sets_namespace |= other.sets_namespace;
        self.adds_labels |= other.adds_labels;
        self.renames_objects |= other.renames_objects;
    }

    /// The places in a manifest whose values each of the overlays replaces or removes.
    pub fn replaced_values(overlays: &[Self], manifest: &str) -> Vec<Span> {
        let mut places = Vec::new();
        for document in valid_documents(manifest) {
            let Some(object) = document.root() else {
                continue;
            };
            let of_each = overlays
                .iter()
                .map(|overlay| overlay.changed_places(object));
            let common = of_each.reduce(|mut common, next| {
                common.retain(|start, _| next.contains_key(start));
                common
            });
            places.extend(common.unwrap_or_default().into_values());
        }
        places
    }

    /// Each place by its start.
    fn changed_places(&self, object: Part<'_>) -> HashMap<usize, Span> {
        let values = self.changes.iter().flat_map(|change| match &**change {
            KnownChange::Values(target, values) if target.selects(object) => &values[..],
            _ => &[],
        });

        let mut places = HashMap::new();
        for (place, is_changed) in values.filter_map(|value| value.place_in(object)) {
            if is_changed {
                places.insert(place.start, place);
            } else {
                places.remove(&place.start);
            }
        }
        places
    }

    /// The images that the containers of a manifest get in all overlays.
    pub fn replaced_images(overlays: &[Self], manifest: &str) -> KnownImages {
        let mut targets = overlays.iter().flat_map(|overlay| &overlay.targets);
        let changes_setup =
            targets.any(|target| target.changes_start || target.has_kind("ConfigMap"));

        let mut known = KnownImages::default();
        for document in valid_documents(manifest) {
            let Some(object) = document.root() else {
                continue;
            };
            let of_each: Vec<_> = overlays
                .iter()
                .map(|overlay| overlay.images_of(object))
                .collect();
            for (index, image) in ObjectImage::all_of(object).iter().enumerate() {
                let results: Vec<_> = of_each
                    .iter()
                    .filter_map(|images| Some(images.get(index)?.text.as_str()))
                    .collect();
                known.add(image, &results, changes_setup);
            }
        }
        known
    }

    fn images_of<'a>(&self, object: Part<'a>) -> Vec<ObjectImage<'a>> {
        let mut images = ObjectImage::all_of(object);
        for change in &self.changes {
            match &**change {
                KnownChange::Values(target, values) if target.selects(object) => {
                    for value in values {
                        value.change_images(object, &mut images);
                    }
                }
                KnownChange::Values(..) => {}
                KnownChange::Image(change) => images
                    .iter_mut()
                    .filter(|image| image.is_of_container || self.changes_spec_image)
                    .for_each(|image| change.apply(&mut image.text)),
            }
        }
        images
    }
}

fn valid_documents(text: &str) -> impl Iterator<Item = Document> {
    documents(text)
        .take(MOST_ITEMS)
        .filter_map(|(_, document)| document.ok())
}
