//! Decides which arguments of a job a report hides. A job can take a password behind any flag.

use super::object::spec_of;
use crate::config::secrets::is_flag_name;
use crate::config::source::Span;
use crate::config::yaml::document::{Part, documents};

/// The places of the texts in `spec.job.args` of the operator's objects, except for the flags.
pub fn argument_secrets(text: &str) -> Vec<Span> {
    let mut places = Vec::new();
    if !text.contains("flink.apache.org/") || !text.contains("args") {
        return places;
    }

    for document in documents(text).filter_map(|(_, document)| document.ok()) {
        if let Some(list) = document.root().and_then(argument_list) {
            // People also write all arguments as one text.
            let arguments = list.items().chain([list]);
            places.extend(
                arguments
                    .filter(|argument| may_be_secret(*argument))
                    .map(Part::span),
            );
        }
    }
    places
}

fn argument_list(object: Part<'_>) -> Option<Part<'_>> {
    spec_of(object.get("kind")?.text()?, object)?.at(&["job", "args"])
}

/// A number without quotes stays visible, because KY009 reports it.
fn may_be_secret(argument: Part<'_>) -> bool {
    argument.text().is_some_and(|text| !is_flag_name(text)) && !argument.is_typed()
}
