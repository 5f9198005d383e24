//! Breadth-first search: exact within its bounds, and the first run found is a shortest one.
//!
//! All states at one depth are expanded before any deeper state. Workers take chunks of the frontier and
//! compute their successors. Then each worker inserts the new states into its own shards of the visited set.
//! The order of the states does not depend on the number of workers, so neither does the run that is found.

use super::bound_kinds::BoundSet;
use super::compact_step::CompactSearchStep;
use super::model::{ModelState, SearchBounds};
use super::state_space::{SharedInternPools, StateSpace, StateSpaceConfig};
use super::step::{SearchStep, SearchStepGranularity};
use super::visited_states::{SHARDS, VisitedShard, VisitedStateAddress, shard_of};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use wavetank_check::Property;
use wavetank_check::goal::Goal;
use wavetank_raft::Rules;

const DEFAULT_STEPS_MAX: u32 = 1000;
const DEFAULT_BYTES_MAX: u64 = 2 * 1024 * 1024 * 1024;

/// The settings of a search: its start state, goal, rules and limits.
#[derive(Clone, Debug)]
pub struct SearchConfig {
    /// The start state.
    pub from: ModelState,
    /// The condition to reach.
    pub goal: Goal,
    /// The rules in force.
    pub rules: Rules,
    /// Whether a step is a whole RPC or a single message.
    pub grain: SearchStepGranularity,
    /// The limits on terms, logs, restarts and messages.
    pub bounds: SearchBounds,
    /// The maximum number of steps in a run.
    pub steps_max: u32,
    /// The maximum number of distinct states to store.
    pub states_max: u64,
    /// The memory limit, in bytes.
    pub bytes_max: u64,
    /// The number of worker threads. A browser always uses one.
    pub threads: usize,
    /// Set this flag to cancel the search, even in the middle of a depth.
    pub stop: Arc<AtomicBool>,
    /// Whether states that differ only in server ids may count as one. This is applied only where it is
    /// sound: if neither the goal nor a log names particular servers.
    pub symmetry: bool,
}

impl SearchConfig {
    /// Returns a search from a new cluster, with the default bounds of `granularity`.
    #[must_use]
    pub fn new(servers: u8, granularity: SearchStepGranularity, goal: Goal) -> SearchConfig {
        SearchConfig {
            from: ModelState::new(servers),
            goal,
            rules: Rules::ALL_ON,
            grain: granularity,
            bounds: SearchBounds::of(granularity),
            steps_max: DEFAULT_STEPS_MAX,
            states_max: u64::MAX,
            bytes_max: DEFAULT_BYTES_MAX,
            threads: threads(),
            stop: Arc::default(),
            symmetry: true,
        }
    }

    fn is_cancelled(&self) -> bool {
        self.stop.load(Ordering::Relaxed)
    }

    fn space_config(&self) -> StateSpaceConfig {
        StateSpaceConfig {
            servers: self.from.servers.len(),
            rules: self.rules,
            bounds: self.bounds,
            granularity: self.grain,
            symmetric: self.symmetry && !self.goal.names_servers() && self.from.is_symmetric(),
            forgets_old_terms: !self.goal.names_old_terms(),
            reports_violations: false,
        }
    }
}

/// WebAssembly has no threads here, and this constant lets the compiler drop the code for them.
const IS_SINGLE_THREADED: bool = cfg!(target_family = "wasm");

/// Returns the number of threads that can run in parallel.
#[must_use]
pub fn threads() -> usize {
    if IS_SINGLE_THREADED { 1 } else { std::thread::available_parallelism().map_or(1, usize::from) }
}

/// The result of a search.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SearchResult {
    /// A shortest run to the goal, if one was found.
    pub run: Option<Vec<SearchStep>>,
    /// Why the search stopped.
    pub ended: SearchStopReason,
    /// The statistics at the end of the search.
    pub progress: SearchProgress,
    /// The bounds that excluded some step. Raising them may make more states reachable.
    pub met: BoundSet,
}

/// Why a search ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SearchStopReason {
    /// The goal was found.
    Found,
    /// All states within the bounds were visited, and the goal holds in none.
    Exhausted,
    /// The limit of steps was reached: the goal needs a longer run, or is unreachable.
    Steps,
    /// The limit of states was reached.
    States,
    /// The memory limit was reached.
    Memory,
    /// The caller cancelled the search.
    Cancelled,
}

/// The statistics of a search so far.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct SearchProgress {
    /// How many distinct states were seen.
    pub states: u64,
    /// How many transitions were computed.
    pub steps: u64,
    /// The length up to which all runs have been explored.
    pub depth: u32,
    /// The number of states at the current depth.
    pub frontier: u64,
    /// How much memory the states take, in bytes.
    pub bytes: u64,
}

/// The number of frontier states that a worker takes at a time.
const CHUNK_STATES: usize = 512;
/// The number of chunks that are expanded before their successors are inserted into the visited set.
const CHUNKS_PER_ROUND: usize = 64;
/// The number of new successors per state that the memory estimate assumes.
const NEW_SUCCESSORS_MAX: usize = 6;
/// The parent of the start state.
const NO_PARENT: VisitedStateAddress = VisitedStateAddress { shard: 0, at: u32::MAX };

/// The unvisited successors of one chunk of the frontier.
#[derive(Debug, Default)]
struct SuccessorBatch {
    /// For each shard, the successors' rows, concatenated.
    rows: [Vec<u32>; SHARDS],
    /// For each shard, the hash, the parent and the length of each row.
    headers: [Vec<(u64, VisitedStateAddress, u32)>; SHARDS],
    steps: u64,
    /// The parent and the row of the first successor in which the goal holds.
    goal: Option<(VisitedStateAddress, Vec<u32>)>,
    /// For [`first_violations`]: the parent and the row of the first successor that violates each property.
    violations: Vec<(Property, VisitedStateAddress, Vec<u32>)>,
}

/// Searches for a shortest run to a state in which the goal holds. `watch` periodically receives the
/// progress, and returns whether to continue.
pub fn search(search: &SearchConfig, mut watch: impl FnMut(&SearchProgress) -> bool) -> SearchResult {
    let frame = search.space_config();
    let pools = SharedInternPools::default();
    let workers = (0..search.threads.max(1)).map(|_| StateSpace::new(&pools, frame)).collect();
    RunningSearch::new(search, workers).run(&pools, &mut watch)
}

/// Searches for a shortest violation of each of these properties of Figure 3, and ignores the goal of
/// `search`.
///
/// Returns the runs found within the bounds, and a result that says [`SearchStopReason::Found`] if there is one for
/// every property. A run continues after a violation, since it may violate other properties later.
pub fn first_violations(
    search: &SearchConfig,
    properties: &[Property],
    mut watch: impl FnMut(&SearchProgress) -> bool,
) -> (Vec<(Property, Vec<SearchStep>)>, SearchResult) {
    let frame = StateSpaceConfig { reports_violations: true, ..search.space_config() };
    let pools = SharedInternPools::default();
    let workers = (0..search.threads.max(1)).map(|_| StateSpace::new(&pools, frame)).collect();
    let mut running = RunningSearch { wanted: properties, ..RunningSearch::new(search, workers) };
    let found = running.run(&pools, &mut watch);
    (running.violations, found)
}

/// Returns the state after each step of `run`. Stops at the first step that is not possible.
#[must_use]
pub fn states(search: &SearchConfig, run: &[SearchStep]) -> Vec<ModelState> {
    let pools = SharedInternPools::default();
    let mut space = StateSpace::new(&pools, search.space_config());
    let mut row = space.encode(&search.from);

    let mut moves = Vec::new();
    let mut after = Vec::new();
    let mut states = Vec::new();
    for search_step in run {
        space.list_enabled_steps(&row, &mut moves);
        let Some(step) = moves.iter().copied().find(|&step| space.decode_step(&row, step) == *search_step)
        else {
            break;
        };
        if !space.apply_step(&row, step, &mut after) {
            break;
        }
        std::mem::swap(&mut row, &mut after);
        states.push(space.decode(&row));
    }
    states
}

/// The workers and the visited states of a search in progress.
struct RunningSearch<'a> {
    search: &'a SearchConfig,
    workers: Vec<StateSpace<'a>>,
    shards: [VisitedShard; SHARDS],
    progress: SearchProgress,
    /// For [`first_violations`]: the properties to violate, and the runs found so far.
    wanted: &'a [Property],
    violations: Vec<(Property, Vec<SearchStep>)>,
}

impl<'a> RunningSearch<'a> {
    fn new(search: &'a SearchConfig, workers: Vec<StateSpace<'a>>) -> RunningSearch<'a> {
        RunningSearch {
            search,
            workers,
            shards: Default::default(),
            progress: SearchProgress::default(),
            wanted: &[],
            violations: Vec::new(),
        }
    }

    fn run(
        &mut self,
        pools: &SharedInternPools,
        watch: &mut impl FnMut(&SearchProgress) -> bool,
    ) -> SearchResult {
        let space = &mut self.workers[0];
        let mut start = space.encode(&self.search.from);
        space.update_goal_memory(&mut start, &self.search.goal);
        if space.goal_holds(&start, &self.search.goal) {
            return self.finish(SearchStopReason::Found, Some(Vec::new()));
        }

        space.take_violations(&mut start);
        space.canonicalize(&mut start);
        let hash = space.hash_row(&start);
        let shard = shard_of(hash);
        let first = self.shards[shard].add(hash, &start, NO_PARENT);
        let mut frontier: Vec<VisitedStateAddress> =
            first.map(|at| VisitedStateAddress { shard: shard as u8, at }).into_iter().collect();
        self.progress.states = 1;

        for depth in 0..self.search.steps_max {
            self.progress.depth = depth;
            let ends: Vec<Option<u32>> = self.shards.iter().map(VisitedShard::last_offset).collect();
            for round in frontier.chunks(CHUNK_STATES * CHUNKS_PER_ROUND) {
                self.progress.frontier = frontier.len() as u64;
                if let Some(ended) = self.check_limits(pools, round.len(), watch) {
                    return self.finish(ended, None);
                }

                let batches = self.expand(round);
                if let Some((from, row)) = batches.iter().find_map(|batch| batch.goal.clone()) {
                    self.progress.depth = depth + 1;
                    let run = self.reconstruct_run(from, &row);
                    return self.finish(SearchStopReason::Found, Some(run));
                }
                if self.search.is_cancelled() {
                    return self.finish(SearchStopReason::Cancelled, None);
                }

                self.record_violations(&batches);
                if !self.wanted.is_empty() && self.violations.len() == self.wanted.len() {
                    self.progress.depth = depth + 1;
                    return self.finish(SearchStopReason::Found, None);
                }
                self.insert_successors(&batches);
            }

            frontier = self.newer_than(&ends);
            if frontier.is_empty() {
                return self.finish(SearchStopReason::Exhausted, None);
            }
        }

        self.progress.depth = self.search.steps_max;
        self.finish(SearchStopReason::Steps, None)
    }

    /// Stores the run to each wanted property that these successors violate for the first time.
    fn record_violations(&mut self, batches: &[SuccessorBatch]) {
        for (property, from, row) in batches.iter().flat_map(|batch| &batch.violations) {
            let is_new = self.violations.iter().all(|(known, _)| known != property);
            if is_new && self.wanted.contains(property) {
                let run = self.reconstruct_run(*from, row);
                self.violations.push((*property, run));
            }
        }
    }

    fn finish(&self, ended: SearchStopReason, run: Option<Vec<SearchStep>>) -> SearchResult {
        let mut met = BoundSet::default();
        self.workers.iter().for_each(|worker| met.extend(worker.bounds_reached));
        SearchResult { run, ended, progress: self.progress, met }
    }

    /// Reports progress, and returns a reason to stop if the search must not expand `more` further states.
    fn check_limits(
        &mut self,
        pools: &SharedInternPools,
        more: usize,
        watch: &mut impl FnMut(&SearchProgress) -> bool,
    ) -> Option<SearchStopReason> {
        // Estimate the memory after this round. Only a few successors of each state are new.
        let row_words = self.search.from.servers.len() + 1 + usize::from(self.search.bounds.messages_max);
        let successors = more * NEW_SUCCESSORS_MAX;
        let cache_bytes =
            pools.estimated_bytes() + self.workers.iter().map(StateSpace::estimated_bytes).sum::<u64>();
        // The successors are buffered in vectors first, whose capacity may be twice their length.
        let successor_bytes = row_words * size_of::<u32>() + size_of::<(u64, VisitedStateAddress, u32)>();
        let buffer_bytes = (2 * successors * successor_bytes) as u64;
        let needed_bytes = cache_bytes + buffer_bytes + self.visited_bytes(successors, row_words);
        self.progress.bytes = cache_bytes + self.visited_bytes(0, row_words);

        if !watch(&self.progress) || self.search.is_cancelled() {
            return Some(SearchStopReason::Cancelled);
        }
        if self.progress.states >= self.search.states_max {
            return Some(SearchStopReason::States);
        }
        (needed_bytes > self.search.bytes_max).then_some(SearchStopReason::Memory)
    }

    /// Estimates the size of the visited set after `more` states are added.
    fn visited_bytes(&self, more: usize, row_words: usize) -> u64 {
        self.shards.iter().map(|shard| shard.estimated_bytes(more / SHARDS, row_words)).sum()
    }

    /// Returns the unvisited successors of `states`, in the order of the chunks. The result is incomplete if
    /// the search is cancelled meanwhile.
    fn expand(&mut self, states: &[VisitedStateAddress]) -> Vec<SuccessorBatch> {
        let chunks: Vec<&[VisitedStateAddress]> = states.chunks(CHUNK_STATES).collect();
        let config = self.search;
        let shards = &self.shards;
        let next = AtomicUsize::new(0);
        // Each worker takes the next free chunk until none is left.
        let work = |space: &mut StateSpace| {
            let mut expanded = Vec::new();
            while !config.is_cancelled() {
                let chunk = next.fetch_add(1, Ordering::Relaxed);
                let Some(states) = chunks.get(chunk) else { break };
                expanded.push((chunk, expand_chunk(space, shards, states, &config.goal)));
            }
            expanded
        };
        if IS_SINGLE_THREADED || self.workers.len() == 1 {
            return work(&mut self.workers[0]).into_iter().map(|(_, batch)| batch).collect();
        }

        let mut batches: Vec<(usize, SuccessorBatch)> = std::thread::scope(|scope| {
            let work = &work;
            let workers: Vec<_> =
                self.workers.iter_mut().map(|space| scope.spawn(move || work(space))).collect();
            workers.into_iter().flat_map(join_thread).collect()
        });

        wavetank_base::collections::sort_by_key(&mut batches, |(chunk, _)| *chunk);
        batches.into_iter().map(|(_, batch)| batch).collect()
    }

    /// Inserts successors into the visited set. Each thread fills its own shards.
    fn insert_successors(&mut self, batches: &[SuccessorBatch]) {
        self.progress.steps += batches.iter().map(|batch| batch.steps).sum::<u64>();
        let threads = self.workers.len();
        if IS_SINGLE_THREADED || threads == 1 {
            let new =
                self.shards.iter_mut().enumerate().map(|(number, shard)| fill_shard(number, shard, batches));
            self.progress.states += new.sum::<u64>();
            return;
        }

        let mut numbered: Vec<(usize, &mut VisitedShard)> = self.shards.iter_mut().enumerate().collect();
        let share = SHARDS.div_ceil(threads);
        self.progress.states += std::thread::scope(|scope| {
            let workers: Vec<_> = numbered
                .chunks_mut(share)
                .map(|shards| {
                    scope.spawn(move || {
                        shards
                            .iter_mut()
                            .map(|(number, shard)| fill_shard(*number, shard, batches))
                            .sum::<u64>()
                    })
                })
                .collect();
            workers.into_iter().map(join_thread).sum::<u64>()
        });
    }

    /// Returns the states that were added after `ends`, which holds an earlier last offset of each shard.
    fn newer_than(&self, ends: &[Option<u32>]) -> Vec<VisitedStateAddress> {
        let mut newer = Vec::new();
        for (number, (shard, end)) in self.shards.iter().zip(ends).enumerate() {
            let mut next = match end {
                Some(at) => shard.next_offset(*at),
                None => shard.first_offset(),
            };
            while let Some(at) = next {
                newer.push(VisitedStateAddress { shard: number as u8, at });
                next = shard.next_offset(at);
            }
        }
        newer
    }

    /// Returns the steps from the start to the state `last`, whose parent is `from`. Stored states may have
    /// permuted server ids, but the steps use the ids of the start state throughout.
    fn reconstruct_run(&mut self, from: VisitedStateAddress, last: &[u32]) -> Vec<SearchStep> {
        // Follow the parents back to the start.
        let mut path = vec![last.to_vec()];
        let mut place = from;
        while place != NO_PARENT {
            let shard = &self.shards[usize::from(place.shard)];
            path.push(shard.row(place.at).to_vec());
            place = shard.parent(place.at);
        }
        path.reverse();

        // Walk forward again, and find the step that leads to each stored state.
        let space = &mut self.workers[0];
        let goal = &self.search.goal;
        let mut row = space.encode(&self.search.from);
        space.update_goal_memory(&mut row, goal);
        let mut moves = Vec::new();
        let mut after = Vec::new();
        let mut run = Vec::new();
        for next in &path[1..] {
            space.cache_parts(next);
            space.list_enabled_steps(&row, &mut moves);
            let step = moves.iter().copied().find(|&step| {
                let possible = space.apply_step(&row, step, &mut after);
                space.update_goal_memory(&mut after, goal);
                space.take_violations(&mut after);
                let mut canonical = after.clone();
                space.canonicalize(&mut canonical);
                possible && canonical == *next
            });
            let Some(step) = step else { break };

            run.push(space.decode_step(&row, step));
            space.apply_step(&row, step, &mut after);
            space.update_goal_memory(&mut after, goal);
            space.take_violations(&mut after);
            std::mem::swap(&mut row, &mut after);
        }

        assert_eq!(run.len() + 1, path.len(), "what was reached can be reached again");
        run
    }
}

/// Inserts the successors that belong to the shard with this number, and returns how many were new.
fn fill_shard(number: usize, shard: &mut VisitedShard, batches: &[SuccessorBatch]) -> u64 {
    let mut new = 0;
    for batch in batches {
        let mut rows = batch.rows[number].as_slice();
        for &(hash, parent, length) in &batch.headers[number] {
            let (row, rest) = rows.split_at(length as usize);
            rows = rest;
            new += u64::from(shard.add(hash, row, parent).is_some());
        }
    }
    new
}

/// Joins a worker thread, and propagates its panic.
fn join_thread<T>(thread: std::thread::ScopedJoinHandle<'_, T>) -> T {
    thread.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic))
}

/// Computes the successors of `states` that are not in `shards`, and checks the goal in each.
fn expand_chunk(
    space: &mut StateSpace,
    shards: &[VisitedShard; SHARDS],
    states: &[VisitedStateAddress],
    goal: &Goal,
) -> SuccessorBatch {
    let mut batch = SuccessorBatch::default();
    // These buffers are reused for each state.
    let mut row: Vec<u32> = Vec::new();
    let mut moves: Vec<CompactSearchStep> = Vec::new();
    let mut after: Vec<u32> = Vec::new();
    // The successors of one state: their hashes and lengths, and their rows, concatenated.
    let mut hashes: Vec<(u64, usize)> = Vec::new();
    let mut rows: Vec<u32> = Vec::new();
    let mut candidates: Vec<Option<(&VisitedShard, u32)>> = Vec::new();
    let mut known: Vec<Option<&[u32]>> = Vec::new();

    for &place in states {
        row.clear();
        row.extend_from_slice(shards[usize::from(place.shard)].row(place.at));
        space.cache_parts(&row);
        space.list_enabled_steps(&row, &mut moves);

        hashes.clear();
        rows.clear();
        for &step in &moves {
            if !space.apply_step(&row, step, &mut after) {
                continue;
            }
            batch.steps += 1;
            space.update_goal_memory(&mut after, goal);
            let violated = space.take_violations(&mut after);
            // Many steps change nothing, such as a heartbeat to a follower that is up to date.
            if violated.is_empty() && after.iter().eq(&row) {
                continue;
            }

            space.canonicalize(&mut after);
            for property in violated {
                if batch.violations.iter().all(|(known, ..)| *known != property) {
                    batch.violations.push((property, place, after.clone()));
                }
            }
            hashes.push((space.hash_row(&after), after.len()));
            rows.extend_from_slice(&after);
        }

        // The tables and rows exceed the CPU's caches. Looking up all successors together lets the cache
        // misses overlap.
        candidates.clear();
        candidates.extend(hashes.iter().map(|&(hash, _)| {
            let shard = &shards[shard_of(hash)];
            Some((shard, shard.find_by_hash(hash)?))
        }));
        known.clear();
        known.extend(candidates.iter().map(|candidate| candidate.map(|(shard, at)| shard.row(at))));

        let mut rest = rows.as_slice();
        for (&(hash, length), known) in hashes.iter().zip(&known) {
            let (after, later) = rest.split_at(length);
            rest = later;
            let shard = shard_of(hash);
            if known.is_some_and(|known| known == after || shards[shard].contains(hash, after)) {
                continue;
            }

            if batch.goal.is_none() && space.goal_holds(after, goal) {
                batch.goal = Some((place, after.to_vec()));
            }
            batch.headers[shard].push((hash, place, length as u32));
            batch.rows[shard].extend_from_slice(after);
        }
    }
    batch
}
