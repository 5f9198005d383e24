//! Regression tests for false sentences: with rules off, with duplicate or late messages, and for leaders
//! that step down in unusual ways.

use super::{by_hand, deciding, deliver, event_text, guard_of, s, settle, start_election};
use wavetank::explain::describe_guard;
use wavetank::raft::{Options, Rule, Timer};
use wavetank::sim::{Action, EventKind};
use wavetank::timeline::Run;

/// The sentences of the messages that were delivered to that server.
fn delivered(run: &Run, to: u8) -> Vec<String> {
    let events = run.events().iter().filter(|event| event.server == Some(s(to)));
    events
        .filter(|event| matches!(event.what, EventKind::Delivered { .. }))
        .map(|event| event_text(run, event))
        .collect()
}

fn first_delivered(run: &Run, to: u8) -> String {
    delivered(run, to).first().expect("something arrives").clone()
}

fn last_delivered(run: &Run, to: u8) -> String {
    delivered(run, to).last().expect("something arrives").clone()
}

fn heartbeat(run: &mut Run, from: u8, to: u8) {
    run.act(Action::Send { from: s(from), to: s(to), empty: true }).unwrap();
    deliver(run, from, to);
}

/// Duplicates all messages in flight from one server to another.
fn duplicate(run: &mut Run, from: u8, to: u8) {
    let packets = run.world().network().packets();
    let ours = packets.filter(|p| (p.name.from.server(), p.name.to.server()) == (Some(s(from)), Some(s(to))));
    let names: Vec<_> = ours.map(|packet| packet.name).collect();
    for message in names {
        run.act(Action::Duplicate { message }).unwrap();
    }
}

#[test]
fn a_leader_that_follows_a_newer_one_was_not_removed() {
    let mut run = by_hand("S1:L1 11 c1 / S2:L2 11 c2 / S3:F2 11 c2", &[]);
    heartbeat(&mut run, 2, 1);
    let text = first_delivered(&run, 1);
    assert!(text.contains("S1 steps down: term 2 has begun"), "{text}");
    assert!(text.contains("that entry 2 is committed") && !text.contains("not a voter"), "{text}");
}

#[test]
fn a_heartbeat_whose_check_is_skipped_is_taken_and_not_refused() {
    let mut run = by_hand("S1:L1 1 / S2:L2 122 c3 / S3:F2 122", &[Rule::HeartbeatChecked]);
    heartbeat(&mut run, 2, 1);
    let text = first_delivered(&run, 1);
    assert!(text.starts_with("S1 steps down: term 2 has begun. It learns from S2"), "{text}");
    assert!(
        text.contains("that entry 1 is committed")
            && !text.contains("rejects")
            && !text.contains("not a voter"),
        "{text}"
    );
}

#[test]
fn a_vote_for_an_older_term_is_named_among_those_that_are_counted() {
    let mut run = by_hand("S1:F1 1 / S2:F1 1 / S3:F1 1", &[Rule::DropStaleReplies]);
    start_election(&mut run, 1);
    deliver(&mut run, 1, 2);
    start_election(&mut run, 1);
    deliver(&mut run, 2, 1);
    let text = last_delivered(&run, 1);
    let expected = "S1 becomes leader in term 3. It was elected by 2 of 3 servers: S1 and S2. This count includes S2, which voted in a lower term. A rule is off here: ";
    assert!(text.starts_with(expected), "{text}");
}

#[test]
fn votes_that_are_counted_twice_are_no_majority() {
    let mut run = by_hand("S1:F1 1 / S2:F1 1 / S3:F1 1 / S4:F1 1 / S5:F1 1", &[Rule::CountVotesOnce]);
    start_election(&mut run, 1);
    deliver(&mut run, 1, 2);
    duplicate(&mut run, 2, 1);
    deliver(&mut run, 2, 1);
    let text = last_delivered(&run, 1);
    let expected = "S1 becomes leader in term 2 without a majority. It was elected by only 2 of 5 servers: S1 and S2. Because duplicates are counted, the total is 3 votes. A rule is off here: ";
    assert!(text.starts_with(expected), "{text}");
}

#[test]
fn a_majority_of_those_that_have_answered_is_called_that() {
    let mut run = by_hand("S1:F1 1 / S2:F1 1 / S3:F1 1", &[Rule::QuorumOfAll]);
    start_election(&mut run, 1);
    let synced =
        run.events().iter().rev().find(|event| matches!(event.what, EventKind::Synced { .. })).unwrap();
    let text = event_text(&run, synced);
    let expected = "S1 becomes leader in term 2 without a majority. It was elected by only 1 of 3 servers: S1. That is a majority of the servers that have replied: S1. S1 has written its vote for itself in term 2 to disk. A rule is off here: ";
    assert!(text.starts_with(expected), "{text}");
}

#[test]
fn whoever_takes_a_term_over_was_not_elected_in_it() {
    let two = |order: [u8; 2]| {
        let mut run = by_hand("S1:L2 2 / S2:F2 2 / S3:F2 2", &[Rule::StepDownOnHigherTerm]);
        start_election(&mut run, 2);
        for to in order {
            deliver(&mut run, 2, to);
            deliver(&mut run, to, 2);
        }
        run.violations()[0].sentence.to_string()
    };
    assert_eq!(
        two([1, 3]),
        "Term 3 has two leaders: S1, the leader for a lower term, adopted term 3 without stepping down, and S2 was elected in it."
    );
    assert_eq!(
        two([3, 1]),
        "Term 3 has two leaders: S2 was elected in it, and S1, the leader for a lower term, adopted term 3 without stepping down."
    );
}

#[test]
fn the_election_timer_that_runs_on_is_explained_in_a_sentence() {
    let mut run = by_hand("S1:F1 1 / S2:F2 12 / S3:F1 1", &[]);
    start_election(&mut run, 1);
    deliver(&mut run, 1, 2);
    let guard = guard_of(deciding(&run, Rule::VoteTimerOnlyOnGrant), Rule::VoteTimerOnlyOnGrant);
    assert_eq!(
        describe_guard(guard),
        "the vote was denied, and only a granted vote resets the election timer, so the timer keeps running"
    );
}

#[test]
fn a_log_that_is_taken_for_up_to_date_is_still_reported_to_be_behind() {
    let mut run = by_hand("S1:F2 1111 / S2:F2 12 / S3:F2 1", &[Rule::LastTermFirst]);
    start_election(&mut run, 1);
    deliver(&mut run, 1, 2);
    let vote = run.events().iter().rev().find_map(|event| wavetank::explain::why_vote(event)).unwrap();
    assert_eq!(
        vote.sentence,
        "S2 voted for S1 because the candidate's last entry is from term 1 and the voter's is from term 2, but the candidate's log \
         is treated as up to date"
    );
    start_election(&mut run, 2);
    deliver(&mut run, 2, 1);
    let vote = run.events().iter().rev().find_map(|event| wavetank::explain::why_vote(event)).unwrap();
    assert!(
        vote.sentence.ends_with("but the candidate's log is treated as less up to date"),
        "{}",
        vote.sentence
    );
}

#[test]
fn who_has_just_started_has_heard_from_no_leader() {
    let mut run = by_hand("S1:F1 1 / S2:F1 1 / S3:F1 1", &[]);
    let options = wavetank::sim::SimOptions {
        raft: Options { lease: true, stickiness: true, ..run.world().options().raft },
        ..run.world().options().clone()
    };
    run.act(Action::SetOptions { options: options.into() }).unwrap();
    run.act(Action::Crash { server: s(2) }).unwrap();
    run.act(Action::Restart { server: s(2) }).unwrap();
    start_election(&mut run, 1);
    deliver(&mut run, 1, 2);
    let text = last_delivered(&run, 2);
    assert!(text.contains("it has only just started, and a leader may still hold a lease"), "{text}");
    run.act(Action::Fire { server: s(2), timer: Timer::Election }).unwrap();
    settle(&mut run);
    let text = event_text(&run, run.events().back().expect("it fires"));
    assert!(
        text.starts_with("S2 times out. It does not start an election: it has only just started"),
        "{text}"
    );
}

#[test]
fn whoever_is_in_no_group_of_a_partition_is_alone() {
    let mut run = by_hand("S1:F1 / S2:F1 / S3:F1 / S4:F1", &[]);
    let said_of = |run: &mut Run, groups: &[&[u8]]| {
        let groups = groups.iter().map(|group| group.iter().map(|&n| s(n)).collect()).collect();
        run.act(Action::Partition { groups }).unwrap();
        event_text(run, run.events().back().expect("it was done"))
    };
    assert_eq!(said_of(&mut run, &[&[1, 2]]), "The network splits into {S1, S2}, {S3} and {S4}.");
    assert_eq!(
        said_of(&mut run, &[&[1, 2], &[2, 3, 4]]),
        "The network splits into {S1, S2} and {S2, S3, S4}."
    );
    assert_eq!(said_of(&mut run, &[&[], &[4, 1, 2]]), "The network splits into {S1, S2, S4} and {S3}.");
    assert_eq!(said_of(&mut run, &[&[4, 1, 2, 3]]), "The network heals: all links work again.");
}

#[test]
fn a_copy_says_that_it_changes_nothing() {
    let mut run = by_hand("S1:F1 1 / S2:F1 1 / S3:F1 1 / S4:F1 1 / S5:F1 1", &[]);
    start_election(&mut run, 1);
    duplicate(&mut run, 1, 2);
    deliver(&mut run, 1, 2);
    let text = last_delivered(&run, 2);
    assert!(text.starts_with("S2 repeats its vote for S1 in term 2 ("), "{text}");
    deliver(&mut run, 2, 1);
    let text = last_delivered(&run, 1);
    assert!(text.starts_with("S2's vote has no effect: S1 has already counted it"), "{text}");
}

#[test]
fn an_old_request_that_is_taken_for_a_current_one_gets_the_vote_of_the_current_term() {
    let mut run = by_hand("S1:F1 1 / S2:F1 1 / S3:F4 1", &[Rule::RefuseStaleVoteRequest]);
    start_election(&mut run, 1);
    deliver(&mut run, 1, 3);
    let text = last_delivered(&run, 3);
    assert!(text.starts_with("S3 votes for S1 in term 4 in response to a request from term 2"), "{text}");
}

#[test]
fn what_is_deleted_without_a_conflict_is_not_reported_to_conflict() {
    let mut run = by_hand("S1:L2 12 / S2:F2 122 / S3:F2 1", &[Rule::TruncateOnlyOnConflict]);
    heartbeat(&mut run, 1, 2);
    let text = first_delivered(&run, 2);
    assert!(text.starts_with("S2 discards entry 3 without checking for a conflict with S1's log."), "{text}");
}

#[test]
fn an_entry_that_conflicts_and_stays_was_not_there_already() {
    let mut run = by_hand("S1:L3 13 / S2:F2 12 / S3:F2 1", &[Rule::DeleteConflicts]);
    run.act(Action::Mislead { leader: s(1), follower: s(2), next: wavetank::raft::Index(2) }).unwrap();
    run.act(Action::Send { from: s(1), to: s(2), empty: false }).unwrap();
    deliver(&mut run, 1, 2);
    let text = last_delivered(&run, 2);
    assert!(text.starts_with("S2 keeps entry 2 despite a conflict with S1's log"), "{text}");
}

#[test]
fn a_server_that_asks_whether_it_would_win_counts_answers_to_older_questions_only_with_the_rule_off() {
    for (off, expected) in [
        (&[][..], "S2's PreVote reply for term 2 has no effect: S1 is no longer waiting for it"),
        (
            &[Rule::DropStaleReplies],
            "S1 wins the PreVote round with 2 of 3 servers: S1 and S2. This count includes S2, which voted in a lower term. It becomes a candidate in term 3",
        ),
    ] {
        let mut run = by_hand("S1:F1 1 / S2:F1 1 / S3:F2 1", off);
        let options = wavetank::sim::SimOptions {
            raft: Options { pre_vote: true, ..run.world().options().raft },
            ..run.world().options().clone()
        };
        run.act(Action::SetOptions { options: options.into() }).unwrap();
        run.act(Action::Fire { server: s(1), timer: Timer::Election }).unwrap();
        settle(&mut run);
        deliver(&mut run, 1, 2);
        // S3's refusal brings the higher term.
        deliver(&mut run, 1, 3);
        deliver(&mut run, 3, 1);
        run.act(Action::Fire { server: s(1), timer: Timer::Election }).unwrap();
        settle(&mut run);
        deliver(&mut run, 2, 1);
        let text = last_delivered(&run, 1);
        assert!(text.starts_with(expected), "{text}");
    }
}
