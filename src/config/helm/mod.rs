//! What helmfile and Helm read beside the values: the releases of a helmfile, and the templates of a
//! chart.
//!
//! Not here: how values are merged, which is in `config/yaml/merge.rs`.

pub mod chart;
pub mod chart_pods;
pub mod environment;
pub mod helmfile;
pub mod inline_values;
pub mod other_values;
pub mod render;
pub mod template_lines;
pub mod template_outline;
