//! Finds the server that voted for both leaders of a term. It needs only the messages, so it explains a black
//! box too.

use super::findings::TimedFinding;
use crate::go_lab::step_recorder::RecordedLabStep;
use crate::judge::GuestTestFinding;
use crate::protocol::server_step_record::GuestInput;
use crate::stages_and_checks::JudgeCheck;
use crate::verdict_text::{say, with_hint};
use std::collections::{BTreeMap, BTreeSet};
use wavetank_raft::{ServerId, Term};

/// How many steps between the two votes are shown for changing a field about votes.
const CHANGES_SHOWN: usize = 4;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Vote {
    /// The position of the step that sent it.
    nth: usize,
    candidate: ServerId,
}

/// Returns the positions of the steps in which two servers won the same term.
pub fn find_rival_wins(steps: &[RecordedLabStep]) -> Option<[usize; 2]> {
    let second = steps.iter().rposition(|it| it.step.wins())?;
    let win = &steps[second].step;
    let first = steps.iter().position(|RecordedLabStep { step, .. }| {
        step.wins() && step.after.term == win.after.term && step.server != win.server
    })?;
    Some([first, second])
}

/// Returns the second vote as a finding, and the positions of the steps that show it.
pub fn find_double_vote(
    steps: &[RecordedLabStep],
    servers: usize,
) -> Option<(TimedFinding, BTreeSet<usize>)> {
    let wins = find_rival_wins(steps)?;
    let term = steps[wins[0]].step.after.term;
    let [one, other] = wins.map(|nth| list_votes(&steps[..=nth], term, steps[nth].step.server));
    // Otherwise a leader has miscounted, or the replies are misread.
    if one.len().min(other.len()) <= servers / 2 {
        return None;
    }

    let mut votes = one.iter().find_map(|(voter, vote)| Some([*vote, *other.get(voter)?]))?;
    votes.sort();
    Some(describe(steps, term, votes))
}

/// Returns each voter's first vote for the candidate.
fn list_votes(steps: &[RecordedLabStep], term: Term, candidate: ServerId) -> BTreeMap<ServerId, Vote> {
    let mut votes = BTreeMap::new();
    for (nth, RecordedLabStep { step, sent, .. }) in steps.iter().enumerate() {
        if sent.iter().any(|it| it.asked == term && it.vote() == Some(candidate)) {
            votes.entry(step.server).or_insert(Vote { nth, candidate });
        }
    }
    votes
}

fn describe(
    steps: &[RecordedLabStep],
    term: Term,
    [first, second]: [Vote; 2],
) -> (TimedFinding, BTreeSet<usize>) {
    let RecordedLabStep { event, step, .. } = &steps[second.nth];
    let server = step.server;
    let own: Vec<usize> = (first.nth..=second.nth).filter(|nth| steps[*nth].step.server == server).collect();
    let restart = own.iter().skip(1).copied().find(|nth| matches!(steps[*nth].step.input, GuestInput::Start));

    let changes = own.windows(2).filter(|pair| changes_vote_field(&steps[pair[0]], &steps[pair[1]]));
    let mut shown: BTreeSet<usize> = changes.map(|pair| pair[1]).rev().take(CHANGES_SHOWN).collect();
    shown.extend([first.nth, second.nth]);
    shown.extend(restart);

    let sentence = say!(
        "lab-votes-twice",
        server,
        term,
        first = first.candidate,
        second = second.candidate,
        is_first_own = first.candidate == server,
        is_second_own = second.candidate == server,
        ms = steps[first.nth].step.at_us / 1000
    );
    // The restart may be a coincidence, so it changes only the hint and not the rule.
    let hint = if restart.is_some() { say!("lab-hint-restarted") } else { say!("lab-hint-not-restarted") };
    let finding = GuestTestFinding::new(JudgeCheck::OneVotePerTerm, server, with_hint(sentence, hint).into());
    (TimedFinding { finding, quote: String::new(), event: *event, at_us: step.at_us }, shown)
}

fn changes_vote_field(earlier: &RecordedLabStep, later: &RecordedLabStep) -> bool {
    let mut changed = later.answer.own.iter().filter(|field| !earlier.answer.own.contains(field));
    changed.any(|field| field.name.to_lowercase().contains("vote"))
}
