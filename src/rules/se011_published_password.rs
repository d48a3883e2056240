//! SE011: the leader's REST API shows a password.

use super::{Check, ClusterRule, LiveFindings, LiveSubject, Rule, Topic};
use crate::report::{Message, Severity};

pub(super) static RULE: Rule = Rule {
    id: "SE011",
    name: "published-password",
    severity: Severity::Info,
    summary: "The leader's REST API shows the password of a key store, or the password for ZooKeeper",
    explain: "\
## What it checks
Whether the leader's answer to `/jobmanager/config` has a password in clear text: in a JVM flag such as
`-Dzookeeper.ssl.keyStore.password=...`, or in `high-availability.zookeeper.client.authorization`. fctl keeps only the
names of these options, also in a recorded cluster. The finding is an info, so it changes neither the verdict nor the exit
code. `fctl status -v` shows it.

## Why it matters
Flink hides a value only if the name of its option has a word such as `password`. Everybody who can open the web UI can
read the other values. With the password for ZooKeeper, they can change or remove the cluster's znodes.

## Example
The JobManager was started with `env.java.opts.all: -Dzookeeper.ssl.keyStore.password=...`.

## Fix
Limit who can reach the REST API: require client certificates (`security.ssl.rest.authentication-enabled`), or put a
proxy with a login before it. Then change the password. For ZooKeeper, a login with Kerberos or with a JAAS file needs no
password in Flink's configuration.

## Flink versions
All.",
    check: Check::Live(check, ClusterRule::new(Topic::Leader).from_rest()),
};

fn check(subject: &LiveSubject<'_>, findings: &mut LiveFindings<'_>) {
    let Some(rest) = &subject.live.rest else {
        return;
    };
    if rest.options_with_password.is_empty() {
        return;
    }

    // A colon after the name of such an option would mask the rest of the line.
    let fact = format!(
        "the leader shows a password in {} at /jobmanager/config",
        rest.options_with_password.join(" and ")
    );
    let message = Message::new(fact, "everybody who can reach its REST API can read it");
    let help = "limit who can reach the REST API, and change the password";
    findings.at(Severity::Info, &subject.cluster.namespace, message, help);
}
