//! The chart's words: the verbs of the story, without the names that the lanes already give.

use super::arrow::{Arrow, read_arrival};
use crate::account::{Ballot, Deed, Importance, Prompt, Replication, Span};
use crate::layout::figure::Tone;
use crate::layout::history::labels::{label_finished, label_request};
use crate::layout::text_width::shortened;
use crate::why_questions::entry_before;
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_raft::{AppendOutcome, Index, MessageBody, RoleName, Term};
use wavetank_sim::kv::Op;
use wavetank_sim::{
    Action, ClientReply, Event, EventId, EventKind, FinishedRequest, PacketContent, RequestOutcome,
    ServerStateChange,
};
use wavetank_timeline::Run;

/// The widest command in a note, in em.
const COMMAND_WIDTH: f64 = 9.0;

pub(super) struct Note {
    pub text: String,
    pub tone: Tone,
    pub entry: Option<(Index, Term)>,
    pub is_about_log: bool,
}

impl Note {
    pub fn plain(text: impl ToString) -> Note {
        Note { text: text.to_string(), tone: Tone::Plain, entry: None, is_about_log: false }
    }

    fn fault(text: impl ToString) -> Note {
        Note { tone: Tone::Fault, ..Note::plain(text) }
    }
}

fn verb(what: &'static str) -> LocalizedText {
    say!("chart-verb", what)
}

/// Says in a few words what an event does at its server or client. `sent` has the messages that it sends.
pub(super) fn describe_event(run: &Run, event: &Event, deed: Option<Deed>, sent: &[&Arrow]) -> Option<Note> {
    let note = deed.and_then(|deed| describe_deed(run, event, deed));
    let reply = || sent.iter().find_map(|arrow| describe_sending(event, arrow.content));
    // A guest's rejection shows only in its reply.
    match deed.map(Deed::importance) {
        Some(Importance::Routine) => reply().or(note),
        _ => note.or_else(reply),
    }
}

fn describe_deed(run: &Run, event: &Event, deed: Deed) -> Option<Note> {
    Some(Note::plain(match deed {
        Deed::Finishes => return Some(describe_result(run, event.finished.as_ref()?)),
        Deed::Crashes => return Some(Note::fault(verb("crashes"))),
        Deed::Starts => verb("starts"),
        Deed::Pauses => verb("pauses"),
        Deed::Resumes => verb("resumes"),
        Deed::Campaigns(Prompt::Timeout) => verb("timesOut"),
        Deed::Campaigns(_) => say!("stage-role", role = "candidate"),
        Deed::Wins => say!("chart-leads", term = event.change.as_ref()?.after.term),
        Deed::Votes(Ballot { denial: None, is_pre_vote: false, .. }) => verb("votes"),
        Deed::Yields(RoleName::Leader)
        | Deed::Replicates(Replication { lost_role: Some(RoleName::Leader), stored: None, .. }) => {
            verb("stepsDown")
        }
        Deed::Commits(_) if event.change.as_ref()?.after.role != RoleName::Leader => verb("stepsDown"),
        Deed::Appends(span) => return describe_entries(run, event, "appends", span),
        Deed::Commits(span) => return describe_entries(run, event, "commits", span),
        Deed::Replicates(Replication { stored: Some(span), deleted, .. }) => {
            return describe_entries(run, event, if deleted.is_some() { "overwrites" } else { "adds" }, span);
        }
        Deed::Applies(_) | Deed::Replicates(Replication { learned: Some(_), .. }) => {
            let ServerStateChange { before, after, .. } = event.change.as_ref()?;
            let span = (after.applied > before.applied).then_some((before.applied.next(), after.applied))?;
            return describe_entries(run, event, "applies", span);
        }
        Deed::Replicates(Replication { leader, .. }) | Deed::Follows(leader) => {
            say!("story-follows", count = 1_u64, leader)
        }
        Deed::Installs(_) => return Some(Note { is_about_log: true, ..Note::plain(verb("installs")) }),
        Deed::Compacts(_) => verb("snapshot"),
        Deed::Yields(_) | Deed::AdoptsTerm(_) => say!("stage-term", term = event.change.as_ref()?.after.term),
        // These have their words where the reply leaves, which may have to wait for the disk.
        Deed::Votes(_) | Deed::RejectsTerm { .. } | Deed::RejectsLog { .. } => {
            let ServerStateChange { before, after, .. } = event.change.as_ref()?;
            if before.role == RoleName::Leader && after.role != RoleName::Leader {
                verb("stepsDown")
            } else {
                return None;
            }
        }
        Deed::Changes => return None,
    }))
}

fn describe_result(run: &Run, done: &FinishedRequest) -> Note {
    let text = label_finished(&done.op, &done.outcome);
    match done.outcome {
        _ if run.checker().stale_read(done).is_some() => {
            Note::fault(say!("stage-client-misled", says = text))
        }
        RequestOutcome::Done(_) => Note::plain(text),
        _ => Note::fault(text),
    }
}

fn describe_entries(run: &Run, event: &Event, what: &'static str, (from, to): Span) -> Option<Note> {
    let entry = entry_before(run, event.server?, to, EventId(event.id.0 + 1));
    let entries = match &entry {
        Some((_, command)) if from == to && has_words(command) => shortened(command, COMMAND_WIDTH),
        _ => say!("chart-entries", one = from == to, from, to).into(),
    };
    let note = Note::plain(say!("chart-log", what, entries));
    Some(Note { entry: entry.map(|(term, _)| (to, term)), is_about_log: true, ..note })
}

fn has_words(command: &str) -> bool {
    !command.is_empty() && !Op::Submit { text: command.into() }.is_placeholder()
}

/// Describes a client's request, or a reply that refuses.
fn describe_sending(event: &Event, content: &PacketContent) -> Option<Note> {
    match content {
        // A request that follows a redirect needs no second label.
        PacketContent::Request { op, .. } if read_arrival(event).is_none() => {
            Some(Note::plain(label_request(op)))
        }
        PacketContent::Response { answer: ClientReply::NotLeader(leader), .. } => {
            Some(Note::plain(verb(if leader.is_some() { "redirects" } else { "noLeader" })))
        }
        PacketContent::Raft(message) => match &message.body {
            MessageBody::RequestVoteReply { granted: false, .. }
            | MessageBody::PreVoteReply { granted: false, .. } => Some(Note::plain(verb("denies"))),
            MessageBody::PreVoteReply { .. } => Some(Note::plain(verb("wouldVote"))),
            MessageBody::AppendEntriesReply { outcome, .. } if *outcome != AppendOutcome::Success => {
                Some(Note::plain(verb("rejects")))
            }
            _ => None,
        },
        _ => None,
    }
}

pub(super) fn describe_network_action(event: &Event) -> Option<Note> {
    let EventKind::Acted { action, refused: None } = &event.what else { return None };
    Some(match *action {
        Action::Partition { .. } => Note::fault(say!("stage-partition")),
        Action::LinkPreset { .. } => Note::fault(verb("cuts")),
        Action::Cut { from, to } => Note::fault(say!("chart-link", cut = true, from, to)),
        Action::Mend { from, to } => Note::plain(say!("chart-link", cut = false, from, to)),
        Action::Heal => Note::plain(verb("heals")),
        _ => return None,
    })
}

/// Returns the one label for all requests that a server sends in an event.
pub(super) fn name_broadcast(sent: &[&Arrow]) -> Option<String> {
    sent.iter().filter_map(|arrow| name_request(arrow)).max().map(|(_, name)| name)
}

/// Names the request that a client sends as soon as its previous one has ended.
pub(super) fn name_next_request(event: &Event, sent: &[&Arrow]) -> Option<String> {
    let PacketContent::Request { op, .. } = sent.first()?.content else { return None };
    event.finished.is_some().then(|| label_request(op))
}

/// Returns how much a request between servers says, and its name.
fn name_request(arrow: &Arrow) -> Option<(u8, String)> {
    let PacketContent::Raft(message) = arrow.content else { return None };
    let change = arrow.end.and_then(|event| event.change.as_ref());
    let name = match &message.body {
        MessageBody::AppendEntries { entries, leader_commit, .. } if entries.is_empty() => {
            return Some(match change.is_some_and(|it| it.after.commit > it.before.commit) {
                true => (1, format!("leaderCommit {leader_commit}")),
                false => (0, verb("heartbeat").into()),
            });
        }
        MessageBody::AppendEntries { .. } => "AppendEntries",
        MessageBody::RequestVote { .. } => "RequestVote",
        MessageBody::PreVote { .. } => "PreVote",
        MessageBody::InstallSnapshot { .. } => "InstallSnapshot",
        MessageBody::TimeoutNow => "TimeoutNow",
        MessageBody::ReadIndex { .. } => "ReadIndex",
        _ => return None,
    };
    Some((2, name.into()))
}

/// Says how often an exchange took place, in at most three characters.
pub(super) fn name_count(count: usize) -> String {
    if count < 100 { format!("×{count}") } else { "99+".into() }
}

/// Describes a message for a screen reader.
pub(super) fn describe_arrow(arrow: &Arrow, fate: &'static str) -> String {
    let kind = match arrow.content {
        PacketContent::Request { op, .. } => label_request(op),
        _ => name_request(arrow).map_or_else(|| verb("reply").into(), |(_, name)| name),
    };
    say!("chart-arrow", kind, from = arrow.name.from, to = arrow.name.to, fate).into()
}
