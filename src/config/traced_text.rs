//! A text that is put together from parts of another text, and remembers where they stand there.

use super::span::Span;

/// A part of a [`TracedText`] that stands in the original text.
#[derive(Debug, Clone, Copy)]
struct Piece {
    own: Span,
    /// If it has another length than `own`, only the whole piece can be located.
    origin: Span,
}

impl Piece {
    /// The origin of a part of this piece.
    fn origin_of(self, part: Span) -> Span {
        if self.own.len() != self.origin.len() {
            return self.origin;
        }
        let moved =
            |at: usize| at.clamp(self.own.start, self.own.end) - self.own.start + self.origin.start;
        Span::new(moved(part.start), moved(part.end))
    }
}

/// A text with the origins of its parts. Some parts can have none.
#[derive(Debug, Clone, Default)]
pub struct TracedText {
    text: String,
    /// In the order of the text.
    pieces: Vec<Piece>,
}

impl TracedText {
    pub fn new(text: &str, origin: Option<Span>) -> Self {
        let mut traced = Self::default();
        traced.push(text, origin);
        traced
    }

    /// The text of a YAML scalar. Each line gets its origin from `written`, which can also have
    /// quotes and indentation.
    pub fn of_scalar(text: &str, written: &Self) -> Self {
        let mut traced = Self::default();
        let mut rest = written.as_str();
        for line in text.split_inclusive('\n') {
            let content = line.trim_end_matches('\n');
            let Some((_, after)) = rest.split_once(content) else {
                // Escapes or folded lines. Searching on would take quadratic time.
                rest = "";
                traced.push(line, written.first_origin());
                continue;
            };

            rest = after;
            let end = written.text.len() - after.len();
            traced.push_part(written, Span::new(end - content.len(), end), None);
            traced.push(&line[content.len()..], None);
        }
        traced
    }

    /// Where its first piece was written.
    pub fn first_origin(&self) -> Option<Span> {
        self.pieces.first().map(|piece| piece.origin)
    }

    pub fn as_str(&self) -> &str {
        &self.text
    }

    pub fn push(&mut self, text: &str, origin: Option<Span>) {
        let own = Span::new(self.text.len(), self.text.len() + text.len());
        self.text.push_str(text);
        let origin = origin.filter(|_| !text.is_empty());
        self.pieces
            .extend(origin.map(|origin| Piece { own, origin }));
    }

    /// Appends a part of another text. What has no origin there gets `default_origin`.
    pub fn push_part(&mut self, other: &Self, part: Span, default_origin: Option<Span>) {
        let mut done = part.start;
        for piece in other.pieces_in(part) {
            let start = piece.own.start.max(part.start);
            let end = piece.own.end.min(part.end);
            self.push(&other.text[done..start], default_origin);
            self.push(&other.text[start..end], Some(piece.origin_of(part)));
            done = end;
        }
        self.push(&other.text[done..part.end], default_origin);
    }

    /// Appends another text. What has no origin there gets `default_origin`.
    pub fn append(&mut self, other: &Self, default_origin: Option<Span>) {
        self.push_part(other, Span::new(0, other.text.len()), default_origin);
    }

    pub fn part(&self, part: Span) -> Self {
        let mut traced = Self::default();
        traced.push_part(self, part, None);
        traced
    }

    /// Changes each part by itself, so that it keeps its origin.
    pub fn mapped(&self, change: impl Fn(&str) -> String) -> Self {
        let mut changed = Self::default();
        let mut done = 0;
        for Piece { own, origin } in &self.pieces {
            changed.push(&change(&self.text[done..own.start]), None);
            changed.push(&change(&self.text[own.start..own.end]), Some(*origin));
            done = own.end;
        }
        changed.push(&change(&self.text[done..]), None);
        changed
    }

    /// The parts between the occurrences of `separator`.
    pub fn split<'a>(&'a self, separator: &'a str) -> impl Iterator<Item = Self> {
        let mut start = 0;
        self.text.split(separator).map(move |text| {
            let place = Span::new(start, start + text.len());
            start = place.end + separator.len();
            self.part(place)
        })
    }

    /// Where the pieces of a part were written. For an empty part, the piece at its place.
    pub fn origins(&self, part: Span) -> impl Iterator<Item = Span> {
        let searched = Span::new(part.start, part.end.max(part.start + 1));
        let pieces = self.pieces_in(searched);
        pieces.map(move |piece| piece.origin_of(part))
    }

    fn pieces_in(&self, part: Span) -> impl Iterator<Item = Piece> {
        let first = self
            .pieces
            .partition_point(|piece| piece.own.end <= part.start);
        let pieces = self.pieces[first..].iter().copied();
        pieces.take_while(move |piece| piece.own.start < part.end)
    }
}
