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
    /// `PARTITIONED BY` has a function such as `days(time)`.
    PartitionFunction,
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
    WrongValue {
        key: String,
        meant: &'static str,
        failing_use: TableUse,
    },
    MissingOption {
        key: &'static str,
    },
    /// The table needs the option `key`, because it has the option `cause`.
    MissingCompanion {
        key: &'static str,
        cause: &'static str,
        failing_use: TableUse,
    },
    /// The table needs this option, and has one that is nearly called so.
    MisspeltOption {
        key: &'static str,
    },
    /// `ignore-parse-errors` and `fail-on-missing-field` are both true.
    ContraryOptions,
    /// A table for `filesystem` has an option such as `s3.endpoint`.
    OptionForS3,
    /// A primary key lacks `NOT ENFORCED`.
    EnforcedKey,
    /// A table for `kafka` has a primary key, and a format without updates.
    KeyWithoutUpdates,
    /// A table for `upsert-kafka` has no primary key.
    MissingKey,
    /// A column with `METADATA` names none of [`KAFKA_METADATA`].
    UnknownMetadata,
}

/// What a column of a table for Kafka can read with `METADATA FROM`.
pub const KAFKA_METADATA: [&str; 7] = [
    "headers",
    "leader-epoch",
    "offset",
    "partition",
    "timestamp",
    "timestamp-type",
    "topic",
];

impl TableFault {
    /// True if `LIKE`, `ALTER TABLE` or a hint can add what the table lacks.
    pub const fn is_about_missing_part(&self) -> bool {
        matches!(
            self,
            Self::MissingCompanion { .. }
                | Self::MissingKey
                | Self::MissingOption { .. }
                | Self::MisspeltOption { .. }
        )
    }

    pub const fn failing_use(&self) -> TableUse {
        match self {
            Self::WrongValue { failing_use, .. } | Self::MissingCompanion { failing_use, .. } => {
                *failing_use
            }
            Self::ContraryOptions | Self::UnknownMetadata => TableUse::Reading,
            _ => TableUse::Any,
        }
    }
}

/// What a job does with a table.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum TableUse {
    Reading,
    Writing,
    Any,
}

/// What to do with a key that a table cannot have.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub enum KeyCorrection {
    Rename(String),
    /// The table already has the option that is meant.
    Merge(String),
    /// Delete an option for the start of `upsert-kafka`, which always reads the whole topic.
    ReadFromBeginning,
    /// Delete `key.fields`, for which `upsert-kafka` takes the primary key.
    UsePrimaryKey,
    /// No option replaces it.
    Delete,
}

/// Why Iceberg refuses the `catalog-type` of a catalog or a table.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum CatalogFault {
    /// Flink gets the catalog `name` only through `catalog-impl` with this class.
    UnknownType {
        name: &'static str,
        class: &'static str,
    },
    /// `catalog-impl` is set, too.
    TypeBesideClass,
}

/// Why the query of an `INSERT` does not fit `table`.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub enum InsertFault {
    /// The table has `expected` columns, and the query has `given`.
    ColumnCount {
        table: String,
        expected: usize,
        given: usize,
    },
    Updates {
        table: String,
        sink: AppendingSink,
        cause: UpdateCause,
        /// True if Flink can demand `ON CONFLICT` as soon as the table has a primary key.
        lacks_on_conflict: bool,
    },
    /// The table has a primary key, the query has none, and the statement lacks `ON CONFLICT`.
    UnhandledConflict { table: String },
}

/// The option that lets Flink 2.3 accept a statement without `ON CONFLICT`.
pub const REQUIRE_ON_CONFLICT: &str = "table.exec.sink.require-on-conflict";

/// With either option, Flink 2.3 can accept such a statement.
pub const CONFLICT_OPTIONS: [&str; 2] = [REQUIRE_ON_CONFLICT, "table.exec.sink.upsert-materialize"];

/// A table that cannot take updates.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum AppendingSink {
    Files,
    JdbcWithoutKey,
    Kafka,
}

/// Why a query updates rows that it has already written.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum UpdateCause {
    /// `GROUP BY` without a window.
    Aggregate,
    /// The query reads a table with changes.
    Source,
}
