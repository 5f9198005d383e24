//! Answers questions about servers: whom they consider leader, why they stepped down, and what survives a
//! crash.

use super::answer::QuestionAnswer;
use super::context::{QuestionContext, starts_election};
use super::fault_model_compliance::is_sound;
use super::rule_to_figure2_line::Figure2Line;
use super::{RunQuestion, ServerWhyQuestion};
use crate::sentences::{RoleChangeCause, SentenceClaim, who_believes};
use wavetank_base::i18n::{LocalizedTextArgument, say};
use wavetank_raft::{Node, RoleName, Rule, ServerId, ServerSet};
use wavetank_sim::{Action, Event, ServerSummary, World};

impl ServerWhyQuestion {
    /// All questions about a server, the most asked first.
    pub const ALL: [ServerWhyQuestion; 8] = [
        ServerWhyQuestion::LEADS,
        ServerWhyQuestion::ELECTED,
        ServerWhyQuestion::STEPPED_DOWN,
        ServerWhyQuestion::TIMED_OUT,
        ServerWhyQuestion::WINS,
        ServerWhyQuestion::NEXT,
        ServerWhyQuestion::REJECTED,
        ServerWhyQuestion::SURVIVES,
    ];

    /// Why did the server step down?
    pub const STEPPED_DOWN: ServerWhyQuestion = ServerWhyQuestion {
        name: "steppedDown",
        answer: explain_step_down,
        fits: |view, server| view.server_history(server.node.id()).any(|of| stops_leading(&of)),
    };
    /// Which of the server's state would survive a crash now?
    pub const SURVIVES: ServerWhyQuestion = ServerWhyQuestion {
        name: "survives",
        answer: explain_surviving_state,
        fits: |_, server| !server.retired,
    };
}

pub(super) fn no_such_server(view: QuestionContext, id: ServerId) -> QuestionAnswer {
    let last = view.world().ids().last().map_or_else(String::new, |last| last.to_string());
    QuestionAnswer::new(say!("console-no-server", server = id, last))
}

/// Answers that the server is down, and since when.
pub(super) fn explain_down(view: QuestionContext, id: ServerId) -> QuestionAnswer {
    let retired = view.server(id).is_some_and(|server| server.retired);
    let crash = view.server_history(id).find(|(_, before, after)| before.up && !after.up);
    let answer = match crash {
        Some((event, ..)) => {
            let at = LocalizedTextArgument::Moment(event.at_us);
            QuestionAnswer::new(say!("answer-down-since", server = id, at, retired)).with_events([event.id])
        }
        None => QuestionAnswer::new(say!("answer-down", server = id, retired)),
    };
    answer.follow_up(RunQuestion::Server(ServerWhyQuestion::SURVIVES, id))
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
pub(super) fn explain_believed_leaders(view: QuestionContext) -> QuestionAnswer {
    let leaders = view.world().leaders();
    let newest = leaders.first().map(|server| (server.node.id(), server.node.term()));
    let answer = match newest {
        None => QuestionAnswer::new(say!("answer-nobody-leads")),
        Some((leader, term)) => QuestionAnswer::new(say!("answer-leads", leader, term)),
    };
    let older = !harmless_leaders(view.world()).is_empty();
    let answer = answer.and_some(older.then(|| say!("answer-two-leaders")));
    let answer = who_believes(view.world()).into_iter().fold(answer, QuestionAnswer::with_detail);
    match newest {
        Some((leader, _)) => answer.follow_up(RunQuestion::Server(ServerWhyQuestion::ELECTED, leader)),
        None => answer.follow_up(RunQuestion::Elections),
    }
}

/// Whether the server stops being leader in this event.
fn stops_leading((_, before, after): &(&Event, ServerSummary, ServerSummary)) -> bool {
    before.role == RoleName::Leader && before.up && (after.role != RoleName::Leader || !after.up)
}

/// Explains why the server last stopped being leader.
fn explain_step_down(view: QuestionContext, id: ServerId) -> QuestionAnswer {
    let Some(server) = view.server(id) else { return no_such_server(view, id) };
    let Some((event, _, after)) = view.server_history(id).find(stops_leading) else {
        let leads = server.up && server.node.is_leader();
        let answer = say!("answer-never-stepped-down", server = id, leads, whole = view.has_whole_trace());
        return QuestionAnswer::new(answer).follow_up(RunQuestion::Server(ServerWhyQuestion::LEADS, id));
    };

    let sentence = view.describe(event);
    let because = sentence.claims.iter().find_map(|claim| match claim {
        SentenceClaim::Role { server, because, .. } if *server == id => Some(*because),
        _ => None,
    });
    let at = LocalizedTextArgument::Moment(event.at_us);
    let text = match because.filter(|_| after.up) {
        Some(RoleChangeCause::HigherTerm { saw, own }) => {
            say!("answer-saw-higher-term", server = id, at, saw, own)
        }
        _ => say!("answer-told", event = sentence.text.clone()),
    };

    let answer = QuestionAnswer::new(text).with_events([event.id]);
    match because.filter(|_| after.up) {
        Some(RoleChangeCause::HigherTerm { saw, .. }) => {
            let answer = answer.with_rule(Rule::StepDownOnHigherTerm);
            // The first candidate of that term is the cause.
            let stood = view.until(event.id).events().filter_map(|event| {
                let (server, change) = event.server.zip(event.change.as_ref())?;
                (starts_election(server, &change.before, &change.after) && change.after.term == saw)
                    .then_some((server, event))
            });
            match stood.last() {
                Some((candidate, event)) => {
                    let why = say!(
                        "answer-began-term",
                        candidate,
                        term = saw,
                        at = LocalizedTextArgument::Moment(event.at_us)
                    );
                    answer
                        .and(why)
                        .with_events([event.id])
                        .follow_up_at(RunQuestion::Server(ServerWhyQuestion::TIMED_OUT, candidate), event.id)
                }
                None => answer,
            }
        }
        Some(RoleChangeCause::NoQuorum) => {
            answer.with_rule(Rule::CheckQuorum).follow_up(RunQuestion::Progress)
        }
        Some(RoleChangeCause::Removed) => answer.with_rule(Rule::RemovedLeaderStepsDownAfterCommit),
        _ => answer,
    }
}

/// What a server would still know if it crashed now and restarted: tried on a copy of the run.
fn explain_surviving_state(view: QuestionContext, id: ServerId) -> QuestionAnswer {
    let Some(server) = view.server(id) else { return no_such_server(view, id) };
    if server.retired {
        return explain_down(view, id);
    }

    let (up, before) = (server.up, server.summary());
    let mut run = view.run.clone();
    if up && run.act(Action::Crash { server: id }).is_err()
        || run.act(Action::Restart { server: id }).is_err()
    {
        return explain_down(view, id);
    }
    let Some(after) = run.world().server(id).map(wavetank_sim::Server::summary) else {
        return no_such_server(view, id);
    };

    let vote = after.voted_for.map_or_else(|| "none".into(), LocalizedTextArgument::from);
    let answer = say!("answer-survives", server = id, up, term = after.term, vote, last = after.last_index);
    let mut answer = QuestionAnswer::new(answer).with_figure2_line(Figure2Line::Persistent);
    if !up {
        return answer;
    }

    let disk = &server.disk.durable;
    if after.last_index < before.last_index {
        let on_disk = disk.log.last_index() > after.last_index;
        let (from, to) = (after.last_index.next(), before.last_index);
        answer = answer.and(say!("answer-loses-entries", one = from == to, from, to, on_disk));
        answer = if on_disk { answer.with_rule(Rule::LogSurvivesCrash) } else { answer };
    }
    if after.term < before.term {
        let on_disk = disk.hard.term > after.term;
        answer = answer.and(say!("answer-loses-term", term = before.term, on_disk));
        answer = if on_disk { answer.with_rule(Rule::TermSurvivesCrash) } else { answer };
    } else if let Some(candidate) = before.voted_for.filter(|_| after.voted_for.is_none()) {
        let on_disk = disk.hard.voted_for.is_some() && disk.hard.term == before.term;
        answer = answer.and(say!("answer-loses-vote", candidate, on_disk));
        answer = if on_disk { answer.with_rule(Rule::VoteSurvivesCrash) } else { answer };
    }

    let leads = before.role == RoleName::Leader;
    answer.and(say!("answer-volatile", leads, commit = before.commit, base = after.commit))
}
