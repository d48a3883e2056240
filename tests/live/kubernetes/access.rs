//! A user who has nothing but a kubeconfig: each way to log in, and each way to be refused.

use super::api_server::Account;
use super::cluster::{KubeCluster, wait_for_ok, wait_for_run};
use crate::fctl::{Run, command, finish, run};
use crate::secure::certificates::CLIENT;
use serde_json::json;

const STATUS: &str = "status --timeout 30s";

/// Fails unless fctl could not read the cluster, and its error has all of these words.
fn check_error(result: &Run, words: &[&str]) {
    println!("{}", result.stderr);
    assert!(result.code > 1 && result.stdout.is_empty(), "{result:#?}");
    for word in words {
        assert!(result.stderr.contains(word), "no `{word}` in {result:#?}");
    }
}

/// The cluster is configured as on Flink's page "Kubernetes Setup": the ConfigMap `flink-config`
/// has the label `app=flink`, and not the cluster-id.
#[test]
#[ignore = "needs Flink and a Kubernetes API server: tests/run kubernetes"]
fn a_new_user_with_only_a_kubeconfig() {
    let mut cluster = KubeCluster::start("1.20.5", "");
    cluster.publish_configuration("flink-config", &json!({"app": "flink"}));
    let reader = cluster.api.account("reader", &[("get,list", "configmaps")]);
    cluster.flink.submit("orders");

    check_first_status(&cluster, &reader);
    check_other_logins(&cluster, &reader);
    check_refusals(&cluster, &reader);

    // Without the ConfigMap, the leader's REST API has the configuration.
    cluster.api.kubectl(&["delete", "configmap/flink-config"]);
    check_first_status(&cluster, &reader);

    cluster.api.signal("STOP");
    let address = format!("127.0.0.1:{}", cluster.api.port);
    check_error(
        &cluster
            .fctl_as(&reader.kubeconfig, "status --timeout 1s")
            .exits(3),
        &[&address],
    );
    cluster.api.kill();
    check_error(
        &cluster.fctl_as(&reader.kubeconfig, STATUS).exits(3),
        &[&address, "refused"],
    );
}

/// `fctl status` with `~/.kube/config`, and no flag or variable that names the cluster.
fn check_first_status(cluster: &KubeCluster, reader: &Account) {
    let home = cluster.flink.dir().join("home");
    std::fs::create_dir_all(home.join(".kube")).expect("a directory");
    std::fs::copy(&reader.kubeconfig, home.join(".kube/config")).expect("a file");
    let fctl = |args: &[&str]| finish(command(args).env("HOME", &home));

    println!("{}", wait_for_ok(|| fctl(&["status"])).stdout);
    // This check passes only if fctl has found high-availability.storageDir.
    let status = || fctl(&["status", "--timeout", "30s", "--format", "json"]);
    wait_for_run("a failover that was checked", status, |run| {
        let report = run.json();
        let mut checks = report["data"]["checks"].as_array().expect("a list").iter();
        checks.any(|check| check["name"] == "failover" && check["status"] == "pass")
    });
}

fn check_other_logins(cluster: &KubeCluster, reader: &Account) {
    let api = &cluster.api;

    let certificate = CLIENT.certificate();
    api.grant(CLIENT.common_name, ("get,list", "configmaps"));
    let user =
        json!({"client-certificate": certificate, "client-key": certificate.with_extension("key")});
    let kubeconfig = api.write_kubeconfig("certificate", &user);
    wait_for_ok(|| cluster.fctl_as(&kubeconfig, STATUS));

    // The logins of managed clouds are programs that print a token.
    let version = "client.authentication.k8s.io/v1";
    let credential =
        json!({"apiVersion": version, "kind": "ExecCredential", "status": {"token": reader.token}});
    let login = json!({"apiVersion": version, "command": "/bin/echo", "args": [credential.to_string()], "interactiveMode": "Never"});
    let kubeconfig = api.write_kubeconfig("program", &json!({ "exec": login }));
    wait_for_ok(|| cluster.fctl_as(&kubeconfig, STATUS));

    let flags = ["--context", "test", "-n", "flink", "--cluster-id", "orders"];
    wait_for_ok(|| run(&[&["status", "--kubeconfig", &reader.kubeconfig][..], &flags].concat()));
}

fn check_refusals(cluster: &KubeCluster, reader: &Account) {
    let api = &cluster.api;

    let without_list = api.account("getter", &[("get", "configmaps")]);
    let refused = cluster.fctl_as(&without_list.kubeconfig, STATUS).exits(3);
    check_error(&refused, &["list", "configmaps", "role"]);

    let other_namespace = cluster.fctl_as(&reader.kubeconfig, &format!("{STATUS} -n default"));
    check_error(&other_namespace.exits(3), &["list", "default"]);

    let token = reader.expired_token();
    let kubeconfig = api.write_kubeconfig("expired", &json!({ "token": token }));
    let expired = cluster.fctl_as(&kubeconfig, STATUS).exits(3);
    check_error(&expired, &["expired"]);
    assert!(!expired.stderr.contains(&token), "{expired:#?}");

    check_error(
        &run(&["leader", "status", "--conf", &cluster.conf()]),
        &["kubeconfig"],
    );
}
