//! Checks the certificate of a server as Java does, or as kubectl does.
//!
//! rustls alone refuses certificates that are common on Hadoop clusters: self-signed ones that are
//! marked as a CA, those of X.509 version 1, and those that name their host only in the CN.

use super::failure::LoginFailure;
use super::names;
use super::sasl::hex;
use rustls::client::danger::{HandshakeSignatureValid, ServerCertVerified, ServerCertVerifier};
use rustls::client::verify_server_cert_signed_by_trust_anchor;
use rustls::crypto::{CryptoProvider, verify_tls13_signature_with_raw_key};
use rustls::pki_types::{CertificateDer, ServerName, UnixTime};
use rustls::server::ParsedCertificate;
use rustls::{
    CertificateError, DigitallySignedStruct, Error, OtherError, RootCertStore, SignatureScheme,
};
use sha1::{Digest as _, Sha1};
use std::net::IpAddr;
use std::sync::{Arc, OnceLock};
use x509_parser::certificate::X509Certificate;
use x509_parser::extensions::GeneralName;
use x509_parser::x509::X509Version;

/// Which certificates a client accepts, and what it says about the others.
#[derive(Debug)]
pub(super) struct Verifier {
    pub(super) provider: Arc<CryptoProvider>,
    /// The certificates of the trust store.
    pub(super) trusted: Vec<CertificateDer<'static>>,
    /// If there are any, they replace all other checks.
    pub(super) fingerprints: Vec<String>,
    /// True if the certificates of the system count, too. They are read when they are needed.
    pub(super) trusts_system: bool,
    pub(super) system: OnceLock<Option<rustls_platform_verifier::Verifier>>,
    /// What to say about a certificate of an unknown issuer, after its description.
    pub(super) distrust: LoginFailure,
    /// What to do about a certificate for another host. `None` if names are not checked.
    pub(super) wrong_name_help: Option<&'static str>,
    pub(super) rules: CheckRules,
}

/// Whose checks a [`Verifier`] repeats.
#[derive(Debug)]
pub(super) enum CheckRules {
    Java,
    /// The dates always count, and DNS is not asked for other names of the host. If a name is
    /// given, the certificate must have it instead of the host.
    Kubectl(Option<ServerName<'static>>),
    /// Any certificate is accepted.
    None,
}

impl ServerCertVerifier for Verifier {
    fn verify_server_cert(
        &self,
        der: &CertificateDer<'_>,
        intermediates: &[CertificateDer<'_>],
        server: &ServerName<'_>,
        ocsp: &[u8],
        now: UnixTime,
    ) -> Result<ServerCertVerified, Error> {
        let certificate = parse(der)?;
        let server = match &self.rules {
            CheckRules::None => return Ok(ServerCertVerified::assertion()),
            CheckRules::Kubectl(Some(name)) => name,
            CheckRules::Kubectl(None) | CheckRules::Java => server,
        };
        let is_java = matches!(self.rules, CheckRules::Java);

        let checked = if !self.fingerprints.is_empty() {
            self.check_fingerprint(der)
        } else if self.trusted.contains(der) && (is_java || is_valid_at(&certificate, now)) {
            // Java does not look at the dates of a certificate that is in the trust store itself.
            Ok(())
        } else if self.is_issued_by_trusted(&certificate, der, intermediates, now) {
            Ok(())
        } else if let Some(system) = self.system()
            && let Ok(verified) = system.verify_server_cert(der, intermediates, server, ocsp, now)
        {
            // Anybody can get a certificate that the system trusts, so its name was checked.
            return Ok(verified);
        } else {
            Err(self.explain_distrust(&certificate, now))
        };

        checked
            .and_then(|()| self.check_name(&certificate, &names::plain(&server.to_str())))
            .map(|()| ServerCertVerified::assertion())
            .map_err(|failure| CertificateError::Other(OtherError(Arc::new(failure))).into())
    }

    fn verify_tls12_signature(
        &self,
        message: &[u8],
        der: &CertificateDer<'_>,
        signed: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        let certificate = parse(der)?;
        let key = &certificate.public_key().subject_public_key.data;

        // In TLS 1.2 a scheme does not name the curve of the key, so it has several algorithms.
        let schemes = self.provider.signature_verification_algorithms.mapping;
        let own = schemes
            .iter()
            .filter(|(scheme, _)| *scheme == signed.scheme);
        own.flat_map(|(_, algorithms)| *algorithms)
            .find_map(|one| one.verify_signature(key, message, signed.signature()).ok())
            .map(|()| HandshakeSignatureValid::assertion())
            .ok_or_else(|| CertificateError::BadSignature.into())
    }

    fn verify_tls13_signature(
        &self,
        message: &[u8],
        der: &CertificateDer<'_>,
        signed: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        let key = parse(der)?.public_key().raw.to_vec().into();
        let algorithms = &self.provider.signature_verification_algorithms;
        verify_tls13_signature_with_raw_key(message, &key, signed, algorithms)
    }

    fn supported_verify_schemes(&self) -> Vec<SignatureScheme> {
        let algorithms = &self.provider.signature_verification_algorithms;
        algorithms.supported_schemes()
    }
}

impl Verifier {
    fn system(&self) -> Option<&rustls_platform_verifier::Verifier> {
        let load = || rustls_platform_verifier::Verifier::new(Arc::clone(&self.provider)).ok();
        let system = self.trusts_system.then(|| self.system.get_or_init(load));
        system?.as_ref()
    }

    fn check_fingerprint(&self, der: &CertificateDer<'_>) -> Result<(), LoginFailure> {
        let fingerprint = hex(&Sha1::digest(der));
        if self.fingerprints.contains(&fingerprint) {
            return Ok(());
        }
        Err(LoginFailure::new(
            format!("the server's certificate has the fingerprint {fingerprint}"),
            "check security.ssl.rest.cert.fingerprint, which does not name it",
        ))
    }

    fn is_issued_by_trusted(
        &self,
        certificate: &X509Certificate<'_>,
        der: &CertificateDer<'_>,
        intermediates: &[CertificateDer<'_>],
        now: UnixTime,
    ) -> bool {
        // Version 1 has no extensions that would have to be checked.
        if certificate.version() == X509Version::V1 {
            let mut issuers = self.trusted.iter().filter_map(|der| parse(der).ok());
            let has_signed = |issuer: X509Certificate<'_>| {
                issuer.subject() == certificate.issuer()
                    && (certificate.verify_signature(Some(issuer.public_key()))).is_ok()
            };
            return is_valid_at(certificate, now) && issuers.any(has_signed);
        }

        let mut roots = RootCertStore::empty();
        roots.add_parsable_certificates(self.trusted.iter().cloned());
        let algorithms = self.provider.signature_verification_algorithms.all;
        let verified = ParsedCertificate::try_from(der).and_then(|parsed| {
            verify_server_cert_signed_by_trust_anchor(
                &parsed,
                &roots,
                intermediates,
                now,
                algorithms,
            )
        });
        verified.is_ok()
    }

    fn explain_distrust(&self, certificate: &X509Certificate<'_>, now: UnixTime) -> LoginFailure {
        let (subject, issuer) = (certificate.subject(), certificate.issuer());
        if is_valid_at(certificate, now) {
            let described = format!("the server's certificate ({subject}, issued by {issuer})");
            let message = format!("{described} {}", self.distrust.message);
            return LoginFailure::new(message, &self.distrust.help);
        }

        let validity = certificate.validity();
        let [from, to] = [validity.not_before, validity.not_after]
            .map(|time| crate::words::time(time.timestamp().saturating_mul(1000)));
        LoginFailure::new(
            format!("the server's certificate ({subject}) is valid only from {from} to {to}"),
            "renew the certificate, or set the clock of this machine",
        )
    }

    /// Fails if the certificate names neither the host nor its address. For a host that is given by
    /// its address, the name in DNS counts, too (`ZKTrustManager`).
    fn check_name(
        &self,
        certificate: &X509Certificate<'_>,
        host: &str,
    ) -> Result<(), LoginFailure> {
        let Some(help) = self.wrong_name_help else {
            return Ok(());
        };
        let named = hosts_of(certificate);
        let fits = |name: &str| named.iter().any(|pattern| matches(pattern, name));

        let has_address = || {
            let addresses = names::addresses(host);
            addresses.iter().any(|address| fits(&address.to_string()))
        };
        let has_reverse_name =
            || names::is_address(host) && names::reverse_name(host).is_some_and(|name| fits(&name));
        let asks_dns = matches!(self.rules, CheckRules::Java);
        if fits(host) || (asks_dns && (has_address() || has_reverse_name())) {
            return Ok(());
        }
        let others = crate::words::shortened(&named.join(", "));
        let message = format!("the server's certificate is for {others}, not for {host}");
        Err(LoginFailure::new(message, help))
    }
}

pub(super) fn parse<'a>(der: &'a CertificateDer<'_>) -> Result<X509Certificate<'a>, Error> {
    let parsed = x509_parser::parse_x509_certificate(der);
    let (_, certificate) = parsed.map_err(|_| CertificateError::BadEncoding)?;
    Ok(certificate)
}

fn is_valid_at(certificate: &X509Certificate<'_>, now: UnixTime) -> bool {
    let validity = certificate.validity();
    let seconds = validity.not_before.timestamp()..=validity.not_after.timestamp();
    seconds.contains(&now.as_secs().cast_signed())
}

/// The names and addresses in the extension SAN. Without any, the CN of the subject.
fn hosts_of(certificate: &X509Certificate<'_>) -> Vec<String> {
    let extension = certificate.subject_alternative_name().ok().flatten();
    let alternatives = extension.iter().flat_map(|san| &san.value.general_names);
    let hosts = alternatives.filter_map(|name| match name {
        GeneralName::DNSName(name) => Some(names::plain(name)),
        GeneralName::IPAddress(bytes) => {
            let v4 = <[u8; 4]>::try_from(*bytes).map(IpAddr::from);
            let address = v4.or_else(|_| <[u8; 16]>::try_from(*bytes).map(IpAddr::from));
            Some(address.ok()?.to_string())
        }
        _ => None,
    });
    let hosts: Vec<String> = hosts.collect();
    if !hosts.is_empty() {
        return hosts;
    }

    let common_names = certificate.subject().iter_common_name();
    common_names
        .filter_map(|name| name.as_str().ok().map(names::plain))
        .collect()
}

/// True if a name of a certificate stands for a host. `*.` stands for one part of a host name.
fn matches(pattern: &str, host: &str) -> bool {
    match pattern.strip_prefix("*.") {
        Some(domain) if !names::is_address(host) => {
            host.split_once('.').is_some_and(|(_, rest)| rest == domain)
        }
        _ => pattern == host,
    }
}

#[cfg(test)]
mod tests {
    use super::matches;

    #[test]
    fn a_star_stands_for_one_part_of_a_name() {
        assert!(matches("*.example.org", "zk1.example.org"));
        assert!(!matches("*.example.org", "zk1.dc.example.org"));
        assert!(!matches("*.example.org", "example.org"));
        assert!(!matches("*.0.0.1", "127.0.0.1"));
    }
}
