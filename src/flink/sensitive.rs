//! Which values each release of Flink hides in its log, its web UI and its REST API
//! (`GlobalConfiguration.isSensitive`).

use super::version::Version::{self, V1_12, V1_17, V1_19, V2_1};
use crate::config::secrets::HIDDEN;
use std::collections::BTreeSet;

/// `GlobalConfiguration.SENSITIVE_KEYS`: the value of a key that contains one of these is hidden.
/// Each with the first release that has it, of those that fctl knows.
const SENSITIVE_KEYS: [(&str, Version); 11] = [
    ("password", V1_12),
    ("secret", V1_12),
    ("fs.azure.account.key", V1_12),
    ("apikey", V1_12),
    ("auth-params", V1_17),
    ("service-key", V1_17),
    ("token", V1_17),
    ("basic-auth", V1_17),
    ("jaas.config", V1_17),
    ("http-headers", V1_19),
    ("api-key", V2_1),
];

/// True if the release shows `******` for the value of this key.
pub fn is_hidden(key: &str, version: Version) -> bool {
    let lowercase_key = key.to_lowercase();
    SENSITIVE_KEYS
        .iter()
        .any(|(part, since)| *since <= version && lowercase_key.contains(part))
}

/// The option with the password for ZooKeeper. Its entries can be options of their own, such as
/// `high-availability.zookeeper.client.authorization.digest`.
const ZOOKEEPER_AUTHORIZATION: &str = "high-availability.zookeeper.client.authorization";

/// The options with JVM flags.
const JVM_OPTIONS: [&str; 10] = [
    "env.java.default-opts.all",
    "env.java.default-opts.jobmanager",
    "env.java.default-opts.taskmanager",
    "env.java.opts",
    "env.java.opts.all",
    "env.java.opts.client",
    "env.java.opts.historyserver",
    "env.java.opts.jobmanager",
    "env.java.opts.sql-gateway",
    "env.java.opts.taskmanager",
];

/// The names of the options that have a password in clear text, among the keys and values that a
/// JobManager shows. The names are constants of this file, so no text of the JobManager is kept.
pub fn options_with_password<'a>(shown: impl Iterator<Item = (&'a str, &'a str)>) -> Vec<String> {
    let names = shown.filter_map(|(key, value)| {
        if key.starts_with(ZOOKEEPER_AUTHORIZATION) {
            // The value is `user:password`, or a map of such values.
            return value.contains(':').then_some(ZOOKEEPER_AUTHORIZATION);
        }
        let name = JVM_OPTIONS.into_iter().find(|name| *name == key)?;
        value
            .split_whitespace()
            .any(is_password_flag)
            .then_some(name)
    });
    let names: BTreeSet<&str> = names.collect();
    names.into_iter().map(str::to_owned).collect()
}

/// True for `-Djavax.net.ssl.keyStorePassword=text`. False if the value is a variable.
fn is_password_flag(flag: &str) -> bool {
    let flag = flag.replace(['"', '\''], "");
    let property = flag
        .strip_prefix("-D")
        .and_then(|rest| rest.split_once('='));
    property.is_some_and(|(name, value)| {
        let is_readable = !value.is_empty() && value != HIDDEN && !value.starts_with('$');
        is_readable && name.to_ascii_lowercase().ends_with("password")
    })
}

#[cfg(test)]
mod tests {
    use super::{V2_1, ZOOKEEPER_AUTHORIZATION, is_hidden, options_with_password};
    use crate::config::secrets;
    use crate::flink::{catalogue, version};

    #[test]
    fn only_readable_passwords_count() {
        let digest = "high-availability.zookeeper.client.authorization.digest";
        let shown = [
            ("env.java.opts", "\"-Da=b -Dssl.keyStorePassword='hush'\""),
            ("env.java.opts.all", "-Djmxremote.password.file=/etc/jmx"),
            ("env.java.opts.client", "-Da.password=${A} -Db.password="),
            ("env.java.opts.jobmanager", "-Da.password=******"),
            ("security.ssl.keystore-password", "******"),
            (digest, "flink:hush"),
            (ZOOKEEPER_AUTHORIZATION, "digest:'flink:hush'"),
        ];
        assert_eq!(
            options_with_password(shown.into_iter()),
            ["env.java.opts", ZOOKEEPER_AUTHORIZATION]
        );
        assert!(options_with_password([(digest, "******")].into_iter()).is_empty());
    }

    #[test]
    fn as_the_catalogues_say() {
        for version in version::ALL {
            for spec in catalogue::options_of(version) {
                assert_eq!(
                    is_hidden(spec.key, version),
                    spec.sensitive,
                    "{} in {version}",
                    spec.key
                );
            }
        }
    }

    /// fctl masks more than Flink, but no ordinary option.
    #[test]
    fn ordinary_options_are_shown() {
        for spec in catalogue::all_options() {
            let key = spec.key;
            let is_secret =
                is_hidden(key, V2_1) || key == "high-availability.zookeeper.client.authorization";
            if secrets::is_sensitive(key) {
                assert!(is_secret, "{key} is masked");
                continue;
            }

            let default = spec.default().unwrap_or_default();
            assert_eq!(secrets::masked(key, &default), default, "{key}");
            for text in [format!("{key}: {default}"), format!("-D{key}={default}")] {
                assert_eq!(secrets::text(&text), text);
                assert_eq!(secrets::likely_secrets(&text), [], "{text}");
            }
        }
    }
}
