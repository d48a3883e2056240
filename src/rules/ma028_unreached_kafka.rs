//! MA028: a job in a container has an address of Kafka that does not work there.

use super::{Check, Findings, Rule, Subject};
use crate::config::manifest::{FaultKind, JobFault, KafkaMistake};
use crate::report::Severity;

pub(super) static RULE: Rule = Rule {
    id: "MA028",
    name: "unreached-kafka",
    severity: Severity::Warning,
    summary: "A job in a container has an address of Kafka that does not work there: it cannot read or write its topics",
    explain: "\
## What it checks
The addresses of Kafka in the jobs around a compose file. The rule reports the first job that calls one of these:

- a broker of the file, at a port for which `KAFKA_ADVERTISED_LISTENERS` names `localhost`, or at which it does not listen
  (for the image `wurstmeister/kafka`, `KAFKA_ADVERTISED_HOST_NAME` counts, too, and for Redpanda `--advertise-kafka-addr`);
- a broker that has no network in common with the TaskManager, if the job is submitted or mounted;
- a name that no service has;
- `localhost`, if a command submits this job to the containers, or if they get its jar or SQL file. Other jobs can be meant for the
  developer's machine. If another job has a working address, a command in a container must name this one.

The last two count only at ports that people give to Kafka: 9091 to 9099, 19092, 29092 and the like. The help names other jobs with
the same address.

A list counts if all of its addresses have the same fault. If the job reads a variable such as `KAFKA_BROKERS`, fctl takes its value
from the services of Flink, or else the default in the job. `${NAME:-default}` in the compose file gets its value from `.env`, or the default.

The address can also be the default of a setting, or be in a class, a module or a resource of the job. It does not count if a command
gives a job an argument for Kafka, or if a script, a page or a setting for Flink names an address that can work.
The rule is silent if Flink uses the network of the host or of another container.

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
All. The advertised address was tried with 1.17 and 2.0, and Kafka 3.9. Redpanda's flags were not tried.",
    check: Check::Config(check),
};

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    for fault in &subject.target.started.faults {
        let FaultKind::Job(JobFault::UnreachedKafka {
            job_file,
            address,
            variable,
            mistake,
            working,
            other_files,
        }) = &fault.kind
        else {
            continue;
        };

        let reason = match mistake {
            KafkaMistake::ListenerForHost { advertised } => {
                &format!("where Kafka advertises {advertised}")
            }
            KafkaMistake::Localhost => "which is the container itself",
            KafkaMistake::UnknownHost => "but no service has this name",
            KafkaMistake::ClosedPort => "where Kafka has no listener",
            KafkaMistake::OtherNetwork { .. } => "which is in another network",
        };
        let message = format!(
            "{job_file} calls {address}, {reason}: from this container, the job cannot use its topics"
        );
        let help = help_text(mistake, working.as_deref(), variable.as_deref());
        findings
            .at(Severity::Warning, fault.place, message)
            .help(help + &other_files_text(other_files));
    }
}

/// "write kafka:29092 in the job"
fn help_text(mistake: &KafkaMistake, working: Option<&str>, variable: Option<&str>) -> String {
    if let KafkaMistake::OtherNetwork { network } = mistake {
        return join_network_text(network);
    }

    let address = working.unwrap_or("that address");
    let change = match variable {
        Some(name) => {
            format!("set {name} to {address} in `environment` of the service that submits the job")
        }
        None => format!("write {address} in the job"),
    };
    match working {
        Some(_) => change,
        None => format!("let Kafka advertise a host name that the containers reach, and {change}"),
    }
}

/// "add `default` to `networks` of each service of Flink"
pub(super) fn join_network_text(network: &str) -> String {
    if network == "default" {
        "add `default` to `networks` of each service of Flink".to_owned()
    } else {
        format!(
            "add `{network}` to `networks` of each service of Flink; a new list needs `default`, too"
        )
    }
}

/// "; the same holds for a.py, b.py, c.py and 2 more"
fn other_files_text(files: &[String]) -> String {
    const MOST_NAMES: usize = 3;

    match files.split_at(files.len().min(MOST_NAMES)) {
        ([], _) => String::new(),
        (named, []) => format!("; the same holds for {}", named.join(", ")),
        (named, rest) => format!(
            "; the same holds for {} and {} more",
            named.join(", "),
            rest.len()
        ),
    }
}
