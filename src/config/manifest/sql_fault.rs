//! Why Flink SQL refuses a statement.

#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub enum SqlFault {
    /// The file uses this word as a name, without backticks.
    ReservedWord(String),
    MissingComma,
    /// A comma follows the last column or option.
    LastComma,
    /// `WATERMARK FOR` names a column with a number or a text.
    WatermarkWithoutTime,
    /// The statements were not checked.
    UnknownVersion,
    /// The brackets or quotes of a table are not paired.
    UnreadTable,
}

/// Why Flink cannot use a table whose statement it can parse.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub enum TableFault {
    UnsupportedOption {
        key: String,
        correction: KeyCorrection,
    },
    /// The option `key` has a value that is nearly `meant`.
    WrongValue { key: String, meant: &'static str },
    /// The table needs this option. With `cause`, it only needs it because of that other option.
    MissingOption {
        key: &'static str,
        cause: Option<&'static str>,
    },
    /// The table needs this option, and has one that is nearly called so.
    MisspeltOption { key: &'static str },
    /// `ignore-parse-errors` and `fail-on-missing-field` are both true.
    ContraryOptions,
    /// A primary key lacks `NOT ENFORCED`.
    EnforcedKey,
    /// A table for `kafka` has a primary key, and a format without updates.
    KeyWithoutUpdates,
    /// A table for `upsert-kafka` has no primary key.
    MissingKey,
}

/// What to do with a key that a table cannot have.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub enum KeyCorrection {
    Rename(String),
    /// The table already has the option that is meant.
    Merge(String),
    /// No option replaces it.
    Delete,
}
