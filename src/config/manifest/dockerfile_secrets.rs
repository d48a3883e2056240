//! Decides which parts of a Dockerfile a report hides. Any argument of a command can be a password,
//! so a report shows only known words, and those that the faults are about.

use super::called_script::split_outside_quotes;
use super::container_fault::ContainerFault;
use crate::config::source::{Span, line_spans};

const SHOWN_WORDS: &str = "ADD ARG CMD COPY ENTRYPOINT ENV RUN && || | ; > >> \\ -L -O -P -R -m -o -q -r -rf -s -sf -y \
    --no-cache-dir --no-install-recommends --upgrade addgroup adduser apache-flink apt apt-get cd chmod chown cp curl echo \
    groupadd install ln mkdir mv pip pip3 python3 python3-dev python3-pip requirements.txt rm tar update useradd wget \
    -e -eux -ex -qq build-essential clean python-is-python3 set unzip";

/// The beginnings of public addresses, and of the directories of Flink's image.
const SHOWN_PATHS: [&str; 8] = [
    "/opt/flink",
    "/usr/",
    "/var/lib/apt/",
    "https://archive.apache.org/",
    "https://dlcdn.apache.org/",
    "https://downloads.apache.org/",
    "https://repo.maven.apache.org/maven2/",
    "https://repo1.maven.org/maven2/",
];

/// The places to hide, in the order of the text.
pub(super) fn dockerfile_secrets(text: &str, faults: &[ContainerFault]) -> Vec<Span> {
    let mut marks: Vec<Span> = faults.iter().map(|fault| fault.place).collect();
    marks.sort_by_key(|mark| mark.start);

    let mut reader = CommandReader::default();
    line_spans(text)
        .filter(|line| !is_shown_whole(&text[line.start..line.end]))
        .flat_map(|line| unknown_words(text, line, &mut reader))
        .flat_map(|place| without_marks(place, &marks))
        .collect()
}

/// A text behind `<<` can have other lines with `USER`, such as a login for FTP.
fn is_shown_whole(line: &str) -> bool {
    let words: Vec<&str> = line.split_whitespace().take(3).collect();
    line.starts_with("FROM ") || matches!(words[..], ["USER" | "WORKDIR", _])
}

/// One place for each row of unknown words in a line. A text in quotes is one word.
fn unknown_words(text: &str, line: Span, reader: &mut CommandReader) -> Vec<Span> {
    let mut places: Vec<Span> = Vec::new();
    let (mut start, mut follows_unknown) = (line.start, false);
    for word in split_outside_quotes(&text[line.start..line.end], " \t\r\n") {
        let place = Span::new(start, start + word.len());
        start = place.end + 1;
        if word.is_empty() {
            continue;
        }

        let is_unknown = !reader.shows(word);
        match places.last_mut() {
            Some(last) if is_unknown && follows_unknown => last.end = place.end,
            _ if is_unknown => places.push(place),
            _ => {}
        }
        follows_unknown = is_unknown;
    }
    places
}

/// Follows the commands of a Dockerfile word by word.
#[derive(Default)]
struct CommandReader {
    /// True behind `echo` or an unknown word. Even `update` can then be a password.
    expects_secret: bool,
}

impl CommandReader {
    fn shows(&mut self, word: &str) -> bool {
        if ["&&", ";", "|", "||", "ADD", "CMD", "COPY", "RUN"].contains(&word) {
            self.expects_secret = false;
        }

        let is_name = word.starts_with(char::is_lowercase) && !word.contains('/');
        let is_shown = is_known(word) && !(is_name && self.expects_secret);
        self.expects_secret =
            !word.ends_with(';') && (self.expects_secret || !is_shown || word == "echo");
        is_shown
    }
}

fn is_known(word: &str) -> bool {
    let path = word.trim_end_matches(';').trim_matches('"');
    let is_plain = |rest: &str| {
        rest.chars()
            .all(|c| c.is_ascii_alphanumeric() || "$*-./_{}".contains(c))
    };
    SHOWN_WORDS
        .split(' ')
        .any(|known| known == word || word.strip_suffix(';') == Some(known))
        || is_java_package(path)
        || path.strip_prefix("apache-flink==").is_some_and(is_plain)
        || SHOWN_PATHS
            .iter()
            .filter_map(|start| path.strip_prefix(start))
            .any(is_plain)
}

/// True for `default-jre` and `openjdk-17-jdk-headless`.
fn is_java_package(word: &str) -> bool {
    let parts: Vec<&str> = word.trim_end_matches("-headless").splitn(4, '-').collect();
    match parts[..] {
        ["default", "jdk" | "jre"] => true,
        ["openjdk", version, "jdk" | "jre"] => version.parse::<u8>().is_ok(),
        _ => false,
    }
}

/// The parts of a place that no mark covers. `marks` are sorted.
pub(super) fn without_marks(place: Span, marks: &[Span]) -> Vec<Span> {
    let mut parts = Vec::new();
    let mut start = place.start;
    for mark in marks.iter().filter(|mark| mark.start < place.end) {
        if mark.start > start {
            parts.push(Span::new(start, mark.start));
        }
        start = start.max(mark.end);
    }

    if start < place.end {
        parts.push(Span::new(start, place.end));
    }
    parts
}
