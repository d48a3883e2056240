//! What the values of a release replace in the default values of a chart.

use crate::config::source::Span;
use crate::config::yaml::document::{Document, Part, documents_in};
use std::collections::{HashMap, HashSet};

/// What other files do to the default values.
#[derive(Debug, Default)]
pub struct OtherValues {
    /// True if one of the files is for this chart: the default values have at least half of its keys.
    pub exist: bool,
    /// The places of the default values that a file replaces.
    pub replaced: Vec<Span>,
}

impl OtherValues {
    /// Compares a file with the default values, which stand at `place` in `text`.
    pub fn add(&mut self, text: &str, place: Span, other_text: &str) {
        let defaults = first_document(text, place);
        let other = first_document(other_text, Span::new(0, other_text.len()));
        let roots = [&defaults, &other].map(|found| found.as_ref().and_then(Document::root));
        let [Some(defaults), Some(other)] = roots else {
            return;
        };

        // The values for a subchart stand below its name.
        let maps = std::iter::once(other).chain(other.get("flink"));
        let is_for_chart = |map: &Part<'_>| {
            let shared_count = shared_keys(defaults, *map).len();
            shared_count > 0 && shared_count * 2 >= map.pairs().count()
        };
        let open: Vec<_> = maps
            .filter(is_for_chart)
            .map(|map| (defaults, map))
            .collect();
        self.exist |= !open.is_empty();

        self.add_replaced(open);
    }

    /// Compares a file with the values of a release, which stand at `place` in `text`.
    pub fn add_to_release(&mut self, text: &str, place: Span, other_text: &str) {
        let own = first_document(text, place);
        let other = first_document(other_text, Span::new(0, other_text.len()));
        let [own, other] = [&own, &other].map(|found| found.as_ref().and_then(Document::root));
        self.add_replaced(own.zip(other).into_iter().collect());
    }

    fn add_replaced(&mut self, mut open: Vec<(Part<'_>, Part<'_>)>) {
        let mut visited = HashSet::new();
        while let Some((default, other)) = open.pop() {
            if !visited.insert((default.id(), other.id())) {
                continue;
            }
            if default.is_map() {
                open.extend(shared_keys(default, other));
            } else if default.text().is_none() || default.text() != other.text() {
                self.replaced.push(default.span());
            }
        }
    }
}

/// The keys at the top of a file with values.
pub fn top_keys(text: &str) -> Vec<String> {
    let document = first_document(text, Span::new(0, text.len()));
    let root = document.as_ref().and_then(Document::root);
    let pairs = root.into_iter().flat_map(Part::pairs);
    pairs
        .filter_map(|(key, _)| Some(key.text()?.to_owned()))
        .collect()
}

fn first_document(text: &str, place: Span) -> Option<Document> {
    documents_in(text, place).find_map(|(_, document)| document.ok())
}

/// The values of the keys that both maps have.
fn shared_keys<'a, 'b>(first: Part<'a>, second: Part<'b>) -> Vec<(Part<'a>, Part<'b>)> {
    let others: HashMap<_, _> = second.pairs().map(|(k, v)| (k.text(), v)).collect();
    let pairs = first.pairs();
    pairs
        .filter_map(|(key, value)| Some((value, *others.get(&key.text())?)))
        .collect()
}
