//! KY004 for texts that Flink converts only for a job: names of classes, and maps in a list.

use crate::config::{Reader, value};
use crate::flink::catalogue::Spec;

/// Lists of classes that every job loads.
const CLASSES: [&str; 4] = [
    "execution.job-listeners",
    "execution.job-status-changed-listeners",
    "pipeline.registered-kryo-types",
    "pipeline.registered-pojo-types",
];

/// Lists of maps, for example `name:NAME,path:PATH;name:NAME,path:PATH`.
const MAPS: [&str; 2] = ["pipeline.cached-files", KRYO];
const KRYO: &str = "pipeline.default-kryo-serializers";

/// Its value is a YAML list, which only the reader of config.yaml understands.
const SERIALIZATION: &str = "pipeline.serialization-config";

/// Where clients submit jobs.
const TARGET: &str = "execution.target";

/// The targets for which Flink has a client.
const TARGETS: [&str; 7] = [
    "local",
    "remote",
    "yarn-session",
    "yarn-per-job",
    "yarn-application",
    "kubernetes-session",
    "kubernetes-application",
];

/// A list of URLs. The JobManager of an application converts them when it starts.
pub(super) const CLASS_PATHS: &str = "pipeline.classpaths";

/// The schemes of files for which `java.net.URL` has a handler.
const URL_SCHEMES: [&str; 5] = ["file", "ftp", "http", "https", "jar"];

/// Why Java cannot convert an item of a list to a URL.
pub(super) fn refused_url(text: &str) -> Option<String> {
    // A list of config.yaml has the form `[a, b]` here.
    let items = text
        .split(';')
        .flat_map(|part| part.split(", "))
        .map(|item| item.trim_matches([' ', '[', ']', '"', '\'']));
    items
        .filter(|item| item.contains('/') && !item.contains('$'))
        .find_map(|item| {
            let Some((scheme, _)) = item.split_once(':').filter(|_| !item.starts_with('/')) else {
                return Some("a path needs a scheme".to_owned());
            };
            let is_known = URL_SCHEMES
                .iter()
                .any(|known| known.eq_ignore_ascii_case(scheme));
            (!is_known).then(|| "Java loads no classes from this kind of URL".to_owned())
        })
}

/// True for an option that every job reads as one of these texts.
pub(super) fn is_text_of_jobs(key: &str) -> bool {
    CLASSES.contains(&key) || MAPS.contains(&key) || [SERIALIZATION, TARGET].contains(&key)
}

/// Why Flink cannot convert such a text.
pub(super) fn refused_text(opt: &Spec, text: &str, reader: Reader) -> Option<String> {
    if opt.key == SERIALIZATION && reader == Reader::Legacy {
        return Some("only config.yaml can have this option".to_owned());
    }
    if opt.key == SERIALIZATION && !text.contains(':') && !["", "[]"].contains(&text) {
        return Some("each item needs a class, a colon, and the type of its serializer".to_owned());
    }
    if opt.key == TARGET {
        let mut targets = TARGETS.iter();
        let is_known = targets.any(|target| target.eq_ignore_ascii_case(text));
        return (!is_known).then(|| "Flink has no client for it".to_owned());
    }
    // In config.yaml, the text may be a YAML list.
    if reader == Reader::Yaml && text.starts_with('[') {
        return None;
    }

    let items = value::split_escaped(text, ';').ok()?;
    if MAPS.contains(&opt.key) {
        return items.iter().find_map(|item| refused_map(opt.key, item));
    }
    let is_list_of_classes = CLASSES.contains(&opt.key);
    let no_class = items.iter().find(|item| !is_class_name(item))?;
    is_list_of_classes.then(|| format!("`{no_class}` is not the name of a class"))
}

fn refused_map(key: &str, text: &str) -> Option<String> {
    let pairs = match value::parse_map(text) {
        Ok(pairs) => pairs,
        Err(reason) => return Some(reason),
    };
    let has = |name: &str| pairs.iter().any(|(key, _)| key == name);
    let is_complete = key != KRYO || has("class") && has("serializer");
    (!is_complete).then(|| "needs `class:NAME,serializer:NAME`".to_owned())
}

/// How to write the value of an option whose type does not say it.
pub(super) fn own_example(key: &str) -> Option<&'static str> {
    Some(match key {
        "akka.framesize" | "pekko.framesize" => {
            "write a number and one of b, k, m and g, for example `100m`"
        }
        TARGET => {
            "delete the line, or write `remote`, which is the default, for a standalone cluster"
        }
        CLASS_PATHS => "write `file:///PATH` for each jar, with a path that all processes have",
        "scheduler-mode" => "delete the line; its only value, `reactive`, needs `standalone-job`",
        SERIALIZATION => {
            "delete the line, or keep all options in config.yaml and write a YAML list there"
        }
        "jobmanager.rpc.port" | "taskmanager.data.port" => "write a port up to 65535",
        "state.backend.rocksdb.localdir" | "state.backend.forst.local-dir" => {
            "write absolute paths with a comma between them, and no spaces"
        }
        "state.backend.rocksdb.predefined-options" => {
            "write one of the names in capital letters, or delete the line"
        }
        _ if is_text_of_jobs(key) || key.ends_with(".options-factory") => {
            "correct the value, or delete the line"
        }
        _ => return None,
    })
}

/// True if Java allows the name. The class may be in a jar of the cluster.
pub(super) fn is_class_name(text: &str) -> bool {
    let is_letter = |c: char| c.is_alphanumeric() || c == '_' || c == '$';
    text.split('.').all(|part| {
        !part.is_empty() && !part.starts_with(char::is_numeric) && part.chars().all(is_letter)
    })
}

#[cfg(test)]
mod tests {
    use super::is_class_name;

    #[test]
    fn names_of_classes() {
        for name in ["com.example.Listener", "a.B$C", "Listener"] {
            assert!(is_class_name(name), "{name}");
        }
        for text in ["a b", "/a", "1.5", "a..b", "", "file:///a"] {
            assert!(!is_class_name(text), "{text}");
        }
    }
}
