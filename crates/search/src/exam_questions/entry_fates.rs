//! Computes whether each log entry is sure to survive, may be overwritten, or can never be committed.

use super::ServerElectability;
use serde::Serialize;
use wavetank_base::collections::sort_by_key;
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_check::entry_fate::{ElectableLogs, EntryFate};
use wavetank_raft::{Index, ServerSet, Term};
use wavetank_sim::notation::{ClusterStatePattern, ServerShorthand};

/// The maximum number of combinations that are tried for the leaders' omitted terms.
const CHOICES_MAX: usize = 16;

/// A log entry, and whether it can still be committed or overwritten.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct EntryOutlook {
    /// The entry's index.
    pub index: Index,
    /// The entry's term.
    pub term: Term,
    /// The servers that have the entry.
    pub servers: ServerSet,
    /// Whether the entry can still be committed or overwritten.
    pub fate: EntryFate,
}

pub(super) fn list_entries(pattern: &ClusterStatePattern) -> Vec<EntryOutlook> {
    let outlooks = fates_per_term_choice(pattern);
    let fate = |index, term| {
        let fates = outlooks.iter().map(|outlook| outlook.fate(index, term));
        fates.reduce(|one, other| if one == other { one } else { EntryFate::Unknown })
    };

    let mut entries: Vec<EntryOutlook> = Vec::new();
    for server in &pattern.servers {
        for (index, &term) in (1..).map(Index).zip(server.entries.iter().flatten()) {
            let known = entries.iter().position(|entry| (entry.index, entry.term) == (index, term));
            let at = known.unwrap_or_else(|| {
                let fate = fate(index, term).unwrap_or(EntryFate::Unknown);
                entries.push(EntryOutlook { index, term, servers: ServerSet::EMPTY, fate });
                entries.len() - 1
            });
            entries[at].servers.insert(server.server);
        }
    }

    for entry in entries.iter_mut().filter(|entry| entry.servers.len() as usize == pattern.servers.len()) {
        entry.fate = EntryFate::Safe;
    }
    sort_by_key(&mut entries, |entry| (entry.term, entry.index));
    entries
}

/// Returns the entries' outlook for each choice of the omitted terms. Empty if a log is unknown, or if there
/// are too many choices.
fn fates_per_term_choice(pattern: &ClusterStatePattern) -> Vec<ElectableLogs> {
    let (mut patterns, are_all) = pattern.with_leader_terms();
    if patterns.len() > 1 && pattern.objections().is_empty() {
        patterns.retain(|pattern| pattern.objections().is_empty());
    }
    if !are_all || patterns.len() > CHOICES_MAX || pattern.servers.iter().any(|it| it.entries.is_none()) {
        return Vec::new();
    }

    // The lower a follower's term, the more leaders can repair it, so the two extremes bound all other choices.
    let extremes = |pattern: &ClusterStatePattern| {
        let later = |(state, typed): (ServerShorthand, _)| match typed {
            Some(_) => state,
            None => ServerShorthand { term: pattern.highest_term().next(), ..state },
        };
        let typed = pattern.servers.iter().map(|server| server.term);
        let latest: Vec<ServerShorthand> = pattern.filled().into_iter().zip(typed).map(later).collect();
        [ElectableLogs::of(&pattern.filled()), ElectableLogs::of(&latest)]
    };
    patterns.iter().flat_map(extremes).collect()
}

/// Returns a sentence for each range of entries with the same term, servers and fate.
pub(super) fn describe_entries(
    entries: &[EntryOutlook],
    elections: &[ServerElectability],
) -> Vec<LocalizedText> {
    let winners: ServerSet =
        elections.iter().filter(|it| it.can_win == Some(true)).map(|it| it.server).collect();
    let alike = |one: &EntryOutlook, other: &EntryOutlook| {
        (one.term, one.servers, one.fate) == (other.term, other.servers, other.fate)
    };

    let sentence = |first: &EntryOutlook| {
        let last = entries.iter().rfind(|other| alike(first, other)).unwrap_or(first);
        let against = winners.minus(first.servers);
        let with = winners.minus(against);
        let fate = match first.fate {
            EntryFate::Safe => "safe",
            EntryFate::Open if with.is_empty() || against.is_empty() => "later",
            EntryFate::Open => "open",
            EntryFate::Doomed => "doomed",
            _ => "unknown",
        };
        let entries = describe_range(first.index, last.index);
        say!("sheet-entry", entries, term = first.term, servers = first.servers, fate, with, against)
    };

    let firsts =
        entries.iter().enumerate().filter(|(at, one)| !entries[..*at].iter().any(|it| alike(one, it)));
    let sentences: Vec<LocalizedText> = firsts.map(|(_, first)| sentence(first)).collect();
    if sentences.is_empty() { vec![say!("sheet-no-entries")] } else { sentences }
}

/// Formats a range as “entry 3” or “entries 3–5”.
pub(super) fn describe_range(first: Index, last: Index) -> LocalizedText {
    say!("sheet-range", first, last, several = first != last)
}
