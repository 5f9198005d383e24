//! Answers questions about votes and elections: why a vote was refused, why a server leads, and who could
//! win.

use super::answer::QuestionAnswer;
use super::context::{QuestionContext, starts_election};
use super::rule_to_figure2_line::Figure2Line;
use super::{RunQuestion, ServerWhyQuestion, servers};
use crate::account::Cluster;
use crate::sentences::{
    ElectionForecast, SentenceClaim, forecast_election, split_term, why_vote, would_vote,
};
use std::collections::BTreeMap;
use wavetank_base::i18n::{LocalizedText, LocalizedTextArgument, say};
use wavetank_raft::{
    Configuration, MessageBody, Role, RoleName, Rule, Rules, ServerId, ServerSet, Term, Timer, quorum,
};
use wavetank_sim::{Event, EventId, EventKind, PacketContent, Server, ServerSummary};
use wavetank_timeline::Run;

/// The most refused votes for which questions are suggested.
const REFUSALS_MAX: usize = 4;

impl ServerWhyQuestion {
    /// Why is the server leader, or why not?
    pub const LEADS: ServerWhyQuestion =
        ServerWhyQuestion { name: "leads", answer: explain_leadership, fits: |_, _| true };
    /// Why was the server elected?
    pub const ELECTED: ServerWhyQuestion =
        ServerWhyQuestion { name: "elected", answer: explain_election, fits: |_, _| false };
    /// Could the server win an election now, and with whose votes?
    pub const WINS: ServerWhyQuestion = ServerWhyQuestion {
        name: "wins",
        answer: explain_chances,
        fits: |_, server| server.up && !server.node.is_leader(),
    };
}

/// Returns the term of the election that a RequestVote or PreVote is for.
fn asked_term(event: &Event) -> Term {
    match &event.what {
        EventKind::Delivered { content: PacketContent::Raft(message), .. } => match message.body {
            MessageBody::PreVote { asked, .. } => asked,
            _ => message.term,
        },
        _ => Term(0),
    }
}

/// Returns whether the voter granted the candidate's last request. `None` if there was none.
pub(super) fn was_vote_granted(view: QuestionContext, voter: ServerId, candidate: ServerId) -> Option<bool> {
    let theirs = |event| why_vote(event).filter(|vote| vote.voter == voter && vote.candidate == candidate);
    view.events().find_map(theirs).map(|vote| vote.granted)
}

/// Explains the voter's reply to the candidate's last request, or predicts it if no request has arrived.
pub(super) fn explain_vote(view: QuestionContext, voter: ServerId, candidate: ServerId) -> QuestionAnswer {
    let theirs =
        |event: &Event| why_vote(event).filter(|vote| vote.voter == voter && vote.candidate == candidate);
    if let Some((event, vote)) = view.events().find_map(|event| Some((event, theirs(event)?))) {
        let answer = say!("answer-vote", term = asked_term(event), vote = vote.sentence);
        return QuestionAnswer::new(answer)
            .with_rule(vote.guard.map(|guard| guard.rule))
            .note_rule_off(event)
            .with_events([event.id])
            .follow_up_at(RunQuestion::Server(ServerWhyQuestion::TIMED_OUT, candidate), event.id)
            .follow_up(RunQuestion::Server(ServerWhyQuestion::WINS, candidate));
    }

    let asked = say!("answer-not-asked", candidate, voter, whole = view.has_whole_trace());
    match would_vote(view.world(), voter, candidate) {
        Ok(verdict) => {
            let rule = verdict.refused_by.unwrap_or(Rule::LogUpToDate);
            QuestionAnswer::new(asked)
                .and(say!("answer-if-asked", candidate, vote = verdict.sentence))
                .with_rule(rule)
        }
        Err(why) => QuestionAnswer::new(asked).and(say!("answer-cannot-ask", why)),
    }
}

/// The newest term, if its votes are split: nobody has won it, and no candidate can get a majority from the servers that run.
#[must_use]
pub fn split_vote(run: &Run) -> Option<Term> {
    let world = run.world();
    let states: Vec<_> = world.servers().iter().map(|server| (server.node.id(), server.summary())).collect();
    // With rules off, a server may vote again.
    split_term(&states).filter(|_| world.rules() == Rules::ALL_ON && !Cluster::of(world).is_all_lost())
}

/// Explains why a server is leader, or else its role and who leads instead.
fn explain_leadership(view: QuestionContext, id: ServerId) -> QuestionAnswer {
    let Some(server) = view.server(id) else { return servers::no_such_server(view, id) };
    let newest = view.world().leader();
    if !server.up {
        return servers::explain_down(view, id);
    }
    if server.node.is_leader() {
        let newer = newest.filter(|other| other.node.term() > server.node.term());
        let newer = newer.map(|other| {
            say!("answer-newer-leader", server = id, leader = other.node.id(), term = other.node.term())
        });
        return explain_election(view, id).and_some(newer);
    }

    let stands = describe_candidacy(server);
    match newest {
        Some(leader) => {
            let (leader, term) = (leader.node.id(), leader.node.term());
            QuestionAnswer::new(say!("answer-other-leads", server = id, leader, term))
                .and_some(stands)
                .join(explain_election(view, leader))
                .follow_up(RunQuestion::Server(ServerWhyQuestion::WINS, id))
        }
        None => {
            let answer = QuestionAnswer::new(say!("answer-nobody-leads")).and_some(stands);
            let answer = refusal_questions(server).fold(answer, QuestionAnswer::follow_up);
            answer.join(explain_chances(view, id)).follow_up(RunQuestion::Progress)
        }
    }
}

/// Returns a question about each vote that the candidate was refused.
pub(super) fn refusal_questions(server: &Server) -> impl Iterator<Item = RunQuestion> {
    let refused = match server.node.role() {
        Role::Candidate { refused, .. } | Role::PreCandidate { refused, .. } => *refused,
        _ => ServerSet::EMPTY,
    };
    let candidate = server.node.id();
    refused.iter().take(REFUSALS_MAX).map(move |voter| RunQuestion::Vote { voter, candidate })
}

/// Describes how many "votes" or "voters" are needed: all, or a majority. A joint configuration needs two
/// majorities (§6).
pub(super) fn describe_needed(configuration: &Configuration, what: &str, every: bool) -> LocalizedText {
    let enough = |of| if every { of } else { quorum::majority_of(of) };
    let (of, of_old) = (configuration.voters.len(), configuration.outgoing.len());
    if configuration.is_joint() {
        say!("answer-needed-joint", enough = enough(of), of, enough_old = enough(of_old), of_old)
    } else {
        say!("answer-needed", enough = enough(of), of, what)
    }
}

/// Describes the votes that a candidate has and needs. `None` for other roles.
fn describe_candidacy(server: &Server) -> Option<LocalizedText> {
    let Role::Candidate { granted, .. } = server.node.role() else { return None };
    let needed = describe_needed(server.node.configuration(), "votes", server.node.needs_every_vote());
    let (id, term) = (server.node.id(), server.node.term());
    let none = granted.is_empty();
    Some(say!("answer-is-candidate", server = id, term, none, voters = *granted, needed))
}

/// Whether the event is an election timeout.
fn is_by_timer(event: &Event) -> bool {
    matches!(event.what, EventKind::Fired { timer: Timer::Election })
}

/// Why a server was elected when it became leader last.
fn explain_election(view: QuestionContext, id: ServerId) -> QuestionAnswer {
    let Some(server) = view.server(id) else { return servers::no_such_server(view, id) };
    let won = |(_, before, after): &(&Event, ServerSummary, ServerSummary)| {
        before.role != RoleName::Leader && after.role == RoleName::Leader
    };
    let Some((event, before, after)) = view.server_history(id).find(won) else {
        let leads = server.up && server.node.is_leader();
        return QuestionAnswer::new(say!(
            "answer-not-elected",
            server = id,
            leads,
            whole = view.has_whole_trace()
        ));
    };

    let counted = view.describe(event).claims.into_iter().find_map(|claim| match claim {
        SentenceClaim::Votes { voters, majority, .. } => Some((voters, majority)),
        _ => None,
    });
    let at = LocalizedTextArgument::Moment(event.at_us);
    let answer = match counted {
        Some((voters, majority)) => {
            let unanimous = view.world().options().raft.unanimous_start && before.last_index.0 == 0;
            let every = unanimous && voters == before.configuration.all_voters();
            let (votes, needed) = (voters.len(), describe_needed(&before.configuration, "votes", every));
            say!("answer-elected", server = id, term = after.term, at, voters, votes, majority, needed)
        }
        None => say!("answer-elected-somehow", server = id, term = after.term, at),
    };

    let stood =
        view.until(event.id).server_history(id).find(|(_, before, after)| starts_election(id, before, after));
    let rivals =
        candidates_in_term(view.until(event.id), after.term).into_iter().filter(|rival| rival.id != id);
    let mut rivals = rivals.peekable();
    // Without rivals, the server won because its randomised timer expired first.
    let first = rivals.peek().is_none() && stood.is_some_and(|(event, ..)| is_by_timer(event));
    let first = first.then(|| say!("answer-timer-first", server = id));
    let answer = first.into_iter().fold(QuestionAnswer::new(answer), QuestionAnswer::with_detail);
    let answer = rivals.fold(answer, |answer, CandidateWithVotes { id, at_us, voters, .. }| {
        answer.with_detail(say!(
            "answer-rival",
            server = id,
            term = after.term,
            at = LocalizedTextArgument::Moment(at_us),
            voters
        ))
    });

    let answer = answer.with_rule(Rule::QuorumOfAll).note_rule_off(event).with_events([event.id]);
    match stood {
        Some((stood, ..)) => answer
            .with_events([stood.id])
            .follow_up_at(RunQuestion::Server(ServerWhyQuestion::TIMED_OUT, id), stood.id),
        None => answer,
    }
}

/// Whether a server would win an election now, and with whose votes.
fn explain_chances(view: QuestionContext, id: ServerId) -> QuestionAnswer {
    match forecast_election(view.world(), id) {
        Err(why) => QuestionAnswer::new(say!("answer-cannot-stand", why)),
        Ok(ballot) => {
            let text = match ballot.why_not() {
                None => would_win(id, &ballot),
                Some(why) => say!("answer-would-lose", server = id, term = ballot.term, why),
            };
            let mut answer = QuestionAnswer::new(text).with_figure2_line(Figure2Line::CandidateWins);
            for (voter, _) in ballot.refused.iter().take(2) {
                answer = answer.follow_up(RunQuestion::Vote { voter: *voter, candidate: id });
            }
            answer
        }
    }
}

fn would_win(server: ServerId, ballot: &ElectionForecast) -> LocalizedText {
    let voters = ballot.granted;
    say!("answer-would-win", server, term = ballot.term, voters, votes = voters.len())
}

/// Which servers would win an election now.
pub(super) fn explain_possible_winners(view: QuestionContext) -> QuestionAnswer {
    let mut points = Vec::new();
    let mut winners = ServerSet::EMPTY;
    for id in view.world().ids() {
        let Ok(ballot) = forecast_election(view.world(), id) else { continue };
        if ballot.wins {
            winners.insert(id);
            points.push(would_win(id, &ballot));
        } else if let Some(why) = ballot.why_not() {
            points.push(say!("answer-would-lose", server = id, term = ballot.term, why));
        }
    }

    let text = say!("answer-winners", none = winners.is_empty(), one = winners.len() == 1, servers = winners);
    let answer = points
        .into_iter()
        .fold(QuestionAnswer::new(text), QuestionAnswer::with_detail)
        .with_figure2_line(Figure2Line::CandidateWins);
    if winners.is_empty() {
        answer.follow_up(RunQuestion::Progress)
    } else {
        answer.follow_up(RunQuestion::Believes)
    }
}

/// A server that started an election, with the votes that it received.
struct CandidateWithVotes {
    id: ServerId,
    /// The event in which the server became a candidate.
    event: EventId,
    at_us: u64,
    configuration: Configuration,
    voters: ServerSet,
}

/// The candidates of a term, in the order in which they started their elections. A vote counts from the moment at which it is granted.
fn candidates_in_term(view: QuestionContext, term: Term) -> Vec<CandidateWithVotes> {
    let mut votes: BTreeMap<ServerId, ServerSet> = BTreeMap::new();
    let mut candidates = Vec::new();
    for event in view.events() {
        let change = event.server.zip(event.change.as_ref());
        if let Some((id, change)) =
            change.filter(|(id, it)| starts_election(*id, &it.before, &it.after) && it.after.term == term)
        {
            let (at_us, configuration) = (event.at_us, change.after.configuration);
            candidates.push(CandidateWithVotes {
                id,
                event: event.id,
                at_us,
                configuration,
                voters: ServerSet::EMPTY,
            });
            votes.entry(id).or_insert(ServerSet::EMPTY).insert(id);
        }

        let is_vote = matches!(&event.what, EventKind::Delivered { content: PacketContent::Raft(message), .. }
            if message.term == term && matches!(message.body, MessageBody::RequestVote { .. }));
        if let Some(vote) = why_vote(event).filter(|vote| is_vote && vote.granted) {
            votes.entry(vote.candidate).or_insert(ServerSet::EMPTY).insert(vote.voter);
        }
    }

    for candidate in &mut candidates {
        candidate.voters = votes.get(&candidate.id).copied().unwrap_or(ServerSet::EMPTY);
    }
    candidates.reverse();
    candidates
}

/// Explains who was elected in a term, or why nobody was.
pub(super) fn explain_term(view: QuestionContext, term: Term) -> QuestionAnswer {
    let leader = view.run.checker().leader_of(term);
    let elected_in = |id| {
        let won = |(_, before, after): &(&Event, ServerSummary, ServerSummary)| {
            before.role != RoleName::Leader && after.role == RoleName::Leader && after.term == term
        };
        view.server_history(id).find(won).map(|(event, ..)| event.id)
    };
    if let Some(leader) = leader {
        return match elected_in(leader) {
            Some(event) => explain_election(view.until(event), leader),
            None => QuestionAnswer::new(say!("answer-led-term", server = leader, term)),
        };
    }

    let candidates = candidates_in_term(view, term);
    let newest = view.world().servers().iter().map(|server| server.node.term()).max().unwrap_or_default();
    if candidates.is_empty() {
        let later = term > newest;
        return QuestionAnswer::new(say!("answer-empty-term", term, later));
    }

    let needed = describe_needed(&candidates[0].configuration, "votes", false);
    let text = say!("answer-no-leader-in-term", term, over = term < newest, needed);
    let unanimous = view.world().options().raft.unanimous_start.then(|| say!("answer-every-vote"));
    let answer =
        QuestionAnswer::new(text).and_some(unanimous).with_figure2_line(Figure2Line::CandidateTimeout);
    let answer = candidates.iter().fold(answer, |answer, it| {
        answer.with_detail(say!("answer-votes-of", candidate = it.id, voters = it.voters))
    });
    answer.with_events(candidates.iter().map(|it| it.event)).follow_up(RunQuestion::Elections)
}

/// Returns the server among `of` whose election timer expires first, and when.
pub(super) fn next_election(
    view: QuestionContext,
    of: ServerSet,
) -> Option<(ServerId, LocalizedTextArgument)> {
    let timers = of.iter().filter_map(|id| Some((view.server(id)?.timer(Timer::Election)?.fires_us, id)));
    timers.min().map(|(fires_us, id)| (id, LocalizedTextArgument::Moment(fires_us)))
}
