//! The images of pods, and the Dockerfiles from which a project builds them.

use crate::operator_cases::deployment;
use crate::operator_specs::{check, yaml};
use crate::plain_pods::findings;
use crate::support::fctl;
use expect_test::expect;

const BASE: &str = "FROM flink:1.19.1\n";
const COPY_JAR: &str = "COPY target/orders.jar /opt/flink/jobs/\n";
const WRONG_JAR: &str = "FROM flink:1.19.1 AS job\nCOPY target/other.jar /opt/flink/jobs/\n";
const PYTHON: &str =
    "RUN apt-get install -y python3-pip python-is-python3\nRUN pip3 install apache-flink==1.19.1\n";
const ON_S3: &str = "flinkConfiguration: {state.checkpoints.dir: 's3a://flink/checkpoints'}";

/// The findings for a changed FlinkDeployment whose Dockerfile has these steps.
fn with_steps(change: &str, steps: &str, others: &[(&str, &str)]) -> String {
    let dockerfile = format!("{BASE}{steps}\n");
    let files = [
        ("Dockerfile", dockerfile.as_str()),
        ("build.sh", "docker build -t registry.example/orders:7 ."),
    ];
    check(&deployment(change), &[&files, others].concat())
}

/// True if a file makes fctl choose `jobs/Dockerfile` out of two.
fn is_linked(path: &str, text: &str) -> bool {
    let files = [
        ("jobs/Dockerfile", WRONG_JAR),
        ("Dockerfile", &format!("{BASE}{COPY_JAR}")),
        (path, text),
    ];
    check(&deployment("{}"), &files).contains("jobs/Dockerfile")
}

#[test]
fn each_kind_of_build_names_the_dockerfile() {
    for (path, text) in [
        (
            "a.sh",
            "docker buildx build --push \\\r\n --platform linux/amd64 -t=orders:7 -f jobs/Dockerfile .",
        ),
        ("a.sh", "cd jobs\npodman build . --target job --tag orders"),
        (
            "a.sh",
            "(cd web && npm ci)\nminikube image build -t orders jobs",
        ),
        (
            "bin/a.sh",
            "NAME=\"${REGISTRY}/orders\"\ndocker build -t \"$NAME:$1\" \"$ROOT/jobs\"",
        ),
        (
            "Makefile",
            "NAME ?= orders:7\nall:\n\tcd web && make\n\t@docker build -t $(NAME) jobs",
        ),
        ("jobs/README.md", "Run `docker build -t orders .` first."),
        (
            "compose.yaml",
            "services: {a: {image: 'orders:7', build: jobs}}",
        ),
        (
            "skaffold.yaml",
            "build: {artifacts: [{image: orders, docker: {dockerfile: jobs/Dockerfile}}]}",
        ),
        (
            ".github/workflows/a.yml",
            "env:\n  NAME: orders\njobs: {a: {steps: [{uses: docker/build-push-action@v6, with: {context: jobs, tags: '${{ env.NAME }}:${{ github.sha }}'}}]}}",
        ),
    ] {
        assert!(is_linked(path, text), "{text}");
    }
}

#[test]
fn an_unclear_build_names_no_dockerfile() {
    for text in [
        "docker build -t orders:8 jobs",
        "# docker build -t orders jobs",
        "docker build -t orders $DIRECTORY",
        "docker build -t orders jobs\ndocker build -t orders .",
        "DIR=.\nDIR=jobs\ndocker build -t orders $DIR",
        "(cd jobs && mvn package)\ndocker build -t orders .",
    ] {
        assert!(!is_linked("a.sh", text), "{text}");
    }
    assert!(!is_linked(
        "jobs/Jenkinsfile",
        "dir('other') { sh '''\ndocker build -t orders .\n''' }"
    ));
}

#[test]
fn the_only_dockerfile_needs_no_command() {
    let object = deployment("{}");
    let dockerfile = ("jobs/Dockerfile", WRONG_JAR);
    expect![[r#"
        warning MA026: neither the project's Dockerfile nor a volume brings this jar: the job never starts
          in `spec.job`, write the path of a file that jobs/Dockerfile copies, or add orders.jar to the image"#]].assert_eq(&check(&object, &[dockerfile]));

    assert_eq!(
        check(
            &object,
            &[dockerfile, ("a.sh", "/kaniko/executor --target job")]
        ),
        ""
    );

    let second = yaml(&deployment("image: registry.example/bills:1"));
    assert_eq!(check(&object, &[dockerfile, ("bills.yaml", &second)]), "");
    assert_eq!(
        check(
            &object,
            &[dockerfile, ("compose.yaml", "services: {a: {build: jobs}}")]
        ),
        ""
    );
    assert_eq!(check(&object, &[("jobs/Dockerfile", BASE)]), "");
}

#[test]
fn an_argument_counts_unless_a_build_sets_it() {
    let steps = "ARG JAR=other.jar\nCOPY $JAR /opt/flink/jobs/";
    assert!(with_steps("{}", steps, &[]).contains("MA026"));
    assert_eq!(
        with_steps(
            "{}",
            steps,
            &[("Jenkinsfile", "--build-arg JAR=orders.jar")]
        ),
        ""
    );
}

#[test]
fn the_jar_is_at_another_path() {
    let steps = "COPY target/orders.jar usrlib/job.jar\nRUN ln -s /usr/bin/python3 /usr/bin/python";
    expect![[r#"
        warning MA026: neither the project's Dockerfile nor a volume brings this jar: the job never starts
          in `spec.job`, write `local:///opt/flink/usrlib/job.jar`, where Dockerfile puts the file"#]].assert_eq(&with_steps("{}", steps, &[]));
    assert_eq!(
        with_steps(
            "job: {jarURI: 'local:///opt/flink/usrlib/job.jar'}",
            steps,
            &[]
        ),
        ""
    );
}

#[test]
fn many_steps_can_bring_the_jar() {
    for steps in [
        "WORKDIR jobs\nCOPY target/orders.jar .",
        "COPY --from=builder /out /opt/flink/jobs",
        "COPY target/ord*.jar jobs/",
        "ADD https://repo.example/orders.jar jobs/",
        "ADD jobs.tgz /opt/flink/",
        "COPY orders.jar /app/\nRUN ln -s /app /opt/flink/jobs",
        "RUN cp /tmp/*.jar jobs/",
        "RUN wget -P jobs https://repo.example/orders.jar",
        "RUN aws s3 sync s3://jobs jobs/",
        "RUN unzip /tmp/all.zip",
    ] {
        assert_eq!(with_steps("{}", steps, &[]), "", "{steps}");
    }
}

#[test]
fn maven_decides_what_a_pattern_copies() {
    let with_pom = |fields: &str| {
        with_steps(
            "{}",
            "COPY target/*.jar jobs/",
            &[("pom.xml", &format!("<project>{fields}</project>"))],
        )
    };

    assert!(with_pom("<artifactId>bills</artifactId>").contains("MA026"));
    assert_eq!(with_pom("<artifactId>orders</artifactId>"), "");
    assert_eq!(
        with_pom("<artifactId>bills</artifactId><build><finalName>${a}</finalName></build>"),
        ""
    );
}

#[test]
fn a_copied_directory_loses_its_name() {
    let with_script = |path: &str| {
        with_steps(
            &format!("job: {{args: [-py, {path}]}}"),
            &format!("{PYTHON}COPY src /app/"),
            &[("src/main.py", "")],
        )
    };

    expect![[r#"
        warning MA026: neither the project's Dockerfile nor a volume brings /app/src/main.py: the job never starts
          in `spec.job`, write `/app/main.py`, where Dockerfile puts the file"#]].assert_eq(&with_script("/app/src/main.py"));
    assert_eq!(with_script("/app/main.py"), "");
}

#[test]
fn the_project_lacks_a_file() {
    let with_file = |other| {
        with_steps(
            "job: {args: [/opt/sql/b.sql]}",
            &format!("{COPY_JAR}ADD sql /opt/sql"),
            &[("sql/a.sql", ""), other],
        )
    };

    expect![[r#"
        warning MA026: neither the project's Dockerfile nor a volume brings /opt/sql/b.sql: the job cannot read it
          in `spec.job`, write the path of a file that Dockerfile copies, or add b.sql to the image"#]].assert_eq(&with_file(("c.sql", "")));
    for other in [
        ("sql/b.sql", ""),
        ("sql/b.sql.j2", ""),
        ("shared/b.sql", ""),
        (".gitignore", "b.sql"),
    ] {
        assert_eq!(with_file(other), "", "{other:?}");
    }
}

#[test]
fn the_python_has_another_name() {
    let with_arguments = |arguments: &str| {
        with_steps(
            &format!("job: {{args: [{arguments}]}}"),
            &PYTHON.replace(" python-is-python3", ""),
            &[],
        )
    };

    expect![[r#"
        warning MA026: the image from Dockerfile has no program `python`: the job never starts
          in the Dockerfile, also install the package python-is-python3 with apt-get"#]]
    .assert_eq(&with_arguments("-pym, a"));
    expect![[r#"
        warning MA026: the image from Dockerfile has no program `/usr/local/bin/python3`: the job never starts
          behind `-pyclientexec`, write the path of the image's Python; the package python3 has `/usr/bin/python3`"#]].assert_eq(&with_arguments(
        "-pyclientexec, /usr/local/bin/python3, -pym, a",
    ));
    assert_eq!(
        with_arguments("-pyclientexec, /usr/bin/python3, -pym, a"),
        ""
    );
}

#[test]
fn the_script_needs_a_connector() {
    let job =
        "job: {jarURI: 'local:///opt/flink/opt/flink-python-1.19.1.jar', args: [-py, /app/a.py]}";
    let script = [(
        "a.py",
        "from pyflink import table\nt.execute_sql(\"\"\"CREATE TABLE a (b INT) WITH ('connector' = 'kafka')\"\"\")\n",
    )];
    let steps = format!("{PYTHON}COPY a.py /app/\n");

    expect![[r#"
        warning MA025: a.py uses the connector kafka, which this image does not have: Flink refuses the job
          in each container of Flink, add to /opt/flink/lib: flink-sql-connector-kafka"#]].assert_eq(&with_steps(job, &steps, &script));
    assert_eq!(
        with_steps(
            job,
            &(steps + "COPY flink-sql-connector-kafka-3.2.0-1.19.jar lib/"),
            &script
        ),
        ""
    );
}

#[test]
fn the_dockerfile_decides_about_plugins() {
    const RIGHT: &str = "RUN mkdir plugins/s3 && cp opt/flink-s3-fs-hadoop-*.jar plugins/s3/";
    let with_step = |step: &str| with_steps(ON_S3, &format!("{COPY_JAR}{step}"), &[]);

    expect![[r#"
        warning XF004: no plugin for s3a:// is installed: Flink cannot open this path
          set the variable ENABLE_BUILT_IN_PLUGINS of the containers to flink-s3-fs-hadoop-VERSION.jar, with the exact version of the image; replace a tag such as `latest` by that version"#]].assert_eq(&with_step(""));
    assert_eq!(with_step(&RIGHT.replace("hadoop", "presto")), with_step(""));
    expect![[r#"
        warning XF004: no plugin for s3a:// is installed: Flink cannot open this path
          Flink ignores jars directly in `plugins`: in the Dockerfile, create /opt/flink/plugins/s3a, and put the jar of flink-s3-fs-hadoop there"#]].assert_eq(&with_step(
        "RUN cp opt/flink-s3-fs-hadoop-1.19.1.jar /opt/flink/plugins/",
    ));
    for step in [
        RIGHT,
        &RIGHT.replace("hadoop-", ""),
        "ENV ENABLE_BUILT_IN_PLUGINS=flink-s3-fs-hadoop-1.19.1.jar",
        &RIGHT.replace("flink-s3", "flink-{s3,gs}"),
        "COPY target/more plugins/",
        "COPY target/all.jar lib/",
    ] {
        assert_eq!(with_step(step), "", "{step}");
    }

    let defaults = "defaultConfiguration:\n  flink-conf.yaml: |\n    containerized.master.env.ENABLE_BUILT_IN_PLUGINS: a.jar\n";
    assert_eq!(
        with_steps(ON_S3, COPY_JAR, &[("operator/values.yaml", defaults)]),
        ""
    );
}

#[test]
fn the_config_map_hides_a_file_of_the_image() {
    let job = "job: {args: [--rules=/opt/flink/conf/a.json]}\n";
    let mount = "podTemplate: {spec: {containers: [{MAIN, volumeMounts: [{name: a, mountPath: /opt/flink/conf/a.json}]}], volumes: [{name: a}]}}";

    expect![[r#"
        warning MA026: Flink's ConfigMap hides the files of the image in /opt/flink/conf: the job cannot read /opt/flink/conf/a.json
          put the file into another directory of the image, such as /opt/flink/jobs, and write that path in `spec.job.args`"#]].assert_eq(&check(&deployment(job), &[]));
    assert_eq!(check(&deployment(&format!("{job}{mount}")), &[]), "");
    assert_eq!(
        check(&deployment(&job.replace("a.json", "config.yaml")), &[]),
        ""
    );
}

#[test]
fn no_registry_has_the_image() {
    let with_image = |image: &str, others: &[(&str, &str)]| {
        check(&deployment(&format!("job: null\nimage: '{image}'")), others)
    };

    for image in [
        "pull flink:1.19.1",
        "https://registry.example/a:1",
        "team/myJob:1",
        "flink:1.19.1-java21",
        "arm64v8/flink:1.19.1-java21",
    ] {
        assert!(
            with_image(image, &[]).starts_with("warning MA031"),
            "{image}"
        );
    }
    for image in [
        "your image",
        "Registry.example:5000/a:Rc1",
        "<my registry>/a:1",
    ] {
        assert_eq!(with_image(image, &[]), "", "{image}");
    }
    assert_eq!(
        with_image(
            "flink:1.19.1-java21",
            &[("a.sh", "docker build -t flink:1.19.1-java21 .")]
        ),
        ""
    );
}

#[test]
fn the_name_of_a_manifest_says_that_it_is_a_template() {
    let text = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata:\n  flink-conf.yaml: |\n    parallelism.default: ${COUNT}\n";
    assert!(findings(&[("flink.yaml", text)]).contains("CF012"));
    assert_eq!(findings(&[("flink.template.yaml", text)]), "");
}

#[test]
fn a_target_without_a_slash_becomes_a_file() {
    let with_copy = |steps| {
        with_steps(
            "job: {jarURI: 'local:///opt/flink/usrlib/a.jar'}",
            steps,
            &[],
        )
    };

    expect![[r#"
        warning MA026: neither the project's Dockerfile nor a volume brings this jar: the job never starts
          in Dockerfile, end `usrlib` with a slash: without it, the jar becomes a file with that name"#]].assert_eq(&with_copy("COPY a.jar $FLINK_HOME/usrlib"));
    assert_eq!(with_copy("COPY a.jar $FLINK_HOME/usrlib/"), "");
    assert_eq!(with_copy("RUN mkdir usrlib\nCOPY a.jar usrlib"), "");
}

#[test]
fn the_dockerfile_can_be_newer_than_a_release() {
    let with_build = |command| {
        let files = [
            ("Dockerfile", "FROM flink:1.19.1\nCOPY orders-8.jar /jobs/"),
            ("a.sh", command),
        ];
        check(
            &deployment("job: {jarURI: 'local:///jobs/orders-7.jar'}"),
            &files,
        )
    };

    assert_eq!(with_build("docker build -t orders:$VERSION ."), "");
    assert!(with_build("docker build -t orders:7 .").contains("MA026"));
}

#[test]
fn a_finding_shows_no_text_among_the_arguments() {
    for arguments in [
        "[-p, h7Kq2]",
        "['--login=bob:h7Kq2']",
        "-p h7Kq2",
        "[--password,\n      h7Kq2]",
    ] {
        let text = yaml(&deployment("image: flink:1.19.1"))
            .replace("    jarURI", &format!("    args: {arguments}\n    jarURI"));
        let output = fctl(["validate", "-"]).stdin(text).run().stdout;
        assert!(
            output.contains("******") && !output.contains("h7Kq2"),
            "{output}"
        );
    }
}

#[test]
fn the_pods_can_get_what_the_image_lacks() {
    let steps = format!("{COPY_JAR}RUN apt-get install -y python3");
    for change in [
        &format!(
            "{ON_S3}\npodTemplate: {{spec: {{containers: [{{MAIN, env: [{{name: ENABLE_BUILT_IN_PLUGINS, valueFrom: {{configMapKeyRef: {{name: a, key: b}}}}}}]}}]}}}}"
        ),
        "job: {args: [/opt/sql/a.sql]}\nflinkConfiguration: {kubernetes.secrets: 'sql:/opt/sql'}",
        "job: {args: [-pym, a]}\nflinkConfiguration: {python.client.executable: python3}",
        "job: {args: [-pyclientexec=python3, -pym, a]}",
    ] {
        assert_eq!(with_steps(change, &steps, &[]), "", "{change}");
    }
}

#[test]
fn a_wrong_jar_in_the_dockerfile_is_reported_once() {
    for base in [BASE, "FROM flink:1.20.1\n"] {
        let dockerfile = format!("{base}{COPY_JAR}RUN cp opt/flink-s3-fs-presto-1.18.0.jar lib/");
        for command in [
            "",
            "docker build -t orders .",
            "docker build -t registry.example/orders:7 .",
        ] {
            let found = check(
                &deployment("{}"),
                &[("Dockerfile", &dockerfile), ("a.sh", command)],
            );
            assert_eq!(found.matches("MA015").count(), 1, "{base}{command}");
        }
    }
}

#[test]
fn the_help_for_a_wrong_jar_keeps_the_built_image() {
    let dockerfile = "FROM flink:1.19\nRUN cp opt/flink-s3-fs-presto-1.19.0.jar lib/";
    let found = check(&deployment("{}"), &[("Dockerfile", dockerfile)]);
    assert!(
        found.contains("base the Dockerfile on `flink:1.19.0`"),
        "{found}"
    );
}

#[test]
fn a_script_can_replace_flinks_image() {
    let object = deployment(&format!("image: flink:1.19.1\njob: null\n{ON_S3}"));
    assert!(check(&object, &[]).contains("XF004"));
    assert_eq!(
        check(
            &object,
            &[("a.sh", "sed -i 's/image: .*/image: own/' orders.yaml")]
        ),
        ""
    );
}

#[test]
fn a_script_can_compute_its_own_directory() {
    let script = r#"TOP="$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)"
docker build -t orders:7 -f "$TOP/jobs/Dockerfile" "$TOP""#;

    assert!(is_linked("bin/a.sh", script));
    assert!(!is_linked("bin/a.sh", &script.replace("/jobs", "")));
}
