//! Decides, event by event, what is news: not what repeats itself, nor the steps of background clients.

mod clients;
mod conditions;
mod stops;

use super::cluster::Cluster;
use super::deed::{Ballot, Deed, Prompt, Replication, find_message};
use super::evidence::SinceFault;
use super::reasons::{TimeoutCause, find_silence};
use super::requests::{find_request, identify_entry, identify_request};
use super::round::Topic;
use super::scene::Scene;
use super::soundness::voids_guarantees;
use conditions::Told;
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::sync::Arc;
use wavetank_raft::{Guard, Index, MessageBody, RoleName, ServerId, Term, Timer};
use wavetank_sim::{
    Action, ClientId, Event, EventId, EventKind, PacketContent, ServerImplementationKind, ServerStateChange,
};
use wavetank_timeline::Run;

/// An event's topic, and whether it is routine.
pub(super) type News = (Topic, bool);

/// Something that tends to happen again and again.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Recurring {
    Timeout(ServerId),
    /// A voter answers a candidate, in any term.
    Vote(ServerId, ServerId),
    /// A voter answers a candidate in one term, with a pre-vote or not, and grants it or not.
    Ballot(ServerId, ServerId, Term, [bool; 2]),
    /// A follower rejects an AppendEntries of a term, with this prevLogIndex.
    Rejection(ServerId, Term, Index),
    Mismatch(ServerId),
    CatchUp(ServerId),
    Snapshot(ServerId),
    /// A server stores a client's command with this serial number.
    Store(ServerId, ClientId, u32),
    /// A server turns a request away, naming this leader.
    Refusal(ServerId, ClientId, u32, Option<ServerId>),
    Retry(ClientId, u32),
    Loss(ClientId, u32),
    NoConnection(ClientId, u32),
}

/// What the selection remembers of earlier events.
#[derive(Clone, Debug, Default)]
pub(super) struct Selector {
    pub(super) cluster: Cluster,
    pub(super) scene: Scene,
    since_fault: SinceFault,
    /// Whether Raft's guarantees have applied so far.
    pub(super) is_sound: bool,
    /// Whether the events are those of one move. Its deliveries are then told as if they had happened by themselves.
    pub(super) is_move: bool,
    /// What has happened since the last fault or repair.
    seen: BTreeSet<Recurring>,
    /// The conditions that need not be told again.
    told: Vec<Told>,
    /// The background clients whose latest request is a user's.
    borrowed: BTreeSet<ClientId>,
    /// The server that each client asked last.
    asked: BTreeMap<ClientId, ServerId>,
    /// The latest event in which an action has delivered a message or fired a timer.
    by_hand: Option<EventId>,
}

impl Selector {
    pub(super) fn new(cluster: Cluster, is_sound: bool) -> Selector {
        Selector { scene: Scene::new(&cluster), cluster, is_sound, ..Selector::default() }
    }

    /// Takes the event that follows `trace`, and returns what it adds to the story.
    pub(super) fn select(&mut self, event: &Event, trace: &VecDeque<Arc<Event>>, run: &Run) -> Option<News> {
        let deed = Deed::of(event);
        // The cause lies in the cluster as it was before the event.
        let cause =
            if deed == Some(Deed::Campaigns(Prompt::Timeout)) { self.find_cause(event, trace) } else { None };
        self.observe(event, deed, run);
        if self.is_move && is_staging(event) {
            return None;
        }

        let news = match (&event.what, event.server.zip(event.change.as_ref())) {
            (EventKind::Acted { action, refused: None }, _) => self.select_action(event, action),
            (EventKind::Acted { .. }, _) => Some((Topic::Event, false)),
            (EventKind::Dropped { message, content, .. } | EventKind::Queued { message, content }, _) => {
                self.select_loss(*message, content)
            }
            (_, Some((server, change))) => self.select_at_server(event, server, change, deed, run),
            _ => self.select_at_client(event),
        };
        if let Some((client, server)) = find_request(event) {
            self.asked.insert(client, server);
        }

        let is_by_hand = self.by_hand == Some(event.id);
        let (topic, is_routine) = match (news, cause) {
            (Some((Topic::Deed(Deed::Finishes) | Topic::Condition(_), _)), _) => news?,
            (Some((Topic::Deed(_), is_routine)), Some(cause)) => {
                (Topic::Timeout(cause), is_routine && !is_by_hand)
            }
            // Who delivers a single message wants to know all that it did, even if that is nothing.
            _ if is_by_hand => (Topic::Event, false),
            (Some(news), _) => news,
            (None, _) => return self.select_ending(event, run),
        };
        self.scene.note_told(event, is_routine || topic.is_in_election());
        Some((topic, is_routine))
    }

    fn observe(&mut self, event: &Event, deed: Option<Deed>, run: &Run) {
        self.scene.observe(event, deed, &self.cluster);
        self.since_fault.observe(event);
        self.is_sound &= run.violations().iter().all(|violation| violation.event != event.id);
        if self.cluster.observe(event) {
            self.since_fault = SinceFault::default();
            self.seen.clear();
            self.told.retain(|told| match *told {
                Told::CannotCommit(server, ..) | Told::CannotWin(server) => {
                    event.cuts.is_none() && !self.cluster.reaches_majority(server)
                }
                Told::Rivalry(_) => true,
            });
        }
    }

    fn find_cause(&self, timeout: &Event, trace: &VecDeque<Arc<Event>>) -> Option<TimeoutCause> {
        let server = timeout.server?;
        let own = self.cluster.state(server);
        let [reset, action] = timeout.causes;
        Some(match own.leader {
            _ if self.is_sound && self.cluster.is_split(own.term) => TimeoutCause::SplitVote(own.term),
            _ if action.is_some() => TimeoutCause::ByHand,
            _ if timeout.source != ServerImplementationKind::BuiltIn || !self.is_sound => {
                TimeoutCause::Unknown
            }
            _ if self.cluster.is_removed(server) => TimeoutCause::Removed,
            _ if own.role != RoleName::Follower => TimeoutCause::NoMajority,
            Some(leader) if leader != server => {
                let waited = trace.iter().rev().map(AsRef::as_ref).take_while(|it| Some(it.id) > reset);
                TimeoutCause::Silent(
                    leader,
                    find_silence(leader, Some(self.cluster.state(leader)), server, waited).0,
                )
            }
            _ => TimeoutCause::NoLeader,
        })
    }

    fn is_repeat(&mut self, what: Recurring) -> bool {
        !self.seen.insert(what)
    }

    /// Returns news the first time that `what` happens, and nothing afterwards.
    fn once(&mut self, what: Recurring, topic: Topic) -> Option<News> {
        self.seen.insert(what).then_some((topic, false))
    }

    fn select_action(&mut self, event: &Event, action: &Action) -> Option<News> {
        self.is_sound &= !voids_guarantees(action);
        match action {
            // The next event is their effect, which says more.
            Action::Deliver { .. } | Action::Fire { .. } => {
                self.by_hand = Some(EventId(event.id.0 + 1));
                return None;
            }
            Action::Drop { .. } => return Some((Topic::Drop, false)),
            Action::Wipe { server } if self.cluster.wiped.contains(*server) => {
                return Some((Topic::Replacement(self.cluster.states().last()?.0), false));
            }
            Action::SetLink { from: Some(_), .. } => return Some((Topic::Link, false)),
            Action::Submit { client: Some(client), .. } => _ = self.borrowed.insert(*client),
            Action::Propose { server, .. } if let Some(deed @ Deed::Appends((_, last))) = Deed::of(event) => {
                self.since_fault.writes.insert(*server, last);
                return Some((Topic::Deed(deed), false));
            }
            _ => {}
        }
        Some((Topic::Event, false))
    }

    fn select_at_server(
        &mut self,
        event: &Event,
        server: ServerId,
        change: &ServerStateChange,
        deed: Option<Deed>,
        run: &Run,
    ) -> Option<News> {
        let news = match (&event.what, deed) {
            (EventKind::Delivered { message, content: content @ PacketContent::Request { mode, .. } }, _) => {
                self.select_request(event, server, change, identify_request(*message, content)?, *mode)
            }
            (_, Some(deed)) => self.select_deed(event, server, deed, run),
            (_, None) => return self.select_read(event).or_else(|| self.select_condition(event, server)),
        };

        let ServerStateChange { before, after, .. } = change;
        // The words of a deed describe what Raft does, which a server without a rule may not.
        if event.guards.iter().any(Guard::broken) {
            let has_changed = before != after || change.log_from.is_some();
            return news
                .map(|(_, is_routine)| is_routine)
                .or(has_changed.then_some(false))
                .map(|it| (Topic::Event, it));
        }
        // Whatever else the event does, a server that gives up its role is told.
        let hides_role = matches!(
            news,
            None | Some((
                Topic::Deed(
                    Deed::RejectsLog { .. } | Deed::Votes(Ballot { denial: Some(_), steps_down: false, .. })
                ),
                _
            ))
        );
        if before.role != after.role && hides_role {
            return self.select_deed(event, server, Deed::Yields(before.role), run);
        }
        news
    }

    fn select_deed(&mut self, event: &Event, server: ServerId, deed: Deed, run: &Run) -> Option<News> {
        let topic = Topic::Deed(deed);
        let is_routine = match deed {
            Deed::Campaigns(Prompt::Timeout | Prompt::Other) => self.is_repeat(Recurring::Timeout(server)),
            Deed::Votes(ballot) => return self.select_vote(server, ballot),
            // Candidates without a majority keep deposing each other.
            Deed::Yields(_) => self.told.contains(&Told::CannotWin(server)),
            Deed::Replicates(replication) => return self.select_replication(event, replication, run),
            Deed::RejectsTerm { leader, term } if self.cluster.has_role(leader, RoleName::Leader, term) => {
                return self.once(Recurring::Rejection(server, term, Index(0)), topic);
            }
            Deed::RejectsLog { term, prev_index } => {
                self.once(Recurring::Rejection(server, term, prev_index), topic)?;
                self.is_repeat(Recurring::Mismatch(server))
            }
            Deed::Commits(span) | Deed::Applies(span) => self.is_background_commit(span, run),
            Deed::Compacts(_) => self.is_repeat(Recurring::Snapshot(server)),
            Deed::RejectsTerm { .. } | Deed::Follows(_) | Deed::AdoptsTerm(_) => return None,
            Deed::Crashes
            | Deed::Starts
            | Deed::Pauses
            | Deed::Resumes
            | Deed::Campaigns(Prompt::PreVotes | Prompt::Transfer)
            | Deed::Wins
            | Deed::Appends(_)
            | Deed::Installs(_)
            | Deed::Changes
            | Deed::Finishes => false,
        };
        Some((topic, is_routine))
    }

    fn select_vote(&mut self, voter: ServerId, ballot: Ballot) -> Option<News> {
        let Ballot { candidate, term, is_pre_vote, denial, steps_down } = ballot;
        if self.cluster.is_decided(term) && !self.is_move {
            return None;
        }

        // A candidate repeats its request until the reply arrives.
        let topic = Topic::Deed(Deed::Votes(ballot));
        self.once(Recurring::Ballot(voter, candidate, term, [is_pre_vote, denial.is_none()]), topic)?;
        let is_hopeless = self.told.contains(&Told::CannotWin(candidate));
        let is_repeat = !is_pre_vote && self.is_repeat(Recurring::Vote(voter, candidate));
        Some((topic, !steps_down && (is_hopeless || is_repeat)))
    }

    /// Selects an AppendEntries that changes its receiver's role, log or commitIndex.
    fn select_replication(&mut self, event: &Event, replication: Replication, run: &Run) -> Option<News> {
        let message = find_message(event)?;
        let MessageBody::AppendEntries { prev_index, entries, .. } = &message.body else { return None };
        let ServerStateChange { after, log_from, .. } = event.change.as_ref()?;
        // A guest may do something else to its log than store the message's entries.
        let end = entries.last().map(|last| (prev_index.0 + entries.len() as u64, last.term));
        if log_from
            .is_some_and(|from| from > after.last_index || end != Some((after.last_index.0, after.last_term)))
        {
            return Some((Topic::Event, false));
        }

        let topic = Topic::Deed(Deed::Replicates(replication));
        if replication.lost_role.is_some() || replication.deleted.is_some() {
            return Some((topic, false));
        }
        if replication.is_late {
            return Some((topic, self.is_repeat(Recurring::CatchUp(message.to))));
        }

        // Of a background write, only the commit and the result are told.
        let known = log_from.map_or(entries.len(), |from| from.0.saturating_sub(prev_index.0 + 1) as usize);
        let stored = entries.iter().skip(known).find(|entry| !self.is_background_entry(&entry.payload));
        let learns = replication.learned.is_some_and(|learned| !self.is_background_commit(learned, run));
        let Some(entry) = stored else { return learns.then_some((topic, false)) };

        let request = identify_entry(&entry.payload);
        let is_repeat = request
            .is_some_and(|(client, serial)| self.is_repeat(Recurring::Store(message.to, client, serial)));
        Some((topic, is_repeat && !learns))
    }
}

/// Whether an event only serves to make a move's messages flow.
fn is_staging(event: &Event) -> bool {
    match &event.what {
        EventKind::Acted { action, .. } => {
            !matches!(action, Action::StepDown { .. } | Action::Fire { timer: Timer::Election, .. })
        }
        EventKind::Fired { timer } => *timer != Timer::Election,
        _ => false,
    }
}
