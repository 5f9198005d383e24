//! The sides of a partition, and the local client through which the user writes on each. All of it is derived from
//! the run, so it follows seeks, branches and reloads.

use wavetank_explain::layout::sides::groups;
use wavetank_raft::{RoleName, ServerId, ServerSet};
use wavetank_sim::kv::Op;
use wavetank_sim::{Action, ClientId, EventId, Server, World};
use wavetank_timeline::term_history::RecordedCutLinks;
use wavetank_timeline::{Run, TermHistory, TimedAction};

/// The most actions that are searched for the user's latest requests.
const LOOK_BACK: usize = 200;

/// Returns the links that were cut just before an event.
#[must_use]
pub fn cuts_before(history: &TermHistory, event: Option<EventId>) -> RecordedCutLinks {
    event.and_then(|id| history.cuts().at(id.0)).map(|it| it.what).unwrap_or_default()
}

/// Returns the sides of the partition, or nothing if there is none. Servers that are gone for good form no side.
#[must_use]
pub fn list_sides(world: &World) -> Vec<ServerSet> {
    if !world.network().any_cut() {
        return Vec::new();
    }
    let mut sides = groups(world.servers().len() as u8, world.network().cuts());
    sides.retain(|side| side.iter().any(|id| world.server(id).is_some_and(|server| !server.retired)));
    if sides.len() > 1 { sides } else { Vec::new() }
}

/// Returns a server's side, during a partition.
#[must_use]
pub fn side_of(world: &World, id: ServerId) -> Option<ServerSet> {
    list_sides(world).into_iter().find(|side| side.contains(id))
}

/// Returns the action that puts a server on `side`, or on a side of its own if that is empty.
#[must_use]
pub fn move_to_side(world: &World, id: ServerId, side: ServerSet) -> Action {
    let moved = ServerSet::from_iter([id]);
    let others = groups(world.servers().len() as u8, world.network().cuts());
    let others =
        others.into_iter().map(|other| other.minus(side).minus(moved)).filter(|other| !other.is_empty());
    separate(others.chain([side.or(moved)]).collect())
}

/// Returns the action that leaves exactly these sides.
#[must_use]
pub fn separate(sides: Vec<ServerSet>) -> Action {
    if sides.len() > 1 { Action::Partition { groups: sides } } else { Action::Heal }
}

/// Returns the action that puts the servers after the first `known` on one side of a partition: the leader's, or else the
/// largest. A new server reaches all others, and so would join the sides.
#[must_use]
pub fn place_new_servers(world: &World, known: u8) -> Option<Action> {
    let cuts = world.network().cuts();
    let new = world.ids().skip(known.into()).filter(|id| cuts[id.slot()].is_empty()).collect::<ServerSet>();
    let mut sides = groups(known, cuts);
    if new.is_empty() || sides.len() < 2 {
        return None;
    }
    let leader = world.leader().map(|server| server.node.id());
    let side =
        sides.iter_mut().max_by_key(|side| (leader.is_some_and(|id| side.contains(id)), side.len()))?;
    *side = side.or(new);
    Some(separate(sides))
}

/// Returns the actions that also cut these links, in both directions. If that makes new sides, they begin with a partition.
#[must_use]
pub fn cut_links(world: &World, links: &[(ServerId, ServerId)]) -> Vec<Action> {
    let before = world.network().cuts();
    let mut after = *before;
    for &(a, b) in links {
        after[a.slot()].insert(b);
        after[b.slot()].insert(a);
    }
    let [old_sides, sides] = [before, &after].map(|cuts| groups(world.servers().len() as u8, cuts));
    let cut = world.ids().flat_map(|from| after[from.slot()].iter().map(move |to| (from, to)));
    let to_action = |(from, to)| Action::Cut { from, to };
    if sides.len() == old_sides.len() {
        return cut.filter(|(from, to)| !before[from.slot()].contains(*to)).map(to_action).collect();
    }

    // A partition restores the links within its sides.
    let within = cut.filter(|(from, to)| sides.iter().any(|side| side.contains(*from) && side.contains(*to)));
    [separate(sides.clone())].into_iter().chain(within.map(to_action)).collect()
}

/// Returns the latest actions, newest first.
pub fn list_recent_actions(run: &Run) -> impl Iterator<Item = &TimedAction> + Clone {
    run.actions().iter().rev().take(LOOK_BACK)
}

#[must_use]
pub fn cuts_links(action: &Action) -> bool {
    matches!(action, Action::Partition { .. } | Action::Cut { .. } | Action::LinkPreset { .. })
}

/// Returns the client of each request since the user last cut links, newest first.
pub fn list_recent_senders(run: &Run) -> impl Iterator<Item = ClientId> {
    list_recent_actions(run).take_while(|done| !cuts_links(&done.action)).filter_map(sender_of)
}

/// Returns the client of the user's latest request.
#[must_use]
pub fn last_sender(run: &Run) -> Option<ClientId> {
    list_recent_actions(run).find_map(sender_of)
}

fn sender_of(done: &TimedAction) -> Option<ClientId> {
    match done.action {
        Action::Submit { client, .. } => Some(client.unwrap_or(ClientId::PERSON)),
        _ => None,
    }
}

/// Returns the key that the user wrote last.
#[must_use]
pub fn last_written_key(run: &Run) -> Option<&str> {
    list_recent_actions(run).find_map(|done| match &done.action {
        Action::Submit { op: Op::Get { .. }, .. } => None,
        Action::Submit { op, .. } | Action::Propose { op, .. } => op.key(),
        _ => None,
    })
}

/// Returns the server that led when the links were last cut.
fn find_old_leader(world: &World, history: &TermHistory) -> Option<ServerId> {
    let cut = history.cuts().at(world.events())?.after;
    let states = world.ids().zip(history.lanes()).filter_map(|(id, lane)| Some((id, lane.at(cut)?.what)));
    states
        .filter(|(_, then)| then.role == RoleName::Leader)
        .max_by_key(|(_, then)| then.term)
        .map(|(id, _)| id)
}

/// Returns one server of each side that has a running one, best first: those that the user has sent at, the old leader,
/// and then any. A new leader is not preferred, or the side's button would change under the pointer.
#[must_use]
pub fn list_hosts(run: &Run, history: &TermHistory) -> Vec<ServerId> {
    let world = run.world();
    let mut sides = list_sides(world);
    if sides.is_empty() {
        return Vec::new();
    }

    let used = list_recent_senders(run).filter_map(ClientId::local_server);
    let old_leader = find_old_leader(world, history);
    let old_side = old_leader.and_then(|id| side_of(world, id)).unwrap_or_default();
    let running = used
        .chain(old_leader)
        .chain(old_side.iter())
        .chain(world.ids())
        .filter(|id| world.server(*id).is_some_and(Server::is_active));
    running.filter(|id| sides.extract_if(.., |side| side.contains(*id)).count() > 0).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use wavetank_scripts::scenario::play;
    use wavetank_sim::Setup;
    use wavetank_timeline::{SeekTarget, Timeline};

    #[test]
    fn the_first_host_is_on_the_side_used_last_and_at_first_the_old_leader() {
        for (commands, hosts) in [
            ("", ""),
            ("cut S1 S2", ""),
            ("partition S3 S4", "S4 S1"),
            ("partition S3 S4\nstate S4 follower", "S4 S1"),
            ("partition S3 S4\nkill S4", "S3 S1"),
            ("partition S3 S4\nclient S5 x = 1", "S5 S4"),
            ("partition S3 S4\nclient S5 x = 1\nclient S3 x = 2", "S3 S5"),
            ("partition S3 S4\nclient S5 x = 1\nkill S5", "S4 S1"),
            ("client S5 x = 1\npartition S3 S4", "S4 S1"),
            ("partition S4 | S1 S2 | S3 S5", "S4 S1 S3"),
        ] {
            let run = play(&format!("timeout S4\n{commands}"), &Setup::new(5, 1)).unwrap().run;
            let mut timeline = Timeline::of(&run.recording()).unwrap();
            timeline.seek(SeekTarget::End, u64::MAX);
            assert_eq!(
                Vec::from_iter(list_hosts(&run, timeline.term_history()).iter().map(ToString::to_string))
                    .join(" "),
                hosts,
                "{commands}"
            );
        }
    }
}
