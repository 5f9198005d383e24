//! Checks that persistent state is saved before a message reveals it, and is restored after a restart.

use super::{Judge, name};
use crate::checks::Check;
use crate::i18n::Said;
use crate::raft::{AppendOutcome, Body, Durable, Index, RoleName, Term};
use crate::script::{role, terms};
use crate::step::{Effect, Input, Mail, common_prefix};
use crate::words::say;

impl Judge<'_> {
    pub(super) fn start(&mut self) {
        let (disk, state) = (&self.step.before, &self.step.after);
        let (check, said) = match () {
            () if !matches!(self.step.input, Input::Start) => return,
            () if state.role != RoleName::Follower => {
                return self.flag(
                    Check::StartAsFollower,
                    say!("verdict-started-as", server = self.me, role = role(state.role)),
                );
            }
            () if state.commit > self.context.committed => {
                let said = say!("verdict-started-with-commit", server = self.me, commit = state.commit);
                return self.flag(Check::StartAsFollower, said);
            }
            () if state.term != disk.term => (
                Check::TermSurvivesCrash,
                say!("verdict-started-with-term", server = self.me, own = state.term, saved = disk.term),
            ),
            () if state.vote != disk.vote => (
                Check::VoteSurvivesCrash,
                say!(
                    "verdict-started-with-vote",
                    server = self.me,
                    own = name(state.vote),
                    saved = name(disk.vote)
                ),
            ),
            () if state.log.term_at(Index(1)) == Some(Term(0)) => {
                return self.flag(Check::NoPlaceholderEntry, say!("verdict-placeholder", server = self.me));
            }
            () if state.log != disk.log => (
                Check::LogSurvivesCrash,
                say!(
                    "verdict-started-with-log",
                    server = self.me,
                    own = terms(&state.log),
                    saved = terms(&disk.log)
                ),
            ),
            () => return,
        };
        self.flag(check, said);
    }

    pub(super) fn saving(&mut self) {
        let tells_vote = |mail: &Mail| {
            mail.message.term == self.step.after.term
                && matches!(
                    mail.message.body,
                    Body::RequestVote { .. } | Body::RequestVoteReply { granted: true, .. }
                )
        };
        self.ledger.term.has_told_vote |= self.step.after.leads() || self.step.sent().any(tells_vote);
        if !self.context.saves {
            return;
        }

        let mut disk = &self.step.disk;
        for effect in &self.step.effects {
            match effect {
                Effect::Save(saved) => disk = saved,
                Effect::Send(mail) => self.promise(mail, disk),
                _ => {}
            }
        }
        self.overwritten(disk);

        let (commit, log) = (self.step.after.commit, &self.step.after.log);
        if self.commits_anew()
            && common_prefix(&disk.log, log) < commit
            && !self.followers_are_majority(commit)
        {
            let said = say!("verdict-counted-unsaved", server = self.me, commit, saved = terms(&disk.log));
            self.flag(Check::LeaderCountsSelfWhenDurable, said);
        }
    }

    fn promise(&mut self, mail: &Mail, disk: &Durable) {
        let Some((check, unsaved)) = self.unsaved(mail, disk) else { return };
        let (kind, to) = (mail.kind(), mail.message.to);
        match self.unsaved(mail, self.step.disk_after()) {
            None => self.flag(
                Check::ReplyAfterFsync,
                say!("verdict-saved-late", server = self.me, kind, to, unsaved),
            ),
            Some(_) => self.flag(check, say!("verdict-not-saved", server = self.me, kind, to, unsaved)),
        }
    }

    /// Returns the state that a message relies on but the disk lacks, with the check that this breaks.
    fn unsaved(&self, mail: &Mail, disk: &Durable) -> Option<(Check, Said)> {
        let (message, log) = (&mail.message, &self.step.after.log);
        let (vote, entries) = match message.body {
            Body::RequestVote { .. } => (Some(self.me), Index(0)),
            Body::RequestVoteReply { granted, .. } => (granted.then_some(message.to), Index(0)),
            Body::AppendEntriesReply { prev_index, count, outcome: AppendOutcome::Success, .. } => {
                (None, Index(prev_index.0 + count))
            }
            Body::AppendEntries { .. } | Body::AppendEntriesReply { .. } => (None, Index(0)),
            _ => return None,
        };

        if mail.earlier.is_some() && disk.hard.term > message.term {
            // The server is in a later term, so its disk no longer shows what it had saved for this reply.
            None
        } else if disk.hard.term < message.term {
            Some((
                Check::TermSurvivesCrash,
                say!("verdict-unsaved-term", term = message.term, saved = disk.hard.term),
            ))
        } else if vote.is_some() && disk.hard.voted_for != vote {
            Some((Check::VoteSurvivesCrash, say!("verdict-unsaved-vote", vote = name(vote))))
        } else {
            let missing = common_prefix(&disk.log, log).next();
            (missing <= entries).then(|| (Check::LogSurvivesCrash, say!("verdict-unsaved-entry", missing)))
        }
    }

    /// Checks that a save does not undo a term, vote or entry that was saved earlier.
    fn overwritten(&mut self, new: &Durable) {
        let (old, log) = (&self.step.disk, &self.step.after.log);
        if new.hard.term < old.hard.term || new.hard.term > self.step.after.term {
            let said = say!(
                "verdict-saved-wrong-term",
                server = self.me,
                saved = new.hard.term,
                own = self.step.after.term
            );
            self.flag(Check::TermSurvivesCrash, said);
        } else if new.hard.term == old.hard.term && old.hard.voted_for.is_some() && new.hard != old.hard {
            let (old, vote) = (name(old.hard.voted_for), name(new.hard.voted_for));
            self.flag(
                Check::VoteSurvivesCrash,
                say!("verdict-saved-wrong-vote", server = self.me, vote, old, term = new.hard.term),
            );
        } else if common_prefix(&new.log, log) < common_prefix(&old.log, log) {
            self.flag(
                Check::LogSurvivesCrash,
                say!("verdict-saved-wrong-log", server = self.me, saved = terms(&new.log), own = terms(log)),
            );
        }
    }
}
