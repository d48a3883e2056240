//! Compares MA045 with Iceberg. No catalog calls a server.

use crate::images::help_of;
use crate::jars::{class_path, class_path_of};
use crate::needed_jars::HADOOP_CLIENT;
use crate::table_storage::{ICEBERGS, iceberg_jar};
use crate::{ask, scratch};
use std::process::Command;

/// The help of MA045 for a catalog with these options.
fn help_for(options: &str) -> Option<String> {
    let sql = format!("CREATE CATALOG lake WITH ('type'='iceberg', {options});");
    help_of("MA045", &[("job.sql", sql)], &[])
}

/// For each of the options, the answers of `Streams` for a catalog and for a table.
fn ask_iceberg(release: &str, jar: &str, all_options: &[&str]) -> Vec<String> {
    let directory = scratch();
    let home = directory.path().display();
    let place = format!("'warehouse'='file://{home}', 'uri'='jdbc:sqlite:{home}/lake.db'");
    let scripts = all_options.iter().flat_map(|options| {
        [
            format!("CREATE CATALOG lake WITH ('type'='iceberg', {place}, {options}) ; SHOW CATALOGS"),
            format!(
                "CREATE TABLE t (a INT) WITH ('connector'='iceberg', 'catalog-name'='lake', {place}, {options}) ; \
                 EXPLAIN SELECT a FROM t"
            ),
        ]
    });

    let mut paths = vec![class_path(release), class_path(&format!("{release}/more"))];
    let jars = [&[jar, "sqlite-jdbc-3.46.1.3"][..], &HADOOP_CLIENT].concat();
    paths.extend(jars.into_iter().map(|jar| class_path_of("jar", jar)));
    ask::lines_with("Streams", &paths.join(":"), &scripts.collect::<Vec<_>>())
}

#[test]
#[ignore = "needs the jars of Iceberg: tests/run databases"]
fn iceberg_refuses_exactly_the_reported_catalogs() {
    const JDBC: &str = "'catalog-impl'='org.apache.iceberg.jdbc.JdbcCatalog'";

    let cases = [
        ("'catalog-type'='glue'", "Unknown catalog-type"),
        ("'catalog-type'='jdbc'", "Unknown catalog-type"),
        ("'catalog-type'='Nessie'", "Unknown catalog-type"),
        (
            &format!("'catalog-type'='hadoop', {JDBC}"),
            "both catalog-type and catalog-impl are set",
        ),
        ("'catalog-type'='hadoop'", "row"),
        (JDBC, "row"),
    ];
    for (release, version) in ICEBERGS {
        let options = cases.map(|(options, _)| options);
        let answers = ask_iceberg(release, &iceberg_jar(release, version), &options);

        for ((options, expected), pair) in cases.iter().zip(answers.chunks(2)) {
            let case = format!("Iceberg {version}: {options}: {pair:?}");
            let fits = |answer: &String| {
                answer == expected || *expected != "row" && answer.contains(expected)
            };
            assert!(pair.iter().all(fits), "{case}");
            assert_eq!(help_for(options).is_some(), *expected != "row", "{case}");
        }
    }
}

/// The catalogs for Glue and Nessie would call their servers.
#[test]
#[ignore = "needs the jars of Iceberg: tests/run databases"]
fn iceberg_has_the_class_in_each_help() {
    for (release, version) in ICEBERGS {
        let jar = class_path_of("jar", &iceberg_jar(release, version));
        let output = Command::new("jar").args(["tf", &jar]).output();
        let listing = String::from_utf8(output.expect("a JDK").stdout).expect("names");

        for name in ["glue", "jdbc", "nessie"] {
            let help = help_for(&format!("'catalog-type'='{name}'")).expect("a finding");
            let class = help.rsplit('\'').nth(1).expect("a class");
            let file = format!("{}.class", class.replace('.', "/"));
            assert!(listing.lines().any(|line| line == file), "{jar}: {class}");
        }
    }
}
