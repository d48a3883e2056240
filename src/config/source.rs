//! The text of a file, with the lines and columns of its parts.

pub use super::span::Span;
use super::traced_text::TracedText;
use std::sync::Arc;

/// A place as people read it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Position {
    /// Line, from 1.
    pub line: usize,
    /// Column, from 1, in Unicode characters.
    pub column: usize,
}

/// The name of a file, as the user gave it, and its decoded text. Copies share the text, because
/// one file can contain many configurations.
#[derive(Debug, Clone)]
pub struct Source(Arc<Text>);

impl std::ops::Deref for Source {
    type Target = Text;

    fn deref(&self) -> &Text {
        &self.0
    }
}

/// The content of a [`Source`].
#[derive(Debug)]
pub struct Text {
    /// The path in messages.
    pub name: String,
    /// The decoded text. Spans are places in it.
    pub text: String,
    /// The first byte of each line.
    line_starts: Vec<usize>,
    /// The files of a joined text. Empty for the text of one file.
    joined_files: Vec<JoinedFile>,
    /// `None` unless the text was made from templates.
    rendering: Option<Arc<Rendering>>,
}

/// A text that was made from the templates and values of a chart, or from the files of an overlay.
#[derive(Debug)]
pub struct Rendering {
    /// Its origins are places in `files`.
    pub text: TracedText,
    /// The files of the chart as a joined text.
    pub files: Source,
    /// The places of the default values that other files replace.
    pub replaced: Vec<Span>,
    /// The file whose values were put on top of the default values, or the kustomization.
    pub values_file: Option<String>,
    /// The files that `values_file` names: `valueFiles` of Argo CD, or all files of an overlay.
    pub used_files: Vec<String>,
}

impl Rendering {
    /// Where a part of the text was written, or else where it begins.
    fn origin(&self, span: Span) -> Option<Span> {
        // Indentation and punctuation from `toYaml` belong to what follows them.
        let following = Span::new(span.start, self.text.as_str().len());
        let first = self.text.origins(span).next();
        let first = first.or_else(|| self.text.origins(following).next())?;

        // `key: {{ .Values.a }}` ends in another file, so its line is taken.
        let last = self.text.origins(span).last().unwrap_or(first);
        let line_end = self.files.line_at(first.start).end.max(first.start);
        let is_in_line = (first.start..=line_end).contains(&last.end);
        let end = if is_in_line { last.end } else { line_end };
        let [start, end] = [first.start, end].map(|at| floor_boundary(&self.files.text, at));
        Some(Span::new(start, end))
    }
}

/// A file in a joined text.
#[derive(Debug)]
struct JoinedFile {
    name: String,
    /// The place of its first byte in the joined text.
    start: usize,
}

impl Source {
    /// Finds the lines of a text. LF, CR and CR LF end a line, as in Java's `readLine`.
    pub fn new(name: impl Into<String>, decoded: impl Into<String>) -> Self {
        let text = decoded.into();
        let line_starts = line_spans(&text).map(|span| span.start).collect();
        Self(Arc::new(Text {
            name: name.into(),
            text,
            line_starts,
            joined_files: Vec::new(),
            rendering: None,
        }))
    }

    /// What a chart renders. Positions are those in its files, and `name` is one of the templates.
    pub fn rendered(name: impl Into<String>, rendering: Arc<Rendering>) -> Self {
        let text = rendering.text.as_str().to_owned();
        Self(Arc::new(Text {
            name: name.into(),
            line_starts: line_spans(&text).map(|span| span.start).collect(),
            text,
            joined_files: Vec::new(),
            rendering: Some(rendering),
        }))
    }

    /// Several files as one text, one after the other. Positions are still those in the files.
    pub fn joined(name: impl Into<String>, sources: &[Self]) -> Self {
        let mut text = String::new();
        let mut joined_files = Vec::new();
        for source in sources {
            joined_files.push(JoinedFile {
                name: source.name.clone(),
                start: text.len(),
            });
            text.push_str(&source.text);
            text.push('\n');
        }

        let line_starts = line_spans(&text).map(|span| span.start).collect();
        Self(Arc::new(Text {
            name: name.into(),
            text,
            line_starts,
            joined_files,
            rendering: None,
        }))
    }
}

impl Text {
    /// The line and column of a byte offset. An offset after the end counts as the end.
    pub fn position(&self, offset: usize) -> Position {
        if let Some((files, origin)) = self.origin(Span::new(offset, offset)) {
            return files.position(origin.start);
        }

        let at = floor_boundary(&self.text, offset);
        let line = self
            .line_starts
            .partition_point(|&start| start <= at)
            .max(1);
        let start = self.line_starts.get(line - 1).copied().unwrap_or(0);
        let before = self.text.get(start..at).unwrap_or("");

        // A byte order mark has no column, because editors do not show it.
        let column = before.chars().filter(|&c| c != '\u{feff}').count() + 1;

        let file_start = self.joined_file(at).map_or(0, |(_, file)| file.start);
        let lines_before = self
            .line_starts
            .partition_point(|&start| start < file_start);
        Position {
            line: line - lines_before,
            column,
        }
    }

    /// `line 9`, or `common/values.yaml, line 9` for a joined text.
    pub fn line_text(&self, offset: usize) -> String {
        if let Some((files, origin)) = self.origin(Span::new(offset, offset)) {
            return files.line_text(origin.start);
        }

        let line = self.position(offset).line;
        match self.joined_file(offset) {
            Some((_, file)) => format!("{}, line {line}", file.name),
            None => format!("line {line}"),
        }
    }

    /// Where each file of a joined text stands.
    pub fn joined_spans(&self) -> impl Iterator<Item = Span> {
        let starts = self.joined_files.iter().map(|file| file.start);
        let next_starts = starts.clone().skip(1).chain([self.text.len()]);
        starts
            .zip(next_starts)
            .map(|(start, next)| Span::new(start, next.saturating_sub(1)))
    }

    /// The line with a byte offset, without its end.
    pub fn line_at(&self, offset: usize) -> Span {
        let count = self.line_starts.partition_point(|&start| start <= offset);
        let start = self.line_starts[..count].last().copied().unwrap_or(0);
        let length = line_spans(&self.text[start..]).next().map_or(0, Span::len);
        Span::new(start, start + length)
    }

    /// True if the text was made from templates.
    pub const fn is_rendered(&self) -> bool {
        self.rendering.is_some()
    }

    /// True if a part of a rendered text has a default value that another file replaces.
    pub fn has_replaced_value(&self, span: Span) -> bool {
        self.rendering.as_ref().is_some_and(|rendering| {
            rendering.text.origins(span).any(|origin| {
                let mut replaced = rendering.replaced.iter();
                replaced.any(|value| (value.start..value.end).contains(&origin.start))
            })
        })
    }

    /// See [`Rendering::used_files`].
    pub fn used_files(&self) -> &[String] {
        self.rendering
            .as_ref()
            .map_or(&[], |rendering| &rendering.used_files)
    }

    /// For a rendered chart, the file whose values were put on top of the default values.
    pub fn values_file(&self) -> Option<&str> {
        self.rendering.as_ref()?.values_file.as_deref()
    }

    /// For a part of a rendered text that comes from a file such as `_helpers.tpl`, the beginning of the
    /// nearest line that a template has written. Many templates can include one helper.
    pub fn line_that_includes(&self, span: Span) -> Option<Span> {
        const MOST_LINES: usize = 20;

        let files = &self.rendering.as_ref()?.files.joined_files;
        let is_of_helper = |span: Span| {
            let file = self
                .place_in_file(span)
                .and_then(|(index, _)| files.get(index));
            file.is_some_and(|file| file.name.contains("templates/_"))
        };
        let count = self
            .line_starts
            .partition_point(|start| *start <= span.start);
        let starts = self.line_starts[..count].iter().rev().take(MOST_LINES);
        let mut first_words = starts.filter_map(|start| {
            let line = self.slice(self.line_at(*start));
            let word = line.split_whitespace().next()?;
            let start = start + line.len() - line.trim_start().len();
            Some(Span::new(start, start + word.len()))
        });
        is_of_helper(span).then(|| first_words.find(|word| !is_of_helper(*word)))?
    }

    /// For a part of a rendered text such as `"{{ .Values.a }}"`, which begins in a template: the index
    /// of the file with its first value, and the place there.
    pub fn inserted_value(&self, span: Span) -> Option<(usize, Span)> {
        let Rendering { text, files, .. } = self.rendering.as_deref()?;
        let mut names = files.joined_files.iter().map(|file| &file.name);
        let chart = names.find_map(|name| name.strip_suffix("Chart.yaml"))?;
        let templates = format!("{chart}templates/");
        let is_in_template =
            |(index, _): &(usize, Span)| files.joined_files[*index].name.starts_with(&templates);
        let in_line = Span::new(
            span.start,
            span.end.min(self.line_at(span.start).end).max(span.start),
        );

        let mut places = text.origins(in_line).filter_map(|origin| {
            let [start, end] = [origin.start, origin.end].map(|at| floor_boundary(&files.text, at));
            files.place_in_file(Span::new(start, end))
        });
        places.next().filter(is_in_template)?;
        places.find(|place| !is_in_template(place))
    }

    /// For a rendered text, the joined files and the place in them.
    fn origin(&self, span: Span) -> Option<(&Source, Span)> {
        let rendering = self.rendering.as_ref()?;
        Some((&rendering.files, rendering.origin(span)?))
    }

    /// The name of the file in which a part of a rendered text was written, or else the name of the
    /// text.
    pub fn file_of(&self, span: Option<Span>) -> &str {
        let origin = span.and_then(|span| self.origin(span));
        let file = origin.and_then(|(files, place)| files.joined_file(place.start));
        file.map_or(&self.name, |(_, file)| &file.name)
    }

    /// For a joined or rendered text, the index of the file whose name it has.
    pub fn own_file_index(&self) -> usize {
        let rendering = self.rendering.as_ref();
        let files = rendering.map_or(&self.joined_files, |found| &found.files.joined_files);
        let index = files.iter().position(|file| file.name == self.name);
        index.unwrap_or(0)
    }

    /// For a place in a joined or rendered text, the index of the file and the place in it.
    pub fn place_in_file(&self, span: Span) -> Option<(usize, Span)> {
        if let Some((files, origin)) = self.origin(span) {
            return files.place_in_file(origin);
        }

        let (index, file) = self.joined_file(span.start)?;
        let end = span.end.saturating_sub(file.start);
        Some((index, Span::new(span.start - file.start, end)))
    }

    fn joined_file(&self, offset: usize) -> Option<(usize, &JoinedFile)> {
        let files = &self.joined_files;
        let index = files.partition_point(|file| file.start <= offset);
        let index = index.checked_sub(1)?;
        Some((index, &files[index]))
    }

    /// The text of a span. Empty if the text does not have this span.
    pub fn slice(&self, span: Span) -> &str {
        self.text.get(span.start..span.end).unwrap_or("")
    }
}

/// The start of the character that contains the byte `offset`.
pub fn floor_boundary(text: &str, offset: usize) -> usize {
    let mut at = offset.min(text.len());
    while !text.is_char_boundary(at) {
        at -= 1;
    }
    at
}

/// The lines of a text without their line ends, which are LF, CR or CR LF as in
/// `BufferedReader.readLine`.
pub fn line_spans(text: &str) -> impl Iterator<Item = Span> {
    let bytes = text.as_bytes();
    let mut at = 0;
    std::iter::from_fn(move || {
        if at >= bytes.len() {
            return None;
        }

        let start = at;
        let length = memchr::memchr2(b'\n', b'\r', &bytes[start..]);
        let end = length.map_or(bytes.len(), |length| start + length);

        at = match (bytes.get(end), bytes.get(end + 1)) {
            (Some(b'\r'), Some(b'\n')) => end + 2,
            (Some(_), _) => end + 1,
            (None, _) => end,
        };

        Some(Span::new(start, end))
    })
}

#[cfg(test)]
mod tests {
    use super::{Source, Span, line_spans};

    #[test]
    fn lines_end_at_lf_cr_and_crlf() {
        let text = "a\nb\rc\r\nd";
        let lines: Vec<&str> = line_spans(text).map(|s| &text[s.start..s.end]).collect();
        assert_eq!(lines, ["a", "b", "c", "d"]);
    }

    #[test]
    fn places_in_a_joined_text_are_those_of_the_files() {
        let files = [Source::new("a", "x\ny"), Source::new("b", "u\r\nvw\n")];
        let joined = Source::joined("both", &files);
        let start = joined.text.find("vw").expect("present");
        assert_eq!(joined.line_text(start), "b, line 2");
        assert_eq!(joined.position(start + 1).column, 2);
        assert_eq!(joined.line_text(2), "a, line 2");
        let place = joined.place_in_file(Span::new(start, start + 2));
        assert_eq!(place, Some((1, Span::new(3, 5))));
    }

    #[test]
    fn columns_count_characters() {
        let source = Source::new("x", "# жж\nключ: v\n");
        let at = source.text.find('v').expect("present");
        let position = source.position(at);
        assert_eq!((position.line, position.column), (2, 7));
        assert_eq!(source.position(9_999).line, 2);
    }
}
