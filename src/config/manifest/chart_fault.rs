//! The mistakes in a template for which Helm refuses a chart.

#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub enum ChartMistake {
    /// The template prints invalid YAML, for this reason.
    InvalidYaml(String),
    /// No file of the chart defines the template with this name.
    UndefinedTemplate(String),
    /// The template reads a key of this map, which the values lack: `flink.metrics`.
    MissingValues(String),
    /// The template reads this object of the root from another value: `.Values` inside of `range`.
    LostObject(&'static str),
    /// The name of a field or a variable has a hyphen, which Go does not allow.
    HyphenInName,
    /// A hyphen at the start or end of an action has its blank on the wrong side, or none: `{{ end-}}`.
    MisplacedHyphen,
    /// No action declares the variable with this name, such as `$labels`. `None` for an argument,
    /// which can be a password without quotes.
    UndefinedVariable(Option<String>),
}
