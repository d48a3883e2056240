//! A finding about the user's configuration or cluster. Every output format renders the same data.

use crate::advice::Advice;
use crate::config::{Source, Span};
use std::fmt;

/// How bad a finding is.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, clap::ValueEnum)]
pub enum Severity {
    /// Useful to know; nothing has to be done.
    Info,
    /// Will probably cause trouble.
    Warning,
    /// Flink refuses the value, ignores it, or loses jobs because of it.
    Error,
}

impl Severity {
    /// The name in machine formats.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Info => "info",
            Self::Warning => "warning",
            Self::Error => "error",
        }
    }
}

/// Index of a file in [`Report::files`].
///
/// [`Report::files`]: super::Report::files
pub type FileId = usize;

/// The place that a finding refers to.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum FindingLocation {
    /// A file, or a part of it.
    File {
        file: FileId,
        /// The bytes in the file. `None` for the whole file.
        span: Option<Span>,
    },
    /// A znode, by its path.
    Znode(String),
    /// A stored file or directory, by its URI.
    Stored(String),
}

impl FindingLocation {
    /// The file and the span. `None` for a znode or a stored file.
    pub fn in_file(&self) -> Option<(FileId, Option<Span>)> {
        match self {
            Self::File { file, span } => Some((*file, *span)),
            Self::Znode(_) | Self::Stored(_) => None,
        }
    }

    /// The span in a file, if there is one.
    pub fn span(&self) -> Option<Span> {
        self.in_file().and_then(|(_, span)| span)
    }
}

/// Another place that helps to understand a finding.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Label {
    pub site: FindingLocation,
    /// What is at this place, in words.
    pub note: String,
}

/// Edits that fix a finding.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Fix {
    /// What the edits do.
    pub title: String,
    /// True if the edits cannot change the meaning that the user intended.
    pub safe: bool,
    /// Replacements in the file of the finding. Offsets are bytes of the file.
    pub edits: Vec<(Span, String)>,
}

/// What is wrong, and what happens because of it.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Message {
    /// For example `the file of checkpoint 2 of orders is missing`.
    pub fact: String,
    /// For example `every JobManager that becomes the leader will crash`. Empty if the fact says it
    /// all.
    pub effect: String,
}

impl Message {
    pub fn new(fact: impl Into<String>, effect: impl Into<String>) -> Self {
        Self {
            fact: fact.into(),
            effect: effect.into(),
        }
    }
}

impl From<&str> for Message {
    fn from(fact: &str) -> Self {
        Self::new(fact, "")
    }
}

impl From<String> for Message {
    fn from(fact: String) -> Self {
        Self::new(fact, "")
    }
}

/// In one line: `the file of checkpoint 2 of orders is missing: every JobManager that becomes the
/// leader will crash`.
impl fmt::Display for Message {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.fact)?;
        if !self.effect.is_empty() {
            write!(f, ": {}", self.effect)?;
        }
        Ok(())
    }
}

/// A finding: which rule found something, where, and what to do about it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Diagnostic {
    /// The id of the rule, for example `ZK002`.
    pub rule: &'static str,
    /// The name of the rule, for example `cut-session-timeout`.
    pub name: &'static str,
    /// The severity of this finding. A rule can give different ones.
    pub severity: Severity,
    pub message: Message,
    /// A short text that is shown at `site`, beside the line of the file. Empty for none.
    pub note: String,
    /// The place that the finding is about.
    pub site: FindingLocation,
    /// The key of the configuration that the finding is about, if any.
    pub key: Option<String>,
    /// True if the finding is only right as long as no other file sets a missing option.
    pub rests_on_missing: bool,
    /// True if the finding names no fault, and only says what fctl has not checked.
    pub names_gap: bool,
    /// Other places that help to understand the finding.
    pub related: Vec<Label>,
    /// What the user can do.
    pub help: Option<Advice>,
    /// What fctl can change in the file by itself.
    pub fix: Option<Fix>,
}

const INSERTED_VALUE: &str = "the value comes from here";

impl Diagnostic {
    /// Replaces places in a joined text by those in its files, the first of which is `first_file`.
    pub fn move_into_files(&mut self, joined: &Source, first_file: FileId) {
        if let Some(line) = self
            .site
            .span()
            .and_then(|span| joined.line_that_includes(span))
        {
            self.related.push(Label {
                site: FindingLocation::File {
                    file: first_file,
                    span: Some(line),
                },
                note: "the template includes it here".to_owned(),
            });
        }

        let value = self
            .site
            .span()
            .and_then(|span| joined.inserted_value(span));
        let sites = self.related.iter_mut().map(|label| &mut label.site);
        for site in sites.chain([&mut self.site]) {
            let place = site.span().and_then(|span| joined.place_in_file(span));
            if let FindingLocation::File { file, span } = site {
                *file = first_file + place.map_or(joined.own_file_index(), |(index, _)| index);
                *span = place.map(|(_, own_span)| own_span);
            }
        }

        self.related.extend(value.map(|(index, span)| Label {
            site: FindingLocation::File {
                file: first_file + index,
                span: Some(span),
            },
            note: INSERTED_VALUE.to_owned(),
        }));
    }

    /// Where an ignore comment for this finding can stand: at its own place, and at the value that a
    /// template inserts there.
    pub fn places_for_comments(&self) -> impl Iterator<Item = (FileId, Option<Span>)> {
        let values = self
            .related
            .iter()
            .filter(|label| label.note == INSERTED_VALUE);
        let sites = std::iter::once(&self.site).chain(values.map(|label| &label.site));
        sites.filter_map(FindingLocation::in_file)
    }
}

/// The description of a rule, independent of its findings.
#[derive(Debug, Clone, Copy)]
pub struct RuleDescription {
    pub id: &'static str,
    pub name: &'static str,
    /// The highest severity of its findings.
    pub severity: Severity,
    /// What the rule finds, in one line.
    pub summary: &'static str,
    /// A page in Markdown: what the rule checks, why it matters, and how to fix it.
    pub explain: &'static str,
}
