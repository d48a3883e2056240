//! Finds the option that a wrong key of a table means. Vendors and new releases add options, so a key
//! is only wrong if it is a known one in another spelling or at the wrong place.

use super::placeholders::{is_literal, is_template_action};
use super::statements::{SqlStatement, continues_secret_name};
use super::tokens::SqlToken;
use crate::config::Span;
use crate::config::manifest::KeyCorrection;
use std::collections::HashMap;
use std::sync::LazyLock;
use strsim::osa_distance;

/// Each line has a connector or a format, and some of the keys that its oldest or newest release has.
/// `tests/run kafka` compares the file with the jars.
const KNOWN_KEYS: &str = include_str!("table_options.tsv");

/// The connectors whose options fctl checks.
const CONNECTORS: [&str; 3] = ["jdbc", "kafka", "upsert-kafka"];

/// Each option that names a format, with the text in front of that format's own options.
const FORMAT_KEYS: [(&str, &str); 3] = [
    ("format", ""),
    ("value.format", "value."),
    ("key.format", "key."),
];

/// How settings of Kafka's own client begin. A table passes them on only behind `properties.`.
const CLIENT_SETTINGS: [&str; 9] = [
    "auto.offset.reset",
    "bootstrap.servers",
    "client.id",
    "group.id",
    "isolation.level",
    "sasl.",
    "security.protocol",
    "ssl.",
    "transaction.timeout.ms",
];

/// Names that other programs have for the options of `jdbc`.
const JDBC_NAMES: [(&str, &str); 3] = [
    ("dbtable", "table-name"),
    ("table", "table-name"),
    ("user", "username"),
];

/// No key of a table is longer, in bytes.
const LONGEST_KEY: usize = 100;

/// `'key' = 'value'`, without the quotes.
#[derive(Clone, Copy)]
pub(super) struct TableOption<'a> {
    pub(super) key: &'a str,
    pub(super) value: &'a str,
    /// The place of the key. A report hides the value.
    pub(super) place: Span,
}

/// The options of a table with one of the [`CONNECTORS`].
pub(super) struct TableOptions<'a> {
    pub(super) connector: TableOption<'a>,
    pub(super) all: Vec<TableOption<'a>>,
    by_key: HashMap<&'a str, TableOption<'a>>,
    /// False if a placeholder can bring further options.
    pub(super) is_complete: bool,
}

impl<'a> TableOptions<'a> {
    /// `None` for another connector, and for a template that chooses between options.
    pub(super) fn read(table: &SqlStatement<'a>) -> Option<Self> {
        let mut all = written_options(table)?;
        let is_complete = are_complete(&all, table);

        // Flink takes the last of several options with one key.
        let by_key: HashMap<_, _> = all.iter().map(|option| (option.key, *option)).collect();
        all.retain(|option| {
            by_key
                .get(option.key)
                .is_some_and(|last| last.place == option.place)
        });

        let connector = *by_key.get("connector")?;
        CONNECTORS.contains(&connector.value).then_some(Self {
            connector,
            all,
            by_key,
            is_complete,
        })
    }

    pub(super) fn get(&self, key: &str) -> Option<TableOption<'a>> {
        self.by_key.get(key).copied()
    }

    /// The format of the values of a topic.
    pub(super) fn format(&self) -> Option<&'a str> {
        let option = self.get("format").or_else(|| self.get("value.format"))?;
        Some(option.value)
    }

    /// `None` for a key that is right, or that fctl does not know.
    pub(super) fn correction_of(&self, key: &str) -> Option<KeyCorrection> {
        let connector = self.connector.value;
        // Kafka's client gets these keys, and ignores those that it does not know.
        let is_for_client = connector != "jdbc" && key.starts_with("properties.");
        if !is_literal(key) || !can_be_quoted(key) || is_for_client || has_key(connector, key) {
            return None;
        }

        let correction = if connector == "jdbc" {
            let other_name = JDBC_NAMES.iter().find(|(other, _)| *other == key);
            other_name.map(|(_, name)| KeyCorrection::Rename((*name).to_owned()))
        } else {
            self.correction_for_kafka(key)
        };
        let nearly_right = || {
            Some(KeyCorrection::Rename(
                similar_key(connector, key)?.to_owned(),
            ))
        };

        match correction.or_else(nearly_right)? {
            KeyCorrection::Rename(meant) if self.get(&meant).is_some() => {
                Some(KeyCorrection::Merge(meant))
            }
            correction => Some(correction),
        }
    }

    fn correction_for_kafka(&self, key: &str) -> Option<KeyCorrection> {
        let setting = key.strip_prefix("kafka.").unwrap_or(key);
        if CLIENT_SETTINGS
            .iter()
            .any(|start| setting.starts_with(start))
        {
            return Some(KeyCorrection::Rename(format!("properties.{setting}")));
        }

        // A table for `kafka` can have these keys, so only one for `upsert-kafka` gets here with them.
        match key {
            "format" => Some(KeyCorrection::Rename("value.format".to_owned())),
            "key.fields" => Some(KeyCorrection::UsePrimaryKey),
            _ if !has_key("kafka", key) => self.correction_for_format(key),
            _ if key.starts_with("scan.startup.") => Some(KeyCorrection::ReadFromBeginning),
            _ => Some(KeyCorrection::Delete),
        }
    }

    /// Checks a key such as `value.json.ignore-parse-errors`.
    fn correction_for_format(&self, key: &str) -> Option<KeyCorrection> {
        let formats = FORMAT_KEYS.map(|(name, side)| Some((side, self.get(name)?.value)));
        let formats = || formats.iter().flatten().copied();
        if !self.is_complete || !formats().all(|(_, format)| is_literal(format)) {
            return None;
        }

        let without_side = ["key.", "value."]
            .iter()
            .find_map(|side| key.strip_prefix(side));
        let (named_format, name) = without_side.unwrap_or(key).split_once('.')?;
        let is_of_table = formats().any(|(_, format)| format == named_format);
        let is_format = !keys_of(named_format).is_empty() && !CONNECTORS.contains(&named_format);
        if !is_of_table && !is_format {
            return None;
        }

        // With the right beginning, only the spelling can be wrong.
        let start = &key[..key.len() - name.len()];
        if formats().any(|(side, format)| start == format!("{side}{format}.")) {
            let meant = similar_key(named_format, name).filter(|_| !has_key(named_format, name))?;
            return Some(KeyCorrection::Rename(format!("{start}{meant}")));
        }

        // A format that fctl does not know can read the options of another one.
        let is_for_keys = key.starts_with("key.");
        let (side, format) = formats().find(|(side, _)| (*side == "key.") == is_for_keys)?;
        if format == named_format || has_key(format, name) {
            Some(KeyCorrection::Rename(format!("{side}{format}.{name}")))
        } else {
            keys_of(format).first().map(|_| KeyCorrection::Delete)
        }
    }
}

/// The options of a table or a catalog. `None` for a template that chooses between options.
pub(super) fn written_options<'a>(statement: &SqlStatement<'a>) -> Option<Vec<TableOption<'a>>> {
    let [_with, _open, list @ .., _close] = &statement.options[..] else {
        return None;
    };
    if list.iter().copied().any(is_template_action) {
        return None;
    }

    let entries = list.split(|token| token.is(","));
    Some(entries.filter_map(read_option).collect())
}

/// The options of a table. `None` if a placeholder can bring further ones.
pub(super) fn complete_options<'a>(table: &SqlStatement<'a>) -> Option<Vec<TableOption<'a>>> {
    written_options(table).filter(|options| are_complete(options, table))
}

fn are_complete(options: &[TableOption<'_>], table: &SqlStatement<'_>) -> bool {
    let entries = table.options.split(|token| token.is(","));
    options.len() == entries.count() && options.iter().all(|option| is_literal(option.key))
}

fn read_option<'a>(entry: &[SqlToken<'a>]) -> Option<TableOption<'a>> {
    let [key, sign, value] = entry else {
        return None;
    };
    (key.is_string() && sign.is("=") && value.is_string()).then(|| TableOption {
        key: key.text.trim_matches('\''),
        value: value.text.trim_matches('\''),
        place: key.place,
    })
}

/// False for a key into which somebody may have written its value, which can be a password.
fn can_be_quoted(key: &str) -> bool {
    let looks_random = key.contains(char::is_uppercase) && key.contains(char::is_numeric);
    key.len() <= LONGEST_KEY && !key.contains(' ') && !looks_random && !continues_secret_name(key)
}

struct KnownKey {
    key: &'static str,
    /// The result of [`letters_of`].
    letters: String,
}

/// `name` is that of a connector or a format. Empty for one that fctl does not know.
fn keys_of(name: &str) -> &'static [KnownKey] {
    static KEYS: LazyLock<HashMap<&str, Vec<KnownKey>>> = LazyLock::new(|| {
        let mut all: HashMap<&str, Vec<KnownKey>> = HashMap::new();
        for (name, keys) in KNOWN_KEYS.lines().filter_map(|line| line.split_once('\t')) {
            let known = keys.split(' ').map(|key| KnownKey {
                key,
                letters: letters_of(key),
            });
            all.entry(name).or_default().extend(known);
        }
        all
    });
    KEYS.get(name).map_or(&[], Vec::as_slice)
}

fn has_key(name: &str, key: &str) -> bool {
    keys_of(name).iter().any(|known| known.key == key)
}

/// The key of a connector or format that differs from `key` only in signs, case and one letter.
fn similar_key(name: &str, key: &str) -> Option<&'static str> {
    let letters = letters_of(key);
    let mut known = keys_of(name).iter();
    let similar = known.find(|known| are_similar(&letters, &known.letters))?;
    Some(similar.key)
}

/// True if two results of [`letters_of`] differ in at most one letter. `url` is too short for that.
pub(super) fn are_similar(letters: &str, known: &str) -> bool {
    known.len() > "url".len()
        && letters.len().abs_diff(known.len()) <= 1
        && osa_distance(letters, known) <= 1
}

/// `iso8601` for `ISO-8601`.
pub(super) fn letters_of(text: &str) -> String {
    let letters = text.chars().filter(char::is_ascii_alphanumeric);
    letters.map(|c| c.to_ascii_lowercase()).collect()
}
