//! Jobs and their clients, compared with the containers in which they start.

use crate::field_samples::severities;
use crate::hidden_faults::{GIT, in_compose, with_options};
use crate::missing_parts::{deployment, in_manifest, with_config_map};
use crate::setup_faults::{assert_finding, cluster};

const NONE: [&str; 0] = [];
const WARNING: [&str; 1] = ["warning"];
const PYTHON_JOB: &str =
    "docker compose exec -T jobmanager \\\n  ./bin/flink run -d -py /jobs/wren.py";
const WITH_PYTHON: (&str, &str) = (
    "Dockerfile",
    "FROM flink:1.18.1\nRUN apt-get install -y python-is-python3\n",
);

fn with_client(command: &str, options: &str) -> String {
    format!(
        "{}  client:\n    image: flink:1.18.1\n    command: {command}\n    \
         environment: {{FLINK_PROPERTIES: \"jobmanager.rpc.address: jobmanager\\n{options}\"}}\n",
        with_options("", "")
    )
}

fn built(compose: &str) -> String {
    compose.replace("image: flink:1.18.1", "build: .")
}

#[test]
fn a_client_needs_the_address_of_the_rest_api() {
    let check = |command, options| in_compose("XF009", &with_client(command, options), &[]);
    for command in [
        "bash bin/sql-client.sh",
        "bash -euc 'TZ=UTC timeout 9 flink run wren.jar'",
        "bin/sql-gateway.sh start-foreground -Dsql-gateway.endpoint.rest.address=client",
        "bash -c \"echo 'soon; now' && flink run wren.jar; tail -f /dev/null\"",
    ] {
        assert_eq!(check(command, ""), WARNING, "{command}");
        assert_eq!(check(command, "rest.address: jobmanager"), NONE);
        assert_eq!(check(command, "${MORE}"), NONE);
    }

    assert_eq!(check("flink run -m jobmanager:8081 wren.jar", ""), NONE);
    assert_eq!(
        check("bash -c \"echo 'later; flink run wren.jar'\"", ""),
        NONE
    );
    let old = with_client("flink run wren.jar", "").replace("1.18.1", "1.14.6");
    assert_eq!(in_compose("XF009", &old, &[]), NONE);
}

#[test]
fn a_job_for_pyflink_needs_python() {
    let compose = built(&with_options("", ""));
    let check = |steps: &str, script: &str| {
        let dockerfile =
            format!("FROM flink:1.18.1\nRUN apt-get install -y python3 python3-pip\n{steps}\n");
        in_compose(
            "MA026",
            &compose,
            &[("Dockerfile", &dockerfile), ("run.sh", script)],
        )
    };
    assert_eq!(check("RUN pip3 install apache-flink", PYTHON_JOB), WARNING);

    for steps in [
        "RUN apt-get install python",
        "RUN apt-get install python-is-python3",
        "RUN cd /usr/bin && ln python3 python",
        "RUN ./prepare.sh",
        "ENV PATH=/wren:$PATH",
        "ENV PYFLINK_CLIENT_EXECUTABLE=python3",
    ] {
        assert_eq!(check(steps, PYTHON_JOB), NONE, "{steps}");
    }
    for (from, to) in [
        ("-d", "-pyclientexec python3"),
        ("jobmanager", "notebook"),
        ("-d", "wren.jar"),
        ("docker", "# docker"),
        ("docker", "cat <<END\ndocker"),
    ] {
        assert_eq!(check("", &PYTHON_JOB.replace(from, to)), NONE, "{to}");
    }
}

#[test]
fn the_file_of_a_job_does_not_exist() {
    let compose = built(&with_options("", "volumes: ['./work:/jobs']"));
    let check = |script, other| {
        in_compose(
            "MA026",
            &compose,
            &[WITH_PYTHON, ("work/other.py", ""), script, other],
        )
    };
    let (script, nothing) = (("run.sh", PYTHON_JOB), ("notes.txt", ""));

    assert_eq!(check(script, nothing), WARNING);
    assert_eq!(
        check(
            (
                "run.sh",
                "docker exec jobmanager sql-client.sh -f /jobs/a.sql"
            ),
            nothing
        ),
        WARNING
    );
    assert_eq!(check(("README.md", PYTHON_JOB), nothing), WARNING);
    assert_eq!(check(("lesson.md", PYTHON_JOB), nothing), NONE);
    for other in [
        ("work/wren.py", ""),
        (".gitignore", "wren.py"),
        ("make.sh", "cp a work/wren.py"),
        ("other.yaml", &compose),
        ("copy.sh", "docker cp a/. jobmanager:/jobs"),
    ] {
        assert_eq!(check(script, other), NONE, "{other:?}");
    }
}

#[test]
fn the_image_of_flink_has_no_job_of_the_user() {
    const JAR: &str = "job: {jarURI: 'local:///jobs/wren.jar'}";
    const PYTHON: &str = "job: {jarURI: 'local:///opt/flink/opt/a.jar', args: [-py, wren.py]}";
    const VOLUME: &str = "podTemplate: {spec: {containers: [{name: flink-main-container, volumeMounts: [{name: a, mountPath: /jobs}]}]}}";
    let check = |image: &str, fields: &str| {
        in_manifest(
            "MA026",
            &deployment("", &format!("image: {image}\n  {fields}")),
        )
    };

    for job in [JAR, PYTHON] {
        assert_eq!(check("flink:1.18", job), WARNING);
        assert_eq!(check("flink:1.18-wren", job), NONE);
        assert_eq!(check("flink:1.18", &format!("{job}\n  {VOLUME}")), NONE);
    }
    assert_eq!(
        check("flink:1.18", &JAR.replace("jobs", "opt/flink/examples")),
        NONE
    );
}

#[test]
fn the_code_of_an_application_turns_checkpoints_on() {
    const HA: &str = "high-availability.type: kubernetes, state.checkpoints.dir: 's3://wren/a'";
    let check = |rule, options, job: &str| {
        let manifest = deployment(options, &format!("job: {{{job}}}"));
        let files = [
            GIT,
            ("wren.yaml", &manifest),
            (
                "wren/src/main/java/a/Wren.java",
                "S.getExecutionEnvironment().enableCheckpointing(9);",
            ),
            (
                "lark/src/main/java/b/Wren.java",
                "S.getExecutionEnvironment();",
            ),
        ];
        severities(rule, &files)
    };

    for job in ["entryClass: a.Wren", "jarURI: 'local:///wren-1.0.jar'"] {
        assert_eq!(check("HA029", "", job), WARNING);
        assert_eq!(check("HA029", HA, job), NONE);
        assert_eq!(check("HA027", HA, job), WARNING);
    }
    for job in [
        "entryClass: b.Wren",
        "jarURI: 'local:///lark.jar'",
        "jarURI: 'local:///wren-tools.jar'",
    ] {
        assert_eq!(check("HA029", "", job), NONE, "{job}");
    }
}

#[test]
fn neither_a_pod_nor_its_dockerfile_has_a_command() {
    const POD: &str = "spec: {containers: [{name: jobmanager, image: wren-flink}]}";
    let job = format!(
        "apiVersion: batch/v1\nkind: Job\nmetadata: {{name: wren}}\nspec: {{template: {{{POD}}}}}\n"
    );
    let template = format!("apiVersion: v1\nkind: Pod\nmetadata: {{name: wren}}\n{POD}\n");
    let check = |manifest, dockerfile| {
        let build = ("build.sh", "docker build -t wren-flink .");
        severities(
            "MA017",
            &[
                GIT,
                ("wren.yaml", manifest),
                ("FlinkDockerfile", dockerfile),
                build,
            ],
        )
    };

    assert_eq!(check(&job, "FROM flink:1.18.1\n"), WARNING);
    assert_eq!(
        check(&job, "FROM flink:1.18.1\nCMD [\"jobmanager\"]\n"),
        NONE
    );
    assert_eq!(check(&template, "FROM flink:1.18.1\n"), NONE);
}

#[test]
fn only_the_job_manager_has_an_account() {
    const ACCOUNT: &str = "  serviceAccountName: wren\n";
    let pod = |role: &str| with_config_map(role, "flink:1.18.1", &format!("args: [{role}]"));
    let check = |mode: &str, account: &str| {
        let config = crate::missing_parts::config_map(&format!("high-availability.type: {mode}"));
        in_manifest(
            "KY023",
            &[
                &config,
                &pod("jobmanager"),
                ACCOUNT,
                &pod("taskmanager"),
                account,
            ]
            .concat(),
        )
    };

    assert_eq!(check("kubernetes", ""), WARNING);
    assert_eq!(check("kubernetes", ACCOUNT), NONE);
    assert_eq!(check("kubernetes", "  serviceAccount: wren\n"), NONE);
    assert_eq!(check("zookeeper", ""), NONE);
}

#[test]
fn the_script_of_a_service_submits_the_job() {
    let compose = with_client(
        "bash /submit.sh\n    volumes: ['./jobs/submit.sh:/submit.sh']",
        "",
    );
    let check = |first: &str| {
        let script = format!("{first}\n$FLINK_HOME/bin/flink run \\\n  -py /wren.py\n");
        in_compose("MA026", &compose, &[("jobs/submit.sh", &script)])
    };

    assert_eq!(check("sleep 9"), WARNING);
    assert_eq!(check("apt-get install -y $PACKAGES"), NONE);
}

#[test]
fn the_connector_in_lib_needs_the_client_of_kafka() {
    const THIN: &str = "FROM flink:1.18.1\nRUN wget -P lib https://repo.example/flink-connector-kafka-3.1.0-1.18.jar\n";
    let check = |others, dockerfile: &str| {
        in_compose(
            "MA025",
            &built(&with_options("", others)),
            &[("Dockerfile", dockerfile)],
        )
    };

    assert_eq!(check("", THIN), WARNING);
    assert_eq!(check("", &THIN.replace("-P lib", "-P usrlib")), NONE);
    assert_eq!(check("volumes: ['./jars:/opt/flink/lib/more']", THIN), NONE);
    for step in [
        "ADD https://repo.example/kafka-clients-3.4.0.jar lib/",
        "COPY job.jar lib/",
        "RUN wget -P lib -i jars.txt",
    ] {
        assert_eq!(check("", &format!("{THIN}{step}\n")), NONE, "{step}");
    }
}

#[test]
fn the_services_of_a_cluster_have_other_versions() {
    let compose = with_options("", "").replacen("image: flink:1.18.1", "build: .", 1);
    let check = |dockerfile| in_compose("KY019", &compose, &[("Dockerfile", dockerfile)]);
    assert_eq!(check("FROM flink:1.17.2\n"), WARNING);
    assert_eq!(check("FROM flink:1.18.0\n"), NONE);
}

#[test]
fn a_flink_deployment_is_compared_with_its_dockerfile() {
    const RIGHT: &str = "FROM flink:1.18.1\nCOPY target/wren.jar /jobs/\n";
    const BUILD: &str = "docker build -t team/wren:7 .";
    let manifest = deployment(
        "",
        "image: team/wren:7\n  job: {jarURI: 'local:///jobs/wren.jar'}",
    );
    let check = |rule, dockerfile: &str, script| {
        severities(
            rule,
            &[
                GIT,
                ("k8s/wren.yaml", &manifest),
                ("Dockerfile", dockerfile),
                ("build.sh", script),
            ],
        )
    };

    for (rule, wrong) in [
        ("KY019", RIGHT.replace("1.18.1", "latest")),
        (
            "MA015",
            format!("{RIGHT}RUN cp opt/flink-s3-fs-presto-1.18.0.jar plugins/\n"),
        ),
        ("MA026", RIGHT.replace("wren", "lark")),
    ] {
        assert_eq!(check(rule, RIGHT, BUILD), NONE, "{rule}");
        assert_eq!(check(rule, &wrong, BUILD).len(), 1, "{rule}");
        // The Dockerfile cannot be built under any name.
        assert_eq!(
            check(rule, &wrong, "docker build -t team/lark .").len(),
            usize::from(rule == "MA015"),
            "{rule}"
        );
    }
    assert_eq!(check("MA026", &RIGHT.replace("wren", "*"), BUILD), NONE);
    for script in [
        "docker build -t team/wren:7 other",
        "docker build -t team/wren:7 . --target a",
    ] {
        assert_eq!(
            check("MA026", &RIGHT.replace("wren", "lark"), script),
            NONE,
            "{script}"
        );
    }
}

#[test]
fn another_file_names_the_image_or_the_python() {
    let manifest = deployment(
        "",
        "image: flink:1.18\n  job: {jarURI: 'local:///jobs/wren.jar'}",
    );
    let kustomization = "resources: [wren.yaml]\nconfigurations: [a.yaml]\nimages: [{name: flink, newName: wren}]\n";
    assert_eq!(
        severities(
            "MA026",
            &[
                ("wren.yaml", &manifest),
                ("kustomization.yaml", kustomization)
            ]
        ),
        NONE
    );

    let compose = with_options("", "volumes: ['./config.yaml:/opt/flink/conf/config.yaml']");
    let check = |config| {
        in_compose(
            "MA026",
            &compose,
            &[("config.yaml", config), ("run.sh", PYTHON_JOB)],
        )
    };
    assert_eq!(check("a: b\n"), WARNING);
    assert_eq!(check("python:\n  client:\n    executable: python3\n"), NONE);
}

#[test]
fn the_dockerfile_beside_the_manifest_builds_a_local_image() {
    let check = |image: &str, script| {
        let manifest = deployment("", &format!("image: {image}"));
        severities(
            "KY019",
            &[
                ("wren.yaml", &manifest),
                ("Dockerfile", "FROM flink:2.0.0\n"),
                ("build.sh", script),
            ],
        )
    };

    assert_eq!(check("wren", ""), WARNING);
    assert_eq!(check("team/wren", ""), NONE);
    assert_eq!(check("wren", "docker build -t lark ."), NONE);
}

#[test]
fn a_setting_of_the_job_decides_about_checkpoints() {
    let check = |code: &str| {
        let manifest = deployment("", "job: {entryClass: a.Wren}");
        let job = format!("env = S.getExecutionEnvironment();\nif (usesCheckpoints) {{\n{code}");
        severities(
            "HA029",
            &[
                GIT,
                ("wren.yaml", &manifest),
                ("src/main/java/a/Wren.java", &job),
            ],
        )
    };
    assert_eq!(check("env.enableCheckpointing(9);\n}"), NONE);
    assert_eq!(check("}\nenv.enableCheckpointing(9);"), WARNING);
    assert_eq!(
        check("env.enableCheckpointing(5);\n}\nenv.enableCheckpointing(9);"),
        WARNING
    );
}

#[test]
fn a_direct_call_of_python_needs_the_program() {
    const CALL: &str = "docker compose exec -T jobmanager \\\n  python /jobs/wren.py";
    let compose = with_options("", "");
    let check = |script: &str| in_compose("MA026", &compose, &[("run.sh", script)]);

    assert_eq!(check(CALL), WARNING);
    assert_eq!(check(&CALL.replace("jobmanager", "producer")), NONE);
    assert_eq!(check(&CALL.replace("/jobs/wren.py", "--version")), NONE);
    assert_eq!(
        in_compose("MA026", &built(&compose), &[("run.sh", CALL), WITH_PYTHON]),
        NONE
    );
}

#[test]
fn a_service_can_repeat_the_working_directory_of_its_image() {
    let files = [
        (
            "Dockerfile",
            "FROM flink:1.18.1\nWORKDIR /jobs\nCOPY go.sh /jobs/\n",
        ),
        ("go.sh", "flink run wren.py\n"),
    ];
    let check = |directory: &str| {
        let compose = with_client(&format!("bash go.sh\n    working_dir: {directory}"), "");
        in_compose("MA026", &built(&compose), &files)
    };

    assert_eq!(check("/jobs"), WARNING);
    assert_eq!(check("/other"), NONE);
}

#[test]
fn the_class_stands_behind_the_jar() {
    const IGNORED: &str = "write `--class` and the class in front of the jar";

    for (arguments, code, expected) in [
        ("/a.jar --class a.Orders", "", IGNORED),
        ("--class a.Orders /a.jar", "", ""),
        ("/a.jar -c a.Orders", "<mainClass>a.Orders</mainClass>", ""),
        ("/a.jar -c a.Orders", "Class.forName(name)", ""),
        ("-c a.Main /a.jar --class a.Orders", "", ""),
        ("/a.jar -c orders.yaml", "", ""),
        ("/a.jar --class a.Orders", "parameters.get(\"class\")", ""),
    ] {
        let script = format!("docker compose exec boss flink run {arguments}");
        let text = cluster("");
        let files = [
            ("compose.yaml", text.as_str()),
            ("up.sh", &script),
            ("Main.java", code),
        ];
        assert_finding("MA026", &files, expected);
    }
}
