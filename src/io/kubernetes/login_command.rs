//! Runs the login command of a kubeconfig, such as `aws eks get-token`, and reads the
//! `ExecCredential` that it prints.

use super::endpoint::Endpoint;
use super::failure::{ApiFailure, foreign_text};
use crate::config::kubeconfig::{ClusterEntry, ExecLogin, SecretText};
use crate::config::{base64, secrets};
use crate::io::limits::MAX_LOGIN_OUTPUT_BYTES;
use crate::io::login::lock;
use crate::io::runtime::within_limit;
use crate::visible::Gate;
use crate::words::{read_time, size};
use serde::Deserialize;
use serde_json::{Value, json};
use std::io::{ErrorKind, IsTerminal as _, Read, Write as _};
use std::process::{Child, Command, ExitStatus, Stdio};
use std::sync::{Arc, Mutex};
use std::thread::JoinHandle;
use std::time::{Duration, Instant};

const API_VERSIONS: [&str; 2] = [
    "client.authentication.k8s.io/v1",
    "client.authentication.k8s.io/v1beta1",
];
/// The time limit of a command. Those of the clouds take a few seconds.
const LIMIT: Duration = Duration::from_secs(30);
/// The time limit if a person at the terminal may have to log in with a browser.
const LIMIT_WITH_PERSON: Duration = Duration::from_secs(180);
/// How long fctl waits for the end of the output after the command has exited. A process that the
/// command has left behind can keep the pipes open.
const OUTPUT_GRACE: Duration = Duration::from_secs(1);
const POLL_INTERVAL: Duration = Duration::from_millis(2);
/// How many of the last lines of standard error a message shows.
const TAIL_LINES: usize = 3;

/// Whether the command may talk to the user.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Terminal {
    /// The command gets the terminal, if there is one.
    Offered,
    /// fctl may be drawing on the terminal, as with `--watch`.
    InUse,
}

/// The `status` of an `ExecCredential`.
#[derive(Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub(super) struct ExecOutput {
    pub(super) token: Option<SecretText>,
    pub(super) client_certificate_data: Option<SecretText>,
    pub(super) client_key_data: Option<SecretText>,
    expiration_timestamp: Option<String>,
}

impl ExecOutput {
    pub(super) fn expires_ms(&self) -> Option<i64> {
        read_time(self.expiration_timestamp.as_deref()?)
    }
}

/// A login command with its input.
#[derive(Debug)]
pub(super) struct LoginCommand {
    login: ExecLogin,
    /// `spec.cluster` of the input, as JSON. `None` without `provideClusterInfo`.
    cluster_info: Option<SecretText>,
}

impl LoginCommand {
    pub(super) fn new(login: ExecLogin, cluster: &ClusterEntry, endpoint: &Endpoint) -> Self {
        let trust = endpoint.trust.as_ref();
        let authority = trust.and_then(|trust| trust.authority_pem.as_ref());
        let mut info = json!({
            "server": cluster.server.as_ref().map(|url| &url.0),
            "tls-server-name": cluster.tls_server_name,
            "insecure-skip-tls-verify": cluster.insecure_skip_tls_verify,
            "certificate-authority-data": authority.map(|pem| base64::encode(pem.as_bytes())),
            "proxy-url": cluster.proxy_url.as_ref().map(|url| &url.0),
            "config": cluster.exec_extension(),
        });
        if let Some(fields) = info.as_object_mut() {
            fields.retain(|_, value| !value.is_null());
        }

        Self {
            cluster_info: (login.provide_cluster_info).then(|| SecretText(info.to_string())),
            login,
        }
    }

    /// For example ``the login command `aws` ``. Its arguments can contain secrets.
    pub(super) fn text(&self) -> String {
        let command = foreign_text(&self.login.command.to_string_lossy());
        format!("the login command `{command}`")
    }

    /// Runs the command, and blocks until it has exited.
    pub(super) fn run(&self, terminal: Terminal) -> Result<ExecOutput, ApiFailure> {
        self.check_version()?;
        let has_person = terminal == Terminal::Offered && std::io::stderr().is_terminal();
        let mut child = self.start(has_person)?;

        let stdout = Capture::start(child.stdout.take(), |_| {});
        // A command that needs a browser or a code says so on standard error, and then waits.
        let on_stderr: fn(&[u8]) = if has_person { show_to_user } else { |_| {} };
        let stderr = Capture::start(child.stderr.take(), on_stderr);

        let limit = within_limit(if has_person { LIMIT_WITH_PERSON } else { LIMIT });
        let reason = match wait_for_exit(&mut child, [&stdout, &stderr], limit) {
            Ok(status) if status.success() => match parse_output(&stdout.bytes()) {
                Some(output) => return Ok(output),
                None => "printed no ExecCredential with a token or a client certificate".to_owned(),
            },
            Ok(status) => match status.code() {
                Some(code) => format!("exited with code {code}"),
                None => "was ended by a signal".to_owned(),
            },
            Err(reason) => {
                let _ = child.kill();
                let _ = child.wait();
                reason
            }
        };
        Err(ApiFailure::no_login(
            format!(
                "{} of the kubeconfig {reason}{}",
                self.text(),
                tail_text(&stderr.bytes())
            ),
            "log in again with the tool of your cloud or cluster, until kubectl works",
        ))
    }

    /// Fails if the command expects another protocol than fctl has.
    fn check_version(&self) -> Result<(), ApiFailure> {
        if API_VERSIONS.contains(&self.login.api_version.as_str()) {
            return Ok(());
        }
        let version = foreign_text(&self.login.api_version);
        Err(ApiFailure::no_login(
            format!(
                "{} has the apiVersion `{version}`, which fctl does not support",
                self.text()
            ),
            "update the tool that made the kubeconfig, and let it write the file again",
        ))
    }

    fn start(&self, has_person: bool) -> Result<Child, ApiFailure> {
        let mode = self.login.interactive_mode.as_deref();
        let is_interactive = has_person && mode != Some("Never") && std::io::stdin().is_terminal();
        if mode == Some("Always") && !is_interactive {
            return Err(ApiFailure::no_login(
                format!("{} needs a terminal (interactiveMode: Always)", self.text()),
                "start fctl again in a terminal, or use a kubeconfig with another login",
            ));
        }

        let mut command = Command::new(&self.login.command);
        for variable in &self.login.env {
            command.env(
                &variable.name,
                variable.value.as_ref().map_or("", |value| &value.0),
            );
        }
        command
            .args(self.login.args.iter().map(|argument| &argument.0))
            .env(
                "KUBERNETES_EXEC_INFO",
                self.input(is_interactive).to_string(),
            )
            .stdin(if is_interactive {
                Stdio::inherit()
            } else {
                Stdio::null()
            })
            .stdout(Stdio::piped())
            .stderr(Stdio::piped());

        command.spawn().map_err(|error| {
            let reason = match error.kind() {
                ErrorKind::NotFound => "was not found".to_owned(),
                _ => format!("cannot be started: {error}"),
            };
            let hint = self.login.install_hint.as_deref().map(foreign_text);
            ApiFailure::no_login(
                format!("{} of the kubeconfig {reason}", self.text()),
                hint.unwrap_or_else(|| "install it, or add its directory to $PATH".to_owned()),
            )
        })
    }

    /// The `ExecCredential` that the command gets.
    fn input(&self, is_interactive: bool) -> Value {
        let mut spec = json!({"interactive": is_interactive});
        if let Some(info) = &self.cluster_info {
            spec["cluster"] = serde_json::from_str(&info.0).unwrap_or_default();
        }
        json!({"kind": "ExecCredential", "apiVersion": self.login.api_version, "spec": spec})
    }
}

/// Collects one output stream of the command, on a thread of its own.
struct Capture {
    bytes: Arc<Mutex<Vec<u8>>>,
    reader: Option<JoinHandle<()>>,
}

impl Capture {
    fn start(pipe: Option<impl Read + Send + 'static>, on_output: fn(&[u8])) -> Self {
        let bytes = Arc::new(Mutex::new(Vec::new()));
        let collected = Arc::clone(&bytes);
        let reader = pipe.and_then(|pipe| {
            let mut pipe = pipe.take(MAX_LOGIN_OUTPUT_BYTES + 1);
            let read_all = move || {
                let mut buffer = [0; 8192];
                while let Ok(count @ 1..) = pipe.read(&mut buffer) {
                    on_output(&buffer[..count]);
                    lock(&collected).extend_from_slice(&buffer[..count]);
                }
            };
            std::thread::Builder::new().spawn(read_all).ok()
        });
        Self { bytes, reader }
    }

    fn bytes(&self) -> Vec<u8> {
        lock(&self.bytes).clone()
    }

    fn is_too_large(&self) -> bool {
        lock(&self.bytes).len() as u64 > MAX_LOGIN_OUTPUT_BYTES
    }

    fn has_ended(&self) -> bool {
        self.reader.as_ref().is_none_or(JoinHandle::is_finished)
    }
}

/// Waits for the command and its output. Fails with the reason if the command has to be killed.
fn wait_for_exit(
    child: &mut Child,
    outputs: [&Capture; 2],
    limit: Duration,
) -> Result<ExitStatus, String> {
    let started = Instant::now();
    let mut exited = None;

    loop {
        let is_complete = outputs.iter().all(|output| output.has_ended());
        if outputs.iter().any(|output| output.is_too_large()) {
            return Err(format!(
                "printed more than {}",
                size(MAX_LOGIN_OUTPUT_BYTES)
            ));
        }
        match child
            .try_wait()
            .map_err(|error| format!("failed: {error}"))?
        {
            Some(status) => {
                let waited = exited.get_or_insert_with(Instant::now).elapsed();
                if is_complete || waited > OUTPUT_GRACE {
                    return Ok(status);
                }
            }
            None if started.elapsed() > limit => {
                return Err(format!(
                    "did not finish within {:.0} s",
                    limit.as_secs_f64()
                ));
            }
            None => {}
        }
        std::thread::sleep(POLL_INTERVAL);
    }
}

/// `None` if the output has neither a token nor a certificate with its key.
fn parse_output(stdout: &[u8]) -> Option<ExecOutput> {
    #[derive(Deserialize)]
    struct ExecCredential {
        status: ExecOutput,
    }

    let mut output = serde_json::from_slice::<ExecCredential>(stdout)
        .ok()?
        .status;
    for field in [
        &mut output.token,
        &mut output.client_certificate_data,
        &mut output.client_key_data,
    ] {
        field.take_if(|text| text.0.is_empty());
    }
    let has_key_pair = output.client_certificate_data.is_some() && output.client_key_data.is_some();
    (output.token.is_some() || has_key_pair).then_some(output)
}

fn show_to_user(bytes: &[u8]) {
    let text = String::from_utf8_lossy(bytes);
    let mut stderr = std::io::stderr();
    let mut gate = Gate::new(&mut stderr, false);
    let _ = gate.write_all(secrets::text(&text).as_bytes());
    let _ = gate.flush();
}

/// The last lines of standard error after a colon, for example `: Token has expired`.
fn tail_text(stderr: &[u8]) -> String {
    let text = String::from_utf8_lossy(stderr);
    let masked = secrets::text(&text);
    let lines: Vec<&str> = masked
        .lines()
        .filter(|line| !line.trim().is_empty())
        .collect();

    let tail = lines.iter().skip(lines.len().saturating_sub(TAIL_LINES));
    let tail: Vec<String> = tail.map(|line| foreign_text(line)).collect();
    if tail.is_empty() {
        return String::new();
    }
    format!(": {}", tail.join(" "))
}
