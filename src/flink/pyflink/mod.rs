//! Finds the mistakes in a job for PyFlink that PyFlink itself rejects when the job runs.
//!
//! Not here: whether a container has Python and the jars of the job, which `commands::gather`
//! checks.

mod calls;
mod chain;
mod durations;
mod event_time;
mod imports;
mod methods;
mod names;
mod options;
mod script;
mod signatures;
mod tokens;
mod wrong_calls;

use super::Version;
use crate::config::Span;
use crate::config::manifest::PythonFault;
pub(super) use options::set_options;
use script::Script;
pub(super) use tokens::possible_secrets;

/// An import must fail in all `versions`. These are empty for a version that fctl does not know.
pub(super) fn find_faults(text: &str, versions: &[Version]) -> Vec<(Span, PythonFault)> {
    let script = Script::read(text);
    let mut faults = imports::failing_imports(&script, versions);
    faults.extend(calls::failing_calls(&script));
    faults.extend(methods::failing_methods(&script));
    faults.extend(methods::timers_without_result(&script, versions));
    faults.extend(durations::wrong_durations(&script));
    faults.extend(event_time::event_time_faults(&script, versions));
    faults.extend(wrong_calls::wrong_calls(&script, versions));

    let first_import = script.statements_with("pyflink").next();
    let place = first_import
        .map(|statement| statement.tokens[0].place())
        .unwrap_or_default();
    if versions.is_empty() {
        faults.push((place, PythonFault::UnknownVersion));
    }
    if script.is_cut.get() {
        faults.push((place, PythonFault::TooLong));
    }

    faults.sort_by_key(|(place, _)| *place);
    faults
}

/// The places between the quotes of each string. Docstrings are left out, and so are strings with
/// escaped quotes.
pub(super) fn string_contents(text: &str) -> Vec<Span> {
    let script = Script::read(text);
    // A docstring can have a prefix such as `r`.
    let code = script
        .statements
        .iter()
        .filter(|statement| statement.tokens.len() > 2 || statement.word(0) == "return");
    let tokens = code
        .flat_map(|statement| &statement.tokens)
        .filter(|token| !token.text.contains("\\'"));
    tokens.filter_map(tokens::PythonToken::content).collect()
}
