//! Reads the waiting messages from the run.

use crate::labels::{command_text, content_name, kind_label};
use crate::picture::cluster_view::source::glyph;
use crate::picture::cluster_view::view_model::MessageLabel;
use crate::picture::lesson_display_settings::{HideablePictureLayer, LessonDisplaySettings};
use crate::state::run_store::RunStore;
use wavetank_base::collections::by_key;
use wavetank_base::i18n::say;
use wavetank_raft::{Effect, Index, Input, Message, MessageBody, Node, Role, Term, Unobserved};
use wavetank_sim::{ClientId, Endpoint, EventId, EventKind, Packet, PacketContent, PacketName, World};
use wavetank_timeline::Run;

/// The entry that a request names, for its receiver to compare with its own log.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct NamedLogEntry {
    /// The start of the fields' names in Figure 2: `prevLog` or `lastLog`.
    pub field: &'static str,
    pub index: Index,
    pub term: Term,
}

/// The contents of an undelivered message's card.
#[derive(Clone, Debug, PartialEq)]
pub struct MessageCard {
    pub name: PacketName,
    /// The sender's term. `None` for client messages, and if the lesson hides terms.
    pub term: Option<Term>,
    /// The term whose colour the card has.
    pub colour: Option<Term>,
    pub text: String,
    /// A shorter form of `text`, for a narrow card.
    pub short_text: String,
    /// `None` if the entry is the empty log's, or the lesson hides logs or terms.
    pub named_entry: Option<NamedLogEntry>,
    /// leaderCommit, if it matters more than the named entry.
    pub leader_commit: Option<Index>,
    /// The message's kind, for a screen reader.
    pub kind: String,
    pub is_held: bool,
    /// Whether the message's link is cut, so that only a manual delivery gets it through.
    pub is_cut_off: bool,
    pub is_request: bool,
    /// Whether the message gets no card, because it would change nothing but a timer.
    pub is_folded: bool,
    /// Whether the message was sent during the user's last move.
    pub is_new: bool,
    /// Whether a lesson's question is about the message.
    pub is_needed: bool,
}

/// Whether this is the recording of a learner's failed test. Its only card is the message that a step handles.
pub fn shows_handled_message(run_store: &RunStore, world: &World) -> bool {
    run_store.walkthroughs().has_walkthrough() && !world.guest_ids().is_empty() && !world.is_black_box()
}

/// Returns the message that a learner's server has just got.
fn read_handled(run: &Run) -> Option<MessageCard> {
    let world = run.world();
    let event = run.event(EventId(world.events().checked_sub(1)?))?;
    let EventKind::Delivered { message: name, content } = &event.what else { return None };
    let card = read_content(world, (*name, content, false), None, true);
    // The receiver has already acted on the leaderCommit, so only the named entry is still news.
    world.guest_ids().contains(name.to.server()?).then_some(MessageCard {
        is_cut_off: false,
        leader_commit: None,
        ..card
    })
}

pub fn is_handled(run_store: &RunStore) -> bool {
    run_store.with_shown(|run| shows_handled_message(run_store, run.world()))
}

/// Returns the undelivered messages, oldest first. While the clock runs, only held messages count.
pub fn list_cards(run_store: &RunStore, layers: Option<&LessonDisplaySettings>) -> Vec<MessageCard> {
    let move_start = run_store.move_start().unwrap_or(u64::MAX);
    run_store.with_shown(|run| {
        let world = run.world();
        if shows_handled_message(run_store, world) {
            return Vec::from_iter(read_handled(run));
        }
        let all_wait = world.is_manual() || !run_store.is_playing();
        let focus = layers.and_then(|layers| layers.focus);
        let shows = |end: Endpoint| focus.zip(end.server()).is_none_or(|(focus, id)| focus.contains(id));
        let waiting = world.network().packets().filter(|packet| all_wait || packet.held);
        let waiting = waiting.filter(|packet| shows(packet.name.from) && shows(packet.name.to));
        let card = |packet: &Packet| read_card(world, packet, layers, packet.cause.0 >= move_start);
        by_key(waiting, |packet| (packet.cause, packet.name)).into_iter().map(card).collect()
    })
}

pub fn read_card(
    world: &World,
    packet: &Packet,
    layers: Option<&LessonDisplaySettings>,
    is_new: bool,
) -> MessageCard {
    read_content(world, (packet.name, &packet.content, packet.held), layers, is_new)
}

fn read_content(
    world: &World,
    (name, content, is_held): (PacketName, &PacketContent, bool),
    layers: Option<&LessonDisplaySettings>,
    is_new: bool,
) -> MessageCard {
    let message = if let PacketContent::Raft(message) = content { Some(message) } else { None };
    let is_heartbeat = match message.map(|message| &message.body) {
        Some(MessageBody::AppendEntries { entries, .. }) => entries.is_empty(),
        body => matches!(body, Some(MessageBody::AppendEntriesReply { count: 0, .. })),
    };

    // Always show requests other than heartbeats, and new replies to them: that they have no effect may be
    // the point.
    let is_needed = layers.is_some_and(|layers| layers.needed_messages.contains(&name));
    let may_fold =
        |message: &&Message| !is_held && !is_needed && (is_heartbeat || !message.is_request() && !is_new);
    let is_folded =
        world.guest_ids().is_empty() && message.filter(may_fold).is_some_and(|it| is_idle(world, it, 2));

    let drawn = glyph(content, Some(12.0));
    let describe = |is_short| match (message.map(|message| &message.body), &drawn.label) {
        (Some(body @ MessageBody::AppendEntries { .. }), _) => describe_append(body, layers, is_short),
        (_, MessageLabel::Text(text)) => text.to_string(),
        (_, MessageLabel::Word(kind)) => say!("stage-message-word", kind = *kind).into(),
        (_, MessageLabel::None) => say!("stage-message-word", kind = "acknowledged").into(),
    };
    // Name the receiving client, since all clients share one inbox.
    let [text, short_text] = [false, true].map(describe).map(|text: String| match name.to {
        Endpoint::Client(client) if client != ClientId::PERSON => format!("{}: {text}", client.short_name()),
        _ => text,
    });

    let shows_entries = layers.is_none_or(|layers| {
        layers.shows(HideablePictureLayer::Logs) && layers.shows(HideablePictureLayer::Terms)
    });
    let term = message.map(|message| message.term);
    MessageCard {
        name,
        term: term.filter(|_| layers.is_none_or(|layers| layers.shows(HideablePictureLayer::Terms))),
        colour: term,
        text,
        short_text,
        named_entry: message.filter(|_| shows_entries).and_then(|message| find_named_entry(&message.body)),
        leader_commit: message.filter(|_| shows_entries).and_then(|message| find_new_commit(world, message)),
        kind: kind_label(content_name(content)).into(),
        is_held,
        is_cut_off: world.network().is_cut(name.from, name.to),
        is_request: message.is_some_and(Message::is_request),
        is_folded,
        is_new,
        is_needed,
    }
}

fn find_named_entry(body: &MessageBody) -> Option<NamedLogEntry> {
    let (field, index, term) = match *body {
        MessageBody::AppendEntries { prev_index, prev_term, .. } => ("prevLog", prev_index, prev_term),
        MessageBody::RequestVote { last_index, last_term, .. }
        | MessageBody::PreVote { last_index, last_term, .. } => ("lastLog", last_index, last_term),
        _ => return None,
    };
    (index.0 > 0).then_some(NamedLogEntry { field, index, term })
}

/// Returns a waiting request's leaderCommit if it is news to the follower, and the consistency check is routine:
/// there is no previous entry, or a heartbeat follows acknowledged ones. The follower's log is not read, since
/// that would give away its answer.
pub fn find_new_commit(world: &World, message: &Message) -> Option<Index> {
    let MessageBody::AppendEntries { prev_index, leader_commit, ref entries, .. } = message.body else {
        return None;
    };
    let progress = world.server(message.from)?.node.progress(message.to);
    let is_routine = if entries.is_empty() { progress?.matched >= prev_index } else { prev_index.0 == 0 };
    (is_routine && leader_commit > world.server(message.to)?.node.commit()).then_some(leader_commit)
}

/// Labels an AppendEntries with its command or its indexes.
fn describe_append(body: &MessageBody, layers: Option<&LessonDisplaySettings>, short: bool) -> String {
    let MessageBody::AppendEntries { prev_index, entries, .. } = body else { return String::new() };
    let command = |(index, entry): (u64, &wavetank_raft::Entry)| {
        let mut text = command_text(&entry.payload);
        layers.iter().for_each(|layers| layers.fill_command(Index(index), entry.term, &mut text));
        text
    };
    let first = prev_index.next();
    let last = Index(prev_index.0 + entries.len() as u64);
    let commands: Vec<String> = (first.0..).zip(entries.iter()).take(2).map(command).collect();

    match &commands[..] {
        [] => say!("inbox-heartbeat").into(),
        [only] if !only.is_empty() => only.clone(),
        [_] => say!("inbox-entry", index = first).into(),
        _ => say!("inbox-entries", first, last, count = entries.len(), short).into(),
    }
}

/// Returns whether delivering a message, and the messages that it triggers up to `hops` deep, would change
/// only timers.
fn is_idle(world: &World, message: &Message, hops: u8) -> bool {
    let Some(server) = world.server(message.to).filter(|_| hops > 0) else { return false };
    let read_state = |node: &Node| {
        let progress = node.progress(message.from).map(|it| (it.next, it.matched, it.round));
        let role = Some(node.role().clone()).filter(|role| !matches!(role, Role::Leader(_)));
        (role, progress, node.commit())
    };

    let mut node = server.node.clone();
    let mut effects = Vec::new();
    node.step(Input::Received(message.clone()), world.rules(), &mut Unobserved, &mut effects);

    let is_harmless = |effect: &Effect| match effect {
        Effect::SetTimer(..) | Effect::CancelTimer(_) => true,
        Effect::Send(next, _) => is_idle(world, next, hops - 1),
        _ => false,
    };
    read_state(&node) == read_state(&server.node) && effects.iter().all(is_harmless)
}

#[cfg(test)]
mod tests {
    use super::*;
    use wavetank_lessons::parse;

    fn list_waiting(start: &str) -> Vec<MessageCard> {
        let lesson = parse(&format!("# A\nminutes: 1\n\nA.\n\n```start\n{start}\n```\n")).unwrap();
        let run = lesson.opening(0).unwrap();
        let packets = by_key(run.world().network().packets(), |packet| packet.name);
        packets.into_iter().map(|packet| read_card(run.world(), packet, None, false)).collect()
    }

    fn list_texts(start: &str) -> Vec<String> {
        let cards = list_waiting(start).into_iter();
        cards.map(|card| if card.is_folded { format!("({})", card.text) } else { card.text }).collect()
    }

    #[test]
    fn a_heartbeat_shows_a_new_leader_commit_unless_its_check_is_in_doubt() {
        let list_commits = |moves: &str| {
            let start = format!("S1:L1 1 / S2:F1 1 / S3:F1\nmanual\nexchange S1 S2\n{moves}");
            list_waiting(&start)
                .iter()
                .filter_map(|it| Some((it.name.to.to_string(), it.leader_commit?)))
                .collect::<Vec<_>>()
        };
        assert_eq!(list_commits("heartbeat S1"), [("S2".into(), Index(1))]);
        assert_eq!(list_commits("heartbeat S1\nexchange S1 S2\nheartbeat S1"), []);
    }

    #[test]
    fn a_heartbeat_folds_unless_it_or_its_reply_would_change_something() {
        let settled =
            "S1:L3 13 c2 / S2:F3 13 c2 / S3:F3 12 c1\nmanual\nexchange S1 S2\ndeliver S1 S3\ndrop S3 S1";
        // S3 knows its leader and would not change, but its refusal would lower nextIndex.
        assert_eq!(list_texts(&format!("{settled}\nheartbeat S1")), ["(heartbeat)", "heartbeat"]);
        assert_eq!(list_texts(&format!("{settled}\npropose S1 x=1"))[0], "x = 1");
    }
}
