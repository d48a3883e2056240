//! Explains the errors of hdfs-native.

use super::api::StorageFailure;
use crate::io::login;
use hdfs_native::HdfsError;

/// A part of the text of an error, and what fctl says instead.
const KNOWN_CAUSES: [(&str, &str); 6] = [
    ("Connection refused", "connection refused"),
    (
        "RPC connection closed",
        "the server closed the connection; check that a NameNode runs there, and that this is its RPC port",
    ),
    (
        "SIMPLE authentication is not enabled",
        "the NameNode requires Kerberos, for which core-site.xml must set \
         hadoop.security.authentication to kerberos",
    ),
    (
        "SIMPLE authentication is disabled by the client",
        "the NameNode does not use Kerberos, but core-site.xml requires it; give the files of this \
         cluster with --hadoop-conf, or set ipc.client.fallback-to-simple-auth-allowed to true",
    ),
    (
        "does not match the configured Kerberos pattern",
        "the NameNode has a principal that dfs.namenode.kerberos.principal.pattern does not allow",
    ),
    (
        "No supported security layer found",
        "the NameNode requires another value of hadoop.rpc.protection; give the files of this \
         cluster with --hadoop-conf",
    ),
];

/// The kind of an error, and its cause on one line. `namenodes` names the servers.
pub(super) fn storage_failure(error: &HdfsError, namenodes: &str) -> StorageFailure {
    let cause = cause_text(error);
    let known = KNOWN_CAUSES.iter().find(|(part, _)| cause.contains(part));

    if matches!(error, HdfsError::FileNotFound(_)) {
        StorageFailure::Missing
    } else if let Some((_, text)) = known {
        StorageFailure::Failed(format!("{namenodes}: {text}"))
    } else if let Some(denial) = denial_text(error) {
        StorageFailure::Denied(format!("{namenodes}: {denial}"))
    } else if cause.contains("All DataNodes failed") && login::current().kerberos.has_logged_in() {
        StorageFailure::Failed(format!(
            "{namenodes}: no DataNode hands out the data; check that they run, and that hdfs-site.xml has the \
             cluster's dfs.data.transfer.protection"
        ))
    } else {
        StorageFailure::Failed(format!("{namenodes}: {cause}"))
    }
}

pub(super) fn is_from_standby(error: &HdfsError) -> bool {
    matches!(
        error,
        HdfsError::RPCError(class, _) | HdfsError::FatalRPCError(class, _)
            if class.ends_with(".StandbyException")
    )
}

/// The cause of an error, without the Java stack trace that a NameNode sends.
fn cause_text(error: &HdfsError) -> String {
    match error {
        HdfsError::IOError(inner) => inner.to_string(),
        _ if is_from_standby(error) => {
            "the NameNode is a standby, and no other NameNode is active".to_owned()
        }
        HdfsError::RPCError(class, message) | HdfsError::FatalRPCError(class, message) => {
            let name = class.rsplit('.').next().unwrap_or(class);
            format!("{name}: {}", exception_text(class, message))
        }
        HdfsError::GSSAPIError(_, _, text) => format!("the Kerberos login failed: {}", text.trim()),
        other => first_line(&other.to_string()).to_owned(),
    }
}

/// `permission denied: user=etl, access=READ, inode="/flink":...`. `None` for other errors.
fn denial_text(error: &HdfsError) -> Option<String> {
    let cause = match error {
        HdfsError::PermissionDenied(message) => first_line(message),
        // The NameNode has refused the connection, not a call.
        HdfsError::RPCError(class, message) | HdfsError::FatalRPCError(class, message)
            if class.ends_with(".AccessControlException") =>
        {
            exception_text(class, message)
        }
        _ => return None,
    };

    let details = cause.trim_start_matches("Permission denied: ");
    let kerberos = &login::current().kerberos;
    Some(
        match kerberos.has_logged_in().then(|| kerberos.principal()) {
            Some(Ok(principal)) => format!(
                "permission denied for {principal}: {details}; log in as Flink's user, or as a superuser of HDFS"
            ),
            _ => format!("permission denied: {details}"),
        },
    )
}

/// The first line of an exception, without the name of its class.
fn exception_text<'a>(class: &str, message: &'a str) -> &'a str {
    let line = first_line(message);
    let text = line.strip_prefix(class).unwrap_or(line);
    text.trim_start_matches([':', ' '])
}

fn first_line(text: &str) -> &str {
    text.lines().next().unwrap_or("")
}
