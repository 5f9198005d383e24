//! Replication: why an AppendEntries was rejected, and what a leader sends next.

use super::answer::QuestionAnswer;
use super::context::QuestionContext;
use super::rule_to_figure2_line::Figure2Line;
use super::servers;
use super::{RunQuestion, ServerWhyQuestion};
use crate::account::has_forgotten;
use crate::sentences::all_absent;
use wavetank_base::i18n::{LocalizedTextArgument, say};
use wavetank_raft::{Guard, Index, MessageBody, Rule, ServerId, ServerSet, Timer};
use wavetank_sim::{Event, EventKind, PacketContent};

impl ServerWhyQuestion {
    /// What does the leader send to the server next?
    pub const NEXT: ServerWhyQuestion = ServerWhyQuestion {
        name: "next",
        answer: explain_next_request,
        fits: |view, server| view.world().leader().is_some_and(|leader| leader.node.id() != server.node.id()),
    };
    /// Why did the server reject an AppendEntries?
    pub const REJECTED: ServerWhyQuestion = ServerWhyQuestion {
        name: "rejected",
        answer: explain_rejection,
        fits: |view, server| {
            view.server_history(server.node.id()).any(|(event, ..)| rejecting_guard(event).is_some())
        },
    };
}

/// Returns the guard that rejected an AppendEntries in this event, if any.
pub(super) fn rejecting_guard(event: &Event) -> Option<&Guard> {
    let EventKind::Delivered { content: PacketContent::Raft(message), .. } = &event.what else { return None };
    if !matches!(message.body, MessageBody::AppendEntries { .. }) {
        return None;
    }

    let of = |rule| event.guards.iter().find(move |guard| guard.rule == rule);
    if let Some(stale) = of(Rule::RefuseStaleAppend).filter(|guard| guard.refused()) {
        return Some(stale);
    }

    // With `HeartbeatChecked` off, a heartbeat is accepted even if the consistency check fails.
    let unchecked = of(Rule::HeartbeatChecked).is_some_and(Guard::broken);
    let check = of(Rule::PrevLogIndex).into_iter().chain(of(Rule::PrevLogTerm)).find(|guard| guard.refused());
    check.filter(|_| !unchecked)
}

/// Explains the server's last rejection of an AppendEntries.
fn explain_rejection(view: QuestionContext, id: ServerId) -> QuestionAnswer {
    if view.server(id).is_none() {
        return servers::no_such_server(view, id);
    }
    let found = view.server_history(id).find_map(|(event, ..)| Some((event, rejecting_guard(event)?)));
    let Some((event, guard)) = found else {
        return QuestionAnswer::new(say!(
            "answer-nothing-rejected",
            server = id,
            whole = view.has_whole_trace()
        ));
    };

    let answer =
        QuestionAnswer::new(say!("answer-told", event = view.describe(event).text)).with_rule(guard.rule);
    let stuck = view.world().leader().filter(|leader| has_forgotten(view.world(), &leader.node, id));
    let answer = match guard.rule {
        Rule::RefuseStaleAppend => answer,
        _ if let Some(leader) = stuck => {
            answer.and(say!("answer-leader-stuck", leader = leader.node.id(), server = id))
        }
        _ => answer.and(say!("answer-leader-goes-back")),
    };
    answer.with_events([event.id]).follow_up(RunQuestion::Server(ServerWhyQuestion::NEXT, id))
}

/// What the leader sends to a server next.
fn explain_next_request(view: QuestionContext, to: ServerId) -> QuestionAnswer {
    if view.server(to).is_none() {
        return servers::no_such_server(view, to);
    }
    let Some(server) = view.world().leader() else {
        return QuestionAnswer::new(say!("answer-nobody-sends", to)).follow_up(RunQuestion::Progress);
    };
    let (leader, last) = (server.node.id(), server.node.log().last_index());
    if leader == to {
        return QuestionAnswer::new(say!("answer-leader-itself", leader));
    }
    let request = server.node.rpc_for(to).zip(server.node.progress(to));
    let Some((request, progress)) = request.filter(|_| server.node.configuration().members().contains(to))
    else {
        return QuestionAnswer::new(say!("answer-not-a-member", leader, to));
    };

    let next = progress.next;
    let text = match &request.body {
        MessageBody::AppendEntries { entries, .. } if entries.is_empty() => {
            say!("answer-next-heartbeat", leader, to, next, last)
        }
        MessageBody::AppendEntries { prev_index, prev_term, entries, .. } => {
            let upto = Index(prev_index.0 + entries.len() as u64);
            let one = upto == next;
            let (prev, term) = (*prev_index, *prev_term);
            say!("answer-next-entries", leader, to, one, next, upto, prev, term)
        }
        MessageBody::InstallSnapshot { last_index, .. } => {
            let first = server.node.log().first_index();
            say!("answer-next-snapshot", leader, to, upto = *last_index, next, first)
        }
        _ => say!("answer-nobody-sends", to),
    };

    let heartbeat = server.timer(Timer::Heartbeat).filter(|_| !view.world().is_manual());
    let at =
        heartbeat.map(|timer| say!("answer-sends-at", at = LocalizedTextArgument::Moment(timer.fires_us)));
    let alone: ServerSet = [to].into_iter().collect();
    let lost = !view.reached_by(leader).contains(to);
    let lost = lost.then(|| say!("answer-will-not-arrive", server = all_absent(view.world(), leader, alone)));
    QuestionAnswer::new(text)
        .and_some(at)
        .and_some(lost)
        .with_figure2_line(Figure2Line::LeaderSends)
        .follow_up(RunQuestion::Server(ServerWhyQuestion::REJECTED, to))
}
