//! Reads where the SQL of a job keeps the files of its tables.

use super::job_source::may_end;
use super::lake_tables::sql_words;
use super::table_definitions::{
    TableDefinition, TableOptions, catalog_definitions, definitions, joined_sql, may_add_options,
};
use crate::config::manifest::contains_any;
use std::collections::HashSet;

const DEFAULT_CATALOG: &str = "default_catalog";

/// A catalog of Iceberg or Paimon, or a table of Iceberg that has the options of its catalog.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Lake {
    pub name: String,
    pub is_table: bool,
    /// The directory of the tables, if that is on the disk of each process.
    pub local_warehouse: Option<String>,
    /// True if the options name an S3 server for the library of AWS, and no region.
    pub needs_region: bool,
    /// The server of a REST catalog can send further options.
    pub is_rest: bool,
}

impl Lake {
    /// True for `USE CATALOG lake`, `USE lake.shop` and `lake.shop.orders`.
    pub fn is_catalog_in(&self, text: &str) -> bool {
        if !text.contains(&self.name) {
            return false;
        }

        let name = self.name.to_lowercase();
        let words = sql_words(text);
        let words: Vec<&str> = words.iter().map(String::as_str).collect();
        words.iter().enumerate().any(|(index, word)| {
            let before = &words[..index];
            match word.split('.').collect::<Vec<_>>()[..] {
                [own] => own == name && before.ends_with(&["use", "catalog"]),
                [own, _] => own == name && before.ends_with(&["use"]),
                [own, _, _] => own == name,
                _ => false,
            }
        })
    }

    /// True if the code inserts into a table that can be one of this catalog. `code` has no
    /// comments. `foreign_tables` are the [`connector_tables`] of other files.
    pub fn may_be_filled_by(&self, code: &str, foreign_tables: &HashSet<String>) -> bool {
        let name = self.name.to_lowercase();
        let inserts = inserts(code).into_iter();
        let mut in_catalog = inserts.filter(|own| own.catalog.as_ref().is_none_or(|c| *c == name));

        // The code's own definition wins over one with the same name in another file.
        let (plain, with_connector) = (plain_tables(code), connector_tables(code));
        in_catalog.any(|Insert { table, .. }| {
            plain.contains(&table)
                || !with_connector.contains(&table) && !foreign_tables.contains(&table)
        })
    }

    /// `the catalog lake`
    pub fn name_text(&self) -> String {
        let kind = if self.is_table { "table" } else { "catalog" };
        format!("the {kind} {}", self.name)
    }
}

/// The catalogs that a job creates, and the tables that it fills. `code` has no comments.
pub fn lakes(code: &str) -> Vec<Lake> {
    let lake = |name: &str, options: &TableOptions| Lake {
        name: name.to_owned(),
        is_table: options.get("connector").is_some(),
        local_warehouse: local_warehouse(options, code),
        needs_region: needs_region(options),
        is_rest: ["catalog-type", "catalog-impl"]
            .iter()
            .any(|key| options.get(key).is_some_and(|value| value.contains("rest"))),
    };

    let sql = joined_sql(code);
    let tables = filled_tables(code, &sql).into_iter();
    let of_iceberg = tables.filter(|(_, options)| options.get("connector") == Some("iceberg"));
    let all = catalog_definitions(&sql).into_iter().chain(of_iceberg);
    all.map(|(name, options)| lake(name, &options)).collect()
}

/// The name and the options of each table that the code creates and inserts into. `sql` is the
/// code after [`joined_sql`].
fn filled_tables<'a>(code: &str, sql: &'a str) -> Vec<(&'a str, TableOptions)> {
    if may_add_options(&code.to_lowercase()) {
        return Vec::new();
    }

    let targets: HashSet<String> = inserts(code)
        .into_iter()
        .map(|insert| insert.table)
        .collect();
    let tables = definitions(sql).into_iter();
    let filled = tables.filter(|table| targets.contains(&table.name.to_lowercase()));
    filled
        .filter_map(|table| Some((table.name, table.options()?)))
        .collect()
}

/// The tables for which the code names a connector, in lower case. They belong to no catalog of a
/// lake. `code` has no comments.
pub fn connector_tables(code: &str) -> HashSet<String> {
    table_names(code, has_connector)
}

/// The other tables that the code defines.
pub fn plain_tables(code: &str) -> HashSet<String> {
    table_names(code, |table| !has_connector(table))
}

fn table_names(code: &str, is_wanted: fn(&TableDefinition<'_>) -> bool) -> HashSet<String> {
    let sql = joined_sql(code);
    let tables = definitions(&sql).into_iter().filter(is_wanted);
    tables.map(|table| table.name.to_lowercase()).collect()
}

fn has_connector(table: &TableDefinition<'_>) -> bool {
    let options = table.options();
    options.is_some_and(|options| options.get("connector").is_some())
}

/// An `INSERT INTO`. The names are in lower case.
struct Insert {
    /// As it is written, such as `orders` or `lake.shop.orders`.
    table: String,
    /// `None` if the code does not show it.
    catalog: Option<String>,
}

fn inserts(code: &str) -> Vec<Insert> {
    let words = sql_words(code);
    let words: Vec<&str> = words.iter().map(String::as_str).collect();
    // A sentence of a page can have the words `insert into`, too.
    if !words.contains(&"select") && !words.contains(&"values") {
        return Vec::new();
    }

    let windows = words
        .windows(3)
        .filter(|three| three[..2] == ["create", "catalog"]);
    let known: HashSet<&str> = windows
        .map(|three| three[2])
        .chain([DEFAULT_CATALOG])
        .collect();

    let mut current_catalog = None;
    let mut inserts = Vec::new();
    for (index, word) in words.iter().enumerate() {
        let parts: Vec<&str> = word.split('.').collect();
        match (&words[..index], &parts[..]) {
            ([.., "use", "catalog"], [catalog]) => current_catalog = Some(*catalog),
            // A page can also say "use compose.yaml".
            ([.., "use"], [catalog, _]) => current_catalog = known.get(catalog).copied(),
            // The argument of this method can be a variable.
            (_, [.., "use_catalog" | "usecatalog"]) => current_catalog = None,
            ([.., "explain", "insert", "into"], _) => {}
            ([.., "insert", "into"], _) => {
                let catalog = match parts[..] {
                    [catalog, _, _] => Some(catalog),
                    ["default_database", _] => Some(DEFAULT_CATALOG),
                    _ => current_catalog,
                };
                inserts.push(Insert {
                    table: (*word).to_owned(),
                    catalog: catalog.map(str::to_owned),
                });
            }
            _ => {}
        }
    }
    inserts
}

/// `None` also if the program builds the path, or if a metastore can name other directories.
fn local_warehouse(options: &TableOptions, code: &str) -> Option<String> {
    let warehouse = options.get("warehouse")?;
    let is_local = match options.get("type").or_else(|| options.get("connector"))? {
        "paimon" => matches!(options.get("metastore"), None | Some("filesystem")),
        // Hadoop can have another default file system.
        "iceberg" => {
            options.get("catalog-type") == Some("hadoop") && warehouse.starts_with("file:")
        }
        _ => false,
    };

    // The options are in lower case.
    let lower = code.to_ascii_lowercase();
    let key_start = lower.find("'warehouse'")?;
    let start = key_start + lower[key_start..].find(&format!("'{warehouse}'"))? + 1;
    let written = &code[start..start + warehouse.len()];
    let path = written.strip_prefix("file://");
    let path = path.unwrap_or_else(|| written.trim_start_matches("file:"));

    // `__NAME__` is a placeholder.
    let is_literal = path
        .chars()
        .all(|c| c.is_ascii_alphanumeric() || "/_-.".contains(c))
        && !contains_any(path, &["__", "/."]);
    (is_local && is_literal && path.starts_with('/')).then(|| path.to_owned())
}

fn needs_region(options: &TableOptions) -> bool {
    options.get("io-impl") == Some("org.apache.iceberg.aws.s3.s3fileio")
        && options.get("s3.endpoint").is_some()
        && !options.has_key_with("client")
}

/// The first table of files on S3 that a job fills in streaming mode. `code` has no comments.
pub fn streamed_s3_table(code: &str) -> Option<String> {
    if !code.contains("'s3") || may_end(code) {
        return None;
    }

    let is_on_s3 = |options: &TableOptions| {
        let scheme = options.get("path").and_then(|path| path.split_once("://"));
        options.get("connector") == Some("filesystem")
            && matches!(scheme, Some(("s3" | "s3a" | "s3p", _)))
    };
    let sql = joined_sql(code);
    let mut tables = filled_tables(code, &sql).into_iter();
    let (name, _) = tables.find(|(_, options)| is_on_s3(options))?;
    Some(name.to_owned())
}
