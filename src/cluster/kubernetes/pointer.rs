//! A pointer in a ConfigMap: a serialized Java object in Base64.
//!
//! Up to Flink 1.14, the object is the same as in ZooKeeper. From 1.15 on, a wrapper with a mark for
//! deletion is around it.

use crate::cluster::zookeeper::state_handle::WRAPPER_CLASS;
use crate::config::base64;
use std::ops::Range;

/// Where the `serialVersionUID` of the wrapper is. The name of its class is before it, from byte 8 on.
pub const WRAPPER_VERSION: Range<usize> = 107..115;
/// Where `markedForDeletion` is.
const DELETION_MARK: usize = 206;

/// Which Flink versions write a pointer like this. Each of them reads only its own form.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PointerForm {
    /// 1.12 to 1.14.
    Bare,
    /// 1.15 to 1.18.
    OldWrapper,
    /// From 1.19 on. The wrapper declares no `serialVersionUID`, and the computed one has changed.
    NewWrapper,
}

impl PointerForm {
    /// The `serialVersionUID` of the wrapper.
    pub const fn wrapper_version(self) -> Option<[u8; 8]> {
        match self {
            Self::Bare => None,
            Self::OldWrapper => Some(0x9f81_3bf3_9965_437f_u64.to_be_bytes()),
            Self::NewWrapper => Some(0x1bad_4480_ef86_0d7c_u64.to_be_bytes()),
        }
    }

    /// The form of a decoded pointer. `None` for a wrapper of an unknown version.
    pub fn of(bytes: &[u8]) -> Option<Self> {
        if !is_wrapped(bytes) {
            return Some(Self::Bare);
        }
        let version = bytes.get(WRAPPER_VERSION)?;
        let mut forms = [Self::OldWrapper, Self::NewWrapper].into_iter();
        forms.find(|form| form.wrapper_version().is_some_and(|own| own == version))
    }
}

/// The bytes of a pointer. `None` if Java's decoder refuses the text: it accepts no white space.
pub fn decode(value: &str) -> Option<Vec<u8>> {
    let has_white_space = value.bytes().any(|byte| byte <= b' ');
    base64::decode(value).filter(|_| !has_white_space)
}

/// True if Flink has begun to remove the pointer. Then the pointer counts as absent.
pub fn is_marked_for_deletion(bytes: &[u8]) -> bool {
    is_wrapped(bytes) && bytes.get(DELETION_MARK) == Some(&1)
}

fn is_wrapped(bytes: &[u8]) -> bool {
    bytes.get(8..WRAPPER_VERSION.start) == Some(WRAPPER_CLASS)
}
