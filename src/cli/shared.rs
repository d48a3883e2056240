//! Options that several commands have.

use super::values::{application, duration, hadoop_directory, quorum, resource_manager, word};
use crate::flink::Version;
use crate::flink::target::{Deployment, Distribution, FactSource, FileName};
use crate::flink::version::NamedVersion;
use crate::report::Severity;
use clap::{Args, ValueEnum};

/// What configuration files are checked for, and how they are read.
#[derive(Debug, Clone, Args)]
pub struct TargetArgs {
    /// Flink version that reads the file, for example 1.17 or 1.17.2
    ///
    /// The default is the version of the Flink home that contains the file, else 1.20 for
    /// flink-conf.yaml and 2.3 for config.yaml. The report says whether the version was given,
    /// detected or assumed.
    #[arg(long, value_name = "VERSION", value_parser = NamedVersion::parse)]
    pub flink_version: Option<NamedVersion>,
    /// The JobManager that reported `flink_version`, if the user did not give it.
    #[arg(skip)]
    pub reported_by: Option<String>,
    /// Distribution whose rules apply to the restart strategy [default: apache]
    ///
    /// `apache`: what the code of Apache Flink does. `mrs`: what the HA documentation of MapReduce
    /// Service says: the restart strategy `none` becomes fixed-delay with 2147483647 attempts if
    /// checkpointing is on. Where the two differ, the report shows both.
    #[arg(long, value_name = "NAME", value_parser = word::<Distribution>())]
    pub distribution: Option<Distribution>,
    /// Set a Flink option, as Flink's own -D does; overrides the same key in the file
    ///
    /// `-D KEY` without a value sets the option to `true`.
    #[arg(short = 'D', value_name = "KEY=VALUE", value_parser = property)]
    pub dynamic: Vec<String>,
    /// Read the file as flink-conf.yaml or as config.yaml, whatever its name is
    #[arg(long = "as", value_name = "FILE", value_parser = word::<FileName>())]
    pub read_as: Option<FileName>,
    /// File name to assume for standard input, for example conf/config.yaml
    #[arg(long, value_name = "NAME")]
    pub stdin_filename: Option<String>,
}

impl TargetArgs {
    /// The Flink version that the user or the running cluster named.
    pub fn named_version(&self) -> Option<(Version, FactSource)> {
        let how = match &self.reported_by {
            Some(url) => FactSource::Detected(format!("reported by {url}")),
            None => FactSource::Given,
        };
        self.flink_version?.checked_version(how)
    }
}

/// Accepts `KEY=VALUE` and `KEY`. Fails if there is no key.
fn property(text: &str) -> Result<String, String> {
    if text
        .split('=')
        .next()
        .is_none_or(|key| key.trim().is_empty())
    {
        return Err("write a key before `=`".to_owned());
    }
    Ok(text.to_owned())
}

/// The default of `--timeout`.
pub const STEP: std::time::Duration = std::time::Duration::from_secs(5);

/// Which cluster a command is about, and how fctl reaches it.
#[derive(Debug, Clone, Args)]
pub struct LiveArgs {
    /// Flink configuration of the cluster: a file or a conf directory
    ///
    /// The default is $FLINK_CONF_DIR or $FLINK_HOME/conf if the variable is set, else ./conf or
    /// the current directory. Without one, fctl looks for the cluster in Kubernetes, if there is a
    /// kubeconfig.
    #[arg(long, value_name = "PATH")]
    pub conf: Option<String>,
    /// ZooKeeper servers, instead of those in the configuration
    #[arg(long, value_name = "HOST:PORT,...", value_parser = quorum)]
    pub quorum: Option<String>,
    /// Cluster-id, instead of the one in the configuration; on YARN the application id, on
    /// Kubernetes kubernetes.cluster-id
    #[arg(long, value_name = "ID")]
    pub cluster_id: Option<String>,
    /// Set a Flink option, as Flink's own -D does; overrides the same key in the file
    #[arg(short = 'D', value_name = "KEY=VALUE")]
    pub dynamic: Vec<String>,
    /// Flink version, for example 1.17 [default: detected from the znodes, or reported by the
    /// leader]
    #[arg(long, value_name = "VERSION", value_parser = Version::parse)]
    pub flink_version: Option<Version>,
    /// Where Flink runs [default: detected from the options and from conf/masters]
    #[arg(long, value_name = "WHERE", value_parser = word::<Deployment>())]
    pub deployment: Option<Deployment>,
    /// Time limit of each step, for example of a connection or a REST request
    ///
    /// It applies to name lookups, connections, ZooKeeper sessions and REST requests. Reading all
    /// znodes may take ten times as long.
    #[arg(long, default_value = "5s", value_name = "DURATION", value_parser = duration)]
    pub timeout: std::time::Duration,
    /// YARN application of the cluster, if YARN runs more than one Flink application
    #[arg(long, value_name = "APPLICATION", value_parser = application)]
    pub app: Option<String>,
    /// YARN's ResourceManagers, instead of those in yarn-site.xml, for example http://rm1:8088
    #[arg(long, value_name = "URL", value_delimiter = ',', value_parser = resource_manager)]
    pub rm: Vec<String>,
    /// Directory with core-site.xml, hdfs-site.xml and yarn-site.xml
    ///
    /// It replaces $HADOOP_CONF_DIR and the directory in the Flink configuration.
    #[arg(long, value_name = "DIR", value_parser = hadoop_directory)]
    pub hadoop_conf: Option<String>,
    /// Read a recorded cluster (a file of `fctl snapshot`) instead of a running one
    ///
    /// It can also be the output of `kubectl get configmaps -o json`; `-` reads that from standard
    /// input.
    #[arg(long, value_name = "FILE", conflicts_with_all = ["quorum", "conf", "app", "rm", "hadoop_conf"])]
    pub from: Option<String>,
    #[command(flatten)]
    pub kubernetes: KubernetesArgs,
    #[command(flatten)]
    pub login: LoginArgs,
}

/// Where a cluster is whose leader Kubernetes elects.
#[derive(Debug, Clone, Default, Args)]
pub struct KubernetesArgs {
    /// Kubernetes namespace of the cluster [default: kubernetes.namespace, else that of the context]
    #[arg(short = 'n', long, value_name = "NAME", conflicts_with_all = ["quorum", "app", "rm"])]
    pub namespace: Option<String>,
    /// Context of the kubeconfig [default: the current one]
    #[arg(long, value_name = "NAME", conflicts_with_all = ["quorum", "app", "rm", "from"])]
    pub context: Option<String>,
    /// Kubeconfig file [default: $KUBECONFIG, ~/.kube/config, or the account of the pod]
    #[arg(long, value_name = "FILE", conflicts_with_all = ["quorum", "app", "rm", "from"])]
    pub kubeconfig: Option<String>,
    /// REST API of a leader on Kubernetes, for example the local end of kubectl port-forward
    #[arg(long, value_name = "URL", value_parser = rest_url, conflicts_with_all = ["quorum", "app", "rm", "from"])]
    pub rest: Option<String>,
}

impl KubernetesArgs {
    /// True if one of the flags says that the cluster is on Kubernetes.
    pub fn is_given(&self) -> bool {
        let all = [&self.namespace, &self.context, &self.kubeconfig, &self.rest];
        all.iter().any(|value| value.is_some())
    }
}

/// Accepts `http://HOST:PORT` and `https://HOST:PORT`.
fn rest_url(text: &str) -> Result<String, String> {
    let url = crate::cluster::address::rest_url(text);
    let url = url.ok_or("write a URL with a port, for example http://localhost:8081")?;
    Ok(url.to_owned())
}

/// A Kerberos login instead of the one in Flink's configuration.
#[derive(Debug, Clone, Default, Args)]
pub struct LoginArgs {
    /// Log in to Kerberos with this keytab, instead of Flink's
    #[arg(long, value_name = "FILE", conflicts_with = "from")]
    pub keytab: Option<String>,
    /// Principal in the keytab [default: Flink's, or the only one in the keytab]
    #[arg(long, value_name = "NAME", conflicts_with = "from")]
    pub principal: Option<String>,
    /// Use your own Kerberos ticket (from kinit), instead of Flink's keytab
    #[arg(long, conflicts_with_all = ["keytab", "principal", "from"])]
    pub ticket_cache: bool,
}

impl LiveArgs {
    /// The arguments of `--conf PATH` alone.
    pub fn of_conf(conf: Option<String>) -> Self {
        Self {
            conf,
            quorum: None,
            cluster_id: None,
            dynamic: Vec::new(),
            flink_version: None,
            deployment: None,
            timeout: STEP,
            app: None,
            rm: Vec::new(),
            hadoop_conf: None,
            from: None,
            kubernetes: KubernetesArgs::default(),
            login: LoginArgs::default(),
        }
    }
}

/// Which findings make the exit code 1.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub enum FailOn {
    /// Only errors
    Error,
    /// Errors and warnings
    Warning,
    /// All findings
    Info,
    /// No finding
    Never,
}

impl FailOn {
    /// True if a finding of this severity makes the exit code 1.
    pub fn counts(self, severity: Severity) -> bool {
        match self {
            Self::Error => severity >= Severity::Error,
            Self::Warning => severity >= Severity::Warning,
            Self::Info => true,
            Self::Never => false,
        }
    }
}

/// Which findings about a cluster are shown, and which make the exit code 1.
#[derive(Debug, Clone, Copy, Args)]
pub struct FindingArgs {
    /// Lowest severity that makes the exit code 1
    #[arg(long, default_value = "warning", value_name = "SEVERITY", value_parser = word::<FailOn>())]
    pub fail_on: FailOn,
    /// Show everything, not only problems
    #[arg(short, long)]
    pub verbose: bool,
}

/// How the files in `high-availability.storageDir` are read.
#[derive(Debug, Clone, Args)]
pub struct StoreArgs {
    /// Open every retained checkpoint, and check that its state files and its _metadata exist
    #[arg(long, conflicts_with = "from")]
    pub deep: bool,
}
