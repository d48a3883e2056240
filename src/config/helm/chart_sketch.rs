//! The ConfigMap, pods and Services of a chart as plain YAML, as far as they are known without Helm.
//!
//! A name such as `{{ include "shop.fullname" . }}-jobmanager` is unknown, but the same action
//! writes the same text in each template. Such an action becomes a symbol, so that the objects still
//! refer to each other. An object is left out if unknown lines can add options, ports of a Service,
//! variables, arguments or volumes to it.

use super::template_lines::render_with;
use super::template_outline::{Insertion, OutlineLine, outline, top_line};
use crate::config::yaml::document::Part;

/// The key of the configuration in a ConfigMap.
const FILE_NAME: &str = "flink-conf.yaml";

/// A chart with more unknown actions in its names and values is only sketched in part.
const MOST_SYMBOLS: usize = 200;

/// The kinds of objects beside the ConfigMap that a sketch has.
const KINDS: [&str; 5] = ["Service", "Deployment", "StatefulSet", "Job", "Pod"];

/// Fields whose content does not decide which ports are open.
const IGNORED_FIELDS: [&str; 15] = [
    "annotations",
    "resources",
    "replicas",
    "strategy",
    "imagePullPolicy",
    "imagePullSecrets",
    "serviceAccountName",
    "priorityClassName",
    "tolerations",
    "nodeSelector",
    "affinity",
    "topologySpreadConstraints",
    "securityContext",
    "volumeClaimTemplates",
    "nodePort",
];

/// Labels usually come from `include`. In a sketch, each Service selects each pod.
const LABEL_FIELDS: [&str; 2] = ["labels", "selector"];

/// Fields of a container that only matter for its probes. A missing line can only prevent a finding.
const PROBE_FIELDS: [&str; 4] = ["ports", "livenessProbe", "readinessProbe", "startupProbe"];

/// Fields in which a symbol can only prevent a finding.
const SYMBOL_FIELDS: [&str; 9] = [
    "name",
    "namespace",
    "serviceName",
    "claimName",
    "secretName",
    "port",
    "targetPort",
    "containerPort",
    "value",
];

/// Beginnings of the options that decide which ports are open and called.
const PORT_OPTIONS: [&str; 4] = [
    "blob.server",
    "high-availability",
    "jobmanager.rpc",
    "taskmanager.rpc",
];

/// The known objects of a chart.
#[derive(Debug, Default)]
pub struct ChartSketch {
    /// The objects as documents of YAML.
    pub text: String,
    /// The action of each symbol, without its braces.
    actions: Vec<String>,
}

impl ChartSketch {
    /// Takes the ConfigMaps from `config_template`, and the other objects from `templates`.
    pub fn new(config_template: &str, templates: &[String], values: Option<Part<'_>>) -> Self {
        let mut sketch = Self::default();
        sketch.add_objects(config_template, &["ConfigMap"], values);
        for template in templates {
            sketch.add_objects(template, &KINDS, values);
        }
        sketch
    }

    /// A text from the sketch with the actions in place of their symbols:
    /// `{{ .Release.Name }}-jobmanager`.
    pub fn written_text(&self, text: &str) -> String {
        let actions = self.actions.iter().enumerate();
        actions.fold(text.to_owned(), |text, (index, action)| {
            text.replace(&symbol(index), &format!("{{{{ {action} }}}}"))
        })
    }

    fn add_objects(&mut self, template: &str, kinds: &[&str], values: Option<Part<'_>>) {
        for document in outline(template, values).iter().flatten() {
            let kind = top_line(document, "kind").and_then(OutlineLine::known_word);
            let Some(kind) = kind.filter(|kind| kinds.contains(kind)) else {
                continue;
            };

            let lines = document.iter();
            let lines: Option<Vec<String>> = lines
                .map(|line| self.line_text(kind, line, values))
                .collect();
            if let Some(lines) = lines {
                self.text.push_str(&lines.join("\n"));
                self.text.push_str("\n---\n");
            }
        }
    }

    /// The line in the sketch, which is empty if it does not matter. `None` if the object must be
    /// left out.
    fn line_text(
        &mut self,
        kind: &str,
        outlined: &OutlineLine<'_>,
        values: Option<Part<'_>>,
    ) -> Option<String> {
        let is_data = kind == "ConfigMap" && outlined.path.first() == Some(&"data");
        if is_data && outlined.path.get(1).is_some_and(|key| *key != FILE_NAME) {
            // Flink 2 reads `config.yaml` instead.
            return (outlined.path[1] != "config.yaml").then(String::new);
        }
        if !is_data
            && (outlined.is_below_any(&IGNORED_FIELDS) || outlined.is_below_any(&LABEL_FIELDS))
        {
            return ignored_line_text(outlined);
        }
        if let Some(rendered) = &outlined.line.rendered {
            return Some(rendered.clone());
        }

        let is_option = is_data && outlined.path.len() == 3 && outlined.key.is_some();
        let is_probe_time = |key: &str| key.ends_with("Seconds") || key.ends_with("Threshold");
        let key = outlined.key?;
        let can_open_port = is_option && key.starts_with("taskmanager.data.");
        if outlined.insertion == Insertion::Structure || can_open_port {
            return None;
        }
        if !outlined.line.is_certain {
            let is_other_option = is_option && !PORT_OPTIONS.iter().any(|o| key.starts_with(o));
            let is_probe = kind != "Service" && outlined.is_below_any(&PROBE_FIELDS);
            return (is_other_option || is_probe).then(String::new);
        }

        let text = render_with(outlined.line.written, values, |action| {
            self.symbol_of(action)
        })?;
        let allows_symbol = is_option
            || SYMBOL_FIELDS.contains(&key)
            || is_probe_time(key)
            || key == "image" && has_known_repository(&text);
        allows_symbol.then_some(text)
    }

    /// `None` for an action with a variable, which has another value in each template.
    fn symbol_of(&mut self, action: &str) -> Option<String> {
        let action = action.strip_suffix("| quote").unwrap_or(action).trim();
        let mut after_dollars = action.split('$').skip(1);
        if after_dollars.any(|rest| rest.starts_with(char::is_alphabetic)) {
            return None;
        }

        let known = self.actions.iter().position(|known| known == action);
        if known.is_none() && self.actions.len() < MOST_SYMBOLS {
            self.actions.push(action.to_owned());
            return Some(symbol(self.actions.len() - 1));
        }
        known.map(symbol)
    }
}

/// What a symbol begins and ends with. A symbol is valid in the name of an object.
const SYMBOL_MARK: &str = "xqx";

fn symbol(index: usize) -> String {
    format!("{SYMBOL_MARK}{index}{SYMBOL_MARK}")
}

/// True for a line such as `image: flink:TAG`. The repository decides how the container starts.
fn has_known_repository(line: &str) -> bool {
    let before_tag = line.rsplit_once(':').map_or("", |(before, _)| before);
    before_tag.contains(':') && !before_tag.contains(SYMBOL_MARK)
}

/// A line of a field whose content does not matter. Only the field's own key stays, because it can
/// begin an item of a list.
fn ignored_line_text(outlined: &OutlineLine<'_>) -> Option<String> {
    let is_ignored = |key: &&str| IGNORED_FIELDS.contains(key) || LABEL_FIELDS.contains(key);
    let is_own_key =
        outlined.path.iter().position(is_ignored) == outlined.path.len().checked_sub(1);
    let Some(key) = outlined.key.filter(|_| is_own_key) else {
        return Some(String::new());
    };

    let (up_to_key, _) = outlined.line.written.split_once(':')?;
    if !outlined.line.is_certain {
        return (!up_to_key.contains('-')).then(String::new);
    }
    let value = if LABEL_FIELDS.contains(&key) {
        " {any: any}"
    } else {
        ""
    };
    Some(format!("{up_to_key}:{value}"))
}
