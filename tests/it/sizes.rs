//! Large inputs: the limits that the pages state, many documents and comments in one file, and
//! recorded clusters as editors and full disks leave them.

use crate::support::{fctl, root};
use fctl::io::limits;
use std::fmt::Write as _;
use std::fs::File;
use std::path::Path;
use std::time::{Duration, Instant};
use tempfile::TempDir;

const HEALTHY: &str = "fixtures/snapshots/1.14/healthy.snapshot";

/// A file with this name and content, in a directory that is removed with the first value.
fn temporary(name: &str, content: &[u8]) -> (TempDir, String) {
    let directory = tempfile::tempdir().expect("a directory");
    let path = directory.path().join(name);
    std::fs::write(&path, content).expect("a file");
    let path = path.display().to_string();
    (directory, path)
}

/// The page has one row for each limit, with the figure of the program.
#[test]
fn the_page_states_every_limit() {
    let page = std::fs::read_to_string(root().join("docs/requirements.md")).expect("a page");
    let rows = [
        ("a configuration", limits::MAX_FILE_BYTES),
        ("standard input", limits::MAX_FILE_BYTES),
        ("a recorded cluster", limits::MAX_SNAPSHOT_BYTES),
        ("a line of", limits::MAX_LINE_BYTES),
        ("a history", limits::MAX_HISTORY_BYTES),
        ("an HTTP answer", limits::MAX_ANSWER_BYTES),
        ("a list of a Kubernetes", limits::MAX_API_ANSWER_BYTES),
        ("the output of a kube", limits::MAX_LOGIN_OUTPUT_BYTES),
        ("the znodes", limits::MAX_ZNODE_BYTES),
        ("a file below", limits::MAX_STORED_FILE_BYTES),
        ("a job result", limits::MAX_RESULT_BYTES),
        ("a jar", limits::MAX_JAR_BYTES),
    ];
    for (input, bytes) in rows {
        let mut lines = page.lines();
        let row = lines.find(|line| line.starts_with(&format!("| {input}")));
        let figure = format!("{} MiB", bytes >> 20);
        assert!(
            row.is_some_and(|row| row.contains(&figure)),
            "{input}: {figure}"
        );
    }
}

/// A sparse file takes no space, and reading it would take seconds.
#[test]
fn files_above_their_limit_are_refused_by_their_size() {
    let directory = tempfile::tempdir().expect("a directory");
    let path = |name: &str| directory.path().join(name).display().to_string();
    let create = |name: &str, bytes: u64| {
        let file = File::create(directory.path().join(name)).expect("a file");
        file.set_len(bytes).expect("a sparse file");
    };
    create("big.snapshot", limits::MAX_SNAPSHOT_BYTES + (5 << 20));
    create("big.jsonl", limits::MAX_HISTORY_BYTES + (5 << 20));

    let snapshot = ["leader", "status", "--from", &path("big.snapshot")];
    let history = ["leader", "history", "--audit-log", &path("big.jsonl")];
    for (args, reason) in [
        (snapshot, "larger than 1024 MiB (it has 1029 MiB)"),
        (history, "larger than 256 MiB (it has 261 MiB)"),
    ] {
        let start = Instant::now();
        let run = fctl(args).run().exits(3);
        assert!(run.stderr.contains(reason), "{run:#?}");
        assert!(start.elapsed() < Duration::from_secs(10), "{reason}");
    }
}

/// The recorded cluster again, as programs save it or break it.
#[test]
fn recorded_clusters_as_editors_and_full_disks_leave_them() {
    let healthy = std::fs::read_to_string(root().join(HEALTHY)).expect("a recorded cluster");
    let status = |content: &[u8]| {
        let (_directory, path) = temporary("x.snapshot", content);
        fctl(["leader", "status", "--from", &path]).run()
    };
    let expected = status(healthy.as_bytes()).exits(0).stdout;

    let marked = format!("\u{feff}{healthy}");
    let windows = healthy.replace('\n', "\r\n");
    for content in [&marked, &windows, &format!("\n{healthy}\n\n")] {
        assert_eq!(status(content.as_bytes()).exits(0).stdout, expected);
    }

    let wide: Vec<u8> = marked.encode_utf16().flat_map(u16::to_le_bytes).collect();
    let middle = healthy.len() / 2;
    let bare: Vec<u8> = healthy.encode_utf16().flat_map(u16::to_le_bytes).collect();
    for (content, reason) in [
        (&wide[..], "the file is UTF-16LE, not UTF-8"),
        (&bare[..], "the file is UTF-16 without a byte order mark"),
        (b"\x1F\x8B\x08\0\0", "the file is compressed with gzip"),
        (&healthy.as_bytes()[..middle], "the file was cut off"),
        (&healthy.as_bytes()[..40], "the file was cut off"),
    ] {
        let run = status(content).exits(3);
        assert!(run.stderr.contains(reason), "{reason}: {run:#?}");
    }
}

/// A history is read in the same way.
#[test]
fn a_history_with_a_byte_order_mark() {
    let entry =
        r#"{"at":"2026-11-23T04:12:09.120Z","cluster":"/flink/orders","event":"leader-lost"}"#;
    let (_directory, path) = temporary("h.jsonl", format!("\u{feff}{entry}\r\n").as_bytes());
    let run = fctl(["leader", "history", "--audit-log", &path]).run();
    assert!(run.exits(0).stdout.contains("1 entry"));
}

/// One line that holds a million values would take gigabytes.
#[test]
fn a_line_with_too_many_values() {
    let header = std::fs::read_to_string(root().join(HEALTHY)).expect("a recorded cluster");
    let header = header.lines().next().expect("a header");
    let text = format!("{header}\n{{\"rest\":[0{}]}}\n", ",0".repeat(1_500_000));
    let (_directory, path) = temporary("x.snapshot", text.as_bytes());
    let run = fctl(["status", "--from", &path]).run();
    assert!(
        run.stderr
            .contains("line 2 has more than 1000000 JSON values"),
        "{run:#?}"
    );
}

/// Comments in one document ignore the findings of their own lines, and `ignore-file` those of all
/// documents.
#[test]
fn ignore_comments_in_many_documents() {
    let mut text = String::new();
    for number in 0..300 {
        write!(
            text,
            "apiVersion: flink.apache.org/v1beta1\nkind: FlinkDeployment\nmetadata:\n  name: app{number}\n\
             spec:\n  flinkVersion: v1_20\n  flinkConfiguration:\n\
             \x20   # fctl: ignore[KY001] read by our plug-in\n\
             \x20   taskmanager.numberOfTaskSlotz: \"2\"\n\
             \x20   s3.secret-key: abc{number} # fctl: ignore[KY006]\n\
             # fctl: ignore-file[CP001]\n---\n"
        )
        .expect("written");
    }
    text.push_str("apiVersion: flink.apache.org/v1beta1\nkind: FlinkDeployment\nmetadata:\n  name: last\nspec:\n  flinkVersion: v1_20\n  flinkConfiguration:\n    taskmanager.numberOfTaskSlotz: \"2\"\n");

    let (_directory, path) = temporary("apps.yaml", text.as_bytes());
    let run = fctl(["validate", "--format", "json", &path]).run();
    let json = run.json();
    let findings = json["diagnostics"].as_array().expect("a list");
    let lines_of = |rule: &str| -> Vec<u64> {
        let own = findings.iter().filter(|finding| finding["rule"] == rule);
        own.filter_map(|finding| finding["location"]["line"].as_u64())
            .collect()
    };
    let last_line = text.lines().count() as u64;
    assert_eq!(lines_of("KY001"), [last_line]);
    assert_eq!(lines_of("KY006"), [0; 0]);
    assert_eq!(lines_of("CP001"), [0; 0]);
    assert_eq!(lines_of("CF014"), [0; 0]);
}

/// Many findings and secrets in one file: each finding is shown in its own line.
#[test]
fn places_behind_many_secrets() {
    let mut text = String::new();
    for number in 0..500 {
        writeln!(text, "my.own.password{number}: hush{number}").expect("written");
    }
    text.push_str("taskmanager.numberOfTaskSlotz: 2\n");

    let (_directory, path) = temporary("flink-conf.yaml", text.as_bytes());
    let args = [
        "validate", "--format", "concise", "--select", "KY001", &path,
    ];
    let run = fctl(args).run();
    let expected = format!("{path}:501:1: ");
    assert!(run.stdout.contains(&expected), "{run:#?}");
    assert!(!run.stdout.contains("hush"));
    assert!(Path::new(&path).exists());
}

/// Each broken document has its own error, with its line.
#[test]
fn many_broken_documents() {
    const COUNT: usize = 20_000;
    let text = "---\nkind: FlinkDeployment\nx: [\n".repeat(COUNT);
    let (_directory, path) = temporary("broken.yaml", text.as_bytes());

    let start = Instant::now();
    let run = fctl(["validate", &path]).run().exits(3);
    assert!(start.elapsed() < Duration::from_secs(20));
    let last_line = format!("line {} is not valid YAML", COUNT * 3 + 1);
    assert!(run.stderr.contains(&last_line));
}

/// Aliases repeat a long text ten thousand times. Kept each time, it would take three gigabytes.
#[test]
fn a_long_text_with_many_aliases() {
    let mut text = format!("x-long: &long {}\nservices:\n", "a".repeat(300_000));
    for service in 0..100 {
        writeln!(
            text,
            "  s{service}:\n    image: flink:1.20\n    command: jobmanager\n    environment:"
        )
        .expect("written");
        for variable in 0..100 {
            writeln!(text, "      V{variable}: *long").expect("written");
        }
    }

    // TaskManagers can come from outside. Otherwise MA022 would depend on the files around this one.
    text += "networks:\n  default:\n    external: true\n";

    let (_directory, path) = temporary("docker-compose.yml", text.as_bytes());
    let run = fctl(["validate", &path]).through(&["/usr/bin/prlimit", "--as=1500000000"]);
    assert!(run.run().exits(0).stdout.contains("no findings"));
}
