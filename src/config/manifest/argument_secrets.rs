//! Decides which arguments of a job a report hides. A job can take a password behind any flag.

use super::object::spec_of;
use crate::config::secrets::{has_unusual_digits, is_flag_name};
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
            let mut follows_flag = false;
            for argument in list.items().chain([list]) {
                if may_be_secret(argument)
                    || follows_flag && flag_of(argument).is_some_and(has_unusual_digits)
                {
                    places.push(argument.span());
                }
                follows_flag = flag_of(argument).is_some();
            }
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

fn flag_of(argument: Part<'_>) -> Option<&str> {
    argument.text().filter(|text| is_flag_name(text))
}
