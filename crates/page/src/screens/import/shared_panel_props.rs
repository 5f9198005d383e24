//! The properties and helpers that all panels of the imported-log viewer share.

use std::rc::Rc;
use wavetank_interop::import::ClusterLogView;
use wavetank_interop::import::view::ImportedServerView;
use yew::prelude::*;

/// The width reserved for server names on the left of each panel, in pixels.
pub const LEFT: f64 = 112.0;

/// The selected cluster, step and server, which every panel of the viewer receives.
#[derive(Clone, PartialEq, Properties)]
pub struct LogViewerSelectionProps {
    pub views: Rc<Vec<ClusterLogView>>,
    /// The index of the displayed cluster in `views`.
    pub at: usize,
    /// The index of the selected step.
    pub step: usize,
    /// The available width, in pixels.
    pub width: f64,
    /// Goes to a step.
    pub choose: Callback<usize>,
    /// The server in the inspector: the chosen one, or else that of the step.
    pub server: usize,
    /// Chooses a server.
    pub inspect: Callback<usize>,
}

impl LogViewerSelectionProps {
    pub fn view(&self) -> &ClusterLogView {
        &self.views[self.at]
    }
}

/// Returns each server's state at a step, by accumulating the changes up to it.
pub fn server_states_at(view: &ClusterLogView, step: usize) -> Vec<Option<&ImportedServerView>> {
    let mut rows = vec![None; view.servers.len()];
    for row in view.steps.iter().take(step + 1).flat_map(|step| &step.changed) {
        rows[row.standing.server as usize] = Some(row);
    }
    rows
}
