//! The panels that report a violated property, and shrink its run.

use crate::browser::hooks::clone;
use crate::jobs::job_manager;
use crate::jobs::job_runner::WorkerJob;
use crate::jobs::job_update::JobUpdate;
use crate::state::hooks::{use_run_store, use_view};
use crate::state::run_store::{NoticeKind, RunStore};
use crate::widgets::button::close_button;
use crate::widgets::localized_html::IntoHtml;
use crate::widgets::notices::report_error;
use crate::widgets::retry::draw_retry;
use wavetank_base::i18n::{LocalizedTextArgument, all, say};
use wavetank_check::Violation;
use wavetank_raft::{Rule, Rules};
use wavetank_sim::Action;
use wavetank_timeline::{Recording, RecordingError};
use yew::prelude::*;

/// Reports the violated properties until the user dismisses them.
#[component]
pub fn ViolationPanel() -> Html {
    let run_store = use_run_store();
    let unheeded = use_view(|run_store| run_store.new_violations());
    let Some((violation, others)) = unheeded.split_first() else { return html! {} };
    let blame = run_store.recording().blame_start(violation);
    let dismiss = Callback::from(clone!([run_store], move |_| run_store.dismiss_violations()));
    let go_on = move |_: MouseEvent| run_store.play();
    html! {
        <section class="panel broken-panel" role="alert" aria-label={say!("panel-violated-alert").to_string()}>
            { close_button(say!("page-close"), dismiss) }
            <h2>{ say!("panel-violated", property = violation.property.name()).into_html() }</h2>
            <p data-broken={violation.property.name().to_string()}>
                if violation.at_us == 0 {
                    { violation.sentence.to_string() }
                } else {
                    { say!("panel-violated-at", at = LocalizedTextArgument::Moment(violation.at_us), what = violation.sentence.clone()) }
                }
                if !others.is_empty() { { " " }{ say!("panel-violated-too", properties = all(others.iter().map(|other| other.property.name()))) } }
            </p>
            if let Some(blame) = blame { <p>{ blame.into_html() }</p> }
            <ViolationButtons violation={violation.clone()} on_done={Callback::noop()}>
                <button type="button" class="button" onclick={go_on} title={say!("panel-continue-hint").to_string()}>{ say!("panel-continue").into_html() }</button>
            </ViolationButtons>
        </section>
    }
}

#[derive(Clone, PartialEq, Properties)]
pub struct ViolationButtonsProps {
    pub violation: Violation,
    /// Called when any of the buttons is pressed.
    pub on_done: Callback<()>,
    /// Additional buttons to show at the end.
    #[prop_or_default]
    pub children: Html,
}

type ViolationButtonHandler = Box<dyn Fn(&RunStore) -> Result<(), RecordingError>>;

/// The buttons that replay a violation, shrink it, or repeat the run with rules switched back on.
#[component]
pub fn ViolationButtons(props: &ViolationButtonsProps) -> Html {
    let run_store = use_run_store();
    let off = use_view(|run_store| run_store.rules().off().collect::<Vec<_>>());
    // Shrinking and repairing would replace the user's server code with ours.
    let is_own = !run_store.has_guests();

    let doing = |does: ViolationButtonHandler| {
        clone!([run_store, on_done = props.on_done.clone()], move |_: MouseEvent| {
            on_done.emit(());
            report_error(&run_store, does(&run_store));
        })
    };

    let violation = props.violation.clone();
    let replay = doing(Box::new(move |run_store| run_store.walkthroughs().replay_last_steps(&violation)));
    let property = props.violation.property;
    let shrink = doing(Box::new(move |run_store| {
        job_manager::start(run_store, WorkerJob::Shrink(run_store.recording(), property));
        Ok(())
    }));

    // Offer one button for each disabled rule if there are few, and one for all rules.
    let single = off
        .iter()
        .filter(|_| off.len() <= 3)
        .map(|rule| (say!("panel-repair", only = off.len() == 1, rule = rule.name()), vec![*rule]));
    let all = (off.len() != 1 && is_own && run_store.recording().blame_start(&props.violation).is_none())
        .then(|| (say!("panel-repair-all"), Rule::ALL.to_vec()));

    html! {
        <div class="actions" role="group" aria-label={say!("panel-offers").to_string()}>
            <button type="button" class="button" onclick={replay} title={say!("panel-replay-hint").to_string()}>{ say!("panel-replay").into_html() }</button>
            if is_own {
                <button type="button" class="button" onclick={shrink} title={say!("panel-shrink-hint").to_string()}>{ say!("panel-shrink").into_html() }</button>
            }
            <>{ for single.chain(all).map(|(label, rules)| {
                let onclick = doing(Box::new(move |run_store| replay_with_rules_on(run_store, &rules)));
                html! { <button key={label.to_string()} type="button" class="button" {onclick} title={say!("panel-repair-hint").to_string()}>{ label.into_html() }</button> }
            }) }</>
            { props.children.clone() }
        </div>
    }
}

/// Repeats the run with `rules` switched on. Ignores those that were never off.
pub fn replay_with_rules_on(run_store: &RunStore, rules: &[Rule]) -> Result<(), RecordingError> {
    let recording = run_store.whole_recording();
    let switched = recording.actions.iter().filter_map(|stamped| match &stamped.action {
        Action::SetRules { off } => Some(*off),
        _ => None,
    });
    let ever_off: Vec<Rules> = switched.chain([recording.setup.rules_off]).collect();

    let wanted = rules.iter().filter(|rule| ever_off.iter().any(|off| !off.is_on(**rule)));
    let wanted: Vec<Rule> = wanted.copied().collect();
    if wanted.is_empty() {
        run_store.notify(NoticeKind::Note, say!("panel-no-rule-off"));
        return Ok(());
    }
    run_store.walkthroughs().repair_and_replay(Rules::without(&wanted))
}

/// Whether [`ShrinkPanel`] has anything to show.
#[must_use]
pub fn is_shrinking(run_store: &RunStore) -> bool {
    job_manager::job_status(run_store).is_some_and(|task| matches!(*task.job, WorkerJob::Shrink(..)))
}

/// Shows the progress of shrinking a recording, and offers to open the result.
#[component]
pub fn ShrinkPanel() -> Html {
    let run_store = use_run_store();
    let task = use_view(|run_store| {
        job_manager::job_status(run_store).filter(|task| matches!(*task.job, WorkerJob::Shrink(..)))
    });
    let Some(task) = &*task else { return html! {} };
    let WorkerJob::Shrink(whole, property) = &*task.job else { return html! {} };
    let actions = whole.actions.len();
    let leave = clone!([run_store], move |_: MouseEvent| job_manager::cancel(&run_store));

    let job = task.job.clone();
    let retry =
        Callback::from(clone!([run_store], move |()| job_manager::start(&run_store, WorkerJob::clone(&job))));

    let sentence = match (task.result.as_deref(), task.shrink_progress) {
        (None, None) => say!("panel-shrinking", actions).into(),
        (None, Some(so_far)) => {
            say!("panel-shrinking-on", left = so_far.actions, actions, tries = so_far.replays).into()
        }
        (Some(JobUpdate::Shrunk(_, shrunk)), _) => {
            let (left, tries) = (shrunk.actions, shrunk.replays);
            say!("panel-shrunk", property = property.name(), left, actions, tries).into()
        }
        (Some(JobUpdate::Failed(sentence)), _) => sentence.clone(),
        (Some(_), _) => String::new(),
    };

    let found = match task.result.as_deref() {
        Some(JobUpdate::Shrunk(recording, _)) => Some(Recording::clone(recording)),
        _ => None,
    };
    let title = say!("panel-shrunk-title", property = property.name()).to_string();
    let show = move |recording: &Recording| {
        job_manager::cancel(&run_store);
        report_error(
            &run_store,
            run_store.walkthroughs().open_as_walkthrough(recording.clone(), title.clone(), Vec::new(), 0),
        );
    };

    html! {
        <section class="panel shrink" aria-label={say!("panel-shrink-panel").to_string()}>
            { close_button(if task.result.is_some() { say!("panel-shrunk-leave") } else { say!("panel-cancel") }, leave.into()) }
            if let Some(JobUpdate::WorkerFailed(why)) = task.result.as_deref() {
                { draw_retry(why, retry) }
            } else {
                // The progress changes too often for a screen reader, so announce only the result.
                <p role={found.is_some().then_some("status")}>{ sentence }</p>
            }
            if let Some(recording) = found {
                <div class="actions"><button type="button" class="button primary" onclick={move |_: MouseEvent| show(&recording)}>{ say!("panel-shrunk-show").into_html() }</button></div>
            }
        </section>
    }
}

/// A button that returns to the previous branch or run, if there is one.
#[component]
pub fn EarlierRunButton() -> Html {
    let run_store = use_run_store();
    let earlier = use_view(|run_store| run_store.back_target());
    let Some((branch, name)) = &*earlier else { return html! {} };
    let branch = *branch;
    let onclick = move |_: MouseEvent| run_store.go_back();
    html! {
        <button type="button" class="button" {onclick} data-do="earlier" title={say!("panel-earlier-hint", branch, name = name.as_str()).to_string()}>{ say!("panel-earlier", branch).into_html() }</button>
    }
}
