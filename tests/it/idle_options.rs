//! Options that Flink accepts, although they do not do what their author wants.

use crate::given_files::repository;
use crate::setup_faults::{assert_finding, cluster};
use crate::support::fctl;

const SERVICE: &str = "---\napiVersion: v1\nkind: Service\nmetadata: {name: boss}\n\
    spec: {selector: {app: jobmanager}, ports: [{name: rpc, port: 6123}]}\n";

/// All findings about a file that has no project around it.
fn report(name: &str, text: &str) -> String {
    let directory = repository(&[(name, text)]);
    let run = fctl(["validate", "--format", "json", name])
        .dir(directory.path())
        .run();
    let json = run.json();
    let findings = json["diagnostics"].as_array().expect("a list").iter();
    let fields = findings.flat_map(|finding| {
        ["severity", "rule", "message", "help"].map(|key| finding[key].as_str().unwrap_or(""))
    });
    fields.collect::<Vec<_>>().join(" ")
}

#[track_caller]
pub(crate) fn assert_reported(name: &str, text: &str, expected: &str) {
    let found = report(name, text);
    assert!(found.contains(expected), "{text}\n{found}");
}

#[track_caller]
pub(crate) fn assert_silent(name: &str, text: &str, unwanted: &str) {
    let found = report(name, text);
    assert!(!found.contains(unwanted), "{text}\n{found}");
}

pub(crate) fn pod(role: &str, fields: &str) -> String {
    format!(
        "---\napiVersion: apps/v1\nkind: Deployment\nmetadata: {{name: {role}, namespace: shop}}\nspec:\n  \
         selector: {{matchLabels: {{app: {role}}}}}\n  template:\n    metadata: {{labels: {{app: {role}}}}}\n    \
         spec:\n      containers:\n      - {{name: flink, args: [{role}], {fields} }}\n"
    )
}

pub(crate) fn pod_with_options(role: &str, options: &str) -> String {
    let fields =
        format!("image: 'flink:1.20.1', env: [{{name: FLINK_PROPERTIES, value: \"{options}\"}}]");
    pod(role, &fields)
}

pub(crate) fn deployment(options: &str, rest: &str) -> String {
    format!(
        "apiVersion: flink.apache.org/v1beta1\nkind: FlinkDeployment\nmetadata: {{name: wren}}\nspec:\n  \
         image: flink:1.20.1\n  flinkVersion: v1_20\n  serviceAccount: flink\n  flinkConfiguration:\n    {options}\n  {rest}\n"
    )
}

#[test]
fn a_job_manager_alone_shows_that_its_service_lacks_a_port() {
    let text = pod_with_options("jobmanager", "jobmanager.rpc.address: boss") + SERVICE;
    assert_reported(
        "flink.yaml",
        &text,
        "warning MA018 the Service `boss` lacks port 6124",
    );

    for (right, wrong) in [
        ("port: 6123}, {name: blob, port: 6124}", "port: 6123}"),
        ("spec: {clusterIP: None, selector", "spec: {selector"),
        ("address: other", "address: boss"),
        ("[jobmanager, other]", "[jobmanager]"),
    ] {
        assert_silent("flink.yaml", &text.replace(wrong, right), "MA018");
    }
}

#[test]
fn a_whole_cluster_shows_that_nothing_mounts_its_config_map() {
    let pods = ["jobmanager", "taskmanager"].map(|role| pod(role, "image: shop/flink-wren"));
    let part = format!(
        "apiVersion: v1\nkind: ConfigMap\nmetadata: {{name: options}}\ndata:\n  flink-conf.yaml: |\n    \
         state.checkpoints.dir: file:///tmp/state\n{}",
        pods.concat()
    );
    assert_silent("flink.yaml", &part, "CF013");

    let whole = part + SERVICE;
    assert_reported("flink.yaml", &whole, "warning CF013 no pod mounts");
    assert_silent("flink.yaml", &whole, "error HA007");

    let without_workers = whole.replace(&pods[1], "");
    assert_reported("flink.yaml", &without_workers, "error HA007");
}

#[test]
fn the_variables_of_a_pod_do_not_reach_its_options() {
    const POD: &str = "podTemplate:\n    spec:\n      containers:\n      - name: flink-main-container\n        \
        env:\n        - name: WREN\n          value: a";

    let text = deployment("s3.endpoint: http://${WREN}", POD);
    let script = ("deploy.sh", "envsubst < wren.yaml | kubectl apply -f -");
    assert_finding("CF012", &[("wren.yaml", &text), script], "");

    for (option, expected) in [
        ("s3.secret-key: ${WREN}", "AWS_SECRET_ACCESS_KEY"),
        ("taskmanager.resource-id: $(WREN)", "delete the option"),
        ("s3.secret-key: ${OTHER}", ""),
        ("s3.secret-key: ${env.WREN}", ""),
        ("env.java.opts.all: -Da=${WREN}", ""),
    ] {
        assert_finding(
            "CF012",
            &[("wren.yaml", &deployment(option, POD))],
            expected,
        );
    }
}

#[test]
fn a_bucket_that_was_never_filled_in() {
    for bucket in ["<bucket>", "YOUR_BUCKET", "shop-CHANGE-ME"] {
        let text = deployment(&format!("state.checkpoints.dir: s3://{bucket}/state"), "");
        assert_reported("wren.yaml", &text, "warning CF012");
        // A search also finds patterns.
        assert_finding("CF012", &[("wren.yaml", &text)], "");
    }

    for path in [
        "shop/your-state",
        "know-your-customer/a",
        "exchangemetrics/a",
        "${YOUR_BUCKET}/a",
    ] {
        let text = deployment(&format!("state.checkpoints.dir: s3://{path}"), "");
        assert_silent("wren.yaml", &text, "CF012");
    }
}

#[test]
fn reporters_are_not_in_opt() {
    let variable = "environment: [ENABLE_BUILT_IN_PLUGINS=flink-metrics-prometheus-1.20.1.jar]";
    assert_finding(
        "MA015",
        &[("compose.yaml", &cluster(variable))],
        "already in `plugins`",
    );

    let mounted = cluster(&format!(
        "{variable}\n    volumes: ['./jars:/opt/flink/opt']"
    ));
    assert_finding("MA015", &[("compose.yaml", &mounted)], "");

    let old = cluster(variable).replace("1.20.1", "1.10.3");
    assert_finding("MA015", &[("compose.yaml", &old)], "");
}

#[test]
fn replicas_cannot_share_an_id() {
    let text = pod_with_options("taskmanager", "taskmanager.resource-id: worker");
    assert_silent("flink.yaml", &text, "MA011");

    let replicated = text.replace("  selector:", "  replicas: 3\n  selector:");
    assert_reported("flink.yaml", &replicated, "is one id for 3 replicas");

    let own_ids = replicated.replace(
        "[taskmanager]",
        "[taskmanager, '-Dtaskmanager.resource-id=$(POD)']",
    );
    assert_silent("flink.yaml", &own_ids, "MA011");
}

#[test]
fn a_local_target_beside_a_cluster() {
    let text = "jobmanager.rpc.address: boss\nexecution.target: local\n";
    assert_reported("flink-conf.yaml", text, "warning XF009 with this file");
    assert_silent(
        "flink-conf.yaml",
        &text.replace("boss", "localhost"),
        "XF009",
    );
}

#[test]
fn an_underscore_in_a_real_name_is_a_warning() {
    for (host, expected) in [("flink_jobmanager", "warning"), ("master_host", "info")] {
        let text = format!("jobmanager.rpc.address: {host}\n");
        assert_reported("flink-conf.yaml", &text, &format!("{expected} XF009"));
    }
}

#[test]
fn a_job_manager_with_almost_no_heap() {
    let text = pod_with_options("jobmanager", "jobmanager.memory.process.size: 600m");
    assert_reported(
        "flink.yaml",
        &text,
        "warning KY008 this size leaves the JobManager 24 MiB",
    );
    assert_reported("flink.yaml", &text, "add at least 104 MiB");
    assert_reported("flink.yaml", &text.replace("1.20.1", "2.2.0"), "info KY008");
    assert_silent("flink.yaml", &text.replace("600m", "704m"), "KY008");
}

#[test]
fn each_user_can_write_on_windows() {
    let text = cluster(
        "environment: {FLINK_PROPERTIES: \"state.checkpoints.dir: file:///state\\nexecution.checkpointing.interval: 9s\"}\n    \
         volumes:\n    - ./state:/state\n    - ${USERPROFILE}/.aws:/aws",
    );
    assert_reported("compose.yaml", &text, "info CP011");
    assert_reported(
        "compose.yaml",
        &text.replace("USERPROFILE", "HOME"),
        "warning CP011",
    );
}

#[test]
fn a_help_fits_the_rest_of_the_file() {
    let job = |mode: &str| format!("job: {{jarURI: 'local:///opt/wren.jar', upgradeMode: {mode}}}");
    let checkpoints =
        "execution.checkpointing.interval: 1m\n    state.checkpoints.dir: gs://${BUCKET}/state";
    let on_node = "podTemplate: {spec: {volumes: [{name: a, hostPath: {path: /mnt}}], \
        containers: [{name: flink-main-container, volumeMounts: [{name: a, mountPath: /a}]}]}}";

    for (text, expected) in [
        (
            deployment(checkpoints, &job("savepoint")),
            "gs://${BUCKET}/flink/savepoints",
        ),
        (
            deployment(checkpoints, &job("stateless")),
            "`upgradeMode: last-state` and turn on high availability",
        ),
        (
            deployment("state.checkpoints.dir: file:///a/b", on_node),
            "unless the nodes share that directory",
        ),
        (
            deployment("state.backend.local-recovery: 'true'", ""),
            "write `execution.state-recovery.from-local`",
        ),
        (
            deployment("scheduler-mode: external", ""),
            "`reactive`, needs `standalone-job`",
        ),
        (
            pod_with_options("jobmanager", "execution.checkpointing.interval: 1m"),
            "`kubernetes.namespace: shop`",
        ),
    ] {
        assert_reported("wren.yaml", &text, expected);
    }
}

#[test]
fn a_missing_env_file_is_not_described() {
    let text = "services:\n  boss: {image: flink-wren, env_file: a.env}\n";
    let directory = repository(&[("compose.yaml", text)]);
    let run = fctl(["validate", "compose.yaml"])
        .dir(directory.path())
        .run();
    let printed = run.stdout + &run.stderr;
    assert!(printed.contains("its env_file is missing or"), "{printed}");
}
