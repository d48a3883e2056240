//! What a Dockerfile says about the image that it builds: the image on which it is based, and the
//! files that it copies.

use super::docker_hub::name_on_hub;
use super::dockerfile_lines::joined_lines;
use super::run_commands::required_commands;
use super::shell_variables::{assignments, filled_in};
use super::source::line_spans;
use std::collections::{BTreeSet, HashMap};

/// A file or directory that a container gets from the host.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct GivenFile {
    /// The path on the host, relative to the compose file or to the context of the image.
    pub source: String,
    /// The path in the container.
    pub target: String,
    /// True if the container cannot change the file.
    pub is_read_only: bool,
}

/// The image that a Dockerfile builds.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct BuiltImage {
    /// The image on which it is based: `flink:1.17`. The values of variables are filled in.
    pub base: String,
    /// What is copied from the context.
    pub copies: Vec<GivenFile>,
    /// The value of `FLINK_VERSION`, which many Dockerfiles use for their download.
    pub flink_version: Option<String>,
    /// The version in the name of a distribution: `1.18.1` for `flink-1.18.1-bin-scala_2.12.tgz`.
    pub distribution: Option<String>,
    /// The lines that are no copies. They can move or change a file.
    pub other_lines: Vec<String>,
    /// What is copied from another image or stage.
    pub stage_copies: Vec<GivenFile>,
    /// What those stages copy from the context.
    stage_sources: Vec<String>,
    /// Those stages and the ones that they need, each with its number in the file.
    pub source_stages: Vec<(usize, Self)>,
    /// The commands of `RUN`, one by one and with the values of variables. `ENV` is there as
    /// `export`, and `WORKDIR` as `cd`. An empty text stands for commands that are not known.
    pub steps: Vec<String>,
    /// The commands of `RUN` that always run, and whose failure ends the build.
    pub required_steps: Vec<String>,
    /// The text of the last `ENTRYPOINT`.
    pub entrypoint: Option<String>,
    /// The text of the last `CMD`.
    pub command: Option<String>,
    /// The text behind `CMD` in the last `HEALTHCHECK`.
    pub health_check: Option<String>,
    /// Each `USER`, with the number of required steps before it.
    user_changes: Vec<(usize, String)>,
    /// The working directory.
    pub directory: String,
}

impl BuiltImage {
    /// The paths in the context that the build needs, also for the stages from which the image copies.
    pub fn needed_sources(&self) -> impl Iterator<Item = &String> {
        self.copies
            .iter()
            .map(|copy| &copy.source)
            .chain(&self.stage_sources)
    }

    /// True if its Dockerfile names the base without a variable.
    pub fn has_literal_base(&self, dockerfile: &str) -> bool {
        let mut starts = dockerfile.lines().filter(|line| starts_stage(line));
        starts.any(|line| line.split_whitespace().any(|word| word == self.base))
    }

    /// True if this stage has the base of another one, and begins with its steps.
    pub fn continues(&self, earlier: &Self) -> bool {
        self.base == earlier.base && self.steps.starts_with(&earlier.steps)
    }

    /// The image without the downloads that can fail or be skipped without ending the build.
    #[must_use]
    pub fn with_required_downloads(&self) -> Self {
        let mut image = self.clone();
        image
            .steps
            .retain(|step| !step.contains("://") || self.required_steps.contains(step));
        image
    }

    /// The `USER` of the required step with this index. `None` for the user of the base.
    pub fn user_of_step(&self, index: usize) -> Option<&str> {
        let change = self.user_changes.iter().rfind(|(first, _)| *first <= index);
        change.map(|(_, user)| user.as_str())
    }

    /// The user with which its containers start. `None` for the user of the base.
    pub fn last_user(&self) -> Option<&str> {
        self.user_of_step(usize::MAX)
    }

    /// True if a command writes into Flink's `flink-conf.yaml`, and none mentions `config.yaml`.
    pub fn writes_only_old_file(&self) -> bool {
        let mut lines = self.other_lines.iter();
        lines.clone().any(|line| writes_old_file(line))
            && !lines.any(|line| line.contains("config.yaml"))
    }

    /// True if a command about jars sets or shortens a variable. The steps can then have wrong values.
    pub fn computes_variables(&self) -> bool {
        let sets_variable = |command: &str| {
            let word = command.split_whitespace().find(|word| *word != "export");
            word.is_some_and(|word| {
                word.contains('=') && !word.starts_with("DEBIAN_") && !word.starts_with('-')
            })
        };
        let shortens_variable = |rest: &str| {
            rest.split('}')
                .next()
                .is_some_and(|name| name.contains(['%', '#', '/', ':']))
        };

        let mut lines = self.other_lines.iter().filter(|line| line.contains(".jar"));
        lines.any(|line| {
            line.contains("$(")
                || line.split(['&', ';']).any(sets_variable)
                || line.split("${").skip(1).any(shortens_variable)
        })
    }

    /// False for more copies than people write. Such an image takes too much memory to keep.
    pub fn has_usual_size(&self) -> bool {
        self.copies.len() + self.stage_copies.len() <= 200
    }

    /// True if it is based on an image of Stateful Functions that Apache or Ververica publishes.
    pub fn is_of_statefun(&self) -> bool {
        let name = self.base.split(':').next().unwrap_or("");
        ["apache/flink-statefun", "ververica/flink-statefun"].contains(&name)
    }
}

/// `Dockerfile`, `Dockerfile.dev`, `flink.Dockerfile`, `FlinkDockerfile`
pub fn is_dockerfile_name(name: &str) -> bool {
    let name = name.to_ascii_lowercase();
    let is_own = name.starts_with("dockerfile") || name.starts_with("containerfile");
    is_own || name.ends_with("dockerfile")
}

/// True for a line with the instruction `FROM`, but not for an import of Python inside a `RUN`.
pub(super) fn starts_stage(line: &str) -> bool {
    let mut words = line.trim_start_matches('\u{feff}').split_whitespace();
    words
        .next()
        .is_some_and(|word| word.eq_ignore_ascii_case("FROM"))
        && words.nth(1) != Some("import")
}

/// The text up to the end of a stage. The first stage has the number 0.
pub fn text_up_to_stage(text: &str, number: usize) -> &str {
    let mut starts = line_spans(text).filter(|place| starts_stage(&text[place.start..place.end]));
    starts
        .nth(number + 1)
        .map_or(text, |next| &text[..next.start])
}

/// The name of each stage, or an empty text for one without `AS`.
pub fn stage_names(text: &str) -> Vec<&str> {
    let starts = text.lines().filter(|line| starts_stage(line));
    starts
        .map(|line| {
            let mut words = line
                .split_whitespace()
                .filter(|word| !word.starts_with("--"));
            words.nth(3).unwrap_or("")
        })
        .collect()
}

/// The words of an `ENTRYPOINT` or a `CMD`. Docker gives each text that is no list in JSON to a shell.
pub fn command_words(text: &str) -> Vec<String> {
    serde_json::from_str(text).unwrap_or_else(|_| ["/bin/sh", "-c", text].map(str::to_owned).into())
}

/// True if a line for a shell writes into Flink's `flink-conf.yaml`.
pub(super) fn writes_old_file(line: &str) -> bool {
    let mut commands = line.split(['&', ';']);
    commands.any(|command| {
        let target = command
            .rsplit_once('>')
            .or_else(|| command.rsplit_once("tee "));
        let path =
            target.and_then(|(_, rest)| rest.split_whitespace().find(|w| !w.starts_with('-')));
        path.is_some_and(|path| path.contains("conf/flink-conf.yaml"))
    })
}

/// Later stages do not count as [`BuiltImage::source_stages`].
const MOST_STAGES: usize = 20;

/// At most this many bytes of commands are kept for one image.
const MOST_STEP_BYTES: usize = 32 * 1024;

/// Reads a Dockerfile. `target` is the stage that is built, the last one if there is none, and `args`
/// replace the defaults of its `ARG` lines. `None` if there is no such stage.
pub fn read(text: &str, target: Option<&str>, args: &[(String, String)]) -> Option<BuiltImage> {
    let mut reader = DockerfileReader {
        args: args.iter().cloned().collect(),
        ..DockerfileReader::default()
    };
    for line in joined_lines(text.trim_start_matches('\u{feff}')) {
        reader.read_line(&line);
    }

    let is_target = |stage: &Stage| target.is_none_or(|target| stage.name == target);
    let mut stages = reader.stages;
    stages.truncate(stages.iter().rposition(is_target)? + 1);
    let built = stages.pop()?;

    let earlier = stages.into_iter().map(|stage| stage.image).enumerate();
    Some(BuiltImage {
        source_stages: earlier
            .filter(|(number, _)| built.needed_stages.contains(number))
            .collect(),
        ..built.image
    })
}

#[derive(Debug, Clone, Default)]
struct Stage {
    /// Empty for a stage without `AS`.
    name: String,
    image: BuiltImage,
    /// The numbers of the stages that must be built for its copies.
    needed_stages: BTreeSet<usize>,
    /// The number of this stage, and those of the stages on which it is based.
    numbers: Vec<usize>,
    step_bytes: usize,
    variables: HashMap<String, String>,
}

#[derive(Default)]
struct DockerfileReader {
    /// The arguments of the build.
    args: HashMap<String, String>,
    /// `ARG` before the first `FROM`.
    global_variables: HashMap<String, String>,
    stages: Vec<Stage>,
}

impl DockerfileReader {
    fn read_line(&mut self, line: &str) {
        let (instruction, rest) = line.split_once(char::is_whitespace).unwrap_or((line, ""));
        let rest = rest.trim();
        match instruction.to_ascii_uppercase().as_str() {
            "FROM" => self.start_stage(rest),
            "ARG" => self.read_argument(rest),
            instruction => {
                if instruction == "COPY" {
                    self.add_stage_sources(rest);
                }
                if let Some(stage) = self.stages.last_mut() {
                    stage.read_instruction(instruction, rest);
                }
            }
        }
    }

    /// The stage behind the `--from` of a `COPY`.
    fn source_stage(&self, rest: &str) -> Option<&Stage> {
        let name = rest
            .split_whitespace()
            .find_map(|word| word.strip_prefix("--from="))?;
        let named = self.stages.iter().rfind(|stage| stage.name == name);
        named.or_else(|| self.stages.get(name.parse::<usize>().ok()?))
    }

    /// Only the stages from which a `COPY` takes files count. Docker skips the others.
    fn add_stage_sources(&mut self, rest: &str) {
        const MOST_SOURCES: usize = 20;
        const LONGEST_SOURCE: usize = 200;

        let Some(source_stage) = self.source_stage(rest) else {
            return;
        };
        let sources: Vec<String> = source_stage
            .image
            .needed_sources()
            .take(MOST_SOURCES)
            .filter(|source| source.len() <= LONGEST_SOURCE)
            .cloned()
            .collect();
        let mut needed_stages = source_stage.needed_stages.clone();
        needed_stages.extend(&source_stage.numbers);

        if let Some(stage) = self.stages.last_mut() {
            stage.needed_stages.extend(needed_stages);
            stage.image.stage_sources.extend(sources);
            stage.image.stage_sources.truncate(MOST_SOURCES);
        }
    }

    /// Reads `[--platform=X] IMAGE [AS NAME]`.
    fn start_stage(&mut self, rest: &str) {
        let mut words = rest
            .split_whitespace()
            .filter(|word| !word.starts_with("--"));
        let base = filled_in(words.next().unwrap_or(""), &self.global_variables);
        let name = words.nth(1).unwrap_or("").to_owned();

        // A stage can be based on an earlier one, and then has its files.
        let parent = self.stages.iter().rev().find(|stage| stage.name == base);
        let mut stage = match parent.filter(|_| !base.is_empty()) {
            Some(parent) => parent.clone(),
            None => Stage::based_on(base),
        };
        if self.stages.len() < MOST_STAGES {
            stage.numbers.push(self.stages.len());
        }
        self.stages.push(Stage { name, ..stage });
    }

    /// Reads `NAME[=DEFAULT] ...`.
    fn read_argument(&mut self, rest: &str) {
        for (name, default) in assignments(rest) {
            let stage = self.stages.last_mut();
            let known = stage.as_ref().map(|stage| &stage.variables);
            let default = filled_in(&default, known.unwrap_or(&self.global_variables));
            let global = self.global_variables.get(&name);
            let value = self.args.get(&name).or(global).cloned().unwrap_or(default);
            match stage {
                Some(stage) => stage.set_variable(name, value),
                None => {
                    self.global_variables.insert(name, value);
                }
            }
        }
    }
}

impl Stage {
    fn based_on(base: String) -> Self {
        // Flink's images set this variable.
        let home = ("FLINK_HOME".to_owned(), "/opt/flink".to_owned());
        let name = name_on_hub(&base).split(':').next().unwrap_or("");
        let is_flink = ["flink", "apache/flink"].contains(&name);
        Self {
            variables: HashMap::from([home]),
            image: BuiltImage {
                directory: if is_flink { "/opt/flink" } else { "/" }.to_owned(),
                base,
                ..BuiltImage::default()
            },
            ..Self::default()
        }
    }

    fn set_variable(&mut self, name: String, value: String) {
        if name == "FLINK_VERSION" && !value.is_empty() {
            self.image.flink_version = Some(value.clone());
        }
        self.variables.insert(name, value);
    }

    fn read_instruction(&mut self, instruction: &str, rest: &str) {
        if self.image.distribution.is_none() {
            self.image.distribution = distribution_version(&filled_in(rest, &self.variables));
        }
        match instruction {
            "COPY" | "ADD" => self.read_copy(rest),
            "WORKDIR" => {
                let directory =
                    self.absolute(filled_in(rest, &self.variables).trim_matches(['"', '\'']));
                self.add_step(format!("cd {directory}"));
                self.image.directory = directory;
            }
            "ENV" => {
                for (name, value) in assignments(rest) {
                    let value = filled_in(&value, &self.variables);
                    self.add_step(format!("export {name}={value}"));
                    self.set_variable(name, value);
                }
            }
            _ => self.read_other_line(instruction, rest),
        }
    }

    fn add_step(&mut self, step: String) {
        let had_room = self.step_bytes <= MOST_STEP_BYTES;
        self.step_bytes = self.step_bytes.saturating_add(step.len() + 1);
        if self.step_bytes <= MOST_STEP_BYTES {
            self.image.steps.push(step);
        } else if had_room {
            self.image.steps.push(String::new());
        }
    }

    fn read_other_line(&mut self, instruction: &str, rest: &str) {
        match instruction {
            "RUN" => {
                let commands = rest.split(['&', ';', '|']).map(str::trim);
                for command in commands.filter(|command| !command.is_empty()) {
                    self.add_step(filled_in(command, &self.variables));
                }
                if self.step_bytes <= MOST_STEP_BYTES {
                    let steps = required_commands(rest)
                        .into_iter()
                        .map(|command| filled_in(command, &self.variables));
                    self.image.required_steps.extend(steps);
                }
            }
            "ENTRYPOINT" => self.image.entrypoint = Some(rest.to_owned()),
            "CMD" => self.image.command = Some(rest.to_owned()),
            "HEALTHCHECK" => {
                let command = rest.split_once("CMD ").map(|(_, command)| command.trim());
                self.image.health_check = command.map(str::to_owned);
            }
            "USER" => {
                // Linux allows 32 characters for a user, and as many for a group.
                let user = filled_in(rest, &self.variables).chars().take(65).collect();
                self.image
                    .user_changes
                    .push((self.image.required_steps.len(), user));
            }
            _ => {}
        }
        self.image.other_lines.push(rest.to_owned());
    }

    /// Reads `[--chown=X] SOURCE ... TARGET`, which can also be a list in brackets.
    fn read_copy(&mut self, rest: &str) {
        let rest = filled_in(rest, &self.variables);
        // These files come from another image, or from another stage.
        let is_from_stage = rest.contains("--from=");
        if is_from_stage {
            self.image.other_lines.push(rest.clone());
        }
        let is_separator = |c: char| c.is_whitespace() || "[],\"".contains(c);
        let words = rest.split(is_separator);
        let mut paths: Vec<&str> = words
            .filter(|word| !word.is_empty() && !word.starts_with("--"))
            .collect();
        let Some(target) = paths.pop() else { return };

        let mut target = self.absolute(target);
        if paths.len() > 1 && !target.ends_with('/') {
            target.push('/');
        }
        let copies = if is_from_stage {
            &mut self.image.stage_copies
        } else {
            &mut self.image.copies
        };
        copies.extend(paths.iter().map(|source| GivenFile {
            source: (*source).to_owned(),
            target: target.clone(),
            is_read_only: false,
        }));
    }

    fn absolute(&self, path: &str) -> String {
        if path.starts_with('/') {
            return path.to_owned();
        }
        let directory = self.image.directory.trim_end_matches('/');
        format!("{directory}/{}", path.trim_start_matches("./"))
    }
}

/// `1.18.1` for `flink-1.18.1-bin-scala_2.12.tgz` or the directory `flink-1.18.1`. Other files of a project
/// have similar names: `my-flink-2.0.jar`.
fn distribution_version(text: &str) -> Option<String> {
    let is_separator = |c: char| c.is_whitespace() || "/=,\"'".contains(c);
    let mut names = text.split(is_separator);
    names.find_map(|name| {
        let rest = name.strip_prefix("flink-")?;
        let version = rest.split("-bin").next()?;
        let is_version = version.contains('.')
            && version
                .split('.')
                .all(|part| !part.is_empty() && part.bytes().all(|b| b.is_ascii_digit()));
        is_version.then(|| version.to_owned())
    })
}

#[cfg(test)]
mod tests {
    use super::{BuiltImage, read};

    fn copies(image: &BuiltImage) -> Vec<(&str, &str)> {
        let copies = image.copies.iter();
        copies
            .map(|file| (file.source.as_str(), file.target.as_str()))
            .collect()
    }

    #[test]
    fn the_base_and_the_copies_of_the_last_stage() {
        let text = "\
ARG FLINK=1.17
FROM maven:3 AS build
COPY pom.xml /src/
FROM --platform=linux/amd64 flink:${FLINK}-java11 as base
COPY --from=build /src/a.jar /opt/flink/lib/
COPY --chown=flink:flink a.yaml \\
  # a comment
  b.yaml $FLINK_HOME/conf
FROM base
WORKDIR conf
COPY [\"flink-conf.yaml\", \"./\"]
RUN <<EOF
COPY nothing /
EOF
";
        let image = read(text, None, &[]).expect("an image");
        assert_eq!(image.base, "flink:1.17-java11");
        assert_eq!(
            copies(&image),
            [
                ("a.yaml", "/opt/flink/conf/"),
                ("b.yaml", "/opt/flink/conf/"),
                ("flink-conf.yaml", "/opt/flink/conf/")
            ]
        );

        let args = [("FLINK".to_owned(), "1.20".to_owned())];
        let image = read(text, Some("base"), &args).expect("an image");
        assert_eq!(image.base, "flink:1.20-java11");
        assert_eq!(copies(&image).len(), 2);
        assert_eq!(read(text, Some("other"), &[]), None);
    }

    #[test]
    fn variables_in_all_forms() {
        let text = "FROM eclipse-temurin:17\nENV FLINK_VERSION=1.20.3 A=\"b\" C=c\nENV CONF /conf\n\
            ARG D\nADD x ${CONF}/${D:-y}$A\n";
        let image = read(text, None, &[]).expect("an image");
        assert_eq!(image.flink_version.as_deref(), Some("1.20.3"));
        assert_eq!(copies(&image), [("x", "/conf/yb")]);

        let image = read(
            "FROM a\nENV V=1\nENV A=\"/b/\"${V}\"/c\" D=d\nCOPY x $A$D",
            None,
            &[],
        )
        .expect("an image");
        assert_eq!(copies(&image), [("x", "/b/1/cd")]);

        // Each variable doubles the one before.
        let doubled: String = (1..99)
            .map(|n| format!("ENV A{n}=$A{0}$A{0}\n", n - 1))
            .collect();
        let text = format!("FROM a\nENV A0=0123456789\n{doubled}COPY $A98 /x\n");
        assert!(read(&text, None, &[]).is_some());
    }
}
