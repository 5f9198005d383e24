//! The tools on a step's card: the lesson's own buttons and sliders, and page commands with their targets.

use super::open::Open;
use super::source;
use crate::i18n::say;
use crate::learn::lesson::Control;
use crate::sim::Action;
use crate::ui::acts::{self, Do, DoButton, Kind, On, Scene};
use crate::ui::browser::sight::Revealed;
use crate::ui::panels::ask::Ask;
use crate::ui::panels::console::Console;
use crate::ui::pieces::button::{button, page_button};
use crate::ui::pieces::fields::value_of;
use crate::ui::pieces::said::IntoHtml;
use crate::ui::state::context::{use_page, use_tank, use_view, use_view_of};
use crate::ui::state::page_state::Change;
use crate::ui::state::tank::{Tank, Tone};
use crate::ui::words::sentence;
use yew::prelude::*;

/// The tools shown for a step that allows everything. The inboxes and the console offer the rest.
const USUAL: [&str; 11] = [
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
pub struct ToolboxProps {
    pub open: Open,
}

/// The tools of the open step.
#[component]
pub fn Toolbox(ToolboxProps { open }: &ToolboxProps) -> Html {
    let (tank, page, shown) = (use_tank(), use_page(), open.shown());
    let (manual, playing) = *use_view(|tank| (tank.is_manual(), tank.is_playing()));
    let names: Vec<&str> =
        shown.tools.as_ref().map_or(USUAL.into(), |tools| tools.iter().map(String::as_str).collect());
    let delivers = manual && shown.tools.as_ref().is_none_or(|_| names.contains(&"deliver"));
    let act_of = |name: &str| acts::named(if name == "partition" { "cut-off" } else { name });
    let tools: Vec<&'static Do> =
        names.into_iter().filter_map(act_of).filter(|act| act.on != Kind::Message).collect();

    let listed = *use_memo((), |()| {
        let is_short = |act: &&Do| {
            source::targets(&Scene { tank: &tank, page: &page }, act).len() + usize::from(!manual)
                <= LISTED_MAX
        };
        tools.first().copied().filter(|_| tools.len() == 1 && shown.controls.is_empty()).filter(is_short)
    });
    let chosen = use_state(|| listed);
    let unfolded = use_state(|| false);
    // Leave room for the lesson's controls, and for a challenge's *Play* button.
    let taken = shown.controls.len() + usize::from(!manual && open.is_challenge());
    let count = if *unfolded { tools.len() } else { UNFOLDED.saturating_sub(taken).max(1) };

    let tool = |act: &'static Do| match act.name {
        "ask" => {
            let tank = tank.clone();
            html! { <div key="ask" onsubmit={move |_: SubmitEvent| run_on(&tank)}><Ask /></div> }
        }
        // An experiment may need an action between two events.
        "manual" => clock_switch(&tank, manual, open.experiment.is_none()),
        _ if act.on == Kind::All => html! { <DoButton key={act.name} {act} on={On::All} /> },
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

    let starts_itself = tools.is_empty() && shown.controls.iter().any(|control| control.plays);
    let has_play = !manual && (!starts_itself || playing || open.visit.status.is_begun);
    let unfold = unfolded.setter();
    let has_console = *use_memo((), |()| page.console_wanted) < page.console_wanted;
    let offers_console =
        !has_console && tools.len() <= count && (shown.tools.is_none() || !open.presentation.is_format_2);
    // A slider stays when the task is done, since its value is the result.
    let is_over = !open.is_learners_turn();
    let controls = shown.controls.iter().filter(|control| !is_over || control.range.is_some());

    let toolbox = html! {
        <div class="toolbox" role="group" aria-label={say!("learn-tools").to_string()}>
            { controls.map(|control| html! { <ControlInput key={control.label.clone()} control={control.clone()} {is_over} /> }).collect::<Html>() }
            if !is_over {
                if delivers { <p class="par">{ say!("learn-tap").into_html() }</p> }
                { tools.iter().take(count).map(|act| tool(act)).collect::<Html>() }
                if tools.len() > count { { button("more-tools", say!("learn-more-tools"), "quiet", move || unfold.set(true)) } }
                if offers_console { { page_button(&page, "console", say!("page-tab", name = "console"), "quiet", |page| page.dispatch(Change::Console)) } }
                if let Some(act) = acts::named("play").filter(|_| has_play) { <DoButton {act} on={On::All} /> }
                if let Some(act) = chosen.filter(|act| act.on != Kind::All) { <Revealed key={act.name}><Targets {act} /></Revealed> }
                if has_console { <Revealed><Console /></Revealed> }
            }
        </div>
    };

    let follows_answer = open.step().question.is_some() && !open.step().goals.is_empty();
    if follows_answer {
        html! { <Revealed>{ toolbox }</Revealed> }
    } else {
        toolbox
    }
}

/// Starts playing, unless the run is in manual mode.
fn run_on(tank: &Tank) {
    if !tank.is_manual() {
        tank.play();
    }
}

fn clock_switch(tank: &Tank, manual: bool, plays: bool) -> Html {
    let tank = tank.clone();
    let onclick = move |_: MouseEvent| {
        acts::act(&tank, Action::Manual { on: !manual });
        if manual && plays { tank.play() } else { tank.pause() }
    };
    html! { <button key="manual" type="button" class="button" data-tool="manual" {onclick}>{ say!("learn-time", manual).into_html() }</button> }
}

#[derive(Clone, PartialEq, Properties)]
struct TargetsProps {
    act: &'static Do,
}

/// A button for each current target of a page command.
#[component]
fn Targets(&TargetsProps { act }: &TargetsProps) -> Html {
    let (tank, page) = (use_tank(), use_page());
    let targets = use_view_of(tank.clone(), page.clone(), move |tank, page| {
        source::targets(&Scene { tank, page }, act)
    });
    let target = |target: &source::Target| {
        let (tank, page, on) = (tank.clone(), page.clone(), target.on);
        let server = matches!(on, On::Server(_)).then(|| target.name.clone());
        html! {
            <button type="button" class="button target" data-target={target.name.clone()} data-server={server}
                onclick={move |_: MouseEvent| act.perform(&Scene { tank: &tank, page: &page }, on)}>{ &target.label }</button>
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
struct ControlProps {
    control: Control,
    is_over: bool,
}

/// A button or a slider of the lesson's own.
#[component]
fn ControlInput(ControlProps { control, is_over }: &ControlProps) -> Html {
    let (tank, value) = (use_tank(), use_state(|| control.first_value()));
    let why_not = use_view_of(tank.clone(), control.clone(), |tank, control| {
        control.range.is_none().then(|| source::actions(tank, control, 0).err().map(sentence)).flatten()
    });

    let own = control.clone();
    let perform = move |value: u32| match source::actions(&tank, &own, value) {
        Ok(actions) => {
            actions.into_iter().for_each(|action| acts::act(&tank, action));
            if own.plays {
                run_on(&tank);
            }
        }
        // Moving a slider back to the current value is not an error.
        Err(_) if own.range.is_some() => {}
        Err(why) => tank.notify(Tone::Trouble, why),
    };

    let Some(range) = &control.range else {
        let idle = why_not.is_some();
        return html! {
            <button type="button" class="button primary" data-control="" aria-disabled={idle.to_string()} title={(*why_not).clone()}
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
