//! Opens *Write your own* for the tests of its results and its live runs, with the sandbox of `jobs/simulated_sandbox.rs`.

use super::rendered::Rendered;
use super::tab::Tab;
use crate::jobs::simulated_sandbox::{LOOPS, turn_loops};
use crate::screens::write_server::{LiveScene, ServerEditorController, ServerEditorLayout};
use crate::state::page_handle::PageHandle;
use crate::state::run_store::RunStore;
use crate::state::setup::screen_route::ScreenRoute;
use wavetank_guest::{CourseStage, ProgrammingLanguage};
use yew::prelude::*;

pub const PYTHON: &str = include_str!("../../../../../../tests/guest/solution.py");
pub const JAVASCRIPT: &str = include_str!("../../../../../../tests/guest/solution.mjs");

/// Replaces a piece that has to be there.
#[track_caller]
pub fn patch(source: &str, old: &str, new: &str) -> String {
    let source = source.replace("\r\n", "\n");
    assert!(source.contains(old), "{old}");
    source.replacen(old, new, 1)
}

#[derive(PartialEq, Properties)]
struct LoadedScreenProps {
    page: PageHandle,
}

/// The screen once its scripts have loaded, which an effect does.
#[component]
fn LoadedScreen(LoadedScreenProps { page }: &LoadedScreenProps) -> Html {
    html! {
        <ContextProvider<RunStore> context={page.run_store()}>
        <ContextProvider<PageHandle> context={page.clone()}>
            <ServerEditorLayout isolation_problem={None::<String>} />
        </ContextProvider<PageHandle>>
        </ContextProvider<RunStore>>
    }
}

pub struct WriteTab {
    pub tab: Tab,
    pub screen: ServerEditorController,
}

impl WriteTab {
    pub fn open(language: &str, stage: CourseStage, code: &str) -> WriteTab {
        let tab = Tab::open("?write");
        let write = WriteTab { screen: ServerEditorController::new(tab.page()), tab };
        write.screen.store.update(|store| {
            store.open_language(ProgrammingLanguage::named(language).unwrap());
            store.open_stage(stage);
        });
        write.enter(code);
        write
    }

    pub fn go_to(&self, address: &str) {
        let route = ScreenRoute::parse(address, false);
        let ScreenRoute::Write(content) = &route else { panic!("{address} is another screen") };
        self.screen.store.update(|store| store.follow_address(content, &self.screen.code.read()));
        self.tab.page().show(route);
    }

    pub fn enter(&self, code: &str) {
        let language = self.screen.language();
        self.screen.code.update(|store| store.replace(language, code));
    }

    pub fn render(&self) -> Rendered {
        Rendered::of::<LoadedScreen>(LoadedScreenProps { page: self.tab.page() })
    }

    /// Lets the sandbox answer all that it was asked: a job, more steps, and their lines.
    pub fn answer(&self) {
        self.tab.finish_loading();
        (0..4).for_each(|_| turn_loops());
    }

    pub fn test(&self) -> Rendered {
        self.screen.test();
        self.answer();
        self.render()
    }

    pub fn watch(&self, stage: CourseStage) {
        self.screen.watch(LiveScene::Stage(stage, 1));
        self.answer();
    }

    /// Presses a button of the run.
    #[track_caller]
    pub fn press(&self, command: &str) {
        self.render().text(&format!("[data-do={command}]"));
        self.tab.perform(command);
        self.answer();
    }

    #[track_caller]
    pub fn play_until(&self, is_done: impl Fn(&RunStore) -> bool) {
        self.tab.run().play();
        self.tab.play_until(|| {
            turn_loops();
            is_done(&self.tab.run())
        });
    }
}

impl Drop for WriteTab {
    /// Ends the processes of the live runs.
    fn drop(&mut self) {
        LOOPS.take();
    }
}
