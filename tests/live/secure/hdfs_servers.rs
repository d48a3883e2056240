//! A real Kerberized HDFS: one NameNode and one DataNode.

use super::hadoop::{ADMIN, Realm, WebPort};
use super::kdc::REALM;
use crate::hdfs::{DATANODE, NAMENODE, OWNER};
use crate::machine::{Dir, Process, port, wait};
use crate::sites::{self, Site};
use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

/// How HDFS protects its connections.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Protection {
    /// The value of `hadoop.rpc.protection` and of `dfs.data.transfer.protection`.
    pub(crate) level: &'static str,
    /// The value of `dfs.encrypt.data.transfer`.
    pub(crate) encrypts_data_transfer: bool,
}

/// The default of MapReduce Service.
pub(crate) const PRIVACY: Protection = Protection {
    level: "privacy",
    encrypts_data_transfer: false,
};

/// The servers stop when this value is dropped.
#[derive(Debug)]
pub(crate) struct KerberizedHdfs {
    _servers: [Process; 2],
    pub(crate) realm: Arc<Realm>,
    /// `hdfs://localhost:PORT`.
    pub(crate) uri: String,
    https_port: u16,
    dir: Dir,
}

impl KerberizedHdfs {
    /// Starts a KDC and HDFS. Only the user `flink` may read `/flink` and its home directory.
    pub(crate) fn start(protection: Protection) -> Self {
        // A DataNode that uses SASL does not start without HTTPS.
        let realm = Arc::new(Realm::start(protection.level, WebPort::HttpsSpnego));
        let dir = Dir::new("hdfs");
        let (rpc_port, https_port) = (port(), port());
        let uri = format!("hdfs://localhost:{rpc_port}");

        let conf = dir.path().join("conf");
        realm.write_common_files(&conf, &uri);
        let mut site = client_site(protection, rpc_port, https_port);
        site.extend(server_site(&realm, &dir));
        sites::write_site(&conf.join("hdfs-site.xml"), &site);
        sites::create_empty_web_pages(&conf);

        let format = [NAMENODE, "-format", "-nonInteractive"];
        let formatted = realm.java(&conf).args(format).output().expect("java runs");
        assert!(formatted.status.success(), "{formatted:?}");
        let mut servers = [(NAMENODE, "nn.log"), (DATANODE, "dn.log")]
            .map(|(main, log)| Process::start(realm.java(&conf).arg(main), dir.path().join(log)));
        wait("the DataNode", Duration::from_secs(180), || {
            for server in &mut servers {
                assert!(server.lives(), "a server exited: {}", server.log());
            }
            let path = "/jmx?qry=Hadoop:service=NameNode,name=FSNamesystemState";
            let state = realm.get(https_port, path)?;
            (state["beans"][0]["NumLiveDataNodes"] == 1).then_some(())
        });

        let hdfs = Self {
            _servers: servers,
            realm,
            uri,
            https_port,
            dir,
        };
        hdfs.change("/user", "MKDIRS");
        for path in ["/flink", &format!("/user/{OWNER}")] {
            hdfs.change(path, "MKDIRS&permission=700");
            hdfs.change(path, &format!("SETOWNER&owner={OWNER}"));
        }
        hdfs
    }

    /// The value of `HADOOP_CONF_DIR`.
    pub(crate) fn conf(&self) -> PathBuf {
        self.dir.path().join("conf")
    }

    /// True if a file or a directory exists.
    pub(crate) fn exists(&self, path: &str) -> bool {
        let (parent, name) = path.rsplit_once('/').expect("an absolute path");
        self.names_in(parent).iter().any(|other| other == name)
    }

    /// The names in a directory, which must exist.
    pub(crate) fn names_in(&self, directory: &str) -> Vec<String> {
        let path = format!("/webhdfs/v1{directory}?op=LISTSTATUS");
        let listed = self.realm.get(self.https_port, &path);
        let listed = listed.unwrap_or_else(|| panic!("HDFS does not list {directory}"));
        let entries = listed["FileStatuses"]["FileStatus"].as_array();
        let name = |entry: &serde_json::Value| entry["pathSuffix"].as_str().map(str::to_owned);
        entries.expect("a list").iter().filter_map(name).collect()
    }

    /// Runs `hdfs dfs` with the ticket of a user.
    pub(crate) fn dfs(&self, principal: &str, args: &[&str]) {
        self.run_tool(principal, "org.apache.hadoop.fs.FsShell", args);
    }

    /// Runs `hdfs dfsadmin`.
    pub(crate) fn dfsadmin(&self, args: &[&str]) {
        self.run_tool(ADMIN, "org.apache.hadoop.hdfs.tools.DFSAdmin", args);
    }

    fn run_tool(&self, principal: &str, main: &str, args: &[&str]) {
        let mut tool = self.realm.java(&self.conf());
        tool.env("KRB5CCNAME", self.realm.ticket(principal));
        let output = tool.arg(main).args(args).output().expect("java runs");
        assert!(output.status.success(), "{args:?}: {output:?}");
    }

    /// Sends an operation of WebHDFS, which is faster than starting a JVM. The NameNode refuses
    /// changes for a moment after its start.
    fn change(&self, path: &str, operation: &str) {
        let path = format!("/webhdfs/v1{path}?op={operation}");
        wait(&path, Duration::from_secs(60), || {
            self.realm.request("PUT", self.https_port, &path)
        });
    }
}

/// The properties that clients need.
fn client_site(protection: Protection, rpc_port: u16, https_port: u16) -> Site {
    let (level, encrypts) = (protection.level, protection.encrypts_data_transfer);
    sites::table(&format!(
        "dfs.namenode.rpc-address localhost:{rpc_port}\n\
         dfs.namenode.https-address localhost:{https_port}\n\
         dfs.http.policy HTTPS_ONLY\n\
         dfs.namenode.kerberos.principal hdfs/_HOST@{REALM}\n\
         dfs.data.transfer.protection {level}\n\
         dfs.encrypt.data.transfer {encrypts}\n\
         dfs.encrypt.data.transfer.cipher.suites AES/CTR/NoPadding\n\
         dfs.replication 1"
    ))
}

/// The properties that only the servers need.
fn server_site(realm: &Realm, dir: &Dir) -> Site {
    let (keytab, dir) = (realm.server_keytab(), dir.path().display());
    let mut site = sites::table(&format!(
        "dfs.block.access.token.enable true\n\
         dfs.namenode.keytab.file {keytab}\n\
         dfs.namenode.name.dir file://{dir}/names\n\
         dfs.namenode.handler.count 4\n\
         dfs.namenode.safemode.extension 0\n\
         dfs.web.authentication.kerberos.principal HTTP/localhost@{REALM}\n\
         dfs.web.authentication.kerberos.keytab {keytab}\n\
         dfs.datanode.kerberos.principal hdfs/localhost@{REALM}\n\
         dfs.datanode.keytab.file {keytab}\n\
         dfs.datanode.hostname localhost\n\
         dfs.datanode.data.dir file://{dir}/blocks\n\
         dfs.datanode.handler.count 2\n\
         dfs.heartbeat.interval 1"
    ));
    for name in ["address", "ipc.address", "http.address", "https.address"] {
        site.push((format!("dfs.datanode.{name}"), sites::at(port())));
    }
    site
}
