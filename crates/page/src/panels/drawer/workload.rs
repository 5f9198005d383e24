//! The form that starts and stops a workload of background clients.

use super::option_rows::choice_label;
use crate::browser::hooks::clone;
use crate::commands;
use crate::state::hooks::{use_run_store, use_view};
use crate::state::run_store::{NoticeKind, RunStore};
use crate::widgets::button::button;
use crate::widgets::fields::{on_submit, select_field, value_of};
use crate::widgets::localized_html::IntoHtml;
use wavetank_base::i18n::say;
use wavetank_explain::sentences;
use wavetank_raft::ReadMode;
use wavetank_sim::options::NamedVariants;
use wavetank_sim::options::number_parsing_and_formatting::{ms, ms_text, percent, percent_text, whole};
use wavetank_sim::{Action, BACKGROUND_MAX, Workload};
use yew::prelude::*;

/// The names of the form's text fields.
const FIELDS: [&str; 6] = ["clients", "every", "reads", "increments", "keys", "hot"];

fn field_text(workload: &Workload, name: &str) -> String {
    match name {
        "clients" => workload.clients.to_string(),
        "every" => ms_text(workload.every_us),
        "reads" => percent_text(workload.reads_ppm),
        "increments" => percent_text(workload.increments_ppm),
        "keys" => workload.keys.to_string(),
        _ => workload.hot_ppm.map_or(String::new(), percent_text),
    }
}

/// Parses `text` into the workload's field `name`.
fn set_field(workload: &mut Workload, name: &str, text: &str) -> Result<(), String> {
    let text = text.trim();
    match name {
        "clients" => workload.clients = u8::try_from(whole(text)?).unwrap_or(u8::MAX),
        "every" => workload.every_us = ms(text)?,
        "reads" => workload.reads_ppm = percent(text)?,
        "increments" => workload.increments_ppm = percent(text)?,
        "keys" => workload.keys = whole(text)?,
        _ => workload.hot_ppm = if text.is_empty() { None } else { Some(percent(text)?) },
    }
    Ok(())
}

/// The workload form, and the active workload with a button that stops it.
#[component]
pub fn WorkloadForm() -> Html {
    let run_store = use_run_store();
    let now = use_view(RunStore::workload);
    let wanted = use_state(|| Workload { clients: 3, reads_ppm: 500_000, ..Workload::default() });

    let change = Callback::from(clone!([run_store, wanted], move |(name, value): (&'static str, String)| {
        let mut next = *wanted;
        match set_field(&mut next, name, &value) {
            Ok(()) => wanted.set(next),
            Err(why) => {
                let field = say!("panel-load-field", name);
                run_store.notify(NoticeKind::Error, say!("panel-unchanged", field, why));
            }
        }
    }));
    let modes = ReadMode::ALL.iter().map(|(name, mode)| (Some(*mode), *name, choice_label(name)));
    let modes = std::iter::once((None, "", say!("panel-default"))).chain(modes);
    let choose = clone!([wanted], move |mode| wanted.set(Workload { mode, ..*wanted }));

    let onsubmit = on_submit(clone!([run_store, wanted = *wanted], move || {
        commands::dispatch_action(&run_store, Action::Workload(wanted));
    }));
    let stop = move || commands::dispatch_action(&run_store, Action::Workload(Workload::none()));

    html! {
        <div>
            <h4>{ say!("panel-load").into_html() }</h4>
            <p class="faint">{ say!("panel-load-note", most = u32::from(BACKGROUND_MAX)).into_html() }</p>
            <form {onsubmit}>
                { for FIELDS.into_iter().map(|name| {
                    let onchange = change.reform(move |event: Event| (name, value_of(&event)));
                    html! {
                        <div key={name} class="option"><label><span>{ say!("panel-load-field", name).into_html() }</span>
                            <input class="field" type="text" name={format!("load-{name}")} value={field_text(&wanted, name)} {onchange} autocomplete="off" />
                        </label></div>
                    }
                }) }
                <div class="option"><label><span>{ say!("panel-load-reads").into_html() }</span>
                    { select_field("load-mode", say!("panel-load-reads"), modes, wanted.mode, choose) }
                </label></div>
                <button type="submit" class="button" data-do="workload">{ say!("panel-start").into_html() }</button>
            </form>
            <ul class="schedules" aria-live="polite">
                if let Some(workload) = &*now {
                    <li><span>{ sentences::describe_workload(workload) }{ say!("full-stop") }</span>
                        { button("workload-stop", say!("panel-stop-it"), "small", stop) }</li>
                }
            </ul>
        </div>
    }
}
