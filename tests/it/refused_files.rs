//! Charts and compose files that Helm and Docker Compose refuse. `tests/oracle/helm.rs` and
//! `tests/oracle/compose_refusals.rs` give such files to these programs.

use crate::chart_cases::{
    CHART, OTHER_FILES, TEMPLATE, accepted_templates, pod, refused_templates,
    templates_with_missing_map,
};
use crate::field_samples::severities;
use crate::given_files::{repository, validate};
use crate::hidden_faults::{GIT, cluster, in_compose, with_options};
use crate::plain_pods::findings;
use crate::support::fctl;
use serde_json::Value;

const NONE: [&str; 0] = [];

fn in_chart(template: &str, others: &[(&str, &str)]) -> Vec<String> {
    severities("CF021", &[&[CHART, (TEMPLATE, template)], others].concat())
}

/// The first finding if the user names the template.
fn first_finding(template: &str, others: &[(&str, &str)]) -> Value {
    let directory = repository(&[&[CHART, (TEMPLATE, template)], others].concat());
    validate(directory.path(), &[TEMPLATE]).json()["diagnostics"][0].clone()
}

#[test]
fn only_the_charts_that_helm_refuses_have_a_finding() {
    for template in refused_templates() {
        assert_eq!(in_chart(&template, &OTHER_FILES), ["error"], "{template}");
    }

    // fctl must see a whole repository to know that no other file has the map.
    let others = [&OTHER_FILES[..], &[GIT]].concat();
    for template in templates_with_missing_map() {
        assert_eq!(in_chart(&template, &others), ["warning"], "{template}");
    }
    for template in accepted_templates() {
        assert_eq!(in_chart(&template, &others), NONE, "{template}");
    }
}

#[test]
fn a_template_writes_invalid_yaml() {
    let finding = first_finding(&pod("\ttty: true"), &[]);
    assert_eq!(finding["location"]["line"], 10);
    assert_eq!(
        finding["message"],
        "with the default values, Helm refuses this YAML: found a tab, but YAML allows only spaces here"
    );
}

#[test]
fn an_empty_value_can_be_filled_in() {
    let template = pod("      env:\n{{ toYaml .Values.env | indent 8 }}\n        - name: A");
    assert_eq!(
        in_chart(&template, &[("wren/values.yaml", "env: []")]),
        NONE
    );
}

#[test]
fn a_template_includes_an_undefined_one() {
    let template = pod("      workingDir: {{ include \"wren.home\" . }}");
    assert_eq!(in_chart(&template, &[]), ["error"]);
    let second = ("wren/templates/second.yaml", template.as_str());
    assert_eq!(in_chart(&template, &[second]), ["error"]);

    let definition = "{{ define \"wren.home\" }}/opt{{ end }}";
    for other in [
        ("wren/templates/_helpers.tpl", definition),
        ("nest/templates/_helpers.tpl", definition),
        ("wren/charts/common-1.0.0.tgz", ""),
        (
            "nest/Chart.yaml",
            "dependencies: [{repository: file://../wren}]",
        ),
        ("wren/requirements.yaml", "dependencies: [{name: common}]"),
    ] {
        assert_eq!(in_chart(&template, &[other]), NONE, "{}", other.0);
    }
}

#[test]
fn only_a_value_can_be_read_with_index() {
    let advises_index = |action: &str| {
        let finding = first_finding(&pod(&format!("      workingDir: /a{action}")), &[]);
        finding["help"]
            .as_str()
            .expect("a text")
            .contains("`(index ")
    };
    assert!(advises_index("{{ .Values.work-dir }}"));
    assert!(advises_index("{{ $.Values.work-dir }}"));
    assert!(!advises_index("{{ $work-dir := 1 }}"));
}

#[test]
fn an_invalid_compose_file_only_builds_flink() {
    let compose = "services:\n  flink:\n    build: .\n    user: ***\n";
    assert_eq!(in_compose("CF021", compose, &[]), ["error"]);
    assert_eq!(
        in_compose("CF021", &compose.replace("flink", "web"), &[]),
        NONE
    );
}

/// The findings for a compose file with another service, which has this entry in `environment`.
fn with_variable(entry: &str) -> Vec<String> {
    let flink = with_options("", "");
    let compose = format!("{flink}  board: {{image: board, environment: ['{entry}']}}\n");
    in_compose("MA020", &compose, &[])
}

#[test]
fn a_variable_has_a_wrong_syntax() {
    for entry in [
        "A = b",
        "A=${PORT:80}",
        "A=${JAR%.jar}",
        "A=${B:-c}${DAY:0:3}",
    ] {
        assert_eq!(with_variable(entry), ["error"], "{entry}");
    }
    for entry in [
        "A=b = c",
        "A=${PORT:-80}",
        "A=${PORT:?unset}",
        "A=${URL:-http://b/#c}",
        "A=$${PORT:80}",
        "A=${project.version}",
    ] {
        assert_eq!(with_variable(entry), NONE, "{entry}");
    }
}

#[test]
fn one_fault_of_a_compose_file_does_not_hide_another() {
    let compose = with_options("", "ports: ['8081:8081']\ndepends_on: [broker]");
    assert_eq!(in_compose("MA020", &compose, &[]), ["error", "warning"]);
}

#[test]
fn a_patch_release_does_not_exist() {
    let check = |tag| in_compose("MA020", &with_options("", "").replace("1.18.1", tag), &[]);
    assert_eq!(check("1.18.3-java11"), ["error"]);
    assert_eq!(check("1.18.0"), NONE);
    assert_eq!(check("1.20.9"), NONE);
}

#[test]
fn the_context_of_a_build_can_begin_at_the_root() {
    let compose = with_options("", "").replace("image: flink:1.18.1", "build: stream/flink");
    let check = |dockerfile| {
        let files = [
            ("stream/compose.yaml", compose.as_str()),
            (dockerfile, "FROM flink:1.18.1"),
            GIT,
        ];
        severities("MA020", &files)
    };
    assert_eq!(check("stream/flink/Dockerfile"), NONE);
    assert_eq!(check("other/Dockerfile"), ["error"]);
}

#[test]
fn a_sentence_merges_no_files() {
    let compose = cluster("");
    let with_page = |text| in_compose("XF009", &compose, &[("README.md", text)]);
    assert_eq!(with_page("The files include:\n- compose.yaml"), ["error"]);
    assert_eq!(
        with_page("```\ninclude:\n  - path: [compose.yaml, more.yaml]\n```"),
        NONE
    );
}

#[test]
fn a_finding_in_a_helper_names_the_template() {
    let helper = "{{ define \"wren.name\" }}Big_Wren{{ end }}";
    let template = pod("").replace(".Release.Name", "include \"wren.name\" .");
    let finding = first_finding(&template, &[("wren/templates/_a.tpl", helper)]);
    assert_eq!(finding["location"]["path"], "wren/templates/_a.tpl");
    assert_eq!(finding["related"][0]["path"], TEMPLATE);
    assert_eq!(finding["related"][0]["line"], 4);
}

#[test]
fn a_size_for_kubernetes_is_converted_in_the_template() {
    let check = |filter: &str| {
        let template = format!(
            "apiVersion: v1\nkind: ConfigMap\nmetadata: {{name: wren}}\ndata:\n  config.yaml: |
    jobmanager.memory.process.size: {{{{ .Values.limit{filter} }}}}
    taskmanager.memory.process.size: 2g\n"
        );
        first_finding(&template, &[("wren/values.yaml", "limit: 2Gi")])
    };

    let advice = " | trimSuffix \"i\"";
    let help = check("")["help"].as_str().expect("a text").to_owned();
    assert!(help.contains(advice.trim()), "{help}");
    assert_eq!(check(advice), Value::Null);
}

/// Flink refuses all of these in its own `config.yaml`.
#[test]
fn a_tab_is_only_refused_as_indentation() {
    let check = |lines: &str| {
        let compose = format!("{}x-a:{lines}\n", with_options("", ""));
        in_compose("CF021", &compose, &[])
    };
    for lines in [
        "\t\n  b: c",
        "\tb",
        " 'b'\t# c",
        " 'b'\n# c\n\t# d",
        r#" "it\'s""#,
        " [b,\tc]",
        " |\t\n  b",
        " !!str\tb",
        " {\n\tb: c\n }",
        " b\n  \t\nx-c: d",
        " &flink.common b\nx-c: *flink.common",
    ] {
        assert_eq!(check(lines), NONE, "{lines}");
    }
    for lines in ["\n-\tb", "\n\tb: c", " b\n\t\nx-c: d", " 'b'\n  \t\nx-c: d"] {
        assert_eq!(check(lines), ["error"], "{lines}");
    }
}

#[test]
fn a_placeholder_in_the_values_is_no_fault_of_the_template() {
    let values = [("wren/values.yaml", "home: '[your-home]'\nhelper: ''")];
    for line in ["{{ .Values.home }}/flink", "{{ include .Values.helper . }}"] {
        let template = pod(&format!("      workingDir: {line}"));
        assert_eq!(in_chart(&template, &values), NONE, "{line}");
    }
}

#[test]
fn the_lines_around_a_refused_place_show_no_secret() {
    let variable =
        pod("      env:\n        - name: API_TOKEN\n          value: hushhush\n\ttty: true");
    let secret = "kind: Secret\nstringData:\n  a: hushhush\n  b: {{ include \"none\" . }}\n  c: |\n    hushhush\n";
    let valid = pod("");
    let in_block = variable.replace("value: ", "value: |\n\n            ");
    for text in [&variable, &in_block, secret] {
        let directory = repository(&[CHART, (TEMPLATE, &valid), ("wren/templates/b.yaml", text)]);
        let command = fctl(["validate", "-r", "."]).dir(directory.path());
        let report = command.run().stdout;
        assert!(
            report.contains("[CF021]") && !report.contains("hush"),
            "{report}"
        );
    }
}

/// Flink accepts 50 of them in its own `config.yaml`.
#[test]
fn a_compose_file_can_have_many_aliases() {
    let services: String = (0..60)
        .map(|n| format!("  s{n}: {{<<: *common}}\n"))
        .collect();
    let compose = format!(
        "x-a: &common {{image: a}}\n{}{services}",
        with_options("", "")
    );
    assert_eq!(in_compose("CF021", &compose, &[]), NONE);
    let with_mistake = compose.replace("command: taskmanager", "command: task-manager");
    assert_eq!(in_compose("MA017", &with_mistake, &[]), ["error"]);

    // fctl leaves this one out.
    let too_many = format!("{compose}x-b: [{}]\n", "{<<: *common}, ".repeat(5_000));
    assert_eq!(in_compose("CF021", &too_many, &[]), NONE);
}

#[test]
fn only_docker_compose_accepts_the_remains_of_a_wrong_encoding() {
    const COMMENT: &str = "# itâ\u{80}\u{99}s\n";
    assert_eq!(
        in_compose("CF021", &(with_options("", "") + COMMENT), &[]),
        NONE
    );
    assert_eq!(
        in_chart(&pod(&format!("{COMMENT}      tty: true")), &[]),
        ["error"]
    );
}

#[test]
fn an_invalid_file_has_no_flink_version() {
    let directory = repository(&[("compose.yaml", &with_options("", "tty: a: b"))]);
    let command = fctl(["validate", "-r", "-v", "."]).dir(directory.path());
    let report = command.run().stdout;
    assert!(
        report.contains("[CF021]") && !report.contains("Flink 1.20"),
        "{report}"
    );
}

#[test]
fn the_values_depend_on_the_name_of_the_release() {
    let config_map = "kind: ConfigMap\ndata:\n  a: |\n    text\n{{ index .Values .Release.Name | toYaml | indent 2 }}\n  b: text\n";
    let others = [
        ("wren/templates/map.yaml", config_map),
        ("wren/values.yaml", "orders: {c: text}"),
    ];
    assert_eq!(in_chart(&pod(""), &others), NONE);
}

#[test]
fn the_user_of_a_chart_adds_the_job() {
    let template = "apiVersion: flink.apache.org/v1beta1\nkind: FlinkDeployment\nmetadata: {name: wren}\nspec:\n  \
        flinkVersion: v1_20\n  flinkConfiguration: {a.b: c}\n  serviceAccount: flink\n  jobManager: {resource: {memory: 2g}}\n  \
        taskManager: {resource: {memory: 2g}}\n  job: {{- toYaml .Values.job | nindent 4 }}\n";
    assert_eq!(severities("KY013", &[CHART, (TEMPLATE, template)]), NONE);
}

#[test]
fn the_undeclared_variable_is_marked() {
    let finding = first_finding(&pod("{{ $ab := 1 }}\n{{ print $ab $a }}"), &[]);
    assert_eq!(finding["location"]["column"], 14);
    assert!(!finding["message"].to_string().contains("$a"));

    let finding = first_finding(&pod("{{ $a.name }}"), &[]);
    assert_eq!(
        finding["message"],
        "the template does not declare `$a`: Helm refuses the chart"
    );
}

#[test]
fn an_empty_entry_of_ports_is_deleted() {
    let text = crate::setup_faults::cluster("ports:\n      - '8081:8081'\n      -");
    let found = findings(&[("compose.yaml", &text)]);
    assert!(found.contains("delete this empty entry"), "{found}");
}
