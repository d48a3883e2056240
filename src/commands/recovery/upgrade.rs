//! The steps of an upgrade, for `fctl recovery check --to VERSION`.

use crate::commands::gather::start_points::CHECKPOINT_DIR_KEYS;
use crate::commands::gather::storage::StorageReading;
use crate::commands::gather::{ClusterAccess, Context};
use crate::commands::restart::running_version;
use crate::config::Reader;
use crate::flink::Version;
use crate::flink::stored_jobs::Fate;
use crate::flink::upgrade::{OptionChangeKind, Side, changes};
use crate::rules::StoredJob;
use crate::words::{counted, quoted};

/// The most jobs that get a command of their own.
const MOST_JOBS: usize = 5;
/// The most options that are named.
const MOST_OPTIONS: usize = 5;

/// What to do, in this order: commands, each with what it is for. Empty if the cluster runs the new
/// version already, or has no leader.
pub(super) fn steps(
    access: &ClusterAccess,
    recovery: &StorageReading,
    to: Version,
) -> Vec<(String, String)> {
    let Some(reading) = &recovery.reading else {
        return Vec::new();
    };
    let running = running_version(recovery).or(access.flink_version);
    let Some(from) = running.filter(|from| *from != to) else {
        return Vec::new();
    };

    let kubernetes = reading.live.kubernetes.as_ref();
    if let Some(kubernetes) =
        kubernetes.filter(|own| own.deployment.is_some() && own.is_application())
    {
        let name = quoted(&kubernetes.cluster_id);
        let command = format!("{} edit flinkdeployment {name}", kubernetes.kubectl());
        let text = format!(
            "while the job runs, change the image and spec.flinkVersion to Flink {to} together, so that the operator takes a savepoint"
        );
        return vec![(command, text)];
    }

    let mut steps = Vec::new();
    steps.extend(options_step(&reading.context, from, to));

    let upgrade = recovery
        .upgrade
        .and_then(|upgrade| recovery.upgrade_to(upgrade));
    let jobs = upgrade.map_or_else(Vec::new, |upgrade| upgrade.jobs);
    let stopped: Vec<&StoredJob> = jobs
        .iter()
        .filter(|job| job.fate(to) != Some(Fate::Restored))
        .collect();
    steps.extend(stopped.iter().take(MOST_JOBS).map(|job| {
        let command = format!(
            "flink stop --savepointPath {} {}",
            savepoint_dir(&reading.context),
            job.id
        );
        (command, format!("stop {} with a savepoint", job.name))
    }));
    if let Some((_, text)) = steps.last_mut().filter(|_| stopped.len() > MOST_JOBS) {
        let more = counted(stopped.len() - MOST_JOBS, "more job");
        *text += &format!(", and {more} in the same way");
    }

    let place = kubernetes.map_or("on every machine", |_| "in every pod");
    let replace = format!("replace Flink {from} by Flink {to} {place}");
    steps.push(if stopped.is_empty() {
        let text = format!(
            "{replace}, beginning with the standby JobManagers; watch when the next one can follow"
        );
        (access.arguments.command("fctl leader status --watch"), text)
    } else {
        let text =
            format!("{replace}, then start each job from its savepoint; this prints the commands");
        // The leader of the new version does not know the jobs.
        let directory = savepoint_dir(&reading.context);
        let command = format!("fctl recovery latest --dir {directory}");
        match access.recording {
            Some(_) => (command, text),
            None => (access.arguments.command(&command), text),
        }
    });

    let check = format!("fctl recovery check --to {to}");
    steps.push((access.arguments.command(&check), "check again".to_owned()));
    numbered(steps)
}

fn numbered(steps: Vec<(String, String)>) -> Vec<(String, String)> {
    let numbered = steps.into_iter().enumerate();
    numbered
        .map(|(index, (command, text))| (command, format!("{}. {text}", index + 1)))
        .collect()
}

/// The options that the new version does not read, or refuses. `None` if there are none.
fn options_step(context: &Context, from: Version, to: Version) -> Option<(String, String)> {
    let side = |version| Side {
        config: &context.config,
        version,
        reader: Reader::Legacy,
    };
    let is_lost = |what: &OptionChangeKind| {
        matches!(
            what,
            OptionChangeKind::Removed(_) | OptionChangeKind::Refused(_)
        )
    };
    let lost = changes(side(from), side(to)).into_iter();
    let lost: Vec<String> = lost
        .filter(|change| is_lost(&change.what))
        .map(|change| change.key)
        .collect();

    let needs_yaml =
        from < Version::V2_0 && to >= Version::V2_0 && context.from.ends_with("flink-conf.yaml");
    if lost.is_empty() && !needs_yaml {
        return None;
    }
    let mut texts = Vec::new();
    if needs_yaml {
        texts.push(format!(
            "write a config.yaml, the only file that Flink {to} reads"
        ));
    }
    if !lost.is_empty() {
        let names = lost.iter().take(MOST_OPTIONS).cloned().collect::<Vec<_>>();
        let more = if lost.len() > MOST_OPTIONS {
            ", ..."
        } else {
            ""
        };
        texts.push(format!(
            "replace {} that Flink {to} does not have ({}{more})",
            counted(lost.len(), "option"),
            names.join(", ")
        ));
    }
    let verb = if needs_yaml {
        "config migrate --to"
    } else {
        "validate --flink-version"
    };
    let command = format!("fctl {verb} {to} {}", quoted(&context.from));
    Some((command, texts.join(", and ")))
}

/// The configured directory for savepoints; `DIR` if there is none.
fn savepoint_dir(context: &Context) -> String {
    let keys = CHECKPOINT_DIR_KEYS
        .iter()
        .filter(|key| key.contains("savepoint"));
    let mut directories = keys.filter_map(|key| context.config.get(key));
    directories.next().map_or_else(
        || "DIR".to_owned(),
        |entry| quoted(&entry.text()).into_owned(),
    )
}
