//! Recovers past log entries from the events that wrote them.

use super::formatting::format_command;
use super::trace_context::EventDescriptionContext;
use wavetank_base::i18n::LocalizedText;
use wavetank_raft::{Guard, Index, MessageBody, Payload, ReadMode, RoleName, Term};
use wavetank_sim::kv::{KvCommand, Op};
use wavetank_sim::{Action, Event, EventKind, PacketContent};

/// The most events that are searched for the one that wrote an entry.
const LOOK_BACK: usize = 2000;

/// The entry that an event wrote at an index: its term, and its command if the event has it.
pub(crate) fn written_entry(event: &Event, index: Index) -> Option<(Term, Option<Op>)> {
    let change = event.change.as_ref()?;
    let from = change.log_from?;
    if !(from..=change.after.last_index).contains(&index) {
        return None;
    }

    let delivered = match &event.what {
        EventKind::Delivered { content, .. } => Some(content),
        _ => None,
    };
    if let Some(PacketContent::Raft(message)) = delivered
        && let MessageBody::AppendEntries { prev_index, entries, .. } = &message.body
    {
        let at = index.0.checked_sub(prev_index.0 + 1)?;
        let entry = entries.get(usize::try_from(at).ok()?)?;
        return Some((entry.term, op_of(&entry.payload)));
    }

    let op = match (delivered, &event.what) {
        (Some(PacketContent::Request { op, .. }), _) => Some(op.clone()),
        (_, EventKind::Acted { action: Action::Propose { op, .. }, .. }) => Some(op.clone()),
        _ => None,
    };
    // Apart from AppendEntries, only a leader appends to its own log.
    (change.after.role == RoleName::Leader).then_some((change.after.term, op))
}

/// The command in an entry, if it has one.
#[must_use]
pub fn op_of(payload: &Payload) -> Option<Op> {
    let Payload::Command(bytes) = payload else { return None };
    KvCommand::decode(bytes).map(|command| command.op)
}

/// The term and the command that the event's server had at an index before the event, if recent events show them for certain.
pub(crate) fn command_before(
    event: &Event,
    index: Index,
    scene: EventDescriptionContext,
) -> Option<(Term, LocalizedText)> {
    // A restart may bring back an entry that was replaced only in memory.
    let decides = |other: &&Event| {
        other
            .change
            .as_ref()
            .is_some_and(|change| !change.before.up || change.log_from.is_some_and(|from| from <= index))
    };
    let earlier = scene.before(event.id).take(LOOK_BACK);
    let wrote = earlier.filter(|other| other.server == event.server).find(decides)?;

    // With a rule off, entries need not land where their message puts them.
    if wrote.guards.iter().any(Guard::broken) {
        return None;
    }
    let (term, op) = written_entry(wrote, index)?;
    Some((term, format_command(&op.filter(|op| !op.is_placeholder())?, ReadMode::Log)))
}
