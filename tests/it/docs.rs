//! The pages that people read: what they show is what fctl prints, and what they tell to type can be typed.

use crate::support::{fctl, files_below, root};
use crate::terminal::on_terminal;
use anstyle_svg::Term;
use clap::error::ErrorKind;
use clap::{CommandFactory as _, Parser as _};
use expect_test::expect_file;
use fctl::cli::Cli;
use fctl::rules::list::RULES;
use std::path::PathBuf;
use std::process::Command;

/// The README, and every page below `docs`.
fn pages() -> Vec<(PathBuf, String)> {
    let docs = files_below(&root().join("docs")).into_iter();
    let docs = docs.filter(|path| path.extension().is_some_and(|e| e == "md"));
    let all = docs.chain(["README.md", "CONTRIBUTING.md"].map(|page| root().join(page)));
    all.map(|path| {
        let text = std::fs::read_to_string(&path).expect("a page");
        (path, text)
    })
    .collect()
}

/// Below `$ fctl ...` stands what that prints: `UPDATE_EXPECT=1` writes it.
#[test]
fn what_a_page_shows_is_what_the_command_prints() {
    let mut shown = 0;
    for (path, text) in pages() {
        let (mut fresh, mut fence, mut output) = (String::new(), None, false);
        for line in text.lines() {
            match fence {
                None if line.starts_with("```") => {
                    let end = line.trim_end_matches(char::is_alphanumeric);
                    fence = Some(end.to_owned());
                }
                Some(ref end) if line == end => (fence, output) = (None, false),
                _ => {}
            }
            if let (Some(_), Some(args)) = (&fence, line.strip_prefix("$ fctl ")) {
                let run = fctl(args.split(' ')).run();
                fresh.push_str(&format!("{line}\n{}", run.stdout));
                if !run.stdout.ends_with('\n') {
                    fresh.push('\n');
                }
                output = true;
                shown += 1;
            } else if !output {
                fresh.push_str(line);
                fresh.push('\n');
            }
        }
        expect_file![path].assert_eq(&fresh);
    }
    assert!(shown > 10, "{shown} commands");
}

/// Every command in a block for the shell, as the shell reads it, and every one in the text.
#[test]
fn what_a_page_tells_to_type_can_be_typed() {
    let dir = tempfile::tempdir().expect("a directory");
    let told = dir.path().join("told");
    let shell = format!(
        "fctl() {{ printf '%s\\n' \"$@\" . >> {}; }}; cargo() {{ shift 2; fctl \"$@\"; }}; logger() {{ cat; }}\n",
        told.display()
    );
    let mut typed = 0;
    for (path, text) in pages() {
        let mut shown = false;
        for line in text.lines() {
            if line.starts_with("```") {
                shown = line == "```sh";
            }
            let whole = line.starts_with("fctl ") || line.starts_with("cargo run -- ");
            let whole = whole || line.starts_with("out=$(fctl ");
            let spans: Vec<&str> = match shown {
                true => Vec::from_iter(whole.then_some(line)),
                false => line.split('`').skip(1).step_by(2).collect(),
            };
            for span in spans
                .into_iter()
                .filter(|s| shown || s.starts_with("fctl "))
            {
                let _ = std::fs::remove_file(&told);
                let script = format!("{shell}{span}");
                let run = Command::new("/bin/sh")
                    .args(["-c", &script])
                    .current_dir(&dir)
                    .output();
                let run = run.expect("sh runs");
                assert!(run.status.success(), "{}: {span}: {run:?}", path.display());
                let args = std::fs::read_to_string(&told).expect("arguments");
                let args: Vec<&str> = args.lines().take_while(|arg| *arg != ".").collect();
                let parsed = Cli::try_parse_from(["fctl"].iter().chain(&args));
                // In the text a command may stand without what it needs.
                let named = [
                    ErrorKind::MissingRequiredArgument,
                    ErrorKind::DisplayHelpOnMissingArgumentOrSubcommand,
                ];
                let good = match parsed {
                    Ok(_) => true,
                    Err(error) => !shown && named.contains(&error.kind()),
                };
                assert!(good, "{}: `{span}` cannot be typed", path.display());
                typed += 1;
            }
        }
    }
    assert!(typed > 60, "{typed} commands");
}

/// What it takes a reader: README.md is finished by people.
#[test]
fn the_readme_is_short() {
    let readme = std::fs::read_to_string(root().join("README.md")).expect("README.md");
    assert!(readme.lines().count() <= 150);
}

#[test]
fn a_page_sends_on_to_what_is_there() {
    for (path, text) in pages() {
        for target in text.split("](").skip(1) {
            let target = target.split([')', '#']).next().expect("a target");
            let there = target.is_empty()
                || target.contains("://")
                || path.parent().expect("a folder").join(target).exists();
            assert!(there, "{} sends on to {target}", path.display());
        }
    }
}

#[test]
fn the_page_of_the_rules_is_fresh() {
    let mut page = "\
# Rules

Look up what a finding means, and what to do about it. `fctl explain HA003` shows the same text in a terminal.

`fctl recovery check` reports the rules ST, `fctl status` also ZK, KB and some of YN, and `fctl validate` all others. The test suite
writes this page.

| rule | name | worst | what |
|---|---|---|---|
"
    .to_owned();
    for rule in RULES {
        let (id, severity) = (rule.id, rule.severity.name());
        let anchor = format!("{id}-{}-{severity}", rule.name).to_lowercase();
        page.push_str(&format!(
            "| [{id}](#{anchor}) | {} | {severity} | {} |\n",
            rule.name, rule.summary
        ));
    }
    for rule in RULES {
        let (id, severity) = (rule.id, rule.severity.name());
        let text = rule.explain.replace("\n## ", "\n### ");
        let text = text
            .strip_prefix("## ")
            .map_or(text.clone(), |rest| format!("### {rest}"));
        page.push_str(&format!("\n## {id} {} ({severity})\n\n{text}\n", rule.name));
    }
    expect_file![root().join("docs/rules.md")].assert_eq(&page);
}

#[test]
fn committed_man_pages_are_fresh() {
    let dir = tempfile::tempdir().expect("a directory");
    clap_mangen::generate_to(Cli::command(), &dir).expect("pages");
    let names = |dir: PathBuf| -> Vec<String> {
        let name = |path: PathBuf| {
            path.file_name()
                .expect("a name")
                .to_string_lossy()
                .into_owned()
        };
        files_below(&dir).into_iter().map(name).collect()
    };
    let fresh = names(dir.path().to_owned());
    for name in &fresh {
        let text = std::fs::read_to_string(dir.path().join(name)).expect("a page");
        expect_file![root().join("man").join(name)].assert_eq(&text);
    }
    assert_eq!(names(root().join("man")), fresh);
}

/// A line as a terminal of 110 columns breaks it.
fn folded(line: &str) -> String {
    let (mut folded, mut column, mut escape) = (String::new(), 0, false);
    for sign in line.chars() {
        if column == 110 && !escape && sign != '\u{1b}' {
            folded.push('\n');
            column = 0;
        }
        folded.push(sign);
        escape |= sign == '\u{1b}';
        column += usize::from(!escape);
        escape &= !sign.is_ascii_alphabetic();
    }
    folded
}

/// What a terminal shows, with the command above it.
fn picture(name: &str, command: &str, output: &str) {
    let screen = format!("\u{1b}[2m$\u{1b}[0m fctl {command}\n{output}");
    let screen: String = screen.lines().map(|line| folded(line) + "\n").collect();
    let svg = Term::new().min_width_px(860).render_svg(&screen);
    expect_file![root().join("docs/pictures").join(name)].assert_eq(&(svg + "\n"));
}

#[test]
fn pictures_show_what_the_commands_print() {
    let all = [
        (
            "validate.svg",
            "validate fixtures/configs/none.flink-conf.yaml",
        ),
        (
            "leader-status.svg",
            "leader status --from fixtures/snapshots/1.19-1.20/healthy.snapshot",
        ),
        (
            "recovery-scenarios.svg",
            "recovery scenarios --flink-version 1.17 fixtures/configs/orders.flink-conf.yaml",
        ),
    ];
    for (name, line) in all {
        let args: Vec<&str> = line.split(' ').collect();
        let run = on_terminal(110, &[], &args);
        picture(name, line, &run.stdout);
    }
    // Recorded by `tests/live/switchover_asked.rs` on a real cluster.
    let recorded = root().join("docs/pictures/leader-switchover.ansi");
    let recorded = std::fs::read_to_string(recorded).expect("a recording");
    picture(
        "leader-switchover.svg",
        "leader switchover --conf /etc/flink/conf --cool-down 0s --candidate 127.0.0.1",
        &recorded,
    );
}

#[test]
fn the_table_of_failed_logins_quotes_messages_of_real_servers() {
    let read = |path: &std::path::Path| std::fs::read_to_string(path).expect("a file");
    let expected = crate::support::files_below(&root().join("tests/live/secure/expected"));
    let messages: String = expected.iter().map(|file| read(file)).collect();

    let page = read(&root().join("docs/security.md"));
    let (_, table) = page
        .split_once("## When a login fails")
        .expect("the section");
    let cells = table.lines().filter_map(|row| row.split('|').nth(1));
    let quotes: Vec<&str> = cells
        .flat_map(|cell| cell.split('`').skip(1).step_by(2))
        .collect();
    assert!(quotes.len() > 20, "{quotes:?}");
    for quote in quotes {
        assert!(messages.contains(quote), "no test shows `{quote}`");
    }
}
