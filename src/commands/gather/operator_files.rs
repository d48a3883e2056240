//! Searches a project for what its files say about the Flink Kubernetes operator and its objects.

use super::account_permissions::{ProjectScope, scope_of};
use super::cache::Cache;
use super::containers::read_text;
use super::file_text::FileText;
use super::files_around::{is_script, is_yaml};
use super::operator_version::operator_versions;
use crate::config::manifest::{OldOperator, contains_any, file_name};
use std::collections::HashSet;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// In a larger project, the remaining files are not read.
const MOST_BYTES: usize = 30_000_000;

/// The first version of the operator whose CRD takes options that are no texts.
const FIRST_WITH_ANY_VALUES: (u32, u32) = (1, 13);

/// Extensions of programs that can read an object, and fill it in.
const PROGRAMS: [&str; 4] = ["py", "js", "ts", "go"];

/// Ways in which a program or `yq` refers to the `spec` of an object.
const SPEC_ACCESSES: [&str; 4] = ["[\"spec\"]", "['spec']", ".spec.", ".Spec."];

/// Parts of options that a FlinkDeployment can leave to the operator's default configuration.
const NEEDED_OPTIONS: [&str; 10] = [
    "pod-template-file",
    "python.client.executable",
    "high-availability.storageDir",
    "kubernetes.secrets",
    "raw-http-enabled",
    "checkpoints.dir",
    "checkpointing.dir",
    "savepoints.dir",
    "savepoint-dir",
    "memory.process.size",
];

/// What a project says about the operator.
#[derive(Default)]
pub(super) struct OperatorFiles {
    /// The highest version that a file names.
    version: Option<(u32, u32)>,
    /// The highest version in an address of the operator's chart, with the name of its file.
    download: Option<((u32, u32), String)>,
    /// True if a variable, a copy of the chart or another chart can choose the version.
    has_other_source: bool,
    /// For each copy of the CRD, true if it refuses options that are no texts.
    crds_want_texts: Vec<bool>,
    /// True if a script installs the operator's chart, which brings its own CRD.
    installs_chart: bool,
    /// The directories with a default configuration that has one of the needed options.
    default_directories: HashSet<PathBuf>,
    /// The names of the YAML files that a program mentions which works on a `spec`.
    filled_files: HashSet<String>,
}

impl OperatorFiles {
    /// Only a recursive search has a project. For a named file, nothing is known.
    pub(super) fn around(text: &FileText<'_>) -> Arc<Self> {
        static KNOWN: Cache<ProjectScope, OperatorFiles> = Cache::new();

        let bounds = &text.file.bounds;
        let path = text.path.as_deref().filter(|_| bounds.is_search());
        match path.and_then(|path| scope_of(path, bounds)) {
            Some(scope) => KNOWN.get(scope.clone(), || Self::read(&scope)),
            None => Arc::default(),
        }
    }

    /// What shows that the operator of the project refuses options that are no texts.
    pub(super) fn operator_that_needs_quotes(&self) -> Option<OldOperator> {
        let crds = &self.crds_want_texts;
        match self.version {
            _ if crds.contains(&false) => None,
            Some(version) => {
                (version < FIRST_WITH_ANY_VALUES).then_some(OldOperator::Version(version))
            }
            None if self.installs_chart => None,
            None => crds.first().map(|_| OldOperator::Crd),
        }
    }

    /// True if a program or a default configuration in another directory can complete the objects
    /// of a file. A default configuration in the same directory is added to them.
    pub(super) fn can_complete(&self, real_path: &Path) -> bool {
        let own = real_path
            .parent()
            .and_then(|own| self.default_directories.get(own));
        let name = real_path.file_name().unwrap_or_default().to_string_lossy();
        self.default_directories.len() > usize::from(own.is_some())
            || self.filled_files.contains(&*name)
    }

    /// The version of the operator that the project installs, and the file that says so.
    pub(super) fn installed_operator(&self) -> Option<((u32, u32), String)> {
        let is_only_source = !self.has_other_source && self.crds_want_texts.is_empty();
        self.download
            .clone()
            .filter(|(version, _)| is_only_source && Some(*version) == self.version)
    }

    fn add_versions(&mut self, path: &Path, text: &str) {
        let highest = operator_versions(text).max();
        self.version = self.version.max(highest);

        let is_dependency = is_yaml(path)
            && contains_any(
                text,
                &[
                    "- name: flink-kubernetes-operator",
                    "chart: flink-kubernetes-operator",
                ],
            );
        self.has_other_source |= is_dependency && highest.is_none()
            || contains_any(text, &["kubernetes-operator-$", "kubernetes-operator-{"]);
        if highest.is_none() {
            return;
        }

        let addresses = text
            .lines()
            .filter(|line| line.contains("://") && !line.trim_start().starts_with('#'));
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        let own = addresses
            .flat_map(operator_versions)
            .max()
            .map(|version| (version, name.into_owned()));
        self.download = self.download.take().max(own);
    }

    fn read(scope: &ProjectScope) -> Self {
        let mut found = Self::default();
        let mut room = MOST_BYTES;
        for path in scope.files().files {
            let extension = path.extension().unwrap_or_default();
            let is_program = is_script(&path) || PROGRAMS.iter().any(|e| extension == *e);
            let is_setup = is_yaml(&path) || extension == "tf";
            let text = (is_program || is_setup).then(|| read_text(&path));
            let text = text.flatten().unwrap_or_default();
            room = room.saturating_sub(text.len());
            if room == 0 {
                // Another file can name a later version.
                found.version = None;
                found.crds_want_texts.clear();
                break;
            }

            found.add_versions(&path, &text);
            found
                .crds_want_texts
                .extend(crd_wants_texts(&text).filter(|_| is_setup && !is_for_tests(&path)));
            found.installs_chart |=
                is_program && text.contains("/flink-kubernetes-operator") && text.contains("helm ");
            if is_setup && has_needed_defaults(&text) {
                found
                    .default_directories
                    .extend(path.parent().map(Path::to_owned));
            }
            if is_program
                && !extension.eq_ignore_ascii_case("md")
                && contains_any(&text, &SPEC_ACCESSES)
            {
                found.filled_files.extend(filled_file_names(&text));
            }
        }
        found
    }
}

fn is_for_tests(path: &Path) -> bool {
    let mut directories = path.iter().rev().take(4);
    directories.any(|name| {
        ["test", "testdata", "tests"]
            .iter()
            .any(|known| name == *known)
    })
}

/// `None` for a file without the CRD of FlinkDeployments.
fn crd_wants_texts(text: &str) -> Option<bool> {
    let (_, crd) = text.split_once(" name: flinkdeployments.flink.apache.org")?;
    let (_, schema) = crd.split_once("openAPIV3Schema:")?;
    let (_, field) = schema.split_once(" flinkConfiguration:")?;

    // The order of `type: object` and the other keys differs.
    let words: Vec<&str> = field.split_whitespace().take(5).collect();
    Some(
        words
            .windows(3)
            .any(|three| three == ["additionalProperties:", "type:", "string"]),
    )
}

fn has_needed_defaults(text: &str) -> bool {
    let marks = ["defaultConfiguration", "flink-operator-config"];
    let is_default = contains_any(text, &marks)
        || text.contains("kubernetes.operator.") && !text.contains("flinkConfiguration");
    let mut lines = text.lines().filter(|l| !l.trim_start().starts_with('#'));
    is_default && lines.any(|line| contains_any(line, &NEEDED_OPTIONS))
}

/// The YAML files that a program names, without those that it only passes to kubectl.
fn filled_file_names(text: &str) -> impl Iterator<Item = String> {
    let lines = text
        .lines()
        .filter(|l| l.contains("yq ") || !l.contains("kubectl"));
    let is_separator = |c: char| !c.is_alphanumeric() && !"._-/".contains(c);
    let words = lines.flat_map(move |line| line.split(is_separator));
    let paths = words.filter(|word| is_yaml(Path::new(word)));
    paths.map(|path| file_name(path).to_owned())
}
