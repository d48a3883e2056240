//! Docker Compose must pull an image that a service can also build, as MA040 says. No Docker runs
//! here, so a small server imitates its API.

use crate::compose::programs;
use std::fs;
use std::io::{BufRead as _, BufReader, Write as _};
use std::net::{TcpListener, TcpStream};
use std::path::Path;
use std::process::Command;
use std::sync::{Arc, Mutex};

const PULL: &str = "/images/create";
const BUILD: &str = "/build";

/// Answers one request, and adds its first line to `requests`. Each pull succeeds.
fn answer(mut stream: &TcpStream, requests: &Mutex<String>) {
    let lines = BufReader::new(stream).lines().map_while(Result::ok);
    let head: Vec<String> = lines.take_while(|line| !line.is_empty()).collect();
    let Some(request) = head.first() else { return };
    let mut requests = requests.lock().expect("a lock");
    requests.push_str(request);

    let (status, body) = if request.contains("/images/") && !requests.contains(PULL) {
        (404, r#"{"message": "no such image"}"#)
    } else if request.contains("/containers/json") {
        (200, "[]")
    } else if request.starts_with("HEAD") {
        (200, "")
    } else if request.starts_with("GET") || request.contains(PULL) {
        (200, r#"{"Id": "sha256:1", "ApiVersion": "1.44"}"#)
    } else {
        (500, r#"{"message": "the test ends here"}"#)
    };

    let length = body.len();
    let headers = format!("Api-Version: 1.44\r\nConnection: close\r\nContent-Length: {length}");
    let response = format!("HTTP/1.1 {status} X\r\n{headers}\r\n\r\n{body}");
    // Docker Compose can close a connection that it no longer needs.
    stream.write_all(response.as_bytes()).ok();
}

/// The first lines of the requests that `docker compose up` sends.
fn requests_of_up(program: &Path, flags: &[&str]) -> String {
    let directory = crate::scratch();
    let text = "services: {a: {image: 'flink:1.20.1', build: ., network_mode: none}}";
    for (name, text) in [("compose.yaml", text), ("Dockerfile", "FROM flink:1.20.1")] {
        fs::write(directory.path().join(name), text).expect("a file");
    }

    let listener = TcpListener::bind("127.0.0.1:0").expect("a port");
    let address = listener.local_addr().expect("an address");
    let requests = Arc::new(Mutex::new(String::new()));
    let shared = Arc::clone(&requests);
    std::thread::spawn(move || {
        for stream in listener.incoming().flatten() {
            let shared = Arc::clone(&shared);
            std::thread::spawn(move || answer(&stream, &shared));
        }
    });

    Command::new(program)
        .env_clear()
        .env("HOME", directory.path())
        .env("DOCKER_BUILDKIT", "0")
        .env("DOCKER_HOST", format!("tcp://{address}"))
        .args(["-p", "test", "up", "--detach"])
        .args(flags)
        .current_dir(directory.path())
        .output()
        .expect("Docker Compose runs");
    requests.lock().expect("a lock").clone()
}

#[test]
#[ignore = "needs Docker Compose: tests/run oracle"]
fn docker_compose_only_builds_a_published_image_on_request() {
    for program in programs() {
        let plain = requests_of_up(&program, &[]);
        assert!(plain.contains(PULL) && !plain.contains(BUILD), "{plain}");

        let asked = requests_of_up(&program, &["--build"]);
        assert!(asked.contains(BUILD), "{asked}");
    }
}
