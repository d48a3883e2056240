//! Which jobs run on the cluster of a compose file, and which image that cluster has.

use crate::job_code::BROKER;
use crate::setup_faults::{assert_finding, cluster};

const JOB_FILE: &str = "src/main/java/shop/Orders.java";

fn job(code: &str) -> String {
    format!(
        "import org.apache.flink.connector.kafka.source.KafkaSource;\n\
         public static void main(String[] args) {{\n\
         env = StreamExecutionEnvironment.getExecutionEnvironment();\n{code}\n}}\n"
    )
}

#[test]
fn a_page_can_say_to_upload_the_job() {
    let compose = cluster("") + BROKER;
    let job = job("source.setBootstrapServers(\"localhost:9092\");");

    for (page, expected) in [
        ("Choose Submit New Job.", "broker:29092"),
        ("Open localhost:8081 and upload the jar.", "broker:29092"),
        ("The dashboard is at localhost:8081.", ""),
        ("Choose Submit New Job, or start it in your IDE.", ""),
    ] {
        let files = [
            ("compose.yaml", compose.as_str()),
            (JOB_FILE, &job),
            ("README.md", page),
        ];
        assert_finding("MA028", &files, expected);
    }
}

#[test]
fn an_application_runs_only_its_own_class() {
    let job = job("KafkaSource.builder();\nstream.sinkTo(FileSink.forRowFormat(a, b).build());");

    for (command, expected) in [
        ("jobmanager", "never finishes"),
        (
            "standalone-job --job-classname shop.Orders",
            "never finishes",
        ),
        ("standalone-job --job-classname shop.Bills", ""),
    ] {
        let compose = cluster("volumes: [./target:/opt/flink/usrlib]")
            .replace("command: jobmanager", &format!("command: {command}"));
        assert_finding(
            "CP012",
            &[("compose.yaml", &compose), (JOB_FILE, &job)],
            expected,
        );
    }
}

#[test]
fn a_job_can_keep_checkpoints_below_its_working_directory() {
    const HOME: &str = "System.getProperty(\"user.dir\")";
    let compose = cluster("volumes: [./state:/opt/flink/state]");

    for (start, value, expected) in [
        (
            "final",
            format!("\"file://\" + {HOME} + \"/state/a\""),
            "./state",
        ),
        (
            "final",
            format!("String.format(\"file://%s/state/a\", {HOME})"),
            "./state",
        ),
        ("final", format!("\"file://\" + {HOME} + \"/other\""), ""),
        (
            "final",
            format!("\"file://\" + {HOME} + \"/state\" + id"),
            "",
        ),
        ("static", "\"file:///opt/flink/state\"".to_owned(), ""),
    ] {
        let job = job(&format!(
            "{start} String place  = {value};\nenv.enableCheckpointing(5000);\n\
             env.getCheckpointConfig().setCheckpointStorage(place);"
        ));
        assert_finding(
            "CP011",
            &[("compose.yaml", &compose), (JOB_FILE, &job)],
            expected,
        );
    }
}

#[test]
fn a_script_can_build_an_image_with_the_name_of_flinks_own() {
    let compose = cluster("").replace("flink:1.20.1", "flink");
    let job = job("import org.apache.flink.api.java.DataSet;\nDataSet<String> lines;");

    for (script, expected) in [
        ("docker build -t flink-tools .", "is Flink 2 by now"),
        ("docker build -t \"flink\" .", ""),
    ] {
        let files = [
            ("compose.yaml", compose.as_str()),
            (JOB_FILE, &job),
            ("Dockerfile", "FROM debian:12\nCOPY flink /opt/flink\n"),
            ("build.sh", script),
        ];
        assert_finding("MA024", &files, expected);
    }
}
