//! The lines of a chart's template, as far as they are known without running Helm.
//!
//! fctl knows literal text, `{{ .Values.a.b }}`, the same with `| quote`, and
//! `{{ if .Values.a.b }}`. Every other action makes its line unknown, and every other condition or
//! loop makes all lines inside of it unknown.

use crate::config::secrets::is_sensitive;
use crate::config::yaml::document::Part;

/// Larger templates and values were not written by people. Each look-up searches the values.
pub const MOST_TEMPLATE_BYTES: usize = 256 * 1024;

/// A line of a template that writes something.
#[derive(Debug)]
pub struct TemplateLine<'a> {
    /// Its place in the template.
    pub start: usize,
    /// As it stands there. An action can continue on the next lines.
    pub written: &'a str,
    /// What Helm makes of it. `None` if that is not known.
    pub rendered: Option<String>,
    /// True if Helm surely writes the line. Its text can still be unknown.
    pub is_certain: bool,
}

/// The lines of a template, without those that the values turn off. `values` is the root of `values.yaml`.
pub fn template_lines<'a>(text: &'a str, values: Option<Part<'_>>) -> Vec<TemplateLine<'a>> {
    let values = values.filter(|_| text.len() <= MOST_TEMPLATE_BYTES);
    let mut lines = Vec::new();
    let mut conditions = Conditions::default();
    let mut start = 0;

    while start < text.len() {
        let (length, actions) = read_line(&text[start..]);
        let written = text[start..start + length].trim_end();
        let was_on = conditions.is_on();
        let depth = conditions.open.len();
        let control_count = actions
            .iter()
            .filter(|action| conditions.apply(action, values))
            .count();

        let is_only_control = control_count == 1 && actions[0].len() == written.trim_start().len();
        let is_off = was_on == Some(false) && control_count == 0;
        if !is_only_control && !is_off {
            let is_known = was_on == Some(true) && control_count == 0;
            let rendered = is_known.then(|| render_line(written, values)).flatten();
            lines.push(TemplateLine {
                start,
                written,
                rendered,
                is_certain: was_on == Some(true) && conditions.open.len() == depth,
            });
        }
        start += length;
    }
    lines
}

/// The length of the first line with its end, and its actions with their braces.
fn read_line(text: &str) -> (usize, Vec<&str>) {
    let mut actions = Vec::new();
    let mut place = 0;
    while let Some(offset) = text[place..].find(['\n', '{']) {
        place += offset;
        let rest = &text[place..];
        if rest.starts_with('\n') {
            return (place + 1, actions);
        }
        if !rest.starts_with("{{") {
            place += 1;
            continue;
        }

        // A comment can contain other actions.
        let is_comment = rest[2..].trim_start_matches(['-', ' ']).starts_with("/*");
        let skipped = if is_comment { rest.find("*/") } else { Some(0) };
        let end = skipped.and_then(|skipped| Some(skipped + rest[skipped..].find("}}")? + 2));
        let action = &rest[..end.unwrap_or(rest.len())];
        actions.push(action);
        place += action.len();
    }
    (text.len(), actions)
}

/// `if .Values.a` for `{{- if .Values.a }}`.
fn inner_text(action: &str) -> &str {
    action.trim_matches(['{', '}']).trim_matches('-').trim()
}

/// The conditions and loops around a line.
#[derive(Default)]
struct Conditions {
    /// From the outside in. `None` if it is not known whether Helm writes the lines.
    open: Vec<Condition>,
}

struct Condition {
    own: Option<bool>,
    /// The same together with the conditions around it.
    combined: Option<bool>,
}

impl Conditions {
    fn is_on(&self) -> Option<bool> {
        self.open
            .last()
            .map_or(Some(true), |condition| condition.combined)
    }

    fn push(&mut self, own: Option<bool>) {
        // Inside of `with` and `range`, `.Values` means something else.
        let combined = if self.is_on() == Some(true) {
            own
        } else {
            self.is_on()
        };
        self.open.push(Condition { own, combined });
    }

    /// Follows an action that begins or ends a condition. Returns false for other actions.
    fn apply(&mut self, action: &str, values: Option<Part<'_>>) -> bool {
        let text = inner_text(action);
        let word_end = text.find(|c: char| !c.is_ascii_alphabetic());
        let (word, argument) = text.split_at(word_end.unwrap_or(text.len()));
        match word {
            "if" => self.push(look_up(argument, values).and_then(truth)),
            "with" | "range" | "define" | "block" => self.push(None),
            "else" => {
                let before = self.open.pop().and_then(|condition| condition.own);
                self.push(before.filter(|_| argument.is_empty()).map(|is_on| !is_on));
            }
            "end" => drop(self.open.pop()),
            _ => return false,
        }
        true
    }
}

fn truth(value: Part<'_>) -> Option<bool> {
    value.text().filter(|_| value.is_typed())?.parse().ok()
}

/// The value of `.Values.a.b`. `None` for another expression, and for a secret.
fn look_up<'a>(expression: &str, values: Option<Part<'a>>) -> Option<Part<'a>> {
    let path = expression
        .trim()
        .trim_start_matches('$')
        .strip_prefix(".Values.")?;
    let is_path = path
        .chars()
        .all(|c| c.is_alphanumeric() || "._".contains(c));
    let keys: Vec<&str> = path.split('.').collect();
    values.filter(|_| is_path && !is_sensitive(path))?.at(&keys)
}

/// What Helm makes of a line. `None` if that is not known.
fn render_line(written: &str, values: Option<Part<'_>>) -> Option<String> {
    let (_, actions) = read_line(written);
    let mut rendered = String::new();
    let mut rest = written;
    for action in actions {
        let (before, after) = rest.split_once(action)?;
        // These marks remove the white space beside the action.
        if action.starts_with("{{-") || action.ends_with("-}}") {
            return None;
        }
        rendered.push_str(before);
        let action = inner_text(action);
        rendered.push_str(&action_text(action, values)?);
        rest = after;
    }
    Some(rendered + rest)
}

/// What Helm prints for `.Values.a.b` or `.Values.a.b | quote`: `2g` or `"2g"`.
fn action_text(action: &str, values: Option<Part<'_>>) -> Option<String> {
    let Some((expression, function)) = action.split_once('|') else {
        return printed_text(look_up(action, values)?).map(str::to_owned);
    };
    let text = printed_text(look_up(expression, values)?)?;
    let needs_escapes = text.contains(['"', '\\']) || text.contains(char::is_control);
    (function.trim() == "quote" && !needs_escapes).then(|| format!("\"{text}\""))
}

/// A value, if Helm prints it as it is written. `None` also for an empty one, which users have to set.
fn printed_text(value: Part<'_>) -> Option<&str> {
    /// Longer values are no settings. Many lines could repeat them.
    const MOST_BYTES: usize = 300;
    /// Helm reads these words as truth values.
    const TRUTH_WORDS: [&str; 6] = ["y", "n", "yes", "no", "on", "off"];

    let text = value
        .text()
        .filter(|text| (1..=MOST_BYTES).contains(&text.len()))?;
    let is_kept = if value.is_typed() {
        // Helm prints `1000000` as `1e+06`, and `1.20` as `1.2`.
        let is_small_number = text
            .parse::<u32>()
            .is_ok_and(|number| number < 1_000_000 && number.to_string() == text);
        is_small_number || truth(value).is_some()
    } else {
        // Helm reads `1_000` and `0b11` as numbers.
        let is_old_number = text.starts_with("0b")
            || text.contains('_') && text.replace('_', "").parse::<f64>().is_ok();
        !is_old_number
            && !TRUTH_WORDS.contains(&text.to_ascii_lowercase().as_str())
            && !text.contains(['\n', '\r', '{', '<'])
    };
    is_kept.then_some(text)
}

#[cfg(test)]
mod tests {
    use super::template_lines;
    use crate::config::yaml::document::documents;

    #[test]
    fn only_literal_text_and_plain_values_are_known() {
        let values = "a: {b: 2g}\nup: true\ndown: false\nbig: 1000000\nword: off\npassword: x\n";
        let (_, document) = documents(values).next().expect("a document");
        let document = document.expect("valid YAML");

        for (template, expected) in [
            (
                "k: {{ .Values.a.b }}/{{ $.Values.up }}\r\nä {x}",
                "k: 2g/true,ä {x}",
            ),
            (
                "{{ .Values.big }}\n{{ .Values.word }}\n{{ .Values.password }}",
                "?,?,?",
            ),
            (
                "{{ .Values.a }}\n{{ .Values.x }}\n{{ .Values.a.b | upper }}",
                "?,?,?",
            ),
            (
                "{{- if .Values.up }}\na\n{{- else }}\nb\n{{- end }}\nc",
                "a,c",
            ),
            ("{{ if .Values.down }}\na\n{{ else }}\nb\n{{ end }}", "b"),
            (
                "{{ if .Values.down }}\na\n{{ else if x }}\nb\n{{ else }}\nc\n{{ end }}",
                "?,?",
            ),
            (
                "{{ with x }}\n{{ if .Values.up }}\na\n{{ end }}\n{{ end }}\nb",
                "?,b",
            ),
            ("a{{ if x }}b{{ end }}\nc", "?,c"),
            ("{{/* a\n{{ if x }}\n*/}}\nb\n{{ open\nc", "?,b,?"),
        ] {
            let lines = template_lines(template, document.root());
            let texts: Vec<&str> = lines
                .iter()
                .map(|line| line.rendered.as_deref().unwrap_or("?"))
                .collect();
            assert_eq!(texts.join(","), expected, "{template}");
        }
    }
}
