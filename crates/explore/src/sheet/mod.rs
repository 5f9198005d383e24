//! An answer sheet: what exams ask about a state. No verdict rests on a term or a log that was not typed.

pub(crate) mod construct;
mod decide_logs;
mod elections;
mod entries;
pub(crate) mod reachability;
mod repair;
mod run_builder;
pub(crate) mod state_goal;

pub use elections::Candidacy;
pub use entries::EntryOutlook;
pub use repair::{Repair, Request};

use crate::i18n::{Said, say};
use crate::raft::Rules;
use crate::search::breadth_first::{Search, search};
use crate::search::replay::fresh;
use crate::search::step::{Gesture, Grain};
use crate::sim::notation::{Pattern, Shorthand};
use reachability::{Answer, answer};
use serde::Serialize;
use state_goal::{arrive, search_for};

/// The most states that are searched for a run that could not be constructed: a few seconds.
const STATES_MAX: u64 = 200_000;

/// The answers about a state.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct AnswerSheet {
    /// Whether a run of Raft leads to the state; `None` if that is not known.
    pub can_occur: Option<bool>,
    /// The steps of such a run, in words.
    pub steps: Vec<String>,
    /// Why there is none.
    pub objections: Vec<String>,
    /// What was chosen for that run, and which server has which name.
    pub choices: Vec<String>,
    /// Each server as a candidate.
    pub elections: Vec<Candidacy>,
    /// Each entry, by term and then by index.
    pub entries: Vec<EntryOutlook>,
    /// What the leader of the latest term sends to each follower.
    pub repairs: Vec<Repair>,
    /// The name that was typed for each server. The other fields say S1, S2 and so on.
    pub names: Vec<String>,
    #[serde(skip)]
    pattern: Pattern,
}

/// A question of the sheet, and its answer in sentences.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Section {
    /// The question.
    pub question: Said,
    /// The sentences.
    pub answers: Vec<String>,
}

impl AnswerSheet {
    /// The sheet of a typed state.
    #[must_use]
    pub fn of(pattern: &Pattern) -> AnswerSheet {
        AnswerSheet::within(pattern, STATES_MAX)
    }

    /// The same, with another limit on the states that are searched for a run.
    #[must_use]
    pub fn within(pattern: &Pattern, states_max: u64) -> AnswerSheet {
        let Answer { state, steps, objections, choices, .. } = answer(pattern);
        let steps = steps.or_else(|| objections.is_empty().then(|| searched(&state, states_max))?);
        let steps = steps.and_then(|steps| in_words(&state, &steps));
        // The state may only be possible in a larger cluster.
        let pattern = &pattern.of_size(state.len() as u8).unwrap_or_else(|| pattern.clone());
        let is_well_formed = pattern.is_well_formed();
        AnswerSheet {
            can_occur: if objections.is_empty() { steps.as_ref().map(|_| true) } else { Some(false) },
            steps: steps.unwrap_or_default(),
            objections: objections.iter().map(ToString::to_string).collect(),
            choices: choices.into_iter().map(String::from).collect(),
            entries: if is_well_formed { entries::all(pattern) } else { Vec::new() },
            repairs: if is_well_formed { repair::all(pattern, &state) } else { Vec::new() },
            elections: elections::all(pattern),
            names: pattern.servers.iter().map(|server| server.label().into()).collect(),
            pattern: pattern.clone(),
        }
    }

    /// The four questions with their answers, in the typed names. The steps of the run are not among them.
    #[must_use]
    pub fn sections(&self) -> [Section; 4] {
        let verdict = say!("sheet-occurs", verdict = verdict(self.can_occur), steps = self.steps.len());
        let reasons = self.objections.iter().map(|reason| self.pattern.with_labels(reason));
        let occurs = [verdict.into()].into_iter().chain(reasons).chain(self.choices.clone()).collect();
        let section = |question: &str, answers: Vec<Said>| {
            let answers =
                if self.pattern.is_well_formed() { answers } else { vec![say!("sheet-no-such-log")] };
            Section {
                question: say!("sheet-question", question),
                answers: answers.iter().map(|answer| self.pattern.with_labels(&answer.to_string())).collect(),
            }
        };
        [
            Section { answers: occurs, ..section("occurs", Vec::new()) },
            section("elections", self.elections.iter().map(|one| one.said(self.elections.len())).collect()),
            section("entries", entries::said(&self.entries, &self.elections)),
            section("repairs", repair::said(&self.repairs)),
        ]
    }

    /// What the answers take for granted.
    #[must_use]
    pub fn assumptions(&self) -> Said {
        say!("sheet-assumptions", servers = self.elections.len())
    }
}

/// As the catalogue selects by it.
fn verdict(known: Option<bool>) -> &'static str {
    known.map_or("unknown", |yes| if yes { "yes" } else { "no" })
}

fn searched(state: &[Shorthand], states_max: u64) -> Option<Vec<Gesture>> {
    let within = Search { states_max, threads: 1, ..search_for(state, Grain::Gesture).ok()? };
    search(&within, |_| true).run
}

/// The steps in words, if they replay in the simulator.
fn in_words(state: &[Shorthand], steps: &[Gesture]) -> Option<Vec<String>> {
    let (start, mut words) = (fresh(state.len() as u8, Rules::ALL_ON).ok()?, Vec::new());
    let say = |_: &_, step: &str| words.push(format!("{step}{}", say!("full-stop")));
    arrive(start, state, Grain::Gesture, steps, say).ok()?;
    Some(words)
}
