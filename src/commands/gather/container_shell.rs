//! Reads a page that tells people to open a shell in a container, and to submit a job there.

use crate::config::manifest::file_name;

/// How many lines can stand between the two commands.
const MOST_LINES_BETWEEN: usize = 8;

/// Replaces the shell in each `docker exec -it boss bash` by the next command, if that calls a client
/// of Flink. Any other command can change the container or the directory, or leave the shell.
pub(super) fn with_shells_joined(page: &str) -> String {
    let lines: Vec<&str> = page.lines().collect();
    let joined = lines.iter().enumerate().map(|(index, line)| {
        let with_command = || {
            let exec = without_shell(line)?;
            let command = next_command(&lines[index + 1..]).filter(|line| calls_client(line))?;
            Some(format!("{exec} {command}"))
        };
        with_command().unwrap_or_else(|| (*line).to_owned())
    });
    joined.collect::<Vec<_>>().join("\n")
}

/// `docker exec -it boss` for `docker exec -it boss /bin/bash`.
fn without_shell(line: &str) -> Option<&str> {
    let (exec, program) = line.trim_end().rsplit_once(' ')?;
    (exec.contains(" exec ") && ["bash", "sh"].contains(&file_name(program))).then_some(exec)
}

/// The first command in `lines`, which begin inside of a block of code.
fn next_command<'a>(lines: &[&'a str]) -> Option<&'a str> {
    let mut is_code = true;
    for line in lines
        .iter()
        .take(MOST_LINES_BETWEEN + 1)
        .map(|line| line.trim())
    {
        if line.starts_with("```") {
            is_code = !is_code;
        } else if !is_code && (line.starts_with('#') || line.contains('`')) {
            // A heading begins another subject, and a sentence can have a command of its own.
            return None;
        } else if is_code && !line.is_empty() && !line.starts_with('#') {
            return Some(line.trim_start_matches("$ "));
        }
    }
    None
}

fn calls_client(command: &str) -> bool {
    let program = command.split(' ').next().unwrap_or(command);
    ["flink", "sql-client.sh"].contains(&file_name(program))
}
