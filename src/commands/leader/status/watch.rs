//! `fctl leader status --watch`: follows a cluster, and shows one line for each change.

use super::change_text::{change_line, change_text, service_text};
use super::only::Only;
use super::text;
use super::watch_history::WatchHistory;
use super::watch_source::{WatchSource, WatchedLeader};
use crate::cli::leader::LeaderStatusArgs;
use crate::cli::shared::FindingArgs;
use crate::cluster::address::rest_url;
use crate::cluster::changes::{ChangeKind, ClusterChange, LeaderLife, Watcher};
use crate::cluster::past::RecentHistory;
use crate::cluster::reading::{Live, Member, Rest};
use crate::commands::gather::cluster::Reading;
use crate::commands::gather::kubernetes::source::KubernetesAccess;
use crate::commands::gather::{ClusterAccess, ClusterArguments, Context};
use crate::commands::host::{Host, Outcome};
use crate::commands::verdict::{self, Verdict};
use crate::error::{Error, Exit};
use crate::flink::Version;
use crate::io::watch::WatchEvent;
use crate::io::{self, Runtimes};
use crate::report::{
    Diagnostic, Format, Report, Severity, Style, error_text, json, mask_and_escape,
};
use crate::words::{span, time};
use std::io::ErrorKind;
use std::ops::ControlFlow;
use tokio::sync::watch::Sender;

/// The most changes that a terminal shows below the table.
const MOST_CHANGES: usize = 12;

pub(crate) fn run(
    args: &LeaderStatusArgs,
    access: &ClusterAccess,
    style: Style,
    host: &mut Host<'_>,
) -> Result<Outcome, Error> {
    if args.format == Format::Json {
        return Err(Error::usage(
            "--watch cannot print a single JSON object",
            "use --format jsonl, which prints one JSON object for each change",
        ));
    }

    let context = match access.kubernetes {
        Some(_) => access.storage()?.clone(),
        None => access.cluster()?.clone(),
    };
    let history = WatchHistory::open(args.audit_log.as_deref(), &context.place, host)?;
    let (runtimes, timeout) = (Runtimes::new()?, access.timeout);
    let source = WatchSource::open(access, &runtimes)?;

    let redraws = host.terminal && args.format == Format::Text;
    let asks_rest = !args.no_rest;
    let (leader_sender, leader_receiver) = tokio::sync::watch::channel(None);
    let mut screen = Screen {
        style,
        format: args.format,
        redraws,
        verbose: args.judged.verbose,
        flink_version: access.flink_version,
        arguments: access.arguments.clone(),
        context,
        history,
        kubernetes: access.kubernetes.clone(),
        watcher: Watcher::default(),
        members: Vec::new(),
        reading: None,
        leader_sender,
        rest: None,
        reached_session: None,
        now_ms: 0,
        lost: None,
        verdict: Verdict::default(),
        last_headline: String::new(),
        is_restarting: false,
        job_managers: 0,
        change_lines: Vec::new(),
        error: None,
        has_warned: false,
    };

    // Up to three tasks send events until the user stops the watch or `--for` is over. The screen
    // handles one event after the other.
    runtimes.listen(
        args.r#for,
        move |out| async move {
            if redraws {
                tokio::spawn(io::watch::tick(out.clone()));
            }
            if asks_rest {
                let ask = move |leader: WatchedLeader| leader.ask(timeout);
                tokio::spawn(io::watch::poll_leader(leader_receiver, ask, out.clone()));
            }
            source.follow(timeout, out).await;
        },
        |(at_ms, event)| screen.handle(at_ms, event, host),
    );

    screen.finish(args.judged)
}

/// The screen, and the data that it shows.
struct Screen {
    style: Style,
    format: Format,
    /// True if each event draws the table again, over the old one. False if each change is appended
    /// as a line.
    redraws: bool,
    verbose: bool,
    /// The Flink version, if the user named it.
    flink_version: Option<Version>,
    arguments: ClusterArguments,
    context: Context,
    history: WatchHistory,
    kubernetes: Option<KubernetesAccess>,

    watcher: Watcher,
    members: Vec<Member>,
    /// The last reading of the znodes or ConfigMaps.
    reading: Option<Reading>,
    /// Tells the task that asks the REST API which JobManager is the leader.
    leader_sender: Sender<Option<WatchedLeader>>,
    /// The last answer of the leader's REST API.
    rest: Option<Rest>,
    /// The last leader whose REST API has answered without an error.
    reached_session: Option<i64>,
    /// The time of the last event, in milliseconds since 1970.
    now_ms: i64,
    /// Since when ZooKeeper or Kubernetes is not connected, and why.
    lost: Option<(i64, String)>,

    verdict: Verdict,
    /// The headline of the verdict at the last event.
    last_headline: String,
    /// True if a JobManager has left since fctl last said that the next one can be restarted.
    is_restarting: bool,
    /// How many JobManagers there were before that.
    job_managers: usize,
    /// The lines below the table: the last changes.
    change_lines: Vec<String>,
    /// Why the watch ended, if the output could not be written.
    error: Option<Error>,
    /// True if fctl has already warned that the history cannot be written.
    has_warned: bool,
}

impl Screen {
    /// Ends the watch. The exit code is that of the last findings.
    fn finish(mut self, args: FindingArgs) -> Result<Outcome, Error> {
        let findings = self.update_findings();
        if let Some(error) = self.error {
            return Err(error);
        }

        let exit = match self.reading {
            Some(_) => verdict::exit(&findings, args),
            // fctl never read the cluster, so it cannot say that all is well.
            None => Exit::Findings,
        };
        Ok(Outcome {
            text: String::new(),
            errors: Vec::new(),
            exit,
        })
    }

    /// Stores an event, judges the cluster again, and shows what has changed.
    fn handle(&mut self, at_ms: i64, event: WatchEvent, host: &mut Host<'_>) -> ControlFlow<()> {
        self.now_ms = at_ms;
        let changes = self.store_event(at_ms, event);

        let findings = self.update_findings();
        self.verdict = match &self.reading {
            Some(reading) => {
                let text_if_well = verdict::well(reading, None);
                Verdict::new(&findings, &text_if_well, Some(reading))
            }
            None => Verdict::default(),
        };

        match self.show(&changes, &findings, host) {
            Ok(()) => ControlFlow::Continue(()),
            Err(error) => {
                // A closed pipe ends the watch. That is no failure.
                let is_closed =
                    matches!(&error, Error::Output(e) if e.kind() == ErrorKind::BrokenPipe);
                self.error = (!is_closed).then_some(error);
                ControlFlow::Break(())
            }
        }
    }

    /// Stores what an event says, and returns the changes since the last event.
    fn store_event(&mut self, at_ms: i64, event: WatchEvent) -> Vec<ClusterChange> {
        let mut changes = Vec::new();
        match event {
            WatchEvent::Connected {
                new_session,
                members,
            } => {
                self.members = members;
                self.lost = None;
                changes.extend(self.watcher.connected(new_session, at_ms));
            }
            WatchEvent::Lost(cause) => {
                changes.extend(self.watcher.disconnected(&cause, at_ms));
                self.lost.get_or_insert((at_ms, cause));
            }
            WatchEvent::Tick => {}
            WatchEvent::Rest(rest) => changes = self.store_answer(*rest, at_ms),
            WatchEvent::Deleted(path) => self.watcher.znode_deleted(&path, at_ms),
            WatchEvent::Read(tree) => {
                let live = Live {
                    members: self.members.clone(),
                    tree,
                    ..self.empty_live(at_ms)
                };
                changes = self.store_reading(live, at_ms);
            }
            WatchEvent::ConfigMaps(reading, read_ms) => {
                self.lost = None;
                changes.extend(self.watcher.connected(false, at_ms));
                let mut live = self.empty_live(read_ms);
                live.set_kubernetes(*reading);
                changes.extend(self.store_reading(live, at_ms));
            }
        }
        changes
    }

    fn empty_live(&self, at_ms: i64) -> Live {
        Live::empty(at_ms, self.context.place.clone(), self.context.deployment)
    }

    /// Stores a reading, and returns the changes since the last one. Other events add what REST says.
    fn store_reading(&mut self, live: Live, at_ms: i64) -> Vec<ClusterChange> {
        let reading = Reading::of(live, self.context.clone(), self.flink_version);
        let changes = self.watcher.update(&reading.cluster, at_ms);
        let leader = WatchedLeader::of(&reading, self.kubernetes.as_ref());
        self.leader_sender.send_replace(leader);
        self.reading = Some(reading);
        changes
    }

    /// Stores an answer of the leader's REST API, and returns the changes since the last one.
    fn store_answer(&mut self, mut rest: Rest, at_ms: i64) -> Vec<ClusterChange> {
        // If another JobManager leads by now, the answer is out of date.
        let Some(session) = self.leader_session(&rest.url) else {
            return Vec::new();
        };

        if rest.error.is_none() {
            self.reached_session = Some(session);
        } else if self.kubernetes.is_some() && self.lost.is_some() {
            // The way to the leader may lead through the API server.
            return Vec::new();
        } else if self.kubernetes.is_some()
            && self.reached_session == Some(session)
            && rest.login_help.is_some()
        {
            // fctl had a way to this leader, so a forwarded port would not help.
            (rest.alive, rest.login_help, rest.help_command) = (false, None, None);
        }

        let pulse = self.watcher.update_pulse(&rest, session, at_ms);
        let task_managers = self.watcher.update_task_managers(&rest, session, at_ms);
        self.rest = Some(rest);
        pulse.into_iter().chain(task_managers).collect()
    }

    /// The ZooKeeper session of the leader. `None` if the leader's REST API has another URL.
    fn leader_session(&self, url: &str) -> Option<i64> {
        let cluster = &self.reading.as_ref()?.cluster;
        let published = cluster.component("rest_server")?;
        let published_url = rest_url(&published.info.as_ref()?.address)?;
        published.owner.filter(|_| published_url == url)
    }

    /// Updates the last reading, and returns the findings about it.
    fn update_findings(&mut self) -> Vec<Diagnostic> {
        self.update_reading();
        let Some(reading) = &self.reading else {
            return Vec::new();
        };

        let mut findings = reading.judged_by(&[], &RecentHistory::default());
        verdict::complete_commands(&mut findings, &self.arguments);
        findings
    }

    /// Sets the time of the last reading to now, so that the findings show current ages, and adds
    /// what is known about the leader's process.
    fn update_reading(&mut self) {
        let Some(reading) = &mut self.reading else {
            return;
        };
        // Kubernetes is read each second, and its time may be that of the API server.
        if self.kubernetes.is_none() {
            reading.live.at_ms = self.now_ms.max(reading.live.at_ms);
        }

        // The pulse says whether the leader's REST API responds. That of an earlier leader does not
        // count.
        let rest_server = reading.cluster.component("rest_server");
        let leader_session = rest_server.and_then(|component| component.owner);
        let last_pulse = self.watcher.pulse();
        let pulse = last_pulse.filter(|pulse| leader_session == Some(pulse.session));

        reading.live.rest = self.rest.clone().filter(|_| pulse.is_some());
        reading.live.granted_ms = None;
        let Some(pulse) = pulse else {
            return;
        };

        let since_ms = self.now_ms - pulse.since_ms;
        match (pulse.life, &mut reading.live.rest) {
            (LeaderLife::Silent, Some(rest)) => {
                rest.error = Some(format!("no answer for {}", span(since_ms)));
            }
            (LeaderLife::Gone, _) => {
                // Rule ZK016 shows `granted_ms` as the time until the standby leads. Here that is
                // the time until the leader's session expires, in whole seconds: `27 s`, not
                // `27431 ms`.
                let left_ms = self.context.place.session_timeout_ms - since_ms;
                reading.live.granted_ms = Some(left_ms.max(0) / 1000 * 1000);
            }
            _ => {}
        }
    }

    /// Shows the changes. If there are none, but the verdict has changed, shows the verdict.
    fn show(
        &mut self,
        changes: &[ClusterChange],
        findings: &[Diagnostic],
        host: &mut Host<'_>,
    ) -> Result<(), Error> {
        let has_new_headline = self.verdict.headline != self.last_headline;
        self.last_headline.clone_from(&self.verdict.headline);
        if has_new_headline && changes.is_empty() && !self.redraws && self.format == Format::Text {
            let time = time(self.now_ms);
            // `07:59:31.123`
            let clock = time.get(11..23).unwrap_or(&time);
            let line = mask_and_escape(&format!("{clock}  {}", self.verdict.line));
            writeln!(host.stdout, "{line}")?;
            host.stdout.flush()?;
        }

        for change in changes {
            let change = &self.history.with_reason(change);
            let text = match self.format {
                Format::Jsonl => json::masked_json(&change_line(change, &self.context.place, None)),
                _ => mask_and_escape(&change_text(
                    change,
                    &self.context.place,
                    &self.verdict.line,
                )),
            };
            self.write_line(text, host)?;

            // The user sees the change first. A full disk must not end the watch during a failover.
            if change.is_leadership()
                && let Err(error) = self.history.record(change)
                && !self.has_warned
            {
                self.has_warned = true;
                host.stderr
                    .write_all(error_text(&error, self.style).as_bytes())?;
            }
        }

        if self.format == Format::Text && self.has_restarted(changes, findings) {
            let time = time(self.now_ms);
            let clock = time.get(11..23).unwrap_or(&time);
            let text = "the next JobManager can be restarted: a standby waits, and every job runs";
            self.write_line(format!("{clock}  {text}"), host)?;
        }
        if self.redraws {
            self.redraw(findings, host)?;
        }
        Ok(())
    }

    /// Writes a line, or keeps it for the space below the table.
    fn write_line(&mut self, text: String, host: &mut Host<'_>) -> Result<(), Error> {
        if self.redraws {
            self.change_lines.push(text);
            return Ok(());
        }
        writeln!(host.stdout, "{text}")?;
        host.stdout.flush()?;
        Ok(())
    }

    /// True once after a JobManager has left, as soon as another one has replaced it and every job
    /// runs.
    fn has_restarted(&mut self, changes: &[ClusterChange], findings: &[Diagnostic]) -> bool {
        let has_left = |change: &ClusterChange| {
            matches!(
                change.what,
                ChangeKind::StandbyLeft { .. } | ChangeKind::LeaderLost { .. }
            )
        };
        self.is_restarting |= changes.iter().any(has_left);

        let is_well = findings.iter().all(|f| f.severity == Severity::Info);
        let reading = self.reading.as_ref();
        // Without an answer of the new leader, it is not known whether the jobs run.
        let is_safe = reading.is_some_and(|reading| {
            let rest = reading.live.rest.as_ref();
            rest.is_some_and(|rest| rest.error.is_none())
        });
        let count = reading.map_or(0, |reading| reading.cluster.main_queue().len());
        let has_all = count > 1 && count >= self.job_managers;
        let has_restarted = self.is_restarting && is_well && is_safe && has_all;
        if has_restarted {
            self.is_restarting = false;
        }
        if !self.is_restarting {
            self.job_managers = count;
        }
        has_restarted
    }

    /// Draws the table from the top of the screen, and the last changes below it.
    fn redraw(&mut self, findings: &[Diagnostic], host: &mut Host<'_>) -> Result<(), Error> {
        let Some(reading) = &self.reading else {
            return Ok(());
        };
        let table = self.table(reading, findings)?;
        let old_changes = self.change_lines.len().saturating_sub(MOST_CHANGES);
        self.change_lines.drain(..old_changes);

        // The table gets the rows that the changes leave, without the last row of the screen.
        let screen_rows = (host.terminal_size)().map_or(24, |(_, rows)| rows);
        let table_rows = screen_rows
            .saturating_sub(1)
            .saturating_sub(self.change_lines.len())
            .max(3);

        // If the table is longer, its last row says how many lines are missing.
        let mut lines: Vec<&str> = table.lines().collect();
        let missing = lines.len().saturating_sub(table_rows) + 1;
        let missing_text = format!("  ... {missing} more lines");
        if lines.len() > table_rows {
            lines.truncate(table_rows - 1);
            lines.push(&missing_text);
        }
        lines.extend(self.change_lines.iter().map(String::as_str));

        // Goes to the top left, erases the rest of each line behind its text, and then the rest of
        // the screen. Erasing the whole screen first would flicker.
        let screen = lines.join("\x1b[K\r\n");
        write!(host.stdout, "\x1b[H{screen}\x1b[K\x1b[J")?;
        host.stdout.flush()?;
        Ok(())
    }

    /// The table as text. If fctl is not connected, a line above the table says so.
    fn table(&self, reading: &Reading, findings: &[Diagnostic]) -> Result<String, Error> {
        let footer = text::footer(reading, self.flink_version, self.verbose);
        let time = time(self.now_ms);
        // `07:59:31`
        let clock = time.get(11..19).unwrap_or(&time);
        let report = Report {
            command: "leader status",
            screen: Some(text::screen(reading, findings)),
            hides_findings: true,
            sections: text::sections(reading, Only::default(), findings, self.verbose),
            summary: format!("{footer}   {clock} UTC"),
            ..Report::default()
        };

        let mut table = String::new();
        if let Some((since_ms, cause)) = &self.lost {
            let lost = span(self.now_ms - since_ms);
            let service = service_text(&self.context.place);
            let text = format!(
                "NOT CONNECTED to {service} for {lost}: {cause}. The data below is from before."
            );
            table = format!("{}\n\n", mask_and_escape(&text));
        }
        Format::Text
            .render(&report, self.style, &mut table)
            .map_err(|_| std::io::Error::other("formatting failed"))?;
        Ok(table)
    }
}
