//! Compose files that do not work for somebody who clones the repository and follows its README.

use crate::field_samples::severities;
use crate::hidden_faults::{in_compose, with_options};

const NONE: [&str; 0] = [];
const WARNING: [&str; 1] = ["warning"];

#[test]
fn a_named_task_manager_cannot_be_scaled() {
    let unnamed = with_options("", "");
    let named = format!("{unnamed}    container_name: wren\n");
    let check = |compose: &str, page| in_compose("MA020", compose, &[("README.md", page)]);

    for page in [
        "docker compose up -d --scale taskmanager=2",
        "docker compose up --scale taskmanager=2 && docker compose logs -f taskmanager",
        "Run `docker-compose scale taskmanager=3`.",
        "docker compose -f ./compose.yaml up \\\r\n  --scale=taskmanager=2",
    ] {
        assert_eq!(check(&named, page), WARNING, "{page}");
        assert_eq!(check(&unnamed, page), NONE, "{page}");
    }
    for page in [
        "docker compose up --scale taskmanager=1",
        "docker compose up --scale broker=2",
        "# docker compose up --scale taskmanager=2",
        "docker compose -f cloud/compose.yaml up --scale taskmanager=2",
        "docker service scale taskmanager=2",
        "Remove container_name.\ndocker compose up --scale taskmanager=2",
    ] {
        assert_eq!(check(&named, page), NONE, "{page}");
    }

    let page = (
        "README.md",
        "cd large; docker compose up --scale taskmanager=2",
    );
    assert_eq!(
        in_compose("MA020", &named, &[page, ("large/compose.yaml", &unnamed)]),
        NONE
    );
    assert_eq!(check(&format!("{named}    scale: 2\n"), page.1), ["error"]);
}

#[test]
fn a_file_outside_of_git_needs_an_origin() {
    let compose = with_options("", "").replace("image: flink:1.18.1", "build: .");
    let check = |source: &str, other| {
        let dockerfile = format!("FROM flink:1.18.1\nCOPY {source} /jobs/\n");
        in_compose(
            "MA020",
            &compose,
            &[
                ("Dockerfile", &dockerfile),
                (".gitignore", "jobs/\n*.jar"),
                other,
            ],
        )
    };

    for source in ["jobs/wren.sql", "lib/wren.jar"] {
        assert_eq!(check(source, ("README.md", "")), WARNING, "{source}");
    }
    for (source, other) in [
        ("jobs/wren.sql", ("jobs/wren.sql", "")),
        (
            "jobs/wren.sql",
            ("README.md", "Write your query into wren.sql."),
        ),
        (
            "jobs/wren.sql",
            (".github/workflows/image.yml", "run: cp ../*.sql jobs"),
        ),
        ("jobs/wren.sql", ("wren.sql.example", "")),
        ("lib/wren.jar", ("README.md", "Download the jars first.")),
        ("lib/wren.jar", ("pom.xml", "")),
        ("lib/wren.jar", ("README.md", "Ask the vendor for wren.")),
        ("target/wren.jar", ("README.md", "")),
    ] {
        assert_eq!(check(source, other), NONE, "{source} {other:?}");
    }
}

#[test]
fn services_at_the_top_level_need_docker_compose_1() {
    let old = "leader:\n  image: flink:1.17\n  command: jobmanager\n";
    let check = |name, text: &str| severities("MA020", &[(name, text)]);

    assert_eq!(check("docker-compose.yml", old), WARNING);
    assert_eq!(
        check("compose.yaml", &format!("version: '3'\n{old}")),
        WARNING
    );

    let corrected = format!("services:\n  {}", old.replace('\n', "\n  "));
    assert_eq!(check("docker-compose.yml", &corrected), NONE);
    assert_eq!(
        check("docker-compose.yml", &old.replace("flink", "wren")),
        NONE
    );
    assert_eq!(check("values.yaml", old), NONE);
}

#[test]
fn a_script_only_prepares_the_directories_that_it_can_mean() {
    let compose = with_options("state.checkpoints.dir: file:///state", "").replace(
        "    command:",
        "    volumes: ['./data/flink:/state']\n    command:",
    );
    let check = |line| in_compose("CP011", &compose, &[("up.sh", line)]);

    for line in [
        "chmod 777 \"$HERE/data/mysql\"",
        "# MySQL runs chown for $DIRS",
    ] {
        assert_eq!(check(line), WARNING, "{line}");
    }
    for line in [
        "chmod 777 \"$1\"",
        "chmod 777 $STATE/checkpoints",
        "chown -R 9999 /home/$USER/shop",
        "chmod -R 777 ${HERE}/data/",
        "chown 9999 $HERE/d*",
    ] {
        assert_eq!(check(line), NONE, "{line}");
    }
}
