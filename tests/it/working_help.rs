//! Help that names all that is needed, and results that are true for the way in which Flink is started.

use crate::field_samples::severities;
use crate::given_files::{repository, validate};
use crate::hidden_faults::{GIT, in_compose, with_options};
use crate::missing_parts::{config_map, deployment, first_help, pod, with_config_map};
use crate::support::fctl;

#[test]
fn help_with_s3_names_the_plugin() {
    let local = deployment("state.checkpoints.dir: 'file:///wren'", "");
    let without_directory = deployment("", "job: {upgradeMode: last-state}");

    for (rule, manifest) in [("HA007", local), ("HA020", without_directory)] {
        let help = first_help(rule, "wren.yaml", &manifest);
        assert!(
            help.ends_with("S3 also needs its plugin and credentials"),
            "{help}"
        );
        assert!(!help.contains("--assume-shared"), "{help}");
    }
}

#[test]
fn help_stays_on_the_storage_that_works() {
    for (storage, advised) in [
        ("gs://wren", "gs://wren/flink/savepoints"),
        ("abfs://jobs@wren.example", "@wren.example/flink/savepoints"),
        ("abfs://jobs:word@wren.example", "s3://flink/savepoints"),
    ] {
        let options = format!("state.checkpoints.dir: '{storage}/a'");
        let manifest = deployment(&options, "job: {upgradeMode: savepoint}");
        let help = first_help("HA020", "wren.yaml", &manifest);
        assert!(help.contains(advised), "{help}");
    }

    let without_hadoop = with_options(
        "high-availability: zookeeper\\nstate.checkpoints.dir: hdfs:///a",
        "",
    );
    assert!(first_help("HA003", "compose.yaml", &without_hadoop).contains("s3://flink/recovery"));
}

#[test]
fn the_volume_for_savepoints_needs_its_owner_too() {
    let names_savepoints = |directory: &str| {
        let options =
            format!("state.checkpoints.dir: file:///a\\nstate.savepoints.dir: file://{directory}");
        let compose = with_options(&options, "volumes: ['one:/a', 'two:/b']");
        first_help("CP011", "compose.yaml", &compose).contains("for savepoints")
    };
    assert!(names_savepoints("/b"));
    assert!(!names_savepoints("/a/b"));
}

#[test]
fn an_option_that_the_image_drops_does_not_count() {
    for (key, is_kept) in [("restart-strategy", false), ("restart-strategy.type", true)] {
        let compose = format!(
            "services:\n  jobmanager:\n    image: flink:1.20.1\n    command: jobmanager\n    environment:\n      \
             FLINK_PROPERTIES: \"{key}: fixed-delay\\nrestart-strategy.fixed-delay.attempts: 4711\"\n"
        );
        let directory = repository(&[("compose.yaml", &compose)]);
        let show = fctl(["config", "show", "--format", "json", "compose.yaml"]);

        for run in [
            validate(directory.path(), &["compose.yaml"]),
            show.dir(directory.path()).run(),
        ] {
            let data = run.json()["data"].to_string();
            assert_eq!(data.contains("4711"), is_kept, "{data}");
        }
    }
}

#[test]
fn a_job_with_its_own_flink_needs_no_cluster() {
    let compose = with_options("", "").replace("1.18.1", "latest");
    let job = (
        "job/src/Wren.java",
        "import org.apache.flink.api.java.DataSet;\nDataSet a;\n",
    );
    let check = |path| {
        in_compose(
            "MA024",
            &compose,
            &[job, (path, "FROM openjdk\nCMD java -jar a.jar\n")],
        )
    };

    assert!(check("job/Dockerfile").is_empty());
    assert_eq!(check("producer/Dockerfile"), ["warning"]);
}

#[test]
fn a_large_block_size_means_the_cache() {
    let help = |size: &str| {
        first_help(
            "KY001",
            "flink-conf.yaml",
            &format!("state.backend.rocksdb.block-size: {size}\n"),
        )
    };
    assert!(help("1024m").contains("block.cache-size`"));
    assert!(help("16kb").contains("block.blocksize`"));
}

#[test]
fn only_one_container_gets_the_name_of_the_main_one() {
    let manifest = deployment(
        "",
        "podTemplate: {spec: {containers: [{name: a}, {name: b}]}}",
    );
    assert!(first_help("KY013", "wren.yaml", &manifest).contains("keep one container"));
}

#[test]
fn the_default_scheme_needs_its_plugin() {
    let check = |options| in_compose("XF004", &with_options(options, ""), &[]);
    assert_eq!(check("fs.default-scheme: s3a://wren"), ["warning"]);
    assert!(check("fs.default-scheme: file:///").is_empty());
}

#[test]
fn a_job_beside_another_cluster_does_not_count() {
    let compose = with_options("state.checkpoints.dir: file:///wren", "");
    let job = ("lark/Job.java", "env.enableCheckpointing(9);");
    let other = with_options("", "");
    let check = |own_path, other_path| {
        severities(
            "HA007",
            &[GIT, (own_path, &compose), job, (other_path, &other)],
        )
    };

    assert_eq!(check("wren/compose.yaml", "lark/compose.yaml"), ["info"]);
    assert_eq!(
        check("wren/compose.yaml", "finch/compose.yaml"),
        ["warning"]
    );
    assert_eq!(check("compose.yaml", "lark/compose.yaml"), ["warning"]);
}

#[test]
fn help_for_a_command_names_what_the_right_one_needs() {
    for (command, needed) in [
        ("sql-gateway", "sql-gateway.endpoint.rest.address"),
        (
            "bin/sql-gateway.sh start",
            "sql-gateway.endpoint.rest.address",
        ),
        ("job-cluster", "or else `jobmanager`"),
    ] {
        let compose =
            format!("services:\n  wren:\n    image: flink:1.20.1\n    command: {command}\n");
        assert!(
            first_help("MA017", "compose.yaml", &compose).contains(needed),
            "{command}"
        );
    }
}

#[test]
fn a_file_without_the_flags_for_java_17_must_not_be_mounted() {
    let sizes = "jobmanager.memory.process.size: 2g\ntaskmanager.memory.process.size: 2g\nstate.checkpoints.dir: s3://wren/a\n";
    for (java, advised) in [(11, "mount it at"), (17, "--add-opens")] {
        let compose = format!(
            "services:\n  jobmanager:\n    image: flink:1.20.1-java{java}\n    command: jobmanager\n"
        );
        let directory = repository(&[GIT, ("compose.yaml", &compose), ("flink-conf.yaml", sizes)]);
        let args = [
            "validate", "-r", ".", "--select", "CF013", "--format", "json",
        ];
        let output = fctl(args).dir(directory.path()).run().stdout;
        assert!(output.contains(advised), "{output}");
    }
}

#[test]
fn the_image_of_an_application_can_have_any_name() {
    let compose = "services:\n  jobmanager:\n    image: shop/wren\n    command: standalone-job --job-classname a.B in.txt --fromSavepoint /a\n";
    assert!(first_help("MA013", "compose.yaml", compose).contains("--fromSavepoint"));
}

#[test]
fn a_larger_process_needs_a_larger_limit() {
    let help = |limit| {
        first_help(
            "KY008",
            "compose.yaml",
            &with_options("jobmanager.memory.process.size: 512m", limit),
        )
    };
    assert!(help("mem_limit: 640m").contains("limit of at least 704 MiB"));
    assert!(!help("mem_limit: 704m").contains("limit"));
}

#[test]
fn a_corrected_name_can_need_another_value() {
    let help = |line| first_help("KY001", "flink-conf.yaml", line);
    assert!(help("heartbeat.timeot: soon").contains("with another value"));
    assert!(help("heartbeat.timeot: 70000").starts_with("correct the name"));
}

#[test]
fn the_keys_of_a_disabled_service_must_not_be_merged() {
    for (comment, advised) in [
        ("  # broker:", "remove the `#`"),
        ("#  broker:", "remove the `#`"),
        ("    # build:", "merge both"),
    ] {
        let compose = format!(
            "services:\n  jobmanager:\n    image: flink:1.20.1\n    command: jobmanager\n{comment}\n    image: flink:1.20.2\n"
        );
        assert!(
            first_help("MA020", "compose.yaml", &compose).starts_with(advised),
            "{comment}"
        );
    }
}

#[test]
fn help_for_a_service_names_what_it_needs() {
    let job_manager = pod("jobmanager", "flink:1.20.1", "args: [jobmanager]");
    let task_manager = |fields: &str| {
        pod(
            "taskmanager",
            "flink:1.20.1",
            &format!("args: [taskmanager], {fields}"),
        )
    };
    let without_service = format!("{job_manager}{}", task_manager(""));
    assert!(first_help("XF009", "wren.yaml", &without_service).contains("a Service that leads"));

    let with_one_port = format!(
        "{job_manager}{}---\napiVersion: v1\nkind: Service\nmetadata: {{name: wren}}\nspec: {{selector: {{role: jobmanager}}, ports: [{{port: 8081}}]}}\n",
        task_manager("env: [{name: JOB_MANAGER_RPC_ADDRESS, value: wren}]")
    );
    assert!(first_help("MA018", "wren.yaml", &with_one_port).ends_with("needs a `name`"));
}

#[test]
fn an_old_heap_size_is_not_enough_as_a_limit() {
    let fields = "args: [taskmanager], resources: {limits: {memory: 2Gi}}";
    let manifest = config_map("taskmanager.heap.size: 4096m")
        + &with_config_map("taskmanager", "flink:1.10.1", fields);
    assert!(first_help("MA016", "wren.yaml", &manifest).contains("well above 4096 MiB"));
}

#[test]
fn a_misplaced_file_must_be_fit_for_the_right_place() {
    let sizes = "jobmanager.memory.process.size: 2g\ntaskmanager.memory.process.size: 2g\n";
    for (tag, file, advised) in [
        (
            "1.20.1-java11",
            sizes,
            "mount it at `/opt/flink/conf/flink-conf.yaml`",
        ),
        (
            "1.20.1-java11",
            "parallelism.default: 2\n",
            "lacks a memory size",
        ),
        ("1.20.1-java17", sizes, "--add-opens"),
        (
            "2.0.0-java11",
            sizes,
            "write its options into a `config.yaml`",
        ),
    ] {
        let compose = format!(
            "services:\n  wren:\n    image: flink:{tag}\n    command: jobmanager\n    \
             volumes: ['./flink-conf.yaml:/etc/flink/flink-conf.yaml']\n"
        );
        let directory = repository(&[GIT, ("compose.yaml", &compose), ("flink-conf.yaml", file)]);
        let report = validate(directory.path(), &["--select", "CF013", "-r", "."]).stdout;
        assert!(report.contains(advised), "{report}");
    }
}

#[test]
fn another_name_is_advised_only_for_a_file_that_flink_can_start_with() {
    let compose = "services:\n  wren:\n    image: flink:2.0.0-java11\n    command: jobmanager\n    \
        volumes: ['./flink-conf.yaml:/opt/flink/conf/flink-conf.yaml']\n";
    let sizes = "jobmanager.memory.process.size: 2g\ntaskmanager.memory.process.size: 2g\n";

    for (file, advised) in [
        (sizes, "fctl config migrate"),
        ("parallelism.default: 2\n", "lacks a memory size"),
    ] {
        let directory = repository(&[GIT, ("compose.yaml", compose), ("flink-conf.yaml", file)]);
        let report = validate(directory.path(), &["--select", "CF013", "-r", "."]).stdout;
        assert!(report.contains(advised), "{report}");
    }
}

#[test]
fn the_help_for_the_variable_fits_the_form_of_its_neighbours() {
    let compose = |environment: &str| {
        let environment = environment.replace('\n', "\n      ");
        format!(
            "services:\n  wren:\n    image: flink:1.18.1\n    command: jobmanager\n    environment: {environment}\n"
        )
    };
    let in_list = "\n- |\n  FLINK_PROPERTIES=rest.port: 8082\n  parallelism.default: 2";

    for (rule, wrong, advised, corrected) in [
        (
            "CF018",
            "\n-\n  FLINK_PROPERTIES=rest.port: 8082",
            "`- |`",
            in_list,
        ),
        (
            "CF018",
            "[A=b, FLINK_PROPERTIES=rest.port: 8082]",
            "the entry in double quotes",
            "[A=b, \"FLINK_PROPERTIES=rest.port: 8082\"]",
        ),
        (
            "CF018",
            "{\nFLINK_PROPERTIES: {rest.port: 8082}}",
            "the value in double quotes",
            "{FLINK_PROPERTIES: \"rest.port: 8082\"}",
        ),
        (
            "CF018",
            "\nFLINK_PROPERTIES:\n  rest.port: 8082",
            "`FLINK_PROPERTIES: |`",
            "\nFLINK_PROPERTIES: |\n  rest.port: 8082",
        ),
        (
            "CF016",
            "\n- \"FLINK_PROPERTIES=rest.port: 8082\n  parallelism.default: 2\"",
            "`\\n` between",
            "\n- \"FLINK_PROPERTIES=rest.port: 8082\\n\n  parallelism.default: 2\"",
        ),
    ] {
        let help = first_help(rule, "compose.yaml", &compose(wrong));
        assert!(help.contains(advised), "{wrong}: {help}");
        assert!(in_compose(rule, &compose(corrected), &[]).is_empty());
    }
}

#[test]
fn help_with_hdfs_names_the_jars_of_hadoop() {
    let names_jars = |other: &str| {
        let file = format!(
            "high-availability: zookeeper\nhigh-availability.storageDir: file:///a\n{other}\n"
        );
        first_help("HA007", "flink-conf.yaml", &file).contains("HADOOP_CLASSPATH")
    };
    assert!(names_jars(""));
    assert!(!names_jars("state.checkpoints.dir: hdfs:///b"));
}

#[test]
fn an_unused_config_map_is_not_advised_as_a_volume() {
    let map = config_map("execution.checkpointing.interval: 1min");
    let leader = pod("leader", "flink:1.18.1", "args: [jobmanager]");
    let directory = repository(&[GIT, ("wren.yaml", &map), ("leader.yaml", &leader)]);

    let report = validate(directory.path(), &["--select", "CF013", "wren.yaml"]).json();
    let help = report["diagnostics"][0]["help"].as_str().expect("a help");
    assert!(help.starts_with("move the options"), "{help}");
}

#[test]
fn a_mounted_directory_gets_the_file_of_the_image() {
    let compose =
        with_options("", "volumes: ['./conf:/opt/flink/conf']").replace("1.18.1", "2.0.0");
    let file = ("conf/flink-conf.yaml", "parallelism.default: 2\n");
    let directory = repository(&[GIT, ("compose.yaml", &compose), file]);

    let report = validate(directory.path(), &["--select", "CF013", "-r", "."]).stdout;
    assert!(
        report.contains("copy the `config.yaml` of the image"),
        "{report}"
    );
}

#[test]
fn the_help_says_what_to_write_instead() {
    let wildcard = with_options("rest.address: 0.0.0.0", "");
    let help = first_help("MA007", "compose.yaml", &wildcard);
    assert!(help.starts_with("write the name of the Job"), "{help}");

    let spread = with_options("cluster.evenly-spread-out-slots: true", "");
    let help = first_help("KY003", "compose.yaml", &spread.replace("1.18.1", "2.0.0"));
    assert!(help.contains("load-balance.mode: SLOTS"), "{help}");

    let list = with_options("pipeline.serialization-config: a.B", "");
    let help = first_help("KY004", "compose.yaml", &list.replace("1.18.1", "1.20.1"));
    assert!(help.contains("write a YAML list there"), "{help}");
}
