//! Runs the true binary from the project's root, with nothing in the environment.

use std::io::Write as _;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::thread::JoinHandle;
use std::time::{Duration, Instant};

/// The project's root.
pub(crate) fn root() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR"))
}

/// The binary of this checkout, or the one that `tests/crates` has installed.
fn binary() -> std::ffi::OsString {
    let installed = std::env::var_os("FCTL_TEST_BINARY");
    installed.unwrap_or_else(|| env!("CARGO_BIN_EXE_fctl").into())
}

/// What a run printed and how it ended.
#[derive(Debug)]
pub(crate) struct Run {
    pub(crate) stdout: String,
    pub(crate) stderr: String,
    pub(crate) code: i32,
}

impl Run {
    /// Standard output as JSON.
    pub(crate) fn json(&self) -> serde_json::Value {
        serde_json::from_str(&self.stdout)
            .unwrap_or_else(|e| panic!("{e}: {}\n{}", self.stdout, self.stderr))
    }

    /// The rules of the findings, in order.
    pub(crate) fn rules(&self) -> Vec<String> {
        let json = self.json();
        let list = json["diagnostics"].as_array().expect("a list");
        list.iter()
            .map(|d| d["rule"].as_str().expect("a rule").to_owned())
            .collect()
    }

    /// Fails unless the run ended with `code`.
    pub(crate) fn exits(self, code: i32) -> Self {
        assert_eq!(self.code, code, "{self:#?}");
        self
    }
}

/// A run to be.
#[derive(Debug)]
pub(crate) struct Fctl {
    command: Command,
    stdin: Vec<u8>,
}

/// The binary with arguments.
pub(crate) fn fctl<S: AsRef<std::ffi::OsStr>>(args: impl IntoIterator<Item = S>) -> Fctl {
    let mut command = Command::new(binary());
    command.env_clear().current_dir(root()).args(args);
    Fctl {
        command,
        stdin: Vec::new(),
    }
}

/// A run as a reader sees it: the command line, both streams and the exit code.
pub(crate) fn transcript(args: &[&str]) -> String {
    let run = fctl(args).run();
    format!(
        "$ fctl {}\n{}{}exit {}\n\n",
        args.join(" "),
        run.stdout,
        run.stderr,
        run.code
    )
}

impl Fctl {
    pub(crate) fn env(mut self, name: &str, value: impl AsRef<std::ffi::OsStr>) -> Self {
        self.command.env(name, value);
        self
    }

    pub(crate) fn arg(mut self, arg: impl AsRef<std::ffi::OsStr>) -> Self {
        self.command.arg(arg);
        self
    }

    pub(crate) fn dir(mut self, dir: &Path) -> Self {
        self.command.current_dir(dir);
        self
    }

    pub(crate) fn stdin(mut self, bytes: impl Into<Vec<u8>>) -> Self {
        self.stdin = bytes.into();
        self
    }

    /// Through a command that runs another one, such as `prlimit`; by its path, because the environment is empty.
    pub(crate) fn through(mut self, wrapper: &[&str]) -> Self {
        let mut command = Command::new(wrapper[0]);
        command.args(&wrapper[1..]).arg(self.command.get_program());
        command.env_clear().args(self.command.get_args());
        for (name, value) in self.command.get_envs() {
            command.env(name, value.unwrap_or_default());
        }
        command.current_dir(self.command.get_current_dir().unwrap_or(root()));
        self.command = command;
        self
    }

    pub(crate) fn run(self) -> Run {
        self.start().end()
    }

    /// The same with the most memory that it used, in MiB. A run that hangs is ended after a minute, and fails.
    pub(crate) fn measured(self) -> (Run, usize) {
        let running = self.start();
        let id = running.child.id();
        let watching = std::thread::spawn(move || peak(id));
        (running.end(), watching.join().expect("a number"))
    }

    pub(crate) fn start(mut self) -> Running {
        self.command
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .stderr(Stdio::piped());
        let mut child = self.command.spawn().expect("fctl starts");
        let mut input = child.stdin.take().expect("a pipe");
        let bytes = self.stdin;
        let writer = std::thread::spawn(move || {
            let _ = input.write_all(&bytes);
        });
        Running { child, writer }
    }
}

/// A run that goes on.
#[derive(Debug)]
pub(crate) struct Running {
    child: Child,
    writer: JoinHandle<()>,
}

impl Running {
    /// Sends it a signal, by its name.
    pub(crate) fn signal(&self, name: &str) {
        let pid = self.child.id().to_string();
        let sent = Command::new("kill").args(["-s", name, &pid]).status();
        assert!(sent.expect("kill runs").success());
    }

    /// Waits for its end.
    pub(crate) fn end(self) -> Run {
        let output = self.child.wait_with_output().expect("fctl ends");
        self.writer.join().expect("the writer ends");
        Run {
            stdout: String::from_utf8(output.stdout).expect("UTF-8 on standard output"),
            stderr: String::from_utf8(output.stderr).expect("UTF-8 on standard error"),
            code: output.status.code().expect("fctl was not killed"),
        }
    }
}

/// The high-water mark of a process, read until it is gone.
fn peak(id: u32) -> usize {
    let (start, mut peak) = (Instant::now(), 0);
    while let Ok(status) = std::fs::read_to_string(format!("/proc/{id}/status")) {
        let mark = status.lines().find_map(|line| line.strip_prefix("VmHWM:"));
        let Some(mark) = mark.and_then(|mark| mark.trim().strip_suffix(" kB")) else {
            break;
        };
        peak = mark.parse::<usize>().expect("a number") / 1024;
        if start.elapsed() > Duration::from_secs(60) {
            let _ = Command::new("kill").arg(id.to_string()).status();
        }
        std::thread::sleep(Duration::from_millis(5));
    }
    peak
}

/// Every file below a directory, sorted.
pub(crate) fn files_below(dir: &Path) -> Vec<PathBuf> {
    let mut files = Vec::new();
    for entry in std::fs::read_dir(dir).unwrap_or_else(|e| panic!("{}: {e}", dir.display())) {
        let path = entry.expect("an entry").path();
        if path.is_dir() {
            files.extend(files_below(&path));
        } else {
            files.push(path);
        }
    }
    files.sort();
    files
}

/// How many random cases a property is tried with: all of them in `tests/run hermetic`, else a
/// fifth.
pub(crate) fn cases(all: u32) -> u32 {
    match std::env::var_os("FCTL_TEST_ALL") {
        Some(_) => all,
        None => all / 5,
    }
}

/// A strict copy of the schema of JSON reports. The published one allows fields that later versions add. In the tests, each field
/// must be in it, except where `additionalProperties` says that the fields depend on the kind of the object.
pub(crate) fn strict_report_schema() -> serde_json::Value {
    let text = std::fs::read_to_string(root().join("schemas/report.v1.json")).expect("a schema");
    let mut schema = serde_json::from_str(&text).expect("JSON");
    close_objects(&mut schema);
    schema
}

fn close_objects(schema: &mut serde_json::Value) {
    match schema {
        serde_json::Value::Object(fields) => {
            fields.values_mut().for_each(close_objects);
            // The conditions of the schema have properties, too, but no type.
            let is_object = fields.contains_key("type") && fields.contains_key("properties");
            if is_object && !fields.contains_key("additionalProperties") {
                fields.insert("additionalProperties".to_owned(), false.into());
            }
        }
        serde_json::Value::Array(items) => items.iter_mut().for_each(close_objects),
        _ => {}
    }
}

/// A directory with a copy of `fixtures`, for tests with many runs. Inside of this repository, fctl
/// searches all of it for jobs, which takes most of the time of a run.
pub(crate) fn copy_of_fixtures() -> tempfile::TempDir {
    let copy = tempfile::tempdir().expect("a directory");
    for file in files_below(&root().join("fixtures")) {
        let target = copy
            .path()
            .join(file.strip_prefix(root()).expect("below the root"));
        std::fs::create_dir_all(target.parent().expect("a parent")).expect("a directory");
        std::fs::copy(&file, target).expect("a copy");
    }
    copy
}
