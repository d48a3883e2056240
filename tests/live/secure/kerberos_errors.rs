//! What fctl says if a Kerberos login to ZooKeeper fails, and which unusual setups work.

use super::flink_config::{FlinkConfig, KEYTAB, KRB5_CONF, PRINCIPAL, QUORUM};
use super::kdc::{Kdc, path_text};
use super::servers::{self, REQUIRE_SASL, Realm, ZOOKEEPER_PASSWORD};
use super::table::{Table, cluster_at};
use crate::machine::{port, wait};
use crate::zk::Ensemble;
use std::fs::Permissions;
use std::net::{TcpListener, UdpSocket};
use std::os::unix::fs::PermissionsExt as _;
use std::process::Command;
use std::time::Duration;

/// A server that requires Kerberos, and a configuration with which the login works.
struct Kerberized {
    zookeeper: Ensemble,
    realm: Realm,
    config: FlinkConfig,
}

impl Kerberized {
    fn start(server_principal: &str) -> Self {
        let realm = Realm::start();
        let zookeeper = servers::start(&[&realm.kerberos_lines(server_principal), REQUIRE_SASL]);
        let config = cluster_at(zookeeper.servers[0].port).kerberos(&realm);
        Self {
            zookeeper,
            realm,
            config,
        }
    }

    /// The configuration with a `krb5.conf` that names KDCs on these ports.
    fn with_kdcs(&self, ports: &[u16]) -> FlinkConfig {
        let file = self
            .realm
            .kdc
            .write_krb5_conf("changed-krb5.conf", ports, &[]);
        self.config.property(KRB5_CONF, path_text(&file))
    }
}

#[test]
#[ignore = "needs ZooKeeper and a KDC: tests/run secure"]
fn every_fault_of_a_keytab() {
    let Kerberized {
        realm: _realm,
        config,
        zookeeper: _zookeeper,
    } = Kerberized::start("zookeeper/localhost");
    let mut table = Table::for_zookeeper("keytabs");
    let with_keytab = |file: &std::path::Path| config.option(KEYTAB, path_text(file));

    table.row("Flink's keytab", &config).works();
    table
        .row(
            "a principal without its realm",
            &config.option(PRINCIPAL, "flink"),
        )
        .works();
    let missing = with_keytab(&table.file("missing.keytab"));
    table
        .row("the keytab is missing", &missing)
        .fails(&["missing.keytab"]);
    let file = table.file("text.keytab");
    std::fs::write(&file, ZOOKEEPER_PASSWORD).expect("a file");
    table
        .row("the file is not a keytab", &with_keytab(&file))
        .fails(&["text.keytab"]);
    let unknown = config.option(PRINCIPAL, "etl@FCTL.TEST");
    table
        .row("the keytab lacks the principal", &unknown)
        .fails(&["etl@FCTL.TEST", "flink.keytab"]);
    table
        .row("a keytab without a principal", &config.without(PRINCIPAL))
        .fails(&["flink@FCTL.TEST", "--principal"]);

    let other_kdc = Kdc::start_with("OTHER.TEST", &[]);
    let other_realm = with_keytab(&other_kdc.new_keytab("other.keytab", &["flink"]));
    table
        .row("a keytab for another realm", &other_realm)
        .fails(&["OTHER.TEST"]);
    let other_principal = other_realm.option(PRINCIPAL, "flink@OTHER.TEST");
    table
        .row("a realm that krb5.conf does not have", &other_principal)
        .fails(&["OTHER.TEST", "krb5.conf"]);

    table.finish();
}

#[test]
#[ignore = "needs ZooKeeper and a KDC: tests/run secure"]
fn every_change_of_the_principal() {
    let Kerberized {
        realm,
        config,
        zookeeper: _zookeeper,
    } = Kerberized::start("zookeeper/localhost");
    let mut table = Table::for_zookeeper("changed-principals");

    realm.kdc.run("kadmin.local", &["cpw", "-randkey", "flink"]);
    table
        .row("the password has changed since the export", &config)
        .fails(&["flink@FCTL.TEST", "export"]);
    realm
        .kdc
        .run("kadmin.local", &["modprinc", "+requires_preauth", "flink"]);
    table
        .row("the same with pre-authentication", &config)
        .fails(&["flink@FCTL.TEST", "export"]);
    realm
        .kdc
        .run("kadmin.local", &["modprinc", "-allow_tix", "flink"]);
    table
        .row("the principal is locked", &config)
        .fails(&["flink@FCTL.TEST", "locked"]);
    realm
        .kdc
        .run("kadmin.local", &["delprinc", "-force", "flink"]);
    table
        .row("the principal was deleted", &config)
        .fails(&["flink@FCTL.TEST"]);

    table.finish();
}

#[test]
#[ignore = "needs ZooKeeper and a KDC: tests/run secure"]
fn every_other_identity_than_that_of_flink() {
    let Kerberized {
        realm,
        config,
        zookeeper: _zookeeper,
    } = Kerberized::start("zookeeper/localhost");
    let mut table = Table::for_zookeeper("identities");
    let own_keytab = realm.kdc.new_keytab("admin.keytab", &["admin"]);
    let own_ticket = realm.kdc.kinit("admin.ticket", &own_keytab, "admin");
    let (own_keytab, own_ticket) = (path_text(&own_keytab), path_text(&own_ticket));

    std::fs::set_permissions(&realm.flink_keytab, Permissions::from_mode(0o000)).expect("chmod");
    table
        .row(
            "Flink's keytab is not readable; a ticket is not used unasked",
            &config,
        )
        .env("KRB5CCNAME", own_ticket)
        .fails(&["flink.keytab", "--keytab", "--ticket-cache"]);
    table
        .row("the user's own keytab", &config)
        .args(&["--keytab", own_keytab, "--principal", "admin"])
        .works();
    table
        .row("the user's own keytab lacks the principal", &config)
        .args(&["--keytab", own_keytab, "--principal", "root"])
        .fails(&["admin.keytab", "root"]);
    table
        .row("the user's own ticket", &config)
        .env("KRB5CCNAME", own_ticket)
        .args(&["--ticket-cache"])
        .works();
    table
        .row("the user has no ticket", &config)
        .args(&["--ticket-cache"])
        .fails(&["kinit"]);

    let module = format!(
        "com.sun.security.auth.module.Krb5LoginModule required useKeyTab=true keyTab=\"{own_keytab}\" principal=\"admin@FCTL.TEST\""
    );
    let no_login = config.without("security.kerberos");
    let jaas = no_login.jaas(&table.file("jaas.conf"), &module);
    table.row("a keytab in a JAAS file", &jaas).works();
    table
        .row("Flink got its keytab on the command line", &no_login)
        .fails(&["-D"]);
    table
        .row("the same options for fctl", &no_login)
        .args(&[
            "-D",
            &format!("{KEYTAB}={own_keytab}"),
            "-D",
            &format!("{PRINCIPAL}=admin"),
        ])
        .args(&["-D", "security.kerberos.login.contexts=Client"])
        .works();

    table.finish();
}

#[test]
#[ignore = "needs ZooKeeper and a KDC: tests/run secure"]
fn every_fault_of_a_ticket_or_a_clock() {
    let Kerberized {
        realm,
        config,
        zookeeper: _zookeeper,
    } = Kerberized::start("zookeeper/localhost");
    let mut table = Table::for_zookeeper("tickets");
    let by_ticket = config.ticket_cache(&realm);
    let kinit = |name: &str| {
        let file = realm.kdc.kinit(name, &realm.flink_keytab, "flink");
        path_text(&file).to_owned()
    };

    table
        .row("a ticket", &by_ticket)
        .env("KRB5CCNAME", &kinit("ticket"))
        .works();
    table.row("no ticket", &by_ticket).fails(&["kinit"]);
    for (title, offset) in [
        ("the clock is ten minutes ahead", "+10m"),
        ("the clock is ten minutes behind", "-10m"),
    ] {
        table
            .row(title, &by_ticket)
            .env("KRB5CCNAME", &kinit("ticket"))
            .clock_offset(offset)
            .fails(&["clock"]);
    }
    // MIT Kerberos takes the time from the KDC's answer to a login.
    table
        .row("the clock is ten minutes ahead, with a keytab", &config)
        .clock_offset("+10m")
        .works();

    let contexts = "security.kerberos.login.contexts";
    table
        .row(
            "the contexts lack Client",
            &config.option(contexts, "KafkaClient"),
        )
        .fails(&[contexts]);
    let renamed = config
        .option(contexts, "KafkaClient,Zk")
        .option("zookeeper.sasl.login-context-name", "Zk");
    table.row("a context with another name", &renamed).works();
    let disabled = config.option("zookeeper.sasl.disable", "true");
    table
        .row("SASL is turned off", &disabled)
        .fails(&["zookeeper.sasl.disable"]);

    realm.kdc.limit_ticket_life("flink", "2s");
    let expired = kinit("expired.ticket");
    wait("the end of the ticket", Duration::from_secs(30), || {
        let valid = realm.kdc.command("klist").args(["-s", &expired]).status();
        (!valid.expect("klist runs").success()).then_some(())
    });
    table
        .row("the ticket has expired", &by_ticket)
        .env("KRB5CCNAME", &expired)
        .fails(&["expired", "kinit"]);

    table.finish();
}

#[test]
#[ignore = "needs ZooKeeper and a KDC: tests/run secure"]
fn every_fault_of_a_kdc() {
    let cluster = Kerberized::start("zookeeper/localhost");
    let mut table = Table::for_zookeeper("kdcs");
    let (kdc_port, closed_port, silent_port) = (cluster.realm.kdc.port, port(), port());
    // The kernel accepts connections to this port, and nothing reads from them.
    let _silent = TcpListener::bind(("127.0.0.1", silent_port)).expect("a port");
    let limit = Duration::from_secs(45);

    table
        .row("the KDC is down", &cluster.with_kdcs(&[closed_port]))
        .fails(&[&closed_port.to_string()]);
    table
        .row(
            "the KDC does not respond",
            &cluster.with_kdcs(&[silent_port]),
        )
        .limit(limit)
        .fails(&[&silent_port.to_string()]);
    table
        .row(
            "the first of two KDCs is down",
            &cluster.with_kdcs(&[closed_port, kdc_port]),
        )
        .works();
    table
        .row(
            "the first of two KDCs does not respond",
            &cluster.with_kdcs(&[silent_port, kdc_port]),
        )
        .limit(limit)
        .works();
    // Unlike `leader status`, this command has a deadline for all of its steps.
    table.use_command(&["status"]);
    table
        .row(
            "the same with fctl status and more time",
            &cluster.with_kdcs(&[silent_port, kdc_port]),
        )
        .args(&["--timeout", "30s", "--deadline", "60s"])
        .limit(Duration::from_secs(70))
        .works();
    let _silent_udp = UdpSocket::bind(("127.0.0.1", silent_port)).expect("a port");
    let udp = ["udp_preference_limit = 4096"];
    let file = cluster
        .realm
        .kdc
        .write_krb5_conf("udp-krb5.conf", &[silent_port, kdc_port], &udp);
    let over_udp = cluster.config.property(KRB5_CONF, path_text(&file));
    table
        .row("the same over UDP, with the default time", &over_udp)
        .limit(limit)
        .works();

    table.finish();
}

#[test]
#[ignore = "needs ZooKeeper and a KDC: tests/run secure"]
fn every_place_of_krb5_conf() {
    let cluster = Kerberized::start("zookeeper/localhost");
    let mut table = Table::for_zookeeper("krb5-conf");
    let krb5_conf = cluster.realm.kdc.krb5_conf();
    let unnamed = cluster.config.without(KRB5_CONF);

    let wrong = cluster.with_kdcs(&[port()]);
    table
        .row("the variable comes first", &wrong)
        .env("KRB5_CONFIG", path_text(&krb5_conf))
        .works();
    let by_option = wrong.option("security.kerberos.krb5-conf.path", path_text(&krb5_conf));
    table
        .row("Flink's option comes before the property", &by_option)
        .works();
    table.row("beside the keytab", &unnamed).works();

    let keytab = table.file("flink.keytab");
    std::fs::copy(&cluster.realm.flink_keytab, &keytab).expect("a copy");
    let alone = unnamed.option(KEYTAB, path_text(&keytab));
    let content = std::fs::read_to_string(&krb5_conf).expect("a file");
    table
        .row("the system's file", &alone)
        .system_file("/etc/krb5.conf", &content)
        .works();
    table
        .row("the system's file lacks the realm", &alone)
        .fails(&["/etc/krb5.conf", "FCTL.TEST"]);

    let file = table.file("broken-krb5.conf");
    let named = alone.property(KRB5_CONF, path_text(&file));
    table
        .row("the named file is missing", &named)
        .fails(&["broken-krb5.conf"]);
    std::fs::write(&file, "[libdefaults\n").expect("a file");
    table
        .row("the named file has a syntax error", &named)
        .fails(&["broken-krb5.conf"]);

    table.finish();
}

#[test]
#[ignore = "needs ZooKeeper and a KDC: tests/run secure"]
fn every_name_of_the_server_principal() {
    let Kerberized {
        realm,
        config,
        zookeeper,
    } = Kerberized::start("zookeeper/localhost");
    let mut table = Table::for_zookeeper("server-principals");
    let zookeeper_port = zookeeper.servers[0].port;
    let property = "zookeeper.server.principal";

    let by_address = config.option(QUORUM, &zookeeper.quorum());
    table
        .row("an address with a reverse name", &by_address)
        .works();
    table
        .row("an address without a reverse name", &by_address)
        .system_file("/etc/hosts", "")
        .fails(&["zookeeper/127.0.0.1", property]);
    let named = by_address.property(property, "zookeeper/localhost");
    table
        .row("the same with the name of the principal", &named)
        .system_file("/etc/hosts", "")
        .works();
    let with_realm = config.property(property, "zookeeper/localhost@FCTL.TEST");
    table
        .row("the name of the principal with its realm", &with_realm)
        .works();

    let hosts = "127.0.0.1 localhost zk-alias\n";
    let by_alias = config.option(QUORUM, &format!("zk-alias:{zookeeper_port}"));
    table
        .row("an alias of the host", &by_alias)
        .system_file("/etc/hosts", hosts)
        .works();
    let literal = by_alias.property("zookeeper.sasl.client.canonicalize.hostname", "false");
    table
        .row("an alias that must not be resolved", &literal)
        .system_file("/etc/hosts", hosts)
        .fails(&["zookeeper/zk-alias"]);

    let service = config.option("zookeeper.sasl.service-name", "zk");
    table
        .row("the KDC does not know the service", &service)
        .fails(&["zk/localhost"]);
    realm.kdc.add_principal("zk/localhost");
    table
        .row("the server has another principal", &service)
        .fails(&["zk/localhost"]);
    realm
        .kdc
        .run("kadmin.local", &["cpw", "-randkey", "zookeeper/localhost"]);
    table
        .row("the server has an old key", &config)
        .fails(&["zookeeper/localhost"]);

    let mrs = Kerberized::start("zookeeper/hadoop.fctl.test");
    table.row("the principal of MRS", &mrs.config).works();
    let named = mrs.config.property(property, "zookeeper/hadoop.fctl.test");
    table.row("the principal of MRS, named", &named).works();

    table.finish();
}

#[test]
#[ignore = "needs ZooKeeper and a KDC: tests/run secure"]
fn every_login_without_libgssapi() {
    let cluster = Kerberized::start("zookeeper/localhost");
    let mut table = Table::for_zookeeper("no-libgssapi");
    let library = gssapi_library();

    table
        .row("Kerberos", &cluster.config)
        .system_file(&library, "")
        .fails(&["libgssapi_krb5"]);

    let jaas_file = table.file("jaas.conf");
    let lines = servers::digest_md5_lines(cluster.realm.kdc.dir());
    let zookeeper = servers::start(&[&lines, REQUIRE_SASL]);
    let config =
        cluster_at(zookeeper.servers[0].port).digest_md5(&jaas_file, "flink", ZOOKEEPER_PASSWORD);
    table
        .row("DIGEST-MD5", &config)
        .system_file(&library, "")
        .works();

    table.finish();
}

/// The file that the dynamic linker loads for `libgssapi_krb5.so.2`.
fn gssapi_library() -> String {
    let output = Command::new("/sbin/ldconfig").arg("-p").output();
    let listing = String::from_utf8(output.expect("ldconfig runs").stdout).expect("UTF-8");
    let line = listing
        .lines()
        .find(|line| line.contains("libgssapi_krb5.so.2 "));
    let (_, path) = line
        .and_then(|line| line.split_once("=> "))
        .expect("libgssapi is installed");
    path.to_owned()
}
