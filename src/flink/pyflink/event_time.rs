//! Finds jobs whose records do not get the timestamps or the watermarks that they need. PyFlink
//! keeps an assigner outside of the strategy that it gives to Java, and so loses it easily.

use super::chain::{Call, CallChain, method_calls};
use super::script::{Script, starts_with};
use crate::config::Span;
use crate::config::manifest::{EventTimeFault, PythonFault};
use crate::flink::Version;

/// Further calls of a file are not checked.
const MOST_CALLS: usize = 50;

const ASSIGN: &str = "assign_timestamps_and_watermarks";
const WITH_ASSIGNER: &str = "with_timestamp_assigner";
const WINDOW_METHODS: [&str; 2] = ["window", "window_all"];
const WINDOWS: [&str; 3] = [
    "EventTimeSessionWindows",
    "SlidingEventTimeWindows",
    "TumblingEventTimeWindows",
];

/// With these methods, a window needs no watermark, or gets one at the end of the input.
const CLOSING_METHODS: [&str; 4] = [
    "set_bounded",
    "set_runtime_mode",
    "set_unbounded",
    "trigger",
];

pub(super) fn event_time_faults(
    script: &Script<'_>,
    versions: &[Version],
) -> Vec<(Span, PythonFault)> {
    let calls = method_calls(script, |name| {
        [ASSIGN, "from_source"].contains(&name) || WINDOW_METHODS.contains(&name)
    });
    let mut faults: Vec<_> = script
        .at_most(MOST_CALLS, calls)
        .filter_map(|call| match call.method.text {
            ASSIGN => failing_assigner(script, &call, versions),
            "from_source" => ignored_assigner(script, &call),
            _ => window_without_watermarks(script, &call),
        })
        .map(|(place, fault)| (place, PythonFault::EventTime(fault)))
        .collect();

    // Several streams can share one strategy.
    faults.sort_by_key(|(place, _)| *place);
    faults.dedup();
    faults
}

fn failing_assigner<'a>(
    script: &'a Script<'a>,
    call: &Call<'a>,
    versions: &[Version],
) -> Option<(Span, EventTimeFault)> {
    let strategy = CallChain::of_value(script, call.argument(0, "watermark_strategy")?)?;
    let (setter, later_calls) = strategy.split_at_last(&[WITH_ASSIGNER])?;

    // Since 1.16, each other method returns a new strategy.
    if let Some(later) = later_calls.first()
        && *versions.last()? >= Version::V1_16
    {
        return Some((later.method.place(), EventTimeFault::DroppedAssigner));
    }

    let is_function = match setter.argument(0, "timestamp_assigner")?.tokens {
        [name] => script
            .definition("def", name.text)
            .is_some_and(|function| !script.is_decorated(function)),
        tokens => starts_with(tokens, &["lambda"]),
    };
    is_function.then(|| (setter.method.place(), EventTimeFault::FunctionAsAssigner))
}

/// Without a window or a timer, the timestamps may not matter.
fn ignored_assigner<'a>(script: &'a Script<'a>, call: &Call<'a>) -> Option<(Span, EventTimeFault)> {
    let strategy = CallChain::of_value(script, call.argument(1, "watermark_strategy")?)?;
    let (setter, _) = strategy.split_at_last(&[WITH_ASSIGNER])?;

    let mut with_windows = WINDOWS.iter().flat_map(|name| script.statements_with(name));
    let needs_time = script.has_token("register_event_time_timer")
        || with_windows.any(|statement| statement.word(0) != "from");
    let keeps_time = script
        .result_of("extract_timestamp")
        .is_some_and(|result| matches!(result.tokens, [name] if name.text == "record_timestamp"));

    (needs_time && !keeps_time && !script.has_token(ASSIGN))
        .then(|| (setter.method.place(), EventTimeFault::IgnoredAssigner))
}

fn window_without_watermarks<'a>(
    script: &'a Script<'a>,
    call: &Call<'a>,
) -> Option<(Span, EventTimeFault)> {
    let may_close =
        script.has_token(ASSIGN) || CLOSING_METHODS.iter().any(|name| script.has_token(name));
    let window = CallChain::of_value(script, call.argument(0, "window_assigner")?)?;
    if may_close || !WINDOWS.contains(&window.origin) {
        return None;
    }

    let stream = CallChain::of_receiver(script, call)?;
    let (reader, _) = stream.split_at_last(&["add_source", "from_source"])?;
    let lacks_watermarks = match CallChain::of_value(script, reader.argument(0, "source")?)?.origin
    {
        "FlinkKafkaConsumer" => !script.has_token("assignTimestampsAndWatermarks"),
        "KafkaSource" => {
            let strategy = CallChain::of_value(script, reader.argument(1, "watermark_strategy")?)?;
            strategy.split_at_last(&["no_watermarks"]).is_some()
        }
        _ => false,
    };
    lacks_watermarks.then(|| (call.method.place(), EventTimeFault::NoWatermarks))
}
