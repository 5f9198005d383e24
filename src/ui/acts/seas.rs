//! Four seas, from calm to nightmare: network, disks and scheduled faults, changed together while the run goes on.
//!
//! A sea is no state of its own. Choosing one applies ordinary actions, and it is in force while choosing it would change nothing.

use super::{Do, Does, Place, ROW, Text};
use crate::i18n::say;
use crate::raft::TimerRange;
use crate::sim::{Action, Fault, Link, Options, World};

/// How rough a run is.
pub struct Sea {
    /// Its name in the catalogue.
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

/// The default network and disks, so a new run begins in it.
const CALM: Sea = Sea {
    name: "calm",
    latency: ms(10, 15),
    loss_percent: 0,
    duplicate_percent: 0,
    fsync: TimerRange { min_us: 500, max_us: 1500 },
    faults: &[],
};

/// Calm, swell, storm and nightmare.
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
    /// The sea that a world is in, unless its settings are those of none.
    #[must_use]
    pub fn of(world: &World) -> Option<&'static Sea> {
        SEAS.iter().find(|sea| sea.changes(world).is_empty())
    }

    /// These options with the sea's network and disks.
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

    /// The actions that schedule its faults.
    pub fn schedules(&self) -> impl Iterator<Item = Action> {
        self.faults.iter().map(|&(fault, every_ms, for_ms)| Action::Schedule {
            fault,
            every_us: every_ms * 1000,
            for_us: Some(for_ms * 1000),
        })
    }

    /// The actions that bring a world into this sea. A schedule that belongs to no sea stays, unless this one has the same fault.
    fn changes(&self, world: &World) -> Vec<Action> {
        let mut actions = Vec::new();
        let options = self.options(world.options());
        if options != *world.options() {
            actions.push(Action::SetOptions { options: options.into() });
        }
        let running = world.schedules().running();
        for schedule in running {
            let of_a_sea = SEAS.iter().flat_map(Sea::schedules).any(|action| action == schedule.action());
            if of_a_sea && self.faults.iter().all(|(fault, ..)| *fault != schedule.fault) {
                actions.push(Action::Schedule { fault: schedule.fault, every_us: 0, for_us: None });
            }
        }
        actions.extend(self.schedules().filter(|action| running.iter().all(|it| it.action() != *action)));
        actions
    }
}

/// The row that chooses the sea at `AT` in [`SEAS`].
const fn row<const AT: usize>(name: &'static str) -> Do {
    Do {
        name,
        place: Place::Seas,
        label: Text::Is(|| say!("act-sea", sea = SEAS[AT].name)),
        hint: Text::Is(|| say!("act-sea-hint", sea = SEAS[AT].name)),
        pressed: Some(|scene| scene.world(|world| SEAS[AT].changes(world).is_empty())),
        does: Does::Actions(|world, _| SEAS[AT].changes(world)),
        ..ROW
    }
}

/// The rows of this group.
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
    fn a_sea_replaces_any_other_and_leaves_the_rest_alone() {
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
