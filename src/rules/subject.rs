//! What a rule checks: one configuration file, its options, and the Flink version and deployment
//! that it is for.

use crate::config::manifest::Object;
use crate::config::secrets::{self, HIDDEN};
use crate::config::{Config, Entry, Origin, Reader, Source, Span};
use crate::flink::catalogue::SetOption;
use crate::flink::options::{self, RenamedOption};
use crate::flink::scenarios::inputs::{ForecastOptions, YarnAttempts};
use crate::flink::starts::Starter;
use crate::flink::target::{Deployment, FactSource};
use crate::flink::{ClusterIdentity, Settings, Target, Version};
use crate::report::{File, FileId};

/// One configuration file with everything known about it.
#[derive(Debug)]
pub struct Subject<'a> {
    /// The file in the report.
    pub file: FileId,
    pub source: &'a Source,
    /// What was read from the whole file, which can have other configurations, too.
    pub whole_file: &'a File,
    /// The entries that Flink's reader finds in the file.
    pub config: &'a Config,
    /// The options that the configuration sets.
    pub set_options: &'a [SetOption],
    pub settings: &'a Settings,
    /// The Flink version and the deployment that the file is for.
    pub target: &'a Target,
    /// The cluster that this file describes, and after it those of the files that are checked
    /// together with it.
    pub relatives: &'a [ClusterIdentity],
    /// The file `masters` in the report, if there is one beside this file.
    pub masters_file: Option<FileId>,
    /// True if the configuration is only a part of a file, which may have other configurations,
    /// too.
    pub is_embedded: bool,
    /// True if edits can be offered, because byte offsets in the text are also those of the file.
    pub fixable: bool,
}

impl Subject<'_> {
    /// True if a place has a value that kustomize, or the other values of a chart, replace.
    pub fn is_replaced(&self, place: Span) -> bool {
        let mut replaced = self.target.started.replaced_values.iter();
        replaced.any(|value| (value.start..=value.end).contains(&place.start))
            || self.source.has_replaced_value(place)
    }

    /// `the JobManager does not start`. The options of one service do not reach the other process.
    pub fn failure_text(&self, starter: Starter) -> &'static str {
        let started = &self.target.started;
        let is_for_one_role = started
            .processes
            .first()
            .is_some_and(|process| started.leaves_out(!process.is_job_manager()));
        if starter == Starter::Both && is_for_one_role {
            return "Flink does not start in this container";
        }
        starter.failure_text()
    }

    pub fn version(&self) -> Version {
        self.target.version
    }

    /// False if the Flink version is only assumed. An old name of an option may then be the only
    /// one that the real version knows.
    pub fn is_release_sure(&self) -> bool {
        self.target.version_how != FactSource::Assumed
    }

    /// True if the Flink version is known, and no container gets the configuration with another
    /// one. Only then is an edit safe that not all versions understand.
    pub fn has_one_version(&self) -> bool {
        self.is_release_sure() && !self.target.started.has_other_version
    }

    /// The FlinkDeployment or FlinkBlueGreenDeployment that contains this configuration. Other objects
    /// of the Flink Kubernetes operator, such as a FlinkSessionJob, do not describe their cluster.
    pub fn flink_deployment(&self) -> Option<&Object> {
        let object = self.target.object.as_deref();
        object.filter(|object| object.is_deployment())
    }

    /// True if the Flink Kubernetes operator reads this configuration. It adds options of its own.
    pub fn is_operator_object(&self) -> bool {
        let object = self.target.object.as_deref();
        object.is_some_and(|object| object.kind.starts_with("Flink"))
    }

    /// True if a container starts only a SQL gateway with the configuration.
    pub fn is_for_sql_gateway(&self) -> bool {
        let mut entries = self.config.effective();
        self.is_embedded
            && self.flink_deployment().is_none()
            && self.target.started.processes.is_empty()
            && entries.any(|entry| entry.key.starts_with("sql-gateway."))
    }

    /// True if `execution.target` says where jobs run. Without it, another file can choose the place.
    pub fn has_execution_target(&self) -> bool {
        self.found("execution.target").is_some()
    }

    /// True if Flink reads the file line by line, as `flink-conf.yaml`.
    pub fn is_legacy(&self) -> bool {
        self.target.reader == Reader::Legacy
    }

    /// True for a plain file that no container gets.
    pub fn is_outside_containers(&self) -> bool {
        !self.is_embedded && !self.target.started.is_given_to_container
    }

    /// The entry with this index.
    pub fn entry(&self, index: Option<usize>) -> Option<&Entry> {
        index.and_then(|i| self.config.entries.get(i))
    }

    /// The entry that this Flink version reads for an option, under the name that the option has
    /// there.
    pub fn set(&self, names: RenamedOption) -> Option<&Entry> {
        self.found(options::key_in(names, self.version()))
    }

    /// The entry that this Flink version reads for an option. `key` is the name that the option has
    /// there.
    pub fn found(&self, key: &'static str) -> Option<&Entry> {
        let found = options::find_entry(key, self.config, self.version());
        self.entry(found.map(|(index, _)| index))
    }

    /// The value of an entry as a message may show it, without secrets.
    pub fn shown(&self, entry: &Entry) -> String {
        entry.shown(&without_secrets(&entry.text()))
    }

    /// How many attempts YARN gives the JobManager. `None` without YARN or without high
    /// availability.
    pub fn attempts(&self) -> Option<YarnAttempts> {
        let active = self.settings.ha.mode.value.is_active();
        if self.target.deployment != Deployment::Yarn || !active {
            return None;
        }
        let attempts = ForecastOptions::read(self.config, self.version(), active).attempts;
        Some(attempts.ok()?.granted_by(self.target.yarn.as_ref()))
    }

    /// True if Flink's own scripts start the JobManager, or if the deployment is not known.
    pub fn is_standalone(&self) -> bool {
        [Deployment::Standalone, Deployment::Unknown].contains(&self.target.deployment)
    }

    /// The different hosts in `masters`. Empty if the file does not exist, or if no start script
    /// reads it because the cluster is not standalone.
    pub fn master_hosts(&self) -> Vec<&str> {
        if !self.is_standalone() {
            return Vec::new();
        }
        self.target.masters.as_ref().map_or_else(Vec::new, |m| {
            crate::config::masters::distinct_hosts(&m.masters)
        })
    }

    /// The cluster that this configuration describes, and those of the files that are checked
    /// together with it.
    pub fn relatives(&self) -> Option<(&ClusterIdentity, &[ClusterIdentity])> {
        self.relatives.split_first()
    }

    /// Entries written in the file, not on the command line.
    pub fn written(&self) -> impl Iterator<Item = &Entry> {
        self.config
            .entries
            .iter()
            .filter(|e| e.origin == Origin::File)
    }
}

/// A text with its secrets masked, for a message that goes on behind it.
///
/// The value in `password: x` can go on to the end of the line, so the rest of the message would be
/// masked, too. Such a text ends with dots instead: `2 my.password: ...`.
pub(super) fn without_secrets(text: &str) -> String {
    let masked = secrets::text(text);
    let mut secrets = masked.match_indices(HIDDEN);
    let before_secret = secrets.find_map(|(start, _)| {
        let before = masked[..start].trim_end();
        (before.len() < start && before.ends_with(':')).then_some(before)
    });
    match before_secret {
        Some(before) => format!("{before} ..."),
        None => masked.into_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::without_secrets;
    use crate::config::secrets;

    #[test]
    fn a_secret_does_not_hide_the_rest_of_a_message() {
        for (value, shown) in [
            ("2 my.password: hushhush", "2 my.password: ..."),
            ("{a.password: hushhush}, b", "{a.password: ..."),
            ("-Da.password=hushhush -Db=c", "-Da.password=****** -Db=c"),
            ("2 slots", "2 slots"),
        ] {
            assert_eq!(without_secrets(value), shown);
            let message = format!("`{shown}` is not a valid value");
            assert!(secrets::text(&message).ends_with("` is not a valid value"));
        }
    }
}
