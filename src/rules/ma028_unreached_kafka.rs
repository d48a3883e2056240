//! MA028: a job in a container uses Kafka's address for the host.

use super::{Check, Findings, Rule, Subject};
use crate::config::manifest::{FaultKind, JobFault};
use crate::report::Severity;

pub(super) static RULE: Rule = Rule {
    id: "MA028",
    name: "unreached-kafka",
    severity: Severity::Warning,
    summary: "A job in a container uses the address that Kafka has for the host: it cannot read or write its topics",
    explain: "\
## What it checks
The fixed addresses of Kafka in the jobs around a compose file. The rule reports the first job that calls a service of the
file at a port for which `KAFKA_ADVERTISED_LISTENERS` names `localhost`.

The rule is silent for a job that reads variables or arguments, and if Flink uses the network of the host or of another
container. A job that calls `localhost` itself is not reported, because it can be meant for the developer's machine.

## Why it matters
In a container, `localhost` is the container itself. A client uses the address in the job only for its first request, and
then calls the address that the broker advertises for that port. So the port is open, but the client runs into timeouts.

## Example
```yaml
KAFKA_ADVERTISED_LISTENERS: INTERNAL://kafka:29092,HOST://localhost:9092
```
The job has `'properties.bootstrap.servers' = 'kafka:9092'`.

## Fix
Use the listener that advertises the name of the service:
```sql
'properties.bootstrap.servers' = 'kafka:29092'
```

## Flink versions
All. Tried with 1.17 and 2.0, and Kafka 3.9.",
    check: Check::Config(check),
};

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    for fault in &subject.target.started.faults {
        let FaultKind::Job(JobFault::UnreachedKafka {
            job_file,
            address,
            advertised,
            working,
        }) = &fault.kind
        else {
            continue;
        };

        let message = format!(
            "{job_file} calls {address}, where Kafka advertises {advertised}: from this container, the job cannot use its topics"
        );
        let help = match working {
            Some(address) => format!("write {address} in the job"),
            None => "let Kafka advertise a host name that the containers reach, and write that address in the job".to_owned(),
        };
        findings
            .at(Severity::Warning, fault.place, message)
            .help(help);
    }
}
