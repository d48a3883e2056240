//! MA032: PyFlink rejects the code of a job.

use super::nearest::nearest;
use super::{Check, Findings, Rule, Subject};
use crate::config::manifest::{
    CallMistake, EventTimeFault, FailingImport, FaultKind, PythonFault, WrongCall,
};
use crate::flink::version::ALL;
use crate::report::Severity;
use std::cell::LazyCell;
use std::collections::HashSet;

pub(super) static RULE: Rule = Rule {
    id: "MA032",
    name: "failing-python-job",
    severity: Severity::Warning,
    summary: "A job uses something that its version of PyFlink does not have",
    explain: "\
## What it checks
Each `.py` file that imports from PyFlink, if you name it or `--recursive` finds it:

- It imports a name that `pyflink.common`, `pyflink.datastream` or `pyflink.table` does not have. Imports below `try` or `if` are
  not checked, unless one `try` has all imports of PyFlink. Confluent's `pyflink.table.confluent` is not checked either.
- It uses a source or a sink that is written in Python. `SourceFunction` and `SinkFunction` only wrap classes of Java.
- `map`, `flat_map` or `process` has no `output_type`, and its results go to a sink with `SimpleStringSchema`.
- A function has a parameter for a collector, or calls `ctx.output` or `ctx.collect`. PyFlink uses `yield` instead.
- A function for `flat_map` or `process` has `return json.dumps(...)`. That emits each character by itself.
- A function sets a timer, and its `on_timer` neither yields nor returns a value. That fails since PyFlink 1.14.
- `from_source` gets `None` as its watermark strategy.
- A window gets a `Duration`, or a watermark strategy gets a `Time`.
- It calls a method that does not exist, or with arguments whose number or names do not fit. fctl knows the methods of environments
  and their settings, streams, time windows, types, `KafkaSource` and `KafkaSink`, but not those of `Table`. The file must show
  where the object comes from: parameters and fields are not followed. Calls that the job only tries are left out.
- A timestamp assigner is a plain function, or `with_idleness` or `with_watermark_alignment` behind it drops it (since 1.16).
- Only `from_source` gets the assigner, and the job has a window or a timer for event time. PyFlink never calls such an assigner.
- A window for event time reads from Kafka without end, and the job has no watermarks.

`--flink-version` or `fctl.toml` chooses the version of PyFlink. Otherwise, an import or a call must fail in every version that the
project's images, requirements, scripts and pages name. If they leave it open, it must fail in all versions. With a version that
fctl does not know, these two checks do not run, and an info says so. The official image has no Python, so it proves the version
only if a file submits a job with `-py` or a similar flag.

fctl does not run the file, follows no value into another file, and does not check whether anything submits the job. It reads the
first 5,000 statements, 1,000 words and signs of each, 200 imported names, 1,000 calls, 50 sources, sinks and windows, and 50 methods.
An info names a file that has more. A search leaves out tests, old copies, installed packages, files named by a hash,
and files above 512 KiB.

If several imports or calls of a file exist only in the same range of versions, the first is a warning, and the others are infos.
In a file with an ignore comment, all are warnings.

## Why it matters
The cluster starts, but the job fails: when it is submitted, or at its first record. A change of the Flink version can cause this
without any change of the job. With a lost assigner or without watermarks, the job can run and give wrong results, or none.

## Example
```python
orders.map(json.dumps).sink_to(kafka_sink)
```

## Fix
```python
orders.map(json.dumps, output_type=Types.STRING()).sink_to(kafka_sink)
```

## Flink versions
All. The names and parameters come from the releases on PyPI. The other mistakes were tried with PyFlink 2.3, and with 1.12 or 1.16.
The window without watermarks was tried with generated data instead of Kafka.",
    check: Check::Config(check),
};

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    let mut reported_versions = HashSet::new();
    // A comment can hide the first finding, so the others must stay warnings.
    let has_comment = LazyCell::new(|| subject.source.text.contains("fctl:"));

    for fault in &subject.target.started.faults {
        if let FaultKind::Python(python) = &fault.kind {
            let (message, help) = texts(python);
            let is_repeated = needed_versions(python)
                .is_some_and(|versions| !reported_versions.insert(versions) && !*has_comment);
            let severity = if fault.kind.is_gap() || is_repeated {
                Severity::Info
            } else {
                Severity::Warning
            };

            findings.fault(severity, fault, message).help(help);
        }
    }
}

/// `1.16 to 2.3`, if the help asks for another version of PyFlink.
fn needed_versions(fault: &PythonFault) -> Option<&str> {
    match fault {
        PythonFault::FailingImport(import) if import.other_module.is_none() => {
            import.available.as_deref()
        }
        PythonFault::WrongCall(call) => match &call.mistake {
            CallMistake::OtherVersion { available, .. } => Some(available),
            _ => None,
        },
        _ => None,
    }
}

/// The message and the help.
fn texts(fault: &PythonFault) -> (String, String) {
    let (message, help) = match fault {
        PythonFault::FailingImport(import) => return (import_text(import), import_help(import)),
        PythonFault::WrongCall(call) => return call_texts(call),
        PythonFault::EventTime(fault) => event_time_texts(*fault),
        PythonFault::NoWatermarkStrategy => (
            "`from_source` needs a watermark strategy: with `None`, the job does not start",
            "write `WatermarkStrategy.no_watermarks()` (before 1.16, `for_monotonous_timestamps()`), and import that class from `pyflink.common`; add a `source_name` if the call has none",
        ),
        PythonFault::DurationForWindow => (
            "a window of PyFlink takes a `Time`: with a `Duration`, the job does not start",
            "write `Time.seconds(n)`, `Time.minutes(n)` or the like for each argument, and import `Time` from `pyflink.common`",
        ),
        PythonFault::TimeForWatermark => (
            "a watermark strategy takes a `Duration`: with a `Time`, the job does not start",
            "write `Duration.of_seconds(n)`, `Duration.of_millis(n)` or the like, and import `Duration` from `pyflink.common`",
        ),
        PythonFault::SourceInPython => (
            "PyFlink cannot run a source that is written in Python: the job does not start",
            SOURCE_HELP,
        ),
        PythonFault::SinkInPython => (
            "PyFlink cannot run a sink that is written in Python: the job does not start",
            SINK_HELP,
        ),
        PythonFault::UntypedStream => (
            "without `output_type`, this operator sends bytes to a sink for strings: the job fails at its first result",
            "add `output_type=Types.STRING()`, and import `Types` from `pyflink.common`; a function for `map` must return a string, and one for `flat_map` or `process` must `yield` strings",
        ),
        PythonFault::CollectorParameter => (
            "PyFlink gives this method no collector: the job fails when it calls the method",
            "delete this parameter, and emit each result with `yield value`; a function that got the collector must yield, too, and be called with `yield from`",
        ),
        PythonFault::OutputOfContext => (
            "the context of PyFlink has no `output`: this call fails, and the side output gets nothing",
            "write `yield tag, value`, `yield` the other results too, and read the tag with `get_side_output`; that needs PyFlink 1.16 or later; without a tag, write `yield value`",
        ),
        PythonFault::CollectOfContext => (
            "the context of PyFlink has no `collect`: this call fails",
            YIELD_HELP,
        ),
        PythonFault::UnknownVersion => (
            "the imports and calls were not checked: the job may be for a Flink that fctl does not know",
            VERSION_HELP,
        ),
        PythonFault::TooLong => (
            "the job was checked only in part: it is too long",
            "split the file; fctl explain MA032 names the limits",
        ),
        PythonFault::TimerWithoutResult => (
            "since PyFlink 1.14, `on_timer` must not return `None`: the job fails when a timer fires",
            "end the method with `yield from ()`",
        ),
        PythonFault::ReturnedString => (
            "PyFlink takes this string for a sequence of results: each character becomes a record",
            YIELD_HELP,
        ),
    };
    (message.to_owned(), help.to_owned())
}

const fn event_time_texts(fault: EventTimeFault) -> (&'static str, &'static str) {
    match fault {
        EventTimeFault::IgnoredAssigner => (
            "`from_source` ignores an assigner in Python: windows and timers get only the source's own timestamps",
            "also give this strategy to `assign_timestamps_and_watermarks` of a stream whose records the assigner can read; the assigner must be set last, and be an object with `extract_timestamp`",
        ),
        EventTimeFault::DroppedAssigner => (
            "since PyFlink 1.16, this method drops the assigner: the records do not get its timestamps",
            "call `with_timestamp_assigner` last; it needs an object with `extract_timestamp(self, value, record_timestamp)`",
        ),
        EventTimeFault::FunctionAsAssigner => (
            "a function cannot be a timestamp assigner: the job fails at its first record",
            "pass an object of a class with the method `extract_timestamp(self, value, record_timestamp)`, which returns milliseconds",
        ),
        EventTimeFault::NoWatermarks => (
            "this window waits for watermarks, but its stream has none: it never gives a result",
            "call `assign_timestamps_and_watermarks` before `key_by` and the window, for example with `WatermarkStrategy.for_monotonous_timestamps()`; or use a window for processing time",
        ),
    }
}

fn call_texts(call: &WrongCall) -> (String, String) {
    let WrongCall {
        class,
        method,
        mistake,
    } = call;
    match mistake {
        CallMistake::NoMethod { methods } => (
            format!("PyFlink's `{class}` has no method `{method}`: this call fails"),
            missing_method_help(class, method, methods),
        ),
        CallMistake::OtherVersion { version, available } => (
            format!("`{class}` has no method `{method}` in PyFlink {version}: this call fails"),
            other_version_help(available),
        ),
        CallMistake::Arguments { parameters } => (
            format!("the arguments do not fit `{class}.{method}`: this call fails"),
            format!(
                "call it as `{method}({})`{}",
                parameters.join(", "),
                if (*class, method.as_str()) == ("Types", "ROW") {
                    ROW_HELP
                } else {
                    ""
                }
            ),
        ),
    }
}

fn other_version_help(available: &str) -> String {
    format!(
        "rewrite the job without it, or use a PyFlink that has it ({available}); if you already do, name that version with --flink-version"
    )
}

pub(super) const VERSION_HELP: &str =
    "to check it for a version that fctl knows, name that with --flink-version";

const ROW_HELP: &str =
    " for a type; for a record, write `Row(...)` instead, and import `Row` from `pyflink.common`";

const SOURCE_HELP: &str = "use a connector, and let a separate program write to it; a few records can also come from a `flat_map` behind `env.from_collection([0])`";

const YIELD_HELP: &str = "emit each result of this method with `yield value`, and end the method with a bare `return` where it returned one";

const SINK_HELP: &str = "use a connector, or write each record in the `map` method of a `MapFunction` and pass that to `.map`; a restart can then write records twice";

/// "PyFlink 2.0 has no `TimeCharacteristic` in `pyflink.datastream`: the import fails"
fn import_text(import: &FailingImport) -> String {
    let [oldest, .., newest] = ALL;
    let FailingImport {
        module,
        name,
        version,
        ..
    } = import;
    let missing = if name == "*" {
        format!("module `{module}`")
    } else {
        format!("`{name}` in `{module}`")
    };

    if import.available.is_some() {
        format!("PyFlink {version} has no {missing}: the import fails")
    } else {
        format!("PyFlink {oldest} to {newest} have no {missing}: the import fails")
    }
}

fn import_help(import: &FailingImport) -> String {
    let name = &import.name;
    if let Some(module) = import.other_module {
        return format!("write `from {module} import {}`", import.name_with_alias);
    }
    if let Some(available) = &import.available {
        return other_version_help(available);
    }

    if name.ends_with("SinkFunction") {
        SINK_HELP.to_owned()
    } else if import.module == "pyflink.table.descriptors" {
        "delete the import, and define the table with `CREATE TABLE` in `execute_sql`".to_owned()
    } else if name.ends_with("SourceFunction") {
        SOURCE_HELP.to_owned()
    } else if let Some(plain @ ("FilterFunction" | "FlatMapFunction" | "MapFunction")) =
        name.strip_prefix("Rich")
    {
        format!(
            "use `{plain}` from `pyflink.datastream.functions`, which has `open` and `close`, too"
        )
    } else {
        "delete the import if the job does not use it; otherwise, choose a class from the API reference of PyFlink, or remove that code: PyFlink lacks many classes of Java".to_owned()
    }
}

fn missing_method_help(class: &str, method: &str, methods: &[&str]) -> String {
    if class == "KafkaSinkBuilder" && method == "set_topic" {
        return "write `set_record_serializer(KafkaRecordSerializationSchema.builder().set_topic(TOPIC).set_value_serialization_schema(SimpleStringSchema()).build())`, and import both classes".to_owned();
    }

    if class == "FlinkKafkaConsumer" && method == "assign_timestamps_and_watermarks" {
        return "call it on the stream that `env.add_source` returns, and go on with its result"
            .to_owned();
    }

    if method == "set_python_executable" {
        return "call it on the `StreamExecutionEnvironment`, or on the `TableConfig` of a table environment".to_owned();
    }

    if class == "Types" && method == "Row" {
        return format!("write `Types.ROW([...])`{ROW_HELP}");
    }

    nearest(method, methods.iter().copied()).map_or_else(
        || format!("choose another method or class; `help({class})` in Python lists the methods"),
        |similar| format!("did you mean `{similar}`?"),
    )
}
