//! Sites: groups of servers, such as data centres, with a round trip between each two.
//!
//! **Sites are only shorthand for link settings.** Nothing stores them: [`SiteLayout::from_world`] reads them
//! from the links.

mod detection;
mod faults;
mod layout;
mod link_actions;
mod text;

pub use faults::SiteOperation;
pub use layout::{SITES_MAX, SiteLayout, parse_site_letter, site_letter};
pub use link_actions::list_link_updates;
