//! The form fields for the simulator's options, used both to set up a new run and to change the current one.

use crate::i18n::say;
use crate::sim::{Action, SimOptions};
use crate::ui::browser::hooks::clone;
use crate::ui::commands;
use crate::ui::panels::fault_schedules::FaultSchedulesForm;
use crate::ui::panels::workload::WorkloadForm;
use crate::ui::state::hooks::{use_run_store, use_view};
use crate::ui::state::run_store::{NoticeKind, RunStore};
use crate::ui::state::setup::option_presets;
use crate::ui::state::setup::option_presets::{
    GROUPS, OptionFieldAccessor, OptionSpec, PRESETS, choice_label, short,
};
use crate::ui::widgets::fields::value_of;
use crate::ui::widgets::glossary_tooltip::with_tooltips;
use crate::ui::widgets::localized_html::IntoHtml;
use yew::prelude::*;

/// Buttons for the presets.
pub fn preset_buttons(now: &SimOptions, choose: &Callback<SimOptions>) -> Html {
    html! {
        { for PRESETS.into_iter().filter_map(|name| {
            let options = option_presets::preset(name, now)?;
            let onclick = choose.reform(move |_: MouseEvent| options.clone());
            Some(html! { <button key={name} type="button" class="button" title={say!("panel-preset-hint", name).to_string()} data-preset={name} {onclick}>{ say!("panel-preset", name).into_html() }</button> })
        }) }
    }
}

/// Draws the warnings about problematic combinations of options.
pub fn warnings(options: &SimOptions) -> Html {
    html! { { for options.warnings().into_iter().map(|text| html! { <p key={text.clone()} class="warning">{ text }</p> }) } }
}

/// Draws all options by group. `get` returns a field's text, and `change` receives an edited field's name and
/// text.
pub fn option_rows(get: &dyn Fn(&OptionSpec) -> String, change: &Callback<(&'static str, String)>) -> Html {
    html! {
        <>
            <p class="options-key">{ say!("panel-options-key").into_html() }</p>
            <div class="options-grid">
                { for GROUPS.into_iter().map(|(group, rows)| html! {
                    <fieldset key={group} class="options">
                        <legend>{ option_presets::group_label(group).into_html() }</legend>
                        { for rows.iter().map(|row| option_row(row, get(row), change)) }
                    </fieldset>
                }) }
            </div>
        </>
    }
}

fn option_row(row: &'static OptionSpec, value: String, change: &Callback<(&'static str, String)>) -> Html {
    let onchange = change.reform(move |event: Event| (row.name, value_of(&event)));
    let (choices, sentence) = (row.choices(), row.about().to_string());
    let flag = matches!(row.field, OptionFieldAccessor::Flag(_));
    let wide = matches!(row.field, OptionFieldAccessor::Range(_));

    let field = if flag {
        html! { <input type="checkbox" name={row.name} checked={value == "yes"} {onchange} aria-description={sentence.clone()} /> }
    } else if choices.is_empty() {
        html! { <input class={classes!("field", wide.then_some("wide"))} type="text" name={row.name} {value} {onchange} autocomplete="off" aria-description={sentence.clone()} /> }
    } else {
        html! {
            <select class="field" name={row.name} {onchange} aria-description={sentence.clone()}>
                { for choices.iter().map(|name| html! { <option key={*name} value={short(name)} selected={value == short(name)}>{ choice_label(name).into_html() }</option> }) }
            </select>
        }
    };

    html! {
        <div key={row.name} class={classes!("option", flag.then_some("flag"))}>
            <label>
                if flag { { field.clone() } }
                <span>{ row.label().into_html() }</span>
                if !flag { { field } }
            </label>
            <p>{ with_tooltips(sentence, true) }{ " " }<span class="option-section">{ row.section }</span></p>
        </div>
    }
}

/// Edits the options of the current run.
#[component]
pub fn OptionsPanel() -> Html {
    let run_store = use_run_store();
    let options = use_view(RunStore::options);

    let put = Callback::from(clone!([run_store], move |options: SimOptions| {
        commands::dispatch_action(&run_store, Action::SetOptions { options: options.into() })
    }));
    let change = Callback::from(clone!([put], move |(name, value): (&'static str, String)| {
        let mut options = run_store.options();
        let Some(row) = option_presets::rows().find(|row| row.name == name) else { return };
        match row.set(&mut options, &value) {
            Ok(()) => put.emit(options),
            Err(why) => {
                run_store.notify(NoticeKind::Error, say!("panel-unchanged", field = row.label(), why))
            }
        }
    }));

    html! {
        <div class="options-panel">
            <p class="faint">{ say!("panel-options-note").into_html() }</p>
            <div class="group" role="group" aria-label={say!("panel-presets").to_string()}>{ preset_buttons(&options, &put) }</div>
            <div aria-live="polite">{ warnings(&options) }</div>
            <FaultSchedulesForm />
            <WorkloadForm />
            { option_rows(&|row| row.get(&options), &change) }
        </div>
    }
}
