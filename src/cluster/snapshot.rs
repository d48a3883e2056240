//! A recorded cluster as text: JSON Lines, one object a line, so that two recordings can be
//! compared with `diff`.
//!
//! The first line is a header with the schema. One object follows for each ZooKeeper server, for
//! each znode (data in base64), for each stored file (its name, never its content), and for the
//! REST API. Of the configuration, only the location of the cluster is recorded. Passwords in URIs
//! are masked. `docs/snapshot.md` describes every line.

use super::kubernetes::config_map::{ConfigMap, is_pointer_key};
use super::kubernetes::pointer;
use super::kubernetes::reading::KubernetesReading;
use super::place::ClusterLocation;
use super::reading::{Connection, Live, Member, Removed, RemovedFile, Rest};
use super::storage::record;
use super::yarn::Yarn;
use super::zookeeper::names::NodeNames;
use super::zookeeper::packed::path::Texts;
use super::zookeeper::servers::Surroundings;
use super::zookeeper::znode::{Stat, Znode};
use crate::config::{base64, secrets};
use crate::flink::target::Deployment;
use clap::ValueEnum as _;
use serde::{Deserialize, Serialize};
use serde_json::error::Category;
use serde_json::{Value, json};
use std::borrow::Cow;

/// Name and version of the format.
pub const SCHEMA: &str = "fctl.snapshot/1";

/// The first line.
#[derive(Serialize, Deserialize)]
struct Header {
    schema: String,
    #[serde(default)]
    fctl: String,
    #[serde(default)]
    at_ms: i64,
    #[serde(default)]
    members: Vec<(String, u16)>,
    #[serde(default)]
    chroot: String,
    root: String,
    cluster_id: String,
    namespace: String,
    names: NodeNames,
    #[serde(default = "default_session_timeout_ms")]
    session_timeout_ms: i64,
    granted_ms: Option<i64>,
    #[serde(default)]
    deployment: String,
    #[serde(default)]
    masters: Vec<String>,
    #[serde(default, skip_serializing_if = "Surroundings::is_empty")]
    surroundings: Surroundings,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    disconnected: Vec<i64>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    api_server: Option<String>,
}

const fn default_session_timeout_ms() -> i64 {
    60_000
}

/// The line of a znode that fctl was allowed to read.
#[derive(Serialize)]
struct ZnodeLine<'a> {
    znode: &'a str,
    data: String,
    #[serde(flatten)]
    stat: Stat,
}

/// Writes what was read of a cluster, line by line.
pub fn lines(live: &Live) -> impl Iterator<Item = String> + '_ {
    // On Kubernetes, the tree is made from the ConfigMaps.
    let znodes = live.tree.nodes.iter().filter(|_| live.kubernetes.is_none());
    let config_maps = live.kubernetes.iter().flat_map(|own| &own.config_maps);

    std::iter::once(to_json(&header(live)))
        .chain(live.members.iter().map(to_json))
        .chain(live.connections.iter().map(to_json))
        .chain(znodes.map(|(path, node)| znode_line(&path, &node)))
        .chain(live.kubernetes.iter().map(|own| json!({"kubernetes": own})))
        .chain(config_maps.map(config_map_line))
        .chain(live.store.iter().flat_map(record::lines))
        .chain(live.rest.iter().map(to_json))
        .chain(live.yarn.iter().map(|yarn| json!({"yarn": yarn})))
        .chain(live.removed.iter().map(to_json))
        .chain(live.removed_files.iter().map(to_json))
        .chain(std::iter::once(json!({"end": true})))
        .map(|mut value| {
            mask(&mut value);
            value.to_string()
        })
}

fn header(live: &Live) -> Header {
    let place = &live.place;
    Header {
        schema: SCHEMA.to_owned(),
        fctl: env!("CARGO_PKG_VERSION").to_owned(),
        at_ms: live.at_ms,
        members: place.members.clone(),
        chroot: place.chroot.clone(),
        root: place.root.clone(),
        cluster_id: place.cluster_id.clone(),
        namespace: place.namespace.clone(),
        names: place.names.clone(),
        session_timeout_ms: place.session_timeout_ms,
        granted_ms: live.granted_ms,
        deployment: live.deployment.name().to_owned(),
        masters: live.masters.clone(),
        surroundings: live.surroundings.clone(),
        disconnected: live.disconnected.clone(),
        api_server: place.api_server.clone(),
    }
}

fn znode_line(path: &str, node: &Znode) -> Value {
    match node.stat {
        Some(stat) => to_json(&ZnodeLine {
            znode: path,
            data: base64::encode(&secrets::bytes(&node.data.bytes())),
            stat,
        }),
        None => json!({"znode": path, "denied": true}),
    }
}

fn config_map_line(map: &ConfigMap) -> Value {
    let mut masked = map.clone();
    for (key, value) in &mut masked.data {
        let bytes = pointer::decode(value).filter(|_| is_pointer_key(key));
        *value = match bytes {
            Some(bytes) => base64::encode(&secrets::bytes(&bytes)),
            None => secrets::recorded(value).into_owned(),
        };
    }
    json!({"config_map": masked})
}

fn to_json(value: &impl Serialize) -> Value {
    serde_json::to_value(value).unwrap_or_default()
}

/// Masks secrets in the texts of a line. A path is masked part by part, as the data of znodes are,
/// so that a pointer still names the recorded file. The fields `data`, `acl` and `replacement` stay
/// as they are: `data` is masked already, and a backup needs the exact ACLs.
fn mask(value: &mut Value) {
    match value {
        Value::String(text) if text.starts_with('/') && !text.contains("://") => {
            let parts: Vec<_> = text.split('/').map(secrets::recorded).collect();
            *text = parts.join("/");
        }
        Value::String(text) => *text = secrets::recorded(text).into_owned(),
        Value::Array(items) => items.iter_mut().for_each(mask),
        Value::Object(fields) => {
            for (name, field) in fields {
                if !matches!(name.as_str(), "data" | "acl" | "replacement") {
                    mask(field);
                }
            }
        }
        _ => {}
    }
}

/// Reads a recorded cluster line by line, so that the text of a large one is never in memory as a
/// whole.
#[derive(Debug, Default)]
pub struct SnapshotReader {
    /// `None` before the header.
    live: Option<Live>,
    texts: Texts,
    line_number: usize,
    has_end_line: bool,
}

impl SnapshotReader {
    /// Takes the next line.
    ///
    /// # Errors
    /// What is wrong with it.
    pub fn line(&mut self, line: &str) -> Result<(), String> {
        self.line_number += 1;
        let number = self.line_number;
        if line.trim().is_empty() {
            return Ok(());
        }
        check_value_count(line, number)?;
        let Some(live) = &mut self.live else {
            self.live = Some(read_header(line, number)?);
            return Ok(());
        };

        // Most lines are znodes as fctl writes them. Reading them directly takes a third of the time.
        if line.starts_with(r#"{"znode":"#) {
            let znode: ZnodeRecord<'_> =
                serde_json::from_str(line).map_err(|error| json_problem_text(number, &error))?;
            return add_znode(znode, live).ok_or_else(|| foreign_line_text(number));
        }

        let value: Value =
            serde_json::from_str(line).map_err(|error| json_problem_text(number, &error))?;
        if value["end"] == true {
            self.has_end_line = true;
            return Ok(());
        }
        read_line(&value, live, &mut self.texts).ok_or_else(|| foreign_line_text(number))
    }

    /// The recorded cluster, after the last line.
    ///
    /// # Errors
    /// If there was no line at all, or if the last one is missing.
    pub fn finish(self) -> Result<Live, String> {
        let mut live = self.live.ok_or_else(|| "the file is empty".to_owned())?;
        if !self.has_end_line {
            return Err("its last line is missing: the file was cut off".to_owned());
        }

        if let Some(store) = &mut live.store {
            store.files.sort_by(|a, b| a.path.cmp(&b.path));
        }
        if let Some(reading) = live.kubernetes.take() {
            live.set_kubernetes(reading);
        }
        Ok(live)
    }
}

/// The most JSON values in one line. They are limited because `[0,0,...]` takes forty times its
/// length in memory.
const MAX_VALUES_PER_LINE: usize = 1_000_000;

/// Fails if a line has more JSON values than fctl ever writes.
fn check_value_count(line: &str, number: usize) -> Result<(), String> {
    if line.len() <= MAX_VALUES_PER_LINE {
        return Ok(());
    }
    // Nearly every value follows one of these characters, so this estimates their number.
    let count = line.bytes().filter(|byte| b",[{".contains(byte)).count();
    if count > MAX_VALUES_PER_LINE {
        return Err(format!(
            "line {number} has more than {MAX_VALUES_PER_LINE} JSON values"
        ));
    }
    Ok(())
}

/// Why a line is not the JSON that fctl has written. A line that ends too early is the last one of a
/// file that was cut off: by a full disk, for example.
fn json_problem_text(number: usize, error: &serde_json::Error) -> String {
    match error.classify() {
        Category::Eof => format!("line {number} is incomplete: the file was cut off"),
        Category::Data => foreign_line_text(number),
        Category::Syntax | Category::Io => {
            format!("line {number} is not a JSON object: {error}")
        }
    }
}

fn foreign_line_text(number: usize) -> String {
    format!("line {number} does not belong in an fctl snapshot")
}

fn read_header(line: &str, number: usize) -> Result<Live, String> {
    let value: Value = serde_json::from_str(line).map_err(|error| {
        let is_cut = error.is_eof() && line.starts_with(r#"{"schema":"fctl.snapshot/"#);
        if is_cut {
            json_problem_text(number, &error)
        } else {
            format!("line {number} is not a JSON object, so this is not an fctl snapshot")
        }
    })?;
    match value["schema"].as_str() {
        Some(SCHEMA) => {}
        Some(other) => {
            return Err(format!(
                "its schema is {other}, but this version of fctl reads {SCHEMA}"
            ));
        }
        None => {
            return Err(format!(
                "line {number} names no schema, so this is not an fctl snapshot"
            ));
        }
    }

    let header = Header::deserialize(value).map_err(|error| format!("line {number}: {error}"))?;
    let place = ClusterLocation {
        members: header.members,
        chroot: header.chroot,
        root: header.root,
        cluster_id: header.cluster_id,
        namespace: header.namespace,
        names: header.names,
        session_timeout_ms: header.session_timeout_ms,
        quorum_from: "the snapshot".to_owned(),
        api_server: header.api_server,
    };
    let deployment = Deployment::from_str(&header.deployment, false).unwrap_or(Deployment::Unknown);
    Ok(Live {
        masters: header.masters,
        surroundings: header.surroundings,
        granted_ms: header.granted_ms,
        disconnected: header.disconnected,
        ..Live::empty(header.at_ms, place, deployment)
    })
}

/// The line of any znode, for reading.
#[derive(Deserialize)]
struct ZnodeRecord<'a> {
    #[serde(borrow)]
    znode: Cow<'a, str>,
    #[serde(borrow, default = "missing_data")]
    data: Cow<'a, str>,
    #[serde(default)]
    denied: bool,
    /// `None` if a field is missing.
    #[serde(flatten)]
    stat: Option<Stat>,
}

/// A text that is no base64, so that missing data are refused as damaged ones are.
const fn missing_data() -> Cow<'static, str> {
    Cow::Borrowed("?")
}

/// Adds a znode. `None` if its data or its stat is missing or damaged.
fn add_znode(record: ZnodeRecord<'_>, live: &mut Live) -> Option<()> {
    let node = if record.denied {
        Znode::default()
    } else {
        Znode {
            data: base64::decode(&record.data)?.into(),
            stat: Some(record.stat?),
        }
    };
    live.tree.nodes.insert(record.znode.into_owned(), node);
    Some(())
}

/// Adds what a line after the header says. Its kind is recognised by a key that no other kind has.
fn read_line(value: &Value, live: &mut Live, texts: &mut Texts) -> Option<()> {
    if value.get("znode").is_some() {
        add_znode(ZnodeRecord::deserialize(value).ok()?, live)?;
    } else if value.get("member").is_some() {
        live.members.push(Member::deserialize(value).ok()?);
    } else if value.get("session").is_some() {
        live.connections.push(Connection::deserialize(value).ok()?);
    } else if value.get("removed").is_some() {
        live.removed.push(Removed::deserialize(value).ok()?);
    } else if value.get("removed_file").is_some() {
        live.removed_files
            .push(RemovedFile::deserialize(value).ok()?);
    } else if let Some(reading) = value.get("kubernetes") {
        live.kubernetes = Some(KubernetesReading::deserialize(reading).ok()?);
    } else if let Some(map) = value.get("config_map") {
        let config_maps = &mut live.kubernetes.as_mut()?.config_maps;
        config_maps.push(ConfigMap::deserialize(map).ok()?);
    } else if value.get("rest").is_some() {
        live.rest = Some(Rest::deserialize(value).ok()?);
    } else if let Some(yarn) = value.get("yarn") {
        live.yarn = Some(Yarn::deserialize(yarn).ok()?);
    } else {
        return record::read_line(value, &mut live.store, texts);
    }
    Some(())
}
