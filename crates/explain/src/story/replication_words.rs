//! Words for followers that store, overwrite and commit entries (§5.3).

use super::round::{Replication, Round, Span};
use crate::explain::{
    EventDescriptionContext, EventSentence, command_before, format_command, format_entry_range, is_slow,
    join_sentences, members, op_of, sentence,
};
use crate::i18n::{LocalizedText, LocalizedTextArgument, all, say};
use crate::raft::{Entry, Index, MessageBody, Payload, ReadMode, RoleName, Term};
use crate::sim::{Event, EventKind, PacketContent, ServerStateChange};
use crate::timeline::Run;
use crate::why_questions::discards_uncommitted;

/// More entries than this are named by their indexes.
const NAMED_MAX: u64 = 2;
/// The most events that are searched for an overwritten entry.
const LOOK_BACK: usize = 2000;

pub(super) fn describe(
    replication: Replication,
    round: &Round,
    first: &EventSentence,
    run: &Run,
    scene: EventDescriptionContext,
) -> LocalizedText {
    let Replication { leader, lost_role, deleted, stored, is_late, learned } = replication;
    let event = round.last();
    let servers = round.servers();
    let count = servers.len();

    let new = stored.map(|span| name_entries(span, |index| name_entry(find_carried(event, index)?)));
    let committed = learned.map(|span| (name_committed(span, round, run), span.0 == span.1));
    let does = match (deleted, new) {
        (Some((span, term)), Some(new)) => {
            say!("story-replaces", count, old = name_deleted(span, term, round, scene), new)
        }
        (None, Some(entries)) if is_late && lost_role.is_none() => {
            say!("story-catches-up", count, entries, leader)
        }
        (None, Some(entries)) if round.events.iter().all(|it| it.waiting > 0 && is_slow(it, scene)) => {
            say!("story-writes-slowly", count, entries)
        }
        (None, Some(entries)) => say!("story-stores", count, entries),
        (_, None) => match committed.clone() {
            Some((entries, one)) => say!("story-learns", count, entries, one),
            None => say!("story-follows", count, leader),
        },
    };
    let role = lost_role.map(|role| match role {
        RoleName::Leader => "leader",
        RoleName::Candidate => "candidate",
        _ => "other",
    });
    let mut text = match role {
        Some(role) => say!("story-yields", role, count, servers, does),
        None => say!("event-does", server = servers, does),
    };

    if let Some(count) = discards_uncommitted(run, first) {
        text = join_sentences(text, say!("story-never-committed", count));
    }
    if let Some(change) = event.change.as_ref().filter(|it| it.before.configuration != it.after.configuration)
    {
        text =
            join_sentences(text, say!("story-configuration", members = members(&change.after.configuration)));
    }
    if let (Some((entries, one)), Some(_)) = (committed, stored) {
        text = join_sentences(text, say!("story-also-learns", leader, entries, one));
    }
    text
}

/// Describes a snapshot that takes the place of a conflicting last entry (§7).
pub(super) fn describe_snapshot(
    round: &Round,
    run: &Run,
    scene: EventDescriptionContext,
) -> Option<LocalizedText> {
    let EventKind::Delivered { content: PacketContent::Raft(message), .. } = &round.last().what else {
        return None;
    };
    let ServerStateChange { before, after, .. } = round.last().change.as_ref()?;
    let last = before.last_index;
    let is_covered = matches!(message.body, MessageBody::InstallSnapshot { .. })
        && before.commit < last
        && last <= after.commit;
    if !round.is_sound || !is_covered || run.checker().committed_at(last)?.0 == before.last_term {
        return None;
    }

    let old = command_before(round.last(), last, scene)
        .map_or(format_entry_range(last, last), |(_, command)| command);
    let text = say!("story-snapshot-erases", server = message.to, leader = message.from, old);
    Some(join_sentences(text, sentence(round.last(), scene).text))
}

/// Names a few entries by what they hold. If there are many, or `name` does not know one, gives their indexes.
fn name_entries((from, to): Span, name: impl Fn(Index) -> Option<LocalizedText>) -> LocalizedTextArgument {
    let is_short = to.0 - from.0 < NAMED_MAX;
    let names: Option<Vec<_>> =
        if is_short { (from.0..=to.0).map(|index| name(Index(index))).collect() } else { None };
    names.map_or_else(|| format_entry_range(from, to).into(), all)
}

fn name_entry(entry: &Entry) -> Option<LocalizedText> {
    match &entry.payload {
        Payload::Noop => Some(say!("story-no-op")),
        Payload::Configuration(_) => Some(say!("story-new-configuration")),
        command => {
            op_of(command).filter(|op| !op.is_placeholder()).map(|op| format_command(&op, ReadMode::Log))
        }
    }
}

fn name_committed(span: Span, round: &Round, run: &Run) -> LocalizedTextArgument {
    name_entries(span, |index| {
        if round.is_sound { name_entry(&run.checker().entry_committed_at(index)?.0) } else { None }
    })
}

/// Names overwritten entries, of which the last had this term.
fn name_deleted(
    (from, to): Span,
    term: Term,
    round: &Round,
    scene: EventDescriptionContext,
) -> LocalizedTextArgument {
    let event = round.last();
    let name = |index| {
        let written = command_before(event, index, scene).map(|(_, command)| command);
        // A leader that is cut off keeps resending its entries, long after they were written.
        let mut resent = scene
            .before(event.id)
            .take(LOOK_BACK)
            .filter(|other| find_carried(other, to).is_some_and(|last| last.term == term));
        written.or_else(|| name_entry(resent.find_map(|other| find_carried(other, index))?))
    };

    let old = name_entries((from, to), |index| if round.is_sound { name(index) } else { None });
    // A resent command may replace its own first attempt.
    let new = name_entries((from, to), |index| name_entry(find_carried(event, index)?));
    if old == new { say!("story-older", entries = old).into() } else { old }
}

/// Returns the entry at `index` in the AppendEntries that arrives or is lost in this event.
fn find_carried(event: &Event, index: Index) -> Option<&Entry> {
    let (EventKind::Delivered { content, .. } | EventKind::Dropped { content, .. }) = &event.what else {
        return None;
    };
    let PacketContent::Raft(message) = content else { return None };
    let MessageBody::AppendEntries { prev_index, entries, .. } = &message.body else { return None };
    entries.get(usize::try_from(index.0.checked_sub(prev_index.0 + 1)?).ok()?)
}
