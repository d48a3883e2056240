//! Services that build their image from Flink's, and then do not start or cannot run their job.

use crate::hidden_faults::{cluster, in_compose, with_options};

/// `steps` follow the `FROM` of the Dockerfile.
fn check(rule: &str, compose: &str, steps: &str, others: &[(&str, &str)]) -> Vec<String> {
    let dockerfile = format!("FROM flink:1.18.1\n{steps}\n");
    let files = [&[("Dockerfile", &*dockerfile)], others].concat();
    in_compose(
        rule,
        &compose.replace("image: flink:1.18.1", "build: ."),
        &files,
    )
}

#[test]
fn the_base_must_have_the_plugin() {
    let old = "ENABLE_BUILT_IN_PLUGINS=flink-s3-fs-presto-1.17.0.jar";
    let with = |variable: &str, steps: &str| {
        check(
            "MA015",
            &cluster(&format!("environment: [{variable}]")),
            steps,
            &[],
        )
    };

    assert_eq!(with(old, ""), ["warning"]);
    assert_eq!(with("", &format!("ENV {old}")), ["warning"]);
    assert!(with(&old.replace("1.17.0", "1.18.1"), &format!("ENV {old}")).is_empty());
    for steps in [
        "COPY --from=flink:1.17.0 /opt/flink/opt opt",
        "ENTRYPOINT /start",
        "ARG V\nFROM flink:${V:-1.18.0}",
        "RUN wget -P \"opt\" https://repo.example/a.jar",
    ] {
        assert!(with(old, steps).is_empty(), "{steps}");
    }
}

#[test]
fn the_command_of_the_image_must_keep_running() {
    let with = |steps| {
        check(
            "MA017",
            "services:\n  jobmanager:\n    build: .\n    environment: ['FLINK_PROPERTIES=rest.port: 8081']\n",
            steps,
            &[],
        )
    };

    assert_eq!(with("CMD [\"bin/start-cluster.sh\"]"), ["error"]);
    assert_eq!(with("CMD jobmanager.sh start"), ["error"]);
    assert!(with("CMD start-cluster.sh && sleep infinity").is_empty());
    assert!(with("RUN echo wait >> bin/start-cluster.sh\nCMD start-cluster.sh").is_empty());

    let with_base = cluster("") + "  base:\n    build: .\n";
    assert!(check("MA017", &with_base, "CMD start-cluster.sh", &[]).is_empty());
}

#[test]
fn the_image_must_prepare_a_directory_below_the_root() {
    let with = |steps| {
        check(
            "CP011",
            &with_options("io.tmp.dirs: /data/wren", ""),
            steps,
            &[],
        )
    };

    assert_eq!(with("").len(), 1);
    assert!(with("RUN install -d -o flink /data").is_empty());
}

#[test]
fn pip_as_a_module_needs_python() {
    let with = |steps| {
        check(
            "MA020",
            &cluster(""),
            &format!("{steps}\nRUN python3 -m pip install wren"),
            &[],
        )
    };

    assert_eq!(with("").len(), 1);
    assert!(with("RUN apt-get update && apt-get install -y python3-pip").is_empty());
}

#[test]
fn a_copy_can_rename_the_job() {
    let script = (
        "run.sh",
        "docker compose exec jobmanager flink run /jobs/wren.jar",
    );
    let with = |steps| check("MA026", &cluster(""), steps, &[script, ("wren.jar", "")]);

    assert_eq!(with("COPY wren.jar /jobs/job.jar"), ["warning"]);
    assert!(with("COPY wren.jar /jobs/").is_empty());
}

#[test]
fn maven_builds_only_one_version() {
    let pom = (
        "pom.xml",
        "<project><artifactId>wren</artifactId><version>1.0</version></project>",
    );
    let with = |rest| {
        let script = format!("docker compose exec jobmanager flink run /jobs/wren-{rest}");
        check(
            "MA026",
            &cluster("volumes: ['./target:/jobs']"),
            "",
            &[pom, ("run.sh", &script)],
        )
    };

    assert_eq!(with("0.9.jar"), ["warning"]);
    assert_eq!(with("1.0-SNAPSHOT.jar"), ["warning"]);
    for rest in [
        "1.0.jar",
        "1.0-shaded.jar",
        "2.jar\nmvn versions:set -DnewVersion=2",
    ] {
        assert!(with(rest).is_empty(), "{rest}");
    }
}
