//! Flink on Kubernetes, against an imitation of the API server.

mod client;
pub(crate) mod server;
