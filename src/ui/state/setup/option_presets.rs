//! Presets of the simulator's options, including those that imitate real systems. The URL and the drawer's
//! settings are both built from the option list [`rows`].

use crate::i18n::{LocalizedText, say};
use crate::raft::{Backtracking, ReadMode, TimerRange};
pub use crate::sim::options::{GROUPS, OptionFieldAccessor, OptionSpec, rows, short};
use crate::sim::{Bootstrap, SimOptions};

/// The names of the presets, as in `?preset=`.
pub const PRESETS: [&str; 14] = [
    "paper",
    "raftscope",
    "figure2",
    "everything",
    "etcd",
    "etcd-3-4",
    "hashicorp",
    "raft-rs",
    "ovsdb",
    "nats",
    "libraft",
    "pysyncobj",
    "openraft",
    "little_raft",
];

/// Returns the label of one value of a multiple-choice option.
pub fn choice_label(name: &str) -> LocalizedText {
    say!("option-choice", name)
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
    let plain = SimOptions { pre_vote: false, stickiness: false, ..common.clone() };
    Some(match system {
        "etcd" => {
            SimOptions { election: ms(1000, 1900), window: 512, bootstrap: Bootstrap::Members, ..common }
        }
        "etcd-3-4" => SimOptions { pre_vote: false, ..system_options("etcd", common)? },
        "hashicorp" => SimOptions {
            backtracking: Backtracking::StepByOne,
            window: 128,
            bootstrap: Bootstrap::Configuration,
            ..common
        },
        // raft-rs counts in ticks, taken here as 100 ms.
        "raft-rs" => SimOptions {
            election: ms(2000, 3900),
            heartbeat_us: 200_000,
            max_entries: 1,
            window: 256,
            check_quorum: false,
            ..plain
        },
        "ovsdb" => SimOptions {
            heartbeat_us: 333_000,
            backtracking: Backtracking::StepByOne,
            stickiness: true,
            stand_after_loss: true,
            silent_refusal: true,
            reads: ReadMode::Local,
            ..plain
        },
        "nats" => SimOptions {
            election: ms(4000, 9000),
            heartbeat_us: 1_000_000,
            unanimous_start: true,
            reads: ReadMode::Log,
            ..plain
        },
        "libraft" => SimOptions {
            noop: false,
            bootstrap: Bootstrap::Configuration,
            backtracking: Backtracking::StepByOne,
            stickiness: true,
            reads: ReadMode::Log,
            ..plain
        },
        "pysyncobj" => SimOptions {
            election: ms(400, 1400),
            backtracking: Backtracking::StepByOne,
            check_quorum: false,
            silent_refusal: true,
            reads: ReadMode::Local,
            ..plain
        },
        "openraft" => SimOptions {
            election: ms(150, 300),
            heartbeat_us: 50_000,
            max_entries: 300,
            window: 300,
            check_quorum: false,
            stickiness: true,
            ..plain
        },
        "little_raft" => SimOptions {
            election: ms(750, 950),
            heartbeat_us: 500_000,
            backtracking: Backtracking::StepByOne,
            window: 0,
            check_quorum: false,
            reads: ReadMode::Log,
            ..plain
        },
        _ => return None,
    })
}

/// Returns the options that most real systems share.
fn common_system_options(now: &SimOptions) -> SimOptions {
    SimOptions {
        election: TimerRange { min_us: 1_000_000, max_us: 2_000_000 },
        heartbeat_us: 100_000,
        noop: true,
        backtracking: Backtracking::ConflictHints,
        window: 64,
        pre_vote: true,
        check_quorum: true,
        stickiness: true,
        reads: ReadMode::ReadIndex,
        link: now.link,
        fsync: now.fsync,
        ..SimOptions::default()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sim::{Action, ScheduledFaultKind, Setup};
    use crate::timeline::Run;

    #[test]
    fn every_preset_can_be_had_and_draws_no_warning_but_one() {
        for name in PRESETS {
            let options = preset(name, &SimOptions::default()).unwrap();
            assert_eq!(options.check(), Ok(()), "{name}");
            // openraft does withhold votes although its leaders check no quorum.
            let warned = usize::from(name == "openraft");
            assert_eq!(options.warnings().len(), warned, "{name}: {:?}", options.warnings());
        }
        assert_eq!(preset("fast", &SimOptions::default()), None);
    }

    #[test]
    fn etcd_3_4_differs_from_3_5_only_in_pre_vote() {
        let [old, new] = ["etcd-3-4", "etcd"].map(|name| preset(name, &SimOptions::default()).unwrap());
        assert!(new.pre_vote);
        assert_eq!(old, SimOptions { pre_vote: false, ..new });
    }

    #[test]
    fn clusters_that_do_as_real_systems_elect_leaders_and_violate_nothing() {
        for name in &PRESETS[4..] {
            let options =
                SimOptions { workload_every_us: 200_000, ..preset(name, &SimOptions::default()).unwrap() };
            let mut run = Run::new(&Setup { options, ..Setup::new(3, 5) }).unwrap();
            for (fault, every_us) in
                [(ScheduledFaultKind::CrashLeader, 40_000_000), (ScheduledFaultKind::Partition, 70_000_000)]
            {
                run.act(Action::Schedule { fault, every_us, for_us: Some(15_000_000) }).unwrap();
            }
            run.run_until(300_000_000);
            assert_eq!(run.violations(), [], "{name}");
            let terms = run.world().servers().iter().map(|server| server.node.log().last_term().0);
            assert!(terms.max() > Some(4), "{name}: leaders have appended entries in several terms");
        }
    }

    #[test]
    fn every_option_survives_the_address_whatever_its_value() {
        let mut other = SimOptions::default();
        let mut copy = SimOptions::default();
        for row in rows() {
            match row.field {
                OptionFieldAccessor::Flag(of) => *of(&mut other) = true,
                OptionFieldAccessor::Count(of) => *of(&mut other) = 7,
                OptionFieldAccessor::Time(of) => *of(&mut other) = 1500,
                OptionFieldAccessor::Range(of) => *of(&mut other) = TimerRange { min_us: 1000, max_us: 2000 },
                OptionFieldAccessor::Share(of) => *of(&mut other) = 12_500,
                OptionFieldAccessor::Choice(_) => {
                    for name in row.choices() {
                        row.set(&mut other, short(name)).unwrap();
                        assert_eq!(row.get(&other), short(name), "{}", row.name);
                    }
                }
            }
            row.set(&mut copy, &row.get(&other)).unwrap();
        }
        assert_eq!(copy, other);
        // Catch an option that is missing from the table. `link` is one field but four rows.
        let fields = format!("{other:#?}");
        let is_field =
            |line: &&str| line.strip_prefix("    ").is_some_and(|line| line.starts_with(char::is_lowercase));
        assert_eq!(rows().count(), fields.lines().filter(is_field).count() + 3);
    }

    #[test]
    fn each_option_has_a_label_and_says_what_it_does_in_a_sentence() {
        for row in rows() {
            let label = row.label().to_string();
            let sentence = row.about().to_string();
            assert!(!label.is_empty() && label != "?", "{}", row.name);
            assert!(sentence.ends_with('.'), "{}", row.name);
            assert!(sentence.len() > 20, "{}", row.name);
        }
    }
}
