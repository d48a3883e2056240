//! KB009: a ConfigMap with HA data lacks the labels that the operator needs.

use super::{Check, ClusterRule, LiveFindings, LiveSubject, Rule, Topic};
use crate::advice::Advice;
use crate::cluster::kubernetes::config_map::{ConfigMap, TYPE_LABEL, is_pointer_key};
use crate::report::{Message, Severity};
use crate::words::quoted;

pub(super) static RULE: Rule = Rule {
    id: "KB009",
    name: "unlabelled-config-map",
    severity: Severity::Warning,
    summary: "A ConfigMap with HA data lacks the labels that the operator needs",
    explain: "\
## What it checks
Whether the ConfigMaps with pointers of a FlinkDeployment have the labels `app=ID` and `type=flink-native-kubernetes`.

## Why it matters
The operator finds the HA data by these labels. Without them, it refuses an upgrade from the last state.

## Example
A ConfigMap was created again from a backup, without its labels.

## Fix
Add the labels with `kubectl label`. Do not give them to a backup: the operator deletes ConfigMaps by these labels.

## Flink versions
All, with the Flink Kubernetes operator.",
    check: Check::Live(check, ClusterRule::new(Topic::Failover).headline("LABELS MISSING").about_failover()),
};

fn check(subject: &LiveSubject<'_>, findings: &mut LiveFindings<'_>) {
    let reading = subject.live.kubernetes.as_ref();
    let Some(reading) = reading.filter(|own| own.deployment.is_some()) else {
        return;
    };
    let id = &reading.cluster_id;
    let lacks_labels =
        |map: &&ConfigMap| !map.has_labels_of(id) && map.data.keys().any(|key| is_pointer_key(key));

    for map in reading.config_maps.iter().filter(lacks_labels) {
        let message = Message::new(
            "the operator does not see a ConfigMap with HA data",
            "the operator says that the HA metadata is not available",
        );
        let (key, value) = TYPE_LABEL;
        let command = format!(
            "{} label --overwrite configmap {} {} {key}={value}",
            reading.kubectl(),
            quoted(map.name()),
            quoted(&format!("app={id}"))
        );
        findings.at(
            RULE.severity,
            &reading.map_path(map.name()),
            message,
            Advice::run("to add the labels", command),
        );
    }
}
