//! A YAML tree that can be changed and printed. Its texts keep their origins.

use crate::config::Span;
use crate::config::traced_text::TracedText;
use crate::config::yaml::document::{Part, documents};
use std::rc::Rc;

const MOST_LEVELS: usize = 60;

/// The most keys of a map, or items of a list. Merging two of them takes quadratic time.
const MOST_CHILDREN: usize = 1_000;

/// About the bytes of a node without its text.
const NODE_BYTES: usize = 20;

#[derive(Debug, Clone, Default)]
pub(super) enum Node {
    #[default]
    Null,
    Scalar(Rc<TracedText>, ScalarStyle),
    List(Vec<Self>),
    Map(Vec<(Self, Self)>),
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum ScalarStyle {
    /// Written without quotes, so it can be a number.
    Plain,
    Quoted,
}

impl Node {
    /// The documents of a text. `None` if one is invalid, or if they need more than `bytes_left`.
    pub(super) fn parse(written: &TracedText, bytes_left: &mut usize) -> Option<Vec<Self>> {
        *bytes_left = bytes_left.checked_sub(written.as_str().len())?;

        let mut roots = Vec::new();
        for (_, document) in documents(written.as_str()) {
            if let Some(root) = document.ok()?.root().filter(|root| !root.is_null()) {
                roots.push(Self::read(root, written, 0, bytes_left)?);
            }
        }
        Some(roots)
    }

    fn read(
        part: Part<'_>,
        written: &TracedText,
        level: usize,
        bytes_left: &mut usize,
    ) -> Option<Self> {
        let text_bytes = part.text().map_or(0, |_| part.span().len());
        *bytes_left = bytes_left.checked_sub(NODE_BYTES + text_bytes)?;
        let child_count = part.pairs().count() + part.items().count();
        if level > MOST_LEVELS || child_count > MOST_CHILDREN || part.is_expression() {
            return None;
        }

        let mut read = |child| Self::read(child, written, level + 1, bytes_left);
        if part.is_null() {
            Some(Self::Null)
        } else if let Some(text) = part.text() {
            let as_written = written.part(part.span());
            let is_plain = part.is_typed() || as_written.as_str() == text;
            let style = if is_plain {
                ScalarStyle::Plain
            } else {
                ScalarStyle::Quoted
            };
            Some(Self::Scalar(
                Rc::new(TracedText::of_scalar(text, &as_written)),
                style,
            ))
        } else if part.is_map() {
            let pairs = part
                .pairs()
                .map(|(key, value)| Some((read(key)?, read(value)?)));
            pairs.collect::<Option<_>>().map(Self::Map)
        } else {
            part.items()
                .map(read)
                .collect::<Option<_>>()
                .map(Self::List)
        }
    }

    /// A text that is never read as a number.
    pub(super) fn string(traced: TracedText) -> Self {
        // Much of fctl searches for texts such as `kind: ConfigMap`, so names get no quotes.
        let text = traced.as_str();
        let is_name = text.starts_with(char::is_alphabetic)
            && text
                .chars()
                .all(|c| c.is_alphanumeric() || "-./_".contains(c))
            && documents(text).all(|(_, read)| {
                read.is_ok_and(|name| name.root().is_some_and(|root| !root.is_typed()))
            });
        let style = if is_name {
            ScalarStyle::Plain
        } else {
            ScalarStyle::Quoted
        };
        Self::Scalar(Rc::new(traced), style)
    }

    /// Another text with the origin of this one.
    pub(super) fn rewritten(&self, text: &str) -> Self {
        Self::string(TracedText::new(
            text,
            self.traced().and_then(TracedText::first_origin),
        ))
    }

    pub(super) fn traced(&self) -> Option<&TracedText> {
        match self {
            Self::Scalar(traced, _) => Some(traced),
            _ => None,
        }
    }

    /// Empty unless the node is a scalar.
    pub(super) fn text(&self) -> &str {
        self.traced().map_or("", TracedText::as_str)
    }

    pub(super) fn items(&self) -> &[Self] {
        match self {
            Self::List(items) => items,
            _ => &[],
        }
    }

    pub(super) fn pairs(&self) -> &[(Self, Self)] {
        match self {
            Self::Map(pairs) => pairs,
            _ => &[],
        }
    }

    pub(super) const fn is_null(&self) -> bool {
        matches!(self, Self::Null)
    }

    /// `Null` if there is no such key.
    pub(super) fn get(&self, key: &str) -> &Self {
        let pair = self.pairs().iter().find(|(name, _)| name.text() == key);
        pair.map_or(&Self::Null, |(_, value)| value)
    }

    /// The value of a key, or the item with this index.
    pub(super) fn child_mut(&mut self, name: &str) -> Option<&mut Self> {
        match self {
            Self::Map(pairs) => pairs
                .iter_mut()
                .find(|(key, _)| key.text() == name)
                .map(|(_, value)| value),
            Self::List(items) => items.get_mut(name.parse::<usize>().ok()?),
            _ => None,
        }
    }

    /// The value at a path such as `spec/image`.
    pub(super) fn at_mut(&mut self, path: &str) -> Option<&mut Self> {
        path.split('/').try_fold(self, Self::child_mut)
    }

    /// Sets a key of a map. A finding about the pair then points to the new key.
    pub(super) fn insert(&mut self, key: Self, value: Self) {
        match self {
            Self::Map(pairs) => match pairs.iter_mut().find(|(old, _)| old.text() == key.text()) {
                Some(pair) => *pair = (key, value),
                None => pairs.push((key, value)),
            },
            _ => *self = Self::Map(vec![(key, value)]),
        }
    }

    /// Sets a key in the map at a path such as `metadata/labels`, and creates the maps that are
    /// missing.
    pub(super) fn insert_at(&mut self, path: &str, key: &str, value: Self) {
        if path.is_empty() {
            return self.insert(value.rewritten(key), value);
        }

        let (first, rest) = path.split_once('/').unwrap_or((path, ""));
        if self.get(first).is_null() {
            self.insert(value.rewritten(first), Self::Null);
        }
        if let Some(child) = self.child_mut(first) {
            child.insert_at(rest, key, value);
        }
    }

    /// Takes out the value of a key, or the item with this index.
    pub(super) fn remove(&mut self, name: &str) -> Option<Self> {
        self.child_mut(name)?;
        match self {
            Self::Map(pairs) => Some(
                pairs
                    .remove(pairs.iter().position(|(key, _)| key.text() == name)?)
                    .1,
            ),
            Self::List(items) => Some(items.remove(name.parse().ok()?)),
            _ => None,
        }
    }

    /// About the bytes that the tree needs.
    pub(super) fn weight(&self) -> usize {
        let in_pairs = self.pairs().iter().flat_map(|(key, value)| [key, value]);
        NODE_BYTES
            + self.text().len()
            + in_pairs
                .chain(self.items())
                .map(Self::weight)
                .sum::<usize>()
    }

    /// Appends the tree as YAML, with a line end. Its first line continues the current one.
    pub(super) fn print(&self, indent: usize, out: &mut TracedText) {
        let start_line = |index: usize, out: &mut TracedText| {
            if index > 0 {
                out.push(&" ".repeat(indent), None);
            }
        };

        match self {
            Self::Map(pairs) if !pairs.is_empty() => {
                for (index, (key, value)) in pairs.iter().enumerate() {
                    start_line(index, out);
                    key.print_inline(out);
                    if value.pairs().is_empty() && value.items().is_empty() {
                        out.push(": ", None);
                    } else {
                        out.push(&format!(":\n{}", " ".repeat(indent + 2)), None);
                    }
                    value.print(indent + 2, out);
                }
            }
            Self::List(items) if !items.is_empty() => {
                for (index, item) in items.iter().enumerate() {
                    start_line(index, out);
                    out.push("- ", None);
                    item.print(indent + 2, out);
                }
            }
            Self::Scalar(traced, _) if traced.as_str().contains('\n') => {
                print_block(traced, indent, out);
            }
            _ => {
                self.print_inline(out);
                out.push("\n", None);
            }
        }
    }

    fn print_inline(&self, out: &mut TracedText) {
        match self {
            Self::Null => out.push("null", None),
            Self::List(_) => out.push("[]", None),
            Self::Map(_) => out.push("{}", None),
            Self::Scalar(traced, ScalarStyle::Plain) => out.append(traced, None),
            Self::Scalar(traced, ScalarStyle::Quoted) => {
                out.push("'", None);
                out.append(&traced.mapped(|text| text.replace('\'', "''")), None);
                out.push("'", None);
            }
        }
    }
}

fn print_block(traced: &TracedText, indent: usize, out: &mut TracedText) {
    let text = traced.as_str();
    let content = text.trim_end_matches('\n');
    let digit = if text
        .trim_start_matches(['\r', '\n'])
        .starts_with([' ', '\t'])
    {
        "2"
    } else {
        ""
    };
    let sign = if content == text { "-" } else { "" };
    out.push(&format!("|{digit}{sign}\n"), None);

    for line in traced.part(Span::new(0, content.len())).split("\n") {
        out.push(&" ".repeat(indent), None);
        out.append(&line, None);
        out.push("\n", None);
    }
}
