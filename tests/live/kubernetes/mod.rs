//! Clusters with Kubernetes high availability, on a real etcd and a real API server.
//!
//! `tests/run kubernetes` runs all of these tests. CI skips those whose name starts with `every_`.

mod access;
mod api_server;
mod cluster;
mod damage;
mod gateway;
mod kustomize;
mod layouts;
mod many_jobs;
mod next_leader;
mod operator;
mod operator_pods;
mod pair;
mod permissions;
mod pod_proxy;
mod recorded;
mod switchover;
mod switchover_faults;
mod upgrade;
