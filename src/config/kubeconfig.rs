//! Reads kubeconfig files, and chooses the server and the login of a context as kubectl does.

use super::base64;
use serde::{Deserialize, Deserializer};
use serde_json::Value;
use std::collections::BTreeMap;
use std::fmt;
use std::path::{Path, PathBuf};

/// A token, a password or a key. `Debug` does not show it.
#[derive(Clone, PartialEq, Eq, Deserialize)]
pub struct SecretText(pub String);

impl fmt::Debug for SecretText {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("<hidden>")
    }
}

/// The contents of one kubeconfig, or of several that were merged.
#[derive(Debug, Default, Deserialize)]
#[serde(default, rename_all = "kebab-case")]
pub struct Kubeconfig {
    #[serde(deserialize_with = "unless_empty")]
    current_context: Option<String>,
    #[serde(deserialize_with = "or_default")]
    contexts: Vec<NamedEntry>,
    #[serde(deserialize_with = "or_default")]
    clusters: Vec<NamedEntry>,
    #[serde(deserialize_with = "or_default")]
    users: Vec<NamedEntry>,
}

/// An item of one of the lists of a kubeconfig. Only the field of its list is set.
#[derive(Debug, Default, Deserialize)]
#[serde(default)]
struct NamedEntry {
    name: String,
    context: Option<ContextEntry>,
    cluster: Option<ClusterEntry>,
    user: Option<UserEntry>,
    extension: Option<Value>,
}

#[derive(Debug, Clone, Default, Deserialize)]
#[serde(default)]
struct ContextEntry {
    #[serde(deserialize_with = "or_default")]
    cluster: String,
    #[serde(deserialize_with = "unless_empty")]
    user: Option<String>,
    #[serde(deserialize_with = "unless_empty")]
    namespace: Option<String>,
}

/// How to reach an API server. The URLs are secrets because they can contain a password.
#[derive(Debug, Default, Deserialize)]
#[serde(default, rename_all = "kebab-case")]
pub struct ClusterEntry {
    #[serde(deserialize_with = "unless_empty")]
    pub server: Option<SecretText>,
    #[serde(deserialize_with = "unless_empty")]
    pub proxy_url: Option<SecretText>,
    /// The name that the server's certificate must have, instead of the host of `server`.
    #[serde(deserialize_with = "unless_empty")]
    pub tls_server_name: Option<String>,
    #[serde(deserialize_with = "or_default")]
    pub insecure_skip_tls_verify: bool,
    #[serde(deserialize_with = "unless_empty")]
    pub certificate_authority: Option<PathBuf>,
    #[serde(deserialize_with = "unless_empty")]
    certificate_authority_data: Option<SecretText>,
    #[serde(deserialize_with = "or_default")]
    extensions: Vec<NamedEntry>,
}

/// How to log in to an API server.
#[derive(Debug, Clone, Default, Deserialize)]
#[serde(default, rename_all = "kebab-case")]
pub struct UserEntry {
    #[serde(deserialize_with = "unless_empty")]
    token: Option<SecretText>,
    #[serde(rename = "tokenFile", deserialize_with = "unless_empty")]
    token_file: Option<PathBuf>,
    #[serde(deserialize_with = "unless_empty")]
    username: Option<String>,
    password: Option<SecretText>,
    #[serde(deserialize_with = "unless_empty")]
    client_certificate: Option<PathBuf>,
    #[serde(deserialize_with = "unless_empty")]
    client_certificate_data: Option<SecretText>,
    #[serde(deserialize_with = "unless_empty")]
    client_key: Option<PathBuf>,
    #[serde(deserialize_with = "unless_empty")]
    client_key_data: Option<SecretText>,
    exec: Option<ExecLogin>,
    auth_provider: Option<AuthProvider>,
    #[serde(rename = "as", deserialize_with = "unless_empty")]
    pub as_user: Option<String>,
    #[serde(deserialize_with = "unless_empty")]
    pub as_uid: Option<String>,
    #[serde(deserialize_with = "or_default")]
    pub as_groups: Vec<String>,
    #[serde(deserialize_with = "or_default")]
    pub as_user_extra: BTreeMap<String, Vec<String>>,
    /// The kubeconfig that has this entry.
    #[serde(skip)]
    pub file: PathBuf,
}

/// A command that prints a token or a client certificate.
#[derive(Debug, Clone, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct ExecLogin {
    pub api_version: String,
    pub command: PathBuf,
    #[serde(deserialize_with = "or_default")]
    pub args: Vec<SecretText>,
    #[serde(deserialize_with = "or_default")]
    pub env: Vec<ExecVariable>,
    #[serde(deserialize_with = "unless_empty")]
    pub install_hint: Option<String>,
    #[serde(deserialize_with = "or_default")]
    pub provide_cluster_info: bool,
    /// `Never`, `IfAvailable` or `Always`: whether the command reads from the terminal.
    pub interactive_mode: Option<String>,
}

/// An environment variable for an [`ExecLogin`].
#[derive(Debug, Clone, Deserialize)]
pub struct ExecVariable {
    pub name: String,
    pub value: Option<SecretText>,
}

#[derive(Debug, Clone, Default, Deserialize)]
#[serde(default)]
struct AuthProvider {
    name: String,
    #[serde(deserialize_with = "or_default")]
    config: BTreeMap<String, Option<SecretText>>,
}

/// Where certificates or a key in the format PEM are.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum PemSource {
    File(PathBuf),
    Inline(SecretText),
}

/// Where the header `Authorization` comes from.
#[derive(Debug, Clone)]
pub enum TokenSource {
    None,
    Token(SecretText),
    /// The `id-token` of the auth-provider `oidc`. Only kubectl renews it.
    Oidc(SecretText),
    File(PathBuf),
    Password(String, SecretText),
    Exec(ExecLogin),
}

/// The server and the login of one context.
#[derive(Debug, Default)]
pub struct ChosenContext {
    /// `None` for the service account of a pod.
    pub name: Option<String>,
    pub namespace: Option<String>,
    pub cluster: ClusterEntry,
    pub user: UserEntry,
}

/// Why a kubeconfig cannot be used. It contains no secret.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum KubeconfigFault {
    /// The text is not YAML or JSON, or a field has the wrong type.
    Malformed {
        line: Option<usize>,
    },
    NoCurrentContext {
        known: Vec<String>,
    },
    UnknownContext {
        name: String,
        known: Vec<String>,
    },
    /// A context names a `cluster` or a `user` that is not defined.
    MissingEntry {
        kind: &'static str,
        name: String,
    },
    NotBase64 {
        field: &'static str,
    },
    /// There is a client certificate without a key, or a key without a certificate.
    HalfOfKeyPair,
    UnsupportedProvider {
        name: String,
    },
    NoOidcToken,
}

impl Kubeconfig {
    /// Reads YAML or JSON. Relative paths in the text count from the directory of `file`.
    ///
    /// # Errors
    /// Fails if the text is not a kubeconfig. The parser's message is dropped: it can quote a token.
    pub fn read(text: &str, file: &Path) -> Result<Self, KubeconfigFault> {
        let text = text.trim_start_matches('\u{feff}');
        // Not all JSON is YAML for this parser, for example an escaped surrogate pair.
        let parsed = serde_json::from_str(text).or_else(|_| serde_yaml::from_str(text));
        let parsed: Option<Self> = parsed.map_err(|error| KubeconfigFault::Malformed {
            line: error.location().map(|location| location.line()),
        })?;
        let mut config = parsed.unwrap_or_default();

        let directory = file.parent().unwrap_or(Path::new(""));
        for cluster in config.clusters.iter_mut().flat_map(|one| &mut one.cluster) {
            resolve(&mut cluster.certificate_authority, directory);
        }
        for user in config.users.iter_mut().flat_map(|one| &mut one.user) {
            user.file = file.to_owned();
            resolve(&mut user.token_file, directory);
            resolve(&mut user.client_certificate, directory);
            resolve(&mut user.client_key, directory);

            // A command without a slash is searched in $PATH.
            let has_slash = |exec: &&mut ExecLogin| exec.command.to_string_lossy().contains('/');
            if let Some(exec) = user.exec.as_mut().filter(has_slash) {
                exec.command = directory.join(&exec.command);
            }
        }
        Ok(config)
    }

    /// Adds a later file of `$KUBECONFIG`. Of two entries with the same name, the first one counts.
    pub fn merge(&mut self, later: Self) {
        self.current_context = self.current_context.take().or(later.current_context);
        self.contexts.extend(later.contexts);
        self.clusters.extend(later.clusters);
        self.users.extend(later.users);
    }

    pub const fn has_contexts(&self) -> bool {
        !self.contexts.is_empty()
    }

    /// The context with the name `wanted`, or else the current one.
    ///
    /// # Errors
    /// Fails if the context, its cluster or its user is not defined.
    pub fn choose(self, wanted: Option<&str>) -> Result<ChosenContext, KubeconfigFault> {
        let mut known: Vec<String> = self.contexts.iter().map(|one| one.name.clone()).collect();
        known.sort_unstable();
        known.dedup();

        let Some(name) = wanted.map(str::to_owned).or(self.current_context) else {
            return Err(KubeconfigFault::NoCurrentContext { known });
        };
        let Ok(context) = take_entry(self.contexts, "context", &name) else {
            return Err(KubeconfigFault::UnknownContext { name, known });
        };
        let context = context.context.unwrap_or_default();

        let cluster = take_entry(self.clusters, "cluster", &context.cluster)?.cluster;
        let user = match &context.user {
            Some(user) => take_entry(self.users, "user", user)?.user,
            None => None,
        };
        Ok(ChosenContext {
            name: Some(name),
            namespace: context.namespace,
            cluster: cluster.unwrap_or_default(),
            user: user.unwrap_or_default(),
        })
    }
}

impl ChosenContext {
    /// The access of a pod. `directory` has the files of its service account.
    pub fn of_pod(server: String, directory: &Path, namespace: Option<String>) -> Self {
        Self {
            name: None,
            namespace,
            cluster: ClusterEntry {
                server: Some(SecretText(server)),
                certificate_authority: Some(directory.join("ca.crt")),
                ..ClusterEntry::default()
            },
            user: UserEntry {
                token_file: Some(directory.join("token")),
                ..UserEntry::default()
            },
        }
    }
}

impl ClusterEntry {
    /// The issuers to trust. `None` means those of the system.
    ///
    /// # Errors
    /// Fails if the data is not Base64.
    pub fn authority(&self) -> Result<Option<PemSource>, KubeconfigFault> {
        pem_source(
            self.certificate_authority_data.as_ref(),
            self.certificate_authority.as_deref(),
            "certificate-authority-data",
        )
    }

    /// The settings that this cluster has for login commands.
    pub fn exec_extension(&self) -> Option<&Value> {
        let mut extensions = self.extensions.iter();
        let entry = extensions.find(|one| one.name == "client.authentication.k8s.io/exec");
        entry?.extension.as_ref()
    }
}

impl UserEntry {
    /// The client certificate and its key.
    ///
    /// # Errors
    /// Fails if only one of them is given, or if their data is not Base64.
    pub fn key_pair(&self) -> Result<Option<(PemSource, PemSource)>, KubeconfigFault> {
        let certificate = pem_source(
            self.client_certificate_data.as_ref(),
            self.client_certificate.as_deref(),
            "client-certificate-data",
        )?;
        let key = pem_source(
            self.client_key_data.as_ref(),
            self.client_key.as_deref(),
            "client-key-data",
        )?;

        match (certificate, key) {
            (Some(certificate), Some(key)) => Ok(Some((certificate, key))),
            (None, None) => Ok(None),
            _ => Err(KubeconfigFault::HalfOfKeyPair),
        }
    }

    /// Chooses among the logins of this user. A command runs only if there is no other login.
    ///
    /// # Errors
    /// Fails if the login needs an `auth-provider` that fctl does not have.
    pub fn token_source(&self) -> Result<TokenSource, KubeconfigFault> {
        if let Some(path) = &self.token_file {
            return Ok(TokenSource::File(path.clone()));
        }
        if let Some(token) = &self.token {
            return Ok(TokenSource::Token(token.clone()));
        }
        if let (Some(name), Some(password)) = (&self.username, &self.password) {
            return Ok(TokenSource::Password(name.clone(), password.clone()));
        }
        if let Some(provider) = &self.auth_provider {
            return provider.token_source();
        }

        Ok(match &self.exec {
            Some(exec) if self.key_pair()?.is_none() => TokenSource::Exec(exec.clone()),
            _ => TokenSource::None,
        })
    }
}

impl AuthProvider {
    fn token_source(&self) -> Result<TokenSource, KubeconfigFault> {
        if self.name != "oidc" {
            let name = self.name.clone();
            return Err(KubeconfigFault::UnsupportedProvider { name });
        }
        let token = self.config.get("id-token").cloned().flatten();
        let token = token.filter(|token| !token.0.is_empty());
        token
            .map(TokenSource::Oidc)
            .ok_or(KubeconfigFault::NoOidcToken)
    }
}

impl From<String> for SecretText {
    fn from(text: String) -> Self {
        Self(text)
    }
}

fn take_entry(
    entries: Vec<NamedEntry>,
    kind: &'static str,
    name: &str,
) -> Result<NamedEntry, KubeconfigFault> {
    let entry = entries.into_iter().find(|entry| entry.name == name);
    entry.ok_or_else(|| KubeconfigFault::MissingEntry {
        kind,
        name: name.to_owned(),
    })
}

fn resolve(path: &mut Option<PathBuf>, directory: &Path) {
    *path = path.take().map(|path| directory.join(path));
}

/// The data counts if a file is named, too. `field` is the name of the data in the kubeconfig.
fn pem_source(
    data: Option<&SecretText>,
    file: Option<&Path>,
    field: &'static str,
) -> Result<Option<PemSource>, KubeconfigFault> {
    let Some(data) = data else {
        return Ok(file.map(|file| PemSource::File(file.to_owned())));
    };
    let bytes = base64::decode(&data.0).ok_or(KubeconfigFault::NotBase64 { field })?;
    let pem = String::from_utf8_lossy(&bytes).into_owned();
    Ok(Some(PemSource::Inline(SecretText(pem))))
}

/// Go writes an empty list as `null`.
fn or_default<'de, D: Deserializer<'de>, T: Deserialize<'de> + Default>(
    deserializer: D,
) -> Result<T, D::Error> {
    Ok(Option::deserialize(deserializer)?.unwrap_or_default())
}

/// Go writes a text that is not set as `""`.
fn unless_empty<'de, D: Deserializer<'de>, T: From<String>>(
    deserializer: D,
) -> Result<Option<T>, D::Error> {
    let text = Option::<String>::deserialize(deserializer)?;
    Ok(text.filter(|text| !text.is_empty()).map(T::from))
}

#[cfg(test)]
mod tests {
    use super::{ChosenContext, Kubeconfig, KubeconfigFault, PemSource, SecretText, TokenSource};
    use std::path::Path;

    fn read(text: &str) -> Result<Kubeconfig, KubeconfigFault> {
        Kubeconfig::read(text, Path::new("/home/a/config"))
    }

    /// A kubeconfig with one context. `user` has the fields of its user.
    fn config_text(name: &str, user: &str) -> String {
        format!(
            "current-context: {name}\n\
             contexts: [{{name: {name}, context: {{cluster: c, user: u, namespace: ''}}}}]\n\
             clusters: [{{name: c, cluster: {{server: 'https://{name}', certificate-authority: ca.crt}}}}]\n\
             users: [{{name: u, user: {{{user}}}}}]\n"
        )
    }

    fn context(user: &str) -> ChosenContext {
        read(&config_text("a", user)).unwrap().choose(None).unwrap()
    }

    #[test]
    fn paths_count_from_the_file() {
        let chosen =
            context("client-certificate: /pki/a.crt, client-key: a.key, client-key-data: a2V5");
        let authority = PemSource::File("/home/a/ca.crt".into());
        assert_eq!(chosen.cluster.authority(), Ok(Some(authority)));
        let key = PemSource::Inline(SecretText("key".to_owned()));
        assert_eq!(
            chosen.user.key_pair(),
            Ok(Some((PemSource::File("/pki/a.crt".into()), key)))
        );
        assert_eq!(chosen.namespace, None);

        for (command, expected) in [("aws", "aws"), ("bin/login", "/home/a/bin/login")] {
            let user = context(&format!(
                "exec: {{command: {command}, args: null, env: null}}"
            ))
            .user;
            assert_eq!(user.exec.unwrap().command, Path::new(expected));
        }
    }

    #[test]
    fn the_first_file_wins() {
        let merged = || {
            let mut config = read("").unwrap();
            config.merge(read(&config_text("a", "")).unwrap());
            config.merge(read(&config_text("b", "")).unwrap());
            config
        };
        assert_eq!(merged().choose(None).unwrap().name.as_deref(), Some("a"));
        assert_eq!(
            merged()
                .choose(Some("b"))
                .unwrap()
                .cluster
                .server
                .unwrap()
                .0,
            "https://a"
        );

        let (name, known) = ("x".to_owned(), vec!["a".to_owned(), "b".to_owned()]);
        let fault = merged().choose(Some("x")).unwrap_err();
        assert_eq!(fault, KubeconfigFault::UnknownContext { name, known });
    }

    #[test]
    fn empty_files_and_json_are_read() {
        let json = "\u{feff}{\n\t\"current-context\": \"\",\n\t\"contexts\": null\n}";
        for text in [
            "",
            "# nothing\n",
            "contexts: null\nusers: []\npreferences: {}\n",
            json,
        ] {
            let fault = read(text).unwrap().choose(None).unwrap_err();
            assert_eq!(
                fault,
                KubeconfigFault::NoCurrentContext { known: Vec::new() }
            );
        }
    }

    #[test]
    fn a_command_runs_only_without_another_login() {
        let source = |user: &str| {
            context(&format!("exec: {{command: a}}, {user}"))
                .user
                .token_source()
        };
        assert!(matches!(source("token: ''"), Ok(TokenSource::Exec(_))));
        assert!(matches!(source("token: 123"), Ok(TokenSource::Token(_))));
        assert!(matches!(
            source("token: a, tokenFile: b"),
            Ok(TokenSource::File(_))
        ));
        assert!(matches!(
            source("client-certificate: a, client-key: b"),
            Ok(TokenSource::None)
        ));
        assert!(matches!(
            source("client-key: b"),
            Err(KubeconfigFault::HalfOfKeyPair)
        ));
    }

    #[test]
    fn oidc_is_the_only_auth_provider() {
        let source = |fields: &str| {
            context(&format!("auth-provider: {{{fields}}}"))
                .user
                .token_source()
        };
        assert!(matches!(
            source("name: oidc, config: {id-token: a}"),
            Ok(TokenSource::Oidc(_))
        ));
        assert!(matches!(
            source("name: oidc"),
            Err(KubeconfigFault::NoOidcToken)
        ));
        assert!(matches!(
            source("name: gcp"),
            Err(KubeconfigFault::UnsupportedProvider { .. })
        ));
    }

    #[test]
    fn secrets_are_not_shown() {
        let user = "token: s3cret, exec: {args: [s3cret], env: [{name: A, value: s3cret}]}";
        assert!(!format!("{:?}", context(user)).contains("s3cret"));

        let fault = read("kind: Config\nusers: s3cret\n").unwrap_err();
        assert_eq!(fault, KubeconfigFault::Malformed { line: Some(2) });
    }
}
