//! Every rule about configurations fires in the releases that it claims, and in no other.

use crate::rules::{Case, cases};
use crate::support::{copy_of_fixtures, fctl};
use fctl::flink::version::{ALL, Version};
use fctl::rules::list::RULES;
use fctl::rules::{Check, Rule};
use std::collections::BTreeMap;
use std::path::Path;

/// The arguments with which a case is judged for a release; none for what is good only in another one.
fn arguments(rule: &Rule, case: &Case, release: Version) -> Option<Vec<String>> {
    let mut args = ["validate", "--format=json"].map(str::to_owned).to_vec();
    args.extend(case.args.iter().cloned());
    let said = release.to_string();
    match args.iter().position(|arg| arg == "--flink-version") {
        Some(at) if case.is_bad() => args[at + 1] = said,
        Some(at) if args[at + 1] != said => return None,
        Some(_) => {}
        None => args.extend(["--flink-version".to_owned(), said]),
    }
    if args.iter().any(|arg| arg == "--select") {
        args.extend(["--select".to_owned(), rule.id.to_owned()]);
    }
    // The same text in the file that the release reads; the rules about one of the two readers take it as it is.
    let is_manifest =
        case.path.is_file() && !case.name.ends_with("conf") && !case.name.ends_with("config");
    if !rule.id.starts_with("CF") && !is_manifest {
        match release {
            Version::V1_19 | Version::V1_20 => {}
            old if old < Version::V1_19 => args.push("--as=flink-conf.yaml".to_owned()),
            _ => args.push("--as=config.yaml".to_owned()),
        }
    }
    Some(args)
}

/// The cases in which their own rule fires.
fn fired<'a>(all: &'a [(&Rule, Vec<Case>)], release: Version) -> Vec<&'a Path> {
    // One process for all that are judged alike.
    let mut alike: BTreeMap<_, Vec<(&str, &Path)>> = BTreeMap::new();
    for (rule, cases) in all {
        for case in cases {
            if let Some(args) = arguments(rule, case, release) {
                // What is judged together is held against each other.
                let alone = rule.id.starts_with("XF").then_some(&case.path);
                let cases = alike.entry((args, alone)).or_default();
                cases.push((rule.id, &case.path));
            }
        }
    }
    let mut fired = Vec::new();
    for ((mut args, _), cases) in alike {
        for (rule, path) in &cases {
            // Of a conf directory the file: a release that reads the other one would find none.
            let files = ["flink-conf.yaml", "config.yaml"].map(|name| path.join(name));
            let file = files
                .iter()
                .find(|file| file.exists() && !rule.starts_with("CF"));
            let file = file.map_or(*path, |file| file.as_path());
            args.push(file.to_str().expect("UTF-8").to_owned());
        }
        let report = fctl(&args).run().json();
        let found = report["diagnostics"].as_array().expect("a list");
        let is_at = |d: &serde_json::Value, path: &Path| {
            let at = d["location"]["path"].as_str().expect("a path");
            Path::new(at).starts_with(path)
        };
        let fires = |(rule, path): &(&str, &Path)| {
            let mut own = found.iter().filter(|d| d["rule"] == *rule);
            own.any(|d| is_at(d, path))
        };
        fired.extend(cases.into_iter().filter(fires).map(|(_, path)| path));
    }
    fired
}

/// The sentence that claims them: "All.", "1.12 to 1.20.", "1.19 and later."
fn sentence(releases: &[Version]) -> String {
    let parts = releases.chunk_by(|a, b| *a as usize + 1 == *b as usize);
    let words = parts.map(|part| match (part[0], part[part.len() - 1]) {
        (Version::V1_12, Version::V2_3) => "All".to_owned(),
        (first, Version::V2_3) => format!("{first} and later"),
        (first, last) if first == last => first.to_string(),
        (first, last) => format!("{first} to {last}"),
    });
    words.collect::<Vec<_>>().join(", ") + "."
}

#[test]
fn every_rule_fires_in_the_releases_that_it_claims() {
    let copy = copy_of_fixtures();
    let judged = |rule: &&&Rule| matches!(rule.check, Check::Config(_) | Check::Findings(_));
    let with_cases = |rule: &&'static Rule| {
        let dir = format!("fixtures/rules/{}-{}", rule.id, rule.name);
        (*rule, cases(&copy.path().join(dir)))
    };
    let all: Vec<_> = RULES.iter().filter(judged).map(with_cases).collect();
    let fired = std::thread::scope(|scope| {
        let all = &all;
        let judging = ALL.map(|release| scope.spawn(move || (release, fired(all, release))));
        judging.map(|thread| thread.join().expect("no panic"))
    });
    let releases = |cases: &[&Case]| {
        let fires = |paths: &[&Path]| cases.iter().any(|case| paths.contains(&&*case.path));
        let fired = fired.iter().filter(|(_, paths)| fires(paths));
        fired.map(|(release, _)| *release).collect::<Vec<_>>()
    };
    let mut wrong = Vec::new();
    for (rule, cases) in &all {
        let (bad, good): (Vec<&Case>, Vec<&Case>) = cases.iter().partition(|case| case.is_bad());
        let fires = sentence(&releases(&bad));
        let section = rule.explain.split_once("## Flink versions\n");
        let (_, section) = section.expect("a section");
        if !section.starts_with(&fires) {
            let claims = section.lines().next().unwrap_or("");
            let id = rule.id;
            wrong.push(format!(
                "{id} claims \"{claims}\", and fires in \"{fires}\""
            ));
        }
        for case in good {
            let fires = releases(&[case]);
            if !fires.is_empty() {
                let (id, name, fires) = (rule.id, &case.name, sentence(&fires));
                wrong.push(format!("{id} fires on {name} in {fires}"));
            }
        }
    }
    assert!(
        wrong.is_empty(),
        "{}\nMend the rule, or begin its section \"Flink versions\" with the sentence in which it fires. If both are right a bad \
         case is missing. What is good only in one release names it in its .args: --flink-version.",
        wrong.join("\n")
    );
}
