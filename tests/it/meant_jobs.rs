//! Which jobs run on the cluster of a compose file, and which image that cluster has.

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
fn an_application_runs_only_its_own_class() {
    let job = job("KafkaSource.builder();\nstream.sinkTo(FileSink.forRowFormat(a, b).build());");

    for (class, code, expected) in [
        ("Orders", "", "never finishes"),
        ("Bills", "Orders.main(args);", "never finishes"),
        ("Bills", "", ""),
    ] {
        let command = format!("command: standalone-job --job-classname shop.{class}");
        let compose = cluster("volumes: [./target:/opt/flink/usrlib]")
            .replace("command: jobmanager", &command);
        let files = [
            ("compose.yaml", compose.as_str()),
            (JOB_FILE, &format!("{job}class Orders {{}}")),
            ("src/main/java/shop/Bills.java", code),
        ];
        assert_finding("CP012", &files, expected);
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
             env.getCheckpointConfig().setCheckpointStorage(place); // a local place"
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

#[test]
fn a_dot_mounts_the_checkout() {
    let job =
        job("env.enableCheckpointing(5000);\nconfig.setCheckpointStorage(\"file:///shop/state\");");
    let compose = cluster("volumes: ['.:/shop']") + "    volumes: ['.:/shop']\n";
    assert_finding(
        "CP011",
        &[("compose.yaml", &compose), (JOB_FILE, &job)],
        "./state",
    );
}

#[test]
fn a_page_in_another_directory_submits_to_the_only_cluster() {
    const PAGE: (&str, &str) = (
        "jobs/README.md",
        "docker compose exec boss flink run -py /jobs/a.py",
    );

    let text = cluster("");
    for (other, expected) in [
        (("a.txt", ""), "jobs/README.md submits a job for PyFlink"),
        (("demo/one/compose.yaml", text.as_str()), ""),
        (
            (
                "docs/setup.md",
                "docker exec -it boss bash\napt-get install python3",
            ),
            "",
        ),
        (
            (PAGE.0, &format!("docker run --name boss own\n{}", PAGE.1)),
            "",
        ),
    ] {
        assert_finding("MA026", &[("compose.yaml", &text), PAGE, other], expected);
    }
}

#[test]
fn a_table_that_calls_a_service_is_meant_for_the_cluster() {
    const OLD_LINE: &str = "-- 'properties.bootstrap.servers' = 'broker:9092'";

    for (host, fields, expected) in [
        (
            "broker",
            "image: own/kafka",
            "a.sql uses the connector kafka",
        ),
        ("localhost", "image: own/kafka", ""),
        ("broker", "image: own/kafka, volumes: ['./sql:/sql']", ""),
        (
            "broker",
            "image: own/kafka}\n  sql-client: {image: own/client",
            "",
        ),
    ] {
        let text = cluster("") + &format!("  broker: {{{fields}}}\n");
        let sql = format!(
            "{OLD_LINE}\nCREATE TABLE a (id INT) WITH ('connector' = 'kafka', 'properties.bootstrap.servers' = '{host}:9092');"
        );
        let files = [("compose.yaml", text.as_str()), ("sql/a.sql", &sql)];
        assert_finding("MA025", &files, expected);
    }
}

#[test]
fn a_python_job_that_calls_a_service_is_meant_for_the_cluster() {
    const FAULT: &str = "a.py uses the connector kafka";
    let text = cluster("") + "  broker: {image: own/kafka}\n";

    for (source, expected) in [
        (
            "KafkaSource.builder().set_bootstrap_servers('broker:9092')",
            FAULT,
        ),
        (
            "FlinkKafkaConsumer('a', b, {\"bootstrap.servers\": \"broker:9092\"})",
            FAULT,
        ),
        (
            "KafkaSource.builder().set_bootstrap_servers('localhost:9092')",
            "",
        ),
        ("KafkaSource.builder().set_bootstrap_servers(broker)", ""),
    ] {
        let job = format!("from pyflink.datastream.connectors.kafka import *\nsource = {source}\n");
        assert_finding(
            "MA025",
            &[("compose.yaml", &text), ("jobs/a.py", &job)],
            expected,
        );
    }
}
