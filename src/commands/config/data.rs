//! What the JSON report says about a loaded configuration. `schemas/report.v1.json` fixes the
//! fields.

use crate::commands::gather::LoadedConfig;
use crate::config::{Load, Origin, Raw, secrets};
use crate::flink::origin::{Setting, ValueOrigin};
use crate::flink::path::{StorageError, cluster_storage_path};
use crate::flink::restart::{Resolution, StrategyByCheckpointing};
use crate::flink::{catalogue, options};
use crate::rules::ky004_wrong_value::invalid_values;
use serde_json::{Map, Value, json};
use std::collections::{BTreeMap, HashSet};

/// Which values of options the object holds.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum ShownOptions {
    /// None: the object has no field `options` (validate).
    Hidden,
    /// All, with sensitive values masked.
    Masked,
    /// All as they are (`--show-secrets`).
    Plain,
}

/// The object of a configuration.
pub(crate) fn config_data(loaded: &LoadedConfig, shown: ShownOptions) -> Value {
    let (target, settings) = (&loaded.target, &loaded.settings);
    let (loads, error) = match &loaded.config.load {
        Load::Ok => (true, None),
        Load::Refused(reason) | Load::Unjudged(reason) => (false, Some(reason)),
    };

    let checkpointing = json!({
        "on": settings.checkpointing.is_on, "interval_ms": settings.checkpointing.interval.value,
    });
    let restart = &settings.restart;

    // The order of the fields is the one of the report.
    let mut object = Map::new();
    let mut put = |key: &str, value: Value| object.insert(key.to_owned(), value);
    put("path", json!(loaded.given));
    put("file", json!(loaded.source.name));
    if let Some(within) = &loaded.manifest_part {
        put("within", json!(within));
    }
    put("from", json!(loaded.from));
    put("flink_version", json!(target.version.to_string()));
    put("flink_source", json!(target.version_how.word()));
    put("distribution", json!(target.distribution.name()));
    put("deployment", json!(target.deployment.name()));
    put("deployment_source", json!(target.deployment_how.word()));
    put("loads", json!(loads));
    put("error", json!(error));
    if shown != ShownOptions::Hidden {
        put("options", options_data(loaded, shown));
    }
    put("ha", ha_data(loaded, loads));
    put("restart", restart_data(&restart.effective, loads));
    put("restart_apache", restart_data(&restart.apache, loads));
    put(
        "restart_documented",
        restart_data(&restart.documented, loads),
    );
    put("restart_configured", json!(restart.configured.value));
    put("checkpointing", checkpointing);
    put("origins", origins_data(loaded));
    put("invalid", invalid_data(loaded, shown));
    Value::Object(object)
}

/// The default values of the options that the configuration does not set.
///
/// Options of named things (`metrics.reporter.NAME.interval`) and those that Flink sets itself are
/// left out.
pub(crate) fn default_values(loaded: &LoadedConfig) -> BTreeMap<String, String> {
    if loaded.config.load != Load::Ok {
        return BTreeMap::new();
    }
    let version = loaded.target.version;
    let set_keys: HashSet<&str> = catalogue::set_options(&loaded.config, version)
        .into_iter()
        .map(|set| set.spec.key)
        .collect();

    catalogue::options_of(version)
        .filter(|spec| !set_keys.contains(spec.key))
        .filter(|spec| !spec.suffix && !spec.internal && !spec.is_pattern())
        .filter_map(|spec| Some((spec.key.to_owned(), spec.default()?)))
        .collect()
}

/// The object of a path that could not be read.
pub(crate) fn unread_data(path: &str, reason: &str) -> Value {
    json!({
        "path": path, "file": null, "flink_version": null, "distribution": null, "loads": null, "error": reason,
        "options": {}, "ha": {"mode": null, "error": reason}, "restart": null, "invalid": {},
    })
}

fn options_data(loaded: &LoadedConfig, shown: ShownOptions) -> Value {
    if loaded.config.load != Load::Ok {
        return json!({});
    }

    // Of a key that is set twice, the later value wins.
    let mut values: BTreeMap<&str, String> = BTreeMap::new();
    for entry in &loaded.config.entries {
        let text = entry.raw.yaml_text();
        let value = if shown == ShownOptions::Plain {
            text
        } else {
            entry.shown(&text)
        };
        values.insert(&entry.key, value);
    }
    json!(values)
}

/// Why Flink cannot convert a value, by key. The reason may quote the value, so it is hidden for
/// sensitive keys.
fn invalid_data(loaded: &LoadedConfig, shown: ShownOptions) -> Value {
    if loaded.config.load != Load::Ok {
        return json!({});
    }

    let target = &loaded.target;
    let mut reasons = Map::new();
    for (key, reason) in invalid_values(&loaded.config, target.version, target.reader) {
        let is_hidden = shown != ShownOptions::Plain && secrets::is_sensitive(&key);
        let reason = if is_hidden {
            json!("not a valid value")
        } else {
            json!(reason)
        };
        reasons.insert(key, reason);
    }
    Value::Object(reasons)
}

fn ha_data(loaded: &LoadedConfig, loads: bool) -> Value {
    if !loads {
        return json!({"mode": null, "error": "not loaded", "storage_path": null, "storage_error": null});
    }
    let mode = loaded.settings.ha.mode.value.name();
    let (path, error) = match storage_path(loaded) {
        Ok(path) => (Some(path), None),
        Err(reason) => (None, Some(reason)),
    };
    json!({"mode": mode, "error": null, "storage_path": path, "storage_error": error})
}

/// The directory of the cluster below `high-availability.storageDir`, or why it is not known.
fn storage_path(loaded: &LoadedConfig) -> Result<String, String> {
    let ha = &loaded.settings.ha;
    let is_java_object = |option| {
        let found = options::find_entry(option, &loaded.config, loaded.target.version);
        found.is_some_and(|(entry, _)| matches!(loaded.config.entries[entry].raw, Raw::Other(_)))
    };
    // Java prints such a value as `[B@33c46ef9`, with another number at each start.
    if is_java_object(options::STORAGE_DIR) || is_java_object(options::CLUSTER_ID) {
        return Err(
            "not known: Flink uses the text that Java prints for a binary or a set".to_owned(),
        );
    }

    cluster_storage_path(ha.storage_dir.value.as_deref(), &ha.cluster_id.value).map_err(|error| {
        match error {
            StorageError::Missing => "missing".to_owned(),
            StorageError::Invalid(reason) => format!("storageDir: {reason}"),
            StorageError::ClusterId(reason) => format!("cluster-id: {reason}"),
        }
    })
}

/// The restart strategies of jobs with and without checkpointing.
fn restart_data(both: &StrategyByCheckpointing, loads: bool) -> Value {
    if !loads {
        let none = json!({"strategy": null, "error": "not loaded", "reason": "Flink does not start with this file"});
        return json!({"checkpointing_on": none, "checkpointing_off": none});
    }
    json!({"checkpointing_on": strategy_data(&both.on), "checkpointing_off": strategy_data(&both.off)})
}

/// The object of a restart strategy, or why there is none.
pub(crate) fn strategy_data(resolution: &Resolution) -> Value {
    let mut value = match &resolution.strategy {
        Ok(strategy) => json!(strategy),
        Err(reason) => json!({"strategy": null, "error": reason}),
    };
    value["reason"] = json!(resolution.reason);
    value
}

/// For each setting, whether it comes from the file, from `-D` or from Flink's defaults.
fn origins_data(loaded: &LoadedConfig) -> Value {
    let (ha, settings) = (&loaded.settings.ha, &loaded.settings);
    json!({
        "ha.mode": origin_data(loaded, &ha.mode),
        "ha.quorum": origin_data(loaded, &ha.quorum),
        "ha.storage_dir": origin_data(loaded, &ha.storage_dir),
        "ha.cluster_id": origin_data(loaded, &ha.cluster_id),
        "ha.root": origin_data(loaded, &ha.root),
        "restart": origin_data(loaded, &settings.restart.configured),
        "checkpointing.interval": origin_data(loaded, &settings.checkpointing.interval),
    })
}

fn origin_data<T>(loaded: &LoadedConfig, setting: &Setting<T>) -> Value {
    let ValueOrigin::Set { entry, key, alias } = setting.origin else {
        return json!({"kind": "default", "key": null, "alias": false, "line": null, "column": null});
    };
    let entry = &loaded.config.entries[entry];
    if entry.origin != Origin::File {
        return json!({"kind": "override", "key": key, "alias": alias, "line": null, "column": null});
    }
    let position = loaded.source.position(entry.key_span.start);
    let mut origin = json!({"kind": "set", "key": key, "alias": alias, "line": position.line, "column": position.column});
    if let Some((index, _)) = loaded.source.place_in_file(entry.key_span) {
        origin["file"] = json!(loaded.joined_files[index].source.name);
    }
    origin
}
