//! Charts that fctl renders with the other values of their project.

use crate::chart_rendering::{INSERTED, concise, places};
use crate::given_files::repository;
use crate::support::fctl;

const TIMEOUT: &str = "heartbeat.timeout: {{ .Values.taskManager.wait }}";
const WITH_PORT: &str = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata:\n  flink-conf.yaml: |\n    jobmanager.rpc.port: {{ .Values.port }}\n";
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
    assert_eq!(found.matches("KY004").count(), 1, "{found}");
    assert!(
        found.contains("error: with values-dev.yaml or values-prod.yaml, "),
        "{found}"
    );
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
    for is_enabled in [true, false] {
        let directory = repository(&[
            ("Chart.yaml", "name: shop"),
            ("values.yaml", "ibis: {port: 6123}"),
            (
                "values-prod.yaml",
                &format!("ibis: {{port: high, enabled: {is_enabled}}}"),
            ),
            ("charts/ibis/Chart.yaml", "name: ibis"),
            ("charts/ibis/templates/map.yaml", WITH_PORT),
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

#[test]
fn an_ignore_comment_reaches_a_value_between_quotes() {
    let option = "heartbeat.timeout: \"{{ .Values.wait }}\"";
    assert_ne!(places("KY004", option, "wait: soon", &[]), "");
    assert_eq!(
        places("KY004", option, "wait: soon # fctl: ignore[KY004]", &[]),
        ""
    );
}

#[test]
fn a_comment_that_the_whole_release_can_need_is_not_unused() {
    let check = |rule: &str| {
        let values = format!(
            "flinkConfiguration:\n  high-availability.type: kubernetes # fctl: ignore[{rule}]\n"
        );
        places("CF014,HA003", "", "", &[("ibis/values-prod.yaml", &values)])
    };
    assert_eq!(check("HA003"), "");
    assert_eq!(check("HA03"), "ibis/values-prod.yaml:2:38");
}

/// The results are those of Helm 4.2.
#[test]
fn a_condition_or_a_tag_turns_a_subchart_off() {
    for (fields, is_on) in [
        ("condition: tags.down", false),
        ("condition: 'unset,tags.up,tags.down'", true),
        ("condition: tags.up, tags: [down]", true),
        ("tags: [down, unset]", false),
        ("tags: [down, up]", true),
    ] {
        let directory = repository(&[
            (
                "Chart.yaml",
                &format!("name: shop\ndependencies: [{{name: ibis, {fields}}}]"),
            ),
            ("values.yaml", "{ibis: {port: 6123}, tags: {}}"),
            (
                "values-prod.yaml",
                "{ibis: {port: high}, tags: {up: true, down: false}}",
            ),
            ("charts/ibis/Chart.yaml", "name: ibis"),
            ("charts/ibis/templates/map.yaml", WITH_PORT),
        ]);
        let found = fctl(["validate", "-r", "."])
            .dir(directory.path())
            .run()
            .stdout;
        assert_eq!(found.contains("KY004"), is_on, "{fields}: {found}");
    }
}

#[test]
fn a_template_can_include_those_of_a_library() {
    let libraries = [
        ("ibis/charts/a/Chart.yaml", "name: a\ntype: library"),
        ("ibis/charts/a/values.yaml", "wait: soon"),
        (
            "ibis/charts/a/templates/_all.tpl",
            r#"{{ define "wait" }}{{ .Values.a.wait }}{{ end }}{{ define "ibis.name" }}replaced{{ end }}"#,
        ),
        ("ibis/charts/b/Chart.yaml", "name: b\ntype: library"),
        (
            "ibis/charts/b/templates/_all.tpl",
            r#"{{ define "wait" }}late{{ end }}"#,
        ),
    ];
    let option = r#"heartbeat.timeout: {{ include "wait" . }}-{{ include "ibis.name" . }}"#;
    assert!(concise("KY004", option, "", &libraries).contains("`soon-release-name-ibis`"));
}

#[test]
fn a_release_beyond_the_limit_is_named() {
    let names: Vec<String> = (10..=30)
        .map(|number| format!("values-{number}.yaml"))
        .collect();
    let mut files: Vec<_> = names
        .iter()
        .map(|name| (name.as_str(), "port: 6123"))
        .collect();
    files.extend([
        ("Chart.yaml", "name: ibis"),
        ("templates/map.yaml", WITH_PORT),
    ]);

    let found = fctl(["validate", "-r", "."])
        .dir(repository(&files).path())
        .run()
        .stdout;
    assert!(
        found.contains("values-30.yaml (its chart has too many"),
        "{found}"
    );
}

#[test]
fn the_name_of_a_folder_does_not_make_values_a_template() {
    let template = WITH_PORT.replace("{{", "6{{");
    for (values, code) in [("port: x", 1), ("port: x # fctl: ignore[KY004]", 0)] {
        let directory = repository(&[
            ("helm-templates/Chart.yaml", "name: ibis"),
            ("helm-templates/values.yaml", values),
            ("helm-templates/templates/map.yaml", &template),
        ]);
        fctl(["validate", "-r", ".", "--select", "KY004"])
            .dir(directory.path())
            .run()
            .exits(code);
    }
}
