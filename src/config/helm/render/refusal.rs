//! Finds out why Helm refuses a chart with its default values.

use super::interpreter::{Interpreter, MissingMap, Output};
use super::release::{ChartFiles, ParsedChart, RELEASE_NAME, starts_flink};
use super::value::UNKNOWN_VALUE;
use crate::config::manifest::ChartMistake;
use crate::config::source::Span;
use crate::config::yaml::document::{ABOVE_LIMITS, documents};
use std::collections::HashSet;

/// A mistake in a template for which Helm installs nothing.
#[derive(Debug)]
pub struct ChartRefusal {
    /// The index of the template in [`ChartFiles::files`].
    pub file: usize,
    /// The place in that file.
    pub place: Span,
    pub cause: ChartMistake,
}

impl ChartFiles<'_> {
    /// The first mistake of each template. Empty for a chart that does not start Flink.
    pub fn refusals(&self) -> Vec<ChartRefusal> {
        let starts_flink = |chart: &ParsedChart<'_>| {
            let mut templates = chart.templates.iter();
            templates.any(|template| starts_flink(template.text))
        };
        let Some(chart) = ParsedChart::new(self).filter(starts_flink) else {
            return Vec::new();
        };

        let mut interpreter = chart.interpreter();
        let refusals = chart.templates.iter().filter_map(|template| {
            let is_own = |origin| {
                self.joined
                    .place_in_file(origin)
                    .is_some_and(|(file, _)| file == template.file)
            };
            let hyphen = actions(template.text).find_map(|action| refused_hyphen(&action));
            if let Some((place, cause)) = hyphen.or_else(|| undefined_variable(template.text)) {
                let file = template.file;
                return Some(ChartRefusal { file, place, cause });
            }

            let root = chart.root(template, RELEASE_NAME, "default")?;
            let output = interpreter.render(template.nodes.as_ref()?, &root);
            let missing_map = interpreter.missing_map.take();
            let mistake = match output {
                Some(output) => invalid_yaml(&output, is_own),
                None => failure(&mut interpreter),
            };
            let Some((origin, cause)) = mistake else {
                let (place, cause) = missing_values(template.text, missing_map?)?;
                let file = template.file;
                return Some(ChartRefusal { file, place, cause });
            };

            // What a value or another template prints can be right in other places.
            let (file, place) = self.joined.place_in_file(origin)?;
            (file == template.file).then_some(ChartRefusal { file, place, cause })
        });
        refusals.collect()
    }
}

/// What a template has between `{{` and `}}`.
struct Action<'a> {
    start: usize,
    text: &'a str,
    /// For a comment, the rest of the template behind its `*/`.
    behind_comment: Option<&'a str>,
}

impl<'a> Action<'a> {
    /// The parts outside of strings and comments.
    fn code(&self) -> impl Iterator<Item = &'a str> {
        self.text
            .split('"')
            .step_by(2)
            .filter(|_| self.behind_comment.is_none())
    }

    /// `word` is a slice of the text.
    fn place_of(&self, word: &str) -> Option<Span> {
        let start = self.start
            + word
                .as_ptr()
                .addr()
                .checked_sub(self.text.as_ptr().addr())?;
        Some(Span::new(start, start + word.len()))
    }
}

/// The actions of a template, up to the first one whose end is not clear.
fn actions(template: &str) -> impl Iterator<Item = Action<'_>> {
    let mut rest = template;
    std::iter::from_fn(move || {
        let (_, after) = rest.split_once("{{")?;
        let after = behind_raw_string(after).unwrap_or(after);
        let is_comment = after
            .trim_start_matches(['-', ' ', '\t', '\r', '\n'])
            .starts_with("/*");
        let (text, following) = after.split_once(if is_comment { "*/" } else { "}}" })?;

        // With these, `}}` or a hyphen can be a part of a string.
        let is_unclear = text.contains(['`', '\\', '\'']) || text.matches('"').count() % 2 == 1;
        if is_unclear && !is_comment {
            return None;
        }

        rest = following;
        Some(Action {
            start: template.len() - after.len(),
            text,
            behind_comment: is_comment.then_some(following),
        })
    })
}

/// The rest from `}}` on, if an action has only a string between backticks.
fn behind_raw_string(text: &str) -> Option<&str> {
    let (_, rest) = text.trim_start().strip_prefix('`')?.split_once('`')?;
    Some(rest.trim_start()).filter(|rest| rest.starts_with("}}"))
}

/// A hyphen that Go refuses: `.Values.task-slots`, `$job-name`, `{{-if`.
fn refused_hyphen(action: &Action<'_>) -> Option<(Span, ChartMistake)> {
    let has_hyphen = |word: &&str| {
        let name = word.split_once('-').map_or("", |(name, _)| name);
        name.starts_with(['.', '$']) && name.ends_with(|c: char| c.is_ascii_alphabetic())
    };

    let mut words = action
        .code()
        .flat_map(|code| code.split([' ', '\n', '(', ')', '|']));
    if let Some(name) = words.find(has_hyphen) {
        return Some((action.place_of(name)?, ChartMistake::HyphenInName));
    }

    let offset = match action.behind_comment {
        Some(rest) if !action.text.starts_with("-/*") => rest
            .starts_with("-}}")
            .then_some(action.text.len() + "*/".len()),
        _ => misplaced_hyphen(action.text),
    };
    let start = action.start + offset?;
    Some((Span::new(start, start + 1), ChartMistake::MisplacedHyphen))
}

/// The first variable that no action in front of it declares. Go checks this while it parses, so
/// also in a block that is switched off.
fn undefined_variable(template: &str) -> Option<(Span, ChartMistake)> {
    let mut declared = HashSet::from(["$"]);
    actions(template).find_map(|action| {
        let assignments = action.code().filter_map(|code| code.rsplit_once('='));
        declared.extend(assignments.flat_map(|(left, _)| variables(left)));

        let name = action
            .code()
            .flat_map(variables)
            .find(|name| !declared.contains(name))?;

        let is_first = action.text.trim_start_matches(['-', ' ']).starts_with(name);
        let cause = ChartMistake::UndefinedVariable(is_first.then(|| name.to_owned()));
        Some((action.place_of(name)?, cause))
    })
}

fn variables(code: &str) -> impl Iterator<Item = &str> {
    code.split(|c: char| !c.is_alphanumeric() && !"$_".contains(c))
        .filter(|word| word.starts_with('$'))
}

/// The offset of a hyphen that begins or ends an action, and is not written as `{{- ` or ` -}}`.
fn misplaced_hyphen(action: &str) -> Option<usize> {
    let is_blank = |c: char| c.is_ascii_whitespace();

    if let Some(rest) = action.trim_ascii_start().strip_prefix('-') {
        let is_number = rest
            .trim_start_matches('.')
            .starts_with(|c: char| c.is_ascii_digit());
        let trims = action.starts_with('-') && rest.starts_with(is_blank);
        if !is_number && !trims {
            return action.find('-');
        }
    }

    let rest = action.trim_ascii_end().strip_suffix('-')?;
    let trims = action.ends_with('-') && rest.ends_with(is_blank);
    (!trims).then_some(rest.len())
}

/// The first place at which a template reads the key. `None` if only a helper does.
fn missing_values(template: &str, map: MissingMap) -> Option<(Span, ChartMistake)> {
    let place = actions(template).find_map(|action| {
        let name = action
            .code()
            .find_map(|code| code.matches(&map.expression).next())?;
        action.place_of(name)
    })?;
    Some((place, ChartMistake::MissingValues(map.path)))
}

/// Why the interpreter has stopped. `None` if Helm may go on there.
fn failure(interpreter: &mut Interpreter) -> Option<(Span, ChartMistake)> {
    let lost = interpreter.lost_object.take().map(ChartMistake::LostObject);
    let undefined = interpreter.undefined_template.take();
    let place = interpreter.failed_action.take()?;
    Some((
        place,
        lost.or(undefined.map(ChartMistake::UndefinedTemplate))?,
    ))
}

/// Where a template has written invalid YAML. `None` if a value that users fill in can be the cause.
/// `is_own` is true for a place in the template.
fn invalid_yaml(output: &Output, is_own: impl Fn(Span) -> bool) -> Option<(Span, ChartMistake)> {
    let text = output.text.as_str();
    let mut failures = documents(text).filter_map(|(span, read)| Some((span, read.err()?)));
    let (document, (reason, at)) = failures.next()?;
    if reason == ABOVE_LIMITS || is_changed_by_helm(text.get(document.start..document.end)?) {
        return None;
    }

    let around = line_with_previous(text, at)?;
    let unknown = text[around.start..around.end].match_indices(UNKNOWN_VALUE);
    let mut gaps = unknown
        .map(|(at, _)| around.start + at)
        .chain(output.gaps.iter().copied());
    if gaps.any(|gap| (around.start..=around.end).contains(&gap) && !is_quoted_value(text, gap)) {
        return None;
    }

    // A placeholder such as `[your-registry]` breaks what follows it in its line.
    let line_start = text[..at].rfind('\n').unwrap_or(0);
    let in_front = Span::new(line_start, at);
    let has_brackets = text[line_start..at].contains(['[', '{']);
    if has_brackets && !output.text.origins(in_front).all(is_own) {
        return None;
    }

    let origin = output.text.origins(Span::new(at, at)).next()?;
    Some((origin, ChartMistake::InvalidYaml(reason)))
}

/// True if an unknown value begins at this place, between quotes. No text there can make the YAML valid.
fn is_quoted_value(text: &str, at: usize) -> bool {
    text.split_at_checked(at).is_some_and(|(before, after)| {
        before.ends_with(": \"")
            && after
                .strip_prefix(UNKNOWN_VALUE)
                .is_some_and(|rest| rest.starts_with('"'))
    })
}

/// Helm removes the white space around each document, and also splits a text at `---kind: Service`.
fn is_changed_by_helm(document: &str) -> bool {
    let body = document.strip_prefix("---").unwrap_or(document);
    let mut lines = body.lines().filter(|line| !line.trim().is_empty());
    let is_indented = lines.next().is_some_and(|l| l.starts_with([' ', '\t']));
    is_indented
        || body.contains("\n---")
        || document.starts_with("---") && !body.starts_with(['\n', '\r'])
}

/// The line with a place, and the last one in front of it that is not empty. `None` if only white space
/// follows.
fn line_with_previous(text: &str, at: usize) -> Option<Span> {
    let (before, after) = text.split_at_checked(at)?;
    let line_start = before.rfind('\n').unwrap_or(0);
    let start = before[..line_start].trim_end().rfind('\n').unwrap_or(0);
    let end = at + after.find('\n').unwrap_or(after.len());
    (!after.trim().is_empty()).then_some(Span::new(start, end))
}
