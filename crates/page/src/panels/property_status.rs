//! The indicators that show which of Raft's properties hold. Clicking one explains the property and any
//! violation of it.

mod source;

use crate::browser::hooks::clone;
use crate::panels::violation::ViolationButtons;
use crate::state::hooks::{use_page, use_run_store, use_view};
use crate::state::page_state::{DialogKind, PageStateChange};
use crate::state::run_store::RunStore;
use crate::widgets::dialog::Dialog;
use crate::widgets::localized_html::IntoHtml;
use wavetank_base::i18n::{LocalizedText, LocalizedTextArgument, say};
use wavetank_check::{Property, Violation};
use yew::prelude::*;

/// Each indicator's name in the catalogue, and its properties. The auxiliary invariants share one indicator.
const INDICATORS: [(&str, &[Property]); 8] = [
    ("election", &[Property::ElectionSafety]),
    ("append-only", &[Property::LeaderAppendOnly]),
    ("matching", &[Property::LogMatching]),
    ("completeness", &[Property::LeaderCompleteness]),
    ("state-machine", &[Property::StateMachineSafety]),
    ("linearizable", &[Property::Linearizability]),
    (
        "invariants",
        &[
            Property::Monotone,
            Property::DurableCommit,
            Property::OneVote,
            Property::Order,
            Property::LatestConfiguration,
            Property::AtMostOnce,
        ],
    ),
    ("liveness", &[Property::Liveness]),
];

/// Returns a property's source: a figure or section of the paper (§), or a section of the dissertation (D).
fn citation(property: Property) -> LocalizedTextArgument {
    let figure = |figure: u32, sections: &str| say!("panel-source", figure, sections).into();
    match property {
        Property::ElectionSafety => figure(3, "§5.2"),
        Property::LeaderAppendOnly | Property::LogMatching => figure(3, "§5.3"),
        Property::LeaderCompleteness => figure(3, "§5.4"),
        Property::StateMachineSafety => figure(3, "§5.4.3"),
        Property::Monotone | Property::Order => say!("panel-figure", figure = 2_u32).into(),
        Property::DurableCommit => "§5.4, D10.2.1".into(),
        Property::OneVote => "§5.2".into(),
        Property::LatestConfiguration => "§6".into(),
        Property::AtMostOnce => "§8, D6.3".into(),
        Property::Linearizability => "§8, D6".into(),
        Property::Liveness => "§5.2, D9".into(),
    }
}

/// Returns an indicator's translated label.
fn indicator_name(name: &str) -> String {
    say!("panel-lamp", name).to_string()
}

/// Returns the number of indicators that show a violation.
fn count_violated(run_store: &RunStore) -> usize {
    let broken = source::violated_properties(run_store);
    INDICATORS
        .iter()
        .filter(|(_, properties)| properties.iter().any(|property| broken.contains(property)))
        .count()
}

/// Returns an indicator's tooltip.
fn hint(properties: &[Property], fallen: Option<&Property>, unsure: bool) -> LocalizedText {
    match (fallen, properties) {
        (Some(property), _) => say!("panel-lamp-violated", property = property.name()),
        (None, [property]) if unsure => say!("panel-lamp-undecided", property = property.name()),
        (None, [property]) => {
            say!("panel-lamp-holds", property = property.name(), what = property.sentence())
        }
        (None, _) => say!("panel-lamp-invariants"),
    }
}

/// The element id of the menu that lists the properties.
const GUARANTEES: &str = "guarantees";

/// A button that summarises all properties, and opens the status of each.
#[component]
pub fn PropertySummaryButton() -> Html {
    let violated = use_view(count_violated);
    let label = say!("page-guarantees", violated = *violated).to_string();
    let class = if *violated > 0 { "broken" } else { "holds" };
    html! {
        <div class={classes!("guarantees", class)}>
            <button type="button" class="lamp" popovertarget={GUARANTEES} aria-label={label.clone()}>
                <span class="lamp-mark" aria-hidden="true">{ if *violated > 0 { "✕" } else { "✓" } }</span>
                <span class="lamp-summary">{ label }</span>
            </button>
            <div id={GUARANTEES} class="menu" popover="auto"><PropertyIndicators /></div>
        </div>
    }
}

/// The list of property indicators.
#[component]
fn PropertyIndicators() -> Html {
    let page = use_page();
    let undecided = use_view(source::undecided_reply_count);
    let (broken, unchecked) =
        (use_view(source::violated_properties), use_view(source::uncheckable_properties));

    let lamp = |(number, (name, properties)): (usize, &(&'static str, &'static [Property]))| {
        let fallen = properties.iter().find(|property| broken.contains(property));
        // An indicator for several properties names the violated one.
        let shown = fallen.filter(|_| properties.len() > 1);
        let shown = shown.map_or_else(|| indicator_name(name), |property| property.name().to_string());

        let unsure = *undecided > 0 && properties.contains(&Property::Linearizability);
        let is_unchecked = unchecked.contains(&properties[0]);
        let (mark, state) = match fallen {
            Some(_) => ("✕", "broken"),
            None if unsure || is_unchecked => ("?", "undecided"),
            None => ("✓", "holds"),
        };
        let title = if is_unchecked {
            say!("panel-not-checked", property = shown.clone())
        } else {
            hint(properties, fallen, unsure)
        };
        let title = title.to_string();

        let onclick = clone!([page], move |_: MouseEvent| page
            .dispatch(PageStateChange::Open(DialogKind::Property(number))));
        html! {
            <li key={number}>
                <button type="button" class={classes!("lamp", state)} aria-label={title.clone()} {title} {onclick}>
                    <span class="lamp-mark" aria-hidden="true">{ mark }</span>
                    <span class="lamp-name">{ shown }</span>
                </button>
            </li>
        }
    };

    html! { <ul class="lamps" aria-label={say!("panel-lamps").to_string()}>{ for INDICATORS.iter().enumerate().map(lamp) }</ul> }
}

/// Explains an indicator's properties and their violations.
#[component]
pub fn PropertyDialog() -> Html {
    let page = use_page();
    let undecided = use_view(source::undecided_reply_count);
    let (violations, unchecked) = (use_view(source::violations), use_view(source::uncheckable_properties));
    let run_store = use_run_store();
    let stops = use_view(|run_store| run_store.violation_stops().is_on());
    let onchange = move |_: Event| run_store.set_stops_at_violations(!run_store.violation_stops().is_on());

    let Some(DialogKind::Property(number)) = page.open else { return html! {} };
    let Some((name, properties)) = INDICATORS.get(number) else { return html! {} };
    let on_close =
        Callback::from(move |()| page.dispatch(PageStateChange::Close(DialogKind::Property(number))));
    let title = if let [property] = properties { property.name().to_string() } else { indicator_name(name) };
    html! {
        <Dialog title={title.clone()} on_close={on_close.clone()}>
            <div>{ for properties.iter().map(|property| {
                let violation = violations.iter().find(|(violation, _)| violation.property == *property);
                let unsure = if *property == Property::Linearizability { *undecided } else { 0 };
                draw_property(*property, violation, (!unchecked.contains(property)).then_some(unsure), &title, &on_close)
            }) }</div>
            <label class="check"><input type="checkbox" name="stop" checked={*stops} {onchange} />{ say!("panel-stop") }</label>
        </Dialog>
    }
}

/// Draws a property's definition and status. `undecided` counts the undecided replies, and is `None` if the
/// property is not checked.
fn draw_property(
    property: Property,
    violation: Option<&(Violation, Vec<String>)>,
    undecided: Option<u64>,
    title: &str,
    on_done: &Callback<()>,
) -> Html {
    html! {
        <section key={property.word()} class="promise">
            if property.name().to_string() != title { <h3>{ property.name().into_html() }</h3> }
            <p>{ property.sentence() }{ " " }<span class="option-section">{ citation(property).to_string() }</span></p>
            if let Some((violation, events)) = violation {
                <p class="trouble">{ say!("panel-violated-at", at = LocalizedTextArgument::Moment(violation.at_us), what = violation.sentence.clone()).into_html() }</p>
                <dl class="lines">{ for violation.values.iter().enumerate().map(|(n, fact)| html! {
                    <div key={n}><dt>{ fact.label.to_string() }</dt><dd>{ fact.text.to_string() }</dd></div>
                }) }</dl>
                <ul class="plain" aria-label={say!("panel-violated-by").to_string()}>{ for events.iter().enumerate().map(|(n, text)| html! { <li key={n}>{ text }</li> }) }</ul>
                <ViolationButtons violation={violation.clone()} on_done={on_done.clone()} />
            } else if undecided.is_none() {
                <p class="warning">{ say!("panel-not-checked", property = property.name()).into_html() }</p>
            } else if let Some(replies @ 1..) = undecided {
                <p class="warning">{ say!("panel-undecided", replies).into_html() }</p>
            } else {
                <p class="holds">{ say!("panel-holds").into_html() }</p>
            }
        </section>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_undecided_property_is_not_reported_to_hold() {
        let property = Property::Linearizability;
        assert_eq!(hint(&[property], None, true).to_string(), "Linearizability is undecided");
        let section = format!("{:?}", draw_property(property, None, Some(2), "", &Callback::noop()));
        assert!(section.contains("Undecided: for 2 replies to clients, there were too many"), "{section}");
        assert!(!section.contains(&say!("panel-holds").to_string()), "{section}");
    }
}
