//! Probes a Go solution before the tests: measures its election timeout, and finds out whether its single
//! steps can be checked against Figure 2.

use super::host::GoSolutionUnderTest;
use super::kit_protocol::{GoKitConnection, GoKitInput, GoKitRunSettings};
use super::liveness_checks::replicate;
use super::part::GoLabPart;
use super::rpc_and_command_conversion::command_number;
use super::test_cluster_control::{GoLabTestRun, begin, isolate};
use super::zero_based_server_names::ZeroBasedServerNames;
use crate::liveness::{SECOND_US, keep_leader};
use crate::raft::{ServerId, TimerRange};
use crate::sim::{Action, Setup, SimOptions};
use crate::stages_and_checks::JudgeCheck;
use crate::time_scale::GuestTimeScale;
use crate::verdict_text::concat_text;

/// Measuring ends after this many elections, or at `PROBE_US`.
const ELECTIONS: usize = 16;
const PROBE_US: u64 = 40 * SECOND_US;
const PROBE_STEP_US: u64 = 20_000;

/// Checks that, if they fail in the calibration run, more likely indicate a misidentified state field than a
/// bug.
const MISREADINGS: [JudgeCheck; 11] = [
    JudgeCheck::RecordVote,
    JudgeCheck::QuorumOfAll,
    JudgeCheck::DropStaleReplies,
    JudgeCheck::OnlyLeaderSends,
    JudgeCheck::DescribeLastEntry,
    JudgeCheck::DescribePreviousEntry,
    JudgeCheck::SendOwnEntries,
    JudgeCheck::AppendNewEntries,
    JudgeCheck::ResetMatchIndex,
    JudgeCheck::MatchFromRequest,
    JudgeCheck::CommitAfterQuorum,
];

/// Measures the election timeout, from how often an isolated server starts an election.
pub fn measure_timing(kit: &mut GoKitConnection) -> GuestTimeScale {
    let (mut rises, mut requests) = (Vec::new(), Vec::new());
    let (mut term, mut lost, mut input) = (None, Vec::new(), GoKitInput::Start);
    // Errors are ignored here: the first fault run meets them too, and reports them.
    let server = ServerId::new(1)
        .filter(|_| kit.begin_run(&GoKitRunSettings { servers: 3, ..GoKitRunSettings::default() }).is_ok());
    for now_us in (0..PROBE_US).step_by(PROBE_STEP_US as usize) {
        let Some(Ok(answer)) = server.map(|server| kit.step(server, input, now_us, &lost)) else { break };
        let now = answer.state.map(|state| state.term).or(term);
        rises.extend((term.is_some() && now > term).then_some(now_us));
        requests.extend(answer.sent.first().map(|_| now_us));
        (term, lost, input) = (now, answer.sent.iter().map(|message| message.id).collect(), GoKitInput::Wake);
        if rises.len() > ELECTIONS {
            break;
        }
    }

    // With PreVote, an isolated server's term never rises, so use the times of its requests.
    let times = if rises.len() > 1 { rises } else { requests };
    let mut gaps: Vec<u64> = times.windows(2).map(|pair| pair[1] - pair[0]).collect();
    gaps.sort_unstable();
    let (Some(shortest), Some(longest)) = (gaps.first(), gaps.get(gaps.len() * 3 / 4)) else {
        return GuestTimeScale::PAPER;
    };

    // A candidate may retry sooner than a follower times out.
    let max_us = times[0].max(*longest);
    GuestTimeScale::new(TimerRange { min_us: GuestTimeScale::PAPER.shortest_us.max(*shortest), max_us }, true)
}

/// Returns why the solution's single steps can't be checked, if a simple run with a change of leader shows a
/// reason.
pub fn find_obstacle(examinee: GoSolutionUnderTest) -> Option<String> {
    let options = examinee.timing.scale_options(SimOptions::default());
    let mut trial = begin(examinee, &Setup { options, ..Setup::new(3, 0) });
    for _ in 0..2 {
        if examinee.part >= GoLabPart::B {
            replicate(&mut trial);
        }
        let Some(leader) = keep_leader(&mut trial) else { break };
        if let Some(why) = compare_with_applied(&trial) {
            return trial.host().findings.obstacle.clone().or(Some(why));
        }
        trial.act(isolate(&trial.world, leader));
        trial.advance_by(examinee.timing.scale_long(SECOND_US));
        trial.act(Action::Heal);
    }

    let findings = &trial.host().findings;
    let misread =
        findings.broken.iter().chain(&findings.notes).find(|it| MISREADINGS.contains(&it.finding.check));
    let why = misread.map(|it| {
        concat_text!("its fields may not mean what they do in Figure 2: ", it.finding.sentence.clone())
            .format_with(&ZeroBasedServerNames)
    });
    findings.obstacle.clone().or(why)
}

/// Returns an explanation if, in a settled cluster, the fields identified as log and commitIndex contradict
/// the applied commands.
fn compare_with_applied(trial: &GoLabTestRun) -> Option<String> {
    let host = trial.host();
    host.servers.iter().find_map(|(server, server_state)| {
        let (state, applied) = (server_state.state(), host.applied.log(*server));
        let commands = |log: &crate::raft::Log| {
            log.iter().map(|entry| command_number(&entry.payload)).collect::<Vec<_>>()
        };
        let (field, is_right) = match commands(&state.log).starts_with(&commands(&applied)) {
            true => (
                "commitIndex",
                state.commit >= applied.last_index() && state.commit <= state.log.last_index(),
            ),
            false => ("log", false),
        };
        (!is_right).then(|| {
            format!("its {field} does not fit what it applies. Name the field with --field {field}=PATH")
        })
    })
}
