//! Answers questions about votes and elections: why a vote was refused, why a server leads, and who could
//! win.

use super::answer::Answer;
use super::figure2::Line;
use super::view::{View, stands};
use super::{AboutServer, Question, servers};
use crate::collections::Map;
use crate::explain::{Ballot, Claim, ballot, split_term, why_vote, would_vote};
use crate::i18n::{Arg, Said, say};
use crate::raft::{
    Body, Configuration, Role, RoleName, Rule, Rules, ServerId, ServerSet, Term, Timer, quorum,
};
use crate::sim::{Brief, Content, Event, EventId, Server, What};
use crate::timeline::Run;

/// The most refused votes for which questions are suggested.
const REFUSALS_MAX: usize = 4;

impl AboutServer {
    /// Why is the server leader, or why not?
    pub const LEADS: AboutServer = AboutServer { name: "leads", answer: leads, fits: |_, _| true };
    /// Why was the server elected?
    pub const ELECTED: AboutServer = AboutServer { name: "elected", answer: elected, fits: |_, _| false };
    /// Could the server win an election now, and with whose votes?
    pub const WINS: AboutServer =
        AboutServer { name: "wins", answer: wins, fits: |_, server| server.up && !server.node.is_leader() };
}

/// Returns the term of the election that a RequestVote or PreVote is for.
fn asked_term(event: &Event) -> Term {
    match &event.what {
        What::Delivered { content: Content::Raft(message), .. } => match message.body {
            Body::PreVote { asked, .. } => asked,
            _ => message.term,
        },
        _ => Term(0),
    }
}

/// Returns whether the voter granted the candidate's last request. `None` if there was none.
pub(super) fn voted(view: View, voter: ServerId, candidate: ServerId) -> Option<bool> {
    let theirs = |event| why_vote(event).filter(|vote| vote.voter == voter && vote.candidate == candidate);
    view.events().find_map(theirs).map(|vote| vote.granted)
}

/// Explains the voter's reply to the candidate's last request, or predicts it if no request has arrived.
pub(super) fn vote(view: View, voter: ServerId, candidate: ServerId) -> Answer {
    let theirs =
        |event: &Event| why_vote(event).filter(|vote| vote.voter == voter && vote.candidate == candidate);
    if let Some((event, vote)) = view.events().find_map(|event| Some((event, theirs(event)?))) {
        let answer = say!("answer-vote", term = asked_term(event), vote = vote.sentence);
        return Answer::new(answer)
            .by(vote.guard.map(|guard| guard.rule))
            .broken(event)
            .show([event.id])
            .then_at(Question::Server(AboutServer::TIMED_OUT, candidate), event.id)
            .then(Question::Server(AboutServer::WINS, candidate));
    }

    let asked = say!("answer-not-asked", candidate, voter, whole = view.is_whole());
    match would_vote(view.world(), voter, candidate) {
        Ok(verdict) => {
            let rule = verdict.refused_by.unwrap_or(Rule::LogUpToDate);
            Answer::new(asked).and(say!("answer-if-asked", candidate, vote = verdict.sentence)).by(rule)
        }
        Err(why) => Answer::new(asked).and(say!("answer-cannot-ask", why)),
    }
}

/// The newest term, if its votes are split: nobody has won it, and no candidate can get a majority from the servers that run.
#[must_use]
pub fn split_vote(run: &Run) -> Option<Term> {
    let world = run.world();
    let states: Vec<_> = world.servers().iter().map(|server| (server.node.id(), server.brief())).collect();
    // With rules off, a server may vote again.
    split_term(&states).filter(|_| world.rules() == Rules::ALL_ON)
}

/// Explains why a server is leader, or else its role and who leads instead.
fn leads(view: View, id: ServerId) -> Answer {
    let Some(server) = view.server(id) else { return servers::missing(view, id) };
    let newest = view.world().leader();
    if !server.up {
        return servers::down(view, id);
    }
    if server.node.is_leader() {
        let newer = newest.filter(|other| other.node.term() > server.node.term());
        let newer = newer.map(|other| {
            say!("answer-newer-leader", server = id, leader = other.node.id(), term = other.node.term())
        });
        return elected(view, id).and_some(newer);
    }

    let stands = candidacy(server);
    match newest {
        Some(leader) => {
            let (leader, term) = (leader.node.id(), leader.node.term());
            Answer::new(say!("answer-other-leads", server = id, leader, term))
                .and_some(stands)
                .join(elected(view, leader))
                .then(Question::Server(AboutServer::WINS, id))
        }
        None => {
            let answer = Answer::new(say!("answer-nobody-leads")).and_some(stands);
            let answer = refusals(server).fold(answer, Answer::then);
            answer.join(wins(view, id)).then(Question::Progress)
        }
    }
}

/// Returns a question about each vote that the candidate was refused.
pub(super) fn refusals(server: &Server) -> impl Iterator<Item = Question> {
    let refused = match server.node.role() {
        Role::Candidate { refused, .. } | Role::PreCandidate { refused, .. } => *refused,
        _ => ServerSet::EMPTY,
    };
    let candidate = server.node.id();
    refused.iter().take(REFUSALS_MAX).map(move |voter| Question::Vote { voter, candidate })
}

/// Describes how many "votes" or "voters" are needed: all, or a majority. A joint configuration needs two
/// majorities (§6).
pub(super) fn needed(configuration: &Configuration, what: &str, every: bool) -> Said {
    let enough = |of| if every { of } else { quorum::majority_of(of) };
    let (of, of_old) = (configuration.voters.len(), configuration.outgoing.len());
    if configuration.is_joint() {
        say!("answer-needed-joint", enough = enough(of), of, enough_old = enough(of_old), of_old)
    } else {
        say!("answer-needed", enough = enough(of), of, what)
    }
}

/// Describes the votes that a candidate has and needs. `None` for other roles.
fn candidacy(server: &Server) -> Option<Said> {
    let Role::Candidate { granted, .. } = server.node.role() else { return None };
    let needed = needed(server.node.configuration(), "votes", server.node.needs_every_vote());
    let (id, term) = (server.node.id(), server.node.term());
    let none = granted.is_empty();
    Some(say!("answer-is-candidate", server = id, term, none, voters = *granted, needed))
}

/// Whether the event is an election timeout.
fn is_by_timer(event: &Event) -> bool {
    matches!(event.what, What::Fired { timer: Timer::Election })
}

/// Why a server was elected when it became leader last.
fn elected(view: View, id: ServerId) -> Answer {
    let Some(server) = view.server(id) else { return servers::missing(view, id) };
    let won = |(_, before, after): &(&Event, Brief, Brief)| {
        before.role != RoleName::Leader && after.role == RoleName::Leader
    };
    let Some((event, before, after)) = view.of(id).find(won) else {
        let leads = server.up && server.node.is_leader();
        return Answer::new(say!("answer-not-elected", server = id, leads, whole = view.is_whole()));
    };

    let counted = view.told(event).claims.into_iter().find_map(|claim| match claim {
        Claim::Votes { voters, majority, .. } => Some((voters, majority)),
        _ => None,
    });
    let at = Arg::Moment(event.at_us);
    let answer = match counted {
        Some((voters, majority)) => {
            let unanimous = view.world().options().unanimous_start && before.last_index.0 == 0;
            let every = unanimous && voters == before.configuration.all_voters();
            let (votes, needed) = (voters.len(), needed(&before.configuration, "votes", every));
            say!("answer-elected", server = id, term = after.term, at, voters, votes, majority, needed)
        }
        None => say!("answer-elected-somehow", server = id, term = after.term, at),
    };

    let stood = view.until(event.id).of(id).find(|(_, before, after)| stands(id, before, after));
    let rivals = candidates(view.until(event.id), after.term).into_iter().filter(|rival| rival.id != id);
    let mut rivals = rivals.peekable();
    // Without rivals, the server won because its randomised timer expired first.
    let first = rivals.peek().is_none() && stood.is_some_and(|(event, ..)| is_by_timer(event));
    let first = first.then(|| say!("answer-timer-first", server = id));
    let answer = first.into_iter().fold(Answer::new(answer), Answer::point);
    let answer = rivals.fold(answer, |answer, Candidacy { id, at_us, voters, .. }| {
        answer.point(say!("answer-rival", server = id, term = after.term, at = Arg::Moment(at_us), voters))
    });

    let answer = answer.by(Rule::QuorumOfAll).broken(event).show([event.id]);
    match stood {
        Some((stood, ..)) => {
            answer.show([stood.id]).then_at(Question::Server(AboutServer::TIMED_OUT, id), stood.id)
        }
        None => answer,
    }
}

/// Whether a server would win an election now, and with whose votes.
fn wins(view: View, id: ServerId) -> Answer {
    match ballot(view.world(), id) {
        Err(why) => Answer::new(say!("answer-cannot-stand", why)),
        Ok(ballot) => {
            let text = match ballot.why_not() {
                None => would_win(id, &ballot),
                Some(why) => say!("answer-would-lose", server = id, term = ballot.term, why),
            };
            let mut answer = Answer::new(text).line(Line::CandidateWins);
            for (voter, _) in ballot.refused.iter().take(2) {
                answer = answer.then(Question::Vote { voter: *voter, candidate: id });
            }
            answer
        }
    }
}

fn would_win(server: ServerId, ballot: &Ballot) -> Said {
    let voters = ballot.granted;
    say!("answer-would-win", server, term = ballot.term, voters, votes = voters.len())
}

/// Which servers would win an election now.
pub(super) fn elections(view: View) -> Answer {
    let mut points = Vec::new();
    let mut winners = ServerSet::EMPTY;
    for id in view.world().ids() {
        let Ok(ballot) = ballot(view.world(), id) else { continue };
        if ballot.wins {
            winners.insert(id);
            points.push(would_win(id, &ballot));
        } else if let Some(why) = ballot.why_not() {
            points.push(say!("answer-would-lose", server = id, term = ballot.term, why));
        }
    }

    let text = say!("answer-winners", none = winners.is_empty(), one = winners.len() == 1, servers = winners);
    let answer = points.into_iter().fold(Answer::new(text), Answer::point).line(Line::CandidateWins);
    if winners.is_empty() { answer.then(Question::Progress) } else { answer.then(Question::Believes) }
}

/// A server that started an election, with the votes that it received.
struct Candidacy {
    id: ServerId,
    /// The event in which the server became a candidate.
    event: EventId,
    at_us: u64,
    configuration: Configuration,
    voters: ServerSet,
}

/// The candidates of a term, in the order in which they started their elections. A vote counts from the moment at which it is granted.
fn candidates(view: View, term: Term) -> Vec<Candidacy> {
    let mut votes: Map<ServerId, ServerSet> = Map::new();
    let mut candidates = Vec::new();
    for event in view.events() {
        let change = event.server.zip(event.change.as_ref());
        if let Some((id, change)) =
            change.filter(|(id, it)| stands(*id, &it.before, &it.after) && it.after.term == term)
        {
            let (at_us, configuration) = (event.at_us, change.after.configuration);
            candidates.push(Candidacy {
                id,
                event: event.id,
                at_us,
                configuration,
                voters: ServerSet::EMPTY,
            });
            votes.get_or_insert(id, ServerSet::EMPTY).insert(id);
        }

        let is_vote = matches!(&event.what, What::Delivered { content: Content::Raft(message), .. }
            if message.term == term && matches!(message.body, Body::RequestVote { .. }));
        if let Some(vote) = why_vote(event).filter(|vote| is_vote && vote.granted) {
            votes.get_or_insert(vote.candidate, ServerSet::EMPTY).insert(vote.voter);
        }
    }

    for candidate in &mut candidates {
        candidate.voters = votes.get(&candidate.id).copied().unwrap_or(ServerSet::EMPTY);
    }
    candidates.reverse();
    candidates
}

/// Explains who was elected in a term, or why nobody was.
pub(super) fn term(view: View, term: Term) -> Answer {
    let leader = view.run.checker().leader_of(term);
    let elected_in = |id| {
        let won = |(_, before, after): &(&Event, Brief, Brief)| {
            before.role != RoleName::Leader && after.role == RoleName::Leader && after.term == term
        };
        view.of(id).find(won).map(|(event, ..)| event.id)
    };
    if let Some(leader) = leader {
        return match elected_in(leader) {
            Some(event) => elected(view.until(event), leader),
            None => Answer::new(say!("answer-led-term", server = leader, term)),
        };
    }

    let candidates = candidates(view, term);
    let newest = view.world().servers().iter().map(|server| server.node.term()).max().unwrap_or_default();
    if candidates.is_empty() {
        let later = term > newest;
        return Answer::new(say!("answer-empty-term", term, later));
    }

    let needed = needed(&candidates[0].configuration, "votes", false);
    let text = say!("answer-no-leader-in-term", term, over = term < newest, needed);
    let unanimous = view.world().options().unanimous_start.then(|| say!("answer-every-vote"));
    let answer = Answer::new(text).and_some(unanimous).line(Line::CandidateTimeout);
    let answer = candidates.iter().fold(answer, |answer, it| {
        answer.point(say!("answer-votes-of", candidate = it.id, voters = it.voters))
    });
    answer.show(candidates.iter().map(|it| it.event)).then(Question::Elections)
}

/// Returns the server among `of` whose election timer expires first, and when.
pub(super) fn next_election(view: View, of: ServerSet) -> Option<(ServerId, Arg)> {
    let timers = of.iter().filter_map(|id| Some((view.server(id)?.timer(Timer::Election)?.fires_us, id)));
    timers.min().map(|(fires_us, id)| (id, Arg::Moment(fires_us)))
}
