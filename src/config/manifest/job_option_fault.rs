//! What can be wrong with an option of Flink that a job sets itself.

#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct JobOptionFault {
    /// The key as the job writes it.
    pub key: String,
    /// The newest Flink version that the job can get.
    pub version: String,
    pub mistake: OptionMistake,
}

#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub enum OptionMistake {
    /// No version has the key, but one that is similar.
    Misspelt {
        meant: &'static str,
        /// False if the job can mean another option, or if the value does not fit this one.
        is_sure: bool,
    },
    /// Only other versions have the key. `name` is the one that the job's versions read instead.
    OtherName { name: &'static str },
    /// Only other versions have the option, such as `1.19 to 2.3`.
    Absent { available: String },
    /// The value does not fit the type of `option`, which is the current name of the key.
    WrongType { option: &'static str },
    /// A report must not show `strategy`.
    UnknownStrategy { strategy: String },
    /// Only Flink 1 has the value.
    RemovedValue { replacement: &'static str },
    /// Only the configuration of the JobManager can set the option.
    OfCluster,
    /// This option and the later ones were not checked.
    TooMany,
}
