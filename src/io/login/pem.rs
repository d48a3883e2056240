//! Certificates and keys in the format PEM, as a kubeconfig has them.

use super::failure::LoginFailure;
use super::verifier;
use crate::config::kubeconfig::SecretText;
use rustls::pki_types::pem::PemObject as _;
use rustls::pki_types::{CertificateDer, PrivateKeyDer};

/// Which certificate a Kubernetes API server must have.
#[derive(Debug)]
pub(crate) struct ServerTrust {
    /// The issuers to trust. `None` means those of the system.
    pub(crate) authority_pem: Option<String>,
    /// Where the issuers come from, for messages.
    pub(crate) authority_text: String,
    /// The name that the certificate must have, instead of the host.
    pub(crate) server_name: Option<String>,
    /// True if the certificate is not checked at all.
    pub(crate) accepts_any: bool,
}

impl ServerTrust {
    /// Fails if issuers are given, but none of them is a certificate.
    pub(super) fn issuers(&self) -> Result<Vec<CertificateDer<'static>>, LoginFailure> {
        let issuers = certificates(self.authority_pem.as_deref().unwrap_or_default());
        if issuers.is_empty() && self.authority_pem.is_some() {
            return Err(LoginFailure::new(
                format!(
                    "{} contains no certificate in the format PEM",
                    self.authority_text
                ),
                "get the kubeconfig of this cluster again",
            ));
        }
        Ok(issuers)
    }
}

/// A client certificate and its key.
#[derive(Debug)]
pub(crate) struct PemKeyPair {
    pub(crate) certificate: SecretText,
    pub(crate) key: SecretText,
    /// The file or the command that they come from, for messages.
    pub(crate) origin: String,
}

impl PemKeyPair {
    pub(super) fn chain(&self) -> Vec<CertificateDer<'static>> {
        certificates(&self.certificate.0)
    }

    /// `None` if the key is not PKCS#1, SEC1 or PKCS#8, or if it is encrypted.
    pub(super) fn private_key(&self) -> Option<PrivateKeyDer<'static>> {
        PrivateKeyDer::from_pem_slice(self.key.0.as_bytes()).ok()
    }

    pub(crate) fn expires_ms(&self) -> Option<i64> {
        let chain = self.chain();
        let expiry = verifier::parse(chain.first()?).ok()?.validity().not_after;
        Some(expiry.timestamp().saturating_mul(1000))
    }
}

fn certificates(pem: &str) -> Vec<CertificateDer<'static>> {
    CertificateDer::pem_slice_iter(pem.as_bytes())
        .map_while(Result::ok)
        .collect()
}
