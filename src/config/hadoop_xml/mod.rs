//! Hadoop's `*-site.xml` files, as the class `org.apache.hadoop.conf.Configuration` of Hadoop 3 reads
//! them.
//!
//! Not here: where the files are, which is in `io/storage`.

mod document;
mod fault;
mod variables;

pub use document::{ReadInclude, SiteFile};

use self::document::{Property, SiteReader};
use self::variables::Replaces;
use super::decode::XmlError;
use super::java;
use super::secrets::is_sensitive;
use crate::words::shortened;
use std::collections::{BTreeMap, BTreeSet};
use std::ffi::OsString;
use std::sync::Arc;

/// Old names of options that fctl reads, with the names that replace them
/// (`Configuration.dumpDeprecatedKeys` of Hadoop 3.3.6 and 3.4.2).
const DEPRECATED: [(&str, &str); 9] = [
    ("dfs.block.size", "dfs.blocksize"),
    (
        "dfs.encryption.key.provider.uri",
        "hadoop.security.key.provider.path",
    ),
    ("dfs.federation.nameservice.id", "dfs.nameservice.id"),
    ("dfs.federation.nameservices", "dfs.nameservices"),
    ("dfs.http.address", "dfs.namenode.http-address"),
    ("dfs.https.address", "dfs.namenode.https-address"),
    ("dfs.socket.timeout", "dfs.client.socket-timeout"),
    ("dfs.umaskmode", "fs.permissions.umask-mode"),
    ("fs.default.name", "fs.defaultFS"),
];

/// The options of one or several files.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct HadoopConf {
    /// The values as they are written, with their variables.
    values: BTreeMap<String, Arc<str>>,
    /// Options that no later file can change.
    finals: BTreeSet<String>,
    /// The environment variables that the values name, as far as they are set.
    environment: BTreeMap<String, String>,
}

/// A NameNode's addresses as they are configured.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct NameNode {
    /// Where it takes the calls of clients.
    pub rpc: Option<String>,
    /// Where its web pages are.
    pub http: Option<String>,
    /// Where its web pages are with TLS.
    pub https: Option<String>,
}

impl HadoopConf {
    /// Adds the options of a file that includes no other.
    ///
    /// # Errors
    /// As for [`Self::add_file`].
    pub fn add(&mut self, text: &str) -> Result<(), String> {
        let file = SiteFile {
            path: String::new(),
            bytes: text.as_bytes().to_vec(),
        };
        self.add_file(&file, &mut |_, _| Err("fctl does not read it".to_owned()))
    }

    /// Adds the options of a file. They replace those of the files before, except final ones.
    ///
    /// # Errors
    /// Says why Hadoop refuses the file, and what to change. Or says why fctl cannot tell what Hadoop
    /// reads. In both cases, nothing is added.
    pub fn add_file(
        &mut self,
        file: &SiteFile,
        read_include: &mut ReadInclude<'_>,
    ) -> Result<(), String> {
        let mut reader = SiteReader::new(read_include);
        reader.read(file).map_err(|error| match error {
            XmlError::Refused(reason) => format!("Hadoop does not start with this file: {reason}"),
            XmlError::Unknown(reason) => {
                format!("fctl cannot tell what Hadoop reads from this file: {reason}")
            }
        })?;

        for property in reader.properties {
            self.add_property(property);
        }
        Ok(())
    }

    fn add_property(&mut self, property: Property) {
        let name = current_name(&property.name);
        if let Some(value) = property.value
            && !self.finals.contains(name)
        {
            self.values.insert(name.to_owned(), value);
        }
        if property.is_final {
            self.finals.insert(name.to_owned());
        }
    }

    /// Sets an option as `Configuration.set` does, which also changes a final one.
    pub fn set(&mut self, name: &str, value: &str) {
        let current = current_name(java::trim(name));
        self.values.insert(current.to_owned(), value.into());
    }

    pub(super) fn unset(&mut self, name: &str) {
        self.values.remove(name);
    }

    /// Remembers the environment variables that the values name. Without this, they count as not set.
    /// Those with sensitive names are left out, because a message can show a value.
    pub fn read_environment(&mut self, env: &dyn Fn(&str) -> Option<OsString>) {
        let names = self
            .values
            .values()
            .flat_map(|value| variables::environment_names(value));
        let shown = names.filter(|name| !is_sensitive(name));
        let set = shown.filter_map(|name| {
            let value = env(name)?.to_string_lossy().into_owned();
            Some((name.to_owned(), value))
        });
        self.environment = set.collect();
    }

    /// The names of the options that are set.
    pub fn names(&self) -> impl Iterator<Item = &str> {
        self.values.keys().map(String::as_str)
    }

    /// All options, with the variables in their values filled in.
    pub fn pairs(&self) -> Vec<(String, String)> {
        let pair = |name: &str| (name.to_owned(), self.get(name).unwrap_or_default());
        self.names().map(pair).collect()
    }

    /// A value, with its variables filled in (`Configuration.get`). A variable that is not set stays as
    /// it is written.
    pub fn get(&self, name: &str) -> Option<String> {
        let value = self.raw(name)?;
        let value_of = |variable: &str| self.variable(variable);
        Some(variables::substitute(value, &value_of))
    }

    /// The same without blanks around it (`Configuration.getTrimmed`).
    pub fn trimmed(&self, name: &str) -> Option<String> {
        let value = self.get(name)?;
        Some(java::trim(&value).to_owned())
    }

    /// A value as it is written.
    fn raw(&self, name: &str) -> Option<&str> {
        let current = current_name(java::trim(name));
        self.values.get(current).map(|value| &**value)
    }

    /// What a variable stands for: an environment variable, or another option.
    fn variable(&self, variable: &str) -> Option<String> {
        let expression = variable.strip_prefix("env.").unwrap_or("");
        let (name, fallback) = variables::split_fallback(expression);
        let set = self.environment.get(name).cloned();

        let value = match fallback {
            Some((text, Replaces::Empty)) => set
                .filter(|value| !value.is_empty())
                .or_else(|| Some(text.to_owned())),
            Some((text, Replaces::Missing)) => set.or_else(|| Some(text.to_owned())),
            None => set,
        };
        value.or_else(|| self.raw(variable).map(str::to_owned))
    }

    /// The first variable of an option that fctl does not know. Hadoop may know it as a Java system
    /// property.
    pub fn unknown_variable(&self, name: &str) -> Option<String> {
        let value = self.get(name)?;
        let range = variables::find_variable(&value)?;
        Some(shortened(&value[range]))
    }

    /// A list of names, without repetitions (`Configuration.getTrimmedStringCollection`). Commas and
    /// line breaks separate them.
    pub fn list(&self, name: &str) -> Vec<String> {
        let value = self.get(name).unwrap_or_default();
        let mut names: Vec<String> = Vec::new();
        for name in java::trim(&value).split([',', '\n']) {
            let name = name.trim_matches([' ', '\t', '\n', '\u{b}', '\u{c}', '\r']);
            if !name.is_empty() && !names.iter().any(|known| known == name) {
                names.push(name.to_owned());
            }
        }
        names
    }

    /// True if an option is true; false if it is not set (`Configuration.getBoolean`).
    pub fn is_on(&self, name: &str) -> bool {
        self.trimmed(name)
            .is_some_and(|value| java::equals_ignore_case(&value, "true"))
    }

    /// A whole number, also a hexadecimal one such as `0x1F` (`Configuration.getInt`).
    ///
    /// # Errors
    /// Returns the value if it is not such a number. Hadoop then does not start.
    pub fn int(&self, name: &str) -> Result<Option<i32>, String> {
        let Some(value) = self.trimmed(name) else {
            return Ok(None);
        };
        let (sign, digits) = match value.strip_prefix('-') {
            Some(digits) => ("-", digits),
            None => ("", value.as_str()),
        };
        let hexadecimal = digits
            .strip_prefix("0x")
            .or_else(|| digits.strip_prefix("0X"));
        let number = match hexadecimal {
            Some(digits) => i32::from_str_radix(&format!("{sign}{digits}"), 16).ok(),
            None => java::parse_int(&value),
        };
        number.map(Some).ok_or(value)
    }

    /// The authority of `fs.defaultFS` if that is an HDFS.
    pub fn default_authority(&self) -> Option<String> {
        let uri = self.trimmed("fs.defaultFS")?;
        let rest = uri
            .strip_prefix("hdfs://")
            .or_else(|| uri.strip_prefix("viewfs://"))?;
        let authority = rest.split('/').next().unwrap_or("");
        (!authority.is_empty()).then(|| authority.to_owned())
    }

    /// The nameservice in the authority of a URI: a logical name for two or more NameNodes. Hadoop
    /// ignores the default port behind it. `None` if the authority is a host.
    pub fn nameservice<'a>(&self, authority: &'a str) -> Option<&'a str> {
        let name = authority.strip_suffix(":8020").unwrap_or(authority);
        self.values
            .contains_key(&format!("dfs.ha.namenodes.{name}"))
            .then_some(name)
    }

    /// The NameNodes of a nameservice, or the only NameNode.
    pub fn namenodes(&self, authority: &str) -> Vec<NameNode> {
        let namenode = |suffix: &str| NameNode {
            rpc: self.trimmed(&format!("dfs.namenode.rpc-address{suffix}")),
            http: self.trimmed(&format!("dfs.namenode.http-address{suffix}")),
            https: self.trimmed(&format!("dfs.namenode.https-address{suffix}")),
        };

        let name = self.nameservice(authority).unwrap_or(authority);
        let ids = self.list(&format!("dfs.ha.namenodes.{name}"));
        if ids.is_empty() {
            return vec![namenode("")];
        }
        let suffixes = ids.iter().map(|id| format!(".{name}.{id}"));
        suffixes.map(|suffix| namenode(&suffix)).collect()
    }

    /// True if the servers of Hadoop accept only clients with a Kerberos login.
    pub fn requires_kerberos(&self) -> bool {
        let method = self.trimmed("hadoop.security.authentication");
        method.is_some_and(|method| method.eq_ignore_ascii_case("kerberos"))
    }
}

/// The present name of an option.
fn current_name(name: &str) -> &str {
    let replaced = DEPRECATED.iter().find(|(old, _)| *old == name);
    replaced.map_or(name, |(_, new)| new)
}

#[cfg(test)]
mod tests;
