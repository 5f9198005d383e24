//! Tests that every event of a fault run is described in prose, and that explanations cover the extensions
//! beyond Figure 2.

use super::extensions::{THREE, act, change, later, put, set};
use super::{begins_in_capitals, event_text, plain, s};
use crate::common::seeds;
use std::collections::BTreeSet;
use wavetank::explain::{
    EventDescriptionContext, decided_by, decides, describe_guard, duration, forecast_election, list, members,
    sentence, who_believes, why_not_committed, why_vote, would_vote,
};
use wavetank::raft::{
    ConfigChange, Configuration, Guard, GuardValue, HeartbeatRound, Index, MessageBody, Options, Rule, Rules,
    ServerId, ServerSet, Term, Timer, WriteToken,
};
use wavetank::sim::{Action, EventKind, PacketContent, Seed, Setup, SimOptions, chaos};
use wavetank::timeline::{Run, StartState};

/// Returns the kind of an event without its data. The test must see every kind.
fn sort(what: &EventKind) -> String {
    let of = |content: &PacketContent| match content {
        PacketContent::Raft(message) => first_word(&format!("{:?}", message.body)),
        PacketContent::Request { mode, .. } => format!("Request by {mode:?}"),
        PacketContent::Response { .. } => "Response".into(),
    };
    match what {
        EventKind::Acted { action, refused } => {
            format!(
                "{}{}",
                first_word(&format!("{action:?}")),
                if refused.is_some() { " refused" } else { "" }
            )
        }
        EventKind::Fired { timer } => format!("{timer:?}"),
        EventKind::Delivered { content, .. } => of(content),
        EventKind::Dropped { content, .. } => format!("{} dropped", of(content)),
        EventKind::Queued { content, .. } => format!("{} queued", of(content)),
        EventKind::Synced { .. } => "Synced".into(),
        EventKind::Woke { timed_out, .. } => format!("Woke {timed_out}"),
        EventKind::Ticked { .. } => "Ticked".into(),
    }
}

fn first_word(text: &str) -> String {
    text.chars().take_while(|letter| letter.is_alphanumeric()).collect()
}

const SORTS: &str = "Election Heartbeat Quorum Stickiness LeaseA LeaseB Transfer RequestVote \
    RequestVoteReply PreVote PreVoteReply AppendEntries AppendEntriesReply InstallSnapshot \
    InstallSnapshotReply TimeoutNow Synced Ticked Response Boot Change Transfer Snapshot Tear SetClock \
    Crash Restart Pause Resume SetOptions Submit";

fn fault_run(seed: u64, off: Rules) -> Run {
    let until_us = 6_000_000;
    let (setup, actions) = chaos::plan_with_extensions(Seed(seed), 0, until_us);
    let mut run = Run::new(&Setup { rules_off: off, ..setup }).unwrap();
    for (at_us, action) in actions {
        run.run_until(at_us);
        let _ = run.act(action);
        if let Some(action) = chaos::perturb_message(run.world()).filter(|_| seed.is_multiple_of(3)) {
            let _ = run.act(action);
        }
    }
    run.run_until(until_us);
    run
}

fn is_prose(run: &Run) {
    let texts: BTreeSet<String> = run.events().iter().map(|event| event_text(run, event)).collect();
    for text in texts {
        let partition = text.contains("partition") || text.starts_with("The network splits into ");
        assert!(partition || plain(&text), "{text}");
        assert!(text.chars().next().is_some_and(char::is_uppercase) && text.ends_with('.'), "{text}");
        assert!(begins_in_capitals(&text), "{text}");
        assert!(!text.contains("..") && !text.contains("  ") && !text.contains(": ."), "{text}");
        assert!(!text.contains("no details are known"), "{text}");
        assert!(text.chars().count() < 620, "{text}");
    }
    for event in run.events() {
        if let Some(vote) = why_vote(event) {
            assert!(plain(&vote.sentence), "{}", vote.sentence);
        }
        if let Some(rule) = decided_by(event) {
            assert!(decides(event, rule));
        }
    }
    let world = run.world();
    let last = world.servers().iter().map(|server| server.node.log().last_index().0).max().unwrap_or(0);
    let answers = (0..=last + 1).map(|index| why_not_committed(world, Index(index)));
    let votes = world.ids().flat_map(|voter| world.ids().map(move |candidate| (voter, candidate)));
    let votes = votes.map(|(voter, candidate)| match would_vote(world, voter, candidate) {
        Ok(verdict) => verdict.sentence,
        Err(why) => why,
    });
    let ballots = world.ids().filter_map(|id| match forecast_election(world, id) {
        Ok(ballot) => ballot.why_not().map(String::from),
        Err(why) => Some(why),
    });
    for text in answers.chain(votes).chain(ballots).chain(who_believes(world)) {
        assert!(plain(&text) && !text.contains("  "), "{text}");
    }
}

#[test]
fn every_event_of_fault_runs_over_all_of_raft_is_prose() {
    let mut missing: BTreeSet<&str> =
        SORTS.split_whitespace().chain(["Change refused", "Request by Lease"]).collect();
    for seed in 0..60 {
        if seed >= seeds(60) && missing.is_empty() {
            break;
        }
        let run = fault_run(seed, Rules::ALL_ON);
        is_prose(&run);
        for event in run.events() {
            missing.remove(sort(&event.what).as_str());
        }
    }
    assert!(missing.is_empty(), "no storm has {missing:?}");
}

#[test]
fn with_any_rule_off_every_event_is_still_prose() {
    for (seed, &rule) in (1000..).zip(Rule::ALL) {
        is_prose(&fault_run(seed, Rules::without(&[rule])));
    }
    let most = Rules::without(Rule::ALL);
    is_prose(&fault_run(7, most));
}

/// Values as the core hands them to each rule.
fn values_of(rule: Rule) -> Vec<(GuardValue, GuardValue)> {
    use Rule::*;
    let configuration = |n| GuardValue::from(Configuration::of_first(n));
    let (older, newer): (GuardValue, GuardValue) = (Term(23).into(), Term(24).into());
    let (none, server): (GuardValue, GuardValue) = (None::<ServerId>.into(), Some(s(2)).into());
    let one = match rule {
        RefuseStaleVoteRequest
        | DropStaleReplies
        | RefuseStaleAppend
        | AppendTimerOnlyCurrent
        | StepDownOnHigherTerm => (older, newer),
        CandidateStepsBack => (older, older),
        TermSurvivesCrash => (older, Term(0).into()),
        PreVote => return vec![(older, newer), (true.into(), false.into())],
        PrevLogTerm | CommitOnlyCurrentTerm | ChangeAfterOwnTermCommit | ReadAfterOwnTermCommit => {
            (Some(Term(23)).into(), Some(Term(24)).into())
        }
        LogUpToDate | PreVoteLogUpToDate => ((Term(23), Index(45)).into(), (Term(24), Index(46)).into()),
        OneVotePerTerm => (server, Some(s(5)).into()),
        VoteKeptWithinTerm | VoteSurvivesCrash | FreshIdentity => (server, none),
        QuorumOfAll => (ServerSet::first(3).into(), ServerSet::first(1).into()),
        CheckQuorum => (ServerSet::first(1).into(), ServerSet::first(3).into()),
        PrevLogIndex
        | DeleteConflicts
        | TruncateOnlyOnConflict
        | CommitUpToLastNew
        | MatchFromRequest
        | LeaderCountsSelfWhenDurable
        | CommitAfterQuorum
        | LogSurvivesCrash
        | ChecksumEndsLog
        | TransferWaitsForCatchUp
        | OneChangeAtATime
        | SnapshotOnlyIfNewer
        | LearnersNotCounted
        | LeaderOutsideNotCounted => (Index(45).into(), Index(46).into()),
        CountVotesOnce => (12_u32.into(), 13_u32.into()),
        NewTailReplacesSuffix => (0_u32.into(), 13_u32.into()),
        TermAndVoteTogether => (1_u32.into(), 2_u32.into()),
        SnapshotCarriesSessions => (13_u32.into(), 0_u32.into()),
        LearnersCatchUpFirst => {
            return vec![(0_u32.into(), 13_u32.into()), (13_u32.into(), 13_u32.into())];
        }
        Sessions => {
            return vec![
                (15_u32.into(), 15_u32.into()),
                (15_u32.into(), 17_u32.into()),
                (15_u32.into(), 0_u32.into()),
            ];
        }
        ConfigurationOnAppend | JointPhase | SnapshotCarriesConfiguration => {
            (configuration(3), configuration(4))
        }
        ReplyAfterFsync => (Some(WriteToken(14)).into(), None::<WriteToken>.into()),
        ReadConfirmed => (GuardValue::Round(HeartbeatRound(13)), GuardValue::Round(HeartbeatRound(11))),
        RandomisedTimeouts => (GuardValue::RangeUs(150_000, 300_000), GuardValue::RangeUs(150_000, 150_000)),
        LeaseBoundedByDrift => (GuardValue::RangeUs(136_000, 136_000), GuardValue::RangeUs(150_000, 150_000)),
        LastTermFirst
        | LengthBreaksTies
        | VoteTimerOnlyOnGrant
        | HeartbeatChecked
        | Stickiness
        | RemovedLeaderStepsDownAfterCommit
        | SnapshotKeepsSuffix
        | LeaseGivenUpOnTransfer
        | LeaseNeedsStickiness
        | RestartedVoterWaits => (true.into(), false.into()),
    };
    vec![one]
}

/// Returns the text by which a sentence must show a value. `None` for flags, absent values and zero.
fn shown(value: GuardValue) -> Option<String> {
    let number = |n: u64| (n > 0).then(|| n.to_string());
    match value {
        GuardValue::Count(n) => number(n.into()),
        GuardValue::Term(Term(n)) | GuardValue::EntryTerm(Some(Term(n))) | GuardValue::End(Term(n), _) => {
            number(n)
        }
        GuardValue::Index(Index(n))
        | GuardValue::Round(HeartbeatRound(n))
        | GuardValue::Write(Some(WriteToken(n))) => number(n),
        GuardValue::Server(server) => server.map(|server| server.to_string()),
        GuardValue::Servers(servers) => Some(list(servers.iter())),
        GuardValue::RangeUs(min_us, _) => Some(duration(min_us)),
        GuardValue::Configuration(configuration) => Some(members(&configuration).to_string()),
        GuardValue::Flag(_) | GuardValue::EntryTerm(None) | GuardValue::Write(None) => None,
    }
}

#[test]
fn every_decision_names_the_values_that_it_compared() {
    // The text of `TermAndVoteTogether` does not show its values as numbers.
    for &rule in Rule::ALL.iter().filter(|rule| **rule != Rule::TermAndVoteTogether) {
        for (left, right) in values_of(rule) {
            let text = |on| describe_guard(&Guard { rule, on, held: false, left, right });
            let both = [text(true), text(false)].join("\n");
            for value in [left, right].into_iter().filter_map(shown) {
                assert!(both.contains(&value), "{rule} does not name {value}: {both}");
            }
        }
    }
}

#[test]
fn every_rule_says_something_of_its_own_held_or_not_on_or_off() {
    let mut seen = BTreeSet::new();
    for &rule in Rule::ALL {
        for (left, right) in values_of(rule) {
            let text = |on, held| describe_guard(&Guard { rule, on, held, left, right });
            let [held, refused, broken] = [text(true, true), text(true, false), text(false, false)];
            assert_eq!(held, text(false, true), "{rule}: a condition that held is the same, on or off");
            assert!(
                held.len() > 20 && refused.len() > held.len().min(30) && broken.len() > 30,
                "{rule}: {held}"
            );
            assert!(broken.contains(". The rule is off, so "), "{broken}");
            assert!(!held.contains('?') && !refused.contains('?'), "a sentence, and no question: {refused}");
            assert!(
                refused != broken && plain(&held) && plain(&refused) && plain(&broken),
                "{refused} {broken}"
            );
            assert!(!refused.ends_with(&rule.title().to_string()), "{rule} says more than its title");
            assert!(seen.insert(refused.clone()), "{rule} says what another says: {refused}");
            assert!(seen.insert(broken.clone()), "{rule} says what another says: {broken}");
        }
    }
}

#[test]
fn a_joint_majority_a_learner_and_a_leader_outside_are_named_when_an_entry_is_not_committed() {
    let mut run = Run::from_start(&Setup::new(3, 7), StartState::State(THREE.into())).unwrap();
    put(&mut run);
    later(&mut run, 200);
    act(&mut run, Action::Boot { server: s(4) });
    act(&mut run, Action::Boot { server: s(5) });
    change(&mut run, ConfigChange::Joint { voters: set(&[4, 5]), learners: set(&[2]), manual: false });
    let why = |run: &Run, index| why_not_committed(run.world(), Index(index));
    assert_eq!(
        why(&run, 4),
        "As far as S1 knows, no server has stored entry 4 yet. To be committed, it must be stored by 2 of the 2 new voters and 2 of the 3 old \
         voters. No acknowledgement has come from S1 (still writing to disk), S2, S3, S4 and S5 (§5.3, §6)."
    );
    later(&mut run, 1000);
    let mut run = Run::from_start(&Setup::new(3, 7), StartState::State(THREE.into())).unwrap();
    put(&mut run);
    later(&mut run, 200);
    change(&mut run, ConfigChange::Learner(s(3)));
    later(&mut run, 200);
    act(&mut run, Action::Crash { server: s(2) });
    put(&mut run);
    later(&mut run, 100);
    assert_eq!(
        why(&run, 5),
        "As far as S1 knows, entry 5 is stored only on S1 and S3. To be committed, it must be stored by 2 of 2 voters. No acknowledgement \
         has come from S2 (down) (§5.3). Non-voting members do not count: S3 (D4.2.1)."
    );
    act(&mut run, Action::Restart { server: s(2) });
    later(&mut run, 300);
    act(&mut run, Action::Partition { groups: vec![set(&[1, 3]), set(&[2])] });
    change(&mut run, ConfigChange::Remove(s(1)));
    later(&mut run, 30);
    assert!(
        why(&run, 6).ends_with("S1 is the leader but not a voter, so its own copy doesn't count (§6)."),
        "{}",
        why(&run, 6)
    );
}

#[test]
fn who_can_win_knows_of_those_who_hear_a_leader_and_of_those_who_have_no_vote() {
    let mut setup = Setup::new(3, 7);
    setup.options.raft.pre_vote = true;
    let mut run = Run::from_start(&setup, StartState::State(THREE.into())).unwrap();
    put(&mut run);
    later(&mut run, 200);
    let no = forecast_election(run.world(), s(2)).unwrap();
    assert!(!no.wins && no.led, "{no:?}");
    assert!(
        no.why_not().unwrap().to_string().contains("the voter has recently heard from a leader"),
        "{no:?}"
    );
    let verdict = would_vote(run.world(), s(3), s(2)).unwrap();
    assert_eq!((verdict.granted, verdict.refused_by), (false, Some(Rule::PreVote)));
    act(&mut run, Action::Boot { server: s(4) });
    change(&mut run, ConfigChange::Learner(s(4)));
    later(&mut run, 200);
    assert_eq!(
        forecast_election(run.world(), s(4)).unwrap_err(),
        "S4 is not a voter, so it does not start an election. Make it a voter first"
    );
    let mut leased = run.clone();
    let options = SimOptions {
        raft: Options { lease: true, ..leased.world().options().raft },
        ..leased.world().options().clone()
    };
    act(&mut leased, Action::SetOptions { options: options.into() });
    let why = forecast_election(leased.world(), s(2)).unwrap_err();
    assert_eq!(
        why,
        "S2 may have heard from a leader that still holds a lease, so it does not start an election"
    );
    act(&mut run, Action::Crash { server: s(1) });
    while [2, 3].iter().any(|&n| run.world().server(s(n)).unwrap().node.hears_leader()) {
        run.step();
    }
    assert!(forecast_election(run.world(), s(2)).unwrap().wins);
    assert!(would_vote(run.world(), s(3), s(2)).unwrap().granted);
    let learner = would_vote(run.world(), s(4), s(2)).unwrap_err();
    assert_eq!(learner, "S4 is not a voter, so S2 would not ask for its vote");
}

#[test]
fn a_word_to_vote_is_explained_like_a_vote() {
    let mut setup = Setup::new(3, 7);
    setup.options.raft.pre_vote = true;
    let mut run =
        Run::from_start(&setup, StartState::State("S1:F2 112 / S2:F2 112 / S3:F1 1".into())).unwrap();
    act(&mut run, Action::Fire { server: s(3), timer: Timer::Election });
    later(&mut run, 20);
    let votes: Vec<_> = run.events().iter().filter_map(|event| why_vote(event)).collect();
    assert!(votes.iter().any(|vote| vote.sentence.starts_with("S1 said that it would not vote for S3 because the request is for term 2, but the voter is already in term 2")), "{votes:?}");
    let asked = |event: &&std::sync::Arc<wavetank::sim::Event>| matches!(&event.what, EventKind::Delivered { content: PacketContent::Raft(message), .. } if matches!(message.body, MessageBody::PreVote { .. }));
    let event = run.events().iter().find(asked).unwrap();
    assert_eq!(sentence(event, EventDescriptionContext::of(&run)).sections[0], "D9.6");
}
