//! `fctl recovery latest` on a job with 100,000 checkpoint files, against a plain listing of them and a read of `_metadata`.
//!
//! `tests/run bench` brings what it needs: a real HDFS with two NameNodes. The latest checkpoint needs 10,000 of the files.
//! Both run in alternating pairs; medians and their ratio are printed.

#![expect(clippy::print_stdout, reason = "the figures are the result")]

#[path = "../tests/live/dfs.rs"]
mod dfs;
#[path = "../tests/live/hdfs.rs"]
#[expect(dead_code, reason = "the live suite uses the rest")]
mod hdfs;
#[path = "../tests/oracle/jars.rs"]
#[expect(dead_code, reason = "the live suite uses the rest")]
mod jars;
#[path = "../tests/live/machine.rs"]
#[expect(dead_code, reason = "the live suite uses the rest")]
mod machine;
#[path = "../tests/live/sites.rs"]
#[expect(dead_code, reason = "the live suite uses the rest")]
mod sites;

use futures::StreamExt as _;
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};

const FILES: usize = 100_000;
const NEEDED: usize = 10_000;
const ROUNDS: usize = 11;
const JOB: &str = "0123456789abcdef0123456789abcdef";

fn main() {
    let args: Vec<String> = std::env::args().collect();
    if let [_, word, conf, job] = args.as_slice()
        && word == "raw"
    {
        plain_client(conf, job);
        return;
    }

    let hdfs = hdfs::Hdfs::start(0);
    let home = hdfs.home("checkpoints");
    let job = format!("{home}/{JOB}");
    hdfs.many(&format!("{job}/shared"), FILES);
    let checkpoint = format!("{job}/chk-7");
    let made = hdfs.dfs_as(hdfs::OWNER, &["-mkdir", "-p", &checkpoint]);
    assert_eq!(made.code, 0, "{}", made.said);
    hdfs.put(&format!("{checkpoint}/_metadata"), &metadata(&job));

    let conf = hdfs.conf();
    let mut fctl = Command::new(env!("CARGO_BIN_EXE_fctl"));
    fctl.args(["recovery", "latest", "--timeout", "60s", "--hadoop-conf"])
        .arg(&conf)
        .args(["--dir", &format!("hdfs://ns1{home}")])
        .env("HADOOP_USER_NAME", hdfs::OWNER);
    let mut plain = Command::new(std::env::current_exe().expect("a path"));
    plain
        .arg("raw")
        .arg(&conf)
        .arg(&job)
        .env("HADOOP_USER_NAME", hdfs::OWNER);
    for command in [&mut fctl, &mut plain] {
        let output = command.stdin(Stdio::null()).output().expect("it runs");
        println!("{}", String::from_utf8_lossy(&output.stdout).trim());
        assert!(output.status.success(), "{output:?}");
    }
    pairs(&mut fctl, &mut plain);
}

/// The `_metadata` of an incremental checkpoint in format 3, with one subtask.
fn metadata(job: &str) -> Vec<u8> {
    let text = |text: &str| {
        let length = u16::try_from(text.len()).expect("short").to_be_bytes();
        [&length[..], text.as_bytes()].concat()
    };
    let int = |number: usize| i32::try_from(number).expect("small").to_be_bytes().to_vec();
    let long = |number: i64| number.to_be_bytes().to_vec();

    let mut parts = vec![vec![0x49, 0x60, 0x67, 0x2d], int(3), long(7), int(0)];
    // An operator without coordinator, and its only subtask without operator state.
    parts.extend([int(1), long(1), long(1), int(1), int(128), vec![0]]);
    parts.extend([int(1), int(0), int(0), int(0)]);
    // Its keyed state: 10,000 shared files.
    parts.extend([
        vec![5],
        long(7),
        text("backend"),
        int(0),
        int(128),
        vec![0],
        int(NEEDED),
    ]);
    for number in 0..NEEDED {
        let path = format!("hdfs://ns1{job}/shared/completedCheckpoint{number:012x}");
        parts.extend([text("sst"), vec![2], long(0), text(&path)]);
    }
    // Neither private files nor raw state nor in-flight data.
    parts.extend([int(0), vec![0], int(0), int(0)]);
    parts.concat()
}

/// Lists the files and reads `_metadata`, and does nothing with them.
fn plain_client(conf: &str, job: &str) {
    let runtime = tokio::runtime::Runtime::new().expect("a runtime");
    let (files, bytes) = runtime.block_on(async {
        let client = hdfs_native::ClientBuilder::new()
            .with_url("hdfs://ns1")
            .with_config_dir(conf)
            .build()
            .expect("a client");
        let listing = client.list_status_iter(&format!("{job}/shared"), false);
        let files = listing.into_stream().count().await;
        let metadata = format!("{job}/chk-7/_metadata");
        let reader = client.read(&metadata).await.expect("a file");
        let bytes = reader
            .read_range(0, reader.file_length())
            .await
            .expect("its bytes");
        (files, bytes.len())
    });
    println!("{files} files, {bytes} bytes of metadata");
}

fn timed(command: &mut Command) -> Duration {
    let start = Instant::now();
    let status = command.stdout(Stdio::null()).status().expect("it runs");
    assert!(status.success(), "{status}");
    start.elapsed()
}

fn pairs(fctl: &mut Command, plain: &mut Command) {
    let [mut own, mut other] = [const { Vec::new() }; 2];
    for round in 0..ROUNDS {
        if round % 2 == 0 {
            own.push(timed(fctl));
            other.push(timed(plain));
        } else {
            other.push(timed(plain));
            own.push(timed(fctl));
        }
    }
    let (own, other) = (median(own), median(other));
    println!(
        "fctl {:.0} ms, plain listing and metadata {:.0} ms: fctl takes {:.2} times as long",
        own.as_secs_f64() * 1e3,
        other.as_secs_f64() * 1e3,
        own.as_secs_f64() / other.as_secs_f64()
    );
}

fn median(mut times: Vec<Duration>) -> Duration {
    times.sort();
    times[times.len() / 2]
}
