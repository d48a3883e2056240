//! Options that a job sets itself (KY027). `tests/oracle/job_options.rs` runs jobs with the same
//! options.

use crate::given_files::repository;
use crate::option_cases::option_cases;
use crate::plain_pods::findings;
use crate::setup_faults::assert_finding;
use crate::support::fctl;
use expect_test::{expect, expect_file};
use std::collections::BTreeSet;

/// A search needs a configuration, too.
const CONFIG: (&str, &str) = ("conf/flink-conf.yaml", "rest.port: 8081\n");

/// The findings for some options. They must be the same in SQL and in Python.
fn check(release: &str, options: &[(&str, &str)]) -> String {
    let (mut sql, mut python) = (String::new(), "import pyflink\n".to_owned());
    for (key, value) in options {
        sql.extend(["SET '", key, "' = '", value, "';\n"]);
        python.extend(["env.get_config().set('", key, "', '", value, "')\n"]);
    }

    let requirements = format!("apache-flink=={release}\n");
    let with_job = |job| findings(&[job, ("requirements.txt", &requirements), CONFIG]);
    let found = with_job(("a.sql", &sql));
    assert_eq!(with_job(("a.py", &python)), found, "{options:?}");
    found
}

fn report(name: &str, text: &str, args: &[&str]) -> String {
    let directory = repository(&[(name, text)]);
    let command = [&["validate", name], args].concat();
    fctl(command).dir(directory.path()).run().stdout
}

#[test]
fn each_mistake_has_one_finding_that_its_help_removes() {
    let mut all = String::new();
    for case in option_cases() {
        let found = check(case.release, &[case.wrong]);
        assert_eq!(found.matches("KY027").count(), 1, "{:?}", case.wrong);
        assert_eq!(found.contains("ignores"), case.is_ignored, "{found}");
        assert_eq!(check(case.release, &[case.right]), "", "{:?}", case.right);
        all.extend([&found, "\n"]);
    }
    expect_file!["../../fixtures/job-options.out"].assert_eq(&all);
}

#[test]
fn options_that_can_work_have_no_finding() {
    let options = [
        ("execution.checkpointing.interval", "${INTERVAL}"),
        ("execution.checkpointing.timeout", "TIMEOUT"),
        ("execution.checkpointing.min-pause", "%s"),
        ("execution.runtime-mode", "__mode__"),
        ("execution.runtime-mode", "AUTO_MODE"),
        ("parallelism.default", "my_parallelism"),
        ("execution.{name}.interval", "1s"),
        ("table.exec.hive.infer-source-parallelism", "false"),
        ("table.exec.iceberg.fetch-batch-record-count", "10"),
        ("pipeline.input.topic", "orders"),
        ("state.backend", "gemini"),
        // A second name beside the right one.
        ("execution.checkpointing.dir", "/a"),
        ("state.checkpoints.dir", "/a"),
    ];
    assert_eq!(check("1.18.1", &options), "");
    let backends = [
        ("state.backend", "filesystem"),
        ("state.backend.type", "hashmap"),
    ];
    assert_eq!(check("2.3.0", &backends), "");
    assert_eq!(check("1.13.6", &[("execution.result-mode", "tableau")]), "");
}

/// The cluster can have another value than Flink's default.
#[test]
fn an_ignored_key_counts_with_the_default_as_its_value() {
    assert!(check("2.3.0", &[("pipeline.parallelism", "1")]).contains("KY027"));
}

#[test]
fn the_sql_client_trims_a_value() {
    let job = ("a.sql", "SET 'execution.runtime-mode' = 'batch ';");
    assert_finding("KY027", &[job, CONFIG], "");
}

#[test]
fn a_statement_needs_no_semicolon_in_front_of_it() {
    for before in ["{% if a %}", "SET 'pipeline.name' = 'a'", "USE shop"] {
        let sql = format!("{before}\nSET 'execution.runtime-mode' = 'stream';");
        assert_finding("KY027", &[("a.sql", &sql), CONFIG], "STREAMING");
    }
}

/// With the most similar option, these jobs would fail, or still lack what they want.
#[test]
fn a_doubtful_option_is_not_recommended() {
    for option in [
        ("state.backend.dir", "/a"),
        ("state.backend.rocksdb.dir", "/a"),
        ("state.checkpoint.storage", "s3://a/b"),
        ("state.savepoint.path", "s3://a/savepoint-1"),
        ("restart-strategy.failure-rate-interval", "5 min"),
    ] {
        let found = check("2.3.0", &[option]);
        assert!(
            found.contains("KY027") && !found.contains("write"),
            "{found}"
        );
    }
}

#[test]
fn other_programs_have_set_too() {
    for job in [
        ("a.sql", "UPDATE a SET state.checkpoint.dir = 'b';"),
        ("a.sql", "-- SET 'state.checkpoint.dir' = 'b';"),
        ("a.py", "import pyflink\nredis.set('state.dir', 'b')"),
    ] {
        assert_finding("KY027", &[job, CONFIG], "");
    }
}

#[test]
fn a_mistake_must_hold_in_all_versions_of_the_project() {
    let job = ("a.sql", "SET 'execution.checkpointing.dir' = '/a';");
    let image = ("Dockerfile", "FROM flink:1.18.1");
    let page = ("README.md", "Also runs on Flink 1.20.");

    assert_finding("KY027", &[job, image, CONFIG], "`state.checkpoints.dir`");
    assert_finding("KY027", &[job, image, page, CONFIG], "");
    assert_finding("KY027", &[job, CONFIG], "");
}

#[test]
fn without_a_version_the_help_has_a_name_for_all_versions() {
    let job = ("a.sql", "SET 'state.checkpoint.dir' = '/a';");
    assert_finding("KY027", &[job, CONFIG], "`state.checkpoints.dir`");
}

#[test]
fn an_absent_option_and_an_unknown_version_are_infos() {
    let sql = "SET 'table.planner' = 'old';";
    let reports =
        ["1.20", "2.9"].map(|version| report("a.sql", sql, &["--flink-version", version]));
    expect![[r#"
        a.sql (job)

          info [KY027] Flink 1.20 ignores `table.planner`: it does not have this option (line 1)
               help: delete the option, or use a Flink that has it (1.13-1.14)

        1 info in 1 file; fctl explain KY027 tells more; -v shows the info in full
        a.sql (job)

          info [MA033] the SQL was not checked: the job may be for a Flink that fctl does not know (line 1)
               help: to check it for a version that fctl knows, name that with --flink-version

        1 info in 1 file; fctl explain MA033 tells more; -v shows the info in full
    "#]].assert_eq(&reports.concat());
}

#[test]
fn a_report_shows_keys_but_no_values() {
    let sql = "SET 's3.secret-key' = 'h7Kq2';\nSET 'restart-strategy' = 'h7Kq2';\nSET 'state.h7Kq2' = 'a';\n";
    let python = "import pyflink\nconfig.set_string(\"table.exec.state.ttl\", '1h7Kq2')\n";
    let reports = |args: &[&str]| report("a.sql", sql, args) + &report("a.py", python, args);

    expect![[r#"
        a.sql (job)

          warning [KY027] `restart-strategy` cannot have this value: Flink throws when it reads the option
           ╭─[a.sql:2:5]
         1 │ ******
         2 │ SET 'restart-strategy' = ******
           ·     ──────────────────
         3 │ ******
           ╰────
          help: Flink 2.3 knows fixed-delay, failure-rate, exponential-delay, none

        1 warning in 1 file; fctl explain KY027 tells more
        a.py (job)

          warning [KY027] `table.exec.state.ttl` cannot have this value: Flink throws when it reads the
          │ option
           ╭─[a.py:2:19]
         1 │ import pyflink
         2 │ config.set_string("table.exec.state.ttl", ******)
           ·                   ──────────────────────
           ╰────
          help: write a number and a unit, for example `10 s` or `1 min` (Flink 2.3)

        1 warning in 1 file; fctl explain KY027 tells more
    "#]].assert_eq(&reports(&[]));
    for format in ["json", "sarif", "gitlab"] {
        let output = reports(&["--format", format]);
        assert!(
            output.contains("KY027") && !output.contains("Kq2"),
            "{output}"
        );
    }
}

#[test]
fn each_finding_has_its_own_fingerprint() {
    let sql = "SET 'state.checkpoint.dir' = '/a';\nSET 'pipeline.parallelism' = '4';\n";
    let output = report("a.sql", sql, &["--format", "gitlab"]);

    let all: Vec<serde_json::Value> = serde_json::from_str(&output).expect("a report");
    let fingerprints: BTreeSet<_> = all.iter().map(|one| one["fingerprint"].as_str()).collect();
    assert_eq!(fingerprints.len(), 2, "{output}");
}

#[test]
fn a_comment_ignores_one_option() {
    let sql = "SET 'state.checkpoint.dir' = '/a'; -- fctl: ignore[KY027]\nSET 'pipeline.parallelism' = '4';\n";
    let found = findings(&[("a.sql", sql), CONFIG]);
    assert!(
        found.contains("pipeline.parallelism") && !found.contains("checkpoint"),
        "{found}"
    );
}

#[test]
fn options_beyond_the_limit_do_not_count_as_checked() {
    let line = "SET 'pipeline.name' = 'a';\n";
    assert!(report("a.sql", &line.repeat(200), &[]).contains("no findings"));

    let output = report("a.sql", &line.repeat(201), &[]);
    assert!(
        output.contains("not checked: the file has too many (line 201)"),
        "{output}"
    );
}

/// `tests/oracle/Retains.java` shows this on a real cluster.
#[test]
fn only_the_cluster_sets_the_number_of_checkpoints() {
    let newer_name = check("1.18.1", &[("execution.checkpointing.num-retained", "3")]);
    assert!(
        newer_name.contains(
            "set `state.checkpoints.num-retained` in the configuration of the JobManager"
        ),
        "{newer_name}"
    );

    let sql = "SET 'state.checkpoints.num-retained' = '3';";
    let text = report("a.sql", sql, &["--format", "concise"]);
    assert!(text.contains("note: a session cluster ignores"), "{text}");
}
