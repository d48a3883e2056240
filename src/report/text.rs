//! The format for people: tables, then findings as miette draws them, then one summary line.
//!
//! This is the only file that uses miette. The source lines that it shows come from the masked
//! text, never from the file itself.

use super::excerpt::{CONTEXT_LINES, Excerpt, may_have_unmarked_secret};
use super::folded::lines_text;
use super::screen::Screen;
use super::wrap::{wrapped, wrapped_line};
use super::{
    Diagnostic, File, FindingLocation, Label, Renderer, Report, Section, Severity, Style,
    mask_and_escape, screen, table,
};
use crate::advice::Advice;
use crate::config::Span;
use crate::visible;
use miette::{
    GraphicalReportHandler, GraphicalTheme, LabeledSpan, MietteError, MietteSpanContents,
    SourceCode, SourceSpan, SpanContents, ThemeCharacters, ThemeStyles,
};
use std::fmt::{self, Display, Write};

/// Excerpts of this many bytes or more are left out. Otherwise a file with one endless line would
/// be printed again for each of its findings.
const MAX_EXCERPT_BYTES: usize = 16 * 1024;

/// If a related place is at most this many lines away from the finding, one excerpt shows both.
const MAX_LINES_BETWEEN: usize = 12;

pub(super) static RENDERER: Renderer = Renderer {
    render,
    findings: |report, style| {
        let mut out = String::new();
        // Writing into a string cannot fail.
        let _ = write_findings(report, style, &mut out);
        out
    },
};

fn render(report: &Report, style: Style, out: &mut dyn Write) -> fmt::Result {
    if !style.quiet {
        if let Some(screen) = &report.screen {
            write_verdict(screen, style, out)?;
        }
        for section in &report.sections {
            write_section(&mask_section(section, report.shows_secrets), style, out)?;
        }
    }

    report.write_pieces(out)?;
    write_findings(report, style, out)?;
    report.notes.render(report, style, out)?;

    if style.quiet {
        return Ok(());
    }
    for section in &report.details {
        write_section(&mask_section(section, report.shows_secrets), style, out)?;
    }
    if !report.summary.is_empty() {
        write_line(&mask_and_escape(&report.summary), style, out)?;
    }
    if style.is_terminal {
        return write_end(report, style, out);
    }
    if let Some(next) = &report.next {
        writeln!(out, "{}", mask_and_escape(&next.to_string()))?;
    }
    Ok(())
}

fn write_verdict(screen: &Screen, style: Style, out: &mut dyn Write) -> fmt::Result {
    if style.is_terminal {
        screen.write_verdict(style, out)?;
    } else {
        let lines = screen.lines.iter().map(|line| mask_and_escape(line));
        let lines: Vec<String> = lines.collect();
        writeln!(out, "{}", bold(style, &lines.join("\n")))?;
    }
    writeln!(out)
}

/// Writes the end of a screen: the reasons, what to do, and the command for it on the last line.
fn write_end(report: &Report, style: Style, out: &mut dyn Write) -> fmt::Result {
    let mut end = String::new();
    let mut command = None;
    if let Some(screen) = &report.screen {
        // Otherwise the findings have already said it all.
        if report.hides_findings {
            screen.write_reasons(style, &mut end)?;
        }
        command = screen.advice.as_ref().and_then(|a| a.command.as_ref());
    }

    if let Some(command) = command {
        if !end.is_empty() {
            end.push('\n');
        }
        screen::write_command(command, &mut end)?;
    }

    screen::write_commands(&report.commands, style, &mut end)?;
    if let Some(next) = &report.next {
        if !report.commands.is_empty() {
            end.push('\n');
        }
        screen::write_next(next, style, &mut end)?;
    }

    if !report.summary.is_empty() && !end.is_empty() {
        writeln!(out)?;
    }
    out.write_str(&end)
}

/// Writes a bold line. On a terminal it is wrapped.
fn write_line(line: &str, style: Style, out: &mut dyn Write) -> fmt::Result {
    if !style.is_terminal {
        return writeln!(out, "{}", bold(style, line));
    }
    for line in wrapped_line(line, style.width) {
        writeln!(out, "{}", bold(style, &line))?;
    }
    Ok(())
}

fn write_section(section: &Section, style: Style, out: &mut dyn Write) -> fmt::Result {
    let has_title = !section.title.is_empty();
    if has_title {
        for line in std::iter::once(&section.title).chain(&section.more) {
            write_line(line, style, out)?;
        }
    }

    let lines = table::lines(section, style);
    if has_title && !lines.is_empty() {
        writeln!(out)?;
    }
    for line in lines {
        writeln!(out, "{line}")?;
    }

    if !section.footer.is_empty() {
        write_footer(&section.footer, style, out)?;
    }
    writeln!(out)
}

fn write_footer(footer: &str, style: Style, out: &mut dyn Write) -> fmt::Result {
    if !style.is_terminal {
        return writeln!(out, "  {footer}");
    }
    for line in wrapped(footer, style.width, "  ", "  ") {
        writeln!(out, "{line}")?;
    }
    Ok(())
}

/// Escapes line breaks in every cell, and masks secrets unless the user asked to see them.
fn mask_section(section: &Section, shows_secrets: bool) -> Section {
    let mask = |text: &String| {
        if shows_secrets {
            visible::line(text).into_owned()
        } else {
            mask_and_escape(text)
        }
    };
    let mask_all = |texts: &Vec<String>| texts.iter().map(mask).collect();

    Section {
        title: mask(&section.title),
        more: mask_all(&section.more),
        header: mask_all(&section.header),
        rows: section.rows.iter().map(mask_all).collect(),
        footer: mask(&section.footer),
        is_list: section.is_list,
        widths: section.widths.clone(),
    }
}

fn bold(style: Style, text: &str) -> String {
    if style.color {
        format!("\u{1b}[1m{text}\u{1b}[0m")
    } else {
        text.to_owned()
    }
}

fn write_findings(report: &Report, style: Style, out: &mut dyn Write) -> fmt::Result {
    if report.hides_findings {
        return Ok(());
    }
    let handler = miette_handler(style);
    for finding in &report.diagnostics {
        write_finding(report, finding, &handler, out)?;
    }
    Ok(())
}

fn miette_handler(style: Style) -> GraphicalReportHandler {
    let characters = ThemeCharacters {
        error: "error".into(),
        warning: "warning".into(),
        advice: "info".into(),
        ..ThemeCharacters::unicode()
    };
    let styles = if style.color {
        ThemeStyles::ansi()
    } else {
        ThemeStyles::none()
    };

    GraphicalReportHandler::new_themed(GraphicalTheme { characters, styles })
        .with_width(style.width)
        .with_links(false)
        .with_wrap_lines(true)
        .with_break_words(false)
        // Keys contain many hyphens. They stay on one line, so that users can search and copy them.
        .with_word_splitter(textwrap::WordSplitter::NoHyphenation)
        .with_word_separator(textwrap::WordSeparator::AsciiSpace)
}

fn write_finding(
    report: &Report,
    finding: &Diagnostic,
    handler: &GraphicalReportHandler,
    out: &mut dyn Write,
) -> fmt::Result {
    let mut text = String::new();
    handler.render_report(&mut text, &Snippet::new(report, finding))?;
    // miette adds blank lines and trailing spaces. One blank line between findings is enough.
    for line in text.trim_matches('\n').lines() {
        writeln!(out, "{}", line.trim_end())?;
    }

    if let Some(command) = command_below_help(finding) {
        // Not wrapped, however long it is, so that users can copy it.
        writeln!(out, "        {command}")?;
    }

    // Places that are near belong to the excerpt.
    let related = finding.related.iter();
    let distant: Vec<&Label> = related
        .filter(|label| !is_near(report, finding, label))
        .collect();
    for labels in distant.chunk_by(|a, b| have_same_note(a, b)) {
        match labels {
            [label] => write_distant_label(report, label, out)?,
            _ => write_distant_lines(report, labels, out)?,
        }
    }
    writeln!(out)
}

/// True for two places in one file about which the report says the same.
fn have_same_note(a: &Label, b: &Label) -> bool {
    let file = |label: &Label| label.site.in_file().map(|(file, _)| file);
    file(a).is_some() && file(a) == file(b) && a.note == b.note
}

/// `  note: conf/flink-conf.yaml, lines 32, 48 and 64: ignored, too`
fn write_distant_lines(report: &Report, labels: &[&Label], out: &mut dyn Write) -> fmt::Result {
    let Some((file, _)) = labels.first().and_then(|label| label.site.in_file()) else {
        return Ok(());
    };
    let source = &report.files[file].source;
    let spans = labels.iter().filter_map(|label| label.site.span());
    let lines = spans.map(|span| source.position(span.start).line).collect();

    let (name, note) = (
        mask_and_escape(&source.name),
        mask_and_escape(&labels[0].note),
    );
    writeln!(out, "  note: {name}, {}: {note}", lines_text(&lines))
}

/// Writes a related place on a line of its own.
fn write_distant_label(report: &Report, label: &Label, out: &mut dyn Write) -> fmt::Result {
    let note = mask_and_escape(&label.note);

    match &label.site {
        FindingLocation::Znode(path) | FindingLocation::Stored(path) => {
            writeln!(out, "  note: {}: {note}", mask_and_escape(path))
        }
        FindingLocation::File { file, span } => {
            let source = &report.files[*file].source;
            let name = mask_and_escape(&source.name);
            match span {
                Some(span) => {
                    let start = source.position(span.start);
                    writeln!(
                        out,
                        "  note: {name}:{}:{}: {note}",
                        start.line, start.column
                    )
                }
                None => writeln!(out, "  note: {name}: {note}"),
            }
        }
    }
}

/// True if both places are in the same file and close enough for one excerpt.
fn is_near(report: &Report, finding: &Diagnostic, label: &Label) -> bool {
    let (Some((file, Some(span))), Some((label_file, Some(label_span)))) =
        (finding.site.in_file(), label.site.in_file())
    else {
        return false;
    };
    let line_of = |span: Span| report.files[file].source.position(span.start).line;
    file == label_file && line_of(span).abs_diff(line_of(label_span)) <= MAX_LINES_BETWEEN
}

/// The help of a finding as miette shows it. It ends with a colon if [`command_below_help`]
/// follows.
fn help_text(finding: &Diagnostic) -> Option<String> {
    let Advice { text, command } = finding.help.as_ref()?;
    match command {
        Some(command) if text.is_empty() => Some(mask_and_escape(command)),
        Some(_) => Some(mask_and_escape(text) + ":"),
        None => (!text.is_empty()).then(|| mask_and_escape(text)),
    }
}

/// The command of the help, unless it is the whole help.
fn command_below_help(finding: &Diagnostic) -> Option<String> {
    let Advice { text, command } = finding.help.as_ref()?;
    let command = command.as_deref().filter(|_| !text.is_empty())?;
    Some(mask_and_escape(command))
}

/// A finding in the form that miette needs.
#[derive(Debug)]
struct Snippet<'a> {
    finding: &'a Diagnostic,
    message: String,
    help: Option<String>,
    excerpt: Option<Excerpt>,
    labels: Vec<LabeledSpan>,
}

impl<'a> Snippet<'a> {
    fn new(report: &Report, finding: &'a Diagnostic) -> Self {
        let (rule, message) = (finding.rule, mask_and_escape(&finding.message.to_string()));
        let (file, span) = match &finding.site {
            FindingLocation::Znode(path) | FindingLocation::Stored(path) => {
                let message = format!("[{rule}] {message}\n{}", mask_and_escape(path));
                return Self::without_excerpt(finding, message);
            }
            FindingLocation::File { file, span } => (&report.files[*file], *span),
        };

        let name = mask_and_escape(&file.source.name);
        let Some(span) = span else {
            return Self::without_excerpt(finding, format!("[{rule}] {name}: {message}"));
        };

        let labels = labels(report, finding, file, span);
        let Some(excerpt) = excerpt(file, &name, span, &labels) else {
            let start = file.source.position(span.start);
            let message = format!("[{rule}] {message}\n{name}:{}:{}", start.line, start.column);
            return Self::without_excerpt(finding, message);
        };
        let labels = labels.iter().map(|label| shown_label(&excerpt, label));
        let labels = labels.collect();

        Self {
            excerpt: Some(excerpt),
            labels,
            ..Self::without_excerpt(finding, format!("[{rule}] {message}"))
        }
    }

    fn without_excerpt(finding: &'a Diagnostic, message: String) -> Self {
        Self {
            finding,
            message,
            help: help_text(finding),
            excerpt: None,
            labels: Vec::new(),
        }
    }
}

/// The notes inside of the excerpt: one for the finding itself, and one for each related place
/// nearby.
fn labels(report: &Report, finding: &Diagnostic, file: &File, span: Span) -> Vec<LabeledSpan> {
    let note = (!finding.note.is_empty()).then(|| mask_and_escape(&finding.note));
    let mut labels = vec![LabeledSpan::new_primary_with_span(
        note,
        masked_span(file, span),
    )];

    for label in &finding.related {
        if let Some(span) = label.site.span()
            && is_near(report, finding, label)
        {
            // Below several secrets, for example, one note says it all.
            let is_new = label.note != finding.note;
            let note = is_new.then(|| mask_and_escape(&label.note));
            labels.push(LabeledSpan::new_with_span(note, masked_span(file, span)));
        }
    }
    labels
}

/// The lines around a finding and its labels. `None` if they are too long to be shown.
fn excerpt(file: &File, name: &str, span: Span, labels: &[LabeledSpan]) -> Option<Excerpt> {
    let starts = labels.iter().map(LabeledSpan::offset);
    let ends = labels.iter().map(|label| label.offset() + label.len());
    let start = starts.min().unwrap_or(0);
    let end = ends.max().unwrap_or(start);

    let masked = &file.shown().text;
    let finding_start = masked_span(file, span).offset();
    let lines_before_finding = masked
        .get(start..finding_start)
        .map_or(0, |text| text.matches('\n').count());
    let position = file.source.position(span.start);
    let start_line = position.line.saturating_sub(lines_before_finding);

    let shows_one_line = file.has_replaced_values || may_have_unmarked_secret(masked);
    let context_lines = if shows_one_line { 0 } else { CONTEXT_LINES };
    let mut excerpt = Excerpt::new(name, masked, start..end, start_line, context_lines);
    if excerpt.text.trim_end().contains('\n') && shows_one_line {
        return None;
    }

    excerpt.column = position.column.saturating_sub(1);
    (excerpt.text.len() < MAX_EXCERPT_BYTES).then_some(excerpt)
}

/// A label at the place that it has after characters were replaced by escapes.
fn shown_label(excerpt: &Excerpt, label: &LabeledSpan) -> LabeledSpan {
    let start = excerpt.shown_offset(label.offset());
    let end = excerpt.shown_offset(label.offset() + label.len());
    let (text, span) = (label.label().map(str::to_owned), (start, end - start));
    if label.primary() {
        LabeledSpan::new_primary_with_span(text, span)
    } else {
        LabeledSpan::new_with_span(text, span)
    }
}

/// Converts a span of the file to a span of the masked text. It ends at the end of the first line.
fn masked_span(file: &File, span: Span) -> SourceSpan {
    let text = file.source.text.get(span.start..span.end).unwrap_or("");
    let end = span.start + text.find(['\n', '\r']).unwrap_or(text.len());

    let masked = file.shown();
    let (masked_start, masked_end) = (masked.offset(span.start), masked.offset(end));
    // An end inside of a secret becomes the start of its mask.
    (masked_start, masked_end.saturating_sub(masked_start)).into()
}

impl Display for Snippet<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.message)
    }
}

impl std::error::Error for Snippet<'_> {}

impl miette::Diagnostic for Snippet<'_> {
    fn severity(&self) -> Option<miette::Severity> {
        Some(match self.finding.severity {
            Severity::Error => miette::Severity::Error,
            Severity::Warning => miette::Severity::Warning,
            Severity::Info => miette::Severity::Advice,
        })
    }

    fn help<'b>(&'b self) -> Option<Box<dyn Display + 'b>> {
        self.help
            .as_ref()
            .map(|help| -> Box<dyn Display + 'b> { Box::new(help) })
    }

    fn source_code(&self) -> Option<&dyn miette::SourceCode> {
        self.excerpt
            .as_ref()
            .map(|excerpt| -> &dyn miette::SourceCode { excerpt })
    }

    fn labels(&self) -> Option<Box<dyn Iterator<Item = LabeledSpan> + '_>> {
        (!self.labels.is_empty()).then(|| -> Box<dyn Iterator<Item = LabeledSpan>> {
            Box::new(self.labels.iter().cloned())
        })
    }
}

/// Lets miette use offsets and line numbers of the whole text, although it only gets a part.
impl SourceCode for Excerpt {
    fn read_span<'a>(
        &'a self,
        span: &SourceSpan,
        lines_before: usize,
        lines_after: usize,
    ) -> Result<Box<dyn SpanContents<'a> + 'a>, MietteError> {
        let start = span
            .offset()
            .checked_sub(self.offset)
            .ok_or(MietteError::OutOfBounds)?;

        let contents =
            self.text
                .as_str()
                .read_span(&(start, span.len()).into(), lines_before, lines_after)?;
        let span_in_whole_text = (
            contents.span().offset() + self.offset,
            contents.span().len(),
        );

        // miette asks without lines around only for the place in the heading.
        let column = if lines_before == 0 {
            self.column
        } else {
            contents.column()
        };
        Ok(Box::new(MietteSpanContents::new_named(
            self.name.clone(),
            contents.data(),
            span_in_whole_text.into(),
            contents.line() + self.line,
            column,
            contents.line_count(),
        )))
    }
}
