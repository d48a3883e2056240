//! Streaming jobs, compared with the slots of a compose file.

use crate::hidden_faults::{cluster, in_compose, with_options};

const TWO_SLOTS: &str = "taskmanager.numberOfTaskSlots: 2";
const RUN: (&str, &str) = ("run.sh", "flink run wren.jar\nsql-client.sh -f wren.sql\n");
const THREE: &str = "env.setParallelism(3);";

fn job(code: &str) -> String {
    format!(
        "import org.apache.flink.Any;\nenv = Any.getExecutionEnvironment();\nKafkaSource.builder();\n{code}\n"
    )
}

fn warns(compose: &str, files: &[(&str, &str)]) -> bool {
    in_compose("MA029", compose, files) == ["warning"]
}

#[test]
fn only_a_fixed_parallelism_counts() {
    let check = |code: &str| {
        warns(
            &with_options(TWO_SLOTS, ""),
            &[RUN, ("Wren.java", &job(code))],
        )
    };
    assert!(check(THREE));
    assert!(check("config.set(\"parallelism.default\", \"3\");"));

    for code in [
        "env.setParallelism(2);",
        "// env.setParallelism(3);",
        "env.setMaxParallelism(3);",
        "env.setParallelism(3 - spare);",
        "if (large)\n{\nenv.setParallelism(3);\n}",
        "env.setParallelism(3);\nenv.setParallelism(wanted);",
        "env.setParallelism(3);\nenv.setRuntimeMode(RuntimeExecutionMode.BATCH);",
        "env.setParallelism(3);\nsource.setBootstrapServers(\"localhost:9092\");",
    ] {
        assert!(!check(code), "{code}");
    }
}

#[test]
fn all_slots_count() {
    let code = job(THREE);
    let check = |options, others, file| {
        warns(
            &with_options(options, others),
            &[RUN, ("Wren.java", &code), file],
        )
    };
    let mount = "volumes: ['./flink-conf.yaml:/opt/flink/conf/flink-conf.yaml']";

    assert!(check("", "", RUN));
    assert!(check("", mount, ("flink-conf.yaml", TWO_SLOTS)));
    assert!(!check(
        "",
        mount,
        ("flink-conf.yaml", "taskmanager.numberOfTaskSlots: 3")
    ));
    assert!(!check("", mount, RUN));
    assert!(!check(TWO_SLOTS, "scale: 2", RUN));
    assert!(!check(TWO_SLOTS, "deploy: {replicas: '${COUNT}'}", RUN));
    assert!(!check("", "env_file: more.env", RUN));
    assert!(!check("taskmanager.numberOfTaskSlots: ${SLOTS}", "", RUN));
    assert!(!check("jobmanager.scheduler: adaptive", "", RUN));
    assert!(!check(
        "",
        "",
        ("docs/load.rst", "docker compose up --scale taskmanager=3")
    ));
}

#[test]
fn a_flag_or_the_job_replaces_the_default_parallelism() {
    let compose = with_options("parallelism.default: 2", "");
    let check = |code, command| warns(&compose, &[("run.sh", command), ("Wren.java", &job(code))]);
    assert!(check("", "/opt/flink/bin/flink run wren.jar"));
    assert!(!check("", "flink run wren.jar"));
    assert!(!check(
        "Setup.apply(env);",
        "/opt/flink/bin/flink run wren.jar"
    ));
    assert!(!check("", "/opt/flink/bin/flink run -p 1 wren.jar"));
    assert!(!check(
        "env.setParallelism(1);",
        "/opt/flink/bin/flink run wren.jar"
    ));
    assert!(!check("", "java -jar wren.jar"));
}

#[test]
fn each_insert_from_a_stream_is_a_job() {
    let check = |connector, start| {
        let sql = format!(
            "CREATE TABLE birds (id INT) WITH ('connector' = '{connector}');\n{start}\n\
             INSERT INTO lake.wrens SELECT * FROM birds;\nINSERT INTO lake.owls SELECT * FROM birds;"
        );
        warns(&with_options("", ""), &[RUN, ("wren.sql", &sql)])
    };
    assert!(check("kafka", ""));
    assert!(check("mysql-cdc", ""));
    assert!(!check("jdbc", ""));
    assert!(!check("kafka", "EXECUTE STATEMENT SET BEGIN"));
}

#[test]
fn the_jobs_of_a_client_share_the_slots() {
    let check = |options, between| {
        let run = |class| format!("flink run -d -m jobmanager:8081 -c {class} birds.jar");
        let client = format!(
            "  client:\n    image: flink:1.20\n    command: bash -c '{} {between} {}'\n",
            run("Wren"),
            run("Owl")
        );
        warns(
            &(with_options(options, "") + &client),
            &[("Wren.java", &job("")), ("Owl.java", &job(""))],
        )
    };
    assert!(check("", "&&"));
    assert!(!check("", "||"));
    assert!(!check(TWO_SLOTS, "&&"));
}

#[test]
fn the_job_must_be_for_this_cluster() {
    let compose = with_options("", "") + "  broker:\n    image: apache/kafka\n";
    let code = job(&format!("{THREE}\nconnect(\"broker:9092\");"));
    let check = |page| warns(&compose, &[("README.md", page), ("Wren.java", &code)]);

    assert!(check("Upload the jar."));
    assert!(check("flink run -c birds.Wren a.jar"));
    for page in [
        "flink run -c birds.Owl a.jar",
        "flink run -t yarn-per-job a.jar",
        "mvn exec:java",
        r#"CMD ["java", "-cp", "a.jar"]"#,
    ] {
        assert!(!check(page), "{page}");
    }
}

#[test]
fn a_constant_in_python_is_a_fixed_parallelism() {
    const FROM_VARIABLE: &str = "WIDTH = int(os.getenv('WREN_WIDTH', '3'))";
    let check = |constant: &str, service: &str, script: &str| {
        let code = format!(
            "from pyflink.datastream.connectors import kafka\n{constant}\n\
             env = Any.get_execution_environment()\nenv.set_parallelism(WIDTH)\nKafkaSource.builder()\n"
        );
        let script = format!("{script}\nflink run -py wren.py\n");
        warns(
            &cluster(service),
            &[("run.sh", &script), ("wren.py", &code)],
        )
    };

    assert!(check("WIDTH = 3", "", ""));
    assert!(check(FROM_VARIABLE, "", ""));
    assert!(check(FROM_VARIABLE, "environment:\n  WREN_WIDTH: 3", ""));

    assert!(!check("WIDTH = 3\nif small: WIDTH = 1", "", ""));
    assert!(!check("WIDTH = 3 - spare", "", ""));
    assert!(!check("WIDTH = 3 // 2", "", ""));
    assert!(!check(FROM_VARIABLE, "environment:\n  WREN_WIDTH: 1", ""));
    assert!(!check(FROM_VARIABLE, "", "export WREN_WIDTH=1"));
}

#[test]
fn the_script_of_a_service_can_be_in_any_directory() {
    const JOB: &str = "from pyflink.datastream.connectors import kafka\n\
        env = Any.get_execution_environment()\nenv.set_parallelism(3)\nKafkaSource.builder()\n";
    let compose = cluster("")
        + "  client: {image: 'flink:1.18.1', volumes: ['./jobs:/jobs'], command: bash /jobs/go.sh}\n";
    let check = |host: &str| {
        let script = format!("flink run -m {host}:8081 -py /jobs/wren.py\n");
        warns(&compose, &[("jobs/go.sh", &script), ("jobs/wren.py", JOB)])
    };

    assert!(check("jobmanager"));
    assert!(!check("elsewhere"));
}

#[test]
fn a_variable_in_java_counts_if_nothing_changes_it() {
    for (declaration, is_fixed) in [
        ("int width = 3;", true),
        ("private static final int width = 3; // per topic", true),
        ("val width: Int = 3", true),
        ("int width = 2;", false),
        ("int width = 3 - spare;", false),
        ("int width = 3;\nif (small) width = 1;", false),
        ("int width = 3; width--;", false),
        ("public int width = 3;", false),
        ("class Wren(val width: Int = 3)", false),
        ("class Wren(\n  val width: Int = 3\n)", false),
        ("@Option(names = \"-p\")\nint width = 3;", false),
        ("// int width = 3;", false),
    ] {
        let code = job(&format!("{declaration}\nenv.setParallelism(width);"));
        let files = [RUN, ("Wren.java", &code)];
        assert_eq!(
            warns(&with_options(TWO_SLOTS, ""), &files),
            is_fixed,
            "{declaration}"
        );
    }
}
