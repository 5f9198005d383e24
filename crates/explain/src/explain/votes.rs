//! Sentences for RequestVote (§5.2), PreVote (D9.6) and TimeoutNow (D3.10).

use super::claim::Claim;
use super::draft::{Draft, does, draft, more};
use super::guards::{find_broken, of, refused};
use super::kind::Kind;
use super::quorums::{self, Tally, share};
use super::roles::{gives_up, role_change};
use super::scene::{Scene, change_of};
use super::split::follows_split_vote;
use super::terms::{only_a_term, stale_reply};
use crate::i18n::{Said, all, say};
use crate::raft::{Body, Guard, Index, Message, RoleName, Rule, ServerId, Term, Value, quorum};
use crate::sim::{Action, Content, Event, What, vote_refused};

/// Returns a clause that says why the voter refused a vote or pre-vote.
fn refusal(event: &Event, guard: &Guard, candidate: ServerId, scene: Scene) -> Said {
    let (before, after) = change_of(event);
    match (guard.rule, guard.left, guard.right) {
        (Rule::Stickiness | Rule::PreVote, ..) if before.role == RoleName::Leader => say!("event-is-leader"),
        (Rule::Stickiness | Rule::PreVote, ..) if heard_leader(event, scene) => say!("event-heard-leader"),
        (Rule::Stickiness | Rule::PreVote, ..) => say!("event-just-started"),
        (Rule::OneVotePerTerm, Value::Server(Some(other)), _) => {
            say!("event-voted-already", other, itself = event.server == Some(other))
        }
        (_, Value::End(term, last), Value::End(own_term, own_last)) => {
            behind(candidate, event.server, (term, last), (own_term, own_last))
        }
        _ => say!("event-is-in-term", term = after.term),
    }
}

/// How the candidate's log is behind the voter's: by the last term, or else by the length (§5.4.1).
fn behind(
    candidate: ServerId,
    voter: Option<ServerId>,
    (term, last): (Term, Index),
    (own_term, own_last): (Term, Index),
) -> Said {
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
    more(say!("event-log-behind", candidate), how)
}

/// Returns why a server withholds its vote: `true` if it heard from a leader, `false` if it has just started.
pub(super) fn heard_leader(event: &Event, scene: Scene) -> bool {
    change_of(event).0.leader.is_some()
        || scene
            .before(event.id)
            .filter(|other| other.server == event.server)
            .find_map(withholds)
            .unwrap_or_else(|| !quorums::from_the_start(scene))
}

fn withholds(event: &Event) -> Option<bool> {
    match &event.what {
        What::Acted {
            action: Action::Restart { .. } | Action::Wipe { .. } | Action::Boot { .. },
            refused: None,
        } => Some(false),
        What::Delivered { content: Content::Raft(Message { body, .. }), .. } => {
            let from_leader = matches!(body, Body::AppendEntries { .. } | Body::InstallSnapshot { .. });
            (from_leader && refused(event, Rule::RefuseStaleAppend).is_none()).then_some(true)
        }
        _ => None,
    }
}

pub(super) fn asked(event: &Event, message: &Message, scene: Scene) -> Draft {
    let (voter, candidate, term) = (message.to, message.from, message.term);
    let (before, after) = change_of(event);
    let refusal_by = vote_refused(&event.guards);
    let answer = Claim::Vote { voter, candidate, asked: term, granted: refusal_by.is_none(), pre: false };

    let Some(guard) = refusal_by else {
        let votes = if after.term > term {
            say!("event-votes-in-own-term", candidate, asked = term, term = after.term)
        } else {
            let again = (before.term, before.voted_for) == (term, Some(candidate));
            say!("event-votes", candidate, term, again)
        };
        let clauses = gives_up(event).into_iter().chain([votes]);
        let in_spite = of(event, Rule::Stickiness)
            .filter(|guard| (guard.left, guard.right) == (Value::Flag(true), Value::Flag(true)));
        let draft = draft(Kind::Election, &["§5.2", "§5.4.1"], does(voter, clauses))
            .claim([answer])
            .claim(role_change(event))
            .waits(event);
        return match in_spite {
            Some(_) => draft.and(say!("event-leader-wants-election", voter)).also("D3.10"),
            None => draft,
        };
    };

    let why = refusal(event, guard, candidate, scene);
    let text = if guard.rule == Rule::Stickiness {
        say!("event-ignores-vote-request", voter, candidate, term, own = after.term, why)
    } else {
        let refuses = say!("event-refuses-vote", candidate, term, why);
        does(voter, gives_up(event).into_iter().chain([refuses]))
    };
    draft(Kind::Election, &[guard.rule.section()], text).claim([answer]).claim(role_change(event))
}

/// Describes a won election: the voters and, if a rule is off, why a minority was enough.
pub(super) fn won(event: &Event, scene: Scene, candidate: ServerId) -> (Said, Option<Claim>) {
    let tally = quorums::granted(scene, event, candidate);
    enough(event, candidate, &tally, false)
}

fn enough(event: &Event, candidate: ServerId, tally: &Tally, pre: bool) -> (Said, Option<Claim>) {
    let (before, after) = change_of(event);
    let (configuration, term) = (before.configuration, after.term);
    let claim = tally.claim(candidate, &configuration, pre);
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
        (if majority { counted } else { tally.voters }, share(&configuration, tally.voters));
    let mut text = if pre {
        say!("event-would-win", candidate, voters, share, majority)
    } else {
        say!("event-wins", candidate, term, voters, share, majority)
    };

    let answered = find_broken(event, Rule::QuorumOfAll).map(|guard| guard.right);
    if let (false, Some(Value::Servers(answered))) = (majority, answered) {
        text = more(text, say!("event-majority-of-answers", answered));
    }
    (doubts(text, tally), claim)
}

/// Appends remarks on stale and duplicate votes that were counted.
fn doubts(mut text: Said, tally: &Tally) -> Said {
    if !tally.stale.is_empty() {
        text = more(text, say!("event-stale-votes", voters = tally.stale));
    }
    if tally.again > 0 {
        text = more(text, say!("event-votes-counted-twice", counted = tally.voters.len() + tally.again));
    }
    text
}

pub(super) fn came(event: &Event, message: &Message, asked: Term, granted: bool, scene: Scene) -> Draft {
    if let Some(draft) =
        only_a_term(event, message).or_else(|| stale_reply(event, message, asked, "RequestVote"))
    {
        return draft;
    }

    let (before, after) = change_of(event);
    let (voter, candidate, term) = (message.from, message.to, after.term);
    let draft = |text| draft(Kind::Election, &["§5.2"], text);
    let late = match before.role {
        RoleName::Candidate => refused(event, Rule::CountVotesOnce).map(|_| "counted"),
        RoleName::Leader => Some("leader"),
        _ => Some("over"),
    };
    if let Some(why) = late {
        return draft(say!("event-vote-without-effect", voter, candidate, granted, why))
            .claim([Claim::Unchanged { server: candidate }]);
    }

    if after.role == RoleName::Leader {
        let (won, claim) = won(event, scene, candidate);
        return draft(won).claim(claim).claim(role_change(event));
    }
    if !granted {
        return draft(say!("event-vote-refused", voter, candidate, term = asked));
    }

    let tally = quorums::granted(scene, event, candidate);
    match tally.claim(candidate, &before.configuration, false) {
        Some(claim) => {
            let (voters, share) = (tally.voters, share(&before.configuration, tally.voters));
            // Only `unanimousStart` keeps a candidate with a majority from leading.
            let text = match quorum::is_quorum(&before.configuration, voters) {
                true => say!("event-vote-not-all", voter, candidate, term, voters, share),
                false => {
                    say!("event-vote-counted", voter, candidate, term, voters, votes = voters.len(), share)
                }
            };
            draft(doubts(text, &tally)).claim([claim])
        }
        None => draft(say!("event-vote-received", voter, candidate, term)),
    }
}

// PreVote (D9.6).

pub(super) fn would_be_asked(event: &Event, message: &Message, asked: Term, scene: Scene) -> Draft {
    let (voter, candidate) = (message.to, message.from);
    let refusal_by = vote_refused(&event.guards);
    let answer = Claim::Vote { voter, candidate, asked, granted: refusal_by.is_none(), pre: true };
    let draft = match refusal_by {
        None => {
            let text = say!("event-grants-pre-vote", voter, candidate, term = asked);
            draft(Kind::Election, &["D9.6", "§5.4.1"], text)
        }
        Some(guard) => {
            let why = refusal(event, guard, candidate, scene);
            let text = say!("event-refuses-pre-vote", voter, candidate, term = asked, why);
            draft(Kind::Election, &["D9.6", guard.rule.section()], text)
        }
    };
    draft.claim([answer])
}

pub(super) fn would_be_came(
    event: &Event,
    message: &Message,
    asked: Term,
    granted: bool,
    scene: Scene,
) -> Draft {
    if let Some(draft) = only_a_term(event, message) {
        return draft;
    }

    let (before, after) = change_of(event);
    let (voter, candidate) = (message.from, message.to);
    let sections = &["D9.6"];
    if before.role != RoleName::PreCandidate || refused(event, Rule::DropStaleReplies).is_some() {
        let text = say!("event-pre-vote-too-late", voter, candidate, term = asked);
        return draft(Kind::Election, sections, text).claim([Claim::Unchanged { server: candidate }]);
    }
    if after.role != RoleName::PreCandidate {
        let (have, claim) = enough(event, candidate, &quorums::promised(scene, event, candidate), true);
        return draft(Kind::Election, &["D9.6", "§5.2"], have).claim(claim).becomes_candidate(event, scene);
    }
    let text = say!("event-pre-vote-answered", voter, candidate, term = asked, granted);
    draft(Kind::Election, sections, text)
}

/// Describes the arrival of TimeoutNow, with which a leader transfers leadership (D3.10).
pub(super) fn told_to_stand(event: &Event, message: &Message, scene: Scene) -> Draft {
    let (before, after) = change_of(event);
    let (to, from) = (message.to, message.from);
    let draft = |text| draft(Kind::Election, &["D3.10"], text);
    let receives = say!("event-receives-timeout-now", from);
    if after.term > message.term && after.role == RoleName::Candidate && before.term <= message.term {
        return draft(does(to, [receives])).becomes_candidate(event, scene);
    }

    let why = match after.role {
        _ if before.term > message.term => "old",
        RoleName::Leader => "leads",
        _ => "no-vote",
    };
    let stays = say!("event-starts-no-election", why);
    draft(does(to, gives_up(event).into_iter().chain([receives, stays]))).claim(role_change(event))
}

impl Draft {
    /// Appends a sentence saying that the server starts an election.
    pub(super) fn becomes_candidate(self, event: &Event, scene: Scene) -> Draft {
        let (before, after) = change_of(event);
        let again = before.role == RoleName::Candidate;
        self.and(say!("event-becomes-candidate", term = after.term, again)).starts_election(event, scene)
    }

    /// Adds the claims for the start of an election, and mentions a preceding split vote.
    pub(super) fn starts_election(self, event: &Event, scene: Scene) -> Draft {
        let term = change_of(event).0.term;
        let split = follows_split_vote(event, scene).then(|| say!("event-after-split-vote", term));
        split.into_iter().fold(self, Draft::and).claim(role_change(event)).waits(event)
    }
}
