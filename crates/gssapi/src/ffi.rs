//! The types and functions of the C library (RFC 2744, and one extension of MIT).

use libloading::Library;
use std::ffi::{c_char, c_int, c_void};
use std::sync::OnceLock;

pub(crate) const LIBRARY: &str = "libgssapi_krb5.so.2";

/// A name, a credential or a context. Only the library knows what it points to.
pub(crate) type Handle = *mut c_void;

#[repr(C)]
pub(crate) struct Buffer {
    pub(crate) length: usize,
    pub(crate) value: *mut c_void,
}

impl Buffer {
    /// A buffer for the library to fill.
    pub(crate) const fn empty() -> Self {
        Self {
            length: 0,
            value: std::ptr::null_mut(),
        }
    }

    /// A buffer for the library to read. It is valid as long as `bytes` is.
    pub(crate) const fn of(bytes: &[u8]) -> Self {
        Self {
            length: bytes.len(),
            value: bytes.as_ptr().cast_mut().cast(),
        }
    }
}

#[repr(C)]
pub(crate) struct Oid {
    length: u32,
    elements: *const u8,
}

impl Oid {
    const fn of(bytes: &'static [u8]) -> Self {
        Self {
            length: bytes.len() as u32,
            elements: bytes.as_ptr(),
        }
    }
}

/// The mechanism Kerberos 5: 1.2.840.113554.1.2.2.
pub(crate) const KERBEROS: Oid = Oid::of(b"\x2a\x86\x48\x86\xf7\x12\x01\x02\x02");
/// Names of the form `service/host@REALM`: 1.2.840.113554.1.2.2.1.
pub(crate) const PRINCIPAL_NAME: Oid = Oid::of(b"\x2a\x86\x48\x86\xf7\x12\x01\x02\x02\x01");

#[repr(C)]
pub(crate) struct OidSet {
    pub(crate) count: usize,
    pub(crate) elements: *const Oid,
}

#[repr(C)]
pub(crate) struct KeyValue {
    pub(crate) key: *const c_char,
    pub(crate) value: *const c_char,
}

#[repr(C)]
pub(crate) struct KeyValueSet {
    pub(crate) count: u32,
    pub(crate) elements: *const KeyValue,
}

/// Declares each function once: as a field of `Functions`, and as a symbol to look up. Every
/// function returns the major status, and takes a place for the minor status first.
macro_rules! functions {
    ($($name:ident($($argument:ty),*);)*) => {
        pub(crate) struct Functions {
            $(pub(crate) $name: unsafe extern "C" fn(*mut u32, $($argument),*) -> u32,)*
            /// The functions are valid as long as the library is loaded.
            _library: Library,
        }

        fn load() -> Result<Functions, libloading::Error> {
            // SAFETY: the library's initializers have no preconditions, and the types of the
            // symbols are those of its header files.
            unsafe {
                let library = Library::new(LIBRARY)?;
                Ok(Functions {
                    $($name: *library.get(stringify!($name))?,)*
                    _library: library,
                })
            }
        }
    };
}

#[rustfmt::skip]
functions! {
    gss_import_name(*const Buffer, *const Oid, *mut Handle);
    gss_display_name(Handle, *mut Buffer, *mut *const Oid);
    gss_release_name(*mut Handle);
    gss_acquire_cred_from(Handle, u32, *const OidSet, c_int, *const KeyValueSet, *mut Handle, *mut Handle, *mut u32);
    gss_inquire_cred(Handle, *mut Handle, *mut u32, *mut c_int, *mut Handle);
    gss_release_cred(*mut Handle);
    gss_init_sec_context(Handle, *mut Handle, Handle, *const Oid, u32, u32, Handle, *const Buffer, *mut *const Oid, *mut Buffer, *mut u32, *mut u32);
    gss_delete_sec_context(*mut Handle, *mut Buffer);
    gss_wrap(Handle, c_int, u32, *const Buffer, *mut c_int, *mut Buffer);
    gss_unwrap(Handle, *const Buffer, *mut Buffer, *mut c_int, *mut u32);
    gss_display_status(u32, c_int, *const Oid, *mut u32, *mut Buffer);
    gss_release_buffer(*mut Buffer);
}

/// The functions of the library, which is loaded by the first call. `None` if it cannot be loaded.
pub(crate) fn functions() -> Option<&'static Functions> {
    static LOADED: OnceLock<Option<Functions>> = OnceLock::new();
    LOADED.get_or_init(|| load().ok()).as_ref()
}

impl Functions {
    /// Copies the content of a buffer, and frees the buffer.
    ///
    /// # Safety
    /// The buffer must be empty, or filled by the library.
    pub(crate) unsafe fn take(&self, mut buffer: Buffer) -> Vec<u8> {
        if buffer.value.is_null() {
            return Vec::new();
        }
        // SAFETY: the library has allocated `length` bytes at `value`.
        unsafe {
            let bytes = std::slice::from_raw_parts(buffer.value.cast(), buffer.length).to_vec();
            (self.gss_release_buffer)(&mut 0, &mut buffer);
            bytes
        }
    }
}
