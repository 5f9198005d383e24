//! Helpers that play the scripts with a rule off, and write their recordings.
use super::common::*;
use serde::Serialize;
use wavetank::kv::Op;
use wavetank::learn::broken_rules;
use wavetank::raft::{ConfigChange, ReadMode, Rule};
use wavetank::sim::{Action, ClientId, Endpoint, FinishedRequest, PacketName, RequestOutcome, Setup};
use wavetank::timeline::{Recording, Run};

/// Three servers with one entry.
pub const THREE: &str = "S1:F1 1 / S2:F1 1 / S3:F1 1";
/// Three servers, the first of which leads.
pub const LED: &str = "S1:L2 2 / S2:F2 2 / S3:F2 2";

/// The setup and initial state of a script, and whether it uses manual mode.
pub struct BrokenRuleScriptSetup<'a> {
    setup: Setup,
    start: &'a str,
    by_hand: bool,
}

/// Starts in manual mode from a shorthand state.
pub fn by_hand(setup: Setup, start: &str) -> BrokenRuleScriptSetup<'_> {
    BrokenRuleScriptSetup { setup, start, by_hand: true }
}

/// Starts a timed run from a shorthand state.
pub fn in_time(setup: Setup, start: &str) -> BrokenRuleScriptSetup<'_> {
    BrokenRuleScriptSetup { setup, start, by_hand: false }
}

/// Plays a script in manual mode with the rule off, and checks its recording.
#[track_caller]
pub fn falls(rule: Rule, start: &str, script: impl Fn(&mut Run)) {
    falls_in(rule, by_hand(Setup::new(5, 1), start), script);
}

/// Like [`falls`], with a custom setup.
#[track_caller]
pub fn falls_in(rule: Rule, begin: BrokenRuleScriptSetup, script: impl Fn(&mut Run)) {
    falls_as(rule, None, begin, script);
}

/// Like [`falls_in`], for a rule with several recordings.
#[track_caller]
pub fn falls_as(rule: Rule, variant: Option<&str>, begin: BrokenRuleScriptSetup, script: impl Fn(&mut Run)) {
    let row = broken_rules::of(rule).find(|row| row.variant == variant).expect("the table has a row for it");
    let BrokenRuleScriptSetup { setup, start, by_hand } = begin;
    let off: Vec<Rule> = [rule].iter().chain(row.besides).copied().collect();
    let setup = without(&setup, &off);
    let mut run = if by_hand { manual_state(&setup, start) } else { state_with(&setup, start) };
    script(&mut run);
    compare(&row.name(), &lines(&run.recording()));
}

/// Compares the recording with the shipped file, or overwrites that in golden mode.
#[track_caller]
fn compare(name: &str, now: &str) {
    let file = format!("{}/static/broken/{name}.json", env!("CARGO_MANIFEST_DIR"));
    if std::env::var("WAVETANK_GOLDEN").is_ok_and(|value| value == "write") {
        std::fs::write(&file, now).expect("the recording can be written");
    }
    let golden = std::fs::read_to_string(&file).unwrap_or_default();
    assert!(
        golden == now,
        "{file} is not what the script does: see tests/it/learn/broken_rules.rs on how to write it"
    );
}

/// A recording as JSON, with an action a line.
fn lines(recording: &Recording) -> String {
    fn json(part: &impl Serialize) -> String {
        serde_json::to_string(part).expect("a recording is plain data")
    }
    let Recording { semantics, start, setup, actions, end } = recording;
    let actions: Vec<String> = actions.iter().map(json).collect();
    let parts = [
        format!("\"format\":1,\"semantics\":{semantics}"),
        format!("\"start\":{}", json(start)),
        format!("\"setup\":{}", json(setup)),
        format!("\"actions\":[\n{}\n]", actions.join(",\n")),
        format!("\"end\":{}", json(end)),
    ];
    format!("{{{}}}\n", parts.join(",\n"))
}

// Membership and replication.

/// A new server starts.
#[track_caller]
pub fn boot(run: &mut Run, n: u8) {
    act(run, Action::Boot { server: s(n) });
    settle(run);
}

/// Starts a configuration change at a leader.
#[track_caller]
pub fn change(run: &mut Run, at: u8, change: ConfigChange) {
    act(run, Action::Change { change, at: Some(s(at)) });
    settle(run);
}

/// Appends a command to a leader's log and disk, without replicating it.
#[track_caller]
pub fn propose_unheard(run: &mut Run, n: u8, text: &str) {
    propose(run, n, text);
    settle(run);
    drop_all(run, |message| message.from == s(n));
}

/// Replicates the leader's whole log and its commitIndex to a server.
#[track_caller]
pub fn bring(run: &mut Run, from: u8, to: u8) {
    for _ in 0..20 {
        replicate(run, from, to);
        let (leader, follower) = (&server(run, from).node, &server(run, to).node);
        if !leader.is_leader()
            || (leader.log().last_index() == follower.log().last_index()
                && leader.log().last_term() == follower.log().last_term()
                && leader.commit() == follower.commit())
        {
            return drop_all(run, |message| message.from == s(from) || message.to == s(from));
        }
    }
    panic!("S{to} is not brought up to S{from}\n{}", recent_events(run));
}

/// Replicates the leader's whole log to a server.
#[track_caller]
pub fn bring_entries(run: &mut Run, from: u8, to: u8) {
    for _ in 0..20 {
        replicate(run, from, to);
        let (leader, follower) = (&server(run, from).node, &server(run, to).node);
        if leader.log().last_index() == follower.log().last_index() {
            return drop_all(run, |message| message.from == s(from) || message.to == s(from));
        }
    }
    panic!("S{to} is not brought up to S{from}\n{}", recent_events(run));
}

/// Makes the leader step down, and be elected again by these voters.
#[track_caller]
pub fn elect_again(run: &mut Run, n: u8, voters: &[u8]) {
    act(run, Action::StepDown { server: s(n) });
    settle(run);
    drop_all(run, |_| true);
    elect_by(run, n, voters);
    drop_all(run, |_| true);
}

/// Appends a command at a new leader, and replicates it over these servers' conflicting entries.
#[track_caller]
pub fn goes_on(run: &mut Run, n: u8, followers: &[u8]) {
    propose_unheard(run, n, "something else");
    for &follower in followers {
        bring_entries(run, n, follower);
    }
    let node = &server(run, n).node;
    assert_eq!(node.commit(), node.log().last_index(), "{}", recent_events(run));
}

// Clients.

/// The endpoint of the user's client.
const CLIENT: Endpoint = Endpoint::Client(ClientId(1));

/// Makes the client send a request to a server.
#[track_caller]
pub fn ask_of(run: &mut Run, n: u8, op: Op, mode: Option<ReadMode>) {
    act(run, Action::Submit { op, to: Some(s(n)), mode, client: None });
}

/// Returns a read of x.
pub fn get() -> Op {
    Op::Get { key: "x".into() }
}

/// Returns an increment of x.
pub fn increment() -> Op {
    Op::Increment { key: "x".into() }
}

fn with_client(run: &Run, like: impl Fn(&PacketName) -> bool) -> Vec<PacketName> {
    let mut names: Vec<PacketName> =
        run.world().network().packets().map(|packet| packet.name).filter(like).collect();
    names.sort_unstable();
    names
}

/// The answers on their way to the client.
pub fn answers(run: &Run) -> Vec<PacketName> {
    with_client(run, |name| name.to == CLIENT)
}

/// Delivers the client's request.
#[track_caller]
pub fn arrives(run: &mut Run) {
    for message in with_client(run, |name| name.from == CLIENT) {
        act(run, Action::Deliver { message });
        settle(run);
    }
}

/// Delivers the responses to the client.
#[track_caller]
pub fn answered(run: &mut Run) {
    for message in answers(run) {
        act(run, Action::Deliver { message });
    }
}

/// Returns the client's requests and results, oldest first: `x←1: OK, x?: 1`.
pub fn client_results(run: &Run) -> String {
    let say = |FinishedRequest { op, outcome, .. }: &FinishedRequest| match outcome {
        RequestOutcome::Done(output) => format!("{op}: {output}"),
        RequestOutcome::Failed => format!("{op}: failed"),
        RequestOutcome::Unknown => format!("{op}: unknown"),
    };
    run.world().clients()[0].finished.iter().map(say).collect::<Vec<_>>().join(", ")
}

/// Advances time until the client's request has finished.
#[track_caller]
pub fn until_answered(run: &mut Run, within_ms: u64) {
    until(run, within_ms, "the client knows", |run| run.world().clients()[0].call.is_none());
}
