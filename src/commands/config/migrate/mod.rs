//! `fctl config migrate`: converts a flink-conf.yaml to a config.yaml with the same options.
//!
//! Not here: how the text is converted, which is in `config/migrate`.

mod migration;
mod text;

use crate::cli::migrate::Migrate;
use crate::commands::config::first_file;
use crate::commands::gather;
use crate::commands::host::{Host, Outcome};
use crate::config::decode::Encoding;
use crate::config::migrate::{Migrated, migrate_file};
use crate::config::{Load, Reader, decode, manifest, read};
use crate::error::{Error, Exit};
use crate::flink::Version;
use crate::flink::removed_values::find_removed;
use crate::flink::target::{FactSource, FileName};
use crate::flink::upgrade::{self, OptionChange, Side};
use crate::io;
use crate::io::files::write::{self, FileUse};
use crate::report::{Format, Style};
use migration::{Migration, TargetVersion, WrittenFile};
use std::path::{Path, PathBuf};

pub(crate) fn run(args: &Migrate, style: Style, host: &mut Host<'_>) -> Result<Outcome, Error> {
    let source = find_source(&args.file)?;
    let from = TargetVersion {
        version: args.flink_version.unwrap_or(Version::V1_20),
        how: args
            .flink_version
            .map_or(FactSource::Assumed, |_| FactSource::Given),
    };

    let to = new_version(args, source.home);
    check_arguments(args, from.version, to.version)?;

    let (name, bytes) = read_source(source.path.as_deref(), host)?;
    let old_text = decode::recover_text(&bytes);
    let new_value =
        |key: &str, value: &str| find_removed(key, value, from.version, to.version)?.replacement;
    let is_option = |key: &str| upgrade::is_option(key, to.version);
    let migrated = migrate_file(&old_text, &is_option, &new_value);
    let changes = read_back(&name, &migrated, from.version, to.version)?;

    let mut migration = Migration {
        name,
        source: old_text,
        from,
        to,
        migrated,
        changes,
        written: None,
    };

    let mut exit = migration.exit();
    let mut errors = Vec::new();
    if let Some(output) = find_output(args, source.path.as_deref())? {
        let (written, error) = write_output(output, source.path.as_deref(), &migration)?;
        migration.written = Some(written);
        if let Some(error) = error {
            exit = Exit::Incomplete;
            errors.push(error);
        }
    }

    Ok(Outcome {
        text: print_report(&migration, args, style, host)?,
        errors,
        exit,
    })
}

struct SourceFile {
    /// `None` for standard input.
    path: Option<PathBuf>,
    /// The Flink home in which the file lies.
    home: Option<(Version, FactSource)>,
}

/// Finds the file to convert. Fails if it is a config.yaml already.
fn find_source(given: &str) -> Result<SourceFile, Error> {
    let file = first_file(given, || {
        Error::path(given, "no Flink configuration found", "")
    })?;

    let nothing_to_convert = |reason: &str| {
        let help = "name the flink-conf.yaml to convert";
        Err(Error::path(given, reason, help))
    };
    if file.by_directory && !file.beside.legacy {
        return nothing_to_convert("there is only a config.yaml, and no flink-conf.yaml");
    }

    let path = if file.by_directory {
        Some(Path::new(given).join("flink-conf.yaml"))
    } else {
        file.file
    };

    let is_yaml = |path: &PathBuf| FileName::of(&path.to_string_lossy()) == FileName::Yaml;
    if let Some(path) = path.as_ref().filter(|path| is_yaml(path)) {
        check_only_options(given, &io::Bounds::default().read(path)?)?;
        return nothing_to_convert("this is a config.yaml already");
    }

    Ok(SourceFile {
        path,
        home: file
            .beside
            .home
            .and_then(|(named, jar)| named.checked_version(FactSource::Detected(jar))),
    })
}

/// The version of `--to`, else that of the Flink home if it reads a config.yaml, else 2.3.
fn new_version(args: &Migrate, home: Option<(Version, FactSource)>) -> TargetVersion {
    let home = home.filter(|(version, _)| *version >= Version::V1_19);
    let given = args.to.map(|version| (version, FactSource::Given));
    let (version, how) = given
        .or(home)
        .unwrap_or((Version::V2_3, FactSource::Assumed));
    TargetVersion { version, how }
}

/// Fails if the versions or `--in-place` make no sense for this file.
fn check_arguments(args: &Migrate, from: Version, to: Version) -> Result<(), Error> {
    if from >= Version::V2_0 {
        return Err(Error::usage(
            format!("Flink {from} does not read flink-conf.yaml"),
            "set --flink-version to the version that read the old file, 1.12 to 1.20; --to names the new version",
        ));
    }

    if to < Version::V1_19 {
        return Err(Error::usage(
            format!("Flink {to} does not read config.yaml"),
            "set --to to 1.19 or a later version",
        ));
    }

    if args.in_place && args.file == "-" {
        return Err(Error::usage(
            "--in-place needs a file, not standard input",
            "name the file, or leave --in-place out",
        ));
    }

    Ok(())
}

/// The name and the bytes of the old file. Fails if they are not the text of a flink-conf.yaml.
fn read_source(path: Option<&Path>, host: &mut Host<'_>) -> Result<(String, Vec<u8>), Error> {
    let (name, bytes) = match path {
        Some(path) => {
            let bytes = io::Bounds::default().read(path)?;
            (path.display().to_string(), bytes)
        }
        None => {
            let bytes = io::read_stdin(host.stdin, "<stdin>")?;
            gather::check_stdin(&bytes)?;
            ("<stdin>".to_owned(), bytes)
        }
    };

    let encoding = Encoding::of(&bytes);
    if matches!(encoding, Encoding::Wide(_) | Encoding::WideWithoutMark) {
        let problem = encoding.problem_text(&bytes).unwrap_or_default();
        let reason = format!("the file is {problem}; Flink cannot read it as flink-conf.yaml");
        return Err(Error::path(name, reason, encoding.help_text()));
    }
    if let Some(reason) = decode::binary_reason(&bytes, Reader::Legacy) {
        return Err(Error::path(name, reason, "name a flink-conf.yaml"));
    }
    check_only_options(&name, &bytes)?;

    Ok((name, bytes))
}

/// Fails if the file is a manifest, a compose file or the values of a chart. Its other keys would become options.
fn check_only_options(name: &str, bytes: &[u8]) -> Result<(), Error> {
    let text = decode::decode_text(bytes).text;
    let has_embedded_config = || {
        manifest::find(&text)
            .inner
            .iter()
            .any(|inner| !inner.is_guess)
    };

    if manifest::is_object(&text) || FileName::of(name) != FileName::Legacy && has_embedded_config()
    {
        return Err(Error::path(
            name,
            "this is a file for Kubernetes, Helm or Docker Compose, and not a flink-conf.yaml",
            "copy Flink's options into a file of their own, convert that, and put the result back",
        ));
    }
    Ok(())
}

/// Reads the new text as Flink will, and returns the options that then have another effect.
///
/// Fails if the text does not load to the same options as the old file. Such a text is never
/// written.
fn read_back(
    name: &str,
    migrated: &Migrated,
    from: Version,
    to: Version,
) -> Result<Vec<OptionChange>, Error> {
    let decoded = decode::decode(migrated.text.as_bytes(), Reader::Yaml);
    let new = read(&decoded, Reader::Yaml);
    let failure = match &new.load {
        Load::Ok if new.to_map() == migrated.new_config.to_map() => None,
        Load::Ok => Some("Flink would load other options from the new file".to_owned()),
        Load::Refused(reason) | Load::Unjudged(reason) => {
            Some(format!("Flink would not load the new file: {reason}"))
        }
    };
    if let Some(failure) = failure {
        let reason = format!("{failure}; nothing was written");
        return Err(Error::path(name, reason, ""));
    }

    Ok(upgrade::changes(
        Side {
            config: &migrated.config,
            version: from,
            reader: Reader::Legacy,
        },
        Side {
            config: &new,
            version: to,
            reader: Reader::Yaml,
        },
    ))
}

/// Where the new file goes.
enum Output {
    /// The file of `-o`. It may exist.
    File(PathBuf),
    /// With `--in-place`: a new file beside the old one, which is renamed.
    InPlace {
        new: PathBuf,
        old: PathBuf,
        renamed: PathBuf,
    },
}

/// The file to write. `None` if the text goes to standard output.
///
/// Fails before anything is written if the file must not be written.
fn find_output(args: &Migrate, source: Option<&Path>) -> Result<Option<Output>, Error> {
    if let Some(output) = args.output.as_deref().filter(|output| *output != "-") {
        let path = PathBuf::from(output);
        if source.is_some_and(|source| write::is_same_file(source, &path)) {
            return Err(Error::refused(
                format!("{output} is the file to convert"),
                "use --in-place, which writes config.yaml beside the old file and renames the old file",
            ));
        }
        return Ok(Some(Output::File(path)));
    }

    let Some(source) = source.filter(|_| args.in_place) else {
        return Ok(None);
    };

    let name = source.file_name().unwrap_or_default().to_string_lossy();
    let Some(new_name) = new_file_name(&name) else {
        return Err(Error::usage(
            format!(
                "--in-place needs a file with the name flink-conf.yaml, not {}",
                source.display()
            ),
            "name the new file with -o",
        ));
    };

    let new = source.with_file_name(new_name);
    let renamed = source.with_file_name(format!("{name}.bak"));
    for path in [&new, &renamed] {
        if std::fs::symlink_metadata(path).is_ok() {
            return Err(Error::refused(
                format!("{} already exists", path.display()),
                "move it away, or name another file with -o",
            ));
        }
    }

    Ok(Some(Output::InPlace {
        new,
        old: source.to_path_buf(),
        renamed,
    }))
}

/// `config.yaml` for `flink-conf.yaml`, and `prod-config.yml` for `prod-flink-conf.yml`.
fn new_file_name(name: &str) -> Option<String> {
    let (prefix, extension) = name.rsplit_once("flink-conf.")?;
    ["yaml", "yml"]
        .contains(&extension)
        .then(|| format!("{prefix}config.{extension}"))
}

/// Writes the new file. The second value is the error if the old file could not be renamed.
fn write_output(
    output: Output,
    source: Option<&Path>,
    migration: &Migration<'_>,
) -> Result<(WrittenFile, Option<Error>), Error> {
    let write_text = |path: &Path, usage| {
        write::write(path, usage, |out| {
            out.write_all(migration.migrated.text.as_bytes())
        })
    };

    match output {
        Output::File(path) => {
            let usage = FileUse::Configuration {
                like: source,
                over: true,
            };
            write_text(&path, usage)?;
            Ok((
                WrittenFile {
                    path,
                    old_renamed_to: None,
                },
                None,
            ))
        }
        Output::InPlace { new, old, renamed } => {
            let usage = FileUse::Configuration {
                like: Some(&old),
                over: false,
            };
            write_text(&new, usage)?;
            let error = write::rename_without_replacing(&old, &renamed).err();
            let written = WrittenFile {
                path: new,
                old_renamed_to: error.is_none().then_some(renamed),
            };
            Ok((written, error))
        }
    }
}

/// Writes the report for people to standard error.
///
/// Returns the text for standard output: the report as JSON, or the new text if it is in no file.
fn print_report(
    migration: &Migration<'_>,
    args: &Migrate,
    style: Style,
    host: &mut Host<'_>,
) -> Result<String, Error> {
    let report = text::report(migration);
    let shown = Outcome::from_report(&report, args.format, style, Exit::Good, Vec::new())?.text;
    if args.format == Format::Json {
        return Ok(shown);
    }

    host.stderr.write_all(shown.as_bytes())?;
    Ok(match migration.written {
        Some(_) => String::new(),
        None => migration.migrated.text.clone(),
    })
}
