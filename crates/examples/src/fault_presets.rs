//! Four fault presets, which the page calls levels of random faults. Each sets the network, the disks and
//! recurring faults during a run.
//!
//! The chosen preset is not stored. Choosing one applies ordinary actions, and it counts as active while
//! choosing it again would change nothing.

use wavetank_raft::TimerRange;
use wavetank_sim::{Action, NetworkLinkOptions, ScheduledFaultKind, SimOptions, World};

/// A combination of network quality, disk speed and recurring faults.
pub struct FaultPreset {
    /// The preset's name in the translation catalogue.
    pub name: &'static str,
    latency: TimerRange,
    loss_percent: u32,
    duplicate_percent: u32,
    fsync: TimerRange,
    /// Recurring faults, each with its period and its duration in milliseconds.
    faults: &'static [(ScheduledFaultKind, u64, u64)],
}

const fn ms(min: u64, max: u64) -> TimerRange {
    TimerRange { min_us: min * 1000, max_us: max * 1000 }
}

/// The default network and disks, without faults.
pub const CALM: FaultPreset = FaultPreset {
    name: "calm",
    latency: ms(10, 15),
    loss_percent: 0,
    duplicate_percent: 0,
    fsync: TimerRange { min_us: 500, max_us: 1500 },
    faults: &[],
};

/// The presets, from mildest to harshest.
pub const FAULT_PRESETS: [FaultPreset; 4] = [
    CALM,
    FaultPreset {
        name: "swell",
        latency: ms(5, 60),
        loss_percent: 3,
        faults: &[(ScheduledFaultKind::Cut, 2500, 900)],
        ..CALM
    },
    FaultPreset {
        name: "storm",
        latency: ms(5, 80),
        loss_percent: 8,
        duplicate_percent: 3,
        faults: &[
            (ScheduledFaultKind::Crash, 3000, 1500),
            (ScheduledFaultKind::Partition, 5000, 1500),
            (ScheduledFaultKind::Pause, 4000, 700),
        ],
        ..CALM
    },
    FaultPreset {
        name: "nightmare",
        latency: ms(5, 120),
        loss_percent: 15,
        duplicate_percent: 10,
        fsync: ms(0, 20),
        faults: &[
            (ScheduledFaultKind::CrashLeader, 2000, 2500),
            (ScheduledFaultKind::Partition, 3500, 1500),
            (ScheduledFaultKind::Cut, 1000, 800),
            (ScheduledFaultKind::Pause, 1700, 600),
            (ScheduledFaultKind::StallDisk, 2300, 400),
        ],
    },
];

impl FaultPreset {
    /// Returns the preset that matches a world's settings, if any.
    #[must_use]
    pub fn matching(world: &World) -> Option<&'static FaultPreset> {
        FAULT_PRESETS.iter().find(|preset| preset.switch_actions(world).is_empty())
    }

    /// Returns `others` with this preset's network and disks.
    #[must_use]
    pub fn apply_to_options(&self, others: &SimOptions) -> SimOptions {
        let link = NetworkLinkOptions {
            latency: self.latency,
            loss_ppm: self.loss_percent * 10_000,
            duplicate_ppm: self.duplicate_percent * 10_000,
            ..others.link
        };
        SimOptions { link, fsync: self.fsync, ..others.clone() }
    }

    /// Returns the actions that schedule this preset's faults.
    pub fn schedule_actions(&self) -> impl Iterator<Item = Action> {
        self.faults.iter().map(|&(fault, every_ms, for_ms)| Action::Schedule {
            fault,
            every_us: every_ms * 1000,
            for_us: Some(for_ms * 1000),
        })
    }

    /// Returns the actions that switch a world to this preset. The user's own schedules stay, unless the
    /// preset has the same fault.
    #[must_use]
    pub fn switch_actions(&self, world: &World) -> Vec<Action> {
        let mut actions = Vec::new();
        let options = self.apply_to_options(world.options());
        if options != *world.options() {
            actions.push(Action::SetOptions { options: options.into() });
        }

        let running = world.schedules().running();
        for schedule in running {
            let is_from_preset = FAULT_PRESETS
                .iter()
                .flat_map(FaultPreset::schedule_actions)
                .any(|action| action == schedule.action());
            if is_from_preset && self.faults.iter().all(|(fault, ..)| *fault != schedule.fault) {
                actions.push(Action::Schedule { fault: schedule.fault, every_us: 0, for_us: None });
            }
        }

        actions
            .extend(self.schedule_actions().filter(|action| running.iter().all(|it| it.action() != *action)));
        actions
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use wavetank_sim::Setup;
    use wavetank_timeline::Run;

    fn choose(run: &mut Run, preset: &FaultPreset) {
        for action in preset.switch_actions(run.world()) {
            assert_eq!(run.act(action).err(), None, "{}", preset.name);
        }
        assert_eq!(FaultPreset::matching(run.world()).map(|it| it.name), Some(preset.name));
    }

    #[test]
    fn a_new_run_has_no_faults() {
        let run = Run::new(&Setup::new(5, 1)).unwrap();
        assert_eq!(FaultPreset::matching(run.world()).map(|it| it.name), Some("calm"));
    }

    #[test]
    fn a_preset_replaces_any_other_and_leaves_the_rest_alone() {
        let options = SimOptions {
            raft: wavetank_raft::Options { pre_vote: true, ..SimOptions::raftscope().raft },
            workload_every_us: 100_000,
            ..SimOptions::raftscope()
        };
        let mut run = Run::new(&Setup { options: options.clone(), ..Setup::new(5, 1) }).unwrap();
        let own = Action::Schedule { fault: ScheduledFaultKind::Transfer, every_us: 700_000, for_us: None };
        assert_eq!(run.act(own).err(), None);
        for first in &FAULT_PRESETS {
            for second in &FAULT_PRESETS {
                choose(&mut run, first);
                choose(&mut run, second);
                assert_eq!(run.world().schedules().running().len(), second.faults.len() + 1);
            }
        }
        choose(&mut run, &CALM);
        assert_eq!(*run.world().options(), options);
    }
}
