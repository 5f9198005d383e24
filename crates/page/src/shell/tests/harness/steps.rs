//! Steps that the tests of Explore and its tools share.

use super::probes;
use super::rendered::Rendered;
use super::tab::Tab;
use crate::commands::{self, CommandContext};
use crate::shell::keyboard;
use crate::state::drawer::DrawerPlace;
use crate::state::page_state::PageStateChange;
use crate::state::run_store::SelectedItem;
use serde_json::{Value, json};
use wavetank_js::args;
use wavetank_raft::ServerId;
use wavetank_sim::PacketName;
use wavetank_timeline::SeekTarget;
use yew::prelude::*;

/// Opens an address with the tools, and pauses after this much virtual time.
pub fn paused_at(address: &str, ms: u64) -> Tab {
    let tab = Tab::with_tools(address);
    tab.run_for(ms);
    tab
}

/// Five servers, of which S2 leads.
pub fn elected() -> Tab {
    paused_at("?seed=7", 400)
}

pub fn server(number: u8) -> ServerId {
    ServerId::new(number).unwrap()
}

/// Does what `window.wavetank.act` does.
#[track_caller]
pub fn act(tab: &Tab, action: Value) {
    let action = args::action(&action.to_string(), &tab.run().options()).unwrap();
    commands::try_dispatch_raw(&tab.run(), action).unwrap();
}

#[track_caller]
pub fn propose(tab: &Tab, server: &str, key: &str, value: &str) {
    act(tab, json!({ "propose": { "server": server, "op": { "put": { "key": key, "value": value } } } }));
}

/// What `window.wavetank.state` returns.
pub fn state(tab: &Tab) -> Value {
    probes::state(&tab.run())
}

pub fn digest(tab: &Tab) -> String {
    probes::digest(&tab.run())
}

/// The actions so far, as a recording has them.
pub fn actions(tab: &Tab) -> Vec<Value> {
    tab.run().recording().actions.iter().map(|it| serde_json::to_value(&it.action).unwrap()).collect()
}

pub fn seek(tab: &Tab, to: SeekTarget) {
    tab.run().seek(to);
    tab.run().finish_seek();
}

/// Presses a key by its name in the table of commands, such as `F` for Alt F.
#[track_caller]
pub fn press_key(tab: &Tab, name: &str) {
    assert!(keyboard::perform_shortcut(CommandContext { run_store: &tab.run(), page: &tab.page() }, name));
    tab.finish_loading();
}

pub fn show(tab: &Tab, place: impl Into<DrawerPlace>) -> Rendered {
    tab.page().dispatch(PageStateChange::Drawer(place.into()));
    tab.render()
}

pub fn select(tab: &Tab, item: SelectedItem) -> Rendered {
    tab.run().selection().set(Some(item));
    tab.render()
}

/// The oldest message in flight between these two.
#[track_caller]
pub fn message(tab: &Tab, from: &str, to: &str) -> PacketName {
    let is_meant = |name: &PacketName| name.from.to_string() == from && name.to.to_string() == to;
    tab.run().with_run(|run| run.world().network().packets().map(|it| it.name).find(is_meant)).unwrap()
}

/// Asserts what the notice says, and closes it.
#[track_caller]
pub fn assert_notice(tab: &Tab, part: &str) {
    tab.render().assert_says(".notice", part);
    tab.run().notices().dismiss(tab.run().notices().current().unwrap().id);
}

/// Renders a part of the page alone.
pub fn render_part(tab: &Tab, part: Html) -> Rendered {
    probes::render_within(&tab.page(), part)
}
