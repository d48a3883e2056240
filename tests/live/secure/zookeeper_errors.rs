//! What fctl says if ZooKeeper refuses a password, or the access to a znode.

use super::certificates::{CA, SERVER, StoreType};
use super::kdc::path_text;
use super::secrets::{WRONG_PASSWORD, digest_hash};
use super::servers::{self, ClientAuth, Realm, ZOOKEEPER_PASSWORD};
use super::servers::{REQUIRE_DIGEST, REQUIRE_SASL, REQUIRE_SASL_SESSION};
use super::table::{Table, cluster_at};
use crate::fctl;
use crate::load::{close, connect, runtime};
use crate::machine::{Dir, port};
use crate::zk::Ensemble;
use std::io::{Read as _, Write as _};
use std::net::TcpListener;
use zookeeper_client::{Acl, Acls, AuthId, CreateMode, Permission};

/// Creates `/flink` for one identity alone, as Flink does with `client.acl: creator`.
fn create_private_root(zookeeper: &Ensemble, scheme: &str, id: &str) {
    runtime().block_on(async {
        let client = connect(zookeeper.servers[0].port, servers::VERSION).await;
        let open = CreateMode::Persistent.with_acls(Acls::anyone_all());
        client.mkdir("/flink/orders", &open).await.expect("znodes");

        let acl = [Acl::new(Permission::ALL, AuthId::new(scheme, id))];
        for path in ["/flink/orders", "/flink"] {
            client.set_acl(path, &acl, None).await.expect("an ACL");
        }
        close(client).await;
    });
}

#[test]
#[ignore = "needs ZooKeeper: tests/run secure"]
fn every_fault_of_a_password() {
    let mut table = Table::for_zookeeper("passwords");
    let (dir, jaas_file) = (Dir::new("jaas"), table.file("jaas.conf"));
    let digest_md5 = servers::digest_md5_lines(dir.path());

    let zookeeper = servers::start(&[&digest_md5, REQUIRE_SASL]);
    let anonymous = cluster_at(zookeeper.servers[0].port);
    let login = |user, password| anonymous.digest_md5(&jaas_file, user, password);
    table
        .row("DIGEST-MD5", &login("flink", ZOOKEEPER_PASSWORD))
        .works();
    table
        .row("a wrong password", &login("flink", WRONG_PASSWORD))
        .fails(&["flink", "jaas.conf"]);
    let config = login("etl", WRONG_PASSWORD);
    table
        .row("an unknown user", &config)
        .fails(&["etl", "jaas.conf"]);
    let unclosed =
        format!("Client {{\n  a.DigestLoginModule required password=\"{ZOOKEEPER_PASSWORD};\n");
    std::fs::write(&jaas_file, unclosed).expect("a file");
    table
        .row("the JAAS file has a syntax error", &config)
        .fails(&["jaas.conf"]);
    std::fs::write(
        &jaas_file,
        "KafkaClient {\n  a.PlainLoginModule required;\n};\n",
    )
    .expect("a file");
    table
        .row("the JAAS file has no section Client", &config)
        .fails(&["jaas.conf", "Client"]);
    std::fs::remove_file(&jaas_file).expect("a file");
    table
        .row("the JAAS file is missing", &config)
        .fails(&["jaas.conf"]);
    table
        .row("no login, and enforce.auth.enabled", &anonymous)
        .fails(&["log"]);

    let zookeeper = servers::start(&[&digest_md5, REQUIRE_SASL_SESSION]);
    let anonymous = cluster_at(zookeeper.servers[0].port);
    table
        .row("no login, and sessionRequireClientSASLAuth", &anonymous)
        .fails(&["log"]);

    let zookeeper = servers::start(&[REQUIRE_DIGEST]);
    let anonymous = cluster_at(zookeeper.servers[0].port);
    table
        .row("addauth digest", &anonymous.auth_digest(ZOOKEEPER_PASSWORD))
        .works();
    table
        .row("no addauth digest", &anonymous)
        .fails(&["client.authorization"]);

    table.finish();
}

#[test]
#[ignore = "needs ZooKeeper and a KDC: tests/run secure"]
fn every_user_without_rights_on_the_znodes() {
    let mut table = Table::for_zookeeper("rights");

    let zookeeper = servers::start(&[]);
    create_private_root(&zookeeper, "digest", &format!("flink:{}", digest_hash()));
    let anonymous = cluster_at(zookeeper.servers[0].port).creator_acl();
    table
        .row(
            "addauth digest with a wrong password",
            &anonymous.auth_digest(WRONG_PASSWORD),
        )
        .fails(&["/flink", "client.authorization"]);

    let realm = Realm::start();
    let zookeeper = servers::start(&[&realm.kerberos_lines("zookeeper/localhost")]);
    create_private_root(&zookeeper, "sasl", "etl@FCTL.TEST");
    let anonymous = cluster_at(zookeeper.servers[0].port).creator_acl();
    let config = anonymous.kerberos(&realm);
    table
        .row("no login, and the server does not require one", &anonymous)
        .fails(&["/flink", "--keytab"]);
    table
        .row("another Flink user has created the root", &config)
        .fails(&["flink@FCTL.TEST", "high-availability.zookeeper.path.root"]);
    table
        .row("another principal than Flink's", &config)
        .args(&[
            "--keytab",
            path_text(&realm.flink_keytab),
            "--principal",
            "stranger",
        ])
        .fails(&["stranger", "flink@FCTL.TEST"]);

    table.finish();
}

#[test]
#[ignore = "needs ZooKeeper and a KDC: tests/run secure"]
fn every_server_that_offers_another_login() {
    let mut table = Table::for_zookeeper("other-servers");
    let (realm, jaas_file) = (Realm::start(), table.file("jaas.conf"));

    let zookeeper = servers::start(&[&realm.kerberos_lines("zookeeper/localhost"), REQUIRE_SASL]);
    let config =
        cluster_at(zookeeper.servers[0].port).digest_md5(&jaas_file, "flink", ZOOKEEPER_PASSWORD);
    table
        .row("DIGEST-MD5 to a server with Kerberos", &config)
        .fails(&["DIGEST-MD5"]);

    let zookeeper = servers::start(&[&servers::digest_md5_lines(realm.kdc.dir()), REQUIRE_SASL]);
    let config = cluster_at(zookeeper.servers[0].port).kerberos(&realm);
    table
        .row("Kerberos to a server with DIGEST-MD5", &config)
        .fails(&["flink@FCTL.TEST"]);

    let zookeeper = servers::start(&[]);
    let config = cluster_at(zookeeper.servers[0].port).kerberos(&realm);
    table
        .row("Kerberos to a server without SASL", &config)
        .works();

    let config = cluster_at(start_web_server()).kerberos(&realm);
    table
        .row("not a ZooKeeper server", &config)
        .fails(&["ZooKeeper"]);

    table.finish();
}

#[test]
#[ignore = "needs ZooKeeper and a KDC: tests/run secure"]
fn every_one_of_many_logins_over_tls() {
    // A TLS port can answer a SASL request before the request that opens the session. A client
    // that sends both at once fails now and then.
    let realm = Realm::start();
    let tls = servers::tls_lines(SERVER, ClientAuth::None);
    let zookeeper = servers::start(&[
        &realm.kerberos_lines("zookeeper/localhost"),
        &tls,
        REQUIRE_SASL,
    ]);
    let config = cluster_at(zookeeper.servers[0].port)
        .kerberos(&realm)
        .zookeeper_tls(CA, StoreType::Pem);
    let conf = Dir::new("conf");
    std::fs::write(conf.path().join("flink-conf.yaml"), config.text("1.20.5")).expect("a file");

    for attempt in 1..=100 {
        let run = fctl::run(&["leader", "status", "--conf", path_text(conf.path())]);
        assert!(
            run.stdout.contains("no cluster at /flink/orders"),
            "login {attempt}: {run:#?}"
        );
    }
}

/// Starts a server that answers every request with an HTTP error, and returns its port.
fn start_web_server() -> u16 {
    let port = port();
    let listener = TcpListener::bind(("127.0.0.1", port)).expect("a port");
    std::thread::spawn(move || {
        for mut client in listener.incoming().flatten() {
            let _ = client.read(&mut [0; 1024]);
            let _ = client.write_all(b"HTTP/1.1 400 Bad Request\r\n\r\n");
        }
    });
    port
}
