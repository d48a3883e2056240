//! The command that starts a job from a checkpoint or savepoint, for each Flink version and each
//! way to submit a job.

use super::version::Version;
use crate::words::quoted;

/// How a job is submitted.
#[derive(Debug, Clone, Copy, PartialEq, Eq, clap::ValueEnum)]
pub enum Submission {
    /// `flink run`, to a cluster that runs already
    Run,
    /// As an application of its own on YARN
    YarnApplication,
    /// With the SQL client
    Sql,
    /// As a FlinkDeployment of the Flink Kubernetes operator
    Operator,
}

impl Submission {
    /// The word on the command line.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Run => "run",
            Self::YarnApplication => "yarn-application",
            Self::Sql => "sql",
            Self::Operator => "operator",
        }
    }
}

/// What to type to start a job.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct StartCommand {
    /// The command, the SQL statement, or the line of a file. What is left to fill in is written in
    /// capitals.
    pub line: String,
    /// Where to type it, and what to do besides. Empty for `flink run`.
    pub note: String,
}

impl StartCommand {
    /// The command that starts a job from `path`.
    pub fn new(submission: Submission, version: Version, path: &str) -> Self {
        let flink = |command: &str| Self {
            line: format!("flink {command} -s {} JAR ARGUMENTS", quoted(path)),
            note: String::new(),
        };

        match submission {
            Submission::Run => flink("run"),
            // 2.0 removed `run-application`.
            Submission::YarnApplication if version >= Version::V2_0 => {
                flink("run -t yarn-application")
            }
            Submission::YarnApplication => flink("run-application -t yarn-application"),
            Submission::Sql => Self::for_sql(version, path),
            Submission::Operator => Self::for_operator(path),
        }
    }

    fn for_sql(version: Version, path: &str) -> Self {
        // Since 1.20, this is the old name of `execution.state-recovery.path`, and still works.
        let key = "execution.savepoint.path";
        let text = format!("'{}'", path.replace('\'', "''"));

        // The SQL client of 1.12 accepts the statement and ignores it.
        if version == Version::V1_12 {
            return Self {
                line: format!("{key}: {path}"),
                note: "write this line into the flink-conf.yaml of the SQL client, start the client again, and delete the line after the INSERT statement (SET has no effect in Flink 1.12)".to_owned(),
            };
        }
        Self {
            line: format!("SET '{key}' = {text};"),
            note: format!(
                "type this in the SQL client before the INSERT statement (and RESET '{key}'; after it)"
            ),
        }
    }

    fn for_operator(path: &str) -> Self {
        let patch = job_patch_text(&redeploy_fields_text(path, "NUMBER"));
        Self {
            line: format!("kubectl patch flinkdeployment NAME {patch}"),
            note: "type this with a NUMBER that the field did not have before (operator 1.8 or newer; with an older one, delete the FlinkDeployment and create it again with initialSavepointPath)".to_owned(),
        }
    }
}

/// The arguments of `kubectl patch` that set fields of `spec.job`:
/// `--type merge -p '{"spec":{"job":{"state":"running"}}}'`.
pub fn job_patch_text(fields: &str) -> String {
    let patch = format!(r#"{{"spec":{{"job":{{{fields}}}}}}}"#);
    format!("--type merge -p {}", quoted(&patch))
}

/// `"initialSavepointPath":"s3://b/chk-3","savepointRedeployNonce":7`. Both belong into one patch: a
/// new nonce alone starts the job from the path before.
pub fn redeploy_fields_text(path: &str, nonce: &str) -> String {
    let path = serde_json::Value::from(path);
    format!(r#""initialSavepointPath":{path},"savepointRedeployNonce":{nonce}"#)
}

#[cfg(test)]
mod tests {
    use super::{StartCommand, Submission};
    use crate::flink::Version;

    #[test]
    fn the_command_fits_the_version() {
        let command = |submission, version| {
            StartCommand::new(submission, version, "hdfs://ns1/a b/chk-3").line
        };
        assert_eq!(
            command(Submission::Run, Version::V1_12),
            "flink run -s 'hdfs://ns1/a b/chk-3' JAR ARGUMENTS"
        );
        assert_eq!(
            command(Submission::YarnApplication, Version::V1_20),
            "flink run-application -t yarn-application -s 'hdfs://ns1/a b/chk-3' JAR ARGUMENTS"
        );
        assert_eq!(
            command(Submission::YarnApplication, Version::V2_0),
            "flink run -t yarn-application -s 'hdfs://ns1/a b/chk-3' JAR ARGUMENTS"
        );
        assert_eq!(
            command(Submission::Sql, Version::V1_12),
            "execution.savepoint.path: hdfs://ns1/a b/chk-3"
        );
        assert_eq!(
            command(Submission::Sql, Version::V1_19),
            "SET 'execution.savepoint.path' = 'hdfs://ns1/a b/chk-3';"
        );
        assert_eq!(
            command(Submission::Sql, Version::V2_3),
            "SET 'execution.savepoint.path' = 'hdfs://ns1/a b/chk-3';"
        );
        assert_eq!(
            command(Submission::Operator, Version::V2_0),
            r#"kubectl patch flinkdeployment NAME --type merge -p '{"spec":{"job":{"initialSavepointPath":"hdfs://ns1/a b/chk-3","savepointRedeployNonce":NUMBER}}}'"#
        );
    }
}
