//! Recognises names whose values are secret.

/// Replaces a secret, as in Flink (`GlobalConfiguration.HIDDEN_CONTENT`).
pub const HIDDEN: &str = "******";

/// A key with one of these parts has a secret value. The first line has all keys that Flink 1.12 to
/// 2.3 hides (`GlobalConfiguration.SENSITIVE_KEYS`). Flink does not hide the others.
#[rustfmt::skip]
const SENSITIVE: [&str; 43] = [
    "password", "secret", "fs.azure.account.key", "apikey", "auth-params", "service-key", "token", "basic-auth", "jaas.config", "http-headers", "api-key",
    "access-key", "access.key", "access_key", "accesskey", "account-key", "account.key", "account_key", "accountkey",
    "api.key", "api_key", "credential", "encryption-key", "encryption.key", "encryption_key", "encryptionkey",
    "auth.user.info", "auth_user_info", "keypass", "passcode", "passphrase", "passwd",
    "private-key", "private.key", "private_key", "privatekey", "sharedaccess",
    "signing-key", "signing.key", "signing_key", "signingkey", "storepass", "zookeeper.client.authorization",
];

/// Each part of [`SENSITIVE`] contains one of these. Most keys contain none, so that few parts must be
/// searched for.
const ROOTS: [&str; 9] = [
    "key",
    "pass",
    "secret",
    "token",
    "auth",
    "credential",
    "jaas",
    "http-headers",
    "sharedaccess",
];

/// Words that make a name secret only as its last word: not in `bypass` and `signature.algorithm`.
const SENSITIVE_LAST: [&str; 8] = [
    "auth",
    "authorization",
    "cookie",
    "pass",
    "pw",
    "pwd",
    "sig",
    "signature",
];

/// Names with these ends say where a secret is, who provides it, or whether there is one, and are
/// not secret themselves.
const NOT_SENSITIVE_LAST: [&str; 17] = [
    "client-auth",
    "client.auth",
    "smtp.auth",
    ".class",
    "-class",
    "file",
    ".path",
    "-path",
    "provider",
    "providers",
    ".yaml",
    ".yml",
    ".xml",
    ".conf",
    ".json",
    ".jks",
    ".jar",
];

/// True if the value of this key must not be shown. Names of files and classes may be shown.
pub fn is_sensitive(key: &str) -> bool {
    // Sensitive names are longer than the hours and minutes before the colons of a time (`12:30`).
    if key.len() < 3 {
        return false;
    }

    let lower = key.to_ascii_lowercase();
    let is_sensitive = ROOTS.iter().any(|root| lower.contains(root))
        && SENSITIVE.iter().any(|part| lower.contains(part))
        || SENSITIVE_LAST
            .iter()
            .any(|word| ends_with_word(key, &lower, word));
    is_sensitive && !NOT_SENSITIVE_LAST.iter().any(|end| lower.ends_with(end))
}

/// True if `word` is the last word of a name: a character that is no letter or digit stands before
/// it, or it begins with a capital letter.
fn ends_with_word(name: &str, lower: &str, word: &str) -> bool {
    let Some(beginning) = lower.strip_suffix(word) else {
        return false;
    };
    let is_capital = name.as_bytes()[beginning.len()].is_ascii_uppercase();
    let before = name.as_bytes()[..beginning.len()].last();

    // Environment variables such as `PGPASS` and `DBPWD` have nothing between the words. `BYPASS`
    // and `COMPASS` are longer before `PASS`.
    let is_variable = is_capital && beginning.len() <= 2 && matches!(word, "pass" | "pwd");
    is_variable
        || before.is_none_or(|b| !b.is_ascii_alphanumeric() || is_capital && b.is_ascii_lowercase())
}

/// True for HTTP headers. Their value can contain blanks and ends with its line.
pub(super) fn is_header(name: &str) -> bool {
    let lower = name.to_ascii_lowercase();
    ["authorization", "cookie", "http-headers"]
        .iter()
        .any(|end| lower.ends_with(end))
}

/// True if a name before a port (`:2181`) is that of a host, even if it contains a sensitive word:
/// `secret-store-1:2181`. A host can also be called `auth`.
pub(super) fn is_host(name: &str) -> bool {
    let lower = name.to_ascii_lowercase();
    let mut words = SENSITIVE.iter().chain(&SENSITIVE_LAST);
    lower.ends_with("auth") || !lower.ends_with("key") && !words.any(|word| lower.ends_with(word))
}

#[cfg(test)]
mod tests {
    use super::{ROOTS, SENSITIVE};

    #[test]
    fn every_part_contains_a_root() {
        for part in SENSITIVE {
            assert!(ROOTS.iter().any(|root| part.contains(root)), "{part}");
        }
    }
}
