//! Values that look right, but with which a process does not start, or misses its server.

use crate::field_samples::severities;
use crate::given_files::repository;
use crate::hidden_faults::GIT;
use crate::idle_options::{assert_reported, assert_silent, deployment, pod, pod_with_options};
use crate::support::fctl;

const PLAIN: &str = "flink-conf.yaml";
const COMPOSE: &str = "compose.yaml";

/// A cluster with these options for both processes, and further services.
pub(crate) fn cluster(options: &str, services: &str) -> String {
    let process = |name: &str, role: &str| {
        format!(
            "  {name}:\n    image: flink:1.20.1\n    command: {role}\n    environment:\n      \
             FLINK_PROPERTIES: \"jobmanager.rpc.address: boss\\n{options}\"\n"
        )
    };
    let (boss, worker) = (
        process("boss", "jobmanager"),
        process("worker", "taskmanager"),
    );
    format!("services:\n{boss}{worker}{services}")
}

#[test]
fn a_directory_needs_a_file_system() {
    let with_ha = "high-availability.type: zookeeper\nhigh-availability.storageDir";
    for (key, rule) in [("state.checkpoints.dir", "CP005"), (with_ha, "HA008")] {
        for (directory, severity, problem) in [
            ("file://opt/flink/state", "error", "has two slashes"),
            ("file://localhost/state", "error", "has two slashes"),
            (
                "http://minio:9000/flink",
                "warning",
                "is the address of a web",
            ),
            ("gcs://shop/flink", "warning", "has the scheme `gcs`"),
            ("hdfs://boss:9870/flink", "warning", "has the port 9870"),
        ] {
            let text = format!("{key}: {directory}\n");
            let option = key.lines().last().expect("a key");
            assert_reported(
                PLAIN,
                &text,
                &format!("{severity} {rule} `{option}` {problem}"),
            );
            assert_silent(PLAIN, &text, "HA007");
        }

        for directory in [
            "file:///a/b",
            "file:/a/b",
            "file://$HOME/a",
            "hdfs://boss:8020/a",
            "jfs://a/b",
        ] {
            assert_silent(PLAIN, &format!("{key}: {directory}\n"), rule);
        }
    }

    let savepoints = "state.savepoints.dir: file://opt/state\n";
    assert_reported(PLAIN, savepoints, "warning CP005");
}

#[test]
fn only_a_standalone_application_has_the_reactive_mode() {
    const OPTION: &str = "scheduler-mode: reactive";

    let session = cluster(OPTION, "");
    assert_reported(
        COMPOSE,
        &session,
        "error KY004 a session cluster has no reactive",
    );
    let application = session.replace("command: jobmanager", "command: standalone-job");
    assert_silent(COMPOSE, &application, "KY004");
    assert_silent(PLAIN, OPTION, "KY004");

    assert_reported(
        "wren.yaml",
        &deployment(OPTION, ""),
        "without `mode: standalone`",
    );
    assert_silent(
        "wren.yaml",
        &deployment(OPTION, "mode: standalone"),
        "KY004",
    );
    assert_reported(
        PLAIN,
        "scheduler-mode: other",
        "the JobManager does not start",
    );
}

#[test]
fn heap_flags_must_fit_those_of_flink() {
    for (flags, expected) in [
        (
            "env.java.opts.all: -Xmx512m",
            "below Flink's own `-Xms` of 1024 MiB: the JobManager",
        ),
        (
            "env.java.opts.taskmanager: -Xms4g",
            "above Flink's own `-Xmx` of 536870902 bytes: the TaskManager",
        ),
        (
            "env.java.opts.jobmanager: -Xms2g -Xmx1g",
            "`-Xms` is above `-Xmx`",
        ),
        (
            "env.java.opts.all: --add-opens java.base/java.util",
            "which is not complete",
        ),
    ] {
        assert_reported(COMPOSE, &cluster(flags, ""), expected);
    }

    for flags in [
        "env.java.opts.all: -Xms256m -Xmx256m",
        "env.java.opts.all: -Xmx4g",
        "env.java.opts.taskmanager: -Xmx512m",
        "env.java.opts.all: -Xms4g\\nenv.java.opts.jobmanager: -Xmx4g\\nenv.java.opts.taskmanager: -Xms1m",
        "env.java.opts.all: -Xmx256m ${MORE}",
        "env.java.opts.all: --add-opens java.base/java.util=ALL-UNNAMED",
    ] {
        assert_silent(COMPOSE, &cluster(flags, ""), "KY015");
    }

    let flag = "env.java.opts.jobmanager: -Xmx512m\n";
    assert_silent(PLAIN, flag, "KY015");
    let with_size = format!("{flag}jobmanager.memory.process.size: 1600m\n");
    assert_reported(PLAIN, &with_size, "warning KY015");
}

#[test]
fn a_client_must_name_its_job_manager() {
    let with_client = |command: &str| {
        let client = format!("  client:\n    image: flink:1.20.1\n    command: {command}\n");
        cluster("", &client)
    };
    for (command, expected) in [
        (
            "flink run -m boss /a.jar",
            "refuses an address without a port",
        ),
        ("flink run -m boss:8082 /a.jar", "calls port 8082"),
        (
            "flink run -pyexec python3 -m boss:8082 -py a.py",
            "calls port 8082",
        ),
        ("flink run -m localhost:8081 /a.jar", "calls localhost"),
        (
            "flink run -m jobmanager:8081 /a.jar",
            "calls jobmanager, but no service",
        ),
        (
            "flink run /a.jar -m boss:8081",
            "has no address of the JobManager",
        ),
    ] {
        assert_reported(COMPOSE, &with_client(command), expected);
    }

    for command in [
        "flink run -m boss:8081 /a.jar -m fast",
        "flink run -m http://boss:8081 /a.jar",
        "flink run -m yarn-cluster /a.jar",
        "bash -c 'flink run -m boss:8081 -py a.py; grep -m 1 a b'",
        "flink run -d $$JOB_JAR -m streaming",
        "flink run -m $$BOSS /a.jar",
        "flink run -m kestrel:8081 /a.jar",
        "flink run -t remote -m localhost:8081 /a.jar",
        "bash -c 'start-cluster.sh && flink run -m localhost:8081 /a.jar'",
        "flink run -m localhost:8081 /a.jar\n    network_mode: host",
    ] {
        assert_silent(COMPOSE, &with_client(command), "XF009");
    }

    let other_port =
        with_client("flink run -m boss:8082 /a.jar").replace("boss\\n", "boss\\nrest.port: 8082");
    assert_silent(COMPOSE, &other_port, "XF009");
}

#[test]
fn services_cannot_wait_for_each_other() {
    let text = cluster(
        "",
        "    depends_on: [boss]\n  db: {image: postgres, depends_on: [worker]}\n",
    );
    assert_silent(COMPOSE, &text, "MA020");

    let circle = text.replace(
        "command: jobmanager",
        "command: jobmanager\n    depends_on: [db]",
    );
    assert_reported(
        COMPOSE,
        &circle,
        "error MA020 through this entry, boss waits for itself",
    );
}

#[test]
fn an_application_writes_into_its_directory_for_checkpoints() {
    let session = cluster("execution.checkpointing.dir: file:///tmp/state", "");
    assert_reported(COMPOSE, &session, "info HA007");

    let application = session.replace("command: jobmanager", "command: standalone-job");
    assert_reported(COMPOSE, &application, "warning HA007");
}

#[test]
fn a_variable_needs_its_key_of_the_config_map() {
    let with_reference = |reference: &str| {
        let fields = format!(
            "image: 'flink:1.20.1', env: [{{name: A, valueFrom: {{configMapKeyRef: {{name: shop, {reference}}}}}}}]"
        );
        let config_map =
            "---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: shop}\ndata: {TOPIC: orders}\n";
        pod_with_options("jobmanager", "rest.port: 8081")
            + &pod("taskmanager", &fields)
            + config_map
    };
    assert_reported(
        "wren.yaml",
        &with_reference("key: TOPICS"),
        "has no `TOPICS`: the pod does not start",
    );
    for reference in ["key: TOPIC", "key: TOPICS, optional: true"] {
        assert_silent("wren.yaml", &with_reference(reference), "has no `TOPIC");
    }
}

#[test]
fn a_script_can_add_the_key_of_a_variable() {
    let fields = "image: 'flink:1.20.1', env: [{name: A, valueFrom: {configMapKeyRef: {name: shop, key: HOST}}}]";
    let config_map =
        "---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: shop}\ndata: {TOPIC: orders}\n";
    let text = pod("jobmanager", fields) + config_map;

    for (name, is_reported) in [("PORT", true), ("HOST", false)] {
        let script = format!("kubectl create configmap shop --from-literal={name}=a\n");
        let directory = repository(&[("flink.yaml", &text), ("deploy.sh", &script)]);
        let run = fctl(["validate", "--recursive", "."])
            .dir(directory.path())
            .run();
        assert_eq!(
            run.stdout.contains("has no `HOST`"),
            is_reported,
            "{}",
            run.stdout
        );
    }
}

#[test]
fn a_template_fills_in_the_variables_of_pods() {
    let with_value = |value: &str| {
        let template = format!(
            "podTemplate:\n    spec:\n      containers:\n      - name: flink-main-container\n        env:\n        \
             - {{name: BUCKET, value: \"{value}\"}}"
        );
        deployment("state.checkpoints.dir: s3://${BUCKET}/flink", &template)
    };
    assert_reported(
        "wren.yaml",
        &with_value("shop"),
        "warning CF012 the pod's variables",
    );
    assert_silent("wren.yaml", &with_value("${BUCKET}"), "the pod's variables");
}

#[test]
fn secrets_in_defaults_urls_and_comments_are_reported_and_masked() {
    const SECRET: &str = "q7Vd2LxR9mTz4KbW8nHc3JfY";

    let with_variable = |variable: &str| cluster("", &format!("      {variable}\n"));
    for (name, text, is_reported) in [
        (
            COMPOSE,
            with_variable(&format!("API_SECRET: ${{API_SECRET:-{SECRET}}}")),
            true,
        ),
        (
            COMPOSE,
            with_variable(&format!("DB: mongodb://app:{SECRET}@db.example.net/a")),
            true,
        ),
        (
            COMPOSE,
            with_variable(&format!("DB: mongodb://app:{SECRET}@db/a")),
            false,
        ),
        (
            PLAIN,
            format!("rest.port: 8081\n# a.apikey: {SECRET} # old\n#  {SECRET}\n"),
            true,
        ),
        (
            PLAIN,
            format!("rest.port: 8081\n#s3.access-key: {SECRET}\n# a.secret: your-secret\n"),
            false,
        ),
        (
            PLAIN,
            format!("rest.port: x\njob.args: -a root:{SECRET}@(db)/shop\n"),
            false,
        ),
    ] {
        let directory = repository(&[(name, &text)]);
        for format in ["text", "json", "sarif"] {
            let run = fctl(["validate", "-v", "--format", format, name])
                .dir(directory.path())
                .run();
            assert!(!run.stdout.contains(SECRET), "{}", run.stdout);
            let has_finding = run.stdout.contains(" a secret in clear text");
            assert_eq!(has_finding, is_reported, "{text}\n{}", run.stdout);
        }
    }
}

#[test]
fn the_sql_gateway_needs_an_address_of_its_own() {
    const MESSAGE: &str = "MA017 the SQL gateway has no";

    let with_gateway = |arguments: &str, option: &str| {
        let gateway = format!(
            "  gateway:\n    image: flink:1.20.1\n    command: bin/sql-gateway.sh start-foreground{arguments}\n    \
             environment:\n      FLINK_PROPERTIES: \"rest.address: boss\\n{option}\"\n"
        );
        cluster("", &gateway)
    };
    for option in ["", "sql-gateway.endpoint.rest.bind-address: 0.0.0.0"] {
        assert_reported(COMPOSE, &with_gateway("", option), MESSAGE);
    }

    for (arguments, option) in [
        (" -Dsql-gateway.endpoint.rest.address=0.0.0.0", ""),
        ("", "sql-gateway.endpoint.rest.address: gateway"),
        ("", "sql-gateway.endpoint.type: hiveserver2"),
        ("\n    volumes: [./conf:/opt/flink/conf]", ""),
    ] {
        assert_silent(COMPOSE, &with_gateway(arguments, option), MESSAGE);
    }
}

#[test]
fn an_application_in_a_pod_needs_its_jar() {
    let text = pod_with_options("jobmanager", "rest.port: 8081").replace(
        "[jobmanager]",
        "[standalone-job, --job-classname, shop.Orders]",
    );
    assert_reported(
        "wren.yaml",
        &text,
        "warning MA017 `standalone-job` finds no job",
    );

    let mount = "volumeMounts: [{name: jobs, mountPath: /opt/flink/usrlib}], env:";
    for right in [
        text.replace("flink:1.20.1", "shop/flink:1.20.1"),
        text.replace("env:", mount),
    ] {
        assert_silent("wren.yaml", &right, "finds no job");
    }
}

#[test]
fn a_config_map_at_the_path_of_a_file_needs_a_sub_path() {
    let with_mount = |fields: &str| {
        let fields = format!(
            "image: 'flink:1.20.1', volumeMounts: [{{name: conf, mountPath: /opt/flink/conf{fields}}}]"
        );
        pod("jobmanager", &fields) + "      volumes: [{name: conf, configMap: {name: shop}}]\n"
    };
    assert_reported(
        "wren.yaml",
        &with_mount("/config.yaml"),
        "error KY013 without `subPath`",
    );
    for fields in ["", "/config.yaml, subPath: config.yaml"] {
        assert_silent("wren.yaml", &with_mount(fields), "without `subPath`");
    }
}

#[test]
fn old_clients_refuse_a_scheme() {
    let client =
        "  client:\n    image: flink:1.20.1\n    command: flink run -m http://boss:8081 /a.jar\n";
    let text = cluster("", client);
    assert_reported(
        COMPOSE,
        &text.replace("1.20.1", "1.18.1"),
        "refuses an address with a scheme",
    );
    assert_silent(COMPOSE, &text.replace("1.20.1", "1.19.1"), "XF009");
    assert_silent(
        COMPOSE,
        &text.replacen("1.20.1", "1.18.1", 2),
        "with a scheme",
    );
}

#[test]
fn the_simple_provider_reads_no_variables() {
    let with_options = |more: &str| {
        let options = format!(
            "state.checkpoints.dir: s3://shop/flink\n    \
             fs.s3a.aws.credentials.provider: org.apache.hadoop.fs.s3a.SimpleAWSCredentialsProvider{more}"
        );
        let template = "podTemplate: {spec: {containers: [{name: flink-main-container, env: [{name: AWS_SECRET_ACCESS_KEY, value: a}]}]}}";
        deployment(&options, template)
    };
    assert_reported(
        "wren.yaml",
        &with_options(""),
        "warning XF010 this provider ignores",
    );
    for more in [",shop.Provider", "\n    s3.access-key: wren"] {
        assert_silent("wren.yaml", &with_options(more), "XF010");
    }

    let script = "echo \"fs.s3a.access.key: $AWS_ACCESS_KEY_ID\" >> \"$CONFIG\"";
    for (script, expected) in [(script, "info"), ("date >> log", "warning")] {
        let files = [GIT, ("wren.yaml", &with_options("")), ("start.sh", script)];
        assert_eq!(severities("XF010", &files), [expected], "{script}");
    }
}

#[test]
fn helps_and_severities_fit_the_file() {
    let nested = "rest:\n  port: 8081\n";
    let checkpoints = "execution.checkpointing.interval: 1m\\nstate.backend.type: rocksdb";
    let with_minio = cluster(checkpoints, "  minio: {image: shop/minio}\n");
    for (name, text, expected) in [
        (PLAIN, nested, "rename the file to config.yaml"),
        ("flink-conf.yml", nested, "`--as config.yaml`"),
        (
            PLAIN,
            "execution:\n  planner: blink\n",
            "they are no options of Flink",
        ),
        (
            PLAIN,
            "table.exec.topn.cache-size: 5\n",
            "write `table.exec.rank.topn-cache-size`",
        ),
        (PLAIN, "web.refresh-interval: 200\n", "info KY005"),
        (COMPOSE, &with_minio, "MinIO needs the bucket"),
    ] {
        assert_reported(name, text, expected);
    }
}
