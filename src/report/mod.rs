//! The output of fctl: findings, tables, and one renderer for each output format.
//!
//! Not here: the texts of a command, which are in its own folder below `commands`.
//!
//! Commands return a [`Report`]. Renderers depend on reports, never on commands.

mod concise;
pub mod diagnostic;
mod excerpt;
pub mod fingerprint;
pub mod folded;
mod github;
mod gitlab;
pub mod json;
mod junit;
pub mod nagios;
pub mod prometheus;
mod sarif;
pub mod screen;
pub mod services;
pub mod table;
mod text;
pub(crate) mod wrap;

pub use diagnostic::{
    Diagnostic, FileId, FindingLocation, Fix, Label, Message, RuleDescription, Severity,
};

use crate::advice::Advice;
use crate::config::ignore_comments::IgnoreComments;
use crate::config::manifest::argument_secrets;
use crate::config::secrets::{self, Masked};
use crate::config::{Config, Source, Span};
use crate::error::Error;
use crate::flink::job_file::{JobLanguage, QueryText};
use crate::visible;
use services::Services;
use std::borrow::Cow;
use std::fmt::Write;
use std::sync::{Arc, OnceLock};

/// Masks the secrets in a text, and escapes its line breaks so that it stays on one line.
pub fn mask_and_escape(text: &str) -> String {
    match secrets::text(text) {
        Cow::Borrowed(text) => visible::line(text).into_owned(),
        Cow::Owned(text) => visible::line(&text).into_owned(),
    }
}

/// An error and its help, for standard error. On a terminal, the command that helps stands alone on
/// the last line. Elsewhere, the error and the help have one line each.
pub fn error_text(error: &Error, style: Style) -> String {
    let message = match error {
        // Masked separately. Otherwise the path would look like the key of a value that follows it.
        Error::Path { path, reason, .. } => {
            format!("{}: {}", mask_and_escape(path), mask_and_escape(reason))
        }
        other => mask_and_escape(&other.to_string()),
    };
    let mut lines = vec![format!("error: {message}")];
    if let Error::Unreachable { details, .. } = error {
        let details = details.iter().map(|line| mask_and_escape(line));
        lines.extend(details.map(|line| format!("  {line}")));
    }

    let advice = error.advice().filter(|advice| !advice.is_empty());
    if !style.is_terminal {
        let help = advice.map(|advice| mask_and_escape(&advice.to_string()));
        lines.extend(help.map(|help| format!("  = help: {help}")));
        return lines.join("\n") + "\n";
    }

    let lines = lines.iter();
    let mut text = String::new();
    for line in lines.flat_map(|line| wrap::wrapped_line(line, style.width)) {
        text.push_str(&line);
        text.push('\n');
    }
    if let Some(advice) = advice {
        text.push('\n');
        // Writing into a string cannot fail.
        let _ = screen::write_next(advice, style, &mut text);
    }
    text
}

/// A file that findings refer to, with its original and its masked text. Clones share both texts.
#[derive(Debug, Clone)]
pub struct File {
    /// The original text and its name.
    pub source: Source,
    /// The name in formats for programs. They can open the file from another directory than fctl.
    pub name: String,
    /// True if other files can replace its values. fctl does not see whether those were secrets.
    pub has_replaced_values: bool,
    /// Where the configuration has secret values.
    secrets: Arc<[Span]>,
    /// Computed when it is first needed.
    masked: Arc<OnceLock<Masked>>,
    shown: Arc<OnceLock<Masked>>,
    /// Read when they are first needed.
    comments: Arc<OnceLock<IgnoreComments>>,
    services: Arc<OnceLock<Services>>,
}

impl File {
    /// `config` is the configuration that was read from `source`.
    pub fn new(source: &Source, config: &Config) -> Self {
        Self {
            source: source.clone(),
            name: source.name.trim_start_matches("./").to_owned(),
            has_replaced_values: false,
            secrets: secrets::values(config).into(),
            masked: Arc::default(),
            shown: Arc::default(),
            comments: Arc::default(),
            services: Arc::default(),
        }
    }

    /// The ignore comments of the whole file.
    pub fn comments(&self) -> &IgnoreComments {
        let read = || IgnoreComments::read(&self.source.text);
        self.comments.get_or_init(read)
    }

    /// The services of a compose file or a manifest.
    pub fn services(&self) -> &Services {
        let read = || Services::read(&self.source.text);
        self.services.get_or_init(read)
    }

    /// The text without secrets. Most files are never shown, so it is only computed on demand.
    pub fn masked(&self) -> &Masked {
        self.masked.get_or_init(|| {
            let spans = secrets::spans(&self.source, &self.secrets);
            Masked::new(&self.source.text, &spans)
        })
    }

    /// The text without secrets, with all of its lines. Stored fingerprints depend on [`Self::masked`].
    pub fn shown(&self) -> &Masked {
        self.shown.get_or_init(|| {
            let text = &self.source.text;
            // The search for secrets in YAML would take Python's `pass` for a key.
            if let Some(language) = JobLanguage::of_job(&self.source.name, text.as_bytes()) {
                return Masked::line_by_line(
                    text,
                    &language.possible_secrets(text, QueryText::Aliases),
                );
            }

            let known = [
                &self.secrets[..],
                &argument_secrets(text),
                &secrets::command_secrets(text),
                &secrets::likely_secrets(text),
            ]
            .concat();
            let spans = secrets::spans(&self.source, &known);
            Masked::line_by_line(&self.source.text, &spans)
        })
    }
}

/// A check that was not made, and the reason.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Skipped {
    /// The rule, or the path that was not checked.
    pub check: String,
    pub reason: String,
}

/// A part of the text output: a title and a table below it.
#[derive(Debug, Clone, Default)]
pub struct Section {
    /// Empty if there is no title.
    pub title: String,
    /// Further lines of the title.
    pub more: Vec<String>,
    /// The names of the columns. Empty if there are none.
    pub header: Vec<String>,
    pub rows: Vec<Vec<String>>,
    /// A line below the table. Empty if there is none.
    pub footer: String,
    /// True if each row stays on one line: its first two cells in columns, and the others as a list
    /// that ends where the line does. There is no header then.
    pub is_list: bool,
    /// The width of each column, padding included. Empty to choose the widths by the cells, which
    /// also happens if the output is too narrow for these widths.
    pub widths: Vec<usize>,
}

impl Section {
    /// A table with named columns.
    pub fn table(
        header: impl IntoIterator<Item = impl Into<String>>,
        rows: impl IntoIterator<Item = Vec<String>>,
    ) -> Self {
        Self {
            header: header.into_iter().map(Into::into).collect(),
            ..Self::rows(rows)
        }
    }

    /// A table without a header.
    pub fn rows(rows: impl IntoIterator<Item = Vec<String>>) -> Self {
        Self {
            rows: rows.into_iter().collect(),
            ..Self::default()
        }
    }

    /// Sentences that are wrapped to the width of the output.
    pub fn paragraph(text: impl Into<String>) -> Self {
        Self::rows([vec![text.into()]])
    }

    /// A section without a table. A line break inside of a line is escaped.
    pub fn of_lines(lines: impl IntoIterator<Item = String>) -> Self {
        let mut lines = lines.into_iter();
        Self {
            title: lines.next().unwrap_or_default(),
            more: lines.collect(),
            ..Self::default()
        }
    }

    pub fn title(mut self, title: impl Into<String>) -> Self {
        self.title = title.into();
        self
    }

    pub fn footer(mut self, footer: impl Into<String>) -> Self {
        self.footer = footer.into();
        self
    }

    pub fn widths(mut self, widths: Vec<usize>) -> Self {
        self.widths = widths;
        self
    }
}

/// A row of a table.
pub fn row<const N: usize>(cells: [&str; N]) -> Vec<String> {
    cells.map(str::to_owned).into()
}

/// The result of a command, for every format.
#[derive(Debug, Default)]
pub struct Report {
    /// The command, for example `validate`.
    pub command: &'static str,
    /// The files that findings refer to.
    pub files: Vec<File>,
    /// The part of the file that the findings are about, if the file contains several
    /// configurations. No two parts of a file have the same name.
    pub part_of_file: Option<String>,
    /// The verdict: the first lines of the text output.
    pub screen: Option<screen::Screen>,
    /// The tables of the text output.
    pub sections: Vec<Section>,
    /// The tables below the findings.
    pub details: Vec<Section>,
    /// The rules that were checked, for formats that explain them.
    pub rules: Vec<RuleDescription>,
    pub diagnostics: Vec<Diagnostic>,
    /// Checks that could not be made, and paths that could not be checked.
    pub skipped: Vec<Skipped>,
    /// Paths that a search through folders left out on purpose. They are no errors.
    pub left_out: Vec<Skipped>,
    /// The metrics for monitors.
    pub metrics: Vec<prometheus::Metric>,
    /// The command's own data, for programs.
    pub data: serde_json::Value,
    /// A line below the tables and the findings.
    pub summary: String,
    /// What to do next. It ends the text output.
    pub next: Option<Advice>,
    /// Commands that show more, each with what it shows. Only on a terminal.
    pub commands: Vec<(String, String)>,
    /// True if the text output leaves out the findings, because the sections already describe them.
    pub hides_findings: bool,
    /// Findings on other configurations that are already rendered. They are written before
    /// `diagnostics`, and a list of their data replaces `data`.
    pub rendered_findings: Option<Vec<RenderedFindings>>,
    /// Findings of severity `info`, summarised for the text output.
    pub notes: folded::Notes,
    /// True if the user asked to see secrets.
    pub shows_secrets: bool,
}

/// The rendered findings on one configuration.
///
/// A report on thousands of configurations keeps only this of each, to save memory.
#[derive(Debug, Default)]
pub struct RenderedFindings {
    /// The findings in the output format. In JSON, the brackets of their list are missing.
    pub findings: Box<str>,
    /// The object for `data`, as JSON.
    pub data: Box<str>,
}

impl Report {
    fn checked_nothing(&self) -> bool {
        self.rendered_findings.as_ref().is_some_and(Vec::is_empty)
    }

    /// A line such as `conf/link: note: not checked: a link to a directory` for each entry.
    fn left_out_text(&self) -> String {
        let lines = self.left_out.iter().map(|entry| {
            let name = entry.check.trim_start_matches("./");
            mask_and_escape(&format!("{name}: note: not checked: {}", entry.reason)) + "\n"
        });
        lines.collect()
    }

    /// Writes the findings that are already rendered.
    fn write_pieces(&self, out: &mut dyn Write) -> std::fmt::Result {
        let pieces = self.rendered_findings.iter().flatten();
        for piece in pieces {
            out.write_str(&piece.findings)?;
        }
        Ok(())
    }

    /// The findings that are already rendered, followed by `own_findings`.
    fn with_pieces<'a>(&'a self, own_findings: &'a str) -> impl Iterator<Item = &'a str> {
        let pieces = self.rendered_findings.iter().flatten();
        pieces.map(|piece| &*piece.findings).chain([own_findings])
    }
}

/// The style of the text output.
#[derive(Debug, Clone, Copy)]
pub struct Style {
    pub color: bool,
    /// True for the layout of terminals: texts are wrapped, and a command stands alone on its line.
    pub is_terminal: bool,
    /// The number of columns.
    pub width: usize,
    /// True to write only the findings, without tables and summary.
    pub quiet: bool,
}

/// An output format.
#[derive(Debug, Clone, Copy, PartialEq, Eq, clap::ValueEnum)]
pub enum Format {
    /// For people
    Text,
    /// A line for each finding, as compilers write them
    Concise,
    /// One JSON object (schemas/report.v1.json)
    Json,
    /// One JSON object for each thing, without the envelope
    Jsonl,
    /// SARIF 2.1.0, for code scanning
    Sarif,
    /// Workflow commands of GitHub Actions
    Github,
    /// A Code Quality report of GitLab
    Gitlab,
    /// A test report, with a failed test for each error and warning
    Junit,
    /// One line and the exit codes of a Nagios plugin
    Nagios,
    /// Figures for the textfile collector of Prometheus
    Prometheus,
}

/// The functions of an output format.
struct Renderer {
    /// Writes the whole report.
    render: fn(&Report, Style, &mut dyn Write) -> std::fmt::Result,
    /// Returns only the findings, in the form that they have in the whole report: see [`Piece`].
    findings: fn(&Report, Style) -> String,
}

impl Format {
    const fn renderer(self) -> &'static Renderer {
        match self {
            Self::Text => &text::RENDERER,
            Self::Concise => &concise::RENDERER,
            Self::Json => &json::RENDERER,
            Self::Jsonl => &json::LINES,
            Self::Sarif => &sarif::RENDERER,
            Self::Github => &github::RENDERER,
            Self::Gitlab => &gitlab::RENDERER,
            Self::Junit => &junit::RENDERER,
            Self::Nagios => &nagios::RENDERER,
            Self::Prometheus => &prometheus::RENDERER,
        }
    }

    /// Writes the report in this format.
    ///
    /// # Errors
    /// Fails only if `out` fails.
    pub fn render(self, report: &Report, style: Style, out: &mut dyn Write) -> std::fmt::Result {
        (self.renderer().render)(report, style, out)
    }

    /// What was left out, if programs expect nothing but findings in this format.
    pub fn stderr_text(self, report: &Report) -> String {
        match self {
            Self::Concise if !report.checked_nothing() => report.left_out_text(),
            Self::Gitlab => report.left_out_text(),
            _ => String::new(),
        }
    }

    /// The findings alone, in the form in which [`Self::render`] writes them.
    pub fn render_findings(self, report: &Report, style: Style) -> String {
        (self.renderer().findings)(report, style)
    }
}

/// For formats that never combine the findings of several reports.
fn no_findings(_: &Report, _: Style) -> String {
    String::new()
}
