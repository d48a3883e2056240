//! Files with environment variables, as Docker Compose reads them (`env_file`).

use super::image::with_default_values;
use super::names::PROPERTIES;
use super::properties;
use super::secret_variable::SecretVariable;
use crate::config::entries::Config;
use crate::config::legacy;
use crate::config::secrets::is_sensitive;
use crate::config::source::Span;
use std::collections::HashMap;

/// No name of an image is longer.
const LONGEST_IMAGE: usize = 255;

/// The configuration that an `env_file` sets.
#[derive(Debug)]
pub struct EnvFileConfig {
    /// As the Docker images up to 1.18 read it.
    pub config: Config,
    /// As those from 1.19 on read it.
    pub newer_config: Config,
}

/// Reads `FLINK_PROPERTIES` in an `env_file`. `None` if it is not set there. The last one counts.
pub fn read_env_file(text: &str) -> Option<EnvFileConfig> {
    let (_, value) = variables(text)
        .into_iter()
        .rfind(|(name, _)| *name == PROPERTIES)?;
    let raw = &text[value.start..value.end];

    // Places are only those of the file if the value has no escaped characters.
    let is_double_quoted = text[..value.start].ends_with('"');
    let unescaped = if is_double_quoted && raw.contains('\\') {
        raw.replace("\\n", "\n").replace("\\\"", "\"")
    } else {
        raw.to_owned()
    };
    let is_exact = unescaped == raw;
    let in_file = |span: Span| {
        if is_exact {
            Span::new(value.start + span.start, value.start + span.end)
        } else {
            value
        }
    };
    Some(EnvFileConfig {
        config: legacy::read(&unescaped).moved(&in_file),
        newer_config: properties::read(&unescaped).moved(&in_file),
    })
}

/// The first variable of an `env_file` whose value is a real secret.
pub fn first_secret(text: &str) -> Option<SecretVariable> {
    let mut all = variables(text).into_iter();
    all.find_map(|(name, value)| SecretVariable::of(name, &text[value.start..value.end]))
}

/// The variables of a `.env` that can be a part of the name of an image.
#[derive(Debug)]
pub struct ImageVariables(HashMap<String, String>);

impl ImageVariables {
    /// Leaves out secrets, because reports show the name of the image.
    pub fn read(text: &str) -> Self {
        let all = variables(text).into_iter();
        let pairs = all.map(|(name, place)| (name, text[place.start..place.end].trim()));
        let usable = pairs.filter(|(name, value)| {
            (1..=LONGEST_IMAGE).contains(&value.len()) && !is_sensitive(name)
        });
        Self(usable.map(|(n, v)| (n.to_owned(), v.to_owned())).collect())
    }

    pub fn contains(&self, name: &str) -> bool {
        self.0.contains_key(name)
    }

    /// The value of an argument of a build. Only those that can choose a version get values from
    /// `.env`: the address of a download can have a password.
    pub fn resolve_argument(&self, name: &str, value: &str) -> String {
        if name
            .to_uppercase()
            .rsplit('_')
            .next()
            .is_some_and(|word| ["IMAGE", "TAG", "VERSION"].contains(&word))
        {
            return with_default_values(&self.resolve(value));
        }
        with_default_values(value)
    }

    /// Replaces `${NAME}` and `${NAME:-default}` by their values, as Docker Compose does.
    pub fn resolve(&self, image: &str) -> String {
        if image.len() > LONGEST_IMAGE {
            return image.to_owned();
        }

        let mut pieces = image.split("${");
        let mut resolved = pieces.next().unwrap_or("").to_owned();
        for piece in pieces {
            let value = piece.split_once('}').and_then(|(inside, after)| {
                let name = inside.split([':', '-', '?']).next()?;
                let value = self.0.get(name).filter(|_| !inside.contains('+'))?;
                Some(format!("{value}{after}"))
            });
            resolved.push_str(&value.unwrap_or_else(|| format!("${{{piece}")));
        }
        resolved
    }
}

/// Each variable with the place of its value, without quotes. A value in quotes can have several lines.
fn variables(text: &str) -> Vec<(&str, Span)> {
    let mut found = Vec::new();
    let mut place = 0;
    while place < text.len() {
        let line_end = text[place..].find('\n').map_or(text.len(), |at| place + at);
        let line = &text[place..line_end];
        let next_line = line_end + 1;

        let Some(separator) = line
            .find(['=', ':'])
            .filter(|_| !line.trim_start().starts_with('#'))
        else {
            place = next_line;
            continue;
        };
        let declaration = line[..separator].trim();
        let variable = declaration.strip_prefix("export ").unwrap_or(declaration);
        let value = value_span(text, place + separator + 1, line_end);
        found.push((variable.trim(), value));
        place = next_line.max(value.end);
    }
    found
}

/// The value that starts behind the separator.
fn value_span(text: &str, separator_end: usize, line_end: usize) -> Span {
    let rest = &text[separator_end..line_end];
    let start = separator_end + rest.len() - rest.trim_start().len();

    let quote = text[start..line_end].chars().next();
    if let Some(quote @ ('"' | '\'')) = quote {
        let inside = &text[start + 1..];
        let ends = |&(at, _): &(usize, &str)| !inside[..at].ends_with('\\');
        let end = inside.match_indices(quote).find(ends);
        if let Some((length, _)) = end {
            return Span::new(start + 1, start + 1 + length);
        }
    }

    let value = text[start..line_end].split(" #").next().unwrap_or("");
    Span::new(start, start + value.trim_end().len())
}

#[cfg(test)]
mod tests {
    use super::read_env_file;

    #[test]
    fn values_in_all_forms() {
        let values = |text: &str| {
            let config = read_env_file(text).map(|read| read.config);
            let entries = config.into_iter().flat_map(|config| config.entries);
            let pairs = entries.map(|entry| format!("{}={}", entry.key, entry.text()));
            pairs.collect::<Vec<_>>().join(",")
        };
        assert_eq!(values("FLINK_PROPERTIES=a.b: c # d\n"), "a.b=c");
        assert_eq!(
            values("export FLINK_PROPERTIES=\"a: b\nc: d\"\nX=y\n"),
            "a=b,c=d"
        );
        assert_eq!(values("FLINK_PROPERTIES: 'a: b'\r\n"), "a=b");
        assert_eq!(values("FLINK_PROPERTIES=\"a: b\\nc: d\""), "a=b,c=d");
        assert_eq!(
            values("# FLINK_PROPERTIES=a: b\nOTHER=\"x\nFLINK_PROPERTIES=a: b\"\n"),
            ""
        );
        assert_eq!(
            values("FLINK_PROPERTIES=a: b\nFLINK_PROPERTIES=a: c"),
            "a=c"
        );
    }
}
