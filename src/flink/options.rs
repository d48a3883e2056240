//! The current keys of the options that fctl itself makes decisions with. Their other names, and
//! the releases that have them, are in the catalogue.

use super::catalogue;
use super::version::Version::{self, V1_17};
use crate::config::{Config, Entry};

/// The HA mode up to 1.16.
pub const HA_MODE_OLD: &str = "high-availability";
/// The HA mode from 1.17 on. Of its old names, `recovery.mode` wins over `high-availability`.
pub const HA_MODE: &str = "high-availability.type";
pub const QUORUM: &str = "high-availability.zookeeper.quorum";
/// The directory of HA data, such as job graphs and checkpoint metadata.
pub const STORAGE_DIR: &str = "high-availability.storageDir";
pub const CLUSTER_ID: &str = "high-availability.cluster-id";
pub const ROOT: &str = "high-availability.zookeeper.path.root";
pub const SESSION_TIMEOUT: &str = "high-availability.zookeeper.client.session-timeout";
/// The ports of the JobManager under HA.
pub const HA_PORT: &str = "high-availability.jobmanager.port";
/// The file with the key that Flink uses to log in to Kerberos.
pub const KEYTAB: &str = "security.kerberos.login.keytab";
/// Who may access Flink's znodes: `open` or `creator`.
pub const ACL: &str = "high-availability.zookeeper.client.acl";
/// The restart strategy up to 1.16.
pub const STRATEGY_OLD: &str = "restart-strategy";
/// The restart strategy from 1.17 on.
pub const STRATEGY: &str = "restart-strategy.type";
pub const FIXED_ATTEMPTS: &str = "restart-strategy.fixed-delay.attempts";
pub const FIXED_DELAY: &str = "restart-strategy.fixed-delay.delay";
pub const RATE_FAILURES: &str = "restart-strategy.failure-rate.max-failures-per-interval";
pub const RATE_INTERVAL: &str = "restart-strategy.failure-rate.failure-rate-interval";
pub const RATE_DELAY: &str = "restart-strategy.failure-rate.delay";
pub const EXP_INITIAL: &str = "restart-strategy.exponential-delay.initial-backoff";
pub const EXP_MAX: &str = "restart-strategy.exponential-delay.max-backoff";
pub const EXP_MULTIPLIER: &str = "restart-strategy.exponential-delay.backoff-multiplier";
/// Time without a failure after which exponential-delay uses its first delay again.
pub const EXP_RESET: &str = "restart-strategy.exponential-delay.reset-backoff-threshold";
pub const EXP_JITTER: &str = "restart-strategy.exponential-delay.jitter-factor";
pub const EXP_ATTEMPTS: &str = "restart-strategy.exponential-delay.attempts-before-reset-backoff";
/// The checkpoint interval. Setting it enables checkpointing.
pub const INTERVAL: &str = "execution.checkpointing.interval";
/// How long a client waits before it repeats a write whose answer was lost.
pub const RETRY_WAIT: &str = "high-availability.zookeeper.client.retry-wait";
/// Whether Curator follows the list of servers in ZooKeeper. Before 1.18 it always does.
pub const TRACKER: &str = "high-availability.zookeeper.client.ensemble-tracker";
/// Whether a leader stays the leader during a short loss of the connection to ZooKeeper.
pub const TOLERATE: &str = "high-availability.zookeeper.client.tolerate-suspended-connections";
/// How long a client tries to connect before it counts the first failure.
pub const CONNECTION_TIMEOUT: &str = "high-availability.zookeeper.client.connection-timeout";
/// How often a client repeats an operation before its process exits.
pub const RETRIES: &str = "high-availability.zookeeper.client.max-retry-attempts";
/// The longest wait between two repetitions, from 2.0 on.
pub const MAX_RETRY_WAIT: &str = "high-availability.zookeeper.client.max-retry-wait";
/// How long a TaskManager keeps a slot for a job without a leader, from 1.13 on.
pub const SLOT_TIMEOUT: &str = "taskmanager.slot.timeout";
/// How long a TaskManager looks for Flink's ResourceManager before its process exits.
pub const REGISTRATION_TIMEOUT: &str = "taskmanager.registration.timeout";
/// Time between two heartbeats.
pub const HEARTBEAT_INTERVAL: &str = "heartbeat.interval";
/// Time without a heartbeat after which a TaskManager or a JobManager counts as lost.
pub const HEARTBEAT_TIMEOUT: &str = "heartbeat.timeout";
/// Number of undeliverable heartbeats in a row after which the receiver counts as lost.
pub const RPC_FAILURES: &str = "heartbeat.rpc-failure-threshold";
/// Application attempts on YARN. Flink reads it with `getInteger`, although it is a `String` up to
/// 1.19.
pub const YARN_ATTEMPTS: &str = "yarn.application-attempts";
/// Milliseconds after which YARN no longer counts a failed attempt; -1 for never.
pub const YARN_VALIDITY: &str = "yarn.application-attempt-failures-validity-interval";
/// How long a job waits for slots.
pub const SLOT_REQUEST: &str = "slot.request.timeout";
/// How long after its start a standalone ResourceManager waits for TaskManagers. After that, it
/// refuses a request for slots immediately.
pub const START_UP: &str = "resourcemanager.standalone.start-up-time";
/// Where checkpoints are written.
pub const CHECKPOINTS: RenamedOption = ["execution.checkpointing.dir", "state.checkpoints.dir"];
pub const SAVEPOINTS: RenamedOption = [
    "execution.checkpointing.savepoint-dir",
    "state.savepoints.dir",
];
/// What stores checkpoints: `jobmanager`, `filesystem`, or a class.
pub const CHECKPOINT_STORAGE: RenamedOption = [
    "execution.checkpointing.storage",
    "state.checkpoint-storage",
];
/// What happens to the checkpoints of a job that has ended.
pub const RETENTION: &str = "execution.checkpointing.externalized-checkpoint-retention";
pub const RETAINED: RenamedOption = [
    "execution.checkpointing.num-retained",
    "state.checkpoints.num-retained",
];
/// What stores the state of running jobs.
pub const STATE_BACKEND: RenamedOption = ["state.backend.type", "state.backend"];
/// The flags of each JVM that Flink starts.
pub const JVM_FLAGS: RenamedOption = ["env.java.opts.all", "env.java.opts"];

/// The current key of an option that was renamed, and the key before that.
pub type RenamedOption = [&'static str; 2];

/// The one of the two keys that this release knows.
pub fn key_in(names: RenamedOption, version: Version) -> &'static str {
    let [current_key, old_key] = names;
    if catalogue::find_option(current_key, version).is_some() {
        current_key
    } else {
        old_key
    }
}

/// The option of the HA mode in this release.
pub fn ha_mode(version: Version) -> &'static str {
    if version >= V1_17 {
        HA_MODE
    } else {
        HA_MODE_OLD
    }
}

/// The option of the restart strategy in this release.
pub fn strategy(version: Version) -> &'static str {
    if version >= V1_17 {
        STRATEGY
    } else {
        STRATEGY_OLD
    }
}

/// The index of the entry that Flink reads for an option, and the key of that entry. If the
/// option's own key is not set, this is another name of it, in the order in which Flink looks them
/// up.
pub fn find_entry(
    key: &'static str,
    config: &Config,
    version: Version,
) -> Option<(usize, &'static str)> {
    let entry_with = |key: &'static str| config.position(key).map(|index| (index, key));

    entry_with(key).or_else(|| {
        let spec = catalogue::find_option(key, version)?;
        spec.fallbacks()
            .find_map(|fallback| entry_with(fallback.key))
    })
}

/// The directories from which Flink recovers after a failure, as far as they are set: storageDir,
/// checkpoints, savepoints.
pub fn recovery_directories(config: &Config, version: Version) -> impl Iterator<Item = &Entry> {
    let directories = [
        STORAGE_DIR,
        key_in(CHECKPOINTS, version),
        key_in(SAVEPOINTS, version),
    ];

    directories
        .into_iter()
        .filter_map(move |key| find_entry(key, config, version))
        .filter_map(|(index, _)| config.entries.get(index))
}
