//! The fields of a kustomization that change names, labels, replicas and images.

use super::node::Node;
use super::resource::{OverlayResource, visit_images};
use crate::config::manifest::ImageChange;

const WITH_REPLICAS: [&str; 3] = ["Deployment", "ReplicaSet", "StatefulSet"];

/// Applies `namespace`, `namePrefix` and `nameSuffix`.
pub(super) fn rename(resources: &mut [OverlayResource], kustomization: &Node) {
    let [namespace, prefix, suffix] =
        ["namespace", "namePrefix", "nameSuffix"].map(|key| kustomization.get(key));
    let renamed = |name: &str| [prefix.text(), name, suffix.text()].concat();

    for resource in resources {
        let is_global = resource.kind().starts_with("Cluster")
            || ["Namespace", "PersistentVolume"].contains(&resource.kind());
        if !namespace.text().is_empty() && !is_global {
            resource.namespaces.push(namespace.text().to_owned());
            resource
                .object
                .insert_at("metadata", "namespace", namespace.clone());
        }

        // These names become host names or cluster ids.
        resource
            .names
            .extend(resource.names.last().map(|name| renamed(name)));
        let paths: &[&str] = match resource.kind() {
            "StatefulSet" => &["metadata/name", "spec/serviceName"],
            "Deployment" | "FlinkDeployment" | "FlinkSessionJob" | "Job" | "Service" => {
                &["metadata/name"]
            }
            _ => &[],
        };
        for path in paths {
            if let Some(name) = resource.object.at_mut(path) {
                *name = name.rewritten(&renamed(name.text()));
            }
        }
    }
}

/// Applies `labels` and `commonLabels`.
pub(super) fn add_labels(resource: &mut OverlayResource, kustomization: &Node) {
    const TEMPLATE: &str = "spec/template/metadata/labels";

    let all_paths: &[&str] = match resource.kind() {
        "Service" => &["spec/selector"],
        "Job" => &[TEMPLATE],
        kind if kind == "DaemonSet" || WITH_REPLICAS.contains(&kind) => {
            &[TEMPLATE, "spec/selector/matchLabels"]
        }
        _ => &[],
    };
    let mut add = |labels: &Node, paths: &[&str]| {
        for (key, value) in labels.pairs() {
            for path in paths.iter().chain(&["metadata/labels"]) {
                resource.object.insert_at(path, key.text(), value.clone());
            }
        }
    };

    for item in kustomization.get("labels").items() {
        let is_on = |key: &str| item.get(key).text() == "true";
        let mut paths = all_paths.to_vec();
        paths.retain(|path| {
            is_on("includeSelectors") || is_on("includeTemplates") && *path == TEMPLATE
        });
        add(item.get("pairs"), &paths);
    }
    add(kustomization.get("commonLabels"), all_paths);
}

pub(super) fn set_replicas(resource: &mut OverlayResource, kustomization: &Node) {
    for item in kustomization.get("replicas").items() {
        if WITH_REPLICAS.contains(&resource.kind()) && resource.has_name(item.get("name")) {
            resource
                .object
                .insert_at("spec", "replicas", item.get("count").clone());
        }
    }
}

/// Applies `images`. `further_fields` are the items of `images` in the files of `configurations`.
pub(super) fn set_images(
    resource: &mut OverlayResource,
    kustomization: &Node,
    further_fields: &[Node],
) {
    for item in kustomization.get("images").items() {
        let Some(change) = ImageChange::of_fields(|key| {
            Some(item.get(key).text()).filter(|text| !text.is_empty())
        }) else {
            continue;
        };
        // The image keeps its place: the check of the base alone reports its faults there.
        let apply = |image: &mut Node| {
            let mut text = image.text().to_owned();
            change.apply(&mut text);
            *image = image.rewritten(&text);
        };

        visit_images(&mut resource.object, "", &apply);
        for field in further_fields {
            if ["", resource.kind()].contains(&field.get("kind").text())
                && let Some(image) = resource
                    .object
                    .at_mut(field.get("path").text().trim_start_matches('/'))
            {
                apply(image);
            }
        }
    }
}
