//! Compose files that another one includes, or that a script merges with others.

use crate::plain_pods::findings;
use crate::setup_faults::assert_finding;

const PART: &str = "flink/compose.yaml";
const CALLS_BOSS: &str = "environment: [JOB_MANAGER_RPC_ADDRESS=boss]";
const CALLS_LEADER: &str = "environment: [JOB_MANAGER_RPC_ADDRESS=leader]";
const NO_ADDRESS: &str = "has no address of the JobManager";

fn cluster(worker_lines: &str) -> String {
    format!(
        "services:\n  boss: {{image: 'flink:1.20.1', command: jobmanager}}\n  \
         worker: {{image: 'flink:1.20.1', command: taskmanager, {worker_lines} }}\n"
    )
}

#[test]
fn a_plain_include_leaves_the_services_as_they_are() {
    let main = "include: [flink/compose.yaml]\nservices:\n  shop: {image: shop}\n";
    let files = [("compose.yaml", main), (PART, &cluster(""))];
    assert_finding("XF009", &files, NO_ADDRESS);
}

#[test]
fn another_file_can_change_an_included_service() {
    let address = "services:\n  worker: {environment: [JOB_MANAGER_RPC_ADDRESS=boss]}\n";
    let plain = "include:\n  - flink/compose.yaml\n";
    let merged = "include:\n  - path: [flink/compose.yaml, ../more.yaml]\n";

    let part = cluster("");
    for others in [
        &[("compose.yaml", merged)][..],
        &[("compose.yaml", &format!("{plain}{address}"))],
        &[("compose.yaml", plain), ("compose.override.yaml", address)],
    ] {
        assert_finding("XF009", &[others, &[(PART, &part)]].concat(), "");
    }
}

#[test]
fn the_including_file_can_have_further_hosts() {
    let part = cluster(CALLS_LEADER);
    assert_finding("XF009", &[(PART, &part)], "no service is called leader");

    let main = "include:\n  - flink/compose.yaml\nservices:\n  leader: {image: proxy}\n";
    assert_finding("XF009", &[("compose.yaml", main), (PART, &part)], "");
}

#[test]
fn a_script_can_merge_the_files_of_several_directories() {
    let part = cluster("depends_on: [registry]");
    for (script, expected) in [
        (
            "for a in $ALL; do files=\"$files -f parts/$a/compose.yaml\"; done",
            "",
        ),
        ("rm -f parts/$a/compose.yaml", "uses the service registry"),
        (
            "files=\"$files -f examples/$a/compose.yaml\"",
            "uses the service registry",
        ),
        (
            "docker compose -f $HERE/compose.yaml up",
            "uses the service registry",
        ),
    ] {
        let files = [
            (".git/HEAD", ""),
            ("parts/flink/compose.yaml", &part),
            ("tools/up", script),
        ];
        assert_finding("MA020", &files, expected);
    }
}

#[test]
fn another_file_can_give_a_volume_to_flink() {
    let part = "services:\n  boss:\n    image: flink:1.20.1\n    command: jobmanager\n    \
        environment: {FLINK_PROPERTIES: 'state.savepoints.dir: file:///state'}\n    \
        volumes: [state:/state]\nvolumes: {state: }\n";
    let owner =
        "services:\n  owner: {image: busybox, command: chown 9999 /a, volumes: ['state:/a']}\n";
    let including = format!("include: [part.yaml]\n{owner}");

    for (other, expected) in [
        (including.as_str(), ""),
        (
            &including.replace("'state:/a'", "{source: 'state', target: /a}"),
            "",
        ),
        (&including.replace("chown 9999", "ls"), "belongs to root"),
        (
            &including.replace("chown 9999", "chmod +x"),
            "belongs to root",
        ),
        (
            &including.replace("state:", "stateless:"),
            "belongs to root",
        ),
        (owner, "belongs to root"),
    ] {
        let files = [("part.yaml", part), ("compose.yaml", other)];
        assert_finding("CP011", &files, expected);
    }
}

#[test]
fn the_repository_must_have_each_named_file() {
    let missing = "../base.yaml is not in the repository";
    let base = "services: {base: {image: shop}}\n";

    for naming in [
        "include: [../base.yaml]",
        "include:\n- ../base.yaml # Kafka",
        "include: [{path: ../base.yaml}]",
        "include: [{path: [../base.yaml]}]",
        "  shop: {extends: {file: ../base.yaml, service: base}}",
    ] {
        let part = cluster("") + naming;
        let files = [(".git/HEAD", ""), (PART, &part)];
        assert_finding("MA020", &files, missing);

        for source in [
            ("base.yaml", base),
            ("base.yaml.example", base),
            (".gitignore", "base.yaml"),
            ("README.md", "Write base.yaml first."),
            (
                "tools/up",
                "docker compose -f a/b/c.yaml -f flink/compose.yaml up",
            ),
            ("flink/up.sh", "./render > ../base.yaml"),
        ] {
            assert_finding("MA020", &[&files[..], &[source]].concat(), "");
        }
    }

    for path in ["oci://shop/base:1", "${BASE}/base.yaml", "/etc/base.yaml"] {
        let part = format!("{}include: ['{path}']", cluster(""));
        assert_finding("MA020", &[(".git/HEAD", ""), (PART, &part)], "");
    }
}

#[test]
fn a_name_is_missing_if_no_included_file_has_it() {
    let broker = "services:\n  broker: {image: kafka}\n";
    let client =
        "  client: {image: 'flink:1.20.1', command: flink run -m flink-jobmanager:8081 a.jar}\n";

    for (rule, name, services) in [
        ("MA020", "leader", cluster("depends_on: [leader]")),
        ("XF009", "leader", cluster(CALLS_LEADER)),
        ("XF009", "flink-jobmanager", cluster(CALLS_BOSS) + client),
    ] {
        let check = |include: &str, more: &str, is_reported: bool| {
            let main = format!("include: [{include}]\n{services}");
            let part = format!("include: [../more.yaml]\n{broker}");
            let files = [
                ("compose.yaml", &*main),
                ("parts/a/b.yaml", &part),
                ("parts/more.yaml", more),
            ];

            let found = findings(&files);
            let mut lines = found.lines();
            let has_finding = lines.any(|line| line.contains(rule) && line.contains(name));
            assert_eq!(has_finding, is_reported, "{files:?}\n{found}");
        };

        let other = "services: {shop: {image: shop}}\n";
        check("parts/a/b.yaml", other, true);
        check("{path: [parts/a/b.yaml]}", other, true);
        check(
            "parts/a/b.yaml",
            &other.replace("{shop", &format!("{{{name}")),
            false,
        );
        check("parts/a/b.yaml", "include: [a/b.yaml]", false);
        check("parts/a/b.yaml, 'oci://shop/parts'", other, false);
        check("parts/a/b.yaml, '${PARTS}/c.yaml'", other, false);
    }
}

#[test]
fn an_included_file_can_hide_the_name_of_a_host() {
    let main = format!("include: [parts/a.yaml]\n{}", cluster(CALLS_LEADER));
    for part in [
        "networks: {default: {name: shop, external: true}}",
        "services: {a: {image: a, hostname: '${HOST}'}}",
        "services: {a: {extends: {file: b.yaml, service: b}}}",
    ] {
        assert_finding(
            "XF009",
            &[("compose.yaml", &main), ("parts/a.yaml", part)],
            "",
        );
    }
}

#[test]
fn only_a_key_defines_a_name() {
    let main = format!(
        "include: [parts/a.yaml]\n{}",
        cluster("depends_on: [kafka]")
    );
    for (part, expected) in [
        (
            "services: {broker: {image: 'apache/kafka:4'}, other: {image: kafka:4}}",
            "uses the service kafka",
        ),
        (
            "services:\n  # kafka:\n  a:\n    volumes: [ kafka:/data ]",
            "uses the service kafka",
        ),
        ("services:\n  kafka:\n    image: a", ""),
        (r#"{"services":{"kafka":{"image":"a"}}}"#, ""),
    ] {
        assert_finding(
            "MA020",
            &[("compose.yaml", &main), ("parts/a.yaml", part)],
            expected,
        );
    }
}

#[test]
fn an_override_file_can_include_a_name() {
    let (main, part) = (cluster("depends_on: [db]"), "services: {db: {image: a}}");
    for text in ["include: [parts/a.yaml]", part] {
        let files = [
            ("compose.yaml", &*main),
            ("compose.override.yaml", text),
            ("parts/a.yaml", part),
        ];
        assert_finding("MA020", &files, "");
    }
}

#[test]
fn an_included_file_can_have_the_host_of_a_mounted_file() {
    let mount = "volumes: ['./flink-conf.yaml:/opt/flink/conf/flink-conf.yaml:ro']";
    let main = format!("include: [parts/a.yaml]\n{}", cluster(mount));

    for (service, expected) in [
        ("shop", "no service is called jobmanager"),
        ("jobmanager", ""),
    ] {
        let part = format!("services: {{{service}: {{image: a}}}}");
        let files = [
            ("compose.yaml", &*main),
            ("flink-conf.yaml", "jobmanager.rpc.address: jobmanager\n"),
            ("parts/a.yaml", &part),
        ];
        assert_finding("XF009", &files, expected);
    }
}

#[test]
fn a_wrong_name_can_follow_many_included_ones() {
    let names: Vec<String> = (0..25).map(|index| format!("shop{index}")).collect();
    let part = format!(
        "services:\n  {}: {{image: a}}\n",
        names.join(": {image: a}\n  ")
    );
    let dependencies = format!("depends_on: [{}, leader]", names.join(", "));
    let main = format!("include: [part.yaml]\n{}", cluster(&dependencies));

    let files = [("compose.yaml", &*main), ("part.yaml", &part)];
    assert_finding("MA020", &files, "uses the service leader");
}

#[test]
fn project_directory_moves_the_paths_of_further_files() {
    let other = "services: {shop: {image: shop}}\n";
    for (field, expected) in [
        ("", "uses the service leader"),
        (", project_directory: b", ""),
    ] {
        let main = format!(
            "include: [{{path: a/part.yaml{field}}}]\n{}",
            cluster("depends_on: [leader]")
        );
        let files = [
            ("compose.yaml", &*main),
            ("a/part.yaml", "include: [more.yaml]"),
            ("a/more.yaml", other),
        ];
        assert_finding("MA020", &files, expected);
    }
}

#[test]
fn a_script_in_the_root_merges_a_file_from_far_below() {
    let part = crate::setup_faults::cluster("depends_on: [postgres]");
    let up = "docker compose -f compose.yaml -f labs/one/stream.yaml up";

    for (service, script, expected) in [
        ("postgres", up, ""),
        (
            "postgres",
            "yamllint compose.yaml labs/one/stream.yaml",
            "uses the service postgres",
        ),
        (
            "postgres",
            "docker compose -f labs/one/stream.yaml up; kubectl apply -f compose.yaml",
            "uses the service postgres",
        ),
        ("mysql", up, "uses the service postgres"),
        ("postgres", "docker compose up", "uses the service postgres"),
    ] {
        let base = format!("services:\n  {service}: {{image: '{service}:8'}}\n");
        let files = [
            ("compose.yaml", base.as_str()),
            ("labs/one/stream.yaml", &part),
            ("up.sh", script),
        ];
        assert_finding("MA020", &files, expected);
    }
}

#[test]
fn a_line_that_names_one_file_twice_merges_nothing() {
    let text = crate::setup_faults::cluster("ports: ['8081;8081']");
    for (line, expected) in [
        (
            "test -f compose.yaml || echo compose.yaml is missing",
            "`ports` is not valid",
        ),
        ("docker compose -f compose.yaml -f prod.yaml up", ""),
        ("COMPOSE_FILE=compose.yaml:prod.yaml", ""),
    ] {
        assert_finding(
            "MA020",
            &[("compose.yaml", &text), ("up.sh", line)],
            expected,
        );
    }
}
