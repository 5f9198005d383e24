//! Checks how a leader updates its log, nextIndex, matchIndex and commitIndex, and the messages that any
//! server sends.

use super::deferred_obligations::DeferrableObligation;
use super::{GuestStepChecker, last_entry};
use crate::protocol::server_step_record::{
    GuestEffect, GuestInput, GuestMessage, ReportedState, common_prefix,
};
use crate::stages_and_checks::{JudgeCheck, LineFocus, MistakeConsequence};
use crate::transcript_text::{role, terms};
use crate::verdict_text::{say, with_hint};
use wavetank_base::i18n::all;
use wavetank_raft::{AppendOutcome, Entry, Index, Message, MessageBody, Payload, RoleName, ServerId};

/// A reply to AppendEntries.
#[derive(Clone, Copy)]
struct ReceivedAppendReply {
    from: ServerId,
    is_success: bool,
    /// The index of the last entry in the answered request.
    end: Index,
    /// Whether the answered request is of the leader's current term.
    is_current: bool,
    /// Whether the follower was in the current term.
    has_current_term: bool,
}

impl GuestStepChecker<'_> {
    pub(super) fn check_leader(&mut self) {
        let (before, after) = (&self.step.before, &self.step.after);
        let is_timer = matches!(self.step.input, GuestInput::Timer(_));
        let has_reason = self.received_term().is_some_and(|received| received > before.term)
            || is_timer && self.context.uses.check_quorum
            || self.is_unknown_input();
        if before.leads() && !after.leads() && !has_reason {
            let message = say!(
                "verdict-office-given-up",
                server = self.me,
                term = before.term,
                role = role(after.role)
            );
            // Stepping down without a reason causes the step's other findings, so it is moved to the front.
            let resigns = is_timer && after.role == RoleName::Follower;
            self.report_error(
                JudgeCheck::LeaderKeepsOffice,
                self.suggest_extension(message, "checkQuorum", resigns),
            );
            self.findings.rotate_right(1);
        }

        let mut command = match &self.step.input {
            GuestInput::Command(payload) if after.leads() => Some(payload),
            _ => None,
        };
        self.check_own_entries(&mut command);
        if let Some(payload) = command {
            self.observed.held_commands.push(payload.clone());
            self.add_obligation(DeferrableObligation::AppendCommands);
        }

        if after.leads() {
            let reply = self.count_reply();
            self.peers().for_each(|peer| self.check_match_index(peer, reply));
            self.peers().for_each(|peer| self.check_next_index(peer, reply));
            self.check_leader_commit();
        }
    }

    /// Checks that, except through AppendEntries, a log only grows, and only on a leader. Takes this step's
    /// `command` if it is appended.
    fn check_own_entries(&mut self, command: &mut Option<&Payload>) {
        let (before, after) = (&self.step.before, &self.step.after);
        let is_append =
            matches!(self.step.received(), Some(Message { body: MessageBody::AppendEntries { .. }, .. }));
        if is_append || matches!(self.step.input, GuestInput::Start) || before.log == after.log {
            return;
        }

        if !after.leads() {
            return self.report_error(
                JudgeCheck::OnlyLeaderAppends,
                say!(
                    "verdict-log-changed-unasked",
                    server = self.me,
                    before = terms(&before.log),
                    after = terms(&after.log),
                    role = role(after.role)
                ),
            );
        }
        if common_prefix(&before.log, &after.log) < before.log.last_index() {
            return self.report_error(
                JudgeCheck::LeaderAppendOnly,
                say!(
                    "verdict-leader-changed-log",
                    server = self.me,
                    before = terms(&before.log),
                    after = terms(&after.log)
                ),
            );
        }

        for (index, Entry { term, payload }) in
            (1_u64..).zip(after.log.iter()).skip(before.log.last_index().0 as usize)
        {
            if *term != after.term {
                self.report_error(
                    JudgeCheck::AppendCommand,
                    say!(
                        "verdict-appended-wrong-term",
                        server = self.me,
                        index,
                        term = *term,
                        own = after.term
                    ),
                );
            } else if *payload != Payload::Noop && !self.take_command(payload, command) {
                let message = say!("verdict-appended-unasked", server = self.me, index);
                let hint = if self.is_unknown_input() {
                    say!("verdict-hint-forwarding")
                } else {
                    say!("verdict-hint-no-op")
                };
                self.report_error(JudgeCheck::AppendCommand, with_hint(message, hint));
            }
        }
    }

    /// Takes an appended payload from this step's command, or else from the held ones. Returns whether it was there.
    fn take_command(&mut self, payload: &Payload, command: &mut Option<&Payload>) -> bool {
        if command.take_if(|given| *given == payload).is_some() {
            return true;
        }
        let Some(at) = self.observed.held_commands.iter().position(|held| held == payload) else {
            return false;
        };
        self.observed.held_commands.remove(at);
        true
    }

    fn count_reply(&mut self) -> Option<ReceivedAppendReply> {
        let GuestInput::Message(mail) = &self.step.input else { return None };
        let Message {
            from,
            term,
            body: MessageBody::AppendEntriesReply { asked, prev_index, count, outcome, .. },
            ..
        } = mail.message
        else {
            return None;
        };

        let own = self.step.after.term;
        let is_success = outcome == AppendOutcome::Success;
        let end = Index(prev_index.0 + count);
        let reply = ReceivedAppendReply {
            from,
            is_success,
            end,
            is_current: asked == own,
            has_current_term: term == own,
        };

        let ledger = &mut self.observed.term;
        if reply.is_current && is_success {
            let confirmed = mail.match_index().unwrap_or(end);
            let known = ledger.acknowledged.entry(from).or_default();
            *known = confirmed.max(*known);
            ledger.refusing.remove(&from);
        } else if reply.is_current {
            ledger.refusing.insert(from);
        }
        Some(reply)
    }

    fn check_match_index(&mut self, peer: ServerId, reply: Option<ReceivedAppendReply>) {
        let Some(&matched) = self.step.after.matched.get(&peer) else { return };
        let confirmed = self.observed.acknowledged(peer);
        let old = self.step.before.matched.get(&peer).copied().filter(|_| !self.step.wins());
        if let Some(old) = old.filter(|old| matched < *old) {
            let message = say!(
                "verdict-match-falls",
                server = self.me,
                peer,
                old = old.to_string(),
                matched = matched.to_string()
            );
            self.report_note(JudgeCheck::MatchIndexFalls, message);
        }

        if matched <= confirmed.0 as i64 {
            return;
        }

        let (check, cause) = match reply {
            _ if self.step.wins() => (JudgeCheck::ResetMatchIndex, say!("verdict-cause-win")),
            Some(ReceivedAppendReply { from, .. }) if from != peer => {
                (JudgeCheck::CreditTheSender, say!("verdict-cause-other-server", from))
            }
            Some(ReceivedAppendReply { is_current: false, .. }) => {
                (JudgeCheck::DropStaleReplies, say!("verdict-cause-old-reply"))
            }
            Some(ReceivedAppendReply { is_success: false, .. }) => {
                (JudgeCheck::MatchFromRequest, say!("verdict-cause-refusal"))
            }
            Some(_) => (JudgeCheck::MatchFromRequest, say!("verdict-cause-reply")),
            None => (JudgeCheck::MatchFromRequest, say!("verdict-cause-no-reply")),
        };
        let term = self.step.after.term;
        let message = say!(
            "verdict-match-too-high",
            server = self.me,
            peer,
            matched = matched.to_string(),
            cause,
            confirmed,
            term,
            wins = self.step.wins()
        );
        self.report_error(check, message);
    }

    fn check_next_index(&mut self, peer: ServerId, reply: Option<ReceivedAppendReply>) {
        let Some(&next) = self.step.after.next.get(&peer) else { return };
        if next < 1 {
            return self.report_error(
                JudgeCheck::NextIndexAtLeastOne,
                say!(
                    "verdict-next-below-one",
                    server = self.me,
                    peer,
                    next = next.to_string(),
                    is_refusal = reply.is_some_and(|it| !it.is_success)
                ),
            );
        }

        let confirms =
            |reply: &ReceivedAppendReply| reply.from == peer && reply.is_success && reply.is_current;
        if let Some(ReceivedAppendReply { end, .. }) =
            reply.filter(|reply| confirms(reply) && next <= reply.end.0 as i64)
        {
            let message =
                say!("verdict-next-not-raised", server = self.me, peer, next = next.to_string(), end);
            self.note_habit(JudgeCheck::RaiseNextIndex, MistakeConsequence::Slow, message);
        }

        let old = self.step.before.next.get(&peer).copied().filter(|old| next < *old && !self.step.wins());
        let (Some(old), Some(reply)) = (old, reply.filter(|reply| !reply.is_success)) else { return };

        if reply.from != peer {
            self.report_error(
                JudgeCheck::CreditTheSender,
                say!(
                    "verdict-next-for-other-server",
                    server = self.me,
                    peer,
                    old = old.to_string(),
                    next = next.to_string(),
                    from = reply.from
                ),
            );
        } else if !reply.has_current_term {
            self.note_habit(
                JudgeCheck::BackOffOnlyOnMismatch,
                MistakeConsequence::Slow,
                say!(
                    "verdict-next-for-old-refusal",
                    server = self.me,
                    peer,
                    old = old.to_string(),
                    next = next.to_string()
                ),
            );
        } else if !reply.is_current {
            self.report_note(
                JudgeCheck::BackOffOnOldRefusal,
                say!(
                    "verdict-next-for-old-request",
                    server = self.me,
                    peer,
                    old = old.to_string(),
                    next = next.to_string()
                ),
            );
        }
    }

    fn holders(&self, index: Index) -> Vec<ServerId> {
        let holds = |id: &ServerId| *id == self.me || self.observed.acknowledged(*id) >= index;
        ServerId::first(self.context.servers).filter(holds).collect()
    }

    /// Whether the server, as leader, commits an entry in this step that no server had committed before.
    pub(super) fn commits_new_entries(&self) -> bool {
        self.step.after.leads()
            && self.step.after.commit > self.step.before.commit.max(self.context.committed)
    }

    fn check_leader_commit(&mut self) {
        let ReportedState { commit, log, term, .. } = &self.step.after;
        let is_safe =
            |index: Index| log.term_at(index) == Some(*term) && self.holders(index).len() >= self.majority();
        let holders = self.holders(*commit);
        // An entry that all servers have is safe whatever its term (§5.4.2).
        let is_everywhere = holders.len() == usize::from(self.context.servers);
        if !self.commits_new_entries()
            || is_everywhere
            || (commit.0..=log.last_index().0).map(Index).any(is_safe)
        {
            return;
        }

        match log.term_at(*commit) {
            None => {
                let end = last_entry((log.last_term(), log.last_index()));
                self.report_error(
                    JudgeCheck::CommitAfterQuorum,
                    say!("verdict-commit-beyond-log", server = self.me, commit = *commit, end),
                );
            }
            Some(_) if holders.len() < self.majority() => {
                let (count, servers) = (holders.len(), usize::from(self.context.servers));
                let message = say!(
                    "verdict-commit-without-majority",
                    server = self.me,
                    commit = *commit,
                    term = *term,
                    names = all(holders),
                    count,
                    servers
                );
                self.report_error(JudgeCheck::CommitAfterQuorum, message);
            }
            Some(old) => {
                let message =
                    say!("verdict-commit-of-old-term", server = self.me, commit = *commit, old, term = *term);
                self.report_error(JudgeCheck::CommitOnlyCurrentTerm, message);
            }
        }
    }

    /// Checks that each sent message matches the sender's role, term and log.
    pub(super) fn check_sent_messages(&mut self) {
        for (at, effect) in self.step.effects.iter().enumerate() {
            if let GuestEffect::Send(mail) = effect {
                self.check_with_focus(LineFocus::Effect(at), |judge| judge.check_sent_message(mail));
            }
        }
    }

    fn check_sent_message(&mut self, mail: &GuestMessage) {
        let (before, after) = (&self.step.before, &self.step.after);
        let Message { to, term, body, .. } = &mail.message;
        // One step may send a last request, and then step down or time out.
        let stands_again = before.role == RoleName::Candidate && self.step.times_out() && self.context.polls;
        let is_earlier = *term == before.term && (before.leads() && !after.leads() || stands_again);
        if matches!(body, MessageBody::AppendEntries { .. })
            && !after.leads()
            && !(is_earlier && before.leads())
        {
            let message =
                say!("verdict-sent-without-office", server = self.me, to = *to, role = role(after.role));
            return self.report_error(JudgeCheck::OnlyLeaderSends, message);
        }

        let sender = if is_earlier && mail.message.is_request() { before } else { after };
        let is_as_then = mail.earlier.as_ref().is_some_and(|request| request.term == *term);
        if *term != sender.term && !is_as_then && mail.message.body != MessageBody::Other {
            let message = say!(
                "verdict-sent-wrong-term",
                server = self.me,
                to = *to,
                kind = mail.kind(),
                term = *term,
                own = after.term
            );
            // A reply with a stale term is at worst dropped. But if a refusal echoes the request's term,
            // a deposed leader mistakes it for a log mismatch.
            let is_echo = matches!(body, MessageBody::AppendEntriesReply { asked, outcome, .. }
                    if asked == term && *outcome != AppendOutcome::Success);
            if *term < sender.term && !mail.message.is_request() && !is_echo {
                self.note_habit(JudgeCheck::SendCurrentTerm, MistakeConsequence::LikeLostMessage, message);
            } else {
                self.report_error(JudgeCheck::SendCurrentTerm, message);
            }
        }

        match body {
            MessageBody::RequestVote { last_index, last_term, .. } => {
                let own = (sender.log.last_term(), sender.log.last_index());
                if (*last_term, *last_index) != own {
                    let message = say!(
                        "verdict-sent-wrong-last",
                        server = self.me,
                        last_index = *last_index,
                        last_term = *last_term,
                        end = last_entry(own)
                    );
                    self.report_error(JudgeCheck::DescribeLastEntry, message);
                }
            }
            _ => self.check_sent_entries(*to, body, sender),
        }
    }

    fn check_sent_entries(
        &mut self,
        to: ServerId,
        body: &MessageBody,
        ReportedState { log, commit, .. }: &ReportedState,
    ) {
        let MessageBody::AppendEntries { prev_index, prev_term, entries, leader_commit, .. } = body else {
            return;
        };
        let is_foreign = |(index, entry): &(u64, &Entry)| log.get(Index(*index)) != Some(entry);
        if log.term_at(*prev_index) != Some(*prev_term) {
            let (server, prev_index, prev_term) = (self.me, *prev_index, *prev_term);
            let message = match log.term_at(prev_index) {
                Some(term) => say!("verdict-sent-wrong-previous", server, to, prev_index, prev_term, term),
                None => say!(
                    "verdict-sent-missing-previous",
                    server,
                    to,
                    prev_index,
                    prev_term,
                    end = last_entry((log.last_term(), log.last_index()))
                ),
            };
            self.report_error(JudgeCheck::DescribePreviousEntry, message);
        } else if let Some((index, _)) = (prev_index.0 + 1..).zip(entries.iter()).find(is_foreign) {
            let message =
                say!("verdict-sent-wrong-entries", server = self.me, to, prev_index = *prev_index, index);
            self.report_error(JudgeCheck::SendOwnEntries, message);
        } else if leader_commit > commit {
            self.report_error(
                JudgeCheck::SendCommitIndex,
                say!(
                    "verdict-sent-wrong-commit",
                    server = self.me,
                    to,
                    leader_commit = *leader_commit,
                    commit = *commit
                ),
            );
        }
    }

    /// Whether a majority has confirmed the entry, even without the leader.
    pub(super) fn followers_are_majority(&self, index: Index) -> bool {
        self.holders(index).len() > self.majority()
    }
}
