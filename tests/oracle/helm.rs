//! Helm must refuse the charts for which fctl reports CF021, and accept those that look like them.

use crate::chart_cases::{
    CHART, OTHER_FILES, TEMPLATE, accepted_templates, refused_templates, templates_with_missing_map,
};
use crate::programs::versions_of;
use std::fs;
use std::path::Path;
use std::process::Command;

/// What `helm template` prints for a chart, or its error.
pub(crate) fn run_template(program: &Path, chart: &Path) -> Result<String, String> {
    let output = Command::new(program)
        .env_clear()
        .env("HOME", chart)
        .args(["template", "."])
        .current_dir(chart)
        .output()
        .expect("Helm runs");

    if output.status.success() {
        Ok(String::from_utf8_lossy(&output.stdout).into_owned())
    } else {
        Err(String::from_utf8_lossy(&output.stderr).into_owned())
    }
}

#[test]
#[ignore = "needs Helm: tests/run oracle"]
fn helm_refuses_the_charts_with_a_finding() {
    let scratch = crate::scratch();
    let chart = scratch.path().join("wren");
    let write = |(path, text): (&str, &str)| {
        fs::write(scratch.path().join(path), text).expect("a file");
    };
    fs::create_dir_all(chart.join("templates")).expect("a directory");
    write(CHART);
    OTHER_FILES.into_iter().for_each(write);

    for program in versions_of("helm", "helm") {
        for template in refused_templates().chain(templates_with_missing_map()) {
            write((TEMPLATE, &template));
            let error = run_template(&program, &chart).expect_err(&template);
            assert!(error.contains(TEMPLATE), "{template}{error}");
        }
        for template in accepted_templates() {
            write((TEMPLATE, &template));
            run_template(&program, &chart).expect(&template);
        }
    }
}
