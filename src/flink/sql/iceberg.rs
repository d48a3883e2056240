//! Finds catalogs and tables with a `catalog-type` that Iceberg refuses (`FlinkCatalogFactory`).

use super::faults::MOST_PLACES;
use super::placeholders::is_literal;
use super::statements::SqlStatement;
use super::table_options::written_options;
use crate::config::Span;
use crate::config::manifest::CatalogFault;

/// The names that are no `catalog-type` for Flink, each with the class of its catalog.
const CLASSES: [(&str, &str); 3] = [
    ("glue", "org.apache.iceberg.aws.glue.GlueCatalog"),
    ("jdbc", "org.apache.iceberg.jdbc.JdbcCatalog"),
    ("nessie", "org.apache.iceberg.nessie.NessieCatalog"),
];

pub(in crate::flink) fn iceberg_faults(
    statements: &[SqlStatement<'_>],
) -> Vec<(Span, CatalogFault)> {
    let faults = statements.iter().filter_map(type_fault);
    faults.take(MOST_PLACES).collect()
}

fn type_fault(statement: &SqlStatement<'_>) -> Option<(Span, CatalogFault)> {
    let options = written_options(statement)?;
    let get = |key: &str| options.iter().rfind(|option| option.key == key);

    let kind_key = if statement.is_catalog() {
        "type"
    } else {
        "connector"
    };
    let catalog_type = get("catalog-type").filter(|option| is_literal(option.value))?;
    if get(kind_key)?.value != "iceberg" {
        return None;
    }
    if get("catalog-impl").is_some() {
        return Some((catalog_type.place, CatalogFault::TypeBesideClass));
    }

    let mut classes = CLASSES.into_iter();
    let (name, class) = classes.find(|(name, _)| name.eq_ignore_ascii_case(catalog_type.value))?;
    Some((
        catalog_type.place,
        CatalogFault::UnknownType { name, class },
    ))
}
