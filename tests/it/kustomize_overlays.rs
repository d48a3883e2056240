//! Manifests and plain files that kustomize changes before a cluster gets them.

use crate::given_files::{problems, repository, validate};
use crate::missing_parts::{config_map, deployment, with_config_map};
use crate::plain_pods::findings;
use crate::support::fctl;

const WRONG: &str = "heartbeat.timeout: soon";
const ON_S3: &str = "state.checkpoints.dir: s3://wren/checkpoints";

/// The findings for a base with these objects. Each overlay has further lines in its kustomization.
fn with_overlays(objects: &[&str], overlays: &[&str]) -> String {
    let base = ["base/a.yaml", "base/b.yaml"]
        .into_iter()
        .zip(objects.iter().copied());
    let texts: Vec<_> = overlays
        .iter()
        .map(|lines| format!("resources: [../base]\n{lines}\n"))
        .collect();
    let paths = ["dev/kustomization.yaml", "prod/kustomization.yaml"].into_iter();

    let mut files = vec![
        ("base/kustomization.yaml", "resources: [a.yaml, b.yaml]"),
        (
            "dev/fields.yaml",
            "images: [{path: spec/image, kind: FlinkDeployment}]",
        ),
    ];
    files.extend(base.chain(paths.zip(texts.iter().map(String::as_str))));
    findings(&files)
}

fn patch(target: &str, text: &str) -> String {
    format!("patches:\n- target: {{{target}}}\n  patch: |\n    {text}")
}

fn sets_option(key: &str, value: &str) -> String {
    let operation =
        format!("- {{op: replace, path: /spec/flinkConfiguration/{key}, value: {value}}}");
    patch("kind: FlinkDeployment", &operation)
}

#[test]
fn a_value_that_each_overlay_replaces_gets_no_finding() {
    let json = sets_option("heartbeat.timeout", "60000");
    let removal = json.replace("op: replace", "op: remove");
    let with_label = json.replace("kind: FlinkDeployment", "labelSelector: team=shop");
    let for_other = json.replace("kind: FlinkDeployment", "name: heron");
    let merge = patch(
        "kind: FlinkDeployment",
        "spec: {flinkConfiguration: {heartbeat.timeout: '60000'}}",
    );

    let cases: [(&[&str], bool); 5] = [
        (&[&json, &merge], false),
        (&[&removal], false),
        (&[&json, ""], true),
        (&[&with_label], true),
        (&[&for_other], true),
    ];
    for (overlays, is_reported) in cases {
        let found = with_overlays(&[&deployment(WRONG, "")], overlays);
        assert_eq!(
            found.contains("KY004"),
            is_reported,
            "{overlays:?}: {found}"
        );
    }
}

#[test]
fn a_replaced_secret_is_still_reported() {
    let base = deployment("s3.secret-key: Zq8vLk2Xw9TbR4mNc7Hd", "");
    let removal = sets_option("s3.secret-key", "''").replace("op: replace", "op: remove");
    assert!(with_overlays(&[&base], &[&removal]).contains("KY006"));
}

#[test]
fn the_options_of_a_json_patch_are_checked() {
    let base = deployment("heartbeat.timeout: '60000'", "");
    let found = with_overlays(&[&base], &[&sets_option("heartbeat.timeout", "soon")]);
    assert!(found.contains("KY004"), "{found}");
}

#[test]
fn pods_have_the_images_of_their_overlays() {
    let pod = with_config_map("jobmanager", "flink:1.18.1", "args: [jobmanager]");
    let own = "images: [{name: flink, newName: registry.example/wren, newTag: '4'}]";
    let patched = patch(
        "",
        "- {op: replace, path: /spec/containers/0/image, value: 'registry.example/wren:4'}",
    );

    let cases: [(&[&str], bool); 5] = [
        (&[own], false),
        (&[&patched], false),
        (&[own, "images: [{name: flink, newTag: 1.18.0}]"], true),
        (&["images: [{name: flink, newTag: 1.17.2}]"], true),
        (&["images: [{name: kafka, newName: wren}]"], true),
    ];
    for (overlays, lacks_plugin) in cases {
        let found = with_overlays(&[&pod, &config_map(ON_S3)], overlays);
        assert_eq!(
            found.contains("XF004"),
            lacks_plugin,
            "{overlays:?}: {found}"
        );
    }
}

#[test]
fn the_image_of_a_deployment_only_changes_with_configurations() {
    let base = "apiVersion: flink.apache.org/v1beta1\nkind: FlinkDeployment\nmetadata: {name: wren}\n\
                spec: {image: flink, flinkVersion: v1_20, serviceAccount: flink}\n";
    let images = "images: [{name: flink, newTag: 1.20.1}]";
    assert!(with_overlays(&[base], &[images]).contains("KY019"));

    let configured = format!("{images}\nconfigurations: [fields.yaml]");
    assert!(!with_overlays(&[base], &[&configured]).contains("KY019"));
}

#[test]
fn a_patch_can_raise_the_memory_limit() {
    let pod = with_config_map(
        "taskmanager",
        "flink:1.18.1",
        "args: [taskmanager], resources: {limits: {memory: 1Gi}}",
    );
    let options = config_map("taskmanager.memory.process.size: 4g");
    assert!(with_overlays(&[&pod, &options], &[""]).contains("MA016"));

    let raised = patch(
        "kind: Pod",
        "- {op: replace, path: /spec/containers/0/resources/limits/memory, value: 8Gi}",
    );
    assert!(!with_overlays(&[&pod, &options], &[&raised]).contains("MA016"));
}

#[test]
fn the_file_of_a_generator_has_the_version_of_its_pods() {
    for (image, is_reported) in [
        ("flink:1.20.1", false),
        ("flink:2.0.0", true),
        ("shop/wren-flink:1.14.0", true),
    ] {
        let found = findings(&[
            (
                "kustomization.yaml",
                "resources: [a.yaml]\nconfigMapGenerator: [{name: conf, files: [config.yaml]}]",
            ),
            (
                "a.yaml",
                &with_config_map("jobmanager", image, "args: [jobmanager]"),
            ),
            (
                "config.yaml",
                "state.backend: filesystem\nexecution.checkpointing.interval: 60s\n",
            ),
        ]);
        assert_eq!(found.contains("CP006"), is_reported, "{found}");
    }
}

#[test]
fn a_new_tag_is_the_flink_version_unless_the_image_is_that_of_a_job() {
    let pod = with_config_map("jobmanager", "flink:1.20.1", "args: [jobmanager]");
    let options = config_map("execution.checkpointing.dir: hdfs:///wren");
    let older = "images: [{name: flink, newTag: 1.18.1}]";

    let cases: [(&[&str], bool); 3] = [
        (&[older, older], true),
        (&[older, "images: [{name: flink, newTag: 1.20.2}]"], true),
        (
            &["images: [{name: flink, newName: shop/wren-flink, newTag: 1.14.0}]"],
            false,
        ),
    ];
    for (overlays, is_too_new) in cases {
        let found = with_overlays(&[&pod, &options], overlays);
        assert_eq!(found.contains("KY003"), is_too_new, "{overlays:?}: {found}");
    }
}

#[test]
fn a_replacement_fills_a_value() {
    let overlay = "replacements: [{targets: [{select: {name: wren}, fieldPaths: ['spec.flinkConfiguration.[heartbeat.timeout]']}]}]";
    assert!(!with_overlays(&[&deployment(WRONG, "")], &[overlay]).contains("KY004"));
}

#[test]
fn objects_of_flux_and_argo_are_overlays() {
    let patches = "patches: [{target: {name: wren}, patch: '[{op: remove, path: /spec/flinkConfiguration/heartbeat.timeout}]'}]";
    let flux = format!(
        "apiVersion: kustomize.toolkit.fluxcd.io/v1\nspec: {{path: ./base, sourceRef: {{}}, {patches}}}"
    );
    let argo =
        format!("kind: Application\nspec: {{source: {{path: base, kustomize: {{{patches}}}}}}}");
    let with_plain = format!("{argo}\n---\nkind: Application\nspec: {{source: {{path: base}}}}");

    for (objects, is_reported) in [(flux, false), (argo, false), (with_plain, true)] {
        let found = findings(&[
            ("base/kustomization.yaml", "resources: [a.yaml]"),
            ("base/a.yaml", &deployment(WRONG, "")),
            ("apps/a.yaml", &objects),
        ]);
        assert_eq!(found.contains("KY004"), is_reported, "{objects}: {found}");
    }
}

#[test]
fn the_lines_of_a_json_patch_show_no_secret() {
    let operations = "- {op: add, path: /spec/podTemplate/spec/containers/0/env/0/value, value: Zq8vLk2X}\n\
                      - {op: add, path: /spec/flinkConfiguration/heartbeat.timeout, value: soon}\n\
                      - {op: test, path: /spec/flinkConfiguration/s3.secret-key, value: Zq8vR4mN}\n";
    let directory = repository(&[("patch.yaml", operations)]);
    let path = directory.path().join("patch.yaml");

    let output = fctl(["validate", &path.to_string_lossy()]).run().stdout;
    assert!(
        output.contains("value: soon") && !output.contains("Zq8v"),
        "{output}"
    );
}

fn sets_limit(limit: &str) -> String {
    let operation = format!(
        "- {{op: add, path: /spec/containers/0/resources, value: {{limits: {{memory: {limit}}}}}}}"
    );
    patch("kind: Pod", &operation)
}

#[test]
fn each_overlay_is_checked_with_its_own_memory_limit() {
    let options = config_map("jobmanager.memory.process.size: 2g");
    let pod = with_config_map(
        "jobmanager",
        "flink:1.18.1",
        "args: [jobmanager], resources: {limits: {memory: 1Gi}}",
    );

    let found = with_overlays(
        &[&options, &pod],
        &[&sets_limit("2Gi"), &sets_limit("1500Mi")],
    );
    assert_eq!(found.matches("MA016").count(), 1, "{found}");
    assert!(found.contains("1500Mi"), "{found}");

    // The check of the base reports this one already, at the ConfigMap.
    let found = with_overlays(
        &[&options, &pod],
        &["images: [{name: flink, newTag: 1.18.0}]"],
    );
    assert_eq!(found.matches("MA016").count(), 1, "{found}");
}

#[test]
fn an_option_can_be_missing_after_all_patches() {
    let base = deployment("high-availability.type: kubernetes", "");
    let complete = sets_option("high-availability.storageDir", "'s3://wren/ha'");
    let incomplete = sets_option("heartbeat.timeout", "'60000'");

    let found = with_overlays(&[&base, ""], &[&complete, &incomplete]);
    assert_eq!(found.matches("HA003").count(), 1, "{found}");
    assert!(
        found.contains("HA003: with prod/kustomization.yaml"),
        "{found}"
    );

    let ignored = format!("# fctl: ignore-file[HA003]\n{base}");
    assert!(!with_overlays(&[&ignored, ""], &[&incomplete]).contains("HA003"));
    let ignoring = format!("# fctl: ignore-file[HA003]\n{incomplete}");
    assert!(!with_overlays(&[&base, ""], &[&ignoring]).contains("HA003"));
}

#[test]
fn an_overlay_that_is_not_built_is_named() {
    let cases = [
        (
            "configMapGenerator: [{name: a, namespace: x, literals: &b [config.yaml=]}, {name: a, literals: *b}]",
            "copies of one ConfigMap",
        ),
        ("transformers: [a.yaml]", "it uses `transformers`"),
        (
            "patches: [{path: 'https://user:token@git.example/a'}]",
            "it cannot read a URL",
        ),
        ("patches: []\ncomponents: [.]", "too many kustomizations"),
        ("patches: [{path: endless.yaml}]", "too large"),
    ];
    for (lines, reason) in cases {
        let directory = repository(&[
            ("kustomization.yaml", "resources: [base]"),
            (
                "base/kustomization.yaml",
                &format!("resources: [a.yaml]\n{lines}"),
            ),
            ("base/a.yaml", &deployment("rest.port: '80'", "")),
            ("base/endless.yaml", "spec: &a {a: *a, b: *a}"),
        ]);
        let report = validate(directory.path(), &["--recursive", "."]).stdout;
        assert!(report.contains(reason), "{report}");
    }
}

#[test]
fn a_finding_in_a_patch_shows_no_other_line() {
    let operations = "- {op: add, path: /spec/job/args/-, value: Zq8vLk2Xw9}\n    - {op: add, path: /spec/job/upgradeMode, value: never}";
    let directory = repository(&[
        (".git/HEAD", ""),
        (
            "a.yaml",
            &deployment("rest.port: '80'", "job: {args: [--password]}"),
        ),
        (
            "kustomization.yaml",
            &format!("resources: [a.yaml]\n{}", patch("name: wren", operations)),
        ),
    ]);
    let path = directory.path().to_str().expect("UTF-8");

    let report = fctl(["validate", "--recursive", path]).run().stdout;
    assert!(
        report.contains("value: never") && report.contains("with kustomization.yaml"),
        "{report}"
    );
    assert!(!report.contains("Zq8v"), "{report}");
}

/// Both overlays lack the directory for HA data.
fn two_incomplete_overlays() -> tempfile::TempDir {
    let overlay = format!(
        "resources: [../base]\n{}",
        sets_option("heartbeat.timeout", "'60000'")
    );
    repository(&[
        (".git/HEAD", ""),
        ("base/kustomization.yaml", "resources: [a.yaml]"),
        (
            "base/a.yaml",
            &deployment("high-availability.type: kubernetes", ""),
        ),
        ("dev/kustomization.yaml", &overlay),
        ("prod/kustomization.yaml", &overlay),
    ])
}

#[test]
fn overlays_share_a_finding_however_the_directory_is_written() {
    let directory = two_incomplete_overlays();

    for path in [
        ".",
        "./",
        "base/..",
        directory.path().to_str().expect("UTF-8"),
    ] {
        let run = validate(directory.path(), &["--recursive", path]);
        assert_eq!(
            problems(&run).concat().matches("HA003").count(),
            1,
            "{path}"
        );
        assert!(
            run.stdout
                .contains("with dev/kustomization.yaml or prod/kustomization.yaml, "),
            "{path}"
        );
    }
}

#[test]
fn the_baseline_of_one_overlay_does_not_hide_the_finding_of_another() {
    let directory = two_incomplete_overlays();
    let args = [
        "--recursive",
        ".",
        "--baseline",
        "known",
        "--update-baseline",
    ];
    validate(directory.path(), &args);
    assert!(problems(&validate(directory.path(), &args[..4])).is_empty());

    std::fs::rename(directory.path().join("prod"), directory.path().join("test"))
        .expect("a new name");
    let report = validate(directory.path(), &args[..4]).stdout;
    assert!(
        report.contains("with test/kustomization.yaml, "),
        "{report}"
    );
}

#[test]
fn an_overlay_whose_base_is_outside_of_the_search_is_named() {
    let directory = two_incomplete_overlays();

    for args in [&["-r", "prod"][..], &["-r", "prod", "base"]] {
        let report = validate(directory.path(), args).stdout;
        assert!(
            report.contains("outside of the searched directory"),
            "{report}"
        );
    }
}

#[test]
fn a_finding_in_the_base_does_not_hide_one_in_a_patch() {
    let options = config_map("jobmanager.memory.process.size: 2g");
    let pod = with_config_map(
        "jobmanager",
        "flink:1.18.1",
        "args: [jobmanager], resources: {limits: {memory: 1Gi}}",
    );

    let found = with_overlays(&[&options, &pod], &["", &sets_limit("1500Mi")]);
    assert!(found.contains("1Gi") && found.contains("1500Mi"), "{found}");
}
