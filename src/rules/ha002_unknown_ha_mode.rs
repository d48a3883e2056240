//! HA002: the HA mode is neither a known mode nor a class name.

use super::{Check, Findings, Rule, Subject, nearest};
use crate::config::placeholder::has_placeholder;
use crate::flink::Version;
use crate::flink::ha::{HaMode, KUBERNETES_FACTORY};
use crate::report::Severity;

pub(super) static RULE: Rule = Rule {
    id: "HA002",
    name: "unknown-ha-mode",
    severity: Severity::Error,
    summary: "The HA mode is neither a known mode nor a class name: Flink does not start",
    explain: "\
## What it checks
The HA mode must be `NONE`, `standalone`, `zookeeper` or `kubernetes` (1.16 and later), in upper or lower case, or the
name of a class. A word without a dot is not a class name.

## Why it matters
Flink takes every other value for the class name of a `HighAvailabilityServicesFactory` and exits with \"Could not
instantiate class\".

## Example
```yaml
high-availability: zookeper
```

## Fix
Write `zookeeper`.

## Flink versions
All. The word `kubernetes` is known from 1.16 on. Before that, use
`org.apache.flink.kubernetes.highavailability.KubernetesHaServicesFactory`.",
    check: Check::Config(check),
};

/// A mode that only the Flink of the Ververica Platform has.
const OF_VERVERICA: &str = "vvp-kubernetes";

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    let ha = &subject.settings.ha;
    let (HaMode::FactoryClass, Some(entry)) = (ha.mode.value, subject.entry(ha.mode.entry()))
    else {
        return;
    };
    let text = entry.text();
    if is_class_name(&text) || has_placeholder(&text) || text == OF_VERVERICA {
        return;
    }

    let version = subject.version();
    if text.eq_ignore_ascii_case("kubernetes") {
        findings
            .value(Severity::Error, entry, format!("`{text}` is not an HA mode of Flink {version}: Flink takes it for a class name and does not start"))
            .help(format!("write {KUBERNETES_FACTORY}; the word is known from Flink 1.16 on"));
        return;
    }

    let words: &[&str] = if version >= Version::V1_16 {
        &["zookeeper", "kubernetes", "none"]
    } else {
        &["zookeeper", "none"]
    };
    let help = match nearest(text.trim_matches(['"', '\'']), words.iter().copied()) {
        Some(near) => format!("did you mean `{near}`?"),
        None => format!(
            "write {} or the name of a class (Flink {version})",
            words.join(", ")
        ),
    };
    findings
        .value(
            Severity::Error,
            entry,
            format!(
                "`{text}` is not an HA mode: Flink takes it for a class name and does not start"
            ),
        )
        .note("Could not instantiate class")
        .help(help);
}

/// True for a name that a Java class in a package can have: `org.example.Factory`.
fn is_class_name(text: &str) -> bool {
    let is_identifier = |part: &str| {
        let is_part = |c: char| c.is_alphanumeric() || matches!(c, '_' | '$');
        !part.is_empty() && !part.starts_with(char::is_numeric) && part.chars().all(is_part)
    };
    text.contains('.') && text.split('.').all(is_identifier)
}

#[cfg(test)]
mod tests {
    use super::is_class_name;

    #[test]
    fn names_of_classes() {
        assert!(is_class_name("org.example.ha_2.Factory$Inner"));
        for text in [
            "zookeeper",
            "zookeeper.",
            "org..Factory",
            "org.example.My Factory",
        ] {
            assert!(!is_class_name(text), "{text}");
        }
    }
}
