//! The checks of a switchover by name: whether `--force` overrides them, and what `fctl explain`
//! says about them.

use super::input::{CheckOutcome, Move, PlanInput};
use super::kubernetes::{checks as on_kubernetes, standbys as pods};
use super::{addresses, checks, jobs, standbys, yarn};

/// What a failed check means.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Weight {
    /// The switchover is refused, always.
    Always,
    /// The switchover is refused, unless it is forced.
    Force,
    /// The switchover is not refused. The plan only shows a warning.
    Warning,
}

impl Weight {
    /// What a failure means, in the first line of `fctl explain`.
    pub const fn words(self) -> &'static str {
        match self {
            Self::Always => "if it fails, the switchover is always refused",
            Self::Force => "if it fails, the switchover is refused; --force overrides it",
            Self::Warning => "it only warns",
        }
    }
}

/// A check of a switchover.
#[derive(Debug, Clone, Copy)]
pub struct SwitchoverCheck {
    /// The name in machine output, and for `fctl explain`.
    pub name: &'static str,
    /// The name in the table of the plan.
    pub title: &'static str,
    /// What a failure means.
    pub weight: Weight,
    /// What is wrong whenever this check fails, in at most 60 characters, for the first line of a
    /// refused switchover. [`CheckResult`](super::CheckResult) has the details. Empty for a check
    /// that only warns.
    pub problem: &'static str,
    /// The text of `fctl explain`: what is checked, why, and what to do.
    pub explain: &'static str,
    /// The functions that make the check with ZooKeeper and on Kubernetes. `None` if there is no such
    /// check there.
    pub(super) make: Option<MakeCheck>,
    pub(super) make_on_kubernetes: Option<MakeCheck>,
}

type MakeCheck = fn(&PlanInput<'_>, &[Move]) -> CheckOutcome;

impl SwitchoverCheck {
    const fn only_with_zookeeper(mut self) -> Self {
        self.make_on_kubernetes = None;
        self
    }

    const fn only_on_kubernetes(mut self) -> Self {
        self.make = None;
        self
    }

    const fn on_kubernetes(mut self, make: MakeCheck) -> Self {
        self.make_on_kubernetes = Some(make);
        self
    }
}

impl PartialEq for SwitchoverCheck {
    fn eq(&self, other: &Self) -> bool {
        self.name == other.name
    }
}

impl Eq for SwitchoverCheck {}

/// The check with this name, in upper or lower case.
pub fn find(name: &str) -> Option<&'static SwitchoverCheck> {
    CHECKS
        .iter()
        .find(|check| check.name.eq_ignore_ascii_case(name))
}

const fn check(
    name: &'static str,
    title: &'static str,
    weight: Weight,
    make: MakeCheck,
    problem: &'static str,
    explain: &'static str,
) -> SwitchoverCheck {
    SwitchoverCheck {
        name,
        title,
        weight,
        problem,
        explain,
        make: Some(make),
        make_on_kubernetes: Some(make),
    }
}

/// All checks, in the order in which they are shown.
pub static CHECKS: [SwitchoverCheck; 27] = [
    check("quorum", "quorum", Weight::Always, checks::quorum,
        "no majority of the ZooKeeper servers responds", "\
A majority of the ZooKeeper servers must be up. Without it, no JobManager can be elected: the old leader would step
down, and none could replace it. One server that leads or follows proves the majority, so the quorum string need not
name all servers.")
        .only_with_zookeeper(),
    check("chroot", "chroot", Weight::Always, checks::chroot,
        "the old leader may lose its ZooKeeper chroot", "\
The old leader must keep the chroot of the quorum string (`/apps` in `zk1:2181/apps`). `--method session` ends the
leader's ZooKeeper session, and Curator in Flink 1.15 to 2.2 then drops the chroot if `/zookeeper/config` names client
addresses (`server.1=zk1:2888:3888;2181`). The JobManager would work at the root of ZooKeeper: it would lead a second
time there, or never wait as standby again. The check also fails if fctl cannot read `/zookeeper/config`.

What to do: restart the leader's process instead (`--method exec`). To avoid the problem for good, move the chroot
into `high-availability.zookeeper.path.root`: `/apps` and `/flink` become `/apps/flink`, which are the same znodes.")
        .only_with_zookeeper(),
    check("deployment", "deployment", Weight::Always, checks::deployment,
        "the switchover method does not suit this cluster", "\
The method must suit the deployment. On YARN, fctl never closes the ZooKeeper session of a running ApplicationMaster:
its process would exit and use up an application attempt, and YARN would start the next one only after a while.
Instead, fctl lets YARN itself fail the attempt (`--method yarn`, the default on YARN).

On Kubernetes, `--method lease` is the only method.")
        .on_kubernetes(on_kubernetes::deployment),
    check("flink-version", "Flink version", Weight::Always, on_kubernetes::flink_version,
        "a switchover may leave this Flink version without a leader", "\
On Kubernetes, the cluster must not run Flink 1.18.0 or 1.18.1. There, a JobManager that has lost the lease never leads
again until its process is restarted (FLINK-34007). After a switchover the cluster would have no working standby, and
after a second one no leader. The check also fails for Flink 1.18 with an unknown patch release, and for an unknown
version whose ConfigMaps look like those of 1.18. Only the leader's REST API knows the patch release.

What to do: restart the leader's pod instead, or upgrade Flink.")
        .only_on_kubernetes(),
    check("resource-manager", "ResourceManager", Weight::Always, yarn::resource_manager,
        "fctl cannot replace the leader through YARN", "\
One of YARN's ResourceManagers must be active, know the application, and accept the command of fctl. That
ResourceManager starts the next ApplicationMaster.")
        .only_with_zookeeper(),
    check("attempts-left", "attempts left", Weight::Always, yarn::attempts,
        "the application attempt cannot be replaced safely", "\
YARN must start another application attempt after this one. It does so as long as fewer failures count than it allows,
by its own counting. A failure no longer counts after `yarn.application-attempt-failures-validity-interval` (10 s).

If the last attempt fails, the application ends with all its jobs. So the switchover is refused on the last attempt,
and also if YARN does not say how earlier attempts ended. `--force` together with `--app` and the id of the
application overrides both, and may end all jobs.")
        .only_with_zookeeper(),
    check("room", "room", Weight::Force, yarn::node,
        "the NodeManager would not receive the kill request", "\
With `--via rest`, the NodeManager of the old ApplicationMaster must be running, because it receives the request to
kill it. YARN should also have memory for another ApplicationMaster beside the old one; if it has not, fctl only
warns.")
        .only_with_zookeeper(),
    check("one-leader", "one leader", Weight::Always, checks::one_leader,
        "fctl found no leader that it can safely replace", "\
Each component must have one leader, which is first in its queue and publishes its address. From Flink 1.15 on, one
process leads all components. Up to 1.14, each component has an election of its own: different leaders are normal
there, and the plan shows them. A znode that does not fit means that an election is in progress, or that somebody
deleted a latch znode and two JobManagers lead. `fctl leader status` names that znode.

On Kubernetes, the leader must hold the lease and publish its addresses. The check also fails while another switchover
holds the lease.")
        .on_kubernetes(on_kubernetes::one_leader),
    check("addresses", "addresses", Weight::Always, addresses::addresses,
        "a JobManager has an invalid address", "\
The addresses of the leader and of the next leader must be host names or IP addresses: letters, digits, `.`, `-` and
`_`, and no `-` in front. Any client that can write to ZooKeeper or to the ConfigMap can publish any text there, and fctl
passes the host to your own commands (`--exec` and `--hook`): `ssh` would take a host that begins with `-` for an option."),
    check("leader-answers", "leader", Weight::Force, checks::leader_answers,
        "the leader does not respond", "\
It must be certain that the leader is alive, or that it has crashed. It counts as crashed only if both ports that it
publishes, REST and RPC, refuse connections. Then no JobManager has to step down, and fctl closes the leader's
ZooKeeper session after `--pause` instead of waiting for the session timeout. A leader that does not respond counts as
alive: a process that hangs may continue and write. On YARN, the leader has crashed if YARN says that its attempt has
ended and its process is gone.

On Kubernetes, the leader must have renewed its lease in time. Even with `--force`, fctl changes nothing until it has
seen the next renewal. If the leader has crashed, a standby takes over by itself when the lease has expired.")
        .on_kubernetes(on_kubernetes::leader_renews),
    check("standby-present", "standby", Weight::Always, standbys::standby_present,
        "no standby JobManager is ready", "\
A standby JobManager with a ZooKeeper session of its own must wait in every queue in which the leader is first.
Without one, the jobs stop until some JobManager is elected.

Up to Flink 1.14, two JobManagers may each lead some components, and each may be next for those of the other. fctl
then replaces one after the other: the second one when the first one waits in its queue again. So both must be alive.

On Kubernetes, fctl must know the lock identity of a standby. It looks for pods with the label `component=jobmanager`,
and reads their logs through their REST APIs. `--candidate` names a pod or an address, and `--candidate-identity` the
identity itself. With a single JobManager there is no switchover: restart its pod.")
        .on_kubernetes(pods::standby_present),
    check("standby-alive", "standby alive", Weight::Force, standbys::standby_alive,
        "the next leader is not alive", "\
The next leader must be alive. A JobManager whose host is gone stays in the queue until its ZooKeeper session expires:
it would be elected and do nothing, for up to the session timeout.

A standby JobManager is alive if a ZooKeeper server lists its connection (by the command `cons`, which
`4lw.commands.whitelist` allows, or by the AdminServer on `--admin-port`), or if the REST port of its host in
`conf/masters` responds. It is not alive if every ZooKeeper server lists its connections and none belongs to this
session, or if its host refuses connections. If neither is known, fctl only warns.

On Kubernetes, a standby is alive if its REST API responds. If fctl gives the lease to an identity that no process
has, the jobs stop until the lease has expired. Then one of the JobManagers takes it.")
        .on_kubernetes(pods::standby_alive),
    check("standby-fits", "standby fits", Weight::Force, standbys::standby_fits,
        "a standby JobManager may fail as the leader", "\
Every standby JobManager must have the same `high-availability.storageDir` as the leader, and a Flink version that can
start the leader's jobs. Otherwise it may crash as the next leader. fctl asks the JobManagers of `conf/masters`. Stop
the JobManager that does not fit, and start it with the right configuration.

With ZooKeeper and Flink 1.12 to 1.14, fctl also reads the log of each standby. If the last `State change` there is
`LOST` or `SUSPENDED`, that JobManager has no connection, or believes so (CURATOR-525). It would start no job as the
leader: restart it if that lasts. If fctl cannot read the log, it only warns."),
    check("api-rights", "rights", Weight::Always, on_kubernetes::api_rights,
        "the API server would refuse the change of the lease", "\
On Kubernetes, you need the rights `get`, `list` and `update` on `configmaps` in the namespace of the cluster. fctl sends
the leader's ConfigMap to the API server as a dry run, which stores nothing. So the check also shows an admission policy
that refuses the request.")
        .only_on_kubernetes(),
    check("candidate", "candidate", Weight::Always, standbys::candidate,
        "the candidate is not next in every queue", "\
The JobManager of `--candidate` must be next in the queue. ZooKeeper's queue decides which JobManager leads next, and
fctl cannot change its order. Repeat the switchover until the candidate leads, which restarts the jobs each time, or
restart the JobManagers that wait before it.")
        .only_with_zookeeper(),
    check("takeover-forecast", "takeover forecast", Weight::Always, jobs::forecast,
        "the next leader would crash or not fully restore a job", "\
The next leader must be able to restore every job from its latest checkpoint. It reads every pointer to a retained
checkpoint, of every job. If a pointer leads to a missing file, its process exits, and so does each standby JobManager
that becomes the leader after it. The check also fails if the leader has completed a checkpoint of a job, but
there is no pointer to any checkpoint of it: the job would start without its state. With `--deep`, fctl also
looks for the state files of the checkpoints.

`fctl recovery check` lists the pointers, and `fctl recovery repair` shows how to repair the HA data."),
    check("storage", "storage", Weight::Force, jobs::storage,
        "it is not certain that the next leader can run the jobs", "\
fctl must be able to read the HA data in `high-availability.storageDir`, and to tell what every pointer refers to.
Otherwise it cannot forecast what the next leader will do. The storage must not be full or read-only either, because
the next leader writes there."),
    check("rest", "REST", Weight::Force, checks::rest,
        "fctl got no valid answer from the leader's REST API", "\
The leader's REST API must respond. It shows when the old leader has stepped down, and whether the jobs run. With
`--no-rest`, fctl does not use it: it waits for `--pause` instead (300 ms by default), and does not check the jobs. On
Kubernetes, that pause begins a second after the leader's next renewal was due."),
    check("jobs-running", "jobs", Weight::Force, jobs::running,
        "a job or a TaskManager has a problem", "\
Every job must be RUNNING with all that it needs, or finished. A job that has failed, waits for a TaskManager, has
lost its state or is restarting has a problem of its own. A switchover would make that problem harder to see and to
understand."),
    check("checkpoint-age", "checkpoint age", Weight::Force, jobs::checkpoint_age,
        "a job has no recent checkpoint", "\
The latest checkpoint of every job must be recent: at most two checkpoint intervals and 10 s old. After a switchover,
a job repeats the work since its latest checkpoint, and a job without a checkpoint starts without its state. If the
latest checkpoint is older, newer ones fail: find the reason first."),
    check("restart-strategy", "restart strategy", Weight::Force, jobs::restart_strategy,
        "a job may fail for good after the switchover", "\
Every job must have a restart left after the switchover. A change of the leader does not itself count as a restart,
but after most changes a task fails once more some seconds later, because the TaskManager learns late that the old
JobMaster has lost its leadership. A job without a restart left is then FAILED for good, and Flink deletes its
checkpoints. So the check fails for the strategy `none`, and for a strategy that grants one restart, for example
`fixed-delay` with 1 attempt, Flink's default number.

A job's own strategy (from `-D`, the client's configuration file or the program) comes before that of the cluster.
fctl reads it from the job graph in the HA data. If it cannot, the strategy is not known, and the check fails, too.

What to do: take a savepoint, and start the job from it with more attempts.

On Kubernetes, no measured switchover caused this second failure. The check is the same, because a slow old leader could
still cause it."),
    check("cool-down", "cool-down", Weight::Force, checks::cool_down,
        "the last change of the leader is too recent", "\
The last change of the leader must be long enough ago (`--cool-down`, 1 min by default). fctl knows when it was from
the history, and from the time at which the leader published its address. The start of a cluster is no change. Jobs
that are moved again and again make no progress."),
    check("suspended-connections", "suspended connections", Weight::Force, checks::suspended,
        "two JobManagers would lead for a moment", "\
For `--method session`, `high-availability.zookeeper.client.tolerate-suspended-connections` must be off. If it is on,
the old leader does not step down when it loses its connection to ZooKeeper, but when it learns that its session is
gone: 1.2 s after the new leader was elected (measured on 1.20.5). During that time, two JobManagers lead.

On YARN, the option should be on. If it is off, an ApplicationMaster that loses its connection for a moment exits, and
the next attempt waits for the end of its session.")
        .only_with_zookeeper(),
    check("application-mode", "application mode", Weight::Warning, checks::application_mode,
        "", "\
In application mode, a JobManager of Flink 1.12 and 1.13 exits when it loses the leadership, instead of waiting as
standby. Something must start it again. fctl recognises such a cluster by the fixed id of its job, 32 zeros."),
    check("queue-order", "queue", Weight::Warning, standbys::queue_order,
        "", "\
Up to Flink 1.14, every component has a queue of its own. If different JobManagers are next in these queues, different
processes lead the components after the switchover. That works, and the plan only shows it.")
        .only_with_zookeeper(),
    check("split", "split", Weight::Warning, checks::split,
        "", "\
Up to Flink 1.14, different processes may lead the components. The switchover moves everything that the leader of the
dispatcher (or of the components named with `--component`) leads, and nothing else."),
    check("leader-unchanged", "leader unchanged", Weight::Always, checks::unchanged,
        "the cluster has changed since the plan was made", "\
Right before fctl attaches to the leader's ZooKeeper session, it reads the queues once more. The same session must
still lead, and the same one must be next; otherwise fctl changes nothing. Before it closes the session, fctl makes
sure that no other client has taken it since. fctl closes this session, not that of a host, so a late attempt can
never affect the new leader.

On Kubernetes, the lease must still have the same holder. Each write names the resource version that fctl has just
read, so the API server refuses it if anybody has changed the ConfigMap since."),
];
