//! Charts that fctl renders with their default values.

use crate::circumstances::{findings_of, severities};
use crate::given_files::repository;
use crate::support::fctl;

const CHART: (&str, &str) = ("ibis/Chart.yaml", "name: ibis\nappVersion: 1.20\n");

const HELPERS: (&str, &str) = (
    "ibis/templates/_helpers.tpl",
    r#"{{- define "ibis.name" -}}
{{ printf "%s-%s" .Release.Name (default .Chart.Name .Values.nameOverride) | trunc 63 }}
{{- end }}"#,
);

const CONFIG_MAP: &str = r#"apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "ibis.name" . }}
data:
  config.yaml: |
    jobmanager.memory.process.size: 1600m
    taskmanager.memory.process.size: 1728m
    OPTIONS
"#;

const PODS: (&str, &str) = (
    "ibis/templates/pods.yaml",
    r#"apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ include "ibis.name" . }}-jobmanager
spec:
  selector: {matchLabels: {app: ibis}}
  template:
    metadata: {labels: {app: ibis}}
    spec:
      containers:
        - name: flink
          image: flink:{{ .Chart.AppVersion }}
          args: [jobmanager]
          {{- with .Values.size }}
          resources: {{- toYaml . | nindent 12 }}
          {{- end }}
          volumeMounts: [{name: config, mountPath: /opt/flink/conf}]
      volumes:
        - name: config
          configMap: {name: {{ include "ibis.name" . | quote }}}
"#,
);

/// What `--format concise` prints for one rule.
pub(crate) fn concise(rule: &str, options: &str, values: &str, others: &[(&str, &str)]) -> String {
    let map = CONFIG_MAP.replace("OPTIONS", options);
    let own = [
        ("ibis/values.yaml", values),
        ("ibis/templates/map.yaml", &map),
    ];
    let directory = repository(&[&[CHART, HELPERS, PODS], &own[..], others].concat());
    let args = [
        "validate", "-r", ".", "--format", "concise", "--select", rule,
    ];
    fctl(args).dir(directory.path()).run().stdout
}

pub(crate) fn places(rule: &str, options: &str, values: &str, others: &[(&str, &str)]) -> String {
    let output = concise(rule, options, values, others);
    let places = output.lines().filter_map(|line| line.split(": ").next());
    places.collect::<Vec<_>>().join(" ")
}

pub(crate) const INSERTED: &str = "{{- toYaml .Values.options | nindent 4 }}";
const LOOP: &str = "{{- range $k, $v := .Values.options }}\n    {{ $k }}: {{ $v }}\n    {{- end }}";

#[test]
fn a_finding_is_reported_once_where_its_text_stands() {
    let map = "options:\n  rest.port: 8081\n  heartbeat.timeout: soon\n";
    let text = "text: |\n  rest.port: {{ .Values.port }}\n  heartbeat.timeout: soon\nport: 81\n";
    for (options, values, expected) in [
        (INSERTED, map, "ibis/values.yaml:3:22"),
        (LOOP, map, "ibis/values.yaml:3:22"),
        (
            "{{- tpl .Values.text . | nindent 4 }}",
            text,
            "ibis/values.yaml:3:22",
        ),
        (
            "heartbeat.timeout: {{ .Values.a }}",
            "a: soon",
            "ibis/values.yaml:1:4",
        ),
        (
            "heartbeat.timeout: soon",
            "",
            "ibis/templates/map.yaml:9:24",
        ),
    ] {
        assert_eq!(places("KY004", options, values, &[]), expected, "{options}");
    }
}

#[test]
fn the_pods_of_another_template_count() {
    let limit = "size:\n  limits:\n    memory: 1Gi\n";
    assert_eq!(places("MA016", "", limit, &[]), "ibis/values.yaml:3:13");

    let found = concise("HA007", "state.checkpoints.dir: file:///data", "", &[]);
    assert!(found.contains("map.yaml:9:28: error:"), "{found}");
}

#[test]
fn a_container_with_a_script_of_its_own_has_volumes_and_limits() {
    let pods = PODS.1.replace("name: flink", "name: jobmanager");
    let pods = pods.replace(
        "args: [jobmanager]",
        "command: [bash, -c, ./prepare && ./start]",
    );
    let limit = "size:\n  limits:\n    memory: 1Gi\n";
    assert_eq!(
        places("MA016", "", limit, &[(PODS.0, &pods)]),
        "ibis/values.yaml:3:13"
    );

    let with_claim = pods.replace(
        "volumeMounts: [",
        "volumeMounts: [{name: data, mountPath: /data}, ",
    );
    let with_standby = with_claim.replace("  template:", "  replicas: 2\n  template:");
    for (pods, is_reported) in [(&pods, true), (&with_claim, false), (&with_standby, true)] {
        let found = concise(
            "HA007",
            "state.checkpoints.dir: file:///data",
            "",
            &[(PODS.0, pods)],
        );
        assert_eq!(found.contains("warning"), is_reported, "{pods}{found}");
    }
}

/// The expected texts are those of Helm 4.2.
#[test]
fn actions_print_what_helm_prints() {
    let values = "big: 3600000\nold: 1.20\nup: yes\nnames: [a, b]\nmap: {x: 1}\nnone: ''\n";
    for (action, expected) in [
        (
            "{{ .Values.big }}/{{ int .Values.big }}/{{ .Values.old }}",
            "3.6e+06/3600000/1.2",
        ),
        ("{{ .Values.none | default \"q\" | upper }}", "Q"),
        (
            "{{ if not .Values.up }}a{{ else if eq .Values.map.x 1.0 }}b{{ else }}c{{ end }}",
            "b",
        ),
        (
            "{{ range $i, $n := .Values.names }}{{ $i }}{{ $n }}{{ end }}",
            "0a1b",
        ),
        (
            "{{ $a := 1 }}{{ with .Values.map }}{{ $a = .x }}{{ end }}{{ mul $a 7 }}x",
            "7x",
        ),
        (
            "a {{- /* }} */ -}} b{{ join \"+\" .Values.names }}",
            "aba+b",
        ),
        ("{{ (merge (dict \"x\" \"k\") .Values.map).x }}", "k"),
        (
            "{{ (toYaml .Values.map | fromYaml).x }}{{ (toJson .Values | fromJson).up }}",
            "1true",
        ),
        (
            "{{ dig \"map\" \"y\" \"d\" (dict \"map\" .Values.map) }}{{ dig \"x\" 2 .Values.map }}",
            "d1",
        ),
        ("{{ pluck \"x\" dict .Values.map | first }}", "1"),
        ("{{ or .Values.none (index .Values.names 1) }}", "b"),
        ("{{ (merge (dict \"x\" false) .Values.map).x }}", "1"),
        ("{{ semverCompare \">=1.19\" \"1.20.1-java17\" }}", "false"),
        ("{{ eq (toString .Values.missing) \"<nil>\" }}", "true"),
        ("{{ base \"a/b/\" }}{{ print 1 2 }}", "b1 2"),
        (
            "{{ len (merge (dict \"a\" nil) (dict \"b\" nil) .Values.map) }}",
            "2",
        ),
        ("{{ get .Values.map \"y\" | quote | len }}", "2"),
        ("{{ cat .Values.missing \"a\" }}", "a"),
    ] {
        let found = concise(
            "KY004",
            &format!("parallelism.default: x{action}"),
            values,
            &[],
        );
        assert!(
            found.contains(&format!("`x{expected}`")),
            "{action}: {found}"
        );
    }
}

#[test]
fn a_default_that_users_replace_is_no_finding() {
    let option = "heartbeat.timeout: {{ .Values.a }}";
    for values in ["a: ''", "a:", "a: <time>", "a: CHANGE_ME"] {
        assert_eq!(places("KY004", option, values, &[]), "", "{values}");
    }
    for action in [
        "toString .Values.b",
        "print .Values.b \"s\"",
        "toString .Values.b | upper",
        "toString .Values.b | toJson",
        "trunc 3 .Values.a",
    ] {
        let option = format!("heartbeat.timeout: {{{{ {action} }}}}");
        assert_eq!(places("KY004", &option, "a: <time>", &[]), "", "{action}");
    }
    let production = [("envs/values-prod.yaml", "a: 1 min")];
    assert_eq!(places("KY004", option, "a: soon", &production), "");

    let ignored = "options:\n  heartbeat.timeout: soon # fctl: ignore[KY004]\n";
    assert_eq!(places("KY004", INSERTED, ignored, &[]), "");
}

#[test]
fn an_option_is_missing_unless_users_are_meant_to_add_it() {
    let interval = "execution.checkpointing.interval: {{ .Values.every }}";
    let values = "every: 1 min\noptions: {}\n";
    assert_ne!(places("CP001", interval, values, &[]), "");

    assert_eq!(
        places("CP001", &format!("{interval}\n    {LOOP}"), values, &[]),
        ""
    );
    let of_other_chart = [("kafka-values.yaml", "{every: day, brokers: 3, topics: 9}")];
    assert_ne!(places("CP001", interval, values, &of_other_chart), "");
    let production = [("ibis/prod.yaml", "options: {a: b}")];
    assert_eq!(places("CP001", interval, values, &production), "");
}

#[test]
fn a_value_that_becomes_a_secret_is_not_shown() {
    let map = CONFIG_MAP.replace("OPTIONS", "s3.secret-key: {{ .Values.login }}\n    rest.port: {{ .Values.password }}\n    heartbeat.timeout: {{ .Values.a }}");
    let values = (
        "ibis/values.yaml",
        "{login: hush-4711-x, a: soon, password: hush-0815}",
    );
    let directory = repository(&[CHART, HELPERS, values, ("ibis/templates/map.yaml", &map)]);
    let run = fctl(["validate", "-r", ".", "-v"])
        .dir(directory.path())
        .run();
    assert!(
        run.stdout.contains("KY004") && !run.stdout.contains("hush"),
        "{run:#?}"
    );
}

#[test]
fn a_chart_that_is_off_is_checked_as_if_it_were_on() {
    let template = "{{- if .Values.job.enabled }}\napiVersion: flink.apache.org/v1beta1\nkind: FlinkDeployment\nmetadata: {name: ibis}\nspec:\n  job:\n    restartPolicy: always\n{{- end }}\n";
    let values = ("ibis/values.yaml", "job: {enabled: false}");
    let files = [CHART, values, ("ibis/templates/job.yaml", template)];
    assert_eq!(findings_of("KY012", &files).len(), 1);
}

#[test]
fn a_fixed_address_names_the_release() {
    let service = "apiVersion: v1\nkind: Service\nmetadata:\n  name: {{ include \"ibis.name\" . }}-jobmanager\nspec:\n  selector: {app: ibis}\n  ports: [{name: rpc, port: 6123}, {name: blob, port: 6124}]\n";
    let workers = PODS
        .1
        .replace("jobmanager", "taskmanager")
        .replace("app: ibis", "app: worker");
    let others = [
        ("ibis/templates/service.yaml", service),
        ("ibis/templates/workers.yaml", &workers),
    ];
    for (address, is_reported) in [("shop-ibis-jobmanager", false), ("leader", true)] {
        let options = format!("jobmanager.rpc.address: {address}\n    blob.server.port: 6124");
        let found = concise("MA018", &options, "", &others);
        assert_eq!(!found.is_empty(), is_reported, "{address}: {found}");
    }
}

#[test]
fn a_subchart_gets_the_values_of_the_outer_chart() {
    let map = CONFIG_MAP.replace("OPTIONS", "heartbeat.timeout: {{ .Values.a }}");
    for (outer, expected) in [("", "error"), ("ibis: {a: 1 min}", "")] {
        let files = [
            ("Chart.yaml", "name: outer\n"),
            ("values.yaml", outer),
            ("charts/ibis/Chart.yaml", CHART.1),
            ("charts/ibis/values.yaml", "a: soon"),
            ("charts/ibis/templates/_helpers.tpl", HELPERS.1),
            (
                "charts/ibis/templates/flink.yaml",
                &format!("# flink\n{map}"),
            ),
        ];
        assert_eq!(severities("KY004", &files), expected, "{outer}");
    }
}

#[test]
fn a_template_without_an_end_is_left_out() {
    let deep = format!("{{{{ {}1{} }}}}", "(".repeat(5_000), ")".repeat(5_000));
    for action in [
        "{{ define \"a\" }}{{ include \"a\" . }}{{ end }}{{ include \"a\" . }}",
        "{{ range until 999 }}{{ range until 999 }}{{ range until 999 }}x{{ end }}{{ end }}{{ end }}",
        "{{ $a := \"x\" }}{{ range until 99 }}{{ $a = print $a $a }}{{ end }}",
        "{{ $a := list }}{{ range until 99 }}{{ $a = list $a $a }}{{ end }}{{ toYaml $a }}",
        "{{ tpl .Values.again . }}",
        &deep,
    ] {
        let found = concise("KY004", action, "again: '{{ tpl .Values.again . }}'", &[]);
        assert!(found.contains("map.yaml: note: not checked: "), "{found}");
    }
}

#[test]
fn a_helmfile_for_other_charts_does_not_stop_the_rendering() {
    for (chart, expected) in [
        ("bitnami/kafka", true),
        ("./ibis # see docs/kafka", false),
        ("birds/ibis", false),
        (".", false),
        ("'{{ .Values.chart }}'", false),
    ] {
        let helmfile = format!("releases:\n  - name: birds\n    chart: {chart}\n");
        let output = concise(
            "KY004",
            "heartbeat.timeout: {{ lower .Values.time }}",
            "time: SOON",
            &[("helmfile.yaml", &helmfile)],
        );
        assert_eq!(output.contains("[KY004]"), expected, "{chart}: {output}");
    }
}
