//! A thin bar to go back in time, in the colours of the terms that had a leader, with a mark for each action.

mod source;

use crate::labels::term_class;
use crate::state::hooks::{use_run_store, use_view};
use wavetank_base::i18n::{LocalizedTextArgument, say};
use wavetank_raft::Term;
use wavetank_timeline::SeekTarget;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// A slider over the run. It counts events, since time does not advance in manual mode.
#[component]
pub fn TimeBar() -> Html {
    let run_store = use_run_store();
    let bar = use_view(source::bar);
    let oninput = move |event: InputEvent| {
        if let Some(input) = event.target_dyn_into::<HtmlInputElement>() {
            run_store.seek(SeekTarget::Events((input.value_as_number() as u64).max(run_store.first_event())));
        }
    };
    let known = bar.known.max(1).to_string();
    // Each term covers the rest of the bar, and the next one covers part of that.
    let term = |&(from, term): &(u64, Term)| {
        html! { <rect class={term_class(term)} x={from.to_string()} width="100%" height="1" /> }
    };
    let marks: String = bar.actions.iter().map(|after| format!("M{after} -1v3")).collect();
    html! {
        <>
            <svg viewBox={format!("0 0 {known} 1")} preserveAspectRatio="none" aria-hidden="true">{ for bar.leaders.iter().map(term) }</svg>
            <svg class="action-marks" viewBox={format!("0 0 {known} 1")} preserveAspectRatio="none" aria-hidden="true"><path d={marks} /></svg>
            <input class="time-bar" type="range" max={known} value={bar.events.to_string()} aria-label={say!("page-time-bar").to_string()}
                aria-valuetext={bar.paused_us.map(|us| LocalizedTextArgument::Time(us).to_string())} {oninput} />
        </>
    }
}
