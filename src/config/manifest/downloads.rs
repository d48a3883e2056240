//! Finds the addresses from which a Dockerfile downloads files.

use super::template::contains_any;
use crate::config::dockerfile::BuiltImage;

/// The words of the commands that call curl or wget, and the sources of `ADD` and `COPY`.
pub(super) fn download_words(image: &BuiltImage) -> impl Iterator<Item = &str> {
    // `echo` downloads nothing, and a command behind `then` or `else` may never run.
    let is_download = |step: &&String| {
        let is_skipped = ["echo ", "else ", "then "]
            .iter()
            .any(|word| step.starts_with(word));
        contains_any(step, &["curl ", "wget "]) && !is_skipped
    };

    let words = image.steps.iter().filter(is_download).flat_map(|step| {
        step.split([' ', '\t', '"', '\''])
            .take_while(|word| !word.starts_with('#'))
    });
    words.chain(image.copies.iter().map(|copy| copy.source.as_str()))
}
