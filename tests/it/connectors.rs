//! Connectors that do not fit their image. `tests/oracle/connectors.rs` has the real jars.

use crate::hidden_faults::{in_compose, with_options};
use crate::missing_parts::first_help;

const NONE: [&str; 0] = [];
const WARNING: [&str; 1] = ["warning"];
const OLD_JDBC: &str = "flink-connector-jdbc-3.3.0-1.20.jar";
const MYSQL_CDC: &str = "flink-sql-connector-mysql-cdc-3.5.0.jar";

fn dockerfile(tag: &str, jars: &[&str]) -> String {
    let step = |jar: &&str| format!("RUN wget -P lib https://repo.example/{jar}\n");
    format!("FROM flink:{tag}\n") + &jars.iter().map(step).collect::<String>()
}

fn built(fields: &str) -> String {
    with_options("", fields).replace("image: flink:1.18.1", "build: .")
}

fn in_image(rule: &str, dockerfile: &str) -> Vec<String> {
    in_compose(rule, &built(""), &[("Dockerfile", dockerfile)])
}

#[test]
fn flink_2_refuses_connectors_for_flink_1() {
    let check = |tag, jars: &[&str]| in_image("MA023", &dockerfile(tag, jars));
    for jar in [
        OLD_JDBC,
        MYSQL_CDC,
        "flink-sql-connector-postgres-cdc-2.4.2.jar",
        "flink-sql-connector-elasticsearch7-3.0.1-1.17.jar",
    ] {
        assert_eq!(check("2.0.0", &[jar]), WARNING, "{jar}");
        assert_eq!(check("1.20.1", &[jar]), NONE, "{jar}");
    }

    for jars in [
        &[OLD_JDBC, "flink-connector-jdbc-core-4.0.0-2.0.jar"][..],
        &["flink-sql-connector-mysql-cdc-3.6.0-2.2.jar"],
        &["flink-sql-connector-mysql-cdc-3.5-SNAPSHOT.jar"],
        &["flink-connector-jdbc.jar"],
    ] {
        assert_eq!(check("2.2.0", jars), NONE, "{jars:?}");
    }
}

#[test]
fn an_old_connector_can_be_copied_or_mounted() {
    let copied = format!("FROM flink:2.0.0\nCOPY {OLD_JDBC} /opt/flink/lib/\n");
    assert_eq!(in_image("MA023", &copied), WARNING);

    let mounted = |tag, directory| {
        let volume = format!("volumes: ['./{OLD_JDBC}:{directory}/jdbc.jar']");
        let compose = with_options("", &volume).replace("1.18.1", tag);
        in_compose("MA023", &compose, &[(OLD_JDBC, "")])
    };
    assert_eq!(mounted("latest", "/opt/flink/lib"), WARNING);
    assert_eq!(mounted("1.20.1", "/opt/flink/lib"), NONE);
    assert_eq!(mounted("${WREN_VERSION}", "/opt/flink/lib"), NONE);
    assert_eq!(mounted("latest", "/backup"), NONE);
}

#[test]
fn the_help_names_each_old_connector() {
    let help = first_help(
        "MA023",
        "Dockerfile",
        &dockerfile("2.0.0", &[OLD_JDBC, MYSQL_CDC]),
    );
    assert!(help.ends_with(MYSQL_CDC), "{help}");
}

#[test]
fn cdc_for_mysql_needs_the_driver() {
    let check = |jars: &[&str]| in_image("MA025", &dockerfile("1.20.1", jars));
    assert_eq!(check(&[MYSQL_CDC]), WARNING);
    assert_eq!(check(&[MYSQL_CDC, "mysql-connector-java-8.0.27.jar"]), NONE);
    assert_eq!(check(&["flink-sql-connector-mysql-cdc-2.4.2.jar"]), NONE);

    let with_volume = built("volumes: ['./jars:/opt/flink/lib/more']");
    let files = [("Dockerfile", &*dockerfile("1.20.1", &[MYSQL_CDC]))];
    assert_eq!(in_compose("MA025", &with_volume, &files), NONE);
}

#[test]
fn the_libraries_of_the_system_bring_no_connector() {
    let check = |step| {
        let dockerfile = format!("FROM flink:1.18.1\nCOPY wren.py /jobs/\n{step}\n");
        let job = "from pyflink.datastream import *\nKafkaSource.builder()\n";
        in_compose(
            "MA025",
            &built(""),
            &[("Dockerfile", &dockerfile), ("wren.py", job)],
        )
    };
    assert_eq!(check("RUN ldconfig /usr/local/lib"), WARNING);
    assert_eq!(check("ENV JAVA_HOME=/usr/lib/jvm/11"), WARNING);
    assert_eq!(check("RUN cp /usr/local/lib/more/* lib"), NONE);
}

#[test]
fn jdbc_has_no_jar_for_sql() {
    for version in ["3.2.0-1.19", "1.19.1"] {
        let jar = format!("flink-sql-connector-jdbc-{version}.jar");
        let text = dockerfile("1.19.1", &[&jar])
            .replace("repo.example", "repo1.maven.org/maven2/org/apache/flink");

        let help = first_help("MA027", "Dockerfile", &text);
        assert!(help.starts_with("use flink-connector-jdbc"), "{help}");
    }
}

#[test]
fn an_old_connector_hides_no_other_fault() {
    let both = dockerfile("2.0.0", &[OLD_JDBC, "flink-connector-kafka-4.0.1-2.0.jar"]);
    assert_eq!(in_image("MA023", &both), WARNING);
    assert_eq!(in_image("MA025", &both), WARNING);

    assert_eq!(in_image("MA025", &dockerfile("2.0.0", &[MYSQL_CDC])), NONE);
}

#[test]
fn the_jar_of_a_job_is_no_connector() {
    let job =
        "FROM flink:2.0.0\nCOPY target/flink-connector-kafka-demo-1.0.jar /opt/flink/usrlib/\n";
    assert_eq!(in_image("MA023", job), NONE);
}

#[test]
fn a_command_can_copy_the_driver() {
    let image = dockerfile("1.20.1", &[MYSQL_CDC]);
    let copy = "cp /jars/* /opt/flink/lib";
    assert_eq!(in_image("MA025", &format!("{image}RUN {copy}\n")), NONE);

    let compose = built(&format!(
        "entrypoint: [sh, -c, '{copy}; /docker-entrypoint.sh $$0']"
    ));
    assert_eq!(
        in_compose("MA025", &compose, &[("Dockerfile", &image)]),
        NONE
    );
}
