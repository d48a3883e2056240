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

/// The faults of a job, in the order of the text. An import must fail in all `versions`. Without a
/// version, imports are not checked.
pub fn find_faults(text: &str, versions: &[Version]) -> Vec<(Span, PythonFault)> {
    let script = Script::read(text);
    let mut faults = imports::failing_imports(&script, versions);
    faults.extend(calls::failing_calls(&script));
    faults.extend(methods::failing_methods(&script));
    faults.sort_by_key(|(place, _)| *place);
    faults
}
