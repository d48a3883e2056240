//! Parts of a compose file that do not reach the process that needs them.

use crate::hidden_faults::{in_compose, with_options};

const NONE: [&str; 0] = [];

#[test]
fn an_agent_for_the_jvm_does_not_exist() {
    let check = |key: &str, others: &str| {
        let option = format!("{key}: -Xss1m -javaagent:/agents/wren.jar=9404");
        in_compose("MA025", &with_options(&option, others), &[])
    };

    assert_eq!(check("env.java.opts.all", ""), ["error"]);
    // The image's own `env.java.opts.all` wins.
    assert_eq!(check("env.java.opts", ""), NONE);
    let old = with_options("env.java.opts: -javaagent:/wren.jar", "").replace("1.18.1", "1.16.3");
    assert_eq!(in_compose("MA025", &old, &[]), ["error"]);
    assert_eq!(check("env.java.opts.taskmanager", ""), ["error"]);
    assert_eq!(check("env.java.opts.historyserver", ""), NONE);
    assert_eq!(
        check("env.java.opts.all", "volumes: [./agents:/agents]"),
        NONE
    );
    assert_eq!(
        check(
            "env.java.opts.all",
            "configs: [{source: a, target: /agents/wren.jar}]"
        ),
        NONE
    );
}

#[test]
fn only_task_managers_have_the_restart_strategy() {
    let option = "restart-strategy.type: failure-rate";
    let for_both = with_options(option, "");
    let for_task_manager = for_both.replacen(option, "", 1);

    assert_eq!(in_compose("XF006", &for_task_manager, &[]), ["warning"]);
    assert_eq!(in_compose("XF006", &for_both, &[]), NONE);
    let client = format!(
        "  client:\n    image: wren/job:1\n    environment: {{FLINK_PROPERTIES: '{option}'}}\n"
    );
    assert_eq!(
        in_compose("XF006", &format!("{for_task_manager}{client}"), &[]),
        NONE
    );
    let override_file = (
        "compose.override.yaml",
        "services: {jobmanager: {env_file: a.env}}",
    );
    assert_eq!(
        in_compose("XF006", &for_task_manager, &[override_file]),
        NONE
    );
}

#[test]
fn no_option_names_the_volume_for_checkpoints() {
    const JOB: &str = "env.enableCheckpointing(1000);\n";
    let check = |option: &str, job: &str, script: &str| {
        let compose = with_options(option, "volumes: [/srv/wren:/checkpoints]");
        in_compose("CP001", &compose, &[("Job.java", job), ("run.sh", script)])
    };

    assert_eq!(check("", JOB, ""), ["warning"]);
    assert_eq!(
        check("state.checkpoints.dir: file:///checkpoints", JOB, ""),
        NONE
    );
    assert_eq!(check("", "env.execute();", ""), NONE);
    let backend = format!("{JOB}env.set_state_backend(RocksDBStateBackend(path))");
    assert_eq!(check("", &backend, ""), NONE);
    let of_models = with_options("", "volumes: [/srv/wren:/models/checkpoints]");
    assert_eq!(in_compose("CP001", &of_models, &[("Job.java", JOB)]), NONE);
    let compose = with_options("", "volumes: [/srv/wren:/checkpoints]");
    for name in ["Makefile", ".env"] {
        let files = [("Job.java", JOB), (name, "A=-Dstate.checkpoints.dir=$B")];
        assert_eq!(in_compose("CP001", &compose, &files), NONE, "{name}");
    }
    assert_eq!(
        check("", &format!("{JOB}config.setCheckpointStorage(path);"), ""),
        NONE
    );
    assert_eq!(
        check("", JOB, "flink run -Dstate.checkpoints.dir=$DIR a.jar"),
        NONE
    );
}
