//! The functions of Go and Sprig that make a text.

use super::to_yaml::{indented, quoted, to_yaml};
use super::value::{NIL_TEXT, UNKNOWN_VALUE, Value, ValueData};
use crate::config::source::Span;
use crate::config::traced_text::TracedText;

/// No template indents further, and `replace` makes no text so many times longer.
const MOST_GROWTH: usize = 100;

/// `None` for an unknown function, and for arguments that it does not take.
pub(super) fn call(name: &str, arguments: &[Value]) -> Option<Value> {
    let traced = match (name, arguments) {
        ("toYaml", [value]) => to_yaml(value),
        ("toJson", [value]) => to_json(value)?,
        ("quote" | "squote", [value]) if matches!(value.data, ValueData::Nil) => {
            TracedText::default()
        }
        ("quote", [value]) => quoted(value)?,
        ("lower" | "upper", [text]) if text.as_str() == Some(UNKNOWN_VALUE) => {
            return Some(text.clone());
        }
        ("lower", [text]) => text.printed_with_origin()?.mapped(str::to_lowercase),
        ("upper", [text]) => {
            with_unknown_for_nil(&text.printed_with_origin()?).mapped(str::to_uppercase)
        }
        ("replace", [old, new, text]) => replaced(text, &old.printed_text()?, new)?,
        // Go prints a map as `map[a:1]`, which fctl does not compute.
        ("toString", [value]) if value.printed().is_none() => TracedText::new(UNKNOWN_VALUE, None),
        ("toString", [_]) | ("print", _) => printed_by_go(arguments)?,
        ("indent" | "nindent", [width, text]) => {
            let width = width.printed_text()?.parse().ok();
            let width = width.filter(|width| *width <= MOST_GROWTH)?;
            let mut out = TracedText::new(if name == "indent" { "" } else { "\n" }, None);
            out.append(&indented(&*text.printed()?, width), None);
            out
        }
        ("trim", [text]) => {
            let text = text.printed()?;
            let end = text.as_str().trim_end().len();
            text.part(Span::new(end - text.as_str().trim().len(), end))
        }
        ("printf", [format, rest @ ..]) => formatted(format.as_str()?, rest)?,
        ("cat", _) => joined(arguments, " ")?,
        ("join", [separator, list]) => {
            let separator = separator.as_str().filter(|s| s.len() <= MOST_GROWTH)?;
            joined(list.items()?, separator)?
        }
        _ => arguments.last()?.rewritten(&plain_text(name, arguments)?),
    };

    let origin = match name {
        "printf" | "print" | "cat" => arguments.iter().rev().find_map(|argument| argument.origin),
        _ => arguments.last()?.origin,
    };
    let mut value = Value::traced(traced);
    value.origin = origin;
    Some(value)
}

fn plain_text(name: &str, arguments: &[Value]) -> Option<String> {
    let texts = printed_texts(arguments)?;
    let texts: Vec<&str> = texts.iter().map(String::as_str).collect();
    let result = match (name, &texts[..]) {
        ("squote", [text]) => format!("'{text}'"),
        ("trunc", [length, text]) => text.chars().take(length.parse().ok()?).collect(),
        ("trimSuffix", [end, text]) => text.strip_suffix(end).unwrap_or(text).to_owned(),
        ("trimPrefix", [start, text]) => text.strip_prefix(start).unwrap_or(text).to_owned(),
        ("trimAll", [marks, text]) => text.trim_matches(|c| marks.contains(c)).to_owned(),
        ("base", [path]) => return Some(last_name(path).to_owned()),
        _ => return None,
    };

    // A part of an unknown text is unknown, too.
    let cuts_unknown = texts.last()?.contains(UNKNOWN_VALUE) && !result.contains(UNKNOWN_VALUE);
    Some(if cuts_unknown {
        UNKNOWN_VALUE.to_owned()
    } else {
        result
    })
}

/// Sprig's `base`. The name is known even if the directories in front of it are not.
fn last_name(path: &str) -> &str {
    // Users can fill in an empty path.
    if path.is_empty() {
        return UNKNOWN_VALUE;
    }

    let mut names = path.rsplit('/');
    names.find(|name| !name.is_empty()).unwrap_or("/")
}

fn replaced(text: &Value, old: &str, new: &Value) -> Option<TracedText> {
    let new = new
        .printed()
        .filter(|new| new.as_str().len() <= MOST_GROWTH)?;
    let mut out = TracedText::default();
    for (index, part) in text.printed_with_origin()?.split(old).enumerate() {
        if index > 0 {
            out.append(&new, text.origin);
        }
        out.append(&part, None);
    }
    Some(out)
}

fn printed_texts(values: &[Value]) -> Option<Vec<String>> {
    values.iter().map(Value::printed_text).collect()
}

/// Go's `print`, which puts a blank between two values if neither is a text.
fn printed_by_go(values: &[Value]) -> Option<TracedText> {
    let mut out = TracedText::default();
    let mut follows_text = true;

    for value in values {
        let is_text = value.as_str().is_some();
        if !is_text && !follows_text {
            out.push(" ", None);
        }
        match value.data {
            ValueData::Nil => out.push(NIL_TEXT, value.origin),
            _ => out.append(&*value.printed()?, None),
        }
        follows_text = is_text;
    }

    Some(out)
}

/// Users can set a missing value, so the rules must not get its `<nil>`.
pub(super) fn with_unknown_for_nil(text: &TracedText) -> TracedText {
    text.mapped(|part| part.replace(NIL_TEXT, UNKNOWN_VALUE))
}

/// Sprig leaves out missing values.
fn joined(values: &[Value], separator: &str) -> Option<TracedText> {
    let present = values
        .iter()
        .filter(|value| !matches!(value.data, ValueData::Nil));

    let mut out = TracedText::default();
    for (index, value) in present.enumerate() {
        if index > 0 {
            out.push(separator, None);
        }
        out.append(&*value.printed()?, None);
    }
    Some(out)
}

/// `printf` with the verbs `%s`, `%d`, `%v` and `%q`.
fn formatted(format: &str, arguments: &[Value]) -> Option<TracedText> {
    let mut arguments = arguments.iter();
    let mut chars = format.chars();
    let mut out = TracedText::default();
    while let Some(c) = chars.next() {
        let verb = if c == '%' { chars.next()? } else { '%' };
        if verb == '%' {
            out.push(c.encode_utf8(&mut [0; 4]), None);
            continue;
        }

        let argument = arguments.next()?;
        let text = argument.printed_text()?;
        let printed = match (verb, &argument.data) {
            _ if text.is_empty() && argument.origin.is_some() => UNKNOWN_VALUE.to_owned(),
            // Go prints a complaint such as `%!s(<nil>)`.
            (_, ValueData::Nil) => UNKNOWN_VALUE.to_owned(),
            ('s', ValueData::Text(_)) | ('d', ValueData::Int(_)) | ('v', _) => text,
            ('q', ValueData::Text(_)) => {
                out.append(&quoted(argument)?, None);
                continue;
            }
            ('s' | 'd' | 'q', _) => UNKNOWN_VALUE.to_owned(),
            _ => return None,
        };
        out.append(&argument.rewritten(&printed), None);
    }
    Some(out)
}

fn to_json(value: &Value) -> Option<TracedText> {
    let mut out = TracedText::default();
    let (items, marks): (Vec<(Option<&String>, &Value)>, _) = match &value.data {
        ValueData::List(items) => (items.iter().map(|item| (None, item)).collect(), ["[", "]"]),
        ValueData::Map(pairs) => {
            let items = pairs.iter().map(|(key, item)| (Some(key), item));
            (items.collect(), ["{", "}"])
        }
        ValueData::Text(_) => return json_string(value),
        _ => return Some(to_yaml(value)),
    };

    out.push(marks[0], value.origin);
    for (index, (key, item)) in items.into_iter().enumerate() {
        out.push(if index > 0 { "," } else { "" }, None);
        if let Some(key) = key {
            out.append(&json_string(&Value::text(key))?, item.key_origin);
            out.push(":", None);
        }
        out.append(&to_json(item)?, None);
    }
    out.push(marks[1], value.origin);
    Some(out)
}

/// Go also escapes the characters that have a meaning in HTML.
fn json_string(text: &Value) -> Option<TracedText> {
    Some(with_unknown_for_nil(&quoted(text)?).mapped(|part| {
        part.replace('&', "\\u0026")
            .replace('<', "\\u003c")
            .replace('>', "\\u003e")
    }))
}
