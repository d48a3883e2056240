//! Follows a value back through calls of methods, and through the variables and functions of its
//! file.

use super::script::{Expression, Script, arguments, split_brackets, starts_with};
use super::tokens::PythonToken;

/// The search for the origin of a value ends after so many steps.
const MOST_STEPS: usize = 40;

/// `receiver.method(arguments)`. `receiver` can begin at the start of the statement.
pub(super) struct Call<'a> {
    pub(super) receiver: Expression<'a>,
    pub(super) method: PythonToken<'a>,
    pub(super) arguments: Vec<&'a [PythonToken<'a>]>,
}

impl<'a> Call<'a> {
    /// The argument with this name, or else the one at this position.
    pub(super) fn argument(&self, position: usize, name: &str) -> Option<Expression<'a>> {
        let named = self
            .arguments
            .iter()
            .find(|tokens| starts_with(tokens, &[name, "="]));
        let tokens = named
            .map(|tokens| &tokens[2..])
            .or_else(|| self.arguments.get(position).copied())?;
        Some(self.receiver.part(tokens))
    }
}

/// The calls of the methods whose name `is_wanted` accepts, in the order of the text.
pub(super) fn method_calls<'a>(
    script: &'a Script<'a>,
    is_wanted: fn(&str) -> bool,
) -> impl Iterator<Item = Call<'a>> {
    script.statements.iter().flat_map(move |statement| {
        let tokens = &statement.tokens;
        let is_call = move |at: &usize| {
            statement.word(at - 1) == "."
                && statement.word(at + 1) == "("
                && is_wanted(statement.word(*at))
        };

        (1..tokens.len()).filter(is_call).map(move |at| Call {
            receiver: Expression {
                tokens: &tokens[..at - 1],
                statement,
            },
            method: tokens[at],
            arguments: arguments(&tokens[at + 1..]),
        })
    })
}

/// `origin.first().second()`, even if the job spreads it over several statements.
pub(super) struct CallChain<'a> {
    /// A class, or a name whose value the file does not show.
    pub(super) origin: &'a str,
    pub(super) calls: Vec<Call<'a>>,
}

impl<'a> CallChain<'a> {
    /// `None` unless the whole expression is such a chain. `a if b else c` is none.
    pub(super) fn of_value(script: &'a Script<'a>, mut value: Expression<'a>) -> Option<Self> {
        let mut calls = Vec::new();

        for _ in 0..MOST_STEPS {
            let (name, earlier) = match (split_brackets(value.tokens), value.tokens) {
                (Some(([receiver @ .., dot, method], brackets)), _) if dot.text == "." => {
                    value = value.part(receiver);
                    calls.push(Call {
                        receiver: value,
                        method: *method,
                        arguments: arguments(brackets),
                    });
                    continue;
                }
                (Some(([], [_, inner @ .., _])), _) => {
                    value = value.part(inner);
                    continue;
                }
                (Some(([function], _)), _) => (function, script.result_of(function.text)),
                (None, [variable]) => (variable, script.value_of(variable.text, value.statement)),
                _ => return None,
            };

            let Some(earlier) = earlier else {
                calls.reverse();
                return Some(Self {
                    origin: name.text,
                    calls,
                });
            };
            value = earlier;
        }
        None
    }

    pub(super) fn of_receiver(script: &'a Script<'a>, call: &Call<'a>) -> Option<Self> {
        let tokens = call.receiver.tokens;
        let mut depth = 0;
        let before = tokens.iter().rposition(|token| {
            depth += token.nesting();
            depth > 0
                || depth == 0 && [",", "=", "if", "in", "return", "with"].contains(&token.text)
        });
        Self::of_value(
            script,
            call.receiver.part(&tokens[before.map_or(0, |at| at + 1)..]),
        )
    }

    /// The last call of one of the methods, and the calls behind it.
    pub(super) fn split_at_last(&self, methods: &[&str]) -> Option<(&Call<'a>, &[Call<'a>])> {
        let at = self
            .calls
            .iter()
            .rposition(|call| methods.contains(&call.method.text))?;
        self.calls[at..].split_first()
    }
}
