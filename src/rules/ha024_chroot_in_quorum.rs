//! HA024: the quorum string has a chroot, which some Flink versions lose.

use super::{Check, Findings, Rule, Subject};
use crate::config::placeholder::has_placeholder;
use crate::flink::ha::HaMode;
use crate::flink::options;
use crate::flink::quorum::{self, Harm};
use crate::flink::version::Version::{V1_15, V1_18, V2_2};
use crate::report::Severity;

pub(super) static RULE: Rule = Rule {
    id: "HA024",
    name: "chroot-in-quorum",
    severity: Severity::Warning,
    summary: "The quorum string has a chroot, which a JobManager can lose",
    explain: "\
## What it checks
A path after the servers in `high-availability.zookeeper.quorum`, such as `/apps` in `zk1:2181/apps`.

## Why it matters
When the ZooKeeper session of a JobManager has expired, Curator 5.2 to 5.5 connects to the client addresses in
`/zookeeper/config` and forgets the chroot (CURATOR-593). The JobManager then works at the root of ZooKeeper: it becomes
a second leader there, or is never a standby JobManager again. If ZooKeeper is down for longer than the session timeout,
this happens to every JobManager.

It happens only if ZooKeeper's server lines name client addresses (`server.1=zk1:2888:3888;2181`), as in its
documentation and its container image. fctl cannot see that in Flink's configuration.

## Example
```yaml
high-availability.type: zookeeper
high-availability.zookeeper.quorum: zk1:2181,zk2:2181,zk3:2181/apps
high-availability.zookeeper.path.root: /flink
```

## Fix
Write the chroot into the root path. These are the same znodes, so nothing has to be moved:
```yaml
high-availability.type: zookeeper
high-availability.zookeeper.quorum: zk1:2181,zk2:2181,zk3:2181
high-availability.zookeeper.path.root: /apps/flink
```

## Flink versions
1.15 to 2.2. From 1.18 on, `high-availability.zookeeper.client.ensemble-tracker: false` keeps the chroot, too.",
    check: Check::Config(check),
};

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    let ha = &subject.settings.ha;
    let (HaMode::ZooKeeper, Some(entry), Some(text)) = (
        ha.mode.value,
        subject.entry(ha.quorum.entry()),
        ha.quorum.value.as_deref(),
    ) else {
        return;
    };

    let version = subject.version();
    let is_kept = ha.tracker_off && version >= V1_18;
    if !(V1_15..=V2_2).contains(&version) || is_kept || has_placeholder(text) {
        return;
    }

    let quorum = quorum::read(text, version);
    let is_broken = quorum.problems.iter().any(|p| p.harm == Harm::Broken);
    let Some(chroot) = quorum.chroot.filter(|_| !is_broken) else {
        return;
    };

    let root = format!("{chroot}/{}", ha.root.value.trim_matches('/'));
    let finding = findings
        .value(
            Severity::Warning,
            entry,
            format!("a JobManager can lose the chroot `{chroot}` when its ZooKeeper session expires (Flink 1.15-2.2)"),
        )
        .help(format!(
            "remove `{chroot}` here, and set `{}: {}`; these are the same znodes",
            options::ROOT,
            root.trim_end_matches('/')
        ));
    if version >= V1_18 {
        // Another file can turn the tracker off.
        finding.rests_on_missing();
    }
}
