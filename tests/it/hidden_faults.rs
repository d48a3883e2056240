//! Faults that another fault, another file or another way to write the same thing used to hide.

use crate::field_samples::severities;
use crate::given_files::{repository, validate};
use crate::support::fctl;
use std::process::Command;

const NONE: [&str; 0] = [];
pub(crate) const GIT: (&str, &str) = (".git/HEAD", "");

/// A value with the form of a generated secret.
const KEY: &str = "q7Lx2Vb9Tn4Rc8Wd1Zk5";

/// A JobManager and a TaskManager. Both get the lines of `shared`.
pub(crate) fn cluster(shared: &str) -> String {
    let service = |role: &str| {
        let lines = shared.replace('\n', "\n    ");
        format!("  {role}:\n    image: flink:1.18.1\n    command: {role}\n    {lines}\n")
    };
    format!(
        "services:\n{}{}",
        service("jobmanager"),
        service("taskmanager")
    )
}

pub(crate) fn with_options(options: &str, others: &str) -> String {
    cluster(&format!(
        "environment: {{FLINK_PROPERTIES: \"jobmanager.rpc.address: jobmanager\\n{options}\"}}\n{others}"
    ))
}

pub(crate) fn in_compose(rule: &str, compose: &str, others: &[(&str, &str)]) -> Vec<String> {
    severities(rule, &[&[GIT, ("compose.yaml", compose)], others].concat())
}

#[test]
fn a_link_in_a_page_merges_no_files() {
    let with_page = |line| in_compose("XF009", &cluster(""), &[("README.md", line)]);
    assert_eq!(with_page("See [compose.yaml](compose.yaml)."), ["error"]);
    assert_eq!(
        with_page("docker compose -f compose.yaml -f site.yaml up"),
        NONE
    );
}

#[test]
fn another_file_defines_no_name_for_a_file_that_is_used_alone() {
    let compose = with_options("", "depends_on: [broker]");
    let check = |name, script| {
        let broker = ("broker.yaml", "services:\n  broker:\n    image: broker\n");
        severities("MA020", &[(name, &compose), broker, ("up.sh", script)])
    };

    assert_eq!(
        check("flink.yaml", "docker compose -f flink.yaml up"),
        ["error"]
    );
    assert_eq!(
        check("flink.yaml", "docker compose -f flink.yaml $BASE up"),
        NONE
    );
    assert_eq!(check("compose.yaml", ""), NONE);
}

#[test]
fn a_dockerfile_has_only_comments() {
    let built = with_options("", "").replace("image: flink:1.18.1", "build: .");
    let with_dockerfile = |text| in_compose("MA020", &built, &[("Dockerfile", text)]);
    assert_eq!(with_dockerfile("# FROM flink:1.18.1\n"), ["error"]);
    assert_eq!(with_dockerfile("FROM flink:1.18.1\n"), NONE);
}

#[test]
fn docker_compose_refuses_the_file_of_an_old_flink_too() {
    let old = cluster("container_name: flink").replace("1.18.1", "1.7.2");
    assert_eq!(in_compose("MA020", &old, &[]), ["error"]);
    assert_eq!(in_compose("XF009", &old, &[]), ["error"]);
}

#[test]
fn other_commands_start_the_same_process() {
    let compose = with_options("state.checkpoints.dir: file:///state", "");
    for command in [
        "jobmanager.sh start-foreground",
        "bash -lc '/docker-entrypoint.sh jobmanager'",
        "sh -c 'cp a.jar lib/ 2>/dev/null || true && /docker-entrypoint.sh jobmanager'",
        "sh -c 'if [ ! -f a.jar ]; then wget a.jar; fi; /docker-entrypoint.sh jobmanager'",
    ] {
        let changed = compose
            .replace("command: jobmanager", &format!("command: {command}"))
            .replace(
                "state.check",
                "execution.checkpointing.interval: 1 min\\nstate.check",
            );
        assert_eq!(in_compose("HA007", &changed, &[]), ["warning"], "{command}");
    }
}

#[test]
fn a_job_is_mounted_where_flink_does_not_look() {
    let check = |target: &str| {
        let compose = with_options("", &format!("volumes: [./jobs:{target}]"));
        let application = compose.replace("command: jobmanager", "command: standalone-job");
        in_compose("MA017", &application, &[("jobs/a.jar", "")])
    };
    assert_eq!(check("/jobs"), ["error"]);
    assert_eq!(check("/opt/flink/usrlib"), NONE);
    assert_eq!(check("$JOBS"), NONE);
}

#[test]
fn a_file_far_below_the_compose_file_names_an_unknown_host() {
    const PATH: &str = "a/b/c/d/flink-conf.yaml";

    let compose = cluster(&format!(
        "volumes: [./{PATH}:/opt/flink/conf/flink-conf.yaml]"
    ));
    let check = |name: &str| {
        let file = format!("jobmanager.rpc.address: {name}\n");
        in_compose("XF009", &compose, &[(PATH, &file)])
    };
    assert_eq!(check("old-jobmanager"), ["error"]);
    assert_eq!(check("jobmanager"), NONE);
    assert_eq!(check("shop-jobmanager-1"), NONE);

    let renamed = compose.replace(
        "command: jobmanager",
        "command: jobmanager\n    hostname: $HOST",
    );
    let file = (PATH, "jobmanager.rpc.address: old-jobmanager\n");
    assert_eq!(in_compose("XF009", &renamed, &[file]), NONE);
}

#[test]
fn a_variable_has_a_generated_secret() {
    let check = |variable: &str| {
        let compose = cluster(&format!("environment: [{variable}]"));
        in_compose("KY006", &compose, &[])
    };
    assert_eq!(check(&format!("AWS_SECRET_ACCESS_KEY={KEY}")), ["warning"]);
    assert_eq!(check(&format!("AWS_ACCESS_KEY_ID={KEY}")), NONE);
    assert_eq!(check(&format!("TOKEN_ADDRESS={KEY}")), NONE);
    assert_eq!(check("DB_PASSWORD=MyLongPassword2024"), NONE);

    let own_server =
        format!("  db:\n    image: postgres\n    environment:\n      POSTGRES_PASSWORD: {KEY}\n");
    let compose = cluster(&format!("environment: [DB_PASSWORD={KEY}]")) + &own_server;
    assert_eq!(in_compose("KY006", &compose, &[]), NONE);
}

#[test]
fn an_env_file_that_git_tracks_has_a_secret() {
    let text = format!("SAMPLE_TOKEN={KEY}EXAMPLE\nAPI_TOKEN='{KEY}'\n");
    let directory = repository(&[
        ("compose.yaml", &cluster("env_file: job.env")),
        ("job.env", &text),
        ("old/job.env", ""),
    ]);
    let after_git = |args: &[&str]| {
        let git = Command::new("git")
            .args(args)
            .env_clear()
            .current_dir(directory.path())
            .output();
        assert!(git.expect("git is installed").status.success());
        validate(directory.path(), &["-r", "."]).stdout
    };

    assert!(!after_git(&["init"]).contains("KY006"));
    assert!(!after_git(&["add", "old"]).contains("KY006"));
    let report = after_git(&["add", "job.env"]);
    assert!(
        report.contains("`API_TOKEN` in job.env") && !report.contains(KEY),
        "{report}"
    );
}

#[test]
fn no_format_shows_the_secret_of_a_variable() {
    let compose = cluster(&format!("environment:\n  - DB_PASSWORD={KEY}"));
    let directory = repository(&[("compose.yaml", &compose)]);

    for format in ["text", "json", "sarif", "github", "junit"] {
        let args = ["validate", "-rv", ".", "--format", format];
        let output = fctl(args).dir(directory.path()).run().stdout;
        assert!(
            output.contains("KY006") && !output.contains(KEY),
            "{output}"
        );
    }
}

/// A job in Java with these further calls.
fn job(calls: &str) -> String {
    format!("var env = StreamExecutionEnvironment.getExecutionEnvironment();\n{calls}\n")
}

#[test]
fn the_code_of_a_job_names_the_directory() {
    let check = |rule, volumes: &str, directory: &str| {
        let code = job(&format!(
            "env.enableCheckpointing(900);\nconfig.setCheckpointStorage({directory});"
        ));
        let compose = with_options("", volumes) + "volumes: {state: }\n";
        in_compose(rule, &compose, &[("Job.java", &code)])
    };

    let (literal, shared) = ("\"file:///state/a\"", "volumes: [state:/state]");
    assert_eq!(check("CP010", "", literal), ["warning"]);
    assert_eq!(check("CP010", shared, literal), NONE);
    assert_eq!(check("CP011", shared, literal), ["warning"]);
    assert_eq!(check("CP010", "volumes: [state:$STATE]", literal), NONE);
    for unknown in [
        "\"file:///state/\" + name",
        "System.getProperty(\"dir\", \"file:///state\")",
        "\"file:///D:/state\"",
        "\"file:///state\");\nelse config.setCheckpointStorage(bucket",
    ] {
        assert_eq!(check("CP010", "", unknown), NONE, "{unknown}");
    }
}

#[test]
fn a_job_of_another_project_and_a_comment_name_no_directory() {
    let calls = "env.enableCheckpointing(900);\nconfig.setCheckpointStorage(\"file:///state\");";
    let compose = with_options("", "");
    let check = |name, code: &str| {
        severities(
            "CP010",
            &[GIT, (name, &compose), ("b/Job.java", &job(code))],
        )
    };

    assert_eq!(check("docker/compose.yaml", calls), ["warning"]);
    assert_eq!(check("a/compose.yaml", calls), NONE);
    assert_eq!(check("b/compose.yaml", &format!("/*\n{calls}\n*/")), NONE);
}

#[test]
fn checkpoints_that_nobody_needs_are_an_info() {
    let volume = with_options(
        "state.checkpoints.dir: file:///state",
        "volumes: [state:/state]",
    );
    let volume = volume + "volumes: {state: }\n";
    let with_job = |calls| in_compose("CP011", &volume, &[("Job.java", &job(calls))]);
    assert_eq!(with_job(""), ["info"]);
    assert_eq!(with_job("env.enableCheckpointing(900);"), ["warning"]);
    assert_eq!(in_compose("CP011", &volume, &[]), ["warning"]);
    let script = (
        "run.sh",
        "flink run -Dexecution.checkpointing.interval=9s a.jar",
    );
    assert_eq!(
        in_compose("CP011", &volume, &[("Job.java", &job("")), script]),
        ["warning"]
    );

    let interval = "execution.checkpointing.interval: 1 min\\nstate.backend: ";
    let with_backend = |name| {
        in_compose(
            "CP001",
            &with_options(&format!("{interval}{name}"), ""),
            &[],
        )
    };
    assert_eq!(with_backend("hashmap"), ["info"]);
    assert_eq!(with_backend("rocksdb"), ["warning"]);
}

#[test]
fn an_unused_file_that_nobody_misses_is_an_info() {
    let options = "jobmanager.rpc.address: jobmanager\nstate.backend: rocksdb\n";
    let files = [
        ("conf/flink-conf.yaml", options),
        ("used/flink-conf.yaml", options),
    ];
    let copy = cluster("volumes: [./used/flink-conf.yaml:/opt/flink/conf/flink-conf.yaml]");
    assert_eq!(in_compose("CF013", &copy, &files), ["info"]);

    let switched_off = cluster("# volumes: [./conf:/opt/flink/conf]");
    assert_eq!(in_compose("CF013", &switched_off, &files[..1]), ["info"]);
    let other_file = cluster("# volumes: [./log.properties:/opt/flink/conf/log4j.properties]");
    assert_eq!(in_compose("CF013", &other_file, &files[..1]), ["warning"]);
}

#[test]
fn harmless_lines_of_a_plain_file_are_infos() {
    let check = |rule, name, text| severities(rule, &[(name, text)]);
    let plain = "flink-conf.yaml";

    let repeated = "jobmanager.rpc.address: lead\njobmanager.host: lead\n";
    assert_eq!(check("KY001", plain, repeated), ["info"]);
    let old_sizes = "jobmanager.heap.size: 512m\ntaskmanager.heap.size: 256m\n";
    assert_eq!(check("KY008", plain, old_sizes), ["info"]);
    let in_lab = "s3.endpoint: http://192.168.7.2:9000\ns3.secret-key: summer-lab\n";
    assert_eq!(check("KY006", plain, in_lab), ["info"]);
    assert_eq!(
        check("KY004", "target/classes/flink-conf.yaml", "rest.port: x\n"),
        ["info"]
    );
}

/// A Deployment of one process with the image `image`. `fields` are those of its container.
fn pod(role: &str, image: &str, fields: &str) -> String {
    format!(
        "apiVersion: apps/v1
kind: Deployment
metadata: {{name: {role}}}
spec:
  selector: {{matchLabels: {{role: {role}}}}}
  template:
    metadata: {{labels: {{role: {role}}}}}
    spec:
      volumes: [{{name: conf, configMap: {{name: options}}}}]
      containers: [{{name: flink, image: '{image}', args: [{role}], {fields}}}]
"
    )
}

/// The severities of a rule for two pods, their ConfigMap, and a Service with the name `lead`.
fn in_pods(rule: &str, image: &str, fields: &str, option: &str) -> Vec<String> {
    let config_map = format!(
        "apiVersion: v1\nkind: ConfigMap\nmetadata: {{name: options}}\ndata:\n  flink-conf.yaml: |\n    {option}\n"
    );
    let service = "apiVersion: v1\nkind: Service\nmetadata: {name: lead}\n\
        spec: {selector: {role: jobmanager}, ports: [{name: rpc, port: 6123}]}\n";
    let pods = ["jobmanager", "taskmanager"].map(|role| pod(role, image, fields));

    let apart = [
        ("map.yaml", &*config_map),
        ("lead.yaml", service),
        ("pods.yaml", &pods.join("---\n")),
    ];
    let together = apart.map(|(_, text)| text).join("---\n");
    let found = severities(rule, &apart);
    assert_eq!(
        severities(rule, &[("all.yaml", &together)]),
        found,
        "in one file"
    );
    found
}

#[test]
fn a_config_map_reaches_the_pods_in_other_ways() {
    let variable = "env: [{name: FLINK_PROPERTIES, valueFrom: {configMapKeyRef: {name: options, key: flink-conf.yaml}}}]";
    let directory = "env: [{name: FLINK_CONF_DIR, value: /etc/flink}], \
        volumeMounts: [{name: conf, mountPath: /etc/flink/flink-conf.yaml, subPath: flink-conf.yaml}]";
    for fields in [variable, directory] {
        let found = in_pods(
            "MA018",
            "flink:1.18.1",
            fields,
            "jobmanager.rpc.address: other",
        );
        assert_eq!(found, ["error"], "{fields}");
    }

    // The start script adds the variable to the file of the image, which has the sizes.
    let on_s3 = "state.checkpoints.dir: s3://state/a";
    assert_eq!(
        in_pods("XF004", "flink:2.0.0", variable, on_s3),
        ["warning"]
    );
    assert_eq!(in_pods("CF013", "flink:2.0.0", variable, on_s3), NONE);
    assert_eq!(in_pods("KY008", "flink:1.18.1", variable, on_s3), NONE);
}

#[test]
fn the_latest_image_hides_no_fault_of_a_service() {
    let mount = "volumeMounts: [{name: conf, mountPath: /opt/flink/conf}]";
    let found = in_pods(
        "MA018",
        "flink:latest",
        mount,
        "jobmanager.rpc.address: other",
    );
    assert_eq!(found, ["error"]);
}

#[test]
fn a_task_manager_has_no_web_port() {
    let check = |role| {
        let text = pod(
            role,
            "flink:1.18.1",
            "livenessProbe: {httpGet: {port: 8081}}",
        );
        severities("MA019", &[("pod.yaml", &text)])
    };
    assert_eq!(check("taskmanager"), ["error"]);
    assert_eq!(check("jobmanager"), NONE);
}

#[test]
fn the_base_of_an_own_image_lacks_a_plugin() {
    let variable = "env: [{name: ENABLE_BUILT_IN_PLUGINS, value: flink-s3-fs-presto-1.18.0.jar}]";
    let text = pod("jobmanager", "shop/flink-job:3", variable);
    let check = |dockerfile| {
        severities(
            "MA015",
            &[GIT, ("pod.yaml", &text), ("Dockerfile", dockerfile)],
        )
    };

    assert_eq!(check("FROM flink:1.18\n"), ["warning"]);
    assert_eq!(check("ARG V=1.18\nFROM flink:$V\n"), NONE);
    assert_eq!(check("FROM flink:1.18.0\n"), NONE);
    assert_eq!(check("FROM flink:1.20.1\n"), NONE);
    assert_eq!(check("FROM flink:1.18\nCOPY a.jar /opt/flink/opt/\n"), NONE);
}

#[test]
fn a_placeholder_in_braces_is_no_map() {
    let text = pod("jobmanager", "flink:1.18.1", "").replace("[jobmanager]", "{arguments}");
    assert_eq!(severities("KY009", &[("pod.yaml", &text)]), NONE);
}

#[test]
fn a_placeholder_makes_the_yaml_invalid() {
    let check = |start: &str| {
        let text =
            pod("jobmanager", "flink:1.18.1", "") + &format!("      nodeName: {start}.example\n");
        severities(
            "CF021",
            &[("pod.yaml", &text.replace("'flink:1.18.1'", "flink"))],
        )
    };
    assert_eq!(check("{ NODE NAME }"), NONE);
    assert_eq!(check("{a: b}"), ["error"]);
}

#[test]
fn the_directory_of_an_ignored_file_is_no_fault() {
    let volumes = "volumes: [./flink-conf.yaml:/opt/flink/conf/flink-conf.yaml, state:/state]";
    let compose = cluster(volumes) + "volumes: {state: }\n";
    let file = [("flink-conf.yaml", "state.checkpoints.dir: file:///state\n")];
    assert_eq!(in_compose("CP011", &compose, &file), ["warning"]);
    assert_eq!(
        in_compose("CP011", &compose.replace("1.18.1", "latest"), &file),
        ["info"]
    );
}

#[test]
fn the_file_of_the_sql_client_lacks_nothing() {
    let client = "  client:\n    image: flink:1.18.1\n    command: bin/sql-client.sh\n    \
        volumes: [./flink-conf.yaml:/opt/flink/conf/flink-conf.yaml]\n";
    let file = [("flink-conf.yaml", "state.checkpoint-storage: filesystem\n")];
    let found = in_compose("CP005", &(with_options("", "") + client), &file);
    assert!(found.iter().all(|severity| severity == "info"), "{found:?}");

    let for_cluster = cluster("volumes: [./flink-conf.yaml:/opt/flink/conf/flink-conf.yaml]");
    assert_eq!(in_compose("CP005", &for_cluster, &file), ["error"]);
}

#[test]
fn a_third_slash_hides_the_name_node() {
    let check = |uri: &str| {
        let text = format!("state.checkpoints.dir: {uri}/flink\n");
        severities("XF003", &[("flink-conf.yaml", &text)])
    };
    assert_eq!(check("hdfs:///namenode:9000"), ["warning"]);
    assert_eq!(check("hdfs://namenode:9000"), NONE);
    assert_eq!(check("hdfs:///namenode"), NONE);
}

#[test]
fn an_image_from_a_variable_can_lack_a_plugin() {
    let with = |image, variables| {
        let compose = with_options("state.checkpoints.dir: s3://wren/a", "");
        in_compose(
            "XF004",
            &compose.replace("flink:1.18.1", image),
            &[(".env", variables)],
        )
    };
    assert_eq!(with("${IMAGE:-flink:1.18.1}", ""), ["warning"]);
    assert_eq!(
        with("${FLINK_IMAGE}", "FLINK_IMAGE=flink:1.18.1"),
        ["warning"]
    );
    assert_eq!(
        with("${IMAGE:-flink:1.18.1}", "IMAGE=wren/flink:1.18.1"),
        NONE
    );
    assert_eq!(with("${IMAGE:-flink:1.18.1}", "# IMAGE=wren"), NONE);
    assert_eq!(with("${IMAGE:-flink}", ""), NONE);
}

#[test]
fn a_variable_can_name_the_plugin() {
    let compose = with_options("state.checkpoints.dir: s3://wren/a", "")
        .replace("{FLINK", "{ENABLE_BUILT_IN_PLUGINS: '${JAR}', FLINK");
    assert_eq!(in_compose("XF004", &compose, &[]), NONE);
}

#[test]
fn the_source_of_a_volume_can_have_a_colon() {
    for source in ["${NEST:-/srv}", "${NEST:?missing}", "C:\\nest", "C:/nest"] {
        let options =
            "execution.checkpointing.interval: 1min\\nstate.checkpoints.dir: file:///nest/a";
        let compose = with_options(options, &format!("volumes: ['{source}:/nest']"));
        assert_eq!(in_compose("HA007", &compose, &[]), NONE, "{source}");
    }
}
