//! What the parser made of each line, for the checker and the students' copy.

/// What a line of a lesson is to the students' copy.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum LineRole {
    /// A directive, command or empty line that students get.
    Public,
    /// A line of a step's text.
    Text,
    /// The first line of an item in a list.
    ListItem,
    /// A line such as `[paper]: https://…`, which students get if they get a link that uses it.
    LinkDefinition,
    /// The line `because:`, with its continuation.
    Reason,
    /// A reply, an ending, a solution or a comment.
    Secret,
    /// A line that students get in this form.
    Redacted(String),
}

/// The part of a step that a line belongs to. The checker still plays the parts that have no syntax error.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum StepPart {
    /// Words and looks, on which no check depends.
    Text,
    /// The cluster or experiment, and what happens before it is the learner's turn.
    Run,
    Question,
    Tools,
    /// The goals, and the ways that miss them.
    Task,
    Solution,
}

impl StepPart {
    /// Returns the part that a directive or block belongs to.
    pub(super) fn of(name: &str) -> StepPart {
        match name {
            "start" | "then" | "play" | "measure" | "majorities" => StepPart::Run,
            "ask" | "select" | "number" => StepPart::Question,
            "tools" | "do" | "slider" => StepPart::Tools,
            "goal" | "kept" | "wrong" => StepPart::Task,
            "solution" => StepPart::Solution,
            _ => StepPart::Text,
        }
    }
}
