//! Compares the learner's pre-test and post-test with the results of the Raft user study, on its eight
//! topics.

use crate::screens::learn::state::course_index;
use crate::widgets::localized_html::IntoHtml;
use wavetank_base::i18n::say;
use wavetank_lessons::progress::CourseProgress;
use yew::prelude::*;

/// Each topic with the students' mean result in per cent (dissertation, appendix A). The lessons ask about them in this order, from their
/// second step on.
const TOPICS: [(&str, u32); 8] = [
    ("log", 94),
    ("next", 63),
    ("distance", 60),
    ("beside", 52),
    ("disk", 42),
    ("deposed", 34),
    ("apply", 32),
    ("removed", 11),
];

/// The results, topic by topic, once the learner has answered a question of either quiz.
pub fn results(record: &CourseProgress) -> Html {
    let [before, after] = course_index::STUDY_QUIZZES;
    let has_answers =
        |quiz| course_index::progress_in_all_versions(record, quiz).any(|one| !one.answers.is_empty());
    if !has_answers(before) && !has_answers(after) {
        return Html::default();
    }

    let answer = |lesson: &str, step: usize| {
        // Every version asks about the same topic in the same step, and the first answer counts.
        let mut answers = course_index::progress_in_all_versions(record, lesson).flat_map(|one| &one.answers);
        answers.find(|(at, _)| *at == step).map(|(_, answer)| answer.chosen == answer.right)
    };
    let cell = |lesson: &str, step: usize| {
        let answer = match answer(lesson, step) {
            Some(true) => "right",
            Some(false) => "wrong",
            None => "none",
        };
        html! { <td class={format!("is-{answer}")}>{ say!("study-answer", answer).into_html() }</td> }
    };
    let row = |(at, (topic, percent)): (usize, &(&'static str, u32))| {
        html! {
            <tr key={*topic}>
                <th scope="row">{ say!("study-topic", topic = *topic).into_html() }</th>
                <td>{ say!("study-percent", percent = *percent).into_html() }</td>
                { cell(before, at + 1) }{ cell(after, at + 1) }
            </tr>
        }
    };
    let head = |column: &str| html! { <th scope="col">{ say!("study-column", column).into_html() }</th> };
    html! {
        <table class="study">
            <caption>{ say!("study-about").into_html() }</caption>
            <thead><tr>{ for ["topic", "students", "before", "after"].map(head) }</tr></thead>
            <tbody>{ for TOPICS.iter().enumerate().map(row) }</tbody>
        </table>
    }
}
