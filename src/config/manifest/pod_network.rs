//! The network of a pod, and how the pod looks up names.

use crate::config::yaml::document::Part;

pub(super) fn uses_host_network(pod: Part<'_>) -> bool {
    pod.get("hostNetwork").and_then(Part::text) == Some("true")
}

/// True if the kubelet gives the pod only the name servers of its node (`GetPodDNS`).
pub(super) fn uses_dns_of_node(pod: Part<'_>) -> bool {
    if pod.get("dnsConfig").is_some() || pod.get("hostAliases").is_some() {
        return false;
    }

    match pod.get("dnsPolicy").and_then(Part::text) {
        None | Some("ClusterFirst") => uses_host_network(pod),
        Some(policy) => policy == "Default",
    }
}
