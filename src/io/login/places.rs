//! Finds the files that a configuration names, as Flink's scripts and processes do.

use crate::flink::login::{Password, TlsSettings};
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

/// What paths and passwords of the configuration depend on.
#[derive(Debug, Clone, Default)]
pub struct Places {
    /// The directory of Flink's configuration.
    pub conf_directory: PathBuf,
    /// The environment variables that are set, of [`Self::VARIABLES`].
    pub variables: BTreeMap<&'static str, String>,
}

impl Places {
    pub const VARIABLES: [&'static str; 7] = [
        "FCTL_KEY_PASSWORD",
        "FCTL_KEYSTORE_PASSWORD",
        "FCTL_TRUSTSTORE_PASSWORD",
        "FLINK_HOME",
        "HOME",
        "KRB5CCNAME",
        "KRB5_CONFIG",
    ];

    pub(super) fn variable(&self, name: &str) -> Option<String> {
        self.variables.get(name).cloned()
    }

    /// The path of a file. A relative one starts at the working directory, else at the directory of
    /// the configuration, else at Flink's home above it.
    pub(super) fn find(&self, written: &str) -> String {
        let above = self.conf_directory.join("..").display().to_string();
        let directories = [
            (
                "FLINK_CONF_DIR",
                Some(self.conf_directory.display().to_string()),
            ),
            (
                "FLINK_HOME",
                self.variable("FLINK_HOME").or(Some(above.clone())),
            ),
            ("HOME", self.variable("HOME")),
        ];
        // Java also accepts a URL for a JAAS file, and `=` before it.
        let mut path = written
            .trim_start_matches('=')
            .trim_start_matches("file:")
            .to_owned();
        for (name, directory) in directories {
            let Some(directory) = directory else { continue };
            path = path.replace(&format!("${{{name}}}"), &directory);
            path = path.replace(&format!("${name}"), &directory);
        }

        let starts = [Path::new(""), &self.conf_directory, Path::new(&above)];
        let existing = starts
            .iter()
            .map(|start| start.join(&path))
            .find(|p| p.exists());
        existing.map_or(path, |found| found.display().to_string())
    }

    /// Finds the stores, and adds the passwords that the user has set in the environment.
    pub(super) fn complete(&self, settings: &TlsSettings) -> TlsSettings {
        let mut settings = settings.clone();
        let password = |name: &str| self.variable(name).map(Password);

        for (store, variable) in [
            (&mut settings.trust_store, "FCTL_TRUSTSTORE_PASSWORD"),
            (&mut settings.key_store, "FCTL_KEYSTORE_PASSWORD"),
        ] {
            let Some(store) = store else { continue };
            store.path = self.find(&store.path);
            if let Some(own) = password(variable) {
                store.password = Some(own);
                store.password_option = format!("${variable}");
            }
            store.key_password = password("FCTL_KEY_PASSWORD").or(store.key_password.take());
        }
        settings
    }
}
