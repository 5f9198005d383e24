//! Helpers shared by the integration tests, to build, drive and inspect a simulated cluster.
// Each test program uses only some of these helpers.
#![allow(dead_code)]

pub mod broken_rule_replays;
pub mod cluster_scenarios;
pub mod folders;
pub mod generated;
pub mod golden_fault_runs;
pub mod golden_links;
pub mod node_effects;
pub mod node_harness;
pub mod rule_detection;
pub mod sample_documents;
pub mod seeded_fault_runs;
pub mod seeking;

use std::ops::Div;
use wavetank::check::Property;
use wavetank::kv::Op;
use wavetank::raft::{Index, Message, MessageBody, Rule, Rules, ServerId, ServerSet, Term, Timer};
use wavetank::sim::{
    Action, DropReason, Endpoint, EventId, EventKind, FinishedRequest, PacketContent, PacketName,
    RequestOutcome, Server, Setup, notation,
};
use wavetank::timeline::{Run, StartState};

/// Whether tests run all their seeds. Golden files are always written from all of them.
pub fn is_full() -> bool {
    ["WAVETANK_LONG", "WAVETANK_GOLDEN"].iter().any(|name| std::env::var_os(name).is_some())
}

/// How many seeds a test runs: `full` in `cargo xtask test --long`, and a tenth of them otherwise.
pub fn seeds(full: u64) -> u64 {
    if is_full() { full } else { full.div_ceil(10) }
}

/// Scales the count that a seeded test must exceed to show that it exercised something. Few seeds vary more,
/// so a short run needs only a twentieth.
pub fn least<N: Div<Output = N> + From<u8>>(full: N) -> N {
    if is_full() { full } else { full / N::from(20) }
}

/// Server number `n`.
pub fn s(n: u8) -> ServerId {
    ServerId::new(n).expect("servers are S1 to S9")
}

/// The servers of these numbers: `set("13")` is {S1, S3}.
pub fn set(numbers: &str) -> ServerSet {
    numbers.chars().filter_map(|c| c.to_digit(10)).map(|n| s(n as u8)).collect()
}

/// A partition in shorthand: `groups("12 345")`.
pub fn groups(text: &str) -> Action {
    Action::Partition { groups: text.split_whitespace().map(set).collect() }
}

/// A cluster that has never run.
pub fn cluster(servers: u8, seed: u64) -> Run {
    Run::new(&Setup::new(servers, seed)).expect("the setup makes a run")
}

/// A cluster in the state that the shorthand describes.
pub fn state(text: &str) -> Run {
    state_with(&Setup::new(1, 1), text)
}

/// Like [`state`], with this setup. The shorthand decides the number of servers.
pub fn state_with(setup: &Setup, text: &str) -> Run {
    Run::from_start(setup, StartState::State(text.into())).expect("the shorthand makes a run")
}

/// Like [`state_with`], in manual mode and with the initial messages dropped.
pub fn manual_state(setup: &Setup, text: &str) -> Run {
    let mut run = state_with(setup, text);
    run.act(Action::Manual { on: true }).unwrap();
    drop_all(&mut run, |_| true);
    run
}

/// Asserts that the cluster matches this shorthand. Only what the shorthand can express is compared.
#[track_caller]
pub fn assert_state(run: &Run, expected: &str) {
    let now = notation::write(run.world());
    let expected: Vec<&str> = expected.split('/').map(str::trim).collect();
    let found: Vec<&str> = now.split('/').map(str::trim).collect();
    assert_eq!(found, expected, "at {} µs", run.world().now_us());
}

/// Returns server `n`.
#[track_caller]
pub fn server(run: &Run, n: u8) -> &Server {
    run.world().server(s(n)).expect("the server is there")
}

/// The terms of a server's log: `"1123"`.
pub fn log(run: &Run, n: u8) -> String {
    server(run, n).node.log().iter().map(|entry| entry.term.to_string()).collect()
}

/// commitIndex of a server.
pub fn commit(run: &Run, n: u8) -> u64 {
    server(run, n).node.commit().0
}

/// Returns the running leader with the highest term.
pub fn leader(run: &Run) -> Option<ServerId> {
    let leads = |server: &&Server| server.is_active() && server.node.is_leader();
    run.world().servers().iter().filter(leads).max_by_key(|s| s.node.term()).map(|s| s.node.id())
}

/// Runs until `holds` is true, and returns that time in microseconds. Panics after `within_ms`.
#[track_caller]
pub fn until(run: &mut Run, within_ms: u64, what: &str, holds: impl Fn(&Run) -> bool) -> u64 {
    let limit_us = run.world().now_us() + within_ms * 1000;
    while !holds(run) {
        let more = run.next_us().is_some_and(|next_us| next_us <= limit_us);
        assert!(more && run.step().is_some(), "not within {within_ms} ms: {what}\n{}", recent_events(run));
    }
    run.world().now_us()
}

/// Lets that many milliseconds pass.
pub fn wait(run: &mut Run, ms: u64) {
    let until_us = run.world().now_us() + ms * 1000;
    run.run_until(until_us);
}

/// Describes the last events, for failure messages.
pub fn recent_events(run: &Run) -> String {
    let events = run.events().iter().rev().take(12).rev();
    let lines: Vec<String> = events.map(|e| format!("{} {:?} {:?}", e.at_us, e.server, e.what)).collect();
    format!("{}\n{}", notation::write(run.world()), lines.join("\n"))
}

/// Applies an action, and panics if it is refused.
#[track_caller]
pub fn act(run: &mut Run, action: Action) -> EventId {
    let text = format!("{action:?}");
    run.act(action).unwrap_or_else(|why| panic!("{text} was refused: {why}"))
}

/// Server `n` times out and wins the election that it starts. Returns when all that hear it follow.
#[track_caller]
pub fn elect(run: &mut Run, n: u8) {
    act(run, Action::Fire { server: s(n), timer: Timer::Election });
    until(run, 1000, "the server that timed out is elected", |run| server(run, n).node.is_leader());
}

/// Waits for a leader.
#[track_caller]
pub fn any_leader(run: &mut Run) -> ServerId {
    until(run, 5000, "there is a leader", |run| leader(run).is_some());
    leader(run).expect("there is one")
}

/// Crashes that server.
#[track_caller]
pub fn crash(run: &mut Run, n: u8) {
    act(run, Action::Crash { server: s(n) });
}

/// Restarts that server.
#[track_caller]
pub fn restart(run: &mut Run, n: u8) {
    act(run, Action::Restart { server: s(n) });
}

/// `put key value`.
pub fn put(key: &str, value: &str) -> Op {
    Op::Put { key: key.into(), value: value.into() }
}

/// Submits an operation through the first client, to the server that it believes to be leader.
#[track_caller]
pub fn submit(run: &mut Run, op: Op) {
    act(run, Action::Submit { op, to: None, mode: None, client: None });
}

/// Appends a command directly to leader `n`'s log, without a client.
#[track_caller]
pub fn propose(run: &mut Run, n: u8, text: &str) {
    act(run, Action::Propose { server: s(n), op: Op::Submit { text: text.into() } });
}

/// Returns the outcome of the first client's last finished request.
pub fn outcome(run: &Run) -> Option<RequestOutcome> {
    run.world().clients()[0].finished.back().map(|FinishedRequest { outcome, .. }| outcome.clone())
}

/// Submits and waits for the outcome.
#[track_caller]
pub fn ask(run: &mut Run, op: Op) -> RequestOutcome {
    submit(run, op);
    until(run, 60_000, "the client knows", |run| run.world().clients()[0].call.is_none());
    outcome(run).expect("it was finished")
}

/// Returns the messages in flight from one server to another, in sending order.
pub fn in_flight_between(run: &Run, from: u8, to: u8) -> Vec<(PacketName, Message)> {
    let (from, to) = (Endpoint::Server(s(from)), Endpoint::Server(s(to)));
    let mut found: Vec<_> = run
        .world()
        .network()
        .packets()
        .filter(|packet| packet.name.from == from && packet.name.to == to)
        .filter_map(|packet| match &packet.content {
            PacketContent::Raft(message) => Some((packet.name, message.clone())),
            _ => None,
        })
        .collect();
    found.sort_by_key(|(name, _)| *name);
    found
}

/// Delivers all messages in flight from one server to another.
#[track_caller]
pub fn deliver(run: &mut Run, from: u8, to: u8) {
    let messages = in_flight_between(run, from, to);
    assert!(!messages.is_empty(), "nothing is on its way from S{from} to S{to}\n{}", recent_events(run));
    for (message, _) in messages {
        act(run, Action::Deliver { message });
        settle(run);
    }
}

/// Delivers the pending requests, and then their replies.
#[track_caller]
pub fn deliver_round_trip(run: &mut Run, from: u8, to: u8) {
    deliver(run, from, to);
    deliver(run, to, from);
}

/// In manual mode, completes all pending disk writes.
pub fn settle(run: &mut Run) {
    if run.world().is_manual() {
        while run.next_us().is_some() {
            run.step();
        }
    }
}

/// Fires a server's election timer, and completes its write so that its vote requests are sent.
#[track_caller]
pub fn time_out(run: &mut Run, n: u8) {
    act(run, Action::Fire { server: s(n), timer: Timer::Election });
    settle(run);
}

/// Elects server `n` manually, with the votes of `voters`.
#[track_caller]
pub fn elect_by(run: &mut Run, n: u8, voters: &[u8]) {
    time_out(run, n);
    for &voter in voters {
        deliver_round_trip(run, n, voter);
    }
    assert!(server(run, n).node.is_leader(), "S{n} was to be elected\n{}", recent_events(run));
    drop_all(run, |message| {
        matches!(message.body, MessageBody::RequestVote { .. } | MessageBody::RequestVoteReply { .. })
    });
}

/// Sends a fresh AppendEntries from a leader to a follower, and delivers it and its reply.
#[track_caller]
pub fn replicate(run: &mut Run, from: u8, to: u8) {
    drop_all(run, |message| message.from == s(from) && message.to == s(to));
    act(run, Action::Send { from: s(from), to: s(to), empty: false });
    settle(run);
    deliver_round_trip(run, from, to);
}

/// Sends an empty AppendEntries even if entries are pending, and delivers it and its reply.
#[track_caller]
pub fn heartbeat(run: &mut Run, from: u8, to: u8) {
    act(run, Action::Send { from: s(from), to: s(to), empty: true });
    settle(run);
    deliver_round_trip(run, from, to);
}

/// Drops all messages between servers that match `like`.
pub fn drop_all(run: &mut Run, like: impl Fn(&Message) -> bool) {
    let mut names: Vec<PacketName> = run
        .world()
        .network()
        .packets()
        .filter(|packet| matches!(&packet.content, PacketContent::Raft(message) if like(message)))
        .map(|packet| packet.name)
        .collect();
    names.sort_unstable();
    for message in names {
        act(run, Action::Drop { message });
    }
}

/// Counts the trace's events that match `like`.
pub fn count(run: &Run, like: impl Fn(&EventKind) -> bool) -> usize {
    run.events().iter().filter(|event| like(&event.what)).count()
}

/// How many messages were dropped for this reason.
pub fn dropped(run: &Run, why: DropReason) -> usize {
    count(run, |what| matches!(what, EventKind::Dropped { reason, .. } if *reason == why))
}

/// The setup with these rules off.
pub fn without(setup: &Setup, off: &[Rule]) -> Setup {
    Setup { rules_off: Rules::without(off), ..setup.clone() }
}

/// Returns the violated properties, in order of violation.
pub fn broken(run: &Run) -> Vec<Property> {
    run.violations().iter().map(|violation| violation.property).collect()
}

/// Asserts that every running server has committed up to `index`.
#[track_caller]
pub fn assert_all_committed(run: &Run, index: u64) {
    for server in run.world().servers().iter().filter(|server| server.up) {
        assert_eq!(server.node.commit(), Index(index), "{}", recent_events(run));
    }
}

/// The term of a server.
pub fn term(run: &Run, n: u8) -> Term {
    server(run, n).node.term()
}
