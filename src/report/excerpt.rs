//! The few lines around a finding, as the text format shows them.
//!
//! miette needs quadratic time with a whole file: it scans the text from the first byte for every
//! finding, and prints all lines between two labels.

use crate::config::manifest::contains_any;
use crate::config::source::floor_boundary;
use crate::visible;
use std::ops::Range;

/// Lines that are shown before and after the labels.
pub(super) const CONTEXT_LINES: usize = 2;

/// A part of a text that knows its position in the whole text.
#[derive(Debug)]
pub(super) struct Excerpt {
    pub(super) name: String,
    /// Characters that nobody sees are written as escapes.
    pub(super) text: String,
    /// Offset of the excerpt in the whole text.
    pub(super) offset: usize,
    /// Line number of the first line, counted from 0.
    pub(super) line: usize,
    /// The column of the finding in the file, counted from 0. Masks and escapes move it in `text`.
    pub(super) column: usize,
    /// For each escape, the end of the character in the whole text, and how many bytes longer the
    /// excerpt is up to there.
    escapes: Vec<(usize, usize)>,
}

impl Excerpt {
    /// Takes the lines around `range`. `start_line` is the line number of its start, counted from
    /// 1.
    pub(super) fn new(
        name: &str,
        text: &str,
        range: Range<usize>,
        start_line: usize,
        context_lines: usize,
    ) -> Self {
        let start = floor_boundary(text, range.start);
        let end = floor_boundary(text, range.end.max(start));

        let mut excerpt_start = line_start(text, start);
        for _ in 0..context_lines {
            excerpt_start = line_start(text, excerpt_start.saturating_sub(1));
        }
        let mut excerpt_end = end;
        for _ in 0..=context_lines {
            excerpt_end = next_line_start(text, excerpt_end);
        }

        let lines_before = text[excerpt_start..start].matches('\n').count();
        let mut excerpt = Self {
            name: name.to_owned(),
            text: String::new(),
            offset: excerpt_start,
            line: start_line.saturating_sub(1 + lines_before),
            column: 0,
            escapes: Vec::new(),
        };
        excerpt.push_escaped(&text[excerpt_start..excerpt_end]);
        excerpt
    }

    fn push_escaped(&mut self, text: &str) {
        let mut added = 0;
        for (offset, c) in text.char_indices() {
            let Some(escape) = visible::escaped(c) else {
                self.text.push(c);
                continue;
            };
            let end = offset + c.len_utf8();
            self.text.push_str(&escape);
            added += escape.len() - c.len_utf8();
            self.escapes.push((self.offset + end, added));
        }
    }

    /// Where a place of the whole text is, if the escapes before it are counted.
    pub(super) fn shown_offset(&self, offset: usize) -> usize {
        let escapes_before = self.escapes.partition_point(|(end, _)| *end <= offset);
        let added = escapes_before
            .checked_sub(1)
            .map(|last| self.escapes[last].1);
        offset + added.unwrap_or(0)
    }
}

/// True for a file in which only another file shows whether a value is a secret: a patch, a
/// generator, or the values in an object. Its excerpts have only the line with the finding.
pub(super) fn may_have_unmarked_secret(text: &str) -> bool {
    const SIGNS: [&str; 8] = [
        " op: ",
        "{op: ",
        "\"op\":",
        "Generator:",
        " patch: |",
        "patchesStrategicMerge:",
        " values: |",
        " valuesContent: |",
    ];

    contains_any(text, &SIGNS)
}

fn line_start(text: &str, offset: usize) -> usize {
    text[..offset].rfind('\n').map_or(0, |newline| newline + 1)
}

fn next_line_start(text: &str, offset: usize) -> usize {
    text[offset..]
        .find('\n')
        .map_or(text.len(), |newline| offset + newline + 1)
}

#[cfg(test)]
mod tests {
    use super::Excerpt;

    #[test]
    fn places_count_the_escapes_before_them() {
        let text = "a\u{a0}b\u{200b}\nc";
        let excerpt = Excerpt::new("x", text, 0..1, 1, 1);
        assert_eq!(excerpt.text, "a\\u00a0b\\u200b\nc");

        for place in ["b", "c"] {
            let offset = text.find(place).expect("present");
            assert!(excerpt.text[excerpt.shown_offset(offset)..].starts_with(place));
        }
        assert_eq!(excerpt.shown_offset(1), 1);
    }
}
