//! The commands. The code is where you type it: `fctl leader status` is `commands/leader/status`. Each command reads something,
//! has it checked by `rules` or `plan`, and reports: `text.rs` for people, `data.rs` for programs.
//!
//! Not here: checks, requests to other programs, formats.

mod audit;
mod cluster;
mod completions;
mod config;
mod confirm;
mod explain;
mod gather;
pub mod host;
mod leader;
mod recovery;
mod redeploy;
mod restart;
mod snapshot;
mod status;
mod typed;
mod validate;
mod verdict;

use crate::cli::{Cli, ColorChoice, Command};
use crate::error::{Error, Exit};
use crate::io::login::{self, LoginNote};
use crate::report::nagios::{self, Status};
use crate::report::{Format, Style, mask_and_escape};
use crate::visible::Gate;
use clap::Parser as _;
use clap::builder::StyledStr;
use clap::error::{ContextKind, ContextValue, ErrorKind};
use gather::{ClusterAccess, ClusterArguments};
use host::{Host, Outcome, style, write};
use std::ffi::OsString;
use typed::TypedCommand;

/// Parses the arguments, runs the command, writes the result. Everything goes through a [`Gate`].
pub fn run(args: impl IntoIterator<Item = OsString>, host: &mut Host<'_>) -> Exit {
    let args: Vec<OsString> = args.into_iter().collect();
    let parsed = Cli::try_parse_from(&args);
    let style = style(
        parsed.as_ref().map_or(ColorChoice::Auto, |cli| cli.color),
        host,
    );

    let allows_colors = style.color || host.terminal;
    let mut stdout = Gate::new(&mut *host.stdout, allows_colors);
    let mut stderr = Gate::new(&mut *host.stderr, allows_colors);
    let mut host = Host {
        stdin: &mut *host.stdin,
        stdout: &mut stdout,
        stderr: &mut stderr,
        env: host.env,
        terminal: host.terminal,
        terminal_size: host.terminal_size,
        now: host.now,
    };

    let cli = match parsed {
        Ok(cli) => cli,
        Err(error) => return usage(error, &args, style, &mut host),
    };

    let is_file = is_file(&cli.command);
    let is_verbose = args.iter().any(|arg| arg == "-v" || arg == "--verbose");
    let request = cli.command.cluster_request();
    let access = match &request {
        Some(request) => ClusterAccess::load(request, &mut host),
        None => Err(Error::usage("this command is not about a cluster", "")),
    };

    let arguments = match &access {
        Ok(access) => Some(access.arguments.clone()),
        Err(_) => request.map(|request| ClusterArguments::new(&request, None)),
    };

    let answer = answer(
        cli.command,
        TypedCommand::new(&args),
        access,
        style,
        &mut host,
    );
    let mut outcome = answer.unwrap_or_else(|error| Outcome {
        text: String::new(),
        exit: error.exit(),
        errors: vec![error],
    });

    for error in &mut outcome.errors {
        if let (Some(advice), Some(arguments)) = (error.advice_mut(), &arguments) {
            arguments.complete(advice);
        }
    }

    write_login_notes(is_verbose, &mut stderr);
    if is_file {
        stdout.open();
    }
    write(&outcome, style, &mut stdout, &mut stderr)
}

fn write_login_notes(is_verbose: bool, stderr: &mut dyn std::io::Write) {
    for note in login::take_notes() {
        let text = match note {
            LoginNote::Detail(_) if !is_verbose => continue,
            LoginNote::Detail(text) | LoginNote::Difference(text) => text,
        };
        let _ = writeln!(stderr, "note: {}", mask_and_escape(&text));
    }
}

/// True if standard output is for a program: a file, or workflow commands of GitHub, which the renderer escapes.
fn is_file(command: &Command) -> bool {
    match command {
        Command::Completions(_) => true,
        Command::Config(crate::cli::config::ConfigCommand::Migrate(args)) => {
            args.format == Format::Text
        }
        Command::Snapshot(args) => args.output == "-",
        Command::Validate(args) => args.format == Format::Github,
        _ => false,
    }
}

/// Runs the command. `access` is an error for commands that are not about a cluster.
fn answer(
    command: Command,
    typed: TypedCommand<'_>,
    access: Result<ClusterAccess, Error>,
    style: Style,
    host: &mut Host<'_>,
) -> Result<Outcome, Error> {
    match command {
        Command::Validate(args) => validate::run(args, typed, style, host),
        Command::Config(command) => config::run(&command, style, host),
        Command::Leader(command) => leader::run(&command, typed, access, style, host),
        Command::Cluster(command) => cluster::run(&command, &access?, style, host),
        Command::Recovery(command) => recovery::run(&command, access, style, host),
        Command::Snapshot(args) => snapshot::run(&args, &access?, host),
        Command::Status(args) => status::run(&args, access, style, host),
        Command::Explain(args) => explain::run(&args),
        Command::Completions(args) => Ok(completions::run(&args)),
    }
}

/// Adds the command that was probably meant to the error about an unexpected word.
fn add_correction(error: &mut clap::Error, args: &[OsString]) {
    let typed = TypedCommand::new(args);
    let unexpected = |error: &clap::Error, kind| match error.get(kind) {
        Some(ContextValue::String(word)) => Some(word.clone()),
        _ => None,
    };
    let correction = match error.kind() {
        ErrorKind::UnknownArgument => {
            unexpected(error, ContextKind::InvalidArg).and_then(|word| typed.corrected(&word))
        }
        ErrorKind::InvalidSubcommand => {
            unexpected(error, ContextKind::InvalidSubcommand).and_then(|word| typed.renamed(&word))
        }
        _ => None,
    };

    if let Some(command) = correction {
        let tip = StyledStr::from(format!("write `{command}`"));
        error.remove(ContextKind::SuggestedSubcommand);
        error.insert(ContextKind::Suggested, ContextValue::StyledStrs(vec![tip]));
    }
}

/// True if the arguments contain `--format nagios`.
fn asks_for_nagios(args: &[OsString]) -> bool {
    args.iter().any(|arg| arg == "--format=nagios")
        || args
            .windows(2)
            .any(|pair| pair[0] == "--format" && pair[1] == "nagios")
}

/// The lines before the first empty one, as one line, without `error: `.
fn first_paragraph(text: &str) -> String {
    let lines = text.lines().map(str::trim);
    let lines: Vec<&str> = lines.take_while(|line| !line.is_empty()).collect();
    let paragraph = lines.join(" ");
    paragraph.trim_start_matches("error: ").to_owned()
}

/// Writes what clap says: help and version to standard output, errors to standard error. An error repeats arguments, so they
/// are parsed once more in a form without secrets and control characters.
fn usage(error: clap::Error, args: &[OsString], style: Style, host: &mut Host<'_>) -> Exit {
    let shown = args
        .iter()
        .map(|arg| mask_and_escape(&arg.to_string_lossy()));
    let mut error = Cli::try_parse_from(shown)
        .err()
        .filter(|_| error.use_stderr())
        .unwrap_or(error);
    add_correction(&mut error, args);

    let text = if host.terminal {
        error.render().ansi().to_string()
    } else {
        error.render().to_string()
    };

    if error.use_stderr() {
        let _ = host.stderr.write_all(text.as_bytes());
        if !asks_for_nagios(args) {
            return Exit::Usage;
        }
        // For Nagios, 2 is a critical state.
        let reason = nagios::line(Status::Unknown, &first_paragraph(&error.to_string()));
        let _ = host.stdout.write_all(reason.as_bytes());
        return Exit::Unanswered;
    }
    write(&Outcome::text(text), style, host.stdout, host.stderr)
}
