//! Tests the violations that the search finds, and that its reductions change no result.

use figure2::{
    ClusterState, Property, PropertySet, Role, RpcDelivery, Rule, Rules, SearchBounds, SearchConfig,
    SearchGoal, SearchStep, StopReason, apply, enabled_steps, search,
};

use Property::{ElectionSafety, LeaderCompleteness, LogMatching, StateMachineSafety};

fn is_long() -> bool {
    std::env::var_os("WAVETANK_LONG").is_some()
}

/// Configures a search for all properties, with three servers, the default bounds and these rules off.
fn config_without_rules(rules: &[Rule], depth_max: u32) -> SearchConfig {
    SearchConfig {
        rules: Rules::without(rules),
        wanted: SearchGoal::AllOf(PropertySet::of(&Property::ALL)),
        depth_max,
        ..SearchConfig::default()
    }
}

/// Bounds small enough for a quick exhaustive search.
const SMALL: SearchBounds = SearchBounds { terms: 2, entries: 2, restarts: 1, held: 1 };

/// Returns the fewest steps to each violation, in the order of Figure 3.
fn violation_depths(setup: &SearchConfig) -> Vec<(Property, usize)> {
    let outcome = search(setup).expect("the setup is within the bounds");
    let mut depths: Vec<_> =
        outcome.violations.iter().map(|(property, run)| (*property, run.len())).collect();
    depths.sort_unstable();
    depths
}

#[test]
fn a_rule_that_is_off_violates_these_properties_in_so_many_steps() {
    // The search stops at eight steps. Other violations may need more.
    let cases: [(Rule, &[(Property, usize)]); 16] = [
        (
            Rule::StepDownOnHigherTerm,
            &[(ElectionSafety, 4), (LogMatching, 6), (LeaderCompleteness, 8), (StateMachineSafety, 8)],
        ),
        (Rule::DropStaleReplies, &[(ElectionSafety, 6), (LogMatching, 8), (LeaderCompleteness, 8)]),
        (Rule::OneVotePerTerm, &[(ElectionSafety, 4), (LogMatching, 6), (StateMachineSafety, 8)]),
        (Rule::VoteKeptWithinTerm, &[(ElectionSafety, 5), (LogMatching, 7)]),
        (Rule::LogUpToDate, &[(LeaderCompleteness, 6), (StateMachineSafety, 8)]),
        (Rule::LengthBreaksTies, &[(LeaderCompleteness, 8)]),
        (
            Rule::QuorumOfAll,
            &[(ElectionSafety, 2), (LogMatching, 4), (LeaderCompleteness, 5), (StateMachineSafety, 6)],
        ),
        (Rule::RefuseStaleAppend, &[]),
        (Rule::HeartbeatChecked, &[(StateMachineSafety, 8)]),
        (Rule::DeleteConflicts, &[(LogMatching, 8), (StateMachineSafety, 8)]),
        (Rule::TruncateOnlyOnConflict, &[(LeaderCompleteness, 8)]),
        (Rule::CommitUpToLastNew, &[(StateMachineSafety, 8)]),
        (Rule::MatchFromRequest, &[(LeaderCompleteness, 6), (StateMachineSafety, 8)]),
        (Rule::CommitAfterQuorum, &[(LeaderCompleteness, 5), (StateMachineSafety, 6)]),
        (Rule::TermSurvivesCrash, &[(ElectionSafety, 5), (LogMatching, 7), (LeaderCompleteness, 7)]),
        (Rule::LogSurvivesCrash, &[(LeaderCompleteness, 7)]),
    ];
    for (rule, expected) in cases {
        assert_eq!(violation_depths(&config_without_rules(&[rule], 8)), expected, "without {}", rule.name());
    }
}

#[test]
fn a_vote_that_a_crash_or_a_heartbeat_erases_lets_two_commands_commit_in_nine() {
    for rule in [Rule::VoteSurvivesCrash, Rule::VoteKeptWithinTerm] {
        let setup = SearchConfig {
            wanted: SearchGoal::AnyOf(PropertySet::of(&[StateMachineSafety])),
            ..config_without_rules(&[rule], u32::MAX)
        };
        assert_eq!(violation_depths(&setup), [(StateMachineSafety, 9)], "without {}", rule.name());
    }
}

#[test]
fn with_all_rules_on_no_property_is_violated() {
    let outcome = search(&SearchConfig {
        bounds: SearchBounds { restarts: 0, ..SMALL },
        ..config_without_rules(&[], u32::MAX)
    })
    .unwrap();
    assert_eq!(outcome.end, StopReason::Exhausted);
    assert!(outcome.violations.is_empty());
    assert!(outcome.states > 10_000, "{} states", outcome.states);
}

#[test]
fn what_is_taken_for_one_state_changes_no_answer() {
    let rules = Rule::ALL.map(|rule| vec![rule]);
    let pairs = [
        vec![Rule::StepDownOnHigherTerm, Rule::RefuseStaleVoteRequest],
        vec![Rule::OneVotePerTerm, Rule::DropStaleReplies],
        vec![Rule::VoteSurvivesCrash, Rule::TermSurvivesCrash],
    ];
    for rules in rules.into_iter().chain(pairs) {
        let setup = config_without_rules(&rules, if is_long() { 7 } else { 6 });
        let plain = SearchConfig { reduced: false, ..setup };
        assert_eq!(violation_depths(&setup), violation_depths(&plain), "without {rules:?}");
    }
    // Search exhaustively, so that an unsound reduction would show.
    let bounds = SearchBounds { restarts: 0, entries: 1, ..SMALL };
    for rules in [&[][..], &[Rule::VoteKeptWithinTerm], &[Rule::LogUpToDate, Rule::CommitOnlyCurrentTerm]] {
        let setup = SearchConfig { bounds, ..config_without_rules(rules, u32::MAX) };
        let plain = SearchConfig { reduced: false, ..setup };
        assert_eq!(violation_depths(&setup), violation_depths(&plain), "without {rules:?}");
        let states = |setup| search(&setup).map(|outcome| (outcome.end, outcome.states)).unwrap();
        assert!(states(plain).1 > 4 * states(setup).1, "without {rules:?}");
    }
}

#[test]
fn a_run_that_was_found_can_be_done_again_and_its_last_step_violates() {
    for rule in
        [Rule::StepDownOnHigherTerm, Rule::DropStaleReplies, Rule::TermSurvivesCrash, Rule::DeleteConflicts]
    {
        let setup = config_without_rules(&[rule], if is_long() { 9 } else { 8 });
        for (property, run) in search(&setup).unwrap().violations {
            let mut state = ClusterState::new();
            for (place, step) in run.iter().enumerate() {
                assert!(enabled_steps(&setup, &state).contains(step), "{step} is not offered");
                let (next, violated) = apply(&setup, &state, step);
                assert_eq!(violated.has(property), place + 1 == run.len(), "{}: {step}", property.name());
                state = next;
            }
        }
    }
}

#[test]
fn refusals_lead_a_leader_back_one_by_one_and_a_restart_forgets_what_is_volatile() {
    let setup = SearchConfig::default();
    let mut state = ClusterState::new();
    let mut does = |step: SearchStep| {
        assert!(enabled_steps(&setup, &state).contains(&step), "{step} is not offered");
        state = apply(&setup, &state, &step).0;
        state.clone()
    };
    let passage = RpcDelivery::Whole;
    // S1 leads and commits two commands, which S2 stores.
    does(SearchStep::TimeOut(0));
    does(SearchStep::Ask { candidate: 0, voter: 1, passage });
    does(SearchStep::Request(0));
    does(SearchStep::Request(0));
    let state = does(SearchStep::Append { leader: 0, follower: 1, passage });
    assert_eq!((state.server(0).commit, state.server(1).commit), (2, 0));
    let state = does(SearchStep::Restart(0));
    assert_eq!((state.server(0).commit, state.server(0).role), (0, Role::Follower));
    assert_eq!((state.server(0).term, state.server(0).log.last()), (1, 2));
    // S2 leads in term 2, and S3 has nothing.
    does(SearchStep::TimeOut(1));
    does(SearchStep::Ask { candidate: 1, voter: 0, passage });
    let of_s3 = |state: &ClusterState| match state.server(1).role {
        Role::Leader { next, matched } => Some((next[2], matched[2])),
        _ => None,
    };
    let heartbeat = SearchStep::Heartbeat { leader: 1, follower: 2, passage };
    assert_eq!(of_s3(&does(heartbeat)), Some((2, 0)));
    assert_eq!(of_s3(&does(heartbeat)), Some((1, 0)));
    // The first entry has no predecessor to check, so this heartbeat succeeds.
    assert_eq!(of_s3(&does(heartbeat)), Some((1, 0)));
    let state = does(SearchStep::Append { leader: 1, follower: 2, passage });
    assert_eq!(of_s3(&state), Some((3, 2)));
    assert_eq!(state.server(2).log, state.server(1).log);
    // A majority has the entries, but they are from an older term.
    assert_eq!(state.server(1).commit, 0);
    // A heartbeat sent while an entry is pending confirms only the first two.
    does(SearchStep::Request(1));
    assert_eq!(of_s3(&does(heartbeat)), Some((3, 2)));
}

#[test]
fn copies_of_a_vote_elect_only_where_one_vote_is_no_majority() {
    let bounds = SearchBounds { terms: 1, entries: 1, restarts: 0, held: 2 };
    let setup = SearchConfig {
        bounds,
        wanted: SearchGoal::AnyOf(PropertySet::of(&[ElectionSafety])),
        ..config_without_rules(&[Rule::CountVotesOnce], 10)
    };
    assert_eq!(violation_depths(&setup), []);
    // With five servers, one candidate wins by a duplicated vote, and the other by two real ones.
    assert_eq!(violation_depths(&SearchConfig { servers: 5, ..setup }), [(ElectionSafety, 7)]);
}

#[test]
fn bounds_end_a_search_and_say_which() {
    let setup = config_without_rules(&[], 3);
    let outcome = search(&setup).unwrap();
    assert_eq!((outcome.end, outcome.depth), (StopReason::Depth, 3));
    let outcome = search(&SearchConfig { states_max: 1000, depth_max: u32::MAX, ..setup }).unwrap();
    assert_eq!((outcome.end, outcome.states), (StopReason::States, 1001));
    let outcome = search(&SearchConfig { bytes_max: 1 << 24, depth_max: u32::MAX, ..setup }).unwrap();
    assert_eq!(outcome.end, StopReason::Memory);
    let outcome =
        search(&SearchConfig { wanted: SearchGoal::AllOf(PropertySet::default()), ..setup }).unwrap();
    assert_eq!(outcome.end, StopReason::Found);
}

#[test]
fn what_is_beyond_the_program_is_refused_with_the_limits() {
    let refused = |setup| search(&setup).unwrap_err();
    assert_eq!(
        refused(SearchConfig { servers: 6, ..SearchConfig::default() }),
        "6 servers: it has to be 1 to 5."
    );
    let bounds = SearchBounds { terms: 0, ..SMALL };
    assert_eq!(refused(SearchConfig { bounds, ..SearchConfig::default() }), "0 terms: it has to be 1 to 7.");
}

#[test]
fn a_search_step_has_a_sentence() {
    let ask = SearchStep::Ask { candidate: 0, voter: 1, passage: RpcDelivery::ReplyHeld };
    assert_eq!(ask.to_string(), "S1 asks S2 for its vote; the request arrives, its reply is held.");
    let setup = SearchConfig::default();
    let state = [SearchStep::TimeOut(0), ask]
        .iter()
        .fold(ClusterState::new(), |state, step| apply(&setup, &state, step).0);
    let release = enabled_steps(&setup, &state).pop().unwrap();
    assert_eq!(release.to_string(), "The vote of term 1 that S2 sent to S1 is released and arrives.");
}

#[test]
fn rules_are_found_by_the_names_that_others_use() {
    for rule in Rule::ALL {
        assert_eq!(Rule::named(rule.name()), Some(rule));
    }
    assert_eq!(Rule::named("oneVotePerYear"), None);
}
