//! Finds the services beside Flink whose images Docker Hub no longer has, or that no longer work.

use super::bitnami_image::moved_program;
use super::compose_refusal::started_with_flink;
use super::container_fault::{ContainerFault, FaultKind};
use super::failing_neighbours::failing_neighbour;
use super::image::known_text;
use super::zookeeper_health::refused_ruok;
use crate::config::source::Span;
use crate::config::yaml::document::Part;

/// One fault for each cause, with the places of all its images. `root` is a compose file.
pub(super) fn moved_neighbours(root: Part<'_>) -> Vec<ContainerFault> {
    let services = root
        .get("services")
        .into_iter()
        .flat_map(started_with_flink);
    let pulled: Vec<_> = services
        .filter(|service| {
            ["build", "extends", "pull_policy"]
                .iter()
                .all(|key| service.get(key).is_none())
        })
        .collect();
    let images: Vec<_> = pulled
        .iter()
        .filter_map(|service| {
            let image = service.get("image")?;
            let name = image.text()?;
            // The caller checks whether something sets the variable.
            let by_default = known_text(name).filter(|_| name.starts_with('$'));
            Some((by_default.unwrap_or_else(|| name.to_owned()), image.span()))
        })
        .collect();

    let mut faults: Vec<_> = of_bitnami(&images)
        .into_iter()
        .chain(of_minio(&images))
        .collect();
    let mut failing = refused_ruok(root, &pulled);
    failing.extend(pulled.into_iter().filter_map(failing_neighbour));
    for first in &failing {
        if faults.iter().all(|fault| fault.kind != first.kind) {
            let same = failing.iter().filter(|fault| fault.kind == first.kind);
            faults.push(fault_at(
                first.kind.clone(),
                first.place,
                same.map(|fault| fault.place),
            ));
        }
    }
    faults
}

/// Only a file that takes Kafka or ZooKeeper from Bitnami counts.
fn of_bitnami(images: &[(String, Span)]) -> Option<ContainerFault> {
    let moved = images
        .iter()
        .filter_map(|(image, place)| Some((moved_program(image)?, *place)));
    let (program, place) = moved
        .clone()
        .find(|(program, _)| ["kafka", "zookeeper"].contains(program))?;
    let kind = FaultKind::MovedNeighbour {
        program: program.to_owned(),
    };

    // Flink's image has a finding of its own.
    let others = moved.filter(|(program, _)| *program != "flink");
    Some(fault_at(kind, place, others.map(|(_, place)| place)))
}

fn of_minio(images: &[(String, Span)]) -> Option<ContainerFault> {
    let mut places = images.iter().filter_map(|(image, place)| {
        // Any other registry can be a mirror that still has the image.
        let name = image
            .trim_start_matches("docker.io/")
            .trim_start_matches("quay.io/")
            .split([':', '@'])
            .next()?;
        ["minio/mc", "minio/minio"]
            .contains(&name)
            .then_some(*place)
    });
    Some(fault_at(FaultKind::MovedMinio, places.next()?, places))
}

fn fault_at(kind: FaultKind, place: Span, others: impl Iterator<Item = Span>) -> ContainerFault {
    let mut fault = ContainerFault::new(kind, place);
    // Services can share a place through an alias.
    for other in others {
        if other != place && !fault.other_places.contains(&other) {
            fault.other_places.push(other);
        }
    }
    fault
}
