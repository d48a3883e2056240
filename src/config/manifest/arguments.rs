//! The arguments of a container, as Flink's start scripts and main classes read them.

use super::entry_point_options::count_own_arguments;
use super::placed_text::PlacedText;
use crate::config::secrets::is_sensitive;

/// What a container of Flink runs.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Role {
    /// A JobManager that waits for jobs.
    JobManager,
    /// A JobManager with the job that it was started for.
    Application,
    TaskManager,
}

/// `-Dkey=value` among the arguments of a container.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Property {
    pub key: String,
    pub value: String,
    /// The argument with the key and the value.
    pub argument: PlacedText,
    pub fault: Option<PropertyFault>,
    /// True if Kubernetes can replace a `$(NAME)` in the value.
    pub(super) has_variable: bool,
}

impl Property {
    /// `key=value`, or `key=...` for a secret.
    pub fn assignment_text(&self) -> String {
        let value = if is_sensitive(&self.key) {
            "..."
        } else {
            &self.value
        };
        format!("{}={value}", self.key)
    }
}

/// Why an argument does not set its option.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PropertyFault {
    /// `-Dkey: value`: Flink reads it as an option with the name `key: value`.
    Colon,
    /// `-D` and `key: value` as two arguments: the process does not start.
    RefusedColon,
    /// `-Dkey=value` behind `jobmanager`: `jobmanager.sh` takes it for the name of the host, or for
    /// the port of the web UI.
    Positional,
}

/// What the arguments of a process say.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(super) struct Arguments {
    /// The address that replaces `jobmanager.rpc.address`.
    pub(super) host: Option<PlacedText>,
    pub(super) properties: Vec<Property>,
}

/// Reads the arguments behind the one that names the role.
pub(super) fn read_arguments(role: Role, words: &[PlacedText]) -> Arguments {
    let mut arguments = Arguments::default();
    let is_property = |word: &PlacedText| word.text.starts_with("-D") && word.text != "-D";
    let mut rest = words;

    // `jobmanager.sh` reads `[HOST [PORT]] [-D key=value ...]`, and knows only a `-D` that stands
    // alone. Other scripts pass all arguments on.
    if role == Role::JobManager {
        while let [first, others @ ..] = rest
            && words.len() - rest.len() < 2
            && first.text != "-D"
        {
            if is_property(first) {
                let property = read_property(&first.text[2..], first);
                // A blank makes the script's test fail, and the argument is lost.
                let fault = property.fault.unwrap_or(PropertyFault::Positional);
                arguments.properties.push(Property {
                    fault: Some(fault),
                    ..property
                });
            } else if rest.len() == words.len()
                && !first.text.starts_with('-')
                && !first.text.contains('=')
            {
                arguments.host = Some(first.clone());
            }
            rest = others;
        }
    }

    read_options(rest, &mut arguments);
    arguments
}

/// The arguments such as `rest.port=8081` that have no `-D` before them, each with its index and
/// its key.
pub(super) fn bare_options(words: &[PlacedText]) -> impl Iterator<Item = (usize, &str)> {
    words.iter().enumerate().filter_map(|(index, word)| {
        // A secret in Base64 ends with `=`, and must not be shown as a key.
        let (key, _) = word
            .text
            .split_once('=')
            .filter(|_| !word.text.ends_with('='))?;
        let is_key_byte = |b: u8| b.is_ascii_alphanumeric() || b"._-".contains(&b);
        let (first_part, _) = key.split_once('.')?;
        let is_plain = |b: u8| b.is_ascii_lowercase() || b.is_ascii_digit() || b == b'-';
        let is_key = first_part.bytes().all(is_plain)
            && !key.starts_with('-')
            && key.bytes().all(is_key_byte);
        let previous = words[..index].last().map_or("", |word| word.text.as_str());
        let is_value = previous.starts_with('-') && !previous.contains('=');
        (is_key && !is_value).then_some((index, key))
    })
}

/// The value of `jobmanager.rpc.address=HOST` without `-D`.
pub(super) fn bare_address(words: &[PlacedText]) -> Option<PlacedText> {
    let (index, key) = bare_options(words).find(|(_, key)| *key == "jobmanager.rpc.address")?;
    let word = &words[index];
    Some(PlacedText {
        text: word.text[key.len() + 1..].to_owned(),
        span: word.span,
    })
}

/// Reads arguments as Flink's main classes do: what follows an unknown one belongs to the job.
fn read_options(words: &[PlacedText], arguments: &mut Arguments) {
    let own_words = &words[..count_own_arguments(words, None)];
    for (index, word) in own_words.iter().enumerate() {
        let next = own_words.get(index + 1);
        if word.text == "-D" {
            let Some(argument) = next else { return };
            let mut property = read_property(&argument.text, argument);
            if property.fault.is_some() {
                property.fault = Some(PropertyFault::RefusedColon);
            }
            arguments.properties.push(property);
        } else if let Some(assignment) = word.text.strip_prefix("-D") {
            arguments.properties.push(read_property(assignment, word));
        } else if ["-h", "--host"].contains(&word.text.as_str()) {
            arguments.host = next.cloned();
        }
    }
}

/// Reads `key=value`, or `key: value`, which is a mistake. A key alone has the value `true`.
fn read_property(assignment: &str, argument: &PlacedText) -> Property {
    let colon = assignment.find(": ").or_else(|| {
        let last = assignment.len().checked_sub(1)?;
        assignment.ends_with(':').then_some(last)
    });
    let equals = assignment.find('=');

    let has_colon = colon.is_some_and(|colon| equals.is_none_or(|equals| colon < equals));
    let separator = if has_colon { colon } else { equals };
    let (key, value) = match separator {
        Some(at) => (&assignment[..at], &assignment[at + 1..]),
        None => (assignment, "true"),
    };
    Property {
        key: key.trim().to_owned(),
        value: value.trim().to_owned(),
        argument: argument.clone(),
        fault: has_colon.then_some(PropertyFault::Colon),
        has_variable: false,
    }
}

#[cfg(test)]
mod tests {
    use super::{Arguments, PropertyFault, Role, read_arguments};
    use crate::config::manifest::PlacedText;
    use crate::config::source::Span;

    fn read(role: Role, words: &[&str]) -> Arguments {
        let placed = words.iter().map(|word| PlacedText {
            text: (*word).to_owned(),
            span: Span::default(),
        });
        read_arguments(role, &placed.collect::<Vec<_>>())
    }

    /// Each property as `key=value` with its fault.
    fn properties(role: Role, words: &[&str]) -> Vec<(String, Option<PropertyFault>)> {
        let properties = read(role, words).properties.into_iter();
        properties
            .map(|property| {
                (
                    format!("{}={}", property.key, property.value),
                    property.fault,
                )
            })
            .collect()
    }

    #[test]
    fn arguments_of_each_process() {
        let host = |role, words: &[&str]| read(role, words).host.map(|host| host.text);
        assert_eq!(
            host(Role::JobManager, &["$(IP)", "8081"]).as_deref(),
            Some("$(IP)")
        );
        assert_eq!(host(Role::JobManager, &["-D", "a=b"]), None);
        assert_eq!(
            host(Role::Application, &["--host", "x"]).as_deref(),
            Some("x")
        );
        assert_eq!(host(Role::TaskManager, &["x"]), None);

        let ok = |text: &str| (text.to_owned(), None);
        let wrong = |text: &str, fault| (text.to_owned(), Some(fault));
        assert_eq!(
            properties(Role::JobManager, &["jm", "-D", "a.b=c:d", "-De=f"]),
            [ok("a.b=c:d"), ok("e=f")]
        );
        assert_eq!(
            properties(Role::JobManager, &["-Da=b", "-Dc: d", "-De"]),
            [
                wrong("a=b", PropertyFault::Positional),
                wrong("c=d", PropertyFault::Colon),
                ok("e=true")
            ]
        );
        assert_eq!(
            properties(Role::TaskManager, &["-Da=b", "-D", "c: d", "-De: f=g"]),
            [
                ok("a=b"),
                wrong("c=d", PropertyFault::RefusedColon),
                wrong("e=f=g", PropertyFault::Colon)
            ]
        );
        // The job gets what follows its own arguments.
        assert_eq!(
            properties(Role::Application, &["-j", "X", "-Da=b", "--input", "-Dc=d"]),
            [ok("a=b")]
        );
        assert_eq!(
            properties(Role::Application, &["--job-classname=X", "-Da=b"]),
            [ok("a=b")]
        );
    }
}
