//! Four fault presets, which the page calls "seas". Each sets the network, the disks and recurring faults
//! during a run.
//!
//! The chosen preset is not stored. Choosing one applies ordinary actions, and it counts as active while
//! choosing it again would change nothing.

use super::{Do, Does, Place, ROW, Text};
use crate::i18n::say;
use crate::raft::TimerRange;
use crate::sim::{Action, Fault, Link, Options, World};

/// A combination of network quality, disk speed and recurring faults.
pub struct Sea {
    /// The preset's name in the translation catalogue.
    pub name: &'static str,
    latency: TimerRange,
    loss_percent: u32,
    duplicate_percent: u32,
    fsync: TimerRange,
    /// Recurring faults, each with its period and its duration in milliseconds.
    faults: &'static [(Fault, u64, u64)],
}

const fn ms(min: u64, max: u64) -> TimerRange {
    TimerRange { min_us: min * 1000, max_us: max * 1000 }
}

/// The default network and disks, without faults.
const CALM: Sea = Sea {
    name: "calm",
    latency: ms(10, 15),
    loss_percent: 0,
    duplicate_percent: 0,
    fsync: TimerRange { min_us: 500, max_us: 1500 },
    faults: &[],
};

/// The presets, from mildest to harshest.
pub const SEAS: [Sea; 4] = [
    CALM,
    Sea { name: "swell", latency: ms(5, 60), loss_percent: 3, faults: &[(Fault::Cut, 2500, 900)], ..CALM },
    Sea {
        name: "storm",
        latency: ms(5, 80),
        loss_percent: 8,
        duplicate_percent: 3,
        faults: &[(Fault::Crash, 3000, 1500), (Fault::Partition, 5000, 1500), (Fault::Pause, 4000, 700)],
        ..CALM
    },
    Sea {
        name: "nightmare",
        latency: ms(5, 120),
        loss_percent: 15,
        duplicate_percent: 10,
        fsync: ms(0, 20),
        faults: &[
            (Fault::CrashLeader, 2000, 2500),
            (Fault::Partition, 3500, 1500),
            (Fault::Cut, 1000, 800),
            (Fault::Pause, 1700, 600),
            (Fault::StallDisk, 2300, 400),
        ],
    },
];

impl Sea {
    /// Returns the preset that matches a world's settings, if any.
    #[must_use]
    pub fn of(world: &World) -> Option<&'static Sea> {
        SEAS.iter().find(|sea| sea.changes(world).is_empty())
    }

    /// Returns `others` with this preset's network and disks.
    #[must_use]
    pub fn options(&self, others: &Options) -> Options {
        let link = Link {
            latency: self.latency,
            loss_ppm: self.loss_percent * 10_000,
            duplicate_ppm: self.duplicate_percent * 10_000,
            ..others.link
        };
        Options { link, fsync: self.fsync, ..others.clone() }
    }

    /// Returns the actions that schedule this preset's faults.
    pub fn schedules(&self) -> impl Iterator<Item = Action> {
        self.faults.iter().map(|&(fault, every_ms, for_ms)| Action::Schedule {
            fault,
            every_us: every_ms * 1000,
            for_us: Some(for_ms * 1000),
        })
    }

    /// Returns the actions that switch a world to this preset. The user's own schedules stay, unless the
    /// preset has the same fault.
    fn changes(&self, world: &World) -> Vec<Action> {
        let mut actions = Vec::new();
        let options = self.options(world.options());
        if options != *world.options() {
            actions.push(Action::SetOptions { options: options.into() });
        }

        let running = world.schedules().running();
        for schedule in running {
            let is_from_preset =
                SEAS.iter().flat_map(Sea::schedules).any(|action| action == schedule.action());
            if is_from_preset && self.faults.iter().all(|(fault, ..)| *fault != schedule.fault) {
                actions.push(Action::Schedule { fault: schedule.fault, every_us: 0, for_us: None });
            }
        }

        actions.extend(self.schedules().filter(|action| running.iter().all(|it| it.action() != *action)));
        actions
    }
}

/// Defines the command that chooses the preset at index `AT` of [`SEAS`].
const fn row<const AT: usize>(name: &'static str) -> Do {
    Do {
        name,
        place: Place::Seas,
        label: Text::Is(|| say!("act-sea", sea = SEAS[AT].name)),
        hint: Text::Is(|| say!("act-sea-hint", sea = SEAS[AT].name)),
        pressed: Some(|context| context.world(|world| SEAS[AT].changes(world).is_empty())),
        does: Does::Actions(|world, _| SEAS[AT].changes(world)),
        ..ROW
    }
}

pub const ROWS: &[Do] =
    &[row::<0>("sea-calm"), row::<1>("sea-swell"), row::<2>("sea-storm"), row::<3>("sea-nightmare")];

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sim::Setup;
    use crate::timeline::Run;

    fn choose(run: &mut Run, sea: &Sea) {
        for action in sea.changes(run.world()) {
            assert_eq!(run.act(action).err(), None, "{}", sea.name);
        }
        assert_eq!(Sea::of(run.world()).map(|it| it.name), Some(sea.name));
    }

    #[test]
    fn a_new_run_is_calm() {
        let run = Run::new(&Setup::new(5, 1)).unwrap();
        assert_eq!(Sea::of(run.world()).map(|it| it.name), Some("calm"));
    }

    #[test]
    fn a_preset_replaces_any_other_and_leaves_the_rest_alone() {
        let options = Options { pre_vote: true, workload_every_us: 100_000, ..Options::raftscope() };
        let mut run = Run::new(&Setup { options: options.clone(), ..Setup::new(5, 1) }).unwrap();
        let own = Action::Schedule { fault: Fault::Transfer, every_us: 700_000, for_us: None };
        assert_eq!(run.act(own).err(), None);
        for first in &SEAS {
            for second in &SEAS {
                choose(&mut run, first);
                choose(&mut run, second);
                assert_eq!(run.world().schedules().running().len(), second.faults.len() + 1);
            }
        }
        choose(&mut run, &CALM);
        assert_eq!(*run.world().options(), options);
    }
}
