//! Findings that are only infos, because the repository shows that they do no harm there.

use crate::field_samples::severities;
use crate::hidden_faults::{GIT, cluster, in_compose, with_options};

const NONE: [&str; 0] = [];
const SIZES: &str =
    "jobmanager.memory.process.size: 1600m\ntaskmanager.memory.process.size: 1728m\n";

/// The findings of a rule in a `flink-conf.yaml` that both services mount.
fn in_mounted_file(rule: &str, options: &str, others: &[(&str, &str)]) -> Vec<String> {
    let compose = cluster("volumes: [./flink-conf.yaml:/opt/flink/conf/flink-conf.yaml]")
        .replace("1.18.1", "1.18.1-java17");
    let text = format!("jobmanager.rpc.address: jobmanager\n{SIZES}{options}");
    let files = [&[("flink-conf.yaml", text.as_str())], others].concat();
    in_compose(rule, &compose, &files)
}

fn deployment(options: &str, job: &str) -> String {
    format!(
        "apiVersion: flink.apache.org/v1beta1
kind: FlinkDeployment
metadata: {{name: quay}}
spec:
  image: flink:1.20.1
  flinkVersion: v1_20
  flinkConfiguration:
    state.checkpoints.dir: file:///data
    {options}
  job: {{jarURI: 'local:///quay.jar', {job}}}
"
    )
}

#[test]
fn a_repository_for_an_old_kubernetes() {
    let manifest = "apiVersion: extensions/v1beta1
kind: Deployment
metadata: {name: quay}
spec:
  template:
    spec:
      containers: [{name: flink, image: 'flink:1.12.5', args: [jobmanager]}]
";
    let check = |script| severities("MA021", &[GIT, ("quay.yaml", manifest), ("up.sh", script)]);
    assert_eq!(check("apt-get install kubeadm=1.11.3-00"), ["info"]);
    assert_eq!(check("apt-get install kubeadm=1.24.3-00"), ["error"]);
    assert_eq!(check(""), ["error"]);

    let part = [("quay.yaml", manifest), ("up.sh", "kubeadm=1.11.3-00")];
    assert_eq!(severities("MA021", &part), ["error"], "no repository");
}

#[test]
fn apache_beam_starts_no_process() {
    let text = "jobmanager.memory.process.size: 1600m\ntaskmanager.memory.process.size: 100m\n";
    let check = |script| {
        let file = ("settings/flink-conf.yaml", text);
        severities("KY008", &[GIT, file, ("run.sh", script)])
    };
    assert_eq!(check("java Main --flinkConfDir=$PWD/settings"), ["info"]);
    assert_eq!(check("java Main --flinkConfDir=$PWD/others"), ["error"]);
}

#[test]
fn a_compose_file_starts_the_only_zookeeper() {
    let text = "high-availability: zookeeper\nhigh-availability.zookeeper.quorum: keeper:2181\n";
    let check = |service: &str| {
        let compose = format!("services:\n  {service}:\n    image: zookeeper\n");
        in_compose("HA006", &compose, &[("conf/flink-conf.yaml", text)])
    };
    assert_eq!(check("keeper"), ["info"]);
    assert_eq!(check("other"), ["warning"]);
}

#[test]
fn somebody_else_makes_the_directory_writable() {
    let compose = with_options(
        "state.checkpoints.dir: file:///data\\nexecution.checkpointing.interval: 1min",
        "volumes: [./var/state:/data]",
    );
    let check = |name, text| in_compose("CP011", &compose, &[(name, text)]);

    assert_eq!(check("README.md", "Install Docker Desktop."), ["info"]);
    assert_eq!(check("README.md", "Docker Desktop or Linux"), ["warning"]);
    assert_eq!(check("README.md", "sudo chmod a+rwx var -R"), NONE);
    assert_eq!(check("README.md", "sudo chmod a+rwx log -R"), ["warning"]);
    assert_eq!(check("up.sh", "for d in log state; do\nmkdir $d"), NONE);
    assert_eq!(
        check("up.py", "run(['exec', 'chown', 'flink:flink', D])"),
        NONE
    );
    assert_eq!(check("up.sh", "docker exec db chown pg /pg"), ["warning"]);
}

#[test]
fn nothing_takes_a_savepoint() {
    let options = "state.savepoints.dir: file:///saved\nexecution.checkpointing.interval: 1min\n";
    let check = |page| in_mounted_file("HA007", options, &[("README.md", page)]);
    assert_eq!(check(""), ["info"]);
    assert_eq!(check("Take a savepoint before an upgrade."), ["warning"]);
}

#[test]
fn no_job_needs_kryo() {
    let check = |name, code| in_mounted_file("KY017", "", &[(name, code)]);
    let sql = "CREATE TABLE ships (name STRING) WITH ('connector' = 'kafka')";
    let java = "import org.apache.flink.Job; class Ship { List<String> crew; }";

    assert_eq!(check("job.sql", sql), ["info"]);
    assert_eq!(check("Ship.java", java), ["warning"]);
    assert_eq!(check("README.md", "The jobs are elsewhere."), ["warning"]);
}

#[test]
fn nothing_reads_the_metrics() {
    let class =
        "metrics.reporter.p.class: org.apache.flink.metrics.prometheus.PrometheusReporter\n";
    let pushed = format!("{class}metrics.reporter.p.hostUrl: http://gateway:9091\n");
    let scraped = [("monitor.yml", "scrape_configs: []")];

    assert_eq!(in_mounted_file("KY022", class, &[]), ["info"]);
    assert_eq!(in_mounted_file("KY022", class, &scraped), ["warning"]);
    assert_eq!(in_mounted_file("KY022", &pushed, &[]), ["warning"]);
}

#[test]
fn nothing_asks_one_task_manager_for_results() {
    let check =
        |name, text| in_mounted_file("MA001", "taskmanager.host: localhost", &[(name, text)]);
    assert_eq!(check("src/test/Job.java", "rows.collect()"), ["info"]);
    assert_eq!(check("src/main/Job.java", "rows.collect()"), ["warning"]);
    assert_eq!(check("README.md", "Run bin/sql-client.sh."), ["warning"]);
}

#[test]
fn nothing_is_stored_on_s3() {
    let endpoint = "s3.endpoint: http://localhost:9000\n";
    let check = |code| in_mounted_file("XF010", endpoint, &[("job.py", code)]);
    assert_eq!(check("import pyflink"), ["info"]);
    assert_eq!(check("import pyflink\nsink('s3a://ships')"), ["warning"]);
}

#[test]
fn the_interval_is_commented_out() {
    let comment = "# execution.checkpointing.interval: 10s";
    let with_script = |options, job, script| {
        let text = deployment(options, job);
        severities("HA007", &[GIT, ("quay.yaml", &text), ("run.sh", script)])
    };
    let check = |options, job| with_script(options, job, "");

    assert_eq!(check(comment, "upgradeMode: stateless"), ["info"]);
    assert_eq!(check(comment, "upgradeMode: savepoint"), ["error"]);
    assert_eq!(check("", "upgradeMode: stateless"), ["error"]);

    let sentence = "# execution.checkpointing.interval is set by the job";
    let script = "flink run -Dexecution.checkpointing.interval=10s";
    assert_eq!(check(sentence, ""), ["error"]);
    assert_eq!(with_script(comment, "", script), ["error"]);
}

#[test]
fn the_record_of_a_run_is_an_old_copy() {
    let text = deployment("", "upgradeMode: stateless");
    let check = |name| severities("HA007", &[(name, &text)]);
    assert_eq!(check("runs/20260802T0115/quay.yaml"), ["info"]);
    assert_eq!(check("runs/2026/quay.yaml"), ["error"]);
}

#[test]
fn a_job_sets_what_an_unused_file_has() {
    let file = (
        "flink-conf.yaml",
        "execution.checkpointing.interval: 1min\n",
    );
    let compose = with_options("", "");
    let check = |code| in_compose("CF013", &compose, &[file, ("Job.java", code)]);
    assert_eq!(check("env.enableCheckpointing(60_000);"), ["info"]);
    assert_eq!(check("env.execute();"), ["warning"]);
}

#[test]
fn an_unused_file_names_another_host() {
    let check = |host: &str| {
        let text = format!("jobmanager.rpc.address: {host}\nstate.backend: rocksdb\n");
        in_compose(
            "CF013",
            &with_options("", ""),
            &[("flink-conf.yaml", &text)],
        )
    };
    assert_eq!(check("node1"), ["info"]);
    assert_eq!(check("flink-jobmanager"), ["warning"]);
    assert_eq!(check("localhost"), ["warning"]);
}

#[test]
fn a_job_for_the_host_needs_no_volume() {
    let check = |server: &str| {
        let code = format!(
            "env.enableCheckpointing(10);\nsource(\"{server}:9092\");\nenv.setCheckpointStorage(\"file:///data\");"
        );
        in_compose("CP010", &with_options("", ""), &[("Job.java", &code)])
    };
    assert_eq!(check("localhost"), NONE);
    assert_eq!(check("broker"), ["warning"]);
}

#[test]
fn lines_that_change_nothing() {
    let in_file = |rule, name, text| severities(rule, &[(name, text)]);
    let old_name = "state.backend.fs.checkpointdir: hdfs:///a\nstate.checkpoints.dir: hdfs:///b\n";
    assert_eq!(in_file("KY007", "flink-conf.yaml", old_name), ["info"]);

    let reporter = |port: u16| {
        let text = format!("{SIZES}metrics.reporter.prom.port: {port}\n");
        severities("KY004", &[("flink-1.20.1/conf/config.yaml", &text)])
    };
    assert_eq!(reporter(9249), ["info"]);
    assert_eq!(reporter(9250), ["warning"]);
}

#[test]
fn the_reactive_example_of_flinks_documentation() {
    let text = "apiVersion: v1
kind: ConfigMap
metadata: {name: quay}
data:
  flink-conf.yaml: |
    scheduler-mode: reactive
    execution.checkpointing.interval: 10s
";
    let check = |name| severities("CP001", &[(name, text)]);
    let example = "flink-reactive-mode-configuration-configmap.yaml";
    assert_eq!(check(example), ["info"]);
    assert_eq!(check("quay.yaml"), ["warning"]);
}

#[test]
fn one_line_is_one_finding() {
    let repeated = with_options("state.checkpoints.dir: hdfs:///namenode:9000/a", "");
    let block = repeated.replace(
        "{FLINK_PROPERTIES: \"",
        "\n      FLINK_PROPERTIES: |\n        ",
    );
    let block = block.replace("\\n", "\n        ").replace("\"}", "");
    assert_eq!(in_compose("XF003", &block, &[]), ["warning"]);

    let refused =
        cluster("environment:\n  - FLINK_PROPERTIES=\"taskmanager.numberOfTaskSlots: 1\"");
    assert_eq!(in_compose("KY004", &refused, &[]), NONE);
}

#[test]
fn a_page_gives_a_named_volume_to_flink() {
    let compose = with_options(
        "state.checkpoints.dir: file:///data\\nexecution.checkpointing.interval: 1min",
        "volumes: [state:/data]",
    ) + "volumes: {state: {}}\n";
    let check = |text| in_compose("CP011", &compose, &[("README.md", text)]);

    assert_eq!(check("docker exec boss chown flink:flink /data"), NONE);
    assert_eq!(check("docker exec boss chown flink:flink /a"), ["warning"]);
}
