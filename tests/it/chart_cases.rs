//! Charts that Helm refuses, and correct ones that look like them. The oracle gives them to Helm.

pub(crate) const CHART: (&str, &str) = ("wren/Chart.yaml", "name: wren\nversion: 1.0.0\n");
pub(crate) const TEMPLATE: &str = "wren/templates/pod.yaml";

/// The files beside the template of each case.
pub(crate) const OTHER_FILES: [(&str, &str); 2] = [
    (
        "wren/templates/_helpers.tpl",
        "{{ define \"name\" }}{{ .Chart.Name }}{{ end }}",
    ),
    ("wren/values.yaml", "a: b\njobs: [{name: c}]"),
];

/// Actions for a comment of YAML, where their output does not matter.
const REFUSED_ACTIONS: [&str; 22] = [
    "{{ .Values.work-dir }}",
    "{{- $work-dir := 1 }}",
    "{{ (.Values.a-1) }}",
    "{{ if 1 }}{{ end-}}",
    "{{ \"a\"-}}",
    "{{ 1 - }}",
    "{{-if 1 }}{{ end }}",
    "{{ - if 1 }}{{ end }}",
    "{{/* a */-}}",
    "{{-/* a */}}",
    "{{ $labels.pod }}",
    "{{`{{ $value }}`}} {{ $labels.pod }}",
    "{{ if false }}{{ $value | quote }}{{ end }}",
    "{{ $bird := 1 }}{{ $other := $birds }}",
    "{{ include \"home\" . }}",
    "{{ range .Values.jobs }}{{ .Values.a }}{{ end }}",
    "{{ range .Values.jobs }}{{ if .Values.a }}{{ end }}{{ end }}",
    "{{ range .Values.jobs }}{{ if false }}{{ else if .Values.a }}{{ end }}{{ end }}",
    "{{ with .Values.a }}{{ .Release.Name }}{{ end }}",
    "set .Values.a {{/* or merge . */}}{{ with .Values.a }}{{ .Release.Name }}{{ end }}",
    "{{ required \"set a\" .Values.a }}{{ with .Values.a }}{{ .Release.Name }}{{ end }}",
    "{{ include \"name\" (dict \"root\" .) }}",
];

/// Helm refuses these only with the default values.
const ACTIONS_WITH_MISSING_MAP: [&str; 5] = [
    "{{ .Values.tuning.directory }}",
    "{{ $.Values.tuning.directory | default \"/\" }}",
    "{{ if .Values.tuning.enabled }}{{ end }}",
    "{{ index .Values.tuning \"rest.port\" | default 8081 }}",
    "{{ if (index $.Values.tuning \"rest.port\") }}{{ end }}",
];

const ACCEPTED_ACTIONS: [&str; 30] = [
    "{{ (.Values.tuning).directory }}",
    "{{ if and .Values.tuning .Values.tuning.enabled }}{{ end }}",
    "{{ and .Values.tuning (index .Values.tuning \"rest.port\") }}",
    "{{ index (.Values.tuning | default dict) \"rest.port\" }}",
    "{{ index .Values \"tuning\" }}",
    "{{ index .Values \"a .b-c\" }}",
    "{{/* {{ .Values.a-b }} */}}",
    "{{ `}} {{ .a-b ` | len }}",
    "{{ .Values.a }}-{{ .Values.b }}",
    "{{-1}}",
    "{{ -1 }}",
    "{{- 1 -}}",
    "{{- /* a- */ -}}",
    "{{ \"-\" }}",
    "{{ \"{{ $value }}\" }}",
    "{{`{{ $value }}`}}",
    "{{/* $value */}}",
    "{{ range $i,$v:=list 1 }}{{ $i }}{{ $v }}{{ end }}",
    "{{ $.Release.Name }} $HOME {{ print \"$a\" }}",
    "{{ range .Values.jobs }}{{ $.Values.a }}{{ .name }}{{ end }}",
    "{{ range .Values.jobs }}{{ (.Values).a }}{{ end }}",
    "{{ range .Values.jobs }}{{ and .b .Values.a }}{{ end }}",
    "{{ range .Values.jobs }}{{ $all := merge . $ }}{{ .Values.a }}{{ end }}",
    "{{ range .Values.jobs }}{{ $_ := set . \"Values\" $.Values }}{{ .Values.a }}{{ end }}",
    "{{ range .Values.none }}{{ .Values.a }}{{ end }}",
    "{{ include \"name\" (merge (dict \"a\" 1) .) }}",
    "{{ include \"name\" (dict \"Chart\" .Chart) }}",
    "{{ template \"name\" }}",
    "{{ $c := dict }}{{ range $c = list $ }}{{ end }}{{ $c.Values.a }}",
    "{{ range .Values.jobs }}{{ $all := merge (default dict .) $ }}{{ .Values.a }}{{ end }}",
];

/// A pod with these lines below its container.
pub(crate) fn pod(lines: &str) -> String {
    format!(
        "apiVersion: v1
kind: Pod
metadata:
  name: {{{{ .Release.Name }}}}
spec:
  containers:
    - name: jobmanager
      image: flink:1.20.1
      args: [jobmanager]
{lines}
"
    )
}

fn in_comment(actions: &str) -> String {
    pod(&format!("# {actions}"))
}

pub(crate) fn refused_templates() -> impl Iterator<Item = String> {
    let misplaced = ["\ttty: true", "        tty: true", "     tty: true"].map(pod);
    misplaced.into_iter().chain(REFUSED_ACTIONS.map(in_comment))
}

pub(crate) fn templates_with_missing_map() -> [String; 5] {
    ACTIONS_WITH_MISSING_MAP.map(in_comment)
}

pub(crate) fn accepted_templates() -> impl Iterator<Item = String> {
    let valid = [
        pod("      tty: true"),
        pod("{{- if .Values.terminal }}\n\ttty: true\n{{- end }}"),
        format!("  {}", pod("")),
        format!("{}---{}", pod(""), pod("")),
    ];
    valid.into_iter().chain(ACCEPTED_ACTIONS.map(in_comment))
}
