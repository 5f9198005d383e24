//! The steps that the editor inserts. Each works wherever it stands, and in an assignment.

use super::step_source::{EditedLesson, StepSource};
use wavetank_base::i18n::{LocalizedText, say};

/// A kind of step to begin with.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StepTemplate {
    /// Only text.
    Text,
    /// A question whose right answer the author marks.
    Question,
    /// A question about a cluster, which the simulator answers.
    Prediction,
    /// A goal to reach, with its solution.
    Task,
}

impl StepTemplate {
    /// In the order of the editor's buttons.
    pub const ALL: [StepTemplate; 4] =
        [StepTemplate::Text, StepTemplate::Question, StepTemplate::Prediction, StepTemplate::Task];

    /// Selects the variant of a message.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            StepTemplate::Text => "step",
            StepTemplate::Question => "question",
            StepTemplate::Prediction => "prediction",
            StepTemplate::Task => "task",
        }
    }

    fn write(self, has_presentation: bool) -> String {
        // Format 1 has neither of these lines.
        let (show, points) = if has_presentation { ("show: none\n", "points: 1\n") } else { ("", "") };
        let words = |part: &'static str| say!("draft-template", part);
        let intro = words(self.name());
        match self {
            StepTemplate::Text => format!("{intro}\n"),
            StepTemplate::Question => format!(
                "{show}ask: {intro}\n- [ ] 2\n- [x] 3\n- [ ] 4\nbecause: {}\n{points}",
                words("majority")
            ),
            StepTemplate::Prediction => format!(
                "{intro}\n\n```start\nS1:F2 112 / S2:F2 11 / S3:F2 1\nmanual\n```\nask: {}\n\
                 - {} :: canWin(S2)\n- {} :: not canWin(S2)\nbecause: {}\n{points}",
                words("can-win"),
                words("yes"),
                words("no"),
                words("votes")
            ),
            StepTemplate::Task => format!(
                "{intro}\n\n```start\nservers 3\nmanual\n```\ntools: timeout, deliver\n\
                 goal: {} :: role(S1) = leader\n{points}```solution\ntimeout S1\nexchange S1 S2\n```\n",
                say!("author-leader", server = "S1")
            ),
        }
    }
}

/// Returns the lesson that a new draft begins as.
#[must_use]
pub fn starter() -> String {
    let steps = [StepTemplate::Prediction, StepTemplate::Task].map(|step| step.write(true));
    format!(
        "# {}\nformat: 3\nminutes: 5\n\n{}",
        say!("draft-template", part = "title"),
        steps.join("\n---\n\n")
    )
}

/// Inserts a step after the one at this position.
///
/// # Errors
/// If the lesson is too long to be read.
pub fn insert_step(
    text: &str,
    position: usize,
    template: StepTemplate,
) -> Result<EditedLesson, LocalizedText> {
    const SEPARATOR: &str = "\n---\n\n";
    let source = StepSource::of(text, position)?;
    let step = template.write(source.lesson().sets_up_screen);
    let edited = source.replace(&[(source.end()..source.end(), format!("{SEPARATOR}{step}"))]);
    Ok(EditedLesson { line: edited.line + SEPARATOR.lines().count(), ..edited })
}
