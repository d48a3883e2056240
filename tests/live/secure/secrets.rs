//! The secrets of these tests, which fctl must never show.

use super::certificates::{self, STORE_PASSWORD};
use super::servers::ZOOKEEPER_PASSWORD;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD as BASE64;
use sha1::{Digest as _, Sha1};
use std::path::Path;

/// A wrong password is a secret too: it is often the right one with a typing error.
pub(super) const WRONG_PASSWORD: &str = "wr0ng-Pw-1846";
/// The password of a key that differs from the password of its store.
pub(super) const KEY_PASSWORD: &str = "k3y-Pw-6027";
/// Looks like a password that MapReduce Service has encrypted.
pub(super) const ENCRYPTED_PASSWORD: &str = "d2NjX2NyeXB0ATQxNDU1MzVGNDM0MjQzOzMyMzQ7";

/// The id of the user `flink` in an ACL with the scheme `digest`, without the name. The password
/// can be guessed from it offline.
pub(super) fn digest_hash() -> String {
    BASE64.encode(Sha1::digest(format!("flink:{ZOOKEEPER_PASSWORD}")))
}

/// The passwords, and a line of each private key.
pub(super) fn all() -> Vec<String> {
    let passwords = [
        STORE_PASSWORD,
        ZOOKEEPER_PASSWORD,
        WRONG_PASSWORD,
        KEY_PASSWORD,
        ENCRYPTED_PASSWORD,
    ];
    let mut secrets = passwords.map(str::to_owned).to_vec();
    secrets.push(digest_hash());

    for entry in std::fs::read_dir(certificates::directory()).expect("a directory") {
        let file = entry.expect("an entry").path();
        if file.extension().is_some_and(|extension| extension == "key") {
            let pem = std::fs::read_to_string(file).expect("a key");
            // Another test may be writing this file.
            let line = pem.lines().nth(2).filter(|line| line.len() == 64);
            secrets.extend(line.map(str::to_owned));
        }
    }

    secrets
}

/// The keys of a keytab, in hexadecimal.
pub(super) fn keytab_keys(keytab: &Path) -> Vec<String> {
    let mut klist = std::process::Command::new("klist");
    let output = klist.args(["-k", "-K"]).arg(keytab).output();
    let listing = String::from_utf8(output.expect("klist runs").stdout).expect("UTF-8");

    let keys = listing
        .lines()
        .filter_map(|line| line.split_once("(0x")?.1.strip_suffix(')'));
    let keys: Vec<String> = keys.map(str::to_owned).collect();
    assert!(!keys.is_empty(), "no keys in {listing}");
    keys
}

/// Fails if `text` contains one of the secrets.
pub(super) fn assert_hidden(secrets: &[String], text: &str) {
    for secret in secrets {
        assert!(!text.contains(secret), "{secret} is shown in:\n{text}");
    }
}
