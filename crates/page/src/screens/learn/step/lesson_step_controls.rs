//! The tools on a step's card: the lesson's own buttons and sliders, and page commands with their targets.

use crate::browser::scrolling::ScrollIntoView;
use crate::commands::{self, CommandButton, CommandContext, CommandTarget, CommandTargetKind, PageCommand};
use crate::labels::clause_to_sentence;
use crate::panels::console::CommandAnswer;
use crate::panels::console::ConsolePanel;
use crate::panels::request_field::RequestField;
use crate::screens::learn::source;
use crate::screens::learn::state::open_lesson_state::OpenLessonState;
use crate::state::hooks::{use_page, use_run_store, use_view, use_view_of};
use crate::state::page_state::PageStateChange;
use crate::state::run_store::{NoticeKind, RunStore};
use crate::widgets::button::{button, page_button};
use crate::widgets::fields::value_of;
use crate::widgets::localized_html::IntoHtml;
use wavetank_base::i18n::say;
use wavetank_lessons::LessonButtonOrSlider;
use wavetank_sim::Action;
use yew::prelude::*;

/// The tools shown for a step that allows everything. The inboxes and the console offer the rest.
const DEFAULT_TOOLS: [&str; 11] = [
    "fire",
    "propose",
    "crash",
    "restart",
    "send",
    "ask-server",
    "partition",
    "cut-way",
    "heal",
    "manual",
    "step",
];
/// The number of tools shown before the *More* button.
const UNFOLDED: usize = 3;
/// A step's only tool shows its targets at once if they and *Play* need at most this many buttons.
const LISTED_MAX: usize = 4;

#[derive(Clone, PartialEq, Properties)]
pub struct LessonToolboxProps {
    pub open: OpenLessonState,
    /// Whether to draw the lesson's own buttons. A single one may be the main button instead.
    pub has_controls: bool,
}

/// The tools of the open step.
#[component]
pub fn LessonToolbox(LessonToolboxProps { open, has_controls }: &LessonToolboxProps) -> Html {
    let (run_store, page, step) = (use_run_store(), use_page(), open.step());
    let (manual, playing) = *use_view(|run_store| (run_store.is_manual(), run_store.is_playing()));
    let has_messages = *use_view(source::has_messages);
    let names: Vec<&str> =
        step.tools.as_ref().map_or(DEFAULT_TOOLS.into(), |tools| tools.iter().map(String::as_str).collect());
    let delivers = manual && step.tools.as_ref().is_none_or(|_| names.contains(&"deliver"));
    let act_of = |name: &str| commands::find_by_name(if name == "partition" { "cut-off" } else { name });
    // The built-in tasks need no particular value.
    let takes_value = open.is_teachers() && names.iter().any(|name| commands::FIELD_TOOLS.contains(name));
    let has_field = names.contains(&"ask");
    let mut tools: Vec<&'static PageCommand> = names
        .into_iter()
        .filter_map(act_of)
        .filter(|act| act.target_kind != CommandTargetKind::Message)
        .collect();
    if takes_value {
        // The other tools read the field, so it must not hide behind *More*.
        wavetank_base::collections::sort_by_key(&mut tools, |act| act.name != "ask");
    }

    let listed = *use_memo((), |()| {
        let is_short = |act: &&PageCommand| {
            source::command_targets(&CommandContext { run_store: &run_store, page: &page }, act).len()
                + usize::from(!manual)
                <= LISTED_MAX
        };
        tools.first().copied().filter(|_| tools.len() == 1 && step.controls.is_empty()).filter(is_short)
    });
    let chosen = use_state(|| listed);
    let unfolded = use_state(|| false);
    // Leave room for the lesson's controls, or else for a challenge's *Play* button.
    let taken = step.controls.len().max(usize::from(!manual && open.is_challenge()));
    let room = UNFOLDED.saturating_sub(taken).max(1);
    // A single further tool takes the place of *More*.
    let count = if *unfolded || tools.len() == room + 1 { tools.len() } else { room };

    let tool = |act: &'static PageCommand| match act.name {
        "ask" => {
            let run_store = run_store.clone();
            html! { <div key="ask"><RequestField on_submit={move |()| resume_time(&run_store)} /><CommandAnswer /></div> }
        }
        "manual" => clock_switch(&run_store, open, manual),
        _ if act.target_kind == CommandTargetKind::All => {
            html! { <CommandButton key={act.name} {act} on={CommandTarget::All} /> }
        }
        tool if listed.is_some() => {
            html! { <b key={tool} data-tool={tool}>{ say!("learn-tool", tool).into_html() }</b> }
        }
        tool => {
            let (choose, is_open) = (chosen.setter(), *chosen == Some(act));
            html! {
                <button key={tool} type="button" class="button tool" data-tool={tool} aria-expanded={is_open.to_string()}
                    onclick={move |_: MouseEvent| choose.set((!is_open).then_some(act))}>{ say!("learn-tool", tool).into_html() }</button>
            }
        }
    };

    let starts_itself = tools.is_empty() && step.controls.iter().any(|control| control.plays);
    let has_play = !manual && (!starts_itself || playing || open.step_state.status.is_begun);
    let unfold = unfolded.setter();
    let has_console = *use_memo((), |()| page.console_requests) < page.console_requests;
    let offers_console =
        !has_console && tools.len() <= count && (step.tools.is_none() || !open.lesson.sets_up_screen);
    // A slider stays when the task is done, since its value is the result.
    let is_over = !open.is_learners_turn();
    let controls =
        step.controls.iter().filter(|control| *has_controls && (!is_over || control.range.is_some()));

    let toolbox = html! {
        <div class="toolbox" role="group" aria-label={say!("learn-tools").to_string()}>
            { controls.map(|control| html! { <LessonControlInput key={control.label.clone()} control={control.clone()} {is_over} class={classes!((!open.can_play_on()).then_some("primary"))} /> }).collect::<Html>() }
            if !is_over {
                // The hint keeps its room while there is no message, so that the buttons stay in place.
                if delivers { <p class={classes!("par", (!has_messages).then_some("idle"))}>{ say!("learn-tap").into_html() }</p> }
                if takes_value && !has_field {
                    <label class="ask request-value">{ say!("learn-request").to_string() }
                        <input class="field" type="text" maxlength="4000" autocomplete="off" spellcheck="false" />
                    </label>
                }
                { tools.iter().take(count).map(|act| tool(act)).collect::<Html>() }
                if tools.len() > count { { button("more-tools", say!("learn-more-tools"), "quiet", move || unfold.set(true)) } }
                if offers_console { { page_button(&page, "console", say!("page-tab", name = "console"), "quiet", |page| page.dispatch(PageStateChange::Console)) } }
                if let Some(act) = commands::find_by_name("play").filter(|_| has_play) { <CommandButton {act} on={CommandTarget::All} /> }
                if let Some(act) = chosen.filter(|act| act.target_kind != CommandTargetKind::All) { <ScrollIntoView key={act.name}><CommandTargetButtons {act} /></ScrollIntoView> }
                if has_console { <ScrollIntoView><ConsolePanel /></ScrollIntoView> }
            }
        </div>
    };

    let follows_answer = open.step().question.is_some() && !open.step().goals.is_empty();
    if follows_answer {
        html! { <ScrollIntoView>{ toolbox }</ScrollIntoView> }
    } else {
        toolbox
    }
}

/// Starts playing, unless the run is in manual mode.
fn resume_time(run_store: &RunStore) {
    if !run_store.is_manual() {
        run_store.play();
    }
}

pub fn set_manual(run_store: &RunStore, open: &OpenLessonState, on: bool) {
    commands::dispatch_action(run_store, Action::Manual { on });
    // An experiment may need an action between two events.
    if on || open.experiment.is_some() { run_store.pause() } else { run_store.play() }
}

fn clock_switch(run_store: &RunStore, open: &OpenLessonState, manual: bool) -> Html {
    let (run_store, open) = (run_store.clone(), open.clone());
    let onclick = move |_: MouseEvent| set_manual(&run_store, &open, !manual);
    html! { <button key="manual" type="button" class="button" data-tool="manual" {onclick}>{ say!("learn-time", manual).into_html() }</button> }
}

#[derive(Clone, PartialEq, Properties)]
struct CommandTargetButtonsProps {
    act: &'static PageCommand,
}

/// A button for each current target of a page command.
#[component]
fn CommandTargetButtons(&CommandTargetButtonsProps { act }: &CommandTargetButtonsProps) -> Html {
    let (run_store, page) = (use_run_store(), use_page());
    let targets = use_view_of(run_store.clone(), page.clone(), move |run_store, page| {
        source::command_targets(&CommandContext { run_store, page }, act)
    });
    let target = |target: &source::LessonToolTarget| {
        let (run_store, page, on) = (run_store.clone(), page.clone(), target.on);
        let server = matches!(on, CommandTarget::Server(_)).then(|| target.name.clone());
        html! {
            <button type="button" class="button target" data-target={target.name.clone()} data-server={server}
                onclick={move |_: MouseEvent| act.perform(&CommandContext { run_store: &run_store, page: &page }, on)}>{ &target.label }</button>
        }
    };
    html! {
        <div class="targets" role="group" aria-label={say!("learn-tool", tool = act.name).to_string()}>
            { for targets.iter().map(target) }
            if targets.is_empty() { <p class="par">{ say!("learn-no-target").into_html() }</p> }
        </div>
    }
}

#[derive(Clone, PartialEq, Properties)]
pub struct LessonControlInputProps {
    pub control: LessonButtonOrSlider,
    pub is_over: bool,
    pub class: Classes,
}

/// Presses a button of the lesson's own, or moves its slider to `value`.
pub fn perform_control(run_store: &RunStore, control: &LessonButtonOrSlider, value: u32) {
    match source::control_actions(run_store, control, value) {
        Ok(actions) => {
            actions.into_iter().for_each(|action| commands::dispatch_action(run_store, action));
            if control.plays {
                resume_time(run_store);
            }
        }
        // Moving a slider back to the current value is not an error.
        Err(_) if control.range.is_some() => {}
        Err(why) => run_store.notify(NoticeKind::Error, why),
    }
}

/// A button or a slider of the lesson's own.
#[component]
pub fn LessonControlInput(
    LessonControlInputProps { control, is_over, class }: &LessonControlInputProps,
) -> Html {
    let (run_store, value) = (use_run_store(), use_state(|| control.first_value()));
    let why_not = use_view_of(run_store.clone(), control.clone(), |run_store, control| {
        control
            .range
            .is_none()
            .then(|| source::control_actions(run_store, control, 0).err().map(clause_to_sentence))
            .flatten()
    });

    let own = control.clone();
    let perform = move |value: u32| perform_control(&run_store, &own, value);

    let Some(range) = &control.range else {
        let idle = why_not.is_some();
        return html! {
            <button type="button" class={classes!("button", class.clone())} data-control="" aria-disabled={idle.to_string()} title={(*why_not).clone()}
                onclick={move |_: MouseEvent| _ = (!idle).then(|| perform(0))}>{ &control.label }</button>
        };
    };

    let (set, now) = (value.setter(), *value);
    let oninput = move |event: InputEvent| set.set(value_of(&event).parse().unwrap_or(now));
    let onchange = move |event: Event| perform(value_of(&event).parse().unwrap_or(now));
    html! {
        <label class="lesson-slider">
            <span>{ &control.label }</span><output aria-hidden="true">{ now }</output>
            <input type="range" min={range.start().to_string()} max={range.end().to_string()} value={now.to_string()} disabled={*is_over} {oninput} {onchange} />
        </label>
    }
}
