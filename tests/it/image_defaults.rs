//! What a container gets from Flink's image: the options in its file, its start script and its version.

use crate::field_samples::severities;
use crate::given_files::{repository, validate};
use crate::hidden_faults::{GIT, cluster, in_compose, with_options};
use serde_json::Value;

const NONE: [&str; 0] = [];

/// A pod of the JobManager with these options. `fields` are further fields of its container.
fn pod(image: &str, options: &str, fields: &str) -> String {
    format!(
        "apiVersion: v1\nkind: Pod\nmetadata: {{name: wren}}\nspec:\n  containers:\n  - {{name: main, image: '{image}', \
         args: [jobmanager], env: [{{name: FLINK_PROPERTIES, value: '{options}'}}], {fields}}}\n"
    )
}

fn first_finding(rule: &str, files: &[(&str, &str)]) -> Value {
    let directory = repository(&[files, &[GIT]].concat());
    let report = validate(directory.path(), &["--recursive", "--select", rule, "."]).json();
    report["diagnostics"][0].clone()
}

#[test]
fn a_size_conflicts_with_that_of_the_image() {
    const SIZE: &str = "taskmanager.memory.flink.size: 2g";
    let check = |options: &str| in_compose("KY008", &with_options(options, ""), &[]);
    assert_eq!(check(SIZE), ["error"]);
    assert_eq!(check("taskmanager.memory.flink.size: 1g"), NONE);

    let compose = with_options(SIZE, "");
    let total = "taskmanager.memory.process.size: 2561m";
    assert_eq!(
        first_finding("KY008", &[("compose.yaml", &compose)])["help"],
        format!("add `{total}`, or delete `taskmanager.memory.flink.size`")
    );
    assert_eq!(check(&format!("{SIZE}\\n{total}")), NONE);

    // Another image, or another file, can have another total size.
    let own_image = compose.replace("flink:1.18.1", "wren/flink:1.18.1");
    let own_file = with_options(SIZE, "volumes: ['/srv/conf:/opt/flink/conf']");
    for compose in [own_image, own_file] {
        assert_eq!(in_compose("KY008", &compose, &[]), NONE, "{compose}");
    }
}

/// Only Flink's native mode on Kubernetes takes this option for the size of the whole process.
#[test]
fn the_old_heap_size_of_a_pod_is_its_heap() {
    let limit = "resources: {limits: {memory: 1Gi}}";
    let pod = pod("flink:1.15.4", "jobmanager.heap.size: 256m", limit);
    assert_eq!(severities("KY008", &[("pod.yaml", &pod)]), NONE);

    let finding = first_finding("MA016", &[("pod.yaml", &pod)]);
    let message = finding["message"].as_str().expect("a text");
    assert!(message.contains("1600m"), "{message}");
}

#[test]
fn a_job_needs_flink_1() {
    const IMPORT: &str = "import org.apache.flink.api.java.DataSet;\n";
    let job = format!("{IMPORT}class Sums {{ DataSet<Long> all; }}\n");
    let latest = cluster("").replace("flink:1.18.1", "flink");
    let check = |compose: &str, job: &str, page: &str| {
        in_compose(
            "MA024",
            compose,
            &[("a/Sums.java", job), ("README.md", page)],
        )
    };

    assert_eq!(check(&latest, &job, ""), ["warning"]);
    assert_eq!(check(&cluster(""), &job, ""), NONE);
    assert_eq!(check(&latest, IMPORT, ""), NONE);
    assert_eq!(check(&latest, &job, "docker run flink:1.17"), NONE);

    let pod = pod("apache/flink:latest", "rest.port: 8081", "");
    let files = [GIT, ("k8s/pod.yaml", &pod), ("a/Sums.java", &job)];
    assert_eq!(severities("MA024", &files), ["warning"]);
    for other in [
        (
            "k8s/kustomization.yaml",
            "images: [{name: apache/flink, newTag: 1.20.1}]",
        ),
        ("b/pom.xml", "<flink.version>2.1.0</flink.version>"),
    ] {
        assert_eq!(severities("MA024", &[&files[..], &[other]].concat()), NONE);
    }
}

#[test]
fn a_compose_file_runs_another_job() {
    let job = "class Sums { void main() {\n env.enableCheckpointing(9);\n config.setCheckpointStorage(\"file:///srv/state\");\n} }";
    let check = |class: &str| {
        let client = format!(
            "  client:\n    image: flink:1.18.1\n    command: flink run -c {class} a.jar\n"
        );
        in_compose(
            "CP010",
            &(with_options("", "") + &client),
            &[("Sums.java", job)],
        )
    };
    assert_eq!(check("example.Sums"), ["warning"]);
    assert_eq!(check("example.Other"), NONE);
}

#[test]
fn an_old_image_runs_a_script_as_root() {
    let compose = "services:\n  one:\n    build: .\n    volumes: ['state:/state']\n    command: \
        /opt/flink/bin/standalone-job.sh start-foreground -Dstate.checkpoints.dir=file:///state\nvolumes: {state: }\n";
    let check = |dockerfile| in_compose("CP011", compose, &[("Dockerfile", dockerfile)]);
    assert_eq!(check("FROM flink:1.10.0\n"), NONE);
    assert_eq!(check("FROM flink:1.18.1\n"), ["warning"]);
}

#[test]
fn commands_that_bring_no_jars_of_flink() {
    let compose = with_options("", "volumes: ['./lib:/opt/flink/lib']");
    let check = |script| in_compose("MA017", &compose, &[("notes.sh", script)]);
    assert_eq!(check("docker cp one:/opt/flink/conf ."), ["error"]);
    assert_eq!(check("docker cp one:/opt/flink/lib ."), NONE);

    let mount = "volumeMounts: [{name: lib, mountPath: /opt/flink/lib}]";
    let check = |line: &str| {
        let others = format!(
            "  volumes: [{{name: lib, emptyDir: {{}}}}]\n  initContainers:\n  \
             - {{name: a, image: busybox, command: [sh, -c, \"wget http://a/b.jar\\n{line}\"]}}\n"
        );
        let pod = pod("flink:1.20.1", "rest.port: 8081", mount) + &others;
        severities("MA017", &[("pod.yaml", &pod)])
    };
    assert_eq!(check("ls *.jar"), ["error"]);
    assert_eq!(check("cp /jars/*.jar ."), NONE);
}

#[test]
fn a_variable_that_flink_reads_has_the_size() {
    let check = |others: &str| {
        let variables = format!("environment: {{TASK_MANAGER_HEAP_SIZE: 1g, {others}}}");
        in_compose("XF006", &cluster(&variables), &[])
    };
    assert_eq!(check(""), ["warning"]);
    assert_eq!(check("FLINK_TM_HEAP: 1g"), NONE);
}

#[test]
fn options_without_effect_stop_no_process() {
    let properties = "jobmanager.rpc.address: other\\ntaskmanager.memory.process.size: 100m";
    let service = |role: &str, properties: &str| {
        format!(
            "  {role}:\n    image: flink:1.18.1\n    command: {role}\n    volumes: ['./conf:/opt/flink/conf:ro']\n    \
             environment: {{FLINK_PROPERTIES: \"{properties}\"}}\n"
        )
    };
    let compose = format!(
        "services:\n{}{}",
        service("jobmanager", "jobmanager.rpc.address: jobmanager"),
        service("taskmanager", properties)
    );
    let file = "jobmanager.rpc.address: jobmanager\njobmanager.memory.process.size: 2g\ntaskmanager.memory.process.size: 2g\n";

    for (rule, count) in [("XF006", 1), ("KY008", 0), ("XF005", 0)] {
        let findings = in_compose(rule, &compose, &[("conf/flink-conf.yaml", file)]);
        assert_eq!(findings.len(), count, "{rule}");
    }
}

#[test]
fn help_fits_the_container() {
    let help = |rule, files: &[(&str, &str)]| {
        let finding = first_finding(rule, files);
        finding["help"].as_str().expect("a text").to_owned()
    };

    let in_list = cluster("environment:\n- FLINK_PROPERTIES=jobmanager.rpc.address:jobmanager");
    assert!(help("CF001", &[("compose.yaml", &in_list)]).starts_with("write `- |`"));

    let with_equals = in_list
        .replace("address:", "address=")
        .replace("1.18.1", "1.20.1");
    assert!(help("CF022", &[("compose.yaml", &with_equals)]).starts_with("write `- |`"));

    let dockerfile = "FROM flink:1.18.1\nCOPY flink-conf.yaml /opt/flink/conf/\n";
    let options = "high-availability.type: zookeeper\ntask.cancellation.timeout: 180s\n";
    let files = [("Dockerfile", dockerfile), ("flink-conf.yaml", options)];
    assert!(help("HA003", &files).contains("s3://"));
    assert!(help("KY004", &files).contains("milliseconds"));

    let elsewhere = pod(
        "flink:1.18.1",
        "",
        "volumeMounts: [{name: a, mountPath: /etc/wren/flink-conf.yaml, subPath: flink-conf.yaml}]",
    )
    .replace(
        "FLINK_PROPERTIES, value: ''",
        "FLINK_CONF_DIR, value: /etc/wren",
    );
    let manifest = format!(
        "{elsewhere}  volumes: [{{name: a, configMap: {{name: wren}}}}]\n---\napiVersion: v1\nkind: ConfigMap\n\
         metadata: {{name: wren}}\ndata:\n  flink-conf.yaml: |\n    rest.port: 8081\n"
    );
    assert!(help("XF008", &[("pod.yaml", &manifest)]).ends_with("delete FLINK_CONF_DIR"));
}

#[test]
fn a_wrong_key_repeats_a_value_in_another_unit() {
    let options = "execution.checkpointing.interval: 10s\\nstate.checkpoints.interval: 10000";
    let findings = in_compose("KY001", &with_options(options, ""), &[]);
    assert!(!findings.is_empty() && findings.iter().all(|severity| severity == "info"));
}

/// Only a smaller total leaves a size for the network that Flink 1.16 accepts.
#[test]
fn a_part_fits_some_totals() {
    let file = (
        "flink-conf.yaml",
        "taskmanager.memory.task.heap.size: 256m\n",
    );
    let directory = repository(&[file]);
    let args = ["--flink-version", "1.16", "--select", "KY008", file.0];
    let report = validate(directory.path(), &args).json();
    assert_eq!(report["diagnostics"], Value::Array(Vec::new()));

    let fractions =
        "taskmanager.memory.managed.fraction: 0.8\ntaskmanager.memory.network.fraction: 0.3\n";
    assert_eq!(severities("KY008", &[(file.0, fractions)]), ["error"]);
}

#[test]
fn the_start_script_changes_values() {
    let check = |release: &str, line: &str| {
        let compose = with_options(line, "").replace("1.18.1", release);
        in_compose("CF022", &compose, &[]).first().cloned()
    };

    for line in [
        "env.java.opts.all: -Da=b -Dc=d",
        "state.checkpoints.dir=file:///a",
    ] {
        assert_eq!(check("1.19.1", line).as_deref(), Some("warning"), "{line}");
        assert_eq!(check("2.3.0", line).as_deref(), Some("info"), "{line}");
        assert_eq!(check("1.18.1", line), None, "{line}");
    }
    for line in [
        "env.java.opts.all: -Da=b",
        "heartbeat.timeout: 1 min",
        "# a=b",
        "own=1",
    ] {
        assert_eq!(check("1.19.1", line), None, "{line}");
    }
}

#[test]
fn an_option_replaces_the_flags_of_the_image() {
    let check = |key: &str| {
        let pod = pod("flink:1.18.1-java17", &format!("{key}: -Da=b"), "");
        severities("KY017", &[("pod.yaml", &pod)])
    };
    assert_eq!(check("env.java.opts.all"), ["warning"]);
    assert_eq!(check("env.java.opts.jobmanager"), NONE);
}

#[test]
fn only_the_job_manager_has_an_option() {
    let check = |of_job_manager: &str, variables: &str| {
        let compose = with_options("TO_ADD", "")
            .replacen("TO_ADD", of_job_manager, 1)
            .replace("TO_ADD\"", &format!("\", {variables}"));
        in_compose("XF006", &compose, &[])
    };

    let slots = "taskmanager.numberOfTaskSlots: 4";
    let on_s3 = "state.checkpoints.dir: s3://a/b\\ns3.endpoint: http://store:9000";
    for options in [slots, on_s3, "jobmanager.rpc.port: 6130"] {
        assert_eq!(check(options, ""), ["warning"], "{options}");
    }
    for options in [
        "taskmanager.numberOfTaskSlots: 1",
        "s3.endpoint: http://store:9000",
    ] {
        assert_eq!(check(options, ""), NONE, "{options}");
    }
    assert_eq!(check(slots, "TASK_MANAGER_NUMBER_OF_TASK_SLOTS: '4'"), NONE);
}

/// A pod of this role, and the ConfigMap with these options that it mounts.
fn with_config_map(role: &str, options: &str) -> String {
    format!(
        "apiVersion: v1\nkind: Pod\nmetadata: {{name: wren}}\nspec:\n  volumes: [{{name: a, configMap: {{name: wren}}}}]\n  containers:\n  \
         - {{name: main, image: 'flink:1.20.1', args: [{role}], volumeMounts: [{{name: a, mountPath: /opt/flink/conf}}]}}\n\
         ---\napiVersion: v1\nkind: ConfigMap\nmetadata: {{name: wren}}\ndata: {{flink-conf.yaml: \"{options}\\n\"}}\n"
    )
}

#[test]
fn a_config_map_has_no_address() {
    let check =
        |role, options| severities("XF009", &[("pod.yaml", &with_config_map(role, options))]);
    assert_eq!(check("taskmanager", "rest.port: 8081"), ["error"]);
    assert_eq!(check("taskmanager", "jobmanager.rpc.address: wren"), NONE);
    assert_eq!(check("taskmanager", "high-availability: kubernetes"), NONE);
    assert_eq!(
        check(
            "taskmanager, -Djobmanager.rpc.address=wren",
            "rest.port: 8081"
        ),
        NONE
    );
}

#[test]
fn help_names_what_a_manifest_can_change() {
    let object = "apiVersion: flink.apache.org/v1beta1\nkind: FlinkDeployment\nmetadata: {name: wren}\n\
        spec:\n  flinkVersion: v1_20\n  jobManager:\n    resource:\n      memory: 512m\n";
    assert_eq!(
        first_finding("KY008", &[("job.yaml", object)])["help"],
        "set `resource.memory: 704m` or more"
    );

    let for_flink_2 = with_config_map("jobmanager", "rest.port: 8081").replace("1.20.1", "2.1.0");
    let help = first_finding("CF013", &[("pod.yaml", &for_flink_2)])["help"].to_string();
    assert!(help.contains("below the key `config.yaml`"), "{help}");
}

#[test]
fn the_total_size_can_come_from_elsewhere() {
    const SIZE: &str = "taskmanager.memory.flink.size: 2g";
    let compose = with_options(SIZE, "");
    let with_placeholder = with_options(&format!("{SIZE}\\n${{MORE}}"), "");
    let with_anchor = format!(
        "services:\n  one:\n    image: flink:1.18.1\n    command: jobmanager\n    environment: &all {{FLINK_PROPERTIES: '{SIZE}'}}\n  \
         two:\n    image: flink:1.18.1\n    command: taskmanager -Dtaskmanager.memory.process.size=2561m\n    environment: *all\n"
    );

    assert_eq!(in_compose("KY008", &with_placeholder, &[]), NONE);
    assert_eq!(in_compose("KY008", &with_anchor, &[]), NONE);
    let override_file = ("compose.override.yaml", "services: {taskmanager: {}}");
    assert_eq!(in_compose("KY008", &compose, &[override_file]), NONE);
}

#[test]
fn a_variable_opens_the_packages() {
    let options = "env.java.opts.all: -Da=b'}, {name: JVM_ARGS, value: '--add-opens=java.base/java.util=ALL-UNNAMED";
    let pod = pod("flink:1.18.1-java17", options, "");
    assert_eq!(severities("KY017", &[("pod.yaml", &pod)]), NONE);
}
