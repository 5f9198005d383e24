//! Checks that a stage's tests drove the server into all required situations, without which a pass would
//! prove nothing.

use crate::judge::GuestTestFinding;
use crate::protocol::server_step_record::{GuestInput, GuestStep, common_prefix};
use crate::stages_and_checks::{CourseStage, FindingSeverity, JudgeCheck};
use crate::verdict_text::say;
use std::collections::BTreeSet;
use wavetank_raft::{MessageBody, RoleName, ServerSet};

/// A situation that the tests must drive a server into, such as leading a second term.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum RequiredTestSituation {
    Votes,
    Leads,
    GetsOldVote,
    SendsHeartbeat,
    DeletesConflict,
    Commits,
    LeadsAgain,
}

fn required_points(stage: CourseStage) -> &'static [RequiredTestSituation] {
    use RequiredTestSituation::*;
    match stage {
        CourseStage::Vote => &[Votes],
        CourseStage::Win => &[Leads, GetsOldVote],
        CourseStage::Lead => &[SendsHeartbeat],
        CourseStage::Follow => &[DeletesConflict],
        CourseStage::Commit => &[Commits, LeadsAgain],
        CourseStage::Survive => &[Votes, Commits],
        // Each fault run already has to end with a leader that was voted for, and commits.
        CourseStage::Storm => &[],
    }
}

/// Returns the required situations that occurred in the steps of one run.
pub fn reached_points<'a>(steps: impl Iterator<Item = &'a GuestStep>) -> BTreeSet<RequiredTestSituation> {
    let (mut reached, mut have_led) = (BTreeSet::new(), ServerSet::EMPTY);
    for step in steps {
        let (before, after) = (&step.before, &step.after);
        let server: ServerSet = [step.server].into_iter().collect();
        let sends = |is_it: fn(&MessageBody) -> bool| step.sent().any(|mail| is_it(&mail.message.body));
        let is_old_vote = matches!(step.received().map(|message| &message.body),
            Some(MessageBody::RequestVoteReply { asked, granted: true }) if *asked < before.term);
        let is_append =
            matches!(step.received().map(|message| &message.body), Some(MessageBody::AppendEntries { .. }));

        let found = [
            (
                RequiredTestSituation::Votes,
                sends(|body| matches!(body, MessageBody::RequestVoteReply { granted: true, .. })),
            ),
            (RequiredTestSituation::Leads, step.wins()),
            (RequiredTestSituation::GetsOldVote, is_old_vote && before.role == RoleName::Candidate),
            (
                RequiredTestSituation::SendsHeartbeat,
                sends(|body| matches!(body, MessageBody::AppendEntries { .. })),
            ),
            (
                RequiredTestSituation::DeletesConflict,
                is_append && common_prefix(&before.log, &after.log) < before.log.last_index(),
            ),
            (RequiredTestSituation::Commits, after.leads() && after.commit > before.commit),
            (RequiredTestSituation::LeadsAgain, step.wins() && have_led.contains(step.server)),
        ];
        reached
            .extend(found.into_iter().filter(|(_, is_reached)| *is_reached).map(|(situation, _)| situation));

        if matches!(step.input, GuestInput::Start) {
            have_led = have_led.minus(server);
        } else if step.wins() {
            have_led = have_led.iter().chain([step.server]).collect();
        }
    }
    reached
}

/// Returns a finding for the first situation that the stage requires and its runs have not reached.
pub fn find_gap(stage: CourseStage, reached: &BTreeSet<RequiredTestSituation>) -> Option<GuestTestFinding> {
    let missing = required_points(stage).iter().find(|situation| !reached.contains(situation))?;
    let sentence = say!("verdict-not-covered", situation = format!("{missing:?}")).into();
    Some(GuestTestFinding {
        kind: FindingSeverity::Stall,
        ..GuestTestFinding::new(JudgeCheck::Coverage, None, sentence)
    })
}
