//! Compares what fctl says about a container with what the start script of the images does.
//!
//! The scripts are not part of this project. CONTRIBUTING.md says how to get them.
//! The programs that the script calls are replaced by scripts that print their arguments.

use crate::setup_faults::assert_finding;
use crate::support::fctl;
use std::os::unix::fs::PermissionsExt;
use std::path::Path;
use std::process::Command;

/// The names of the scripts without `.sh`, each with a release that has it.
const SCRIPTS: [(&str, &str); 4] = [
    ("1.12", "1.12.7"),
    ("1.18", "1.18.1"),
    ("1.20", "1.20.4"),
    ("2.2", "2.2.1"),
];

/// A container, what its start script does, and the rule that reports it.
struct Scenario {
    variable: &'static str,
    command: &'static str,
    /// In the output of the script, or in the configuration that it writes.
    outcome: &'static str,
    rule: Option<&'static str>,
}

const fn scenario(
    variable: &'static str,
    command: &'static str,
    outcome: &'static str,
    rule: Option<&'static str>,
) -> Scenario {
    Scenario {
        variable,
        command,
        outcome,
        rule,
    }
}

const ADDRESS: &str = "JOB_MANAGER_RPC_ADDRESS=harbour";

static SCENARIOS: [Scenario; 9] = [
    scenario(
        ADDRESS,
        "jobmanager start-foreground",
        "started jobmanager.sh start-foreground start-foreground",
        Some("XF009"),
    ),
    scenario(
        ADDRESS,
        "taskmanager",
        "jobmanager.rpc.address=harbour",
        None,
    ),
    scenario(
        "A=b",
        "taskmanager",
        "jobmanager.rpc.address=container-id",
        Some("XF009"),
    ),
    scenario(
        "ENABLE_BUILT_IN_PLUGINS=flink-s3-fs-hadoop-1.0.0.jar",
        "taskmanager",
        "does not exist. Exiting.",
        Some("MA015"),
    ),
    scenario(
        "ENABLE_BUILT_IN_PLUGINS=flink-s3-fs-hadoop-RELEASE.jar",
        "taskmanager",
        "started taskmanager.sh start-foreground",
        None,
    ),
    scenario(ADDRESS, "", "Usage: ", Some("MA017")),
    scenario(
        ADDRESS,
        "taskmanager.sh start",
        "started taskmanager.sh start\n",
        Some("MA017"),
    ),
    scenario(
        "TASK_MANAGER_NUMBER_OF_TASK_SLOTS=7",
        "taskmanager",
        "taskmanager.numberOfTaskSlots=7",
        None,
    ),
    scenario(
        "FLINK_TASK_MANAGER_NUMBER_OF_TASK_SLOTS=7",
        "taskmanager",
        "started taskmanager.sh start-foreground",
        Some("XF006"),
    ),
];

#[test]
#[ignore = "needs the start scripts of Flink's images in $FCTL_START_SCRIPTS"]
fn fctl_reports_what_the_start_script_does() {
    for (script, release) in SCRIPTS {
        for scenario in &SCENARIOS {
            let variable = scenario.variable.replace("RELEASE", release);
            let outcome = run_script(script, release, &variable, scenario.command);
            assert!(
                outcome.contains(scenario.outcome),
                "{script}, {variable}, {}: {outcome}",
                scenario.command
            );
            assert_eq!(
                scenario.outcome.contains("=7"),
                outcome.contains("=7"),
                "{script}, {variable}"
            );

            let rules = rules_of_service(release, &variable, scenario.command);
            let expected: Vec<&str> = scenario.rule.into_iter().collect();
            assert_eq!(
                rules, expected,
                "{release}, {variable}, {}",
                scenario.command
            );
        }
    }
}

#[test]
#[ignore = "needs the start scripts of Flink's images in $FCTL_START_SCRIPTS"]
fn newer_scripts_change_values() {
    for (script, release) in &SCRIPTS[2..] {
        for (line, outcome) in [
            ("env.java.opts.taskmanager:-Da=b -Dc=d", "=-Da=b-Dc=d\n"),
            ("taskmanager.numberOfTaskSlots=4", "Slots=4=\n"),
            ("taskmanager.bind-host:0.0.0.0 #all", "=0.0.0.0#all\n"),
        ] {
            let variable = format!("FLINK_PROPERTIES={line}");
            let printed = run_script(script, release, &variable, "taskmanager");
            assert!(printed.contains(outcome), "{script}: {printed}");
            assert_eq!(
                rules_of_service(release, &variable, "taskmanager"),
                ["CF022"]
            );
        }
    }
}

/// What the start script prints, and below it the options that it writes.
fn run_script(script: &str, release: &str, variable: &str, command: &str) -> String {
    let scripts = std::env::var_os("FCTL_START_SCRIPTS").expect("a directory with the scripts");
    let scripts = Path::new(&scripts);
    let home = tempfile::tempdir().expect("a directory");
    let path = home.path();
    for script in ["jobmanager.sh", "taskmanager.sh"] {
        write_program(
            path,
            &format!("bin/{script}"),
            &format!("echo started {script} \"$@\""),
        );
    }
    // `-Dkey=value` for each option, behind three directories.
    write_program(path, "bin/config-parser-utils.sh", "shift 3; echo \"$@\"");
    write_program(path, "bin/gosu", "shift; exec \"$@\"");
    write_program(path, "bin/hostname", "echo container-id");
    write_program(path, "bin/envsubst", "cat");
    write_program(path, &format!("opt/flink-s3-fs-hadoop-{release}.jar"), "");
    write_program(path, "bin/config.sh", "constructFlinkClassPath() { :; }");
    write_program(path, "conf/flink-conf.yaml", "");

    let search_path = std::env::var("PATH").expect("a path");
    let words = command.split_whitespace();
    // The images have `CMD ["help"]`.
    let default_command = command.is_empty().then_some("help");
    let run = Command::new("bash")
        .arg(scripts.join(format!("{script}.sh")))
        .args(words.chain(default_command))
        .env_clear()
        .env(
            "PATH",
            format!("{}:{search_path}", path.join("bin").display()),
        )
        .env("FLINK_HOME", path)
        .env("DISABLE_JEMALLOC", "true")
        .envs(variable.split_once('='))
        .output()
        .expect("bash runs");

    let config = std::fs::read_to_string(path.join("conf/flink-conf.yaml")).expect("a file");
    let options = config.replace(": ", "=");
    format!("{}{options}", String::from_utf8_lossy(&run.stdout))
}

fn write_program(home: &Path, name: &str, text: &str) {
    let path = home.join(name);
    std::fs::create_dir_all(path.parent().expect("a directory")).expect("a directory");
    std::fs::write(&path, format!("#!/bin/sh\n{text}\n")).expect("a file");
    std::fs::set_permissions(&path, PermissionsExt::from_mode(0o755)).expect("permissions");
}

/// The rules with an error or a warning about a compose file with this container.
fn rules_of_service(release: &str, variable: &str, command: &str) -> Vec<String> {
    let dir = tempfile::tempdir().expect("a directory");
    // Without any command, the file is only a part of a compose file.
    let other_service = if command.is_empty() {
        "  client:\n    image: flink\n    command: bash\n"
    } else {
        ""
    };
    let own_command = if command.is_empty() {
        String::new()
    } else {
        format!("    command: {command}\n")
    };
    // The address is only missing where that is the subject.
    let address = if variable == "A=b" {
        String::new()
    } else {
        format!("      - {ADDRESS}\n")
    };
    let text = format!(
        "services:\n  taskmanager:\n    image: flink:{release}\n{own_command}    environment:\n      - '{variable}'\n{address}{other_service}"
    );
    std::fs::write(dir.path().join("compose.yaml"), text).expect("a file");

    let args = [
        "validate",
        "compose.yaml",
        "--format",
        "json",
        "--min-severity",
        "warning",
    ];
    let report = fctl(args).dir(dir.path()).run().json();
    let diagnostics = report["diagnostics"]
        .as_array()
        .cloned()
        .unwrap_or_default();
    let rules = diagnostics
        .iter()
        .filter_map(|found| found["rule"].as_str());
    rules.map(str::to_owned).collect()
}

#[test]
fn a_compose_file_has_no_config_map() {
    const SERVICES: &str = "\
x-flink: &flink
  image: flink:1.20.1
  environment:
    FLINK_PROPERTIES: 'parallelism.default: 2'
  volumes: ['./config.yaml:/opt/flink/conf/config.yaml:ro']
services:
  boss: {<<: *flink, command: jobmanager}
  worker: {<<: *flink, command: taskmanager}
";
    let files = [
        ("compose.yaml", SERVICES),
        ("config.yaml", "jobmanager.rpc.address: boss\n"),
    ];
    assert_finding("XF006", &files, "mount it without `:ro`");
}
