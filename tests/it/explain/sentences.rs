//! Tests that every event has a sentence, and that guards are explained with their rule on and off.

use wavetank::check::Property;
use wavetank::explain::{
    EventCategory, EventDescriptionContext, EventSentence, decided_by, decides, describe_guard,
    forecast_election, sentence, who_believes, why_not_committed, why_vote, would_vote,
};
use wavetank::kv::Op;
use wavetank::raft::{Guard, Index, Rule, Rules, ServerId, ServerSet, Timer};
use wavetank::sim::{Action, Event, EventKind, Setup};
use wavetank::timeline::{Run, StartState};

mod caption;
mod extensions;
mod fault_runs;
mod regressions;
mod wording;

fn s(n: u8) -> ServerId {
    ServerId::new(n).unwrap()
}

fn put(key: &str, value: &str) -> Action {
    Action::Submit {
        op: Op::Put { key: key.into(), value: value.into() },
        to: None,
        mode: None,
        client: None,
    }
}

/// Starts a run in manual mode from a shorthand state, with these rules off.
fn by_hand(state: &str, off: &[Rule]) -> Run {
    let servers = state.split('/').count() as u8;
    let setup = Setup { rules_off: Rules::without(off), ..Setup::new(servers, 1) };
    let mut run = Run::from_start(&setup, StartState::State(state.into())).unwrap();
    run.act(Action::Manual { on: true }).unwrap();
    run
}

fn settle(run: &mut Run) {
    while run.step().is_some() {}
}

fn start_election(run: &mut Run, candidate: u8) {
    run.act(Action::Fire { server: s(candidate), timer: Timer::Election }).unwrap();
    settle(run);
}

/// Delivers every message from one server to another that is on its way, oldest first.
fn deliver(run: &mut Run, from: u8, to: u8) {
    let on_the_way = |p: &&wavetank::sim::Packet| {
        p.name.from.server() == Some(s(from)) && p.name.to.server() == Some(s(to))
    };
    let mut names: Vec<_> = run.world().network().packets().filter(on_the_way).map(|p| p.name).collect();
    names.sort_unstable();
    for message in names {
        run.act(Action::Deliver { message }).unwrap();
        settle(run);
    }
}

/// Returns the last event with a guard for `rule`.
fn deciding(run: &Run, rule: Rule) -> &Event {
    run.events().iter().rev().find(|event| event.guards.iter().any(|guard| guard.rule == rule)).unwrap()
}

fn guard_of(event: &Event, rule: Rule) -> &Guard {
    event.guards.iter().find(|guard| guard.rule == rule).unwrap()
}

/// Whether a text is prose, without debug output.
fn plain(text: &str) -> bool {
    let machine = ["{", "}", "Some(", "None", "Index(", "Term(", "Server(", "::", "[", "_"];
    !machine.iter().any(|piece| text.contains(piece))
}

/// Whether each sentence of a text begins with a capital letter.
fn begins_in_capitals(text: &str) -> bool {
    text.split(". ").all(|sentence| !sentence.starts_with(char::is_lowercase))
}

fn event_text(run: &Run, event: &Event) -> String {
    sentence(event, EventDescriptionContext::of(run)).to_string()
}

fn sentences(run: &Run) -> Vec<EventSentence> {
    run.events().iter().map(|event| sentence(event, EventDescriptionContext::of(run))).collect()
}

/// An end-to-end case for one rule: its explanation, and the effect of turning it off.
struct RuleExplanationCase {
    rule: Rule,
    state: &'static str,
    act: fn(&mut Run),
    /// The expected description of the guard.
    guard_description: &'static str,
    /// A piece of the sentence of the event, with the rule on.
    text_with_rule_on: &'static str,
    /// The property that this run violates with the rule off. `None` if only the guard shows a difference.
    violated_property: Option<Property>,
}

const SLICES: &[RuleExplanationCase] = &[
    RuleExplanationCase {
        rule: Rule::RefuseStaleVoteRequest,
        state: "S1:F1 1 / S2:F1 1 / S3:F4 1",
        act: |run| {
            start_election(run, 1);
            deliver(run, 1, 3);
        },
        guard_description: "the request is for term 2, but the voter is already in term 4",
        text_with_rule_on: "S3 denies its vote to S1 in term 2: it is already in term 4 (§5.1).",
        violated_property: None,
    },
    RuleExplanationCase {
        rule: Rule::OneVotePerTerm,
        state: "S1:F1 1 / S2:F1 1 / S3:F1 1",
        act: |run| {
            start_election(run, 1);
            start_election(run, 2);
            deliver(run, 1, 3);
            deliver(run, 3, 1);
            deliver(run, 2, 3);
            deliver(run, 3, 2);
        },
        guard_description: "the voter has already voted for S1 in this term, so it does not vote for S2 as well",
        text_with_rule_on: "S3 denies its vote to S2 in term 2: it has already voted for S1 (§5.2).",
        violated_property: Some(Property::ElectionSafety),
    },
    RuleExplanationCase {
        rule: Rule::LogUpToDate,
        state: "S1:F2 11 c1 / S2:F2 122 c2 / S3:F2 122 c3",
        act: |run| {
            start_election(run, 1);
            deliver(run, 1, 3);
            deliver(run, 3, 1);
        },
        guard_description: "the candidate's last entry is from term 1 and the voter's is from term 2, which makes the candidate's log less up to date",
        text_with_rule_on: "S3 denies its vote to S1 in term 3: S1's log is out of date. S1's last entry is from term 1 (lastLogTerm), but S3's is from term 2 (§5.4.1).",
        violated_property: Some(Property::LeaderCompleteness),
    },
    RuleExplanationCase {
        rule: Rule::MatchFromRequest,
        state: "S1:L2 11 c2 / S2:F1 11 / S3:F1 11",
        act: |run| {
            run.act(Action::Send { from: s(1), to: s(2), empty: false }).unwrap();
            run.act(Action::Propose { server: s(1), op: Op::Set { value: "5".into() } }).unwrap();
            settle(run);
            let oldest = run.world().network().packets().filter(|p| p.name.to.server() == Some(s(2)));
            let message = oldest.map(|p| p.name).min().unwrap();
            run.act(Action::Deliver { message }).unwrap();
            settle(run);
            deliver(run, 2, 1);
            // Those who have not stored entry 3 elect a leader who does not have it.
            start_election(run, 2);
            deliver(run, 2, 3);
            deliver(run, 3, 2);
        },
        guard_description: "the acknowledged request covered the log up to index 2, and the leader's log ends at index 3",
        text_with_rule_on: "S1 learns that S2's log matches its own up to entry 2 (§5.3).",
        violated_property: Some(Property::LeaderCompleteness),
    },
    RuleExplanationCase {
        rule: Rule::VoteSurvivesCrash,
        state: "S1:F1 1 / S2:F1 1 / S3:F1 1",
        act: |run| {
            start_election(run, 1);
            start_election(run, 2);
            deliver(run, 1, 3);
            deliver(run, 3, 1);
            run.act(Action::Crash { server: s(3) }).unwrap();
            run.act(Action::Restart { server: s(3) }).unwrap();
            deliver(run, 2, 3);
            deliver(run, 3, 2);
        },
        guard_description: "the vote on disk is for S1, so the server is still bound by that vote",
        text_with_rule_on: "S3 restarts. It starts as a follower and recovers term 2, its vote for S1 and 1 log entry from its disk",
        violated_property: Some(Property::ElectionSafety),
    },
];

#[test]
fn a_decision_is_explained_with_both_values() {
    for slice in SLICES {
        let mut run = by_hand(slice.state, &[]);
        (slice.act)(&mut run);
        let event = deciding(&run, slice.rule);
        let words = describe_guard(guard_of(event, slice.rule));
        assert!(words.starts_with(slice.guard_description), "{}: {words}", slice.rule);
        assert!(
            event_text(&run, event).starts_with(slice.text_with_rule_on),
            "{}: {}",
            slice.rule,
            event_text(&run, event)
        );
    }
}

#[test]
fn with_its_rule_off_the_step_passes_and_a_property_is_violated() {
    for slice in SLICES {
        let mut whole = by_hand(slice.state, &[]);
        (slice.act)(&mut whole);
        assert_eq!(whole.violations(), [], "{}: with the rule on nothing falls", slice.rule);

        let mut broken = by_hand(slice.state, &[slice.rule]);
        (slice.act)(&mut broken);
        let event = deciding(&broken, slice.rule);
        let guard = guard_of(event, slice.rule);
        assert!(guard.broken(), "{}", slice.rule);
        assert!(describe_guard(guard).contains(". The rule is off, so "), "{}", describe_guard(guard));
        assert!(event_text(&broken, event).contains("A rule is off here"), "{}", event_text(&broken, event));
        let fallen: Vec<Property> = broken.violations().iter().map(|violation| violation.property).collect();
        // A more basic property may be violated first.
        match slice.violated_property {
            Some(property) => assert!(fallen.contains(&property), "{}: {fallen:?}", slice.rule),
            None => assert_eq!(fallen, [], "{}", slice.rule),
        }
    }
}

#[test]
fn a_clicked_rule_is_graded_by_the_decision_that_counted() {
    for slice in SLICES {
        for off in [vec![], vec![slice.rule]] {
            let mut run = by_hand(slice.state, &off);
            (slice.act)(&mut run);
            let event = deciding(&run, slice.rule);
            assert!(decides(event, slice.rule), "{} with off: {off:?}", slice.rule);
            assert!(!decides(event, Rule::RandomisedTimeouts) && !decides(event, Rule::ReplyAfterFsync));
            if !off.is_empty() {
                assert_eq!(decided_by(event), Some(slice.rule));
            }
        }
    }
}

#[test]
fn a_vote_that_nothing_refused_was_decided_by_no_rule() {
    let mut run = by_hand("S1:F1 1 / S2:F1 1 / S3:F1 1", &[]);
    start_election(&mut run, 1);
    deliver(&mut run, 1, 2);
    let event = deciding(&run, Rule::LogUpToDate);
    assert!(event_text(&run, event).starts_with("S2 votes for S1 in term 2"), "{}", event_text(&run, event));
    let vote = why_vote(event).unwrap();
    assert!(vote.granted);
    assert!(vote.sentence.contains("at least as up to date"), "{}", vote.sentence);
}

/// Returns a run with almost every kind of event.
fn busy() -> Run {
    let mut setup = Setup::new(5, 7);
    setup.options.link.loss_ppm = 50_000;
    setup.options.link.duplicate_ppm = 20_000;
    setup.options.workload_every_us = 90_000;
    let mut run = Run::new(&setup).unwrap();
    for round in 1..=5u8 {
        let until = u64::from(round) * 2_000_000;
        run.run_until(until - 1_500_000);
        let _ = run.act(put("x", &round.to_string()));
        let _ = run.act(Action::Crash { server: s(round) });
        let _ = run.act(Action::Crash { server: s(round) });
        run.run_until(until - 900_000);
        let _ = run.act(Action::Restart { server: s(round) });
        let groups = vec![ServerSet::first(2), [s(3), s(4), s(5)].into_iter().collect()];
        let _ = run.act(Action::Partition { groups });
        let _ = run.act(Action::Fire { server: s(round), timer: Timer::Election });
        run.run_until(until - 400_000);
        let _ = run.act(Action::Heal);
        let _ = run.act(Action::Pause { server: s(6 - round) });
        run.run_until(until);
        let _ = run.act(Action::Resume { server: s(6 - round) });
    }
    run
}

#[test]
fn every_event_of_a_busy_run_is_one_sentence_of_a_known_kind() {
    let run = busy();
    let all = sentences(&run);
    assert!(all.len() > 1000, "{} events", all.len());
    for (event, sentence) in run.events().iter().zip(&all) {
        let text = sentence.to_string();
        let first = text.chars().next().unwrap();
        assert!(first.is_uppercase() && text.ends_with('.') && begins_in_capitals(&text), "{text}");
        assert!(!text.contains("..") && !text.contains("  "), "{text}");
        assert!(!text.contains("none has") && !text.contains(": none"), "{text} {event:?}");
        assert_eq!(sentence.about.event, event.id);
        let raft = event.server.is_some() && !matches!(event.what, EventKind::Acted { .. });
        assert!(!raft || !sentence.sections.is_empty(), "{text} has its section");
        assert!(event.server.is_none_or(|server| sentence.servers.contains(server)), "{text}");
    }
    for kind in EventCategory::ALL {
        assert!(all.iter().any(|sentence| sentence.kind == kind), "no sentence about {}", kind.name());
    }
}

#[test]
fn an_election_and_a_write_are_described() {
    let mut run = Run::new(&Setup::new(3, 7)).unwrap();
    run.run_until(600_000);
    run.act(put("x", "1")).unwrap();
    run.run_until(900_000);
    let all: Vec<String> = sentences(&run).iter().map(ToString::to_string).collect();
    let leader = run.world().servers().iter().find(|server| server.node.is_leader()).unwrap().node.id();
    for expected in [
        format!("{leader} times out and becomes a candidate in term 1 (§5.2)."),
        format!("{leader} has written its vote for itself in term 1 to disk. It requests votes from S"),
        format!(" votes for {leader} in term 1 (§5.2, §5.4.1)."),
        format!(" to disk. It sends its vote to {leader} (§5.1, D3.8)."),
        format!("{leader} becomes leader in term 1. It was elected by 2 of 3 servers: S1 and S2 (§5.2)."),
        format!("{leader} appends x = 1 to its log as entry 1. It sends the entry to S"),
        format!(" appends entry 1 from {leader} (§5.3)."),
        format!(
            "{leader} commits x = 1 (entry 1). It counted acknowledgements from 2 of 3 servers: S1 and S2 (§5.3, §5.4.2)."
        ),
        format!("{leader}'s reply reaches C1: x = 1 succeeded (§8)."),
        format!(" learns from {leader} that entry 1 is committed (§5.3)."),
    ] {
        assert!(all.iter().any(|text| text.contains(&expected)), "missing: {expected}\n{}", all.join("\n"));
    }
}

#[test]
fn a_commit_names_those_whose_copies_counted_then_and_not_those_of_today() {
    let mut run = by_hand("S1:L2 12 / S2:F1 1 / S3:F1 1 / S4:F1 1 / S5:F1 1", &[]);
    run.act(Action::Send { from: s(1), to: s(4), empty: false }).unwrap();
    run.act(Action::Send { from: s(1), to: s(2), empty: false }).unwrap();
    for _ in 0..3 {
        for (from, to) in [(1, 4), (4, 1), (1, 2), (2, 1)] {
            deliver(&mut run, from, to);
        }
    }
    let text = sentences(&run).iter().find(|s| s.kind == EventCategory::Commit).unwrap().to_string();
    assert_eq!(
        text,
        "S1 commits entries 1–2. It counted acknowledgements from 3 of 5 servers: S1, S2 and S4 (§5.3, §5.4.2)."
    );
}

#[test]
fn a_sentence_concerns_the_servers_that_it_names_and_no_others() {
    let mut run = by_hand("S1:F1 1 / S2:F1 1 / S3:F1 1 / S4:F1 1 / S5:F1 1", &[]);
    start_election(&mut run, 1);
    for voter in [2, 4] {
        deliver(&mut run, 1, voter);
        deliver(&mut run, voter, 1);
    }
    let all = sentences(&run);
    let won = all.iter().find(|sentence| sentence.text.name() == "event-wins").unwrap();
    assert_eq!(
        won.text.to_string(),
        "S1 becomes leader in term 2. It was elected by 3 of 5 servers: S1, S2 and S4"
    );
    assert_eq!(won.servers, [s(1), s(2), s(4)].into_iter().collect());
}

#[test]
fn a_refused_action_says_why_nothing_came_of_it() {
    let mut run = Run::new(&Setup::new(3, 1)).unwrap();
    run.act(Action::Restart { server: s(1) }).unwrap_err();
    run.act(Action::Crash { server: s(7) }).unwrap_err();
    let all: Vec<String> = sentences(&run).iter().map(ToString::to_string).collect();
    assert!(all[0].starts_with("Cannot restart S1: S1 has not crashed"), "{}", all[0]);
    assert!(all[1].contains("there is no S7; the servers are S1 to S3"), "{}", all[1]);
}

#[test]
fn a_refusal_of_appendentries_names_the_index_and_the_end_of_the_log() {
    let mut run = by_hand("S1:L7 1112 / S2:F1 11 / S3:F1 111", &[]);
    run.act(Action::Send { from: s(1), to: s(2), empty: false }).unwrap();
    deliver(&mut run, 1, 2);
    let event = deciding(&run, Rule::PrevLogIndex);
    assert_eq!(
        event_text(&run, event),
        "S2 rejects S1's AppendEntries: it doesn't have entry 4. The request has prevLogIndex 4, but the log ends at entry 2 (§5.3)."
    );
    assert_eq!(decided_by(event), Some(Rule::PrevLogIndex));
}

#[test]
fn why_an_entry_is_not_committed_names_who_is_missing_or_the_old_term() {
    let run = by_hand("S1:L4 12 c1 / S2:F2 12 / S3:F2 12 / S4:x1 1 / S5:F3 13", &[]);
    let why = |index| why_not_committed(run.world(), Index(index));
    assert_eq!(why(1), "Entry 1 is committed. S1's commitIndex is 1.");
    assert_eq!(
        why(2),
        "As far as S1 knows, entry 2 is stored only on S1. To be committed, it must be stored by 3 of 5 voters. No acknowledgement has come \
         from S2, S3, S4 (down) and S5 (§5.3)."
    );
    assert_eq!(why(3), "S1 is the leader, but it doesn't have entry 3. Its log ends at index 2.");

    let mut run = by_hand("S1:L4 12 c1 / S2:F2 12 / S3:F2 12", &[]);
    run.act(Action::Send { from: s(1), to: s(2), empty: false }).unwrap();
    deliver(&mut run, 1, 2);
    deliver(&mut run, 2, 1);
    let why = why_not_committed(run.world(), Index(2));
    assert!(
        why.starts_with(
            "Entry 2 is stored by a majority (S1 and S2), but it is from term 2, and S1 is the leader for term 4."
        ),
        "{why}"
    );
    let event = deciding(&run, Rule::CommitOnlyCurrentTerm);
    assert_eq!(decided_by(event), Some(Rule::CommitOnlyCurrentTerm));
    assert!(
        event_text(&run, event)
            .contains("The last entry with enough copies is from term 2, not from the current term 4")
    );

    let run = by_hand("S1:F4 12 / S2:F2 12 / S3:F2 12", &[]);
    assert!(why_not_committed(run.world(), Index(2)).starts_with("There is no leader at the moment"));
    assert!(why_not_committed(run.world(), Index(0)).starts_with("There is no leader at the moment"));
}

#[test]
fn everyone_says_whom_it_believes_to_lead() {
    let mut run = by_hand("S1:L4 12 / S2:F2 12 / S3:C4 12 / S4:x1 1", &[]);
    run.act(Action::Send { from: s(1), to: s(2), empty: false }).unwrap();
    deliver(&mut run, 1, 2);
    assert_eq!(
        who_believes(run.world()),
        [
            "S1 considers itself the leader for term 4.",
            "S2 considers S1 the leader for term 4.",
            "S3 is a candidate in term 4 and doesn't know who the leader is.",
            "S4 is down.",
        ]
    );
}

#[test]
fn a_vote_is_tried_on_clones_and_agrees_with_what_then_happens() {
    let state = "S1:F4 1122224 / S2:F3 1113 / S3:F2 11222 / S4:F1 1 / S5:F2 112222";
    for candidate in 1..=5 {
        for voter in (1..=5).filter(|&voter| voter != candidate) {
            let mut run = by_hand(state, &[]);
            let digest = run.digest();
            let verdict = would_vote(run.world(), s(voter), s(candidate)).unwrap();
            assert_eq!(run.digest(), digest);
            start_election(&mut run, candidate);
            deliver(&mut run, candidate, voter);
            let vote = run.events().iter().rev().find_map(|event| why_vote(event)).unwrap();
            assert_eq!(vote.granted, verdict.granted, "{}", verdict.sentence);
            assert!(verdict.guards.len() >= 2 && verdict.sentence.contains("would"), "{}", verdict.sentence);
        }
    }
}

#[test]
fn who_can_win_is_answered_with_names_and_reasons() {
    let run = by_hand("S1:x4 1122224 / S2:F3 1113 / S3:F2 11222 / S4:F1 1 / S5:F2 112222", &[]);
    let wins = |n| forecast_election(run.world(), s(n)).map(|ballot| ballot.wins);
    assert_eq!(
        (1..=5).map(wins).collect::<Vec<_>>(),
        [Err("S1 is down".to_string()), Ok(true), Ok(false), Ok(false), Ok(true)]
    );
    let why = forecast_election(run.world(), s(3)).unwrap().why_not().unwrap().to_string();
    assert!(
        why.starts_with("only S3 and S4 would vote for it. S2 would deny its vote because the candidate's "),
        "{why}"
    );
    assert!(why.contains("S1 cannot be reached"), "{why}");
    assert!(would_vote(run.world(), s(1), s(2)).unwrap_err().contains("down"));
    assert!(would_vote(run.world(), s(2), s(9)).unwrap_err().contains("no S9"));
}

#[test]
fn whoever_gives_up_what_it_was_is_named_with_the_reason() {
    let heartbeat = Action::Send { from: s(2), to: s(1), empty: false };
    let election = Action::Fire { server: s(2), timer: Timer::Election };
    for (state, action, expected) in [
        (
            "S1:L1 / S2:L2 / S3:F2",
            &heartbeat,
            "S1 steps down: term 2 has begun. It now follows S2 (§5.1, §5.2).",
        ),
        (
            "S1:C1 / S2:L2 / S3:F2",
            &heartbeat,
            "S1 gives up its candidacy: term 2 has begun. It now follows S2 (§5.1, §5.2).",
        ),
        ("S1:C2 / S2:L2 / S3:F2", &heartbeat, "S1 gives up its candidacy. It now follows S2 (§5.2)."),
        (
            "S1:P1 / S2:L2 / S3:F2",
            &heartbeat,
            "S1 gives up its PreVote: term 2 has begun. It now follows S2 (§5.1, §5.2).",
        ),
        (
            "S1:C1 / S2:L2 1 / S3:F2 1",
            &heartbeat,
            "S1 gives up its candidacy: term 2 has begun. It rejects S2's AppendEntries: its log is empty. It has no entry at prevLogIndex 1 (§5.1, §5.3).",
        ),
        (
            "S1:L1 / S2:F1 / S3:F1",
            &election,
            "S1 steps down: term 2 has begun. It votes for S2 in term 2 (§5.1, §5.2, §5.4.1).",
        ),
        (
            "S1:L1 1 / S2:F1 / S3:F1",
            &election,
            "S1 steps down: term 2 has begun. It denies its vote to S2 in term 2: S2's log is out of date. S2's log is empty, but S1's is not",
        ),
    ] {
        let mut run = by_hand(state, &[]);
        run.act(action.clone()).unwrap();
        settle(&mut run);
        deliver(&mut run, 2, 1);
        let gave_up = |event: &&std::sync::Arc<Event>| {
            event.server == Some(s(1)) && matches!(event.what, EventKind::Delivered { .. })
        };
        let event = run.events().iter().find(gave_up).expect("it arrives");
        let sentence = event_text(&run, event);
        assert!(sentence.starts_with(expected), "{state}\n{sentence}\n{expected}");
    }
}
