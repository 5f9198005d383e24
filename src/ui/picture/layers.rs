//! A lesson's settings for the picture: which parts are hidden, and which entries are marked.

use crate::raft::{Index, ServerId, Term};
use crate::ui::pieces::page_state::Arrangement;

/// The display settings of a lesson's current step.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Layers {
    pub arrangement: Option<Arrangement>,
    /// The parts of the picture that the lesson hides.
    pub hidden: Vec<&'static str>,
    /// The log entries that are highlighted.
    pub cells: Vec<(ServerId, Index)>,
    /// The commands to show in entries that have none of their own.
    pub values: Vec<(Index, Term, String)>,
    /// Whether the learner acts on messages, which then wait in inboxes whenever time stops.
    pub offers_messages: bool,
    /// The first event after the set-up. Earlier decisions are not drawn.
    pub since: u64,
    /// The last index that the logs are expected to reach in this step.
    pub columns: u64,
}

impl Layers {
    /// What can be left out. The style sheet hides each by `data-without`.
    pub const OPTIONAL: [&str; 6] = ["roles", "terms", "timers", "logs", "values", "client"];

    pub fn shows(&self, layer: &str) -> bool {
        !self.hidden.contains(&layer)
    }

    /// Gives an entry without a command the one that the lesson names.
    pub fn fill(&self, index: Index, term: Term, text: &mut String) {
        if let Some((.., value)) =
            self.values.iter().find(|it| (it.0, it.1) == (index, term) && text.is_empty())
        {
            text.clone_from(value);
        }
    }
}
