//! Draws an experiment's results.

pub mod plot;
pub mod plot_axis;
pub mod plot_svg;
pub mod sweep_dots;
pub mod sweep_plot;
pub mod sweep_plot_svg;
