//! Sites: groups of servers, such as data centres, with a round trip between each two.
//!
//! **Sites are only shorthand for link settings.** Nothing stores them: [`SiteLayout::from_world`] reads them
//! from the links.

mod detection;
mod layout;
mod text;

pub use layout::{SITES_MAX, SiteLayout, site_letter};
