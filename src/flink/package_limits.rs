//! The packages that pip refuses to install together with PyFlink, because they are too new.

use std::ops::RangeInclusive;

type Release = [u32; 3];

/// Releases of `apache-flink`, a package, and its first version that they exclude. The source is
/// the metadata of their wheels, and that of the newest `apache-beam` that they accept.
const LIMITS: [(RangeInclusive<Release>, &str, &str); 10] = [
    ([1, 16, 0]..=[1, 17, 1], "fastavro", "1.4.8"),
    ([1, 16, 0]..=[1, 17, 1], "numpy", "1.22"),
    ([1, 16, 0]..=[1, 17, 1], "pandas", "1.4"),
    ([1, 16, 0]..=[1, 17, 1], "pyarrow", "9"),
    ([1, 17, 2]..=[1, 20, 5], "numpy", "1.25"),
    ([1, 17, 2]..=[1, 20, 5], "protobuf", "4.24"),
    ([1, 17, 2]..=[1, 20, 5], "pyarrow", "12"),
    ([2, 0, 0]..=[2, 3, 0], "numpy", "2.2"),
    ([2, 0, 0]..=[2, 3, 0], "protobuf", "6"),
    ([2, 0, 0]..=[2, 3, 0], "pyarrow", "17"),
];

/// The limits that the requirements exceed, such as `numpy<1.25`. `requirement_of` returns a text
/// such as `==1.26.4` for a package.
pub fn exceeded_limits(requirement_of: impl Fn(&str) -> Option<String>) -> Vec<String> {
    let Some(pyflink) =
        requirement_of("apache-flink").and_then(|text| release(text.strip_prefix("==")?))
    else {
        return Vec::new();
    };

    let exceeded = LIMITS.into_iter().filter(|(releases, package, limit)| {
        releases.contains(&pyflink)
            && requirement_of(package).and_then(|text| lowest_release(&text)) >= release(limit)
    });
    exceeded
        .map(|(_, package, limit)| format!("{package}<{limit}"))
        .collect()
}

/// 1.26.0 for `==1.26.*` and for `>=1.26,<2`.
fn lowest_release(requirement: &str) -> Option<Release> {
    release(
        requirement
            .split(',')
            .next()?
            .trim_start_matches(['=', '>', '~'])
            .trim_end_matches(".*"),
    )
}

fn release(text: &str) -> Option<Release> {
    let mut numbers = [0; 3];
    for (index, part) in text.split('.').enumerate() {
        *numbers.get_mut(index)? = part.parse().ok()?;
    }
    Some(numbers)
}
