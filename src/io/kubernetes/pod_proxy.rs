//! Reaches the REST API of a JobManager through the API server, for users outside of the cluster.

use super::answer::ApiAnswer;
use super::call::{ApiCall, ApiVerb, Resource};
use super::failure::{ApiFailure, ApiFailureKind, foreign_text};
use super::server::{ApiServer, MakeRequest};
use crate::advice::Advice;
use crate::io::http::{self, Tunnel, TunnelAnswer, Unanswered};
use crate::io::login::{LoginNote, note};
use crate::words::quoted;
use futures::FutureExt as _;
use futures::future::BoxFuture;
use reqwest::StatusCode;
use std::sync::Arc;

/// The API server's proxy for one port of a pod.
#[derive(Debug)]
struct PodProxy {
    api: ApiServer,
    namespace: String,
    pod: String,
    port: u16,
    /// True if the pod's port has TLS. The API server does not check its certificate.
    has_tls: bool,
}

impl ApiServer {
    /// Sends all further requests of `io::rest` for `rest_url`, for example `http://10.0.0.7:8081`,
    /// through the API server to a port of a pod. Other URLs can have other pods.
    ///
    /// # Errors
    /// Fails, and changes nothing, if no JobManager answers through the proxy.
    pub async fn use_pod_proxy(
        &self,
        rest_url: &str,
        namespace: &str,
        pod: &str,
        port: u16,
    ) -> Result<(), ApiFailure> {
        let proxy = PodProxy {
            api: self.clone(),
            namespace: namespace.to_owned(),
            pod: pod.to_owned(),
            port,
            has_tls: rest_url.starts_with("https:"),
        };
        proxy.check_is_flink().await?;

        note(LoginNote::Detail(format!(
            "fctl reads the REST API at {rest_url} through the API server's proxy for the pod {pod}"
        )));
        http::use_tunnel(rest_url, Arc::new(proxy));
        Ok(())
    }
}

impl PodProxy {
    /// Fails if the answer is neither Flink's overview nor Flink's error during an election.
    async fn check_is_flink(&self) -> Result<(), ApiFailure> {
        let answer = self
            .forward("/overview", &|client, url| client.get(url))
            .await?;
        let json = http::parse_json(StatusCode::OK, &answer.body).unwrap_or_default();
        let is_electing =
            answer.status == StatusCode::SERVICE_UNAVAILABLE && json["errors"].is_array();
        if json["flink-version"].is_string() || is_electing {
            return Ok(());
        }

        let reason = format!(
            "the answer (HTTP {}) is not from Flink's REST API",
            answer.status
        );
        Err(self.failure(ApiFailureKind::Other, &reason))
    }

    /// The pod's answer. Fails if the API server has answered instead of the pod.
    async fn forward(&self, path: &str, request: MakeRequest<'_>) -> Result<ApiAnswer, ApiFailure> {
        let call = ApiCall {
            verb: ApiVerb::Proxy,
            resource: Resource::Pods,
            namespace: Some(&self.namespace),
            name: Some(&self.pod),
        };
        call.path()?;
        self.check_stays_in_pod(path)?;

        let scheme = if self.has_tls { "https:" } else { "" };
        let url_path = format!(
            "/api/v1/namespaces/{}/pods/{scheme}{}:{}/proxy/{}",
            self.namespace,
            self.pod,
            self.port,
            path.trim_start_matches('/')
        );
        let answer = self.api.exchange(&url_path, request).await?;

        let is_error = !answer.status.is_success();
        match is_error.then(|| answer.status_message()).flatten() {
            None => Ok(answer),
            Some(_) if answer.status == StatusCode::FORBIDDEN => {
                let mut failure = answer.failure(&call, self.api.address());
                let command = self.port_forward_text();
                failure.help.text = format!("run `{command}` instead, or {}", failure.help.text);
                Err(failure)
            }
            Some(_) if answer.status == StatusCode::NOT_FOUND => {
                Err(answer.failure(&call, self.api.address()))
            }
            Some(message) => {
                Err(self.failure(ApiFailureKind::Unreachable, &foreign_text(&message)))
            }
        }
    }

    /// Fails if a path could lead out of the proxy to other objects of the API server. Paths contain
    /// ids that the pod has sent, and the request carries the user's login.
    fn check_stays_in_pod(&self, path: &str) -> Result<(), ApiFailure> {
        let path = path.split('?').next().unwrap_or_default();
        let decoded = percent_encoding::percent_decode_str(path).decode_utf8_lossy();
        // The parser of URLs drops tabs and line breaks, so `.\t.` would become `..`.
        if decoded.contains("..") || decoded.contains(char::is_control) {
            return Err(self.failure(
                ApiFailureKind::Other,
                "the path of the request is not valid",
            ));
        }
        Ok(())
    }

    /// For example `kubectl port-forward -n flink pod/a 8081`.
    fn port_forward_text(&self) -> String {
        let (namespace, pod, port) = (quoted(&self.namespace), quoted(&self.pod), self.port);
        format!("kubectl port-forward -n {namespace} pod/{pod} {port}")
    }

    fn failure(&self, kind: ApiFailureKind, reason: &str) -> ApiFailure {
        let (pod, port) = (&self.pod, self.port);
        ApiFailure::new(
            kind,
            format!("cannot read port {port} of the pod {pod} through the API server: {reason}"),
            Advice::run("to reach the port in another way", self.port_forward_text()),
        )
    }
}

impl Tunnel for PodProxy {
    fn exchange<'a>(
        &'a self,
        path: &'a str,
        request: MakeRequest<'a>,
    ) -> BoxFuture<'a, TunnelAnswer> {
        let exchange = async move {
            let answer = self.forward(path, request).await;
            let answer = answer.map_err(|failure| Unanswered::new(failure.message))?;
            Ok((answer.status, answer.body))
        };
        exchange.boxed()
    }
}
