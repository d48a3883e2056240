//! The Java versions that run Flink, and the flags that their JVMs refuse.
//!
//! The table of flags was written with the JVMs themselves (`tests/oracle/jvm_flags.rs`). It has the
//! flags that some of the Java versions know and others do not.

use super::catalogue::Table;
use super::image_release::named_version;
use super::version::Version;
use crate::config::manifest::ImageVersion;

static FLAGS: Table = Table::new(include_str!("jvm_flags.tsv"));

/// The Java versions for which a Flink version has official images.
pub fn supported(version: Version) -> &'static [u32] {
    if version <= Version::V1_17 {
        &[8, 11]
    } else if version <= Version::V1_20 {
        &[8, 11, 17]
    } else {
        &[11, 17, 21]
    }
}

/// The Java version in an image: its name says so, or it is the usual one of Flink's official images.
pub fn of_image(image: &ImageVersion) -> Option<u32> {
    if image.java.is_some() || !image.is_official {
        return image.java;
    }

    named_version(image)?.known().map(of_usual_image)
}

/// The Java version in an official image whose tag names none.
pub fn of_usual_image(version: Version) -> u32 {
    if version <= Version::V1_14 {
        8
    } else if version <= Version::V1_20 {
        11
    } else {
        17
    }
}

/// True if Flink's scripts and its YARN client start each JVM with
/// `-XX:+IgnoreUnrecognizedVMOptions`. A flag that the JVM does not know then has no effect.
pub fn ignores_unknown_flags(version: Version) -> bool {
    version >= Version::V1_18
}

/// True if a JVM does not know a flag. `name` is `UseG1GC` for `-XX:+UseG1GC`.
pub fn is_unknown_flag(name: &str, java: u32) -> bool {
    let columns = FLAGS.lines_of(name).find_map(|line| line.split_once('\t'));
    columns.is_some_and(|(_, versions)| {
        versions
            .split(' ')
            .any(|version| version.parse() == Ok(java))
    })
}

#[cfg(test)]
mod tests {
    use super::{FLAGS, is_unknown_flag, of_image};
    use crate::config::manifest::ImageVersion;

    #[test]
    fn flags_that_java_no_longer_knows() {
        for (flag, unknown_to) in [
            ("UseConcMarkSweepGC", &[17, 21][..]),
            ("PrintGCDateStamps", &[11, 17, 21]),
            ("UseZGC", &[8]),
            ("UseG1GC", &[]),
        ] {
            let versions = [8, 11, 17, 21].into_iter();
            let unknown: Vec<u32> = versions
                .filter(|java| is_unknown_flag(flag, *java))
                .collect();
            assert_eq!(unknown, unknown_to, "{flag}");
        }
    }

    #[test]
    fn the_table_of_flags_is_sorted() {
        assert!(FLAGS.all_lines().is_sorted());
    }

    #[test]
    fn java_of_an_image() {
        for (image, java) in [
            ("flink:1.19.1-scala_2.12-java17", Some(17)),
            ("registry.example/flink-jdk21:flink1.20", Some(21)),
            ("flink:1.14.6", Some(8)),
            ("docker.io/library/flink:1.18", Some(11)),
            ("apache/flink:2.1.0-scala_2.12", Some(17)),
            ("flink", Some(17)),
            ("flink:java11", Some(11)),
            ("registry.example/team/flink:1.18", None),
        ] {
            let version = ImageVersion::of(image).expect("a version of Flink");
            assert_eq!(of_image(&version), java, "{image}");
        }
    }
}
