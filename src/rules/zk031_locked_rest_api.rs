//! ZK031: TLS or a login keeps fctl from the leader's REST API.

use super::{Check, ClusterRule, LiveFindings, LiveSubject, Rule, Topic};
use crate::advice::Advice;
use crate::cluster::address::authority;
use crate::report::{Message, Severity};

pub(super) static RULE: Rule = Rule {
    id: "ZK031",
    name: "locked-rest-api",
    severity: Severity::Warning,
    summary: "TLS or a login keeps fctl from the leader's REST API",
    explain: "\
## What it checks
Whether fctl and the leader's REST API accept each other's certificates and ciphers. fctl uses the stores in
`security.ssl.rest.*`, as Flink's own client does. On Kubernetes, also whether fctl reaches the REST API at all, directly or
through the pod proxy of the API server.

## Why it matters
The leader runs, but fctl cannot see its jobs, checkpoints and TaskManagers.

## Example
The REST API requires a client certificate, and the user who runs fctl may not read Flink's key store.

## Fix
Follow the advice of the finding, which depends on the cause. `--no-rest` skips this check.

## Flink versions
All.",
    check: Check::Live(check, ClusterRule::new(Topic::Leader).headline("CANNOT READ").from_rest()),
};

fn check(subject: &LiveSubject<'_>, findings: &mut LiveFindings<'_>) {
    let Some(rest) = &subject.live.rest else {
        return;
    };
    let (Some(cause), Some(help)) = (&rest.error, &rest.login_help) else {
        return;
    };

    let component = subject.cluster.component("rest_server");
    let znode = component.map_or(&subject.cluster.namespace, |component| &component.znode);
    let message = Message::new(
        format!("fctl cannot use the REST API of {}", authority(&rest.url)),
        format!("the state of the jobs is not known ({cause})"),
    );
    let advice = Advice {
        command: rest.help_command.clone(),
        ..help.as_str().into()
    };
    findings.at(Severity::Warning, znode, message, advice);
}
