//! `fctl config migrate`: where the new file is written, with which mode, and what is never replaced.

use crate::migrate::{conf, run};
use crate::support::fctl;
use std::path::Path;
use tempfile::TempDir;

fn names(dir: &Path) -> Vec<String> {
    let mut names: Vec<String> = std::fs::read_dir(dir)
        .expect("a directory")
        .map(|e| {
            e.expect("an entry")
                .file_name()
                .into_string()
                .expect("UTF-8")
        })
        .collect();
    names.sort();
    names
}

fn text(dir: &TempDir, name: &str) -> String {
    std::fs::read_to_string(dir.path().join(name)).expect("a file")
}

#[test]
fn in_place_is_where_flink_looks() {
    use std::os::unix::fs::PermissionsExt as _;
    let dir = conf("s3.secret-key: hush\nrest.port: 8081\n");
    let source = dir.path().join("flink-conf.yaml");
    std::fs::set_permissions(&source, std::fs::Permissions::from_mode(0o640)).expect("a mode");
    let done = run(&dir, "--in-place .").exits(0);
    assert!(
        done.stdout.is_empty()
            && done
                .stderr
                .contains("the old file is now ./flink-conf.yaml.bak"),
        "{done:#?}"
    );
    assert_eq!(names(dir.path()), ["config.yaml", "flink-conf.yaml.bak"]);
    assert_eq!(
        text(&dir, "config.yaml"),
        "s3:\n  secret-key: hush\nrest:\n  port: 8081\n"
    );
    let mode = std::fs::metadata(dir.path().join("config.yaml"))
        .expect("a file")
        .permissions()
        .mode();
    assert_eq!(mode & 0o777, 0o640);
    // The release that prefers flink-conf.yaml, and the one that knows config.yaml only.
    for version in ["1.20", "2.0"] {
        let shown = fctl([
            "config",
            "show",
            ".",
            "--flink-version",
            version,
            "--format",
            "json",
        ])
        .dir(dir.path())
        .run()
        .exits(0)
        .json();
        assert_eq!(
            shown["data"][0]["options"]["rest.port"], "8081",
            "{version}"
        );
    }
    let again = run(&dir, "--in-place .").exits(3);
    assert!(
        again.stderr.contains("there is only a config.yaml"),
        "{again:#?}"
    );
}

#[test]
fn in_place_replaces_nothing() {
    for there in ["config.yaml", "flink-conf.yaml.bak"] {
        let dir = conf("rest.port: 8081\n");
        std::fs::write(dir.path().join(there), "mine: 1\n").expect("a file");
        let refused = run(&dir, "--in-place flink-conf.yaml").exits(4);
        assert!(
            refused
                .stderr
                .starts_with("error: REFUSED, nothing was changed: ")
                && refused.stderr.contains(there),
            "{refused:#?}"
        );
        assert_eq!(text(&dir, there), "mine: 1\n");
        assert_eq!(names(dir.path()).len(), 2, "nothing else is left behind");
    }
    let dir = conf("");
    std::fs::rename(
        dir.path().join("flink-conf.yaml"),
        dir.path().join("flink.properties"),
    )
    .expect("a file");
    run(&dir, "--in-place flink.properties").exits(2);
    let named = conf("a: b\n");
    std::fs::rename(
        named.path().join("flink-conf.yaml"),
        named.path().join("prod-flink-conf.yml"),
    )
    .expect("a file");
    run(&named, "--in-place prod-flink-conf.yml").exits(0);
    assert_eq!(
        names(named.path()),
        ["prod-config.yml", "prod-flink-conf.yml.bak"]
    );
}

#[test]
fn a_file_of_its_own() {
    use std::os::unix::fs::PermissionsExt as _;
    let dir = conf("rest.port: 8081\n");
    let mode = |name: &str| {
        std::fs::metadata(dir.path().join(name))
            .expect("a file")
            .permissions()
            .mode()
            & 0o777
    };
    let source = dir.path().join("flink-conf.yaml");
    std::fs::set_permissions(&source, std::fs::Permissions::from_mode(0o600)).expect("a mode");
    run(&dir, "flink-conf.yaml -o new.yaml").exits(0);
    assert_eq!(
        (text(&dir, "new.yaml").as_str(), mode("new.yaml")),
        ("rest:\n  port: 8081\n", 0o600)
    );
    // What is there lends its mode; a link is left alone, wherever it leads.
    std::fs::write(dir.path().join("there.yaml"), "old\n").expect("a file");
    std::fs::set_permissions(
        dir.path().join("there.yaml"),
        std::fs::Permissions::from_mode(0o644),
    )
    .expect("a mode");
    std::os::unix::fs::symlink("there.yaml", dir.path().join("link.yaml")).expect("a link");
    let link = run(&dir, "flink-conf.yaml -o link.yaml").exits(3);
    assert!(link.stderr.contains("link.yaml: it is a link"), "{link:#?}");
    assert_eq!(text(&dir, "there.yaml"), "old\n");
    run(&dir, "flink-conf.yaml -o there.yaml").exits(0);
    assert_eq!(
        (text(&dir, "there.yaml").as_str(), mode("there.yaml")),
        ("rest:\n  port: 8081\n", 0o644)
    );
    std::fs::hard_link(&source, dir.path().join("same.yaml")).expect("a link");
    for output in ["flink-conf.yaml", "./flink-conf.yaml", "same.yaml"] {
        let refused = run(&dir, &format!("flink-conf.yaml -o {output}")).exits(4);
        assert!(
            refused.stderr.contains("is the file to convert"),
            "{refused:#?}"
        );
    }
    assert_eq!(text(&dir, "flink-conf.yaml"), "rest.port: 8081\n");
    let nowhere = run(&dir, "flink-conf.yaml -o no/such/config.yaml").exits(3);
    assert!(
        nowhere
            .stderr
            .contains("no/such/config.yaml: cannot be written"),
        "{nowhere:#?}"
    );
    run(&dir, "flink-conf.yaml -o /dev/null").exits(3);
    assert!(!names(dir.path()).iter().any(|name| name.ends_with(".part")));
}

/// The new text, and the report on standard error.
fn migrate_bytes(bytes: &[u8], code: i32) -> (String, String) {
    let dir = conf("");
    std::fs::write(dir.path().join("flink-conf.yaml"), bytes).expect("a file");
    let run = run(&dir, "flink-conf.yaml").exits(code);
    (run.stdout, run.stderr)
}

#[test]
fn legacy_code_pages_become_utf8() {
    // ISO 8859-1 in the first line, UTF-8 in the second, Windows-1252 (0x80 is the euro sign) in the third.
    let comments = b"# Pr\xFCfung\n# Gr\xC3\xB6\xC3\x9Fe\nrest.port: 8081 # 5 \x80\n";
    let (text, report) = migrate_bytes(comments, 0);
    assert_eq!(
        text, "# Prüfung\n# Größe\nrest:\n  port: 8081 # 5 €\n",
        "{report}"
    );
    assert!(
        report.contains("not UTF-8 in the old file: 2 lines, the first is line 1"),
        "{report}"
    );

    // Flink may have read this value in another way, so the user has to check it.
    let value = b"state.checkpoints.dir: file:///caf\xE9\nrest.port: 8081\n";
    let (text, report) = migrate_bytes(value, 1);
    assert!(text.contains("dir: file:///café\n"), "{text}");
    assert!(
        report.contains("1     state.checkpoints.dir  not UTF-8"),
        "{report}"
    );
    assert!(!report.contains("rest.port"), "{report}");
}

#[test]
fn the_byte_order_mark_is_left_out() {
    let (text, report) = migrate_bytes("\u{feff}# first\nrest.port: 8081\n".as_bytes(), 0);
    assert_eq!(text, "# first\nrest:\n  port: 8081\n", "{report}");

    // Flink read the mark as a part of the key.
    let (text, report) = migrate_bytes("\u{feff}rest.port: 8081\n".as_bytes(), 1);
    assert_eq!(text, "rest:\n  port: 8081\n", "{report}");
    assert!(report.contains("rest.port  not set"), "{report}");
}

#[test]
fn windows_files_are_converted_or_refused_with_the_reason() {
    let (text, report) = migrate_bytes(b"# a\r\nenv.java.home: /jdk\r\n", 0);
    assert_eq!(text, "# a\nenv.java.home: /jdk\n");
    assert!(report.contains("the new file has LF"), "{report}");

    let utf16 =
        |text: &str| -> Vec<u8> { text.encode_utf16().flat_map(u16::to_le_bytes).collect() };
    for text in ["\u{feff}rest.port: 8081\n", "rest.port: 8081\n"] {
        let (_, report) = migrate_bytes(&utf16(text), 3);
        assert!(
            report.contains("UTF-16") && report.contains("save it as UTF-8"),
            "{report}"
        );
    }
}

#[test]
fn a_value_that_the_new_version_refuses_is_replaced() {
    let backend = "state.backend: filesystem\njobmanager.scheduler: Ng\n";
    let dir = conf(&format!(
        "{backend}state.checkpoints.dir: s3://orders/checkpoints\n"
    ));
    let done = run(&dir, "-o config.yaml .").exits(0);
    assert!(
        done.stderr.contains("3 options, 2 values replaced"),
        "{done:#?}"
    );
    assert!(text(&dir, "config.yaml").contains("backend: hashmap\n"));
    let args = ["validate", "config.yaml", "--flink-version", "2.3"];
    fctl(args).dir(dir.path()).run().exits(0);

    for (line, reason) in [
        ("state.backend: jobmanager", "with checkpoints in files"),
        (
            "execution.target: yarn-per-job",
            "Flink 2.3 has no `yarn-per-job`",
        ),
    ] {
        let dir = conf(&format!(
            "{line}\nstate.checkpoints.dir: s3://orders/checkpoints\n"
        ));
        let done = run(&dir, "-o config.yaml .").exits(1);
        assert!(done.stderr.contains(reason), "{done:#?}");
        assert!(!done.stderr.contains("every line keeps"), "{done:#?}");
    }
}

#[test]
fn a_file_for_another_program_is_not_converted() {
    let map = crate::missing_parts::config_map("rest.port: 81");
    let compose = crate::hidden_faults::with_options("rest.port: 81", "");
    for (name, content) in [
        ("map.yaml", map.as_str()),
        ("flink-conf.yaml", &map),
        ("config.yaml", &map),
        ("compose.yaml", &compose),
        ("values.yaml", "flinkConfiguration:\n  rest.port: '81'\n"),
    ] {
        let dir = crate::given_files::repository(&[(name, content)]);
        let refused = run(&dir, &format!("--in-place {name}")).exits(3);
        assert!(
            refused.stderr.contains("a file of their own"),
            "{refused:#?}"
        );
        assert_eq!(text(&dir, name), content);
    }
}
