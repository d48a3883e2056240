//! Reads realms and KDCs from `krb5.conf`. The library reads the file itself, but does not say
//! which KDC it has asked.

use crate::io::read_file;
use std::path::{Path, PathBuf};

/// The most files that are read, with the included ones.
const MAX_FILES: usize = 64;

/// What fctl needs to know of `krb5.conf`.
#[derive(Debug, Default)]
pub(super) struct Krb5Conf {
    /// Each value with its section, its realm if it is in one, and its name, for example
    /// `realms EXAMPLE.ORG kdc`. The first one of a name counts.
    values: Vec<(String, String)>,
    file_count: usize,
}

impl Krb5Conf {
    /// Reads files whose paths are separated by colons. A file that cannot be read is left out.
    pub(super) fn read(paths: &str) -> Self {
        let mut conf = Self::default();
        for path in paths.split(':') {
            conf.add_file(Path::new(path));
        }
        conf
    }

    pub(super) fn default_value(&self, name: &str) -> Option<&str> {
        self.all(&format!("libdefaults {name}")).first().copied()
    }

    pub(super) fn kdcs(&self, realm: &str) -> Vec<&str> {
        self.all(&format!("realms {realm} kdc"))
    }

    /// The realm of a host, if the file names it for the host or for a domain above it.
    pub(super) fn realm_of(&self, host: &str) -> Option<&str> {
        let dots = host.match_indices('.').map(|(index, _)| index);
        let domains = dots.flat_map(|index| [&host[index..], &host[index + 1..]]);
        let mut names = std::iter::once(host).chain(domains);
        names.find_map(|name| self.all(&format!("domain_realm {name}")).first().copied())
    }

    fn all(&self, key: &str) -> Vec<&str> {
        let own = self.values.iter().filter(|(other, _)| other == key);
        own.map(|(_, value)| value.as_str()).collect()
    }

    fn add_file(&mut self, path: &Path) {
        self.file_count += 1;
        if self.file_count <= MAX_FILES
            && let Ok(bytes) = read_file(path)
        {
            self.add_text(&String::from_utf8_lossy(&bytes));
        }
    }

    fn add_directory(&mut self, path: &str) {
        let entries = std::fs::read_dir(path).into_iter().flatten().flatten();
        let mut files: Vec<PathBuf> = entries.take(MAX_FILES).map(|e| e.path()).collect();
        files.sort();
        // The library leaves out backups such as `realm.conf.old`.
        files.retain(|file| file.extension().is_none_or(|end| end == "conf"));
        for file in files {
            self.add_file(&file);
        }
    }

    fn add_text(&mut self, text: &str) {
        // A name may be longer, but no real one is. Each value repeats its section and realm.
        const MAX_LINE_BYTES: usize = 512;
        let (mut section, mut realm) = ("", None);

        let lines = text.lines().map(str::trim);
        for line in lines
            .filter(|line| line.len() <= MAX_LINE_BYTES)
            .take(10_000)
        {
            if let Some(path) = line.strip_prefix("include ") {
                self.add_file(Path::new(path.trim()));
            } else if let Some(path) = line.strip_prefix("includedir ") {
                self.add_directory(path.trim());
            } else if let Some(name) = line.strip_prefix('[') {
                section = name.trim_end_matches([']', '*']);
            } else if line.starts_with('}') {
                realm = None;
            } else if let Some((name, value)) = line.split_once('=') {
                let (name, value) = (name.trim(), value.trim().trim_matches('"'));
                if value == "{" {
                    realm = Some(name);
                    continue;
                }
                let parts: Vec<&str> = [section].into_iter().chain(realm).chain([name]).collect();
                self.values.push((parts.join(" "), value.to_owned()));
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::Krb5Conf;

    #[test]
    fn realms_and_their_kdcs() {
        let mut conf = Krb5Conf::default();
        conf.add_text(
            "[libdefaults]\n# default_realm = OLD\n default_realm = A\n\
             [realms]\n A = {\n  kdc = one:88\n  kdc = two\n }\n B = {\n kdc = three\n }\n\
             [domain_realm]\n .b.org = B\n",
        );
        assert_eq!(conf.default_value("default_realm"), Some("A"));
        assert_eq!(conf.kdcs("A"), ["one:88", "two"]);
        assert_eq!(conf.realm_of("zk1.dc.b.org"), Some("B"));
        assert_eq!(conf.realm_of("zk1.a.org"), None);
    }
}
