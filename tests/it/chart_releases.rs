//! Charts that fctl renders with the other values of their project.

use crate::chart_rendering::{INSERTED, concise, places};
use crate::given_files::repository;
use crate::support::fctl;

const TIMEOUT: &str = "heartbeat.timeout: {{ .Values.taskManager.wait }}";
const RIGHT: &str = "taskManager:\n  wait: 60000\n";
const WRONG: &str = "taskManager:\n  wait: soon\n";

#[test]
fn each_file_with_values_is_rendered() {
    for path in [
        "ibis/values-prod.yaml",
        "ibis/ci/big-values.yaml",
        "sites/prod/values.yaml",
    ] {
        assert_eq!(
            places("KY004", TIMEOUT, RIGHT, &[(path, WRONG)]),
            format!("{path}:2:9")
        );
    }
}

#[test]
fn values_that_are_ignored_or_never_installed_get_no_finding() {
    let for_other_chart = format!("{WRONG}brokers: 3\n");
    let ignored = WRONG.replace("soon", "soon # fctl: ignore[KY004]");
    let cases: [&[(&str, &str)]; 8] = [
        &[("ibis/values.old.yaml", WRONG)],
        &[("ibis/values-prod.yaml", "taskManager: {wait: __WAIT__}")],
        &[
            ("sites/values.yaml", WRONG),
            ("sites/fctl.toml", "ignore = ['KY004']"),
        ],
        &[("ibis/tests/values/a.yaml", WRONG)],
        &[("sites/values.yaml", &for_other_chart)],
        &[("ibis/values-prod.yaml", &ignored)],
        &[
            ("ibis/values-own.yaml", WRONG),
            (".gitignore", "values-own.yaml"),
        ],
        &[
            ("sites/values.yaml", WRONG),
            ("wren/Chart.yaml", "name: flink"),
            ("wren/values.yaml", RIGHT),
        ],
    ];
    for others in cases {
        assert_eq!(places("KY004", TIMEOUT, RIGHT, others), "", "{others:?}");
    }
}

#[test]
fn a_file_of_the_same_release_can_replace_a_value() {
    for (other, is_reported) in [("dev", true), ("production-eu", false), ("large", false)] {
        let other = format!("ibis/values-{other}.yaml");
        let found = places(
            "KY004",
            TIMEOUT,
            RIGHT,
            &[("ibis/values-prod.yaml", WRONG), (&other, RIGHT)],
        );
        assert_eq!(!found.is_empty(), is_reported, "{other}");
    }
}

#[test]
fn a_release_is_not_judged_for_what_it_lacks() {
    let options = "{{- if .Values.ha }}\n    high-availability.type: kubernetes\n    {{- end }}";
    let production = ("ibis/values-prod.yaml", "ha: true");
    assert_eq!(concise("HA003", options, "ha: false", &[production]), "");
}

#[test]
fn a_finding_in_a_template_names_each_release() {
    let options = "heartbeat.timeout: {{ if .Values.fast }}soon{{ else }}60000{{ end }}";
    let files = [
        ("ibis/values-dev.yaml", "fast: true"),
        ("ibis/values-prod.yaml", "fast: true"),
    ];
    let found = concise("KY004", options, "fast: false", &files);
    for name in ["dev", "prod"] {
        assert!(
            found.contains(&format!("error: with values-{name}.yaml, ")),
            "{found}"
        );
    }
}

#[test]
fn a_finding_is_not_repeated() {
    let files = [
        ("ibis/values-prod.yaml", RIGHT),
        ("ibis/values-dev.yaml", RIGHT),
    ];
    assert_eq!(
        places("KY004", "heartbeat.timeout: soon", RIGHT, &files),
        "ibis/templates/map.yaml:9:24"
    );

    let options = INSERTED.replace("options", "flinkConfiguration");
    let production = (
        "ibis/values-prod.yaml",
        "flinkConfiguration:\n  heartbeat.timeout: soon\n",
    );
    assert_eq!(
        places(
            "KY004",
            &options,
            "flinkConfiguration: {rest.port: 81}",
            &[production]
        ),
        "ibis/values-prod.yaml:2:22"
    );
}

#[test]
fn null_removes_a_default() {
    let options = "heartbeat.timeout: {{ if hasKey .Values.taskManager \"wait\" }}60000{{ else }}soon{{ end }}";
    let production = ("ibis/values-prod.yaml", "taskManager: {wait: null}");
    assert!(concise("KY004", options, RIGHT, &[production]).contains("`soon`"));
}

#[test]
fn a_subchart_gets_the_releases_of_the_outer_chart() {
    let template = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata:\n  flink-conf.yaml: |\n    jobmanager.rpc.port: {{ .Values.port }}\n";
    for is_enabled in [true, false] {
        let directory = repository(&[
            ("Chart.yaml", "name: shop"),
            ("values.yaml", "ibis: {port: 6123}"),
            (
                "values-prod.yaml",
                &format!("ibis: {{port: high, enabled: {is_enabled}}}"),
            ),
            ("charts/ibis/Chart.yaml", "name: ibis"),
            ("charts/ibis/templates/map.yaml", template),
        ]);
        let found = fctl(["validate", "-r", ".", "--format", "concise"])
            .dir(directory.path())
            .run()
            .stdout;
        assert_eq!(
            found.contains("values-prod.yaml:1:14: error"),
            is_enabled,
            "{found}"
        );
    }
}

#[test]
fn a_value_keeps_its_place_through_from_yaml() {
    let options = "{{- toYaml .Values.options | fromYaml | toYaml | nindent 4 }}";
    assert_eq!(
        places(
            "KY004",
            options,
            "options:\n  heartbeat.timeout: soon\n",
            &[]
        ),
        "ibis/values.yaml:2:22"
    );
}

#[test]
fn a_dashboard_does_not_stop_the_rendering() {
    let dashboard = (
        "ibis/templates/grafana.yaml",
        "kind: ConfigMap\ndata: {{ .Files.Get \"a.json\" }}",
    );
    assert_eq!(
        places("MA016", "", "size: {limits: {memory: 1Gi}}", &[dashboard]),
        "ibis/values.yaml:1:25"
    );
}

#[test]
fn an_empty_value_between_quotes_does_not_hide_an_open_quote() {
    let job = (
        "ibis/templates/job.yaml",
        "kind: Job\nargs: [\"sh]\nhost: \"{{ .Values.host }}\"\nport: 1\n",
    );
    assert!(places("CF021", "", "host: ''", &[job]).starts_with(job.0));
}
