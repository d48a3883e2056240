//! The user with which a container starts, and the user that then runs Flink.

use super::image::ImageVersion;
use super::published_images::official_version;
use crate::config::yaml::document::Part;

/// `user` of a service, or `USER` of a Dockerfile.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum ContainerUser {
    /// None is set.
    #[default]
    OfImage,
    Flink,
    Root,
    Other,
    /// The file does not show it.
    Unknown,
}

impl ContainerUser {
    /// Reads `USER` or `USER:GROUP`.
    pub(super) fn named(name: Option<&str>) -> Self {
        match name {
            None => Self::OfImage,
            Some("flink" | "flink:flink" | "9999" | "9999:9999") => Self::Flink,
            Some(name) if matches!(name.split(':').next(), Some("root" | "0")) => Self::Root,
            Some(name) if name.is_empty() || name.contains(['$', '{']) => Self::Unknown,
            Some(_) => Self::Other,
        }
    }

    pub(super) fn of_service(service: Part<'_>) -> Self {
        Self::named(service.get("user").map(|user| user.text().unwrap_or("")))
    }

    /// The user of a service replaces that of its Dockerfile.
    #[must_use]
    pub fn or_of_dockerfile(self, name: Option<&str>) -> Self {
        if self == Self::OfImage {
            Self::named(name)
        } else {
            self
        }
    }

    /// True if root runs the start script of this image.
    pub fn starts_as_root(self, image: Option<&ImageVersion>) -> bool {
        self == Self::Root
            || self == Self::OfImage && image.is_some_and(|image| !image.starts_as_flink())
    }

    /// True if the start script of this image can run its command as root.
    pub fn may_stay_root(self, image: Option<&ImageVersion>) -> bool {
        matches!(self, Self::Root | Self::Unknown)
            && image.is_some_and(ImageVersion::starts_as_flink)
    }

    /// True if the start script of this image runs Flink as the user `flink`.
    pub fn runs_as_flink(self, image: Option<&ImageVersion>) -> bool {
        !matches!(self, Self::Other | Self::Unknown) && !self.may_stay_root(image)
    }
}

/// Up to Flink 2.1, only an `entrypoint` runs as root. In later images, `user` decides.
pub(super) fn may_run_commands_as_root(service: Part<'_>) -> bool {
    let name = service
        .get("image")
        .and_then(Part::text)
        .filter(|_| service.get("build").is_none());
    match name.and_then(official_version) {
        Some(image) if image.starts_as_flink() => {
            ContainerUser::of_service(service).may_stay_root(Some(&image))
        }
        _ => service.get("entrypoint").is_some(),
    }
}

/// True if a command in `post_start` has `user: root`, so that it can give a volume to Flink.
pub(super) fn has_hook_as_root(service: Part<'_>) -> bool {
    let mut hooks = service.get("post_start").into_iter().flat_map(Part::items);
    hooks.any(|hook| ContainerUser::of_service(hook) == ContainerUser::Root)
}
