//! `leader status --watch` runs for longer than a Kerberos ticket is valid.

use super::kdc::{Kdc, REALM, path_text};
use super::servers::{self, Realm};
use super::table::cluster_at;
use crate::faults::recorded;
use crate::load::{Loaded, load, runtime};
use crate::machine::{Dir, port, wait};
use crate::proxy::Proxy;
use crate::watch::Watch;
use serde_json::Value;
use std::time::Duration;
use zookeeper_client::{Acl, AuthId, Permission};

/// Lets only Flink's principal read the znodes of a recorded cluster.
fn restrict_to_flink(loaded: &Loaded, snapshot: &str) {
    let acl = [Acl::new(
        Permission::ALL,
        AuthId::new("sasl", "flink@FCTL.TEST"),
    )];
    let runtime = runtime();
    for line in snapshot.lines() {
        let record: Value = serde_json::from_str(line).expect("JSON");
        if let Some(path) = record["znode"].as_str() {
            runtime
                .block_on(loaded.clients[0].set_acl(path, &acl, None))
                .expect("an ACL");
        }
    }
}

#[test]
#[ignore = "needs ZooKeeper and a KDC: tests/run secure"]
fn every_reconnect_of_a_watch_has_a_valid_ticket() {
    // By default, a ticket is accepted for five minutes after its end.
    let realm = Realm::of(Kdc::start_with(REALM, &["clockskew = 2"]));
    realm.kdc.limit_ticket_life("flink", "10s");
    let zookeeper = servers::start(&[&realm.kerberos_lines("zookeeper/localhost")]);
    let zookeeper_port = zookeeper.servers[0].port;
    let snapshot = recorded("1.19-1.20");
    let loaded = load(&snapshot, zookeeper_port, servers::VERSION);
    restrict_to_flink(&loaded, &snapshot);

    let proxy = Proxy::start(
        &format!("127.0.0.1:{}", port()),
        zookeeper_port,
        Duration::ZERO,
    );
    let conf = Dir::new("conf");
    let config = cluster_at(proxy.port).kerberos(&realm).creator_acl();
    std::fs::write(conf.path().join("flink-conf.yaml"), config.text("1.20.5")).expect("a file");
    // No JobManager listens on the recorded addresses.
    let watch = Watch::start(&["--conf", path_text(conf.path()), "--no-rest"]);

    // This ticket is newer than fctl's first one, and lasts longer than that plus the skew.
    realm.kdc.limit_ticket_life("stranger", "13s");
    let later_ticket = realm
        .kdc
        .kinit("later.ticket", &realm.flink_keytab, "stranger");
    wait(
        "the end of the first ticket",
        Duration::from_secs(60),
        || {
            let valid = realm
                .kdc
                .command("klist")
                .arg("-s")
                .arg(&later_ticket)
                .status();
            (!valid.expect("klist runs").success()).then_some(())
        },
    );

    proxy.silence(true);
    watch.until("disconnected");
    proxy.silence(false);
    watch.until("reconnected");

    // fctl sees this only if it may read the znodes on its new connection.
    assert!(!watch.events().contains(&"leader-lost".to_owned()));
    drop(loaded);
    watch.until("leader-lost");
    watch.interrupt();
}
