//! Reads everything below a znode. One request asks for many nodes, and several requests run at the
//! same time.

use super::failure::ZooKeeperFailure;
use crate::cluster::zookeeper::names::LEADER_NODE;
use crate::cluster::zookeeper::tree::ZnodeTree;
use crate::cluster::zookeeper::znode::{Stat, Znode, is_job_id, latch_sequence};
use crate::io::limits::{MAX_ZNODE_BYTES, MAX_ZNODES};
use futures::StreamExt as _;
use futures::stream::FuturesOrdered;
use std::collections::BTreeSet;
use zookeeper_client::{Client, Error, MultiReadResult};

/// The most nodes in one request.
const MAX_NODES_PER_REQUEST: usize = 128;
/// The intended size of an answer, in bytes. If the nodes are large, a request asks for fewer of
/// them.
const ANSWER_BYTES: usize = 1 << 20;
/// The number of requests that run at the same time. So the server answers one while fctl decodes
/// another.
const PARALLEL_REQUESTS: usize = 4;
/// How often fctl reads the parents of vanished nodes again, before it takes the tree as it is.
const MAX_REREADS: usize = 16;

/// The answer to a request for the data of a node.
type Data = Result<(Vec<u8>, zookeeper_client::Stat), Error>;
/// The answer to a request for the names of a node's children.
type Children = Result<Vec<String>, Error>;

/// Reads `root` and everything below it. A node that fctl has no permission to read is in the tree
/// without a stat. If all servers have version 3.6 or later (`oldest_version`), one request asks
/// for many nodes.
///
/// Flink may change the nodes meanwhile. With each checkpoint, a leader first creates the new
/// pointer, and then deletes the `locks` of the old pointer and the old pointer itself
/// (`DefaultCompletedCheckpointStore`). If fctl listed the pointers before that and reads them
/// after it, it finds neither the old pointer nor the new one, and the job seems to have no
/// checkpoint. So fctl reads a parent again if one of its children has vanished, or is a pointer
/// without `locks`.
///
/// # Errors
/// Fails if the session or the connection is lost, or if the namespace is too large.
pub async fn subtree(
    client: &Client,
    root: &str,
    oldest_version: Option<(u32, u32, u32)>,
) -> Result<ZnodeTree, ZooKeeperFailure> {
    let has_multi_read = oldest_version.is_some_and(|version| version >= (3, 6, 0));
    let mut reading = TreeReading::new(root);
    let mut rereads = 0;

    let mut requests = FuturesOrdered::new();
    let first_nodes = first_nodes(root, has_multi_read);
    requests.push_back(read_nodes(client, first_nodes, has_multi_read));

    while let Some((nodes, answers)) = requests.next().await {
        let answers = answers.map_err(|e| ZooKeeperFailure::new(cannot_read_text(&nodes), &e))?;
        reading.add_answers(nodes, answers)?;

        // Ask for the children that the answers have listed.
        while requests.len() < PARALLEL_REQUESTS {
            let next_nodes = reading.next_nodes(has_multi_read);
            if next_nodes.is_empty() {
                break;
            }
            requests.push_back(read_nodes(client, next_nodes, has_multi_read));
        }

        // When everything is read, read the outdated parents again.
        if requests.is_empty() && rereads < MAX_REREADS {
            rereads += 1;
            let outdated = reading.take_outdated();
            for nodes in outdated.chunks(MAX_NODES_PER_REQUEST) {
                requests.push_back(read_nodes(client, nodes.to_vec(), has_multi_read));
            }
        }
    }

    Ok(reading.tree)
}

/// A node to ask for.
#[derive(Debug, Clone)]
struct NodeRequest {
    path: String,
    /// True if the node was among the children of its parent: if it is missing now, it has
    /// vanished. False if fctl asks for the path without knowing whether the node exists.
    was_listed: bool,
}

impl NodeRequest {
    fn guessed(path: String) -> Self {
        Self {
            path,
            was_listed: false,
        }
    }

    fn listed(path: String) -> Self {
        Self {
            path,
            was_listed: true,
        }
    }
}

/// A tree that is being read.
struct TreeReading<'a> {
    root: &'a str,
    tree: ZnodeTree,
    /// The length of all paths and data in the tree.
    bytes: usize,
    pending: PendingNodes,
    /// Parents to read again, because their children have changed.
    outdated: BTreeSet<String>,
}

impl<'a> TreeReading<'a> {
    fn new(root: &'a str) -> Self {
        Self {
            root,
            tree: ZnodeTree::default(),
            bytes: 0,
            pending: PendingNodes::default(),
            outdated: BTreeSet::new(),
        }
    }

    /// Adds the answers for `nodes` to the tree, and notes their children as pending. Fails if the
    /// tree gets too large.
    fn add_answers(
        &mut self,
        nodes: Vec<NodeRequest>,
        answers: Vec<(Data, Children)>,
    ) -> Result<(), ZooKeeperFailure> {
        let mut parents = Vec::new();
        for (NodeRequest { path, was_listed }, (data, children)) in nodes.into_iter().zip(answers) {
            let failed =
                |error: Error| ZooKeeperFailure::new(format!("cannot read {path}"), &error);

            // Data and children may be two requests, and the node may vanish between them.
            let has_vanished = matches!(children, Err(Error::NoNode));
            let node = znode_from(data).map_err(failed)?;
            let Some(node) = node.filter(|_| !has_vanished) else {
                // A node that was only guessed may still be created. Then its parent lists it.
                if was_listed {
                    self.remove(&path);
                }
                continue;
            };

            let names = names_or_none(children).map_err(failed)?;
            if !names.is_empty() {
                parents.push(PendingParent {
                    path: path.clone(),
                    children: names,
                });
            } else if is_checkpoint(&path) {
                // Flink deletes the `locks` of a pointer when the next pointer exists already.
                self.outdated.extend(parent(&path));
            }

            self.bytes += path.len() + node.data.len();
            self.tree.nodes.insert(path, node);
        }
        self.pending.add(parents);

        check_size(
            self.root,
            self.tree.nodes.len() + self.pending.name_count,
            self.bytes + self.pending.name_bytes,
        )
    }

    /// Removes a node that has vanished, with everything below it, and notes the nodes above it as
    /// outdated.
    fn remove(&mut self, path: &str) {
        let mut paths = vec![path.to_owned()];
        while let Some(path) = paths.pop() {
            let names = self.tree.children(&path);
            paths.extend(names.iter().map(|name| format!("{path}/{name}")));
            self.tree.nodes.remove(&path);
        }

        // Leaves out the nodes above the root. All of them are ancestors of `path`, so those with a
        // shorter path than the root are above it.
        let ancestors = ancestors_to_reread(path).into_iter();
        self.outdated
            .extend(ancestors.filter(|node| node.len() >= self.root.len()));
    }

    /// Requests for the outdated parents, which then no longer count as outdated.
    fn take_outdated(&mut self) -> Vec<NodeRequest> {
        std::mem::take(&mut self.outdated)
            .into_iter()
            .map(NodeRequest::listed)
            .collect()
    }

    /// The nodes of the next request. Empty if none are pending.
    fn next_nodes(&mut self, has_multi_read: bool) -> Vec<NodeRequest> {
        let average_bytes = self.bytes / self.tree.nodes.len().max(1);
        let max_nodes = (ANSWER_BYTES / average_bytes.max(1)).clamp(1, MAX_NODES_PER_REQUEST);
        self.pending.take(&self.tree, max_nodes, has_multi_read)
    }
}

/// A node with the names of those children that fctl has not asked for yet.
struct PendingParent {
    path: String,
    children: Vec<String>,
}

/// The nodes that were listed and not asked for yet. fctl asks first for those that were listed
/// last, so it finishes one branch before it begins the next. That keeps this list short, however
/// large the namespace is.
#[derive(Default)]
struct PendingNodes {
    parents: Vec<PendingParent>,
    /// The number of all names.
    name_count: usize,
    /// The length of all names.
    name_bytes: usize,
}

impl PendingNodes {
    /// Adds parents with the names of their children.
    fn add(&mut self, mut parents: Vec<PendingParent>) {
        // Parents and names are stored in reverse order, because `take` starts at the end.
        for PendingParent { children, .. } in &mut parents {
            children.sort_unstable_by(|a, b| b.cmp(a));
            self.name_count += children.len();
            self.name_bytes += children.iter().map(String::len).sum::<usize>();
        }
        self.parents.extend(parents.into_iter().rev());
    }

    /// Takes about `max_nodes` nodes that are not in the tree. With `has_multi_read`, each is
    /// followed by the children that it usually has. That saves a request for them later.
    fn take(
        &mut self,
        tree: &ZnodeTree,
        max_nodes: usize,
        has_multi_read: bool,
    ) -> Vec<NodeRequest> {
        let mut nodes = Vec::new();
        while nodes.len() < max_nodes {
            let Some(parent) = self.parents.last_mut() else {
                break;
            };
            let Some(name) = parent.children.pop() else {
                self.parents.pop();
                continue;
            };
            self.name_count -= 1;
            self.name_bytes -= name.len();

            let path = format!("{}/{name}", parent.path.trim_end_matches('/'));
            let usual_children = if has_multi_read {
                usual_children(&path)
            } else {
                &[]
            };
            let guesses: Vec<NodeRequest> = usual_children
                .iter()
                .map(|name| NodeRequest::guessed(format!("{path}/{name}")))
                .collect();

            let requests = std::iter::once(NodeRequest::listed(path)).chain(guesses);
            nodes.extend(requests.filter(|request| !tree.has(&request.path)));
        }
        nodes
    }
}

/// The nodes of the first request: the root, and with `has_multi_read` also the nodes that a
/// namespace usually has. Reading a usual one then takes four round trips instead of seven. Without
/// `has_multi_read`, each guess would cost a request of its own.
fn first_nodes(root: &str, has_multi_read: bool) -> Vec<NodeRequest> {
    // No parent has listed the root, and it may not exist.
    let mut nodes = vec![NodeRequest::guessed(root.to_owned())];
    if has_multi_read && root != "/" {
        let usual = USUAL_NODES.iter();
        nodes.extend(usual.map(|name| NodeRequest::guessed(format!("{root}/{name}"))));
    }
    nodes
}

/// The nodes that a namespace usually has, in the layouts of Flink 1.14 to 2.3.
const USUAL_NODES: [&str; 11] = [
    "leader",
    "leader/latch",
    "leader/dispatcher",
    "leader/dispatcher/connection_info",
    "leader/resource_manager",
    "leader/resource_manager/connection_info",
    "leader/rest_server",
    "leader/rest_server/connection_info",
    "jobs",
    "jobgraphs",
    "execution-plans",
];

/// The children that a node with this path usually has.
fn usual_children(path: &str) -> &'static [&'static str] {
    let (parent, name) = path.rsplit_once('/').unwrap_or(("", path));
    match parent.rsplit('/').next() {
        Some("jobs") if is_job_id(name) => &["checkpoints", "checkpoint_id_counter"],
        Some("jobgraphs" | "execution-plans") if is_job_id(name) => &["locks"],
        _ if is_checkpoint(path) => &["locks"],
        _ => &[],
    }
}

/// What failed: `cannot read /flink/orders and 11 more`.
fn cannot_read_text(nodes: &[NodeRequest]) -> String {
    match nodes {
        [only] => format!("cannot read {}", only.path),
        _ => format!("cannot read {} and {} more", nodes[0].path, nodes.len() - 1),
    }
}

/// Fails if there are more nodes or bytes than fctl can keep in memory.
fn check_size(path: &str, nodes: usize, bytes: usize) -> Result<(), ZooKeeperFailure> {
    let cause = if nodes > MAX_ZNODES {
        format!(
            "there are more than {MAX_ZNODES} znodes below it, which is the most that fctl reads"
        )
    } else if bytes as u64 > MAX_ZNODE_BYTES {
        let max_mib = MAX_ZNODE_BYTES >> 20;
        format!(
            "the znodes below it have more than {max_mib} MiB, which is the most that fctl reads"
        )
    } else {
        return Ok(());
    };

    Err(ZooKeeperFailure {
        login_help: None,
        step: format!("cannot read {path}"),
        cause,
        // The connection works. Another attempt would find as many nodes.
        lost: false,
    })
}

/// The path of the parent. `None` for the root of ZooKeeper.
fn parent(path: &str) -> Option<String> {
    match path.rsplit_once('/')? {
        ("", "") => None,
        ("", _) => Some("/".to_owned()),
        (parent, _) => Some(parent.to_owned()),
    }
}

/// The nodes to read again if the node at `path` has vanished: its parent. If the node was below
/// the pointer to a checkpoint, also the nodes above that, up to the parent of the pointer. The new
/// pointer is there.
fn ancestors_to_reread(path: &str) -> Vec<String> {
    let mut ancestors = Vec::new();
    let mut next = parent(path);
    while let Some(ancestor) = next {
        let is_in_checkpoint = ancestor.split('/').any(is_checkpoint);
        next = parent(&ancestor).filter(|_| is_in_checkpoint);
        ancestors.push(ancestor);
    }
    ancestors
}

/// True if the last name is that of a pointer to a checkpoint
/// (`ZooKeeperCheckpointStoreUtil.checkpointIDToName`).
fn is_checkpoint(path: &str) -> bool {
    let name = path.rsplit('/').next().unwrap_or(path);
    name.len() == 19 && name.bytes().all(|byte| byte.is_ascii_digit())
}

/// Reads data and children of some nodes: with one request, or with single ones if the server does
/// not know that request.
async fn read_nodes(
    client: &Client,
    nodes: Vec<NodeRequest>,
    has_multi_read: bool,
) -> (Vec<NodeRequest>, Result<Vec<(Data, Children)>, Error>) {
    if has_multi_read {
        match read_in_one_request(client, &nodes).await {
            Err(Error::Unimplemented) => {}
            answers => return (nodes, answers),
        }
    }
    let answers = read_one_by_one(client, &nodes).await;
    (nodes, answers)
}

async fn read_in_one_request(
    client: &Client,
    nodes: &[NodeRequest],
) -> Result<Vec<(Data, Children)>, Error> {
    let mut reader = client.new_multi_reader();
    for NodeRequest { path, .. } in nodes {
        reader.add_get_data(path)?;
        if !is_leaf(path) {
            reader.add_get_children(path)?;
        }
    }
    let mut results = reader.commit().await?.into_iter();

    let unexpected = || Error::UnexpectedError("the answer does not match the request".to_owned());
    let mut answers = Vec::with_capacity(nodes.len());
    for NodeRequest { path, .. } in nodes {
        let data = match results.next() {
            Some(MultiReadResult::Data { data, stat }) => Ok((data, stat)),
            Some(MultiReadResult::Error { err }) => Err(err),
            _ => return Err(unexpected()),
        };

        let children = if is_leaf(path) {
            Ok(Vec::new())
        } else {
            match results.next() {
                Some(MultiReadResult::Children { children }) => Ok(children),
                Some(MultiReadResult::Error { err }) => Err(err),
                _ => return Err(unexpected()),
            }
        };

        answers.push((data, children));
    }
    Ok(answers)
}

async fn read_one_by_one(
    client: &Client,
    nodes: &[NodeRequest],
) -> Result<Vec<(Data, Children)>, Error> {
    // The client sends a request when its future is made. So all requests are sent before the first
    // answer is awaited.
    let requests: Vec<_> = nodes
        .iter()
        .map(|NodeRequest { path, .. }| {
            let children = (!is_leaf(path)).then(|| client.list_children(path));
            (client.get_data(path), children)
        })
        .collect();

    let mut answers = Vec::with_capacity(nodes.len());
    for (data, children) in requests {
        let data = data.await;
        let children = match children {
            Some(children) => children.await,
            None => Ok(Vec::new()),
        };
        answers.push((data, children));
    }
    Ok(answers)
}

/// The node of an answer. `None` if it does not exist. Without a stat if fctl has no permission to
/// read it.
fn znode_from(data: Data) -> Result<Option<Znode>, Error> {
    match data {
        Ok((data, stat)) => Ok(Some(Znode {
            data: data.into(),
            stat: Some(convert_stat(&stat)),
        })),
        Err(Error::NoNode) => Ok(None),
        Err(Error::NoAuth) => Ok(Some(Znode::default())),
        Err(error) => Err(error),
    }
}

/// The names of children. Empty if the node does not exist, or if fctl has no permission to list
/// them.
pub(super) fn names_or_none(children: Children) -> Result<Vec<String>, Error> {
    match children {
        Err(Error::NoNode | Error::NoAuth) => Ok(Vec::new()),
        other => other,
    }
}

/// True for nodes that Flink creates as ephemerals. These cannot have children, so fctl does not
/// ask for them.
fn is_leaf(path: &str) -> bool {
    let mut names = path.rsplit('/');
    let mut next_name = || names.next().unwrap_or_default();
    let (name, parent, grandparent) = (next_name(), next_name(), next_name());

    // The names above count, too, because a cluster-id can also be `locks` or `connection_info`.
    let is_lock = parent == "locks" && (is_job_id(grandparent) || is_checkpoint(grandparent));
    let is_leader = name == "connection_info" && grandparent == LEADER_NODE;
    is_lock || is_leader || latch_sequence(name).is_some()
}

fn convert_stat(stat: &zookeeper_client::Stat) -> Stat {
    Stat {
        czxid: stat.czxid,
        mzxid: stat.mzxid,
        pzxid: stat.pzxid,
        ctime: stat.ctime,
        mtime: stat.mtime,
        version: stat.version,
        cversion: stat.cversion,
        aversion: stat.aversion,
        owner: stat.ephemeral_owner,
    }
}

#[cfg(test)]
mod tests {
    use super::is_leaf;

    #[test]
    fn nodes_without_children() {
        let job_id = "5c6ff1a2f1b3dd9c4f4ba7a1a7f0a5e1";
        for path in [
            format!("/flink/orders/jobgraphs/{job_id}/locks/9b2e"),
            format!("/flink/locks/jobs/{job_id}/checkpoints/0000000000000000007/locks/9b2e"),
            "/flink/orders/leader/dispatcher/connection_info".to_owned(),
            "/flink/orders/leader/latch/_c_1-latch-0000000003".to_owned(),
        ] {
            assert!(is_leaf(&path), "{path}");
        }
        // Clusters with such names, and what is in them.
        for path in [
            "/flink/locks",
            "/flink/locks/jobs",
            "/flink/locks/locks/jobs",
            "/flink/connection_info",
        ] {
            assert!(!is_leaf(path), "{path}");
        }
    }
}
