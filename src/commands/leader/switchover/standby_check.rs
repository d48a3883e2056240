//! Looks for a standby that would start no job as the leader.

use crate::cluster::reading::Rest;
use crate::commands::gather::cluster::Reading;
use crate::flink::version::Version;
use crate::io::Runtimes;
use crate::io::rest::stuck_standby::{self, StandbyHealth};
use std::time::Duration;

/// Marks each standby of `conf/masters` that is stuck, so that the check `standby-fits` fails. Returns
/// a sentence for each standby of which that is not known.
pub(super) fn mark_standbys(reading: &mut Reading, timeout: Duration) -> Vec<String> {
    let Some(rest) = reading.live.rest.as_mut().filter(|rest| can_be_stuck(rest)) else {
        return Vec::new();
    };

    let (scheme, _) = rest.url.split_once("://").unwrap_or(("http", ""));
    let mut doubts = Vec::new();
    for standby in rest.standbys.iter_mut().filter(|own| own.foreign.is_none()) {
        let address = &standby.address;
        // Waiting would make the plan old.
        match ask(format!("{scheme}://{address}"), Duration::ZERO, timeout) {
            StandbyHealth::Well => {}
            StandbyHealth::Stuck(evidence) => {
                standby.foreign = Some(format!("{evidence}, so it would start no job"));
            }
            StandbyHealth::Unknown(reason) => {
                doubts.push(format!(
                    "it is not known whether {address} can lead: {reason}"
                ));
            }
        }
    }
    doubts
}

/// True if the cluster runs a Flink version whose standby can be stuck.
pub(super) fn can_be_stuck(rest: &Rest) -> bool {
    let version = rest.flink_version.as_deref().and_then(Version::of_release);
    version.is_some_and(Version::has_curator_4)
}

/// Asks the standby at `url`, and again during `patience` if it looks stuck.
pub(super) fn ask(url: String, patience: Duration, timeout: Duration) -> StandbyHealth {
    let asking = stuck_standby::ask(url, patience, timeout);
    let runtimes = Runtimes::new().ok();
    let health = runtimes.and_then(|own| {
        own.run(stuck_standby::deadline(patience, timeout), asking)
            .ok()
    });
    health.unwrap_or_else(|| StandbyHealth::Unknown("fctl got no answer".to_owned()))
}
