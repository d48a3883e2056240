//! Connections to ZooKeeper for the requests that fctl writes itself.

use crate::io::login;
use std::fmt::Debug;
use std::io;
use tokio::io::{AsyncRead, AsyncWrite};
use tokio::net::TcpStream;

/// A connection, with or without TLS.
pub(crate) trait Stream: AsyncRead + AsyncWrite + Debug + Send + Unpin {}

impl<T: AsyncRead + AsyncWrite + Debug + Send + Unpin> Stream for T {}

/// Connects to a server, with TLS if Flink uses it.
pub(crate) async fn open(host: &str, port: u16) -> io::Result<Box<dyn Stream>> {
    secure(host, TcpStream::connect((host, port)).await?).await
}

/// Starts TLS on a connection, if Flink uses it.
pub(super) async fn secure(host: &str, stream: TcpStream) -> io::Result<Box<dyn Stream>> {
    stream.set_nodelay(true)?;
    Ok(match &login::current().zookeeper().tls {
        Some(tls) => Box::new(tls.start(host, stream).await?),
        None => Box::new(stream),
    })
}
