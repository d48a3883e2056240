//! The client of the API server, without a command around it.

use super::server::{CONTEXT, FakeApi, NAMESPACE, TOKEN};
use crate::fake::Rest;
use fctl::error::Error;
use fctl::io::apply::config_maps;
use fctl::io::kubernetes::{ApiFailure, ApiFailureKind, ApiOptions, ApiServer, Listed, Resource};
use serde_json::{Value, json};
use std::path::Path;
use std::time::Duration;

const TIMEOUT: Duration = Duration::from_secs(20);

fn open(kubeconfig: &Path) -> Result<ApiServer, Error> {
    let options = ApiOptions {
        kubeconfig: Some(kubeconfig.display().to_string()),
        timeout: TIMEOUT,
        ..ApiOptions::default()
    };
    ApiServer::open(&options, &|_| None)
}

fn config_map(name: &str, app: &str) -> Value {
    json!({"metadata": {"name": name, "labels": {"app": app, "type": "flink"}}, "data": {}})
}

/// A login that runs a line of shell.
fn exec_user(line: &str) -> Value {
    let version = "client.authentication.k8s.io/v1";
    json!({"exec": {"apiVersion": version, "command": "/bin/sh", "args": ["-c", line]}})
}

async fn list(api: &ApiServer) -> Result<Listed, ApiFailure> {
    api.list(Resource::ConfigMaps, Some(NAMESPACE), None).await
}

/// A client whose server is not the imitation, but a function from a path to an answer.
fn open_other(server: &Rest) -> ApiServer {
    let fake = FakeApi::start([]);
    let path = fake.kubeconfig();
    let text = std::fs::read_to_string(&path).expect("a kubeconfig");
    let url = format!("http://{}/k8s/c-1/", server.address());
    std::fs::write(&path, text.replace(&fake.url(), &url)).expect("a writable file");
    open(&path).expect("a client")
}

#[tokio::test]
async fn a_list_takes_one_request_and_has_the_time_of_the_server() {
    let fake = FakeApi::start([json!({"items": [config_map("a", "x"), config_map("b", "y")]})]);
    fake.put(json!({"metadata": {"name": "c", "namespace": "other"}}));
    fake.set_time(1_700_000_000_900);
    let api = open(&fake.kubeconfig()).unwrap();
    assert_eq!(
        (api.context(), api.namespace()),
        (Some(CONTEXT), Some(NAMESPACE))
    );
    assert!(!format!("{api:?}").contains(TOKEN));

    let selected = api.list(
        Resource::ConfigMaps,
        Some(NAMESPACE),
        Some("app=x,type=flink"),
    );
    let selected = selected.await.unwrap();
    assert_eq!(
        (selected.items.len(), selected.server_time_ms),
        (1, Some(1_700_000_000_000))
    );
    let request = "GET /api/v1/namespaces/flink/configmaps?labelSelector=app=x,type=flink";
    assert_eq!(fake.requests(), [request]);

    let all = api.list(Resource::ConfigMaps, None, None).await.unwrap();
    assert_eq!(all.items.len(), 3);
}

#[tokio::test]
async fn a_missing_object_and_a_missing_operator_are_not_found() {
    let fake = FakeApi::start([json!({"kind": "FlinkDeployment", "metadata": {"name": "a"}})]);
    let api = open(&fake.kubeconfig()).unwrap();
    let get = || api.get(Resource::FlinkDeployments, NAMESPACE, "a");
    assert!(get().await.unwrap().is_some());

    fake.remove("flinkdeployments", NAMESPACE, "a");
    assert!(get().await.unwrap().is_none());

    fake.uninstall_operator();
    assert!(get().await.unwrap().is_none());
    let listed = api.list(Resource::FlinkDeployments, None, None).await;
    assert_eq!(listed.unwrap_err().kind, ApiFailureKind::NotFound);
}

#[tokio::test]
async fn a_change_never_overwrites_another_one() {
    let fake = FakeApi::start([config_map("a", "x")]);
    let api = open(&fake.kubeconfig()).unwrap();
    let stored = || fake.object("configmaps", NAMESPACE, "a");
    let delete = async |object: &Value| {
        let field = |name: &str| object["metadata"][name].as_str().unwrap();
        config_maps::delete(&api, NAMESPACE, "a", field("uid"), field("resourceVersion")).await
    };
    let mut old = stored().unwrap();
    old["data"]["counter"] = "7".into();

    config_maps::replace(&api, NAMESPACE, &old).await.unwrap();
    let new = stored().unwrap();
    assert_eq!(new["data"]["counter"], "7");

    for result in [
        config_maps::replace(&api, NAMESPACE, &old).await,
        config_maps::replace(&api, NAMESPACE, &config_map("a", "x")).await,
        config_maps::create(&api, NAMESPACE, &old).await,
        delete(&old).await,
    ] {
        assert_eq!(result.unwrap_err().kind, ApiFailureKind::Conflict);
    }

    delete(&new).await.unwrap();
    delete(&new).await.unwrap();
    assert_eq!(stored(), None);
    config_maps::create(&api, NAMESPACE, &new).await.unwrap();
    assert_eq!(stored().unwrap()["data"], new["data"]);
}

#[tokio::test]
async fn a_missing_right_is_named_with_its_role() {
    let fake = FakeApi::start([]);
    fake.forbid("list", "configmaps");
    let failure = list(&open(&fake.kubeconfig()).unwrap()).await.unwrap_err();

    assert_eq!(
        failure.to_string(),
        "Kubernetes does not allow the user alice to list configmaps in the namespace flink; \
         an administrator can allow it: \
         kubectl create role fctl-read-configmaps -n flink --verb=get,list --resource=configmaps; \
         kubectl create rolebinding fctl-read-configmaps-alice -n flink --role=fctl-read-configmaps --user=alice"
    );
}

#[tokio::test]
async fn a_refused_token_says_when_it_expired() {
    let fake = FakeApi::start([]);
    fake.refuse_all();
    // The middle part is `{"exp":1700000000}`.
    let token = "e30.eyJleHAiOjE3MDAwMDAwMDB9.c2ln";
    let api = open(&fake.kubeconfig_with_user(&json!({"token": token}))).unwrap();

    let failure = list(&api).await.unwrap_err();
    assert_eq!(failure.kind, ApiFailureKind::Unauthorized);
    assert!(
        failure.message.ends_with("ago (2023-11-14 22:13:20 UTC)"),
        "{failure}"
    );
}

#[tokio::test]
async fn a_login_command_runs_once_more_after_a_refusal() {
    let fake = FakeApi::start([]);
    let directory = tempfile::tempdir().unwrap();
    let runs = directory.path().join("runs");
    let line = r#"printf x >> RUNS; echo "{\"status\": {\"token\": \"$(cat RUNS)\"}}""#;
    let user = exec_user(&line.replace("RUNS", runs.to_str().unwrap()));
    let api = open(&fake.kubeconfig_with_user(&user)).unwrap();

    for token in ["x", "xx"] {
        fake.accept_token(token);
        let results = futures::future::join_all((0..8).map(|_| list(&api))).await;
        assert!(results.iter().all(Result::is_ok), "{results:?}");
        assert_eq!(std::fs::read_to_string(&runs).unwrap(), token);
    }
}

#[test]
fn a_login_command_that_fails_shows_its_last_lines_and_no_token() {
    let fake = FakeApi::start([]);
    for (line, expected) in [
        (
            "echo your session has expired >&2; exit 3",
            "code 3: your session has expired",
        ),
        ("echo plain-token", "printed no ExecCredential"),
        ("exec yes plain-token", "printed more than"),
    ] {
        let error = open(&fake.kubeconfig_with_user(&exec_user(line))).unwrap_err();
        let message = error.to_string();
        assert!(
            message.contains(expected) && !message.contains("plain-token"),
            "{message}"
        );
    }
}

#[tokio::test]
async fn the_rest_api_is_read_through_the_pod_proxy() {
    let job_manager = Rest::answering(|path| match path {
        "/overview" => (200, json!({"flink-version": "1.20.5"}).to_string()),
        // An id that would lead to another object of the API server.
        "/jobs/overview" => (
            200,
            json!({"jobs": [{"jid": "../../../../secrets"}]}).to_string(),
        ),
        _ => (404, "{}".to_owned()),
    });
    let fake = FakeApi::start([json!({"kind": "Pod", "metadata": {"name": "jm"}})]);
    fake.forward_pod("jm", 8081, &job_manager.address());
    let api = open(&fake.kubeconfig()).unwrap();
    let url = "http://pod-of-the-client-test.invalid:8081";

    let failure = api
        .use_pod_proxy(url, NAMESPACE, "jm", 8082)
        .await
        .unwrap_err();
    assert!(
        failure
            .to_string()
            .ends_with("kubectl port-forward -n flink pod/jm 8082"),
        "{failure}"
    );

    api.use_pod_proxy(url, NAMESPACE, "jm", 8081).await.unwrap();
    let known = fctl::io::rest::KnownAddresses::default();
    let rest = fctl::io::rest::ask(url.to_owned(), known, TIMEOUT).await;
    assert_eq!(rest.flink_version.as_deref(), Some("1.20.5"));
    assert!(
        fake.requests()
            .iter()
            .all(|request| !request.contains("secrets"))
    );
}

#[tokio::test]
async fn pages_are_followed_below_the_path_of_the_server() {
    let server = Rest::answering(|path| {
        let next = if path.ends_with("?continue=a%2Bb") {
            ""
        } else {
            "a+b"
        };
        let page = json!({"kind": "ConfigMapList", "metadata": {"continue": next}, "items": [{}]});
        (200, page.to_string())
    });

    assert_eq!(list(&open_other(&server)).await.unwrap().items.len(), 2);
    assert_eq!(
        server.asked()[0],
        "/k8s/c-1/api/v1/namespaces/flink/configmaps"
    );
}

#[tokio::test]
async fn another_kind_of_server_is_never_an_empty_cluster() {
    for (status, body) in [
        (200, "<html>"),
        (200, "{}"),
        (302, ""),
        (404, "<html>"),
        (400, TOKEN),
    ] {
        let server = Rest::answering(move |_| (status, body.to_owned()));
        let api = open_other(&server);

        for failure in [
            list(&api).await.unwrap_err(),
            api.get(Resource::FlinkDeployments, NAMESPACE, "a")
                .await
                .unwrap_err(),
            config_maps::delete(&api, NAMESPACE, "a", "u", "1")
                .await
                .unwrap_err(),
        ] {
            assert!(
                failure
                    .message
                    .contains("does not answer like a Kubernetes"),
                "{failure}"
            );
            assert!(!failure.message.contains(TOKEN), "{failure}");
        }
    }
}
