//! A mistake gets the same finding if the files write it in another usual way.

use crate::hidden_faults::{cluster, in_compose, with_options};
use crate::plain_pods::findings;

/// Flink would not start with this file.
const UNREAD_FILE: (&str, &str) = ("flink-conf.yaml", "high-availability: zookeeper\n");

#[test]
fn a_copy_can_be_a_list() {
    let check = |paths| findings(&[("Dockerfile", &format!("FROM flink:1.18.1\nCOPY {paths}\n"))]);

    assert!(check("wren.sh /a").contains("MA027"));
    assert_eq!(check("[\"wren.sh\", \"/a\"]"), check("wren.sh /a"));
}

#[test]
fn a_mount_can_begin_with_pwd() {
    for directory in [".", "$PWD", "${PWD}"] {
        let compose = with_options(
            "",
            &format!("volumes: ['{directory}/wren.jar:/opt/flink/lib/wren.jar']"),
        );
        assert_eq!(
            in_compose("MA025", &compose, &[]),
            ["warning"],
            "{directory}"
        );
    }
}

#[test]
fn the_default_image_reads_no_file_of_the_project() {
    let compose = cluster("").replace("flink:1.18.1", "${BASE:-flink:1.18.1}");
    let check = |script| in_compose("CF013", &compose, &[UNREAD_FILE, ("up.sh", script)]);

    assert_eq!(check(""), ["warning"]);
    assert!(check("export BASE=wren").is_empty());
}

#[test]
fn a_container_that_only_waits_reads_no_file() {
    let compose = cluster("") + "  dev:\n    build: .\n    volumes: ['./:/app']\n";
    let check = |line| {
        let dockerfile = format!("FROM flink:1.18.1\nCMD tail -f /dev/null\n{line}\n");
        in_compose(
            "CF013",
            &compose,
            &[UNREAD_FILE, ("Dockerfile", &dockerfile)],
        )
    };

    assert_eq!(
        check("RUN echo 'rest.address: jobmanager' >> conf/flink-conf.yaml"),
        ["warning"]
    );
    for line in [
        "CMD /app/start.sh",
        "ENTRYPOINT /app/start.sh",
        "ENV FLINK_CONF_DIR=/app",
        "RUN ln -sf /app/flink-conf.yaml conf/",
    ] {
        assert!(check(line).is_empty(), "{line}");
    }
}
