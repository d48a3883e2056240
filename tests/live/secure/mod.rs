//! Secured clusters: fctl logs in with what Flink is configured with.
//!
//! `tests/run secure` runs all of these tests. CI skips those whose name starts with `every_`.

pub(crate) mod certificates;
pub(crate) mod kdc;
