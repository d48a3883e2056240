//! fctl reads HDFS with the client configurations that Hadoop's own client accepts.

use crate::fctl::{Run, run_with};
use crate::hdfs::{Hdfs, OWNER, SUPERUSER};
use crate::machine::Dir;
use crate::sites;
use crate::storage_faults::{args, as_owner, conf, names};
use crate::zk::Ensemble;

/// The name of a job result that is not cleaned up yet.
const RESULT_NAME: &str = "0123456789abcdef0123456789abcdef_DIRTY.json";

/// A client of HDFS with more options than those of the cluster.
pub(crate) struct Client<'a> {
    hdfs: &'a Hdfs,
    options: sites::Site,
    dir: Dir,
}

impl<'a> Client<'a> {
    /// Each line of `options` has a name, a blank and a value.
    pub(crate) fn new(hdfs: &'a Hdfs, options: &str) -> Self {
        let (dir, options) = (Dir::new("client"), sites::table(options));
        sites::copy_with(&hdfs.conf(), dir.path(), &options);
        Self { hdfs, options, dir }
    }

    fn hadoop_conf(&self) -> &str {
        self.dir.path().to_str().expect("UTF-8")
    }

    /// Fails unless Hadoop's own client finds a file with these options.
    pub(crate) fn assert_hadoop_finds(&self, uri: &str) {
        let flag = |(name, value): &(String, String)| format!("-D{name}={value}");
        let flags: Vec<String> = self.options.iter().map(flag).collect();

        let mut words = vec!["-Dfs.hdfs.impl.disable.cache=true"];
        words.extend(flags.iter().map(String::as_str));
        words.extend(["-ls", uri]);
        self.hdfs.dfs(&words);
    }

    /// Runs `fctl recovery VERB` for the cluster `orders` below `storage_dir`, without ZooKeeper.
    pub(crate) fn recovery(&self, verb: &str, storage_dir: &str) -> Run {
        let flink_conf = conf(&self.dir, storage_dir);
        let mut words = args(verb, &flink_conf, self.hadoop_conf());
        // A hanging DataNode takes half of the time, and the machine can be busy.
        words.extend(["--timeout", "20s"]);
        as_owner(&words)
    }

    /// The files that `fctl recovery list` shows.
    pub(crate) fn listed_files(&self, storage_dir: &str) -> Vec<String> {
        names(&self.recovery("list", storage_dir).exits(0).json())
    }
}

/// Creates an empty job result of the cluster `orders`, and returns its path below `storage_dir`.
pub(crate) fn create_job_result(hdfs: &Hdfs, storage_dir: &str) -> String {
    let directory = format!("{storage_dir}/job-result-store/orders");
    assert_eq!(hdfs.dfs_as(OWNER, &["-mkdir", "-p", &directory]).code, 0);
    hdfs.put(&format!("{directory}/{RESULT_NAME}"), b"");
    format!("job-result-store/orders/{RESULT_NAME}")
}

#[test]
#[ignore = "needs Hadoop: tests/run live"]
fn a_nameservice_can_have_the_default_port() {
    let hdfs = Hdfs::shared();
    let home = hdfs.home("default-port");
    let storage_dir = format!("hdfs://ns1:8020{home}");
    let file = format!("{storage_dir}/{}", create_job_result(hdfs, &home));
    let client = Client::new(hdfs, "");

    client.assert_hadoop_finds(&file);
    assert_eq!(client.listed_files(&storage_dir), [file]);
    let report = client.recovery("check", &storage_dir).json();
    assert_eq!(report["data"]["safe_mode"], false, "{report:#}");
}

#[test]
#[ignore = "needs Hadoop: tests/run live"]
fn options_that_do_not_matter_for_reading() {
    let hdfs = Hdfs::shared();
    let home = hdfs.home("other-options");
    let storage_dir = format!("hdfs://ns1{home}");
    let file = format!("{storage_dir}/{}", create_job_result(hdfs, &home));

    for options in [
        "hadoop.rpc.protection privacy",
        "dfs.replication 0x1",
        // Only Java knows this variable. Its value is a number, such as 17.
        "dfs.replication ${java.specification.version}",
        "dfs.blocksize 128M\nfs.permissions.umask-mode u=rwx,g=rx,o=",
    ] {
        let client = Client::new(hdfs, options);
        client.assert_hadoop_finds(&file);
        assert_eq!(client.listed_files(&storage_dir), [&*file], "{options}");
    }
}

#[test]
#[ignore = "needs Hadoop: tests/run live"]
fn a_mount_table_with_a_fallback() {
    let hdfs = Hdfs::shared();
    let home = hdfs.home("mounted");
    let file = format!("viewfs://all/flink/{}", create_job_result(hdfs, &home));
    let table = "fs.viewfs.mounttable.all";
    let links = format!("{table}.link./flink hdfs://ns1{home}\n{table}.linkFallback hdfs://ns1/");
    let client = Client::new(hdfs, &links);

    client.assert_hadoop_finds(&file);
    assert_eq!(client.listed_files("viewfs://all/flink"), [file]);
}

/// The new file belongs to the user of fctl. With the site's umask, Flink could not read it.
#[test]
#[ignore = "needs Hadoop and ZooKeeper: tests/run live"]
fn flink_can_read_a_job_result_that_the_superuser_has_repaired() {
    let (hdfs, zookeeper) = (Hdfs::shared(), Ensemble::single("3.8.4"));
    let home = hdfs.home("repaired");
    let file = format!("{home}/{}", create_job_result(hdfs, &home));
    let client = Client::new(hdfs, "fs.permissions.umask-mode 077");
    let flink_conf = conf(&client.dir, &format!("hdfs://ns1{home}"));
    let (quorum, hadoop) = (zookeeper.quorum(), client.hadoop_conf());

    let mut repair = vec!["recovery", "repair", "--keep-finished", "--apply", "--yes"];
    repair.extend(["--conf", &flink_conf, "--hadoop-conf", hadoop]);
    repair.extend(["--quorum", &quorum]);
    let env = [("HADOOP_USER_NAME", SUPERUSER), ("XDG_STATE_HOME", hadoop)];
    run_with(&repair, &env).exits(0);

    let result = hdfs.dfs_as(OWNER, &["-cat", &file]);
    assert!(result.said.contains("\"result\""), "{result:?}");
}
