//! Persistent state: it is saved before anybody is told of it, and restored at a start.

use super::{Judge, name};
use crate::checks::Check;
use crate::raft::{AppendOutcome, Body, Durable, Index, RoleName, Term};
use crate::script::{role, terms};
use crate::step::{Effect, Input, Mail, common_prefix};

impl Judge<'_> {
    pub(super) fn start(&mut self) {
        let (disk, state) = (&self.step.before, &self.step.after);
        let (check, own, saved) = match () {
            () if !matches!(self.step.input, Input::Start) => return,
            () if state.role != RoleName::Follower => {
                return self.flag(Check::StartAsFollower, format!("started as {}", role(state.role)));
            }
            () if state.commit > self.context.committed => {
                let deed = format!(
                    "started with commitIndex {}, although that entry is not committed. It has to start at 0",
                    state.commit
                );
                return self.flag(Check::StartAsFollower, deed);
            }
            () if state.term != disk.term => {
                (Check::TermSurvivesCrash, format!("currentTerm {}", state.term), disk.term.to_string())
            }
            () if state.vote != disk.vote => (
                Check::VoteSurvivesCrash,
                format!("a vote for {}", name(state.vote)),
                format!("one for {}", name(disk.vote)),
            ),
            () if state.log.term_at(Index(1)) == Some(Term(0)) => {
                let deed = "has a placeholder of term 0 at the start of its log. Report only real entries: the first \
                            one in the list has index 1";
                return self.flag(Check::NoPlaceholderEntry, deed.into());
            }
            () if state.log != disk.log => {
                (Check::LogSurvivesCrash, format!("the log {}", terms(&state.log)), terms(&disk.log))
            }
            () => return,
        };
        self.flag(check, format!("started with {own}, although its disk has {saved}"));
    }

    pub(super) fn saving(&mut self) {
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
            let deed = format!(
                "counted itself to commit entry {commit}, although its disk has only the log {}",
                terms(&disk.log)
            );
            self.flag(Check::LeaderCountsSelfWhenDurable, deed);
        }
    }

    fn promise(&mut self, mail: &Mail, disk: &Durable) {
        let Some((check, unsaved)) = self.unsaved(mail, disk) else { return };
        let sent = format!("sent its {} to {}", mail.kind(), mail.message.to);
        match self.unsaved(mail, self.step.disk_after()) {
            None => self
                .flag(Check::ReplyAfterFsync, format!("{sent} first, and saved {unsaved} only afterwards")),
            Some(_) => self.flag(check, format!("{sent} without having saved {unsaved}")),
        }
    }

    /// What a message relies on that the disk lacks.
    fn unsaved(&self, mail: &Mail, disk: &Durable) -> Option<(Check, String)> {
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
        if disk.hard.term < message.term {
            Some((
                Check::TermSurvivesCrash,
                format!("term {} (its disk had term {})", message.term, disk.hard.term),
            ))
        } else if vote.is_some() && disk.hard.voted_for != vote {
            Some((Check::VoteSurvivesCrash, format!("its vote for {}", name(vote))))
        } else {
            let missing = common_prefix(&disk.log, log).next();
            (missing <= entries).then(|| (Check::LogSurvivesCrash, format!("entry {missing}")))
        }
    }

    /// A save must not take back what an earlier one holds.
    fn overwritten(&mut self, new: &Durable) {
        let (old, log) = (&self.step.disk, &self.step.after.log);
        if new.hard.term < old.hard.term || new.hard.term > self.step.after.term {
            let deed =
                format!("saved term {}, although its currentTerm is {}", new.hard.term, self.step.after.term);
            self.flag(Check::TermSurvivesCrash, deed);
        } else if new.hard.term == old.hard.term && old.hard.voted_for.is_some() && new.hard != old.hard {
            let (old, vote) = (name(old.hard.voted_for), name(new.hard.voted_for));
            self.flag(
                Check::VoteSurvivesCrash,
                format!("saved a vote for {vote} over its vote for {old} in term {}", new.hard.term),
            );
        } else if common_prefix(&new.log, log) < common_prefix(&old.log, log) {
            self.flag(
                Check::LogSurvivesCrash,
                format!("saved the log {}, although its log is {}", terms(&new.log), terms(log)),
            );
        }
    }
}
