//! Presets of the options, including those that imitate real systems.

use super::SimOptions;
use crate::initial_disk::Bootstrap;
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_raft::{Backtracking, Options, ReadMode, TimerRange};

/// The names of the presets, as in `?preset=`.
pub const PRESETS: [&str; 15] = [
    "paper",
    "raftscope",
    "figure2",
    "everything",
    "etcd",
    "etcd-3-4",
    "hashicorp",
    "vault",
    "raft-rs",
    "ovsdb",
    "nats",
    "libraft",
    "pysyncobj",
    "openraft",
    "little_raft",
];

/// Returns every name that [`preset`] takes.
pub fn list_names() -> impl Iterator<Item = &'static str> {
    // Consul has the same options as Vault, so the page lists the two as one.
    PRESETS.into_iter().chain(["consul"])
}

/// Whether a preset imitates a real system.
#[must_use]
pub fn is_system(name: &str) -> bool {
    system_options(name, SimOptions::default()).is_some()
}

/// Says where a preset differs from the system whose name it has. `docs/systems.md` has the sources.
#[must_use]
pub fn describe_model(name: &str) -> Option<LocalizedText> {
    let system = match name {
        "etcd-3-4" => "etcd",
        "consul" => "vault",
        _ => name,
    };
    is_system(name).then(|| say!("panel-preset-model", name, system))
}

/// Returns a preset's options. Presets that only switch protocol extensions keep the timings and the network
/// of `now`.
#[must_use]
pub fn preset(name: &str, now: &SimOptions) -> Option<SimOptions> {
    match name {
        "paper" => Some(SimOptions::default()),
        "raftscope" => Some(SimOptions::raftscope()),
        "figure2" => Some(now.clone().restricted_to_paper()),
        "everything" => Some(SimOptions {
            raft: Options {
                noop: true,
                backtracking: Backtracking::ConflictHints,
                window: 64,
                pre_vote: true,
                check_quorum: true,
                stickiness: true,
                lease: true,
                drift_ppm: 50_000,
                catch_up_rounds: 10,
                snapshot_every: 16,
                snapshot_chunk: 64,
                ..now.raft
            },
            sessions: true,
            reads: ReadMode::Lease,
            paper: false,
            ..now.clone()
        }),
        _ => system_options(name, common_system_options(now)),
    }
}

/// Returns the options that imitate a real system. `docs/systems.md` lists versions, sources and remaining
/// differences.
fn system_options(system: &str, common: SimOptions) -> Option<SimOptions> {
    let ms = |min: u64, max: u64| TimerRange { min_us: min * 1000, max_us: max * 1000 };
    // Many systems have neither of these by default.
    let plain =
        SimOptions { raft: Options { pre_vote: false, stickiness: false, ..common.raft }, ..common.clone() };
    Some(match system {
        "etcd" => SimOptions {
            raft: Options { election: ms(1000, 1900), window: 512, ..common.raft },
            bootstrap: Bootstrap::Members,
            ..common
        },
        "etcd-3-4" => {
            let etcd = system_options("etcd", common)?;
            SimOptions { raft: Options { pre_vote: false, ..etcd.raft }, ..etcd }
        }
        "hashicorp" => SimOptions {
            raft: Options {
                write_before_send: true,
                backtracking: Backtracking::StepByOne,
                window: 128,
                ..common.raft
            },
            bootstrap: Bootstrap::Configuration,
            ..common
        },
        // Both multiply the library's timeouts by 5, but not the 100 ms within which an idle leader sends
        // an empty AppendEntries.
        "vault" | "consul" => {
            let library = system_options("hashicorp", common)?;
            SimOptions { raft: Options { election: ms(5000, 10_000), ..library.raft }, ..library }
        }
        // raft-rs counts in ticks, taken here as 100 ms.
        "raft-rs" => SimOptions {
            raft: Options {
                election: ms(2000, 3900),
                heartbeat_us: 200_000,
                max_entries: 1,
                window: 256,
                check_quorum: false,
                ..plain.raft
            },
            ..plain
        },
        "ovsdb" => SimOptions {
            raft: Options {
                heartbeat_us: 333_000,
                backtracking: Backtracking::StepByOne,
                stickiness: true,
                stand_after_loss: true,
                silent_refusal: true,
                ..plain.raft
            },
            reads: ReadMode::Local,
            ..plain
        },
        "nats" => SimOptions {
            raft: Options {
                election: ms(4000, 9000),
                heartbeat_us: 1_000_000,
                unanimous_start: true,
                ..plain.raft
            },
            reads: ReadMode::Log,
            ..plain
        },
        "libraft" => SimOptions {
            raft: Options {
                noop: false,
                backtracking: Backtracking::StepByOne,
                stickiness: true,
                ..plain.raft
            },
            bootstrap: Bootstrap::Configuration,
            reads: ReadMode::Log,
            ..plain
        },
        "pysyncobj" => SimOptions {
            raft: Options {
                election: ms(400, 1400),
                backtracking: Backtracking::StepByOne,
                check_quorum: false,
                silent_refusal: true,
                ..plain.raft
            },
            reads: ReadMode::Local,
            ..plain
        },
        "openraft" => SimOptions {
            raft: Options {
                // A follower's timeout of 150 to 300 ms begins only when the leader's lease of 300 ms has ended.
                election: ms(450, 600),
                // A heartbeat is due after 50 ms, but waits for the next tick.
                heartbeat_us: 75_000,
                max_entries: 300,
                window: 300,
                check_quorum: false,
                stickiness: true,
                ..plain.raft
            },
            ..plain
        },
        "little_raft" => SimOptions {
            raft: Options {
                election: ms(750, 950),
                heartbeat_us: 500_000,
                backtracking: Backtracking::StepByOne,
                window: 0,
                check_quorum: false,
                ..plain.raft
            },
            reads: ReadMode::Log,
            ..plain
        },
        _ => return None,
    })
}

/// Returns the options that most real systems share.
fn common_system_options(now: &SimOptions) -> SimOptions {
    SimOptions {
        raft: Options {
            election: TimerRange { min_us: 1_000_000, max_us: 2_000_000 },
            heartbeat_us: 100_000,
            noop: true,
            backtracking: Backtracking::ConflictHints,
            window: 64,
            pre_vote: true,
            check_quorum: true,
            stickiness: true,
            ..Options::default()
        },
        reads: ReadMode::ReadIndex,
        link: now.link,
        fsync: now.fsync,
        ..SimOptions::default()
    }
}
