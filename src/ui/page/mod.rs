//! The page's top layer: startup, the root component, routing, the header, the keyboard, dropped files and
//! `window.wavetank`.

pub mod app;
pub mod drop;
mod files;
pub mod header;
pub mod js;
pub mod keys;
mod palette;
mod platform;
pub mod pointed;
mod router;
pub mod show;
pub mod start;
pub mod status;
pub mod toolbars;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod walks;
