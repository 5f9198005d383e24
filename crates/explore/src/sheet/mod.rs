//! The answer sheet: answers to the usual exam questions about a cluster state that the user typed. No answer
//! depends on a term or a log that the user omitted.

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

use crate::i18n::{DefaultNames, NameStyle, Said, say};
use crate::raft::Rules;
use crate::search::breadth_first::{Search, search};
use crate::search::replay::fresh;
use crate::search::step::{Gesture, Grain};
use crate::sim::notation::{Objection, Pattern, Shorthand};
use reachability::{Answer, answer};
use serde::Serialize;
use state_goal::{arrive, crashed, search_for};

/// The limit of states for the search that is tried if no run can be constructed. It takes a few seconds.
const STATES_MAX: u64 = 200_000;

/// The answers about a state: whether it can occur, who can be elected, which entries are safe, and how logs
/// are repaired.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct AnswerSheet {
    /// Whether a run of Raft leads to the state; `None` if that is not known.
    pub can_occur: Option<bool>,
    /// Descriptions of the steps that lead to the state.
    pub steps: Vec<String>,
    /// The reasons why no run leads to the state.
    pub objections: Vec<String>,
    /// Sentences about the values chosen for omitted ones, and about the servers' names.
    pub choices: Vec<String>,
    /// Whether each server could win an election.
    pub elections: Vec<Candidacy>,
    /// Whether each entry is safe, sorted by term and then by index.
    pub entries: Vec<EntryOutlook>,
    /// What the leader of the latest term sends to each follower.
    pub repairs: Vec<Repair>,
    /// The name that was typed for each server. The other fields say S1, S2 and so on.
    pub names: Vec<String>,
    #[serde(skip)]
    pattern: Pattern,
    /// The steps and objections before formatting, so that they can be shown with the typed names too.
    #[serde(skip)]
    unformatted_steps: Vec<Said>,
    #[serde(skip)]
    unformatted_objections: Vec<Objection>,
}

/// A question of the sheet, and its answer in sentences.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Section {
    /// The question.
    pub question: Said,
    /// The sentences of the answer.
    pub answers: Vec<String>,
}

impl AnswerSheet {
    /// Computes the answers for a state that the user typed.
    #[must_use]
    pub fn of(pattern: &Pattern) -> AnswerSheet {
        AnswerSheet::within(pattern, STATES_MAX)
    }

    /// Like [`AnswerSheet::of`], with another limit on the states that are searched for a run.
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
            steps: format_steps(steps.as_deref().unwrap_or_default(), &DefaultNames),
            objections: objections.iter().map(ToString::to_string).collect(),
            choices: choices.into_iter().map(String::from).collect(),
            entries: if is_well_formed { entries::all(pattern) } else { Vec::new() },
            repairs: if is_well_formed { repair::all(pattern, &state) } else { Vec::new() },
            elections: elections::all(pattern),
            names: pattern.servers.iter().map(|server| server.label().into()).collect(),
            pattern: pattern.clone(),
            unformatted_steps: steps.unwrap_or_default(),
            unformatted_objections: objections,
        }
    }

    /// Returns the steps of the run, with the server names that were typed.
    #[must_use]
    pub fn labelled_steps(&self) -> Vec<String> {
        format_steps(&self.unformatted_steps, &self.pattern)
    }

    /// Returns the four questions with their answers, using the user's names for the servers. The run's steps
    /// are not included.
    #[must_use]
    pub fn sections(&self) -> [Section; 4] {
        let verdict = say!("sheet-occurs", verdict = verdict(self.can_occur), steps = self.steps.len());
        let reasons =
            self.unformatted_objections.iter().map(|reason| self.pattern.describe_objection(reason));
        let occurs = [verdict.into()].into_iter().chain(reasons).chain(self.choices.clone()).collect();

        let section = |question: &str, answers: Vec<Said>| {
            let answers =
                if self.pattern.is_well_formed() { answers } else { vec![say!("sheet-no-such-log")] };
            Section {
                question: say!("sheet-question", question),
                answers: answers.iter().map(|answer| answer.format_with(&self.pattern)).collect(),
            }
        };

        [
            Section { answers: occurs, ..section("occurs", Vec::new()) },
            section("elections", self.elections.iter().map(|one| one.said(self.elections.len())).collect()),
            section("entries", entries::said(&self.entries, &self.elections)),
            section("repairs", repair::said(&self.repairs)),
        ]
    }

    /// Returns a sentence with the assumptions behind the answers.
    #[must_use]
    pub fn assumptions(&self) -> Said {
        say!("sheet-assumptions", servers = self.elections.len())
    }
}

/// Returns the selector of a yes, no or unknown answer in the message catalogue.
fn verdict(known: Option<bool>) -> &'static str {
    known.map_or("unknown", |yes| if yes { "yes" } else { "no" })
}

fn searched(state: &[Shorthand], states_max: u64) -> Option<Vec<Gesture>> {
    let within = Search { states_max, threads: 1, ..search_for(state, Grain::Gesture).ok()? };
    search(&within, |_| true).run
}

/// Describes each step. Returns `None` if the steps do not replay in the simulator.
fn in_words(state: &[Shorthand], steps: &[Gesture]) -> Option<Vec<Said>> {
    let start = fresh(state.len() as u8, Rules::ALL_ON).ok()?;
    arrive(start, state, Grain::Gesture, steps, |_, _| {}).ok()?;

    let crashes = crashed(state).map(|server| say!("goal-step-crash", server));
    Some(steps.iter().map(Gesture::said).chain(crashes).collect())
}

fn format_steps(steps: &[Said], names: &dyn NameStyle) -> Vec<String> {
    steps.iter().map(|step| format!("{}{}", step.format_with(names), say!("full-stop"))).collect()
}
