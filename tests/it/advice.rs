//! Follows the advice of `fctl validate`, and checks the configuration that results: the finding is gone, and nothing worse has
//! appeared.
//!
//! A help text names an option to write as the line of the file, in backticks: "set `rest.port: 8081`". People copy this line, and
//! this test applies it. So there is no second description of the advice that could differ from the text.

use crate::mutations::Random;
use crate::rules::cases;
use crate::support::{cases as count_of_cases, fctl, files_below, root};
use serde_json::Value;
use std::collections::{BTreeSet, HashSet};
use std::path::{Path, PathBuf};
use std::sync::Mutex;
use std::sync::atomic::{AtomicUsize, Ordering};

const VERSION_FLAG: &str = "--flink-version";

/// A configuration in a directory of its own.
struct Scene {
    /// For failures, for example `fixtures/rules/HA003-missing-storage-dir/bad.yaml`.
    name: String,
    dir: PathBuf,
    /// The file or the conf directory, relative to `dir`.
    path: String,
    args: Vec<String>,
}

/// One change that a help text proposes.
#[derive(Debug, Clone, PartialEq)]
enum Step {
    /// Write this line.
    Set(String, String),
    /// Delete the line with this key.
    Delete(String),
    /// Write this in the place of the key or of the value to which the finding points.
    Write(String),
    /// Remove this part of the value.
    Cut(String),
}

impl Scene {
    /// Copies a file or a directory.
    fn copy(from: &Path, dir: PathBuf, args: Vec<String>) -> Self {
        let name = from
            .file_name()
            .and_then(|name| name.to_str())
            .expect("UTF-8");
        let files = if from.is_dir() {
            files_below(from)
        } else {
            vec![from.to_path_buf()]
        };
        for file in files {
            let below = file.strip_prefix(from.parent().expect("a directory"));
            let copy = dir.join(below.expect("below it"));
            std::fs::create_dir_all(copy.parent().expect("a directory")).expect("a directory");
            std::fs::copy(&file, &copy).expect("a copy");
        }
        Self {
            name: from
                .strip_prefix(root())
                .unwrap_or(from)
                .display()
                .to_string(),
            dir,
            path: name.to_owned(),
            args,
        }
    }

    /// Empty if fctl chooses the version.
    fn version(&self) -> &str {
        let mut from_flag = self.args.iter().skip_while(|arg| *arg != VERSION_FLAG);
        from_flag.nth(1).map_or("", String::as_str)
    }

    fn findings(&self, more_args: &[String]) -> Vec<Value> {
        let mut args = vec!["validate", "--format", "json", self.path.as_str()];
        args.extend(self.args.iter().chain(more_args).map(String::as_str));
        let run = fctl(&args).dir(&self.dir).run();
        let report: Value = serde_json::from_str(&run.stdout).unwrap_or_default();
        report["diagnostics"]
            .as_array()
            .cloned()
            .unwrap_or_default()
    }

    /// The findings if the file has another text.
    fn findings_with(&self, file: &str, text: &[u8], more_args: &[String]) -> Vec<Value> {
        let path = self.dir.join(file);
        let original = std::fs::read(&path).expect("a file");
        std::fs::write(&path, text).expect("a file");
        let findings = self.findings(more_args);
        std::fs::write(&path, original).expect("a file");
        findings
    }
}

fn text<'a>(finding: &'a Value, field: &str) -> &'a str {
    finding[field].as_str().unwrap_or("")
}

/// How bad a finding is: 0 for an info, 2 for an error.
fn severity(finding: &Value) -> usize {
    let names = ["info", "warning", "error"];
    let index = names
        .iter()
        .position(|name| text(finding, "severity") == *name);
    index.expect("a severity")
}

/// The findings that a change has brought, if they are as bad as the one that it removed. Fails if that one is still there.
///
/// A secret, an old name or a single ZooKeeper server that Flink reads now is no fault of the change.
fn new_findings(finding: &Value, before: &[Value], after: &[Value]) -> Result<Vec<Value>, String> {
    let is_same = |other: &&Value| {
        other["rule"] == finding["rule"] && other["location"]["key"] == finding["location"]["key"]
    };
    if after.iter().filter(is_same).count() >= before.iter().filter(is_same).count() {
        return Err("the finding is still there".to_owned());
    }

    let is_old_quorum = |new: &Value| {
        text(new, "message").starts_with("there is only one ZooKeeper server")
            && !text(finding, "help").contains("quorum")
    };
    let is_new = |new: &&Value| {
        let of_rule =
            |other: &&Value| other["rule"] == new["rule"] && severity(other) >= severity(new);
        severity(new) > 0
            && severity(new) >= severity(finding)
            && !["KY002", "KY006"].contains(&text(new, "rule"))
            && !is_old_quorum(new)
            && after.iter().filter(of_rule).count() > before.iter().filter(of_rule).count()
    };
    Ok(after.iter().filter(is_new).cloned().collect())
}

/// Applies the edits of a finding.
fn with_edits(text: &[u8], finding: &Value) -> Vec<u8> {
    let offset = |edit: &Value, field: &str| {
        usize::try_from(edit[field].as_u64().expect("an offset")).expect("an offset")
    };
    let mut edits = finding["fix"]["edits"].as_array().expect("edits").clone();
    edits.sort_by_key(|edit| std::cmp::Reverse(offset(edit, "start")));
    let mut text = text.to_vec();
    for edit in edits {
        let new = edit["text"].as_str().expect("a text").bytes();
        text.splice(offset(&edit, "start")..offset(&edit, "end"), new);
    }
    text
}

fn is_key(text: &str) -> bool {
    let is_part = |part: &str| {
        !part.is_empty()
            && part
                .chars()
                .all(|c| c.is_ascii_alphanumeric() || "-_".contains(c))
    };
    text.starts_with(|c: char| c.is_ascii_lowercase()) && text.split('.').all(is_part)
}

/// The changes that a help text proposes: alternatives, each with steps that belong together.
fn proposals(help: &str, key: &str) -> Vec<Vec<Step>> {
    let clauses = help.split("; ").flat_map(|clause| clause.split(" or "));
    let steps = clauses.map(|clause| steps(clause, key));
    steps.filter(|steps| !steps.is_empty()).collect()
}

/// Texts that stand for something that only the user knows.
const PLACEHOLDERS: [&str; 4] = ["...", "key: value", "key:value,key:value", "HOST:PORT"];

fn steps(clause: &str, key: &str) -> Vec<Step> {
    let this_line = [
        "delete the line",
        "delete this line",
        "delete the option",
        "remove this line",
        "remove it",
    ];
    let mut steps = Vec::new();
    if !key.is_empty()
        && (clause.contains(" instead") || this_line.iter().any(|words| clause.contains(words)))
    {
        steps.push(Step::Delete(key.to_owned()));
    }

    // The last words before a text in backticks say what to do with it.
    let mut verb = "";
    let parts: Vec<&str> = clause.split('`').collect();
    for [words, code] in parts.as_chunks().0 {
        verb = match words.trim_end().rsplit([' ', '(']).next() {
            Some("and" | "," | "") if !verb.is_empty() => verb,
            last => last.unwrap_or(""),
        };
        let line = code.split_once(": ").filter(|(key, _)| is_key(key));
        match (verb, line) {
            ("below", _) => {}
            _ if PLACEHOLDERS.iter().any(|text| code.ends_with(text)) => {}
            (_, Some((key, value))) => steps.push(Step::Set(key.to_owned(), value.to_owned())),
            ("delete" | "remove", None) if is_key(code) => {
                steps.push(Step::Delete((*code).to_owned()));
            }
            ("delete" | "remove", None) => steps.push(Step::Cut((*code).to_owned())),
            ("write" | "mean" | "example", None) => steps.push(Step::Write((*code).to_owned())),
            _ => {}
        }
    }
    steps
}

/// A file of a scene, with the changes of one advice.
#[derive(Clone)]
struct Changed {
    text: String,
    /// Options that cannot be written as a line, because the file has maps inside of maps.
    args: Vec<String>,
}

impl Changed {
    /// The same with further steps. `None` if this test cannot make one of them.
    fn with(&self, finding: &Value, steps: &[Step]) -> Option<Self> {
        let mut changed = self.clone();
        // Such a message names the line of another file.
        if text(finding, "message").contains("zoo.cfg:") {
            return None;
        }
        for step in steps {
            changed.apply(finding, step)?;
        }
        Some(changed)
    }

    /// `None` if this test cannot make the change.
    fn apply(&mut self, finding: &Value, step: &Step) -> Option<()> {
        let mut lines: Vec<String> = self.text.lines().map(str::to_owned).collect();
        let sets = |line: &str, key: &str| {
            line.trim_start()
                .strip_prefix(key)
                .is_some_and(|rest| rest.starts_with(':'))
        };
        let location = &finding["location"];
        let own_key = location["key"].as_str()?;
        let own_line = location["line"]
            .as_u64()
            .and_then(|line| usize::try_from(line).ok()?.checked_sub(1));

        match step {
            // A field of a FlinkDeployment, and not an option.
            Step::Set(key, value) if key == "resource.memory" => {
                let line = lines.get_mut(own_line?)?;
                *line = format!("{}: {value}", line.split_once(':')?.0);
            }
            Step::Set(key, value) if own_key.starts_with("spec.") => {
                let parents = own_key.split_once(&format!(".{key}"))?.0;
                set_field(&mut lines, &format!("{parents}.{key}"), value);
            }
            Step::Set(key, value) => {
                let is_flat = !lines
                    .iter()
                    .any(|line| line.trim_end().ends_with(':') || line.starts_with(' '));
                let is_conf = !text(location, "path").ends_with("masters");
                if is_flat && is_conf && self.args.is_empty() {
                    lines.retain(|line| !sets(line, key));
                    lines.push(format!("{key}: {value}"));
                } else {
                    self.args
                        .extend(["-D".to_owned(), format!("{key}={value}")]);
                }
            }
            Step::Delete(key) if lines.iter().any(|line| sets(line, key)) => {
                lines.retain(|line| !sets(line, key));
            }
            Step::Delete(key) => {
                let line = own_line.filter(|line| key == own_key && *line < lines.len())?;
                lines.remove(line);
            }
            Step::Write(new) | Step::Cut(new) => {
                let line = lines.get_mut(own_line?)?;
                let column = usize::try_from(location["column"].as_u64()?)
                    .ok()?
                    .checked_sub(1)?;
                let (start, rest) = line.split_at_checked(column)?;
                *line = if matches!(step, Step::Cut(_)) {
                    format!("{start}{}", rest.replace(new, ""))
                } else if let Some(value) = rest.strip_prefix(own_key) {
                    format!("{start}{new}{value}")
                } else if sets(line, own_key) || !is_key(new) {
                    format!("{start}{new}")
                } else {
                    return None;
                };
            }
        }
        self.text = lines.join("\n") + "\n";
        Some(())
    }
}

/// Writes a field of a Kubernetes object, for example `spec.job.parallelism`.
fn set_field(lines: &mut Vec<String>, path: &str, value: &str) {
    let indentation = |line: &str| line.len() - line.trim_start().len();
    let mut next = 0;
    for (depth, name) in path.split('.').enumerate() {
        let indent = 2 * depth;
        let siblings = lines[next..]
            .iter()
            .take_while(|line| indentation(line) >= indent);
        let field = format!("{:indent$}{name}:", "");
        match siblings.clone().position(|line| line.starts_with(&field)) {
            Some(index) => next += index + 1,
            None => {
                lines.insert(next, field);
                next += 1;
            }
        }
    }
    let line = &mut lines[next - 1];
    let colon = line.find(':').expect("a field");
    line.replace_range(colon.., &format!(": {value}"));
}

/// How many rounds of advice may lead to a file without new findings.
const ROUNDS: usize = 4;

impl Scene {
    /// Checks the file after a change, and follows the advice of what is new. Fails if that does not come to an end.
    fn check(&self, finding: &Value, before: &[Value], mut changed: Changed) -> Result<(), String> {
        let file = text(&finding["location"], "path");
        let mut next = finding.clone();
        let mut known = before.to_vec();
        for _ in 0..ROUNDS {
            let after = self.findings_with(file, changed.text.as_bytes(), &changed.args);
            let new = new_findings(&next, &known, &after)?;
            let Some(first) = new.first() else {
                return Ok(());
            };
            let message = format!("{}: {}", text(first, "rule"), text(first, "message"));
            let key = text(&first["location"], "key");
            let mut alternatives = proposals(text(first, "help"), key).into_iter();
            let further = alternatives.find_map(|steps| changed.with(first, &steps));
            let further = further.ok_or(message)?;
            changed = further;
            (next, known) = (first.clone(), after);
        }
        Err(format!("after {ROUNDS} rounds: {}", text(&next, "message")))
    }

    /// Follows every advice, and returns what fails. `tried` has the advice of other scenes.
    fn follow_all(&self, tried: &Mutex<HashSet<String>>) -> Vec<String> {
        let before = self.findings(&[]);
        let mut failures = Vec::new();
        for finding in &before {
            let (rule, help) = (text(finding, "rule"), text(finding, "help"));
            let title = text(&finding["fix"], "title");
            let is_new = tried
                .lock()
                .expect("a set")
                .insert(format!("{} {rule} {help} {title}", self.version()));
            let file = self.dir.join(text(&finding["location"], "path"));
            let Some(original) = std::fs::read(file).ok().filter(|_| is_new) else {
                continue;
            };

            let mut changes = Vec::new();
            if finding["fix"].is_object() {
                let edited = String::from_utf8_lossy(&with_edits(&original, finding)).into_owned();
                changes.push((
                    title.to_owned(),
                    Changed {
                        text: edited,
                        args: Vec::new(),
                    },
                ));
            }
            let original = Changed {
                text: String::from_utf8_lossy(&original).into_owned(),
                args: Vec::new(),
            };
            for mut steps in proposals(help, text(&finding["location"], "key")) {
                // The edit of the finding writes the same text.
                steps.retain(|step| finding["fix"].is_null() || !matches!(step, Step::Write(_)));
                if steps.is_empty() {
                    continue;
                }
                let changed = original.with(finding, &steps);
                changes.extend(changed.map(|changed| (format!("{help}\n    {steps:?}"), changed)));
            }
            for (advice, changed) in changes {
                if let Err(reason) = self.check(finding, &before, changed) {
                    failures.push(format!(
                        "{rule} in {} {}\n    {advice}\n    {reason}",
                        self.name,
                        self.version()
                    ));
                }
            }
        }
        failures
    }
}

/// Follows the advice for all scenes, on every core.
fn check_scenes(scenes: &[Scene]) {
    let (next, known, failures) = (
        AtomicUsize::new(0),
        Mutex::default(),
        Mutex::new(Vec::new()),
    );
    std::thread::scope(|scope| {
        for _ in 0..4 {
            scope.spawn(|| {
                while let Some(scene) = scenes.get(next.fetch_add(1, Ordering::Relaxed)) {
                    let failed = scene.follow_all(&known);
                    failures.lock().expect("a list").extend(failed);
                }
            });
        }
    });
    let mut failures = failures.into_inner().expect("a list");
    failures.sort();
    assert!(
        failures.is_empty(),
        "{} of {} advices fail:\n{}",
        failures.len(),
        known.into_inner().expect("a set").len(),
        failures.join("\n")
    );
}

#[test]
fn advice_about_fixtures_works() {
    check_fixtures(&[None]);
}

/// A help can name an option or a value that an older or a newer Flink does not have.
#[test]
fn advice_about_fixtures_works_in_other_versions() {
    check_fixtures(&["1.12", "1.15", "2.3"].map(Some));
}

/// With `None`, each fixture keeps its own Flink version.
fn check_fixtures(versions: &[Option<&str>]) {
    let tmp = tempfile::tempdir().expect("a directory");
    let mut scenes = Vec::new();
    for rule in std::fs::read_dir(root().join("fixtures/rules")).expect("fixtures") {
        for case in cases(&rule.expect("an entry").path()) {
            let is_config = !case.path.to_string_lossy().ends_with(".snapshot");
            if !is_config || !case.is_bad() {
                continue;
            }

            for version in versions {
                let dir = tmp.path().join(scenes.len().to_string());
                let mut args = case.args.clone();
                if let Some(version) = version {
                    set_version(&mut args, version);
                }
                scenes.push(Scene::copy(&case.path, dir, args));
            }
        }
    }
    check_scenes(&scenes);
}

fn set_version(args: &mut Vec<String>, version: &str) {
    if let Some(index) = args.iter().position(|arg| arg == VERSION_FLAG) {
        args.drain(index..index + 2);
    }
    args.extend([VERSION_FLAG.to_owned(), version.to_owned()]);
}

/// Lines as people write them, right and wrong.
const LINES: [&str; 44] = [
    "high-availability: zookeeper",
    "high-availability:zookeeper",
    "high-availability.type: kubernetes",
    "high-availability.type: zookeper",
    "high-availability.cluster-id: /herons",
    "high-availability.storageDir: /flink/ha",
    "high-availability.storageDir: hdfs:///flink/ha",
    "high-availability.zookeeper.quorum: zk1:2181",
    "high-availability.zookeeper.quorum: zk1:2181,zk2:2181,zk3:2181/apps",
    "high-availability.zookeeper.client.acl: creator",
    "restart-strategy: fixed-delay",
    "restart-strategy.type: failure-rate",
    "restart-strategy: fixed_delay",
    "restart-strategy.type: none",
    "restart-strategy.fixed-delay.attempts: 3",
    "restart-strategy.fixed-delay.delay: 10",
    "restart-strategy.fixed-delay.delay: 5 ms",
    "restart-strategy.failure-rate.max-failures-per-interval: 2",
    "state.backend: filesystem",
    "state.backend: memory",
    "state.backend.type: rocksdb",
    "state.checkpoints.dir: /flink/checkpoints",
    "state.checkpoints.dir: hdfs:///flink/checkpoints",
    "state.checkpoint-storage: filesystem",
    "execution.checkpointing.interval: 60000",
    "execution.checkpointing.interval:10 s",
    "execution.checkpointing.mode: AT_MOST_ONCE",
    "jobmanager.memory.process.size: 500m",
    "jobmanager.memory.process.size: 577m",
    "jobmanager.memory.heap.size: 2g",
    "jobmanager.memory.flink.size: 1g",
    "taskmanager.memory.process.size: 1g",
    "taskmanager.memory.flink.size: 600m",
    "taskmanager.memory.managed.size: 2g",
    "taskmanager.memory.framework.heap.size: 1g",
    "taskmanager.memory.network.min: 800m",
    "taskmanger.numberOfTaskSlots: 4",
    "taskmanager.numberOfTaskSlots: four",
    "rest.port:8081",
    "rest.bind-port: 8082",
    "rest.address: 0.0.0.0",
    "akka.ask.timeout: 10",
    "yarn.application-attempts: 4",
    "jobmanager.rpc.address: 'jm1'",
];

#[test]
fn advice_about_generated_files_works() {
    let tmp = tempfile::tempdir().expect("a directory");
    let mut random = Random(20_261_224);
    let mut scenes = Vec::new();
    for index in 0..count_of_cases(600) {
        let (name, version) = [
            ("flink-conf.yaml", "1.12"),
            ("flink-conf.yaml", "1.16"),
            ("flink-conf.yaml", "1.20"),
            ("config.yaml", "2.3"),
        ][random.below(4)];
        let lines: BTreeSet<&str> = (0..8).map(|_| LINES[random.below(LINES.len())]).collect();
        let text: String = lines.iter().map(|line| format!("{line}\n")).collect();
        let dir = tmp.path().join(index.to_string());
        std::fs::create_dir(&dir).expect("a directory");
        std::fs::write(dir.join(name), &text).expect("a file");
        scenes.push(Scene {
            name: format!("this file of Flink {version}:\n{text}"),
            dir,
            path: name.to_owned(),
            args: vec![VERSION_FLAG.to_owned(), version.to_owned()],
        });
    }
    check_scenes(&scenes);
}
