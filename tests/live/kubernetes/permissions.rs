//! High availability does not work without any one of the permissions that KY023 asks for.

use super::api_server::{ApiServer, NAMESPACE};
use super::cluster::{CLUSTER_ID, LIMIT, SHORT_LEASE};
use crate::flink::{Cluster, Setup};
use crate::machine::wait;
use fctl::config::manifest::FOR_HA;
use std::time::Duration;

const ALL_VERBS: [&str; 7] = [
    "create", "delete", "get", "list", "patch", "update", "watch",
];

/// Starts a JobManager and a TaskManager whose account lacks one verb for ConfigMaps.
fn start_without(api: &ApiServer, release: &'static str, missing_verb: &str) -> Cluster {
    let verbs = ALL_VERBS.into_iter().filter(|verb| *verb != missing_verb);
    let verbs = verbs.collect::<Vec<_>>().join(",");
    let account = api.account(&format!("no-{missing_verb}"), &[(&verbs, "configmaps")]);
    api.kubectl(&["delete", "configmaps", "--all"]);

    let setup = Setup {
        extra: SHORT_LEASE.to_owned(),
        env: vec![("KUBECONFIG", account.kubeconfig)],
        ..Setup::default()
    };
    let mut cluster = Cluster::on_kubernetes(release, NAMESPACE, CLUSTER_ID, setup);
    cluster.manager(0);
    cluster.start_worker();
    cluster
}

fn has_task_manager(cluster: &Cluster) -> bool {
    let overview = cluster.get(cluster.rest[0], "/overview");
    overview.is_some_and(|overview| overview["taskmanagers"] == 1)
}

#[test]
#[ignore = "needs a Kubernetes API server and Flink: tests/run kubernetes"]
fn every_permission_for_high_availability_is_needed() {
    for release in ["1.12.5", "2.3.0"] {
        let api = ApiServer::start();
        let working = start_without(&api, release, "delete");
        wait("a TaskManager", LIMIT, || {
            has_task_manager(&working).then_some(())
        });
        drop(working);

        for permission in FOR_HA {
            let cluster = start_without(&api, release, permission.verb);
            wait("a refusal in the log", LIMIT, || {
                cluster
                    .log(0)
                    .to_lowercase()
                    .contains("forbidden")
                    .then_some(())
            });

            // This is twice the lease, in which a leader would have been elected.
            std::thread::sleep(Duration::from_secs(20));
            assert!(!has_task_manager(&cluster), "{release}: {permission:?}");
        }
    }
}

#[test]
#[ignore = "needs a Kubernetes API server and Flink: tests/run kubernetes"]
fn every_task_manager_needs_a_role_too() {
    for release in ["1.12.5", "2.3.0"] {
        let api = ApiServer::start();
        let mut cluster = start_without(&api, release, "delete");
        wait("a TaskManager", LIMIT, || {
            has_task_manager(&cluster).then_some(())
        });

        cluster.setup.env = vec![("KUBECONFIG", api.account("no-role", &[]).kubeconfig)];
        cluster.start_worker();
        wait("a refusal in the log", LIMIT, || {
            cluster.workers[1]
                .log()
                .to_lowercase()
                .contains("forbidden")
                .then_some(())
        });

        std::thread::sleep(Duration::from_secs(20));
        assert!(
            has_task_manager(&cluster),
            "{release}: only the first one registers"
        );
    }
}
