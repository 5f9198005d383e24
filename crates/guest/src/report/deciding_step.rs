//! Finds the step at which a verdict opens. A broken rule has its own step, but a stall is only noticed much later.

use crate::judge::GuestTestFinding;
use crate::protocol::server_step_record::{GuestInput, GuestStep};
use crate::stages_and_checks::{CheckSubject, FindingSeverity, JudgeCheck, LineFocus};
use wavetank_raft::{AppendOutcome, Index, MessageBody, RoleName, ServerId, ServerSet};

/// Returns the step that should have acted and what to look for in its lines, unless that is the server's last step.
pub fn find_deciding_step<'a>(
    steps: &[&'a GuestStep],
    finding: &GuestTestFinding,
    servers: usize,
) -> Option<(&'a GuestStep, LineFocus)> {
    let own = || steps.iter().copied().filter(|step| finding.server.is_none_or(|it| it == step.server));
    let last = |fits: &dyn Fn(&GuestStep) -> bool| own().rfind(|step| fits(step));
    let focus = finding.focus();
    if let Some(&key) = finding.step.as_deref() {
        return Some((last(&|step| step.key() == key)?, focus));
    }
    // An early timeout shows that a message before it didn't restart the timer.
    let is_early = matches!(finding.check, JudgeCheck::ResetTimerOnGrant | JudgeCheck::ResetTimerOnAppend);
    if finding.kind != FindingSeverity::Stall && !is_early {
        return None;
    }

    let is_peer = |id: ServerId| finding.peer.is_none_or(|peer| peer == id);
    let command = || last(&|step| matches!(step.input, GuestInput::Command(_)));
    let vote_request = || last(&|step| matches!(body(step), Some(MessageBody::RequestVote { .. })));
    let mut replies = own().filter_map(|step| Some((step, read_reply(step)?)));
    let end = own().next_back()?.after.log.last_index();
    let step = match finding.check {
        JudgeCheck::AppendCommand => command(),
        JudgeCheck::RetryAfterMismatch => {
            replies.rfind(|(_, (from, acknowledged))| is_peer(*from) && acknowledged.is_none()).map(|it| it.0)
        }
        JudgeCheck::RaiseMatchIndex => replies
            .find(|(_, (from, acknowledged))| is_peer(*from) && *acknowledged >= Some(end))
            .map(|it| it.0),
        JudgeCheck::CommitOnMajority => {
            let mut holders = ServerSet::default();
            let completes = |(_, (from, acknowledged)): &(_, (ServerId, Option<Index>))| {
                holders = holders.iter().chain((*acknowledged >= Some(end)).then_some(*from)).collect();
                2 * (holders.len() as usize + 1) > servers
            };
            replies.find(completes).map(|it| it.0).or_else(command)
        }
        JudgeCheck::SendNewEntries | JudgeCheck::SendCommitIndex => {
            let sends =
                |step: &GuestStep| step.sent().any(|it| it.message.is_request() && is_peer(it.message.to));
            last(&|step| sends(step) && step.after.log.last_index() == end).or_else(command)
        }
        JudgeCheck::ApplyCommitted => last(&|step| step.after.commit > step.before.commit),
        JudgeCheck::SendHeartbeats if finding.peer.is_some() => last(&|step| {
            let receivers = || step.sent().filter(|it| it.message.is_request()).map(|it| it.message.to);
            step.after.leads() && receivers().next().is_some() && !receivers().any(is_peer)
        }),
        JudgeCheck::SendHeartbeats => {
            let step = last(&|step| step.wins() || step.before.leads() && step.timer().is_some())?;
            return Some((step, LineFocus::Subjects(&[CheckSubject::Timer])));
        }
        JudgeCheck::AcceptMatchingEntries
        | JudgeCheck::FollowLeaderCommit
        | JudgeCheck::ResetTimerOnAppend
        | JudgeCheck::AppendTimerOnlyCurrent => {
            last(&|step| matches!(body(step), Some(MessageBody::AppendEntries { .. })))
        }
        JudgeCheck::ResetTimerOnGrant | JudgeCheck::VoteTimerOnlyOnGrant => vote_request(),
        JudgeCheck::ElectionTimerRuns => last(&|step| {
            matches!(step.input, GuestInput::Start) || step.before.leads() && !step.after.leads()
        }),
        JudgeCheck::NewElectionOnTimeout => {
            return Some((last(&GuestStep::times_out)?, LineFocus::Subjects(&[CheckSubject::ElectionTimer])));
        }
        JudgeCheck::ElectLeader => {
            let is_vote = |step: &GuestStep| {
                step.before.role == RoleName::Candidate
                    && matches!(body(step), Some(MessageBody::RequestVoteReply { granted: true, .. }))
            };
            let asked = || Some((vote_request()?, LineFocus::Subjects(&[CheckSubject::Message])));
            return last(&is_vote).map(|step| (step, focus)).or_else(asked);
        }
        _ => None,
    };
    Some((step?, focus))
}

fn body(step: &GuestStep) -> Option<&MessageBody> {
    Some(&step.received()?.body)
}

/// Returns the sender of a reply to one of the leader's own requests, and the index that it acknowledges.
fn read_reply(step: &GuestStep) -> Option<(ServerId, Option<Index>)> {
    let message = step.received()?;
    let MessageBody::AppendEntriesReply { asked, prev_index, count, outcome, .. } = message.body else {
        return None;
    };
    let acknowledged = (outcome == AppendOutcome::Success).then_some(Index(prev_index.0 + count));
    (step.before.leads() && asked == step.before.term).then_some((message.from, acknowledged))
}
