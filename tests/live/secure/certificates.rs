//! Two certificate authorities and their certificates, as PEM, PKCS#12 and JKS files.
//!
//! A file is made when a test first asks for it, and all tests of a run share it.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::{LazyLock, Mutex, PoisonError};

/// The password of every store, and of the key in it.
pub(crate) const STORE_PASSWORD: &str = "st0re-Pw-7391";

/// The file format of a key store or a trust store.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum StoreType {
    /// Has no password. A key store has the key, and then the chain of certificates.
    Pem,
    Pkcs12,
    Jks,
}

impl StoreType {
    /// The name in the options of Java programs.
    pub(crate) fn java_name(self) -> &'static str {
        match self {
            Self::Pem => "PEM",
            Self::Pkcs12 => "PKCS12",
            Self::Jks => "JKS",
        }
    }

    fn extension(self) -> &'static str {
        match self {
            Self::Pem => "pem",
            Self::Pkcs12 => "p12",
            Self::Jks => "jks",
        }
    }
}

/// A certificate authority.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Authority(&'static str);

/// Signs the certificates of the cluster.
pub(crate) const CA: Authority = Authority("ca");
/// No server trusts this authority.
pub(crate) const OTHER_CA: Authority = Authority("other-ca");

/// The owner of a key and a certificate. Each certificate is valid for servers and for clients.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Identity {
    /// The name of its files, and its alias in a key store.
    pub(crate) name: &'static str,
    pub(crate) common_name: &'static str,
    /// For example `DNS:localhost`. Empty for a certificate without this extension.
    pub(crate) alternative_names: &'static str,
    /// The value of `openssl req -newkey`, with further arguments.
    pub(crate) key: &'static [&'static str],
    /// `None` for a self-signed certificate, which OpenSSL marks as an authority.
    pub(crate) issuer: Option<Authority>,
}

pub(crate) const EC_KEY: &[&str] = &["ec", "-pkeyopt", "ec_paramgen_curve:P-256"];

/// A server on this machine. Its key is RSA, because Flink's default ciphers need that.
pub(crate) const SERVER: Identity = Identity {
    name: "server",
    common_name: "localhost",
    alternative_names: "DNS:localhost,IP:127.0.0.1",
    key: &["rsa:2048"],
    issuer: Some(CA),
};

/// Flink as a client.
pub(crate) const CLIENT: Identity = Identity {
    name: "client",
    common_name: "flink",
    alternative_names: "",
    key: EC_KEY,
    issuer: Some(CA),
};

impl Authority {
    /// A trust store with the certificate of this authority.
    pub(crate) fn trust_store(self, store_type: StoreType) -> PathBuf {
        let certificate = self.certificate();
        if store_type == StoreType::Pem {
            return certificate;
        }

        // Java ignores the certificates of a PKCS#12 file that OpenSSL wrote.
        let name = format!("{}-trust.{}", self.0, store_type.extension());
        make_once(&name, |file| {
            run(keytool("-importcert")
                .args(["-alias", self.0, "-storepass", STORE_PASSWORD])
                .args(["-storetype", store_type.java_name(), "-file"])
                .arg(&certificate)
                .arg("-keystore")
                .arg(file));
        })
    }

    /// The key is beside the certificate, with the extension `key`.
    fn certificate(self) -> PathBuf {
        make_once(&format!("{}.crt", self.0), |file| {
            run(&mut new_certificate(file, self.0, EC_KEY));
        })
    }
}

impl Identity {
    /// A key store with the key and the chain of certificates.
    pub(crate) fn key_store(self, store_type: StoreType) -> PathBuf {
        let name = format!("{}.{}", self.name, store_type.extension());
        match store_type {
            StoreType::Pem => {
                let certificate = self.certificate();
                let mut parts = vec![certificate.with_extension("key"), certificate];
                parts.extend(self.issuer.map(Authority::certificate));
                let read = |part| std::fs::read_to_string(part).expect("a PEM file");
                let text: String = parts.iter().map(read).collect();
                make_once(&name, |file| std::fs::write(file, text).expect("a file"))
            }
            StoreType::Pkcs12 => {
                let pem = self.key_store(StoreType::Pem);
                make_once(&name, |file| {
                    run(Command::new("openssl")
                        .args(["pkcs12", "-export", "-name", self.name])
                        .args(["-passout", &format!("pass:{STORE_PASSWORD}"), "-in"])
                        .arg(pem)
                        .arg("-out")
                        .arg(file));
                })
            }
            StoreType::Jks => self.convert(&name, &["-deststoretype", "JKS"]),
        }
    }

    /// A key store that `keytool -importkeystore` writes with these further arguments.
    pub(crate) fn convert(self, file_name: &str, args: &[&str]) -> PathBuf {
        let source = self.key_store(StoreType::Pkcs12);
        make_once(file_name, |file| {
            run(keytool("-importkeystore")
                .args(["-srcstorepass", STORE_PASSWORD, "-srcalias", self.name])
                .args(["-deststorepass", STORE_PASSWORD])
                .args(args)
                .arg("-srckeystore")
                .arg(source)
                .arg("-destkeystore")
                .arg(file));
        })
    }

    /// The certificate as a PEM file. The key is beside it, with the extension `key`.
    pub(crate) fn certificate(self) -> PathBuf {
        let issuer = self.issuer.map(Authority::certificate);
        make_once(&format!("{}.crt", self.name), |file| {
            let mut command = new_certificate(file, self.common_name, self.key);
            if let Some(issuer) = issuer {
                command.args(["-addext", "basicConstraints=CA:FALSE"]);
                command.args(["-addext", "extendedKeyUsage=serverAuth,clientAuth"]);
                command.arg("-CAkey").arg(issuer.with_extension("key"));
                command.arg("-CA").arg(issuer);
            }
            if !self.alternative_names.is_empty() {
                let names = format!("subjectAltName={}", self.alternative_names);
                command.args(["-addext", &names]);
            }
            run(&mut command);
        })
    }
}

/// The directory of the files. It is below `target`, because it outlives every test.
pub(crate) fn directory() -> &'static Path {
    static DIRECTORY: LazyLock<PathBuf> = LazyLock::new(|| {
        let name = format!("certificates-{}", std::process::id());
        let directory = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
        // An earlier run may have had the same process id.
        let _ = std::fs::remove_dir_all(&directory);
        std::fs::create_dir_all(&directory).expect("a directory");
        directory
    });
    &DIRECTORY
}

/// Calls `make` unless the file exists. `make` must not ask for another file: it has the lock.
fn make_once(file_name: &str, make: impl FnOnce(&Path)) -> PathBuf {
    static MAKING: Mutex<()> = Mutex::new(());
    let _lock = MAKING.lock().unwrap_or_else(PoisonError::into_inner);

    let file = directory().join(file_name);
    if !file.exists() {
        make(&file);
    }
    file
}

fn new_certificate(file: &Path, common_name: &str, key: &[&str]) -> Command {
    let mut command = Command::new("openssl");
    command
        .args(["req", "-x509", "-nodes", "-days", "7"])
        .args(["-subj", &format!("/CN={common_name}"), "-newkey"])
        .args(key)
        .arg("-keyout")
        .arg(file.with_extension("key"))
        .arg("-out")
        .arg(file);
    command
}

fn keytool(action: &str) -> Command {
    let mut command = Command::new("keytool");
    command.args(["-J-XX:TieredStopAtLevel=1", "-J-XX:+UseSerialGC"]);
    command.args([action, "-noprompt"]);
    command
}

fn run(command: &mut Command) {
    let output = command.output().expect("the program runs");
    assert!(output.status.success(), "{command:?}: {output:?}");
}
