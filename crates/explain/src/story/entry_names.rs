//! Names entries by what they hold, such as "x = 1" or "the removal of S3".

use crate::account::{Cluster, EntryId, Span};
use crate::sentences::{
    EventDescriptionContext, command_before, format_command, format_entry_range, members, op_of,
    written_entry,
};
use wavetank_base::i18n::{LocalizedText, LocalizedTextArgument, all, say};
use wavetank_raft::{Configuration, Entry, Index, MessageBody, Payload, ReadMode, RoleName, Term};
use wavetank_sim::kv::Op;
use wavetank_sim::{Event, EventKind, PacketContent};
use wavetank_timeline::Run;

/// More entries than this are named by their indexes.
const NAMED_MAX: u64 = 2;
/// The most events that are searched for an entry.
const LOOK_BACK: usize = 2000;

/// The most committed entries that are searched for another with the same command.
const TWINS_MAX: usize = 64;

/// What is known of the entries as of an event.
#[derive(Clone, Copy)]
pub(super) struct EntryNames<'a> {
    pub run: &'a Run,
    pub scene: EventDescriptionContext<'a>,
    pub event: &'a Event,
    /// Whether an index and a term identify an entry.
    pub is_sound: bool,
}

impl<'a> EntryNames<'a> {
    /// The event and those before it, newest first.
    fn history(self) -> impl Iterator<Item = &'a Event> {
        std::iter::once(self.event).chain(self.scene.before(self.event.id))
    }

    /// Names entries of the AppendEntries that arrives in the event.
    pub fn carried(self, span: Span) -> LocalizedTextArgument {
        name_span(span, &|index| self.name(find_carried(self.event, index)?))
    }

    pub fn committed(self, span: Span) -> LocalizedTextArgument {
        name_span(span, &|index| self.name(&self.find_committed(index)?))
    }

    pub fn find_committed(self, index: Index) -> Option<Entry> {
        if self.is_sound { Some(self.run.checker().entry_committed_at(index)?.0) } else { None }
    }

    /// Names overwritten entries, of which the last had this term.
    pub fn deleted(self, span: Span, term: Term) -> LocalizedTextArgument {
        name_span(span, &|index| {
            if !self.is_sound {
                return None;
            }
            let written = command_before(self.event, index, self.scene).map(|(_, command)| command);
            // A leader that is cut off keeps resending its entries, long after they were written.
            let mut resent = self
                .history()
                .take(LOOK_BACK)
                .filter(|other| find_carried(other, span.1).is_some_and(|last| last.term == term));
            written.or_else(|| self.name(resent.find_map(|other| find_carried(other, index))?))
        })
    }

    /// Names an entry by its command, wherever it is or was.
    pub fn by_id(self, (index, term): EntryId) -> LocalizedText {
        let mut stored = self.run.world().servers().iter().filter_map(|it| it.node.log().get(index));
        let op = match stored.find(|entry| entry.term == term) {
            Some(entry) => op_of(&entry.payload),
            None => self
                .history()
                .filter_map(|it| written_entry(it, index))
                .find(|it| it.0 == term)
                .and_then(|it| it.1),
        };
        op.and_then(name_command).unwrap_or_else(|| format_entry_range(index, index))
    }

    /// The same, with its index and term if another entry with that command is committed.
    pub fn uncommitted(self, id @ (index, term): EntryId, cluster: &Cluster) -> LocalizedText {
        let entry = self.by_id(id);
        let is_twin = |at: Index| {
            self.find_committed(at).is_some_and(|other| {
                (at, other.term) != id
                    && op_of(&other.payload).and_then(name_command).as_ref() == Some(&entry)
            })
        };
        let has_twin = (1..=cluster.committed.0).rev().take(TWINS_MAX).map(Index).any(is_twin);
        if has_twin { say!("story-twin", entry, index, term) } else { entry }
    }

    pub fn name(self, entry: &Entry) -> Option<LocalizedText> {
        match &entry.payload {
            Payload::Noop => Some(say!("story-no-op")),
            Payload::Configuration(new) => Some(self.configuration(new)),
            command => name_command(op_of(command)?),
        }
    }

    /// Names a configuration by who joins or leaves, if recent events show the one before it (§6).
    pub fn configuration(self, new: &Configuration) -> LocalizedText {
        let mut changes = self.history().take(LOOK_BACK).filter_map(|event| event.change.as_ref());
        let appended = changes.find(|it| {
            it.after.role == RoleName::Leader
                && it.after.configuration == *new
                && it.before.configuration != *new
        });
        let named = appended.and_then(|it| name_change(&it.before.configuration, new));
        named.unwrap_or_else(|| say!("story-members", joint = new.is_joint(), members = members(new)))
    }
}

fn name_change(old: &Configuration, new: &Configuration) -> Option<LocalizedText> {
    let changes = [
        ("voter", new.voters.minus(old.members())),
        ("promotion", new.voters.and(old.learners)),
        ("learner", new.learners.minus(old.members())),
        ("demotion", new.learners.and(old.voters)),
        ("removal", old.members().minus(new.members())),
    ];
    let mut changes = changes.into_iter().filter(|(_, servers)| !servers.is_empty());
    let (kind, servers) = changes.next()?;
    let is_simple = changes.next().is_none() && !old.is_joint() && !new.is_joint();
    is_simple.then(|| say!("story-change", kind, servers))
}

pub(super) fn name_command(op: Op) -> Option<LocalizedText> {
    (!op.is_placeholder()).then(|| format_command(&op, ReadMode::Log))
}

/// Names a few entries by what they hold. If there are many, or they are alike, or `name` does not know one, gives their indexes.
fn name_span((from, to): Span, name: &dyn Fn(Index) -> Option<LocalizedText>) -> LocalizedTextArgument {
    let is_short = to.0 - from.0 < NAMED_MAX;
    let names: Option<Vec<_>> =
        if is_short { (from.0..=to.0).map(|index| name(Index(index))).collect() } else { None };
    let names = names.filter(|names| !matches!(&names[..], [one, other] if one == other));
    names.map_or_else(|| format_entry_range(from, to).into(), all)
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
