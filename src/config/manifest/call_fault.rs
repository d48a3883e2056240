//! Why a container does not reach the server that it calls.

/// What is wrong with the address after `-m`. `service` is that of the JobManager.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub enum TargetMistake {
    NoPort,
    RpcPort,
    /// Clients accept `http://` only from Flink 1.19 on. The rule checks the cluster's version.
    Scheme,
    /// The JobManager has the default port, and the client calls this one.
    OtherPort(u16),
    OwnContainer {
        service: String,
    },
    UnknownHost {
        name: String,
        service: String,
    },
}

/// Why Flink cannot use the MinIO of its compose file.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub enum S3Fault {
    /// The directory in this option is on MinIO, and no option names the server.
    NoEndpoint { option: String },
    /// Flink calls this host, whose name begins with the bucket.
    NoPathStyle { host: String },
    /// The endpoint has another port than the one at which MinIO serves S3.
    WrongPort { right: u16 },
    /// Flink uses HTTPS, and MinIO has no certificate.
    NeedsHttp,
    /// Neither an option nor a variable gives Flink the keys for MinIO.
    NoKeys,
    /// This option has another password than MinIO's root user.
    WrongPassword { option: String },
}

/// Why TaskManagers do not reach the JobManager.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub enum ServiceFault {
    /// No Service has the name that the TaskManagers call. `existing` leads to the JobManager.
    NoService { called: String, existing: String },
    /// No Service leads to the RPC port of the JobManager. The caller checks the rest of the project.
    NoServiceAtAll { called: String },
    /// The API server refuses the Service. `problem` is a sentence.
    Refused {
        service: String,
        problem: &'static str,
        help: &'static str,
    },
    /// The address names the namespace `called`, and the Service is in `existing`.
    OtherNamespace {
        service: String,
        called: String,
        existing: String,
        uses_dns_of_node: bool,
    },
    /// The TaskManagers ask the name servers of their nodes for the Service `called`.
    DnsOfNode { called: String },
    /// The Service selects no pod of the JobManager.
    SelectsNothing { service: String },
    /// The Service for the REST API selects the pods of TaskManagers, too.
    SelectsTaskManagers { service: String },
    /// The Service lacks these ports. `has_rpc_port` is true if only jars cannot be loaded.
    MissingPorts {
        service: String,
        ports: Vec<u64>,
        has_rpc_port: bool,
    },
    /// The Service sends `port` to `target`, which is not that port of the JobManager.
    WrongTarget {
        service: String,
        port: u64,
        target: String,
        is_rpc_port: bool,
    },
    /// The JobManager offers its jars on a random port.
    RandomBlobPort { service: String, has_port: bool },
}
