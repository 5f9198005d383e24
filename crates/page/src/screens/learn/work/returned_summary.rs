//! The parts of a returned assignment's card that say what the student has earned.

use crate::screens::learn::state::returned_work::{ItemResult, ReturnedItem, ReturnedWork};
use crate::screens::learn::text::prose::to_plain_text;
use crate::widgets::localized_html::IntoHtml;
use wavetank_base::i18n::say;
use wavetank_lessons::Lesson;
use wavetank_lessons::hand_in::HandInState;
use yew::prelude::*;

impl ReturnedWork {
    /// Draws what the student's answer or solution in a step has earned.
    pub fn draw_result(&self, step: usize, is_task: bool) -> Html {
        let Some(item) = self.items.iter().find(|it| (it.step, it.is_task) == (step, is_task)) else {
            return Html::default();
        };
        let points = say!("assignment-points", points = item.worth);
        html! { <p class="par" data-result={item.name()}>{ say!("returned-item", result = item.name(), points).into_html() }</p> }
    }

    /// Draws the score, and a button for each item that emits its step.
    pub fn draw_summary(&self, lesson: &Lesson, go_to: &Callback<usize>) -> Html {
        let (points, most) = self.score();
        let count = self.items.iter().filter(|item| item.result == ItemResult::Uncertain).count();
        let has_work = self.hand_in != HandInState::Unknown
            || self.items.iter().any(|item| item.result != ItemResult::Blank);
        let source = match self.hand_in {
            HandInState::Unknown => has_work.then(|| say!("returned-not-handed-in")),
            HandInState::Current => None,
            HandInState::Changed => Some(say!("returned-changed")),
        };
        html! {
            <div class="quiz-score returned">
                if has_work { <h3 class={classes!((points == most).then_some("is-right"))}>{ say!("returned-score", points, most).into_html() }</h3> }
                <p class="par">
                    { if has_work { say!("returned-about") } else { say!("returned-no-work") }.into_html() }
                    if let Some(source) = source { { " " }{ source.into_html() } }
                    if count > 0 { { " " }{ say!("returned-open", count).into_html() } }
                </p>
                <ul class="plain">{ for self.items.iter().map(|item| item.draw_link(lesson, go_to)) }</ul>
            </div>
        }
    }
}

impl ReturnedItem {
    /// Selects the variant of a message, and a style.
    fn name(&self) -> &'static str {
        match (self.result, self.is_task) {
            (ItemResult::Uncertain, _) => "uncertain",
            (ItemResult::Excused, _) => "excused",
            (ItemResult::Outdated, _) => "outdated",
            (ItemResult::Earned, true) => "solved",
            (_, true) => "unsolved",
            (ItemResult::Earned, _) => "right",
            (ItemResult::Wrong, _) => "wrong",
            (ItemResult::Blank, _) => "blank",
        }
    }

    fn draw_link(&self, lesson: &Lesson, go_to: &Callback<usize>) -> Html {
        let (step, content) = (self.step, &lesson.steps[self.step]);
        let text = match self.is_task {
            true => content.goals.first().map(|goal| &goal.text),
            false => content.question.as_ref().map(|question| &question.text),
        };
        let place = say!("assignment-item", step = lesson.position_of(step), task = self.is_task);
        html! {
            <li>
                <button type="button" class="missing-item" data-do="lesson-result" data-result={self.name()} onclick={go_to.reform(move |_: MouseEvent| step)}>
                    <b>{ place.into_html() }{ " · " }<i>{ say!("returned-result", result = self.name()).into_html() }</i></b>
                    { " " }<span>{ for text.map(to_plain_text) }</span>
                </button>
            </li>
        }
    }
}
