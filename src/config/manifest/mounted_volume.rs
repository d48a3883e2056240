//! Reads the volumes of a service or of a container in a pod.

use super::image::known_text;
use super::workload::list;
use crate::config::mount_text::mount_parts;
use crate::config::source::Span;
use crate::config::yaml::document::Part;

/// A directory of a container that is on a volume.
#[derive(Debug)]
pub(super) struct MountedVolume {
    pub(super) path: String,
    /// Equal for two containers that see the same files. `None` if the file does not say it.
    pub(super) source: Option<String>,
    pub(super) place: Span,
}

/// Reads `SOURCE:PATH[:MODE]`, or a map with `source` and `target`.
pub(super) fn service_volume(volume: Part<'_>) -> Option<MountedVolume> {
    let Some(text) = volume.text() else {
        let source = volume.get("source").and_then(Part::text);
        return Some(MountedVolume {
            place: volume.span(),
            path: volume.get("target")?.text()?.to_owned(),
            source: source.map(str::to_owned),
        });
    };

    let here = text.replace("${PWD}", ".").replace("$PWD", ".");
    let text = known_text(&here).unwrap_or(here);
    let mut parts = mount_parts(&text);
    let first = parts.next()?;
    let target = parts.next();
    Some(MountedVolume {
        place: volume.span(),
        path: target.unwrap_or(first).to_owned(),
        source: target.map(|_| first.to_owned()),
    })
}

/// Reads an entry of `volumeMounts`. Only the source of a claim is known to be the same in two pods.
pub(super) fn pod_volume(pod: Part<'_>, mount: Part<'_>) -> Option<MountedVolume> {
    let name = mount.get("name")?.text()?;
    let mut volumes = list(pod, "volumes");
    let volume = volumes.find(|volume| volume.get("name").and_then(Part::text) == Some(name));
    let claim = volume.and_then(|volume| {
        let claim = volume.at(&["persistentVolumeClaim", "claimName"])?.text()?;
        let below = mount.get("subPath").and_then(Part::text).unwrap_or("");
        Some(format!("{claim}/{below}"))
    });
    Some(MountedVolume {
        place: mount.span(),
        path: mount.get("mountPath")?.text()?.to_owned(),
        source: claim,
    })
}
