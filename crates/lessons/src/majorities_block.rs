//! A step's `majorities` block: a cluster of its own, a group in it, and what the learner picks.

use super::{LessonError, LessonStartBlock};
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_explain::sentences::majority_overlap::{
    CountedGroup, GroupCriterion, MajorityOverlap, PickedGroupRole,
};
use wavetank_raft::{Index, ServerId, Term};
use wavetank_sim::Server;
use wavetank_timeline::Run;

/// A drawing of two groups of servers. It neither uses nor changes the lesson's run.
#[derive(Clone, Debug, PartialEq)]
pub struct MajoritiesBlock {
    pub(super) cluster: LessonStartBlock,
    /// The line `given:`, and what it says.
    pub(super) given: (usize, GroupCriterion),
    /// The line `pick:`, and what it says.
    pub(super) pick: (usize, PickedGroupRole),
}

impl MajoritiesBlock {
    /// Plays the block's commands.
    ///
    /// # Errors
    /// The first command that fails.
    pub fn create_run(&self) -> Result<Run, LessonError> {
        self.cluster.create_run()
    }

    /// Finds the given group, and each server's vote.
    ///
    /// # Errors
    /// If a command fails, or the cluster does not suit the lines `given:` and `pick:`.
    pub fn compare(&self) -> Result<MajorityOverlap, LessonError> {
        let run = self.create_run()?;
        let servers = run.world().servers();
        let is_compacted = |server: &Server| matches!(self.given.1, GroupCriterion::Stores { index, .. } if index < server.node.log().base_index());
        if servers.iter().any(is_compacted) {
            return Err(LessonError { line: self.given.0, what: say!("overlap-compacted") });
        }
        if self.pick.1 == PickedGroupRole::Survivors && servers.iter().any(|server| !server.up) {
            return Err(LessonError { line: self.pick.0, what: say!("overlap-already-down") });
        }

        let given = CountedGroup::find(run.world(), self.given.1)
            .ok_or_else(|| LessonError { line: self.given.0, what: say!("overlap-empty-group") })?;
        MajorityOverlap::of_world(run.world(), given, self.pick.1)
            .map_err(|why| LessonError { line: self.pick.0, what: say!("overlap-no-candidate", why) })
    }
}

/// Parses `copies of 2 of term 3` or `votes for S1 in term 2`.
pub(super) fn parse_given(text: &str) -> Result<GroupCriterion, LocalizedText> {
    let words: Vec<&str> = text.split_whitespace().collect();
    let criterion = match words[..] {
        ["copies", "of", index, "of", "term", term] => {
            let entry = parse_positive(index).zip(parse_positive(term));
            entry.map(|(index, term)| GroupCriterion::Stores { index: Index(index), term: Term(term) })
        }
        ["votes", "for", server, "in", "term", term] => {
            let vote = parse_server(server).zip(parse_positive(term));
            vote.map(|(candidate, term)| GroupCriterion::VotedFor { candidate, term: Term(term) })
        }
        _ => None,
    };
    criterion.ok_or_else(|| say!("overlap-given-usage"))
}

/// Parses `voters for S5` or `survivors`.
pub(super) fn parse_pick(text: &str) -> Result<PickedGroupRole, LocalizedText> {
    let words: Vec<&str> = text.split_whitespace().collect();
    let role = match words[..] {
        ["voters", "for", server] => parse_server(server).map(PickedGroupRole::Voters),
        ["survivors"] => Some(PickedGroupRole::Survivors),
        _ => None,
    };
    role.ok_or_else(|| say!("overlap-pick-usage"))
}

fn parse_positive(text: &str) -> Option<u64> {
    text.parse().ok().filter(|number| *number > 0)
}

fn parse_server(text: &str) -> Option<ServerId> {
    ServerId::new(text.strip_prefix(['S', 's'])?.parse().ok()?)
}
