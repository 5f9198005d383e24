//! Tests our own server through the guest protocol. It must pass with any options, and a rule that is
//! switched off must be named.

mod slow {
    use crate::builtin_server_as_guest::own;
    use crate::{LIMIT, assert_no_false_alarm, assert_sample_passes};
    use wavetank::raft::{Backtracking, Options, Rule};
    use wavetank_guest::{CourseStage, GuestTestSuite};

    #[test]
    #[ignore = "slow"]
    fn our_server_passes_with_each_option() {
        let plain = Options::default();
        let all = [
            (
                "all extensions",
                Options {
                    pre_vote: true,
                    stickiness: true,
                    check_quorum: true,
                    noop: true,
                    window: 4,
                    ..plain
                },
            ),
            ("Figure 2", plain),
            ("PreVote", Options { pre_vote: true, ..plain }),
            ("stickiness", Options { stickiness: true, ..plain }),
            ("CheckQuorum", Options { check_quorum: true, ..plain }),
            ("no-ops and hints", Options { noop: true, backtracking: Backtracking::ConflictHints, ..plain }),
            ("one entry a message", Options { max_entries: 1, write_before_send: true, ..plain }),
            ("pipelining", Options { window: 4, ..plain }),
            ("silent refusals", Options { silent_refusal: true, ..plain }),
        ];
        let [(name, options), others @ ..] = all;
        assert_no_false_alarm(name, &own(options, &[]));
        for (seed, (name, options)) in (1..).zip(others) {
            assert_sample_passes(name, &own(options, &[]), seed);
        }
    }

    #[test]
    #[ignore = "slow"]
    fn a_rule_that_is_switched_off_is_named() {
        use Rule::*;
        let rules = [
            (OneVotePerTerm, CourseStage::Vote),
            (TruncateOnlyOnConflict, CourseStage::Follow),
            (CommitOnlyCurrentTerm, CourseStage::Commit),
            (ReplyAfterFsync, CourseStage::Survive),
            (RandomisedTimeouts, CourseStage::Win),
            (StepDownOnHigherTerm, CourseStage::Win),
            (DropStaleReplies, CourseStage::Win),
            (VoteTimerOnlyOnGrant, CourseStage::Win),
            (AppendTimerOnlyCurrent, CourseStage::Lead),
            (RefuseStaleVoteRequest, CourseStage::Vote),
            (VoteKeptWithinTerm, CourseStage::Lead),
            (LogUpToDate, CourseStage::Vote),
            (LastTermFirst, CourseStage::Vote),
            (LengthBreaksTies, CourseStage::Vote),
            (QuorumOfAll, CourseStage::Win),
            (CountVotesOnce, CourseStage::Win),
            (CandidateStepsBack, CourseStage::Lead),
            (RefuseStaleAppend, CourseStage::Lead),
            (PrevLogIndex, CourseStage::Follow),
            (PrevLogTerm, CourseStage::Follow),
            (HeartbeatChecked, CourseStage::Follow),
            (DeleteConflicts, CourseStage::Follow),
            (NewTailReplacesSuffix, CourseStage::Follow),
            (CommitUpToLastNew, CourseStage::Follow),
            (MatchFromRequest, CourseStage::Commit),
            (CommitAfterQuorum, CourseStage::Commit),
            (TermSurvivesCrash, CourseStage::Vote),
            (VoteSurvivesCrash, CourseStage::Lead),
            (LogSurvivesCrash, CourseStage::Vote),
        ];
        let mut wrong = Vec::new();
        for (rule, stage) in rules {
            let start = own(Options::default(), &[rule]);
            let failure =
                crate::stage(&GuestTestSuite::new(&start, LIMIT, 1).strict().stopping_early(), stage, 0)
                    .failure;
            let named = failure.map(|failure| failure.verdict.check);
            if named.as_deref() != Some(rule.name()) {
                wrong.push((rule, named));
            }
        }
        assert!(wrong.is_empty(), "{wrong:?}");
    }
}
