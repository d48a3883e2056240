//! Jobs that no TaskManager can find: the new leader works on them, but ZooKeeper does not have the
//! address of their JobMaster.
//!
//! An old leader deletes the addresses of its jobs as soon as it is connected again. If it deletes
//! one that the new leader has only just written (seen on 1.17.2), the new leader may not notice,
//! and the job waits for slots for ever.

use crate::cluster::{Cluster, Component, PublishState};
use std::collections::{BTreeMap, BTreeSet};

/// How long an address must be missing, in milliseconds. A new leader usually publishes it within
/// half a second.
const PATIENCE_MS: i64 = 3_000;

/// The missing address of a job, and the znode that should contain it.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct LostAddress {
    pub job_id: String,
    pub znode: String,
}

/// Follows which addresses are missing, and since when.
#[derive(Debug, Default)]
pub(super) struct MissingAddresses {
    since_ms: BTreeMap<LostAddress, i64>,
}

impl MissingAddresses {
    /// Notes which addresses are missing in a new reading. Up to Flink 1.14 there is nothing to
    /// note: each job has a queue of its own, and only the leader of that queue deletes the
    /// address.
    pub(super) fn note(&mut self, cluster: &Cluster, at_ms: i64) {
        let is_missing = |component: &&Component| {
            cluster.is_single_election() && component.state == PublishState::Missing
        };
        let components = cluster.components.iter();
        let missing: BTreeSet<LostAddress> = components
            .filter(is_missing)
            .filter_map(|component| {
                Some(LostAddress {
                    job_id: component.job.clone()?,
                    znode: component.znode.clone(),
                })
            })
            .collect();

        self.since_ms.retain(|address, _| missing.contains(address));
        for address in missing {
            self.since_ms.entry(address).or_insert(at_ms);
        }
    }

    /// The addresses that have been missing for longer than a new leader needs to publish them.
    pub(super) fn lost(&self, at_ms: i64) -> impl Iterator<Item = &LostAddress> {
        let missing = self.since_ms.iter();
        missing
            .filter(move |(_, since_ms)| at_ms - **since_ms >= PATIENCE_MS)
            .map(|(address, _)| address)
    }
}

/// Decides when fctl asks the new leader for a lost address.
#[derive(Debug, Default)]
pub struct AddressRequests {
    next: BTreeMap<LostAddress, NextRequest>,
}

#[derive(Debug)]
struct NextRequest {
    due_ms: i64,
    /// The pause after this request. It doubles each time, because each request prints a line.
    pause_ms: i64,
}

impl AddressRequests {
    /// Returns the address whose request has been due for the longest time, and counts it as
    /// requested. `None` if no request is due.
    pub fn take_next(&mut self, lost: &[LostAddress], now_ms: i64) -> Option<LostAddress> {
        let lost: BTreeSet<&LostAddress> = lost.iter().collect();
        self.next.retain(|address, _| lost.contains(address));
        for address in lost {
            self.next.entry(address.clone()).or_insert(NextRequest {
                due_ms: now_ms,
                pause_ms: PATIENCE_MS,
            });
        }

        let (address, next) = self.next.iter_mut().min_by_key(|(_, next)| next.due_ms)?;
        if next.due_ms > now_ms {
            return None;
        }
        next.due_ms = now_ms.saturating_add(next.pause_ms);
        next.pause_ms = next.pause_ms.saturating_mul(2);
        Some(address.clone())
    }
}

#[cfg(test)]
mod tests {
    use super::{AddressRequests, LostAddress};

    fn address(job_id: &str) -> LostAddress {
        LostAddress {
            job_id: job_id.to_owned(),
            znode: format!("/leader/{job_id}/connection_info"),
        }
    }

    #[test]
    fn requests_are_repeated_with_growing_pauses() {
        let mut requests = AddressRequests::default();
        let lost = [address("a")];
        let times_ms: Vec<i64> = (0..180_000)
            .step_by(100)
            .filter(|now_ms| requests.take_next(&lost, *now_ms).is_some())
            .collect();
        assert_eq!(times_ms, [0, 3_000, 9_000, 21_000, 45_000, 93_000]);
    }

    #[test]
    fn an_address_that_is_back_is_not_requested() {
        let mut requests = AddressRequests::default();
        assert!(requests.take_next(&[address("a")], 0).is_some());
        assert_eq!(requests.take_next(&[], 10_000), None);
    }

    #[test]
    fn a_slow_request_is_not_repeated_before_the_other_jobs_had_theirs() {
        let mut requests = AddressRequests::default();
        let lost = [address("a"), address("b")];
        assert_eq!(requests.take_next(&lost, 0), Some(address("a")));
        assert_eq!(requests.take_next(&lost, 5_000), Some(address("b")));
        assert_eq!(requests.take_next(&lost, 10_000), Some(address("a")));
    }
}
