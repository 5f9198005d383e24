//! Sentences for a server's expired timers.

use super::votes::heard_leader;
use crate::sentences::event_category::EventCategory;
use crate::sentences::formatting::format_entry_range;
use crate::sentences::guards::{find_guard, find_passed, find_refused};
use crate::sentences::role_changes::role_change;
use crate::sentences::sentence_builder::{EventSentenceBuilder, begin_sentence, fallback_sentence};
use crate::sentences::sentence_claims::{LogEntriesChange, SentenceClaim};
use crate::sentences::trace_context::{EventDescriptionContext, change_of};
use crate::sentences::vote_and_replica_counts::describe_share;
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_raft::{GuardValue, RoleName, Rule, ServerId, ServerSet, Timer};
use wavetank_sim::Event;

pub(crate) fn describe_timeout(
    event: &Event,
    timer: Timer,
    scene: EventDescriptionContext,
) -> EventSentenceBuilder {
    let Some(id) = event.server.filter(|_| event.change.is_some()) else {
        return fallback_sentence(EventCategory::Election, "§5.2");
    };
    match timer {
        Timer::Election => election_timeout(event, id, scene),
        Timer::Heartbeat => heartbeat_timeout(event, id),
        Timer::Quorum => quorum_timeout(event, id, scene),
        Timer::Stickiness => {
            let text = say!("event-considers-votes-again", server = id, manual = is_manual(event));
            begin_sentence(EventCategory::Election, &["D4.2.3", "D9.6"], text)
        }
        Timer::LeaseA | Timer::LeaseB => {
            begin_sentence(EventCategory::Client, &["D6.4.1"], say!("event-lease-expires", server = id))
        }
        Timer::Transfer => transfer_timeout(event, id),
        Timer::CatchUp => catch_up_timeout(event, id),
        Timer::Custom => fallback_sentence(EventCategory::Election, "§5.2"),
    }
}

/// Whether a person or a schedule triggered the timer.
fn is_manual(event: &Event) -> bool {
    event.causes[1].is_some()
}

/// Describes a catch-up round that ended before the new servers had caught up.
fn catch_up_timeout(event: &Event, leader: ServerId) -> EventSentenceBuilder {
    let Some(guard) = find_guard(event, Rule::LearnersCatchUpFirst) else {
        return fallback_sentence(EventCategory::Replication, "D4.2.1");
    };
    // Some learners may be permanent, so the slow one is known only if there is just one.
    let learners = change_of(event).1.configuration.learners;
    let single = learners.len() == 1;
    let text = if guard.refused() {
        say!("event-catch-up-fails", leader, single, learners)
    } else {
        say!("event-round-too-long", leader, single, learners)
    };
    begin_sentence(EventCategory::Replication, &["D4.2.1"], text)
}

fn election_timeout(event: &Event, server: ServerId, scene: EventDescriptionContext) -> EventSentenceBuilder {
    let (before, now) = change_of(event);
    if now.term > before.term {
        let again = before.role == RoleName::Candidate;
        let text = say!("event-starts-election", server, term = now.term, again);
        return begin_sentence(EventCategory::Election, &["§5.2"], text).starts_election(event, scene);
    }

    let expired = say!("event-election-timeout", server);
    let draft = |sections| begin_sentence(EventCategory::Election, sections, expired);
    if find_refused(event, Rule::Stickiness).is_some() {
        return draft(&["D6.4.1"]).and(say!("event-keeps-waiting", heard = heard_leader(event, scene)));
    }
    if now.role == RoleName::PreCandidate {
        let again = before.role == RoleName::PreCandidate;
        return draft(&["§5.2", "D9.6"])
            .and(say!("event-asks-for-pre-votes", term = now.term.next(), again))
            .with_claims(role_change(event));
    }
    if before.configuration.members().is_empty() {
        return draft(&["D4.2.1"]).and(say!("event-knows-no-cluster"));
    }

    let has_no_vote = draft(&["D4.2.1"]).and(say!("event-has-no-vote"));
    match before.leader {
        Some(leader) => has_no_vote.and(say!("event-forgets-leader", server, leader)).cite("D6.2"),
        None => has_no_vote,
    }
}

fn heartbeat_timeout(event: &Event, server: ServerId) -> EventSentenceBuilder {
    let (_, now) = change_of(event);
    let to: ServerSet = event.sent.iter().filter_map(|name| name.to.server()).collect();
    let alone = to.is_empty();
    let pre = now.role == RoleName::PreCandidate;

    let (kind, sections, text): (_, &[&str], _) = match now.role {
        RoleName::Leader if alone => {
            let text = say!("event-no-heartbeats", server, waits = event.waiting > 0);
            (EventCategory::Replication, &["§5.2"], text)
        }
        RoleName::Leader => {
            // Followers that need compacted entries get a snapshot chunk instead.
            let text = say!("event-heartbeats", server, to, snapshots = now.first_index.0 > 1);
            (EventCategory::Replication, &["§5.2"], text)
        }
        RoleName::Candidate | RoleName::PreCandidate if alone => {
            let sections: &[&str] = if pre { &["§5.2", "D9.6"] } else { &["§5.2"] };
            (EventCategory::Election, sections, describe_idle_candidate(event, server, pre))
        }
        RoleName::Candidate | RoleName::PreCandidate => {
            (EventCategory::Election, &["§5.1", "§5.5"], say!("event-repeats-vote-request", server, to, pre))
        }
        // A follower has no heartbeat timer.
        RoleName::Follower => return fallback_sentence(EventCategory::Replication, "§5.2"),
    };
    begin_sentence(kind, sections, text).with_claims((!alone).then_some(SentenceClaim::Sends { server, to }))
}

/// Describes why a candidate repeats no vote request when its heartbeat timer expires.
fn describe_idle_candidate(event: &Event, server: ServerId, pre: bool) -> LocalizedText {
    let (_, now) = change_of(event);
    let others = now.configuration.all_voters().minus([server].into_iter().collect());
    let why = match () {
        () if event.waiting > 0 => "waits",
        () if others.is_empty() => "alone",
        () => "answered",
    };
    say!("event-no-majority-yet", server, term = now.term, pre, why)
}

fn quorum_timeout(event: &Event, leader: ServerId, scene: EventDescriptionContext) -> EventSentenceBuilder {
    let sections = &["D6.2"];
    let Some(guard) = find_guard(event, Rule::CheckQuorum) else {
        return begin_sentence(
            EventCategory::Election,
            sections,
            say!("event-quorum-check-needless", server = leader),
        );
    };
    let (GuardValue::Servers(heard), GuardValue::Servers(voters)) = (guard.left, guard.right) else {
        return fallback_sentence(EventCategory::Election, "D6.2");
    };

    let heard = heard.and(voters);
    let share = describe_share(&change_of(event).0.configuration, heard);
    let leads_on = find_passed(event, Rule::CheckQuorum).is_some();
    let text = say!(
        "event-quorum-check",
        leader,
        heard,
        share,
        leads_on,
        alone = heard.iter().all(|id| id == leader)
    );
    let draft = begin_sentence(EventCategory::Election, sections, text).with_claims([SentenceClaim::Heard {
        leader,
        heard,
        majority: guard.held,
    }]);

    let (before, now) = change_of(event);
    if now.term > before.term {
        draft.becomes_candidate(event, scene)
    } else {
        draft.with_claims(role_change(event))
    }
}

fn transfer_timeout(event: &Event, server: ServerId) -> EventSentenceBuilder {
    let (before, now) = change_of(event);
    let Some(to) = before.transferring else { return fallback_sentence(EventCategory::Election, "D3.10") };
    let leads_on = now.role == RoleName::Leader;
    let draft = begin_sentence(
        EventCategory::Election,
        &["D3.10"],
        say!("event-transfer-fails", server, to, manual = is_manual(event)),
    )
    .and(say!("event-transfer-ends", server, leads_on))
    .with_claims(role_change(event));

    // The new entries may include a deferred configuration change, which has its own sentence.
    if now.last_index == before.last_index || now.configuration != before.configuration {
        return draft;
    }
    let (from, to) = (before.last_index.next(), now.last_index);
    draft
        .and(say!("event-appends-what-waited", server, entries = format_entry_range(from, to)))
        .with_claims([SentenceClaim::Entries { server, from, to, fate: LogEntriesChange::Stored }])
}
