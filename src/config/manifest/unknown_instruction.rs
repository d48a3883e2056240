//! Finds the first line of a Dockerfile that begins with no instruction.

use super::container_fault::{ContainerFault, FaultKind};
use crate::config::source::{Span, line_spans};

const INSTRUCTIONS: [&str; 18] = [
    "ADD",
    "ARG",
    "CMD",
    "COPY",
    "ENTRYPOINT",
    "ENV",
    "EXPOSE",
    "FROM",
    "HEALTHCHECK",
    "LABEL",
    "MAINTAINER",
    "ONBUILD",
    "RUN",
    "SHELL",
    "STOPSIGNAL",
    "USER",
    "VOLUME",
    "WORKDIR",
];

pub(super) fn unknown_instruction(text: &str) -> Option<ContainerFault> {
    // The lines behind `<<EOF` are no instructions.
    if text.contains("<<") || text.lines().take(3).any(changes_grammar) {
        return None;
    }

    let mut is_continued = false;
    for place in line_spans(text) {
        let line = text[place.start..place.end]
            .trim_start_matches('\u{feff}')
            .trim_start();
        if line.is_empty() || line.starts_with('#') {
            continue;
        }

        let word = line.split([' ', '\t', '\r', '\\']).next()?;
        if !is_continued
            && !INSTRUCTIONS
                .iter()
                .any(|known| known.eq_ignore_ascii_case(word))
        {
            let start = place.end - line.len();
            let fault = ContainerFault::new(
                FaultKind::UnknownInstruction {
                    meant: meant_instruction(word),
                },
                Span::new(start, start + word.len()),
            );
            return (!may_be_placeholder(word)).then_some(fault);
        }
        is_continued = line.trim_end().ends_with('\\');
    }
    None
}

/// `FROM` for `ROM`. A word in lower case is usually a program.
fn meant_instruction(word: &str) -> Option<&'static str> {
    INSTRUCTIONS.into_iter().find(|known| {
        word.len().abs_diff(known.len()) <= 1 && strsim::osa_distance(word, known) == 1
    })
}

/// True for a directive that chooses another parser, or another sign for continued lines.
fn changes_grammar(line: &str) -> bool {
    let line = line.to_lowercase().replace([' ', '\u{feff}'], "");
    line.starts_with("#escape=")
        || line.starts_with("#syntax=") && !line.contains("docker/dockerfile")
}

/// True for `%%PLUGINS%%`, `MORE_STEPS` and `include(base.m4)`, which another program replaces.
fn may_be_placeholder(word: &str) -> bool {
    !word.starts_with(|c: char| c.is_ascii_alphabetic() || "&-/|".contains(c))
        || word.contains(['_', '(']) && !word.contains(['=', '/'])
        || word.starts_with("INCLUDE")
}
