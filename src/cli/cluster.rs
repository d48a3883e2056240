//! `fctl cluster ...`

use super::shared::{FailOn, LiveArgs};
use super::values::{text_or_json, word};
use crate::report::Format;
use clap::{Args, Subcommand};

/// `fctl cluster ...`
#[derive(Debug, Subcommand)]
pub enum ClusterCommand {
    /// List the clusters below the root znode or in a Kubernetes namespace, those with problems first
    ///
    /// The last column has the first words of `fctl status`. The files of each cluster are found by
    /// its pointers.
    List(ClusterList),
}

/// `fctl cluster list`
#[derive(Debug, Args)]
pub struct ClusterList {
    #[command(flatten)]
    pub live: LiveArgs,
    /// List the clusters of all Kubernetes namespaces
    #[arg(short = 'A', long, conflicts_with_all = ["namespace", "quorum"])]
    pub all_namespaces: bool,
    /// Lowest severity that makes the exit code 1
    #[arg(long, default_value = "never", value_name = "SEVERITY", value_parser = word::<FailOn>())]
    pub fail_on: FailOn,
    /// Output format
    #[arg(long, default_value = "text", value_name = "FORMAT", value_parser = text_or_json())]
    pub format: Format,
}
