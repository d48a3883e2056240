//! Reads the output of `kubectl get ... -o json` for `--from`.

use crate::cluster::kubernetes::objects::KubernetesObjects;
use crate::commands::host::Host;
use crate::config::decode::decode_text;
use crate::error::Error;
use crate::io;
use std::io::Read as _;
use std::path::Path;
use std::time::UNIX_EPOCH;

/// The command whose output `--from -` reads.
pub(crate) const KUBECTL_COMMAND: &str = "kubectl get configmaps -o json";

/// The objects in a file or, for `-`, in standard input. `None` for a file of another kind: that is
/// read as a recorded cluster.
///
/// The output does not say when it was printed. That is taken to be now for standard input, and the
/// time of its last change for a file.
pub(crate) fn read(file: &str, host: &mut Host<'_>) -> Result<Option<KubernetesObjects>, Error> {
    let (name, bytes, at_ms) = if file == "-" {
        let bytes = io::read_stdin(host.stdin, "<stdin>")?;
        ("<stdin>", bytes, (host.now)())
    } else if let Some(modified_ms) = printed_at_ms(Path::new(file)) {
        (file, io::read_file(Path::new(file))?, modified_ms)
    } else {
        return Ok(None);
    };

    let text = decode_text(&bytes).text;
    let objects = if text.trim().is_empty() {
        Err("it is empty; kubectl may have failed".to_owned())
    } else {
        KubernetesObjects::of_kubectl(&text, at_ms)
    };
    let help = format!(
        "give it the output of {KUBECTL_COMMAND}; name a recorded cluster with --from FILE"
    );
    objects
        .map(Some)
        .map_err(|reason| Error::path(name, reason, help))
}

/// A command that prints these objects again, for example
/// `kubectl get configmaps,flinkdeployments -A -o json`.
pub(crate) fn command_text(objects: &KubernetesObjects) -> String {
    let mut wanted = "configmaps".to_owned();
    if objects.deployments_unknown.is_none() {
        wanted += ",flinkdeployments";
    }
    if !objects.state_snapshots.is_empty() {
        wanted += ",flinkstatesnapshots";
    }

    let clusters = objects.clusters();
    let (first, last) = (clusters.first(), clusters.last());
    if first.map(|name| &name.namespace) != last.map(|name| &name.namespace) {
        wanted += " -A";
    }
    format!("kubectl get {wanted} -o json")
}

/// When a file was written, if it begins like the output of `kubectl`.
fn printed_at_ms(path: &Path) -> Option<i64> {
    let metadata = path.metadata().ok().filter(std::fs::Metadata::is_file)?;
    let mut start = Vec::new();
    let file = std::fs::File::open(path).ok()?;
    file.take(256).read_to_end(&mut start).ok()?;

    let start = decode_text(&start).text;
    if !start.contains("apiVersion") || start.contains("fctl.snapshot/") {
        return None;
    }
    let since_1970 = metadata.modified().ok()?.duration_since(UNIX_EPOCH).ok()?;
    i64::try_from(since_1970.as_millis()).ok()
}
