//! Why a call of the library failed.

use crate::ffi::{Buffer, Functions, KERBEROS, LIBRARY};
use std::fmt;

/// The causes that callers tell apart.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Cause {
    /// The library is not installed.
    NoLibrary,
    /// The ticket cache does not exist, or has no ticket of the principal.
    NoTicket,
    Expired,
    /// The KDC does not know who logs in.
    UnknownClient,
    /// The principal that logs in is locked, or it or its password has expired.
    Locked,
    /// The KDC does not know the service.
    UnknownService,
    /// The KDC has another key than the keytab.
    WrongKey,
    /// The clocks of this machine and of the KDC differ too much.
    ClockSkew,
    /// No KDC of the realm answers.
    KdcUnreachable,
    /// No KDC of the realm is configured.
    UnknownRealm,
    Other,
}

/// A failure, with the words of the library.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Error {
    pub cause: Cause,
    pub text: String,
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.text)
    }
}

impl std::error::Error for Error {}

impl Error {
    pub(crate) fn new(cause: Cause, text: &str) -> Self {
        let text = text.to_owned();
        Self { cause, text }
    }

    pub(crate) fn no_library() -> Self {
        Self::new(Cause::NoLibrary, &format!("{LIBRARY} cannot be loaded"))
    }
}

/// Makes a call, and turns its two status codes into a result. The result has the major status.
pub(crate) fn check(library: &Functions, call: impl FnOnce(&mut u32) -> u32) -> Result<u32, Error> {
    const ERROR_BITS: u32 = 0xffff_0000;
    let mut minor = 0;
    let major = call(&mut minor);
    if major & ERROR_BITS == 0 {
        return Ok(major);
    }

    // The minor status says more, but not every failure has one.
    let details = (minor != 0).then(|| status_text(library, minor, 2));
    let details = details.filter(|text| !text.is_empty() && text != "Success");
    let text = details.unwrap_or_else(|| status_text(library, major, 1));
    Err(Error::new(cause(major, minor), &text))
}

/// The words of the library for a major status (`kind` 1) or a minor one (2).
fn status_text(library: &Functions, status: u32, kind: i32) -> String {
    let mut buffer = Buffer::empty();
    // SAFETY: all pointers are to live values, and the library fills the buffer.
    let text = unsafe {
        (library.gss_display_status)(&mut 0, status, kind, &KERBEROS, &mut 0, &mut buffer);
        library.take(buffer)
    };
    String::from_utf8_lossy(&text).replace('\0', "")
}

fn cause(major: u32, minor: u32) -> Cause {
    /// The first code of MIT's table `krb5`. Codes up to 127 after it are those of RFC 4120, 7.5.9.
    const KRB5_BASE: u32 = 0x96c7_3a00;
    const NO_CREDENTIAL: u32 = 7;
    const CREDENTIAL_EXPIRED: u32 = 11;

    match (minor.wrapping_sub(KRB5_BASE), (major >> 16) & 0xff) {
        (6, _) => Cause::UnknownClient,
        (1 | 18 | 23, _) => Cause::Locked,
        (7, _) => Cause::UnknownService,
        (24 | 31, _) => Cause::WrongKey,
        (32, _) | (_, CREDENTIAL_EXPIRED) => Cause::Expired,
        (33 | 37, _) => Cause::ClockSkew,
        (154 | 220, _) => Cause::UnknownRealm,
        (156, _) => Cause::KdcUnreachable,
        (141 | 195, _) => Cause::NoTicket,
        // Any other refusal of the KDC is better said in the library's words.
        (128.., NO_CREDENTIAL) => Cause::NoTicket,
        _ => Cause::Other,
    }
}
