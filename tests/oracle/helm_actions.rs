//! Generated actions of a template must print the same in fctl and in each version of Helm.

use crate::helm::run_template;
use crate::programs::versions_of;
use crate::random::Random;
use fctl::config::Source;
use fctl::config::helm::render::ChartFiles;
use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

const DESCRIPTION: &str = "apiVersion: v2\nname: wren\nversion: 1.0.0\n";

const VALUES: &str = "\
size: 2048m
tag: 1.20.1-java17
address: 's3://state/ha/'
words: ' a: b '
lines: \"a: 1\\nb: 2\\n\"
digits: '12'
blank: ''
two: 2
zero: 0
half: 0.5
large: 3600000
up: true
down: false
absent: null
names: [a, b, '']
ports: [6123, 8081]
items: []
options: {rest.port: 8081, a: x, b: '', c: false, d: {e: 1}}
others: {a: '', b: y, c: true, d: {f: 2}, g: 0}
pairs: {}
";

/// What can stand for `@T` (text), `@N` (number), `@B` (boolean), `@L` (list), `@M` (map), `@K` (key)
/// and `@A` (anything). The first list has the terms that need no other one.
///
/// Two known differences are left out. For `concat` of empty lists and for `fromJson "null"`, Helm
/// prints `null`, and fctl `[]` or `{}`. Both mean "no items" in a manifest.
#[rustfmt::skip]
const TERMS: [(char, &[&str], &[&str]); 7] = [
    ('T', &[
        ".Values.size", ".Values.tag", ".Values.address", ".Values.words", ".Values.lines", ".Values.digits", ".Values.blank",
        ".Values.missing", ".Release.Name", ".Chart.Name", r#""-""#, r#""a""#, r#""/""#, r#""""#,
    ], &[
        "default @T @A", "coalesce @A @T", "ternary @T @T @B", "or @T @T", "and @T @T", "required @K @T", "quote @A", "squote @A",
        "lower @T", "upper @T", "trim @T", "trunc @I @T", "trimSuffix @T @T", "trimPrefix @T @T", "trimAll @T @T", "base @T",
        "replace @T @T @T", "toString @A", "toYaml @A", "toJson @A", "indent 2 @T", "nindent 2 @T", "join @T @L", "cat @A @A",
        "print @A @A", r#"printf "%s-%v" @A @A"#, r#"printf "%dm" @N"#, r#"printf "%q" @T"#, "first @L", "last @L",
        "index @M @K", "get @M @K", "dig @K @T @M", r#"dig "d" "e" @T @M"#, "index @L 1", "tpl @T $",
    ]),
    ('N', &[".Values.two", ".Values.zero", ".Values.half", ".Values.large", "@I"], &[
        "int @A", "int64 @N", "atoi @T", "add @N @N", "sub @N @N", "mul @N @N", "div @N @N", "max @N @N", "min @N @N",
        "len @T", "len @L", "len @M", "default @N @N",
    ]),
    ('B', &[".Values.up", ".Values.down", "true", "false"], &[
        "not @A", "empty @A", "eq @T @T", "eq @N @N", "eq @B @B", "eq @T @T @T", "ne @T @T", "ne @N @N", "lt @N @N", "le @N @N",
        "gt @N @N", "ge @T @T", "has @A @L", "hasKey @M @K", "contains @T @T", "hasPrefix @T @T", "hasSuffix @T @T",
        r#"kindIs "map" @A"#, r#"kindIs "float64" @A"#, r#"kindIs "int" @N"#, r#"kindIs "invalid" @A"#, r#"typeIs "string" @A"#,
        r#"semverCompare ">=1.19" @V"#, r#"semverCompare ">=1.20-0" @V"#, r#"semverCompare "<1.20.1" @V"#, "default @B @B",
    ]),
    ('L', &[".Values.names", ".Values.ports", ".Values.items", ".Values.missing"], &[
        "list @A @A", "append @L @A", "splitList @T @T", "until 2", "pluck @K @M @M", "default @L @L",
        "concat @L (list @A) @L",
    ]),
    ('M', &[".Values.options", ".Values.others", ".Values.pairs", ".Values.missing"], &[
        "dict @K @A", "deepCopy @M", "omit @M @K", "pick @M @K", "merge (deepCopy @M) (deepCopy @M)",
        "mergeOverwrite (deepCopy @M) (deepCopy @M)", "fromYaml (toYaml @M)", "fromJson (toJson (default dict @M))",
        "fromYaml .Values.lines", "default @M @M",
    ]),
    ('K', &[r#""a""#, r#""b""#, r#""c""#, r#""d""#, r#""g""#, r#""rest.port""#], &[]),
    ('A', &["@T", "@T", "@T", "@N", "@N", "@B", "@L", "@M", ".Values.absent"], &[]),
];

const INTEGERS: [&str; 4] = ["0", "1", "3", "-2"];
const VERSIONS: [&str; 4] = [".Values.tag", r#""1.20.0""#, r#""v1.18""#, r#""2.1.0""#];

const TEMPLATES: [&str; 8] = [
    "{{ @T }}",
    "{{ @T }}",
    "{{ @N }}",
    "{{ @B }}",
    "{{ if @A }}yes{{ else }}no{{ end }}",
    "{{ with @T }}{{ . }}{{ else }}no{{ end }}",
    "{{ range $i, $item := @L }}{{ $i }}={{ toJson $item }};{{ end }}",
    "{{ range $key, $item := @M }}{{ $key }}={{ toYaml $item }};{{ end }}",
];

/// These actions are easy to get wrong, and a short run may not generate them.
const FIXED_ACTIONS: [&str; 6] = [
    "{{ toJson (coalesce .Values.blank .Values.zero) }}",
    "{{ coalesce .Values.items .Values.size }}",
    "{{ has .Values.digits .Values.ports }}",
    "{{ has .Values.blank .Values.names }}",
    "{{ toYaml (cat .Values.lines .Values.blank) }}",
    "{{ toYaml .Values.lines }}",
];

#[test]
#[ignore = "needs Helm: tests/run oracle"]
fn generated_actions_print_what_helm_prints() {
    let mut random = Random::new(crate::setting("FCTL_ORACLE_SEED", 20_270_109));
    let templates = (0..crate::setting("FCTL_ORACLE_FILES", 3_000)).map(|_| {
        let pattern = random.pick(&TEMPLATES);
        expand(pattern, 2, &mut random)
    });
    assert!(
        FIXED_ACTIONS
            .iter()
            .all(|template| printed_by_fctl(template).is_some())
    );
    let known: Vec<(String, String)> = templates
        .chain(FIXED_ACTIONS.map(str::to_owned))
        .filter(|template| calls(template).all(is_known))
        .filter_map(|template| Some((printed_by_fctl(&template)?, template)))
        .collect();

    let mut differences = Vec::new();
    for program in versions_of("helm", "helm") {
        let mut compared = 0;
        for part in known.chunks(50) {
            let templates = part.iter().map(|(_, template)| template.as_str());
            for (index, printed) in printed_by_helm(&program, templates) {
                let (own, template) = &part[index];
                compared += 1;
                if *own != printed {
                    differences.push(format!("{template}\n  fctl {own}\n  Helm {printed}"));
                }
            }
        }

        println!("{}: {compared} actions compared", program.display());
        assert!(compared * 2 > known.len() && compared > 0);
    }

    differences.sort_by_key(|difference| (difference.len(), difference.clone()));
    differences.dedup();
    assert!(differences.is_empty(), "{}", differences.join("\n"));
}

/// Replaces each `@` and its letter by a term with at most `depth` levels of functions.
fn expand(pattern: &str, depth: usize, random: &mut Random) -> String {
    let mut parts = pattern.split('@');
    let mut text = parts.next().unwrap_or("").to_owned();

    for part in parts {
        let (letter, rest) = part.split_at(1);
        text += &match TERMS.iter().find(|(kind, ..)| letter.starts_with(*kind)) {
            Some((_, _, nested)) if depth > 0 && !nested.is_empty() && !random.once_in(3) => {
                format!("({})", expand(random.pick(nested), depth - 1, random))
            }
            Some((_, simple, _)) => expand(random.pick(simple), depth, random),
            None if letter == "I" => random.pick(&INTEGERS).to_owned(),
            None => random.pick(&VERSIONS).to_owned(),
        };
        text += rest;
    }

    text
}

/// Each part of a template that stands in parentheses.
fn calls(template: &str) -> impl Iterator<Item = &str> {
    let mut starts = Vec::new();
    template.char_indices().filter_map(move |(at, character)| {
        starts.extend((character == '(').then_some(at));
        (character == ')').then(|| &template[starts.pop().expect("a start")..=at])
    })
}

/// fctl goes on with a placeholder for a text that it does not know. So the length of that text, for
/// example, is not the real one.
fn is_known(call: &str) -> bool {
    printed_by_fctl(&format!("{{{{ toJson {call} }}}}")).is_some()
}

/// A document with one line: the number, and what `template` prints, in quotes.
fn document(index: usize, template: &str) -> String {
    format!(
        "{{{{ define \"t{index}\" }}}}{template}{{{{ end }}}}jobmanager-{index}: {{{{ include \"t{index}\" . | quote }}}}\n"
    )
}

/// `None` if fctl says that it does not know the text or a part of it.
fn printed_by_fctl(template: &str) -> Option<String> {
    let paths = ["Chart.yaml", "values.yaml", "templates/0.yaml"];
    let texts = [DESCRIPTION, VALUES, &document(0, template)];
    let joined = Source::joined("", &texts.map(|text| Source::new("", text)));
    let files = paths.into_iter().zip(joined.joined_spans()).collect();

    let chart = ChartFiles {
        joined: &joined,
        files,
    }
    .render()?;
    let (_, printed) = chart.text.as_str().lines().next()?.split_once(": ")?;
    (!printed.contains("${")).then(|| printed.to_owned())
}

/// The result of each template that Helm accepts, by its index.
fn printed_by_helm<'a>(
    program: &Path,
    templates: impl Iterator<Item = &'a str>,
) -> BTreeMap<usize, String> {
    let scratch = crate::scratch();
    let chart = scratch.path();
    let path = |index: &str| chart.join(format!("templates/{index}.yaml"));
    fs::create_dir(chart.join("templates")).expect("a directory");
    fs::write(chart.join("Chart.yaml"), DESCRIPTION).expect("a file");
    fs::write(chart.join("values.yaml"), VALUES).expect("a file");
    for (index, template) in templates.enumerate() {
        fs::write(path(&index.to_string()), document(index, template)).expect("a file");
    }

    // Helm stops at the first template that fails, and names it.
    let printed = loop {
        match run_template(program, chart) {
            Ok(printed) => break printed,
            Err(error) => {
                let (_, name) = error.split_once("wren/templates/").expect(&error);
                fs::remove_file(path(name.split('.').next().unwrap_or(""))).expect(&error);
            }
        }
    };

    let pairs = printed
        .lines()
        .filter_map(|line| line.strip_prefix("jobmanager-")?.split_once(": "));
    pairs
        .map(|(index, text)| (index.parse().expect("a number"), text.to_owned()))
        .collect()
}
