//! Figure 2: what a server does when it times out, restarts, takes a command, sends and receives. Each
//! function is named after the place in the figure that it follows.

use crate::property::{Property, PropertySet, leader_overwrote_entry, violated_properties};
use crate::rule_switches::{Rule, Rules};
use crate::state::{
    ClusterState, CommittedEntry, Entry, Index, Log, Message, MessageBody, Role, SERVERS, Server, ServerId,
    ServerSet, Term,
};

/// A state being changed by one step, under a set of rules.
pub struct ClusterTransition {
    pub rules: Rules,
    /// How many servers there are.
    pub servers: u8,
    pub state: ClusterState,
    /// The properties violated so far in this step.
    pub violated: PropertySet,
}

/// The index and the term of a log's last entry.
type LogPosition = (Index, Term);

impl ClusterTransition {
    pub fn new(rules: Rules, servers: u8, state: ClusterState) -> ClusterTransition {
        ClusterTransition { rules, servers, state, violated: PropertySet::default() }
    }

    fn on(&self, rule: Rule) -> bool {
        self.rules.on(rule)
    }

    fn server(&mut self, id: ServerId) -> &mut Server {
        self.state.server_mut(id)
    }

    fn majority(&self, count: u8) -> bool {
        2 * count > self.servers
    }

    /// Candidates (§5.2): "On conversion to candidate, start election". Each vote request is a separate step.
    pub fn time_out(&mut self, id: ServerId) {
        let server = self.server(id);
        server.term += 1;
        server.voted_for = Some(id);
        server.role =
            Role::Candidate { votes: ServerSet::only(id), copies: 0, refused: ServerSet::default() };
        // A cluster of one needs no answer.
        self.lead_if_elected(id);
        self.check_properties();
    }

    /// Crashes and restarts a server. It loses its volatile state, and any persistent state whose rule is off
    /// (dissertation §3.8).
    pub fn restart(&mut self, id: ServerId) {
        let (term, vote, log) = (
            self.on(Rule::TermSurvivesCrash),
            self.on(Rule::VoteSurvivesCrash),
            self.on(Rule::LogSurvivesCrash),
        );
        let server = self.server(id);
        server.role = Role::Follower;
        server.commit = 0;
        if !term {
            server.term = 0;
        }
        // A vote belongs to its term, so losing the term loses the vote too.
        if !vote || !term {
            server.voted_for = None;
        }
        if !log {
            server.log = Log::default();
        }
        self.state.restarts += 1;
        self.check_properties();
    }

    /// Leaders: "If command received from client: append entry to local log".
    pub fn append_client_command(&mut self, id: ServerId) {
        let term = self.server(id).term;
        let place = self.state.leaders[usize::from(term)].place_of(id);
        let log = &mut self.server(id).log;
        log.push(Entry { term, index: log.last() + 1, leader: place.unwrap_or_default() });
        self.commit_what_is_stored(id);
        self.check_properties();
    }

    /// RequestVote RPC, arguments.
    pub fn request_vote(&mut self, candidate: ServerId, voter: ServerId) -> Message {
        let server = self.server(candidate);
        let (last_index, last_term) = last(&server.log);
        Message {
            from: candidate,
            to: voter,
            term: server.term,
            body: MessageBody::RequestVote { last_index, last_term },
        }
    }

    /// AppendEntries RPC, arguments: everything from nextIndex, or nothing (a heartbeat).
    pub fn append_entries(
        &mut self,
        leader: ServerId,
        follower: ServerId,
        heartbeat: bool,
    ) -> Option<Message> {
        let server = self.server(leader);
        let Role::Leader { next, .. } = server.role else { return None };
        // nextIndex exceeds the log only if the leader's entries were overwritten.
        let prev_index = (next[usize::from(follower)] - 1).min(server.log.last());
        let entries = if heartbeat { Log::default() } else { server.log.after(prev_index) };
        let prev_term = server.log.term_at(prev_index);
        let body =
            MessageBody::AppendEntries { prev_index, prev_term, entries, leader_commit: server.commit };
        Some(Message { from: leader, to: follower, term: server.term, body })
    }

    /// Delivers a message, and returns the reply if it is a request.
    pub fn receive(&mut self, message: &Message) -> Option<Message> {
        let before = self.state.clone();
        let id = message.to;
        self.adopt_higher_term(id, message.term);
        let answer = match message.body {
            MessageBody::RequestVote { last_index, last_term } => {
                Some(self.handle_request_vote(id, message.from, message.term, (last_index, last_term)))
            }
            MessageBody::Vote { asked, granted } => {
                self.handle_vote_reply(id, message.from, asked, granted);
                None
            }
            // Figure 2 has no rule for AppendEntries from a second leader of the same term.
            MessageBody::AppendEntries { .. } if self.is_not_for_a_leader(id, message.term) => None,
            MessageBody::AppendEntries { prev_index, prev_term, entries, leader_commit } => {
                let up_to = self.handle_append_entries(
                    id,
                    message.term,
                    (prev_index, prev_term),
                    &entries,
                    leader_commit,
                );
                Some(MessageBody::Appended { asked: message.term, up_to })
            }
            MessageBody::Appended { asked, up_to } => {
                self.handle_append_reply(id, message, asked, up_to);
                None
            }
        };
        if leader_overwrote_entry(&before, &self.state, id) {
            self.violated = self.violated.with(Property::LeaderAppendOnly);
        }
        self.check_properties();
        Some(Message { from: id, to: message.from, term: self.server(id).term, body: answer? })
    }

    /// All servers: "If RPC request or response contains term T > currentTerm: set currentTerm = T, convert to
    /// follower" (§5.1). A leader that keeps its role leads in the term that it takes.
    fn adopt_higher_term(&mut self, id: ServerId, term: Term) {
        let steps_down = self.on(Rule::StepDownOnHigherTerm);
        let server = self.server(id);
        if term <= server.term {
            return;
        }
        server.term = term;
        server.voted_for = None;
        if steps_down {
            server.role = Role::Follower;
        }
        if server.leads() {
            self.state.leaders[usize::from(term)].record_leader(id);
        }
    }

    /// RequestVote RPC, receiver implementation.
    fn handle_request_vote(
        &mut self,
        id: ServerId,
        candidate: ServerId,
        term: Term,
        candidates_last: LogPosition,
    ) -> MessageBody {
        let server = *self.server(id);
        let stale = term < server.term && self.on(Rule::RefuseStaleVoteRequest);
        let free = server.voted_for.is_none_or(|other| other == candidate) || !self.on(Rule::OneVotePerTerm);
        let granted = !stale && free && self.up_to_date(candidates_last, last(&server.log));
        if granted {
            self.server(id).voted_for = Some(candidate);
        }
        MessageBody::Vote { asked: term, granted }
    }

    /// §5.4.1: the later last term is more up to date; with equal terms the longer log.
    fn up_to_date(&self, candidate: LogPosition, voter: LogPosition) -> bool {
        if !self.on(Rule::LogUpToDate) {
            true
        } else if !self.on(Rule::LengthBreaksTies) {
            candidate.1 >= voter.1
        } else if !self.on(Rule::LastTermFirst) {
            candidate.0 >= voter.0
        } else {
            (candidate.1, candidate.0) >= (voter.1, voter.0)
        }
    }

    /// A vote or a refusal reaches the candidate.
    fn handle_vote_reply(&mut self, id: ServerId, voter: ServerId, asked: Term, granted: bool) {
        let (once, of_all) = (self.on(Rule::CountVotesOnce), self.on(Rule::QuorumOfAll));
        if self.is_stale_reply(id, asked) {
            return;
        }
        let servers = self.servers;
        if let Role::Candidate { votes, copies, refused } = &mut self.server(id).role {
            if !granted {
                if !of_all {
                    *refused = refused.with(voter);
                }
            } else if !votes.has(voter) {
                *votes = votes.with(voter);
            } else if !once {
                // Cap the count: more copies than servers make no difference.
                *copies = (*copies + 1).min(servers);
            }
            // A server that refused and later granted counts as one answer.
            *refused = refused.without(*votes);
            self.lead_if_elected(id);
        }
    }

    /// Whether a reply is dropped because its request was from an earlier term.
    fn is_stale_reply(&mut self, id: ServerId, asked: Term) -> bool {
        asked < self.server(id).term && self.on(Rule::DropStaleReplies)
    }

    /// Candidates: "If votes received from majority of servers: become leader".
    fn lead_if_elected(&mut self, id: ServerId) {
        let Server { term, log, role: Role::Candidate { votes, copies, refused }, .. } = *self.server(id)
        else {
            return;
        };
        let votes = votes.count() + copies;
        let elected = if self.on(Rule::QuorumOfAll) {
            self.majority(votes)
        } else {
            2 * votes > votes + refused.count()
        };
        if elected {
            self.server(id).role = Role::Leader { next: [log.last() + 1; SERVERS], matched: [0; SERVERS] };
            self.state.leaders[usize::from(term)].record_leader(id);
            self.commit_what_is_stored(id);
        }
    }

    /// Whether the receiver is a leader that ignores this AppendEntries, because it counts as being of its
    /// own term.
    fn is_not_for_a_leader(&mut self, id: ServerId, term: Term) -> bool {
        let counts_as_current = !self.on(Rule::RefuseStaleAppend);
        let server = self.server(id);
        server.leads() && (term == server.term || counts_as_current)
    }

    /// AppendEntries RPC, receiver implementation. Returns the request's last index, or `None` for a refusal.
    fn handle_append_entries(
        &mut self,
        id: ServerId,
        term: Term,
        prev: LogPosition,
        entries: &Log,
        leader_commit: Index,
    ) -> Option<Index> {
        if term < self.server(id).term && self.on(Rule::RefuseStaleAppend) {
            return None;
        }
        self.hear_leader(id);
        let skips = entries.last() == 0 && !self.on(Rule::HeartbeatChecked);
        if !skips && !self.matches_previous_entry(id, prev) {
            return None;
        }
        let up_to = prev.0 + entries.last();
        self.store_entries(id, prev.0, entries);
        let server = *self.server(id);
        // The last new entry of a heartbeat is that at prevLogIndex. One that skips the check has none.
        let limited = self.on(Rule::CommitUpToLastNew) && !skips;
        let new = if limited { leader_commit.min(up_to) } else { leader_commit };
        // A commitIndex never goes back (Figure 2, volatile state), nor past the log.
        if new > server.commit {
            self.commit(id, new.min(server.log.last()));
        }
        Some(up_to)
    }

    /// Candidates: "If AppendEntries RPC received from new leader: convert to follower". The vote remains.
    fn hear_leader(&mut self, id: ServerId) {
        let (steps_back, keeps_vote) = (self.on(Rule::CandidateStepsBack), self.on(Rule::VoteKeptWithinTerm));
        let server = self.server(id);
        if steps_back && matches!(server.role, Role::Candidate { .. }) {
            server.role = Role::Follower;
        }
        if !keeps_vote {
            server.voted_for = None;
        }
    }

    /// "Reply false if log doesn't contain an entry at prevLogIndex whose term matches prevLogTerm".
    fn matches_previous_entry(&mut self, id: ServerId, prev: LogPosition) -> bool {
        let log = self.server(id).log;
        if prev.0 > log.last() {
            !self.on(Rule::PrevLogIndex)
        } else {
            log.term_at(prev.0) == prev.1 || !self.on(Rule::PrevLogTerm)
        }
    }

    /// "If an existing entry conflicts with a new one (same index but different terms), delete the existing
    /// entry and all that follow it. Append any new entries not already in the log."
    fn store_entries(&mut self, id: ServerId, prev_index: Index, entries: &Log) {
        let rules = self.rules;
        let log = &mut self.server(id).log;
        // prevLogIndex exceeds the log only if its check is off. The entries are then appended at the end.
        let prev_index = prev_index.min(log.last());
        let conflicts =
            |(index, entry): (Index, &Entry)| log.get(index).is_some_and(|old| old.term != entry.term);
        let stays =
            !rules.on(Rule::DeleteConflicts) && (prev_index + 1..).zip(entries.entries()).any(conflicts);
        if !rules.on(Rule::TruncateOnlyOnConflict) && !stays {
            log.truncate(prev_index);
        }
        for (index, entry) in (prev_index + 1..).zip(entries.entries()) {
            match log.get(index) {
                None => log.push(*entry),
                Some(old) if old.term == entry.term => {}
                Some(_) if !rules.on(Rule::DeleteConflicts) => {}
                Some(_) if !rules.on(Rule::NewTailReplacesSuffix) => log.replace(index, *entry),
                Some(_) => {
                    log.truncate(index - 1);
                    log.push(*entry);
                }
            }
        }
    }

    /// Leaders: "If successful: update nextIndex and matchIndex for follower. If AppendEntries fails because of
    /// log inconsistency: decrement nextIndex". Neither goes back by an answer that comes late.
    fn handle_append_reply(&mut self, id: ServerId, answer: &Message, asked: Term, up_to: Option<Index>) {
        if self.is_stale_reply(id, asked) {
            return;
        }
        let from_request = self.on(Rule::MatchFromRequest);
        let server = self.server(id);
        let last = server.log.last();
        let Role::Leader { next, matched } = &mut server.role else { return };
        let (next, matched) = (&mut next[usize::from(answer.from)], &mut matched[usize::from(answer.from)]);
        match up_to {
            Some(up_to) => {
                *matched = (*matched).max(if from_request { up_to } else { last });
                *next = (*next).max(*matched + 1).min(last + 1);
                self.commit_what_is_stored(id);
            }
            // A refusal in the request's own term means a log mismatch. A stale request would be refused with
            // a later term.
            None if answer.term == asked => *next = (*next - 1).max(*matched + 1).min(*next),
            None => {}
        }
    }

    /// Leaders: "If there exists an N such that N > commitIndex, a majority of matchIndex[i] ≥ N, and
    /// log[N].term == currentTerm: set commitIndex = N" (§5.3, §5.4).
    fn commit_what_is_stored(&mut self, id: ServerId) {
        let Server { term, log, commit, role: Role::Leader { matched, .. }, .. } = *self.server(id) else {
            return;
        };
        let stored = |n: Index| {
            let others = (0..self.servers).filter(|other| *other != id && matched[usize::from(*other)] >= n);
            self.majority(1 + others.count() as u8) || !self.on(Rule::CommitAfterQuorum)
        };
        let own = |n: Index| log.term_at(n) == term || !self.on(Rule::CommitOnlyCurrentTerm);
        if let Some(n) = (commit + 1..=log.last()).rev().find(|n| stored(*n) && own(*n)) {
            self.commit(id, n);
        }
    }

    /// Advances commitIndex, and records each newly committed entry in the history with the server's term.
    fn commit(&mut self, id: ServerId, to: Index) {
        let Server { term, log, commit, .. } = *self.server(id);
        for index in commit + 1..=to {
            let Some(entry) = log.get(index) else { continue };
            let facts = &mut self.state.committed;
            match facts.iter_mut().find(|fact| fact.index == index) {
                Some(fact) if fact.entry == entry => fact.term = fact.term.min(term),
                // A different entry was committed here before. The history keeps the first.
                Some(_) => self.violated = self.violated.with(Property::StateMachineSafety),
                None => facts.push(CommittedEntry { index, entry, term }),
            }
        }
        self.state.committed.sort_unstable();
        let server = self.server(id);
        server.commit = server.commit.max(to);
    }

    fn check_properties(&mut self) {
        let now = violated_properties(&self.state, self.servers);
        self.violated = now.iter().fold(self.violated, PropertySet::with);
    }
}

fn last(log: &Log) -> LogPosition {
    (log.last(), log.term_at(log.last()))
}
