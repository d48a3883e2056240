//! Runs fctl with one configuration after the other, and compares its messages with a file.
//!
//! `UPDATE_EXPECT=1 tests/run secure` writes the files in `expected`. Review them like code.

use super::certificates;
use super::flink_config::{FlinkConfig, QUORUM};
use super::kdc::path_text;
use super::secrets;
use crate::fctl::{self, Run};
use crate::machine::{Dir, port};
use std::fmt::Write as _;
use std::fs::File;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};

/// Binds each pair of arguments before `--`, gives up the rights of root, and runs the rest.
const ISOLATE: &str = r#"while [ "$1" != -- ]; do mount --bind "$1" "$2" || exit 99; shift 2; done
shift; exec setpriv --bounding-set=-all --inh-caps=-all "$@""#;

/// fctl sees these files instead of those of the machine. So its messages are the same
/// everywhere, and it asks no name server and no KDC of the machine.
const SYSTEM_FILES: [(&str, &str); 3] = [
    ("/etc/hosts", "127.0.0.1 localhost\n"),
    ("/etc/nsswitch.conf", "passwd: files\nhosts: files\n"),
    (
        "/etc/krb5.conf",
        "[libdefaults]\n dns_lookup_kdc = false\n dns_lookup_realm = false\n",
    ),
];

/// The configuration of a cluster whose ZooKeeper server is on this port of `localhost`.
pub(super) fn cluster_at(zookeeper_port: u16) -> FlinkConfig {
    FlinkConfig::default()
        .option("high-availability.type", "zookeeper")
        .option(QUORUM, &format!("localhost:{zookeeper_port}"))
        .option("high-availability.cluster-id", "/orders")
        .option("high-availability.storageDir", "file:///var/lib/flink/ha")
        // Without a port, fctl could ask whatever listens on 8081.
        .option("rest.address", "127.0.0.1")
        .option("rest.port", &port().to_string())
}

/// The rows of one expected file.
#[derive(Debug)]
pub(super) struct Table {
    name: &'static str,
    command: &'static [&'static str],
    /// The output contains this text if, and only if, the login has worked.
    success_text: &'static str,
    dir: Dir,
    text: String,
    /// A row that fails does not stop the test: one run shows all of them.
    failures: Vec<String>,
}

/// One run of fctl.
#[derive(Debug)]
#[must_use = "a row runs when its outcome is asserted"]
pub(super) struct Row<'a> {
    table: &'a mut Table,
    title: &'a str,
    config: FlinkConfig,
    args: Vec<String>,
    env: Vec<(&'a str, String)>,
    system_files: Vec<(&'a str, &'a str)>,
    wrapper: Vec<&'a str>,
    limit: Duration,
}

impl Table {
    /// For ZooKeeper servers without a cluster. fctl can only say so after it has logged in.
    pub(super) fn for_zookeeper(name: &'static str) -> Self {
        Self::new(name, &["leader", "status"], "no cluster at /flink/orders")
    }

    pub(super) fn new(
        name: &'static str,
        command: &'static [&'static str],
        success_text: &'static str,
    ) -> Self {
        Self {
            name,
            command,
            success_text,
            dir: Dir::new("flink"),
            text: String::new(),
            failures: Vec::new(),
        }
    }

    /// The following rows run another command.
    pub(super) fn use_command(&mut self, command: &'static [&'static str]) {
        self.command = command;
    }

    /// The path of a file in Flink's conf directory.
    pub(super) fn file(&self, name: &str) -> PathBuf {
        let conf = self.dir.path().join("conf");
        std::fs::create_dir_all(&conf).expect("a directory");
        conf.join(name)
    }

    pub(super) fn row<'a>(&'a mut self, title: &'a str, config: &FlinkConfig) -> Row<'a> {
        Row {
            table: self,
            title,
            config: config.clone(),
            args: Vec::new(),
            env: Vec::new(),
            system_files: SYSTEM_FILES.to_vec(),
            wrapper: Vec::new(),
            limit: Duration::from_secs(20),
        }
    }

    /// Fails if a row has failed, or if the messages differ from the expected file.
    pub(super) fn finish(self) {
        let directory = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/live/secure/expected");
        let file = directory.join(format!("{}.txt", self.name));
        for failure in &self.failures {
            println!("{failure}");
        }

        expect_test::expect_file![file].assert_eq(&self.text);
        assert!(self.failures.is_empty(), "{:#?}", self.failures);
    }
}

impl<'a> Row<'a> {
    pub(super) fn args(mut self, args: &[&str]) -> Self {
        self.args.extend(args.iter().map(|arg| (*arg).to_owned()));
        self
    }

    pub(super) fn env(mut self, name: &'a str, value: &str) -> Self {
        self.env.push((name, value.to_owned()));
        self
    }

    /// fctl sees a file of the system with this content, in its private mount namespace.
    pub(super) fn system_file(mut self, path: &'a str, content: &'a str) -> Self {
        self.system_files.retain(|(other, _)| *other != path);
        self.system_files.push((path, content));
        self
    }

    /// fctl's clock is wrong by this much, for example `+10m`.
    pub(super) fn clock_offset(mut self, offset: &'a str) -> Self {
        self.wrapper = vec!["faketime", "--exclude-monotonic", "-f", offset];
        self
    }

    /// A row in which fctl waits for a KDC needs more time than the others.
    pub(super) fn limit(mut self, limit: Duration) -> Self {
        self.limit = limit;
        self
    }

    /// The login must work.
    pub(super) fn works(mut self) {
        let Some(run) = self.run() else { return };
        if run.stdout.contains(self.table.success_text) {
            self.table.text.push_str("(works)\n\n");
        } else {
            self.record(&run);
            self.fail("the login did not work");
        }
    }

    /// The login must fail, with a message that contains each of `words`.
    pub(super) fn fails(mut self, words: &[&str]) {
        let Some(run) = self.run() else { return };
        self.record(&run);

        let output = format!("{}{}", run.stdout, run.stderr);
        if run.code == 0 || output.contains(self.table.success_text) {
            self.fail("the login did not fail");
        }
        for word in words.iter().filter(|word| !output.contains(**word)) {
            self.fail(&format!("the message lacks `{word}`"));
        }
    }

    /// Returns `None` if fctl did not exit in time.
    fn run(&mut self) -> Option<Run> {
        let config_file = self.table.file("flink-conf.yaml");
        std::fs::write(&config_file, self.config.text("1.20.5")).expect("a file");
        self.record_command();

        let [stdout, stderr] = ["stdout", "stderr"].map(|name| self.table.dir.path().join(name));
        let mut command = self.isolated_command();
        command
            .arg("--conf")
            .arg(config_file.parent().expect("a directory"));
        command.stdout(File::create(&stdout).expect("a file"));
        command.stderr(File::create(&stderr).expect("a file"));

        let started = Instant::now();
        let code = exit_code_within(&mut command, self.limit);
        println!("{}: {} ms", self.title, started.elapsed().as_millis());
        let Some(code) = code else {
            self.fail("fctl did not exit by itself in time");
            return None;
        };

        let [stdout, stderr] =
            [stdout, stderr].map(|file| std::fs::read_to_string(file).expect("UTF-8"));
        secrets::assert_hidden(&secrets::all(), &format!("{stdout}{stderr}"));
        Some(Run {
            stdout,
            stderr,
            code,
        })
    }

    fn isolated_command(&self) -> Command {
        let mut command = Command::new("unshare");
        command.args(["--map-root-user", "--mount", "sh", "-c", ISOLATE, "sh"]);
        for (index, (path, content)) in self.system_files.iter().enumerate() {
            let replacement = self.table.dir.path().join(format!("system-file-{index}"));
            std::fs::write(&replacement, content).expect("a file");
            command.arg(replacement).arg(path);
        }

        // The default would be the ticket of the user who runs the tests.
        let no_ticket = self.table.dir.path().join("no-ticket");
        command
            .arg("--")
            .args(&self.wrapper)
            .arg(fctl::command(&[]).get_program())
            .args(self.table.command)
            .args(&self.args)
            .current_dir(self.table.dir.path())
            .stdin(Stdio::null())
            .env_clear()
            .env("PATH", "/usr/bin:/bin")
            .env("KRB5CCNAME", no_ticket)
            .envs(self.env.iter().cloned());
        command
    }

    fn record_command(&mut self) {
        let mut line = String::new();
        for (name, value) in &self.env {
            let value = if name.ends_with("PASSWORD") {
                "..."
            } else {
                value
            };
            let _ = write!(line, "{name}={value} ");
        }
        let _ = write!(
            line,
            "fctl {} {}",
            self.table.command.join(" "),
            self.args.join(" ")
        );

        let line = stable_text(line.trim_end());
        let _ = writeln!(self.table.text, "## {}\n$ {line}", self.title);
    }

    fn record(&mut self, run: &Run) {
        // The table of the queue has times, and a lone JobManager always lacks a standby.
        let is_about_queue = |line: &str| {
            let starts = ["NO STANDBY", "  queue ", "  leader  127."];
            starts.iter().any(|start| line.starts_with(start))
        };
        let lines = run.stdout.lines().chain(run.stderr.lines());
        let kept = lines.filter(|line| !line.is_empty() && !is_about_queue(line));

        let output: String = kept.map(|line| stable_text(line) + "\n").collect();
        let _ = writeln!(self.table.text, "{output}(exit code {})\n", run.code);
    }

    fn fail(&mut self, reason: &str) {
        self.table
            .failures
            .push(format!("{}: {reason}", self.title));
    }
}

/// Runs a command. Returns `None` if it was killed, for example here after `limit`.
fn exit_code_within(command: &mut Command, limit: Duration) -> Option<i32> {
    let started = Instant::now();
    let mut child = command.spawn().expect("unshare runs");
    while started.elapsed() < limit && child.try_wait().expect("a status").is_none() {
        std::thread::sleep(Duration::from_millis(10));
    }

    let _ = child.kill();
    child.wait().expect("a status").code()
}

/// Replaces what differs between runs: `/tmp/fctl-live-7/kdc-20001/a` becomes `/kdc/a`, and
/// `localhost:20002` becomes `localhost:PORT`.
fn stable_text(text: &str) -> String {
    let base = std::env::temp_dir().join(format!("fctl-live-{}", std::process::id()));
    let text = text
        .replace(path_text(&base), "")
        .replace(path_text(certificates::directory()), "/certificates");

    let is_time = |word: &str| word.starts_with("20") && word.contains('T') && word.ends_with('Z');
    let words = text
        .split(' ')
        .map(|word| if is_time(word) { "TIME" } else { word });
    let text = words.collect::<Vec<_>>().join(" ");

    let mut stable = String::new();
    let same_kind = |a: &u8, b: &u8| a.is_ascii_digit() == b.is_ascii_digit();
    for part in text.as_bytes().chunk_by(same_kind) {
        let part = std::str::from_utf8(part).expect("cut at ASCII characters");
        let is_port = part.parse::<u16>().is_ok_and(|number| number >= 20_000);
        if !is_port {
            stable.push_str(part);
        } else if stable.ends_with('-') {
            stable.pop();
        } else {
            stable.push_str("PORT");
        }
    }
    stable
}
