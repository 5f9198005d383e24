//! The protocol, on one node and in small clusters.

mod election_extensions;
mod figure2;
mod follower_reads;
mod heartbeats;
mod leadership_transfer;
mod membership;
mod paper;
mod pipelining;
mod quorum_tables;
mod reads;
mod regressions;
mod regressions_cluster;
mod regressions_log;
mod regressions_membership;
mod snapshots;
