//! Sentences for a server's expired timers.

use super::claim::{Claim, Fate};
use super::draft::{Draft, bare, draft};
use super::guards::{of, passed, refused};
use super::kind::Kind;
use super::quorums::share;
use super::roles::role_change;
use super::scene::{Scene, change_of};
use super::votes::heard_leader;
use super::words::entries;
use crate::i18n::{Said, say};
use crate::raft::{RoleName, Rule, ServerId, ServerSet, Timer, Value};
use crate::sim::Event;

pub(super) fn fired(event: &Event, timer: Timer, scene: Scene) -> Draft {
    let Some(id) = event.server.filter(|_| event.change.is_some()) else {
        return bare(Kind::Election, "§5.2");
    };
    match timer {
        Timer::Election => election_timeout(event, id, scene),
        Timer::Heartbeat => heartbeat(event, id),
        Timer::Quorum => quorum(event, id, scene),
        Timer::Stickiness => {
            let text = say!("event-considers-votes-again", server = id, manual = is_manual(event));
            draft(Kind::Election, &["D4.2.3", "D9.6"], text)
        }
        Timer::LeaseA | Timer::LeaseB => {
            draft(Kind::Client, &["D6.4.1"], say!("event-lease-expires", server = id))
        }
        Timer::Transfer => transfer(event, id),
        Timer::CatchUp => round(event, id),
    }
}

/// Whether a person or a schedule triggered the timer.
fn is_manual(event: &Event) -> bool {
    event.causes[1].is_some()
}

/// Describes a catch-up round that ended before the new servers had caught up.
fn round(event: &Event, leader: ServerId) -> Draft {
    let Some(guard) = of(event, Rule::LearnersCatchUpFirst) else {
        return bare(Kind::Replication, "D4.2.1");
    };
    // Some learners may be permanent, so the slow one is known only if there is just one.
    let learners = change_of(event).1.configuration.learners;
    let single = learners.len() == 1;
    let text = if guard.refused() {
        say!("event-catch-up-fails", leader, single, learners)
    } else {
        say!("event-round-too-long", leader, single, learners)
    };
    draft(Kind::Replication, &["D4.2.1"], text)
}

fn election_timeout(event: &Event, server: ServerId, scene: Scene) -> Draft {
    let (before, now) = change_of(event);
    let manual = is_manual(event);
    if now.term > before.term {
        let again = before.role == RoleName::Candidate;
        let text = say!("event-starts-election", server, term = now.term, manual, again);
        return draft(Kind::Election, &["§5.2"], text).starts_election(event, scene);
    }

    let expired = say!("event-election-timeout", server, manual);
    let draft = |sections| draft(Kind::Election, sections, expired);
    if refused(event, Rule::Stickiness).is_some() {
        return draft(&["D6.4.1"]).and(say!("event-keeps-waiting", heard = heard_leader(event, scene)));
    }
    if now.role == RoleName::PreCandidate {
        let again = before.role == RoleName::PreCandidate;
        return draft(&["§5.2", "D9.6"])
            .and(say!("event-asks-for-pre-votes", term = now.term.next(), again))
            .claim(role_change(event));
    }
    if before.configuration.members().is_empty() {
        return draft(&["D4.2.1"]).and(say!("event-knows-no-cluster"));
    }

    let has_no_vote = draft(&["D4.2.1"]).and(say!("event-has-no-vote"));
    match before.leader {
        Some(leader) => has_no_vote.and(say!("event-forgets-leader", server, leader)).also("D6.2"),
        None => has_no_vote,
    }
}

fn heartbeat(event: &Event, server: ServerId) -> Draft {
    let (_, now) = change_of(event);
    let to: ServerSet = event.sent.iter().filter_map(|name| name.to.server()).collect();
    let alone = to.is_empty();
    let pre = now.role == RoleName::PreCandidate;

    let (kind, sections, text): (_, &[&str], _) = match now.role {
        RoleName::Leader if alone => {
            let text = say!("event-no-heartbeats", server, waits = event.waiting > 0);
            (Kind::Replication, &["§5.2"], text)
        }
        RoleName::Leader => {
            // Followers that need compacted entries get a snapshot chunk instead.
            let text = say!("event-heartbeats", server, to, snapshots = now.first_index.0 > 1);
            (Kind::Replication, &["§5.2"], text)
        }
        RoleName::Candidate | RoleName::PreCandidate if alone => {
            let sections: &[&str] = if pre { &["§5.2", "D9.6"] } else { &["§5.2"] };
            (Kind::Election, sections, asks_nobody(event, server, pre))
        }
        RoleName::Candidate | RoleName::PreCandidate => {
            (Kind::Election, &["§5.1", "§5.5"], say!("event-repeats-vote-request", server, to, pre))
        }
        // A follower has no heartbeat timer.
        RoleName::Follower => return bare(Kind::Replication, "§5.2"),
    };
    draft(kind, sections, text).claim((!alone).then_some(Claim::Sends { server, to }))
}

/// Describes why a candidate repeats no vote request when its heartbeat timer expires.
fn asks_nobody(event: &Event, server: ServerId, pre: bool) -> Said {
    let (_, now) = change_of(event);
    let others = now.configuration.all_voters().minus([server].into_iter().collect());
    let why = match () {
        () if event.waiting > 0 => "waits",
        () if others.is_empty() => "alone",
        () => "answered",
    };
    say!("event-no-majority-yet", server, term = now.term, pre, why)
}

fn quorum(event: &Event, leader: ServerId, scene: Scene) -> Draft {
    let sections = &["D6.2"];
    let Some(guard) = of(event, Rule::CheckQuorum) else {
        return draft(Kind::Election, sections, say!("event-quorum-check-needless", server = leader));
    };
    let (Value::Servers(heard), Value::Servers(voters)) = (guard.left, guard.right) else {
        return bare(Kind::Election, "D6.2");
    };

    let heard = heard.and(voters);
    let share = share(&change_of(event).0.configuration, heard);
    let leads_on = passed(event, Rule::CheckQuorum).is_some();
    let text = say!(
        "event-quorum-check",
        leader,
        heard,
        share,
        leads_on,
        alone = heard.iter().all(|id| id == leader)
    );
    let draft =
        draft(Kind::Election, sections, text).claim([Claim::Heard { leader, heard, majority: guard.held }]);

    let (before, now) = change_of(event);
    if now.term > before.term {
        draft.becomes_candidate(event, scene)
    } else {
        draft.claim(role_change(event))
    }
}

fn transfer(event: &Event, server: ServerId) -> Draft {
    let (before, now) = change_of(event);
    let Some(to) = before.transferring else { return bare(Kind::Election, "D3.10") };
    let leads_on = now.role == RoleName::Leader;
    let draft = draft(
        Kind::Election,
        &["D3.10"],
        say!("event-transfer-fails", server, to, manual = is_manual(event)),
    )
    .and(say!("event-transfer-ends", server, leads_on))
    .claim(role_change(event));

    // The new entries may include a deferred configuration change, which has its own sentence.
    if now.last_index == before.last_index || now.configuration != before.configuration {
        return draft;
    }
    let (from, to) = (before.last_index.next(), now.last_index);
    draft
        .and(say!("event-appends-what-waited", server, entries = entries(from, to)))
        .claim([Claim::Entries { server, from, to, fate: Fate::Stored }])
}
