//! How fctl finds a cluster on Kubernetes, its options, and the way to its leader.

use super::scene::{Scene, configuration};
use super::server::FakeApi;
use crate::formats::assert_report_fits;
use crate::support::{Run, fctl, root};
use expect_test::expect_file;
use serde_json::json;

/// An API server with the objects of a scene. The leader publishes a port on which nothing listens.
fn serve(scene: Scene) -> FakeApi {
    let scene = scene.set(
        "org.apache.flink.k8s.leader.restserver",
        "session,http://127.0.0.1:1",
    );
    let api = FakeApi::start(scene.objects);
    api.set_time(scene.at_ms);
    api
}

fn run(api: &FakeApi, args: &[&str]) -> Run {
    fctl(args).env("KUBECONFIG", api.kubeconfig()).run()
}

fn shown(api: &FakeApi, title: &str, args: &[&str]) -> String {
    let run = run(api, args);
    let text = format!(
        "# {title}\n$ fctl {}\n{}{}exit {}\n\n",
        args.join(" "),
        run.stdout,
        run.stderr,
        run.code
    );
    text.replace(&api.url(), "API-SERVER")
        .replace(api.url().trim_start_matches("http://"), "API-SERVER")
}

#[test]
fn what_a_user_with_only_a_kubeconfig_sees() {
    let api = serve(Scene::of("1.20.5"));
    let mut all = shown(&api, "no pod has the leader's address", &["status"]);

    api.put(json!({
        "kind": "Pod",
        "metadata": {"name": "orders-7d9f", "labels": {"component": "jobmanager"}},
        "status": {"phase": "Running", "podIP": "127.0.0.1"},
    }));
    api.forbid("get", "pods/proxy");
    all += &shown(&api, "no right for the pod proxy", &["status"]);
    api.forbid("list", "pods");
    all += &shown(&api, "no right to list pods", &["status"]);
    all += &shown(
        &api,
        "the port is not forwarded",
        &["status", "--rest", "http://127.0.0.1:1"],
    );

    all += &shown(
        &api,
        "a misspelled id",
        &["status", "--cluster-id", "order"],
    );
    all += &shown(&api, "another namespace", &["status", "-n", "other"]);
    // The recorded storage exists on a machine on which the live tests have run.
    let storage = "high-availability.storageDir=file:/volume/of/the/pods";
    all += &shown(
        &api,
        "no way to the JobManagers",
        &["leader", "switchover", "-n", "flink", "-D", storage],
    );

    api.put(configuration(
        "billing",
        "billing",
        "kubernetes.cluster-id: billing\n",
    ));
    all += &shown(&api, "two clusters", &["status"]);
    api.forbid("list", "configmaps");
    all += &shown(
        &api,
        "no right to list ConfigMaps",
        &["status", "-n", "flink"],
    );
    expect_file![root().join("tests/it/expected/kubernetes/finding.txt")].assert_eq(&all);
}

#[test]
fn a_hundred_jobs_take_two_requests() {
    let mut scene = Scene::of("1.20.5");
    let checkpoints = scene.clone().without_map("jobGraph-").objects.remove(0);
    for number in 1..100 {
        let id = format!("{number:032x}");
        scene = scene.change("jobGraph-", |map, key| {
            let data = &mut map["data"];
            data[format!("jobGraph-{id}")] = data[key].clone();
            data[format!("org.apache.flink.k8s.leader.job-{id}")] =
                data["org.apache.flink.k8s.leader.dispatcher"].clone();
        });
        let mut map = checkpoints.clone();
        map["metadata"]["name"] = format!("orders-{id}-config-map").into();
        scene = scene.with(map);
    }

    let api = serve(scene);
    let report = run(&api, &["leader", "status", "--no-rest", "--format", "json"])
        .exits(0)
        .json();
    assert_report_fits(&report);
    assert_eq!(report["data"]["jobs"].as_array().map(Vec::len), Some(100));
    assert_eq!(report["data"]["kubernetes"]["lease"]["state"], "fresh");
    assert_eq!(api.requests().len(), 2, "{:?}", api.requests());
}

#[test]
fn a_configuration_names_the_namespace_and_the_cluster() {
    let api = serve(Scene::of("1.18.1").with(configuration(
        "billing",
        "billing",
        "kubernetes.cluster-id: billing\n",
    )));
    let dir = tempfile::tempdir().expect("a directory");
    let conf = dir.path().join("flink-conf.yaml");
    let mode = "high-availability: org.apache.flink.kubernetes.highavailability.KubernetesHaServicesFactory\n";
    let args = [
        "leader",
        "status",
        "--no-rest",
        "--conf",
        conf.to_str().expect("UTF-8"),
    ];

    std::fs::write(
        &conf,
        format!("{mode}kubernetes.cluster-id: orders\nkubernetes.namespace: flink\n"),
    )
    .expect("it is written");
    run(&api, &args).exits(0);

    // Flink uses the namespace `default` then, whatever the kubeconfig says.
    std::fs::write(&conf, format!("{mode}kubernetes.cluster-id: orders\n")).expect("it is written");
    let text = run(&api, &args).exits(1).stdout;
    assert!(
        text.contains("the namespace default has no HA ConfigMap of orders"),
        "{text}"
    );
}

#[test]
fn the_credentials_of_the_user_do_not_go_to_a_server_that_the_cluster_names() {
    let listener = std::net::TcpListener::bind("127.0.0.1:0").expect("a port");
    listener.set_nonblocking(true).expect("it does not block");
    let endpoint = format!("http://{}", listener.local_addr().expect("an address"));
    let text = format!(
        "kubernetes.cluster-id: orders\nhigh-availability.storageDir: s3://state/ha\ns3.endpoint: {endpoint}\n"
    );
    let api = serve(Scene::of("1.20.5").with(configuration("flink-config", "flink", &text)));

    let run = fctl(["recovery", "check", "--no-rest"])
        .env("KUBECONFIG", api.kubeconfig())
        .env("AWS_ACCESS_KEY_ID", "of-the-user")
        .env("AWS_SECRET_ACCESS_KEY", "of-the-user")
        .run()
        .exits(3);
    assert!(
        run.stderr
            .contains(&format!("add -D s3.endpoint={endpoint}")),
        "{}",
        run.stderr
    );
    assert!(listener.accept().is_err());
}

#[test]
fn a_recorded_cluster_has_no_secret_and_says_the_same() {
    let text = "kubernetes.cluster-id: orders\ns3.access-key: key-of-the-cluster\ns3.secret-key: secret-of-the-cluster\n";
    let api = serve(Scene::of("2.3.0").with(configuration("flink-config", "flink", text)));
    let dir = tempfile::tempdir().expect("a directory");
    let file = dir.path().join("orders.snapshot");
    let file = file.to_str().expect("UTF-8");

    run(&api, &["snapshot", "--no-rest", "--no-storage", "-o", file]).exits(0);
    let recorded = std::fs::read_to_string(file).expect("a file");
    assert!(!recorded.contains("-of-the-cluster"), "{recorded}");

    let replayed = fctl(["leader", "status", "--from", file]).run().exits(0);
    assert_eq!(
        replayed.stdout,
        run(&api, &["leader", "status", "--no-rest"]).stdout
    );
}

#[test]
fn a_directory_of_this_machine_is_not_taken_for_the_volume_of_the_pods() {
    let dir = tempfile::tempdir().expect("a directory");
    let text = format!(
        "kubernetes.cluster-id: orders\nhigh-availability.storageDir: file://{}\n",
        dir.path().display()
    );
    let api = serve(Scene::of("1.20.5").with(configuration("flink-config", "flink", &text)));

    let run = run(&api, &["recovery", "check", "--no-rest"]).exits(3);
    assert!(
        run.stderr.contains("probably a volume of the pods"),
        "{}",
        run.stderr
    );
}

#[test]
fn standard_input_that_is_not_from_kubectl() {
    let inputs = [
        "",
        "NAME  DATA  AGE\n",
        "apiVersion: v1\nitems: []\n",
        "{}",
        r#"{"kind":"List","items":[]}"#,
        r#"{"kind":"ConfigMap","data":[1]}"#,
    ];
    let text = |input: &str| {
        let run = fctl(["status", "--from", "-"]).stdin(input).run();
        format!(
            "# {input:?}\n{}{}exit {}\n\n",
            run.stdout, run.stderr, run.code
        )
    };
    expect_file![root().join("tests/it/expected/kubernetes/bad-input.txt")]
        .assert_eq(&inputs.map(text).concat());
}
