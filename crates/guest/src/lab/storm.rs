//! Storms for a solution: the random faults of `wavetank fuzz` that labrpc has too, and the recovery after them.

use super::host::LabExaminee;
use super::part::LabPart;
use super::recovery::recover;
use super::trial::{LabTrial, begin, isolate, propose};
use crate::checks::Check;
use crate::explore::shrink_with;
use crate::raft::ServerId;
use crate::recovery::SECOND_US;
use crate::sim::chaos::{self, calm, meddle};
use crate::sim::{
    Action, Content, Link, Options, Packet, PacketName, Purpose, Seed, Setup, World, draw, within,
};
use crate::timeline::{Recording, Stamp, Stamped, Start};

/// How long the faults of a storm last, at the paper's time scale.
pub const STORM_US: u64 = 5 * SECOND_US;
/// Between the planned faults, the storm looks this often at who leads.
const TICK_US: u64 = 40_000;
/// Shrinking ends after this many steps of the solution, which is a few seconds.
const SHRINK_STEPS_MAX: u64 = 60_000;

/// The trouble of a storm, without the servers' start and without the calm at its end.
#[derive(Clone, Debug)]
pub struct LabStorm(Recording);

/// Ends the trouble at that time, and says what it was until then or until a finding.
fn finish(trial: &mut LabTrial, part: LabPart, end_us: u64) -> LabStorm {
    trial.pass_to(end_us);
    let end = Stamp { at_us: trial.world.now_us(), k: 0 };
    let setup = trial.world.setup().clone();
    let actions = trial.actions.iter().skip(setup.servers.into()).cloned().collect();
    for action in calm(&trial.world) {
        trial.act(trial.timing().action(action));
    }
    recover(trial, part);
    LabStorm(Recording { actions, end, ..Recording::new(setup, Start::Empty) })
}

/// labrpc delivers no message twice.
fn without_duplicates(link: Link) -> Link {
    Link { duplicate_ppm: 0, ..link }
}

/// A planned action as far as a part of the lab has it.
fn adapt(action: Action, part: LabPart, world: &World) -> Option<Action> {
    Some(match action {
        Action::Crash { server } if part < LabPart::C => isolate(world, server),
        Action::Restart { .. } if part < LabPart::C => Action::Heal,
        Action::SetOptions { options } => {
            Action::SetLink { from: None, to: None, link: without_duplicates(options.link) }
        }
        Action::SetLink { from, to, link } => Action::SetLink { from, to, link: without_duplicates(link) },
        Action::Submit { .. } | Action::Propose { .. } | Action::Duplicate { .. } => return None,
        // Only our own server can be told to do these.
        Action::Fire { .. } | Action::Send { .. } | Action::StepDown { .. } => return None,
        action => action,
    })
}

/// Gives leaders commands and ends their terms, since a solution's own timeouts bring few elections.
fn tick(trial: &mut LabTrial, part: LabPart) {
    let (seed, now_us) = (trial.world.setup().seed, trial.world.now_us());
    // A subject that no link has, so these are not the world's draws.
    let pick = |at_us, k, count: u64| within(draw(seed, Purpose::Latency, 1 << 17, at_us, k), 0, count - 1);
    // Each storm has its own odds.
    let happens = |k, odds: &[u64]| pick(now_us, k, odds[pick(0, k, odds.len() as u64) as usize]) == 0;
    // Snapshots need leaders that last, and followers that fall behind.
    let compacts = part == LabPart::D;
    let leaders: Vec<ServerId> = trial
        .world
        .servers()
        .iter()
        .filter(|it| it.up && it.node.is_leader())
        .map(|it| it.node.id())
        .collect();
    for (k, leader) in (10..).zip(&leaders) {
        if part >= LabPart::B && happens(k, if compacts { &[1, 2] } else { &[2, 3, 8] }) {
            propose(trial, *leader);
        }
    }
    let newest = trial.world.leader().map(|it| it.node.id());
    let anyone = trial.world.ids().nth(pick(now_us, 0, trial.world.servers().len() as u64) as usize);
    if let Some(leader) = newest.filter(|_| happens(1, if compacts { &[8, 30, 100] } else { &[3, 8, 30] })) {
        depose(trial, leader, happens(4, &[2]));
    }
    if let Some(server) =
        anyone.filter(|_| part >= LabPart::C && happens(2, if compacts { &[10, 100] } else { &[3, 10, 100] }))
    {
        trial.act(Action::Crash { server });
        trial.act(Action::Restart { server });
    }
    if let Some(server) = anyone.filter(|_| compacts && happens(5, &[5, 15])) {
        isolate_only(trial, server);
    }
    if happens(3, &[1, 2, 10]) {
        meddle(&trial.world)
            .and_then(|action| adapt(action, part, &trial.world))
            .map(|action| trial.act(action));
    }
}

/// Cuts a leader off. With `holds`, a reply to it waits until it leads again.
fn depose(trial: &mut LabTrial, leader: ServerId, holds: bool) {
    let find_reply = |trial: &LabTrial| {
        let mut packets = trial.world.network().packets();
        packets.find(|it| it.name.to.server() == Some(leader) && !it.held).map(|it| it.name)
    };
    if holds && trial.wait(trial.timing().long(TICK_US) / 2, |trial| find_reply(trial).is_some()) {
        // A replay acts only once an instant is over.
        trial.pass(1);
        find_reply(trial).map(|message| trial.act(Action::Hold { message }));
    }
    isolate_only(trial, leader);
}

fn isolate_only(trial: &mut LabTrial, server: ServerId) {
    trial.act(Action::Heal);
    trial.act(isolate(&trial.world, server));
}

/// A message to the leader that was held in one of its earlier terms.
fn find_stale(trial: &LabTrial) -> Option<PacketName> {
    let leader = &trial.world.leader()?.node;
    let is_stale = |it: &&Packet| matches!(&it.content, Content::Raft(it) if it.to == leader.id() && it.term < leader.term());
    trial.world.network().packets().filter(|it| it.held).filter(is_stale).map(|it| it.name).min()
}

/// Lets time pass. A new leader gets its stale messages at once, before it has heard from its followers.
fn pass_to(trial: &mut LabTrial, at_us: u64) {
    while at_us > trial.world.now_us()
        && trial.wait(at_us - trial.world.now_us(), |trial| find_stale(trial).is_some())
    {
        trial.pass(1);
        if !find_stale(trial).is_some_and(|message| trial.act(Action::Deliver { message })) {
            return trial.pass_to(at_us);
        }
    }
}

impl LabStorm {
    pub fn draw(examinee: LabExaminee, seed: u64) -> (LabStorm, LabTrial) {
        let (timing, part) = (examinee.timing, examinee.part);
        let (setup, plan) = chaos::plan(Seed(seed), [3, 5, 3, 4, 3][(seed % 5) as usize], STORM_US);
        let options =
            timing.options(Options { link: without_duplicates(setup.options.link), ..Options::default() });
        let mut trial = begin(examinee, &Setup { options, ..setup });
        let mut plan = plan.into_iter().peekable();
        for tick_us in (1..=STORM_US / TICK_US).map(|nth| nth * TICK_US) {
            while let Some((at_us, action)) = plan.next_if(|(at_us, _)| *at_us <= tick_us) {
                pass_to(&mut trial, timing.long(at_us));
                adapt(action, part, &trial.world).map(|action| trial.act(timing.action(action)));
            }
            pass_to(&mut trial, timing.long(tick_us));
            tick(&mut trial, part);
        }
        (finish(&mut trial, part, timing.long(STORM_US)), trial)
    }

    fn play(&self, examinee: LabExaminee) -> (LabStorm, LabTrial) {
        let mut trial = begin(examinee, &self.0.setup);
        for Stamped { when, action } in &self.0.actions {
            trial.pass_to(when.at_us);
            match action {
                Action::Propose { server, .. } => drop(propose(&mut trial, *server)),
                action => drop(trial.act(action.clone())),
            }
        }
        (finish(&mut trial, examinee.part, self.0.end.at_us), trial)
    }

    pub fn replay(&self, examinee: LabExaminee) -> LabTrial {
        self.play(examinee).1
    }

    /// A shorter storm that ends with a finding of this check.
    pub fn shrink(self, examinee: LabExaminee, check: Check) -> LabStorm {
        let mut steps = 0;
        let mut attempt = |simpler: &Recording, best: &Recording, _| {
            // Replays are too slow for plainer options and rounder times.
            let size = |it: &Recording| (it.setup.servers, it.actions.len());
            if simpler.setup.servers < 3 || size(simpler) >= size(best) {
                return (None, true);
            }
            let (LabStorm(played), trial) = LabStorm(simpler.clone()).play(examinee);
            let host = trial.host();
            steps += host.steps + 100;
            let fails = host.findings.end.as_ref().is_some_and(|end| end.finding.check == check);
            (fails.then_some(played), steps < SHRINK_STEPS_MAX)
        };
        LabStorm(shrink_with(self.0, u32::MAX, &mut attempt).recording)
    }
}
