//! MA045: Iceberg refuses the `catalog-type` of a catalog or a table.

use super::{Check, Findings, Rule, Subject};
use crate::config::manifest::{CatalogFault, FaultKind};
use crate::report::Severity;

pub(super) static RULE: Rule = Rule {
    id: "MA045",
    name: "refused-catalog",
    severity: Severity::Warning,
    summary: "A catalog or table of Flink SQL has a `catalog-type` that Iceberg refuses",
    explain: "\
## What it checks
Each `CREATE CATALOG` with `'type' = 'iceberg'`, and each table with `'connector' = 'iceberg'`, in the same files as MA033:

- `catalog-type` is `glue`, `jdbc` or `nessie`.
- `catalog-type` stands beside `catalog-impl`.

## Why it matters
For Flink, Iceberg only knows the types `hadoop`, `hive` and `rest`. `CREATE CATALOG` fails with `Unknown catalog-type`. A table is
created, but each job that uses it fails.

## Example
```sql
CREATE CATALOG lake WITH ('type' = 'iceberg', 'catalog-type' = 'nessie', 'uri' = 'http://nessie:19120/api/v2');
```

## Fix
Replace `catalog-type` by the class of the catalog:
```sql
  'catalog-impl' = 'org.apache.iceberg.nessie.NessieCatalog'
```

## Flink versions
All. The mistakes were tried with Iceberg 1.5.2 on Flink 1.18, and with Iceberg 1.11.0 on Flink 2.1.",
    check: Check::Config(check),
};

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    for fault in &subject.target.started.faults {
        let FaultKind::Catalog(mistake) = fault.kind else {
            continue;
        };

        let (message, help) = message_and_help(mistake);
        findings.fault(Severity::Warning, fault, message).help(help);
    }
}

fn message_and_help(fault: CatalogFault) -> (String, String) {
    let (cause, help) = match fault {
        CatalogFault::UnknownType { name, class } => (
            format!("for Flink, Iceberg has no `catalog-type` `{name}`"),
            format!("replace this option by `'catalog-impl' = '{class}'`"),
        ),
        CatalogFault::TypeBesideClass => (
            "Iceberg refuses `catalog-type` beside `catalog-impl`".to_owned(),
            "delete this option: `catalog-impl` already names the catalog".to_owned(),
        ),
    };
    (format!("{cause}: no job can use this catalog"), help)
}
