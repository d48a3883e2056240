//! Services whose Dockerfile changes little, Python in them, and help that fits what is already there.

use crate::given_files::{repository, validate};
use crate::hidden_faults::{GIT, in_compose, with_options};
use crate::support::fctl;

const NONE: [&str; 0] = [];
const PYTHON: &str = "FROM flink:1.18.1\nRUN apt-get install -y python3-pip\n";

fn built(options: &str) -> String {
    with_options(options, "").replace("image: flink:1.18.1", "build: .")
}

/// A FlinkDeployment with these further lines of `spec`.
fn deployment(fields: &str) -> String {
    format!(
        "apiVersion: flink.apache.org/v1beta1\nkind: FlinkDeployment\nmetadata: {{name: wren}}\nspec:\n  \
         flinkVersion: v1_20\n  {}\n",
        fields.replace('\n', "\n  ")
    )
}

/// The help of the rule's first finding in the first file.
fn help(rule: &str, files: &[(&str, &str)]) -> String {
    let directory = repository(&[files, &[GIT]].concat());
    let report = validate(directory.path(), &["--select", rule, files[0].0]).json();
    let help = report["diagnostics"][0]["help"].as_str();
    help.expect("a finding with help").to_owned()
}

#[test]
fn a_built_image_has_the_sizes_of_its_base() {
    let compose = built("taskmanager.memory.flink.size: 2g");
    let check = |lines: &str| {
        let dockerfile = format!("FROM flink:1.18.1\n{lines}\n");
        in_compose("KY008", &compose, &[("Dockerfile", &dockerfile)])
    };

    assert_eq!(check("COPY wren.jar /opt/flink/lib/"), ["error"]);
    assert_eq!(
        check("RUN sed -i /process.size/d conf/flink-conf.yaml"),
        NONE
    );
    assert_eq!(check("RUN ./prepare.sh"), NONE);
}

#[test]
fn a_small_limit_of_a_built_image_is_one_finding() {
    let compose = built("").replacen("build: .", "build: .\n    mem_limit: 1g", 1);
    let dockerfile = ("Dockerfile", "FROM flink:1.18.1\n");
    assert_eq!(in_compose("MA016", &compose, &[dockerfile]), ["warning"]);
}

#[test]
fn a_dockerfile_can_open_the_packages_of_java() {
    let compose = built("env.java.opts.all: -Dwren");
    let check = |lines: &str| {
        let dockerfile = format!("FROM flink:1.18.1-java17\n{lines}\n");
        in_compose("KY017", &compose, &[("Dockerfile", &dockerfile)]).pop()
    };

    assert_eq!(check("").as_deref(), Some("warning"));
    assert_eq!(check("ENV JAVA_HOME=/opt/java11"), None);
    assert_eq!(
        check("ENV JVM_ARGS=--add-opens=java.base/java.util=ALL-UNNAMED"),
        None
    );
}

#[test]
fn pyflink_is_another_package() {
    let check = |arguments: &str| {
        let dockerfile = format!("{PYTHON}RUN pip3 install {arguments}\n");
        in_compose("MA020", &built(""), &[("Dockerfile", &dockerfile)])
    };

    for arguments in [
        "pyflink",
        "--no-cache-dir PyFlink==1.0",
        "'pyflink>=1.0'",
        "pyflink>=1.18",
    ] {
        assert_eq!(check(arguments), ["warning"], "{arguments}");
    }
    for arguments in ["pyflink==1.18.1", "apache-flink 'pyflink>=2'"] {
        assert_eq!(check(arguments), ["error"], "{arguments}");
    }
    for arguments in [
        "apache-flink==1.18.1",
        "apache-flink pyflink",
        "pyflink-stubs",
        "--extra-index-url https://wren.example pyflink==1.18.1",
        "pyflink==1.18.1 || true",
        "-i https://wren.example pyflink==1.18.1",
        "--no-index pyflink==1.18.1",
        "-e pyflink",
        "--target pyflink requests",
        "'pyflink @ file:///wren'",
        "requests # not pyflink",
    ] {
        assert_eq!(check(arguments), NONE, "{arguments}");
    }
}

#[test]
fn pip_reads_a_copied_file() {
    let check = |command: &str, requirements| {
        let dockerfile = format!("{PYTHON}COPY jobs/needs.txt /tmp/\nRUN {command}\n");
        let files = [
            ("Dockerfile", &*dockerfile),
            ("jobs/needs.txt", requirements),
        ];
        in_compose("MA020", &built(""), &files)
    };

    let install = "python3 -m pip install -r /tmp/needs.txt";
    assert_eq!(
        check(install, "numpy\npyflink == 1.18.1  # jobs\n"),
        ["error"]
    );
    assert_eq!(check(install, "# pyflink==1.18.1\n"), NONE);
    assert_eq!(check(install, "-r base.txt\npyflink\n"), NONE);
    for before in [
        "sed -i /pyflink/d /tmp/needs.txt &&",
        "export PIP_INDEX_URL=a &&",
    ] {
        assert_eq!(
            check(&format!("{before} {install}"), "pyflink==1.18.1\n"),
            NONE
        );
    }
    assert_eq!(check("cat /tmp/needs.txt", "pyflink==1.18.1\n"), NONE);
}

#[test]
fn high_availability_can_use_the_volume_of_the_checkpoints() {
    let with_volume = |volume: &str| {
        let manifest = deployment(&format!(
            "job: {{jarURI: 'local:///wren.jar'}}\n\
             flinkConfiguration: {{execution.checkpointing.interval: 1min, state.checkpoints.dir: 'file:///data/points'}}\n\
             podTemplate: {{spec: {{volumes: [{{name: a, {volume}}}], containers: [{{name: flink-main-container, \
             volumeMounts: [{{name: a, mountPath: /data}}]}}]}}}}"
        ));
        help("HA029", &[("wren.yaml", &manifest)])
    };

    let shared = with_volume("persistentVolumeClaim: {claimName: a}");
    assert!(
        shared.contains("storageDir: file:///data/recovery`"),
        "{shared}"
    );
    let local = with_volume("emptyDir: {}");
    assert!(
        local.contains("storageDir: s3://flink/recovery`; first move `state.checkpoints.dir` to shared storage; S3 also needs its plugin"),
        "{local}"
    );
}

#[test]
fn a_plugin_of_an_own_image_needs_another_base() {
    let manifest = "apiVersion: v1\nkind: Pod\nmetadata: {name: wren}\nspec:\n  containers:\n  \
        - {name: main, image: 'shop/flink-job:3', args: [jobmanager], \
        env: [{name: ENABLE_BUILT_IN_PLUGINS, value: flink-s3-fs-presto-1.20.0.jar}]}\n";
    let files = [("wren.yaml", manifest), ("Dockerfile", "FROM flink:1.20\n")];
    assert_eq!(
        help("MA015", &files),
        "base the Dockerfile on `flink:1.20.0`"
    );
}

#[test]
fn several_invented_variables_get_help_for_all() {
    let compose = with_options("", "").replace(
        "{FLINK_PROPERTIES:",
        "{FLINK_PROPERTIES_s3.endpoint: a, FLINK_PROPERTIES_s3.region: b, FLINK_PROPERTIES:",
    );
    let help = help("XF006", &[("compose.yaml", &compose)]);
    assert_eq!(
        help,
        "write the options into FLINK_PROPERTIES, without quotes around the values"
    );
}

#[test]
fn the_services_of_a_compose_file_count_as_one_file() {
    let compose = with_options("restart-strategy: fixed-delay", "");
    let compose = compose.replacen("fixed-delay", "none", 1);
    let place = |files: &[(&str, &str)]| {
        let directory = repository(files);
        let args = ["validate", "--recursive", "--select", "KY002", "."];
        let run = fctl(args).dir(directory.path()).run();
        run.stdout.split_whitespace().collect::<Vec<_>>().join(" ")
    };

    let one = place(&[("compose.yaml", &compose)]);
    assert!(one.contains("lines 5 and 10)"), "{one}");
    let two = place(&[("a/compose.yaml", &compose), ("b/compose.yaml", &compose)]);
    assert!(two.contains("(2 files)"), "{two}");
}

#[test]
fn a_python_job_needs_the_connector_for_kafka() {
    const IMPORT: &str = "from pyflink.datastream.connectors.kafka import KafkaSource\n";
    let dockerfile = format!("{PYTHON}RUN rm -rf /var/lib/apt/lists/*\nCOPY jobs/wren.py /jobs/\n");
    let check = |name, job: &str| {
        in_compose(
            "MA025",
            &built(""),
            &[("Dockerfile", &dockerfile), (name, job)],
        )
    };

    let job = format!("{IMPORT}source = KafkaSource.builder()\n");
    assert_eq!(check("jobs/wren.py", &job), ["warning"]);
    let in_sql = format!("{IMPORT}table = \"WITH ('connector' = 'jdbc')\"\n");
    assert_eq!(check("jobs/wren.py", &in_sql), ["warning"]);

    assert_eq!(check("jobs/other.py", &job), NONE);
    assert_eq!(
        check("jobs/wren.py", &format!("{job}env.add_jars(jar)\n")),
        NONE
    );
    assert_eq!(
        check("jobs/wren.py", &job.replace("source =", "# source =")),
        NONE
    );
    assert_eq!(check("jobs/wren.py", &job.replace("pyflink", "wren")), NONE);
}

#[test]
fn a_file_is_only_to_be_mounted_if_flink_starts_with_it() {
    let advice = |sizes: &str| {
        let file = format!("state.backend: rocksdb\ntaskmanager.numberOfTaskSlots: 4\n{sizes}");
        let directory = repository(&[
            GIT,
            ("compose.yaml", &with_options("", "")),
            ("conf/flink-conf.yaml", &file),
        ]);
        let report = validate(directory.path(), &["--select", "CF013", "--recursive", "."]).json();
        report["diagnostics"][0]["help"]
            .as_str()
            .expect("a finding")
            .to_owned()
    };

    let sizes = "jobmanager.memory.process.size: 1600m\ntaskmanager.memory.process.size: 1728m\n";
    assert!(advice(sizes).starts_with("mount it"));
    assert!(advice("").contains("lacks a memory size"));
    let conflict = format!("{sizes}jobmanager.memory.flink.size: 1280m\n");
    assert!(advice(&conflict).contains("without the memory sizes"));
}

#[test]
fn the_image_for_an_old_job_has_the_version_of_its_build() {
    let compose = with_options("", "").replace("flink:1.18.1", "flink");
    let job = "import org.apache.flink.streaming.api.windowing.time.Time;\nTime size;\n";
    let files = [
        ("compose.yaml", &*compose),
        ("job/src/Wren.java", job),
        ("job/pom.xml", "<flink.version>1.8.1</flink.version>"),
        ("pom.xml", "<flink.version>1.15.0</flink.version>"),
    ];
    assert!(help("MA024", &files).ends_with("flink:1.8"));
    assert!(help("MA024", &files[..2]).ends_with("flink:1.20"));

    let in_scala = [files[0], ("job/src/Wren.scala", job), files[2]];
    assert!(help("MA024", &in_scala).contains("add `-scala_2.11`"));
    assert!(help("MA024", &in_scala[..2]).ends_with("flink:1.20"));

    let application = compose.replace("command: jobmanager", "command: standalone-job");
    let files = [("compose.yaml", &*application), files[1], files[2]];
    assert!(help("MA024", &files).contains("does not know `standalone-job`"));
}
