//! Who refuses the FlinkDeployments of `fixtures/operator`, and which pods the others get.
//! `tests/it/operator_specs.rs` has fctl's findings for the same objects.

use super::api_server::ApiServer;
use super::cluster::LIMIT;
use crate::jars;
use crate::machine::{Dir, port, wait};
use crate::operator_cases::{case, cases};
use serde_json::{Value, json};
use std::net::TcpStream;
use std::process::Command;

/// The answer of `OperatorPods.java` for each object.
fn ask_operator(objects: &[Value]) -> Vec<Value> {
    let api = ApiServer::start();
    let proxy_port = port();
    let _proxy = api.start_proxy(proxy_port);
    wait("the proxy", LIMIT, || {
        TcpStream::connect(("127.0.0.1", proxy_port)).ok()
    });

    let directory = Dir::new("operator");
    let input = directory.path().join("objects.json");
    let lines: Vec<String> = objects.iter().map(Value::to_string).collect();
    std::fs::write(&input, lines.join("\n")).expect("a file");

    let url = format!("http://127.0.0.1:{proxy_port}");
    let class_path = std::env::var("FCTL_OPERATOR_CLASSPATH")
        .unwrap_or_else(|_| jars::class_path_of("operator", "1.7.0"));
    let output = Command::new("java")
        .args(["-XX:TieredStopAtLevel=1", "-cp", &class_path])
        .arg(format!("-Djava.io.tmpdir={}", directory.path().display()))
        .arg(concat!(
            env!("CARGO_MANIFEST_DIR"),
            "/tests/live/kubernetes/OperatorPods.java"
        ))
        .args([&url, &api.kubeconfig_for(&url)])
        .arg(input)
        .output()
        .expect("java runs");
    assert!(output.status.success(), "{output:?}");

    let printed = String::from_utf8_lossy(&output.stdout);
    printed
        .lines()
        .map(|line| serde_json::from_str(line).expect("JSON"))
        .collect()
}

#[test]
#[ignore = "needs the operator's jars and a Kubernetes API server: tests/run kubernetes"]
fn each_case_is_refused_as_its_heading_says() {
    let (headings, objects): (Vec<&str>, Vec<Value>) = cases().into_iter().unzip();
    let answers = ask_operator(&objects);
    assert_eq!(answers.len(), headings.len());
    for (heading, answer) in headings.iter().zip(&answers) {
        let verdict = answer["refusedBy"].as_str().unwrap_or("accepted");
        assert!(heading.starts_with(verdict), "{heading}: {answer}");
    }

    let [job_manager, task_manager] = [0, 1];
    let container = |title: &str, process: usize| {
        let wanted = case(title);
        let index = objects
            .iter()
            .position(|object| *object == wanted)
            .expect("a case");
        &answers[index]["pods"][process]["containers"][0]
    };
    let has_region = |title| {
        container(title, task_manager)["env"]
            .to_string()
            .contains("AWS_REGION")
    };
    assert!(!has_region("a variable replaces another"));
    assert!(has_region("the common variable is repeated"));
    assert!(has_region("variables merged by name"));

    assert_eq!(
        container("a common probe for the web UI", task_manager)["livenessProbe"]["httpGet"]["port"],
        8081
    );
    let mounts = container("a standalone jar in usrlib", job_manager)["volumeMounts"]
        .as_array()
        .expect("mounts");
    assert!(mounts.contains(&json!({"name": "user-lib-dir", "mountPath": "/opt/flink/usrlib"})));
}
