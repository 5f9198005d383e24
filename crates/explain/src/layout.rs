//! Computes the geometry of the term history and of client histories. The results are
//! plain data, which the page draws on a canvas or as SVG.

pub mod figure;
pub mod history;
pub mod sides;
mod svg_helpers;
pub mod term_history;
pub mod text_width;

pub use svg_helpers::escaped as escape_xml;
