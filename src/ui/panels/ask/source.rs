//! Reads from the run which server the request field will contact.

use crate::ui::state::tank::Tank;

/// The name of the server that the client will ask first.
pub fn target(tank: &Tank) -> String {
    tank.with(|run| run.world().clients().first().map(|client| client.target.to_string())).unwrap_or_default()
}
