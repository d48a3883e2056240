//! A streaming job needs checkpoints to finish its files (CP012), and slots for its parallelism (MA029).

use crate::jars::class_path;
use crate::scratch;
use std::process::Command;

const PROGRAM: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/oracle/Jobs.java");

const OUTCOMES: &str = "\
no checkpoints: only hidden .inprogress files
checkpoints: finished files
parallelism 3 on 2 slots: no slots
parallelism 2 on 2 slots: runs
";

#[test]
#[ignore = "needs Flink's jars: tests/run oracle"]
fn a_stream_needs_checkpoints_and_slots() {
    for release in ["1.12.5", "2.3.0"] {
        let directory = scratch();
        let jars = [class_path(release), class_path(&format!("{release}/more"))];

        let output = Command::new("java")
            .args(["-Xmx512m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"])
            .arg("--add-opens=java.base/java.lang=ALL-UNNAMED")
            .arg("--add-opens=java.base/java.util=ALL-UNNAMED")
            .arg("--add-exports=java.base/sun.net.util=ALL-UNNAMED")
            .arg("-Dorg.apache.logging.log4j.level=OFF")
            .arg(format!("-Djava.io.tmpdir={}", directory.path().display()))
            .args(["-cp", &jars.join(":"), PROGRAM])
            .arg(directory.path())
            .output()
            .expect("java runs");

        let printed = String::from_utf8_lossy(&output.stdout);
        let errors = String::from_utf8_lossy(&output.stderr);
        assert!(
            printed.contains(OUTCOMES),
            "Flink {release}:\n{printed}\n{errors}"
        );
    }
}
