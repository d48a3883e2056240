//! Findings that depend on several services, on the code of jobs, or on the values of a release.

use crate::plain_pods::findings;

const JOB: &str =
    "env = StreamExecutionEnvironment.getExecutionEnvironment();\nenv.enableCheckpointing(9000);\n";

/// `fields` belong to the JobManager. Further services can be appended.
fn cluster(options: &str, fields: &str) -> String {
    let common = format!(
        "image: 'flink:1.18.1', environment: {{FLINK_PROPERTIES: \"jobmanager.rpc.address: boss\\n{options}\"}}"
    );
    format!(
        "services:\n  boss: {{{common}, {fields}}}\n  worker: {{{common}, command: taskmanager}}\n"
    )
}

fn count(text: &str, compose: &str, others: &[(&str, &str)]) -> usize {
    findings(&[&[("compose.yaml", compose)], others].concat())
        .matches(text)
        .count()
}

#[test]
fn a_restarted_application_needs_high_availability() {
    let compose = cluster(
        "state.checkpoints.dir: s3://nest/eggs",
        "restart: always, command: standalone-job --job-classname wren.Count",
    );
    let job = ("src/main/java/wren/Count.java", JOB);
    assert_eq!(count("HA029:", &compose, &[job]), 1);
    assert_eq!(count("HA029:", &compose, &[]), 0);
    for (service, expected) in [("boss", 0), ("shop", 1)] {
        let text = format!("services: {{{service}: {{restart: 'no'}}}}");
        let files = [job, ("compose.override.yaml", &text)];
        assert_eq!(count("HA029:", &compose, &files), expected, "{service}");
    }

    for (old, new) in [
        ("always", "'no'"),
        ("eggs", "eggs\\nhigh-availability.type: zookeeper"),
        ("flink:", "wren/flink:"),
    ] {
        assert_eq!(
            count("HA029:", &compose.replace(old, new), &[job]),
            0,
            "{new}"
        );
    }
}

#[test]
fn rocksdb_needs_a_directory_if_a_job_takes_checkpoints() {
    let compose = cluster("state.backend.type: rocksdb", "command: jobmanager");
    let with_storage = format!("{JOB}config.setCheckpointStorage(path);");
    for (job, expected) in [(JOB, 1), (&with_storage, 0), ("", 0)] {
        assert_eq!(count("CP001:", &compose, &[("Count.java", job)]), expected);
    }
}

#[test]
fn each_undefined_name_and_each_map_with_a_double_key_is_reported() {
    for (services, expected) in [
        ("  a: {depends_on: [owl]}\n  b: {depends_on: [owl, jay]}", 2),
        ("  a: {image: x, image: y}\n  b: {user: x, user: y}", 2),
        ("  a: {image: x, user: x, image: y, user: y}", 1),
    ] {
        let compose = cluster("", "command: jobmanager") + services;
        assert_eq!(count("MA020:", &compose, &[]), expected, "{services}");
    }
}

#[test]
fn a_file_that_its_neighbour_includes_can_use_other_names() {
    let compose = cluster("", "command: jobmanager, depends_on: [owl]");
    for (path, expected) in [
        ("./compose.yaml", 0),
        ("owl/compose.yaml", 1),
        ("a.yaml\nscript: lint compose.yaml", 1),
    ] {
        let all = format!("include:\n  - {path}\n");
        assert_eq!(count("MA020:", &compose, &[("all.yaml", &all)]), expected);
    }
}

#[test]
fn a_catalogue_of_services_can_share_ports() {
    for (ports, expected) in [("'81:80', '82:80'", 1), ("'81:80', '82:80', '83:80'", 0)] {
        let compose = cluster("", "command: jobmanager, ports: ['8081:8081']")
            + &format!(
                "  a: {{image: x, ports: ['8081:80', {ports}]}}\n  b: {{image: x, ports: [{ports}]}}"
            );
        assert_eq!(count("MA020:", &compose, &[]), expected);
    }
}

#[test]
fn a_client_needs_the_version_of_its_cluster() {
    for (version, client, expected) in [
        ("1.18.1", "sql-client: {image: 'flink:1.20'}", 1),
        ("1.18.1", "sql-client: {image: 'flink:1.18.0'}", 0),
        (
            "1.18.1",
            "a: {image: 'flink:1.20', command: sql-client.sh gateway -e b}",
            0,
        ),
        ("2.1", "sql-client: {image: 'flink:2.0'}", 0),
        (
            "1.18.1",
            "a: {image: 'flink:1.20', command: 'flink run -m boss:8081 a.jar'}",
            1,
        ),
        (
            "1.18.1",
            "a: {image: 'flink:1.20', command: 'flink run -m far:8081 a.jar'}",
            0,
        ),
        (
            "1.18.1",
            "a: {image: 'flink:1.20', command: history-server}",
            0,
        ),
    ] {
        let compose = cluster("", "command: jobmanager").replace("1.18.1", version) + "  " + client;
        assert_eq!(count("KY019:", &compose, &[]), expected, "{client}");
    }
}

#[test]
fn the_file_of_an_idle_sql_client_needs_no_directory() {
    let file = ("flink-conf.yaml", "state.checkpoint-storage: filesystem\n");
    for (name, expected) in [("sql-client", 0), ("other", 1)] {
        let compose = cluster("", "command: jobmanager")
            + &format!(
                "  {name}: {{image: 'flink:1.18.1', volumes: ['./flink-conf.yaml:/opt/flink/conf/flink-conf.yaml']}}"
            );
        assert_eq!(count("CP005:", &compose, &[file]), expected);
    }
}

#[test]
fn a_file_that_a_script_copies_has_the_version_of_its_service() {
    let compose = "services:\n  boss: {image: 'flink:1.17', entrypoint: /own.sh, volumes: ['./flink-conf.yaml:/tmp/flink-conf.yaml']}";
    let files = [("flink-conf.yaml", "taskmanager.hostname: wren\n")];
    assert_eq!(count("in Flink 1.17", compose, &files), 1);
    assert_eq!(
        count("in Flink 1.17", &compose.replace("./", "./other/"), &files),
        0
    );
}

#[test]
fn advice_about_memory_names_an_unread_file() {
    let compose = cluster(
        "jobmanager.memory.process.size: 300m",
        "command: jobmanager, volumes: ['./flink-conf.yaml:/opt/flink/conf/flink-conf.yaml']",
    );
    let hint = "could not read the mounted";
    assert_eq!(count(hint, &compose, &[]), 1);
    assert_eq!(
        count(hint, &compose, &[("flink-conf.yaml", "rest.port: 8081\n")]),
        0
    );
}

/// The findings of a chart with one container, which can print the value `text`.
fn in_chart(container: &str, default: &str, of_release: &str) -> String {
    let pod = format!(
        "apiVersion: v1\nkind: Pod\nmetadata:\n  name: wren\nspec:\n  containers:\n  - name: main\n    {container}\n"
    );
    findings(&[
        (
            "chart/Chart.yaml",
            "apiVersion: v2\nname: wren\nversion: 1.0.0\n",
        ),
        ("chart/values.yaml", &format!("size: 1\ntext: {default}\n")),
        ("chart/values-prod.yaml", of_release),
        ("chart/templates/pod.yaml", &pod),
    ])
}

#[test]
fn a_release_keeps_a_wrong_address() {
    let container = "image: flink:1.18.1\n    args: [taskmanager]\n    env:\n    - name: JOB_MANAGER_RPC_ADDRESS\n      value: {{ .Values.text }}";
    assert!(in_chart(container, "http://boss", "size: 2").contains("XF009:"));
    assert!(!in_chart(container, "http://boss", "text: boss").contains("XF009:"));
}

#[test]
fn the_image_of_a_pod_without_options_is_checked() {
    let container = "image: ghcr.io/{{ .Values.text }}/count-flink:1";
    for (release, expected) in [("", true), ("size: 2", true), ("text: wren", false)] {
        assert_eq!(
            in_chart(container, "Wren", release).contains("MA031:"),
            expected,
            "{release}"
        );
    }
}

#[test]
fn flink_2_does_not_call_the_old_open() {
    let compose = cluster("", "command: jobmanager").replace("1.18.1", "latest");
    let job = "public void open(Configuration a) {\n  sum = getRuntimeContext().getState(b);\n}\n";
    for (code, expected) in [
        (job, 1),
        (&job.replace("Configuration", "OpenContext"), 0),
        (&job.replace("getState", "getMetricGroup"), 0),
    ] {
        let files = [
            ("Sum.java", code),
            ("pom.xml", "<flink.version>1.18.1</flink.version>"),
        ];
        assert_eq!(
            count("changed `open`", &compose, &files),
            expected,
            "{code}"
        );
    }
}

#[test]
fn only_root_is_sure_to_overwrite_a_mounted_address() {
    let file = ("config.yaml", "jobmanager.rpc.address: boss\n");
    for (fields, severity) in [
        ("image: 'flink:2.1'", "error"),
        ("image: 'flink:2.2'", "warning"),
    ] {
        let compose = format!(
            "services:\n  worker: {{{fields}, command: taskmanager, volumes: ['./config.yaml:/opt/flink/conf/config.yaml']}}"
        );
        assert_eq!(
            count(&format!("{severity} XF007"), &compose, &[file]),
            1,
            "{fields}"
        );
    }
}
