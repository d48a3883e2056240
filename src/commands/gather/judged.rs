//! The findings about a cluster that was read. Every command uses these.

use super::cluster::Reading;
use super::storage::{PlannedUpgrade, StorageReading};
use crate::cluster::kubernetes::unseen::unseen_pointers;
use crate::cluster::past::RecentHistory;
use crate::cluster::storage::stored_by::stored_graph;
use crate::commands::host::{Host, history_file};
use crate::flink::Version;
use crate::io;
use crate::plan::history::{HistoryEvent, HistoryLine};
use crate::report::{Diagnostic, Skipped};
use crate::rules::{
    self, LiveSubject, Relevance, StoreSubject, StoredJob, UnseenPointers, Upgrade,
};
use std::collections::HashSet;

const HOUR_MS: i64 = 60 * 60 * 1_000;

impl Reading {
    /// The findings about the cluster, the worst first. `expected` names jobs that should run.
    pub(crate) fn findings(&self, expected: &[String], host: &Host<'_>) -> Vec<Diagnostic> {
        self.judged_by(expected, &past(self, host))
    }

    /// The findings for a given record of the last day, instead of the one in the history.
    pub(crate) fn judged_by(&self, expected: &[String], past: &RecentHistory) -> Vec<Diagnostic> {
        rules::clusters::run_live(&LiveSubject {
            live: &self.live,
            cluster: &self.cluster,
            version: self.version,
            deployment: self.context.deployment,
            masters: self.context.masters.as_ref(),
            neighbours: &self.neighbours,
            expected,
            past,
            outage_exits: self.context.outage_exits,
        })
    }

    /// True for an application cluster on Kubernetes whose leader lists no job.
    fn is_idle_application(&self) -> bool {
        let rest = self.live.rest.as_ref();
        self.cluster.is_application()
            && rest.is_some_and(|rest| rest.error.is_none() && rest.jobs.is_empty())
    }

    /// False for the job of an application on Kubernetes that has no job graph at the next start. The
    /// operator deletes the job graph before each start.
    fn reads_job_graph(&self, job_id: &str) -> bool {
        let Some(kubernetes) = &self.live.kubernetes else {
            return true;
        };
        let mut jobs = self.cluster.jobs.iter();
        jobs.any(|job| job.id == job_id && job.graph.is_some())
            && !kubernetes
                .deployment
                .as_ref()
                .is_some_and(|own| own.has_job)
    }

    /// The checks that could not be made.
    pub(crate) fn skipped(&self) -> Vec<Skipped> {
        let mut skipped = Vec::new();
        let mut skip = |check: &str, reason: String| {
            skipped.push(Skipped {
                check: check.to_owned(),
                reason,
            });
        };

        let rest = self.live.rest.as_ref();
        let published = self.cluster.component("rest_server");
        if rest.is_none() && published.is_some_and(|component| component.info.is_some()) {
            skip("ZK007", "the leader's REST API was not asked".to_owned());
        }

        let kubernetes = self.live.kubernetes.as_ref();
        let may_have_operator = kubernetes.filter(|own| own.may_have_operator());
        if let Some(reason) = may_have_operator.and_then(|own| own.deployment_unknown.clone()) {
            skip("KB003", reason);
        }

        if let Some(reason) = rest.and_then(|rest| rest.incomplete.clone()) {
            skip("ZK015", reason);
        }
        if let Some(reason) = self.live.yarn.as_ref().and_then(|yarn| yarn.error.clone()) {
            skip("YN006", reason);
        }

        if let Some(version) = rest.and_then(|rest| rest.flink_version.as_deref())
            && Version::of_release(version).is_none()
        {
            let reason = format!(
                "the leader runs Flink {version}, which this version of fctl does not know"
            );
            skip("ZK015", reason);
        }

        skipped
    }
}

impl StorageReading {
    /// The findings about the next failover: about pointers, files and jobs.
    pub(crate) fn findings(&self, host: &Host<'_>) -> Vec<Diagnostic> {
        let mut found = self.stored();

        if let Some(reading) = &self.reading {
            // While two leaders write, it is not known which files the next leader will find.
            let has_two_leaders = reading.cluster.has_two_leaders();
            let is_of_recovery = |finding: &Diagnostic| {
                let rule = rules::clusters::cluster_rule(finding);
                rule.is_some_and(|rule| match rule.relevance {
                    Relevance::Now => false,
                    Relevance::Failover => true,
                    Relevance::TwoLeaders => has_two_leaders,
                })
            };
            let judged = reading.findings(&[], host).into_iter();
            found.extend(judged.filter(is_of_recovery));
        }

        rules::clusters::sort(&mut found);
        found
    }

    /// The findings about pointers and files alone.
    pub(crate) fn stored(&self) -> Vec<Diagnostic> {
        rules::clusters::run_store(&StoreSubject {
            check: &self.check,
            store: self.store.as_ref(),
            unread: match (&self.store, self.errors.first()) {
                (None, Some(why)) => Some(why.to_string()),
                _ => None,
            },
            namespace: self
                .reading
                .as_ref()
                .map_or_else(String::new, |r| r.cluster.namespace.clone()),
            has_leader: self.has_leader(),
            jobs_with_map: self
                .reading
                .as_ref()
                .and_then(|reading| Some(reading.live.kubernetes.as_ref()?.jobs_with_map())),
            is_idle_application: self
                .reading
                .as_ref()
                .is_some_and(Reading::is_idle_application),
            upgrade: self.planned_upgrade(),
            unseen: self.unseen_pointers(),
        })
    }

    /// The pointers in ConfigMaps that the version of `--to` ignores, else the version of the cluster.
    fn unseen_pointers(&self) -> Option<UnseenPointers> {
        let reading = self.reading.as_ref()?;
        let kubernetes = reading.live.kubernetes.as_ref()?;
        let planned = self.upgrade.filter(|upgrade| !upgrade.has_begun);
        let version = planned.map(|upgrade| upgrade.to).or(reading.version)?;

        // ConfigMaps of a layout before the current one do not make an upgrade worse.
        let mut pointers = unseen_pointers(kubernetes, version);
        let leftovers = &reading.cluster.detected.leftovers;
        let is_upgrade = planned.is_some() && reading.version != Some(version);
        pointers
            .retain(|own| !is_upgrade || !leftovers.contains(&kubernetes.map_path(&own.map_name)));

        Some(UnseenPointers {
            version,
            pointers,
            is_application: reading.cluster.is_application(),
            has_operator: kubernetes.deployment.is_some(),
            can_take_savepoint: is_upgrade && self.has_leader(),
        })
    }

    /// The upgrade that the user plans, or one that has begun: then no version has started the jobs
    /// yet.
    fn planned_upgrade(&self) -> Option<Upgrade> {
        let planned = self.upgrade?;
        if planned.has_begun && self.has_leader() {
            return None;
        }
        self.upgrade_to(planned)
    }

    /// An upgrade, with the jobs that the new version would find.
    pub(crate) fn upgrade_to(&self, planned: PlannedUpgrade) -> Option<Upgrade> {
        let reading = self.reading.as_ref()?;
        let rest = reading.live.rest.as_ref();
        let told = rest.and_then(|rest| Version::of_release(rest.flink_version.as_deref()?));
        let layout = reading.cluster.detected.certain();
        let exact_layout = layout.filter(|layout| layout.releases.0 == layout.releases.1);
        let running = told
            .or(planned.from)
            .or_else(|| exact_layout.map(|layout| layout.releases.0));

        let kubernetes = reading.live.kubernetes.as_ref();
        let unseen = kubernetes.map_or_else(Vec::new, |own| unseen_pointers(own, planned.to));
        let unseen_ids: HashSet<&str> = unseen.iter().map(|own| own.job_id.as_str()).collect();

        let jobs = self.check.takeover.iter().map(|forecast| {
            let id = forecast.job.clone();
            let rest_job = reading.rest_job(&id);
            let graph = stored_graph(&self.check, self.store.as_ref(), &id);
            let mut versions = graph.versions;
            // The file may fit several versions. The version that the cluster runs decides.
            if let Some(running) = running
                && (versions.is_empty() || versions.contains(&running))
            {
                versions = vec![running];
            }
            let name = rest_job.map(|job| job.words()).or(graph.name);
            StoredJob {
                name: name.unwrap_or(&id).to_owned(),
                is_unseen: unseen_ids.contains(id.as_str()),
                id,
                stored_by: versions,
            }
        });

        // If the user did not ask about an upgrade, only the jobs that will fail are reported.
        let is_told = |job: &StoredJob| !planned.has_begun || job.fate(planned.to).is_some();
        let is_affected = |job: &StoredJob| job.is_unseen || reading.reads_job_graph(&job.id);
        Some(Upgrade {
            to: planned.to,
            jobs: jobs.filter(is_told).filter(is_affected).collect(),
        })
    }
}

/// What the history knows about the last day of the cluster.
fn past(reading: &Reading, host: &Host<'_>) -> RecentHistory {
    let path = history_file(None, host.env);
    let read = path.and_then(|path| io::history::read(&path));
    let entries = read.ok().flatten().unwrap_or_default().entries;
    let place = &reading.live.place;
    let lines: Vec<(i64, &HistoryLine)> = entries
        .iter()
        .map(|entry| &entry.line)
        .filter(|line| line.is_of(place))
        .filter_map(|line| Some((line.at_ms()?, line)))
        .collect();
    let now_ms = reading.live.at_ms;
    let is_within = |at_ms: i64, ms: i64| (0..=ms).contains(&now_ms.saturating_sub(at_ms));

    let is_planned = |at_ms| lines.iter().any(|(_, line)| line.caused_change_at(at_ms));
    let elections = lines.iter().filter(|(at_ms, line)| {
        line.event == Some(HistoryEvent::LeaderElected)
            && line.component.as_deref().is_none_or(|c| c == "dispatcher")
            && is_within(*at_ms, HOUR_MS)
            && !is_planned(*at_ms)
    });
    let mut elected: Vec<(i64, &str)> = elections
        .filter_map(|(at_ms, line)| Some((*at_ms, line.to.as_ref()?.session.as_deref()?)))
        .collect();
    elected.sort_unstable();
    // Two entries for the same leader within a few seconds are one election, recorded by two
    // `--watch`.
    elected.dedup_by(|next, last| next.1 == last.1 && next.0 - last.0 < 5_000);

    let failed = lines
        .iter()
        .filter(|(at_ms, _)| is_within(*at_ms, 24 * HOUR_MS))
        .flat_map(|(at_ms, line)| {
            let jobs = line.failed_jobs.iter().flatten();
            jobs.map(|job| (*at_ms, job.clone()))
        });
    RecentHistory {
        elections: elected.into_iter().map(|(at_ms, _)| at_ms).collect(),
        failed_jobs: failed.collect(),
    }
}
