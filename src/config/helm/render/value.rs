//! The values with which a template computes.

use crate::config::secrets::is_sensitive;
use crate::config::source::Span;
use crate::config::traced_text::TracedText;
use crate::config::yaml::document::{Document, Part, documents};
use std::collections::BTreeMap;
use std::rc::Rc;

/// Stands for a text that users have to set, that is a secret, or that fctl does not compute. The
/// rules take it for a placeholder.
pub const UNKNOWN_VALUE: &str = "${value}";

/// What `print` and `toString` make of a missing value.
pub(super) const NIL_TEXT: &str = "<nil>";

/// Lists and maps can share their items, so a short template could build a huge one.
pub(super) const MOST_WEIGHT: usize = 2_000_000;
const MOST_LEVELS: usize = 40;

/// A `values.yaml` with more nodes is not read. Each alias counts with all that it repeats.
pub(super) const MOST_NODES: usize = 50_000;

pub(super) type Map = BTreeMap<String, Value>;

#[derive(Debug, Clone, Default)]
pub(super) enum ValueData {
    #[default]
    Nil,
    Bool(bool),
    Int(i64),
    /// Helm reads each number of a values file as one of these.
    Float(f64),
    Text(Rc<TracedText>),
    List(Rc<Vec<Value>>),
    Map(Rc<Map>),
}

#[derive(Debug, Clone, Default)]
pub(super) struct Value {
    pub(super) data: ValueData,
    /// Where it stands in a values file.
    pub(super) origin: Option<Span>,
    /// Where its key stands there.
    pub(super) key_origin: Option<Span>,
    /// About the number of bytes when it is printed.
    pub(super) weight: usize,
    levels: usize,
}

impl Value {
    pub(super) fn of(data: ValueData) -> Self {
        Self {
            data,
            ..Self::default()
        }
    }

    pub(super) fn bool(value: bool) -> Self {
        Self::of(ValueData::Bool(value))
    }

    pub(super) fn text(text: &str) -> Self {
        Self::traced(TracedText::new(text, None))
    }

    pub(super) fn traced(text: TracedText) -> Self {
        Self {
            weight: text.as_str().len(),
            ..Self::of(ValueData::Text(Rc::new(text)))
        }
    }

    /// `None` if the list is too large.
    pub(super) fn list(items: Vec<Self>) -> Option<Self> {
        let size = Self::sized_for(items.iter(), 0)?;
        let data = ValueData::List(Rc::new(items));
        Some(Self { data, ..size })
    }

    /// `None` if the map is too large.
    pub(super) fn map(pairs: Map) -> Option<Self> {
        let size = Self::sized_for(pairs.values(), pairs.keys().map(String::len).sum())?;
        let data = ValueData::Map(Rc::new(pairs));
        Some(Self { data, ..size })
    }

    pub(super) fn map_of<const N: usize>(pairs: [(&str, Self); N]) -> Option<Self> {
        Self::map(pairs.map(|(key, value)| (key.to_owned(), value)).into())
    }

    fn sized_for<'a>(items: impl Iterator<Item = &'a Self>, key_bytes: usize) -> Option<Self> {
        let mut size = Self {
            weight: key_bytes,
            ..Self::default()
        };
        for item in items {
            size.weight = size.weight.saturating_add(item.weight + 8);
            size.levels = size.levels.max(item.levels + 1);
        }
        (size.weight <= MOST_WEIGHT && size.levels <= MOST_LEVELS).then_some(size)
    }

    pub(super) fn is_true(&self) -> bool {
        match &self.data {
            ValueData::Nil => false,
            ValueData::Bool(value) => *value,
            ValueData::Int(number) => *number != 0,
            ValueData::Float(number) => *number != 0.0,
            ValueData::Text(text) => !text.as_str().is_empty(),
            ValueData::List(items) => !items.is_empty(),
            ValueData::Map(pairs) => !pairs.is_empty(),
        }
    }

    /// True for a value that users can fill in: a missing one, or an empty text, list or map.
    pub(super) fn is_blank(&self) -> bool {
        !self.is_true()
            && !matches!(
                self.data,
                ValueData::Bool(_) | ValueData::Int(_) | ValueData::Float(_)
            )
    }

    pub(super) fn as_str(&self) -> Option<&str> {
        match &self.data {
            ValueData::Text(text) => Some(text.as_str()),
            _ => None,
        }
    }

    /// The pairs of a map. A missing value counts as an empty map.
    pub(super) fn pairs(&self) -> Option<Rc<Map>> {
        match &self.data {
            ValueData::Map(pairs) => Some(pairs.clone()),
            ValueData::Nil => Some(Rc::default()),
            _ => None,
        }
    }

    /// The items of a list. A missing value counts as an empty list.
    pub(super) fn items(&self) -> Option<&[Self]> {
        match &self.data {
            ValueData::List(items) => Some(items),
            ValueData::Nil => Some(&[]),
            _ => None,
        }
    }

    /// The value of a key. Unlike in Helm, a missing map has missing values: an outer chart or the
    /// user can set it.
    pub(super) fn field(&self, key: &str) -> Option<Self> {
        Some(self.pairs()?.get(key).cloned().unwrap_or_default())
    }

    /// What Helm prints. `None` for a list or a map.
    pub(super) fn printed(&self) -> Option<Rc<TracedText>> {
        let text = match &self.data {
            ValueData::Text(text) => return Some(text.clone()),
            ValueData::Nil => String::new(),
            ValueData::Bool(value) => value.to_string(),
            ValueData::Int(number) => number.to_string(),
            ValueData::Float(number) => float_text(*number),
            ValueData::List(_) | ValueData::Map(_) => return None,
        };
        Some(Rc::new(TracedText::new(&text, self.origin)))
    }

    /// What Helm prints. The parts that have no origin of their own get that of the value.
    pub(super) fn printed_with_origin(&self) -> Option<TracedText> {
        let mut traced = TracedText::default();
        traced.append(&*self.printed()?, self.origin);
        Some(traced)
    }

    pub(super) fn printed_text(&self) -> Option<String> {
        Some(self.printed()?.as_str().to_owned())
    }

    /// A text that was made of this value. It keeps the origins, by which fctl masks secrets.
    pub(super) fn rewritten(&self, new: &str) -> TracedText {
        if let ValueData::Text(old) = &self.data {
            let second_origin = old.origins(Span::new(0, old.as_str().len())).nth(1);
            let has_parts = self.origin.is_none() || second_origin.is_some();

            if has_parts && let Some((before, after)) = new.split_once(old.as_str()) {
                let mut traced = TracedText::new(before, self.origin);
                traced.append(old, None);
                traced.push(after, self.origin);
                return traced;
            }
            if has_parts && let Some(start) = old.as_str().find(new) {
                return old.part(Span::new(start, start + new.len()));
            }
        }
        TracedText::new(new, self.origin)
    }

    /// This value with `other` on top of it. Maps are merged key by key.
    pub(super) fn overlaid(&self, other: &Self) -> Option<Self> {
        let (ValueData::Map(own), ValueData::Map(others)) = (&self.data, &other.data) else {
            return Some(other.clone());
        };
        let mut pairs = Map::clone(own);
        for (key, value) in others.iter() {
            let old = pairs.remove(key).unwrap_or_default();
            pairs.insert(key.clone(), old.overlaid(value)?);
        }
        Self::map(pairs)
    }

    /// Sprig's `merge`: `other` fills in what is missing here, and also what is empty, 0 or false.
    pub(super) fn filled_from(&self, other: &Self) -> Option<Self> {
        let (ValueData::Map(own), ValueData::Map(others)) = (&self.data, &other.data) else {
            return Some(if self.is_true() { self } else { other }.clone());
        };
        let mut pairs = Map::clone(own);
        let present = others
            .iter()
            .filter(|(_, value)| !matches!(value.data, ValueData::Nil));
        for (key, value) in present {
            let old = pairs.remove(key).unwrap_or_default();
            pairs.insert(key.clone(), old.filled_from(value)?);
        }
        Self::map(pairs)
    }

    /// Default values with those of a release on top of them. There, `null` removes a default.
    pub(super) fn with_release(&self, release: &Self) -> Option<Self> {
        let (ValueData::Map(own), ValueData::Map(others)) = (&self.data, &release.data) else {
            return Some(release.clone());
        };
        let mut pairs = Map::clone(own);
        for (key, value) in others.iter() {
            let old = pairs.remove(key);
            if old.is_none() || !matches!(value.data, ValueData::Nil) {
                pairs.insert(key.clone(), old.unwrap_or_default().with_release(value)?);
            }
        }
        Some(Self {
            origin: release.origin,
            key_origin: release.key_origin,
            ..Self::map(pairs)?
        })
    }
}

/// A number as Go prints it: `1.2` for 1.20, and `3.6e+06` for 3600000.
fn float_text(number: f64) -> String {
    let scientific = format!("{number:e}");
    let (digits, exponent) = scientific.split_once('e').unwrap_or_default();
    match exponent.parse::<i32>() {
        Ok(exponent) if !(-4..6).contains(&exponent) => format!("{digits}e{exponent:+03}"),
        _ => number.to_string(),
    }
}

/// Turns the nodes of a values file into values.
pub(super) struct ValuesReader<'a> {
    /// The text in which the nodes stand.
    pub(super) text: &'a str,
    /// The same text with its origins, if a template has made it.
    pub(super) rendered: Option<&'a TracedText>,
    pub(super) nodes_left: usize,
}

impl ValuesReader<'_> {
    /// `fromYaml` and `fromJson`. `None` unless the text is a map or empty.
    pub(super) fn parse(rendered: &TracedText) -> Option<Value> {
        let mut reader = ValuesReader {
            text: rendered.as_str(),
            rendered: Some(rendered),
            nodes_left: MOST_NODES,
        };
        let first = documents(reader.text).next();
        let document = first.map(|(_, document)| document).transpose().ok()?;
        match document.as_ref().and_then(Document::root) {
            Some(root) if root.is_map() => reader.read(root, 0),
            Some(root) if !root.is_null() => None,
            _ => Value::map(Map::new()),
        }
    }

    /// Where a part of the text stands in the files of the chart.
    fn origin(&self, place: Span) -> Option<Span> {
        self.rendered
            .map_or(Some(place), |text| text.origins(place).next())
    }

    /// `None` if the values are too large.
    pub(super) fn read(&mut self, part: Part<'_>, level: usize) -> Option<Value> {
        self.nodes_left = self.nodes_left.checked_sub(1)?;
        if level > MOST_LEVELS {
            return None;
        }

        let value = if let Some(text) = part.text() {
            self.scalar(part, text)
        } else if part.is_map() {
            let mut pairs = Map::new();
            for (key, value) in part.pairs() {
                let mut value = self.read(value, level + 1)?;
                let name = key.text()?;
                // A message could quote the secret. An option of Flink is masked by its name.
                let is_secret = !name.contains('.') && is_sensitive(name);
                if is_secret && value.as_str().is_some_and(|text| !text.is_empty()) {
                    value = Value::text(UNKNOWN_VALUE);
                }
                value.key_origin = self.origin(key.span());
                pairs.insert(name.to_owned(), value);
            }
            Value::map(pairs)?
        } else {
            let items = part.items().map(|item| self.read(item, level + 1));
            Value::list(items.collect::<Option<_>>()?)?
        };
        let origin = self.origin(part.span());
        Some(Value { origin, ..value })
    }

    fn scalar(&self, part: Part<'_>, text: &str) -> Value {
        let is_old_number = text.starts_with("0b")
            || text.contains('_') && text.replace('_', "").parse::<f64>().is_ok();
        if part.is_null() {
            return Value::default();
        } else if is_old_number || is_to_be_replaced(text) {
            return Value::text(UNKNOWN_VALUE);
        } else if !part.is_typed() {
            return Value::traced(self.traced_lines(text, part.span()));
        }

        let is_octal = text.len() > 1 && text.starts_with('0') && !text.contains('.');
        match (text.to_ascii_lowercase().as_str(), text.parse()) {
            ("true" | "yes" | "y" | "on", _) => Value::bool(true),
            ("false" | "no" | "n" | "off", _) => Value::bool(false),
            (_, Ok(number)) if !is_octal => Value::of(ValueData::Float(number)),
            _ => Value::text(UNKNOWN_VALUE),
        }
    }

    /// The text of a scalar, with the place of each line.
    fn traced_lines(&self, text: &str, place: Span) -> TracedText {
        let written = match self.rendered {
            Some(rendered) => rendered.part(place),
            None => TracedText::new(
                self.text.get(place.start..place.end).unwrap_or(""),
                Some(place),
            ),
        };
        TracedText::of_scalar(text, &written)
    }
}

/// True for a default such as `s3://<bucket>/ha` or `CHANGE_ME`.
fn is_to_be_replaced(text: &str) -> bool {
    let lower = text.to_ascii_lowercase().replace(['_', '-'], "");
    let has_word = ["changeme", "replaceme"].iter().any(|w| lower.contains(w));
    let has_brackets = text.find('<').is_some_and(|at| text[at..].contains('>'));
    // A pipeline replaces `__SIZE__`, `#{size}#` and `$SIZE`.
    let is_variable = text
        .strip_prefix('$')
        .is_some_and(|name| name.chars().all(|c| c.is_ascii_uppercase() || c == '_'));
    let is_token =
        is_variable || text.starts_with("__") && text.ends_with("__") || text.starts_with("#{");
    !text.contains('\n') && (has_word || is_token || has_brackets || lower == "todo")
}
