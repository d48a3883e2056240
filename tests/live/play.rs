//! A cluster that is broken on purpose, and what every command makes of it.

use crate::fctl::{Run, finish};
use crate::flink::Cluster;
use crate::machine::{get_within, wait};
use crate::zk::Ensemble;
use clap::CommandFactory as _;
use fctl::cli::Cli;
use serde_json::Value;
use std::collections::BTreeSet;
use std::fmt::Write as _;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::{Duration, Instant};

/// What runs on it. The table calls them all by the first name.
pub(crate) const JOBS: [&str; 3] = ["orders", "orders-eu", "orders-us"];

/// The Flink version of which `docs/states.md` has the rows.
pub(crate) const RELEASE_OF_PAGE: &str = "1.20.5";

/// What is looked at, and the rows so far.
pub(crate) struct Play {
    pub(crate) flink: Cluster,
    pub(crate) zookeeper: Ensemble,
    conf: String,
    pub(crate) rows: String,
}

impl Play {
    pub(crate) fn of(flink: Cluster, zookeeper: Ensemble) -> Self {
        let conf = flink.conf("jm0", flink.rest[0]);
        Self {
            conf: conf.to_str().expect("UTF-8").to_owned(),
            flink,
            zookeeper,
            rows: String::new(),
        }
    }

    pub(crate) fn ask(&self, command: &str, more: &[&str]) -> Run {
        finish(&mut self.prepare(command, more))
    }

    /// The command of [`Self::ask`], for a test that reads its output while it runs.
    pub(crate) fn prepare(&self, command: &str, more: &[&str]) -> Command {
        let words: Vec<&str> = command.split(' ').collect();
        // Only one command asks for jobs by name.
        let more = if command != "status" && more.contains(&"--expect") {
            &[]
        } else {
            more
        };
        let given = ["--conf", &self.conf, "--timeout", "1s"];
        self.fctl(&[&words[..], &given, more].concat())
    }

    fn fctl(&self, args: &[&str]) -> Command {
        let mut command = crate::fctl::command(args);
        command.env("XDG_STATE_HOME", self.flink.dir());
        command
    }

    /// Waits until the first line of `status` begins so.
    pub(crate) fn until(&self, headline: &str, more: &[&str]) -> String {
        let mut last = String::new();
        wait(headline, Duration::from_secs(90), || {
            let run = self.ask("status", more);
            let first = run.stdout.lines().next().unwrap_or("");
            if first.starts_with(headline) {
                return Some(first.to_owned());
            }

            let said = format!("{first}{}", run.stderr);
            if without_numbers(&said) != without_numbers(&last) {
                println!("  not yet {headline}: {said}");
                last = said;
            }
            // The JVMs need the processor more than fctl does.
            std::thread::sleep(Duration::from_millis(200));
            None
        })
    }

    /// Waits until all tasks run and `status` says `OK`. It says so a moment earlier, while the tasks start.
    pub(crate) fn until_well(&self) {
        wait("all tasks", Duration::from_secs(120), || {
            self.until("OK  ", &[]);
            self.runs_all_tasks().then_some(())
        });
    }

    pub(crate) fn runs_all_tasks(&self) -> bool {
        let Some((jobs, _)) = self.overviews() else {
            return false;
        };
        let mut current = jobs.iter().filter(|job| job["end-time"] == -1);
        current.all(|job| job["tasks"]["running"] == job["tasks"]["total"])
    }

    /// What the REST API says in a state. Jobs and their tasks get there one after the other, so this waits for
    /// what the page has for the state.
    fn rest_in(&self, state: &str) -> String {
        let mut rows = include_str!("../../docs/states.md").lines();
        let columns = rows.find_map(|row| row.strip_prefix(&format!("| {state} | ")));
        let expected = columns.and_then(|columns| columns.split(" | ").next());
        let writes_page = std::env::var_os("UPDATE_EXPECT").is_some();
        let is_compared = self.flink.release == RELEASE_OF_PAGE && !writes_page;
        let Some(expected) = expected.filter(|_| is_compared) else {
            return self.rest();
        };

        wait(
            &format!("{state}: {expected}"),
            Duration::from_secs(30),
            || {
                let said = self.rest();
                if said != expected {
                    println!("  not yet {expected}: {said}");
                }
                (said == expected).then_some(said)
            },
        )
    }

    /// Waits until all is well after an outage. If the election stays broken, restarts the cluster.
    pub(crate) fn recover_from_outage(&mut self) {
        // If their sessions have expired, two JobManagers can lead, or one never joins the queue again
        // (CURATOR-724).
        let broken_elections = ["TWO LEADERS", "LEADER CONTESTED", "NO STANDBY", "NO LEADER"];
        let is_broken = |line: &str| broken_elections.iter().any(|words| line.starts_with(words));

        let start = Instant::now();
        let mut line = String::new();
        while start.elapsed() < Duration::from_secs(30)
            || (!is_broken(&line) && start.elapsed() < Duration::from_secs(120))
        {
            line = self.ask("status", &[]).stdout;
            if line.starts_with("OK  ") {
                return self.until_well();
            }
            std::thread::sleep(Duration::from_millis(200));
        }
        println!("  after the outage: {line}");
        assert!(is_broken(&line), "{line}");

        self.flink.crash();
        self.until("NO LEADER", &[]);
        for index in 0..2 {
            self.flink.manager(index);
            self.flink.answers(index);
        }
        self.flink.worker();
        self.until_well();
    }

    /// One row: the state, and what every command makes of it.
    pub(crate) fn row(
        &mut self,
        state: &str,
        headline: &str,
        codes: [i32; 4],
        more: &[&str],
    ) -> String {
        let first = self.until(headline, more);
        let told = self.rest_in(state);
        let commands = [
            "status",
            "leader status",
            "recovery check",
            "leader switchover --dry-run --cool-down 0s",
        ];
        // Side by side: some states do not last.
        let runs: Vec<Run> = std::thread::scope(|scope| {
            let this = &*self;
            let asked = commands.map(|command| scope.spawn(move || this.ask(command, more)));
            asked
                .map(|run| run.join().expect("fctl runs"))
                .into_iter()
                .collect()
        });
        let found: Vec<i32> = runs.iter().map(|run| run.code).collect();
        println!("{state}: {first}");
        assert_eq!(found, codes, "{state}: {runs:#?}");
        for run in &runs[..2] {
            // One verdict on each screen, and the exit code is that of the first line.
            let first = run.stdout.lines().next().unwrap_or("");
            assert_eq!(
                first.starts_with("OK  "),
                run.code == 0,
                "{state}: {run:#?}"
            );
        }
        for run in &runs {
            assert!(run.stdout.lines().count() <= 24, "{state}: {run:#?}");
        }
        self.type_all(state, runs);
        let codes: Vec<String> = found.iter().map(i32::to_string).collect();
        writeln!(
            self.rows,
            "| {state} | {told} | `{}` | {} |",
            self.plain(&first),
            codes.join(" ")
        )
        .expect("a text");
        first
    }

    /// Types every command that a screen proposes, here and now, and what those propose. None is a usage error, and each has
    /// something to say; without a terminal nobody says yes.
    fn type_all(&self, state: &str, screens: Vec<Run>) {
        let mut typed = BTreeSet::new();
        let mut screens = screens;
        screens.extend(["status -v", "leader status -v"].map(|command| self.ask(command, &[])));
        while !screens.is_empty() {
            let said = screens.iter().flat_map(|run| [&run.stdout, &run.stderr]);
            let new: BTreeSet<&str> = said
                .flat_map(|said| said.lines())
                .filter_map(|line| proposed(line.trim_start()))
                .filter(|command| typed.insert((*command).to_owned()))
                .collect();
            screens = std::thread::scope(|scope| {
                let runs = new
                    .into_iter()
                    .map(|command| scope.spawn(move || (command, self.typed(command, &[]))));
                let runs: Vec<_> = runs.collect();
                runs.into_iter()
                    .map(|run| {
                        let (command, run) = run.join().expect("fctl runs");
                        let speaks = !run.stdout.is_empty() || run.code == 4;
                        println!("  typed: {command}: {}", run.code);
                        assert!(run.code != 2 && speaks, "{state}: {command}: {run:#?}");
                        run
                    })
                    .collect()
            });
        }
    }

    /// The jobs and the overview of the first JobManager that responds.
    fn overviews(&self) -> Option<(Vec<Value>, Value)> {
        // A leader that hangs has to be looked at before its ZooKeeper session expires.
        let get = |port, path| get_within(port, path, Duration::from_secs(1));
        self.flink.rest.iter().find_map(|rest| {
            let jobs = get(*rest, "/jobs/overview")?;
            Some((jobs["jobs"].as_array()?.clone(), get(*rest, "/overview")?))
        })
    }

    /// What the REST API says, for example `3 x orders RUNNING, 2 of 2 tasks running; 1 TaskManager`.
    fn rest(&self) -> String {
        let Some((jobs, overview)) = self.overviews() else {
            return "nothing".to_owned();
        };
        let job = |job: &Value| {
            let tasks = &job["tasks"];
            format!(
                "{} {}, {} of {} tasks running",
                one_name(job["name"].as_str().unwrap_or("-")),
                job["state"].as_str().unwrap_or("-"),
                tasks["running"],
                tasks["total"]
            )
        };
        let mut all: Vec<String> = jobs
            .iter()
            .filter(|job| job["state"] != "CANCELED")
            .map(job)
            .collect();
        all.sort_unstable();
        let mut jobs: Vec<(String, usize)> = Vec::new();
        for job in all {
            match jobs.last_mut().filter(|(last, _)| *last == job) {
                Some((_, count)) => *count += 1,
                None => jobs.push((job, 1)),
            }
        }
        let words = |(job, count): (String, usize)| match count {
            1 => job,
            _ => format!("{count} x {job}"),
        };
        let mut all: Vec<String> = jobs.into_iter().map(words).collect();
        all.push(format!("{} TaskManager", overview["taskmanagers"]));
        all.join("; ")
    }

    /// A line without what is another thing each time.
    fn plain(&self, line: &str) -> String {
        let mut line = one_name(line)
            .replace(&self.conf, "CONF")
            .replace(" --timeout 1s", "")
            .replace(self.flink.dir().to_str().expect("UTF-8"), "DIR");
        for (index, rest) in self.flink.rest.iter().enumerate() {
            line = line.replace(
                &format!("127.0.0.1:{rest}"),
                &format!("jm{}", ["a", "b"][index]),
            );
        }
        for server in &self.zookeeper.servers {
            line = line.replace(&format!("127.0.0.1:{}", server.port), "zk");
        }
        let mut plain = String::new();
        for word in line.split_inclusive(|c: char| !c.is_ascii_alphanumeric()) {
            let bare = word.trim_end_matches(|c: char| !c.is_ascii_alphanumeric());
            let id = bare.len() >= 20 && bare.bytes().all(|b| b.is_ascii_hexdigit());
            let number = !bare.is_empty() && bare.bytes().all(|b| b.is_ascii_digit());
            // `submittedJobGraph425780608179`
            let tail = bare
                .len()
                .checked_sub(12)
                .filter(|at| bare.as_bytes()[*at..].iter().all(u8::is_ascii_hexdigit));
            match (id, number) {
                (true, _) => plain.push_str(&word.replace(bare, "ID")),
                (false, false) if tail.is_some() => {
                    let (name, id) = bare.split_at(tail.unwrap_or(0));
                    plain.push_str(name);
                    plain.push_str(&word[name.len()..].replace(id, "ID"));
                }
                (_, true) => plain.push_str(&word.replace(bare, "N")),
                _ => plain.push_str(word),
            }
        }
        plain.replace("jma", "jm").replace("jmb", "jm")
    }

    /// The command that a line proposes, typed as it stands.
    pub(crate) fn typed(&self, line: &str, more: &[&str]) -> Run {
        let command = proposed(line).unwrap_or_else(|| panic!("no command in {line}"));
        finish(
            &mut self.fctl(&[&command.split(' ').skip(1).collect::<Vec<_>>()[..], more].concat()),
        )
    }

    /// The lines of `docs/monitoring.md` as they stand there, and how each must end and what it must say.
    pub(crate) fn monitors(&self, wanted: [(i32, &str); 3]) {
        let text = std::fs::read_to_string(
            Path::new(env!("CARGO_MANIFEST_DIR")).join("docs/monitoring.md"),
        );
        let text = text.expect("docs/monitoring.md");
        let lines: Vec<&str> = text
            .lines()
            .filter(|l| l.contains("fctl status --conf /etc/flink/conf"))
            .collect();
        assert_eq!(lines.len(), wanted.len(), "{lines:?}");
        let file = self.flink.dir().join("flink.prom");
        let shown = file.to_str().expect("UTF-8");
        let binary = Path::new(env!("CARGO_BIN_EXE_fctl"))
            .parent()
            .expect("a directory");
        for (line, (code, said)) in lines.into_iter().zip(wanted) {
            let line = line
                .replace("/etc/flink/conf", &self.conf)
                .replace("/var/lib/node_exporter/flink.prom", shown)
                .replace("/var/lib/fctl", self.flink.dir().to_str().expect("UTF-8"));
            let ran = Command::new("/bin/sh")
                .args(["-c", &line])
                .env("PATH", binary)
                .output()
                .expect("sh runs");
            let mut out = String::from_utf8(ran.stdout).expect("UTF-8");
            if line.contains(shown) {
                out = std::fs::read_to_string(&file).expect("figures");
            }
            assert_eq!(ran.status.code(), Some(code), "{line}: {out}");
            let is_said = if said.is_empty() {
                out.is_empty()
            } else {
                out.contains(said)
            };
            assert!(is_said, "{line}: {out}");
        }
    }

    pub(crate) fn leader(&self) -> usize {
        crate::damage::index_by_rest(&self.flink, &self.conf).expect("a leader")
    }

    /// The only file of the HA storage that begins so.
    pub(crate) fn stored(&self, name: &str) -> PathBuf {
        self.every(name).remove(0)
    }

    /// Every file of that kind: whoever is killed while it replaces a checkpoint leaves two.
    pub(crate) fn every(&self, name: &str) -> Vec<PathBuf> {
        let dir = self.flink.dir().join("ha/orders");
        let all = std::fs::read_dir(&dir).expect("a directory");
        let all = all.map(|entry| entry.expect("an entry").path());
        let named = |path: &PathBuf| {
            path.file_name()
                .is_some_and(|n| n.to_string_lossy().starts_with(name))
        };
        let all: Vec<PathBuf> = all.filter(named).collect();
        assert!(!all.is_empty(), "no {name} in {}", dir.display());
        all
    }

    /// A file is away while something is looked at.
    pub(crate) fn without(&mut self, file: &Path, look: impl FnOnce(&mut Self)) {
        let aside = self.flink.dir().join("aside");
        std::fs::rename(file, &aside).expect("it is there");
        look(self);
        std::fs::rename(&aside, file).expect("it was moved");
    }
}

/// The command that a line ends with. `None` for a sentence about fctl, for example
/// `NOTHING TO REPAIR: fctl found nothing ...`.
fn proposed(line: &str) -> Option<&str> {
    let command = match line.rfind(": fctl ") {
        Some(colon) => &line[colon + 2..],
        None => line,
    };
    let name = command.strip_prefix("fctl ")?.split(' ').next()?;
    Cli::command().find_subcommand(name).map(|_| command)
}

fn one_name(text: &str) -> String {
    let [first, others @ ..] = JOBS;
    others
        .iter()
        .fold(text.to_owned(), |text, other| text.replace(other, first))
}

/// Ports, times and ids are others each time.
pub(crate) fn without_numbers(line: &str) -> String {
    line.split(|c: char| c.is_ascii_digit())
        .filter(|part| !part.is_empty())
        .collect()
}
