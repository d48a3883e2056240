//! The Flink version of a configuration inside of another file, and how that version reads it.

use super::containers::DescribedContainer;
use super::project_image::BaseImage;
use crate::cli::shared::TargetArgs;
use crate::config::Reader;
use crate::config::manifest::{ConfigSource, EmbeddedConfig, Form, ImageVersion, StartedProcesses};
use crate::error::Error;
use crate::flink::Version;
use crate::flink::image_release::detected_version;
use crate::flink::target::{self, Choice, FactSource, FileName, FileRole};
use crate::flink::version::NamedVersion;

/// What the latest image does with a `flink-conf.yaml`, as the end of a sentence.
pub(super) const LATEST_IMAGE: &str =
    "the latest image of Flink, which is version 2 by now, and reads only config.yaml";

/// What to do then.
pub(super) const NAME_A_VERSION: &str = "name the version of the image that your jobs need, for example flink:1.20; or rename the file to `config.yaml`, in the volumes too, add `env.java.opts.all` from the image's file, and validate it again: Flink 2 has other options";

/// The first Flink version that reads a configuration of this form in the newer way.
pub(super) fn first_newer_version(form: Form) -> Version {
    match form {
        Form::Appended => Version::V1_19,
        Form::File(_) | Form::Text(_) | Form::Map => Version::V2_0,
    }
}

pub(super) fn image_version(image: Option<&ImageVersion>) -> Option<(Version, FactSource)> {
    detected_version(image?, "")
}

/// What runs a configuration.
pub(super) struct RunningImage {
    pub(super) image: Option<ImageVersion>,
    version: Option<(Version, FactSource)>,
}

impl RunningImage {
    /// The image of a manifest. `None` if no container names one.
    pub(super) fn named(image: Option<&ImageVersion>) -> Self {
        Self {
            version: image_version(image),
            image: image.cloned(),
        }
    }

    /// The image of a service, with what the files around the compose file say about it.
    pub(super) fn of_service(container: &DescribedContainer) -> Self {
        Self {
            version: container.version(),
            image: container.image.clone(),
        }
    }

    /// An image that the repository builds under a name without a version.
    pub(super) fn based_on(base: BaseImage) -> Self {
        Self {
            version: detected_version(&base.image, &format!(" in {}", base.dockerfile)),
            image: Some(base.image),
        }
    }

    fn is_latest(&self) -> bool {
        self.image.as_ref().is_some_and(ImageVersion::is_latest)
    }

    /// The Flink version of the image, or else that of fctl.toml, which `agreed` is. An image without a
    /// version says less than fctl.toml.
    pub(super) fn version_or(
        &self,
        agreed: Option<(Version, FactSource)>,
    ) -> Option<(Version, FactSource)> {
        if self.is_latest() {
            agreed.or_else(|| self.version.clone())
        } else {
            self.version.clone().or(agreed)
        }
    }

    /// Corrects the choice for a `flink-conf.yaml` that the latest image gets. It was written for an older
    /// version, so the options are checked for the last one that reads them.
    fn correct(&self, choice: &mut Choice, started: &StartedProcesses) {
        let is_unread = matches!(choice.role, FileRole::Ignored { .. });
        let chosen = Some((choice.version, choice.how.clone()));
        // A ConfigMap at the place of the directory hides the `config.yaml` of the image.
        let mut processes = started.processes.iter();
        let hides_directory = processes.any(|process| {
            let is_config_map = matches!(process.config_source, ConfigSource::ConfigMap(_));
            is_config_map && process.only_mounted_file().is_none()
        });
        let consequence = if hides_directory {
            ", without which it does not start"
        } else {
            ""
        };

        if self.is_latest() && is_unread && self.version == chosen {
            *choice = Choice {
                version: Version::V1_20,
                how: FactSource::Assumed,
                role: FileRole::Outdated {
                    reason: format!("it is for {LATEST_IMAGE}{consequence}"),
                    help: NAME_A_VERSION.to_owned(),
                },
                ..choice.clone()
            };
        }
    }
}

/// The Flink version of `flinkVersion: v1_20`.
fn declared_version(inner: &EmbeddedConfig) -> Option<(Version, FactSource)> {
    let object_word = inner
        .object
        .as_ref()
        .and_then(|object| object.flink_version.as_ref());
    let (word, field) = match (object_word, &inner.flink_version) {
        (Some(word), _) => (word, "spec.flinkVersion"),
        (None, Some(word)) => (word, "flinkVersion"),
        (None, None) => return None,
    };

    NamedVersion::read(&word.text)?.checked_version(FactSource::Detected(field.to_owned()))
}

pub(super) fn choose(
    inner: &EmbeddedConfig,
    running: &RunningImage,
    agreed: Option<(Version, FactSource)>,
    args: &TargetArgs,
) -> Result<Choice, Error> {
    let known = args
        .named_version()
        .or_else(|| declared_version(inner))
        .or_else(|| running.version_or(agreed));

    let is_flink_2 = known
        .as_ref()
        .is_some_and(|(version, _)| *version >= Version::V2_0);
    let kind = match inner.form {
        Form::File(Reader::Legacy) if is_flink_2 && is_renamed(&inner.started) => FileName::Yaml,
        Form::File(Reader::Legacy) => FileName::Legacy,
        Form::File(Reader::Yaml) => FileName::Yaml,
        Form::Map | Form::Appended | Form::Text(_) => {
            return Ok(choose_for_part(inner.form, known));
        }
    };
    let mut choice = target::choose_reader(kind, known)
        .map_err(|reason| Error::path(&inner.name, reason, ""))?;
    running.correct(&mut choice, &inner.started);
    Ok(choice)
}

/// True if a container mounts the file as `config.yaml`, whatever its name in the ConfigMap is.
fn is_renamed(started: &StartedProcesses) -> bool {
    let mut processes = started.processes.iter();
    processes.any(|process| process.only_mounted_file() == Some("config.yaml"))
}

/// How Flink reads options that another program writes into its file.
pub(super) fn choose_for_part(form: Form, known: Option<(Version, FactSource)>) -> Choice {
    let is_yaml = form == Form::Text(Reader::Yaml);
    let (version, how) = known.unwrap_or((Version::V1_20, FactSource::Assumed));
    let reader = if is_yaml || version >= Version::V2_0 {
        Reader::Yaml
    } else {
        Reader::Legacy
    };
    Choice {
        reader,
        version,
        how,
        role: FileRole::Read,
    }
}
