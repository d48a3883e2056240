//! What rules about clusters check, and where they put their findings.

use super::cluster_rule::{ClusterRule, Evidence};
use crate::advice::Advice;
use crate::cluster::hosts::HostEvidence;
use crate::cluster::jobs::{self, JobProblem, JobProblemKind};
use crate::cluster::kubernetes::lease::Lease;
use crate::cluster::namespaces::yarn_application;
use crate::cluster::past::RecentHistory;
use crate::cluster::reading::{Live, Member, Rest};
use crate::cluster::yarn::Application;
use crate::cluster::{Cluster, Component, Job};
use crate::flink::Version;
use crate::flink::scenarios::OutageExits;
use crate::flink::target::{Deployment, Masters};
use crate::report::{Diagnostic, FindingLocation, Label, Message, Severity};

/// A cluster as it was read, with facts from its configuration and its history.
#[derive(Debug)]
pub struct LiveSubject<'a> {
    pub live: &'a Live,
    pub cluster: &'a Cluster,
    /// The Flink version, if the user, the leader or a FlinkDeployment says it.
    pub version: Option<Version>,
    /// Where Flink runs.
    pub deployment: Deployment,
    /// `conf/masters`, if it is known.
    pub masters: Option<&'a Masters>,
    /// The paths of other clusters, for advice if this one does not exist.
    pub neighbours: &'a [String],
    /// The names of the jobs that should run (`--expect`).
    pub expected: &'a [String],
    /// What fctl has recorded of the cluster in the last 24 hours.
    pub past: &'a RecentHistory,
    /// When processes exit during an outage of ZooKeeper. `None` if the configuration does not
    /// show it.
    pub outage_exits: Option<OutageExits>,
}

impl LiveSubject<'_> {
    /// True if the znode of the namespace does not exist.
    pub fn is_absent(&self) -> bool {
        !self.live.tree.has(&self.live.place.namespace)
    }

    /// True if the evidence for a rule is there. Without ZooKeeper, there are only the answers of
    /// the leader's REST API.
    pub(super) fn can_judge(&self, rule_id: &str, rule: ClusterRule) -> bool {
        let evidence = rule.evidence;
        if self.live.has_only_rest() {
            return evidence == Evidence::Rest;
        }
        if self.live.kubernetes.is_some() && rule.is_only_for_zookeeper {
            return false;
        }
        if self.cluster.has_two_elections() && evidence != Evidence::Znodes {
            return false;
        }
        // While no ZooKeeper server responds, only the rule that reports this makes sense.
        let members = &self.live.members;
        members.is_empty() || rule_id == "ZK001" || members.iter().any(Member::is_up)
    }

    /// The lease of the leader on Kubernetes. `None` without its ConfigMap.
    pub(super) fn lease(&self) -> Option<&Lease> {
        self.cluster.kubernetes.as_ref()?.lease.as_ref()
    }

    /// True if YARN starts the next JobManager. Usually, the cluster-id is the application id then.
    pub(super) fn is_on_yarn(&self) -> bool {
        self.deployment == Deployment::Yarn
            || self.live.yarn.is_some()
            || yarn_application(&self.cluster.namespace).is_some()
    }

    /// The application as YARN shows it.
    pub(super) fn application(&self) -> Option<&Application> {
        self.live.yarn.as_ref()?.application.as_ref()
    }

    /// The application, if it has ended. Then YN007 reports that, and other rules do not report
    /// what the last ApplicationMaster has left behind.
    pub(super) fn ended(&self) -> Option<&Application> {
        self.live.yarn.as_ref()?.ended_application(self.cluster)
    }

    /// True if the cluster needs a standby JobManager, which `conf/masters` names. On YARN and
    /// Kubernetes, a new JobManager is started instead.
    pub(super) fn is_standalone(&self) -> bool {
        let elsewhere = [Deployment::Kubernetes, Deployment::Local];
        !self.is_on_yarn() && !elsewhere.contains(&self.deployment)
    }

    /// What to do if no JobManager is the leader. In Flink 1.18 to 2.2, a JobManager that hung for
    /// longer than its session timeout does not join the queue again, although it is connected
    /// (CURATOR-724).
    pub(super) fn start_help(&self) -> &'static str {
        if self.cluster.detected.may_have_curator_5_2() {
            "start a JobManager, and restart those that run, which may otherwise never lead (Flink 1.18 to 2.2)"
        } else {
            "start a JobManager"
        }
    }

    /// The failover that is in progress: a new leader was elected a moment ago, and has not started
    /// all jobs yet.
    pub(super) fn failover(&self) -> Option<Failover> {
        let dispatcher = self.cluster.component("dispatcher")?;
        let (leader, elected_at_ms) = (dispatcher.owner?, dispatcher.since?);
        let age_ms = self.live.at_ms.saturating_sub(elected_at_ms);
        let rest = self.live.rest.as_ref()?;
        if !(0..YOUNG_LEADER_MS).contains(&age_ms) || rest.error.is_some() {
            return None;
        }

        let was_taken_over = |job: &&Job| {
            let graph = job.graph.as_ref().filter(|graph| !graph.deleted);
            graph.is_some_and(|graph| graph.written < elected_at_ms)
        };
        let has_started = |job: &&Job| {
            let rest_job = rest.jobs.iter().find(|rest_job| rest_job.id == job.id);
            rest_job.is_some_and(|rest_job| {
                let runs_all = rest_job
                    .tasks
                    .is_none_or(|t| t.total > 0 && t.working() >= t.total);
                rest_job.has_ended() || (rest_job.state == "RUNNING" && runs_all)
            })
        };
        let all_jobs = self.cluster.jobs.iter();
        let taken_over: Vec<&Job> = all_jobs.filter(was_taken_over).collect();

        let jobs = taken_over.len();
        let running = taken_over.into_iter().filter(has_started).count();
        (running < jobs).then_some(Failover {
            leader,
            age_ms,
            jobs,
            running,
        })
    }

    /// The answers of the leader's REST API. `None` if the leader is so new that it may not know
    /// all its jobs yet.
    pub(super) fn settled_rest(&self) -> Option<&Rest> {
        let dispatcher = self.cluster.component("dispatcher");
        let elected_at_ms = dispatcher.and_then(|component| component.since);
        let is_settled = self.live.has_only_rest()
            || elected_at_ms
                .is_some_and(|at_ms| self.live.at_ms.saturating_sub(at_ms) >= YOUNG_LEADER_MS);

        let rest = self.live.rest.as_ref();
        rest.filter(|rest| rest.error.is_none() && is_settled)
    }

    /// The host of a session, or `a JobManager` if it is not known.
    pub(super) fn host(&self, session: i64) -> String {
        let evidence = HostEvidence {
            cluster: self.cluster,
            connections: &self.live.connections,
            masters: self.masters.map_or(&[], |file| &file.masters),
        };
        let host = evidence.host(session);
        host.unwrap_or_else(|| "a JobManager".to_owned())
    }
}

/// A failover that is in progress.
#[derive(Debug, Clone, Copy)]
pub(super) struct Failover {
    /// The session of the new leader.
    pub(super) leader: i64,
    /// Milliseconds since its election.
    pub(super) age_ms: i64,
    /// The jobs that it took over.
    pub(super) jobs: usize,
    pub(super) running: usize,
}

/// ZooKeeper and the REST API are read at different moments. What is younger than this may be in
/// only one of the two.
pub(super) const YOUNG_MS: i64 = 10_000;
/// How long a new leader may take to restore its jobs.
const YOUNG_LEADER_MS: i64 = 30_000;

/// How many components a finding names at most.
pub(super) const NAMED: usize = 5;

/// For example `dispatcher, rest_server` or `job 5e2f..., 3 more`.
pub(super) fn names_text(components: &[&Component]) -> String {
    let named = components.iter().take(NAMED);
    let mut names: Vec<String> = named.map(|component| component.words()).collect();
    if components.len() > NAMED {
        names.push(format!("{} more", components.len() - NAMED));
    }
    names.join(", ")
}

/// Collects the findings of one rule about a cluster.
#[derive(Debug)]
pub struct LiveFindings<'a> {
    rule_id: &'static str,
    rule_name: &'static str,
    out: &'a mut Vec<Diagnostic>,
}

impl<'a> LiveFindings<'a> {
    pub fn new(
        rule_id: &'static str,
        rule_name: &'static str,
        out: &'a mut Vec<Diagnostic>,
    ) -> Self {
        Self {
            rule_id,
            rule_name,
            out,
        }
    }

    /// A finding at a znode.
    pub fn at(
        &mut self,
        severity: Severity,
        znode: &str,
        message: impl Into<Message>,
        help: impl Into<Advice>,
    ) -> &mut Self {
        self.push(
            severity,
            FindingLocation::Znode(znode.to_owned()),
            message.into(),
            help,
        )
    }

    /// One finding for each job with this kind of problem.
    pub(super) fn of_jobs(
        &mut self,
        subject: &LiveSubject<'_>,
        kind: JobProblemKind,
        severity: Severity,
        help: impl Into<Advice>,
    ) {
        let advice = help.into();
        self.of_each_job(subject, kind, severity, |_| advice.clone());
    }

    /// The same, with advice that depends on the job.
    pub(super) fn of_each_job(
        &mut self,
        subject: &LiveSubject<'_>,
        kind: JobProblemKind,
        severity: Severity,
        help: impl Fn(&JobProblem<'_>) -> Advice,
    ) {
        // During a failover, jobs that have not started yet are reported by ZK026.
        let is_starting = subject.failover().is_some() && kind != JobProblemKind::Failed;
        if is_starting {
            return;
        }

        for problem in jobs::job_problems(subject.live, subject.cluster) {
            if problem.kind == kind && !problem.may_pass(subject.live.at_ms) {
                let advice = help(&problem);
                let message = Message::new(problem.fact, problem.effect);
                self.at(severity, &subject.cluster.namespace, message, advice);
            }
        }
    }

    /// A finding at a stored file or directory.
    pub fn stored(
        &mut self,
        severity: Severity,
        uri: impl ToString,
        message: impl Into<Message>,
        help: impl Into<Advice>,
    ) -> &mut Self {
        self.push(
            severity,
            FindingLocation::Stored(uri.to_string()),
            message.into(),
            help,
        )
    }

    fn push(
        &mut self,
        severity: Severity,
        site: FindingLocation,
        message: Message,
        help: impl Into<Advice>,
    ) -> &mut Self {
        let advice = help.into();
        self.out.push(Diagnostic {
            rule: self.rule_id,
            name: self.rule_name,
            severity,
            message,
            note: String::new(),
            site,
            rests_on_missing: false,
            names_gap: false,
            key: None,
            related: Vec::new(),
            help: (!advice.is_empty()).then_some(advice),
            fix: None,
        });
        self
    }

    /// Adds another znode to the last finding.
    pub fn related(&mut self, znode: &str, note: impl Into<String>) -> &mut Self {
        if let Some(last) = self.out.last_mut() {
            last.related.push(Label {
                site: FindingLocation::Znode(znode.to_owned()),
                note: note.into(),
            });
        }
        self
    }

    /// Adds a stored file to the last finding.
    pub fn related_uri(&mut self, uri: &str, note: impl Into<String>) -> &mut Self {
        if let Some(last) = self.out.last_mut() {
            last.related.push(Label {
                site: FindingLocation::Stored(uri.to_owned()),
                note: note.into(),
            });
        }
        self
    }
}
