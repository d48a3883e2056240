//! What can be wrong with a compose file as a whole.

use super::image_fault::ImageFault;

/// Why Docker Compose refuses a file.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub enum Refusal {
    /// The services stand at the top level, as only Docker Compose 1 allows.
    MissingServicesKey,
    /// A map has a key twice.
    DoubleKey { key: String },
    /// A service uses a name that the file does not define. `section` is `services` or `volumes`.
    Undefined {
        service: String,
        section: &'static str,
        name: String,
        /// The names in the section, without the networks that the service already uses.
        defined: Vec<String>,
    },
    /// The schema does not have this key. `parent` is a text such as `the service jobmanager`.
    UnknownKey {
        key: String,
        parent: String,
        help: String,
    },
    /// The value of a key is not what is `expected`: `a list`.
    WrongType { key: String, expected: &'static str },
    /// The repository lacks this `env_file` of a service.
    MissingEnvFile { path: String },
    /// `- NAME = value` in `environment`.
    BlankBehindName,
    /// The variable with this name is written as for Spring or a shell: `${PORT:8081}`.
    ForeignSyntax { name: String },
    /// Several containers would have this name.
    SharedName { name: String },
    /// The file `script` scales a service that has `container_name`.
    ScaledName { script: String },
    /// Two services publish this port of the host, and one of them starts Flink.
    SharedPort { port: u16, services: [String; 2] },
    /// The image of a service cannot be built or pulled.
    Image(ImageFault),
}
