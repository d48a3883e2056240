//! What can be wrong with a Deployment, a Job or a similar object that starts Flink.

/// Something that is wrong with an object that starts Flink, or with a ConfigMap for it.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub enum WorkloadFault {
    /// Kubernetes has no such field in `owner`, for example `a container`.
    UnknownField {
        field: String,
        owner: &'static str,
        /// `None` if no field is similar, and no other level has this one.
        help: Option<String>,
    },
    /// The API server refuses a value.
    Refused { problem: String, help: String },
    /// The API server refuses the object, unless a patch of kustomize adds something.
    Incomplete { problem: String, help: String },
    /// A pod needs a key that its ConfigMap lacks. The caller checks whether a script adds the key.
    MissingKey {
        config_map: String,
        key: String,
        /// True for one of the `items` of a volume, false for a `subPath`.
        is_item: bool,
    },
    /// A `subPath` is none of the `items` of its volume.
    UnlistedSubPath { sub_path: String },
    /// No pod uses a ConfigMap, so the JobManager lacks `option`. The caller checks the rest of the
    /// project.
    UnusedConfigMap { name: String, option: String },
    /// The images of JobManager and TaskManager have different Flink versions.
    OtherVersion {
        job_manager: String,
        task_manager: String,
    },
    /// `ENABLE_BUILT_IN_PLUGINS` has this value, and the name of the image has no Flink version. The caller
    /// compares the jars with the base of the project's Dockerfiles.
    PluginsOfOwnImage { jars: String },
    /// The container has no command. The caller checks whether the project builds `image` without one.
    NoCommandInOwnImage { image: String },
    /// The memory limit is below the size in Flink's image. The caller checks whether the project
    /// builds `image` from that one.
    SmallLimitOfOwnImage {
        image: String,
        limit: String,
        size_mb: u64,
    },
}

impl WorkloadFault {
    /// True if other values of a chart, or the base of a patch, can remove the fault.
    pub const fn rests_on_missing(&self) -> bool {
        !matches!(self, Self::UnknownField { .. } | Self::Refused { .. })
    }
}
