//! Jobs that do not fit their image, in surroundings that can hide the fault.

use crate::given_files::{repository, validate};
use crate::plain_pods::findings;

const PLAIN: &str = "image: flink:1.18.1";
const BUILT: &str = "build: .";
const KAFKA_JOB: (&str, &str) = (
    "jobs/src/main/java/Wren.java",
    "import org.apache.flink.streaming.connectors.kafka.FlinkKafkaConsumer;\nnew FlinkKafkaConsumer();",
);
const POM: (&str, &str) = (
    "pom.xml",
    "<project><artifactId>wren</artifactId><version>1</version></project>",
);

/// True if a finding has `text`, for a cluster whose services have this image and volume.
fn reports(text: &str, image: &str, volume: &str, files: &[(&str, &str)]) -> bool {
    let services = ["jobmanager", "taskmanager"].map(|role| {
        format!(
            "  {role}:\n    {image}\n    command: {role}\n    volumes: [{volume}]\n    \
             environment: [JOB_MANAGER_RPC_ADDRESS=jobmanager]\n"
        )
    });
    let compose = format!("services:\n{}", services.concat());
    findings(&[&[("compose.yaml", &*compose)], files].concat()).contains(text)
}

#[test]
fn old_libraries_need_flink_1() {
    let scala = "package birds\nimport org.apache.flink.streaming.api.scala._\n\
                 StreamExecutionEnvironment.getExecutionEnvironment";
    for job in [KAFKA_JOB, ("Wren.scala", scala)] {
        assert!(reports("MA024", "image: flink", "", &[job]));
        assert!(!reports("MA024", PLAIN, "", &[job]));
    }
}

#[test]
fn the_default_of_an_unset_variable_counts() {
    let image = "image: ${BASE:-flink}";
    assert!(reports("MA024", image, "", &[KAFKA_JOB]));

    let with_script = |line| reports("MA024", image, "", &[KAFKA_JOB, ("up.sh", line)]);
    assert!(!with_script("export BASE=wren"));
    assert!(with_script("# Set BASE to use another image."));
}

#[test]
fn the_dockerfile_of_another_program_does_not_start_the_job() {
    let check = |jar| {
        let dockerfile = format!("FROM eclipse-temurin\nCMD java -jar {jar}");
        reports(
            "MA024",
            "image: flink",
            "",
            &[
                KAFKA_JOB,
                ("src/main/Web.java", ""),
                ("Dockerfile", &dockerfile),
            ],
        )
    };
    assert!(check("web.jar"));
    assert!(!check("jobs/wren.jar"));
}

#[test]
fn a_script_must_exist_however_it_gets_into_the_container() {
    let dockerfile =
        "FROM flink:1.18.1\nRUN apt-get install -y python-is-python3\nCOPY jobs /copied";
    for (volume, script, command) in [
        (
            ".:/app",
            "run.sh",
            "docker exec jobmanager flink run -py /app/jobs/JOB",
        ),
        (
            "./jobs:/opt/flink/jobs",
            "run.sh",
            "docker exec jobmanager flink run -py jobs/JOB",
        ),
        (
            "./jobs:/app",
            "run.sh",
            "docker exec birds-jobmanager-1 flink run -py /app/JOB 2>&1",
        ),
        (
            "./jobs:/app",
            "README.md",
            "Run `docker exec jobmanager flink run -py /app/JOB`.",
        ),
        (
            "./jobs/wren.py:/app/wren.py",
            "run.sh",
            "docker exec jobmanager flink run -py /app/JOB",
        ),
        (
            "",
            "run.sh",
            "docker exec jobmanager flink run -py /copied/JOB",
        ),
    ] {
        let check = |name| {
            reports(
                "does not exist",
                BUILT,
                volume,
                &[
                    ("Dockerfile", dockerfile),
                    ("jobs/wren.py", ""),
                    (script, &command.replace("JOB", name)),
                ],
            )
        };
        assert!(check("robin.py"), "{command}");
        assert!(!check("wren.py"), "{command}");
    }
}

#[test]
fn a_jar_must_have_the_name_of_its_build_or_mount() {
    for volume in ["./target:/app", "./target/wren-1.jar:/app/wren-1.jar"] {
        let check = |before, jar| {
            let script = format!("{before}\ndocker exec jobmanager flink run /app/{jar}");
            reports("does not exist", PLAIN, volume, &[POM, ("run.sh", &script)])
        };
        assert!(check("", "robin-1.jar"));
        assert!(!check("", "wren-1.jar"));
        assert!(!check("docker cp $JAR jobmanager:/app", "robin-1.jar"));
    }
}

#[test]
fn a_mounted_job_needs_pyflink_without_a_command() {
    let job = (
        "jobs/wren.py",
        "import pyflink\nenv.from_collection([1]).map(str)",
    );
    let check = |volume, page| reports("no PyFlink", PLAIN, volume, &[job, ("README.md", page)]);
    assert!(check("./jobs:/app", ""));
    assert!(!check("", ""));
    assert!(!check("./jobs:/app", "python jobs/wren.py"));
    assert!(!check("./jobs:/app", "$(PYTHON) -m jobs.robin"));
    assert!(!check("./jobs:/app", "apt install python3"));

    let on_host = format!("{}.sink_to(kafka(\"localhost:9092\"))", job.1);
    assert!(!reports(
        "no PyFlink",
        PLAIN,
        "./jobs:/app",
        &[(job.0, &on_host)]
    ));
}

#[test]
fn something_must_build_a_local_base_or_a_tag_with_python() {
    for name in ["apache/flink:1.18.1-python3.11", "flink-birds"] {
        let dockerfile = ("Dockerfile", &*format!("FROM {name}"));
        let build = ("build.sh", &*format!("docker build -t {name} base"));
        for image in [BUILT, &format!("image: {name}")] {
            assert!(reports("MA031", image, "", &[dockerfile]));
            assert!(!reports("MA031", image, "", &[dockerfile, build]));
        }
    }
}

#[test]
fn only_writing_to_kafka_needs_the_old_guava() {
    let dockerfile = (
        "Dockerfile",
        "FROM flink:1.18.1\nRUN wget -P /opt/flink/lib https://repo.example/flink-sql-connector-kafka-1.17.1.jar",
    );
    assert!(reports(
        "Guava",
        BUILT,
        "",
        &[
            dockerfile,
            KAFKA_JOB,
            ("out.py", "TableDescriptor.for_connector(")
        ]
    ));
    assert!(!reports("Guava", BUILT, "", &[dockerfile, KAFKA_JOB]));
    assert!(reports(
        "Guava",
        BUILT,
        "",
        &[dockerfile, KAFKA_JOB, ("out.py", "KafkaSink.builder()")]
    ));
}

#[test]
fn a_removed_package_is_reported_at_its_name() {
    let dockerfile =
        "FROM flink:1.18.1\nRUN echo python\nRUN apt-get install -y python3 \\\n  python\n";
    let directory = repository(&[("Dockerfile", dockerfile)]);
    let report = validate(directory.path(), &["Dockerfile"]).json();

    let finding = &report["diagnostics"][0];
    assert_eq!(finding["rule"], "MA027");
    assert_eq!(finding["location"]["line"], 4, "{finding}");
    assert_eq!(finding["location"]["column"], 3);
}

#[test]
fn a_container_can_belong_to_the_project_in_another_directory() {
    let script = (
        "run.sh",
        "docker exec birds-jobmanager-1 flink run -py /wren.py",
    );
    assert!(reports("MA026", PLAIN, "", &[script]));
    assert!(!reports(
        "MA026",
        PLAIN,
        "",
        &[script, ("birds/wren.py", "")]
    ));
}

#[test]
fn a_script_can_copy_lib_out_of_the_image() {
    let check = |script| {
        reports(
            "MA017",
            PLAIN,
            "./flink/lib:/opt/flink/lib",
            &[("up.sh", script)],
        )
    };
    assert!(check(""));
    assert!(!check("docker run flink tar -C /opt -c flink | tar x"));
}
