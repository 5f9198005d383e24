//! Puts a round into words. Where the sentence of its one event says enough, that is used.

use super::conditions::Condition;
use super::round::{Round, Topic};
use super::{client_words, replication_words};
use crate::explain::{
    EventCategory, EventDescriptionContext, EventSentence, describe_needed_quorum, describe_share,
    describe_short_reach, format_command, format_entry_range, join_sentences, sentence, written_entry,
};
use crate::i18n::{LocalizedText, all, say};
use crate::raft::{Guard, Index, MessageBody, ReadMode, RoleName, Rule, ServerSet};
use crate::sim::sites::SiteLayout;
use crate::sim::{
    Action, Event, EventId, EventKind, PacketContent, ServerImplementationKind, ServerStateChange,
};
use crate::timeline::Run;
use crate::why_questions::{LogEntryRef, RunHeadline, RunQuestion};

/// One line of a run's story.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct StoryLine {
    /// The events that the line tells, oldest first.
    pub events: Vec<EventId>,
    /// The time of the last event.
    pub at_us: u64,
    /// The text, whose first sentence is the headline, with the claims of all the events.
    pub sentence: EventSentence,
    /// Whether the line only repeats something, or is the work of background clients.
    pub is_routine: bool,
    /// The question that explains the line, unless it is its event's own sentence.
    question: Option<RunQuestion>,
}

impl StoryLine {
    /// Returns the headline, and the sentence after it.
    #[must_use]
    pub fn headline(&self, run: &Run) -> RunHeadline {
        match self.question {
            Some(question) => RunHeadline::new(&self.sentence.text.to_string(), question),
            None => RunHeadline::of_event(run, &self.sentence),
        }
    }
}

pub(super) fn tell(round: &Round, run: &Run, scene: EventDescriptionContext) -> StoryLine {
    let last = round.last();
    let mut told = sentence(&round.events[0], scene);
    for event in &round.events[1..] {
        let more = sentence(event, scene);
        told.claims.extend(more.claims);
        told.servers = told.servers.or(more.servers);
        told.about = more.about;
    }

    let mut question = None;
    if let Some(text) = describe(round, &told, run, scene) {
        told.text = text;
        question = Some(RunQuestion::Event(last.id));
    }
    // A condition's event is only the occasion for telling it.
    if let Topic::Condition(condition) = round.topic {
        let is_about_commit = matches!(condition, Condition::CannotCommit { .. });
        told.kind = if is_about_commit { EventCategory::Commit } else { EventCategory::Election };
        told.sections = vec![if is_about_commit { "§5.3" } else { "§5.2" }];
        told.claims.clear();
        question = Some(ask_about(condition, last, scene));
    }
    StoryLine {
        events: round.events.iter().map(|event| event.id).collect(),
        at_us: last.at_us,
        is_routine: round.is_routine,
        sentence: told,
        question,
    }
}

/// Returns the text that replaces `first`, the sentence of the round's first event.
fn describe(
    round: &Round,
    first: &EventSentence,
    run: &Run,
    scene: EventDescriptionContext,
) -> Option<LocalizedText> {
    let servers = round.servers();
    let count = servers.len();
    match round.topic {
        Topic::Event => describe_role(round.last())
            .or_else(|| client_words::describe_opening(round.last(), run))
            .or_else(|| replication_words::describe_snapshot(round, run, scene)),
        Topic::Drop => (round.events.len() > 1).then(|| say!("story-drops", count = round.events.len())),
        Topic::Link => describe_links(round, run, scene),
        Topic::Vote { candidate, term, is_pre_vote: true, denied_by: None } => {
            Some(say!("story-pre-votes", servers, candidate, term))
        }
        Topic::Vote { candidate, term, denied_by: None, .. } => {
            let rivals = round
                .events
                .iter()
                .filter(|it| it.change.as_ref().is_some_and(|it| it.before.role != it.after.role));
            let rivals: ServerSet = rivals.filter_map(|event| event.server).collect();
            Some(say!("story-votes", count, servers, candidate, term, rivals, yielding = rivals.len()))
        }
        Topic::Vote { candidate, is_pre_vote, denied_by: Some(rule), .. } => {
            let why = match rule {
                Rule::OneVotePerTerm => "voted",
                Rule::LogUpToDate | Rule::PreVoteLogUpToDate => "log",
                Rule::Stickiness => "leader",
                _ => "term",
            };
            (count > 1).then(|| say!("story-denials", pre = is_pre_vote, servers, candidate, why))
        }
        Topic::OldLeader { leader, term } => Some(say!("story-old-leader", count, servers, leader, term)),
        Topic::Replication(replication) => {
            Some(replication_words::describe(replication, round, first, run, scene))
        }
        Topic::Read => client_words::describe_read(round.last(), first),
        Topic::Crossing { client, to } => Some(say!("story-crosses", client, to)),
        Topic::Result => client_words::describe_result(round.last(), run),
        Topic::Condition(condition) => describe_condition(condition, round.last(), scene),
    }
}

/// Describes a change of role that the event's own sentence leaves for after its headline.
fn describe_role(event: &Event) -> Option<LocalizedText> {
    let server = event.server?;
    let ServerStateChange { before, after, .. } = event.change.as_ref()?;
    if event.source() != ServerImplementationKind::BuiltIn || event.guards.iter().any(Guard::broken) {
        return None;
    }

    let body = match &event.what {
        EventKind::Delivered { content: PacketContent::Raft(message), .. } => Some(&message.body),
        _ => None,
    };
    let term = after.term;
    match (before.role, after.role, body) {
        (RoleName::Follower | RoleName::Candidate, RoleName::PreCandidate, None) => {
            Some(say!("story-asks-pre-votes", server))
        }
        (RoleName::PreCandidate, RoleName::Candidate, Some(MessageBody::PreVoteReply { .. })) => {
            Some(say!("story-has-pre-votes", server, term))
        }
        (_, RoleName::Candidate, Some(MessageBody::TimeoutNow)) if term > before.term => {
            Some(say!("story-takes-over", server, term))
        }
        (RoleName::Leader, RoleName::Follower, _) if term == before.term && after.commit > before.commit => {
            Some(say!("story-removes-itself", server))
        }
        _ => None,
    }
}

fn describe_links(round: &Round, run: &Run, scene: EventDescriptionContext) -> Option<LocalizedText> {
    // The world shows only the links as they are now.
    let mut later = run.actions().iter().rev().take_while(|done| done.when.at_us > round.last().at_us);
    let is_current =
        !later.any(|done| matches!(done.action, Action::SetLink { .. } | Action::SetOptions { .. }));

    match (&round.events[..], SiteLayout::from_world(run.world())) {
        ([_], _) => None,
        (_, Some(sites)) if is_current => Some(join_sentences(
            say!("story-sites", count = sites.groups().len()),
            sites.describe_round_trips(),
        )),
        ([one, other], _) => Some(join_sentences(sentence(one, scene).text, sentence(other, scene).text)),
        (links, _) => Some(say!("story-links", count = links.len())),
    }
}

fn describe_condition(
    condition: Condition,
    event: &Event,
    scene: EventDescriptionContext,
) -> Option<LocalizedText> {
    let server = event.server?;
    let state = &event.change.as_ref()?.after;
    let needs = describe_needed_quorum(&state.configuration);
    Some(match condition {
        Condition::CannotCommit { write, reached, unheard } => {
            let what = find_write(write, scene).map_or(say!("situation-new-writes"), |(_, name)| name);
            join_sentences(describe_short_reach(server, what, &state.configuration, reached, unheard), needs)
        }
        Condition::CannotWin { reached } => join_sentences(
            say!(
                "story-cannot-win",
                server,
                alone = reached.len() == 1,
                share = describe_share(&state.configuration, reached)
            ),
            needs,
        ),
        Condition::TwoLeaders { old, old_term } => {
            let leaders = [(old, old_term), (server, state.term)]
                .map(|(server, term)| say!("situation-leader", server, term));
            join_sentences(
                say!("situation-leaders", count = leaders.len(), leaders = all(leaders)),
                say!("situation-leaders-allowed", old, term = state.term),
            )
        }
        Condition::SplitVote { term } => say!("situation-split", term),
    })
}

/// Returns the index and the name of the entry that a leader appended in this event.
fn find_write(write: Option<EventId>, scene: EventDescriptionContext) -> Option<(Index, LocalizedText)> {
    let event = scene.event(write?)?;
    let index = event.change.as_ref()?.after.last_index;
    let op = written_entry(event, index)?.1.filter(|op| !op.is_placeholder());
    Some((index, op.map_or(format_entry_range(index, index), |op| format_command(&op, ReadMode::Log))))
}

fn ask_about(condition: Condition, event: &Event, scene: EventDescriptionContext) -> RunQuestion {
    match condition {
        Condition::CannotCommit { write, .. } if let Some((index, _)) = find_write(write, scene) => {
            RunQuestion::Committed(LogEntryRef { index, log: event.server })
        }
        Condition::TwoLeaders { .. } => RunQuestion::Believes,
        Condition::SplitVote { term } => RunQuestion::Term(term),
        _ => RunQuestion::Progress,
    }
}
