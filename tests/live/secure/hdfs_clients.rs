//! With Kerberos, fctl accepts the same NameNodes as Hadoop's own client.

use super::hadoop::{FLINK, Realm};
use super::hadoop_operator::{Messages, Operator};
use super::hdfs_servers::{KerberizedHdfs, PRIVACY};
use super::kdc::REALM;
use crate::hdfs::Hdfs;
use crate::machine::Dir;
use crate::sites;
use std::path::Path;

const PRINCIPAL: &str = "dfs.namenode.kerberos.principal";
const FALLBACK: &str = "ipc.client.fallback-to-simple-auth-allowed true";

#[test]
#[ignore = "needs a KDC and HDFS: tests/run live"]
fn namenodes_that_a_client_accepts() {
    let hdfs = KerberizedHdfs::start(PRIVACY);
    let mut client = Client {
        realm: &hdfs.realm,
        hadoop_conf: &hdfs.conf(),
        storage_dir: format!("{}/flink", hdfs.uri),
        messages: Messages::default(),
    };

    // Hadoop's default pattern accepts each principal, such as that of a second cluster.
    client.assert_reads(&format!("{PRINCIPAL} nn/_HOST@{REALM}"));
    client.assert_reads(&format!("{PRINCIPAL} hdfs/_HOST@OTHER.TEST"));
    client.assert_reads(&format!("{PRINCIPAL}.pattern hdfs/*@{REALM}"));
    client.assert_refuses(&format!("{PRINCIPAL}.pattern nn/*"));
    client.assert_refuses("hadoop.rpc.protection authentication");

    let open = Hdfs::shared();
    client.storage_dir = format!("hdfs://127.0.0.1:{}{}", open.rpc[0], open.home("open"));
    client.assert_refuses("ipc.client.fallback-to-simple-auth-allowed false");
    client.assert_reads(FALLBACK);
    client.assert_reads(&format!("{FALLBACK}\nhadoop.rpc.protection authentication"));

    client.messages.assert_matches("hdfs_clients.txt");
}

/// Flink's user with a keytab, and the errors that fctl has shown so far.
struct Client<'a> {
    realm: &'a Realm,
    hadoop_conf: &'a Path,
    storage_dir: String,
    messages: Messages,
}

impl Client<'_> {
    fn assert_reads(&self, options: &str) {
        let (is_read_by_hadoop, run) = self.list(options);
        assert!(is_read_by_hadoop, "{options}");
        assert_eq!(run.code, 0, "{options}: {run:#?}");
    }

    fn assert_refuses(&mut self, options: &str) {
        let (is_read_by_hadoop, run) = self.list(options);
        assert!(!is_read_by_hadoop, "{options}");
        self.messages.add_lines(options, &run, "the NameNode");
    }

    /// Lists the directory with Hadoop's client and with fctl. Each line of `options` has a name, a
    /// blank and a value.
    fn list(&self, options: &str) -> (bool, crate::fctl::Run) {
        let flink_conf = Dir::new("flink");
        let (storage_dir, login) = (&self.storage_dir, self.realm.flink_login());
        let text = format!("high-availability.storageDir: {storage_dir}\n{login}");
        std::fs::write(flink_conf.path().join("flink-conf.yaml"), text).expect("a file");

        let operator = Operator::new(self.realm, flink_conf.path(), self.hadoop_conf);
        let hadoop_conf = operator.hadoop_conf();
        sites::add_options(&hadoop_conf.join("hdfs-site.xml"), &sites::table(options));

        let mut shell = self.realm.java(&hadoop_conf);
        shell.env("KRB5CCNAME", self.realm.ticket(FLINK));
        shell.args(["org.apache.hadoop.fs.FsShell", "-ls", storage_dir]);
        let output = shell.output().expect("java runs");
        println!("{options}: {}", String::from_utf8_lossy(&output.stderr));

        let run = operator.fctl(&["recovery", "list", "--only", "storage"]);
        (output.status.success(), run)
    }
}
