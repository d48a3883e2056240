//! SE009: on a Java that has disabled the old default cipher, Flink's TLS handshakes fail exactly if
//! fctl warns.
//!
//! With Java 17.0.18 or later on the path, Java's own list of disabled ciphers applies. On an older
//! Java, `Handshakes.java` adds the cipher to the list.

use crate::fctl::run;
use crate::jars;
use crate::machine::{Dir, java};
use std::path::{Path, PathBuf};
use std::process::Command;

pub(crate) const STORE_PASSWORD: &str = "hush-store";

const INTERNAL: &str = "security.ssl.internal.enabled: true\n";
const REST: &str = "security.ssl.rest.enabled: true\n";
const ALGORITHMS: [&str; 3] = [
    "",
    "security.ssl.algorithms: TLS_RSA_WITH_AES_128_CBC_SHA\n",
    "security.ssl.algorithms: TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256,TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384\n",
];

/// Makes a JKS file with a key for `localhost`. The file also trusts the certificate of this key.
pub(crate) fn key_store(dir: &Path) -> PathBuf {
    let name = "localhost.jks";
    for step in [
        "-genkeypair -keyalg RSA -dname CN=localhost -ext san=dns:localhost",
        "-exportcert -file localhost.der",
        "-importcert -file localhost.der -alias trusted -noprompt",
    ] {
        let output = Command::new("keytool")
            .current_dir(dir)
            .args(step.split(' '))
            .args(["-keystore", name, "-storetype", "JKS"])
            .args(["-storepass", STORE_PASSWORD, "-keypass", STORE_PASSWORD])
            .output()
            .expect("keytool runs");
        assert!(output.status.success(), "{output:?}");
    }
    dir.join(name)
}

/// Writes a conf directory for each connection and each list of ciphers.
fn conf_directories(dir: &Path, release: &str, store: &Path) -> Vec<PathBuf> {
    let stores = format!(
        "security.ssl.keystore: {0}\nsecurity.ssl.truststore: {0}\nsecurity.ssl.key-password: {STORE_PASSWORD}\n\
         security.ssl.keystore-password: {STORE_PASSWORD}\nsecurity.ssl.truststore-password: {STORE_PASSWORD}\n",
        store.display()
    );
    let file = if release.starts_with("1.") {
        "flink-conf.yaml"
    } else {
        "config.yaml"
    };

    let mut directories = Vec::new();
    for connection in [INTERNAL, REST] {
        for algorithms in ALGORITHMS {
            let conf = dir.join(format!("{release}-{}", directories.len()));
            std::fs::create_dir(&conf).expect("a directory");
            let text = format!("{stores}{connection}{algorithms}");
            std::fs::write(conf.join(file), text).expect("a file");
            directories.push(conf);
        }
    }
    directories
}

/// The result of a handshake for each directory: `ok` or the exception.
fn handshakes(release: &str, directories: &[PathBuf]) -> Vec<String> {
    let source = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/live/Handshakes.java");
    let output = java("192m")
        .args(["-cp", &jars::class_path(release)])
        .arg(source)
        .args(directories)
        .output()
        .expect("java runs");

    let text = String::from_utf8_lossy(&output.stdout);
    let results = text.lines().filter_map(|l| l.strip_prefix("handshake: "));
    let results: Vec<String> = results.map(str::to_owned).collect();
    assert_eq!(results.len(), directories.len(), "{output:?}");
    results
}

fn compare(releases: &[&str]) {
    let dir = Dir::new("ciphers");
    let store = key_store(dir.path());

    for release in releases {
        let directories = conf_directories(dir.path(), release, &store);
        for (conf, result) in directories.iter().zip(handshakes(release, &directories)) {
            let conf = conf.to_str().expect("UTF-8");
            let only_the_rule = ["validate", "--select=SE009", "--fail-on=warning"];
            let report = run(&[&only_the_rule[..], &["--flink-version", release, conf]].concat());

            println!("{conf}: {result}");
            let expected_code = i32::from(result != "ok");
            assert_eq!(report.code, expected_code, "{result}: {report:#?}");
            assert!(result == "ok" || result.contains("cipher"), "{result}");
        }
    }
}

#[test]
#[ignore = "needs the Flink jars: tests/run live"]
fn handshakes_fail_if_fctl_warns() {
    compare(&["1.16.3", "1.20.5"]);
}

#[test]
#[ignore = "needs the Flink jars: tests/run live --all"]
fn every_other_version_fails_if_fctl_warns() {
    compare(&["1.12.5", "1.17.2", "1.19.3", "2.3.0"]);
}
