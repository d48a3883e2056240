//! Statements that Flink SQL refuses (MA033). `tests/oracle/sql.rs` gives the same mistakes to
//! Flink.

use crate::given_files::repository;
use crate::plain_pods::findings;
use crate::support::fctl;
use expect_test::expect;
use fctl::flink::job_file::{JobLanguage, QueryText};

const MISTAKES: &str = include_str!("../../fixtures/sql-mistakes.tsv");
const CLICKS: &str = "CREATE TABLE clicks (a INT) WITH ('connector' = 'kafka')";

/// A search needs a configuration, too.
fn check(files: &[(&str, &str)]) -> String {
    findings(&[files, &[("conf/flink-conf.yaml", "rest.port: 8081\n")]].concat())
}

/// The findings for a statement. They must be the same in SQL and in Python.
fn check_statement(statement: &str) -> String {
    let found = check(&[("a.sql", &format!("\u{feff}{CLICKS};\r\n{statement};"))]);
    let python = format!("import pyflink\nrun(\"{CLICKS}\")\nrun(f\"\"\"\\\n{statement}\n\"\"\")");
    assert_eq!(check(&[("a.py", &python)]), found, "{statement}");
    found
}

fn report(name: &str, text: &str) -> String {
    let directory = repository(&[(name, text)]);
    fctl(["validate", name]).dir(directory.path()).run().stdout
}

#[test]
fn each_mistake_has_one_finding_that_its_help_removes() {
    let mut all = Vec::new();
    for (wrong, right) in MISTAKES.lines().filter_map(|line| line.split_once('\t')) {
        let found = check_statement(wrong);
        assert_eq!(found.matches("MA033").count(), 1, "{wrong}");
        assert_eq!(check_statement(right), "");
        all.push(found);
    }
    all.dedup();
    expect![[r#"
        warning MA033: `timestamp` is a reserved word: Flink refuses the statement
          write the name in backticks, here and in each table, query, key or watermark that has it
        warning MA033: `user` is a reserved word: Flink refuses the statement
          write the name in backticks, here and in each table, query, key or watermark that has it
        warning MA033: `language` is a reserved word: Flink refuses the statement
          write the name in backticks, here and in each table, query, key or watermark that has it
        warning MA033: `day` is a reserved word: Flink refuses the statement
          write the name in backticks, here and in each table, query, key or watermark that has it
        warning MA033: this entry lacks a comma before it: Flink refuses the statement
          add a comma behind the previous column or option
        warning MA033: a comma ends this list: Flink refuses the statement
          delete the comma
        warning MA033: `count` is a reserved word: Flink refuses the statement
          write the name in backticks, here and in each table, query, key or watermark that has it
        warning MA033: `value` is a reserved word: Flink refuses the statement
          write the name in backticks, here and in each table, query, key or watermark that has it
        warning MA033: `PARTITIONED BY` can only have names of columns: Flink refuses the statement
          add a column such as `event_day DATE`, fill it in the `INSERT`, and name it here; for a hidden partition of Iceberg, create the table with Spark or Trino"#]]
    .assert_eq(&all.join("\n"));
}

#[test]
fn statements_that_can_work_have_no_finding() {
    for statement in [
        "CREATE TABLE t (timestamp BIGINT) WITH (fillfactor = 70)",
        "CREATE TABLE t (timestamp BIGINT) WITH ('connector' = 'kafka', 'type' = 'source')",
        "CREATE TABLE t (timestamp BIGINT) WITH ('connector' = 'websocket')",
        "CREATE TABLE t (date DATE)\nCREATE TABLE u (a INT) WITH ('connector' = 'jdbc')\nCREATE VIEW v AS SELECT a AS day FROM u",
        "CREATE TABLE t (a INT {more} b INT, {prefix}date DATE, %s) WITH ('connector' = 'kafka', ${LOGIN})",
        "CREATE TABLE t (a INT -- , date DATE\n) WITH ('connector' = 'kafka')",
        "CREATE TABLE t (a AS JSON_VALUE(b, f(c) RETURNING INTEGER) /*/ , value INT */) WITH ('connector' = 'kafka')",
        "CREATE TABLE t (a INT, -- id\\n b INT\n) WITH ('connector' = 'kafka',\n#{login}\n)",
        "INSERT INTO t SELECT * FROM clicks MATCH_RECOGNIZE (PATTERN (A B) DEFINE A AS TRUE, B AS a > 1)",
    ] {
        assert_eq!(check_statement(statement), "", "{statement}");
    }
    let docstring = format!(
        "import pyflink\n\"\"\"{}\"\"\"\n",
        CLICKS.replace("(a", "(date")
    );
    assert_eq!(check(&[("a.py", &docstring)]), "");
}

#[test]
fn a_word_must_be_reserved_in_all_versions_of_the_project() {
    let job = ("a.sql", &*CLICKS.replace("(a", "(model"));
    let image = ("Dockerfile", "FROM flink:2.0.0");
    assert!(check(&[job, image]).contains("MA033"));
    assert_eq!(check(&[job]), "");
    assert_eq!(
        check(&[job, image, ("README.md", "Runs on Flink 1.18.")]),
        ""
    );
}

#[test]
fn a_report_shows_only_names_and_signs() {
    let sql = "CREATE USER bob IDENTIFIED BY h7Kq2; -- h7Kq2\nCREATE TABLE t (date DATE, a AS f('h7Kq2', \"h7Kq2\", 471147)) /* h7Kq2 */\nWITH ('connector' = 'jdbc', 'password' = 'h7''Kq2', 'a' = h7Kq2); SET a=h7Kq2";
    let reports = report("a.sql", sql)
        + &report(
            "a.py",
            &format!("import pyflink\nrun(\"\"\"{sql}\"\"\", 'h7Kq2')"),
        );
    assert!(!reports.contains("Kq2"), "{reports}");
    expect![[r#"
        a.sql (job)

          warning [MA033] `date` is a reserved word: Flink refuses the statement
           ╭─[a.sql:2:17]
         1 │ ******
         2 │ CREATE TABLE t (date DATE, a AS f(******, ******, ******)) ******
           ·                 ────
         3 │ WITH ('connector' = ******, 'password' = ******, 'a' = ******); ******
           ╰────
          help: write the name in backticks, here and in each table, query, key or watermark that has it

        1 warning in 1 file; fctl explain MA033 tells more
        a.py (job)

          warning [MA033] `date` is a reserved word: Flink refuses the statement
           ╭─[a.py:3:17]
         2 │ run(******
         3 │ CREATE TABLE t (date DATE, a AS f(******, ******, ******)) ******
           ·                 ────
         4 │ WITH ('connector' = ******, 'password' = ******, 'a' = ******); ******, ******)
           ╰────
          help: write the name in backticks, here and in each table, query, key or watermark that has it

        1 warning in 1 file; fctl explain MA033 tells more
    "#]]
    .assert_eq(&reports);
}

#[test]
fn a_comment_of_sql_ignores_a_finding() {
    let wrong = CLICKS.replace("(a", "(date");
    for text in [
        format!("-- fctl: ignore[MA033]\n{wrong}"),
        format!("\u{feff}--fctl: ignore[MA033]\n-- a reason\n{wrong}"),
        format!("{wrong} -- fctl: ignore[MA033]"),
    ] {
        assert_eq!(
            report("a.sql", &text),
            "a.sql (job)\n\nno findings in 1 file\n"
        );
    }
}

#[test]
fn a_file_that_ends_anywhere_has_sorted_secrets() {
    let text = format!("{CLICKS}; ä {{ä}} \\ä\n{}", MISTAKES.replace("(a ", "(ä "));
    for (end, _) in text.char_indices() {
        let places = JobLanguage::Sql.possible_secrets(&text[..end], QueryText::Aliases);
        assert!(places.is_sorted_by(|first, next| first.end <= next.start));
    }
}

#[test]
fn an_ignored_word_hides_no_other_word() {
    let table = CLICKS.replace("(a", "(date DATE, -- fctl: ignore[MA033]\nset");
    expect![[r#"
        warning MA033: `set` is a reserved word: Flink refuses the statement
          write the name in backticks, here and in each table, query, key or watermark that has it"#]]
    .assert_eq(&check_statement(&table));
}

#[test]
fn a_stray_quote_reveals_no_password() {
    for value in [
        "'{os.getenv('KEY', 'h7Kq2')}'",
        "'O'Brien'",
        "'open",
        "'a\\' h7Kq2'",
    ] {
        let text = format!(
            "{CLICKS};\nINSERT INTO o SELECT a AS value FROM clicks WHERE n = {value};\nSET 'a' = 'b h7Kq2 c';"
        );
        let output = report("a.sql", &text);
        assert!(
            output.contains("AS value") && !output.contains("Kq2"),
            "{output}"
        );
    }
}

#[test]
fn a_file_without_a_table_is_refused() {
    let directory = repository(&[("a.sql", "SELECT 1;")]);
    expect![[r#"
        error: a.sql: found no complete `CREATE TABLE`, `CREATE CATALOG` or `SET` that is meant for Flink
          = help: name a file with such a statement, in UTF-8 and with paired brackets and quotes
    "#]]
    .assert_eq(
        &fctl(["validate", "a.sql"])
            .dir(directory.path())
            .run()
            .stderr,
    );
}

#[test]
fn text_behind_a_query_without_a_semicolon_is_hidden() {
    for next in [
        "GRANT a TO bob IDENTIFIED BY h7Kq2",
        "mysql -ph7Kq2",
        "login h7Kq2 SELECT a FROM clicks",
    ] {
        for space in [' ', '\n'] {
            let output = report(
                "a.sql",
                &format!("{CLICKS}\nINSERT INTO o SELECT a AS value FROM clicks{space}{next}"),
            );
            assert!(
                output.contains(" AS value ") && !output.contains("Kq2"),
                "{output}"
            );
        }
    }
}

#[test]
fn a_table_with_unpaired_signs_is_not_passed() {
    for table in [
        CLICKS.replace("INT", "CHAR(3"),
        CLICKS.replace("kafka'", "kafka"),
    ] {
        let output = report("a.sql", &format!("{CLICKS};\n{table};"));
        assert!(
            output.contains("this table was not checked completely"),
            "{output}"
        );
    }
}

#[test]
fn a_watermark_needs_a_timestamp() {
    let lines = include_str!("../../fixtures/sql-watermarks.tsv").lines();
    for (verdict, columns) in lines.filter_map(|line| line.split_once('\t')) {
        let found = check_statement(&format!(
            "CREATE TABLE t ({columns}) WITH ('connector' = 'kafka')"
        ));
        assert_eq!(
            found.contains("a watermark needs"),
            verdict == "refused",
            "{columns}"
        );
    }
}

#[test]
fn each_kind_of_unchecked_sql_has_its_own_line() {
    let sql = format!("{CLICKS};\n{};", CLICKS.replace("INT", "CHAR(3"));
    let directory = repository(&[("a.sql", &sql)]);
    let run = fctl(["validate", "a.sql", "--flink-version", "2.9"])
        .dir(directory.path())
        .run();
    expect![[r#"
        a.sql (job)

          info [MA033] the SQL was not checked: the job may be for a Flink that fctl does not know (line 1)
               help: to check it for a version that fctl knows, name that with --flink-version
          info [MA033] this table was not checked completely: its brackets or quotes are not paired (line 2)
               help: pair them; in Python, write the statement as one string

        2 info in 1 file; fctl explain MA033 tells more; -v shows the info in full
    "#]].assert_eq(&run.stdout);
}
