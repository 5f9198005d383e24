//! Reads from the run which sea is in force.

use crate::ui::acts::Sea;
use crate::ui::tank::Tank;

/// The name of the sea in force, or `custom` if the settings are those of no sea.
pub fn sea(tank: &Tank) -> &'static str {
    tank.with(|run| Sea::of(run.world()).map_or("custom", |sea| sea.name))
}
