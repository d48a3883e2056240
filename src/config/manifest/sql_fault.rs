//! Why the parser of Flink SQL refuses a statement.

#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub enum SqlFault {
    /// The file uses these words as names, without backticks.
    ReservedWords(Vec<String>),
    MissingComma,
    /// A comma follows the last column or option.
    LastComma,
}
