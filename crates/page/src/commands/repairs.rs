//! The command that ends every lasting fault other than a crash or a cut.

use super::CommandEffect::Actions;
use super::CommandLabelSource::Fixed;
use super::{CommandButtonLocation, DEFAULTS, PageCommand};
use wavetank_base::i18n::say;
use wavetank_examples::fault_presets::{CALM, FaultPreset};
use wavetank_sim::{Action, NetworkLinkOptions, SimOptions, World};

fn without_loss(link: NetworkLinkOptions) -> NetworkLinkOptions {
    NetworkLinkOptions { loss_ppm: 0, duplicate_ppm: 0, ..link }
}

/// Returns the actions that make the network reliable again. A delay stays, unless a preset of faults has set it.
fn repair_network(world: &World) -> Vec<Action> {
    let now = world.options();
    let options = match FaultPreset::matching(world) {
        Some(_) => CALM.apply_to_options(now),
        None => SimOptions { link: without_loss(now.link), ..now.clone() },
    };

    let mut actions = Vec::new();
    for (from, to) in world.ids().flat_map(|from| world.ids().map(move |to| (from, to))) {
        if let Some(link) = world.network().own_link(from, to).filter(|link| *link != without_loss(*link)) {
            actions.push(Action::SetLink { from: Some(from), to: Some(to), link: without_loss(link) });
        }
    }
    // The default comes after the links, since the dispatcher passes its new delay on to them.
    actions.extend((options != *now).then(|| Action::SetOptions { options: options.into() }));
    actions.extend(world.network().held().map(|packet| Action::Release { message: packet.name }));
    actions
}

/// Returns the actions that give each server the common disk and an exact clock.
fn repair_machines(world: &World) -> Vec<Action> {
    let mut actions = Vec::new();
    for machine in world.servers().iter().filter(|server| !server.retired) {
        let server = machine.node.id();
        if machine.disk.lies || machine.disk.fsync.is_some() {
            actions.push(Action::SetDisk { server, lies: false, fsync: None });
        }
        if machine.clock_ppm != 0 {
            actions.push(Action::SetClock { server, ppm: 0 });
        }
    }
    actions
}

fn stop_faults(world: &World) -> Vec<Action> {
    let schedules = (!world.schedules().running().is_empty()).then_some(Action::Calm);
    schedules.into_iter().chain(repair_network(world)).chain(repair_machines(world)).collect()
}

pub const COMMANDS: &[PageCommand] = &[PageCommand {
    name: "stop-faults",
    location: CommandButtonLocation::Explore,
    label: Fixed(|| say!("act-stop-faults")),
    hint: Fixed(|| say!("act-stop-faults-hint")),
    is_visible: |context, _| !context.with_world(stop_faults).is_empty(),
    effect: Actions(|world, _| stop_faults(world)),
    ..DEFAULTS
}];

#[cfg(test)]
mod tests {
    use super::*;
    use wavetank_raft::{ServerId, TimerRange};
    use wavetank_sim::{ScheduledFaultKind, Setup};
    use wavetank_timeline::Run;

    #[test]
    fn every_lasting_fault_is_found_and_ended() {
        let [one, two] = [1, 2].map(|number| ServerId::new(number).unwrap());
        let lossy = NetworkLinkOptions { loss_ppm: 1_000_000, ..SimOptions::default().link };
        let mut start = Run::new(&Setup::new(3, 1)).unwrap();
        while start.world().network().flying() == 0 {
            start.step();
        }
        assert_eq!(stop_faults(start.world()), []);

        for fault in [
            Action::SetLink { from: None, to: None, link: lossy },
            Action::SetLink { from: Some(one), to: Some(two), link: lossy },
            Action::Hold { message: start.world().network().packets().next().unwrap().name },
            Action::Schedule { fault: ScheduledFaultKind::Crash, every_us: 1_000_000, for_us: None },
            Action::SetDisk { server: one, lies: true, fsync: None },
            Action::SetDisk {
                server: one,
                lies: false,
                fsync: Some(TimerRange { min_us: 9_000, max_us: 9_000 }),
            },
            Action::SetClock { server: two, ppm: 100_000 },
        ] {
            let mut run = start.clone();
            run.act(fault.clone()).unwrap();
            let [repair] = &stop_faults(run.world())[..] else { panic!("{fault:?} needs one repair") };
            run.act(repair.clone()).unwrap();
            assert_eq!(stop_faults(run.world()), [], "{fault:?}");
        }
    }
}
