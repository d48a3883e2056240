//! Tables that their connector refuses (MA044). `tests/oracle/sql_tables.rs` gives the same tables
//! to Flink.

use crate::given_files::repository;
use crate::plain_pods::findings;
use crate::setup_faults::assert_finding;
use crate::support::fctl;
use crate::table_cases::{create_table, table_cases};
use expect_test::expect_file;

/// A search needs a configuration, too.
const CONFIG: (&str, &str) = ("conf/flink-conf.yaml", "rest.port: 8081\n");

#[test]
fn each_mistake_has_one_finding_that_its_help_removes() {
    let mut all = String::new();
    for (wrong, right) in table_cases() {
        let found = findings(&[("a.sql", &wrong), CONFIG]);
        assert_eq!(found.matches("MA044").count(), 1, "{wrong}\n{found}");
        assert_eq!(findings(&[("a.sql", &right), CONFIG]), "", "{right}");
        all.extend([&found, "\n"]);
    }
    expect_file!["../../fixtures/sql-tables.out"].assert_eq(&all);
}

#[test]
fn a_job_in_python_has_tables_too() {
    let job = format!(
        "import pyflink\nrun(f\"\"\"{}\"\"\")",
        create_table("KAFKA format=json scan.startup.mode=latest")
    );
    assert_finding("MA044", &[("a.py", &job), CONFIG], "'latest-offset'");
}

#[test]
fn a_table_can_have_any_number_of_options() {
    let others: Vec<String> = (0..5_000)
        .map(|index| format!("properties.a{index}=b"))
        .collect();
    let sql = create_table(&format!("KAFKA {}", others.join(" ")));
    assert_finding(
        "MA044",
        &[("a.sql", &sql), CONFIG],
        "lacks the option `format`",
    );
}

#[test]
fn a_file_has_at_most_50_findings() {
    let keys: Vec<String> = (0..60).map(|index| format!("ssl.a{index}=b")).collect();
    let sql = create_table(&format!("KAFKA format=json {}", keys.join(" ")));
    assert_eq!(
        findings(&[("a.sql", &sql), CONFIG])
            .matches("MA044")
            .count(),
        50
    );
}

#[test]
fn one_mistake_in_many_tables_hides_no_other() {
    let repeated = (create_table("KAFKA format=json ssl.a=b") + ";\n").repeat(60);
    let sql = repeated + &create_table("UPSERT");
    assert_finding("MA044", &[("a.sql", &sql), CONFIG], "needs a primary key");
}

#[test]
fn a_message_quotes_no_key_that_can_contain_a_password() {
    for (key, secret) in [
        ("sasl.password wren", "wren"),
        ("ssl.key.password.h7Kq2", "h7Kq2"),
        ("ssl.key.password.wren", "wren"),
        ("sasl.jaas.config=wren", "wren"),
    ] {
        let sql = create_table("KAFKA format=json ssl.a=b other=c").replace("other", key);
        let found = findings(&[("a.sql", &sql), CONFIG]);
        assert!(
            found.contains("`ssl.a`") && !found.contains(secret),
            "{found}"
        );
    }
}

#[test]
fn an_excerpt_shows_a_key_for_s3_but_no_password_in_a_key() {
    let sql = create_table("connector=filesystem s3.endpoint=a ssl.password.wren=b");
    let directory = repository(&[("a.sql", &sql)]);

    let command = fctl(["validate", "a.sql"]);
    let report = command.dir(directory.path()).run().stdout;
    assert!(
        report.contains("'s3.endpoint' = ******") && !report.contains("wren"),
        "{report}"
    );
}

#[test]
fn tables_that_can_work_have_no_finding() {
    let with_placeholder = |line: &str, place: &str| {
        create_table(line).replacen(place, &format!("{place}{{more}} "), 1)
    };

    for sql in [
        create_table("KAFKA format=json vendor.header-filter=a json.infer-schema=true"),
        create_table("KAFKA format=json scan.watermark.idle-timeout=1s properties.group_id=a"),
        create_table("KAFKA format=${FORMAT} json.ignore-parse-errors=true"),
        create_table("KAFKA format=own-json json.ignore-parse-errors=true"),
        create_table("KAFKA format=json scan.startup.mode={earliest}"),
        create_table("KAFKA {key}=json"),
        create_table("KAFKA") + " LIKE base",
        create_table("KAFKA") + "; SELECT a FROM t /*+ OPTIONS('format' = 'json') */",
        create_table("UPSERT") + "; ALTER TABLE t ADD PRIMARY KEY (a) NOT ENFORCED",
        create_table("KAFKA") + " {like}",
        create_table("KAFKA format=json scan.startup.mode=latest scan.startup.mode=latest-offset"),
        create_table("connector=jdbc connector=datagen rows-per-second=1 number-of-rows=1"),
        create_table("UPSERT").replace("a INT", "<columns>"),
        create_table("KEY KAFKA format=json").replace(", PRIMARY", "{% if a %}, PRIMARY"),
        create_table("KEY KAFKA format=json").replace("'topic'", "{% if a %} 'topic'"),
        create_table("connector=kafka topic=a"),
        create_table("METADATA:{name} KAFKA format=json"),
        create_table("KAFKA format=json").replace(
            "a INT",
            "metadata STRING, a ROW<b INT, metadata INT>, c AS b || metadata, d AS b > 1, \
             e map<string, bytes> metadata from 'headers', `offset` BIGINT METADATA, \
             headers map<string, bytes> METADATA VIRTUAL, `timestamp` TIMESTAMP(3) METADATA",
        ),
        with_placeholder("KAFKA", "WITH ("),
        with_placeholder("UPSERT", "a INT"),
        with_placeholder("ENFORCED JDBC", "KEY (a)"),
    ] {
        assert_finding("MA044", &[("a.sql", &sql), CONFIG], "");
    }
}

#[test]
fn old_versions_accept_an_enforced_key_behind_a_column() {
    const SQL: &str = "CREATE TABLE t (a INT PRIMARY KEY) WITH ('connector' = 'datagen')";

    for (version, expected) in [("1.16", ""), ("1.17", "lacks `NOT ENFORCED`")] {
        let dockerfile = format!("FROM flink:{version}\n");
        let files = [("a.sql", SQL), ("Dockerfile", &dockerfile), CONFIG];
        assert_finding("MA044", &files, expected);
    }
}

#[test]
fn another_file_can_complete_a_table() {
    let base = create_table("KAFKA").replace("TABLE t", "TABLE clicks");

    for (statement, expected) in [
        ("CREATE TABLE b WITH ('format' = 'json')\nLIKE `clicks`", ""),
        ("ALTER TABLE shop.clicks SET ('format' = 'json')", ""),
        ("SELECT a FROM clicks /*+ OPTIONS('format' = 'json') */", ""),
        ("ALTER TABLE old_clicks ADD b INT", "lacks the option"),
        ("-- Read the clicks like any topic.", "lacks the option"),
    ] {
        let files = [("a.sql", &*base), ("jobs/b.sql", statement), CONFIG];
        assert_finding("MA044", &files, expected);
    }
}
