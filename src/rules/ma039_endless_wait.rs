//! MA039: a health check or a loop waits for a command that always fails.

use super::{Check, Findings, Rule, Subject};
use crate::config::manifest::{FaultKind, WaitFailure, Waiter};
use crate::report::Severity;

pub(super) static RULE: Rule = Rule {
    id: "MA039",
    name: "endless-wait",
    severity: Severity::Warning,
    summary: "A health check or a loop in a compose file always fails: what waits for it never starts",
    explain: "\
## What it checks
The `healthcheck` of each service in a compose file that starts Flink. The rule also checks the loops with `until` and `while !` in the
command or the script of a service that has Flink's image or builds one. It reports a command that

- asks a JobManager with `wget --spider` or `curl --fail --head`. A JobManager answers HEAD with 404 at every path;
- asks a JobManager for `/health`, `/metrics` or a similar path that it does not have;
- asks a JobManager at the port that only the host has, such as 8082 for `8082:8081`;
- asks port 8081 of a TaskManager;
- waits for `localhost:8081` in a container that only submits jobs;
- needs `nc`, `jps`, `jq`, `netstat`, or a client of MySQL or PostgreSQL. Flink's images have none of them.

It also reports a health check that uses `/dev/tcp` without bash, or that has a program and its arguments in one item after `CMD`.
`condition: service_healthy` is reported for a service of Flink without a health check. The `HEALTHCHECK` of a Dockerfile is only
checked if another service waits for it.

A failing health check is an info if no service waits for it. The rule is silent for a loop with `break`, in an `if` or in the
background, and if Docker Compose can merge the file with another one. It reads only simple conditions: commands with `&&` and `|`, and
`|| exit 1` at the end of a health check. It reads up to 200 services, 20 loops of a script, and health checks of 2,000 bytes.

## Why it matters
`docker compose up` ends with `dependency failed to start`, and the TaskManagers or the job never start. A container with such a loop
seems to run, but never submits its job.

## Example
```yaml
healthcheck:
  test: wget --spider http://localhost:8081/config
```

## Fix
```yaml
healthcheck:
  test: curl -f http://localhost:8081/config
```

## Flink versions
All. The requests were tried with JobManagers of 1.12 and 2.3, without Docker. The programs of the images are from their Dockerfiles and
package lists, and what Docker Compose does is from its source.",
    check: Check::Config(check),
};

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    for fault in &subject.target.started.faults {
        let FaultKind::EndlessWait(waiter, failure) = &fault.kind else {
            continue;
        };

        let (cause, help) = cause_and_help(failure);
        let (severity, effect) = match waiter {
            Waiter::HealthCheck { dependent: None } => {
                (Severity::Info, "the container never becomes healthy".into())
            }
            Waiter::HealthCheck {
                dependent: Some(service),
            }
            | Waiter::ImageHealthCheck {
                dependent: service, ..
            } => (
                Severity::Warning,
                format!("Docker Compose never starts `{service}`"),
            ),
            Waiter::Loop { .. } => (
                Severity::Warning,
                "the commands after the loop never run".into(),
            ),
        };
        let message = match (waiter, failure) {
            (_, WaitFailure::NoHealthCheck { .. }) => format!("{cause}: {effect}"),
            (Waiter::Loop { file }, _) => format!("a loop in {file} {cause}: {effect}"),
            (Waiter::HealthCheck { .. }, _) => format!("the health check {cause}: {effect}"),
            (Waiter::ImageHealthCheck { service, .. }, _) => {
                format!("the `HEALTHCHECK` in the Dockerfile of `{service}` {cause}: {effect}")
            }
        };

        findings.fault(severity, fault, message).help(help);
    }
}

/// "needs `nc`, which Flink's image does not have", and the help.
fn cause_and_help(failure: &WaitFailure) -> (String, String) {
    match failure {
        WaitFailure::NoHealthCheck { service } => (
            format!("`{service}` has no health check, so it never becomes healthy"),
            format!("write `condition: service_started`, or give `{service}` a `healthcheck`"),
        ),
        WaitFailure::MissingProgram { program, package } => (
            format!("needs `{program}`, which Flink's image does not have"),
            format!("install `{package}` as root in a Dockerfile{}", port_hint_text(program)),
        ),
        WaitFailure::UnsplitCommand => (
            "has a program and its arguments in one item, which Docker takes for one name".into(),
            "write `test` as one text with the whole command, without `CMD` and brackets".into(),
        ),
        WaitFailure::NeedsBash => (
            "uses `/dev/tcp`, which the `sh` of Flink's image does not have".into(),
            "let bash run the command, as in `test: [CMD, bash, -c, '</dev/tcp/localhost/8081']`".into(),
        ),
        WaitFailure::HeadRequest { is_wget: true } => (
            "sends HEAD with `wget --spider`, which a JobManager answers with 404".into(),
            "replace `--spider` by `--output-document=/dev/null`, and ask for the path `/config`".into(),
        ),
        WaitFailure::HeadRequest { is_wget: false } => (
            "sends HEAD with `curl`, which a JobManager answers with 404".into(),
            "remove `-I` or `--head`, and ask for the path `/config`".into(),
        ),
        WaitFailure::UnknownPath(path) => (
            format!("asks for a path with `/{path}`, which a JobManager does not have"),
            "ask for the path `/config`".into(),
        ),
        WaitFailure::PublishedPort(port) => (
            format!("asks port {port}, at which only the host reaches the JobManager"),
            "use port 8081, with a path such as `/config`".into(),
        ),
        WaitFailure::WebPortOfTaskManager => (
            "asks port 8081 of a TaskManager, but only a JobManager opens that port".into(),
            "ask the JobManager instead; `test: curl -fs http://JOBMANAGER:8081/taskmanagers | grep -q slotsNumber` passes when a TaskManager has joined".into(),
        ),
        WaitFailure::OwnLocalhost { job_manager } => (
            "waits for `localhost:8081`, but no JobManager runs in this container".into(),
            format!("write `{job_manager}` instead of `localhost`, here and after `flink run -m`, and use a path such as `/config`"),
        ),
    }
}

/// "; to wait for an open port, ...", for a program that people use for that.
fn port_hint_text(program: &str) -> &'static str {
    if ["jps", "jq"].contains(&program) {
        ""
    } else {
        "; to wait for an open port, `bash -c '</dev/tcp/HOST/PORT'` is enough"
    }
}
