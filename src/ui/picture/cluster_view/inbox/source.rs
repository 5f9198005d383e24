//! Reads the waiting messages from the run.

use crate::collections::by_key;
use crate::i18n::say;
use crate::raft::{Effect, Index, Input, Message, MessageBody, Node, Role, Term, Unobserved};
use crate::sim::{ClientId, Endpoint, Packet, PacketContent, PacketName, World};
use crate::ui::labels::{command_text, content_name, kind_label};
use crate::ui::picture::cluster_view::source::glyph;
use crate::ui::picture::cluster_view::view_model::MessageLabel;
use crate::ui::picture::lesson_display_settings::{HideablePictureLayer, LessonDisplaySettings};
use crate::ui::state::run_store::RunStore;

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
    /// The message's kind, for a screen reader.
    pub kind: String,
    pub is_held: bool,
    /// Whether the message's link is cut, so that only a manual delivery gets it through.
    pub is_cut_off: bool,
    pub is_heartbeat: bool,
    /// Whether the message gets no card, because it would change nothing but a timer.
    pub is_folded: bool,
    /// Whether the message was sent during the user's last move.
    pub is_new: bool,
}

/// Returns the undelivered messages, oldest first. While the clock runs, only held messages count.
pub fn list_cards(run_store: &RunStore, layers: Option<&LessonDisplaySettings>) -> Vec<MessageCard> {
    let move_start = run_store.move_start().unwrap_or(u64::MAX);
    run_store.with_shown(|run| {
        let world = run.world();
        let all_wait = world.is_manual() || !run_store.is_playing();
        let waiting = world.network().packets().filter(|packet| all_wait || packet.held);
        let card = |packet: &Packet| read_card(world, packet, layers, packet.cause.0 >= move_start);
        by_key(waiting, |packet| (packet.cause, packet.name)).into_iter().map(card).collect()
    })
}

fn read_card(
    world: &World,
    packet: &Packet,
    layers: Option<&LessonDisplaySettings>,
    is_new: bool,
) -> MessageCard {
    let message = if let PacketContent::Raft(message) = &packet.content { Some(message) } else { None };
    let is_heartbeat = match message.map(|message| &message.body) {
        Some(MessageBody::AppendEntries { entries, .. }) => entries.is_empty(),
        body => matches!(body, Some(MessageBody::AppendEntriesReply { count: 0, .. })),
    };

    // Always show requests other than heartbeats, and new replies to them: that they have no effect may be
    // the point.
    let may_fold = |message: &&Message| !packet.held && (is_heartbeat || !message.is_request() && !is_new);
    let is_folded =
        world.guest_ids().is_empty() && message.filter(may_fold).is_some_and(|it| is_idle(world, it, 2));

    let drawn = glyph(&packet.content, Some(12.0));
    let describe = |is_short| match (message.map(|message| &message.body), &drawn.label) {
        (Some(MessageBody::AppendEntries { .. }), _) if is_folded => say!("inbox-heartbeat").into(),
        (Some(body @ MessageBody::AppendEntries { .. }), _) => describe_append(body, layers, is_short),
        (_, MessageLabel::Text(text)) => text.to_string(),
        (_, MessageLabel::Word(kind)) => say!("stage-message-word", kind = *kind).into(),
        (_, MessageLabel::None) => say!("stage-message-word", kind = "ok").into(),
    };
    // Name the receiving client, since all clients share one inbox.
    let [text, short_text] = [false, true].map(describe).map(|text: String| match packet.name.to {
        Endpoint::Client(client) if client != ClientId::PERSON => format!("{client}: {text}"),
        _ => text,
    });

    let term = message.map(|message| message.term);
    MessageCard {
        name: packet.name,
        term: term.filter(|_| layers.is_none_or(|layers| layers.shows(HideablePictureLayer::Terms))),
        colour: term,
        text,
        short_text,
        kind: kind_label(content_name(&packet.content)).into(),
        is_held: packet.held,
        is_cut_off: world.network().is_cut(packet.name.from, packet.name.to),
        is_heartbeat,
        is_folded,
        is_new,
    }
}

/// Labels an AppendEntries with its command or its indexes. An empty one is shown as a check of prevLogIndex
/// (§5.3).
fn describe_append(body: &MessageBody, layers: Option<&LessonDisplaySettings>, short: bool) -> String {
    let MessageBody::AppendEntries { prev_index, entries, .. } = body else { return String::new() };
    let command = |(index, entry): (u64, &crate::raft::Entry)| {
        let mut text = command_text(&entry.payload);
        layers.iter().for_each(|layers| layers.fill_command(Index(index), entry.term, &mut text));
        text
    };
    let first = prev_index.next();
    let last = Index(prev_index.0 + entries.len() as u64);
    let commands: Vec<String> = (first.0..).zip(entries.iter()).take(2).map(command).collect();

    let shows_logs = layers.is_none_or(|layers| {
        layers.shows(HideablePictureLayer::Logs) && layers.shows(HideablePictureLayer::Terms)
    });
    match &commands[..] {
        [] if prev_index.0 > 0 && shows_logs => say!("inbox-probe", index = *prev_index, short).into(),
        [] => say!("inbox-leads").into(),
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
    use crate::learn::lesson::parse;

    fn list_texts(start: &str) -> Vec<String> {
        let lesson = parse(&format!("# A\nminutes: 1\n\nA.\n\n```start\n{start}\n```\n")).unwrap();
        let run = lesson.opening(0).unwrap();
        let packets = by_key(run.world().network().packets(), |packet| packet.name);
        let cards = packets.into_iter().map(|packet| read_card(run.world(), packet, None, false));
        cards.map(|card| if card.is_folded { format!("({})", card.text) } else { card.text }).collect()
    }

    #[test]
    fn a_heartbeat_folds_unless_it_or_its_reply_would_change_something() {
        let settled =
            "S1:L3 13 c2 / S2:F3 13 c2 / S3:F3 12 c1\nmanual\nexchange S1 S2\ndeliver S1 S3\ndrop S3 S1";
        // S3 knows its leader and would not change, but its refusal would lower nextIndex.
        assert_eq!(list_texts(&format!("{settled}\nheartbeat S1")), ["(heartbeat)", "have entry 2?"]);
        assert_eq!(list_texts(&format!("{settled}\npropose S1 x=1"))[0], "x = 1");
    }
}
