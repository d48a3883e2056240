//! Finds out why the API server refuses a Deployment, a Job or a similar object. Compared with
//! kube-apiserver 1.34.

use super::container_fault::ContainerFault;
use super::memory_limit::quantity_bytes;
use super::object::API_VERSIONS;
use super::placed_text::PlacedText;
use super::workload::{list, pod_spec};
use super::workload_fault::WorkloadFault;
use super::workload_fields::{all_containers, unknown_field};
use crate::config::secrets::is_sensitive;
use crate::config::source::Span;
use crate::config::yaml::document::Part;

/// The kinds whose `spec.selector` must match the labels of their pods.
const WITH_SELECTOR: [&str; 4] = ["Deployment", "StatefulSet", "DaemonSet", "ReplicaSet"];

const LONGEST_LABEL: usize = 63;

/// The units of a quantity, such as `2Gi`.
const UNITS: [&str; 16] = [
    "", "n", "u", "m", "k", "M", "G", "T", "P", "E", "Ki", "Mi", "Gi", "Ti", "Pi", "Ei",
];

/// The reasons for which the API server refuses a workload.
pub(super) fn workload_refusals(kind: &str, object: Part<'_>) -> Vec<ContainerFault> {
    // MA021 reports the removed versions, which had other rules.
    let api_version = object.get("apiVersion").and_then(Part::text);
    let is_known = matches!(api_version, Some("apps/v1" | "batch/v1" | "v1"));
    let Some(pod) = pod_spec(kind, object).filter(|_| is_known) else {
        return Vec::new();
    };

    // A misplaced field explains what is missing.
    if let Some(fault) = unknown_field(kind, object) {
        return vec![fault];
    }

    let mut faults = refused_values(pod);
    // A patch can have any name.
    let metadata = object.get("metadata");
    faults.extend(metadata.and_then(|owner| refused_name(owner, incomplete)));
    let template = object.at(&["spec", "template", "metadata"]);
    faults.extend(metadata.into_iter().chain(template).find_map(refused_label));
    faults.extend(
        object
            .at(&["spec", "template"])
            .into_iter()
            .flat_map(unquoted_in_template),
    );
    faults.extend(restart_policy(kind, object, pod));
    if WITH_SELECTOR.contains(&kind) {
        faults.extend(selector(object));
    }

    // Without a selector, the object can be a patch for another one that has the volumes.
    if !WITH_SELECTOR.contains(&kind) || object.at(&["spec", "selector"]).is_some() {
        faults.extend(missing_volume(object, pod));
    }
    faults
}

/// Reports a kind that the API of the Flink Kubernetes operator does not have. Any other unknown
/// kind can be from a newer operator.
pub(super) fn kind_of_other_operator(object: Part<'_>) -> Option<ContainerFault> {
    const KINDS: [&str; 4] = [
        "FlinkApplication",
        "FlinkCluster",
        "FlinkJob",
        "FlinkSessionCluster",
    ];

    let kind =
        PlacedText::of(object.get("kind")?).filter(|kind| KINDS.contains(&kind.text.as_str()))?;
    let api = object
        .get("apiVersion")?
        .text()
        .filter(|api| *api == API_VERSIONS[0])?;
    Some(refused(
        kind.span,
        format!("`{api}` has no kind `{}`", kind.text),
        "write `kind: FlinkDeployment`, and run fctl again to check the fields of that kind",
    ))
}

/// The values in the `spec` of a pod that are refused, whatever else the pod has.
fn refused_values(pod: Part<'_>) -> Vec<ContainerFault> {
    let mut faults = Vec::new();
    faults.extend(repeated(list(pod, "volumes"), "name", "volumes"));
    faults.extend(repeated(all_containers(pod), "name", "containers"));
    faults.extend(list(pod, "volumes").find_map(|volume| refused_name(volume, refused)));

    for container in all_containers(pod) {
        let mounts = list(container, "volumeMounts");
        faults.extend(repeated(mounts, "mountPath", "mounts of the container"));
        faults.extend(refused_name(container, refused));
        faults.extend(wrong_type(container));
        faults.extend(refused_unit(container));
        faults.extend(request_above_limit(container));
    }
    faults
}

pub(super) fn refused(place: Span, problem: String, help: impl Into<String>) -> ContainerFault {
    let help = help.into();
    ContainerFault::of_workload(WorkloadFault::Refused { problem, help }, place)
}

fn incomplete(place: Span, problem: String, help: impl Into<String>) -> ContainerFault {
    let help = help.into();
    ContainerFault::of_workload(WorkloadFault::Incomplete { problem, help }, place)
}

/// The text of a scalar. `None` if it is empty, or if it has a placeholder that another program
/// replaces, such as `${NAME}` or `JOB_NAME`.
pub(super) fn literal(part: Part<'_>) -> Option<PlacedText> {
    let placed = PlacedText::of(part).filter(|_| !part.is_null())?;
    let text = &placed.text;

    let mut pairs = text.as_bytes().windows(2);
    let has_capital_word = pairs.any(|pair| pair.iter().all(u8::is_ascii_uppercase));
    let has_mark = text.contains(['$', '{', '<', '%', '@', '#', '(', '[']) || text.contains("__");
    (!text.is_empty() && !has_capital_word && !has_mark).then_some(placed)
}

fn selector(object: Part<'_>) -> Option<ContainerFault> {
    let labels = object.at(&["spec", "template", "metadata", "labels"]);
    let Some(selector) = object.at(&["spec", "selector"]) else {
        // A patch has no labels, or changes only some of them.
        let mut containers = list(object.at(&["spec", "template", "spec"])?, "containers");
        let starts_process = |container: Part<'_>| {
            let has = |key| container.get(key).is_some();
            has("args") || has("image") && has("command")
        };
        let is_whole = labels?.is_map() && containers.any(starts_process);
        return is_whole.then_some(incomplete(
            object.get("kind")?.span(),
            "`spec.selector` is missing".to_owned(),
            "copy the labels of the template into `spec.selector.matchLabels`",
        ));
    };

    let Some(wanted) = selector.get("matchLabels") else {
        let (key, _) = selector
            .pairs()
            .find(|(_, value)| literal(*value).is_some())?;
        let problem = "the labels of `spec.selector` are not below `matchLabels`".to_owned();
        return Some(refused(key.span(), problem, "move them into `matchLabels`"));
    };
    if labels.is_some_and(|labels| labels.text().is_some() && !labels.is_null()) {
        return None;
    }

    wanted.pairs().take(50).find_map(|(key, value)| {
        let (key, value) = (literal(key)?.text, literal(value)?);
        let is_equal = match labels.and_then(|labels| labels.get(&key)) {
            Some(label) => literal(label)?.text == value.text,
            None => false,
        };
        let problem = format!(
            "the selector asks for `{key}: {}`, which is no label of the template",
            value.text
        );
        let help = "write the same labels into `matchLabels` and `template.metadata.labels`";
        (!is_equal).then(|| incomplete(value.span, problem, help))
    })
}

fn restart_policy(kind: &str, object: Part<'_>, pod: Part<'_>) -> Option<ContainerFault> {
    let allowed: &[&str] = match kind {
        "Job" => &["OnFailure", "Never"],
        "Pod" => return None,
        _ => &["Always"],
    };

    let Some(written) = pod.get("restartPolicy") else {
        return (kind == "Job").then_some(incomplete(
            object.get("kind")?.span(),
            "the pod of this Job has no `restartPolicy`".to_owned(),
            "add `restartPolicy: OnFailure` to `spec.template.spec`",
        ));
    };
    let policy = literal(written).filter(|policy| !allowed.contains(&policy.text.as_str()))?;
    let problem = format!("a {kind} cannot have `restartPolicy: {}`", policy.text);
    let help = format!("write `{}`", allowed.join("` or `"));
    Some(refused(policy.span, problem, help))
}

fn missing_volume(object: Part<'_>, pod: Part<'_>) -> Option<ContainerFault> {
    let claims = list(object.get("spec")?, "volumeClaimTemplates");
    let names = list(pod, "volumes")
        .map(|volume| volume.get("name"))
        .chain(claims.map(|claim| claim.at(&["metadata", "name"])));
    let names: Vec<String> = names
        .map(|name| Some(literal(name?)?.text))
        .collect::<Option<_>>()?;
    if pod.get("volumes").is_some_and(is_filled_in_later) {
        return None;
    }

    let mounts = all_containers(pod).flat_map(|container| list(container, "volumeMounts"));
    let mut mounted = mounts.filter_map(|mount| literal(mount.get("name")?));
    let name = mounted.find(|name| !names.contains(&name.text))?;
    Some(incomplete(
        name.span,
        format!("the pod has no volume `{}`", name.text),
        "add it to the `volumes` of the pod, or correct the name",
    ))
}

/// True for a placeholder that stands for a whole list or map.
fn is_filled_in_later(part: Part<'_>) -> bool {
    part.text().is_some() && !part.is_null() && literal(part).is_none()
}

/// Reports the second of two items that have the same value for `key`. In a patch, kustomize merges them.
fn repeated<'a>(
    items: impl Iterator<Item = Part<'a>>,
    key: &str,
    items_name: &str,
) -> Option<ContainerFault> {
    let second = first_repeated(items.filter_map(|item| item.get(key)))?;
    let problem = format!("two {items_name} have `{key}: {}`", second.text);
    Some(incomplete(
        second.span,
        problem,
        "change or remove one of them",
    ))
}

/// The first value that an earlier one equals.
pub(super) fn first_repeated<'a>(values: impl Iterator<Item = Part<'a>>) -> Option<PlacedText> {
    let mut seen = std::collections::HashSet::new();
    values
        .filter_map(literal)
        .find(|value| !seen.insert(value.text.clone()))
}

fn refused_name(
    owner: Part<'_>,
    fault: fn(Span, String, &'static str) -> ContainerFault,
) -> Option<ContainerFault> {
    let name = literal(owner.get("name")?)?;
    let is_refused = name
        .text
        .contains(|c: char| c == '_' || c.is_ascii_uppercase());
    let problem = format!("the name `{}` has a capital letter or a `_`", name.text);
    is_refused.then(|| fault(name.span, problem, "use only a-z, 0-9 and `-`"))
}

/// Reports the first label whose value is too long, or has a character such as `/` or `:`.
fn refused_label(metadata: Part<'_>) -> Option<ContainerFault> {
    let labels = metadata.get("labels")?.pairs().take(50);
    let mut values = labels.filter_map(|(_, value)| literal(value));
    let is_allowed = |c: char| c.is_ascii_alphanumeric() || "-_.".contains(c);
    let value = values.find(|v| v.text.len() > LONGEST_LABEL || !v.text.chars().all(is_allowed))?;

    let problem = "this is no valid value of a label".to_owned();
    let help = "use at most 63 letters, digits, `-`, `_` and `.`, or move it to `annotations`";
    Some(refused(value.span, problem, help))
}

pub(super) fn wrong_type(container: Part<'_>) -> Option<ContainerFault> {
    for key in ["command", "args", "env", "ports", "volumeMounts"] {
        let Some(value) = container.get(key) else {
            continue;
        };
        // `{args}` is a map to YAML, and a placeholder to a script.
        let has_values = value.pairs().any(|(_, item)| !item.is_null());
        if has_values || literal(value).is_some() {
            let problem = format!("`{key}` is no list");
            let help = if ["command", "args"].contains(&key) {
                "write each argument on a line of its own, behind `- ` and in quotes"
            } else {
                "begin each entry with `- `"
            };
            return Some(refused(value.span(), problem, help));
        }
    }

    // The finding would show a number that follows `--password`.
    let words = list(container, "command").chain(list(container, "args"));
    let mut words = words.take_while(|word| !word.text().is_some_and(is_sensitive));
    if let Some(word) = words.find(|word| is_number_or_truth_value(*word)) {
        let problem = "this argument is a number or a truth value, and not a text".to_owned();
        return Some(refused(word.span(), problem, "put it in quotes"));
    }

    let mut numbers = list(container, "ports").filter_map(|port| port.get("containerPort"));
    let quoted = numbers.find(|number| !number.is_typed() && literal(*number).is_some())?;
    quoted.text()?.parse::<u16>().ok()?;
    let problem = "`containerPort` is a text, and not a number".to_owned();
    Some(refused(quoted.span(), problem, "remove the quotes"))
}

/// Reports values such as that of `prometheus.io/scrape: true` in the template of a pod.
pub(super) fn unquoted_in_template(template: Part<'_>) -> Vec<ContainerFault> {
    let maps = [
        ("metadata", "annotations"),
        ("metadata", "labels"),
        ("spec", "nodeSelector"),
    ];
    maps.into_iter()
        .filter_map(|(owner, key)| Some(unquoted_in_map(template.get(owner)?, key)))
        .flatten()
        .collect()
}

/// Reports the numbers and truth values in the map `key`, which takes only texts.
pub(super) fn unquoted_in_map(owner: Part<'_>, key: &str) -> Vec<ContainerFault> {
    let pairs = owner.get(key).into_iter().flat_map(Part::pairs).take(50);
    pairs
        .filter(|(name, value)| {
            is_number_or_truth_value(*value) && !name.text().is_some_and(is_sensitive)
        })
        .map(|(_, value)| {
            refused(
                value.span(),
                format!("each value in `{key}` must be a text"),
                "put it in quotes",
            )
        })
        .collect()
}

/// kubectl keeps a date and a time as texts.
fn is_number_or_truth_value(word: Part<'_>) -> bool {
    let text = word.text().unwrap_or("").trim_start_matches('-');
    word.is_typed() && !word.is_null() && !text.contains(['-', ':', '=', '<'])
}

/// Reports a size that is written as for Flink or Docker: `2g`, `512MB`.
fn refused_unit(container: Part<'_>) -> Option<ContainerFault> {
    ["limits", "requests"].into_iter().find_map(|section| {
        let size = PlacedText::of(container.at(&["resources", section, "memory"])?)?;
        let problem = format!("Kubernetes has no unit `{}`", unknown_unit(&size.text)?);
        Some(refused(size.span, problem, "use `Mi` or `Gi`"))
    })
}

/// `g` for `2g`. `None` for `2Gi`, and for a text that is no size.
pub(super) fn unknown_unit(size: &str) -> Option<&str> {
    let unit = size.trim_start_matches(|c: char| c.is_ascii_digit() || c == '.');
    let is_size = unit.len() < size.len() && unit.bytes().all(|b| b.is_ascii_alphabetic());
    (is_size && !UNITS.contains(&unit)).then_some(unit)
}

fn request_above_limit(container: Part<'_>) -> Option<ContainerFault> {
    ["memory", "cpu"].into_iter().find_map(|resource| {
        let text = |section| PlacedText::of(container.at(&["resources", section, resource])?);
        let (request, limit) = (text("requests")?, text("limits")?);
        let amount = |text: &str| match resource {
            "cpu" => cpu_millionths(text),
            _ => quantity_bytes(text),
        };

        let problem = format!(
            "the {resource} request {} is above the limit {}",
            request.text, limit.text
        );
        let is_above = amount(&request.text)? > amount(&limit.text)?;
        is_above.then(|| incomplete(request.span, problem, "raise the limit, or request less"))
    })
}

/// 500,000 for `0.5` and for `500m`.
fn cpu_millionths(text: &str) -> Option<u64> {
    let scaled = match text.strip_suffix('m') {
        Some(thousandths) => format!("{thousandths}k"),
        None => format!("{text}M"),
    };
    // Rounding hides the error of a binary fraction.
    quantity_bytes(&scaled).map(|amount| amount / 10 * 10)
}
