//! Monotone (Figure 2): a server's currentTerm never decreases. Nor do commitIndex and lastApplied, except in
//! a restart.
//!
//! A crash may lose a term that was not on disk yet. That is harmless, since no message with that term was
//! sent. So after a restart, the term is compared with the one on disk.

use super::ViolationDraft;
use super::server_before_and_after::ServerBeforeAndAfter;
use super::violation::START;
use wavetank_base::i18n::say;
use wavetank_raft::MAX_SERVERS;
use wavetank_sim::EventId;

/// Remembers when each server's currentTerm, commitIndex and lastApplied last changed.
#[derive(Clone, Debug, Default)]
pub(super) struct MonotonicityChecker {
    since: [LastChangeEvents; MAX_SERVERS as usize],
}

/// The events in which a server's currentTerm, commitIndex and lastApplied last changed.
#[derive(Clone, Copy, Debug)]
struct LastChangeEvents {
    term: EventId,
    commit: EventId,
    applied: EventId,
}

impl Default for LastChangeEvents {
    fn default() -> LastChangeEvents {
        LastChangeEvents { term: START, commit: START, applied: START }
    }
}

impl MonotonicityChecker {
    pub(super) fn check(&mut self, look: &ServerBeforeAndAfter) -> Option<ViolationDraft> {
        let finding = self.find_decrease(look);

        let (was, is, since) = (&look.before, &look.now, &mut self.since[look.id.slot()]);
        if is.term != was.term {
            since.term = look.event;
        }
        if is.commit != was.commit {
            since.commit = look.event;
        }
        if is.applied != was.applied {
            since.applied = look.event;
        }
        finding
    }

    fn find_decrease(&self, look: &ServerBeforeAndAfter) -> Option<ViolationDraft> {
        let (was, is, id) = (&look.before, &look.now, look.id);
        let since = self.since[id.slot()];
        let on_disk = look.server.disk.durable.hard.term;
        let finding = |what: &str, (was, is): (u64, u64), since, sentence| {
            let finding = ViolationDraft::new([id], sentence).caused_by([since]);
            let finding = finding.value(say!("property-fact-before", what), was);
            Some(finding.value(say!("property-fact-now", what), is))
        };
        let decreased =
            |what: &str, was: u64, is: u64| say!("property-decreased", server = id, what, was, is);

        if look.restarted && is.term < on_disk {
            let sentence = say!("property-restarted-behind", server = id, term = is.term, on_disk);
            return finding("currentTerm", (on_disk.0, is.term.0), since.term, sentence);
        }
        if !look.kept_running() {
            return None;
        }

        if is.term < was.term {
            let sentence = decreased("currentTerm", was.term.0, is.term.0);
            return finding("currentTerm", (was.term.0, is.term.0), since.term, sentence);
        }
        for (what, was, is, since) in [
            ("commitIndex", was.commit, is.commit, since.commit),
            ("lastApplied", was.applied, is.applied, since.applied),
        ] {
            if is < was {
                return finding(what, (was.0, is.0), since, decreased(what, was.0, is.0));
            }
        }
        None
    }
}
