//! SE008: the client of ZooKeeper 3.4 ignores `zookeeper.server.principal`.

use super::se001_creator_without_login::logs_in;
use super::zookeeper_client::{self, USE_CLIENT_3_5};
use super::{Check, Findings, Rule, Subject};
use crate::config::Entry;
use crate::flink::quorum;
use crate::report::Severity;

pub(super) static RULE: Rule = Rule {
    id: "SE008",
    name: "ignored-server-principal",
    severity: Severity::Warning,
    summary: "Up to Flink 1.14, the ZooKeeper client ignores `zookeeper.server.principal`: the Kerberos login can fail",
    explain: "\
## What it checks
`-Dzookeeper.server.principal` among the JVM flags of a JobManager that logs in to ZooKeeper. Not reported if the client
arrives at the same principal by itself, or if the `lib` directory beside the configuration has a newer client. If fctl
does not see that directory, the finding is an info, because some vendors ship Flink with a newer client.

## Why it matters
The client of ZooKeeper 3.4 does not know this flag. It always asks Kerberos for `zookeeper/<host of the server>`. If
the servers share one principal, such as `zookeeper/hadoop.example.org`, the login fails with \"Server not found in
Kerberos database\".

## Example
```yaml
high-availability: zookeeper
security.kerberos.login.contexts: Client
env.java.opts: -Dzookeeper.server.principal=zookeeper/hadoop.example.org
```

## Fix
Replace `flink-shaded-zookeeper-3.4` in Flink's `lib` directory with `flink-shaded-zookeeper-3.5` from `opt`. This client
needs ZooKeeper servers of version 3.5 or later.

## Flink versions
1.12 to 1.14. Later versions have a client that reads the flag.",
    check: Check::Config(check),
};

const SERVER_PRINCIPAL: &str = "zookeeper.server.principal";

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    let Some(principal) = zookeeper_client::property(subject, SERVER_PRINCIPAL) else {
        return;
    };
    let is_ignored = zookeeper_client::may_have_client_3_4(subject) && logs_in(subject);
    if !is_ignored || is_default_principal(subject, &principal.value) {
        return;
    }

    let severity = if zookeeper_client::is_client_3_4_in_lib(subject) == Some(true) {
        Severity::Warning
    } else {
        Severity::Info
    };
    let message = format!(
        "the ZooKeeper client of Apache Flink {} ignores `-D{SERVER_PRINCIPAL}`: the login fails unless each server has a principal with its own host name",
        subject.version()
    );
    findings
        .value(severity, principal.entry, message)
        .help(USE_CLIENT_3_5);
}

/// True if the client asks for this principal without the flag, too: `zookeeper/zk1@EXAMPLE.ORG` for
/// the quorum string `zk1:2181`.
fn is_default_principal(subject: &Subject<'_>, principal: &str) -> bool {
    let service = subject
        .found("zookeeper.sasl.service-name")
        .map_or_else(|| "zookeeper".to_owned(), Entry::text);
    let name = principal.split('@').next().unwrap_or(principal);

    let quorum_text = subject.settings.ha.quorum.value.as_deref().unwrap_or("");
    let servers = quorum::read(quorum_text, subject.version()).servers;
    let mut hosts = servers.iter().map(|server| &server.host);
    !servers.is_empty() && hosts.all(|host| name == format!("{service}/{host}"))
}
