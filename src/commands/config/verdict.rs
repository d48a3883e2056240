//! The tables that summarise configurations: HA, storage, restarts, checkpoints.

use crate::commands::gather::LoadedConfig;
use crate::config::secrets::without_likely_secrets;
use crate::config::{Load, Origin, Reader, secrets};
use crate::flink::ha::HaMode;
use crate::flink::options;
use crate::flink::origin::{Setting, ValueOrigin};
use crate::flink::quorum::{self, Harm};
use crate::flink::restart::Resolution;
use crate::flink::scenarios::inputs::ForecastOptions;
use crate::flink::target::{Completeness, Deployment, FactSource};
use crate::report::{Section, Skipped, row};
use crate::words;
use std::collections::BTreeMap;

/// The table of one configuration.
pub(crate) fn config_section(loaded: &LoadedConfig, verbose: bool) -> Section {
    if loaded.target.started.shows_no_settings() {
        return Section::rows(Vec::<Vec<String>>::new()).title(loaded.title());
    }

    let from = loaded.from.as_ref();
    let from_text = from.map_or_else(String::new, |from| format!("   from {from}"));
    let title = format!(
        "{}{from_text}   Flink {} ({})   distribution {}",
        loaded.title(),
        loaded.target.version,
        loaded.target.version_how,
        loaded.target.distribution.name()
    );

    let rows = match &loaded.config.load {
        Load::Refused(reason) => vec![row(["loads", "no", reason])],
        _ => setting_rows(loaded, verbose),
    };
    Section::rows(rows).title(title)
}

fn setting_rows(loaded: &LoadedConfig, verbose: bool) -> Vec<Vec<String>> {
    let mut rows = vec![ha_row(loaded)];
    if loaded.settings.ha.mode.value.is_active() {
        rows.extend(quorum_rows(loaded));
        rows.push(storage_row(loaded));
        rows.push(cluster_id_row(loaded));
    }

    rows.extend(deployment_row(loaded));
    rows.extend(yarn_attempts_row(loaded));
    rows.extend(restart_rows(loaded));
    rows.push(checkpoint_row(loaded));
    if verbose {
        rows.extend(verbose_rows(loaded));
    }
    rows
}

/// `line 3`, `line 3, as OLD-KEY`, `-D` or `default`
fn origin_text<T>(loaded: &LoadedConfig, setting: &Setting<T>) -> String {
    let ValueOrigin::Set { entry, key, alias } = setting.origin else {
        return "default".to_owned();
    };

    let entry = &loaded.config.entries[entry];
    let origin = match entry.origin {
        Origin::OtherFile => "another file".to_owned(),
        Origin::CommandLine if entry.key_span.is_empty() => "-D".to_owned(),
        Origin::CommandLine | Origin::File => loaded.source.line_text(entry.key_span.start),
    };

    if alias {
        format!("{origin}, as {key}")
    } else {
        origin
    }
}

const NOT_SET_HERE: &str = "not set here";

/// Who can set an option that is missing here. `None` if the configuration is complete.
fn others_text(loaded: &LoadedConfig) -> Option<&'static str> {
    match loaded.target.completeness {
        Completeness::Complete => None,
        Completeness::WithoutChart => Some("the chart can set it"),
        Completeness::Part => Some("another file can set it"),
    }
}

/// What a failure costs a cluster without high availability.
pub(crate) const CRASH_LOSES_JOBS: &str = "if the JobManager crashes, all jobs are lost";

/// True if the cluster has no high availability. For a part of a configuration, this is not known,
/// because another file may turn it on.
pub(crate) fn is_without_ha(loaded: &LoadedConfig) -> bool {
    let object = loaded.target.object.as_ref();
    let is_whole = !loaded.target.is_part || object.is_some_and(|object| object.is_deployment());
    is_whole
        && loaded.target.completeness == Completeness::Complete
        && loaded.config.load == Load::Ok
        && loaded.settings.ha.mode.value == HaMode::None
}

fn ha_row(loaded: &LoadedConfig) -> Vec<String> {
    let ha = &loaded.settings.ha;
    let is_set = ha.mode.entry().is_some();
    if let Some(others) = others_text(loaded).filter(|_| !is_set) {
        return row(["HA", NOT_SET_HERE, others]);
    }

    let explanation = if ha.mode.value != HaMode::None || is_set {
        origin_text(loaded, &ha.mode)
    } else if is_without_ha(loaded) {
        format!("not set: {CRASH_LOSES_JOBS}")
    } else {
        NOT_SET_HERE.to_owned()
    };
    row(["HA", &ha_mode_text(loaded), &explanation])
}

fn ha_mode_text(loaded: &LoadedConfig) -> String {
    let ha = &loaded.settings.ha;
    match ha.mode.value {
        HaMode::None if ha.mode.entry().is_none() && others_text(loaded).is_some() => {
            NOT_SET_HERE.to_owned()
        }
        HaMode::None => "none".to_owned(),
        HaMode::ZooKeeper => "zookeeper".to_owned(),
        HaMode::Kubernetes => "kubernetes".to_owned(),
        HaMode::FactoryClass => format!("class {}", ha.mode_text.as_deref().unwrap_or("")),
    }
}

/// A row for each ZooKeeper server, or one row if Flink misreads the value.
fn quorum_rows(loaded: &LoadedConfig) -> Vec<Vec<String>> {
    let ha = &loaded.settings.ha;
    let Some(value) = &ha.quorum.value else {
        let explanation = match ha.mode.value {
            HaMode::ZooKeeper => others_text(loaded).unwrap_or("the JobManager does not start"),
            _ => "not needed",
        };
        return vec![row(["quorum", "not set", explanation])];
    };

    let mut entries = ha.quorum.entry().into_iter();
    if entries.any(|index| loaded.config.entries[index].secret) {
        return vec![row([
            "quorum",
            secrets::HIDDEN,
            &origin_text(loaded, &ha.quorum),
        ])];
    }

    // Secrets are masked before the value is split: a part of a secret would not be recognised.
    let value = without_likely_secrets("quorum", &secrets::text(value));
    let quorum = quorum::read(&value, loaded.target.version);
    let origin = origin_text(loaded, &ha.quorum);

    let mut problems = quorum.problems.iter();
    if value == secrets::HIDDEN || problems.any(|problem| problem.harm == Harm::Broken) {
        return vec![row(["quorum", &value, &format!("malformed, {origin}")])];
    }

    let count = words::counted(quorum.servers.len(), "server");
    let mut rows: Vec<Vec<String>> = value
        .replace(' ', "")
        .split_inclusive(',')
        .map(|server| row(["", server, ""]))
        .collect();
    if let Some(first) = rows.first_mut() {
        first[0] = "quorum".to_owned();
        first[2] = format!("{count}, {origin}");
    }
    rows
}

fn storage_row(loaded: &LoadedConfig) -> Vec<String> {
    let ha = &loaded.settings.ha;
    let Some(directory) = &ha.storage_dir.value else {
        let explanation = match ha.mode.value {
            HaMode::FactoryClass => "the factory class may need none",
            _ => others_text(loaded).unwrap_or("the JobManager does not start"),
        };
        return row(["storageDir", "not set", explanation]);
    };
    let origin = origin_text(loaded, &ha.storage_dir);
    row(["storageDir", directory, &origin])
}

/// On native Kubernetes this option takes the place of `high-availability.cluster-id`.
const KUBERNETES_ID: &str = "kubernetes.cluster-id";

fn cluster_id_row(loaded: &LoadedConfig) -> Vec<String> {
    let id = &loaded.settings.ha.cluster_id;
    match loaded.target.deployment {
        Deployment::Yarn if id.entry().is_none() => {
            row(["cluster-id", "the YARN application id", "default on YARN"])
        }
        Deployment::Kubernetes if !is_by_containers(loaded) => {
            let entry = loaded.config.get(KUBERNETES_ID);
            let value = entry.map_or_else(|| NOT_SET_HERE.into(), |entry| entry.text());
            row(["cluster-id", &value, KUBERNETES_ID])
        }
        _ => match others_text(loaded).filter(|_| id.entry().is_none()) {
            Some(others) => row(["cluster-id", NOT_SET_HERE, others]),
            None => row(["cluster-id", &id.value, &origin_text(loaded, id)]),
        },
    }
}

/// True if containers of a manifest start a cluster with ZooKeeper. Only Flink's own client and the
/// operator replace `high-availability.cluster-id`.
fn is_by_containers(loaded: &LoadedConfig) -> bool {
    let object = loaded.target.object.as_ref();
    let is_plain_object = object.is_some_and(|object| !object.kind.starts_with("Flink"));
    is_plain_object && loaded.settings.ha.mode.value == HaMode::ZooKeeper
}

/// Where Flink runs. If fctl only assumes it, there is a row only if the cluster-id depends on it.
fn deployment_row(loaded: &LoadedConfig) -> Option<Vec<String>> {
    let ha = &loaded.settings.ha;
    let matters = ha.mode.value == HaMode::ZooKeeper && ha.cluster_id.entry().is_none();
    let explanation = match &loaded.target.deployment_how {
        FactSource::Assumed if !matters => return None,
        FactSource::Assumed => "set --deployment, because the cluster-id depends on it".to_owned(),
        how => how.to_string(),
    };
    let deployment = loaded.target.deployment.name();
    Some(row(["deployment", deployment, &explanation]))
}

/// How many failures of the JobManager the application survives on YARN.
fn yarn_attempts_row(loaded: &LoadedConfig) -> Option<Vec<String>> {
    if loaded.target.deployment != Deployment::Yarn {
        return None;
    }

    let label = "JobManager failures";
    let has_ha = loaded.settings.ha.mode.value.is_active();
    let inputs = ForecastOptions::read(&loaded.config, loaded.target.version, has_ha);
    let attempts = match inputs.attempts {
        Ok(attempts) => attempts.granted_by(loaded.target.yarn.as_ref()),
        Err(reason) => return Some(row([label, "invalid", &reason])),
    };

    let value = match attempts.limit() {
        ..=1 => "the first failure ends the application".to_owned(),
        limit => format!("survives {} {}", limit - 1, attempts.counted_text()),
    };

    let count = usize::try_from(attempts.requested).unwrap_or(0);
    let requested = words::counted(count, "attempt");
    let asked = if !attempts.is_set {
        format!("{requested}, Flink's default")
    } else if attempts.is_left_to_yarn() {
        "YARN decides, by default 2 attempts".to_owned()
    } else {
        format!("{requested} requested")
    };

    let granted = match (&loaded.target.yarn, attempts.granted) {
        (Some(site), Some(granted)) => format!("{} allows {granted}", site.path),
        (Some(site), None) => format!(
            "YARN may allow fewer: its limit in {} is not known",
            site.path
        ),
        _ => "YARN may allow fewer: no yarn-site.xml was read".to_owned(),
    };
    Some(row([label, &value, &format!("{asked}; {granted}")]))
}

/// The restart strategies of jobs that set none themselves.
///
/// For an explicit `none`, there are two rows: what Apache Flink does, and what the documentation
/// of MRS says. The worse one comes first.
fn restart_rows(loaded: &LoadedConfig) -> Vec<Vec<String>> {
    let restart = &loaded.settings.restart;
    let is_set = restart.configured.value.is_some();
    if let Some(others) = others_text(loaded).filter(|_| !is_set) {
        return vec![row(["restart", NOT_SET_HERE, others])];
    }

    let version = loaded.target.version;
    let origin = origin_text(loaded, &restart.configured);
    let label = "restart, checkpointing on";

    let mut rows = Vec::new();
    if restart.is_explicitly_none(version) {
        let value = restart.configured.value.as_deref().unwrap_or("none");
        let apache = format!("Apache Flink {version}: `{value}` ({origin})");
        let documented = format!("documented rule (MRS): `{value}` becomes fixed-delay");
        rows.push(row([label, &strategy_text(&restart.apache.on), &apache]));
        let strategy = strategy_text(&restart.documented.on);
        rows.push(row(["", &strategy, &documented]));
    } else {
        let on = &restart.effective.on;
        let explanation = match &on.strategy {
            Err(reason) => reason.clone(),
            Ok(_) if restart.configured.value.is_none() => on.reason.clone(),
            Ok(_) => format!("{} ({origin})", on.reason),
        };
        rows.push(row([label, &strategy_text(on), &explanation]));
    }

    let off = &restart.effective.off;
    let label = "restart, checkpointing off";
    rows.push(row([label, &strategy_text(off), &off.reason]));
    rows
}

fn strategy_text(resolution: &Resolution) -> String {
    match &resolution.strategy {
        Ok(strategy) => strategy.to_string(),
        Err(_) => "invalid".to_owned(),
    }
}

fn checkpoint_row(loaded: &LoadedConfig) -> Vec<String> {
    let checkpointing = &loaded.settings.checkpointing;
    let interval = &checkpointing.interval;
    let label = "checkpoints";

    if interval.entry().is_none() {
        let explanation = "each job decides whether it makes checkpoints";
        return row([label, NOT_SET_HERE, explanation]);
    }
    let Some(interval_ms) = interval.value else {
        return row([label, "invalid", "job submission fails"]);
    };

    let value = if checkpointing.is_on {
        format!("every {}", words::millis(interval_ms))
    } else {
        "off".to_owned()
    };
    row([label, &value, &origin_text(loaded, interval)])
}

fn verbose_rows(loaded: &LoadedConfig) -> Vec<Vec<String>> {
    let ha = &loaded.settings.ha;
    let version = loaded.target.version;
    let reader = match loaded.target.reader {
        Reader::Legacy => "line reader of flink-conf.yaml",
        Reader::Yaml => "YAML reader of config.yaml",
    };
    let entries = format!("{} entries", loaded.config.entries.len());
    let session = format!(
        "{} (requested; the server allows at most 20 ticks)",
        words::millis(ha.session_timeout_ms.value)
    );
    let session_origin = origin_text(loaded, &ha.session_timeout_ms);
    let mode = format!("sets the HA mode in Flink {version}");
    let strategy = format!("sets the restart strategy in Flink {version}");

    vec![
        row(["reader", reader, &entries]),
        row(["root path", &ha.root.value, &origin_text(loaded, &ha.root)]),
        row(["session timeout", &session, &session_origin]),
        row(["options", options::ha_mode(version), &mode]),
        row(["", options::strategy(version), &strategy]),
    ]
}

/// The Flink versions that were named for these configurations and that fctl does not know. People
/// read them in the titles, programs in the list of what was left out.
pub(crate) fn unknown_versions<'a>(
    configs: impl IntoIterator<Item = &'a LoadedConfig>,
) -> Vec<Skipped> {
    let unknown = configs
        .into_iter()
        .filter_map(|c| c.target.unknown_version());
    let unknown: BTreeMap<String, String> = unknown.collect();
    let entries = unknown.into_iter();
    entries
        .map(|(check, reason)| Skipped { check, reason })
        .collect()
}

/// `; Flink 1.10 is older than the versions that fctl knows; ...`, for the end of a line.
pub(crate) fn unknown_versions_text(unknown_versions: &[Skipped]) -> String {
    let remarks = unknown_versions.iter();
    remarks
        .map(|unknown| format!("; {} is {}", unknown.check, unknown.reason))
        .collect()
}
