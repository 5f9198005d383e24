//! Computes the geometry of the term history, the space-time diagram and client histories. The results are
//! plain data, which the page draws on a canvas or as SVG.

pub mod diagram;
pub mod history;
mod markup;
pub mod tape;

#[doc(hidden)]
pub use markup::escaped as escape_xml;
