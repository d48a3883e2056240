//! Local directories and namespaces of which the repository shows that they do no harm.

use crate::setup_faults::assert_finding;

const FILE: &str = "conf/flink-conf.yaml";
const LOCAL: &str = "is a local directory";

fn with_storage(directory: &str) -> String {
    format!(
        "high-availability: zookeeper\nhigh-availability.zookeeper.quorum: a:2181,b:2181,c:2181\n\
         high-availability.cluster-id: /wren\nhigh-availability.storageDir: file://{directory}\n"
    )
}

fn job_manager(volume: &str) -> String {
    format!(
        "apiVersion: apps/v1
kind: Deployment
metadata: {{name: jobmanager}}
spec:
  selector: {{matchLabels: {{app: a}}}}
  template:
    metadata: {{labels: {{app: a}}}}
    spec:
      containers:
      - name: flink
        image: flink:1.18.1
        args: [jobmanager]
        volumeMounts: [{{name: conf, mountPath: /opt/flink/conf}}, {{name: data, mountPath: /data}}]
      volumes: [{{name: conf, configMap: {{name: flink}}}}, {{name: data, {volume}}}]
"
    )
}

#[test]
fn the_path_can_name_a_network_file_system() {
    for (directory, expected) in [
        ("/mnt/nfs/ha", ""),
        ("/EFS-01/ha", ""),
        ("/mnt/refs/ha", LOCAL),
        ("/home/nas/ha", LOCAL),
        ("/data/no-nfs/ha", LOCAL),
        (
            "/mnt/nfs/ha\nstate.checkpoints.dir: file:///tmp/checkpoints",
            LOCAL,
        ),
    ] {
        assert_finding("HA007", &[(FILE, &with_storage(directory))], expected);
    }
}

#[test]
fn pods_can_get_a_plain_file_and_a_volume() {
    const CLAIM: &str = "persistentVolumeClaim: {claimName: a}";
    const SCRIPT: (&str, &str) = (
        "deploy.sh",
        "kubectl create configmap flink --from-file=conf",
    );

    for (directory, volume, masters, expected) in [
        ("/data/ha", CLAIM, "localhost:8081", ""),
        ("/data/ha", CLAIM, "a:8081\nb:8081", LOCAL),
        ("/data/ha", "emptyDir: {}", "localhost:8081", LOCAL),
        ("/database", CLAIM, "localhost:8081", LOCAL),
    ] {
        let (options, pod) = (with_storage(directory), job_manager(volume));
        let files = [
            (FILE, &*options),
            ("conf/masters", masters),
            ("pod.yaml", &pod),
            SCRIPT,
        ];
        assert_finding("HA007", &files, expected);
    }

    let other_pod = job_manager(CLAIM).replace("[jobmanager]", "[taskmanager]");
    let files = [
        (FILE, &*with_storage("/data/ha")),
        ("pod.yaml", &other_pod),
        SCRIPT,
    ];
    assert_finding("HA007", &files, LOCAL);
    assert_finding(
        "HA007",
        &[files[0], ("pod.yaml", &job_manager(CLAIM))],
        LOCAL,
    );
}

#[test]
fn a_command_can_give_pods_their_namespace() {
    const MISSING: &str = "have no namespace";

    let objects = job_manager("emptyDir: {}")
        + "---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: flink, namespace: shop}\n\
           data: {flink-conf.yaml: 'jobmanager.memory.process.size: 1600m'}\n";
    for (command, expected) in [
        ("Run `kubectl apply -n shop -f .`", ""),
        ("kubectl --namespace=shop create -f a.yaml", ""),
        ("kubectl config set-context --current --namespace shop", ""),
        (
            "kubectl apply -f namespace.yaml; kubectl apply -n shop -f .",
            "",
        ),
        (
            "kubectl apply -n shop -f b.yaml; kubectl apply -f a.yaml",
            MISSING,
        ),
        ("kubectl apply -n other -f .", MISSING),
        ("kubectl apply -f . && kubectl get pods -n shop", MISSING),
        (
            "kubectl apply -n shop -f https://example.net/a.yaml",
            MISSING,
        ),
    ] {
        assert_finding(
            "KY020",
            &[("a.yaml", &objects), ("README.md", command)],
            expected,
        );
    }
}
