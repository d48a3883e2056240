//! Two runtimes: network clients run on one, deadlines on the other.
//!
//! Both network crates can block inside `poll` (name lookup, Kerberos). On a shared runtime that
//! would stop the deadline, too.

use std::cell::Cell;
use std::future::Future;
use std::ops::ControlFlow;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};
use tokio::runtime::{Builder, Handle, Runtime, RuntimeFlavor};
use tokio::signal::unix::{Signal, SignalKind, signal};
use tokio::sync::mpsc::{Receiver, Sender, channel};
use tokio::task::JoinHandle;

thread_local! {
    /// When every step of this thread has to end. `None` if there is no common limit.
    static END: Cell<Option<Instant>> = const { Cell::new(None) };
}

/// Sets a common limit for all steps from now on. It holds in addition to the deadline of each
/// step.
pub fn set_overall_limit(limit: Duration) {
    END.set(Some(Instant::now() + limit));
}

/// True if the common limit leaves no more time than `needed`.
pub fn is_out_of_time(needed: Duration) -> bool {
    within_limit(Duration::MAX) <= needed
}

/// The time that a step may take: `bound`, or what is left of the common limit if that is less.
pub(super) fn within_limit(bound: Duration) -> Duration {
    match END.get() {
        Some(end) => bound.min(end.saturating_duration_since(Instant::now())),
        None => bound,
    }
}

/// Makes a call that blocks its thread. On the clients' runtime, the other tasks go on meanwhile.
pub(super) fn blocking<T>(call: impl FnOnce() -> T) -> T {
    match Handle::try_current().map(|runtime| runtime.runtime_flavor()) {
        Ok(RuntimeFlavor::MultiThread) => tokio::task::block_in_place(call),
        _ => call(),
    }
}

/// Makes a call that cannot be cancelled, and waits for it no longer than `limit`. `None` if the
/// time has passed; its thread then goes on until fctl exits.
pub(super) fn on_own_thread<T: Send + 'static>(
    limit: Duration,
    call: impl FnOnce() -> T + Send + 'static,
) -> Option<T> {
    let (sender, receiver) = std::sync::mpsc::channel();
    let thread = std::thread::Builder::new().spawn(move || drop(sender.send(call())));
    thread.ok()?;
    blocking(|| receiver.recv_timeout(limit).ok())
}

/// Makes a blocking call for each item, all at the same time and within the common limit.
pub(super) fn side_by_side<I: Sync, T: Send>(items: &[I], call: impl Fn(&I) -> T + Sync) -> Vec<T> {
    let (end, call) = (END.get(), &call);
    blocking(|| {
        std::thread::scope(|scope| {
            let threads = items.iter().filter_map(|item| {
                let thread = std::thread::Builder::new().spawn_scoped(scope, move || {
                    END.set(end);
                    call(item)
                });
                thread.ok()
            });
            let started: Vec<_> = threads.collect();
            started
                .into_iter()
                .filter_map(|one| one.join().ok())
                .collect()
        })
    })
}

/// Messages that wait until the listener takes them. If the listener is slow (a pipe that is not
/// read), the speaker has to wait, and the memory does not fill.
const QUEUED_MESSAGES: usize = 8;

/// How long a speaker may take to close what it has open, after the listener has ended.
const CLOSING: Duration = Duration::from_secs(1);

/// The two runtimes.
#[derive(Debug)]
pub struct Runtimes {
    /// `None` only while this value is dropped.
    clients: Option<Runtime>,
    control: Runtime,
}

/// Why a step ended without a result.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Stopped {
    Deadline,
    /// The task was cancelled or panicked.
    Lost,
}

/// A task on the clients' runtime.
#[derive(Debug)]
pub struct Started<T>(Option<JoinHandle<T>>);

impl<T> Started<T> {
    /// Cancels the task.
    pub fn abort(self) {
        if let Some(task) = self.0 {
            task.abort();
        }
    }
}

/// Why listening ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Listened {
    /// The listener needs no more messages.
    Enough,
    /// A signal asked fctl to end: Ctrl-C, SIGTERM, or the end of the terminal.
    Interrupted,
    /// The time limit has passed.
    TimeOver,
    /// The speaker ended.
    Ended,
}

/// A message of the speaker, or a signal.
#[derive(Debug)]
pub enum SpeakerEvent<T> {
    /// A message of the speaker.
    Message(T),
    /// The first signal that asks fctl to end.
    Signal,
}

impl Runtimes {
    /// Starts both runtimes.
    ///
    /// # Errors
    /// Fails if the operating system cannot start one of them.
    pub fn new() -> std::io::Result<Self> {
        let clients = Builder::new_multi_thread()
            // With one worker the clients take turns, so that requests made in a row are sent in
            // one piece.
            .worker_threads(1)
            .enable_all()
            .build()?;

        // Signals need more than a timer. They have a runtime of their own: see `listen`.
        let control = Builder::new_current_thread().enable_time().build()?;

        Ok(Self {
            clients: Some(clients),
            control,
        })
    }

    /// Runs a future on the clients' runtime, no longer than `deadline`.
    ///
    /// # Errors
    /// Fails if the deadline passes. The future is not cancelled.
    pub fn run<T: Send + 'static>(
        &self,
        deadline: Duration,
        future: impl Future<Output = T> + Send + 'static,
    ) -> Result<T, Stopped> {
        self.finish(deadline, self.start(future))
    }

    /// Starts a future on the clients' runtime; [`Self::finish`] waits for its result.
    pub fn start<T: Send + 'static>(
        &self,
        future: impl Future<Output = T> + Send + 'static,
    ) -> Started<T> {
        Started(self.clients.as_ref().map(|clients| clients.spawn(future)))
    }

    /// Waits for the result of a task, no longer than `deadline` from now.
    ///
    /// # Errors
    /// Fails if the deadline passes. The task is not cancelled.
    pub fn finish<T>(&self, deadline: Duration, started: Started<T>) -> Result<T, Stopped> {
        let task = started.0.ok_or(Stopped::Lost)?;
        self.control.block_on(async {
            match tokio::time::timeout(within_limit(deadline), task).await {
                Ok(Ok(value)) => Ok(value),
                Ok(Err(_)) => Err(Stopped::Lost),
                Err(_) => Err(Stopped::Deadline),
            }
        })
    }

    /// Runs a future for as long as `count` changes. `tick` gets the count ten times a second.
    ///
    /// # Errors
    /// Fails if the count has not changed for `idle`. The future is then cancelled.
    pub fn follow<T: Send + 'static>(
        &self,
        idle: Duration,
        count: impl Fn() -> u64,
        mut tick: impl FnMut(u64),
        future: impl Future<Output = T> + Send + 'static,
    ) -> Result<T, Stopped> {
        let mut task = self.start(future).0.ok_or(Stopped::Lost)?;
        self.control.block_on(async {
            let mut last_count = count();
            let mut last_change = tokio::time::Instant::now();
            loop {
                match tokio::time::timeout(Duration::from_millis(100), &mut task).await {
                    Ok(Ok(value)) => return Ok(value),
                    Ok(Err(_)) => return Err(Stopped::Lost),
                    Err(_) => {}
                }

                let current_count = count();
                tick(current_count);

                let is_over = within_limit(idle).is_zero();
                if current_count != last_count && !is_over {
                    last_count = current_count;
                    last_change = tokio::time::Instant::now();
                } else if last_change.elapsed() > idle || is_over {
                    task.abort();
                    return Err(Stopped::Deadline);
                }
            }
        })
    }

    /// Waits, no longer than the common limit allows.
    pub fn pause(&self, time: Duration) {
        // The timer has to be made inside of the runtime.
        self.control
            .block_on(async { tokio::time::sleep(within_limit(time)).await });
    }

    /// Waits, unless a signal comes. True if the time has passed. After this call, signals no
    /// longer end fctl by themselves.
    pub fn pause_unless_interrupted(&self, time: Duration) -> bool {
        let silent_speaker = |out: Sender<()>| async move { out.closed().await };
        let listened = self.listen(Some(time), silent_speaker, |()| ControlFlow::Continue(()));
        listened == Listened::TimeOver
    }

    /// Starts `speaker` on the clients' runtime and hands each of its messages to `each`, until
    /// `each` breaks off, until a signal comes, or until `limit` has passed. The speaker then has a
    /// second to close what it has open.
    pub fn listen<T: Send + 'static, F: Future<Output = ()> + Send + 'static>(
        &self,
        limit: Option<Duration>,
        speaker: impl FnOnce(Sender<T>) -> F,
        mut each: impl FnMut(T) -> ControlFlow<()>,
    ) -> Listened {
        let Some(clients) = &self.clients else {
            return Listened::Ended;
        };

        let (sender, mut receiver) = channel(QUEUED_MESSAGES);
        let task = clients.spawn(speaker(sender));
        let time_limit = async move {
            match limit {
                Some(limit) => tokio::time::sleep(limit).await,
                None => std::future::pending().await,
            }
        };

        let Ok(control) = Builder::new_current_thread().enable_all().build() else {
            return Listened::Ended;
        };

        control.block_on(async {
            let mut time_limit = std::pin::pin!(time_limit);
            let mut signal = std::pin::pin!(interrupted());
            let listened = loop {
                tokio::select! {
                    message = receiver.recv() => match message {
                        Some(message) => if each(message).is_break() { break Listened::Enough },
                        None => break Listened::Ended,
                    },
                    () = &mut signal => break Listened::Interrupted,
                    () = &mut time_limit => break Listened::TimeOver,
                }
            };

            end_speaker(receiver, task).await;
            listened
        })
    }

    /// Like [`Self::listen`], for a speaker that must not be interrupted in the middle of a step.
    /// The first signal is handed to `each` like a message; only a second one ends the speaker at
    /// once.
    pub fn listen_to_end<T: Send + 'static, F: Future<Output = ()> + Send + 'static>(
        &self,
        speaker: impl FnOnce(Sender<T>) -> F,
        mut each: impl FnMut(SpeakerEvent<T>) -> ControlFlow<()>,
    ) -> Listened {
        let Some(clients) = &self.clients else {
            return Listened::Ended;
        };
        let Ok(control) = Builder::new_current_thread().enable_all().build() else {
            return Listened::Ended;
        };
        let (sender, mut receiver) = channel(QUEUED_MESSAGES);
        let task = clients.spawn(speaker(sender));

        control.block_on(async {
            let mut was_signalled = false;
            let mut signal = std::pin::pin!(interrupted());
            let listened = loop {
                tokio::select! {
                    message = receiver.recv() => match message {
                        Some(message) => if each(SpeakerEvent::Message(message)).is_break() { break Listened::Enough },
                        None => break Listened::Ended,
                    },
                    () = &mut signal => {
                        if was_signalled || each(SpeakerEvent::Signal).is_break() {
                            break Listened::Interrupted;
                        }
                        was_signalled = true;
                        signal.set(interrupted());
                    }
                }
            };
            end_speaker(receiver, task).await;
            listened
        })
    }

    /// A flag that becomes true when a signal comes. From now on a signal no longer ends fctl: a
    /// command that makes several changes looks at the flag between them.
    pub fn stop_flag(&self) -> Arc<AtomicBool> {
        let stop = Arc::new(AtomicBool::new(false));

        // Signals can only be registered inside of a runtime.
        let runtime_guard = self.clients.as_ref().map(Runtime::enter);
        if let (Some(clients), Ok(mut signals)) = (&self.clients, Signals::new()) {
            let flag = Arc::clone(&stop);
            clients.spawn(async move {
                signals.next().await;
                flag.store(true, Ordering::SeqCst);
            });
        }
        drop(runtime_guard);

        stop
    }
}

impl Drop for Runtimes {
    fn drop(&mut self) {
        // Does not wait for the tasks: a client that hangs must not keep the process alive.
        if let Some(clients) = self.clients.take() {
            clients.shutdown_background();
        }
    }
}

/// Closes the channel, by which the speaker learns that it has to end, and waits for the speaker.
async fn end_speaker<T>(receiver: Receiver<T>, speaker: JoinHandle<()>) {
    drop(receiver);
    let _ = tokio::time::timeout(CLOSING, speaker).await;
}

/// The signals that ask fctl to end: Ctrl-C, SIGTERM, and the end of the terminal.
struct Signals([Signal; 3]);

impl Signals {
    fn new() -> std::io::Result<Self> {
        // `nohup` makes a process ignore the end of the terminal. Listening to that signal would
        // undo this.
        let third = if ignores_hangup() {
            SignalKind::terminate()
        } else {
            SignalKind::hangup()
        };
        Ok(Self([
            signal(SignalKind::interrupt())?,
            signal(SignalKind::terminate())?,
            signal(third)?,
        ]))
    }

    async fn next(&mut self) {
        let [first, second, third] = &mut self.0;
        tokio::select! {
            _ = first.recv() => {}
            _ = second.recv() => {}
            _ = third.recv() => {}
        }
    }
}

fn ignores_hangup() -> bool {
    let status = std::fs::read_to_string("/proc/self/status").unwrap_or_default();
    let ignored_signals = status.lines().find_map(|line| line.strip_prefix("SigIgn:"));

    // A hexadecimal mask. SIGHUP is signal 1 and has the lowest bit, so the last digit is odd.
    ignored_signals.is_some_and(|mask| {
        mask.trim()
            .ends_with(['1', '3', '5', '7', '9', 'b', 'd', 'f'])
    })
}

/// Waits for a signal that asks fctl to end.
async fn interrupted() {
    match Signals::new() {
        Ok(mut signals) => signals.next().await,
        Err(_) => std::future::pending().await,
    }
}

/// The current time, in milliseconds since 1970.
pub fn now_ms() -> i64 {
    let since_1970 = std::time::SystemTime::now().duration_since(std::time::UNIX_EPOCH);
    since_1970.map_or(0, |time| {
        i64::try_from(time.as_millis()).unwrap_or(i64::MAX)
    })
}
