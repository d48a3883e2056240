//! What people see on a terminal: the verdict first, the command to type next last, and no word cut.

use crate::support::{fctl, files_below, root};
use crate::terminal::on_terminal;
use expect_test::expect_file;

const HEALTHY: &str = "fixtures/snapshots/1.19-1.20/healthy.snapshot";
const BROKEN: &str = "fixtures/rules/ST002-dangling-checkpoint-pointer/bad.snapshot";
const DAMAGED_STANDBY: &str = "fixtures/rules/ZK008-no-standby/bad-alone.snapshot";

#[test]
fn screens_of_80_and_120_columns() {
    let commands: [&[&str]; 8] = [
        &["status", "--from", HEALTHY],
        &["status", "--from", BROKEN],
        &["status", "--from", BROKEN, "--expect", "clicks"],
        &["leader", "status", "--from", DAMAGED_STANDBY],
        &["recovery", "check", "--from", BROKEN],
        &["leader", "switchover", "--dry-run", "--from", BROKEN],
        &["validate", "fixtures/configs/none.flink-conf.yaml"],
        &["leader", "status", "--conf", "fixtures/no-such-directory"],
    ];
    let mut text = String::new();
    for columns in [80, 120] {
        for args in commands {
            let run = on_terminal(columns, &[("NO_COLOR", "1")], args);
            let command = args.join(" ");
            text.push_str(&format!(
                "{columns} columns$ fctl {command}\n{}exit {}\n\n",
                run.stdout, run.code
            ));
        }
    }
    expect_file![root().join("tests/it/expected/screens.txt")].assert_eq(&text);
}

/// Red for what stops jobs, yellow for warnings, green if all is well, and only in the verdict.
#[test]
fn the_verdict_has_a_color() {
    for (file, color) in [(HEALTHY, 32), (BROKEN, 31), (DAMAGED_STANDBY, 33)] {
        let shown = on_terminal(100, &[], &["status", "--from", file]).stdout;
        let start = format!("\u{1b}[1;{color}m");
        assert!(shown.starts_with(&start), "{shown}");
        assert_eq!(shown.matches('\u{1b}').count(), 2, "{shown}");

        let plain = on_terminal(100, &[("NO_COLOR", "1")], &["status", "--from", file]).stdout;
        let never = ["--color", "never", "status", "--from", file];
        assert!(!plain.contains('\u{1b}'), "{plain}");
        assert_eq!(on_terminal(100, &[], &never).stdout, plain);
    }
}

/// Over all recorded clusters: nothing is cut, the first line is short, and the last line can be copied.
#[test]
fn every_screen_fits_into_80_columns() {
    let is_recording =
        |path: &std::path::PathBuf| path.extension().is_some_and(|e| e == "snapshot");
    let files = files_below(&root().join("fixtures")).into_iter();
    let (mut problems, mut commands) = (Vec::new(), 0);

    for file in files.filter(is_recording) {
        let file = file.strip_prefix(root()).expect("a fixture");
        let file = file.to_str().expect("UTF-8");
        for command in [
            &["status", "--from", file][..],
            &["recovery", "check", "--from", file],
            &["leader", "switchover", "--dry-run", "--from", file],
        ] {
            let wide = on_terminal(100, &[("NO_COLOR", "1")], command).stdout;
            let shown = on_terminal(80, &[("NO_COLOR", "1")], command).stdout;
            problems.extend(layout_problem(&wide, &shown).map(|problem| (problem, shown.clone())));

            let last = shown.lines().last().unwrap_or_default();
            if let Some(proposed) = last.strip_prefix("    fctl ") {
                let again = fctl(proposed.split(' ')).run();
                assert_ne!(again.code, 2, "{command:?} proposes {last}: {again:#?}");
                commands += 1;
            }
        }
    }
    assert!(problems.is_empty(), "{problems:#?}");
    assert!(commands > 50, "{commands} commands");
}

/// What is wrong with a screen of 100 columns, or with the same one of 80.
fn layout_problem(wide: &str, shown: &str) -> Option<String> {
    let second = wide.lines().nth(1).unwrap_or_default();
    // The plan of a switchover begins with two lines.
    if !second.is_empty() && !second.starts_with("      method ") {
        return Some(format!("the first line is longer than 100 columns: {wide}"));
    }
    let is_cut = |line: &&str| {
        let is_command = line.starts_with("    fctl ") || line.starts_with("    kubectl ");
        let is_whole = is_command || line.split_whitespace().count() <= 2;
        line.chars().count() > 80 && !is_whole
    };
    shown.lines().find(is_cut).map(str::to_owned)
}
