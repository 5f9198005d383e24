//! Sentences for RequestVote (§5.2), PreVote (D9.6) and TimeoutNow (D3.10).

use super::term_comparison_sentences::{describe_higher_term, describe_stale_reply};
use crate::account::Denial;
use crate::sentences::event_category::EventCategory;
use crate::sentences::guards::{find_broken, find_guard, find_refused};
use crate::sentences::role_changes::{role_change, step_down_clause};
use crate::sentences::sentence_builder::{
    EventSentenceBuilder, begin_sentence, join_clauses, join_sentences,
};
use crate::sentences::sentence_claims::SentenceClaim;
use crate::sentences::split_vote::follows_split_vote;
use crate::sentences::trace_context::{EventDescriptionContext, change_of};
use crate::sentences::vote_and_replica_counts::{self, CountedVotes, describe_share};
use wavetank_base::i18n::{LocalizedText, all, say};
use wavetank_raft::{Guard, GuardValue, Index, Message, MessageBody, RoleName, Rule, ServerId, Term, quorum};
use wavetank_sim::{Action, Event, EventKind, PacketContent, vote_refused};

/// Returns a clause that says why the voter refused a vote or pre-vote.
fn refusal_reason(
    event: &Event,
    guard: &Guard,
    candidate: ServerId,
    scene: EventDescriptionContext,
) -> LocalizedText {
    let (before, after) = change_of(event);
    match (Denial::of(event).unwrap_or(Denial::Unknown), guard.left, guard.right) {
        (Denial::HasLeader, ..) if before.role == RoleName::Leader => say!("event-is-leader"),
        (Denial::MayHaveLeader, ..) if !heard_leader(event, scene) => say!("event-just-started"),
        (Denial::HasLeader | Denial::MayHaveLeader, ..) => say!("event-heard-leader"),
        (Denial::OldTerm, ..) => say!("event-is-in-term", term = after.term),
        (Denial::HasVoted, GuardValue::Server(Some(other)), _) => {
            say!("event-voted-already", other, itself = event.server == Some(other))
        }
        (Denial::OldLog, GuardValue::End(term, last), GuardValue::End(own_term, own_last)) => {
            describe_outdated_log(candidate, event.server, (term, last), (own_term, own_last))
        }
        (Denial::HasVoted | Denial::OldLog | Denial::Unknown, ..) => guard.rule.title(),
    }
}

/// How the candidate's log is behind the voter's: by the last term, or else by the length (§5.4.1).
fn describe_outdated_log(
    candidate: ServerId,
    voter: Option<ServerId>,
    (term, last): (Term, Index),
    (own_term, own_last): (Term, Index),
) -> LocalizedText {
    let voter = all(voter);
    if (term, last) >= (own_term, own_last) {
        // Only possible with `LastTermFirst` or `LengthBreaksTies` off.
        return say!("event-log-taken-for-old", candidate);
    }
    let how = if last == Index(0) {
        say!("event-log-empty", candidate, voter)
    } else if term < own_term {
        say!("event-log-of-older-term", candidate, term, voter, own_term)
    } else {
        say!("event-log-shorter", candidate, last, voter, own_last, term)
    };
    join_sentences(say!("event-log-behind", candidate), how)
}

/// Returns why a server withholds its vote: `true` if it heard from a leader, `false` if it has just started.
pub(crate) fn heard_leader(event: &Event, scene: EventDescriptionContext) -> bool {
    change_of(event).0.leader.is_some()
        || scene
            .before(event.id)
            .filter(|other| other.server == event.server)
            .find_map(withholds_for_leader)
            .unwrap_or_else(|| !vote_and_replica_counts::has_whole_trace(scene))
}

fn withholds_for_leader(event: &Event) -> Option<bool> {
    match &event.what {
        EventKind::Acted {
            action: Action::Restart { .. } | Action::Wipe { .. } | Action::Boot { .. },
            refused: None,
        } => Some(false),
        EventKind::Delivered { content: PacketContent::Raft(Message { body, .. }), .. } => {
            let from_leader =
                matches!(body, MessageBody::AppendEntries { .. } | MessageBody::InstallSnapshot { .. });
            (from_leader && find_refused(event, Rule::RefuseStaleAppend).is_none()).then_some(true)
        }
        _ => None,
    }
}

pub(crate) fn describe_request(
    event: &Event,
    message: &Message,
    scene: EventDescriptionContext,
) -> EventSentenceBuilder {
    let (voter, candidate, term) = (message.to, message.from, message.term);
    let (before, after) = change_of(event);
    let refusal_by = vote_refused(&event.guards);
    let answer =
        SentenceClaim::Vote { voter, candidate, asked: term, granted: refusal_by.is_none(), pre: false };

    let Some(guard) = refusal_by else {
        let votes = if after.term > term {
            say!("event-votes-in-own-term", candidate, asked = term, term = after.term)
        } else {
            let again = (before.term, before.voted_for) == (term, Some(candidate));
            say!("event-votes", candidate, term, again)
        };
        let clauses = step_down_clause(event).into_iter().chain([votes]);
        let in_spite = find_guard(event, Rule::Stickiness)
            .filter(|guard| (guard.left, guard.right) == (GuardValue::Flag(true), GuardValue::Flag(true)));
        let draft =
            begin_sentence(EventCategory::Election, &["§5.2", "§5.4.1"], join_clauses(voter, clauses))
                .with_claims([answer])
                .with_claims(role_change(event))
                .claim_disk_wait(event);
        return match in_spite {
            Some(_) => draft.and(say!("event-leader-wants-election", voter)).cite("D3.10"),
            None => draft,
        };
    };

    let why = refusal_reason(event, guard, candidate, scene);
    let text = if guard.rule == Rule::Stickiness {
        say!("event-ignores-vote-request", voter, candidate, term, own = after.term, why)
    } else {
        let refuses = say!("event-refuses-vote", candidate, term, why);
        join_clauses(voter, step_down_clause(event).into_iter().chain([refuses]))
    };
    begin_sentence(EventCategory::Election, &[guard.rule.section()], text)
        .with_claims([answer])
        .with_claims(role_change(event))
}

/// Describes a won election: the voters and, if a rule is off, why a minority was enough.
pub(crate) fn describe_win(
    event: &Event,
    scene: EventDescriptionContext,
    candidate: ServerId,
) -> (LocalizedText, Option<SentenceClaim>) {
    let tally = vote_and_replica_counts::count_votes(scene, event, candidate);
    describe_quorum(event, candidate, &tally, false)
}

fn describe_quorum(
    event: &Event,
    candidate: ServerId,
    tally: &CountedVotes,
    pre: bool,
) -> (LocalizedText, Option<SentenceClaim>) {
    let (before, after) = change_of(event);
    let (configuration, term) = (before.configuration, after.term);
    let claim = tally.to_claim(candidate, &configuration, pre);
    if claim.is_none() {
        let text = if pre {
            say!("event-would-win-somehow", candidate)
        } else {
            say!("event-wins-somehow", candidate, term)
        };
        return (text, None);
    }

    // A candidate outside its configuration does not count its own vote (D4.2.2).
    let counted = tally.voters.and(configuration.voters.or(configuration.outgoing));
    let majority = quorum::is_quorum(&configuration, counted);
    let (voters, share) =
        (if majority { counted } else { tally.voters }, describe_share(&configuration, tally.voters));
    let mut text = if pre {
        say!("event-would-win", candidate, voters, share, majority)
    } else {
        say!("event-wins", candidate, term, voters, share, majority)
    };

    let answered = find_broken(event, Rule::QuorumOfAll).map(|guard| guard.right);
    if let (false, Some(GuardValue::Servers(answered))) = (majority, answered) {
        text = join_sentences(text, say!("event-majority-of-answers", answered));
    }
    (add_invalid_votes(text, tally), claim)
}

/// Appends remarks on stale and duplicate votes that were counted.
fn add_invalid_votes(mut text: LocalizedText, tally: &CountedVotes) -> LocalizedText {
    if !tally.stale.is_empty() {
        text = join_sentences(text, say!("event-stale-votes", voters = tally.stale));
    }
    if tally.duplicates > 0 {
        text = join_sentences(
            text,
            say!("event-votes-counted-twice", counted = tally.voters.len() + tally.duplicates),
        );
    }
    text
}

pub(crate) fn describe_reply(
    event: &Event,
    message: &Message,
    asked: Term,
    granted: bool,
    scene: EventDescriptionContext,
) -> EventSentenceBuilder {
    if let Some(draft) = describe_higher_term(event, message)
        .or_else(|| describe_stale_reply(event, message, asked, "RequestVote"))
    {
        return draft;
    }

    let (before, after) = change_of(event);
    let (voter, candidate, term) = (message.from, message.to, after.term);
    let draft = |text| begin_sentence(EventCategory::Election, &["§5.2"], text);
    let late = match before.role {
        RoleName::Candidate => find_refused(event, Rule::CountVotesOnce).map(|_| "counted"),
        RoleName::Leader => Some("leader"),
        _ => Some("over"),
    };
    if let Some(why) = late {
        return draft(say!("event-vote-without-effect", voter, candidate, granted, why))
            .with_claims([SentenceClaim::Unchanged { server: candidate }]);
    }

    if after.role == RoleName::Leader {
        let (won, claim) = describe_win(event, scene, candidate);
        return draft(won).with_claims(claim).with_claims(role_change(event));
    }
    if !granted {
        return draft(say!("event-vote-refused", voter, candidate, term = asked));
    }

    let tally = vote_and_replica_counts::count_votes(scene, event, candidate);
    match tally.to_claim(candidate, &before.configuration, false) {
        Some(claim) => {
            let (voters, share) = (tally.voters, describe_share(&before.configuration, tally.voters));
            // Only `unanimousStart` keeps a candidate with a majority from leading.
            let text = match quorum::is_quorum(&before.configuration, voters) {
                true => say!("event-vote-not-all", voter, candidate, term, voters, share),
                false => {
                    say!("event-vote-counted", voter, candidate, term, voters, votes = voters.len(), share)
                }
            };
            draft(add_invalid_votes(text, &tally)).with_claims([claim])
        }
        None => draft(say!("event-vote-received", voter, candidate, term)),
    }
}

// PreVote (D9.6).

pub(crate) fn describe_pre_vote_request(
    event: &Event,
    message: &Message,
    asked: Term,
    scene: EventDescriptionContext,
) -> EventSentenceBuilder {
    let (voter, candidate) = (message.to, message.from);
    let refusal_by = vote_refused(&event.guards);
    let answer = SentenceClaim::Vote { voter, candidate, asked, granted: refusal_by.is_none(), pre: true };
    let draft = match refusal_by {
        None => {
            let text = say!("event-grants-pre-vote", voter, candidate, term = asked);
            begin_sentence(EventCategory::Election, &["D9.6", "§5.4.1"], text)
        }
        Some(guard) => {
            let why = refusal_reason(event, guard, candidate, scene);
            let text = say!("event-refuses-pre-vote", voter, candidate, term = asked, why);
            begin_sentence(EventCategory::Election, &["D9.6", guard.rule.section()], text)
        }
    };
    draft.with_claims([answer])
}

pub(crate) fn describe_pre_vote_reply(
    event: &Event,
    message: &Message,
    asked: Term,
    granted: bool,
    scene: EventDescriptionContext,
) -> EventSentenceBuilder {
    if let Some(draft) = describe_higher_term(event, message) {
        return draft;
    }

    let (before, after) = change_of(event);
    let (voter, candidate) = (message.from, message.to);
    let sections = &["D9.6"];
    if before.role != RoleName::PreCandidate || find_refused(event, Rule::DropStaleReplies).is_some() {
        let text = say!("event-pre-vote-too-late", voter, candidate, term = asked);
        return begin_sentence(EventCategory::Election, sections, text)
            .with_claims([SentenceClaim::Unchanged { server: candidate }]);
    }
    if after.role != RoleName::PreCandidate {
        let (have, claim) = describe_quorum(
            event,
            candidate,
            &vote_and_replica_counts::count_pre_votes(scene, event, candidate),
            true,
        );
        return begin_sentence(EventCategory::Election, &["D9.6", "§5.2"], have)
            .with_claims(claim)
            .becomes_candidate(event, scene);
    }
    let text = say!("event-pre-vote-answered", voter, candidate, term = asked, granted);
    begin_sentence(EventCategory::Election, sections, text)
}

/// Describes the arrival of TimeoutNow, with which a leader transfers leadership (D3.10).
pub(crate) fn describe_timeout_now(
    event: &Event,
    message: &Message,
    scene: EventDescriptionContext,
) -> EventSentenceBuilder {
    let (before, after) = change_of(event);
    let (to, from) = (message.to, message.from);
    let draft = |text| begin_sentence(EventCategory::Election, &["D3.10"], text);
    let receives = say!("event-receives-timeout-now", from);
    if after.term > message.term && after.role == RoleName::Candidate && before.term <= message.term {
        return draft(join_clauses(to, [receives])).becomes_candidate(event, scene);
    }

    let why = match after.role {
        _ if before.term > message.term => "old",
        RoleName::Leader => "leads",
        _ => "no-vote",
    };
    let stays = say!("event-starts-no-election", why);
    draft(join_clauses(to, step_down_clause(event).into_iter().chain([receives, stays])))
        .with_claims(role_change(event))
}

impl EventSentenceBuilder {
    /// Appends a sentence saying that the server starts an election.
    pub(crate) fn becomes_candidate(
        self,
        event: &Event,
        scene: EventDescriptionContext,
    ) -> EventSentenceBuilder {
        let (before, after) = change_of(event);
        let again = before.role == RoleName::Candidate;
        self.and(say!("event-becomes-candidate", term = after.term, again)).starts_election(event, scene)
    }

    /// Adds the claims for the start of an election, and mentions a preceding split vote.
    pub(crate) fn starts_election(
        self,
        event: &Event,
        scene: EventDescriptionContext,
    ) -> EventSentenceBuilder {
        let term = change_of(event).0.term;
        let split = follows_split_vote(event, scene).then(|| say!("event-after-split-vote", term));
        split
            .into_iter()
            .fold(self, EventSentenceBuilder::and)
            .with_claims(role_change(event))
            .claim_disk_wait(event)
    }
}
