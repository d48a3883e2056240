//! SE009: Flink offers only TLS ciphers that updates of Java have disabled.

use super::{Check, Findings, Rule, Subject};
use crate::config::Entry;
use crate::config::value::parse_bool;
use crate::flink::Version;
use crate::report::Severity;

pub(super) static RULE: Rule = Rule {
    id: "SE009",
    name: "disabled-cipher",
    severity: Severity::Warning,
    summary: "SSL is on with only ciphers that updates of Java have disabled: after such an update, TLS handshakes fail",
    explain: "\
## What it checks
Whether SSL is on, and `security.ssl.algorithms` has only ciphers whose names begin with `TLS_RSA_`. The old default of
this option is such a cipher: `TLS_RSA_WITH_AES_128_CBC_SHA`. fctl cannot know which update of Java runs Flink, so the
finding is never an error. It is not reported for an image with Java 8.

## Why it matters
Java 11.0.30, 17.0.18, 21.0.10, 24 and later disable these ciphers. The JobManager still starts, but each TLS handshake
fails. With `security.ssl.internal.enabled`, Flink's processes cannot connect to each other. With
`security.ssl.rest.enabled`, Flink's client cannot reach the REST API. If the REST API requires client certificates, no
other program can reach it either.

## Example
```yaml
security.ssl.internal.enabled: true
security.ssl.algorithms: TLS_RSA_WITH_AES_128_CBC_SHA
```

## Fix
Set the new default, for all processes and clients of the cluster at the same time:
```yaml
security.ssl.algorithms: TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256,TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384
```

## Flink versions
All. The REST API uses the option from 1.17 on. The default has changed in 1.20.4, 2.0.2, 2.1.2, 2.2.1 and 2.3. So for
1.20 to 2.2, a missing option is an info.",
    check: Check::Config(check),
};

const ALGORITHMS: &str = "security.ssl.algorithms";
const NEW_DEFAULT: &str =
    "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256,TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384";
const NEW_JAVA: &str = "Java 11.0.30, 17.0.18, 21.0.10 and later updates";

/// From this version on, the REST API and its client use [`ALGORITHMS`].
const REST_USES_ALGORITHMS: Version = Version::V1_17;

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    let Some((switch, effect)) = affected_connection(subject) else {
        return;
    };
    if subject.target.java == Some(8) {
        return;
    }
    let help = format!("set `{ALGORITHMS}: {NEW_DEFAULT}`, for all processes and clients");

    if let Some(algorithms) = subject.found(ALGORITHMS) {
        let text = algorithms.text();
        let mut ciphers = text.split(',').map(str::trim);
        if ciphers.all(|cipher| cipher.starts_with("TLS_RSA_")) {
            let message =
                format!("{NEW_JAVA} disable every cipher of this list: with such a Java, {effect}");
            findings
                .value(Severity::Warning, algorithms, message)
                .help(help);
        }
    } else if let Some((severity, releases)) = old_default(subject.version()) {
        let message = format!(
            "{NEW_JAVA} disable the default cipher of Flink {releases}: with such a Java, {effect}"
        );
        findings
            .value(severity, switch, message)
            .key(ALGORITHMS)
            .rests_on_missing()
            .help(help);
    }
}

/// The entry that turns on SSL for a connection that uses [`ALGORITHMS`], and what fails then.
fn affected_connection<'a>(subject: &Subject<'a>) -> Option<(&'a Entry, &'static str)> {
    if let Some(switch) = ssl_switch(subject, "internal") {
        return Some((switch, "Flink's processes cannot connect to each other"));
    }

    // With OpenSSL, Java's list of disabled ciphers does not apply to the REST API.
    let provider = subject.found("security.ssl.provider");
    let uses_openssl = provider.is_some_and(|entry| entry.text().eq_ignore_ascii_case("OPENSSL"));
    if subject.version() < REST_USES_ALGORITHMS || uses_openssl {
        return None;
    }
    let switch = ssl_switch(subject, "rest")?;
    Some((switch, "Flink's client cannot reach the REST API"))
}

/// The entry that turns on SSL for `internal` or `rest`. `None` if SSL is off.
fn ssl_switch<'a>(subject: &Subject<'a>, connection: &str) -> Option<&'a Entry> {
    let config = subject.config;
    let own_switch = config.get(&format!("security.ssl.{connection}.enabled"));
    let shared_switch = config
        .get("security.ssl.enabled")
        .filter(|_| subject.version() < Version::V2_0);
    own_switch
        .or(shared_switch)
        .filter(|entry| parse_bool(&entry.text()) == Some(true))
}

/// The releases of a Flink version that have the old default, for example `1.20 before 1.20.4`. The
/// severity is an info if a later patch release has the new default.
fn old_default(version: Version) -> Option<(Severity, String)> {
    let first_with_new_default = match version {
        Version::V1_20 => "1.20.4",
        Version::V2_0 => "2.0.2",
        Version::V2_1 => "2.1.2",
        Version::V2_2 => "2.2.1",
        old if old < Version::V1_20 => return Some((Severity::Warning, old.to_string())),
        _ => return None,
    };
    let releases = format!("{version} before {first_with_new_default}");
    Some((Severity::Info, releases))
}
