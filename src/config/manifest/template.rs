//! Recognises texts by words inside of them: those about Flink, and templates, which another program
//! turns into a configuration.

/// Marks of a chart's template, beside `{{`.
const HELM_WORDS: [&str; 8] = [
    ".Values",
    ".Release",
    ".Chart",
    "{{-",
    "{{ include",
    "{{ template",
    "toYaml",
    "{{ $",
];

/// Why a template is not checked, and how to check what is made from it. `None` for a text that is no
/// template.
pub(crate) fn template_reason(text: &str) -> Option<&'static str> {
    if text.contains("<%") {
        return Some(
            "an ERB template, for example of Puppet or Chef; to check what it becomes: erb -T - FILE | fctl validate -",
        );
    }

    let has_braces = has_template_braces(text);
    if has_braces && contains_any(text, &HELM_WORDS) {
        return Some("a template; to check what it becomes: helm template CHART | fctl validate -");
    }
    (has_braces || text.contains("{%")).then_some(
        "a Jinja template, for example of Ansible; check the file that it becomes: `ansible-playbook --check --diff` shows it",
    )
}

/// Why a document is not checked whose YAML is invalid at `place`, if that line has a placeholder such
/// as `{ ACCOUNT ID }`.
pub(super) fn placeholder_reason(text: &str, place: usize) -> Option<&'static str> {
    let start = text.get(..place)?.rfind('\n').map_or(0, |end| end + 1);
    let (_, value) = text[start..].lines().next()?.split_once(": {")?;
    let (name, _) = value.split_once('}')?;

    let is_name = name
        .chars()
        .all(|c| c.is_ascii_uppercase() || "_- ".contains(c));
    (is_name && !name.trim().is_empty())
        .then_some("it has a placeholder in braces; check the file after you have filled it in")
}

/// True for `{{ name }}`, but not for `${{ name }}`, which OpenShift and GitHub replace.
pub(super) fn has_template_braces(text: &str) -> bool {
    text.contains("{{")
        && text.lines().any(|line| {
            // The Flink Kubernetes operator replaces two names in `ingress.template`.
            let is_ingress = line.contains("template: ");
            let is_for_operator = |rest: &str| {
                is_ingress && (rest.starts_with("{{name}}") || rest.starts_with("{{namespace}}"))
            };
            line.match_indices("{{")
                .any(|(at, _)| !line[..at].ends_with('$') && !is_for_operator(&line[at..]))
        })
}

pub fn contains_any(text: &str, words: &[&str]) -> bool {
    words.iter().any(|word| text.contains(word))
}

/// True if the text is probably about Flink. Many other programs have a `config.yaml`, too.
pub(crate) fn is_about_flink(text: &str) -> bool {
    let words = ["flink", "Flink", "FLINK", "jobmanager", "taskmanager"];
    contains_any(text, &words)
}
