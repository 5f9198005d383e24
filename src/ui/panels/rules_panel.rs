//! The panel that switches Raft's rules on and off. For each rule, it names the property at risk and links to
//! a recording of the failure.

use crate::check::Property;
use crate::i18n::{Said, all, say};
use crate::learn::broken::costs_only_availability;
use crate::raft::{Rule, Rules};
use crate::timeline::Recording;
use crate::ui::browser::fetch;
use crate::ui::browser::hooks::clone;
use crate::ui::panels::figure2::{Figure2, set};
use crate::ui::pieces::fields::bind;
use crate::ui::pieces::notices::report;
use crate::ui::pieces::said::IntoHtml;
use crate::ui::pieces::term::explained;
use crate::ui::state::context::{use_store, use_tank, use_view};
use crate::ui::state::store::StoreRef;
use crate::ui::state::tank::Tank;
use serde::Deserialize;
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

/// The folder of the recordings, beside the page.
const FOLDER: &str = "broken";

/// A row of the index of recordings that show what breaks without each rule.
#[derive(Clone, Debug, PartialEq, Deserialize)]
pub struct Row {
    /// The file of the recording; a harmless rule has none.
    pub recording: Option<String>,
    pub rule: Rule,
    /// The property that the rule protects.
    pub property: Option<Property>,
}

/// What a missing rule breaks.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum RuleRisk {
    /// The checker reports this property.
    Violation(Property),
    /// The cluster is unavailable, and the checker reports nothing.
    Availability,
}

impl RuleRisk {
    /// All risks, in the order of the page's lists.
    pub fn all() -> impl Iterator<Item = RuleRisk> {
        Property::ALL.into_iter().map(RuleRisk::Violation).chain([RuleRisk::Availability])
    }

    /// Returns the risk's name for headings and titles.
    pub fn name(self) -> Said {
        match self {
            RuleRisk::Violation(property) => property.name(),
            RuleRisk::Availability => say!("lab-availability"),
        }
    }
}

impl Row {
    /// Returns `None` for a harmless rule.
    pub fn risk(&self) -> Option<RuleRisk> {
        if costs_only_availability(self.rule) {
            Some(RuleRisk::Availability)
        } else {
            self.property.map(RuleRisk::Violation)
        }
    }

    /// Describes the recording or, for a harmless rule, why nothing breaks.
    pub fn story(&self) -> Said {
        let file = self.recording.as_deref().and_then(|file| file.strip_suffix(".json"));
        say!("recording-without-rule", recording = file.unwrap_or(self.rule.name()).replace('.', "-"))
    }
}

/// The panel's index and search text, kept while it is closed.
#[derive(Clone, Default)]
struct RulesStore {
    /// `None` until it is fetched.
    index: Option<Result<Rc<Vec<Row>>, String>>,
    search: String,
}

/// Fetches the index of recordings, unless it is already loaded.
fn load_index(store: &StoreRef<RulesStore>) {
    if !matches!(store.read().index, Some(Ok(_))) {
        spawn_local(clone!([store], async move {
            let index = rows().await;
            store.update(|state| state.index = Some(index));
        }));
    }
}

/// Fetches the index of recordings for disabled rules.
///
/// # Errors
/// A message, if the index can't be fetched or parsed.
pub async fn rows() -> Result<Rc<Vec<Row>>, String> {
    let text = fetch::text(&format!("{FOLDER}/index.json")).await?;
    let rows = serde_json::from_str::<Vec<Row>>(&text);
    rows.map(Rc::new).map_err(|why| say!("panel-rules-unreadable", why = why.to_string()).into())
}

/// Fetches a disabled rule's recording by its file name.
///
/// # Errors
/// A message, if the file can't be fetched or parsed.
pub async fn recording(file: &str) -> Result<Recording, String> {
    let text = fetch::text(&format!("{FOLDER}/{file}")).await?;
    Recording::from_json(&text).map_err(|error| error.to_string())
}

/// Fetches the recording of that name and shows it at the given step.
pub fn show(tank: &Tank, name: &str, title: String, steps: usize) {
    let (tank, name) = (tank.clone(), name.to_owned());
    spawn_local(async move {
        let shown = recording(&format!("{name}.json"))
            .await
            .and_then(|recording| tank.present_from(recording, title, 0).map_err(|error| error.to_string()));
        report(&tank, shown.map(|()| tank.name_example(&name, steps)));
    });
}

/// Returns the title of the recording in which `rule` is off.
pub fn without(rule: Rule) -> String {
    say!("panel-without-rule", rule = rule.title()).into()
}

/// A button in the header that counts the disabled rules, and switches them all back on.
#[component]
pub fn RulesOff() -> Html {
    let tank = use_tank();
    let off = use_view(|tank| tank.rules().off().map(Rule::name).collect::<Vec<_>>());
    if off.is_empty() {
        return html! {};
    }
    let onclick = move |_: MouseEvent| set(&tank, Rules::ALL_ON);
    html! {
        <button type="button" class="button small rules-off" {onclick} title={say!("panel-rules-off-hint", rules = all(off.iter().copied())).to_string()}>
            { say!("panel-rules-off", count = off.len()).into_html() }
        </button>
    }
}

/// Lists the rules, grouped by the property that each protects.
#[component]
pub fn RulesPanel() -> Html {
    let tank = use_tank();
    let store = use_store(tank.store::<RulesStore>());
    use_effect_with((), clone!([store], move |()| load_index(&store)));
    let RulesStore { index, search: wanted } = store.read().clone();
    let off = use_view(Tank::rules);
    let onsearch = bind(&store, |state, text| state.search = text);

    let rows = index.clone().and_then(Result::ok).unwrap_or_default();
    let words: Vec<String> = wanted.to_lowercase().split_whitespace().map(str::to_owned).collect();
    let mut shown = groups(&rows);
    shown.retain_mut(|(group, rules)| {
        rules.retain(|rule| fits(*rule, group, &words));
        !rules.is_empty()
    });
    let count: usize = shown.iter().map(|(_, rules)| rules.len()).sum();
    let reload = move |_: MouseEvent| load_index(&store);

    html! {
        <div class="options-panel rules">
            <p class="warning">{ say!("panel-rules-note").into_html() }</p>
            <RulesOff />
            <Figure2 />
            if let Some(Err(sentence)) = &index {
                <p class="trouble" role="alert">{ sentence }{ " " }<button type="button" class="button small" onclick={reload}>{ say!("panel-try-again").into_html() }</button></p>
            }
            <label class="rules-search">{ say!("panel-search") }
                <input class="field" type="search" name="rule" value={wanted} oninput={onsearch} placeholder={say!("panel-rules-example").to_string()} autocomplete="off" />
            </label>
            <p class="unseen" role="status">{ say!("panel-rules-count", count).into_html() }</p>
            if count == 0 { <p>{ say!("panel-rules-none").into_html() }</p> }
            <div>{ for shown.into_iter().map(|(group, rules)| html! {
                <fieldset key={group.clone()} class="options">
                    <legend>{ group }</legend>
                    <div>{ for rules.into_iter().map(|rule| rule_row(&tank, rule, *off, &rows)) }</div>
                </fieldset>
            }) }</div>
        </div>
    }
}

/// Groups the rules by what breaks without them. Rules without a known risk come last.
fn groups(rows: &[Row]) -> Vec<(String, Vec<Rule>)> {
    let risk_of = |rule: Rule| rows.iter().find(|row| row.rule == rule).and_then(Row::risk);
    let of =
        |risk: Option<RuleRisk>| Rule::ALL.iter().copied().filter(|rule| risk_of(*rule) == risk).collect();
    let rest = if rows.is_empty() { say!("panel-rules-all") } else { say!("panel-rules-harmless") };
    let known = RuleRisk::all().map(|risk| (risk.name().to_string(), of(Some(risk))));
    known.chain([(rest.into(), of(None))]).collect()
}

/// Whether every search word occurs in the rule's name, texts or group.
fn fits(rule: Rule, group: &str, words: &[String]) -> bool {
    let (name, title, section, off) = (rule.name(), rule.title(), rule.section(), rule.off());
    let said = format!("{name} {title} {section} {off} {group}").to_lowercase();
    words.iter().all(|word| said.contains(word))
}

fn rule_row(tank: &Tank, rule: Rule, rules: Rules, rows: &Rc<Vec<Row>>) -> Html {
    let on = rules.is_on(rule);
    // Read the rules at the time of the click, since another may have been switched after this row was drawn.
    let onchange = clone!([tank], move |_: Event| set(&tank, tank.rules().set(rule, !on)));
    html! {
        <div key={rule.name()} class={classes!("option", "flag", (!on).then_some("is-off"))} data-rule={rule.name()}>
            <label><input type="checkbox" name={rule.name()} checked={on} {onchange} /><span class="rule-title">{ rule.title().into_html() }</span></label>
            <p><code>{ rule.name() }</code>{ " " }<span class="option-section">{ rule.section() }</span>{ " " }{ explained(say!("panel-rule-off", what = rule.off()), true) }</p>
            if !on && rows.iter().any(|row| row.rule == rule && row.recording.is_some()) {
                <p class="warning">{ say!("panel-rule-needs-faults").into_html() }</p>
            }
            <div>{ for rows.iter().filter(|row| row.rule == rule).map(|row| {
                let Some(file) = row.recording.clone() else { return html! { <p>{ row.story().into_html() }</p> } };
                let (tank, key) = (tank.clone(), file.clone());
                let name = file.trim_end_matches(".json").to_owned();
                let onclick = move |_: MouseEvent| show(&tank, &name, without(rule), 0);
                html! {
                    <p key={key} class="rule-story"><button type="button" class="button small" {onclick} aria-label={say!("panel-show-rule", rule = rule.name()).to_string()}>{ say!("panel-show-me").into_html() }</button>{ " " }{ row.story() }</p>
                }
            }) }</div>
        </div>
    }
}
