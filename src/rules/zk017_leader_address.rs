//! ZK017: the leader publishes an address that does not match conf/masters.

use super::{Check, ClusterRule, LiveFindings, LiveSubject, Rule, Topic};
use crate::cluster::address::host_of;
use crate::config::masters::is_loopback;
use crate::report::{Message, Severity};
use core::net::IpAddr;

pub(super) static RULE: Rule = Rule {
    id: "ZK017",
    name: "leader-address",
    severity: Severity::Error,
    summary: "The leader publishes an address that does not match conf/masters",
    explain: "\
## What it checks
Whether `conf/masters` lists the host in the leader's published URL, and whether that host is a loopback address
although `conf/masters` lists another host.

## Why it matters
No other host can reach a loopback address, so TaskManagers and clients there do not find the leader. A leader that
`conf/masters` does not list usually belongs to another configuration.

## Example
The leader publishes `http://localhost:8081`, and `conf/masters` lists jm1 and jm2.

## Fix
Set `rest.address` and `jobmanager.rpc.address` to names that every host can resolve. Compare the `conf/masters` files
of the hosts.

## Flink versions
All.",
    check: Check::Live(check, ClusterRule::new(Topic::Leader).only_for_zookeeper().from_addresses()),
};

fn check(subject: &LiveSubject<'_>, findings: &mut LiveFindings<'_>) {
    let masters = subject.masters.map_or(&[][..], |file| &file.masters);
    let Some(component) = subject.cluster.component("rest_server") else {
        return;
    };
    // A fresh installation of Flink lists only localhost. That says nothing about the hosts.
    let names_hosts = masters.iter().any(|master| !is_loopback(&master.host));
    if !names_hosts || !subject.is_standalone() {
        return;
    }

    let published = component.info.as_ref();
    let Some(host) = published.and_then(|info| host_of(&info.address)) else {
        return;
    };
    if is_loopback(host) {
        let message = Message::new(
            format!("the leader publishes {host}, which no other host can reach"),
            "clients and TaskManagers on other hosts do not find the leader",
        );
        let help =
            "set rest.address and jobmanager.rpc.address to names that every host can resolve";
        findings.at(Severity::Error, &component.znode, message, help);
    }
    if !masters.iter().any(|master| may_be_same(&master.host, host)) {
        let message = Message::new(
            format!("the leader {host} is not in conf/masters"),
            "a JobManager of another configuration may have joined this cluster",
        );
        let help = "compare the conf/masters files of the JobManagers";
        findings.at(Severity::Warning, &component.znode, message, help);
    }
}

/// False only if the two are certainly different hosts. A name and an IP address can be the same
/// host, and so can `jm1` and `jm1.example.net`.
fn may_be_same(listed: &str, published: &str) -> bool {
    let is_address = |host: &str| host.parse::<IpAddr>().is_ok();
    let first_label = |host: &str| host.split('.').next().unwrap_or(host).to_ascii_lowercase();

    if is_address(listed) != is_address(published) {
        return true;
    }
    if is_address(listed) {
        listed == published
    } else {
        first_label(listed) == first_label(published)
    }
}
