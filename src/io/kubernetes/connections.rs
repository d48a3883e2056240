//! Keeps the connections to the API server usable for as long as fctl runs.
//!
//! A connection belongs to the runtime on which it was opened, and each step of a command has a
//! runtime of its own. A later step could otherwise take a connection whose runtime is just ending,
//! and its request would fail.

use std::pin::pin;
use std::sync::LazyLock;
use tokio::runtime::{Builder, Runtime};

/// `None` if the operating system cannot start it.
static RUNTIME: LazyLock<Option<Runtime>> = LazyLock::new(|| {
    let mut builder = Builder::new_multi_thread();
    builder.worker_threads(1).enable_all().build().ok()
});

/// Awaits a request. A connection that it opens belongs to a runtime that never ends.
pub(super) async fn with_lasting_connection<T>(request: impl Future<Output = T>) -> T {
    let mut request = pin!(request);
    std::future::poll_fn(|context| {
        let _entered = RUNTIME.as_ref().map(Runtime::enter);
        request.as_mut().poll(context)
    })
    .await
}
