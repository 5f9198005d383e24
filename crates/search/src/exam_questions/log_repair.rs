//! Simulates the AppendEntries with which a new leader repairs each follower's log (§5.3).

use super::entry_fates::describe_range;
use serde::Serialize;
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_raft::{AppendOutcome, Index, MessageBody, RoleName, ServerId, Term};
use wavetank_sim::notation::{ClusterStatePattern, ServerShorthand};
use wavetank_sim::{Action, Endpoint, PacketContent, Setup};
use wavetank_timeline::{Run, StartState};

/// The maximum number of rejected requests that a sentence lists.
const LISTED_MAX: usize = 12;

/// The requests that repair one follower's log, and their effect.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct FollowerLogRepairSteps {
    /// The leader.
    pub leader: ServerId,
    /// The follower.
    pub follower: ServerId,
    /// The AppendEntries, in order.
    pub requests: Vec<LogRepairRequest>,
    /// Whether the follower has a later term, so that the leader steps down.
    pub deposes_leader: bool,
    /// How many entries the follower deletes.
    pub deleted: u64,
    /// How many entries the follower still has beyond the leader's last one.
    pub surplus: u64,
}

/// One AppendEntries of a log repair, and its result.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct LogRepairRequest {
    /// The index of the entry before the new ones.
    pub prev_log_index: Index,
    /// The term of the entry before the new ones.
    pub prev_log_term: Term,
    /// The terms of the entries that the request carries.
    pub entries: Vec<Term>,
    /// Whether the follower accepts the request.
    pub success: bool,
}

/// Returns the repair of each follower whose log the user gave. `chosen` is a complete state, with a term for
/// each leader.
pub(super) fn list_repairs(
    pattern: &ClusterStatePattern,
    chosen: &[ServerShorthand],
) -> Vec<FollowerLogRepairSteps> {
    let is_typed = |state: &ServerShorthand| pattern.servers[state.server.slot()].entries.is_some();
    let leaders = chosen.iter().filter(|state| state.role == Some(RoleName::Leader));
    let Some(leader) = leaders.max_by_key(|state| state.term).filter(|it| is_typed(it)) else {
        return Vec::new();
    };

    let follower = |state: ServerShorthand| ServerShorthand { role: Some(RoleName::Follower), ..state };
    let mut states: Vec<ServerShorthand> = pattern.filled().into_iter().map(follower).collect();
    // If the leader's term was omitted, assume that it has just been elected, so no follower is ahead of it.
    let term = pattern.servers[leader.server.slot()].term.unwrap_or(pattern.highest_term().next());
    states[leader.server.slot()] = ServerShorthand { term, ..leader.clone() };
    let text = states.iter().map(ServerShorthand::to_string).collect::<Vec<_>>().join(" / ");

    let followers = states.iter().filter(|state| state.server != leader.server && is_typed(state));
    followers.filter_map(|follower| simulate_repair(&text, states.len() as u8, leader, follower)).collect()
}

fn simulate_repair(
    state: &str,
    servers: u8,
    leader: &ServerShorthand,
    follower: &ServerShorthand,
) -> Option<FollowerLogRepairSteps> {
    let from = leader.server;
    let to = follower.server;
    let mut setup = Setup::new(servers, 1);
    setup.options.raft.max_entries = setup.options.raft.max_entries.max(leader.entries.len() as u32);
    let mut run = Run::from_start(&setup, StartState::State(state.into())).ok()?;
    run.act(Action::Manual { on: true }).ok()?;

    let mut requests: Vec<LogRepairRequest> = Vec::new();
    let is_done =
        |last: &LogRepairRequest| last.success && last.last_entry_index() == leader.entries.len() as u64;
    let leads = |run: &Run| run.world().server(from).is_some_and(|it| it.node.is_leader());
    while leads(&run) && !requests.last().is_some_and(is_done) {
        if requests.len() > 2 * leader.entries.len() + 1 {
            return None;
        }
        requests.push(deliver_request_and_reply(&mut run, from, to)?);
    }

    let log = run.world().server(to)?.node.log();
    let kept =
        (1..).zip(&follower.entries).take_while(|(index, term)| log.term_at(Index(*index)) == Some(**term));
    Some(FollowerLogRepairSteps {
        leader: from,
        follower: to,
        requests,
        deposes_leader: !leads(&run),
        deleted: (follower.entries.len() - kept.count()) as u64,
        surplus: log.last_index().0.saturating_sub(leader.entries.len() as u64),
    })
}

/// Delivers the leader's next request and its reply.
fn deliver_request_and_reply(run: &mut Run, from: ServerId, to: ServerId) -> Option<LogRepairRequest> {
    let request = deliver(run, from, to).or_else(|| {
        run.act(Action::Send { from, to, empty: false }).ok()?;
        deliver(run, from, to)
    });
    let MessageBody::AppendEntries { prev_index, prev_term, entries, .. } = request? else { return None };
    let MessageBody::AppendEntriesReply { outcome, .. } = deliver(run, to, from)? else { return None };
    Some(LogRepairRequest {
        prev_log_index: prev_index,
        prev_log_term: prev_term,
        entries: entries.iter().map(|entry| entry.term).collect(),
        success: outcome == AppendOutcome::Success,
    })
}

/// Lets disks finish, and delivers the oldest message from one server to another.
fn deliver(run: &mut Run, from: ServerId, to: ServerId) -> Option<MessageBody> {
    run.run_until(run.world().now_us());
    let packet = run.world().network().between(Endpoint::Server(from), Endpoint::Server(to)).next()?;
    let PacketContent::Raft(message) = packet.content.clone() else { return None };
    run.act(Action::Deliver { message: packet.name }).ok()?;
    Some(message.body.clone())
}

impl LogRepairRequest {
    /// Returns the index of the request's last entry.
    fn last_entry_index(&self) -> u64 {
        self.prev_log_index.0 + self.entries.len() as u64
    }

    fn previous(&self) -> String {
        format!("{}/{}", self.prev_log_index, self.prev_log_term)
    }
}

pub(super) fn describe_repairs(
    repairs: &[FollowerLogRepairSteps],
    pattern: &ClusterStatePattern,
) -> Vec<LocalizedText> {
    let Some(first) = repairs.first() else { return vec![say!("sheet-no-leader", server = "S1")] };
    let leader = &pattern.servers[first.leader.slot()];
    let (last_term, _) = leader.log_end().unwrap_or_default();
    let ahead = pattern.servers.iter().find(|it| leader.term.is_none() && it.term > Some(last_term));
    let assumed = ahead
        .map(|it| say!("sheet-leader-term", leader = first.leader, follower = it.server, term = last_term));
    [say!("sheet-repairs", leader = first.leader)]
        .into_iter()
        .chain(assumed)
        .chain(repairs.iter().map(FollowerLogRepairSteps::describe))
        .collect()
}

impl FollowerLogRepairSteps {
    fn describe(&self) -> LocalizedText {
        let FollowerLogRepairSteps { leader, follower, deleted, surplus, .. } = *self;
        let (Some(accepted), Some(last)) = (self.requests.iter().find(|it| it.success), self.requests.last())
        else {
            return say!("sheet-deposed", leader, follower);
        };

        let mut rejected: Vec<String> =
            self.requests.iter().filter(|it| !it.success).map(LogRepairRequest::previous).collect();
        let rejections = rejected.len();
        if rejections > LISTED_MAX {
            rejected.splice(LISTED_MAX / 2..rejections - 2, ["…".to_owned()]);
        }

        let has_entries = !accepted.entries.is_empty();
        let rejected = rejected.join(", ");
        let entries = describe_range(accepted.prev_log_index.next(), Index(last.last_entry_index()));
        let accepted = accepted.previous();
        say!("sheet-repair", follower, rejections, rejected, accepted, has_entries, entries, deleted, surplus)
    }
}
