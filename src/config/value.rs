//! Reads the values of options as Flink does (`ConfigurationUtils.convertValue`): durations, sizes,
//! truth values, lists, maps and port ranges.

use super::java;

/// Which durations a Flink version accepts.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct DurationGrammar {
    /// `m` for minutes, from 1.15.
    pub short_minute: bool,
    /// ISO 8601, such as `PT10S`, from 2.1.
    pub iso: bool,
    /// Numbers of more than 64 bits, from 2.0.
    pub big: bool,
}

/// A `java.time.Duration` that is not negative.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Duration {
    nanos: i128,
}

const SECOND: i128 = 1_000_000_000;

impl Duration {
    /// A duration of whole milliseconds.
    pub const fn from_millis(ms: i64) -> Self {
        Self {
            nanos: ms as i128 * 1_000_000,
        }
    }

    /// The whole duration in nanoseconds.
    pub const fn nanos(self) -> i128 {
        self.nanos
    }

    /// `Duration.toMillis()`. `None` if Java throws an ArithmeticException.
    pub fn millis(self) -> Option<i64> {
        i64::try_from(self.nanos.div_euclid(1_000_000)).ok()
    }
}

/// The names of each unit (`TimeUtils.TimeUnit`), and its length in nanoseconds.
const UNITS: [(&[&str], i128); 7] = [
    (&["d", "day", "days"], 86_400 * SECOND),
    (&["h", "hour", "hours"], 3_600 * SECOND),
    (&["min", "m", "minute", "minutes"], 60 * SECOND),
    (&["s", "sec", "secs", "second", "seconds"], SECOND),
    (
        &["ms", "milli", "millis", "millisecond", "milliseconds"],
        1_000_000,
    ),
    (
        &["µs", "micro", "micros", "microsecond", "microseconds"],
        1_000,
    ),
    (&["ns", "nano", "nanos", "nanosecond", "nanoseconds"], 1),
];

/// `TimeUtils.parseDuration`. A number without a unit is in milliseconds.
///
/// # Errors
/// Says what is wrong with the text, in words that fit after a colon.
pub fn parse_duration(text: &str, grammar: DurationGrammar) -> Result<Duration, String> {
    let trimmed = java::trim(text);
    if trimmed.is_empty() {
        return Err("a duration is needed, for example `10 s`".to_owned());
    }

    let (number, unit_text) = split_number(trimmed);
    if number.is_empty() {
        if grammar.iso {
            return parse_iso(trimmed);
        }
        return Err("a duration starts with a number, for example `10 s`".to_owned());
    }

    let unit = java::trim(unit_text).to_lowercase();
    let unit_nanos = match unit.as_str() {
        "" => 1_000_000,
        "m" if !grammar.short_minute => {
            return Err("Flink knows the unit `m` only from 1.15 on; write `min`".to_owned());
        }
        _ => find_unit(&UNITS, &unit).ok_or_else(
            || format!("`{unit}` is not a unit of time; Flink knows d, h, min, s, ms, µs, ns and their long forms"),
        )?,
    };

    let overflow = || format!("`{number}` is out of range");
    let value: i128 = number.parse().map_err(|_| overflow())?;
    if !grammar.big && i64::try_from(value).is_err() {
        return Err(overflow());
    }
    let nanos = value.checked_mul(unit_nanos).ok_or_else(overflow)?;
    duration_in_range(nanos).ok_or_else(overflow)
}

/// True for `0` with or without a unit, which turns an interval off.
pub fn is_zero_duration(text: &str) -> bool {
    let (number, unit) = split_number(java::trim(text));
    number.parse() == Ok(0_u8) && java::trim(unit).chars().all(char::is_alphabetic)
}

/// Splits a text after its first digits.
fn split_number(text: &str) -> (&str, &str) {
    let end = text.find(|c: char| !c.is_ascii_digit());
    text.split_at(end.unwrap_or(text.len()))
}

/// The factor of a unit.
fn find_unit<T: Copy>(units: &[(&[&str], T)], name: &str) -> Option<T> {
    let unit = units.iter().find(|(names, _)| names.contains(&name));
    unit.map(|(_, factor)| *factor)
}

/// A duration whose seconds fit a Java `long`.
fn duration_in_range(nanos: i128) -> Option<Duration> {
    let seconds = i64::try_from(nanos.div_euclid(SECOND));
    seconds.is_ok().then_some(Duration { nanos })
}

/// `Duration.parse`: `[+-]PnDTnHnMn.nS`, in upper or lower case. Flink refuses a negative duration.
fn parse_iso(text: &str) -> Result<Duration, String> {
    let error =
        || "neither a number with a unit nor an ISO-8601 duration such as `PT10S`".to_owned();
    let upper = text.to_ascii_uppercase();
    let (sign, unsigned) = match upper.strip_prefix('-') {
        Some(rest) => (-1, rest),
        None => (1, upper.strip_prefix('+').unwrap_or(&upper)),
    };

    let body = unsigned.strip_prefix('P').ok_or_else(error)?;
    let (date, time) = match body.split_once('T') {
        Some((_, "")) => return Err(error()),
        Some((date, time)) => (date, time),
        None => (body, ""),
    };
    if date.is_empty() && time.is_empty() {
        return Err(error());
    }

    let (after_days, days) = iso_part(date, 'D', 86_400 * SECOND).ok_or_else(error)?;
    if !after_days.is_empty() {
        return Err(error());
    }
    let (after_hours, hours) = iso_part(time, 'H', 3_600 * SECOND).ok_or_else(error)?;
    let (after_minutes, minutes) = iso_part(after_hours, 'M', 60 * SECOND).ok_or_else(error)?;
    let seconds = iso_seconds(after_minutes).ok_or_else(error)?;

    let nanos = (days + hours + minutes + seconds) * sign;
    if nanos < 0 {
        return Err("a negative duration is not supported".to_owned());
    }
    duration_in_range(nanos).ok_or_else(|| "out of range".to_owned())
}

/// Reads `<number><letter>` from the start of a text. Returns the rest and the duration, which is
/// zero if the text does not have this part.
fn iso_part(text: &str, letter: char, unit_nanos: i128) -> Option<(&str, i128)> {
    let unsigned = text.strip_prefix(['+', '-']).unwrap_or(text);
    let (digits, after_digits) = split_number(unsigned);
    if digits.is_empty() || !after_digits.starts_with(letter) {
        return Some((text, 0));
    }

    let number_length = text.len() - after_digits.len();
    let value: i64 = text[..number_length].parse().ok()?;
    Some((&text[number_length + 1..], i128::from(value) * unit_nanos))
}

/// The nanoseconds of `<number>S`, which can have a fraction. Zero for an empty text.
fn iso_seconds(text: &str) -> Option<i128> {
    if text.is_empty() {
        return Some(0);
    }

    let number = text.strip_suffix('S')?;
    let (whole, fraction) = number.split_once(['.', ',']).unwrap_or((number, ""));
    let unsigned = whole.strip_prefix(['+', '-']).unwrap_or(whole);
    let has_only_digits = |text: &str| text.bytes().all(|b| b.is_ascii_digit());
    if unsigned.is_empty()
        || !has_only_digits(unsigned)
        || !has_only_digits(fraction)
        || fraction.len() > 9
    {
        return None;
    }

    let seconds: i64 = whole.parse().ok()?;
    let fraction_nanos: i128 = format!("{fraction:0<9}").parse().ok()?;
    // The fraction has the sign of the seconds, also in `-0.5`.
    let sign = if whole.starts_with('-') { -1 } else { 1 };
    Some(i128::from(seconds) * SECOND + sign * fraction_nanos)
}

/// `Boolean`: `true` or `false`, in upper or lower case.
pub fn parse_bool(text: &str) -> Option<bool> {
    match text.to_uppercase().as_str() {
        "TRUE" => Some(true),
        "FALSE" => Some(false),
        _ => None,
    }
}

/// The names of each unit (`MemorySize.MemoryUnit`), and its length as a power of 1024.
const MEMORY_UNITS: [(&[&str], u32); 5] = [
    (&["b", "bytes"], 0),
    (&["k", "kb", "kibibytes"], 1),
    (&["m", "mb", "mebibytes"], 2),
    (&["g", "gb", "gibibytes"], 3),
    (&["t", "tb", "tebibytes"], 4),
];

/// `MemorySize.parseBytes`. A number without a unit is in bytes.
///
/// # Errors
/// Says what is wrong with the text, in words that fit after a colon.
pub fn parse_memory(text: &str) -> Result<i64, String> {
    let (number, unit_text) = split_number(java::trim(text));
    if number.is_empty() {
        return Err("a size starts with a number, for example `4 gb`".to_owned());
    }

    let unit = java::trim(unit_text).to_lowercase();
    let power = if unit.is_empty() {
        0
    } else {
        find_unit(&MEMORY_UNITS, &unit).ok_or_else(|| {
            format!("`{unit}` is not a unit of memory; Flink knows b, k, m, g, t, kb, mb, gb, tb and their long forms")
        })?
    };

    let overflow = || format!("`{number}{unit}` is out of range");
    let value: i64 = number.parse().map_err(|_| overflow())?;
    value.checked_mul(1024_i64.pow(power)).ok_or_else(overflow)
}

/// `StructuredOptionsSplitter.splitEscaped`: splits a text at a delimiter outside of quotes.
///
/// # Errors
/// Says what is wrong with the quotes.
pub fn split_escaped(text: &str, delimiter: char) -> Result<Vec<String>, String> {
    let chars: Vec<char> = text.chars().collect();
    let mut parts: Vec<String> = Vec::new();
    let mut at = 0;
    let mut is_after_quote = false;
    let mut is_after_delimiter = false;

    while at < chars.len() {
        let c = chars[at];
        let is_quote = c == '\'' || c == '"';
        if c == delimiter {
            if is_after_delimiter {
                parts.push(String::new());
            }
            is_after_delimiter = true;
            is_after_quote = false;
            at += 1;
        } else if is_quote || !java::is_whitespace(c) {
            if is_after_quote {
                return Err("there is text directly after a closing quote".to_owned());
            }
            let (part, end) = if is_quote {
                quoted_part(&chars, at)?
            } else {
                unquoted_part(&chars, at, delimiter)
            };
            parts.push(part);
            at = end;
            is_after_delimiter = false;
            is_after_quote = is_quote;
        } else {
            at += 1;
        }
    }

    Ok(parts)
}

/// The text in the quotes that begin at `start`, and the index after them. Two quotes stand for
/// one.
fn quoted_part(chars: &[char], start: usize) -> Result<(String, usize), String> {
    let quote = chars[start];
    let mut part = String::new();
    let mut at = start + 1;

    while at < chars.len() {
        if chars[at] != quote {
            part.push(chars[at]);
        } else if chars.get(at + 1) == Some(&quote) {
            part.push(quote);
            at += 1;
        } else {
            return Ok((part, at + 1));
        }
        at += 1;
    }

    Err("the closing quote is missing".to_owned())
}

/// The text up to the next delimiter, and the index of that delimiter.
fn unquoted_part(chars: &[char], start: usize, delimiter: char) -> (String, usize) {
    let end = chars[start..]
        .iter()
        .position(|&c| c == delimiter)
        .map_or(chars.len(), |n| start + n);
    let part: String = chars[start..end].iter().collect();
    (java::trim(&part).to_owned(), end)
}

/// A map in Flink's old form: `key:value,key:value`.
///
/// # Errors
/// Says what is wrong with the text.
pub fn parse_map(text: &str) -> Result<Vec<(String, String)>, String> {
    let mut pairs: Vec<(String, String)> = Vec::new();
    for item in split_escaped(text, ',')? {
        let parts = split_escaped(&item, ':')?;
        let [key, value] = <[String; 2]>::try_from(parts).map_err(|_| {
            "each item must be `key:value`, with quotes around a value that contains a colon"
                .to_owned()
        })?;
        if pairs.iter().any(|(k, _)| *k == key) {
            return Err(format!("the key `{key}` is there twice"));
        }
        pairs.push((key, value));
    }

    Ok(pairs)
}

/// `NetUtils.getPortRangeFromString`: ports and ranges with commas in between, such as
/// `8081,50000-50025`.
///
/// # Errors
/// Says what is wrong with the text.
pub fn parse_port_range(text: &str) -> Result<(), String> {
    // Java's `split` drops empty parts at the end.
    let ranges = java::trim(text).trim_end_matches(',');
    for part in ranges.split(',').map(java::trim) {
        for bound in part.splitn(2, '-') {
            match java::parse_int(bound) {
                None => return Err(format!("`{bound}` is not a port number")),
                Some(port) if !(0..=65535).contains(&port) => {
                    return Err(format!("port {port} is not between 0 and 65535"));
                }
                Some(_) => {}
            }
        }
    }

    Ok(())
}

#[cfg(test)]
mod tests {
    use super::{
        DurationGrammar, parse_bool, parse_duration, parse_map, parse_memory, split_escaped,
    };

    const OLD: DurationGrammar = DurationGrammar {
        short_minute: false,
        iso: false,
        big: false,
    };
    const NEW: DurationGrammar = DurationGrammar {
        short_minute: true,
        iso: true,
        big: true,
    };

    fn ms(text: &str, grammar: DurationGrammar) -> Option<i64> {
        parse_duration(text, grammar)
            .ok()
            .and_then(super::Duration::millis)
    }

    #[test]
    fn durations_as_flink() {
        assert_eq!(ms("10", OLD), Some(10));
        assert_eq!(ms(" 10 MiN ", OLD), Some(600_000));
        assert_eq!(ms("10 m", OLD), None);
        assert_eq!(ms("10 m", NEW), Some(600_000));
        assert_eq!(ms("1500 µs", OLD), Some(1));
        assert_eq!(ms("-1 s", NEW), None);
        assert_eq!(ms("1.5 s", NEW), None);
        assert_eq!(ms("9223372036854775808 ns", OLD), None);
        assert_eq!(ms("9223372036854775808 ns", NEW), Some(9_223_372_036_854));
        assert_eq!(ms("pt1m", NEW), Some(60_000));
        assert_eq!(ms("PT1.5S", NEW), Some(1_500));
        assert_eq!(ms("-PT1S", NEW), None);
        assert_eq!(ms("PT1S", OLD), None);
        assert_eq!(ms("P", NEW), None);
        assert_eq!(ms("9223372036854775807 d", OLD), None);
    }

    #[test]
    fn memory_as_flink() {
        assert_eq!(parse_memory(" 4 GB "), Ok(4 << 30));
        assert_eq!(parse_memory("1024"), Ok(1024));
        assert_eq!(parse_memory("9223372036854775807"), Ok(i64::MAX));
        for wrong in ["", " ", "1.5g", "-1", "1 MiB", "g", "9007199254740992k"] {
            assert!(parse_memory(wrong).is_err(), "{wrong}");
        }
    }

    #[test]
    fn booleans_and_maps() {
        assert_eq!(parse_bool("TrUe"), Some(true));
        assert_eq!(parse_bool("yes"), None);
        assert!(parse_map("digest:'user:pw'").is_ok());
        assert!(parse_map("digest:user:pw").is_err());
        assert_eq!(
            split_escaped("a;;b;", ';'),
            Ok(vec!["a".to_owned(), String::new(), "b".to_owned()])
        );
        assert_eq!(
            split_escaped("'a''b';c", ';'),
            Ok(vec!["a'b".to_owned(), "c".to_owned()])
        );
        assert!(split_escaped("'a'b", ';').is_err());
    }
}
