//! Recognises files of other programs by their text, so that a message can say what they are.

use crate::config::manifest::is_object;

/// What a file is instead of a configuration of Flink.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum OtherFile {
    HadoopXml,
    Logback,
    Xml,
    Json,
    Log4j,
    ZooKeeper,
    Properties,
    /// TOML or INI.
    Sections,
    Script,
    Snapshot,
    Baseline,
    KubernetesObject,
    Compose,
    ChartValues,
}

/// Keys at the top level of the values of most charts, because `helm create` writes them.
const CHART_KEYS: [&str; 8] = [
    "replicaCount",
    "image",
    "imagePullSecrets",
    "nameOverride",
    "fullnameOverride",
    "serviceAccount",
    "podAnnotations",
    "nodeSelector",
];

/// Only this many lines are compared with the forms of other programs.
const MAX_LINES: usize = 2_000;

impl OtherFile {
    /// `None` if the text has none of these forms.
    pub fn of(text: &str) -> Option<Self> {
        let start = text.trim_start_matches('\u{feff}').trim_start();
        if start.starts_with("#!") {
            return Some(Self::Script);
        }
        if start.starts_with("# fctl baseline ") {
            return Some(Self::Baseline);
        }
        if start.starts_with('<') {
            return Some(Self::of_xml(start));
        }
        if start.starts_with(['{', '[']) && start.contains("fctl.snapshot/") {
            return Some(Self::Snapshot);
        }

        let is_json = || serde_json::from_str::<serde::de::IgnoredAny>(start).is_ok();
        if start.starts_with(['{', '[']) && start.trim_end().len() > 2 && is_json() {
            return Some(Self::Json);
        }
        Self::of_assignments(start).or_else(|| Self::of_yaml(start))
    }

    fn of_xml(text: &str) -> Self {
        if !text.contains("<configuration") {
            Self::Xml
        } else if text.contains("<appender") || text.contains("<root") {
            Self::Logback
        } else {
            Self::HadoopXml
        }
    }

    /// Recognises files in which most lines are `key=value`.
    fn of_assignments(text: &str) -> Option<Self> {
        let lines = text.lines().map(str::trim).take(MAX_LINES);
        let lines: Vec<&str> = lines
            .filter(|line| !line.is_empty() && !line.starts_with(['#', '!', ';']))
            .collect();

        let keys: Vec<&str> = lines
            .iter()
            .filter_map(|line| line.split_once('='))
            .map(|(key, _)| key.trim_end())
            .filter(|key| !key.is_empty() && !key.contains([':', ' ', '{']))
            .collect();
        let has_sections = lines
            .iter()
            .any(|line| line.starts_with('[') && line.ends_with(']'));
        if keys.is_empty() || keys.len() * 2 <= lines.len() {
            return None;
        }

        let has = |words: &[&str]| {
            let mut all = keys.iter();
            all.any(|key| words.iter().any(|word| key.starts_with(word)))
        };
        Some(if has_sections {
            Self::Sections
        } else if has(&["log4j.", "rootLogger", "appender.", "logger."]) {
            Self::Log4j
        } else if has(&["tickTime", "clientPort", "server."]) {
            Self::ZooKeeper
        } else {
            Self::Properties
        })
    }

    /// Recognises YAML files by the keys at their top level.
    fn of_yaml(text: &str) -> Option<Self> {
        if is_object(text) {
            return Some(Self::KubernetesObject);
        }

        let lines = text.lines().take(MAX_LINES);
        let keys: Vec<&str> = lines
            .filter_map(|line| Some(line.split_once(':')?.0))
            .collect();
        let chart_keys = CHART_KEYS.iter().filter(|key| keys.contains(key)).count();
        if keys.contains(&"services") {
            Some(Self::Compose)
        } else {
            (chart_keys >= 2).then_some(Self::ChartValues)
        }
    }

    /// What the file is, as the end of a sentence: `a log4j configuration`.
    pub const fn text(self) -> &'static str {
        match self {
            Self::HadoopXml => "a configuration of Hadoop",
            Self::Logback => "a logback configuration",
            Self::Xml => "an XML file",
            Self::Json => "a JSON file",
            Self::Log4j => "a log4j configuration",
            Self::ZooKeeper => "a configuration of ZooKeeper",
            Self::Properties => "a properties file (`key=value`)",
            Self::Sections => "a TOML or INI file",
            Self::Script => "a script",
            Self::Snapshot => "a cluster that fctl has recorded",
            Self::Baseline => "a baseline of fctl",
            Self::KubernetesObject => "a Kubernetes object",
            Self::Compose => "a compose file that does not set FLINK_PROPERTIES",
            Self::ChartValues => "a values file of a Helm chart",
        }
    }

    /// What to name instead.
    pub const fn help_text(self) -> &'static str {
        match self {
            Self::Snapshot => "give it to a command about a cluster: fctl status --from FILE",
            Self::Baseline => "name it with --baseline, and the configurations as paths",
            Self::KubernetesObject => {
                "name an object with spec.flinkConfiguration, flink-conf.yaml, config.yaml or FLINK_PROPERTIES"
            }
            Self::Compose => {
                "check its services together with the files that they mount: fctl validate --recursive DIRECTORY"
            }
            Self::ChartValues => {
                "check what the chart renders: helm template CHART | fctl validate -"
            }
            _ => "name flink-conf.yaml, config.yaml or the directory that contains it",
        }
    }
}

/// True for a line or a key of `log4j.properties`.
pub fn is_log4j_setting(line: &str) -> bool {
    const BEGINNINGS: [&str; 5] = [
        "log4j.",
        "logger.",
        "rootLogger",
        "appender.",
        "monitorInterval",
    ];
    BEGINNINGS
        .iter()
        .any(|beginning| line.starts_with(beginning))
}

#[cfg(test)]
mod tests {
    use super::OtherFile::{self, *};
    use proptest::prelude::*;

    #[test]
    fn files_of_other_programs() {
        for (text, expected) in [
            (
                "<?xml version=\"1.0\"?>\n<configuration><property/></configuration>",
                HadoopXml,
            ),
            (
                "<configuration><appender name=\"x\"/></configuration>",
                Logback,
            ),
            ("\u{feff}<html/>", Xml),
            ("{\"a\": [1, 2]}\n", Json),
            (
                "# x\nrootLogger.level = INFO\nappender.file.name = F\n",
                Log4j,
            ),
            ("tickTime=2000\nserver.1=zk1:2888:3888\n", ZooKeeper),
            ("a.b=c\nd=e\n", Properties),
            ("[package]\nname = \"x\"\nversion = \"1\"\n", Sections),
            ("#!/bin/sh\nset -e\n", Script),
            ("# fctl baseline 1\n", Baseline),
            ("apiVersion: v1\nkind: Service\n", KubernetesObject),
            ("services:\n  web:\n    image: nginx\n", Compose),
            ("replicaCount: 1\nimage:\n  tag: x\n", ChartValues),
        ] {
            assert_eq!(OtherFile::of(text), Some(expected), "{text}");
        }
        for text in [
            "",
            "{}",
            "a: 1\n",
            "---\n",
            "s3.secret-key hush\n",
            "a: b=c\nd: e=f\n",
        ] {
            assert_eq!(OtherFile::of(text), None, "{text}");
        }
    }

    proptest! {
        #![proptest_config(ProptestConfig::with_cases(300))]

        /// Lines that Flink reads are never taken for a file of another program.
        #[test]
        fn lines_of_flink_are_not_foreign(
            lines in prop::collection::vec("[a-z]{1,6}\\.[a-z-]{1,6}: [a-zA-Z0-9=:/, ]{0,12}", 1..12),
            text in "(?s)(<|\\{|\\[|#!|=|: |\n|a|\"|\\]|\\}|services|ä){0,20}",
        ) {
            prop_assert_eq!(OtherFile::of(&lines.join("\n")), None);
            let _ = OtherFile::of(&text);
        }
    }
}
