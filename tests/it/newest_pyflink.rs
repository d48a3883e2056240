//! Images that run the newest PyFlink with older jars.

use crate::plain_pods::findings;
use expect_test::expect;

const DOCKERFILE: &str = "FROM flink:1.20\nRUN apt-get update && apt-get install -y python3-pip\nRUN pip3 install apache-flink\nCOPY job.py /job.py\nCMD python3 /job.py\n";
const JOB: (&str, &str) = (
    "job.py",
    "from pyflink.datastream import StreamExecutionEnvironment\nenv = StreamExecutionEnvironment.get_execution_environment()\n",
);

#[test]
fn python_starts_the_job() {
    expect![[r#"
        warning MA027: pip installs the newest PyFlink, and `python` runs it with the image's jars of Flink 1.20: the job does not start
          install `apache-flink==1.20.*`"#]].assert_eq(&findings(&[("Dockerfile", DOCKERFILE), JOB]));
}

#[test]
fn the_code_and_the_jars_can_fit() {
    for dockerfile in [
        DOCKERFILE.replace("apache-flink", "apache-flink==1.20.*"),
        DOCKERFILE.replace("CMD python3", "CMD flink run -py"),
        DOCKERFILE.replace("1.20", "2.3"),
        format!("{DOCKERFILE}RUN pip3 install /app\n"),
        DOCKERFILE.replace("1.20", "latest"),
        format!("{DOCKERFILE}ENV FLINK_HOME=/other\n"),
    ] {
        assert!(
            !findings(&[("Dockerfile", &dockerfile), JOB]).contains("newest PyFlink"),
            "{dockerfile}"
        );
    }
}

#[test]
fn the_command_of_a_service_decides() {
    let is_reported = |lines: &str| {
        let compose = format!("services:\n  flink-job:\n    build: .\n    {lines}\n");
        findings(&[("Dockerfile", DOCKERFILE), ("compose.yaml", &compose), JOB])
            .contains("newest PyFlink")
    };
    assert!(is_reported(""));
    assert!(!is_reported("command: flink run -py /job.py"));
}
