//! Connectors of Flink SQL that no distribution of Flink contains. `tests/oracle/images.rs` checks
//! that.

const KAFKA: (&str, &str) = ("kafka", "connector-kafka");

/// The value of `'connector'`, and a part of the name of each jar that has this connector.
pub const SEPARATE_CONNECTORS: [(&str, &str); 6] = [
    KAFKA,
    ("upsert-kafka", "connector-kafka"),
    ("jdbc", "connector-jdbc"),
    ("elasticsearch-7", "connector-elasticsearch"),
    ("mysql-cdc", "connector-mysql-cdc"),
    ("postgres-cdc", "connector-postgres-cdc"),
];

/// The entries of [`SEPARATE_CONNECTORS`] that a file with SQL uses.
pub fn used_connectors(sql: &str) -> impl Iterator<Item = (&'static str, &'static str)> + use<> {
    let parts = sql.split("/*").enumerate();
    let outside_comments = parts.map(|(index, part)| match index {
        0 => part,
        _ => part.split_once("*/").map_or("", |(_, rest)| rest),
    });
    let lines = outside_comments.flat_map(str::lines);
    let code = lines.map(|line| line.split("--").next().unwrap_or(line));
    let letters: String = code.flat_map(str::split_whitespace).collect();

    let all = SEPARATE_CONNECTORS.into_iter();
    all.filter(move |(name, _)| letters.contains(&format!("'connector'='{name}'")))
}

/// The entries of [`SEPARATE_CONNECTORS`] that a job for PyFlink uses: in SQL, or as classes.
pub fn connectors_of_python(text: &str) -> Vec<(&'static str, &'static str)> {
    /// PyFlink has these classes, but not the Java classes behind them.
    const KAFKA_CALLS: [&str; 4] = [
        "FlinkKafkaConsumer(",
        "FlinkKafkaProducer(",
        "KafkaSink.builder(",
        "KafkaSource.builder(",
    ];

    let lines = text.lines().map(str::trim_start);
    let code: Vec<&str> = lines.filter(|line| !line.starts_with('#')).collect();
    if !code.iter().any(|line| line.starts_with("from pyflink")) {
        return Vec::new();
    }

    let code = code.join("\n");
    let calls_kafka = KAFKA_CALLS.iter().any(|call| code.contains(call));
    let kafka = calls_kafka.then_some(KAFKA);
    kafka.into_iter().chain(used_connectors(&code)).collect()
}
