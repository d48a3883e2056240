//! Times fctl and another program in alternating runs.

use std::process::{Command, Stdio};
use std::time::{Duration, Instant};

const ROUNDS: usize = 30;

/// Pairs of runs, fctl and another, the order changed each round; prints medians and their ratio for each pair.
pub(crate) fn report(own: &mut Command, others: &mut [(&str, Command)]) {
    let timed = |command: &mut Command| {
        let start = Instant::now();
        let status = command.stdout(Stdio::null()).status().expect("it runs");
        assert!(status.success(), "a run failed");
        start.elapsed()
    };
    for (name, other) in others {
        let [mut fctl, mut peer] = [const { Vec::new() }; 2];
        for round in 0..ROUNDS {
            if round % 2 == 0 {
                fctl.push(timed(own));
                peer.push(timed(other));
            } else {
                peer.push(timed(other));
                fctl.push(timed(own));
            }
        }
        let (fctl, peer) = (ms(median(fctl)), ms(median(peer)));
        println!(
            "fctl {fctl:.2} ms, {name} {peer:.2} ms: fctl takes {:.2} times as long",
            fctl / peer
        );
    }
}

fn median(mut times: Vec<Duration>) -> Duration {
    times.sort();
    times[times.len() / 2]
}

fn ms(time: Duration) -> f64 {
    time.as_secs_f64() * 1000.0
}
