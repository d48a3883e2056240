//! Renders all templates of a chart.

use super::interpreter::Interpreter;
use super::known_contexts::has_known_contexts;
use super::syntax::{BlockKind, Definitions, TemplateNode, Term, parse};
use super::value::{MOST_NODES, Map, Value, ValueData, ValuesReader};
use crate::config::helm::inline_values::dependency_keys;
use crate::config::source::{Source, Span};
use crate::config::traced_text::TracedText;
use crate::config::yaml::document::{documents, documents_in};
use std::rc::Rc;

/// The name that `helm template` gives a release.
pub(super) const RELEASE_NAME: &str = "release-name";

/// The path of the values of the chart around a subchart.
pub const OUTER_VALUES: &str = "../../values.yaml";

/// The path of the `Chart.yaml` of the chart around a subchart.
pub const OUTER_CHART: &str = "../../Chart.yaml";

/// Stands for the path of each file that `helm install --values` gets. The last one wins.
pub const RELEASE_VALUES: &str = "../release.yaml";

/// The version of the cluster that the templates see.
const KUBERNETES_VERSION: &str = "v1.33.0";

/// So many other names of the release are tried.
const MOST_RELEASE_NAMES: usize = 6;

/// A chart that prints more is not checked, because the rules would take too long.
const MOST_OBJECTS: usize = 200;
const MOST_LINES: usize = 20_000;

/// The files of a chart, as parts of one text.
#[derive(Debug)]
pub struct ChartFiles<'a> {
    pub joined: &'a Source,
    /// Each file with its path in the chart.
    pub files: Vec<(&'a str, Span)>,
}

/// What Helm prints for a chart.
#[derive(Debug, Default)]
pub struct RenderedChart {
    /// All objects. The origins are places in the joined files.
    pub text: TracedText,
    /// The templates that print something.
    pub templates: Vec<RenderedTemplate>,
    /// The places at which an empty value prints nothing. Users can add lines there.
    pub gaps: Vec<usize>,
}

#[derive(Debug)]
pub struct RenderedTemplate {
    /// Its index in [`ChartFiles::files`].
    pub file: usize,
    /// Its objects in the rendered text.
    pub output: Span,
}

impl ChartFiles<'_> {
    /// Uses only a part of the release's last file as its values.
    pub fn with_release_at(mut self, place: Option<Span>) -> Self {
        let release = self
            .files
            .iter_mut()
            .rfind(|(path, _)| *path == RELEASE_VALUES);
        if let (Some((_, file)), Some(place)) = (release, place) {
            *file = Span::new(file.start + place.start, file.start + place.end);
        }
        self
    }

    /// `None` if a template that can be about Flink cannot be rendered.
    pub fn render(&self) -> Option<RenderedChart> {
        let mut chart = ParsedChart::new(self)?;
        let mut rendered = chart.render(RELEASE_NAME, "default")?;
        if !starts_flink(rendered.text.as_str()) && !self.has_file(RELEASE_VALUES) {
            chart.turn_on_flink()?;
            rendered = chart.render(RELEASE_NAME, "default")?;
        }

        // A chart with a fixed namespace or host name only works under the names that fit them.
        let text = rendered.text.as_str();
        let namespace = fixed_namespace(text).unwrap_or("default");
        let hosts = unknown_hosts(text);
        let names = hosts.iter().flat_map(|host| {
            let ends = host.match_indices('-').map(|(end, _)| end);
            ends.chain([host.len()])
                .map(move |end| (&host[..end], host))
        });
        for (name, host) in names.take(MOST_RELEASE_NAMES) {
            let renamed = chart.render(name, namespace)?;
            if has_object(renamed.text.as_str(), host) {
                return Some(renamed);
            }
        }

        if namespace == "default" {
            return Some(rendered);
        }
        chart.render(RELEASE_NAME, namespace)
    }

    fn traced(&self, file: Span) -> TracedText {
        TracedText::new(self.joined.slice(file), Some(file))
    }

    /// `None` for a subchart that the outer chart installs several times.
    fn name_or_alias(&self, name: String) -> Option<String> {
        let outer = self.files.iter().find(|(path, _)| *path == OUTER_CHART);
        let description = outer.map_or("", |(_, place)| self.joined.slice(*place));
        let mut keys = dependency_keys(description, &name);
        (keys.len() < 2).then(|| keys.pop().unwrap_or(name))
    }

    /// What a release sets for the chart with this name. `None` if it turns this subchart off.
    fn release_values(&self, name: &str) -> Option<Value> {
        let release = self.read_yaml(RELEASE_VALUES)?;
        if !release.is_true() || !self.has_file(OUTER_VALUES) {
            return Some(release);
        }

        let defaults = Value::map_of([(name, self.read_yaml("values.yaml")?)])?;
        let all = defaults
            .overlaid(&self.read_yaml(OUTER_VALUES)?)?
            .with_release(&release)?;
        if self.is_turned_off(name, &all)? {
            return None;
        }
        let mut own = Map::clone(&*release.field(name)?.pairs()?);
        own.extend(
            release
                .field("global")
                .filter(Value::is_true)
                .map(|global| ("global".to_owned(), global)),
        );
        Value::map(own)
    }

    /// True if the values of the outer chart turn this subchart off. As in Helm, the first boolean
    /// that its `condition` names decides. Without one, its `tags` decide.
    fn is_turned_off(&self, name: &str, values: &Value) -> Option<bool> {
        let dependencies = self.read_yaml(OUTER_CHART)?.field("dependencies")?;
        let is_own = |item: &&Value| {
            item.field("alias")
                .filter(Value::is_true)
                .or_else(|| item.field("name"))
                .is_some_and(|own| own.as_str() == Some(name))
        };
        let switch_at = |path: &str| {
            let value = path
                .split('.')
                .try_fold(values.clone(), |map, key| map.field(key))?;
            matches!(value.data, ValueData::Bool(_)).then(|| value.is_true())
        };
        let Some(dependency) = dependencies.items()?.iter().find(is_own) else {
            // An old chart has its conditions in requirements.yaml. This is the usual one.
            return Some(switch_at(&format!("{name}.enabled")) == Some(false));
        };

        let condition = dependency.field("condition")?.printed_text()?;
        let tags = dependency.field("tags")?;
        let of_tags = tags
            .items()?
            .iter()
            .filter_map(|tag| switch_at(&format!("tags.{}", tag.as_str()?)));
        let is_on = condition
            .trim()
            .split(',')
            .find_map(switch_at)
            .or_else(|| of_tags.max());
        Some(is_on == Some(false))
    }

    /// What the libraries below `charts` define. As in Helm, the first path in the alphabet wins.
    fn library_definitions(&self) -> Definitions {
        let mut helpers: Vec<_> = self
            .files
            .iter()
            .filter(|(path, _)| path.starts_with("charts/") && path.contains("/_"))
            .collect();
        helpers.sort_by_key(|(path, _)| (path.matches('/').count(), *path));

        let mut definitions = Definitions::new();
        for (_, place) in helpers.into_iter().rev() {
            parse(&self.traced(*place), &mut definitions);
        }
        definitions
    }

    /// The values of the chart, on top of those of its libraries.
    fn default_values(&self) -> Option<Value> {
        let of_libraries = self.files.iter().filter_map(|(path, _)| {
            let name = path.strip_prefix("charts/")?.strip_suffix("/values.yaml")?;
            Some((name.to_owned(), self.read_yaml(path)?))
        });
        Value::map(of_libraries.collect())?.overlaid(&self.read_yaml("values.yaml")?)
    }

    fn has_file(&self, path: &str) -> bool {
        self.files.iter().any(|(known, _)| *known == path)
    }

    /// The content of a YAML file, which is an empty map if the chart lacks the file.
    fn read_yaml(&self, path: &str) -> Option<Value> {
        let text = self.joined.text.as_str();
        let mut reader = ValuesReader {
            text,
            rendered: None,
            nodes_left: MOST_NODES,
        };

        let mut value = Value::map(Map::new())?;
        let files = self.files.iter().filter(|(known, _)| *known == path);
        for (_, document) in files.flat_map(|(_, file)| documents_in(text, *file)) {
            if let Some(root) = document.ok()?.root().filter(|root| root.is_map()) {
                value = value.overlaid(&reader.read(root, 0)?)?;
            }
        }
        Some(value)
    }
}

pub(super) struct Template<'a> {
    pub(super) file: usize,
    path: &'a str,
    pub(super) text: &'a str,
    /// `None` if it is invalid.
    pub(super) nodes: Option<Rc<Vec<TemplateNode>>>,
}

pub(super) struct ParsedChart<'a> {
    name: String,
    /// `.Chart`
    description: Value,
    /// `.Values`
    values: Value,
    /// `.Files`
    other_files: Value,
    pub(super) templates: Vec<Template<'a>>,
    definitions: Definitions,
    has_known_contexts: bool,
}

impl<'a> ParsedChart<'a> {
    pub(super) fn new(files: &ChartFiles<'a>) -> Option<Self> {
        let description = files.read_yaml("Chart.yaml")?;
        let name = files.name_or_alias(description.field("name")?.printed_text()?)?;
        let mut definitions = files.library_definitions();
        let mut templates = Vec::new();
        let mut other_files = Map::new();

        for (file, &(path, place)) in files.files.iter().enumerate() {
            if !path.starts_with("templates/") {
                other_files.insert(path.to_owned(), Value::traced(files.traced(place)));
                continue;
            }
            let nodes = parse(&files.traced(place), &mut definitions).map(Rc::new);
            definitions.extend(nodes.clone().map(|nodes| (format!("{name}/{path}"), nodes)));
            if !path.contains("/_") && !path.ends_with(".txt") && !path.contains("/tests/") {
                let text = files.joined.slice(place);
                templates.push(Template {
                    file,
                    path,
                    text,
                    nodes,
                });
            }
        }

        let outer = files.read_yaml(OUTER_VALUES)?;
        let global = Value::map_of([("global", outer.field("global")?)])?;
        let mut values = files.default_values()?;
        if outer.field(&name)?.is_true() {
            values = values.overlaid(&outer.field(&name)?)?;
        }
        if outer.field("global")?.is_true() {
            values = values.overlaid(&global)?;
        }

        values = values.with_release(&files.release_values(&name)?)?;

        // A version such as 1.20 is a text here.
        let written = |key: &str| {
            let origin = description.field(key)?.origin;
            let text = origin.map_or("", |origin| files.joined.slice(origin));
            Some(Value::text(text.trim_matches(['"', '\''])))
        };
        Some(Self {
            description: Value::map_of([
                ("Name", Value::text(&name)),
                ("Version", written("version")?),
                ("AppVersion", written("appVersion")?),
            ])?,
            name,
            values,
            other_files: Value::map(other_files)?,
            templates,
            definitions,
            has_known_contexts: has_known_contexts(&files.joined.text),
        })
    }

    pub(super) fn interpreter(&self) -> Interpreter {
        let mut interpreter = Interpreter::new(self.definitions.clone());
        interpreter.checks_objects = self.has_known_contexts;
        interpreter
    }

    /// Sets the values to true that turn whole templates of Flink on: `{{ if .Values.enabled }}`.
    fn turn_on_flink(&mut self) -> Option<()> {
        let templates = self.templates.iter().filter(|t| starts_flink(t.text));
        for path in templates.filter_map(|template| switch_path(template.nodes.as_ref()?)) {
            let old = path.iter().try_fold(self.values.clone(), |v, k| v.field(k));
            if old.is_some_and(|old| matches!(old.data, ValueData::Bool(false))) {
                let mut keys = path.iter().rev();
                let on = keys.try_fold(Value::bool(true), |v, k| Value::map_of([(k, v)]))?;
                self.values = self.values.overlaid(&on)?;
            }
        }
        Some(())
    }

    fn render(&self, release_name: &str, namespace: &str) -> Option<RenderedChart> {
        let mut interpreter = self.interpreter();
        let mut chart = RenderedChart::default();

        for template in &self.templates {
            let root = self.root(template, release_name, namespace)?;
            let nodes = template.nodes.as_ref();
            let output = nodes.and_then(|nodes| interpreter.render(nodes, &root));
            let printed = output.as_ref().map_or("", |output| output.text.as_str());
            if is_too_large(chart.text.as_str().lines().chain(printed.lines())) {
                return None;
            }

            let is_yaml = |text: &str| documents(text).all(|(_, document)| document.is_ok());
            let Some(output) = output.filter(|output| is_yaml(output.text.as_str())) else {
                if self.can_matter(template) {
                    return None;
                }
                continue;
            };
            if output.text.as_str().trim().is_empty() {
                continue;
            }

            let start = chart.text.as_str().len();
            chart.gaps.extend(output.gaps.iter().map(|gap| start + gap));
            chart.text.append(&output.text, None);
            let has_line_end = output.text.as_str().ends_with('\n');
            chart
                .text
                .push(if has_line_end { "---\n" } else { "\n---\n" }, None);
            chart.templates.push(RenderedTemplate {
                file: template.file,
                output: Span::new(start, chart.text.as_str().len()),
            });
        }
        Some(chart)
    }

    /// False if the objects of a template surely do not change what the rules say.
    fn can_matter(&self, template: &Template<'_>) -> bool {
        const OTHER_KINDS: [&str; 6] = [
            "Ingress",
            "Namespace",
            "Secret",
            "ServiceMonitor",
            "PodMonitor",
            "PrometheusRule",
        ];
        let lines = template.text.lines();
        let kinds: Vec<&str> = lines
            .filter_map(|line| line.strip_prefix("kind:"))
            .collect();
        let is_other_kind = |kind: &&str| OTHER_KINDS.contains(&kind.trim());
        // Dashboards name Flink's metrics, and come from files that fctl does not read.
        let is_of_grafana = template.path.contains("grafana");
        if is_of_grafana || !kinds.is_empty() && kinds.iter().all(is_other_kind) {
            return false;
        }

        // Flink's pods can use a Service or a ConfigMap of any name.
        let can_be_used = |kind: &&str| kind.contains("ConfigMap") || kind.trim() == "Service";
        if kinds.iter().any(can_be_used) {
            return true;
        }

        let text = [&self.name, template.path, template.text].concat();
        kinds.is_empty() || starts_flink(&text) || text.to_ascii_lowercase().contains("flink")
    }

    /// The dot of a template.
    pub(super) fn root(
        &self,
        template: &Template<'_>,
        release_name: &str,
        namespace: &str,
    ) -> Option<Value> {
        let release = Value::map_of([
            ("Name", Value::text(release_name)),
            ("Namespace", Value::text(namespace)),
            ("Service", Value::text("Helm")),
            ("IsInstall", Value::bool(true)),
            ("IsUpgrade", Value::bool(false)),
            ("Revision", Value::of(ValueData::Int(1))),
        ])?;
        let version = Value::map_of([
            ("Version", Value::text(KUBERNETES_VERSION)),
            ("GitVersion", Value::text(KUBERNETES_VERSION)),
            ("Major", Value::text("1")),
            ("Minor", Value::text(KUBERNETES_VERSION.split('.').nth(1)?)),
        ])?;
        let names = Value::map_of([
            ("BasePath", Value::text(&format!("{}/templates", self.name))),
            (
                "Name",
                Value::text(&format!("{}/{}", self.name, template.path)),
            ),
        ])?;

        Value::map_of([
            ("Values", self.values.clone()),
            ("Chart", self.description.clone()),
            ("Files", self.other_files.clone()),
            ("Release", release),
            ("Template", names),
            ("Capabilities", Value::map_of([("KubeVersion", version)])?),
        ])
    }
}

fn is_too_large<'a>(lines: impl Iterator<Item = &'a str> + Clone) -> bool {
    let count = |start: &str| lines.clone().filter(|l| l.starts_with(start)).count();
    // An object can have a separator on each side.
    count("") > MOST_LINES || count("kind:") > MOST_OBJECTS || count("---") > 2 * MOST_OBJECTS
}

pub(super) fn starts_flink(text: &str) -> bool {
    let text = text.to_ascii_lowercase();
    let words = ["jobmanager", "taskmanager", "kind: flink"];
    words.iter().any(|word| text.contains(word))
}

/// `a` and `b` for a template whose first block is `{{ if .Values.a.b }}`.
fn switch_path(nodes: &[TemplateNode]) -> Option<&[String]> {
    let block = nodes.iter().find_map(|node| match node {
        TemplateNode::Block(block) => Some(block),
        _ => None,
    })?;
    let [command] = &block.pipeline.commands[..] else {
        return None;
    };
    let [Term::Fields(_, fields)] = &command[..] else {
        return None;
    };

    let (first, path) = fields.split_first()?;
    (block.kind == BlockKind::If && first == "Values").then_some(path)
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c: char| !c.is_ascii_alphanumeric() && !"-.".contains(c))
}

/// The namespace that an object or the host name of a JobManager has without the release.
fn fixed_namespace(text: &str) -> Option<&str> {
    let of_objects = text.lines().filter_map(|l| l.strip_prefix("  namespace: "));
    let of_objects = of_objects.filter_map(|value| words(value.trim_matches(['"', '\''])).next());
    let of_hosts = words(text).filter_map(|word| word.split_once("-jobmanager."));
    let of_hosts = of_hosts.filter_map(|(_, domain)| domain.split('.').next());
    let mut namespaces = of_objects.chain(of_hosts);
    namespaces.find(|name| !["", "default", "rpc"].contains(name))
}

/// Names such as `shop-jobmanager` that belong to no object and do not depend on the release.
fn unknown_hosts(text: &str) -> Vec<&str> {
    let names = words(text).filter_map(|word| word.split('.').next());
    let mut hosts: Vec<&str> = names
        .filter(|name| name.contains("-jobmanager"))
        .chain(text.lines().filter_map(rpc_host))
        .filter(|name| !name.contains(RELEASE_NAME))
        .collect();
    hosts.sort_unstable();
    hosts.dedup();
    hosts.truncate(MOST_RELEASE_NAMES * 2);
    hosts.retain(|host| !has_object(text, host));
    hosts
}

/// `shop-jm` for the line `jobmanager.rpc.address: shop-jm.prod`.
fn rpc_host(line: &str) -> Option<&str> {
    let (_, address) = line.split_once("jobmanager.rpc.address:")?;
    let address = words(address.trim_start_matches([' ', '"', '\''])).next()?;
    let host = address.split('.').next()?;
    (host.starts_with(char::is_alphabetic) && host != "localhost").then_some(host)
}

fn has_object(text: &str, name: &str) -> bool {
    let mut names = text
        .lines()
        .filter_map(|line| line.strip_prefix("  name: "));
    names.any(|known| known.trim().trim_matches(['"', '\'']) == name)
}
