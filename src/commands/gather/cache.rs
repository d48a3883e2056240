//! Remembers what fctl has read about a directory, for the other files of a search.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, OnceLock, PoisonError};

/// How many directories are remembered. A search never returns to most of them.
const MOST_KNOWN: usize = 500;

/// Values that are made once for all threads.
pub(crate) struct Cache<K, V>(Mutex<BTreeMap<K, Arc<OnceLock<Arc<V>>>>>);

impl<K: Ord, V> Cache<K, V> {
    pub(crate) const fn new() -> Self {
        Self(Mutex::new(BTreeMap::new()))
    }

    /// Other threads that need the same value wait for it. Those that need another one do not.
    pub(crate) fn get(&self, key: K, make: impl FnOnce() -> V) -> Arc<V> {
        let slot = {
            let mut known = self.0.lock().unwrap_or_else(PoisonError::into_inner);
            if known.len() >= MOST_KNOWN {
                known.clear();
            }
            known.entry(key).or_default().clone()
        };
        slot.get_or_init(|| Arc::new(make())).clone()
    }
}
