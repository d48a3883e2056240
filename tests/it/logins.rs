//! Logins that fail before a server is asked, and hostile login files. `tests/live/secure` has real servers.

use crate::fake::{Member, Tree};
use crate::support::{Fctl, Run, fctl, root};
use std::os::unix::fs::{MetadataExt as _, chown};
use tempfile::TempDir;

const SECRET: &str = "hunter2-s3cret";
const KEYTAB: &str = "security.kerberos.login.keytab: login\n\
                      security.kerberos.login.principal: flink\n\
                      security.kerberos.login.contexts: Client\n";
const JAAS: &str = "env.java.opts: -Djava.security.auth.login.config=login\n";
const TLS: &str = "env.java.opts: -Dzookeeper.client.secure=true -Dzookeeper.clientCnxnSocket=x.ClientCnxnSocketNetty \
                   -Dzookeeper.ssl.trustStore.location=login -Dzookeeper.ssl.trustStore.password=hunter2-s3cret\n";

/// A cluster that everybody may read, although its configuration has a login.
struct OpenCluster {
    server: Member,
    dir: TempDir,
}

impl OpenCluster {
    /// `login` is the content of the file that the options name.
    fn new(options: &str, login: &[u8]) -> Self {
        let server = Member::serving(Tree::recorded("1.19-1.20")).start();
        let dir = tempfile::tempdir().expect("a directory");
        let text = format!(
            "high-availability.type: zookeeper\nhigh-availability.cluster-id: /orders\n\
             high-availability.zookeeper.quorum: {}\n{options}",
            server.address()
        );
        std::fs::write(dir.path().join("flink-conf.yaml"), text).expect("a file");
        std::fs::write(dir.path().join("login"), login).expect("a file");
        Self { server, dir }
    }

    fn leader_status(&self, args: &[&str]) -> Fctl {
        let command = ["leader", "status", "--no-rest", "--fail-on", "never", "-v"];
        fctl([&command, args].concat()).dir(self.dir.path())
    }
}

fn assert_hides_secret(run: &Run) {
    let output = format!("{}{}", run.stdout, run.stderr);
    assert!(
        !output.contains("hunter2") && !output.contains("s3cret"),
        "{output}"
    );
}

#[test]
fn an_open_cluster_is_read_without_flinks_keytab() {
    let cluster = OpenCluster::new(KEYTAB, b"");
    std::fs::remove_file(cluster.dir.path().join("login")).expect("it exists");

    let run = cluster.leader_status(&[]).run().exits(0);
    let note =
        "note: fctl is not logged in to ZooKeeper: cannot read the keytab login: no such file";
    assert!(run.stderr.starts_with(note), "{run:#?}");
}

#[test]
fn a_login_that_the_user_has_chosen_must_work() {
    let cluster = OpenCluster::new("", b"text");
    let run = cluster.leader_status(&["--keytab", "login"]).run().exits(3);
    assert!(run.stderr.contains("login is not a keytab"), "{run:#?}");

    let run = cluster
        .leader_status(&["--principal", "ops"])
        .run()
        .exits(3);
    assert!(
        run.stderr.contains("--principal needs a keytab"),
        "{run:#?}"
    );
}

#[test]
fn a_plain_port_can_be_named_although_flink_uses_tls() {
    let cluster = OpenCluster::new(TLS, b"");
    cluster.leader_status(&[]).run().exits(3);

    let quorum = cluster.server.address();
    cluster.leader_status(&["--quorum", &quorum]).run().exits(0);
}

#[test]
fn status_is_not_ok_without_zookeeper() {
    let storage = tempfile::tempdir().expect("a directory");
    let directory = storage.path().display();
    let options = format!("{TLS}high-availability.storageDir: file://{directory}\n");
    let cluster = OpenCluster::new(&options, b"");

    let run = fctl(["status"]).dir(cluster.dir.path()).run().exits(3);
    assert!(run.stdout.is_empty(), "{run:#?}");
    assert!(
        run.stderr.contains("cannot use the trust store"),
        "{run:#?}"
    );
}

#[test]
fn no_message_repeats_a_file_with_secrets() {
    let store = |name: &str| std::fs::read(root().join("fixtures/logins").join(name));
    let mut files = vec![
        store("client.jks").expect("a fixture"),
        store("client.p12").expect("a fixture"),
        [b"\x05\x02\x7f\xff\xff\xff", SECRET.as_bytes()].concat(),
        [
            b"\xfe\xed\xfe\xed\0\0\0\x02\xff\xff\xff\xff",
            SECRET.as_bytes(),
            &[0; 20],
        ]
        .concat(),
        vec![b'{'; 1 << 20],
    ];
    let texts = [
        "§",
        "Client { a.DigestLoginModule required password=§§ § };",
        "Client { a.DigestLoginModule required password=\"§\n };",
        "Client { a.DigestLoginModule required §; };",
        "Client { /* §",
        "-----BEGIN PRIVATE KEY-----\n§\n-----END PRIVATE KEY-----\n",
        "-----BEGIN CERTIFICATE-----\n§",
    ];
    files.extend(texts.map(|text| text.replace('§', SECRET).into_bytes()));

    for file in &files {
        for (options, code) in [(KEYTAB, 0), (JAAS, 0), (TLS, 3)] {
            let cluster = OpenCluster::new(options, file);
            let run = cluster.leader_status(&[]).run().exits(code);
            assert!(run.stderr.contains("login"), "{run:#?}");
            assert_hides_secret(&run);
        }
    }
}

#[test]
fn a_password_of_the_environment_is_not_shown() {
    let store = std::fs::read(root().join("fixtures/logins/client.p12")).expect("a fixture");
    let cluster = OpenCluster::new(TLS, &store);
    let command = cluster.leader_status(&[]);

    let run = command
        .env("FCTL_TRUSTSTORE_PASSWORD", SECRET)
        .run()
        .exits(3);
    assert!(
        run.stderr.contains("correct $FCTL_TRUSTSTORE_PASSWORD"),
        "{run:#?}"
    );
    assert_hides_secret(&run);
}

/// A `krb5.conf` can load a library into fctl.
#[test]
fn the_logins_of_a_stranger_are_used_only_if_the_file_is_named() {
    let cluster = OpenCluster::new(KEYTAB, b"text");
    let conf = cluster.dir.path().join("flink-conf.yaml");
    // Only root can give a file away.
    if std::fs::metadata(&conf).expect("a file").uid() != 0 {
        return;
    }
    chown(&conf, Some(4321), None).expect("an owner");

    let found = cluster.leader_status(&[]).run().exits(0);
    assert!(
        found
            .stderr
            .starts_with("note: fctl does not use the logins of"),
        "{found:#?}"
    );
    let named = cluster.leader_status(&["--conf", "."]).run().exits(0);
    assert!(named.stderr.contains("is not a keytab"), "{named:#?}");
}
