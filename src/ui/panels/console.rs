//! The command console, with history and tab completion. Input is always displayed as plain text.

mod source;

use crate::console::{Command, Line, Shell, parse};
use crate::i18n::say;
use crate::ui::acts;
use crate::ui::browser::dom;
use crate::ui::browser::hooks::{clone, use_element};
use crate::ui::browser::resized::Resized;
use crate::ui::panels::{hunt_panel, shorthand};
use crate::ui::pieces::fields::on_submit;
use crate::ui::pieces::popover;
use crate::ui::pieces::said::IntoHtml;
use crate::ui::state::context::{use_page, use_store, use_tank};
use crate::ui::state::store::StoreRef;
use crate::ui::state::tank::Tank;
use std::cell::RefCell;
use std::collections::VecDeque;
use std::rc::Rc;
use web_sys::{Element, HtmlElement, HtmlInputElement};
use yew::prelude::*;

/// The maximum number of lines of scrollback.
const LINES_MAX: usize = 300;
/// The maximum number of completions shown.
const OFFERED_MAX: usize = 12;
/// The DOM ID of the input field.
const INPUT_ID: &str = "console-input";

/// One item of the console's scrollback.
#[derive(Clone, Debug, PartialEq)]
enum Spoken {
    /// A command that the user typed.
    Typed(String),
    /// A line of output.
    Answer(Line),
}

/// The console's state. It outlives the panel, and the write field shares it.
#[derive(Default)]
struct ConsoleStore {
    /// The number of the last focus request that was handled.
    focused: u32,
    /// In a `RefCell`, so that polling the shell does not trigger a render.
    shell: RefCell<Shell>,
    lines: VecDeque<(u64, Rc<Spoken>)>,
    /// The number of the next line.
    next: u64,
    /// The run that the shell is attached to.
    generation: Option<u64>,
    /// The completions of the current input.
    offers: Vec<String>,
    /// Whether a fuzzing job was started here and its result is not printed yet.
    hunts: bool,
}

impl ConsoleStore {
    fn add(&mut self, spoken: Spoken) {
        if spoken == Spoken::Answer(Line::Clear) {
            self.lines.clear();
            return;
        }
        if self.lines.len() == LINES_MAX {
            self.lines.pop_front();
        }
        self.lines.push_back((self.next, Rc::new(spoken)));
        self.next += 1;
    }

    /// Executes a command line, and prints its output.
    fn enter(&mut self, tank: &Tank, line: &str) {
        self.offers.clear();
        if !line.trim().is_empty() {
            self.add(Spoken::Typed(line.trim().to_string()));
        }

        for answer in acts::execute(tank, self.shell.get_mut(), line) {
            let answer = match answer {
                Line::Begin(state) => shorthand::open(tank, &state).map_or_else(Line::Error, Line::Text),
                Line::Hunt(plan, runs) => {
                    hunt_panel::start(tank, plan, runs);
                    self.hunts = true;
                    Line::Text(say!("panel-hunt-begun", runs).into())
                }
                answer => answer,
            };
            self.add(Spoken::Answer(answer));
        }
    }

    /// Returns `line` after tab completion, or `None` if there are no completions.
    fn completed(&mut self, tank: &Tank, line: &str) -> Option<String> {
        let mut offers = source::completions(tank, line);
        let common = match offers.as_slice() {
            [] => return None,
            [one] => format!("{one} "),
            several => common_start(several),
        };

        if offers.len() == 1 || common.len() > line.len() {
            offers.clear();
        }
        self.offers = offers;
        Some(if common.len() > line.len() { common } else { line.to_string() })
    }
}

/// Returns the longest common prefix of `lines`, ignoring case.
fn common_start(lines: &[String]) -> String {
    let Some((first, rest)) = lines.split_first() else { return String::new() };
    let shared = |other: &String| {
        let same = first.chars().zip(other.chars()).take_while(|(a, b)| a.eq_ignore_ascii_case(b));
        same.count()
    };
    let length = rest.iter().map(shared).min().unwrap_or_else(|| first.chars().count());
    first.chars().take(length).collect()
}

/// Prints anything new since the last call: a new run, replies to client C1, or the result of fuzzing.
fn poll(tank: &Tank) {
    let store = tank.store::<ConsoleStore>();
    if store.read().generation != Some(tank.generation()) {
        return store.update(|state| {
            source::attach(tank, state.shell.get_mut());
            let is_first = state.generation.replace(tank.generation()).is_none();
            let text = if is_first { say!("panel-console-welcome") } else { say!("panel-console-new-run") };
            state.add(Spoken::Answer(Line::Text(text.into())));
        });
    }

    let mut news = source::news(tank, &mut store.read().shell.borrow_mut());
    // Fuzzing may have finished, or have been cancelled or replaced by another job.
    if store.read().hunts && hunt_panel::task(tank).is_none_or(|task| task.result.is_some()) {
        store.update(|state| state.hunts = false);
        news.extend(hunt_panel::task(tank).as_ref().and_then(hunt_panel::outcome).map(Line::Text));
    }

    for line in news {
        store.update(|state| state.add(Spoken::Answer(line)));
    }
}

/// The console's state, which follows the run while the component lives.
#[hook]
fn use_console(tank: &Tank) -> StoreRef<ConsoleStore> {
    use_effect_with(tank.clone(), |tank| {
        poll(tank);
        let subscription = tank.subscribe(clone!([tank], move || poll(&tank)));
        move || drop(subscription)
    });
    use_store(tank.store())
}

/// Handles a line from the write field: a command, or else a client's request. Returns whether the line was accepted.
/// `on_answer` gets the number of a command's first line, for a [`CommandAnswer`].
pub fn submit(tank: &Tank, line: &str, on_answer: &Callback<Option<u64>>) -> bool {
    // These change nothing, so every step of a lesson allows them.
    let is_query = matches!(parse(line), Ok(Command::Status | Command::ShowLog(..) | Command::Help(..)));
    if !is_query && !acts::is_console_command(tank, line) {
        on_answer.emit(None);
        return acts::ask(tank, line, None, None);
    }

    // Flush earlier output first, so that it does not appear in this command's answer.
    poll(tank);
    let store = tank.store::<ConsoleStore>();
    let from = store.read().next;
    store.update(|state| state.enter(tank, line));
    let has_answer = !store.read().lines.is_empty();
    on_answer.emit(has_answer.then_some(from));
    true
}

#[derive(PartialEq, Properties)]
pub struct CommandAnswerProps {
    /// The number of the answer's first line in the scrollback.
    pub from: u64,
    pub on_close: Callback<()>,
}

/// The answer to a command, in a popover beside its parent element.
#[component]
pub fn CommandAnswer(props: &CommandAnswerProps) -> Html {
    let tank = use_tank();
    let store = use_console(&tank);
    let on_close = props.on_close.clone();
    let root = use_element((props.from, store.read().next), move |root: HtmlElement| {
        let form = root.parent_element()?;
        let place = clone!([root, form], move || popover::show_beside(&root, &form));
        place();
        root.set_scroll_top(0);
        Some((
            Resized::watch(&gloo_utils::body(), place),
            popover::on_dismiss(form, move || on_close.emit(())),
        ))
    });
    let onclick = props.on_close.reform(|event: MouseEvent| {
        dom::focus(dom::closest(&event, "form").and_then(|form| dom::find(&form, "input")));
    });

    html! {
        <>
            <button type="button" class="button" data-do="close-answer" {onclick}>{ say!("page-dismiss").into_html() }</button>
            <div ref={root} class="command-answer console-output" popover="manual" role="alert" aria-label={say!("panel-console-output").to_string()} tabindex="0">
                { render_lines(&store.read(), props.from) }
            </div>
        </>
    }
}

fn render_lines(state: &ConsoleStore, from: u64) -> Html {
    let lines = state.lines.iter().filter(|(number, _)| *number >= from);
    lines.map(|(key, spoken)| html! { <Said key={*key} spoken={Rc::clone(spoken)} /> }).collect()
}

/// The console's scrollback and input field.
#[component]
pub fn Console() -> Html {
    let tank = use_tank();
    let wanted = use_page().console_wanted;
    let store = use_console(&tank);

    // Takes the focus once for each request, including the one that opened the console.
    let focus = clone!([store], move |input: Element| {
        if store.update(|state| std::mem::replace(&mut state.focused, wanted)) < wanted {
            dom::focus(Some(input));
        }
    });
    let input = use_element(wanted, focus);
    let output =
        use_element(store.read().next, |output: Element| output.set_scroll_top(output.scroll_height()));

    let onsubmit = on_submit(clone!([tank, store, input], move || {
        let Some(input) = input.cast::<HtmlInputElement>() else { return };
        store.update(|state| state.enter(&tank, &input.value()));
        input.set_value("");
    }));
    let onkeydown = clone!([store], move |event| store.update(|state| press_key(state, &tank, &event)));

    let state = store.read();
    html! {
        <div class="console">
            <div class="console-output" ref={output} role="log" aria-label={say!("panel-console-output").to_string()} tabindex="0">
                { render_lines(&state, 0) }
            </div>
            <p class="console-offers" role="status">{ offered(&state.offers) }</p>
            <form class="console-form" {onsubmit}>
                <label class="console-prompt" for={INPUT_ID}>{ say!("panel-console-command").into_html() }</label>
                <input ref={input} id={INPUT_ID} class="console-input" type="text" autocomplete="off"
                    autocapitalize="off" spellcheck="false" enterkeyhint="go" placeholder="put x 1"
                    aria-describedby="console-keys" {onkeydown} />
                <button type="submit" class="console-go">{ say!("panel-console-run").into_html() }</button>
            </form>
            <p class="console-keys" id="console-keys">
                { say!("panel-console-keys").into_html() }
            </p>
        </div>
    }
}

fn offered(offers: &[String]) -> String {
    let words = offers.iter().take(OFFERED_MAX).map(|offer| offer.rsplit(' ').next().unwrap_or_default());
    let mut text = words.collect::<Vec<_>>().join("   ");
    if offers.len() > OFFERED_MAX {
        text.push_str("   …");
    }
    text
}

fn press_key(state: &mut ConsoleStore, tank: &Tank, event: &KeyboardEvent) {
    let Some(input) = event.target_dyn_into::<HtmlInputElement>() else { return };
    let typed = input.value();
    let with = event.ctrl_key() || event.meta_key() || event.alt_key();
    let line = match event.key().as_str() {
        "ArrowUp" => state.shell.get_mut().older(&typed),
        "ArrowDown" => state.shell.get_mut().newer(),
        "Tab" if !typed.is_empty() && !event.shift_key() && !with => state.completed(tank, &typed),
        "Escape" if !typed.is_empty() => {
            state.offers.clear();
            Some(String::new())
        }
        "l" if event.ctrl_key() => {
            state.lines.clear();
            Some(typed)
        }
        _ => None,
    };

    if let Some(line) = line {
        event.prevent_default();
        event.stop_propagation();
        input.set_value(&line);
    }
}

#[derive(Clone, PartialEq, Properties)]
struct SaidProps {
    spoken: Rc<Spoken>,
}

/// Draws one command or one line of output.
#[component]
fn Said(props: &SaidProps) -> Html {
    match &*props.spoken {
        Spoken::Typed(line) => html! { <p class="console-typed">{ line }</p> },
        Spoken::Answer(Line::Text(text)) => html! { <p class="console-text">{ text }</p> },
        Spoken::Answer(Line::Error(text)) => html! { <p class="console-error">{ text }</p> },
        Spoken::Answer(Line::Table { head, rows }) => table(head, rows),
        Spoken::Answer(Line::Clear | Line::Begin(_) | Line::Hunt(..)) => Html::default(),
    }
}

fn table(head: &[String], rows: &[Vec<String>]) -> Html {
    html! {
        <div class="console-table" role="group" aria-label={say!("panel-console-table").to_string()} tabindex="0">
            <table>
                <thead>
                    <tr>{ for head.iter().map(|cell| html! { <th scope="col">{ cell }</th> }) }</tr>
                </thead>
                <tbody>
                    { for rows.iter().map(|row| html! {
                        <tr>
                            { for row.iter().enumerate().map(|(n, cell)| match n {
                                0 => html! { <th scope="row">{ cell }</th> },
                                _ => html! { <td data-label={head.get(n).filter(|_| head.len() > 2).cloned()}>{ cell }</td> },
                            }) }
                        </tr>
                    }) }
                </tbody>
            </table>
        </div>
    }
}
