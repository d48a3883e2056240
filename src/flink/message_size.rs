//! The size of the largest message between Flink's processes: `akka.framesize`, called
//! `pekko.framesize` from 1.18 on.
//!
//! Akka or Pekko parses this size, not Flink. The units differ from those of Flink's other sizes:
//! `100m` and `100MB` are valid, `100mb` is not. `tests/oracle/Starts.java` asks both, and
//! `tests/oracle/refused_by_processes.rs` gives the limits to real processes.

use crate::config::java;

/// Both names of the option.
pub const KEYS: [&str; 2] = ["pekko.framesize", "akka.framesize"];

/// The units of `com.typesafe.config.impl.SimpleConfig.MemoryUnit` up to terabytes, with their bytes.
const UNITS: [(&[&str], u64); 9] = [
    (&["", "b", "B", "byte", "bytes"], 1),
    (&["kB", "kilobyte", "kilobytes"], 1_000),
    (&["MB", "megabyte", "megabytes"], 1_000_000),
    (&["GB", "gigabyte", "gigabytes"], 1_000_000_000),
    (&["TB", "terabyte", "terabytes"], 1_000_000_000_000),
    (&["k", "K", "Ki", "KiB", "kibibyte", "kibibytes"], 1 << 10),
    (&["m", "M", "Mi", "MiB", "mebibyte", "mebibytes"], 1 << 20),
    (&["g", "G", "Gi", "GiB", "gibibyte", "gibibytes"], 1 << 30),
    (&["t", "T", "Ti", "TiB", "tebibyte", "tebibytes"], 1 << 40),
];

const MIN_BYTES: i32 = 32_000;

/// Fails if Akka or Pekko does not accept the size. Then no process starts.
///
/// # Errors
/// Says what is wrong with the value.
pub fn check_message_size(text: &str) -> Result<(), String> {
    // Flink puts the text into a configuration of Akka, where quotes and a comma at the end are fine.
    let text = text.trim().trim_end_matches(',').trim_end();
    let unquoted = text
        .strip_prefix('"')
        .and_then(|rest| rest.strip_suffix('"'));
    let text = unquoted.unwrap_or(text).trim();

    let number = text.trim_end_matches(char::is_alphabetic);
    let unit = &text[number.len()..];
    let Some(number) = java::parse_double(number).filter(|number| *number >= 0.0) else {
        return Err("not a number with a unit".to_owned());
    };
    let Some((_, factor)) = UNITS.iter().find(|(names, _)| names.contains(&unit)) else {
        return Err(format!("Akka and Pekko do not know the unit {unit}"));
    };

    // Akka keeps only the lowest 32 bits, so `2g` is negative, and `5g` is `1g`.
    let bytes = (number * *factor as f64) as i64;
    if bytes as i32 >= MIN_BYTES {
        Ok(())
    } else if bytes < i64::from(MIN_BYTES) {
        Err(format!("Akka and Pekko need at least {MIN_BYTES} bytes"))
    } else {
        Err("Akka and Pekko take at most 2047m".to_owned())
    }
}

#[cfg(test)]
mod tests {
    use super::check_message_size;

    #[test]
    fn units_of_akka() {
        for valid in [
            "104857600b",
            "100m",
            "100MB",
            "100 kB",
            "1.5G",
            "\"10M\"",
            "10M,",
            "32000",
            "2047m",
            "2GB",
        ] {
            assert_eq!(check_message_size(valid), Ok(()), "{valid}");
        }
        for invalid in [
            "100mb",
            "100Mb",
            "'100MB'",
            "[1b]",
            "a",
            "-1b",
            "100",
            "31k",
            "2048m",
            "4g",
            "10M # more",
            "",
        ] {
            assert!(check_message_size(invalid).is_err(), "{invalid}");
        }
    }
}
