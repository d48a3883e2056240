//! What the source code of a job shows about its sources and sinks. This module searches the text of
//! Java, Scala, Kotlin, Python and SQL, and parses none of them.

use crate::config::manifest::contains_any;
use std::collections::HashSet;

/// True if a file can have a job that uses Kafka on a cluster of Flink.
pub fn is_kafka_job(text: &str) -> bool {
    contains_any(text, &["kafka", "Kafka"])
        && contains_any(text, &["org.apache.flink", "pyflink", "'connector'"])
        && !text.contains("createLocalEnvironment")
}

/// True if a job for PyFlink has a function that its TaskManagers run in Python.
pub fn has_python_function(code: &str) -> bool {
    const OF_TABLES: [&str; 6] = ["@udaf", "@udf", "@udtf", " udaf(", " udf(", " udtf("];
    const SOURCES: [&str; 4] = [
        ".add_source(",
        ".from_collection(",
        ".from_source(",
        ".to_data_stream(",
    ];

    // The tables of pandas and the pools of threads have `map`, too.
    let maps_stream = code.contains(".map(") && !contains_any(code, &["pandas", "Pool"]);
    let has_operator = maps_stream || contains_any(code, &[".flat_map(", ".key_by("]);
    let uses_function = contains_any(code, &["_function(", ".select(", "_columns(", "_lateral("]);
    uses_function && contains_any(code, &OF_TABLES) || has_operator && contains_any(code, &SOURCES)
}

/// Removes the comments at the ends of lines, and Python's docstrings.
pub fn without_comments(text: &str) -> String {
    const QUOTES: &str = "\"\"\"";

    let mut code = String::new();
    let (mut is_docstring, mut is_in_quotes) = (false, false);
    for line in text.lines().map(str::trim) {
        let continues_statement = code.trim_end().ends_with(['(', '[', ',', '=', '+', '\\']);
        let starts_docstring = line.starts_with(QUOTES) && !is_in_quotes && !continues_statement;
        is_in_quotes ^= line.matches(QUOTES).count() % 2 == 1;
        if starts_docstring || is_docstring {
            is_docstring = is_in_quotes;
            continue;
        }

        let line = format!(" {line}");
        let end = [" //", " #", " --"]
            .iter()
            .filter_map(|sign| line.find(sign))
            .min();
        let kept = line[..end.unwrap_or(line.len())].trim();
        if !kept.is_empty() {
            code.extend([kept, "\n"]);
        }
    }
    code
}

/// The fixed addresses of Kafka in the code, such as `kafka:9092`. The list is empty if they can be the
/// defaults of a setting.
pub fn kafka_addresses(code: &str) -> Vec<&str> {
    const SETTING_TEXTS: [&str; 12] = [
        ".load(",
        "DEFAULT",
        "OrDefault",
        "OrElse",
        "ParameterTool",
        "argparse",
        "args[",
        "argv",
        "environ.",
        "environ[",
        "getProperty",
        "getenv",
    ];

    if contains_any(code, &SETTING_TEXTS) {
        return Vec::new();
    }
    let is_setting = |line: &&str| {
        contains_any(&line.to_lowercase(), &["bootstrap", "broker"]) && !line.contains(".get")
    };
    let texts = code
        .lines()
        .filter(is_setting)
        .flat_map(|line| line.split(['"', '\'']));
    let addresses = texts.map(|text| text.trim_start_matches("PLAINTEXT://"));
    addresses.filter(|text| text.contains(':')).collect()
}

/// True if a job has an unbounded Kafka source, and writes to files.
pub fn streams_into_files(code: &str) -> bool {
    const ENDING_TEXTS: [&str; 7] = [
        "\"batch\"",
        "'batch'",
        "batchmode",
        "mode.batch",
        "scan.bounded",
        "setbounded(",
        "setunbounded(",
    ];

    // The calls of Java and Python then look the same.
    let lower = code.to_lowercase();
    let calls = lower.replace(['_', ' ', '\n', '\\'], "");
    let has_source = contains_any(
        &calls,
        &[
            "kafkasource.builder",
            "kafkasource.<",
            "newflinkkafkaconsumer",
            "flinkkafkaconsumer(",
        ],
    );
    let has_sink = calls.contains("filesink.")
        && contains_any(&calls, &["forrowformat", "forbulkformat"])
        && contains_any(&calls, &[".sinkto(", ".addsink("]);

    !contains_any(&calls, &ENDING_TEXTS)
        && (has_source && has_sink || inserts_stream_into_files(&lower))
}

/// True if one statement of SQL reads a table in Kafka, and writes a table in files.
fn inserts_stream_into_files(lower_code: &str) -> bool {
    const FILLERS: [&str; 5] = ["", "exists", "if", "not", "temporary"];
    const STARTS: [&str; 6] = [
        ";",
        "create",
        "execute_sql",
        "executesql",
        "insert",
        "sql_query",
    ];

    let text = lower_code.replace("\\n", " ").replace(';', " ; ");
    let words = text.split(|c: char| !c.is_alphanumeric() && !"_;".contains(c));
    let words: Vec<&str> = words.filter(|word| !FILLERS.contains(word)).collect();
    let mut statements = words.split(|word| STARTS.contains(word));

    let tables_with = |connector: &str| -> HashSet<&str> {
        let tables = statements.clone().filter_map(|statement| match statement {
            ["table", name, rest @ ..] => rest
                .windows(2)
                .any(|pair| pair == ["connector", connector])
                .then_some(*name),
            _ => None,
        });
        tables.collect()
    };
    let (topics, files) = (tables_with("kafka"), tables_with("filesystem"));

    let reads_topic =
        |pair: &[&str]| ["from", "join", "table"].contains(&pair[0]) && topics.contains(pair[1]);
    statements.any(|statement| match statement {
        ["into", name, rest @ ..] => files.contains(name) && rest.windows(2).any(reads_topic),
        _ => false,
    })
}
