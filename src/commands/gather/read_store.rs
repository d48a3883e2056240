//! Reads the files below `high-availability.storageDir`.

use super::cluster::{self, Reading};
use super::storage_options::StorageOptions;
use super::{ClusterAccess, Context};
use crate::advice::Advice;
use crate::cluster::storage::location::{FileSystem, PathDefaults};
use crate::cluster::storage::{PointerRef, StorePlace, StoreReading, pointers};
use crate::commands::host::Host;
use crate::error::Error;
use crate::flink::s3::S3Settings;
use crate::io::storage::{self, ReadOptions, ReadProgress, Stores};
use crate::io::{Runtimes, Spinner, Stopped};
use std::sync::Arc;

/// The pointers of a cluster. They are shared, not copied, because there can be a hundred thousand.
pub(crate) type Pointers = Arc<Vec<PointerRef>>;

pub(super) fn pointers_of(reading: &Reading, defaults: &PathDefaults) -> Vec<PointerRef> {
    let live = &reading.live;
    pointers::collect(&reading.cluster, &live.tree, &live.place.names, defaults)
}

/// Lists the files below `high-availability.storageDir`, and checks the file of each pointer of
/// `reading`.
pub(crate) fn read_store(
    access: &ClusterAccess,
    options: StorageOptions,
    reading: Option<&Reading>,
    host: &mut Host<'_>,
) -> Result<(StoreReading, Pointers), Error> {
    let context = match reading {
        Some(reading) => &reading.context,
        None => access.storage()?,
    };
    context.check_storage_allowed()?;
    let hadoop = storage::hadoop_conf(access.hadoop_conf.as_deref(), &context.config, host.env)?;
    let s3 = S3Settings::resolve(&context.config, &hadoop, host.env);
    let place = locate_store(context, hadoop.default_authority())?;
    let root = place.root.to_string();
    let unreadable = format!("the storage {root} cannot be read");
    storage::log_in(&place.root.fs, &hadoop).map_err(|failure| failure.during(&unreadable))?;
    let pointers = reading.map_or_else(Vec::new, |r| pointers_of(r, &place.defaults));
    let pointers = Arc::new(pointers);

    let wanted = ReadOptions {
        pointers: Arc::clone(&pointers),
        deep: options.is_deep,
        read_all_checkpoints: options.opens_all,
        siblings: access.kubernetes.is_none(),
    };
    let (timeout, now_ms) = (access.timeout, (host.now)());
    let spinner = Spinner::new(&format!("reading {root}"));
    let progress = ReadProgress::default();
    let shown_progress = progress.clone();

    // Each request has its own deadline, and may be repeated on the other NameNode.
    let deadline = timeout * 6;
    let answer = Runtimes::new()?.follow(
        deadline,
        || shown_progress.count(),
        |count| spinner.show(count),
        async move {
            let stores = Stores::new(hadoop, s3);
            storage::read_store(stores, place, wanted, timeout, now_ms, progress).await
        },
    );
    drop(spinner);

    let reason = match answer {
        Ok(Ok(store)) if is_disk_of_a_pod(access, &store) => {
            "the directory on this machine has no file of the cluster; it is probably a volume of the pods".to_owned()
        }
        Ok(Ok(mut store)) => {
            if let Some(reading) = reading {
                mark_known_clusters(&mut store, access, &reading.context);
            }
            return Ok((store, pointers));
        }
        Ok(Err(reason)) => reason,
        Err(Stopped::Deadline) => format!("no answer within {} s", deadline.as_secs_f64()),
        Err(Stopped::Lost) => "fctl stopped reading without a result".to_owned(),
    };

    let from = &context.from;
    Err(Error::Unreachable {
        message: unreadable,
        details: vec![reason],
        help: Advice::run(
            format!("check high-availability.storageDir in {from}; to check the pointers alone"),
            "fctl recovery check --only zookeeper",
        ),
    })
}

/// True if a cluster on Kubernetes names a local directory such as `/tmp`, which this machine has
/// only by chance. Its files would all seem to be missing.
fn is_disk_of_a_pod(access: &ClusterAccess, store: &StoreReading) -> bool {
    access.is_storage_guessed() && store.place.cluster.fs.scheme == "file" && store.files.is_empty()
}

/// Marks the other directories below storageDir for which ZooKeeper knows a cluster with the same
/// name.
fn mark_known_clusters(store: &mut StoreReading, access: &ClusterAccess, context: &Context) {
    if store.siblings.is_empty() {
        return;
    }
    let names = cluster::root_children(context, access).ok();
    for sibling in &mut store.siblings {
        sibling.known = names.as_ref().map(|names| names.contains(&sibling.name));
    }
}

fn locate_store(context: &Context, hdfs_authority: Option<String>) -> Result<StorePlace, Error> {
    let defaults = path_defaults(context, hdfs_authority);
    let from = context.from.clone();
    StorePlace::resolve(&context.config, &context.settings, defaults, from)
        .map_err(|(message, help)| Error::usage(message, help))
}

/// What completes a path: Flink's `fs.default-scheme`, Hadoop's `fs.defaultFS`.
pub(super) fn path_defaults(context: &Context, hdfs_authority: Option<String>) -> PathDefaults {
    let scheme = context.config.get("fs.default-scheme").map(|e| e.text());
    let file_system = scheme.and_then(|text| {
        let (scheme, rest) = text.split_once(':')?;
        let authority = rest
            .trim_start_matches("//")
            .split('/')
            .next()
            .unwrap_or("");
        Some(FileSystem::new(scheme, authority))
    });

    PathDefaults {
        file_system,
        hdfs_authority,
    }
}
