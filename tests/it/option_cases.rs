//! Reads `fixtures/job-options.tsv`. The oracle uses this file, too.

pub(crate) struct OptionCase {
    pub(crate) release: &'static str,
    /// False if Flink refuses the value.
    pub(crate) is_ignored: bool,
    /// The key and the value.
    pub(crate) wrong: (&'static str, &'static str),
    pub(crate) right: (&'static str, &'static str),
}

pub(crate) fn option_cases() -> Vec<OptionCase> {
    let lines = include_str!("../../fixtures/job-options.tsv").lines();
    let cases = lines.skip(1).map(|line| {
        let [release, verb, wrong, right] = line.split('\t').collect::<Vec<_>>()[..] else {
            panic!("not four fields: {line}");
        };
        OptionCase {
            release,
            is_ignored: verb == "ignores",
            wrong: wrong.split_once('=').expect("an option"),
            right: right.split_once('=').expect("an option"),
        }
    });
    cases.collect()
}
