//! The number of requests does not grow with the number of jobs.

use super::api_server::ApiServer;
use super::recorded;
use crate::fctl::run_with;

#[test]
#[ignore = "needs a Kubernetes API server: tests/run kubernetes"]
fn a_hundred_jobs_take_at_most_three_requests() {
    let api = ApiServer::start();
    api.create(&recorded::with_jobs(100));
    let reader = api.account("reader", &[("get,list", "configmaps")]);

    // No JobManager is behind the recorded address.
    let args = [
        "leader",
        "status",
        "--no-rest",
        "--timeout",
        "30s",
        "--format",
        "json",
    ];
    let report = run_with(&args, &[("KUBECONFIG", &reader.kubeconfig)])
        .exits(0)
        .json();

    assert_eq!(report["data"]["jobs"].as_array().map(Vec::len), Some(100));
    let requests = api.requests_of(&reader);
    assert!((1..=3).contains(&requests.len()), "{requests:#?}");
}
