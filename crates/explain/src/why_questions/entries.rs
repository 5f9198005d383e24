//! Answers questions about log entries: their origin and replicas, and why they are committed, uncommitted or
//! deleted.

use super::answer::QuestionAnswer;
use super::context::QuestionContext;
use super::elections::describe_needed;
use super::fault_model_compliance::was_always_sound;
use super::rule_to_figure2_line::Figure2Line;
use super::{LogEntryRef, RunQuestion, ServerWhyQuestion};
use crate::sentences::{LogEntriesChange, SentenceClaim, why_not_committed, written_entry};
use wavetank_base::i18n::{LocalizedText, LocalizedTextArgument, say};
use wavetank_raft::{Guard, Index, Payload, RoleName, Rule, ServerId, ServerSet, Term, quorum};
use wavetank_sim::kv::{KvCommand, Op};
use wavetank_sim::{Event, EventId, EventKind, PacketContent, Server};
use wavetank_timeline::{Recording, Run};

/// Returns the entry's term from the named log, or else from the newest leader's, or else from any.
pub(super) fn term_of(view: QuestionContext, slot: LogEntryRef) -> Option<Term> {
    let at = |server: &Server| server.node.log().term_at(slot.index).filter(|_| slot.index.0 > 0);
    if let Some(id) = slot.log {
        return at(view.server(id)?);
    }
    let of_leader = view.world().leader().and_then(at);
    of_leader.or_else(|| view.world().servers().iter().filter_map(at).max())
}

/// Whether the referenced entry is committed.
pub(super) fn is_committed(run: &Run, slot: LogEntryRef) -> bool {
    let own = term_of(QuestionContext { run, upto: None }, slot);
    run.checker().committed_at(slot.index).is_some_and(|(term, _)| own.is_none_or(|own| own == term))
}

/// Returns the first event in which a leader committed `index`.
fn commit_event(view: QuestionContext<'_>, index: Index) -> Option<&Event> {
    let commits = |event: &&Event| {
        event.change.as_ref().is_some_and(|change| {
            let (before, after) = (*change.before, *change.after);
            before.role == RoleName::Leader && before.commit < index && index <= after.commit
        })
    };
    // Events come newest first, so the last match is the earliest.
    view.events().filter(commits).last()
}

/// Why an entry is committed, or why not.
pub(super) fn explain_commitment(view: QuestionContext, slot: LogEntryRef) -> QuestionAnswer {
    let index = slot.index;
    let own = term_of(view, slot);
    match view.run.checker().committed_at(index) {
        Some((term, _)) if own.is_none_or(|own| own == term) => explain_committed(view, slot),
        Some((term, _)) => {
            let server = slot.server_argument();
            let own = own.unwrap_or_default();
            QuestionAnswer::new(say!("answer-other-committed", index, server, own, term))
                .with_rule(Rule::DeleteConflicts)
                // The server still has its own entry, so it is too early to ask why that was lost.
                .follow_up(RunQuestion::Committed(LogEntryRef { index, log: None }))
        }
        None => explain_uncommitted(view, slot, own),
    }
}

fn explain_committed(view: QuestionContext, slot: LogEntryRef) -> QuestionAnswer {
    let index = slot.index;
    let answer = match commit_event(view, index) {
        Some(event) => QuestionAnswer::new(say!("answer-told", event = view.describe(event).text))
            .with_rule(Rule::CommitAfterQuorum)
            .with_events([event.id]),
        None => QuestionAnswer::new(say!("answer-committed-before", index, whole = view.has_whole_trace()))
            .with_figure2_line(Figure2Line::LeaderCommits),
    };

    let behind = slot.log.and_then(|id| view.server(id)).filter(|server| server.node.commit() < index);
    let is_new_leader =
        |it: &Server| it.up && it.node.is_leader() && it.node.log().last_term() < it.node.term();
    let remedy = behind.filter(|it| is_new_leader(it)).map(|_| say!("answer-leader-finds-out"));
    let behind = behind.map(|server| {
        say!("answer-does-not-know", server = server.node.id(), commit = server.node.commit(), up = server.up)
    });
    answer.and_some(behind).and_some(remedy).follow_up(RunQuestion::Safe(slot))
}

fn explain_uncommitted(view: QuestionContext, slot: LogEntryRef, own: Option<Term>) -> QuestionAnswer {
    let index = slot.index;
    let leader = view.world().leader();
    // An entry that the leader lacks is explained by a log that has it.
    let has_it = |server: &&Server| server.node.log().term_at(index) == own;
    let holder = || leader.into_iter().chain(view.world().servers()).find(has_it).map(|it| it.node.id());
    if let (Some(server), Some(own), Some(leader)) = (slot.log.or_else(holder), own, leader) {
        let (log, term, leader) = (leader.node.log(), leader.node.term(), leader.node.id());
        let there = log.term_at(index);
        if own > term {
            let text = say!("answer-later-than-leader", server, index, own, leader, term);
            return QuestionAnswer::new(text)
                .with_figure2_line(Figure2Line::LeaderCommits)
                .follow_up(RunQuestion::Progress);
        }
        if there != Some(own) && index > log.base_index() {
            let has = there.is_some();
            let other = there.unwrap_or_default();
            return QuestionAnswer::new(say!(
                "answer-not-in-leaders-log",
                server,
                index,
                own,
                leader,
                term,
                has,
                other
            ))
            .and_some((!has && was_always_sound(view.run)).then(|| possible_entry_fate(view, own)))
            .and_some(too_few_copies(view, server, index, own))
            .with_figure2_line(Figure2Line::LeaderCommits)
            .follow_up(RunQuestion::Safe(slot))
            .follow_up(RunQuestion::Server(ServerWhyQuestion::ELECTED, leader));
        }
    }

    let answer = QuestionAnswer::new(why_not_committed(view.world(), index))
        .with_figure2_line(Figure2Line::LeaderCommits);
    let Some(leader) = leader else { return answer.follow_up(RunQuestion::Progress) };
    let behind = |server: &&Server| {
        let id = server.node.id();
        id != leader.node.id() && leader.node.progress(id).is_some_and(|progress| progress.matched < index)
    };
    let members = leader.node.configuration().members();
    let behind = view.world().servers().iter().filter(|it| members.contains(it.node.id())).find(behind);

    let answer = answer.follow_up(RunQuestion::Safe(slot)).follow_up(RunQuestion::Progress);
    match behind {
        Some(server) => answer.follow_up(RunQuestion::Server(ServerWhyQuestion::NEXT, server.node.id())),
        None => answer,
    }
}

/// Which servers have an entry of this server's log, if they are no majority of its configuration.
fn too_few_copies(view: QuestionContext, id: ServerId, index: Index, term: Term) -> Option<LocalizedText> {
    let configuration = view.server(id)?.node.configuration();
    let holders = view.world().servers().iter().filter(|it| it.node.log().term_at(index) == Some(term));
    let copies: ServerSet = holders.map(|it| it.node.id()).collect();
    (!quorum::is_quorum(configuration, copies)).then(|| {
        say!("answer-too-few-copies", copies, needed = describe_needed(configuration, "voters", false))
    })
}

/// What can become of an entry from term `own` that lies beyond the leader's log. Terms never decrease along a log, so the entry
/// cannot follow a committed one from a later term.
fn possible_entry_fate(view: QuestionContext, own: Term) -> LocalizedText {
    let index = view.run.checker().committed();
    let term = view.run.checker().committed_at(index).map(|(term, _)| term).unwrap_or_default();
    say!("answer-left-over", never = term > own, index, term)
}

/// What is known of an entry's origin and its copies.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct EntryOriginAndReplicas {
    /// The leader that appended the entry, the time, and the event. `None` if the trace no longer has the
    /// event, or the entry is from the initial state.
    pub created: Option<(ServerId, u64, EventId)>,
    /// The entry's command, if known.
    pub op: Option<Op>,
    /// The servers whose logs have or had the entry.
    pub copies: ServerSet,
    /// The time and event of the commit.
    pub committed: Option<(u64, EventId)>,
}

/// Returns the history of the entry with this index and term.
#[must_use]
pub fn entry_history(run: &Run, index: Index, term: Term) -> EntryOriginAndReplicas {
    collect_history(QuestionContext { run, upto: None }, index, term)
}

fn collect_history(view: QuestionContext, index: Index, term: Term) -> EntryOriginAndReplicas {
    let mut history = EntryOriginAndReplicas::default();
    for event in view.events() {
        let Some(server) = event.server else { continue };
        let Some((_, op)) = written_entry(event, index).filter(|(of, _)| *of == term) else { continue };
        history.copies.insert(server);
        history.op = op.or(history.op);
        let leads = event.change.as_ref().is_some_and(|it| it.after.role == RoleName::Leader);
        if leads {
            history.created = Some((server, event.at_us, event.id));
        }
    }

    let is_committed = view.run.checker().committed_at(index).is_some_and(|(of, _)| of == term);
    history.committed =
        commit_event(view, index).filter(|_| is_committed).map(|event| (event.at_us, event.id));
    history
}

/// Returns the rule by which a message deleted entries. `None` for other events, such as a crash.
fn erasing_rule(event: &Event) -> Option<Rule> {
    let erases = |guard: &&Guard| match guard.rule {
        // This guard holds if the log lacks the snapshot's last entry.
        Rule::SnapshotKeepsSuffix => guard.held || !guard.on,
        Rule::TruncateOnlyOnConflict => guard.broken(),
        _ => false,
    };
    let rule = event.guards.iter().find(erases).map_or(Rule::DeleteConflicts, |guard| guard.rule);
    matches!(event.what, EventKind::Delivered { .. }).then_some(rule)
}

/// Whether the server of an event lost its entry at an index.
fn erases_entry(view: QuestionContext, event: &Event, index: Index) -> bool {
    let Some(change) = event.change.as_ref().filter(|change| index <= change.before.last_index) else {
        return false;
    };
    let deletes = |claim: &SentenceClaim| match claim {
        SentenceClaim::Entries {
            from, to, fate: LogEntriesChange::Deleted | LogEntriesChange::Cut, ..
        } => (*from..=*to).contains(&index),
        _ => false,
    };
    // What was committed lives on in the snapshot that replaces the log.
    let discarded = index > change.before.commit && erasing_rule(event) == Some(Rule::SnapshotKeepsSuffix);
    let rewritten = change.log_from.is_some_and(|from| from <= index);
    change.after.last_index < index
        || discarded
        || rewritten && view.describe(event).claims.iter().any(deletes)
}

/// The events of one server, or of all, newest first.
fn events_at(view: QuestionContext<'_>, log: Option<ServerId>) -> impl Iterator<Item = (&Event, ServerId)> {
    let events = view.events().filter_map(|event| Some((event, event.server?)));
    events.filter(move |(_, server)| log.is_none_or(|log| log == *server))
}

/// The first of the entries that a server's log, or any log, lost most recently.
pub(super) fn last_erased(view: QuestionContext, log: Option<ServerId>) -> Option<LogEntryRef> {
    events_at(view, log).find_map(|(event, server)| {
        let change = event.change.as_ref()?;
        // A loss begins at a conflict, after the end of a log that was cut, or after the committed entries.
        let starts =
            [change.log_from, Some(change.after.last_index.next()), Some(change.before.commit.next())];
        let index = starts.into_iter().flatten().filter(|index| erases_entry(view, event, *index)).min()?;
        Some(LogEntryRef { index, log: Some(server) })
    })
}

/// Describes how a log lost the entry at `index`, and which entry replaced it.
fn describe_deletion(view: QuestionContext, event: &Event, server: ServerId, index: Index) -> LocalizedText {
    let conflict = erasing_rule(event) == Some(Rule::DeleteConflicts);
    let from = match &event.what {
        EventKind::Delivered { content: PacketContent::Raft(message), .. } if conflict => Some(message.from),
        _ => None,
    };
    match from.zip(written_entry(event, index)) {
        Some((leader, (term, _))) => {
            say!(
                "answer-overwritten",
                server,
                index,
                at = LocalizedTextArgument::Moment(event.at_us),
                leader,
                term
            )
        }
        None => say!("answer-told", event = view.describe(event).text),
    }
}

/// Returns the term and command text of the entry that a server had at `index` just before an event.
#[must_use]
pub fn entry_before(run: &Run, server: ServerId, index: Index, event: EventId) -> Option<(Term, String)> {
    let view = QuestionContext { run, upto: event.0.checked_sub(1).map(EventId) };
    let known = view
        .upto
        .and_then(|_| view.server_history(server).find_map(|(event, ..)| written_entry(event, index)));
    if let Some((term, op)) = known {
        return Some((term, op.map_or_else(String::new, |op| op.as_typed())));
    }

    // No event wrote the entry, so look in the initial state.
    let Recording { setup, start, .. } = run.recording();
    let world = start.world(&setup).ok().filter(|_| view.has_whole_trace())?;
    let entry = world.server(server)?.node.log().get(index)?;
    let op = match &entry.payload {
        Payload::Command(bytes) => KvCommand::decode(bytes).map(|command| command.op.as_typed()),
        _ => None,
    };
    Some((entry.term, op.unwrap_or_default()))
}

/// Why the entry at an index was deleted: what it was, who had it, and who overwrote it.
pub(super) fn explain_deletion(view: QuestionContext, slot: LogEntryRef) -> QuestionAnswer {
    let index = slot.index;
    let Some((event, server)) = events_at(view, slot.log).find(|(event, _)| erases_entry(view, event, index))
    else {
        let (server, whole) = (slot.server_argument(), view.has_whole_trace());
        return QuestionAnswer::new(say!("answer-nothing-erased", server, index, whole));
    };

    let answer = QuestionAnswer::new(describe_deletion(view, event, server, index))
        .with_rule(erasing_rule(event))
        .note_rule_off(event)
        .with_events([event.id]);

    let before = EventId(event.id.0.saturating_sub(1));
    let was = view.until(before).server_history(server).find_map(|(event, ..)| written_entry(event, index));
    let Some((term, _)) = was.filter(|_| event.id.0 > 0) else { return answer };
    let EntryOriginAndReplicas { created, op, copies, .. } = collect_history(view.until(before), index, term);
    let op = op.map_or_else(|| "none".into(), |op| LocalizedTextArgument::from(&op));
    let answer = match created {
        Some((creator, at_us, id)) => {
            let at = LocalizedTextArgument::Moment(at_us);
            answer
                .and(say!(
                    "answer-entry-was",
                    op,
                    creator,
                    term,
                    at,
                    copies,
                    alone = copies.iter().eq([creator])
                ))
                .with_events([id])
        }
        None => answer.and(say!("answer-entry-had", term)),
    };

    let lost = view.run.checker().committed_at(index).is_none_or(|(of, _)| of != term);
    let answer = answer
        .and(say!("answer-honest-loss", lost))
        .follow_up(RunQuestion::Committed(LogEntryRef { index, log: None }));

    // A deposed leader learns of the newer term by the very message that replaces its entry.
    let led = event
        .change
        .as_ref()
        .is_some_and(|it| it.before.role == RoleName::Leader && it.after.role != RoleName::Leader);
    if led {
        answer.follow_up_at(RunQuestion::Server(ServerWhyQuestion::STEPPED_DOWN, server), event.id)
    } else {
        answer
    }
}

/// Returns the index at which a command such as `x=1` or `x←1` was last written.
pub(super) fn index_of_command(view: QuestionContext, text: &str) -> Option<Index> {
    let text = text.replace('=', "←");
    view.events().find_map(|event| {
        let change = event.change.as_ref()?;
        let new = change.log_from?.0..=change.after.last_index.0;
        new.map(Index).find(|index| {
            written_entry(event, *index).and_then(|it| it.1).is_some_and(|op| op.to_string() == text)
        })
    })
}
