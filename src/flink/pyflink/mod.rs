//! Finds the mistakes in a job for PyFlink that PyFlink itself rejects when the job runs.
//!
//! Not here: whether a container has Python and the jars of the job, which `commands::gather`
//! checks.

mod calls;
mod imports;
mod methods;
mod names;
mod script;
mod tokens;

use super::Version;
use crate::config::Span;
use crate::config::manifest::PythonFault;
use script::Script;
pub use tokens::possible_secrets;

/// True for a Python file that uses PyFlink.
pub fn is_job(name: &str, text: &[u8]) -> bool {
    let has = |words: &[u8]| memchr::memmem::find(text, words).is_some();
    name.ends_with(".py") && (has(b"from pyflink") || has(b"import pyflink"))
}

#[derive(Debug)]
pub struct CheckedScript {
    /// In the order of the text.
    pub faults: Vec<(Span, PythonFault)>,
    /// What was not checked, and why.
    pub gap: Option<&'static str>,
}

/// An import must fail in all `versions`. These are empty for a version that fctl does not know.
pub fn check_script(text: &str, versions: &[Version]) -> CheckedScript {
    let script = Script::read(text);
    let mut faults = imports::failing_imports(&script, versions);
    faults.extend(calls::failing_calls(&script));
    faults.extend(methods::failing_methods(&script));
    faults.sort_by_key(|(place, _)| *place);

    let gap = match (versions.is_empty(), script.is_cut.get()) {
        (true, true) => {
            Some("checked only in part: too long, and for a PyFlink that fctl does not know")
        }
        (true, false) => Some("imports not checked: fctl does not know this version of PyFlink"),
        (false, true) => Some("checked only in part: it exceeds a limit in fctl explain MA032"),
        (false, false) => None,
    };
    CheckedScript { faults, gap }
}
