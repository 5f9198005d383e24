//! Commands for the page itself: dialogs, tabs, themes, and starting, opening and saving runs.

use super::{Do, Does, On, Place, ROW, Scene, Text, shortcut};
use crate::explain::{Headline, headline};
use crate::i18n::say;
use crate::questions::latest;
use crate::sim::{EventId, Setup};
use crate::timeline::Start;
use crate::ui::browser::{files, language};
use crate::ui::runs::begin;
use crate::ui::state::page_state::{Arrangement, Change, Layout, Open};
use crate::ui::state::sidebar_tab::SidebarTab;
use crate::ui::state::tank::Selected;
use wasm_bindgen_futures::spawn_local;

const HEADER: Do = Do { place: Place::Header, ..ROW };
const TOOLBAR: Do = Do { place: Place::Toolbar, ..ROW };
const FILE: Do = Do { place: Place::File, ..ROW };

/// RaftScope's log replication scenario: only the leader has three entries, and three servers are down.
const REPLICATION: &str = "S1:L2 222 / S2:F2 / S3:x2 / S4:x2 / S5:x2";

/// The element id of the hidden file input.
pub const FILES_ID: &str = "open-files";

pub const ROWS: &[Do] = &[
    Do {
        name: "diagram",
        place: Place::Play,
        // Three servers' lines, and a message between them.
        icon: Some(|_| "M2 2h2v16H2zM9 2h2v16H9zM16 2h2v16h-2zM4 4l5 4v2L4 6zM11 10l5 4v2l-5-4z"),
        key: "W",
        label: Text::Is(|| say!("act-diagram")),
        hint: Text::Is(|| say!("act-diagram-hint")),
        told: Some(|| say!("act-diagram-key")),
        pressed: Some(|context| context.page.diagram_open),
        does: Does::This(|context, _| context.page.dispatch(Change::Diagram(!context.page.diagram_open))),
        ..ROW
    },
    Do {
        name: "reset",
        place: Place::Begin,
        key: "0",
        label: Text::Is(|| say!("act-reset")),
        hint: Text::Of(|context, _| {
            say!("act-reset-hint", seed = context.world(|world| world.setup().seed.to_string()))
        }),
        told: Some(|| say!("act-reset-key")),
        does: Does::This(|context, _| begin::reset_same(context.tank)),
        ..ROW
    },
    Do {
        name: "new-seed",
        place: Place::Begin,
        label: Text::Is(|| say!("act-new-seed")),
        hint: Text::Is(|| say!("act-new-seed-hint")),
        does: Does::This(|context, _| begin::reset_seed(context.tank)),
        ..ROW
    },
    shortcut(
        "replication-scenario",
        "L",
        || say!("act-replication-scenario-key"),
        |context, _| {
            let tank = context.page.enter_explore();
            if begin::begin(&tank, &Setup::new(5, 1), Start::State(REPLICATION.into())) {
                tank.pause();
            }
        },
    ),
    shortcut("console", "/", || say!("act-console-key"), |context, _| context.page.dispatch(Change::Console)),
    Do {
        name: "show-examples",
        label: Text::Is(|| say!("page-tab", name = "examples")),
        hint: Text::Is(|| say!("act-show-examples-hint")),
        does: Does::This(|context, _| context.page.dispatch(Change::Tab(SidebarTab::Examples))),
        ..HEADER
    },
    Do {
        name: "show-rules",
        label: Text::Is(|| say!("page-tab", name = "rules")),
        hint: Text::Is(|| say!("act-show-rules-hint")),
        does: Does::This(|context, _| context.page.dispatch(Change::Tab(SidebarTab::Rules))),
        ..TOOLBAR
    },
    Do {
        name: "show-search",
        label: Text::Is(|| say!("page-tab", name = "search")),
        hint: Text::Is(|| say!("act-show-search-hint")),
        does: Does::This(|context, _| context.page.dispatch(Change::Tab(SidebarTab::Search))),
        ..TOOLBAR
    },
    Do {
        name: "palette",
        key: "Ctrl K",
        label: Text::Is(|| say!("act-palette")),
        hint: Text::Is(|| say!("act-palette-hint")),
        does: Does::This(|context, _| context.page.dispatch(Change::Open(Open::Palette))),
        ..TOOLBAR
    },
    Do {
        name: "why",
        key: "Q",
        told: Some(|| say!("act-why-key")),
        unless: |context, _| {
            let has_news = context.tank.with(|run| matches!(headline(run, EventId(0)), Headline::Found(_)));
            (!has_news).then(|| say!("act-nothing-happened"))
        },
        does: Does::This(|context, _| {
            context.tank.select(context.tank.with(latest).map(Selected::Question));
        }),
        ..ROW
    },
    Do {
        name: "setup",
        key: "S",
        label: Text::Is(|| say!("act-setup")),
        hint: Text::Is(|| say!("act-setup-hint")),
        told: Some(|| say!("act-setup-key")),
        does: Does::This(|context, _| context.page.dispatch(Change::Open(Open::Setup))),
        ..TOOLBAR
    },
    Do {
        name: "runs",
        label: Text::Is(|| say!("act-runs")),
        hint: Text::Is(|| say!("act-runs-hint")),
        does: Does::This(|context, _| context.page.dispatch(Change::Open(Open::Runs))),
        ..FILE
    },
    Do {
        name: "open",
        label: Text::Is(|| say!("act-open")),
        hint: Text::Is(|| say!("act-open-hint")),
        does: Does::This(|_, _| files::pick(FILES_ID)),
        ..FILE
    },
    Do {
        name: "save",
        label: Text::Is(|| say!("act-save")),
        hint: Text::Is(|| say!("act-save-hint")),
        does: Does::This(|context, _| begin::save(context.tank)),
        ..FILE
    },
    Do {
        name: "share",
        key: "Y",
        label: Text::Is(|| say!("act-share")),
        hint: Text::Is(|| say!("act-share-hint")),
        does: Does::This(|context, _| context.page.dispatch(Change::Open(Open::Share))),
        ..HEADER
    },
    Do {
        name: "tools",
        label: Text::Is(|| say!("act-tools")),
        hint: Text::Of(|context, _| {
            if context.page.screen.is_lesson() { say!("learn-tools-hint") } else { say!("act-tools-hint") }
        }),
        pressed: Some(|context| context.page.tools),
        does: Does::This(|context, _| context.page.dispatch(Change::Tools(!context.page.tools))),
        ..HEADER
    },
    Do {
        name: "ring",
        label: Text::Is(|| say!("act-ring")),
        hint: Text::Is(|| say!("act-ring-hint")),
        pressed: Some(|context| context.page.arrangement == Some(Arrangement::Ring)),
        does: Does::This(|context, _| arrange(context, Arrangement::Ring)),
        ..TOOLBAR
    },
    Do {
        name: "rows",
        label: Text::Is(|| say!("act-rows")),
        hint: Text::Is(|| say!("act-rows-hint")),
        pressed: Some(|context| context.page.arrangement == Some(Arrangement::Rows)),
        does: Does::This(|context, _| arrange(context, Arrangement::Rows)),
        ..TOOLBAR
    },
    Do {
        name: "export",
        key: "O",
        label: Text::Is(|| say!("act-export")),
        hint: Text::Is(|| say!("act-export-hint")),
        told: Some(|| say!("act-export-key")),
        does: Does::This(|context, _| context.page.dispatch(Change::Open(Open::Export))),
        ..FILE
    },
    Do {
        name: "theme",
        label: Text::Of(|context, _| say!("act-theme", theme = context.page.theme.name())),
        hint: Text::Of(|context, _| say!("act-theme-hint", next = context.page.theme.next().name())),
        spoken: Some(|context| say!("act-theme-spoken", theme = context.page.theme.name())),
        does: Does::This(|context, _| context.page.dispatch(Change::Theme(context.page.theme.next()))),
        ..TOOLBAR
    },
    Do {
        name: "language",
        // Label the button in the target language, since its user may not read the current one.
        label: Text::Of(|context, _| say!("act-language", name = context.page.language.next().name)),
        hint: Text::Of(|context, _| say!("act-language-hint", next = context.page.language.next().code)),
        does: Does::This(switch_language),
        ..HEADER
    },
    Do {
        name: "keys",
        key: "?",
        label: Text::Is(|| say!("act-keys")),
        hint: Text::Is(|| say!("act-keys-hint")),
        told: Some(|| say!("act-keys-key")),
        spoken: Some(|_| say!("act-keys-spoken")),
        does: Does::This(|context, _| context.page.dispatch(Change::Open(Open::Keys))),
        ..TOOLBAR
    },
    Do {
        name: "present",
        key: "I",
        label: Text::Of(|context, _| say!("act-present", on = context.page.layout == Layout::Present)),
        hint: Text::Of(|context, _| say!("act-present-hint", on = context.page.layout == Layout::Present)),
        told: Some(|| say!("act-present-key")),
        shows: |context, _| context.page.layout != Layout::Embed,
        does: Does::This(|context, _| {
            context.page.dispatch(Change::Present(context.page.layout == Layout::Workbench));
        }),
        ..FILE
    },
    Do {
        name: "glossary",
        key: "J",
        label: Text::Is(|| say!("term-glossary")),
        hint: Text::Is(|| say!("term-glossary-hint")),
        does: Does::This(|context, _| context.page.dispatch(Change::Open(Open::Glossary))),
        ..ROW
    },
    shortcut(
        "close",
        "Esc",
        || say!("act-close-key"),
        |context, _| {
            if context.page.layout == Layout::Present {
                context.page.dispatch(Change::Present(false));
            } else if context.page.partition.is_some() {
                context.page.dispatch(Change::Partition(false));
            } else {
                context.tank.select(None);
            }
        },
    ),
];

/// Chooses an arrangement. Choosing it again leaves the choice to the page.
fn arrange(context: &Scene, arrangement: Arrangement) {
    context
        .page
        .dispatch(Change::Arrange(Some(arrangement).filter(|it| context.page.arrangement != Some(*it))));
}

/// Switches to the next language once its catalogue has loaded, or shows an error.
fn switch_language(context: &Scene, _: On) {
    let page = context.page.clone();
    spawn_local(async move {
        match language::speak(page.language.next()).await {
            Ok(()) => page.dispatch(Change::Language),
            Err(why) => page.warn(why),
        }
    });
}
