//! The client side of Kerberos, with MIT's GSSAPI library. This crate has all `unsafe` code of fctl.
//!
//! The library is loaded by the first call that needs it, so a program starts on a machine without
//! it. Calls that need a ticket ask the KDC, and block for half a minute if it does not answer.

mod error;
mod ffi;

pub use error::{Cause, Error};

use error::check;
use ffi::{Buffer, Functions, Handle, KERBEROS, KeyValue, KeyValueSet, OidSet, PRINCIPAL_NAME};
use std::ffi::{CString, OsStr};
use std::ptr::null_mut;

/// Makes the library read this `krb5.conf`. It takes the path only from the environment, which
/// cannot be changed safely while other threads run. Returns false, and does nothing, if they may.
#[must_use]
pub fn use_configuration(path: &OsStr) -> bool {
    let threads = std::fs::read_dir("/proc/self/task").map(Iterator::count);
    let is_safe = matches!(threads, Ok(1)) && !path.as_encoded_bytes().contains(&0);
    if is_safe {
        // SAFETY: no other thread exists that could read the environment.
        unsafe { std::env::set_var("KRB5_CONFIG", path) };
    }
    is_safe
}

fn library() -> Result<&'static Functions, Error> {
    ffi::functions().ok_or_else(Error::no_library)
}

/// A principal.
#[derive(Debug)]
struct Name(Handle);

impl Name {
    fn new(principal: &str) -> Result<Self, Error> {
        let library = library()?;
        let (text, mut name) = (Buffer::of(principal.as_bytes()), Self(null_mut()));
        // SAFETY: all pointers are to live values.
        check(library, |minor| unsafe {
            (library.gss_import_name)(minor, &text, &PRINCIPAL_NAME, &mut name.0)
        })?;
        Ok(name)
    }

    fn text(&self) -> Result<String, Error> {
        let library = library()?;
        let mut text = Buffer::empty();
        // SAFETY: the handle is a name of the library, which fills the buffer.
        let bytes = unsafe {
            check(library, |minor| {
                (library.gss_display_name)(minor, self.0, &mut text, null_mut())
            })?;
            library.take(text)
        };
        Ok(String::from_utf8_lossy(&bytes).into_owned())
    }
}

impl Drop for Name {
    fn drop(&mut self) {
        if let Ok(library) = library() {
            // SAFETY: the handle is null or a name of the library, and is not used again.
            unsafe { (library.gss_release_name)(&mut 0, &mut self.0) };
        }
    }
}

/// Where a credential comes from. What is `None` has the library's default.
#[derive(Debug, Clone, Copy, Default)]
pub struct Source<'a> {
    pub principal: Option<&'a str>,
    /// With a keytab, the library gets a ticket if the cache has none, or one that ends soon.
    pub keytab: Option<&'a str>,
    /// A ticket cache such as `MEMORY:name` or `FILE:/tmp/krb5cc_1000`.
    pub cache: Option<&'a str>,
}

/// The right to act as a principal.
#[derive(Debug)]
pub struct Credential(Handle);

// SAFETY: the library binds no handle to a thread, and locks credentials while it uses them.
unsafe impl Send for Credential {}

impl Credential {
    /// Finds a ticket in the cache, or gets one with the keytab.
    pub fn acquire(source: Source<'_>) -> Result<Self, Error> {
        const INITIATE: i32 = 1;
        let library = library()?;
        let name = source.principal.map(Name::new).transpose()?;
        let name_handle = name.as_ref().map_or(null_mut(), |name| name.0);

        let mut values = Vec::new();
        for (key, value) in [(c"client_keytab", source.keytab), (c"ccache", source.cache)] {
            let Some(value) = value else { continue };
            let has_zero = |_| Error::new(Cause::Other, "a path contains a zero byte");
            values.push((key, CString::new(value).map_err(has_zero)?));
        }
        let pointers = values.iter().map(|(key, value)| KeyValue {
            key: key.as_ptr(),
            value: value.as_ptr(),
        });
        let elements: Vec<KeyValue> = pointers.collect();
        let store = KeyValueSet {
            count: elements.len() as u32,
            elements: elements.as_ptr(),
        };
        let mechanism = KERBEROS;
        let mechanisms = OidSet {
            count: 1,
            elements: &mechanism,
        };

        let mut credential = Self(null_mut());
        // SAFETY: all pointers are to values that live until the end of this function. Asking for
        // the lifetime makes the library get the ticket now, not at its first use.
        check(library, |minor| unsafe {
            (library.gss_acquire_cred_from)(
                minor,
                name_handle,
                u32::MAX,
                &mechanisms,
                INITIATE,
                &store,
                &mut credential.0,
                null_mut(),
                &mut 0,
            )
        })?;
        Ok(credential)
    }

    /// The principal with its realm. Fails if the ticket has expired.
    pub fn principal(&self) -> Result<String, Error> {
        let library = library()?;
        let (mut name, mut seconds_left) = (Name(null_mut()), 0);
        // SAFETY: the handle is a credential of the library, and the other results may be null.
        check(library, |minor| unsafe {
            let (name, seconds) = (&mut name.0, &mut seconds_left);
            (library.gss_inquire_cred)(minor, self.0, name, seconds, null_mut(), null_mut())
        })?;

        if seconds_left == 0 {
            return Err(Error::new(Cause::Expired, "Ticket expired"));
        }
        name.text()
    }
}

impl Drop for Credential {
    fn drop(&mut self) {
        if let Ok(library) = library() {
            // SAFETY: the handle is null or a credential of the library, and is not used again.
            unsafe { (library.gss_release_cred)(&mut 0, &mut self.0) };
        }
    }
}

/// The login to one service.
#[derive(Debug)]
pub struct Context {
    handle: Handle,
    credential: Credential,
    service: Name,
    is_complete: bool,
}

// SAFETY: the library binds no handle to a thread, and every use needs `&mut self`.
unsafe impl Send for Context {}

impl Context {
    /// Gets a ticket for a service such as `zookeeper/zk1@EXAMPLE.ORG`. Returns the first token for
    /// the service, too. The service has to prove who it is, and gets no ticket of the client.
    pub fn start(credential: Credential, service: &str) -> Result<(Self, Vec<u8>), Error> {
        let mut context = Self {
            handle: null_mut(),
            credential,
            service: Name::new(service)?,
            is_complete: false,
        };
        let token = context.step(&[])?;
        Ok((context, token))
    }

    /// True if the service has proven who it is.
    pub const fn is_complete(&self) -> bool {
        self.is_complete
    }

    /// Takes a token of the service, and returns the next one for it, which may be empty.
    pub fn step(&mut self, token: &[u8]) -> Result<Vec<u8>, Error> {
        /// Mutual authentication, ordered messages, and their integrity.
        const FLAGS: u32 = 2 | 8 | 32;
        const CONTINUE_NEEDED: u32 = 1;
        let library = library()?;
        let (input, mut output) = (Buffer::of(token), Buffer::empty());

        // SAFETY: the handles are the library's, and the other pointers are null where that is
        // allowed, or to live values.
        let (status, next_token) = unsafe {
            let status = check(library, |minor| {
                (library.gss_init_sec_context)(
                    minor,
                    self.credential.0,
                    &mut self.handle,
                    self.service.0,
                    &KERBEROS,
                    FLAGS,
                    0,
                    null_mut(),
                    &input,
                    null_mut(),
                    &mut output,
                    null_mut(),
                    null_mut(),
                )
            });
            (status, library.take(output))
        };
        self.is_complete = status? & CONTINUE_NEEDED == 0;
        Ok(next_token)
    }

    /// Signs a message for the service.
    pub fn sign(&mut self, message: &[u8]) -> Result<Vec<u8>, Error> {
        let library = library()?;
        let (input, mut output) = (Buffer::of(message), Buffer::empty());
        // SAFETY: the handle is null or a context of the library, which fills the buffer.
        unsafe {
            check(library, |minor| {
                (library.gss_wrap)(minor, self.handle, 0, 0, &input, null_mut(), &mut output)
            })?;
            Ok(library.take(output))
        }
    }

    /// Checks the signature of a message of the service, and returns its content.
    pub fn verify(&mut self, message: &[u8]) -> Result<Vec<u8>, Error> {
        let library = library()?;
        let (input, mut output) = (Buffer::of(message), Buffer::empty());
        // SAFETY: the handle is null or a context of the library, which fills the buffer.
        unsafe {
            check(library, |minor| {
                let output = &mut output;
                (library.gss_unwrap)(minor, self.handle, &input, output, null_mut(), null_mut())
            })?;
            Ok(library.take(output))
        }
    }
}

impl Drop for Context {
    fn drop(&mut self) {
        if let Ok(library) = library() {
            // SAFETY: the handle is null or a context of the library, and is not used again.
            unsafe { (library.gss_delete_sec_context)(&mut 0, &mut self.handle, null_mut()) };
        }
    }
}
