//! The namespaces in which the scripts and pages of a repository apply its manifests.

use std::collections::BTreeSet;

#[derive(Debug, Default)]
pub(super) struct AppliedNamespaces {
    /// One for each `kubectl apply -f`. `None` stands for a command without a namespace.
    of_commands: BTreeSet<Option<String>>,
    /// The defaults that `kubectl config set-context` chooses.
    of_contexts: BTreeSet<String>,
}

impl AppliedNamespaces {
    pub(super) fn add_commands(&mut self, text: &str) {
        for rest in text.split("kubectl ").skip(1) {
            let command = rest
                .split(['\n', '&', ';', '|', '`'])
                .next()
                .unwrap_or(rest);
            let words = command.split([' ', '=', '"', '\'', '\r']);
            let words: Vec<&str> = words.filter(|word| !word.is_empty()).collect();
            let value_of = |flags: [&str; 2]| {
                let pair = words.windows(2).find(|pair| flags.contains(&pair[0]))?;
                Some(pair[1].to_owned())
            };

            let namespace = value_of(["-n", "--namespace"]);
            // The file that creates a namespace needs none, and a URL leads to another program.
            let has_own_file = value_of(["-f", "--filename"])
                .is_some_and(|file| !file.contains("://") && !file.contains("namespace"));
            if words.contains(&"set-context") {
                self.of_contexts.extend(namespace);
            } else if has_own_file && (words.contains(&"apply") || words.contains(&"create")) {
                self.of_commands.insert(namespace);
            }
        }
    }

    /// True if commands choose this namespace, and none applies a manifest elsewhere.
    pub(super) fn is_always(&self, namespace: &str) -> bool {
        let is_default = self.of_contexts.contains(namespace);
        let mut chosen = self.of_commands.iter().map(Option::as_deref);
        (is_default || !self.of_commands.is_empty())
            && chosen.all(|own| own.map_or(is_default, |own| own == namespace))
    }
}
