//! Reads `hdfs:` and `viewfs:` with the crate hdfs-native.

use super::api::{Storage, StorageFailure, StoredEntry};
use super::hdfs_failure::{is_from_standby, storage_failure};
use super::hdfs_options::{ClientOptions, client_authority, client_options, spare_options};
use crate::cluster::storage::{FileSystem, Unwritable};
use crate::config::hadoop_xml::HadoopConf;
use crate::io::login::{self, LoginFailure, TicketSource};
use crate::words::size;
use futures::future::BoxFuture;
use futures::stream::BoxStream;
use futures::{StreamExt as _, TryFutureExt as _};
use hdfs_native::client::FileStatus;
use hdfs_native::{Client, ClientBuilder, HdfsError};
use std::sync::OnceLock;
use std::time::Duration;

const MAX_HEAD_START: Duration = Duration::from_millis(500);

/// An HDFS, reached by one NameNode or by a nameservice.
#[derive(Debug, Clone)]
pub struct Hdfs {
    /// Asks the NameNodes in the order of the configuration.
    first: Client,
    /// One more client for each further NameNode, which it asks first.
    spares: Vec<Client>,
    /// The client that has reached the active NameNode.
    chosen: OnceLock<Client>,
    /// How long a client can take before the next one begins.
    head_start: Duration,
    /// The nameservice and its NameNodes, for messages.
    namenodes: String,
    /// What a new file takes of a space quota until it is closed: a whole block, times its
    /// replicas.
    new_file_bytes: u64,
}

impl Hdfs {
    /// Prepares the clients without connecting. Their calls fail within about `deadline` if no
    /// NameNode answers.
    ///
    /// # Errors
    /// Fails if the settings are not valid.
    pub fn open(fs: &FileSystem, conf: &HadoopConf, deadline: Duration) -> Result<Self, String> {
        let namenodes = namenodes_text(fs, conf);
        let tickets = tickets(fs, conf).map_err(|failure| format!("{namenodes}: {failure}"))?;
        let url = format!("{}://{}", fs.scheme, client_authority(fs, conf));

        // Without a directory, hdfs-native would add the files in $HADOOP_CONF_DIR or $HADOOP_HOME to
        // the options. /dev/null contains no file.
        let build = |options: ClientOptions| {
            let builder = ClientBuilder::new()
                .with_url(&url)
                .with_config_dir("/dev/null")
                .with_config(options);
            let built = with_tickets(builder, tickets.clone()).build();
            built.map_err(|error| storage_failure(&error, &namenodes).text())
        };
        let options = client_options(fs, conf, deadline);
        let spares = spare_options(&options, fs, conf).into_iter().map(build);

        Ok(Self {
            first: build(options)?,
            spares: spares.collect::<Result<_, _>>()?,
            chosen: OnceLock::new(),
            head_start: MAX_HEAD_START.min(deadline / 8),
            namenodes,
            new_file_bytes: new_file_bytes(conf),
        })
    }

    /// A client that reaches the active NameNode.
    ///
    /// hdfs-native asks the next NameNode only if the one before has refused. So if the host of
    /// the first one is down or hangs, the time is over before it asks the active one.
    pub(crate) async fn client(&self) -> Result<&Client, HdfsError> {
        if self.spares.is_empty() {
            return Ok(&self.first);
        }
        if let Some(chosen) = self.chosen.get() {
            return Ok(chosen);
        }

        // Each spare only begins if the clients before it are slow. Its errors do not count: a
        // broken standby must not win against an active NameNode that is slow.
        let spares = self.spares.iter().zip(1..).map(|(client, position)| {
            Box::pin(async move {
                tokio::time::sleep(self.head_start * position).await;
                match client.get_file_info("/").await {
                    Ok(_) | Err(HdfsError::FileNotFound(_) | HdfsError::PermissionDenied(_)) => {
                        Ok(client)
                    }
                    Err(error) => Err(error),
                }
            })
        });
        let client = tokio::select! {
            reached = check_reachable(&self.first) => reached.map(|()| &self.first)?,
            Ok((spare, _)) = futures::future::select_ok(spares) => spare,
        };
        Ok(self.chosen.get_or_init(|| client.clone()))
    }

    /// The kind of an error, and its text.
    pub(crate) fn failure(&self, error: &HdfsError) -> StorageFailure {
        storage_failure(error, &self.namenodes)
    }

    /// The first `limit` bytes of a file.
    async fn read_start(&self, path: &str, limit: usize) -> Result<Vec<u8>, HdfsError> {
        let reader = self.client().await?.read(path).await?;
        let length = reader.file_length().min(limit);
        if length == 0 {
            return Ok(Vec::new());
        }
        Ok(reader.read_range(0, length).await?.to_vec())
    }

    /// True if the NameNode has refused a call, so that nothing was changed.
    pub(crate) fn is_refusal(error: &HdfsError) -> bool {
        matches!(
            error,
            HdfsError::FileNotFound(_) | HdfsError::PermissionDenied(_) | HdfsError::RPCError(..)
        )
    }
}

/// Fails if no active NameNode answers. Its answer can be an error, because a router or Ranger can
/// hide the root directory.
async fn check_reachable(client: &Client) -> Result<(), HdfsError> {
    match client.get_file_info("/").await {
        Err(error) if is_from_standby(&error) || !Hdfs::is_refusal(&error) => Err(error),
        _ => Ok(()),
    }
}

/// `nn:8020`, or `ns1 (nn1:8020, nn2:8020)`
fn namenodes_text(fs: &FileSystem, conf: &HadoopConf) -> String {
    // HDFS needs no password, but some people write one into the URL. Messages must not show it.
    let authority = client_authority(fs, conf);
    let name = authority.rsplit('@').next().unwrap_or(&authority);

    let namenodes = conf.namenodes(&fs.authority).into_iter();
    let addresses: Vec<String> = namenodes.filter_map(|namenode| namenode.rpc).collect();
    if addresses.is_empty() || conf.nameservice(&fs.authority).is_none() {
        return name.to_owned();
    }
    format!("{name} ({})", addresses.join(", "))
}

/// Logs in before a reading begins, because the KDC has deadlines of its own.
///
/// # Errors
/// Fails if HDFS requires Kerberos, and there is no login.
pub fn log_in(fs: &FileSystem, conf: &HadoopConf) -> Result<(), LoginFailure> {
    if tickets(fs, conf)?.is_some() {
        login::current().prepare_spnego(&super::safe_mode::web_urls(fs, conf));
    }
    Ok(())
}

/// The login, with tickets for the NameNodes. `None` if this is no HDFS that requires Kerberos.
fn tickets(fs: &FileSystem, conf: &HadoopConf) -> Result<Option<TicketSource>, LoginFailure> {
    if !matches!(fs.scheme.as_str(), "hdfs" | "viewfs") || !conf.requires_kerberos() {
        return Ok(None);
    }

    let pattern = conf.trimmed("dfs.namenode.kerberos.principal");
    let principals = conf
        .namenodes(&fs.authority)
        .into_iter()
        .filter_map(|namenode| {
            let address = namenode.rpc.unwrap_or_else(|| fs.authority.clone());
            let host = address.split(':').next()?.to_ascii_lowercase();
            Some(pattern.as_ref()?.replace("_HOST", &host))
        });
    let principals: Vec<String> = principals.collect();
    login::current().prepare_hdfs(&principals).map(Some)
}

fn with_tickets(mut builder: ClientBuilder, tickets: Option<TicketSource>) -> ClientBuilder {
    let Some(tickets) = tickets else {
        return builder;
    };
    if let Some(principal) = tickets.principal {
        builder = builder.with_kerberos_principal(principal);
    }
    if let Some(keytab) = tickets.keytab {
        builder = builder.with_kerberos_keytab(keytab);
    }
    if let Some(cache) = tickets.cache {
        builder = builder.with_kerberos_cache(cache);
    }
    builder
}

/// The block size times the number of replicas. The defaults are Hadoop's.
fn new_file_bytes(conf: &HadoopConf) -> u64 {
    let block_size_text = conf.get("dfs.blocksize");
    let block_size = block_size_text.and_then(|text| parse_block_size(&text));
    let replicas_text = conf.get("dfs.replication");
    let replicas = replicas_text.and_then(|text| text.trim().parse::<u64>().ok());

    block_size
        .unwrap_or(128 << 20)
        .saturating_mul(replicas.unwrap_or(3))
}

/// `134217728`, `131072k`, `128m`, `1g` or `1t`, in bytes.
fn parse_block_size(text: &str) -> Option<u64> {
    let lower = text.trim().to_ascii_lowercase();
    let digits = lower.trim_end_matches(['k', 'm', 'g', 't']);
    let exponent = match lower.as_bytes().get(digits.len()) {
        None => 0,
        Some(b'k') => 1,
        Some(b'm') => 2,
        Some(b'g') => 3,
        Some(_) => 4,
    };
    let number = digits.parse::<u64>().ok()?;
    number.checked_mul(1 << (10 * exponent))
}

impl Storage for Hdfs {
    fn servers_text(&self) -> Option<&str> {
        Some(&self.namenodes)
    }

    fn list<'a>(
        &'a self,
        directory: &'a str,
    ) -> BoxStream<'a, Result<StoredEntry, StorageFailure>> {
        let listing = self
            .client()
            .map_ok(|client| client.list_status_iter(directory, false).into_stream());
        listing
            .try_flatten_stream()
            .map(|item| match item {
                Ok(status) => Ok(entry(status)),
                Err(error) => Err(self.failure(&error)),
            })
            .boxed()
    }

    /// Checks the quotas of the directory itself. Quotas of the directories above it count, too,
    /// but fctl does not ask for them, because the NameNode would have to count all their files.
    fn unwritable<'a>(&'a self, directory: &'a str) -> BoxFuture<'a, Option<Unwritable>> {
        Box::pin(async move {
            let client = self.client().await.ok()?;
            let summary = client.get_content_summary(directory).await.ok()?;
            // Without a quota, the NameNode answers -1, which is read as a very large number.
            let if_set = |quota: u64| (quota <= i64::MAX.unsigned_abs()).then_some(quota);

            let names = summary.file_count.saturating_add(summary.directory_count);
            if let Some(name_quota) = if_set(summary.quota)
                && names >= name_quota
            {
                let text = format!("its quota of {name_quota} files and directories is used up");
                return Some(Unwritable::Full(text));
            }

            let space_quota = if_set(summary.space_quota)?;
            let left = space_quota.saturating_sub(summary.space_consumed);
            if left >= self.new_file_bytes {
                return None;
            }
            Some(Unwritable::Full(format!(
                "{} of its space quota of {} are left, and each new file needs {} until it is closed",
                size(left),
                size(space_quota),
                size(self.new_file_bytes)
            )))
        })
    }

    fn stat<'a>(&'a self, path: &'a str) -> BoxFuture<'a, Result<StoredEntry, StorageFailure>> {
        Box::pin(async move {
            let status = self
                .client()
                .and_then(|client| client.get_file_info(path))
                .await;
            status.map(entry).map_err(|error| self.failure(&error))
        })
    }

    fn read<'a>(
        &'a self,
        path: &'a str,
        limit: u64,
    ) -> BoxFuture<'a, Result<Vec<u8>, StorageFailure>> {
        Box::pin(async move {
            let limit = usize::try_from(limit).unwrap_or(usize::MAX);
            let mut bytes = self.read_start(path, limit).await;

            // A DataNode gets half of the time. If it has the only replica, it gets the rest, too.
            if matches!(bytes, Err(HdfsError::DataTransferError(_))) {
                bytes = self.read_start(path, limit).await;
            }
            bytes.map_err(|error| self.failure(&error))
        })
    }
}

fn entry(status: FileStatus) -> StoredEntry {
    StoredEntry {
        path: status.path,
        is_dir: status.isdir,
        size: status.length as u64,
        modified_ms: i64::try_from(status.modification_time).unwrap_or(i64::MAX),
    }
}
