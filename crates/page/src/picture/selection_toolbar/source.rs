//! Says what is selected, for the head of its menu.

use crate::labels::{self, LabelledValue};
use crate::picture::role_key;
use crate::state::run_store::{RunStore, SelectedItem};
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_sim::sites::site_letter;
use wavetank_timeline::Run;

/// The most characters of a command in a title.
const COMMAND_MAX: usize = 24;

pub fn read_title(run_store: &RunStore, selected: SelectedItem) -> Option<LocalizedText> {
    run_store.with_run(|run| describe(run, selected))
}

/// Returns the fields of the selected message.
pub fn read_fields(run_store: &RunStore) -> Vec<LabelledValue> {
    let Some(SelectedItem::Message(name)) = run_store.selection().get() else { return Vec::new() };
    run_store
        .with_run(|run| run.world().network().packet(name).map(|it| labels::content_lines(&it.content)))
        .unwrap_or_default()
}

fn describe(run: &Run, selected: SelectedItem) -> Option<LocalizedText> {
    let world = run.world();
    Some(match selected {
        SelectedItem::Server(server) => {
            let state = world.server(server)?;
            let role = match () {
                () if state.retired => "retired",
                () if !state.up => "crashed",
                () if world.is_black_box() && !state.node.is_leader() => "unknown",
                () => role_key(state.summary().role),
            };
            say!("clause-next", some = server, next = say!("stage-role", role))
        }
        SelectedItem::Message(name) => {
            let kind = labels::kind_label(labels::content_name(&world.network().packet(name)?.content));
            say!("stage-message", kind, from = name.from, to = name.to)
        }
        SelectedItem::Link(a, b) => say!("stage-title-link", a, b),
        SelectedItem::Site(site) => say!("stage-title-site", site = site_letter(site).to_string()),
        SelectedItem::Entry(server, index) => {
            let entry = world.server(server)?.node.log().get(index)?;
            let command = labels::truncate_with_ellipsis(&labels::command_text(&entry.payload), COMMAND_MAX);
            say!("stage-title-entry", server, index, has_command = !command.is_empty(), command)
        }
        SelectedItem::Client(_) | SelectedItem::Event(_) | SelectedItem::Question(_) => return None,
    })
}
