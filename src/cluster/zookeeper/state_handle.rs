//! What Flink stores in the znodes of pointers and checkpoint counters.

pub use super::leader_info::LeaderInfo;
use super::packed::data::Data;
use crate::cluster::java::graph::{DecodeFailure, Graph, ItemId};
use crate::cluster::java::utf8::modified_utf8;

/// The class around a pointer in a ConfigMap.
pub const WRAPPER_CLASS: &[u8] = b"org.apache.flink.kubernetes.highavailability.KubernetesStateHandleStore$StateHandleWithDeleteMarker";

/// Where the state is to which a pointer leads (the handle inside of a
/// `RetrievableStreamStateHandle`).
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum StateHandle {
    /// A file (`FileStateHandle`).
    File {
        /// The URI as Flink wrote it, percent-encoded: `hdfs:/x` or `hdfs://host/x`.
        path: String,
        /// In bytes.
        size: i64,
    },
    /// A file relative to the checkpoint directory (`RelativeFileStateHandle`).
    RelativeFile {
        /// The absolute path.
        path: String,
        /// The part below the checkpoint directory.
        relative: String,
        /// In bytes.
        size: i64,
    },
    /// The state itself is in the znode (`ByteStreamStateHandle`).
    Inline {
        name: String,
        /// In bytes.
        size: usize,
    },
    /// A class of state handles that fctl does not know.
    Unknown { class: String },
}

impl StateHandle {
    /// Decodes the data of a znode, as [`decode`](Self::decode) does, but faster: for a pointer of
    /// the usual form, the Java stream is not read.
    ///
    /// # Errors
    /// Where the bytes differ from a state handle, and how.
    pub fn from_data(data: &Data) -> Result<Self, DecodeFailure> {
        match data.file() {
            Some((path, size)) => Ok(Self::File { path, size }),
            None => Self::decode(&data.bytes()),
        }
    }

    /// Decodes the data of a znode.
    ///
    /// # Errors
    /// Where the bytes differ from a state handle, and how.
    pub fn decode(bytes: &[u8]) -> Result<Self, DecodeFailure> {
        let unexpected = |what: &str| DecodeFailure {
            offset: 4,
            what: what.to_owned(),
            certain: true,
        };

        let graph = Graph::read(bytes)?;
        let outermost = graph
            .top()
            .ok_or_else(|| unexpected("expected an object"))?;
        // From Flink 1.15 on, a pointer in a ConfigMap has a wrapper.
        let is_wrapped = graph.class_name(outermost) == Some(WRAPPER_CLASS);
        let inner = graph.reference(outermost, "inner").filter(|_| is_wrapped);
        let top = inner.unwrap_or(outermost);
        let outer_class = b"org.apache.flink.runtime.state.RetrievableStreamStateHandle";
        if graph.class_name(top) != Some(outer_class) {
            return Err(unexpected("expected a RetrievableStreamStateHandle"));
        }

        let wrapped = graph.reference(top, "wrappedStreamStateHandle");
        wrapped
            .and_then(|id| Self::decode_wrapped(&graph, id))
            .ok_or_else(|| unexpected("expected a state handle with its fields"))
    }

    fn decode_wrapped(graph: &Graph<'_>, id: ItemId) -> Option<Self> {
        let class = modified_utf8(graph.class_name(id)?)?;
        match class.rsplit('.').next().unwrap_or(&class) {
            "FileStateHandle" | "RelativeFileStateHandle" => {
                let uri = graph.reference(graph.reference(id, "filePath")?, "uri")?;
                let path = graph.text(uri, "string")?;
                let size = graph.int(id, "stateSize")?;
                Some(match graph.text(id, "relativePath") {
                    Some(relative) => Self::RelativeFile {
                        path,
                        relative,
                        size,
                    },
                    None => Self::File { path, size },
                })
            }
            "ByteStreamStateHandle" => Some(Self::Inline {
                name: graph.text(id, "handleName")?,
                size: graph.bytes(graph.reference(id, "data")?)?.len(),
            }),
            _ => Some(Self::Unknown { class }),
        }
    }

    /// The path, if the state is in a file.
    pub fn path(&self) -> Option<&str> {
        match self {
            Self::File { path, .. } | Self::RelativeFile { path, .. } => Some(path),
            Self::Inline { .. } | Self::Unknown { .. } => None,
        }
    }
}

/// Reads a checkpoint counter (`SharedCount`): the next checkpoint id in four bytes.
pub fn counter(bytes: &[u8]) -> Option<i32> {
    <[u8; 4]>::try_from(bytes).ok().map(i32::from_be_bytes)
}
