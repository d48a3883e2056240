//! Files that a script or another file completes when they are deployed.

use crate::given_files::compose;
use crate::missing_parts::deployment;
use crate::plain_pods::findings;
use crate::setup_faults::assert_finding;

#[test]
fn a_script_can_replace_a_placeholder() {
    let cases = [
        ("$WAIT", "envsubst < wren.yaml", false),
        ("<WAIT>", "sed 's|<WAIT>|60000|' wren.yaml", false),
        ("WAIT_HERE", "sed -i \"s#WAIT_HERE#$1#\" *.yaml", false),
        ("$WAIT", "envsubst < heron.yaml", true),
        ("<WAIT>", "envsubst < wren.yaml", true),
        ("<WAIT>", "sed 's|<TAG>|$WAIT|' wren.yaml", true),
    ];
    for (value, script, is_reported) in cases {
        let manifest = deployment(&format!("heartbeat.timeout: {value}"), "");
        let found = findings(&[("wren.yaml", &manifest), ("deploy.sh", script)]);
        assert_eq!(found.contains("KY004"), is_reported, "{script}: {found}");
    }
}

#[test]
fn a_script_can_add_a_missing_option() {
    let command = "FLINK_CONF_DIR=conf flink run -Dhigh-availability.storageDir=s3://wren/ha a.jar";
    let cases = [
        (("run.sh", command), false),
        (
            (
                "tasks.yml",
                "- lineinfile: {path: flink-conf.yaml, line: 'high-availability.storageDir: s3://wren/ha'}",
            ),
            false,
        ),
        (("README.md", command), true),
        (
            (
                "run.sh",
                "FLINK_CONF_DIR=conf flink run -Drest.port=80 a.jar",
            ),
            true,
        ),
    ];
    for (other, is_reported) in cases {
        let found = findings(&[
            ("conf/flink-conf.yaml", "high-availability: kubernetes\n"),
            other,
        ]);
        assert_eq!(found.contains("HA003"), is_reported, "{other:?}: {found}");
    }
}

#[test]
fn an_override_file_can_mount_the_checkpoints() {
    let options = "    environment: &options\n      FLINK_PROPERTIES: |\n        jobmanager.rpc.address: boss\n        \
                   execution.checkpointing.interval: 60s\n        state.checkpoints.dir: file:///data/wren\n  \
                   worker: {image: 'flink:1.18.1', command: taskmanager, environment: *options}\n";
    for (target, is_reported) in [("/data", false), ("/dat", true)] {
        let volumes =
            format!("services: {{boss: &same {{volumes: ['/srv:{target}']}}, worker: *same}}");
        let found = findings(&[
            ("compose.yaml", &compose("flink:1.18.1", options)),
            ("compose.override.yaml", &volumes),
        ]);
        assert_eq!(found.contains("HA007"), is_reported, "{found}");
    }
}

const HA: &str = "high-availability: zookeeper
high-availability.zookeeper.quorum: zk1:2181,zk2:2181,zk3:2181
high-availability.storageDir: file:///data/flink/ha
state.checkpoints.dir: file:///data/flink/checkpoints
";

fn on_hosts(options: &str, masters: &str, other: (&str, &str)) -> String {
    findings(&[
        ("conf/flink-conf.yaml", options),
        ("conf/masters", masters),
        ("conf/workers", "localhost"),
        other,
    ])
}

#[test]
fn the_repository_can_show_a_network_file_system() {
    let cases = [
        ("fstab", "nas:/flink /data/flink nfs4 hard 0 0", false),
        ("data.mount", "[Mount]\nWhere=/data\nType=nfs", false),
        ("setup.sh", "mount -t efs fs-1:/ /data", false),
        (
            "tasks.yml",
            "- mount:\n    path: /data\n    fstype: nfs",
            false,
        ),
        (
            "fstab",
            "/dev/sdb /data xfs defaults 0 0\nnas:/data /home nfs hard 0 0",
            true,
        ),
        ("fstab", "nas:/flink /data/flink/ha nfs4 hard 0 0", true),
    ];
    for (name, text, is_reported) in cases {
        let found = on_hosts(HA, "jm1:8081\njm2:8081", (name, text));
        assert_eq!(found.contains("HA007"), is_reported, "{text}: {found}");
    }
}

#[test]
fn the_default_masters_file_can_be_unused() {
    let cases = [
        ("run.sh", "flink run -t yarn-per-job a.jar", [false, false]),
        (
            "flink.service",
            "ExecStart=bin/jobmanager.sh start-foreground",
            [false, true],
        ),
        (
            "run.sh",
            "bin/start-cluster.sh\nflink run -t yarn-per-job a.jar",
            [true, true],
        ),
    ];
    for (name, text, expected) in cases {
        let found = on_hosts(HA, "localhost:8081", (name, text));
        assert_eq!(
            ["MA002", "HA009"].map(|rule| found.contains(rule)),
            expected,
            "{text}: {found}"
        );
    }
}

#[test]
fn a_script_can_edit_the_file_for_each_host() {
    let cases = [
        (
            "MA001",
            "jobmanager.bind-host: localhost",
            "sed -i 's/^jobmanager.bind-host:.*//' flink-conf.yaml",
        ),
        (
            "CF012",
            "rest.address: ${HOST}",
            "for f in conf/*; do envsubst < $f > /opt/$f; done",
        ),
    ];
    for (rule, option, script) in cases {
        let reported = ["", script]
            .map(|text| on_hosts(option, "jm1:8081\njm2:8081", ("deploy.sh", text)).contains(rule));
        assert_eq!(reported, [true, false], "{script}");
    }
}

#[test]
fn templates_of_hiera_and_ansible_are_no_mistakes() {
    let found = findings(&[
        (
            "flink-conf.yaml",
            "taskmanager.numberOfTaskSlots: %{facts.processors.count}\n",
        ),
        (
            "templates/config.yaml",
            "jobmanager:\n  rpc:\n    address: {{ groups['jm'][0] }}\ntaskmanager:\n  numberOfTaskSlots: 2\n",
        ),
    ]);
    assert_eq!(found, "");
}

#[test]
fn yq_can_replace_the_image() {
    let manifest = deployment("state.checkpoints.dir: s3://wren/a", "image: flink:1.18.1");
    let scripts = ["", "run: yq '.spec.image = env(IMAGE)' wren.yaml"];
    let reported = scripts
        .map(|script| findings(&[("wren.yaml", &manifest), ("ci.yml", script)]).contains("XF004"));
    assert_eq!(reported, [true, false]);
}

#[test]
fn a_library_can_replace_the_default_address_of_kafka() {
    let services = "services:
  jobmanager: &node
    build: .
    command: jobmanager
    volumes: ['./jobs:/jobs']
    environment:
      FLINK_PROPERTIES: 'jobmanager.rpc.address: jobmanager'
      KAFKA_BROKERS: kafka:29092
  taskmanager: {<<: *node, command: taskmanager}
  kafka:
    image: apache/kafka:3.9.0
    environment:
      KAFKA_ADVERTISED_LISTENERS: IN://kafka:29092,HOST://localhost:9092
";
    let cases = [
        ("brokers = 'localhost:9092'", true),
        (
            "class Settings(BaseSettings):\n    kafka_brokers: str = 'localhost:9092'",
            false,
        ),
        (
            "brokers = config('KAFKA_BROKERS', default='localhost:9092')",
            false,
        ),
    ];

    for (setting, is_reported) in cases {
        let job = format!(
            "from pyflink.datastream import StreamExecutionEnvironment\n{setting}\nKafkaSource.builder()\nenv.execute()\n"
        );
        let found = findings(&[
            ("compose.yaml", services),
            ("Dockerfile", "FROM flink:1.20.1"),
            ("jobs/job.py", &job),
            (
                "run.sh",
                "docker compose exec jobmanager flink run -py /jobs/job.py",
            ),
        ]);
        assert_eq!(found.contains("MA028"), is_reported, "{setting}: {found}");
    }
}

#[test]
fn a_script_can_append_a_missing_option() {
    let cases = [
        (
            "echo \"high-availability.storageDir: $1\" >> conf/flink-conf.yaml",
            false,
        ),
        (
            "cat >>\"$CONF/flink-conf.yaml\" <<END\nhigh-availability.storageDir: $1\nEND",
            false,
        ),
        (
            "echo \"high-availability.storageDir: $1\" >> deploy.log",
            true,
        ),
        ("echo \"rest.port: $1\" >> conf/flink-conf.yaml", true),
    ];
    for (script, is_reported) in cases {
        let found = on_hosts(
            "high-availability: zookeeper",
            "jm1:8081\njm2:8081",
            ("deploy.sh", script),
        );
        assert_eq!(found.contains("HA003"), is_reported, "{script}: {found}");
    }
}

#[test]
fn a_hook_can_give_a_volume_to_flink() {
    let services = "services:
  jobmanager: &node
    image: flink:1.20.1
    command: jobmanager
    volumes: ['state:/state']
    post_start: [{command: chown flink /state, user: USER}]
    environment:
      FLINK_PROPERTIES: |
        jobmanager.rpc.address: jobmanager
        execution.checkpointing.dir: file:///state
        execution.checkpointing.interval: 10s
  taskmanager: {<<: *node, command: taskmanager}
volumes: {state: {}}
";
    let reported = ["flink", "root"].map(|user| {
        findings(&[("compose.yaml", &services.replace("USER", user))]).contains("CP011")
    });
    assert_eq!(reported, [true, false]);
}

#[test]
fn a_password_can_have_the_marks_of_hiera() {
    let cases = [
        ("Zq8%{x}vLk2Xw9", true),
        ("Zq8%{vLk2}Xw9", true),
        ("%{lookup('flink::s3_key')}", false),
        ("%{::s3_key}", false),
        ("%{secretKey}", false),
    ];
    for (value, is_reported) in cases {
        let found = findings(&[("flink-conf.yaml", &format!("s3.secret-key: {value}"))]);
        assert_eq!(found.contains("KY006"), is_reported, "{value}: {found}");
    }
}

#[test]
fn cat_can_join_a_file_with_another_one() {
    for (script, is_reported) in [
        ("cat conf/flink-conf.yaml a > /etc/flink-conf.yaml", false),
        ("cat \"$HERE/flink-conf.yaml\" $STAGE >config.yaml", false),
        ("cat conf/flink-conf.yaml > /etc/flink-conf.yaml", true),
        ("cat dev/flink-conf.yaml a > /etc/flink-conf.yaml", true),
        ("cat conf/flink-conf.yaml conf/masters 2>/dev/null", true),
        ("cat conf/flink-conf.yaml log/* > bundle.txt", true),
        ("cat conf/flink-conf.yaml # not > config.yaml", true),
        ("cat a.yaml b.yaml > flink-conf.yaml", true),
    ] {
        let found = findings(&[
            ("conf/flink-conf.yaml", "high-availability: kubernetes\n"),
            ("deploy.sh", script),
        ]);
        assert_eq!(found.contains("HA003"), is_reported, "{script}: {found}");
    }
}

#[test]
fn flux_can_replace_a_variable() {
    let map = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: wren}\ndata:\n  flink-conf.yaml: |\n    \
               s3.endpoint: minio-${stage}:9000\n";
    for (spec, is_reported) in [
        ("postBuild: {substitute: {stage: prod}}", false),
        ("postBuild:\n    substitute:\n      stage: prod", false),
        (
            "postBuild: {substituteFrom: [{kind: Secret, name: a}]}",
            false,
        ),
        ("postBuild: {substitute: {backstage: prod}}", true),
        ("prune: true", true),
    ] {
        let flux = format!(
            "apiVersion: kustomize.toolkit.fluxcd.io/v1\nkind: Kustomization\nspec:\n  {spec}\n"
        );
        let found = findings(&[("apps/wren.yaml", map), ("clusters/apps.yaml", &flux)]);
        assert_eq!(found.contains("CF012"), is_reported, "{spec}: {found}");
    }
}

#[test]
fn a_proxy_can_serve_the_rest_api() {
    let config = "jobmanager.rpc.address: jm\nrest.bind-address: 127.0.0.1\n";
    for (name, text, is_reported) in [
        (
            "a.conf",
            "location / { proxy_pass http://127.0.0.1:8081; }",
            false,
        ),
        ("a.conf", "ProxyPass / http://localhost:8081/", false),
        (
            "a.sh",
            "oauth2-proxy --upstream=http://127.0.0.1:8081",
            false,
        ),
        ("a.conf", "# proxy_pass http://127.0.0.1:8081;", true),
        ("a.conf", "proxy_pass http://127.0.0.1:3000;", true),
        ("a.conf", "proxy_pass http://jm:8081;", true),
    ] {
        let found = findings(&[
            ("conf/flink-conf.yaml", config),
            ("conf/masters", "jm:8081\n"),
            ("conf/workers", "w1\nw2\n"),
            (name, text),
        ]);
        assert_eq!(found.contains("MA001"), is_reported, "{text}: {found}");
    }
}

#[test]
fn the_cluster_of_a_client_can_have_the_directory() {
    for (lines, is_reported) in [
        ("execution.target: remote", false),
        (
            "execution.target: remote\njobmanager.memory.process.size: 2g",
            true,
        ),
        ("execution.target: remote\njobmanager.heap.size: 2g", true),
        ("execution.target: yarn-session", true),
    ] {
        let config = format!("execution.checkpointing.interval: 1 min\n{lines}\n");
        let found = findings(&[("flink-conf.yaml", &config)]);
        assert_eq!(found.contains("CP001"), is_reported, "{lines}: {found}");
    }
}

#[test]
fn a_program_chooses_the_upgrade_mode() {
    const DEPLOYMENT: &str = "\
apiVersion: flink.apache.org/v1beta1
kind: FlinkDeployment
metadata: {name: orders}
spec:
  image: registry.example/orders:1
  flinkVersion: v1_20
  flinkConfiguration:
    high-availability.type: kubernetes
    high-availability.storageDir: s3://flink/ha
    execution.checkpointing.interval: 1 min
    execution.checkpointing.dir: s3://flink/checkpoints
  job: {jarURI: 'local:///orders.jar', upgradeMode: stateless}
";
    const REPORTED: &str = "without its state";

    for (name, line, expected) in [
        ("release.py", "job['upgradeMode'] = 'savepoint'", ""),
        (
            "up.sh",
            "yq -i '.spec.job.upgradeMode = \"last-state\"' a.yaml",
            "",
        ),
        ("release.py", "job['upgradeMode'] = 'stateless'", REPORTED),
        (
            "latest.sh",
            "helm install --set job.upgradeMode=savepoint",
            "",
        ),
        (
            "up.sh",
            "yq -i '.job.upgradeMode = \"savepoint\"' b.yaml",
            REPORTED,
        ),
        (
            "up.sh",
            "[ $(yq .job.upgradeMode a.yaml) = savepoint ]",
            REPORTED,
        ),
        (
            "check.py",
            "assert job['upgradeMode'] == 'savepoint'",
            REPORTED,
        ),
    ] {
        assert_finding("HA027", &[("a.yaml", DEPLOYMENT), (name, line)], expected);
    }
}
