//! Servers that lie: fctl ends in time, in little memory, and says which server it was and what is wrong with it.

use crate::fake::{Member, Out, Rest, Server, Tree};
use crate::support::{Fctl, Run, fctl};
use std::io::{Read as _, Result, Write as _};
use std::net::TcpStream;
use std::time::{Duration, Instant};

/// Longer than any command here takes, on a busy machine too.
const SOON: Duration = Duration::from_secs(50);
/// The most memory, in MiB. A healthy cluster takes 20 to 30, one that is as large as fctl reads 500.
const LITTLE: usize = 640;

/// Runs it within the bounds.
fn bounded(what: &str, fctl: Fctl) -> Run {
    let start = Instant::now();
    let (run, peak) = fctl.measured();
    let took = start.elapsed();
    assert!(
        took < SOON && peak < LITTLE,
        "{what}: {took:?}, {peak} MiB, {run:#?}"
    );
    run
}

/// `fctl leader status`, with a second for each step.
fn status(quorum: &str) -> Fctl {
    within("1s", quorum)
}

fn within(step: &str, quorum: &str) -> Fctl {
    fctl([
        "leader",
        "status",
        "--timeout",
        step,
        "--cluster-id",
        "/orders",
        "--quorum",
        quorum,
    ])
}

/// What a server can do instead of answering.
type Trick = fn(&mut TcpStream) -> Result<()>;

const TRICKS: [(&str, Trick); 5] = [
    ("garbage", |out| {
        out.write_all(&[0x9b, 0x1b, 0xff, 0, 7].repeat(999))
    }),
    ("another protocol", |out| {
        out.write_all(b"HTTP/1.1 400 Bad Request\r\n\r\n")
    }),
    ("data without end", |out| {
        loop {
            out.write_all(&[b'x'; 1 << 16])?;
        }
    }),
    ("a byte a second", |out| {
        loop {
            out.write_all(b"1")?;
            std::thread::sleep(Duration::from_secs(1));
        }
    }),
    // 2147483647 bytes follow, or so it says.
    ("a huge length", |out| {
        out.write_all(&i32::MAX.to_be_bytes())?;
        loop {
            out.write_all(&[0; 1 << 16])?;
        }
    }),
];

/// Reads a little, so that the question is not refused, and then plays a trick.
fn playing(trick: Trick) -> Server {
    Server::start(move |mut stream| {
        let _ = stream.read(&mut [0; 4096]);
        // The client leaves when it has seen enough.
        let _ = trick(&mut stream);
    })
}

#[test]
fn a_port_that_is_no_zookeeper() {
    for (what, trick) in TRICKS {
        let server = playing(trick);
        let run = bounded(what, status(&server.address())).exits(3);
        assert!(run.stderr.contains(&server.address()), "{what}: {run:#?}");
    }
}

#[test]
fn a_member_that_goes_mad_in_the_middle() {
    for version in ["3.4.14", "3.9.3"] {
        for (what, trick) in TRICKS {
            let member = Member::serving(Tree::recorded("2.3")).version(version);
            let member = member.telling(move |kind, frame, out| match kind {
                // The session is opened, and a ping is answered.
                -10 | 11 => out.write_all(&frame),
                _ => trick(out),
            });
            let member = member.start();
            let run = bounded(what, status(&member.address())).exits(3);
            assert!(
                run.stderr.contains("cannot read /flink/orders"),
                "{what}: {run:#?}"
            );
        }
    }
}

/// An answer with the number of an honest one, and another body.
fn instead(frame: &[u8], body: &Out) -> Vec<u8> {
    let number = i32::from_be_bytes(frame[4..8].try_into().expect("four bytes"));
    Out::default()
        .int(number)
        .long(1)
        .int(0)
        .raw(&body.0)
        .frame()
}

/// What a member says of the data of every znode: so many bytes.
fn data(length: usize) -> Out {
    Out::default().bytes(&vec![b'x'; length]).raw(&[0; 68])
}

#[test]
fn more_children_than_there_are() {
    let announced = Out::default().int(i32::MAX);
    // Of `multiRead` the first part.
    let part = Out::default().int(8).flag(false).int(0).int(i32::MAX);
    for (version, wanted, body) in [("3.4.14", 8, announced), ("3.9.3", 22, part)] {
        let member = Member::serving(Tree::recorded("2.3")).version(version);
        let member = member.telling(move |kind, frame, out| match kind {
            _ if kind == wanted => out.write_all(&instead(&frame, &body)),
            _ => out.write_all(&frame),
        });
        let member = member.start();
        let run = bounded(version, status(&member.address())).exits(3);
        assert!(run.stderr.contains("insufficient buf"), "{run:#?}");
    }
}

#[test]
fn data_without_a_stat() {
    let member = Member::serving(Tree::recorded("2.3")).version("3.4.14");
    let member = member.telling(|kind, frame, out| match kind {
        4 => out.write_all(&instead(&frame, &Out::default().int(0))),
        _ => out.write_all(&frame),
    });
    let member = member.start();
    let run = bounded("short", status(&member.address())).exits(3);
    assert!(run.stderr.contains("insufficient buf"), "{run:#?}");
}

#[test]
fn a_tree_without_end() {
    let names = |count: usize| -> Vec<String> { (0..count).map(|n| format!("{n:x}")).collect() };
    for (children, length, words) in [
        (1_100_000, 0, "more than 1000000 znodes"),
        (300, 1_000_000, "more than 256 MiB"),
    ] {
        let names = Out::default().texts(&names(children));
        let data = data(length);
        let member = Member::serving(Tree::recorded("2.3")).version("3.4.14");
        let member = member.telling(move |kind, frame, out| match kind {
            4 => out.write_all(&instead(&frame, &data)),
            8 => out.write_all(&instead(&frame, &names)),
            _ => out.write_all(&frame),
        });
        let member = member.start();
        let run = bounded(words, status(&member.address())).exits(3);
        assert!(run.stderr.contains(words), "{run:#?}");
        assert!(run.stderr.contains("cannot read /flink/orders"), "{run:#?}");
    }
}

#[test]
fn a_hundred_thousand_znodes() {
    let mut tree = Tree::recorded("2.3");
    for number in 0..100_000 {
        tree.put(&format!("/flink/orders/jobs/job-{number}"), b"", 0);
    }
    let member = Member::serving(tree).start();
    let run = bounded("many", within("30s", &member.address()));
    assert!(run.stdout.contains("LEADER"), "{run:#?}");
}

/// A cluster whose leader publishes this REST server.
fn published(address: &str) -> Member {
    let tree = Tree::recorded("2.3");
    let url = tree.live.rest.clone().expect("a REST API").url;
    Member::serving(tree.with(&url, &format!("http://{address}"))).start()
}

#[test]
fn a_leader_that_does_not_speak_http() {
    for (what, trick) in TRICKS {
        let server = playing(trick);
        let run = bounded(what, status(&published(&server.address()).address())).exits(1);
        assert!(run.stdout.contains(&server.address()), "{what}: {run:#?}");
    }
}

#[test]
fn rest_answers_that_no_flink_gives() {
    let elsewhere = Rest::answering(|_| (200, "{}".to_owned()));
    let redirect = format!(
        "HTTP/1.1 302 -\r\nlocation: http://{}/\r\n\r\n",
        elsewhere.address()
    );
    let endless = "HTTP/1.1 200 -\r\n\r\n[".to_owned();
    for (what, head, rest, words) in [
        ("redirect", redirect, "", "HTTP 302"),
        (
            "endless",
            endless,
            "[[[[[[[[[[[[[[[[[[[[",
            "larger than 16 MiB",
        ),
    ] {
        let server = Server::start(move |mut stream| {
            let _ = stream.read(&mut [0; 4096]);
            let _ = stream.write_all(head.as_bytes());
            while !rest.is_empty() && stream.write_all(rest.repeat(4096).as_bytes()).is_ok() {}
        });
        let run = bounded(what, status(&published(&server.address()).address())).exits(1);
        assert!(run.stdout.contains(words), "{what}: {run:#?}");
    }
    assert_eq!(elsewhere.asked(), Vec::<String>::new());
    for (what, body, words) in [
        ("deep", "[".repeat(100_000), "recursion limit exceeded"),
        (
            "wide",
            format!("[0{}]", ",0".repeat(8_000_000)),
            "more than 1000000 JSON values",
        ),
        ("text", "<html>".to_owned(), "not JSON"),
    ] {
        let rest = Rest::answering(move |_| (200, body.clone()));
        let run = bounded(what, status(&published(&rest.address()).address())).exits(1);
        assert!(run.stdout.contains(words), "{what}: {run:#?}");
        assert!(run.stdout.contains(&rest.address()), "{what}: {run:#?}");
    }
}

#[test]
fn a_port_that_is_no_namenode() {
    let dir = tempfile::tempdir().expect("a directory");
    let conf = dir.path().join("flink-conf.yaml");
    for (what, trick) in TRICKS {
        let server = playing(trick);
        let address = server.address();
        let text = format!("high-availability.storageDir: hdfs://{address}/flink\n");
        std::fs::write(&conf, text).expect("a file");
        let conf = conf.to_str().expect("UTF-8");
        let list = fctl([
            "recovery",
            "list",
            "--only",
            "storage",
            "--timeout",
            "1s",
            "--conf",
            conf,
        ]);
        // The client for HDFS makes room for up to 4 GiB that a NameNode announces, and fills it until the deadline.
        let run = list.run().exits(3);
        assert!(run.stderr.contains(&address), "{what}: {run:#?}");
    }
}

#[test]
fn a_namenode_port_that_closes_the_connection() {
    let dir = tempfile::tempdir().expect("a directory");
    let server = playing(|stream| {
        // If unread bytes were left, the client would get a reset instead of an end.
        stream.shutdown(std::net::Shutdown::Write)?;
        std::io::copy(stream, &mut std::io::sink()).map(drop)
    });
    let address = server.address();
    let conf = dir.path().join("flink-conf.yaml");
    let text = format!("high-availability.storageDir: hdfs://{address}/flink\n");
    std::fs::write(&conf, text).expect("a file");

    let conf = conf.to_str().expect("UTF-8");
    let list = fctl(["recovery", "list", "--only", "storage", "--conf", conf]);
    let run = list.run().exits(3);

    let cause = format!("{address}: the server closed the connection");
    assert!(run.stderr.contains(&cause), "{run:#?}");
}

#[test]
fn a_quorum_of_ten_thousand_members() {
    let dir = tempfile::tempdir().expect("a directory");
    let conf = dir.path().join("flink-conf.yaml");
    let conf = conf.to_str().expect("UTF-8");
    let names =
        |name: &dyn Fn(usize) -> String| (0..10_000).map(name).collect::<Vec<_>>().join(",");
    for (what, quorum, code) in [
        ("one host", names(&|_| "zk1:2181".to_owned()), 1),
        ("no ports", names(&|number| format!("zk{number}:x")), 1),
        (
            "many",
            names(&|number| format!("zk{number}.example.net:2181")),
            0,
        ),
    ] {
        let text = format!(
            "high-availability: zookeeper\nhigh-availability.storageDir: hdfs://nn/flink\n\
             high-availability.zookeeper.quorum: {quorum}\n"
        );
        std::fs::write(conf, text).expect("a file");
        bounded(what, fctl(["validate", conf])).exits(code);
    }
    // Nobody is asked.
    let live = fctl([
        "leader",
        "status",
        "--cluster-id",
        "/orders",
        "--conf",
        conf,
    ]);
    let run = bounded("asked", live).exits(2);
    assert!(
        run.stderr.contains("names 10000 ZooKeeper servers"),
        "{run:#?}"
    );
}
