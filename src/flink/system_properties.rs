//! The `-Dname=value` flags with which Flink starts the JVM of a JobManager.
//!
//! Flink has no options for TLS to ZooKeeper or for a JAAS file. People set them here.

use crate::config::{Config, Entry};

/// The options with JVM flags. A flag in a later one replaces the same flag in an earlier one. The
/// flags of Flink's client count only where the JobManager has none.
const OPTIONS: [&[&str]; 5] = [
    &["env.java.opts.client"],
    &["env.java.default-opts.all"],
    &["env.java.opts.all", "env.java.opts"],
    &["env.java.default-opts.jobmanager"],
    &["env.java.opts.jobmanager"],
];

/// A system property of the JVM.
#[derive(Debug, Clone)]
pub struct SystemProperty<'a> {
    /// Without quotes. Variables such as `${FLINK_HOME}` are not replaced. It can be a secret.
    pub value: String,
    /// The option that sets it.
    pub entry: &'a Entry,
}

/// The system property with this name, for example `zookeeper.client.secure`.
pub fn find<'a>(config: &'a Config, name: &str) -> Option<SystemProperty<'a>> {
    let entries = OPTIONS
        .iter()
        .filter_map(|names| names.iter().find_map(|key| config.get(key)));

    entries.rev().find_map(|entry| {
        let value = value_in(&entry.text(), name)?;
        Some(SystemProperty { value, entry })
    })
}

/// The value of the last `-Dname=value` in a list of flags. Flink's scripts remove the quotes, and
/// split the list at every blank.
fn value_in(flags: &str, name: &str) -> Option<String> {
    let unquoted = flags.replace(['"', '\''], "");
    let value = unquoted.split_whitespace().rev().find_map(|flag| {
        let after_name = flag.strip_prefix("-D")?.strip_prefix(name)?;
        after_name.strip_prefix('=')
    });
    value.map(str::to_owned)
}

#[cfg(test)]
mod tests {
    use super::find;
    use crate::config::legacy;

    #[test]
    fn the_last_flag_of_the_jobmanager_counts() {
        let config = legacy::read(
            "env.java.opts: \"-Da=1 -Db=1 -Db=2 -Dcc=1\"\n\
             env.java.opts.jobmanager: -Da='3'\n\
             env.java.opts.client: -Da=4 -Dd=4\n",
        );
        let value = |name| find(&config, name).map(|property| property.value);
        let values = ["a", "b", "c", "d"].map(|name| value(name).unwrap_or_default());
        assert_eq!(values, ["3", "2", "", "4"]);
    }
}
