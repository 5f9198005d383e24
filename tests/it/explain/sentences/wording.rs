//! Tests what the sentences say about deletions, requests, split votes and options.

use super::{by_hand, deliver, put, s, sentences};
use wavetank::kv::Op;
use wavetank::raft::{Index, Options, Rule, Rules, Term, Timer};
use wavetank::sim::{Action, Setup, SimOptions};
use wavetank::timeline::Run;
use wavetank::why_questions::{is_harmless_deletion, split_vote};

/// Returns the run's sentences that contain `part`.
fn lines_with(run: &Run, part: &str) -> Vec<String> {
    sentences(run).iter().map(ToString::to_string).filter(|line| line.contains(part)).collect()
}

/// Has S1 send its entry 2 to S2.
fn send_entry(run: &mut Run) {
    run.act(Action::Mislead { leader: s(1), follower: s(2), next: Index(2) }).unwrap();
    run.act(Action::Send { from: s(1), to: s(2), empty: false }).unwrap();
    deliver(run, 1, 2);
}

/// S2's entry 2 conflicts with the leader's, whose first heartbeat has arrived.
fn conflicting_run() -> Run {
    let mut run = by_hand("S1:L3 13 / S2:F3 12 / S3:F3 1", &[]);
    deliver(&mut run, 1, 2);
    run
}

#[test]
fn a_conflicting_entry_is_discarded_and_one_that_is_there_already_is_not() {
    let mut run = conflicting_run();
    for does in ["discards entry 2 to match S1's log", "already has entry 2"] {
        assert_eq!(lines_with(&run, does).len(), 0, "{does}");
        send_entry(&mut run);
        assert_eq!(lines_with(&run, does).len(), 1, "{does}");
    }
}

#[test]
fn a_deletion_is_harmless_only_if_no_rule_was_ever_off_and_no_disk_has_lied() {
    let is_harmless_after = |actions: &[Action]| {
        let mut run = conflicting_run();
        for action in actions {
            run.act(action.clone()).unwrap();
        }
        send_entry(&mut run);
        assert_eq!(lines_with(&run, "discards entry 2").len(), 1);
        sentences(&run).iter().any(|sentence| is_harmless_deletion(&run, sentence))
    };
    assert!(is_harmless_after(&[]));
    assert!(!is_harmless_after(&[Action::SetDisk { server: s(3), lies: true, fsync: None }]));
    let off_and_on = [Rules::without(&[Rule::LogUpToDate]), Rules::ALL_ON];
    assert!(!is_harmless_after(&off_and_on.map(|off| Action::SetRules { off })));
}

#[test]
fn a_request_to_a_crashed_server_is_reported_as_lost_and_the_client_retries() {
    let mut run = Run::new(&Setup::new(3, 7)).unwrap();
    run.run_until(600_000);
    run.act(put("x", "1")).unwrap();
    run.run_until(900_000);
    let first = run.world().leader().unwrap().node.id();
    run.act(Action::Crash { server: first }).unwrap();
    run.run_until(2_000_000);
    run.act(put("x", "2")).unwrap();
    run.run_until(6_000_000);

    let lost = format!("C1's request x = 2 does not reach {first}, which is down");
    assert_eq!(lines_with(&run, &format!("{lost}. C1 waits for a reply until it times out")).len(), 1);
    assert_eq!(lines_with(&run, " retries ").len(), 1);
}

#[test]
fn a_split_vote_is_named_once_when_the_next_election_starts() {
    let mut run = by_hand("S1:F1 / S2:F1 / S3:F1", &[]);
    run.act(Action::Crash { server: s(3) }).unwrap();
    // S1 leaves term 2 while it can still win. Then S1 and S2 share the votes of term 3.
    for server in [1, 1, 2, 2] {
        super::start_election(&mut run, server);
    }
    assert_eq!(lines_with(&run, "split vote"), [""; 0]);
    assert_eq!(split_vote(&run), Some(Term(3)));
    super::start_election(&mut run, 2);
    super::start_election(&mut run, 1);
    let lines = lines_with(&run, "split vote");
    let [line] = &lines[..] else { panic!("{lines:#?}") };
    assert!(line.starts_with("S2 times out"), "{line}");
    assert!(line.contains("Term 3 ended in a split vote"), "{line}");
}

#[test]
fn a_split_vote_is_named_although_a_server_crashed_long_ago() {
    let mut run = Run::new(&Setup::new(3, 7)).unwrap();
    run.act(Action::Crash { server: s(3) }).unwrap();
    run.run_until(60_000_000);
    run.act(Action::StepDown { server: run.world().leader().unwrap().node.id() }).unwrap();
    let fire = |run: &mut Run, n| run.act(Action::Fire { server: s(n), timer: Timer::Election }).unwrap();
    fire(&mut run, 1);
    fire(&mut run, 2);
    run.run_until(60_100_000);
    let term = split_vote(&run).expect("each has voted for itself");
    fire(&mut run, 1);
    assert_eq!(lines_with(&run, &format!("Term {} ended in a split vote", term.0)).len(), 1);
}

#[test]
fn a_command_of_free_text_is_quoted() {
    let mut run = by_hand("S1:L1 / S2:F1 / S3:F1", &[]);
    run.act(Action::Propose { server: s(1), op: Op::Submit { text: "two".into() } }).unwrap();
    assert_eq!(lines_with(&run, "S1 appends ‘two’ to its log").len(), 1);
}

#[test]
fn a_change_of_options_names_those_that_changed_and_their_values() {
    let mut options =
        SimOptions { raft: Options { noop: true, ..Options::default() }, ..SimOptions::default() };
    let mut run = Run::new(&Setup { options: options.clone(), ..Setup::new(3, 7) }).unwrap();
    let mut set = |options: &SimOptions| {
        run.act(Action::SetOptions { options: options.clone().into() }).unwrap();
        sentences(&run).pop().unwrap().to_string()
    };
    (options.link.latency.max_us, options.link.loss_ppm, options.link.duplicate_ppm) =
        (80_000, 125_000, 1000);
    assert_eq!(
        set(&options),
        "The options change so that ‘latency’ is 10 ms to 80 ms, ‘loss’ is 12.5% and ‘duplicate’ is 0.1%."
    );
    (options.raft.noop, options.link.loss_ppm) = (false, 0);
    assert_eq!(set(&options), "The options change so that ‘noop’ is off and ‘loss’ is 0%.");
}
