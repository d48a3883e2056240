//! Reads the scripts with which a Dockerfile downloads jars. After any other script, the files of
//! an image are unknown.

use super::copy_source::path_in_context;
use super::small_file::read_text;
use crate::config::dockerfile::BuiltImage;
use crate::config::manifest::{file_name, is_shell};
use crate::io::Bounds;
use std::path::Path;

const MOST_SCRIPTS: usize = 5;
const MOST_SCRIPT_BYTES: usize = 16 * 1024;

const PLAIN_PROGRAMS: [&str; 6] = ["curl", "echo", "ls", "mkdir", "set", "wget"];

/// Replaces each step that calls a script with downloads by the commands of that script. `context`
/// is the directory from which the image copies.
pub(super) fn insert_download_scripts(image: &mut BuiltImage, context: &Path, bounds: &Bounds) {
    let steps = image.steps.iter().enumerate();
    let calls = steps.filter_map(|(index, step)| Some((index, called_script(step)?)));
    let scripts: Vec<(usize, Vec<String>)> = calls
        .take(MOST_SCRIPTS)
        .filter_map(|(index, name)| {
            let path = context.join(path_in_context(unchanged_source(image, name)?));
            let text = bounds.contain(&path).then(|| read_text(&path))??;
            Some((index, plain_commands(&text)?))
        })
        .collect();

    for (index, commands) in scripts.into_iter().rev() {
        image.steps.splice(index..=index, commands);
    }
}

/// `jars.sh` for `./jars.sh` and for `bash /tmp/jars.sh`.
fn called_script(step: &str) -> Option<&str> {
    let mut words = step.split_whitespace().skip_while(|word| is_shell(word));
    let name = file_name(words.next()?);
    (name.ends_with(".sh") && words.next().is_none()).then_some(name)
}

/// Where the script with this name is in the context. `None` if the image can have another text
/// under that name.
fn unchanged_source<'a>(image: &'a BuiltImage, name: &str) -> Option<&'a str> {
    let keeps_text = |step: &String| {
        step.starts_with("chmod ") || step.starts_with("rm ") || called_script(step).is_some()
    };
    let is_unchanged = image
        .steps
        .iter()
        .filter(|step| step.contains(name))
        .all(keeps_text);

    let mut copies = image
        .copies
        .iter()
        .filter(|copy| file_name(&copy.source) == name || file_name(&copy.target) == name);
    let source = &copies.next()?.source;
    (is_unchanged && copies.next().is_none() && !source.contains("..")).then_some(source)
}

/// `None` if the script has a variable, a condition, a redirection or another program.
fn plain_commands(script: &str) -> Option<Vec<String>> {
    if script.len() > MOST_SCRIPT_BYTES {
        return None;
    }

    let is_plain = |line: &str| {
        line.split(' ')
            .next()
            .is_some_and(|program| PLAIN_PROGRAMS.contains(&program))
            && !line.contains(['$', '`', ';', '&', '|', '<', '>'])
    };
    let joined = script.replace("\\\n", " ");
    let lines = joined
        .lines()
        .map(str::trim)
        .filter(|line| !line.is_empty() && !line.starts_with('#'));
    let mut commands: Vec<String> = lines
        .map(|line| is_plain(line).then(|| line.to_owned()))
        .collect::<Option<_>>()?;

    commands.retain(|command| !command.starts_with("echo"));
    Some(commands)
}
