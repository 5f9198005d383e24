//! Wrappers of browser APIs. This is the page's lowest layer, and knows nothing of the application's state.

pub mod canvas;
pub mod clock;
pub mod dom;
pub mod events;
pub mod failed;
pub mod fetch;
pub mod files;
pub mod frame;
pub mod hooks;
pub mod language;
pub mod pack;
pub mod prefs;
pub mod resized;
pub mod sight;
