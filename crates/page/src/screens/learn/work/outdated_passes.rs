//! Tells a student, before they hand in, that their code isn't the code that passed.

use crate::state::learner_code::{LearnerCodeStore, StageStatus};
use crate::state::page_handle::PageHandle;
use crate::state::run_store::NoticeKind;
use crate::widgets::button::page_button;
use crate::widgets::localized_html::IntoHtml;
use wavetank_base::i18n::{LocalizedText, all, say};
use wavetank_guest::{CourseStage, ProgrammingLanguage};
use yew::prelude::*;

/// Names some stages, as in “stages 1 and 2”.
pub fn name_stages(stages: &[CourseStage]) -> LocalizedText {
    let numbers = all(stages.iter().map(|stage| (*stage as u8).to_string()));
    say!("write-stage-list", count = stages.len(), numbers)
}

/// Names those of `stages` that only earlier code has passed, and offers the code that got furthest. `test_button`
/// draws a button that tests the given stages.
pub fn draw_outdated_passes(
    page: &PageHandle,
    language: ProgrammingLanguage,
    stages: &[CourseStage],
    test_button: impl FnOnce(Vec<CourseStage>) -> Html,
) -> Html {
    let store = page.store::<LearnerCodeStore>();
    let code = store.read();
    let outdated = code.outdated_stages(language, stages);
    if outdated.is_empty() {
        return Html::default();
    }

    let furthest = stages.iter().copied().rfind(|stage| code.has_passed(language, *stage));
    let restorable = furthest.filter(|stage| {
        code.status(language, *stage) == StageStatus::Outdated && code.has_passing_code(language, *stage)
    });
    let restore_button = restorable.map(|stage| {
        let number = (stage as u8).to_string();
        let name = say!("course-name", stage = number.as_str());
        page_button(page, "restore-passed", say!("write-restore", stage = number, name), "", move |page| {
            page.store::<LearnerCodeStore>().update(|code| code.restore_passing(language, stage));
            page.run_store().notify(NoticeKind::Note, say!("write-replaced", file = language.file));
        })
    });
    html! {
        <div data-stages="outdated">
            <p>{ say!("write-passed-earlier", stages = name_stages(&outdated), file = language.file).into_html() }</p>
            <p class="group">{ test_button(outdated) }{ for restore_button }</p>
        </div>
    }
}
