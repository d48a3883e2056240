//! The recorded ConfigMaps of a real cluster, which a test changes.

use crate::support::{fctl, root};
use fctl::cluster::kubernetes::config_map::LEASE_ANNOTATION;
use fctl::words::read_time;
use serde_json::{Value, json};
use std::time::{Duration, UNIX_EPOCH};

/// The objects of the namespace `flink`, with the cluster `orders` and its one job.
#[derive(Debug, Clone)]
pub(crate) struct Scene {
    pub(crate) objects: Vec<Value>,
    /// When the objects are read, in milliseconds since 1970.
    pub(crate) at_ms: i64,
}

impl Scene {
    /// A cluster of this Flink version, a second after its leader has renewed the lease.
    pub(crate) fn of(version: &str) -> Self {
        let path = root().join(format!("fixtures/kubernetes/{version}/configmaps.json"));
        let text = std::fs::read_to_string(path).expect("a fixture");
        let list: Value = serde_json::from_str(&text).expect("JSON");
        let objects = list["items"].as_array().expect("a list").clone();

        let renewed_ms = |map: &Value| {
            let lease = map["metadata"]["annotations"][LEASE_ANNOTATION].as_str()?;
            let lease: Value = serde_json::from_str(lease).ok()?;
            read_time(lease["renewTime"].as_str()?)
        };
        let latest_ms = objects.iter().filter_map(renewed_ms).max();
        Self {
            at_ms: latest_ms.expect("a lease") + 1_000,
            objects,
        }
    }

    pub(crate) const fn later(mut self, seconds: i64) -> Self {
        self.at_ms += seconds * 1_000;
        self
    }

    pub(crate) fn with(mut self, object: Value) -> Self {
        self.objects.push(object);
        self
    }

    /// Removes the objects that have a key with this beginning in their data.
    pub(crate) fn without_map(mut self, key_start: &str) -> Self {
        self.objects
            .retain(|map| find_key(map, key_start).is_none());
        self
    }

    pub(crate) fn without_maps(mut self) -> Self {
        self.objects.clear();
        self
    }

    /// Changes the ConfigMap that has a key with this beginning. `change` also gets the whole key.
    pub(crate) fn change(mut self, key_start: &str, change: impl Fn(&mut Value, &str)) -> Self {
        let mut maps = self.objects.iter_mut();
        let found = maps.find_map(|map| Some((find_key(map, key_start)?, map)));
        let (key, map) = found.unwrap_or_else(|| panic!("no key {key_start}"));
        change(map, &key);
        self
    }

    /// Replaces the value of the key with this beginning.
    pub(crate) fn set(self, key_start: &str, value: &str) -> Self {
        self.change(key_start, |map, key| map["data"][key] = value.into())
    }

    /// What fctl prints for the output of `kubectl`, and its exit code.
    pub(crate) fn transcript(&self, args: &[&str]) -> String {
        let dir = tempfile::tempdir().expect("a directory");
        let list = json!({"apiVersion": "v1", "items": self.objects, "kind": "List"});
        let path = dir.path().join("objects.json");
        std::fs::write(&path, list.to_string()).expect("it is written");
        let time = UNIX_EPOCH + Duration::from_millis(self.at_ms.unsigned_abs());
        let file = std::fs::File::options().write(true).open(&path);
        file.and_then(|file| file.set_modified(time))
            .expect("the time is set");

        let all = args.iter().chain(&["--from", "objects.json"]);
        let run = fctl(all).dir(dir.path()).run();
        format!("{}{}exit {}\n", run.stdout, run.stderr, run.code)
    }
}

fn find_key(map: &Value, start: &str) -> Option<String> {
    let mut keys = map["data"].as_object()?.keys();
    keys.find(|key| key.starts_with(start)).cloned()
}

/// The FlinkDeployment `orders` with a job.
pub(crate) fn deployment(flink_version: &str, status: Value) -> Value {
    json!({
        "apiVersion": "flink.apache.org/v1beta1",
        "kind": "FlinkDeployment",
        "metadata": {"name": "orders", "namespace": "flink"},
        "spec": {
            "flinkVersion": flink_version,
            "flinkConfiguration": {"high-availability.type": "kubernetes"},
            "job": {"state": "running", "upgradeMode": "last-state"},
        },
        "status": status,
    })
}

/// A ConfigMap with a `config.yaml` and the label `app`.
pub(crate) fn configuration(name: &str, app: &str, text: &str) -> Value {
    json!({
        "apiVersion": "v1",
        "kind": "ConfigMap",
        "metadata": {"name": name, "namespace": "flink", "labels": {"app": app}},
        "data": {"config.yaml": text},
    })
}
