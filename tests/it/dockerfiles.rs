//! Dockerfiles that fctl checks by themselves, and the user of an image.

use crate::given_files::repository;
use crate::hidden_faults::{GIT, in_compose};
use crate::support::fctl;

const OLD_PLUGIN: &str =
    "FROM flink:1.17.2\nRUN cp opt/flink-s3-fs-presto-1.17.1.jar plugins/s3/\n";

/// `Dockerfile:2:5 MA027` for each error and warning about an image.
fn findings(files: &[(&str, &str)]) -> Vec<String> {
    let directory = repository(&[&[GIT], files].concat());
    let args = [
        "validate",
        "-r",
        ".",
        "--format",
        "concise",
        "--select",
        "MA015,MA020,MA023,MA027",
    ];
    let output = fctl(args).dir(directory.path()).run().stdout;
    let lines = output.lines().filter_map(|line| {
        let (place, _) = line.split_once(": ")?;
        let (_, rule) = line.strip_suffix(']')?.rsplit_once('[')?;
        Some(format!("{place} {rule}"))
    });
    lines.collect()
}

fn download(artifact: &str, version: &str) -> String {
    format!(
        "wget https://repo1.maven.org/maven2/org/apache/flink/flink-{artifact}/{version}/flink-{artifact}-{version}.jar"
    )
}

#[test]
fn a_fault_is_reported_in_its_line() {
    let old_connector = format!(
        "FROM flink:2.0.0\nRUN {}\n",
        download("sql-connector-kafka", "3.4.0-1.20")
    );
    for (text, expected) in [
        (OLD_PLUGIN, "2:12 MA015"),
        (&old_connector, "2:58 MA023"),
        ("FROM flink:1.17-java17\n", "1:1 MA027"),
        (
            "FROM flink:1.20\n# pip\nCOPY . /pipeline/\nRUN pip install wren\n",
            "4:5 MA027",
        ),
        ("FROM flink:1.20\nRUN useradd flink\n", "2:5 MA027"),
        (
            "FROM flink:1.20\nRUN a || b\nCOPY a /a || true\n",
            "3:11 MA027",
        ),
    ] {
        assert_eq!(
            findings(&[("Dockerfile", text)]),
            [format!("Dockerfile:{expected}")]
        );
    }
}

#[test]
fn a_connector_no_longer_has_the_version_of_flink() {
    let missing = download("connector-kafka", "1.18.0");
    let existing = download("connector-kafka", "3.2.0-1.18");
    for (command, count) in [
        (missing.clone(), 1),
        (format!("if {missing}; then echo done; fi"), 1),
        (download("connector-jdbc_2.12", "1.17.0"), 1),
        (download("connector-jdbc", "1.16.3"), 0),
        (download("sql-connector-kafka", "1.17.2"), 0),
        (missing.replace("repo1.maven.org", "jars.example"), 0),
        (format!("{missing} || {existing}"), 0),
        (format!("curl --version # {missing}"), 0),
        (format!("if false; then {missing}; fi"), 0),
        (existing, 0),
    ] {
        let text = format!("FROM flink:1.18.1\nRUN {command}\n");
        assert_eq!(findings(&[("Dockerfile", &text)]).len(), count, "{command}");
    }
}

#[test]
fn a_finding_in_another_file_is_not_repeated() {
    let compose =
        "services:\n  jobmanager:\n    build: .\n    image: wren-flink\n    command: jobmanager\n";
    let object = "apiVersion: flink.apache.org/v1beta1\nkind: FlinkDeployment\nmetadata: {name: a}\nspec:\n  image: wren\n  flinkVersion: v1_17\n";
    for other in [("compose.yaml", compose), ("wren.yaml", object)] {
        let found = findings(&[("Dockerfile", OLD_PLUGIN), other]);
        assert!(
            matches!(&found[..], [only] if only.starts_with(other.0)),
            "{found:?}"
        );
    }
}

#[test]
fn a_dockerfile_that_is_not_built_as_written_is_left_out() {
    let with_argument = format!("ARG TAG=1.17.2\n{}", OLD_PLUGIN.replace("1.17.2", "$TAG"));
    assert_eq!(findings(&[("Dockerfile", &with_argument)]).len(), 1);

    let ignored = OLD_PLUGIN.replace("RUN", "# fctl: ignore[MA015]\nRUN");
    let cases: [&[(&str, &str)]; 4] = [
        &[("dockerfile_test.go", OLD_PLUGIN)],
        &[
            ("Dockerfile", &with_argument),
            ("build.sh", "docker build --build-arg TAG=1.17.1 ."),
        ],
        &[("Dockerfile.old", OLD_PLUGIN)],
        &[("Dockerfile", &ignored)],
    ];
    for files in cases {
        assert!(findings(files).is_empty(), "{files:?}");
    }
}

#[test]
fn the_lines_around_a_finding_show_no_secret() {
    let text = "FROM flink:1.20\nENV DB_PASSWORD tern4711\nRUN useradd -p tern4711 flink\nRUN curl -ume:tern4711 jars.example\nUSER me tern4711\nCOPY a / || true\n";
    let directory = repository(&[("Dockerfile", text)]);
    let output = fctl(["validate", "-r", "."])
        .dir(directory.path())
        .run()
        .stdout;
    assert!(
        output.contains("MA027") && !output.contains("tern4711"),
        "{output}"
    );
}

#[test]
fn the_lines_around_a_finding_show_usual_words() {
    let text = "FROM flink:1.20\nUSER flink\n\
        RUN apt-get update && curl -u me:tern4711 https://jars.example/tern4711 \\\n  \
        && echo 'my install word' https://repo1.maven.org/maven2/a?tern4711 > /opt/flink/a\n";
    let directory = repository(&[("Dockerfile", text)]);
    let run = fctl(["validate", "Dockerfile"]).dir(directory.path()).run();

    for line in [
        "│ USER flink\n",
        "│ RUN apt-get update && curl ****** \\\n",
        "│   && echo ****** > /opt/flink/a\n",
    ] {
        assert!(run.stdout.contains(line), "{line}{}", run.stdout);
    }
}

#[test]
fn the_programs_of_debian_refuse_an_existing_name() {
    for (command, count) in [
        ("addgroup --gid 1001 flink", 1),
        ("adduser --disabled-password --gecos \"\" flink", 1),
        ("adduser flink", 1),
        ("adduser wren flink", 0),
        ("adduser wren --ingroup flink", 0),
        ("addgroup --system flink", 0),
        ("adduser flink || true", 0),
    ] {
        let text = format!("FROM flink:1.20\nRUN {command}\n");
        assert_eq!(findings(&[("Dockerfile", &text)]).len(), count, "{command}");
    }
}

#[test]
fn apt_needs_root() {
    for (text, expected) in [
        ("FROM flink\nRUN apt-get update", Some("2:5")),
        (
            "FROM flink:2.2.0\nRUN set -ex; A=b apt -y install a; ls",
            Some("2:18"),
        ),
        (
            "FROM flink:1.20\nRUN apt update\nUSER flink\nRUN apt install a",
            Some("4:5"),
        ),
        (
            "FROM flink\nUSER flink\nUSER root\nRUN apt update\nUSER flink\nRUN apt update",
            Some("6:5"),
        ),
        ("FROM flink\nRUN sudo sh -c 'ls && apt update && ls'", None),
        (
            "FROM flink:1.20.1\nENV V=1.19.0\nRUN V=1.20.1 && cp opt/flink-s3-fs-presto-$V.jar a",
            None,
        ),
        ("FROM flink:2.1.1\nRUN apt-get update", None),
        (
            "FROM flink\nUSER root\nRUN apt-get update\nUSER flink",
            None,
        ),
        ("FROM flink\nRUN apt-get update || true", None),
        ("FROM flink\nRUN set -e; if a; then b; apt update; fi", None),
    ] {
        let expected = expected.map(|place| format!("Dockerfile:{place} MA027"));
        assert_eq!(
            findings(&[("Dockerfile", text)]),
            expected.as_slice(),
            "{text}"
        );
    }
}

#[test]
fn pip_does_not_change_the_python_of_a_new_image() {
    for (tag, before, option, is_refused) in [
        ("2.2.1", "RUN pip3 --version", "", true),
        ("latest", "COPY pip.conf .pip/", "", false),
        ("latest", "", "--user", true),
        ("2.1.1", "", "", false),
        ("latest", "", "--break-system-packages", false),
        ("latest", "", "--target /a", false),
        ("latest", "ARG PIP_BREAK_SYSTEM_PACKAGES=1", "", false),
        (
            "latest",
            "RUN python3 -m venv /opt/venv\nENV PATH=/opt/venv/bin:$PATH",
            "",
            false,
        ),
    ] {
        let text = format!(
            "FROM flink:{tag}\nUSER root\nRUN apt install python3-pip python3-venv\n{before}\nRUN pip3 install {option} wren\n"
        );
        let expected = is_refused.then_some("Dockerfile:5:5 MA027");
        assert_eq!(
            findings(&[("Dockerfile", &text)]),
            expected.as_slice(),
            "{text}"
        );
    }
}

#[test]
fn an_ignore_comment_covers_a_whole_instruction() {
    for (steps, count) in [
        ("# fctl: ignore[MA027]\nRUN ls \\\n && pip install a", 0),
        (
            "RUN ls \\\n# fctl: ignore[MA027]\n && pip install a \\\n b",
            0,
        ),
        ("# fctl: ignore[MA027]\nRUN ls \\\n a\nRUN pip install a", 1),
    ] {
        let text = format!("FROM flink:1.20\n{steps}\n");
        assert_eq!(findings(&[("Dockerfile", &text)]).len(), count, "{text}");
    }
}

#[test]
fn a_dockerfile_can_be_named() {
    for (text, code, expected) in [
        (OLD_PLUGIN, 1, "MA015"),
        ("FROM flink:1.20\nARG TARGETARCH\n", 0, "no findings"),
        (
            "FROM debian\n",
            3,
            "not based on an image of the Flink project",
        ),
        (
            "FROM debian\nADD https://archive.apache.org/dist/flink/flink-1.18.0/flink-1.18.0-bin-scala_2.12.tgz /\n",
            0,
            "Flink 1.18",
        ),
        ("ARG TAG\nFROM flink:$TAG\n", 3, "has no default"),
    ] {
        let directory = repository(&[("Dockerfile", text)]);
        let run = fctl(["validate", "Dockerfile"]).dir(directory.path()).run();
        let output = format!("{}{}", run.stdout, run.stderr);
        assert_eq!(run.code, code, "{output}");
        assert!(
            output.contains(expected) && !output.contains("not set"),
            "{output}"
        );
    }
}

#[test]
fn a_dockerfile_can_come_from_standard_input() {
    let command = fctl(["validate", "--stdin-filename", "Dockerfile", "-"]);
    let run = command.stdin(OLD_PLUGIN).run().exits(1);
    assert!(run.stdout.contains("MA015"), "{run:#?}");
}

#[test]
fn root_stays_root_from_flink_2_2_on() {
    let with_volume = "command: jobmanager, volumes: ['wren:/wren'], environment: {FLINK_PROPERTIES: 'state.checkpoints.dir: file:///wren'}";
    let with_apt = "command: [bash, -c, 'apt-get update && flink list']";
    for (service, dockerfile, is_flink) in [
        ("image: 'flink:2.1.1', user: root", "", true),
        ("image: 'flink:2.2.0', user: root", "", false),
        ("image: 'flink:2.2.0'", "", true),
        ("build: ., user: root", "FROM flink", false),
        ("build: .", "FROM flink:2.3.0\nUSER root", false),
        ("build: ., user: flink", "FROM flink:2.3.0\nUSER root", true),
    ] {
        for (rule, fields) in [("CP011", with_volume), ("MA017", with_apt)] {
            let compose = format!("services:\n  jobmanager: {{{service}, {fields}}}\n");
            let found = in_compose(rule, &compose, &[("Dockerfile", dockerfile)]);
            assert_eq!(!found.is_empty(), is_flink, "{compose}{dockerfile}");
        }
    }
}

#[test]
fn mirrors_do_not_keep_replaced_releases() {
    let wget = |server, release| {
        format!("wget https://{server}/flink/flink-{release}/flink-{release}-bin-scala_2.12.tgz")
    };
    let check =
        |command: &str| findings(&[("Dockerfile", &format!("FROM debian\nRUN {command}\n"))]);

    for command in [
        wget("dlcdn.apache.org", "1.20.0"),
        wget("mirror.example/apache", "1.9.3"),
    ] {
        assert_eq!(check(&command), ["Dockerfile:2:18 MA027"], "{command}");
    }
    let other_download = "wget https://dlcdn.apache.org/maven/KEYS\nRUN ".to_owned();
    assert_eq!(
        check(&(other_download + &wget("dlcdn.apache.org", "1.20.0"))),
        ["Dockerfile:3:18 MA027"]
    );

    for command in [
        wget("dlcdn.apache.org", "1.20.99"),
        wget("archive.apache.org/dist", "1.9.3"),
        wget("mirror.local/apache", "1.9.3"),
        wget("192.0.2.7/apache-mirror", "1.9.3"),
        wget("dlcdn.apache.org", "1.9.3")
            + " || ("
            + &wget("archive.apache.org/dist", "1.9.3")
            + ")",
        wget("nexus.example/apache-mirror", "1.9.3"),
        wget("dlcdn.apache.org", "1.9.3") + " || " + &wget("archive.apache.org/dist", "1.9.3"),
    ] {
        assert!(check(&command).is_empty(), "{command}");
    }
}

#[test]
fn a_usual_word_can_be_a_password() {
    let text = "FROM flink:2.2\nRUN sqlcmd -P tar && echo tar && login --as administrator && apt-get update\n";
    let directory = repository(&[("Dockerfile", text)]);
    let run = fctl(["validate", "Dockerfile"]).dir(directory.path()).run();

    let line = "│ RUN ****** -P ****** && echo ****** && ****** && apt-get update\n";
    assert!(run.stdout.contains(line), "{}", run.stdout);
}

#[test]
fn a_mask_does_not_move_the_column_in_the_heading() {
    let directory = repository(&[("Dockerfile", "FROM flink:2.2\nRUN x && apt-get update\n")]);
    let run = fctl(["validate", "Dockerfile"]).dir(directory.path()).run();
    assert!(run.stdout.contains("[Dockerfile:2:10]"), "{}", run.stdout);
}

#[test]
fn a_connector_that_does_not_exist_is_not_too_old() {
    let text = "FROM flink:2.0\nADD https://repo1.maven.org/maven2/org/apache/flink/a/flink-sql-connector-kafka-1.20.1.jar lib/\n";
    let directory = repository(&[("Dockerfile", text)]);
    let run = fctl(["validate", "Dockerfile"]).dir(directory.path()).run();
    assert!(
        run.stdout.contains("MA027") && !run.stdout.contains("MA023"),
        "{}",
        run.stdout
    );
}

#[test]
fn a_deleted_base_counts_in_a_stage_that_the_image_needs() {
    const STAGES: &str = "FROM openjdk:11 AS maker\nFROM flink:1.20.1\n";
    let with_copy = format!("{STAGES}COPY --from=maker /wren.jar /jobs/\n");

    assert_eq!(
        findings(&[("Dockerfile", &with_copy)]),
        ["Dockerfile:1:1 MA027"]
    );
    assert!(findings(&[("Dockerfile", STAGES)]).is_empty());
}
