//! Finds services of a compose file that wait for each other.

use super::compose_fault::Refusal;
use crate::config::source::Span;
use crate::config::yaml::document::Part;
use std::collections::{HashMap, HashSet};

/// Each service, with the entries of its `depends_on`.
type Dependencies<'a> = HashMap<&'a str, &'a [Part<'a>]>;

/// The first entry of a `depends_on` that leads back to its own service.
pub(super) fn dependency_cycle(services: &[(&str, Vec<Part<'_>>)]) -> Option<(Refusal, Span)> {
    let dependencies: Dependencies<'_> = services
        .iter()
        .map(|(name, entries)| (*name, entries.as_slice()))
        .collect();

    services.iter().find_map(|(name, entries)| {
        let mut visited = HashSet::new();
        let mut entries = entries.iter();
        let entry = entries.find(|entry| leads_to(**entry, name, &dependencies, &mut visited))?;
        let service = (*name).to_owned();
        Some((Refusal::Cycle { service }, entry.span()))
    })
}

/// `visited` are the services that are known not to lead to the goal.
fn leads_to<'a>(
    start: Part<'a>,
    goal: &str,
    dependencies: &Dependencies<'a>,
    visited: &mut HashSet<&'a str>,
) -> bool {
    let mut open: Vec<&str> = start.text().into_iter().collect();
    while let Some(name) = open.pop() {
        if name == goal {
            return true;
        }
        if visited.insert(name) {
            let entries = dependencies.get(name).copied().unwrap_or_default().iter();
            open.extend(entries.filter_map(|entry| entry.text()));
        }
    }
    false
}
