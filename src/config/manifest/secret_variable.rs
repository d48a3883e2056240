//! Variables of a container, and options of a table, whose values are real secrets.

use crate::config::secrets::{is_sensitive, looks_generated};
use std::fmt;

#[derive(Clone, PartialEq, Eq, Hash)]
pub struct SecretVariable {
    pub name: String,
    value: String,
    /// The `env_file` that sets the variable. `None` if the manifest itself does.
    pub env_file: Option<String>,
}

impl SecretVariable {
    pub fn new(name: &str, value: &str) -> Self {
        Self {
            name: name.to_owned(),
            value: value.to_owned(),
            env_file: None,
        }
    }

    /// `None` for another name, and for a value that a person chose or that is filled in later.
    pub fn of(name: &str, written: &str) -> Option<Self> {
        let value = default_of_variable(written).unwrap_or(written);
        let secret = password_of_url(value).or_else(|| is_secret_name(name).then_some(value))?;

        let is_real =
            looks_generated(secret) && !secret.starts_with("ENC(") && !secret.contains("EXAMPLE");
        is_real.then(|| Self::new(name, secret))
    }

    /// Only for comparisons. No output may contain the value.
    pub fn value(&self) -> &str {
        &self.value
    }
}

fn is_secret_name(name: &str) -> bool {
    const ENDINGS: [&str; 6] = ["KEY", "PASS", "PASSWORD", "PWD", "SECRET", "TOKEN"];

    // `TOKEN_ADDRESS` is only about a secret, and the id of an access key is useless alone.
    let upper = name.to_ascii_uppercase();
    let is_id = upper.ends_with("ACCESS_KEY") && !upper.contains("SECRET");
    // Flink's file system for Azure reads `AZURE_STORAGE_KEY`.
    (is_sensitive(name) || name == "AZURE_STORAGE_KEY")
        && !is_id
        && ENDINGS.iter().any(|end| upper.ends_with(end))
}

/// `text` for `${NAME:-text}`.
fn default_of_variable(value: &str) -> Option<&str> {
    let inside = value.strip_prefix("${")?.strip_suffix('}')?;
    Some(inside.split_once(":-")?.1)
}

/// `password` for `mongodb://user:password@db.example.com`. A host without a dot is a container
/// beside Flink.
fn password_of_url(value: &str) -> Option<&str> {
    let (_, rest) = value
        .split_once("://")
        .filter(|_| !value.contains(char::is_whitespace))?;
    let (login, server) = rest.split('/').next()?.rsplit_once('@')?;
    let (_, password) = login.split_once(':')?;
    server.contains('.').then_some(password)
}

impl fmt::Debug for SecretVariable {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(&self.name)
    }
}
