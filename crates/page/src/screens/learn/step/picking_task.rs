//! The text of a step whose picking task has ended.

use crate::browser::scrolling::ScrollIntoView;
use crate::screens::learn::state::open_lesson_state::OpenLessonState;
use crate::screens::learn::text::prose::{draw_step_blocks, draw_text};
use wavetank_base::i18n::LocalizedText;
use wavetank_lessons::InlineSpan;
use wavetank_lessons::markdown::Block;
use yew::prelude::*;

/// Draws the step's text, with the conclusion in place of the emphasised instruction at its end.
pub fn draw_concluded(open: &OpenLessonState, conclusion: &LocalizedText) -> Html {
    let mut blocks = open.step().blocks.clone();
    if let Some(Block::Paragraph(text)) = blocks.last_mut()
        && matches!(text.last(), Some(InlineSpan::Strong(_)))
    {
        while text.pop_if(|span| !matches!(span, InlineSpan::Plain(_) | InlineSpan::Link { .. })).is_some() {}
    }
    html! {
        <>
            { draw_step_blocks(open, &blocks, draw_text) }
            <ScrollIntoView><p class="reply conclusion" role="alert"><b>{ conclusion.to_string() }</b></p></ScrollIntoView>
        </>
    }
}
