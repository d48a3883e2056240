//! What the rules about Flink's ZooKeeper client share: its JVM flags, and its two generations.

use super::subject::Subject;
use crate::config::placeholder::has_placeholder;
use crate::flink::Version;
use crate::flink::catalogue::{self, KeyMeaning};
use crate::flink::ha::HaMode;
use crate::flink::system_properties::{self, SystemProperty};

/// The system property with the class that opens connections.
pub(super) const SOCKET_CLASS: &str = "zookeeper.clientCnxnSocket";

/// The package to which Flink has moved the classes of `org.apache.zookeeper`.
pub(super) const SHADED_PACKAGE: &str = "org.apache.flink.shaded.zookeeper3.org.apache.zookeeper";

/// How to get a client that knows TLS and `zookeeper.server.principal` in Flink 1.12 to 1.14.
pub(super) const USE_CLIENT_3_5: &str =
    "replace flink-shaded-zookeeper-3.4 in Flink's lib directory with the 3.5 jar from opt";

/// A system property of the JobManager. `None` without ZooKeeper HA, because Flink's ZooKeeper client
/// does not run then.
pub(super) fn property<'a>(subject: &Subject<'a>, name: &str) -> Option<SystemProperty<'a>> {
    if subject.settings.ha.mode.value != HaMode::ZooKeeper {
        return None;
    }

    let property = system_properties::find(subject.config, name)?;
    let key = property.entry.key.as_str();
    let meaning = catalogue::meaning_of_key(key, subject.version());
    let is_read = matches!(meaning, KeyMeaning::Option(_) | KeyMeaning::Fallback(_));
    (is_read && key != "env.java.opts.client").then_some(property)
}

/// True if a variable or a template stands for whole JVM flags, which fctl cannot see.
pub(super) fn has_unknown_flags(subject: &Subject<'_>) -> bool {
    let is_unknown = |flag: &str| {
        let flag = flag.trim_start_matches(['"', '\'']);
        !flag.starts_with('-') && (flag.starts_with(['$', '@']) || has_placeholder(flag))
    };
    let mut entries = subject.config.effective();
    entries.any(|entry| {
        entry.key.starts_with("env.java.") && entry.text().split_whitespace().any(is_unknown)
    })
}

/// True if the `lib` directory beside the configuration has the client of ZooKeeper 3.4. `None` if
/// fctl sees no client there.
pub(super) fn is_client_3_4_in_lib(subject: &Subject<'_>) -> Option<bool> {
    let mut jars = subject.target.neighbours.jars.as_ref()?.iter();
    let version = jars.find_map(|jar| jar.strip_prefix("flink-shaded-zookeeper-"))?;
    Some(version.starts_with("3.4."))
}

/// True if Flink has the client of ZooKeeper 3.4, unless somebody replaced it in a directory that
/// fctl does not see.
pub(super) fn may_have_client_3_4(subject: &Subject<'_>) -> bool {
    subject.version() <= Version::V1_14 && is_client_3_4_in_lib(subject) != Some(false)
}
