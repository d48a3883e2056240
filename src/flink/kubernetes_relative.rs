//! Finds two standalone clusters on Kubernetes that share their ConfigMaps or their files.
//!
//! Native clusters and those of the operator get both cluster-ids when they are started.

use super::options;
use super::path::Path;
use super::settings::Settings;
use super::target::Target;
use crate::config::Config;

pub const KUBERNETES_CLUSTER_ID: &str = "kubernetes.cluster-id";
pub const NAMESPACE: &str = "kubernetes.namespace";

/// Where a JobManager that a manifest starts keeps its HA data.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct StandaloneHaData {
    /// Namespace and `kubernetes.cluster-id`: `default/orders`.
    pub config_maps: String,
    /// `high-availability.storageDir` with `high-availability.cluster-id`: `s3://flink/ha/default`.
    /// `None` if the same text can mean another place elsewhere.
    pub directory: Option<String>,
    storage_dir: Option<String>,
    job_class: Option<String>,
    /// The directory of the manifest.
    folder: String,
    /// The name of the object with the configuration.
    object_name: String,
}

impl StandaloneHaData {
    /// `None` unless the manifests show all options of a JobManager with Kubernetes HA.
    pub(super) fn of(
        file: &str,
        config: &Config,
        settings: &Settings,
        target: &Target,
    ) -> Option<Self> {
        let job_manager = target.started.known_job_manager()?;
        let object = target
            .object
            .as_ref()
            .filter(|_| settings.ha.is_by_kubernetes())?;
        let text_of = |key| {
            let (index, _) = options::find_entry(key, config, target.version)?;
            Some(config.entries.get(index)?.text())
        };

        let namespace = text_of(NAMESPACE).unwrap_or_else(|| "default".to_owned());
        let config_maps = format!("{namespace}/{}", text_of(KUBERNETES_CLUSTER_ID)?);
        let storage_dir = settings.ha.storage_dir.value.as_deref();
        let storage_dir = storage_dir.map(|text| text.trim_end_matches('/').to_owned());
        let directory = storage_dir
            .as_ref()
            .filter(|text| has_authority(text))
            .map(|text| format!("{text}/{}", settings.ha.cluster_id.value.trim_matches('/')));

        let is_literal = |text: &String| !text.contains(['$', '{', '%', '<']);
        Some(Self {
            directory: directory.filter(is_literal),
            storage_dir,
            job_class: job_manager.job_class.clone().filter(is_literal),
            folder: file
                .rsplit_once('/')
                .map_or("", |(folder, _)| folder)
                .to_owned(),
            object_name: object.name.as_ref()?.text.clone(),
            config_maps: Some(config_maps).filter(is_literal)?,
        })
    }

    /// If two clusters have the same ConfigMaps, this returns what shows that they are two.
    ///
    /// Objects with one name are alternatives, and another storage in another folder is probably
    /// that of another environment.
    pub fn shares_config_maps(&self, other: &Self) -> Option<&'static str> {
        if self.config_maps != other.config_maps || self.object_name == other.object_name {
            return None;
        }

        let differ = |own: &Option<String>, other: &Option<String>| {
            own.is_some() && other.is_some() && own != other
        };
        if differ(&self.job_class, &other.job_class) {
            return Some("runs another job");
        }
        let has_other_storage =
            self.folder == other.folder && differ(&self.storage_dir, &other.storage_dir);
        has_other_storage.then_some("has another `high-availability.storageDir`")
    }

    /// True if two clusters keep their files in the same directory.
    pub fn shares_directory(&self, other: &Self) -> bool {
        let are_alternatives = self.folder == other.folder && self.object_name == other.object_name;
        self.directory.is_some()
            && self.directory == other.directory
            && self.config_maps != other.config_maps
            && !are_alternatives
    }
}

/// True for `s3://flink/ha`. `file:///ha` and `hdfs:///ha` depend on the pod.
fn has_authority(text: &str) -> bool {
    let authority = Path::parse(text).ok().and_then(|path| path.authority);
    authority.is_some_and(|authority| !authority.is_empty())
}
