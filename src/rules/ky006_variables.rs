//! KY006 for the variables of containers, and the options of tables in SQL.

use super::ky006_example_secrets::{is_example_text, is_of_own_server, is_test_password};
use super::{Findings, Subject};
use crate::config::manifest::FaultKind;
use crate::report::Severity;

pub(super) fn report_secret_variables(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    for fault in &subject.target.started.faults {
        let FaultKind::SecretVariable(secret) = &fault.kind else {
            continue;
        };
        let value = secret.value();
        if is_example_text(value) || is_test_password(value) || is_of_own_server(subject, value) {
            continue;
        }

        let (place_text, advice) = match (&secret.env_file, &subject.target.object) {
            _ if subject.target.started.is_code => (
                String::new(),
                "let the job or its script take the value from an environment variable",
            ),
            (Some(path), _) => (
                format!(" in {path}"),
                "remove the file from the repository, and add it to `.gitignore`",
            ),
            (None, Some(_)) => (
                String::new(),
                "take the value from a Secret with `secretKeyRef`",
            ),
            (None, None) => (
                String::new(),
                "take the value from the file `.env`, and list that file in `.gitignore`",
            ),
        };
        let name = &secret.name;
        let message = format!("the value of `{name}`{place_text} is a secret in clear text");
        findings
            .fault(Severity::Warning, fault, message)
            .key(name)
            .help(format!(
                "{advice}; replace the secret if others could read it"
            ));
    }
}
