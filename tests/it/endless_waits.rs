//! Health checks and loops that always fail (MA039). `tests/live/probe_paths.rs` sends the requests
//! to real JobManagers.

use crate::given_files::{repository, validate};
use crate::setup_faults::{assert_finding, cluster};
use crate::support::fctl;

const HEALTHY: &str = "    depends_on: {boss: {condition: service_healthy}}\n";
const HEAD: &str = "which a JobManager answers with 404";
const NO_NC: &str = "needs `nc`";

/// A cluster whose TaskManager waits for the health check of the JobManager.
fn checked_cluster(test: &str, lines: &str) -> String {
    cluster(&format!("healthcheck:\n      test: {test}\n    {lines}")) + HEALTHY
}

#[track_caller]
fn assert_check(test: &str, lines: &str, expected: &str) {
    let text = checked_cluster(test, lines);
    assert_finding("MA039", &[("compose.yaml", &text)], expected);
}

#[track_caller]
fn assert_loop(script: &str, expected: &str) {
    let client = "  client:\n    image: flink:1.20.1\n    command:\n";
    let line = script.replace('\n', "\n      ");
    let inline = format!(
        "{}{client}    - bash\n    - -c\n    - |\n      {line}\n",
        cluster("")
    );
    assert_finding("MA039", &[("compose.yaml", &inline)], expected);

    let mounted = cluster("") + client + "      bash /run.sh\n    volumes: [./run.sh:/run.sh]\n";
    assert_finding(
        "MA039",
        &[("compose.yaml", &mounted), ("run.sh", script)],
        expected,
    );
}

#[test]
fn a_job_manager_refuses_head_and_unknown_paths() {
    for (test, expected) in [
        ("[CMD, wget, -q, --spider, 'http://localhost:8081']", HEAD),
        ("[CMD-SHELL, 'curl -sfI boss:8081/config || exit 1']", HEAD),
        ("curl -f http://127.0.0.1:8081/health", "with `/health`"),
        (
            "wget -qO- localhost:8081/v1/status | grep -q UP",
            "`/status`",
        ),
        ("curl -fI localhost:8081 | grep -q HTTP", ""),
        ("curl -f localhost:8081/overview", ""),
        ("wget --output-document=/dev/null localhost:8081/config", ""),
        ("curl -sI localhost:8081/health", ""),
        ("curl -fI -X GET localhost:8081", ""),
        (
            "curl -f localhost:8081/health || curl -f localhost:8081",
            "",
        ),
        ("curl -f localhost:8081/health; true", ""),
        ("curl -f localhost:9249/metrics", ""),
        ("wget -S --spider localhost:8081 2>&1 | grep HTTP", ""),
    ] {
        assert_check(test, "", expected);
    }
}

#[test]
fn a_published_port_is_only_on_the_host() {
    let (test, ports) = ("curl localhost:8082", "ports: ['8082:8081']");
    assert_check(test, ports, "asks port 8082");
    assert_check(test, "ports: ['18082:8081']", "");

    for other in [
        "environment: {FLINK_PROPERTIES: 'rest.port: 8082'}",
        "volumes: [./conf:/opt/flink/conf]",
        "env_file: flink.env",
        "network_mode: host",
        "environment: {JVM_ARGS: '-javaagent:jmx.jar=8082'}",
    ] {
        assert_check(test, &format!("{ports}\n    {other}"), "");
    }
}

#[test]
fn docker_gives_a_check_to_sh_or_to_no_shell() {
    for (test, expected) in [
        ("[CMD, 'curl -f localhost:8081']", "as one text"),
        (
            "'echo > /dev/tcp/localhost/8081 || exit 1;'",
            "uses `/dev/tcp`",
        ),
        ("[CMD, bash, -c, 'echo > /dev/tcp/localhost/8081']", ""),
        ("timeout -k 2 1 bash -c '</dev/tcp/localhost/8081'", ""),
        (
            "bash -c 'true && echo > /dev/tcp/localhost/8081 && true'",
            "",
        ),
        ("timeout 1 bash -c '</dev/tcp/localhost/8081'", ""),
    ] {
        assert_check(test, "", expected);
    }
}

#[test]
fn a_service_can_add_the_program() {
    for (lines, expected) in [
        ("environment: {HADOOP_CLASSPATH: /hadoop}", NO_NC),
        ("environment:\n      PATH: /tools:/usr/bin", ""),
        ("post_start: [{command: ./prepare}]", ""),
        ("volumes: [./nc:/usr/local/bin/nc]", ""),
    ] {
        assert_check("nc -z localhost 6123", lines, expected);
    }
}

#[test]
fn a_check_without_a_waiting_service_is_an_info() {
    let text = cluster("") + "    healthcheck: {test: 'curl localhost:8081'}\n";
    let directory = repository(&[("compose.yaml", &text)]);
    let report = validate(directory.path(), &["--select", "MA039", "compose.yaml"]).json();

    let finding = &report["diagnostics"][0];
    assert_eq!(finding["severity"], "info");
    assert_eq!(
        finding["message"],
        "the health check asks port 8081 of a TaskManager, but only a JobManager opens that port: the container never becomes healthy"
    );
}

#[test]
fn a_dockerfile_can_add_the_program() {
    let text = checked_cluster("nc -z localhost 6123", "build: .");
    for (step, expected) in [
        ("RUN apt-get update && apt-get install -y python3", NO_NC),
        ("COPY orders.jar /opt/flink/usrlib/", NO_NC),
        (
            "RUN apt-get update && apt-get install -y netcat-openbsd",
            "",
        ),
        ("RUN apt-get update && apt-get install -y $(cat list)", ""),
        ("COPY tools /usr/local/bin/", ""),
        ("RUN ./prepare.sh", ""),
    ] {
        let dockerfile = format!("FROM flink:1.20.1\n{step}\n");
        let files = [("compose.yaml", &*text), ("Dockerfile", &dockerfile)];
        assert_finding("MA039", &files, expected);
    }
}

#[test]
fn another_image_can_have_the_program() {
    let text = checked_cluster("nc -z localhost 6123", "");
    assert_finding("MA039", &[("compose.yaml", &text)], "never starts `worker`");

    for image in ["flink:1.7-alpine", "shop/flink:1.20.1"] {
        let text = text.replace("flink:1.20.1", image);
        assert_finding("MA039", &[("compose.yaml", &text)], "");
    }
    for other in [
        ("compose.override.yaml", "services: {}\n"),
        ("build.sh", "docker build -t flink:1.20.1 .\n"),
    ] {
        assert_finding("MA039", &[("compose.yaml", &text), other], "");
    }
}

#[test]
fn a_condition_needs_a_health_check() {
    let text = cluster("") + HEALTHY;
    assert_finding(
        "MA039",
        &[("compose.yaml", &text)],
        "`boss` has no health check",
    );

    let optional = text.replace("healthy}", "healthy, required: false}");
    assert_finding("MA039", &[("compose.yaml", &optional)], "");

    let built = cluster("build: .") + HEALTHY;
    let dockerfile = "FROM flink:1.20.1\nHEALTHCHECK CMD true\n";
    assert_finding(
        "MA039",
        &[("compose.yaml", &built), ("Dockerfile", dockerfile)],
        "",
    );
}

#[test]
fn a_loop_waits_for_ever() {
    for (condition, expected) in [
        ("until nc -z kafka 9092", NO_NC),
        ("echo wait && while ! timeout 1 nc -z kafka 9092", NO_NC),
        ("until curl -s boss:8081/jobs | jq -e .jobs", "needs `jq`"),
        (
            "until wget --spider http://boss:8081 > /dev/null 2>&1",
            HEAD,
        ),
        ("until curl -s localhost:8081", "write `boss` instead"),
        ("echo the source adapter\nuntil nc -z kafka 9092", NO_NC),
        ("socat a b&\nuntil curl -s localhost:8081", ""),
        ("until curl -f boss:8081/config", ""),
        ("until bash -c '</dev/tcp/kafka/9092'", ""),
        ("while nc -z kafka 9092", ""),
        ("until ! nc -z kafka 9092", ""),
        ("until nc -z kafka 9092 || [ -f /ready ]", ""),
        ("while ! nc -z kafka 9092 && [ ! -f /ready ]", ""),
        ("apt-get install -y ncat\nuntil nc -z kafka 9092", ""),
        ("start-cluster.sh\nuntil curl -s localhost:8081", ""),
    ] {
        let script = format!("{condition}; do\n  sleep 1\ndone\nflink run a.jar");
        assert_loop(&script, expected);
    }
}

#[test]
fn not_each_loop_holds_up_its_script() {
    for (script, expected) in [
        ("until nc -z a 1\ndo\n  [ -f /late ] && exit 1\ndone", NO_NC),
        (
            "hold() {\nuntil nc -z a 1; do sleep 1; done\n}\nhold",
            NO_NC,
        ),
        ("hold() {\nuntil nc -z a 1; do sleep 1; done\n}", ""),
        (
            "until nc -z a 1; do echo not done; [ -f /late ] && break; done",
            "",
        ),
        ("until nc -z a 1; do sleep 1; done &", ""),
        (
            "if [ -f /a ]; then\nuntil nc -z a 1; do sleep 1; done\nfi",
            "",
        ),
        (
            "# until nc -z a 1; do sleep 1; done\necho 'until nc; do a; done'",
            "",
        ),
    ] {
        assert_loop(script, expected);
    }
}

#[test]
fn a_request_with_several_addresses_is_not_checked() {
    assert_check("curl -f localhost:8081/health localhost:8081", "", "");
    assert_check("curl -f localhost:8081/health http://proxy/", "", "");
}

#[test]
fn an_apostrophe_in_quotes_does_not_hide_a_later_command() {
    assert_check("echo \"it's up\" && nc -z localhost 6123", "", NO_NC);
}

#[test]
fn docker_compose_refuses_a_test_without_cmd_and_a_duration_without_a_unit() {
    const NO_DURATION: &str = "is not a duration";

    for (check, expected) in [
        ("test: [curl, -f, 'boss:8081']", "does not begin with `CMD`"),
        ("test: ['CMD curl boss:8081']", "does not begin with `CMD`"),
        ("test: [NONE]", ""),
        ("test: ['${KIND}', x]", ""),
        ("interval: 10", NO_DURATION),
        ("timeout: 5 s", NO_DURATION),
        ("start_period: 1min", NO_DURATION),
        ("interval: 1m30s, timeout: 1.5s, retries: 3", ""),
        ("interval: '${EVERY:-10}s'", ""),
    ] {
        let text = cluster(&format!("healthcheck: {{{check}}}"));
        assert_finding("MA020", &[("compose.yaml", &text)], expected);
    }
}

#[test]
fn docker_compose_does_not_check_the_test_of_an_inactive_service() {
    let text = cluster("") + "  db: {image: db, profiles: [db], healthcheck: {test: [ping]}}\n";
    assert_finding("MA020", &[("compose.yaml", &text)], "");
}

#[test]
fn a_snippet_masks_an_address_that_can_have_a_secret() {
    for (address, is_shown) in [
        ("http://localhost:8081/config", true),
        ("localhost:8081/?key=h7kq2", false),
    ] {
        let text = checked_cluster(&format!("wget --spider {address}"), "");
        let directory = repository(&[("compose.yaml", &text)]);
        let report = fctl(["validate", "compose.yaml"])
            .dir(directory.path())
            .run()
            .stdout;
        assert!(report.contains("MA039"), "{report}");
        assert_eq!(report.contains(address), is_shown, "{report}");
    }
}
