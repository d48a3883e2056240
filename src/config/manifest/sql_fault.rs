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
