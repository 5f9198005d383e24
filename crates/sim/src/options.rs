//! The simulation's options: their defaults, their validation, and the table by which they are set by name.

pub mod durations;
pub mod number_parsing_and_formatting;
pub mod presets;
mod stored;
mod text_conversion;

pub use text_conversion::short;

use super::initial_disk::Bootstrap;
use super::range_checks::{DisplayUnit, SPAN_US_MAX, check_range};
use super::rng::DistributionShape;
use serde::{Deserialize, Serialize};
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_raft::{Backtracking, ReadMode, TimerRange};

/// The shortest election timeout that can be set, in microseconds. Recordings may have shorter ones.
pub const ELECTION_US_LEAST: u64 = 1000;

/// How many clients may be busy at once, for the warning about sessions.
const CLIENTS: u32 = 2;

/// Timings, network, disk, clients, and variants of the protocol. Times are in microseconds.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct SimOptions {
    /// The settings of every server.
    pub raft: wavetank_raft::Options,
    /// The default settings of network links.
    pub link: NetworkLinkOptions,
    /// How long a write to the disk takes.
    pub fsync: TimerRange,
    /// How long a client waits for an answer before it asks again, elsewhere.
    pub client_timeout_us: u64,
    /// A client gives up after this many times `client_timeout_us`. The outcome is then unknown, unless every
    /// attempt was refused. Refusals come before the timeout, so there may be more attempts than this.
    pub client_attempts: u32,
    /// How often the background client sends a `put`; 0: there is none.
    pub workload_every_us: u64,
    /// Whether clients open sessions, so that no command is applied twice (D6.3).
    pub sessions: bool,
    /// After how many entries without a command of its client a session ends (D6.3); 0: never.
    pub session_life: u32,
    /// The default mode for serving reads (D6.4).
    pub reads: ReadMode,
    /// What the logs begin with. It has no effect on a run that has begun, or that begins in a given state.
    pub bootstrap: Bootstrap,
    /// Whether the run is restricted to Figure 2 of the paper, with one entry in an AppendEntries: see
    /// [`SimOptions::paper`].
    pub paper: bool,
}

pub(super) fn is_off<T: Default + PartialEq>(value: &T) -> bool {
    *value == T::default()
}

/// Latency, loss and duplication for one direction of a link.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(default, rename_all = "camelCase", deny_unknown_fields)]
pub struct NetworkLinkOptions {
    /// The range of latencies. Messages with different latencies can be reordered.
    pub latency: TimerRange,
    /// The distribution of latencies within their range.
    pub shape: DistributionShape,
    /// How many messages in a million are lost.
    pub loss_ppm: u32,
    /// How many messages in a million arrive twice.
    pub duplicate_ppm: u32,
}

/// Creates a range from milliseconds.
pub(super) const fn ms(min: u64, max: u64) -> TimerRange {
    TimerRange { min_us: min * 1000, max_us: max * 1000 }
}

impl Default for NetworkLinkOptions {
    fn default() -> NetworkLinkOptions {
        NetworkLinkOptions {
            latency: ms(10, 15),
            shape: DistributionShape::Uniform,
            loss_ppm: 0,
            duplicate_ppm: 0,
        }
    }
}

impl Default for SimOptions {
    /// The paper's election timeouts (§5.2), with the network of RaftScope.
    fn default() -> SimOptions {
        SimOptions {
            raft: wavetank_raft::Options::default(),
            link: NetworkLinkOptions::default(),
            fsync: TimerRange { min_us: 500, max_us: 1500 },
            client_timeout_us: 600_000,
            client_attempts: 10,
            workload_every_us: 0,
            sessions: false,
            session_life: 0,
            reads: ReadMode::Log,
            bootstrap: Bootstrap::Empty,
            paper: false,
        }
    }
}

impl SimOptions {
    /// RaftScope's timings: election timeout 100 to 200 ms, heartbeat 50, latency 10 to 15.
    #[must_use]
    pub fn raftscope() -> SimOptions {
        SimOptions {
            raft: wavetank_raft::Options { election: ms(100, 200), ..wavetank_raft::Options::default() },
            ..SimOptions::default()
        }
    }

    /// Returns options for exactly Figure 2 of the paper, with one entry per AppendEntries, so that traces
    /// can be compared with published specifications. Actions that need more are refused
    /// ([`crate::ActionRefusal::BeyondPaper`]).
    #[must_use]
    pub fn paper() -> SimOptions {
        SimOptions::default().restricted_to_paper()
    }

    /// The same timings, network, disks and clients, with [`SimOptions::paper`]'s protocol.
    #[must_use]
    pub fn restricted_to_paper(self) -> SimOptions {
        // Sending while writing is an extension (D10.2.1). In the paper, a leader's entries are durable before it
        // sends them.
        let raft = wavetank_raft::Options {
            max_entries: 1,
            write_before_send: true,
            ..wavetank_raft::Options::default()
        };
        SimOptions { raft, paper: true, ..SimOptions::default() }.with_timings_of(&self)
    }

    /// Returns these protocol options with the timers, network, disks and clients of `timings`.
    pub(super) fn with_timings_of(&self, timings: &SimOptions) -> SimOptions {
        let wavetank_raft::Options { election, heartbeat_us, .. } = timings.raft;
        let SimOptions { link, fsync, client_timeout_us, client_attempts, workload_every_us, .. } = *timings;
        let raft = wavetank_raft::Options { election, heartbeat_us, ..self.raft };
        SimOptions {
            raft,
            link,
            fsync,
            client_timeout_us,
            client_attempts,
            workload_every_us,
            ..self.clone()
        }
    }

    /// Validates the options.
    ///
    /// # Errors
    /// If a range is reversed or a value is out of bounds, such as a zero duration that would stop time.
    pub fn check(&self) -> Result<(), LocalizedText> {
        self.check_with_election_of(1)
    }

    /// A stricter [`SimOptions::check`] for newly entered options. Election timeouts under a millisecond are
    /// useless and can block the page, but old recordings that have them must still open.
    ///
    /// # Errors
    /// As [`SimOptions::check`], and for an election timeout under a millisecond.
    pub fn check_new(&self) -> Result<(), LocalizedText> {
        self.check_with_election_of(ELECTION_US_LEAST)
    }

    fn check_with_election_of(&self, election_us_least: u64) -> Result<(), LocalizedText> {
        let ranges = [
            ("election", self.raft.election, election_us_least),
            ("latency", self.link.latency, 0),
            ("fsync", self.fsync, 0),
        ];
        ranges.into_iter().try_for_each(|(name, range, least)| check_range(name, range, least))?;

        let numbers = [
            ("heartbeat", self.raft.heartbeat_us, 100, SPAN_US_MAX, DisplayUnit::Time),
            ("clientTimeout", self.client_timeout_us, 1000, SPAN_US_MAX, DisplayUnit::Time),
            ("clientAttempts", u64::from(self.client_attempts), 1, 1_000_000, DisplayUnit::Count),
            ("maxEntries", u64::from(self.raft.max_entries), 1, 100_000, DisplayUnit::Count),
            ("loss", u64::from(self.link.loss_ppm), 0, 1_000_000, DisplayUnit::Share),
            ("duplicate", u64::from(self.link.duplicate_ppm), 0, 1_000_000, DisplayUnit::Share),
            ("window", u64::from(self.raft.window), 0, 1_000_000, DisplayUnit::Count),
            ("driftPpm", u64::from(self.raft.drift_ppm), 0, 900_000, DisplayUnit::Share),
            ("catchUpRounds", u64::from(self.raft.catch_up_rounds), 0, 1000, DisplayUnit::Count),
            ("snapshotEvery", u64::from(self.raft.snapshot_every), 0, 1_000_000_000, DisplayUnit::Count),
            ("snapshotChunk", u64::from(self.raft.snapshot_chunk), 0, 1_000_000_000, DisplayUnit::Count),
            ("sessionLife", u64::from(self.session_life), 0, 1_000_000_000, DisplayUnit::Count),
        ];
        for (name, value, least, most, unit) in numbers {
            if !(least..=most).contains(&value) {
                let [value, least, most] = [value, least, most].map(|amount| unit.format(amount));
                return Err(say!("cannot-out-of-range", name, value, least, most));
            }
        }

        if self.paper && *self != self.clone().restricted_to_paper() {
            return Err(say!("cannot-more-than-paper"));
        }
        if self.workload_every_us != 0 && !(100..=SPAN_US_MAX).contains(&self.workload_every_us) {
            let [value, least, most] =
                [self.workload_every_us, 100, SPAN_US_MAX].map(|us| DisplayUnit::Time.format(us));
            return Err(say!("cannot-workload-every", value, least, most));
        }
        Ok(())
    }

    /// Returns the additional warnings that apply if one server's writes take `fsync`.
    #[must_use]
    pub fn warnings_of_disk(&self, fsync: TimerRange) -> Vec<String> {
        let known = self.warnings();
        let own = SimOptions { fsync, ..self.clone() };
        own.warnings().into_iter().filter(|warning| !known.contains(warning)).collect()
    }

    /// Returns a warning for each setting that is valid but likely to work badly, such as a broadcast time
    /// near the election timeout (§5.6).
    #[must_use]
    pub fn warnings(&self) -> Vec<String> {
        let TimerRange { min_us, max_us } = self.raft.election;
        let mut warnings: Vec<LocalizedText> = Vec::new();

        if self.raft.heartbeat_us >= min_us {
            warnings.push(say!("warning-heartbeat"));
        }
        if 2 * self.link.latency.max_us + self.fsync.max_us >= min_us {
            warnings.push(say!("warning-slow-votes"));
        }
        if min_us == max_us {
            warnings.push(say!("warning-equal-timeouts"));
        }

        let (pre_vote, stickiness) = (self.raft.pre_vote, self.raft.stickiness);
        if (pre_vote || stickiness) && !self.raft.check_quorum {
            warnings.push(say!("warning-no-check-quorum", pre_vote, stickiness));
        }
        if self.sessions && (1..2 * CLIENTS).contains(&self.session_life) {
            warnings.push(say!("warning-short-sessions", clients = CLIENTS, least = 2 * CLIENTS));
        }
        if self.raft.lease && !self.raft.stickiness {
            warnings.push(say!("warning-lease-without-stickiness"));
        }
        if self.reads == ReadMode::Lease && !self.raft.lease {
            warnings.push(say!("warning-reads-without-lease"));
        }
        if !self.raft.noop
            && (self.raft.lease || self.reads != ReadMode::Log || self.raft.catch_up_rounds > 0)
        {
            warnings.push(say!("warning-no-noop"));
        }

        if self.link.loss_ppm >= 500_000 {
            warnings.push(say!("warning-loss"));
        }
        // A candidate's request waits for its own write, and a vote for the voter's (D3.8).
        let travels_us = 2 * self.link.latency.max_us;
        if travels_us < min_us && travels_us + 2 * self.fsync.max_us >= min_us {
            warnings.push(say!("warning-slow-disk"));
        }
        let apart_us = self.raft.heartbeat_us + self.link.latency.max_us;
        if self.raft.write_before_send && apart_us < min_us && apart_us + self.fsync.max_us >= min_us {
            warnings.push(say!("warning-heartbeats-wait"));
        }

        warnings.into_iter().map(String::from).collect()
    }
}

/// The type of an option, with an accessor for its field.
#[derive(Clone, Copy, Debug)]
pub enum OptionFieldAccessor {
    /// On or off.
    Flag(fn(&mut SimOptions) -> &mut bool),
    /// A whole number.
    Count(fn(&mut SimOptions) -> &mut u32),
    /// A time, in microseconds.
    Time(fn(&mut SimOptions) -> &mut u64),
    /// A range of times.
    Range(fn(&mut SimOptions) -> &mut TimerRange),
    /// Parts in a million.
    Share(fn(&mut SimOptions) -> &mut u32),
    /// One of several values that have names.
    Choice(fn(&mut SimOptions) -> &mut dyn EnumOption),
}

/// An enum option that can be read and set by the names of its variants.
pub trait EnumOption {
    /// The names of all values.
    fn names(&self) -> Vec<&'static str>;
    /// The name of the current value.
    fn name(&self) -> &'static str;
    /// Sets the value by name, ignoring case. Returns false if the name is unknown.
    fn choose(&mut self, name: &str) -> bool;
}

/// A type whose values have names, the same as in files.
pub trait NamedVariants: Copy + PartialEq + 'static {
    /// All values with their names.
    const ALL: &'static [(&'static str, Self)];
}

impl<T: NamedVariants> EnumOption for T {
    fn names(&self) -> Vec<&'static str> {
        T::ALL.iter().map(|(name, _)| *name).collect()
    }

    fn name(&self) -> &'static str {
        T::ALL.iter().find(|(_, value)| value == self).map_or("", |(name, _)| name)
    }

    fn choose(&mut self, name: &str) -> bool {
        let found = T::ALL.iter().find(|(known, _)| known.eq_ignore_ascii_case(name));
        found.map(|(_, value)| *self = *value).is_some()
    }
}

impl NamedVariants for Backtracking {
    const ALL: &'static [(&'static str, Backtracking)] =
        &[("stepByOne", Backtracking::StepByOne), ("conflictHints", Backtracking::ConflictHints)];
}

impl NamedVariants for Bootstrap {
    const ALL: &'static [(&'static str, Bootstrap)] = &[
        ("empty", Bootstrap::Empty),
        ("configuration", Bootstrap::Configuration),
        ("members", Bootstrap::Members),
    ];
}

impl NamedVariants for DistributionShape {
    const ALL: &'static [(&'static str, DistributionShape)] =
        &[("uniform", DistributionShape::Uniform), ("longTail", DistributionShape::LongTail)];
}

impl NamedVariants for ReadMode {
    const ALL: &'static [(&'static str, ReadMode)] = &[
        ("log", ReadMode::Log),
        ("readIndex", ReadMode::ReadIndex),
        ("lease", ReadMode::Lease),
        ("local", ReadMode::Local),
        ("follower", ReadMode::Follower),
    ];
}

/// Describes an option that can be set by name. Its label and help text are in the message catalogue.
#[derive(Debug)]
pub struct OptionSpec {
    /// The option's name, as in files but without the unit.
    pub name: &'static str,
    /// The section that describes the option: § in the paper, D in the dissertation.
    pub section: &'static str,
    /// The option's type and accessor.
    pub field: OptionFieldAccessor,
}

macro_rules! rows {
    ($($name:literal, $kind:ident $($field:ident).+, $section:literal;)*) => {
        &[$(OptionSpec { name: $name, section: $section, field: OptionFieldAccessor::$kind(|options| &mut options.$($field).+) }),*]
    };
}

/// Every option, in groups that have a name.
pub const GROUPS: [(&str, &[OptionSpec]); 6] = [
    (
        "elections",
        rows! {
            "election", Range raft.election, "§5.2";
            "heartbeat", Time raft.heartbeat_us, "§5.2";
            "noop", Flag raft.noop, "§8";
            "preVote", Flag raft.pre_vote, "D9.6";
            "checkQuorum", Flag raft.check_quorum, "D6.2";
            "stickiness", Flag raft.stickiness, "D4.2.3";
            "standAfterLoss", Flag raft.stand_after_loss, "";
            "silentRefusal", Flag raft.silent_refusal, "";
            "unanimousStart", Flag raft.unanimous_start, "";
        },
    ),
    (
        "replication",
        rows! {
            "backtracking", Choice raft.backtracking, "§5.3";
            "maxEntries", Count raft.max_entries, "D10.2.2";
            "window", Count raft.window, "D10.2.2";
            "writeBeforeSend", Flag raft.write_before_send, "D10.2.1";
            "paper", Flag paper, "";
        },
    ),
    (
        "membership",
        rows! {
            "catchUpRounds", Count raft.catch_up_rounds, "D4.2.1, §6";
            "handOverOnRemoval", Flag raft.hand_over_on_removal, "D3.10";
            "bootstrap", Choice bootstrap, "D4.4";
        },
    ),
    (
        "snapshots",
        rows! {
            "snapshotEvery", Count raft.snapshot_every, "§7";
            "snapshotChunk", Count raft.snapshot_chunk, "§7";
        },
    ),
    (
        "clients",
        rows! {
            "reads", Choice reads, "D6.4";
            "lease", Flag raft.lease, "D6.4.1";
            "drift", Share raft.drift_ppm, "D6.4.1";
            "sessions", Flag sessions, "D6.3";
            "sessionLife", Count session_life, "D6.3";
            "clientTimeout", Time client_timeout_us, "§8";
            "clientAttempts", Count client_attempts, "§8";
            "workloadEvery", Time workload_every_us, "";
        },
    ),
    (
        "world",
        rows! {
            "latency", Range link.latency, "§5.6";
            "shape", Choice link.shape, "";
            "loss", Share link.loss_ppm, "§2";
            "duplicate", Share link.duplicate_ppm, "§2";
            "fsync", Range fsync, "§5.6";
        },
    ),
];

/// Every option.
pub fn rows() -> impl Iterator<Item = &'static OptionSpec> {
    GROUPS.iter().flat_map(|(_, rows)| rows.iter())
}

/// Options are compared by name.
impl PartialEq for OptionSpec {
    fn eq(&self, other: &OptionSpec) -> bool {
        self.name == other.name
    }
}

impl Eq for OptionSpec {}

impl OptionSpec {
    /// Returns the option's help text.
    #[must_use]
    pub fn about(&self) -> LocalizedText {
        say!("option-about", name = self.name)
    }
}
