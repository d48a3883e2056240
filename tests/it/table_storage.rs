//! The warehouses and buckets of tables (MA042). `tests/oracle/table_storage.rs` runs such jobs.

use crate::setup_faults::assert_finding;

const PAIMON: &str = "'type' = 'paimon', 'warehouse' = 'file:///data/Lake'";
const UNSHARED: &str = "has its warehouse in /data/Lake, where";

const ON_S3: &str = "'type' = 'iceberg', 'io-impl' = 'org.apache.iceberg.aws.s3.S3FileIO'";
const ENDPOINT: &str = "'s3.endpoint' = 'http://minio:9000'";
const NO_REGION: &str = "needs a region for S3";

const PRESTO: &str = "environment: [ENABLE_BUILT_IN_PLUGINS=flink-s3-fs-presto-1.20.1.jar]";
const STREAM: &str =
    "CREATE TABLE copies (id INT) WITH ('connector' = 'filesystem', 'path' = 's3://lake/copies');
INSERT INTO copies SELECT id FROM orders;";

/// `fields` are further ones of the TaskManager. A file of `others` replaces one with the same name.
fn assert_storage(fields: &str, job: &str, others: &[(&str, &str)], expected: &str) {
    let services = format!(
        "services:
  boss: {{build: ., command: jobmanager, environment: [AWS_REGION=us-east-1], volumes: ['./lake:/data/Lake']}}
  worker: {{build: ., command: taskmanager, {fields}}}
"
    );
    let files = [
        ("compose.yaml", &*services),
        ("Dockerfile", "FROM flink:1.20.1\nCOPY job.sql /jobs/\n"),
        ("job.sql", job),
    ];
    assert_finding("MA042", &[&files, others].concat(), expected);
}

fn catalog(options: &str) -> String {
    format!(
        "CREATE CATALOG `Lake` WITH (\n  {options}\n);\nUSE CATALOG `Lake`;\nINSERT INTO orders VALUES (1);\n"
    )
}

#[test]
fn a_task_manager_needs_the_volume_of_a_warehouse() {
    for (fields, expected) in [
        ("", UNSHARED),
        ("volumes: ['./lake:/data/lake']", UNSHARED),
        ("volumes: ['./lake:/data/Lake']", ""),
        ("volumes: ['./data:/data']", ""),
        ("volumes: ['./shop:/data/Lake/shop.db']", ""),
        ("volumes: ['./lake:${LAKE}']", ""),
        ("volumes_from: [boss]", ""),
    ] {
        assert_storage(fields, &catalog(PAIMON), &[], expected);
    }
}

#[test]
fn only_a_used_catalog_with_a_local_directory_counts() {
    let (hadoop, unused) = (
        "'type' = 'iceberg', 'catalog-type' = 'hadoop'",
        format!("CREATE CATALOG IF NOT EXISTS lake WITH ({PAIMON});"),
    );
    for (job, expected) in [
        (
            catalog("'type' = 'paimon', 'warehouse' = '/data/Lake'"),
            UNSHARED,
        ),
        (
            catalog(&format!("{hadoop}, 'warehouse' = 'file:/data/Lake'")),
            UNSHARED,
        ),
        (
            format!("{unused}\nINSERT INTO lake.shop.orders VALUES (1);"),
            UNSHARED,
        ),
        (
            format!("{unused}\nUSE lake.shop;\nINSERT INTO orders VALUES (1);"),
            UNSHARED,
        ),
        (
            format!("{unused}\nUSE CATALOG lake;\nCREATE DATABASE shop;"),
            "",
        ),
        (format!("{unused}\nINSERT INTO orders VALUES (1);"), ""),
        (
            catalog("'type' = 'paimon', 'warehouse' = 'file:///__LAKE__'"),
            "",
        ),
        (
            catalog(&format!("{hadoop}, 'warehouse' = '/data/Lake'")),
            "",
        ),
        (catalog(&format!("{PAIMON}, 'metastore' = 'hive'")), ""),
        (
            catalog("'type' = 'paimon', 'warehouse' = 's3://data/Lake'"),
            "",
        ),
        (
            catalog("'type' = 'paimon', 'warehouse' = 'file:///${LAKE}'"),
            "",
        ),
        (format!("/* {} */", catalog(PAIMON)), ""),
    ] {
        assert_storage("", &job, &[], expected);
    }
}

#[test]
fn another_file_can_fill_a_catalog() {
    let job = format!("CREATE CATALOG lake WITH ({PAIMON});");
    let fill = ("fill.sql", "INSERT INTO\n  lake.shop.orders VALUES (1);");
    assert_storage("", &job, &[fill], UNSHARED);
}

#[test]
fn only_an_insert_for_flink_fills_the_current_catalog() {
    const PRINTED: &str = "CREATE TEMPORARY TABLE orders (id INT) WITH ('connector' = 'print');";

    let job = format!("CREATE CATALOG lake WITH ({PAIMON});\nUSE CATALOG lake;");
    let dockerfile = ("Dockerfile", "FROM flink:1.20.1\nCOPY job.sql sql /jobs/\n");
    for (name, text, expected) in [
        ("sql/fill.sql", "Insert Into orders SELECT 1;", UNSHARED),
        ("sql/fill.sql", "-- INSERT INTO orders SELECT 1;", ""),
        (
            "sql/fill.sql",
            &format!("{PRINTED}\nINSERT INTO orders SELECT 1;"),
            "",
        ),
        (
            "README.md",
            "Open bin/sql-client.sh:\nINSERT INTO orders VALUES (1);",
            UNSHARED,
        ),
        (
            "README.md",
            "After USE CATALOG lake, never insert into it.",
            "",
        ),
        ("sql/postgres.sql", "INSERT INTO orders VALUES (1);", ""),
        ("postgres/fill.sql", "INSERT INTO orders SELECT 1;", ""),
    ] {
        assert_storage("", &job, &[dockerfile, (name, text)], expected);
    }
}

#[test]
fn an_insert_into_another_table_does_not_fill_a_catalog() {
    const PRINTED: &str = "CREATE TEMPORARY TABLE orders (id INT) WITH ('connector' = 'print');";

    let start = format!("CREATE CATALOG lake WITH ({PAIMON});\nUSE CATALOG lake;");
    for (rest, other_file, expected) in [
        ("INSERT INTO orders SELECT 1;", PRINTED, ""),
        (
            "INSERT INTO lake.shop.orders SELECT * FROM orders;",
            PRINTED,
            UNSHARED,
        ),
        ("INSERT INTO copies SELECT 1;", PRINTED, UNSHARED),
        (
            "CREATE TABLE orders (id INT);\nINSERT INTO orders SELECT 1;",
            PRINTED,
            UNSHARED,
        ),
        ("INSERT INTO hive.shop.orders SELECT 1;", "", ""),
        ("INSERT INTO default_database.orders SELECT 1;", "", ""),
        (
            "USE CATALOG default_catalog;\nINSERT INTO orders SELECT 1;",
            "",
            "",
        ),
        (
            "CREATE CATALOG hive;\nUSE hive.shop;\nINSERT INTO orders SELECT 1;",
            "",
            "",
        ),
        (
            "Now use compose.yaml\nINSERT INTO orders SELECT 1;",
            "",
            UNSHARED,
        ),
        (
            "USE CATALOG hive;\nt.use_catalog(name)\nINSERT INTO orders SELECT 1;",
            "",
            UNSHARED,
        ),
        ("USE shop;\nINSERT INTO orders SELECT 1;", "", UNSHARED),
        (
            "USE CATALOG hive;\nINSERT INTO lake.shop.orders SELECT 1;",
            "",
            UNSHARED,
        ),
    ] {
        let job = format!("{start}\n{rest}\n");
        assert_storage("", &job, &[("tables.sql", other_file)], expected);
    }

    let job = format!("{start}\nCREATE TABLE orders (id INT);");
    let fill = (
        "fill.sql",
        "USE CATALOG lake;\nINSERT INTO orders SELECT 1;",
    );
    assert_storage("", &job, &[("tables.sql", PRINTED), fill], UNSHARED);
}

#[test]
fn a_table_of_iceberg_counts_like_a_catalog() {
    let job = "CREATE TABLE copies (id INT) WITH ('connector' = 'iceberg', 'catalog-type' = 'hadoop', 'warehouse' = 'file:/data/Lake');";
    let filled = format!("{job}\nINSERT INTO copies VALUES (1);");
    assert_storage(
        "",
        &filled,
        &[],
        "the table copies in job.sql has its warehouse",
    );
    assert_storage("", &filled.replace("INSERT", "EXPLAIN INSERT"), &[], "");
}

#[test]
fn a_word_of_sql_is_no_editor() {
    for (page, expected) in [
        ("ALTER TABLE orders REPLICA IDENTITY FULL;", UNSHARED),
        ("Start the job in your IDE.", ""),
    ] {
        assert_storage("", &catalog(PAIMON), &[("README.md", page)], expected);
    }
}

#[test]
fn a_job_that_can_run_elsewhere_is_not_reported() {
    for other in [
        ("Dockerfile", "FROM flink:1.20.1\n"),
        (
            "compose.override.yaml",
            "services: {worker: {volumes: ['./lake:/data']}}\n",
        ),
        (
            "start.sh",
            "docker compose exec worker bin/sql-client.sh -f /jobs/job.sql\n",
        ),
        (
            "README.md",
            "docker exec -it shop-worker-1 bash\nbin/sql-client.sh\n",
        ),
        ("start.sql", "SET 'execution.target' = 'local';\n"),
        (
            "start.sql",
            "SET 'fs.default-scheme' = 'hdfs://names:8020';\n",
        ),
        (
            "docker.sql",
            &catalog("'type' = 'paimon', 'warehouse' = 's3://lake'"),
        ),
    ] {
        assert_storage("", &catalog(PAIMON), &[other], "");
    }
}

#[test]
fn iceberg_needs_a_region_on_the_task_manager() {
    let job = catalog(&format!("{ON_S3}, {ENDPOINT}, 's3.region' = 'us-east-1'"));
    for (fields, expected) in [
        ("", NO_REGION),
        ("environment: [AWS_DEFAULT_REGION=us-east-1]", NO_REGION),
        ("environment: [AWS_REGION]", ""),
        ("environment: {AWS_PROFILE: minio}", ""),
        (
            "environment: [JAVA_TOOL_OPTIONS=-Daws.region=us-east-1]",
            "",
        ),
        ("volumes: ['~/.aws:/opt/flink/.aws']", ""),
        ("env_file: .env", ""),
    ] {
        assert_storage(fields, &job, &[(".env", "A=b\n")], expected);
    }

    let dockerfile = "FROM flink:1.20.1\nENV AWS_REGION=us-east-1\nCOPY job.sql /jobs/\n";
    assert_storage("", &job, &[("Dockerfile", dockerfile)], "");
}

#[test]
fn a_catalog_can_get_its_region_in_other_ways() {
    for options in [
        ON_S3.to_owned(),
        format!("{ON_S3}, {ENDPOINT}, 'client.region' = 'us-east-1'"),
        format!("{ON_S3}, {ENDPOINT}, 's3.client-factory-impl' = 'shop.Clients'"),
        format!("{ON_S3}, {ENDPOINT}, 'catalog-type' = 'rest'"),
        format!("{ON_S3}, {ENDPOINT}, 'catalog-impl' = 'org.apache.iceberg.rest.RESTCatalog'"),
    ] {
        assert_storage("", &catalog(&options), &[], "");
    }
}

#[test]
fn the_rest_server_of_iceberg_sends_no_region() {
    let job = catalog(&format!("{ON_S3}, {ENDPOINT}, 'catalog-type' = 'rest'"));
    for (image, expected) in [
        ("apache/iceberg-rest-fixture", NO_REGION),
        ("tabulario/iceberg-rest:1.6.0", NO_REGION),
        ("apache/polaris", ""),
    ] {
        let further_service =
            format!("}}\n  rest: {{image: '{image}', environment: [AWS_REGION=us-east-1]");
        assert_storage(&further_service, &job, &[], expected);
    }
}

#[test]
fn the_plugin_of_presto_writes_no_stream() {
    assert_storage(
        PRESTO,
        STREAM,
        &[],
        "job.sql streams into the table copies on S3",
    );

    let both = PRESTO.replace(".jar", ".jar;flink-s3-fs-hadoop-1.20.1.jar");
    assert_storage(&both, STREAM, &[], "");
    assert_storage(
        PRESTO,
        &STREAM.replace("INTO copies", "INTO copies_2"),
        &[],
        "",
    );
    assert_storage(
        PRESTO,
        STREAM,
        &[("start.sql", "SET 'execution.runtime-mode' = 'BATCH';")],
        "",
    );
}
