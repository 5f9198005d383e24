//! What a leader does with its log, its followers' replies and its commitIndex, and what any server may send.

use super::{Judge, last_entry};
use crate::checks::Check;
use crate::raft::{AppendOutcome, Body, Entry, Index, Message, Payload, ServerId};
use crate::script::{names, role, terms};
use crate::step::{Input, State, common_prefix};

/// A reply to AppendEntries.
#[derive(Clone, Copy)]
struct Reply {
    from: ServerId,
    is_success: bool,
    /// Whether it answers a request of the current term.
    is_current: bool,
    /// Whether the follower was in the current term.
    has_current_term: bool,
}

impl Judge<'_> {
    pub(super) fn leadership(&mut self) {
        let (before, after) = (&self.step.before, &self.step.after);
        let is_timer = matches!(self.step.input, Input::Timer(_));
        let has_reason = self.told_term().is_some_and(|told| told > before.term)
            || is_timer && self.context.uses.check_quorum
            || self.is_unknown_input();
        if before.leads() && !after.leads() && !has_reason {
            let deed = format!(
                "led term {}, and became {} without having heard of a higher term",
                before.term,
                role(after.role)
            );
            // This is the cause of whatever else the step does.
            self.flag(Check::LeaderKeepsOffice, deed);
            self.findings.rotate_right(1);
        }
        self.own_entries();
        if after.leads() {
            let reply = self.count_reply();
            self.peers().for_each(|peer| self.match_index(peer, reply));
            self.peers().for_each(|peer| self.next_index(peer, reply));
            self.leader_commit();
        }
    }

    /// Outside AppendEntries, a log only grows, and only on a leader.
    fn own_entries(&mut self) {
        let (before, after) = (&self.step.before, &self.step.after);
        let is_append =
            matches!(self.step.received(), Some(Message { body: Body::AppendEntries { .. }, .. }));
        if is_append || matches!(self.step.input, Input::Start) || before.log == after.log {
            return;
        }
        let change = format!("changed its log from {} to {}", terms(&before.log), terms(&after.log));
        if !after.leads() {
            return self.flag(
                Check::OnlyLeaderAppends,
                format!("{change} as {}, without an AppendEntries", role(after.role)),
            );
        }
        if common_prefix(&before.log, &after.log) < before.log.last_index() {
            return self.flag(
                Check::LeaderAppendOnly,
                format!("{change}. A leader never deletes or changes an entry"),
            );
        }
        let mut command = match &self.step.input {
            Input::Command(payload) => Some(payload),
            _ => None,
        };
        for (index, Entry { term, payload }) in
            (1..).zip(after.log.iter()).skip(before.log.last_index().0 as usize)
        {
            if *term != after.term {
                self.flag(
                    Check::AppendCommand,
                    format!("appended entry {index} with term {term}, although it leads term {}", after.term),
                );
            } else if *payload != Payload::Noop && command.take() != Some(payload) {
                self.flag(
                    Check::AppendCommand,
                    format!(
                        "appended entry {index} with a command that no client gave it in this step. A no-op \
                     has the command null, or None in Python"
                    ),
                );
            }
        }
    }

    fn count_reply(&mut self) -> Option<Reply> {
        let Input::Message(mail) = &self.step.input else { return None };
        let Message {
            from,
            term,
            body: Body::AppendEntriesReply { asked, prev_index, count, outcome, .. },
            ..
        } = mail.message
        else {
            return None;
        };
        let own = self.step.after.term;
        let is_success = outcome == AppendOutcome::Success;
        let reply = Reply { from, is_success, is_current: asked == own, has_current_term: term == own };
        let ledger = &mut self.ledger.term;
        if reply.is_current && is_success {
            let confirmed = mail.match_index().unwrap_or(Index(prev_index.0 + count));
            let known = ledger.acknowledged.entry(from).or_default();
            *known = confirmed.max(*known);
            ledger.refusing.remove(&from);
        } else if reply.is_current {
            ledger.refusing.insert(from);
        }
        Some(reply)
    }

    fn match_index(&mut self, peer: ServerId, reply: Option<Reply>) {
        let Some(&matched) = self.step.after.matched.get(&peer) else { return };
        let confirmed = self.ledger.acknowledged(peer);
        let old = self.step.before.matched.get(&peer).copied().filter(|_| !self.step.wins());
        if let Some(old) = old.filter(|old| matched < *old) {
            let deed = format!(
                "lowered matchIndex[{peer}] from {old} to {matched}. Replies arrive out of order, so keep the \
                 higher value"
            );
            self.remark(Check::MatchIndexFalls, deed);
        }
        if matched <= confirmed.0 as i64 {
            return;
        }
        let (check, cause) = match reply {
            _ if self.step.wins() => (Check::ResetMatchIndex, "on becoming leader".into()),
            Some(Reply { from, .. }) if from != peer => {
                (Check::CreditTheSender, format!("because of a reply from {from}"))
            }
            Some(Reply { is_current: false, .. }) => {
                (Check::DropStaleReplies, "because of a reply from an earlier term".into())
            }
            Some(Reply { is_success: false, .. }) => (Check::MatchFromRequest, "because of a refusal".into()),
            Some(_) => (Check::MatchFromRequest, "after a reply".into()),
            None => (Check::MatchFromRequest, "without a reply".into()),
        };
        let term = self.step.after.term;
        let confirmed =
            if confirmed == Index(0) { "no entry".into() } else { format!("entries only up to {confirmed}") };
        let deed = format!(
            "has matchIndex[{peer}] = {matched} {cause}, although {peer} has confirmed {confirmed} in term {term}. A \
             success confirms only what its `request` had: prevLogIndex plus the number of entries"
        );
        self.flag(check, deed);
    }

    fn next_index(&mut self, peer: ServerId, reply: Option<Reply>) {
        let Some(&next) = self.step.after.next.get(&peer) else { return };
        if next < 1 {
            return self.flag(
                Check::NextIndexAtLeastOne,
                format!(
                    "set nextIndex[{peer}] to {next}, although the first entry has index 1. The same \
                 refusal can arrive more than once"
                ),
            );
        }
        let old = self.step.before.next.get(&peer).copied().filter(|old| next < *old && !self.step.wins());
        let (Some(old), Some(reply)) = (old, reply.filter(|reply| !reply.is_success)) else { return };
        let deed = format!("lowered nextIndex[{peer}] from {old} to {next}");
        if reply.from != peer {
            self.flag(Check::CreditTheSender, format!("{deed} because of a refusal from {}", reply.from));
        } else if !reply.has_current_term {
            self.flag(
                Check::BackOffOnlyOnMismatch,
                format!("{deed} because of a refusal from an earlier term"),
            );
        } else if !reply.is_current {
            self.remark(
                Check::BackOffOnOldRefusal,
                format!("{deed}, although {peer} only refused a request of an earlier term"),
            );
        }
    }

    fn holders(&self, index: Index) -> Vec<ServerId> {
        let holds = |id: &ServerId| *id == self.me || self.ledger.acknowledged(*id) >= index;
        ServerId::first(self.context.servers).filter(holds).collect()
    }

    /// Whether a leader commits in this step what was not known to be committed.
    pub(super) fn commits_anew(&self) -> bool {
        self.step.after.leads()
            && self.step.after.commit > self.step.before.commit.max(self.context.committed)
    }

    fn leader_commit(&mut self) {
        let State { commit, log, term, .. } = &self.step.after;
        let is_safe =
            |index: Index| log.term_at(index) == Some(*term) && self.holders(index).len() >= self.majority();
        let holders = self.holders(*commit);
        // An entry that all servers have is safe whatever its term (§5.4.2).
        let is_everywhere = holders.len() == usize::from(self.context.servers);
        if !self.commits_anew() || is_everywhere || (commit.0..=log.last_index().0).map(Index).any(is_safe) {
            return;
        }
        match log.term_at(*commit) {
            None => {
                let end = last_entry((log.last_term(), log.last_index()));
                self.flag(
                    Check::CommitAfterQuorum,
                    format!("raised commitIndex to {commit}, although its log {end}"),
                );
            }
            Some(_) if holders.len() < self.majority() => {
                let (count, all) = (holders.len(), self.context.servers);
                let deed = format!(
                    "committed entry {commit}, although in term {term} it is known to be only on {}: {count} of \
                     {all} servers",
                    names(holders)
                );
                self.flag(Check::CommitAfterQuorum, deed);
            }
            Some(old) => {
                let deed = format!(
                    "committed entry {commit} of term {old} by counting its copies, although it leads term \
                     {term}. Only an entry of the current term is committed that way"
                );
                self.flag(Check::CommitOnlyCurrentTerm, deed);
            }
        }
    }

    /// A message has to describe its sender truly.
    pub(super) fn requests(&mut self) {
        let (before, after) = (&self.step.before, &self.step.after);
        for mail in self.step.sent() {
            let Message { to, term, body, .. } = &mail.message;
            // A leader may send a last heartbeat before it steps down.
            let is_earlier = before.leads() && *term == before.term && !after.leads();
            let sender = if is_earlier && mail.message.is_request() { before } else { after };
            if *term != sender.term && !mail.message.is_unknown() {
                let deed = format!(
                    "sent {to} its {} with term {term}, although its currentTerm is {}",
                    mail.kind(),
                    after.term
                );
                self.flag(Check::SendCurrentTerm, deed);
            }
            match body {
                Body::RequestVote { last_index, last_term, .. } => {
                    let own = (sender.log.last_term(), sender.log.last_index());
                    if (*last_term, *last_index) != own {
                        let deed = format!(
                            "sent lastLogIndex {last_index} and lastLogTerm {last_term}, although its log {}",
                            last_entry(own)
                        );
                        self.flag(Check::DescribeLastEntry, deed);
                    }
                }
                Body::AppendEntries { .. } if !sender.leads() => {
                    self.flag(
                        Check::OnlyLeaderSends,
                        format!("sent AppendEntries to {to}, although it is {}", role(sender.role)),
                    );
                }
                _ => self.sent_entries(*to, body, sender),
            }
        }
    }

    fn sent_entries(&mut self, to: ServerId, body: &Body, State { log, commit, .. }: &State) {
        let Body::AppendEntries { prev_index, prev_term, entries, leader_commit, .. } = body else { return };
        let is_foreign = |(index, entry): &(u64, &Entry)| log.get(Index(*index)) != Some(entry);
        if log.term_at(*prev_index) != Some(*prev_term) {
            let own = match log.term_at(*prev_index) {
                Some(term) => format!("its own term at index {prev_index} is {term}"),
                None => format!("its log {}", last_entry((log.last_term(), log.last_index()))),
            };
            let deed =
                format!("sent {to} prevLogIndex {prev_index} with prevLogTerm {prev_term}, although {own}");
            self.flag(Check::DescribePreviousEntry, deed);
        } else if let Some((index, _)) = (prev_index.0 + 1..).zip(entries.iter()).find(is_foreign) {
            let deed = format!(
                "sent {to} entries that don't follow prevLogIndex {prev_index} in its own log: what would land \
                 at index {index} is not its entry {index}"
            );
            self.flag(Check::SendOwnEntries, deed);
        } else if leader_commit > commit {
            self.flag(
                Check::SendCommitIndex,
                format!("sent {to} leaderCommit {leader_commit}, although its commitIndex is {commit}"),
            );
        }
    }

    /// Whether a majority has confirmed the entry, even without the leader.
    pub(super) fn followers_are_majority(&self, index: Index) -> bool {
        self.holders(index).len() > self.majority()
    }
}
