//! Finds the options that a job gives to a configuration of PyFlink.

use super::chain::{Call, method_calls};
use super::script::Script;
use super::tokens::PythonToken;
use crate::flink::job_options::JobOption;

/// The name of a configuration is among so many tokens in front of its method: `get_config()`.
const RECEIVER_TOKENS: usize = 3;

/// The calls such as `config.set_string("pipeline.name", name)`.
pub(in crate::flink) fn set_options(text: &str) -> Vec<JobOption<'_>> {
    let script = Script::read(text);
    let is_setter = |name: &str| {
        [
            "set",
            "set_boolean",
            "set_float",
            "set_integer",
            "set_string",
        ]
        .contains(&name)
    };

    let calls = method_calls(&script, is_setter).filter(is_for_configuration);
    let options = calls.filter_map(|call| {
        let [[key], value] = call.arguments[..] else {
            return None;
        };
        let literal = |token: &PythonToken<'_>| {
            let content = token.content()?;
            text.get(content.start..content.end)
        };

        let value = match value {
            [token] => literal(token),
            _ => None,
        };
        JobOption::new(literal(key)?, value, key.place())
    });
    options.collect()
}

/// Clients of Redis and many other objects have `set`, too.
fn is_for_configuration(call: &Call<'_>) -> bool {
    let mut near = call.receiver.tokens.iter().rev().take(RECEIVER_TOKENS);
    call.method.text != "set"
        || near.any(|token| {
            let name = token.text.to_lowercase();
            name.contains("conf") || name.contains("cfg")
        })
}
