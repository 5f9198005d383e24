//! The course map's list of experiments in which a rule is off. It shows the next unsolved one, and folds
//! away the rest.

use super::{lesson_loading, lesson_progress_store, rule_pair_demo_list};
use crate::i18n::say;
use crate::ui::browser::hooks::{clone, use_async};
use crate::ui::panels::rule_recordings::{self, DisabledRuleRisk};
use crate::ui::state::hooks::{use_page, use_store};
use crate::ui::widgets::localized_html::IntoHtml;
use yew::prelude::*;

/// Returns each experiment's name and title. The title names only the risk, since the rule would give the
/// solution away.
async fn experiments() -> Result<Vec<(String, String)>, String> {
    let (singles, pairs) = (rule_recordings::fetch_index().await?, rule_pair_demo_list::all().await?);
    let singles =
        singles.iter().filter_map(|row| Some((row.risk()?, lesson_loading::LAB, row.recording.as_ref()?)));
    let pairs = pairs
        .iter()
        .map(|pair| (DisabledRuleRisk::Violation(pair.property), lesson_loading::PAIR, &pair.recording));
    let all: Vec<_> = singles.chain(pairs).collect();

    let mut experiments = Vec::new();
    for (kind, rules) in [(lesson_loading::LAB, "single"), (lesson_loading::PAIR, "pair")] {
        for risk in DisabledRuleRisk::all() {
            for (n, (.., file)) in all.iter().filter(|it| (it.0, it.1) == (risk, kind)).enumerate() {
                let title = say!("lab-experiment", rules, property = risk.name(), number = n + 1);
                experiments.push((format!("{kind}{file}"), title.into()));
            }
        }
    }
    Ok(experiments)
}

#[component]
pub fn MissingRuleLab() -> Html {
    let page = use_page();
    let load =
        clone!([page], async move { experiments().await.map_err(|why| page.warn(why)).unwrap_or_default() });
    let all = use_async((), load);
    let record = use_store(lesson_progress_store::get(&page)).read().record().clone();
    let is_done = |name: &str| record.lessons.iter().any(|one| one.lesson == name && one.done);
    let opens = |name: &String| clone!([page, name], move |_: MouseEvent| page.open_lesson(&name, 0));
    let done = all.iter().filter(|(name, _)| is_done(name)).count();

    html! {
        <section class="chapter laboratory">
            <h3>{ say!("lab-name").into_html() }</h3>
            <p>{ say!("lab-about").into_html() }</p>
            if let Some((name, title)) = all.iter().find(|(name, _)| !is_done(name)) {
                <button type="button" class="course-entry optional" data-do="next-experiment" onclick={opens(name)}>
                    <span class="course-mark" /><b>{ title }</b><span class="course-facts">{ say!("lab-next").into_html() }</span>
                </button>
            }
            <details>
                <summary>{ say!("lab-all", done, count = all.len()).into_html() }</summary>
                <ul class="plain">{ for all.iter().map(|(name, title)| html! {
                    <li key={name.as_str()}>
                        <button type="button" class="course-entry optional" data-lesson={name.clone()} data-state={if is_done(name) { "done" } else { "new" }} onclick={opens(name)}>
                            <span class="course-mark" /><b>{ title }</b>
                        </button>
                    </li>
                }) }</ul>
            </details>
        </section>
    }
}
