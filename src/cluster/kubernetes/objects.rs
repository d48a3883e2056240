//! The objects of a namespace, from the API server or from the output of `kubectl`, and the clusters
//! among them.

use super::config_map::ConfigMap;
use super::deployment::OperatorDeployment;
use super::options::{self, CLUSTER_ID_KEY, ClusterOptions};
use super::reading::{ConfigurationMap, KubernetesReading};
use super::state_snapshot::StateSnapshot;
use crate::config::secrets;
use serde::Deserialize;
use serde_json::value::RawValue;
use std::collections::BTreeSet;

/// Which cluster: its namespace and its `kubernetes.cluster-id`.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct KubernetesName {
    pub namespace: String,
    pub cluster_id: String,
}

/// The configuration file of a cluster.
#[derive(Debug, Clone, PartialEq, Eq)]
struct Configuration {
    map: ConfigurationMap,
    created_ms: Option<i64>,
    cluster: KubernetesName,
    options: ClusterOptions,
}

/// The objects that belong to Flink.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct KubernetesObjects {
    ha_maps: Vec<ConfigMap>,
    configurations: Vec<Configuration>,
    deployments: Vec<OperatorDeployment>,
    /// Why the FlinkDeployments are not known. `None` if they are.
    pub deployments_unknown: Option<String>,
    /// The completed FlinkStateSnapshots in the output of `kubectl`.
    pub state_snapshots: Vec<StateSnapshot>,
    /// When they were read, in milliseconds since 1970.
    pub at_ms: i64,
}

/// A list of `kubectl`, or one object.
#[derive(Deserialize)]
struct Printed<'a> {
    #[serde(default)]
    kind: String,
    #[serde(borrow)]
    items: Option<Vec<&'a RawValue>>,
}

impl KubernetesObjects {
    /// Reads the output of `kubectl get ... -o json`. It was printed at `at_ms`.
    ///
    /// # Errors
    /// What is wrong with the text.
    pub fn of_kubectl(text: &str, at_ms: i64) -> Result<Self, String> {
        let not_json = |error| format!("it is not the JSON that kubectl prints: {error}");
        let printed: Printed<'_> = serde_json::from_str(text).map_err(not_json)?;
        let items = match &printed.items {
            Some(items) => items.iter().map(|item| item.get()).collect(),
            None if printed.kind.is_empty() => return Err("it has no Kubernetes object".to_owned()),
            None => vec![text],
        };

        let mut objects = Self {
            at_ms,
            ..Self::default()
        };
        for item in items {
            let own: Printed<'_> = serde_json::from_str(item).map_err(not_json)?;
            // The items of a list from the API server have no kind of their own.
            let of_list = printed.kind.trim_end_matches("List");
            match if own.kind.is_empty() {
                of_list
            } else {
                &own.kind
            } {
                "ConfigMap" => objects.add_config_map(item)?,
                "FlinkDeployment" => objects.add_deployment(item)?,
                "FlinkStateSnapshot" => objects
                    .state_snapshots
                    .extend(StateSnapshot::read(&parse(item)?)),
                _ => {}
            }
        }
        if objects.deployments.is_empty() {
            objects.deployments_unknown = Some("the input has no FlinkDeployment".to_owned());
        }
        Ok(objects)
    }

    /// Adds a ConfigMap if it belongs to Flink.
    ///
    /// # Errors
    /// Fails if the JSON is no ConfigMap.
    pub fn add_config_map(&mut self, json: &str) -> Result<(), String> {
        let mut map: ConfigMap = parse(json)?;
        if map.role().is_some() {
            // `kubectl apply` keeps a copy of the data in this annotation. A recorded cluster would
            // have that copy with its pointers unmasked.
            let applied = "kubectl.kubernetes.io/last-applied-configuration";
            map.metadata.annotations.remove(applied);
            self.ha_maps.push(map);
        } else if let Some(options) = options::of_config_map(&map)
            && let Some(cluster_id) = options.get(CLUSTER_ID_KEY).cloned()
        {
            let labels = ["app.kubernetes.io/instance", "release", "app"];
            let application = labels.iter().find_map(|key| map.metadata.labels.get(*key));
            self.configurations.push(Configuration {
                created_ms: map.created_ms(),
                map: ConfigurationMap {
                    application: application.cloned(),
                    map_name: map.metadata.name,
                },
                cluster: KubernetesName {
                    namespace: map.metadata.namespace,
                    cluster_id,
                },
                options,
            });
        }
        Ok(())
    }

    /// # Errors
    /// Fails if the text is not JSON.
    pub fn add_deployment(&mut self, json: &str) -> Result<(), String> {
        self.deployments
            .push(OperatorDeployment::read(&parse(json)?));
        Ok(())
    }

    /// Every cluster that has HA data, a configuration or a FlinkDeployment.
    pub fn clusters(&self) -> BTreeSet<KubernetesName> {
        let name = |namespace: &str, cluster_id: &str| KubernetesName {
            namespace: namespace.to_owned(),
            cluster_id: cluster_id.to_owned(),
        };
        let maps = self.ha_maps.iter();
        let with_data = maps.filter_map(|map| Some(name(&map.metadata.namespace, map.role()?.0)));
        let configured = self.configurations.iter().map(|own| own.cluster.clone());
        let deployed = self
            .deployments
            .iter()
            .map(|own| name(&own.namespace, &own.name));
        with_data.chain(configured).chain(deployed).collect()
    }

    /// The options of a cluster, with their secrets. Those of its ConfigMap are the ones that it
    /// runs with, so they replace those of its FlinkDeployment.
    pub fn options(&self, name: &KubernetesName) -> ClusterOptions {
        let declared = self.deployment(name).map(|own| own.options.clone());
        let mut options = declared.unwrap_or_default();
        if let Some(configuration) = self.configurations_of(name).first() {
            options.extend(configuration.options.clone());
        }
        options
    }

    /// What there is of one cluster.
    pub fn reading(&self, name: &KubernetesName) -> KubernetesReading {
        let is_own = |map: &&ConfigMap| {
            map.metadata.namespace == name.namespace
                && map.role().is_some_and(|(id, _)| id == name.cluster_id)
        };
        let is_neighbour =
            |other: &KubernetesName| other.namespace == name.namespace && other != name;
        let neighbours = self.clusters().into_iter().filter(is_neighbour);

        let mut options = self.options(name);
        options.retain(|key, value| secrets::masked(key, value) == *value);
        KubernetesReading {
            context: None,
            namespace: name.namespace.clone(),
            cluster_id: name.cluster_id.clone(),
            config_maps: self.ha_maps.iter().filter(is_own).cloned().collect(),
            options,
            configured_by: self
                .configurations_of(name)
                .iter()
                .map(|own| own.map.clone())
                .collect(),
            deployment: self.deployment(name).cloned(),
            deployment_unknown: self.deployments_unknown.clone(),
            other_clusters: neighbours.map(|other| other.cluster_id).collect(),
        }
    }

    fn deployment(&self, name: &KubernetesName) -> Option<&OperatorDeployment> {
        let mut deployments = self.deployments.iter();
        deployments.find(|own| own.namespace == name.namespace && own.name == name.cluster_id)
    }

    /// The newest first: Kustomize leaves the earlier versions of a ConfigMap behind.
    fn configurations_of(&self, name: &KubernetesName) -> Vec<&Configuration> {
        let all = self.configurations.iter();
        let mut found: Vec<_> = all.filter(|own| own.cluster == *name).collect();
        found.sort_by_key(|own| std::cmp::Reverse(own.created_ms));
        found
    }
}

fn parse<'a, T: Deserialize<'a>>(json: &'a str) -> Result<T, String> {
    serde_json::from_str(json).map_err(|error| format!("an object cannot be read: {error}"))
}
