//! Answers questions about servers: whom they consider leader, why they stepped down, and what survives a
//! crash.

use super::answer::Answer;
use super::figure2::Line;
use super::sound::is_sound;
use super::view::{View, stands};
use super::{AboutServer, Question};
use crate::explain::{Because, Claim, who_believes};
use crate::i18n::{Arg, say};
use crate::raft::{Node, RoleName, Rule, ServerId, ServerSet};
use crate::sim::{Action, Brief, Event, World};

impl AboutServer {
    /// All questions about a server, the most asked first.
    pub const ALL: [AboutServer; 8] = [
        AboutServer::LEADS,
        AboutServer::ELECTED,
        AboutServer::STEPPED_DOWN,
        AboutServer::TIMED_OUT,
        AboutServer::WINS,
        AboutServer::NEXT,
        AboutServer::REJECTED,
        AboutServer::SURVIVES,
    ];

    /// Why did the server step down?
    pub const STEPPED_DOWN: AboutServer = AboutServer {
        name: "steppedDown",
        answer: stepped_down,
        fits: |view, server| view.of(server.node.id()).any(|of| stops_leading(&of)),
    };
    /// Which of the server's state would survive a crash now?
    pub const SURVIVES: AboutServer =
        AboutServer { name: "survives", answer: survives, fits: |_, server| !server.retired };
}

pub(super) fn missing(view: View, id: ServerId) -> Answer {
    let last = view.world().ids().last().map_or_else(String::new, |last| last.to_string());
    Answer::new(say!("console-no-server", server = id, last))
}

/// Answers that the server is down, and since when.
pub(super) fn down(view: View, id: ServerId) -> Answer {
    let retired = view.server(id).is_some_and(|server| server.retired);
    let crash = view.of(id).find(|(_, before, after)| before.up && !after.up);
    let answer = match crash {
        Some((event, ..)) => {
            let at = Arg::Moment(event.at_us);
            Answer::new(say!("answer-down-since", server = id, at, retired)).show([event.id])
        }
        None => Answer::new(say!("answer-down", server = id, retired)),
    };
    answer.then(Question::Server(AboutServer::SURVIVES, id))
}

/// Leaders of older terms, which Raft allows. The set is empty while a rule is off, a disk lies, or two servers lead the
/// same term.
#[must_use]
pub fn harmless_leaders(world: &World) -> ServerSet {
    let leaders = || world.servers().iter().filter(|it| it.up && it.node.is_leader()).map(|it| &it.node);
    let shared = leaders().any(|one| leaders().filter(|other| other.term() == one.term()).count() > 1);
    if shared || !is_sound(world) {
        return ServerSet::EMPTY;
    }
    leaders().filter(|one| leaders().any(|other| other.term() > one.term())).map(Node::id).collect()
}

/// Which server each server considers the leader.
pub(super) fn believes(view: View) -> Answer {
    let leaders = view.world().leaders();
    let newest = leaders.first().map(|server| (server.node.id(), server.node.term()));
    let answer = match newest {
        None => Answer::new(say!("answer-nobody-leads")),
        Some((leader, term)) => Answer::new(say!("answer-leads", leader, term)),
    };
    let older = !harmless_leaders(view.world()).is_empty();
    let answer = answer.and_some(older.then(|| say!("answer-two-leaders")));
    let answer = who_believes(view.world()).into_iter().fold(answer, Answer::point);
    match newest {
        Some((leader, _)) => answer.then(Question::Server(AboutServer::ELECTED, leader)),
        None => answer.then(Question::Elections),
    }
}

/// Whether the server stops being leader in this event.
fn stops_leading((_, before, after): &(&Event, Brief, Brief)) -> bool {
    before.role == RoleName::Leader && before.up && (after.role != RoleName::Leader || !after.up)
}

/// Explains why the server last stopped being leader.
fn stepped_down(view: View, id: ServerId) -> Answer {
    let Some(server) = view.server(id) else { return missing(view, id) };
    let Some((event, _, after)) = view.of(id).find(stops_leading) else {
        let leads = server.up && server.node.is_leader();
        let answer = say!("answer-never-stepped-down", server = id, leads, whole = view.is_whole());
        return Answer::new(answer).then(Question::Server(AboutServer::LEADS, id));
    };

    let said = view.told(event);
    let because = said.claims.iter().find_map(|claim| match claim {
        Claim::Role { server, because, .. } if *server == id => Some(*because),
        _ => None,
    });
    let at = Arg::Moment(event.at_us);
    let text = match because.filter(|_| after.up) {
        Some(Because::HigherTerm { saw, own }) => say!("answer-saw-higher-term", server = id, at, saw, own),
        _ => say!("answer-told", event = said.text.clone()),
    };

    let answer = Answer::new(text).show([event.id]);
    match because.filter(|_| after.up) {
        Some(Because::HigherTerm { saw, .. }) => {
            let answer = answer.by(Rule::StepDownOnHigherTerm);
            // The first candidate of that term is the cause.
            let stood = view.until(event.id).events().filter_map(|event| {
                let (server, change) = event.server.zip(event.change.as_ref())?;
                (stands(server, &change.before, &change.after) && change.after.term == saw)
                    .then_some((server, event))
            });
            match stood.last() {
                Some((candidate, event)) => {
                    let why = say!("answer-began-term", candidate, term = saw, at = Arg::Moment(event.at_us));
                    answer
                        .and(why)
                        .show([event.id])
                        .then_at(Question::Server(AboutServer::TIMED_OUT, candidate), event.id)
                }
                None => answer,
            }
        }
        Some(Because::NoQuorum) => answer.by(Rule::CheckQuorum).then(Question::Progress),
        Some(Because::Removed) => answer.by(Rule::RemovedLeaderStepsDownAfterCommit),
        _ => answer,
    }
}

/// What a server would still know if it crashed now and restarted: tried on a copy of the run.
fn survives(view: View, id: ServerId) -> Answer {
    let Some(server) = view.server(id) else { return missing(view, id) };
    if server.retired {
        return down(view, id);
    }

    let (up, before) = (server.up, server.brief());
    let mut run = view.run.clone();
    if up && run.act(Action::Crash { server: id }).is_err()
        || run.act(Action::Restart { server: id }).is_err()
    {
        return down(view, id);
    }
    let Some(after) = run.world().server(id).map(crate::sim::Server::brief) else { return missing(view, id) };

    let vote = after.voted_for.map_or_else(|| "none".into(), Arg::from);
    let answer = say!("answer-survives", server = id, up, term = after.term, vote, last = after.last_index);
    let mut answer = Answer::new(answer).line(Line::Persistent);
    if !up {
        return answer;
    }

    let disk = &server.disk.durable;
    if after.last_index < before.last_index {
        let on_disk = disk.log.last_index() > after.last_index;
        let (from, to) = (after.last_index.next(), before.last_index);
        answer = answer.and(say!("answer-loses-entries", one = from == to, from, to, on_disk));
        answer = if on_disk { answer.by(Rule::LogSurvivesCrash) } else { answer };
    }
    if after.term < before.term {
        let on_disk = disk.hard.term > after.term;
        answer = answer.and(say!("answer-loses-term", term = before.term, on_disk));
        answer = if on_disk { answer.by(Rule::TermSurvivesCrash) } else { answer };
    } else if let Some(candidate) = before.voted_for.filter(|_| after.voted_for.is_none()) {
        let on_disk = disk.hard.voted_for.is_some() && disk.hard.term == before.term;
        answer = answer.and(say!("answer-loses-vote", candidate, on_disk));
        answer = if on_disk { answer.by(Rule::VoteSurvivesCrash) } else { answer };
    }

    let leads = before.role == RoleName::Leader;
    answer.and(say!("answer-volatile", leads, commit = before.commit, base = after.commit))
}
