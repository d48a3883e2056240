//! Reads a page that tells people to open a shell in a container, and to submit a job there.

use crate::config::manifest::file_name;

/// Replaces the shell in each `docker exec -it boss bash` by the next line, if that calls a client of
/// Flink. Any other command or sentence can change the container or the directory, or leave the shell.
pub(super) fn with_shells_joined(page: &str) -> String {
    let lines: Vec<&str> = page.lines().collect();
    let joined = lines.iter().enumerate().map(|(index, line)| {
        let with_command = || {
            let exec = without_shell(line)?;
            let command = lines.get(index + 1)?.trim().trim_start_matches("$ ");
            calls_client(command).then(|| format!("{exec} {command}"))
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

fn calls_client(command: &str) -> bool {
    let program = command.split(' ').next().unwrap_or(command);
    ["flink", "sql-client.sh"].contains(&file_name(program))
}
