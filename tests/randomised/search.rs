//! Tests that the search finds shortest runs, that they replay in the simulator to equal states, and that it
//! misses none within its bounds.

use wavetank::check::Property;
use wavetank::check::goal::{Goal, GoalMemory};
use wavetank::explore::{
    ModelState, RpcToSend, SearchBoundKind, SearchBounds, SearchConfig, SearchResult, SearchStep,
    SearchStepGranularity, SearchStopReason, bring_to_rest, new_manual_run, replay, search, suggest_bounds,
};
use wavetank::raft::{Index, Message, MessageBody, Rule, Rules, ServerId, Term};
use wavetank::sim::{Action, NetworkLinkOptions, Setup, SimOptions};
use wavetank::timeline::{Run, StartState};

fn run(within: &SearchConfig) -> SearchResult {
    search(within, |_| true)
}

fn goal(text: &str) -> Goal {
    text.parse().unwrap_or_else(|why| panic!("{text}: {why}"))
}

fn violated(property: Property) -> Goal {
    goal(&format!("violated({property:?})"))
}

/// Returns a search on three servers with one rule off.
fn without(rule: Rule, granularity: SearchStepGranularity, bounds: SearchBounds, goal: Goal) -> SearchConfig {
    SearchConfig { rules: Rules::without(&[rule]), bounds, ..SearchConfig::new(3, granularity, goal) }
}

/// Replays a found run in the simulator, and asserts after each step that the servers equal the model's.
fn done_again(within: &SearchConfig, steps: &[SearchStep]) -> Run {
    let mut expected = wavetank::explore::states(within, steps).into_iter();
    let start = new_manual_run(within.from.servers.len() as u8, within.rules).unwrap();
    let run = replay(start, within.grain, steps, |run| {
        let here = ModelState::of(run.world(), run.checker());
        let there = expected.next().expect("a state for each step");
        assert_eq!(here.servers, there.servers);
    })
    .unwrap_or_else(|why| panic!("{why}: {steps:?}"));
    assert!(expected.next().is_none());
    run
}

/// Asserts that the shortest violation of `property` without `rule` has `steps` steps, and replays it.
fn falls(
    rule: Rule,
    granularity: SearchStepGranularity,
    bounds: SearchBounds,
    property: Property,
    steps: usize,
) {
    let within = without(rule, granularity, bounds, violated(property));
    let found = run(&within);
    let way = found.run.clone().unwrap_or_else(|| panic!("{rule}: {found:?}"));
    println!("{rule}: {} steps, {:?}", way.len(), found.progress);
    assert_eq!(way.len(), steps, "{rule}: {way:?}");
    let replayed = done_again(&within, &way);
    assert!(replayed.violations().iter().any(|it| it.property == property), "{:?}", replayed.violations());

    // With the rule on, a server refuses: either a later step becomes impossible, or the run ends without a
    // violation.
    if let Ok(kept) = replay(new_manual_run(3, Rules::ALL_ON).unwrap(), granularity, &way, |_| {}) {
        assert_eq!(kept.violations(), [], "{rule}");
    }
}

fn coarse_bounds() -> SearchBounds {
    SearchBounds::of(SearchStepGranularity::Gesture)
}

fn neither() -> SearchBounds {
    SearchBounds { restarts_max: 0, messages_max: 0, ..coarse_bounds() }
}

#[test]
fn two_votes_in_a_term_make_two_leaders_in_four_steps() {
    falls(Rule::OneVotePerTerm, SearchStepGranularity::Gesture, coarse_bounds(), Property::ElectionSafety, 4);
}

#[test]
fn a_forgotten_vote_makes_two_leaders_in_five_steps() {
    falls(
        Rule::VoteSurvivesCrash,
        SearchStepGranularity::Gesture,
        coarse_bounds(),
        Property::ElectionSafety,
        5,
    );
}

#[test]
fn a_vote_forgotten_within_its_term_makes_two_leaders_in_five_steps() {
    falls(
        Rule::VoteKeptWithinTerm,
        SearchStepGranularity::Gesture,
        coarse_bounds(),
        Property::ElectionSafety,
        5,
    );
}

/// An AppendEntries carries everything from nextIndex, or nothing.
#[test]
fn heartbeats_without_the_entries_that_wait_make_shorter_runs() {
    for (rule, property, steps) in [
        (Rule::CommitUpToLastNew, Property::StateMachineSafety, 8),
        (Rule::HeartbeatChecked, Property::StateMachineSafety, 8),
        (Rule::MatchFromRequest, Property::LeaderCompleteness, 6),
    ] {
        falls(rule, SearchStepGranularity::Gesture, coarse_bounds(), property, steps);
    }
}

/// The commands of two leaders of one term must differ, even at the same index.
#[test]
fn two_leaders_of_a_term_take_two_commands() {
    for (rule, steps) in [(Rule::OneVotePerTerm, 8), (Rule::VoteSurvivesCrash, 9)] {
        falls(rule, SearchStepGranularity::Gesture, coarse_bounds(), Property::StateMachineSafety, steps);
    }
}

#[test]
fn a_vote_for_any_log_loses_a_committed_entry_in_six_steps() {
    falls(Rule::LogUpToDate, SearchStepGranularity::Gesture, neither(), Property::LeaderCompleteness, 6);
}

#[test]
fn counting_copies_of_old_entries_loses_one_as_in_figure_8() {
    falls(
        Rule::CommitOnlyCurrentTerm,
        SearchStepGranularity::Gesture,
        neither(),
        Property::LeaderCompleteness,
        14,
    );
}

#[test]
fn a_vote_that_is_not_on_disk_makes_two_leaders() {
    falls(
        Rule::ReplyAfterFsync,
        SearchStepGranularity::Gesture,
        coarse_bounds(),
        Property::ElectionSafety,
        5,
    );
}

#[test]
fn a_term_without_its_vote_on_disk_makes_two_leaders() {
    falls(
        Rule::TermAndVoteTogether,
        SearchStepGranularity::Gesture,
        coarse_bounds(),
        Property::ElectionSafety,
        5,
    );
}

#[test]
fn a_copy_that_is_not_on_disk_is_lost_after_it_was_counted() {
    falls(
        Rule::LeaderCountsSelfWhenDurable,
        SearchStepGranularity::Gesture,
        coarse_bounds(),
        Property::LeaderCompleteness,
        7,
    );
}

#[test]
fn message_by_message_two_votes_in_a_term_make_two_leaders() {
    let bounds = SearchBounds { restarts_max: 0, ..SearchBounds::of(SearchStepGranularity::Message) };
    falls(Rule::OneVotePerTerm, SearchStepGranularity::Message, bounds, Property::ElectionSafety, 6);
}

#[test]
fn message_by_message_a_forgotten_vote_makes_two_leaders() {
    let bounds = SearchBounds { restarts_max: 1, ..SearchBounds::of(SearchStepGranularity::Message) };
    falls(Rule::VoteSurvivesCrash, SearchStepGranularity::Message, bounds, Property::ElectionSafety, 7);
}

/// Returns a search whose bounds are small enough to exhaust.
fn small(text: &str) -> SearchConfig {
    let bounds = SearchBounds { term_max: 3, log_max: 2, restarts_max: 1, ..neither() };
    SearchConfig { bounds, ..SearchConfig::new(3, SearchStepGranularity::Gesture, goal(text)) }
}

#[test]
fn with_every_rule_on_no_property_is_violated_within_small_bounds() {
    let found = run(&small("violated"));
    println!("{:?}", found.progress);
    assert_eq!((found.run, found.ended), (None, SearchStopReason::Exhausted));
    assert!(found.progress.states > 5_000);
}

/// The expected counts are those of a search without empty heartbeats and without distinct commands.
#[test]
fn names_of_commands_make_no_states_where_every_rule_is_on() {
    for (bounds, states) in [
        (SearchBounds { term_max: 3, log_max: 2, restarts_max: 1, ..neither() }, 86_773),
        (
            SearchBounds { term_max: 2, log_max: 2, restarts_max: 0, messages_max: 1, ..coarse_bounds() },
            62_236,
        ),
    ] {
        let bounds = SearchBounds { heartbeats: false, ..bounds };
        let found = run(&SearchConfig { bounds, ..small("violated") });
        assert_eq!((found.ended, found.progress.states), (SearchStopReason::Exhausted, states));
    }
}

#[test]
fn a_search_that_finds_nothing_says_which_bounds_kept_steps_back() {
    let advice_of = |search: &SearchConfig| suggest_bounds(search, &run(search));
    let tiny = SearchBounds { term_max: 1, log_max: 1, ..neither() };
    let within = |bounds, text: &str| SearchConfig { bounds, ..small(text) };
    // Every bound excluded a step, so each should be raised by one.
    let all = [
        (SearchBoundKind::Terms, 2),
        (SearchBoundKind::Logs, 2),
        (SearchBoundKind::Restarts, 1),
        (SearchBoundKind::Messages, 1),
    ];
    assert_eq!(advice_of(&within(tiny, "violated")), all);
    // Without elections there are no entries or requests, so their bounds excluded nothing.
    let no_terms = SearchBounds { term_max: 0, ..tiny };
    assert_eq!(
        advice_of(&within(no_terms, "violated")),
        [(SearchBoundKind::Terms, 1), (SearchBoundKind::Restarts, 1)]
    );
    // After the limit of states is reached, tighter bounds should be suggested.
    let full = SearchConfig { states_max: 1_000, bounds: coarse_bounds(), ..small("violated") };
    let tighter = [
        (SearchBoundKind::Terms, 1),
        (SearchBoundKind::Logs, 1),
        (SearchBoundKind::Restarts, 0),
        (SearchBoundKind::Messages, 0),
    ];
    assert_eq!(advice_of(&full), tighter);
    assert_eq!(advice_of(&SearchConfig { steps_max: 2, ..full }), []);
}

#[test]
fn how_many_threads_work_changes_nothing() {
    let within = without(
        Rule::LogUpToDate,
        SearchStepGranularity::Gesture,
        coarse_bounds(),
        violated(Property::LeaderCompleteness),
    );
    let found = [1, 2, 3].map(|threads| {
        let found = run(&SearchConfig { threads, ..within.clone() });
        (found.run, found.progress.states, found.progress.depth)
    });
    assert_eq!(found[0], found[1]);
    assert_eq!(found[0], found[2]);
}

#[test]
fn states_that_differ_only_in_names_count_as_one() {
    let named = run(&SearchConfig { symmetry: false, ..small("violated") });
    let nameless = run(&small("violated"));
    assert_eq!((named.ended, nameless.ended), (SearchStopReason::Exhausted, SearchStopReason::Exhausted));
    assert_eq!(named.progress.depth, nameless.progress.depth);
    let (all, kept) = (named.progress.states, nameless.progress.states);
    println!("{all} states, {kept} up to names");
    // Three ids have six permutations, and few states are unchanged by one.
    assert!(kept * 6 >= all && kept * 5 < all, "{all} and {kept}");
}

#[test]
fn a_search_of_named_servers_finds_the_run_of_that_server() {
    let s3 = ServerId::new(3).unwrap();
    let within = small("role(S3) = leader and term(S3) = 2");
    let way = run(&within).run.unwrap();
    assert_eq!(way.len(), 3, "two timeouts and a vote: {way:?}");
    let replayed = done_again(&within, &way);
    assert!(replayed.world().server(s3).unwrap().node.is_leader());
}

#[test]
fn a_run_of_renamed_states_has_the_names_of_its_start() {
    let within = small("leaderOf(1) != none and leaderOf(2) != none");
    let replayed = done_again(&within, &run(&within).run.unwrap());
    assert_eq!(replayed.checker().leaders().count(), 2);
}

#[test]
fn a_search_goes_on_from_where_a_run_has_come() {
    let mut run_so_far = Run::new(&wavetank::sim::Setup::new(3, 7)).unwrap();
    run_so_far.run_until(2_000_000);
    let rest = bring_to_rest(&run_so_far).unwrap();
    let from = ModelState::of(rest.world(), rest.checker());
    let term = from.servers.iter().map(|server| server.node.term().0).max().unwrap();
    let bounds = SearchBounds { term_max: term + 2, log_max: 3, ..coarse_bounds() };
    let within = SearchConfig {
        from,
        bounds,
        ..SearchConfig::new(3, SearchStepGranularity::Gesture, goal("committed(1)"))
    };
    let found = run(&within);
    let way = found.run.unwrap();
    let mut last = None;
    let replayed =
        replay(rest, SearchStepGranularity::Gesture, &way, |run| last = Some(run.recording())).unwrap();
    assert_eq!(replayed.checker().committed(), Index(1));
    // The result is an ordinary recording, from the start of the run to the goal.
    let again = Run::replay(&last.unwrap()).unwrap();
    assert_eq!(again.digest(), replayed.digest());
}

#[test]
fn a_search_ends_where_it_is_asked_to() {
    let full = SearchConfig::new(3, SearchStepGranularity::Gesture, goal("violated"));
    assert_eq!(run(&SearchConfig { states_max: 40_000, ..full.clone() }).ended, SearchStopReason::States);
    assert_eq!(run(&SearchConfig { steps_max: 4, ..full.clone() }).ended, SearchStopReason::Steps);
    assert_eq!(search(&full, |progress| progress.states < 100_000).ended, SearchStopReason::Cancelled);
    let memory = run(&SearchConfig { bytes_max: 64 << 20, ..full });
    assert_eq!(memory.ended, SearchStopReason::Memory);
    assert!(memory.progress.bytes <= 64 << 20);
    assert!(memory.progress.bytes > 16 << 20, "{:?}", memory.progress);
}

#[test]
fn a_wrong_next_index_does_no_harm_within_small_bounds() {
    let bounds = SearchBounds { term_max: 3, log_max: 2, misled_max: 2, ..neither() };
    let found = run(&SearchConfig {
        bounds,
        ..SearchConfig::new(3, SearchStepGranularity::Gesture, goal("violated"))
    });
    println!("{:?}", found.progress);
    assert_eq!((found.run, found.ended), (None, SearchStopReason::Exhausted));
}

#[test]
fn a_vote_for_an_old_term_does_no_harm_within_small_bounds() {
    let bounds = SearchBounds { term_max: 2, log_max: 2, restarts_max: 1, ..coarse_bounds() };
    let found =
        run(&without(Rule::RefuseStaleVoteRequest, SearchStepGranularity::Gesture, bounds, goal("violated")));
    println!("{:?}", found.progress);
    assert_eq!((found.run, found.ended), (None, SearchStopReason::Exhausted));
}

#[test]
fn in_which_term_something_was_committed_is_remembered_where_a_goal_asks() {
    let bounds = SearchBounds { term_max: 2, log_max: 1, ..neither() };
    let steps = |text: &str| {
        let within =
            SearchConfig { bounds, ..SearchConfig::new(3, SearchStepGranularity::Gesture, goal(text)) };
        let way = run(&within).run.unwrap_or_else(|| panic!("{text}"));
        done_again(&within, &way);
        way.len()
    };
    // A timeout, a vote, a command and its copy; another timeout, and the other two hear of it.
    let all_left = "all s: term(s) = 2";
    assert_eq!(steps(&format!("committed(1 in term 1) and {all_left}")), 7);
    assert_eq!(steps(&format!("committedIn(1) = 1 and {all_left}")), 7);
}

fn s(number: u8) -> ServerId {
    ServerId::new(number).unwrap()
}

/// Searches from the end of a run, and replays the result.
fn goes_on(so_far: &Run, text: &str) -> SearchResult {
    let rest = bring_to_rest(so_far).unwrap();
    let from = ModelState::of(rest.world(), rest.checker());
    let highest = from.servers.iter().map(|server| server.node.term().0).max().unwrap();
    let bounds = SearchBounds {
        term_max: highest + 1,
        log_max: 0,
        restarts_max: 1,
        messages_max: 0,
        ..coarse_bounds()
    };
    let servers = from.servers.len() as u8;
    let within = SearchConfig {
        from,
        bounds,
        ..SearchConfig::new(servers, SearchStepGranularity::Gesture, goal(text))
    };
    let found = run(&within);
    if let Some(way) = &found.run {
        let again = replay(rest, SearchStepGranularity::Gesture, way, |_| {})
            .unwrap_or_else(|why| panic!("{why}: {way:?}"));
        let scene = (again.world(), again.checker());
        assert!(goal(text).holds(&scene, GoalMemory::default()), "{text}: {way:?}");
    }
    found
}

#[test]
fn a_search_from_a_network_that_was_cut_or_lossy_is_done_again_too() {
    let mut so_far = Run::new(&Setup::new(3, 7)).unwrap();
    so_far.run_until(1_000_000);
    let alone =
        Action::Partition { groups: vec![[s(1)].into_iter().collect(), [s(2), s(3)].into_iter().collect()] };
    so_far.act(alone).unwrap();
    let link = NetworkLinkOptions { loss_ppm: 1_000_000, ..NetworkLinkOptions::default() };
    so_far.act(Action::SetLink { from: Some(s(3)), to: Some(s(2)), link }).unwrap();
    for voter in [1, 2, 3] {
        let text =
            format!("any s: role(s) = leader and s != S{voter} and vote(S{voter}) = s and term(s) >= 2");
        assert!(goes_on(&so_far, &text).run.is_some(), "{text}");
    }
}

#[test]
fn a_server_that_lost_its_disk_for_good_does_not_come_back() {
    let mut so_far = Run::new(&Setup::new(3, 7)).unwrap();
    so_far.run_until(1_000_000);
    so_far.act(Action::Wipe { server: s(3) }).unwrap();
    assert_eq!(goes_on(&so_far, "up(S3)").ended, SearchStopReason::Exhausted);
    so_far.act(Action::Crash { server: s(2) }).unwrap();
    assert_eq!(goes_on(&so_far, "not up(S2)").run, Some(Vec::new()));
    assert_eq!(goes_on(&so_far, "up(S2)").run, Some(vec![SearchStep::Restart(s(2))]));
}

#[test]
fn a_search_may_begin_in_any_term() {
    for term in ["1", "999999999999999"] {
        let start = StartState::State(format!("S1:L{term} / S2:F{term} / S3:F{term}"));
        let so_far = Run::from_start(&Setup::new(3, 1), start).unwrap();
        assert_eq!(goes_on(&so_far, &format!("leaderOf({term}) = S1")).run, Some(Vec::new()));
        let found = goes_on(&so_far, &format!("role(S2) = leader and term(S2) = {term} + 1"));
        assert_eq!(found.run.map(|way| way.len()), Some(2));
    }
}

#[test]
fn a_run_that_sends_one_entry_at_a_time_is_not_searched_from() {
    let paper = Setup { options: SimOptions::paper(), ..Setup::new(3, 7) };
    assert!(bring_to_rest(&Run::new(&paper).unwrap()).is_err());
}

#[test]
fn many_messages_may_be_on_their_way() {
    let message = Message { from: s(1), to: s(2), term: Term(0), body: MessageBody::TimeoutNow };
    let from = ModelState { messages: vec![message; 200], ..ModelState::new(3) };
    let bounds = SearchBounds { messages_max: 255, ..SearchBounds::of(SearchStepGranularity::Message) };
    let within = SearchConfig {
        from,
        bounds,
        steps_max: 2,
        ..SearchConfig::new(3, SearchStepGranularity::Message, goal("leaders = 9"))
    };
    assert_eq!(run(&within).ended, SearchStopReason::Steps);
}

/// Where servers answer before they have written, a crash may take them back to a term that all had left.
#[test]
fn what_a_crash_can_bring_back_is_not_forgotten() {
    let way = [
        SearchStep::Timeout(s(1)),
        SearchStep::Rpc(RpcToSend::all(s(1), s(2))),
        SearchStep::Rpc(RpcToSend::all(s(1), s(3))),
        SearchStep::Restart(s(1)),
        SearchStep::Timeout(s(1)),
        SearchStep::Rpc(RpcToSend::all(s(1), s(2))),
        SearchStep::Rpc(RpcToSend::all(s(1), s(3))),
        SearchStep::Restart(s(2)),
        SearchStep::Restart(s(3)),
        SearchStep::Timeout(s(2)),
        SearchStep::Rpc(RpcToSend::all(s(2), s(3))),
    ];
    let bounds = SearchBounds { restarts_max: 3, ..coarse_bounds() };
    let within = without(
        Rule::ReplyAfterFsync,
        SearchStepGranularity::Gesture,
        bounds,
        violated(Property::ElectionSafety),
    );
    let states = wavetank::explore::states(&within, &way);
    assert_eq!(states.len(), way.len());
    let replayed = done_again(&within, &way);
    assert!(replayed.violations().iter().any(|it| it.property == Property::ElectionSafety));
    assert!(states[way.len() - 1].past.violated.contains(&Property::ElectionSafety));
}
