//! The typed state that a search starts from: what was assumed for it, and whether it can occur.

use crate::exit::CliError;
use serde::Serialize;
use wavetank_scripts::run_report::format_objections;
use wavetank_search::check_reachability;
use wavetank_sim::notation::{ClusterStatePattern, ServerShorthand, VotedState, describe_assumed};

/// The `start` of `search --json`.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub struct TypedSearchStart {
    /// The state in shorthand, with everything filled in.
    state: String,
    /// Sentences on how the text was read, and on the terms that were assumed.
    notes: Vec<String>,
    /// Whether a run with all rules on leads to `state`; `None` if that is not known.
    can_occur: Option<bool>,
    /// A state that can occur and differs only in what was left out, if `state` cannot.
    instead: Option<String>,
    #[serde(skip)]
    warning: Option<String>,
}

impl TypedSearchStart {
    /// `start` is the stored form of `typed`.
    pub fn of(typed: &ClusterStatePattern, start: &str) -> Result<TypedSearchStart, CliError> {
        let filled = typed.filled();
        let voted = VotedState::parse(start).map_err(CliError::Message)?;
        let state = voted.to_string();
        let known = check_reachability(&ClusterStatePattern::parse(&state).map_err(CliError::Message)?);
        let is_impossible = !known.objections.is_empty();

        let open = typed.servers.iter().zip(&filled).filter(|(server, _)| server.term.is_none());
        let assumed: Vec<String> =
            open.map(|(server, filled)| format!("{} in term {}", server.label(), filled.term)).collect();
        let mut notes: Vec<String> = typed.notes().iter().map(ToString::to_string).collect();
        if !assumed.is_empty() {
            notes.push(format!("Where a term was left out, the lowest was assumed: {}.", assumed.join(", ")));
        }

        notes.extend(describe_assumed(start).into_iter().map(String::from));

        // The check for a run to the state knows nothing of votes.
        let has_typed_votes = typed.servers.iter().any(|server| server.vote.is_some());
        let same_size = typed.of_size(filled.len() as u8).filter(|_| is_impossible);
        let other = same_size.map(|typed| check_reachability(&typed)).filter(|other| other.steps.is_some());
        Ok(TypedSearchStart {
            state,
            notes,
            can_occur: if is_impossible {
                Some(false)
            } else {
                known.steps.filter(|_| !has_typed_votes).map(|_| true)
            },
            instead: other.map(|other| write_shorthand(&other.state)),
            warning: is_impossible.then(|| format_objections(&known.objections)),
        })
    }

    /// The reasons why the state cannot occur.
    pub fn warning(&self) -> Option<&str> {
        self.warning.as_deref()
    }

    /// Returns the paragraph that follows the result of the search.
    pub fn describe(&self) -> String {
        let mut lines = vec![format!("The search started from \"{}\".", self.state)];
        lines.extend(self.notes.iter().cloned());
        lines.push(String::from(match self.can_occur {
            Some(true) => "With all rules on, that state can occur.",
            Some(false) => "With all rules on, that state cannot occur, so neither can a run from it.",
            None => {
                "It is not known whether that state can occur; `wavetank reach` searches for a run to its logs."
            }
        }));
        lines.extend(
            self.instead.iter().map(|state| format!("With other values it can: --state \"{state}\"")),
        );
        format!("\n{}\n", lines.join("\n"))
    }
}

fn write_shorthand(states: &[ServerShorthand]) -> String {
    states.iter().map(ServerShorthand::to_string).collect::<Vec<_>>().join(" / ")
}
