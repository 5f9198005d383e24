//! Reads the proof's view from a run.

use super::view_model::ProofView;
use crate::labels::command_text;
use wavetank_base::i18n::say;
use wavetank_explain::why_questions::proof::Proof;
use wavetank_explain::why_questions::{QuestionAnswer, QuestionAtEvent};
use wavetank_raft::{Index, Payload, Term};
use wavetank_timeline::Run;

/// Returns the view for an entry and the latest election. `None` if the trace does not show the entry's commit.
fn of_entry(run: &Run, index: Index, term: Term) -> Option<ProofView> {
    Some(name_entry(run, Proof::of_entry(run, index, term)?))
}

/// Returns the view for the last committed entry.
pub fn of_last_commit(run: &Run) -> Option<ProofView> {
    let index = run.checker().committed();
    of_entry(run, index, run.checker().committed_at(index)?.0)
}

pub fn of_answer(run: &Run, asked: QuestionAtEvent, answer: &QuestionAnswer) -> Option<ProofView> {
    Some(name_entry(run, Proof::of_answer(run, asked, answer)?))
}

fn name_entry(run: &Run, proof: Proof) -> ProofView {
    let index = proof.index;
    let committed = run.checker().entry_committed_at(index).map(|(entry, _)| entry);
    let stored = run.world().servers().iter().filter_map(|server| server.node.log().get(index));
    let found = committed.iter().chain(stored).find(|entry| entry.term == proof.term);
    let command =
        found.filter(|it| matches!(it.payload, Payload::Command(_))).map(|it| command_text(&it.payload));
    let entry = command.filter(|text| !text.is_empty()).unwrap_or_else(|| say!("proof-entry", index).into());
    ProofView { proof, entry, discussed: None }
}
