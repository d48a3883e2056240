//! SE006: a JVM flag names a class of ZooKeeper by a name that it does not have in Flink.

use super::zookeeper_client::{self, SHADED_PACKAGE, SOCKET_CLASS, USE_CLIENT_3_5};
use super::{Check, Findings, Rule, Subject};
use crate::flink::Version;
use crate::report::Severity;

pub(super) static RULE: Rule = Rule {
    id: "SE006",
    name: "unshaded-zookeeper-class",
    severity: Severity::Error,
    summary: "A JVM flag names a class of ZooKeeper that has another name in Flink: the JobManager does not start",
    explain: "\
## What it checks
The class in `-Dzookeeper.clientCnxnSocket` among the JVM flags of the JobManager, if Flink uses ZooKeeper HA.

## Why it matters
ZooKeeper's documentation says to set this flag to `org.apache.zookeeper.ClientCnxnSocketNetty` for TLS. Flink has its
own copy of the ZooKeeper client, in the package `org.apache.flink.shaded.zookeeper3.org.apache.zookeeper`. This client
cannot use the original class, even if ZooKeeper's jar is on the class path. The JobManager fails with \"Couldn't
instantiate\".

## Example
```yaml
high-availability: zookeeper
env.java.opts: -Dzookeeper.clientCnxnSocket=org.apache.zookeeper.ClientCnxnSocketNetty
```

## Fix
Put `org.apache.flink.shaded.zookeeper3.` before the name of the class. The names of the flags stay as they are.

## Flink versions
All. From 1.17 on, the name without a package works, too: `ClientCnxnSocketNetty`. The client that 1.12 to 1.14 have in
`lib` lacks this class. Use `flink-shaded-zookeeper-3.5` from `opt` there.",
    check: Check::Config(check),
};

const NETTY: &str = "ClientCnxnSocketNetty";
const CLASSES: [&str; 2] = [NETTY, "ClientCnxnSocketNIO"];

/// From this version on, Flink's ZooKeeper client accepts a class name without a package.
const ACCEPTS_SHORT_NAME: Version = Version::V1_17;

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    let Some(socket) = zookeeper_client::property(subject, SOCKET_CLASS) else {
        return;
    };
    let name = socket.value.as_str();
    let class = match name.strip_prefix("org.apache.zookeeper.") {
        Some(class) => class,
        None if subject.version() < ACCEPTS_SHORT_NAME => name,
        None => return,
    };
    if !CLASSES.contains(&class) {
        return;
    }

    let rename = format!("change the class in `-D{SOCKET_CLASS}` to `{SHADED_PACKAGE}.{class}`");
    let help = if class == NETTY && zookeeper_client::may_have_client_3_4(subject) {
        format!("{rename}, and {USE_CLIENT_3_5}")
    } else {
        rename
    };
    let message =
        format!("Flink's ZooKeeper client has no class `{name}`: the JobManager does not start");
    findings
        .value(Severity::Error, socket.entry, message)
        .help(help);
}
