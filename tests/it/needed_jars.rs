//! What jobs need, compared with the jars that a Dockerfile names.

use crate::given_files::{problems, repository, validate};
use crate::hidden_faults::in_compose;
use crate::plain_pods::findings;
use crate::setup_faults::{assert_finding, cluster};
use expect_test::expect;

const COMPOSE: &str = "\
services:
  jobmanager: {build: ., command: jobmanager, environment: [JOB_MANAGER_RPC_ADDRESS=jobmanager]}
  taskmanager: {build: ., command: taskmanager, environment: [JOB_MANAGER_RPC_ADDRESS=jobmanager]}
";
const PARQUET: &str = "'connector' = 'filesystem', 'path' = 's3://wren', 'format' = 'parquet'";
const AVRO: &str = "'connector' = 'kafka', 'value.format' = 'avro'";

/// Each image has the connector for Kafka.
fn dockerfile(lines: &str) -> String {
    format!(
        "FROM flink:1.20.1\nCOPY *.sql *.py /jobs/\n{}{lines}\n",
        download("flink-sql-connector-kafka-3.4.0-1.20")
    )
}

fn download(jar: &str) -> String {
    format!("RUN wget -P /opt/flink/lib https://repo.example/{jar}.jar\n")
}

/// The message and the help. Empty without a finding.
fn finding(options: &str, lines: &str) -> String {
    let sql = format!("CREATE TABLE birds (id INT) WITH (\n  {options}\n);");
    let files = [
        (".git/HEAD", ""),
        ("compose.yaml", COMPOSE),
        ("Dockerfile", &dockerfile(lines)),
        ("wren.sql", &sql),
    ];
    let report = validate(
        repository(&files).path(),
        &["--recursive", "--select=MA025", "."],
    )
    .json();
    let texts = ["message", "help"]
        .into_iter()
        .filter_map(|field| report["diagnostics"][0][field].as_str());
    texts.flat_map(|text| [text, "\n"]).collect()
}

#[test]
fn the_help_names_all_that_is_missing() {
    let findings = [
        finding(AVRO, ""),
        finding(PARQUET, ""),
        finding(
            "'type' = 'iceberg'",
            &download("iceberg-flink-runtime-1.20-1.10.0"),
        ),
        finding(
            "'connector' = 'jdbc', 'url' = 'jdbc:postgresql://db/a'",
            &download("flink-connector-jdbc-3.3.0-1.20"),
        ),
    ];
    expect![[r#"
        wren.sql uses the format avro, which this image does not have: Flink refuses the job
        in each container of Flink, add to /opt/flink/lib: flink-sql-avro
        wren.sql uses the format parquet, which this image does not have: Flink refuses the job
        in each container of Flink, add to /opt/flink/lib: flink-sql-parquet, hadoop-client-api and hadoop-client-runtime 3.4.2; set ENABLE_BUILT_IN_PLUGINS to flink-s3-fs-hadoop-VERSION.jar, with the exact version of the image
        wren.sql uses Iceberg and so needs Hadoop, which this image does not have: the job fails
        in each container of Flink, add to /opt/flink/lib: hadoop-client-api and hadoop-client-runtime 3.4.2; for Hive or S3, Iceberg needs their libraries, too
        wren.sql needs the driver of PostgreSQL, which this image does not have: the job fails
        in each container of Flink, add to /opt/flink/lib: postgresql
    "#]].assert_eq(&findings.concat());
}

#[test]
fn a_jar_that_fctl_does_not_know_can_have_anything() {
    for lines in [
        &download("flink-sql-avro-1.20.1"),
        &download("wren-all"),
        &download("flink-sql-${FORMAT}"),
        "COPY jars /opt/flink/lib/",
        "COPY jars/*.jar /opt/flink/lib/",
        "ADD more.tgz /opt/flink/lib/",
        "RUN wget -i list -P lib",
        "RUN cd lib && wget $URL",
        "CMD sql-client.sh -l /jobs/more",
        "RUN mvn package",
        "RUN ./more.sh",
    ] {
        assert_eq!(finding(AVRO, lines), "", "{lines}");
    }
    assert_ne!(finding(AVRO, "RUN chmod 644 lib/*.jar"), "");
}

#[test]
fn a_plugin_hides_its_hadoop() {
    let with_s3_in = |directory: &str| {
        let copy = format!("RUN cp opt/flink-s3-fs-hadoop-1.20.1.jar {directory}");
        finding(PARQUET, &(download("flink-sql-parquet-1.20.1") + &copy))
    };
    assert!(with_s3_in("plugins/s3/").contains("needs Hadoop"));
    assert_eq!(with_s3_in("lib/"), "");
}

#[test]
fn a_program_can_have_a_mode_without_flink() {
    const JOB: &str = "def run():\n    from pyflink import datastream\n    KafkaSource.builder()\n";
    let count = |job: &str| {
        let files = [
            ("Dockerfile", "FROM flink:1.20.1\nCOPY wren.py /jobs/\n"),
            ("wren.py", job),
        ];
        in_compose("MA025", COMPOSE, &files).len()
    };
    assert_eq!(count(JOB), 1);
    assert_eq!(count(&format!("{JOB}consumer = KafkaConsumer()\n")), 0);
}

#[test]
fn the_libraries_of_aws_are_no_plugin_for_s3() {
    let compose = COMPOSE.replace(
        "=jobmanager]",
        "=jobmanager, 'FLINK_PROPERTIES=state.checkpoints.dir: s3a://wren/a']",
    );
    let lines = [
        "hadoop/hadoop-aws/hadoop-aws-3.3.4",
        "aws-java-sdk-bundle-1.12.540",
    ]
    .map(download)
    .concat();
    assert_eq!(
        in_compose("XF004", &compose, &[("Dockerfile", &dockerfile(&lines))]),
        ["warning"]
    );
}

#[test]
fn a_search_lists_a_cluster_without_options() {
    for compose in [COMPOSE, &COMPOSE.replace("build: .", "image: flink")] {
        let directory = repository(&[("compose.yaml", compose), ("Dockerfile", &dockerfile(""))]);
        let run = validate(directory.path(), &["--recursive", "."]);
        assert!(problems(&run).is_empty());
        assert_eq!(run.json()["data"][0]["file"], "./compose.yaml");
    }
}

#[test]
fn a_file_with_variables_can_enable_the_plugin() {
    let sql = format!(
        "CREATE TABLE a (id INT) WITH ({});",
        PARQUET.replace("parquet", "csv")
    );
    let count = |variables| {
        in_compose(
            "MA025",
            COMPOSE,
            &[
                ("Dockerfile", &dockerfile("")),
                ("wren.sql", &sql),
                ("flink.env", variables),
            ],
        )
        .len()
    };
    assert_eq!(count(""), 1);
    assert_eq!(
        count("ENABLE_BUILT_IN_PLUGINS=flink-s3-fs-presto-1.20.1.jar"),
        0
    );
}

#[test]
fn a_job_that_flink_gets_by_its_name_is_meant_for_flink() {
    let compose = format!("{COMPOSE}  editor: {{image: editor, volumes: ['./jobs:/jobs']}}\n");
    let sql = format!("CREATE TABLE a (id INT) WITH ({AVRO});");
    let count = |source: &str| {
        let dockerfile = format!("FROM flink:1.20.1\nCOPY {source} /jobs/\n");
        in_compose(
            "MA025",
            &compose,
            &[("Dockerfile", &dockerfile), ("jobs/wren.sql", &sql)],
        )
        .len()
    };

    assert_eq!(count("jobs/wren.sql"), 1);
    assert_eq!(count("jobs"), 0);
}

#[test]
fn a_link_for_python_does_not_fill_a_hidden_lib() {
    let compose = COMPOSE.replace("build: .", "build: ., volumes: ['./more:/opt/flink/lib']");
    let is_hidden = |link: &str| {
        let dockerfile = format!(
            "FROM flink:1.20.1\nRUN ln -s {link}\nCOPY start.sh /\nENTRYPOINT [\"bash\", \"/start.sh\"]\n"
        );
        findings(&[
            ("compose.yaml", &compose),
            ("Dockerfile", &dockerfile),
            ("start.sh", "flink list\n"),
            ("more/wren.jar", ""),
        ])
        .contains("hides")
    };

    assert!(is_hidden("python3 /usr/bin/python"));
    assert!(!is_hidden("/other.sh /start.sh"));
}

#[test]
fn a_submitted_job_counts_even_if_no_container_has_its_file() {
    let is_reported = |script: &str, jar: &str| {
        let files = [
            (".git/HEAD", ""),
            ("compose.yaml", COMPOSE),
            (
                "Dockerfile",
                &format!("FROM flink:1.20.1\n{}", download(jar)),
            ),
            ("gradle/gradle-wrapper.jar", ""),
            (
                "sql/wren.sql",
                "CREATE TABLE birds (id INT) WITH ('connector' = 'kafka');",
            ),
            ("sql/submit.sh", script),
        ];
        findings(&files).contains("MA025")
    };
    let submit = "docker compose exec -T jobmanager bin/sql-client.sh < wren.sql";

    assert!(is_reported(submit, "slf4j-api-1.7.36"));
    assert!(!is_reported(submit, "everything-1.0"));
    assert!(!is_reported("", "slf4j-api-1.7.36"));
}

#[test]
fn jdbc_in_parts_needs_its_core_and_the_part_for_the_database() {
    const TABLE: &str = "'connector' = 'jdbc', 'url' = 'jdbc:postgresql://db/a'";

    let with_parts = |parts: &[&str]| {
        let jars = parts
            .iter()
            .map(|part| download(&format!("flink-connector-jdbc-{part}-3.3.0-1.20")));
        finding(
            TABLE,
            &(jars.collect::<String>() + &download("postgresql-42.7.3")),
        )
    };
    assert!(with_parts(&["core", "mysql"]).contains("lib: flink-connector-jdbc-postgres\n"));
    assert!(with_parts(&["postgres"]).contains("needs the part `core`"));
    assert_eq!(with_parts(&["core", "postgres"]), "");
}

#[test]
fn iceberg_for_flink_1_does_not_work_on_flink_2() {
    for (version, is_reported) in [("1.20", true), ("2.0", false)] {
        let jar = download(&format!("iceberg-flink-runtime-{version}-1.10.0"));
        let dockerfile = format!("FROM flink:2.0.0\n{jar}");
        let found = findings(&[("Dockerfile", &dockerfile)]);
        assert_eq!(
            found.contains("a catalog of Iceberg"),
            is_reported,
            "{found}"
        );
    }
}

#[test]
fn iceberg_has_no_jar_for_a_later_flink() {
    for (release, is_reported) in [("1.6.1", true), ("1.7.0", false), ("1.10.0", false)] {
        let dockerfile = format!(
            "FROM flink:1.20.1\nRUN wget -P lib https://repo1.maven.org/maven2/org/apache/iceberg/\
             iceberg-flink-runtime-1.20/{release}/iceberg-flink-runtime-1.20-{release}.jar\n"
        );
        let found = findings(&[("Dockerfile", &dockerfile)]);
        assert_eq!(found.contains("use Iceberg 1.7.0"), is_reported, "{found}");
    }
}

#[test]
fn jdbc_has_no_dialect_for_clickhouse() {
    const DOWNLOAD: &str = "wget https://repo.example/flink-connector-jdbc/3.3.0-1.20/flink-connector-jdbc-3.3.0-1.20.jar\n";

    for (scheme, script, expected) in [
        ("clickhouse", DOWNLOAD, "has no dialect"),
        ("mysql", DOWNLOAD, ""),
        (
            "clickhouse",
            "cp own/flink-connector-jdbc-3.3.0.jar lib",
            "",
        ),
        (
            "clickhouse",
            &format!("{DOWNLOAD}cp flink-connector-jdbc-clickhouse.jar lib"),
            "",
        ),
    ] {
        let sql = format!(
            "CREATE TABLE a (id INT) WITH ('connector' = 'kafka');\n\
             CREATE TABLE b (id INT) WITH ('connector' = 'jdbc', 'url' = 'jdbc:{scheme}://db/shop');\n\
             INSERT INTO b SELECT * FROM a;"
        );
        let text = cluster("");
        let files = [
            ("compose.yaml", text.as_str()),
            ("a.sql", &sql),
            ("jars.sh", script),
        ];
        assert_finding("MA025", &files, expected);
    }
}

#[test]
fn a_mounted_job_can_be_outside_of_the_project() {
    const SQL: &str = "CREATE TABLE a (id INT) WITH ('connector' = 'kafka');\n\
        CREATE TABLE b (id INT) WITH ('connector' = 'jdbc', 'url' = 'jdbc:ch://db/shop');\n\
        INSERT INTO b SELECT * FROM a;";

    for (source, expected) in [("../jobs/a.sql", "has no dialect"), ("../jobs", "")] {
        let text = cluster(&format!("volumes: ['{source}:/a.sql']"));
        let files = [
            ("demo/compose.yaml", text.as_str()),
            ("jobs/a.sql", SQL),
            (
                "jars.sh",
                "wget https://repo.example/flink-connector-jdbc/3.3.0-1.20/a.jar flink-connector-kafka.jar",
            ),
        ];
        assert_finding("MA025", &files, expected);
    }
}

#[test]
fn the_client_of_hadoop_has_two_jars() {
    const MISSING: &str = "hadoop-client-api and hadoop-client-runtime";

    for (jars, expected) in [
        (&["hadoop-client-runtime"][..], MISSING),
        (&["hadoop-client-api"], MISSING),
        (&["hadoop-client"], MISSING),
        (&["hadoop-client-api", "hadoop-client-runtime"], ""),
        (&["hadoop-client-$part"], ""),
    ] {
        let names = ["paimon-flink-1.20"].iter().chain(jars);
        let steps =
            names.flat_map(|jar| ["RUN wget -P lib https://repo.example/", jar, "-3.4.2.jar\n"]);
        let dockerfile = format!(
            "FROM flink:1.20.1\nCOPY a.sql /jobs/\n{}",
            steps.collect::<String>()
        );
        let text = cluster("").replace("image: flink:1.20.1", "build: .");
        let files = [
            ("compose.yaml", text.as_str()),
            ("Dockerfile", &dockerfile),
            (
                "a.sql",
                "CREATE CATALOG a WITH ('type' = 'paimon', 'warehouse' = 'file:/a');",
            ),
        ];
        assert_finding("MA025", &files, expected);
    }
}
