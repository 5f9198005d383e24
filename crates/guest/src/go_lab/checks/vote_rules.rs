//! Checks a leader's vote for itself, which the judge's general rules miss in a Go solution.

use crate::go_lab::fields::state_inference::ObservedVotesAndLeaders;
use crate::judge::GuestTestFinding;
use crate::protocol::server_step_record::GuestStep;
use crate::stages_and_checks::JudgeCheck;
use crate::verdict_text::say;
use wavetank_raft::{HardState, MessageBody};

/// Reports a server that became leader without having persisted its vote for itself.
pub fn find_unsaved_win(step: &GuestStep) -> Option<GuestTestFinding> {
    let (server, term) = (step.server, step.after.term);
    let is_saved = step.disk_after().hard == HardState { term, voted_for: Some(server) };
    if !step.wins() || is_saved {
        return None;
    }

    Some(GuestTestFinding::new(
        JudgeCheck::VoteSurvivesCrash,
        server,
        say!("lab-unsaved-win", server, term).into(),
    ))
}

/// Reports a vote in a term that the voter itself has won. A candidate may take back its own vote, so clearing
/// votedFor was only a note.
pub fn find_leaders_vote(step: &GuestStep, elections: &ObservedVotesAndLeaders) -> Option<GuestTestFinding> {
    let server = step.server;
    let (from, term) = step.sent().find_map(|mail| match mail.message.body {
        MessageBody::RequestVoteReply { asked, granted: true } => Some((mail.message.to, asked)),
        _ => None,
    })?;
    if !elections.has_led(term, server) {
        return None;
    }

    let why = say!("verdict-why-voted", other = server);
    let sentence = say!("verdict-vote-wrongly-granted", server, from, term, why);
    Some(GuestTestFinding::new(JudgeCheck::OneVotePerTerm, server, sentence.into()))
}
