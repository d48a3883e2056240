//! The mistakes that `python_jobs` gives to fctl and to PyFlink, each with its correction.

pub(crate) const START: &str = include_str!("../pyflink/start.py");

/// A job with `<wrong|right>` at each place that the help changes.
pub(crate) struct Mistake {
    pub(crate) code: &'static str,
    /// A part of PyFlink's own error.
    pub(crate) error: &'static str,
    /// The oldest PyFlink for which the job is written.
    pub(crate) since: &'static str,
}

impl Mistake {
    /// The wrong job and the right one.
    pub(crate) fn jobs(&self) -> [String; 2] {
        [0, 1].map(|choice| {
            let parts = self
                .code
                .split(['<', '>'])
                .map(|part| part.split('|').nth(choice).unwrap_or(part));
            format!(
                "{START}{}\nenv.execute('wren')\n",
                parts.collect::<String>()
            )
        })
    }
}

pub(crate) const MISTAKES: [Mistake; 33] = [
    Mistake {
        code: "class Later(KeyedProcessFunction):\n  def process_element(self, value, ctx):\n    ctx.timer_service().register_event_time_timer(1)\n  def on_timer(self, time, ctx):\n    <pass|yield from ()>\nwords.key_by(str).process(Later()).print()",
        error: "'NoneType' object is not iterable",
        since: "1.14",
    },
    Mistake {
        code: "words.assign_timestamps_and_watermarks(WatermarkStrategy.for_monotonous_timestamps().with_timestamp_assigner(<lambda a, b: 7|AtSeven()>)).key_by(str).process(ExpectSeven()).print()",
        error: "no attribute 'extract_timestamp'",
        since: "1.12",
    },
    Mistake {
        code: "from pyflink.common import Duration\nd = Duration.of_seconds(9)\ndef strategy():\n  return (WatermarkStrategy.for_monotonous_timestamps()<|.with_idleness(d)>.with_timestamp_assigner(AtSeven())<.with_idleness(d)|>)\nwords.assign_timestamps_and_watermarks(strategy()).key_by(str).process(ExpectSeven()).print()",
        error: "AssertionError: another timestamp",
        since: "1.16",
    },
    Mistake {
        code: "from pyflink.datastream.connectors import NumberSequenceSource\ns = WatermarkStrategy.for_monotonous_timestamps().with_timestamp_assigner(AtSeven())\nenv.from_source(NumberSequenceSource(1, 2), s, 'a')<|.assign_timestamps_and_watermarks(s)>.key_by(str).process(ExpectSeven()).print()",
        error: "AssertionError: another timestamp",
        since: "1.13",
    },
    Mistake {
        code: "words.map(str).<keyBy|key_by>(str).print()",
        error: "no attribute 'keyBy'",
        since: "1.12",
    },
    Mistake {
        code: "words.map(str, Types.<DICT|PICKLED_BYTE_ARRAY>()).print()",
        error: "no attribute 'DICT'",
        since: "1.12",
    },
    Mistake {
        code: "words.map(str, <type_info|output_type>=Types.STRING()).print()",
        error: "keyword argument 'type_info'",
        since: "1.12",
    },
    Mistake {
        code: "env.get_config().set_parallelism(<|1>)\nwords.print()",
        error: "missing 1 required",
        since: "1.12",
    },
    Mistake {
        code: "env.get_config().set_parallelism(1<, 2|>)\nwords.print()",
        error: "3 were given",
        since: "1.12",
    },
    Mistake {
        code: "from pyflink.common import Duration, Time\nWatermarkStrategy.for_bounded_out_of_orderness(<Time.|Duration.of_>seconds(1))\nwords.print()",
        error: "_j_duration",
        since: "1.16",
    },
    Mistake {
        code: "from pyflink.common import Duration, Time\nWatermarkStrategy.no_watermarks().with_idleness(<Time.|Duration.of_>seconds(1))\nwords.print()",
        error: "_j_duration",
        since: "1.16",
    },
    Mistake {
        code: "from pyflink.common import Duration, Time\nfrom pyflink.datastream.window import *\nTumblingEventTimeWindows.of(<Duration.of_|Time.>seconds(1))\nwords.print()",
        error: "to_milliseconds",
        since: "1.16",
    },
    Mistake {
        code: "from pyflink.common import Duration, Time\nfrom pyflink.datastream.window import *\nEventTimeSessionWindows.with_gap(<Duration.of_|Time.>seconds(1))\nwords.print()",
        error: "to_milliseconds",
        since: "1.16",
    },
    Mistake {
        code: "class Copy(ProcessFunction):\n  def process_element(self, value, ctx):\n    <return ctx.collect(value)|yield value>\nwords.process(Copy()).print()",
        error: "no attribute 'collect'",
        since: "1.12",
    },
    Mistake {
        code: "import json\nclass Copy(ProcessFunction):\n  def process_element(self, value, ctx):\n    <return|yield> json.dumps(value)\nwords.process(Copy()).map(lambda text: text[1]).print()",
        error: "string index out of range",
        since: "1.12",
    },
    Mistake {
        code: "from pyflink.<common|datastream> import CheckpointingMode\nwords.print()",
        error: "ImportError",
        since: "1.12",
    },
    Mistake {
        code: "words.map(lambda word: word<|, output_type=Types.STRING()>).add_sink(string_sink())",
        error: "[B cannot be cast",
        since: "1.12",
    },
    Mistake {
        code: "parts = words.flat_map(lambda word: [word]<|, output_type=Types.STRING()>)\nparts.filter(bool).name('a').add_sink(string_sink())",
        error: "[B cannot be cast",
        since: "1.13",
    },
    Mistake {
        code: "class Copy(KeyedProcessFunction):\n  def process_element(self, value, ctx):\n    yield value\nwords.key_by(lambda word: word).process(Copy()<|, output_type=Types.STRING()>).add_sink(string_sink())",
        error: "[B cannot be cast",
        since: "1.12",
    },
    Mistake {
        code: "class Store(<Sink|Map>Function):\n  def __init__(self):\n    pass\n  def <invoke|map>(self, value):\n    pass\nwords.<add_sink|map>(Store())",
        error: "_j_function",
        since: "1.12",
    },
    Mistake {
        code: "words.map(str).<add_sink|map>(lambda word: word)",
        error: "get_java_function",
        since: "1.12",
    },
    Mistake {
        code: "class Sensor(<Source|FlatMap>Function):\n  def <run|flat_map>(self, start):\n    yield 1\nenv.<add_source|from_collection([0]).flat_map>(Sensor()).print()",
        error: "source_func",
        since: "1.12",
    },
    Mistake {
        code: "from pyflink.datastream.connectors import NumberSequenceSource\nenv.from_source(NumberSequenceSource(1, 2), <None|WatermarkStrategy.no_watermarks()>, 'a').print()",
        error: "_j_watermark_strategy",
        since: "1.16",
    },
    Mistake {
        code: "class Copy(FlatMapFunction):\n  def flat_map(self, value<, out|>):\n    yield value\nwords.flat_map(Copy()).print()",
        error: "argument: 'out'",
        since: "1.12",
    },
    Mistake {
        code: "class Copy(ProcessFunction):\n  def process_element(self, value, ctx<, out|>):\n    yield value\nwords.process(Copy()).print()",
        error: "argument: 'out'",
        since: "1.12",
    },
    Mistake {
        code: "class Later(KeyedProcessFunction):\n  def process_element(self, value, ctx):\n    ctx.timer_service().register_event_time_timer(1)\n  def on_timer(self, time, ctx<, out|>):\n    yield time\nwords.key_by(lambda word: word).process(Later()).print()",
        error: "argument: 'out'",
        since: "1.13",
    },
    Mistake {
        code: "class Both(CoProcessFunction):\n  def process_element1(self, value, ctx<, out|>):\n    yield value\n  def process_element2(self, value, ctx<, out|>):\n    yield value\nwords.connect(words).process(Both()).print()",
        error: "argument: 'out'",
        since: "1.16",
    },
    Mistake {
        code: "from pyflink.datastream.functions import WindowFunction\nfrom pyflink.datastream.window import *\nclass Count(WindowFunction):\n  def apply(self, key, window, elements<, out|>):\n    yield 1\nwords.key_by(str).window(CountTumblingWindowAssigner(1)).apply(Count()).print()",
        error: "argument: 'out'",
        since: "1.16",
    },
    Mistake {
        code: "from pyflink.datastream.functions import AllWindowFunction\nfrom pyflink.datastream.window import *\nclass Count(AllWindowFunction):\n  def apply(self, window, elements<, out|>):\n    yield 1\nwords.window_all(CountTumblingWindowAssigner(1)).apply(Count()).print()",
        error: "argument: 'out'",
        since: "1.16",
    },
    Mistake {
        code: "from pyflink.datastream.functions import ProcessAllWindowFunction\nfrom pyflink.datastream.window import *\nclass Count(ProcessAllWindowFunction):\n  def process(self, context, elements<, out|>):\n    yield 1\nwords.window_all(CountTumblingWindowAssigner(1)).process(Count()).print()",
        error: "argument: 'out'",
        since: "1.16",
    },
    Mistake {
        code: "class Count(ProcessWindowFunction):\n  def process(self, key, context, elements<, out|>):\n    yield key\nwords.key_by(lambda word: word).count_window(1).process(Count()).print()",
        error: "argument: 'out'",
        since: "1.16",
    },
    Mistake {
        code: "from pyflink.datastream import OutputTag\ntag = OutputTag('late')\nclass Split(ProcessFunction):\n  def process_element(self, value, ctx):\n    <ctx.output(tag, value)|yield tag, value>\nwords.process(Split()).get_side_output(tag).print()",
        error: "no attribute 'output'",
        since: "1.16",
    },
    Mistake {
        code: "env<.get_config()|>.set_python_executable('python')\nwords.map(str).print()",
        error: "no attribute 'set_python_executable'",
        since: "1.12",
    },
];
