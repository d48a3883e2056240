//! Two planners, and the options of the SQL client (MA043). `tests/oracle/sql_client.rs` starts that client.

use crate::setup_faults::assert_finding;

const PLANNER: &str = "flink-table-planner_2.12-1.20.1.jar";
const TWO_PLANNERS: &str = "this container has flink-table-planner_2.12-";
const COPY: &str = "RUN cp $FLINK_HOME/opt/flink-table-planner_2.12-*.jar $FLINK_HOME/lib/";

const BIND_PORT: &str = "environment: {FLINK_PROPERTIES: 'rest.bind-port: 8081'}";
const CLIENT: &str = "docker compose exec boss bin/sql-client.sh";
const UNREACHED: &str = "README.md starts the SQL client in this container";

/// `fields` are those of the JobManager. A file of `others` replaces one with the same name.
fn assert_sql(fields: &str, others: &[(&str, &str)], expected: &str) {
    let command = if fields.starts_with("command:") {
        ""
    } else {
        "command: jobmanager,"
    };
    let services = format!(
        "services:
  boss: {{build: ., {command} {fields}}}
  worker: {{image: 'flink:1.20.1', command: taskmanager}}
"
    );
    let files = [
        ("compose.yaml", &*services),
        ("Dockerfile", "FROM flink:1.20.1\n"),
    ];
    assert_finding("MA043", &[&files, others].concat(), expected);
}

fn assert_steps(steps: &str, others: &[(&str, &str)], expected: &str) {
    let dockerfile = format!("FROM flink:1.20.1\n{steps}\n");
    assert_sql(
        "",
        &[&[("Dockerfile", &*dockerfile)], others].concat(),
        expected,
    );
}

#[test]
fn a_dockerfile_adds_a_second_planner() {
    let download = format!("RUN wget -P /opt/flink/lib https://repo.example/{PLANNER}");
    for (steps, expected) in [
        (COPY, TWO_PLANNERS),
        (&COPY.replace(" cp ", " mv "), TWO_PLANNERS),
        (&download, TWO_PLANNERS),
        (
            &format!("{COPY}\n#RUN rm lib/flink-table-planner-loader-*.jar"),
            TWO_PLANNERS,
        ),
        (&COPY.replace("RUN", "RUN test -n \"$HIVE\" &&"), ""),
        (
            &format!("ADD https://repo.example/{PLANNER} /opt/flink/lib/"),
            TWO_PLANNERS,
        ),
        (
            &format!("{COPY} && rm -rf /var/lib/apt/lists/*"),
            TWO_PLANNERS,
        ),
        (&download.replace("/opt/flink/lib", "/opt/dinky/lib"), ""),
        (&download.replace("1.20.1", "1.14.6"), ""),
        (&format!("RUN cp /opt/flink/lib/{PLANNER} /opt/dinky/"), ""),
    ] {
        assert_steps(steps, &[], expected);
    }

    let old = format!("FROM flink:1.14.6\n{COPY}\n");
    assert_sql("", &[("Dockerfile", &old)], "");
}

#[test]
fn a_directory_or_a_volume_brings_the_planner() {
    let jar = [(&*format!("jars/{PLANNER}"), "")];
    assert_steps("COPY jars /opt/flink/lib/", &jar, TWO_PLANNERS);
    assert_steps("COPY jars/*.jar /opt/flink/lib/", &jar, TWO_PLANNERS);
    let with_ignored = [jar[0], (".dockerignore", "jars/*planner*")];
    assert_steps("COPY jars /opt/flink/lib/", &with_ignored, "");
    assert_steps("COPY jars/*kafka*.jar /opt/flink/lib/", &jar, "");

    for (volume, expected) in [
        (
            &*format!("./jars/{PLANNER}:/opt/flink/lib/planner.jar"),
            TWO_PLANNERS,
        ),
        ("./jars:/opt/flink/lib/more", TWO_PLANNERS),
        ("./jars:/opt/flink/lib", ""),
        ("./jars:/opt/flink/usrlib", ""),
    ] {
        assert_sql(&format!("volumes: ['{volume}']"), &jar, expected);
    }
}

#[test]
fn one_of_the_jars_can_be_removed_in_many_ways() {
    for step in [
        "RUN rm /opt/flink/lib/flink-table-planner-loader-*.jar",
        "RUN cd lib && rm -f flink-table-planner-*",
        "RUN mv /opt/flink/lib/flink-table-planner-* /tmp/",
        "RUN find /opt/flink/lib -name '*planner-l*' -delete",
        "RUN bash prepare.sh",
        "RUN rm lib/flink-table-planner_2.12-1.20.1.jar",
        "RUN (/bin/rm -f lib/*planner-l* || true)",
        "COPY empty.jar /opt/flink/lib/flink-table-planner-loader-1.20.1.jar",
    ] {
        assert_steps(&format!("{COPY}\n{step}"), &[], "");
    }

    let page = "docker compose exec boss rm lib/flink-table-planner-loader-1.20.1.jar";
    assert_steps(COPY, &[("README.md", page)], "");

    let dockerfile = format!("FROM flink:1.20.1\n{COPY}\n");
    for fields in [
        "volumes: ['/dev/null:/opt/flink/lib/flink-table-planner-loader-1.20.1.jar']",
        "entrypoint: [bash, -c, 'rm lib/*planner-l*; /docker-entrypoint.sh $$0']",
        "entrypoint: /start.sh",
    ] {
        assert_sql(fields, &[("Dockerfile", &dockerfile)], "");
    }
}

#[test]
fn only_a_client_in_the_container_gets_its_options() {
    for (page, expected) in [
        (CLIENT, UNREACHED),
        (
            "docker exec -it shop-boss-1 \\\n  ./bin/sql-client.sh embedded",
            UNREACHED,
        ),
        (&CLIENT.replace("boss", "worker"), ""),
        (&format!("# {CLIENT}"), ""),
        (&format!("Do not run `{CLIENT}`."), ""),
        (&format!("Don't forget to run `{CLIENT}`."), UNREACHED),
        (&format!("{CLIENT} $ARGUMENTS"), ""),
        (&format!("{CLIENT} gateway --endpoint gateway:8083"), ""),
        (
            &format!("docker cp client.yaml boss:/opt/flink/conf/config.yaml\n{CLIENT}"),
            "",
        ),
    ] {
        assert_sql(BIND_PORT, &[("README.md", page)], expected);
    }

    let further_service =
        format!("}}\n  client: {{image: 'flink:1.20.1', command: bin/sql-client.sh, {BIND_PORT}");
    assert_sql(&further_service, &[], "compose.yaml starts the SQL client");
}

#[test]
fn any_port_and_the_name_of_a_service_stop_the_client() {
    let file = ("conf/config.yaml", "rest:\n  bind-port: 8081\n");
    let address = |host| BIND_PORT.replace("port: 8081", &format!("address: {host}"));
    for (fields, expected) in [
        ("volumes: ['./conf:/opt/flink/conf']", UNREACHED),
        (&BIND_PORT.replace("8081", "8081-8090"), UNREACHED),
        (&BIND_PORT.replace("bind-", ""), ""),
        ("command: jobmanager -Drest.bind-port=8081", ""),
        (&address("boss"), "write `rest.bind-address: 0.0.0.0`"),
        (&address("0.0.0.0"), ""),
        (
            &format!("extra_hosts: ['boss:127.0.0.1'], {}", address("boss")),
            "",
        ),
    ] {
        assert_sql(fields, &[("README.md", CLIENT), file], expected);
    }
}

#[test]
fn the_gateway_can_have_an_address_of_its_own() {
    const ADDRESS: &str = "rest:\n  bind-address: boss\n";

    let with_own =
        format!("{ADDRESS}sql-gateway:\n  endpoint:\n    rest:\n      bind-address: localhost\n");
    for (text, expected) in [(ADDRESS, UNREACHED), (&with_own, "")] {
        let files = [("README.md", CLIENT), ("conf/config.yaml", text)];
        assert_sql("volumes: ['./conf:/opt/flink/conf']", &files, expected);
    }
}

#[test]
fn the_client_hides_no_fault_of_a_later_job() {
    let page =
        format!("{CLIENT}\ndocker compose exec boss flink run com.example.Orders orders.jar");
    let services =
        format!("services:\n  boss: {{image: 'flink:1.20.1', command: jobmanager, {BIND_PORT}}}\n");
    let files = [("compose.yaml", &*services), ("README.md", &page)];
    assert_finding("MA026", &files, "README.md");
}

#[test]
fn older_clients_ignore_the_port() {
    for (tag, expected) in [
        ("1.18.1", ""),
        ("1.19.0", ""),
        ("1.19", UNREACHED),
        ("latest", UNREACHED),
    ] {
        let dockerfile = format!("FROM flink:{tag}\n");
        assert_sql(
            BIND_PORT,
            &[("README.md", CLIENT), ("Dockerfile", &dockerfile)],
            expected,
        );
    }
}
