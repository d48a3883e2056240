//! Projects that only work on their author's machine, and commands in a README that fail.

use crate::exact_findings::cluster;
use crate::plain_pods::findings;
use expect_test::expect;

#[test]
fn a_local_image_needs_a_build() {
    let compose = cluster("wren-flink:3", "");
    expect![[r#"
        warning MA031: no command or service in this repository builds the image `wren-flink`, and its name has no owner or registry: it only starts on a machine that already has it
          add `build` with its Dockerfile, or write the name under which it is published; if it is the base behind `FROM`, build it first in a script"#]].assert_eq(&findings(&[("compose.yaml", &compose)]));

    for other in [
        ("README.md", "Get wren-flink from the platform team."),
        ("build.bat", "docker build -t wren-flink:3 ."),
        ("build.sh", "docker build -t \"$1\" ."),
        ("Makefile", "all:\n\t$(DOCKER) build -t $(NAME)-flink ."),
        (
            ".github/workflows/a.yml",
            "steps:\n- with:\n    image: wren-flink",
        ),
        ("pom.xml", "<artifactId>jib-maven-plugin</artifactId>"),
        (
            "images/compose.yaml",
            "services:\n  base:\n    build: .\n    image: wren-flink:3\n",
        ),
        ("wren/compose.yaml", "services:\n  flink:\n    build: .\n"),
    ] {
        assert!(
            !findings(&[("compose.yaml", &compose), other]).contains("MA031"),
            "{other:?}"
        );
    }
    assert_eq!(
        findings(&[("compose.yaml", &cluster("shop/wren-flink:3", ""))]),
        ""
    );
}

fn with_volume(volume: &str, others: &[(&str, &str)]) -> String {
    let compose = cluster("shop/flink:1.20.1", "").replace(
        "    command",
        &format!("    volumes: ['{volume}']\n    command"),
    );
    findings(&[&[("compose.yaml", compose.as_str())], others].concat())
}

#[test]
fn a_mounted_job_must_exist() {
    const VOLUME: &str = "./jobs/orders.sql:/orders.sql";

    expect![[r#"
        warning MA026: the repository lacks ./jobs/orders.sql: the container gets no file there
          correct the path, add the file, or delete the volume"#]]
    .assert_eq(&with_volume(VOLUME, &[]));
    for other in [
        ("jobs/orders.sql", ""),
        ("jobs/orders.sql.template", ""),
        (".gitignore", "*.sql"),
        ("tools/make.py", "open('jobs/orders.sql', 'w')"),
    ] {
        assert_eq!(with_volume(VOLUME, &[other]), "", "{other:?}");
    }
}

fn with_readme(introduction: &str, arguments: &str) -> String {
    let page =
        format!("{introduction}\n```\ndocker compose exec jobmanager flink run {arguments}\n```\n");
    with_volume(
        "./jobs:/jobs",
        &[("README.md", &page), ("jobs/orders.py", "")],
    )
}

#[test]
fn a_job_in_python_needs_its_flag() {
    expect![[r#"
        warning MA026: README.md calls `flink run` in this container without `-py`: Flink opens the Python file as a jar, and the job never starts
          in README.md, write `-py` in front of the file"#]].assert_eq(&with_readme("", "-d -p 2 /jobs/orders.py"));
    for arguments in [
        "-d -py /jobs/orders.py",
        "-pyfs /jobs/orders.py -pym orders",
        "runner.jar /jobs/orders.py",
    ] {
        assert_eq!(with_readme("", arguments), "", "{arguments}");
    }
}

#[test]
fn a_readme_names_an_existing_job_unless_its_reader_writes_it() {
    expect![[r#"
        warning MA026: README.md submits ./jobs/invoices.py in this container, and that file does not exist: the job never starts
          correct the name in the command, or add the file to the repository"#]].assert_eq(&with_readme("", "-py /jobs/invoices.py"));

    assert!(with_readme("", "-py /jobs/mysql_sync.py").contains("MA026"));
    assert_eq!(with_readme("", "-py /jobs/your_job.py"), "");
    assert_eq!(
        with_readme("Create invoices.py first.", "-py /jobs/invoices.py"),
        ""
    );
    assert_eq!(with_readme("# Exercise 2", "-py /jobs/invoices.py"), "");
}

#[test]
fn a_job_needs_a_directory_for_its_results() {
    const JOB: &str = "CREATE TABLE a (i INT) WITH ('connector' = 'kafka');\n\
        CREATE TABLE b (i INT) WITH ('connector' = 'filesystem', 'path' = 'file:///output/b');\nINSERT INTO b SELECT * FROM a;\n";

    let compose = cluster("flink:1.20.1", "execution.checkpointing.interval: 10s").replace(
        "    command",
        "    volumes: ['./output:/output']\n    command",
    );
    let check =
        |job: &str, other| findings(&[("compose.yaml", &compose), ("orders.sql", job), other]);

    expect![[r#"
        warning CP011: on Linux, Docker creates the missing directory ./output for root, and Flink runs as the user flink: orders.sql cannot write its files
          create it first, in the directory of the compose file: `mkdir -p -m 775 ./output && sudo chown 9999 ./output`"#]].assert_eq(&check(JOB, ("notes.txt", "")));
    assert_eq!(check(JOB, ("up.sh", "chmod 777 output")), "");
    assert_eq!(
        check(&JOB.replace("/output/", "/tmp/"), ("notes.txt", "")),
        ""
    );
}

#[test]
fn a_mounted_jar_must_exist_outside_of_lib_too() {
    const VOLUME: &str = "./orders.jar:/orders.jar";

    assert!(with_volume(VOLUME, &[]).contains("MA026: the repository lacks ./orders.jar"));
    for other in [
        ("orders.jar", ""),
        (".gitignore", "*.jar"),
        ("job/pom.xml", "<project/>"),
        ("README.md", "Download the jar first."),
    ] {
        assert_eq!(with_volume(VOLUME, &[other]), "", "{other:?}");
    }
}

#[test]
fn a_file_in_the_index_of_git_is_in_the_repository() {
    // The byte before the path is its length.
    const INDEX: (&str, &str) = (".git/index", "DIRC\0\x08wren.jar\0");
    const VOLUME: &str = "./wren.jar:/opt/flink/lib/wren.jar";
    let compose = cluster("flink:1.20.1", "").replace("image: flink:1.20.1", "build: .");
    let dockerfile = ("Dockerfile", "FROM flink:1.20.1\nCOPY wren.jar /jobs/\n");

    assert!(findings(&[("compose.yaml", &compose), dockerfile]).contains("MA020"));
    assert_eq!(
        findings(&[("compose.yaml", &compose), dockerfile, INDEX]),
        ""
    );
    assert!(with_volume(VOLUME, &[]).contains("MA025"));
    assert_eq!(with_volume(VOLUME, &[INDEX]), "");
}
