//! Classes that many jobs use, and that Flink 2 has removed. `tests/oracle/images.rs` compares the
//! list with the jars.

/// Flink 1.12 and 1.20 have these classes, and the jars of 2.0 and 2.3 do not.
pub const REMOVED_CLASSES: [&str; 11] = [
    "org.apache.flink.api.common.restartstrategy.RestartStrategies",
    "org.apache.flink.api.common.time.Time",
    "org.apache.flink.api.java.DataSet",
    "org.apache.flink.api.java.ExecutionEnvironment",
    "org.apache.flink.streaming.api.TimeCharacteristic",
    "org.apache.flink.streaming.api.functions.sink.RichSinkFunction",
    "org.apache.flink.streaming.api.functions.sink.SinkFunction",
    "org.apache.flink.streaming.api.functions.source.RichParallelSourceFunction",
    "org.apache.flink.streaming.api.functions.source.RichSourceFunction",
    "org.apache.flink.streaming.api.functions.source.SourceFunction",
    "org.apache.flink.streaming.api.windowing.time.Time",
];

/// What a job uses that Flink 2 does not have.
#[derive(Debug, Clone, Copy)]
pub enum OldApi {
    Class(&'static str),
    /// Its parameter has another class in Flink 2, so a job that is compiled for Flink 1 cannot
    /// call it.
    Method(&'static str),
    /// A part of a library that has no release for Flink 2.
    Library(&'static str),
    /// A class of Kafka's connector. Its releases for Flink 1 fail on Flink 2.
    Connector(&'static str),
}

impl OldApi {
    /// "removed `Time`"
    pub fn change_text(self) -> String {
        match self {
            Self::Class(class) | Self::Library(class) => {
                format!("removed `{}`", class.rsplit('.').next().unwrap_or(class))
            }
            Self::Method(method) => format!("changed `{method}`"),
            Self::Connector(class) => {
                let name = class.rsplit('.').next().unwrap_or(class);
                format!("removed an API that the `{name}` for Flink 1 needs")
            }
        }
    }
}

pub fn first_use(code: &str) -> Option<OldApi> {
    first_class(code, &REMOVED_CLASSES)
        .map(OldApi::Class)
        .or_else(|| first_method(code).map(OldApi::Method))
        .or_else(|| gets_state_in_old_open(code).then_some(OldApi::Method("open")))
}

/// Finds the old classes of Kafka's connector, which extend `SourceFunction` and `SinkFunction`,
/// and Flink's own API for Scala.
pub fn first_library_use(code: &str) -> Option<OldApi> {
    const KAFKA_CLASSES: [&str; 2] = [
        "org.apache.flink.streaming.connectors.kafka.FlinkKafkaConsumer",
        "org.apache.flink.streaming.connectors.kafka.FlinkKafkaProducer",
    ];

    let uses_scala = code.contains("StreamExecutionEnvironment.getExecutionEnvironment")
        && code
            .lines()
            .any(|line| line.starts_with("import org.apache.flink.streaming.api.scala."))
        && !code.contains("api.environment.");
    first_class(code, &KAFKA_CLASSES)
        .or(uses_scala.then_some("flink-streaming-scala"))
        .map(OldApi::Library)
}

/// In the connectors up to 3.4, the sink needs `TwoPhaseCommittingSink`, and the source needs a
/// removed constructor of `SingleThreadFetcherManager`.
pub fn first_connector_use(code: &str) -> Option<OldApi> {
    const CLASSES: [&str; 2] = [
        "org.apache.flink.connector.kafka.sink.KafkaSink",
        "org.apache.flink.connector.kafka.source.KafkaSource",
    ];

    first_class(code, &CLASSES).map(OldApi::Connector)
}

/// Flink 2 calls only `open(OpenContext)`, so the fields for this state stay `null`.
fn gets_state_in_old_open(code: &str) -> bool {
    const METHOD: &str = "public void open(Configuration ";

    code.contains(METHOD) && !code.contains("OpenContext") && {
        let method = code
            .lines()
            .map(str::trim)
            .skip_while(|line| !line.starts_with(METHOD));
        method.take_while(|line| *line != "}").any(|line| {
            !line.starts_with("//")
                && line.contains("getRuntimeContext()")
                && line.contains("State(")
        })
    }
}

/// The first of the classes that a file of Java, Kotlin or Scala imports and uses.
fn first_class(code: &str, classes: &[&'static str]) -> Option<&'static str> {
    let is_import = |line: &&str| line.starts_with("import ");
    let is_imported = |class: &str| {
        let mut imports = code.lines().filter(is_import);
        imports.any(|line| line.trim_end().trim_end_matches(';').ends_with(class))
    };
    // The compiler drops an import that nothing uses.
    let is_used = |class: &str| {
        let other_lines = code.lines().filter(|line| !is_import(line));
        let code_parts = other_lines.filter_map(|line| line.split("//").next());
        let mut words = code_parts.flat_map(|part| part.split(|c: char| !c.is_alphanumeric()));
        let short_name = class.rsplit('.').next();
        words.any(|word| Some(word) == short_name)
    };

    let mut named = classes.iter().copied().filter(|class| code.contains(class));
    named.find(|class| is_imported(class) && is_used(class))
}

/// Methods of the API for streams, each with the class of its parameter in Flink 1.
pub const CHANGED_METHODS: [(&str, &str); 2] = [
    (
        "addSink",
        "org.apache.flink.streaming.api.functions.sink.SinkFunction",
    ),
    (
        "addSource",
        "org.apache.flink.streaming.api.functions.source.SourceFunction",
    ),
];

fn first_method(code: &str) -> Option<&'static str> {
    if !code.contains("import org.apache.flink.streaming.api.") {
        return None;
    }

    let is_called = |method: &str| {
        let call = format!(".{method}(");
        code.lines()
            .filter_map(|line| line.split("//").next())
            .any(|part| part.contains(&call))
    };
    CHANGED_METHODS
        .into_iter()
        .find(|(method, _)| is_called(method))
        .map(|(method, _)| method)
}
