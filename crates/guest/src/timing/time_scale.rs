//! Scales the tests' times, which are written for the paper's election timeouts, to those of the server under
//! test.

use super::unsupported_timeout::{SUPPORTED_TIMEOUTS, UnsupportedTimeout};
use wavetank_raft::{Options, TimerRange};
use wavetank_sim::{Action, NetworkLinkOptions, SimOptions};

/// The election timeouts of the paper (§5.2).
const PAPER: TimerRange = TimerRange { min_us: 150_000, max_us: 300_000 };

/// The range of election timeouts of the server under test, to which all times are scaled.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct GuestTimeScale {
    pub shortest_us: u64,
    /// The longest election timeout. It is at least twice the shortest, so that built-in servers can use the
    /// same range.
    pub longest_us: u64,
    /// How long the server really waits after a heartbeat, as far as that is known.
    pub follower_timeout: TimerRange,
    /// Whether the server polls a deadline or counts ticks, instead of setting the `election` timer.
    pub polls: bool,
    /// The server's real timeout, if it lies beyond this scale.
    pub unsupported: Option<UnsupportedTimeout>,
}

impl GuestTimeScale {
    pub const PAPER: GuestTimeScale = GuestTimeScale {
        shortest_us: PAPER.min_us,
        longest_us: PAPER.max_us,
        follower_timeout: PAPER,
        polls: false,
        unsupported: None,
    };

    /// Returns the nearest scale that the tests support.
    pub fn new(election: TimerRange, polls: bool) -> GuestTimeScale {
        let shortest_us = election.min_us.clamp(SUPPORTED_TIMEOUTS.min_us, SUPPORTED_TIMEOUTS.max_us / 2);
        GuestTimeScale {
            shortest_us,
            longest_us: election.max_us.clamp(2 * shortest_us, SUPPORTED_TIMEOUTS.max_us),
            follower_timeout: election,
            polls,
            unsupported: None,
        }
    }

    /// The width of the range from which the server draws its election timeouts.
    pub fn spread_us(self) -> u64 {
        self.follower_timeout.max_us.saturating_sub(self.follower_timeout.min_us)
    }

    /// Scales a time that has to stay well below every election timeout, such as a latency.
    pub fn scale_short(self, us: u64) -> u64 {
        (us * self.shortest_us).div_ceil(PAPER.min_us)
    }

    /// Scales a time that has to be long enough for elections.
    pub fn scale_long(self, us: u64) -> u64 {
        us * self.longest_us / PAPER.max_us
    }

    fn short_range(self, range: TimerRange) -> TimerRange {
        TimerRange { min_us: self.scale_short(range.min_us), max_us: self.scale_short(range.max_us) }
    }

    pub fn scale_link(self, link: NetworkLinkOptions) -> NetworkLinkOptions {
        NetworkLinkOptions { latency: self.short_range(link.latency), ..link }
    }

    /// Scales the latencies and timeouts in an action.
    pub fn scale_action(self, action: Action) -> Action {
        match action {
            Action::SetLink { from, to, link } => Action::SetLink { from, to, link: self.scale_link(link) },
            Action::SetOptions { options } => {
                Action::SetOptions { options: self.scale_options(*options).into() }
            }
            action => action,
        }
    }

    pub fn scale_options(self, options: SimOptions) -> SimOptions {
        SimOptions {
            raft: Options {
                election: TimerRange { min_us: self.shortest_us, max_us: self.longest_us },
                heartbeat_us: self.scale_short(options.raft.heartbeat_us),
                ..options.raft
            },
            link: self.scale_link(options.link),
            fsync: self.short_range(options.fsync),
            client_timeout_us: self.scale_long(options.client_timeout_us),
            ..options
        }
    }
}
