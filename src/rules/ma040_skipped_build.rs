//! MA040: Docker Compose pulls Flink's image, and skips the Dockerfile of a service.

use super::{Check, Findings, Rule, Subject};
use crate::config::manifest::FaultKind;
use crate::report::Severity;

pub(super) static RULE: Rule = Rule {
    id: "MA040",
    name: "skipped-build",
    severity: Severity::Warning,
    summary: "A service has `build` and the name of Flink's image: Docker Compose pulls that image and skips the Dockerfile",
    explain: "\
## What it checks
Services of a compose file that have both `build` and an `image` that the Flink project publishes. The rule is silent if a service with
`build` has `pull_policy`, and if Docker Compose can merge the file with another one. It is also silent in `.devcontainer`, and if a script
or a page builds images, as with `docker compose up --build`.

## Why it matters
Beside `build`, `image` names the result, and not the base. `docker compose up` only builds if it neither has nor can pull an image with
this name. The containers then start without the connectors, the jobs or the Python of the Dockerfile.

## Example
```yaml
image: flink:1.20.1
build: .
```

## Fix
```yaml
image: my-flink:1.20.1
build: .
```

## Flink versions
All. Docker Compose 2.26 and 5.5 were tried with an imitation of Docker's API.",
    check: Check::Config(check),
};

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    for fault in &subject.target.started.faults {
        let FaultKind::SkippedBuild { image } = &fault.kind else {
            continue;
        };

        let message = format!(
            "`docker compose up` pulls `{image}` and skips `build`: the container lacks what the Dockerfile adds"
        );
        findings
            .fault(Severity::Warning, fault, message)
            .help("set `image` to a name of your own, such as `my-flink`, in each service that needs the Dockerfile");
    }
}
