//! Builds the clusters with which scenarios begin, scaled to the tested server's election timeout.

use crate::host::Examinee;
use crate::raft::{ServerSet, TimerRange};
use crate::recovery::SECOND_US;
use crate::sim::notation::{self, Shorthand};
use crate::sim::{Link, Options, Setup};
use crate::trial::{Trial, empty};

pub fn state(shorthand: &str) -> Vec<Shorthand> {
    notation::parse(shorthand).expect("the scenes' states are valid")
}

pub fn mixed(examinee: Examinee, seed: u64, start: &[Shorthand], seats: ServerSet) -> Trial {
    let options = examinee.timing.options(Options::default());
    Trial::new(examinee, &Setup { options, ..Setup::new(start.len() as u8, seed) }, start, seats, false)
}

pub fn guests(examinee: Examinee, servers: u8, seed: u64, link: Link) -> Trial {
    let options = examinee.timing.options(Options { link, ..Options::default() });
    let setup = Setup { options, ..Setup::new(servers, seed) };
    Trial::new(examinee, &setup, &empty(servers), ServerSet::first(servers), false)
}

/// Starts a cluster in which only S1, the server under test, can time out.
pub fn sole_candidate(examinee: Examinee, seed: u64, start: &[Shorthand]) -> Trial {
    let election = TimerRange { min_us: 600 * SECOND_US, max_us: 600 * SECOND_US };
    let options = Options { election, ..examinee.timing.options(Options::default()) };
    let setup = Setup { options, ..Setup::new(start.len() as u8, seed) };
    Trial::new(examinee, &setup, start, ServerSet::first(1), false)
}
