//! The rows that edit the simulator's options, and where in the drawer each of them is.

use crate::state::drawer::{DrawerPlace, DrawerTab};
use crate::state::page_handle::PageHandle;
use crate::widgets::fields::value_of;
use crate::widgets::glossary_tooltip::with_tooltips;
use crate::widgets::localized_html::IntoHtml;
use crate::widgets::setting_rows::{setting_row, switch};
use crate::widgets::slider::Slider;
use wavetank_base::i18n::{LocalizedText, LocalizedTextArgument, all, say};
use wavetank_raft::TimerRange;
use wavetank_sim::SimOptions;
use wavetank_sim::options::{GROUPS, OptionFieldAccessor, OptionSpec, short};
use yew::prelude::*;

/// The stops of a timeout's slider, in microseconds.
const TIMEOUTS: [u64; 12] =
    [10_000, 20_000, 30_000, 50_000, 75_000, 100_000, 150_000, 200_000, 300_000, 500_000, 750_000, 1_000_000];

/// Lists every option with its place in the drawer.
pub fn option_places() -> impl Iterator<Item = (&'static OptionSpec, DrawerPlace)> {
    GROUPS.into_iter().flat_map(|(group, options)| {
        options.iter().map(move |option| {
            let place = match (group, option.name) {
                (_, "election" | "heartbeat" | "preVote") => DrawerTab::Cluster.into(),
                (_, "loss" | "latency") => DrawerTab::Faults.into(),
                (_, "fsync") => DrawerTab::Cluster.group("snapshots"),
                ("world", _) => DrawerTab::Faults.group("network"),
                _ => DrawerTab::Cluster.group(group),
            };
            (option, DrawerPlace { row: Some(option.name), ..place })
        })
    })
}

fn options_at(place: DrawerPlace) -> impl Iterator<Item = &'static OptionSpec> {
    let is_here = move |at: DrawerPlace| DrawerPlace { row: None, ..at } == place;
    option_places().filter(move |(_, at)| is_here(*at)).map(|(option, _)| option)
}

/// Lists how the options at a place differ from the defaults.
pub fn list_differences(options: &SimOptions, place: DrawerPlace) -> Vec<String> {
    let defaults = SimOptions::default();
    let describe = |option: &OptionSpec| {
        let value = option.get(options);
        let value = match option.choices().iter().find(|name| short(name) == value) {
            Some(name) => choice_label(name).into(),
            None if is_flag(option) => say!("panel-option-switched", on = value == "yes").into(),
            None => value,
        };
        say!("panel-option-differs", option = option.label(), value).into()
    };
    options_at(place).filter(|option| option.get(options) != option.get(&defaults)).map(describe).collect()
}

/// Returns a folded group's summary.
pub fn summarise(differences: Vec<String>) -> String {
    if differences.is_empty() { say!("panel-options-default").into() } else { all(differences).to_string() }
}

/// Returns the label of one value of a multiple-choice option.
pub fn choice_label(name: &str) -> LocalizedText {
    say!("option-choice", name)
}

fn is_flag(option: &OptionSpec) -> bool {
    matches!(option.field, OptionFieldAccessor::Flag(_))
}

/// Draws and edits one set of options.
pub struct OptionRows<'a> {
    pub page: &'a PageHandle,
    pub options: &'a SimOptions,
    /// Receives the edited options, or a sentence that says why the input was not taken.
    pub on_edit: Callback<Result<SimOptions, String>>,
}

impl OptionRows<'_> {
    /// Draws the rows of the options at a place.
    pub fn draw(&self, place: DrawerPlace) -> Html {
        options_at(place).map(|option| self.draw_row(option)).collect()
    }

    /// Draws the slider of a timeout. The field beside it takes the values between its stops.
    fn draw_slider(&self, option: &'static OptionSpec) -> Html {
        let (name, value, set): (_, _, fn(&mut SimOptions, u64)) = match option.name {
            "election" => ("election-timeout", self.options.raft.election.min_us, |options, us| {
                options.raft.election = TimerRange { min_us: us, max_us: 2 * us };
            }),
            "heartbeat" => ("heartbeat-interval", self.options.raft.heartbeat_us, |options, us| {
                options.raft.heartbeat_us = us
            }),
            _ => return Html::default(),
        };
        let options = self.options.clone();
        let on_change = self.on_edit.reform(move |us| {
            let mut edited = options.clone();
            set(&mut edited, us);
            edited
                .check()
                .map(|()| edited)
                .map_err(|why| say!("panel-unchanged", field = option.label(), why).into())
        });
        let describe = |us| LocalizedTextArgument::Time(us).to_string();
        html! { <Slider {name} label={option.label().to_string()} stops={&TIMEOUTS[..]} {value} {describe} {on_change} /> }
    }

    fn draw_row(&self, option: &'static OptionSpec) -> Html {
        let options = self.options.clone();
        let onchange = self.on_edit.reform(move |event: Event| {
            let mut edited = options.clone();
            let result = option
                .set(&mut edited, &value_of(&event))
                .and_then(|()| edited.check().map_err(String::from));
            result.map(|()| edited).map_err(|why| say!("panel-unchanged", field = option.label(), why).into())
        });

        let (name, label, value) = (option.name, option.label().to_string(), option.get(self.options));
        let control = if is_flag(option) {
            switch(name, label.clone(), value == "yes", onchange)
        } else if option.choices().is_empty() {
            html! { <>{ self.draw_slider(option) }<input class="field" type="text" {name} aria-label={label.clone()} {value} {onchange} autocomplete="off" /></> }
        } else {
            html! {
                <select class="field" {name} aria-label={label.clone()} {onchange}>
                    { for option.choices().iter().map(|choice| html! {
                        <option key={*choice} value={short(choice)} selected={value == short(choice)}>{ choice_label(choice).into_html() }</option>
                    }) }
                </select>
            }
        };
        let about = html! { <p>{ with_tooltips(option.about(), true) }{ " " }<span class="option-section">{ option.section }</span></p> };
        setting_row(self.page, name, label, control, about)
    }
}
