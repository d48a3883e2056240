//! Reads the FlinkStateSnapshots of a namespace.

use super::source::KubernetesAccess;
use crate::cluster::kubernetes::state_snapshot::StateSnapshot;
use crate::io::Runtimes;
use crate::io::kubernetes::{ApiFailureKind, Resource};
use std::time::Duration;

/// The completed ones. The error says why they are not known.
pub(crate) fn read(
    access: &KubernetesAccess,
    timeout: Duration,
) -> Result<Vec<StateSnapshot>, String> {
    let runtimes = Runtimes::new().map_err(|error| error.to_string())?;
    let Some(api) = access.api.clone() else {
        let printed = access.objects(&runtimes, timeout);
        return Ok(printed
            .map_err(|error| error.to_string())?
            .state_snapshots
            .clone());
    };

    let namespace = access.name.namespace.clone();
    let request = async move {
        api.list(Resource::FlinkStateSnapshots, Some(&namespace), None)
            .await
    };
    match runtimes.run(timeout * 4, request) {
        Ok(Ok(listed)) => {
            let items = listed.items.iter();
            let objects = items.filter_map(|item| serde_json::from_str(item.get()).ok());
            Ok(objects
                .filter_map(|object| StateSnapshot::read(&object))
                .collect())
        }
        // The operator is older than 1.10.
        Ok(Err(failure)) if failure.kind == ApiFailureKind::NotFound => Ok(Vec::new()),
        Ok(Err(failure)) => Err(failure.message),
        Err(_) => Err("no answer within the time limit".to_owned()),
    }
}
