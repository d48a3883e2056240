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
pub enum PythonFault {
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
    /// The imports were not checked.
    UnknownVersion,
    /// A limit has kept a part of the file from being checked.
    TooLong,
}
