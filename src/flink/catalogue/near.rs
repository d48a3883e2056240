//! Finds the real key that the user meant: after typing errors, with swapped or missing parts, and
//! for keys of other Flink versions.

use super::candidates::{
    Candidate, CandidateSet, LetterCounts, candidates, candidates_with_length,
    candidates_with_word, split_words,
};
use super::similar_key::{SimilarKey, key_in_version};
use super::stems;
use crate::flink::version::Version;
use std::rc::Rc;
use strsim::osa_distance;

/// One wrong letter in this many can be a typing error, up to [`MAX_EDITS`].
const LETTERS_PER_EDIT: usize = 7;
const MAX_EDITS: usize = 4;

/// Keys whose lengths differ more than this are not compared. At most two words of similar keys
/// differ.
const MAX_LENGTH_DIFFERENCE: usize = 24;

/// Words that people write at the end of a key where Flink's options end in `dir`.
const WORDS_FOR_DIR: [&str; 5] = ["path", "directory", "folder", "location", "uri"];

/// Invented keys that are more similar to another option than to the one that people mean.
#[rustfmt::skip]
const MEANT: [(&str, &str); 19] = [
    ("execution.checkpointing", "execution.checkpointing.interval"),
    ("execution.checkpointing.enable", "execution.checkpointing.interval"),
    ("execution.checkpointing.enabled", "execution.checkpointing.interval"),
    ("execution.mode", "execution.runtime-mode"),
    ("execution.parallelism", "parallelism.default"),
    ("high-availability.zookeeper.path", "high-availability.zookeeper.path.root"),
    ("pipeline.execution-mode", "execution.runtime-mode"),
    ("pipeline.parallelism", "parallelism.default"),
    ("restart-strategy.attempts", "restart-strategy.fixed-delay.attempts"),
    ("restart-strategy.delay", "restart-strategy.fixed-delay.delay"),
    ("restart-strategy.failure-rate-interval", "restart-strategy.failure-rate.failure-rate-interval"),
    ("restart-strategy.failure-rate.interval", "restart-strategy.failure-rate.failure-rate-interval"),
    ("restart-strategy.fixed-delay", "restart-strategy.fixed-delay.attempts"),
    ("restart-strategy.retries", "restart-strategy.fixed-delay.attempts"),
    ("state.backend.dir", "state.checkpoints.dir"),
    ("state.backend.fs.dir", "state.checkpoints.dir"),
    ("state.backend.rocksdb.dir", "state.backend.rocksdb.localdir"),
    ("taskmanager.memory.heap.size", "taskmanager.memory.task.heap.size"),
    ("taskmanager.memory.managed", "taskmanager.memory.managed.size"),
];

/// The key of a Flink version that is most similar to `key`. `None` if no key is similar enough.
pub fn most_similar_key(key: &str, version: Version) -> Option<SimilarKey> {
    if is_variable(key) {
        return None;
    }

    let with_dir = key_with_dir(key);
    let is_this_key = |invented: &str| invented == key || Some(invented) == with_dir.as_deref();
    if let Some((_, meant)) = MEANT.iter().find(|(invented, _)| is_this_key(invented)) {
        return find_similar_key(meant, version);
    }

    stems::find_same_words(key, version)
        .or_else(|| find_similar_key(key, version))
        .or_else(|| find_similar_key(with_dir.as_ref()?, version))
        .or_else(|| stems::find_same_end(key, version))
}

/// `state.backend.dir` for `state.backend.path`. `None` unless the last word means a directory.
fn key_with_dir(key: &str) -> Option<String> {
    let (start, last_word) = key.rsplit_once(['.', '-'])?;
    let mut words = WORDS_FOR_DIR.iter();
    let means_dir = words.any(|word| word.eq_ignore_ascii_case(last_word));
    means_dir.then(|| format!("{start}.dir"))
}

/// True for `env.PYTHON_LOG_LEVEL`, which should set a variable. Flink has only a few options below
/// `env`, in small letters.
fn is_variable(key: &str) -> bool {
    let name = key.strip_prefix("env.").unwrap_or("");
    let is_of_name = |b: u8| b.is_ascii_uppercase() || b.is_ascii_digit() || b == b'_';
    !name.is_empty() && name.bytes().all(is_of_name)
}

fn find_similar_key(key: &str, version: Version) -> Option<SimilarKey> {
    let unknown_key = UnknownKey::new(key);
    let mut best: Option<(usize, SimilarKey)> = None;

    for (candidate, difference) in unknown_key.similar_candidates() {
        // Among equally similar keys, prefer those of this version, then those that are not old.
        let is_elsewhere = !candidate.releases.has(version);
        let cost = difference * 4 + 2 * usize::from(is_elsewhere) + usize::from(candidate.is_old);
        if best.is_some_and(|(best_cost, _)| best_cost <= cost) {
            continue;
        }

        if let Some(key) = key_in_version(candidate.key, version) {
            let like = candidate.key;
            best = Some((
                cost,
                SimilarKey {
                    key,
                    similar_to: like,
                },
            ));
        }
    }

    best.map(|(_, near)| near)
}

/// The key for which similar ones are searched.
struct UnknownKey {
    lower_text: String,
    /// In characters.
    length: usize,
    letter_counts: LetterCounts,
    words: Vec<String>,
    /// For each word, the candidates whose key contains it.
    with_word: Vec<Rc<CandidateSet>>,
}

impl UnknownKey {
    fn new(key: &str) -> Self {
        let lower_text = key.to_lowercase();
        let words = split_words(key);
        Self {
            length: lower_text.chars().count(),
            letter_counts: LetterCounts::of(&lower_text),
            with_word: words
                .iter()
                .map(|word| candidates_with_word(word))
                .collect(),
            words,
            lower_text,
        }
    }

    /// The candidates that are similar enough to be meant, in order, each with its difference.
    ///
    /// Only two kinds are compared: those of nearly the same length, and those that contain all
    /// words but two.
    fn similar_candidates(&self) -> Vec<(&'static Candidate, usize)> {
        let max_edits = max_edits(self.length);
        let lengths = self.length.saturating_sub(max_edits)..=self.length + max_edits;
        let with_near_length: Vec<&CandidateSet> =
            lengths.filter_map(candidates_with_length).collect();
        let mut similar = Vec::new();

        for (block, candidates) in candidates().all.chunks(64).enumerate() {
            let sets = with_near_length.iter();
            let near_length = sets.fold(0, |bits, set| bits | set.block(block));
            let most_words = self.with_most_words(block);

            for bit in positions_of_ones(near_length | most_words) {
                let Some(candidate) = candidates.get(bit) else {
                    break;
                };
                let by_letters = self.difference_in_letters(candidate);
                let by_words = if most_words >> bit & 1 == 1 {
                    self.difference_in_words(candidate)
                } else {
                    None
                };
                if let Some(difference) = by_letters.into_iter().chain(by_words).min() {
                    similar.push((candidate, difference));
                }
            }
        }
        similar
    }

    /// Which of the 64 candidates of a block contain all words but two, one bit for each. One word
    /// can be missing or replaced, and one more can have a typing error.
    fn with_most_words(&self, block: usize) -> u64 {
        // The candidates that lack at least so many words.
        let (mut lack_one, mut lack_two, mut lack_three) = (0, 0, 0);
        for set in &self.with_word {
            let lack_word = !set.block(block);
            lack_three |= lack_two & lack_word;
            lack_two |= lack_one & lack_word;
            lack_one |= lack_word;
        }
        !lack_three
    }

    /// Twice the number of typing errors. `None` if there are too many.
    fn difference_in_letters(&self, candidate: &Candidate) -> Option<usize> {
        let candidate_length = candidate.key.len();
        let max_edits = max_edits(candidate_length.min(self.length));
        if candidate_length.abs_diff(self.length) > max_edits {
            return None;
        }

        // An edit changes the counts of two letters at most. This test is fast and excludes most
        // candidates.
        if self.letter_counts.difference(&candidate.letter_counts) > 2 * max_edits {
            return None;
        }

        let edits = osa_distance(&self.lower_text, candidate.lower_key());
        let is_similar = edits <= max_edits && !self.has_other_word(candidate.words());
        is_similar.then_some(2 * edits)
    }

    /// True if all edits are in one short word, so that it is another word: `job` and `jm`.
    fn has_other_word(&self, candidate_words: &[String]) -> bool {
        let pairs = self.words.iter().zip(candidate_words);
        let mut different = pairs.filter(|(word, other)| word != other);
        let has_one_difference = self.words.len() == candidate_words.len();
        match (different.next(), different.next()) {
            (Some((word, other)), None) if has_one_difference => {
                let max_edits = (word.len().min(other.len()) / 3).max(1);
                osa_distance(word, other) > max_edits
            }
            _ => false,
        }
    }

    /// Compares the words in any order. `None` if too many differ.
    fn difference_in_words(&self, candidate: &Candidate) -> Option<usize> {
        if candidate.key.len().abs_diff(self.length) > MAX_LENGTH_DIFFERENCE {
            return None;
        }

        let candidate_words = candidate.words();
        if self.words.len().abs_diff(candidate_words.len()) > 1 {
            return None;
        }
        if self.words == candidate_words {
            return Some(1);
        }
        if self.words.len() < 2 || candidate_words.len() < 2 {
            return None;
        }

        let mut unmatched: Vec<&String> = candidate_words.iter().collect();
        let mut missing = 0;
        let mut misspelt = 0;
        let mut replaced = "";
        for word in &self.words {
            if let Some(index) = unmatched.iter().position(|other| *other == word) {
                unmatched.remove(index);
            } else if let Some(index) = unmatched.iter().position(|other| is_misspelt(word, other))
            {
                unmatched.remove(index);
                misspelt += 1;
            } else if missing == 0 {
                missing = 1;
                replaced = word;
            } else {
                return None;
            }
        }

        let matched = self.words.len() - missing;
        match missing + unmatched.len() {
            0 => Some(2 + 2 * misspelt),
            1 if matched >= 2 && misspelt == 0 => Some(6),
            1 if matched >= 3 && misspelt == 1 => Some(8),
            // `rest.bind-host` for `rest.bind-address`.
            2 if matched >= 2
                && missing == 1
                && misspelt == 0
                && mean_address(replaced, unmatched[0]) =>
            {
                Some(9)
            }
            // One word was replaced by another. Two additional words are no mistake of a user.
            2 if matched >= 4 && missing == 1 && misspelt == 0 => {
                have_same_purpose(replaced, unmatched[0]).then_some(9)
            }
            _ => None,
        }
    }
}

/// How many typing errors a key of this length can have.
fn max_edits(length: usize) -> usize {
    (length / LETTERS_PER_EDIT).clamp(1, MAX_EDITS)
}

/// True for two words that both mean the address of a machine.
fn mean_address(word: &str, other: &str) -> bool {
    const WORDS: [&str; 3] = ["address", "host", "hostname"];
    WORDS.contains(&word) && WORDS.contains(&other)
}

/// True for two words of which people write one for the other.
fn have_same_purpose(word: &str, other: &str) -> bool {
    const GROUPS: [&[&str]; 7] = [
        &["size", "min", "max", "limit", "memory"],
        &["dir", "dirs", "path", "directory", "root", "location"],
        &["timeout", "interval", "delay", "duration", "period"],
        &["address", "host", "hostname", "hosts", "url"],
        &["type", "name", "class", "mode", "kind"],
        &["num", "number", "count", "attempts", "retries"],
        &["backoff", "delay", "pause"],
    ];
    let mut groups = GROUPS.iter();
    groups.any(|group| group.contains(&word) && group.contains(&other))
}

/// The positions of the bits that are 1, lowest first.
fn positions_of_ones(mut bits: u64) -> impl Iterator<Item = usize> {
    std::iter::from_fn(move || {
        let position = bits.trailing_zeros() as usize;
        bits &= bits.wrapping_sub(1);
        (position < 64).then_some(position)
    })
}

/// True if two words differ in one letter, for example singular and plural, or in two swapped
/// neighbours. Words of less than four letters are too short to tell.
fn is_misspelt(word: &str, other: &str) -> bool {
    let (word, other) = (word.as_bytes(), other.as_bytes());
    if word.len().min(other.len()) < 4 || word.len().abs_diff(other.len()) > 1 {
        return false;
    }

    let same_start = word.iter().zip(other).take_while(|(a, b)| a == b).count();
    let (word, other) = (&word[same_start..], &other[same_start..]);
    let from_end = word.iter().rev().zip(other.iter().rev());
    let same_end = from_end.take_while(|(a, b)| a == b).count();

    match (
        &word[..word.len() - same_end],
        &other[..other.len() - same_end],
    ) {
        ([] | [_], [] | [_]) => true,
        ([a, b], [c, d]) => a == d && b == c,
        _ => false,
    }
}
