//! Functions of the Java library that decide what a configuration file of Flink means.

/// `String.trim()`: removes the characters up to U+0020 from both ends, and no other white space.
pub fn trim(text: &str) -> &str {
    text.trim_matches(|c| c <= ' ')
}

/// The bucket of a key in a `HashMap` that has grown to this many keys. Java iterates in the
/// order of the buckets.
pub fn hash_map_bucket(key: &str, key_count: usize) -> usize {
    let add = |hash: u32, unit: u16| hash.wrapping_mul(31).wrapping_add(unit.into());
    let hash = key.encode_utf16().fold(0, add);

    // The table doubles when it is more than three quarters full.
    let buckets = (key_count * 4).div_ceil(3).next_power_of_two().max(16);
    (hash ^ (hash >> 16)) as usize % buckets
}

/// `Character.isWhitespace(char)`.
pub fn is_whitespace(c: char) -> bool {
    matches!(c, '\t'..='\r' | '\u{1c}'..='\u{1f}' | ' ' | '\u{1680}' | '\u{2000}'..='\u{2006}'
        | '\u{2008}'..='\u{200a}' | '\u{2028}' | '\u{2029}' | '\u{205f}' | '\u{3000}')
}

/// The digit 0 of each script that `Character.digit` knows, up to U+FFFF.
const DIGIT_ZEROS: [u32; 37] = [
    0x30, 0x660, 0x6F0, 0x7C0, 0x966, 0x9E6, 0xA66, 0xAE6, 0xB66, 0xBE6, 0xC66, 0xCE6, 0xD66,
    0xDE6, 0xE50, 0xED0, 0xF20, 0x1040, 0x1090, 0x17E0, 0x1810, 0x1946, 0x19D0, 0x1A80, 0x1A90,
    0x1B50, 0x1BB0, 0x1C40, 0x1C50, 0xA620, 0xA8D0, 0xA900, 0xA9D0, 0xA9F0, 0xAA50, 0xABF0, 0xFF10,
];

/// `Character.digit(c, 10)`.
pub(super) fn digit(c: char) -> Option<i64> {
    let code = u32::from(c);
    DIGIT_ZEROS
        .iter()
        .find(|&&zero| (zero..zero + 10).contains(&code))
        .map(|zero| i64::from(code - zero))
}

/// `Character.digit(c, 16)`. The letters A to F may be full-width (U+FF21).
pub(super) fn hex_digit(c: char) -> Option<u8> {
    let narrow = match c {
        '\u{ff21}'..='\u{ff26}' | '\u{ff41}'..='\u{ff46}' => char::from_u32(u32::from(c) - 0xFEE0)?,
        c => c,
    };
    let value = narrow.to_digit(16).map(i64::from).or_else(|| digit(c))?;
    u8::try_from(value).ok()
}

/// `Long.parseLong(text)`: an optional sign, and decimal digits of any script. White space is not
/// allowed.
pub fn parse_long(text: &str) -> Option<i64> {
    let (negative, digits) = match text.strip_prefix('-') {
        Some(rest) => (true, rest),
        None => (false, text.strip_prefix('+').unwrap_or(text)),
    };
    if digits.is_empty() {
        return None;
    }

    let mut value: i64 = 0;
    for c in digits.chars() {
        // Only a negative value can reach Long.MIN_VALUE.
        value = value.checked_mul(10)?.checked_sub(digit(c)?)?;
    }

    if negative {
        Some(value)
    } else {
        value.checked_neg()
    }
}

/// `Integer.parseInt(text)`.
pub fn parse_int(text: &str) -> Option<i32> {
    parse_long(text).and_then(|v| i32::try_from(v).ok())
}

/// `Double.parseDouble(text)`. It accepts white space at both ends, `NaN`, `Infinity`, hexadecimal
/// numbers, and the suffix of a Java type (`1.5f`).
pub fn parse_double(text: &str) -> Option<f64> {
    let trimmed = trim(text);
    let (negative, body) = match trimmed.strip_prefix('-') {
        Some(rest) => (true, rest),
        None => (false, trimmed.strip_prefix('+').unwrap_or(trimmed)),
    };

    let value = match body {
        "NaN" => f64::NAN,
        "Infinity" => f64::INFINITY,
        _ => {
            let number = body.strip_suffix(['f', 'F', 'd', 'D']).unwrap_or(body);
            if number.starts_with("0x") || number.starts_with("0X") {
                // Before the exponent of a hexadecimal number, `d` and `f` are digits.
                parse_hex_double(body)?
            } else {
                parse_decimal_double(number)?
            }
        }
    };

    Some(if negative { -value } else { value })
}

fn parse_decimal_double(text: &str) -> Option<f64> {
    let (mantissa, exponent) = match text.find(['e', 'E']) {
        Some(at) => (&text[..at], Some(&text[at + 1..])),
        None => (text, None),
    };
    let (whole, fraction) = mantissa.split_once('.').unwrap_or((mantissa, ""));
    let digits = |s: &str| s.bytes().all(|b| b.is_ascii_digit());
    if (whole.is_empty() && fraction.is_empty()) || !digits(whole) || !digits(fraction) {
        return None;
    }

    if let Some(signed) = exponent {
        let unsigned = signed.strip_prefix(['+', '-']).unwrap_or(signed);
        if unsigned.is_empty() || !digits(unsigned) {
            return None;
        }
    }

    text.parse().ok()
}

/// A hexadecimal number such as `0x1.8p3`. It needs an exponent.
fn parse_hex_double(text: &str) -> Option<f64> {
    let body = text.get(2..)?;
    let exponent_at = body.find(['p', 'P'])?;
    let exponent = hex_exponent(&body[exponent_at + 1..])?;
    let mantissa = &body[..exponent_at];
    let (whole, fraction) = mantissa.split_once('.').unwrap_or((mantissa, ""));
    if whole.is_empty() && fraction.is_empty() {
        return None;
    }

    // The first 60 bits. The others only decide how the number is rounded.
    let mut bits = 0_u64;
    let mut has_more_bits = false;
    // The value is `bits` times two to the power of `scale`.
    let mut scale = 0_i32;
    for (index, c) in whole.chars().chain(fraction.chars()).enumerate() {
        let digit = u64::from(c.to_digit(16)?);
        let is_in_fraction = index >= whole.len();
        if bits >> 56 == 0 {
            bits = bits << 4 | digit;
            scale -= if is_in_fraction { 4 } else { 0 };
        } else {
            has_more_bits |= digit != 0;
            scale += if is_in_fraction { 0 } else { 4 };
        }
    }

    #[expect(
        clippy::cast_precision_loss,
        reason = "the conversion rounds to the nearest double, as Java does"
    )]
    let value = (bits << 1 | u64::from(has_more_bits)) as f64;
    Some(scale_by_power_of_two(
        value,
        exponent.saturating_add(scale).saturating_sub(1),
    ))
}

/// The exponent after the `p`. One that does not fit `i32` becomes 99,999 or -99,999.
fn hex_exponent(text: &str) -> Option<i32> {
    let signed = text.strip_suffix(['f', 'F', 'd', 'D']).unwrap_or(text);
    let unsigned = signed.strip_prefix(['+', '-']).unwrap_or(signed);
    if unsigned.is_empty() || !unsigned.bytes().all(|b| b.is_ascii_digit()) {
        return None;
    }

    let largest = if signed.starts_with('-') {
        -99_999
    } else {
        99_999
    };
    Some(signed.parse().unwrap_or(largest))
}

/// `value` times two to the power of `exponent`, in steps that a double can represent.
fn scale_by_power_of_two(mut value: f64, mut exponent: i32) -> f64 {
    exponent = exponent.clamp(-2_400, 2_400);
    while exponent > 1_000 {
        value *= 2_f64.powi(1_000);
        exponent -= 1_000;
    }
    while exponent < -1_000 {
        value *= 2_f64.powi(-1_000);
        exponent += 1_000;
    }
    value * 2_f64.powi(exponent)
}

/// `Double.toString(d)` with as few digits as possible, as in JDK 19 and later. Older JDKs print
/// some numbers with more digits.
pub fn double_text(d: f64) -> String {
    if d.is_nan() {
        return "NaN".to_owned();
    }
    if d.is_infinite() {
        return if d > 0.0 { "Infinity" } else { "-Infinity" }.to_owned();
    }

    let magnitude = d.abs();
    if d == 0.0 || (1e-3..1e7).contains(&magnitude) {
        let text = format!("{d}");
        return if text.contains('.') {
            text
        } else {
            format!("{text}.0")
        };
    }

    let text = format!("{d:e}");
    let (mantissa, exponent) = text.split_once('e').unwrap_or((&text, "0"));
    let point = if mantissa.contains('.') { "" } else { ".0" };
    format!("{mantissa}{point}E{exponent}")
}

/// `String.equalsIgnoreCase` for an ASCII word. Java compares each character in upper case, and
/// then in lower case.
pub fn equals_ignore_case(text: &str, word: &str) -> bool {
    let upper = |c: char| {
        let mut letters = c.to_uppercase();
        match (letters.next(), letters.next()) {
            (Some(single), None) => single,
            _ => c,
        }
    };
    let lower = |c: char| c.to_lowercase().next().unwrap_or(c);
    let is_same =
        |(a, b): (char, char)| a == b || upper(a) == upper(b) || lower(upper(a)) == lower(upper(b));

    text.chars().count() == word.chars().count() && text.chars().zip(word.chars()).all(is_same)
}

/// `InputStreamReader` with UTF-8, which replaces malformed bytes by U+FFFD.
///
/// The number of replacements is that of the JDK. It differs from `String::from_utf8_lossy`: an
/// encoded surrogate, for example, has three bytes and becomes one U+FFFD, not three.
pub fn decode_utf8(bytes: &[u8]) -> String {
    let mut text = String::with_capacity(bytes.len());
    let mut rest = bytes;
    while !rest.is_empty() {
        let valid = match std::str::from_utf8(rest) {
            Ok(valid) => {
                text.push_str(valid);
                break;
            }
            Err(error) => error.valid_up_to(),
        };

        text.push_str(&String::from_utf8_lossy(&rest[..valid]));
        text.push('\u{fffd}');

        let malformed = &rest[valid..];
        let length = malformed_length(malformed).min(malformed.len());
        rest = &malformed[length..];
    }
    text
}

/// `UTF_8.Decoder.malformedN`: the number of bytes that one U+FFFD replaces. `bytes` begins with
/// bytes that are not UTF-8.
fn malformed_length(bytes: &[u8]) -> usize {
    let length = bytes.len();
    let second = bytes.get(1).copied();
    // If the text ends within a character, all of its bytes are replaced together.
    let continues = |at: usize| bytes.get(at).is_none_or(|b| b & 0xC0 == 0x80);

    match bytes[0] {
        0xC2..=0xDF if length < 2 => length,
        first @ 0xE0..=0xEF => {
            let is_overlong = first == 0xE0 && second.is_some_and(|b| b & 0xE0 == 0x80);
            let is_surrogate = first == 0xED && second.is_some_and(|b| b >= 0xA0) && length > 2;
            if is_overlong || !continues(1) {
                1
            } else if length < 3 {
                length
            } else if is_surrogate && continues(2) {
                3
            } else {
                2
            }
        }
        first @ 0xF0..=0xF7 => {
            let is_invalid = first > 0xF4
                || (first == 0xF0 && second.is_some_and(|b| b < 0x90))
                || (first == 0xF4 && second.is_some_and(|b| b & 0xF0 != 0x80));
            if is_invalid || !continues(1) {
                1
            } else if !continues(2) {
                2
            } else if length < 4 {
                length
            } else {
                3
            }
        }
        _ => 1,
    }
}

#[cfg(test)]
mod tests {
    use super::{double_text, parse_double, parse_int, parse_long, trim};

    #[test]
    fn trim_keeps_other_unicode_spaces() {
        assert_eq!(trim("\u{0}\t a\u{a0} "), "a\u{a0}");
    }

    #[test]
    fn integers_as_java() {
        assert_eq!(parse_int("+10"), Some(10));
        assert_eq!(parse_int("010"), Some(10));
        assert_eq!(parse_int("٣"), Some(3));
        assert_eq!(parse_int("2147483648"), None);
        assert_eq!(parse_int(""), None);
        assert_eq!(parse_int("-"), None);
        assert_eq!(parse_int(" 1"), None);
        assert_eq!(parse_long("-9223372036854775808"), Some(i64::MIN));
        assert_eq!(parse_long("9223372036854775808"), None);
    }

    #[test]
    fn doubles_as_java() {
        assert_eq!(parse_double(" 1e3 "), Some(1000.0));
        assert_eq!(parse_double("0x1.8p3"), Some(12.0));
        assert_eq!(parse_double("0x1p3f"), Some(8.0));
        assert_eq!(parse_double("1.5f"), Some(1.5));
        assert_eq!(parse_double("inf"), None);
        assert_eq!(parse_double("."), None);
        assert_eq!(parse_double("1,5"), None);
        assert_eq!(double_text(1000.0), "1000.0");
        assert_eq!(double_text(1e10), "1.0E10");
        assert_eq!(double_text(1.25e-7), "1.25E-7");
        assert_eq!(double_text(-0.0), "-0.0");
    }
}
