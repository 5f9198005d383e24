//! Tests that navigate two simulated tabs randomly through the screens. The history, the storage and the
//! saved runs are in memory.

use super::router::follow_address;
use crate::grading::servers::LANGUAGES;
use crate::learn::lesson::parse_presented;
use crate::learn::saved::Saved;
use crate::sim::{Action, Setup};
use crate::timeline::{Document, Stamp, Start};
use crate::ui::acts::{self, Scene};
use crate::ui::runs::kept::eviction::{StoredRun, select_for_full_disk, select_surplus};
use crate::ui::screens::learn::open::Found;
use crate::ui::screens::learn::store::{self, LearnStore};
use crate::ui::screens::learn::{replay, steps, students, tracking};
use crate::ui::state::code::CodeStore;
use crate::ui::state::page::{AddressBar, Page, Platform};
use crate::ui::state::page_state::{Change, Layout};
use crate::ui::state::setup::screen::Screen;
use crate::ui::state::store::storage::{KeyStorage, MemoryStorage};
use crate::ui::state::tank::{Keeper, NoKeeper, RunAuthor, Tank};
use rand::rngs::Xoshiro256PlusPlus;
use rand::{RngExt, SeedableRng};
use std::cell::{Cell, RefCell};
use std::rc::Rc;

const LESSON: &str = include_str!("../../../static/lessons/en/votes.md");

#[derive(Default)]
pub struct MemoryHistory(RefCell<Vec<String>>);

impl AddressBar for MemoryHistory {
    fn address(&self) -> String {
        self.0.borrow().last().cloned().unwrap_or_default()
    }

    fn set_address(&self, address: &str, is_new_entry: bool) {
        self.0.borrow_mut().pop_if(|_| !is_new_entry);
        self.0.borrow_mut().push(address.into());
    }
}

/// Saves a tab's runs in memory, with the page's eviction policy. A run's name lists its actions.
#[derive(Default)]
struct MemoryKeeper {
    runs: RefCell<Vec<StoredRun>>,
    begun: Cell<u64>,
    storage: Rc<MemoryStorage>,
}

impl Keeper for MemoryKeeper {
    fn begin(&self, document: &Document) {
        self.begun.update(|count| count + 1);
        let author = RunAuthor::infer(document);
        let old = self.runs.take();
        let deleted = if self.storage.is_full.get() {
            select_for_full_disk(&old, &[], u64::MAX)
        } else {
            select_surplus(&old, &[], author)
        };
        let new = StoredRun { id: self.begun.get().to_string(), author, ..StoredRun::default() };
        self.runs.replace(old.iter().filter(|run| !deleted.contains(run)).cloned().chain([new]).collect());
    }

    fn note(&self, _: Stamp, action: &Action) {
        self.runs.borrow_mut().last_mut().unwrap().record.name += &format!("{action:?}");
    }

    fn id(&self) -> String {
        self.begun.get().to_string()
    }

    fn set_author(&self, author: RunAuthor) {
        self.runs.borrow_mut().last_mut().unwrap().author = author;
    }
}

/// Something that a student has made.
#[derive(Clone, Debug)]
enum MadeWork {
    /// The lesson, the step, and the choice if it is known to be the first.
    Answer(String, usize, Option<usize>),
    CodeLine(String),
}

impl MadeWork {
    fn is_in(&self, page: &Page, student: usize) -> bool {
        match self {
            MadeWork::Answer(lesson, step, chosen) => {
                let progress =
                    page.store_of::<LearnStore>(student).read().progress(lesson).unwrap_or_default();
                progress
                    .answers
                    .iter()
                    .any(|(at, answer)| at == step && chosen.is_none_or(|it| it == answer.chosen))
            }
            MadeWork::CodeLine(line) => {
                let store = page.store_of::<CodeStore>(student);
                let earlier = store.read().earlier(LANGUAGES[0]);
                store.read().written(LANGUAGES[0]).iter().chain(&earlier).any(|code| code.contains(line))
            }
        }
    }
}

pub fn open_page(storage: &Rc<MemoryStorage>, address_bar: Rc<MemoryHistory>, tank: &Tank) -> Page {
    let tab_storage = KeyStorage::new(Rc::new(MemoryStorage::default()));
    let platform = Platform {
        storage: KeyStorage::new(storage.clone()),
        tab_storage,
        address_bar,
        is_course_site: false,
    };
    Page::new(platform, tank.clone(), Layout::Workbench)
}

fn create_tank(keeper: &'static dyn Keeper) -> Tank {
    Tank::create(&Setup::new(3, 7), Start::Empty, keeper, true).unwrap()
}

struct WalkingTab {
    page: Page,
    explore: Tank,
    history: Rc<MemoryHistory>,
    keeper: &'static MemoryKeeper,
    /// The page as it was when it asked for a lesson that has yet to arrive.
    download: Option<Page>,
    writes: Vec<String>,
    /// Each piece of work, with its student and whether the page reported it as saved.
    work: Vec<(usize, MadeWork, bool)>,
}

impl WalkingTab {
    fn open(storage: &Rc<MemoryStorage>) -> WalkingTab {
        let keeper =
            Box::leak(Box::new(MemoryKeeper { storage: Rc::clone(storage), ..MemoryKeeper::default() }));
        let history = Rc::default();
        let explore = create_tank(keeper);
        let page = open_page(storage, Rc::clone(&history), &explore);
        WalkingTab { page, explore, history, keeper, download: None, writes: Vec::new(), work: Vec::new() }
    }

    fn remember(&mut self, work: MadeWork) {
        let is_saved = match work {
            MadeWork::Answer(..) => store::get(&self.page).read().warning().is_none(),
            MadeWork::CodeLine(_) => self.page.store::<CodeStore>().read().is_saved(),
        };
        assert!(is_saved || self.keeper.storage.is_full.get());
        self.work.push((self.page.latest().student, work, is_saved));
    }

    /// Simulates a user's input on the open screen. `mark` is a unique text by which to find the work later.
    fn use_screen(&mut self, choice: usize, mark: String) {
        let page = &self.page.latest();
        match (&page.screen, choice) {
            (Screen::Explore, 0) => {
                (0..7).for_each(|seed| page.tank().reset_to(&Setup::new(3, seed), Start::Empty).unwrap())
            }
            (Screen::Explore, 1) => [Change::Partition(true), Change::Diagram(true)]
                .into_iter()
                .for_each(|mode| page.dispatch(mode)),
            (Screen::Explore, _) => {
                assert!(
                    acts::ask(&page.tank(), &format!("{mark} = 1"), None, None),
                    "a lesson restricts Explore"
                );
                self.writes.push(mark);
            }
            (Screen::Lesson(_), _) => self.use_lesson(choice),
            (Screen::Write(_), _) => {
                let before = page.store::<CodeStore>().read().written(LANGUAGES[0]).unwrap_or_default();
                page.store::<CodeStore>()
                    .update(|code| code.edit(LANGUAGES[0], &before, &(before.clone() + &mark)));
                self.remember(MadeWork::CodeLine(mark));
            }
            (_, 0) if students::switch(page, students::count(page)) => {
                assert_eq!(students::export(page).record.lessons, [])
            }
            (_, 1) => _ = students::switch(page, 0),
            _ => {
                let mut file =
                    Saved::parse(r#"{"lessons":[{"lesson":"a","answers":[[2,{"chosen":1,"right":1}]]}]}"#)
                        .unwrap();
                file.set_server(LANGUAGES[0].name, &mark);
                students::merge_file(page, file);
                self.remember(MadeWork::Answer("a".into(), 2, None));
                self.remember(MadeWork::CodeLine(mark));
            }
        }
    }

    fn use_lesson(&mut self, choice: usize) {
        let page = &self.page.latest();
        let open = store::lesson(page).unwrap();
        if open.asks().is_none() {
            _ = acts::perform_named(&Scene { tank: &page.tank(), page }, "fire S1");
            tracking::follow(page);
            return if choice == 0 { steps::back(page) } else { steps::next(page) };
        }
        let answer = |chosen| MadeWork::Answer(open.name().into(), open.progress.step, chosen);
        store::get(page).update(|store| store.saved.refresh());
        if answer(None).is_in(page, page.student) {
            return replay::answer(page, Some(choice % 2));
        }
        replay::answer(page, Some(choice % 2));
        // While the storage is full, an unsaved answer may be replaced by another tab's.
        self.remember(answer((!self.keeper.storage.is_full.get()).then_some(choice % 2)));
    }

    fn take_step(&mut self, random: &mut Xoshiro256PlusPlus, mark: String) {
        let before = self.page.latest();
        let runs = (self.keeper.begun.get(), self.explore.recording());
        let choice = random.random_range(0..5);
        let kind = random.random_range(0..20);
        match (self.download.take_if(|_| kind > 5), kind) {
            (Some(asked), _) => {
                let (lesson, presentation) = parse_presented(LESSON).unwrap();
                steps::open_loaded(&asked, (choice > 0).then(|| Found { presentation, ..lesson.into() }));
                let opens = choice > 0 && before.loading.is_some();
                assert!(if opens {
                    before.latest().screen.is_lesson()
                } else {
                    before.latest().screen == before.screen
                });
            }
            (_, 0..3) => before.show(
                [Screen::Explore, Screen::Course, Screen::Write(None), Screen::Teach, Screen::Import][choice]
                    .clone(),
            ),
            (_, 3) => {
                self.history.0.borrow_mut().pop();
                follow_address(&before);
            }
            (_, 4) => before.refresh(),
            (_, 5) => self.keeper.storage.is_full.set(choice < 2),
            (_, 6) => {
                self.page = open_page(&self.keeper.storage, Rc::clone(&self.history), &self.explore);
                self.work.retain(|(.., is_saved)| *is_saved);
            }
            (_, 7) => return before.continue_in_explore(RunAuthor::Person),
            (_, 8..10) => before.open_lesson(["a", "b"][kind % 2], choice),
            _ if before.screen == Screen::Explore => return self.use_screen(choice, mark),
            _ => self.use_screen(choice, mark),
        }
        let page = self.page.latest();
        assert_eq!(
            (self.keeper.begun.get(), self.explore.recording()),
            runs,
            "another screen changed Explore's run"
        );
        if page.loading.is_some() {
            self.download = Some(page);
        } else if page.screen != before.screen {
            assert_eq!(page.addressed_screen(), page.screen);
            assert!(
                page.partition.is_none()
                    && !page.diagram_open
                    && (!page.tools || page.screen.shows_explore())
            );
        }
    }

    fn check(&self, visitor: &Page) {
        for (student, work, is_saved) in &self.work {
            assert!(work.is_in(&self.page, *student), "the tab lost {work:?}");
            assert!(!is_saved || work.is_in(visitor, *student), "the storage lost {work:?}");
        }
        for mark in &self.writes {
            assert!(
                self.keeper.runs.borrow().iter().any(|run| run.record.name.contains(mark)),
                "no run has {mark}"
            );
        }
    }
}

#[test]
fn walks_lose_no_work_and_leak_no_mode() {
    let unused = create_tank(&NoKeeper);
    let seeds = if std::env::var_os("WAVETANK_LONG").is_some() { 1000 } else { 250 };
    for seed in 0..seeds {
        println!("seed {seed}");
        let mut random = Xoshiro256PlusPlus::seed_from_u64(seed);
        let storage = Rc::default();
        let mut tabs = [WalkingTab::open(&storage), WalkingTab::open(&storage)];
        for step in 0..60 {
            tabs[random.random_range(0..2)].take_step(&mut random, format!("mark{step}x"));
            let visitor = open_page(&storage, Rc::default(), &unused);
            tabs.iter().for_each(|tab| tab.check(&visitor));
        }
    }
}

#[test]
fn opening_the_tools_from_lessons_pushes_out_no_run() {
    let mut tab = WalkingTab::open(&Rc::default());
    tab.use_screen(2, "mine".into());
    for _ in 0..60 {
        tab.page.show(Screen::parse("?lesson=a", false));
        assert!(acts::ask(&tab.page.tank(), "x = 1", None, None));
        tab.page.dispatch(Change::Tools(true));
    }
    assert!(tab.keeper.begun.get() > 60);
    tab.check(&tab.page);
}

#[test]
fn a_named_file_is_merged_unasked_only_if_it_has_all_unnamed_work() {
    let page = WalkingTab::open(&Rc::default()).page;
    let file = |student, lesson| {
        let lessons = format!(r#"[{{"lesson":"{lesson}","answers":[[2,{{"chosen":1,"right":1}}]]}}]"#);
        Saved::parse(&format!(r#"{{"student":"{student}","lessons":{lessons}}}"#)).unwrap()
    };
    students::merge_file(&page, file("", "a"));
    assert_eq!(["a", "b"].map(|lesson| students::is_anothers(&page, &file("007", lesson))), [false, true]);
}

#[test]
fn a_warning_that_is_shown_while_a_lesson_loads_comes_along_and_an_earlier_one_does_not() {
    let page = WalkingTab::open(&Rc::default()).page;
    let mark_shown = || page.tank().mark_notice_shown(page.tank().notice().unwrap().id);
    page.warn("earlier");
    mark_shown();
    page.warn("not stored");
    page.open_lesson("a", 1);
    mark_shown();
    steps::open_loaded(&page.latest(), Some(parse_presented(LESSON).unwrap().0.into()));
    let notice = page.tank().notice().unwrap();
    page.tank().dismiss(notice.id);
    assert!(page.latest().screen.is_lesson());
    assert_eq!((notice.text.to_string().as_str(), page.tank().notice()), ("not stored", None));
}

#[test]
fn presenting_shows_a_run_and_no_key_leaves_a_presented_lesson() {
    let page = WalkingTab::open(&Rc::default()).page;
    page.show(Screen::Course);
    page.dispatch(Change::Present(true));
    assert_eq!(page.latest().screen, Screen::Explore);
    page.show(Screen::parse("?lesson=a", false));
    assert_eq!(["X", "W", "0"].map(|key| page.latest().takes_shortcut(key)), [true, false, false]);
}
