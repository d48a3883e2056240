//! The ConfigMaps in `fixtures/kubernetes`, and a large cluster that is made from them.

use super::api_server::without_server_fields;
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::time::SystemTime;

pub(crate) const LEASE_ANNOTATION: &str = "control-plane.alpha.kubernetes.io/leader";

/// The configuration of [`with_jobs`]. No JobManager renews that lease, so it lasts for hours.
const CONFIGURATION: &str = "high-availability.type: kubernetes\nkubernetes.cluster-id: orders\n\
    high-availability.storageDir: file:///tmp/fctl-live/kubernetes-1.20.5/ha\n\
    high-availability.kubernetes.leader-election.lease-duration: 3 h\n\
    high-availability.kubernetes.leader-election.renew-deadline: 2 h\n\
    high-availability.kubernetes.leader-election.retry-period: 1 h\n";

pub(crate) fn path(release: &str) -> PathBuf {
    let fixtures = Path::new(env!("CARGO_MANIFEST_DIR")).join("fixtures/kubernetes");
    fixtures.join(release).join("configmaps.json")
}

/// The recorded ConfigMaps of a Flink version, ready to be created.
pub(crate) fn config_maps(release: &str) -> Value {
    let text = std::fs::read_to_string(path(release)).expect("a fixture");
    without_server_fields(serde_json::from_str(&text).expect("JSON"))
}

/// The names, labels and keys of a list of ConfigMaps, without the ids of jobs and checkpoints.
pub(crate) fn shape(list: &Value) -> BTreeSet<String> {
    let job_id = job_id(list);
    let mut lines = BTreeSet::new();

    for item in list["items"].as_array().expect("a list") {
        let (name, labels) = (&item["metadata"]["name"], &item["metadata"]["labels"]);
        for key in item["data"].as_object().expect("data").keys() {
            let line = format!("{name} {labels} {key}").replace(&job_id, "JOB");
            lines.insert(
                line.trim_end_matches(|c: char| c.is_ascii_digit())
                    .to_owned(),
            );
        }
    }
    lines
}

/// The id of the one job, from the name of its ConfigMap.
pub(crate) fn job_id(list: &Value) -> String {
    let items = list["items"].as_array().expect("a list");
    let names = items
        .iter()
        .filter_map(|item| item["metadata"]["name"].as_str());
    let mut parts = names.flat_map(|name| name.split('-'));
    parts
        .find(|part| part.len() == 32)
        .expect("a job")
        .to_owned()
}

/// The ConfigMaps of a session cluster of Flink 1.20 with `count` jobs and a fresh lease.
pub(crate) fn with_jobs(count: usize) -> Value {
    let recorded = config_maps("1.20.5");
    let recorded_id = job_id(&recorded);
    let items = recorded["items"].as_array().expect("a list");
    let is_of_job = |item: &&Value| item["metadata"]["name"].to_string().contains(&recorded_id);
    let job_map = items.iter().find(is_of_job).expect("a job").to_string();
    let mut cluster_map = items
        .iter()
        .find(|item| !is_of_job(item))
        .expect("a cluster")
        .clone();
    renew_lease(&mut cluster_map);

    let job_ids: Vec<String> = (1..=count).map(|number| format!("{number:032x}")).collect();
    let data = cluster_map["data"].as_object_mut().expect("data");
    for (key, value) in std::mem::take(data) {
        for job_id in &job_ids {
            data.insert(key.replace(&recorded_id, job_id), value.clone());
        }
    }

    let configuration = json!({
        "apiVersion": "v1",
        "kind": "ConfigMap",
        "metadata": {"name": "flink-config-orders", "labels": {"app": "orders", "type": "flink-native-kubernetes"}},
        "data": {"flink-conf.yaml": CONFIGURATION},
    });
    let mut items = vec![cluster_map, configuration];
    for job_id in &job_ids {
        items.push(serde_json::from_str(&job_map.replace(&recorded_id, job_id)).expect("JSON"));
    }
    json!({"apiVersion": "v1", "kind": "List", "items": items})
}

fn renew_lease(config_map: &mut Value) {
    let annotation = &mut config_map["metadata"]["annotations"][LEASE_ANNOTATION];
    let mut lease: Value =
        serde_json::from_str(annotation.as_str().expect("a lease")).expect("JSON");
    let now = chrono::DateTime::<chrono::Utc>::from(SystemTime::now());
    lease["renewTime"] = json!(now.to_rfc3339_opts(chrono::SecondsFormat::Micros, true));
    lease["acquireTime"] = json!("2020-01-01T00:00:00.000000Z");
    lease["leaseDuration"] = json!(3 * 3600);
    *annotation = json!(lease.to_string());
}
