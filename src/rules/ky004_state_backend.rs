//! KY004 for options that the configured state backend and checkpoint storage read for each job.

use super::cp009_split_directory::scheme_in;
use super::ky004_texts::is_class_name;
use super::{Findings, Subject};
use crate::config::{Entry, java, value};
use crate::flink::catalogue::{Spec, Type};
use crate::flink::options::STATE_BACKEND;
use crate::flink::removed_values::{
    CheckpointStorage, configured_storage, is_own_storage, writes_files,
};
use crate::flink::{Version, convert};
use crate::report::Severity;

/// The TaskManager reads this option when a job uses its shared cache.
const READ_LATER: &str = ".memory.fixed-per-tm";

/// `EmbeddedRocksDBStateBackend` and `ForStStateBackend` read these besides their own options.
const INCREMENTAL: [&str; 2] = [
    "execution.checkpointing.incremental",
    "state.backend.incremental",
];

/// Read for checkpoints in files: `FileSystemCheckpointStorage.createFromConfig`.
const FILE_STORAGE: [&str; 6] = [
    "execution.checkpointing.data-inline-threshold",
    "execution.checkpointing.write-buffer-size",
    "state.backend.fs.memory-threshold",
    "state.backend.fs.write-buffer-size",
    "state.storage.fs.memory-threshold",
    "state.storage.fs.write-buffer-size",
];

/// True if the configured state backend or checkpoint storage reads the option for each job.
pub(super) fn is_read_for_each_job(key: &str, subject: &Subject<'_>) -> bool {
    if FILE_STORAGE.contains(&key) {
        return has_checkpoints_in_files(subject);
    }

    let Some(prefix) = prefix_of(&backend_name(subject)) else {
        return false;
    };
    key.starts_with(prefix) && !key.ends_with(READ_LATER) || INCREMENTAL.contains(&key)
}

/// True if the configuration makes each job write its checkpoints to files.
fn has_checkpoints_in_files(subject: &Subject<'_>) -> bool {
    let version = subject.version();
    let backend = subject.set(STATE_BACKEND).map(Entry::text);
    if let Some(backend) = backend.filter(|backend| is_own_storage(backend, version)) {
        return writes_files(&backend, version);
    }

    // Up to 1.12, the state backend is the storage.
    let has_files = version > Version::V1_12
        || ["filesystem", "rocksdb"].contains(&backend_name(subject).as_str());
    has_files && configured_storage(subject.config, version) == Some(CheckpointStorage::Files)
}

/// How the names of Flink's own factory classes end, and the state backends that they create.
const FACTORIES: [(&str, &str); 3] = [
    ("RocksDBStateBackendFactory", "rocksdb"),
    (".ForStStateBackendFactory", "forst"),
    (".FsStateBackendFactory", "filesystem"),
];

/// The configured state backend in small letters. Empty if each job chooses its own.
fn backend_name(subject: &Subject<'_>) -> String {
    let text = subject
        .set(STATE_BACKEND)
        .map(Entry::text)
        .unwrap_or_default();
    let mut factories = FACTORIES.iter();
    let factory =
        factories.find(|(end, _)| text.starts_with("org.apache.flink.") && text.ends_with(end));
    factory.map_or_else(|| text.to_lowercase(), |(_, name)| (*name).to_owned())
}

/// The beginning of the keys of a state backend that has files of its own.
fn prefix_of(backend: &str) -> Option<&'static str> {
    match backend {
        "rocksdb" => Some("state.backend.rocksdb."),
        "forst" => Some("state.backend.forst."),
        _ => None,
    }
}

/// `PredefinedOptions`. Its names are case-sensitive.
const PREDEFINED: [&str; 4] = [
    "DEFAULT",
    "SPINNING_DISK_OPTIMIZED",
    "SPINNING_DISK_OPTIMIZED_HIGH_MEM",
    "FLASH_SSD_OPTIMIZED",
];

/// Numbers and sizes that must be above 0: `RocksDBConfigurableOptions.checkArgumentValid`, and the
/// same of ForSt.
const ABOVE_ZERO: [&str; 10] = [
    "block.blocksize",
    "block.cache-size",
    "block.metadata-blocksize",
    "compaction.level.max-size-level-base",
    "compaction.level.target-file-size-base",
    "log.file-num",
    "thread.num",
    "writebuffer.count",
    "writebuffer.number-to-merge",
    "writebuffer.size",
];

/// Why a state backend does not accept a text or a number that has the right type.
pub(super) fn refused_by_backend(opt: &Spec, text: &str) -> Option<String> {
    let own_key = ["state.backend.rocksdb.", "state.backend.forst."]
        .iter()
        .find_map(|prefix| opt.key.strip_prefix(prefix))?;
    match own_key {
        "localdir" | "local-dir" => relative_directory(text)
            .map(|directory| format!("`{directory}` is not an absolute path on Linux")),
        "log.dir" => (!text.starts_with('/')).then(|| "not an absolute path on Linux".to_owned()),
        "predefined-options" => (!PREDEFINED.contains(&text))
            .then(|| format!("not one of {} (in capital letters)", PREDEFINED.join(", "))),
        "options-factory" => (!is_class_name(text)).then(|| "not the name of a class".to_owned()),
        "restore-overlap-fraction-threshold" => {
            let fraction = java::parse_double(text)?;
            (!(0.0..=1.0).contains(&fraction)).then(|| "not between 0 and 1".to_owned())
        }
        _ if ABOVE_ZERO.contains(&own_key) => {
            let number = if opt.kind == Type::MemorySize {
                value::parse_memory(text).ok()?
            } else {
                text.trim().parse().ok()?
            };
            (number <= 0).then(|| "must be above 0".to_owned())
        }
        _ => None,
    }
}

/// The first relative path in a list of local directories. Flink splits the list at each comma and
/// colon, and keeps spaces. `None` for a list with a URI, which rule CP009 reports.
fn relative_directory(directories: &str) -> Option<&str> {
    if scheme_in(directories).is_some() {
        return None;
    }
    let list = directories.trim_end_matches([',', ':']);
    list.split([',', ':']).find(|path| !path.starts_with('/'))
}

/// Reports two fractions that leave no room in the cache of RocksDB or ForSt.
///
/// `RocksDBMemoryConfiguration.validate` refuses them for each job, even if the memory is not
/// managed by Flink.
pub(super) fn check_cache_ratios(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    let [write_option, cache_option] = match backend_name(subject).as_str() {
        "rocksdb" => [
            "state.backend.rocksdb.memory.write-buffer-ratio",
            "state.backend.rocksdb.memory.high-prio-pool-ratio",
        ],
        "forst" => [
            "state.backend.forst.memory.write-buffer-ratio",
            "state.backend.forst.memory.high-prio-pool-ratio",
        ],
        _ => return,
    };
    let write_entry = subject.found(write_option);
    let cache_entry = subject.found(cache_option);
    let Some(entry) = write_entry.or(cache_entry) else {
        return;
    };
    let (Some(write_ratio), Some(cache_ratio)) = (ratio(write_entry, 0.5), ratio(cache_entry, 0.1))
    else {
        return;
    };

    // The write buffers take this part of the cache. Indexes and filters take `cache_ratio`.
    let write_part = 2.0 * write_ratio / (3.0 - write_ratio);
    if write_part + cache_ratio < 1.0 {
        return;
    }

    let message = format!(
        "`{write_option}` ({write_ratio}) and `{cache_option}` ({cache_ratio}) do not fit into one cache: job submission fails"
    );
    findings
        .value(Severity::Error, entry, message)
        .help("use smaller fractions; the defaults are 0.5 and 0.1");
}

/// `None` if the value is not a number, which another finding reports.
fn ratio(entry: Option<&Entry>, default: f64) -> Option<f64> {
    entry.map_or(Some(default), |entry| convert::double(&entry.raw).ok())
}
