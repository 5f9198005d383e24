//! Compares two runs: the first event that differs, and the differences between their final states.
//!
//! Both runs are replayed in lockstep until their digests differ. Branches of one timeline start from a
//! checkpoint before their fork. The work is done in slices to keep the page responsive
//! ([`RunComparer::advance`]), for at most [`COMPARED_MAX`] events of each run.

use super::branch::{Branch, BranchId};
use super::checkpoints::Checkpoint;
use super::{Recording, RecordingError, Run, TermHistory, Timeline};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use wavetank_check::Property;
use wavetank_raft::{Index, RoleName, ServerId, Term};
use wavetank_sim::kv::Op;
use wavetank_sim::{ClientId, Event, EventId, FinishedRequest, RequestOutcome, Server};

/// The most events of each run that are compared.
pub const COMPARED_MAX: u64 = 400_000;
/// The most differences of one kind that are listed.
const LISTED_MAX: usize = 40;
/// The most entries of a log that are listed.
const ENTRIES_MAX: usize = 60;

/// One value for each of the two compared runs.
pub type PerComparedRun<T> = [T; 2];

/// A comparison of two runs in progress.
#[derive(Clone, Debug)]
pub struct RunComparer {
    sides: PerComparedRun<ComparedRun>,
    first_difference: Option<FirstRunDifference>,
    /// The event count at which the comparison stops.
    until: u64,
}

/// One of the two runs being replayed.
#[derive(Clone, Debug)]
struct ComparedRun {
    run: Run,
    recording: Recording,
    history: TermHistory,
    /// The client requests that ended since the comparison began.
    finished: BTreeMap<(ClientId, u32), FinishedRequest>,
    over: bool,
    /// Whether the replay stopped at the limit of events.
    cut_short: bool,
}

/// The point at which two runs diverge.
#[derive(Clone, Debug)]
pub struct FirstRunDifference {
    /// How many events are the same in both.
    pub same: u64,
    /// The time of the last common event, in microseconds.
    pub same_until_us: u64,
    /// Each run's first differing event, or `None` if that run has ended.
    pub first: PerComparedRun<Option<Arc<Event>>>,
    /// Both runs right after that event, as context for describing it.
    pub runs: PerComparedRun<Run>,
}

/// The result of comparing two runs.
#[derive(Clone, Debug)]
pub struct RunComparison {
    /// Where the runs diverge, or `None` if all compared events are equal.
    pub parting: Option<FirstRunDifference>,
    /// The differences between the final states.
    pub differences: Vec<FinalStateDifference>,
    /// Each run's history of terms and roles.
    pub tapes: PerComparedRun<TermHistory>,
    /// Each run's end time, in microseconds.
    pub end_us: PerComparedRun<u64>,
    /// Whether either run continues beyond the last compared event.
    pub cut_short: bool,
}

/// A server's role and term.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RoleAndTerm {
    /// The role, or `None` if the server has crashed.
    pub role: Option<RoleName>,
    /// currentTerm.
    pub term: Term,
}

/// How far a client's request has got.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ComparedRequestStatus {
    /// This run has no such request.
    NotAsked,
    /// The request is queued or awaits its answer.
    Waits,
    /// The request has ended with this outcome.
    Over(RequestOutcome),
}

/// A difference between the final states of two runs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FinalStateDifference {
    /// The runs' lengths, in microseconds and in events.
    Length(PerComparedRun<(u64, u64)>),
    /// Who was elected in a term.
    Leader(Term, PerComparedRun<Option<ServerId>>),
    /// A server's role and term. `None` if a run lacks that server.
    Server(ServerId, PerComparedRun<Option<RoleAndTerm>>),
    /// A server's log: the first differing index and, from there on, the first few terms and the number of
    /// entries.
    Log(ServerId, Index, PerComparedRun<(Vec<Term>, u64)>),
    /// commitIndex.
    Commit(ServerId, PerComparedRun<Index>),
    /// A key's value in the state machine that has applied the most entries.
    Value(String, PerComparedRun<Option<String>>),
    /// What became of a request.
    Request(ClientId, u32, Op, PerComparedRun<ComparedRequestStatus>),
    /// A violated property, with the time of the violation in microseconds.
    Broken(Property, PerComparedRun<Option<u64>>),
    /// The number of further differences of the preceding kind, which are not listed.
    More(usize),
}

impl ComparedRun {
    fn new(run: Run, recording: Recording, history: TermHistory) -> ComparedRun {
        let mut side =
            ComparedRun { run, recording, history, finished: BTreeMap::new(), over: false, cut_short: false };
        side.run.keep_events(256);
        for violation in side.run.violations() {
            if violation.event.0 >= side.history.events() {
                side.history.note_violation(violation);
            }
        }
        side
    }

    /// Replays one event or action. Returns false at the end of the recording.
    fn step(&mut self) -> bool {
        let (events, violations) = (self.run.world.events(), self.run.violations().len());
        let pending = self.recording.actions.get(self.run.recording.actions.len()).cloned();
        let until = pending.as_ref().map_or(self.recording.end, |stamped| stamped.when);

        if self.run.happens_before(until) {
            self.run.step();
        } else if let Some(stamped) = pending {
            self.run.world.pass_to(stamped.when.at_us);
            // Recordings include refused actions, so a refusal is not an error here.
            let _ = self.run.act(stamped.action);
        } else {
            self.run.world.pass_to(until.at_us);
            self.over = true;
        }

        for id in events..self.run.world.events() {
            let Some(event) = self.run.event(EventId(id)) else { continue };
            self.history.note(event);
            if let Some(finished) = &event.finished {
                self.finished.insert((finished.client, finished.serial), (**finished).clone());
            }
        }
        for violation in &self.run.violations()[violations..] {
            self.history.note_violation(violation);
        }
        !self.over
    }

    /// Returns the pending client requests, and those that ended since the comparison began.
    fn requests(&self) -> BTreeMap<(ClientId, u32), (Op, ComparedRequestStatus)> {
        let over = self
            .finished
            .iter()
            .map(|(&name, it)| (name, (it.op.clone(), ComparedRequestStatus::Over(it.outcome.clone()))));
        let mut requests: BTreeMap<_, _> = BTreeMap::from_iter(over);
        for client in self.run.world.clients() {
            if let Some(call) = &client.call {
                requests.insert((client.id, call.serial), (call.op.clone(), ComparedRequestStatus::Waits));
            }
            for (serial, request) in (client.serial + 1..).zip(&client.queue) {
                requests.insert((client.id, serial), (request.op.clone(), ComparedRequestStatus::Waits));
            }
        }
        requests
    }
}

impl RunComparer {
    /// Begins to compare two recordings from their starts.
    ///
    /// # Errors
    /// If either recording is invalid.
    pub fn new(recordings: PerComparedRun<&Recording>) -> Result<RunComparer, RecordingError> {
        let side = |recording: &Recording| {
            recording.check()?;
            let run = Run::from_start(&recording.setup, recording.start.clone())?;
            let history = TermHistory::begin(run.world());
            Ok(ComparedRun::new(run, recording.clone(), history))
        };
        Ok(RunComparer::of([side(recordings[0])?, side(recordings[1])?]))
    }

    /// Begins to compare two continuations of `run`. Each recording must begin with the run's actions so far.
    #[must_use]
    pub fn onwards(run: &Run, recordings: PerComparedRun<Recording>) -> RunComparer {
        let history = TermHistory::begin(run.world());
        RunComparer::of(recordings.map(|recording| ComparedRun::new(run.clone(), recording, history.clone())))
    }

    /// Begins to compare two branches from shortly before their fork. `None` if either does not exist.
    #[must_use]
    pub fn branches(timeline: &Timeline, ids: PerComparedRun<BranchId>) -> Option<RunComparer> {
        let branches = [timeline.find_branch(ids[0])?, timeline.find_branch(ids[1])?];
        let shared = shared_events(&timeline.branches, branches);
        let before = |branch: &Branch| Arc::clone(branch.checkpoints.before_event(shared));
        let [one, other] = branches.map(before);

        // A checkpoint in the shared prefix is valid for both branches, so both start from the earlier one.
        let begin: PerComparedRun<Arc<Checkpoint>> = match (shared > 0, one.events() <= other.events()) {
            (false, _) => [one, other],
            (true, true) => [Arc::clone(&one), one],
            (true, false) => [Arc::clone(&other), other],
        };

        let side = |branch: &Branch, begin: &Checkpoint| {
            let run = Run::from_checkpoint(begin, &branch.recording);
            ComparedRun::new(run, branch.recording.clone(), branch.term_history.until(begin.events()))
        };
        Some(RunComparer::of([side(branches[0], &begin[0]), side(branches[1], &begin[1])]))
    }

    fn of(sides: PerComparedRun<ComparedRun>) -> RunComparer {
        let from = sides[0].run.world.events();
        let alike = have_same_start(&sides);
        let mut comparing =
            RunComparer { sides, first_difference: None, until: from.saturating_add(COMPARED_MAX) };
        if !alike {
            comparing.record_first_difference(0, 0);
        }
        comparing
    }

    /// Compares at most `budget` more steps of each run. Returns the result once the comparison is complete.
    pub fn advance(&mut self, budget: u64) -> Option<RunComparison> {
        for _ in 0..budget {
            if self.sides.iter().all(|side| side.over) {
                return Some(self.result());
            }

            match self.first_difference {
                None => self.step_together(),
                Some(_) => self.sides.iter_mut().filter(|side| !side.over).for_each(|side| {
                    side.step();
                }),
            }

            for side in self.sides.iter_mut().filter(|side| side.run.world.events() >= self.until) {
                side.cut_short = !side.over;
                side.over = true;
            }
        }
        None
    }

    fn step_together(&mut self) {
        let (same, same_until_us) = (self.sides[0].run.world.events(), self.sides[0].run.world.now_us());
        let [one, other] = &mut self.sides;
        one.step();
        other.step();
        let alike =
            one.run.digest() == other.run.digest() && one.run.world.events() == other.run.world.events();
        if !alike {
            self.record_first_difference(same, same_until_us);
        }
    }

    fn record_first_difference(&mut self, same: u64, same_until_us: u64) {
        let first = self.sides.each_ref().map(|side| side.run.event(EventId(same)).cloned());
        let runs = self.sides.each_ref().map(|side| side.run.clone());
        self.first_difference = Some(FirstRunDifference { same, same_until_us, first, runs });
    }

    fn result(&self) -> RunComparison {
        let [one, other] = &self.sides;
        let differences = differences(one, other);
        RunComparison {
            parting: self.first_difference.clone(),
            differences,
            tapes: [one.history.clone(), other.history.clone()],
            end_us: [one.run.world.now_us(), other.run.world.now_us()],
            cut_short: one.cut_short || other.cut_short,
        }
    }
}

/// Returns how many events two branches share through their common ancestor.
fn shared_events(all: &[Branch], branches: PerComparedRun<&Branch>) -> u64 {
    let way = |branch: &Branch| {
        let (mut way, mut limit, mut origin) = (vec![(branch.id, u64::MAX)], u64::MAX, branch.origin());
        while let Some((parent, fork)) = origin.filter(|_| way.len() <= all.len()) {
            limit = limit.min(fork);
            way.push((parent, limit));
            origin = all.iter().find(|branch| branch.id == parent).and_then(Branch::origin);
        }
        way
    };

    let other = way(branches[1]);
    let meets = |&(id, limit): &(BranchId, u64)| {
        other.iter().find(|(there, _)| *there == id).map(|(_, other)| limit.min(*other))
    };
    way(branches[0]).iter().find_map(meets).unwrap_or(0)
}

/// Whether two runs start in the same state. If not, none of their events count as common.
fn have_same_start([one, other]: &PerComparedRun<ComparedRun>) -> bool {
    one.run.digest() == other.run.digest()
        && one.run.world.events() == other.run.world.events()
        && one.recording.start.shorthand() == other.recording.start.shorthand()
        && one.recording.setup.servers == other.recording.setup.servers
}

fn differences(one: &ComparedRun, other: &ComparedRun) -> Vec<FinalStateDifference> {
    let mut all = Vec::new();
    let length = [one, other].map(|side| (side.run.world.now_us(), side.run.world.events()));
    if length[0] != length[1] {
        all.push(FinalStateDifference::Length(length));
    }

    let leaders = [one, other].map(|side| BTreeMap::from_iter(side.run.checker().leaders()));
    add_differences(
        &mut all,
        differing_entries(&leaders)
            .map(|(term, two)| FinalStateDifference::Leader(term, two.map(Option::<&ServerId>::copied))),
    );

    let ids = BTreeSet::from_iter(one.run.world.ids().chain(other.run.world.ids()));
    for id in ids {
        add_server_differences(id, [one, other].map(|side| side.run.world.server(id)), &mut all);
    }

    let values = [one, other].map(most_applied_store);
    add_differences(
        &mut all,
        differing_entries(&values)
            .map(|(key, two)| FinalStateDifference::Value(key, two.map(Option::<&String>::cloned))),
    );

    let requests = [one, other].map(ComparedRun::requests);
    add_differences(
        &mut all,
        differing_entries(&requests).filter_map(|((client, serial), two)| {
            let op = two.iter().flatten().next()?.0.clone();
            let knows = two.map(|it| it.map_or(ComparedRequestStatus::NotAsked, |(_, knows)| knows.clone()));
            Some(FinalStateDifference::Request(client, serial, op, knows))
        }),
    );

    let broken = [one, other]
        .map(|side| BTreeMap::from_iter(side.run.violations().iter().map(|it| (it.property, it.at_us))));
    add_differences(
        &mut all,
        differing_entries(&broken)
            .map(|(property, two)| FinalStateDifference::Broken(property, two.map(Option::<&u64>::copied))),
    );
    all
}

/// Returns the keys at which two maps differ, with both values.
fn differing_entries<'a, K: Ord + Clone, V: PartialEq>(
    maps: &'a PerComparedRun<BTreeMap<K, V>>,
) -> impl Iterator<Item = (K, PerComparedRun<Option<&'a V>>)> {
    let keys = BTreeSet::from_iter(maps.iter().flat_map(BTreeMap::keys));
    let two = |key: &'a K| (key.clone(), [maps[0].get(key), maps[1].get(key)]);
    keys.into_iter().map(two).filter(|(_, [one, other])| one != other)
}

/// Adds up to [`LISTED_MAX`] differences of one kind, and a count of the rest.
fn add_differences(
    all: &mut Vec<FinalStateDifference>,
    mut some: impl Iterator<Item = FinalStateDifference>,
) {
    all.extend(some.by_ref().take(LISTED_MAX));
    let more = some.count();
    if more > 0 {
        all.push(FinalStateDifference::More(more));
    }
}

fn add_server_differences(
    id: ServerId,
    two: PerComparedRun<Option<&Server>>,
    all: &mut Vec<FinalStateDifference>,
) {
    let is = |server: &Server| RoleAndTerm {
        role: server.up.then(|| server.node.role().name()),
        term: server.node.term(),
    };
    let both = two.map(|server| server.map(is));
    if both[0] != both[1] {
        all.push(FinalStateDifference::Server(id, both));
    }

    let [Some(one), Some(other)] = two else { return };
    let (first, last) = (
        one.node.log().first_index().max(other.node.log().first_index()),
        one.node.log().last_index().max(other.node.log().last_index()),
    );
    let differs = |index: &u64| one.node.log().get(Index(*index)) != other.node.log().get(Index(*index));
    if let Some(from) = (first.0..=last.0).find(differs) {
        let rest = |server: &Server| {
            let log = server.node.log();
            let terms = (from..=log.last_index().0).filter_map(|index| log.term_at(Index(index)));
            (terms.take(ENTRIES_MAX).collect(), (log.last_index().0 + 1).saturating_sub(from))
        };
        all.push(FinalStateDifference::Log(id, Index(from), [rest(one), rest(other)]));
    }

    let commit = [one.node.commit(), other.node.commit()];
    if commit[0] != commit[1] {
        all.push(FinalStateDifference::Commit(id, commit));
    }
}

/// Returns the contents of the state machine that has applied the most entries.
fn most_applied_store(side: &ComparedRun) -> BTreeMap<String, String> {
    let furthest = side.run.world.servers().iter().max_by_key(|server| server.node.applied());
    let held = furthest.into_iter().flat_map(|server| server.store.iter());
    BTreeMap::from_iter(held.map(|(key, value)| (key.to_owned(), value.to_owned())))
}
