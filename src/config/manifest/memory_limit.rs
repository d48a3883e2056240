//! The memory that a container may use at most.

use super::placed_text::PlacedText;
use crate::config::yaml::document::Part;

/// The memory limit of a container. Above it, the kernel kills a process of the container.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MemoryLimit {
    pub bytes: u64,
    /// As written: `1Gi`.
    pub text: PlacedText,
}

impl MemoryLimit {
    /// Reads `mem_limit` or `deploy.resources.limits.memory` of a service.
    pub(super) fn of_service(service: Part<'_>) -> Option<Self> {
        let limit = service.at(&["deploy", "resources", "limits", "memory"]);
        let text = PlacedText::of(limit.or_else(|| service.get("mem_limit"))?)?;
        Some(Self {
            bytes: compose_bytes(&text.text)?,
            text,
        })
    }

    /// Reads `resources.limits.memory` of a container in a pod.
    pub(super) fn of_container(container: Part<'_>) -> Option<Self> {
        let text = PlacedText::of(container.at(&["resources", "limits", "memory"])?)?;
        Some(Self {
            bytes: quantity_bytes(&text.text)?,
            text,
        })
    }
}

/// The limits of JobManager and TaskManager in the values of a chart: `resources.jobmanager.limits` or
/// `jobmanager.resources.limits`.
pub(super) fn chart_limits(values: Part<'_>) -> [Option<MemoryLimit>; 2] {
    [["jobmanager", "jobManager"], ["taskmanager", "taskManager"]].map(|names| {
        names.into_iter().find_map(|name| {
            let resources = values
                .at(&["resources", name])
                .or_else(|| values.at(&[name, "resources"]))?;
            let text = PlacedText::of(resources.at(&["limits", "memory"])?)?;
            Some(MemoryLimit {
                bytes: quantity_bytes(&text.text)?,
                text,
            })
        })
    })
}

/// Reads a size as Docker Compose does: `512m`, `1.5gb` and `2GiB` count in steps of 1024. `None` for
/// 0, which sets no limit.
fn compose_bytes(text: &str) -> Option<u64> {
    let lower_text = text.trim().to_ascii_lowercase();
    let (number, unit) = split_unit(&lower_text);
    let exponent = match unit.trim_end_matches('b').trim_end_matches('i') {
        "" => 0,
        "k" => 1,
        "m" => 2,
        "g" => 3,
        "t" => 4,
        _ => return None,
    };
    bytes(number, 1024_f64.powi(exponent))
}

/// Reads a quantity as Kubernetes does: `1Gi`, `1G`, and `1600m`, which is less than two bytes.
pub(super) fn quantity_bytes(text: &str) -> Option<u64> {
    let (number, unit) = split_unit(text.trim());
    let factor = match unit {
        "" => 1.0,
        "m" => 0.001,
        "k" => 1e3,
        "M" => 1e6,
        "G" => 1e9,
        "T" => 1e12,
        "Ki" => 1024.0,
        "Mi" => 1024_f64.powi(2),
        "Gi" => 1024_f64.powi(3),
        "Ti" => 1024_f64.powi(4),
        _ => return None,
    };
    bytes(number, factor)
}

/// The number at the start of a size, and the unit behind it.
fn split_unit(text: &str) -> (&str, &str) {
    let unit_start = text.find(|c: char| !c.is_ascii_digit() && c != '.');
    let (number, unit) = text.split_at(unit_start.unwrap_or(text.len()));
    (number, unit.trim_start())
}

#[expect(
    clippy::cast_possible_truncation,
    clippy::cast_sign_loss,
    reason = "the number is positive, and `as` keeps a large one in the range"
)]
fn bytes(number: &str, factor: f64) -> Option<u64> {
    let size = number.parse::<f64>().ok()? * factor;
    (size > 0.0).then_some(size.ceil() as u64)
}

#[cfg(test)]
mod tests {
    use super::{compose_bytes, quantity_bytes};

    #[test]
    fn sizes_in_both_forms() {
        const MB: u64 = 1024 * 1024;
        for (text, expected) in [
            ("512m", Some(512 * MB)),
            ("1.5gb", Some(1536 * MB)),
            ("1GiB", Some(1024 * MB)),
            ("1073741824", Some(1024 * MB)),
            ("0", None),
            ("${LIMIT}", None),
        ] {
            assert_eq!(compose_bytes(text), expected, "{text}");
        }
        for (text, expected) in [
            ("1Gi", Some(1024 * MB)),
            ("1G", Some(1_000_000_000)),
            ("1600m", Some(2)),
            ("1g", None),
            ("{{ .Values.memory }}", None),
        ] {
            assert_eq!(quantity_bytes(text), expected, "{text}");
        }
    }
}
