//! Tests the linearizability check during a run. Stale reads caused by broken rules are in
//! `tests/it/learn/broken_rules/reads.rs`.

use crate::common;

use common::*;
use wavetank::check::Property;
use wavetank::check::history::ClientHistory;
use wavetank::check::linearizability::{LinearizabilityVerdict, STEPS, check};
use wavetank::export::{history, replay_into};
use wavetank::kv::{KvOutput, Op};
use wavetank::raft::{ReadMode, Rule};
use wavetank::sim::{Action, ClientId, Endpoint, RequestOutcome, Setup};
use wavetank::timeline::Run;

const LED: &str = "S1:L2 2 / S2:F2 2 / S3:F2 2";

fn increment() -> Op {
    Op::Increment { key: "x".into() }
}

fn get() -> Op {
    Op::Get { key: "x".into() }
}

fn value(text: &str) -> RequestOutcome {
    RequestOutcome::Done(KvOutput::Value(Some(text.into())))
}

/// Returns the run's verdict, and asserts that checking its exported history agrees.
#[track_caller]
fn broken(run: &Run) -> Vec<Property> {
    let mut text = Vec::new();
    replay_into(&run.recording(), &mut history::ClientHistoryExporter::new(&mut text)).unwrap();
    let history = ClientHistory::parse(&String::from_utf8(text).unwrap()).unwrap();
    let found = common::broken(run);
    let well = !found.contains(&Property::Linearizability);
    let verdict = check(&history, STEPS);
    assert_eq!(verdict == LinearizabilityVerdict::Yes, well, "{verdict:?}\n{}", history.to_json());
    found
}

/// The client asks, and the first answer is lost on its way.
#[track_caller]
fn ask_and_lose_the_answer(run: &mut Run, op: Op) {
    submit(run, op);
    let answer = |run: &Run| {
        let mut names = run.world().network().packets().map(|packet| packet.name);
        names.find(|name| matches!(name.to, Endpoint::Client(_)))
    };
    until(run, 1000, "an answer is on its way", |run| answer(run).is_some());
    let message = answer(run).expect("it was just seen");
    act(run, Action::Drop { message });
    until(run, 10_000, "the client knows", |run| run.world().clients()[0].call.is_none());
}

#[test]
fn without_a_session_what_is_asked_again_may_take_effect_twice() {
    let mut run = state_with(&Setup::new(3, 1), LED);
    ask_and_lose_the_answer(&mut run, increment());
    assert_eq!(outcome(&run), Some(value("2")), "it did, and the client may believe so");
    assert_eq!(ask(&mut run, increment()), value("3"));
    assert_eq!(ask(&mut run, get()), value("3"));
    assert_eq!(broken(&run), []);
}

#[test]
fn with_a_session_it_takes_effect_once_or_the_property_is_violated() {
    for (rule_is_on, expected) in [(true, "1"), (false, "2")] {
        let mut setup = Setup::new(3, 1);
        setup.options.sessions = true;
        let setup = if rule_is_on { setup } else { without(&setup, &[Rule::Sessions]) };
        let mut run = state_with(&setup, LED);
        assert_eq!(ask(&mut run, put("y", "1")), RequestOutcome::Done(KvOutput::Done));
        ask_and_lose_the_answer(&mut run, increment());
        assert_eq!(outcome(&run), Some(value(expected)));
        assert_eq!(broken(&run).contains(&Property::Linearizability), !rule_is_on, "{:?}", run.violations());
    }
}

#[test]
fn a_proposal_by_hand_may_take_effect_at_any_time_after_it_or_never() {
    let mut run = state_with(&Setup::new(3, 1), LED);
    assert_eq!(ask(&mut run, put("x", "1")), RequestOutcome::Done(KvOutput::Done));
    act(&mut run, Action::Propose { server: s(1), op: put("x", "7") });
    assert_eq!(ask(&mut run, get()), value("7"));
    assert_eq!(broken(&run), []);
}

/// Reads from the stale leader S1, after S3 has acknowledged a write that S1 has not seen.
fn stale_read(mode: ReadMode) -> Run {
    let setup = without(&Setup::new(3, 1), &[Rule::ReadConfirmed]);
    let mut run = state_with(&setup, LED);
    // S1 has committed an entry of its own term, so it may serve reads.
    assert_eq!(ask(&mut run, put("y", "1")), RequestOutcome::Done(KvOutput::Done));
    act(&mut run, groups("1 23"));
    elect(&mut run, 3);
    act(&mut run, Action::Submit { op: put("x", "1"), to: Some(s(3)), mode: None, client: None });
    until(&mut run, 1000, "it is written", |run| run.world().clients()[0].call.is_none());
    act(&mut run, Action::Submit { op: get(), to: Some(s(1)), mode: Some(mode), client: None });
    until(&mut run, 1000, "it is read", |run| run.world().clients()[0].call.is_none());
    assert_eq!(outcome(&run), Some(RequestOutcome::Done(KvOutput::Value(None))));
    run
}

#[test]
fn a_stale_read_violates_the_property_and_the_violation_names_what_was_overlooked() {
    let run = stale_read(ReadMode::ReadIndex);
    assert_eq!(broken(&run), [Property::Linearizability]);
    let [violation] = run.violations() else { panic!("{:?}", run.violations()) };
    assert_eq!(violation.property, Property::Linearizability);
    let values: Vec<String> =
        violation.values.iter().map(|fact| format!("{}: {}", fact.label, fact.text)).collect();
    assert_eq!(values.len(), 2, "{values:?}");
    assert_eq!(values[0], "reply to C1's ‘get x’: (nothing)");
    assert!(values[1].starts_with("possible value of x: ‘1’ after C1's x = 1 (sent at "), "{values:?}");
    // When the write was asked for, when the read was, and when it was answered.
    let [wrote, asked, answered] = violation.events[..] else { panic!("{:?}", violation.events) };
    assert!(wrote < asked && asked < answered && answered == violation.event);
}

#[test]
fn local_reads_guarantee_nothing() {
    assert_eq!(broken(&stale_read(ReadMode::Local)), []);
}

// In manual mode all events have the same time, but are still ordered.

/// Manually delivers the client's requests and their answers.
fn client_by_hand(run: &mut Run) {
    let is_client = |end: Endpoint| matches!(end, Endpoint::Client(_));
    let next = |run: &Run| {
        let mut names = run.world().network().packets().map(|packet| packet.name);
        names.find(|name| is_client(name.from) || is_client(name.to))
    };
    while let Some(message) = next(run) {
        act(run, Action::Deliver { message });
        settle(run);
    }
}

#[test]
fn a_stale_read_is_one_where_time_is_frozen() {
    let off = [Rule::ReadConfirmed, Rule::ReadAfterOwnTermCommit];
    let mut run = manual_state(&without(&Setup::new(3, 1), &off), LED);
    elect_by(&mut run, 3, &[2]);
    act(&mut run, Action::Submit { op: put("x", "1"), to: Some(s(3)), mode: None, client: None });
    client_by_hand(&mut run);
    replicate(&mut run, 3, 2);
    client_by_hand(&mut run);
    assert_eq!(outcome(&run), Some(RequestOutcome::Done(KvOutput::Done)));
    act(
        &mut run,
        Action::Submit { op: get(), to: Some(s(1)), mode: Some(ReadMode::ReadIndex), client: None },
    );
    client_by_hand(&mut run);
    assert_eq!(outcome(&run), Some(RequestOutcome::Done(KvOutput::Value(None))));
    assert_eq!(broken(&run), [Property::Linearizability]);
}

#[test]
fn what_is_proposed_while_somebody_reads_may_be_read_where_time_is_frozen() {
    let mut run = manual_state(&Setup::new(3, 1), LED);
    act(&mut run, Action::Submit { op: get(), to: Some(s(1)), mode: Some(ReadMode::Log), client: None });
    act(&mut run, Action::Propose { server: s(1), op: put("x", "7") });
    settle(&mut run);
    client_by_hand(&mut run);
    replicate(&mut run, 1, 2);
    client_by_hand(&mut run);
    assert_eq!(outcome(&run), Some(value("7")));
    assert_eq!(broken(&run), []);
}

#[test]
fn a_read_is_marked_as_stale_only_if_it_violates_the_property() {
    let mut marks = Vec::new();
    for delay_ms in 0..40 {
        let mut run = state_with(&without(&Setup::new(3, 1), &[Rule::ReadConfirmed]), LED);
        assert_eq!(ask(&mut run, put("y", "1")), RequestOutcome::Done(KvOutput::Done));
        act(&mut run, groups("1 23"));
        elect(&mut run, 3);
        act(&mut run, Action::Submit { op: put("x", "1"), to: Some(s(3)), mode: None, client: None });
        until(&mut run, 1000, "the commit", |run| server(run, 3).store.get("x").is_some());

        // The confirmation is on its way at first.
        wait(&mut run, delay_ms);
        let reader = ClientId::local_to(s(1));
        let mode = Some(ReadMode::ReadIndex);
        act(&mut run, Action::Submit { op: get(), to: None, mode, client: Some(reader) });
        wait(&mut run, 100);

        let read = run.world().client(reader).unwrap().finished.back().unwrap();
        let is_marked = run.checker().stale_read(read).is_some();
        assert_eq!(is_marked, broken(&run) == [Property::Linearizability], "{delay_ms} ms");
        marks.push(is_marked);
    }
    assert_ne!(marks.first(), marks.last());
}
