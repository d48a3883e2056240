//! Catalogs that Iceberg refuses (MA045). `tests/oracle/iceberg_catalogs.rs` gives them to Iceberg.

use crate::given_files::repository;
use crate::plain_pods::findings;
use crate::support::fctl;
use expect_test::expect;

/// A search needs a configuration, too.
const CONFIG: (&str, &str) = ("conf/flink-conf.yaml", "rest.port: 8081\n");

/// The findings for some options. They must be the same for a catalog, a table and Python.
fn check(options: &str) -> String {
    let catalog = format!("CREATE CATALOG lake WITH ('type' = 'iceberg', {options})");
    let table = format!("CREATE TABLE t (a INT) WITH ('connector' = 'iceberg', {options})");
    let python = format!("import pyflink\nrun(f\"\"\"{catalog}\"\"\")");

    let found = findings(&[("a.sql", &catalog), CONFIG]);
    assert_eq!(findings(&[("a.sql", &table), CONFIG]), found, "{options}");
    assert_eq!(findings(&[("a.py", &python), CONFIG]), found, "{options}");
    found
}

#[test]
fn each_refused_type_has_a_finding() {
    let wrong = [
        "'catalog-type' = 'glue'",
        "'catalog-type' = 'jdbc'",
        "'catalog-type' = 'Nessie'",
        "'catalog-type' = 'rest', 'catalog-impl' = 'a.B'",
    ];
    expect![[r#"
        warning MA045: for Flink, Iceberg has no `catalog-type` `glue`: no job can use this catalog
          replace this option by `'catalog-impl' = 'org.apache.iceberg.aws.glue.GlueCatalog'`
        warning MA045: for Flink, Iceberg has no `catalog-type` `jdbc`: no job can use this catalog
          replace this option by `'catalog-impl' = 'org.apache.iceberg.jdbc.JdbcCatalog'`
        warning MA045: for Flink, Iceberg has no `catalog-type` `nessie`: no job can use this catalog
          replace this option by `'catalog-impl' = 'org.apache.iceberg.nessie.NessieCatalog'`
        warning MA045: Iceberg refuses `catalog-type` beside `catalog-impl`: no job can use this catalog
          delete this option: `catalog-impl` already names the catalog"#]].assert_eq(&wrong.map(check).join("\n"));
}

#[test]
fn catalogs_that_can_work_have_no_finding() {
    for options in [
        "'catalog-type' = 'rest'",
        "'catalog-type' = '{kind}'",
        "'catalog-type' = 'jdbc', 'catalog-type' = 'hive'",
        "'catalog-impl' = 'org.apache.iceberg.jdbc.JdbcCatalog'",
        "{% if a %} 'catalog-type' = 'hive', {% else %} 'catalog-impl' = 'a.B', {% endif %} 'uri' = 'a'",
    ] {
        assert_eq!(check(options), "", "{options}");
    }

    for sql in [
        "CREATE CATALOG lake WITH ('type' = 'paimon', 'catalog-type' = 'jdbc')",
        "CREATE CATALOG lake PROPERTIES ('type' = 'iceberg', 'catalog-type' = 'glue')",
    ] {
        assert_eq!(findings(&[("a.sql", sql), CONFIG]), "", "{sql}");
    }
}

#[test]
fn a_report_shows_no_value_of_a_catalog() {
    let sql = "CREATE CATALOG lake COMMENT 'h7Kq2' WITH (\n  'type' = 'iceberg', 'catalog-type' = 'jdbc',\n  'jdbc.password' = 'h7Kq2');\n";
    let directory = repository(&[("a.sql", sql)]);
    expect![[r#"
        a.sql (job)

          warning [MA045] for Flink, Iceberg has no `catalog-type` `jdbc`: no job can use this catalog
           ╭─[a.sql:2:23]
         1 │ CREATE CATALOG ****** WITH (
         2 │   'type' = ******, 'catalog-type' = ******,
           ·                    ──────────────
         3 │   'jdbc.password' = ******);
           ╰────
          help: replace this option by `'catalog-impl' = 'org.apache.iceberg.jdbc.JdbcCatalog'`

        1 warning in 1 file; fctl explain MA045 tells more
    "#]].assert_eq(
        &fctl(["validate", "a.sql"])
            .dir(directory.path())
            .run()
            .stdout,
    );
}

#[test]
fn a_catalog_changes_no_fingerprint_of_a_table() {
    const TABLE: &str = "CREATE TABLE t (a INT) WITH ('connector' = 'datagen',);";

    let fingerprint = |before: &str| {
        let directory = repository(&[("a.sql", &format!("{before}\n{TABLE}"))]);
        let command = fctl(["validate", "a.sql", "--format", "gitlab"]);
        command.dir(directory.path()).run().json()[0]["fingerprint"].clone()
    };
    let alone = fingerprint("");
    assert!(alone.is_string());
    assert_eq!(
        fingerprint("CREATE CATALOG c WITH ('type' = 'paimon',);"),
        alone
    );
}

#[test]
fn the_password_of_a_public_catalog_is_reported() {
    for options in [
        "'type' = 'jdbc', 'base-url' = 'jdbc:postgresql://db.wren.io', 'password'",
        "'type' = 'paimon', 'uri' = 'jdbc:postgresql://db.wren.io/a', 'jdbc.password'",
        "'type' = 'paimon', 'uri' = 'jdbc:postgresql://a:b@db.wren.io', 'jdbc.password'",
    ] {
        let sql = format!("CREATE CATALOG c WITH ({options} = 'Zq8h7Kq2Xk4')");
        let found = findings(&[("a.sql", &sql), CONFIG]);
        assert!(found.contains("KY006") && !found.contains("Kq2"), "{found}");
    }
}
