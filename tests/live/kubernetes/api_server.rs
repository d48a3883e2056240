//! A real Kubernetes API server with its etcd. No kubelet and no controller runs: Flink's high
//! availability needs neither.

use crate::jars;
use crate::machine::{Dir, Process, port, wait};
use crate::secure::certificates::{CA, SERVER, StoreType};
use base64::Engine as _;
use base64::prelude::{BASE64_STANDARD, BASE64_URL_SAFE_NO_PAD};
use serde_json::{Value, json};
use std::io::Write as _;
use std::path::{Path, PathBuf};
use std::process::{Command, Output, Stdio};
use std::time::Duration;

/// The namespace of every context. It exists from the start.
pub(crate) const NAMESPACE: &str = "flink";

const ADMIN_TOKEN: &str = "admin-token-5817";
const ISSUER: &str = "https://localhost";
const LIMIT: Duration = Duration::from_secs(120);

/// Logs each request of a service account before it is answered.
const AUDIT_POLICY: &str = "apiVersion: audit.k8s.io/v1\nkind: Policy\n\
    omitStages: [ResponseStarted, ResponseComplete]\n\
    rules: [{level: Metadata, userGroups: ['system:serviceaccounts']}]\n";

#[derive(Debug)]
pub(crate) struct ApiServer {
    pub(crate) port: u16,
    server: Process,
    _etcd: Process,
    etcd_url: String,
    dir: Dir,
}

/// A service account of [`NAMESPACE`].
#[derive(Debug)]
pub(crate) struct Account {
    pub(crate) name: String,
    pub(crate) token: String,
    pub(crate) kubeconfig: String,
}

/// Verbs and resources, as `kubectl create role` takes them: `("get,list", "configmaps")`.
pub(crate) type Right<'a> = (&'a str, &'a str);

impl ApiServer {
    /// Starts etcd and the API server with RBAC, and waits until they are ready.
    pub(crate) fn start() -> Self {
        let dir = Dir::new("kubernetes");
        let (etcd_url, api_port) = (format!("http://127.0.0.1:{}", port()), port());
        let api = Self {
            port: api_port,
            _etcd: start_etcd(dir.path(), &etcd_url),
            server: start_server(dir.path(), &etcd_url, api_port),
            etcd_url,
            dir,
        };
        api.write_kubeconfig("admin", &json!({ "token": ADMIN_TOKEN }));
        api.wait_until_ready();
        api.kubectl(&["create", "namespace", NAMESPACE]);
        api
    }

    /// Starts the API server after [`Self::kill`], and waits until it is ready.
    pub(crate) fn start_again(&mut self) {
        self.server = start_server(self.dir.path(), &self.etcd_url, self.port);
        self.wait_until_ready();
    }

    fn wait_until_ready(&self) {
        wait("the API server", LIMIT, || {
            let is_ready = self
                .try_kubectl(&["get", "--raw", "/readyz"], "")
                .status
                .success();
            if !is_ready {
                // Each attempt starts a process, and the server needs the processor.
                std::thread::sleep(Duration::from_millis(400));
            }
            is_ready.then_some(())
        });
    }

    /// Ends the API server at once.
    pub(crate) fn kill(&mut self) {
        self.server.kill();
    }

    /// Sends a signal, for example `STOP`, to the API server.
    pub(crate) fn signal(&self, name: &str) {
        self.server.signal(name);
    }

    /// The kubeconfig of a user who may do everything.
    pub(crate) fn admin_kubeconfig(&self) -> String {
        self.kubeconfig_path("admin")
    }

    fn kubeconfig_path(&self, name: &str) -> String {
        format!("{}/{name}.kubeconfig", self.dir.path().display())
    }

    /// Writes a kubeconfig with one context, and returns its path. `user` has the credentials.
    pub(crate) fn write_kubeconfig(&self, name: &str, user: &Value) -> String {
        let authority = std::fs::read(CA.trust_store(StoreType::Pem)).expect("a certificate");
        let config = json!({
            "apiVersion": "v1",
            "kind": "Config",
            "clusters": [{"name": "test", "cluster": {
                "server": format!("https://127.0.0.1:{}", self.port),
                "certificate-authority-data": BASE64_STANDARD.encode(authority),
            }}],
            "users": [{"name": name, "user": user}],
            "contexts": [{"name": "test", "context": {"cluster": "test", "user": name, "namespace": NAMESPACE}}],
            "current-context": "test",
        });

        let path = self.kubeconfig_path(name);
        std::fs::write(&path, serde_yaml::to_string(&config).expect("YAML")).expect("a file");
        path
    }

    /// Starts `kubectl proxy` as the administrator on a port of 127.0.0.1.
    pub(crate) fn start_proxy(&self, port: u16) -> Process {
        let mut proxy = program("kubectl");
        proxy.args([
            "proxy",
            "--kubeconfig",
            &self.admin_kubeconfig(),
            "--port",
            &port.to_string(),
        ]);
        Process::start(&mut proxy, self.dir.path().join("proxy.log"))
    }

    /// Writes a kubeconfig for a gateway without TLS and without a login, and returns its path.
    pub(crate) fn kubeconfig_for(&self, url: &str) -> String {
        let path = self.write_kubeconfig(&format!("gateway-{}", port()), &json!({}));
        let text = std::fs::read_to_string(&path).expect("a file");
        let own_url = format!("https://127.0.0.1:{}", self.port);
        std::fs::write(&path, text.replace(&own_url, url)).expect("a file");
        path
    }

    /// Sets the status that a kubelet reports for a pod that runs.
    pub(crate) fn set_running(&self, pod: &str, ip: &str) {
        let status = json!({"status": {"phase": "Running", "podIP": ip, "podIPs": [{"ip": ip}]}});
        let patch = [
            "--subresource=status",
            "--type=merge",
            "--patch",
            &status.to_string(),
        ];
        self.kubectl(&[&["patch", "pod", pod][..], &patch].concat());
    }

    /// Runs kubectl as the administrator, and returns what it printed.
    pub(crate) fn kubectl(&self, args: &[&str]) -> String {
        let output = self.try_kubectl(args, "");
        assert!(output.status.success(), "kubectl {args:?}: {output:?}");
        String::from_utf8(output.stdout).expect("UTF-8")
    }

    fn try_kubectl(&self, args: &[&str], input: &str) -> Output {
        let mut command = program("kubectl");
        command.args(["--kubeconfig", &self.admin_kubeconfig(), "--cache-dir"]);
        command.arg(self.dir.path().join("cache")).args(args);
        output_with_input(&mut command, input)
    }

    /// Creates an object, or the items of a list.
    pub(crate) fn create(&self, object: &Value) {
        let args = ["create", "--validate=false", "--filename", "-"];
        let output = self.try_kubectl(&args, &object.to_string());
        assert!(output.status.success(), "{object}: {output:?}");
    }

    /// Changes an object such as `configmap/NAME` with a JSON merge patch.
    pub(crate) fn patch(&self, object: &str, patch: &Value) {
        self.kubectl(&[
            "patch",
            object,
            "--type=merge",
            "--patch",
            &patch.to_string(),
        ]);
    }

    /// The ConfigMaps of [`NAMESPACE`] as a list that [`Self::create`] takes.
    pub(crate) fn config_maps(&self) -> Value {
        let printed = self.kubectl(&["get", "configmaps", "--output", "json"]);
        without_server_fields(serde_json::from_str(&printed).expect("JSON"))
    }

    /// Creates a service account that has only these rights, and only in [`NAMESPACE`].
    pub(crate) fn account(&self, name: &str, rights: &[Right<'_>]) -> Account {
        self.kubectl(&["create", "serviceaccount", name]);
        let token = self.kubectl(&["create", "token", name]).trim().to_owned();
        let account = Account {
            name: format!("system:serviceaccount:{NAMESPACE}:{name}"),
            kubeconfig: self.write_kubeconfig(name, &json!({ "token": token })),
            token,
        };

        for right in rights {
            self.grant(&account.name, *right);
        }
        account
    }

    /// Gives a user a right in [`NAMESPACE`], and waits until the API server applies it.
    pub(crate) fn grant(&self, user: &str, (verbs, resource): Right<'_>) {
        let role = format!("role-{}", port());
        self.kubectl(&[
            "create",
            "role",
            &role,
            "--verb",
            verbs,
            "--resource",
            resource,
        ]);
        self.kubectl(&[
            "create",
            "rolebinding",
            &role,
            "--role",
            &role,
            "--user",
            user,
        ]);

        let verb = verbs.split(',').next().expect("a verb");
        let (resource, part) = resource.split_once('/').unwrap_or((resource, ""));
        let question = [
            "auth",
            "can-i",
            verb,
            resource,
            "--subresource",
            part,
            "--as",
            user,
        ];
        wait("the new right", LIMIT, || {
            self.try_kubectl(&question, "")
                .status
                .success()
                .then_some(())
        });
    }

    /// The paths of the requests that an account has sent so far.
    pub(crate) fn requests_of(&self, account: &Account) -> Vec<String> {
        let log = std::fs::read_to_string(self.dir.path().join("audit.log")).unwrap_or_default();
        log.lines()
            .map(|line| serde_json::from_str::<Value>(line).expect("an audit event"))
            .filter(|event| event["user"]["username"] == account.name.as_str())
            .map(|event| event["requestURI"].as_str().expect("a path").to_owned())
            .collect()
    }
}

impl Account {
    /// The account's token with a valid signature, but expired in 2020. The API server itself
    /// issues no token for less than ten minutes.
    pub(crate) fn expired_token(&self) -> String {
        let parts: Vec<&str> = self.token.split('.').collect();
        let claims = BASE64_URL_SAFE_NO_PAD.decode(parts[1]).expect("Base64");
        let mut claims: Value = serde_json::from_slice(&claims).expect("JSON");
        for (claim, seconds) in [
            ("iat", 1_600_000_000),
            ("nbf", 1_600_000_000),
            ("exp", 1_600_003_600),
        ] {
            claims[claim] = json!(seconds);
        }

        let signed = format!(
            "{}.{}",
            parts[0],
            BASE64_URL_SAFE_NO_PAD.encode(claims.to_string())
        );
        let mut openssl = Command::new("openssl");
        openssl.args(["dgst", "-sha256", "-sign"]).arg(server_key());
        let signature = output_with_input(&mut openssl, &signed).stdout;
        format!("{signed}.{}", BASE64_URL_SAFE_NO_PAD.encode(signature))
    }
}

/// A list of objects without the fields that the API server sets.
pub(crate) fn without_server_fields(mut list: Value) -> Value {
    for item in list["items"].as_array_mut().expect("a list") {
        let metadata = item["metadata"].as_object_mut().expect("metadata");
        for field in ["creationTimestamp", "resourceVersion", "uid"] {
            metadata.remove(field);
        }
    }
    list
}

fn start_etcd(dir: &Path, url: &str) -> Process {
    let mut etcd = program("etcd");
    etcd.args(["--unsafe-no-fsync", "--data-dir"])
        .arg(dir.join("etcd"))
        .args(["--listen-client-urls", url, "--advertise-client-urls", url])
        .args([
            "--listen-peer-urls",
            &format!("http://127.0.0.1:{}", port()),
        ]);
    Process::start(&mut etcd, dir.join("etcd.log"))
}

fn start_server(dir: &Path, etcd_url: &str, port: u16) -> Process {
    let (tokens, policy) = (dir.join("tokens.csv"), dir.join("audit.yaml"));
    std::fs::write(&tokens, format!("{ADMIN_TOKEN},admin,1,system:masters\n")).expect("a file");
    std::fs::write(&policy, AUDIT_POLICY).expect("a file");
    let files = [
        ("--tls-cert-file", SERVER.certificate()),
        ("--tls-private-key-file", server_key()),
        ("--client-ca-file", CA.trust_store(StoreType::Pem)),
        ("--service-account-key-file", server_key()),
        ("--service-account-signing-key-file", server_key()),
        ("--token-auth-file", tokens),
        ("--audit-policy-file", policy),
        ("--audit-log-path", dir.join("audit.log")),
    ];

    let mut server = program("kube-apiserver");
    for (flag, file) in files {
        server.arg(flag).arg(file);
    }
    server
        .args([
            "--etcd-servers",
            etcd_url,
            "--secure-port",
            &port.to_string(),
        ])
        .args(["--bind-address=127.0.0.1", "--advertise-address=127.0.0.1"])
        .args([
            "--authorization-mode=RBAC",
            "--service-account-issuer",
            ISSUER,
        ])
        .arg("--service-cluster-ip-range=10.96.0.0/24")
        // Both need a controller or a kubelet.
        .arg("--disable-admission-plugins=ServiceAccount")
        .arg("--endpoint-reconciler-type=none");
    Process::start(&mut server, dir.join("apiserver.log"))
}

/// The key of the server's certificate. It also signs the tokens.
fn server_key() -> PathBuf {
    SERVER.certificate().with_extension("key")
}

/// A program that `tests/run` fetched, or else the one on the `PATH`.
pub(super) fn program(name: &str) -> Command {
    let fetched = jars::cache().join("kubernetes/bin").join(name);
    Command::new(if fetched.exists() {
        fetched
    } else {
        name.into()
    })
}

fn output_with_input(command: &mut Command, input: &str) -> Output {
    command
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped());
    let mut child = command
        .spawn()
        .unwrap_or_else(|e| panic!("{command:?}: {e}"));
    let mut stdin = child.stdin.take().expect("a pipe");
    stdin
        .write_all(input.as_bytes())
        .expect("the input is read");
    drop(stdin);
    child.wait_with_output().expect("the program ends")
}
