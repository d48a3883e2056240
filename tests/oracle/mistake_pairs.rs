//! A wrong value beside a second option that decides whether Flink reads it. The tables of wrong
//! values have each option alone, and random mistakes rarely meet such a pair.

use crate::mistake_kinds::Options;
use crate::mistakes::{compare, write};
use crate::start_table::{WRONG_TYPE, typed_options, wrong_value};
use fctl::flink::catalogue::{Spec, Type};
use fctl::flink::version::Version;

const SIZES: [(&str, &str); 2] = [
    ("jobmanager.memory.process.size", "1600m"),
    ("taskmanager.memory.process.size", "1728m"),
];

#[test]
#[ignore = "needs Flink's jars: tests/run mistakes"]
fn a_second_option_can_decide_about_an_error() {
    let mut contradictions = String::new();
    for (release, minor) in crate::releases_or(crate::ALL) {
        let version = Version::parse(&minor).expect("a release");
        let options: Vec<Spec> = typed_options(version).collect();
        let pairs = beside_switches(&options).chain(beside_current_names(&options));

        let root = crate::scratch();
        let write_pair = |(number, pair): (usize, Options)| {
            write(&root.path().join(number.to_string()), &pair, version)
        };
        let dirs: Vec<_> = pairs.enumerate().map(write_pair).collect();
        let starts = compare(&release, &minor, &dirs, &mut contradictions);
        println!("Flink {release}: {} pairs, {starts} start", dirs.len());
    }
    assert!(contradictions.is_empty(), "{contradictions}");
}

/// Each switch with the other value than its default, beside each option whose name begins like its own.
fn beside_switches(options: &[Spec]) -> impl Iterator<Item = Options> {
    let switches = options.iter().filter(|spec| spec.kind == Type::Boolean);
    switches.flat_map(move |switch| {
        let is_on = switch.default().as_deref() == Some("true");
        let name = switch
            .key
            .trim_end_matches("enabled")
            .trim_end_matches("enable");
        let beginning = name.trim_end_matches(['.', '-']);

        let related = options
            .iter()
            .filter(move |spec| spec.key != switch.key && spec.key.starts_with(beginning));
        related.map(move |spec| pair(switch.key, &(!is_on).to_string(), spec.key, spec))
    })
}

/// Each option with its default, beside a wrong value for each of its old names.
fn beside_current_names(options: &[Spec]) -> impl Iterator<Item = Options> {
    options.iter().flat_map(|spec| {
        let is_plain = matches!(
            spec.kind,
            Type::Boolean | Type::Double | Type::Enum | Type::Float | Type::Integer | Type::Long
        );
        let value = match spec.kind {
            Type::Duration => Some("10 s".to_owned()),
            Type::MemorySize => spec.default().or_else(|| Some("256 mb".to_owned())),
            _ => spec.default().filter(|_| is_plain),
        };

        let old_names = spec.fallbacks().filter(|own| own.deprecated);
        old_names.filter_map(move |old| Some(pair(spec.key, value.as_deref()?, old.key, spec)))
    })
}

/// A configuration with a right option, and with a value for `wrong_key` that does not fit `spec`.
fn pair(key: &str, value: &str, wrong_key: &str, spec: &Spec) -> Options {
    let wrong = wrong_value(spec, WRONG_TYPE).expect("a value");
    let sizes = SIZES.into_iter().filter(|(own, _)| *own != key);
    let lines = sizes.chain([(key, value), (wrong_key, wrong)]);
    lines
        .map(|(key, value)| (key.to_owned(), value.to_owned()))
        .collect()
}
