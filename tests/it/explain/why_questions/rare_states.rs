//! Answers in rare states, where the usual sentence would be false.

use super::*;
use common::until;
use wavetank::raft::{Options, RoleName};
use wavetank::why_questions::reset_by;

#[track_caller]
fn says(run: &Run, question: RunQuestion, part: &str) {
    let text = QuestionAtEvent::from(question).answer(run).text;
    assert!(text.contains(part), "{text}");
}

#[test]
fn a_single_voter_has_one_vote() {
    let mut run = by_hand("S1:F1", &[]);
    says(&run, RunQuestion::Server(ServerWhyQuestion::WINS, s(1)), "with the vote of S1.");
    start_election(&mut run, 1);
    says(
        &run,
        RunQuestion::Server(ServerWhyQuestion::ELECTED, s(1)),
        "with the vote of S1. It needed 1 of 1 vote.",
    );
}

#[test]
fn a_joint_configuration_needs_two_majorities() {
    let both = "2 of 3 new and 3 of 5 old voters";
    let mut run = by_hand("S1:L1 1 c1 / S2:F1 1 / S3:F1 1 / S4:F1 1 / S5:F1 1", &[]);
    let change =
        ConfigChange::Joint { voters: ServerSet::first(3), learners: ServerSet::EMPTY, manual: true };
    act(&mut run, Action::Change { change, at: None });
    exchange(&mut run, 1, 2);
    exchange(&mut run, 1, 2);
    let mut stuck = run.clone();
    (3..=5).for_each(|server| act(&mut stuck, Action::Crash { server: s(server) }));
    says(&stuck, RunQuestion::Progress, both);
    start_election(&mut run, 2);
    says(&run, RunQuestion::Server(ServerWhyQuestion::LEADS, s(2)), both);
    says(&run, RunQuestion::Term(Term(2)), both);
    for voter in [3, 4] {
        deliver(&mut run, 2, voter);
        deliver(&mut run, voter, 2);
    }
    says(&run, RunQuestion::Server(ServerWhyQuestion::ELECTED, s(2)), both);
}

#[test]
fn several_leaders_are_called_harmless_only_where_they_are() {
    let allowed =
        |run: Run| QuestionAtEvent::from(RunQuestion::Believes).answer(&run).text.contains("Raft allows");
    let two = "S1:L1 / S2:L2 / S3:F2";
    let mut lying = by_hand(two, &[]);
    act(&mut lying, Action::SetDisk { server: s(3), lies: true, fsync: None });
    assert!(allowed(by_hand(two, &[])));
    let harmful = [
        lying,
        by_hand(two, &[Rule::RefuseStaleAppend]),
        by_hand("S1:L1 / S2:L2 / S3:L2", &[]),
        by_hand("S1:L1 / S2:L1 / S3:L2", &[]),
    ];
    assert_eq!(harmful.map(allowed), [false; 4]);
}

#[test]
fn what_endangers_a_committed_entry_is_named() {
    let (state, safe) = ("S1:L1 1 c1 / S2:F1 1 / S3:F1 1", RunQuestion::Safe(slot(1)));
    let rule = format!("but the rule ‘{}’ is off", Rule::LogUpToDate.title());
    let lie = |server| Action::SetDisk { server: s(server), lies: true, fsync: None };
    let mut run = by_hand(state, &[Rule::LogUpToDate]);
    says(&run, safe, &format!("{rule}, so"));
    act(&mut run, lie(2));
    says(&run, safe, &format!("{rule} and S2's disk lies, so"));
    let mut run = by_hand(state, &[]);
    act(&mut run, lie(2));
    act(&mut run, lie(3));
    says(&run, safe, "but the disks of S2 and S3 lie, so");
}

#[test]
fn a_timer_that_a_message_reset_for_an_election_is_not_reported_to_be_a_followers() {
    let mut transferred = elected(SimOptions::default());
    let to = s(leader(&transferred) % 3 + 1);
    act(&mut transferred, Action::Transfer { to, at: None });
    let pre_voted = Run::new(&Setup {
        options: SimOptions {
            raft: Options { pre_vote: true, ..Options::default() },
            ..SimOptions::default()
        },
        ..Setup::new(3, 1)
    });
    for mut run in [transferred, pre_voted.unwrap()] {
        let candidate = |run: &Run| {
            let mut servers = run.world().servers().iter();
            servers.find(|server| server.summary().role == RoleName::Candidate).map(|server| server.node.id())
        };
        until(&mut run, 1000, "a candidate", |run| candidate(run).is_some());
        let candidate = candidate(&run).unwrap();
        let timer = run.world().server(candidate).unwrap().timer(Timer::Election).unwrap();
        assert_eq!(reset_by(&run, candidate, &timer), ("candidate", None));
    }
}

#[test]
fn a_leader_makes_no_progress_with_servers_of_a_later_term() {
    says(
        &by_hand("S1:L1 / S2:F1 / S3:F2", &[]),
        RunQuestion::Progress,
        "can count on a majority (S1 and S2)",
    );
    says(
        &by_hand("S1:L1 / S2:F2 / S3:F2", &[]),
        RunQuestion::Progress,
        "Not at the moment. S1 is still the leader for term 1, but S2 and S3",
    );
}

#[test]
fn an_outdated_leader_is_not_reported_to_delete_an_entry_of_a_later_term() {
    let run = by_hand("S1:L1 / S2:F2 2 / S3:F2", &[]);
    says(&run, RunQuestion::Committed(slot_of(2, 1)), "is from term 2, but S1 is the leader for term 1");
}

#[test]
fn an_entry_that_a_crash_loses_is_not_put_down_to_a_rule() {
    let mut run = elected(SimOptions::default());
    let id = s(leader(&run));
    act(&mut run, Action::Propose { server: id, op: Op::Get { key: "x".into() } });
    act(&mut run, Action::Crash { server: id });
    let answer = QuestionAtEvent::from(RunQuestion::Erased(slot_of(id.number(), 1))).answer(&run);
    assert!(answer.text.starts_with(&format!("{id} crashes")), "{}", answer.text);
    assert_eq!(answer.rule, None);
}

#[test]
fn a_timer_that_a_refused_vote_reset_says_so() {
    let mut run =
        state_with(&without(&Setup::new(3, 1), &[Rule::VoteTimerOnlyOnGrant]), "S1:F1 / S2:F1 1 / S3:F1 1");
    start_election(&mut run, 1);
    run_for(&mut run, 25);
    let timer = run.world().server(s(2)).unwrap().timer(Timer::Election).unwrap();
    assert_eq!(reset_by(&run, s(2), &timer), ("refused", Some(s(1))));
}

#[test]
fn a_server_that_is_no_voter_is_not_asked_why_it_started_an_election() {
    let mut run = elected(SimOptions::default());
    act(&mut run, Action::Boot { server: s(6) });
    run_for(&mut run, 1000);
    let timed_out = RunQuestion::Server(ServerWhyQuestion::TIMED_OUT, s(6));
    assert!(!about_server(&run, s(6)).contains(&timed_out));
    says(&run, timed_out, "S6 has not started an election in this run");
}

#[test]
fn a_candidate_whose_request_is_in_flight_is_not_reported_never_to_have_asked() {
    let mut run = by_hand("S1:F1 / S2:F1 / S3:F1", &[]);
    start_election(&mut run, 1);
    let vote = RunQuestion::Vote { voter: s(2), candidate: s(1) };
    says(&run, vote, "S2 has not received a vote request from S1");
}

#[test]
fn entries_that_a_snapshot_discards_are_lost() {
    let mut run = by_hand("S1:L2 22 c2 / S2:F2 22 c2 / S3:F1 111", &[]);
    act(&mut run, Action::Snapshot { server: s(1) });
    act(&mut run, Action::Mislead { leader: s(1), follower: s(3), next: Index(1) });
    exchange(&mut run, 1, 3);
    for index in [1, 3] {
        let answer = QuestionAtEvent::from(RunQuestion::Erased(slot_of(3, index))).answer(&run);
        assert!(answer.text.contains("discards its whole log"), "{}", answer.text);
        assert_eq!(answer.rule, Some(Rule::SnapshotKeepsSuffix));
    }
    says(&run, RunQuestion::Erased(slot_of(1, 1)), "has never lost");
}

#[test]
fn an_entry_that_is_deleted_and_written_again_is_not_reported_to_conflict() {
    let mut run = by_hand("S1:L1 1 / S2:F1 1 / S3:F1 1", &[Rule::TruncateOnlyOnConflict]);
    act(&mut run, Action::Mislead { leader: s(1), follower: s(2), next: Index(1) });
    exchange(&mut run, 1, 2);
    let answer = QuestionAtEvent::from(RunQuestion::Erased(slot_of(2, 1))).answer(&run);
    assert!(answer.text.contains("without checking for a conflict"), "{}", answer.text);
    assert_eq!(answer.rule, Some(Rule::TruncateOnlyOnConflict));
}

#[test]
fn leaders_are_listed_by_term_and_a_crashed_one_is_left_out() {
    let mut run = by_hand("S1:L2 / S2:L3 / S3:L1 / S4:F3 / S5:F3", &[]);
    let leaders = |run: &Run| run.world().leaders().iter().map(|it| it.node.id()).collect::<Vec<_>>();
    assert_eq!(leaders(&run), [s(2), s(1), s(3)]);
    act(&mut run, Action::Crash { server: s(2) });
    assert_eq!(leaders(&run), [s(1), s(3)]);
}

#[test]
fn an_entry_beyond_the_leaders_log_outlasts_heartbeats_and_is_called_hopeless_only_where_it_is() {
    let mut run = by_hand("S1:F2 11 / S2:L2 1 c1 / S3:F2 1", &[]);
    exchange(&mut run, 2, 1);
    assert_eq!(found(&run, "why is it not committed"), "Why is entry 2 not committed?");
    for slot in [slot(2), slot_of(1, 2)] {
        says(
            &run,
            RunQuestion::Committed(slot),
            "S1 will delete the entry if it accepts a conflicting entry",
        );
        says(&run, RunQuestion::Committed(slot), "only if a server that has it is elected first");
    }
    let overtaken = "S1:F2 111 / S2:L2 12 c2 / S3:F2 12";
    says(
        &by_hand(overtaken, &[]),
        RunQuestion::Committed(slot(3)),
        "never be committed because it would have to follow committed entry 2,",
    );
    let unsound = by_hand(overtaken, &[Rule::LogUpToDate]);
    assert!(!QuestionAtEvent::from(RunQuestion::Committed(slot(3))).answer(&unsound).text.contains("never"));
}

#[test]
fn a_second_client_reaches_the_other_side_of_a_partition_while_the_first_waits() {
    let mut run = elected(SimOptions::default());
    let old = s(leader(&run));
    let alone: ServerSet = [old].into_iter().collect();
    act(&mut run, Action::Partition { groups: vec![alone, ServerSet::first(5).minus(alone)] });
    run_for(&mut run, 1000);
    let new = s(leader(&run));
    let submit = |to, client| Action::Submit {
        op: Op::Increment { key: "n".into() },
        to: Some(to),
        mode: None,
        client,
    };
    assert_eq!(run.world().spare_client(new), None, "C1 is idle");
    act(&mut run, submit(old, None));
    assert_eq!(run.world().spare_client(old), None, "requests to one server keep their order");
    let second = run.world().spare_client(new);
    let sent = run.act(submit(new, second)).unwrap();
    says(&run, RunQuestion::Event(sent), &format!("C2 sends ‘increment n’ to {new}"));
    assert_eq!(run.world().spare_client(new), None, "C2 is busy too");
    run_for(&mut run, 200);
    says(&run, RunQuestion::Client(ClientId::SECOND), "was carried out");
    says(&run, RunQuestion::Client(ClientId::PERSON), &format!("waiting for a reply from {old}"));
    assert!(run.act(submit(new, Some(ClientId(3)))).unwrap_err().to_string().contains("no client C3"));
    assert!(run.violations().is_empty());
    assert_eq!(Run::replay(&run.recording()).unwrap().digest(), run.digest());
}

#[test]
fn an_entry_that_was_committed_without_a_rule_is_not_safe_once_the_rule_is_on_again() {
    let mut run = by_hand("S1:L1 1 c1 / S2:F1 1 / S3:F1 1", &[Rule::CommitOnlyCurrentTerm]);
    act(&mut run, Action::SetRules { off: wavetank::raft::Rules::ALL_ON });
    says(&run, RunQuestion::Safe(slot(1)), "were broken earlier in this run");
}

#[test]
fn a_term_whose_winner_has_crashed_had_no_split_vote() {
    let mut run = by_hand("S1:F1 / S2:F1 / S3:F1", &[]);
    start_election(&mut run, 1);
    start_election(&mut run, 2);
    deliver(&mut run, 1, 3);
    deliver(&mut run, 3, 1);
    assert_eq!(run.checker().leader_of(Term(2)), Some(s(1)));
    act(&mut run, Action::Crash { server: s(1) });
    assert_eq!(wavetank::why_questions::split_vote(&run), None);
}

#[test]
fn a_timer_that_a_vote_reset_at_time_0_is_not_reported_to_run_since_the_start() {
    let mut run = by_hand("S1:F1 / S2:F1 / S3:F1", &[]);
    start_election(&mut run, 1);
    deliver(&mut run, 1, 2);
    let reset = |id| {
        let timer = run.world().server(s(id)).and_then(|server| server.timer(Timer::Election));
        reset_by(&run, s(id), &timer.unwrap())
    };
    assert_eq!([reset(2), reset(3)], [("voted", Some(s(1))), ("began", None)]);
}

#[test]
fn votes_are_split_although_a_crashed_server_has_not_voted() {
    let mut run = by_hand("S1:F1 / S2:F1 / S3:F1", &[]);
    act(&mut run, Action::Crash { server: s(3) });
    start_election(&mut run, 1);
    start_election(&mut run, 2);
    assert_eq!(wavetank::why_questions::split_vote(&run), Some(Term(2)));
    act(&mut run, Action::Crash { server: s(2) });
    assert_eq!(wavetank::why_questions::split_vote(&run), None, "no majority runs");
}

#[test]
fn the_entry_of_a_deposed_leader_is_reported_to_have_too_few_copies() {
    let run = by_hand("S1:L1 1 / S2:F1 1 / S3:L2 / S4:F2 / S5:F2", &[]);
    says(
        &run,
        RunQuestion::Committed(slot_of(1, 1)),
        "reached only S1 and S2, and committing it takes 3 of 5 voters.",
    );
}
