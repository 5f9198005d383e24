//! Builds the clusters with which scenarios begin, scaled to the tested server's election timeout.

use crate::cluster::protocol_host::GuestUnderTest;
use crate::cluster::test_cluster_run::{GuestTestRun, empty_followers};
use crate::stage_tests::liveness::SECOND_US;
use wavetank_raft::{ServerSet, TimerRange};
use wavetank_sim::notation::{self, ServerShorthand};
use wavetank_sim::{NetworkLinkOptions, Setup, SimOptions};

pub fn parse_state(shorthand: &str) -> Vec<ServerShorthand> {
    notation::parse(shorthand).expect("the scenes' states are valid")
}

pub fn mixed_cluster(
    examinee: GuestUnderTest,
    seed: u64,
    start: &[ServerShorthand],
    guest_ids: ServerSet,
) -> GuestTestRun {
    let options = examinee.timing.scale_options(SimOptions::default());
    GuestTestRun::new(
        examinee,
        &Setup { options, ..Setup::new(start.len() as u8, seed) },
        start,
        guest_ids,
        false,
    )
}

pub fn guest_cluster(
    examinee: GuestUnderTest,
    servers: u8,
    seed: u64,
    link: NetworkLinkOptions,
) -> GuestTestRun {
    let options = examinee.timing.scale_options(SimOptions { link, ..SimOptions::default() });
    let setup = Setup { options, ..Setup::new(servers, seed) };
    GuestTestRun::new(examinee, &setup, &empty_followers(servers), ServerSet::first(servers), false)
}

/// Starts a cluster in which only S1, the server under test, can time out.
pub fn sole_candidate(examinee: GuestUnderTest, seed: u64, start: &[ServerShorthand]) -> GuestTestRun {
    let election = TimerRange { min_us: 600 * SECOND_US, max_us: 600 * SECOND_US };
    let mut options = examinee.timing.scale_options(SimOptions::default());
    options.raft.election = election;
    let setup = Setup { options, ..Setup::new(start.len() as u8, seed) };
    GuestTestRun::new(examinee, &setup, start, ServerSet::first(1), false)
}
