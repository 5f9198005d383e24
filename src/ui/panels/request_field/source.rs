//! Reads from the run which server the request field will contact.

use crate::ui::state::run_store::RunStore;

/// The name of the server that the client will ask first.
pub fn target_server_name(run_store: &RunStore) -> String {
    run_store
        .with_run(|run| run.world().clients().first().map(|client| client.target.to_string()))
        .unwrap_or_default()
}
