//! The form that starts, lists and stops recurring faults.

use crate::browser::hooks::clone;
use crate::commands;
use crate::labels::{fault_text, schedule_text};
use crate::state::hooks::{use_run_store, use_view};
use crate::state::run_store::{NoticeKind, RunStore};
use crate::widgets::fields::{on_submit, select_field, value_of};
use crate::widgets::localized_html::IntoHtml;
use wavetank_base::i18n::say;
use wavetank_sim::options::number_parsing_and_formatting::ms;
use wavetank_sim::{Action, LinkPreset, ScheduledFaultKind};
use yew::prelude::*;

/// The faults to choose from.
fn faults() -> impl Iterator<Item = ScheduledFaultKind> {
    ScheduledFaultKind::PLAIN.into_iter().chain(LinkPreset::ALL.map(ScheduledFaultKind::Links))
}

/// The form, and the schedules in force, each with a button that ends it.
#[component]
pub fn FaultSchedulesForm() -> Html {
    let run_store = use_run_store();
    let running = use_view(RunStore::schedules);
    let fault = use_state(|| ScheduledFaultKind::Crash);
    let every = use_state(|| "5000".to_owned());
    let length = use_state(|| "1000".to_owned());

    let typed =
        |field: &UseStateHandle<String>| clone!([field], move |event: Event| field.set(value_of(&event)));
    let choices = faults().map(|fault| (fault, fault, fault_text(fault).0));
    let choose = clone!([fault], move |chosen| fault.set(chosen));

    let onsubmit = on_submit(clone!([run_store, fault = *fault, every, length], move || {
        start_schedule(&run_store, fault, &every, &length)
    }));

    html! {
        <div>
            <form {onsubmit}>
                <div class="option">
                    <label><span>{ say!("panel-schedule-fault").into_html() }</span>
                        { select_field("fault", say!("panel-schedule-fault"), choices, *fault, choose) }
                    </label>
                    <p aria-live="polite">{ fault_text(*fault).1.into_html() }</p>
                </div>
                <div class="option">
                    <label><span>{ say!("panel-schedule-every").into_html() }</span>
                        <input class="field" type="text" name="every" value={(*every).clone()} onchange={typed(&every)} autocomplete="off" />
                    </label>
                    if fault.ends() {
                        <label><span>{ say!("panel-schedule-length", optional = *fault != ScheduledFaultKind::StallDisk).into_html() }</span>
                            <input class="field" type="text" name="for" value={(*length).clone()} onchange={typed(&length)} autocomplete="off" />
                        </label>
                    }
                </div>
                <button type="submit" class="button" data-do="schedule">{ say!("panel-start").into_html() }</button>
            </form>
            <ul class="schedules" aria-live="polite">
                { for running.iter().map(|schedule| {
                    let (run_store, fault) = (run_store.clone(), schedule.fault);
                    let stop = move |_: MouseEvent| stop_schedule(&run_store, fault);
                    html! {
                        <li key={fault.to_string()}>
                            <span>{ schedule_text(schedule).into_html() }</span>
                            <button type="button" class="button small" onclick={stop} aria-label={say!("panel-schedule-stop", schedule = schedule_text(schedule)).to_string()}>{ say!("panel-stop-it").into_html() }</button>
                        </li>
                    }
                }) }
            </ul>
            { commands::draw_named("calm") }
        </div>
    }
}

/// Starts a schedule from the milliseconds that were typed, or says why it cannot.
pub fn start_schedule(run_store: &RunStore, fault: ScheduledFaultKind, every: &str, length: &str) {
    let for_good = length.trim().is_empty() || !fault.ends();
    let length = if for_good { Ok(None) } else { ms(length).map(Some) };
    match ms(every).and_then(|every_us| Ok((every_us, length?))) {
        Ok((0, _)) => run_store.notify(NoticeKind::Error, say!("panel-schedule-short")),
        Ok((every_us, for_us)) => {
            commands::dispatch_action(run_store, Action::Schedule { fault, every_us, for_us })
        }
        Err(why) => run_store.notify(NoticeKind::Error, say!("panel-schedule-bad", why)),
    }
}

pub fn stop_schedule(run_store: &RunStore, fault: ScheduledFaultKind) {
    commands::dispatch_action(run_store, Action::Schedule { fault, every_us: 0, for_us: None });
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_fault_has_a_name_of_its_own_and_a_sentence() {
        let names =
            std::collections::BTreeSet::from_iter(faults().map(|fault| fault_text(fault).0.to_string()));
        assert_eq!(names.len(), faults().count());
        assert!(faults().all(|fault| fault_text(fault).1.to_string().ends_with('.')));
    }
}
