//! The scripts and other files of a repository that complete a configuration when it is deployed.

use super::ha007_local_storage_dir::local_paths;
use super::less_costly::is_in_compose;
use super::subject::Subject;
use crate::config::manifest::{contains_any, file_name, path_of_file_uri};
use crate::report::Diagnostic;
use std::path::Path;

/// Commands and resources that give a chart single values.
const HELM_SETTERS: [&str; 2] = ["--set", "helm_release"];

/// Ansible's modules that add lines to a file.
const LINE_MODULES: [&str; 2] = ["blockinfile", "lineinfile"];

/// How nginx, Apache's server and oauth2-proxy name the server to which they forward requests.
const PROXY_WORDS: [&str; 3] = ["ProxyPass", "proxy_pass", "upstream="];

/// The types of file systems that several hosts can mount.
const NETWORK_TYPES: [&str; 7] = ["ceph", "cifs", "efs", "glusterfs", "lustre", "nfs", "nfs4"];

/// How programs, `yq` and Helm name the field that they change.
const UPGRADE_MODE_PATHS: [&str; 3] = ["'upgradeMode']", "\"upgradeMode\"]", ".upgradeMode"];

/// What can stand before the name of a placeholder.
const MARKS: [char; 10] = ['"', '#', '$', '%', '\'', '<', '@', '^', '_', '{'];

/// A step that would remove a finding.
pub(super) enum DeployStep {
    /// sed, envsubst or a program in Python replaces this name in this file.
    Replacement {
        name: String,
        file: String,
        is_variable: bool,
    },
    /// Helm gets this option as a value.
    HelmValue(String),
    /// Flink gets the option with `-D`, or Ansible or a script adds it to the file.
    AddedOption { key: String, file: String },
    /// A script appends the keys for S3 to a configuration.
    AddedS3Keys,
    /// An override file of Compose mounts a volume at or above this path.
    Volume(String),
    /// The hosts mount a network file system at or above each of these paths.
    NetworkMounts(Vec<String>),
    /// sed writes another value for this option into this file.
    EditedOption { key: String, file: String },
    /// Flux replaces the variable with this name before it applies the object.
    FluxVariable(String),
    /// `cat` joins the file at this path and another one.
    JoinedFile(String),
    /// A proxy forwards requests to this port of its own host.
    Proxy(String),
    /// A script or a program gives the object in this file an `upgradeMode` that keeps the state.
    UpgradeMode(String),
}

/// A file that can have such a step.
#[derive(Debug)]
pub(super) struct DeployFile {
    name: String,
    /// Without backslashes, which protect dots and dollar signs.
    text: String,
}

impl DeployFile {
    pub(super) fn new(name: &str, text: &str) -> Option<Self> {
        let words: [&[&str]; 5] = [
            &UPGRADE_MODE_PATHS,
            &HELM_SETTERS,
            &LINE_MODULES,
            &PROXY_WORDS,
            &["-D", ">>", "cat ", "envsubst", "postBuild:", "sed "],
        ];
        let has_step = is_override(name)
            || name.ends_with(".py") && text.contains(".replace(")
            || network_mounts(name, text).next().is_some()
            || words.iter().any(|words| contains_any(text, words));
        has_step.then(|| Self {
            name: name.to_owned(),
            text: text.replace('\\', ""),
        })
    }

    fn replaces_with_sed(&self, name: &str) -> bool {
        let mut starts = self
            .text
            .match_indices(name)
            .filter(|(at, _)| !continues_name(&self.text[at + name.len()..]))
            .map(|(at, _)| self.text[..at].trim_end_matches(MARKS));
        // A `#` or `@` as the delimiter was removed with the marks.
        self.text.contains("sed ")
            && starts.any(|start| {
                ["s/", "s|", "s,", "s~", "'s", "\"s"]
                    .iter()
                    .any(|command| start.ends_with(command))
            })
    }

    fn replaces_with_python(&self, name: &str) -> bool {
        let mut arguments = self.text.split(".replace(").skip(1);
        arguments.any(|rest| first_name(rest) == name)
    }

    fn appends_to(&self, file: &str) -> bool {
        let mut targets = self
            .text
            .split(">>")
            .skip(1)
            .filter_map(|rest| rest.split_whitespace().next());
        targets.any(|target| file_name(target.trim_matches(['"', '\''])) == file)
    }

    /// True for `cat base.yaml prod.yaml > flink-conf.yaml`, if one of the sources can be at `path`.
    fn joins(&self, path: &str) -> bool {
        let lines = self.text.lines().filter_map(|line| line.split(" #").next());
        let mut commands = lines.flat_map(|line| line.split([';', '&', '|']));
        commands.any(|command| {
            let unquoted = command.replace(['"', '\''], "");
            let Some((reading, target)) = unquoted.split_once('>') else {
                return false;
            };

            let behind_cat = reading.split_whitespace().skip_while(|word| *word != "cat");
            let sources: Vec<&str> = behind_cat.skip(1).collect();
            let target = target.split_whitespace().next().map_or("", file_name);
            ["config.yaml", "flink-conf.yaml"].contains(&target)
                && sources.len() > 1
                && sources.iter().any(|source| can_be_same_file(source, path))
        })
    }

    fn forwards_to(&self, port: &str) -> bool {
        let addresses = ["127.0.0.1", "localhost"].map(|host| format!("{host}:{port}"));
        let is_address = |word: &str| addresses.iter().any(|address| address == word);

        let lines = self.text.lines();
        let mut rules = lines.filter(|line| contains_any(line, &PROXY_WORDS));
        rules.any(|line| {
            line.split(['/', ';', ' ', ',', ']', '"', '\''])
                .any(is_address)
        })
    }

    /// True if a line can give the object in `file` an `upgradeMode` that keeps the state.
    fn keeps_state_in_upgrades(&self, file: &str) -> bool {
        let names_yaml = |text: &str| contains_any(text, &[".yaml", ".yml"]);
        let is_test =
            self.name.starts_with("test") || contains_any(&self.name, &["_test", ".test"]);
        if is_test || names_yaml(&self.name) {
            return false;
        }

        let is_for_other_file = |line: &str| names_yaml(line) && !line.contains(file);
        let mut lines = self.text.lines();
        lines.any(|line| assigns_mode_with_state(line) && !is_for_other_file(line))
    }

    fn mounts(&self, path: &str) -> bool {
        let mut words = self.text.split([' ', '\n', '"', '\'', ',', ']']);
        words.any(|word| {
            word.split(':')
                .nth(1)
                .is_some_and(|target| target.len() > 1 && Path::new(path).starts_with(target))
        })
    }
}

/// True for `job['upgradeMode'] = 'savepoint'`, and false for a comparison with `==`.
fn assigns_mode_with_state(line: &str) -> bool {
    let value = UPGRADE_MODE_PATHS.iter().find_map(|path| {
        let (_, rest) = line.split_once(path)?;
        rest.trim_start().strip_prefix('=')
    });

    value.is_some_and(|value| {
        let mut words = value.split([' ', '"', '\'', ',']);
        !value.starts_with('=') && words.any(|word| word == "last-state" || word == "savepoint")
    })
}

impl DeployStep {
    /// The steps of which each would remove the finding.
    pub(super) fn needed_by(subject: &Subject<'_>, finding: &Diagnostic) -> Vec<Self> {
        let place = finding.site.span();
        let is_incomplete = subject.is_outside_containers() && finding.rests_on_missing;
        let joined_file =
            is_incomplete.then(|| Self::JoinedFile(subject.source.file_of(place).to_owned()));

        let is_in_object = finding.rule == "CF012"
            && subject.target.object.is_some()
            && !subject
                .source
                .text
                .contains("fluxcd.io/substitute: disabled");
        let value = place
            .filter(|_| is_in_object)
            .map(|place| subject.source.slice(place));
        let flux_variable = value
            .and_then(|value| value.split_once("${"))
            .map(|(_, rest)| Self::FluxVariable(first_name(rest).to_owned()));

        let is_rest_api =
            finding.rule == "MA001" && finding.key.as_deref() == Some("rest.bind-address");
        // The containers of a pod share their loopback interface, but those of Compose do not.
        let proxy = (is_rest_api && !is_in_compose(subject)).then(|| {
            let port = subject.config.get("rest.port");
            Self::Proxy(port.map_or_else(|| "8081".to_owned(), |entry| entry.text()))
        });

        let upgrade_mode = (finding.rule == "HA027")
            .then(|| Self::UpgradeMode(file_name(subject.source.file_of(place)).to_owned()));

        let steps = [
            proxy,
            Self::for_option(subject, finding),
            joined_file,
            flux_variable,
            upgrade_mode,
        ];
        steps.into_iter().flatten().collect()
    }

    /// The step that gives the option of a finding its value, or its volume.
    fn for_option(subject: &Subject<'_>, finding: &Diagnostic) -> Option<Self> {
        let file = || file_name(subject.source.file_of(finding.site.span())).to_owned();
        let is_on_hosts = subject.is_outside_containers();
        if let Some((name, is_variable)) = placeholder_name(subject, finding) {
            return Some(Self::Replacement {
                name,
                file: file(),
                is_variable,
            });
        }

        let key = || finding.key.clone();
        let is_missing =
            finding.rests_on_missing && ["CP005", "HA003", "HA004"].contains(&finding.rule);
        if is_missing && subject.source.is_rendered() {
            key().map(Self::HelmValue)
        } else if is_missing && is_on_hosts {
            Some(Self::AddedOption {
                key: key()?,
                file: file(),
            })
        } else if finding.rule == "XF010" && key()?.ends_with(".credentials.provider") {
            Some(Self::AddedS3Keys)
        } else if finding.rule == "HA007" && file().contains("compose.y") {
            path_of_file_uri(subject.config.get(&key()?)?.text().trim()).map(Self::Volume)
        } else if finding.rule == "HA007" && is_on_hosts {
            Some(Self::NetworkMounts(local_paths(subject)))
        } else if finding.rule == "MA001" && is_on_hosts {
            Some(Self::EditedOption {
                key: key()?,
                file: file(),
            })
        } else {
            None
        }
    }

    /// `deploy.sh seems to replace this placeholder`. `None` if the file lacks the step.
    pub(super) fn reason_in(&self, other: &DeployFile) -> Option<String> {
        let text = other.text.as_str();
        let (has_step, action) = match self {
            Self::Replacement {
                name,
                file,
                is_variable,
            } => (
                contains_any(text, &[file, "*.yaml", "*.yml", "conf/*"])
                    && (*is_variable && text.contains("envsubst")
                        || other.replaces_with_sed(name)
                        || other.replaces_with_python(name)),
                "replace this placeholder",
            ),
            Self::HelmValue(key) => (
                contains_any(text, &HELM_SETTERS)
                    && contains_any(text, &[&format!("{key}="), &format!(".{key}\"")]),
                "set this option",
            ),
            Self::AddedOption { key, file } => (
                contains_any(text, &[&format!("D{key}="), &format!("D {key}=")])
                    && text.contains("FLINK_CONF_DIR")
                    || contains_any(text, &LINE_MODULES)
                        && text.contains(key)
                        && text.contains(file)
                    || other.appends_to(file) && text.contains(&format!("{key}: ")),
                "set this option",
            ),
            Self::AddedS3Keys => (
                text.contains(">>") && contains_any(text, &[".access-key: ", ".access.key: "]),
                "add the keys as options",
            ),
            Self::NetworkMounts(paths) => (
                paths.iter().all(|path| {
                    network_mounts(&other.name, text)
                        .any(|mount| Path::new(path).starts_with(mount))
                }),
                "mount a network file system there",
            ),
            Self::EditedOption { key, file } => (
                text.contains(file) && other.replaces_with_sed(key),
                "replace this value",
            ),
            Self::Volume(path) => (
                is_override(&other.name) && other.mounts(path),
                "mount a volume there",
            ),
            Self::FluxVariable(name) => (
                text.contains("postBuild:")
                    && contains_any(
                        text,
                        &[
                            "substituteFrom:",
                            &format!(" {name}:"),
                            &format!("{{{name}:"),
                        ],
                    ),
                "make Flux replace this variable",
            ),
            Self::Proxy(port) => (other.forwards_to(port), "configure a proxy for this port"),
            Self::UpgradeMode(file) => (other.keeps_state_in_upgrades(file), "choose another mode"),
            Self::JoinedFile(file) => (other.joins(file), "join this file with another one"),
        };
        has_step.then(|| format!("{} seems to {action}", other.name))
    }
}

/// The mount points of network file systems in an `fstab`, a mount unit, a script or the tasks of
/// Ansible.
fn network_mounts<'a>(name: &str, text: &'a str) -> impl Iterator<Item = &'a str> {
    let words = |entry: &'a str| entry.split([' ', '\t', '\n', '\r', '=', ',', '}', '"', '\'']);
    let separator = if text.contains("[Mount]") {
        "[Mount]"
    } else if text.contains("fstype") {
        "- "
    } else {
        "\n"
    };

    let is_table = name.contains("fstab") || text.contains("[Mount]");
    text.split(separator)
        .filter(move |entry| is_table || contains_any(entry, &["fstab", "fstype", "mount "]))
        .filter(move |entry| words(entry).any(|word| NETWORK_TYPES.contains(&word)))
        .flat_map(words)
        .filter(|word| word.len() > 1 && word.starts_with('/'))
}

/// True if two paths have the same last parts, as far as both name them without variables.
fn can_be_same_file(one: &str, other: &str) -> bool {
    let is_known = |part: &&str| !part.starts_with('.') && !part.contains('$');
    let [one, other] = [one, other].map(|path| path.rsplit('/').take_while(is_known));
    let mut pairs = one.zip(other).peekable();
    pairs.peek().is_some() && pairs.all(|(left, right)| left == right)
}

fn is_override(name: &str) -> bool {
    name.contains("compose.override")
}

/// `STORE` for a finding about a value such as `<STORE>/ha` or `s3://<STORE>`, and whether a dollar
/// sign stands before it.
fn placeholder_name(subject: &Subject<'_>, finding: &Diagnostic) -> Option<(String, bool)> {
    const RULES: [&str; 7] = [
        "CF012", "CF021", "CP005", "HA007", "KY004", "KY009", "MA011",
    ];

    let place = finding
        .site
        .span()
        .filter(|_| RULES.contains(&finding.rule))?;
    let scheme = subject
        .source
        .slice(place)
        .split_once("://")
        .map(|(scheme, _)| scheme);
    let scheme = scheme.filter(|scheme| {
        scheme
            .chars()
            .all(|c| c.is_ascii_lowercase() || "3\"'".contains(c))
    });
    let start = place.start + scheme.map_or(0, |scheme| scheme.len() + "://".len());

    let value = subject.source.text.get(start..)?;
    let name = first_name(value);
    let is_variable = value.trim_start_matches(['"', '\'']).starts_with('$');
    let is_placeholder = name.starts_with(char::is_uppercase) && !name.contains(char::is_lowercase);
    is_placeholder.then(|| (name.to_owned(), is_variable))
}

/// False for the `b` that is left of sed's `\b`.
fn continues_name(rest: &str) -> bool {
    rest.starts_with(|c: char| c.is_ascii_uppercase() || c.is_ascii_digit() || c == '_')
}

/// `STORE` for a text that begins with `"<STORE>/ha"`.
fn first_name(text: &str) -> &str {
    let mut words = text
        .trim_start_matches(MARKS)
        .split(|c: char| !c.is_ascii_alphanumeric() && c != '_');
    words.next().unwrap_or("")
}
