//! The prefix tree of the logs that the search over elections considers: the final logs, and the logs with
//! which the leaders of their terms were elected.
//!
//! Any other prefix behaves like the next longer one of these, so a state with a thousand entries is as easy as one with ten.

use wavetank_base::collections::sort_by_key;
use wavetank_raft::Term;

/// A set of the tree's logs, a bit for each.
pub(super) type LogBitSet = u128;

/// Distinct logs, the least up to date first. A log is identified by its index in `logs`.
pub(super) struct LogPrefixTree<'a> {
    pub(super) logs: Vec<&'a [Term]>,
    /// For each log, the logs that it starts with, and those that start with it. Both include itself.
    pub(super) prefixes: Vec<LogBitSet>,
    pub(super) extensions: Vec<LogBitSet>,
}

impl<'a> LogPrefixTree<'a> {
    /// Returns `None` if there are too many logs for a [`LogBitSet`]. The typed logs must satisfy Log Matching.
    pub(super) fn new(typed: impl Iterator<Item = &'a [Term]>) -> Option<LogPrefixTree<'a>> {
        let mut logs: Vec<&[Term]> = vec![&[]];
        for log in typed {
            let ends = (1..=log.len()).filter(|end| log.get(*end) != Some(&log[end - 1]));
            logs.extend(ends.map(|end| &log[..end]));
        }

        // A term's leader was elected with all entries before that term's first, which is where an earlier term ends in that log.
        sort_by_key(&mut logs, |log| (log.last().copied(), log.len()));
        logs.dedup();
        if logs.len() > LogBitSet::BITS as usize {
            return None;
        }

        let related = |is_related: fn(&[Term], &[Term]) -> bool| -> Vec<LogBitSet> {
            let of = |log| set_of((0..logs.len()).filter(|other| is_related(log, logs[*other])));
            logs.iter().copied().map(of).collect()
        };
        let prefixes = related(|log, other| log.starts_with(other));
        let extensions = related(|log, other| other.starts_with(log));
        Some(LogPrefixTree { logs, prefixes, extensions })
    }

    /// Returns the index of a log that is in the tree.
    pub(super) fn index_of(&self, log: &[Term]) -> usize {
        self.logs.iter().position(|known| *known == log).unwrap_or_default()
    }

    /// The logs whose last entry is of this term or an earlier one.
    pub(super) fn logs_up_to_term(&self, term: Term) -> LogBitSet {
        at_most(self.logs.partition_point(|log| log.last().is_none_or(|last| *last <= term)) - 1)
    }

    /// Returns the logs in `set` that are not a prefix of another log in `set`.
    pub(super) fn leaves(&self, set: LogBitSet) -> impl Iterator<Item = usize> {
        members(set).filter(move |log| self.extensions[*log] & set == only(*log))
    }

    /// Returns the logs that a follower with a log in `own` may have after it receives a prefix of the
    /// leader's log. It never drops entries that match (Figure 2, AppendEntries, rule 3).
    pub(super) fn logs_after_replication(&self, own: LogBitSet, leaders: usize) -> LogBitSet {
        own | set_of(members(self.prefixes[leaders]).filter(|sent| own & !self.extensions[*sent] != 0))
    }
}

pub(super) fn only(log: usize) -> LogBitSet {
    1 << log
}

/// The logs that are no more up to date than this one (§5.4.1).
pub(super) fn at_most(log: usize) -> LogBitSet {
    LogBitSet::MAX >> (LogBitSet::BITS as usize - 1 - log)
}

pub(super) fn members(set: LogBitSet) -> impl Iterator<Item = usize> {
    let rests = std::iter::successors(Some(set), |rest| Some(rest & rest.wrapping_sub(1)));
    rests.take_while(|rest| *rest != 0).map(|rest| rest.trailing_zeros() as usize)
}

fn set_of(logs: impl Iterator<Item = usize>) -> LogBitSet {
    logs.map(only).fold(0, |set, log| set | log)
}
