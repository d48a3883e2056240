//! Finds the mistakes in a job for PyFlink that PyFlink itself rejects when the job runs.
//!
//! Not here: whether a container has Python and the jars of the job, which `commands::gather`
//! checks.

mod calls;
mod durations;
mod imports;
mod methods;
mod names;
mod script;
mod tokens;

use super::Version;
use crate::config::Span;
use crate::config::manifest::PythonFault;
use script::Script;
pub(super) use tokens::possible_secrets;

#[derive(Default)]
pub(super) struct CheckedScript {
    /// In the order of the text.
    pub(super) faults: Vec<(Span, PythonFault)>,
    /// True if a limit has kept a part of the file from being checked.
    pub(super) is_cut: bool,
}

/// An import must fail in all `versions`. These are empty for a version that fctl does not know.
pub(super) fn check_script(text: &str, versions: &[Version]) -> CheckedScript {
    let script = Script::read(text);
    let mut faults = imports::failing_imports(&script, versions);
    faults.extend(calls::failing_calls(&script));
    faults.extend(methods::failing_methods(&script));
    faults.extend(durations::wrong_durations(&script));
    faults.sort_by_key(|(place, _)| *place);
    CheckedScript {
        faults,
        is_cut: script.is_cut.get(),
    }
}

/// The places between the quotes of each string. Docstrings are left out, and so are strings with escaped quotes.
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
