//! Help that names every step and every place, so that one edit is enough.

use crate::given_files::{repository, validate};
use crate::hidden_faults::{GIT, cluster, with_options};
use expect_test::expect;

/// The help of the first finding. Empty without one.
pub(crate) fn help(rule: &str, files: &[(&str, &str)]) -> String {
    let directory = repository(&[&[GIT], files].concat());
    let report = validate(directory.path(), &["--recursive", "--select", rule, "."]).json();
    report["diagnostics"][0]["help"]
        .as_str()
        .unwrap_or_default()
        .to_owned()
}

fn help_for_options(rule: &str, options: &str, others: &str) -> String {
    help(rule, &[("compose.yaml", &with_options(options, others))])
}

#[test]
fn all_local_directories_are_named() {
    let options = r"state.checkpoints.dir: file:///tmp/a\nstate.savepoints.dir: file:///tmp/b";
    expect!["mount one volume that the user flink owns at this path into the containers of JobManager and TaskManagers, or use storage such as s3:// with its plugin (before the change, stop each job with a savepoint outside of the containers, not in the configured directory); `state.savepoints.dir` needs shared storage, too"].assert_eq(&help_for_options("HA007", options, ""));
}

#[test]
fn a_proposed_directory_has_a_bucket() {
    let options = r"high-availability: zookeeper\nstate.checkpoints.dir: s3:///wren";
    expect!["add `high-availability.storageDir: s3://flink/recovery`, or another directory that every JobManager can reach (all Flink versions); S3 also needs its plugin and credentials"].assert_eq(&help_for_options("HA003", options, ""));
}

#[test]
fn seconds_are_not_proposed_far_below_the_default() {
    expect!["write the time that you mean with its unit; the default is `300 s`"].assert_eq(
        &help_for_options("KY005", "taskmanager.registration.timeout: 1", ""),
    );
}

#[test]
fn a_smaller_process_needs_smaller_parts() {
    let options = r"taskmanager.memory.process.size: 4g\ntaskmanager.memory.managed.size: 2g";
    expect!["raise the limit to 4096 MiB or more, or make the process and the configured parts of its memory smaller"].assert_eq(&help_for_options("MA016", options, "mem_limit: 2g"));
}

#[test]
fn a_file_that_replaces_that_of_the_image_needs_sizes() {
    let compose = with_options(
        "",
        "volumes: [./flink-conf.yaml:/opt/flink/conf/flink-conf.yaml]",
    )
    .replace("1.18.1", "latest");
    expect!["name the version of the image that your jobs need, for example flink:1.20; or rename the file to `config.yaml`, in the volumes too, add `env.java.opts.all` from the image's file, and validate it again: Flink 2 has other options; either way, Flink then needs `jobmanager.memory.process.size` and `taskmanager.memory.process.size`"].assert_eq(&help(
        "CF013",
        &[
            ("compose.yaml", &compose),
            ("flink-conf.yaml", "parallelism.default: 2\n"),
        ],
    ));
}

#[test]
fn an_image_with_pyflink_lacks_only_the_name_of_python() {
    let compose = with_options("", "")
        + "  flink-client: {build: ., command: flink run -m jobmanager:8081 -py /wren.py}\n";
    let dockerfile = "FROM flink:1.18.1\nRUN apt-get install -y python3-pip\nRUN pip3 install apache-flink==1.18.1\n";
    expect!["in the Dockerfile, also install the package python-is-python3 with apt-get"]
        .assert_eq(&help(
            "MA026",
            &[("compose.yaml", &compose), ("Dockerfile", dockerfile)],
        ));
}

#[test]
fn all_jobs_with_a_wrong_address_are_named() {
    let compose = with_options("", "") + crate::job_code::BROKER;
    let job = "import pyflink.datastream.connectors.kafka\nBROKERS = 'broker:9092'\n";
    expect!["write broker:29092 in the job; the same holds for wren.py"].assert_eq(&help(
        "MA028",
        &[
            ("compose.yaml", &compose),
            ("lark.py", job),
            ("wren.py", job),
        ],
    ));
}

#[test]
fn an_empty_text_is_no_secret() {
    assert_eq!(
        help("KY006", &[("flink-conf.yaml", "s3.secret-key: \"\"\n")]),
        ""
    );
}

#[test]
fn a_deployment_with_a_command_needs_its_selector() {
    let deployment = "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: wren}\nspec:\n  template:\n    metadata: {labels: {app: wren}}\n    \
        spec: {containers: [{name: wren, image: 'flink:1.20', command: [/docker-entrypoint.sh, jobmanager]}]}\n";
    expect!["copy the labels of the template into `spec.selector.matchLabels`"]
        .assert_eq(&help("KY009", &[("wren.yaml", deployment)]));
}

#[test]
fn only_the_last_variable_with_options_counts() {
    let check = |first: &str| {
        let variables = format!(
            "environment: ['FLINK_PROPERTIES={first}', 'FLINK_PROPERTIES=rest.port: 8082']"
        );
        help("XF006", &[("compose.yaml", &cluster(&variables))])
    };
    expect!["write one entry `- |` with the line `FLINK_PROPERTIES=`, followed by one `key: value` in each line"].assert_eq(&check("parallelism.default: 2"));
    assert_eq!(check("rest.port: 8082"), "");
}

#[test]
fn the_last_variable_gives_the_address() {
    let variables = "environment: ['FLINK_PROPERTIES=rest.port: 8082', 'FLINK_PROPERTIES=jobmanager.rpc.address: jobmanager']";
    assert_eq!(help("XF009", &[("compose.yaml", &cluster(variables))]), "");
}

#[test]
fn pyflink_needs_the_version_of_the_image() {
    expect!["name your jobs' Flink version in `FROM`, and for PyFlink behind `apache-flink==`; from 2.2 on, also write `USER root` before this command, and `USER flink` after the last one that needs root"].assert_eq(&help(
        "MA027",
        &[("Dockerfile", "FROM flink\nRUN apt-get update\n")],
    ));
}

#[test]
fn a_job_of_the_operator_reads_its_secret_from_a_variable() {
    let object = "apiVersion: flink.apache.org/v1beta1\nkind: FlinkDeployment\nmetadata: {name: wren}\nspec:\n  flinkConfiguration: {kafka.client.secret: q7Lx2Vb9Tn4Rc8Wd1Zk5}\n";
    expect!["let the job read it from a variable, which `podTemplate` can set from a Secret; change the value if others could read it"]
        .assert_eq(&help("KY006", &[("wren.yaml", object)]));
}

#[test]
fn a_variable_with_a_string_has_no_field() {
    let template = "apiVersion: v1\nkind: Service\nmetadata:\n  name: flink-jobmanager\n{{- $job-key := .Release.Name }}\n  namespace: {{ index .Values $job-key.namespace }}\n";
    let files = [
        (
            "Chart.yaml",
            "apiVersion: v2\nname: flink\nversion: 1.0.0\n",
        ),
        ("values.yaml", "image: flink:1.20\n"),
        ("templates/wren.yaml", template),
    ];
    expect![[r#"write `_` instead of `-` in each place where the template uses the variable; if the variable is a string, also write `index .Values $name "field"` instead of `index .Values $name.field`"#]].assert_eq(&help("CF021", &files));
}

#[test]
fn a_path_is_one_word_of_a_command() {
    let options = r"state.checkpoints.dir: file:///a;b/c\nexecution.checkpointing.interval: 1min";
    let with_volume = |volume| {
        let services = with_options(options, &format!("volumes: ['{volume}:/a;b']"));
        help(
            "CP011",
            &[("compose.yaml", &(services + "volumes: {state: {}}\n"))],
        )
    };

    expect!["create it first, in the directory of the compose file: `mkdir -p -m 775 './my state;date' && sudo chown 9999 './my state;date'`"].assert_eq(&with_volume("./my state;date"));
    expect!["build an image with `RUN install -d -o flink -g flink '/a;b'` (as root); if the volume exists already, run `chown flink:flink '/a;b'` as root in the container"].assert_eq(&with_volume("state"));
}

#[test]
fn an_unshared_volume_names_the_savepoints_too() {
    let text = "services:\n  boss:\n    image: flink:1.20.1\n    command: jobmanager\n    \
        volumes: ['/mnt/a:/state', '/mnt/b:/saved']\n    environment:\n      FLINK_PROPERTIES: |\n        \
        execution.checkpointing.interval: 1 min\n        state.checkpoints.dir: file:///state\n        \
        state.savepoints.dir: file:///saved\n  worker: {image: 'flink:1.20.1', command: taskmanager}\n";
    let hint = "they must share /saved for savepoints";
    crate::setup_faults::assert_finding("CP010", &[("compose.yaml", text)], hint);
}
