//! Finds functions for streams that emit their results as in Java. In PyFlink, they use `yield`.

use super::script::{Script, Statement, has_word, starts_with};
use crate::config::Span;
use crate::config::manifest::PythonFault;

/// Further methods of a file are not checked.
const MOST_METHODS: usize = 50;

/// How the name of a base class ends, one of its methods, and the number of parameters with `self`.
const METHODS: [(&str, &str, usize); 6] = [
    ("FlatMapFunction", "flat_map", 2),
    ("ProcessFunction", "on_timer", 3),
    ("ProcessFunction", "process_element", 3),
    ("ProcessFunction", "process_element1", 3),
    ("ProcessFunction", "process_element2", 3),
    ("ProcessWindowFunction", "process", 4),
];

/// The position of the context among the parameters. `flat_map` has none.
const CONTEXT: usize = 2;

pub(super) fn failing_methods(script: &Script<'_>) -> Vec<(Span, PythonFault)> {
    let methods = script.statements.iter().filter(|statement| {
        statement.word(0) == "def"
            && METHODS
                .iter()
                .any(|(_, name, _)| *name == statement.word(1))
    });
    methods
        .take(MOST_METHODS)
        .filter_map(|method| method_faults(script, method))
        .flatten()
        .collect()
}

/// `None` if PyFlink does not call the method.
fn method_faults<'a>(
    script: &Script<'a>,
    method: &Statement<'a>,
) -> Option<Vec<(Span, PythonFault)>> {
    let (base_end, _, count) = METHODS
        .into_iter()
        .find(|(_, name, _)| *name == method.word(1))?;
    let class = script
        .blocks_around(method)
        .next()
        .filter(|block| block.word(0) == "class")?;
    let [[base, ..]] = class.parameters()[..] else {
        return None;
    };
    let has_subclass = script
        .statements_with(class.word(1))
        .any(|other| other.word(0) == "class" && other.word(1) != class.word(1));
    // A decorator or a subclass can give a method other arguments.
    if !base.text.ends_with(base_end)
        || !script.imports(base.text)
        || script.is_decorated(method)
        || has_subclass
    {
        return None;
    }

    let parameters = method.parameters();
    let collector = parameters
        .get(count)
        .filter(|tokens| !has_word(tokens, &["=", "*", "/"]));
    let mut faults = Vec::from_iter(
        collector.map(|tokens| (tokens[0].place(), PythonFault::CollectorParameter)),
    );

    if let Some([context, ..]) = parameters.get(CONTEXT)
        && count > CONTEXT
        && !script.catches(&["AttributeError"])
    {
        let is_guarded = |statement: &Statement<'a>| {
            script
                .blocks_around(statement)
                .any(|block| has_word(&block.tokens, &["hasattr"]))
        };
        let calls = script.body(method).filter(|statement| {
            starts_with(&statement.tokens, &[context.text, ".", "output", "("])
                && !is_guarded(statement)
        });
        faults.extend(
            calls
                .take(MOST_METHODS)
                .map(|call| (call.tokens[2].place(), PythonFault::OutputOfContext)),
        );
    }
    Some(faults)
}
