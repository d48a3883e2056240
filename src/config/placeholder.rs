//! Recognises the placeholders that a shell, a template engine, sed or a pipeline replaces.

/// The texts that begin and end an expression.
const BRACKETS: [(&str, &str); 5] = [
    ("{{", "}}"),
    ("{%", "%}"),
    ("<%", "%>"),
    ("#{", "}#"),
    ("${", "}"),
];

/// True if a value has `${X}`, Hiera's `%{x}`, `{{ x }}`, `{% x %}`, `<%= x %>` or a token, or if
/// it is just `$name`, `%x%` or `<set_by_x>`.
pub fn has_placeholder(value: &str) -> bool {
    if has_template_token(value) || names_its_source(value) || is_lower_variable(value) {
        return true;
    }
    if memchr::memchr2(b'{', b'%', value.as_bytes()).is_none() {
        return false;
    }

    let has_variable = ["${", "%{"]
        .iter()
        .filter_map(|start| value.find(start))
        .any(|at| value[at..].contains('}'));
    let has_expression = ["{{", "{%", "<%"].iter().any(|mark| value.contains(mark));
    has_variable || has_expression || has_windows_variable(value) || is_in_percent_signs(value)
}

/// True for a word in a job that its code or a script can replace: `{format}`, `${FORMAT}`, `%s` or
/// `__FORMAT__`. Code has too many ways to do that, so each unusual sign counts.
pub fn may_be_filled_in(word: &str) -> bool {
    let is_plain = |c: char| c.is_ascii_alphanumeric() || ".-_ ".contains(c);
    !word.chars().all(is_plain) || word.contains("__")
}

/// True for `<configured_by_entrypoint>`. Unlike `<your_host>`, it does not wait for the user.
fn names_its_source(value: &str) -> bool {
    let inner = value.strip_prefix('<');
    let Some(inner) = inner.and_then(|rest| rest.strip_suffix('>')) else {
        return false;
    };

    let words = inner.to_lowercase().replace(['-', '_'], " ");
    words.split_once(" by ").is_some_and(|(action, source)| {
        ["configured", "filled", "generated", "set"].contains(&action)
            && !source.contains("you")
            && !source.contains("user")
    })
}

/// True for `$task_slots`. A value such as `$SLOTS` stays a wrong one, unless a script replaces it.
fn is_lower_variable(value: &str) -> bool {
    let is_in_name = |c: char| c.is_ascii_lowercase() || c == '_';
    let name = value.strip_prefix('$');
    name.is_some_and(|name| name.len() > 2 && name.chars().all(is_in_name))
}

/// True if the whole value is `$NAME`, with or without quotes.
pub fn is_shell_variable(value: &str) -> bool {
    value
        .trim_matches(['"', '\''])
        .strip_prefix('$')
        .is_some_and(is_upper_name)
}

/// Unlike a token, such a variable can stand inside of a word: `node%ID%`.
fn has_windows_variable(value: &str) -> bool {
    let is_name =
        |part: &str| part.len() > 1 && part.bytes().all(|b| b.is_ascii_uppercase() || b == b'_');
    value.matches('%').count() > 1 && value.split('%').skip(1).any(is_name)
}

/// True for `%name%` and `%%name%%`.
fn is_in_percent_signs(word: &str) -> bool {
    let name = word.trim_matches('%');
    word.starts_with('%')
        && word.ends_with('%')
        && !name.is_empty()
        && name.bytes().all(|b| b.is_ascii_alphanumeric() || b == b'_')
}

/// Writes `replacement` for each placeholder. A password can contain marks by chance, so an
/// expression must be closed, and `@NAME@` or `%NAME%` must be a whole word.
pub fn replace_certain_placeholders(value: &str, replacement: &str) -> String {
    const SEPARATORS: [char; 10] = [' ', '\n', '"', '\'', ':', '=', ';', ',', '&', '/'];
    // As in `@@NAME@@@host`.
    const MOST_AT_SIGNS: usize = 5;

    let mut text = value.to_owned();
    let is_one_expression = value
        .trim_matches(['"', '\''])
        .strip_prefix("%{")
        .is_some_and(|rest| rest.ends_with('}'));
    if is_one_expression || value.split("%{").skip(1).all(is_hiera_or_terraform) {
        text = replace_expressions(&text, "%{", "}", replacement);
    }
    for (start, end) in BRACKETS {
        text = replace_expressions(&text, start, end, replacement);
    }

    let words = text.split_inclusive(SEPARATORS).flat_map(|part| {
        let word = part.trim_end_matches(SEPARATORS);
        // In a URL, the host follows the password.
        let passwords = word
            .match_indices('@')
            .take(MOST_AT_SIGNS)
            .map(|(end, _)| &word[..end]);
        match passwords.chain([word]).find(|word| is_certain_token(word)) {
            Some(token) => [replacement, &part[token.len()..]],
            None => ["", part],
        }
    });
    words.collect()
}

/// True if the text behind a `%{` has a name, a call such as `lookup('x')`, or a directive.
fn is_hiera_or_terraform(text: &str) -> bool {
    let name = text
        .trim_start_matches(['~', ' '])
        .split(['}', '(', ' '])
        .next()
        .unwrap_or("");
    let has_only = |is_letter: fn(&char) -> bool| {
        name.chars()
            .all(|c| is_letter(&c) || c.is_ascii_digit() || ".:_".contains(c))
    };
    name == "if"
        || name.len() > 2
            && (has_only(char::is_ascii_lowercase) || has_only(char::is_ascii_uppercase))
}

/// True for words such as `$NAME`, `$(command`, `<name>` and `@NAME@`.
/// Unlike most passwords, a name does not mix small letters with capitals or digits.
fn is_certain_token(word: &str) -> bool {
    const MARKS: [(&str, &str); 4] = [("$", ""), ("<", ">"), ("@", "@"), ("@@", "@@")];

    let is_name = |name: &str| {
        let has_only =
            |is_letter: fn(&char) -> bool| name.chars().all(|c| is_letter(&c) || "._-".contains(c));
        is_upper_name(name)
            || name.len() > 1
                && (has_only(char::is_ascii_lowercase) || has_only(char::is_ascii_uppercase))
    };
    let mut names = MARKS
        .iter()
        .filter_map(|(start, end)| word.strip_prefix(start)?.strip_suffix(end));
    names.any(is_name)
        || word.starts_with("$(")
        || is_in_percent_signs(word)
        || !word.contains('@') && has_name_between(word, "__")
}

fn replace_expressions(mut text: &str, start: &str, end: &str, replacement: &str) -> String {
    let mut replaced = String::new();
    while let Some((before, rest)) = text.split_once(start)
        && let Some((_, after)) = rest.split_once(end)
    {
        replaced.extend([before, replacement]);
        text = after;
    }
    replaced + text
}

/// True if a text has `__NAME__`, `@NAME@`, `%NAME%` or `#{name}#`.
pub fn has_template_token(text: &str) -> bool {
    if !text.contains(['_', '@', '%', '#']) {
        return false;
    }

    let has_braces = text
        .split_once("#{")
        .is_some_and(|(_, rest)| rest.contains("}#"));
    has_braces
        || ["__", "@", "%"]
            .iter()
            .any(|mark| has_name_between(text, mark))
}

/// A mark inside of a word does not count, as in `APP__DB__HOST` or a password.
fn has_name_between(text: &str, mark: &str) -> bool {
    text.match_indices(mark).any(|(start, _)| {
        let name = text[start + mark.len()..].split_once(mark);
        !text[..start].ends_with(char::is_alphanumeric)
            && name.is_some_and(|(name, _)| is_upper_name(name))
    })
}

fn is_upper_name(name: &str) -> bool {
    name.len() > 2
        && name.starts_with(|c: char| c.is_ascii_uppercase())
        && name
            .chars()
            .all(|c| c.is_ascii_uppercase() || c.is_ascii_digit() || c == '_')
}
