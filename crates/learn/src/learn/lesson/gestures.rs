//! Counts a learner's actions in gestures, the unit of a par (`explore::Gesture`).

use crate::raft::{Effect, Message, ServerId, Timer};
use crate::sim::{Action, Content, PacketName, World};
use crate::timeline::Run;

/// How many gestures an action is, in the run as it is before it: a timeout, a command, a crash with its restart, and a request
/// with its reply are one each. A message that was kept until later is one more, as it is for a search.
///
/// Any other fault or intervention is one gesture as well. Ending a fault is free.
pub(super) fn gestures(run: &Run, action: &Action) -> u32 {
    match action {
        _ if run.world().check(action).is_err() => 0,
        Action::Fire { timer: Timer::Election, .. }
        | Action::Submit { .. }
        | Action::Propose { .. }
        | Action::Crash { .. }
        // A search has a server crash for that.
        | Action::StepDown { .. } => 1,
        Action::Deliver { message } => delivery(run, *message),
        Action::Cut { .. }
        | Action::Partition { .. }
        | Action::LinkPreset { .. }
        | Action::Duplicate { .. }
        | Action::Change { .. }
        | Action::Transfer { .. }
        | Action::Snapshot { .. }
        | Action::Tear { .. }
        | Action::Wipe { .. }
        | Action::SetClock { .. }
        | Action::SetDisk { .. }
        | Action::StallDisk { .. }
        | Action::Schedule { .. }
        | Action::Workload(_)
        | Action::Manual { on: false } => 1,
        // In manual mode, these achieve no more than leaving the message or the server alone.
        Action::Drop { .. } | Action::Hold { .. } | Action::Pause { .. } => u32::from(!run.world().is_manual()),
        _ => 0,
    }
}

fn delivery(run: &Run, name: PacketName) -> u32 {
    let world = run.world();
    let Some(Content::Raft(message)) = world.network().packet(name).map(|packet| &packet.content) else {
        // What clients and servers say to each other belongs to the command.
        return 0;
    };
    if message.is_request() {
        return if is_of_the_moment(world, message) { 1 } else { 2 };
    }
    let answers = |before: &PacketName| (before.from, before.to) == (name.to, name.from);
    let at_once = match run.actions().last().map(|stamped| &stamped.action) {
        Some(Action::Deliver { message }) => answers(message),
        _ => false,
    };
    u32::from(!at_once)
}

/// Whether the sender would send the same now.
fn is_of_the_moment(world: &World, message: &Message) -> bool {
    let Some(sender) = world.server(message.from).filter(|server| server.up) else { return false };
    let sent = |effect: Option<Effect>| matches!(effect, Some(Effect::Send(now, _)) if now == *message);
    let to: ServerId = message.to;
    sent(sender.node.send_for(to, world.rules())) || sent(sender.node.send_heartbeat_for(to, world.rules()))
}
