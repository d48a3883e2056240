//! Renders the templates of a chart as Helm does, and remembers where each part of the result was
//! written.
//!
//! fctl knows the language of Go's templates and the functions that charts usually call. A template
//! that needs more is not rendered.
//!
//! Not here: reading the files of a chart, which is in `commands/gather/rendered_chart.rs`.

mod functions;
mod interpreter;
mod known_contexts;
mod refusal;
mod release;
mod syntax;
mod text_functions;
mod to_yaml;
mod value;

pub use refusal::ChartRefusal;
pub use release::{
    ChartFiles, OUTER_CHART, OUTER_VALUES, RELEASE_VALUES, RenderedChart, RenderedTemplate,
};
pub use value::UNKNOWN_VALUE;
