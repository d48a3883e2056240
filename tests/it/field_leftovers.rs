//! Lines and files that have no effect on a cluster, and those that only seem to have none.

use crate::field_samples::severities;
use crate::support::fctl;

const NONE: [&str; 0] = [];
const TINY: &str = "jobmanager.memory.process.size: 500m\n";
const SIZES: &str =
    "jobmanager.memory.process.size: 1600m\ntaskmanager.memory.process.size: 1728m\n";

fn of_file(rule: &str, text: &str) -> Vec<String> {
    severities(rule, &[("flink-conf.yaml", text)])
}

/// A compose file with a JobManager and a TaskManager. Both get these fields.
fn compose(fields: &str) -> String {
    let fields = fields.replace('\n', "\n    ");
    let service = |name: &str| {
        format!("  {name}:\n    image: flink:1.20.1\n    command: {name}\n    {fields}\n")
    };
    format!(
        "services:\n{}{}",
        service("jobmanager"),
        service("taskmanager")
    )
}

fn mount(source: &str) -> String {
    format!("volumes: [\"{source}:/opt/flink/conf/flink-conf.yaml\"]")
}

#[test]
fn a_search_only_mentions_mistakes_in_old_copies_and_resources() {
    for path in [
        "old/flink-conf.yaml",
        "job/src/main/resources/flink-conf.yaml",
    ] {
        assert_eq!(severities("KY008", &[(path, TINY)]), ["info"], "{path}");

        let text = compose(&mount(&format!("./{path}")));
        let mounted = severities("KY008", &[(path, TINY), ("compose.yaml", &text)]);
        assert!(mounted.contains(&"error".to_owned()), "{path}");
    }
    assert_eq!(
        severities("KY008", &[("conf/flink-conf.yaml", TINY)]),
        ["error"]
    );
}

#[test]
fn an_old_copy_that_is_named_is_checked_fully() {
    let dir = tempfile::tempdir().expect("a directory");
    std::fs::create_dir(dir.path().join("old")).expect("a directory");
    std::fs::write(dir.path().join("old/flink-conf.yaml"), TINY).expect("a file");

    let code_of = |args: &[&str]| fctl(args.iter().copied()).dir(dir.path()).run().code;
    assert_eq!(code_of(&["validate", "--recursive", "."]), 0);
    assert_eq!(code_of(&["validate", "--recursive", "old"]), 1);
    assert_eq!(code_of(&["validate", "old/flink-conf.yaml"]), 1);
}

#[test]
fn a_secret_in_an_unused_file_is_published_too() {
    let secret = "s3.secret-key: q7Lw2Zr9Xk4Tn8Vb1Hs6Jd3Fy5Gc0Pm2Ua7Ee4R\n";
    let text = compose("restart: always");
    let files = [("flink-conf.yaml", secret), ("compose.yaml", &text)];
    assert_eq!(severities("CF013", &files), ["warning"]);
    assert_eq!(severities("KY006", &files), ["warning"]);
    assert_eq!(
        severities("KY006", &[("old/flink-conf.yaml", secret)]),
        ["warning"]
    );
}

#[test]
fn a_file_is_unused_only_if_flink_misses_something() {
    let with_compose = |options: &str, text: &str| {
        severities(
            "CF013",
            &[("conf/flink-conf.yaml", options), ("compose.yaml", text)],
        )
    };
    let without_mount = compose("restart: always");
    assert_eq!(
        with_compose("rest.bind-port: 9000\n", &without_mount),
        ["warning"]
    );
    assert_eq!(
        with_compose("rest.bind-port: 8081\n", &without_mount),
        ["info"]
    );

    let of_other_machine = compose(&mount("/srv/harbour/conf/flink-conf.yaml"));
    assert_eq!(
        with_compose("rest.bind-port: 9000\n", &of_other_machine),
        NONE
    );
}

#[test]
fn an_image_without_flink_does_not_use_the_file_that_it_copies() {
    let text = format!("{}  web:\n    build: .\n", compose("restart: always"));
    let with_base = |image: &str| {
        let dockerfile = format!("FROM {image}\nCOPY conf /conf\n");
        let files = [
            ("conf/flink-conf.yaml", TINY),
            ("compose.yaml", &text),
            ("Dockerfile", &dockerfile),
        ];
        severities("CF013", &files)
    };
    assert_eq!(with_base("nginx"), ["warning"]);
    assert_eq!(with_base("flink:1.20"), NONE);
}

#[test]
fn an_ignored_file_loses_nothing_that_the_containers_set() {
    let with_properties = |properties: &str| {
        let fields = format!(
            "volumes: [./conf:/opt/flink/conf]\nenvironment: {{FLINK_PROPERTIES: \"{properties}\"}}"
        );
        let files = [
            ("conf/flink-conf.yaml", SIZES),
            ("conf/config.yaml", "parallelism.default: 4\n"),
            ("compose.yaml", &compose(&fields)),
        ];
        severities("CF013", &files)
    };
    assert_eq!(with_properties("rest.port: 8082"), ["warning"]);
    assert_eq!(with_properties("parallelism.default: 8"), ["info"]);
}

#[test]
fn a_mounted_file_counts_under_any_name_and_needs_its_own_sizes() {
    for name in ["flink-conf.yaml", "cluster_settings.yaml"] {
        let with_options = |options: &str, fields: &str| {
            let text = compose(&format!("{}\n{fields}", mount(&format!("./{name}"))));
            severities("KY008", &[(name, options), ("compose.yaml", &text)])
        };
        let address = "jobmanager.rpc.address: jobmanager\n";
        assert_eq!(with_options(address, ""), ["error"], "{name}");
        assert_eq!(with_options(&format!("{address}{SIZES}"), ""), NONE);
        assert_eq!(with_options(address, "env_file: .env"), NONE);

        let variable = format!("environment: {{FLINK_PROPERTIES: {SIZES:?}}}");
        assert_eq!(with_options(address, &variable), NONE);
    }
}

#[test]
fn a_job_that_turns_checkpoints_on_needs_a_shared_directory() {
    let text = compose("environment: {FLINK_PROPERTIES: \"state.checkpoints.dir: file:///tmp/c\"}");
    let with_code =
        |path: &str, code: &str| severities("HA007", &[("compose.yaml", &text), (path, code)]);
    let java = "env.enableCheckpointing(5000);\n";
    assert_eq!(with_code("job/src/main/java/Job.java", java), ["warning"]);
    assert_eq!(
        with_code("job.py", "env.enable_checkpointing(5000)\n"),
        ["warning"]
    );
    assert_eq!(with_code("Job.java", &format!("// {java}")), ["info"]);
    assert_eq!(with_code("src/test/JobTest.java", java), ["info"]);
}

#[test]
fn a_directory_can_be_on_a_volume_if_several_compose_files_mount_the_file() {
    let options = "high-availability.type: zookeeper\nhigh-availability.storageDir: file:///ha\n";
    let text = compose("volumes: [./flink-conf.yaml:/opt/flink/conf/flink-conf.yaml, ha:/ha]");
    let files = [
        ("flink-conf.yaml", options),
        ("compose.yaml", &text),
        ("compose.large.yaml", &text),
    ];
    assert_eq!(severities("HA007", &files), ["info"]);
}

#[test]
fn a_line_that_loses_is_an_info_if_nobody_misses_it() {
    let twice = |first: &str, second: &str| {
        let key = "taskmanager.memory.process.size";
        of_file("CF003", &format!("{key}: {first}\n{key}: {second}\n"))
    };
    assert_eq!(twice("2048mb", "2 g"), ["info"]);
    assert_eq!(twice("1728m", "4g"), ["info"]);
    assert_eq!(twice("4g", "1728m"), ["warning"]);

    let old_heap = |size: &str| {
        let text = format!("jobmanager.heap.size: {size}\njobmanager.memory.heap.size: 2g\n");
        of_file("KY007", &text)
    };
    assert_eq!(old_heap("1024m"), ["info"]);
    assert_eq!(old_heap("8g"), ["warning"]);
}

#[test]
fn a_correction_that_changes_nothing_is_an_info() {
    assert_eq!(
        of_file("CF001", "rest.port: 1\ntaskmanager.rpc.hostname=a\n"),
        ["info"]
    );
    assert_eq!(
        of_file("CF001", "rest.port: 1\ntaskmanager.host=a\n"),
        ["warning"]
    );

    assert_eq!(
        of_file("CF001", "rest.port: 1\nstate.checkpoint.dir=a\n"),
        ["warning"]
    );

    let switch = "execution.checkpointing: true\n";
    assert_eq!(of_file("KY001", switch), ["warning"]);
    let with_interval = format!("{switch}execution.checkpointing.interval: 10 s\n");
    assert_eq!(of_file("KY001", &with_interval), ["info"]);
}

#[test]
fn the_number_of_buffers_is_not_read_beside_a_size_of_the_network() {
    let buffers = format!("{SIZES}taskmanager.network.numberOfBuffers: many\n");
    assert_eq!(of_file("KY004", &buffers), ["error"]);
    let with_size = format!("{buffers}taskmanager.memory.network.min: 64m\n");
    assert_eq!(of_file("KY004", &with_size), ["info"]);
}

#[test]
fn the_old_backend_in_memory_reads_no_option_for_files() {
    let size = format!(
        "{SIZES}state.checkpoints.dir: hdfs:///wren\nexecution.checkpointing.write-buffer-size: 10 s\n"
    );
    assert_eq!(of_file("KY004", &size), ["error"]);
    let in_memory = format!("{size}state.backend: jobmanager\n");
    assert_ne!(of_file("KY004", &in_memory), ["error"]);
}

#[test]
fn flink_reads_an_indented_line_with_a_complete_key() {
    let text = format!("pipeline:\n  name: orders\n  {TINY}  rest.port: 8081\n");
    assert_eq!(of_file("KY008", &text), ["error"]);

    let args = ["validate", "--stdin-filename", "flink-conf.yaml", "-"];
    let run = fctl(args).stdin(text).run();
    assert!(run.stdout.contains("`pipeline.name`\n"), "{}", run.stdout);
}

#[test]
fn a_chosen_number_of_attempts_matters_with_high_availability() {
    let limit = "restart-strategy.type: fixed-delay\nrestart-strategy.fixed-delay.attempts: 3\n";
    assert_eq!(of_file("RS005", limit), ["info"]);
    let with_ha = format!("{limit}high-availability.type: kubernetes\n");
    assert_eq!(of_file("RS005", &with_ha), ["warning"]);
}

#[test]
fn a_missing_directory_of_another_program_is_not_reported() {
    let with_service = |name: &str| {
        let text = format!(
            "{}  {name}:\n    build: ./{name}\n",
            compose("restart: always")
        );
        severities("MA020", &[(".git/HEAD", ""), ("compose.yaml", &text)])
    };
    assert_eq!(with_service("web"), NONE);
    assert_eq!(with_service("flink-client"), ["error"]);
}

#[test]
fn a_refused_variable_is_not_also_a_missing_address() {
    let text = compose(
        "environment:\n  - FLINK_PROPERTIES=jobmanager.rpc.address: jobmanager\n    rest.port: 8081",
    );
    let files = [("compose.yaml", text.as_str())];
    assert!(!severities("CF018", &files).is_empty());
    assert_eq!(severities("XF009", &files), NONE);
}

#[test]
fn a_directory_that_a_script_creates_is_not_created_by_docker() {
    let text = compose(
        "volumes: [./state:/state]\nenvironment: {FLINK_PROPERTIES: \"state.checkpoints.dir: file:///state\"}",
    );
    let with_script =
        |script: &str| severities("CP011", &[("compose.yaml", &text), ("up.sh", script)]);
    assert_eq!(with_script("docker compose up\n"), ["warning"]);
    assert_eq!(with_script("mkdir -p state\n"), NONE);
}

#[test]
fn a_search_only_mentions_an_example_that_nobody_filled_in() {
    let text = "services:\n  job:\n    image: flink:1.20.1\n    command: standalone-job --job-classname com.job.ClassName\n";
    assert_eq!(severities("CF012", &[("compose.yaml", text)]), ["info"]);
}

#[test]
fn a_leftover_that_something_deploys_is_checked_fully() {
    let resource = "job/src/main/resources/flink-conf.yaml";
    let script = format!("cp {resource} $FLINK_HOME/conf\n");
    let files = [(resource, TINY), ("deploy.sh", &script)];
    assert_eq!(severities("KY008", &files), ["error"]);

    let files = [("old/flink-conf.yaml", TINY), ("kustomization.yaml", "")];
    assert_eq!(severities("KY008", &files), ["error"]);
}

#[test]
fn options_can_come_from_outside_of_the_compose_file() {
    let address = ("flink-conf.yaml", "jobmanager.rpc.address: jobmanager\n");
    let mounted = mount("./flink-conf.yaml");
    for variable in ["[FLINK_PROPERTIES]", "{FLINK_PROPERTIES: '${OPTIONS}'}"] {
        let text = compose(&format!("{mounted}\nenvironment: {variable}"));
        assert_eq!(
            severities("KY008", &[address, ("compose.yaml", &text)]),
            NONE
        );
    }

    let with_env_file = compose(&format!("{mounted}\nenv_file: .env"));
    assert_eq!(
        severities("XF007", &[address, ("compose.yaml", &with_env_file)]),
        NONE
    );

    let other = (
        "compose.override.yaml",
        "services: {taskmanager: {env_file: a.env}}\n",
    );
    let on_s3 = "environment: {FLINK_PROPERTIES: 'state.checkpoints.dir: s3://harbour/c'}";
    for (rule, fields) in [("KY008", &*mounted), ("XF004", on_s3), ("XF009", on_s3)] {
        let text = compose(fields);
        let alone = [address, ("compose.yaml", &text)];
        assert_ne!(severities(rule, &alone), NONE, "{rule}");
        assert_eq!(
            severities(rule, &[alone[0], alone[1], other]),
            NONE,
            "{rule}"
        );
    }
}

#[test]
fn a_script_can_reach_the_start_script_in_many_ways() {
    let text = "services:\n  jobmanager:\n    build: .\n    command: jobmanager\n    environment: {FLINK_PROPERTIES: 'rest.port: 9000'}\n";
    let with_script = |step: &str, script: &str| {
        let dockerfile =
            format!("FROM flink:1.20\n{step}\nCOPY up.sh /up.sh\nENTRYPOINT [\"/up.sh\"]\n");
        severities(
            "XF006",
            &[
                ("compose.yaml", text),
                ("Dockerfile", &dockerfile),
                ("up.sh", script),
            ],
        )
    };
    assert_eq!(
        with_script("", "exec jobmanager.sh start-foreground"),
        ["warning"]
    );
    assert_eq!(with_script("", "exec ${NEXT:-/docker-entrypoint.sh}"), NONE);
    assert_eq!(
        with_script("RUN mv /docker-entrypoint.sh /next", "exec /next"),
        NONE
    );
    assert_eq!(with_script("", "exec supervisord -c /etc/flink.conf"), NONE);
}

#[test]
fn the_build_file_can_show_that_a_file_is_for_an_old_version() {
    let with_build_file = |name: &str, text: &str| {
        severities("KY008", &[("conf/flink-conf.yaml", TINY), (name, text)])
    };
    assert_eq!(
        with_build_file("pom.xml", "<flink.version>1.9.2</flink.version>"),
        NONE
    );
    assert_eq!(
        with_build_file("build.sbt", "val flinkVersion = \"1.7.0\""),
        NONE
    );
    assert_eq!(
        with_build_file("pom.xml", "<flink.version>1.17.2</flink.version>"),
        ["error"]
    );
}

#[test]
fn a_mounted_file_that_the_repository_does_not_have() {
    let text = compose(&mount("./conf/flink-conf.yaml"));
    let beside = |other: (&str, &str)| {
        severities(
            "CF013",
            &[(".git/HEAD", ""), ("compose.yaml", &text), other],
        )
    };
    assert_eq!(beside(("README.md", "")), ["warning"]);
    for other in [
        ("conf/flink-conf.yaml", SIZES),
        ("conf/flink-conf.yaml.example", ""),
        (".gitignore", "/conf/\n"),
        ("Makefile", "conf/flink-conf.yaml:\n"),
    ] {
        assert_eq!(beside(other), NONE, "{other:?}");
    }
}

#[test]
fn what_the_containers_do_not_need_from_a_file() {
    let with_fields = |options: &str, fields: &str| {
        severities(
            "CF013",
            &[
                ("flink-conf.yaml", options),
                ("compose.yaml", &compose(fields)),
            ],
        )
    };
    let slots = "taskmanager.numberOfTaskSlots: 4\n";
    assert_eq!(with_fields(slots, "restart: always"), ["warning"]);
    assert_eq!(
        with_fields(slots, "environment: [TASK_MANAGER_NUMBER_OF_TASK_SLOTS=4]"),
        ["info"]
    );
    let for_host = format!("{slots}jobmanager.bind-host: localhost\n");
    assert_eq!(with_fields(&for_host, "restart: always"), ["info"]);
}

#[test]
fn addresses_and_ports_of_a_mounted_file() {
    let text = compose(&mount("./flink-conf.yaml"));
    let of_mounted = |rule: &str, options: &str| {
        severities(
            rule,
            &[("flink-conf.yaml", options), ("compose.yaml", &text)],
        )
    };
    let both = "taskmanager.host: localhost\ntaskmanager.bind-host: localhost\n";
    assert_eq!(of_mounted("MA001", both), ["warning"]);
    assert_eq!(of_mounted("MA006", "rest.bind-port: 8000\n"), ["info"]);
}

#[test]
fn the_default_of_a_variable_can_be_on_a_volume_of_root() {
    let text = compose(
        "volumes: [./state:/state]\nenvironment: {FLINK_PROPERTIES: 'state.checkpoints.dir: ${PLACE:-file:///state}'}",
    );
    assert_eq!(severities("CP011", &[("compose.yaml", &text)]), ["warning"]);
}

#[test]
fn savepoints_on_the_disk_of_a_container_matter_for_a_job_with_state() {
    let text = compose("environment: {FLINK_PROPERTIES: 'state.savepoints.dir: file:///tmp/s'}");
    let with_code = |code: &str| severities("HA007", &[("compose.yaml", &text), ("job.py", code)]);
    assert_eq!(with_code("env.enable_checkpointing(5000)\n"), ["warning"]);
    assert_eq!(with_code("env.execute()\n"), ["info"]);
}

#[test]
fn the_client_of_flink_ignores_the_variable_whatever_job_it_runs() {
    let text =
        "services:\n  job:\n    build: .\n    environment: {FLINK_PROPERTIES: 'rest.port: 9000'}\n";
    let dockerfile = "FROM flink:1.20\nENTRYPOINT [\"flink\", \"run\", \"--python\", \"job.py\"]\n";
    assert_eq!(
        severities(
            "XF006",
            &[("compose.yaml", text), ("Dockerfile", dockerfile)]
        ),
        ["warning"]
    );
}

#[test]
fn a_class_for_high_availability_can_have_its_own_options() {
    let with_mode = |mode: &str| {
        of_file(
            "KY001",
            &format!("high-availability: {mode}\nhigh-availability.etcd.hosts: a\n"),
        )
    };
    assert_eq!(with_mode("com.harbour.EtcdFactory"), NONE);
    assert_eq!(with_mode("zookeeper"), ["error"]);
}

#[test]
fn a_hidden_space_in_one_line_does_not_hide_a_missing_one_in_another() {
    let text = "rest.port:\u{a0}9000\nparallelism.default:2\n";
    assert_eq!(of_file("CF015", text).len(), 1);
    assert_eq!(of_file("CF001", text), ["warning"]);
}
