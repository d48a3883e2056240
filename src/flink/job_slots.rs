//! How many slots the source code of a streaming job asks for.

use super::job_source::{has_kafka_source, may_end, streaming_inserts};
use crate::config::manifest::contains_any;

/// How a program gets its environment.
const CREATING_CALLS: [&str; 2] = [".getexecutionenvironment", "tableenvironment.create("];

/// What stands before the value of a parallelism.
const SETTING_STARTS: [&str; 5] = [
    ".setparallelism(",
    "parallelism.default,",
    "parallelism.default=",
    "resource.default-parallelism,",
    "resource.default-parallelism=",
];

/// The jobs that one file starts, and that never end by themselves.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct StreamingJobs {
    pub count: u32,
    /// The least parallelism that each job has. `None` if the file leaves it to the client.
    pub parallelism: Option<u32>,
}

impl StreamingJobs {
    /// A program counts as one job. `None` for a file that only helps to build one. `code` has no comments.
    pub fn of_program(code: &str) -> Option<Self> {
        let is_streaming = has_kafka_source(code) || !streaming_inserts(code).is_empty();
        let calls = compact_lines(code);
        let start = CREATING_CALLS
            .iter()
            .filter_map(|call| calls.find(call))
            .min()?;

        // A function in another file can set the parallelism, too.
        let passes_environment = contains_any(
            &calls.replace("create(env", ""),
            &["(env)", "(env,", ",env)", ",env,"],
        );
        let parallelism = least_parallelism(&calls[start..])
            .or_else(|| (passes_environment || calls.contains("parallelism")).then_some(1));
        (is_streaming && !may_end(code)).then_some(Self {
            count: 1,
            parallelism,
        })
    }

    /// Outside of a statement set, each `INSERT` is a job. `code` has no comments.
    pub fn of_sql(code: &str) -> Option<Self> {
        // Two statements for one table are often alternatives.
        let tables = u32::try_from(streaming_inserts(code).len()).ok()?;
        let text = compact_lines(code);
        let is_one_job = contains_any(&text, &["statementset", "stopjob", "dml-sync"]);

        let (settings, inserts) = text.split_once("insertinto")?;
        let parallelism = if inserts.contains("parallelism") {
            Some(1)
        } else {
            least_parallelism(settings)
        };
        let count = if is_one_job { 1 } else { tables };
        (tables > 0 && !may_end(code)).then_some(Self { count, parallelism })
    }
}

/// Replaces the name in the call that sets the parallelism by its number. `None` if the code does not
/// show that number. `keeps_default` gets the name and the default of an environment variable.
pub fn with_parallelism_number(
    code: &str,
    keeps_default: impl Fn(&str, &str) -> bool,
) -> Option<String> {
    with_python_constant(code, keeps_default).or_else(|| with_jvm_variable(code))
}

/// For `setParallelism(workers)` in Java, Scala or Kotlin. The only other use of the name must be a
/// declaration with a number, such as `int workers = 4;`.
fn with_jvm_variable(code: &str) -> Option<String> {
    let (name, _) = code.split_once(".setParallelism(")?.1.split_once(')')?;
    let is_in_name = |c: char| c.is_alphanumeric() || c == '_';
    let call = format!(".setParallelism({name})");
    let without_calls = code.replace(&call, "");

    let uses_name = |line: &&str| line.split(|c| !is_in_name(c)).any(|word| word == name);
    let lines: Vec<&str> = without_calls.lines().map(str::trim).collect();
    let index = lines.iter().position(uses_name)?;
    let (target, value) = lines[index].split_once('=')?;
    let line_above = lines[..index].last().unwrap_or(&"");
    let is_parameter = line_above.starts_with('@') || line_above.ends_with(['(', ',']);
    if is_parameter || lines[index + 1..].iter().any(uses_name) {
        return None;
    }

    let words: Vec<&str> = target.split(':').next()?.split_whitespace().collect();
    let [modifiers @ .., "int" | "Integer" | "val", declared] = &words[..] else {
        return None;
    };
    // A framework, another class or a caller can change a field or a parameter.
    let is_field = modifiers
        .iter()
        .any(|word| ["private", "protected", "public", "static"].contains(word));
    let is_fixed = !is_field || modifiers.contains(&"final") || words.contains(&"val");

    let statement = value.split("//").next()?.trim().trim_end_matches(';');
    let number: u32 = statement.parse().ok()?;
    (*declared == name && is_fixed && !target.contains(['(', '/']))
        .then(|| code.replace(&call, &format!(".setParallelism({number})")))
}

/// For Python's `set_parallelism(WORKERS)`, if the code assigns the constant once.
fn with_python_constant(code: &str, keeps_default: impl Fn(&str, &str) -> bool) -> Option<String> {
    let (name, _) = code.split_once(".set_parallelism(")?.1.split_once(')')?;
    let is_constant = !name.is_empty() && name.chars().all(|c| c.is_ascii_uppercase() || c == '_');
    let assignments = code.lines().filter_map(|line| line.split_once('='));
    let mut of_constant = assignments.filter(|(target, _)| is_constant && target.contains(name));
    let (target, value) = of_constant.next()?;
    if target.trim_end() != name || of_constant.next().is_some() {
        return None;
    }

    let value = value
        .split('#')
        .next()?
        .trim()
        .replace([' ', '"', '\''], "");
    let parts: Vec<&str> = value.split(['(', ',', ')']).collect();
    let number: u32 = match parts[..] {
        [number] => number.parse().ok()?,
        [
            "int",
            "os.getenv" | "os.environ.get",
            variable,
            default,
            "",
            "",
        ] if !code.contains("dotenv") && keeps_default(variable, default) => {
            default.parse().ok()?
        }
        _ => return None,
    };
    Some(code.replace(
        &format!(".set_parallelism({name})"),
        &format!(".set_parallelism({number})"),
    ))
}

/// Makes the calls of Java and Python look the same, and keeps the lines.
fn compact_lines(code: &str) -> String {
    code.to_lowercase().replace(['_', ' ', '"', '\''], "")
}

/// The smallest parallelism that the code sets. A computed value, or one behind a condition, counts as 1.
fn least_parallelism(calls: &str) -> Option<u32> {
    const CONDITIONS: [&str; 4] = ["case", "if", "switch", "when"];

    let mut may_be_skipped = false;
    let values = calls.lines().filter_map(|line| {
        may_be_skipped |= CONDITIONS.iter().any(|word| line.starts_with(word));
        let is_setting = contains_any(line, &SETTING_STARTS)
            || contains_any(line, &["defaultparallelism", ".parallelism="]);
        is_setting.then(|| {
            fixed_parallelism(line)
                .filter(|_| !may_be_skipped)
                .unwrap_or(1)
        })
    });
    values.min()
}

/// 4 for `env.setparallelism(4);` and `setparallelism.default=4;`.
fn fixed_parallelism(line: &str) -> Option<u32> {
    let (_, rest) = SETTING_STARTS
        .iter()
        .find_map(|start| line.split_once(start))?;
    rest.split([')', ';']).next()?.parse().ok()
}
