//! The HA mode and the settings of ZooKeeper HA.

use super::origin::Setting;
use super::version::Version;
use super::{convert, options, quorum};
use crate::config::value::Duration;
use crate::config::{Config, java};

/// Stands for a quorum string with a login, and is malformed like it.
const MASKED_LOGIN: &str = "******:******@******";

/// The HA mode `kubernetes`, as versions before Flink 1.16 need it.
pub const KUBERNETES_FACTORY: &str =
    "org.apache.flink.kubernetes.highavailability.KubernetesHaServicesFactory";

/// `HighAvailabilityMode`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum HaMode {
    None,
    /// ZooKeeper elects the leader.
    ZooKeeper,
    /// Kubernetes ConfigMaps. Flink has this name for the mode from 1.16 on.
    Kubernetes,
    /// Any other value: Flink loads the `HighAvailabilityServicesFactory` of this name.
    FactoryClass,
}

impl HaMode {
    /// Flink's name of the mode.
    pub const fn name(self) -> &'static str {
        match self {
            Self::None => "NONE",
            Self::ZooKeeper => "ZOOKEEPER",
            Self::Kubernetes => "KUBERNETES",
            Self::FactoryClass => "FACTORY_CLASS",
        }
    }

    /// True for every mode but `NONE`.
    pub fn is_active(self) -> bool {
        self != Self::None
    }

    /// `HighAvailabilityMode.fromConfig`. `value` is the text that `String.valueOf` returns.
    pub fn from_value(value: &str, version: Version) -> Self {
        if java::equals_ignore_case(value, "standalone") {
            return Self::None;
        }
        match value.to_uppercase().as_str() {
            "NONE" => Self::None,
            "ZOOKEEPER" => Self::ZooKeeper,
            // Up to 1.15 the constant does not exist, and Flink takes the word for a class name.
            "KUBERNETES" if version >= Version::V1_16 => Self::Kubernetes,
            _ => Self::FactoryClass,
        }
    }
}

/// The value that chooses a mode in a Flink version: the factory class for `kubernetes` before 1.16.
pub fn accepted_mode_text(mode: &str, version: Version) -> &str {
    if mode.eq_ignore_ascii_case("kubernetes")
        && HaMode::from_value(mode, version) != HaMode::Kubernetes
    {
        KUBERNETES_FACTORY
    } else {
        mode
    }
}

/// The settings of high availability. A `Setting` also says which entry it comes from.
#[derive(Debug, Clone)]
pub struct HaSettings {
    pub mode: Setting<HaMode>,
    /// The value of the mode as it is written. `None` if it is not set.
    pub mode_text: Option<String>,
    /// The list of ZooKeeper servers as it is written.
    pub quorum: Setting<Option<String>>,
    /// `high-availability.storageDir` as it is written.
    pub storage_dir: Setting<Option<String>>,
    /// The cluster-id; `/default` if it is not set. On YARN, Flink then uses the application id.
    pub cluster_id: Setting<String>,
    pub root: Setting<String>,
    /// The ZooKeeper session timeout. Flink's default, 60 s, if it is not set or cannot be read.
    pub session_timeout_ms: Setting<i64>,
    /// True if the configuration tells Curator not to follow the list of servers in ZooKeeper.
    /// Flink up to 1.17 ignores that.
    pub tracker_off: bool,
}

impl HaSettings {
    /// True if Kubernetes elects the leader. Up to 1.15 the mode is the name of a class.
    pub fn is_by_kubernetes(&self) -> bool {
        match self.mode.value {
            HaMode::Kubernetes => true,
            HaMode::FactoryClass => self
                .mode_text
                .as_deref()
                .is_some_and(|class| class.ends_with("KubernetesHaServicesFactory")),
            HaMode::None | HaMode::ZooKeeper => false,
        }
    }

    pub fn resolve(config: &Config, version: Version) -> Self {
        let text = |option| Setting::text(option, config, version);
        let mode_text = text(options::ha_mode(version));
        let mode = match &mode_text.value {
            Some(value) => HaMode::from_value(value, version),
            None => HaMode::None,
        };

        Self {
            mode: mode_text.clone().with(mode),
            mode_text: mode_text.value,
            quorum: without_cut_login(text(options::QUORUM), config, version),
            storage_dir: text(options::STORAGE_DIR),
            cluster_id: text(options::CLUSTER_ID).or_default_text("/default"),
            root: text(options::ROOT).or_default_text("/flink"),
            session_timeout_ms: session_timeout(config, version),
            tracker_off: config
                .get(options::TRACKER)
                .is_some_and(|entry| entry.text().trim().eq_ignore_ascii_case("false")),
        }
    }
}

/// Replaces a malformed quorum string that a `#` has cut off inside of a password. The rest no longer
/// looks like a login, so no other mask would cover it.
fn without_cut_login(
    setting: Setting<Option<String>>,
    config: &Config,
    version: Version,
) -> Setting<Option<String>> {
    let is_secret = setting
        .entry()
        .is_some_and(|index| config.entries[index].secret);
    let is_malformed = |text: &str| {
        let problems = quorum::read(text, version).problems;
        problems.iter().any(|own| own.harm == quorum::Harm::Broken)
    };

    if is_secret && setting.value.as_deref().is_some_and(is_malformed) {
        return setting.with(Some(MASKED_LOGIN.to_owned()));
    }
    setting
}

fn session_timeout(config: &Config, version: Version) -> Setting<i64> {
    let raw = Setting::raw(options::SESSION_TIMEOUT, config, version);
    let timeout_ms = raw.value.as_ref().and_then(|value| {
        // Up to 1.19 the option is a number of milliseconds.
        if version < Version::V1_20 {
            convert::int(value).ok().map(i64::from)
        } else {
            convert::duration(value, version)
                .ok()
                .and_then(Duration::millis)
        }
    });

    raw.with(timeout_ms.unwrap_or(60_000))
}
