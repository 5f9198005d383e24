//! Scripts that violate a property when a membership rule (§6, D4) is off, and none when it is on.

use super::common::*;
use super::script_helpers::*;
use wavetank::raft::{ConfigChange, Rule};
use wavetank::sim::Action;
use wavetank::timeline::Run;

/// Commits the leader's first entry by replicating it to S2.
#[track_caller]
fn settled(run: &mut Run) {
    replicate(run, 1, 2);
    assert_eq!(commit(run, 1), 1);
    drop_all(run, |_| true);
}

#[test]
fn a_configuration_counts_from_the_append_on() {
    falls(Rule::ConfigurationOnAppend, LED, |run| {
        settled(run);
        boot(run, 4);
        boot(run, 5);
        // Two changes, each committed, and S3 has heard of neither.
        for new in [4, 5] {
            change(run, 1, ConfigChange::Add(s(new)));
            drop_all(run, |_| true);
            bring_entries(run, 1, 2);
            bring(run, 1, 4);
            bring(run, 1, 2);
        }
        assert_eq!((commit(run, 1), commit(run, 4)), (3, 3));
        // S2 forgets its commitIndex, and uses the configuration of three servers. S4 uses that of five.
        crash(run, 2);
        restart(run, 2);
        elect_by(run, 2, &[3]);
        drop_all(run, |_| true);
        elect_by(run, 4, &[1, 5]);
    });
}

#[test]
fn one_change_at_a_time() {
    falls(Rule::OneChangeAtATime, LED, |run| {
        settled(run);
        boot(run, 4);
        boot(run, 5);
        change(run, 1, ConfigChange::Add(s(4)));
        change(run, 1, ConfigChange::Add(s(5)));
        elect_again(run, 1, &[4, 5]);
        // S2 and S3 have seen neither change, so their configuration has three servers.
        elect_by(run, 2, &[3]);
    });
}

#[test]
fn between_two_configurations_lies_a_joint_one() {
    falls(Rule::JointPhase, LED, |run| {
        settled(run);
        boot(run, 4);
        boot(run, 5);
        change(run, 1, ConfigChange::Joint { voters: set("12345"), learners: set(""), manual: false });
        elect_again(run, 1, &[4, 5]);
        elect_by(run, 2, &[3]);
    });
}

#[test]
fn no_change_before_an_entry_of_the_own_term_is_committed() {
    let start = "S1:L2 2 / S2:F2 2 / S3:F2 2 / S4:F2 2";
    falls(Rule::ChangeAfterOwnTermCommit, start, |run| {
        // The single-server membership bug of 2015. S1 adds S5, and only S5 gets the entry.
        replicate(run, 1, 2);
        replicate(run, 1, 3);
        assert_eq!(commit(run, 1), 1);
        boot(run, 5);
        change(run, 1, ConfigChange::Add(s(5)));
        drop_all(run, |_| true);
        bring(run, 1, 5);
        // S2 knows nothing of that, and removes S1: two of the three that are left commit it.
        elect_by(run, 2, &[3, 4]);
        drop_all(run, |_| true);
        change(run, 2, ConfigChange::Remove(s(1)));
        drop_all(run, |_| true);
        bring(run, 2, 3);
        assert_eq!(commit(run, 2), 2);
        // For S1 there are five servers, and three of them have not heard of S2's change.
        act(run, Action::StepDown { server: s(1) });
        time_out(run, 1);
        drop_all(run, |_| true);
        elect_by(run, 1, &[4, 5]);
        goes_on(run, 1, &[4, 5]);
    });
}

#[test]
fn learners_are_not_counted() {
    falls(Rule::LearnersNotCounted, LED, |run| {
        settled(run);
        boot(run, 4);
        change(run, 1, ConfigChange::Learner(s(4)));
        for follower in [2, 3, 4] {
            bring_entries(run, 1, follower);
        }
        // Only the learner hears of the next entry.
        propose_unheard(run, 1, "a");
        replicate(run, 1, 4);
        assert_eq!(commit(run, 1), 3);
        drop_all(run, |_| true);
        elect_by(run, 2, &[3]);
        goes_on(run, 2, &[3]);
    });
}

#[test]
fn a_wiped_server_comes_back_as_somebody_new() {
    falls(Rule::FreshIdentity, LED, |run| {
        propose_unheard(run, 1, "a");
        replicate(run, 1, 2);
        assert_eq!(commit(run, 1), 2);
        drop_all(run, |_| true);
        // One of the two servers with the entry loses its disk, and then votes.
        act(run, Action::Wipe { server: s(2) });
        settle(run);
        elect_by(run, 3, &[2]);
        goes_on(run, 3, &[2]);
    });
}

#[test]
fn a_leader_outside_does_not_count_itself() {
    let start = "S1:L2 2 / S2:F2 2 / S3:F2 2 / S4:F2 2";
    falls(Rule::LeaderOutsideNotCounted, start, |run| {
        replicate(run, 1, 2);
        replicate(run, 1, 3);
        assert_eq!(commit(run, 1), 1);
        drop_all(run, |_| true);
        // S1's own removal reaches S3 and S4. Its next entry reaches only S2.
        change(run, 1, ConfigChange::Remove(s(1)));
        deliver(run, 1, 3);
        deliver(run, 1, 4);
        drop_all(run, |_| true);
        propose(run, 1, "a");
        settle(run);
        deliver_round_trip(run, 1, 2);
        drop_all(run, |_| true);
        // S1 and S2 were no majority of the new configuration: S2, S3 and S4.
        elect_by(run, 3, &[4]);
        goes_on(run, 3, &[4]);
    });
}

// This election rule matters for safety only with membership changes: a candidate that does not step back
// counts its old votes against a configuration that it has received since.
#[test]
fn a_candidate_steps_back_before_it_learns_of_another_configuration() {
    let five = "S1 1 / S2 1 / S3 1 / S4 1 / S5 1";
    falls(Rule::CandidateStepsBack, five, |run| {
        // S4 becomes a candidate, and S5's vote is delayed. S2 is elected in the same term.
        time_out(run, 4);
        deliver(run, 4, 5);
        let (yes, _) = in_flight_between(run, 5, 4)[0];
        time_out(run, 2);
        deliver_round_trip(run, 2, 1);
        deliver_round_trip(run, 2, 3);
        assert!(server(run, 2).node.is_leader());
        propose_unheard(run, 2, "a");
        bring(run, 2, 1);
        bring(run, 2, 3);
        // S2's voters are removed one by one. S4 gets those entries while still a candidate.
        change(run, 2, ConfigChange::Remove(s(1)));
        bring_entries(run, 2, 3);
        bring_entries(run, 2, 4);
        change(run, 2, ConfigChange::Remove(s(3)));
        bring_entries(run, 2, 4);
        // S4 and S5 are now a majority of three.
        act(run, Action::Deliver { message: yes });
    });
}
