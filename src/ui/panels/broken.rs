//! The panels that report a violated property, shrink its run, and step through a recording.

use crate::check::Violation;
use crate::i18n::{Arg, all, say};
use crate::raft::{Rule, Rules};
use crate::sim::Action;
use crate::timeline::{Recording, RecordingError};
use crate::ui::acts::{self, DoButton, On};
use crate::ui::browser::dom;
use crate::ui::browser::hooks::{clone, use_element};
use crate::ui::browser::sight::into_sight;
use crate::ui::pieces::notices::report;
use crate::ui::pieces::said::IntoHtml;
use crate::ui::state::context::{use_tank, use_view};
use crate::ui::state::tank::{Tank, Tone};
use crate::ui::work::desk;
use crate::ui::work::jobs::Job;
use crate::ui::work::news::News;
use yew::prelude::*;

/// Reports the violated properties until the user dismisses them.
#[component]
pub fn Broken() -> Html {
    let tank = use_tank();
    let unheeded = use_view(|tank| tank.unheeded());
    let Some((violation, others)) = unheeded.split_first() else { return html! {} };
    let go_on = move |_: MouseEvent| tank.play();
    html! {
        <section class="panel broken-panel" role="alert" aria-label={say!("panel-violated-alert").to_string()}>
            <h2>{ say!("panel-violated", property = violation.property.name()).into_html() }</h2>
            <p data-broken={violation.property.name().to_string()}>
                { say!("panel-violated-at", at = Arg::Moment(violation.at_us), what = violation.sentence.clone()) }
                if !others.is_empty() { { " " }{ say!("panel-violated-too", properties = all(others.iter().map(|other| other.property.name()))) } }
            </p>
            <Offers violation={violation.clone()} on_done={Callback::noop()}>
                <button type="button" class="button" onclick={go_on} title={say!("panel-continue-hint").to_string()}>{ say!("panel-continue").into_html() }</button>
            </Offers>
        </section>
    }
}

#[derive(Clone, PartialEq, Properties)]
pub struct OffersProps {
    pub violation: Violation,
    /// Called when any of the buttons is pressed.
    pub on_done: Callback<()>,
    /// Additional buttons to show at the end.
    #[prop_or_default]
    pub children: Html,
}

type Doing = Box<dyn Fn(&Tank) -> Result<(), RecordingError>>;

/// The buttons that replay a violation, shrink it, or repeat the run with rules switched back on.
#[component]
pub fn Offers(props: &OffersProps) -> Html {
    let tank = use_tank();
    let off = use_view(|tank| tank.rules().off().collect::<Vec<_>>());
    // Shrinking and repairing would replace the user's server code with ours.
    let is_own = !tank.has_guests();

    let doing = |does: Doing| {
        clone!([tank, on_done = props.on_done.clone()], move |_: MouseEvent| {
            on_done.emit(());
            report(&tank, does(&tank));
        })
    };

    let violation = props.violation.clone();
    let replay = doing(Box::new(move |tank| tank.replay_last_steps(&violation)));
    let property = props.violation.property;
    let shrink = doing(Box::new(move |tank| {
        desk::start(tank, Job::Shrink(tank.recording(), property));
        Ok(())
    }));

    // Offer one button for each disabled rule if there are few, and one for all rules.
    let single = off
        .iter()
        .filter(|_| off.len() <= 3)
        .map(|rule| (say!("panel-repair", only = off.len() == 1, rule = rule.name()), vec![*rule]));
    let all = (off.len() != 1 && is_own).then(|| (say!("panel-repair-all"), Rule::ALL.to_vec()));

    html! {
        <div class="actions" role="group" aria-label={say!("panel-offers").to_string()}>
            <button type="button" class="button" onclick={replay} title={say!("panel-replay-hint").to_string()}>{ say!("panel-replay").into_html() }</button>
            if is_own {
                <button type="button" class="button" onclick={shrink} title={say!("panel-shrink-hint").to_string()}>{ say!("panel-shrink").into_html() }</button>
            }
            <>{ for single.chain(all).map(|(label, rules)| {
                let onclick = doing(Box::new(move |tank| repair(tank, &rules)));
                html! { <button key={label.to_string()} type="button" class="button" {onclick} title={say!("panel-repair-hint").to_string()}>{ label.into_html() }</button> }
            }) }</>
            { props.children.clone() }
        </div>
    }
}

/// Repeats the run with `rules` switched on. Ignores those that were never off.
fn repair(tank: &Tank, rules: &[Rule]) -> Result<(), RecordingError> {
    let recording = tank.whole_recording();
    let switched = recording.actions.iter().filter_map(|stamped| match &stamped.action {
        Action::SetRules { off } => Some(*off),
        _ => None,
    });
    let ever_off: Vec<Rules> = switched.chain([recording.setup.rules_off]).collect();

    let wanted = rules.iter().filter(|rule| ever_off.iter().any(|off| !off.is_on(**rule)));
    let wanted: Vec<Rule> = wanted.copied().collect();
    if wanted.is_empty() {
        tank.notify(Tone::Note, say!("panel-no-rule-off"));
        return Ok(());
    }
    tank.repair_and_replay(Rules::without(&wanted))
}

/// Whether [`ShrinkPanel`] has anything to show.
#[must_use]
pub fn is_shrinking(tank: &Tank) -> bool {
    desk::task(tank).is_some_and(|task| matches!(*task.job, Job::Shrink(..)))
}

/// Shows the progress of shrinking a recording, and offers to open the result.
#[component]
pub fn ShrinkPanel() -> Html {
    let tank = use_tank();
    let task = use_view(|tank| desk::task(tank).filter(|task| matches!(*task.job, Job::Shrink(..))));
    let Some(task) = &*task else { return html! {} };
    let Job::Shrink(whole, property) = &*task.job else { return html! {} };
    let actions = whole.actions.len();
    let leave = clone!([tank], move |_: MouseEvent| desk::cancel(&tank));

    let sentence = match (task.result.as_deref(), task.shrunk) {
        (None, None) => say!("panel-shrinking", actions).into(),
        (None, Some(so_far)) => {
            say!("panel-shrinking-on", left = so_far.actions, actions, tries = so_far.replays).into()
        }
        (Some(News::Shrunk(_, shrunk)), _) => {
            let (left, tries) = (shrunk.actions, shrunk.replays);
            say!("panel-shrunk", property = property.name(), left, actions, tries).into()
        }
        (Some(News::Failed(sentence)), _) => sentence.clone(),
        (Some(_), _) => String::new(),
    };

    let found = match task.result.as_deref() {
        Some(News::Shrunk(recording, _)) => Some(Recording::clone(recording)),
        _ => None,
    };
    let title = say!("panel-shrunk-title", property = property.name()).to_string();
    let show = move |recording: &Recording| {
        desk::cancel(&tank);
        report(&tank, tank.present_from(recording.clone(), title.clone(), 0));
    };

    html! {
        <section class="panel shrink" aria-label={say!("panel-shrink-panel").to_string()}>
            // The progress changes too often for a screen reader, so announce only the result.
            <p role={found.is_some().then_some("status")}>{ sentence }</p>
            <div class="actions">
                if let Some(recording) = found { <button type="button" class="button primary" onclick={move |_: MouseEvent| show(&recording)}>{ say!("panel-shrunk-show").into_html() }</button> }
                <button type="button" class="button" onclick={leave}>{ (if task.result.is_some() { say!("panel-shrunk-leave") } else { say!("panel-cancel") }).into_html() }</button>
            </div>
        </section>
    }
}

/// Lists the steps of the recording being played, with buttons to move between them.
#[component]
pub fn PlaybackPanel() -> Html {
    let tank = use_tank();
    let view = use_view(|tank| tank.playback());
    // Keep the current step scrolled into view.
    let done = view.as_ref().as_ref().map_or(0, |view| view.done);
    let place = use_element(done, |list| dom::find(&list, "[aria-current]").map(|step| into_sight(&step)));
    let Some(view) = &*view else { return html! {} };

    let does = |what: fn(&Tank)| clone!([tank], move |_: MouseEvent| what(&tank));
    // A shortcut for pointers. The buttons reach every step by keyboard.
    let go_to = |step: usize| {
        clone!([tank], move |_: MouseEvent| {
            tank.pause();
            tank.show_step(step);
        })
    };
    let at_start = (view.done == 0).to_string();
    let steps = view.marks.len();

    html! {
        <section class="panel playback" aria-label={say!("panel-recording").to_string()}>
            <header>
                <h2>{ &*view.title }</h2>
                <span role="status">{ (if view.over { say!("panel-recording-over") } else { say!("panel-recording-step", step = view.done, steps) }).into_html() }</span>
                <button type="button" class="button icon" onclick={does(Tank::end_playback)} aria-label={say!("panel-recording-close").to_string()} title={say!("panel-recording-close").to_string()}>{ "✕" }</button>
            </header>
            <div class="actions" role="group" aria-label={say!("panel-recording-buttons").to_string()}>
                if steps > 0 {
                    <button type="button" class="button" aria-disabled={at_start} onclick={does(Tank::previous_mark)}>{ say!("panel-recording-back").into_html() }</button>
                    <button type="button" class="button primary" aria-disabled={(view.done == steps).to_string()} onclick={does(Tank::next_mark)}>{ say!("panel-recording-next").into_html() }</button>
                    if let Some(act) = acts::named("present") { <DoButton {act} on={On::All} /> }
                }
                <EarlierRun />
            </div>
            if steps > 0 {
                <ol ref={place} tabindex="0" aria-label={say!("panel-steps").to_string()}>
                    { for view.marks.iter().enumerate().map(|(n, mark)| html! {
                        <li key={n} class={classes!((n < view.done).then_some("done"))} aria-current={(n + 1 == view.done).then_some("step")} onclick={go_to(n + 1)}>{ &mark.text }</li>
                    }) }
                </ol>
            }
        </section>
    }
}

/// A button that returns to the previous branch or run, if there is one.
#[component]
pub fn EarlierRun() -> Html {
    let tank = use_tank();
    let earlier = use_view(|tank| tank.earlier());
    let Some((branch, name)) = &*earlier else { return html! {} };
    let branch = *branch;
    let onclick = move |_: MouseEvent| tank.go_back();
    html! {
        <button type="button" class="button" {onclick} data-do="earlier" title={say!("panel-earlier-hint", branch, name = name.as_str()).to_string()}>{ say!("panel-earlier", branch).into_html() }</button>
    }
}
