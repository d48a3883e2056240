//! Findings of severity `info` in the text output: one line for each rule, after the other
//! findings. Those that can cost the most come first, with what to do about them. Each message
//! about something that fctl has not checked gets a line of its own.

use super::wrap::wrapped;
use super::{Diagnostic, File, FileId, Report, Severity, Style, mask_and_escape};
use crate::words::counted;
use std::collections::BTreeSet;
use std::fmt::Write;

/// For each rule, this many lines of the file are listed. The others are counted.
const MAX_LISTED_LINES: usize = 5;

/// For so many rules, the report says what to do.
const MAX_CURES: usize = 3;

/// The place of a rule, by its id, in the order of what its findings can cost.
pub type CostRank = fn(&str) -> usize;

/// The findings of severity `info`, sorted by the rank and the id of their rule.
///
/// Each of thousands of files has a few, for which a map would reserve 2 kB.
#[derive(Debug, Default)]
pub struct Notes(Vec<Note>);

/// Findings with the same key share a line. The lines have the order of their keys.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
struct NoteKey {
    cost_rank: usize,
    rule: &'static str,
    /// The message, if it says what fctl has not checked. The rule's summary names a fault.
    gap: Option<String>,
}

/// The findings with one key.
#[derive(Debug)]
struct Note {
    key: NoteKey,
    /// The message of the first finding, not yet masked. Most are never shown.
    message: String,
    /// True if a later finding has another message.
    has_other_message: bool,
    /// What to do. Empty if the findings have different advice, or none.
    cure: String,
    count: usize,
    files: usize,
    /// The first file, as an index of the report on its configuration.
    file: Option<FileId>,
    /// The name of the first file, not yet masked.
    file_name: String,
    /// The name of the last file that was counted, if that is another one.
    last_file_name: Option<String>,
    /// The lines with findings in the first file.
    lines: BTreeSet<usize>,
    /// True if the title of the report does not say which file it is, because several were merged.
    needs_file_name: bool,
}

impl Notes {
    /// Moves the findings of severity `info` out of the report on one file.
    pub fn take_from(report: &mut Report, cost_rank: CostRank) -> Self {
        let mut notes = Self::default();
        let files = &report.files;
        report.diagnostics.retain(|finding| {
            let is_info = finding.severity == Severity::Info;
            if is_info {
                notes.add_finding(finding, files, cost_rank(finding.rule));
            }
            !is_info
        });
        notes.0.shrink_to_fit();
        notes
    }

    fn add_finding(&mut self, finding: &Diagnostic, files: &[File], cost_rank: usize) {
        let file = finding.site.in_file().map(|(file, _)| file);
        let source = file
            .and_then(|file| files.get(file))
            .map(|file| &file.source);
        let line = source
            .zip(finding.site.span())
            .map(|(source, span)| source.position(span.start).line);

        let advice = finding.help.as_ref();
        let cure = advice.map_or_else(String::new, |advice| mask_and_escape(&advice.to_string()));

        let key = NoteKey {
            cost_rank,
            rule: finding.rule,
            gap: finding.names_gap.then(|| finding.message.to_string()),
        };
        let index = self.find(&key).unwrap_or_else(|index| {
            let note = Note {
                key,
                message: finding.message.to_string(),
                has_other_message: false,
                cure: cure.clone(),
                count: 0,
                files: 1,
                file,
                file_name: source.map_or_else(String::new, |source| source.name.clone()),
                last_file_name: None,
                lines: BTreeSet::new(),
                needs_file_name: false,
            };
            self.0.insert(index, note);
            index
        });

        let note = &mut self.0[index];
        note.has_other_message =
            note.has_other_message || note.count > 0 && note.message != finding.message.to_string();
        note.count += 1;
        if note.file == file {
            note.lines.extend(line);
        } else {
            // Several files were merged.
            note.files = 2;
        }
        if note.cure != cure {
            note.cure.clear();
        }
    }

    /// The index of the note with a key. If there is none, the error says where it belongs.
    fn find(&self, key: &NoteKey) -> Result<usize, usize> {
        self.0.binary_search_by(|note| note.key.cmp(key))
    }

    /// Adds the name of its file to each place.
    pub fn name_files(&mut self) {
        for note in &mut self.0 {
            note.needs_file_name = true;
        }
    }

    /// Adds the notes of another file.
    pub fn add(&mut self, other: Self) {
        for note in other.0 {
            match self.find(&note.key) {
                Err(index) => self.0.insert(index, note),
                Ok(index) => self.0[index].add(note),
            }
        }
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Writes one line for each rule, the cures of the first, and a blank line after them.
    ///
    /// # Errors
    /// Fails only if `out` fails.
    pub(super) fn render(
        &self,
        report: &Report,
        style: Style,
        out: &mut dyn Write,
    ) -> std::fmt::Result {
        if self.is_empty() {
            return Ok(());
        }

        // A report on several files has a list of them. Otherwise the file is already known.
        let names_file = report.sections.iter().any(|section| section.is_list);
        let mut cures_left = MAX_CURES;
        for note in &self.0 {
            let rule = note.key.rule;
            let about = report.rules.iter().find(|about| about.id == rule);
            let message = match about {
                Some(about) if note.has_other_message => about.summary.to_owned(),
                _ => mask_and_escape(&note.message),
            };
            let mut text = format!("info [{rule}] {message}");
            let place = note.place_text(names_file);
            if !place.is_empty() {
                text.push_str(&format!(" ({place})"));
            }
            for line in wrapped(&text, style.width, "  ", "       ") {
                writeln!(out, "{line}")?;
            }

            if note.cure.is_empty() || cures_left == 0 {
                continue;
            }
            cures_left -= 1;
            for line in wrapped(&note.cure, style.width, "       help: ", "             ") {
                writeln!(out, "{line}")?;
            }
        }
        writeln!(out)
    }
}

impl Note {
    /// Adds the findings in later configurations. The first of these can be in the same file.
    fn add(&mut self, other: Self) {
        let last_name = self.last_file_name.as_ref().unwrap_or(&self.file_name);
        let is_same_file = *last_name == other.file_name;
        self.count += other.count;
        self.has_other_message |= other.has_other_message || self.message != other.message;
        self.files += other.files - usize::from(is_same_file);
        if self.files == 1 {
            self.lines.extend(other.lines);
        }

        if self.cure != other.cure {
            self.cure.clear();
        }
        self.last_file_name = other.last_file_name.or(Some(other.file_name));
    }

    /// `conf/flink-conf.yaml, lines 3, 7 and 12`; `12 files`.
    fn place_text(&self, names_file: bool) -> String {
        if self.files > 1 {
            return counted(self.files, "file");
        }

        let lines = lines_text(&self.lines);
        let file_name = mask_and_escape(&self.file_name);
        if !names_file && !self.needs_file_name || file_name.is_empty() {
            lines
        } else if lines.is_empty() {
            file_name
        } else {
            format!("{file_name}, {lines}")
        }
    }
}

/// `line 3`; `lines 3, 7 and 12`; `lines 1, 2, 3, 4, 5 and 8 more`. Empty if there are none.
pub(super) fn lines_text(lines: &BTreeSet<usize>) -> String {
    let listed = lines.iter().take(MAX_LISTED_LINES);
    let listed: Vec<String> = listed.map(usize::to_string).collect();
    let unlisted = lines.len() - listed.len();

    match listed.as_slice() {
        [] => String::new(),
        [line] => format!("line {line}"),
        _ if unlisted > 0 => format!("lines {} and {unlisted} more", listed.join(", ")),
        [others @ .., last] => format!("lines {} and {last}", others.join(", ")),
    }
}
