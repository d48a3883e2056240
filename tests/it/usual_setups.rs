//! Known faults in the set-ups that people really have: with scripts, copied files and further
//! networks.

use crate::complete_help::help;
use crate::given_files::{repository, validate};
use crate::hidden_faults::{cluster, in_compose, with_options};
use expect_test::expect;

const NONE: [&str; 0] = [];

fn built(compose: &str) -> String {
    compose.replace("image: flink:1.18.1", "build: .")
}

fn with_unknown_name(others: &str) -> String {
    with_options("", others).replace("address: jobmanager", "address: old-jobmanager")
}

fn address_findings(compose: &str, steps: &str, script: &str) -> Vec<String> {
    let dockerfile = format!("FROM flink:1.18.1\n{steps}\n");
    let files = [
        ("Dockerfile", &*dockerfile),
        ("jars.sh", script),
        ("flink-conf.yaml", "parallelism.default: 2\n"),
    ];
    in_compose("XF009", &built(compose), &files)
}

#[test]
fn harmless_steps_do_not_hide_a_missing_address() {
    let check = |steps| address_findings(&cluster(""), steps, "");

    for steps in [
        "COPY log4j.properties /opt/flink/conf/",
        "RUN apt-get install -y python3-ruamel.yaml",
        "RUN chmod +x /usr/lib/pyflink/bin/*",
        "RUN echo 'taskmanager.memory.jvm-metaspace.size: 512m' >> conf/flink-conf.yaml",
    ] {
        assert_eq!(check(steps), ["error"], "{steps}");
    }
    assert_eq!(
        check("RUN cat site.properties >> conf/flink-conf.yaml"),
        NONE
    );
}

#[test]
fn a_script_that_only_downloads_is_read() {
    const DOWNLOAD: &str = "#!/bin/sh\nset -e\nwget -P lib \\\n  https://repo.example/a.jar\n";
    let check = |before, script| {
        address_findings(
            &cluster(""),
            &format!("COPY jars.sh .\nRUN {before} jars.sh && ./jars.sh"),
            script,
        )
    };

    assert_eq!(check("chmod +x", DOWNLOAD), ["error"]);
    assert_eq!(check("sed -i s/a/b/", DOWNLOAD), NONE);
    for script in [
        "wget $URL",
        "./more.sh",
        "curl -o conf/flink-conf.yaml https://repo.example/a",
    ] {
        assert_eq!(check("chmod +x", script), NONE, "{script}");
    }
}

#[test]
fn a_copied_file_cannot_correct_the_address_of_both_processes() {
    let check = |more| {
        address_findings(
            &with_unknown_name(""),
            &format!("COPY flink-conf.yaml conf/\n{more}"),
            "",
        )
    };

    assert_eq!(check(""), ["error"]);
    for more in [
        "USER flink",
        "ENTRYPOINT [\"/own.sh\"]",
        "ENV FLINK_CONF_DIR=/etc/flink",
    ] {
        assert_eq!(check(more), NONE, "{more}");
    }
}

#[test]
fn further_names_do_not_hide_an_unknown_address() {
    let check = |others| {
        let compose = with_unknown_name(others) + "networks: {site: {external: true}}\n";
        in_compose("XF009", &compose, &[])
    };

    for others in [
        "env_file: site.env",
        "extra_hosts: ['host.docker.internal:host-gateway']",
    ] {
        assert_eq!(check(others), ["error"], "{others}");
    }
    assert_eq!(check("extra_hosts: ['old-jobmanager:192.0.2.1']"), NONE);
    assert_eq!(check("networks: [site]"), NONE);
    assert_eq!(check("dns: 192.0.2.1"), NONE);
}

#[test]
fn the_help_names_a_network_by_its_key() {
    let compose = with_options("", "").replace(
        "command: jobmanager",
        "command: jobmanager\n    networks: [back]",
    ) + "networks: {back: {name: shop-back}}\n";
    expect!["add back to the `networks` of the TaskManager"]
        .assert_eq(&help("XF009", &[("compose.yaml", &compose)]));
}

#[test]
fn a_job_manager_in_the_background_is_checked() {
    let check = |later| {
        let command = format!("command: bash -c '/docker-entrypoint.sh jobmanager & {later}'");
        in_compose(
            "XF009",
            &with_unknown_name("").replace("command: jobmanager", &command),
            &[],
        )
    };

    assert_eq!(check("sleep 9 && flink run a.jar; wait"), ["error"]);
    assert_eq!(check("/docker-entrypoint.sh taskmanager"), NONE);
}

#[test]
fn the_size_of_the_metaspace_does_not_hide_a_small_limit() {
    let check = |part| {
        let dockerfile = format!(
            "FROM flink:1.18.1\nRUN echo 'taskmanager.memory.{part}.size: 256m' >> conf/flink-conf.yaml\n"
        );
        !in_compose(
            "MA016",
            &built(&with_options("", "mem_limit: 256m")),
            &[("Dockerfile", &dockerfile)],
        )
        .is_empty()
    };

    assert!(check("jvm-metaspace"));
    assert!(!check("process"));
}

fn pod(image: &str, start: &str) -> String {
    format!(
        "apiVersion: v1\nkind: Pod\nmetadata: {{name: a}}\nspec:\n  containers:\n  - name: a\n    image: {image}:1.18.1\n    \
         env: [{{name: SLOTS, value: '2'}}]\n    {start}\n"
    )
}

#[test]
fn the_arguments_of_a_script_in_a_pod_are_checked() {
    let check = |rule, option| {
        let start = format!("command: [bin/standalone-job.sh, start-foreground, '-D{option}']");
        help(rule, &[("pod.yaml", &pod("flink", &start))])
    };

    expect![
        "correct the name: the most similar option of Flink 1.18 is `taskmanager.numberOfTaskSlots`"
    ]
    .assert_eq(&check("KY001", "taskmanager.numberOfTaskSlot=2"));
    expect!["set the variable ENABLE_BUILT_IN_PLUGINS of the containers to flink-s3-fs-hadoop-VERSION.jar, with the exact version of the image; replace a tag such as `latest` by that version; only the image's start script reads it, so replace `command` by `args` such as `jobmanager`, without `start-foreground`"].assert_eq(&check("XF004", "state.checkpoints.dir=s3://a/b"));
}

#[test]
fn kubernetes_replaces_the_variables_that_a_pod_has() {
    let check = |name| {
        let start = format!("args: [taskmanager, -Dtaskmanager.numberOfTaskSlots=$({name})]");
        help("KY004,CF012", &[("pod.yaml", &pod("flink", &start))])
    };

    assert_eq!(check("SLOTS"), "");
    assert_ne!(check("OTHER"), "");
}

#[test]
fn an_unknown_image_can_have_what_the_arguments_lack() {
    let check = |image| {
        help(
            "HA003",
            &[(
                "pod.yaml",
                &pod(
                    image,
                    "args: [jobmanager, -D, high-availability.type=zookeeper]",
                ),
            )],
        )
    };

    assert_ne!(check("flink"), "");
    assert_eq!(check("shop/flink"), "");
}

#[test]
fn a_search_lists_a_cluster_without_the_word_flink() {
    let compose = "services:\n  boss: {build: ., ports: [6123:6123], command: jobmanager, environment: [JOB_MANAGER_RPC_ADDRESS=boss]}\n";
    let directory = repository(&[
        ("compose.yaml", compose),
        ("Dockerfile", "FROM flink:1.18.1\n"),
    ]);
    let report = validate(directory.path(), &["--recursive", "."]).json();
    assert!(
        report["data"].to_string().contains("compose.yaml"),
        "{report}"
    );
}

#[test]
fn a_chosen_version_is_not_blamed_for_another_project() {
    const JOB: &str = "import org.apache.flink.api.common.time.Time;\nclass Job { Time time; }\n";
    let compose = with_options("", "").replace("1.18.1", "2.0.0");
    let check = |job| help("MA024", &[("new/compose.yaml", &compose), (job, JOB)]);

    expect!["name the Flink version for which the job is built in each `image` or `FROM` of the cluster, for example flink:1.20; or port the job to Flink 2"].assert_eq(&check("new/Job.java"));
    assert_eq!(check("old/Job.java"), "");
}

#[test]
fn a_missing_directory_brings_no_connector() {
    let compose = with_options(
        "",
        "volumes:\n- ./job.sql:/job.sql\n- ./jars:/opt/flink/lib/more",
    ) + "volumes: {scratch: {driver_opts: {type: tmpfs, device: tmpfs}}}\n";
    let job = (
        "job.sql",
        "CREATE TABLE t (a INT) WITH ('connector' = 'kafka');",
    );

    assert_eq!(in_compose("MA025", &compose, &[job]), ["warning"]);
    for other in [
        (".gitignore", "*.jar"),
        ("jars/own.jar", ""),
        ("README.md", "Put the connector into ./jars."),
        ("README.md", "Download the jars."),
    ] {
        assert_eq!(
            in_compose("MA025", &compose, &[job, other]),
            NONE,
            "{other:?}"
        );
    }
}

#[test]
fn a_job_for_flink_1_fails_on_each_image_of_flink_2() {
    const JOB: &str = "import org.apache.flink.streaming.api.datastream.DataStream;\nclass Job { { orders.addSink(sink); } }\n";
    let compose = |tag| with_options("", "").replace("1.18.1", tag);
    let check = |compose: &str, version, page| {
        let pom = format!("<flink.version>{version}</flink.version>");
        in_compose(
            "MA024",
            compose,
            &[("Job.java", JOB), ("pom.xml", &pom), ("README.md", page)],
        )
    };

    assert_eq!(check(&compose("2.0.0"), "1.18.1", ""), ["warning"]);
    assert_eq!(
        check(&compose("latest"), "1.18.1", "We began with flink:1.9."),
        ["warning"]
    );
    let own_script = compose("latest").replace("command: jobmanager", "command: /own.sh");
    assert_eq!(check(&own_script, "1.18.1", ""), ["warning"]);

    assert_eq!(
        check(&compose("latest"), "1.18.1", "docker run \\\n  flink:1.18"),
        NONE
    );
    assert_eq!(check(&compose("2.0.0"), "2.0.0", ""), NONE);
    assert_eq!(check(&compose("2.0.0"), "${revision}", ""), NONE);
}

#[test]
fn a_local_job_needs_no_task_manager() {
    let check = |target| {
        let compose = format!(
            "services:\n  boss:\n    image: flink:1.18.1\n    \
             command: bash -c '/docker-entrypoint.sh jobmanager & flink run -t {target} a.jar'\n"
        );
        in_compose("MA022", &compose, &[])
    };

    assert_eq!(check("remote"), ["warning"]);
    assert_eq!(check("local"), NONE);
}

#[test]
fn a_copied_script_that_does_not_run_allows_no_pip() {
    let report = |step: &str| {
        let dockerfile = format!(
            "FROM flink:2.2.0\nUSER root\nCOPY start.sh /start.sh\n{step}\nRUN set -ex; apt-get update; apt-get install -y python3-pip\nRUN pip install apache-flink==2.2.0\n"
        );
        let directory = repository(&[("Dockerfile", &dockerfile)]);
        crate::support::fctl(["validate", "Dockerfile"])
            .dir(directory.path())
            .run()
            .stdout
    };

    for text in [
        "pip refuses",
        "set -ex; apt-get update;",
        "install apache-flink==2.2.0",
    ] {
        assert!(report("").contains(text), "{text}");
    }
    assert!(!report("RUN run-parts /").contains("pip refuses"));
    assert!(!report("RUN /start.sh").contains("pip refuses"));
}

#[test]
fn a_password_that_is_a_known_word_stays_hidden() {
    let dockerfile = "FROM flink:2.2.0\nRUN apt-get update && useradd -p unzip app\n";
    let directory = repository(&[("Dockerfile", dockerfile)]);
    let report = crate::support::fctl(["validate", "Dockerfile"])
        .dir(directory.path())
        .run()
        .stdout;

    assert!(
        report.contains("useradd") && !report.contains("unzip"),
        "{report}"
    );
}
