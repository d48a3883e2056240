//! A tree of nodes to the entries of Flink's configuration.

use super::dump;
use super::object::{Object, Refusal};
use super::tree::{Id, Kind, Tree};
use crate::config::entries::{Entry, NoteKind, Origin, Raw};
use crate::config::secrets::is_sensitive;
use crate::config::source::Span;
use std::collections::{BTreeMap, HashSet};

/// Reads a tree in the same order as `GlobalConfiguration.flatten`.
pub(super) struct Flattener<'a> {
    text: &'a str,
    tree: &'a Tree,
    pub(super) entries: Vec<Entry>,
    /// Keys whose last value is null, each with the place of that value.
    nulls: BTreeMap<String, Span>,
    /// The maps around the current node.
    path: Vec<Id>,
    /// The number of anchors that Flink's dumper has written so far.
    anchors: usize,
    /// The number of nodes that were read. An alias repeats its nodes.
    steps: usize,
}

/// Largest number of nodes that fctl reads. A few nested aliases can repeat nodes until no memory
/// is left.
const MAX_STEPS: usize = 200_000;

/// A long text counts as one more node for each so many bytes. An alias repeats it, too.
const BYTES_PER_STEP: usize = 256;

impl<'a> Flattener<'a> {
    pub(super) fn new(text: &'a str, tree: &'a Tree) -> Self {
        Self {
            text,
            tree,
            entries: Vec::new(),
            nulls: BTreeMap::new(),
            path: Vec::new(),
            anchors: 0,
            steps: tree.repeated_bytes / BYTES_PER_STEP,
        }
    }

    /// True if aliases repeat too many nodes. The result is then incomplete.
    pub(super) fn is_exhausted(&self) -> bool {
        self.steps > MAX_STEPS
    }

    /// The first null that no later value replaces. Flink also looks for nulls at the end.
    pub(super) fn first_null(&mut self) -> Option<Refusal> {
        let nulls = std::mem::take(&mut self.nulls).into_iter();
        let (key, span) = nulls.min_by_key(|(_, span)| span.start)?;
        Some((NoteKind::NullValue(key), span))
    }

    fn step(&mut self) -> bool {
        self.steps = self.steps.saturating_add(1);
        !self.is_exhausted()
    }

    fn not_yaml(&self, id: Id, reason: &str) -> Refusal {
        self.tree.not_yaml(id, reason)
    }

    /// The Java object of one node. The nodes below it are not read.
    pub(super) fn construct(&self, id: Id) -> Result<Object, Refusal> {
        self.tree.object(id)
    }

    /// True for a map that `convertToStringMap` accepts: no value is null, and all keys have
    /// different texts.
    pub(super) fn is_string_map(&self, id: Id) -> bool {
        let Kind::Map(pairs) = &self.tree.nodes[id].kind else {
            return false;
        };
        let mut texts = HashSet::new();
        pairs.iter().all(|&(key, value)| {
            self.text_of(key).is_some_and(|text| texts.insert(text))
                && self
                    .construct(value)
                    .is_ok_and(|object| object != Object::Null)
        })
    }

    /// `ConfigurationUtils.convertToString`. `None` for null.
    fn text_of(&self, id: Id) -> Option<String> {
        match self.construct(id).ok()? {
            Object::Null => None,
            Object::Scalar(raw) => Some(raw.yaml_text()),
            _ => Some(self.dump(id, &mut 0)),
        }
    }

    /// Adds the entries of a map. `prefix` is the key of the map with a dot, or empty.
    pub(super) fn map(&mut self, id: Id, prefix: &str) -> Result<(), Refusal> {
        if self.path.contains(&id) {
            return Err(self.not_yaml(id, "a map contains itself (StackOverflowError)"));
        }

        let Kind::Map(pairs) = &self.tree.nodes[id].kind else {
            return Ok(());
        };

        self.path.push(id);
        for &(key, value) in pairs {
            if !self.step() {
                break;
            }
            let flat = format!("{prefix}{}", self.key(key)?);
            match self.construct(value)? {
                Object::Map(inner) => self.map(inner, &format!("{flat}."))?,
                object => self.store(flat, key, value, object)?,
            }
        }

        self.path.pop();
        Ok(())
    }

    /// The text of a key: a string, or `null`, because Java's `+` writes null as a word.
    fn key(&self, id: Id) -> Result<String, Refusal> {
        match self.construct(id)? {
            Object::Scalar(Raw::Str(text)) => Ok(text),
            Object::Null => Ok("null".to_owned()),
            _ => Err(self.not_yaml(id, "a key is not a string (ClassCastException)")),
        }
    }

    /// Adds an entry with the complete key `flat`, or remembers that its value is null.
    fn store(&mut self, flat: String, key: Id, value: Id, object: Object) -> Result<(), Refusal> {
        let span = self.tree.nodes[value].span;

        let raw = match object {
            Object::Null => {
                let span = if span.is_empty() {
                    self.tree.nodes[key].span
                } else {
                    span
                };
                self.nulls.insert(flat, span);
                return Ok(());
            }
            Object::Scalar(raw) => raw,
            Object::List(_) => {
                let mut anchors = self.anchors;
                let text = self.dump(value, &mut anchors);
                self.anchors = anchors;
                Raw::Str(text)
            }
            _ => {
                // Flink writes it only when the option is read, and then counts the anchors from 1.
                Raw::Other(self.dump(value, &mut 0))
            }
        };

        if let Raw::Str(text) | Raw::Other(text) = &raw {
            self.steps = self.steps.saturating_add(text.len() / BYTES_PER_STEP);
        }
        self.nulls.remove(&flat);
        self.entries.push(Entry {
            secret: is_sensitive(&flat),
            key: flat,
            key_span: self.tree.nodes[key].span,
            raw,
            value_span: trim_span(self.text, span),
            origin: Origin::File,
        });
        Ok(())
    }

    /// The text that Flink writes for a value. `anchors` counts the anchors in it.
    fn dump(&self, value: Id, anchors: &mut usize) -> String {
        dump::dump(self.tree, value, anchors, &|id| {
            self.construct(id).unwrap_or(Object::Null)
        })
    }
}

/// The span without white space at its end. Block scalars and lists include their last line break,
/// but a finding should not.
fn trim_span(text: &str, span: Span) -> Span {
    let slice = text.get(span.start..span.end).unwrap_or("");
    Span::new(
        span.start,
        span.start + slice.trim_end_matches(|c| c <= ' ').len(),
    )
}
