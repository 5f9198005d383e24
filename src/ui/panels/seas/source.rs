//! Reads the active fault preset from the run.

use crate::ui::acts::Sea;
use crate::ui::state::tank::Tank;

/// Returns the name of the active fault preset, or `custom` if the settings match none.
pub fn sea(tank: &Tank) -> &'static str {
    tank.with(|run| Sea::of(run.world()).map_or("custom", |sea| sea.name))
}
