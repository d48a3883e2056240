//! What the images and volumes of a cluster lack for its jobs, and builds that fail.

use crate::plain_pods::findings;
use crate::setup_faults::{assert_finding, cluster};

const BUILT: &str = "\
services:
  boss:
    build: .
    command: jobmanager
    environment: {FLINK_PROPERTIES: 'jobmanager.rpc.address: boss'}
    volumes: ['./jobs:/jobs']
  worker:
    build: .
    command: taskmanager
    environment: {FLINK_PROPERTIES: 'jobmanager.rpc.address: boss'}
";

const PYTHON: &str = "\
FROM flink:1.20.1
RUN apt-get update && apt-get install -y python3-pip && ln -s /usr/bin/python3 /usr/bin/python
COPY requirements.txt /tmp/
RUN pip install -r /tmp/requirements.txt
";

const JOB: &str = "\
from pyflink.datastream import StreamExecutionEnvironment
env = StreamExecutionEnvironment.get_execution_environment()
env.from_collection([1]).map(lambda a: a).print()
env.execute()
";

/// A cluster with Python, and a script that submits `JOB`.
#[track_caller]
fn assert_submission(script: &str, requirements: &str, expected: &str) {
    let files = [
        ("compose.yaml", BUILT),
        ("Dockerfile", PYTHON),
        ("requirements.txt", requirements),
        ("jobs/orders.py", JOB),
        ("run.sh", script),
    ];
    assert_finding("MA026", &files, expected);
}

#[test]
fn requirements_can_lack_pyflink() {
    for (requirements, expected) in [
        ("pandas==2.2.2\n", "the image of worker has no PyFlink"),
        ("pandas\napache_flink\n", ""),
        ("apache-beam\n", ""),
        ("-r more.txt\n", ""),
        ("git+https://git.example/shop\n", ""),
    ] {
        let script = "docker compose exec boss flink run -py /jobs/orders.py\n";
        assert_submission(script, requirements, expected);
    }
}

#[test]
fn a_step_can_add_pyflink_to_the_requirements() {
    let dockerfile = PYTHON.replace(
        "RUN pip",
        "RUN echo apache-flink >> /tmp/requirements.txt && pip",
    );
    let files = [
        ("compose.yaml", BUILT),
        ("Dockerfile", &dockerfile),
        ("requirements.txt", "pandas\n"),
        ("jobs/orders.py", JOB),
    ];
    assert_finding("MA026", &files, "");
}

#[test]
fn a_script_can_search_for_the_container() {
    for (container, expected) in [
        ("$(docker ps -qf name=boss)", "without `-py`"),
        ("\"$(docker ps --filter 'name=boss' -q)\"", "without `-py`"),
        ("$(docker compose ps -q boss)", "without `-py`"),
        ("-it -u flink boss", "without `-py`"),
        ("-u boss other", ""),
        ("$(docker ps -qf name=other)", ""),
        ("$(docker ps -qf ancestor=boss)", ""),
    ] {
        let script = format!("docker exec {container} flink run /jobs/orders.py\n");
        assert_submission(&script, "apache-flink==1.20.1\n", expected);
    }
}

#[test]
fn one_try_can_guard_all_of_pyflink() {
    const ENVIRONMENT: &str = "from pyflink.datastream import StreamExecutionEnvironment";
    const WRONG: &str = "from pyflink.common import Wren";

    for (job, expected) in [
        (
            format!("try:\n  {ENVIRONMENT}\n  {WRONG}\nexcept ImportError:\n  pass\n"),
            "have no `Wren`",
        ),
        (
            format!("{ENVIRONMENT}\ntry:\n  {WRONG}\nexcept ImportError:\n  pass\n"),
            "",
        ),
        (
            format!("try:\n  {ENVIRONMENT}\n  {WRONG}\nexcept ImportError:\n  {ENVIRONMENT}\n"),
            "",
        ),
        (
            format!(
                "try:\n  {ENVIRONMENT}\n  {WRONG}\nexcept ImportError:\n  from old import Wren\n"
            ),
            "",
        ),
    ] {
        let job = job + "StreamExecutionEnvironment.get_execution_environment().execute()\n";
        let files = [("compose.yaml", &*cluster("")), ("orders.py", &job)];
        assert_finding("MA032", &files, expected);
    }
}

#[test]
fn an_own_script_can_have_the_name_of_the_start_script() {
    const OWN: &str = "exec /opt/flink/bin/$1.sh start-foreground\n";
    const ROLES: &str = "case $1 in\n jobmanager) exec jobmanager.sh start-foreground;;\nesac\n";
    const COPY: &str = "COPY start.sh /docker-entrypoint.sh";
    const BESIDE: &str = "COPY start.sh /app/docker-entrypoint.sh\nRUN chmod +x /app/docker-entrypoint.sh\nENTRYPOINT [\"/app/docker-entrypoint.sh\"]";

    for (steps, script, expected) in [
        (COPY, ROLES, "give your script another path"),
        (BESIDE, ROLES, "the Dockerfile starts docker-entrypoint.sh"),
        (
            &*format!("COPY --from=flink:1.20.1 /docker-entrypoint.sh /start\n{COPY}"),
            "exec /start \"$@\"\n",
            "",
        ),
        (COPY, OWN, ""),
        (COPY, "echo \"$FLINK_PROPERTIES\" >> conf/config.yaml\n", ""),
        (BESIDE, "exec /docker-entrypoint.sh \"$@\"\n", ""),
        ("COPY start.sh /", ROLES, ""),
    ] {
        let dockerfile = format!("FROM flink:1.20.1\n{steps}\n");
        let files = [
            ("compose.yaml", BUILT),
            ("Dockerfile", &dockerfile),
            ("start.sh", script),
        ];
        assert_finding("XF006", &files, expected);
    }
}

#[test]
fn a_volume_can_put_a_connector_into_plugins() {
    const JAR: &str = "jars/flink-sql-connector-kafka-3.4.0-1.20.jar";
    const REPORTED: &str = "a volume puts flink-sql-connector-kafka-3.4.0-1.20.jar into `plugins`";

    for (volume, page, expected) in [
        ("./jars:/opt/flink/plugins/kafka", "", REPORTED),
        (
            &*format!("./{JAR}:/opt/flink/plugins/kafka/a.jar"),
            "",
            REPORTED,
        ),
        (
            "./jars:/opt/flink/plugins/kafka",
            "ADD JAR '/opt/flink/plugins/kafka/a.jar';",
            "",
        ),
        (
            "./jars:/opt/flink/plugins/kafka",
            "docker cp jars/. boss:/opt/flink/lib/",
            "",
        ),
        ("./jars:/opt/flink/lib/kafka", "", ""),
    ] {
        let text = cluster("") + &format!("    volumes:\n      - {volume}\n");
        let files = [("compose.yaml", &*text), (JAR, "PK"), ("README.md", page)];
        assert_finding("MA025", &files, expected);
    }
}

#[test]
fn paimon_needs_hadoop() {
    const SQL: &str = "CREATE CATALOG lake WITH ('type' = 'paimon', 'warehouse' = '/tmp/lake');\n";
    let download = |jar: &str| format!("RUN wget -P lib https://repo.example/{jar}.jar\n");

    for (further_step, expected) in [
        (String::new(), "uses Paimon and so needs Hadoop"),
        (download("flink-shaded-hadoop-2-uber-2.8.3-10.0"), ""),
    ] {
        let paimon = download("paimon-flink-1.20-1.3.1");
        let dockerfile = format!("FROM flink:1.20.1\n{paimon}{further_step}");
        let files = [
            ("compose.yaml", BUILT),
            ("Dockerfile", &dockerfile),
            ("jobs/lake.sql", SQL),
        ];
        assert_finding("MA025", &files, expected);
    }
}

#[test]
fn new_systems_have_no_package_netcat() {
    let reported = [
        "flink:2.2.0",
        "python:3.11-slim",
        "debian",
        "ubuntu:24.04",
        "openjdk:26-ea-17-slim",
    ];
    let others = [
        "flink:1.20.1",
        "python:3.9.7",
        "python:3.11-slim-bullseye",
        "ubuntu:22.04",
        "shop/debian",
    ];

    for base in reported.into_iter().chain(others) {
        for package in ["netcat", "netcat-openbsd"] {
            let dockerfile = format!(
                "FROM {base}\nUSER root\nENV FLINK_HOME=/opt/flink\nRUN apt-get update && apt-get install -y {package}\n"
            );
            let fails = reported.contains(&base) && package == "netcat";
            let expected = if fails { "write `netcat-openbsd`" } else { "" };
            assert_finding("MA027", &[("Dockerfile", &dockerfile)], expected);
        }
    }
}

#[test]
fn the_help_for_a_missing_connector_names_what_to_download() {
    for (artifact, version, expected) in [
        ("jdbc", "1.17.1", "use the version 3.1.1-1.17"),
        ("filesystem", "1.17.1", "delete this download"),
        ("filesystem_2.12", "1.11.6", ""),
    ] {
        let name = format!("flink-connector-{artifact}");
        let dockerfile = format!(
            "FROM flink:{version}\nADD https://repo1.maven.org/maven2/org/apache/flink/{name}/{version}/{name}-{version}.jar lib/\n"
        );
        assert_finding("MA027", &[("Dockerfile", &dockerfile)], expected);
    }
}

#[test]
fn podman_gives_a_volume_to_the_user_of_the_container() {
    let text = cluster(
        "environment: {FLINK_PROPERTIES: 'state.savepoints.dir: file:///state'}\n    volumes: ['state:/state']",
    ) + "volumes: {state: {}}\n";

    for (name, expected) in [
        ("compose.yml", "belongs to root"),
        ("podman-compose.yml", ""),
    ] {
        assert_finding("warning CP011", &[(name, &text)], expected);
    }
}

#[test]
fn the_missing_services_of_one_service_are_one_finding() {
    let text = cluster("depends_on: [kafka, minio]") + "    depends_on: [hive]\n";
    let found = findings(&[("compose.yaml", &text)]);

    assert_eq!(found.matches("MA020").count(), 2, "{found}");
    assert!(found.contains("boss uses the service kafka"), "{found}");
    assert_eq!(found.matches("do the same for minio").count(), 1, "{found}");
}

#[test]
fn a_search_skips_the_copies_of_jupyter() {
    let broken = cluster("depends_on: [kafka]");
    let files = [
        ("compose.yaml", &*cluster("")),
        (".ipynb_checkpoints/compose-checkpoint.yaml", &broken),
    ];
    assert_finding("MA020", &files, "");
}

#[test]
fn the_network_memory_has_limits_and_no_size() {
    let text = "taskmanager.memory.managed.size: 128m\ntaskmanager.memory.network.size: 128m\n";
    assert_finding(
        "KY001",
        &[("flink-conf.yaml", text)],
        "set `taskmanager.memory.network.min` and",
    );
}

#[test]
fn a_page_can_open_a_shell_before_it_submits_a_job() {
    const FAULT: &str = "which has no program `python`";

    for (shell, between, expected) in [
        ("docker exec -it boss bash", "", FAULT),
        ("docker compose exec boss /bin/sh", "$ ", FAULT),
        ("docker exec -it boss bash", "exit\n", ""),
        ("docker exec -it boss bash", "# from the host\n", ""),
        ("docker exec -it boss bash", "```\nOr on a host:\n```\n", ""),
        ("docker exec -it kafka bash", "", ""),
    ] {
        let page = format!("```\n{shell}\n{between}flink run -py /jobs/orders.py\n```\n");
        let files = [
            ("compose.yaml", &*crate::setup_faults::cluster("")),
            ("README.md", &page),
        ];
        assert_finding("MA026", &files, expected);
    }
}
