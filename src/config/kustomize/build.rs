//! Reads a kustomization with its resources, and makes its steps in the order of kustomize 5.

use super::node::Node;
use super::resource::{OverlayResource, select};
use super::transformers::{add_labels, rename, set_images, set_replicas};
use crate::config::helm::render::UNKNOWN_VALUE;
use crate::config::manifest::file_name;
use crate::config::traced_text::TracedText;
use crate::config::yaml::document::documents;
use crate::config::{Source, Span};
use std::collections::HashSet;

/// So many kustomizations can use each other in a row. This also ends a circle.
const MOST_LEVELS: usize = 10;

/// fctl does not build a kustomization with one of these.
const UNSUPPORTED_FIELDS: [&str; 9] = [
    "crds",
    "generators",
    "helmChartInflationGenerator",
    "helmCharts",
    "imageTags",
    "openapi",
    "replacements",
    "transformers",
    "vars",
];

/// The error says why fctl cannot build the overlay: `it is too large`.
type BuildResult<T> = Result<T, String>;

/// The files that the kustomization `user` can name. Each result is `None` if fctl does not read
/// the file.
pub trait OverlayFiles {
    /// The kustomization in a directory.
    fn kustomization(&self, user: &Source, path: &str) -> Option<Source>;
    /// A manifest or a patch.
    fn manifest(&self, user: &Source, path: &str) -> Option<Source>;
    /// A file for a ConfigMap.
    fn data(&self, user: &Source, path: &str) -> Option<Source>;
}

/// The result of a build.
#[derive(Debug)]
pub struct BuiltOverlay {
    /// All files that were read, the kustomization first.
    pub files: Vec<Source>,
    /// The objects as YAML, with origins in the joined `files`. Or why fctl cannot build them.
    pub objects: BuildResult<TracedText>,
}

impl BuiltOverlay {
    /// `most_bytes` limits all that the build reads and copies.
    pub fn new(kustomization: &Source, reader: &dyn OverlayFiles, most_bytes: usize) -> Self {
        let mut builder = Builder {
            reader,
            files: Vec::new(),
            image_fields: Vec::new(),
            bytes_left: most_bytes,
        };
        let mut resources = Vec::new();

        let objects = builder
            .build(kustomization, 0, &mut resources)
            .and_then(|()| print(resources));
        Self {
            files: builder.files,
            objects,
        }
    }
}

struct Builder<'a> {
    reader: &'a dyn OverlayFiles,
    files: Vec<Source>,
    /// The further places of images that `configurations` name.
    image_fields: Vec<Node>,
    bytes_left: usize,
}

impl Builder<'_> {
    /// `resources` is empty at first, except for a component.
    fn build(
        &mut self,
        file: &Source,
        level: usize,
        resources: &mut Vec<OverlayResource>,
    ) -> BuildResult<()> {
        if level > MOST_LEVELS {
            return Err("too many kustomizations use each other".to_owned());
        }
        let fields = self.parse_file(file)?.pop().unwrap_or_default();
        let list = |key: &str| fields.get(key).items();

        for path in list("resources").iter().chain(list("bases")) {
            resources.extend(self.read_resources(file, path, level)?);
        }
        if let Some(field) = UNSUPPORTED_FIELDS
            .iter()
            .find(|field| !fields.get(field).is_null())
        {
            return Err(format!("it uses `{field}`"));
        }

        for path in list("configurations") {
            let configuration = self.read_manifest(file, path)?.pop().unwrap_or_default();
            if let Some((key, _)) = configuration
                .pairs()
                .iter()
                .find(|(key, _)| key.text() != "images")
            {
                return Err(format!("it uses `{}`", key.text()));
            }
            self.image_fields
                .extend_from_slice(configuration.get("images").items());
        }
        for generator in list("configMapGenerator") {
            self.generate(file, generator, resources)?;
        }
        for path in list("components") {
            let component = self
                .reader
                .kustomization(file, path.text())
                .ok_or_else(|| unread_text(file, path))?;
            self.build(&component, level + 1, resources)?;
        }
        self.transform(file, &fields, resources)
    }

    fn read_resources(
        &mut self,
        user: &Source,
        path: &Node,
        level: usize,
    ) -> BuildResult<Vec<OverlayResource>> {
        let mut resources = Vec::new();
        if let Some(kustomization) = self.reader.kustomization(user, path.text()) {
            self.build(&kustomization, level + 1, &mut resources)?;
            return Ok(resources);
        }

        for object in self.read_manifest(user, path)? {
            if object.get("kind").text().ends_with("List") {
                resources.extend(
                    object
                        .get("items")
                        .items()
                        .iter()
                        .cloned()
                        .map(OverlayResource::new),
                );
            } else {
                resources.push(OverlayResource::new(object));
            }
        }
        Ok(resources)
    }

    fn transform(
        &mut self,
        file: &Source,
        fields: &Node,
        resources: &mut Vec<OverlayResource>,
    ) -> BuildResult<()> {
        const FOR_EACH_OBJECT: [&str; 7] = [
            "commonLabels",
            "images",
            "labels",
            "namePrefix",
            "nameSuffix",
            "namespace",
            "replicas",
        ];

        let weight: usize = FOR_EACH_OBJECT
            .iter()
            .map(|key| fields.get(key).weight())
            .sum();
        self.spend(weight.saturating_mul(resources.len() + self.image_fields.len()))?;

        self.apply_patches(file, fields.get("patchesStrategicMerge"), resources)?;
        self.apply_patches(file, fields.get("patches"), resources)?;
        rename(resources, fields);
        for resource in resources.iter_mut() {
            add_labels(resource, fields);
        }

        self.apply_patches(file, fields.get("patchesJson6902"), resources)?;
        for resource in resources {
            set_replicas(resource, fields);
            set_images(resource, fields, &self.image_fields);
        }
        Ok(())
    }

    fn apply_patches(
        &mut self,
        file: &Source,
        list: &Node,
        resources: &mut Vec<OverlayResource>,
    ) -> BuildResult<()> {
        let failure = || format!("it cannot apply a patch of {}", file.name);

        for item in list.items() {
            for patch in self.read_patch(file, item)? {
                self.spend(resources.len())?;
                let target = item.get("target");
                let mut selected = select(resources, target).ok_or_else(failure)?;
                if target.is_null() {
                    selected.retain(|resource| resource.is_named_by(&patch));
                }
                if target.is_null() && selected.len() != 1 || !item.get("options").is_null() {
                    return Err(failure());
                }

                for resource in selected {
                    self.spend(patch.weight() + resource.object.weight() / 10)?;
                    resource.apply(&patch).ok_or_else(failure)?;
                }
                resources.retain(|resource| !resource.object.is_null());
            }
        }
        Ok(())
    }

    fn read_patch(&mut self, file: &Source, item: &Node) -> BuildResult<Vec<Node>> {
        // An item of `patchesStrategicMerge` is a path, or the patch itself.
        let inline = item.traced().filter(|text| text.as_str().contains(':'));
        match inline.or_else(|| item.get("patch").traced()) {
            Some(text) => self.parse(text, file),
            None if item.pairs().is_empty() => self.read_manifest(file, item),
            None => self.read_manifest(file, item.get("path")),
        }
    }

    /// Makes or changes the ConfigMap for an item of `configMapGenerator`.
    fn generate(
        &mut self,
        file: &Source,
        generator: &Node,
        resources: &mut Vec<OverlayResource>,
    ) -> BuildResult<()> {
        let (name, behavior) = (generator.get("name"), generator.get("behavior").text());
        let is_changed =
            |resource: &OverlayResource| resource.kind() == "ConfigMap" && resource.has_name(name);
        let mut config_map = if ["merge", "replace"].contains(&behavior) {
            let Some(index) = resources.iter().position(is_changed) else {
                return Ok(());
            };
            resources.remove(index)
        } else {
            new_config_map(generator)
        };

        // Such files often have passwords. Without the ConfigMap, the rules treat it as unknown.
        if !generator.get("envs").is_null() || !generator.get("env").is_null() {
            return Ok(());
        }
        if behavior == "replace" {
            config_map.object.remove("data");
        }

        for (key, value) in generator
            .get("literals")
            .items()
            .iter()
            .filter_map(split_literal)
        {
            config_map.object.insert_at("data", key, value);
        }
        for item in generator.get("files").items() {
            let (key, path) = item
                .text()
                .split_once('=')
                .unwrap_or((file_name(item.text()), item.text()));
            let content = match self.reader.data(file, path) {
                Some(data) => Node::string(self.traced(&data)),
                None => item.rewritten(UNKNOWN_VALUE),
            };
            self.spend(content.weight())?;
            config_map.object.insert_at("data", key, content);
        }
        resources.push(config_map);
        Ok(())
    }

    fn read_manifest(&mut self, user: &Source, path: &Node) -> BuildResult<Vec<Node>> {
        let file = self
            .reader
            .manifest(user, path.text())
            .ok_or_else(|| unread_text(user, path))?;
        self.parse_file(&file)
    }

    fn parse_file(&mut self, file: &Source) -> BuildResult<Vec<Node>> {
        let text = self.traced(file);
        self.parse(&text, file)
    }

    fn parse(&mut self, text: &TracedText, file: &Source) -> BuildResult<Vec<Node>> {
        Node::parse(text, &mut self.bytes_left).ok_or_else(|| {
            if documents(text.as_str()).all(|(_, document)| document.is_ok())
                && !text.as_str().contains(": {{")
            {
                "it is too large".to_owned()
            } else {
                format!("{} is not valid YAML", file.name)
            }
        })
    }

    /// The text of a file with its place in the joined files, which have a line end between them.
    fn traced(&mut self, file: &Source) -> TracedText {
        if self.files.iter().all(|known| known.name != file.name) {
            self.files.push(file.clone());
        }

        let earlier = self
            .files
            .iter()
            .take_while(|known| known.name != file.name);
        let start = earlier.map(|known| known.text.len() + 1).sum();
        TracedText::new(&file.text, Some(Span::new(start, start + file.text.len())))
    }

    fn spend(&mut self, bytes: usize) -> BuildResult<()> {
        self.bytes_left = self
            .bytes_left
            .checked_sub(bytes)
            .ok_or("it is too large")?;
        Ok(())
    }
}

/// Fails if two ConfigMaps with options have one name, because the rules could give a pod the wrong
/// one.
fn print(resources: Vec<OverlayResource>) -> BuildResult<TracedText> {
    let mut config_maps = HashSet::new();
    let mut text = TracedText::default();

    for resource in resources {
        let data = resource.object.get("data");
        let has_options = ["FLINK_PROPERTIES", "config.yaml", "flink-conf.yaml"]
            .iter()
            .any(|key| !data.get(key).is_null());
        if has_options && !config_maps.insert(resource.names.first().cloned()) {
            return Err("it has several copies of one ConfigMap".to_owned());
        }
        text.push("---\n", None);
        resource.finish().print(0, &mut text);
    }
    Ok(text)
}

fn new_config_map(generator: &Node) -> OverlayResource {
    let name = generator.get("name");
    let mut object = Node::Null;
    object.insert_at("", "apiVersion", name.rewritten("v1"));
    object.insert_at("", "kind", name.rewritten("ConfigMap"));

    for key in ["name", "namespace"] {
        if !generator.get(key).is_null() {
            object.insert_at("metadata", key, generator.get(key).clone());
        }
    }
    OverlayResource::new(object)
}

/// The key and the value of `KEY=value` or `KEY="value"`.
fn split_literal(literal: &Node) -> Option<(&str, Node)> {
    let (key, value) = literal.text().split_once('=')?;
    let has_quotes = ['"', '\''].into_iter().any(|quote| {
        value
            .strip_prefix(quote)
            .is_some_and(|rest| rest.ends_with(quote))
    });

    let margin = usize::from(has_quotes);
    let place = Span::new(key.len() + 1 + margin, literal.text().len() - margin);
    Some((key, Node::string(literal.traced()?.part(place))))
}

/// `it cannot read ../base, which prod/kustomization.yaml names`. A URL can contain a token.
fn unread_text(user: &Source, path: &Node) -> String {
    let is_url = path.text().contains([':', '?', '@']);
    format!(
        "it cannot read {}, which {} names",
        if is_url { "a URL" } else { path.text() },
        user.name
    )
}
