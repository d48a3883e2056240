//! Jobs for Flink CDC, Iceberg and Paimon, and logins to Kafka. `tests/oracle/databases.rs` runs them.

use crate::plain_pods::findings;
use crate::setup_faults::{assert_finding, cluster};

const SERVICES: &str = "services:
  boss: {build: ., command: jobmanager, environment: [JOB_MANAGER_RPC_ADDRESS=boss]}
  worker: {build: ., command: taskmanager, environment: [JOB_MANAGER_RPC_ADDRESS=boss]}
";
const MYSQL_JAR: &str = "flink-sql-connector-mysql-cdc-3.1.1";
const PGOUTPUT: &str = ", 'decoding.plugin.name' = 'pgoutput'";
const SHANGHAI: &str = ", 'server-time-zone' = 'Asia/Shanghai'";
const NO_WAL: &str = "nothing sets `wal_level`";

fn dockerfile(jar: &str) -> String {
    format!(
        "FROM flink:1.20.1\nRUN wget -P /opt/flink/lib https://repo.example/{jar}.jar\nCOPY job.sql /jobs/\n"
    )
}

fn table(database: &str, options: &str) -> String {
    format!(
        "CREATE TABLE orders (id INT) WITH ('connector' = '{database}-cdc', 'hostname' = 'db', 'username' = 'wren'{options});\n"
    )
}

/// `fields` are those of the service `db`. A file of `others` replaces one with the same name.
fn assert_database(fields: &str, job: &str, others: &[(&str, &str)], expected: &str) {
    let (services, dockerfile) = (
        format!("{SERVICES}  db: {{{fields}}}\n"),
        dockerfile(MYSQL_JAR),
    );
    let files = [
        ("compose.yaml", &*services),
        ("Dockerfile", &dockerfile),
        ("job.sql", job),
    ];
    assert_finding("MA041", &[&files, others].concat(), expected);
}

#[test]
fn postgres_needs_a_logical_log() {
    let job = table("postgres", PGOUTPUT);
    for (fields, expected) in [
        ("image: 'postgres:16-alpine'", NO_WAL),
        (
            "image: postgres, volumes: ['./data:/var/lib/postgresql/data']",
            NO_WAL,
        ),
        (
            "image: postgres, command: postgres -c wal_level=logical",
            "",
        ),
        ("image: postgres, command: [--wal-level=logical]", ""),
        ("image: postgres, command: 'postgres ${FLAGS}'", ""),
        (
            "image: postgres, volumes: ['./init:/docker-entrypoint-initdb.d']",
            "",
        ),
        ("image: postgres, build: db", ""),
        ("image: debezium/postgres", ""),
        (
            "image: postgres, command: postgres -c wal_level=replica",
            NO_WAL,
        ),
        ("image: postgres, command: postgres -c config_file=/a/b", ""),
        ("image: mysql", ""),
    ] {
        assert_database(fields, &job, &[], expected);
    }

    for (other, expected) in [
        (("README.md", "PostgreSQL has `wal_level=logical`."), NO_WAL),
        (("README.md", "ALTER SYSTEM SET wal_level = logical;"), ""),
        (("db/a.conf", "wal_level = logical"), ""),
        (("db/a.conf", "# wal_level = logical"), NO_WAL),
        (
            (
                "compose.override.yaml",
                "services: {db: {image: debezium/postgres}}",
            ),
            "",
        ),
    ] {
        assert_database("image: postgres", &job, &[other], expected);
    }
}

#[test]
fn a_script_that_fctl_cannot_read_can_set_anything() {
    const FIELDS: &str = "image: postgres, volumes: ['./init:/docker-entrypoint-initdb.d']";

    let (job, dump) = (table("postgres", PGOUTPUT), "SELECT 1;\n".repeat(100_000));
    assert_database(
        FIELDS,
        &job,
        &[("init/a.sql", "SELECT 1;"), ("init/.gitkeep", "")],
        NO_WAL,
    );
    assert_database(FIELDS, &job, &[("init/a.sql", &dump)], "");
    assert_database(FIELDS, &job, &[("init/a.sql.gz", "a")], "");

    let external = format!(
        "{SERVICES}  db: {{image: postgres, volumes: ['a:/a']}}\nvolumes: {{a: {{external: true}}}}\n"
    );
    assert_database("", &job, &[("compose.yaml", &external)], "");
}

#[test]
fn a_table_must_call_the_service_and_read_its_changes() {
    let job = table("postgres", PGOUTPUT);
    for harmless in [
        job.replace("'db'", "'db.example.net'"),
        format!("-- {job}"),
        job.replace(");", ") LIKE other;"),
        table("postgres", ", 'debezium.snapshot.mode' = 'initial_only'"),
    ] {
        assert_database("image: postgres", &harmless, &[], "");
    }

    let by_alias = job.replace("'db'", "'shop'");
    assert_database(
        "image: postgres, container_name: shop",
        &by_alias,
        &[],
        NO_WAL,
    );
}

#[test]
fn the_image_of_postgres_lacks_the_default_plugin() {
    const READY: &str = "image: postgres, command: postgres -c wal_level=logical";

    for (options, expected) in [
        ("", "lacks the plugin decoderbufs"),
        (PGOUTPUT, ""),
        (", 'debezium.plugin.name' = 'pgoutput'", ""),
    ] {
        assert_database(READY, &table("postgres", options), &[], expected);
    }

    let script = (
        "up.sh",
        "docker exec db apt install postgresql-16-decoderbufs",
    );
    assert_database(READY, &table("postgres", ""), &[script], "");
}

#[test]
fn mysql_must_fit_the_table() {
    const WITH_USER: &str = "image: 'mysql:8.0', environment: {MYSQL_USER: wren}";

    for (fields, options, expected) in [
        ("image: 'mysql:8.0'", "", ""),
        ("image: 'mysql:8.3'", "", ""),
        ("image: 'mysql:8'", "", "does not work with MySQL 8.4"),
        ("image: mysql", "", "does not work with MySQL 8.4"),
        ("image: 'mysql:5.7'", "", "writes no binary log"),
        ("image: 'mysql:5.7', command: --log-bin=a", "", ""),
        (WITH_USER, "", "no rights for replication"),
        (&WITH_USER.replace("wren", "shop"), "", ""),
        ("image: 'mysql:8.0'", SHANGHAI, "MySQL runs in UTC"),
        (
            "image: 'mysql:8.0'",
            ", 'server-time-zone' = '+08:00'",
            "MySQL runs in UTC",
        ),
        ("image: 'mysql:8.0'", ", 'server-time-zone' = '+00:00'", ""),
        (
            "image: 'mysql:8.0'",
            ", 'server-time-zone' = 'Europe/London'",
            "",
        ),
        (
            "image: 'mysql:8.0', environment: [TZ=Asia/Shanghai]",
            SHANGHAI,
            "",
        ),
        (
            "image: 'mysql:8.0', command: --default-time-zone=+08:00",
            SHANGHAI,
            "",
        ),
        (
            "image: 'mysql:8.0', volumes: ['/etc/localtime:/etc/localtime']",
            SHANGHAI,
            "",
        ),
    ] {
        assert_database(fields, &table("mysql", options), &[], expected);
    }

    let grant = (
        "init.sql",
        "GRANT SELECT, REPLICATION\n  CLIENT ON *.* TO wren;",
    );
    assert_database(WITH_USER, &table("mysql", ""), &[grant], "");
    let for_one_database = ("init.sql", "GRANT ALL ON shop.* TO wren;");
    assert_database(
        WITH_USER,
        &table("mysql", ""),
        &[for_one_database],
        "no rights",
    );

    let zone = ("init.sql", "SET @@PERSIST.time_zone = '+08:00';");
    assert_database("image: 'mysql:8.0'", &table("mysql", SHANGHAI), &[zone], "");
}

#[test]
fn the_version_of_flink_cdc_must_be_known() {
    for (version, image, options) in [
        ("3.6.0-1.20", "mysql", ""),
        ("2.2.1", "'mysql:8.0'", SHANGHAI),
    ] {
        let other = dockerfile(&MYSQL_JAR.replace("3.1.1", version));
        assert_database(
            &format!("image: {image}"),
            &table("mysql", options),
            &[("Dockerfile", &other)],
            "",
        );
    }

    let build = (
        "pom.xml",
        "<artifactId>flink-connector-mysql-cdc</artifactId>",
    );
    assert_database("image: mysql", &table("mysql", ""), &[build], "");

    let with_variable =
        dockerfile("flink-sql-connector-mysql-cdc-${CDC}").replace("RUN", "ARG CDC=3.2.0\nRUN");
    assert_database(
        "image: mysql",
        &table("mysql", ""),
        &[("Dockerfile", &with_variable)],
        "up to 3.5",
    );
}

#[test]
fn a_lake_needs_checkpoints() {
    const CATALOG: &str = "CREATE CATALOG `lake` WITH ('type' = 'paimon');\n";
    const IN_USE: &str = "USE CATALOG lake;\nCREATE TABLE IF NOT EXISTS copies (id INT);\n";
    const NO_ROWS: &str = "a stream into Paimon, and nothing turns checkpoints on";

    let insert = |target: &str| format!("INSERT INTO {target} SELECT id FROM orders;\n");
    let named = format!("{CATALOG}{}", insert("lake.shop.copies"));
    for (statements, expected) in [
        (named.clone(), NO_ROWS),
        (format!("{CATALOG}{IN_USE}{}", insert("copies")), NO_ROWS),
        (
            format!(
                "CREATE TABLE copies (id INT) WITH ('connector' = 'iceberg');\n{}",
                insert("copies")
            ),
            "into Iceberg",
        ),
        (format!("{CATALOG}{}", insert("copies")), ""),
        (
            format!(
                "{CATALOG}{IN_USE}USE CATALOG default_catalog;\n{}",
                insert("copies")
            ),
            "",
        ),
        (
            format!("{CATALOG}{IN_USE}{}", insert("default_catalog.shop.copies")),
            "",
        ),
        (named.replace("INSERT", "EXPLAIN INSERT"), ""),
        (
            format!("{CATALOG}INSERT INTO lake.shop.copies VALUES (1);"),
            "",
        ),
        (
            format!(
                "CREATE CATALOG db WITH ('type' = 'jdbc');\n{CATALOG}{}",
                insert("db.shop.copies")
            ),
            "",
        ),
        (
            format!("SET 'execution.checkpointing.interval' = '1 s';\n{named}"),
            "",
        ),
        (
            format!("SET 'execution.runtime-mode' = 'batch';\n{named}"),
            "",
        ),
    ] {
        let (job, dockerfile) = (table("mysql", "") + &statements, dockerfile(MYSQL_JAR));
        let files = [
            ("compose.yaml", SERVICES),
            ("Dockerfile", &dockerfile),
            ("job.sql", &job),
        ];
        assert_finding("CP012", &files, expected);
    }
}

#[test]
fn a_thin_connector_for_cdc_needs_debezium() {
    let thin = dockerfile("flink-connector-postgres-cdc-3.5.0");
    let complete =
        format!("{thin}RUN wget -P /opt/flink/lib https://repo.example/debezium-core-1.9.8.jar\n");

    for (dockerfile, is_reported) in [
        (thin.replace(".jar", "-shaded.jar"), false),
        (thin, true),
        (complete, false),
    ] {
        let found = findings(&[
            ("compose.yaml", SERVICES),
            ("Dockerfile", &dockerfile),
            ("job.sql", ""),
        ]);
        assert_eq!(found.contains("without Debezium"), is_reported, "{found}");
    }
}

#[test]
fn the_connector_for_sql_has_renamed_the_logins_of_kafka() {
    const JOB: &str = "CREATE TABLE orders (id INT) WITH ('connector' = 'kafka', 'properties.security.protocol' = 'SASL_SSL',\n\
        'properties.sasl.jaas.config' = 'org.apache.kafka.common.security.plain.PlainLoginModule required;');\n";

    let fat = dockerfile("flink-sql-connector-kafka-3.3.0-1.20");
    let shaded = JOB.replace("org.", "org.apache.flink.kafka.shaded.org.");
    for (job, other, expected) in [
        (JOB, ("README.md", ""), "has renamed"),
        (&shaded, ("README.md", ""), ""),
        (&JOB.replace("SASL_SSL", "PLAINTEXT"), ("README.md", ""), ""),
        (JOB, ("lib/kafka-clients-3.4.0.jar", ""), ""),
        (JOB, ("Dockerfile", &*dockerfile("kafka-clients-3.4.0")), ""),
    ] {
        let files = [
            ("compose.yaml", SERVICES),
            ("Dockerfile", &fat),
            ("job.sql", job),
            other,
        ];
        assert_finding("MA034", &files, expected);
    }
}

#[test]
fn debezium_sends_a_schema() {
    const SQL: &str = "CREATE TABLE orders (id INT) WITH ('connector' = 'kafka', 'topic' = 'a.shop.orders',\n\
        'scan.startup.mode' = 'earliest-offset', 'format' = 'debezium-json');\nSELECT * FROM orders;";
    const CONNECTOR: &str = "\"topic.prefix\": \"a\",\n";

    let text = cluster("") + "  connect:\n    image: quay.io/debezium/connect:3.0\n";
    let check = |sql: &str, settings: &str, expected| {
        let files = [
            ("compose.yaml", text.as_str()),
            ("a.sql", sql),
            ("a.json", settings),
        ];
        assert_finding("MA034", &files, expected);
    };
    check(SQL, CONNECTOR, "the table orders in a.sql expects none");
    check(SQL, "\"topic.prefix\": \"other\"", "");

    for setting in [
        "\"value.converter.schemas.enable\": false",
        "\"value.converter\": \"io.confluent.connect.avro.AvroConverter\"",
    ] {
        check(SQL, &[CONNECTOR, setting].concat(), "");
    }
    for (old, new) in [
        ("-json'", "-json', 'debezium-json.schema-include' = 'true'"),
        ("a.shop.orders", "orders"),
        ("SELECT * FROM orders", "INSERT INTO orders VALUES (1)"),
    ] {
        check(&SQL.replace(old, new), CONNECTOR, "");
    }
}

#[test]
fn postgres_18_refuses_the_old_directory_for_data() {
    const OLD: &str = "volumes: ['./db:/var/lib/postgresql/data']";
    const REFUSED: &str = "PostgreSQL 18 and later refuse";

    for (image, fields, expected) in [
        ("postgres", OLD, REFUSED),
        ("postgres:18.1-alpine", OLD, REFUSED),
        (
            "postgres:alpine",
            &format!("{OLD}, command: [postgres, -c, a=b]"),
            REFUSED,
        ),
        ("postgres:17", OLD, ""),
        ("postgres:latest@sha256:0a", OLD, ""),
        ("postgres", "volumes: ['./db:/var/lib/postgresql']", ""),
        ("postgres", &format!("{OLD}, environment: [PGDATA=/a]"), ""),
        ("postgres", &format!("{OLD}, command: pg_basebackup"), ""),
    ] {
        let text = cluster("") + &format!("  db: {{image: '{image}', {fields}}}\n");
        assert_finding("MA037", &[("compose.yaml", &text)], expected);
    }
}
