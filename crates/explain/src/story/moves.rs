//! Tells a move, such as a whole election, while time is stopped.

use super::wording::{self, StoryLine};
use crate::account::{Aim, Round, find_move_point, list_move_rounds};
use crate::sentences::EventDescriptionContext;
use crate::why_questions::{RunHeadline, RunQuestion};
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_timeline::Run;

/// Of a long move, this many of the first lines are told, and this many of the last.
const FIRST_TOLD: usize = 6;
const LAST_TOLD: usize = 10;

/// The story of one move. No sentence has its full stop.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct MoveStory {
    /// What happened, in order, and then what is left undone.
    pub sentences: Vec<String>,
    /// What has come of the move, in two sentences.
    pub caption: RunHeadline,
    /// The lines that the sentences come from.
    pub lines: Vec<(Round, StoryLine)>,
}

impl MoveStory {
    /// Tells the move that began with event number `since`, and has just ended.
    #[must_use]
    pub fn tell(run: &Run, since: u64, aim: Aim) -> MoveStory {
        let tell = |round: &Round| wording::tell(round, run, EventDescriptionContext::of(run));
        let mut rounds = list_move_rounds(run, since, aim);
        let Some((point, second)) = find_move_point(&rounds) else { return say!("story-no-message").into() };
        let mut caption = tell(point).headline(run);
        if let Some(second) = second.map(|round| tell(round).headline(run)) {
            caption = RunHeadline { text: caption.text, detail: second.text, question: second.question };
        }

        let skipped = rounds.len().saturating_sub(FIRST_TOLD + LAST_TOLD);
        if skipped > 0 {
            rounds.drain(FIRST_TOLD..FIRST_TOLD + skipped);
        }
        let mut story = MoveStory { sentences: Vec::new(), caption, lines: Vec::new() };
        for round in rounds {
            if skipped > 0 && story.lines.len() == FIRST_TOLD {
                story.sentences.push(say!("story-skipped", count = skipped).into());
            }
            let line = tell(&round);
            story.sentences.extend(line.list_sentences(run));
            story.lines.push((round, line));
        }
        story
    }
}

/// A move of which there is only one thing to say.
impl From<LocalizedText> for MoveStory {
    fn from(text: LocalizedText) -> MoveStory {
        let caption = RunHeadline::new(&text, None, RunQuestion::Progress);
        MoveStory { sentences: vec![text.into()], caption, lines: Vec::new() }
    }
}
