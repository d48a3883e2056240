//! Helm's functions `toYaml` and `indent`. Both keep the origins of keys and values.

use super::value::{Value, ValueData};
use crate::config::source::Span;
use crate::config::traced_text::TracedText;

/// Words that YAML 1.1 does not read as texts.
const TYPED_WORDS: [&str; 11] = [
    "", "~", "null", "true", "false", "y", "n", "yes", "no", "on", "off",
];

pub(super) fn to_yaml(value: &Value) -> TracedText {
    let mut out = TracedText::default();
    write_value(&mut out, value, 0);
    out
}

/// Puts blanks before each line.
pub(super) fn indented(text: &TracedText, width: usize) -> TracedText {
    let blanks = " ".repeat(width);
    let mut out = TracedText::new(&blanks, None);
    let mut start = 0;
    for line in text.as_str().split_inclusive('\n') {
        out.push_part(text, Span::new(start, start + line.len()), None);
        if line.ends_with('\n') {
            out.push(&blanks, None);
        }
        start += line.len();
    }
    out
}

/// Writes a value that begins at the end of `out`. Its further lines begin at `column`.
fn write_value(out: &mut TracedText, value: &Value, column: usize) {
    let new_line = |column: usize| format!("\n{}", " ".repeat(column));
    match &value.data {
        ValueData::Map(pairs) if !pairs.is_empty() => {
            for (index, (key, item)) in pairs.iter().enumerate() {
                if index > 0 {
                    out.push(&new_line(column), None);
                }
                let key = scalar(&Value::text(key)).unwrap_or_default();
                out.push(key.as_str(), item.key_origin);

                let (separator, item_column) = match item.data {
                    ValueData::Map(_) if item.is_true() => (new_line(column + 2), column + 2),
                    ValueData::List(_) if item.is_true() => (new_line(column), column),
                    _ => (" ".to_owned(), column + 2),
                };
                out.push(&format!(":{separator}"), None);
                write_value(out, item, item_column);
            }
        }
        ValueData::List(items) if !items.is_empty() => {
            for (index, item) in items.iter().enumerate() {
                if index > 0 {
                    out.push(&new_line(column), None);
                }
                out.push("- ", None);
                write_value(out, item, column + 2);
            }
        }
        // Helm quotes a text that ends with a blank, even if it has several lines.
        ValueData::Text(text) if text.as_str().contains('\n') && !text.as_str().ends_with(' ') => {
            let content = text.as_str().trim_end_matches('\n');
            let has_line_end = content.len() < text.as_str().len();
            out.push(if has_line_end { "|\n" } else { "|-\n" }, value.origin);
            let lines = text.part(Span::new(0, content.len()));
            out.append(&indented(&lines, column.max(2)), None);
        }
        ValueData::Text(_) => out.append(&scalar(value).unwrap_or_default(), None),
        ValueData::Map(_) => out.push("{}", value.origin),
        ValueData::List(_) => out.push("[]", value.origin),
        ValueData::Nil => out.push("null", value.origin),
        ValueData::Bool(truth) => out.push(&truth.to_string(), value.origin),
        ValueData::Int(number) => out.push(&number.to_string(), value.origin),
        ValueData::Float(number) => out.push(&number.to_string(), value.origin),
    }
}

/// True for a number of YAML 1.1 in lower case, such as `1_000`, `0x10` or `.inf`.
fn is_number(text: &str) -> bool {
    let digits = text.trim_start_matches(['+', '-']).replace('_', "");
    let has_base = |(prefix, base): (&str, u32)| {
        let rest = digits.strip_prefix(prefix);
        rest.is_some_and(|rest| u64::from_str_radix(rest, base).is_ok())
    };

    text.replace('_', "").parse().is_ok_and(f64::is_finite)
        || [".inf", ".nan"].contains(&digits.as_str())
        || [("0x", 16), ("0o", 8), ("0b", 2)].into_iter().any(has_base)
}

/// A text with the quotes that it needs: `2g`, `"2"` or `'a: b'`.
fn scalar(value: &Value) -> Option<TracedText> {
    let text = value.as_str()?;
    let lower = text.to_ascii_lowercase();
    let is_typed = is_number(&lower) || TYPED_WORDS.contains(&lower.as_str());
    if is_typed || text.contains(char::is_control) {
        return quoted(value);
    }

    let needs_quotes = text.starts_with(|c| " #,[]{}&*!|>'\"%@`".contains(c))
        || text.ends_with([' ', ':'])
        || [": ", " #"].iter().any(|mark| text.contains(mark))
        || ["- ", "? ", "---"]
            .iter()
            .any(|mark| text.starts_with(mark))
        || text == "-";
    if needs_quotes {
        enclosed(value, "'", |part| part.replace('\'', "''"))
    } else {
        value.printed_with_origin()
    }
}

/// A value in double quotes, with the escapes of JSON. `None` for a list or a map.
pub(super) fn quoted(value: &Value) -> Option<TracedText> {
    enclosed(value, "\"", |part| {
        let json = serde_json::Value::from(part).to_string();
        json[1..json.len() - 1].to_owned()
    })
}

fn enclosed(value: &Value, mark: &str, escape: fn(&str) -> String) -> Option<TracedText> {
    let mut out = TracedText::new(mark, value.origin);
    out.append(&value.printed_with_origin()?.mapped(escape), None);
    out.push(mark, value.origin);
    Some(out)
}
