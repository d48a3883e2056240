//! `fctl recovery ...`

use super::shared::{FindingArgs, LiveArgs, StoreArgs, TargetArgs};
use super::values::{duration, text_or_json, word};
use crate::flink::start_from::Submission;
use crate::flink::target::Deployment;
use crate::flink::version::Version;
use crate::report::Format;
use clap::{Args, Subcommand, ValueEnum};
use std::time::Duration;

/// `fctl recovery ...`
#[derive(Debug, Subcommand)]
pub enum RecoveryCommand {
    /// List the HA data: the files, and the pointers to them in ZooKeeper
    ///
    /// Shows job graphs or execution plans, completed checkpoints, blobs and job results in the
    /// directory of the cluster below high-availability.storageDir, with their size and age.
    List(RecoveryList),
    /// Check whether the next leader can restore every job
    ///
    /// Compares the pointers in ZooKeeper or in ConfigMaps with the files in
    /// high-availability.storageDir. Shows for each job what the next leader will do: restore it
    /// from a checkpoint, crash because of a broken pointer, or restart it again and again because a
    /// state file is missing. Changes nothing.
    #[command(after_help = CHECK_HELP)]
    Check(RecoveryCheck),
    /// Remove unreferenced files from the HA data
    ///
    /// Prints a plan: the files that no pointer names and no checkpoint needs. --apply moves them to
    /// the trash on HDFS, and deletes them for good on S3 and on shared disks. fctl keeps every file
    /// that it does not know, and every file that may still be needed.
    #[command(after_help = CLEAN_HELP)]
    Clean(RecoveryClean),
    /// Remove broken HA data that would crash the next leader
    ///
    /// Prints a plan: which pointers would crash the next leader, from which checkpoint each job is
    /// restored without them, what is lost, and which jobs must be submitted again, and from where.
    /// --apply carries out the plan, after a backup.
    #[command(after_help = REPAIR_HELP)]
    Repair(RecoveryRepair),
    /// Find the latest checkpoint of each job, and the command that starts the job from it
    ///
    /// Only checkpoints and savepoints count for which every file exists. fctl reads them from the
    /// directories that the cluster uses, or from those that you name with --dir. Changes nothing.
    #[command(after_help = LATEST_HELP)]
    Latest(RecoveryLatest),
    /// Show what happens after a failure, and how long it takes
    ///
    /// Covers failures of a JobManager, a TaskManager, a task, the connection to ZooKeeper or to
    /// the Kubernetes API server, YARN's or Flink's ResourceManager, and the HDFS NameNode. Shows
    /// for each what happens next, how long it takes, what is lost, and when Flink no longer
    /// recovers.
    ///
    /// fctl does not connect to a cluster for this. It calculates the answers from the configuration,
    /// the Flink version and measurements on real clusters (docs/scenarios.md).
    #[command(after_help = SCENARIOS_HELP)]
    Scenarios(Scenarios),
}

const CLEAN_HELP: &str = "\
A file is only removed if it is older than --min-age. While a JobManager runs, it must also be \
unreferenced in two readings that are 30 s apart. fctl checks each file again right before it removes \
it. You can interrupt fctl at any time; the next run removes the rest.

On Kubernetes, fctl removes no files. It removes the ConfigMaps of a deleted cluster, whose lease has \
been expired for --min-age, and those that a running leader does not use. It keeps all of them while a \
FlinkDeployment of that name exists. fctl recovery repair --undo puts them back from the backup.

Examples:
  fctl recovery clean --conf /etc/flink/conf
  fctl recovery clean --conf /etc/flink/conf --min-age 72h --apply --yes

Exit codes:
  0  nothing to remove, or everything was removed
  1  there is a plan, which was not carried out
  2  the command line is invalid
  3  ZooKeeper, Kubernetes or the storage does not respond
  4  refused, nothing was changed
  5  only a part of the plan was carried out";

const REPAIR_HELP: &str = "\
--apply removes a pointer only if it was broken in two readings, and if another file of the cluster \
could be read both times. It refuses while a JobManager runs, unless one leader after the other \
crashes. Before fctl removes anything, it writes a backup of the cluster's znodes. --undo puts the \
pointers back from the backup.

A job result file that Flink cannot read crashes every JobManager. The repair removes the file, and \
its job starts again from its latest checkpoint. With --keep-finished, it writes a valid result \
instead, and the job stays finished.

After an upgrade, the new Flink version may crash when it starts the stored jobs. --to VERSION also \
removes the pointers to those jobs, and prints the command that starts each job again from its latest \
checkpoint. You can also start the old version again: then nothing is lost.

On Kubernetes, the repair also fixes checkpoint counters and a missing lease. --to VERSION rewrites the \
pointers that the version would ignore, for example from Flink 1.18 to 1.19. --apply needs all \
JobManagers stopped, unless it only writes a lease, and waits for one lease duration (15 s by default).

Examples:
  fctl recovery repair --conf /etc/flink/conf
  fctl recovery repair --conf /etc/flink/conf --deep --apply
  fctl recovery repair --conf /etc/flink/conf --to 1.20 --apply
  fctl recovery repair --conf /etc/flink/conf --undo repair-20261125T041209Z.snapshot

Exit codes:
  0  nothing to repair, or everything was repaired
  1  there is a plan, which was not carried out
  2  the command line is invalid
  3  ZooKeeper, Kubernetes or the storage does not respond
  4  refused, nothing was changed
  5  only a part of the plan was carried out";

const LATEST_HELP: &str = "\
Replace JAR and ARGUMENTS in the command with those of your job.

Examples:
  fctl recovery latest --conf /etc/flink/conf
  fctl recovery latest --conf /etc/flink/conf orders-enrichment
  fctl recovery latest --dir hdfs:///flink/checkpoints --dir hdfs:///flink/savepoints
  from=$(fctl recovery latest --path orders) && flink run -s \"$from\" orders.jar

Exit codes:
  0  every job has a checkpoint from which it can be started
  1  a job has none
  2  the command line is invalid
  3  a directory or a later checkpoint could not be read
  4  --path prints nothing, because the job runs or the next leader starts it";

const CHECK_HELP: &str = "\
A pointer to a missing file crashes the next leader, and every JobManager that leads after it, even if \
all other jobs are fine: a new leader reads every retained checkpoint of every job before it restores \
anything.

On Kubernetes, --to also reports the pointers that the version ignores without an error, for example \
from Flink 1.18 to 1.19.

Examples:
  fctl recovery check --conf /etc/flink/conf
  fctl recovery check --conf /etc/flink/conf --hadoop-conf /etc/hadoop/conf --deep
  fctl recovery check --from incident.snapshot --format json
  fctl recovery check --conf /etc/flink/conf --to 1.20

Exit codes:
  0  the next leader restores every job
  1  there is a problem: the report says which one, and what to do
  2  the command line is invalid
  3  ZooKeeper, Kubernetes or the storage does not respond; the rest was checked";

/// Which half of the HA data is read.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub enum Half {
    /// The pointers, without their files
    Zookeeper,
    /// The files, without their pointers
    Storage,
}

/// Options of all commands that read the HA data.
#[derive(Debug, Clone, Args)]
pub struct RecoveryArgs {
    #[command(flatten)]
    pub live: LiveArgs,
    #[command(flatten)]
    pub store: StoreArgs,
    /// Read only the pointers or only the files; the report lists the rest as skipped
    #[arg(long, value_name = "HALF", conflicts_with = "from", value_parser = word::<Half>())]
    pub only: Option<Half>,
    /// Younger files do not count as unreferenced, because their pointer may not be written yet
    #[arg(long, default_value = "24h", value_name = "DURATION", value_parser = duration)]
    pub min_age: Duration,
    /// Do not ask the leader's REST API
    #[arg(long)]
    pub no_rest: bool,
    /// Output format
    #[arg(long, default_value = "text", value_name = "FORMAT", value_parser = text_or_json())]
    pub format: Format,
}

/// `fctl recovery list`
#[derive(Debug, Args)]
pub struct RecoveryList {
    #[command(flatten)]
    pub recovery: RecoveryArgs,
    /// Show the directories as a tree
    #[arg(long, conflicts_with = "format")]
    pub tree: bool,
}

/// `fctl recovery check`
#[derive(Debug, Args)]
pub struct RecoveryCheck {
    #[command(flatten)]
    pub recovery: RecoveryArgs,
    /// Check whether this Flink version can start the stored jobs after an upgrade, for example
    /// 1.20
    #[arg(long, value_name = "VERSION", value_parser = Version::parse, conflicts_with = "only")]
    pub to: Option<Version>,
    #[command(flatten)]
    pub judged: FindingArgs,
}

/// `fctl recovery repair`
#[derive(Debug, Args)]
pub struct RecoveryRepair {
    #[command(flatten)]
    pub recovery: RecoveryArgs,
    /// Carry out the plan
    #[arg(long, conflicts_with_all = ["from", "only"])]
    pub apply: bool,
    /// Do not ask for confirmation
    #[arg(long, short)]
    pub yes: bool,
    /// Replace a broken job result file with a valid one, so that the job does not start again
    #[arg(long, conflicts_with = "undo")]
    pub keep_finished: bool,
    /// Also remove the pointers to jobs that this Flink version cannot start, for example 1.20
    ///
    /// On Kubernetes, also rewrite the pointers that this version would ignore.
    #[arg(long, value_name = "VERSION", value_parser = Version::parse, conflicts_with = "undo")]
    pub to: Option<Version>,
    /// On Kubernetes, put back deleted ConfigMaps from a file that fctl snapshot wrote earlier
    #[arg(long, value_name = "FILE", conflicts_with_all = ["undo", "to"])]
    pub restore: Option<String>,
    /// Carry out the plan although a JobManager seems to run; the value confirms the cluster-id
    ///
    /// On Kubernetes, this only ignores the pods of JobManagers, never a lease that one holds.
    #[arg(long, value_name = "CLUSTER-ID")]
    pub force: Option<String>,
    /// Backup file, written before anything is removed [default: repair-TIME.snapshot beside the
    /// history; on Kubernetes, repair-TIME.jsonl]
    #[arg(long, value_name = "FILE", requires = "apply")]
    pub backup: Option<String>,
    /// Put back what a repair removed, or a clean-up on Kubernetes, from its backup file
    #[arg(long, value_name = "FILE", conflicts_with_all = ["from", "only"])]
    pub undo: Option<String>,
    /// History file, in which each change is recorded [default: $XDG_STATE_HOME/fctl/history.jsonl]
    #[arg(long, value_name = "FILE")]
    pub audit_log: Option<String>,
}

/// `fctl recovery clean`
#[derive(Debug, Args)]
pub struct RecoveryClean {
    #[command(flatten)]
    pub recovery: RecoveryArgs,
    /// Carry out the plan
    #[arg(long, conflicts_with_all = ["from", "only"])]
    pub apply: bool,
    /// Do not ask for confirmation
    #[arg(long, short)]
    pub yes: bool,
    /// Delete files on HDFS for good, instead of moving them to the trash; needed if HDFS has none
    #[arg(long)]
    pub skip_trash: bool,
    /// Also remove the empty znodes of a cluster that no longer runs
    #[arg(long)]
    pub znodes: bool,
    /// List applications that have ended on YARN; with --app and --apply, remove the HA data of one
    ///
    /// The jobs of these applications can still be resumed: a new application with the same
    /// cluster-id restores them from the HA data. After the removal, that is only possible with the
    /// backup, which fctl writes first: a copy of the pointers and files on this machine, beside
    /// the history. --app without --apply shows what would be removed.
    #[arg(long, conflicts_with_all = ["skip_trash", "znodes", "confirm"])]
    pub finished_apps: bool,
    /// Confirm the cluster-id; needed if no pointer names a file in the directory of the cluster
    ///
    /// On Kubernetes, this says that JobManager pods without the label app=CLUSTER-ID belong to other
    /// clusters.
    #[arg(long, value_name = "CLUSTER-ID")]
    pub confirm: Option<String>,
    /// History file, in which each change is recorded [default: $XDG_STATE_HOME/fctl/history.jsonl]
    #[arg(long, value_name = "FILE")]
    pub audit_log: Option<String>,
}

/// `fctl recovery latest`
#[derive(Debug, Args)]
pub struct RecoveryLatest {
    /// Name of a job, its id, or the beginning of its id [default: all jobs]
    #[arg(value_name = "JOB")]
    pub job: Option<String>,
    /// Search this directory instead of asking the cluster; can be given more than once
    ///
    /// For example file:///data/checkpoints, hdfs:///flink/savepoints or s3://bucket/flink. fctl
    /// reads the keys for S3 and the addresses of HDFS from the configuration, if there is one.
    #[arg(long, value_name = "DIR", conflicts_with = "from")]
    pub dir: Vec<String>,
    #[command(flatten)]
    pub live: LiveArgs,
    /// How the job is submitted [default: detected]
    #[arg(long, value_name = "HOW", value_parser = word::<Submission>())]
    pub submit: Option<Submission>,
    /// Print only the path of the checkpoint, for scripts
    #[arg(long, conflicts_with = "format")]
    pub path: bool,
    /// Output format
    #[arg(long, default_value = "text", value_name = "FORMAT", value_parser = text_or_json())]
    pub format: Format,
}

const SCENARIOS_HELP: &str = "\
The times are for jobs with small state on an idle machine; restoring large state takes longer. -v \
shows how the times are calculated.

Examples:
  fctl recovery scenarios /etc/flink/conf
  fctl recovery scenarios --flink-version 1.17 --deployment yarn flink-conf.yaml
  fctl recovery scenarios --distribution apache -D restart-strategy.type=none config.yaml
  fctl recovery scenarios --format json | jq '.data[] | {scenario, duration_ms}'

Exit codes:
  0  the forecast was made, whatever it says
  1  Flink would not start with this file
  2  the command line is invalid
  3  the file could not be read";

/// `fctl recovery scenarios`
#[derive(Debug, Args)]
pub struct Scenarios {
    /// A file, a conf directory, or `-` for standard input
    ///
    /// In a conf directory, fctl reads the file that the Flink version would read.
    #[arg(value_name = "PATH")]
    pub path: Option<String>,
    #[command(flatten)]
    pub target: TargetArgs,
    /// Where Flink runs [default: detected from the options and from conf/masters]
    ///
    /// If fctl cannot detect it, the forecast shows both standalone and YARN.
    #[arg(long, value_name = "WHERE", value_parser = word::<Deployment>())]
    pub deployment: Option<Deployment>,
    /// Output format
    #[arg(long, default_value = "text", value_name = "FORMAT", value_parser = text_or_json())]
    pub format: Format,
    /// Also show what to do, how the times are calculated, and what was measured
    #[arg(short, long)]
    pub verbose: bool,
}
