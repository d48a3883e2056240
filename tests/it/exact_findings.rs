//! Findings say only what happens in this set-up, and their help leaves a file that works.

use crate::plain_pods::findings;
use expect_test::expect;

/// A compose file whose JobManager and TaskManager have these further options.
pub(crate) fn cluster(image: &str, options: &str) -> String {
    let service = |role: &str| {
        format!(
            "  {role}:\n    image: {image}\n    command: {role}\n    environment:\n      FLINK_PROPERTIES: |\n        jobmanager.rpc.address: jobmanager\n        {}\n",
            options.replace('\n', "\n        ")
        )
    };
    format!(
        "services:\n{}{}",
        service("jobmanager"),
        service("taskmanager")
    )
}

fn with_options(image: &str, options: &str) -> String {
    findings(&[("compose.yaml", &cluster(image, options))])
}

#[test]
fn a_comment_is_a_part_of_the_value_in_newer_images() {
    let options = "rest.bind-address: 0.0.0.0 # all\njobmanager.bind-host: 0.0.0.0 # all\ntaskmanager.numberOfTaskSlots: 2 # few\nstate.backend.type: rocksdb # large";
    expect![[r#"
        warning CF022: `rest.bind-address` gets a wrong value: the image's start script keeps the comment
          delete the comment: in FLINK_PROPERTIES, it is a part of the value
        warning CF022: `jobmanager.bind-host` gets a wrong value: the image's start script keeps the comment
          delete the comment: in FLINK_PROPERTIES, it is a part of the value
        error KY004: `2 # few` is not a valid value for `taskmanager.numberOfTaskSlots`: Flink does not start in this container
          delete the comment: in FLINK_PROPERTIES, it is a part of the value
        error CP006: Flink 1.20 has no state backend `rocksdb # large`: every job that takes checkpoints fails
          delete the comment: in FLINK_PROPERTIES, it is a part of the value"#]].assert_eq(&with_options("flink:1.20.1", options));

    assert_eq!(with_options("flink:1.18.1", options), "");
    assert_eq!(
        with_options("flink:1.20.1", "python.archives: /a.zip#a"),
        ""
    );
}

#[test]
fn a_dropped_value_makes_no_job_fail_yet() {
    expect![[r#"
        warning CF023: because of `state.backend`, the image's start script drops `state.backend.rocksdb.localdir`
          write `state.backend.type`
        warning CP009: Flink splits `state.backend.rocksdb.localdir` at the colon and takes `file` for a directory: every job fails, once you have fixed CF023; until then, this option is dropped
          write only the path, without `file:`"#]].assert_eq(&with_options(
        "flink:1.20.1",
        "state.backend: rocksdb\nstate.backend.rocksdb.localdir: file:///tmp/a",
    ));
}

#[test]
fn the_last_line_of_a_block_is_deleted_with_its_key() {
    const START: &str =
        "taskmanager.memory.process.size: 2g\njobmanager:\n  memory.process.size: 2g\n";
    let check = |block: &str| findings(&[("conf/config.yaml", &format!("{START}{block}"))]);

    expect![[r#"
        warning KY001: Flink ignores `jobmanager.execution.checkpointing.incremental`: it has no such option
          delete this line, or write `execution.checkpointing.incremental` if you mean that option of Flink 2.3; the option belongs at the top level, not into this block; also delete each key above it that is left without a value"#]].assert_eq(&check(
        "  execution:\n    checkpointing:\n      incremental: true\n",
    ));
    expect![[r#"
        warning KY001: Flink ignores `jobmanager.execution.checkpointing.incremental`: it has no such option
          delete this line, or write `execution.checkpointing.incremental` if you mean that option of Flink 2.3; the option belongs at the top level, not into this block"#]].assert_eq(&check("  execution.checkpointing.incremental: true\n"));
    assert_eq!(check(""), "");
}

#[test]
fn one_task_manager_can_call_itself_localhost() {
    const ONE: &str = "services:\n  worker:\n    image: bitnamilegacy/flink:1.17.1\n    environment:\n      FLINK_MODE: taskmanager\n      FLINK_PROPERTIES: |\n        jobmanager.rpc.address: chief.example\n        taskmanager.bind-host: 0.0.0.0\n";

    assert_eq!(findings(&[("compose.yaml", ONE)]), "");
    expect![[r#"
        error MA014: this image keeps Flink's own file, with which the TaskManager calls itself localhost: jobs that send data between TaskManagers fail
          add to FLINK_PROPERTIES: `taskmanager.host: ADDRESS-OF-THIS-TASKMANAGER`"#]].assert_eq(&findings(&[(
        "compose.yaml",
        &format!("{ONE}    scale: 2\n"),
    )]));
}

#[test]
fn each_use_of_an_undefined_service_is_shown() {
    let compose =
        cluster("flink:1.20.1", "").replace("    command", "    depends_on: [broker]\n    command");
    let directory = crate::given_files::repository(&[("compose.yaml", &compose)]);
    let report =
        crate::given_files::validate(directory.path(), &["--select", "MA020", "compose.yaml"])
            .json();
    assert_eq!(
        report["diagnostics"][0]["related"].as_array().map(Vec::len),
        Some(1)
    );
}

#[test]
fn a_printed_command_submits_nothing() {
    let client = "  client:\n    image: flink:1.20.1\n    command: [sh, -c, 'echo flink run -m jobmanager:6123 a.jar']\n";
    assert_eq!(
        findings(&[("compose.yaml", &(cluster("flink:1.20.1", "") + client))]),
        ""
    );
}

#[test]
fn a_local_base_has_no_known_debian() {
    assert_eq!(
        findings(&[("Dockerfile", "FROM flink:1.0\nRUN apt-get update\n")]),
        ""
    );
}

#[test]
fn the_version_can_be_in_an_argument_or_in_front_of_the_tag() {
    const OPTION: &str = "restart-strategy: wren";

    let built = cluster("own", OPTION).replace(
        "image: own",
        "build: {context: ., args: {FLINK_VERSION: '${RELEASE:-1.18.1}'}}",
    );
    let files = [
        ("compose.yaml", built.as_str()),
        (
            "Dockerfile",
            "ARG FLINK_VERSION\nFROM flink:${FLINK_VERSION}\n",
        ),
        (".env", "RELEASE=1.16.3\n"),
    ];
    assert!(findings(&files).contains("Flink 1.16 "));
    assert!(findings(&files[..2]).contains("Flink 1.18 "));
    assert!(
        with_options("shop/flink-base-1.16.3-scala_2.12-java11:1.0.1", OPTION)
            .contains("Flink 1.16 ")
    );
}

#[test]
fn a_misspelt_instruction_is_corrected() {
    expect![[r#"
        warning MA027: this line begins with no instruction: Docker refuses the Dockerfile
          write `FROM`"#]]
    .assert_eq(&findings(&[(
        "Dockerfile",
        "FORM maven AS build\nFROM flink:1.20.1\n",
    )]));
}

fn with_spec(change: &str) -> String {
    crate::operator_specs::check(&crate::operator_cases::deployment(change), &[])
}

#[test]
fn no_help_trusts_a_directory_that_a_new_pod_lacks() {
    const DIRECTORIES: &str = "execution.checkpointing.interval: 1 min, state.checkpoints.dir: 'file:///tmp/a/c', state.savepoints.dir: 'file:///tmp/a/s'";
    const HA: &str =
        "high-availability.type: kubernetes, high-availability.storageDir: 's3://flink/ha'";
    const ON_NODE: &str = "podTemplate: {spec: {volumes: [{name: a, hostPath: {path: /a}}], containers: [{name: flink-main-container, volumeMounts: [{name: a, mountPath: /tmp/a}]}]}}";

    expect![[r#"
        error HA007: `state.checkpoints.dir` is on the pod's own disk: it is deleted with the pod
          use storage that every JobManager can reach, for example `s3://flink/checkpoints` (before the change, stop each job with a savepoint outside of the containers, not in the configured directory); or mount a persistent volume that all pods share; `state.savepoints.dir` needs shared storage, too
        warning HA030: in Flink 1.18.0 and 1.18.1, a JobManager that has lost its lease never leads again: a short outage of the API server can stop all jobs until you restart it
          upgrade to Flink 1.19 or later; before the change, stop each job with a savepoint outside of the containers, not in the configured directory"#]].assert_eq(&with_spec(&format!("flinkVersion: v1_18\nflinkConfiguration: {{{DIRECTORIES}, {HA}}}\njob: {{upgradeMode: savepoint}}")));
    expect![[r#"
        warning HA007: `state.checkpoints.dir` is on a `hostPath`: unless the nodes share that directory, a pod on another node cannot restore jobs from it
          use storage that every JobManager can reach, for example `s3://flink/checkpoints` (before the change, stop each job with a savepoint on shared storage, not in the configured directory); if the path is shared (NFS), give --assume-shared; `state.savepoints.dir` needs shared storage, too"#]].assert_eq(&with_spec(&format!(
        "{ON_NODE}\nflinkConfiguration: {{{DIRECTORIES}, {HA}}}\njob: {{upgradeMode: savepoint}}"
    )));
    assert!(
        with_spec(&format!(
            "flinkConfiguration: {{{DIRECTORIES}}}\njob: {{upgradeMode: savepoint}}"
        ))
        .contains("first move `state.checkpoints.dir`")
    );
}

#[test]
fn a_class_is_no_secret() {
    let option = "fs.azure.account.keyprovider.wren.blob.core.windows.net: org.apache.flink.fs.azurefs.EnvironmentVariableKeyProvider";
    assert_eq!(with_options("flink:1.20.1", option), "");
}

#[test]
fn help_names_the_option_that_is_needed_instead_or_besides() {
    let options = "jobmanager.heap.size: 2g\nmetrics.reporter.push.class: org.apache.flink.metrics.prometheus.PrometheusPushGatewayReporter";
    let files = [
        ("compose.yaml", &*cluster("flink:2.0.0", options)),
        (
            "monitoring.yaml",
            "services:\n  prometheus:\n    image: prom/prometheus\n",
        ),
    ];
    expect![[r#"
        warning KY003: Flink 2.0 ignores `jobmanager.heap.size`: it no longer has this option
          delete the option; for another size, set `jobmanager.memory.process.size`, which includes more than the heap
        warning KY022: from Flink 1.17 on, this reporter does not start: it needs a factory
          write `metrics.reporter.push.factory.class: org.apache.flink.metrics.prometheus.PrometheusPushGatewayReporterFactory` instead; also set `metrics.reporter.push.hostUrl` to the address of the Pushgateway"#]].assert_eq(&findings(&files));
}

#[test]
fn a_directory_for_savepoints_breaks_no_checkpoint() {
    let compose = cluster("flink:1.18.1", "state.savepoints.dir: file:///saved").replace(
        "    command",
        "    volumes: ['./saved:/saved']\n    command",
    );
    expect![[r#"
        warning CP011: on Linux, Docker creates the missing directory ./saved for root, and Flink runs as the user flink: savepoints fail
          create it first, in the directory of the compose file: `mkdir -p -m 775 ./saved && sudo chown 9999 ./saved`"#]].assert_eq(&findings(&[
        ("compose.yaml", &compose),
        ("README.md", "Run `flink savepoint` first."),
    ]));
}

#[test]
fn a_shell_can_forward_the_command_to_the_start_script() {
    let check = |call: &str| {
        let fields = format!(
            "    entrypoint: [sh, -c, 'chown flink /c && exec /docker-entrypoint.sh {call}]\n    volumes: ['./c:/c']\n    command"
        );
        let compose = cluster(
            "flink:1.18.1",
            "state.checkpoints.dir: file:///c\nexecution.checkpointing.interval: 10s",
        );
        findings(&[("compose.yaml", &compose.replacen("    command", &fields, 1))])
    };

    expect![[r#"
        warning CP010: the container taskmanager does not have the JobManager's volume at /c: another container cannot restore the state that it writes there
          mount the same volume at /c into the JobManager and all TaskManagers; the user of each container, usually flink, must be able to write there (`fctl explain CP011`)"#]].assert_eq(&check("$$0 $$@'"));
    assert_eq!(check("\"$$@\"', --"), check("$$0 $$@'"));
}
