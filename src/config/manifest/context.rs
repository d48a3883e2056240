//! Where a part of a document stands.

use super::container_images::Container;
use crate::config::yaml::document::Part;

/// What the parts around a part say about it.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct PartContext<'a> {
    /// The Kubernetes object that contains it, as an index of the objects that were found.
    pub(super) object: Option<usize>,
    /// The service or the container. Empty if there is none.
    pub(super) container: &'a str,
    /// The nearest map around it that has `env`.
    pub(super) env_owner: Option<Part<'a>>,
    /// `flinkVersion` in the nearest map around it.
    pub(super) flink_version: Option<Part<'a>>,
    /// `resource.memory` of `jobManager` and `taskManager` in the nearest map around it.
    pub(super) memory: [Option<Part<'a>>; 2],
    pub(super) place: Place,
    /// True if the image of the container is one of Flink.
    pub(super) has_flink_image: bool,
}

/// The places that have a meaning of their own.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(super) enum Place {
    /// The top of a document.
    Root,
    /// The top of an object of Kubernetes.
    Object,
    /// `metadata` of an object.
    Metadata,
    /// `status` of an object, which the operator writes.
    Status,
    /// `data` or `stringData` of an object.
    ObjectData,
    /// `services` at the top of a compose file.
    ComposeServices,
    ComposeService,
    /// `environment` of a service.
    ComposeEnvironment,
    /// `env_file` of a service.
    EnvFile,
    /// The value of a variable in `environment`.
    ComposeVariable,
    /// `services` anywhere else, for example in a workflow of GitHub.
    OtherServices,
    #[default]
    Other,
}

impl<'a> PartContext<'a> {
    pub(super) fn container(self) -> Container<'a> {
        (self.object, self.container)
    }

    /// The context of the value of a key.
    pub(super) fn below(self, key: &'a str) -> Self {
        let place = match (self.place, key) {
            (Place::Object, "metadata") => Place::Metadata,
            (Place::Object, "status") => Place::Status,
            (Place::Object, "data" | "stringData") => Place::ObjectData,
            (Place::Root, "services") => Place::ComposeServices,
            (Place::ComposeServices, _) => Place::ComposeService,
            (Place::ComposeService, "environment") => Place::ComposeEnvironment,
            (Place::ComposeService, "env_file") => Place::EnvFile,
            (Place::ComposeEnvironment, _) => Place::ComposeVariable,
            (_, "services") => Place::OtherServices,
            _ => Place::Other,
        };
        let is_service = [Place::ComposeServices, Place::OtherServices].contains(&self.place);
        Self {
            container: if is_service { key } else { self.container },
            place,
            ..self
        }
    }
}
