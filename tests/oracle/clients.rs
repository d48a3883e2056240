//! What Flink's command-line client needs in a container: an address (XF009), and Python or Java (MA026).

use crate::images::help_of;
use crate::jars::{cache, class_path};
use crate::scratch;
use crate::shipped::shipped;
use std::net::TcpListener;
use std::path::Path;
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};

/// `bin/flink` with the configuration in `directory`.
pub(crate) fn client(release: &str, directory: &Path) -> Command {
    let search_path = std::env::var_os("PATH").expect("a PATH");
    let mut javas = std::env::split_paths(&search_path).map(|directory| directory.join("java"));
    let more = format!("{release}/more");

    let mut command = Command::new(javas.find(|java| java.exists()).expect("java"));
    command
        .args([
            "-Xmx256m",
            "--add-opens=java.base/java.lang=ALL-UNNAMED",
            "--add-opens=java.base/java.util=ALL-UNNAMED",
            "-XX:TieredStopAtLevel=1",
            "--add-exports=java.base/sun.net.util=ALL-UNNAMED",
        ])
        .args(["-cp", &[class_path(release), class_path(&more)].join(":")])
        .arg("org.apache.flink.client.cli.CliFrontend")
        .env("FLINK_CONF_DIR", directory)
        .env("FLINK_OPT_DIR", cache().join("flink").join(more));
    command
}

pub(crate) fn config_name(release: &str) -> &'static str {
    if release.starts_with("1.") {
        crate::LEGACY
    } else {
        crate::YAML
    }
}

fn is_reported(rule: &str, release: &str, command: &str) -> bool {
    let service = |name: &str, command: &str| {
        format!(
            "  {name}:\n    image: flink:{release}\n    command: {command}\n    \
             environment: {{FLINK_PROPERTIES: 'jobmanager.rpc.address: jobmanager'}}\n"
        )
    };
    let compose = format!(
        "services:\n{}{}",
        service("jobmanager", "jobmanager"),
        service("client", command)
    );
    help_of(rule, &[("compose.yaml", compose)], &[]).is_some()
}

/// The images have Flink's own file, with 0.0.0.0 in the place of `localhost`.
#[test]
#[ignore = "needs Flink's jars: tests/run oracle"]
fn a_client_calls_the_rpc_address_unless_fctl_warns() {
    for release in ["1.14.6", "1.15.4", "2.3.0"] {
        let own_host = TcpListener::bind("127.0.0.1:0").expect("a port");
        let port = own_host.local_addr().expect("an address").port();
        let hosts = [
            own_host,
            TcpListener::bind(("127.0.0.2", port)).expect("a port"),
        ];
        for host in &hosts {
            host.set_nonblocking(true).expect("a socket");
        }

        let (directory, name) = (scratch(), config_name(release));
        let text =
            std::fs::read_to_string(shipped(release).join("conf").join(name)).expect("a file");
        let options = format!("{text}\njobmanager.rpc.address: 127.0.0.2\nrest.port: {port}\n");
        std::fs::write(directory.path().join(name), options).expect("a file");

        let mut command = client(release, directory.path());
        let mut process = command
            .arg("list")
            .stdout(Stdio::null())
            .stderr(Stdio::null())
            .spawn()
            .expect("java runs");
        let deadline = Instant::now() + Duration::from_secs(120);
        let mut called = None;
        while called.is_none() && Instant::now() < deadline {
            std::thread::sleep(Duration::from_millis(50));
            called = hosts.iter().position(|host| host.accept().is_ok());
        }
        process
            .kill()
            .and_then(|()| process.wait())
            .expect("java ends");

        let calls_itself = called.expect("a connection") == 0;
        assert_eq!(
            is_reported("XF009", release, "flink run wren.jar"),
            calls_itself,
            "Flink {release}"
        );
    }
}

#[test]
#[ignore = "needs Flink's jars: tests/run oracle"]
fn python3_is_not_enough_for_a_client() {
    for release in ["1.12.5", "2.3.0"] {
        let directory = scratch();
        let path = directory.path();
        std::fs::write(
            path.join(config_name(release)),
            "jobmanager.rpc.address: localhost\n",
        )
        .expect("a file");
        std::fs::write(path.join("wren.py"), "").expect("a file");

        for (program, is_found) in [("python3", false), ("python", true)] {
            std::os::unix::fs::symlink("/bin/true", path.join(program)).expect("a link");
            let output = client(release, path)
                .args(["run", "-py", "wren.py"])
                .current_dir(path)
                .env("PATH", path)
                .output();
            let output = output.expect("java runs");
            let printed = String::from_utf8_lossy(&output.stdout);
            assert_eq!(
                !printed.contains("Cannot run program \"python\""),
                is_found,
                "Flink {release}: {output:?}"
            );
        }
        assert!(is_reported("MA026", release, "flink run -py wren.py"));
    }
}

/// Writes `wren.jar`, whose main class `Wren` is marked as compiled for this Java.
fn build_jar(directory: &Path, java: u8) {
    let run = |program: &str, arguments: &[&str]| {
        let status = Command::new(program)
            .args(arguments)
            .current_dir(directory)
            .status();
        assert!(status.expect("a JDK").success());
    };
    let source = "public class Wren { public static void main(String[] a) { System.out.print(\"started\"); } }";
    std::fs::write(directory.join("Wren.java"), source).expect("a file");
    run("javac", &["Wren.java"]);

    // The eighth byte of a class is its version, which is 52 for Java 8.
    let mut class = std::fs::read(directory.join("Wren.class")).expect("a class");
    class[7] = java + 44;
    std::fs::write(directory.join("Wren.class"), class).expect("a file");
    run("jar", &["cfe", "wren.jar", "Wren", "Wren.class"]);
}

#[test]
#[ignore = "needs Flink's jars: tests/run oracle"]
fn a_client_needs_the_class_of_a_job_and_its_java() {
    for (java, arguments, expected) in [
        (8, "wren.jar", "started"),
        (
            8,
            "-c old.Wren wren.jar",
            "'old.Wren' was not found in the jar",
        ),
        // Behind the jar, the class is an argument of the job.
        (8, "wren.jar --class old.Wren", "started"),
        (99, "wren.jar", "UnsupportedClassVersionError"),
    ] {
        for release in ["1.12.5", "2.3.0"] {
            let directory = scratch();
            let path = directory.path();
            build_jar(path, java);
            std::fs::write(
                path.join(config_name(release)),
                "jobmanager.rpc.address: localhost\n",
            )
            .expect("a file");

            let output = client(release, path)
                .arg("run")
                .args(arguments.split(' '))
                .current_dir(path)
                .output()
                .expect("java runs");
            let printed =
                String::from_utf8_lossy(&output.stdout) + String::from_utf8_lossy(&output.stderr);
            assert!(printed.contains(expected), "Flink {release}: {printed}");
        }
    }
}

#[test]
#[ignore = "needs Flink's jars: tests/run oracle"]
fn a_client_opens_python_without_its_flag_as_a_jar() {
    for release in ["1.12.5", "2.3.0"] {
        let directory = scratch();
        let path = directory.path();
        std::fs::write(
            path.join(config_name(release)),
            "jobmanager.rpc.address: localhost\n",
        )
        .expect("a file");
        std::fs::write(path.join("wren.py"), "print()").expect("a file");

        let output = client(release, path)
            .args(["run", "wren.py"])
            .current_dir(path)
            .output()
            .expect("java runs");
        assert!(
            String::from_utf8_lossy(&output.stdout).contains("Error while opening jar file"),
            "Flink {release}: {output:?}"
        );
        assert!(is_reported("MA026", release, "flink run wren.py"));
    }
}

#[test]
#[ignore = "needs Flink's jars: tests/run oracle"]
fn a_client_opens_a_flag_with_a_blank_as_a_jar() {
    for release in ["1.12.5", "2.3.0"] {
        let directory = scratch();
        let path = directory.path();
        let options = "jobmanager.rpc.address: localhost\n";
        std::fs::write(path.join(config_name(release)), options).expect("a file");

        let output = client(release, path)
            .args(["run", " -d", "wren.jar"])
            .output();
        let output = output.expect("java runs");
        let printed = String::from_utf8_lossy(&output.stdout);
        assert!(
            printed.contains("JAR file does not exist:  -d"),
            "Flink {release}: {output:?}"
        );
        assert!(is_reported("MA038", release, "flink run \\ -d wren.jar"));
    }
}
