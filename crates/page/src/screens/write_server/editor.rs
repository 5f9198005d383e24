//! Mounts the code editor (`static/write/editor.js`), and keeps its text in sync with the stored code.

use super::code_run_controller::ServerEditorController;
use super::store::LearnerCodeTestOutcome;
use crate::jobs::editor_bindings::{CodeEditor, EditorOptions, UndoHistory, create_editor, create_history};
use crate::state::page_handle::PerScreenStore;
use crate::state::store::namespaced_storage::NamespacedStorage;
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::prelude::*;
use wavetank_base::i18n::say;
use wavetank_guest::{LANGUAGES, ProgrammingLanguage, ShownStep, StepLines};
use yew::prelude::*;

/// A student's undo history in each language. It outlives the editor, so Undo survives a change of screen.
struct UndoStore([(ProgrammingLanguage, UndoHistory); LANGUAGES.len()]);

impl PerScreenStore for UndoStore {
    const IS_PER_STUDENT: bool = true;

    fn load(_: NamespacedStorage) -> UndoStore {
        UndoStore(LANGUAGES.map(|language| (language, create_history())))
    }
}

impl UndoStore {
    fn history(&self, language: ProgrammingLanguage) -> Option<&UndoHistory> {
        self.0.iter().find(|(other, _)| *other == language).map(|(_, history)| history)
    }
}

/// The number of the line on which a method is defined.
fn find_method_line(code: &str, method: &str) -> Option<u32> {
    let defines = |line: &str| {
        let rest = line.trim_start().trim_start_matches("def ").strip_prefix(method);
        rest.is_some_and(|rest| rest.starts_with('('))
    };
    (1..).zip(code.lines()).find(|(_, line)| defines(line)).map(|(number, _)| number)
}

/// Creates the editor inside `parent`. Every edit updates `shown` and the stored code.
fn create(
    screen: &ServerEditorController,
    parent: &NodeRef,
    shown: Rc<RefCell<String>>,
) -> Option<CodeEditor> {
    let language = screen.language();
    shown.replace(screen.shown_code());
    let is_linked = screen.store.read().linked.is_some();
    let options = serde_json::json!({
        "language": language.name,
        "value": *shown.borrow(),
        "label": say!("write-editor", file = language.file).to_string(),
        "describedBy": "editor-keys",
        "readOnly": is_linked,
    });
    let options: EditorOptions = js_sys::JSON::parse(&options.to_string()).ok()?.unchecked_into();
    if !is_linked {
        options.set_history(screen.page.store::<UndoStore>().read().history(language)?);
    }

    let code = Rc::clone(&screen.code);
    let edit =
        move |text: String| code.update(|code| code.edit(language, &shown.replace(text.clone()), &text));
    options.set_on_change(Closure::<dyn Fn(String)>::new(edit).into_js_value());
    let screen = screen.clone();
    options.set_on_test(Closure::<dyn Fn()>::new(move || screen.test()).into_js_value());
    create_editor(&parent.get()?, &options).ok()
}

/// Mounts a code editor in the element to which the returned reference is attached, with the lines of `step`
/// marked. The callback scrolls to a line.
#[hook]
pub fn use_editor(screen: &ServerEditorController, step: Option<Rc<ShownStep>>) -> (NodeRef, Callback<u32>) {
    let parent = use_node_ref();
    let editor = use_mut_ref(|| None);
    let shown = use_mut_ref(String::new);
    let store = screen.store.read();

    // Another language, or code from a link, needs another editor.
    let kind = (store.language(), store.linked.is_some());
    let captured = (screen.clone(), parent.clone(), editor.clone(), shown.clone());
    use_effect_with(kind, move |_| {
        let (screen, parent, editor, shown) = captured;
        editor.replace(create(&screen, &parent, shown));
        move || editor.take().iter().for_each(CodeEditor::remove)
    });

    let first_line = find_method_line(&screen.shown_code(), store.first_method_to_edit());
    let with_editor = move |call: &dyn Fn(&CodeEditor)| editor.borrow().iter().for_each(call);
    let is_current = store.progress.is_none() && !store.is_outdated(&screen.shown_code());
    let is_live = store.run.as_ref().is_some_and(|run| run.report().is_none());
    let [set_value, show_line, mark] = [(); 3].map(|()| with_editor.clone());
    let screen = screen.clone();
    use_effect(move || {
        let code = screen.shown_code();
        // An earlier effect may have opened a link, whose code must not enter this editor's undo history.
        let is_same_kind = (screen.language(), screen.store.read().linked.is_some()) == kind;
        if is_same_kind && shown.replace(code.clone()) != code {
            set_value(&|editor| editor.set_value(&code));
        }
    });

    use_effect_with((kind, store.stage), move |_| {
        show_line(&|editor| editor.show_line(first_line.unwrap_or(0)))
    });

    let line = match &store.outcome {
        // The line of an exception belongs to the deciding step.
        LearnerCodeTestOutcome::Failed(report) => report.line.filter(|_| {
            step.as_deref().is_none_or(|step| Some(step) == report.deciding.map(|at| &report.steps[at]))
        }),
        LearnerCodeTestOutcome::Stopped(_, line) => *line,
        _ => None,
    };
    let line = line.filter(|_| is_current).map(|line| line as u32);
    use_effect_with((kind, step, line, is_live), move |(_, step, line, _)| {
        let (marks, fact) = match step.as_deref().map(|step| &step.lines) {
            Some(StepLines::Ran(marks, fact)) => (&marks[..], fact.as_ref()),
            _ => (&[][..], None),
        };
        let marks = serde_json::to_string(marks).unwrap_or_default();
        // The editor keeps the last of these in view.
        let named = fact.map(|fact| [&fact.callers[..], &fact.lines].concat()).unwrap_or_default();
        mark(&|editor| {
            editor.mark_step(&marks, &named, is_live);
            editor.mark_line(*line);
        })
    });
    (parent, Callback::from(move |line| with_editor(&|editor| editor.show_line(line))))
}
