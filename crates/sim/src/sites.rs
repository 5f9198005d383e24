//! Sites: groups of servers, such as data centres, with a round trip between each two.
//!
//! A recording holds sites as the latencies of links, so the world finds them whenever those change.

mod faults;
mod link_actions;

pub use super::site_layout::{SITES_MAX, SiteLayout, parse_site_letter, site_letter};
pub use faults::SiteOperation;
pub use link_actions::list_link_updates;
