//! Runs a template. Each function returns `None` if fctl cannot know what Helm prints.

use super::functions;
use super::syntax::{BlockKind, ControlBlock, Definitions, Pipeline, TemplateNode, Term, parse};
use super::text_functions::with_unknown_for_nil;
use super::value::{Map, NIL_TEXT, UNKNOWN_VALUE, Value, ValueData};
use crate::config::source::Span;
use crate::config::traced_text::TracedText;
use std::rc::Rc;

/// The work for all templates of a chart, about in bytes that are copied.
const MOST_WORK: usize = 20_000_000;

/// The work that each node and each term counts for.
const STEP_WORK: usize = 50;

/// Blocks, parentheses and calls of `include` inside of each other.
const MOST_LEVELS: usize = 60;

/// Functions that change their first argument.
const CHANGING_FUNCTIONS: [&str; 3] = ["set", "merge", "mergeOverwrite"];

/// The objects that only the root of a template has.
const ROOT_OBJECTS: [&str; 3] = ["Chart", "Release", "Values"];

/// The variable for a result that a template does not use.
const UNUSED_VARIABLE: &str = "$_";

/// What a template prints.
#[derive(Default)]
pub(super) struct Output {
    pub(super) text: TracedText,
    /// The places at which an empty value prints nothing. Users can add lines there.
    pub(super) gaps: Vec<usize>,
}

impl Output {
    fn add_gap(&mut self) {
        self.gaps.push(self.text.as_str().len());
    }
}

/// Helm stops at such a map, but fctl goes on as if it were empty.
pub(super) struct MissingMap {
    /// `flink.metrics`
    pub(super) path: String,
    /// How the template reads it: `.Values.flink.metrics.enabled`, `index .Values.flink.metrics`
    pub(super) expression: String,
}

pub(super) struct Interpreter {
    definitions: Definitions,
    /// The variables of the current template, the innermost last.
    variables: Vec<(String, Value)>,
    work_left: usize,
    level: usize,
    /// True if the current action has read an empty value.
    reads_blank: bool,
    /// True if the current action has included a template with a gap.
    includes_gap: bool,
    /// True if the current action runs only for its effect.
    discards_result: bool,
    /// True to stop at a [`Self::lost_object`], and not to go on as if it were empty.
    pub(super) checks_objects: bool,
    /// The object of the root that a template has asked another value for: `Values`.
    pub(super) lost_object: Option<&'static str>,
    /// The name that an `include` has asked for in vain.
    pub(super) undefined_template: Option<String>,
    /// The first map below `.Values` of which a template has read a key, although it does not
    /// exist.
    pub(super) missing_map: Option<MissingMap>,
    /// The place of the outermost action that has failed.
    pub(super) failed_action: Option<Span>,
}

impl Interpreter {
    pub(super) const fn new(definitions: Definitions) -> Self {
        Self {
            definitions,
            variables: Vec::new(),
            work_left: MOST_WORK,
            level: 0,
            reads_blank: false,
            includes_gap: false,
            discards_result: false,
            checks_objects: false,
            lost_object: None,
            undefined_template: None,
            missing_map: None,
            failed_action: None,
        }
    }

    /// Runs a template with variables of its own.
    pub(super) fn render(&mut self, nodes: &[TemplateNode], dot: &Value) -> Option<Output> {
        let own_variables = vec![("$".to_owned(), dot.clone())];
        let outer_variables = std::mem::replace(&mut self.variables, own_variables);
        let outer_state = (self.level, self.reads_blank, self.includes_gap);
        let discards_result = std::mem::take(&mut self.discards_result);

        let mut out = Output::default();
        let result = self.run(nodes, dot, &mut out);

        self.variables = outer_variables;
        (self.level, self.reads_blank, self.includes_gap) = outer_state;
        self.discards_result = discards_result;
        result.map(|()| out)
    }

    fn spend(&mut self, work: usize) -> Option<()> {
        self.work_left = self.work_left.saturating_sub(work + STEP_WORK);
        (self.work_left > 0 && self.level <= MOST_LEVELS).then_some(())
    }

    fn run(&mut self, nodes: &[TemplateNode], dot: &Value, out: &mut Output) -> Option<()> {
        let variable_count = self.variables.len();
        self.level += 1;
        self.spend(0)?;

        for node in nodes {
            match node {
                TemplateNode::Text(text) => {
                    self.spend(text.as_str().len())?;
                    out.text.append(text, None);
                }
                TemplateNode::Action(pipeline, origin) => {
                    if self.run_action(pipeline, *origin, dot, out).is_none() {
                        self.failed_action = *origin;
                        return None;
                    }
                }
                TemplateNode::Block(block) => self.run_block(block, dot, out)?,
            }
        }

        self.level -= 1;
        self.variables.truncate(variable_count);
        Some(())
    }

    fn run_action(
        &mut self,
        pipeline: &Pipeline,
        origin: Option<Span>,
        dot: &Value,
        out: &mut Output,
    ) -> Option<()> {
        (self.reads_blank, self.includes_gap) = (false, false);
        self.discards_result = pipeline.variables == [UNUSED_VARIABLE];
        let value = self.evaluate(pipeline, dot)?;
        if std::mem::take(&mut self.discards_result) {
            return self.assign(UNUSED_VARIABLE, Value::default(), pipeline);
        }
        if let Some(name) = pipeline.variables.first() {
            return self.assign(name, value, pipeline);
        }

        let printed = value.printed()?;
        let text = printed.as_str();
        self.spend(text.len())?;
        let without_nil = text.replace(NIL_TEXT, "");
        let is_empty = self.reads_blank && ["", "\"\"", "''"].contains(&without_nil.as_str());
        let is_gap = self.reads_blank && ["", "{}", "[]", "null"].contains(&text.trim());
        if is_empty || is_gap || self.includes_gap {
            out.add_gap();
        }

        if is_empty && self.is_inside_line(out.text.as_str())? {
            out.text.push(UNKNOWN_VALUE, origin);
        } else if text.contains(NIL_TEXT) {
            out.text.append(&with_unknown_for_nil(&printed), origin);
        } else {
            out.text.append(&printed, origin);
        }
        Some(())
    }

    /// True if the last line of the output has content and does not open a block of YAML.
    fn is_inside_line(&mut self, output: &str) -> Option<bool> {
        let before = output.trim_end_matches(' ');
        self.spend(output.len() - before.len())?;
        Some(!before.is_empty() && !before.ends_with(['\n', '|']))
    }

    fn assign(&mut self, name: &str, value: Value, pipeline: &Pipeline) -> Option<()> {
        if pipeline.declares {
            self.variables.push((name.to_owned(), value));
        } else {
            *self.variable(name)? = value;
        }
        Some(())
    }

    fn variable(&mut self, name: &str) -> Option<&mut Value> {
        self.spend(self.variables.len())?;
        let mut variables = self.variables.iter_mut().rev();
        let found = variables.find(|(known, _)| known == name);
        found.map(|(_, value)| value)
    }

    fn run_block(&mut self, block: &ControlBlock, dot: &Value, out: &mut Output) -> Option<()> {
        let Some(value) = self.evaluate(&block.pipeline, dot) else {
            self.failed_action = block.origin;
            return None;
        };
        if value.is_blank() && block.otherwise.is_empty() {
            out.add_gap();
        }
        if block.kind == BlockKind::Range && value.is_true() {
            return self.run_loop(block, &value, out);
        }

        let variable_count = self.variables.len();
        if let Some(name) = block.pipeline.variables.first() {
            self.assign(name, value.clone(), &block.pipeline)?;
        }
        match block.kind {
            _ if !value.is_true() => self.run(&block.otherwise, dot, out)?,
            BlockKind::With => self.run(&block.body, &value, out)?,
            _ => self.run(&block.body, dot, out)?,
        }
        self.variables.truncate(variable_count);
        Some(())
    }

    fn run_loop(
        &mut self,
        block: &ControlBlock,
        container: &Value,
        out: &mut Output,
    ) -> Option<()> {
        let pairs: Vec<(Value, Value)> = if let ValueData::Map(pairs) = &container.data {
            let pairs = pairs.iter().map(|(key, item)| {
                let mut key = Value::traced(TracedText::new(key, item.key_origin));
                key.origin = item.key_origin;
                (key, item.clone())
            });
            pairs.collect()
        } else {
            let indexes = (0..).map(|index| Value::of(ValueData::Int(index)));
            indexes.zip(container.items()?.iter().cloned()).collect()
        };

        let variable_count = self.variables.len();
        for (key, item) in pairs {
            // A single variable gets the item.
            let names = block.pipeline.variables.iter().rev();
            for (name, value) in names.zip([item.clone(), key]) {
                self.assign(name, value, &block.pipeline)?;
            }
            self.run(&block.body, &item, out)?;
            self.variables.truncate(variable_count);
        }
        Some(())
    }

    fn evaluate(&mut self, pipeline: &Pipeline, dot: &Value) -> Option<Value> {
        self.level += 1;
        let mut piped = None;
        for command in &pipeline.commands {
            piped = Some(self.command(command, piped, dot)?);
        }
        self.level -= 1;
        piped
    }

    fn command(&mut self, terms: &[Term], piped: Option<Value>, dot: &Value) -> Option<Value> {
        let (first, rest) = terms.split_first()?;
        if rest.is_empty() && piped.is_none() {
            return self.term(first, dot);
        }

        // `and` and `or` stop at the first argument that decides.
        let deciding_truth = match first {
            Term::Word(name) if name == "and" || name == "or" => Some(name == "or"),
            _ => None,
        };
        let mut arguments = Vec::new();
        for term in rest {
            let argument = self.term(term, dot)?;
            if Some(argument.is_true()) == deciding_truth {
                return Some(argument);
            }
            arguments.push(argument);
        }
        arguments.extend(piped);

        match first {
            Term::Word(_) if deciding_truth.is_some() => arguments.pop(),
            Term::Word(name) => {
                if name == "index" && self.missing_map.is_none() {
                    self.missing_map = indexed_missing_map(rest, &arguments);
                }

                let result = self.call(name, &arguments)?;
                if CHANGING_FUNCTIONS.contains(&name.as_str()) {
                    self.store(name, rest.first()?, &result)?;
                }
                Some(result)
            }
            Term::Fields(variable, fields) => {
                let (method, path) = fields.split_last()?;
                let receiver = self.fields(variable, path, dot)?;
                self.spend(receiver.weight / STEP_WORK)?;
                call_method(&receiver, method, arguments.first()?.as_str()?)
            }
            _ => None,
        }
    }

    /// Gives a variable the map that a function has changed. Other maps cannot change in fctl.
    fn store(&mut self, function: &str, argument: &Term, result: &Value) -> Option<()> {
        // Templates usually need the result of a merge, but call `set` for its effect.
        let needs_effect = function == "set" || self.discards_result;
        match argument {
            Term::Fields(name, fields) if fields.is_empty() && !name.is_empty() => {
                let variable = self.variable(name)?;
                if needs_effect && is_alias(variable) {
                    return None;
                }
                *variable = result.clone();
                Some(())
            }
            _ => (!needs_effect).then_some(()),
        }
    }

    fn term(&mut self, term: &Term, dot: &Value) -> Option<Value> {
        self.spend(0)?;
        match term {
            Term::Text(text) => {
                self.spend(text.as_str().len())?;
                Some(Value::traced(text.clone()))
            }
            Term::Word(word) => match word.as_str() {
                "nil" => Some(Value::default()),
                "true" | "false" => Some(Value::bool(word == "true")),
                _ => {
                    let number = word.parse().map(ValueData::Int).ok();
                    let number = number.or_else(|| word.parse().map(ValueData::Float).ok());
                    number.map(Value::of).or_else(|| self.call(word, &[]))
                }
            },
            Term::Fields(variable, fields) => {
                let value = self.fields(variable, fields, dot)?;
                self.reads_blank |= value.is_blank();
                Some(value)
            }
            Term::Group(pipeline, fields) => {
                let value = self.evaluate(pipeline, dot)?;
                if fields == &["AsConfig"] {
                    return self.call("toYaml", &[by_file_name(&value)?]);
                }
                fields.iter().try_fold(value, |value, key| value.field(key))
            }
        }
    }

    fn fields(&mut self, variable: &str, fields: &[String], dot: &Value) -> Option<Value> {
        let mut value = match variable {
            "" => dot.clone(),
            name => self.variable(name)?.clone(),
        };

        if self.checks_objects
            && let Some(object) = lost_object(&value, fields)
        {
            self.lost_object = Some(object);
            return None;
        }

        for (index, key) in fields.iter().enumerate() {
            let is_missing = matches!(value.data, ValueData::Nil) && index > 1;
            if is_missing && fields[0] == "Values" && self.missing_map.is_none() {
                self.missing_map = Some(MissingMap {
                    path: fields[1..index].join("."),
                    expression: format!(".{}", fields[..=index].join(".")),
                });
            }
            value = value.field(key)?;
        }
        Some(value)
    }

    fn call(&mut self, name: &str, arguments: &[Value]) -> Option<Value> {
        let dot = arguments.get(1).cloned().unwrap_or_default();
        let output = match (name, arguments) {
            ("include", [template, ..]) => {
                let name = template.as_str()?;
                let nodes = self.definitions.get(name).cloned();
                self.undefined_template = nodes.is_none().then(|| name.to_owned());
                self.failed_action = None;
                self.render(&nodes?, &dot)?
            }
            ("tpl", [template, _]) => {
                self.spend(template.weight)?;
                let nodes = parse(&*template.printed()?, &mut self.definitions)?;
                self.render(&nodes, &dot)?
            }
            _ => {
                // Most functions do not copy the content of a list or a map.
                let work = |value: &Value| value.as_str().map_or(value.weight / 10, str::len);
                self.spend(arguments.iter().map(work).sum())?;
                let result = functions::call(name, arguments)?;
                self.reads_blank |=
                    ["dig", "get", "index", "pluck"].contains(&name) && result.is_blank();
                return self.spend(work(&result)).map(|()| result);
            }
        };

        self.includes_gap |= !output.gaps.is_empty();
        Some(Value::traced(output.text))
    }
}

/// `Values` for `.Values.image`, if `value` is an item of `range` or another value that lacks it. Go
/// reads nothing from nil, and does not fail there.
fn lost_object(value: &Value, fields: &[String]) -> Option<&'static str> {
    let [first, _, ..] = fields else {
        return None;
    };
    let object = ROOT_OBJECTS.into_iter().find(|object| object == first)?;

    let is_lost = match &value.data {
        ValueData::Nil => false,
        ValueData::Map(pairs) => !pairs.contains_key(object),
        _ => true,
    };
    is_lost.then_some(object)
}

/// For the arguments of `index .Values.flink.metrics "enabled"`, if the values lack that map.
fn indexed_missing_map(terms: &[Term], arguments: &[Value]) -> Option<MissingMap> {
    let ([Term::Fields(variable, fields), ..], [map, key, ..]) = (terms, arguments) else {
        return None;
    };
    let whole_path = fields.join(".");
    let path = whole_path.strip_prefix("Values.")?;

    (matches!(map.data, ValueData::Nil) && key.as_str().is_some()).then(|| MissingMap {
        path: path.to_owned(),
        expression: format!("index {variable}.{whole_path}"),
    })
}

/// True if more than the variable and the argument of the current call refer to its map.
fn is_alias(variable: &Value) -> bool {
    matches!(&variable.data, ValueData::Map(pairs) if Rc::strong_count(pairs) > 2)
}

/// `.Files.Get`, `.Files.Glob` and `.Capabilities.APIVersions.Has`.
fn call_method(receiver: &Value, method: &str, argument: &str) -> Option<Value> {
    match method {
        "Get" => {
            let file = receiver.pairs()?.get(argument).cloned();
            file.filter(|file| file.as_str() != Some(UNKNOWN_VALUE))
        }
        "Glob" => {
            let (start, end) = argument.split_once('*').unwrap_or((argument, ""));
            let mut files = Map::clone(&*receiver.pairs()?);
            files.retain(|path, _| {
                let middle = path.strip_prefix(start).and_then(|p| p.strip_suffix(end));
                middle.is_some_and(|middle| !middle.contains('/'))
            });
            Value::map(files).filter(Value::is_true)
        }
        // A current cluster with the Flink Kubernetes operator.
        "Has" => {
            let group = argument.split('/').next()?;
            let is_built_in = !group.contains('.') || group.ends_with(".k8s.io");
            let is_stable = !argument.contains("beta") && !argument.contains("alpha");
            Some(Value::bool(
                is_built_in && is_stable || group == "flink.apache.org",
            ))
        }
        _ => None,
    }
}

/// The files of `.Files.Glob` without their directories.
fn by_file_name(files: &Value) -> Option<Value> {
    let files = files.pairs()?;
    let renamed = files.iter().map(|(path, text)| {
        let name = path.rsplit('/').next().unwrap_or(path);
        (name.to_owned(), text.clone())
    });
    Value::map(renamed.collect())
}
