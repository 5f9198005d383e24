//! Tests the clients that share a server's cuts and links, and which reads count as stale.

use crate::common::{act, crash, groups, put, s, server, until, wait};
use wavetank::kv::{KvOutput, Op};
use wavetank::learn::scenario::play;
use wavetank::raft::ReadMode;
use wavetank::sim::{Action, ClientId, FinishedRequest, RequestOutcome, Setup};
use wavetank::timeline::{Run, RunDocument};

/// Plays commands on five servers, after S1 was elected.
fn after(commands: &str) -> Run {
    let run = play(&format!("timeout S1\nwait 100ms\n{commands}"), &Setup::new(5, 3)).unwrap().run;
    assert_eq!(run.violations(), []);
    run
}

fn last(run: &Run, host: u8) -> &FinishedRequest {
    run.world().client(ClientId::local_to(s(host))).unwrap().finished.back().unwrap()
}

fn entries(run: &Run, n: u8) -> u64 {
    server(run, n).node.log().last_index().0
}

fn submit_at(run: &mut Run, host: u8, op: Op, mode: Option<ReadMode>) {
    act(run, Action::Submit { op, to: None, mode, client: Some(ClientId::local_to(s(host))) });
}

#[test]
fn without_an_open_session_nothing_is_sent_twice() {
    use RequestOutcome::{Failed, Unknown};
    // The attempt to open a session does not carry the command.
    for (option, request, outcome) in
        [("", "x = 2", Unknown), ("", "get x", Unknown), ("set sessions on", "x = 2", Failed)]
    {
        let run = after(&format!("{option}\npartition S1 S2\nclient S2 {request}\nwait 7s"));
        assert_eq!((entries(&run, 1), entries(&run, 3)), (1, 0), "{option} {request}");
        assert_eq!(last(&run, 2).outcome, outcome, "{option} {request}");
    }
}

#[test]
fn in_an_open_session_a_write_is_sent_again_and_takes_effect_once() {
    let run = after(
        "set sessions on\nclient S1 increment n\npartition S1 S2\nclient S1 increment n\nwait 1200ms\nheal",
    );
    assert_eq!(last(&run, 1).outcome, RequestOutcome::Done(KvOutput::Value(Some("2".into()))));
    assert_eq!(server(&run, 1).store.get("n"), Some("2"));
}

#[test]
fn a_write_waits_for_a_leader_that_it_can_reach() {
    for fault in ["partition S1 S2", "kill S1"] {
        let run = after(&format!("{fault}\nwait 0ms\nclient S3 x = 3"));
        assert_eq!(
            (&last(&run, 3).outcome, entries(&run, 1), entries(&run, 3)),
            (&RequestOutcome::Done(KvOutput::Done), 0, 1)
        );
    }
}

#[test]
fn a_write_that_reaches_no_leader_has_failed() {
    for fault in ["partition S4 S5", "kill S5", "cut S5 S1"] {
        let run = after(&format!("{fault}\nclient S5 x = 1"));
        assert_eq!((&last(&run, 5).outcome, entries(&run, 1)), (&RequestOutcome::Failed, 0), "{fault}");
    }
}

#[test]
fn waiting_on_a_side_without_a_leader_violates_no_liveness() {
    let run = after(&format!("partition S4 S5\n{}wait 26s", "client S5 x = 1\nwait 0ms\n".repeat(4)));
    assert_eq!(last(&run, 5).outcome, RequestOutcome::Failed);
}

#[test]
fn an_overwritten_write_fails_and_leaves_the_newer_value() {
    let run = after("partition S1 S2\nclient S3 x = 3\nclient S1 x = 2\nwait 100ms\nheal");
    assert_eq!(
        (&last(&run, 1).outcome, server(&run, 1).store.get("x")),
        (&RequestOutcome::Failed, Some("3"))
    );
}

#[test]
fn a_local_client_has_the_links_of_its_server() {
    let run = after("latency S1 S2 60ms\nclient S2 x = 1\nclient S3 x = 2");
    let [far_us, near_us] = [2, 3].map(|host| last(&run, host).returned_us - last(&run, host).called_us);
    assert!(far_us > 160_000 && near_us < 100_000, "{far_us} {near_us}");
}

#[test]
fn all_fifteen_clients_work_at_once_and_replay_from_a_file() {
    let mut commands: String = (1..=9).rev().map(|n| format!("client S{n} k{n} = 1\nwait 0ms\n")).collect();
    // The last client has to time out too.
    commands += "workload 5 clients 100ms\nx = 1\npause S9\nclient S9 x = 2";
    let run = play(&commands, &Setup::new(9, 1)).unwrap().run;
    let is_served =
        |client: &&wavetank::sim::Client| matches!(client.finished[0].outcome, RequestOutcome::Done(_));
    assert_eq!(run.world().clients().iter().filter(is_served).count(), 15);
    assert_eq!(last(&run, 9).outcome, RequestOutcome::Unknown);

    let document = RunDocument::from_text(&RunDocument::of(run.recording()).to_json()).unwrap();
    assert_eq!(Run::replay(&document.branch().unwrap().recording).unwrap().digest(), run.digest());
}

#[test]
fn only_the_servers_of_the_run_have_clients() {
    let action =
        Action::Submit { op: put("x", "1"), to: None, mode: None, client: Some(ClientId::local_to(s(6))) };
    assert!(after("").act(action).unwrap_err().to_string().contains("S6"));
    assert_eq!(
        ["C7", "C10", "C11", "C19", "C20"].map(|name| name.parse::<ClientId>().is_ok()),
        [false, false, true, true, false]
    );
}

#[test]
fn a_read_is_stale_only_if_it_misses_a_committed_value() {
    for (write, missed) in
        [("x = 2", Some(Some("2"))), ("delete x", Some(None)), ("y = 2", None), ("x = 1", None)]
    {
        let run = after(&format!("x = 1\npartition S1\nclient S3 {write}\nclient S1 get x --mode local"));
        assert_eq!(
            run.checker().stale_read(last(&run, 1)).map(|it| it.committed.as_deref()),
            missed,
            "{write}"
        );
    }
}

#[test]
fn a_read_during_a_write_may_return_either_value() {
    let mut values = Vec::new();
    for delay_ms in 0..50 {
        let run = after(&format!("client S1 x = 1\nx = 2\nwait {delay_ms}ms\nclient S1 get x --mode local"));
        assert_eq!(run.checker().stale_read(last(&run, 1)), None, "{delay_ms}");
        values.push(last(&run, 1).outcome.clone());
    }
    assert_ne!(values.first(), values.last());
}

#[test]
fn a_read_is_stale_also_if_only_a_crashed_leader_knew_of_the_commit() {
    let mut run = after("x = 1");
    submit_at(&mut run, 1, put("x", "2"), None);
    until(&mut run, 200, "the commit", |run| run.checker().committed().0 == 2);
    act(&mut run, groups("1 2345"));
    crash(&mut run, 1);
    submit_at(&mut run, 2, Op::get("x"), Some(ReadMode::Local));
    wait(&mut run, 50);
    assert_eq!(run.checker().stale_read(last(&run, 2)).unwrap().committed.as_deref(), Some("2"));
}
