//! SE007: TLS to ZooKeeper is turned on, but the client's socket class has no TLS.

use super::zookeeper_client::{self, SHADED_PACKAGE, SOCKET_CLASS, USE_CLIENT_3_5};
use super::{Check, Findings, Rule, Subject};
use crate::report::Severity;

pub(super) static RULE: Rule = Rule {
    id: "SE007",
    name: "tls-without-netty",
    severity: Severity::Error,
    summary: "TLS to ZooKeeper is turned on without the Netty socket class: Flink connects without TLS, or not at all",
    explain: "\
## What it checks
If the JVM flags of the JobManager have `-Dzookeeper.client.secure=true`, then `-Dzookeeper.clientCnxnSocket` must name
the Netty socket class. Not reported if a variable such as `${ZOOKEEPER_FLAGS}` can add flags.

## Why it matters
The default socket class of the ZooKeeper client ignores `zookeeper.client.secure`. If the quorum string names
ZooKeeper's TLS port, the server closes each connection, and no JobManager becomes the leader. If it names the plain
port, the cluster works, but nothing is encrypted.

## Example
```yaml
high-availability: zookeeper
env.java.opts: -Dzookeeper.client.secure=true
```

## Fix
Add `-Dzookeeper.clientCnxnSocket=org.apache.flink.shaded.zookeeper3.org.apache.zookeeper.ClientCnxnSocketNetty`, and
name the servers' `secureClientPort` in the quorum string.

## Flink versions
All. The client that 1.12 to 1.14 have in `lib` has no TLS. Use `flink-shaded-zookeeper-3.5` from `opt` there.",
    check: Check::Config(check),
};

const SECURE: &str = "zookeeper.client.secure";

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    let secure = zookeeper_client::property(subject, SECURE);
    let Some(secure) = secure.filter(|secure| secure.value.eq_ignore_ascii_case("true")) else {
        return;
    };
    let socket = zookeeper_client::property(subject, SOCKET_CLASS);
    let is_default = socket.is_none_or(|socket| socket.value.ends_with("ClientCnxnSocketNIO"));
    if !is_default || zookeeper_client::has_unknown_flags(subject) {
        return;
    }

    let add_flag =
        format!("add the flag `-D{SOCKET_CLASS}={SHADED_PACKAGE}.ClientCnxnSocketNetty`");
    let help = if zookeeper_client::may_have_client_3_4(subject) {
        format!("{add_flag}, and {USE_CLIENT_3_5}")
    } else {
        add_flag
    };
    let message = format!(
        "`-D{SECURE}` has no effect without the Netty socket class: Flink connects to ZooKeeper without TLS, or not at all"
    );
    findings
        .value(Severity::Error, secure.entry, message)
        .rests_on_missing()
        .help(help);
}
