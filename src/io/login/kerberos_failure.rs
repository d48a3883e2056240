//! Says in one sentence why Kerberos gave no ticket, and what to change.

use super::failure::LoginFailure;
use fctl_gssapi::Cause;
use std::time::Duration;

/// Why there is no ticket.
#[derive(Debug, Clone)]
pub(super) enum KdcFailure {
    Library(fctl_gssapi::Error),
    /// No answer came within this time.
    Silent(Duration),
    /// The KDC knows none of the names that the service may have. The text says what to do.
    UnknownServices(String),
}

/// What was tried.
pub(super) struct TicketRequest<'a> {
    /// `None` until a ticket cache has been read.
    pub(super) principal: Option<&'a str>,
    /// `None` for the login itself.
    pub(super) service: Option<&'a str>,
    /// For example `the keytab /etc/flink.keytab`.
    pub(super) means: String,
    pub(super) realm: &'a str,
    pub(super) kdcs: Vec<&'a str>,
    pub(super) krb5_path: &'a str,
}

impl TicketRequest<'_> {
    pub(super) fn explain(&self, failure: &KdcFailure) -> LoginFailure {
        let (kdc, file) = (self.kdc_text(), self.krb5_path);
        let cause = match failure {
            KdcFailure::Library(error) => self.explain_error(error),
            KdcFailure::Silent(limit) => LoginFailure::new(
                format!("no answer from {kdc} within {:.0} s", limit.as_secs_f64()),
                format!(
                    "check the KDC and its address in {file}, or wait longer with --timeout 30s"
                ),
            ),
            KdcFailure::UnknownServices(help) => {
                LoginFailure::new(format!("{kdc} knows no such service"), help)
            }
        };

        let client = self.principal.map(|name| format!(" as {name}"));
        let client = client.unwrap_or_default();
        cause.during(&match self.service {
            Some(service) => format!("cannot get a ticket for {service}{client}"),
            None => format!("cannot log in to Kerberos{client} with {}", self.means),
        })
    }

    fn explain_error(&self, error: &fctl_gssapi::Error) -> LoginFailure {
        let (kdc, file) = (self.kdc_text(), self.krb5_path);
        match error.cause {
            Cause::NoLibrary => LoginFailure::new(
                &error.text,
                "install the package libgssapi-krb5-2 (Debian, Ubuntu) or krb5-libs (Red Hat)",
            ),
            Cause::NoTicket => LoginFailure::new(
                "there is no ticket",
                "run kinit, add --keytab FILE, or repeat the -D options with which Flink was started",
            ),
            Cause::Expired => LoginFailure::new(
                "the ticket has expired",
                "run kinit again, or add --keytab FILE",
            ),
            Cause::UnknownClient => LoginFailure::new(
                format!("{kdc} does not know this principal"),
                format!("check that the keytab and {file} belong to this cluster"),
            ),
            Cause::WrongKey if self.service.is_none() => LoginFailure::new(
                format!("{kdc} says that the key in the keytab is wrong"),
                "the password may have changed after this keytab was exported: export it again",
            ),
            Cause::Locked => LoginFailure::new(
                format!("{kdc} says that the principal is locked or has expired"),
                "ask the administrator of the KDC, or log in as somebody else with --keytab FILE",
            ),
            Cause::ClockSkew => LoginFailure::new(
                format!("the clocks of this machine and of {kdc} differ too much"),
                "set the clock, for example with NTP",
            ),
            Cause::KdcUnreachable => LoginFailure::new(
                format!("cannot reach {kdc}"),
                format!("check the KDC and its address in {file}"),
            ),
            Cause::UnknownRealm if self.kdcs.is_empty() => LoginFailure::new(
                format!("{file} names no KDC of the realm {}", self.realm),
                "check that the keytab belongs to this cluster, or set $KRB5_CONFIG to the cluster's krb5.conf",
            ),
            _ => LoginFailure::new(
                &error.text,
                format!("check {file}; with KRB5_TRACE=/dev/stderr, Kerberos shows each step"),
            ),
        }
    }

    /// `the KDC kdc1:88`, `the KDC kdc1:88 or kdc2:88`, `the KDC of EXAMPLE.ORG`.
    fn kdc_text(&self) -> String {
        match self.kdcs[..] {
            [] => format!("the KDC of {}", self.realm),
            _ => format!("the KDC {}", self.kdcs.join(" or ")),
        }
    }
}
