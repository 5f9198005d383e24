//! Compares the term history with the simulated world, in runs with random faults.

use crate::common;
use crate::common::{least, seeds};

use common::{cluster, groups, s, state, submit};
use wavetank::check::PropertyChecker;
use wavetank::explore::{FaultRunObserver, FuzzFeatureSet, inject_faults};
use wavetank::kv::Op;
use wavetank::raft::{Guard, GuardObserver, Index, RoleName, Rule, Rules, ServerId, Term};
use wavetank::sim::{
    Action, Event, RequestOutcome, Setup, SimOptions, StepFactsForChecker, World, WorldObserver,
};
use wavetank::timeline::term_history::{
    NotableEventKind, ServerProcessStatus, ServerStatusRoleTerm, TermHistory, TermHistoryEvent,
};
use wavetank::timeline::{Run, SeriesPoint};

/// Returns the status that the term history should show for a server.
fn expected_lane_state(world: &World, id: ServerId) -> ServerStatusRoleTerm {
    let server = world.server(id).unwrap();
    let life = match server {
        server if server.retired => ServerProcessStatus::Retired,
        server if !server.up => ServerProcessStatus::Down,
        server if server.paused => ServerProcessStatus::Paused,
        _ => ServerProcessStatus::Up,
    };
    ServerStatusRoleTerm { life, role: server.node.role().name(), term: server.node.term() }
}

/// A naive record of roles, logs and commits, read directly from the world.
#[derive(Default)]
struct NaiveTermHistory {
    roles: Vec<(bool, RoleName, Term, Index)>,
    /// By server: its log's entries, as index and term.
    logs: Vec<Vec<(Index, Term)>>,
    committed: Index,
    marks: Vec<(u64, TermHistoryEvent)>,
}

impl NaiveTermHistory {
    fn look(&mut self, world: &World, event: Option<&Event>) {
        let after = world.events();
        for (slot, server) in world.servers().iter().enumerate() {
            let node = &server.node;
            let now = (server.up, node.role().name(), node.term(), node.log().base_index());
            let before = self.roles.get(slot).copied();
            if slot == self.roles.len() {
                self.roles.push(now)
            } else {
                self.roles[slot] = now
            }
            if now.1 == RoleName::Leader && before.is_some_and(|old| (old.1, old.2) != (now.1, now.2)) {
                self.marks.push((after, TermHistoryEvent::Leader { server: node.id(), term: node.term() }));
            }
            if now.0 && before.is_some_and(|old| old.0 && old.3 < now.3) {
                self.marks.push((after, TermHistoryEvent::Snapshot { server: node.id(), index: now.3 }));
            }
            let log = node.log();
            let entries: Vec<_> = (log.first_index().0..=log.last_index().0).map(Index).collect();
            let entries: Vec<_> = entries.into_iter().filter_map(|at| Some((at, log.term_at(at)?))).collect();
            if slot == self.logs.len() {
                self.logs.push(Vec::new());
            }
            let old = std::mem::replace(&mut self.logs[slot], entries);
            // A crash may bring an older entry back, if its successor was not on disk: that is no deletion.
            let is_gone = |(at, term): &&(Index, Term)| {
                *at > log.base_index() && log.term_at(*at).is_none_or(|new| now.0 && new != *term)
            };
            if let Some(&(from, _)) = old.iter().find(is_gone) {
                self.marks.push((after, TermHistoryEvent::Deleted { server: node.id(), from }));
            }
            if node.commit() > self.committed {
                self.committed = node.commit();
                let kind = TermHistoryEvent::Commit { server: node.id(), index: node.commit() };
                self.marks.extend(event.map(|_| (after, kind)));
            }
        }
        let Some(event) = event else { return };
        if let Some(finished) =
            event.finished.as_ref().filter(|f| !matches!(f.outcome, RequestOutcome::Done(_)))
        {
            let failed = finished.outcome == RequestOutcome::Failed;
            let kind =
                TermHistoryEvent::Unserved { client: finished.client, serial: finished.serial, failed };
            self.marks.push((after, kind));
        }
    }
}

/// Feeds a term history, and compares it with the naive record after each event.
struct TermHistoryCrossCheck {
    checker: PropertyChecker,
    history: TermHistory,
    naive: NaiveTermHistory,
    /// Copies of the term history, taken at intervals of `every` events.
    snapshots: Vec<TermHistory>,
    every: u64,
}

impl TermHistoryCrossCheck {
    fn new(world: &World, every: u64) -> TermHistoryCrossCheck {
        let mut plain = NaiveTermHistory::default();
        plain.look(world, None);
        let history = TermHistory::begin(world);
        let checker = PropertyChecker::new(world);
        TermHistoryCrossCheck { snapshots: vec![history.clone()], history, naive: plain, checker, every }
    }
}

impl GuardObserver for TermHistoryCrossCheck {
    fn watches(&self) -> bool {
        true
    }
    fn decided(&mut self, _: Guard) {}
}

impl WorldObserver for TermHistoryCrossCheck {
    fn happened(&mut self, world: &World, step: &StepFactsForChecker, event: Option<Event>) {
        let known = self.checker.violations().len();
        self.checker.check_step(world, step);
        let event = event.unwrap();
        self.history.note(&event);
        for violation in &self.checker.violations()[known..] {
            self.history.note_violation(violation);
        }
        self.naive.look(world, Some(&event));
        assert_eq!(self.history.events(), world.events());
        assert_eq!(self.history.lanes().len(), world.servers().len());
        for (id, lane) in world.ids().zip(self.history.lanes()) {
            let last = lane.last().unwrap();
            assert_eq!(last.what, expected_lane_state(world, id), "{id} after {:?}", event.what);
        }
        let cuts = self.history.cuts().last().map_or_else(Default::default, |last| last.what);
        assert_eq!(cuts, *world.network().cuts(), "after {:?}", event.what);
        if world.events().is_multiple_of(self.every) {
            self.snapshots.push(self.history.clone());
        }
    }
}

impl FaultRunObserver for TermHistoryCrossCheck {
    fn checker(&self) -> &PropertyChecker {
        &self.checker
    }

    fn is_over(&self) -> bool {
        false
    }
}

/// Simulates a seed's run with faults, while comparing its term history.
fn run_with_faults(plan: FuzzFeatureSet, seed: u64, off: Rules) -> (World, TermHistoryCrossCheck, usize) {
    let until_us = 20_000_000;
    let (setup, actions) = plan.sample(seed, 0, until_us, off, |_| {});
    let mut world = World::new(&setup);
    let mut beside = TermHistoryCrossCheck::new(&world, 97);
    let done = inject_faults(&mut world, actions, until_us, &mut beside);
    (world, beside, done.len())
}

#[test]
fn the_term_history_says_what_the_world_says_after_every_event_of_random_fault_runs() {
    let mut seen = [0; NotableEventKind::ALL.len()];
    for seed in 0..seeds(60) {
        let plan = if seed % 2 == 0 { FuzzFeatureSet::All } else { FuzzFeatureSet::Figure2 };
        let (_, TermHistoryCrossCheck { history, naive: plain, .. }, done) =
            run_with_faults(plan, seed, Rules::ALL_ON);
        let of = |class| history.marks(class).iter().map(|mark| (mark.after, mark.what)).collect::<Vec<_>>();
        let plainly =
            |class| plain.marks.iter().filter(|(_, kind)| kind.class() == class).copied().collect::<Vec<_>>();
        for class in [
            NotableEventKind::Leader,
            NotableEventKind::Commit,
            NotableEventKind::Unserved,
            NotableEventKind::Snapshot,
            NotableEventKind::Deleted,
        ] {
            assert_eq!(of(class), plainly(class), "seed {seed}");
            seen[class as usize] += of(class).len();
        }
        assert_eq!(of(NotableEventKind::Action).len(), done, "seed {seed}: a mark an action");
        assert!(of(NotableEventKind::Violation).is_empty());
        let points = history.lanes().iter().map(|lane| lane.iter().count()).sum::<usize>();
        let marks = NotableEventKind::ALL.map(|class| of(class).len()).iter().sum::<usize>();
        let others = history.cuts().iter().count() + history.configurations().iter().count();
        assert_eq!(history.changes(), points + marks + others, "seed {seed}");
    }
    assert!(
        seen[NotableEventKind::Leader as usize] > least(100)
            && seen[NotableEventKind::Commit as usize] > least(1000),
        "{seen:?}"
    );
    assert!(seen[NotableEventKind::Deleted as usize] > least(20), "{seen:?}");
    assert!(
        seen[NotableEventKind::Snapshot as usize] > least(20)
            && seen[NotableEventKind::Unserved as usize] > least(20),
        "{seen:?}"
    );
}

#[test]
fn until_is_the_term_history_that_was_fed_only_so_far() {
    for seed in 0..seeds(60) {
        let plan = if seed % 2 == 0 { FuzzFeatureSet::All } else { FuzzFeatureSet::Figure2 };
        let off = if seed % 3 == 0 { Rules::without(&[Rule::LogUpToDate]) } else { Rules::ALL_ON };
        let (world, beside, _) = run_with_faults(plan, seed, off);
        assert!(beside.snapshots.len() > 3, "seed {seed}");
        for then in &beside.snapshots {
            assert_eq!(beside.history.until(then.events()), *then, "seed {seed} at {}", then.events());
        }
        assert_eq!(beside.history.until(world.events()), beside.history);
        assert_eq!(beside.history.until(u64::MAX), beside.history);
    }
}

/// Builds the term history of a run from its trace.
fn term_history_of(run: &Run, begin: &World) -> TermHistory {
    let mut history = TermHistory::begin(begin);
    let mut violations = run.violations().iter().peekable();
    for event in run.events() {
        history.note(event);
        while let Some(violation) = violations.next_if(|violation| violation.event == event.id) {
            history.note_violation(violation);
        }
    }
    history
}

#[test]
fn who_joins_later_has_a_lane_from_then_on_and_none_before() {
    let mut run = cluster(3, 5);
    let begin = run.world().clone();
    run.run_until(1_000_000);
    run.act(Action::Boot { server: s(4) }).unwrap();
    let joined = run.world().events();
    run.run_until(2_000_000);
    run.act(Action::Wipe { server: s(2) }).unwrap();
    let wiped = run.world().events();
    let history = term_history_of(&run, &begin);
    let born: Vec<_> = history.lanes().iter().map(|lane| lane.get(0).unwrap().after).collect();
    assert_eq!(born, [0, 0, 0, joined, wiped]);
    assert_eq!(history.lanes()[1].last().unwrap().what.life, ServerProcessStatus::Retired);
    assert_eq!(history.until(joined - 1).lanes().len(), 3);
    assert_eq!(history.until(wiped - 1).lanes().len(), 4);
    assert_eq!(history.until(wiped - 1).lanes()[1].last().unwrap().what.life, ServerProcessStatus::Up);
}

#[test]
fn the_configuration_is_that_of_the_leader_of_the_latest_term() {
    let mut run = cluster(3, 5);
    let begin = run.world().clone();
    run.run_until(1_000_000);
    submit(&mut run, Op::Submit { text: "first".into() });
    run.run_until(1_500_000);
    let change = wavetank::raft::ConfigChange::Remove(s(3));
    run.act(Action::Change { change, at: None }).unwrap();
    let changed = run.world().events();
    run.run_until(3_000_000);
    let history = term_history_of(&run, &begin);
    let known = history.configurations();
    assert_eq!(known.get(0).unwrap().what.configuration.voters, common::set("123"));
    let now = known.at(changed).unwrap();
    assert_eq!((now.after, now.what.configuration.voters), (changed, common::set("12")));
    assert_eq!(known.at(changed - 1).unwrap().what.configuration.voters, common::set("123"));
}

#[test]
fn a_violated_property_is_marked_where_it_comes_to_light() {
    let off = Rules::without(&[Rule::LogUpToDate, Rule::OneVotePerTerm]);
    let mut seen = 0;
    for seed in 0..10 {
        let (world, beside, _) = run_with_faults(FuzzFeatureSet::Figure2, seed, off);
        let history = &beside.history;
        let marked: Vec<_> = history.marks(NotableEventKind::Violation).iter().copied().collect();
        let known = beside.checker.violations();
        assert_eq!(marked.len(), known.len());
        for (SeriesPoint { after, at_us, what }, violation) in marked.iter().zip(known) {
            assert_eq!((*after, *at_us), (violation.event.0 + 1, violation.at_us));
            let server = violation.servers.iter().next();
            assert_eq!(*what, TermHistoryEvent::Violation { property: violation.property, server });
            assert_eq!(history.find(NotableEventKind::Violation, *after - 1, true).unwrap().after, *after);
            assert_eq!(history.find(NotableEventKind::Violation, *after + 1, false).unwrap().after, *after);
        }
        assert_eq!(history.find(NotableEventKind::Violation, world.events(), true), None);
        assert_eq!(history.find(NotableEventKind::Violation, 0, false), None);
        seen += marked.len();
    }
    assert!(seen > 5, "{seen}");
}

#[test]
fn cuts_begin_and_end() {
    let mut run = state("S1:L4 1122 / S2:F4 1122 / S3:F4 1122");
    let begin = run.world().clone();
    run.act(groups("1 23")).unwrap();
    run.run_until(10_000);
    run.act(groups("1 23")).unwrap_err();
    run.act(Action::Heal).unwrap();
    let history = term_history_of(&run, &begin);
    assert_eq!(history.lanes()[0].get(0).unwrap().what.role, RoleName::Leader);
    let cuts: Vec<_> = history.cuts().iter().map(|cut| (cut.at_us, cut.what[0], cut.what[1])).collect();
    assert_eq!(cuts, [(0, common::set("23"), common::set("1")), (10_000, common::set(""), common::set(""))]);
    let refused = |mark: &SeriesPoint<TermHistoryEvent>| {
        matches!(mark.what, TermHistoryEvent::Action { refused: true, .. })
    };
    assert_eq!(
        history.marks(NotableEventKind::Action).iter().map(refused).collect::<Vec<_>>(),
        [false, true, false]
    );
}

#[test]
fn an_hour_of_five_busy_servers_takes_little_more_than_a_megabyte() {
    // Simulate six minutes and extrapolate, since the size grows linearly.
    let setup = Setup::new(5, 3);
    let options = SimOptions { workload_every_us: 100_000, ..setup.options.clone() };
    let setup = Setup { options, ..setup };
    let mut world = World::new(&setup);
    let mut taping = TermHistoryRecorder(TermHistory::begin(&world));
    world.run_until(360_000_000, &mut taping);
    let history = taping.0;
    assert!(
        history.marks(NotableEventKind::Commit).len() > 3_000,
        "{}",
        history.marks(NotableEventKind::Commit).len()
    );
    assert!(history.bytes() < 150_000, "{} bytes for {} events", history.bytes(), history.events());
}

struct TermHistoryRecorder(TermHistory);

impl GuardObserver for TermHistoryRecorder {
    fn watches(&self) -> bool {
        true
    }
    fn decided(&mut self, _: Guard) {}
}

impl WorldObserver for TermHistoryRecorder {
    fn happened(&mut self, _: &World, _: &StepFactsForChecker, event: Option<Event>) {
        self.0.note(&event.unwrap());
    }
}
