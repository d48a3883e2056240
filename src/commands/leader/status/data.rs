//! The `data` of `leader status`: the frozen shape of `schemas/report.v1.json`.

use super::only::Only;
use crate::cluster::kubernetes::config_map::ConfigMap;
use crate::cluster::kubernetes::deployment::OperatorDeployment;
use crate::cluster::kubernetes::lease::Lease;
use crate::cluster::kubernetes::reading::KubernetesReading;
use crate::cluster::place::address;
use crate::cluster::yarn::{AfterFailure, Application, Attempt, Manager, Yarn};
use crate::cluster::zookeeper::znode::session_text;
use crate::cluster::{Cluster, Component, Contender, Job};
use crate::commands::gather::cluster::Reading;
use crate::report::json::LazyList;
use crate::words::time;
use serde::ser::{Serialize, SerializeMap as _, Serializer};
use serde_json::{Value, json};
use std::collections::BTreeMap;

/// The release and how it is known: told by the leader, given, or read off the layout.
pub(crate) fn release(
    reading: &Reading,
    given: Option<crate::flink::Version>,
) -> (Option<String>, &'static str) {
    let told = reading
        .live
        .rest
        .as_ref()
        .and_then(|r| r.flink_version.clone());

    match (told, given) {
        (Some(version), _) => (Some(version), "detected"),
        (None, Some(version)) => (Some(version.to_string()), "given"),
        (None, None) => match reading.cluster.detected.releases() {
            Some(range) => (Some(range), "detected"),
            None => (None, "assumed"),
        },
    }
}

/// The data of the report. The items of the long lists are made while they are written: as one value,
/// 300,000 jobs take a gigabyte.
#[derive(Debug, Clone, Copy)]
pub(crate) struct StatusData<'a> {
    pub(crate) reading: &'a Reading,
    /// The Flink version that the user gave.
    pub(crate) given_version: Option<crate::flink::Version>,
    pub(crate) only: Only<'a>,
}

impl Serialize for StatusData<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let Self { reading, only, .. } = *self;
        let cluster = &reading.cluster;
        let addresses = &job_addresses(cluster);
        let components = || {
            let wanted = cluster.components.iter();
            wanted
                .filter(move |c| only.wants_component(c))
                .map(component)
        };
        let jobs = || {
            let wanted = cluster.jobs.iter().filter(move |j| only.wants_job(j));
            wanted.map(move |j| job(reading, j, addresses))
        };
        let members: Vec<Value> = reading.live.members.iter().map(member).collect();
        let rest = reading.live.rest.as_ref();

        let mut map = serializer.serialize_map(None)?;
        map.serialize_entry("at", &time(reading.live.at_ms))?;
        map.serialize_entry("cluster", &cluster_object(reading, self.given_version))?;
        map.serialize_entry("leader", &leader(reading))?;
        map.serialize_entry("components", &LazyList(components))?;
        let queue = || cluster.queue.iter().map(move |c| contender(reading, c));
        map.serialize_entry("queue", &LazyList(queue))?;
        map.serialize_entry("jobs", &LazyList(jobs))?;
        map.serialize_entry("members", &members)?;
        map.serialize_entry("yarn", &reading.live.yarn.as_ref().map(yarn))?;
        if let Some(own) = &reading.live.kubernetes {
            map.serialize_entry("kubernetes", &kubernetes(reading, own))?;
        }
        map.serialize_entry("task_managers", &rest.and_then(|r| r.task_managers))?;
        map.end()
    }
}

fn cluster_object(reading: &Reading, given: Option<crate::flink::Version>) -> Value {
    let (cluster, place) = (&reading.cluster, &reading.live.place);
    let (flink, source) = release(reading, given);

    json!({
        "quorum": place.members.iter().map(|(host, port)| address(host, *port)).collect::<Vec<_>>(),
        "chroot": place.chroot,
        "root": place.root,
        "cluster_id": place.cluster_id,
        "namespace": place.namespace,
        "layout": cluster.detected.certain().map(|l| l.name),
        "layout_candidates": cluster.detected.candidates.iter().map(|l| l.name).collect::<Vec<_>>(),
        "flink": flink,
        "flink_source": source,
    })
}

fn kubernetes(reading: &Reading, own: &KubernetesReading) -> Value {
    let lease = |lease: &Lease| {
        let record = lease.record.as_ref();
        json!({
            "config_map": lease.config_map,
            "state": lease.state.name(),
            "holder": record.map(|record| &record.holder),
            "duration_ms": record.map(|record| record.duration_ms),
            "acquired": record.map(|record| time(record.acquired_ms)),
            "renewed": record.map(|record| time(record.renewed_ms)),
        })
    };
    let deployment = |own: &OperatorDeployment| json!({"name": own.name, "suspended": own.is_suspended, "job_state": own.job_state, "error": own.error});

    let facts = reading.cluster.kubernetes.as_ref();
    json!({
        "api_server": reading.live.place.api_server.as_ref().filter(|url| !url.is_empty()),
        "context": own.context,
        "namespace": own.namespace,
        "config_maps": own.config_maps.iter().map(ConfigMap::name).collect::<Vec<_>>(),
        "application": reading.cluster.is_application(),
        "lease": facts.and_then(|facts| facts.lease.as_ref()).map(lease),
        "deployment": own.deployment.as_ref().map(deployment),
    })
}

fn yarn(yarn: &Yarn) -> Value {
    let manager = |m: &Manager| json!({"address": m.web, "state": m.state, "error": m.error});
    let attempt = |a: &Attempt| {
        json!({
            "number": a.number, "id": a.id, "state": a.state, "container": a.container, "node": a.node,
            "ended": a.ended_at.map(time), "exit_code": a.exit,
        })
    };

    let application = |a: &Application| {
        let next = match a.next_failure() {
            AfterFailure::Attempt(next) if !a.has_ended() => Some(next),
            _ => None,
        };
        json!({
            "id": a.id, "name": a.name, "user": a.user, "state": a.state, "application_master": a.rest,
            "limit": a.limit, "failures": a.failures().count(), "validity_ms": a.validity_ms, "next_attempt": next,
            "next_unknown": a.unknown_text().filter(|_| !a.has_ended()),
            "attempts": a.attempts.iter().map(attempt).collect::<Vec<_>>(),
        })
    };

    json!({
        "resource_managers": yarn.managers.iter().map(manager).collect::<Vec<_>>(),
        "application": yarn.application.as_ref().map(application),
        "error": yarn.error,
    })
}

fn member(member: &crate::cluster::reading::Member) -> Value {
    use crate::cluster::reading::MemberState;
    match &member.state {
        MemberState::Up {
            mode,
            version,
            latency_ms,
        } => json!({
            "address": address(&member.host, member.port), "up": true, "mode": mode,
            "version": version.map(|(a, b, c)| format!("{a}.{b}.{c}")), "latency_ms": latency_ms, "cause": null,
        }),
        MemberState::Down { cause, .. } => json!({
            "address": address(&member.host, member.port), "up": false, "mode": null, "version": null, "latency_ms": null, "cause": cause,
        }),
    }
}

fn leader(reading: &Reading) -> Value {
    let cluster = &reading.cluster;
    let info = |name: &str| {
        cluster
            .component(name)
            .and_then(|c| c.info.as_ref())
            .map(|i| i.address.clone())
    };

    let Some(dispatcher) = cluster
        .component("dispatcher")
        .filter(|c| c.owner.is_some())
    else {
        return Value::Null;
    };

    json!({
        "session": dispatcher.owner.map(session_text),
        "rest": info("rest_server"),
        "rpc": info("dispatcher"),
        "since": dispatcher.since.map(time),
        "agree": cluster.has_one_owner(),
        "alive": reading.live.rest.as_ref().map(|r| r.error.is_none()),
    })
}

fn component(c: &Component) -> Value {
    json!({
        "name": c.name,
        "job": c.job,
        "address": c.info.as_ref().map(|i| i.address.clone()),
        "leader_session": c.info.as_ref().and_then(|i| i.session.clone()),
        "owner": c.owner.map(session_text),
        "since": c.since.map(time),
        "latch": c.latch,
        "state": c.state.name(),
    })
}

fn contender(reading: &Reading, c: &Contender) -> Value {
    json!({
        "host": reading.evidence().host(c.owner),
        "position": c.position,
        "latch": c.latch,
        "owner": session_text(c.owner),
        "since": time(c.since),
        "role": if c.position == 0 { "leader" } else { "standby" },
        "component": c.component,
        "job": c.job,
    })
}

/// For each job, the address of its JobMaster.
fn job_addresses(cluster: &Cluster) -> BTreeMap<&str, &str> {
    let components = cluster.components.iter();
    components
        .filter_map(|component| {
            let info = component.info.as_ref()?;
            Some((component.job.as_deref()?, info.address.as_str()))
        })
        .collect()
}

fn job(reading: &Reading, job: &Job, addresses: &BTreeMap<&str, &str>) -> Value {
    let rest = reading.rest_job(&job.id);
    let short = |znode: &str| {
        znode
            .strip_prefix(&reading.cluster.namespace)
            .unwrap_or(znode)
            .trim_start_matches('/')
            .to_owned()
    };

    json!({
        "id": job.id,
        "name": rest.map(|j| j.name.clone()),
        "state": rest.map(|j| j.state.clone()),
        "leader": addresses.get(job.id.as_str()),
        "pointer": job.graph.as_ref().map(|p| short(&p.znode.text())),
        "checkpoints": {"count": job.checkpoints.len(), "latest": job.latest_checkpoint_id(), "next": job.next_checkpoint},
        "rest_checkpoint": rest.and_then(|j| j.checkpoint),
    })
}
