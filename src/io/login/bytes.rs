//! Takes numbers and texts from the front of a binary file, as Java's `DataInput` does.

/// What is left of the file. Each method returns `None` if that is too short.
pub(super) struct Bytes<'a>(pub(super) &'a [u8]);

impl<'a> Bytes<'a> {
    pub(super) fn take(&mut self, length: usize) -> Option<&'a [u8]> {
        let (taken, rest) = self.0.split_at_checked(length)?;
        self.0 = rest;
        Some(taken)
    }

    pub(super) fn u16(&mut self) -> Option<u16> {
        Some(u16::from_be_bytes(self.take(2)?.try_into().ok()?))
    }

    pub(super) fn u32(&mut self) -> Option<u32> {
        Some(u32::from_be_bytes(self.take(4)?.try_into().ok()?))
    }

    /// A text after its length in two bytes.
    pub(super) fn text(&mut self) -> Option<String> {
        let length = self.u16()?.into();
        Some(String::from_utf8_lossy(self.take(length)?).into_owned())
    }

    /// Bytes after their length in four bytes.
    pub(super) fn block(&mut self) -> Option<&'a [u8]> {
        let length = self.u32()?.try_into().ok()?;
        self.take(length)
    }
}
