//! What Flink reads from a configuration file: the options with their places, notes on odd lines,
//! and whether Flink would start.

use super::java;
use super::secrets::names::{HIDDEN, is_sensitive};
use super::secrets::pairs::without_likely_secrets;
use super::source::Span;
use foldhash::fast::RandomState;
use std::collections::HashMap;

/// Which of Flink's two readers loads a file.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Reader {
    /// The line reader of `flink-conf.yaml` (`GlobalConfiguration.loadLegacyYAMLResource`, to
    /// 1.20).
    Legacy,
    /// snakeyaml-engine with the core schema, whose maps are then flattened (`config.yaml`, from
    /// 1.19).
    Yaml,
}

/// The origin of an entry.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Origin {
    /// The file.
    File,
    /// `-D key=value`. Flink adds these entries last, and replaces only the same key.
    CommandLine,
    /// Another file that the same process gets: a compose file with `FLINK_PROPERTIES`, the
    /// configuration that its container mounts, or the operator's default configuration. Findings about
    /// the entry belong to that file.
    OtherFile,
}

/// A key and its value, as Flink stores them, with their places in the file.
#[derive(Debug, Clone, PartialEq)]
pub struct Entry {
    /// The key as Flink stores it. In a `config.yaml`, dots join the keys of nested maps.
    pub key: String,
    /// The place of the key. For a nested key, that of its last part. Empty for `-D`.
    pub key_span: Span,
    /// The value as Flink stores it.
    pub raw: Raw,
    /// The place of the value. Empty for `-D`.
    pub value_span: Span,
    pub origin: Origin,
    /// True if the value must not be shown: the key is sensitive, or an alias shares the value with
    /// a sensitive key.
    pub secret: bool,
}

impl Entry {
    /// An entry that only makes the report mask a place in the file.
    pub fn hidden(key: &str, value_span: Span) -> Self {
        Self {
            key: key.to_owned(),
            key_span: Span::default(),
            raw: Raw::Str(String::new()),
            value_span,
            origin: Origin::File,
            secret: true,
        }
    }

    /// `text`, which was made from the value, with masks for what can be secret.
    pub fn shown(&self, text: &str) -> String {
        if self.secret {
            return HIDDEN.to_owned();
        }
        without_likely_secrets(&self.key, text)
    }

    /// The value as a text (`String.valueOf`). Flink converts this text to the type of the option.
    pub fn text(&self) -> String {
        self.raw.java_text()
    }
}

/// Something that the author of the file may not expect.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Note {
    pub kind: NoteKind,
    /// The place in the file.
    pub span: Span,
}

/// A key that is a prefix of other keys: `state.backend` beside `state.backend.incremental`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NestedKey {
    pub key: String,
    pub longer_keys: Vec<String>,
    pub outcome: Nesting,
}

/// What the start script of an image makes of a [`NestedKey`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Nesting {
    DropsLongerKeys,
    /// The script writes an error message into `config.yaml`.
    BreaksFile,
    /// fctl cannot tell whether the script drops the keys or breaks the file.
    Either,
}

/// The kinds of [`Note`]. Exactly one rule reports each of them.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum NoteKind {
    /// A line without `: `, which Flink ignores. The edit corrects it.
    NoSeparator(Option<(Span, String)>),
    /// `---`, `...` or a directive, which the line reader ignores.
    DocumentMarker,
    /// A line with a tab after the colon, which Flink ignores. The span is the white space to
    /// replace by a space.
    TabAfterColon(Span),
    /// `key:` with an indented block. Flink ignores the key, and reads the keys in the block as
    /// top-level keys.
    NestedBlock(Block),
    /// `key:` without a value.
    EmptyValue,
    /// This key is null in a `config.yaml`. Flink does not start.
    NullValue(String),
    /// A `#` inside of a value, which ends there. The number is the index of the entry.
    CutByHash(usize),
    /// The same key twice in one YAML map. The span is that of the first one.
    DuplicateKey(String, Span),
    /// The YAML engine refuses the file, for this reason.
    NotYaml(String),
    /// A UTF-8 byte order mark. True if Flink reads it as part of the first key.
    ByteOrderMark(bool),
    /// The number of lines that end with CR LF.
    CarriageReturns(usize),
    /// The number of lines that end with CR alone.
    LoneCarriageReturns(usize),
    /// The number of characters U+FFFD that replace bytes that are not UTF-8.
    InvalidUtf8(usize),
    /// NUL, or another control character.
    ControlCharacter(char),
    /// `config.yaml` in UTF-16 or UTF-32.
    WideEncoding(&'static str),
    /// A line of `FLINK_PROPERTIES` has `=` behind this key, and the start script adds another one.
    EqualsInProperties(String),
    /// The start script removes the spaces inside of the value of this key in `FLINK_PROPERTIES`.
    SpacesInProperties(String),
    /// The start script keeps the comment behind the value of this key in `FLINK_PROPERTIES`.
    CommentInProperties,
    /// A key of `FLINK_PROPERTIES` or of the image is a prefix of other keys.
    NestedInProperties(Box<NestedKey>),
    /// `FLINK_PROPERTIES` is a map in a compose file, which Docker Compose refuses.
    RefusedByCompose,
    /// `spec.flinkConfiguration` is one text, which the Flink Kubernetes operator refuses.
    RefusedByOperator,
    /// A number, a truth value or null in an object of Kubernetes that wants a text.
    NoText,
    /// The operator ignores this option, because a field of `spec` replaces it.
    ReplacedBySpec {
        option: String,
        /// `spec.jobManager.replicas`.
        field: &'static str,
        value: String,
        /// True if the field gives a process more memory than the option.
        is_more_memory: bool,
    },
}

/// Whether Flink would start with this file.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Load {
    Ok,
    /// Flink does not start, for this reason.
    Refused(String),
    /// fctl does not know, for this reason.
    Unjudged(String),
}

/// What Flink reads from a configuration file.
#[derive(Debug, Clone, PartialEq)]
pub struct Config {
    /// All entries, in the order of the file. The last one of a key wins.
    pub entries: Vec<Entry>,
    /// Odd lines, in the order of the file.
    pub notes: Vec<Note>,
    pub load: Load,
}

impl Config {
    /// A configuration that Flink refuses without reading it.
    pub fn refused(reason: String) -> Self {
        Self {
            entries: Vec::new(),
            notes: Vec::new(),
            load: Load::Refused(reason),
        }
    }

    /// The entry that Flink uses for a key: the last one.
    pub fn get(&self, key: &str) -> Option<&Entry> {
        self.entries.iter().rev().find(|e| e.key == key)
    }

    /// The index of the entry that Flink uses for a key.
    pub fn position(&self, key: &str) -> Option<usize> {
        self.entries.iter().rposition(|e| e.key == key)
    }

    /// For each key, the entry that counts. Use this instead of [`Self::get`] to look up many keys.
    pub fn by_key(&self) -> HashMap<&str, &Entry, RandomState> {
        let entries = self.entries.iter();
        entries.map(|entry| (entry.key.as_str(), entry)).collect()
    }

    /// The entries that Flink uses, in the order of the file: the last one of each key.
    pub fn effective(&self) -> impl Iterator<Item = &Entry> {
        let last: HashMap<&str, usize, RandomState> = self
            .entries
            .iter()
            .enumerate()
            .map(|(i, e)| (e.key.as_str(), i))
            .collect();
        self.entries
            .iter()
            .enumerate()
            .filter(move |(i, e)| last.get(e.key.as_str()) == Some(i))
            .map(|(_, e)| e)
    }

    /// The same configuration with other places, which `new_span` returns for the old ones.
    #[must_use]
    pub fn moved(mut self, new_span: &dyn Fn(Span) -> Span) -> Self {
        for entry in &mut self.entries {
            entry.key_span = new_span(entry.key_span);
            entry.value_span = new_span(entry.value_span);
        }

        for note in &mut self.notes {
            note.span = new_span(note.span);
            match &mut note.kind {
                NoteKind::NoSeparator(Some((span, _)))
                | NoteKind::TabAfterColon(span)
                | NoteKind::DuplicateKey(_, span) => *span = new_span(*span),
                NoteKind::NestedBlock(block) => {
                    block.end = new_span(Span::new(block.end, block.end)).end;
                }
                _ => {}
            }
        }

        self
    }

    /// Adds an entry as `-Dkey=value` does: after all others.
    pub fn overlay(&mut self, key: &str, value: &str) {
        self.entries.push(Entry {
            secret: is_sensitive(key),
            key: key.to_owned(),
            key_span: Span::default(),
            raw: Raw::Str(value.to_owned()),
            value_span: Span::default(),
            origin: Origin::CommandLine,
        });
    }

    /// Adds options that another file sets for the same process.
    pub fn add_from_other_file(&mut self, options: impl IntoIterator<Item = (String, String)>) {
        for (key, value) in options {
            self.overlay(&key, &value);
            if let Some(added) = self.entries.last_mut() {
                added.origin = Origin::OtherFile;
            }
        }
    }

    /// `Configuration.toMap()`: each key with the text that Flink writes for its value.
    pub fn to_map(&self) -> std::collections::BTreeMap<String, String> {
        self.entries
            .iter()
            .map(|e| (e.key.clone(), e.raw.yaml_text()))
            .collect()
    }
}

/// A value as Flink's configuration map holds it.
#[derive(Debug, Clone, PartialEq)]
pub enum Raw {
    /// `String`. Also a list, which Flink stores as a text (`YamlParserUtils.toYAMLString`).
    Str(String),
    /// `Integer`.
    Int(i32),
    /// `Long`.
    Long(i64),
    /// `BigInteger`, in decimal.
    Big(String),
    /// `Boolean`.
    Bool(bool),
    /// `Double`.
    Double(f64),
    /// A Java object that no option uses (`byte[]`, `Set`), as YAML.
    Other(String),
}

impl Raw {
    /// `String.valueOf(value)`. Flink converts this text to the type of the option.
    pub fn java_text(&self) -> String {
        match self {
            Self::Double(d) => java::double_text(*d),
            _ => self.yaml_text(),
        }
    }

    /// `ConfigurationUtils.convertToString`: the text in `Configuration.toMap`.
    pub fn yaml_text(&self) -> String {
        match self {
            Self::Str(s) | Self::Big(s) | Self::Other(s) => s.clone(),
            Self::Int(i) => i.to_string(),
            Self::Long(i) => i.to_string(),
            Self::Bool(b) => b.to_string(),
            Self::Double(d) if d.is_nan() => ".nan".to_owned(),
            Self::Double(d) if d.is_infinite() => {
                if *d > 0.0 { ".inf" } else { "-.inf" }.to_owned()
            }
            Self::Double(d) => java::double_text(*d),
        }
    }
}

/// The indented lines, or the list, below a line `key:`. For Flink, they are lines like all others.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Block {
    /// The number of keys that Flink reads from them.
    pub stored: usize,
    /// The first keys that their author meant, in full.
    pub meant: Vec<String>,
    /// The number of further keys that their author meant.
    pub others: usize,
    /// The end of the last line, as a byte offset.
    pub end: usize,
}
