//! The methods of PyFlink's most common classes, with their parameters in each version.

use super::script::starts_with;
use super::tokens::PythonToken;
use crate::flink::Version;
use std::ops::RangeInclusive;
use std::sync::LazyLock;

pub(super) struct MethodSignature {
    pub(super) class: &'static str,
    pub(super) name: &'static str,
    /// The class of the result, or `-`.
    pub(super) result: &'static str,
    /// An optional parameter is in square brackets. `*` takes any arguments.
    pub(super) parameters: Vec<&'static str>,
    pub(super) versions: RangeInclusive<Version>,
}

/// Sorted by class.
static SIGNATURES: LazyLock<Vec<MethodSignature>> = LazyLock::new(|| {
    include_str!("signatures.tsv")
        .lines()
        .filter_map(MethodSignature::parse)
        .collect()
});

impl MethodSignature {
    fn parse(line: &'static str) -> Option<Self> {
        let mut fields = line.split('\t');
        Some(Self {
            class: fields.next()?,
            name: fields.next()?,
            result: fields.next()?,
            parameters: fields
                .next()?
                .split(' ')
                .filter(|name| *name != "-")
                .collect(),
            versions: Version::of_release(fields.next()?)?..=Version::of_release(fields.next()?)?,
        })
    }

    pub(super) fn is_in_any(&self, versions: &[Version]) -> bool {
        versions
            .iter()
            .any(|version| self.versions.contains(version))
    }

    /// False if Python raises a `TypeError` for the number or the names of the arguments.
    pub(super) fn accepts(&self, arguments: &[&[PythonToken<'_>]]) -> bool {
        if self.parameters.contains(&"*")
            || arguments.iter().any(|tokens| starts_with(tokens, &["*"]))
        {
            return true;
        }

        let keywords: Vec<&str> = arguments
            .iter()
            .filter_map(|tokens| keyword_of(tokens))
            .collect();
        let Some(unfilled) = self.parameters.get(arguments.len() - keywords.len()..) else {
            return false;
        };

        let is_unfilled = |keyword: &&str| {
            unfilled
                .iter()
                .any(|name| name.trim_matches(['[', ']']) == *keyword)
        };
        keywords.iter().all(is_unfilled)
            && unfilled
                .iter()
                .all(|name| name.starts_with('[') || keywords.contains(name))
    }
}

/// `name` for the argument `name=value`.
fn keyword_of<'a>(argument: &[PythonToken<'a>]) -> Option<&'a str> {
    match argument {
        [name, sign, value, ..] if sign.text == "=" && value.text != "=" => Some(name.text),
        _ => None,
    }
}

/// The methods of a class in all versions. Empty for a class that the table lacks.
pub(super) fn methods_of(class: &str) -> &'static [MethodSignature] {
    let start = SIGNATURES.partition_point(|method| method.class < class);
    let end = SIGNATURES.partition_point(|method| method.class <= class);
    &SIGNATURES[start..end]
}
