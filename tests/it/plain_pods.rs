//! Clusters on Kubernetes whose pods start with the configuration file of their image.

use crate::given_files::{repository, validate};
use crate::hidden_faults::cluster;
use expect_test::expect;

const PORTS: &str = "{name: rpc, port: 6123}, {name: blob, port: 6124}";
const ADDRESS: &str = "env: [{name: JOB_MANAGER_RPC_ADDRESS, value: orders}]";

fn deployment(role: &str, fields: &str) -> String {
    format!(
        "apiVersion: apps/v1
kind: Deployment
metadata: {{name: {role}}}
spec:
  replicas: 1
  selector: {{matchLabels: {{app: {role}}}}}
  template:
    metadata: {{labels: {{app: {role}}}}}
    spec:
      containers:
      - {{name: {role}, image: 'flink:1.18.1', args: [{role}], {fields}}}
"
    )
}

fn objects(job_manager: &str, task_manager: &str) -> String {
    format!(
        "{}---\n{}---\napiVersion: v1\nkind: Service\nmetadata: {{name: orders}}\nspec:\n  selector: {{app: jobmanager}}\n  ports: [{PORTS}]\n",
        deployment("jobmanager", job_manager),
        deployment("taskmanager", task_manager)
    )
}

fn variable(address: &str) -> String {
    ADDRESS.replace("orders", &format!("'{address}'"))
}

fn properties(text: &str) -> String {
    format!("env: [{{name: FLINK_PROPERTIES, value: \"jobmanager.rpc.address: {text}\"}}]")
}

/// The errors and warnings of a repository, each with its help.
pub(crate) fn findings(files: &[(&str, &str)]) -> String {
    let directory = repository(&[&[(".git/HEAD", "")], files].concat());
    let report = validate(
        directory.path(),
        &["--recursive", "--min-severity", "warning", "."],
    )
    .json();
    let all = report["diagnostics"].as_array().expect("findings").iter();
    let lines = all.map(|finding| {
        let [severity, rule, message, help] =
            ["severity", "rule", "message", "help"].map(|key| finding[key].as_str().unwrap_or(""));
        format!("{severity} {rule}: {message}\n  {help}")
    });
    lines.collect::<Vec<_>>().join("\n")
}

/// Gives each object a file of its own.
fn check_with(objects: &str, others: &[(&str, &str)]) -> String {
    let files = ["a.yaml", "b.yaml", "c.yaml"]
        .into_iter()
        .zip(objects.split("---\n"));
    findings(&files.chain(others.iter().copied()).collect::<Vec<_>>())
}

fn check(job_manager: &str, task_manager: &str) -> String {
    check_with(&objects(job_manager, task_manager), &[])
}

#[test]
fn a_correct_cluster_has_no_findings() {
    assert_eq!(check(ADDRESS, ADDRESS), "");
    assert_eq!(check(&properties("orders"), ADDRESS), "");
}

#[test]
fn the_job_manager_needs_the_address_that_is_called() {
    let of_pod = ADDRESS.replace(
        "value: orders",
        "valueFrom: {fieldRef: {fieldPath: status.podIP}}",
    );

    expect![[r#"
        error XF009: this JobManager does not know its name, and ignores TaskManagers that call orders: none of them registers
          set JOB_MANAGER_RPC_ADDRESS to orders here, too
        error XF009: the JobManager takes `0.0.0.0` for its address: it then ignores the TaskManagers, which call `orders`
          write `orders`
        error XF009: the JobManager takes `orders` for its address: it then ignores the TaskManagers, which call `orders.shop.svc`
          write `orders.shop.svc`
        error XF009: the JobManager takes the IP address of its pod for its own: it then ignores the TaskManagers, which call `orders`
          write `orders` as a fixed value: only high availability needs the address of the pod
        error XF009: the JobManager has port 7000, and the TaskManagers call port 6123: none of them registers
          set `jobmanager.rpc.port: 6123` for the JobManager, too"#]].assert_eq(
        &[
            check("", ADDRESS),
            check(&variable("0.0.0.0"), ADDRESS),
            check(ADDRESS, &properties("orders.shop.svc")),
            check(&of_pod, ADDRESS),
            check(&properties("orders\\njobmanager.rpc.port: 7000"), ADDRESS),
        ]
        .join("\n"),
    );
}

#[test]
fn unknown_addresses_are_not_compared() {
    for job_manager in [
        "envFrom: [{secretRef: {name: site}}]".to_owned(),
        variable("${HOST}"),
        variable("Orders"),
        properties("other\\nhigh-availability.type: ${MODE}"),
    ] {
        assert!(
            !check(&job_manager, ADDRESS).contains("XF009"),
            "{job_manager}"
        );
    }

    let nameless = objects("", ADDRESS);
    let patch = "resources: [a.yaml, b.yaml, c.yaml]\npatches: [{path: site.yaml}]\n";
    assert_eq!(check_with(&nameless, &[("kustomization.yaml", patch)]), "");
    assert_eq!(
        check_with(
            &nameless.replacen("containers:", "hostname: orders\n      containers:", 1),
            &[]
        ),
        ""
    );
}

#[test]
fn one_cause_is_one_finding() {
    let two_values = objects(&properties("other"), &properties("orders"));
    expect![[r#"
        error XF005: no TaskManager registers: the JobManager is called `other`, not `orders`
          set `jobmanager.rpc.address` to the name of the JobManager's Service in both"#]]
    .assert_eq(&findings(&[("all.yaml", &two_values)]));
    expect![[r#"
        error MA001: each container has its own `localhost`: each TaskManager looks for the JobManager on its own host
          set it to the host of the JobManager"#]].assert_eq(&check(ADDRESS, &properties("localhost")));
}

#[test]
fn localhost_and_urls_are_no_addresses() {
    let of_pods = |address| check(ADDRESS, &variable(address));
    let of_services = |address: &str| {
        findings(&[(
            "compose.yaml",
            &cluster(&format!(
                "environment: ['JOB_MANAGER_RPC_ADDRESS={address}']"
            )),
        )])
    };

    expect![[r#"
        error XF009: this TaskManager looks for the JobManager in its own container: it never registers
          set JOB_MANAGER_RPC_ADDRESS to the name of the JobManager's service, for JobManager and TaskManagers
        error XF009: the address of the JobManager must be a host without scheme and port: no TaskManager registers
          write `orders`"#]].assert_eq(&["localhost", "orders:6123"].map(of_pods).join("\n"));
    for address in ["localhost", "orders:6123", "http://orders", "fd00::1"] {
        assert_eq!(of_services(address), of_pods(address));
    }
    assert_eq!(of_pods("fd00::1"), "");
}

#[test]
fn an_own_image_needs_a_known_dockerfile() {
    let own = objects("", "").replace("flink:1.18.1", "orders-flink:1");
    let with_step = |step: &str| {
        let dockerfile = format!("FROM flink:1.18.1\n{step}\n");
        check_with(
            &own,
            &[
                ("Dockerfile", &dockerfile),
                ("build.sh", "docker build -t orders-flink:1 ."),
            ],
        )
    };

    expect![[r#"
        warning XF009: this TaskManager looks for the JobManager in its own container: it never registers
          set JOB_MANAGER_RPC_ADDRESS to the name of the JobManager's service, for JobManager and TaskManagers"#]].assert_eq(&with_step("COPY target/orders.jar lib/"));
    assert_eq!(with_step("COPY target/conf conf"), "");
    assert_eq!(with_step("ENV JOB_MANAGER_RPC_ADDRESS=orders"), "");
    assert_eq!(check_with(&own, &[]), "");
}

#[test]
fn the_job_manager_chooses_the_port_for_jars() {
    let all = objects(&properties("orders\\nblob.server.port: 7000"), ADDRESS);
    expect![[r#"
        warning MA018: the Service `orders` in c.yaml lacks port 7000 of the JobManager: the TaskManagers cannot load the jars of jobs
          add port 7000 to the Service; each of its ports needs a `name`"#]].assert_eq(&check_with(&all, &[]));
    assert_eq!(check_with(&all.replace("6124", "7000"), &[]), "");
}

#[test]
fn a_target_port_must_be_that_of_the_job_manager() {
    let with_target = |job_manager: &str, target: &str| {
        let all = objects(job_manager, ADDRESS)
            .replace(" port: 6123", &format!(" port: 6123, targetPort: {target}"));
        check_with(&all, &[])
    };

    expect![[r#"
        error MA018: the Service `orders` in c.yaml sends port 6123 to `8081`, which is not port 6123 of the JobManager: no TaskManager registers
          write `targetPort: 6123` for this port
        error MA018: the Service `orders` in c.yaml sends port 6123 to `rpc`, which is not port 6123 of the JobManager: no TaskManager registers
          write `targetPort: 6123` for this port"#]].assert_eq(&[with_target(ADDRESS, "8081"), with_target(ADDRESS, "rpc")].join("\n"));
    assert_eq!(with_target(ADDRESS, "6123"), "");
    assert_eq!(
        with_target(
            &format!("{ADDRESS}, ports: [{{name: rpc, containerPort: 6123}}]"),
            "rpc"
        ),
        ""
    );
    assert_eq!(
        with_target(
            &properties("orders\\njobmanager.rpc.bind-port: 7000"),
            "7000"
        ),
        ""
    );
}

#[test]
fn a_missing_command_does_not_hide_a_missing_port() {
    let all = objects(ADDRESS, ADDRESS)
        .replace("args: [taskmanager]", "ports: [{containerPort: 6122}]")
        .replace("6124", "8081");
    expect![[r#"
        error MA017: this container has no command: the image prints how it is used, and exits
          add `args: ["taskmanager"]`
        warning MA018: the Service `orders` in c.yaml lacks port 6124 of the JobManager: the TaskManagers cannot load the jars of jobs
          add port 6124 to the Service; each of its ports needs a `name`"#]].assert_eq(&check_with(&all, &[]));
}

#[test]
fn replicas_need_high_availability() {
    let with_two = |job_manager: &str| {
        check_with(
            &objects(job_manager, ADDRESS).replacen("replicas: 1", "replicas: 2", 1),
            &[],
        )
    };
    expect![[r#"
        error HA021: 2 JobManagers need high availability, which is off: each of them leads a cluster of its own
          start one JobManager, or turn high availability on"#]].assert_eq(&with_two(ADDRESS));
    assert_eq!(with_two(&properties("orders")), with_two(ADDRESS));
}

#[test]
fn a_mounted_config_map_must_exist() {
    let pod = deployment(
        "jobmanager",
        "volumeMounts: [{name: conf, mountPath: /opt/flink/conf}]",
    ) + "      volumes: [{name: conf, configMap: {name: flink-site}}]\n";
    let map = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: flink-config}\ndata:\n  flink-conf.yaml: 'rest.port: 8081'\n";
    let with_script = |script| check_with(&pod, &[("map.yaml", map), ("deploy.sh", script)]);

    expect![[r#"
        warning KY013: nothing in this project creates the ConfigMap `flink-site`: without it, Flink does not start in this pod
          write `flink-config` instead of `flink-site` in the pod, or create the ConfigMap"#]].assert_eq(&with_script("kubectl apply -f ."));
    assert_eq!(
        with_script("kubectl create -n shop configmap flink-site --from-file conf"),
        ""
    );
}

fn secured(context: &str) -> String {
    objects(
        ADDRESS,
        &format!("{ADDRESS}, securityContext: {{{context}}}"),
    )
}

#[test]
fn security_contexts_that_break_the_image() {
    let contexts = [
        "runAsNonRoot: true",
        "capabilities: {drop: [ALL]}",
        "runAsUser: 1000",
        "readOnlyRootFilesystem: true",
    ];
    expect![[r#"
        warning MA030: with Flink's image, `runAsNonRoot` needs the number of another user than root: Kubernetes does not start the container
          set `runAsUser: 9999` in the container's `securityContext`: that is the user flink
        warning MA030: without SETUID and SETGID, the start script cannot change from root to the user flink: the container exits
          set `runAsUser: 9999` in the container's `securityContext`: that is the user flink
        warning MA030: this user may not change the image's configuration file: JOB_MANAGER_RPC_ADDRESS has no effect
          set `runAsUser: 9999` in the container's `securityContext`: that is the user flink
        warning MA030: the start script cannot change the read-only configuration file of the image: JOB_MANAGER_RPC_ADDRESS has no effect
          remove this field, or mount a ConfigMap with the whole configuration at /opt/flink/conf and an `emptyDir` at /tmp"#]].assert_eq(
        &contexts
            .map(|context| check_with(&secured(context), &[]))
            .join("\n"),
    );

    let read_only = |mounts: &str| {
        let fields =
            format!("securityContext: {{readOnlyRootFilesystem: true}}, volumeMounts: [{mounts}]");
        check_with(
            &(deployment("jobmanager", &fields) + "      volumes: [{name: tmp, emptyDir: {}}]\n"),
            &[],
        )
    };
    expect![[r#"
        warning MA030: this read-only container has no volume for temporary files: Flink does not start
          mount an `emptyDir` at /tmp"#]].assert_eq(&read_only(""));
    assert_eq!(read_only("{name: tmp, mountPath: /tmp}"), "");
}

#[test]
fn security_contexts_that_work() {
    for all in [
        secured("runAsUser: 9999, runAsNonRoot: true, capabilities: {drop: [ALL]}"),
        secured("capabilities: {drop: [NET_RAW]}"),
        secured("capabilities: {drop: [ALL]}").replace("1.18.1", "2.2.0"),
        secured("runAsNonRoot: true").replace(
            "containers:",
            "securityContext: {runAsUser: 9999}\n      containers:",
        ),
    ] {
        assert_eq!(check_with(&all, &[]), "", "{all}");
    }
    assert_eq!(
        check_with(
            &secured("runAsNonRoot: true"),
            &[("README.md", "For OpenShift.")]
        ),
        ""
    );
}

#[test]
fn the_kind_of_another_operator_is_refused() {
    let object = "apiVersion: flink.apache.org/v1beta1\nkind: FlinkApplication\nmetadata: {name: orders}\nspec: {image: orders}\n";
    expect![[r#"
        error KY009: `flink.apache.org/v1beta1` has no kind `FlinkApplication`: the API server refuses the object
          write `kind: FlinkDeployment`, and run fctl again to check the fields of that kind"#]].assert_eq(&check_with(object, &[]));
    assert_eq!(check_with(&object.replace("apache.org", "k8s.io"), &[]), "");
}

#[test]
fn an_overlay_can_bring_another_image() {
    let overlay = "resources: [../base]\nimages: [{name: flink, newName: shop/orders}]\n";
    for all in [objects("", ADDRESS), secured("runAsNonRoot: true")] {
        let base = ("base/kustomization.yaml", "resources: [all.yaml]");
        assert_eq!(
            findings(&[
                base,
                ("base/all.yaml", &all),
                ("live/kustomization.yaml", overlay)
            ]),
            ""
        );
    }
}

#[test]
fn task_managers_can_be_for_an_alternative() {
    let other = deployment("jobmanager", &variable("other"));
    assert_eq!(
        check_with(&objects(ADDRESS, ADDRESS), &[("other.yaml", &other)]),
        ""
    );
}

#[test]
fn task_managers_need_their_own_options() {
    let slots = properties("orders\\ntaskmanager.numberOfTaskSlots: 4");
    expect![[r#"
        warning XF006: the TaskManager taskmanager does not get `taskmanager.numberOfTaskSlots`: only the JobManager has this line
          write this line into FLINK_PROPERTIES of taskmanager, too"#]].assert_eq(&check(&slots, ADDRESS));
    assert_eq!(check(&slots, &slots), "");

    let ha = properties("orders\\nhigh-availability.type: kubernetes");
    assert!(
        check(&ha, ADDRESS)
            .contains("XF009: this JobManager has high availability, and its TaskManagers do not")
    );
    assert!(!check(&ha, &ha).contains("XF009"));
}

#[test]
fn the_option_cannot_have_a_port() {
    let of_file = |more: &str| {
        findings(&[(
            "flink-conf.yaml",
            &format!("jobmanager.rpc.address: orders:6123\n{more}"),
        )])
    };
    expect![[r#"
        warning XF009: the address of the JobManager must be a host without scheme and port: no TaskManager registers
          write `orders`
        error XF009: the address of the JobManager must be a host without scheme and port: no TaskManager registers
          write `orders`"#]].assert_eq(&[of_file(""), check(&properties("orders:6123"), ADDRESS)].join("\n"));
    assert!(!of_file("execution.target: yarn-session").contains("XF009"));
}

#[test]
fn checkpoints_need_one_claim() {
    let options = properties("orders\\nstate.checkpoints.dir: file:///data/checkpoints");
    let pod = |role, claim| {
        let start = deployment(
            role,
            &format!("{options}, volumeMounts: [{{name: data, mountPath: /data}}]"),
        );
        format!(
            "{start}      volumes: [{{name: data, persistentVolumeClaim: {{claimName: {claim}}}}}]\n"
        )
    };
    let with_claim = |claim| {
        findings(&[
            ("a.yaml", &pod("jobmanager", "first")),
            ("b.yaml", &pod("taskmanager", claim)),
        ])
    };

    expect![[r#"
        warning CP010: the container of taskmanager does not have the JobManager's volume at /data/checkpoints: another container cannot restore the state that it writes there
          mount the same volume at /data/checkpoints into the JobManager and all TaskManagers; the user of each container, usually flink, must be able to write there (`fctl explain CP011`)"#]].assert_eq(&with_claim("second"));
    assert_eq!(with_claim("first"), "");
}

#[test]
fn a_patch_needs_neither_command_nor_address() {
    for fields in [
        "resources: {limits: {memory: 1Gi}}",
        "ports: [{containerPort: 9249}]",
    ] {
        let patch = deployment("taskmanager", fields).replace("args: [taskmanager],", "");
        let files = [
            (
                "live/kustomization.yaml",
                "resources: [../base]\npatches: [{path: workers.yaml}]",
            ),
            ("live/workers.yaml", &patch),
        ];
        assert_eq!(findings(&files), "", "{fields}");
    }
}

#[test]
fn kyverno_can_assign_a_user() {
    let page = ("README.md", "Kyverno sets the user.");
    assert_eq!(check_with(&secured("runAsNonRoot: true"), &[page]), "");
}

#[test]
fn an_annotation_needs_quotes() {
    let text = objects(ADDRESS, ADDRESS).replacen(
        "metadata: {labels",
        "metadata: {annotations: {prometheus.io/scrape: true}, labels",
        1,
    );
    expect![[r#"
        error KY009: each value in `annotations` must be a text: the API server refuses the object
          put it in quotes"#]]
    .assert_eq(&check_with(&text, &[]));
}

#[test]
fn a_probe_needs_a_path_of_the_rest_api() {
    let probe = |path: &str| format!("livenessProbe: {{httpGet: {{path: {path}, port: 8081}}}}");
    let of_pod = |path| check(&format!("{ADDRESS}, {}", probe(path)), ADDRESS);
    let of_operator = |path| {
        let change = format!(
            "jobManager: {{podTemplate: {{spec: {{containers: [{{name: flink-main-container, {}}}]}}}}}}",
            probe(path)
        );
        crate::operator_specs::check(&crate::operator_cases::deployment(&change), &[])
    };

    expect![[r#"
        error MA019: the livenessProbe asks for a path that a JobManager does not have: Kubernetes restarts the container again and again
          in each probe, ask for `/config` at the port of the REST API"#]].assert_eq(&of_pod("/health"));
    assert_eq!(of_operator("/v1/ready"), of_pod("/health"));
    for path in ["/", "/config", "/v1/overview"] {
        assert_eq!(of_pod(path) + &of_operator(path), "");
    }
}

#[test]
fn the_service_account_must_exist() {
    let pods = objects(ADDRESS, ADDRESS).replace(
        "      containers:",
        "      serviceAccountName: wren\n      containers:",
    );
    expect![[r#"
        warning KY013: nothing in this project creates the ServiceAccount `wren`: without it, Kubernetes refuses the pods
          add it to the manifests, in the namespace of the pods; for Kubernetes HA, it also needs a role that may change ConfigMaps"#]].assert_eq(&check_with(&pods, &[]));

    for other in [
        (
            "rbac/a.yaml",
            "apiVersion: v1\nkind: ServiceAccount\nmetadata: {name: wren}",
        ),
        ("README.md", "kubectl create sa wren"),
        ("notes.rst", "Ask for the account wren."),
        ("up.sh", "kubectl apply -n shop -f ."),
        (
            "main.tf",
            "resource \"kubernetes_service_account\" \"flink\" { name = var.account }",
        ),
    ] {
        assert_eq!(check_with(&pods, &[other]), "", "{other:?}");
    }

    let in_namespace = pods.replace("metadata: {name", "metadata: {namespace: shop, name");
    assert_eq!(check_with(&in_namespace, &[]), "");
    assert!(
        check_with(&in_namespace, &[("up.sh", "kubectl create namespace shop")]).contains("KY013")
    );
}

#[test]
fn a_snippet_needs_no_command() {
    let pod = deployment("jobmanager", ADDRESS).replace("args: [jobmanager], ", "");
    assert!(check_with(&pod, &[]).contains("MA017"));
    let whole = format!("# Add this Deployment to your other deployments.\n{pod}");
    assert!(check_with(&whole, &[]).contains("MA017"));
    assert_eq!(
        check_with(&format!("# Add these variables to your pods.\n{pod}"), &[]),
        ""
    );
}

#[test]
fn the_volume_of_the_job_manager_alone_is_not_enough() {
    const CONFIG_MAP: &str = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: conf}\ndata:\n  flink-conf.yaml: |\n    state.checkpoints.dir: file:///data\n    execution.checkpointing.interval: 10s\n";
    const VOLUMES: &str = "      volumes: [{name: conf, configMap: {name: conf}}, {name: data, persistentVolumeClaim: {claimName: data}}]\n      containers:";

    let mounts =
        |more| format!("volumeMounts: [{{name: conf, mountPath: /opt/flink/conf}}, {more}]");
    let pods = objects(&mounts("{name: data, mountPath: /data}"), &mounts(""))
        .replace("      containers:", VOLUMES);
    let found = check_with(&pods, &[("conf.yaml", CONFIG_MAP)]);
    assert!(
        found.contains("that a TaskManager lacks") && found.contains("ReadWriteMany"),
        "{found}"
    );
}
