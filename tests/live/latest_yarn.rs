//! `fctl recovery latest` for a job in the application mode of YARN: the printed command restores it.

use crate::hdfs::Hdfs;
use crate::machine::wait;
use crate::on_yarn::fctl;
use crate::yarn::Yarn;
use crate::yarn_session::Session;
use serde_json::Value;
use std::time::Duration;

/// The id of the only job of an application, after its second checkpoint.
fn job(session: &Session, yarn: &Yarn) -> String {
    let id = wait("the job", Duration::from_secs(120), || {
        let jobs = session.ask(yarn, "/jobs")?;
        jobs["jobs"][0]["id"].as_str().map(str::to_owned)
    });
    session.completes(yarn, &id, 1);
    id
}

/// `run-application` exists up to 1.20.
#[test]
#[ignore = "needs YARN, HDFS, Flink and ZooKeeper: tests/run live --all"]
fn every_yarn_application_starts_from_what_fctl_names() {
    let yarn = Yarn::start(&[]);
    for release in ["1.12.5", "1.20.5", "2.3.0"] {
        let extra = "execution.target: yarn-application\nexecution.checkpointing.externalized-checkpoint-retention: RETAIN_ON_CANCELLATION\n";
        let mut session = yarn.configured(release, &format!("app-{release}"), extra);
        let jar = session.job();
        let jar = jar.to_str().expect("UTF-8");
        let program = ["-c", "CheckpointingJob", jar, "orders", "500"];
        let cli = "org.apache.flink.client.cli.CliFrontend";
        let run = match release {
            "2.3.0" => &["run", "-t", "yarn-application"][..],
            _ => &["run-application", "-t", "yarn-application"],
        };
        session.start(&[&[cli], run, &program].concat());
        let first = job(&session, &yarn);
        session.ask(&yarn, &format!("/jobs/{first}/yarn-cancel"));
        wait(
            "the end of the application",
            Duration::from_secs(60),
            || {
                let app = yarn.ask(&format!("/apps/{}", session.app))?;
                (app["app"]["state"] == "FINISHED").then_some(())
            },
        );

        let conf = session.conf();
        let conf = conf.to_str().expect("UTF-8");
        let directory = Hdfs::shared().home(&format!("yarn-{}/checkpoints", yarn.http[0]));
        let directory = format!("hdfs://ns1{directory}");
        let args = ["recovery", "latest", "--format", "json", "--conf", conf];
        let version = ["--dir", &directory, "--flink-version", release, &first];
        let answer: Value = fctl(&yarn, &[&args[..], &version].concat()).exits(0).json();
        let answer = &answer["data"][0];
        println!("Flink {release}: {answer}");

        let command = answer["command"].as_str().expect("a command");
        let words = command.strip_prefix("flink ").expect("the client");
        let words = words.strip_suffix(" JAR ARGUMENTS").expect("what is left");
        let words: Vec<&str> = words.split(' ').collect();
        session.start(&[&[cli], &words[..], &program].concat());
        let second = job(&session, &yarn);
        let checkpoints = session.ask(&yarn, &format!("/jobs/{second}/checkpoints"));
        let restored = &checkpoints.expect("an answer")["latest"]["restored"]["external_path"];
        assert_eq!(*restored, answer["latest"]["path"]);
        session.ask(&yarn, &format!("/jobs/{second}/yarn-cancel"));
    }
}
