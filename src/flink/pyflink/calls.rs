//! Finds sources and sinks that PyFlink cannot use.

use super::chain::{Call, method_calls};
use super::script::{Expression, Script, arguments, has_word, split_brackets, starts_with};
use super::tokens::PythonToken;
use crate::config::Span;
use crate::config::manifest::PythonFault;

/// Each check searches the file, so further sources and sinks are not checked.
const MOST_CALLS: usize = 50;

/// The search for the origin of a value ends after so many steps.
const MOST_STEPS: usize = 20;

const CHECKED_METHODS: [&str; 4] = ["add_sink", "add_source", "from_source", "sink_to"];

/// Without `output_type`, these operators send pickled bytes.
const TYPED_OPERATORS: [&str; 3] = ["flat_map", "map", "process"];

/// These methods keep the type of their stream.
const NEUTRAL_METHODS: [&str; 5] = ["filter", "name", "rebalance", "set_parallelism", "uid"];

pub(super) fn failing_calls(script: &Script<'_>) -> Vec<(Span, PythonFault)> {
    let calls = method_calls(script, |name| CHECKED_METHODS.contains(&name));
    script
        .at_most(MOST_CALLS, calls)
        .filter(|call| script.definition("def", call.method.text).is_none())
        .filter_map(|call| call_fault(script, &call))
        .collect()
}

fn call_fault<'a>(script: &'a Script<'a>, call: &Call<'a>) -> Option<(Span, PythonFault)> {
    let at_method = |fault| (call.method.place(), fault);
    match call.method.text {
        "from_source" => match call.argument(1, "watermark_strategy")?.tokens {
            [value] if value.text == "None" && call.arguments.len() > 2 => {
                Some((value.place(), PythonFault::NoWatermarkStrategy))
            }
            _ => None,
        },
        "add_source" => is_python_object(script, call.argument(0, "source_func")?)
            .then(|| at_method(PythonFault::SourceInPython)),
        method => {
            let sink = call.argument(
                0,
                if method == "sink_to" {
                    "sink"
                } else {
                    "sink_func"
                },
            )?;
            let is_lambda =
                starts_with(sink.tokens, &["lambda"]) && is_stream(script, call.receiver);
            if is_lambda || is_python_object(script, sink) {
                return Some(at_method(PythonFault::SinkInPython));
            }

            let operator = untyped_operator(script, call.receiver)?;
            writes_strings(script, sink).then(|| (operator.place(), PythonFault::UntypedStream))
        }
    }
}

/// True for an object of a class of the file that wraps no object of Java.
fn is_python_object<'a>(script: &'a Script<'a>, value: Expression<'a>) -> bool {
    const BASES: [&str; 2] = ["SinkFunction", "SourceFunction"];

    let tokens = match value.tokens {
        [name] => {
            script
                .value_of(name.text, value.statement)
                .unwrap_or(value)
                .tokens
        }
        tokens => tokens,
    };
    let Some(([name], _)) = split_brackets(tokens) else {
        return false;
    };
    let Some(class) = script.definition("class", name.text) else {
        return false;
    };

    let has_plain_bases = class.parameters().iter().all(|base| {
        matches!(base, [name] if BASES.iter().any(|end| name.text.ends_with(end)) && script.imports(name.text))
    });
    let mut body = script.body(class);
    let may_wrap_java = body.clone().any(|statement| {
        let gives_base_a_value = statement.word(0) != "def"
            && has_word(&statement.tokens, &["__init__"])
            && split_brackets(&statement.tokens).is_some_and(|(_, brackets)| brackets.len() > 2);
        gives_base_a_value
            || has_word(
                &statement.tokens,
                &["_j_function", "get_java_function", "jvm"],
            )
    });
    has_plain_bases
        && !may_wrap_java
        && body.any(|method| method.word(0) == "def" && ["invoke", "run"].contains(&method.word(1)))
}

/// The last operator of the stream at the end of an expression, if it has no `output_type`.
fn untyped_operator<'a>(
    script: &'a Script<'a>,
    mut stream: Expression<'a>,
) -> Option<PythonToken<'a>> {
    for _ in 0..MOST_STEPS {
        match split_brackets(stream.tokens) {
            Some(([receiver @ .., dot, method], brackets)) if dot.text == "." => {
                if !NEUTRAL_METHODS.contains(&method.text) {
                    let is_untyped =
                        matches!(arguments(brackets)[..], [only] if !starts_with(only, &["*"]));
                    let is_operator = TYPED_OPERATORS.contains(&method.text)
                        && is_stream(
                            script,
                            Expression {
                                tokens: receiver,
                                ..stream
                            },
                        );
                    return (is_untyped && is_operator).then_some(*method);
                }
                stream.tokens = receiver;
            }
            Some(([], [_, inner @ .., _])) => stream.tokens = inner,
            Some(_) => return None,
            None => stream = last_variable(script, stream)?,
        }
    }
    None
}

/// True if a source or an operator has made the value. A helper of the job can have a method
/// `process`, too.
fn is_stream<'a>(script: &'a Script<'a>, value: Expression<'a>) -> bool {
    const METHODS: [&str; 10] = [
        "add_source",
        "assign_timestamps_and_watermarks",
        "filter",
        "flat_map",
        "from_collection",
        "from_source",
        "key_by",
        "map",
        "to_data_stream",
        "window",
    ];
    let origin = last_variable(script, value).unwrap_or(value);
    let is_own_call = matches!(split_brackets(origin.tokens), Some(([_], _)));
    has_word(origin.tokens, &METHODS) && !is_own_call
}

/// The value of the variable at the end of an expression. `None` for a field.
fn last_variable<'a>(script: &'a Script<'a>, expression: Expression<'a>) -> Option<Expression<'a>> {
    match expression.tokens {
        [.., dot, _] if dot.text == "." => None,
        tokens => script.value_of(tokens.last()?.text, expression.statement),
    }
}

/// True if a sink has `SimpleStringSchema` and no other schema, also through variables and
/// functions of the file.
fn writes_strings<'a>(script: &'a Script<'a>, sink: Expression<'a>) -> bool {
    const MOST_NAMES: usize = 100;

    let mut names = value_names(sink);
    for index in 0..MOST_NAMES {
        let Some(&(name, user)) = names.get(index) else {
            let mut schemas = names
                .iter()
                .map(|(name, _)| *name)
                .filter(|name| {
                    name.ends_with("Schema") && *name != "KafkaRecordSerializationSchema"
                })
                .peekable();
            return schemas.peek().is_some() && schemas.all(|name| name == "SimpleStringSchema");
        };

        if let Some(function) = script.definition("def", name) {
            let results = script
                .body(function)
                .filter(|statement| statement.word(0) == "return")
                .take(MOST_STEPS);
            names.extend(results.flat_map(|statement| {
                value_names(Expression {
                    tokens: &statement.tokens,
                    statement,
                })
            }));
        } else if let Some(value) = script.value_of(name, user.statement) {
            names.extend(value_names(value));
        }
        if names.len() > MOST_NAMES {
            break;
        }
    }
    false
}

/// The names in an expression, each with that expression. The names of arguments are left out.
fn value_names(expression: Expression<'_>) -> Vec<(&str, Expression<'_>)> {
    let tokens = expression.tokens;
    let is_value = |at: &usize| {
        tokens[*at]
            .text
            .starts_with(|c: char| c.is_alphabetic() || c == '_')
            && !starts_with(&tokens[at + 1..], &["="])
    };
    (0..tokens.len())
        .filter(is_value)
        .map(|at| (tokens[at].text, expression))
        .collect()
}
