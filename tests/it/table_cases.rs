//! Turns the short lines of `fixtures/sql-tables.tsv` into statements. The oracle uses this file, too.

const ABBREVIATIONS: [(&str, &str); 3] = [
    ("JDBC", "connector=jdbc url=jdbc:mysql://a/b table-name=a"),
    (
        "KAFKA",
        "connector=kafka topic=a properties.bootstrap.servers=a:1 properties.group.id=a",
    ),
    (
        "UPSERT",
        "connector=upsert-kafka topic=a properties.bootstrap.servers=a:1 properties.group.id=a key.format=raw value.format=json",
    ),
];

/// Each wrong table with the corrected one.
pub(crate) fn table_cases() -> Vec<(String, String)> {
    let lines = include_str!("../../fixtures/sql-tables.tsv").lines();
    let pairs = lines.filter_map(|line| line.split_once('\t'));
    pairs
        .map(|(wrong, right)| (create_table(wrong), create_table(right)))
        .collect()
}

/// `line` has options in the form `key=value`. `KEY` or `ENFORCED` at its start adds a primary key.
/// `METADATA:name` at its start adds a column with this metadata.
pub(crate) fn create_table(line: &str) -> String {
    let first_word = line.split(' ').next().unwrap_or("");
    let entry = match (first_word, first_word.strip_prefix("METADATA:")) {
        ("KEY", _) => ", PRIMARY KEY (a) NOT ENFORCED",
        ("ENFORCED", _) => ", PRIMARY KEY (a)",
        (_, Some("")) => ", origin STRING METADATA VIRTUAL",
        (_, Some(name)) => &format!(", origin STRING METADATA FROM '{name}' VIRTUAL"),
        _ => "",
    };

    let mut expanded = line.to_owned();
    for (word, options) in ABBREVIATIONS {
        expanded = expanded.replace(word, options);
    }
    let options: Vec<String> = expanded
        .split(' ')
        .filter_map(|option| option.split_once('='))
        .map(|(key, value)| format!("'{key}' = '{value}'"))
        .collect();

    format!(
        "CREATE TABLE t (a INT{entry}) WITH ({})",
        options.join(", ")
    )
}
