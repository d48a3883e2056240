//! Images that a script builds, that unpack Flink's archive, or that need a closed server.

use crate::plain_pods::findings;
use expect_test::expect;

const CLUSTER: &str = "\
services:
  jobmanager:
    image: flink:1.20.1
    command: jobmanager
    environment: {JOB_MANAGER_RPC_ADDRESS: jobmanager}
  taskmanager:
    image: worker
    command: taskmanager
    environment: {JOB_MANAGER_RPC_ADDRESS: jobmanager}
";

const UNPACKED: &str = "\
FROM eclipse-temurin:17
RUN curl https://archive.apache.org/dist/flink/flink-1.20.1/flink-1.20.1-bin-scala_2.12.tgz | tar xz --strip-components=1
";

#[track_caller]
fn assert_count(files: &[(&str, &str)], text: &str, count: usize) {
    let report = findings(files);
    assert_eq!(report.matches(text).count(), count, "{files:?}\n{report}");
}

#[test]
fn a_command_connects_an_image_to_its_dockerfile() {
    for (name, command, count) in [
        ("build.sh", "docker build -t worker image", 1),
        ("README.md", "cd image\ndocker build -t worker:latest .", 1),
        (
            "build.bat",
            "docker build -t worker -f image\\Dockerfile .",
            1,
        ),
        ("build.sh", "docker build -t worker:2 image", 0),
        (
            "build.sh",
            "docker build -t worker --build-arg TAG=1.20.1 image",
            0,
        ),
    ] {
        let dockerfile = ("image/Dockerfile", "ARG TAG=1.17.2\nFROM flink:$TAG\n");
        assert_count(
            &[("run/compose.yaml", CLUSTER), dockerfile, (name, command)],
            "KY019",
            count,
        );
    }
}

#[test]
fn a_dockerfile_beside_the_file_needs_a_command() {
    for (page, count) in [
        ("docker build -t worker .", 1),
        ("docker load -i worker.tar", 0),
    ] {
        let dockerfile = ("Dockerfile", "FROM flink:1.17.2\n");
        assert_count(
            &[("compose.yaml", CLUSTER), dockerfile, ("README.md", page)],
            "KY019",
            count,
        );
    }
}

#[test]
fn a_failing_build_in_a_script_is_not_blamed_on_compose() {
    for step in [
        "useradd flink",
        "apt-get install -y python3-pip && pip3 install pyflink",
    ] {
        let dockerfile = format!("FROM flink:1.20.1\nRUN {step}\n");
        let files = [
            ("compose.yaml", CLUSTER),
            ("Dockerfile", &dockerfile),
            ("build.sh", "docker build -t worker ."),
        ];
        assert_count(&files, "MA027", 1);
        assert_count(&files, "MA020", 0);
    }
}

#[test]
fn archived_debian_behind_a_semicolon_and_an_argument() {
    for (packages, count) in [
        ("vim", 1),
        ("curl", 0),
        ("vim; true", 0),
        ("vim || true", 0),
    ] {
        let dockerfile = format!(
            "FROM flink:1.9.1\nARG HOST_GID\nRUN apt-get update; apt-get install -y {packages}\n"
        );
        let script = ("build.sh", "docker build --build-arg HOST_GID=7 .");
        assert_count(&[("Dockerfile", &dockerfile), script], "MA027", count);
    }
}

#[test]
fn downloads_that_are_gone() {
    for (step, fallback) in [
        (
            "wget http://central.maven.org/maven2/a.jar",
            "wget https://repo1.maven.org/maven2/a.jar",
        ),
        (
            "gpg --keyserver ha.pool.sks-keyservers.net --recv-keys AB",
            "gpg --import KEYS",
        ),
        (
            "wget https://dlcdn.apache.org/kafka/3.4.0/kafka_2.13-3.4.0.tgz",
            "wget https://files.example/kafka_2.13-3.4.0.tgz",
        ),
    ] {
        let dockerfile = format!("FROM flink:1.20.1\nRUN {step}");
        assert_count(&[("Dockerfile", &dockerfile)], "MA027", 1);
        assert_count(
            &[("Dockerfile", &format!("{dockerfile} || {fallback}"))],
            "MA027",
            0,
        );
    }
}

#[test]
fn the_archive_reads_no_variables() {
    let with_address = CLUSTER.replace("image: worker", "build: .").replace(
        "command: taskmanager",
        "command: bin/taskmanager.sh start-foreground",
    );
    let with_properties = with_address.replace(
        "JOB_MANAGER_RPC_ADDRESS: jobmanager",
        "FLINK_PROPERTIES: 'jobmanager.rpc.address: jobmanager'",
    );

    for compose in [with_address, with_properties] {
        for (line, count) in [
            ("", 1),
            ("ENTRYPOINT [\"/start\"]", 0),
            ("COPY conf conf", 0),
        ] {
            let dockerfile = format!("{UNPACKED}{line}\n");
            assert_count(
                &[("compose.yaml", &compose), ("Dockerfile", &dockerfile)],
                "unpacks Flink's archive",
                count,
            );
        }
    }
}

#[test]
fn a_script_in_a_shell_shows_that_a_service_has_flink() {
    for (arguments, count) in [("", 1), ("-Djobmanager.rpc.address=boss", 0)] {
        let compose = format!(
            "services:\n  worker:\n    build: .\n    environment: [JOB_MANAGER_RPC_ADDRESS=boss]\n    command: bash -c '/opt/flink/bin/taskmanager.sh start-foreground {arguments}'\n"
        );
        assert_count(
            &[("compose.yaml", &compose), ("Dockerfile", UNPACKED)],
            "XF006",
            count,
        );
    }
}

#[test]
fn the_entrypoint_starts_the_wrong_process() {
    let compose = CLUSTER.replace("image: worker", "build: .");
    for (script, count) in [("jobmanager", 1), ("taskmanager", 0)] {
        let dockerfile =
            format!("{UNPACKED}ENTRYPOINT [\"bin/{script}.sh\", \"start-foreground\"]\n");
        assert_count(
            &[("compose.yaml", &compose), ("Dockerfile", &dockerfile)],
            "MA022",
            count,
        );
    }
}

#[test]
fn bintray_is_closed() {
    let dockerfile =
        "FROM flink:1.20.1\nRUN wget https://dl.bintray.com/birds/maven/wren-1.0.jar\n";
    expect![[r#"
        warning MA027: Bintray was shut down in 2021: the download fails
          look for the file on Maven Central, or among the releases of its project"#]]
    .assert_eq(&findings(&[("Dockerfile", dockerfile)]));
}
