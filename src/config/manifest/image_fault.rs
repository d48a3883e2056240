//! What can be wrong with an image or its Dockerfile.

use std::ops::Range;

/// Why Docker Compose cannot build or pull an image.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub enum ImageFault {
    /// The directory from which a service builds its image does not exist.
    MissingContext { directory: String },
    /// A service names a file in the place of that directory.
    FileAsContext { path: String },
    /// The Dockerfile of a service does not exist.
    MissingDockerfile {
        path: String,
        /// The name of a file there that differs only in upper and lower case.
        similar_name: Option<String>,
    },
    /// The Dockerfile of a service has no `FROM`.
    NoBase { path: String },
    /// The Dockerfile copies a file that its context does not have.
    MissingCopy { source: String },
    /// The Dockerfile copies a missing file, and nothing says where it comes from.
    UnexplainedCopy { source: String },
    /// A `COPY` in the Dockerfile ends with `|| true` or similar words for a shell.
    ShellInCopy,
    /// The Dockerfile adds the user or group `flink` with this program, and its base has both.
    ExistingUser { program: String },
    /// The Dockerfile calls pip, and neither its base nor an earlier command has installed it.
    MissingPip,
    /// The Dockerfile installs a version of `pyflink` that only `apache-flink` has.
    NoSuchPyflink,
    /// The Dockerfile installs `pyflink` in the place of `apache-flink`. The build itself succeeds.
    OtherPyflink,
    /// The Dockerfile upgrades setuptools, and its PyFlink needs a module of older versions.
    NewSetuptools,
    /// One call of pip installs PyFlink, and packages that exceed these limits: `numpy<1.25`.
    ConflictingPackages { limits: Vec<String> },
    /// PyPI has this release of PyFlink only for the `supported` minor versions of Python 3.
    UnsupportedPython {
        release: (u32, u32),
        python: u32,
        supported: (u32, u32),
    },
    /// The Flink project publishes this Flink version without this part of a tag: `java17`.
    UnpublishedTag { image: String, part: String },
    /// The tag names a patch release after the `last` one.
    UnpublishedRelease { image: String, last: &'static str },
}

/// A mistake that is always reported in the Dockerfile, even if a compose file builds the image.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub enum StepFault {
    /// A backslash makes this instruction a part of the `RUN` before it.
    JoinedInstruction(&'static str),
    /// A step uses this argument, whose `ARG` stands only in front of the first `FROM`.
    EmptyArgument(String),
    /// The base is a version of `bitnami/flink`.
    MovedBitnamiBase,
    /// yum or dnf needs the mirrors of CentOS.
    ArchivedCentos,
    /// The maintainers deleted `centos:latest` (issue 203 of CentOS/sig-cloud-instance-images).
    LatestCentos,
    /// The Dockerfile downloads an old release from a server that only has the current ones.
    ArchivedProgram(&'static ApacheProgram),
    /// Helm asks a mirror for the chart of an old Flink Kubernetes operator.
    ArchivedOperator { release: String },
    /// In this end of an address, `ARTIFACT/VERSION/FILE`, the file does not fit its directories.
    MisnamedJar(String),
    /// The Dockerfile downloads a file from `central.maven.org`.
    OldCentral,
    /// The Dockerfile downloads a file from `dl.bintray.com`.
    ClosedBintray,
    /// gpg asks only the pool of `sks-keyservers.net` for a key.
    ClosedKeyPool,
    /// apt installs `netcat` or a package of Python 2, which the system of the base does not have.
    RemovedPackage(&'static str),
    /// The Dockerfile downloads a jar of Iceberg from before the `first` release for its Flink.
    EarlyIceberg { jar: String, first: &'static str },
    /// A step submits a job, although no cluster runs during the build.
    SubmittedJob,
    /// The Dockerfile compiles Python without pip, and then calls pip.
    PythonWithoutPip,
    /// The Dockerfile downloads a jar with this ending in the place of the one with classes.
    JarWithoutClasses(&'static str),
    /// The image starts a PyFlink job, and has no Java.
    MissingJava,
    /// The image starts a job with the newest PyFlink, and has the jars of this older release.
    NewerPyflink { release: String },
}

/// Another program of Apache that images for Flink download.
#[derive(Debug, PartialEq, Eq, Hash)]
pub struct ApacheProgram {
    pub name: &'static str,
    /// The directory with its releases, on each mirror and in the archive.
    pub directory: &'static str,
    /// The beginning of the name of a download, with the slash in front of it.
    pub(super) file_start: &'static str,
    pub(super) archived: &'static [Range<[u32; 3]>],
}

/// Why a service beside Flink fails with its image.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum NeighbourFault {
    /// A broker of Confluent 8 or later is configured for ZooKeeper: see pull request 543 of ethpandaops/xatu.
    KafkaWithZooKeeper,
    /// The image has a manifest of schema 1: see the issues 10 and 32 of wurstmeister/zookeeper-docker.
    OldImageFormat,
    /// MinIO's newest client gets `config host add`: see issue 5206 of minio/mc.
    RemovedMinioCommand,
    /// MySQL 8.4 has removed `--default-authentication-plugin`.
    RemovedMysqlOption,
    /// From version 18 on, the start script of `postgres` refuses a volume at the old directory for
    /// data: see pull request 1259 of docker-library/postgres.
    OldPostgresVolume,
    /// The health check waits for `imok`. ZooKeeper 3.5 and later only answer `srvr` by default.
    RefusedRuok,
}
