//! MA038: a command is written for a shell, but Docker Compose splits it into words.

use super::{Check, Findings, Rule, Subject};
use crate::config::manifest::{FaultKind, SplitMistake};
use crate::report::Severity;

pub(super) static RULE: Rule = Rule {
    id: "MA038",
    name: "split-command",
    severity: Severity::Warning,
    summary: "Docker Compose splits a command in another way than a shell: a call of Flink is cut or lost",
    explain: "\
## What it checks
`command` and `entrypoint` of each service in a compose file that starts Flink. The rule reports `flink run` or one of Flink's scripts

- in `bash -c \"...\"`, if a line of the call ends with a backslash, or if an earlier line does and the next one begins with `&&`;
- in any script for `bash -c`, if the next line begins with a flag or a jar. With `>`, YAML does not join a line that is indented further;
- behind `&&`, `;`, `&`, `|` or a redirection outside of quotes;
- behind the end of the script for `bash -c`, for example because `entrypoint` is `[bash, -c]` and `command` has no quotes;
- with `$NAME` instead of `$$NAME` for a variable that its script sets. Docker Compose puts in the host's value, or an empty text.

It also reports a backslash at the end of a line in front of the job of `flink run`, if no shell runs the command. For that, the service
needs `entrypoint` or the start script of Flink's image. The rule is silent for a file with `podman` in its name.
It reads up to 200 services, and commands of up to 20,000 bytes.

## Why it matters
Docker Compose starts no shell for a command that is one text. It splits the text into words, removes the backslashes outside of single
quotes, and drops everything from the first operator on. It prints no warning.

## Example
```yaml
command: |
  bash -c \"
  flink run -d -m jobmanager:8081 \\
    /jobs/orders.jar
  \"
```
The shell gets two commands, and the first one has no jar.

## Fix
Write the call in one line. Or write a list, whose items Docker Compose does not split:
```yaml
command:
  - bash
  - -c
  - |
    flink run -d -m jobmanager:8081 \\
      /jobs/orders.jar
```

## Flink versions
All. Tried with Docker Compose 2.26 and 5.5, and with the clients of Flink 1.12 and 2.3. Docker Compose 1 was not tried.",
    check: Check::Config(check),
};

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    for fault in &subject.target.started.faults {
        let FaultKind::SplitCommand {
            has_entrypoint,
            mistake,
        } = &fault.kind
        else {
            continue;
        };

        let help = match mistake {
            SplitMistake::DroppedCall {
                starts_process: true,
                ..
            } => "move the rest of the command to a service of its own",
            SplitMistake::DroppedCall { .. } | SplitMistake::UnusedWords { .. } => {
                if *has_entrypoint {
                    "write `entrypoint: [bash, -c]`, and `command` as a list with one item `- |`: a script with all that the container should run"
                } else {
                    "write `command` as a list of three items: `bash`, `-c`, and `|` with the whole script"
                }
            }
            SplitMistake::ReplacedVariable { .. } => {
                "write `$$` instead of `$` for each variable that the script sets"
            }
            _ => "join the lines of the command into one, without backslashes",
        };

        findings
            .fault(Severity::Warning, fault, message_text(mistake))
            .help(help);
    }
}

/// "Docker Compose drops everything from `&&` on: `flink run` never runs"
fn message_text(mistake: &SplitMistake) -> String {
    match mistake {
        SplitMistake::CutCall { call } => format!(
            "Docker Compose removes the backslashes in double quotes: `{call}` does not get the arguments in the next lines"
        ),
        SplitMistake::UncontinuedLine { call } => format!(
            "the shell gets a line break in the call of `{call}`: it runs the arguments behind it as another command"
        ),
        SplitMistake::SyntaxError { call } => format!(
            "Docker Compose removes the backslashes in double quotes: the shell ends with a syntax error before `{call}`"
        ),
        SplitMistake::UnusedWords { call } => format!(
            "the shell runs only the first word behind `-c`, up to a blank outside of quotes: the call of `{call}` is lost or incomplete"
        ),
        SplitMistake::DroppedCall { call, operator, .. } => format!(
            "Docker Compose starts no shell, and drops everything from `{operator}` on: `{call}` never runs"
        ),
        SplitMistake::ReplacedVariable { call, name } => format!(
            "Docker Compose replaces `${name}` before the shell starts: `{call}` does not get the value that the script sets"
        ),
        SplitMistake::BlankArgument => {
            "no shell reads this backslash, and `flink run` takes the blank behind it for its jar: the job never starts".to_owned()
        }
    }
}
