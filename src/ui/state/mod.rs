//! The application's state. Nothing here renders: components read it through `hooks`.
//!
//! `page_handle` is the root. It owns the interface's state (`page_state`), one `run_store` for Explore and one
//! for lessons, and an observable `store` for each screen, such as `learner_code`. `setup` converts between the
//! state and URLs.

pub mod code;
pub mod context;
pub mod page;
pub mod page_state;
pub mod setup;
pub mod sidebar_tab;
pub mod store;
pub mod tank;
