//! fctl builds an overlay as `kubectl kustomize` does.

use super::api_server::program;
use fctl::config::Source;
use fctl::config::kustomize::{BuiltOverlay, OverlayFiles};
use serde::Deserialize as _;
use serde_json::Value;
use std::path::Path;

struct AllFiles;

impl OverlayFiles for AllFiles {
    fn kustomization(&self, user: &Source, path: &str) -> Option<Source> {
        self.manifest(user, &format!("{path}/kustomization.yaml"))
    }

    fn manifest(&self, user: &Source, path: &str) -> Option<Source> {
        read(&Path::new(&user.name).with_file_name(path))
    }

    fn data(&self, user: &Source, path: &str) -> Option<Source> {
        self.manifest(user, path)
    }
}

fn read(path: &Path) -> Option<Source> {
    Some(Source::new(
        path.to_str()?,
        std::fs::read_to_string(path).ok()?,
    ))
}

fn sorted_objects(text: &str) -> Vec<Value> {
    let documents = serde_yaml::Deserializer::from_str(text);
    let mut objects: Vec<_> = documents
        .map(|document| Value::deserialize(document).expect("YAML"))
        .collect();
    objects.sort_by_key(|object| format!("{} {}", object["kind"], object["metadata"]["name"]));
    objects
}

#[test]
#[ignore = "needs kubectl: tests/run kubernetes"]
fn overlays_have_the_objects_that_kubectl_builds() {
    let fixtures = Path::new(env!("CARGO_MANIFEST_DIR")).join("fixtures/kustomize");

    for entry in std::fs::read_dir(fixtures).expect("the overlays") {
        let directory = entry.expect("an overlay").path();
        let output = program("kubectl")
            .arg("kustomize")
            .arg(&directory)
            .output()
            .expect("kubectl");
        assert!(output.status.success(), "{output:?}");

        let kustomization = read(&directory.join("kustomization.yaml")).expect("a kustomization");
        let built = BuiltOverlay::new(&kustomization, &AllFiles, 1_000_000)
            .objects
            .expect("objects");
        let expected = String::from_utf8_lossy(&output.stdout);
        assert!(
            sorted_objects(built.as_str()) == sorted_objects(&expected),
            "{}\n{}\nkubectl:\n{expected}",
            directory.display(),
            built.as_str()
        );
    }
}
