//! The FlinkDeployments of `fixtures/operator/cases.txt`. The live tests use them, too.

use serde_json::{Value, json};

/// A correct FlinkDeployment with a change of its `spec`, which is a map in YAML.
pub(crate) fn deployment(change: &str) -> Value {
    let mut object = json!({
        "apiVersion": "flink.apache.org/v1beta1",
        "kind": "FlinkDeployment",
        "metadata": {"name": "orders"},
        "spec": {
            "image": "registry.example/orders:7",
            "flinkVersion": "v1_19",
            "serviceAccount": "flink",
            "jobManager": {"resource": {"memory": "2048m", "cpu": 1}},
            "taskManager": {"resource": {"memory": "2048m", "cpu": 1}},
            "job": {"jarURI": "local:///opt/flink/jobs/orders.jar", "parallelism": 2},
        },
    });
    let text = change.replace("MAIN", "name: flink-main-container");
    merge(
        &mut object["spec"],
        serde_yaml::from_str(&text).expect("YAML"),
    );
    object
}

fn merge(target: &mut Value, change: Value) {
    match change {
        Value::Object(fields) if target.is_object() => {
            for (key, value) in fields {
                merge(&mut target[key], value);
            }
        }
        other => *target = other,
    }
}

/// Each case with its heading, such as `crd: cpu in thousandths`.
pub(crate) fn cases() -> Vec<(&'static str, Value)> {
    let sections = include_str!("../../fixtures/operator/cases.txt")
        .split("\n== ")
        .skip(1);
    sections
        .map(|section| {
            let (heading, change) = section.split_once('\n').expect("a heading");
            (heading, deployment(change))
        })
        .collect()
}

pub(crate) fn case(title: &str) -> Value {
    let found = cases()
        .into_iter()
        .find(|(heading, _)| heading.ends_with(title));
    found.expect("a case").1
}
