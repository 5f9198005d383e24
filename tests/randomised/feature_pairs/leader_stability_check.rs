//! Checks leadership: a leader in contact with a majority stays, one without contact steps down, and a
//! missing leader is soon replaced.

use super::combined_checker::{EarlierEventFacts, ObservedEvent, active_set, is_healthy, is_led};
use std::collections::BTreeMap;
use wavetank::raft::{
    Configuration, MAX_SERVERS, Message, MessageBody, RoleName, ServerId, ServerSet, Term, quorum,
};
use wavetank::sim::{Action, Event, EventKind, PacketContent, World};

/// Tracks every server that believes that it is the leader.
#[derive(Default)]
pub struct LeaderStabilityCheck {
    leaders: BTreeMap<ServerId, TrackedLeader>,
    /// Since when PreVote, CheckQuorum and stickiness have all been on.
    kept_since_us: Option<u64>,
    /// The number of past leaders that had contact with a majority for long enough to be checked.
    premise_count: u64,
}

/// One leader's term of office, and its contact with the other servers.
struct TrackedLeader {
    term: Term,
    /// The leader's current configuration.
    configuration: Configuration,
    /// For each server, the send time of its last reply that arrived.
    answered_us: [Option<u64>; MAX_SERVERS as usize],
    /// When each server became a voter.
    joined_us: [u64; MAX_SERVERS as usize],
    /// Whether the leader was asked to transfer its leadership.
    hands_over: bool,
    /// Since when a majority has replied within every election timeout.
    heard_since_us: Option<u64>,
    /// Until the first quorum check is over: when its period began, and which servers have replied since.
    checks: Option<(u64, ServerSet)>,
    /// Whether the first quorum check is over, or is void after a pause or a membership change.
    checked: bool,
    /// Since when the leader has owed a no-op, if it has no entry of its own term.
    noop_since_us: Option<u64>,
    /// Whether this leader counts as a case in which the premise held.
    counted: bool,
}

impl TrackedLeader {
    /// Returns the voters that replied within `window_us`, or that joined too recently to reply.
    fn heard(&self, id: ServerId, now_us: u64, window_us: u64, past: &EarlierEventFacts) -> ServerSet {
        let voters = self.configuration.all_voters();
        let heard = voters.iter().filter(|&voter| {
            let slot = voter.slot();
            let joins = now_us - self.joined_us[slot] < window_us / 2 && self.joined_us[slot] > 0;
            // A reply from before a crash does not count, since its sender has forgotten the leader.
            let answers = |at_us: u64| at_us >= past.up_since_us[slot] && at_us + window_us > now_us;
            voter == id || joins || self.answered_us[slot].is_some_and(answers)
        });
        heard.collect()
    }
}

impl LeaderStabilityCheck {
    pub fn held(&self) -> u64 {
        self.premise_count + self.leaders.values().filter(|reign| reign.counted).count() as u64
    }

    /// Checks an event, and returns a description of the failure, if any. The history must not include the
    /// event yet.
    pub fn look(&mut self, sight: ObservedEvent) -> Option<String> {
        let (world, event) = (sight.world, sight.event);
        let options = world.options();
        let kept = options.raft.pre_vote && options.raft.check_quorum && options.raft.stickiness;
        self.kept_since_us = if kept { self.kept_since_us.or(Some(event.at_us)) } else { None };
        for (&id, reign) in &mut self.leaders {
            LeaderStabilityCheck::keep(id, reign, self.kept_since_us, sight);
        }
        let failure = self.ended(sight);
        self.hear(event);
        self.note_change(sight);
        let empty = self.without_entry(sight);
        failure.or_else(|| self.unheard(sight)).or(empty)
    }

    /// Checks whether the conditions under which this leader must stay still held before the event.
    fn keep(
        id: ServerId,
        reign: &mut TrackedLeader,
        kept_since_us: Option<u64>,
        ObservedEvent { world, event, past }: ObservedEvent,
    ) {
        let window_us = window_us(world, past);
        let active = world.server(id).is_some_and(|server| server.is_active()) || event.server == Some(id);
        let heard = reign.heard(id, event.at_us, window_us, past);
        let keeps = kept_since_us.is_some()
            && active
            && !reign.hands_over
            && reign.configuration.all_voters().contains(id)
            && quorum::is_quorum(&reign.configuration, heard);
        let since_us = reign.heard_since_us.filter(|_| keeps);
        reign.heard_since_us = since_us.or_else(|| keeps.then_some(event.at_us));
        let long = since_us.is_some_and(|since_us| event.at_us - since_us > 2 * window_us);
        reign.counted |= long;
    }

    /// Detects a leader that has stepped down although it should have stayed.
    fn ended(&mut self, ObservedEvent { world, event, past }: ObservedEvent) -> Option<String> {
        let id = event.server?;
        let change = event.change.as_ref()?;
        let same = change.after.role == RoleName::Leader && self.leaders.get(&id)?.term == change.after.term;
        if same && change.after.up {
            return None;
        }
        let reign = self.leaders.remove(&id)?;
        self.premise_count += u64::from(reign.counted);
        let by_hand = matches!(event.what, EventKind::Acted { .. });
        let leaves = !change.after.configuration.all_voters().contains(id);
        let since_us = reign.heard_since_us?;
        let settled_us = since_us + window_us(world, past) + past.round_trip_us(world.options());
        // The options cannot protect against a higher term that already existed.
        let term = change.after.term;
        let old = term > reign.term && past.terms.get(&term).is_some_and(|&at_us| at_us < settled_us);
        if by_hand || leaves || old || event.at_us < settled_us {
            return None;
        }
        let why = if term > reign.term { "for a higher term" } else { "by itself" };
        Some(format!(
            "{id} gave up the leadership of term {} {why}, though it had heard a majority of {} in every election \
             timeout since {} ms",
            reign.term,
            reign.configuration,
            since_us / 1000
        ))
    }

    /// Records a reply to a request of the leader's own term.
    fn hear(&mut self, event: &Event) {
        let EventKind::Delivered { message, content: PacketContent::Raft(Message { from, to, body, .. }) } =
            &event.what
        else {
            return;
        };
        let (MessageBody::AppendEntriesReply { asked, .. } | MessageBody::InstallSnapshotReply { asked, .. }) =
            body
        else {
            return;
        };
        if let Some(reign) = self.leaders.get_mut(to).filter(|reign| reign.term == *asked) {
            let answered_us = &mut reign.answered_us[from.slot()];
            *answered_us = (*answered_us).max(Some(message.sent_us));
            if let Some((_, heard)) = &mut reign.checks {
                heard.insert(*from);
            }
        }
    }

    /// Records a new leader, a change of its configuration, or a request to transfer.
    fn note_change(&mut self, ObservedEvent { world, event, .. }: ObservedEvent) {
        let Some(server) = event.server.and_then(|id| world.server(id)) else { return };
        let (id, configuration) = (server.node.id(), *server.node.configuration());
        if server.up && server.node.is_leader() {
            self.leaders.entry(id).or_insert_with(|| TrackedLeader {
                term: server.node.term(),
                configuration,
                answered_us: [None; MAX_SERVERS as usize],
                joined_us: [0; MAX_SERVERS as usize],
                hands_over: false,
                heard_since_us: None,
                checks: None,
                checked: false,
                noop_since_us: None,
                counted: false,
            });
        }
        let Some(reign) = self.leaders.get_mut(&id) else { return };
        let new = configuration.all_voters().minus(reign.configuration.all_voters());
        for voter in new.iter() {
            reign.joined_us[voter.slot()] = event.at_us;
        }
        reign.checked |= reign.checks.is_some() && configuration != reign.configuration;
        reign.configuration = configuration;
        let asked = matches!(event.what, EventKind::Acted { action: Action::Transfer { .. }, refused: None });
        reign.hands_over |= asked;
    }

    /// With CheckQuorum a leader that has heard no majority since the option was switched on, or since it was
    /// elected, steps down when an election timeout has passed (D6.2).
    fn unheard(&mut self, ObservedEvent { world, event, past }: ObservedEvent) -> Option<String> {
        let (options, up) = (world.options(), active_set(world));
        let within_us = past.by_slowest_us(options.raft.heartbeat_us + options.raft.election.max_us)
            + past.round_trip_us(options);
        for (&id, reign) in &mut self.leaders {
            // Replies from before a pause still count in the quorum check after it.
            reign.checked |= !up.contains(id);
            let Some((since_us, mut heard)) = reign.checks.filter(|_| options.raft.check_quorum) else {
                reign.checks = options.raft.check_quorum.then_some((event.at_us, ServerSet::EMPTY));
                continue;
            };
            if reign.checked || event.at_us <= since_us + within_us {
                continue;
            }
            reign.checked = true;
            heard.insert(id);
            if !quorum::is_quorum(&reign.configuration, heard) {
                return Some(format!(
                    "{id} leads term {}, and of {} it has heard {heard} only since {} ms",
                    reign.term,
                    reign.configuration,
                    since_us / 1000
                ));
            }
        }
        None
    }

    /// With the no-op a leader has an entry of its own term (§8), soon after the option is switched on as well.
    /// While it hands leadership over it appends nothing (D3.10).
    fn without_entry(&mut self, ObservedEvent { world, event, past }: ObservedEvent) -> Option<String> {
        let options = world.options();
        let within_us = past.by_slowest_us(options.raft.heartbeat_us) + 1000;
        self.leaders.iter_mut().find_map(|(&id, reign)| {
            let server = world.server(id)?;
            let due = options.raft.noop && server.is_active() && server.node.transferring().is_none();
            let since_us = reign.noop_since_us.filter(|_| due);
            reign.noop_since_us = since_us.or_else(|| due.then_some(event.at_us));
            let late = event.at_us > since_us? + within_us;
            (late && server.node.log().last_term() < reign.term)
                .then(|| format!("{id} leads term {} and has no entry of it, with the no-op on", reign.term))
        })
    }
}

/// Returns for how long after a reply a server surely withholds its vote, on any clock: the shortest election
/// timeout, minus the time until the reply is sent.
fn window_us(world: &World, past: &EarlierEventFacts) -> u64 {
    let options = world.options();
    past.by_fastest_us(options.raft.election.min_us).saturating_sub(5 * options.fsync.max_us + 1000)
}

/// Checks that a leader is elected in time whenever an election is possible.
#[derive(Default)]
pub struct ElectionDeadlineCheck {
    /// Since when there has been no leader, although nothing prevents an election.
    leaderless_since_us: Option<u64>,
    pub premise_count: u64,
}

impl ElectionDeadlineCheck {
    /// `handed_us` is when a transfer was accepted last.
    pub fn look(&mut self, sight: ObservedEvent, handed_us: Option<u64>) -> Option<String> {
        let ObservedEvent { world, event, past } = sight;
        if is_led(world) || !is_healthy(world) {
            self.leaderless_since_us = None;
            return None;
        }
        let options = world.options();
        let now_us = event.at_us;
        let since_us = *self.leaderless_since_us.get_or_insert_with(|| {
            self.premise_count += 1;
            now_us
        });
        let timeout_us = past.by_slowest_us(options.raft.election.max_us);
        let slack_us = 2 * past.round_trip_us(options);
        if now_us > since_us + 5 * timeout_us + slack_us {
            return Some(format!("no server leads since {} ms, five election timeouts", since_us / 1000));
        }
        // The deadline is shorter after a transfer, unless votes are split.
        let after_transfer = handed_us.is_some_and(|at_us| (at_us..=at_us + timeout_us).contains(&since_us));
        let from_us = since_us.max(past.split_us);
        (after_transfer && now_us > from_us + 2 * timeout_us + slack_us).then(|| {
            format!("after a transfer no server leads since {} ms, two election timeouts", since_us / 1000)
        })
    }
}
