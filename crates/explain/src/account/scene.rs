//! A scene runs from an action until the cluster is at rest. Its ending says what has come of it.

use super::cluster::Cluster;
use super::deed::{Deed, Replication};
use super::open_issue::{EntryId, OpenIssue, find_open_issue};
use super::requests::{SEARCHED_MAX, find_committed, find_last_change, find_request, is_write};
use std::collections::BTreeSet;
use wavetank_raft::{Index, RoleName, ServerId, ServerSet, Term};
use wavetank_sim::kv::Op;
use wavetank_sim::{Action, ClientId, Event, EventId, EventKind, RequestOutcome};
use wavetank_timeline::Run;

/// A cluster that cannot settle is at rest after this many of its longest election timeouts without news.
const QUIET_TIMEOUTS: u64 = 2;

/// How a scene ends. At least one part is there.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Ending {
    pub outcome: Option<Outcome>,
    pub open: Option<OpenIssue>,
}

/// What a scene has achieved.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// The request at this index is committed several times (§8).
    Duplicate { index: Index, copies: usize, has_session: bool },
    /// A read has got its answer in this event.
    Answer(EventId),
    /// All running members have applied this new entry.
    Applied(Index),
    /// All running servers have the leader's log again since this event. `lost` is the last entry that was overwritten for good.
    Repaired { event: EventId, lost: Option<EntryId> },
    /// The leader reaches a majority, but not the `absent` members.
    Leads { leader: ServerId, term: Term, absent: ServerSet },
}

/// What has happened since the scene began.
#[derive(Clone, Debug, Default)]
pub(super) struct Scene {
    /// What was committed when it began.
    committed: Index,
    answer: Option<EventId>,
    /// The latest event in which a server has caught up, or has replaced entries.
    repair: Option<EventId>,
    overwritten: Option<EntryId>,
    /// The clients whose requests have not ended.
    waiting: BTreeSet<ClientId>,
    /// A cluster with background clients never rests.
    has_workload: bool,
    /// The latest event that is told and would not recur at rest, and its time.
    news: Option<(EventId, u64)>,
    /// Whether anything was told since an ending was last looked for.
    has_changed: bool,
    /// Whether the cluster has come to rest since the latest news.
    is_over: bool,
    /// The latest ending, which need not be told again.
    ending: Option<Ending>,
}

impl Scene {
    pub(super) fn new(cluster: &Cluster) -> Scene {
        Scene { committed: cluster.committed, ..Scene::default() }
    }

    pub(super) fn observe(&mut self, event: &Event, deed: Option<Deed>, cluster: &Cluster) {
        match &event.what {
            EventKind::Acted { action, refused: None } => self.observe_action(event, action, cluster),
            EventKind::Ticked { .. } => self.has_workload = true,
            _ => {}
        }

        if let Some(done) = &event.finished {
            self.waiting.remove(&done.client);
            let is_answer = matches!((&done.op, &done.outcome), (Op::Get { .. }, RequestOutcome::Done(_)));
            self.answer = is_answer.then_some(event.id);
        }
        if let Some((client, _)) = find_request(event) {
            self.waiting.insert(client);
        }
        if let Some(Deed::Replicates(Replication { deleted: Some(((_, index), term)), .. })) = deed {
            self.overwritten = Some((index, term));
        }
        let repairs = matches!(
            deed,
            Some(
                Deed::Installs(_)
                    | Deed::Replicates(
                        Replication { is_late: true, .. } | Replication { deleted: Some(_), .. }
                    )
            )
        );
        if repairs {
            self.repair = Some(event.id);
        }
    }

    fn observe_action(&mut self, event: &Event, action: &Action, cluster: &Cluster) {
        // Actions in quick succession share a scene, unless they change the links.
        if self.is_over || event.cuts.is_some() {
            self.committed = cluster.committed;
            self.repair = None;
            self.overwritten = None;
        }
        if event.cuts.is_some() {
            self.ending = None;
        }
        self.answer = None;
        match action {
            Action::Submit { client, .. } => _ = self.waiting.insert(client.unwrap_or(ClientId::PERSON)),
            Action::Workload(_) | Action::SetOptions { .. } => self.has_workload = false,
            _ => {}
        }
    }

    pub(super) fn note_told(&mut self, event: &Event, may_recur: bool) {
        self.has_changed = true;
        if !may_recur {
            self.news = Some((event.id, event.at_us));
            self.is_over = false;
        }
    }

    pub(super) fn is_at_rest(&self, now_us: u64, cluster: &Cluster) -> bool {
        let is_quiet =
            self.news.is_none_or(|(_, at_us)| now_us - at_us >= QUIET_TIMEOUTS * cluster.timeout_us);
        !self.has_workload && (self.is_over || is_quiet)
    }

    /// Whether the scene only has to stay quiet for a while to end.
    pub(super) fn is_closing(&self, now_us: u64, cluster: &Cluster) -> bool {
        !self.has_workload && self.waiting.is_empty() && !self.is_at_rest(now_us, cluster)
    }

    /// Ends the scene at a timer's tick, if the cluster is at rest. Returns the ending, unless it is no news.
    /// The elections of the `hopeless` servers are not waited for.
    pub(super) fn end(
        &mut self,
        tick: &Event,
        cluster: &Cluster,
        hopeless: ServerSet,
        run: &Run,
    ) -> Option<Ending> {
        if !self.has_changed || self.has_workload || !self.waiting.is_empty() {
            return None;
        }
        if !(self.is_at_rest(tick.at_us, cluster)
            || tick.server == cluster.leader() && is_settled(cluster, hopeless))
        {
            return None;
        }
        self.has_changed = false;
        self.is_over = true;

        let ending = self.find_ending(cluster, run)?;
        let is_known = self.ending.replace(ending) == Some(ending);
        let repeats_answer = self.news.is_some_and(|(id, _)| ending.outcome == Some(Outcome::Answer(id)));
        (!is_known && !repeats_answer).then_some(ending)
    }

    fn find_ending(&self, cluster: &Cluster, run: &Run) -> Option<Ending> {
        let open = find_open_issue(cluster, run);
        let mut outcome = self.find_duplicate(cluster, run).or(self.answer.map(Outcome::Answer));
        let change = find_last_change(run, self.committed, cluster.committed);
        if let Some(OpenIssue::Outside { .. }) = open {
            // That lasts for ever, so it must not hide what the members achieve.
            let write = change.filter(|index| find_committed(run, *index).is_some());
            outcome = outcome.or(write.map(Outcome::Applied));
        }
        if outcome.is_none() && open.is_none() {
            // A leader without a majority, or with a rival, has had its line as a condition.
            let leader = cluster.leader().filter(|id| cluster.reaches_majority(*id))?;
            let own = cluster.state(leader);
            outcome = Some(if let Some(index) = change {
                Outcome::Applied(index)
            } else if let Some(event) = self.repair {
                // A late request of an old leader can remove one copy of a committed entry.
                let lost = self.overwritten.filter(|(index, term)| {
                    run.checker().committed_at(*index).is_none_or(|it| it.0 != *term)
                });
                Outcome::Repaired { event, lost }
            } else if cluster.leaders().len() > 1 {
                return None;
            } else {
                let absent = own.configuration.members().minus(cluster.reached(leader));
                Outcome::Leads { leader, term: own.term, absent }
            });
        }
        Some(Ending { outcome, open })
    }

    /// Finds a client's write of which the scene has committed another copy.
    pub(super) fn find_duplicate(&self, cluster: &Cluster, run: &Run) -> Option<Outcome> {
        if cluster.committed <= self.committed {
            return None;
        }
        let recent = (1..=cluster.committed.0).rev().take(SEARCHED_MAX).map(Index);
        let writes: Vec<_> = recent
            .filter_map(|index| Some((index, find_committed(run, index)?)))
            .filter(|(_, it)| it.client > 0 && is_write(it))
            .collect();
        writes.iter().take_while(|(index, _)| *index > self.committed).find_map(|(index, write)| {
            let copies = writes.iter().filter(|(_, other)| other == write).count();
            (copies > 1).then_some(Outcome::Duplicate { index: *index, copies, has_session: write.session })
        })
    }
}

impl Ending {
    /// Describes the present of a run in which nothing has happened for long.
    pub fn of_idle(cluster: &Cluster, run: &Run) -> Option<Ending> {
        Scene::new(cluster).find_ending(cluster, run)
    }
}

/// Whether the leaders have done all that they can, and no election is due that could depose them.
fn is_settled(cluster: &Cluster, hopeless: ServerSet) -> bool {
    let mut unled = cluster.running();
    for leader in cluster.leaders().into_iter().filter(|id| !cluster.state(*id).paused) {
        let own = cluster.state(leader);
        let followers = cluster.listeners(leader).and(own.configuration.members());
        let level = cluster.select(|it| {
            it.term == own.term
                && matches!(it.role, RoleName::Follower | RoleName::Leader)
                && it.applied >= own.commit
                && it.durable_index >= own.last_index
        });
        let will_commit =
            own.commit < own.last_index && own.last_term == own.term && cluster.reaches_majority(leader);
        if will_commit || own.transferring.is_some() || !followers.minus(level).is_empty() {
            return false;
        }
        unled = unled.minus(followers);
    }
    unled.minus(hopeless).iter().all(|id| !cluster.state(id).configuration.all_voters().contains(id))
}
