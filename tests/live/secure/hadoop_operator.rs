//! Runs fctl as the operator of a Kerberized Hadoop does, and records the messages.

use super::hadoop::Realm;
use super::kdc::path_text;
use crate::fctl::{Run, command};
use crate::machine::{Dir, wait};
use expect_test::expect_file;
use std::fmt::Write as _;
use std::path::{Path, PathBuf};
use std::time::Duration;

/// A user of fctl, with copies of Flink's and Hadoop's configuration that a test may change.
#[derive(Debug)]
pub(crate) struct Operator<'a> {
    realm: &'a Realm,
    dir: Dir,
    /// The value of `KRB5CCNAME`. Without it, the tickets of whoever runs the tests would count.
    ticket_cache: PathBuf,
    /// Arguments that every command gets.
    args: Vec<String>,
}

impl<'a> Operator<'a> {
    /// An operator who has no ticket, and can read Flink's keytab.
    pub(crate) fn new(realm: &'a Realm, flink_conf: &Path, hadoop_conf: &Path) -> Self {
        let dir = Dir::new("operator");
        copy_files(flink_conf, &dir.path().join("flink"));
        copy_files(hadoop_conf, &dir.path().join("hadoop"));
        Self {
            realm,
            ticket_cache: dir.path().join("no-ticket"),
            dir,
            args: Vec::new(),
        }
    }

    /// Adds arguments to every command.
    pub(crate) fn with_args(mut self, args: &[&str]) -> Self {
        self.args.extend(args.iter().map(|arg| (*arg).to_owned()));
        self
    }

    /// The operator has run `kinit`.
    pub(crate) fn with_ticket(mut self, principal: &str) -> Self {
        self.ticket_cache = self.realm.ticket(principal);
        self
    }

    /// The operator names another keytab than Flink's.
    pub(crate) fn with_keytab(self, principal: &str) -> Self {
        let keytab = self.realm.keytab(principal);
        self.with_args(&["--keytab", path_text(&keytab), "--principal", principal])
    }

    /// Removes the lines that contain `text` from a file, for example `hadoop/hdfs-site.xml`.
    pub(crate) fn without_lines(self, file: &str, text: &str) -> Self {
        let file = self.dir.path().join(file);
        let before = std::fs::read_to_string(&file).expect("a file");
        assert!(before.contains(text), "`{text}` is not in: {before}");

        let kept = before.lines().filter(|line| !line.contains(text));
        let after: String = kept.flat_map(|line| [line, "\n"]).collect();
        std::fs::write(file, after).expect("a file");
        self
    }

    /// The operator's home directory, where fctl also keeps its history.
    pub(crate) fn home(&self) -> &Path {
        self.dir.path()
    }

    /// The value of `HADOOP_CONF_DIR`.
    pub(crate) fn hadoop_conf(&self) -> PathBuf {
        self.home().join("hadoop")
    }

    /// Runs fctl, and fails if the output or the history contains a secret.
    pub(crate) fn fctl(&self, args: &[&str]) -> Run {
        let output = command(args)
            .args(&self.args)
            .env("FLINK_CONF_DIR", self.home().join("flink"))
            .env("HADOOP_CONF_DIR", self.hadoop_conf())
            .env("KRB5CCNAME", &self.ticket_cache)
            .env("XDG_STATE_HOME", self.home())
            .env("PATH", std::env::var("PATH").expect("a path"))
            .output()
            .expect("fctl runs");
        let run = Run {
            stdout: String::from_utf8(output.stdout).expect("UTF-8"),
            stderr: String::from_utf8(output.stderr).expect("UTF-8"),
            code: output.status.code().expect("fctl was not killed"),
        };

        let all = [run.stdout.as_str(), &run.stderr, &self.history()].concat();
        self.realm.assert_no_secret(&all);
        run
    }

    /// The changes that fctl has recorded, as JSON Lines.
    pub(crate) fn history(&self) -> String {
        std::fs::read_to_string(self.home().join("fctl/history.jsonl")).unwrap_or_default()
    }

    /// Repeats a command until it exits with 0.
    pub(crate) fn wait_for_success(&self, args: &[&str]) -> Run {
        self.wait_for(args, |run| run.code == 0)
    }

    /// Repeats a command until its result is the expected one. A loaded machine can miss a time
    /// limit of fctl, and the answers of Flink and YARN lag behind what they do.
    pub(crate) fn wait_for(&self, args: &[&str], is_expected: impl Fn(&Run) -> bool) -> Run {
        let mut last_headline = String::new();
        wait(&args.join(" "), Duration::from_secs(60), || {
            let run = self.fctl(args);
            if is_expected(&run) {
                return Some(run);
            }

            let output = format!("{}{}", run.stdout, run.stderr);
            let headline = output.lines().next().unwrap_or_default();
            if headline != last_headline {
                println!("  not yet: {}", output.trim_end());
                headline.clone_into(&mut last_headline);
            }
            None
        })
    }

    /// Records the cluster, and returns the file, which must not contain a secret.
    pub(crate) fn record_cluster(&self) -> PathBuf {
        let file = self.home().join("cluster.snapshot");
        self.fctl(&["snapshot", "--output", path_text(&file)])
            .exits(0);
        let recorded = std::fs::read_to_string(&file).expect("a recorded cluster");
        self.realm.assert_no_secret(&recorded);
        file
    }
}

fn copy_files(from: &Path, to: &Path) {
    std::fs::create_dir_all(to).expect("a directory");
    for entry in std::fs::read_dir(from).expect("a directory") {
        let entry = entry.expect("an entry");
        if entry.path().is_file() {
            std::fs::copy(entry.path(), to.join(entry.file_name())).expect("a copy");
        }
    }
}

/// The messages of one test, to be compared with a file of `tests/live/secure/expected`.
#[derive(Debug, Default)]
pub(crate) struct Messages(String);

impl Messages {
    /// Adds the exit code and the standard error of a run.
    pub(crate) fn add_error(&mut self, situation: &str, run: &Run) {
        self.add(situation, run, &run.stderr);
    }

    /// Adds the exit code, and the lines of the output that contain `word`.
    pub(crate) fn add_lines(&mut self, situation: &str, run: &Run, word: &str) {
        let lines = run.stdout.lines().chain(run.stderr.lines());
        let lines: Vec<&str> = lines.filter(|line| line.contains(word)).collect();
        self.add(situation, run, &lines.join("\n"));
    }

    /// Adds the exit code of a run, and a part of its output.
    pub(crate) fn add(&mut self, situation: &str, run: &Run, text: &str) {
        println!("# {situation}\n{}{}", run.stdout, run.stderr);
        let (code, text) = (run.code, without_run_details(text.trim_end()));
        let _ = writeln!(self.0, "# {situation}: exit code {code}\n{text}\n");
    }

    /// Fails if the messages differ from the file. `UPDATE_EXPECT=1` writes the file.
    pub(crate) fn assert_matches(&self, file_name: &str) {
        let expected = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/live/secure/expected");
        expect_file![expected.join(file_name)].assert_eq(&self.0);
    }
}

/// Replaces what differs between runs: the temporary directory, ports, and the start time of YARN
/// in its ids.
fn without_run_details(text: &str) -> String {
    let base = std::env::temp_dir().join(format!("fctl-live-{}", std::process::id()));
    let text = text.replace(path_text(&base), "");

    let mut result = String::new();
    let mut rest = text.as_str();
    while let Some(start) = rest.find(|c: char| c.is_ascii_digit()) {
        let (before, from_number) = rest.split_at(start);
        rest = from_number.trim_start_matches(|c: char| c.is_ascii_digit());
        let number = &from_number[..from_number.len() - rest.len()];
        result.push_str(before);
        result.push_str(match (before.chars().last(), number.len()) {
            (Some(':'), 5) => "PORT",
            // The directories of a test end with a port.
            (Some('-'), 5) => "N",
            (Some('_'), 13) => "TIME",
            _ => number,
        });
    }
    result + rest
}
