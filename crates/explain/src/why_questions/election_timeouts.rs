//! Why a server started an election: what reset its timer last, and why no heartbeat came.

use super::answer::QuestionAnswer;
use super::context::QuestionContext;
use super::rule_to_figure2_line::Figure2Line;
use super::servers;
use super::{RunQuestion, ServerWhyQuestion};
use crate::account::{Silence, find_silence};
use wavetank_base::i18n::{LocalizedTextArgument, say};
use wavetank_raft::{MessageBody, RoleName, ServerId, Timer};
use wavetank_sim::{Event, EventId, EventKind, PacketContent, RunningTimer, ServerSummary};
use wavetank_timeline::Run;

impl ServerWhyQuestion {
    /// Why did the server start an election?
    pub const TIMED_OUT: ServerWhyQuestion = ServerWhyQuestion {
        name: "timedOut",
        answer: explain_timeout,
        fits: |view, server| view.server_history(server.node.id()).any(|(event, ..)| begins_election(event)),
    };
}

/// Explains the server's last election timeout.
fn explain_timeout(view: QuestionContext, id: ServerId) -> QuestionAnswer {
    let Some(server) = view.server(id) else { return servers::no_such_server(view, id) };
    let Some((event, before, _)) = view.server_history(id).find(|(event, ..)| begins_election(event)) else {
        let answer = say!("answer-no-timeout", server = id, whole = view.has_whole_trace());
        let running = server.timer(Timer::Election).filter(|_| server.is_active());
        let fires =
            running.map(|timer| say!("answer-expires", at = LocalizedTextArgument::Moment(timer.fires_us)));
        return QuestionAnswer::new(answer).and_some(fires);
    };
    if !matches!(event.what, EventKind::Fired { .. }) {
        // The election began with the leader's TimeoutNow (D3.10).
        return QuestionAnswer::new(say!("answer-told", event = view.describe(event).text))
            .with_events([event.id]);
    }

    let stood = before.role == RoleName::Candidate;
    let line = if stood { Figure2Line::CandidateTimeout } else { Figure2Line::FollowerTimeout };
    let at = LocalizedTextArgument::Moment(event.at_us);
    if let Some(by_hand) = event.causes[1] {
        let answer = say!("answer-timed-out-by-hand", server = id, at);
        return QuestionAnswer::new(answer).with_figure2_line(line).with_events([event.id, by_hand]);
    }

    let reset =
        event.causes[0].and_then(|cause| reset_event(view.run, id, cause)).filter(|it| it.id < event.id);
    if event.causes[0].is_some_and(|cause| view.run.event(cause).is_none()) {
        // The trace no longer has the event that reset the timer.
        return QuestionAnswer::new(say!("answer-told", event = view.describe(event).text))
            .with_figure2_line(line)
            .with_events([event.id]);
    }

    let from_us = reset.map_or(0, |reset| reset.at_us);
    let (why, from) = reset.map_or(("began", None), cause_of);
    let from = from.map_or_else(|| "none".into(), LocalizedTextArgument::from);
    let after = LocalizedTextArgument::Time(event.at_us - from_us);
    let answer = say!("answer-timed-out", server = id, at, after, why, from);
    let answer = QuestionAnswer::new(answer)
        .with_figure2_line(line)
        .with_events([event.id])
        .with_events(reset.map(|reset| reset.id));

    if stood {
        return answer
            .and(say!("answer-no-majority", term = before.term))
            .follow_up_at(RunQuestion::Term(before.term), event.id);
    }
    match before.leader.filter(|leader| *leader != id) {
        None => answer.and(say!("answer-knew-no-leader", server = id)),
        Some(leader) => explain_silent_leader(view.until(event.id), answer, leader, id, from_us),
    }
}

/// Whether a server starts an election or a pre-vote.
fn begins_election(event: &Event) -> bool {
    // A server that is no voter lets its timer run out, and remains a follower.
    let Some(change) = event.change.as_ref().filter(|change| change.after.role != RoleName::Follower) else {
        return false;
    };
    match &event.what {
        EventKind::Fired { timer } => *timer == Timer::Election,
        EventKind::Delivered { content: PacketContent::Raft(message), .. } => {
            matches!(message.body, MessageBody::TimeoutNow) && change.after.term > change.before.term
        }
        _ => false,
    }
}

/// Returns the event that reset the server's timer. The initial timers have no such event.
fn reset_event(run: &Run, id: ServerId, cause: EventId) -> Option<&Event> {
    run.event(cause).map(|event| &**event).filter(|event| event.server == Some(id))
}

/// Returns the catalogue selector for what reset the election timer, and the sender if it was a message.
#[must_use]
pub fn reset_by(run: &Run, id: ServerId, timer: &RunningTimer) -> (&'static str, Option<ServerId>) {
    // Check the cause too: in manual mode, many events happen at time 0.
    if timer.from_us == 0 && timer.cause == EventId(0) {
        return ("began", None);
    }
    // The replacement of a wiped server starts in an event of the wiped server.
    let otherwise = if run.event(timer.cause).is_some() { "started" } else { "unknown" };
    reset_event(run, id, timer.cause).map_or((otherwise, None), cause_of)
}

fn cause_of(event: &Event) -> (&'static str, Option<ServerId>) {
    let change = event.change.as_ref();
    // A leader that steps down starts its election timer, whether or not it grants the vote.
    let stepped_down = change.is_some_and(|change| change.before.role == RoleName::Leader && change.after.up);
    let stands = change.is_some_and(|change| change.after.role != RoleName::Follower);
    let voted = |from| change.is_some_and(|change| change.after.voted_for == Some(from));

    match &event.what {
        EventKind::Delivered { content: PacketContent::Raft(message), .. } => match message.body {
            MessageBody::AppendEntries { .. } | MessageBody::InstallSnapshot { .. } => {
                ("heard", Some(message.from))
            }
            MessageBody::RequestVote { .. } if voted(message.from) => ("voted", Some(message.from)),
            // Only with `voteTimerOnlyOnGrant` off.
            MessageBody::RequestVote { .. } if !stepped_down => ("refused", Some(message.from)),
            // The last pre-vote and a transfer both start an election without a timeout (D9.6, D3.10).
            MessageBody::PreVoteReply { .. } | MessageBody::TimeoutNow if stands => ("candidate", None),
            _ => ("followed", None),
        },
        EventKind::Fired { timer: Timer::Election } => ("stood", None),
        // CheckQuorum, with `standAfterLoss`.
        EventKind::Fired { .. } if stands => ("candidate", None),
        EventKind::Acted { .. } if !stepped_down => ("started", None),
        _ => ("followed", None),
    }
}

/// Why a leader was not heard since the timer was reset.
fn explain_silent_leader(
    view: QuestionContext,
    answer: QuestionAnswer,
    leader: ServerId,
    server: ServerId,
    since_us: u64,
) -> QuestionAnswer {
    let last = view.server_history(leader).next().map(|(_, _, after)| after);
    let waited = view.events().take_while(|event| event.at_us >= since_us);
    let (silence, loss) = find_silence(leader, last.as_ref(), server, waited);
    let end_of = |holds: &dyn Fn(&ServerSummary) -> bool| {
        view.server_history(leader)
            .find(|(_, before, after)| holds(before) && !holds(after))
            .map(|(event, ..)| event)
    };
    let event = match silence {
        Silence::Down => end_of(&|it| it.up),
        Silence::Paused => end_of(&|it| !it.paused),
        Silence::SteppedDown => end_of(&|it| it.role == RoleName::Leader),
        Silence::Removed => end_of(&|it| it.configuration.members().contains(server)),
        Silence::Cut | Silence::DroppedByHand | Silence::Lost | Silence::Late => loss,
    };

    let Some(event) = event else {
        let interval = LocalizedTextArgument::Time(view.world().options().raft.heartbeat_us);
        return answer.and(say!("answer-late-heartbeat", leader, interval));
    };
    let at = LocalizedTextArgument::Moment(event.at_us);
    let answer =
        answer.and(say!("answer-silence", why = silence.name(), leader, server, at)).with_events([event.id]);
    let next = match silence {
        Silence::SteppedDown => RunQuestion::Server(ServerWhyQuestion::STEPPED_DOWN, leader),
        _ => RunQuestion::Event(event.id),
    };
    answer.follow_up_at(next, event.id)
}
