//! Faults in manifests, charts, compose files and the files around them.

use crate::given_files::{compose, repository, validate};
use crate::plain_pods::findings;

const ADDRESS: &str = "JOB_MANAGER_RPC_ADDRESS=boss";

/// A cluster whose JobManager has these further lines.
pub(crate) fn cluster(lines: &str) -> String {
    let worker = format!(
        "  worker:\n    image: flink:1.20.1\n    command: taskmanager\n    environment: [{ADDRESS}]\n"
    );
    compose("flink:1.20.1", &format!("    {lines}\n{worker}"))
}

/// `text` is a part of the findings, or empty if the rule has none.
#[track_caller]
pub(crate) fn assert_finding(rule: &str, files: &[(&str, &str)], text: &str) {
    let found = findings(files);
    assert_eq!(found.contains(rule), !text.is_empty(), "{files:?}\n{found}");
    assert!(found.contains(text), "{files:?}\n{found}");
}

fn pod(role: &str, fields: &str) -> String {
    format!(
        "\
---
apiVersion: apps/v1
kind: Deployment
metadata: {{name: {role}}}
spec:
  selector: {{matchLabels: {{app: {role}}}}}
  template:
    metadata: {{labels: {{app: {role}}}}}
    spec:
      containers:
      - {{name: flink, image: 'flink:1.18.1', args: [{role}], {fields} }}
"
    )
}

#[test]
fn the_data_port_is_random() {
    for (option, expected) in [
        (
            "parallelism.default: 2",
            "set `taskmanager.data.port: 6121`",
        ),
        ("taskmanager.data.port: 6121", ""),
        ("taskmanager.data.bind-port: 6120-6122", ""),
    ] {
        let fields = format!(
            "env: [{{name: FLINK_PROPERTIES, value: '{option}'}}], livenessProbe: {{tcpSocket: {{port: 6121}}}}"
        );
        assert_finding(
            "MA019",
            &[("flink.yaml", &pod("taskmanager", &fields))],
            expected,
        );
    }
}

#[test]
fn rancher_creates_the_service_of_a_workload() {
    const VARIABLE: &str = "env: [{name: JOB_MANAGER_RPC_ADDRESS, value: jobmanager}]";

    let plain = pod("jobmanager", VARIABLE) + &pod("taskmanager", VARIABLE);
    let exported = |name: &str| {
        let metadata =
            format!("metadata:\n  labels: {{cattle.io/creator: norman}}\n  name: {name}");
        plain.replace("metadata: {name: jobmanager}", &metadata)
    };

    for (text, expected) in [
        (exported("jobmanager"), ""),
        (exported("flink-jobmanager"), "no Service has the name"),
        (plain.clone(), "no Service has the name"),
    ] {
        assert_finding("MA018", &[("flink.yaml", &text)], expected);
    }
}

#[test]
fn old_addresses_of_apache_have_no_old_releases() {
    const FLINK: &str = "flink/$NAME/$NAME-bin-scala_2.12.tgz";

    for (address, expected) in [
        (
            format!("www.apache.org/dist/{FLINK}"),
            "Flink 1.14.0 has been replaced",
        ),
        (
            format!("www-eu.apache.org/dist/{FLINK}"),
            "Flink 1.14.0 has been replaced",
        ),
        (format!("archive.apache.org/dist/{FLINK}"), ""),
        (format!("www.apache.org/dyn/closer.lua/{FLINK}"), ""),
    ] {
        let script = format!("NAME=flink-1.14.0\nwget https://{address}\n");
        assert_finding("MA036", &[("install.sh", &script)], expected);
    }

    for (version, expected) in [("3.2.1", "Hadoop"), ("3.3.0", "Hadoop"), ("3.3.6", "")] {
        let dockerfile = format!(
            "FROM flink:1.20.1\nRUN wget https://dlcdn.apache.org/hadoop/common/hadoop-{version}/hadoop-{version}.tar.gz\n"
        );
        assert_finding("MA027", &[("Dockerfile", &dockerfile)], expected);
    }
}

#[test]
fn a_chmod_of_a_jar_does_not_help_a_script() {
    let compose = cluster("init: true").replacen("image: flink:1.20.1", "build: .", 1);

    for (files, expected) in [
        ("$FLINK_HOME/lib/*.jar", "not executable"),
        ("/a.jar /start.sh", ""),
        ("/a.jar \\\n  /*", ""),
        ("/a.jar && chmod +x /start.sh", ""),
        ("$FILES", ""),
    ] {
        let dockerfile = format!(
            "FROM flink:1.20.1\nCOPY start.sh /\nRUN chmod 755 {files}\nENTRYPOINT [\"/start.sh\"]\n"
        );
        let script = "#!/bin/sh\nexec /docker-entrypoint.sh \"$@\"\n";
        let files = [
            ("compose.yaml", compose.as_str()),
            ("Dockerfile", &dockerfile),
            ("start.sh", script),
        ];
        assert_finding("MA017", &files, expected);
    }
}

#[test]
fn no_variable_turns_on_high_availability() {
    for (variables, expected) in [
        (
            "HIGH_AVAILABILITY=zookeeper",
            "set `high-availability.type` and the other options",
        ),
        ("FLINK_HIGH_AVAILABILITY_TYPE=zookeeper", "has no effect"),
        ("HIGH_AVAILABILITY=NONE", ""),
        ("HIGH_AVAILABILITY=false", ""),
        (
            "HIGH_AVAILABILITY=zookeeper, 'FLINK_PROPERTIES=high-availability.type: zookeeper'",
            "",
        ),
    ] {
        let compose = cluster(&format!("environment: [{ADDRESS}, {variables}]"));
        assert_finding("XF006", &[("compose.yaml", &compose)], expected);
    }
}

#[test]
fn a_dockerfile_is_no_context() {
    let compose = cluster("init: true").replacen("image: flink:1.20.1", "build: Dockerfile", 1);
    let files = [
        ("compose.yaml", compose.as_str()),
        ("Dockerfile", "FROM flink:1.20.1\n"),
    ];
    assert_finding("MA020", &files, "Dockerfile is a file, and not a directory");
}

#[test]
fn an_env_file_must_exist_or_be_explained() {
    const MISSING: &str = "flink.env is not in the repository";
    const PAGE: (&str, &str) = ("README.md", "Run `docker compose up`.\n");

    for (entry, other_file, expected) in [
        ("flink.env", PAGE, MISSING),
        ("\n      - ./flink.env", PAGE, MISSING),
        ("[{path: flink.env, required: false}]", PAGE, ""),
        ("${STAGE}.env", PAGE, ""),
        ("flink.env # with your keys", PAGE, ""),
        ("flink.env", ("flink.env", "A=b\n"), ""),
        ("flink.env", ("flink.env.example", "A=b\n"), ""),
        ("flink.env", ("example.env", "A=b\n"), ""),
        ("stack.env", PAGE, ""),
        ("flink.env", (".gitignore", "*.env\n"), ""),
        (
            "flink.env",
            ("docs/setup.md", "Write your keys into flink.env.\n"),
            "",
        ),
        ("flink.env", ("compose.override.yaml", "services: {}\n"), ""),
    ] {
        let compose = cluster(&format!("env_file: {entry}"));
        assert_finding("MA020", &[("compose.yaml", &compose), other_file], expected);
    }
}

#[test]
fn the_images_have_no_cdc_for_mongodb_and_sql_server() {
    for connector in ["mongodb-cdc", "sqlserver-cdc"] {
        let sql = format!("CREATE TABLE birds (id INT) WITH ('connector' = '{connector}');\n");
        let compose = cluster("volumes: ['./birds.sql:/birds.sql']");
        let files = [("compose.yaml", compose.as_str()), ("birds.sql", &sql)];
        assert_finding("MA025", &files, &format!("flink-sql-connector-{connector}"));
    }
}

#[test]
fn jobs_are_checked_if_a_script_starts_the_job_manager() {
    const SQL: &str = "CREATE TABLE birds (id INT) WITH ('connector' = 'jdbc', 'url' = 'jdbc:postgresql://localhost:5432/birds');\n";

    let compose = cluster("volumes: ['./start.sh:/start.sh', './birds.sql:/birds.sql']")
        .replace("command: jobmanager", "command: bash /start.sh")
        + "  postgres:\n    image: postgres:16\n    ports: ['5432:5432']\n";
    let script = "/docker-entrypoint.sh jobmanager &\nsql-client.sh -f /birds.sql\nwait\n";
    let files = [
        ("compose.yaml", compose.as_str()),
        ("start.sh", script),
        ("birds.sql", SQL),
    ];
    assert_finding("MA035", &files, "postgres:5432");
}

#[test]
fn a_script_must_replace_the_very_placeholder() {
    let options = "jobmanager.rpc.address: boss\ntaskmanager.host: WORKER_IP\n";

    for (name, script) in [
        (
            "deploy.py",
            "open('flink-conf.yaml').read().replace('NAME', ip)\n",
        ),
        ("deploy.sh", "sed -i \"s/NAME\\b/$IP/\" flink-conf.yaml\n"),
        ("deploy.sh", "sed -i \"s/NAME/$IP/\" flink-conf.yaml\n"),
    ] {
        for (placeholder, expected) in [("WORKER_IP", ""), ("WORKER_IP_LIST", "MA011")] {
            let script = script.replace("NAME", placeholder);
            let files = [
                ("flink-conf.yaml", options),
                ("workers", "a\nb\n"),
                (name, &script),
            ];
            assert_finding("MA011", &files, expected);
        }
    }
}

const CHART: (&str, &str) = (
    "chart/Chart.yaml",
    "apiVersion: v2\nname: wren\nversion: 1.0.0\n",
);

#[test]
fn a_template_needs_the_map_of_a_value() {
    const MISSING: &str = "values.yaml has no `flink.tuning`";
    const READS_KEY: &str = "{{ .Values.flink.tuning.directory }}";
    const PAGE: (&str, &str) = ("README.md", "A chart for Flink, without tuning.\n");

    for (action, other_file, expected) in [
        (READS_KEY, PAGE, MISSING),
        ("{{ .Values.flink.directory }}", PAGE, ""),
        (
            READS_KEY,
            ("README.md", "| `flink.tuning` | needed |\n"),
            "",
        ),
        (
            READS_KEY,
            (
                "main.tf",
                "values = yamlencode({ flink = { tuning = {} } })\n",
            ),
            "",
        ),
        (
            READS_KEY,
            ("stages/prod.yaml", "flink:\n  tuning: {directory: /}\n"),
            "",
        ),
        (
            READS_KEY,
            (
                "install.sh",
                "helm install a chart --set flink.tuning.directory=/\n",
            ),
            "",
        ),
    ] {
        let template = pod("taskmanager", &format!("workingDir: '{action}'"));
        let files = [
            CHART,
            ("chart/values.yaml", "flink: {slots: 2}\n"),
            ("chart/templates/pod.yaml", &template),
            other_file,
        ];
        assert_finding("CF021", &files, expected);
    }
}

#[test]
fn each_unread_option_is_marked() {
    let directory = repository(&[
        CHART,
        (
            "chart/values.yaml",
            "flink:\n  heap_mb: 256\n  state.backend.type: rocksdb\n  parallelism.default: 2\n",
        ),
        ("chart/templates/NOTES.txt", "{{ .Values.flink.heap_mb }}"),
    ]);
    let run = validate(directory.path(), &["chart/values.yaml"]);
    assert!(run.stdout.contains("not read either"), "{}", run.stdout);
}

#[test]
fn a_relative_program_needs_the_working_directory_of_flink() {
    const NOT_FOUND: &str = "write `/opt/flink/bin/sql-client.sh`";
    const CLIENT: &str = "  client:\n    build: .\n    command: bin/sql-client.sh\n";
    const WAITING: &str = "  client:\n    build: .\n    command: sleep infinity\n";
    const EXEC: &str = "docker compose exec client ./bin/sql-client.sh\n";

    for (steps, service, script, expected) in [
        ("WORKDIR /app", CLIENT, "", NOT_FOUND),
        ("WORKDIR /app", WAITING, EXEC, NOT_FOUND),
        (
            "WORKDIR /app\nRUN echo flink",
            WAITING,
            "docker compose exec client bin/flink run /a.jar\n",
            "write `/opt/flink/bin/flink`",
        ),
        (
            "WORKDIR /app",
            WAITING,
            &EXEC.replace("exec", "exec -w /opt/flink"),
            "",
        ),
        ("WORKDIR /app", &CLIENT.replace("bin/", ""), "", ""),
        (
            "WORKDIR /app",
            &format!("{CLIENT}    working_dir: /opt/flink\n"),
            "",
            "",
        ),
        (
            "WORKDIR /app",
            &format!("{CLIENT}    volumes: ['/srv/flink:/app']\n"),
            "",
            "",
        ),
        ("WORKDIR /app\nWORKDIR $FLINK_HOME", CLIENT, "", ""),
        ("WORKDIR \"/opt/flink\"", CLIENT, "", ""),
        ("WORKDIR /app\nCOPY bin/* /app/bin/", CLIENT, "", ""),
        ("WORKDIR /app\nADD flink.tgz /app", CLIENT, "", ""),
        ("WORKDIR /app\nRUN ln -s /opt/flink/bin .", CLIENT, "", ""),
        ("WORKDIR /app\nENTRYPOINT [\"/start\"]", CLIENT, "", ""),
    ] {
        let compose = cluster("init: true") + service;
        let dockerfile = format!("FROM flink:1.20.1\n{steps}\n");
        let files = [
            ("compose.yaml", compose.as_str()),
            ("Dockerfile", &dockerfile),
            ("sql.sh", script),
        ];
        assert_finding("MA026", &files, expected);
    }
}

#[test]
fn the_image_of_bitnami_does_not_set_the_addresses_of_an_unused_file() {
    let text = "services:\n  boss:\n    image: bitnamilegacy/flink:1.20.1\n    environment: [FLINK_MODE=jobmanager]\n";
    let files = [
        ("compose.yaml", text),
        ("flink-conf.yaml", "jobmanager.bind-host: 0.0.0.0\n"),
    ];
    let run = validate(repository(&files).path(), &["--recursive", "."]);

    assert!(
        run.stdout.contains("starts Flink without this file"),
        "{}",
        run.stdout
    );
    assert!(
        !run.stdout.contains("sets the same options"),
        "{}",
        run.stdout
    );
}

#[test]
fn the_way_from_bitnami_to_flinks_image_keeps_its_jars() {
    for (target, help) in [
        (
            "/opt/flink/lib",
            "as its argument, and move the volume from /opt/flink/lib to /opt/flink/lib/extra;",
        ),
        ("/jars", "as its argument; or remove"),
    ] {
        let text = format!(
            "services:\n  boss: {{image: 'bitnamilegacy/flink:1.20.1', command: jobmanager, volumes: ['./jars:{target}']}}\n"
        );
        assert_finding("MA017", &[("compose.yaml", &text)], help);
    }
}
