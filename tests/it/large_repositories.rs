//! Checks that search a repository either run, or are named as left out.

use crate::given_files::{repository, validate};
use crate::hidden_faults::cluster;
use expect_test::expect;
use std::fs;

const KAFKA: &str = "  kafka:\n    image: kafka\n    environment: {KAFKA_ADVERTISED_LISTENERS: 'IN://kafka:9092'}\n";
const JOB: &str = "import org.apache.flink.connector.kafka.*;
KafkaSink.builder().setDeliveryGuarantee(DeliveryGuarantee.EXACTLY_ONCE);
";

/// The number of findings for a failing job beside many scripts, and what was left out.
fn check_with_scripts(count: usize, text: &str) -> String {
    let directory = repository(&[
        ("birds/.git/HEAD", ""),
        ("birds/compose.yaml", &(cluster("") + KAFKA)),
        ("birds/src/main/java/Birds.java", JOB),
    ]);
    for number in 0..count {
        fs::write(directory.path().join(format!("birds/{number}.sh")), text).expect("a file");
    }

    let report = validate(
        directory.path(),
        &["--select", "MA034", "birds/compose.yaml"],
    )
    .json();
    let findings = report["diagnostics"].as_array().expect("a list");
    format!("{} found, skipped {}", findings.len(), report["skipped"])
}

#[test]
fn a_repository_within_the_limits_is_searched() {
    assert_eq!(check_with_scripts(2_900, "date"), "1 found, skipped []");
}

#[test]
fn too_many_files_are_reported() {
    expect![[r#"0 found, skipped [{"check":"some checks that search all of birds/","reason":"they would read more than 3000 files"}]"#]].assert_eq(&check_with_scripts(3_001, "date"));
}

#[test]
fn too_much_text_is_reported() {
    expect![[r#"0 found, skipped [{"check":"some checks that search all of birds/","reason":"they would read more than 50 MB"}]"#]].assert_eq(&check_with_scripts(101, &"a".repeat(500_000)));
}
