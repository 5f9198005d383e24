//! Decides, event by event, what belongs in the story. It builds no text, so it can pass thousands of events in a frame.

use super::conditions::{ClusterState, Condition};
use super::round::{Replication, Span, Topic};
use crate::collections::{Map, Set};
use crate::explain::ClusterProgressObstacle;
use crate::kv::KvCommand;
use crate::raft::{
    Guard, Index, Message, MessageBody, Payload, ReadMode, RoleName, Rule, ServerId, Term, Timer,
};
use crate::sim::{
    Action, ClientId, ClientReply, Endpoint, Event, EventId, EventKind, PacketContent, PacketName, Server,
    ServerImplementationKind, ServerStateChange, World, vote_refused,
};
use crate::timeline::Run;
use crate::why_questions::voids_guarantees;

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
    /// A server stores a client's command with this serial number.
    Store(ServerId, ClientId, u32),
    /// A server turns a request away, naming this leader.
    Refusal(ServerId, ClientId, u32, Option<ServerId>),
    Retry(ClientId, u32),
    Loss(ClientId, u32),
    NoConnection(ClientId, u32),
}

/// A condition that has been told.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Told {
    CannotCommit(ServerId, Term, Option<EventId>),
    CannotWin(ServerId),
    /// This term's vote is split, or its leader has an older rival.
    Rivalry(Term),
}

/// What the selection remembers of earlier events.
#[derive(Clone, Debug, Default)]
pub(super) struct Selector {
    cluster: ClusterState,
    /// Whether Raft's guarantees have applied so far.
    pub(super) is_sound: bool,
    /// What has happened since the last fault or repair.
    seen: Set<Recurring>,
    /// The conditions that need not be told again.
    told: Vec<Told>,
    /// The background clients whose latest request is a user's.
    borrowed: Set<ClientId>,
    /// The server that each client asked last.
    asked: Map<ClientId, ServerId>,
    /// The latest event in which an action has delivered a message or fired a timer.
    by_hand: Option<EventId>,
}

impl Selector {
    pub(super) fn new(cluster: ClusterState, is_sound: bool) -> Selector {
        Selector { cluster, is_sound, ..Selector::default() }
    }

    /// Takes the next event, and returns what it adds to the story.
    pub(super) fn select(&mut self, event: &Event, run: &Run) -> Option<News> {
        if self.cluster.observe(event) {
            self.seen.clear();
            self.told.retain(|told| match *told {
                Told::CannotCommit(server, ..) | Told::CannotWin(server) => {
                    event.cuts.is_none() && !self.cluster.reaches_majority(server)
                }
                Told::Rivalry(_) => true,
            });
        }
        self.is_sound &= run.violations().iter().all(|violation| violation.event != event.id);

        let news = match (&event.what, event.server.zip(event.change.as_ref())) {
            (EventKind::Acted { action, refused: None }, _) => self.select_action(event, action),
            (EventKind::Acted { .. }, _) => Some((Topic::Event, false)),
            (EventKind::Dropped { message, content, .. } | EventKind::Queued { message, content }, _) => {
                self.select_loss(*message, content)
            }
            (_, Some((server, change))) => self.select_at_server(event, server, change, run),
            _ => self.select_at_client(event),
        };
        if let Some((client, server)) = find_request(event) {
            self.asked.insert(client, server);
        }

        // Who delivers a single message wants to know all that it did, even if that is nothing.
        match news {
            Some((Topic::Result | Topic::Condition(_), _)) => news,
            _ if self.by_hand == Some(event.id) => Some((Topic::Event, false)),
            _ => news,
        }
    }

    /// Whether the story is about to tell this condition of the world.
    pub(super) fn will_tell(&self, obstacle: ClusterProgressObstacle, world: &World) -> bool {
        let state = |id| world.server(id).map(Server::summary);
        let line = match obstacle {
            ClusterProgressObstacle::StuckWrite { leader, .. }
            | ClusterProgressObstacle::LeaderCutOff { leader, .. }
                if !self.cluster.is_changing(leader) =>
            {
                state(leader).map(|own| Told::CannotCommit(leader, own.term, self.cluster.last_write(leader)))
            }
            ClusterProgressObstacle::TwoLeaders { new, .. } if world.leaders().len() == 2 => {
                state(new).map(|own| Told::Rivalry(own.term))
            }
            ClusterProgressObstacle::SplitVote { term } => Some(Told::Rivalry(term)),
            _ => None,
        };
        self.is_sound && !world.is_manual() && line.is_some_and(|line| !self.told.contains(&line))
    }

    /// Returns the servers of which the story has said that they cannot win, and which still reach no majority.
    pub(super) fn list_hopeless(&self) -> impl Iterator<Item = ServerId> {
        self.told.iter().filter_map(|told| match told {
            Told::CannotWin(server) if self.is_sound => Some(*server),
            _ => None,
        })
    }

    fn is_repeat(&mut self, what: Recurring) -> bool {
        !self.seen.insert(what)
    }

    /// Returns news the first time that `what` happens, and nothing afterwards.
    fn once(&mut self, what: Recurring, topic: Topic) -> Option<News> {
        self.seen.insert(what).then_some((topic, false))
    }

    fn is_background(&self, client: ClientId) -> bool {
        client.is_background() && !self.borrowed.contains(&client)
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
            Action::SetLink { from: Some(_), .. } => return Some((Topic::Link, false)),
            Action::Submit { client: Some(client), .. } => _ = self.borrowed.insert(*client),
            Action::Propose { server, .. }
                if event.change.as_ref().is_some_and(|it| it.log_from.is_some()) =>
            {
                self.cluster.note_write(*server, event.id);
            }
            _ => {}
        }
        Some((Topic::Event, false))
    }

    // Clients.

    /// Servers resend their messages all the time, so only the loss of a client's is news.
    fn select_loss(&mut self, name: PacketName, content: &PacketContent) -> Option<News> {
        let (client, serial) =
            identify_request(name, content).filter(|(client, _)| !self.is_background(*client))?;
        Some((Topic::Event, self.is_repeat(Recurring::Loss(client, serial))))
    }

    fn select_at_client(&mut self, event: &Event) -> Option<News> {
        if let Some(done) = &event.finished {
            return Some((Topic::Result, self.is_background(done.client)));
        }
        let (client, serial) = match &event.what {
            EventKind::Woke { client, serial, .. } => (*client, *serial),
            EventKind::Delivered { message, content } => identify_request(*message, content)?,
            EventKind::Ticked { client } if !event.sent.is_empty() => {
                self.borrowed.remove(client);
                return None;
            }
            _ => return None,
        };
        if self.is_background(client) {
            return None;
        }

        let next = find_request(event).map(|(_, server)| server);
        if let Some((from, to)) = self.asked.get(&client).copied().zip(next)
            && !client.is_local()
            && self.cluster.are_apart(from, to)
        {
            return Some((
                Topic::Crossing { client, to },
                self.is_repeat(Recurring::NoConnection(client, serial)),
            ));
        }

        let answer = match &event.what {
            EventKind::Delivered { content: PacketContent::Response { answer, .. }, .. } => Some(answer),
            _ => None,
        };
        let has_timed_out = matches!(event.what, EventKind::Woke { timed_out: true, .. });
        match (answer, next) {
            (None, Some(_)) if has_timed_out => {
                Some((Topic::Event, self.is_repeat(Recurring::Retry(client, serial))))
            }
            // The client's session has opened, or expired.
            (Some(ClientReply::Done(_)), Some(_)) => Some((Topic::Event, false)),
            (None | Some(ClientReply::NotLeader(Some(_))), None) if client.is_local() => {
                self.once(Recurring::NoConnection(client, serial), Topic::Event)
            }
            _ => None,
        }
    }

    fn select_request(
        &mut self,
        event: &Event,
        server: ServerId,
        change: &ServerStateChange,
        (client, serial): (ClientId, u32),
        mode: ReadMode,
    ) -> Option<News> {
        if self.is_background(client) {
            return (change.after.commit > change.before.commit).then_some((Topic::Event, true));
        }
        if mode == ReadMode::Local {
            return Some((Topic::Read, false));
        }
        if change.log_from.is_none() {
            return self.once(Recurring::Refusal(server, client, serial, change.after.leader), Topic::Event);
        }

        let is_repeat = self.is_repeat(Recurring::Store(server, client, serial));
        if !is_repeat {
            self.cluster.note_write(server, event.id);
        }
        Some((Topic::Event, is_repeat))
    }

    // Servers.

    fn select_at_server(
        &mut self,
        event: &Event,
        server: ServerId,
        change: &ServerStateChange,
        run: &Run,
    ) -> Option<News> {
        // The shared sentences describe what Raft does, which a guest or a server without a rule may not.
        if event.source() != ServerImplementationKind::BuiltIn || event.guards.iter().any(Guard::broken) {
            let has_voted =
                change.after.voted_for.is_some() && change.after.voted_for != change.before.voted_for;
            if has_voted || is_notable(change) {
                return Some((Topic::Event, self.is_routine_change(server, change, run)));
            }
        }

        let news = match &event.what {
            EventKind::Delivered { message, content: content @ PacketContent::Request { mode, .. } } => {
                return self.select_request(
                    event,
                    server,
                    change,
                    identify_request(*message, content)?,
                    *mode,
                );
            }
            _ if event.source() != ServerImplementationKind::BuiltIn => return None,
            EventKind::Delivered { content: PacketContent::Raft(message), .. } => match &message.body {
                MessageBody::AppendEntries { .. }
                    if change.log_from.is_some() || change.after.commit > change.before.commit =>
                {
                    return self.select_replication(message, change, run);
                }
                MessageBody::AppendEntries { .. }
                    if change.before.role != change.after.role && !fails_check(event) =>
                {
                    return self.select_replication(message, change, run);
                }
                // A rival that gives up votes with the others.
                MessageBody::RequestVote { .. }
                    if change.before.role != RoleName::Leader && event.refused_request().is_none() =>
                {
                    self.select_message(event, message)
                }
                _ if is_notable(change) => None,
                _ => self.select_message(event, message),
            },
            EventKind::Fired { timer: Timer::Heartbeat } if !is_notable(change) => {
                let found = [self.cluster.find_older_leader(server), self.cluster.find_minority(server)];
                found
                    .into_iter()
                    .find_map(|condition| self.select_condition(server, change.after.term, condition))
            }
            _ => None,
        };
        news.or_else(|| {
            is_notable(change).then(|| (Topic::Event, self.is_routine_change(server, change, run)))
        })
    }

    fn is_routine_change(&mut self, server: ServerId, change: &ServerStateChange, run: &Run) -> bool {
        let ServerStateChange { before, after, .. } = change;
        match after.role {
            RoleName::Candidate | RoleName::PreCandidate => self.is_repeat(Recurring::Timeout(server)),
            // Candidates without a majority keep deposing each other.
            RoleName::Follower if before.role != after.role => self.told.contains(&Told::CannotWin(server)),
            _ => span(before.commit.next(), after.commit)
                .is_some_and(|committed| self.is_background_commit(committed, run)),
        }
    }

    /// Selects a vote, a rejection, or the message that lets a server answer a read.
    fn select_message(&mut self, event: &Event, message: &Message) -> Option<News> {
        let Message { from, to, term, .. } = *message;
        match message.body {
            MessageBody::RequestVote { .. } => self.select_vote(event, message, term, false),
            MessageBody::PreVote { asked, .. } => self.select_vote(event, message, asked, true),
            // The denials come first, unless the user chooses which messages arrive.
            MessageBody::RequestVoteReply { granted, .. }
                if (!granted || self.by_hand == Some(event.id))
                    && self.cluster.has_role(to, RoleName::Candidate, term) =>
            {
                self.select_condition(to, term, self.cluster.find_split_vote(term))
            }
            MessageBody::AppendEntries { .. } if is_refused_by(event, Rule::RefuseStaleAppend) => {
                if !self.cluster.has_role(from, RoleName::Leader, term) {
                    return None;
                }
                self.once(Recurring::Rejection(to, term, Index(0)), Topic::OldLeader { leader: from, term })
            }
            MessageBody::AppendEntries { prev_index, .. } if fails_check(event) => {
                self.once(Recurring::Rejection(to, term, prev_index), Topic::Event)?;
                Some((Topic::Event, self.is_repeat(Recurring::Mismatch(to))))
            }
            _ => {
                let answers = |name: &PacketName| matches!(name.to, Endpoint::Client(client) if !self.is_background(client));
                event.sent.iter().any(answers).then_some((Topic::Read, false))
            }
        }
    }

    fn select_vote(
        &mut self,
        event: &Event,
        request: &Message,
        term: Term,
        is_pre_vote: bool,
    ) -> Option<News> {
        let Message { from: candidate, to: voter, .. } = *request;
        if self.cluster.is_decided(term) {
            return None;
        }

        let denied_by = vote_refused(&event.guards).map(|guard| guard.rule);
        let is_by_rules = !event.guards.iter().any(Guard::broken);
        let topic =
            if is_by_rules { Topic::Vote { candidate, term, is_pre_vote, denied_by } } else { Topic::Event };
        // A candidate repeats its request until the reply arrives.
        self.once(Recurring::Ballot(voter, candidate, term, [is_pre_vote, denied_by.is_none()]), topic)?;
        let is_hopeless = self.told.contains(&Told::CannotWin(candidate));
        Some((topic, is_hopeless || !is_pre_vote && self.is_repeat(Recurring::Vote(voter, candidate))))
    }

    fn select_condition(
        &mut self,
        server: ServerId,
        term: Term,
        condition: Option<Condition>,
    ) -> Option<News> {
        // With a rule off, a minority may elect and commit.
        if !self.is_sound {
            return None;
        }
        let what = match condition? {
            Condition::CannotCommit { write, .. } => Told::CannotCommit(server, term, write),
            Condition::CannotWin { .. } => Told::CannotWin(server),
            Condition::TwoLeaders { .. } | Condition::SplitVote { .. } => Told::Rivalry(term),
        };
        if self.told.contains(&what) {
            return None;
        }

        self.told.push(what);
        // That a leader cannot commit one write says the same of all later ones.
        if let Told::CannotCommit(_, _, Some(_)) = what {
            self.told.push(Told::CannotCommit(server, term, None));
        }
        Some((Topic::Condition(condition?), false))
    }

    /// Selects an AppendEntries that changes its receiver's role, log or commitIndex.
    fn select_replication(
        &mut self,
        message: &Message,
        change: &ServerStateChange,
        run: &Run,
    ) -> Option<News> {
        let MessageBody::AppendEntries { prev_index, entries, leader_commit, .. } = &message.body else {
            return None;
        };
        let ServerStateChange { before, after, log_from } = change;
        let replication = Replication {
            leader: message.from,
            lost_role: (before.role != after.role).then_some(before.role),
            deleted: log_from.and_then(|from| Some((span(from, before.last_index)?, before.last_term))),
            stored: log_from.and_then(|from| span(from, after.last_index)),
            is_late: log_from.is_some_and(|from| from <= *leader_commit),
            learned: span(before.commit.next(), after.commit),
        };
        let topic = Topic::Replication(replication);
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

    fn is_background_entry(&self, payload: &Payload) -> bool {
        identify_entry(payload).is_some_and(|(client, _)| self.is_background(client))
    }

    fn is_background_commit(&self, (from, to): Span, run: &Run) -> bool {
        let mut entries = (from.0..=to.0).map(|index| run.checker().entry_committed_at(Index(index)));
        entries.all(|found| found.is_some_and(|(entry, _)| self.is_background_entry(&entry.payload)))
    }
}

/// Whether a server's change has to be told, whatever caused it.
fn is_notable(ServerStateChange { before, after, log_from }: &ServerStateChange) -> bool {
    log_from.is_some()
        || before.role != after.role
        || before.term != after.term && after.role != RoleName::Follower
        || (before.up, before.commit, before.last_index) != (after.up, after.commit, after.last_index)
        || (before.configuration, before.transferring) != (after.configuration, after.transferring)
}

fn is_refused_by(event: &Event, rule: Rule) -> bool {
    event.guards.iter().any(|guard| guard.rule == rule && guard.refused())
}

/// Whether an AppendEntries fails the consistency check (§5.3).
fn fails_check(event: &Event) -> bool {
    is_refused_by(event, Rule::PrevLogIndex) || is_refused_by(event, Rule::PrevLogTerm)
}

fn span(from: Index, to: Index) -> Option<Span> {
    (from <= to).then_some((from, to))
}

/// Returns the client that sends a request in this event, and the server that it asks.
fn find_request(event: &Event) -> Option<(ClientId, ServerId)> {
    match *event.sent.first()? {
        PacketName { from: Endpoint::Client(client), to: Endpoint::Server(server), .. } => {
            Some((client, server))
        }
        _ => None,
    }
}

/// Returns the client and the serial number of a request or its response.
fn identify_request(name: PacketName, content: &PacketContent) -> Option<(ClientId, u32)> {
    match (content, name.from, name.to) {
        (PacketContent::Request { serial, .. }, Endpoint::Client(client), _)
        | (PacketContent::Response { serial, .. }, _, Endpoint::Client(client)) => Some((client, *serial)),
        _ => None,
    }
}

/// Returns the client and the serial number of an entry's command. A proposed command has neither.
fn identify_entry(payload: &Payload) -> Option<(ClientId, u32)> {
    let Payload::Command(bytes) = payload else { return None };
    let command = KvCommand::decode(bytes).filter(|command| command.client > 0)?;
    Some((ClientId(command.client), command.serial))
}
