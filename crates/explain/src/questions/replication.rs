//! Replication: why an AppendEntries was rejected, and what a leader sends next.

use super::answer::Answer;
use super::figure2::Line;
use super::servers;
use super::view::View;
use super::{AboutServer, Question};
use crate::explain::all_absent;
use crate::i18n::{Arg, say};
use crate::raft::{Body, Guard, Index, Rule, ServerId, ServerSet, Timer};
use crate::sim::{Content, Event, What};

impl AboutServer {
    /// What does the leader send to the server next?
    pub const NEXT: AboutServer = AboutServer {
        name: "next",
        answer: next,
        fits: |view, server| view.world().leader().is_some_and(|leader| leader.node.id() != server.node.id()),
    };
    /// Why did the server reject an AppendEntries?
    pub const REJECTED: AboutServer = AboutServer {
        name: "rejected",
        answer: rejected,
        fits: |view, server| view.of(server.node.id()).any(|(event, ..)| rejection(event).is_some()),
    };
}

/// Returns the guard that rejected an AppendEntries in this event, if any.
pub(super) fn rejection(event: &Event) -> Option<&Guard> {
    let What::Delivered { content: Content::Raft(message), .. } = &event.what else { return None };
    if !matches!(message.body, Body::AppendEntries { .. }) {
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
fn rejected(view: View, id: ServerId) -> Answer {
    if view.server(id).is_none() {
        return servers::missing(view, id);
    }
    let found = view.of(id).find_map(|(event, ..)| Some((event, rejection(event)?)));
    let Some((event, guard)) = found else {
        return Answer::new(say!("answer-nothing-rejected", server = id, whole = view.is_whole()));
    };

    let answer = Answer::new(say!("answer-told", event = view.told(event).text)).by(guard.rule);
    let answer = match guard.rule {
        Rule::RefuseStaleAppend => answer,
        _ => answer.and(say!("answer-leader-goes-back")),
    };
    answer.show([event.id]).then(Question::Server(AboutServer::NEXT, id))
}

/// What the leader sends to a server next.
fn next(view: View, to: ServerId) -> Answer {
    if view.server(to).is_none() {
        return servers::missing(view, to);
    }
    let Some(server) = view.world().leader() else {
        return Answer::new(say!("answer-nobody-sends", to)).then(Question::Progress);
    };
    let (leader, last) = (server.node.id(), server.node.log().last_index());
    if leader == to {
        return Answer::new(say!("answer-leader-itself", leader));
    }
    let request = server.node.rpc_for(to).zip(server.node.progress(to));
    let Some((request, progress)) = request.filter(|_| server.node.configuration().members().contains(to))
    else {
        return Answer::new(say!("answer-not-a-member", leader, to));
    };

    let next = progress.next;
    let text = match &request.body {
        Body::AppendEntries { entries, .. } if entries.is_empty() => {
            say!("answer-next-heartbeat", leader, to, next, last)
        }
        Body::AppendEntries { prev_index, prev_term, entries, .. } => {
            let upto = Index(prev_index.0 + entries.len() as u64);
            let one = upto == next;
            let (prev, term) = (*prev_index, *prev_term);
            say!("answer-next-entries", leader, to, one, next, upto, prev, term)
        }
        Body::InstallSnapshot { last_index, .. } => {
            let first = server.node.log().first_index();
            say!("answer-next-snapshot", leader, to, upto = *last_index, next, first)
        }
        _ => say!("answer-nobody-sends", to),
    };

    let heartbeat = server.timer(Timer::Heartbeat).filter(|_| !view.world().is_manual());
    let at = heartbeat.map(|timer| say!("answer-sends-at", at = Arg::Moment(timer.fires_us)));
    let alone: ServerSet = [to].into_iter().collect();
    let lost = !view.reached_by(leader).contains(to);
    let lost = lost.then(|| say!("answer-will-not-arrive", server = all_absent(view.world(), leader, alone)));
    Answer::new(text)
        .and_some(at)
        .and_some(lost)
        .line(Line::LeaderSends)
        .then(Question::Server(AboutServer::REJECTED, to))
}
