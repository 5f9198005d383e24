//! The panel that switches Raft's rules on and off. For each rule, it names the property at risk and links to
//! a recording of the failure.

use crate::check::Property;
use crate::i18n::{LocalizedText, all, say};
use crate::learn::broken_rules::costs_only_availability;
use crate::raft::{Rule, Rules};
use crate::timeline::Recording;
use crate::ui::browser::fetch;
use crate::ui::browser::hooks::clone;
use crate::ui::panels::figure2::{Figure2Panel, set_rules};
use crate::ui::state::hooks::{use_run_store, use_store, use_view};
use crate::ui::state::run_store::RunStore;
use crate::ui::state::store::StoreRef;
use crate::ui::widgets::fields::bind;
use crate::ui::widgets::glossary_tooltip::with_tooltips;
use crate::ui::widgets::localized_html::IntoHtml;
use crate::ui::widgets::notices::report_error;
use serde::Deserialize;
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

/// The folder of the recordings, beside the page.
const FOLDER: &str = "broken";

/// A row of the index of recordings that show what breaks without each rule.
#[derive(Clone, Debug, PartialEq, Deserialize)]
pub struct BrokenRuleRecordingEntry {
    /// The file of the recording; a harmless rule has none.
    pub recording: Option<String>,
    pub rule: Rule,
    /// The property that the rule protects.
    pub property: Option<Property>,
}

/// What a missing rule breaks.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum DisabledRuleRisk {
    /// The checker reports this property.
    Violation(Property),
    /// The cluster is unavailable, and the checker reports nothing.
    Availability,
}

impl DisabledRuleRisk {
    /// All risks, in the order of the page's lists.
    pub fn all() -> impl Iterator<Item = DisabledRuleRisk> {
        Property::ALL.into_iter().map(DisabledRuleRisk::Violation).chain([DisabledRuleRisk::Availability])
    }

    /// Returns the risk's name for headings and titles.
    pub fn name(self) -> LocalizedText {
        match self {
            DisabledRuleRisk::Violation(property) => property.name(),
            DisabledRuleRisk::Availability => say!("lab-availability"),
        }
    }
}

impl BrokenRuleRecordingEntry {
    /// Returns `None` for a harmless rule.
    pub fn risk(&self) -> Option<DisabledRuleRisk> {
        if costs_only_availability(self.rule) {
            Some(DisabledRuleRisk::Availability)
        } else {
            self.property.map(DisabledRuleRisk::Violation)
        }
    }

    /// Describes the recording or, for a harmless rule, why nothing breaks.
    pub fn description(&self) -> LocalizedText {
        let file = self.recording.as_deref().and_then(|file| file.strip_suffix(".json"));
        say!("recording-without-rule", recording = file.unwrap_or(self.rule.name()).replace('.', "-"))
    }
}

/// The panel's index and search text, kept while it is closed.
#[derive(Clone, Default)]
struct RulesPanelStore {
    /// `None` until it is fetched.
    index: Option<Result<Rc<Vec<BrokenRuleRecordingEntry>>, String>>,
    search: String,
}

/// Fetches the index of recordings, unless it is already loaded.
fn load_index(store: &StoreRef<RulesPanelStore>) {
    if !matches!(store.read().index, Some(Ok(_))) {
        spawn_local(clone!([store], async move {
            let index = fetch_index().await;
            store.update(|state| state.index = Some(index));
        }));
    }
}

/// Fetches the index of recordings for disabled rules.
///
/// # Errors
/// A message, if the index can't be fetched or parsed.
pub async fn fetch_index() -> Result<Rc<Vec<BrokenRuleRecordingEntry>>, String> {
    let text = fetch::text(&format!("{FOLDER}/index.json")).await?;
    let rows = serde_json::from_str::<Vec<BrokenRuleRecordingEntry>>(&text);
    rows.map(Rc::new).map_err(|why| say!("panel-rules-unreadable", why = why.to_string()).into())
}

/// Fetches a disabled rule's recording by its file name.
///
/// # Errors
/// A message, if the file can't be fetched or parsed.
pub async fn fetch_recording(file: &str) -> Result<Recording, String> {
    let text = fetch::text(&format!("{FOLDER}/{file}")).await?;
    Recording::from_json(&text).map_err(|error| error.to_string())
}

/// Fetches the recording of that name and shows it at the given step.
pub fn show_recording(run_store: &RunStore, name: &str, title: String, steps: usize) {
    let (run_store, name) = (run_store.clone(), name.to_owned());
    spawn_local(async move {
        let shown = fetch_recording(&format!("{name}.json")).await.and_then(|recording| {
            run_store.present_from(recording, title, 0).map_err(|error| error.to_string())
        });
        report_error(&run_store, shown.map(|()| run_store.name_example(&name, steps)));
    });
}

/// Returns the title of the recording in which `rule` is off.
pub fn recording_title(rule: Rule) -> String {
    say!("panel-without-rule", rule = rule.title()).into()
}

/// A button in the header that counts the disabled rules, and switches them all back on.
#[component]
pub fn RulesOffButton() -> Html {
    let run_store = use_run_store();
    let off = use_view(|run_store| run_store.rules().off().map(Rule::name).collect::<Vec<_>>());
    if off.is_empty() {
        return html! {};
    }
    let onclick = move |_: MouseEvent| set_rules(&run_store, Rules::ALL_ON);
    html! {
        <button type="button" class="button small rules-off" {onclick} title={say!("panel-rules-off-hint", rules = all(off.iter().copied())).to_string()}>
            { say!("panel-rules-off", count = off.len()).into_html() }
        </button>
    }
}

/// Lists the rules, grouped by the property that each protects.
#[component]
pub fn RulesPanel() -> Html {
    let run_store = use_run_store();
    let store = use_store(run_store.panel_store::<RulesPanelStore>());
    use_effect_with((), clone!([store], move |()| load_index(&store)));
    let RulesPanelStore { index, search: wanted } = store.read().clone();
    let off = use_view(RunStore::rules);
    let onsearch = bind(&store, |state, text| state.search = text);

    let rows = index.clone().and_then(Result::ok).unwrap_or_default();
    let words: Vec<String> = wanted.to_lowercase().split_whitespace().map(str::to_owned).collect();
    let mut shown = group_by_risk(&rows);
    shown.retain_mut(|(group, rules)| {
        rules.retain(|rule| matches_search(*rule, group, &words));
        !rules.is_empty()
    });
    let count: usize = shown.iter().map(|(_, rules)| rules.len()).sum();
    let reload = move |_: MouseEvent| load_index(&store);

    html! {
        <div class="options-panel rules">
            <p class="warning">{ say!("panel-rules-note").into_html() }</p>
            <RulesOffButton />
            <Figure2Panel />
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
                    <div>{ for rules.into_iter().map(|rule| rule_row(&run_store, rule, *off, &rows)) }</div>
                </fieldset>
            }) }</div>
        </div>
    }
}

/// Groups the rules by what breaks without them. Rules without a known risk come last.
fn group_by_risk(rows: &[BrokenRuleRecordingEntry]) -> Vec<(String, Vec<Rule>)> {
    let risk_of =
        |rule: Rule| rows.iter().find(|row| row.rule == rule).and_then(BrokenRuleRecordingEntry::risk);
    let of = |risk: Option<DisabledRuleRisk>| {
        Rule::ALL.iter().copied().filter(|rule| risk_of(*rule) == risk).collect()
    };
    let rest = if rows.is_empty() { say!("panel-rules-all") } else { say!("panel-rules-harmless") };
    let known = DisabledRuleRisk::all().map(|risk| (risk.name().to_string(), of(Some(risk))));
    known.chain([(rest.into(), of(None))]).collect()
}

/// Whether every search word occurs in the rule's name, texts or group.
fn matches_search(rule: Rule, group: &str, words: &[String]) -> bool {
    let (name, title, section, off) = (rule.name(), rule.title(), rule.section(), rule.off());
    let searchable_text = format!("{name} {title} {section} {off} {group}").to_lowercase();
    words.iter().all(|word| searchable_text.contains(word))
}

fn rule_row(
    run_store: &RunStore,
    rule: Rule,
    rules: Rules,
    rows: &Rc<Vec<BrokenRuleRecordingEntry>>,
) -> Html {
    let on = rules.is_on(rule);
    // Read the rules at the time of the click, since another may have been switched after this row was drawn.
    let onchange =
        clone!([run_store], move |_: Event| set_rules(&run_store, run_store.rules().set(rule, !on)));
    html! {
        <div key={rule.name()} class={classes!("option", "flag", (!on).then_some("is-off"))} data-rule={rule.name()}>
            <label><input type="checkbox" name={rule.name()} checked={on} {onchange} /><span class="rule-title">{ rule.title().into_html() }</span></label>
            <p><code>{ rule.name() }</code>{ " " }<span class="option-section">{ rule.section() }</span>{ " " }{ with_tooltips(say!("panel-rule-off", what = rule.off()), true) }</p>
            if !on && rows.iter().any(|row| row.rule == rule && row.recording.is_some()) {
                <p class="warning">{ say!("panel-rule-needs-faults").into_html() }</p>
            }
            <div>{ for rows.iter().filter(|row| row.rule == rule).map(|row| {
                let Some(file) = row.recording.clone() else { return html! { <p>{ row.description().into_html() }</p> } };
                let (run_store, key) = (run_store.clone(), file.clone());
                let name = file.trim_end_matches(".json").to_owned();
                let onclick = move |_: MouseEvent| show_recording(&run_store, &name, recording_title(rule), 0);
                html! {
                    <p key={key} class="rule-story"><button type="button" class="button small" {onclick} aria-label={say!("panel-show-rule", rule = rule.name()).to_string()}>{ say!("panel-show-me").into_html() }</button>{ " " }{ row.description() }</p>
                }
            }) }</div>
        </div>
    }
}
