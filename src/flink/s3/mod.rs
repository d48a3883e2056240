//! How Flink's file systems for S3 are configured: `flink-s3-fs-hadoop`, `flink-s3-fs-presto` and,
//! from 2.3 on, `flink-s3-fs-native`. fctl cannot see which of them Flink uses for a storage.
//! Therefore it reads the keys of all three.
//!
//! Not here: requests to S3, which are in `io/storage/s3.rs`.
//!
//! fctl does not read credential stores (`fs.s3a.security.credential.provider.path`), the files
//! below `~/.aws`, and the settings of proxies, and it does not assume roles. It also ignores
//! `hive.s3.*`: none of the three file systems reads that, although its classes are in the jar of
//! `flink-s3-fs-presto`.

mod address;
mod keys;
mod names;

pub use address::Address;
pub use names::{endpoint_host, plain_bucket};

use crate::config::Config;
use crate::config::hadoop_xml::HadoopConf;
use keys::Keys;
use std::collections::BTreeMap;
use std::ffi::OsString;
use std::fmt;

/// Environment variables that the SDKs of all three file systems read if the configuration has no
/// keys.
const VARIABLES: [&str; 12] = [
    "AWS_ACCESS_KEY_ID",
    "AWS_SECRET_ACCESS_KEY",
    "AWS_SESSION_TOKEN",
    "AWS_REGION",
    "AWS_DEFAULT_REGION",
    "AWS_WEB_IDENTITY_TOKEN_FILE",
    "AWS_ROLE_ARN",
    "AWS_ROLE_SESSION_NAME",
    "AWS_CONTAINER_CREDENTIALS_RELATIVE_URI",
    "AWS_CONTAINER_CREDENTIALS_FULL_URI",
    "AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE",
    "AWS_EC2_METADATA_DISABLED",
];

/// All settings for S3. Its `Debug` shows no value, because some are secrets.
#[derive(Clone, Default)]
pub struct S3Settings {
    keys: Keys,
    environment: BTreeMap<&'static str, String>,
}

impl S3Settings {
    /// Reads Flink's configuration, Hadoop's and the environment. If several of them set the same,
    /// Flink's configuration wins over Hadoop's, and both over the environment.
    pub fn resolve(
        config: &Config,
        hadoop: &HadoopConf,
        env: &dyn Fn(&str) -> Option<OsString>,
    ) -> Self {
        let read_variable = |name: &'static str| {
            let text = env(name)?.into_string().ok()?;
            // The SDKs trim, too: a key from a file or a Kubernetes secret often ends with a
            // newline.
            let value = text.trim();
            (!value.is_empty()).then(|| (name, value.to_owned()))
        };

        Self {
            keys: Keys::of(config, hadoop),
            environment: VARIABLES.into_iter().filter_map(read_variable).collect(),
        }
    }

    /// The settings for one bucket.
    ///
    /// # Errors
    /// Says what is wrong and what to change. The message has no value that can be a secret.
    pub fn bucket(&self, name: &str) -> Result<Bucket, String> {
        check_bucket_name(name)?;

        let keys = self.keys.for_bucket(name);
        let address = self.address(name, &keys)?;
        let credentials = self.credentials(&keys)?;
        check_characters(&credentials)?;

        let role_keys = [
            "fs.s3a.assumed.role.arn",
            "presto.hive.s3.iam-role",
            "s3.assume-role.arn",
        ];
        Ok(Bucket {
            name: name.to_owned(),
            address,
            credentials,
            has_role: keys.first(&role_keys).is_some(),
        })
    }

    fn address(&self, bucket: &str, keys: &Keys) -> Result<Address, String> {
        let machine_region = self
            .variable("AWS_REGION")
            .or(self.variable("AWS_DEFAULT_REGION"));
        let style = address::AddressStyle {
            secure: !keys.is("fs.s3a.connection.ssl.enabled", false)
                && !keys.is("presto.s3.ssl.enabled", false),
            path_style: keys.is("fs.s3a.path.style.access", true)
                || keys.is("presto.s3.path-style-access", true),
        };

        let address = Address::new(
            bucket,
            keys.first(&["fs.s3a.endpoint", "presto.s3.endpoint"]),
            keys.first(&["fs.s3a.endpoint.region", "s3.region"]),
            machine_region,
            style,
        )?;
        if !address.region.chars().all(|c| c.is_ascii_graphic()) {
            return Err(format!("{:?} is not an S3 region", address.region));
        }
        Ok(address)
    }

    /// The credentials from the first source that has some: the configuration, the environment, the
    /// machine.
    fn credentials(&self, keys: &Keys) -> Result<Credentials, String> {
        let provider_keys = [
            "fs.s3a.aws.credentials.provider",
            "fs.s3.aws.credentials.provider",
        ];
        if keys
            .first(&provider_keys)
            .is_some_and(begins_with_anonymous)
        {
            return Ok(Credentials::Anonymous);
        }
        if let Some(credentials) = configured_keys(keys).or_else(|| self.environment_keys()) {
            return Ok(credentials);
        }

        let store_keys = [
            "fs.s3a.security.credential.provider.path",
            "hadoop.security.credential.provider.path",
        ];
        if let Some(store) = store_keys.iter().find(|key| keys.get(key).is_some()) {
            return Err(format!(
                "the S3 keys are in the credential store of {store}, which fctl does not read: \
                 set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY"
            ));
        }

        if !self.may_have_role() {
            return Err(NO_CREDENTIALS.to_owned());
        }
        let variables = self.environment.iter();
        Ok(Credentials::Machine(
            variables
                .map(|(name, value)| (*name, value.clone()))
                .collect(),
        ))
    }

    fn environment_keys(&self) -> Option<Credentials> {
        Some(Credentials::Keys {
            access: self.variable("AWS_ACCESS_KEY_ID")?.to_owned(),
            secret: Secret::new(self.variable("AWS_SECRET_ACCESS_KEY")?),
            token: self.variable("AWS_SESSION_TOKEN").map(Secret::new),
        })
    }

    /// False if the environment names no role, and forbids to ask the machine for one.
    fn may_have_role(&self) -> bool {
        let has_web_identity = self.variable("AWS_WEB_IDENTITY_TOKEN_FILE").is_some()
            && self.variable("AWS_ROLE_ARN").is_some();
        let has_container_role = self
            .variable("AWS_CONTAINER_CREDENTIALS_RELATIVE_URI")
            .or(self.variable("AWS_CONTAINER_CREDENTIALS_FULL_URI"))
            .is_some();
        let is_metadata_disabled = self
            .variable("AWS_EC2_METADATA_DISABLED")
            .is_some_and(|value| value.eq_ignore_ascii_case("true"));

        has_web_identity || has_container_role || !is_metadata_disabled
    }

    fn variable(&self, name: &str) -> Option<&str> {
        self.environment.get(name).map(String::as_str)
    }
}

/// Fails if this is not the name of a bucket.
fn check_bucket_name(name: &str) -> Result<(), String> {
    // `s3://key:secret@bucket`, a form of old releases, would put a secret into every message.
    if name.contains('@') {
        return Err(
            "the URI contains credentials, which no Flink version reads: \
             set s3.access-key and s3.secret-key"
                .to_owned(),
        );
    }

    let is_allowed = |c: char| c.is_ascii_alphanumeric() || ".-_".contains(c);
    if name.is_empty() || !name.chars().all(is_allowed) {
        return Err(format!("`{name}` is not a valid name of an S3 bucket"));
    }
    Ok(())
}

/// The keys in the configuration, first those for Hadoop's S3A, then those for Presto's file
/// system.
fn configured_keys(keys: &Keys) -> Option<Credentials> {
    let pair = |access_key: &str, secret_key: &str| {
        let access = keys.get(access_key)?.to_owned();
        Some((access, Secret::new(keys.get(secret_key)?)))
    };

    if let Some((access, secret)) = pair("fs.s3a.access.key", "fs.s3a.secret.key") {
        let token = keys.get("fs.s3a.session.token").map(Secret::new);
        return Some(Credentials::Keys {
            access,
            secret,
            token,
        });
    }
    let (access, secret) = pair("presto.s3.access-key", "presto.s3.secret-key")?;
    Some(Credentials::Keys {
        access,
        secret,
        token: None,
    })
}

/// Fails if a key has characters that cannot be sent. The access key and the token are sent in
/// headers.
fn check_characters(credentials: &Credentials) -> Result<(), String> {
    let Credentials::Keys {
        access,
        secret,
        token,
    } = credentials
    else {
        return Ok(());
    };

    let fits_header = |text: &str| text.chars().all(|c| c == ' ' || c.is_ascii_graphic());
    let what = if !fits_header(access) {
        "access key"
    } else if secret.expose().contains(char::is_control) {
        "secret key"
    } else if token
        .as_ref()
        .is_some_and(|token| !fits_header(token.expose()))
    {
        "session token"
    } else {
        return Ok(());
    };
    Err(format!(
        "the S3 {what} contains an invalid character, such as a newline in the middle: set it again"
    ))
}

/// The message if there are neither keys nor a role.
pub const NO_CREDENTIALS: &str = "no S3 credentials: set s3.access-key and s3.secret-key, or AWS_ACCESS_KEY_ID and \
     AWS_SECRET_ACCESS_KEY, or use a machine that has a role";

/// True if the first class of a list is Hadoop's or Amazon's class for requests without a
/// signature. Flink asks the first class first.
fn begins_with_anonymous(classes: &str) -> bool {
    let first = classes.split(',').next().unwrap_or("").trim();
    let name = first.rsplit('.').next().unwrap_or(first);
    name == "AnonymousAWSCredentialsProvider" || name == "AnonymousCredentialsProvider"
}

impl fmt::Debug for S3Settings {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("S3Settings").finish_non_exhaustive()
    }
}

/// Where a bucket is, and with which credentials it is read.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Bucket {
    pub name: String,
    pub address: Address,
    pub credentials: Credentials,
    /// True if the configuration names a role. Flink assumes it, fctl does not.
    pub has_role: bool,
}

/// How requests to a bucket are signed.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Credentials {
    /// Keys of a user or of a session.
    Keys {
        /// The access key, which names the user.
        access: String,
        /// The secret key, which signs the requests.
        secret: Secret,
        /// The session token of keys that expire.
        token: Option<Secret>,
    },
    /// Requests are not signed.
    Anonymous,
    /// The machine provides credentials: by web identity, for the container, or for the instance.
    /// With the environment variables that say how.
    Machine(Vec<(&'static str, String)>),
}

/// A value that `Debug` does not show.
#[derive(Clone, PartialEq, Eq)]
pub struct Secret(String);

impl Secret {
    fn new(value: &str) -> Self {
        Self(value.to_owned())
    }

    /// The value itself. Use it only to sign or to send a request.
    pub fn expose(&self) -> &str {
        &self.0
    }
}

impl fmt::Debug for Secret {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(crate::config::secrets::HIDDEN)
    }
}

#[cfg(test)]
mod tests;
