//! SE010: Kerberos is set up for ZooKeeper, but the login contexts lack the one for ZooKeeper.

use super::se001_creator_without_login::{CONTEXTS, logs_in};
use super::zookeeper_client;
use super::{Check, Findings, Rule, Subject};
use crate::config::Entry;
use crate::config::placeholder::has_placeholder;
use crate::flink::ha::HaMode;
use crate::flink::options::{ACL, KEYTAB};
use crate::report::Severity;

pub(super) static RULE: Rule = Rule {
    id: "SE010",
    name: "unused-zookeeper-login",
    severity: Severity::Warning,
    summary: "Kerberos is set up for ZooKeeper, but the login contexts lack its name: Flink connects without a login",
    explain: "\
## What it checks
A configuration with a keytab, and with `zookeeper.sasl.service-name` or `zookeeper.sasl.login-context-name`, is meant
to log in to ZooKeeper. Then `security.kerberos.login.contexts` must name the context for ZooKeeper, which is `Client`
by default. Not reported if Flink may log in in another way, or if `zookeeper.sasl.disable` is true. With
`high-availability.zookeeper.client.acl: creator`, SE001 reports the missing login.

## Why it matters
Flink gives its keytab only to the contexts in this list. The ZooKeeper client logs \"No JAAS configuration section
named 'Client'\", and goes on without a login. The cluster works only as long as ZooKeeper accepts everybody.

## Example
```yaml
high-availability: zookeeper
security.kerberos.login.keytab: /etc/security/flink.keytab
security.kerberos.login.principal: flink@EXAMPLE.ORG
security.kerberos.login.contexts: KafkaClient
zookeeper.sasl.service-name: zookeeper
```

## Fix
Write `security.kerberos.login.contexts: KafkaClient,Client`. If ZooKeeper has no Kerberos, set
`zookeeper.sasl.disable: true` instead.

## Flink versions
All.",
    check: Check::Config(check),
};

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    let context_entry = subject.found("zookeeper.sasl.login-context-name");
    let Some(sasl_entry) = context_entry.or(subject.found("zookeeper.sasl.service-name")) else {
        return;
    };
    if !lacks_login(subject) {
        return;
    }

    let context_name = context_entry.map_or_else(|| "Client".to_owned(), |e| subject.shown(e));
    let contexts = subject.found(CONTEXTS);
    let all_contexts = match contexts {
        Some(entry) => format!("{},{context_name}", subject.shown(entry)),
        None => context_name.clone(),
    };
    let message = format!(
        "`{CONTEXTS}` does not name `{context_name}`: Flink connects to ZooKeeper without a login"
    );
    findings
        .value(Severity::Warning, contexts.unwrap_or(sasl_entry), message)
        .key(CONTEXTS)
        .rests_on_missing()
        .help(format!(
            "set `{CONTEXTS}: {all_contexts}`; if ZooKeeper has no Kerberos, set `zookeeper.sasl.disable: true`"
        ));
}

/// True if Flink has a keytab and does not log in to ZooKeeper, and nothing else explains or reports
/// that.
fn lacks_login(subject: &Subject<'_>) -> bool {
    let has_value = |key, value: &str| {
        let text = subject.found(key).map(Entry::text);
        text.is_some_and(|text| text.eq_ignore_ascii_case(value))
    };
    let is_filled_later = subject
        .found(CONTEXTS)
        .is_some_and(|entry| has_placeholder(&entry.text()));

    subject.settings.ha.mode.value == HaMode::ZooKeeper
        && subject.found(KEYTAB).is_some()
        && !logs_in(subject)
        && !is_filled_later
        && !has_value("zookeeper.sasl.disable", "true")
        && !has_value(ACL, "creator")
        && !zookeeper_client::has_unknown_flags(subject)
        // This flag gives the context another name.
        && zookeeper_client::property(subject, "zookeeper.sasl.clientconfig").is_none()
}
