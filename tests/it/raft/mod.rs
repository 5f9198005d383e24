//! The protocol, on one node and in small clusters.

mod dissertation;
mod figure2;
mod follower_reads;
mod heartbeats;
mod membership;
mod paper;
mod pipelining;
mod reads;
mod regressions;
mod regressions_cluster;
mod regressions_log;
mod regressions_membership;
mod snapshots;
mod tables;
mod transfer;
