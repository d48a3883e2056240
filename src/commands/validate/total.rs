//! The result for all files: the table, the last line, the exit code.

use super::baseline::Baseline;
use super::check::PathResult;
use super::checked_config::ConfigResult;
use super::guessed_version::GuessedVersions;
use super::next;
use super::overview::ConfigTexts;
use super::same_findings::join_same_lines;
use super::stats::{AvailableFixes, FindingStats};
use crate::cli::Validate;
use crate::commands::config::verdict::CRASH_LOSES_JOBS;
use crate::commands::gather::skipped_searches;
use crate::commands::typed::TypedCommand;
use crate::error::Error;
use crate::report::folded::Notes;
use crate::report::{RenderedFindings, Report, Section, Severity, Skipped, Style};
use crate::words::counted;
use std::collections::{BTreeMap, HashSet};

/// With more configurations, the table has only those with errors or warnings, and not more rows
/// than this.
const MAX_ROWS: usize = 30;

#[derive(Default)]
pub(super) struct Total {
    texts: Vec<ConfigTexts>,
    /// Indexes of the rows of configurations with errors or warnings.
    rows_with_problems: Vec<usize>,
    pieces: Vec<RenderedFindings>,
    notes: Notes,
    stats: FindingStats,
    available_fixes: AvailableFixes,
    pub(super) fails: bool,
    /// Findings that the baseline hides.
    known: usize,
    /// The highest `--min-severity` of all configurations.
    min_severity: Option<Severity>,
    /// Configurations without high availability.
    without_ha: usize,
    /// Findings that `--fix` fixed.
    fixed: usize,
    pub(super) diff: String,
    pub(super) baseline: Baseline,
    files: usize,
    /// The files of releases. Several releases can have one file.
    merged_files: HashSet<String>,
    /// The file of the last configuration. One file may hold several.
    last_file: String,
    pub(super) errors: Vec<Error>,
    /// The texts of the errors, to recognise a repeated one.
    error_texts: HashSet<String>,
    /// Files that are never checked, each with the reason.
    left_out: BTreeMap<String, String>,
    /// Files that are not Flink's.
    foreign: usize,
    /// Configurations that set no option of Flink.
    without_options: usize,
    pub(super) guessed_versions: GuessedVersions,
}

impl Total {
    pub(super) fn add(&mut self, result: PathResult) {
        for error in result.errors {
            // An error in one `fctl.toml` comes with every file to which it applies.
            if self.error_texts.insert(error.to_string()) {
                self.errors.push(error);
            }
        }

        self.left_out.extend(result.left_out);
        self.foreign += result.foreign;
        self.fixed += result.fixes.count;
        self.diff.push_str(&result.fixes.diff);
        self.available_fixes.add(result.available_fixes);

        for config in result.configs {
            self.add_config(config);
        }
    }

    /// Counts the infos of a file before the rest of its result is added. Those of thousands of files take
    /// much memory.
    pub(super) fn take_notes(&mut self, result: &mut PathResult) {
        for config in &mut result.configs {
            self.notes.add(std::mem::take(&mut config.notes));
        }
    }

    fn add_config(&mut self, config: ConfigResult) {
        if config.stats.errors + config.stats.warnings > 0 {
            self.rows_with_problems.push(self.texts.len());
        }

        if !config.merged_files.is_empty() {
            let names = config.merged_files.into_iter();
            let new_names = names.filter(|name| self.merged_files.insert(name.clone()));
            self.files += new_names.count();
        } else if self.files == 0 || self.last_file != config.file {
            self.files += 1;
        }
        self.last_file = config.file;

        self.texts.push(config.texts);
        self.pieces.push(config.piece);
        self.notes.add(config.notes);
        self.stats.add(&config.stats);
        self.fails |= config.fails;
        self.known += config.known;
        self.min_severity = self.min_severity.max(Some(config.min_severity));
        self.without_ha += usize::from(config.is_without_ha);
        self.without_options += usize::from(!config.sets_options);
        self.guessed_versions.add(config.guessed_version);
        self.baseline.add(config.baseline);
    }

    /// Prints findings that many files have in common only once.
    pub(super) fn join_same_findings(&mut self) {
        join_same_lines(&mut self.pieces);
    }

    /// True if there is nothing to report.
    pub(super) fn is_empty(&self) -> bool {
        self.texts.is_empty() && self.left_out.is_empty()
    }

    /// Moves everything into the report.
    pub(super) fn move_into(
        mut self,
        args: &Validate,
        typed: Option<TypedCommand<'_>>,
        style: Style,
        report: &mut Report,
    ) {
        self.left_out.extend(skipped_searches());
        report.left_out = std::mem::take(&mut self.left_out)
            .into_iter()
            .map(|(check, reason)| Skipped { check, reason })
            .collect();

        report.next = self.guessed_versions.line(self.texts.len()).map(Into::into);
        report.summary = self.summary(report, args.verbose);
        let hides_info = !self.notes.is_empty();
        if style.is_terminal {
            report.commands = next::proposals(typed, &self.stats, self.available_fixes, hides_info);
        } else {
            report.summary += &self.hints(hides_info);
        }

        self.move_texts(args.verbose, report);
        if args.verbose && report.left_out.len() > 1 {
            report.details.push(left_out_section(&report.left_out));
        }

        report.notes = self.notes;
        report.rendered_findings = Some(self.pieces);
    }

    /// For one configuration, its title comes before the findings, and its table after them. For
    /// several, the list of all comes first.
    fn move_texts(&mut self, verbose: bool, report: &mut Report) {
        let has_several = self.texts.len() > 1;
        if has_several {
            report.sections = vec![self.overview()];
        }
        if has_several && !verbose {
            return;
        }

        for texts in std::mem::take(&mut self.texts) {
            let title = *texts.title.unwrap_or_default();
            let table = texts.table.map(|table| *table);
            if has_several {
                let table = table.unwrap_or_default();
                report.details.push(table.title(title.title));
            } else {
                report.sections.push(title);
                report.details.extend(table);
            }
        }
    }

    /// The list of all configurations.
    fn overview(&mut self) -> Section {
        let rows = self.texts.iter_mut();
        let mut rows: Vec<Vec<String>> = rows.map(|texts| std::mem::take(&mut texts.row)).collect();
        let count = rows.len();
        if count > MAX_ROWS {
            rows = self
                .rows_with_problems
                .iter()
                .take(MAX_ROWS)
                .map(|index| std::mem::take(&mut rows[*index]))
                .collect();
        }

        let footer = match count - rows.len() {
            0 => String::new(),
            hidden => format!("and {}", counted(hidden, "more configuration")),
        };
        Section {
            is_list: true,
            ..Section::rows(rows).footer(footer)
        }
    }

    /// What else to type, as the end of the summary: `; fctl explain HA001 tells more`.
    fn hints(&self, hides_info: bool) -> String {
        let mut hints = self.edits_text();
        if let Some((_, rule)) = self.stats.worst {
            hints.push_str(&format!("; fctl explain {rule} tells more"));
        }
        if hides_info {
            hints.push_str("; -v shows the info in full");
        }
        hints
    }

    /// `2 errors, 1 warning in 1 file`.
    fn summary(&self, report: &Report, verbose: bool) -> String {
        // A part of the line that is only there if the number is not 0.
        let unless_zero = |count: usize, text: &dyn Fn() -> String| match count {
            0 => String::new(),
            _ => text(),
        };
        let skipped = report.skipped.len();

        let fixed = unless_zero(self.fixed, &|| {
            format!("{} fixed; ", counted(self.fixed, "finding"))
        });
        let known = unless_zero(self.known, &|| {
            format!(", {} more in the baseline", self.known)
        });
        let result = if self.files == 0 && skipped == 0 {
            "no Flink configuration found".to_owned()
        } else {
            let files = counted(self.files, "file");
            format!("{}{known} in {files}", self.findings_text())
        };
        let foreign = unless_zero(self.foreign, &|| {
            format!(", {} other config.yaml left out", self.foreign)
        });
        let skipped = unless_zero(skipped, &|| format!(", {skipped} not checked"));
        let left_out = left_out_text(&report.left_out, verbose);

        let risk = self.risk_text();

        format!("{fixed}{result}{foreign}{skipped}{left_out}{risk}")
    }

    /// `2 errors, 1 warning`
    fn findings_text(&self) -> String {
        let mut parts = Vec::new();
        if self.stats.errors > 0 {
            parts.push(counted(self.stats.errors, "error"));
        }
        if self.stats.warnings > 0 {
            parts.push(counted(self.stats.warnings, "warning"));
        }
        if self.stats.infos > 0 {
            parts.push(format!("{} info", self.stats.infos));
        }

        if !parts.is_empty() {
            return parts.join(", ");
        }
        if self.without_options > 0 && self.without_options == self.pieces.len() {
            return "no option of Flink is set".to_owned();
        }
        match self.min_severity {
            Some(Severity::Error) => "no errors",
            Some(Severity::Warning) => "no errors or warnings",
            _ if self.without_ha > 0 => "no mistakes",
            _ => "no findings",
        }
        .to_owned()
    }

    /// What a crash costs, if there are no findings: a configuration without high availability may
    /// be intended, but it is not safe.
    fn risk_text(&self) -> String {
        let has_findings = self.stats.worst.is_some();
        match self.without_ha {
            _ if has_findings => String::new(),
            0 => String::new(),
            count if count == self.texts.len() => {
                format!("; no high availability: {CRASH_LOSES_JOBS}")
            }
            count => format!("; {count} without high availability: {CRASH_LOSES_JOBS}"),
        }
    }

    /// How many findings have an edit that helps, and the options that show them.
    fn edits_text(&self) -> String {
        let AvailableFixes {
            safe,
            all,
            is_partial,
        } = self.available_fixes;
        let Some(options) = self.available_fixes.options() else {
            return String::new();
        };
        if is_partial {
            return format!("; {options} shows the edits");
        }
        if safe == 0 || safe == all {
            return format!(
                "; {options} shows the edits for {}",
                counted(all, "finding")
            );
        }
        format!(
            "; --diff shows the edits for {}, with --unsafe-fixes for {all}",
            counted(safe, "finding")
        )
    }
}

fn left_out_section(files: &[Skipped]) -> Section {
    let rows = files
        .iter()
        .map(|file| vec![file.check.clone(), file.reason.clone()]);
    Section::table(["left out", "because"], rows)
}

/// The first file by name, and the number of the others. `-v` and programs get them all.
fn left_out_text(files: &[Skipped], verbose: bool) -> String {
    let Some((first, others)) = files.split_first() else {
        return String::new();
    };
    let more = match others.len() {
        0 => String::new(),
        count if verbose => format!(" and {count} more, listed above"),
        count => format!(" and {count} more (-v lists them)"),
    };
    format!(", left out: {} ({}){more}", first.check, first.reason)
}
