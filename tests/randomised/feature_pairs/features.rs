//! The fifteen features, their combinations, and the options of each test run.

use rand::rngs::Xoshiro256PlusPlus;
use rand::{Rng, SeedableRng};
use std::fmt;
use wavetank::raft::{Backtracking, Options, ReadMode, TimerRange};
use wavetank::sim::{Digest, NetworkLinkOptions, SimOptions, within};

/// The maximum clock drift, in parts per million.
pub const DRIFT_PPM: i32 = 100_000;

/// A random generator that uses only fixed-width integers, so that a run is the same on every machine.
pub struct PortableRng(Xoshiro256PlusPlus);

impl PortableRng {
    /// Seeds a generator from a combination's name and a run's number, so that adding combinations changes no
    /// other run.
    pub fn of(cell: FeatureCombination, run_number: u64) -> PortableRng {
        let mut digest = Digest::default();
        digest.bytes(cell.to_string().as_bytes());
        digest.word(run_number);
        PortableRng(Xoshiro256PlusPlus::seed_from_u64(digest.0))
    }

    pub fn seed(&mut self) -> u64 {
        self.0.next_u64()
    }

    pub fn between(&mut self, min: u64, max: u64) -> u64 {
        within(self.0.next_u64(), min, max)
    }

    pub fn one_in(&mut self, n: u64) -> bool {
        self.between(1, n) == 1
    }

    pub fn pick<T: Copy>(&mut self, from: &[T]) -> T {
        from[self.between(0, from.len() as u64 - 1) as usize]
    }

    pub fn ms(&mut self, min: u64, max: u64) -> u64 {
        self.between(min * 1000, max * 1000)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RaftFeature {
    PreVote,
    CheckQuorum,
    Stickiness,
    Lease,
    ReadIndex,
    Transfer,
    Single,
    Joint,
    CatchUp,
    Snapshots,
    Sessions,
    Noop,
    Pipelining,
    Pause,
    Drift,
}

impl RaftFeature {
    const ALL: [(RaftFeature, &str); 15] = [
        (RaftFeature::PreVote, "preVote"),
        (RaftFeature::CheckQuorum, "checkQuorum"),
        (RaftFeature::Stickiness, "stickiness"),
        (RaftFeature::Lease, "lease"),
        (RaftFeature::ReadIndex, "readIndex"),
        (RaftFeature::Transfer, "transfer"),
        (RaftFeature::Single, "single change"),
        (RaftFeature::Joint, "joint"),
        (RaftFeature::CatchUp, "catch-up"),
        (RaftFeature::Snapshots, "snapshots"),
        (RaftFeature::Sessions, "sessions"),
        (RaftFeature::Noop, "no-op"),
        (RaftFeature::Pipelining, "pipelining"),
        (RaftFeature::Pause, "pause"),
        (RaftFeature::Drift, "drift"),
    ];

    /// Switches the feature's option on, with random values. Operations set no option, except the drift that
    /// leases must allow for.
    fn switch_on(self, options: &mut SimOptions, dice: &mut PortableRng) {
        match self {
            RaftFeature::PreVote => options.raft.pre_vote = true,
            RaftFeature::CheckQuorum => options.raft.check_quorum = true,
            RaftFeature::Stickiness => options.raft.stickiness = true,
            RaftFeature::Lease => (options.raft.lease, options.reads) = (true, ReadMode::Lease),
            RaftFeature::ReadIndex => options.reads = ReadMode::ReadIndex,
            RaftFeature::CatchUp => options.raft.catch_up_rounds = dice.pick(&[1, 2, 10]),
            RaftFeature::Snapshots => {
                options.raft.snapshot_every = dice.pick(&[3, 10, 30]);
                options.raft.snapshot_chunk = dice.pick(&[0, 40]);
            }
            RaftFeature::Sessions => {
                options.sessions = true;
                options.session_life = dice.pick(&[0, 0, 1, 3, 20]);
            }
            RaftFeature::Noop => options.raft.noop = true,
            RaftFeature::Pipelining => {
                options.raft.window = dice.pick(&[1, 4, 32]);
                options.raft.max_entries = dice.pick(&[1, 4]);
            }
            RaftFeature::Transfer
            | RaftFeature::Single
            | RaftFeature::Joint
            | RaftFeature::Pause
            | RaftFeature::Drift => {}
        }
    }

    fn switch_off(self, options: &mut SimOptions) {
        match self {
            RaftFeature::PreVote => options.raft.pre_vote = false,
            RaftFeature::CheckQuorum => options.raft.check_quorum = false,
            RaftFeature::Stickiness => options.raft.stickiness = false,
            RaftFeature::Noop => options.raft.noop = false,
            // The other features are off unless the combination includes them.
            _ => {}
        }
    }
}

impl fmt::Display for RaftFeature {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(RaftFeature::ALL[*self as usize].1)
    }
}

/// Which of the two features is on from the start.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FeatureActivationOrder {
    Both,
    FirstLater,
    SecondLater,
}

/// One test case: two features, and which of them is on from the start.
#[derive(Clone, Copy, Debug)]
pub struct FeatureCombination {
    first: RaftFeature,
    second: RaftFeature,
    way: FeatureActivationOrder,
}

impl FeatureCombination {
    pub fn all() -> impl Iterator<Item = FeatureCombination> {
        let features = || RaftFeature::ALL.into_iter().map(|(feature, _)| feature);
        let pairs = features()
            .flat_map(move |first| features().skip(first as usize + 1).map(move |second| (first, second)));
        pairs.flat_map(|(first, second)| {
            [
                FeatureActivationOrder::Both,
                FeatureActivationOrder::FirstLater,
                FeatureActivationOrder::SecondLater,
            ]
            .map(|way| FeatureCombination { first, second, way })
        })
    }

    pub fn has(self, feature: RaftFeature) -> bool {
        self.first == feature || self.second == feature
    }

    /// The feature that is switched on while running.
    pub fn later(self) -> Option<RaftFeature> {
        match self.way {
            FeatureActivationOrder::Both => None,
            FeatureActivationOrder::FirstLater => Some(self.first),
            FeatureActivationOrder::SecondLater => Some(self.second),
        }
    }

    pub fn features(self) -> [RaftFeature; 2] {
        [self.first, self.second]
    }
}

impl fmt::Display for FeatureCombination {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} × {}, ", self.first, self.second)?;
        match self.later() {
            None => f.write_str("both on"),
            Some(later) => write!(f, "{later} later"),
        }
    }
}

fn ms(min: u64, max: u64) -> TimerRange {
    TimerRange { min_us: min * 1000, max_us: max * 1000 }
}

/// The options at the start, and once everything is switched on.
pub fn options(cell: FeatureCombination, dice: &mut PortableRng) -> (SimOptions, SimOptions) {
    let mut options = outside_of_the_pair(cell, dice);
    cell.features().into_iter().for_each(|feature| feature.switch_off(&mut options));
    let (mut early, mut late) = (options.clone(), options);
    for feature in cell.features() {
        let mut with = late.clone();
        feature.switch_on(&mut with, dice);
        if cell.later() != Some(feature) {
            // Use the same values at the start as after the switch.
            early = merged(feature, &early, &with);
        }
        late = with;
    }
    (early, late)
}

/// Returns `early` with one feature's options copied from `with`.
fn merged(feature: RaftFeature, early: &SimOptions, with: &SimOptions) -> SimOptions {
    let mut merged = early.clone();
    match feature {
        RaftFeature::PreVote => merged.raft.pre_vote = with.raft.pre_vote,
        RaftFeature::CheckQuorum => merged.raft.check_quorum = with.raft.check_quorum,
        RaftFeature::Stickiness => merged.raft.stickiness = with.raft.stickiness,
        RaftFeature::Lease => (merged.raft.lease, merged.reads) = (with.raft.lease, with.reads),
        RaftFeature::ReadIndex => merged.reads = with.reads,
        RaftFeature::CatchUp => merged.raft.catch_up_rounds = with.raft.catch_up_rounds,
        RaftFeature::Snapshots => {
            (merged.raft.snapshot_every, merged.raft.snapshot_chunk) =
                (with.raft.snapshot_every, with.raft.snapshot_chunk);
        }
        RaftFeature::Sessions => {
            (merged.sessions, merged.session_life) = (with.sessions, with.session_life);
        }
        RaftFeature::Noop => merged.raft.noop = with.raft.noop,
        RaftFeature::Pipelining => {
            (merged.raft.window, merged.raft.max_entries) = (with.raft.window, with.raft.max_entries)
        }
        RaftFeature::Transfer
        | RaftFeature::Single
        | RaftFeature::Joint
        | RaftFeature::Pause
        | RaftFeature::Drift => {}
    }
    merged
}

/// Samples timings, network, disks, clients, and the options that this combination does not test. PreVote,
/// CheckQuorum and stickiness are on in five of eight runs.
fn outside_of_the_pair(cell: FeatureCombination, dice: &mut PortableRng) -> SimOptions {
    let (election, heartbeat_us) =
        dice.pick(&[(ms(100, 200), 30_000), (ms(100, 200), 25_000), (ms(150, 300), 50_000)]);
    let keeps = dice.between(1, 8) <= 5;
    let any = |dice: &mut PortableRng| keeps || dice.one_in(3);
    SimOptions {
        link: NetworkLinkOptions {
            latency: dice.pick(&[ms(1, 2), ms(1, 5), ms(4, 10)]),
            ..NetworkLinkOptions::default()
        },
        fsync: dice.pick(&[TimerRange { min_us: 500, max_us: 1500 }, ms(1, 3)]),
        client_timeout_us: dice.pick(&[150_000, 300_000]),
        client_attempts: dice.pick(&[3, 6]),
        workload_every_us: dice.pick(&[0, 0, 20_000, 100_000]),
        raft: Options {
            election,
            heartbeat_us,
            backtracking: dice.pick(&[Backtracking::StepByOne, Backtracking::ConflictHints]),
            write_before_send: dice.one_in(8),
            noop: !dice.one_in(4),
            pre_vote: any(dice),
            check_quorum: any(dice),
            // Leases are unsafe without stickiness.
            stickiness: any(dice) || cell.has(RaftFeature::Lease),
            window: dice.pick(&[0, 0, 0, 8]),
            drift_ppm: if cell.has(RaftFeature::Drift) { DRIFT_PPM as u32 } else { 0 },
            ..Options::default()
        },
        ..SimOptions::default()
    }
}
