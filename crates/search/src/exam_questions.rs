//! The answer sheet: answers to the usual exam questions about a cluster state that the user typed. No answer
//! depends on a term or a log that the user omitted.

mod electable_servers;
mod entry_fates;
mod log_reachability;
mod log_repair;
mod model_run_builder;
pub(crate) mod reachability;
pub(crate) mod run_as_text;
pub(crate) mod run_to_state;
mod state_as_read;
pub(crate) mod state_as_search_goal;

pub use electable_servers::ServerElectability;
pub use entry_fates::EntryOutlook;
pub use log_repair::{FollowerLogRepairSteps, LogRepairRequest};

use crate::breadth_first::{SearchConfig, search};
use crate::replay::new_manual_run;
use crate::step::{SearchStep, SearchStepGranularity};
use reachability::{ReachabilityAnswer, check_reachability};
use serde::Serialize;
use state_as_read::ServerAsRead;
use state_as_search_goal::{crashed, replay_to_state, search_for};
use wavetank_base::i18n::{DefaultNameSpelling, LocalizedText, NameSpellingStyle, say};
use wavetank_raft::Rules;
use wavetank_sim::notation::{ClusterStatePattern, PastedLine, ServerShorthand, UnreachableReason};

/// The limit of states for the search that is tried if no run can be constructed. It takes a few seconds.
const STATES_MAX: u64 = 200_000;

/// The answers about a state: whether it can occur, who can be elected, which entries are safe, and how logs
/// are repaired.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct AnswerSheet {
    /// The servers and the lines of the text, as [`AnswerSheet::reading`] describes them.
    read: Vec<ServerAsRead>,
    lines: Vec<PastedLine>,
    /// Whether a run of Raft leads to the state; `None` if that is not known.
    pub can_occur: Option<bool>,
    /// Descriptions of the steps that lead to the state.
    pub steps: Vec<String>,
    /// The reasons why no run leads to the state.
    pub objections: Vec<String>,
    /// Sentences about the values chosen for omitted ones, and about the servers' names.
    pub choices: Vec<String>,
    /// Whether each server could win an election.
    pub elections: Vec<ServerElectability>,
    /// Whether each entry is safe, sorted by term and then by index.
    pub entries: Vec<EntryOutlook>,
    /// What the leader of the latest term sends to each follower.
    pub repairs: Vec<FollowerLogRepairSteps>,
    /// The name that was typed for each server. The other fields say S1, S2 and so on.
    pub names: Vec<String>,
    #[serde(skip)]
    pattern: ClusterStatePattern,
    /// The steps and objections before formatting, so that they can be shown with the typed names too.
    #[serde(skip)]
    unformatted_steps: Vec<LocalizedText>,
    #[serde(skip)]
    unformatted_objections: Vec<UnreachableReason>,
}

/// A question of the sheet, and its answer in sentences.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct SheetQuestionAndAnswer {
    /// The question.
    pub question: LocalizedText,
    /// The sentences of the answer.
    pub answers: Vec<String>,
}

impl AnswerSheet {
    /// Computes the answers for a state that the user typed.
    #[must_use]
    pub fn of(pattern: &ClusterStatePattern) -> AnswerSheet {
        AnswerSheet::within(pattern, STATES_MAX)
    }

    /// Like [`AnswerSheet::of`], with another limit on the states that are searched for a run.
    #[must_use]
    pub fn within(pattern: &ClusterStatePattern, states_max: u64) -> AnswerSheet {
        let ReachabilityAnswer { state, steps, objections, choices, .. } = check_reachability(pattern);
        let is_worth_searching =
            objections.is_empty() && pattern.servers.iter().all(|it| it.last_entry.is_none());
        let steps = steps.or_else(|| is_worth_searching.then(|| search_for_steps(&state, states_max))?);
        let steps = steps.and_then(|steps| describe_steps(&state, &steps));

        let read = pattern.servers.iter().map(ServerAsRead::of).collect();

        // The state may only be possible in a larger cluster.
        let pattern = &pattern.of_size(state.len() as u8).unwrap_or_else(|| pattern.clone());
        let is_well_formed = pattern.is_well_formed();
        AnswerSheet {
            read,
            lines: pattern.lines().to_vec(),
            can_occur: if objections.is_empty() { steps.as_ref().map(|_| true) } else { Some(false) },
            steps: format_steps(steps.as_deref().unwrap_or_default(), &DefaultNameSpelling),
            objections: objections.iter().map(ToString::to_string).collect(),
            choices: choices.into_iter().map(String::from).collect(),
            entries: if is_well_formed { entry_fates::list_entries(pattern) } else { Vec::new() },
            repairs: if is_well_formed { log_repair::list_repairs(pattern, &state) } else { Vec::new() },
            elections: electable_servers::list_candidates(pattern),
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

    /// Returns the state as it was read, and what was left aside. Show it before [`AnswerSheet::sections`].
    #[must_use]
    pub fn reading(&self) -> SheetQuestionAndAnswer {
        let servers = self.read.iter().map(ServerAsRead::describe);
        SheetQuestionAndAnswer {
            question: say!("sheet-question", question = "reading"),
            answers: servers.chain(self.pattern.notes().iter().cloned()).map(String::from).collect(),
        }
    }

    /// Returns the four questions with their answers, using the user's names for the servers. The run's steps
    /// are not included.
    #[must_use]
    pub fn sections(&self) -> [SheetQuestionAndAnswer; 4] {
        let verdict =
            say!("sheet-occurs", verdict = verdict_selector(self.can_occur), steps = self.steps.len());
        let reasons =
            self.unformatted_objections.iter().map(|reason| self.pattern.describe_objection(reason));
        // The choices begin with the notes, which belong to the reading.
        let choices = self.choices.iter().skip(self.pattern.notes().len()).cloned();
        let occurs = [verdict.into()].into_iter().chain(reasons).chain(choices).collect();

        let section = |question: &str, answers: Vec<LocalizedText>| {
            let answers =
                if self.pattern.is_well_formed() { answers } else { vec![say!("sheet-no-such-log")] };
            SheetQuestionAndAnswer {
                question: say!("sheet-question", question),
                answers: answers.iter().map(|answer| answer.format_with(&self.pattern)).collect(),
            }
        };

        // Where logs are missing, an empty answer does not mean that there is nothing.
        let servers = &self.pattern.servers;
        let or_unknown = |is_empty: bool, answers| {
            if is_empty && servers.iter().any(|it| it.entries.is_none()) {
                vec![say!("sheet-no-logs")]
            } else {
                answers
            }
        };
        let lacks_repairs =
            self.repairs.is_empty() && servers.iter().any(|it| it.leads() || it.last_entry.is_some());

        [
            SheetQuestionAndAnswer { answers: occurs, ..section("occurs", Vec::new()) },
            section(
                "elections",
                self.elections.iter().map(|one| one.describe(self.elections.len())).collect(),
            ),
            section(
                "entries",
                or_unknown(
                    self.entries.is_empty(),
                    entry_fates::describe_entries(&self.entries, &self.elections),
                ),
            ),
            section(
                "repairs",
                or_unknown(lacks_repairs, log_repair::describe_repairs(&self.repairs, &self.pattern)),
            ),
        ]
    }

    /// Returns a sentence with the assumptions behind the answers.
    #[must_use]
    pub fn assumptions(&self) -> LocalizedText {
        say!("sheet-assumptions", servers = self.elections.len())
    }
}

/// Returns only the sheet's answers about elections and entries, which need no search for a run.
#[must_use]
pub fn look_ahead(pattern: &ClusterStatePattern) -> (Vec<ServerElectability>, Vec<EntryOutlook>) {
    (electable_servers::list_candidates(pattern), entry_fates::list_entries(pattern))
}

/// Returns the selector of a yes, no or unknown answer in the message catalogue.
fn verdict_selector(known: Option<bool>) -> &'static str {
    known.map_or("unknown", |yes| if yes { "yes" } else { "no" })
}

fn search_for_steps(state: &[ServerShorthand], states_max: u64) -> Option<Vec<SearchStep>> {
    let within =
        SearchConfig { states_max, threads: 1, ..search_for(state, SearchStepGranularity::Gesture).ok()? };
    search(&within, |_| true).run
}

/// Describes each step. Returns `None` if the steps do not replay in the simulator.
fn describe_steps(state: &[ServerShorthand], steps: &[SearchStep]) -> Option<Vec<LocalizedText>> {
    let start = new_manual_run(state.len() as u8, Rules::ALL_ON).ok()?;
    replay_to_state(start, state, SearchStepGranularity::Gesture, steps, |_, _| {}).ok()?;

    let crashes = crashed(state).map(|server| say!("goal-step-crash", server));
    Some(steps.iter().map(SearchStep::describe).chain(crashes).collect())
}

fn format_steps(steps: &[LocalizedText], names: &dyn NameSpellingStyle) -> Vec<String> {
    steps.iter().map(|step| format!("{}{}", step.format_with(names), say!("full-stop"))).collect()
}
