//! Lines of public repositories that looked like mistakes, or like another mistake.

use crate::hidden_faults::with_options;
use crate::plain_pods::findings;
use expect_test::expect;

fn findings_of(version: &str, options: &str) -> String {
    findings(&[(
        "compose.yaml",
        &with_options(options, "").replace("1.18.1", version),
    )])
}

#[test]
fn confluent_adds_a_module_to_pyflink() {
    let of_import = |line| findings(&[("job.py", line)]);

    assert_eq!(
        of_import("from pyflink.table.confluent import ConfluentSettings"),
        ""
    );
    assert_eq!(of_import("from pyflink.table import confluent"), "");
    assert!(of_import("from pyflink.table.confluents import ConfluentSettings").contains("MA032"));
}

#[test]
fn the_old_heap_size_can_repeat_the_new_one() {
    let with_old = |size| {
        findings_of(
            "1.18.1",
            &format!(r"jobmanager.heap.size: {size}\njobmanager.memory.heap.size: 900m"),
        )
    };

    assert_eq!(with_old("900m"), "");
    assert!(with_old("800m").contains("KY007"));
}

#[test]
fn samples_of_back_pressure_are_not_missed() {
    assert_eq!(
        findings_of("2.1.0", "web.backpressure.refresh-interval: 500"),
        ""
    );
}

#[test]
fn a_file_as_a_key_lacks_no_line_break() {
    let values =
        "flinkConfiguration:\n  parallelism.default: '2'\n  flink-conf.yaml: 'rest.port: 8082'\n";
    expect![[r#"
        error CF016: `rest.port` is not set, because the name of a file is no option: Flink reads `flink-conf.yaml` as `rest.port: 8082`
          write `rest.port: ...` on a line of its own, in the place of `flink-conf.yaml`"#]].assert_eq(&findings(&[("values.yaml", values)]));
}
