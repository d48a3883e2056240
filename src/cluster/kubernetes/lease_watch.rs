//! Compares each reading of a lease with those before, to say why a leader has lost it.

use super::lease::{Lease, LeaseRecord};
use serde::Serialize;

/// Why a JobManager on Kubernetes does not lead any more.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum LeaseLoss {
    /// The leader has not renewed its lease in time.
    #[default]
    LeaseExpired,
    /// The leader has written an empty holder, as it may when it is stopped.
    LeaseReleased,
    /// The lease has another holder, and fctl did not see it run out.
    LeaseTaken,
    /// The lease or its ConfigMap was deleted, or the lease cannot be read.
    LeaseMissing,
    /// The leader still has its lease, but publishes no address.
    AddressRemoved,
}

impl LeaseLoss {
    pub const fn text(self) -> &'static str {
        match self {
            Self::LeaseExpired => "its lease expired",
            Self::LeaseReleased => "it gave its lease back",
            Self::LeaseTaken => "its lease went to another holder",
            Self::LeaseMissing => "its lease was deleted or damaged",
            Self::AddressRemoved => "its address was removed",
        }
    }
}

/// The last leader that has published an address.
#[derive(Debug)]
struct LastLeader {
    holder: String,
    /// The id that Flink publishes with the address. Each election makes a new one.
    election_id: String,
    /// `None` if fctl may have missed a renewal.
    renewed_ms: Option<i64>,
    is_lost: bool,
}

/// Follows the lease of one component.
#[derive(Debug, Default)]
pub struct LeaseWatch {
    leader: Option<LastLeader>,
    /// Why the last lost leader was lost.
    pub loss: LeaseLoss,
    /// The milliseconds from its last renewal until the next leader had the lease. `None` unless the
    /// lease expired.
    pub unrenewed_ms: Option<i64>,
}

impl LeaseWatch {
    /// Takes the lease, and the id beside the published address.
    pub fn update(&mut self, lease: Option<&Lease>, election_id: Option<&str>) {
        let record = lease.and_then(|lease| lease.record.as_ref());
        let held = lease.and_then(Lease::held);

        if let Some(leader) = self.leader.as_mut().filter(|leader| !leader.is_lost) {
            if let Some(own) = record.filter(|record| record.holder == leader.holder) {
                leader.renewed_ms = Some(own.renewed_ms);
            }
            let loss = match held {
                Some(held) if held.holder == leader.holder => {
                    election_id.is_none().then_some(LeaseLoss::AddressRemoved)
                }
                _ => Some(leader.loss(record)),
            };
            if let Some(loss) = loss {
                (self.loss, self.unrenewed_ms, leader.is_lost) = (loss, None, true);
            }
        }

        let Some((held, id)) = held.zip(election_id) else {
            return;
        };
        if self.is_left_behind(held, id) {
            return;
        }
        let has_expired = self.loss == LeaseLoss::LeaseExpired;
        if let Some(expired) = self
            .leader
            .as_ref()
            .filter(|last| last.is_lost && has_expired)
        {
            self.unrenewed_ms = expired.unrenewed_ms(held);
        }
        self.leader = Some(LastLeader {
            holder: held.holder.clone(),
            election_id: id.to_owned(),
            renewed_ms: Some(held.renewed_ms),
            is_lost: false,
        });
    }

    /// True if no address is published, or only that of an earlier leader.
    pub fn has_no_leader(&self) -> bool {
        self.leader.as_ref().is_none_or(|leader| leader.is_lost)
    }

    /// The API server does not respond, so the leader may renew its lease unseen.
    pub fn interrupt(&mut self) {
        if let Some(leader) = self.leader.as_mut().filter(|leader| !leader.is_lost) {
            leader.renewed_ms = None;
        }
    }

    /// True for the address of the last leader. It stays until a new holder has replaced it.
    fn is_left_behind(&self, held: &LeaseRecord, election_id: &str) -> bool {
        let leader = self.leader.as_ref();
        leader.is_some_and(|last| last.holder != held.holder && last.election_id == election_id)
    }
}

impl LastLeader {
    /// Why this leader does not hold the lease that now has this record.
    fn loss(&self, record: Option<&LeaseRecord>) -> LeaseLoss {
        let Some(record) = record else {
            return LeaseLoss::LeaseMissing;
        };
        let has_run_out = self.unrenewed_ms(record) >= Some(record.duration_ms);

        if record.holder.is_empty() {
            LeaseLoss::LeaseReleased
        } else if record.holder == self.holder || has_run_out {
            LeaseLoss::LeaseExpired
        } else {
            LeaseLoss::LeaseTaken
        }
    }

    /// The milliseconds from the last renewal of this leader to the beginning of the `next` lease.
    fn unrenewed_ms(&self, next: &LeaseRecord) -> Option<i64> {
        let renewed_ms = self.renewed_ms?;
        // A leader that renews its own expired lease does not acquire it again.
        let times = [next.acquired_ms, next.renewed_ms];
        let next_ms = times.into_iter().find(|ms| *ms > renewed_ms)?;
        Some(next_ms.saturating_sub(renewed_ms))
    }
}
