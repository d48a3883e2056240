//! Why PyFlink rejects the code of a job.

/// `from MODULE import NAME`.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct FailingImport {
    pub module: String,
    /// One name, or several with commas between them.
    pub name: String,
    /// The same with each `as ALIAS`.
    pub name_with_alias: String,
    /// The newest version of PyFlink that the job can get.
    pub version: String,
    /// The versions in which the import works, such as `1.12 to 1.20`.
    pub available: Option<String>,
    /// A module that has the name in `version`.
    pub other_module: Option<&'static str>,
}

#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct WrongCall {
    pub class: &'static str,
    pub method: String,
    pub mistake: CallMistake,
}

#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub enum CallMistake {
    /// `methods` are those of the class that take these arguments.
    NoMethod { methods: Vec<&'static str> },
    /// The fields mean the same as in [`FailingImport`].
    OtherVersion { version: String, available: String },
    /// An optional parameter is in square brackets.
    Arguments { parameters: Vec<&'static str> },
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum EventTimeFault {
    /// Only `from_source` gets the strategy with the assigner.
    IgnoredAssigner,
    /// Another method follows `with_timestamp_assigner`.
    DroppedAssigner,
    FunctionAsAssigner,
    NoWatermarks,
}

#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub enum PythonFault {
    WrongCall(Box<WrongCall>),
    EventTime(EventTimeFault),
    FailingImport(Box<FailingImport>),
    NoWatermarkStrategy,
    DurationForWindow,
    TimeForWatermark,
    SourceInPython,
    SinkInPython,
    /// An operator without `output_type` feeds a sink for strings.
    UntypedStream,
    /// A method has a parameter more than PyFlink gives it.
    CollectorParameter,
    /// A method calls `ctx.output`.
    OutputOfContext,
    /// A method calls `ctx.collect`.
    CollectOfContext,
    /// A method returns a string, where PyFlink expects a sequence of results.
    ReturnedString,
    /// `on_timer` always returns `None`.
    TimerWithoutResult,
    /// The imports and calls were not checked.
    UnknownVersion,
    /// A limit has kept a part of the file from being checked.
    TooLong,
}
