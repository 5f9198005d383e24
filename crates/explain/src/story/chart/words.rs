//! The chart's words: the verbs of the story, without the names that the lanes already give.

use super::arrow::{Arrow, read_arrival};
use crate::i18n::{LocalizedText, say};
use crate::kv::Op;
use crate::layout::figure::Tone;
use crate::layout::history::labels::{label_finished, label_request};
use crate::layout::text_width::shortened;
use crate::raft::{AppendOutcome, Index, MessageBody, RoleName, Term, Timer};
use crate::sim::{
    Action, ClientReply, Event, EventId, EventKind, PacketContent, RequestOutcome, ServerStateChange,
};
use crate::timeline::Run;
use crate::why_questions::entry_before;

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
pub(super) fn describe_event(run: &Run, event: &Event, sent: &[&Arrow]) -> Option<Note> {
    if let Some(done) = event.finished.as_deref() {
        let text = label_finished(&done.op, &done.outcome);
        return Some(match done.outcome {
            _ if run.checker().stale_read(done).is_some() => {
                Note::fault(say!("stage-client-misled", says = text))
            }
            RequestOutcome::Done(_) => Note::plain(text),
            _ => Note::fault(text),
        });
    }

    let change = event.change.as_ref();
    change
        .and_then(|it| describe_role(event, it).or_else(|| describe_log(run, event, it)))
        .or_else(|| sent.iter().find_map(|arrow| describe_sending(event, arrow.content)))
        .or_else(|| describe_news(change?))
}

fn describe_role(
    event: &Event,
    ServerStateChange { before, after, log_from }: &ServerStateChange,
) -> Option<Note> {
    let times_out = matches!(
        event.what,
        EventKind::Fired { timer: Timer::Election }
            | EventKind::Acted { action: Action::Fire { timer: Timer::Election, .. }, refused: None }
    );
    let is_new = (before.role, before.term) != (after.role, after.term);
    let has_voted =
        after.voted_for.is_some() && (before.term, before.voted_for) != (after.term, after.voted_for);

    Some(match after.role {
        _ if before.up && !after.up => Note::fault(verb("crashes")),
        _ if !before.up && after.up => Note::plain(verb("starts")),
        _ if before.paused != after.paused => {
            Note::plain(verb(if after.paused { "pauses" } else { "resumes" }))
        }
        RoleName::Leader if is_new => Note::plain(say!("chart-leads", term = after.term)),
        RoleName::Candidate | RoleName::PreCandidate if times_out => Note::plain(verb("timesOut")),
        RoleName::Candidate if is_new => Note::plain(say!("stage-role", role = "candidate")),
        RoleName::Follower if has_voted => Note::plain(verb("votes")),
        RoleName::Follower if before.role == RoleName::Leader && log_from.is_none() => {
            Note::plain(verb("stepsDown"))
        }
        _ => return None,
    })
}

fn describe_log(
    run: &Run,
    event: &Event,
    ServerStateChange { before, after, log_from }: &ServerStateChange,
) -> Option<Note> {
    let leads = after.role == RoleName::Leader;
    // A black box shows only what it applies.
    let is_known = !run.world().is_black_box();
    let (what, from, to) = match *log_from {
        _ if !after.up => return None,
        _ if after.first_index > before.first_index && after.first_index.prev() > before.last_index => {
            return Some(Note { is_about_log: true, ..Note::plain(verb("installs")) });
        }
        _ if is_known && leads && after.commit > before.commit => {
            ("commits", before.commit.next(), after.commit)
        }
        Some(from) if is_known && from <= after.last_index => {
            let stores = if leads { "appends" } else { "stores" };
            (if from <= before.last_index { "overwrites" } else { stores }, from, after.last_index)
        }
        _ if after.applied > before.applied => ("applies", before.applied.next(), after.applied),
        _ if after.first_index > before.first_index => return Some(Note::plain(verb("snapshot"))),
        _ => return None,
    };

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

fn describe_news(ServerStateChange { before, after, .. }: &ServerStateChange) -> Option<Note> {
    match after.leader {
        Some(leader) if before.leader != after.leader => {
            Some(Note::plain(say!("story-follows", count = 1_u64, leader)))
        }
        _ => (before.term != after.term).then(|| Note::plain(say!("stage-term", term = after.term))),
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
