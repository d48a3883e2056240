//! The objects in the templates of a chart, and what they say about its values.

use crate::field_samples::severities;

const CHART: (&str, &str) = ("heron/Chart.yaml", "name: heron\n");

const DEPLOYMENT: &str = r#"{{- if .Values.enabled }}
{{- $name := include "name" . }}
apiVersion: flink.apache.org/v1beta1
kind: FlinkDeployment
metadata:
  name: {{ $name }}-job
  labels:
    {{- include "labels" . | nindent 4 }}
spec:
  image: {{ include "image" . }}
  flinkVersion: {{ .Values.version }}
  serviceAccount: {{ $name }}
  jobManager:
    resource:
      memory: {{ .Values.memory }}
  taskManager:
    resource:
      memory: {{ include "memory" . }}
  flinkConfiguration:
    taskmanager.memory.process.size: 2Gi
    execution.checkpointing.interval: {{ .Values.interval | quote }}
    state.checkpoints.dir: file:///data/checkpoints
MORE
{{- end }}
"#;

const VALUES: &str = "enabled: true\nversion: v1_20\nmemory: 2Gi\ninterval: 1 min\n";

fn of_chart(rule: &str, values: &str, template: &str) -> String {
    let files = [
        CHART,
        ("heron/values.yaml", values),
        ("heron/templates/job.yaml", template),
    ];
    severities(rule, &files).join(",")
}

#[test]
fn a_templated_flink_deployment_has_the_default_values() {
    let template = DEPLOYMENT.replace("MORE", "");
    for (rule, from, to, expected) in [
        ("KY004", "1 min", "often", "error"),
        ("KY009", "v1_20", "v1.20", "error"),
        ("KY009", "2Gi", "1.5Gi", "error"),
        ("HA007", "", "", "error"),
        ("HA007", "true", "false", ""),
        ("KY004", "interval", "unused", ""),
        ("KY009", "version", "unused", ""),
    ] {
        let values = VALUES.replace(from, to);
        assert_eq!(of_chart(rule, &values, &template), expected, "{rule} {to}");
    }
    for rule in ["KY004", "KY008", "KY009", "KY013", "KY014", "HA022"] {
        assert_eq!(of_chart(rule, VALUES, &template), "", "{rule}");
    }
}

#[test]
fn unknown_lines_can_mount_a_volume_or_replace_an_option() {
    let pod =
        "  podTemplate:\n    spec:\n      containers:\n        - name: flink-main-container\n";
    let values = format!("{VALUES}more:\n  state.checkpoints.dir: s3://heron\n");
    for (more, expected) in [
        (
            format!("{pod}          env:\n            {{{{- toYaml .Values.env | nindent 12 }}}}"),
            "error",
        ),
        (
            format!("{pod}          {{{{- toYaml .Values.main | nindent 10 }}}}"),
            "",
        ),
        (
            format!("{pod}          volumeMounts: {{{{ toJson .Values.mounts }}}}"),
            "",
        ),
        ("  podTemplate: {{ .Values.pod }}".to_owned(), ""),
        ("  {{- include \"pod\" . | nindent 2 }}".to_owned(), ""),
        ("    {{- toYaml .Values.more | nindent 4 }}".to_owned(), ""),
    ] {
        let template = DEPLOYMENT.replace("MORE", &more);
        assert_eq!(of_chart("HA007", &values, &template), expected, "{more}");
    }
}

const PODS: &str = r#"apiVersion: apps/v1beta2
kind: Deployment
metadata:
  name: {{ include "name" . }}-jobmanager
spec:
  template:
    spec:
      containers:
        - name: main
          image: {{ .Values.image }}
          env:
            {{- toYaml .Values.env | nindent 12 }}
          volumeMounts:
            - name: settings
              mountPath: /opt/flink/conf
"#;

#[test]
fn a_removed_api_version_counts_outside_of_conditions() {
    let conditional = PODS.replace(
        "apiVersion: apps/v1beta2",
        "{{- if semverCompare \"<1.9\" $version }}\napiVersion: apps/v1beta2\n{{- else }}\napiVersion: apps/v1\n{{- end }}",
    );
    assert_eq!(of_chart("MA021", "image: flink:1.20\n", PODS), "error");
    assert_eq!(of_chart("MA021", "", PODS), "error");
    assert_eq!(of_chart("MA021", "image: nginx\n", PODS), "");
    assert_eq!(of_chart("MA021", "image: flink:1.20\n", &conditional), "");
}

#[test]
fn a_chart_that_cannot_mount_the_storage_directory() {
    let values = "options: |\n  high-availability.type: kubernetes\n  high-availability.storageDir: /data/ha\n  jobmanager.rpc.port: 6123\n";
    for (more, expected) in [
        ("", "warning"),
        (
            "            - name: ha\n              mountPath: /data\n",
            "info",
        ),
        (
            "            - name: ha\n              mountPath: /database\n",
            "warning",
        ),
        (
            "            - name: ha\n              mountPath: {{ .Values.path }}\n",
            "info",
        ),
        ("            - {name: ha, mountPath: /data}\n", "info"),
        (
            "            {{- toYaml .Values.mounts | nindent 12 }}\n",
            "info",
        ),
        ("{{ include \"more\" . }}\n", "info"),
    ] {
        let template = format!("{PODS}{more}");
        assert_eq!(of_chart("HA007", values, &template), expected, "{more}");
    }
    assert_eq!(of_chart("HA007", values, "{{ include \"all\" . }}"), "info");
}

#[test]
fn the_memory_of_a_template_replaces_the_option_in_the_values() {
    let values = "flinkConfiguration:\n  taskmanager.memory.process.size: 2Gi\n";
    let template = DEPLOYMENT.replace(
        "MORE",
        "    {{- toYaml .Values.flinkConfiguration | nindent 4 }}",
    );
    assert_eq!(of_chart("KY004", values, &template), "");

    let without_size = template.replace("memory: {{ include \"memory\" . }}", "cpu: 1");
    assert_eq!(of_chart("KY004", values, &without_size), "error");
}

#[test]
fn nothing_is_claimed_about_an_unknown_value() {
    let values = format!("{VALUES}url: https://me:hush@example.org/\n");
    let autoscaler = "    job.autoscaler.enabled: \"true\"\n    jobmanager.scheduler: {{ $scheduler }}\n  job:\n    parallelism: 1";
    for (rule, more) in [
        ("KY004", "    rest.port: |\n      a: {{ $port }}"),
        ("KY006", "    s3.endpoint: {{ .Values.url }}"),
        ("HA027", autoscaler),
    ] {
        let template = DEPLOYMENT.replace("MORE", more);
        let found = of_chart(rule, &values, &template).replace("info", "");
        assert_eq!(found, "", "{more}");
    }
}

#[test]
fn a_value_that_helm_prints_in_another_way_is_unknown() {
    let template = DEPLOYMENT.replace("MORE", "");
    for value in ["1_000", "0b11", "\"a\\tb\""] {
        let values = VALUES.replace("1 min", value);
        assert_eq!(of_chart("KY004", &values, &template), "", "{value}");
    }
}

#[test]
fn an_option_is_only_missing_if_no_values_can_add_it() {
    let template = DEPLOYMENT
        .replace("{{ include \"image\" . }}", "flink:1.20.1")
        .replace("{{ include \"memory\" . }}", "2g")
        .replace("serviceAccount: {{ $name }}", "serviceAccount: flink")
        .replace("    state.checkpoints.dir: file:///data/checkpoints\n", "");
    let turned_off = "{{- if .Values.saves }}\n    state.checkpoints.dir: s3://a/b\n{{- end }}";

    for (more_lines, more_values, expected) in [
        ("", "", "warning"),
        ("", "operator: {defaultConfiguration: {}}\n", ""),
        (turned_off, "saves: false\n", ""),
        ("    {{- toYaml .Values.options | nindent 4 }}", "", ""),
        ("    state.checkpoints.dir: {{ .Values.directory }}", "", ""),
    ] {
        let values = format!("{VALUES}{more_values}");
        let template = template.replace("MORE", more_lines);
        let found = of_chart("CP001", &values, &template);
        assert_eq!(found, expected, "{more_lines}{more_values}");
    }
}
