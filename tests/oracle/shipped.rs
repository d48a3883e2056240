//! What a distribution has besides its jars: the configuration that it ships, and the script that reads `masters`.

use fctl::config::masters;
use std::path::{Path, PathBuf};
use std::process::Command;

/// Those of 1.12 are in the archive of its jars.
pub(crate) fn releases() -> impl Iterator<Item = (String, String)> {
    let all = crate::releases_or(crate::ALL).into_iter();
    all.filter(|(_, minor)| minor != "1.12")
}

/// The `bin` and `conf` of a release.
pub(crate) fn shipped(release: &str) -> PathBuf {
    let cache = std::env::var("FCTL_TEST_CACHE").expect("FCTL_TEST_CACHE: tests/run sets it");
    Path::new(&cache).join("shipped").join(release)
}

fn write(path: &Path, text: &str) {
    std::fs::write(path, text).unwrap_or_else(|e| panic!("{}: {e}", path.display()));
}

/// Exit code and output of `fctl validate`.
fn validate(minor: &str, path: &Path) -> (Option<i32>, String) {
    let run = Command::new(env!("CARGO_BIN_EXE_fctl"))
        .env_clear()
        .args(["validate", "--format", "concise", "--flink-version", minor])
        .arg(path)
        .output()
        .expect("fctl runs");
    let said = [run.stdout, run.stderr].concat();
    (
        run.status.code(),
        String::from_utf8_lossy(&said).into_owned(),
    )
}

/// Neither as it is, nor as the official images write it.
#[test]
#[ignore = "needs what Flink ships: tests/run oracle"]
fn what_flink_ships_fails_nowhere() {
    for (release, minor) in releases() {
        let conf = shipped(&release).join("conf");
        let (code, said) = validate(&minor, &conf);
        assert_eq!(code, Some(0), "{release}: {said}");

        let files = ["config.yaml", "flink-conf.yaml"].map(|name| conf.join(name));
        let file = files
            .iter()
            .find(|file| file.exists())
            .expect("a configuration");
        let text = std::fs::read_to_string(file).expect("UTF-8");
        // The Dockerfile opens the addresses, the entry point adds the rest.
        let text = text.replace("bind-host: localhost", "bind-host: 0.0.0.0");
        let text = text.replace("address: localhost", "address: 0.0.0.0");
        let own = text
            .lines()
            .filter(|line| !line.trim_start().starts_with("host: localhost"));
        let own = own.filter(|line| {
            !line.starts_with("taskmanager.host:") && !line.starts_with("jobmanager.rpc.address:")
        });
        let mut lines: Vec<&str> = own.collect();
        lines.extend(["blob.server.port: 6124", "query.server.port: 6125"]);
        let tmp = tempfile::tempdir().expect("a directory");
        let image = tmp.path().join(file.file_name().expect("a name"));
        write(&image, &(lines.join("\n") + "\n"));
        let (code, said) = validate(&minor, &image);
        assert_eq!(code, Some(0), "the image of {release}: {said}");
    }
}

const MASTERS: [&str; 5] = [
    "localhost:8081\n",
    "# two\njm1:8081\n\n  jm2:8082 the second\njm3",
    "/rack1/jm1:8081\njm2:\njm3:8081:9\n",
    "jm1:x # odd\njm2:99999\njm1:8081\njm1:8081\n",
    "\tjm1\n#jm2:8081\njm3#:8083\n",
];

/// The function of a script, from its first line to its last.
pub(crate) fn function(script: &str, name: &str) -> String {
    let from = script.find(&format!("{name}() {{")).expect("the function");
    let to = script[from..].find("\n}").expect("its end") + from + 2;
    script[from..=to].to_owned()
}

/// The real `start-cluster.sh`, which finds everything that it would start in `dir`: there it says what that was.
fn script(release: &str, dir: &Path) {
    let bin = shipped(release).join("bin");
    let script = std::fs::read_to_string(bin.join("config.sh")).expect("a script");
    let config = ["extractHostName", "readMasters"].map(|name| function(&script, name));
    write(
        &dir.join("config.sh"),
        &(config.concat() + "TMWorkers() { :; }\n"),
    );
    std::fs::copy(bin.join("start-cluster.sh"), dir.join("start-cluster.sh")).expect("a copy");
    // On this host it is called, on others by ssh.
    for name in ["jobmanager.sh", "ssh"] {
        write(&dir.join(name), "#!/bin/sh\necho \"started $*\"\n");
    }
    let made = Command::new("chmod").args(["-R", "+x"]).arg(dir).status();
    assert!(made.expect("chmod runs").success());
}

/// Host and port of each JobManager that it starts.
fn started(dir: &Path, mode: &str) -> Vec<String> {
    let path = std::env::var("PATH").expect("a path");
    let run = Command::new("bash")
        .arg(dir.join("start-cluster.sh"))
        .env("PATH", format!("{}:{path}", dir.display()))
        .env("HIGH_AVAILABILITY", mode)
        .env("FLINK_CONF_DIR", dir)
        .env("FLINK_BIN_DIR", dir)
        .output()
        .expect("bash runs");
    let said = String::from_utf8_lossy(&run.stdout).into_owned();
    let lines = said.lines().filter(|line| line.starts_with("started "));
    let arguments = lines
        .filter_map(|line| line.rsplit_once("start"))
        .map(|(_, rest)| rest);
    arguments
        .map(|rest| rest.trim_end_matches(['&', ' ']).trim().to_owned())
        .collect()
}

/// `start-cluster.sh` starts what fctl reads out of `masters`, and only in the mode `zookeeper`.
#[test]
#[ignore = "needs what Flink ships: tests/run oracle"]
fn masters_are_what_start_cluster_starts() {
    for (release, _) in releases() {
        let tmp = tempfile::tempdir().expect("a directory");
        script(&release, tmp.path());
        for text in MASTERS {
            write(&tmp.path().join("masters"), text);
            let read = masters::read(text).into_iter();
            let port = |port: Option<String>| port.unwrap_or_else(|| "0".to_owned());
            let read: Vec<String> = read
                .map(|master| format!("{} {}", master.host, port(master.port)))
                .collect();
            assert_eq!(
                started(tmp.path(), "ZooKeeper"),
                read,
                "{release}: {text:?}"
            );
            assert_eq!(started(tmp.path(), "none"), [""], "{release}: one, here");
        }
    }
}

/// XF006 reports `FLINK_CLASSPATH`, and recommends a directory below `lib`.
#[test]
#[ignore = "needs what Flink ships: tests/run oracle"]
fn the_class_path_has_only_the_jars_below_lib() {
    let lib = tempfile::tempdir().expect("a directory");
    std::fs::create_dir(lib.path().join("more")).expect("a directory");
    for jar in ["flink-dist-1.jar", "more/wren.jar"] {
        write(&lib.path().join(jar), "");
    }

    for (release, _) in releases() {
        let config = std::fs::read_to_string(shipped(&release).join("bin/config.sh"));
        let script = function(&config.expect("a script"), "constructFlinkClassPath");
        let output = Command::new("bash")
            .args(["-c", &format!("{script}\necho $(constructFlinkClassPath)")])
            .env("FLINK_LIB_DIR", lib.path())
            .env("FLINK_CLASSPATH", "/jars/heron.jar")
            .output()
            .expect("bash runs");

        let class_path = String::from_utf8_lossy(&output.stdout);
        assert!(
            class_path.contains("more/wren.jar") && !class_path.contains("heron"),
            "{release}: {output:?}"
        );
    }
}
