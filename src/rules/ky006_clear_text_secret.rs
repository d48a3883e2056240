//! KY006: a secret in clear text.

use super::ky006_example_secrets::{
    is_compose_file, is_example_text, is_of_own_server, is_path, is_test_password,
};
use super::{Check, Findings, Rule, Subject};
use crate::config::masters::is_loopback;
use crate::config::placeholder::{has_placeholder, replace_certain_placeholders};
use crate::config::secrets::{self, HIDDEN};
use crate::config::{Entry, java};
use crate::flink::Version;
use crate::flink::catalogue::{self, KeyMeaning, Type};
use crate::flink::sensitive::is_hidden;
use crate::report::Severity;
use core::net::Ipv4Addr;
use foldhash::fast::RandomState;
use std::borrow::Cow;
use std::collections::HashMap;

pub(super) static RULE: Rule = Rule {
    id: "KY006",
    name: "clear-text-secret",
    severity: Severity::Warning,
    summary: "A password, a key or a token in clear text, and whether Flink shows it",
    explain: "\
## What it checks
Options with a password, a key or a token as their value. fctl knows them from the lists of all Flink versions, and
adds what these lists lack (credentials, the authorization for ZooKeeper). It also finds secrets inside of
other values: `-D...Password=...` among JVM options, and `user:password@` in a URL. All secrets of a configuration are
one finding. fctl never shows the values, in any output.

The variables of Flink's containers count, too, if their values look generated: those in the file itself, and those in an
`env_file` that Git tracks. A default such as `${KEY:-...}` and the password in a URL are such values, and so is an option that is
commented out in a configuration file. The rule also reports the password of a table or catalog in SQL or a job for PyFlink,
if its server has a public address, and the password has eight or more characters, with letters and digits. fctl does not search
Java for secrets.

Templates such as `${SECRET}`, paths and example texts such as `your-secret-key` are not reported, and neither is the id of an
access key (`s3.access-key`), which is useless without its secret key. These are an info: a usual password of test servers
(`minioadmin`, `admin123`), the password of an object store that runs beside Flink, a short one of an object store at a
private IP address, and one that the same compose file gives to its own database or object store.

## Why it matters
Everybody who can read the file knows the secret, and so does everybody who can read a repository, an image or a ticket
with a copy. Flink also prints its configuration to the log of each process and shows it in the web UI. It hides only
values whose keys contain certain words. Everybody can read the others there.

## Example
```yaml
s3.secret-key: a-key-of-40-letters
high-availability.zookeeper.client.authorization: digest:'flink:pass'
```
No Flink version hides the second one.

## Fix
Use a role of the machine, Kerberos, a credential provider of Hadoop, or a secret that is written into the file when
the container starts. In Kubernetes, a Secret can replace a ConfigMap, and in a compose file, a variable from `.env` can
replace the value. If the value must stay in the file, let only Flink's user read it (mode 0600). The finding says whether
this Flink version hides the value.

## Flink versions
All. The words are those of `GlobalConfiguration.isSensitive` in each version: 1.17 added five, 1.19 one, 2.1 one.",
    check: Check::Config(check),
};

/// The entries that Flink uses, by their keys.
type EntriesByKey<'a> = HashMap<&'a str, &'a Entry, RandomState>;

/// Reports each secret. `merged_findings.rs` combines the findings.
fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    let version = subject.version();
    let entries = subject.config.by_key();
    super::ky006_variables::report_secret_variables(subject, findings);
    super::ky006_comments::report_commented_secrets(subject, findings);

    for entry in subject.config.effective() {
        let Some(kind) = secret_kind(entry, version) else {
            continue;
        };
        if is_access_key_id(&entry.key) {
            continue;
        }
        let text = entry.text();
        // In flink-conf.yaml, the quotes of an empty text are the value.
        let is_empty = text.trim_matches(['"', '\'']).is_empty();
        if is_empty || is_example_text(&text) || is_path(&text) || is_stub(&entries, entry) {
            continue;
        }

        let what = match kind {
            SecretKind::WholeValue => "is a secret",
            SecretKind::PartOfValue => "contains a secret",
        };
        let shown = if is_hidden(&entry.key, version) {
            format!("Flink {version} hides it in its log and in the web UI")
        } else {
            format!("Flink {version} shows it in its log and in the web UI")
        };

        let is_for_test = is_test_password(&text)
            || is_of_local_store(&entries, entry)
            || is_of_own_server(subject, &text);
        let severity = if is_for_test {
            Severity::Info
        } else {
            Severity::Warning
        };
        let help = if is_for_test {
            "fine for a local test; for any other server, choose another password, and keep it out of this file"
        } else {
            &format!(
                "{}; change the value if others could read it",
                advice(subject, &entry.key)
            )
        };

        let message = format!("the value of `{}` {what} in clear text", entry.key);
        findings
            .value(severity, entry, message)
            .note(shown)
            .help(help);
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum SecretKind {
    WholeValue,
    PartOfValue,
}

/// How the value of an entry is secret. `None` if it is not.
fn secret_kind(entry: &Entry, version: Version) -> Option<SecretKind> {
    let has_secret_key = is_secret(entry, version);
    if has_secret_key && !is_filled_in_later(entry) {
        return Some(SecretKind::WholeValue);
    }

    let text = entry.text();
    let is_harmless = if has_secret_key {
        // The arguments of a command only name the secret.
        text.trim_start_matches(['"', '\'']).starts_with("$(")
    } else {
        entry.secret && secrets::is_sensitive(&entry.key)
    };
    let text = without_access_key_ids(&text);
    // A placeholder for a host or a user does not excuse the password beside it.
    let is_inside = !is_harmless
        && holds_secret(&text)
        && holds_secret(&with_masked_placeholders(&without_user_domains(&text)));
    is_inside.then_some(SecretKind::PartOfValue)
}

/// Removes the `@` from `//host:1433;user=me@server`, which otherwise looks like the end of a password.
fn without_user_domains(text: &str) -> String {
    let parameters = text.split_inclusive(['?', '&', ';', ' ']).map(|parameter| {
        let name = parameter.split('=').next().unwrap_or_default();
        if ["user", "username"]
            .iter()
            .any(|user| name.eq_ignore_ascii_case(user))
        {
            parameter.replacen('@', "", 1)
        } else {
            parameter.to_owned()
        }
    });
    parameters.collect()
}

/// The user of a URL gets a name instead of a mask, because one mask covers user and password.
fn with_masked_placeholders(text: &str) -> String {
    let masked = replace_certain_placeholders(text, HIDDEN);
    let start = format!("://{HIDDEN}:");

    // Without `@`, the colon stands between host and port.
    let mut ends = masked
        .split(&start)
        .skip(1)
        .filter_map(|rest| rest.split(['/', '?', ';', ' ']).next());
    if ends.any(|end| end.contains('@') && !end.starts_with('$')) {
        masked.replace(&start, "://user:")
    } else {
        masked
    }
}

/// True if a secret value has a placeholder, and not only characters that look like one.
pub(super) fn is_filled_in_later(entry: &Entry) -> bool {
    let text = entry.text();
    let value = text.trim_start_matches(['"', '\'']);
    // `$name` in the middle of a value can be a part of the password.
    let may_be_template = has_placeholder(value) || value.starts_with(['$', '<', '@']);

    // Flink's old parser cuts an expression at a `#`.
    value.starts_with("{{") || may_be_template && replace_certain_placeholders(value, "") != value
}

/// Where the secret should be instead. This depends on where it is.
fn advice(subject: &Subject<'_>, key: &str) -> &'static str {
    let kind = subject
        .target
        .object
        .as_ref()
        .map(|object| object.kind.as_str());
    let is_of_s3 = S3.iter().any(|prefix| key.starts_with(prefix));
    match kind {
        Some("ConfigMap") => "put the file into a Secret instead of a ConfigMap, and mount that",
        Some(kind) if kind.starts_with("Flink") && is_of_s3 => {
            "use a role of the pods; flink-s3-fs-hadoop also reads AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, which `podTemplate` can set from a Secret"
        }
        // The operator writes the file, and Flink has no option with these names.
        Some(kind) if kind.starts_with("Flink") && key.starts_with("kafka.") => {
            "let the job read it from a variable, which `podTemplate` can set from a Secret"
        }
        None if is_compose_file(subject) => {
            "write a variable here, such as `${SECRET}`, and set it in the file `.env`, which stays out of the repository"
        }
        // The pods get their configuration from a read-only ConfigMap.
        _ if subject.flink_deployment().is_some() => {
            "keep it out of the repository: write a placeholder that is replaced before `kubectl apply`, or use a role if the service supports that"
        }
        _ => {
            "keep it out of repositories and images: use a role or Kerberos, or write it into the file when Flink starts"
        }
    }
}

/// True for the id of an access key, for example `s3.access-key` or `fs.oss.accessKeyId`. The id is
/// useless without its secret key. Azure calls the secret itself an access key.
fn is_access_key_id(key: &str) -> bool {
    let letters = key.chars().filter(char::is_ascii_alphanumeric);
    let letters: String = letters.collect::<String>().to_ascii_lowercase();
    let is_id = ["accesskey", "accesskeyid", "secretid"]
        .iter()
        .any(|end| letters.ends_with(end));
    is_id && !letters.contains("azure") && !letters.ends_with("secretaccesskey")
}

/// Removes the ids of access keys from a value such as `-Daws.accessKeyId=... -Da.b=c`.
fn without_access_key_ids(text: &str) -> Cow<'_, str> {
    let is_id = |word: &str| {
        let value = word.rsplit(['=', ':']).next().unwrap_or(word);
        let name = word.strip_suffix(value).unwrap_or("");
        is_access_key_id(name) || is_aws_key_id(value.trim_matches(['"', '\'']))
    };
    if !text.split_whitespace().any(is_id) {
        return Cow::Borrowed(text);
    }
    let words: Vec<&str> = text
        .split_whitespace()
        .filter(|word| !is_id(word))
        .collect();
    Cow::Owned(words.join(" "))
}

/// True for ids such as `AKIAIOSFODNN7EXAMPLE`.
fn is_aws_key_id(text: &str) -> bool {
    let has_prefix = text.starts_with("AKIA") || text.starts_with("ASIA");
    let is_upper = |b: u8| b.is_ascii_uppercase() || b.is_ascii_digit();
    has_prefix && text.len() == 20 && text.bytes().all(is_upper)
}

/// True for the password of an object store that runs in a container beside Flink. Such a store has
/// neither roles nor Kerberos, and its password opens nothing else.
fn is_of_local_store(entries: &EntriesByKey<'_>, entry: &Entry) -> bool {
    if !S3.iter().any(|prefix| entry.key.starts_with(prefix)) {
        return false;
    }

    let mut endpoints = S3
        .iter()
        .filter_map(|prefix| entries.get(format!("{prefix}endpoint").as_str()));
    let Some(endpoint) = endpoints.next().map(|endpoint| endpoint.text()) else {
        return false;
    };

    let host = endpoint
        .strip_prefix("http://")
        .and_then(|rest| rest.split([':', '/']).next());
    host.is_some_and(|host| {
        let is_in_lab =
            host.parse().is_ok_and(|ip: Ipv4Addr| ip.is_private()) && entry.text().len() < 16;
        !host.contains('.') || is_loopback(host) || host == "host.docker.internal" || is_in_lab
    })
}

/// True for a secret key that is far too short for AWS, whose keys have 40 characters.
fn is_stub(entries: &EntriesByKey<'_>, entry: &Entry) -> bool {
    let is_secret_key = S3.iter().any(|prefix| {
        let name = entry.key.strip_prefix(prefix);
        matches!(name, Some("secret-key" | "secret.key"))
    });
    let mut endpoints = S3
        .iter()
        .filter_map(|prefix| entries.get(format!("{prefix}endpoint").as_str()));
    is_secret_key
        && entry.text().len() < 8
        && endpoints.any(|endpoint| endpoint.text().contains(".amazonaws.com"))
}

/// The prefixes of S3 options in the different file systems.
const S3: [&str; 5] = ["s3.", "s3a.", "fs.s3a.", "presto.s3.", "fs.s3."];

/// Keys with these ends have a path, a class, a truth value or the address of a login server, not a secret.
const HARMLESS: [&str; 17] = [
    ".enabled",
    "credentials.source",
    ".provider",
    ".providers",
    "-provider",
    ".class",
    ".type",
    ".path",
    "-path",
    ".file",
    "-file",
    ".services",
    ".name",
    "token.endpoint",
    "token-endpoint",
    "token.endpoint.url",
    "token-url",
];

/// Options with the names of Kubernetes secrets, and options about the tokens of Hadoop. Their
/// values are not secret.
const NAMES: [&str; 5] = [
    "kubernetes.secrets",
    "kubernetes.env.secretkeyref",
    "kubernetes.container.image.pull-secrets",
    "security.delegation.token",
    "security.kerberos.",
];

/// True if the whole value is a secret.
fn is_secret(entry: &Entry, version: Version) -> bool {
    if !entry.secret {
        return false;
    }

    let key = entry.key.to_lowercase();
    let is_harmless = HARMLESS.iter().any(|end| key.ends_with(end))
        || NAMES.iter().any(|front| key.starts_with(front));
    if is_harmless || !secrets::is_sensitive(&key) {
        return false;
    }

    let text = entry.text();
    let is_masked =
        text.chars().all(|c| matches!(c, '*' | 'x' | 'X')) || text.eq_ignore_ascii_case("none");
    let is_switch = text.eq_ignore_ascii_case("true") || text.eq_ignore_ascii_case("false");
    // A number or a duration is no secret.
    let has_type = match catalogue::meaning_of_key(&entry.key, version) {
        KeyMeaning::Option(spec) | KeyMeaning::Named(spec, _) => {
            !matches!(spec.kind, Type::String | Type::Map)
        }
        _ => false,
    };
    !(java::trim(&text).is_empty()
        || is_masked
        || is_switch
        || has_type
        || names_provider(&key, &text))
}

/// True for the class in an option such as `fs.azure.account.keyprovider.ACCOUNT`.
fn names_provider(key: &str, value: &str) -> bool {
    key.contains("provider")
        && value.contains('.')
        && value.trim_end_matches(['"', '\'']).ends_with("Provider")
}

/// True if a part of the value is a secret that is not masked yet.
fn holds_secret(text: &str) -> bool {
    let masked = secrets::masked("", text);
    masked != text && masked.matches(HIDDEN).count() > text.matches(HIDDEN).count()
}
