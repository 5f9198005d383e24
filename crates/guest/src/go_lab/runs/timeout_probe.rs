//! Measures a Go solution's election timeout, to which all times of its tests are scaled.
//!
//! `crate::timing::timeout_probe` reads a timeout off a server's timers. A Go solution shows none, so this watches it
//! while time passes.

use crate::go_lab::protocol::kit_protocol::{GoKitConnection, GoKitInput, GoKitRunSettings};
use crate::stage_tests::liveness::SECOND_US;
use crate::timing::time_scale::GuestTimeScale;
use wavetank_raft::{ServerId, TimerRange};

/// Measuring ends after this many elections, or at `PROBE_US`.
const ELECTIONS: usize = 16;
const PROBE_US: u64 = 40 * SECOND_US;
const PROBE_STEP_US: u64 = 20_000;

/// Measures the election timeout, from how often an isolated server starts an election.
pub fn measure_timing(kit: &mut GoKitConnection) -> GuestTimeScale {
    let (mut rises, mut requests) = (Vec::new(), Vec::new());
    let (mut term, mut lost, mut input) = (None, Vec::new(), GoKitInput::Start);
    // Errors are ignored here: the first fault run meets them too, and reports them.
    let server = ServerId::new(1)
        .filter(|_| kit.begin_run(&GoKitRunSettings { servers: 3, ..GoKitRunSettings::default() }).is_ok());
    for now_us in (0..PROBE_US).step_by(PROBE_STEP_US as usize) {
        let Some(Ok(answer)) = server.map(|server| kit.step(server, input, now_us, &lost)) else { break };
        let now = answer.state.map(|state| state.term).or(term);
        rises.extend((term.is_some() && now > term).then_some(now_us));
        requests.extend(answer.sent.first().map(|_| now_us));
        (term, lost, input) = (now, answer.sent.iter().map(|message| message.id).collect(), GoKitInput::Wake);
        if rises.len() > ELECTIONS {
            break;
        }
    }

    // With PreVote, an isolated server's term never rises, so use the times of its requests.
    let times = if rises.len() > 1 { rises } else { requests };
    let mut gaps: Vec<u64> = times.windows(2).map(|pair| pair[1] - pair[0]).collect();
    gaps.sort_unstable();
    let (Some(shortest), Some(longest)) = (gaps.first(), gaps.get(gaps.len() * 3 / 4)) else {
        return GuestTimeScale::PAPER;
    };

    // A candidate may retry sooner than a follower times out.
    let max_us = times[0].max(*longest);
    GuestTimeScale::new(TimerRange { min_us: GuestTimeScale::PAPER.shortest_us.max(*shortest), max_us }, true)
}
