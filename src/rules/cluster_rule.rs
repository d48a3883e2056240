//! Where the findings of a rule about clusters appear: in which check, under which headline, and in
//! which commands.

/// Where the findings of a rule about clusters appear.
#[derive(Debug, Clone, Copy)]
pub struct ClusterRule {
    pub topic: Topic,
    /// The capital words before a finding, for example `TWO LEADERS`. `None` for the name of the
    /// rule in capitals.
    pub headline: Option<&'static str>,
    pub evidence: Evidence,
    /// Whether the findings change what the next failover does to a job.
    pub relevance: Relevance,
    /// True if the findings are shown before others of the same severity, because the advice of the
    /// others, to start a JobManager, would do harm.
    pub is_first: bool,
    /// True if the rule says nothing about a cluster whose leader Kubernetes elects.
    pub is_only_for_zookeeper: bool,
}

/// A check of `fctl status`. It shows the worst finding of its rules.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Topic {
    /// The service that keeps the HA data. On Kubernetes, the check is called `kubernetes`.
    ZooKeeper,
    Leader,
    Yarn,
    Standby,
    Jobs,
    TaskManagers,
    Checkpoints,
    Failover,
}

/// What a rule needs to check a cluster.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Evidence {
    /// Znodes of the cluster that are the same for every leader.
    Znodes,
    /// The published addresses of the leader, too. They cannot be relied on if there are two
    /// leaders, because each overwrites those of the other.
    Addresses,
    /// Only the answers of the leader's REST API. Such a rule also works without ZooKeeper.
    Rest,
}

/// Whether `fctl recovery check` shows a finding about the leader and its jobs.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Relevance {
    /// Only `fctl status` and `fctl leader status` show it.
    Now,
    /// `fctl recovery check` shows it, too, because it changes what the next failover does.
    Failover,
    /// `fctl recovery check` shows it only if there are two leaders.
    TwoLeaders,
}

impl Topic {
    /// In the order in which `fctl status` lists them.
    pub const ALL: [Self; 8] = [
        Self::ZooKeeper,
        Self::Leader,
        Self::Yarn,
        Self::Standby,
        Self::Jobs,
        Self::TaskManagers,
        Self::Checkpoints,
        Self::Failover,
    ];

    /// The name in the output of `fctl status`.
    pub const fn name(self) -> &'static str {
        match self {
            Self::ZooKeeper => "zookeeper",
            Self::Leader => "leader",
            Self::Yarn => "yarn",
            Self::Standby => "standby",
            Self::Jobs => "jobs",
            Self::TaskManagers => "task-managers",
            Self::Checkpoints => "checkpoints",
            Self::Failover => "failover",
        }
    }
}

impl ClusterRule {
    pub const fn new(topic: Topic) -> Self {
        Self {
            topic,
            headline: None,
            evidence: Evidence::Znodes,
            relevance: Relevance::Now,
            is_first: false,
            is_only_for_zookeeper: false,
        }
    }

    pub const fn headline(self, headline: &'static str) -> Self {
        Self {
            headline: Some(headline),
            ..self
        }
    }

    pub const fn from_addresses(self) -> Self {
        Self {
            evidence: Evidence::Addresses,
            ..self
        }
    }

    pub const fn from_rest(self) -> Self {
        Self {
            evidence: Evidence::Rest,
            ..self
        }
    }

    pub const fn about_failover(self) -> Self {
        Self {
            relevance: Relevance::Failover,
            ..self
        }
    }

    pub const fn about_two_leaders(self) -> Self {
        Self {
            relevance: Relevance::TwoLeaders,
            ..self
        }
    }

    pub const fn only_for_zookeeper(self) -> Self {
        Self {
            is_only_for_zookeeper: true,
            ..self
        }
    }

    pub const fn first(self) -> Self {
        Self {
            is_first: true,
            ..self
        }
    }
}
