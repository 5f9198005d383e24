//! Counts a learner's actions in moves, the unit in which challenges are scored and the search counts its
//! steps.

use wavetank_raft::{Effect, Message, ServerId};
use wavetank_sim::{Action, PacketContent, PacketName, World};
use wavetank_timeline::Run;

/// Returns the cost of an action in moves, given the run before it.
///
/// A timeout, a command, a crash with its restart, and a request with its reply cost one each. Delivering a
/// message late costs one more, as in the search. Any other fault costs one, and ending a fault is free.
pub(crate) fn move_cost(run: &Run, action: &Action) -> u32 {
    match action {
        _ if run.world().check(action).is_err() => 0,
        Action::Deliver { message } => delivery_cost(run, *message),
        // In manual mode, these achieve no more than leaving the message or the server alone.
        Action::Drop { .. } | Action::Hold { .. } | Action::Pause { .. } => {
            u32::from(!run.world().is_manual())
        }
        _ => action.is_move().into(),
    }
}

/// Returns what an action costs a learner: as [`move_cost`], but nothing is added for a late message.
pub(crate) fn learner_cost(run: &Run, action: &Action) -> u32 {
    let is_reply = |name| {
        let content = run.world().network().packet(name).map(|packet| &packet.content);
        matches!(content, Some(PacketContent::Raft(message)) if !message.is_request())
    };
    match action {
        Action::Deliver { message } if is_reply(*message) => 0,
        _ => move_cost(run, action).min(1),
    }
}

fn delivery_cost(run: &Run, name: PacketName) -> u32 {
    let world = run.world();
    let Some(PacketContent::Raft(message)) = world.network().packet(name).map(|packet| &packet.content)
    else {
        // Client messages are included in the cost of the command.
        return 0;
    };
    if message.is_request() {
        return if is_current(world, message) { 1 } else { 2 };
    }

    let answers = |before: &PacketName| (before.from, before.to) == (name.to, name.from);
    let at_once = match run.actions().last().map(|stamped| &stamped.action) {
        Some(Action::Deliver { message }) => answers(message),
        _ => false,
    };
    u32::from(!at_once)
}

/// Whether the sender would send an identical message now.
fn is_current(world: &World, message: &Message) -> bool {
    let Some(sender) = world.server(message.from).filter(|server| server.up) else { return false };
    let sent = |effect: Option<Effect>| matches!(effect, Some(Effect::Send(now, _)) if now == *message);
    let to: ServerId = message.to;
    sent(sender.node.send_for(to, world.rules())) || sent(sender.node.send_heartbeat_for(to, world.rules()))
}
