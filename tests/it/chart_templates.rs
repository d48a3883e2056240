//! What fctl checks in a template that it cannot render, because it needs a library chart.

use crate::circumstances::{findings_of, severities};
use crate::given_files::repository;
use crate::support::fctl;

const CHART: (&str, &str) = ("otter/Chart.yaml", "name: otter\n");

const VALUES: (&str, &str) = (
    "otter/values.yaml",
    "memory: 2Gi\nha: false\nimage: flink\ntag: latest\nlogin: hush-values\n",
);

const MAP: &str = "otter/templates/map.yaml";

const SIZE: &str = "jobmanager.memory.process.size: {{ .Values.memory }}";

fn template(options: &str) -> String {
    let head = "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: {{ include \"library.name\" . }}-otter\n";
    let lines = options.replace('\n', "\n    ");
    format!(
        "{head}data:\n  flink-conf.yaml: |\n    {lines}\n  other.yaml: |\n    rest.port: none\n"
    )
}

#[test]
fn literal_lines_and_plain_values_are_checked() {
    let found = findings_of("KY004", &[CHART, VALUES, (MAP, &template(SIZE))]);
    assert!(
        found.len() == 1 && found[0].starts_with("error: `2Gi`"),
        "{found:?}"
    );

    let text = template("taskmanager.host: 0.0.0.0");
    assert_eq!(severities("MA001", &[CHART, (MAP, &text)]), "warning");
}

#[test]
fn nothing_is_claimed_about_unknown_lines() {
    for (rule, options) in [
        (
            "KY004",
            "jobmanager.memory.process.size: {{ .Values.memory | lower }}",
        ),
        ("KY004", "{{- if .Values.ha }}\nrest.port: none\n{{- end }}"),
        (
            "KY004",
            "{{- if eq .Values.a 1 }}\nrest.port: none\n{{- end }}",
        ),
        (
            "KY004",
            "rest.port: none\nrest.port: {{ include \"port\" . }}",
        ),
        (
            "HA003",
            "high-availability: zookeeper\n{{- include \"more\" . | nindent 4 }}",
        ),
        (
            "HA001",
            "high-availability: {{ .Values.mode }}\nhigh-availability.storageDir: s3://otter/ha",
        ),
        ("KY006", "s3.secret-key: {{ .Values.login }}"),
    ] {
        let files = [CHART, VALUES, (MAP, &template(options))];
        assert_eq!(severities(rule, &files), "", "{options}");
    }
}

#[test]
fn the_values_of_a_subchart_are_not_known() {
    let text = template(SIZE);
    let files = [
        ("Chart.yaml", "name: outer\n"),
        ("charts/otter/Chart.yaml", CHART.1),
        ("charts/otter/values.yaml", VALUES.1),
        ("charts/otter/templates/map.yaml", &text),
    ];
    assert_eq!(severities("KY004", &files), "");
}

#[test]
fn the_image_of_another_template_names_the_version() {
    let text = template("rest.port: 8081");
    let pods = "      - image: \"{{ .Values.image }}:{{ .Values.tag }}\"\n";
    let with_unknown = format!("{pods}      - image: {{{{ include \"image\" . }}}}\n");
    for (pods, expected) in [(pods, "warning"), (&with_unknown, "")] {
        let files = [
            CHART,
            VALUES,
            (MAP, &text),
            ("otter/templates/pods.yaml", pods),
        ];
        assert_eq!(severities("CF013", &files), expected, "{pods}");
    }
}

#[test]
fn a_template_is_not_changed_and_shows_no_secret() {
    let text = template(
        "s3.secret-key: hush-{{ .Release.Name }}\nrest.prot: 8082\ns3.access-key: {{ .Values.login }}",
    );
    let directory = repository(&[CHART, VALUES, (MAP, &text)]);
    let args = ["validate", "-r", ".", "-v", "--fix", "--unsafe-fixes"];
    let run = fctl(args).dir(directory.path()).run();

    assert!(
        run.stdout.contains("KY001") && run.stdout.contains("checked only in part"),
        "{run:#?}"
    );
    assert!(!run.stdout.contains("hush"), "{run:#?}");
    let after = std::fs::read_to_string(directory.path().join(MAP)).expect("the template");
    assert_eq!(after, text);
}

#[test]
fn a_chart_that_cannot_enable_a_plugin() {
    let map = template("state.checkpoints.dir: s3://otter/checkpoints");
    for (pod, expected) in [
        ("image: flink:1.20.1\n", "warning"),
        ("image: example/flink:1.20.1\n", ""),
        ("image: flink:1.20.1\nname: ENABLE_BUILT_IN_PLUGINS\n", ""),
        ("image: flink:1.20.1\n{{- toYaml .Values.extraEnvs }}\n", ""),
    ] {
        let files = [CHART, (MAP, &map), ("otter/templates/pod.yaml", pod)];
        assert_eq!(severities("XF004", &files), expected, "{pod}");
    }
}
