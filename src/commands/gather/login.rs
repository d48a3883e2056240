//! Tells `io::login` what the configuration and the command line say about logins.

use super::context::Context;
use crate::cli::shared::LiveArgs;
use crate::commands::host::Host;
use crate::flink::login::TlsSettings;
use crate::io::login::{self, LoginOptions, Places};
use crate::io::{self, storage};
use std::path::Path;

/// Sets the logins of this run.
pub(super) fn configure(args: &LiveArgs, context: &Context, host: &Host<'_>) {
    let variables = Places::VARIABLES.into_iter().filter_map(|name| {
        let value = (host.env)(name)?.into_string().ok()?;
        Some((name, value))
    });
    let directory = Path::new(&context.from).parent();
    let directory = directory.filter(|path| !path.as_os_str().is_empty());

    let mut options = LoginOptions {
        places: Places {
            conf_directory: directory.unwrap_or(Path::new(".")).to_owned(),
            variables: variables.collect(),
        },
        keytab: args.login.keytab.clone(),
        principal: args.login.principal.clone(),
        uses_own_ticket: args.login.ticket_cache,
        has_quorum_argument: args.quorum.is_some(),
        timeout: args.timeout,
        ..LoginOptions::default()
    };
    let settings = context.login_settings();
    if is_trusted(args, context, host) {
        options.settings = settings;
        options.hadoop_tls = hadoop_tls(args, context, host);
    } else {
        login::note_untrusted(&context.from, &settings);
        options.settings = settings.without_files();
    }
    login::configure(options);
}

/// False for a configuration of another user that fctl has found by chance. It could name a
/// `krb5.conf` that loads a library, or make fctl use the secrets of this user for any server.
fn is_trusted(args: &LiveArgs, context: &Context, host: &Host<'_>) -> bool {
    let is_named = args.conf.is_some() || context.from.is_empty();
    is_named || io::default_place(host.env).map_or(true, |place| io::is_trusted(&place))
}

/// The settings of `ssl-client.xml`. If Hadoop's files cannot be read, the command that needs them
/// says so.
fn hadoop_tls(args: &LiveArgs, context: &Context, host: &Host<'_>) -> TlsSettings {
    let bounds = io::Bounds::default();
    let directory = Path::new(&context.from).parent();
    let beside = directory.map(|path| storage::ConfigDirectory {
        path,
        bounds: &bounds,
    });

    let given = args.hadoop_conf.as_deref();
    let found = storage::find_site_file("ssl-client.xml", given, beside, &context.config, host.env);
    let conf = found.ok().flatten().map(|(_, conf)| conf);
    TlsSettings::of_hadoop(&conf.unwrap_or_default())
}
