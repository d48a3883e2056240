//! The same line can stand in several configurations of one file: in `FLINK_PROPERTIES` of each
//! service, for example. Its finding is reported once, at the first place.

use crate::report::{Diagnostic, FindingLocation, Label, Report};
use crate::rules::ky001_similar_keys::FOR_TASK_MANAGERS;
use std::collections::HashMap;

/// At most this many further places are kept for one finding.
const MAX_PLACES: usize = 20;

/// True for findings about lines that people copy into several configurations. A finding about an
/// object of Kubernetes belongs to this object.
fn can_be_merged(rule_id: &str) -> bool {
    let is_about_object = ["KY009", "KY010", "KY012", "KY013"].contains(&rule_id);
    let is_about_line = ["CF", "CP", "KY", "RS"]
        .iter()
        .any(|front| rule_id.starts_with(front));
    is_about_line && !is_about_object || ["XF003", "XF006", "XF009"].contains(&rule_id)
}

/// The findings of one configuration in a file.
pub(super) struct PartOfFile<'a> {
    pub(super) report: &'a mut Report,
    /// True for an object that describes a cluster of its own. Its mistakes are fixed separately, apart
    /// from secrets.
    pub(super) is_cluster: bool,
}

/// What makes two findings the same.
#[derive(PartialEq, Eq, Hash)]
struct Identity {
    rule: &'static str,
    message: String,
    /// The text to which the finding points.
    text: String,
}

impl Identity {
    /// `None` for a finding that is always reported separately.
    fn of(part: &PartOfFile<'_>, finding: &Diagnostic) -> Option<Self> {
        let (file, span) = finding.site.in_file()?;
        let (file, span) = (part.report.files.get(file)?, span?);
        // Its message names a volume, on which several options can have their directories.
        let text = if finding.rule == "CP011" {
            ""
        } else {
            file.source.slice(span)
        };
        let is_secret = finding.rule == "KY006";
        (is_secret || !part.is_cluster && can_be_merged(finding.rule)).then(|| Self {
            rule: finding.rule,
            message: finding.message.to_string(),
            text: text.to_owned(),
        })
    }
}

/// Moves repeated findings into the first one, as further places.
pub(super) fn merge_repeated(parts: &mut [PartOfFile<'_>]) {
    if parts.len() < 2 {
        return;
    }

    // The report and the index of the first finding.
    let mut first_places: HashMap<Identity, (usize, usize)> = HashMap::new();
    let mut moved: Vec<((usize, usize), Diagnostic)> = Vec::new();
    for (number, part) in parts.iter_mut().enumerate() {
        let mut kept = Vec::with_capacity(part.report.diagnostics.len());
        for finding in std::mem::take(&mut part.report.diagnostics) {
            let identity = Identity::of(part, &finding);
            let first = identity.as_ref().and_then(|id| first_places.get(id));
            match first {
                Some(first) if first.0 != number => {
                    moved.push((*first, finding));
                }
                _ => {
                    let place = (number, kept.len());
                    first_places.extend(identity.map(|identity| (identity, place)));
                    kept.push(finding);
                }
            }
        }
        part.report.diagnostics = kept;
    }

    for ((number, index), mut repeated) in moved {
        let first = &mut parts[number].report.diagnostics[index];
        // The TaskManagers have the line, too, and their help says what it does there.
        if first
            .help
            .as_ref()
            .is_some_and(|help| help.text.contains(FOR_TASK_MANAGERS))
        {
            first.help = repeated.help.take();
        }

        let label = repeated_place(repeated);
        let related = &mut first.related;
        let is_new = related.iter().all(|known| known.site != label.site);
        if is_new && related.len() < MAX_PLACES {
            related.push(label);
        }
    }
}

/// The place of a repeated finding. The file is the first one of each report.
fn repeated_place(finding: Diagnostic) -> Label {
    let site = match finding.site {
        FindingLocation::File { span, .. } => FindingLocation::File { file: 0, span },
        other => other,
    };
    Label {
        site,
        note: "the same here".to_owned(),
    }
}
