//! Commands that a service gets from its Dockerfile, or from a script of the project.

use crate::given_files::{compose, repository, validate};
use crate::hidden_faults::{GIT, in_compose, with_options};
use crate::idle_options::{assert_reported, assert_silent};
use crate::setup_faults::assert_finding;
use std::fs::Permissions;
use std::os::unix::fs::PermissionsExt as _;

const NONE: [&str; 0] = [];
const WARNING: [&str; 1] = ["warning"];
const SCRIPT: &str = "#!/bin/bash\nsleep 9\nflink run wren.jar\n";
const MOUNTED: &str = "image: 'flink:1.18.1', volumes: ['./code:/code']";

fn with_client(fields: &str) -> String {
    format!("{}  flink-client: {{{fields}}}\n", with_options("", ""))
}

/// The findings of a rule for a service with these fields, whose Dockerfile has these steps.
fn in_built(rule: &str, fields: &str, steps: &str, script: &str) -> Vec<String> {
    let dockerfile = format!("FROM flink:1.18.1\nWORKDIR /code\nCOPY code/go.sh .\n{steps}\n");
    let files = [("Dockerfile", &*dockerfile), ("code/go.sh", script)];
    in_compose(rule, &with_client(&format!("build: ., {fields}")), &files)
}

#[test]
fn the_client_of_a_dockerfile_needs_an_address() {
    for steps in [
        r#"CMD ["flink", "run", "wren.jar"]"#,
        "CMD sleep 9 && flink run wren.jar",
        "ENTRYPOINT [\"flink\"]\nCMD [\"run\", \"wren.jar\"]",
        r#"ENTRYPOINT ["bash", "go.sh"]"#,
        "CMD ./go.sh",
    ] {
        let check = |fields| in_built("XF009", fields, steps, SCRIPT);
        assert_eq!(check(""), WARNING, "{steps}");
        assert_eq!(
            check("environment: [FLINK_JOBMANAGER_HOST=jobmanager]"),
            WARNING,
            "{steps}"
        );
        for fields in [
            "entrypoint: sleep 9",
            "environment: ['FLINK_PROPERTIES=rest.address: jobmanager']",
            "network_mode: 'service:jobmanager'",
        ] {
            assert_eq!(check(fields), NONE, "{steps}, {fields}");
        }
    }
}

#[test]
fn a_script_can_give_its_client_an_address() {
    let compose = with_client(&format!("{MOUNTED}, command: bash /code/go.sh"));
    let check = |script: &str| in_compose("XF009", &compose, &[("code/go.sh", script)]);
    assert_eq!(check(SCRIPT), WARNING);

    for (from, to) in [
        ("run", "run -m jobmanager:8081"),
        ("run", "run $FLAGS"),
        ("sleep 9", ". ./flink.env"),
        ("wren.jar", "--help"),
        ("sleep 9", "start-cluster.sh"),
        ("sleep 9", "cat more >> conf/flink-conf.yaml"),
    ] {
        assert_eq!(check(&SCRIPT.replace(from, to)), NONE, "{to}");
    }
}

#[test]
fn the_client_of_a_dockerfile_needs_python() {
    for steps in ["CMD flink run -py wren.py", r#"ENTRYPOINT ["./go.sh"]"#] {
        let check = |steps: &str| in_built("MA026", "", steps, "flink run -py wren.py");
        assert_eq!(check(steps), WARNING, "{steps}");
        assert_eq!(
            check(&format!(
                "COPY wren.py .\nRUN apt install python-is-python3\n{steps}"
            )),
            NONE
        );
    }
}

#[test]
fn a_mounted_script_must_be_executable() {
    let is_reported = |command: &str, mode: u32, page: &str| {
        let compose = with_client(&format!("{MOUNTED}, {command}"));
        let directory = repository(&[
            GIT,
            ("compose.yaml", &compose),
            ("code/go.sh", SCRIPT),
            ("README.md", page),
        ]);
        let script = directory.path().join("code/go.sh");
        std::fs::set_permissions(script, Permissions::from_mode(mode)).expect("a file");
        let report = validate(directory.path(), &["compose.yaml"]).stdout;
        report.contains("./code/go.sh is not executable")
    };

    for command in ["command: /code/go.sh now", "entrypoint: sh -c /code/go.sh"] {
        assert!(
            is_reported(command, 0o644, "chmod +x other.sh"),
            "{command}"
        );
        assert!(!is_reported(command, 0o755, ""));
        assert!(!is_reported(command, 0o644, "chmod +x code/*.sh"));
    }
    assert!(!is_reported("command: bash /code/go.sh", 0o644, ""));
    assert!(!is_reported(
        "entrypoint: bash, command: /code/go.sh",
        0o644,
        ""
    ));
}

#[test]
fn a_dockerfile_can_repair_its_script() {
    let check = |steps: &str, script: &str| {
        in_built("MA017", "", &format!("{steps}\nCMD [\"./go.sh\"]"), script)
    };
    assert_eq!(check("", SCRIPT), WARNING);
    assert_eq!(check("RUN chmod +x go.sh", SCRIPT), NONE);
    assert_eq!(check("ENTRYPOINT [\"bash\"]", SCRIPT), NONE);
    assert_eq!(check("COPY --from=tools /scripts .", SCRIPT), NONE);

    let of_windows = SCRIPT.replace('\n', "\r\n");
    assert_eq!(check("RUN chmod +x go.sh", &of_windows), WARNING);
    assert_eq!(
        check("RUN chmod +x go.sh && sed -i 's/\\r$//' *", &of_windows),
        NONE
    );
}

#[test]
fn services_with_one_start_script_have_one_finding() {
    let compose = with_options("", "").replace("image: flink:1.18.1", "build: .");
    let files = [
        (
            "Dockerfile",
            "FROM flink:1.18.1\nCOPY docker-entrypoint.sh /\n",
        ),
        ("docker-entrypoint.sh", SCRIPT),
    ];
    assert_eq!(in_compose("MA017", &compose, &files), WARNING);
}

#[test]
fn functions_in_python_need_pyflink_on_the_task_managers() {
    const JOB: &str = "env.from_collection([1]).map(str).print()\n";
    let check = |compose: &str, job: &str| {
        let dockerfile = "FROM flink:1.18.1\nRUN apt install python3-pip python-is-python3\n\
            RUN pip install apache-flink\nCOPY code /code\n";
        in_compose(
            "MA026",
            compose,
            &[("Dockerfile", dockerfile), ("code/wren.py", job)],
        )
    };
    let compose =
        with_client("build: ., command: 'flink run -m jobmanager:8081 -py /code/wren.py'");

    assert_eq!(check(&compose, JOB), WARNING);
    assert_eq!(check(&compose, "name = udf(str)"), NONE);
    assert_eq!(
        check(&compose, "name = udf(str)\nrows.select(name(a))"),
        WARNING
    );
    assert_eq!(
        check(&compose, &format!("# {JOB}env.execute_sql(query)")),
        NONE
    );
    for (from, to) in [
        ("image: flink:1.18.1", "build: ."),
        ("-py", "-pyarch wren.zip -py"),
        ("-m jobmanager:8081", "-t local"),
        ("-py", "-pyexec /code/venv/bin/python -py"),
        ("-m jobmanager:8081", "-Drest.address=other"),
        ("-m jobmanager", "-m other"),
    ] {
        assert_eq!(check(&compose.replace(from, to), JOB), NONE, "{to}");
    }
}

#[test]
fn a_compose_file_can_have_only_a_built_client() {
    let compose = "services:\n  flink-job:\n    build: .\n";
    let dockerfile = "FROM flink:1.18.1\nCMD flink run -py wren.py\n";
    assert_eq!(
        in_compose("MA026", compose, &[("Dockerfile", dockerfile)]),
        WARNING
    );
}

#[test]
fn a_client_beside_a_cluster_can_have_any_name() {
    let compose =
        with_client("build: ., command: flink run -py wren.py").replace("flink-client", "wren");
    assert_eq!(
        in_compose("MA026", &compose, &[("Dockerfile", "FROM flink:1.18.1")]),
        WARNING
    );
}

#[test]
fn a_wrapper_runs_the_command_of_the_service() {
    let fields = "volumes: ['./code:/jobs'], command: flink run -py /jobs/absent.py";
    assert_eq!(
        in_built("MA026", fields, r#"ENTRYPOINT ["tini", "--"]"#, ""),
        WARNING
    );
}

#[test]
fn pyflink_supports_only_some_versions_of_python() {
    const APT: &str = "apt-get install -y python3-pip";

    for (base, command, version, count) in [
        ("flink:1.18", APT, "1.16.0", 1),
        ("flink:1.18", APT, "1.18.1", 0),
        ("flink:1.13", APT, "1.13.6", 0),
        ("flink", APT, "1.20.0", 1),
        ("flink", APT, "2.2.0", 0),
        ("flink:1.20", "tar xf Python-3.7.9.tgz", "1.20.1", 1),
        (
            "flink:1.16",
            "apt install python3 && tar xf Python-3.7.9.tgz",
            "1.16.3",
            0,
        ),
        (
            "flink",
            "apt install python3-pip gcc openjdk-17-jdk",
            "2.0.2",
            0,
        ),
    ] {
        let dockerfile = format!(
            "FROM {base}\nCOPY needed.txt .\nRUN {command}\nRUN pip3 install -r needed.txt\n"
        );
        let needed = format!("apache_flink == {version}\n");
        let files = [("Dockerfile", &*dockerfile), ("needed.txt", &needed)];
        assert_eq!(
            in_compose("MA020", &with_client("build: ."), &files),
            WARNING[..count],
            "{dockerfile}{needed}"
        );
    }
}

#[test]
fn a_shell_cannot_call_the_sql_client_through_flink() {
    let job = |script: &str| {
        format!(
            "apiVersion: batch/v1\nkind: Job\nmetadata: {{name: wren}}\nspec:\n  template:\n    spec:\n      \
             restartPolicy: Never\n      containers:\n      \
             - {{name: a, image: 'shop-flink:1', command: [bash, -ec], args: [\"{script}\"], \
             env: [{{name: FLINK_PROPERTIES, value: 'rest.address: boss'}}]}}\n"
        )
    };

    let wrong = job("/docker-entrypoint.sh jobmanager &\\nflink sql-client -f a.sql\\n");
    assert_reported("wren.yaml", &wrong, "write `bin/sql-client.sh`");
    for script in [
        "flink sql-client || sleep 9",
        "echo flink sql-client",
        "sleep 9 # a; flink sql-client",
        "jobmanager.sh start-foreground; flink sql-client",
    ] {
        assert_silent("wren.yaml", &job(script), "bin/sql-client.sh");
    }
}

#[test]
fn a_variable_with_the_savepoint_stands_behind_an_argument_of_the_job() {
    const EXPORT: &str = "export SAVEPOINT=\"--fromSavepoint $path\"";
    const LOST: &str = "move the variable SAVEPOINT before `-p`";

    for (arguments, script, expected) in [
        ("-p 12 ${SAVEPOINT:-}", EXPORT, LOST),
        (
            "-p 12 $SAVEPOINT",
            "SAVEPOINT='-s /a' docker compose up",
            LOST,
        ),
        ("${SAVEPOINT:-} -p 12", EXPORT, ""),
        ("-p 12 $RESTORE", "export RESTORE='-s earliest'", ""),
        ("${FLAGS} ${SAVEPOINT:-}", EXPORT, ""),
        ("--input ${SAVEPOINT}", "export SAVEPOINT=/savepoints/a", ""),
        ("-p 12 ${SAVEPOINT:-}", "OLD_SAVEPOINT='-s /a'", ""),
    ] {
        let command = format!("standalone-job --job-classname a.Orders {arguments}");
        let text = compose("flink:1.20.1", "").replace("jobmanager", &command);
        assert_finding(
            "MA013",
            &[("compose.yaml", &text), ("up.sh", script)],
            expected,
        );
    }
}
