//! New clusters that begin as real systems do: with entries in their logs, or with an election that needs every vote.

use crate::common;

use common::{any_leader, crash, leader, log, restart, s, wait};
use wavetank::explain::{EventDescriptionContext, forecast_election, sentence};
use wavetank::raft::{Options, Term};
use wavetank::sim::{Action, Bootstrap, ScheduledFaultKind, Setup, SimOptions};
use wavetank::timeline::Run;

fn cluster(options: SimOptions, seed: u64) -> Run {
    Run::new(&Setup {
        options: SimOptions { raft: Options { noop: true, ..options.raft }, ..options },
        ..Setup::new(3, seed)
    })
    .unwrap()
}

/// A new cluster that needs every vote, after one of its servers has been down for a while.
fn waiting(ms: u64) -> Run {
    let mut run = cluster(
        SimOptions { raft: Options { unanimous_start: true, ..Options::default() }, ..SimOptions::default() },
        1,
    );
    crash(&mut run, 3);
    wait(&mut run, ms);
    run
}

#[test]
fn only_the_first_leader_needs_every_vote_and_waiting_for_it_violates_nothing() {
    let mut run = waiting(30_000);
    assert_eq!((leader(&run), run.violations()), (None, &[][..]));
    restart(&mut run, 3);
    let first = any_leader(&mut run);
    wait(&mut run, 200);
    crash(&mut run, first.number());
    assert_ne!(any_leader(&mut run), first);
}

#[test]
fn explanations_say_why_a_majority_is_not_enough() {
    let run = waiting(1000);
    let scene = EventDescriptionContext::of(&run);
    let text: String = scene.trace.iter().map(|event| sentence(event, scene).text.to_string()).collect();
    assert!(text.contains("needs every vote") && !text.contains("majority"), "{text}");
    let why = forecast_election(run.world(), s(1)).unwrap().why_not().unwrap().to_string();
    assert!(why.ends_with("a candidate whose log is empty needs every vote"), "{why}");
}

#[test]
fn first_entries_survive_faults_and_their_term_has_no_leader() {
    for (bootstrap, first) in [(Bootstrap::Configuration, "1"), (Bootstrap::Members, "111")] {
        for seed in 0..10 {
            let mut run =
                cluster(SimOptions { bootstrap, workload_every_us: 100_000, ..SimOptions::default() }, seed);
            assert_eq!(log(&run, 2), first);
            crash(&mut run, 1);
            restart(&mut run, 1);
            for fault in [ScheduledFaultKind::CrashLeader, ScheduledFaultKind::Partition] {
                run.act(Action::Schedule { fault, every_us: 1_500_000, for_us: Some(400_000) }).unwrap();
            }
            wait(&mut run, 5000);
            assert_eq!((run.violations(), run.checker().leader_of(Term(1))), (&[][..], None));
            assert!(run.checker().committed().0 > 5);
        }
    }
}
