//! Finds the arguments of commands in a YAML file that can be passwords. A program can take one
//! behind any flag. This module reads lines, so that it also works for templates and comments.

use crate::config::source::{Span, line_spans};

/// How the keys of commands end, in lower case.
const KEY_ENDS: [&str; 5] = ["args", "arguments", "cmd", "command", "entrypoint"];

/// Flags of Flink and MinIO whose values are no secrets.
const KNOWN_FLAGS: &str = "-py -pyclientexec -pyexec -pyfs -pym --class --configDir --console-address --fromSavepoint --host --jars \
    --job-classname --job-id --jobmanager --pyFiles --pyModule --python --target --webui-port";

/// The same for flags that a job can also use for something else.
const SHORT_FLAGS: &str = "-R -c -ec -f -lc -m -s -t -z";

/// Behind these words, any argument can be a secret. `mc` is MinIO's client, and `alias` one of its commands.
const JOB_WORDS: &str = "--job-classname --pyModule -pym alias mc run run-application";

/// The arguments of a job end at these words.
const COMMAND_WORDS: &str = "& && ; > >> | || done exec fi then";

/// These programs give their job each argument that they do not know.
const APPLICATION_PROGRAMS: [&str; 2] = ["standalone-job", "standalone-job.sh"];

/// What YAML and shells write around a word.
const SIGNS: [char; 7] = ['"', '\'', '[', ']', ',', '\\', '}'];

/// The places of the values of unknown flags, and of the arguments of jobs.
pub fn command_secrets(text: &str) -> Vec<Span> {
    let mut places = Vec::new();
    let mut command: Option<CommandReader> = None;
    let mut previous_line = "";

    for line in line_spans(text) {
        let whole = &text[line.start..line.end];
        command = command.filter(|command| command.continues_in(whole));

        let mut start = 0;
        if command.is_none()
            && let Some(value_start) = command_start(whole, previous_line)
        {
            command = Some(CommandReader {
                key_column: text_column(whole),
                is_comment: whole.trim_start().starts_with('#'),
                ..CommandReader::default()
            });
            start = value_start;
        }
        previous_line = whole;

        // A condition of a template can stand between a flag and its value.
        if let Some(command) = command
            .as_mut()
            .filter(|_| !whole.trim_start().starts_with("{{"))
        {
            let secrets = command.read(whole, start).into_iter();
            places.extend(
                secrets.map(|place| Span::new(line.start + place.start, line.start + place.end)),
            );
        }
    }
    places
}

/// The column behind the indentation, the dash of a list and the sign of a comment.
fn text_column(line: &str) -> usize {
    line.len() - line.trim_start_matches([' ', '\t', '#', '-']).len()
}

/// The place behind `command:`, `JOB_ARGS=` or the `test:` of a health check. Below
/// `name: JOB_ARGS`, it is that behind `value:`.
fn command_start(line: &str, previous_line: &str) -> Option<usize> {
    let is_command = |key: &str| {
        KEY_ENDS
            .iter()
            .any(|end| key.trim_end_matches(['"', '\'', ' ']).ends_with(end))
    };
    let (lower, column) = (line.to_ascii_lowercase(), text_column(line));

    let mut signs = lower.match_indices([':', '=']).map(|(at, _)| at);
    let sign = signs.find(|at| match &lower[column..*at] {
        "test" => true,
        "value" => is_command(&previous_line.to_ascii_lowercase()),
        key => is_command(key),
    });
    sign.map(|at| at + 1)
}

#[derive(Default, Clone, Copy, PartialEq)]
enum PreviousWord {
    KnownFlag,
    UnknownFlag,
    #[default]
    Other,
}

/// Follows one command word by word.
#[derive(Default)]
struct CommandReader {
    key_column: usize,
    is_comment: bool,
    has_words: bool,
    previous: PreviousWord,
    /// True if an argument without a flag can be a secret.
    takes_secrets: bool,
    /// True if further flags can be those of a job.
    is_behind_job: bool,
    /// True if `-j` names the class of the job.
    expects_class: bool,
}

impl CommandReader {
    fn continues_in(&self, line: &str) -> bool {
        let text = line.trim_start();
        let is_deeper = text_column(line) > self.key_column;
        if self.is_comment {
            return text.starts_with('#') && is_deeper;
        }

        // A service can be called `test`. Its keys are no command.
        let is_key = text
            .split(' ')
            .next()
            .is_some_and(|word| word.ends_with(':'));
        if is_key {
            is_deeper && self.has_words
        } else {
            is_deeper || text.is_empty() || text.starts_with(['#', '{', '"', '\''])
        }
    }

    /// The secrets in a line, from `start` on.
    fn read(&mut self, line: &str, mut start: usize) -> Vec<Span> {
        let mut places = Vec::new();
        let item_start = line
            .trim_start()
            .starts_with("- ")
            .then(|| text_column(line));

        while let Some(word) = next_word(line, start) {
            let text = &line[word.start..word.end];
            start = word.end;
            self.has_words = true;

            // The value of a flag can follow in the line below a comment.
            if text == "#" && self.previous == PreviousWord::UnknownFlag {
                places.push(Span::new(word.end, line.len()));
                break;
            }
            if let Some(offset) = self.secret_offset(text) {
                let secret_start = word.start + offset;
                start = if item_start == Some(secret_start) {
                    line.len()
                } else {
                    quoted_end(line, secret_start).max(word.end)
                };
                places.push(Span::new(secret_start, start));
            }
        }
        places
    }

    /// Where the secret in the next word begins.
    fn secret_offset(&mut self, word: &str) -> Option<usize> {
        if word == "-" || word == "#" {
            return None;
        }
        let previous = std::mem::take(&mut self.previous);
        if word == "start-foreground" {
            return None;
        }

        let takes_secrets = self.takes_secrets;
        self.takes_secrets |=
            is_listed(JOB_WORDS, word) || word.ends_with("/mc") || word.ends_with("(mc");
        if word.starts_with('-') {
            return self.secret_in_flag(word, previous);
        }

        let is_application = APPLICATION_PROGRAMS.iter().any(|name| word.ends_with(name));
        self.expects_class |= is_application;
        let is_job = is_application || word.ends_with(".jar") || word.ends_with(".py");
        let is_of_command = is_listed(COMMAND_WORDS, word);
        let is_end = is_of_command || word.ends_with(';');
        self.is_behind_job = !is_end && (is_job || self.is_behind_job);
        self.takes_secrets = !is_end && (is_job || self.takes_secrets);

        let is_argument = previous == PreviousWord::UnknownFlag
            || previous == PreviousWord::Other && takes_secrets;
        (is_argument && !is_job && !is_of_command && !is_harmless(word)).then_some(0)
    }

    /// Where the secret in `--login=VALUE` or in `-pVALUE` begins. A password can also begin with a
    /// dash.
    fn secret_in_flag(&mut self, word: &str, previous: PreviousWord) -> Option<usize> {
        let name = word.split('=').next().unwrap_or(word);
        let names_class = name == "--job-classname" || name == "-j" && self.expects_class;
        let is_known = names_class
            || is_listed(KNOWN_FLAGS, name)
            || is_listed(SHORT_FLAGS, name) && !self.is_behind_job
            || is_for_jvm(word);

        self.is_behind_job |= names_class;
        self.expects_class &= !names_class;
        if name == word {
            self.previous = if is_known {
                PreviousWord::KnownFlag
            } else {
                PreviousWord::UnknownFlag
            };
        }

        if previous == PreviousWord::UnknownFlag && has_unusual_digits(name) {
            Some(0)
        } else if is_known {
            None
        } else if is_flag_name(name) && !self.may_have_attached_value(name) {
            Some(name.len() + 1)
                .filter(|start| word.get(*start..).is_some_and(|value| !is_harmless(value)))
        } else if previous == PreviousWord::UnknownFlag {
            Some(0)
        } else {
            word.char_indices().nth(2).map(|(start, _)| start)
        }
    }

    /// A long name with one dash looks the same, but showing a password costs more.
    fn may_have_attached_value(&self, name: &str) -> bool {
        let longest = if self.is_behind_job || name.starts_with("-p") {
            "-p"
        } else {
            "-fsSL"
        };
        !name.starts_with("--") && name.len() > longest.len()
    }
}

/// The part of a job's argument that a message can quote: a path, or a flag without its value. `None`
/// for a word that can be a password.
pub fn quotable_argument(word: &str) -> Option<&str> {
    let name = word.split('=').next().unwrap_or(word);
    // `-pVALUE` has its value behind the first letter.
    let has_no_value = name.starts_with("--") || name.len() == "-p".len();
    let is_flag = is_flag_name(name) && has_no_value && !has_unusual_digits(name);
    (is_flag || is_listed(KNOWN_FLAGS, name) || is_harmless(word)).then_some(name)
}

/// True for `--inputTopic` and `--s3.bucket`. With both capitals and digits, a word can be a
/// password.
pub fn is_flag_name(word: &str) -> bool {
    let may_have_digits = word.starts_with("--") && !word.contains(char::is_uppercase);
    let is_plain = |c: char| {
        c.is_ascii_alphabetic() || "-._".contains(c) || may_have_digits && c.is_ascii_digit()
    };
    word.starts_with('-') && word.chars().all(is_plain)
}

/// True for `--abc1`, but not for `--s3.bucket` or `-Xmx1g`. Behind a flag, such a word can be its
/// value.
pub fn has_unusual_digits(name: &str) -> bool {
    let is_unusual =
        |part: &str| part.contains(char::is_numeric) && !is_listed("k8s log4j log4j2 s3 s3a", part);
    !name.starts_with("-X")
        && name
            .trim_start_matches("-D")
            .split(['-', '.', '_'])
            .any(is_unusual)
}

/// True for `-Dkey=value` and `-Xmx1g`.
fn is_for_jvm(word: &str) -> bool {
    word == "-D"
        || word.starts_with("-D") && word.contains(['.', ':', '='])
        || ["-XX:", "-Xlog", "-Xms", "-Xmx", "-Xss"]
            .iter()
            .any(|start| word.starts_with(start))
}

fn is_listed(list: &str, word: &str) -> bool {
    list.split(' ').any(|known| known == word)
}

/// True for a path, Flink's own REST API, `<job arguments>`, a variable without a default, and a
/// small number such as a parallelism.
fn is_harmless(word: &str) -> bool {
    let is_path =
        (word.starts_with('/') || word.starts_with("./")) && !word.contains(char::is_uppercase);
    let is_variable = word.starts_with('$')
        && word
            .chars()
            .all(|c| c.is_ascii_uppercase() || "$_{}()".contains(c));
    let is_placeholder = (word.starts_with('<') || word.ends_with('>'))
        && word
            .chars()
            .all(|c| c.is_ascii_lowercase() || "<>-".contains(c));
    let is_rest_api = word
        .strip_prefix("http://localhost:8081")
        .is_some_and(|path| ["", "/", "/config", "/overview"].contains(&path));
    is_path
        || is_rest_api
        || is_placeholder
        || is_variable
        || word.len() <= 3 && word.chars().all(|c| c.is_ascii_digit())
}

/// The next word from `from` on, without the [`SIGNS`] around it.
fn next_word(line: &str, from: usize) -> Option<Span> {
    let rest = line[from..].trim_start_matches(|c: char| c.is_whitespace() || SIGNS.contains(&c));

    // A comma in a value can be a part of a password.
    let (mut is_flag, mut follows_quote) = (rest.starts_with('-'), false);
    let word = rest
        .split(|c: char| {
            let is_end = c.is_whitespace() || c == ',' && (is_flag || follows_quote);
            is_flag &= c != '=';
            follows_quote = "\"'".contains(c);
            is_end
        })
        .next()?
        .trim_end_matches(SIGNS);

    let start = line.len() - rest.len();
    (!word.is_empty()).then(|| Span::new(start, start + word.len()))
}

/// The end of the text in quotes that begins at `start`, or `start` if there is no quote.
fn quoted_end(line: &str, start: usize) -> usize {
    let inside = start + usize::from(line[start..].starts_with(['"', '\'']));
    match line[..inside].chars().next_back() {
        Some(quote @ ('"' | '\'')) => line[inside..]
            .find(quote)
            .map_or(line.len(), |end| inside + end),
        _ => start,
    }
}
