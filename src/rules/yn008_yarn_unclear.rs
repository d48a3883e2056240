//! YN008: YARN has no active ResourceManager, or does not say enough about the application.

use super::{Check, ClusterRule, LiveFindings, LiveSubject, Rule, Topic};
use crate::advice::Advice;
use crate::report::{Message, Severity};
use crate::words::quoted;

pub(super) static RULE: Rule = Rule {
    id: "YN008",
    name: "yarn-unclear",
    severity: Severity::Warning,
    summary: "YARN has no active ResourceManager, or does not say enough about the application",
    explain: "\
## What it checks
One of the ResourceManagers in `yarn-site.xml` or in `--rm` must be active. If the cluster has a leader, YARN must know
its application. If it matters for the next failure how earlier application attempts ended, YARN must say that, too.

## Why it matters
The jobs keep running. But without an active ResourceManager, YARN starts no new ApplicationMaster after a failure, and
no container for a TaskManager.

## Example
Both ResourceManagers are down, or both are standby because they have lost ZooKeeper.

## Fix
Run `yarn rmadmin -getAllServiceState`, and look in the logs of YARN's ResourceManagers.

## Flink versions
All.",
    check: Check::Live(check, ClusterRule::new(Topic::Yarn)),
};

fn check(subject: &LiveSubject<'_>, findings: &mut LiveFindings<'_>) {
    let Some(yarn) = &subject.live.yarn else {
        return;
    };
    let znode = &subject.cluster.namespace;

    let running = yarn.application.as_ref().filter(|a| !a.has_ended());
    if let Some((application, unknown)) = running.and_then(|a| Some((a, a.unknown_text()?))) {
        let effect = "the next failure of the ApplicationMaster may end all jobs";
        let help = Advice::run(
            "to see the application attempts",
            format!("yarn applicationattempt -list {}", quoted(&application.id)),
        );
        findings.at(
            Severity::Warning,
            znode,
            Message::new(unknown, effect),
            help,
        );
    }

    // Without an error, everything is known. Without ResourceManagers, fctl had none to ask.
    let Some(reason) = yarn.error.as_ref().filter(|_| !yarn.managers.is_empty()) else {
        return;
    };
    if let Some(help) = &yarn.login_help {
        let effect = format!("the state of the application is not known ({reason})");
        let message = Message::new("YARN does not let fctl in", effect);
        findings.at(Severity::Warning, znode, message, help.as_str());
    } else if yarn.active().is_none() {
        // For example `no ResourceManager is active: http://rm1:8088 is standby`.
        let states = reason
            .split_once(": ")
            .map_or(reason.as_str(), |(_, rest)| rest);
        let message = Message::new(
            "YARN has no active ResourceManager",
            format!("if the ApplicationMaster fails now, YARN starts no new one ({states})"),
        );
        let help = Advice::run(
            "to see the state of each ResourceManager",
            "yarn rmadmin -getAllServiceState",
        );
        findings.at(Severity::Warning, znode, message, help);
    } else if subject.cluster.has_leader() {
        let help = "name the ResourceManagers of the cluster's own YARN with --rm, or its application with --app";
        findings.at(Severity::Warning, znode, reason.clone(), help);
    }
}
