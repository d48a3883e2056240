//! The Flink version and the Java version in the name of a container image.

use crate::config::docker_hub::name_on_hub;

/// Parts of an image's name whose numbers are not those of Flink.
const OTHER_PROGRAMS: [&str; 14] = [
    "scala", "java", "jdk", "jre", "openjdk", "temurin", "python", "py", "hadoop", "debian",
    "ubuntu", "alpine", "csa", "ubi",
];

/// Words before the number of a Java version: `java17`, `jdk-21`.
const JAVA_WORDS: [&str; 5] = ["java", "jdk", "jre", "openjdk", "temurin"];

/// The [`ImageVersion::release`] of an official image whose tag names no version.
const LATEST: &str = "latest";

/// The parts of such a tag: `flink:scala_2.12-java17`. The tags of other versions of Java and Scala stay
/// at the last Flink version that supported them.
const LATEST_TAG_PARTS: [&str; 5] = [LATEST, "scala_2.12", "java11", "java17", "java21"];

/// Flink 2 dropped Java 8, so flink-docker keeps these tags at 1.20.
const JAVA_8_TAGS: [&str; 2] = ["java8", "scala_2.12-java8"];

/// The versions in the name of an image.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ImageVersion {
    /// `1.18.1`, or `latest` for [`Self::is_latest`].
    pub release: String,
    /// The image without its registry: `flink:1.18.1-scala_2.12`.
    pub image: String,
    /// 17 for `java17`.
    pub java: Option<u32>,
    /// True for an image that the Flink project publishes.
    pub is_official: bool,
}

impl ImageVersion {
    /// Reads `registry.example/team/flink:1.18.1-java11` and `my-flink-1.17:42`. `None` if the image of
    /// somebody else names no version of Flink, and if an image names two.
    pub(crate) fn of(image: &str) -> Option<Self> {
        let resolved = with_default_values(image);
        let without_digest = resolved.split('@').next()?;
        let name_start = without_digest.rfind('/').map_or(0, |slash| slash + 1);
        let (repository, name) = without_digest.split_at(name_start);

        let (program, tag) = name.split_once(':').unwrap_or((name, LATEST));
        let is_official = program == "flink" && ["", "apache/"].contains(&name_on_hub(repository));
        // A digest can be that of any version.
        let has_digest = resolved.contains('@');
        if is_official && !has_digest {
            if tag.split('-').all(|part| LATEST_TAG_PARTS.contains(&part)) {
                return Some(Self::official(name, LATEST));
            }
            if JAVA_8_TAGS.contains(&tag) {
                return Some(Self::official(name, "1.20"));
            }
        }

        if program == "flink-statefun"
            && ["apache/", "ververica/"].contains(&name_on_hub(repository))
        {
            return Self::of_statefun(name, tag);
        }

        let mut releases = versions(name);
        releases.retain(|version| is_official || version.is_likely_of_flink(program, tag));
        releases.dedup_by(|second, first| {
            minor_release(second.release) == minor_release(first.release)
        });
        match releases.as_slice() {
            [only] if only.is_of_flink => Some(Self {
                release: only.release.to_owned(),
                image: name.to_owned(),
                java: java_version(name),
                is_official,
            }),
            _ => None,
        }
    }

    /// Stateful Functions has versions of its own. The pom of `statefun-parent` or `statefun-flink` names the Flink of each.
    fn of_statefun(name: &str, tag: &str) -> Option<Self> {
        let release = match minor_release(tag.split('-').next()?)? {
            (2, 1) => "1.10",
            (2, 2) => "1.11",
            (3, 0) => "1.12",
            (3, 1) => "1.13",
            (3, 2) => "1.14",
            (3, 3) => "1.16",
            _ => return None,
        };
        Some(Self {
            release: release.to_owned(),
            image: name.to_owned(),
            java: java_version(name),
            is_official: false,
        })
    }

    fn official(name: &str, release: &str) -> Self {
        Self {
            release: release.to_owned(),
            image: name.to_owned(),
            java: java_version(name),
            is_official: true,
        }
    }

    /// True from Flink 2 on, and for an image without a version.
    pub fn is_flink_2(&self) -> bool {
        self.is_latest() || minor_release(&self.release) >= Some((2, 0))
    }

    /// True for `flink`, `flink:latest` and `flink:java17`: each pull gives the newest Flink.
    pub fn is_latest(&self) -> bool {
        self.release == LATEST
    }

    /// False also for a tag such as `flink:1.18-python`, which somebody else has built.
    pub fn is_published(&self) -> bool {
        self.is_official && !self.image.strip_prefix("flink:").is_some_and(is_own_tag)
    }

    /// True if this official image has `USER flink`, and a start script that changes no user (FLINK-37881).
    pub fn starts_as_flink(&self) -> bool {
        self.is_at_least((2, 2))
    }

    /// True for this minor version, and for each later one.
    pub fn is_at_least(&self, first: (u32, u32)) -> bool {
        self.is_latest() || minor_release(&self.release).is_some_and(|release| release >= first)
    }

    /// True if this official image runs any command as the user `flink`, unless a user is set. Older
    /// images do that only for Flink's own processes.
    pub fn runs_commands_as_flink(&self) -> bool {
        self.is_at_least((1, 13))
    }

    /// True if both are the same minor version: `1.18.0` and `1.18.1`.
    pub fn is_same_release(&self, other: &Self) -> bool {
        minor_release(&self.release) == minor_release(&other.release)
    }
}

/// True for a tag that the Flink project does not publish, as in `flink:test` and `flink:1.18-python`.
/// Somebody has built such an image, and can have added jars and options.
pub(super) fn is_own_tag(tag: &str) -> bool {
    const PUBLISHED_WORDS: [&str; 6] = [LATEST, "scala", "java", "hadoop", "alpine", "rc"];

    let is_published = |part: &str| {
        let word = part.trim_end_matches(|c: char| c.is_ascii_digit() || "._".contains(c));
        word.is_empty() || PUBLISHED_WORDS.contains(&word)
    };
    // Other characters belong to a variable or a placeholder.
    let is_literal = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || "._-".contains(c);
    let tag = known_text(tag).unwrap_or_else(|| tag.to_owned());
    tag.chars().all(is_literal) && !tag.split('-').all(is_published)
}

/// True if an image is one of the Flink project with a version, when its variables have their defaults.
/// Without a version, `${IMAGE:-flink}` often names an image that a script builds.
pub fn is_official_by_default(image: &str) -> bool {
    let version = known_text(image).and_then(|image| ImageVersion::of(&image));
    version.is_some_and(|version| version.is_published() && !version.is_latest())
}

/// The major version of Java in the name of an image.
fn java_version(name: &str) -> Option<u32> {
    let mut word_before = "";
    for part in name.split(['-', '_', ':', '+']) {
        let digits_start = part.find(|c: char| c.is_ascii_digit());
        let (word, number) = part.split_at(digits_start.unwrap_or(part.len()));
        if !word.is_empty() {
            word_before = word;
        }
        if JAVA_WORDS.contains(&word_before) && !number.is_empty() {
            return number.split('.').next()?.parse().ok();
        }
    }
    None
}

/// A number with a dot in the name of an image.
struct NamedVersion<'a> {
    release: &'a str,
    /// True if the word before it is `flink`, or if the tag has the form of Flink's own tags.
    is_of_flink: bool,
    /// True if the tag begins with it: `my-flink:1.17.2`.
    begins_tag: bool,
}

impl NamedVersion<'_> {
    /// False for the tag of an image of somebody else that may be the version of that image, as in
    /// `my-flink:1.0.0`. Few of them reach 1.10.
    fn is_likely_of_flink(&self, program: &str, tag: &str) -> bool {
        let Some((major, minor)) = minor_release(self.release) else {
            return false;
        };
        let is_flink_1 = major == 1 && minor >= 10;
        let is_copy_of_flink_2 = (program == "flink" || program.ends_with("pyflink")) && major >= 2;
        let has_form_of_flink = ["scala", "java"].iter().any(|word| tag.contains(word));

        // `iceberg-flink-1.3.1` has the version of Iceberg.
        let is_of_library = major < 2
            && ["hudi-", "iceberg-", "paimon-"]
                .iter()
                .any(|name| program.starts_with(name));

        !(self.begins_tag || is_of_library) || is_flink_1 || is_copy_of_flink_2 || has_form_of_flink
    }
}

/// The numbers with a dot that are not those of a known other program.
fn versions(name: &str) -> Vec<NamedVersion<'_>> {
    let mut versions = Vec::new();
    let mut program = "";
    let tag = name.split_once(':').map_or("", |(_, tag)| tag);
    let tag_number = tag.trim_start_matches('v');
    // `flink-kafka:1.19.1-scala_2.12` repeats the tag of its base.
    let has_tag_of_flink = name.contains("flink") && tag.contains("-scala_2.");
    // `flink-base-1.19.1-scala_2.12:7` has that tag in its name.
    let before_scala = name.split_once("-scala_2.").map_or("", |(start, _)| start);
    let has_name_of_flink = before_scala.contains("flink");

    for part in name.split(['-', '_', ':', '+']) {
        let number_start = part
            .find(|c: char| c.is_ascii_digit())
            .unwrap_or(part.len());
        let (word, number) = part.split_at(number_start);
        if !word.is_empty() && word != "v" {
            program = word;
        }

        let begins_tag = number.as_ptr() == tag_number.as_ptr();
        // No Python has the version in `flink-python:1.17.2`.
        if begins_tag && number.starts_with("1.") && name.contains("flink-python:") {
            program = "flink";
        }

        let is_other = OTHER_PROGRAMS.contains(&program.to_ascii_lowercase().as_str());
        if minor_release(number).is_some() && !is_other {
            versions.push(NamedVersion {
                release: number,
                is_of_flink: program.to_ascii_lowercase().ends_with("flink")
                    || begins_tag && has_tag_of_flink
                    || has_name_of_flink && before_scala.ends_with(number),
                begins_tag,
            });
        }
    }
    versions
}

/// Major and minor number of `1.18.1`.
pub(super) fn minor_release(release: &str) -> Option<(u32, u32)> {
    let mut parts = release.split('.').map(|part| part.parse().ok());
    Some((parts.next()??, parts.next()??))
}

/// Replaces `${NAME:-1.18}` by `1.18`, as Docker Compose does if the variable is not set.
pub(super) fn with_default_values(image: &str) -> String {
    let mut resolved = String::new();
    let mut rest = image;
    while let Some((before, variable)) = rest.split_once("${") {
        let Some((inside, after)) = variable.split_once('}') else {
            break;
        };
        resolved.push_str(before);
        resolved.push_str(inside.split_once('-').map_or("", |(_, default)| default));
        rest = after;
    }
    resolved.push_str(rest);
    resolved
}

/// The text with the default values of its variables. `None` if one of them has no default.
pub fn known_text(text: &str) -> Option<String> {
    let mut variables = text.split("${").skip(1);
    let has_defaults = variables.all(|rest| rest.split('}').next().unwrap_or("").contains('-'));
    let resolved = with_default_values(text);
    (has_defaults && !resolved.contains('$')).then_some(resolved)
}

#[cfg(test)]
mod tests {
    use super::ImageVersion;

    #[test]
    fn one_version_of_flink() {
        let release = |image: &str| ImageVersion::of(image).map(|version| version.release);
        for (image, expected) in [
            ("flink:1.20.1-java17", "1.20.1"),
            (
                "registry.example:5000/team/flink:1.18.1-scala_2.12",
                "1.18.1",
            ),
            ("my-flink-1.17:42", "1.17"),
            ("orders:flink1.19-7@sha256:0a1b", "1.19"),
            ("apache/flink:${FLINK_VERSION:-1.16.2}-scala_2.12", "1.16.2"),
            ("bitnami/flink:1.20.1-debian-12-r5", "1.20.1"),
            ("flink-1.17:1.17.2", "1.17"),
            ("my-flink-1.17:1.0.0", "1.17"),
            ("my-flink:1.17.2", "1.17.2"),
            ("shop-flink-python:1.17.2", "1.17.2"),
            ("shop-pyflink:2.2.1", "2.2.1"),
            ("team/flink-kafka:1.19.1-scala_2.12-java17", "1.19.1"),
            ("my-flink:2.0.0-java17", "2.0.0"),
            ("registry.example/flink:2.1.0", "2.1.0"),
            ("apache/flink-statefun:3.3.0-java11", "1.16"),
            ("ververica/flink-statefun:2.1.0", "1.10"),
            ("flink:java8", "1.20"),
            ("flink:scala_2.12-java8", "1.20"),
            ("flink", "latest"),
            ("apache/flink:latest", "latest"),
            ("docker.io/library/flink:scala_2.12-java17", "latest"),
        ] {
            assert_eq!(release(image).as_deref(), Some(expected), "{image}");
        }
        for image in [
            "flink:java8@sha256:0a1b",
            "flink@sha256:0a1b",
            "flink:${VERSION}",
            "registry.example/flink:latest",
            "my-flink:1.0.0",
            "flink-python:1.0.0",
            "flink-python:3.10",
            "team/iceberg-flink-1.4.2",
            "my-flink:v2.1.0",
            "registry.example/flink:1.0.0",
            "my-flink-1.17:1.20.0",
            "orders:1.17.3",
            "flink-orders:1.18",
            "zookeeper:3.8",
            "registry.example/flink-1.18/orders:7",
        ] {
            assert_eq!(release(image), None, "{image}");
        }
    }
}
