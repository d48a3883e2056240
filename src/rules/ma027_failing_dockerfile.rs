//! MA027: a Dockerfile for Flink cannot be built as it is written.

use super::{Check, Findings, Rule, Subject};
use crate::config::manifest::{
    ApacheProgram, FaultKind, ImageFault, ImageVersion, SQL_JDBC, StepFault, artifact_of,
    is_moved_connector, published_artifact, released_version,
};
use crate::report::Severity;

pub(super) static RULE: Rule = Rule {
    id: "MA027",
    name: "failing-dockerfile",
    severity: Severity::Warning,
    summary: "A step of a Dockerfile for Flink fails",
    explain: "\
## What it checks
The last stage of each Dockerfile that you name, or that `--recursive` finds. It must be based on Flink's image, or install
Flink, one of its jars or PyFlink. A requirements file of pip counts if it is beside the Dockerfile.

- It downloads a connector from Maven Central in a version that does not exist. Kafka's connector has had versions of its own
  since Flink 1.18, and those for JDBC, Elasticsearch and several others since 1.17. Those versions have no artifact
  `flink-sql-connector-jdbc`. The versions 3.x for Kafka and JDBC do not exist for a later Flink, as in `3.1.0-1.20`.
  Those for Kafka, JDBC and Elasticsearch 7 have a suffix such as `_2.12` up to Flink 1.14, and none after that.
  `flink-connector-filesystem` ended with Flink 1.11.
- It downloads an Iceberg release that is too old for the Flink version, such as `iceberg-flink-runtime-1.20-1.6.1.jar`.
- It calls apt as the user `flink`. From Flink 2.2 on, and so with `latest`, that is the user of the image itself.
  With that user, it also cannot create a new directory such as `/state` directly below the root.
- It calls `pip install` for the Python of Ubuntu. From Flink 2.2 on, the images have Ubuntu 24.04, where pip then fails with
  `externally-managed-environment`.
- The tag of Flink's image does not exist, the Dockerfile adds the user `flink` again, calls pip without installing it, or has
  `|| true` in a `COPY`. If a compose file builds the Dockerfile, MA020 reports these mistakes there.
- With any base, it downloads a replaced release of Flink from `dlcdn.apache.org`, `downloads.apache.org` or a mirror. Apache moves
  such releases to its archive (see pull request 170 of apache/flink-docker). fctl does not ask the server.
- It downloads Kafka 3.8 or older from such a server, Maven up to 3.9.10 (except 3.8.9), or Hadoop up to 3.1 (except 2.10).
- It downloads a jar from Maven Central whose name has another artifact or version than its directories.
  fctl reports up to 100 such jars.
- It needs `central.maven.org`, `dl.bintray.com` or `pool.sks-keyservers.net`. These servers were closed in 2020 and 2021.
- It downloads a jar of Flink from Maven Central in a version with only two numbers, such as 1.16.
- It calls `apt-get update` on Debian 10 or older, whose packages have moved to `archive.debian.org`. That is the system of tags
  with `buster`, and by their dates that of Flink's images up to 1.11.3, 1.12.4 and 1.13.1.
- Its base is `openjdk` with only a major version, such as `openjdk:11-jre`. The maintainers deleted such tags in November 2025
  (see pull request 550 of docker-library/openjdk). fctl does not ask the registry.
  `java:8`, its variants, `centos:latest`, and the versions of `bitnami/flink` count, too.
- A line of any stage begins with no instruction, often because the line before it lacks its backslash.
- A `RUN` of any stage ends with a backslash, so the next instruction becomes a part of its command.
- The last stage begins with Flink's image, and uses a variable whose `ARG` is only in front of the first `FROM`. The variable is then
  empty (tried with Buildah). The rule checks addresses, jars and versions for pip in `RUN`, `ADD` and `COPY`.
- It calls yum or dnf on `centos`, whose packages have moved to `vault.centos.org`.
- It asks apt for `python` or `python-dev`. The Ubuntu of Flink's images from 1.16 on has neither.
- It asks apt for `netcat` on Debian 12, Ubuntu 24.04 or later. That is the system of Flink's images from 2.2 on, and of tags such as
  `python:3.11-slim`. Only Debian 12 was tried; the fact about Ubuntu is from public bug reports.
- It calls `flink run` without a target, and starts no cluster.
- It compiles Python with `--without-ensurepip`, and then calls pip.
- It gets only the `-sources.jar` or `-javadoc.jar` of a connector.
- Its base is `python`, it installs no Java, and its command is a copied script that creates an environment of PyFlink.
  The script can also be one that a service with this Dockerfile mounts or starts.
- It starts such a script on Flink 1.17 to 2.2, and installs `apache-flink` and all other packages without a version.
  PyFlink 2.3 cannot create a local environment with older jars.
- It copies a file or directory that the Git repository neither has nor mentions. Only `--recursive` checks this. If a compose file
  builds the Dockerfile, MA020 checks the copies.

In the stages from which the image copies files, the rule checks the base, the downloads and the servers of apt and yum.
If each build of the repository names a stage with `--target`, a search checks the last named stage, and not the last one of the file.
A `docker build` that fctl cannot read, anywhere in the repository, counts as a build of the last stage.
The script of `RUN <<EOF` counts, unless it defines a function or has a heredoc of its own.

The rule does not check a Dockerfile with `{{`, or with an `ARG` that has no default. A search also leaves out names such as
`Dockerfile.old` and `draft/Dockerfile`. If any build of the project can set one of its `ARG` names, a Dockerfile is only checked for a
deleted base, apt without root, a replaced release of Flink and a connector that does not exist.
The base or the address must not use an `ARG`.
An `ARG` for the id of a user or group, such as `DOCKER_GID`, does not count. If all services that build the Dockerfile give it
the same fixed `args`, a search checks it completely with these values.

In a search, the findings of an unused Dockerfile are infos. A Dockerfile counts as unused if a compose file beside or above it builds
its JobManager from another one, no service builds it, and the Git repository has no command such as `docker build`
that could build this Dockerfile.

A service without `build` has a Dockerfile, too, if another file of the Git repository builds exactly its `image`, for example
with `docker build -t NAME`. Other rules then check the service like one with `build`, and this rule reports wrong packages
for PyFlink at `image`. A name of Flink's own images counts if a script or a page near the compose file builds it.

## Why it matters
The build fails. Without `--fail`, curl saves the error page as the jar: the build then succeeds, and the jobs fail.
The jobs also fail without Java, or without the classes of a connector.

## Example
```dockerfile
FROM flink:1.20.1
RUN wget -P lib https://repo1.maven.org/maven2/org/apache/flink/flink-sql-connector-kafka/1.20.1/flink-sql-connector-kafka-1.20.1.jar
```

## Fix
Replace both `1.20.1` in the address by the version of a connector for Flink 1.20: `3.4.0-1.20`.

## Flink versions
All.",
    check: Check::Config(check),
};

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    for fault in &subject.target.started.faults {
        let Some((message, help)) = message_and_help(subject, &fault.kind) else {
            continue;
        };
        findings
            .at(Severity::Warning, fault.place, message)
            .help(version_hint_text(&fault.kind).to_owned() + &help);
    }
}

/// `None` for the fault of another rule.
pub(super) fn message_and_help(
    subject: &Subject<'_>,
    fault: &FaultKind,
) -> Option<(String, String)> {
    Some(match fault {
        FaultKind::FailingBuild(fault) => image_message_and_help(fault, "Docker"),
        FaultKind::FailingStep(fault) => step_message_and_help(fault),
        FaultKind::UnpublishedConnector { jar } => (
            format!("Maven Central has no {jar}: the download fails"),
            published_connector_text(subject, jar),
        ),
        FaultKind::ArchivedRelease { release, .. } => (
            format!("Flink {release} has been replaced, and Apache removes such releases from its mirrors: the download then fails"),
            format!("download the same file, and each signature or checksum of it, from https://archive.apache.org/dist/flink/flink-{release}/"),
        ),
        FaultKind::ShortJarVersion { jar } => (
            format!("Maven Central has no {jar}: the download fails"),
            "in each such address, write the whole version of the artifact, as Maven Central lists it".to_owned(),
        ),
        FaultKind::ArchivedDebian { base } => (
            format!("the Debian of `{base}` has moved to the archive: `apt-get update` fails, and Docker cannot build the image"),
            "first replace the lines of /etc/apt/sources.list by `deb http://archive.debian.org/debian NAME main`, with the name of that Debian, such as buster; or use a newer base, with jars and packages that fit it".to_owned(),
        ),
        FaultKind::RemovedBase { base, java } => removed_base_texts(base, *java),
        FaultKind::UnknownInstruction { meant } => (
            "this line begins with no instruction: Docker refuses the Dockerfile".to_owned(),
            instruction_help_text(*meant),
        ),
        FaultKind::StepWithoutRoot { program, base } => (
            format!(
                "{program} needs root, but {} sets the user flink: Docker cannot build the image",
                base.as_ref().map_or_else(|| "an earlier line".to_owned(), |base| format!("the base `{base}`"))
            ),
            "write `USER root` before this command, and `USER flink` after the last one that needs root".to_owned(),
        ),
        FaultKind::ManagedPython { base } => (
            format!("pip refuses to install into Ubuntu's Python in `{base}`: Docker cannot build the image"),
            "install python3-venv, run `python3 -m venv /opt/venv`, set `ENV PATH=/opt/venv/bin:$PATH` and then call pip, all as root".to_owned(),
        ),
        _ => return None,
    })
}

fn step_message_and_help(fault: &StepFault) -> (String, String) {
    let (message, help) = match fault {
        StepFault::JoinedInstruction(instruction) => (
            format!("the `RUN` above ends with a backslash: Docker gives this `{instruction}` to the shell as a part of that command"),
            "delete that backslash, and any `&&` or `;` directly in front of it",
        ),
        StepFault::EmptyArgument(name) => return empty_argument_texts(name),
        StepFault::MovedBitnamiBase => (
            "Bitnami has removed the versions of `bitnami/flink` from Docker Hub: the build fails on a machine that does not have it yet".to_owned(),
            "write `bitnamilegacy/flink`, which gets no updates",
        ),
        StepFault::ArchivedCentos => (
            "the mirrors of this CentOS have been shut down: yum fails, and Docker cannot build the image".to_owned(),
            "in the files of /etc/yum.repos.d, first replace `mirrorlist` by a `baseurl` on vault.centos.org; or start from Flink's own image",
        ),
        StepFault::LatestCentos => (
            "Docker Hub no longer has `centos:latest`: a new machine cannot build the image".to_owned(),
            "write `centos:8`, which was the same image; before yum runs, replace `mirrorlist` in the files of /etc/yum.repos.d by a `baseurl` on vault.centos.org",
        ),
        StepFault::ArchivedProgram(program) => return archived_program_texts(program),
        StepFault::ArchivedOperator { release } => return (
            format!("Apache's mirrors no longer have the operator {release}: Helm cannot get its chart"),
            format!("use https://archive.apache.org/dist/flink/flink-kubernetes-operator-{release}/"),
        ),
        StepFault::MisnamedJar(path) => (
            format!("the name of the jar does not fit its directories in {path}: the download from Maven Central fails"),
            misnamed_jar_help(path),
        ),
        StepFault::OldCentral => (
            "the host central.maven.org no longer exists: the download fails".to_owned(),
            "begin each such address with https://repo1.maven.org",
        ),
        StepFault::ClosedBintray => (
            "Bintray was shut down in 2021: the download fails".to_owned(),
            "look for the file on Maven Central, or among the releases of its project",
        ),
        StepFault::ClosedKeyPool => (
            "the key servers of sks-keyservers.net have been shut down: gpg does not get the key".to_owned(),
            "write `--keyserver keyserver.ubuntu.com`",
        ),
        StepFault::RemovedPackage(package) => return removed_package_texts(package),
        StepFault::EarlyIceberg { jar, first } => return early_iceberg_texts(jar, first),
        StepFault::SubmittedJob => (
            "no cluster runs while Docker builds the image: this step cannot submit its job".to_owned(),
            "delete the step, and submit the job from a running container, with `flink run -m JOBMANAGER:8081`",
        ),
        StepFault::PythonWithoutPip => (
            "this option compiles Python without pip, which a later command calls: Docker cannot build the image".to_owned(),
            "delete the option, and call `pip3` instead of `pip`",
        ),
        StepFault::JarWithoutClasses(ending) => (
            format!("a `{ending}` has no compiled classes: jobs cannot use this connector"),
            "use the jar whose name ends with the version, in a version for the Flink of the image",
        ),
        StepFault::NewerPyflink { release } => return newer_pyflink_texts(release),
        StepFault::MissingJava => (
            "the image starts a PyFlink job, but has no Java: PyFlink cannot start its JVM".to_owned(),
            "install a Java that your PyFlink supports; or start from Flink's own image, and install Python there",
        ),
    };
    (message, help.to_owned())
}

/// The message and the help.
fn empty_argument_texts(name: &str) -> (String, String) {
    (
        format!(
            "`{name}` is empty here, because its `ARG` is only in front of the first `FROM`: this step uses a wrong name"
        ),
        format!("add the line `ARG {name}` below the `FROM` of this stage"),
    )
}

/// The message and the help.
fn archived_program_texts(program: &ApacheProgram) -> (String, String) {
    (
        format!(
            "this release of {} has been replaced, and Apache removes such releases from its mirrors: the download then fails",
            program.name
        ),
        format!(
            "download the same file from https://archive.apache.org/dist{}",
            program.directory
        ),
    )
}

/// The message and the help.
fn early_iceberg_texts(jar: &str, first: &str) -> (String, String) {
    (
        format!(
            "Maven Central has no {jar}, because this Iceberg release does not support this Flink version: the download fails"
        ),
        format!(
            "use Iceberg {first}, the first release for this Flink, also for the other jars of Iceberg"
        ),
    )
}

/// The message and the help.
fn removed_package_texts(package: &str) -> (String, String) {
    let (system, help) = if package == "netcat" {
        ("system of this base", "write `netcat-openbsd`")
    } else {
        (
            "Ubuntu of this Flink image",
            "replace python, python-dev and python-pip by python-is-python3, python3-dev and python3-pip",
        )
    };
    let message = format!("the {system} has no package `{package}`: Docker cannot build the image");
    (message, help.to_owned())
}

/// The message and the help.
fn newer_pyflink_texts(release: &str) -> (String, String) {
    let any_patch = if release.matches('.').count() < 2 {
        ".*"
    } else {
        ""
    };
    (
        format!(
            "pip installs the newest PyFlink, and `python` runs it with the image's jars of Flink {release}: the job does not start"
        ),
        format!("install `apache-flink=={release}{any_patch}`"),
    )
}

fn misnamed_jar_help(path: &str) -> &'static str {
    if path.contains("-SNAPSHOT") {
        "choose a released version, because Maven Central has no snapshots, and end the address with ARTIFACT/VERSION/ARTIFACT-VERSION.jar"
    } else {
        "end the address with ARTIFACT/VERSION/ARTIFACT-VERSION.jar, with the same artifact and version in both places"
    }
}

/// "; the directory above the version must be ...", if the file has that address with another one.
fn directory_hint_text(subject: &Subject<'_>, jar: &str) -> String {
    let artifact = artifact_of(jar);
    let before_jar = subject.source.text.split_once(&format!("/{jar}"));
    let directory = before_jar.and_then(|(before, _)| before.rsplit('/').nth(1));
    if directory.is_some_and(|name| name.starts_with("flink-") && name != artifact) {
        format!("; the directory above the version must be {artifact}, too")
    } else {
        String::new()
    }
}

/// "use a version of the form CONNECTOR-FLINK that ..."
fn published_connector_text(subject: &Subject<'_>, jar: &str) -> String {
    if jar.starts_with("flink-connector-filesystem") {
        return "delete this download: the connector `filesystem` is a part of Flink".to_owned();
    }

    let artifact = match published_artifact(jar) {
        Some(name) if !is_moved_connector(jar) => {
            return format!(
                "write `{name}` in both places of the URL, and check that its versions are those of your Flink: the name ends with the version of Scala only up to Flink 1.14"
            );
        }
        Some(name) => format!("{name} in "),
        None if jar.starts_with(SQL_JDBC) => {
            "flink-connector-jdbc (for Flink 2: its parts `-core` and that of your database) in "
                .to_owned()
        }
        None => String::new(),
    };

    let flink = subject
        .is_release_sure()
        .then(|| subject.version().to_string());
    if let Some(version) = released_version(jar, flink.as_deref()) {
        let hint = if artifact.is_empty() {
            directory_hint_text(subject, jar)
        } else {
            String::new()
        };
        return format!(
            "use {artifact}the version {version}, in the directory and wherever the jar is named{hint}"
        );
    }

    format!(
        "use {artifact}a version of the form CONNECTOR-FLINK that ends with your Flink version (up to 1.16, the version of Flink itself); https://flink.apache.org/downloads/ lists them for each connector"
    )
}

/// The beginning of the help for a base such as `flink:latest`. The Dockerfile probably worked with an older one.
fn version_hint_text(fault: &FaultKind) -> &'static str {
    match fault {
        FaultKind::StepWithoutRoot {
            base: Some(base), ..
        }
        | FaultKind::ManagedPython { base }
            if ImageVersion::of(base).is_some_and(|image| image.is_latest()) =>
        {
            "name your jobs' Flink version in `FROM`, and for PyFlink behind `apache-flink==`; from 2.2 on, also "
        }
        _ => "",
    }
}

const PYFLINK_HELP: &str = "install `apache-flink` instead, in the version of Flink in the image";

/// `program` builds the image.
pub(super) fn image_message_and_help(fault: &ImageFault, program: &str) -> (String, String) {
    match fault {
        ImageFault::NoBase { path } => (
            format!("{path} has no `FROM`: {program} cannot build the image"),
            "begin the Dockerfile with `FROM` and the image of Flink".to_owned(),
        ),
        ImageFault::MissingContext { directory } => (
            format!("the directory {directory} does not exist: {program} cannot build the image"),
            "name the directory with the Dockerfile, or clone its repository to this place; for a published image, write only `image`".to_owned(),
        ),
        ImageFault::FileAsContext { path } => (
            format!("{path} is a file, and not a directory: {program} cannot build the image"),
            "below `build`, name the directory in `context`, and the file in `dockerfile`".to_owned(),
        ),
        ImageFault::MissingDockerfile { path, similar_name } => (
            format!("{path} does not exist: {program} cannot build the image"),
            missing_dockerfile_text(similar_name.as_deref()),
        ),
        ImageFault::MissingCopy { source } => (
            format!("the Dockerfile copies {source}, which does not exist: {program} cannot build the image"),
            "add the file; or correct the path, which begins in the directory `context` and cannot leave it"
                .to_owned(),
        ),
        ImageFault::UnexplainedCopy { source } => (
            format!("the Dockerfile copies {source}, which is not in the repository: {program} cannot build the image from a clone"),
            "correct the path, commit the file unless it has secrets, or name it in the README with the way to get it".to_owned(),
        ),
        ImageFault::ShellInCopy => (
            format!("a `COPY` in the Dockerfile has `||`, which Docker takes for a file: {program} cannot build the image"),
            "end the line behind its target, or delete it if the source does not exist".to_owned(),
        ),
        ImageFault::ExistingUser { program: command } => (
            format!("the Dockerfile adds flink with {command}, but Flink's image has this name already: {program} cannot build the image"),
            "delete the commands that add the user and the group flink".to_owned(),
        ),
        ImageFault::MissingPip => (
            format!("the Dockerfile calls pip, but Flink's image has no Python: {program} cannot build the image"),
            "install python3 and python3-pip with apt-get before that command, as root".to_owned(),
        ),
        ImageFault::NoSuchPyflink => (
            format!("the Dockerfile installs a version of `pyflink` that PyPI does not have: {program} cannot build the image"),
            PYFLINK_HELP.to_owned(),
        ),
        ImageFault::ConflictingPackages { limits } => (
            format!("the Dockerfile asks pip for a package that is too new for its `apache-flink`: {program} cannot build the image"),
            format!("require `{}` instead; a shell needs quotes around a `<`", limits.join("`, `")),
        ),
        ImageFault::NewSetuptools => (
            "the Dockerfile upgrades setuptools, which has no `pkg_resources` from version 82 on: with this PyFlink, a job's own Python functions then fail".to_owned(),
            "replace `setuptools` by `'setuptools<82'`, with the quotes".to_owned(),
        ),
        ImageFault::OtherPyflink => (
            "the Dockerfile installs `pyflink`, which is another project on PyPI: Python does not get PyFlink".to_owned(),
            PYFLINK_HELP.to_owned(),
        ),
        ImageFault::UnsupportedPython { release, python, supported } => unsupported_python_texts(*release, *python, *supported),
        ImageFault::UnpublishedTag { image, part } => unpublished_texts(image, format!("remove -{part} from the tag, or use a Flink version that supports it")),
        ImageFault::UnpublishedRelease { image, last } => unpublished_texts(image, format!("use {last}, the last release of this Flink version")),
    }
}

/// The message and the help. `python` and `supported` are minor versions of Python 3.
fn unsupported_python_texts(
    release: (u32, u32),
    python: u32,
    supported: (u32, u32),
) -> (String, String) {
    let ((major, minor), (oldest, newest)) = (release, supported);
    (
        format!(
            "the Dockerfile installs PyFlink {major}.{minor} for Python 3.{python}, and PyPI has no wheel for that: pip usually fails"
        ),
        format!(
            "install `apache-flink` in the version of your Flink, with a Python that it supports: for {major}.{minor}, that is 3.{oldest} to 3.{newest}"
        ),
    )
}

/// The message for an image that does not exist, and `help`.
fn unpublished_texts(image: &str, help: String) -> (String, String) {
    (
        format!("the Flink project does not publish `{image}`: Docker cannot pull the image"),
        help,
    )
}

/// The message and the help. On a newer Ubuntu than `jammy`, pip refuses to install packages.
fn removed_base_texts(base: &str, java: u32) -> (String, String) {
    let kind = if base.contains("jre") { "jre" } else { "jdk" };
    let system = if base.contains("alpine") {
        "alpine"
    } else {
        "jammy"
    };
    (
        format!(
            "Docker Hub has deleted tags such as `{base}`: the build fails on a machine that does not have it yet"
        ),
        format!(
            "use `eclipse-temurin:{java}-{kind}-{system}`, and check the names of the packages and the path of Java; or start from Flink's own image, without the steps that install Flink or add its user"
        ),
    )
}

/// "write `FROM`"
fn instruction_help_text(meant: Option<&str>) -> String {
    match meant {
        Some(instruction) => format!("write `{instruction}`"),
        None => "begin it with an instruction such as `RUN` or with `#`, or end the line before it with a backslash".to_owned(),
    }
}

/// The help for a missing Dockerfile: "rename DockerFile ..."
fn missing_dockerfile_text(similar_name: Option<&str>) -> String {
    match similar_name {
        Some(name) => format!("rename {name} in that directory with `git mv`: on Linux, upper and lower case differ"),
        None => "add the Dockerfile, or correct `build`: the path in `dockerfile` begins in the directory `context`; for a published image, write only `image`".to_owned(),
    }
}
