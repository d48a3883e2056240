//! Jobs that write the files of a table, with a client, a JobManager and a TaskManager in processes
//! of their own. fctl reports exactly those that fail (MA042).

use crate::classes::classes;
use crate::clients::config_name;
use crate::images::help_of;
use crate::jars::{cache, class_path, class_path_of};
use crate::needed_jars::HADOOP_CLIENT;
use crate::scratch;
use crate::useless_clusters::{JOB_MANAGER, TASK_MANAGER};
use crate::user_jars::loopback_options;
use std::fs::{self, File};
use std::net::{TcpListener, TcpStream};
use std::path::Path;
use std::process::{Child, Command, Stdio};
use std::time::{Duration, Instant};

/// Each process has this directory in its own working directory, as each container has its own disk.
const WAREHOUSE: &str = "/proc/self/cwd/lake";

const REGION: &str = "us-east-1";

const ORDERS: &str =
    "CREATE TABLE orders (id INT) WITH ('connector'='datagen', 'number-of-rows'='5')";
const FILL_LAKE: &str = "CREATE DATABASE lake.shop ; CREATE TABLE lake.shop.copies (id INT) ; \
                         INSERT INTO lake.shop.copies SELECT id FROM orders ; SELECT * FROM lake.shop.copies";

/// Flink 1 needs these for Kryo. Its images have them in `flink-scala`, which the cache lacks.
const SCALA: [&str; 2] = ["chill_2.12-0.7.6", "scala-library-2.12.7"];

/// Versions of Flink, each with one of Iceberg.
pub(crate) const ICEBERGS: [(&str, &str); 2] = [("1.18.1", "1.5.2"), ("2.1.3", "1.11.0")];

/// What a compose file says about its cluster.
#[derive(Clone, Copy, Debug, Default)]
struct Cluster<'a> {
    release: &'a str,
    jars: &'a [&'a str],
    /// `hadoop` and `presto`
    plugins: &'a [&'a str],
    /// What the TaskManager has instead of `AWS_REGION`.
    variable: Option<(&'a str, &'a str)>,
    shares_warehouse: bool,
}

struct Process(Child);

impl Process {
    fn start(command: &mut Command) -> Self {
        let child = command.stdout(Stdio::null()).stderr(Stdio::null()).spawn();
        Self(child.expect("the program starts"))
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        let _ = self.0.kill().and_then(|()| self.0.wait());
    }
}

fn free_port() -> u16 {
    let address = TcpListener::bind("127.0.0.1:0").and_then(|socket| socket.local_addr());
    address.expect("a port").port()
}

fn wait_for_port(port: u16) {
    let deadline = Instant::now() + Duration::from_secs(120);
    while TcpStream::connect(("127.0.0.1", port)).is_err() {
        assert!(Instant::now() < deadline, "nothing listens at {port}");
        std::thread::sleep(Duration::from_millis(100));
    }
}

/// A server with the bucket `flink`, and its URL.
fn start_s3(home: &Path) -> (Process, String) {
    fs::create_dir_all(home.join("s3/flink")).expect("a bucket");
    let port = free_port();
    let server = Process::start(
        Command::new(cache().join("s3s-fs/bin/s3s-fs"))
            .args(["--host", "127.0.0.1", "--port", &port.to_string()])
            .args(["--access-key", "wren", "--secret-key", "hush-hush"])
            .arg(home.join("s3")),
    );

    wait_for_port(port);
    (server, format!("http://127.0.0.1:{port}"))
}

impl Cluster<'_> {
    fn java(&self, home: &Path) -> Command {
        let mut paths = vec![
            classes().display().to_string(),
            class_path(self.release),
            class_path(&format!("{}/more", self.release)),
        ];
        let mut jars = [self.jars, &HADOOP_CLIENT].concat();
        if self.release.starts_with("1.") {
            jars.extend(SCALA);
        }
        paths.extend(jars.into_iter().map(|jar| class_path_of("jar", jar)));

        let packages = ["java.lang", "java.nio", "java.util", "sun.net.util"];
        let mut java = Command::new("java");
        java.args([
            "-XX:TieredStopAtLevel=1",
            "-Djava.io.tmpdir=.",
            "-cp",
            &paths.join(":"),
        ])
        .args(packages.map(|name| format!("--add-opens=java.base/{name}=ALL-UNNAMED")))
        .current_dir(home)
        .env_clear()
        .env("PATH", std::env::var_os("PATH").expect("PATH"))
        .env("FLINK_PLUGINS_DIR", home.join("plugins"))
        .env("AWS_ACCESS_KEY_ID", "wren")
        .env("AWS_SECRET_ACCESS_KEY", "hush-hush")
        .env("AWS_REGION", REGION)
        // Without a region, the library of AWS would call the metadata service of EC2.
        .env("AWS_EC2_METADATA_DISABLED", "true");
        java
    }

    /// Writes the configuration and the plugins.
    fn prepare(&self, home: &Path, rest_port: u16, endpoint: &str) {
        let options = loopback_options()
            .replace("rest.bind-port: 0", &format!("rest.bind-port: {rest_port}"))
            .replace(": 32m", ": 256m");
        let options = format!(
            "{options}s3.endpoint: {endpoint}\ns3.path.style.access: true\ns3.access-key: wren\ns3.secret-key: hush-hush\n\
             cluster.registration.error-delay: 200\n"
        );
        fs::write(home.join(config_name(self.release)), options).expect("a file");

        fs::create_dir(home.join("plugins")).expect("a directory");
        for plugin in self.plugins {
            let jars = cache().join(format!("flink-s3/{}-{plugin}", self.release));
            std::os::unix::fs::symlink(jars, home.join("plugins").join(plugin)).expect("a link");
        }
    }

    /// The answer of `Streams`. In the statements, `HOME` and `ENDPOINT` stand for a directory and an S3 server.
    fn run(&self, statements: &str) -> String {
        let (home, own_disk) = (scratch(), scratch());
        let (home, rest_port) = (home.path(), free_port());
        let (_s3, endpoint) = start_s3(home);
        self.prepare(home, rest_port, &endpoint);

        let [mut job_manager, mut task_manager] = [JOB_MANAGER, TASK_MANAGER].map(|class| {
            let mut java = self.java(home);
            java.args([&format!("org.apache.flink.{class}"), "--configDir"])
                .arg(home);
            java
        });
        task_manager.env_remove("AWS_REGION").envs(self.variable);
        if !self.shares_warehouse {
            task_manager.current_dir(own_disk.path());
        }
        let _cluster = [&mut job_manager, &mut task_manager].map(Process::start);
        wait_for_port(rest_port);

        let script = format!(
            "SET execution.target=remote ; SET rest.address=127.0.0.1 ; SET rest.port={rest_port} ; \
             SET execution.attached=true ; SET table.dml-sync=true ; SET pipeline.object-reuse=true ; {statements}"
        );
        let script = script
            .replace("HOME", &home.to_string_lossy())
            .replace("ENDPOINT", &endpoint);
        fs::write(home.join("statements"), script).expect("a file");
        let input = File::open(home.join("statements")).expect("a file");
        let output = self
            .java(home)
            .arg("Streams")
            .stdin(input)
            .output()
            .expect("java runs");
        String::from_utf8_lossy(&output.stdout).trim().to_owned()
    }

    fn is_reported(&self, statements: &str) -> bool {
        let release = self.release;
        let plugins = self
            .plugins
            .iter()
            .map(|name| format!("flink-s3-fs-{name}-{release}.jar"));
        let (name, value) = self.variable.unwrap_or(("TZ", "UTC"));
        let fields = format!(
            "image: 'flink:{release}', volumes: ['./job.sql:/job.sql', 'lake:{}'], \
             environment: [JOB_MANAGER_RPC_ADDRESS=boss, {name}={value}, ENABLE_BUILT_IN_PLUGINS={}]",
            if self.shares_warehouse {
                WAREHOUSE
            } else {
                "/other"
            },
            plugins.collect::<Vec<_>>().join(";"),
        );
        let services = format!(
            "services:\n  boss: {{command: jobmanager, {fields}}}\n  worker: {{command: taskmanager, {fields}}}\nvolumes: {{lake: }}\n"
        );

        let files = [
            ("compose.yaml", services),
            (".git", String::new()),
            ("job.sql", statements.replace(" ; ", ";\n")),
        ];
        help_of("MA042", &files, &[]).is_some()
    }

    /// `expected` is `row`, or a part of the message with which the job fails.
    fn compare(&self, statements: &str, expected: &str) {
        let statements = format!("{ORDERS} ; {statements}");
        let answer = self.run(&statements);
        let case = format!("{self:?}\n{statements}\n{answer}");

        assert!(answer.contains(expected), "{case}");
        assert_eq!(self.is_reported(&statements), answer != "row", "{case}");
    }
}

pub(crate) fn iceberg_jar(release: &str, version: &str) -> String {
    format!("iceberg-flink-runtime-{}-{version}", crate::minor(release))
}

#[test]
#[ignore = "needs the jars of Iceberg and Paimon: tests/run databases"]
fn a_local_warehouse_must_be_shared() {
    const ICEBERG: &str = "'iceberg', 'catalog-type'='hadoop'";

    let [old_iceberg, new_iceberg] = ICEBERGS.map(|(release, own)| iceberg_jar(release, own));
    for (release, jar, catalog, scheme, failure) in [
        (
            "1.17.2",
            "paimon-flink-1.17-0.7.0-incubating",
            "'paimon'",
            "file:",
            "schema-0 (No such file",
        ),
        (
            "1.20.5",
            "paimon-flink-1.20-1.3.1",
            "'paimon'",
            "",
            "Cannot get latest schema",
        ),
        (
            ICEBERGS[0].0,
            &old_iceberg,
            ICEBERG,
            "file://",
            "NoSuchTableException",
        ),
        (
            ICEBERGS[1].0,
            &new_iceberg,
            ICEBERG,
            "file:",
            "NoSuchTableException",
        ),
    ] {
        let statements = format!(
            "SET execution.runtime-mode=batch ; CREATE CATALOG lake WITH ('type'={catalog}, 'warehouse'='{scheme}{WAREHOUSE}') ; {FILL_LAKE}"
        );
        for (shares_warehouse, expected) in [(false, failure), (true, "row")] {
            let cluster = Cluster {
                release,
                jars: &[jar],
                shares_warehouse,
                ..Cluster::default()
            };
            cluster.compare(&statements, expected);
        }
    }
}

#[test]
#[ignore = "needs the jars of Iceberg and Paimon: tests/run databases"]
fn a_table_of_iceberg_needs_a_shared_warehouse_too() {
    let statements = format!(
        "SET execution.runtime-mode=batch ; CREATE TABLE copies (id INT) WITH ('connector'='iceberg', 'catalog-name'='lake', \
         'catalog-type'='hadoop', 'warehouse'='file:{WAREHOUSE}') ; INSERT INTO copies SELECT id FROM orders ; SELECT * FROM copies"
    );
    for (release, version) in ICEBERGS {
        for (shares_warehouse, expected) in [(false, "NoSuchTableException"), (true, "row")] {
            let jars = &[&*iceberg_jar(release, version)];
            Cluster {
                release,
                jars,
                shares_warehouse,
                ..Cluster::default()
            }
            .compare(&statements, expected);
        }
    }
}

#[test]
#[ignore = "needs the jars of Iceberg and Paimon: tests/run databases"]
fn iceberg_needs_a_region_for_any_s3_server() {
    for (release, version) in ICEBERGS {
        let (runtime, bundle) = (
            iceberg_jar(release, version),
            format!("iceberg-aws-bundle-{version}"),
        );
        for (option, variable, expected) in [
            ("s3.region", "AWS_DEFAULT_REGION", "Unable to load region"),
            ("s3.region", "AWS_REGION", "row"),
            ("client.region", "AWS_DEFAULT_REGION", "row"),
        ] {
            let cluster = Cluster {
                release,
                jars: &[&runtime, &bundle, "sqlite-jdbc-3.46.1.3"],
                variable: Some((variable, REGION)),
                ..Cluster::default()
            };
            let statements = format!(
                "SET execution.runtime-mode=batch ; CREATE CATALOG lake WITH ('type'='iceberg', \
                 'catalog-impl'='org.apache.iceberg.jdbc.JdbcCatalog', 'uri'='jdbc:sqlite:HOME/tables', 'warehouse'='s3://flink/lake', \
                 'io-impl'='org.apache.iceberg.aws.s3.S3FileIO', 's3.endpoint'='ENDPOINT', 's3.path-style-access'='true', \
                 '{option}'='{REGION}') ; {FILL_LAKE}"
            );
            cluster.compare(&statements, expected);
        }
    }
}

#[test]
#[ignore = "needs Flink's plugins for S3: tests/run databases"]
fn the_plugin_of_presto_writes_no_stream() {
    for release in ["1.17.2", "2.3.0"] {
        for (plugins, scheme, expected) in [
            (
                &["presto"][..],
                "s3",
                "does not support recoverable writers",
            ),
            (&["presto"], "s3a", "UnsupportedFileSystem"),
            (&["presto", "hadoop"], "s3a", "row"),
        ] {
            let statements = format!(
                "CREATE TABLE copies (id INT) WITH ('connector'='filesystem', 'path'='{scheme}://flink/copies', 'format'='json') ; \
                 INSERT INTO copies SELECT id FROM orders ; SELECT * FROM orders"
            );
            Cluster {
                release,
                plugins,
                ..Cluster::default()
            }
            .compare(&statements, expected);
        }
    }
}
