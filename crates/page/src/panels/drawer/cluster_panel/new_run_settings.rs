//! The settings that a run cannot change once it has begun, and the button that starts a run with them.

use crate::browser::hooks::clone;
use crate::commands;
use crate::runs::new_run;
use crate::state::page_handle::PageHandle;
use crate::state::run_store::RunStore;
use crate::state::setup::url_query;
use crate::widgets::button::button;
use crate::widgets::fields::{select_field, value_of};
use crate::widgets::html_builders::element;
use crate::widgets::localized_html::IntoHtml;
use crate::widgets::setting_rows::setting_row;
use wavetank_base::i18n::{LocalizedText, all, say};
use wavetank_raft::MAX_SERVERS;
use wavetank_sim::sites::SiteLayout;
use wavetank_sim::{Action, Seed, Setup, SimOptions};
use wavetank_timeline::StartState;
use yew::prelude::*;

/// What the user has chosen for the next run. `None` and `false` mean the same as in the open one.
#[derive(Clone, Copy, Default)]
struct PendingSettings {
    /// The run in which they were chosen. Another run begins without any.
    generation: u64,
    servers: Option<u8>,
    seed: Option<Seed>,
    is_figure_2_only: bool,
}

fn read_pending(run_store: &RunStore) -> PendingSettings {
    let generation = run_store.generation();
    let pending = *run_store.panel_store::<PendingSettings>().read();
    if pending.generation == generation {
        pending
    } else {
        PendingSettings { generation, ..PendingSettings::default() }
    }
}

fn store_pending(run_store: &RunStore, pending: PendingSettings) {
    run_store.panel_store().update(|stored| *stored = pending);
}

/// The setup that the tab shows, and how it differs from the open run.
#[derive(PartialEq)]
pub struct ShownSetup {
    pub setup: Setup,
    /// The labels of the settings that are waiting for a new run.
    pub waiting: Vec<LocalizedText>,
    /// Whether the options have changed since the run began.
    has_changed: bool,
}

impl ShownSetup {
    pub fn read(run_store: &RunStore) -> ShownSetup {
        let pending = read_pending(run_store);
        let (first, mut options, servers) =
            (run_store.setup(), run_store.options(), run_store.server_count());
        let has_changed = options != first.options;
        options.paper |= pending.is_figure_2_only;

        let setup = Setup {
            servers: pending.servers.unwrap_or(servers),
            seed: pending.seed.unwrap_or(first.seed),
            options,
            rules_off: run_store.rules(),
        };
        let waiting = [
            (setup.servers != servers).then(|| say!("panel-setup-servers")),
            (setup.seed != first.seed).then(|| say!("panel-setup-seed")),
            pending.is_figure_2_only.then(|| say!("option-label", name = "paper")),
            (setup.options.bootstrap != first.options.bootstrap)
                .then(|| say!("option-label", name = "bootstrap")),
        ];
        ShownSetup { setup, waiting: waiting.into_iter().flatten().collect(), has_changed }
    }
}

/// Changes the run's options. A restriction to Figure 2 is kept for the next run, since this one may have gone beyond it.
pub fn set_options(run_store: &RunStore, mut options: SimOptions) {
    let now = run_store.options();
    let is_figure_2_only = options.paper && !now.paper;
    store_pending(run_store, PendingSettings { is_figure_2_only, ..read_pending(run_store) });

    options.paper &= now.paper;
    if options != now {
        commands::dispatch_action(run_store, Action::SetOptions { options: options.into() });
    }
}

pub fn draw_servers_row(page: &PageHandle, shown: &ShownSetup) -> Html {
    let run_store = page.run_store();
    let choose = move |count| {
        store_pending(&run_store, PendingSettings { servers: Some(count), ..read_pending(&run_store) });
    };
    let (label, counts) = (say!("panel-setup-servers"), (1..=MAX_SERVERS).map(|count| (count, count, count)));
    let control = select_field("servers", label.clone(), counts, shown.setup.servers, choose);
    let about = element("p", &say!("panel-setup-servers-about").to_string());
    setting_row(page, "servers", label.into(), control, about)
}

pub fn draw_seed_row(page: &PageHandle, shown: &ShownSetup, on_error: Callback<String>) -> Html {
    let run_store = page.run_store();
    let onchange = move |event: Event| {
        let wanted = url_query::parse(&format!("seed={}", url_query::encode(value_of(&event).trim())));
        match wanted.errors.first() {
            None => store_pending(
                &run_store,
                PendingSettings { seed: Some(wanted.setup.seed), ..read_pending(&run_store) },
            ),
            Some(error) => on_error.emit(
                say!("panel-unchanged", field = say!("panel-setup-seed"), why = error.why.clone()).into(),
            ),
        }
    };
    let label = say!("panel-setup-seed").to_string();
    let control = html! {
        <input class="field" type="text" name="seed" aria-label={label.clone()} value={shown.setup.seed.to_string()} {onchange} autocomplete="off" />
    };
    setting_row(page, "seed", label, control, element("p", &say!("panel-setup-seed-about").to_string()))
}

/// Says which changes need a new run, or that they apply already, and offers a run that has them from its start.
pub fn draw_new_run_offer(run_store: &RunStore, shown: &ShownSetup) -> Html {
    let (note, class) = match (&shown.waiting[..], shown.has_changed) {
        ([], false) => return Html::default(),
        ([], true) => (say!("panel-setup-applied"), ""),
        (waiting, _) => (say!("panel-setup-waiting", settings = all(waiting.iter().cloned())), "primary"),
    };
    let start = clone!([run_store, setup = shown.setup.clone()], move || {
        // A typed state is for the number of servers that it names.
        let fits = setup.servers == run_store.setup().servers;
        let state = run_store.recording().start.shorthand().filter(|_| fits).map(String::from);
        let start = state.map_or(StartState::Empty, StartState::State);
        new_run::start_run_in_sites(&run_store, &setup, start, fit_sites(&run_store, setup.servers).as_ref());
    });
    html! { <><p>{ note.into_html() }</p>{ button("start-run", say!("panel-setup-start"), class, start) }</> }
}

/// Returns the open run's sites for a new run. Another number of servers is spread evenly over them.
fn fit_sites(run_store: &RunStore, servers: u8) -> Option<SiteLayout> {
    let sites = run_store.sites()?;
    if servers == run_store.server_count() {
        return Some(sites);
    }
    let count = sites.groups().len().min(servers.into());
    SiteLayout::parse(&count.to_string(), Some(&sites.rtt_text()), servers).ok()
}
