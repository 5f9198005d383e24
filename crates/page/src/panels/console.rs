//! The command console, with history and tab completion. Input is always displayed as plain text.
//!
//! The write field shares the console's parser and shell. It runs its commands through `submit` and shows their answers
//! in `CommandAnswer`.

mod source;

use crate::browser::dom;
use crate::browser::hooks::{clone, use_element};
use crate::browser::scrolling::scroll_into_view;
use crate::commands::{self, RequestRoute};
use crate::panels::{fuzz_panel, state_shorthand_editor};
use crate::state::hooks::{use_page, use_run_store, use_store};
use crate::state::run_store::{NoticeKind, RunStore};
use crate::state::store::StoreRef;
use crate::widgets::button::close_button;
use crate::widgets::fields::on_submit;
use crate::widgets::localized_html::IntoHtml;
use crate::widgets::manual_links::{see_manual, with_manual_links};
use std::cell::RefCell;
use std::collections::VecDeque;
use std::rc::Rc;
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_console::{Command, ConsoleOutput, ConsoleShell, FieldLine, parse};
use web_sys::{Element, HtmlInputElement};
use yew::prelude::*;

/// The maximum number of lines of scrollback.
const LINES_MAX: usize = 300;
/// The maximum number of completions shown.
const COMPLETIONS_MAX: usize = 12;
/// The DOM ID of the input field.
const INPUT_ID: &str = "console-input";

/// One item of the console's scrollback.
#[derive(Clone, Debug, PartialEq)]
enum ConsoleEntry {
    /// A command that the user typed.
    Typed(String),
    /// A line of output.
    Answer(ConsoleOutput),
}

/// The console's state. It outlives the panel, and the write field shares it.
#[derive(Default)]
struct ConsoleStore {
    /// The number of the last focus request that was handled.
    focused: u32,
    /// In a `RefCell`, so that polling the shell does not trigger a render.
    shell: RefCell<ConsoleShell>,
    lines: VecDeque<(u64, Rc<ConsoleEntry>)>,
    /// The number of the next line.
    next: u64,
    /// The number of the line at which the answer to the write field's command begins, while that is shown.
    answer_from: Option<u64>,
    /// The run that the shell is attached to.
    generation: Option<u64>,
    /// The completions of the current input.
    completions: Vec<String>,
    /// Whether a fuzzing job was started here and its result is not printed yet.
    awaits_fuzzing: bool,
}

impl ConsoleStore {
    fn add(&mut self, spoken: ConsoleEntry) {
        if spoken == ConsoleEntry::Answer(ConsoleOutput::Clear) {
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
    fn execute_line(&mut self, run_store: &RunStore, line: &str, parsed: Result<Command, LocalizedText>) {
        let is_help = matches!(parsed, Ok(Command::Help(None)));
        self.completions.clear();
        if !line.trim().is_empty() {
            self.add(ConsoleEntry::Typed(line.trim().to_string()));
        }

        for answer in commands::execute_console_line(run_store, self.shell.get_mut(), line, parsed) {
            let answer = match answer {
                ConsoleOutput::Begin(state) => state_shorthand_editor::open(run_store, &state)
                    .map_or_else(ConsoleOutput::Error, ConsoleOutput::Text),
                ConsoleOutput::Hunt(plan, runs) => {
                    fuzz_panel::start(run_store, plan, runs);
                    self.awaits_fuzzing = true;
                    ConsoleOutput::Text(say!("panel-hunt-begun", runs).into())
                }
                answer => answer,
            };
            self.add(ConsoleEntry::Answer(answer));
        }
        if is_help {
            self.add(ConsoleEntry::Answer(ConsoleOutput::Text(see_manual("commands").into())));
        }
    }

    /// Returns `line` after tab completion, or `None` if there are no completions.
    fn tab_complete(&mut self, run_store: &RunStore, line: &str) -> Option<String> {
        let mut offers = source::completions(run_store, line);
        let common = match offers.as_slice() {
            [] => return None,
            [one] => format!("{one} "),
            several => common_prefix(several),
        };

        if offers.len() == 1 || common.len() > line.len() {
            offers.clear();
        }
        self.completions = offers;
        Some(if common.len() > line.len() { common } else { line.to_string() })
    }
}

/// Returns the longest common prefix of `lines`, ignoring case.
fn common_prefix(lines: &[String]) -> String {
    let Some((first, rest)) = lines.split_first() else { return String::new() };
    let shared = |other: &String| {
        let same = first.chars().zip(other.chars()).take_while(|(a, b)| a.eq_ignore_ascii_case(b));
        same.count()
    };
    let length = rest.iter().map(shared).min().unwrap_or_else(|| first.chars().count());
    first.chars().take(length).collect()
}

/// Prints anything new since the last call: a new run, replies to the user's clients, or the result of fuzzing.
pub fn poll(run_store: &RunStore) {
    let store = run_store.panel_store::<ConsoleStore>();
    if store.read().generation != Some(run_store.generation()) {
        return store.update(|state| {
            source::attach(run_store, state.shell.get_mut());
            let is_first = state.generation.replace(run_store.generation()).is_none();
            let text = if is_first { say!("panel-console-welcome") } else { say!("panel-console-new-run") };
            state.add(ConsoleEntry::Answer(ConsoleOutput::Text(text.into())));
        });
    }

    let mut replies = source::poll_replies(run_store, &mut store.read().shell.borrow_mut());
    // Fuzzing may have finished, or have been cancelled or replaced by another job.
    if store.read().awaits_fuzzing
        && fuzz_panel::latest_fuzz_job(run_store).is_none_or(|task| task.result.is_some())
    {
        store.update(|state| state.awaits_fuzzing = false);
        replies.extend(
            fuzz_panel::latest_fuzz_job(run_store)
                .as_ref()
                .and_then(fuzz_panel::describe_outcome)
                .map(ConsoleOutput::Text),
        );
    }

    for line in replies {
        store.update(|state| state.add(ConsoleEntry::Answer(line)));
    }
}

/// The console's state, which follows the run while the component lives.
#[hook]
fn use_console(run_store: &RunStore) -> StoreRef<ConsoleStore> {
    use_effect_with(run_store.clone(), |run_store| {
        poll(run_store);
        let subscription = run_store.updates().subscribe(clone!([run_store], move || poll(&run_store)));
        move || drop(subscription)
    });
    use_store(run_store.panel_store())
}

/// Handles a line from the write field: a command, or else a client's request. Returns whether the line was accepted.
/// A [`CommandAnswer`] shows what a command prints.
pub fn submit(run_store: &RunStore, line: &str, route: RequestRoute) -> bool {
    let store = run_store.panel_store::<ConsoleStore>();
    let command = match FieldLine::read(line) {
        Ok(FieldLine::Command(command)) if commands::allows_command(run_store, &command) => command,
        Ok(FieldLine::Remark(remark)) => {
            run_store.notify(NoticeKind::Note, remark);
            return true;
        }
        _ => {
            store.update(|state| state.answer_from = None);
            return commands::submit_request(run_store, line, route);
        }
    };
    let has_own_answer = FieldLine::has_own_answer(&command);

    // Flush earlier output first, so that it does not appear in this command's answer.
    poll(run_store);
    let from = store.read().next;
    let actions = source::count_actions(run_store);
    store.update(|state| state.execute_line(run_store, line, Ok(command)));
    // The narrator tells what an action did.
    let is_error = |(number, entry): &(u64, Rc<ConsoleEntry>)| {
        *number >= from && matches!(**entry, ConsoleEntry::Answer(ConsoleOutput::Error(_)))
    };
    let is_narrated = source::count_actions(run_store) > actions && !store.read().lines.iter().any(is_error);
    let has_answer = !store.read().lines.is_empty() && (has_own_answer || !is_narrated);
    store.update(|state| state.answer_from = has_answer.then_some(from));
    true
}

/// The answer to the write field's last command. It takes room of its own, so that it covers nothing.
#[component]
pub fn CommandAnswer() -> Html {
    let run_store = use_run_store();
    let store = use_store(run_store.panel_store::<ConsoleStore>());
    let from = store.read().answer_from;
    // The answer ends with its screen.
    use_effect_with((), move |()| move || store.update(|state| state.answer_from = None));
    html! { if let Some(from) = from { <AnswerLines key={from} {from} /> } }
}

#[derive(PartialEq, Properties)]
struct AnswerLinesProps {
    from: u64,
}

#[component]
fn AnswerLines(props: &AnswerLinesProps) -> Html {
    let run_store = use_run_store();
    let store = use_console(&run_store);
    // Where there is no room for both, the field stays in view.
    let root = use_element((), |root: Element| {
        [Some(root), dom::query(".ask")].iter().flatten().for_each(scroll_into_view)
    });
    let close = clone!([store], move |_| {
        store.update(|state| state.answer_from = None);
        dom::focus(dom::query(".ask input"));
    });
    html! {
        <div ref={root} class="command-answer">
            <div class="console-output" role="alert" aria-label={say!("panel-console-output").to_string()} tabindex="0">
                { render_lines(&store.read(), props.from) }
            </div>
            { close_button(say!("page-close"), close.into()) }
        </div>
    }
}

fn render_lines(state: &ConsoleStore, from: u64) -> Html {
    let lines = state.lines.iter().filter(|(number, _)| *number >= from);
    lines.map(|(key, spoken)| html! { <ConsoleEntryRow key={*key} spoken={Rc::clone(spoken)} /> }).collect()
}

/// The console's scrollback and input field.
#[component]
pub fn ConsolePanel() -> Html {
    let run_store = use_run_store();
    let wanted = use_page().console_requests;
    let store = use_console(&run_store);

    // Takes the focus once for each request, including the one that opened the console.
    let focus = clone!([store], move |input: Element| {
        if store.update(|state| std::mem::replace(&mut state.focused, wanted)) < wanted {
            dom::focus(Some(input));
        }
    });
    let input = use_element(wanted, focus);
    let output =
        use_element(store.read().next, |output: Element| output.set_scroll_top(output.scroll_height()));

    let onsubmit = on_submit(clone!([run_store, input], move || {
        let Some(input) = input.cast::<HtmlInputElement>() else { return };
        execute(&run_store, &input.value());
        input.set_value("");
    }));
    let onkeydown = clone!([store], move |event| store.update(|state| press_key(state, &run_store, &event)));

    let state = store.read();
    html! {
        <div class="console">
            <div class="console-output" ref={output} role="log" aria-label={say!("panel-console-output").to_string()} tabindex="0">
                { render_lines(&state, 0) }
            </div>
            <p class="console-offers" role="status">{ format_completions(&state.completions) }</p>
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

fn format_completions(offers: &[String]) -> String {
    let words = offers.iter().take(COMPLETIONS_MAX).map(|offer| offer.rsplit(' ').next().unwrap_or_default());
    let mut text = words.collect::<Vec<_>>().join("   ");
    if offers.len() > COMPLETIONS_MAX {
        text.push_str("   …");
    }
    text
}

fn press_key(state: &mut ConsoleStore, run_store: &RunStore, event: &KeyboardEvent) {
    let Some(input) = event.target_dyn_into::<HtmlInputElement>() else { return };
    let typed = input.value();
    let with = event.ctrl_key() || event.meta_key() || event.alt_key();
    let line = match event.key().as_str() {
        "ArrowUp" => state.shell.get_mut().older(&typed),
        "ArrowDown" => state.shell.get_mut().newer(),
        "Tab" if !typed.is_empty() && !event.shift_key() && !with => state.tab_complete(run_store, &typed),
        "Escape" if !typed.is_empty() => {
            state.completions.clear();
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
struct ConsoleEntryRowProps {
    spoken: Rc<ConsoleEntry>,
}

/// Draws one command or one line of output.
#[component]
fn ConsoleEntryRow(props: &ConsoleEntryRowProps) -> Html {
    match &*props.spoken {
        ConsoleEntry::Typed(line) => html! { <p class="console-typed">{ line }</p> },
        ConsoleEntry::Answer(ConsoleOutput::Text(text)) => {
            html! { <p class="console-text">{ with_manual_links(text) }</p> }
        }
        ConsoleEntry::Answer(ConsoleOutput::Error(text)) => {
            html! { <p class="console-error">{ with_manual_links(text) }</p> }
        }
        ConsoleEntry::Answer(ConsoleOutput::Table { head, rows }) => table(head, rows),
        ConsoleEntry::Answer(ConsoleOutput::Clear | ConsoleOutput::Begin(_) | ConsoleOutput::Hunt(..)) => {
            Html::default()
        }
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

/// Executes a line that was typed into the console.
pub fn execute(run_store: &RunStore, line: &str) {
    run_store.panel_store::<ConsoleStore>().update(|state| state.execute_line(run_store, line, parse(line)));
}
