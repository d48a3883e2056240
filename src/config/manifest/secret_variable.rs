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
    pub(super) fn of(name: &str, value: &str) -> Option<Self> {
        const ENDINGS: [&str; 6] = ["KEY", "PASS", "PASSWORD", "PWD", "SECRET", "TOKEN"];

        // `TOKEN_ADDRESS` is only about a secret, and the id of an access key is useless alone.
        let upper = name.to_ascii_uppercase();
        let is_id = upper.ends_with("ACCESS_KEY") && !upper.contains("SECRET");
        // Flink's file system for Azure reads `AZURE_STORAGE_KEY`.
        let has_name = (is_sensitive(name) || name == "AZURE_STORAGE_KEY")
            && !is_id
            && ENDINGS.iter().any(|end| upper.ends_with(end));
        let is_real =
            looks_generated(value) && !value.starts_with("ENC(") && !value.contains("EXAMPLE");

        (has_name && is_real).then(|| Self::new(name, value))
    }

    /// Only for comparisons. No output may contain the value.
    pub fn value(&self) -> &str {
        &self.value
    }
}

impl fmt::Debug for SecretVariable {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(&self.name)
    }
}
