//! Checks that a stage's tests drove the server into all required situations, without which a pass would
//! prove nothing.

use crate::checks::{Check, Kind, Stage};
use crate::judge::Finding;
use crate::raft::{Body, RoleName, ServerSet};
use crate::step::{Input, Step, common_prefix};
use crate::words::say;
use std::collections::BTreeSet;

/// A situation that the tests must drive a server into, such as leading a second term.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Situation {
    Votes,
    Leads,
    GetsOldVote,
    SendsHeartbeat,
    DeletesConflict,
    Commits,
    LeadsAgain,
}

fn needed(stage: Stage) -> &'static [Situation] {
    use Situation::*;
    match stage {
        Stage::Vote => &[Votes],
        Stage::Win => &[Leads, GetsOldVote],
        Stage::Lead => &[SendsHeartbeat],
        Stage::Follow => &[DeletesConflict],
        Stage::Commit => &[Commits, LeadsAgain],
        Stage::Survive | Stage::Storm => &[Votes, Commits],
    }
}

/// Returns the required situations that occurred in the steps of one run.
pub fn situations<'a>(steps: impl Iterator<Item = &'a Step>) -> BTreeSet<Situation> {
    let (mut reached, mut have_led) = (BTreeSet::new(), ServerSet::EMPTY);
    for step in steps {
        let (before, after) = (&step.before, &step.after);
        let server: ServerSet = [step.server].into_iter().collect();
        let sends = |is_it: fn(&Body) -> bool| step.sent().any(|mail| is_it(&mail.message.body));
        let is_old_vote = matches!(step.received().map(|message| &message.body),
            Some(Body::RequestVoteReply { asked, granted: true }) if *asked < before.term);
        let is_append =
            matches!(step.received().map(|message| &message.body), Some(Body::AppendEntries { .. }));

        let found = [
            (Situation::Votes, sends(|body| matches!(body, Body::RequestVoteReply { granted: true, .. }))),
            (Situation::Leads, step.wins()),
            (Situation::GetsOldVote, is_old_vote && before.role == RoleName::Candidate),
            (Situation::SendsHeartbeat, sends(|body| matches!(body, Body::AppendEntries { .. }))),
            (
                Situation::DeletesConflict,
                is_append && common_prefix(&before.log, &after.log) < before.log.last_index(),
            ),
            (Situation::Commits, after.leads() && after.commit > before.commit),
            (Situation::LeadsAgain, step.wins() && have_led.contains(step.server)),
        ];
        reached
            .extend(found.into_iter().filter(|(_, is_reached)| *is_reached).map(|(situation, _)| situation));

        if matches!(step.input, Input::Start) {
            have_led = have_led.minus(server);
        } else if step.wins() {
            have_led = have_led.iter().chain([step.server]).collect();
        }
    }
    reached
}

/// Returns a finding for the first situation that the stage requires and its runs have not reached.
pub fn find_gap(stage: Stage, reached: &BTreeSet<Situation>) -> Option<Finding> {
    let missing = needed(stage).iter().find(|situation| !reached.contains(situation))?;
    let sentence = say!("verdict-not-covered", situation = format!("{missing:?}")).into();
    Some(Finding { kind: Kind::Stall, ..Finding::new(Check::Coverage, None, sentence) })
}
