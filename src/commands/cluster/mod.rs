//! `fctl cluster ...`: the clusters in ZooKeeper or in Kubernetes.
//!
//! Not here: reading one cluster, which is in `commands/gather`.

mod kubernetes;
mod list;
mod listing;
mod verdicts;
mod zookeeper;

use super::gather::ClusterAccess;
use super::host::{Host, Outcome};
use crate::cli::cluster::ClusterCommand;
use crate::error::Error;
use crate::report::Style;

pub(super) fn run(
    command: &ClusterCommand,
    access: &ClusterAccess,
    style: Style,
    host: &mut Host<'_>,
) -> Result<Outcome, Error> {
    match command {
        ClusterCommand::List(args) => list::run(args, access, style, host),
    }
}
