//! Removes the faults of Kubernetes manifests that scripts, Dockerfiles and other manifests of the
//! project refute.

use super::file_text::FileText;
use super::files_around::{has_word, is_script, is_yaml};
use super::image_source::{ImageSource, ProjectImages};
use super::kustomize;
use super::listed_file::is_listed;
use super::old_job::{keep_defaults, old_job_fault};
use super::project_accounts::ProjectAccounts;
use super::project_files::{ProjectFiles, project_directory, skip_for_submodules, with_texts};
use super::project_image::{BaseImage, base_image, base_of};
use crate::config::dockerfile::is_dockerfile_name;
use crate::config::dockerfile::{self, BuiltImage};
use crate::config::manifest::{
    ContainerFault, DerivedImage, FaultKind, MERGE_BY_NAME, Manifest, Object, SecurityFault,
    ServiceFault, WorkloadFault, absent_plugins_of_base, contains_any, file_name, is_snippet,
};
use crate::io::{Bounds, ConfigFile, is_repository};
use std::cell::LazyCell;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, OnceLock, PoisonError};

/// How yq sets the image of a FlinkDeployment.
const YQ_IMAGE_TEXTS: [&str; 2] = [".spec.image = ", ".spec.image="];

/// Removes the faults that the project refutes. Without a project, uncertain faults are removed.
pub(super) fn remove_refuted_faults(text: &FileText<'_>, manifest: &mut Manifest) {
    let bounds = &text.file.bounds;
    // A file for `kubectl patch` is in no kustomization, but people name it so.
    let is_patch = LazyCell::new(|| {
        file_name(&text.name).contains("patch") && !text.name.contains("dispatch")
            || text
                .path
                .as_deref()
                .is_some_and(|path| kustomize::is_patch(path, bounds))
            || is_snippet(&String::from_utf8_lossy(text.bytes))
    });
    let project =
        LazyCell::new(|| Project::around(&bounds.real_path(text.path.as_deref()?)?, bounds));

    let is_true = |fault: &ContainerFault| match &fault.kind {
        FaultKind::Workload(fault) if !fault.rests_on_missing() => true,
        FaultKind::Workload(_)
        | FaultKind::EmptyLib { .. }
        | FaultKind::NoAddress { service: None }
            if *is_patch =>
        {
            false
        }
        // The base has the command.
        FaultKind::NothingRuns { command, .. } if command.is_empty() => !*is_patch,
        FaultKind::Workload(fault) => is_confirmed(fault, || project.clone()),
        FaultKind::Service(ServiceFault::NoServiceAtAll { called }) => project
            .as_ref()
            .is_some_and(|project| !project.may_create_service(called)),
        FaultKind::Service(ServiceFault::DnsOfNode { .. }) => !project
            .as_ref()
            .is_some_and(|project| project.may_patch_dns()),
        _ => true,
    };
    manifest.inner.retain_mut(|inner| {
        let had_faults = !inner.started.faults.is_empty();
        let faults = &mut inner.started.faults;
        faults.retain_mut(|fault| {
            is_true(fault) && resolve_project_fault(text.file, fault).is_some()
        });
        !(had_faults && inner.started.faults.is_empty() && inner.is_only_for_faults())
            || is_listed(text.file)
    });
}

/// `read_project` returns `None` if the project is not known.
fn is_confirmed(fault: &WorkloadFault, read_project: impl Fn() -> Option<Arc<Project>>) -> bool {
    let shows = |has_property: &dyn Fn(&Project) -> bool| {
        read_project().is_some_and(|project| has_property(&project))
    };

    match fault {
        WorkloadFault::Pod { .. }
        | WorkloadFault::Security(_)
        | WorkloadFault::MissingConfigMap { .. }
            if shows(&Project::may_transform_pods) =>
        {
            false
        }
        WorkloadFault::MissingKey {
            config_map, key, ..
        } => !shows(&|project| {
            project.may_add_key(key) || project.has_key_in_template(config_map, key)
        }),
        WorkloadFault::InvalidImage { .. } => !shows(&Project::may_rename_images),
        WorkloadFault::UnpublishedImage { image, .. } => {
            !shows(&|project| project.may_rename_images() || project.may_tag(image))
        }
        WorkloadFault::ReplacedEntry { .. } => !shows(&Project::may_merge_by_name),
        WorkloadFault::UnusedConfigMap {
            name,
            has_whole_cluster,
            ..
        } => read_project().map_or(*has_whole_cluster, |project| {
            !project.may_use_config_map(name)
        }),
        WorkloadFault::MissingConfigMap { wanted, .. } => {
            shows(&|project| !project.may_create_config_map(wanted))
        }
        WorkloadFault::MissingAccount { name, namespace } => shows(&|project| {
            let accounts = project
                .accounts
                .get_or_init(|| ProjectAccounts::read(&project.root));
            accounts
                .as_ref()
                .is_some_and(|accounts| accounts.is_missing(name, namespace.as_deref()))
                && !skip_for_submodules(&project.root)
        }),
        WorkloadFault::SmallLimitOfOwnImage { image, .. } => {
            shows(&|project| project.builds(image, |built| built.keeps_configuration()))
        }
        WorkloadFault::Pod {
            own_image: Some(image),
            ..
        } => shows(&|project| project.builds(image, |built| built.keeps_address())),
        WorkloadFault::JobManagerInOwnImage { image } => {
            shows(&|project| project.builds(image, |built| built.always_starts_job_manager()))
        }
        WorkloadFault::NoCommandInOwnImage { image } => {
            shows(&|project| project.builds(image, |built| built.has_no_command()))
        }
        WorkloadFault::Security(SecurityFault::RefusedUser | SecurityFault::CannotSwitchUser) => {
            !shows(&Project::may_assign_users)
        }
        _ => true,
    }
}

/// Replaces an unchecked fault by what the project's Dockerfiles and jobs show. `None` if they show nothing.
fn resolve_project_fault(file: &ConfigFile, fault: &mut ContainerFault) -> Option<()> {
    match &fault.kind {
        FaultKind::Workload(WorkloadFault::PluginsOfOwnImage { image, jars }) => {
            let of_all = base_image(file).filter(|_| may_be_own_image(file, image));
            let base = of_all
                .or_else(|| base_by_name(file, image))
                .filter(|base| base.keeps_jars)?;
            fault.kind = absent_plugins_of_base(jars, &base.image)?;
        }
        FaultKind::UncheckedJobs { image, variables } => {
            fault.kind = old_job_fault(file, image).filter(|_| keep_defaults(file, variables))?;
        }
        _ => {}
    }
    Some(())
}

/// The base of the one Dockerfile, among those of several Flink versions, that builds `image`.
fn base_by_name(file: &ConfigFile, image: &str) -> Option<BaseImage> {
    let manifest = file.bounds.real_path(Path::new(&file.given))?;
    let source = image_source(&manifest, image, None, &file.bounds)?;
    base_of(&source.dockerfile).filter(|_| !source.may_be_newer)
}

/// An image without Flink in its name counts only if the project builds it, or has a Dockerfile in a
/// directory of that name.
fn may_be_own_image(file: &ConfigFile, image: &str) -> bool {
    if image.to_lowercase().contains("flink") {
        return true;
    }

    let name = file_name(image).split(':').next().unwrap_or("");
    let dockerfile = Path::new(name).join("Dockerfile");
    let manifest = file.bounds.real_path(Path::new(&file.given));
    manifest
        .and_then(|path| Project::around(&path, &file.bounds))
        .is_some_and(|project| {
            project.has_build_of(image)
                || project
                    .files
                    .iter()
                    .any(|(path, _)| path.ends_with(&dockerfile))
        })
}

/// What the project builds under the name `image`. `job_file` is a path that the image must have.
pub(super) fn image_source(
    manifest: &Path,
    image: &str,
    job_file: Option<&str>,
    bounds: &Bounds,
) -> Option<ImageSource> {
    let project = Project::around(manifest, bounds)?;
    let images = project
        .images
        .get_or_init(|| ProjectImages::read(&project.root, &project.files));
    images.source_of(manifest, image, job_file)
}

/// False if the project is known, keeps an official image, and gives the operator no defaults with
/// plugins.
pub(super) fn may_get_other_plugins(manifest: &Path, object: &Object, bounds: &Bounds) -> bool {
    const OPTIONS: [&str; 4] = [
        "ENABLE_BUILT_IN_PLUGINS",
        "FLINK_PLUGINS_DIR",
        "entry.path",
        "pod-template-file",
    ];

    Project::around(manifest, bounds).is_none_or(|project| {
        object.has_official_image() && project.may_rename_images()
            || *project.has_default_plugins.get_or_init(|| {
                let mut documents = project.texts().flat_map(|text| text.split("\n---"));
                documents.any(|document| {
                    contains_any(document, &OPTIONS)
                        && !contains_any(document, &["flinkVersion:", "services:"])
                })
            })
    })
}

/// True if kustomize, Skaffold or yq can replace the image of a FlinkDeployment.
pub(super) fn may_replace_image(manifest: &Path, object: &Object, bounds: &Bounds) -> bool {
    // Skaffold can build an image with the name `flink`. Other names lead to a Dockerfile anyway.
    let official_name = object
        .image
        .as_ref()
        .filter(|_| object.has_official_image());
    let is_built_by_skaffold = |text: &str| {
        let name = official_name.and_then(|image| image.text.split(':').next());
        let is_artifact = |line: &str| {
            let value = line.split_once("image:").map_or("", |(_, rest)| rest);
            let artifact = value.split([' ', '"', '\'']).find(|word| !word.is_empty());
            artifact.is_some() && artifact == name
        };
        text.contains("apiVersion: skaffold/") && text.lines().any(is_artifact)
    };

    Project::around(manifest, bounds).is_some_and(|project| {
        project.files.iter().any(|(path, text)| {
            kustomize::is_kustomization(path)
                && text.contains("images:")
                && text.contains("configurations:")
                || contains_any(text, &YQ_IMAGE_TEXTS)
                || is_built_by_skaffold(text)
        })
    })
}

/// The files of a project that can create objects or images.
struct Project {
    files: Vec<(PathBuf, String)>,
    root: PathBuf,
    accounts: OnceLock<Option<ProjectAccounts>>,
    images: OnceLock<ProjectImages>,
    has_default_plugins: OnceLock<bool>,
    renames_images: OnceLock<bool>,
    flink_images: OnceLock<Vec<BuiltImage>>,
}

impl Project {
    /// `None` if only a part of a repository is searched: the rest can have what is missing here.
    fn around(real_path: &Path, bounds: &Bounds) -> Option<Arc<Self>> {
        let directory = project_directory(real_path, bounds)?;
        let is_whole = is_repository(directory) || !directory.ancestors().any(is_repository);
        Self::cached(is_whole.then_some(directory)?)
    }

    /// Only the last project is remembered: a search finishes one before it begins the next.
    fn cached(directory: &Path) -> Option<Arc<Self>> {
        static LAST: Mutex<Option<(PathBuf, Option<Arc<Project>>)>> = Mutex::new(None);

        let mut last = LAST.lock().unwrap_or_else(PoisonError::into_inner);
        if last.as_ref().is_none_or(|(known, _)| known != directory) {
            *last = Some((directory.to_owned(), Self::read(directory).map(Arc::new)));
        }
        last.as_ref()?.1.clone()
    }

    /// True if the project has patches, and a file names a way to reach the name servers of the cluster.
    fn may_patch_dns(&self) -> bool {
        let mentions = |words: &[&str]| self.texts().any(|text| contains_any(text, words));
        mentions(&["patches", "kubectl patch"])
            && mentions(&["ClusterFirst", "dnsConfig", "hostAliases"])
    }

    /// `None` if the project is too large.
    fn read(directory: &Path) -> Option<Self> {
        let is_wanted = |path: &Path| {
            let extension = path.extension().unwrap_or_default();
            is_yaml(path)
                || is_script(path)
                || ["Jenkinsfile", "Tiltfile"]
                    .iter()
                    .any(|name| path.ends_with(name))
                || ["hcl", "json", "py", "tf", "tpl", "template"]
                    .iter()
                    .any(|e| extension == *e)
        };

        // Repositories for GitOps have many small files, so only their size is limited.
        let listing = ProjectFiles::below(directory);
        let paths = listing.select_at_most(usize::MAX, is_wanted)?;
        Some(Self {
            files: with_texts(paths),
            root: directory.to_owned(),
            accounts: OnceLock::new(),
            images: OnceLock::new(),
            has_default_plugins: OnceLock::new(),
            renames_images: OnceLock::new(),
            flink_images: OnceLock::new(),
        })
    }

    fn texts(&self) -> impl Iterator<Item = &str> {
        self.files.iter().map(|(_, text)| text.as_str())
    }

    /// True if a command that fills a ConfigMap names the key, or takes a whole directory.
    fn may_add_key(&self, key: &str) -> bool {
        let sources = self
            .texts()
            .flat_map(|text| text.split("--from-file").skip(1));
        let mut paths =
            sources.filter_map(|rest| rest.trim_start_matches('=').split_whitespace().next());
        let sets_values = |text: &str| {
            text.contains("--from-env-file")
                || text.contains(key) && contains_any(text, &["--from-literal", "kubectl patch"])
        };
        paths.any(|path| path.contains(key) || path.contains('$') || !file_name(path).contains('.'))
            || self.texts().any(sets_values)
    }

    /// True if a file with `{{` has the ConfigMap with this key. fctl reads no objects from such a file.
    fn has_key_in_template(&self, config_map: &str, key: &str) -> bool {
        let wanted = ["kind: ConfigMap".to_owned(), format!(" {key}:")];
        let is_name = |line: &str| line.contains("name:") && has_word(line, config_map);
        let templates = self.texts().filter(|text| text.contains("{{"));
        let mut documents = templates.flat_map(|text| text.split("\n---"));
        documents.any(|document| {
            wanted.iter().all(|part| document.contains(part)) && document.lines().any(is_name)
        })
    }

    /// True if a volume, a variable or a command can refer to the ConfigMap.
    fn may_use_config_map(&self, name: &str) -> bool {
        const REFERENCES: [&str; 4] = [
            "configMap:",
            "configMapRef",
            "configMapKeyRef",
            "config_map",
        ];

        self.texts().filter(|text| text.contains(name)).any(|text| {
            let lines: Vec<&str> = text.lines().collect();
            let starts = (0..lines.len()).filter(|at| contains_any(lines[*at], &REFERENCES));
            // The name can follow a list of `items`.
            let mut following = starts.flat_map(|at| lines[at..].iter().take(30));
            following.any(|line| has_word(line, name))
        })
    }

    /// True if a manifest, a generator or a command can create a ConfigMap with this name.
    fn may_create_config_map(&self, name: &str) -> bool {
        const COMMANDS: [&str; 4] = ["config_map", "configMapGenerator", " cm ", " configmap "];

        let mut documents = self.texts().flat_map(|text| text.split("\n---"));
        documents.any(|document| {
            let has_command = contains_any(document, &COMMANDS);
            has_command && document.contains('$')
                || (has_command || document.contains("ConfigMap")) && has_word(document, name)
        })
    }

    /// True if kustomize or Flux can change pods in a way that `overlays.rs` does not follow.
    fn may_transform_pods(&self) -> bool {
        const FIELDS: [&str; 4] = ["\nreplicas:", "namePrefix", "nameSuffix", "newName"];

        self.files.iter().any(|(path, text)| {
            path.file_stem().is_some_and(|name| name == "kustomization")
                && contains_any(text, &FIELDS)
                || text.contains("fluxcd.io") && contains_any(text, &["images:", "patches"])
        })
    }

    fn may_rename_images(&self) -> bool {
        let renames = |line: &str| {
            contains_any(line, &["newName:", "newTag:", "set image "])
                || contains_any(line, &YQ_IMAGE_TEXTS)
                || line.contains("image") && has_word(line, "sed")
        };
        *self
            .renames_images
            .get_or_init(|| self.texts().flat_map(str::lines).any(renames))
    }

    /// True if the project can give an image of its own a name like that of the Flink project.
    fn may_tag(&self, image: &str) -> bool {
        self.texts().any(|text| {
            contains_any(text, &[" -t ", "--tag", "build:", "docker tag", "tags:"])
                && contains_any(text, &[image, "flink:$"])
        })
    }

    /// True if the option stands outside of FlinkDeployments, for example in the operator's
    /// defaults.
    fn may_merge_by_name(&self) -> bool {
        let name = MERGE_BY_NAME.rsplit('.').next().unwrap_or_default();
        let mut documents = self.texts().flat_map(|text| text.split("\n---"));
        documents.any(|document| document.contains(name) && !document.contains("flinkVersion:"))
    }

    /// True if the project mentions a program that adds `runAsUser` to pods.
    fn may_assign_users(&self) -> bool {
        self.texts()
            .any(|text| contains_any(&text.to_lowercase(), &["openshift", "oc apply", "kyverno"]))
    }

    /// True if a manifest has a Service with this name, or a command can create one.
    fn may_create_service(&self, name: &str) -> bool {
        const COMMANDS: [&str; 4] = [" expose ", "create service", "create svc", "hostAliases"];
        const JOB_MANAGER: [&str; 3] = ["jobmanager", "jobManager", "6123"];

        let is_service = |document: &str| {
            let mut lines = document
                .lines()
                .map(|line| line.trim().trim_end_matches(['"', '\'']));
            let has_kind = lines.any(|line| line.contains("kind:") && line.ends_with("Service"));
            let mut names = document.lines().filter(|line| line.contains("name"));
            (has_kind || document.contains("kubernetes_service"))
                && names.any(|line| {
                    let is_template = line.contains("{{") && contains_any(document, &JOB_MANAGER);
                    has_word(line, name) || line.contains('$') || is_template
                })
        };
        let has_service_elsewhere = |text: &str| {
            let is_in_code =
                contains_any(text, &["\"Service\"", "V1Service"]) && text.contains(name);
            let is_remote = |line: &str| {
                line.contains("https://")
                    && line.contains("flink")
                    && contains_any(line, &["- http", " -f "])
            };
            is_in_code || text.lines().any(is_remote)
        };
        self.texts().any(|text| {
            let mut commands = text.lines().filter(|line| contains_any(line, &COMMANDS));
            commands.any(|line| contains_any(line, &["kubectl", "oc ", "hostAliases"]))
                || text
                    .split("\n---")
                    .any(|document| is_service(document) || is_workload_of_rancher(document, name))
                || has_service_elsewhere(text)
        })
    }

    /// True if the project builds the image, and each of its images of Flink is based on the Flink
    /// project's and has a property.
    fn builds(&self, image: &str, has_property: fn(DerivedImage<'_>) -> bool) -> bool {
        let images = self.flink_images();
        let fits = |built| DerivedImage::of(built).is_some_and(has_property);
        self.has_build_of(image) && !images.is_empty() && images.iter().all(fits)
    }

    /// True if a command or a compose file builds an image with this name.
    fn has_build_of(&self, image: &str) -> bool {
        let name = file_name(image).split(':').next().unwrap_or(image);
        self.texts().any(|text| {
            let mut lines = text.lines();
            lines.any(|line| line.contains("build") && line.contains(name))
                || text.contains("build") && !text.contains("apiVersion") && text.contains(image)
        })
    }

    fn flink_images(&self) -> &[BuiltImage] {
        self.flink_images.get_or_init(|| {
            let dockerfiles = self.files.iter().filter(|(path, text)| {
                is_dockerfile_name(file_name(&path.to_string_lossy())) && text.contains("flink")
            });
            dockerfiles
                .filter_map(|(_, text)| dockerfile::read(text, None, &[]))
                .filter(|built| built.base.contains("flink") || built.distribution.is_some())
                .collect()
        })
    }
}

/// Rancher creates a Service with the name of each workload that was made in its web UI.
fn is_workload_of_rancher(document: &str, name: &str) -> bool {
    let has_name = |line: &str| line.trim_end().strip_prefix("  name: ") == Some(name);
    document.contains("cattle.io/creator")
        && document.contains("containers:")
        && document.lines().any(has_name)
}
