//! Tests the objections to unreachable states. A state that the search or a random run reaches must get none,
//! and most other states must get one.

use crate::common::{least, seeds};
use std::collections::{BTreeSet, HashSet};
use wavetank::check::PropertyChecker;
use wavetank::explore::{
    FaultRunObserver, FuzzFeatureSet, ModelServer, ModelState, SearchStepGranularity, check_reachability,
    construct_run, crashed, inject_faults, new_manual_run, replay,
};
use wavetank::js::reach::{ReachabilityResult, objections as against, reach};
use wavetank::raft::{Guard, GuardObserver, Index, Message, RoleName, Rules, ServerId, Term};
use wavetank::sim::notation::{self, ClusterStatePattern, ServerShorthand, objections};
use wavetank::sim::{Action, Event, StepFactsForChecker, World, WorldObserver};
use wavetank::timeline::{Run, StartState};

const RULES: Rules = Rules::ALL_ON;

/// A cluster with at most one held message, and any number of restarts.
#[derive(Clone, PartialEq, Eq, Hash)]
struct EnumeratedCluster {
    servers: Vec<ModelServer>,
    held: Option<Message>,
}

impl EnumeratedCluster {
    fn with(&self, at: usize, local: ModelServer) -> EnumeratedCluster {
        let mut after = self.clone();
        after.servers[at] = local;
        after
    }

    fn arrives(&mut self, message: Message) -> Option<Message> {
        let (from, to) = (message.from, message.to);
        let (after, sent) = self.servers[to.slot()].receive(message, RULES);
        self.servers[to.slot()] = after;
        sent.into_iter().find(|reply| reply.to == from && !reply.is_request())
    }

    /// Returns all successors of this state.
    fn after(&self, term_max: u64, log_max: u64, holds: bool) -> Vec<EnumeratedCluster> {
        let mut all = Vec::new();
        for (at, local) in self.servers.iter().enumerate() {
            let node = &local.node;
            all.push(self.with(at, local.restart(RULES)));
            if !node.is_leader() && node.term().0 < term_max {
                all.push(self.with(at, local.time_out(RULES).0));
            }
            if node.is_leader() && node.log().last_index().0 < log_max {
                all.push(self.with(at, local.request(0, RULES).0));
            }
            for to in ServerId::first(self.servers.len() as u8) {
                let Some(request) = node.rpc_for(to) else { continue };
                let mut both = self.clone();
                let reply = both.arrives(request.clone());
                let one = both.clone();
                if let Some(reply) = reply.clone() {
                    both.arrives(reply);
                }
                all.push(both);
                if self.held.is_none() && holds {
                    all.push(EnumeratedCluster { held: Some(request), ..self.clone() });
                    all.extend(reply.map(|reply| EnumeratedCluster { held: Some(reply), ..one }));
                }
            }
        }
        if let Some(held) = &self.held {
            let mut after = EnumeratedCluster { held: None, ..self.clone() };
            let reply = after.arrives(held.clone());
            all.push(after.clone());
            if let Some(reply) = reply.filter(|_| held.is_request()) {
                after.arrives(reply);
            }
            all.push(after);
            all.push(EnumeratedCluster { held: None, ..self.clone() });
        }
        all
    }

    fn shorthand(&self) -> Vec<ServerShorthand> {
        let of = |local: &ModelServer| ServerShorthand {
            server: local.node.id(),
            role: Some(local.node.role().name()),
            term: local.node.term(),
            covered: 0,
            entries: local.node.log().iter().map(|entry| entry.term).collect(),
            commit: local.node.commit(),
        };
        self.servers.iter().map(of).collect()
    }
}

/// Formats a state so that the result does not depend on server ids.
fn nameless(states: &[ServerShorthand]) -> String {
    let text =
        |state: &ServerShorthand| state.to_string().split_once(':').map(|(_, rest)| rest.to_owned()).unwrap();
    let mut texts: Vec<String> = states.iter().map(text).collect();
    texts.sort();
    texts.join(" / ")
}

fn reached(servers: u8, term_max: u64, log_max: u64, holds: bool) -> BTreeSet<String> {
    let start = EnumeratedCluster { servers: ModelState::new(servers).servers, held: None };
    let mut seen = HashSet::from([start.clone()]);
    let mut states = BTreeSet::new();
    let mut next = vec![start];
    while let Some(cluster) = next.pop() {
        states.insert(nameless(&cluster.shorthand()));
        for after in cluster.after(term_max, log_max, holds) {
            if seen.insert(after.clone()) {
                next.push(after);
            }
        }
    }
    println!("{} clusters, {} states", seen.len(), states.len());
    states
}

/// Returns all states of a single server within the bounds.
fn alone(term_max: u64, log_max: u64) -> Vec<(RoleName, u64, Vec<Term>, u64)> {
    let mut logs: Vec<Vec<Term>> = vec![vec![]];
    let mut all = logs.clone();
    for _ in 0..log_max {
        logs = logs
            .iter()
            .flat_map(|log| {
                (log.last().map_or(1, |t| t.0)..=term_max).map(move |t| [log.as_slice(), &[Term(t)]].concat())
            })
            .collect();
        all.extend(logs.clone());
    }
    let mut states = Vec::new();
    for term in 0..=term_max {
        for role in [RoleName::Follower, RoleName::Candidate, RoleName::Leader] {
            if term == 0 && role != RoleName::Follower {
                continue;
            }
            for log in all.iter().filter(|log| log.last().is_none_or(|last| last.0 <= term)) {
                for commit in 0..=log.len() as u64 {
                    states.push((role, term, log.clone(), commit));
                }
            }
        }
    }
    states
}

/// Returns all states of three servers, up to a permutation of their ids.
fn all_of_three(term_max: u64, log_max: u64) -> Vec<Vec<ServerShorthand>> {
    let alone = alone(term_max, log_max);
    let state = |server: ServerId, at: usize| {
        let (role, term, entries, commit) = alone[at].clone();
        let (term, commit) = (Term(term), Index(commit));
        ServerShorthand { server, role: Some(role), term, covered: 0, entries, commit }
    };
    let count = alone.len();
    let triples = (0..count).flat_map(|a| (a..count).flat_map(move |b| (b..count).map(move |c| [a, b, c])));
    triples.map(|three| ServerId::first(3).zip(three).map(|(id, at)| state(id, at)).collect()).collect()
}

/// Counts the reached states, the unreached ones with an objection, and all unreached. Asserts that no reached
/// state gets one, even with some of its servers crashed.
fn cross_check(term_max: u64, log_max: u64, holds: bool) -> (usize, usize, usize) {
    let reached = reached(3, term_max, log_max, holds);
    let (mut against, mut others) = (0, 0);
    for states in all_of_three(term_max, log_max) {
        let name = nameless(&states);
        if !reached.contains(&name) {
            others += 1;
            against += usize::from(!objections(&states).is_empty());
            continue;
        }
        for crashed in 0..8_u8 {
            let mut states = states.clone();
            states.iter_mut().filter(|it| crashed & 1 << it.server.slot() != 0).for_each(|it| it.role = None);
            assert_eq!(objections(&states), [], "{states:?}");
        }
    }
    println!("{} reached, {others} not; against {against} of them something is said", reached.len());
    (reached.len(), against, others)
}

#[test]
fn there_is_no_objection_to_a_state_that_the_search_reaches_and_many_to_the_others() {
    let mut bounds = vec![(2, 2, false), (3, 1, false)];
    if std::env::var_os("WAVETANK_LONG").is_some() {
        // These bounds take some minutes, and half of the memory of a small machine.
        bounds.extend([(2, 1, true), (2, 2, true)]);
    }
    for (term_max, log_max, holds) in bounds {
        let (reached, against, others) = cross_check(term_max, log_max, holds);
        assert!(reached > 300, "{reached}");
        // Some of the remaining states are reachable with more messages in flight, or with slower disks.
        assert!(against * 100 > others * 95, "{against} of {others}");
    }
}

/// Checks that no state of a run gets an objection.
struct FalseUnreachabilityCheck {
    checker: PropertyChecker,
    seed: u64,
    states: u64,
    before: String,
}

impl GuardObserver for FalseUnreachabilityCheck {
    fn watches(&self) -> bool {
        false
    }

    fn decided(&mut self, _: Guard) {}
}

impl WorldObserver for FalseUnreachabilityCheck {
    fn happened(&mut self, world: &World, step: &StepFactsForChecker, event: Option<Event>) {
        self.checker.happened(world, step, event);
        let states = notation::of_world(world);
        let text = notation::write(world);
        if text != self.before {
            self.before = text;
            self.states += 1;
            let found = objections(&states);
            assert!(found.is_empty(), "seed {}: {found:?}\n{}", self.seed, self.before);
        }
    }
}

impl FaultRunObserver for FalseUnreachabilityCheck {
    fn checker(&self) -> &PropertyChecker {
        &self.checker
    }
}

#[test]
fn there_is_no_objection_to_a_state_of_a_fault_run() {
    let mut states = 0;
    for seed in 0..seeds(90) {
        let (setup, actions) = FuzzFeatureSet::Figure2.sample(
            seed,
            (seed % 9) as u8 + 1,
            10_000_000,
            Rules::ALL_ON,
            |options| {
                options.raft.pre_vote = seed % 2 == 0;
                options.raft.check_quorum = seed % 3 == 0;
                options.raft.noop = seed % 5 == 0;
            },
        );
        let mut world = World::new(&setup);
        let mut doubter = FalseUnreachabilityCheck {
            checker: PropertyChecker::new(&world),
            seed,
            states: 0,
            before: String::new(),
        };
        inject_faults(&mut world, actions, 10_000_000, &mut doubter);
        states += doubter.states;
    }
    println!("{states} states");
    assert!(states > least(10_000), "{states}");
}

#[test]
fn the_objections_to_a_state() {
    let text = include_str!("../data/tables/unreachable.txt");
    let lines = (1..).zip(text.lines()).filter(|(_, line)| !line.is_empty() && !line.starts_with('#'));
    let (mut failed, mut cases) = (Vec::new(), 0);
    for (number, line) in lines {
        let (state, expected) = line.split_once('|').expect("a line has two columns");
        let states = notation::parse(state).unwrap_or_else(|why| panic!("line {number}: {why}"));
        let found: Vec<String> = objections(&states).iter().map(ToString::to_string).collect();
        cases += 1;
        let message = if found.is_empty() { "nothing".to_owned() } else { found.join(" ") };
        if message != expected.trim() {
            failed.push(format!("{number}: {state}\n  {message}"));
        }
    }
    assert!(failed.is_empty(), "{}", failed.join("\n"));
    assert!(cases >= 25, "only {cases} cases were read");
}

/// Constructs a run to a state, replays it in the simulator, and returns the final state.
fn arrive(states: &[ServerShorthand]) -> Option<String> {
    let way = construct_run(states)?;
    let run = replay(
        new_manual_run(states.len() as u8, RULES).unwrap(),
        SearchStepGranularity::Gesture,
        &way,
        |_| (),
    )
    .unwrap();
    let mut run = run;
    for server in crashed(states) {
        run.act(Action::Crash { server }).unwrap();
    }
    Some(run.shorthand())
}

/// Formats a state as the simulator would, in which a crashed server has lost its commitIndex.
fn written(states: &[ServerShorthand]) -> String {
    let forget = |mut state: ServerShorthand| {
        if state.role.is_none() {
            state.commit = Index(0);
        }
        state.to_string()
    };
    states.iter().cloned().map(forget).collect::<Vec<_>>().join(" / ")
}

#[test]
fn ways_that_are_put_together_lead_to_their_states() {
    let text = include_str!("../data/tables/ways.txt");
    for line in text.lines().filter(|line| !line.is_empty() && !line.starts_with('#')) {
        let states = notation::parse(line).unwrap_or_else(|why| panic!("{line}: {why}"));
        assert_eq!(objections(&states), [], "{line}");
        assert_eq!(arrive(&states).as_deref(), Some(&*written(&states)), "{line}");
    }
    // No run is constructed for an impossible state.
    assert_eq!(construct_run(&notation::parse("S1:L2 / S2:L2 / S3:F2").unwrap()), None);
}

#[test]
fn to_most_states_that_the_search_reaches_a_way_can_be_put_together() {
    let reached = reached(3, 2, 2, false);
    let (mut all, mut ways, mut without) = (0, 0, Vec::new());
    for states in all_of_three(2, 2).into_iter().filter(|states| reached.contains(&nameless(states))) {
        all += 1;
        match arrive(&states) {
            Some(there) => {
                ways += 1;
                assert_eq!(there, written(&states));
            }
            None => without.push(nameless(&states)),
        }
    }
    println!("ways to {ways} of {all}");
    for name in without.iter().step_by(without.len().div_ceil(40).max(1)) {
        println!("  {name}");
    }
    assert!(ways * 100 > all * 80, "{ways} of {all}");
}

/// A state that needs a restart: S1 appended the entry, but is no longer the leader of that term.
const RESTARTED: &str = "S1:F1 1 / S2:F1 / S3:F0";
/// A state for which no run can be constructed, so that it needs a search.
const SEARCHED: &str = "S1:F0 / S2:F2 1 / S3:F2 1 c1";

/// Returns the JavaScript API's answer on whether a state is reachable.
#[track_caller]
fn reach_result(state: &str, limits: &str) -> ReachabilityResult {
    reach(state, limits).unwrap_or_else(|why| panic!("{state} {limits}: {why}"))
}

#[test]
fn a_program_is_given_the_run_to_a_state() {
    for (state, kind) in [
        ("S1:F3 1 / S2:F2 112 / S3:F3 113", "constructed directly"),
        ("S1:L2 12 c1 / S2:F2 12 / S3:x0", "constructed directly"),
        (SEARCHED, "a shortest run"),
    ] {
        let ReachabilityResult { recording, steps, objections, sentence } = reach_result(state, "{}");
        assert!(sentence.contains(kind), "{state}: {sentence}");
        assert!(objections.is_empty() && steps.len() > 3, "{state}: {steps:?}");
        let run = Run::replay(&recording.expect("there is a run")).unwrap();
        assert_eq!(run.shorthand(), written(&notation::parse(state).unwrap()), "{state}");
        assert!(run.violations().is_empty(), "{state}");
    }
}

#[test]
fn the_result_lists_the_objections_to_a_state() {
    let state = "S1:F3 1122 / S2:F3 113 / S3:F3 11223";
    let ReachabilityResult { recording, steps, objections, sentence } = reach_result(state, "{}");
    assert_eq!((recording, steps), (None, vec![]));
    assert!(sentence.starts_with("With all rules on, Raft cannot reach this state"), "{sentence}");
    let expected = "The entries from term 3 begin at index 3 on S2 but at index 5 on S3. A single leader appended them all, one after the other (§5.3).";
    assert_eq!(objections, [expected]);
    assert_eq!(against(&StartState::State(state.into())), [expected]);
    assert!(against(&StartState::State(RESTARTED.into())).is_empty());
    assert!(against(&StartState::Empty).is_empty());
}

#[test]
fn the_result_reports_how_far_a_run_was_looked_for() {
    for (limits, expected) in [
        (r#"{"states":1}"#, "(1 state explored). A longer run may"),
        (r#"{"restarts":0,"messages":0}"#, "no run within the search's bounds reaches it"),
    ] {
        let ReachabilityResult { recording, objections, sentence, .. } = reach_result(SEARCHED, limits);
        assert_eq!((recording, objections), (None, vec![]), "{limits}");
        assert!(sentence.contains(expected), "{limits}: {sentence}");
    }
}

#[test]
fn an_invalid_request_returns_the_reason() {
    let state = "S1:F2 1 / S2:F2 1 / S3:F2";
    for (state, limits, expected) in [
        ("", "{}", "The state cannot be read: the text doesn't mention a server"),
        ("S2", "{}", "S1 comes next"),
        ("S1:P1 / S2:F1 / S3:F1", "{}", "does not cover PreVote"),
        (state, "7", "The limits cannot be read"),
        (state, r#"{"trems":5}"#, "unknown field `trems`"),
        (state, r#"{"terms":1}"#, "terms must be a number from 2 to 1000"),
        (state, r#"{"logs":0}"#, "logs must be a number from 1 to 1000"),
        (state, r#"{"states":0}"#, "states must be a number from 1 to 5000000"),
        (state, r#"{"restarts":-1}"#, "The limits cannot be read"),
    ] {
        let why = reach(state, limits).expect_err(limits);
        assert!(why.contains(expected), "{state} {limits}: {why}");
    }
}

#[test]
fn the_largest_state_is_judged() {
    let terms: Vec<String> = (1..=1000).map(|term: u64| term.div_ceil(3).to_string()).collect();
    let log = terms.join(".");
    let server = |n: u32| {
        format!("S{n}:{} {log} c{}", if n == 1 { "L999999999999999" } else { "F999999999999999" }, 990)
    };
    let text = (1..=9).map(server).collect::<Vec<_>>().join(" / ");
    let states = notation::parse(&text).unwrap();
    assert_eq!(objections(&states), []);
    let text = text.replacen("F999999999999999", "F7", 8);
    assert!(notation::parse(&text).is_err());
}

/// Returns whether a run to this state is found. Asserts that the run replays to a matching state.
fn reaches(text: &str) -> bool {
    let pattern = ClusterStatePattern::parse(text).unwrap();
    let found = check_reachability(&pattern);
    assert_eq!(found.objections, [], "{text}");
    let Some(steps) = found.steps else { return false };
    let start = new_manual_run(found.state.len() as u8, RULES).unwrap();
    let run = wavetank::explore::replay_to_state(
        start,
        &found.state,
        SearchStepGranularity::Gesture,
        &steps,
        |_, _| (),
    )
    .unwrap();
    assert_eq!(run.shorthand(), written(&found.state), "{text}");
    assert!(pattern.of_size(found.state.len() as u8).unwrap().fits(&found.state), "{text}");
    true
}

#[test]
fn logs_from_lectures_are_reached_with_terms_that_work() {
    for text in [
        "S1 3 / S2 334 / S3 335",
        "S1: 5 6 7\nS2: 5 8\nS3: 5 8",
        "S1 11335",
        "S1:L7 113335 / S2 1166666",
        "S1:L8 1114455666 / S2 111445566 / S3 1114 / S4 11144556666 / S5 111445566677 / S6 1114444 / S7 11122233333",
        "S1 11 / S2 11 / S3 2",
        "S1:L2 12 / S2:F2 1 / S3 *",
    ] {
        assert!(reaches(text), "{text}");
    }
    let part = reach_result("S1:L7 113335 / S2 1166666", "{}").sentence;
    assert!(
        part.contains("filled in like this: S1:L7 113335 / S2:F")
            && part.contains("This state needs a cluster of"),
        "{part}"
    );
    for text in ["S1 12 / S2 22", "S1:L 1 / S2:L 1 / S3 13 / S4 23", "S1:F3 3 / S2:F4 334 / S3:F5 335"] {
        assert!(
            !check_reachability(&ClusterStatePattern::parse(text).unwrap()).objections.is_empty(),
            "{text}"
        );
    }
}

#[test]
fn states_of_real_runs_without_terms_and_commits_are_never_unreachable_and_nearly_all_reached() {
    let (wanted, mut texts) = (seeds(1000) as usize, BTreeSet::new());
    for seed in 0.. {
        let (servers, length_us) = ([3, 5, 4, 5, 3, 7][seed as usize % 6], 1_000_000 + seed % 9 * 1_000_000);
        let (setup, actions) = FuzzFeatureSet::Figure2
            .sample(seed, servers, length_us, RULES, |options| options.raft.noop = seed % 3 == 0);
        let mut world = World::new(&setup);
        let mut doubter = FalseUnreachabilityCheck {
            checker: PropertyChecker::new(&world),
            seed,
            states: 0,
            before: String::new(),
        };
        inject_faults(&mut world, actions, length_us, &mut doubter);
        let typed = |state: &ServerShorthand| {
            let role = state.to_string().chars().nth(3).unwrap();
            format!("{}:{role} {}", state.server, notation::write_terms(&state.entries))
        };
        let states = notation::of_world(&world);
        if states.iter().any(|state| !state.entries.is_empty()) {
            texts.insert(states.iter().map(typed).collect::<Vec<_>>().join(" / "));
        }
        if texts.len() == wanted {
            break;
        }
    }
    let missed: Vec<&String> = texts.iter().filter(|text| !reaches(text)).collect();
    println!("{} of {wanted} states were reached", wanted - missed.len());
    assert!(20 * missed.len() <= wanted, "{missed:#?}");
}
