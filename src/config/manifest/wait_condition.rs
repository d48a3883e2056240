//! Reads the commands that a health check or a loop of a shell repeats until they succeed.

use super::called_script::{commands_of, file_name, split_line, split_outside_quotes};
use super::submission::{shell_line, without_prefixes};
use super::template::contains_any;

/// Further loops of a script, and further commands of a condition, are not read.
const MOST_ITEMS: usize = 20;

/// A program with its arguments. The waiting goes on while it fails.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct AwaitedCommand {
    pub program: String,
    arguments: Vec<String>,
    /// True if `grep` gets its output, and decides.
    is_piped: bool,
}

/// What `curl` or `wget` asks for.
#[derive(Debug)]
pub struct HttpRequest<'a> {
    pub host: &'a str,
    pub port: u64,
    pub path: &'a str,
    /// True for the method HEAD.
    pub is_head: bool,
    /// False for `curl` without `--fail`.
    pub fails_with_404: bool,
}

impl AwaitedCommand {
    /// `words` are a program and its arguments, which can be `sh -c LINE`.
    pub fn in_health_check(words: &[String]) -> Vec<Self> {
        let Some(line) = shell_line(words) else {
            return Self::from_words(words).into_iter().collect();
        };

        let line = line.trim().trim_end_matches(';');
        let condition = match line.rsplit_once("||") {
            Some((condition, fallback)) if ["exit 1", "false"].contains(&fallback.trim()) => {
                condition
            }
            _ => line,
        };
        let mut commands = Self::in_condition(condition.trim());
        commands.retain(|command| file_name(&words[0]) == "sh" || !command.needs_bash());
        commands
    }

    /// The commands in the conditions of `until` and `while !`, for the loops that hold up a script.
    pub fn in_loops(script: &str) -> Vec<Self> {
        let lines: Vec<&str> = commands_of(script)
            // A heredoc can have the text of another script.
            .take_while(|line| !line.contains("<<"))
            .collect();
        let joined = lines.join("\n").replace("\\\n", " ");
        let statements: Vec<&str> = split_outside_quotes(&joined, ";\n")
            .map(str::trim)
            .filter(|statement| !statement.is_empty())
            .collect();

        let loops = statements
            .iter()
            .enumerate()
            .filter_map(|(index, head)| Some((index, loop_condition(head)?)));
        loops
            .take(MOST_ITEMS)
            .filter(|(index, _)| {
                let (before, after) = statements.split_at(index + 1);
                always_runs(before, &joined) && blocks_script(after)
            })
            .flat_map(|(_, condition)| Self::in_condition(condition))
            .collect()
    }

    /// The commands without which a line for a shell cannot succeed.
    fn in_condition(line: &str) -> Vec<Self> {
        if contains_any(line, &["||", ";", "\n", "(", "`", "#", " install "]) {
            return Vec::new();
        }

        let pipelines = line.split("&&").take(MOST_ITEMS);
        pipelines
            // From an open quote on, the text is an argument.
            .take_while(|pipeline| has_closed_quotes(pipeline))
            .filter(|pipeline| !pipeline.trim_start().starts_with('!'))
            .filter_map(Self::in_pipeline)
            .collect()
    }

    /// The last command decides, but `grep` fails if the command before it prints nothing.
    fn in_pipeline(pipeline: &str) -> Option<Self> {
        let pipes_errors = contains_any(pipeline, &["2>&1", "|&"]);
        let needs_input = |command: &str| {
            command.trim_start().starts_with("grep ")
                && !contains_any(command, &[" -v", " -qv", " --invert"])
                && !pipes_errors
        };

        let commands: Vec<&str> = split_outside_quotes(pipeline, "|").collect();
        let index = commands.iter().rposition(|command| !needs_input(command))?;
        Some(Self {
            is_piped: index + 1 < commands.len(),
            ..Self::from_words(&split_line(commands[index]))?
        })
    }

    fn from_words(words: &[String]) -> Option<Self> {
        let (program, arguments) = without_prefixes(words).split_first()?;
        Some(Self {
            program: program.clone(),
            arguments: arguments.to_vec(),
            is_piped: false,
        })
    }

    /// True for `curl -f localhost` as the name of the program.
    pub fn has_unsplit_program(&self) -> bool {
        let (name, arguments) = self.program.split_once(' ').unwrap_or_default();
        !arguments.is_empty() && name.chars().all(|c| c.is_ascii_alphabetic() || c == '/')
    }

    /// True for a redirection to `/dev/tcp`, which only bash has.
    pub fn needs_bash(&self) -> bool {
        let mut words = self.arguments.iter().chain([&self.program]);
        !words.clone().any(|word| file_name(word) == "bash")
            && words.any(|word| word.contains("/dev/tcp/"))
    }

    /// `None` for another program, several addresses, an address with a variable, and flags
    /// that change the request.
    pub fn request(&self) -> Option<HttpRequest<'_>> {
        const CHANGING_FLAGS: [&str; 7] = [
            "--connect-to",
            "--method",
            "--proxy",
            "--request",
            "--resolve",
            "--write-out",
            "-X",
        ];

        let words = || self.arguments.iter().map(String::as_str);
        let has_letter = |letter: char| {
            let mut flags = words().filter_map(|word| word.strip_prefix('-'));
            flags.any(|flag| flag.chars().all(char::is_alphabetic) && flag.contains(letter))
        };
        let has_flag = |flag: &str| words().any(|word| word.starts_with(flag));
        if CHANGING_FLAGS.into_iter().any(has_flag) || ['w', 'x', 'X'].into_iter().any(has_letter) {
            return None;
        }

        let (is_head, fails_with_404) = match file_name(&self.program) {
            "curl" => (
                has_letter('I') || words().any(|word| word == "--head"),
                has_letter('f') || words().any(|word| word == "--fail"),
            ),
            "wget" => (has_flag("--spider"), true),
            _ => return None,
        };
        // curl prints the headers of a failed request, too.
        let pipes_headers = self.is_piped && (is_head || has_letter('i') || has_flag("--include"));
        // With several addresses, the last one can decide.
        let mut addresses =
            words().filter(|word| word.contains("://") || split_address(word).is_some());
        let address = addresses.next().filter(|_| addresses.next().is_none())?;
        let (host, port, path) = split_address(address)?;
        Some(HttpRequest {
            host,
            port,
            path,
            is_head,
            fails_with_404: fails_with_404 && !pipes_headers,
        })
    }
}

/// The host, the port and the path of `http://flink:8081/config`. The scheme can be missing.
fn split_address(word: &str) -> Option<(&str, u64, &str)> {
    let rest = word.trim_start_matches("http://");
    let (server, path) = rest.split_once('/').unwrap_or((rest, ""));
    let (host, port) = server.split_once(':')?;
    Some((host, port.parse().ok()?, path))
}

/// `nc -z a 1` for `until nc -z a 1` and `while ! nc -z a 1`.
fn loop_condition(statement: &str) -> Option<&str> {
    let after = |keyword: &str| {
        let (before, condition) = statement.split_once(keyword)?;
        let last_word = before.split_whitespace().last();
        let is_command =
            last_word.is_none_or(|word| ["&&", "{"].contains(&word)) && has_closed_quotes(before);
        is_command.then_some(condition)
    };

    // `while ! nc -z a 1 && [ $n -lt 9 ]` ends with its counter.
    after("until ").or_else(|| after("while ! ").filter(|condition| !condition.contains("&&")))
}

fn has_closed_quotes(text: &str) -> bool {
    // Inside of open quotes, a line break at the end would belong to the last part.
    let with_line_break = format!("{text}\n");
    let last_part = split_outside_quotes(&with_line_break, "\n").last();
    last_part.is_some_and(str::is_empty)
}

/// False if the last of these statements is in an `if`, a `case`, or a function that `script` does
/// not call.
fn always_runs(statements: &[&str], script: &str) -> bool {
    let count = |keywords: [&str; 2]| {
        let first_words = statements.iter().filter_map(|statement| {
            let mut words = statement.split_whitespace();
            words.find(|word| !["do", "else", "then"].contains(word))
        });
        first_words.filter(|word| keywords.contains(word)).count()
    };

    let mut open_block = statements.iter().rev().take_while(|line| **line != "}");
    let function = open_block.find_map(|line| line.split_once("()")?.0.split_whitespace().last());
    count(["if", "case"]) <= count(["fi", "esac"])
        && function.is_none_or(|name| script.matches(name).count() > 1)
}

/// True if a loop has no `break`, and does not run in the background. `statements` follow its
/// condition.
fn blocks_script(statements: &[&str]) -> bool {
    // A second `do` begins an inner loop, whose `done` is not the end.
    const LEAVING_WORDS: [&str; 4] = ["break", "do", "exec", "return"];

    let Some(end) = statements.iter().position(|line| line.starts_with("done")) else {
        return false;
    };
    let mut words = statements[..end]
        .iter()
        .flat_map(|statement| statement.split([' ', '\t', '&', '|', ')']));
    let mut ends = statements[end..]
        .iter()
        .filter(|line| line.starts_with("done") || line.starts_with([')', '}']));

    words.next() == Some("do")
        && !words.any(|word| LEAVING_WORDS.contains(&word))
        && !ends.any(|line| starts_in_background(line))
}

/// True for a line with an `&` that is no part of `&&` or of a redirection.
pub fn starts_in_background(line: &str) -> bool {
    let others = line.replace("&&", "").replace(">&", "").replace("&>", "");
    others.contains('&')
}
