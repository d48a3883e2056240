//! The arguments that name the cluster of this run. fctl adds them to the commands that it
//! proposes, so that these can be copied.

use super::kubernetes::printed::KUBECTL_COMMAND;
use crate::advice::Advice;
use crate::cli::ClusterRequest;
use crate::config::secrets;
use crate::words::quoted;
use clap::ValueEnum as _;

/// The arguments that name a cluster and say how it is read, for example `--conf /etc/flink/conf`.
#[derive(Debug, Clone)]
pub(crate) struct ClusterArguments {
    /// The arguments, with a space before each.
    text: String,
    /// The part of `text` that names a namespace of Kubernetes, if there is one.
    namespace_text: Option<String>,
    is_recording: bool,
    /// For `--from -`, the command whose output fctl reads.
    pub(super) piped_from: Option<String>,
    is_deep: bool,
}

impl ClusterArguments {
    /// The arguments that the user typed. `found_id` is the cluster-id that fctl has found, if the
    /// user typed none or copied a namespace.
    pub(crate) fn new(request: &ClusterRequest<'_>, found_id: Option<&str>) -> Self {
        let args = request.live;
        let cluster_id = found_id.or(args.cluster_id.as_deref());
        let application = args.app.as_deref().filter(|app| cluster_id != Some(*app));
        let deployment = args.deployment.and_then(|d| d.to_possible_value());
        let timeout =
            (args.timeout != crate::cli::shared::STEP).then(|| match args.timeout.as_millis() {
                ms if ms % 1000 == 0 => format!("{}s", ms / 1000),
                ms => format!("{ms}ms"),
            });

        let options = [
            ("--conf", args.conf.clone()),
            ("--quorum", args.quorum.clone()),
            ("--cluster-id", cluster_id.map(str::to_owned)),
            ("--kubeconfig", args.kubernetes.kubeconfig.clone()),
            ("--context", args.kubernetes.context.clone()),
            ("--namespace", args.kubernetes.namespace.clone()),
            ("--rest", args.kubernetes.rest.clone()),
            ("--app", application.map(str::to_owned)),
            ("--rm", (!args.rm.is_empty()).then(|| args.rm.join(","))),
            ("--hadoop-conf", args.hadoop_conf.clone()),
            ("--from", args.from.clone()),
            ("--flink-version", args.flink_version.map(|v| v.to_string())),
            ("--deployment", deployment.map(|d| d.get_name().to_owned())),
            ("--timeout", timeout),
            ("--keytab", args.login.keytab.clone()),
            ("--principal", args.login.principal.clone()),
        ];
        let set_options = options
            .iter()
            .filter_map(|(name, value)| Some((*name, value.as_ref()?)));

        // An option with a secret is left out: its value would be masked, and therefore wrong.
        let is_shown = |property: &&String| secrets::text(property) == property.as_str();
        let dynamic = args.dynamic.iter().filter(is_shown);
        let all = set_options.chain(dynamic.map(|property| ("-D", property)));

        let mut text: String = all
            .map(|(name, value)| format!(" {name} {}", quoted(value)))
            .collect();
        if args.login.ticket_cache {
            text += " --ticket-cache";
        }

        Self {
            text,
            namespace_text: args
                .kubernetes
                .namespace
                .as_deref()
                .map(|name| format!(" --namespace {}", quoted(name))),
            is_recording: args.from.is_some(),
            piped_from: (args.from.as_deref() == Some("-")).then(|| KUBECTL_COMMAND.to_owned()),
            is_deep: request.is_deep,
        }
    }

    /// Completes the command of an advice.
    pub(crate) fn complete(&self, advice: &mut Advice) {
        if let Some(command) = &mut advice.command {
            *command = self.command(command);
        }
    }

    /// Adds the arguments to a command about a cluster, for example to `fctl recovery repair`.
    /// Other commands stay as they are.
    pub(crate) fn command(&self, command: &str) -> String {
        let is = |groups: &[&str]| {
            let subcommand = command.strip_prefix("fctl ").unwrap_or_default();
            groups.iter().any(|group| subcommand.starts_with(group))
        };
        let reads_storage = is(&["status", "leader switchover", "recovery "]);
        if !reads_storage && !is(&["leader status", "cluster "]) {
            return command.to_owned();
        }

        let mut command = command.to_owned();
        if self.is_recording {
            // Nothing can be moved in a recorded cluster, and no further file can be read.
            command = command.replace(" --deep", "").replace(" --watch", "");
            command = command.replace("leader switchover", "leader switchover --dry-run");
        }
        command += &self.text;
        if let Some(namespace) = self
            .namespace_text
            .as_ref()
            .filter(|_| command.contains(" --all-namespaces"))
        {
            command = command.replace(namespace, "");
        }
        if self.is_deep && reads_storage && !command.contains(" --deep") {
            command += " --deep";
        }
        if let Some(kubectl) = &self.piped_from {
            return format!("{kubectl} | {command}");
        }
        command
    }
}

#[cfg(test)]
mod tests {
    use super::ClusterArguments;
    use crate::cli::Cli;
    use clap::Parser as _;

    /// Without `--deep`, the proposed command would not see a missing state file.
    #[test]
    fn a_proposed_command_reads_as_much_as_the_first_one() {
        let typed = "fctl leader switchover --conf c --deep --hadoop-conf h";
        let cli = Cli::try_parse_from(typed.split(' ')).expect("it parses");
        let request = cli.command.cluster_request().expect("a cluster");
        let arguments = ClusterArguments::new(&request, None);
        assert_eq!(
            arguments.command("fctl recovery repair"),
            "fctl recovery repair --conf c --hadoop-conf h --deep"
        );
        assert_eq!(
            arguments.command("fctl leader status"),
            "fctl leader status --conf c --hadoop-conf h"
        );
    }
}
