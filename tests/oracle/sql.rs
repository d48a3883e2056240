//! Compares MA033 with the parser of each Flink version. `UPDATE_EXPECT=1` writes the table of
//! reserved words.

use crate::jars::class_path;
use crate::{ALL, ask, minor};
use expect_test::expect_file;
use std::collections::BTreeMap;

fn ask_parser(release: &str, lines: &[String]) -> Vec<String> {
    let jars = [class_path(release), class_path(&format!("{release}/more"))];
    ask::lines_with("Parses", &jars.join(":"), lines)
}

#[test]
#[ignore = "needs Flink's jars: tests/run oracle"]
fn each_parser_refuses_the_mistakes_and_the_reserved_words() {
    let (wrong, right): (Vec<_>, Vec<_>) = include_str!("../../fixtures/sql-mistakes.tsv")
        .lines()
        .filter_map(|line| line.split_once('\t'))
        .unzip();
    let mut versions_of_word: BTreeMap<String, Vec<String>> = BTreeMap::new();

    for release in ALL.split_whitespace() {
        let lines: Vec<String> = [&["reserved"], &wrong[..], &right[..]]
            .concat()
            .into_iter()
            .map(str::to_owned)
            .collect();
        let answers = ask_parser(release, &lines);
        for (statement, answer) in lines.iter().zip(&answers).skip(1) {
            assert_eq!(
                answer == "refused",
                wrong.contains(&statement.as_str()),
                "Flink {release}: {statement}"
            );
        }
        for word in answers[0].split(' ') {
            versions_of_word
                .entry(word.to_owned())
                .or_default()
                .push(minor(release).to_owned());
        }
    }

    expect_file!["../../src/flink/sql/reserved.tsv"].assert_eq(&table_text(versions_of_word));
}

#[test]
#[ignore = "needs Flink's jars: tests/run oracle"]
fn a_watermark_needs_a_timestamp() {
    let (verdicts, lines): (Vec<_>, Vec<_>) = include_str!("../../fixtures/sql-watermarks.tsv")
        .lines()
        .filter_map(|line| line.split_once('\t'))
        .map(|(verdict, columns)| (verdict, format!("columns {columns}")))
        .unzip();

    for release in ALL.split_whitespace() {
        assert_eq!(ask_parser(release, &lines), verdicts, "Flink {release}");
    }

    let advice = [
        "columns ms BIGINT, seen AS TO_TIMESTAMP_LTZ(ms, 3), WATERMARK FOR seen AS seen".to_owned(),
    ];
    for release in ["1.13.6", "2.3.0"] {
        assert_eq!(ask_parser(release, &advice), ["usable"], "Flink {release}");
    }
}

/// Each line has versions, and some of the words that exactly these versions reserve.
fn table_text(versions_of_word: BTreeMap<String, Vec<String>>) -> String {
    let mut rows: BTreeMap<String, Vec<String>> = BTreeMap::new();
    for (word, versions) in versions_of_word {
        rows.entry(versions.join(" ")).or_default().push(word);
    }

    let mut text = String::new();
    for (versions, words) in &rows {
        for some in words.chunks(8) {
            text.extend([versions, "\t", &some.join(" "), "\n"]);
        }
    }
    text
}
