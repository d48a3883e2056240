//! What helmfile and Helm read beside the values: the releases of a helmfile, and the templates of a
//! chart.
//!
//! Not here: how values are merged, which is in `config/yaml/merge.rs`.

pub mod chart;
pub mod chart_pods;
pub mod chart_sketch;
pub mod helmfile;
pub mod template_lines;
pub mod template_outline;
