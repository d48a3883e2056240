//! Says which lines of a configuration Flink ignores. A command that draws a conclusion from the
//! configuration would otherwise hide the cause.

use super::assessed::LoadedConfig;
use crate::config::{Note, NoteKind, Origin};
use crate::flink::Settings;
use crate::report::Section;
use crate::rules::cf023_nested_key::dropped_keys;
use crate::words::counted;

impl LoadedConfig {
    /// Removes the options that the start script of an image drops (CF023). Call this after the rules,
    /// which check what the author wrote.
    pub(crate) fn remove_dropped_options(&mut self) {
        let dropped = dropped_keys(&self.config, &self.target);
        if dropped.is_empty() {
            return;
        }

        let entries = &mut self.config.entries;
        entries.retain(|entry| entry.origin != Origin::File || !dropped.contains(&entry.key));
        self.settings =
            Settings::resolve(&self.config, self.target.version, self.target.distribution);
    }

    /// `Flink ignores line 1 of flink-conf.yaml: a space must follow the colon`. `None` if Flink
    /// reads every line.
    pub(crate) fn ignored_lines_text(&self) -> Option<String> {
        let mut lines: Vec<(usize, &str)> = self
            .config
            .notes
            .iter()
            .filter_map(|note| {
                let reason = ignored_reason(note, self.source.slice(note.span))?;
                Some((self.source.position(note.span.start).line, reason))
            })
            .collect();
        lines.sort_unstable();

        let (first_line, reason) = *lines.first()?;
        let file = &self.source.name;
        Some(match lines.len() {
            1 => format!("Flink ignores line {first_line} of {file}: {reason}"),
            count => format!(
                "Flink ignores {} of {file}, the first is line {first_line}: {reason}",
                counted(count, "line")
            ),
        })
    }

    /// The same with the command that shows more, as a line of a report.
    pub(crate) fn ignored_lines_section(&self) -> Option<Section> {
        let text = self.ignored_lines_text()?;
        let advice = self.validate_advice();
        Some(Section::of_lines([format!("{text}; {advice}")]))
    }
}

/// Why Flink ignores the line of a note. `None` if the note is about something else.
fn ignored_reason(note: &Note, line: &str) -> Option<&'static str> {
    match &note.kind {
        NoteKind::NoSeparator(_) if line.contains(':') => Some("a space must follow the colon"),
        NoteKind::NoSeparator(_) => Some("it must be written as `key: value`"),
        NoteKind::TabAfterColon(_) => Some("a space must follow the colon, not a tab"),
        NoteKind::NestedBlock(_) => {
            Some("it has no value, and the indented lines below do not belong to it")
        }
        NoteKind::ByteOrderMark(true) => {
            Some("the byte order mark of the file becomes a part of the option's name")
        }
        _ => None,
    }
}
