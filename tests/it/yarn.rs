//! ResourceManagers that do not answer as they should, and which application is meant. The real ones are in the live suite.

use crate::fake::{Member, Rest, Tree};
use crate::support::{Run, fctl};
use serde_json::json;

const RUNNING: &str = "application_1700000000000_0001";
const OTHER: &str = "application_1700000000000_0002";

/// A ResourceManager in a state, with the applications that run.
fn manager(state: &'static str, running: &'static [&'static str]) -> Rest {
    Rest::answering(move |path| {
        let path = path.strip_prefix("/ws/v1/cluster/").unwrap_or(path);
        let app = |id: &&str| json!({"id": id, "name": "orders", "state": "RUNNING", "startedTime": 1, "elapsedTime": 2});
        let body = match path {
            "info" => json!({"clusterInfo": {"haState": state}}),
            _ if path.starts_with("apps?") => {
                json!({"apps": {"app": running.iter().map(app).collect::<Vec<_>>()}})
            }
            _ => {
                return (
                    404,
                    json!({"RemoteException": {"exception": "NotFoundException"}}).to_string(),
                );
            }
        };
        (200, body.to_string())
    })
}

/// `fctl leader status` of a healthy cluster, with these ResourceManagers.
fn status(managers: &str) -> Run {
    let member = Member::serving(Tree::recorded("1.19-1.20")).start();
    let (quorum, arguments) = (
        member.address(),
        ["leader", "status", "--no-rest", "--cluster-id", "/orders"],
    );
    let named = [
        "--quorum",
        &quorum,
        "--app",
        RUNNING,
        "--rm",
        managers,
        "--timeout",
        "1s",
    ];
    fctl([&arguments[..], &named].concat()).run()
}

#[test]
fn resource_managers_that_do_not_tell() {
    let page = Rest::answering(|_| (200, "<html>Log in</html>".to_owned()));
    let secured = Rest::answering(|_| (401, String::new()));
    let odd = Rest::answering(|_| (200, "{}".to_owned()));
    let (first, second) = (manager("STANDBY", &[]), manager("STANDBY", &[]));
    let url = |rest: &Rest| format!("http://{}", rest.address());
    for (managers, words) in [
        (url(&page), "the answer is not JSON"),
        (url(&secured), "HTTP 401 Unauthorized"),
        (url(&odd), "the answer is not from a ResourceManager"),
        (
            format!("{},{}", url(&first), url(&second)),
            "is standby; http://",
        ),
        (
            "http://127.0.0.1:1,http://127.0.0.1:2".to_owned(),
            "http://127.0.0.1:2: connection refused",
        ),
    ] {
        let run = status(&managers).exits(1);
        let said = run.stdout.replace("\n", " ");
        assert!(
            said.starts_with("YARN UNCLEAR: YARN has no active ResourceManager: "),
            "{run:#?}"
        );
        assert!(said.contains(words), "{words}: {run:#?}");
    }
}

#[test]
fn an_application_that_yarn_does_not_know() {
    let active = manager("ACTIVE", &[RUNNING]);
    let run = status(&format!("http://{}", active.address())).exits(1);
    let words = format!(
        "YARN UNCLEAR: YARN does not know {RUNNING}, or has forgotten it; name the ResourceManagers"
    );
    assert!(run.stdout.starts_with(&words), "{run:#?}");
    // One that stands by is enough: it knows where the others are.
    let other = active.address();
    let standby = Rest::answering(move |path| match path {
        "/conf" => {
            let key = "yarn.resourcemanager.webapp.address";
            let property = format!("<property><name>{key}</name><value>{other}</value></property>");
            (200, format!("<configuration>{property}</configuration>"))
        }
        _ => (
            200,
            json!({"clusterInfo": {"haState": "STANDBY"}}).to_string(),
        ),
    });
    let run = status(&format!("http://{}", standby.address())).exits(1);
    assert!(run.stdout.starts_with(&words), "{run:#?}");
}

#[test]
fn nobody_names_a_resource_manager() {
    let member = Member::serving(Tree::recorded("1.19-1.20")).start();
    let quorum = member.address();
    let named = [
        "leader",
        "status",
        "--cluster-id",
        "/orders",
        "--app",
        RUNNING,
    ];
    let more = ["--quorum", &quorum, "--no-rest", "--format", "json"];
    let json = fctl([&named[..], &more].concat()).run().exits(0).json();
    let reason = "fctl found no yarn-site.xml that names YARN's ResourceManagers; give --hadoop-conf DIR or --rm URL";
    assert_eq!(json["data"]["yarn"]["error"], reason);
    assert!(json["skipped"].to_string().contains(reason), "{json}");
}

#[test]
fn which_application() {
    let dir = tempfile::tempdir().expect("a directory");
    let file = dir.path().join("flink-conf.yaml");
    let member = Member::serving(Tree::recorded("1.19-1.20")).start();
    let text = format!(
        "high-availability.type: zookeeper\nhigh-availability.zookeeper.quorum: {}\nyarn.application-attempts: 3\n\
         yarn.properties-file.location: {}\n",
        member.address(),
        dir.path().display()
    );
    std::fs::write(&file, text).expect("a file");
    let status = |manager: &Rest| {
        let url = format!("http://{}", manager.address());
        let conf = file.to_str().expect("UTF-8");
        let named = ["status", "--conf", conf, "--rm", &url];
        fctl(named).env("USER", "ada").run()
    };
    let none = status(&manager("ACTIVE", &[])).exits(2);
    assert!(
        none.stderr.contains("YARN runs no Flink application"),
        "{none:#?}"
    );
    // The only one is meant; that its namespace is missing here is another thing.
    let only = status(&manager("ACTIVE", &[RUNNING])).exits(1);
    assert!(
        only.stdout.contains(&format!("--cluster-id {RUNNING}")),
        "{only:#?}"
    );
    let several = status(&manager("ACTIVE", &[RUNNING, OTHER])).exits(2);
    let words = format!(
        "add --app with one of these: {RUNNING} (orders, RUNNING), {OTHER} (orders, RUNNING)"
    );
    assert!(
        several.stderr.replace("\n  ", " ").contains(&words),
        "{several:#?}"
    );
    // The session that Flink's own client would take. It reads the file with `java.util.Properties`.
    let noted = dir.path().join(".yarn-properties-ada");
    std::fs::write(
        &noted,
        format!("#Generated YARN properties file\r\n application\\u0049D : {OTHER}\r\n"),
    )
    .expect("a file");
    let noted = status(&manager("ACTIVE", &[RUNNING, OTHER])).exits(1);
    assert!(
        noted.stdout.contains(&format!("--cluster-id {OTHER}")),
        "{noted:#?}"
    );
    // What it has left is worth a look.
    let ended = status(&manager("ACTIVE", &[])).exits(1);
    assert!(
        ended.stdout.contains(&format!("--cluster-id {OTHER}")),
        "{ended:#?}"
    );
    for app in ["application_1", "orders", "application_1_2; rm -rf /"] {
        let odd = fctl(["status", "--app", app]).run().exits(2);
        assert!(
            odd.stderr.contains("is not the id of a YARN application"),
            "{odd:#?}"
        );
    }
}
