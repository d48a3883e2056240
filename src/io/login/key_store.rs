//! Reads certificates and keys from JKS, PKCS#12 and PEM files.
//!
//! The first bytes decide the format, not the name or a type in the configuration. Java does the same.

use super::bytes::Bytes;
use super::failure::{self, LoginFailure};
use crate::flink::login::StoreFile;
use p12_keystore::{KeyStoreEntry, Pkcs12ImportPolicy};
use rustls::pki_types::pem::PemObject as _;
use rustls::pki_types::{CertificateDer, PrivateKeyDer, PrivatePkcs8KeyDer};
use sha1::{Digest as _, Sha1};

const JKS: [u8; 4] = [0xfe, 0xed, 0xfe, 0xed];
const JCEKS: [u8; 4] = [0xce; 4];
/// The length of a SHA-1 hash, which is also that of the salt of a key in JKS.
const HASH_BYTES: usize = 20;

/// What a file is read for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum StoreKind {
    Trust,
    Key,
}

/// The content of a store.
#[derive(Debug, Default)]
pub(super) struct KeyStore {
    /// The certificates that Java trusts if this is a trust store. For a key, that is its own one.
    pub(super) trusted: Vec<CertificateDer<'static>>,
    /// The certificate of the key, then those of its issuers.
    pub(super) chain: Vec<CertificateDer<'static>>,
    pub(super) key: Option<PrivateKeyDer<'static>>,
}

#[derive(Debug, PartialEq, Eq)]
enum Unreadable {
    Password,
    KeyPassword,
    Jceks,
    Format,
}

/// Reads a store. Fails if it does not have what it is read for.
pub(super) fn read(file: &StoreFile, kind: StoreKind) -> Result<KeyStore, LoginFailure> {
    let (name, variable) = match kind {
        StoreKind::Trust => ("the trust store", "$FCTL_TRUSTSTORE_PASSWORD"),
        StoreKind::Key => ("the key store", "$FCTL_KEYSTORE_PASSWORD"),
    };
    let (path, option) = (&file.path, &file.option);
    let other_file =
        format!("run fctl as Flink's user, or name another file with -D {option}=FILE");
    let bytes = failure::read(name, path, &other_file)?;

    let set_password = |option: &str, variable: &str| {
        if file.is_encrypted {
            format!("set {variable} to the plain password")
        } else if option == variable {
            format!("correct {variable}")
        } else {
            format!("set the right one in {option} or in {variable}")
        }
    };
    let key_help = set_password(&file.key_password_option, "$FCTL_KEY_PASSWORD");
    let convert = "convert it to PKCS#12 with keytool -importkeystore -deststoretype pkcs12";
    let (reason, help) = match parse(&bytes, file, kind) {
        Ok(store) if kind == StoreKind::Trust && store.trusted.is_empty() => (
            "it has no trusted certificate",
            "add the certificate of the CA (to JKS and PKCS#12 with keytool -importcert)"
                .to_owned(),
        ),
        Ok(store) if kind == StoreKind::Key && (store.key.is_none() || store.chain.is_empty()) => (
            "it has no private key with a certificate, or the key is encrypted PEM",
            format!("name a PKCS#12 or JKS file with both in {option}"),
        ),
        Ok(store) => return Ok(store),
        Err(Unreadable::Password) => (
            password_text(file),
            set_password(&file.password_option, variable),
        ),
        Err(Unreadable::KeyPassword) if file.is_encrypted => (
            "MRS has encrypted the password of its key (security.ssl.encrypt.enabled)",
            key_help,
        ),
        Err(Unreadable::KeyPassword) => ("the password of its key is wrong", key_help),
        Err(Unreadable::Jceks) => ("fctl does not read the format JCEKS", convert.to_owned()),
        Err(Unreadable::Format) => (
            "it is damaged, or it is not JKS, PKCS#12 or PEM",
            format!("check the file that {option} names"),
        ),
    };
    let message = format!("cannot use {name} {path}: {reason}");
    Err(LoginFailure::new(message, help))
}

fn password_text(file: &StoreFile) -> &'static str {
    match file.password {
        Some(_) => "the password is wrong",
        None if file.is_encrypted => {
            "MRS has encrypted its password (security.ssl.encrypt.enabled)"
        }
        None => "the configuration has no password for it",
    }
}

fn parse(bytes: &[u8], file: &StoreFile, kind: StoreKind) -> Result<KeyStore, Unreadable> {
    let password = file.password.as_ref().map(|password| password.0.as_str());
    if bytes.starts_with(&JKS) {
        let key_password = file.key_password.as_ref().map(|own| own.0.as_str());
        parse_jks(bytes, password, key_password, kind)
    } else if bytes.starts_with(&JCEKS) {
        Err(Unreadable::Jceks)
    } else if bytes.starts_with(&[0x30]) {
        parse_pkcs12(bytes, password.unwrap_or_default())
    } else {
        parse_pem(bytes).ok_or(Unreadable::Format)
    }
}

fn parse_pem(bytes: &[u8]) -> Option<KeyStore> {
    let certificates: Result<Vec<_>, _> = CertificateDer::pem_slice_iter(bytes).collect();
    let certificates = certificates.ok()?;
    let key = PrivateKeyDer::from_pem_slice(bytes).ok();

    (key.is_some() || !certificates.is_empty()).then(|| KeyStore {
        trusted: certificates.clone(),
        chain: certificates,
        key,
    })
}

fn parse_pkcs12(bytes: &[u8], password: &str) -> Result<KeyStore, Unreadable> {
    use p12_keystore::error::Error;
    let parsed = p12_keystore::KeyStore::from_pkcs12(bytes, password, Pkcs12ImportPolicy::Strict);
    let parsed = parsed.map_err(|error| match error {
        Error::MacError(_) | Error::UnpadError => Unreadable::Password,
        _ => Unreadable::Format,
    })?;

    let own = |certificate: &p12_keystore::Certificate| certificate.as_der().to_vec().into();
    let mut store = KeyStore::default();
    for (_, entry) in parsed.entries() {
        match entry {
            KeyStoreEntry::Certificate(certificate) => store.trusted.push(own(certificate)),
            KeyStoreEntry::PrivateKeyChain(entry) => {
                let chain = entry.certs().iter().map(own).collect();
                store.add_key(Some(entry.key().as_der().to_vec()), chain);
            }
            KeyStoreEntry::Secret(_) => {}
        }
    }
    Ok(store)
}

impl KeyStore {
    /// Adds a key in the format PKCS#8. The first key of a store counts.
    fn add_key(&mut self, key: Option<Vec<u8>>, chain: Vec<CertificateDer<'static>>) {
        self.trusted.extend(chain.first().cloned());
        if self.key.is_none() {
            self.key = key.map(|bytes| PrivatePkcs8KeyDer::from(bytes).into());
            self.chain = chain;
        }
    }
}

/// Reads the format of `sun.security.provider.JavaKeyStore`. Its certificates are not encrypted, so
/// they can be read without a password.
fn parse_jks(
    bytes: &[u8],
    password: Option<&str>,
    key_password: Option<&str>,
    kind: StoreKind,
) -> Result<KeyStore, Unreadable> {
    let (content, hash) = bytes
        .split_last_chunk::<HASH_BYTES>()
        .ok_or(Unreadable::Format)?;
    let entries = jks_entries(content).ok_or(Unreadable::Format)?;
    if password.is_some_and(|text| sha1(text, &[b"Mighty Aphrodite", content]) != *hash) {
        return Err(Unreadable::Password);
    }

    let mut store = KeyStore::default();
    for JksEntry { key, chain } in entries {
        let needed_key = key.filter(|_| kind == StoreKind::Key && store.key.is_none());
        let plain_key = needed_key.map(|encrypted| {
            let password = key_password.or(password).ok_or(Unreadable::Password)?;
            decrypt_jks_key(encrypted, password).ok_or(Unreadable::KeyPassword)
        });
        store.add_key(plain_key.transpose()?, chain);
    }
    Ok(store)
}

struct JksEntry<'a> {
    /// Encrypted. `None` for a trusted certificate.
    key: Option<&'a [u8]>,
    chain: Vec<CertificateDer<'static>>,
}

fn jks_entries(content: &[u8]) -> Option<Vec<JksEntry<'_>>> {
    const PRIVATE_KEY: u32 = 1;
    let mut rest = Bytes(content.strip_prefix(&JKS)?);
    let has_certificate_types = rest.u32()? == 2;

    let mut entries = Vec::new();
    for _ in 0..rest.u32()? {
        let (tag, _alias, _date) = (rest.u32()?, rest.text()?, rest.take(8)?);
        let (key, certificate_count) = match tag {
            PRIVATE_KEY => (Some(rest.block()?), rest.u32()?),
            _ => (None, 1),
        };

        let mut chain = Vec::new();
        for _ in 0..certificate_count {
            if has_certificate_types {
                rest.text()?;
            }
            chain.push(rest.block().filter(|der| !der.is_empty())?.to_vec().into());
        }
        entries.push(JksEntry { key, chain });
    }
    Some(entries)
}

/// Undoes `sun.security.provider.KeyProtector`: a salt, the key mixed with a chain of hashes, and a
/// hash of the key. `None` if the password is wrong.
fn decrypt_jks_key(encoded: &[u8], password: &str) -> Option<Vec<u8>> {
    // `EncryptedPrivateKeyInfo` is a sequence of the algorithm and the data.
    let (_, sequence) = x509_parser::der_parser::parse_der(encoded).ok()?;
    let data = sequence.as_sequence().ok()?.get(1)?.as_slice().ok()?;
    let (salt, rest) = data.split_first_chunk::<HASH_BYTES>()?;
    let (mixed, hash) = rest.split_last_chunk::<HASH_BYTES>()?;

    let mut mask = *salt;
    let mut key = Vec::new();
    for block in mixed.chunks(HASH_BYTES) {
        mask = sha1(password, &[&mask]);
        key.extend(block.iter().zip(mask).map(|(byte, other)| byte ^ other));
    }
    (sha1(password, &[&key]) == *hash).then_some(key)
}

/// The hash of a password in UTF-16 and of what follows it.
fn sha1(password: &str, parts: &[&[u8]]) -> [u8; HASH_BYTES] {
    let mut hash = Sha1::new();
    for unit in password.encode_utf16() {
        hash.update(unit.to_be_bytes());
    }
    for part in parts {
        hash.update(part);
    }
    hash.finalize().into()
}

#[cfg(test)]
mod tests {
    use super::{StoreKind, Unreadable, parse};
    use crate::flink::login::{Password, StoreFile};

    /// The same key and certificate, written by `keytool`.
    const STORES: [&[u8]; 2] = [
        include_bytes!("../../../fixtures/logins/client.jks"),
        include_bytes!("../../../fixtures/logins/client.p12"),
    ];

    fn with_password(password: &str) -> StoreFile {
        StoreFile {
            password: Some(Password(password.to_owned())),
            ..StoreFile::default()
        }
    }

    #[test]
    fn both_formats_give_the_same_key() {
        let read = |bytes| parse(bytes, &with_password("only-for-tests"), StoreKind::Key);
        let [jks, pkcs12] = STORES.map(|bytes| read(bytes).expect("it is valid"));
        assert!(jks.key.is_some());
        assert_eq!((jks.key, jks.chain), (pkcs12.key, pkcs12.chain));

        for bytes in STORES {
            let wrong = parse(bytes, &with_password("another"), StoreKind::Key);
            assert_eq!(wrong.err(), Some(Unreadable::Password));
        }
    }

    #[test]
    fn a_damaged_store_gives_no_other_key() {
        // Without the password of the store, JKS has no hash that would show the damage first.
        let only_key_password = StoreFile {
            key_password: with_password("only-for-tests").password,
            ..StoreFile::default()
        };
        let files = [only_key_password, with_password("only-for-tests")];

        for (whole, file) in STORES.into_iter().zip(files) {
            let key = |bytes: &[u8]| parse(bytes, &file, StoreKind::Key).ok()?.key;
            let right_key = key(whole).expect("a key");
            for index in 0..whole.len() {
                let mut changed = whole.to_vec();
                changed[index] ^= 0xff;
                assert!(key(&changed).is_none_or(|key| key == right_key));
                assert!(key(&whole[..index]).is_none());
            }
        }
    }
}
