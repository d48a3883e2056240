//! Repositories in which most files and services belong to other programs.

use crate::given_files::repository;
use crate::hidden_faults::{GIT, in_compose, with_options};
use crate::support::fctl;

fn report_of(files: &[(&str, &str)]) -> String {
    let directory = repository(files);
    fctl(["validate", "-r", "."])
        .dir(directory.path())
        .run()
        .stdout
}

#[test]
fn the_files_of_other_programs_do_not_shorten_the_findings() {
    let own = (
        "flink-conf.yaml",
        "high-availability:zookeeper\nstate.backend: rocksdb\n",
    );
    let names: Vec<String> = (0..120).map(|n| format!("{n}/config.yaml")).collect();
    let mut files = vec![own];
    files.extend(names.iter().map(|name| (name.as_str(), "wren: 1\n")));

    let report = report_of(&files);
    assert!(
        report.contains("1 │ high-availability:zookeeper"),
        "{report}"
    );
    assert_eq!(report.matches("[KY002]").count(), 1, "{report}");
}

#[test]
fn a_search_without_results_counts_no_files() {
    assert_eq!(
        report_of(&[("notes.txt", "")]),
        "no Flink configuration found\n"
    );
}

#[test]
fn the_service_of_another_program_does_not_name_the_configuration() {
    let compose =
        "services:\n  shop: {build: shop}\n  leader: {build: flink, command: jobmanager}\n";
    let report = report_of(&[
        GIT,
        ("compose.yaml", compose),
        ("shop/Dockerfile", "FROM debian\n"),
        ("flink/Dockerfile", "FROM flink:1.18.1\nRUN useradd flink\n"),
    ]);
    assert!(report.contains("compose.yaml (leader)"), "{report}");
}

#[test]
fn a_page_can_have_its_extension_in_capitals() {
    let page = (
        "README.MD",
        "docker exec jobmanager flink run -py /wren.py\n",
    );
    assert_eq!(
        in_compose("MA026", &with_options("", ""), &[page]),
        ["warning"]
    );
}
