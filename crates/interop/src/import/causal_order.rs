//! Merges the facts of several files into one causal order.
//!
//! Each file keeps its own order. Across files, an effect follows its cause: a vote follows the candidacy,
//! and a follower's entry the leader's. Clocks that contradict this are put forward as little as possible.
//! Facts without timestamps come as early as their causes allow, in the order of terms. If several servers
//! have written one file, its lines keep their order.

use super::cluster_log::{
    ClockCorrection, ImportedFile, ImportedMessage, ImportedRole, IndexAndTerm, LogFact, LogFactKind,
    ServerIndex,
};
use super::leaders_by_term::LeadersByTerm;
use super::parsed_file_contents::LogFactSequence;
use std::collections::{BTreeMap, HashMap};
use wavetank_base::collections;

/// The index of a fact's sequence, and the fact's index within it.
type FactPosition = (usize, usize);

/// Clock skew below this many microseconds is not corrected, since writing a log line may take that long.
const NOISE_US: i64 = 100_000;

/// An event that facts in other files may depend on.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
enum CausalDependencyKey<'a> {
    /// A server became a candidate in a term.
    BecameCandidate(ServerIndex, u64),
    /// A server voted in a term.
    Voted(ServerIndex, u64),
    /// A term had a leader.
    LeaderElected(u64),
    /// A leader appended an entry of its term.
    Appended(IndexAndTerm),
    /// A leader committed up to this index.
    Committed(u64),
    /// A message was sent.
    Sent(&'a ImportedMessage),
    /// The event of a server with this number, counted from 1.
    Happened(ServerIndex, u64),
    /// A server reached a term, according to a fact with a timestamp.
    ReachedTerm(ServerIndex, u64),
}

/// Returns all facts in causal order, and the clock corrections that this required.
pub(super) fn order_causally(
    mut strands: Vec<LogFactSequence>,
    files: &[ImportedFile],
) -> (Vec<LogFact>, Vec<ClockCorrection>) {
    if let [alone] = &mut strands[..] {
        // A single sequence is already ordered. Move it, since a copy might not fit into memory.
        return (std::mem::take(&mut alone.facts), Vec::new());
    }

    let shifts = clock_offsets(&strands, files);
    let mut clocks: Vec<ClockCorrection> = Vec::new();
    for (strand, by_us) in strands.iter_mut().zip(shifts) {
        if by_us == 0 {
            continue;
        }
        for at_us in strand.facts.iter_mut().filter_map(|fact| fact.at_us.as_mut()) {
            *at_us = at_us.saturating_add(by_us);
        }
        clocks.extend(strand.owner.map(|server| ClockCorrection { server, by_us }));
    }

    let places = merge_order(&strands, files);
    let mut rest: Vec<_> = strands.into_iter().map(|strand| strand.facts.into_iter()).collect();
    (places.into_iter().filter_map(|strand| rest[strand].next()).collect(), clocks)
}

/// An index from each causal event to the first fact that reports it.
struct CausalDependencyIndex<'a> {
    sequences: &'a [LogFactSequence],
    leaders: LeadersByTerm,
    first: HashMap<CausalDependencyKey<'a>, FactPosition>,
    /// Votes without a timestamp, by candidate and term. They must precede that candidate's victory.
    votes: HashMap<(ServerIndex, u64), Vec<FactPosition>>,
}

impl<'a> CausalDependencyIndex<'a> {
    fn of(strands: &'a [LogFactSequence], files: &[ImportedFile]) -> CausalDependencyIndex<'a> {
        let leaders = LeadersByTerm::from_facts(strands.iter().flat_map(|strand| &strand.facts), files);
        let mut causes = CausalDependencyIndex {
            sequences: strands,
            leaders,
            first: HashMap::new(),
            votes: HashMap::new(),
        };
        for (number, strand) in strands.iter().enumerate() {
            let mut term = 0;
            for (at, fact) in strand.facts.iter().enumerate() {
                term = term.max(fact.what.proven_term().unwrap_or(0));
                causes.note(fact, term, strand.owner, (number, at));
            }
        }
        causes
    }

    fn note(&mut self, fact: &'a LogFact, now: u64, owner: Option<ServerIndex>, place: FactPosition) {
        let server = fact.server;
        let mut first = |cause| {
            self.first.entry(cause).or_insert(place);
        };
        let own = owner.is_none_or(|owner| owner == server);
        if let (Some(term), Some(_), true) = (fact.what.proven_term(), fact.at_us, own) {
            first(CausalDependencyKey::ReachedTerm(server, term));
        }

        match &fact.what {
            LogFactKind::Role { role: ImportedRole::Candidate, term } => {
                first(CausalDependencyKey::BecameCandidate(server, *term))
            }
            LogFactKind::Role { role: ImportedRole::Leader, term } => {
                first(CausalDependencyKey::LeaderElected(*term))
            }
            LogFactKind::Vote { term, candidate, .. } if own => {
                if *candidate == server {
                    first(CausalDependencyKey::BecameCandidate(server, *term));
                }
                first(CausalDependencyKey::Voted(server, *term));
                if fact.at_us.is_none() && *candidate != server {
                    self.votes.entry((*candidate, *term)).or_default().push(place);
                }
            }
            LogFactKind::Entry { last, .. } if self.leaders.leads(server, last.term) => {
                first(CausalDependencyKey::Appended(*last))
            }
            LogFactKind::Commit { index } if self.leaders.leads(server, now) => {
                first(CausalDependencyKey::Committed(*index))
            }
            LogFactKind::Sent { message } => first(CausalDependencyKey::Sent(message)),
            LogFactKind::Event { clock, .. } => {
                let count = clock.iter().find(|(other, _)| *other == server).map_or(0, |(_, count)| *count);
                first(CausalDependencyKey::Happened(server, count));
            }
            _ => {}
        }
    }

    /// Calls `see` for each fact in another sequence that must precede the given fact.
    fn for_each_cause(&self, (strand, at): FactPosition, see: &mut dyn FnMut(FactPosition)) {
        let Some(fact) = self.sequences[strand].facts.get(at) else { return };
        let own = self.sequences[strand].owner.is_none_or(|owner| owner == fact.server);
        let server = fact.server;
        let mut see = |place: FactPosition| {
            if place.0 != strand {
                see(place)
            }
        };
        let mut need = |cause| self.first.get(&cause).copied().into_iter().for_each(&mut see);
        if let (Some(term), None) = (fact.what.proven_term(), fact.at_us) {
            need(CausalDependencyKey::ReachedTerm(server, term));
        }

        match &fact.what {
            LogFactKind::Vote { term, .. } if !own => need(CausalDependencyKey::Voted(server, *term)),
            LogFactKind::Vote { term, candidate, .. } => {
                need(CausalDependencyKey::BecameCandidate(*candidate, *term))
            }
            LogFactKind::Follows { term, .. } => need(CausalDependencyKey::LeaderElected(*term)),
            LogFactKind::Entry { last, .. } if self.leaders.leads(server, last.term) => {
                need(CausalDependencyKey::LeaderElected(last.term))
            }
            LogFactKind::Entry { last, .. } => need(CausalDependencyKey::Appended(*last)),
            LogFactKind::Commit { index } => need(CausalDependencyKey::Committed(*index)),
            LogFactKind::Received { message } => need(CausalDependencyKey::Sent(message)),
            LogFactKind::Event { clock, .. } => {
                let others = clock.iter().filter(|(other, _)| *other != server);
                others.for_each(|(other, count)| need(CausalDependencyKey::Happened(*other, *count)));
            }
            LogFactKind::Role { role: ImportedRole::Leader, term } if fact.at_us.is_none() => {
                self.votes.get(&(server, *term)).into_iter().flatten().copied().for_each(&mut see);
            }
            _ => {}
        }
    }
}

/// Returns the microseconds to add to each sequence's clock so that no effect precedes its cause. Returns
/// zeros if that is impossible.
fn clock_offsets(strands: &[LogFactSequence], files: &[ImportedFile]) -> Vec<i64> {
    let causes = CausalDependencyIndex::of(strands, files);
    let time = |(strand, at): FactPosition| strands[strand].facts[at].at_us;

    // For each pair of sequences, the longest time by which a cause appears to follow its effect.
    let mut late: BTreeMap<(usize, usize), i64> = BTreeMap::new();
    for (number, strand) in strands.iter().enumerate() {
        for (at, fact) in strand.facts.iter().enumerate().filter(|(_, fact)| fact.at_us.is_some()) {
            let effect_us = fact.at_us.unwrap_or(0);
            causes.for_each_cause((number, at), &mut |cause| {
                if let Some(cause_us) = time(cause) {
                    let by_us = cause_us.saturating_sub(effect_us);
                    late.entry((cause.0, number))
                        .and_modify(|most| *most = by_us.max(*most))
                        .or_insert(by_us);
                }
            });
        }
    }

    let mut shifts = vec![0_i64; strands.len()];
    for _ in 0..=strands.len() {
        let mut settled = true;
        for ((cause, effect), by_us) in &late {
            let least = shifts[*cause].saturating_add(*by_us);
            // Ignore small differences, so that they can't accumulate.
            if least > shifts[*effect].saturating_add(NOISE_US) {
                (shifts[*effect], settled) = (least, false);
            }
        }
        if settled {
            return shifts;
        }
    }
    vec![0; strands.len()]
}

/// Returns the merged order, as the index of the sequence that supplies each successive fact.
fn merge_order(strands: &[LogFactSequence], files: &[ImportedFile]) -> Vec<usize> {
    let causes = CausalDependencyIndex::of(strands, files);
    let mut next = vec![0; strands.len()];
    let unmet = |place: FactPosition, next: &[usize]| {
        let mut found = None;
        causes.for_each_cause(place, &mut |cause| {
            if next[cause.0] <= cause.1 {
                found = Some(cause);
            }
        });
        found
    };

    let mut heads: Vec<CausalMergeSortKey> =
        strands.iter().map(|strand| CausalMergeSortKey::default().after(strand.facts.first())).collect();
    for (strand, head) in heads.iter_mut().enumerate() {
        head.waits = unmet((strand, 0), &next);
    }

    let ordered = find_ordered_files(strands);
    let mut order = Vec::with_capacity(strands.iter().map(|strand| strand.facts.len()).sum());
    loop {
        for (strand, head) in heads.iter_mut().enumerate() {
            while head.waits.is_some_and(|(other, at)| next[other] > at) {
                head.waits = unmet((strand, next[strand]), &next);
            }
        }

        let left = || (0..strands.len()).filter(|strand| next[*strand] < strands[*strand].facts.len());
        let ready = || left().filter(|strand| heads[*strand].waits.is_none());
        // Facts of one record stay together.
        let within = order.last().copied().filter(|last: &usize| {
            heads[*last].waits.is_none() && same_record(&strands[*last].facts[next[*last] - 1..])
        });
        // If every sequence waits for another, the files contradict each other. Then timestamps or terms
        // decide.
        let Some(strand) = within
            .or_else(|| next_sequence(&heads, &ordered, ready()))
            .or_else(|| next_sequence(&heads, &ordered, left()))
        else {
            return order;
        };

        order.push(strand);
        next[strand] += 1;
        heads[strand] = heads[strand].after(strands[strand].facts.get(next[strand]));
        heads[strand].waits = unmet((strand, next[strand]), &next);
    }
}

/// Returns the files whose lines are in the order in which they were logged. Concatenated logs are not: there each
/// server's lines follow the last one's, and the terms begin again.
fn find_ordered_files(strands: &[LogFactSequence]) -> Vec<u32> {
    let mut spans = Vec::from_iter(strands.iter().filter_map(|strand| FileSpan::of(&strand.facts)));
    collections::sort_by_key(&mut spans, |span| (span.file, span.first_line));
    let is_ordered = |spans: &&[FileSpan]| {
        let alternate = spans.windows(2).any(|pair| pair[1].first_line < pair[0].last_line);
        let terms = spans.iter().filter_map(|span| span.terms).flatten();
        // A file may have its newest line first.
        spans.iter().all(|span| span.first_line <= span.last_line) && (alternate || terms.is_sorted())
    };
    spans
        .chunk_by(|one, other| one.file == other.file)
        .filter(is_ordered)
        .map(|spans| spans[0].file)
        .collect()
}

/// The part of a file that a sequence covers.
struct FileSpan {
    file: u32,
    first_line: u64,
    last_line: u64,
    /// The lowest and the highest term.
    terms: Option<[u64; 2]>,
}

impl FileSpan {
    fn of(facts: &[LogFact]) -> Option<FileSpan> {
        let (first, last) =
            facts.first().zip(facts.last()).filter(|(first, last)| first.file == last.file)?;
        let terms = facts.iter().filter_map(|fact| fact.what.proven_term()).filter(|term| *term > 0);
        let terms = terms.clone().min().zip(terms.max()).map(Into::into);
        Some(FileSpan { file: first.file, first_line: first.at, last_line: last.at, terms })
    }
}

/// Whether the first two of these facts come from the same record of a file.
fn same_record(facts: &[LogFact]) -> bool {
    matches!(facts, [one, next, ..] if (one.file, one.at) == (next.file, next.at))
}

/// Picks the sequence with the earliest timestamp. One without timestamps goes first, unless it is in a later
/// term.
fn next_sequence(
    heads: &[CausalMergeSortKey],
    ordered_files: &[u32],
    strands: impl Iterator<Item = usize> + Clone,
) -> Option<usize> {
    let timed = strands
        .clone()
        .filter(|strand| heads[*strand].at_us.is_some())
        .min_by_key(|strand| heads[*strand].at_us);
    let untimed = strands.filter(|strand| heads[*strand].at_us.is_none());
    let others = untimed.clone().min_by_key(|strand| heads[*strand].rank).map(|lowest| {
        let file = heads[lowest].line.map(|(file, _)| file).filter(|file| ordered_files.contains(file));
        let rivals = untimed.filter(|strand| heads[*strand].line.is_some_and(|(own, _)| Some(own) == file));
        rivals.min_by_key(|strand| heads[*strand].line).unwrap_or(lowest)
    });
    match (timed, others) {
        (Some(timed), Some(other)) if heads[other].rank > heads[timed].rank => Some(timed),
        (timed, other) => other.or(timed),
    }
}

/// The sort keys of a sequence's next fact during the merge.
#[derive(Clone, Copy, Default)]
struct CausalMergeSortKey {
    /// The latest timestamp up to and including this fact.
    at_us: Option<i64>,
    /// The term or, for an event with a vector clock, the sum of its counters.
    rank: u64,
    /// The fact's file and its place there, unless a vector clock orders it.
    line: Option<(u32, u64)>,
    /// A cause of this fact that is not merged yet.
    waits: Option<FactPosition>,
}

impl CausalMergeSortKey {
    fn after(self, fact: Option<&LogFact>) -> CausalMergeSortKey {
        let Some(fact) = fact else { return self };
        let rank = match &fact.what {
            LogFactKind::Event { clock, .. } => {
                clock.iter().fold(0, |sum: u64, (_, count)| sum.saturating_add(*count))
            }
            what => what.proven_term().unwrap_or(0),
        };
        let line = (!matches!(fact.what, LogFactKind::Event { .. })).then_some((fact.file, fact.at));
        CausalMergeSortKey { at_us: fact.at_us.max(self.at_us), rank: rank.max(self.rank), line, waits: None }
    }
}
