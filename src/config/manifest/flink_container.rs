//! What a container with an image of Flink says besides its configuration.

use super::compose_file::{ComposeFile, ServiceNetworks};
use super::config_map_use::{directory_as_config, unlisted_sub_path};
use super::container_fault::{ContainerFault, FaultKind};
use super::container_user::{ContainerUser, has_hook_as_root, may_run_commands_as_root};
use super::empty_lib::empty_lib;
use super::image::ImageVersion;
use super::memory_limit::MemoryLimit;
use super::mounted_volume::{MountedVolume, pod_volume, service_volume};
use super::object::Object;
use super::operator_pods::may_add_plugins;
use super::operator_spec::operator_faults;
use super::placed_text::PlacedText;
use super::plain_jars::may_have_jars;
use super::pod_container::FLINK_VARIABLES;
use super::pod_templates::{MAIN_CONTAINER, shows_pods, templates};
use super::port_name::refused_port_name;
use super::process::{FlinkProcess, ImageMaker};
use super::process_variables::{MOST_VARIABLES, read_variables};
use super::unpullable_image::unpullable_image;
use super::workload::{container_image_maker, covers_config, image_maker, list, pod_spec, words};
use super::workload_refusal::{kind_of_other_operator, workload_refusals};
use crate::config::source::Span;
use crate::config::yaml::document::Part;
use std::collections::HashSet;
use std::sync::Arc;

/// At most this many containers are kept for one file. No real file has more.
const MOST_CONTAINERS: usize = 1_000;

/// Further containers are left out above so many bytes of their texts. Aliases can repeat a text for ever.
const MOST_TEXT: usize = 4 * 1024 * 1024;

/// A container of a manifest or compose file that has an image of Flink.
#[derive(Debug)]
pub(super) struct FlinkContainer {
    /// `jobmanager`, or `Deployment orders, jobmanager`.
    pub(super) title: String,
    /// The service, or the name of the container.
    pub(super) name: String,
    pub(super) object: Option<Arc<Object>>,
    pub(super) image: PlacedText,
    pub(super) image_version: Option<ImageVersion>,
    pub(super) image_maker: ImageMaker,
    /// True for a service whose image the compose file builds.
    pub(super) is_built: bool,
    /// True if it is built, but not by its compose file.
    pub(super) is_built_outside: bool,
    /// The directory from which it does so, relative to the compose file.
    pub(super) build_context: Option<PlacedText>,
    /// What replaces the start script of the image.
    pub(super) entrypoint: Vec<PlacedText>,
    pub(super) arguments: Vec<PlacedText>,
    pub(super) variables: Vec<ContainerVariable>,
    /// The paths in `env_file` of a service.
    pub(super) env_files: Vec<PlacedText>,
    /// True if another file can set further variables.
    pub(super) has_unseen_variables: bool,
    /// True if a volume hides the configuration of the image.
    pub(super) has_other_config: bool,
    /// True if `configs` or `secrets` of a service bring files.
    pub(super) has_further_files: bool,
    /// `user` of a service. That of a pod is not read.
    pub(super) user: ContainerUser,
    /// `hostname` of a service.
    pub(super) host_name: Option<String>,
    pub(super) networks: ServiceNetworks,
    pub(super) volumes: Vec<MountedVolume>,
    /// The process, if the image's start script starts one.
    pub(super) process: Option<FlinkProcess>,
}

#[derive(Debug)]
pub(super) struct ContainerVariable {
    pub(super) name: String,
    /// Empty if another object has the value.
    pub(super) value: String,
    /// Where the value stands, or else the name.
    pub(super) place: Span,
    /// True if Kubernetes refuses the value, because it is a number or a truth value.
    pub(super) needs_quotes: bool,
}

impl FlinkContainer {
    /// `None` for an image that a compose file builds: only its Dockerfile shows the base.
    pub(super) fn pulled_version(&self) -> Option<&ImageVersion> {
        self.image_version.as_ref().filter(|_| !self.is_built)
    }

    pub(super) fn variable(&self, name: &str) -> Option<&ContainerVariable> {
        let mut variables = self.variables.iter();
        variables.rfind(|variable| variable.name == name)
    }

    /// True if one of the texts of the container stands at this place.
    pub(super) fn has_place(&self, place: Span) -> bool {
        let process = self.process.as_ref();
        let limit = process.and_then(|process| process.memory_limit.as_ref());
        let probes = process.map_or(&[][..], |process| &process.probes);
        let object_name = self.object.as_ref().and_then(|object| object.name.as_ref());
        let mut variables = self.variables.iter();
        self.start_place() == place
            || object_name.is_some_and(|name| name.span == place)
            || probes.iter().any(|probe| probe.place == place)
            || limit.is_some_and(|limit| limit.text.span == place)
            || variables.any(|variable| variable.place == place)
    }

    /// True if the image is one of the Flink project, or can be based on one.
    pub(super) fn may_be_official(&self) -> bool {
        self.image_maker == ImageMaker::Flink || self.is_built
    }

    /// False for a service that builds an image in which nothing suggests Flink.
    pub(super) fn is_of_flink(&self) -> bool {
        let context = self.build_context.as_ref().unwrap_or(&self.image);
        let mut texts = [&self.name, &self.image.text, &context.text].into_iter();
        let mut words = self.entrypoint.iter().chain(&self.arguments);
        !self.is_built
            || self.process.is_some()
            || texts.any(|text| text.contains("flink"))
            || words.any(|word| {
                word.text.contains("jobmanager.sh") || word.text.contains("taskmanager.sh")
            })
    }

    /// A fault that only the images of the Flink project have, and those based on them.
    pub(super) fn official_fault(&self, kind: FaultKind, place: Span) -> ContainerFault {
        ContainerFault {
            built_service: self.is_built.then(|| self.name.clone()),
            ..ContainerFault::new(kind, place)
        }
    }

    /// Adds the process that the container starts. `index` is that of the container.
    fn set_process(&mut self, process: &mut FlinkProcess, index: usize) {
        process.container = Some(index);
        let is_known = self.image_maker == ImageMaker::Flink && !process.is_prepared;
        process.plugins = self.enabled_plugins().filter(|_| is_known);
        self.process = Some(process.clone());
    }

    /// The jars of plugins that the container adds to its image. `None` if the file does not show
    /// it.
    pub(super) fn enabled_plugins(&self) -> Option<Vec<String>> {
        let mut mount_paths = self.volumes.iter().map(|volume| volume.path.as_str());
        let is_known = !self.image.text.contains("hadoop")
            && !self.has_unseen_variables
            && self.variable("FLINK_PLUGINS_DIR").is_none()
            && self
                .variable("ENABLE_BUILT_IN_PLUGINS")
                .is_none_or(|own| !own.value.is_empty())
            && !mount_paths.any(may_have_jars);
        let jars = plugins_of(&self.variables);
        (is_known && !jars.iter().any(|jar| jar.starts_with('$'))).then_some(jars)
    }

    /// The volume that contains a path.
    pub(super) fn volume_at(&self, path: &str) -> Option<&MountedVolume> {
        let contains_path = |volume: &&MountedVolume| {
            let rest = path.strip_prefix(volume.path.trim_end_matches('/'));
            rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
        };
        let volumes = self.volumes.iter().filter(contains_path);
        volumes.max_by_key(|volume| volume.path.len())
    }

    /// True for a service of a compose file.
    pub(super) const fn is_service(&self) -> bool {
        self.object.is_none()
    }

    /// Where the container says what it runs.
    pub(super) fn start_place(&self) -> Span {
        let mut words = self.entrypoint.iter().chain(&self.arguments);
        words.next().unwrap_or(&self.image).span
    }
}

/// The variable with the path of Hadoop's jars.
pub const HADOOP_CLASSPATH: &str = "HADOOP_CLASSPATH";

/// The jars in `ENABLE_BUILT_IN_PLUGINS`, and the word [`HADOOP_CLASSPATH`] if that variable is set.
fn plugins_of(variables: &[ContainerVariable]) -> Vec<String> {
    let find = |name: &str| variables.iter().rfind(|variable| variable.name == name);
    let enabled = find("ENABLE_BUILT_IN_PLUGINS");
    let jars = enabled.map_or("", |variable| &variable.value).split(';');
    let hadoop = find(HADOOP_CLASSPATH).map(|variable| variable.name.clone());
    jars.map(|jar| jar.trim().to_owned())
        .chain(hadoop)
        .collect()
}

/// The containers of a file, and what it says about all of its services.
#[derive(Debug, Default)]
pub(super) struct FlinkContainers {
    pub(super) all: Vec<FlinkContainer>,
    pub(super) compose_file: ComposeFile,
    /// Each name by which a service of the compose file can be called.
    pub(super) host_names: HashSet<String>,
    /// Volumes with options of their own, and those that another program mounts, too. It can change who
    /// may write.
    pub(super) other_volumes: HashSet<String>,
    /// The FlinkDeployments whose plugins are known.
    pub(super) operator_plugins: Vec<OperatorPlugins>,
    /// Why Docker Compose refuses the file.
    pub(super) refusals: Vec<ContainerFault>,
    /// The images of other services that Docker Hub no longer has.
    pub(super) moved_neighbours: Vec<ContainerFault>,
    /// The faults of the commands, the health checks and the builds of all services.
    pub(super) service_faults: Vec<ContainerFault>,
    /// The names of ports that Kubernetes refuses.
    pub(super) port_faults: Vec<ContainerFault>,
    /// What else Kubernetes refuses in the objects with these containers, or cannot mount.
    pub(super) workload_faults: Vec<ContainerFault>,
    text_bytes: usize,
}

/// The plugins that the pods of a FlinkDeployment enable.
#[derive(Debug)]
pub(super) struct OperatorPlugins {
    pub(super) object: Arc<Object>,
    pub(super) jars: Vec<String>,
}

impl FlinkContainers {
    fn has_room(&self) -> bool {
        self.all.len() < MOST_CONTAINERS && self.text_bytes < MOST_TEXT
    }

    fn add(&mut self, container: FlinkContainer) {
        let words = container.entrypoint.iter().chain(&container.arguments);
        let variables = container.variables.iter();
        self.text_bytes += words.map(|word| word.text.len()).sum::<usize>()
            + variables
                .map(|variable| variable.value.len())
                .sum::<usize>();
        self.all.push(container);
    }

    /// True if the file has the commands of its services: at least one, and no service inherits another's.
    pub(super) fn show_commands(&self) -> bool {
        let mut containers = self.all.iter();
        let has_command = containers.any(|container| !container.arguments.is_empty());
        has_command && !self.compose_file.has_unread_base()
    }

    /// Reads what a compose file says about all of its services.
    pub(super) fn add_document(&mut self, document: Part<'_>) {
        self.compose_file.add_document(document);

        let volumes = document.get("volumes").into_iter().flat_map(Part::pairs);
        let described = volumes.filter(|(_, volume)| {
            let mut keys = volume.pairs().filter_map(|(key, _)| key.text());
            let driver = volume.get("driver").and_then(Part::text);
            driver.is_some_and(|driver| driver != "local")
                || keys.any(|key| ["external", "driver_opts"].contains(&key))
        });
        let names = described.filter_map(|(name, _)| name.text());
        self.other_volumes
            .extend(names.take(200).map(str::to_owned));
    }

    /// Reads a service of a compose file. `process` is what it starts.
    pub(super) fn add_service(
        &mut self,
        name: &str,
        service: Part<'_>,
        process: &mut Option<FlinkProcess>,
    ) {
        if !self.has_room() {
            return;
        }

        self.host_names.extend(service_names(name, service));
        let volumes: Vec<MountedVolume> = list(service, "volumes")
            .filter_map(service_volume)
            .collect();
        let is_root = may_run_commands_as_root(service);
        let runs_commands = process.as_ref().is_none_or(|p| p.is_prepared && is_root);
        let prepares_volumes = runs_commands && self.compose_file.may_prepare_volumes(service);
        if prepares_volumes || has_hook_as_root(service) {
            let sources = volumes.iter().filter_map(|volume| volume.source.clone());
            self.other_volumes.extend(sources);
        }

        let Some(mut container) = service_container(name, service, volumes, &self.compose_file)
        else {
            return;
        };
        if let Some(process) = process {
            process.memory_limit = MemoryLimit::of_service(service);
            container.set_process(process, self.all.len());
        }
        self.add(container);
    }

    /// Reads the containers of an object of Kubernetes. `processes` are those that they start, with the
    /// names of the containers.
    pub(super) fn add_object(
        &mut self,
        object: &Arc<Object>,
        part: Part<'_>,
        processes: &mut [(&str, FlinkProcess)],
    ) {
        self.add_operator_object(object, part);
        let Some(pod) = pod_spec(&object.kind, part) else {
            return;
        };
        let has_flink = list(pod, "containers").any(|c| container_image_maker(c).is_some());
        if has_flink && self.has_room() && !object.is_in_template {
            let faults = &mut self.workload_faults;
            faults.extend(workload_refusals(&object.kind, part));
            faults.extend(unlisted_sub_path(pod).or_else(|| directory_as_config(pod)));
            faults.extend(list(pod, "containers").find_map(unpullable_image));
        }

        for container in list(pod, "containers") {
            if !self.has_room() {
                return;
            }
            let name = container.get("name").and_then(Part::text).unwrap_or("");
            let Some(image) = container.get("image").and_then(PlacedText::of) else {
                continue;
            };
            let Some(image_maker) = container_image_maker(container) else {
                continue;
            };

            self.port_faults.extend(refused_port_name(container));
            if image_maker == ImageMaker::Flink || container.get("command").is_some() {
                self.workload_faults.extend(empty_lib(&[pod], container));
            }
            let volumes: Vec<MountedVolume> = list(container, "volumeMounts")
                .filter_map(|mount| pod_volume(pod, mount))
                .collect();
            let mut found = FlinkContainer {
                title: format!("{}, {name}", object.title()),
                name: name.to_owned(),
                object: Some(object.clone()),
                image_version: ImageVersion::of(&image.text),
                image,
                image_maker,
                is_built: false,
                is_built_outside: false,
                build_context: None,
                entrypoint: words(container.get("command")),
                arguments: words(container.get("args")),
                variables: owned_variables(container.get("env")),
                env_files: Vec::new(),
                has_unseen_variables: container.get("envFrom").is_some(),
                has_other_config: volumes.iter().any(|volume| covers_config(&volume.path)),
                has_further_files: false,
                user: ContainerUser::Unknown,
                host_name: None,
                networks: ServiceNetworks::of_pod(pod),
                volumes,
                process: None,
            };
            let mut named = processes.iter_mut();
            if let Some((_, process)) = named.find(|(container, _)| *container == name) {
                process.memory_limit = MemoryLimit::of_container(container);
                found.set_process(process, self.all.len());
            }
            self.add(found);
        }
    }

    fn add_operator_object(&mut self, object: &Arc<Object>, part: Part<'_>) {
        if object.kind == "FlinkDeployment" {
            self.add_operator_pods(object, part);
            self.add_operator_plugins(object, part);
        }
        if self.workload_faults.len() < MOST_CONTAINERS {
            self.workload_faults.extend(operator_faults(object, part));
        }
        self.workload_faults.extend(kind_of_other_operator(part));
    }

    /// Reads the variables that the pod templates of a FlinkDeployment add to its containers.
    fn add_operator_pods(&mut self, object: &Arc<Object>, part: Part<'_>) {
        let Some(image) = part.at(&["spec", "image"]).and_then(PlacedText::of) else {
            return;
        };
        // The operator starts Flink in this image, whatever its name is.
        let image_maker = image_maker(&image.text).unwrap_or(ImageMaker::Other);

        let templates = part.get("spec").into_iter().flat_map(templates);
        let pods: Vec<Part<'_>> = templates
            .filter_map(|template| template.get("spec"))
            .collect();
        for pod in pods.iter().copied() {
            for container in list(pod, "containers") {
                let name = container.get("name").and_then(Part::text);
                let has_room = self.has_room();
                // The others are sidecars.
                if name != Some(MAIN_CONTAINER) || !has_room {
                    continue;
                }
                self.port_faults.extend(refused_port_name(container));
                self.workload_faults.extend(empty_lib(&pods, container));
                self.add(FlinkContainer {
                    title: object.title(),
                    name: String::new(),
                    object: Some(object.clone()),
                    image: image.clone(),
                    image_version: ImageVersion::of(&image.text),
                    image_maker,
                    is_built: false,
                    is_built_outside: false,
                    build_context: None,
                    entrypoint: Vec::new(),
                    arguments: Vec::new(),
                    variables: owned_variables(container.get("env")),
                    env_files: Vec::new(),
                    has_unseen_variables: true,
                    has_other_config: true,
                    has_further_files: false,
                    user: ContainerUser::OfImage,
                    host_name: None,
                    networks: ServiceNetworks::default(),
                    volumes: Vec::new(),
                    process: None,
                });
            }
        }
    }

    fn add_operator_plugins(&mut self, object: &Arc<Object>, part: Part<'_>) {
        let Some(spec) = part.get("spec").filter(|spec| shows_pods(*spec)) else {
            return;
        };
        let containers = || {
            templates(spec)
                .filter_map(|template| template.get("spec"))
                .flat_map(|pod| list(pod, "containers"))
        };

        if self.operator_plugins.len() < MOST_CONTAINERS && !containers().any(may_add_plugins) {
            self.operator_plugins.push(OperatorPlugins {
                object: object.clone(),
                jars: containers()
                    .flat_map(|container| plugins_of(&owned_variables(container.get("env"))))
                    .collect(),
            });
        }
    }
}

/// `None` for a service without an image of Flink.
fn service_container(
    name: &str,
    service: Part<'_>,
    volumes: Vec<MountedVolume>,
    file: &ComposeFile,
) -> Option<FlinkContainer> {
    // With `build`, the image is one of the project, whatever its name is.
    let build = service.get("build");
    let is_built = file.is_built(service);
    let image_maker = if is_built {
        ImageMaker::Other
    } else {
        // With a command of Flink's start script, the image can have any name.
        let command = service.get("command");
        let first = command.and_then(|command| command.items().next().unwrap_or(command).text());
        let starts_flink = match first.and_then(|text| text.split(' ').next()) {
            Some("standalone-job") => true,
            // Other programs can have these commands, too.
            Some("jobmanager" | "taskmanager") => owned_variables(service.get("environment"))
                .iter()
                .any(|variable| FLINK_VARIABLES.contains(&variable.name.as_str())),
            _ => false,
        };
        image_maker(service.get("image")?.text()?).or(starts_flink.then_some(ImageMaker::Other))?
    };
    let image = match service.get("image") {
        Some(image) => PlacedText::of(image)?,
        None => PlacedText {
            text: String::new(),
            span: build?.span(),
        },
    };

    let mut config_files = ["configs", "secrets"]
        .into_iter()
        .flat_map(|key| list(service, key))
        .filter_map(|config| config.get("target")?.text());
    let has_other_config = volumes.iter().any(|volume| covers_config(&volume.path))
        || config_files.any(covers_config)
        || service.get("volumes_from").is_some();
    let host_name = service.get("hostname").and_then(Part::text);

    Some(FlinkContainer {
        title: name.to_owned(),
        name: name.to_owned(),
        object: None,
        is_built_outside: file.is_built_outside(&image.text),
        image_version: ImageVersion::of(&image.text),
        image,
        image_maker,
        is_built,
        build_context: build.and_then(|build| {
            let context = build.get("context").unwrap_or(build);
            PlacedText::of(context).filter(|context| is_directory(&context.text))
        }),
        entrypoint: words(service.get("entrypoint")),
        arguments: words(service.get("command")),
        variables: owned_variables(service.get("environment")),
        env_files: words(service.get("env_file")),
        has_unseen_variables: service.get("env_file").is_some() || service.get("extends").is_some(),
        has_other_config,
        has_further_files: service.get("configs").or(service.get("secrets")).is_some(),
        user: ContainerUser::of_service(service),
        host_name: host_name.map(str::to_owned),
        networks: file.networks_of(name, service),
        volumes,
        process: None,
    })
}

/// True for a directory beside a compose file, and false for a repository or an unknown variable.
fn is_directory(context: &str) -> bool {
    let is_relative = !context.starts_with(['/', '~']);
    is_relative && !context.contains(['$', ':', '@', '#'])
}

/// The names by which other containers can call a service.
pub(super) fn service_names(name: &str, service: Part<'_>) -> Vec<String> {
    let text = |key: &str| service.get(key).and_then(Part::text);
    let mut names: Vec<String> = [Some(name), text("hostname"), text("container_name")]
        .into_iter()
        .flatten()
        .map(str::to_owned)
        .collect();

    let networks = service.get("networks").into_iter().flat_map(Part::pairs);
    let aliases = networks.flat_map(|(_, network)| list(network, "aliases"));
    // `links: [zookeeper:zk]` and `extra_hosts: ["host:10.0.0.1"]` name further hosts.
    let others = ["links", "external_links", "extra_hosts"]
        .into_iter()
        .flat_map(|key| list(service, key));
    for host in aliases.chain(others) {
        let parts = host
            .text()
            .into_iter()
            .flat_map(|text| text.split([':', '=']));
        names.extend(parts.map(str::to_owned));
    }
    names
}

/// Reads `env` of a container, or `environment` of a service.
fn owned_variables(part: Option<Part<'_>>) -> Vec<ContainerVariable> {
    let variables = read_variables(part).into_iter().take(MOST_VARIABLES);
    let owned = variables.map(|variable| ContainerVariable {
        name: variable.name.to_owned(),
        value: variable.value.unwrap_or("").to_owned(),
        place: variable.place,
        needs_quotes: variable.needs_quotes,
    });
    owned.collect()
}
